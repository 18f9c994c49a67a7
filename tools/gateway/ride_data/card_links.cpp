#include "tools/gateway/ride_data/card_links.h"

#include <set>

#include <fmt/format.h>

namespace tanji::gateway {
namespace {

constexpr std::string_view card_link_columns =
    "id, card, account, since, ended, reason, erased, covers_until, scenes";

}  // namespace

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
    std::vector<CardLink> links;
    const auto sql = fmt::format("SELECT {} FROM links WHERE account IN ({{}})", card_link_columns);
    for (const Row& row : run_in_bulk(db, sql, {}, accounts)) {
        links.emplace_back(row);
    }
    return links;
}

}  // namespace tanji::gateway
