// A failure of the machine, such as a full disk. Unlike a ReadError, it says nothing about the
// file, so the caller keeps the file and tries again.

#pragma once

#include "tools/lib/base/failure.h"

namespace tanji::table {

inline constexpr std::string_view system_failed = "system_failed";  // the Failure's code

template <typename... Args>
[[noreturn]] void system_failure(Pattern<Args...> message, const Args&... args) {
    tools::fail(tools::Cause::unavailable, tr(message, args...), std::string(system_failed));
}

}  // namespace tanji::table
