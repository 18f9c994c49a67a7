// The owner of `links`: a provider's links, which decide whose rides count. A card has at most one
// live link. Each transition names the states that it leaves, so a repeated call changes nothing.
// All functions join the caller's transaction.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "tools/gateway/core/gateway.h"
#include "tools/gateway/links/link_states.h"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

struct CardLink {
    explicit CardLink(const Row& row);

    // Whether new values of a ride that ended then may be stored and sent.
    bool has_consent(TimeS end) const { return !ended || (covers_until && end <= *covers_until); }
    // The earliest end of a ride that its holder has not had erased.
    TimeS kept_since() const { return erased.value_or(0) + 1; }
    // When a renewal added the scene: 0 if the link always had it, and time_s_max if it lacks it.
    TimeS scene_since(const std::string& scene) const;

    std::string id;
    std::string peer;
    std::string card;  // its digest
    std::string hint;
    UserId account;
    LinkState state;
    std::string reason;  // the stored word for `state`
    TimeS since;
    std::optional<TimeS> ended;
    std::optional<TimeS> erased;        // rides up to then
    std::optional<TimeS> covers_until;  // of an ended link
    std::optional<TimeS> resumed;       // when it took the place of an interrupted link
    bool is_ended_by_staff;
    std::string scenes;  // such as ",,bus,ferry=1798761600,". The first scene's name is empty
};

// `where` is the SQL that follows the table's name.
std::vector<CardLink> find_card_links(
    Database& db, std::string_view where, const SqlValues& values
);
// The links that these card digests have or had.
std::multimap<std::string, CardLink> links_of_cards(
    Database& db, std::span<const std::string> digests
);
// Each row of `accounts` has one account, in hexadecimal.
std::vector<CardLink> links_of_accounts(Database& db, std::span<const SqlValues> accounts);

// The members that are the `peer` of a link. It reads one row for each.
std::vector<std::string> operators_of_links(Database& db);

struct NewCardLink {
    std::string id;
    std::string peer;
    std::string account;
    std::string card;
    std::string hint;
    std::string kind;
    std::string scenes;
    std::string terms;
    std::string consent;
    TimeS since = 0;
    std::optional<TimeS> erased;
    std::optional<TimeS> resumed = {};
};
// REQUIRES: the card has no live link.
void insert_card_link(Database& db, const NewCardLink& link);

// Prepares the ending of a live link: the rides that it will still cover, and the number of the
// member of staff who ends it. REQUIRES: the caller then ends it in a state that may_keep_cover().
void prepare_provider_ending(
    Transaction& tx,
    const std::string& id,
    std::optional<TimeS> covers_until,
    std::optional<std::int64_t> staff = std::nullopt
);
// Ends a live link, or replaces the reason of an ended one, which also ends its cover. An ended
// link that covers nothing keeps its reason, unless it was interrupted. Nothing if no row changed.
std::optional<EndedLink> store_provider_ending(
    Database& db, const std::string& id, std::string_view reason
);

// Notes an erasure up to `at` in all links of this one's card and account, because a renewal may
// have taken over its rides. Returns the links that had not noted it.
std::vector<CardLink> store_card_erasure(Database& db, const CardLink& link, TimeS at);

// Gives up to `max` of an operator's links, also ended ones, to its successor, whose next
// comparison then lists them. Returns their number.
std::int64_t reassign_card_links(
    Database& db, const std::string& former, const std::string& successor, std::int64_t max
);

// Ends the cover of a few of the links that ended before that time, and returns them.
std::vector<CardLink> end_old_covers(Database& db, TimeS ended_before);
void delete_old_card_links(Gateway& gateway, TimeS ended_before);

}  // namespace tanji::gateway
