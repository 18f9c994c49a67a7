// The life cycle of the consortium's members (docs/rules.md, "Members"): admission, suspension,
// removal, role grants and custody limits. The governors decide these by threshold; an acquirer
// enrols and manages its own shops. A removed member's accounts and shops pass to a successor. Raft
// membership is in membership.h.

#pragma once

#include "ledger/carbon/parties/custody.h"
#include "ledger/governance/new_key.h"

#include <optional>
#include <string>
#include <vector>

namespace tanji::ledger {

struct MemberAdmit : PublicCommand {
    Member member;
    std::vector<NewKey> keys;

    static MemberAdmit read(JsonReader& body);
    Status apply(Execution& execution) const;
};

struct MemberSuspend : PublicCommand {
    std::string member;

    static MemberSuspend read(JsonReader& body);
    Status apply(Execution& execution) const;
};

struct MemberRestore : PublicCommand {
    std::string member;

    static MemberRestore read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// Changes the names that people read. The slug never changes.
struct MemberRename : PublicCommand {
    std::string member;
    std::string name_en;
    std::string name_zh;

    static MemberRename read(JsonReader& body);
    Status apply(Execution& execution) const;
};

struct MemberRemove : PublicCommand {
    std::string member;
    std::string successor;  // may be empty

    static MemberRemove read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// Gives a member a role, or ends it.
struct GrantRole : PublicCommand {
    std::string member;
    RoleGrant grant;

    static GrantRole read(JsonReader& body);
    Status apply(Execution& execution) const;
};

struct EndRole : PublicCommand {
    std::string member;
    Role role = Role::operator_;
    std::vector<std::string> scope;

    static EndRole read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// Limits what a custodian may do alone for accounts without keys.
struct LimitRole : PublicCommand {
    std::string member;
    CustodyLimits limits;

    static LimitRole read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// An acquirer adds a shop that belongs to it.
struct ShopEnrol : PublicCommand {
    Member shop;
    std::vector<NewKey> keys;

    static ShopEnrol read(JsonReader& body);
    Status apply(Execution& execution) const;
};

}  // namespace tanji::ledger
