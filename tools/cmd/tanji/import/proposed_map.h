// Drafts a column map from the profiles of a table's columns (column_profile.h). Each line says
// whether it is certain, a guess or still open, so that the terminal dialog and the browser page
// can ask about it. The draft can be written as TOML.

#pragma once

#include "ledger/carbon/methodology/methodology.h"
#include "tools/cmd/tanji/import/column_profile.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// One line of a draft map.
struct ProposedLine {
    // What the values are: free text, one of `words`, or names of columns.
    enum class Answer : std::uint8_t { text, word, column };

    std::string section;  // `columns`, or empty for the top
    std::string key;
    std::vector<std::string> values;  // empty: the file does not show it
    bool is_guess = true;             // it needs review
    Answer answer = Answer::text;
    Message about = {};
    Message advice = {};     // follows it in a map and in a question
    std::string units = {};  // that the answer may name
    std::vector<std::string> words = {};
    std::string usual = {};  // what an earlier import answered
    bool is_point = false;   // it has the two columns of a place
    bool is_meter = false;   // it has the number of a meter

    // Whether the map cannot be used as it is.
    bool is_open() const { return values.empty(); }
    // Whether it says which values of a column count. The key is the name of that column.
    bool is_filter() const { return section == "only"; }
};
using ProposedMap = std::vector<ProposedLine>;

// The line as a question to the user.
Message question_about(const ProposedLine& line);

// The line `from` or `to` of a distance that is given by its coordinates, without its columns.
ProposedLine point_line(const std::string& section, const std::string& key);

// Guesses what the columns of a table mean. Every line that follows from a guess says so.
ProposedMap propose_map(const ledger::Methodology& methodology, const ColumnProfiles& columns);

// The map as a file. Lines with a guess have a `?` in their comment.
std::string to_map_text(const ProposedMap& map, const ColumnProfiles& columns);

// An example from the last of these columns, or empty.
std::string example_in(const ColumnProfiles& columns, const std::vector<std::string>& names);

}  // namespace tanji::tools
