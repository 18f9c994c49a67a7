#include "tools/lib/attest/recheck.h"

#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/methodology/cap.h"
#include "ledger/carbon/methodology/evaluate.h"
#include "ledger/log/batch.h"
#include "ledger/log/entry.h"
#include "ledger/log/sample.h"

#include <algorithm>
#include <cstring>
#include <map>
#include <numeric>

namespace tanji::tools {
namespace {

// Whether the node's result is possible for this record. Caps and earlier reports of the same event
// depend on data outside the batch, but they can only reduce a result.
bool is_possible(const ServedRecord& stored, const ledger::Evaluated& made) {
    if (stored.outcome == "counted") {
        return made.required && stored.micrograms == made.micrograms;
    }
    if (stored.outcome == "cut") {
        return stored.micrograms > 0 && stored.micrograms < made.micrograms;
    }
    const bool fits = stored.outcome == "ineligible" ? !made.required
                      : stored.outcome == "zero"     ? made.required && made.micrograms == 0
                      : stored.outcome == "capped"   ? made.micrograms > 0
                                                     : stored.outcome == "conflict";
    return fits && stored.micrograms == 0;
}

RecheckedRecord compare(
    std::size_t index, const ServedRecord& stored, const ledger::Evaluated& made
) {
    return {
        .index = static_cast<std::uint32_t>(index),
        .account = stored.record.account,
        .outcome = stored.outcome,
        .said = stored.micrograms,
        .made = made.required ? made.micrograms : 0,
        .counts = stored.outcome == "counted" ? made.micrograms : stored.micrograms,
        .agrees = is_possible(stored, made),
    };
}

ledger::Evaluated evaluate(ledger::Evaluator& evaluator, const ledger::Record& record) {
    const ledger::RecordInputs inputs = ledger::inputs_of(evaluator.methodology(), record);
    unwrap(Cause::unproven, ledger::check_record_inputs(evaluator.methodology(), inputs));
    return unwrap(Cause::unproven, evaluator.evaluate(inputs));
}

Amount grams_of(const std::map<UserId, Int128>& by_account) {
    Amount grams = 0;
    for (const auto& [account, micrograms] : by_account) {
        grams += ledger::sum_up(micrograms).grams;
    }
    return grams;
}

bool is_in(
    const std::vector<std::pair<std::uint32_t, std::uint32_t>>& ranges, std::uint32_t index
) {
    return std::ranges::any_of(ranges, [index](const auto& range) {
        return range.first <= index && index <= range.second;
    });
}

// Looks for duplicates among the records of a batch, account by account.
std::vector<std::pair<std::uint32_t, std::string>> find_doubles(
    const std::vector<ledger::Record>& records
) {
    std::vector<std::uint32_t> order(records.size());
    std::iota(order.begin(), order.end(), 0U);
    std::ranges::sort(order, {}, [&](std::uint32_t index) {
        return std::pair(records[index].account, records[index].start);
    });
    SuspiciousRides rides;
    std::vector<std::pair<std::uint32_t, std::string>> doubles;
    for (const std::uint32_t index : order) {
        if (const auto found = rides.examine(records[index], index)) {
            doubles.emplace_back(index, fmt::format("{}, see record {}", found->why, found->line));
        }
    }
    std::ranges::sort(doubles);
    return doubles;
}

constexpr std::size_t rides_max = 150'000;
constexpr TimeS whole_day_s = 86'400;

// An account ID is a hash already, so its prefix serves as one.
std::uint64_t front_of_account(const UserId& account) {
    std::uint64_t front = 0;
    std::memcpy(&front, account.view().data(), sizeof front);
    return front;
}

std::uint64_t mixed(std::uint64_t hash, std::int64_t number) {
    constexpr std::uint64_t odd = 0x9E37'79B9'7F4A'7C15;
    hash = (hash ^ static_cast<std::uint64_t>(number)) * odd;
    return hash ^ (hash >> 32U);
}

// Reads a line without a JSON tree. Nothing unless each byte is what nodes usually write.
std::optional<ServedRecord> scan_served(std::string_view line, std::size_t index) {
    bool is_exact = true;
    const auto field = [&](std::string_view before, std::string_view until = R"(")") {
        is_exact = is_exact && line.starts_with(before);
        line.remove_prefix(is_exact ? before.size() : line.size());
        const std::string_view text = line.substr(0, line.find(until));
        line.remove_prefix(text.size());
        return text;
    };
    const std::string number = std::to_string(index);
    const bool has_index = field(R"({"index":)", ",") == number;
    auto record = ledger::read_record(field(R"(,"record":)", R"(,"result":)"));
    const bool has_result = field(R"(,"result":{"result":2,"index":)", ",") == number &&
                            Hash::from_hex(field(R"(,"record":")"));
    const std::string_view outcome = field(R"(","outcome":")");
    const auto micrograms = parse_signed(field(R"(","ug":")"));
    const bool has_end = Salt::from_hex(field(R"(","salt":")")) &&
                         (line == R"("}})" || line == R"("},"later":null})");
    if (!has_index || !record || !has_result || !ledger::is_word(outcome) || !micrograms ||
        !has_end) {
        return std::nullopt;
    }
    return ServedRecord{std::move(*record), std::string(outcome), *micrograms};
}

}  // namespace

const JsonValue& header_of(const JsonValue& facts) {
    const JsonValue* header = facts.find("header");
    return header != nullptr ? *header : facts;
}

std::vector<ServedRecord> parse_records(std::string_view lines, const std::string& batch) {
    std::vector<ServedRecord> all;
    all.reserve(ledger::batch_records_max);
    for (std::string_view left = lines; !left.empty();) {
        const std::string_view line = left.substr(0, left.find('\n'));
        left.remove_prefix(std::min(left.size(), line.size() + 1));
        if (auto served = scan_served(line, all.size())) {
            all.push_back(std::move(*served));
            continue;
        }
        const auto value = parse_tolerant_json(line);
        const JsonValue* body = value ? value->find("record") : nullptr;
        const JsonValue* result = value ? value->find("result") : nullptr;
        if (body != nullptr && body->find("erased") != nullptr) {
            fail(
                Cause::not_found,
                tr("batch {} is decided, and a record of it was erased, so its sample cannot be "
                   "drawn again",
                   batch)
            );
        }
        auto record = body != nullptr ? ledger::read_record(to_canonical_text(*body))
                                      : Result<ledger::Record>(ledger::Record{});
        const auto micrograms =
            result != nullptr ? parse_signed(text_of(*result, "ug")) : std::nullopt;
        if (body == nullptr || !record || !micrograms) {
            fail(Cause::unavailable, "{}: record {} is unreadable", batch, all.size());
        }
        all.push_back({std::move(*record), text_of(*result, "outcome"), *micrograms});
    }
    return all;
}

std::vector<ServedRecord> read_records(
    Remote& remote, const std::string& batch, std::string_view purpose
) {
    auto text = remote.get_text(
        "/v1/activities/" + batch + "/records",
        {{"Accept", "application/x-ndjson"}, {"Tanji-Purpose", std::string(purpose)}}
    );
    return parse_records(text, batch);
}

std::vector<std::uint32_t> draw_sample_of(
    Remote& remote, const std::string& batch, std::uint32_t count
) {
    auto told = remote.get_json(
        "/v1/activities/" + batch + "/sample" + (count > 0 ? fmt::format("?count={}", count) : "")
    );
    const auto id = CommandId::from_hex(batch);
    const auto root = Hash::from_hex(text_of(told, "root"));
    const JsonValue* records = told.find("records");
    if (!id || !root || records == nullptr || records->array() == nullptr) {
        fail(Cause::unavailable, "{} returned no sample of batch {}", remote.url(), batch);
    }
    const auto seed = ledger::sampling_seed(*id, number_of(told, "size"), *root);
    auto sample = ledger::draw_sample(
        seed,
        static_cast<std::uint32_t>(number_of(told, "count")),
        static_cast<std::uint32_t>(records->array()->size())
    );
    const bool same = std::ranges::equal(
        sample,
        *records->array(),
        [](std::uint32_t drawn, const JsonValue& named) {
            return named.integer() != nullptr && *named.integer() == drawn;
        }
    );
    if (!same) {
        fail(Cause::unproven, "the sample from {} does not follow from its seed", remote.url());
    }
    return sample;
}

std::size_t Recheck::differences() const {
    return static_cast<std::size_t>(std::ranges::count(records, false, &RecheckedRecord::agrees));
}

bool Recheck::holds(const std::vector<std::pair<std::uint32_t, std::uint32_t>>& excepted) const {
    return root_matches && documents_match &&
           reduction_reported.value_or(reduction_recomputed) == reduction_recomputed &&
           std::ranges::all_of(records, [&](const RecheckedRecord& record) {
               return record.agrees || is_in(excepted, record.index);
           });
}

Amount Recheck::grams_without(const std::vector<std::pair<std::uint32_t, std::uint32_t>>& excepted
) const {
    std::map<UserId, Int128> by_account;
    for (const RecheckedRecord& record : records) {
        by_account[record.account] += is_in(excepted, record.index) ? 0 : record.said;
    }
    return grams_of(by_account);
}

Int128 Recheck::points_without(const std::vector<std::pair<std::uint32_t, std::uint32_t>>& excepted
) const {
    Int128 points = 0;
    for (const RecheckedRecord& record : records) {
        points += is_in(excepted, record.index) ? 0 : record.said;
    }
    return points;
}

Recheck recheck(
    std::vector<ServedRecord> stored,
    const JsonValue& header,
    const ledger::Methodology& methodology,
    const ledger::FactorSet& factors
) {
    Recheck checked;
    checked.documents_match = methodology.digest.hex() == text_of(header, "methodology_digest") &&
                              factors.digest().hex() == text_of(header, "factors_digest");
    checked.reduction_reported = parse_signed(text_of(header, "reduction_ug"));
    ledger::Evaluator evaluator(methodology, factors);
    std::vector<ledger::Record> records;
    records.reserve(stored.size());
    std::map<UserId, Int128> said;
    std::map<UserId, Int128> made;
    for (ServedRecord& each : stored) {
        auto evaluated = evaluate(evaluator, each.record);
        const RecheckedRecord row = compare(checked.records.size(), each, evaluated);
        checked.reduction_recomputed += row.made;
        said[each.record.account] += row.said;
        made[each.record.account] += row.counts;
        checked.records.push_back(row);
        records.push_back(std::move(each.record));
    }
    checked.doubles = find_doubles(records);
    checked.root_matches = ledger::records_root(records).hex() == text_of(header, "records_root");
    checked.grams_reported = grams_of(said);
    checked.grams_recomputed = grams_of(made);
    return checked;
}

std::optional<SuspiciousRides::Duplicate> SuspiciousRides::examine(
    const ledger::Record& record, std::uint64_t line
) {
    if (record.source == ledger::Source::interval) {
        return std::nullopt;
    }
    const std::uint64_t account = front_of_account(record.account);
    std::optional<Duplicate> found;
    const Ride ride{record.start, record.end, line};
    const auto ends = ends_.find(account);
    if (ends != ends_.end()) {
        auto& [earliest, latest] = ends->second;
        for (const Ride& other : {earliest, latest}) {
            if (record.start < other.end && other.start < record.end) {
                found = Duplicate{"the same person was on another ride then", other.line};
            }
        }
        earliest = ride.start < earliest.start ? ride : earliest;
        latest = ride.end > latest.end ? ride : latest;
    } else if (ends_.size() < rides_max) {
        ends_.emplace(account, std::pair(ride, ride));
    }
    // Where times have no seconds, many people ride every day from 8:00 to 8:20.
    const bool has_seconds = record.start % 60 != 0 && record.end % 60 != 0;
    if (!has_seconds || found) {
        return found;
    }
    std::uint64_t clock =
        mixed(mixed(account, record.start % whole_day_s), record.end - record.start);
    for (const Amount number : record.inputs) {
        clock = mixed(clock, number);
    }
    const auto same = clocks_.find(clock);
    if (same != clocks_.end()) {
        return Duplicate{"the same ride to the second as on another day", same->second};
    }
    if (clocks_.size() < rides_max) {
        clocks_.emplace(clock, line);
    }
    return std::nullopt;
}

}  // namespace tanji::tools
