#include "api/server/session.h"

#include "api/http/chunks.h"
#include "api/http/connection.h"
#include "api/http/framing.h"
#include "api/http/problem.h"

#include <algorithm>
#include <array>
#include <exception>
#include <optional>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/http/status.hpp>

namespace tanji::api {

namespace asio = boost::asio;

namespace {

// Holds one of admission control's slots for requests in flight, and gives it back when destroyed.
// That also happens when a coroutine is destroyed before its end. With a null pointer it holds
// nothing. Any thread may give it back.
class RequestSlot {
public:
    explicit RequestSlot(AdmissionControl* admission_control)
        : admission_control_(admission_control) {}
    RequestSlot(const RequestSlot&) = delete;
    RequestSlot& operator=(const RequestSlot&) = delete;
    ~RequestSlot() { release(); }

    // Also takes a slot for an upload, unless it has one. False if none is free. REQUIRES: no other
    // thread knows this object yet.
    bool add_upload(UploadKind kind) {
        AdmissionControl* admission_control = admission_control_;
        if (admission_control != nullptr && !upload_ && admission_control->enter(kind)) {
            upload_ = kind;
        }
        return admission_control == nullptr || upload_;
    }

    void release() {
        if (AdmissionControl* admission_control = admission_control_.exchange(nullptr)) {
            admission_control->leave();
            if (upload_) {
                admission_control->leave(*upload_);
            }
        }
    }

private:
    std::atomic<AdmissionControl*> admission_control_;
    std::optional<UploadKind> upload_;
};

// Runs `work` on a worker thread, then continues on `executor`.
boost::asio::awaitable<void> on_worker(
    boost::asio::any_io_executor executor,
    SessionEnvironment& environment,
    std::function<void()> work
);

void run(
    SessionEnvironment& environment, const Route& route, const RequestPtr& request, Respond respond
) {
    auto work = [&route, request, respond = std::move(respond), &observer = environment.observer] {
        try {
            route.handler(request, respond);
        } catch (const std::exception& thrown) {
            observer.failed(thrown.what(), request->trace_id);
            respond(problem(
                refuse(
                    ErrorCode::internal,
                    "an internal error occurred: give the trace id to the node's operator"
                )
                    .error(),
                *request
            ));
        }
    };
    if (route.blocking) {
        environment.run_on_worker(std::move(work));
    } else {
        work();
    }
}

// How a handler continues later, on a worker. If that work throws, the request is dropped
// unanswered, and answer() replies with `internal`.
Respond::AsyncHooks behind(
    const asio::any_io_executor& executor,
    SessionEnvironment& environment,
    const RequestPtr& request,
    std::weak_ptr<RequestSlot> slot,
    std::weak_ptr<BufferedStream> wire
) {
    return {
        .on_worker =
            [&environment, request](std::function<void()> work) {
                environment.run_on_worker(
                    [&observer = environment.observer, request, work = std::move(work)] {
                        try {
                            work();
                        } catch (const std::exception& thrown) {
                            observer.failed(thrown.what(), request->trace_id);
                        }
                    }
                );
            },
        .park =
            [executor, slot = std::move(slot), wire = std::move(wire)](std::function<void()> then) {
                if (const auto held = slot.lock()) {
                    held->release();
                }
                if (!then) {
                    return;
                }
                asio::post(executor, [wire, then = std::move(then)] {
                    if (const auto open = wire.lock()) {
                        open->watch_disconnect(then);
                    }
                });
            },
    };
}

asio::awaitable<void> on_worker(
    asio::any_io_executor executor, SessionEnvironment& environment, std::function<void()> work
) {
    co_await asio::async_initiate<const asio::use_awaitable_t<>&, void()>(
        [&executor, &environment, &work](auto completion) {
            auto done = std::make_shared<decltype(completion)>(std::move(completion));
            environment.run_on_worker([executor, done, work = std::move(work)] {
                work();
                asio::post(executor, [done] { std::move (*done)(); });
            });
        },
        asio::use_awaitable
    );
}

// Runs the route's handler, on a worker thread if it blocks, and continues on `executor` with its
// reply. If the handler throws or never answers, the reply is `internal`. `slot` is given back
// early when the handler parks the request.
asio::awaitable<Response> answer(
    asio::any_io_executor executor,
    SessionEnvironment& environment,
    const Admitted& admitted,
    const std::shared_ptr<RequestSlot>& slot,
    const std::shared_ptr<BufferedStream>& wire
) {
    const RequestPtr request = admitted.request;
    auto response = co_await asio::
        async_initiate<const asio::use_awaitable_t<>&, void(std::optional<Response>)>(
            [&](auto completion) {
                auto done = std::make_shared<decltype(completion)>(std::move(completion));
                Respond respond(
                    [done, executor](std::optional<Response> made) {
                        asio::post(executor, [done, made = std::move(made)]() mutable {
                            std::move (*done)(std::move(made));
                        });
                    },
                    behind(executor, environment, request, slot, wire)
                );
                run(environment, *admitted.route, request, std::move(respond));
            },
            asio::use_awaitable
        );
    if (response) {
        co_return std::move(*response);
    }
    environment.observer.failed("a request was not answered", request->trace_id);
    co_return problem(
        refuse(
            ErrorCode::internal,
            "the node did not answer the request: give the trace id to its operator"
        )
            .error(),
        *request
    );
}

// Gets the feed's next piece on a worker thread. If that throws, the feed ends.
asio::awaitable<Feed::Piece> next_piece(
    asio::any_io_executor executor, SessionEnvironment& environment, std::shared_ptr<Feed> feed
) {
    const auto ask = [&](auto completion) {
        auto done = std::make_shared<decltype(completion)>(std::move(completion));
        std::function<void(Feed::Piece)> then = [done, executor](Feed::Piece piece) {
            asio::post(executor, [done, piece = std::move(piece)]() mutable {
                std::move (*done)(std::move(piece));
            });
        };
        environment.run_on_worker([feed, then = std::move(then), &observer = environment.observer] {
            try {
                feed->next(then);
            } catch (const std::exception& thrown) {
                observer.failed(thrown.what(), {});
                then({.text = {}, .last = true});
            }
        });
    };
    co_return co_await asio::async_initiate<const asio::use_awaitable_t<>&, void(Feed::Piece)>(
        ask, asio::use_awaitable
    );
}

constexpr std::uint32_t no_deadline_ms = UINT32_MAX;

// Notices when the reader closes the connection. Otherwise that would go unnoticed on a quiet
// stream until the next keep-alive comment is sent.
struct DisconnectWatcher {
    explicit DisconnectWatcher(const asio::any_io_executor& executor)
        : over_soon(executor, asio::steady_timer::time_point::max()) {}

    bool stop = false;
    bool over = false;
    asio::steady_timer over_soon;
};

asio::awaitable<void> watch_reader(
    std::shared_ptr<BufferedStream> wire,
    std::shared_ptr<Feed> feed,
    std::shared_ptr<DisconnectWatcher> watch
) {
    for (bool here = true; here && !watch->stop;) {
        here = co_await wire->discard_input();
    }
    feed->end();
    watch->over = true;
    watch->over_soon.cancel();
}

// Sends the head and then the feed, piece by piece, until the feed ends or the reader has gone. The
// next piece is requested only after the last one was written, so a slow reader slows down its own
// feed. A write that takes longer than `write_stall_ms` ends the connection.
asio::awaitable<void> pump(
    asio::any_io_executor executor,
    SessionEnvironment& environment,
    std::shared_ptr<BufferedStream> wire,
    std::string head,
    std::shared_ptr<Feed> feed
) {
    const std::uint32_t stall_ms = environment.admission_control.settings().limits.write_stall_ms;
    const auto watch = std::make_shared<DisconnectWatcher>(executor);
    wire->allow(stall_ms);
    bool open = co_await wire->write(head, {});
    wire->allow(no_deadline_ms);
    asio::co_spawn(executor, watch_reader(wire, feed, watch), asio::detached);
    while (open) {
        const Feed::Piece piece = co_await next_piece(executor, environment, feed);
        if (!piece.text.empty()) {
            wire->allow(stall_ms);
            open = co_await wire->write(piece.text, {});
            wire->allow(no_deadline_ms);
        }
        open = open && !piece.last;
    }
    feed->end();
    watch->stop = true;
    wire->cancel();
    if (!watch->over) {
        co_await watch->over_soon.async_wait(returned);
    }
}

// Programs that verify the log download its tiles as fast as they can, and give up when one is
// refused. So a client that is too fast is delayed and not refused.

constexpr std::chrono::milliseconds poll_interval{20};
constexpr int polls_max = 500;

// Returns when the caller may have its next tile, after ten seconds at the latest, or when `pause`
// is cancelled. REQUIRES: the request's route is throttled.
boost::asio::awaitable<void> throttle(
    const AdmissionControl& admission_control,
    const Request& request,
    boost::asio::steady_timer& pause
) {
    for (int look = 0; look < polls_max; ++look) {
        if (admission_control.rate_limits().try_acquire(
                request, admission_control.settings().now()
            )) {
            co_return;
        }
        pause.expires_after(poll_interval);
        const auto [cancelled] =
            co_await pause.async_wait(boost::asio::as_tuple(boost::asio::use_awaitable));
        if (cancelled) {
            co_return;
        }
    }
}

namespace http = boost::beast::http;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr std::size_t buffer_bytes = 16 * 1024;
constexpr std::size_t upload_buffer_bytes = 64 * 1024;
constexpr std::size_t write_piece_bytes = 256 * 1024;
constexpr std::size_t linger_bytes_max = 1024 * 1024;

// The method as a metrics label. Unknown methods share one label, so that clients cannot create new
// ones.
std::string_view name_of_method(std::string_view method) {
    constexpr std::array<std::string_view, 8> known = {
        "GET", "HEAD", "POST", "OPTIONS", "PUT", "PATCH", "DELETE", "TRACE"
    };
    return std::ranges::find(known, method) != known.end() ? method : "other";
}

std::string head_text(const Response& response, bool closing) {
    std::string head;
    head.reserve(512);
    const std::string_view phrase =
        http::obsolete_reason(static_cast<http::status>(response.status));
    head.append("HTTP/1.1 ").append(std::to_string(response.status)).append(" ");
    head.append(phrase).append("\r\n");
    const bool has_body = response.status != 204 && response.status != 304;
    if (has_body) {
        head.append("Content-Type: ").append(response.content_type).append("\r\n");
        if (response.feed == nullptr) {
            head.append("Content-Length: ").append(std::to_string(response.body.size()));
            head.append("\r\n");
        }
    }
    for (const Field& field : response.fields) {
        head.append(field.name).append(": ").append(field.value).append("\r\n");
    }
    if (closing) {
        head.append("Connection: close\r\n");
    }
    return head.append("\r\n");
}

class Connection : public Session, public std::enable_shared_from_this<Connection> {
public:
    Connection(
        asio::any_io_executor executor,
        std::unique_ptr<Stream> stream,
        std::string peer,
        SessionEnvironment& environment
    )
        : executor_(executor),
          peer_(std::move(peer)),
          environment_(environment),
          limits_(environment.admission_control.settings().limits),
          wire_(std::make_shared<BufferedStream>(executor, std::move(stream))),
          pause_(executor) {}

    std::int64_t idle_since() const override { return idle_since_; }

    void close_gracefully() override {
        asio::post(executor_, [self = shared_from_this()] {
            self->ending_ = true;
            if (self->feed_) {
                self->feed_->end();
            }
            if (self->idle_since_ != 0) {
                self->wire_->cancel();
            }
        });
    }

    void cut() override {
        asio::post(executor_, [self = shared_from_this()] {
            self->ending_ = true;
            if (self->feed_) {
                self->feed_->end();
            }
            self->pause_.cancel();
            self->wire_->close();
        });
    }

    asio::awaitable<void> serve() {
        const bool greeted = co_await wire_->handshake(limits_.handshake_ms);
        if (greeted) {
            for (std::size_t n = 0; n < limits_.requests_per_connection && !ending_; ++n) {
                const bool last = n + 1 == limits_.requests_per_connection;
                const bool another = co_await one_request(last);
                if (!another) {
                    break;
                }
            }
            co_await wire_->finish(limits_.tls_shutdown_ms);
        }
        wire_->stop();
    }

private:
    asio::awaitable<bool> send(const Response& response, bool closing, bool without_body) {
        const std::string head = head_text(response, closing);
        std::string_view body = without_body ? std::string_view() : response.body;
        wire_->allow(limits_.write_stall_ms);
        bool sent = co_await wire_->write(head, body.substr(0, write_piece_bytes));
        while (sent && body.size() > write_piece_bytes) {
            body.remove_prefix(write_piece_bytes);
            wire_->allow(limits_.write_stall_ms);
            sent = co_await wire_->write(body.substr(0, write_piece_bytes), {});
        }
        co_return sent;
    }

    // Sends the last reply, then reads and drops what the peer still sends. Closing a connection
    // with unread bytes resets it, and the peer might lose the reply.
    asio::awaitable<bool> send_and_end(const Response& response, bool without_body = false) {
        const bool sent = co_await send(response, true, without_body);
        if (sent) {
            co_await wire_->finish(limits_.tls_shutdown_ms);
            co_await wire_->drop(linger_bytes_max);
        }
        co_return false;
    }

    // Serves one request. Returns whether another one may follow.
    asio::awaitable<bool> one_request(bool last) {
        const IncomingHead incoming = co_await read_head_bytes(*wire_, limits_, idle_since_);
        const std::size_t bytes = incoming.bytes;
        const auto begun = steady_clock::now();
        if (bytes == 0) {
            if (incoming.refused) {
                co_return co_await reject_head(*incoming.refused);
            }
            co_return false;
        }
        auto head = read_head(wire_->unread().substr(0, bytes), limits_);
        if (!head) {
            co_return co_await reject_head(head.error());
        }
        wire_->take(bytes);
        const BodyFraming form = head->body;
        const std::uint64_t length = head->content_length;
        const bool wants_continue = head->expects_continue;
        const bool closing = last || !head->keep_alive;

        const std::string method = head->method;
        auto admitted = environment_.admission_control.admit(std::move(*head), peer_);
        if (!admitted) {
            const Response& refused = admitted.error();
            report("none", method, refused, begun, 0);
            co_return co_await reply(refused, closing, method == "HEAD");
        }
        if (RateLimits::is_throttled(*admitted->route)) {
            co_await throttle(environment_.admission_control, *admitted->request, pause_);
        }
        const bool counted = admitted->route->bucket != Bucket::none;
        if (counted && !environment_.admission_control.enter()) {
            co_return co_await refuse_request(
                *admitted, report_overload(), closing || form != BodyFraming::none, begun
            );
        }
        // Gives the slot back even if this coroutine is destroyed.
        const auto slot =
            std::make_shared<RequestSlot>(counted ? &environment_.admission_control : nullptr);

        if (form != BodyFraming::none) {
            if (wants_continue && wire_->unread().empty()) {
                wire_->allow(limits_.write_stall_ms);
                const bool written = co_await wire_->write("HTTP/1.1 100 Continue\r\n\r\n", {});
                if (!written) {
                    co_return false;
                }
            }
            const auto read = co_await read_body(*admitted, *slot, form, length);
            if (!read) {
                co_return co_await refuse_request(*admitted, read.error(), true, begun);
            }
        }
        wire_->allow(no_deadline_ms);  // a long poll watches the socket until its own timeout
        Response response = co_await answer(executor_, environment_, *admitted, slot, wire_);
        environment_.admission_control.complete(response, admitted->request.get());
        report(
            admitted->route->name,
            admitted->request->method,
            response,
            begun,
            admitted->request->body.size()
        );
        if (response.feed && !admitted->is_head) {
            slot->release();  // event streams have their own limit
            feed_ = response.feed;
            if (ending_) {
                feed_->end();
            }
            co_await pump(executor_, environment_, wire_, head_text(response, true), feed_);
            feed_.reset();
            co_return false;
        }
        co_return co_await reply(response, closing, admitted->is_head);
    }

    asio::awaitable<bool> reply(const Response& response, bool closing, bool without_body) {
        const bool ends = closing || response.close || ending_;
        if (response.close) {
            co_return co_await send_and_end(response, without_body);
        }
        const bool sent = co_await send(response, ends, without_body);
        co_return sent && !ends;
    }

    asio::awaitable<bool> reject_head(Error error) {
        environment_.observer.rejected(
            error.code == ErrorCode::request_timeout ? "timeout" : "framing"
        );
        co_return co_await send_and_end(environment_.admission_control.reject_head(error));
    }

    asio::awaitable<bool> refuse_request(
        const Admitted& admitted, Error error, bool closing, steady_clock::time_point begun
    ) {
        Response response = problem(error, *admitted.request);
        response.close = closing;
        environment_.admission_control.complete(response, admitted.request.get());
        report(admitted.route->name, admitted.request->method, response, begun, 0);
        co_return co_await reply(response, closing, admitted.is_head);
    }

    Error report_overload() {
        environment_.observer.rejected("overloaded");
        return refuse(
                   ErrorCode::overloaded,
                   "this node has too many requests in progress: try again later"
        )
            .error();
    }

    // Reads the body, with limits on its size, time and rate. After an error the connection is
    // closed.
    asio::awaitable<Status> read_body(
        const Admitted& admitted, RequestSlot& slot, BodyFraming form, std::uint64_t length
    ) {
        std::string& body = admitted.request->body;
        std::optional<Chunks> chunks;
        if (form == BodyFraming::chunked) {
            chunks.emplace(admitted.body_bytes_max);
        }
        const auto begun = steady_clock::now();
        wire_->allow(limits_.body_ms);
        bool previewed = admitted.route->preview == nullptr;
        std::size_t looked = 0;
        const std::string& so_far = chunks ? chunks->body() : body;
        for (;;) {
            if (form == BodyFraming::length) {
                const std::string_view here = wire_->unread().substr(0, length - body.size());
                body.append(here);
                wire_->take(here.size());
            } else if (auto consumed = chunks->feed(wire_->unread())) {
                wire_->take(*consumed);
            } else {
                co_return refusal(consumed);
            }
            if (!previewed && so_far.size() > 2 * looked) {
                looked = so_far.size();
                auto verdict = co_await preview(admitted, so_far);
                if (verdict && !*verdict) {
                    co_return std::unexpected(verdict->error());
                }
                previewed = verdict.has_value();
            }
            const bool is_complete = chunks ? chunks->is_done() : body.size() == length;
            // Up to the size of other requests, an upload needs no slot. By then it has shown its
            // signature.
            if (admitted.is_upload && (is_complete || so_far.size() > limits_.group_bytes_max)) {
                const bool is_signed = previewed && admitted.route->preview != nullptr;
                const bool is_anonymous =
                    !is_complete && !is_signed && !admitted.request->principal.is_member();
                if (!slot.add_upload(is_anonymous ? UploadKind::anonymous : UploadKind::ordinary)) {
                    co_return std::unexpected(report_overload());
                }
            }
            if (is_complete) {
                break;
            }
            const std::size_t room = admitted.is_upload ? upload_buffer_bytes : buffer_bytes;
            const bool more = co_await wire_->read_more(room);
            const auto passed = steady_clock::now() - begun;
            const std::size_t got = so_far.size();
            const bool slow = passed > milliseconds(limits_.body_grace_ms) &&
                              got * 1000 < static_cast<std::size_t>(limits_.body_bytes_per_second) *
                                               static_cast<std::size_t>(passed / milliseconds(1));
            if (wire_->expired() || slow) {
                co_return refuse(ErrorCode::request_timeout, "the body arrived too slowly");
            }
            if (!more) {
                co_return refuse(
                    ErrorCode::bad_request, "the connection closed before the body was complete"
                );
            }
        }
        if (chunks) {
            body = std::move(chunks->body());
        }
        co_return Status{};
    }

    asio::awaitable<std::optional<Status>> preview(
        const Admitted& admitted, const std::string& body
    ) {
        std::optional<Status> verdict;
        co_await on_worker(executor_, environment_, [&] {
            verdict = admitted.route->preview(*admitted.request, body);
        });
        co_return verdict;
    }

    void report(
        std::string_view route,
        std::string_view method,
        const Response& response,
        steady_clock::time_point begun,
        std::size_t bytes_in
    ) {
        const auto passed = steady_clock::now() - begun;
        environment_.observer.answered({
            .route = route,
            .method = name_of_method(method),
            .status = response.status,
            .microseconds = static_cast<std::uint64_t>(
                std::chrono::duration_cast<std::chrono::microseconds>(passed).count()
            ),
            .bytes_in = bytes_in,
            .bytes_out = response.body.size(),
            .trace_id = {},
        });
    }

    asio::any_io_executor executor_;
    std::string peer_;
    SessionEnvironment& environment_;
    const Limits& limits_;
    std::atomic<bool> ending_ = false;
    std::atomic<std::int64_t> idle_since_ = 0;
    std::shared_ptr<BufferedStream> wire_;
    asio::steady_timer pause_;    // for requests to throttled routes
    std::shared_ptr<Feed> feed_;  // the event stream that is being sent, if any
};

}  // namespace

std::shared_ptr<Session> start_session(
    asio::any_io_executor executor,
    std::unique_ptr<Stream> stream,
    std::string peer,
    SessionEnvironment& environment,
    std::function<void()> ended
) {
    auto made =
        std::make_shared<Connection>(executor, std::move(stream), std::move(peer), environment);
    // Posted and not called here, because the caller may hold a lock that `ended` needs.
    asio::post(executor, [executor, made, ended = std::move(ended)] {
        asio::co_spawn(
            executor,
            [made] { return made->serve(); },
            [made, ended](std::exception_ptr) { ended(); }
        );
    });
    return made;
}

}  // namespace tanji::api
