// The list of nodes as the option --node takes it.

#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// Splits the list at its commas, and removes spaces and final slashes.
inline std::vector<std::string> node_urls_in(std::string_view list) {
    std::vector<std::string> urls;
    for (std::size_t begin = 0; begin <= list.size();) {
        const std::size_t end = std::min(list.find(',', begin), list.size());
        std::string_view url = list.substr(begin, end - begin);
        while (url.starts_with(' ')) {
            url.remove_prefix(1);
        }
        while (url.ends_with('/') || url.ends_with(' ')) {
            url.remove_suffix(1);
        }
        urls.emplace_back(url);
        begin = end + 1;
    }
    return urls;
}

}  // namespace tanji::tools
