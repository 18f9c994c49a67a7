#include "ledger/base/ids.h"

#include "ledger/base/text.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace tanji {
namespace {

bool is_lower(char c) {
    return c >= 'a' && c <= 'z';
}
bool is_slug_rest(char c) {
    return is_lower(c) || is_digit(c) || c == '-';
}
bool is_six_digits(std::string_view text) {
    return text.size() == 6 && std::ranges::all_of(text, is_digit);
}

// No member may have these names: a policy file uses the same names for its witnesses, which are
// members, and for its groups (docs/formats.md, "Policy").
constexpr std::array<std::string_view, 7> reserved_slugs = {
    "alliance",
    "both",
    "coming",
    "common",
    "leaving",
    "none",
    "outside",
};

}  // namespace

bool is_slug(std::string_view text) {
    return text.size() >= 2 && text.size() <= 32 && is_lower(text.front()) &&
           std::ranges::all_of(text, is_slug_rest);
}

bool is_member_slug(std::string_view text) {
    return is_slug(text) && !std::ranges::contains(reserved_slugs, text) &&
           !UserId::from_hex(text).has_value();
}

bool is_ref(std::string_view text) {
    const std::size_t at = text.find('@');
    if (at == std::string_view::npos || !is_slug(text.substr(0, at))) {
        return false;
    }
    const std::string_view version = text.substr(at + 1);
    return !version.empty() && version.size() <= 4 && version.front() != '0' &&
           std::ranges::all_of(version, is_digit);
}

bool is_name(std::string_view text) {
    return !text.empty() && text.size() <= 48 &&
           (is_lower(text.front()) || is_digit(text.front())) &&
           std::ranges::all_of(text, [](char c) { return is_slug_rest(c) || c == '.'; });
}

bool is_region(std::string_view text) {
    if (is_six_digits(text)) {
        return text.front() != '0';
    }
    if (text.size() < 2 || !is_upper(text[0]) || !is_upper(text[1])) {
        return false;
    }
    const std::string_view rest = text.substr(2);
    return rest.empty() ||
           (rest.front() == '-' && rest.size() >= 2 && rest.size() <= 4 &&
            std::ranges::all_of(rest.substr(1), [](char c) { return is_upper(c) || is_digit(c); }));
}

bool is_class(std::string_view text) {
    std::array<std::string_view, 4> parts;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const std::size_t colon = text.find(':');
        const bool last = i + 1 == parts.size();
        if ((colon == std::string_view::npos) != last) {
            return false;
        }
        parts.at(i) = text.substr(0, colon);
        text = last ? std::string_view{} : text.substr(colon + 1);
    }
    return is_slug(parts[0]) && is_ref(parts[1]) && is_region(parts[2]) && parts[3].size() == 4 &&
           std::ranges::all_of(parts[3], is_digit);
}

std::string part_of(std::string_view credit_class, ClassPart part) {
    for (auto skipped = static_cast<int>(part); skipped > 0; --skipped) {
        credit_class.remove_prefix(std::min(credit_class.find(':') + 1, credit_class.size()));
    }
    return std::string(credit_class.substr(0, credit_class.find(':')));
}

bool region_covers(std::string_view cover, std::string_view region) {
    if (is_six_digits(cover)) {
        while (cover.ends_with("00")) {
            cover.remove_suffix(2);
        }
        return is_six_digits(region) && region.starts_with(cover);
    }
    if (cover == "CN" && is_six_digits(region)) {
        return true;
    }
    return region == cover || (cover.size() == 2 && region.starts_with(cover) &&
                               region.size() > 2 && region[2] == '-');
}

std::string city_of(std::string_view region) {
    constexpr std::array<std::string_view, 4> municipalities = {"11", "12", "31", "50"};
    if (!is_six_digits(region)) {
        return std::string(region);
    }
    const bool is_province = std::ranges::count(municipalities, region.substr(0, 2)) > 0;
    std::string city(region.substr(0, is_province ? 2 : 4));
    city.resize(region.size(), '0');
    return city;
}

std::string_view slug_of(std::string_view ref) {
    return ref.substr(0, is_ref(ref) ? ref.find('@') : 0);
}

int version_of(std::string_view ref) {
    if (!is_ref(ref)) {
        return 0;
    }
    int version = 0;
    for (const char digit : ref.substr(ref.find('@') + 1)) {
        version = 10 * version + (digit - '0');
    }
    return version;
}

std::optional<Account> Account::parse(std::string_view text) {
    if (const auto user = UserId::from_hex(text)) {
        return user->is_zero() ? std::nullopt : std::optional(Account(*user));
    }
    if (!is_member_slug(text)) {
        return std::nullopt;
    }
    Account account;
    account.text_ = text;
    return account;
}

UserId Account::user() const {
    const auto user = UserId::from_hex(text_);
    assert(user.has_value());
    return *user;
}

}  // namespace tanji
