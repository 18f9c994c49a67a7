#include "tools/gateway/links/user_links.h"

#include <fmt/format.h>

namespace tanji::gateway {
namespace {

constexpr std::string_view user_link_columns =
    "id, peer, account, kind, hint, terms, since, erased, ended, reason";

std::vector<UserLink> read_user_links(const std::vector<Row>& rows) {
    std::vector<UserLink> links;
    links.reserve(rows.size());
    for (const Row& row : rows) {
        links.push_back({
            .id = row.text("id"),
            .peer = row.text("peer"),
            .account = row.text("account"),
            .kind = row.text("kind"),
            .hint = row.text("hint"),
            .terms = row.text("terms"),
            .since = row.optional_integer("since"),
            .erased = row.optional_integer("erased"),
            .ended = row.optional_integer("ended"),
            .state = link_state_of(row.text("reason")),
            .reason = row.text("reason"),
        });
    }
    return links;
}

std::vector<UserLink> update_user_links(
    Database& db, std::string_view update, const SqlValues& values
) {
    return read_user_links(db.all(fmt::format("{} RETURNING {}", update, user_link_columns), values)
    );
}

}  // namespace

std::vector<UserLink> find_user_links(
    Database& db, std::string_view where, const SqlValues& values
) {
    const std::string sql = fmt::format("SELECT {} FROM user_links {}", user_link_columns, where);
    return read_user_links(db.all(sql, values));
}

std::optional<UserLink> find_user_link(
    Database& db, std::string_view where, const SqlValues& values
) {
    const std::vector<UserLink> links = find_user_links(db, where, values);
    return links.empty() ? std::nullopt : std::optional(links.front());
}

bool insert_user_link(Database& db, const UserLink& link, const std::string& consent) {
    const std::int64_t added = db.run(
        "INSERT INTO user_links (id, peer, account, kind, hint, terms, since, erased, consent)"
        " VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) ON CONFLICT DO NOTHING",
        {link.id,
         link.peer,
         link.account,
         link.kind,
         link.hint,
         link.terms,
         link.since,
         link.erased,
         consent}
    );
    return added > 0;
}

bool insert_inherited_link(Database& db, const UserLink& link, const std::string& consent) {
    if (!insert_user_link(db, link, consent)) {
        return false;
    }
    db.run(
        "UPDATE user_links SET ended = $2, reason = NULLIF($3, ''), changed = $4 WHERE id = $1",
        {link.id, link.ended, link.reason, now()}
    );
    return true;
}

std::optional<UserLink> accept_user_link(Database& db, const std::string& id, TimeS since) {
    const std::vector<UserLink> accepted = update_user_links(
        db, "UPDATE user_links SET since = $2, changed = $3 WHERE id = $1", {id, since, now()}
    );
    if (accepted.empty()) {
        return std::nullopt;
    }
    const UserLink& link = accepted.front();
    db.run(
        "UPDATE user_links SET reason = 'renewed' WHERE account = $1 AND peer = $2 AND hint = $3"
        " AND kind = $4 AND reason IN ('lost', 'account_unknown')",
        {link.account, link.peer, link.hint, link.kind}
    );
    return link;
}

void delete_refused_link(Database& db, const std::string& id) {
    db.run("DELETE FROM user_links WHERE id = $1 AND since IS NULL", {id});
}

std::optional<EndedLink> store_operator_ending(
    Database& db, const std::string& id, std::string_view reason
) {
    auto link = db.one(
        "UPDATE user_links SET ended = $2, changed = $2, reason = $3"
        " WHERE id = $1 AND ended IS NULL RETURNING peer, account",
        {id, now(), reason}
    );
    const bool was_live = link.has_value();
    if (!was_live && !may_keep_cover(link_state_of(reason))) {
        link = db.one(
            "UPDATE user_links SET changed = $2, reason = $3"
            " WHERE id = $1 AND (reason IN ('provider', 'replaced')"
            " OR (reason IN ('lost', 'account_unknown')"
            " AND $3 IN ('user', 'renewed'))) RETURNING peer, account",
            {id, now(), reason}
        );
    }
    if (!link) {
        return std::nullopt;
    }
    return EndedLink{link->text("peer"), link->text("account"), was_live};
}

std::vector<UserLink> store_account_erasure(Database& db, std::string_view account, TimeS at) {
    return update_user_links(
        db,
        "UPDATE user_links SET erased = $2, changed = $3 WHERE account = $1"
        " AND COALESCE(erased, 0) < $2",
        {account, at, now()}
    );
}

void delete_old_user_links(Gateway& gateway, TimeS ended_before) {
    gateway.delete_in_pages(
        "DELETE FROM user_links WHERE id IN"
        " (SELECT id FROM user_links WHERE ended < $1 LIMIT 1000)",
        ended_before
    );
}

}  // namespace tanji::gateway
