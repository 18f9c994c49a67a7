// The outgoing side of the transport: one Dialer for each peer and lane, which reconnects with
// exponential backoff, and its bounded send queue. A sender never waits for the network: messages
// that cannot be queued are dropped, and Raft retransmits what it needs.

#pragma once

#include "node/net/connection_table.h"
#include "node/replica/peer_message.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

namespace tanji::node {

// How long to wait before dialling again. After a failed connection: 100 ms, doubling up to 2 s.
// After a refusal or a broken rule: 1 s, doubling up to 30 s. A connection that lasted resets the
// wait.
class Backoff {
public:
    using milliseconds = std::chrono::milliseconds;

    milliseconds after_failure(milliseconds lasted) {
        if (lasted >= milliseconds(2'000)) {
            failure_ = milliseconds(0);
        }
        failure_ = std::clamp(failure_ * 2, milliseconds(100), milliseconds(2'000));
        return failure_;
    }
    milliseconds after_violation(milliseconds lasted) {
        if (lasted >= milliseconds(30'000)) {
            violation_ = milliseconds(0);
        }
        violation_ = std::clamp(violation_ * 2, milliseconds(1'000), milliseconds(30'000));
        return violation_;
    }

private:
    milliseconds failure_{0};
    milliseconds violation_{0};
};

inline constexpr std::size_t control_queue_bytes = 1U << 20U;
inline constexpr std::size_t bulk_queue_bytes = 32U << 20U;

// The messages that wait for one lane to one node, limited in bytes. Any thread may call. A message
// that does not fit, or comes while the lane is not connected, is dropped and counted.
class Outbox {
public:
    struct Figures {
        bool open = false;
        std::uint64_t queued_bytes = 0;
        std::uint64_t dropped = 0;
    };

    explicit Outbox(std::size_t bytes_max) : bytes_max_(bytes_max) {}

    // `weight` is the approximate size of the message in bytes.
    void put(PeerMessage message, std::size_t weight);
    void drop();  // counts a message that no receiver would accept

    // Messages can be sent from now on. `wake` is called when a message is put into an empty
    // outbox.
    void open(std::function<void()> wake);
    // Nothing can be sent any more. Drops the waiting messages.
    void close();

    // Removes and returns the oldest messages in order, up to `weight` in total. Returns at least
    // one if there are any.
    std::vector<PeerMessage> take(std::size_t weight);

    Figures figures() const;

private:
    const std::size_t bytes_max_;
    mutable std::mutex mutex_;
    bool open_ = false;
    std::function<void()> wake_;
    std::deque<std::pair<PeerMessage, std::size_t>> waiting_;
    std::size_t bytes_ = 0;
    std::uint64_t dropped_ = 0;
};

// Keeps one outgoing connection to one node open: dials, exchanges Hellos, sends what is in the
// outbox, and dials again when the connection ends. Runs on the network thread. The connection
// table outlives it.
class Dialer : public std::enable_shared_from_this<Dialer> {
public:
    Dialer(
        boost::asio::io_context& io,
        std::shared_ptr<Tls> tls,
        ConnectionTable& connections_,
        PeerNode node,
        Lane lane,
        std::shared_ptr<Outbox> outbox
    );

    void start();
    // The node is up and knows this one, so the pause before the next attempt ends now. A pause
    // after a broken frame rule goes on.
    void nudge();
    // Closes the connection and stops dialling.
    void stop();

private:
    using Endpoints = std::vector<boost::asio::ip::tcp::endpoint>;

    boost::asio::awaitable<void> run();
    // Dials once, and sends until the connection ends.
    boost::asio::awaitable<void> talk();
    boost::asio::awaitable<Endpoints> look_up();
    // The other side's answer to the Hello; nothing if it was missing or invalid.
    boost::asio::awaitable<std::optional<Hello>> greet();
    // Another program answers at this address. It may be a node of this ledger's successor.
    boost::asio::awaitable<void> ask_for_successor(Endpoints endpoints);
    void open_outbox();
    boost::asio::awaitable<void> send_all(std::uint16_t protocol);
    // Watches for a refusal or the end of the connection. The other side sends nothing else here.
    boost::asio::awaitable<void> watch(std::shared_ptr<Connection> connection);
    void finish();
    std::chrono::milliseconds pause();

    boost::asio::io_context& io_;
    std::shared_ptr<Tls> tls_;
    ConnectionTable& connections_;
    PeerNode node_;
    Lane lane_;
    std::shared_ptr<Outbox> outbox_;
    boost::asio::ip::tcp::resolver resolver_;
    // cancelled when the outbox has messages or the connection has ended
    boost::asio::steady_timer wake_;
    boost::asio::steady_timer resume_;  // the pause between two attempts
    std::shared_ptr<Connection> connection_;
    std::shared_ptr<Connection> asking_;
    std::chrono::steady_clock::time_point up_since_;
    Backoff backoff_;
    bool interruptible_ = false;  // in a pause that nudge() may end
    bool stopped_ = false;
};

}  // namespace tanji::node
