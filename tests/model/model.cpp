#include "tests/model/model.h"

#include "tests/model/city.h"

#include <algorithm>

namespace tanji::model {
namespace {

constexpr TimeMs week_ms = 7 * 86'400'000LL;

// Commands with an amount of zero are malformed.
bool malformed(const Body& body) {
    if (const auto* grams = std::get_if<Grams>(&body)) {
        return grams->amount == 0;
    }
    if (const auto* restock = std::get_if<Restock>(&body)) {
        return restock->units == 0;
    }
    if (const auto* reserve = std::get_if<Reserve>(&body)) {
        return reserve->points == 0;
    }
    if (const auto* confirm = std::get_if<Confirm>(&body)) {
        return confirm->points == 0;
    }
    if (const auto* refund = std::get_if<Refund>(&body)) {
        return refund->points == 0;
    }
    if (const auto* unpaid = std::get_if<ReportUnpaid>(&body)) {
        return unpaid->points == 0;
    }
    if (const auto* file = std::get_if<FileInventory>(&body)) {
        return is_malformed(*file);
    }
    if (const auto* green = std::get_if<ClaimGreen>(&body)) {
        return is_malformed(*green);
    }
    if (const auto* rekey = std::get_if<Rekey>(&body)) {
        return (rekey->add.empty() && rekey->remove.empty()) || rekey->remove.size() > 3;
    }
    if (const auto* settle = std::get_if<Settle>(&body)) {
        return settle->version == 2 && (settle->staying.empty() || settle->staying.size() > 3);
    }
    if (const auto* scheme = std::get_if<PublishScheme>(&body)) {
        return scheme->grants && scheme->version == 1;
    }
    if (const auto* add = std::get_if<AddKey>(&body)) {
        return !std::ranges::includes(service_types(), add->key.types);
    }
    return false;
}

// A block of older rules cannot read these.
bool needs_rules_4(const Act& act) {
    const std::string type = type_of(act);
    const bool had_one_version =
        type == "key.add" || type == "redemption.refund" || type == "inventory.green";
    return type == "account.vouch" || type == "member.rename" ||
           version_of(act) > (had_one_version ? 1U : 2U);
}

bool needs_rules_5(const Act& act) {
    const std::string type = type_of(act);
    return (type == "scheme.publish" || type == "programme.publish") && version_of(act) == 2;
}

bool needs_rules_6(const Act& act) {
    return type_of(act) == "account.freeze" && version_of(act) == 2;
}

bool needs_rules_7(const Act& act) {
    return type_of(act) == "account.settle" && version_of(act) == 2;
}

}  // namespace

bool BatchState::any_live() const {
    return std::ranges::any_of(records, &RecordState::is_live);
}

bool BatchState::any_live_of(const std::string& account) const {
    return std::ranges::any_of(records, [&](const RecordState& record) {
        return record.is_live() && record.event.account == account;
    });
}

Amount Books::held_by(const std::string& account, const std::string& credit_class) const {
    const auto found = held.find({account, credit_class});
    return found == held.end() ? 0 : found->second;
}

Amount Books::owed_by(const std::string& member, const std::string& scheme) const {
    const auto found = debts.find({member, scheme});
    return found == debts.end() ? 0 : found->second.owed;
}

void Model::reach(const std::string& what, bool is_reached) {
    if (is_reached) {
        ++books_.cases[what];
    }
}

std::string Model::apply(const Act& act) {
    if (malformed(act.body) || (books_.rules < 4 && needs_rules_4(act)) ||
        (books_.rules < 5 && needs_rules_5(act)) || (books_.rules < 6 && needs_rules_6(act)) ||
        (books_.rules < 7 && needs_rules_7(act))) {
        return "command_malformed";
    }
    if (const auto known = books_.commands.find(act.name); known != books_.commands.end()) {
        return same_bytes(known->second.act, act) ? known->second.outcome : "id_reused";
    }
    for (const std::string& signer : act.signers) {
        if (!key_known(act, signer)) {
            return "key_unknown";
        }
    }
    const std::string signers = check_signers(act);
    const std::string outcome = act.not_after < books_.now             ? "command_expired"
                                : act.not_after > books_.now + week_ms ? "not_after_too_far"
                                : signers != "ok"                      ? signers
                                                                       : run_within_limits(act);
    books_.commands[act.name] = {.act = act, .outcome = outcome};
    ++books_.leaves;
    note_months();
    for (const std::string& signer : act.signers) {
        const auto key = books_.member_keys.find(signer);
        if (key != books_.member_keys.end() && key->second.can("service")) {
            reach("service_key_signs", outcome == "ok");
            reach(
                "service_key_attests", outcome == "ok" && std::holds_alternative<Attest>(act.body)
            );
            reach("service_key_refused", signers == "signatures_insufficient");
        }
    }
    return outcome;
}

std::string Model::run(const Act& act) {
    const Signers& signers = act.signers;
    const Body& body = act.body;
    return std::visit(
        [&](const auto& each) -> std::string {
            using Kind = std::decay_t<decltype(each)>;
            if constexpr (std::is_same_v<Kind, Open>) {
                return open(signers, each);
            } else if constexpr (std::is_same_v<Kind, Submit>) {
                return submit(act, each);
            } else if constexpr (std::is_same_v<Kind, Attest>) {
                return attest(signers, each);
            } else if constexpr (std::is_same_v<Kind, Declare>) {
                return declare(act, each);
            } else if constexpr (std::is_same_v<Kind, AddDrawKey>) {
                return add_draw_key(signers, each);
            } else if constexpr (std::is_same_v<Kind, PublishMethod>) {
                return publish_method(signers, each);
            } else if constexpr (std::is_same_v<Kind, Vouch>) {
                return vouch(signers, each);
            } else if constexpr (std::is_same_v<Kind, ActivateRules>) {
                return activate(signers, each);
            } else if constexpr (std::is_same_v<Kind, Revoke>) {
                return revoke(signers, each);
            } else if constexpr (std::is_same_v<Kind, Grams>) {
                return grams(signers, each);
            } else if constexpr (std::is_same_v<Kind, FileInventory>) {
                return file_inventory(act, each);
            } else if constexpr (std::is_same_v<Kind, ClaimGreen>) {
                return claim_green(signers, each);
            } else if constexpr (std::is_same_v<Kind, PublishOffer>) {
                return publish_offer(signers, each);
            } else if constexpr (std::is_same_v<Kind, ReviseOffer>) {
                return revise(signers, each);
            } else if constexpr (std::is_same_v<Kind, Restock>) {
                return restock(signers, each);
            } else if constexpr (std::is_same_v<Kind, CloseOffer>) {
                return close(signers, each);
            } else if constexpr (std::is_same_v<Kind, Reserve>) {
                return reserve(act, each);
            } else if constexpr (std::is_same_v<Kind, Confirm>) {
                return confirm(signers, each);
            } else if constexpr (std::is_same_v<Kind, Release>) {
                return release(signers, each);
            } else if constexpr (std::is_same_v<Kind, Refund>) {
                return refund(signers, each);
            } else if constexpr (std::is_same_v<Kind, Observe>) {
                return observe(each);
            } else if constexpr (std::is_constructible_v<SaleBody, Kind>) {
                return counter(act, each);
            } else if constexpr (std::is_same_v<Kind, EnrolShop>) {
                return enrol(signers, each);
            } else if constexpr (std::is_same_v<Kind, OpenProposal>) {
                return propose(act, each);
            } else if constexpr (std::is_same_v<Kind, Vote>) {
                return vote(signers, each);
            } else if constexpr (std::is_same_v<Kind, WithdrawProposal>) {
                return withdraw_proposal(signers, each);
            } else if constexpr (std::is_constructible_v<Action, Kind>) {
                return run_action(signers, each);
            } else if constexpr (requires { each.account; }) {
                return change_account(act, each.account);
            } else {
                return "ok";
            }
        },
        body
    );
}

std::string Model::open(const Signers& signers, const Open& act) {
    const std::string custodian = member_of(signers.front());
    if (!books_.has_role(custodian, "operator")) {
        return "role_missing";
    }
    if (books_.accounts.contains(act.account)) {
        return "account_exists";
    }
    if (!act.keyless && is_registered(act.account)) {
        return "key_exists";
    }
    if (!act.keyless && !std::ranges::contains(signers, act.account)) {
        return "key_not_proven";
    }
    const KeyHistory::Keys keys = act.keyless ? KeyHistory::Keys() : KeyHistory::Keys{act.account};
    books_.accounts[act.account] = {
        .venue = act.venue,
        .custodian = custodian,
        .keys = KeyHistory(keys, books_.rules),
        .opened = books_.now,
    };
    books_.accounts[act.account].keys.advance(books_.now);
    return "ok";
}

std::string Model::publish(const Signers& signers, const PublishProgramme& act) {
    ProgrammeTerms terms = act.terms;
    if (!decided(signers, "programme") || !signed_by(signers, terms.owner)) {
        return "signatures_insufficient";
    }
    if (!books_.has_role(terms.owner, "programme", terms.slug)) {
        return "role_missing";
    }
    std::vector<std::string> named = terms.earners;
    named.insert(named.end(), terms.merchants.begin(), terms.merchants.end());
    if (!terms.sponsor.empty()) {
        named.push_back(terms.sponsor);
    }
    if (act.version == 1) {
        terms.budgets.clear();
    }
    for (const auto& [member, budget] : terms.budgets) {
        named.push_back(member);
    }
    for (const std::string& member : named) {
        if (!books_.members.contains(member)) {
            return "member_unknown";
        }
    }
    for (const std::string& scheme : terms.schemes) {
        if (!books_.schemes.contains(scheme)) {
            return "scheme_unknown";
        }
    }
    const auto before = books_.programmes.find(terms.slug);
    const bool first = before == books_.programmes.end();
    const std::string owner = first ? terms.owner : before->second.back().owner;
    if (owner != terms.owner && books_.has_role(owner, "programme", terms.slug)) {
        return "owner_changed";
    }
    if (terms.version != (first ? 1 : before->second.size() + 1)) {
        return "version_not_next";
    }
    for (const auto& [member, budget] : terms.budgets) {
        if (!books_.members.at(member).acquirer.empty()) {
            return "programme_not_applicable";
        }
    }
    if (act.earns_from && (first || *act.earns_from <= day_at(books_.now, terms.offset_minutes))) {
        return "time_invalid";
    }
    terms.begins = act.earns_from ? start_of(*act.earns_from, terms.offset_minutes) : 0;
    if (!first) {
        const ProgrammeTerms& old = before->second.back();
        const auto earning = [](const ProgrammeTerms& each) {
            return std::tie(each.rate_points, each.rate_grams, each.sponsor, each.take_back);
        };
        if (!act.earns_from && earning(terms) == earning(old)) {
            terms.begins = old.begins;
            reach("coming_start_inherited", old.begins > books_.now);
        }
        reach("coming_version_overtaken", old.begins > books_.now && terms.begins < old.begins);
        if (act.version == 1) {
            terms.budgets = old.budgets;
            reach("budgets_kept", !old.budgets.empty());
        }
    }
    books_.programmes[terms.slug].push_back(terms);
    return "ok";
}

std::string Model::observe(const Observe& act) {
    const auto& last = books_.observed;
    if (last && books_.now - last->at < 1'800'000) {
        return "observation_too_early";
    }
    if (last && last->block.chain == act.chain && act.number <= last->block.number) {
        return "observation_not_newer";
    }
    books_.observed = ObservedState{.block = act, .at = books_.now};
    return "ok";
}

std::string Model::grams(const Signers& signers, const Grams& act) {
    if (!exists(act.account)) {
        return "account_unknown";
    }
    const bool venue_gives = (act.verb == "assign" || act.verb == "donate") &&
                             books_.accounts.contains(act.account) &&
                             books_.accounts.at(act.account).venue;
    // Governors pay the obligations of a suspended member with what it has.
    const bool in_its_place = act.verb == "cancel" && books_.members.contains(act.account) &&
                              (!is_present(act.account) || books_.is_suspended(act.account));
    const bool signs = in_its_place ? decided(signers, "member")
                                    : holder_signed(signers, act.account, act.instructed);
    if (!signs) {
        return "signatures_insufficient";
    }
    if (const std::string open = check_open(act.account); open != "ok") {
        return open;
    }
    if (venue_gives && (books_.rules < 5 || act.verb == "donate")) {
        return books_.rules < 5 ? "account_unknown" : "recipient_not_allowed";
    }
    if (act.verb == "assign" && !signed_by(signers, act.to)) {
        return "signatures_insufficient";
    }
    if (act.verb == "transfer" &&
        (!books_.members.contains(act.account) || !is_present(act.to) || act.account == act.to)) {
        return "transfer_not_allowed";
    }
    if (act.verb == "donate" &&
        (!books_.accounts.contains(act.to) || !books_.accounts.at(act.to).venue ||
         books_.accounts.at(act.to).keys.is_leaving())) {
        return "recipient_not_allowed";
    }
    if (std::string covers = check_cover(act); covers != "ok") {
        return covers;
    }
    if (!books_.classes.contains(act.credit_class)) {
        return "class_unknown";
    }
    if (!venue_gives) {
        return move_grams(act);
    }
    const std::string checked = check_venue_sale(signers, act);
    const std::string outcome = checked == "ok" ? move_grams(act) : checked;
    reach("venue_sale_" + outcome);
    return outcome;
}

std::string Model::check_venue_sale(const Signers& signers, const Grams& act) const {
    const std::string scheme = act.credit_class.substr(0, act.credit_class.find(':'));
    std::string outcome = "signatures_insufficient";
    for (const std::string& signer : signers) {
        const std::string member = member_of(signer);
        if (outcome != "ok" && books_.has_role(member, "registrar", scheme)) {
            const bool is_tied = books_.are_tied(member, act.to) ||
                                 books_.are_tied(member, books_.accounts.at(act.account).custodian);
            outcome = is_tied ? "settler_not_independent" : "ok";
        }
    }
    return outcome;
}

std::string Model::move_grams(const Grams& act) {
    const std::string scheme = act.credit_class.substr(0, act.credit_class.find(':'));
    const Amount owed = books_.owed_by(act.account, scheme);
    if ((act.verb == "transfer" || act.verb == "retire") &&
        books_.shown_debt(act.account, scheme) > 0) {
        reach("debt_refuses");
        return "obligation_outstanding";
    }
    if (act.verb == "cancel" && act.amount > owed) {
        return "obligation_exceeded";
    }
    if (books_.held_by(act.account, act.credit_class) < act.amount) {
        return "insufficient_credits";
    }
    books_.held[{act.account, act.credit_class}] -= act.amount;
    if (act.verb == "retire") {
        books_.classes[act.credit_class].retired += act.amount;
        if (!act.inventory.empty()) {
            books_.inventories.at(act.inventory).retired += act.amount;
        }
    } else if (act.verb == "cancel") {
        books_.classes[act.credit_class].reversed += act.amount;
        change_debt(act.account, scheme, -act.amount);
    } else {
        books_.held[{act.to, act.credit_class}] += act.amount;
    }
    return "ok";
}

}  // namespace tanji::model
