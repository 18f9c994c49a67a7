#include "api/routes/sales.h"

#include "api/http/conditions.h"
#include "api/views/json.h"
#include "api/views/log_json.h"
#include "api/views/points_json.h"
#include "ledger/carbon/points/pickup_code.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/carbon/points/sale.h"
#include "ledger/state/store/horizon_row.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/schema.h"

#include <functional>
#include <map>

namespace tanji::api {
namespace {

using ledger::SaleKind;
using ledger::View;

// The most rows that a request reads. The cursor continues from there.
constexpr std::size_t sales_looked_at_max = 5'000;
constexpr std::size_t sales_page_size = 100;
constexpr int utc_offset_minutes_max = 840;

struct SalesFilter {
    std::string merchant;
    std::optional<Day> first;  // local days of the programme, both included
    std::optional<Day> last;
    std::optional<KeyId> key;

    bool covers(Day day) const { return (!first || day >= *first) && (!last || day <= *last); }
};

// A row with what it refers to.
struct SaleRow {
    LeafIndex index = 0;
    ledger::Leaf leaf;  // its time is the time of the row, also for an unpaid hand-over
    ledger::Sale sale;
    ledger::Redemption redemption;
    Day day = 0;
};

ledger::Leaf leaf_of_sale(const View& view, LeafIndex index) {
    return leaf_at(view, index).value_or(ledger::Leaf{});
}

// Reads the rows of a merchant. Remembers programmes, because a merchant has only a few.
class SalesReader {
public:
    SalesReader(const View& view, const SalesFilter& filter)
        : view_(view),
          filter_(filter),
          oldest_(horizon_of(view).cursor) {}

    // Calls `take` with each row that the filter covers, newest first, from leaf `before`
    // backwards, until it returns false. Returns where the next page begins, if there may be more
    // rows.
    std::optional<LeafIndex> read(
        LeafIndex before, const std::function<bool(const SaleRow&)>& take
    ) {
        for (std::size_t looked = 0; looked < sales_looked_at_max;) {
            const auto rows = find_sales(view_, filter_.merchant, before, sales_page_size);
            for (const auto& [index, sale] : rows) {
                if (index < oldest_ || is_older_than_filter(sale)) {
                    return std::nullopt;
                }
                ++looked;
                if (!offer_row(index, sale, take)) {
                    return before;
                }
                before = index;
            }
            if (rows.size() < sales_page_size) {
                return std::nullopt;
            }
        }
        return before;
    }

    // The same, oldest first, from leaf `first` on.
    std::optional<LeafIndex> read_forward(
        LeafIndex first, const std::function<bool(const SaleRow&)>& take
    ) {
        const Bytes prefix = ledger::schema::sales_of(filter_.merchant);
        std::optional<LeafIndex> next;
        std::size_t looked = 0;
        const auto visit = [&](ByteView key, ByteView value) {
            const LeafIndex index = read_u64(key.substr(prefix.size()));
            if (++looked > sales_looked_at_max ||
                !offer_row(index, ledger::decoded<ledger::Sale>(value), take)) {
                next = index;
            }
            return !next;
        };
        const Bytes from = ledger::schema::sale(filter_.merchant, std::max(first, oldest_));
        view_.scan(from, ledger::schema::end_of(prefix), visit);
        return next;
    }

    // The leaf below which every row is older than the filter.
    LeafIndex newest() const {
        LeafIndex low = oldest_;
        LeafIndex high = view_.head().size;
        if (!filter_.last) {
            return high;
        }
        // Local days end at or before midnight UTC.
        const TimeMs end = start_of_day(*filter_.last + 1, 0) * ms_per_s;
        while (low < high) {
            const LeafIndex middle = low + (high - low) / 2;
            const auto row = find_sales(view_, filter_.merchant, middle + 1, 1);
            if (!row.empty() && leaf_of_sale(view_, row.front().first).time >= end) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    const ledger::Programme& programme(const std::string& slug) {
        const auto found = programmes_.find(slug);
        return found != programmes_.end()
                   ? found->second
                   : programmes_
                         .emplace(slug, find_programme(view_, slug).value_or(ledger::Programme{}))
                         .first->second;
    }

private:
    // Returns false if the filter covers the row and `take` has no room for it.
    bool offer_row(
        LeafIndex index, const ledger::Sale& sale, const std::function<bool(const SaleRow&)>& take
    ) {
        if (filter_.key && sale.key != *filter_.key) {
            return true;
        }
        const SaleRow row = complete(index, sale);
        return !filter_.covers(row.day) || take(row);
    }

    // Rows are sorted by leaf. An unpaid hand-over can be older than its leaf.
    bool is_older_than_filter(const ledger::Sale& sale) const {
        return filter_.first && sale.kind != SaleKind::unpaid &&
               sale.time < start_of_day(*filter_.first, utc_offset_minutes_max) * ms_per_s;
    }

    SaleRow complete(LeafIndex index, const ledger::Sale& sale) {
        SaleRow row{
            .index = index,
            .leaf = leaf_of_sale(view_, index),
            .sale = sale,
            .redemption = find_redemption(view_, sale.redemption).value_or(ledger::Redemption{}),
            .day = 0,
        };
        row.day = day_of(programme(row.redemption.programme), row.leaf.time);
        return row;
    }

    const View& view_;
    const SalesFilter& filter_;
    LeafIndex oldest_;  // rows behind the history horizon are incomplete
    std::map<std::string, ledger::Programme> programmes_;
};

std::string day_text(Day day) {
    return to_text(civil_from_day(day));
}

std::string sale_json(const View& view, SalesReader& book, const SaleRow& row) {
    const ledger::Redemption& redemption = row.redemption;
    JsonWriter out;
    out.open_object()
        .member("leaf_index", row.index)
        .member("command", row.leaf.id.hex())
        .member("type", row.leaf.type);
    write_time(out, "time", row.leaf.time);
    out.member("day", day_text(row.day))
        .member("kind", name_of(row.sale.kind))
        .member("redemption", row.sale.redemption.hex())
        .member("state", name_of(redemption.state))
        .member("offer", redemption.offer);
    write_offer_title(out, view, redemption.offer);
    out.member("quantity", std::uint64_t{redemption.quantity})
        .member("programme", redemption.programme)
        .amount_member("points", row.sale.points)
        .amount_member("value", row.sale.value)
        .amount_member("owed", row.sale.owed)
        .member("currency", book.programme(redemption.programme).currency);
    out.member("key", row.sale.key.hex());
    write_till(out, view, merchant_of(redemption), row.sale.key);
    write_text_or_null(out, "invoice", find_handover(view, row.sale.redemption).invoice);
    write_time_or_null(
        out, "handed_over_at", row.sale.kind == SaleKind::unpaid ? row.sale.time : 0
    );
    return out.close_object().take();
}

struct SaleSum {
    std::uint64_t count = 0;
    Int128 points = 0;
    Int128 value = 0;
};
using DaySums = std::map<SaleKind, SaleSum>;

std::string day_json(SalesReader& book, Day day, const std::string& programme, DaySums& sums) {
    JsonWriter out;
    out.open_object()
        .member("day", day_text(day))
        .member("programme", programme)
        .member("currency", book.programme(programme).currency);
    for (const auto& [name, kind] :
         {std::pair{"sold", SaleKind::sale},
          std::pair{"refunded", SaleKind::refund},
          std::pair{"unpaid", SaleKind::unpaid}}) {
        const SaleSum& sum = sums[kind];
        out.name(name)
            .open_object()
            .member("count", sum.count)
            .amount_member("points", sum.points)
            .amount_member("value", sum.value)
            .close_object();
    }
    return out.close_object().take();
}

SalesFilter read_sales_filter(const Request& request) {
    const std::string* merchant = request.parameter("merchant");
    const std::string* key = request.parameter("key");
    const auto first = day_parameter(request, "from");
    const auto last = day_parameter(request, "to");
    if (merchant == nullptr) {
        throw Refused(refuse(ErrorCode::query_invalid, "say whose sales: merchant is missing"));
    }
    const auto id = key != nullptr ? KeyId::from_hex(*key) : std::nullopt;
    if (key != nullptr && !id) {
        throw Refused(refuse(ErrorCode::query_invalid, "key must be the id of a key"));
    }
    return {.merchant = *merchant, .first = first, .last = last, .key = id};
}

// A till reads only what it has sold itself.
void authorize_sales(const Request& request, const View& view, const SalesFilter& filter) {
    const PosReader who = or_refuse(authorize_pos(request, view));
    check_merchant_access(view, who.reader, filter.merchant);
    if (who.till && filter.key != who.till) {
        throw Refused(refuse(
            ErrorCode::forbidden, "a till reads its own sales only: add key={}", who.till->hex()
        ));
    }
    log_read(request, who.reader, filter.merchant);
}

// The filter of the request, if the caller may read these sales.
SalesFilter sales_filter(const Request& request, const View& view) {
    SalesFilter filter = read_sales_filter(request);
    or_refuse(page_limit(request));  // a wrong limit is refused before authorisation
    authorize_sales(request, view, filter);
    // A reconciliation would take pruned sales for missing ones.
    const ledger::Horizon horizon = horizon_of(view);
    const Day pruned = local_day(horizon.time / ms_per_s, utc_offset_minutes_max);
    const auto earliest = filter.first ? filter.first : filter.last;
    if (horizon.cursor > 0 && earliest && *earliest <= pruned) {
        throw Refused(refuse(
            ErrorCode::pruned, "sales until {} are behind the history horizon", day_text(pruned)
        ));
    }
    return filter;
}

// Calls `take` with the rows of the page.
void read_sales(Page& page, SalesReader& book, const std::function<bool(const SaleRow&)>& take) {
    const LeafIndex start = page.after().empty() ? book.newest() : page.first(0);
    if (const auto next = book.read(start, take)) {
        page.set_next_index(*next);
    }
}

Response list_sales(const Request& request, const View& view) {
    const SalesFilter filter = sales_filter(request, view);
    Page page(request, view);
    SalesReader book(view, filter);
    page.set_pruned_until(horizon_of(view).time);
    const auto take = [&](const SaleRow& row) {
        if (page.is_full()) {
            return false;
        }
        page.add(sale_json(view, book, row));
        return true;
    };
    const auto after = number_parameter(request, "after", 0, ledger::tree_size_max);
    if (!after) {
        read_sales(page, book, take);
    } else if (const auto next = book.read_forward(page.first(*after + 1), take)) {
        page.set_next_index(*next);
    }
    return page.reply();
}

Response list_days(const Request& request, const View& view) {
    const SalesFilter filter = sales_filter(request, view);
    Page page(request, view);
    SalesReader book(view, filter);
    std::map<std::pair<Day, std::string>, DaySums, std::greater<>> days;
    read_sales(page, book, [&](const SaleRow& row) {
        const std::pair day{row.day, row.redemption.programme};
        if (days.size() == page.limit() && !days.contains(day)) {
            return false;
        }
        SaleSum& sum = days[day][row.sale.kind];
        ++sum.count;
        sum.points += row.sale.points;
        sum.value += row.sale.value;
        return true;
    });
    const TimeMs horizon = horizon_of(view).time;
    page.set_pruned_until(horizon);
    for (auto& [day, sums] : days) {
        if (day.first > day_of(book.programme(day.second), horizon)) {  // else partly pruned
            page.add(day_json(book, day.first, day.second, sums));
        }
    }
    return page.reply();
}

}  // namespace

void add_sales_routes(Router& router, Context& context) {
    Routes routes(router, context, Access::holder);
    routes.list("listSales", "/v1/sales", {"merchant", "from", "to", "key", "after"}, list_sales);
    routes.list("listSalesByDay", "/v1/sales/days", {"merchant", "from", "to", "key"}, list_days);
}

}  // namespace tanji::api
