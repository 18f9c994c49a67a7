#pragma once

#include "node/net/connection.h"
#include "node/net/connection_table.h"
#include "node/net/peers.h"
#include "tests/node/cluster/cluster_samples.h"
#include "tests/support/soon.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

namespace tanji::node::test {

SigningKey peer_key(std::uint64_t node);
PeerNode peer_at(std::uint64_t node, std::uint16_t port);

// Everything that was delivered to a node, in order.
class Inbox {
public:
    struct Message {
        consensus::NodeId from = 0;
        consensus::Incarnation incarnation = 0;
        Bytes frame;
    };

    PeerCallbacks heard();
    void set_full(bool full);
    std::vector<Message> messages() const;
    std::size_t count() const { return messages().size(); }
    std::vector<Hello> joined() const;
    std::vector<consensus::NodeId> lost() const;
    // How often a refusal with that code was reported, sent by the other side or by this node.
    std::size_t refusals(const std::string& code, bool by_peer) const;
    // The files of successors that it was told, one for each time.
    std::vector<Bytes> successors() const;
    // For the message of a failed test.
    std::string all_refusals() const;

private:
    mutable std::mutex mutex_;
    bool full_ = false;
    std::vector<Message> messages_;
    std::vector<Hello> joined_;
    std::vector<consensus::NodeId> lost_;
    std::vector<Refusal> refused_;
    std::vector<Bytes> successors_;
};

struct MemberOptions {
    std::uint64_t node = 1;
    consensus::Incarnation incarnation = 1;
    std::uint8_t ledger = 0x77;
    std::uint16_t port = 0;  // 0: any
    std::uint16_t rules = 1;
    std::string successor_file = {};
};

// The transport of a node without the node.
class Member {
public:
    explicit Member(MemberOptions options);
    explicit Member(std::uint64_t node) : Member(MemberOptions{.node = node}) {}

    std::uint64_t node() const { return options_.node; }
    PeerNode place() const { return peer_at(options_.node, peers->port()); }

    PeerStatus status_of(std::uint64_t node) const;
    // Whether all four connections with that node are up.
    bool is_whole_with(std::uint64_t node) const;

    Inbox inbox;  // declared first, because the threads of `peers` write into it
    std::unique_ptr<Peers> peers;

private:
    MemberOptions options_;
};

// Tells every node the addresses of all others.
void introduce(const std::vector<Member*>& members);
bool all_whole(const std::vector<Member*>& members);

// A client whose frames the test writes itself.
class Stranger {
public:
    // Uses that node's key. It trusts all nodes up to 9.
    explicit Stranger(const SigningKey& key);
    ~Stranger();
    Stranger(const Stranger&) = delete;
    Stranger& operator=(const Stranger&) = delete;

    bool dial(std::uint16_t port);
    bool say(Bytes bytes);
    std::optional<Frame> listen(Lane lane = Lane::greeting);
    // Dials and sends a valid greeting. Returns whether it was accepted.
    bool join(std::uint16_t port, const Hello& hello);
    // The code with which the other side closes the connection. Empty if there is none.
    std::string last_word();
    bool accept(boost::asio::ip::tcp::acceptor& acceptor);

    std::shared_ptr<Connection> connection;
    boost::asio::io_context& io() { return io_; }

private:
    // Longer waits mean that the test has failed.
    static constexpr std::uint32_t timeout_ms = tests::timeout.count();

    template <typename Value>
    Value run(boost::asio::awaitable<Value> task);

    boost::asio::io_context io_;
    std::shared_ptr<Tls> tls_;
};

Hello hello_of(std::uint64_t node, Lane lane = Lane::control);

}  // namespace tanji::node::test
