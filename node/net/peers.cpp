#include "node/net/peers.h"

#include "node/net/connection_table.h"
#include "node/net/dialer.h"
#include "node/net/listener.h"

#include <map>
#include <mutex>
#include <thread>
#include <utility>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

namespace tanji::node {
namespace {

namespace asio = boost::asio;

std::vector<std::pair<PublicKey, consensus::NodeId>> keys_of(const std::vector<PeerNode>& nodes) {
    std::vector<std::pair<PublicKey, consensus::NodeId>> keys;
    for (const PeerNode& node : nodes) {
        keys.emplace_back(node.key, node.node);
    }
    return keys;
}

std::uint64_t drawn_number() {
    return read_u64(random_bytes(8));
}

PeerLaneStatus status_of(const Outbox& outbox) {
    const Outbox::Figures figures = outbox.figures();
    return {
        .connected = figures.open,
        .queued_bytes = figures.queued_bytes,
        .dropped = figures.dropped,
    };
}

}  // namespace

struct Peers::Impl {
    // The outboxes of a node. Any thread may use them.
    struct Lanes {
        PeerNode node;
        std::shared_ptr<Outbox> control = std::make_shared<Outbox>(control_queue_bytes);
        std::shared_ptr<Outbox> bulk = std::make_shared<Outbox>(bulk_queue_bytes);
    };
    // The dialers of a node. Only the network thread may use them.
    struct Dialled {
        PeerNode node;
        std::shared_ptr<Dialer> control;
        std::shared_ptr<Dialer> bulk;
    };

    Impl(
        PeerOptions given,
        PeerCallbacks heard,
        std::shared_ptr<KeyDirectory> keys,
        std::shared_ptr<Tls> tls_of_node
    )
        : options(std::move(given)),
          directory(std::move(keys)),
          tls(std::move(tls_of_node)),
          guard(io.get_executor()),
          known(
              options,
              drawn_number(),
              std::move(heard),
              [this](consensus::NodeId node) { nudge(node); }
          ),
          listener(std::make_shared<Listener>(io, tls, known)) {}

    void replace(std::vector<PeerNode> nodes);
    void dial(const std::map<consensus::NodeId, Lanes>& others);
    void nudge(consensus::NodeId node);
    void end(const Dialled& one, bool only_moved);
    void stop();

    const PeerOptions options;
    std::shared_ptr<KeyDirectory> directory;
    std::shared_ptr<Tls> tls;
    asio::io_context io{1};
    asio::executor_work_guard<asio::io_context::executor_type> guard;
    ConnectionTable known;
    std::shared_ptr<Listener> listener;
    std::map<consensus::NodeId, Dialled> dialled;

    mutable std::mutex mutex;
    std::map<consensus::NodeId, Lanes> lanes;
    bool stopped = false;

    std::thread thread;
};

// Updates the key directory and the outboxes at once. Connections and dialers follow on the network
// thread.
void Peers::Impl::replace(std::vector<PeerNode> nodes) {
    std::erase_if(nodes, [&](const PeerNode& node) { return node.node == options.self; });
    directory->replace(keys_of(nodes));
    const std::scoped_lock lock(mutex);
    std::map<consensus::NodeId, Lanes> next;
    for (const PeerNode& node : nodes) {
        const auto old = lanes.find(node.node);
        const bool same = old != lanes.end() && old->second.node == node;
        next.emplace(node.node, same ? old->second : Lanes{.node = node});
    }
    lanes = next;
    if (!stopped) {
        asio::post(io, [this, others = std::move(next)] { dial(others); });
    }
}

void Peers::Impl::dial(const std::map<consensus::NodeId, Lanes>& others) {
    std::erase_if(dialled, [&](const auto& entry) {
        const auto& [number, one] = entry;
        const auto found = others.find(number);
        const bool stays = found != others.end() && found->second.node == one.node;
        if (!stays) {
            end(one, found != others.end() && found->second.node.key == one.node.key);
        }
        return !stays;
    });
    for (const auto& [number, other] : others) {
        if (dialled.contains(number)) {
            continue;
        }
        Dialled& made = dialled[number];
        made.node = other.node;
        made.control =
            std::make_shared<Dialer>(io, tls, known, other.node, Lane::control, other.control);
        made.bulk = std::make_shared<Dialer>(io, tls, known, other.node, Lane::bulk, other.bulk);
        made.control->start();
        made.bulk->start();
    }
}

void Peers::Impl::end(const Dialled& one, bool only_moved) {
    one.control->stop();
    one.bulk->stop();
    if (!only_moved) {
        known.remove(one.node.node, [&](const std::shared_ptr<Connection>& connection) {
            listener->dismiss(connection, {"removed", "this node was removed"});
        });
    }
}

void Peers::Impl::nudge(consensus::NodeId node) {
    const auto found = dialled.find(node);
    if (found != dialled.end()) {
        found->second.control->nudge();
        found->second.bulk->nudge();
    }
}

void Peers::Impl::stop() {
    {
        const std::scoped_lock lock(mutex);
        if (stopped) {
            return;
        }
        stopped = true;
    }
    asio::post(io, [this] {
        listener->stop();
        for (const auto& [number, one] : dialled) {
            one.control->stop();
            one.bulk->stop();
        }
        known.close_all();
        guard.reset();
    });
    if (thread.joinable()) {
        thread.join();
    }
}

Peers::Peers(std::unique_ptr<Impl> parts) : impl_(std::move(parts)) {}

Peers::~Peers() {
    stop();
}

Result<std::unique_ptr<Peers>> Peers::start(
    PeerOptions options, const SigningKey& key, PeerCallbacks heard
) {
    auto directory = std::make_shared<KeyDirectory>();
    TRY_ASSIGN(auto tls, Tls::make(key, directory, options.successor_file != nullptr));
    auto parts = std::make_unique<Impl>(
        std::move(options), std::move(heard), std::move(directory), std::move(tls)
    );
    TRY(parts->listener->listen(parts->options.listen));
    parts->listener->start();
    parts->replace(parts->options.nodes);
    parts->thread = std::thread([all = parts.get()] { all->io.run(); });
    return std::unique_ptr<Peers>(new Peers(std::move(parts)));
}

std::uint16_t Peers::port() const {
    return impl_->listener->port();
}

void Peers::send(consensus::NodeId to, PeerMessage message) {
    std::shared_ptr<Outbox> outbox;
    const Lane lane = lane_of(message);
    {
        const std::scoped_lock lock(impl_->mutex);
        const auto found = impl_->lanes.find(to);
        if (found == impl_->lanes.end()) {
            return;
        }
        outbox = lane == Lane::bulk ? found->second.bulk : found->second.control;
    }
    const std::size_t weight = approximate_size(message);
    outbox->put(std::move(message), weight);
}

void Peers::set_nodes(std::vector<PeerNode> nodes) {
    impl_->replace(std::move(nodes));
}

void Peers::fence_peer(consensus::NodeId node, consensus::Incarnation incarnation) {
    const std::scoped_lock lock(impl_->mutex);
    if (!impl_->stopped) {
        asio::post(impl_->io, [all = impl_.get(), node, incarnation] {
            all->known.fence_peer(node, incarnation);
        });
    }
}

void Peers::disconnect_peer(consensus::NodeId node) {
    const std::scoped_lock lock(impl_->mutex);
    if (!impl_->stopped) {
        asio::post(impl_->io, [all = impl_.get(), node] {
            all->known.disconnect_peer(node, [&](const std::shared_ptr<Connection>& connection) {
                all->listener->dismiss(
                    connection,
                    {"absurd_message", "a term, index or membership that no honest node sends"}
                );
            });
        });
    }
}

void Peers::close_ignored() {
    const std::scoped_lock lock(impl_->mutex);
    if (!impl_->stopped) {
        asio::post(impl_->io, [all = impl_.get()] {
            for (const auto& [node, until] : all->options.ignored()) {
                all->known.remove(node, [](const auto& connection) { connection->close(); });
            }
        });
    }
}

std::vector<PeerStatus> Peers::status() const {
    std::map<consensus::NodeId, Impl::Lanes> lanes;
    {
        const std::scoped_lock lock(impl_->mutex);
        lanes = impl_->lanes;
    }
    std::vector<PeerStatus> all;
    for (const auto& [number, one] : lanes) {
        const ConnectionTable::Seen seen = impl_->known.seen(number);
        all.push_back(
            {.node = number,
             .control = status_of(*one.control),
             .bulk = status_of(*one.bulk),
             .inbound_control = seen.inbound_control,
             .inbound_bulk = seen.inbound_bulk,
             .incarnation = seen.incarnation,
             .program = seen.program,
             .unanswered = std::nullopt}
        );
    }
    return all;
}

void Peers::stop() {
    impl_->stop();
}

}  // namespace tanji::node
