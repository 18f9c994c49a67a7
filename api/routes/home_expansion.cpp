#include "api/routes/home_expansion.h"

#include "api/http/headers.h"
#include "api/routes/archived.h"
#include "api/routes/batches.h"
#include "api/routes/receipts.h"
#include "api/views/json.h"
#include "api/views/log_json.h"
#include "api/views/points_json.h"
#include "api/views/titles.h"
#include "ledger/base/crypto.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/erasure/erasure.h"

#include <algorithm>
#include <mutex>
#include <ranges>
#include <set>
#include <vector>

namespace tanji::api {
namespace {

constexpr std::size_t expanded_receipts_max = 8;
constexpr TimeS record_ahead_s = 300;  // a record can end so long after its submission

bool is_on_sale(const ledger::View& view, const ledger::Offer& offer) {
    return (!offer.limited || offer.remaining > 0) && is_open(view, offer);
}

// Scans the offers at most once for each block. Thread-safe.
class CheapestOffers {
public:
    using ByProgramme = std::map<std::string, std::pair<Amount, std::string>>;  // price and id

    ByProgramme at(const ledger::View& view) {
        const std::scoped_lock lock(mutex_);
        if (block_ != view.head().block) {
            ByProgramme found;
            find_offers(view, "", 1, [&](const std::string& id, const ledger::Offer& offer) {
                const auto best = found.find(offer.programme);
                if ((best == found.end() || offer.terms.price < best->second.first) &&
                    is_on_sale(view, offer)) {
                    found[offer.programme] = {offer.terms.price, id};
                }
                return false;
            });
            cheapest_ = std::move(found);
            block_ = view.head().block;
        }
        return cheapest_;
    }

private:
    std::mutex mutex_;
    std::optional<BlockIndex> block_;
    ByProgramme cheapest_;
};

// Bounds on the times at which the records of a batch end.
struct BatchSpan {
    LeafIndex issue = 0;
    CommandId id;
    TimeS issued_at = 0;
    TimeS first = 0;
    TimeS last = 0;
    bool is_exact = false;  // otherwise the bounds are those of its period
};

// Caches the spans of the newest batches. They name no account, and stay valid after a revocation
// or an erasure. Thread-safe.
class BatchSpans {
public:
    // Reads no record. The history horizon keeps the entry that states the period.
    BatchSpan of(const ledger::View& view, LeafIndex issue) {
        {
            const std::scoped_lock lock(mutex_);
            if (const auto found = known_.find(issue); found != known_.end()) {
                return found->second;
            }
        }
        require_leaves(view, issue, issue + 1);
        BatchSpan span = {.issue = issue, .id = leaf_at(view, issue)->effects.batch->id};
        const ledger::BatchRow batch = *find_batch(view, span.id);
        span.issued_at = batch.issued_at / ms_per_s;
        const auto submission = leaf_at(view, batch.leaves.front());
        if (const auto header = header_in(submission.value_or(ledger::Leaf{}))) {
            span.first = header->period_start;
            span.last = header->period_end;
        }
        return keep(span);
    }

    // Decodes the batch, once for all of its accounts.
    BatchSpan exact(const ledger::View& view, BatchSpan span) {
        const auto records =
            span.is_exact ? std::nullopt : view.records(*find_batch(view, span.id));
        if (!records) {
            return span;
        }
        std::swap(span.first, span.last);  // an empty span, which each record widens
        for (const ledger::Record& record : *records) {
            if (!record.is_erased()) {
                span.first = std::min(span.first, record.end);
                span.last = std::max(span.last, record.end);
            }
        }
        span.is_exact = true;
        return keep(span);
    }

private:
    static constexpr std::size_t spans_max = 50'000;  // 5 MB

    BatchSpan keep(const BatchSpan& span) {
        const std::scoped_lock lock(mutex_);
        known_[span.issue] = span;
        if (known_.size() > spans_max) {
            known_.erase(known_.begin());
        }
        return span;
    }

    std::mutex mutex_;
    std::map<LeafIndex, BatchSpan> known_;
};

// Removes the batches in which no record is newer than the oldest record of another one.
void drop_older_spans(std::vector<BatchSpan>& spans) {
    const BatchSpan latest = *std::ranges::max_element(spans, {}, &BatchSpan::first);
    std::erase_if(spans, [&](const BatchSpan& each) {
        return each.issue != latest.issue && each.last <= latest.first;
    });
}

class HomeExpansion {
public:
    HomeExpansion(Context& context, const Request& request, const ledger::View& view)
        : context_(context),
          request_(request),
          view_(view),
          account_(request.path_param("account")),
          receipts_after_(number_parameter(request, "receipts_after", 0, ledger::tree_size_max)) {}

    std::string json(CheapestOffers& offers, BatchSpans& spans) {
        const std::map<std::string_view, std::function<std::string()>> parts = {
            {"earned", [&] { return earned(); }},
            {"featured", [&] { return featured(offers); }},
            {"last_batch", [&] { return last_batch(spans); }},
            {"methodologies", [&] { return public_list("listMethodologies"); }},
            {"newest_line", [&] { return newest_line(); }},
            {"programmes", [&] { return public_list("listProgrammes"); }},
            {"receipts", [&] { return receipts(); }},
            {"schemes", [&] { return public_list("listSchemes"); }},
        };
        std::set<std::string_view> wanted;
        for (const auto word : std::views::split(*request_.parameter("expand"), ',')) {
            const std::string_view name(word.begin(), word.end());
            if (!parts.contains(name)) {
                throw Refused(refuse(ErrorCode::query_invalid, "expand has no part {:?}", name));
            }
            wanted.insert(name);
        }
        JsonWriter out;
        JsonWriter refused;
        out.open_object();
        refused.open_object();
        for (const std::string_view name : wanted) {
            try {
                const std::string part = parts.at(name)();
                out.name(name).raw(part);
            } catch (const Refused& refusal) {
                refused.member(name, name_of(refusal.error.code));
            }
        }
        return out.name("refused").raw(refused.close_object().take()).close_object().take();
    }

private:
    void charge() const {
        if (const auto paid = context_.rate_limits.charge_head(request_, true); !paid) {
            throw Refused(std::unexpected(paid.error().error()));
        }
    }

    // The body of this operation's answer to the caller. `read` replaces its handler.
    std::string ask(std::string_view operation, std::vector<Parameter> query, Read read = {})
        const {
        charge();
        read = read ? std::move(read) : context_.reads.at(operation);
        const Route route = get(operation, request_.route->pattern, {}, {});
        const auto part = std::make_shared<Request>(request_);
        part->route = &route;
        part->query = std::move(query);
        if (wants_local_read(request_)) {
            part->query.push_back({"consistency", "local"});
        }
        std::erase_if(part->fields, [](const auto& each) { return each.name != "tanji-purpose"; });
        part->reads.clear();
        part->shown.clear();
        const auto begun = std::chrono::steady_clock::now();
        Response response = read(*part, view_);
        log_answer(context_, *part, response, std::chrono::steady_clock::now() - begun);
        return std::move(response.body);
    }

    // The index alone is not enough, because a restored ledger reuses it.
    std::string version_of(LeafIndex leaf) const {
        return fmt::format("{} {}", leaf, view_.leaf_text(leaf).value_or(""));
    }

    // Leaves the value out if the caller has its tag. REQUIRES: `version` changes with the value.
    std::string tagged(const std::string& version, const std::function<std::string()>& value)
        const {
        const std::string tag = sha256(view_.head().ledger.hex() + version).hex().substr(0, 16);
        const std::string* known = request_.parameter("known");
        JsonWriter out;
        out.open_object().member("tag", tag);
        if (known == nullptr || !known->contains(tag)) {
            out.name("value").raw(value());
        }
        return out.close_object().take();
    }

    std::string public_list(std::string_view operation) const {
        const std::string page = ask(operation, {{"limit", "500"}});
        return tagged(std::string(operation) + page, [&] { return std::string(page); });
    }

    // Also fills `issues_` and `monthly_grams_`.
    const std::string& earned() {
        if (earned_.empty()) {
            const std::string* from = request_.parameter("batches_from");
            earned_ = ask("getEarned", {{"batches_from", from != nullptr ? *from : ""}});
            const JsonValue answer = parse_json(earned_).value();
            for (const JsonValue& batch : *answer.find("batches")->array()) {
                issues_[batch.text_in("month")].insert(*batch.find("leaf_index")->integer());
            }
            for (const JsonValue& month : *answer.find("months")->array()) {
                monthly_grams_ += month.text_in("grams") + ' ';
            }
        }
        return earned_;
    }

    std::set<LeafIndex> issues_of_newest_month() {
        earned();
        return issues_.empty() ? std::set<LeafIndex>() : issues_.rbegin()->second;
    }

    std::string receipts() {
        JsonWriter out;
        out.open_array();
        std::size_t count = 0;
        for (const LeafIndex leaf : issues_of_newest_month()) {
            const auto read = [&](const Request& request, const ledger::View& view) {
                authorize_account(request, view, "history");
                require_leaves(view, leaf, leaf + 1);
                auto made =
                    allocation_receipt(context_.service, *context_.pieces, view, leaf, account_);
                return json_reply(view, to_text(or_refuse(std::move(made))));
            };
            if (leaf > receipts_after_ && leaf < certified_size(view_) &&
                count < expanded_receipts_max) {
                out.raw(ask("leafReceipt", {}, read));
                ++count;
            }
        }
        return out.close_array().take();
    }

    // Loads the batch. Ignores excluded, revoked and replaced records, and is 0 if none is left.
    TimeS newest_end_in(const CommandId& id) const {
        const auto records = context_.records->find(view_, id, *find_batch(view_, id));
        const auto user = UserId::from_hex(account_);
        if (!records || !user) {
            return 0;
        }
        TimeS end = 0;
        for (const std::size_t n : records->indexes_of(*user)) {
            if (records->results().records[n].later == ledger::StoredResult::Later::nothing) {
                end = std::max(end, records->at(n).end);
            }
        }
        return end;
    }

    // After a late file, or with several providers, the account's newest ride is not in the batch
    // that was issued last. Reads the account's records only in batches whose spans overlap.
    CommandId batch_of_newest_ride(const std::set<LeafIndex>& issues, BatchSpans& known) const {
        std::vector<BatchSpan> spans;
        TimeS at_least = 0;
        for (const LeafIndex issue : issues | std::views::reverse) {
            const BatchSpan& span = spans.emplace_back(known.of(view_, issue));
            at_least = std::max(at_least, span.first);
            if (span.issued_at + record_ahead_s < at_least) {
                break;  // earlier issues have only older records
            }
        }
        drop_older_spans(spans);
        if (spans.size() > 1) {
            for (BatchSpan& span : spans) {
                span = known.exact(view_, span);
            }
            drop_older_spans(spans);
        }
        CommandId newest = spans.front().id;
        TimeS end = 0;
        for (const BatchSpan& span : spans) {
            const TimeS found = spans.size() > 1 && span.last > end ? newest_end_in(span.id) : 0;
            if (found > end) {
                newest = span.id;
                end = found;
            }
        }
        return newest;
    }

    // The rest of a frozen account's home is still shown. A copy, because this is no read.
    bool hides_rides() const {
        const auto allowed = may_read_account(Request(request_), view_, account_, "records");
        return !allowed && allowed.error().code == ErrorCode::account_frozen;
    }

    std::string last_batch(BatchSpans& spans) {
        const std::set<LeafIndex> issues = issues_of_newest_month();
        if (issues.empty() || hides_rides()) {
            return "null";
        }
        last_issue_ = *issues.rbegin();
        // A correction or revocation adds a leaf to its batch, and changes the grams of its month.
        const ledger::BatchRow last = *find_batch(view_, spans.of(view_, *last_issue_).id);
        JsonWriter version;
        version.open_object().member(account_, monthly_grams_ + version_of(last.leaves.back()));
        Titles(view_).write_member(version, "provider_name", last.provider);
        return tagged(version.close_object().take(), [&] {
            const CommandId id = batch_of_newest_ride(issues, spans);
            const ledger::BatchRow batch = *find_batch(view_, id);
            JsonWriter out;
            out.open_object().member("provider", batch.provider);
            out.member("methodology", batch.methodology);
            Titles(view_).write_member(out, "provider_name", batch.provider);
            out.name("page").raw(ask("listAccountRecords", {{"batch", id.hex()}}));
            return out.close_object().take();
        });
    }

    std::string newest_line() const {
        authorize_account(request_, view_, "history");  // the tag changes with the history
        const auto leaf = view_.newest_leaf_of(account_);
        const auto erasure = find_erasure(view_, account_);
        const std::string batches = leaf == last_issue_ ? "0" : "1";
        const std::string version = fmt::format(
            "{} {} {} {}",
            account_,
            leaf ? version_of(*leaf) : "",
            erasure ? erasure->leaf : 0,
            batches
        );
        return tagged(version, [&] {
            return ask("listHistory", {{"expand", "source"}, {"limit", "1"}, {"batches", batches}});
        });
    }

    // The offer last redeemed, else the cheapest, preferably for points that the account has
    // earned.
    std::string featured_id(CheapestOffers& offers) const {
        const JsonValue page = parse_json(ask("listOrders", {{"limit", "5"}})).value();
        const JsonValue::Array& orders = *page.find("data")->array();
        const auto last = std::ranges::find_if(orders, [](const JsonValue& order) {
            return !order.find("confirmed_at")->is_null();
        });
        charge();  // for the offers
        if (last != orders.end() && is_on_sale(view_, *find_offer(view_, last->text_in("offer")))) {
            return last->text_in("offer");
        }
        const CheapestOffers::ByProgramme cheapest = offers.at(view_);
        const auto purses = find_purses(view_, account_);
        const auto best = std::ranges::min_element(cheapest, {}, [&](const auto& each) {
            return std::pair(
                std::ranges::count(std::views::keys(purses), each.first) == 0, each.second
            );
        });
        return best != cheapest.end() ? best->second.second : "";
    }

    std::string featured(CheapestOffers& offers) const {
        const std::string id = featured_id(offers);
        if (id.empty()) {
            return "null";
        }
        const ledger::Offer offer = *find_offer(view_, id);
        JsonWriter out;
        out.open_object().name("offer").raw(offer_json(view_, id, offer));
        Titles(view_).write_member(out, "merchant_name", offer.merchant);
        return out.close_object().take();
    }

    Context& context_;
    const Request& request_;
    const ledger::View& view_;
    const std::string& account_;
    const std::optional<LeafIndex> receipts_after_;
    std::string earned_;
    std::string monthly_grams_;
    std::map<std::string, std::set<LeafIndex>> issues_;  // by month
    std::optional<LeafIndex> last_issue_;                // set by the part `last_batch`
};

}  // namespace

Read with_expansion(Context& context, Read home) {
    const auto offers = std::make_shared<CheapestOffers>();
    const auto spans = std::make_shared<BatchSpans>();
    return [&context, offers, spans, home = std::move(home)](
               const Request& request, const ledger::View& view
           ) {
        Response response = home(request, view);
        if (request.parameter("expand") == nullptr) {
            return response;
        }
        const std::string parts = HomeExpansion(context, request, view).json(*offers, *spans);
        response.body.insert(response.body.size() - 1, R"(,"expanded":)" + parts);
        return compressed(request, std::move(response));
    };
}

}  // namespace tanji::api
