// Revokes records that an import has sent. A rejected command stays public for ever, so the ledger
// is asked with dry runs first, and bisection finds the records that still count. Repeating a
// revocation after an interruption is therefore safe. A record whose replacement goes into an
// ordinary batch is revoked only when that batch is about to be sent.

#pragma once

#include "ledger/base/archive.h"
#include "ledger/base/ids.h"
#include "tools/cmd/tanji/import/sent_events.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/client/remote.h"
#include "tools/lib/rides/record_maker.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace tanji::tools {

// What the ledger does with corrections of a batch.
enum class Standing : std::uint8_t {
    open,     // takes them
    waiting,  // takes them once the verifier has issued the batch
    closed,   // takes none any more
    revoked,  // had issued it, and has none of its records any more
    gone,     // never issued it, because it was rejected or not attested in time
};

// A record that counts until its replacement is sent.
struct ReplacedRecord {
    CommandId batch;
    std::uint32_t record = 0;
    std::string list;  // the folder whose list has its row

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(batch, record, text(list));
    }
};

class Revocations {
public:
    // A preview may have no ledger. Then no record counts as erased, and each as replaceable. Only
    // a correction prints the outcomes of its commands. REQUIRES: the remote outlives this object.
    Revocations(
        const CliContext& tool, Remote& remote, std::optional<LedgerInfo> facts, bool prints = true
    );

    Standing standing_of(const CommandId& batch);
    // The same from the state of the batch alone, which needs no key. Never `closed`.
    Standing state_of(const CommandId& batch);
    // Whether the person has had this record erased.
    bool is_erased(const CommandId& batch, std::uint32_t record);
    // Whether the batch awaited its verdict when is_erased() first asked about it.
    bool is_waiting(const CommandId& batch) const { return waiting_.contains(batch); }
    // Whether a correction can replace this record at its attestation, as far as
    // the record decides. False if it was excluded, revoked or replaced.
    bool is_replaceable(const CommandId& batch, std::uint32_t record);
    // Whether the batch is an atomic correction of the old one.
    bool corrects(const CommandId& batch, const CommandId& old);
    // Revokes those of the records that still count. Others may have been revoked before, by an
    // interrupted run or by another party. REQUIRES: the batch is open.
    void take_back(const CommandId& batch, const std::set<std::uint32_t>& records);

    // The old record is revoked only when the batch with this event is about to be sent.
    void postpone(const EventKey& event, const ReplacedRecord& old) {
        postponed_[event].push_back(old);
    }
    std::vector<ReplacedRecord> replaced_by(const EventKey& event) const;
    // Revokes what these records replace.
    void revoke_replaced(const std::vector<ImportedRecord>& records);
    // How many accounts hold fewer points than these records and the postponed ones earned. 0 if
    // their balances cannot be read.
    std::uint64_t count_spenders(BatchRecords records, const ledger::Programme& programme);
    // Removes the rows of replaced records from their lists.
    void update_lists() const;

private:
    using Records = std::span<const std::uint32_t>;

    // The batch as its provider sees it.
    JsonValue read_own(const CommandId& batch);
    // Fills `waiting_`, `erased_`, `released_` and `corrected_`, once for each batch.
    void read_records(const CommandId& batch);
    struct Holder {
        Int128 micrograms = 0;  // of the records
        Int128 points = 0;      // that a revocation can take
    };
    // The accounts of these records, with their points in one programme or in all. Nothing if a
    // read is refused, or if there are too many records to read them one by one. Only the token
    // of a provider that is also the custodian can read both.
    std::optional<std::map<std::string, Holder>> read_holders(
        const BatchRecords& records, std::string_view programme = {}
    );
    // The code of the refusal, or an empty text.
    std::string refusal_of(const CommandId& batch, Records records);
    void find_counted(const CommandId& batch, Records records, std::vector<std::uint32_t>& counted);
    std::vector<std::uint32_t> counted_among(
        const CommandId& batch, const std::set<std::uint32_t>& records
    );

    CliContext tool_;  // the user has agreed before, so it asks nothing
    Remote& remote_;
    std::optional<LedgerInfo> facts_;
    bool prints_;
    std::string token_file_;  // for balances only
    // For read_own(), which an import can call for every batch that it has ever sent.
    std::optional<Remote> own_;
    Fields grant_;
    TimeMs grant_due_ = 0;
    std::map<CommandId, Standing> standings_;
    std::set<CommandId> waiting_;
    BatchRecords erased_;
    BatchRecords released_;  // they no longer own their events
    std::map<CommandId, std::string> corrected_;
    std::map<EventKey, std::vector<ReplacedRecord>> postponed_;
    std::map<std::string, BatchRecords> replaced_;  // by list
};

std::uint64_t count_of(const BatchRecords& records);
// `3,10-14`
std::string ranges_text(std::span<const std::uint32_t> records);

}  // namespace tanji::tools
