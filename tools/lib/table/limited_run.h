// Runs work on an untrusted file in a child process, so that neither its cost nor a crash harms the
// program. The limits count resident memory and CPU time. So they also hold under sanitizers, which
// reserve terabytes of addresses, and a busy machine changes no outcome.

#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace tanji::table {

struct RunLimits {
    std::int64_t megabytes = 0;  // beyond what the program already has
    std::int64_t cpu_ms = 0;
};

enum class RunEnd : std::uint8_t {
    finished,
    interrupted,  // by a tools::Failure, which says nothing about the file
    stalled,      // the child did not start, or used no CPU time for a minute
    over_memory,
    over_time,
    crashed,
};

// The only file that the child has open. It is there under this path.
inline constexpr std::string_view limited_run_file = "/proc/self/fd/0";

// The child is a fork without the other threads, so a lock that one of them holds makes it stall.
RunEnd run_limited(const std::string& file, RunLimits limits, const std::function<void()>& work);

}  // namespace tanji::table
