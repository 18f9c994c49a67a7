// The one error of the libraries and programs in tools/. A Failure is always thrown; try_call()
// turns it into a value for callers that retry or fall back. Its cause tells a program what to do
// about it: the command line chooses an exit status by it, and the gateway an HTTP status.

#pragma once

#include "ledger/base/result.h"
#include "tools/lib/text/message.h"

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace tanji::tools {

enum class Cause : std::uint8_t {
    done,     // nothing failed
    refused,  // the ledger refused
    usage,    // wrong usage or malformed input
    not_found,
    unproven,     // a verification failed
    unavailable,  // no usable answer in time; the outcome may be unknown
    fork,         // a fork was proven; a file has the evidence
    uncertified,  // applied, but not certified in time
    partly,       // some rows of an import gave no record, or nothing was counted
    lost,         // proven, but the ledger began again before that leaf
};

// It has a message for people, and the error code if the ledger or a node gave one.
struct Failure {
    Cause cause = Cause::usage;
    std::string message;
    std::string code;
    std::string chinese = {};      // empty: there is no translation
    std::string_view reason = {};  // a constant by which a caller recognises it; never printed

    Message translatable() const { return {message, chinese}; }
};

// `code: message` for people, in `language` if there is a translation.
// Times in the ledger's messages are shown as dates.
std::string to_text(const Failure& failed, std::string_view language = "en");

Failure make_error(Cause cause, Message message, std::string code = {});
template <typename... Args>
Failure make_error(Cause cause, Pattern<Args...> message, const Args&... args) {
    return make_error(cause, tr(message, args...));
}
Failure make_error(Cause cause, const Error& error);

// These throw a Failure. Without a cause, it is one of wrong usage or malformed input.
[[noreturn]] void fail(Cause cause, const Error& error);
[[noreturn]] void fail(Cause cause, Message message, std::string code = {});
template <typename... Args>
[[noreturn]] void fail(Cause cause, Pattern<Args...> message, const Args&... args) {
    throw make_error(cause, message, args...);
}
template <typename... Args>
[[noreturn]] void fail(Pattern<Args...> message, const Args&... args) {
    throw make_error(Cause::usage, message, args...);
}
template <typename... Args>
[[noreturn]] void not_proven(Pattern<Args...> message, const Args&... args) {
    throw make_error(Cause::unproven, message, args...);
}

// The value of a result of the ledger library. Throws its error with this cause.
template <typename Value>
Value unwrap(Cause cause, Result<Value> result) {
    if (!result) {
        fail(cause, result.error());
    }
    return std::move(result).value();
}

// What a function returned or threw, for a caller that retries, falls back or collects errors.
template <typename Value>
using Caught = std::expected<Value, Failure>;

template <typename Run>
Caught<std::invoke_result_t<Run>> try_call(const Run& run) try {
    if constexpr (std::is_void_v<std::invoke_result_t<Run>>) {
        run();
        return {};
    } else {
        return run();
    }
} catch (Failure& error) {
    return std::unexpected(std::move(error));
}

// Returns the value, or throws the error again.
template <typename Value>
Value unwrap(Caught<Value> caught) {
    if (!caught) {
        throw std::move(caught.error());
    }
    return std::move(caught).value();
}

// For work that is only a convenience.
void ignore_errors(const auto& run) {
    static_cast<void>(try_call(run));
}

}  // namespace tanji::tools
