#include "tools/lib/facts/fact.h"

#include "ledger/base/archive.h"
#include "tools/lib/rides/day_readings.h"

#include <algorithm>

namespace tanji::facts {
namespace {

constexpr std::uint8_t facts_format = 1;
constexpr std::size_t short_list_max = UINT8_MAX;

// Stores hexadecimal text as bytes.
void transfer_hex(BinaryWriter& archive, const std::string& hex) {
    Bytes bytes = from_hex(hex).value();
    archive(counted<std::uint8_t>(bytes, short_list_max));
}
void transfer_hex(BinaryReader& archive, std::string& hex) {
    Bytes bytes;
    archive(counted<std::uint8_t>(bytes, short_list_max));
    hex = to_hex(bytes);
}

// Each kind stores only its own fields.
template <typename Archive>
void transfer_value(Archive& archive, Fact& fact) {
    archive(fact.kind, text(fact.scene), fact.end, texts(fact.places));
    if (fact.kind == Fact::Kind::entry) {
        fact.start = fact.end;
        return;
    }
    transfer_hex(archive, fact.tag);
    archive(fact.start, text(fact.region));
    archive(counted<std::uint8_t>(fact.inputs, short_list_max));
    archive(counted<std::uint8_t>(fact.keys, short_list_max));
    if (fact.kind == Fact::Kind::meter_day) {
        archive(fact.thousandths);
    }
}

template <typename Archive>
void transfer_fact(Archive& archive, Fact& fact) {
    transfer_value(archive, fact);
    if (fact.kind == Fact::Kind::entry) {
        archive(fact.longest_s);
    } else {
        archive(text(fact.number), fact.is_of_otherwise, fact.is_gated, fact.is_timed_journey);
        archive(counted<std::uint8_t>(fact.mean_days, short_list_max));
        archive(counted<std::uint16_t>(fact.elsewhere, UINT16_MAX));
    }
    transfer_hex(archive, fact.link);
    archive(text(fact.outcome), counted<std::uint32_t>(fact.statements, UINT32_MAX));
}

}  // namespace

// cereal finds these two by argument-dependent lookup.
template <typename Archive>
void serialize(Archive& archive, AccountDay& place) {
    archive(place.account, place.day);
}

template <typename Archive>
void serialize(Archive& archive, Statement& statement) {
    bool has_time = statement.time != 0;
    archive(statement.delivery, statement.line, statement.standing, statement.is_new, has_time);
    if (has_time) {
        archive(statement.time);
    }
}

Bytes Fact::value() const {
    Bytes bytes;
    BinaryWriter archive(bytes);
    transfer_value(archive, const_cast<Fact&>(*this));  // a writer changes nothing
    return bytes;
}

std::string_view Fact::outcome_of(const Statement& statement) const {
    switch (statement.standing) {
        case Statement::Standing::current:
            return outcome.empty() ? std::string_view("ride") : outcome;
        case Statement::Standing::superseded:
            return "superseded";
        case Statement::Standing::stale:
            return "stale";
        case Statement::Standing::waiting:
            break;
    }
    return "waiting";
}

bool Fact::shares_row() const {
    return kind == Kind::reinstatement ||
           (has_readings() && tools::DayReadings::from_texts(places).only_closes());
}

Day Fact::days_before() const {
    const Day baseline = mean_days.empty() ? 0 : std::ranges::max(mean_days);
    // One more shows whether the first of them follows a silence or a reset.
    return baseline > 0 || has_readings() ? baseline + 1 : 0;
}

Bytes encode_facts(std::span<Fact* const> facts) {
    Bytes bytes;
    BinaryWriter archive(bytes);
    archive(facts_format);
    for (Fact* const fact : facts) {
        transfer_fact(archive, *fact);
    }
    return bytes;
}

std::optional<std::vector<Fact>> decode_facts(ByteView bytes) {
    BinaryReader archive(bytes);
    if (archive.take<std::uint8_t>() != facts_format) {
        return std::nullopt;
    }
    std::vector<Fact> facts;
    while (!archive.left().empty()) {
        Fact& fact = facts.emplace_back();
        transfer_fact(archive, fact);
        if (fact.kind > Fact::Kind::reinstatement ||
            std::ranges::any_of(fact.statements, [](const Statement& statement) {
                return statement.standing > Statement::Standing::stale;
            })) {
            return std::nullopt;
        }
    }
    return archive.ok() ? std::optional(std::move(facts)) : std::nullopt;
}

}  // namespace tanji::facts
