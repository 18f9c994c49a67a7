#include "tools/gateway/links/card_links.h"

#include "ledger/base/amount.h"

#include <set>

#include <fmt/format.h>

namespace tanji::gateway {
namespace {

constexpr std::string_view card_link_columns =
    "id, peer, card, hint, account, reason, since, ended, erased, covers_until, ended_by_staff,"
    " scenes, resumed";

std::vector<CardLink> update_card_links(
    Database& db, std::string_view update, const SqlValues& values
) {
    const auto rows = db.all(fmt::format("{} RETURNING {}", update, card_link_columns), values);
    return {rows.begin(), rows.end()};
}

}  // namespace

CardLink::CardLink(const Row& row)
    : id(row.text("id")),
      peer(row.text("peer")),
      card(row.text("card")),
      hint(row.text("hint")),
      account(UserId::from_hex(row.text("account")).value_or(UserId())),
      state(link_state_of(row.text("reason"))),
      reason(row.text("reason")),
      since(row.integer("since")),
      ended(row.optional_integer("ended")),
      erased(row.optional_integer("erased")),
      covers_until(row.optional_integer("covers_until")),
      resumed(row.optional_integer("resumed")),
      is_ended_by_staff(!row.is_null("ended_by_staff")),
      scenes(row.optional_text("scenes").value_or(",,")) {}

TimeS CardLink::scene_since(const std::string& scene) const {
    const std::size_t added = scenes.find(',' + scene + '=');
    if (added == std::string::npos) {
        return scenes.contains(',' + scene + ',') ? 0 : time_s_max;
    }
    const std::size_t first = added + scene.size() + 2;
    return parse_amount(scenes.substr(first, scenes.find(',', first) - first)).value_or(time_s_max);
}

std::vector<CardLink> find_card_links(
    Database& db, std::string_view where, const SqlValues& values
) {
    const auto rows =
        db.all(fmt::format("SELECT {} FROM links {}", card_link_columns, where), values);
    return {rows.begin(), rows.end()};
}

std::multimap<std::string, CardLink> links_of_cards(
    Database& db, std::span<const std::string> digests
) {
    std::vector<SqlValues> cards;
    for (const std::string& digest : std::set(digests.begin(), digests.end())) {
        cards.push_back({digest});
    }
    std::multimap<std::string, CardLink> links;
    const auto sql = fmt::format("SELECT {} FROM links WHERE card IN ({{}})", card_link_columns);
    for (const Row& row : run_in_bulk(db, sql, {}, cards)) {
        links.emplace(row.text("card"), row);
    }
    return links;
}

std::vector<CardLink> links_of_accounts(Database& db, std::span<const SqlValues> accounts) {
    const auto sql = fmt::format("SELECT {} FROM links WHERE account IN ({{}})", card_link_columns);
    const std::vector<Row> rows = run_in_bulk(db, sql, {}, accounts);
    return {rows.begin(), rows.end()};
}

std::vector<std::string> operators_of_links(Database& db) {
    constexpr std::string_view next =
        "SELECT peer FROM links WHERE peer > $1 ORDER BY peer LIMIT 1";
    std::vector<std::string> operators;
    for (auto row = db.one(next, {""}); row; row = db.one(next, {operators.back()})) {
        operators.push_back(row->text("peer"));
    }
    return operators;
}

void insert_card_link(Database& db, const NewCardLink& link) {
    db.run(
        "INSERT INTO links (id, peer, account, card, hint, since, terms, consent, changed, kind,"
        " scenes, erased, resumed) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)",
        {link.id,
         link.peer,
         link.account,
         link.card,
         link.hint,
         link.since,
         link.terms,
         link.consent,
         now(),
         link.kind,
         link.scenes,
         link.erased,
         link.resumed}
    );
}

void prepare_provider_ending(
    Transaction& tx,
    const std::string& id,
    std::optional<TimeS> covers_until,
    std::optional<std::int64_t> staff
) {
    tx.run(
        "UPDATE links SET covers_until = $2, ended_by_staff = $3 WHERE id = $1 AND ended IS NULL",
        {id, covers_until, staff}
    );
}

std::optional<EndedLink> store_provider_ending(
    Database& db, const std::string& id, std::string_view reason
) {
    auto link = db.one(
        "UPDATE links SET ended = $2, changed = $2, reason = $3"
        " WHERE id = $1 AND ended IS NULL RETURNING peer, account",
        {id, now(), reason}
    );
    const bool was_live = link.has_value();
    if (!was_live && !may_keep_cover(link_state_of(reason))) {
        link = db.one(
            "UPDATE links SET changed = $2, reason = $3, covers_until = NULL"
            " WHERE id = $1 AND (covers_until IS NOT NULL OR (reason IN ('lost', 'account_unknown')"
            " AND $3 IN ('user', 'renewed'))) RETURNING peer, account",
            {id, now(), reason}
        );
    }
    if (!link) {
        return std::nullopt;
    }
    return EndedLink{link->text("peer"), link->text("account"), was_live};
}

std::vector<CardLink> store_card_erasure(Database& db, const CardLink& link, TimeS at) {
    return update_card_links(
        db,
        "UPDATE links SET erased = $3, since = CASE WHEN since > $3 THEN since ELSE $3 + 1 END,"
        " covers_until = CASE WHEN covers_until > $3 THEN covers_until END"
        " WHERE card = $1 AND account = $2 AND COALESCE(erased, 0) < $3",
        {link.card, link.account.hex(), at}
    );
}

std::int64_t reassign_card_links(
    Database& db, const std::string& former, const std::string& successor, std::int64_t max
) {
    return db.run(
        "UPDATE links SET peer = $2, changed = $3"
        " WHERE id IN (SELECT id FROM links WHERE peer = $1 LIMIT $4)",
        {former, successor, now(), max}
    );
}

std::vector<CardLink> end_old_covers(Database& db, TimeS ended_before) {
    return update_card_links(
        db,
        "UPDATE links SET covers_until = NULL WHERE id IN"
        " (SELECT id FROM links WHERE covers_until IS NOT NULL AND ended < $1 LIMIT 5)",
        {ended_before}
    );
}

void delete_old_card_links(Gateway& gateway, TimeS ended_before) {
    gateway.delete_in_pages(
        "DELETE FROM links WHERE id IN (SELECT id FROM links WHERE ended < $1 LIMIT 1000)",
        ended_before
    );
}

}  // namespace tanji::gateway
