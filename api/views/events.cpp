#include "api/views/events.h"

#include "api/views/account_json.h"
#include "api/views/json.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/log/leaf.h"
#include "ledger/log/note.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <charconv>
#include <map>

#include <fmt/format.h>

namespace tanji::api {
namespace {

using ledger::Leaf;

constexpr std::uint32_t k_max = 65'535;
constexpr std::size_t leaves_looked_at_max = 1'000;
constexpr std::size_t lines_step = 100;

// Entries that no command leaves, and signed checkpoints.
constexpr auto other_types = std::to_array<std::string_view>({
    "activity.lapse",
    "backlog.book",
    "checkpoint.certified",
    "ledger.genesis",
    "membership.abandon",
    "membership.change",
    "points.expire",
    "points.mature",
    "proposal.expire",
    "redemption.expire",
});

template <typename Number>
std::optional<Number> parse_number(std::string_view text, Number max) {
    Number value = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), value);
    const bool whole = read.ec == std::errc() && read.ptr == text.data() + text.size();
    const bool plain = !text.empty() && (text.size() == 1 || text.front() != '0');
    return whole && plain && value <= max ? std::optional(value) : std::nullopt;
}

// The ids of the redemptions or batches that a sweep changed. Empty for every other leaf.
std::vector<std::string> objects_of(const Leaf& leaf) {
    std::vector<std::string> objects;
    const JsonValue* list = leaf.public_part.find("objects");
    if (leaf.leaf_class != ledger::LeafClass::system || list == nullptr || !list->array()) {
        return objects;
    }
    for (const JsonValue& object : *list->array()) {
        assert(object.string() != nullptr);
        objects.push_back(*object.string());
    }
    return objects;
}

// A leaf and what its events need. For one account, also that account's lines.
struct LeafWithLines {
    LeafIndex index = 0;
    Leaf leaf;
    std::vector<std::string> objects;
    std::vector<ledger::View::HistoryLine> lines;  // the account's lines, newest first

    std::uint32_t last() const {
        return objects.empty() ? 0 : static_cast<std::uint32_t>(objects.size() - 1);
    }
};

std::optional<LeafWithLines> load_leaf(const ledger::View& view, LeafIndex index) {
    const auto text = view.leaf_text(index);
    auto leaf = text ? ledger::read_leaf(*text) : Result<Leaf>();
    if (!text || !leaf) {
        return std::nullopt;
    }
    LeafWithLines loaded{.index = index, .leaf = std::move(*leaf), .objects = {}, .lines = {}};
    loaded.objects = objects_of(loaded.leaf);
    return loaded;
}

bool concerns(
    const ledger::View& view,
    const LeafWithLines& loaded,
    std::uint32_t k,
    const std::string& account
) {
    if (account.empty() || loaded.objects.empty()) {
        return true;
    }
    const auto id = CommandId::from_hex(loaded.objects.at(k));
    const auto redemption = id ? find_redemption(view, *id) : std::nullopt;
    return redemption && redemption->account.text() == account;
}

void write_lines(JsonWriter& out, const LeafWithLines& loaded, const std::string& account) {
    out.name("lines").open_array();
    for (auto line = loaded.lines.rbegin(); line != loaded.lines.rend(); ++line) {
        if (const auto read = ledger::read_line(line->text)) {
            out.open_object();
            write_line(out, *read, account, line->balance);
            out.close_object();
        }
    }
    out.close_array();
}

// The public part of a sealed leaf, otherwise null. The objects of a sweep have events of their
// own, and the genesis has its own route. A refused command can contain any beneficiary, so that
// name is left out.
void write_public(JsonWriter& out, const Leaf& leaf) {
    out.name("public");
    const JsonValue::Object* members = leaf.public_part.object();
    if (leaf.leaf_class != ledger::LeafClass::sealed || members == nullptr) {
        out.null();
        return;
    }
    out.open_object();
    for (const JsonMember& member : *members) {
        const bool hidden = !leaf.applied && member.name == "beneficiary";
        out.name(member.name).raw(hidden ? "null" : to_canonical_text(member.value));
    }
    out.close_object();
}

// `effects` belong to the whole leaf. They stand only in its first event, so that clients do not
// count them twice. The same holds for the account's lines.
std::string data_of(
    const LeafWithLines& loaded, std::uint32_t k, bool with_lines, const std::string& account
) {
    const Leaf& leaf = loaded.leaf;
    JsonWriter out;
    out.open_object()
        .member("id", to_text(EventId{.leaf = loaded.index, .k = k}))
        .member("type", leaf.type)
        .member("leaf_index", loaded.index)
        .member("index", leaf.block);
    write_time(out, "time", leaf.time);
    write_text_or_null(out, "command", leaf.id.is_zero() ? "" : leaf.id.hex());
    out.member("outcome", leaf.applied ? "applied" : "refused");
    write_text_or_null(out, "code", leaf.code.value_or(""));
    write_text_or_null(out, "object", loaded.objects.empty() ? "" : loaded.objects.at(k));
    write_public(out, leaf);
    out.name("effects");
    if (k == 0) {
        ledger::write(out, leaf.effects);
    } else {
        out.null();
    }
    if (with_lines) {
        write_lines(out, loaded, account);
    }
    return out.close_object().take();
}

// Adds events to a page, leaf by leaf, until it is full.
class EventPageBuilder {
public:
    EventPageBuilder(
        const ledger::View& view,
        const std::optional<EventId>& after,
        const EventFilter& filter,
        std::size_t limit
    )
        : view_(view),
          after_(after),
          filter_(filter),
          limit_(limit) {
        page_.next = after;
    }

    // Returns false if the page is full.
    bool add(const LeafWithLines& loaded) {
        bool first = true;
        for (std::uint32_t k = 0; k <= loaded.last(); ++k) {
            const EventId id{.leaf = loaded.index, .k = k};
            const bool wanted =
                filter_.wants(loaded.leaf.type) && concerns(view_, loaded, k, filter_.account);
            const bool with_lines = wanted && first && !filter_.account.empty();
            first = first && !wanted;
            if (after_ && id <= *after_) {
                continue;
            }
            if (wanted && page_.events.size() == limit_) {
                return false;
            }
            if (wanted) {
                page_.events.push_back({
                    .id = id,
                    .type = loaded.leaf.type,
                    .data = data_of(loaded, k, with_lines, filter_.account),
                });
            }
            page_.next = id;
        }
        return true;
    }

    // Continues the page at `leaf`. REQUIRES: no earlier leaf has further events for this filter.
    void pass(LeafIndex leaf) {
        page_.next = std::max(page_.next, std::optional(before_leaf(leaf)));
    }

    EventPage take() { return std::move(page_); }

private:
    const ledger::View& view_;
    std::optional<EventId> after_;
    const EventFilter& filter_;
    std::size_t limit_;
    EventPage page_;
};

using Lines = std::map<LeafIndex, std::vector<ledger::View::HistoryLine>>;

// The leaves of first ≤ leaf < end that changed the account, with its lines. Nothing if their
// number, rounded down to a multiple of `lines_step`, is above `max`. It counts them by their keys,
// so it reads no line of another leaf.
std::optional<Lines> lines_between(
    const ledger::View& view,
    const std::string& account,
    LeafIndex first,
    LeafIndex end,
    std::size_t max
) {
    std::size_t count = 0;
    const auto fits = [&] { return count - count % lines_step <= max; };
    const Bytes from = ledger::schema::history(account, first, 0);
    view.scan(from, ledger::schema::history(account, end, 0), [&](ByteView, ByteView) {
        ++count;
        return fits();
    });
    if (!fits()) {
        return std::nullopt;
    }
    Lines found;
    if (count == 0) {
        return found;
    }
    for (ledger::View::HistoryLine& line : view.history(account, std::pair(end, 0U), count)) {
        if (line.leaf >= first) {  // a leaf that is being pruned has keys, but no lines
            found[line.leaf].push_back(std::move(line));
        }
    }
    return found;
}

EventPage account_events(
    const ledger::View& view,
    const std::optional<EventId>& after,
    const EventFilter& filter,
    std::size_t limit
) {
    const LeafIndex first = after ? after->leaf : 0;
    LeafIndex end = view.head().size;
    auto lines = lines_between(view, filter.account, first, end, 4 * limit);
    while (!lines && end > first + 1) {
        end = first + (end - first) / 2;
        lines = lines_between(view, filter.account, first, end, 4 * limit);
    }
    if (!lines) {  // a single leaf has more lines than that
        lines = lines_between(view, filter.account, first, end, SIZE_MAX);
    }
    const auto row = find_account(view, filter.account);
    if (row && first <= row->leaf && row->leaf < end) {
        lines->try_emplace(row->leaf);
    }
    EventPageBuilder maker(view, after, filter, limit);
    for (auto& [index, of_leaf] : *lines) {
        auto loaded = load_leaf(view, index);
        if (!loaded) {
            continue;
        }
        loaded->lines = std::move(of_leaf);
        if (!maker.add(*loaded)) {
            EventPage page = maker.take();
            page.caught_up = false;
            return page;
        }
    }
    maker.pass(end);
    EventPage page = maker.take();
    page.caught_up = end == view.head().size;
    return page;
}

EventPage public_events(
    const ledger::View& view,
    const std::optional<EventId>& after,
    const EventFilter& filter,
    std::size_t limit
) {
    const LeafIndex first = after ? after->leaf : 0;
    const LeafIndex end = std::min(view.head().size, first + leaves_looked_at_max);
    EventPageBuilder maker(view, after, filter, limit);
    for (LeafIndex index = first; index < end; ++index) {
        const auto loaded = load_leaf(view, index);
        if (loaded && !maker.add(*loaded)) {
            EventPage page = maker.take();
            page.caught_up = false;
            return page;
        }
    }
    EventPage page = maker.take();
    page.caught_up = end == view.head().size;
    return page;
}

}  // namespace

std::string to_text(const EventId& id) {
    return fmt::format("{}.{}", id.leaf, id.k);
}

std::optional<EventId> parse_event_id(std::string_view text) {
    const auto dot = text.find('.');
    if (dot == std::string_view::npos) {
        return std::nullopt;
    }
    const auto leaf = parse_number<LeafIndex>(text.substr(0, dot), ledger::tree_size_max);
    const auto k = parse_number<std::uint32_t>(text.substr(dot + 1), k_max);
    return leaf && k ? std::optional(EventId{.leaf = *leaf, .k = *k}) : std::nullopt;
}

EventId before_leaf(LeafIndex leaf) {
    assert(leaf > 0);
    return {.leaf = leaf - 1, .k = k_max};
}

bool is_event_type(std::string_view type) {
    return std::ranges::binary_search(ledger::command_types(), type) ||
           std::ranges::binary_search(other_types, type);
}

std::string certified_data(const ledger::View& view) {
    const auto& certificate = view.certificate();
    JsonWriter out;
    out.open_object().name("id").null().member("type", certified_event);
    return out.member("size", certificate ? certificate->size : 0).close_object().take();
}

EventPage read_events(
    const ledger::View& view,
    const std::optional<EventId>& after,
    const EventFilter& filter,
    std::size_t limit
) {
    assert(limit > 0);
    if (after && *after >= before_leaf(view.head().size)) {
        return {.events = {}, .next = after, .caught_up = true};
    }
    return filter.account.empty() ? public_events(view, after, filter, limit)
                                  : account_events(view, after, filter, limit);
}

}  // namespace tanji::api
