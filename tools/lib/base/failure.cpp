#include "tools/lib/base/failure.h"

#include "tools/lib/base/format.h"

#include <algorithm>
#include <array>

namespace tanji::tools {
namespace {

// Errors whose messages contain times, in milliseconds.
constexpr std::array codes_with_times{
    ErrorCode::reservation_expired,
    ErrorCode::offer_cooldown,
    ErrorCode::command_expired,
    ErrorCode::not_after_too_far,
    ErrorCode::grant_expired,
    ErrorCode::account_frozen,
    ErrorCode::change_open,
    ErrorCode::custodian_limit_reached,
};

std::string with_dates(std::string_view message) {
    constexpr std::size_t digits = 13;  // from 2001 to 2286
    std::string text;
    while (!message.empty()) {
        const std::string_view word = message.substr(0, message.find(' '));
        const auto time = word.size() == digits ? parse_amount(word) : std::nullopt;
        text += time ? local_time_text(*time) : std::string(word);
        message.remove_prefix(word.size());
        const std::size_t blanks = std::min(message.find_first_not_of(' '), message.size());
        text += message.substr(0, blanks);
        message.remove_prefix(blanks);
    }
    return text;
}

}  // namespace

std::string to_text(const Failure& failed, std::string_view language) {
    const std::string message = failed.translatable().in(language);
    const bool has_times = std::ranges::any_of(codes_with_times, [&](ErrorCode code) {
        return name_of(code) == failed.code;
    });
    return (failed.code.empty() ? "" : failed.code + ": ") +
           (has_times ? with_dates(message) : message);
}

Failure make_error(Cause cause, Message message, std::string code) {
    return {cause, std::move(message.english), std::move(code), std::move(message.chinese)};
}

void fail(Cause cause, Message message, std::string code) {
    throw make_error(cause, std::move(message), std::move(code));
}

Failure make_error(Cause cause, const Error& error) {
    std::string message = error.detail;
    if (!error.pointer.empty()) {
        message += fmt::format(" (at {})", error.pointer);
    }
    if (!error.reason.empty()) {
        message += fmt::format(" ({})", error.reason);
    }
    return {cause, std::move(message), std::string(name_of(error.code))};
}

void fail(Cause cause, const Error& error) {
    throw make_error(cause, error);
}

}  // namespace tanji::tools
