// Reads large XML documents in bounded memory, for workbooks and Green Button feeds. A splitter
// cuts one kind of element, such as each <row> of a sheet, out of the stream, and pugixml parses
// each piece as a small DOM. Namespace prefixes are ignored, not resolved.

#pragma once

#include "tools/lib/table/input.h"

#include <string>
#include <string_view>

#include <pugixml.hpp>

namespace tanji::table {

// Yields the text of each element with one name.
class XmlSplitter {
public:
    // `name` without a prefix: both <row> and <x:row> are found. One element has up to `max`
    // bytes.
    XmlSplitter(ByteStreamPtr text, std::string_view name, std::size_t max = 16 << 20)
        : window_(std::move(text)),
          name_(name),
          max_(max) {}

    // The next element with its content, valid until the next call. Empty at the end.
    std::string_view next();

private:
    bool find_opening_tag();

    Window window_;
    std::string name_;
    std::size_t max_;
    std::string open_;   // `<x:row`
    std::string close_;  // `</x:row>`
};

// Elements by their names without prefixes: `row` is both <row> and <x:row>.

inline std::string_view local(const pugi::xml_node& node) {
    const std::string_view name = node.name();
    return name.substr(name.find(':') + 1);
}

inline pugi::xml_node child(const pugi::xml_node& node, std::string_view name) {
    return node.find_child([&](const pugi::xml_node& inner) { return local(inner) == name; });
}

// Blanks are kept where an element has nothing else.
inline bool parse_xml(pugi::xml_document& document, std::string_view text) {
    constexpr unsigned keep_blanks = pugi::parse_default | pugi::parse_ws_pcdata_single;
    return document.load_buffer(text.data(), text.size(), keep_blanks);
}

// Reads elements of one kind after one another.
class XmlElements {
public:
    XmlElements(ByteStreamPtr text, std::string_view name, std::size_t max = 16 << 20)
        : pieces_(std::move(text), name, max),
          name_(name) {}

    // The next one, valid until the next call. Empty at the end.
    pugi::xml_node next() {
        const std::string_view piece = pieces_.next();
        if (piece.empty()) {
            return {};
        }
        if (!parse_xml(element_, piece)) {
            read_error("the file is damaged after {} of its <{}>", count_, name_);
        }
        ++count_;
        return element_.document_element();
    }

private:
    XmlSplitter pieces_;
    std::string name_;
    pugi::xml_document element_;
    std::uint64_t count_ = 0;
};

}  // namespace tanji::table
