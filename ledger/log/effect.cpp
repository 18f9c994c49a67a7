#include "ledger/log/effect.h"

#include <algorithm>
#include <concepts>
#include <tuple>
#include <type_traits>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

constexpr std::uint64_t number_max = (std::uint64_t{1} << 53) - 1;
constexpr std::size_t moves_max = 4'096;

// --- The members of each effect, in their order ---
//
// `form` is an EffectWriter or an EffectReader.

template <typename Given, typename Effect>
concept Is = std::same_as<std::remove_const_t<Given>, Effect>;

void describe(auto& form, Is<CountRoot> auto& tree) {
    form.number("count", tree.count);
    form.digest("root", tree.root);
}

void describe(auto& form, Is<Move> auto& move) {
    form.unit("unit", move.unit);
    form.word("from", move.from);
    form.word("to", move.to);
    form.amount("amount", move.amount);
}

void describe(auto& form, Is<BatchEffect> auto& batch) {
    form.id("id", batch.id);
    form.word("state", batch.state);
    if (form.has("grams", batch.issue)) {
        form.amount_or_zero("grams", batch.issue->grams);
        form.amount_or_zero("reserved", batch.issue->reserved);
        form.amount_or_zero("points", batch.issue->points);
        form.amount_or_zero("first", batch.issue->first);
        form.amount_or_zero("last", batch.issue->last);
    }
}

void describe(auto& form, Is<RedemptionEffect> auto& redemption) {
    form.id("id", redemption.id);
    form.word("state", redemption.state);
    if (form.has("until", redemption.until)) {
        form.time("until", *redemption.until);
    }
}

void describe(auto& form, Is<RetirementEffect> auto& retirement) {
    form.id("id", retirement.id);
    form.amount("first", retirement.first);
    form.amount("last", retirement.last);
}

void describe(auto& form, Is<DocumentEffect> auto& document) {
    form.ref("ref", document.ref);
    form.digest("digest", document.digest);
}

void describe(auto& form, Is<ProgrammeEffect> auto& programme) {
    form.slug("slug", programme.slug);
    form.number("version", programme.version);
}

void describe(auto& form, Is<OfferEffect> auto& offer) {
    form.unit("id", offer.id);
    form.number("revision", offer.revision);
    form.word("state", offer.state);
}

void describe(auto& form, Is<ObligationEffect> auto& obligation) {
    form.slug("member", obligation.member);
    form.slug("scheme", obligation.scheme);
    form.amount_or_zero("owed", obligation.owed);
    form.flag("rounded", obligation.is_rounded);
}

void describe(auto& form, Is<CountsEffect> auto& counts) {
    form.number("counted", counts.counted);
    form.number("cut", counts.cut);
    form.number("capped", counts.capped);
    form.number("zero", counts.zero);
    form.number("ineligible", counts.ineligible);
    form.number("conflict", counts.conflict);
}

void describe(auto& form, Is<ClearingEffect> auto& entry) {
    form.unit("unit", entry.unit);
    form.slug("debtor", entry.debtor);
    form.slug("creditor", entry.creditor);
    form.amount_or_zero("points", entry.points);
    form.amount_or_zero("value", entry.value);
}

void describe(auto& form, Is<std::uint64_t> auto& membership) {
    form.number("number", membership);
}

void describe(auto& form, Is<PolicyEffect> auto& policy) {
    form.number("version", policy.version);
    form.digest("digest", policy.digest);
}

void describe(auto& form, Is<BookedEffect> auto& booked) {
    form.number("batches", booked.batches);
    form.number("records", booked.records);
    form.number("accounts", booked.accounts);
    form.amount_or_zero("grams", booked.grams);
}

void describe(auto& form, Is<FigureEffect> auto& figure) {
    form.unit("class", figure.credit_class);
    if (form.has("region", figure.region)) {
        form.unit("region", *figure.region);
        form.unit("month", figure.month);
    }
    form.signed_amount("grams", figure.grams);
    form.word("basis", figure.basis);
}

void describe(auto& form, Is<ReplacedEffect> auto& replaced) {
    form.id("batch", replaced.batch);
    form.number("records", replaced.records);
    form.word("state", replaced.state);
}

void describe(auto& form, Is<InventoryEffect> auto& inventory) {
    form.id("id", inventory.id);
    form.unit("title", inventory.title);
    form.day("from", inventory.from);
    form.day("to", inventory.to);
    if (form.has("verifier", inventory.verifier)) {
        form.slug("verifier", *inventory.verifier);
    }
    form.amount("emitted", inventory.emitted);
    form.amount_or_zero("green", inventory.green);
    form.amount_or_zero("retired", inventory.retired);
    if (form.has("outside", inventory.outside)) {
        form.amount("outside", *inventory.outside);
    }
    form.word("state", inventory.state);
}

void describe(auto& form, Is<ProposalEffect> auto& proposal) {
    form.id("id", proposal.id);
    form.word("state", proposal.state);
    if (form.has("code", proposal.code)) {
        form.word("code", *proposal.code);
    }
}

void describe(auto& form, Is<Effects> auto& effects) {
    form.object("batch", effects.batch);
    form.object("redemption", effects.redemption);
    form.object("retirement", effects.retirement);
    form.object("document", effects.document);
    form.object("programme", effects.programme);
    form.object("offer", effects.offer);
    form.object("obligation", effects.obligation);
    form.object("counts", effects.counts);
    if (form.has("counted_ug", effects.counted_ug)) {
        form.signed_amount("counted_ug", *effects.counted_ug);
    }
    if (form.has("results_root", effects.results_root)) {
        form.digest("results_root", *effects.results_root);
    }
    form.object("conflicts", effects.conflicts);
    form.list("credits", effects.credits);
    form.list("points", effects.points);
    form.list("clearing", effects.clearing);
    form.object("lines", effects.lines);
    form.object("allocations", effects.allocations);
    form.object("membership", effects.membership);
    form.object("policy", effects.policy);
    form.object("proposal", effects.proposal);
    form.object("debts", effects.debts);
    if (form.has("accounts", effects.accounts)) {
        form.number("accounts", *effects.accounts);
    }
    form.object("booked", effects.booked);
    form.object("inventory", effects.inventory);
    form.list("figures", effects.figures);
    form.object("replaced", effects.replaced);
}

// --- Writing and reading them ---

using Name = std::string_view;

class EffectWriter {
public:
    explicit EffectWriter(JsonWriter& out) : out_(out) {}

    void id(Name name, const CommandId& id) { out_.member(name, id.hex()); }
    void digest(Name name, const Hash& digest) { out_.member(name, digest.hex()); }
    void unit(Name name, const std::string& unit) { out_.member(name, unit); }
    void word(Name name, const std::string& word) { out_.member(name, word); }
    void slug(Name name, const std::string& slug) { out_.member(name, slug); }
    void ref(Name name, const std::string& ref) { out_.member(name, ref); }
    void number(Name name, std::uint64_t number) { out_.member(name, number); }
    void day(Name name, const Date& day) { out_.member(name, to_text(day)); }
    void time(Name name, TimeMs time) { out_.member(name, static_cast<std::uint64_t>(time)); }
    void amount(Name name, Amount amount) { out_.amount_member(name, amount); }
    void amount_or_zero(Name name, Amount amount) { out_.amount_member(name, amount); }
    void signed_amount(Name name, Int128 amount) { out_.amount_member(name, amount); }
    void flag(Name name, bool is_set) {
        if (is_set) {
            out_.member(name, true);
        }
    }

    template <typename Value>
    bool has(Name, const std::optional<Value>& value) {
        return value.has_value();
    }
    template <typename Effect>
    void object(Name name, const std::optional<Effect>& effect) {
        if (effect) {
            out_.name(name);
            write(*effect);
        }
    }
    template <typename Effect>
    void list(Name name, const std::vector<Effect>& effects) {
        if (effects.empty()) {
            return;
        }
        out_.name(name).open_array();
        for (const Effect& effect : effects) {
            write(effect);
        }
        out_.close_array();
    }
    void write(const auto& effect) {
        out_.open_object();
        describe(*this, effect);
        out_.close_object();
    }

private:
    JsonWriter& out_;
};

class EffectReader {
public:
    EffectReader(const JsonValue& value, std::string pointer, JsonErrors& errors)
        : value_(value),
          in_(value, std::move(pointer), errors) {}

    void id(Name name, CommandId& id) { id = in_.id(name); }
    void digest(Name name, Hash& digest) { digest = in_.digest(name); }
    void unit(Name name, std::string& unit) { unit = in_.text(name, unit_bytes_max); }
    void word(Name name, std::string& word) {
        word = in_.text(name, 64);
        if (!is_word(word)) {
            in_.error(name, "is not [a-z][a-z0-9_-]{{0,63}}");
        }
    }
    void slug(Name name, std::string& slug) { slug = in_.slug(name); }
    void ref(Name name, std::string& ref) { ref = in_.ref(name); }
    void number(Name name, std::uint64_t& number) { number = in_.integer(name, 0, number_max); }
    void day(Name name, Date& day) {
        const auto read = parse_date(in_.text(name, 10));
        if (!read) {
            in_.error(name, "is not a day written YYYY-MM-DD");
        }
        day = read.value_or(Date{});
    }
    void time(Name name, TimeMs& time) { time = in_.time(name); }
    void amount(Name name, Amount& amount) { amount = in_.amount(name); }
    void amount_or_zero(Name name, Amount& amount) { amount = in_.amount_or_zero(name); }
    void signed_amount(Name name, Int128& amount) { amount = in_.signed_amount(name); }
    void flag(Name name, bool& is_set) {
        is_set = value_.find(name) != nullptr && in_.boolean(name);
    }

    template <typename Value>
    bool has(Name name, std::optional<Value>& value) {
        if (value_.find(name) == nullptr) {
            return false;
        }
        value.emplace();
        return true;
    }
    template <typename Effect>
    void object(Name name, std::optional<Effect>& effect) {
        if (has(name, effect)) {
            read(*in_.member(name), in_.pointer(name), *effect);
        }
    }
    template <typename Effect>
    void list(Name name, std::vector<Effect>& effects) {
        if (value_.find(name) == nullptr) {
            return;
        }
        for (const JsonValue& element : in_.elements(name, 1, moves_max)) {
            std::string pointer = fmt::format("{}/{}", in_.pointer(name), effects.size());
            read(element, std::move(pointer), effects.emplace_back());
        }
    }
    // Reports an error if the moves are not in order.
    void check_sorted(Name name, const std::vector<Move>& moves) {
        const auto out_of_order = [](const Move& a, const Move& b) {
            return std::tie(a.unit, a.from, a.to) >= std::tie(b.unit, b.from, b.to);
        };
        if (std::ranges::adjacent_find(moves, out_of_order) != moves.end()) {
            in_.error(name, "is not sorted by unit, from and to");
        }
    }
    void finish() { in_.finish(); }

private:
    void read(const JsonValue& value, std::string pointer, auto& effect) {
        EffectReader inner(value, std::move(pointer), in_.errors());
        describe(inner, effect);
        inner.finish();
    }

    const JsonValue& value_;
    JsonReader in_;
};

}  // namespace

void write(JsonWriter& out, const Effects& effects) {
    EffectWriter(out).write(effects);
}

Effects read_effects(const JsonValue& value, const std::string& pointer, JsonErrors& errors) {
    EffectReader in(value, pointer, errors);
    Effects effects;
    describe(in, effects);
    in.check_sorted("credits", effects.credits);
    in.check_sorted("points", effects.points);
    in.finish();
    return effects;
}

}  // namespace tanji::ledger
