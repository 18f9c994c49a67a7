#include "ledger/carbon/points/sponsor_book.h"

#include "ledger/base/rules.h"
#include "ledger/state/store/schema.h"

namespace tanji::ledger {

std::vector<SponsorMonth> find_sponsor_months(
    const Reader& reader, std::string_view programme, std::string_view sponsor
) {
    const Bytes all = schema::sponsor_months_in(programme);
    const Bytes prefix = sponsor.empty() ? all : schema::sponsor_months_of(programme, sponsor);
    std::vector<SponsorMonth> months;
    reader.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView value) {
        const ByteView rest = key.substr(all.size());
        const std::size_t month_at = rest.find('\0') + 1;
        months.push_back({
            .sponsor = text_at_end(rest.substr(0, month_at)),
            .month = static_cast<Month>(read_u64(rest.substr(month_at))),
            .points = decoded<SponsorPoints>(value),
        });
        return true;
    });
    return months;
}

void count_for_sponsor(
    Execution& execution,
    std::string_view programme,
    std::string_view sponsor,
    Amount SponsorPoints::* sum,
    Amount points
) {
    if (older_rules::lacks_shortfalls(execution.rules) || points == 0) {
        return;
    }
    const Month month = month_of(*find_programme(execution.state, programme), execution.now);
    const Bytes key = schema::sponsor_month(programme, sponsor, month);
    auto row = load<SponsorPoints>(execution.state, key).value_or(SponsorPoints{});
    row.*sum += points;  // no overflow: at most what was ever awarded
    save(execution.state, key, row);
}

}  // namespace tanji::ledger
