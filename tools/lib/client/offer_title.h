// Titles an offer, for the command line and the gateway alike.

#pragma once

#include "tools/lib/client/commands.h"

#include <algorithm>

namespace tanji::client {

// An empty title is not given. An offer with one title shows it in both languages, so a new one
// replaces both, and no wallet keeps the old wording. Only an English title for a Chinese one is a
// translation.
inline void retitle(OfferTerms& terms, const std::string& zh, const std::string& en) {
    const auto begins_hanzi = [](unsigned char byte) { return byte >= 0xE4 && byte <= 0xE9; };
    const bool has_one_title = terms.title_zh == terms.title_en;
    if (!zh.empty()) {
        terms.title_zh = zh;
        terms.title_en = has_one_title ? zh : terms.title_en;
    } else if (!en.empty() && has_one_title && std::ranges::none_of(terms.title_zh, begins_hanzi)) {
        terms.title_zh = en;
    }
    if (!en.empty()) {
        terms.title_en = en;
    }
}

}  // namespace tanji::client
