// The commands that manage keys after registration. Members add and revoke keys. Holders rotate
// keys, recover an account through its custodian, and freeze or close it. Removing or replacing an
// account's keys is time-locked: an objection stops it, and a registrar settles a disputed recovery
// (ledger/carbon/parties/account_keys.h).

#pragma once

#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/governance/new_key.h"

#include <string>
#include <vector>

namespace tanji::ledger {

// --- Keys of members (docs/rules.md, "Members") ---

// Adds a key to a member. Version 2 adds a service key.
struct KeyAdd : PublicCommand {
    std::string member;
    std::vector<NewKey> key;  // one

    static KeyAdd read(JsonReader& body);
    static KeyAdd read_2(JsonReader& body);
    Status apply(Execution& execution) const;
};

// Ends a key of a member now.
struct KeyRevoke : PublicCommand {
    KeyId key;

    static KeyRevoke read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// Adds the key with which a verifier draws samples. It counts for batches that come later.
struct DrawKeyAdd : PublicCommand {
    std::string member;
    PublicKey key;

    static DrawKeyAdd read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// --- Keys of people (docs/rules.md, "Keys of people") ---

// The holder adds keys at once, and removes keys after the waiting time.
struct AccountRekey : PersonalCommand {
    std::vector<PublicKey> added;
    std::vector<KeyId> removed;
    bool instructed = false;

    static AccountRekey read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// The custodian gives the holder new keys. They replace all others after the waiting time.
struct AccountRecover : PersonalCommand {
    std::vector<PublicKey> keys;

    static AccountRecover read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// A key of the account, or its custodian, stops a change of its keys.
struct AccountObject : PersonalCommand {
    static AccountObject read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// A registrar decides a disputed recovery.
struct AccountSettle : PersonalCommand {
    bool recovers = false;       // version 1: the new keys hold, otherwise the old ones
    std::vector<KeyId> staying;  // version 2 names them

    static AccountSettle read(JsonReader& body);
    static AccountSettle read_2(JsonReader& body);
    Status apply(Execution& execution) const;
};

// A registrar confirms that a key belongs to the holder, and not to the custodian. Commands that it
// signs are free of the custodian's limits (ledger/carbon/parties/custody.h).
struct AccountVouch : PersonalCommand {
    KeyId key;

    static AccountVouch read(JsonReader& body);
    Status apply(Execution& execution) const;
};

struct AccountFreeze : PersonalCommand {
    bool instructed = false;

    static AccountFreeze read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// Version 2 of account.freeze, from rules 6 on: the custodian's sanction, or its end.
struct AccountSuspend : PersonalCommand {
    bool instructed = false;
    std::optional<TimeMs> until;  // nothing lifts the suspension

    static AccountSuspend read(JsonReader& body);
    Status apply(Execution& execution) const;
};

struct AccountThaw : PersonalCommand {
    static AccountThaw read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// The holder closes an account, after the waiting time for changes of its keys.
struct AccountClose : PersonalCommand {
    bool forfeits = false;  // gives up all points
    bool instructed = false;

    static AccountClose read(JsonReader& body);
    Status apply(Execution& execution, const ActivityTools& tools) const;
};

}  // namespace tanji::ledger
