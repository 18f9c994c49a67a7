// The ledger's change feed: events in log order, read page by page from an event id on. They are
// derived only from stored leaves, so every node sends the same events with the same ids, also
// after a restart, and a client can resume at any node. api/routes/events.cpp delivers them.

#pragma once

#include "ledger/view.h"

#include <compare>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

// `<leaf>.<k>`. The leaf of a command has one event. The leaf of a sweep has one for each object,
// with k from 0.
struct EventId {
    LeafIndex leaf = 0;
    std::uint32_t k = 0;

    auto operator<=>(const EventId&) const = default;
};
std::string to_text(const EventId& id);
std::optional<EventId> parse_event_id(std::string_view text);

struct Event {
    EventId id;
    std::string type;
    std::string data;  // JSON
};

// The only event type without a leaf.
inline constexpr std::string_view certified_event = "checkpoint.certified";
bool is_event_type(std::string_view type);
// The data of that event for the newest certificate: {"id":null,"type","size"}.
std::string certified_data(const ledger::View& view);

struct EventFilter {
    std::set<std::string, std::less<>> types;  // empty: all
    // empty: events of all accounts, with public fields only
    std::string account;
    bool checkpoints = true;  // false: no certified_event, whatever `types` says

    bool wants(std::string_view type) const { return types.empty() || types.contains(type); }
    bool wants_checkpoints() const { return checkpoints && wants(certified_event); }
};

struct EventPage {
    std::vector<Event> events;
    std::optional<EventId> next;  // where the next page continues
    bool caught_up = true;        // no further events exist yet
};

// Up to `limit` events after `after`, or from the first leaf on. A call reads a limited number of
// leaves, so a page may be empty although more events follow. REQUIRES: limit > 0.
EventPage read_events(
    const ledger::View& view,
    const std::optional<EventId>& after,
    const EventFilter& filter,
    std::size_t limit
);

// An id just before the first event of that leaf. REQUIRES: leaf > 0.
EventId before_leaf(LeafIndex leaf);

}  // namespace tanji::api
