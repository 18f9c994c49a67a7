// Generates the batches of rules 4: of few people, of venues, of tonnes, with caps and losses, and
// their corrections and verdicts.
#include "tests/model/calendar.h"
#include "tests/model/generator.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {

Generator::Draft Generator::draft_under_rules_4() {
    if (chance(8)) {
        return !books().holds.empty() && chance(70) ? draft_confirm()
               : chance(50)                         ? draft_reserve()
                                                    : draft_refund();
    }
    const std::uint64_t how = pick(100);
    const bool is_early = books().rules < 4;
    return how < 13   ? draft_report()
           : how < 35 ? draft_replacement()
           : how < 68 ? draft_attest()
           : how < 73 ? draft_revoke()
           : how < 83 ? draft_tonnes()
           : how < 87 ? draft_service_key()
           : how < 90 ? (is_early ? draft_report() : draft_review())
           : how < 92 ? draft_rename()
                      : draft_custody();
}

Amount Generator::choose_much(const std::string& method) {
    if (chance(4)) {
        return 0;
    }
    return method == "ride"   ? between(500, 3'000)
           : method == "coin" ? between(10, 40)
           : method == "bike" ? between(300, 3'500)
           : method == "swap" ? between(50, 200)
           : chance(30)       ? -between(1, 300)
                              : between(1, 300);
}

// The accounts of a batch's records: a venue, a crowd, or few people with several records each.
std::vector<std::string> Generator::choose_people() {
    std::vector<std::string> people;
    for (const auto& [name, account] : books().accounts) {
        people.push_back(name);
    }
    std::ranges::shuffle(people, random_);
    const std::uint64_t how = pick(100);
    if (people.empty() || how < 12) {
        return std::vector<std::string>(1 + pick(2), how == 0 ? user() : "v2");
    }
    if (how < 55) {
        people.resize(std::min<std::size_t>(people.size(), 3 + pick(5)));
        return people;
    }
    people.resize(std::min<std::size_t>(people.size(), 1 + pick(2)));
    std::vector<std::string> accounts;
    for (std::uint64_t count = 1 + pick(6); count > 0; --count) {
        accounts.push_back(any_of(people));
    }
    return accounts;
}

Generator::Draft Generator::draft_report() {
    Submit body;
    body.method = any_of(city_methods()).word;
    const bool is_meter = city_method(body.method).is_meter;
    body.provider = body.method == "swap" || chance(50) ? "szmetro" : "rideco";
    body.programme = chance(88) ? any_of(slugs_) : chance(90) ? "" : "moon";
    body.version = books().rules >= 3 && chance(70) ? 2 : 1;
    body.region = chance(80) ? "440305" : "440300";
    choose_period(body);
    if (chance(8)) {  // soon only a correction can report it
        body.end -= between(25, report_within_days) * 86'400;
        body.start = body.end - 600;
    }
    if (is_meter) {  // two intervals are equal, or they do not overlap
        body.start = body.end / 3'600 * 3'600 - 3'600;
        body.end = body.start + 1'800;
    }
    const bool has_tonnes = body.method == "swap" && chance(35);
    std::vector<std::string> freed;
    for (const auto& [event, drawn] : books().drawn_events) {
        if (!books().taken.contains(event) && event.front() == 'e') {
            freed.push_back(event);
        }
    }
    for (const std::string& account : choose_people()) {
        Event event = {.event = fmt::format("e{}", ++number_), .account = account};
        event.much = has_tonnes ? between(tonne / 5, 2 * tonne) : choose_much(body.method);
        if (is_meter) {
            event.event = fmt::format("m{}@{}", pick(40), body.start);
        } else if (!freed.empty() && chance(12)) {
            event.event = any_of(freed);
        } else if (!events_.empty() && chance(3)) {
            event.event = any_of(events_);
        } else {
            events_.push_back(event.event);
        }
        body.events.push_back(std::move(event));
    }
    // Before version 3, this is only a label.
    if (!books().batches.empty() && chance(3)) {
        body.corrects = any_of(books().batches).first;
    }
    return {body, {chance(98) ? body.provider : wrong_hand()}};
}

// Often a batch for which a correction waits, or one that was changed before.
std::string Generator::choose_corrected() {
    std::vector<std::string> open;
    for (const auto& [name, batch] : books().batches) {
        if (batch.state == "submitted" && !batch.corrects.empty()) {
            open.push_back(batch.corrects);
        } else if (batch.state == "issued" && books().now <= books().correctable_until(batch) + 1 &&
                   std::ranges::any_of(batch.records, &RecordState::is_replaceable)) {
            open.insert(open.end(), batch.is_changed ? 2 : 1, name);
        }
    }
    return books().batches.empty() || chance(1) ? "B0"
           : open.empty() || chance(4)          ? any_of(books().batches).first
                                                : any_of(open);
}

Generator::Draft Generator::draft_replacement() {
    Submit body;
    body.version = 3;
    body.corrects = choose_corrected();
    const auto found = books().batches.find(body.corrects);
    if (found == books().batches.end()) {
        Draft draft = draft_report();
        std::get<Submit>(draft.first).version = 3;
        std::get<Submit>(draft.first).corrects = body.corrects;
        return draft;
    }
    const BatchState& old = found->second;
    body.provider = chance(97) ? old.provider : "rideco";
    body.method = chance(88) ? old.method : any_of(city_methods()).word;
    body.programme = chance(old.programme.empty() ? 50 : 97) ? old.programme
                     : chance(80)                            ? any_of(slugs_)
                                                             : "";
    body.region = chance(90) ? old.cell.region : "440303";
    body.start = old.start;
    body.end = old.end;
    if (chance(6)) {
        choose_period(body);
    }
    for (const RecordState& record : old.records) {
        if (!chance(record.is_replaceable() ? 50 : 2)) {
            continue;
        }
        Event event = record.event;
        event.ends_early = 0;
        const std::uint64_t how = body.method == old.method ? pick(10) : 0;
        event.much = how < 4   ? choose_much(body.method)
                     : how < 7 ? event.much + between(event.much > 0 ? -1 : 0, 1)
                     : how < 9 ? event.much + event.much / 2
                               : event.much / 2;
        event.account = chance(85) ? event.account : user();
        body.events.push_back(std::move(event));
    }
    if (body.events.empty() || chance(2)) {
        const auto first = std::ranges::find_if(old.records, &RecordState::is_replaceable);
        body.events.push_back((first == old.records.end() ? old.records.front() : *first).event);
        body.events.back().much = choose_much(body.method);
        body.events.back().ends_early = 0;
    }
    std::ranges::shuffle(body.events, random_);
    return {body, {chance(98) ? body.provider : wrong_hand()}};
}

// Mostly the version and the method that batch and scheme allow.
Generator::Draft Generator::with_method(Attest body, const std::string& verifier) {
    const auto found = books().batches.find(body.batch);
    const bool is_known = found != books().batches.end();
    const bool is_older = is_known && found->second.submitted_under < 3;
    const std::int64_t reviewers =
        is_known ? books().schemes.at(city_method(found->second.method).scheme).reviewers : 1;
    body.version = chance(6) ? static_cast<int>(between(1, 3)) : is_older ? 1 : 3;
    body.method = chance(reviewers == 0 ? 60 : 4) ? "program" : chance(50) ? "sample" : "all";
    if (reaches_rules_7() && chance(body.method == "program" ? 75 : 10)) {
        body.level = "limited";
    }
    if (is_known && body.version == 3 && body.verdict == "reject" && body.method != "sample" &&
        chance(60)) {
        body.except = choose_ranges(found->second);
    }
    std::vector<std::string> signers = {verifier};
    if (reviewers > 1) {
        signers.push_back(verifier);  // two keys, if it has them
    }
    return {body, signers};
}

// A provider owes tonnes if it revokes what people have given away, and then it has to pay.
Generator::Draft Generator::draft_tonnes() {
    const Amount owed = books().owed_by("szmetro", "sz-ph");
    Grams body = {
        .verb = "assign", .account = "", .to = owed > 0 ? "szmetro" : "acme", .credit_class = ""
    };
    for (const auto& [key, grams] : books().held) {
        const bool can_give =
            books().accounts.contains(key.first) && !books().accounts.at(key.first).venue;
        if (grams > body.amount && (can_give || (key.first == "acme" && owed >= tonne))) {
            std::tie(body.account, body.credit_class) = key;
            body.amount = grams;
        }
        if (key.first == "szmetro" && grams > 0 && owed > 0 && chance(50)) {
            body = {
                .verb = chance(70) ? "cancel" : "retire",
                .account = key.first,
                .to = "",
                .credit_class = key.second,
                .amount = near(std::min(owed, grams))
            };
            return {body, {key.first}};
        }
    }
    for (const auto& [name, batch] : books().batches) {
        Amount spent = 0;
        for (const auto& [account, share] : batch.shares) {
            spent += std::max<Amount>(share.held - books().held_by(account, batch.credit_class), 0);
        }
        if (spent > tonne && owed < tonne && books().now <= books().correctable_until(batch) &&
            chance(50)) {
            return {Revoke{.batch = name, .records = std::nullopt}, {batch.provider}};
        }
    }
    if (body.amount == 0) {
        return draft_report();
    }
    body.verb = body.account == "acme" ? "transfer" : "assign";
    std::vector<std::string> signers = holders(body.account, body.instructed);
    signers.push_back(body.to);
    return {body, signers};
}

}  // namespace tanji::model
