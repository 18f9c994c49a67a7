// Routes for the node operator: status and diagnostics, Prometheus metrics, leadership transfer,
// draining and the log level. They have no login and belong on the loopback admin listener only.
// The liveness and readiness probes, which the public listener has too, are also here.

#pragma once

#include "api/routes/handlers.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

// A problem to solve, though the node still works.
struct Warning {
    std::string_view code;  // such as `certificate`: which kind of problem
    std::string message;
};

// Why this node has no connection to another one.
struct PeerDisconnect {
    std::string_view cause;  // such as `silent`
    std::string message;
};

// Free space on the disk of the data directory, and the limits below which the node changes its
// behaviour.
struct DiskUsage {
    std::uint64_t free_bytes = 0;
    std::uint64_t low_bytes = 0;   // it refuses writes
    std::uint64_t full_bytes = 0;  // it takes no blocks
};

// How far this node has removed from its disk what people have erased.
struct ErasureReading {
    BlockIndex until = 0;    // everything up to this block is gone; 0: nothing was erased yet
    std::string waits = {};  // describes what is still here; empty: nothing
};

// What the operator of a node gets to see beside the state of the cluster.
struct Diagnostics {
    std::vector<Warning> warnings;
    std::map<std::uint64_t, PeerDisconnect> apart;  // by node
    // When this node last had a connection to that one. Missing if it had none since its start.
    std::map<std::uint64_t, TimeMs> heard;
    DiskUsage disk;
    ErasureReading erasure;
    TimeMs started = 0;
    std::string pages;  // address of the public pages
};

// One sample of the node's history.
struct Moment {
    TimeMs time = 0;
    std::uint64_t free_bytes = 0;
    TreeSize size = 0;
    TreeSize certified = 0;
};

struct AdminSources {
    std::function<Diagnostics()> diagnostics = [] { return Diagnostics(); };
    std::function<std::vector<Moment>()> history = [] { return std::vector<Moment>(); };
    // What the node knows about a block that stops nodes, as JSON. Nothing: the one at which it has
    // stopped itself.
    std::function<std::string(std::optional<BlockIndex>)> block = [](const auto&) {
        return std::string("{}");
    };
    // Closes and refuses connections with all nodes of that member, or with the node of that
    // number. Returns until when. A span of 0 ends this, and returns 0.
    using Ignore = std::function<Result<TimeMs>(std::string_view member, TimeMs span)>;
    Ignore ignore = [](std::string_view, TimeMs) -> Result<TimeMs> {
        return refuse(ErrorCode::not_found, "this node has no peers");
    };
};

// The routes of the admin listener (handlers.h), with what they show.
Router make_admin_routes(Context& context, Operator& by, AdminSources sources);

}  // namespace tanji::api
