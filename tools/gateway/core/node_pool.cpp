#include "tools/gateway/core/node_pool.h"

#include "ledger/base/text.h"
#include "tools/gateway/core/database.h"

#include <algorithm>
#include <ctime>
#include <future>
#include <thread>

namespace tanji::gateway {
namespace {

constexpr std::chrono::milliseconds rate_limit_pause{200};

Answer answer_of_node(tools::Caught<tools::Reply> reply) {
    if (!reply) {
        return {.text = reply.error().message};
    }
    return {.status = reply->status, .json = json_of(reply->body), .text = std::move(reply->body)};
}

// The node or its reverse proxy says so, or nothing. The ledger may still have executed a command.
bool cannot_serve(const Answer& answer) {
    return answer.status == 0 || (answer.status >= 502 && answer.status <= 504);
}

// The client adds five seconds to the timeout.
tools::ClientOptions options_for(const std::string& url, bool may_wait) {
    return {.nodes = url, .timeout_s = may_wait ? 30U : 0U, .read_retry_s = 0};
}

}  // namespace

std::string random_id() {
    return to_hex(random_bytes(16));
}

std::string node_url(const std::string& url) {
    return url.substr(0, url.find_last_not_of('/') + 1);
}

NodePool::NodePool(const Urls& urls, const Urls& trusted) {
    for (const std::string& listed : urls) {
        if (const std::string url = node_url(listed); !std::ranges::contains(urls_, url)) {
            urls_.push_back(url);
            Node& node = nodes_.emplace_back();
            node.url = url;
            node.position = urls_.size();
            node.is_trusted = std::ranges::count(trusted, url, node_url) > 0;
        }
    }
}

NodePool::Node& NodePool::node_at(const std::string& url) {
    return *std::ranges::find(nodes_, url, &Node::url);
}

bool NodePool::is_trusted(const std::string& url) const {
    return std::ranges::find(nodes_, url, &Node::url)->is_trusted;
}

std::string NodePool::first_trusted() const {
    const auto first = std::ranges::find_if(nodes_, &Node::is_trusted);
    return first != nodes_.end() ? first->url : "";
}

std::size_t NodePool::quorum() const {
    return std::max(2UZ, ((urls_.size() - 1) / 3) + 1);
}

bool NodePool::has_fallback() const {
    return std::cmp_greater_equal(std::ranges::count(nodes_, false, &Node::is_trusted), quorum());
}

// REQUIRES: mutex_.
std::vector<const NodePool::Node*> NodePool::nodes_in_use(bool is_trusted) const {
    std::vector<const Node*> found;
    for (const Node& node : nodes_) {
        if (node.is_trusted == is_trusted && node.has_known_history &&
            outvoted_clock_lead_ms(node.url) == 0) {
            found.push_back(&node);
        }
    }
    std::ranges::sort(found, {}, [](const Node* node) {
        return std::tuple(node->failure.has_value(), node->demotion, node->position);
    });
    return found;
}

NodePool::Urls NodePool::trusted_urls() const {
    const std::scoped_lock guard(mutex_);
    Urls urls;
    for (const Node* node : nodes_in_use(true)) {
        if (!node->failure || !has_fallback()) {
            urls.push_back(node->url);
        }
    }
    return urls;
}

NodePool::Urls NodePool::other_urls() const {
    const std::scoped_lock guard(mutex_);
    Urls urls;
    std::ranges::transform(nodes_in_use(false), std::back_inserter(urls), &Node::url);
    return urls;
}

void NodePool::demote(const std::string& url) {
    const std::scoped_lock guard(mutex_);
    Node& node = node_at(url);
    node.demotion = node.is_trusted ? 0 : ++demotions_;
}

Answer NodePool::ask(const std::string& url, const Request& request, bool may_wait) {
    assert(!is_in_transaction());
    Node& node = node_at(url);
    const Bulkhead::Permit permit = node.bulkhead.enter(std::chrono::seconds(may_wait ? 30 : 1));
    if (!permit) {
        return {.text = "too many requests wait for the node"};
    }
    std::unique_lock guard(mutex_);
    if (suspension_) {
        return {.text = suspension_->english};
    }
    const std::uint64_t generation = node.generation;
    const TreeSize certified = node.certified;
    const tools::ClientOptions options = options_for(url, may_wait);
    std::vector<tools::Remote>& idle = node.idle[options.timeout_s];
    tools::Remote remote = idle.empty() ? tools::Remote(options) : std::move(idle.back());
    if (!idle.empty()) {
        idle.pop_back();
    }
    guard.unlock();

    const auto send = [&] {
        return send_and_read_clock(url, node.is_trusted, [&] { return request(remote); });
    };
    auto reply = send();
    if (reply && reply->status == 401 && node.is_trusted) {
        is_clock_wrong();  // its Date may have shown that the grant is too old
        reply = send();
    }
    const auto deadline =
        std::chrono::steady_clock::now() + std::chrono::seconds(may_wait ? 10 : 1);
    while (reply && reply->status == 429 && std::chrono::steady_clock::now() < deadline) {
        std::this_thread::sleep_for(rate_limit_pause);
        reply = send();
    }
    if (reply) {
        is_clock_wrong();  // learns the time anew if the machine was paused during the call
        note_contact(*reply);
        check_if_doubtful(node, *reply, certified);
    }
    Answer answer = answer_of_node(std::move(reply));

    guard.lock();
    if (suspension_ || generation != node.generation) {
        return {.text = "the ledger or its nodes have changed"};
    }
    node.failure = cannot_serve(answer) ? std::optional(answer) : std::nullopt;
    node.idle[options.timeout_s].push_back(std::move(remote));
    return answer;
}

Answer NodePool::ask_trusted(const Request& request) {
    Answer answer{.text = "no trusted node is ready"};
    for (const std::string& url : trusted_urls()) {
        answer = ask(url, request);
        if (!cannot_serve(answer)) {
            break;
        }
    }
    return answer;
}

void NodePool::probe(const std::string& url, std::chrono::milliseconds interval) {
    Node& node = node_at(url);
    std::unique_lock guard(mutex_);
    const auto time = std::chrono::steady_clock::now();
    if (node.passed_probe && !node.failure && time < node.probed_at + interval) {
        return;
    }
    node.probed_at = time;
    guard.unlock();
    auto reply = send_and_read_clock(url, node.is_trusted, [&] {
        return tools::Remote(options_for(url, false)).get("/v1/commands/" + random_id());
    });
    if (reply) {
        note_contact(*reply);
    }
    const Answer answer = answer_of_node(std::move(reply));
    guard.lock();
    node.passed_probe = answer.ok() || answer.status == 429;
    node.failure = node.passed_probe ? std::nullopt : std::optional(answer);
}

void NodePool::probe_all() {
    std::vector<std::future<void>> probes;
    probes.reserve(urls_.size());
    for (const std::string& url : urls_) {
        probes.push_back(std::async(std::launch::async, [this, url] { probe(url); }));
    }
    std::ranges::for_each(probes, &std::future<void>::get);
}

NodePool::Readiness NodePool::readiness() const {
    const std::scoped_lock guard(mutex_);
    const auto others = std::ranges::count_if(nodes_in_use(false), &Node::passed_probe);
    const bool has_quorum = std::cmp_greater_equal(others, quorum());
    const std::vector<const Node*> trusted = nodes_in_use(true);
    const Answer avoided{.text = "the trusted nodes have a wrong clock or another history"};
    return {
        .has_trusted =
            std::ranges::any_of(trusted, [](const Node* node) { return !node->failure; }),
        .has_quorum = has_quorum,
        .can_serve = has_quorum || std::ranges::any_of(trusted, &Node::passed_probe),
        .failure = trusted.empty() ? avoided : trusted.front()->failure.value_or(Answer()),
    };
}

bool NodePool::is_clock_wrong() {
    if (!clock_state().is_confirmed) {
        // After this machine was suspended, its clock has jumped and is right.
        const std::scoped_lock guard(jump_mutex_);
        if (has_clock_jumped_since(probed_offset_)) {
            probed_offset_ = own_clock_offset();
            probe_all();
        }
    }
    return !clock_state().is_confirmed;
}

void NodePool::use(const Hash& ledger, const Urls& urls) {
    const std::scoped_lock guard(mutex_);
    for (Node& node : nodes_) {
        if (const bool is_used = std::ranges::contains(urls, node.url);
            ledger != ledger_ || is_used != node.has_known_history) {
            node.has_known_history = is_used;
            node.certified = 0;
            ++node.generation;
        }
    }
    ledger_ = ledger;
}

void NodePool::suspend(const std::optional<Message>& reason) {
    const std::scoped_lock guard(mutex_);
    suspension_ = reason;
}

std::optional<Message> NodePool::suspension() const {
    const std::scoped_lock guard(mutex_);
    return suspension_;
}

void NodePool::note_contact(const tools::Reply& reply) {
    if (reply.status >= 500 || !clock_state().is_confirmed) {  // a wrong clock shows no absence
        return;
    }
    const std::scoped_lock guard(mutex_);
    const TimeS time = now();
    timespec uptime{};
    clock_gettime(CLOCK_BOOTTIME, &uptime);
    if (const TimeS gap = time - last_contact_; last_contact_ != 0 && gap > unnoticed_absence_s) {
        const TimeS running = uptime.tv_sec - uptime_at_contact_;
        absence_ = {last_contact_, time, gap - running > unnoticed_absence_s};
    }
    last_contact_ = time;
    uptime_at_contact_ = uptime.tv_sec;
}

NodePool::Absence NodePool::last_absence() const {
    const std::scoped_lock guard(mutex_);
    return absence_;
}

bool NodePool::is_out_of_contact() const {
    const std::scoped_lock guard(mutex_);
    return now() - last_contact_ > unnoticed_absence_s;
}

// The size is from before the request, because replies overtake each other. An untrusted node
// causes no check, with which it could delay every request.
void NodePool::check_if_doubtful(Node& node, const tools::Reply& reply, TreeSize certified_before) {
    const auto size = parse_int<TreeSize>(reply.field("tanji-certified"));
    const bool has_shrunk = size && *size < certified_before;
    const bool is_other_ledger =
        reply.status == 401 || (!reply.ok() && tools::problem_of(reply).code == "wrong_ledger");
    if (check_ledger_ && node.is_trusted && (has_shrunk || is_other_ledger)) {
        check_ledger_();
    }
    if (size) {
        const std::scoped_lock guard(mutex_);
        node.certified = has_shrunk ? *size : std::max(*size, node.certified);
    }
}

}  // namespace tanji::gateway
