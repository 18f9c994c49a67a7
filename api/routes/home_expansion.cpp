#include "api/routes/home_expansion.h"

#include "api/http/headers.h"
#include "api/json.h"
#include "api/log_json.h"
#include "api/points_json.h"
#include "api/routes/archived.h"
#include "api/routes/batches.h"
#include "api/routes/receipts.h"
#include "api/titles.h"
#include "ledger/base/crypto.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/erasure/erasure.h"

#include <algorithm>
#include <mutex>
#include <ranges>
#include <set>

namespace tanji::api {
namespace {

constexpr std::size_t expanded_receipts_max = 8;
constexpr std::size_t compared_batches_max = 4;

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

// A batch with the days of its period. The history horizon keeps the entries that state them.
struct DatedBatch {
    CommandId id;
    ledger::BatchRow row;
    int zone = 0;
    Day first_day = 0;
    Day last_day = 0;
};

class HomeExpansion {
public:
    HomeExpansion(Context& context, const Request& request, const ledger::View& view)
        : context_(context),
          request_(request),
          view_(view),
          account_(request.path_param("account")),
          receipts_after_(number_parameter(request, "receipts_after", 0, ledger::tree_size_max)) {}

    std::string json(CheapestOffers& offers) {
        const std::map<std::string_view, std::function<std::string()>> parts = {
            {"earned", [&] { return earned(); }},
            {"featured", [&] { return featured(offers); }},
            {"last_batch", [&] { return last_batch(); }},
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

    CommandId batch_issued_in(LeafIndex leaf) const {
        require_leaves(view_, leaf, leaf + 1);
        return leaf_at(view_, leaf)->effects.batch->id;
    }

    DatedBatch dated_batch(LeafIndex issue, Titles& titles) const {
        const CommandId id = batch_issued_in(issue);
        DatedBatch batch{.id = id, .row = *find_batch(view_, id)};
        batch.zone = titles.methodology(batch.row.methodology).utc_offset_minutes;
        const auto submission = leaf_at(view_, batch.row.leaves.front());
        if (const auto header = header_in(submission.value_or(ledger::Leaf{}))) {
            batch.first_day = local_day(header->period_start, batch.zone);
            batch.last_day = local_day(header->period_end - 1, batch.zone);
        }
        return batch;
    }

    // Loads the batch. Ignores excluded, revoked and replaced records, and is 0 if none is left.
    Day newest_day_in(const DatedBatch& batch) const {
        const auto records = context_.records->find(view_, batch.id, batch.row);
        const auto user = UserId::from_hex(account_);
        if (!records || !user) {
            return 0;
        }
        Day day = 0;
        for (const std::size_t n : records->indexes_of(*user)) {
            if (records->results().records[n].later == ledger::StoredResult::Later::nothing) {
                day = std::max(day, local_day(records->at(n).end - 1, batch.zone));
            }
        }
        return day;
    }

    // After a late file, the account's newest day is not in the batch that was issued last. Loads
    // no batch if their periods decide.
    CommandId batch_of_newest_day(const std::set<LeafIndex>& issues) const {
        Titles titles(view_);
        const DatedBatch last = dated_batch(*issues.rbegin(), titles);
        CommandId newest = last.id;
        Day day = last.first_day;  // a lower bound, until `last` is loaded
        std::size_t loaded = 0;
        for (const LeafIndex leaf : issues | std::views::reverse | std::views::drop(1)) {
            const DatedBatch batch = dated_batch(leaf, titles);
            if (local_day(batch.row.issued_at / ms_per_s, batch.zone) <= day ||
                loaded == compared_batches_max) {
                break;
            }
            if (batch.last_day > day && loaded == 0) {
                ++loaded;
                day = newest_day_in(last);
            }
            if (batch.last_day > day) {
                ++loaded;
                if (const Day found = newest_day_in(batch); found > day) {
                    newest = batch.id;
                    day = found;
                }
            }
        }
        return newest;
    }

    std::string last_batch() {
        const std::set<LeafIndex> issues = issues_of_newest_month();
        if (issues.empty()) {
            return "null";
        }
        last_issue_ = *issues.rbegin();
        // A correction or revocation adds a leaf to its batch, and changes the grams of its month.
        const ledger::BatchRow last = *find_batch(view_, batch_issued_in(*last_issue_));
        JsonWriter version;
        version.open_object().member(account_, monthly_grams_ + version_of(last.leaves.back()));
        Titles(view_).write_member(version, "provider_name", last.provider);
        return tagged(version.close_object().take(), [&] {
            const CommandId id = batch_of_newest_day(issues);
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
    return [&context,
            offers,
            home = std::move(home)](const Request& request, const ledger::View& view) {
        Response response = home(request, view);
        if (request.parameter("expand") == nullptr) {
            return response;
        }
        const std::string parts = HomeExpansion(context, request, view).json(*offers);
        response.body.insert(response.body.size() - 1, R"(,"expanded":)" + parts);
        return compressed(request, std::move(response));
    };
}

}  // namespace tanji::api
