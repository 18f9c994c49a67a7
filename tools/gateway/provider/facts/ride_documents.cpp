#include "tools/gateway/provider/facts/ride_documents.h"

#include "ledger/base/json_fields.h"
#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "tools/gateway/core/answer.h"
#include "tools/gateway/core/node_client.h"
#include "tools/lib/client/documents.h"

#include <algorithm>
#include <functional>
#include <map>
#include <tuple>

namespace tanji::gateway {
namespace {

bool take_same_records(const ledger::Methodology& a, const ledger::Methodology& b) {
    const auto event = [](const ledger::Methodology& each) {
        return std::tie(each.kind, each.by_interval, each.utc_offset_minutes, each.net);
    };
    const auto input = [](const ledger::Input& each) { return std::tie(each.name, each.unit); };
    const auto key = [](const ledger::Key& each) { return std::tie(each.name, each.values); };
    return event(a) == event(b) && std::ranges::equal(a.inputs, b.inputs, {}, input, input) &&
           std::ranges::equal(a.keys, b.keys, {}, key, key);
}

}  // namespace

std::vector<ledger::Methodology> compatible_versions(
    tools::Remote& remote, const ledger::Methodology& named
) {
    std::map<std::string, std::string> schemes;
    for (const auto& each : read_replies<reply::Document>(remote.get_list("/v1/methodologies"))) {
        schemes[each.ref] = each.scheme.value_or("");
    }
    std::vector<ledger::Methodology> versions{named};
    for (const auto& [ref, scheme] : schemes) {
        if (ref != named.ref && slug_of(ref) == slug_of(named.ref) &&
            scheme == schemes.at(named.ref)) {
            versions.push_back(tools::load_methodology(&remote, ref));
        }
    }
    std::erase_if(versions, [&](const auto& each) { return !take_same_records(named, each); });
    return versions;
}

std::vector<ledger::FactorSet> accepted_factor_sets(
    tools::Remote& remote, const ledger::Methodology& methodology, TimeMs time
) {
    std::vector<ledger::FactorSet> sets;
    for (const auto& each : read_replies<reply::Document>(remote.get_list("/v1/factors"))) {
        if (!each.superseded || time <= *each.superseded + ledger::factor_grace_ms) {
            sets.push_back(tools::load_factors(&remote, each.ref));
        }
    }
    std::erase_if(sets, [&](const auto& each) { return !has_factors_for(each, methodology); });
    const auto name = [](const ledger::FactorSet& each) { return slug_of(each.ref()); };
    if (sets.empty() || std::ranges::count(sets, name(sets.front()), name) < std::ssize(sets)) {
        const ledger::FactorSet current = tools::choose_factors(remote, "", methodology);
        std::erase_if(sets, [&](const auto& each) {
            return name(each) != name(current) || each.ref() == current.ref();
        });
        sets.push_back(current);
    }
    std::ranges::sort(sets, std::greater(), [](const auto& each) {
        return version_of(each.ref());
    });
    return sets;
}

// A version hides each older one that begins no earlier (version_at() in programme.h).
EarningPeriods::EarningPeriods(tools::Remote& remote, const std::string& programme, TimeS since) {
    const std::string path = "/v1/programmes/" + tools::query_value(programme);
    for (auto n = read_reply<reply::Programme>(remote.get_json(path)).version; n > 0; --n) {
        const auto version =
            read_reply<reply::Programme>(remote.get_json(fmt::format("{}@{}", path, n)));
        const auto first_day = n > 1 ? parse_date(version.earns_from) : std::nullopt;
        const auto offset = static_cast<int>(version.utc_offset_minutes);
        const TimeS start = first_day ? start_of_day(day_from_civil(*first_day), offset) : 0;
        if (periods_.empty() || start < periods_.back().start) {
            periods_.push_back({start, version.rate.points, version.rate.grams});
        }
        if (start <= since) {
            return;
        }
    }
    need_valid_field(!periods_.empty(), "version");
}

const EarningPeriods::Period* EarningPeriods::period_of(TimeS end) const {
    const auto found = std::ranges::lower_bound(periods_, end, std::greater(), &Period::start);
    return found == periods_.end() ? nullptr : &*found;
}

TimeS EarningPeriods::start_of(TimeS end) const {
    return period_of(end) != nullptr ? period_of(end)->start : 0;
}

Int128 EarningPeriods::points_for(Amount grams, TimeS end) const {
    const Period& period = period_of(end) != nullptr ? *period_of(end) : periods_.back();
    return Int128{grams} * period.points / period.grams;
}

RideEvaluator::RideEvaluator(
    const tools::ImportRules& common,
    const std::vector<ledger::Methodology>& versions,
    const std::vector<ledger::FactorSet>& factors
)
    : sets_(factors.size()) {
    tools::ImportRules rules = common;
    rules.keeps_uncovered = true;
    for (const ledger::Methodology& version : versions) {
        for (const ledger::FactorSet& set : factors) {
            rules.methodology = &version;
            rules.factors = &set;
            choices_.emplace_back(rules);
        }
    }
}

std::optional<std::size_t> RideEvaluator::first_choice(TimeS start, TimeS end) const {
    for (std::size_t choice = 0; choice < choices_.size(); choice += sets_) {
        const ledger::Methodology& version = *documents(choice).methodology;
        if (version.is_valid_on(civil_from_day(local_day(start, version.utc_offset_minutes))) &&
            version.is_valid_on(civil_from_day(counted_day(version, start, end)))) {
            return choice;
        }
    }
    return std::nullopt;
}

std::variant<tools::ImportedRecord, tools::RejectedRow> RideEvaluator::make(
    const tools::SourceRow& row
) {
    const bool has_times = 0 <= row.start && row.start < row.end && row.end <= time_s_max;
    auto evaluated =
        choices_[has_times ? first_choice(row.start, row.end).value_or(0) : 0].maker.make(row);
    if (auto* const record = std::get_if<tools::ImportedRecord>(&evaluated);
        record != nullptr && record->micrograms == 0) {
        evaluate(*record);  // an older set may cover it
    }
    return evaluated;
}

std::optional<std::size_t> RideEvaluator::evaluate(tools::ImportedRecord& evaluated) {
    const auto first = first_choice(evaluated.record.start, evaluated.record.end);
    for (std::size_t set = 0; first && set < sets_; ++set) {
        const auto refused = choices_[*first + set].maker.evaluate(evaluated);
        if (!refused || refused->reason != "factor_missing") {
            return *first + set;
        }
    }
    return std::nullopt;
}

}  // namespace tanji::gateway
