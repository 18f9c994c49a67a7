#include "node/anchors/anchor_source.h"

#include "api/client/outside.h"
#include "ledger/base/json.h"
#include "ledger/base/time.h"

#include <algorithm>

#include <fmt/format.h>
#include <pthread.h>

namespace tanji::node {
namespace {

// `2026-12-20 12:05`
std::string anchored_minute(TimeMs time, int utc_offset_minutes) {
    return date_time_text(time / ms_per_s, utc_offset_minutes, Precision::minutes);
}

bool is_news(const AnchorState& before, const AnchorState& now) {
    return before.failed != now.failed || before.late != now.late ||
           (before.missing == 0 && now.missing > 0) || before.contradicts != now.contradicts ||
           (before.size == 0 && now.size > 0);
}

}  // namespace

std::string anchor_warning(const AnchorState& state, int utc_offset_minutes) {
    const std::string source = fmt::format("{} {}", name_of(state.kind), state.source);
    if (!state.contradicts.empty()) {
        return fmt::format("{} contradicts this ledger: {}", source, state.contradicts);
    }
    if (state.missing > 0) {
        return fmt::format(
            "{} has anchored {} leaves, and this node lacks the last {} of them",
            source,
            state.size,
            state.missing
        );
    }
    const std::string because = state.failed.empty() ? "" : ": " + state.failed;
    if (state.late && state.time > 0) {
        return fmt::format(
            "{} has given no new anchor since {}{}",
            source,
            anchored_minute(state.time, utc_offset_minutes),
            because
        );
    }
    if (state.late || !state.failed.empty()) {
        return fmt::format("{} gives no anchor{}", source, because);
    }
    return {};
}

AnchorScheduler::AnchorScheduler(
    std::vector<std::unique_ptr<AnchorSource>> sources, Changed changed
)
    : sources_(std::move(sources)),
      changed_(std::move(changed)),
      running_(sources_.size()) {
    for (const auto& source : sources_) {
        threads_.emplace_back([this, &source](const std::stop_token& stop) { run(*source, stop); });
    }
}

AnchorScheduler::~AnchorScheduler() {
    stop();
}

void AnchorScheduler::run(AnchorSource& source, const std::stop_token& stop) {
    ::pthread_setname_np(::pthread_self(), "anchors");  // to tell what anchoring costs
    std::mutex pausing;
    std::condition_variable_any wake;
    AnchorState before = source.state();
    while (!stop.stop_requested()) {
        const std::chrono::milliseconds pause = source.work(stop);
        AnchorState now = source.state();
        if (is_news(before, now)) {
            changed_(before, now);
        }
        before = std::move(now);
        std::unique_lock locked(pausing);
        wake.wait_for(locked, stop, pause, [] { return false; });
    }
    const std::scoped_lock locked(mutex_);
    --running_;
    ended_.notify_all();
}

std::vector<AnchorState> AnchorScheduler::states() const {
    std::vector<AnchorState> states;
    for (const auto& source : sources_) {
        states.push_back(source->state());
    }
    return states;
}

void AnchorScheduler::announce_stop() {
    for (std::jthread& thread : threads_) {
        thread.request_stop();
    }
}

bool AnchorScheduler::has_ended(std::chrono::steady_clock::time_point until) {
    std::unique_lock locked(mutex_);
    return ended_.wait_until(locked, until, [&] { return running_ == 0; });
}

void AnchorScheduler::stop() {
    announce_stop();
    threads_.clear();
}

HttpTransport requests_to(const std::string& server, std::size_t reply_bytes_max) {
    constexpr std::uint32_t answer_ms = 5'000;
    const api::OutsideServer outside{server, answer_ms, reply_bytes_max};
    return [outside](const api::ClientRequest& request) { return call_anchor(outside, request); };
}

api::ClientRequest post_request(std::string target, std::string type, std::string body) {
    return {
        .method = "POST",
        .target = std::move(target),
        .fields = {{.name = "Content-Type", .value = std::move(type)}},
        .body = std::move(body),
    };
}

std::string response_excerpt(std::string_view body) {
    constexpr std::size_t words_max = 200;
    const std::string_view line = body.substr(0, std::min(body.find_first_of("\r\n"), words_max));
    return !line.empty() && is_plain_text(line) ? fmt::format(": {}", line) : "";
}

}  // namespace tanji::node
