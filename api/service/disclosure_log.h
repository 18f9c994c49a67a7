// The interface of the disclosure log: an audit trail of which members have read a person's data at
// this node, and in which role. The person can see it (docs/api.md, "Who has read"). It is local to
// the node and not replicated. Equal reads of one day are aggregated, and a read of a whole batch
// is stored once, not for each account.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/time.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

// Why a member may read the data of a person. Nodes store these numbers: add new tasks at the end.
enum class Task : std::uint8_t { custodian, provider, verifier, registrar, auditor, merchant };
std::string_view name_of(Task task);

// What a member was shown. The first three are the scopes of a read grant. Nodes store these
// numbers, too.
enum class PersonalData : std::uint8_t {
    account,      // balances, keys, reservations, purchases
    history,      // lines, events, sealed commands
    records,      // rides and other activities, with their results
    allocations,  // what a batch gave
    purchase,     // one redemption
    notices,      // what to tell the holder
};
std::string_view name_of(PersonalData what);
// REQUIRES: a scope of a read grant.
PersonalData data_of_scope(std::string_view scope);

// A reply that disclosed a person's data to a member.
struct PersonRead {
    // Whose data it was. Nothing if it was that of all people in the batch.
    std::optional<UserId> account = {};
    CommandId batch = {};       // zero if it was not about a batch
    CommandId redemption = {};  // zero if it was not about a redemption
    std::string member = {};
    // The member whose operator made the token, if it reads in the name of another one.
    std::string token_by = {};
    Task task = Task::custodian;
    PersonalData what = PersonalData::account;
    // The batch has no allocations, so its people are found only through its records.
    bool is_unallocated = false;

    bool operator==(const PersonRead&) const = default;
};

// All such reads of one local day.
struct DailyDisclosures {
    PersonRead read;
    TimeMs first = 0;
    TimeMs last = 0;
    std::uint64_t times = 0;
};

// Thread-safe.
class DisclosureLog {
public:
    virtual ~DisclosureLog() = default;

    virtual void add(const PersonRead& read, TimeMs now) = 0;

    // Reads of this account alone, and those of a whole batch. The oldest day comes first.
    virtual std::vector<DailyDisclosures> of(const UserId& account) const = 0;
    virtual std::vector<DailyDisclosures> of_batch(const CommandId& batch) const = 0;

    // Up to `limit` batches that were read while they had no allocations.
    virtual std::vector<CommandId> unallocated(std::size_t limit) const = 0;
    // Removes the batch from that list.
    virtual void set_allocated(const CommandId& batch) = 0;

    // The log is complete from this time on.
    virtual TimeMs since() const = 0;
};

}  // namespace tanji::api
