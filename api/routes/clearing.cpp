// Routes for clearing: net positions as JSON or CSV, monthly statements with their rows, and the
// debts behind a leaf with their inclusion proofs. A debt is shown only to its two parties, their
// acquirers and the programme's owner. A programme's monthly totals are public.

#include "ledger/carbon/points/clearing.h"

#include "api/http/conditions.h"
#include "api/reports/clearing_json.h"
#include "api/routes/archived.h"
#include "api/routes/handlers.h"
#include "ledger/base/json_fields.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/carbon/points/sale.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"
#include "ledger/state/store/horizon_row.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>

namespace tanji::api {
namespace {

constexpr std::size_t parts_shown = 10'000;  // /v1/clearing/rows has all

void check_filters(const Request& request, const ledger::View& view) {
    const std::string* programme = request.parameter("programme");
    if (programme != nullptr && !find_programme(view, *programme)) {
        throw Refused(refuse(ErrorCode::query_invalid, "there is no programme {:?}", *programme));
    }
    const std::string* member = request.parameter("member");
    if (member != nullptr && !find_member(view, *member)) {
        throw Refused(refuse(ErrorCode::query_invalid, "there is no member {:?}", *member));
    }
}

std::set<std::string> owned_by(const ledger::View& view, const std::string& member) {
    std::set<std::string> slugs;
    for (const ledger::Programme& programme : find_programmes(view)) {
        if (programme.owner == member) {
            slugs.insert(programme.slug);
        }
    }
    return slugs;
}

// Selects the positions that the member may see, narrowed by the filters.
WantsPosition wants(const Request& request, const ledger::View& view, const std::string& reader) {
    return [&request,
            reader,
            settlers = std::make_shared<SettlementParties>(view),
            owned = owned_by(view, reader)](
               const std::string& of, const std::string& debtor, const std::string& creditor
           ) {
        const std::string* member = request.parameter("member");
        const auto concerns = [&](const std::string& who) {
            return debtor == who || creditor == who || settlers->of(debtor) == who ||
                   settlers->of(creditor) == who;
        };
        return (concerns(reader) || owned.contains(of)) && admits(request, "programme", of) &&
               (member == nullptr || concerns(*member));
    };
}

Response show_clearing(const Request& request, const ledger::View& view) {
    const MemberReader reader = or_refuse(authorize_member(request, view));
    check_filters(request, view);
    const bool detailed = flag_parameter(request, "detail").value_or(false);
    const auto form = or_refuse(negotiate(request, {"application/json", "text/csv"}));
    const Clearing clearing =
        read_clearing(view, wants(request, view, reader.member), detailed, parts_shown);
    log_read(request, reader, "clearing");
    if (form != "text/csv") {
        return json_reply(view, clearing_json(view, clearing, wants_local_read(request)));
    }
    Response response = json_reply(view, clearing_csv(view, clearing));
    response.content_type = "text/csv; charset=utf-8; header=present";
    // Programs that read this table know only its rows, so the header has to say it.
    if (clearing.more) {
        response.with("Tanji-More", "true");
    }
    return response;
}

// Clearing months with their rows, and the debts behind a leaf. Those who may read them are the two
// members that settle, their successors, and the owner of the programme.

constexpr std::size_t debts_per_read = 2'000;

TimeMs now_of(const Request& request, const ledger::View& view) {
    return std::max(request.received, view.head().time);
}

bool owns(const ledger::View& view, std::string_view member, std::string_view programme) {
    const auto found = find_programme(view, programme);
    return found && found->owner == member;
}

bool settles_month(
    const ledger::View& view, std::string_view member, const ledger::ClearingPair& pair
) {
    return member == pair.first || member == pair.second ||
           member == present_member(view, pair.first) ||
           member == present_member(view, pair.second);
}

// The sort key of a month in the list, which is also its cursor.
Bytes place_of(const ledger::ClearingPair& pair) {
    Bytes sort_key = pair.programme + '\0';
    append_u64(sort_key, static_cast<std::uint64_t>(pair.month));
    return sort_key + pair.first + '\0' + pair.second;
}

// The months that the caller asks for and may see.
class MonthQuery {
public:
    MonthQuery(const Request& request, const ledger::View& view, std::string reader)
        : reader_(std::move(reader)),
          month_(month_parameter(request)) {
        const auto text = [&](std::string_view name) {
            const std::string* found = request.parameter(name);
            return found != nullptr ? *found : std::string();
        };
        programme_ = text("programme");
        member_ = text("member");
        for (const ledger::Programme& programme : find_programmes(view)) {
            if (programme.owner == reader_) {
                owned_.push_back(programme.slug);
            }
        }
        if (!programme_.empty() && !find_programme(view, programme_)) {
            throw Refused(refuse(ErrorCode::query_invalid, "there is no programme {:?}", programme_)
            );
        }
        if (!member_.empty() && !find_member(view, member_) && !find_former_member(view, member_)) {
            throw Refused(refuse(ErrorCode::query_invalid, "there is no member {:?}", member_));
        }
    }

    bool has(const ledger::View& view, const ledger::ClearingPair& pair) const {
        return (programme_.empty() || programme_ == pair.programme) &&
               (member_.empty() || member_ == pair.first || member_ == pair.second) &&
               (!month_ || *month_ == pair.month) &&
               (std::ranges::count(owned_, pair.programme) > 0 || settles_month(view, reader_, pair)
               );
    }

private:
    std::string reader_;
    std::optional<ledger::Month> month_;
    std::vector<std::string> owned_;
    std::string programme_;
    std::string member_;
};

Response list_months(const Request& request, const ledger::View& view) {
    const MemberReader reader = or_refuse(authorize_member(request, view));
    const MonthQuery wanted(request, view, reader.member);
    Page page(request, view);
    log_read(request, reader, "clearing months");
    for (const auto& [pair, month] : find_clearing_months(view)) {
        if (wanted.has(view, pair) && page.wants(place_of(pair))) {
            page.add(clearing_month_json(view, pair, month, now_of(request, view)));
        }
    }
    return page.reply();
}

const std::string& required_parameter(const Request& request, std::string_view name) {
    const std::string* text = request.parameter(name);
    if (text == nullptr) {
        throw Refused(refuse(ErrorCode::query_invalid, "the parameter {} is missing", name));
    }
    return *text;
}

ledger::ClearingPair pair_of_query(const Request& request) {
    ledger::ClearingPair pair;
    pair.programme = required_parameter(request, "programme");
    pair.first = required_parameter(request, "first");
    pair.second = required_parameter(request, "second");
    required_parameter(request, "month");
    pair.month = *month_parameter(request);
    if (pair.first > pair.second) {
        std::swap(pair.first, pair.second);
    }
    return pair;
}

Response list_rows(const Request& request, const ledger::View& view) {
    const MemberReader reader = or_refuse(authorize_member(request, view));
    const ledger::ClearingPair pair = pair_of_query(request);
    if (!settles_month(view, reader.member, pair) && !owns(view, reader.member, pair.programme)) {
        throw Refused(refuse(
            ErrorCode::forbidden,
            "only {}, {} and the owner of {} may read this",
            pair.first,
            pair.second,
            pair.programme
        ));
    }
    const auto month = or_404(
        find_clearing_month(view, pair),
        "{} and {} owe each other nothing in that month",
        pair.first,
        pair.second
    );
    Page page(request, view);
    const Page::Part part = page.part_of(month.rows);
    log_read(request, reader, pair.first + "+" + pair.second);
    if (part.first < part.end) {
        const Bytes key =
            ledger::schema::clearing_month(pair.programme, pair.month, pair.first, pair.second);
        if (!view.get(ledger::schema::clearing_row(key, part.first + 1)) ||
            !view.get(ledger::schema::clearing_row(key, part.end))) {
            throw NeedsArchive(
                Archive::MonthRows{.closing = month.closing, .from = part.first, .until = part.end}
            );
        }
        for (const std::string& row :
             find_clearing_rows(view, pair, part.first + 1, part.end - part.first)) {
            page.add(clearing_row_json(view, pair, row, reader.member));
        }
    }
    return page.reply();
}

// Who may see a debt: both sides, the members that settle for them, and the programme's owner.
bool may_see(const ledger::View& view, std::string_view reader, const ledger::Debt& debt) {
    return is_responsible_for(view, reader, debt.debtor) ||
           is_responsible_for(view, reader, debt.creditor) || owns(view, reader, debt.unit);
}

// The debts of a leaf that the reader may see, each with its path to the root in the leaf. Empty if
// there are none.
std::string debts_json(
    const ledger::View& view,
    LeafIndex leaf,
    const std::vector<std::string>& texts,
    std::string_view reader
) {
    std::vector<Hash> hashes;
    for (const std::string& text : texts) {
        hashes.push_back(ledger::leaf_hash(text));
    }
    JsonWriter out;
    out.open_object()
        .member("leaf_index", leaf)
        .member("count", std::uint64_t{texts.size()})
        .name("debts")
        .open_array();
    bool any = false;
    for (std::size_t n = 0; n < texts.size(); ++n) {
        const auto debt = ledger::read_debt(texts[n]);
        if (!debt || !may_see(view, reader, *debt)) {
            continue;
        }
        any = true;
        out.open_object().member("n", std::uint64_t{n}).member("debt", texts[n]);
        write_hashes(out, "siblings", ledger::inclusion_path(hashes, n));
        out.close_object();
    }
    out.close_array().close_object();
    return any ? out.take() : std::string();
}

Response show_debts(const Request& request, const ledger::View& view) {
    const MemberReader reader = or_refuse(authorize_member(request, view));
    const LeafIndex leaf = path_number(request, "n");
    // The same answer whether there are none or the reader may not see them.
    std::string debts = debts_json(view, leaf, view.debts(leaf), reader.member);
    if (debts.empty() && leaf < horizon_of(view).cursor) {
        throw Refused(refuse(ErrorCode::pruned, "leaf {} is behind the history horizon", leaf));
    }
    if (debts.empty()) {
        throw Refused(refuse(
            ErrorCode::not_found, "leaf {} has no debts that {} may see", leaf, reader.member
        ));
    }
    log_read(request, reader, std::to_string(leaf));
    return json_reply(view, std::move(debts));
}

// Goes through many leaves, so a page can have fewer elements than its limit, or none.
Response list_debts(const Request& request, const ledger::View& view) {
    const MemberReader reader = or_refuse(authorize_member(request, view));
    Page page(request, view);
    const LeafIndex from = std::max(page.first("from", 0), horizon_of(view).cursor);
    page.set_pruned_until(horizon_of(view).time);
    log_read(request, reader, "debts");
    const auto found = view.debts_from(from, debts_per_read);
    for (const auto& [leaf, texts] : found) {
        if (page.is_full()) {
            page.set_next_index(leaf);
            return page.reply();
        }
        if (std::string debts = debts_json(view, leaf, texts, reader.member); !debts.empty()) {
            page.add(debts);
        }
    }
    if (found.size() == debts_per_read) {
        page.set_next_index(found.back().first + 1);
    }
    return page.reply();
}

Response list_programme_months(const Request& request, const ledger::View& view) {
    const std::string& slug = request.path_param("programme");
    or_404(find_programme(view, slug), "there is no programme {}", slug);
    const auto months = find_programme_months(view, slug);
    Page page(request, view);
    const Page::Part part = page.part_of(months.size());
    for (std::size_t i = part.first; i < part.end; ++i) {
        page.add(programme_month_json(months[i].first, months[i].second));
    }
    return page.reply();
}

}  // namespace

void add_clearing_routes(Router& router, Context& context) {
    Routes(router, context, Access::holder)
        .show("getClearing", "/v1/clearing", {"programme", "member", "detail"}, show_clearing);
}

void add_clearing_month_routes(Router& router, Context& context) {
    Routes routes(router, context);
    Routes own(router, context, Access::holder);
    own.list(
        "listClearingMonths", "/v1/clearing/months", {"programme", "month", "member"}, list_months
    );
    own.list(
        "listClearingRows",
        "/v1/clearing/rows",
        {"programme", "month", "first", "second"},
        list_rows
    );
    own.list("listDebts", "/v1/debts", {"from"}, list_debts);
    own.show("getDebts", "/v1/leaves/{n}/debts", {}, show_debts);
    routes.list(
        "listProgrammeMonths", "/v1/programmes/{programme}/months", {}, list_programme_months
    );
}

}  // namespace tanji::api
