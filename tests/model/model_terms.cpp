// Which version of a programme a batch earns by (docs/rules.md, "Earning terms").
#include "tests/model/model.h"

#include <algorithm>
#include <ranges>

namespace tanji::model {

const ProgrammeTerms& Books::terms_at(const std::string& programme, TimeMs time) const {
    const std::vector<ProgrammeTerms>& versions = programmes.at(programme);
    return *std::ranges::find_if(versions | std::views::reverse, [&](const ProgrammeTerms& each) {
        return each.begins <= time;
    });
}

// Before rules 5, every version begins at once.
const ProgrammeTerms& Books::earning_terms(const BatchState& batch) const {
    const std::uint32_t kept =
        rules >= 5 && !batch.corrects.empty() ? batches.at(batch.corrects).version : 0;
    return kept != 0 ? programmes.at(batch.programme).at(kept - 1)
                     : terms_at(batch.programme, batch.earns_at);
}

std::string Books::sponsor_of(const BatchState& batch) const {
    const std::string& named = programmes.at(batch.programme).at(batch.version - 1).sponsor;
    return batch.is_grant || named.empty() ? batch.provider : named;
}

bool Books::sponsors(const std::string& member) const {
    for (const auto& [slug, versions] : programmes) {
        for (const ProgrammeTerms& each : versions) {
            if (terms_at(slug, std::max(now, each.begins)).sponsor == member) {
                return true;
            }
        }
    }
    return false;
}

bool Model::date_earnings(BatchState& batch) {
    const bool keeps_terms =
        !batch.corrects.empty() && books_.batches.at(batch.corrects).version != 0;
    batch.earns_at = batch.end * 1'000;
    if (batch.programme.empty() || batch.is_grant || keeps_terms) {
        return true;
    }
    const ProgrammeTerms& terms = books_.terms_at(batch.programme, batch.earns_at);
    // Records may end a little after now. A day that is voted later does not divide them.
    batch.earns_at = std::min(batch.earns_at, std::max(books_.now, terms.begins));
    const bool is_one = std::ranges::all_of(batch.records, [&](const RecordState& record) {
        const TimeMs end = (batch.end - record.event.ends_early) * 1'000;
        return books_.terms_at(batch.programme, end).version == terms.version;
    });
    reach("rate_changes", !is_one);
    return is_one;
}

}  // namespace tanji::model
