#include "tools/gateway/links/links.h"

#include "ledger/base/text.h"
#include "tools/gateway/core/alarms.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/links/consent.h"
#include "tools/gateway/links/sides.h"
#include "tools/gateway/office/cases.h"

#include <algorithm>
#include <array>
#include <mutex>
#include <set>
#include <vector>

namespace tanji::gateway {
namespace {

constexpr std::array link_sides = {LinkSide::provider, LinkSide::wallet};
constexpr std::size_t endings_per_page = 1'000;
constexpr TimeS endings_grace_s = 120;       // for a restart of the peer
constexpr TimeS endings_overlap_s = 86'400;  // for its clock
constexpr TimeS ended_links_kept_s = TimeS{3 * 365 + 1} * 86'400;

// Set once an operator has accepted that this database replaces a lost one.
constexpr std::string_view loss_confirmed_mark = "links.loss_confirmed";

// When the last complete comparison with the peer began. A restore takes this mark back too.
std::string compared_mark(const std::string& peer) {
    return "links.compared " + peer;
}

// `pattern` has {0} in place of the side's table.
std::string in_table(LinkSide side, std::string_view pattern) {
    return fmt::format(fmt::runtime(pattern), side == LinkSide::provider ? "links" : "user_links");
}

// The peers that have reported their endings since the last start, absence or loss.
struct PeerReports {
    std::mutex mutex;
    std::set<std::string> members;
    std::map<std::string, TimeS> silent_since;  // peers in their grace period
};

bool has_reported(Gateway& gateway, const std::string& peer) {
    auto& reports = gateway.state<PeerReports>();
    const std::scoped_lock lock(reports.mutex);
    return reports.members.contains(peer);
}

Json ending_message(const std::string& id, std::string_view reason) {
    return json_object({{"link", id}, {"reason", reason}});
}

// Applies an ending that a peer reports. A member that is its own peer has both rows.
void take_ending(Gateway& gateway, const std::string& peer, const JsonValue& ending) {
    FieldReader in(ending);
    const std::string id = in.hex("link", link_id_digits);
    const std::string reason = in.text_or("reason", "", 32);
    const TimeS erased = in.integer("erased", 0, time_s_max, 0);
    in.finish();
    if (!reason.empty()) {
        // A consent that is still on its way then creates no link.
        void_ticket(gateway.db(), id);
        for (const LinkSide side : link_sides) {
            const auto sql = in_table(side, "SELECT id FROM {0} WHERE id = $1 AND peer = $2");
            if (gateway.db().one(sql, {id, peer})) {
                end_link(gateway, side, id, reason, KnownTo::both_sides);
            }
        }
    }
    if (erased > 0) {
        forget_link(gateway, peer, id, erased);
    }
}

void alarm_lost_links(Gateway& gateway, const std::string& peer) {
    gateway.alarm(
        "links_lost",
        peer,
        tr("this gateway or that of {} has lost links, as after restoring a backup: their users "
           "must link again",
           peer)
    );
}

bool has_links_with(Gateway& gateway, const std::string& peer) {
    return std::ranges::any_of(link_sides, [&](LinkSide side) {
        return gateway.db()
            .one(in_table(side, "SELECT id FROM {0} WHERE peer = $1 LIMIT 1"), {peer})
            .has_value();
    });
}

bool lacks_link(Gateway& gateway, LinkSide side, const std::string& id) {
    return !gateway.db().one(in_table(side, "SELECT id FROM {0} WHERE id = $1"), {id});
}

// Those of a peer's live links that this side has.
std::set<std::string> known_live_links(Database& db, LinkSide side, const JsonValue& page) {
    std::vector<SqlValues> ids;
    for (const JsonValue& live : list_of(page, "live")) {
        if (const std::string id = text_of(live, "link"); from_hex(id)) {
            ids.push_back({id});
        }
    }
    std::set<std::string> known;
    const std::string sql = in_table(side, "SELECT id FROM {0} WHERE id IN ({{}})");
    for (const Row& row : run_in_bulk(db, sql, {}, ids)) {
        known.insert(row.text("id"));
    }
    return known;
}

// A link that is older than this database shows that the member had another one. Only a peer's
// first report counts, so that no peer can open a recovery at will.
void report_replaced_database(Gateway& gateway, const std::string& peer) {
    const auto known = last_restore(gateway);
    const bool is_first = !gateway.marked(compared_mark(peer)) && !has_links_with(gateway, peer);
    if (is_first && (!known || known->from != 0)) {
        database_went_back(gateway, 0, tr("it is newer than links that {} has", peer));
    }
}

// Has the peer end a live link that this side lacks, and returns whether it did. No link in the
// making is affected: an operator stores its row before the provider does, and lists it only after
// the provider's answer.
bool end_if_lost(Gateway& gateway, LinkSide side, const std::string& peer, const JsonValue& live) {
    FieldReader in(live);
    const std::string id = in.hex("link", link_id_digits);
    const TimeS changed = in.integer("changed", 0, time_s_max);
    in.finish();
    if (!lacks_link(gateway, side, id)) {
        return false;
    }
    alarm_lost_links(gateway, peer);
    // A start with an empty database, by mistake, ends nothing.
    if (changed < gateway.since() && !gateway.marked(loss_confirmed_mark)) {
        report_replaced_database(gateway, peer);
        return false;
    }
    void_ticket(gateway.db(), id);  // the backup may have it as unused
    const std::string message = fmt::format("lost {} {}", peer, id);
    gateway.outbox().forget(message);  // an earlier one that did not arrive
    gateway.outbox().queue_for_peer(
        message, peer, "end", ending_message(id, link_states().name(LinkState::lost))
    );
    return true;
}

// Applies one answer to `endings`. Returns the links that an operator has to take back.
std::vector<std::string> take_endings(
    Gateway& gateway, LinkSide side, const std::string& peer, const JsonValue& page
) {
    const bool is_operator = side == LinkSide::wallet;
    std::vector<std::string> lost;
    gateway.db().transaction([&] {
        lost.clear();
        for (const JsonValue& ending : list_of(page, "data")) {
            take_ending(gateway, peer, ending);
            const std::string id = text_of(ending, "link");
            if (is_operator && !text_of(ending, "reason").empty() &&
                lacks_link(gateway, side, id)) {
                lost.push_back(id);
            }
        }
        const std::set<std::string> known = known_live_links(gateway.db(), side, page);
        for (const JsonValue& live : list_of(page, "live")) {
            const std::string id = text_of(live, "link");
            if (!known.contains(id) && end_if_lost(gateway, side, peer, live) && is_operator) {
                lost.push_back(id);
            }
        }
    });
    return lost;
}

// One page of a side's recent endings, erasures and live links, for the peer that they concern.
Json list_endings(Gateway& gateway, const PeerCall& call) {
    FieldReader in(call.message);
    const bool is_provider = in.word("at", {"provider", "operator"}) == "provider";
    FieldReader after = in.object("after");
    const TimeS changed = after.integer("changed", 0, time_s_max, now() - endings_repeat_s);
    const std::string id = after.text_or("link", "");
    in.finish();
    const auto rows = gateway.db().all(
        in_table(
            is_provider ? LinkSide::provider : LinkSide::wallet,
            "SELECT id, since, reason, erased, changed FROM {0} WHERE peer = $1 "
            "AND (changed, id) > ($2, $3) ORDER BY changed, id LIMIT $4"
        ),
        {call.from, changed, id, endings_per_page}
    );
    std::vector<Json> endings;
    std::vector<Json> live;
    for (const Row& row : rows) {
        if (!row.is_null("reason") || !row.is_null("erased")) {
            endings.push_back(json_object(
                {{"link", row.text("id")},
                 {"reason", or_null(row.text("reason"))},
                 {"erased", row.integer("erased")}}
            ));
        }
        if (row.is_null("reason") && !row.is_null("since")) {
            live.push_back(
                json_object({{"link", row.text("id")}, {"changed", row.integer("changed")}})
            );
        }
    }
    Json next = nullptr;
    if (rows.size() == endings_per_page) {
        const Row& last = rows.back();
        next = json_object({{"changed", last.integer("changed")}, {"link", last.text("id")}});
    }
    return json_object({{"data", Json(endings)}, {"live", Json(live)}, {"next", next}});
}

// Fetches and applies one peer's endings and live links. Returns whether it got all.
bool fetch_endings(Gateway& gateway, const std::string& peer) {
    constexpr int pages_max = 100'000;
    const TimeS began = now();
    const auto mark = gateway.marked(compared_mark(peer));
    const TimeS compared = parse_int<TimeS>(mark.value_or("")).value_or(watched_since(gateway));
    const TimeS from = std::clamp<TimeS>(compared - endings_overlap_s, 0, began - endings_repeat_s);
    std::vector<std::string> lost;
    for (const LinkSide side : link_sides) {
        bool has_more = gateway.has(side == LinkSide::provider ? "rides" : "wallet");
        Json after = json_object({{"changed", from}});
        for (int pages = 0; has_more; ++pages) {
            const char* const other = side == LinkSide::provider ? "operator" : "provider";
            const Answer page = gateway.outbox().ask_peer(
                peer, "endings", json_object({{"at", other}, {"after", after}})
            );
            if (page.code() == "message_unknown" && !has_links_with(gateway, peer)) {
                break;  // a peer that only exchanges summaries
            }
            const bool is_list = page.ok() && member_of(page.json, "data").array() != nullptr;
            if (!is_list || pages == pages_max || gateway.is_stopping()) {
                return false;
            }
            std::ranges::move(
                take_endings(gateway, side, peer, page.json), std::back_inserter(lost)
            );
            after = member_of(page.json, "next");
            has_more = !member_of(page.json, "next").is_null();
        }
    }
    if (!take_back_links(gateway, peer, lost)) {
        return false;
    }
    gateway.db().transaction([&] {
        gateway.db().lock("links compared");
        if (gateway.marked(compared_mark(peer)) == mark) {  // else a loss may have reset it
            gateway.mark(compared_mark(peer), std::to_string(began));
        }
    });
    end_alarm(gateway, "endings_unknown", peer);
    auto& reports = gateway.state<PeerReports>();
    const std::scoped_lock lock(reports.mutex);
    reports.members.insert(peer);
    reports.silent_since.erase(peer);
    return true;
}

// True once for each grace period that has run out.
bool take_expired_grace(Gateway& gateway, const std::string& peer) {
    auto& reports = gateway.state<PeerReports>();
    const std::scoped_lock lock(reports.mutex);
    return reports.silent_since.contains(peer) &&
           now() - reports.silent_since.at(peer) >= endings_grace_s &&
           reports.silent_since.erase(peer) > 0;
}

// Asks the peers that have yet to answer, also after their grace period.
void fetch_missing_endings(Gateway& gateway) {
    reconcile_if_due(gateway, "links");
    for (const std::string& peer : gateway.outbox().peers()) {
        const bool is_overdue = take_expired_grace(gateway, peer);
        const bool is_reset = gateway.marked(compared_mark(peer)) == "0";
        if (!is_overdue && !is_reset && has_reported(gateway, peer)) {
            continue;
        }
        if (!fetch_endings(gateway, peer) && is_overdue && !gateway.is_stopping() &&
            gateway.node().get("/v1/members/" + peer).json.text_in("status") != "removed") {
            gateway.alarm(
                "endings_unknown", peer, tr("the gateway of {} does not report ended links", peer)
            );
        }
    }
}

// Returns the first peer with links here that has yet to answer, or nothing.
std::string fetch_all_endings(Gateway& gateway) {
    reconcile_if_due(gateway, "links");
    std::string silent;
    for (const std::string& peer : gateway.outbox().peers()) {
        if (fetch_endings(gateway, peer) || !has_links_with(gateway, peer)) {
            continue;
        }
        silent = silent.empty() && !has_reported(gateway, peer) ? peer : silent;
        auto& reports = gateway.state<PeerReports>();
        const std::scoped_lock lock(reports.mutex);
        reports.silent_since.emplace(peer, now());
    }
    return silent;
}

// It changes only this instance's memory, so the jobs of any part may run it.
void forget_peer_reports(Gateway& gateway) {
    auto& reports = gateway.state<PeerReports>();
    const std::scoped_lock lock(reports.mutex);
    reports.members.clear();
}

// After the loss of a whole database, the next comparison ends all links that it had.
void confirm_lost_database(Gateway& gateway) {
    if (const auto lost = last_restore(gateway); !lost || lost->from > 0) {
        return;
    }
    gateway.db().lock("links compared");
    gateway.mark(loss_confirmed_mark, "1");
    for (const std::string& peer : gateway.outbox().peers()) {
        gateway.mark(compared_mark(peer), "0");
    }
}

void report_lost_database(Gateway& gateway, RecoveryReport& report) {
    const auto lost = last_restore(gateway);
    if (lost && lost->from == 0 && !gateway.marked(loss_confirmed_mark)) {
        report.waiting.push_back(
            tr("this database is new. If there is a backup, restore it instead: finishing ends all "
               "earlier card links")
        );
    }
}

void add_links(Gateway& gateway, FieldReader&) {
    if (!gateway.has("rides") && !gateway.has("wallet")) {
        return;
    }
    gateway.state<PeerReports>();
    add_recovery_steps(
        gateway,
        {
            .name = "links",
            .after_restore =
                gateway.has("rides")
                    ? tr("end the card links that you ended then, and deliver a lost link's rides "
                         "once its holder has linked again")
                    : tr("ask holders to open their wallets and check their card links, and then "
                         "ask the providers to deliver those cards' rides again"),
            .on_finish = [&gateway] { confirm_lost_database(gateway); },
            .reconcile = [&gateway](const auto& /*cut*/) { forget_peer_reports(gateway); },
            .report = std::bind_front(report_lost_database, std::ref(gateway)),
        }
    );
    gateway.on_start([&gateway] {
        if (gateway.outbox().peers().empty()) {
            gateway.warn(
                tr("no card can be linked until `peers` names the gateways of the other side")
            );
        }
    });
    if (gateway.has("rides")) {
        add_provider_links(gateway);
    }
    if (gateway.has("wallet")) {
        add_operator_links(gateway);
    }
    const auto take = [&gateway](const PeerCall& call) {
        gateway.db().transaction([&] { take_ending(gateway, call.from, call.message); });
        return json_object({});
    };
    gateway.on_peer("end", "", take);
    gateway.on_peer("forget", "operator", take);
    gateway.on_peer("endings", "", [&gateway](const PeerCall& call) {
        return list_endings(gateway, call);
    });
    gateway.every_round("first_endings", [&gateway] { fetch_missing_endings(gateway); });
    gateway.daily("endings", [&gateway] { fetch_all_endings(gateway); });
    gateway.daily("old_links", [&gateway] {
        delete_old_provider_links(gateway, now() - ended_links_kept_s);
        delete_old_user_links(gateway, now() - ended_links_kept_s);
    });
}

}  // namespace

bool end_link(
    Gateway& gateway, LinkSide side, const std::string& id, std::string_view reason, KnownTo known
) {
    const bool is_provider = side == LinkSide::provider;
    const std::optional<EndedLink> link = is_provider
                                              ? end_provider_link(gateway, id, reason)
                                              : store_operator_ending(gateway.db(), id, reason);
    if (!link) {
        return false;
    }
    const std::string name = (is_provider ? "provider " : "operator ") + id;
    if (known == KnownTo::this_side) {
        gateway.outbox().queue_for_peer(
            (link->was_live ? "end " : "uncover ") + name,
            link->peer,
            "end",
            ending_message(id, reason)
        );
    }
    if (!link->was_live) {
        return false;
    }
    Json event = is_provider ? json_object({{"link", id}})
                             : user_link_event(gateway, id, link->peer, link->account);
    gateway.outbox().webhook("link.ended", name, event.add("reason", reason));
    const LinkState state = link_state_of(reason);
    if (state == LinkState::lost) {
        alarm_lost_links(gateway, link->peer);
    }
    if (!is_provider) {
        tell_holder_of_ending(gateway, id, state);
    }
    gateway.count("links_ended");
    return true;
}

bool end_link(Gateway& gateway, LinkSide side, const std::string& id, LinkState state) {
    link_states().check(LinkState::live, state);
    return end_link(gateway, side, id, link_states().name(state), KnownTo::this_side);
}

void keep_dispute(
    Gateway& gateway, const UserLink& link, const std::string& id, const Dispute& dispute
) {
    NewCase fields;
    fields.kind = "not_mine";
    fields.link = link.id;
    fields.day = dispute.day;
    fields.account = link.account;
    const std::int64_t number = open_citizen_case(gateway, id, std::move(fields), dispute.note).id;
    add_message(gateway, {.kind = "notified", .case_id = number, .peer = link.peer});
}

std::string keep_terms(Database& db, const std::string& text) {
    std::string digest = sha256(text).hex();
    db.run(
        "INSERT INTO terms (digest, wording) VALUES ($1, $2) ON CONFLICT DO NOTHING", {digest, text}
    );
    return digest;
}

void learn_endings(Gateway& gateway) {
    const std::string silent = fetch_all_endings(gateway);
    need(
        silent.empty(),
        503,
        "peer_unavailable",
        tr("rides wait until the gateway of {} has reported which links ended", silent)
    );
}

Part links_part() {
    return {.name = "links", .schema = link_schema(), .add = add_links};
}

}  // namespace tanji::gateway
