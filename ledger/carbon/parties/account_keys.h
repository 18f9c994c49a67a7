// Key rotation, recovery and closure for one account. Removals and replacements are time-locked, so
// that the holder can object to a thief or a custodian. Each key's row has its validity period, so
// a scheduled change takes effect without a further command or sweep.

#pragma once

#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/execution.h"

#include <cstddef>
#include <vector>

namespace tanji::ledger {

inline constexpr std::size_t account_keys_max = 3;

// Reads a list of public keys.
std::vector<PublicKey> read_public_keys(
    JsonReader& body, std::string_view name, std::size_t min, std::size_t max
);

// Checks keys that are to become those of an account, in this order: key_exists, key_not_proven (a
// key did not sign the command), key_limit (the account would have `count` keys).
Status check_account_keys(
    const Execution& execution, const std::vector<PublicKey>& keys, std::size_t count
);

// Changes the keys of one account.
class KeyEditor {
public:
    // Forgets a change whose time has come. REQUIRES: the account exists.
    KeyEditor(Execution& execution, const Account& account);

    const AccountRow& row() const { return row_; }
    const AccountGuard& guard() const { return guard_; }
    bool has_change() const { return guard_.change != AccountGuard::Change::none; }

    void add(const PublicKey& key);
    // Does nothing if the account needs no vouching. REQUIRES: it has this key.
    void vouch(const KeyId& key);
    // The keys are removed at this time, barring an objection.
    void schedule_removal(const std::vector<KeyId>& keys, TimeMs at);
    // These keys replace all others at this time, barring an objection. Replaces a removal that is
    // under way.
    void schedule_replacement(const std::vector<PublicKey>& keys, TimeMs at);
    // Stops the change. All keys stay.
    void stop();
    // Stops a recovery, and freezes the account, until a registrar rules.
    void dispute();
    // Disputes the recovery, with further keys that the ruling can choose.
    void contest(const std::vector<PublicKey>& keys);
    // Ends a dispute and its freeze. Of the old and the new keys, only these stay.
    void settle(const std::vector<KeyId>& staying);
    // Until a recovery, a ruling or a thaw.
    void freeze();
    void thaw() { guard_.frozen_until = 0; }
    void suspend(TimeMs until) { guard_.suspended_until = until; }
    // The account closes at this time, barring an objection.
    void schedule_closure(TimeMs at);
    void save();

private:
    void end(const KeyId& key, TimeMs until);
    void put(const PublicKey& key, TimeMs from);
    void bring(const std::vector<PublicKey>& keys, TimeMs from);
    void cancel_pending_change();
    TimeMs end_of_freeze() const;
    void forget(const std::vector<KeyId>& keys);

    Execution& execution_;
    const Account account_;
    AccountRow row_;
    AccountGuard guard_;
    TimeMs recovers_at_ = 0;  // as it is stored; 0 without a recovery
};

// Hands the open recoveries of suspended custodians to the registrars, as if a key had objected.
void dispute_recoveries(Execution& execution);
// Cancels the pending recoveries that this key of a member has begun, as if the custodian had
// objected. A dispute would freeze every account that the key's thief has tried to take.
void cancel_recoveries_by(Execution& execution, const KeyId& revoked);

}  // namespace tanji::ledger
