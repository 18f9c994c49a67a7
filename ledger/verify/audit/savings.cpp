#include "ledger/verify/audit/savings.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/log/batch.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>

namespace tanji::ledger {
namespace {

constexpr std::size_t month_letters = 7;  // of 2026-12-22

void write_sums(JsonWriter& out, std::string_view list, std::string_view name, const auto& sums) {
    out.name(list).open_array();
    for (const auto& [each, grams] : sums) {
        out.open_object().member(name, each).amount_member("grams", grams).close_object();
    }
    out.close_array();
}

void write_title(JsonWriter& out, const std::string& methodology) {
    const auto document = parse_tolerant_json(methodology);
    const JsonValue* title = document ? document->find("title") : nullptr;
    out.name("title").open_object();
    for (const std::string_view language : {"zh", "en"}) {
        const JsonValue* text = title != nullptr ? title->find(language) : nullptr;
        const bool is_text = text != nullptr && text->string() != nullptr;
        out.member(language, is_text ? std::string_view(*text->string()) : std::string_view());
    }
    out.close_object();
}

constexpr std::string_view savings_type = "application/vnd.tanji.savings+json";

SavingsCell undated_cell(std::string_view credit_class) {
    return {
        .month = {},
        .scheme = part_of(credit_class, ClassPart::scheme),
        .methodology = part_of(credit_class, ClassPart::methodology),
        .year = part_of(credit_class, ClassPart::year),
        .region = {},
    };
}

void write_savings_cells(JsonWriter& out, std::string_view list, auto at, auto end) {
    out.name(list).open_array();
    for (; at != end; ++at) {
        const SavingsCell& cell = at->first;
        out.open_object().member("scheme", cell.scheme).member("methodology", cell.methodology);
        out.member("year", cell.year).name("region");
        cell.region.empty() ? out.null() : out.string(cell.region);
        out.amount_member("grams", at->second).close_object();
    }
    out.close_array();
}

void write_month_digest(JsonWriter& out, std::string_view month, Int128 grams, ByteView parts) {
    out.open_object().member("month", month).amount_member("grams", grams);
    out.member("digest", sha256(parts).hex()).close_object();
}

void open_signed_savings(JsonWriter& out, const SignedSavings& savings) {
    out.open_object().member("savings", savings.texts.sums).name("signatures").open_array();
    for (const auto& [cosigner, signature] : savings.signatures) {
        out.open_object()
            .member("cosigner", cosigner)
            .member("signature", to_base64(signature.view()))
            .close_object();
    }
    out.close_array();
}

}  // namespace

BatchExtent extent_in(const Leaf& submission) {
    const auto header = header_in(submission);
    return {.region = header->region, .start = header->period_start, .end = header->period_end};
}

Savings::Earlier earlier_in(const std::function<std::shared_ptr<const Reader>()>& state) {
    const auto credit_class = [state](const CommandId& batch) {
        return find_batch(*state(), batch)->credit_class;
    };
    const auto methodology = [state](const std::string& ref) {
        return find_methodology(*state(), ref)->document;
    };
    const auto extent = [state](const CommandId& batch) {
        const auto reader = state();
        const LeafIndex submission = find_batch(*reader, batch)->leaves.front();
        return extent_in(*read_leaf(*reader->get(schema::leaf(submission))));
    };
    return {.credit_class = credit_class, .methodology = methodology, .extent = extent};
}

Savings::Savings(const Genesis& genesis, Earlier earlier)
    : genesis_(genesis),
      earlier_(std::move(earlier)) {}

// Lets the signer skip parsing. Substrings suffice because leaves are canonical JSON. A false
// positive costs one parse. A false negative drops grams from a signed sum, so each effect that
// add() reads needs a mark here.
bool Savings::may_change(std::string_view leaf) {
    constexpr std::array<std::string_view, 4> marks = {
        R"("figures":[)", R"("from":"issued")", R"("obligation":{)", R"("type":"activity.revoke")"
    };
    return std::ranges::any_of(marks, [&](std::string_view mark) { return leaf.contains(mark); });
}

// By how much the leaf raised what a provider owes. Payments lower it. From rules 4 on, the
// figures include debts.
Int128 Savings::raise_debt(const Effects& effects) {
    if (!effects.obligation || effects.obligation->is_rounded) {
        return 0;
    }
    Amount& owed = owed_[{effects.obligation->member, effects.obligation->scheme}];
    return Int128{effects.obligation->owed} - std::exchange(owed, effects.obligation->owed);
}

void Savings::add(const Leaf& leaf) {
    for (const FigureEffect& figure : leaf.effects.figures) {
        if (figure.grams != 0) {
            change(leaf.time, figure.credit_class, figure.grams);
            SavingsCell cell = undated_cell(figure.credit_class);
            cell.month = figure.month;
            cell.region = figure.region.value_or("");
            change_cell(cell, figure.grams);
        }
    }
    const Int128 debt = raise_debt(leaf.effects);
    const std::vector<Move>& moves = leaf.effects.credits;
    if (leaf.type != "activity.revoke") {
        for (const Move& move : moves) {
            if (move.from == "issued") {
                change_batch(leaf, move.unit, move.amount);
            }
        }
        return;
    }
    for (const Move& move : moves) {
        change_batch(leaf, move.unit, -Int128{move.amount});
    }
    // The provider owes what could not be taken back.
    if (debt != 0) {
        const bool has_moves = !moves.empty();
        change_batch(
            leaf,
            has_moves ? moves.front().unit : earlier_.credit_class(leaf.effects.batch->id),
            -debt
        );
    }
}

void Savings::change(TimeMs time, std::string_view credit_class, Int128 grams) {
    const std::string day =
        to_text(civil_from_day(local_day(time / ms_per_s, genesis_.utc_offset_minutes)));
    const std::string methodology = part_of(credit_class, ClassPart::methodology);
    Month& month = month_of(day.substr(0, month_letters));
    month.grams += grams;
    month.methodologies[methodology] += grams;
    month.regions[part_of(credit_class, ClassPart::region)] += grams;
    month.days[day] += grams;
    methodologies_[methodology] += grams;
}

// Before rules 4, amounts belong to the leaf's batch, unless it books several batches together.
void Savings::change_batch(const Leaf& leaf, std::string_view credit_class, Int128 grams) {
    change(leaf.time, credit_class, grams);
    SavingsCell cell = undated_cell(credit_class);
    const Effects& effects = leaf.effects;
    if (effects.batch && (!effects.booked || effects.booked->batches == 1)) {
        const BatchExtent extent = earlier_.extent(effects.batch->id);
        cell.month = month_of_activity(extent, cell.methodology);
        cell.region = extent.region;
    }
    change_cell(cell, grams);
}

void Savings::change_cell(const SavingsCell& cell, Int128 grams) {
    Int128& sum = cells_[cell];
    sum += grams;
    if (sum == 0) {
        cells_.erase(cell);
    }
    cell_texts_.erase(cell.month);
}

// Empty if the batch spans several months. It may end on the first day of the next one, or a single
// ride over midnight would leave a whole month's file undated.
std::string Savings::month_of_activity(const BatchExtent& extent, const std::string& methodology) {
    if (!utc_offsets_.contains(methodology)) {
        utc_offsets_[methodology] =
            read_methodology(earlier_.methodology(methodology))->utc_offset_minutes;
    }
    const int offset = utc_offsets_.at(methodology);
    const auto month = [](Day day) {
        return to_text(civil_from_day(day)).substr(0, month_letters);
    };
    const std::string first = month(local_day(extent.start, offset));
    return month(local_day(extent.end, offset) - 1) <= first ? first : std::string();
}

// Ledger time never goes back, so a month is over once a later one has begun.
Savings::Month& Savings::month_of(const std::string& name) {
    if (months_.empty() || months_.back().name != name) {
        if (!months_.empty()) {
            Month& last = months_.back();
            last = {
                .name = last.name,
                .grams = last.grams,
                .text = std::make_shared<const std::string>(text_of(last)),
            };
        }
        months_.push_back({.name = name});
    }
    return months_.back();
}

std::string Savings::text_of(const Month& month) {
    JsonWriter out;
    out.open_object().member("month", month.name).amount_member("grams", month.grams);
    write_sums(out, "methodologies", "methodology", month.methodologies);
    write_sums(out, "regions", "region", month.regions);
    write_sums(out, "days", "day", month.days);
    return out.close_object().take();
}

// Writes what both versions begin with, and opens the list of months.
void Savings::open_sums(JsonWriter& out, std::uint64_t version, TreeSize size, TimeMs time) const {
    out.open_object()
        .member("savings", version)
        .member("ledger", genesis_.ledger.hex())
        .member("size", size)
        .member("time", static_cast<std::uint64_t>(time))
        .name("methodologies")
        .open_array();
    for (const auto& [ref, grams] : methodologies_) {
        out.open_object().member("methodology", ref);
        write_title(out, earlier_.methodology(ref));
        out.amount_member("grams", grams).close_object();
    }
    out.close_array().name("months").open_array();
}

SavingsTexts Savings::texts(TreeSize size, TimeMs time) const {
    SavingsTexts texts;
    JsonWriter out;
    open_sums(out, 1, size, time);
    for (const Month& month : months_) {
        auto& text = texts.months[month.name];
        text = month.text ? month.text : std::make_shared<const std::string>(text_of(month));
        write_month_digest(out, month.name, month.grams, *text);
    }
    texts.sums = out.close_array().close_object().take();
    return texts;
}

SavingsTexts Savings::texts_2(TreeSize size, TimeMs time) {
    SavingsTexts texts;
    JsonWriter out;
    open_sums(out, 2, size, time);
    const auto dated =
        std::ranges::find_if(cells_, [](const auto& cell) { return !cell.first.month.empty(); });
    for (auto end = dated; end != cells_.end();) {
        const auto begin = end;
        const std::string& month = begin->first.month;
        Int128 grams = 0;
        for (; end != cells_.end() && end->first.month == month; ++end) {
            grams += end->second;
        }
        auto& text = cell_texts_[month];
        if (!text) {
            JsonWriter parts;
            write_savings_cells(parts.open_object().member("month", month), "cells", begin, end);
            text = std::make_shared<const std::string>(parts.close_object().take());
        }
        texts.months.emplace(month, text);
        write_month_digest(out, month, grams, *text);
    }
    write_savings_cells(out.close_array(), "undated", cells_.begin(), dated);
    texts.sums = out.close_object().take();
    return texts;
}

Bytes savings_message(std::string_view sums) {
    return dsse_message(savings_type, sums);
}

bool has_quorum(const SignedSavings& savings, const Pinned& pinned) {
    const PinnedPolicy* in_force = policy_for(pinned, savings.size);
    if (in_force == nullptr) {
        return false;
    }
    const Bytes message = savings_message(savings.texts.sums);
    std::set<std::string, std::less<>> good;
    for (const Policy::Witness& witness : in_force->policy.witnesses()) {
        const auto found = savings.signatures.find(witness.name);
        if (found != savings.signatures.end() && verify(witness.key.key, message, found->second)) {
            good.insert(witness.name);
        }
    }
    return in_force->policy.satisfied(good);
}

std::string to_text(const SignedSavings& savings, const std::string* month) {
    JsonWriter out;
    open_signed_savings(out, savings);
    out.name("month");
    month != nullptr ? out.string(*month) : out.null();
    return out.close_object().take();
}

std::string to_text(const SignedSavings& savings, std::string_view from, std::string_view to) {
    JsonWriter out;
    open_signed_savings(out, savings);
    out.name("parts").open_array();
    for (const auto& [month, parts] : savings.texts.months) {
        if (from <= month && month <= to) {
            out.string(*parts);
        }
    }
    return out.close_array().close_object().take();
}

std::optional<SignedSavings> read_signed_savings(std::string_view answer) {
    const auto outer = parse_tolerant_json(answer);
    SignedSavings savings;
    savings.texts.sums = outer ? outer->text_in("savings") : std::string();
    const auto sums = parse_tolerant_json(savings.texts.sums);
    const JsonValue* size = sums ? sums->find("size") : nullptr;
    const JsonValue* signatures = outer ? outer->find("signatures") : nullptr;
    if (size == nullptr || size->integer() == nullptr || signatures == nullptr ||
        signatures->array() == nullptr) {
        return std::nullopt;
    }
    savings.size = *size->integer();
    for (const JsonValue& each : *signatures->array()) {
        if (const auto signature = Signature::from_base64(each.text_in("signature"))) {
            savings.signatures.emplace(each.text_in("cosigner"), *signature);
        }
    }
    return savings;
}

}  // namespace tanji::ledger
