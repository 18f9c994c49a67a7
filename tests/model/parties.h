#pragma once

#include "tests/model/act.h"
#include "tests/model/key_history.h"

#include <map>
#include <set>
#include <string>
#include <vector>

// Members, their keys, accounts and proposals of the model.
namespace tanji::model {

struct MemberState {
    std::string acquirer;      // of a shop
    std::string suspended_by;  // empty, `governors` or `acquirer`
    bool removed = false;
    std::string successor;
    std::string new_name;  // empty: it was never renamed
    std::vector<NewRole> roles;
    std::set<std::string> duties;  // of operator and acquirer, those that it ever had

    void give(const NewRole& role);
};

struct MemberKey {
    std::string owner;
    NewKey terms;
    bool revoked = false;
    std::int64_t refund_day = 0;  // the latest local day in which it refunded
    Amount refunded = 0;          // since that day began
    bool can(std::string_view purpose) const;
};

struct AccountState {
    bool venue = false;
    std::string custodian;
    KeyHistory keys;
    TimeMs opened = 0;
    TimeMs erased = 0;              // when it last asked for an erasure
    std::uint64_t erased_leaf = 0;  // of that request
    bool erasure_due = false;       // in the next block
    bool needs_vouching = false;    // a key of it may be the custodian's own
    std::set<std::string> vouched = {};
    bool is_keyless() const { return keys.never_had_any(); }
};

// What left an account in the custody of a member that had limits, without a registrar's signature.
struct Outflow {
    std::string account;
    std::string custodian;
    std::int64_t day = 0;
    Amount points = 0;
    Amount grams = 0;
    std::string reservation = {};  // that can still come back
};

// The member that has to agree to the action besides the governors: an owner, a successor, or
// nothing.
std::string needed_voter(const Action& action);

struct Ballot {
    bool approves = false;
    bool governs = false;  // signed with a governor key
};

struct ProposalState {
    Action action;
    std::string opened_by;
    TimeMs opened_at = 0;
    TimeMs expires_at = 0;
    std::string state = "open";
    std::string code = {};                     // why it failed
    std::map<std::string, Ballot> votes = {};  // by member
};

}  // namespace tanji::model
