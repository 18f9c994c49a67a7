#include "tools/lib/table/xml.h"

#include <algorithm>

namespace tanji::table {
namespace {

constexpr std::size_t lookahead_bytes = 1 << 16;

// The prefix of the first element: `x:` for <x:worksheet …>.
std::string prefix_of(std::string_view text) {
    std::size_t at = text.find('<');
    while (at != std::string_view::npos && at + 1 < text.size() &&
           (text[at + 1] == '?' || text[at + 1] == '!')) {
        at = text.find('<', at + 1);
    }
    if (at == std::string_view::npos) {
        return {};
    }
    const std::string_view name = text.substr(at + 1, text.find_first_of(" \t\r\n/>", at) - at - 1);
    return std::string(name.substr(0, name.find(':') + 1));
}

}  // namespace

// Moves to the next opening tag. False if there is none.
bool XmlSplitter::find_opening_tag() {
    for (;;) {
        window_.want(lookahead_bytes);
        const std::string_view text = window_.text();
        const std::size_t at = text.find(open_);
        if (at == std::string_view::npos) {
            const std::size_t keep = std::min(text.size(), open_.size());
            window_.skip(text.size() - keep);
            if (window_.ended()) {
                return false;
            }
            window_.want(text.size());
            continue;
        }
        window_.skip(at);
        window_.want(lookahead_bytes);
        const std::string_view behind = window_.text().substr(open_.size(), 1);
        if (!behind.empty() && std::string_view(" \t\r\n/>").contains(behind[0])) {
            return true;
        }
        window_.skip(open_.size());  // a longer name: <rowBreaks>
    }
}

std::string_view XmlSplitter::next() {
    if (open_.empty()) {
        window_.want(lookahead_bytes);
        const std::string name = prefix_of(window_.text()) + name_;
        open_ = '<' + name;
        close_ = "</" + name + '>';
    }
    if (!find_opening_tag()) {
        return {};
    }
    // An element without content has no closing tag.
    for (std::size_t min = lookahead_bytes;; min *= 2) {
        window_.want(min);
        const std::string_view text = window_.text();
        const std::size_t tag = text.find('>');
        const bool empty = tag != std::string_view::npos && text[tag - 1] == '/';
        const std::size_t close = empty ? tag : text.find(close_);
        if (close != std::string_view::npos) {
            const std::size_t length = close + (empty ? 1 : close_.size());
            window_.skip(length);
            return text.substr(0, length);
        }
        if (window_.ended()) {
            read_error("the text ends inside of <{}>; the file is cut off", name_);
        }
        if (min > max_) {
            read_error("one <{}> is longer than {} MB", name_, max_ >> 20);
        }
    }
}

}  // namespace tanji::table
