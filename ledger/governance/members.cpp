#include "ledger/governance/members.h"

#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/account_keys.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/membership.h"
#include "ledger/state/store/schema.h"

#include <algorithm>

namespace tanji::ledger {
namespace {

constexpr std::size_t keys_at_once_max = 8;
constexpr std::size_t roles_at_once_max = 16;
constexpr std::size_t roles_ever_max = 1'000;

Role read_role(JsonReader& entry) {
    const auto role = role_of(entry.text("role", 32));
    entry.describe("role", FieldKind::word, role_words());
    if (!role) {
        entry.error("role", "is not a role");
    }
    return role.value_or(Role::operator_);
}

std::vector<std::string> read_scope(JsonReader& entry) {
    std::vector<std::string> scope = entry.slugs("scope");
    std::ranges::sort(scope);
    return scope;
}

RoleGrant read_grant(JsonReader& entry) {
    RoleGrant grant;
    grant.role = read_role(entry);
    grant.scope = read_scope(entry);
    if (!entry.is_null("rank")) {
        const auto rank = rank_of(entry.text("rank", 32));
        entry.describe("rank", FieldKind::word, rank_words());
        if (!rank) {
            entry.error("rank", "is not one of operator, payer, app");
        }
        grant.rank = rank.value_or(Rank::none);
    }
    if (!entry.is_null("until")) {
        grant.until = entry.time("until");
    }
    return grant;
}

// The most that may leave accounts in a day. Null is no limit.
Outflow read_outflow_limit(JsonReader& in) {
    const auto read = [&](std::string_view name) {
        return in.is_null(name) ? no_limit : in.amount_or_zero(name);
    };
    Outflow max;
    max.points = read("points");
    max.grams = read("grams");
    return max;
}

std::string read_new_member(JsonReader& body, std::string_view name) {
    std::string member = body.slug(name);
    if (!member.empty() && !is_member_slug(member)) {
        body.error(name, "may not name a member");
    }
    return member;
}

Status require_new(const Reader& reader, const std::string& member) {
    if (find_member(reader, member)) {
        return refuse(ErrorCode::member_exists, "member {} already exists", member);
    }
    return {};
}

enum class DecidedBy : std::uint8_t { governors, acquirer };

// Finds out who decided about the member: for a shop its acquirer may do it alone.
Result<DecidedBy> decided_by(const Execution& execution, const std::string& member) {
    auto governed = require_governors(execution, "member");
    if (governed) {  // also if the acquirer is one of them
        return DecidedBy::governors;
    }
    const auto shop = find_shop(execution.state, member);
    if (shop && signed_by_member(execution, responsible_member(execution.state, member))) {
        return DecidedBy::acquirer;
    }
    return refusal(governed);
}

std::unexpected<Error> member_is(const std::string& member, std::string_view state) {
    return refuse(ErrorCode::member_state, "{} is {}", member, state);
}

Result<Member> member_to_change(const Execution& execution, const std::string& member) {
    auto found = find_member(execution.state, member);
    if (!found) {
        return refuse(ErrorCode::member_unknown, "no member {}", member);
    }
    return std::move(*found);
}

// Whether a node of the member counts now, or will after the open decision.
bool has_node(const Reader& reader, std::string_view member) {
    const MembershipHistory membership_history = read_membership_history(reader);
    const auto is_coming = [&](std::uint64_t node) {
        const auto& open = membership_history.decision;
        return open && (std::ranges::count(open->voters, node) > 0 ||
                        std::ranges::count(open->learners, node) > 0);
    };
    return std::ranges::any_of(membership_history.nodes, [&](const NodeRow& node) {
        return node.member == member &&
               (membership_history.newest().membership.has(node.node) || is_coming(node.node));
    });
}

bool is_registrar(const Reader& reader, std::string_view member) {
    const auto schemes = find_schemes(reader);
    return std::ranges::find(schemes, member, &Scheme::registrar) != schemes.end();
}

// Whether a programme belongs to the member, or is paid by it today or on a coming day.
bool has_programme(const Execution& execution, std::string_view member) {
    return std::ranges::any_of(find_programmes(execution.state), [&](const Programme& programme) {
        const auto versions = versions_from(execution.state, programme, execution.now);
        return programme.owner == member ||
               std::ranges::find(versions, member, &Programme::sponsor) != versions.end();
    });
}

bool has_ever_been(const Member& member, Role role) {
    return std::ranges::any_of(member.roles, [&](const RoleGrant& grant) {
        return grant.role == role;
    });
}

// The recoveries that a custodian has begun do not complete without it. Most shops have no accounts
// in their custody, and there are thousands of shops, so nothing is searched for them.
void stop_recoveries(Execution& execution, const Member& suspended) {
    if (has_ever_been(suspended, Role::operator_) || has_ever_been(suspended, Role::acquirer)) {
        dispute_recoveries(execution);
    }
}

// A member that ever had accounts or shops needs a successor with the same roles. It cannot be its
// own successor.
Status check_successor(
    const Execution& execution, const Member& leaving, const std::string& successor
) {
    const auto heir = successor.empty() ? std::nullopt : find_member(execution.state, successor);
    for (const Role role : {Role::operator_, Role::acquirer}) {
        const bool is_given =
            heir && !heir->suspended && heir->grant(role, {}, execution.now) != nullptr;
        if ((has_ever_been(leaving, role) && !is_given) || successor == leaving.member) {
            return refuse_because(
                ErrorCode::member_in_use,
                "successor",
                "{} has had accounts or shops: name a successor with the same roles",
                leaving.member
            );
        }
    }
    return {};
}

// A member that was removed or is suspended cannot take over. So successors never form a cycle.
Status check_is_active(const Execution& execution, const std::string& successor) {
    if (older_rules::can_lose_governors(execution.rules) || successor.empty() ||
        !is_suspended(execution.state, successor)) {
        return {};
    }
    return refuse_because(
        ErrorCode::member_in_use,
        "successor",
        "{} is suspended or removed and cannot take over: name another successor",
        successor
    );
}

// A member that owes grams pays with what it has before it goes.
Status check_obligations(const Execution& execution, const std::string& member) {
    for (const auto& [credit_class, holding] : find_holdings(execution.state, member)) {
        const std::string scheme = part_of(credit_class, ClassPart::scheme);
        const Amount owed =
            public_debt(find_obligation(execution.state, member, scheme), execution.rules);
        if (owed > 0 && holding.held > 0) {
            return refuse(
                ErrorCode::obligation_outstanding, "{} owes {} grams in {}", member, owed, scheme
            );
        }
    }
    return {};
}

void end_keys_and_roles(Execution& execution, Member& member) {
    for (KeyRow& key : keys_of(execution.state, member.member)) {
        key.until = std::min(key.until, execution.now);
        save_key(execution.state, key);
    }
    for (RoleGrant& grant : member.roles) {
        grant.until = std::min(grant.until, execution.now);
    }
    member.suspended = true;
}

}  // namespace

MemberAdmit MemberAdmit::read(JsonReader& body) {
    MemberAdmit admit;
    admit.member.member = read_new_member(body, "member");
    read_bilingual(body, "name", admit.member.name_en, admit.member.name_zh);
    admit.member.region = body.region("region");
    admit.keys = read_new_keys(body, 1, keys_at_once_max);
    body.each_object("roles", 0, roles_at_once_max, [&](JsonReader& entry) {
        admit.member.roles.push_back(read_grant(entry));
    });
    return admit;
}

Status MemberAdmit::apply(Execution& execution) const {
    TRY(require_governors(execution, "member"));
    TRY(require_new(execution.state, member.member));
    TRY(check_new_keys(execution, member.member, keys, false));
    Member added = member;
    for (RoleGrant& grant : added.roles) {
        grant.from = execution.now;
    }
    save(execution.state, schema::member(added.member), added);
    add_keys(execution, added.member, keys);
    return {};
}

GrantRole GrantRole::read(JsonReader& body) {
    GrantRole granted;
    granted.member = body.slug("member");
    granted.grant = read_grant(body);
    return granted;
}

Status GrantRole::apply(Execution& execution) const {
    TRY(require_governors(execution, "role"));
    auto found = find_member(execution.state, member);
    if (!found || find_former_member(execution.state, member)) {
        return refuse(ErrorCode::member_unknown, "no member {}", member);
    }
    if (grant.until <= execution.now) {
        return refuse_at(
            ErrorCode::time_invalid, "/body/until", "{} is not after now", grant.until
        );
    }
    if (found->roles.size() >= roles_ever_max) {
        return refuse(
            ErrorCode::amount_overflow,
            "{} has had {} roles, and no more are possible",
            member,
            found->roles.size()
        );
    }
    found->roles.push_back(grant);
    found->roles.back().from = execution.now;
    save(execution.state, schema::member(member), *found);
    return {};
}

EndRole EndRole::read(JsonReader& body) {
    EndRole ended;
    ended.member = body.slug("member");
    ended.role = read_role(body);
    ended.scope = read_scope(body);
    return ended;
}

Status EndRole::apply(Execution& execution) const {
    TRY(require_governors(execution, "role"));
    auto found = find_member(execution.state, member);
    if (!found) {
        return refuse(ErrorCode::member_unknown, "no member {}", member);
    }
    bool has_ended = false;
    for (RoleGrant& grant : found->roles) {
        std::vector<std::string> own = grant.scope;
        std::ranges::sort(own);
        if (grant.role == role && own == scope && grant.in_force(execution.now)) {
            grant.until = execution.now;
            has_ended = true;
        }
    }
    if (!has_ended) {
        return refuse(
            ErrorCode::role_unknown, "{} is not {} with exactly this scope", member, name_of(role)
        );
    }
    save(execution.state, schema::member(member), *found);
    return {};
}

LimitRole LimitRole::read(JsonReader& body) {
    LimitRole limited;
    limited.member = body.slug("member");
    body.object("per_account", [&](JsonReader& in) {
        limited.limits.per_account = read_outflow_limit(in);
    });
    body.object("in_all", [&](JsonReader& in) { limited.limits.in_all = read_outflow_limit(in); });
    return limited;
}

Status LimitRole::apply(Execution& execution) const {
    TRY(require_governors(execution, "role"));
    if (!find_member(execution.state, member) || find_former_member(execution.state, member)) {
        return refuse(ErrorCode::member_unknown, "no member {}", member);
    }
    CustodyLimits stored = limits;
    stored.utc_offset_minutes =
        read_genesis(*execution.state.get(schema::genesis()))->utc_offset_minutes;
    save(execution.state, schema::custody_limits(member), stored);
    return {};
}

ShopEnrol ShopEnrol::read(JsonReader& body) {
    ShopEnrol enrol;
    enrol.shop.member = read_new_member(body, "shop");
    read_bilingual(body, "name", enrol.shop.name_en, enrol.shop.name_zh);
    enrol.shop.region = body.region("region");
    enrol.keys = read_new_keys(body, 0, keys_at_once_max);
    return enrol;
}

Status ShopEnrol::apply(Execution& execution) const {
    const auto acquirer = signer_with_role(execution, Role::acquirer, {});
    if (!acquirer) {
        return refuse(ErrorCode::role_missing, "no acquirer signed");
    }
    TRY(require_new(execution.state, shop.member));
    TRY(check_new_keys(execution, shop.member, keys, true));
    Member added = shop;
    RoleGrant merchant;
    merchant.role = Role::merchant;
    merchant.from = execution.now;
    added.roles.push_back(merchant);
    State& state = execution.state;
    save(state, schema::member(added.member), added);
    save(state, schema::shop(added.member), Shop{.acquirer = *acquirer});
    state.put(schema::shop_of(*acquirer, added.member), {});
    add_keys(execution, added.member, keys);
    return {};
}

MemberSuspend MemberSuspend::read(JsonReader& body) {
    MemberSuspend suspend;
    suspend.member = body.slug("member");
    body.text("reason", 256);
    return suspend;
}

Status MemberSuspend::apply(Execution& execution) const {
    TRY_ASSIGN(auto found, member_to_change(execution, member));
    TRY_ASSIGN(const auto by, decided_by(execution, member));
    auto shop = find_shop(execution.state, member);
    const bool is_removed = find_former_member(execution.state, member).has_value();
    // The governors can confirm what the acquirer has done. After that it cannot restore the shop.
    const bool is_confirmed = shop && !shop->barred && by == DecidedBy::governors;
    if (is_removed || (found.suspended && !is_confirmed)) {
        return member_is(member, is_removed ? "removed" : "suspended already");
    }
    found.suspended = true;
    save(execution.state, schema::member(member), found);
    if (shop) {
        shop->barred = by == DecidedBy::governors;
        save(execution.state, schema::shop(member), *shop);
    }
    stop_recoveries(execution, found);
    return require_governors_left(execution);
}

MemberRestore MemberRestore::read(JsonReader& body) {
    MemberRestore restore;
    restore.member = body.slug("member");
    return restore;
}

Status MemberRestore::apply(Execution& execution) const {
    TRY_ASSIGN(auto found, member_to_change(execution, member));
    TRY_ASSIGN(const auto by, decided_by(execution, member));
    auto shop = find_shop(execution.state, member);
    if (shop && shop->barred && by == DecidedBy::acquirer) {
        return refuse(
            ErrorCode::signatures_insufficient, "the governors have suspended {}", member
        );
    }
    if (find_former_member(execution.state, member) || !found.suspended) {
        return member_is(member, found.suspended ? "removed" : "not suspended");
    }
    found.suspended = false;
    save(execution.state, schema::member(member), found);
    if (shop) {
        shop->barred = false;
        save(execution.state, schema::shop(member), *shop);
    }
    return {};
}

MemberRename MemberRename::read(JsonReader& body) {
    MemberRename rename;
    rename.member = body.slug("member");
    read_bilingual(body, "name", rename.name_en, rename.name_zh);
    return rename;
}

Status MemberRename::apply(Execution& execution) const {
    auto found = find_member(execution.state, member);
    if (!found || find_former_member(execution.state, member)) {
        return refuse(ErrorCode::member_unknown, "no member {}", member);
    }
    TRY(decided_by(execution, member));
    found->name_en = name_en;
    found->name_zh = name_zh;
    save(execution.state, schema::member(member), *found);
    return {};
}

MemberRemove MemberRemove::read(JsonReader& body) {
    MemberRemove remove;
    remove.member = body.slug("member");
    remove.successor = body.is_null("successor") ? std::string() : body.slug("successor");
    body.text("reason", 256);
    return remove;
}

Status MemberRemove::apply(Execution& execution) const {
    TRY_ASSIGN(auto found, member_to_change(execution, member));
    TRY(decided_by(execution, member));
    if (!successor.empty() && !signed_by_member(execution, successor)) {
        return refuse(
            ErrorCode::signatures_insufficient, "{} did not sign with a command key", successor
        );
    }
    if (find_former_member(execution.state, member)) {
        return member_is(member, "removed");
    }
    if (has_node(execution.state, member)) {
        return refuse_because(
            ErrorCode::member_in_use, "node", "{} has a node in the newest membership", member
        );
    }
    if (is_registrar(execution.state, member)) {
        return refuse_because(
            ErrorCode::member_in_use, "registrar", "{} is the registrar of a scheme", member
        );
    }
    if (has_programme(execution, member)) {
        return refuse_because(
            ErrorCode::member_in_use, "programme", "{} owns or sponsors a programme", member
        );
    }
    TRY(check_successor(execution, found, successor));
    TRY(check_is_active(execution, successor));
    TRY(check_obligations(execution, member));
    end_keys_and_roles(execution, found);
    save(execution.state, schema::member(member), found);
    stop_recoveries(execution, found);  // before they get another custodian
    save(
        execution.state,
        schema::former_member(member),
        FormerMember{.successor = successor, .removed_at = execution.now}
    );
    return require_governors_left(execution);
}

}  // namespace tanji::ledger
