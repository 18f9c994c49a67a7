// A provider's links, as far as they decide whose rides count.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "tools/gateway/core/database.h"

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

struct CardLink {
    explicit CardLink(const Row& row)
        : id(row.text("id")),
          card(row.text("card")),
          account(UserId::from_hex(row.text("account")).value_or(UserId())),
          since(row.integer("since")),
          ended(row.is_null("ended") ? std::nullopt : std::optional(row.integer("ended"))),
          is_renewed(row.text("reason") == "renewed"),
          erased(row.integer("erased")),
          covers_until(row.integer("covers_until")),
          scenes(row.is_null("scenes") ? ",," : row.text("scenes")) {}

    // Whether new values of a ride that ended then may be stored and sent.
    bool has_consent(TimeS end) const { return !ended || end <= covers_until; }
    // When a renewal added the scene: 0 if the link always had it, and time_s_max if it lacks it.
    TimeS scene_since(const std::string& scene) const {
        const std::size_t added = scenes.find(',' + scene + '=');
        if (added == std::string::npos) {
            return scenes.contains(',' + scene + ',') ? 0 : time_s_max;
        }
        const std::size_t first = added + scene.size() + 2;
        return parse_amount(scenes.substr(first, scenes.find(',', first) - first))
            .value_or(time_s_max);
    }

    std::string id;
    std::string card;  // its digest
    UserId account;
    TimeS since;
    std::optional<TimeS> ended;
    bool is_renewed;     // a later link of the same card and account continues it
    TimeS erased;        // rides up to then
    TimeS covers_until;  // of an ended link
    std::string scenes;  // such as ",,bus,ferry=1798761600,". The first scene's name is empty
};

// The links that these card digests have or had.
std::multimap<std::string, CardLink> links_of_cards(
    Database& db, std::span<const std::string> digests
);
// Each row of `accounts` has one account, in hexadecimal.
std::vector<CardLink> links_of_accounts(Database& db, std::span<const SqlValues> accounts);

}  // namespace tanji::gateway
