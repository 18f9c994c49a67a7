// Generates inventories, and what covers them.
#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/generator.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

namespace tanji::model {
namespace {

constexpr std::size_t open_inventories = 3;  // so few that some of them get covered
constexpr Amount codes_at_once = 20;

}  // namespace

Generator::Draft Generator::draft_inventory() {
    std::vector<std::string> open;
    for (const auto& [name, inventory] : books().inventories) {
        if (books().state_of(inventory) == "filed") {
            open.push_back(name);
        }
    }
    if (books().inventories.empty() || chance(open.size() < open_inventories ? 40 : 5)) {
        return draft_filing();
    }
    const std::string name = !open.empty() && chance(92) ? any_of(open)
                             : chance(85)                ? any_of(books().inventories).first
                                                         : "c0";
    if (books().rules >= 4 && chance(20)) {
        return draft_credits(name);
    }
    const std::uint64_t how = pick(10);
    return how < 1 ? draft_correction(name) : how < 4 ? draft_green(name) : draft_cover(name);
}

// Those who have to sign for an inventory, or sometimes others.
std::vector<std::string> Generator::inventory_hands(
    const std::string& account, const std::string& verifier, bool& instructed
) {
    std::vector<std::string> signers = holders(account, instructed);
    if (!verifier.empty() && !chance(4)) {
        signers.push_back(verifier);
    }
    for (std::string& signer : signers) {
        signer = hand_of(signer, false);
    }
    return signers;
}

// Of a venue or a member, and sometimes of a person. The verifier may have the venue in custody.
Generator::Draft Generator::draft_filing() {
    FileInventory body;
    body.account = books().accounts.contains("v2") && chance(60) ? "v2"
                   : chance(90)                                  ? any_member()
                                                                 : user();
    const std::uint64_t how = pick(20);
    const std::int64_t today = day_at(books().now, city_offset);
    body.last_day = how == 0 ? today + between(0, 2) : today - between(0, 60);
    const std::int64_t days = how == 1   ? between(365, 367)
                              : how == 2 ? between(0, 1)
                                         : between(1, 90);
    body.first_day = body.last_day - days + 1;
    for (std::uint64_t count = 1 + pick(3); count > 0; --count) {
        body.lines.push_back(choose_line());
    }
    if (chance(1)) {
        body.lines.push_back({.source = "goods", .amount = amount_max, .factor = 1'000'000});
    }
    if (books().rules >= 4 && chance(40)) {
        const Amount grams = between(1, 4) * tonne - (chance(50) ? 0 : between(1, tonne));
        body.lines.push_back({.source = "goods", .amount = grams + 1, .factor = gram});
    }
    if (chance(50)) {
        body.verifier = chance(85) ? (chance(50) ? "verico" : "szmetro") : any_member();
    }
    std::vector<std::string> signers =
        inventory_hands(body.account, body.verifier, body.instructed);
    return {body, signers};
}

// Mostly as little as people can cover.
Emission Generator::choose_line() {
    if (chance(50)) {
        const std::vector<std::string> sources = {
            "fuel", "heat", "travel", "stay", "goods", "waste"
        };
        return {
            .source = any_of(sources), .amount = between(1, 200), .factor = between(1, 1'500'000)
        };
    }
    Emission line = {
        .source = "power",
        .amount = between(1, 4) * certificate_wh - (chance(50) ? 0 : between(1, 999'999)),
        .factor = between(1, 150),
    };
    if (chance(15)) {
        line.from = city_power_row;
        line.factor = chance(90) ? city_power_factor : near(city_power_factor);
        line.source = chance(97) ? "power" : "heat";
    } else if (chance(2)) {
        line.from = std::string(city_factors) + "1/nothing";
    }
    return line;
}

// Often emits exactly what is covered, one more or one less.
Generator::Draft Generator::draft_correction(const std::string& name) {
    const auto before = books().inventories.find(name);
    if (before == books().inventories.end()) {
        return draft_filing();
    }
    FileInventory body = before->second.filed;
    body.replaces = name;
    if (chance(70)) {
        const Coverage sum = books().coverage(before->second);
        const Amount factor = between(1, 150);
        body.lines = {{.source = "goods", .amount = near(sum.retired), .factor = 1'000'000}};
        if (sum.credits > 0) {  // the last credit covers a gram, or nothing
            body.lines.front().amount += (sum.credits - between(0, 1)) * tonne;
        }
        if (sum.certificates > 0) {
            const Amount covered = sum.certificates * certificate_wh;
            body.lines.push_back(
                {.source = "power", .amount = chance(70) ? covered : near(covered), .factor = factor
                }
            );
        }
    } else {
        body.lines = {choose_line(), choose_line()};
    }
    if (chance(5)) {
        body.account = any_member();
    }
    if (chance(20)) {  // the certificates may not be valid then
        const std::int64_t later = between(-500, 30);
        body.first_day += later;
        body.last_day += later;
    }
    std::vector<std::string> signers =
        inventory_hands(body.account, body.verifier, body.instructed);
    return {body, signers};
}

// Often for all the power that is left. Sometimes a certificate was claimed before.
Generator::Draft Generator::draft_green(const std::string& name) {
    ClaimGreen body = {.inventory = name};
    const auto found = books().inventories.find(name);
    if (found == books().inventories.end()) {
        body.month = month_of_day(day_at(books().now, city_offset)).number();
        body.codes = {code_text(1)};
        return {body, {"acme"}};
    }
    const FileInventory& filed = found->second.filed;
    const Coverage sum = books().coverage(found->second);
    const auto all = static_cast<Amount>(sum.watt_hours / certificate_wh);
    if (all == sum.certificates && !chance(10)) {
        return draft_cover(name);
    }
    const int first = month_of_day(filed.first_day).number();
    const int last = month_of_day(filed.last_day).number();
    const std::uint64_t how = pick(20);
    body.month = how == 0   ? last + 1
                 : how == 1 ? first - 24
                 : how == 2 ? first - 23
                            : static_cast<int>(between(first - 12, last));
    for (Amount count = std::min(near(all - sum.certificates), codes_at_once); count > 0; --count) {
        body.codes.push_back(code_text(++number_));
    }
    if (books().rules >= 4) {
        add_letters(body);
    }
    for (const auto& [other, inventory] : books().inventories) {
        if (!inventory.codes.empty() && chance(2)) {
            body.codes.front() = any_of(inventory.codes).first;
        }
    }
    std::ranges::sort(body.codes);
    if (chance(2)) {
        body.codes.push_back(body.codes.front());
    }
    std::vector<std::string> signers =
        inventory_hands(filed.account, filed.verifier, body.instructed);
    return {body, signers};
}

// Version 1 refuses letters. A code may have been claimed as a credit.
void Generator::add_letters(ClaimGreen& body) {
    body.version = chance(80) ? 2 : 1;
    if (chance(body.version == 2 ? 70 : 10)) {
        for (std::string& code : body.codes) {
            code.replace(0, 4, chance(98) ? "CCER" : "ccer");
        }
    }
    for (const auto& [other, inventory] : books().inventories) {
        if (!inventory.credits.empty() && chance(3)) {
            body.codes.front() = any_of(inventory.credits);
        }
    }
}

// Credits of another registry for all that is uncovered, one more or one less.
Generator::Draft Generator::draft_credits(const std::string& name) {
    ClaimGreen body = {.inventory = name, .version = 2, .registry = "CCER"};
    const auto found = books().inventories.find(name);
    const bool is_known = found != books().inventories.end();
    const Int128 uncovered = is_known ? books().coverage(found->second).uncovered() : 1;
    const auto needed =
        static_cast<Amount>(std::min<Int128>((uncovered + tonne - 1) / tonne, codes_at_once));
    for (Amount count = near(needed); count > 0; --count) {
        const auto digits = chance(90) ? 28 : between(8, 61);
        body.codes.push_back(fmt::format("{}{:0{}}", chance(98) ? "CCER" : "VCS", ++number_, digits)
        );
    }
    for (const auto& [other, inventory] : books().inventories) {
        if (!inventory.credits.empty() && chance(3)) {
            body.codes.front() = any_of(inventory.credits);
        } else if (!inventory.codes.empty() && chance(3)) {
            body.codes.front() = any_of(inventory.codes).first;
        }
    }
    std::ranges::sort(body.codes);
    if (!is_known) {
        return {body, {"acme"}};
    }
    const FileInventory& filed = found->second.filed;
    std::vector<std::string> signers =
        inventory_hands(filed.account, filed.verifier, body.instructed);
    return {body, signers};
}

// Retires all that is uncovered, one more or one less, or what somebody has.
Generator::Draft Generator::draft_cover(const std::string& name) {
    std::vector<std::pair<std::string, std::string>> holdings;
    for (const auto& [key, grams] : books().held) {
        const auto account = books().accounts.find(key.first);
        if (grams > 0 && (account == books().accounts.end() || !account->second.keys.is_closed())) {
            holdings.push_back(key);
        }
    }
    Grams body = {
        .verb = "retire", .account = any_account(), .to = "", .credit_class = some_class()
    };
    if (!holdings.empty() && !chance(5)) {
        std::tie(body.account, body.credit_class) = any_of(holdings);
    }
    body.version = 2;
    body.inventory = chance(95) ? name : "";  // then it has a beneficiary
    const Amount held = books().held_by(body.account, body.credit_class);
    body.amount = near(held);
    const auto found = books().inventories.find(name);
    if (found != books().inventories.end()) {
        const auto uncovered = static_cast<Amount>(books().coverage(found->second).uncovered());
        body.amount = near(chance(20) ? uncovered : std::min(uncovered, held));
    }
    std::vector<std::string> signers = holders(body.account, body.instructed);
    return {body, signers};
}

}  // namespace tanji::model
