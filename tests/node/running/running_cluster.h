#pragma once

#include "node/node.h"
#include "tests/node/storage/temporary_directory.h"
#include "tests/support/soon.h"
#include "tools/cmd/tanjid/cluster_new.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace tanji::node::test {

TimeMs clock_ms();

// The first of fifty free ports. Test programs that run at the same time usually get other ones.
std::uint16_t some_port();

// An alliance made by `tanjid cluster new --loopback`. Its nodes run in this process, each with its
// own configuration file.
class RunningCluster {
public:
    explicit RunningCluster(std::vector<std::string> members);
    ~RunningCluster();
    RunningCluster(const RunningCluster&) = delete;
    RunningCluster& operator=(const RunningCluster&) = delete;

    void start(std::size_t i);
    void stop(std::size_t i) { nodes_.at(i).reset(); }

    void await_ready();
    // Whether the condition holds before that time is over. Use it for events that must not happen,
    // and tests::holds_soon for those that must.
    static bool within(int timeout_ms, const std::function<bool()>& holds);

    // The index of the leader. Fails if there is none.
    std::size_t leader();
    Node& node(std::size_t i) { return *nodes_.at(i); }
    std::size_t size() const { return nodes_.size(); }
    const ClusterResult& alliance() const { return done_; }
    std::string log_file(std::size_t i) const;

private:
    TemporaryDirectory folder_;
    ClusterResult done_;
    std::vector<std::unique_ptr<Logger>> loggers_;
    std::vector<std::unique_ptr<Node>> nodes_;
};

}  // namespace tanji::node::test
