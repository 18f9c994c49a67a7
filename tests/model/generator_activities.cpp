// Generates commands for accounts, batches and credits.
#include "tests/model/calendar.h"
#include "tests/model/generator.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {

std::string Generator::user() {
    return books().accounts.empty() || chance(2) ? "u99" : any_of(books().accounts).first;
}

std::string Generator::any_account() {
    return chance(15) ? any_member() : user();
}

std::string Generator::wrong_hand() {
    return chance(50) || books().accounts.empty() ? any_member() : user();
}

// The members that may sign for the account, or sometimes somebody else.
std::vector<std::string> Generator::holders(const std::string& account, bool& instructed) {
    const auto found = books().accounts.find(account);
    const bool keyless = found != books().accounts.end() && found->second.is_keyless();
    instructed = keyless ? !chance(5) : chance(5);
    if (chance(3)) {
        return {wrong_hand()};
    }
    if (found == books().accounts.end() && !books().members.contains(account)) {
        return {"acme"};
    }
    if (keyless && books().rules >= 3 && chance(10)) {
        return {found->second.custodian, key_with("registry", "command")};
    }
    return {keyless ? found->second.custodian : account};
}

Generator::Draft Generator::draft_open() {
    Open body;
    const auto closed = std::ranges::count_if(books().accounts, [](const auto& account) {
        return account.second.keys.is_closed();
    });
    const std::size_t next = books().accounts.size() + 1;
    const bool missing = next <= accounts_ + static_cast<std::size_t>(closed);
    body.venue = next == 2;
    body.account =
        fmt::format("{}{}", body.venue ? "v" : "u", missing ? next : 1 + pick(accounts_));
    const bool again = books().accounts.contains(body.account);
    body.keyless = next == 3 || (!again && chance(10));
    std::vector<std::string> signers = {hand_of(chance(50) ? "rideco" : "szmetro", false)};
    if (!body.keyless && !chance(2)) {
        signers.push_back(body.account);
    }
    if (chance(2)) {
        signers.front() = "acme";
    }
    return {body, signers};
}

void Generator::choose_period(Submit& body) {
    const std::int64_t now = books().now / 1'000;
    body.end = now - between(1, 3'000);
    if (chance(2)) {
        body.end = now + 299 + between(0, 2);
    } else if (chance(2)) {
        body.end = now - report_within_days * 86'400 + between(-2, 2);
    }
    body.start = body.end - 600;
    const auto year = [](std::int64_t seconds) {
        return month_of_day(day_at(seconds * 1'000, city_offset)).year;
    };
    if (year(body.start) != year(body.end) && !chance(20)) {
        body.end = body.start;  // so that the period does not cross a year
        body.start -= 600;
    }
}

Generator::Draft Generator::draft_submit() {
    Submit body;
    body.method = any_of(city_methods()).word;
    if (books().rules >= 4 || city_method(body.method).cap_records != none) {
        return draft_report();
    }
    body.provider = body.method == "swap" || chance(50) ? "szmetro" : "rideco";
    if (chance(2)) {
        body.provider = any_member();
    }
    body.programme = chance(95) ? any_of(slugs_) : chance(50) ? "" : "moon";
    choose_period(body);
    if (wants_crowds() && chance(90)) {
        add_crowd(body);
        return {body, {chance(98) ? body.provider : wrong_hand()}};
    }
    const std::size_t count = chance(5) ? 15 + pick(12) : 1 + pick(5);
    for (std::size_t i = 0; i < count; ++i) {
        Event event;
        event.account =
            chance(99) && !books().accounts.empty() ? any_of(books().accounts).first : user();
        event.event =
            !events_.empty() && chance(8) ? any_of(events_) : fmt::format("e{}", ++number_);
        event.much = body.method == "ride"   ? between(1, 3'000)
                     : body.method == "coin" ? between(1, 40)
                                             : between(1, 200);
        events_.push_back(event.event);
        body.events.push_back(std::move(event));
    }
    return {body, {chance(98) ? body.provider : wrong_hand()}};
}

// An event of each of several people, none much larger than the others. Some were reported before.
void Generator::add_crowd(Submit& body) {
    std::vector<std::string> people;
    for (const auto& [name, account] : books().accounts) {
        people.push_back(name);
    }
    std::ranges::shuffle(people, random_);
    people.resize(std::min(people.size(), city_crowd + pick(people.size() + 1)));
    const Amount max = body.method == "ride" ? 30'000 : body.method == "coin" ? 40 : 400;
    for (const std::string& each : people) {
        const std::string name = fmt::format("e{}", ++number_);
        events_.push_back(name);
        body.events.push_back({.event = name, .account = each, .much = between(max / 2, max)});
    }
    for (const std::string& event : events_) {
        const bool is_free = !books().taken.contains(event) && chance(20);
        if (is_free && !people.empty() && body.events.size() < 20 && event != events_.back()) {
            const bool is_new = std::ranges::none_of(body.events, [&](const Event& other) {
                return other.event == event;
            });
            if (is_new) {
                body.events.push_back(
                    {.event = event, .account = any_of(people), .much = between(max / 2, max)}
                );
            }
        }
    }
    if (body.events.empty()) {
        body.events.push_back({.event = "e0", .account = user(), .much = max});
    }
}

// Ranges of records. Most still count, but sometimes one does not.
Ranges Generator::choose_ranges(const BatchState& batch) {
    Ranges ranges;
    const auto count = static_cast<std::uint32_t>(batch.records.size());
    for (std::uint32_t i = 0; i < count; ++i) {
        if ((batch.records[i].is_live() || chance(3)) && chance(40)) {
            if (!ranges.empty() && ranges.back().second + 1 == i) {
                ranges.back().second = i;
            } else {
                ranges.emplace_back(i, i);
            }
        }
    }
    if (chance(3)) {
        ranges.emplace_back(count, count);
    }
    if (ranges.empty()) {
        const auto one = static_cast<std::uint32_t>(pick(count));
        ranges.emplace_back(one, one);
    }
    return ranges;
}

Generator::Draft Generator::draft_attest() {
    std::vector<std::string> open;
    for (const auto& [name, batch] : books().batches) {
        if (batch.state == "submitted") {
            open.push_back(name);
        }
    }
    Attest body;
    body.batch = books().batches.empty() || chance(2) ? "B0"
                 : open.empty() || chance(3)          ? any_of(books().batches).first
                                                      : any_of(open);
    const std::uint64_t how = pick(100);
    body.verdict = how < 78 ? "accept" : how < 92 ? "accept_except" : "reject";
    const auto batch = books().batches.find(body.batch);
    if (batch != books().batches.end()) {
        body.sampled = std::max<std::size_t>(batch->second.records.size(), 1);
        if (body.verdict != "reject" && chance(4)) {
            body.sampled = std::min<std::uint64_t>(body.sampled, 20) - 1;
        }
        if (body.verdict == "accept_except") {
            body.except = choose_ranges(batch->second);
        }
    } else {
        body.verdict = "accept";
    }
    if (batch != books().batches.end() && batch->second.is_grant && chance(80)) {
        return draft_grant_verdict(body.batch);
    }
    const std::string verifier = chance(90) ? "verico" : chance(70) ? "fund" : any_member();
    body.draw = choose_draw(body, verifier);
    return books().rules >= 4 ? with_method(body, verifier) : Draft(body, {verifier});
}

// Mostly the right key. Some verifiers have lost it, or take a newer one.
std::string Generator::choose_draw(const Attest& body, const std::string& verifier) {
    if (books().rules < 3) {
        return "";
    }
    const auto batch = books().batches.find(body.batch);
    const std::string right =
        batch == books().batches.end() ? "" : books().draw_key_of(verifier, batch->second.leaf);
    if (chance(body.verdict == "reject" ? 70 : 96)) {
        return right;
    }
    return chance(60) ? "none" : books().draw_key_of(verifier, books().leaves);
}

Generator::Draft Generator::draft_revoke() {
    std::vector<std::string> issued;
    for (const auto& [name, batch] : books().batches) {
        if (batch.state == "issued") {
            issued.push_back(name);
        }
    }
    Revoke body;
    body.batch = books().batches.empty() || chance(2) ? "B0"
                 : issued.empty() || chance(8)        ? any_of(books().batches).first
                                                      : any_of(issued);
    body.free = chance(50);
    const auto batch = books().batches.find(body.batch);
    if (batch == books().batches.end()) {
        return {body, {"registry"}};
    }
    if (chance(60)) {
        body.records = choose_ranges(batch->second);
    }
    if (wants_crowds() && chance(25)) {
        body.is_false = true;
        return {body, {chance(80) ? "registry" : batch->second.provider}};
    }
    const std::string& verifier = batch->second.verifier;
    const bool attested = batch->second.state == "issued" || batch->second.state == "revoked";
    return {
        body,
        {chance(40)                            ? batch->second.provider
         : chance(40)                          ? "registry"
         : attested && chance(90)              ? verifier
         : chance(50) || verifier == "szmetro" ? "acme"
                                               : "evpower"}
    };
}

std::string Generator::some_class() {
    return books().classes.empty() || chance(5) ? "sz-ph:swap@1:440300:2031"
                                                : any_of(books().classes).first;
}

Generator::Draft Generator::draft_transfer() {
    Grams body;
    body.verb = "transfer";
    body.credit_class = some_class();
    body.account = chance(50) ? any_member() : chance(80) ? "acme" : user();
    body.to = chance(90) ? any_member() : "u1";
    for (const auto& [key, grams] : books().held) {
        if (grams > 0 && names_member(key.first) && chance(40)) {
            body.account = key.first;
            body.credit_class = key.second;
        }
    }
    body.amount = near(books().held_by(body.account, body.credit_class));
    std::vector<std::string> signers = holders(body.account, body.instructed);
    if (!names_member(body.to) && !books().accounts.contains(body.to)) {
        body.to = "acme";
    }
    return {body, signers};
}

Generator::Draft Generator::draft_assign() {
    Grams body;
    body.verb = chance(75) ? "assign" : "donate";
    body.credit_class = some_class();
    body.account = user();
    for (const auto& [key, grams] : books().held) {
        if (grams > 0 && !names_member(key.first) && chance(30)) {
            body.account = key.first;
            body.credit_class = key.second;
        }
    }
    const auto found = books().accounts.find(body.account);
    if (found != books().accounts.end() && found->second.venue) {
        return draft_retire();
    }
    const bool member = body.verb == "assign" || chance(10) || !books().accounts.contains("v2");
    body.to = !member ? "v2" : chance(50) ? any_member() : "szmetro";
    body.amount = near(books().held_by(body.account, body.credit_class));
    std::vector<std::string> signers = holders(body.account, body.instructed);
    if (body.verb == "assign" && !chance(3)) {
        signers.push_back(body.to);
    }
    return {body, signers};
}

Generator::Draft Generator::draft_retire() {
    Grams body;
    body.verb = "retire";
    body.credit_class = some_class();
    body.account = any_account();
    for (const auto& [key, grams] : books().held) {
        if (grams > 0 && chance(20)) {
            body.account = key.first;
            body.credit_class = key.second;
        }
    }
    body.amount = chance(2) ? 0 : near(books().held_by(body.account, body.credit_class));
    const std::vector<std::string> signers = holders(body.account, body.instructed);
    return {body, signers};
}

Generator::Draft Generator::draft_cancel() {
    Grams body;
    body.verb = "cancel";
    body.credit_class = some_class();
    body.account = chance(50) ? "szmetro" : chance(50) ? "rideco" : any_account();
    const Amount held = books().held_by(body.account, body.credit_class);
    const Amount owed = books().owed_by(body.account, "sz-ph");
    body.amount = near(chance(50) ? owed : std::min(owed, held));
    const std::vector<std::string> signers = holders(body.account, body.instructed);
    return {body, signers};
}

}  // namespace tanji::model
