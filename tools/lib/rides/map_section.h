// Typed access to the TOML of a column map, for its parser in table_map.cpp. Errors carry the line
// of the key. An unknown key or a wrong value (a "slip") is collected, so that misspellings do not
// pass unnoticed; what makes the map unusable is thrown as a table::ReadError. This module also
// parses the sections `inputs` and `keys`.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/carbon/methodology/methodology.h"
#include "tools/lib/rides/table_map.h"
#include "tools/lib/table/input.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <toml++/toml.h>

namespace tanji::tools {

// One table of a map. Remembers which keys it was asked for, so that it can name the others.
class MapSection {
public:
    using Toml = std::shared_ptr<const toml::table>;

    // The top of a map. `slips` gets a message for each unknown key and each value that was not
    // understood. REQUIRES: it outlives this object.
    MapSection(const Toml& top, std::vector<Message>& slips) : MapSection(top, "", slips) {}

    bool is_there() const { return fields_ != nullptr; }
    bool has(const std::string& key) const { return is_there() && fields_->contains(key); }
    std::vector<std::string> names() const;

    // Empty if it is not there.
    std::string text(const std::string& key);
    // One text, or a list of them.
    std::vector<std::string> texts(const std::string& key);
    // The same, and a text can be empty.
    std::vector<std::string> words(const std::string& key);
    // One of these words, or empty if it is not there.
    std::string one_of(const std::string& key, const std::vector<std::string>& words);
    // 1 if it is not there, and nothing if it is not a whole number. A text with one is fine.
    std::optional<Amount> whole(const std::string& key);
    // A time such as "30m", or `usual` if it is not there.
    std::int64_t seconds(const std::string& key, std::int64_t usual);
    MapSection section(const std::string& key);

    template <typename... Args>
    void slip(const std::string& key, Pattern<Args...> message, const Args&... args) {
        slips_->push_back(at(key, tr(message, args...)));
    }
    template <typename... Args>
    [[noreturn]] void lack(const std::string& key, Pattern<Args...> message, const Args&... args)
        const {
        throw table::ReadError(at(key, tr(message, args...)));
    }
    // Names the keys that were never read.
    void finish();

private:
    MapSection(Toml fields, std::string location, std::vector<Message>& slips)
        : fields_(std::move(fields)),
          location_(std::move(location)),
          slips_(&slips) {}

    // The message with the line of the key.
    Message at(const std::string& key, const Message& message) const;

    Toml fields_;
    std::string location_;  // `inputs.`
    std::vector<Message>* slips_;
    std::vector<std::string> asked_;
};

// Decodes and reads a map. Its table `otherwise` describes files with other columns: the second map
// says what that table says, and else the same as the first.
std::vector<MapSection::Toml> parse_map(std::string_view bytes);

// The columns that a table needs for a map; with several lists, one is enough. With `inputs`, only
// those of these inputs.
std::vector<std::vector<std::string>> columns_in(
    const toml::table& map, const std::optional<std::vector<std::string>>& inputs
);

// Where the numbers of a record come from (`inputs` in a map), and its keys (`keys`), in the order
// of the methodology. `map` is what was read before, and `folder` has the files that it names.
std::vector<InputSource> read_inputs(
    MapSection& top,
    const ledger::Methodology& methodology,
    const TableMap& map,
    std::string_view folder
);
std::vector<KeyColumn> read_keys(MapSection& top, const ledger::Methodology& methodology);

}  // namespace tanji::tools
