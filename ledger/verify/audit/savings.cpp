#include "ledger/verify/audit/savings.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"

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

}  // namespace

Savings::Savings(const Genesis& genesis, Earlier earlier)
    : genesis_(genesis),
      earlier_(std::move(earlier)) {}

bool Savings::may_change(std::string_view leaf) {
    constexpr std::array<std::string_view, 4> marks = {
        R"("figures":[)", R"("from":"issued")", R"("obligation":{)", R"("type":"activity.revoke")"
    };
    return std::ranges::any_of(marks, [&](std::string_view mark) {
        return leaf.find(mark) != std::string_view::npos;
    });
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
        }
    }
    const Int128 debt = raise_debt(leaf.effects);
    const std::vector<Move>& moves = leaf.effects.credits;
    if (leaf.type != "activity.revoke") {
        for (const Move& move : moves) {
            if (move.from == "issued") {
                change(leaf.time, move.unit, move.amount);
            }
        }
        return;
    }
    for (const Move& move : moves) {
        change(leaf.time, move.unit, -Int128{move.amount});
    }
    // The provider owes what could not be taken back.
    if (debt != 0) {
        const bool has_moves = !moves.empty();
        change(
            leaf.time,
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

SavingsTexts Savings::texts(TreeSize size, TimeMs time) const {
    SavingsTexts texts;
    JsonWriter out;
    out.open_object()
        .member("savings", std::uint64_t{1})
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
    for (const Month& month : months_) {
        auto& text = texts.months[month.name];
        text = month.text ? month.text : std::make_shared<const std::string>(text_of(month));
        out.open_object()
            .member("month", month.name)
            .amount_member("grams", month.grams)
            .member("digest", sha256(*text).hex())
            .close_object();
    }
    texts.sums = out.close_array().close_object().take();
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
    out.open_object().member("savings", savings.texts.sums).name("signatures").open_array();
    for (const auto& [cosigner, signature] : savings.signatures) {
        out.open_object()
            .member("cosigner", cosigner)
            .member("signature", to_base64(signature.view()))
            .close_object();
    }
    out.close_array().name("month");
    month != nullptr ? out.string(*month) : out.null();
    return out.close_object().take();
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
