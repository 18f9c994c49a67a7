// The model's inventories. What covers one is counted again from all that was claimed and retired.
#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {
namespace {

constexpr std::int64_t inventory_days = 366;
constexpr int months_valid = 24;
constexpr int first_zone = 14 * 60;  // where a day begins first

Int128 grams_of(const Emission& line) {  // rounded up
    return (Int128{line.amount} * line.factor + 999'999) / 1'000'000;
}

// Whether a certificate for power of that month is valid in the period.
bool is_valid_for(const FileInventory& filed, int month) {
    return month <= month_of_day(filed.last_day).number() &&
           month + months_valid > month_of_day(filed.first_day).number();
}

// Whether the city's factors say the same, if the line names them.
bool agrees(const Emission& line) {
    if (!line.from.starts_with(city_factors)) {
        return true;
    }
    return line.from == city_power_row && line.source == "power" &&
           line.factor == city_power_factor;
}

}  // namespace

Int128 Coverage::outside() const {
    return std::clamp<Int128>(emitted - green - retired, 0, Int128{credits} * tonne);
}

// Only the last credit may cover less than its tonne.
bool Coverage::fits() const {
    return Int128{certificates} * certificate_wh <= watt_hours && uncovered() >= 0 &&
           outside() > Int128{credits - 1} * tonne;
}

// A part of a line is rounded down.
Coverage coverage_of(const std::vector<Emission>& lines, Amount certificates) {
    Coverage sum = {.certificates = certificates};
    Int128 left = Int128{certificates} * certificate_wh;
    for (const Emission& line : lines) {
        sum.emitted += grams_of(line);
        if (line.source != "power") {
            continue;
        }
        sum.watt_hours += line.amount;
        sum.green += left >= line.amount ? grams_of(line) : left * line.factor / 1'000'000;
        left = std::max<Int128>(left - line.amount, 0);
    }
    return sum;
}

bool is_malformed(const FileInventory& body) {
    return coverage_of(body.lines, 0).emitted > amount_max;
}

bool is_malformed(const ClaimGreen& body) {
    const auto is_code = [&](const std::string& code) {
        const char* letters =
            body.version == 1 ? "0123456789" : "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
        return code.find_first_not_of(letters) == std::string::npos &&
               (body.registry.empty() ? code.size() == 32
                                      : code.starts_with(body.registry) && code != body.registry &&
                                            code.size() <= 64);
    };
    return !std::ranges::all_of(body.codes, is_code) ||
           std::ranges::adjacent_find(body.codes, std::ranges::greater_equal()) != body.codes.end();
}

std::map<std::string, int> Books::certificates_of(const InventoryState& inventory) const {
    std::map<std::string, int> codes = inventory.codes;
    for (std::string before = inventory.filed.replaces; !before.empty();
         before = inventories.at(before).filed.replaces) {
        codes.insert(inventories.at(before).codes.begin(), inventories.at(before).codes.end());
    }
    return codes;
}

Coverage Books::coverage(const InventoryState& inventory) const {
    const auto certificates = static_cast<Amount>(certificates_of(inventory).size());
    Coverage sum = coverage_of(inventory.filed.lines, certificates);
    sum.retired = inventory.retired;
    sum.credits = std::ssize(inventory.credits);
    for (std::string before = inventory.filed.replaces; !before.empty();
         before = inventories.at(before).filed.replaces) {
        sum.retired += inventories.at(before).retired;
        sum.credits += std::ssize(inventories.at(before).credits);
    }
    return sum;
}

std::string Books::state_of(const InventoryState& inventory) const {
    return !inventory.replaced_by.empty()         ? "replaced"
           : coverage(inventory).uncovered() == 0 ? "neutral"
                                                  : "filed";
}

std::string Model::check_inventory_signers(
    const Signers& signers, const FileInventory& filed, bool instructed
) const {
    if (!holder_signed(signers, filed.account, instructed)) {
        return "signatures_insufficient";
    }
    if (std::string open = check_open(filed.account); open != "ok" || filed.verifier.empty()) {
        return open;
    }
    if (!signed_by(signers, filed.verifier)) {
        return "signatures_insufficient";
    }
    if (!books_.has_role(filed.verifier, "verifier", "inventory")) {
        return "role_missing";
    }
    const auto account = books_.accounts.find(filed.account);
    const bool is_in_custody = account != books_.accounts.end();
    const std::string& owner = is_in_custody ? account->second.custodian : filed.account;
    return books_.are_tied(owner, filed.verifier) ? "verifier_not_independent" : "ok";
}

std::string Model::file_inventory(const Act& act, const FileInventory& body) {
    if (!exists(body.account)) {
        return "account_unknown";
    }
    if (std::string may = check_inventory_signers(act.signers, body, body.instructed);
        may != "ok") {
        return may;
    }
    const auto account = books_.accounts.find(body.account);
    const bool is_person = account != books_.accounts.end() && !account->second.venue;
    const std::int64_t days = body.last_day - body.first_day + 1;
    if (is_person || days < 1 || days > inventory_days ||
        body.last_day > day_at(books_.now, first_zone) ||
        !std::ranges::all_of(body.lines, agrees)) {
        return "inventory_invalid";
    }
    const InventoryState filed = {.filed = body};
    if (!body.replaces.empty()) {
        const auto before = books_.inventories.find(body.replaces);
        if (before == books_.inventories.end() || before->second.filed.account != body.account) {
            return "inventory_unknown";
        }
        if (!before->second.replaced_by.empty()) {
            return "inventory_state";
        }
        if (std::ranges::any_of(books_.certificates_of(filed), [&](const auto& certificate) {
                return !is_valid_for(body, certificate.second);
            })) {
            return "time_invalid";
        }
        if (!books_.coverage(filed).fits()) {
            return "inventory_exceeded";
        }
        before->second.replaced_by = act.name;
    }
    books_.inventories[act.name] = filed;
    return "ok";
}

std::string Model::claim_green(const Signers& signers, const ClaimGreen& act) {
    const auto found = books_.inventories.find(act.inventory);
    if (found == books_.inventories.end()) {
        return "inventory_unknown";
    }
    const FileInventory& filed = found->second.filed;
    if (std::string may = check_inventory_signers(signers, filed, act.instructed); may != "ok") {
        return may;
    }
    if (books_.state_of(found->second) != "filed") {
        return "inventory_state";
    }
    if (act.registry.empty() && !is_valid_for(filed, act.month)) {
        return "time_invalid";
    }
    for (const auto& [name, each] : books_.inventories) {
        for (const std::string& code : act.codes) {
            if (each.codes.contains(code) || each.credits.contains(code)) {
                return "code_claimed";
            }
        }
    }
    InventoryState covered = found->second;
    for (const std::string& code : act.codes) {
        if (act.registry.empty()) {
            covered.codes.emplace(code, act.month);
        } else {
            covered.credits.insert(code);
        }
    }
    if (!books_.coverage(covered).fits()) {
        return "inventory_exceeded";
    }
    reach("outside_credit", !act.registry.empty());
    reach("code_with_letters", act.registry.empty() && act.codes.front().front() > '9');
    found->second = std::move(covered);
    return "ok";
}

// Whether so many grams can be retired for the inventory, if the act names one.
std::string Model::check_cover(const Grams& act) const {
    if (act.inventory.empty()) {
        return "ok";
    }
    const auto found = books_.inventories.find(act.inventory);
    return found == books_.inventories.end()                         ? "inventory_unknown"
           : books_.state_of(found->second) != "filed"               ? "inventory_state"
           : act.amount > books_.coverage(found->second).uncovered() ? "inventory_exceeded"
                                                                     : "ok";
}

}  // namespace tanji::model
