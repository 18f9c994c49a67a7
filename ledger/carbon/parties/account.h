// Accounts of users and venues: the stored row, the guard that records a freeze, a pending key
// change or a closure, and the command account.open. An account is a pseudonym. A sealed leaf hides
// a user behind a salted commitment, and names only members and venues.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/execution.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

enum class AccountKind : std::uint8_t { user, venue };
std::string_view name_of(AccountKind kind);

// The account of a user or venue. The member that opened it is its custodian. Members need no such
// row: a member's account is its slug.
struct AccountRow {
    AccountKind kind = AccountKind::user;
    std::string custodian;         // the member that opened it, see custodian_of()
    std::vector<KeyId> keys = {};  // with those that do not count yet or any more
    Hash owner;                    // commitment, or zero
    Salt salt;  // of the command that opened it; hides the account in the salts of its entries
    LeafIndex leaf = 0;
    // A key may be the custodian's own: the first came after the opening, or a recovery began.
    bool needs_vouching = false;
    std::vector<KeyId> vouched = {};  // the keys that are known to be the holder's

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(kind, text(custodian), counted<std::uint8_t>(keys, 255), owner, salt, leaf);
        if (trailing(archive, needs_vouching)) {
            archive(counted<std::uint8_t>(vouched, 255));
        }
    }
};

std::optional<AccountRow> find_account(const Reader& reader, std::string_view account);

// The member that has the account in its custody now: the one that opened it, or its successor.
std::string custodian_of(const Reader& reader, const AccountRow& row);

// Whether the account can hold credits and points: an opened account, or a member.
bool account_exists(const Reader& reader, const Account& account);

// What protects an account now: a freeze, a change of its keys that is under way, or its end. Most
// accounts have no such row.
struct AccountGuard {
    enum class Change : std::uint8_t {
        none,
        removal,   // keys leave at `change_at`, barring an objection
        closing,   // all keys leave at `change_at`, barring an objection
        recovery,  // the custodian replaces all keys at `change_at`, barring an objection
        disputed,  // a recovery is contested, and the account is frozen until a registrar rules
    };

    TimeMs closed_at = 0;     // may be in the future; 0 if the account stays open
    TimeMs frozen_until = 0;  // the end of a recovery, or `time_never`
    Change change = Change::none;
    TimeMs change_at = 0;
    std::vector<KeyId> coming;  // keys that the change brings
    std::vector<KeyId> leaving;
    TimeMs suspended_until = 0;  // by its custodian, from rules 6 on; no change of keys ends it
    std::vector<KeyId> begun_by = {};  // the custodian's keys that signed the pending recovery

    bool is_closed(TimeMs now) const { return closed_at != 0 && closed_at <= now; }
    bool is_frozen(TimeMs now) const { return now < frozen_until; }
    bool is_suspended(TimeMs now) const { return now < suspended_until; }
    // Before this time, the account cannot be used for either reason.
    TimeMs usable_from() const { return std::max(frozen_until, suspended_until); }
    // Whether a change is under way. After its time it has happened, without any further step.
    bool has_change(TimeMs now) const { return change != Change::none && now < change_at; }

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(closed_at, frozen_until, change, change_at);
        archive(counted<std::uint8_t>(coming, 255), counted<std::uint8_t>(leaving, 255));
        bool has_signers = !begun_by.empty();
        trailing(archive, suspended_until, has_signers);
        if (has_signers) {
            archive(counted<std::uint8_t>(begun_by, 255));
        }
    }
};
std::optional<AccountGuard> find_guard(const Reader& reader, std::string_view account);

// Whether the account is closed or scheduled to close. Nothing is given to it any
// more.
bool is_leaving(const Reader& reader, std::string_view account);

// The waiting time for changes of an account's keys, in days, as this scheme states it.
std::int64_t recovery_days_of(const Reader& reader, std::string_view scheme);
// The waiting time for changes of an account's keys, in days: the longest of all schemes.
std::int64_t recovery_days(const Reader& reader);
// For a scheme that never stated any.
inline constexpr std::int64_t recovery_days_default = 7;

// Opens the account of a user or venue. The operator that signs becomes its custodian. Every listed
// key has to sign too, which proves who holds it.
struct AccountOpen {
    Account account;
    AccountKind kind = AccountKind::user;
    std::vector<PublicKey> keys;
    Hash owner;  // commitment, or zero for null

    static AccountOpen read(JsonReader& body);
    bool is_sealed(const Reader& reader) const;
    void write_public(JsonWriter& out, const Reader& reader, const Salt& salt) const;
    Status apply(Execution& execution) const;
};

// The commands of people for their keys (docs/rules.md, "Keys of people"). They are sealed,
// except for venues, and the public part of their leaves is empty.
struct PersonalCommand {
    Account account;

    bool is_sealed(const Reader& reader) const;
};

// Reads the field `account` of a command that no member has.
Account read_personal_account(JsonReader& body);

// Reads the field `instruction` and returns whether it is set. Every command that a holder signs
// has it. It is the digest of the user's order, which a custodian keeps when it signs for an
// account without keys.
bool read_instructed(JsonReader& body);

// The account as it is written in a sealed leaf. Users are hidden behind a commitment; members and
// venues are named.
std::string blinded(const Reader& reader, const Salt& salt, const Account& account);

}  // namespace tanji::ledger
