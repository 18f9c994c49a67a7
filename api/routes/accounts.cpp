// Routes under /v1/accounts/{account}: balances, lots, holds, counted records, the wallet's home
// screen and its orders. Each needs the holder's read grant or the custodian's token, and answers
// from one view. The balances have an ETag for conditional requests.

#include "api/http/conditions.h"
#include "api/routes/handlers.h"
#include "api/routes/home_expansion.h"
#include "api/routes/read_access.h"
#include "api/views/account_json.h"
#include "api/views/json.h"
#include "api/views/log_json.h"
#include "api/views/points_json.h"
#include "api/views/record_list.h"
#include "api/views/titles.h"
#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/pickup_code.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/erasure/erasure.h"
#include "ledger/history/horizon.h"
#include "ledger/log/batch.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <map>
#include <memory>
#include <mutex>
#include <ranges>

#include <fmt/compile.h>
#include <fmt/format.h>

namespace tanji::api {
namespace {

// One account: its balances at one moment, its lots and holds, and the records that earned them.

constexpr Day horizon_days = 90;
constexpr std::size_t holds_shown = 100;

// Points by local day.
using Days = std::map<Day, Amount>;

void write_days(JsonWriter& out, std::string_view name, const Days& days) {
    write_objects(out, name, days, [&](const auto& each) {
        out.member("on", to_text(civil_from_day(each.first))).amount_member("points", each.second);
    });
}

struct UpcomingPoints {
    Days expiring;
    Days becoming_available;
};

// The points of one programme that expire or become available within `horizon_days`. Held points
// are not included.
UpcomingPoints coming(
    const ledger::Programme& programme,
    const std::vector<std::pair<ledger::LotId, ledger::Lot>>& lots,
    TimeMs now
) {
    const Day last = day_of(programme, now) + horizon_days;
    UpcomingPoints made;
    for (const auto& [id, lot] : lots) {
        if (id.programme != programme.slug) {
            continue;
        }
        if (const Day day = day_of(programme, id.expires_at); day <= last) {
            made.expiring[day] += lot.available + lot.pending_points();
        }
        for (const ledger::Maturing& part : lot.pending) {
            if (const Day day = day_of(programme, part.available_at); day <= last) {
                made.becoming_available[day] += part.points;
            }
        }
    }
    return made;
}

void write_points(JsonWriter& out, const ledger::View& view, const UsablePoints& usable) {
    write_objects(out, "points", usable.purses, [&](const auto& each) {
        const auto& [slug, purse] = each;
        const auto programme = find_programme(view, slug);
        assert(programme.has_value());
        const UpcomingPoints days = coming(*programme, usable.lots, view.head().time);
        out.member("programme", slug)
            .amount_member("available", purse.available)
            .amount_member("pending", purse.pending)
            .amount_member("held", purse.held)
            .amount_member("frozen", purse.frozen);
        if (purse.shortfall > 0) {
            out.amount_member("shortfall", purse.shortfall);
        }
        write_days(out, "expiring", days.expiring);
        write_days(out, "becoming_available", days.becoming_available);
    });
}

void write_credits(JsonWriter& out, const ledger::View& view, const std::string& account) {
    write_objects(out, "credits", find_holdings(view, account), [&](const auto& each) {
        const auto& [credit_class, holding] = each;
        out.member("class", credit_class)
            .amount_member("held", holding.held)
            .amount_member("locked", holding.locked)
            .amount_member("frozen", holding.frozen);
    });
}

// Every hold has at least one point, so most accounts need no scan.
void write_holds(
    JsonWriter& out,
    const ledger::View& view,
    const std::string& account,
    const UsablePoints& usable
) {
    const bool has_holds =
        std::ranges::any_of(usable.purses, [](const auto& each) { return each.second.held != 0; });
    const auto holds =
        has_holds ? find_holds(view, account, holds_shown + 1) : ledger::Redemptions();
    out.name("holds").open_array();
    for (std::size_t i = 0; i < holds.size() && i < holds_shown; ++i) {
        out.raw(hold_json(holds[i].first, holds[i].second));
    }
    out.close_array().member("holds_more", holds.size() > holds_shown);
}

void write_erasure(JsonWriter& out, const std::optional<ledger::Erasure>& erasure) {
    if (!erasure) {
        return;
    }
    out.name("erasure").open_object();
    write_time(out, "asked_at", erasure->asked_at);
    write_time_or_null(out, "texts", erasure->hidden_at);
    write_time_or_null(out, "rest", erasure->rest_at);
    out.close_object();
}

Response show_account(const Request& request, const ledger::View& view) {
    authorize_account(request, view, "account");
    const std::string& account = request.path_param("account");
    const auto row = find_account(view, account);
    JsonWriter out;
    out.open_object()
        .member("account", account)
        .member("kind", row ? name_of(row->kind) : std::string_view("member"))
        .member("custodian", row ? custodian_of(view, *row) : account);
    const std::size_t begin = out.text().size();
    write_account_keys(out, view, account);
    const auto erasure = find_erasure(view, account);
    write_erasure(out, erasure);
    const std::string keys = sha256(out.text().substr(begin)).hex().substr(0, 16);
    write_as_of(out, view, wants_local_read(request));
    const UsablePoints usable = usable_points(view, account);
    write_points(out, view, usable);
    write_credits(out, view, account);
    write_holds(out, view, account, usable);
    out.close_object();

    // The newest line identifies the balances, because every change of them has a line. Changes of
    // keys have none, and points that expire can get theirs later. Erasure and pruning remove
    // older lines.
    const std::uint64_t first = erasure ? erasure->leaf : row ? row->leaf : 0;
    const LeafIndex last_pruned = std::max<LeafIndex>(horizon_of(view).cursor, 1) - 1;
    const std::uint64_t changed =
        std::max(view.newest_leaf_of(account).value_or(first), last_pruned);
    const std::string etag =
        fmt::format(FMT_COMPILE("W/\"{}-{}-{}\""), changed, keys, usable.expired);
    Response response = json_reply(view, out.take());
    response.fields.pop_back();  // its Cache-Control
    response.with("ETag", etag).with("Cache-Control", "private, no-cache");
    if (is_known(request, etag)) {
        response.status = 304;
        response.body.clear();
    }
    return response;
}

// Marks a batch of grants. For any other, from rules 5 on, writes the rate that awarded its points.
void write_earning_terms(JsonWriter& out, const ledger::View& view, const ledger::BatchRow& batch) {
    if (batch.is_grant) {
        out.member("grants", true);
    } else if (batch.programme_version != 0 && !older_rules::lacks_shortfalls(view.head().rules)) {
        const auto terms = find_programme(view, batch.programme, batch.programme_version);
        assert(terms.has_value());
        out.name("rate").open_object().amount_member("points", terms->rate_points);
        out.amount_member("grams", terms->rate_grams).close_object();
    }
}

// What the account received for a batch, and its records in that batch.
std::string counted_json(
    RecordCache& cache,
    const ledger::View& view,
    const std::string& account,
    const CommandId& id,
    const ledger::AllocationRow& allocation,
    bool with_contents
) {
    const auto batch = find_batch(view, id);
    const auto records = batch ? cache.find(view, id, *batch) : std::nullopt;
    JsonWriter out;
    out.open_object()
        .member("batch", id.hex())
        .amount_member("ug", allocation.micrograms)
        .amount_member("grams", allocation.grams)
        .amount_member("reserved", allocation.reserved)
        .amount_member("held", allocation.held)
        .amount_member("points", allocation.points);
    if (batch) {
        write_earning_terms(out, view, *batch);
    }
    out.name("records");
    if (!records) {
        return out.null().close_object().take();  // this node has pruned them
    }
    out.open_array();
    const RecordLinks links(view, id, *batch, records->results());
    // Only users have allocations.
    for (const std::size_t n : records->indexes_of(*UserId::from_hex(account))) {
        const ledger::Record record = records->at(n);
        if (record.is_erased()) {
            continue;
        }
        const ledger::StoredResult& result = records->results().records[n];
        out.open_object()
            .member("index", n)
            .member("outcome", name_of(static_cast<Outcome>(result.outcome)))
            .amount_member("ug", result.micrograms);
        links.write_with_later(out, n);
        if (with_contents) {
            out.name("record").raw(to_text(record));
        }
        out.close_object();
    }
    return out.close_array().close_object().take();
}

// Pages by batch, so that a page reads only the records that it shows. Released readers take every
// record for an activity, so grants appear only if the request names their batch.
Response counted_records(Context& context, const Request& request, const ledger::View& view) {
    authorize_account(request, view, "records");
    Page page(request, view);
    const std::string& account = request.path_param("account");
    if (const std::string* batch = request.parameter("batch")) {
        const auto id = CommandId::from_hex(*batch);
        if (!id) {
            throw Refused(refuse(ErrorCode::query_invalid, "batch must be 32 hexadecimal digits"));
        }
        if (const auto allocation = find_allocation(view, account, *id)) {
            // Custody alone gives no right to a record's content.
            const bool is_holder = acting_member(request, view).empty();
            page.add(counted_json(*context.records, view, account, *id, *allocation, is_holder));
        }
        return page.reply();
    }
    const auto allocations = ledger::rows_by_id<ledger::AllocationRow>(
        view,
        ledger::schema::allocations_of(account),
        CommandId::from(page.after()),
        page.limit() + 1,
        [&](const CommandId& id, const ledger::AllocationRow& allocation) {
            return allocation.grams != 0 || !find_batch(view, id)->is_grant;
        }
    );
    for (const auto& [id, allocation] : allocations) {
        if (page.wants(id.view())) {
            page.add(counted_json(*context.records, view, account, id, allocation, false));
        }
    }
    return page.reply();
}

// Caches the leaf that issued a batch and the month of its figure. Neither changes, and finding the
// month takes parsing a leaf. Thread-safe.
class IssueMonths {
public:
    struct Issue {
        LeafIndex leaf = 0;
        std::string month;
    };

    // REQUIRES: the batch was issued.
    Issue of(const ledger::View& view, Titles& titles, const CommandId& id) {
        {
            const std::scoped_lock lock(mutex_);
            if (const auto found = known_.find(id); found != known_.end()) {
                return found->second;
            }
        }
        const ledger::BatchRow batch = *find_batch(view, id);
        const auto header = ledger::header_in(*leaf_at(view, batch.leaves.front()));
        const int zone = titles.methodology(batch.methodology).utc_offset_minutes;
        Issue issue = {
            .leaf = batch.leaves.at(1), .month = cell_of(*header, batch.credit_class, zone).month
        };
        const std::scoped_lock lock(mutex_);
        if (known_.size() < batches_max) {
            known_.try_emplace(id, issue);
        }
        return issue;
    }

private:
    static constexpr std::size_t batches_max = 100'000;  // 10 MB; later ones are read each time

    std::mutex mutex_;
    std::map<CommandId, Issue> known_;
};

// The account's allocations by the month of their batches' figures. Reads no record.
Response show_earned(IssueMonths& issues, const Request& request, const ledger::View& view) {
    authorize_account(request, view, "history");
    const std::string& account = request.path_param("account");
    const auto erasure = find_erasure(view, account);
    Titles titles(view);
    const std::string* from = request.parameter("batches_from");
    if (from != nullptr && !ledger::parse_month(*from)) {
        throw Refused(
            refuse(ErrorCode::query_invalid, "batches_from must be a month such as 2026-12")
        );
    }
    JsonWriter batches;
    batches.open_array();
    Int128 pruned = 0;
    for (const ledger::LifetimeTotal& total : lifetime_of(view, account).totals) {
        pruned += total.grams;
    }
    // Months up to this one may lack allocations. A period can end a day after its submission.
    const Day last_day = horizon_of(view).time / ms_per_day + 2;
    const std::string through = pruned != 0 ? to_text(civil_from_day(last_day)).substr(0, 7) : "";
    std::map<std::string, Int128> months;
    for (const auto& [id, allocation] : find_allocations(view, account)) {
        if (allocation.grams == 0) {
            continue;
        }
        const auto [leaf, month] = issues.of(view, titles, id);
        if (!erasure || leaf > erasure->leaf) {
            (month <= through ? pruned : months[month]) += allocation.grams;
            if (from != nullptr && month >= *from && month > through) {
                batches.open_object().member("month", month).member("leaf_index", leaf);
                batches.amount_member("grams", allocation.grams).close_object();
            }
        }
    }
    JsonWriter out;
    out.open_object();
    write_objects(out, "months", months, [&](const auto& each) {
        out.member("month", each.first).amount_member("grams", each.second);
    });
    if (!through.empty()) {
        out.name("pruned").open_object().member("through", through);
        out.amount_member("grams", pruned).close_object();
    }
    if (from != nullptr) {
        out.name("batches").raw(batches.close_array().take());
    }
    write_as_of(out, view, wants_local_read(request));
    return json_reply(view, out.close_object().take());
}

std::string lot_json(const ledger::LotId& id, const ledger::Lot& lot) {
    JsonWriter out;
    out.open_object().member("programme", id.programme).member("sponsor", id.sponsor);
    write_time(out, "expires_at", id.expires_at);
    out.amount_member("available", lot.available).amount_member("pending", lot.pending_points());
    write_objects(out, "maturing", lot.pending, [&](const ledger::Maturing& part) {
        write_time(out, "available_at", part.available_at);
        out.amount_member("points", part.points);
    });
    return out.close_object().take();
}

// Sorted by programme, then in the order in which points are spent.
Response list_lots(const Request& request, const ledger::View& view) {
    authorize_account(request, view, "account");
    Page page(request, view);
    for (const auto& [id, lot] : usable_points(view, request.path_param("account")).lots) {
        Bytes sort_key = id.programme;
        sort_key.push_back('\0');
        append_u64(sort_key, static_cast<std::uint64_t>(id.expires_at));
        if (page.wants(sort_key + id.sponsor)) {
            page.add(lot_json(id, lot));
        }
    }
    return page.reply();
}

// Sorted by the time at which the hold ends.
Response list_holds(const Request& request, const ledger::View& view) {
    authorize_account(request, view, "account");
    Page page(request, view);
    for (const auto& [id, redemption] : find_holds(view, request.path_param("account"), SIZE_MAX)) {
        Bytes sort_key;
        append_u64(sort_key, static_cast<std::uint64_t>(redemption.hold_until));
        if (page.wants(sort_key + Bytes(id.view()))) {
            page.add(hold_json(id, redemption));
        }
    }
    return page.reply();
}

// What the first screen of a wallet shows, in one answer.

constexpr std::size_t home_holds_shown = 100;

// --- Points ---

// The points of the nearest day on which something happens.
struct NextPoints {
    Day on = 0;
    Amount points = 0;

    void add(Day day, Amount more) {
        if (more == 0 || (points != 0 && day > on)) {
            return;
        }
        points = points != 0 && day == on ? points + more : more;
        on = day;
    }
};

void write_next(JsonWriter& out, std::string_view name, const NextPoints& next) {
    write_object_or_null(out, name, next.points != 0, [&] {
        out.member("on", to_text(civil_from_day(next.on))).amount_member("points", next.points);
    });
}

void write_next_days(
    JsonWriter& out, const ledger::Programme& programme, const ledger::Lots& lots
) {
    NextPoints available;
    NextPoints expiring;
    for (const auto& [id, lot] : lots) {
        if (id.programme != programme.slug) {
            continue;
        }
        expiring.add(day_of(programme, id.expires_at), lot.available + lot.pending_points());
        for (const ledger::Maturing& part : lot.pending) {
            available.add(day_of(programme, part.available_at), part.points);
        }
    }
    write_next(out, "next_available", available);
    write_next(out, "next_expiring", expiring);
}

void write_home_points(JsonWriter& out, const ledger::View& view, const std::string& account) {
    const UsablePoints usable = usable_points(view, account);
    out.name("points").open_array();
    for (const auto& [slug, purse] : usable.purses) {
        const auto programme = find_programme(view, slug);
        if (!programme) {
            continue;
        }
        out.open_object().member("programme", slug);
        write_bilingual(out, "title", programme->title_zh, programme->title_en);
        out.amount_member("available", purse.available)
            .amount_member("pending", purse.pending)
            .amount_member("held", purse.held);
        if (purse.shortfall > 0) {
            out.amount_member("shortfall", purse.shortfall);
        }
        write_next_days(out, *programme, usable.lots);
        out.close_object();
    }
    out.close_array();
}

// --- Grams ---

void write_home_credits(
    JsonWriter& out, const ledger::View& view, Titles& titles, const std::string& account
) {
    Int128 grams = 0;
    write_objects(out, "credits", find_holdings(view, account), [&](const auto& each) {
        const auto& [credit_class, holding] = each;
        grams += holding.held;
        out.member("class", credit_class);
        titles.write_methodology(out, "title", part_of(credit_class, ClassPart::methodology));
        out.amount_member("held", holding.held)
            .amount_member("locked", holding.locked)
            .amount_member("frozen", holding.frozen);
    });
    out.amount_member("grams", grams);
}

// --- Reservations ---

void write_home_holds(
    JsonWriter& out, const ledger::View& view, const Titles& titles, const std::string& account
) {
    const auto holds = find_holds(view, account, home_holds_shown + 1);
    out.name("holds").open_array();
    for (std::size_t i = 0; i < holds.size() && i < home_holds_shown; ++i) {
        const auto& [id, redemption] = holds[i];
        out.open_object().member("redemption", id.hex()).member("offer", redemption.offer);
        titles.write_offer(out, "title", redemption.offer);
        out.member("programme", redemption.programme)
            .member("quantity", std::uint64_t{redemption.quantity})
            .amount_member("points", redemption.points);
        write_time(out, "hold_until", redemption.hold_until);
        const auto pickup = find_handover(view, id).pickup;
        write_text_or_null(out, "pickup_commitment", pickup ? pickup->hex() : "");
        out.close_object();
    }
    out.close_array().member("holds_more", holds.size() > home_holds_shown);
}

// --- Records that await attestation ---

// A request scans at most this many unattested batches, and this many records. The next request
// continues.
constexpr std::size_t waiting_batches_max = 1'000;
constexpr std::size_t records_read_max = 50'000;

class WaitingRides {
public:
    WaitingRides(BatchRides& rides, const ledger::View& view, Titles& titles, UserId account)
        : rides_(rides),
          view_(view),
          titles_(titles),
          account_(account) {}

    void write(JsonWriter& out) {
        auto batches = rides_.waiting().of(view_);
        bool more = batches.size() > waiting_batches_max;
        batches.resize(std::min(batches.size(), waiting_batches_max));
        out.name("waiting").open_array();
        for (const CommandId& id : batches) {
            const BatchRides::Found found = find(id);
            more = more || found == nullptr;
            const auto* rides = found ? find_rides(*found, account_) : nullptr;
            const auto batch = rides != nullptr ? find_batch(view_, id) : std::nullopt;
            if (batch && !batch->is_grant) {
                out.open_object();
                write_rides(out, titles_, id, *batch, rides);
                if (const auto correction = find_correction(view_, id)) {
                    out.member("corrects", correction->corrects.hex());
                }
                out.close_object();
            }
        }
        out.close_array().member("waiting_more", more);
    }

private:
    // Null if the batch would take more time or memory than is left.
    BatchRides::Found find(const CommandId& id) {
        // Half of the memory is for other requests, which read other batches.
        if (accounts_seen_ > rides_.accounts_max() / 2) {
            return nullptr;
        }
        BatchRides::Found found = rides_.cached(id);
        if (!found && records_read_ < records_read_max) {
            const auto batch = find_batch(view_, id);
            const auto& method = titles_.methodology(batch->methodology);
            found = rides_.read(view_, id, *batch, method.utc_offset_minutes);
            records_read_ += batch->count;
        }
        accounts_seen_ += found ? found->size() : 0;
        return found;
    }

    BatchRides& rides_;
    const ledger::View& view_;
    Titles& titles_;
    const UserId account_;
    std::size_t records_read_ = 0;
    std::size_t accounts_seen_ = 0;
};

void write_queue(
    JsonWriter& out,
    BatchRides& rides,
    const Request& request,
    const ledger::View& view,
    Titles& titles
) {
    const std::string& account = request.path_param("account");
    const auto user = UserId::from_hex(account);
    if (!may_read_account(request, view, account, "records")) {
        out.name("waiting").null().member("waiting_more", false);
    } else if (user) {
        WaitingRides(rides, view, titles, *user).write(out);
    } else {  // members have no rides
        out.name("waiting").open_array().close_array().member("waiting_more", false);
    }
}

Response show_home(Context& context, const Request& request, const ledger::View& view) {
    authorize_account(request, view, "account");
    const std::string& account = request.path_param("account");
    Titles titles(view);
    JsonWriter out;
    out.open_object().member("account", account);
    write_as_of(out, view, wants_local_read(request));
    write_home_points(out, view, account);
    write_home_credits(out, view, titles, account);
    write_home_holds(out, view, titles, account);
    write_queue(out, *context.rides, request, view, titles);
    write_account_warnings(out, view, account);
    return json_reply(view, out.close_object().take());
}

// What an account has bought, newest first.

// The index of an account's orders is not sorted by time, so a request reads all of it. Beyond this
// many orders it scans the account's history instead. If most of that is something else, a page may
// be short, and its cursor continues the scan.
constexpr std::size_t indexed_orders_max = 500;
constexpr std::size_t order_lines_max = 5'000;
constexpr std::size_t order_page_lines = 200;

// The voucher's code for the holder alone, and whether the merchant may hand the goods over.
void write_voucher_of_order(
    JsonWriter& out,
    const ledger::View& view,
    const CommandId& id,
    const ledger::Redemption& redemption,
    const ledger::Handover& handover
) {
    write_object_or_null(out, "voucher", redemption.voucher.has_value(), [&] {
        out.member("commitment", redemption.voucher->hex())
            .member("release", release_of(view, find_steps(view, id)));
        write_text_or_null(out, "sealed", handover.sealed);
        write_time_or_null(out, "used_at", handover.used_at);
    });
}

std::string order_json(
    const ledger::View& view,
    const Titles& titles,
    const CommandId& id,
    const ledger::Redemption& redemption
) {
    const ledger::Handover handover = find_handover(view, id);
    JsonWriter out;
    out.open_object().member("redemption", id.hex()).member("offer", redemption.offer);
    titles.write_offer(out, "title", redemption.offer);
    out.member("merchant", merchant_of(redemption));
    titles.write_member(out, "merchant_name", merchant_of(redemption));
    out.member("programme", redemption.programme)
        .member("quantity", std::uint64_t{redemption.quantity})
        .amount_member("points", redemption.points)
        .amount_member("confirmed", redemption.confirmed)
        .amount_member("refunded", redemption.refunded)
        .member("remaining", remaining_units(redemption))
        .member("state", name_of(redemption.state));
    write_time(out, "reserved_at", redemption.reserved_at);
    write_time(out, "hold_until", redemption.hold_until);
    write_time_or_null(out, "confirmed_at", redemption.confirmed_at);
    out.member("pickup", handover.demanded);
    write_voucher_of_order(out, view, id, redemption, handover);
    return out.close_object().take();
}

ledger::Redemptions indexed_orders(
    const ledger::View& view, const std::string& account, std::size_t limit
) {
    const auto all = [](const auto&...) { return true; };
    return redemptions_of_account(view, account, std::nullopt, limit, all);
}

// Adds those of the orders that were reserved in the leaves from `first` to `end`.
void add_newest_orders(
    Page& page, const ledger::View& view, ledger::Redemptions orders, LeafIndex first, LeafIndex end
) {
    std::map<LeafIndex, std::pair<CommandId, ledger::Redemption>> kept;
    for (auto& order : orders) {
        const LeafIndex reserved = find_steps(view, order.first).front().first;
        if (reserved >= first && reserved < end) {
            kept.emplace(reserved, std::move(order));
        }
    }
    const Titles titles(view);
    for (const auto& [leaf, order] : std::views::reverse(kept)) {
        page.add(order_json(view, titles, order.first, order.second));
        if (page.is_full()) {
            page.set_next_index(leaf);
            return;
        }
    }
}

// Adds orders whose history is erased or pruned. The ledger keeps them while they can be confirmed
// or refunded, and pruning also keeps unused vouchers.
void add_kept_orders(
    Page& page, const ledger::View& view, const std::string& account, LeafIndex first, LeafIndex end
) {
    const auto erasure = find_erasure(view, account);
    const LeafIndex erased = erasure && erasure->hidden_at != 0 ? erasure->leaf : 0;
    end = std::min(end, std::max(erased, horizon_of(view).cursor));
    if (first < end) {
        add_newest_orders(page, view, indexed_orders(view, account, SIZE_MAX), first, end);
    }
}

// Adds orders that were reserved in the leaves from `first` to `end`.
void add_orders(
    Page& page, const ledger::View& view, const std::string& account, LeafIndex first, LeafIndex end
) {
    if (auto all = indexed_orders(view, account, indexed_orders_max + 1);
        all.size() <= indexed_orders_max) {
        add_newest_orders(page, view, std::move(all), first, end);
        return;
    }
    const Titles titles(view);
    const LeafIndex oldest = std::max(first, horizon_of(view).cursor);
    for (std::size_t looked = 0; looked < order_lines_max;) {
        const auto lines = view.history(account, std::pair(end, 0U), order_page_lines);
        for (const ledger::View::HistoryLine& line : lines) {
            ++looked;
            if (line.leaf < oldest) {
                add_kept_orders(page, view, account, first, end);
                return;
            }
            if (line.leaf == end) {
                continue;  // another line of the same leaf
            }
            end = line.leaf;
            const auto leaf = leaf_at(view, end);
            const auto redemption = leaf && leaf->type == "redemption.reserve"
                                        ? find_redemption(view, leaf->id)
                                        : std::nullopt;
            if (!redemption) {
                continue;
            }
            page.add(order_json(view, titles, leaf->id, *redemption));
            if (page.is_full()) {
                page.set_next_index(end);
                return;
            }
        }
        if (lines.size() < order_page_lines) {
            add_kept_orders(page, view, account, first, end);
            return;
        }
    }
    page.set_next_index(end);
}

// The first leaf of this local day of the ledger.
LeafIndex first_leaf_of_day(const ledger::View& view, Day day) {
    const TimeS start = start_of_day(day, view.genesis().utc_offset_minutes);
    return first_leaf_since(view, start * ms_per_s);
}

Response list_orders(const Request& request, const ledger::View& view) {
    authorize_account(request, view, "account");
    Page page(request, view);
    const auto from = day_parameter(request, "from");
    const auto to = day_parameter(request, "to");
    const LeafIndex first = from ? first_leaf_of_day(view, *from) : 0;
    const LeafIndex end = to ? first_leaf_of_day(view, *to + 1) : view.head().size;
    page.set_pruned_until(pruned_until(view, request.path_param("account"), first));
    add_orders(page, view, request.path_param("account"), first, std::min(end, page.first(end)));
    return page.reply();
}

}  // namespace

void add_account_routes(Router& router, Context& context) {
    Routes routes(router, context, Access::holder);
    routes.show("getAccount", "/v1/accounts/{account}", {}, show_account);
    const auto issues = std::make_shared<IssueMonths>();
    const auto earned = [issues](const Request& request, const ledger::View& view) {
        return show_earned(*issues, request, view);
    };
    routes.show("getEarned", "/v1/accounts/{account}/earned", {"batches_from"}, earned);
    routes.list("listLots", "/v1/accounts/{account}/lots", {}, list_lots);
    routes.list("listHolds", "/v1/accounts/{account}/holds", {}, list_holds);
    routes.list(
        "listAccountRecords",
        "/v1/accounts/{account}/records",
        {"batch"},
        bound(context, counted_records)
    );
}

void add_home_routes(Router& router, Context& context) {
    Routes(router, context, Access::holder)
        .show(
            "getHome",
            "/v1/accounts/{account}/home",
            {"expand", "batches_from", "receipts_after", "known"},
            with_expansion(context, bound(context, show_home))
        );
}

void add_order_routes(Router& router, Context& context) {
    Routes(router, context, Access::holder)
        .list("listOrders", "/v1/accounts/{account}/orders", {"from", "to"}, list_orders);
}

}  // namespace tanji::api
