// Generates what rules 5 add: revocations of spent points and what settles them, grants, dated
// earning terms, and sales by venues.
#include "tests/model/calendar.h"
#include "tests/model/generator.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {

Generator::Draft Generator::draft_under_rules_5() {
    const std::uint64_t how = pick(100);
    return how < 28   ? draft_grant_step()
           : how < 37 ? draft_terms()
           : how < 45 ? draft_dated_batch()
           : how < 68 ? draft_spending()
           : how < 77 ? draft_overdraft()
           : how < 92 ? draft_settlement()
           : how < 96 ? draft_venue_sale()
                      : draft_sponsor_step();
}

// --- earning terms ---

// The next version of a programme in version 2 of the body, with other budgets or a later start.
Generator::Draft Generator::draft_terms() {
    PublishProgramme body = std::get<PublishProgramme>(draft_programme().first);
    ProgrammeTerms& terms = body.terms;
    body.version = 2;
    if (books().programmes.contains(terms.slug) && chance(35)) {  // the same earning terms
        terms = books().newest(terms.slug);
        ++terms.version;
    }
    if (chance(15)) {  // the fund also verifies
        terms.sponsor = terms.sponsor == "fund" ? "" : "fund";
    }
    if (chance(40)) {  // few points lapse, so revocations leave shortfalls
        terms.delay_days = terms.slug == "slow" ? 1 : 0;
        terms.validity_days = 400;
    } else if (chance(15)) {  // these points expire while they are pending
        terms.delay_days = 3;
        terms.validity_days = 1;
        terms.by_month = false;
    }
    if (chance(65)) {
        const std::int64_t today = day_at(books().now, terms.offset_minutes);
        body.earns_from = today + (chance(8) ? between(-1, 0) : chance(60) ? 1 : between(2, 6));
    }
    if (books().schemes.contains("gift") && std::ranges::count(terms.schemes, "gift") == 0) {
        terms.schemes.emplace_back("gift");
        std::ranges::sort(terms.schemes);
    }
    for (const char* member : {"rideco", "szmetro"}) {
        if (chance(terms.budgets.contains(member) ? 25 : 80)) {
            const Amount day = chance(15) ? 3 * gram : between(1, 1'500);
            terms.budgets[member] = {.day = day, .month = between(day / 2 + 1, 5 * day)};
        } else if (chance(5)) {
            terms.budgets.erase(member);
        }
    }
    if (chance(8)) {
        const auto shop = std::ranges::find_if(books().members, [](const auto& member) {
            return !member.second.acquirer.empty();
        });
        terms.budgets[shop == books().members.end() || chance(20) ? "m-99" : shop->first] = {
            .day = 1, .month = 1
        };
    }
    return as_decision(body);
}

// A report or a correction whose records end around the start of a version.
Generator::Draft Generator::draft_dated_batch() {
    Draft draft = books().rules >= 4 && chance(20) ? draft_replacement() : draft_report();
    Submit& body = std::get<Submit>(draft.first);
    if (city_method(body.method).cap_records != none) {
        return draft;
    }
    std::vector<std::pair<std::string, std::int64_t>> starts;
    for (const auto& [slug, versions] : books().programmes) {
        for (const ProgrammeTerms& terms : versions) {
            if (terms.begins > books().now + 1'000 || terms.begins < books().now - 20 * day_ms) {
                continue;
            }
            const YearMonth date = month_of_day(day_at(terms.begins, city_offset));
            const bool is_overtaken = books().terms_at(slug, terms.begins).begins != terms.begins;
            if ((date.month != 1 || date.day != 1) && (!is_overtaken || chance(5))) {
                starts.emplace_back(slug, terms.begins / 1'000);
            }
        }
    }
    if (starts.empty()) {
        return draft;
    }
    const auto& [slug, start] = any_of(starts);
    body.programme = body.version == 3 ? body.programme : slug;
    body.end = start + (chance(50) ? between(-1, 1) : between(-200, 200));
    body.start = body.end - 600;
    for (std::size_t i = 1; i < body.events.size() && chance(70); ++i) {
        body.events[i].ends_early = std::max<std::int64_t>(body.end - start + between(0, 1), 0);
    }
    return draft;
}

// What depends on who sponsors: a verdict of the fund, and a sponsor's removal.
Generator::Draft Generator::draft_sponsor_step() {
    if (chance(25)) {
        for (const char* member : {"fund", "mall"}) {
            if (books().sponsors(member)) {
                return {Remove{.member = member}, deciders("member")};
            }
        }
    }
    if (chance(10)) {
        return draft_enrol();  // a shop, which may have no budget
    }
    Draft draft = draft_attest();
    if (books().rules >= 4) {
        std::get<Attest>(draft.first).method = "all";
        draft.second = {"fund"};
    }
    return draft;
}

// --- grants ---

// The first step that is missing: scheme, methodology, budgets, a batch, its verdict.
Generator::Draft Generator::draft_grant_step() {
    if (!books().schemes.contains("gift") && !chance(10)) {
        const PublishScheme scheme = {
            .scheme = "gift",
            .credits = false,
            .correction_days = 40,
            .registrar = "registry",
            .version = chance(90) ? 2 : 1,
            .grants = true,
        };
        return scheme.version == 2 ? as_decision(scheme) : Draft(scheme, deciders("scheme"));
    }
    if (chance(books().methods.empty() ? 85 : 2)) {
        return {PublishMethod{.method = chance(70) ? "gift" : "net-gift"}, deciders("methodology")};
    }
    std::vector<std::string> waiting;
    std::vector<std::string> issued;
    for (const auto& [name, batch] : books().batches) {
        if (batch.is_grant && batch.state == "submitted") {
            waiting.insert(waiting.end(), batch.was_over_budget ? 1 : 5, name);
        } else if (batch.is_grant && batch.state == "issued") {
            issued.push_back(name);
        }
    }
    if (!waiting.empty() && chance(50)) {
        return draft_grant_verdict(any_of(waiting));
    }
    if (!issued.empty() && chance(20)) {
        Revoke body = {.batch = any_of(issued), .records = std::nullopt, .free = chance(30)};
        const BatchState& batch = books().batches.at(body.batch);
        if (chance(60)) {
            body.records = choose_ranges(batch);
        }
        return {body, {batch.provider}};
    }
    return draft_grants();
}

Generator::Draft Generator::draft_grants() {
    Submit body;
    body.method = "gift";
    body.provider = chance(50) ? "szmetro" : chance(95) ? "rideco" : "mall";
    body.programme = chance(95) ? any_of(slugs_) : chance(50) ? "" : "moon";
    body.version = books().rules >= 3 && chance(85) ? 2 : 1;
    choose_period(body);
    Amount room = 0;
    if (books().programmes.contains(body.programme)) {
        const auto& budgets = books().newest(body.programme).budgets;
        if (const auto budget = budgets.find(body.provider); budget != budgets.end()) {
            room = budget->second.day - books().budget_used(body.provider, body.programme).day;
        } else if (chance(70)) {
            return draft_terms();
        }
    }
    for (const std::string& account : choose_people()) {
        body.events.push_back(
            {.event = fmt::format("g{}", ++number_), .account = account, .much = between(0, 60)}
        );
        room -= body.events.back().much;
    }
    if (room > 2 * gram && chance(50)) {
        body.events.front().much += gram;
    } else if (room > 0 && chance(25)) {
        body.events.front().much += room + between(0, 1);
    }
    if (!books().batches.empty() && chance(25)) {
        const auto& [name, other] = any_of(books().batches);
        if (other.is_grant) {
            body.events.back().event = other.records.front().event.event;
        } else if (chance(25)) {
            body.corrects = name;
            body.version = books().rules >= 4 && chance(30) ? 3 : body.version;
        }
    }
    return {body, {chance(98) ? body.provider : wrong_hand()}};
}

Generator::Draft Generator::draft_grant_verdict(const std::string& name) {
    const BatchState& batch = books().batches.at(name);
    Attest body = {.batch = name, .verdict = chance(92) ? "accept" : "reject"};
    if (chance(10)) {
        body.verdict = "accept_except";
        body.except = choose_ranges(batch);
    }
    Draft draft = with_method(body, chance(94) ? batch.provider : chance(50) ? "verico" : "rideco");
    std::string& method = std::get<Attest>(draft.first).method;
    method = method == "sample" && chance(85) ? "all" : method;
    return draft;
}

// --- shortfalls ---

// The next step towards spending nearly all that an account has: an offer, a hold, its sale.
Generator::Draft Generator::draft_spending() {
    std::vector<Books::Purse> purses;
    for (const auto& [purse, lots] : books().lots) {
        if (person_of(purse.first) == purse.first &&
            books().usable(purse.first, purse.second) > 0) {
            purses.push_back(purse);
        }
    }
    if (!books().holds.empty() && chance(35)) {
        return draft_confirm();
    }
    if (purses.empty()) {
        return chance(40) ? draft_submit() : draft_attest();
    }
    const auto& [account, programme] = any_of(purses);
    const Amount usable = books().usable(account, programme);
    for (const auto& [name, offer] : books().offers) {
        const Amount quantity = usable / std::max<Amount>(offer.terms.price, 1);
        if (name.starts_with("mall.s") && offer.programme == programme && !offer.closed &&
            books().now < offer.terms.closes_at && offer.terms.quantity_max == 100 &&
            quantity >= std::min<Amount>(usable, 4) && quantity <= 100) {
            Reserve body = {
                .account = account,
                .offer = name,
                .quantity = quantity,
                .points = quantity * offer.terms.price,
                .hold_s = chance(70) ? 86'400 : 600,
            };
            const std::vector<std::string> signers = holders(account, body.instructed);
            return {body, signers};
        }
    }
    const OfferTerms terms = {
        .price = usable / 20 + 1,
        .opens_at = books().now,
        .closes_at = books().now + 400 * day_ms,
        .window = "",
        .quantity_max = 100,
        .refund_days = 90,
    };
    const std::string name = fmt::format("mall.s{}", ++number_);
    return {PublishOffer{.offer = name, .programme = programme, .terms = terms}, {"mall"}};
}

// Revokes or lowers the records of an account that no longer has the points of their batch.
Generator::Draft Generator::draft_overdraft() {
    std::vector<std::pair<std::string, std::string>> spent;
    const bool wants_shortfall = chance(70);
    for (const auto& [name, batch] : books().batches) {
        if (batch.state != "issued" || books().now > books().correctable_until(batch)) {
            continue;
        }
        for (const auto& [account, share] : batch.shares) {
            const auto purse = books().purses.find({account, batch.programme});
            const Amount lapsed =
                wants_shortfall && purse != books().purses.end() ? purse->second.lapsed : 0;
            if (share.points - lapsed > books().usable(account, batch.programme) &&
                batch.any_live_of(account)) {
                spent.emplace_back(name, account);
            }
        }
    }
    if (spent.empty()) {
        return draft_spending();
    }
    const auto& [name, account] = any_of(spent);
    const BatchState& batch = books().batches.at(name);
    const auto record = std::ranges::find_if(batch.records, [&](const RecordState& each) {
        return each.is_live() && each.event.account == account;
    });
    if (books().rules >= 4 && !batch.is_grant && chance(25)) {
        const Submit body = {
            .provider = batch.provider,
            .method = batch.method,
            .programme = batch.programme,
            .start = batch.start,
            .end = batch.end,
            .events =
                {{.event = record->event.event, .account = account, .much = record->event.much / 4}
                },
            .version = 3,
            .region = batch.cell.region,
            .corrects = name,
        };
        return {body, {batch.provider}};
    }
    const auto index = static_cast<std::uint32_t>(record - batch.records.begin());
    return {
        Revoke{.batch = name, .records = Ranges{{index, index}}, .free = chance(60)},
        {batch.provider}
    };
}

// Something that happens to an account with a shortfall: a return, a ride, erasure or closure.
Generator::Draft Generator::draft_settlement() {
    std::vector<Books::Purse> owing;
    for (const auto& [purse, state] : books().purses) {
        if (state.shortfall > 0 && !books().accounts.at(purse.first).keys.is_closed()) {
            owing.push_back(purse);
        }
    }
    if (owing.empty() || chance(30)) {
        return draft_attest();
    }
    const auto& [account, programme] = any_of(owing);
    for (const auto& [name, each] : books().redemptions) {
        if (each.account != account || each.programme != programme ||
            each.is_finished(books().now) || !chance(30)) {
            continue;
        }
        const std::string& merchant = books().offers.at(each.offer).merchant;
        if (each.state == "reserved") {
            return {Release{.redemption = name}, {merchant}};
        }
        const Amount left = each.confirmed - each.refunded;
        return {Refund{.redemption = name, .points = chance(60) ? left : near(left)}, {merchant}};
    }
    if (chance(25)) {
        bool instructed = false;
        const std::string hand = hand_of(holders(account, instructed).front(), false);
        if (chance(40)) {
            return {EraseAccount{.account = account, .instructed = instructed}, {hand}};
        }
        return {
            CloseAccount{.account = account, .forfeit = true, .instructed = instructed}, {hand}
        };
    }
    Submit body;
    body.provider = chance(50) ? "szmetro" : "rideco";
    body.method = "coin";
    body.programme = programme;
    body.version = 2;
    choose_period(body);
    body.events = {
        {.event = fmt::format("e{}", ++number_), .account = account, .much = between(1, 80)}
    };
    return {body, {body.provider}};
}

// --- venues ---

Generator::Draft Generator::draft_venue_sale() {
    const auto venue = books().accounts.find("v2");
    if (venue == books().accounts.end()) {
        return draft_open();
    }
    const std::string& custodian = venue->second.custodian;
    if (chance(4)) {
        return {
            GrantRole{.member = custodian, .role = {.role = "registrar", .scope = {"sz-ph"}}},
            deciders("role")
        };
    }
    Grams body = {
        .verb = chance(95) ? "assign" : "donate",
        .account = "v2",
        .to = chance(70)   ? "acme"
              : chance(70) ? "registry"
                           : any_member(),
        .credit_class = some_class(),
    };
    body.to = body.verb == "donate" ? "v2" : body.to;
    body.amount = near(books().held_by(body.account, body.credit_class) / between(1, 3));
    std::vector<std::string> signers = holders(body.account, body.instructed);
    if (body.verb == "assign" && !chance(3)) {
        signers.push_back(body.to);
    }
    if (chance(85)) {
        signers.push_back(chance(80) ? "registry" : custodian);
    }
    return {body, signers};
}

}  // namespace tanji::model
