// GET /v1/events: the change feed of api/views/events.h as a page, a long poll or server-sent
// events (SSE). A client resumes with `after` or Last-Event-ID; a position that is no longer
// retained is refused, never skipped. A stream buffers no events for a slow reader (backpressure),
// and the number of subscribers is limited. The events of one account need a credential that is
// still valid when they are sent.

#include "api/views/events.h"

#include "api/http/conditions.h"
#include "api/http/exchange.h"
#include "api/routes/handlers.h"
#include "api/routes/long_poll.h"
#include "api/routes/read_access.h"
#include "api/views/account_json.h"
#include "ledger/base/json.h"
#include "ledger/history/horizon.h"
#include "ledger/state/execution/parsed_command.h"

#include <algorithm>
#include <atomic>
#include <memory>
#include <optional>

#include <fmt/format.h>

namespace tanji::api {
namespace {

// Sends events after `after` as server-sent events, until the reader leaves or `life_ms` is over.
// REQUIRES: the context outlives the feed.
struct FeedRequest {
    RequestPtr request;
    std::optional<EventId> after;
    EventFilter filter;
    std::int64_t life_ms = 0;  // after this time, the stream ends with the event `bye`
    bool from_now = false;     // the request said after=now
};

constexpr std::size_t events_per_read = 100;
constexpr int pages_at_once = 4;
// A freeze or a change of keys has no line that would wake a long poll, so the poll looks for it.
constexpr std::int64_t warnings_every_ms = 6'000;
constexpr std::size_t piece_bytes = 128 * 1024;  // a piece may exceed this by one event

// Whether the history horizon has passed events that follow this one.
bool lacks_events_after(const ledger::View& view, const std::optional<EventId>& after) {
    return (after ? after->leaf + 1 : 0) < horizon_of(view).cursor;
}

// How long the caller may follow these events, in milliseconds. Events of one account need a read
// grant for its history, or a token with the scope `stream`.
std::int64_t may_follow(
    Context& context, const Request& request, const ledger::View& view, const std::string& account
) {
    const std::int64_t longest = context.settings.event_stream_ms;
    if (account.empty()) {
        return longest;
    }
    if (request.grant.empty() && !request.principal.is_member()) {
        throw Refused(refuse(
            ErrorCode::authentication_required,
            "the events of an account need a read grant or a member token"
        ));
    }
    if (request.grant.empty() && !request.principal.may_stream) {
        throw Refused(refuse(ErrorCode::forbidden, "the token does not have the scope `stream`"));
    }
    const TimeMs until = or_refuse(may_read_account(request, view, account, "history"));
    return std::min(longest, until - request.received);
}

bool may_still_follow(
    Context& context, const Request& request, const ledger::View& view, const std::string& account
) {
    return account.empty() || is_still_authorized(context, request, [&](const Request& repeated) {
               may_follow(context, repeated, view, account);
           });
}

// Sends events as fast as the reader takes them. Between two pieces it keeps only its position in
// the log.
class EventFeed : public Feed, public std::enable_shared_from_this<EventFeed> {
public:
    EventFeed(Context& context, FeedRequest order)
        : context_(context),
          follower_(context.standing, order.filter.account),
          order_(std::move(order)),
          begun_(steady_ms()),
          spoken_(begun_) {
        context_.observer.event_streams(context_.standing->subscribers());
    }
    ~EventFeed() override { context_.observer.event_streams(context_.standing->subscribers() - 1); }

    void end() override { ended_ = true; }

    void next(std::function<void(Piece)> then) override {
        if (ended_ || steady_ms() - begun_ >= order_.life_ms) {
            then({.text = "event: bye\ndata: {}\n\n", .last = true});
            return;
        }
        std::string text = greeting();
        text += news();
        if (text.empty() && steady_ms() - spoken_ >= context_.settings.event_comment_ms) {
            text = comment();
        }
        if (text.empty() && behind_) {
            then({});  // empty: the caller asks again, and other requests get the worker in between
            return;
        }
        if (text.empty()) {
            wait(std::move(then));
            return;
        }
        spoken_ = steady_ms();
        then({.text = std::move(text)});
    }

private:
    // Tells the browser how soon to reconnect. A stream from `now` also gets the id of its starting
    // point. Otherwise the browser would miss what happens between a break and its reconnection.
    std::string greeting() {
        if (std::exchange(greeted_, true)) {
            return {};
        }
        return order_.from_now && order_.after
                   ? fmt::format("id: {}\nretry: 1000\n\n", to_text(*order_.after))
                   : std::string("retry: 1000\n\n");
    }

    // A keep-alive comment. With a filter it also carries the current event id, because the reader
    // may not get an event for a long time. Otherwise the browser would reconnect with an id that
    // is already pruned.
    std::string comment() const {
        const bool filtered = !order_.filter.types.empty() || !order_.filter.account.empty();
        return filtered && order_.after ? fmt::format("id: {}\n:\n\n", to_text(*order_.after))
                                        : std::string(":\n\n");
    }

    std::string news() {
        const auto view = context_.service.local();
        if (lacks_events_after(*view, order_.after) ||
            !may_still_follow(context_, *order_.request, *view, order_.filter.account)) {
            ended_ = true;  // the reader learns why when it reconnects
            return {};
        }
        std::string text;
        std::size_t count = 0;
        bool caught_up = false;
        for (int i = 0; i < pages_at_once && text.size() < piece_bytes && !caught_up; ++i) {
            const EventPage page = read_events(*view, order_.after, order_.filter, events_per_read);
            for (const Event& event : page.events) {
                if (text.size() >= piece_bytes) {
                    break;
                }
                text += fmt::format(
                    "id: {}\nevent: {}\ndata: {}\n\n", to_text(event.id), event.type, event.data
                );
                order_.after = event.id;
                ++count;
            }
            if (text.size() < piece_bytes) {
                order_.after = page.next;
                caught_up = page.caught_up;
            }
        }
        behind_ = !caught_up;
        if (caught_up) {
            seen_ = view->head().size;
            text += certificate(*view);
        }
        context_.observer.events_sent(count);
        return text;
    }

    // Announces a new certificate. REQUIRES: the events of all leaves that it covers were sent.
    std::string certificate(const ledger::View& view) {
        const TreeSize size = certified_size(view);
        if (size == notified_) {
            return {};
        }
        notified_ = size;
        return order_.filter.wants_checkpoints()
                   ? fmt::format("event: {}\ndata: {}\n\n", certified_event, certified_data(view))
                   : std::string();
    }

    void wait(std::function<void(Piece)> then) {
        const std::int64_t now = steady_ms();
        const std::int64_t quiet = spoken_ + context_.settings.event_comment_ms - now;
        const std::int64_t left = begun_ + order_.life_ms - now;
        const auto ready = [self = shared_from_this()] {
            const LedgerPosition::Current position = self->follower_.now(self->context_.service);
            return self->ended_ || position.size > self->seen_ ||
                   (position.certified > self->notified_ && self->order_.filter.wants_checkpoints()
                   );
        };
        const auto ms =
            static_cast<std::uint32_t>(std::max<std::int64_t>(1, std::min(quiet, left)));
        context_.waiting.wait(ms, ready, [then = std::move(then)] { then({}); });
    }

    Context& context_;
    LedgerPosition::Subscription follower_;
    FeedRequest order_;
    std::int64_t begun_;
    std::int64_t spoken_;  // when the last piece was sent
    bool greeted_ = false;
    bool behind_ = false;  // there are leaves that were not read yet
    std::atomic<bool> ended_ = false;
    std::atomic<TreeSize> seen_ = 0;      // all leaves below this were handled
    std::atomic<TreeSize> notified_ = 0;  // size of the last announced certificate
};

std::shared_ptr<Feed> make_event_feed(Context& context, FeedRequest order) {
    return std::make_shared<EventFeed>(context, std::move(order));
}

// Parsing the request, and long polling.

constexpr std::string_view stream_type = "text/event-stream";

std::set<std::string, std::less<>> read_types(const Request& request) {
    std::set<std::string, std::less<>> types;
    const std::string* text = request.parameter("types");
    std::string_view rest = text != nullptr ? std::string_view(*text) : std::string_view();
    while (text != nullptr) {
        const auto comma = std::min(rest.find(','), rest.size());
        const std::string_view type = rest.substr(0, comma);
        if (!is_event_type(type)) {
            throw Refused(refuse(ErrorCode::query_invalid, "{:?} is not an event type", type));
        }
        types.emplace(type);
        if (comma == rest.size()) {
            break;
        }
        rest.remove_prefix(comma + 1);
    }
    return types;
}

// The last event id that a reconnecting browser sends, or null if it has seen no event yet.
const std::string* last_event_id(const Request& request) {
    const std::string* last = request.field("last-event-id");
    return last != nullptr && !last->empty() ? last : nullptr;
}

// Whether the request asks only for events from now on.
bool begins_now(const Request& request) {
    const std::string* after = request.parameter("after");
    return after != nullptr && *after == "now" && last_event_id(request) == nullptr;
}

// The event after which to continue.
std::optional<EventId> read_after(const Request& request, const ledger::View& view) {
    if (begins_now(request)) {
        return before_leaf(view.head().size);
    }
    const std::string* last = last_event_id(request);
    const std::string* text = last != nullptr ? last : request.parameter("after");
    if (text == nullptr) {
        return std::nullopt;
    }
    const auto id = parse_event_id(*text);
    if (!id) {
        throw Refused(refuse(
            ErrorCode::query_invalid,
            "{:?} is neither an event id, such as 5.0, nor the word now",
            *text
        ));
    }
    return id;
}

// Refuses positions whose events this node no longer keeps. Without a position, starts at the
// oldest event that it keeps.
std::optional<EventId> resume_position(
    const ledger::View& view, const std::optional<EventId>& after, std::uint64_t retained
) {
    const TreeSize size = view.head().size;
    const LeafIndex oldest = std::max(horizon_of(view).cursor, size - std::min(size, retained));
    if (oldest == 0) {
        return after;
    }
    if (!after) {
        return before_leaf(oldest);
    }
    if (after->leaf + 1 < oldest) {
        throw Refused(refuse(
            ErrorCode::pruned,
            "this node keeps events from leaf {} on; the tiles of the log contain earlier leaves",
            oldest
        ));
    }
    return after;
}

struct EventQuery {
    EventFilter filter;
    std::optional<EventId> after;
    std::size_t limit = 0;
    std::int64_t wait_ms = 0;
    std::int64_t life_ms = 0;
    bool stream = false;
    bool from_now = false;
};

EventQuery read_order(Context& context, const Request& request, const ledger::View& view) {
    auto types = read_types(request);
    const auto after = read_after(request, view);
    const std::size_t limit = or_refuse(page_limit(request));
    const auto wait = number_parameter(request, "wait", 0, 30);
    const bool checkpoints = flag_parameter(request, "checkpoints").value_or(true);
    const bool stream =
        or_refuse(negotiate(request, {"application/json", stream_type})) == stream_type;
    if (stream && (request.parameter("limit") != nullptr || wait)) {
        throw Refused(refuse(ErrorCode::query_invalid, "a stream does not allow limit or wait"));
    }
    const std::string* named = request.parameter("account");
    const std::string account = named != nullptr ? *named : std::string();
    const std::int64_t life_ms = may_follow(context, request, view, account);
    return {
        .filter = {.types = std::move(types), .account = account, .checkpoints = checkpoints},
        .after = resume_position(view, after, context.settings.event_retention_leaves),
        .limit = limit,
        .wait_ms = static_cast<std::int64_t>(wait.value_or(0)) * 1000,
        .life_ms = life_ms,
        .stream = stream,
        .from_now = begins_now(request),
    };
}

Response page_reply(
    const ledger::View& view,
    const EventPage& page,
    const std::string& certificate,
    bool is_changed = false
) {
    JsonWriter out;
    out.open_object().name("events").open_array();
    for (const Event& event : page.events) {
        out.raw(event.data);
    }
    if (!certificate.empty()) {
        out.raw(certificate);
    }
    out.close_array().name("next");
    if (page.next) {
        out.string(to_text(*page.next));
    } else {
        out.null();
    }
    if (is_changed) {
        out.member("changed", true);
    }
    return json_reply(view, out.member("caught_up", page.caught_up).close_object().take());
}

// Answers with a page, at once or as soon as there is an event for it.
class EventPoll : public std::enable_shared_from_this<EventPoll> {
public:
    EventPoll(
        Context& context, RequestPtr request, Respond respond, EventQuery order, TreeSize certified
    )
        : context_(context),
          follower_(context.standing, order.filter.account),
          request_(std::move(request)),
          respond_(std::move(respond)),
          order_(std::move(order)),
          until_(steady_ms() + order_.wait_ms),
          certified_(certified) {}

    void long_poll(const ledger::View& view) {
        const EventPage page = read_events(view, order_.after, order_.filter, order_.limit);
        const bool is_changed = has_waited_ && warnings_in(view) != warnings_;
        if (has_waited_ && (is_changed || !page.events.empty()) &&
            !may_still_follow(context_, *request_, view, order_.filter.account)) {
            // The reader learns why from its next request.
            const EventPage nothing = {.events = {}, .next = order_.after, .caught_up = false};
            respond_(page_reply(view, nothing, {}));
            return;
        }
        const bool newly = page.caught_up && certified_size(view) != certified_ &&
                           order_.filter.wants_checkpoints();
        const std::int64_t left = until_ - steady_ms();
        const bool waits = page.events.empty() && page.caught_up && !newly && !is_changed &&
                           left > 0 && !context_.service.is_draining() && !follower_.is_cancelled();
        if (!waits) {
            context_.observer.events_sent(page.events.size());
            respond_(
                page_reply(view, page, newly ? certified_data(view) : std::string(), is_changed)
            );
            return;
        }
        if (!std::exchange(has_waited_, true)) {
            warnings_ = warnings_in(view);
            respond_.park(follower_.canceller());
        }
        order_.after = page.next;
        wait_beyond(view.head().size);
    }

private:
    // Empty if the poll follows no account.
    std::string warnings_in(const ledger::View& view) const {
        if (order_.filter.account.empty()) {
            return {};
        }
        JsonWriter out;
        write_account_warnings(out.open_object(), view, order_.filter.account);
        return out.close_object().take();
    }

    void wait_beyond(TreeSize size) {
        const auto ready = [self = shared_from_this(), size] {
            const LedgerPosition::Current position = self->follower_.now(self->context_.service);
            return position.draining || self->follower_.is_cancelled() || position.size > size ||
                   (position.certified > self->certified_ && self->order_.filter.wants_checkpoints()
                   );
        };
        const auto resume = [self = shared_from_this(), size, ready] {
            const auto view = self->context_.service.local();
            if (ready() || steady_ms() >= self->until_ ||
                self->warnings_in(*view) != self->warnings_) {
                self->long_poll(*view);
            } else {
                self->wait_beyond(size);
            }
        };
        LongPoller::ChangeCounter changes;
        if (!order_.filter.account.empty() && !order_.filter.wants_checkpoints()) {
            changes = [&context = context_] {
                return context.standing->account_changes(context.service);
            };
        }
        const auto ms = std::clamp<std::int64_t>(until_ - steady_ms(), 1, warnings_every_ms);
        context_.waiting.wait(static_cast<std::uint32_t>(ms), ready, resume, std::move(changes));
    }

    Context& context_;
    LedgerPosition::Subscription follower_;
    RequestPtr request_;
    Respond respond_;
    EventQuery order_;
    std::int64_t until_;
    TreeSize certified_;
    bool has_waited_ = false;
    std::string warnings_;  // when the wait began
};

Response stream_reply(
    Context& context, const RequestPtr& request, const ledger::View& view, EventQuery order
) {
    Response response;
    response.content_type = stream_type;
    add_position(response, view);
    response.with("Cache-Control", "no-store").with("X-Accel-Buffering", "no");
    response.close = true;
    response.feed = make_event_feed(
        context,
        {.request = request,
         .after = order.after,
         .filter = std::move(order.filter),
         .life_ms = order.life_ms,
         .from_now = order.from_now}
    );
    return response;
}

void poll_events(
    Context& context, const RequestPtr& request, const Respond& respond, const ledger::View& view
) {
    EventQuery order = read_order(context, *request, view);
    const bool stays = order.stream || order.wait_ms > 0;
    if (stays && context.standing->subscribers() >= context.settings.limits.streams) {
        throw Refused(refuse(
            ErrorCode::overloaded,
            "too many clients follow the events of this node: try again later, or use another node"
        ));
    }
    if (order.stream) {
        respond(stream_reply(context, request, view, std::move(order)));
        return;
    }
    const auto poll = std::make_shared<EventPoll>(
        context, request, respond, std::move(order), certified_size(view)
    );
    poll->long_poll(view);
}

// Public streams start from this node's state without asking the leader, unless the request demands
// more. So a browser can reconnect while no leader is known; missing leaves follow later.
bool begins_here(const Request& request) {
    const auto form = negotiate(request, {"application/json", stream_type});
    return form && *form == stream_type && request.parameter("account") == nullptr &&
           request.parameter("consistency") == nullptr &&
           request.field("tanji-min-index") == nullptr;
}

Handler list_events(Context& context) {
    return [&context](RequestPtr request, Respond respond) {
        if (begins_here(*request)) {
            poll_events(context, request, respond, *context.service.local());
            return;
        }
        open_view(context, request, respond, [&context, request, respond](const ViewPtr& view) {
            poll_events(context, request, respond, *view);
        });
    };
}

}  // namespace

void add_event_routes(Router& router, Context& context) {
    Routes(router, context)
        .add(
            "listEvents",
            "/v1/events",
            {"after", "types", "account", "checkpoints", "limit", "wait", "consistency"},
            list_events(context)
        );
}

}  // namespace tanji::api
