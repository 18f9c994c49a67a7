// GET /v1/accounts/{account}/history: an account's postings, newest first, each with the balance
// after it and, on request, its source. The work of a request is bounded, so a filtered page may be
// short although its cursor continues.

#include "api/routes/batches.h"
#include "api/routes/handlers.h"
#include "api/routes/read_access.h"
#include "api/routes/receipts.h"
#include "api/routes/revocations.h"
#include "api/views/account_json.h"
#include "api/views/json.h"
#include "api/views/log_json.h"
#include "api/views/titles.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/log/batch.h"
#include "ledger/log/leaf.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/receipt/verification.h"
#include "ledger/view.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace tanji::api {
namespace {

// Says where a line in the history of an account came from: a ride, an offer, a certificate, …
class LineSources {
public:
    LineSources(const Request& request, const ledger::View& view, Context& context);

    // Writes the field `source` for a line of this leaf.
    void write(JsonWriter& out, const ledger::Leaf& leaf, const ledger::Line& line);

    // Whether it has read so many records that the page should end here.
    bool is_over_read_budget() const;

private:
    bool may_load(const CommandId& id, const ledger::BatchRow& batch);
    void write_batch(JsonWriter& out, const ledger::Leaf& leaf, const ledger::BatchRow& batch);
    void write_grant(
        JsonWriter& out, const ledger::Leaf& leaf, const ledger::BatchRow& batch, Amount points
    );
    bool reads_reasons_in(const ledger::BatchRow& batch);
    void write_granted(JsonWriter& out, const ledger::Leaf& leaf, const ledger::BatchRow& batch);
    bool is_revoked_by(const ledger::Leaf& leaf, const ledger::BatchRow& batch, std::size_t record)
        const;
    bool shows_reasons();
    std::optional<AccountRides> rides_in(
        const CommandId& id, const ledger::BatchRow& batch, const UserId& user
    );
    void write_redemption(JsonWriter& out, const ledger::Leaf& leaf) const;
    std::optional<CommandId> redemption_of(const ledger::Leaf& leaf) const;

    const Request& request_;
    const ledger::View& view_;
    Context& context_;
    const std::string& account_;
    Titles titles_;
    const std::optional<std::uint64_t> batches_max_;
    std::set<CommandId> loaded_;
    std::size_t records_read_ = 0;
    std::size_t read_for_reasons_ = 0;
    std::optional<CommandId> last_batch_;  // neighbouring lines share it
    std::optional<AccountRides> last_rides_;
    std::uint64_t last_counted_ = 0;  // of those rides, how many counted at the verdict
    std::optional<bool> shows_reasons_;
};

constexpr std::size_t records_per_page_max = 1'000'000;
constexpr std::size_t records_for_reasons_max = 20'000;

// What each type of leaf does to an account. Clients choose their words and pictures by it.
constexpr auto source_kinds = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"account.close", "closing"},
    {"activity.attest", "ride"},
    {"activity.revoke", "correction"},
    {"credit.assign", "transfer"},
    {"credit.cancel", "cancellation"},
    {"credit.retire", "certificate"},
    {"credit.transfer", "transfer"},
    {"points.expire", "expiry"},
    {"points.mature", "maturity"},
    {"redemption.confirm", "offer"},
    {"redemption.expire", "offer"},
    {"redemption.refund", "refund"},
    {"redemption.release", "offer"},
    {"redemption.reserve", "offer"},
});

// For lines that no methodology and no offer gives a title.
struct KindTitle {
    std::string_view kind;
    std::string_view zh;
    std::string_view en;
};
constexpr auto kind_titles = std::to_array<KindTitle>({
    {"cancellation", "减排量被撤销", "Credits were cancelled"},
    {"certificate", "注销", "Retired"},
    {"closing", "申请注销账号", "Closure requested"},
    {"expiry", "积分到期", "Points expired"},
    {"maturity", "积分到账", "Points became available"},
    {"other", "其他", "Other"},
    {"transfer", "转移", "Transfer"},
});

std::string_view kind_of(const ledger::Leaf& leaf) {
    if (leaf.effects.replaced) {
        return "correction";
    }
    const auto* found =
        std::ranges::find(source_kinds, leaf.type, &decltype(source_kinds)::value_type::first);
    return found != source_kinds.end() ? found->second : "other";
}

LineSources::LineSources(const Request& request, const ledger::View& view, Context& context)
    : request_(request),
      view_(view),
      context_(context),
      account_(request.path_param("account")),
      titles_(view),
      batches_max_(number_parameter(request, "batches", 0, 500)) {}

// Applies the parameter `batches`. A small batch of grants costs no more than the row of its line,
// so only 0 excludes it.
bool LineSources::may_load(const CommandId& id, const ledger::BatchRow& batch) {
    if (!batches_max_ || (batch.is_grant && batch.count <= ledger::entries_per_row)) {
        return batches_max_ != 0U;
    }
    if (loaded_.size() < *batches_max_) {
        loaded_.insert(id);
    }
    return loaded_.contains(id);
}

bool LineSources::is_over_read_budget() const {
    return records_read_ >= records_per_page_max;
}

void LineSources::write(JsonWriter& out, const ledger::Leaf& leaf, const ledger::Line& line) {
    const std::string_view kind = kind_of(leaf);
    const bool has_batch = leaf.effects.batch && (kind == "ride" || kind == "correction");
    const auto batch = has_batch ? find_batch(view_, leaf.effects.batch->id) : std::nullopt;
    if (batch && batch->is_grant) {
        write_grant(out, leaf, *batch, line.amount);
        return;
    }
    out.name("source").open_object().member("kind", kind);
    if (batch) {
        write_batch(out, leaf, *batch);
    } else if (kind == "offer" || kind == "refund") {
        write_redemption(out, leaf);
    } else if (kind == "certificate") {
        out.member("retirement", leaf.id.hex());
    }
    const auto* title = std::ranges::find(kind_titles, kind, &KindTitle::kind);
    if (title != kind_titles.end()) {
        write_bilingual(out, "title", title->zh, title->en);
    }
    out.close_object();
}

void LineSources::write_batch(
    JsonWriter& out, const ledger::Leaf& leaf, const ledger::BatchRow& batch
) {
    const CommandId& id = leaf.effects.batch->id;
    // Corrections and revocations are rare, and the holder must learn which day they concern.
    const bool is_issue = kind_of(leaf) == "ride";
    if (is_issue ? !may_load(id, batch) : batches_max_ == 0U) {
        write_rides(out, titles_, id, batch, nullptr);
        if (const auto grams = allocated_grams(view_, batch.leaves.at(1), leaf, account_)) {
            out.amount_member("grams", *grams);
        }
        const auto submission = leaf_at(view_, batch.leaves.front());
        if (const auto header = ledger::header_in(submission.value_or(ledger::Leaf{}))) {
            write_time(out, "period_end", header->period_end * ms_per_s);
        }
        return;
    }
    const auto user = UserId::from_hex(account_);
    if (user && id != last_batch_) {
        last_batch_ = id;
        last_rides_ = rides_in(id, batch, *user);
    }
    write_rides(out, titles_, id, batch, last_rides_ ? &*last_rides_ : nullptr);
    if (last_rides_) {
        out.member("counted", last_counted_);
    }
}

// A source with a `batch` means rides, and wallets show the title of any other. So a
// grant has the kind `other`, and its details in an object of their own.
void LineSources::write_grant(
    JsonWriter& out, const ledger::Leaf& leaf, const ledger::BatchRow& batch, Amount points
) {
    const bool revokes = leaf.type == "activity.revoke";
    out.name("source").open_object().member("kind", "other");
    if (revokes) {
        write_bilingual(out, "title", "赠送积分已扣回", "Bonus taken back");
    } else {
        write_bilingual(out, "title", "赠送积分", "Bonus points");
    }
    out.name("grant").open_object().member("batch", leaf.effects.batch->id.hex());
    out.member("grantor", batch.provider);
    titles_.write_member(out, "grantor_name", batch.provider);
    // An issue has one line for each account. A revocation can have several, and is rare.
    if (revokes || (may_load(leaf.effects.batch->id, batch) && reads_reasons_in(batch))) {
        write_granted(out, leaf, batch);
    } else {
        out.amount_member("points", points).name("reasons").open_array().close_array();
    }
    out.close_object().close_object();
}

// A reason costs its whole batch, so a page has those of small batches and of its first large ones.
bool LineSources::reads_reasons_in(const ledger::BatchRow& batch) {
    const bool is_large = batch.count > ledger::entries_per_row;
    if (!shows_reasons() || (is_large && read_for_reasons_ >= records_for_reasons_max)) {
        return false;
    }
    read_for_reasons_ += is_large ? batch.count : 0;
    return true;
}

// Writes `points` and `reasons` of the account's grants that the leaf issues or revokes.
void LineSources::write_granted(
    JsonWriter& out, const ledger::Leaf& leaf, const ledger::BatchRow& batch
) {
    const CommandId& id = leaf.effects.batch->id;
    const auto user = UserId::from_hex(account_);
    const auto records =
        user && may_load(id, batch) ? context_.records->find(view_, id, batch) : std::nullopt;
    if (!records) {
        out.name("points").null().name("reasons").open_array().close_array();
        return;
    }
    records_read_ += batch.count;
    const Titles::Method& method = titles_.methodology(batch.methodology);
    const bool revokes = leaf.type == "activity.revoke";
    Int128 points = 0;
    std::set<std::string> reasons;
    for (const std::size_t n : records->indexes_of(*user)) {
        const ledger::StoredResult& result = records->results().records[n];
        const bool was_issued =
            result.micrograms > 0 && result.later != ledger::StoredResult::Later::excluded;
        if (!was_issued || (revokes && !is_revoked_by(leaf, batch, n))) {
            continue;
        }
        points += result.micrograms;
        const ledger::Record record = records->at(n);
        if (method.reason_key < record.keys.size() && shows_reasons()) {
            reasons.insert(method.reasons.at(record.keys[method.reason_key]));
        }
    }
    out.amount_member("points", points);
    write_texts(out, "reasons", std::vector(reasons.begin(), reasons.end()));
}

// A revocation of the whole batch names no records, and leaves out those of earlier revocations.
bool LineSources::is_revoked_by(
    const ledger::Leaf& leaf, const ledger::BatchRow& batch, std::size_t record
) const {
    const CommandId& id = leaf.effects.batch->id;
    const bool names_all = ledger::removes_record(leaf, id, batch.count);  // beyond every range
    if (!names_all) {
        return ledger::removes_record(leaf, id, record);
    }
    for (const LeafIndex index : std::span(batch.leaves).subspan(first_revocation)) {
        const auto revocation = leaf_at(view_, index);
        if (revocation && ledger::removes_record(*revocation, id, record)) {
            return revocation->id == leaf.id;
        }
    }
    return false;
}

// A reason is part of a record's content, to which custody alone gives no right.
bool LineSources::shows_reasons() {
    if (!shows_reasons_) {
        shows_reasons_ = acting_member(request_, view_).empty() &&
                         may_read_account(request_, view_, account_, "records").has_value();
    }
    return *shows_reasons_;
}

// Adds nothing to BatchRides: a city has far more attested batches than fit into it.
std::optional<AccountRides> LineSources::rides_in(
    const CommandId& id, const ledger::BatchRow& batch, const UserId& user
) {
    records_read_ += batch.count;
    const int zone = titles_.methodology(batch.methodology).utc_offset_minutes;
    const auto records = context_.records->find(view_, id, batch);
    if (!records) {
        return std::nullopt;
    }
    last_counted_ = 0;
    for (const std::size_t n : records->indexes_of(user)) {
        const ledger::StoredResult& result = records->results().records[n];
        const auto outcome = static_cast<Outcome>(result.outcome);
        const bool counts = outcome == Outcome::counted || outcome == Outcome::cut;
        last_counted_ += counts && result.later != ledger::StoredResult::Later::excluded ? 1U : 0U;
    }
    return read_rides(*records, user, zone);
}

void LineSources::write_redemption(JsonWriter& out, const ledger::Leaf& leaf) const {
    const auto id = redemption_of(leaf);
    const auto redemption = id ? find_redemption(view_, *id) : std::nullopt;
    if (!redemption) {
        return;
    }
    out.member("redemption", id->hex()).member("offer", redemption->offer);
    titles_.write_offer(out, "title", redemption->offer);
    out.member("merchant", merchant_of(*redemption));
    titles_.write_member(out, "merchant_name", merchant_of(*redemption));
    out.member("quantity", std::uint64_t{redemption->quantity});
}

std::optional<CommandId> LineSources::redemption_of(const ledger::Leaf& leaf) const {
    if (leaf.effects.redemption) {
        return leaf.effects.redemption->id;
    }
    // Many reservations can end in one leaf. If several of them are this account's, its line is
    // their sum.
    const JsonValue* objects = leaf.public_part.find("objects");
    std::optional<CommandId> found;
    if (objects == nullptr || objects->array() == nullptr) {
        return found;
    }
    for (const JsonValue& object : *objects->array()) {
        const auto id = CommandId::from_hex(*object.string());
        const auto redemption = id ? find_redemption(view_, *id) : std::nullopt;
        if (!redemption || redemption->account.text() != account_) {
            continue;
        }
        if (found) {
            return std::nullopt;
        }
        found = id;
    }
    return found;
}

// A leaf, and the number of a line in it.
using HistoryPosition = std::pair<LeafIndex, std::uint32_t>;

// The most lines that a request reads.
constexpr std::size_t lines_looked_at_max = 5'000;
constexpr std::size_t history_page_lines = 500;

struct Filter {
    LeafIndex first = 0;  // the first leaf at or after `from`
    LeafIndex end = 0;    // the first leaf at or after `to`
    const std::string* type = nullptr;
};

// One line and the leaf that it belongs to.
struct LineWithLeaf {
    ledger::View::HistoryLine position;
    ledger::Line line;
    ledger::Leaf leaf;
};

Filter read_filter(const Request& request, const ledger::View& view) {
    const auto latest = static_cast<std::uint64_t>(time_ms_max);
    const auto from = number_parameter(request, "from", 0, latest);
    const auto to = number_parameter(request, "to", 0, latest);
    const auto at = [&](std::uint64_t time) {
        return first_leaf_since(view, static_cast<TimeMs>(time));
    };
    return {
        .first = from ? at(*from) : 0,
        .end = to ? at(*to) : view.head().size,
        .type = request.parameter("type"),
    };
}

// `sources` is null unless the caller asked for them.
std::string line_json(
    const ledger::View& view,
    const LineWithLeaf& entry,
    const std::string& account,
    LineSources* sources
) {
    const ledger::Leaf& leaf = entry.leaf;
    JsonWriter out;
    out.open_object().member("leaf_index", entry.position.leaf);
    write_text_or_null(out, "command", leaf.id.is_zero() ? "" : leaf.id.hex());
    out.member("type", leaf.type);
    write_time(out, "time", leaf.time);
    write_line(out, entry.line, account, entry.position.balance);
    const auto custodian =
        takes_from_holder(leaf.type) ? signed_for_holder(view, leaf) : std::nullopt;
    if (custodian) {
        out.member("signed_for_holder", *custodian);
    }
    if (sources != nullptr) {
        sources->write(out, leaf, entry.line);
    }
    return out.close_object().take();
}

// Completes lines with their leaves. It parses a leaf only once for all of its lines.
class LineReader {
public:
    LineReader(const Request& request, const ledger::View& view) : request_(request), view_(view) {}

    // The line and its leaf, or nothing if the filter excludes it.
    std::optional<LineWithLeaf> complete(const ledger::View::HistoryLine& position) {
        auto line = ledger::read_line(position.text);
        if (!line || !admits(request_, "unit", line->unit)) {
            return std::nullopt;
        }
        if (at_ != position.leaf) {
            leaf_ = leaf_at(view_, position.leaf);
            at_ = position.leaf;
        }
        if (!leaf_ || !admits(request_, "type", leaf_->type)) {
            return std::nullopt;
        }
        return LineWithLeaf{.position = position, .line = std::move(*line), .leaf = *leaf_};
    }

private:
    const Request& request_;
    const ledger::View& view_;
    std::optional<LeafIndex> at_;
    std::optional<ledger::Leaf> leaf_;
};

// Moves `before` past at most `max` lines whose leaves have another type, and returns their number.
// It parses nothing, and loads no row of lines.
std::size_t skip_other_types(
    const ledger::View& view,
    const std::string& account,
    const Filter& filter,
    HistoryPosition& before,
    std::size_t max
) {
    const std::string wanted = fmt::format(R"("type":"{}")", *filter.type);  // canonical
    const std::size_t prefix = ledger::schema::history_of(account).size();
    std::size_t skipped = 0;
    view.scan_reverse(
        ledger::schema::history(account, std::min(filter.first, before.first), 0),
        ledger::schema::history(account, before.first, before.second),
        [&](ByteView key, ByteView) {
            const LeafIndex leaf = read_u64(key.substr(prefix));
            const bool is_new_leaf = skipped == 0 || leaf != before.first;
            if (is_new_leaf && view.leaf_text(leaf).value_or("").contains(wanted)) {
                return false;
            }
            before = {leaf, read_u32(key.substr(prefix + sizeof leaf))};
            return ++skipped < max;
        }
    );
    return skipped;
}

// Adds lines to the page, from `before` backwards. Returns where the next page continues, if there
// may be more.
std::optional<HistoryPosition> read_lines(
    Page& page,
    LineReader reader,
    const ledger::View& view,
    const std::string& account,
    const Filter& filter,
    HistoryPosition before,
    LineSources* sources
) {
    for (std::size_t looked = 0; looked < lines_looked_at_max;) {
        if (filter.type != nullptr) {
            looked += skip_other_types(view, account, filter, before, lines_looked_at_max - looked);
        }
        if (looked == lines_looked_at_max) {
            break;
        }
        // One page at first, and twice as much each time that `unit` leaves it short.
        const std::size_t more = std::max(page.limit(), filter.type != nullptr ? 0 : looked);
        const std::size_t wanted =
            std::min({more, history_page_lines, lines_looked_at_max - looked});
        const auto places = view.history(account, before, wanted);
        for (const ledger::View::HistoryLine& position : places) {
            if (position.leaf < filter.first) {
                return std::nullopt;
            }
            ++looked;
            before = {position.leaf, position.line};
            if (const auto entry = reader.complete(position)) {
                page.add(line_json(view, *entry, account, sources));
            }
            if (page.is_full() || (sources != nullptr && sources->is_over_read_budget())) {
                return before;
            }
        }
        if (places.size() < wanted) {
            return std::nullopt;
        }
    }
    return before;
}

bool wants_sources(const Request& request) {
    const std::string* expand = request.parameter("expand");
    if (expand != nullptr && *expand != "source") {
        throw Refused(refuse(ErrorCode::query_invalid, "expand must be source, not {:?}", *expand));
    }
    return expand != nullptr;
}

Response list_history(Context& context, const Request& request, const ledger::View& view) {
    authorize_account(request, view, "history");
    Page page(request, view);
    const bool with_sources = wants_sources(request);
    const Filter filter = read_filter(request, view);
    HistoryPosition before = {filter.end, 0};
    if (const ByteView last = page.after(); last.size() == 12) {
        before = std::min(before, HistoryPosition{read_u64(last), read_u32(last.substr(8))});
    }
    const std::string& account = request.path_param("account");
    if (filter.type == nullptr ||
        *filter.type != "credit.retire") {  // retirements are never pruned
        page.set_pruned_until(pruned_until(view, account, filter.first));
    }
    LineSources sources(request, view, context);
    const auto next = read_lines(
        page,
        LineReader(request, view),
        view,
        account,
        filter,
        before,
        with_sources ? &sources : nullptr
    );
    if (next) {
        Bytes last;
        append_u64(last, next->first);
        append_u32(last, next->second);
        page.set_next_key(last);
    }
    return page.reply();
}

}  // namespace

void add_history_routes(Router& router, Context& context) {
    Routes(router, context, Access::holder)
        .list(
            "listHistory",
            "/v1/accounts/{account}/history",
            {"from", "to", "type", "unit", "expand", "batches"},
            bound(context, list_history)
        );
}

}  // namespace tanji::api
