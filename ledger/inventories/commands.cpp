#include "ledger/inventories/commands.h"

#include "ledger/base/ids.h"
#include "ledger/base/text.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/carbon/methodology/factor_set.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

constexpr int years_valid = 2;  // of a certificate, from the month of its power on

// Checks that the holder of the account signed, and the verifier if one is named. It has the role
// for inventories, and neither owns the account nor has it in custody.
Status require_inventory_signers(
    const Execution& execution, const Account& account, std::string_view verifier, bool instructed
) {
    if (auto own = require_own_account(execution, account, instructed); !own || verifier.empty()) {
        return own;
    }
    TRY(require_role(execution, verifier, Role::verifier, inventory_scope));
    const auto row = find_account(execution.state, account.text());
    const std::string owner = row ? custodian_of(execution.state, *row) : account.text();
    if (are_affiliated(execution.state, owner, verifier)) {
        return refuse(
            ErrorCode::verifier_not_independent,
            "{} owns the account, or has it in its custody",
            verifier
        );
    }
    return {};
}

// Refuses with time_invalid if power of the certificates was made after the period of the
// inventory, or if one of them ended before it.
Status check_power_months(const Inventory& inventory) {
    if (inventory.certificates == 0) {
        return {};
    }
    if (inventory.newest_power > inventory.last_day) {
        return refuse_because(
            ErrorCode::time_invalid, "later", "the power was made after the period"
        );
    }
    Date end = civil_from_day(inventory.oldest_power);
    end.year += years_valid;
    if (day_from_civil(end) <= inventory.first_day) {
        return refuse_because(
            ErrorCode::time_invalid, "expired", "the certificates ended before the period"
        );
    }
    return {};
}

// Refuses with inventory_exceeded if the certificates stand for more than the power in the lines,
// or if more is covered than was emitted, apart from the rest of the last outside credit.
Status check_certificates(const Inventory& inventory) {
    Int128 watt_hours = 0;
    for (const UsedPower& line : inventory.power) {
        watt_hours += line.watt_hours;
    }
    if (Int128{certificate_wh} * inventory.certificates > watt_hours) {
        return refuse(
            ErrorCode::inventory_exceeded,
            "{} certificates are for more than the {} Wh in the inventory",
            inventory.certificates,
            to_decimal(watt_hours)
        );
    }
    if (inventory.uncovered() < 0) {
        return refuse(
            ErrorCode::inventory_exceeded,
            "{} grams were emitted, and {} would be covered",
            inventory.emitted,
            inventory.green() + inventory.retired
        );
    }
    const Amount rest = inventory.emitted - inventory.green() - inventory.retired;
    const Int128 needed = ceil_div(Int128{rest}, outside_credit_grams);
    if (Int128{inventory.credits} > needed) {
        return refuse(
            ErrorCode::inventory_exceeded,
            "{} grams are left for outside credits, and {} tonnes would be claimed",
            rest,
            inventory.credits
        );
    }
    return {};
}

constexpr std::array<std::string_view, 3> inventory_kinds = {"place", "event", "company"};
// The six kinds of the national guide for events, with power and heat apart.
constexpr std::array<std::string_view, 7> emission_sources = {
    "fuel",
    "power",
    "heat",
    "travel",
    "stay",
    "goods",
    "waste",
};
constexpr std::size_t inventory_lines_max = 60;
constexpr std::size_t inventory_cuts_max = 8;
constexpr Day inventory_days_max = 366;

std::string read_shown_text(JsonReader& in, std::string_view name, std::size_t bytes_max) {
    std::string text = in.text(name, bytes_max);
    if (text.empty()) {
        in.error(name, "is empty: everybody reads it");
    }
    return text;
}

Date read_day(JsonReader& body, std::string_view name) {
    const auto day = parse_date(body.text(name, 10));
    body.describe(name, FieldKind::other);
    if (!day) {
        body.error(name, "is not a day written YYYY-MM-DD");
    }
    return day.value_or(Date{});
}

InventoryLine read_line(JsonReader& in) {
    InventoryLine line;
    line.source = emission_sources.at(in.word("source", emission_sources));
    read_shown_text(in, "what", 128);
    line.unit = read_shown_text(in, "unit", 32);
    if (line.source == "power" && line.unit != "Wh") {
        in.error("unit", "is not Wh, which power is counted in");
    }
    line.amount = in.amount("amount");
    line.factor = in.amount("factor");
    line.from = read_shown_text(in, "from", 128);
    return line;
}

void read_cuts(JsonReader& body) {
    body.each_object("cuts", 0, inventory_cuts_max, [](JsonReader& cut) {
        read_shown_text(cut, "what", 128);
        cut.amount("grams");
    });
}

Int128 emitted_by(const std::vector<InventoryLine>& lines) {
    Int128 grams = 0;
    for (const InventoryLine& line : lines) {
        grams += line.grams();
    }
    return grams;
}

// Factor sets that were looked up for the lines.
class NamedFactors {
public:
    explicit NamedFactors(const Reader& reader) : reader_(reader) {}

    // Whether the factor is that of the row which the line names. True if it names no row.
    bool agree(const InventoryLine& line) {
        const std::size_t slash = line.from.find('/');
        const std::string ref = line.from.substr(0, slash);
        if (slash == std::string::npos || !is_ref(ref)) {
            return true;
        }
        const FactorSet* set = find(ref);
        if (set == nullptr) {
            return false;
        }
        const std::string row = line.from.substr(slash + 1);
        const auto found = std::ranges::find(set->rows(), row, &FactorRow::row);
        return found != set->rows().end() && found->value == line.factor &&
               found->unit.text() == "ug/" + line.unit;
    }

private:
    const FactorSet* find(const std::string& ref) {
        const auto [it, is_new] = sets_.try_emplace(ref);
        if (is_new) {
            if (const auto row = find_factor_set(reader_, ref)) {
                it->second = *read_factor_set(row->document);
            }
        }
        return it->second ? &*it->second : nullptr;
    }

    const Reader& reader_;
    std::map<std::string, std::optional<FactorSet>> sets_;
};

Status check_inventory(const Execution& execution, const InventoryFile& file) {
    if (names_user(execution.state, file.account)) {
        return refuse_because(
            ErrorCode::inventory_invalid, "owner", "only members and venues have inventories"
        );
    }
    const Day first = day_from_civil(file.from);
    const Day last = day_from_civil(file.to);
    // The last day has begun somewhere.
    const Day newest = local_day(execution.now / ms_per_s, 14 * 60);
    if (first > last || last - first >= inventory_days_max || last > newest) {
        return refuse_because(
            ErrorCode::inventory_invalid,
            "period",
            "the period is not 1 to {} days that have begun",
            inventory_days_max
        );
    }
    NamedFactors factors(execution.state);
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
        if (!factors.agree(file.lines[i])) {
            Status refused = refuse_because(
                ErrorCode::inventory_invalid,
                "factor",
                "{} does not say {} ug/{}",
                file.lines[i].from,
                file.lines[i].factor,
                file.lines[i].unit
            );
            refused.error().index = i;
            return refused;
        }
    }
    return {};
}

// A corrected inventory takes over what covers the one before.
Status take_over(const Execution& execution, const CommandId& id, Inventory& inventory) {
    const auto before = find_inventory(execution.state, id);
    if (!before || before->account != inventory.account) {
        return refuse(ErrorCode::inventory_unknown, "no inventory {}", id.hex());
    }
    if (before->state == InventoryState::replaced) {
        return refuse(
            ErrorCode::inventory_state, "inventory {} is {}", id.hex(), name_of(before->state)
        );
    }
    inventory.replaces = id;
    inventory.retired = before->retired;
    inventory.certificates = before->certificates;
    inventory.credits = before->credits;
    inventory.oldest_power = before->oldest_power;
    inventory.newest_power = before->newest_power;
    TRY(check_power_months(inventory));
    return check_certificates(inventory);
}

constexpr std::size_t codes_max = 1'000;
constexpr std::size_t green_code_length = 32;
constexpr std::size_t credit_code_length_max = 64;
// From rules 4 on.
constexpr std::array<std::string_view, 2> claim_kinds = {"green", "credit"};

bool is_capitals_and_digits(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return is_digit(c) || (c >= 'A' && c <= 'Z'); });
}

// `is_code` tests a text, and `complaint` is the error if one fails.
std::vector<std::string> read_codes(
    JsonReader& body, fmt::format_string<> complaint, auto is_code
) {
    std::vector<std::string> codes;
    const auto& elements = body.elements("codes", 1, codes_max);
    body.describe("codes/0", FieldKind::other);
    for (const JsonValue& element : elements) {
        if (element.string() == nullptr || !is_code(*element.string())) {
            body.error("codes", complaint);
            return {};
        }
        codes.push_back(*element.string());
    }
    if (std::ranges::adjacent_find(codes, std::ranges::greater_equal{}) != codes.end()) {
        body.error("codes", "is not an ascending list of different codes");
    }
    return codes;
}

Date read_first_of_month(JsonReader& body) {
    const auto first = parse_date(body.text("month", 7) + "-01");
    body.describe("month", FieldKind::other);
    if (!first) {
        body.error("month", "is not a month such as 2026-12");
    }
    return first.value_or(Date{});
}

// Adds certificates for power that was made in this month.
void add_certificates(Inventory& inventory, const Date& month, std::size_t count) {
    const Day made = day_from_civil(month);
    const bool is_first = inventory.certificates == 0;
    inventory.oldest_power = is_first ? made : std::min(inventory.oldest_power, made);
    inventory.newest_power = is_first ? made : std::max(inventory.newest_power, made);
    inventory.certificates += count;
}

Status check_unclaimed(const Reader& reader, const std::vector<std::string>& codes) {
    for (std::size_t i = 0; i < codes.size(); ++i) {
        if (const auto claim = find_claim(reader, codes[i])) {
            Status refused = refuse(
                ErrorCode::code_claimed,
                "certificate {} was claimed for inventory {}",
                codes[i],
                claim->hex()
            );
            refused.error().index = i;
            return refused;
        }
    }
    return {};
}

}  // namespace

Int128 InventoryLine::grams() const {
    return ceil_div(Int128{amount} * factor, micrograms_per_gram);
}

InventoryFile InventoryFile::read(JsonReader& body) {
    InventoryFile file;
    file.account = body.account("account");
    file.title = read_shown_text(body, "title", 128);
    file.kind = inventory_kinds.at(body.word("kind", inventory_kinds));
    file.region = body.region("region");
    file.from = read_day(body, "from");
    file.to = read_day(body, "to");
    if (!body.is_null("people")) {
        body.integer("people", 1, 1'000'000'000);
    }
    read_shown_text(body, "boundary", 512);
    body.optional_text("left_out", 512);
    body.each_object("lines", 1, inventory_lines_max, [&](JsonReader& line) {
        file.lines.push_back(read_line(line));
    });
    if (emitted_by(file.lines) > amount_max) {
        body.error("lines", "add up to more grams than an amount can have");
    }
    read_cuts(body);
    if (!body.is_null("verifier")) {
        file.verifier = body.slug("verifier");
    }
    if (!body.is_null("report")) {
        body.digest("report");
    }
    if (!body.is_null("replaces")) {
        file.replaces = body.id("replaces");
    }
    file.instructed = read_instructed(body);
    return file;
}

bool InventoryFile::is_sealed(const Reader& reader) const {
    return names_user(reader, account);
}

Status InventoryFile::apply(Execution& execution) const {
    TRY(require_inventory_signers(execution, account, verifier, instructed));
    TRY(check_inventory(execution, *this));
    Inventory inventory = {
        .account = account.text(),
        .title = title,
        .kind = kind,
        .region = region,
        .first_day = day_from_civil(from),
        .last_day = day_from_civil(to),
        .verifier = verifier,
        .emitted = static_cast<Amount>(emitted_by(lines)),
        .leaf = execution.leaf,
        .time = execution.now,
    };
    for (const InventoryLine& line : lines) {
        if (line.source == "power") {
            inventory.power.push_back({.watt_hours = line.amount, .factor = line.factor});
        }
    }
    if (replaces) {
        TRY(take_over(execution, *replaces, inventory));
        Inventory before = *find_inventory(execution.state, *replaces);
        before.state = InventoryState::replaced;
        before.replaced_by = execution.id;
        save(execution.state, schema::inventory(*replaces), before);
    }
    save_inventory(execution, execution.id, std::move(inventory));
    return {};
}

InventoryGreen InventoryGreen::read(JsonReader& body) {
    InventoryGreen green;
    green.inventory = body.id("inventory");
    green.month = read_first_of_month(body);
    green.codes = read_codes(
        body,
        "has something that is not a code of 32 digits",
        [](std::string_view code) {
            return code.size() == green_code_length && std::ranges::all_of(code, is_digit);
        }
    );
    body.digest("proof");
    green.instructed = read_instructed(body);
    return green;
}

InventoryGreen InventoryGreen::read_2(JsonReader& body) {
    InventoryGreen claim;
    claim.inventory = body.id("inventory");
    claim.is_credit = body.word("kind", claim_kinds) == 1;
    const auto registry = body.optional_text("registry", 16);
    if (registry && (registry->size() < 2 || !is_capitals_and_digits(*registry))) {
        body.error("registry", "is not 2 to 16 capital letters and digits");
    }
    const bool has_month = !body.is_null("month");
    if (has_month) {
        claim.month = read_first_of_month(body);
    }
    if (registry.has_value() != claim.is_credit || has_month == claim.is_credit) {
        body.error(
            "kind", "does not fit: green needs a month, credit a registry, and neither has both"
        );
    }
    claim.codes = read_codes(
        body,
        "has a code that is not capital letters and digits: 32 for a green certificate, and for a "
        "credit at most 64 that begin with its registry",
        [&](std::string_view code) {
            return is_capitals_and_digits(code) &&
                   (registry ? code.starts_with(*registry) && code != *registry &&
                                   code.size() <= credit_code_length_max
                             : code.size() == green_code_length);
        }
    );
    body.digest("proof");
    claim.instructed = read_instructed(body);
    return claim;
}

Status InventoryGreen::apply(Execution& execution) const {
    const auto found = find_inventory(execution.state, inventory);
    if (!found) {
        return refuse(ErrorCode::inventory_unknown, "no inventory {}", inventory.hex());
    }
    const Account account = *Account::parse(found->account);
    TRY(require_inventory_signers(execution, account, found->verifier, instructed));
    TRY_ASSIGN(auto open, require_open_inventory(execution, inventory));
    if (is_credit) {
        open.credits += codes.size();
    } else {
        add_certificates(open, month, codes.size());
    }
    TRY(check_power_months(open));
    TRY(check_unclaimed(execution.state, codes));
    TRY(check_certificates(open));
    for (const std::string& code : codes) {
        save(execution.state, schema::green_certificate(code), inventory);
    }
    save_inventory(execution, inventory, std::move(open));
    return {};
}

}  // namespace tanji::ledger
