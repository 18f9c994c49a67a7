#include "ledger/carbon/methodology/factor_set.h"
#include "ledger/governance/action.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/support/folders.h"
#include "tests/support/vectors.h"

#include <algorithm>
#include <filesystem>
#include <regex>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

// The words that closed rules know: commands, actions, thresholds, units, and all short lists in
// the code. tests/golden/words.txt has them. Old blocks were refused for every other word, so a new
// one has to say from which rules on it is valid (JsonReader::rules).
namespace tanji::ledger {
namespace {

using Words = std::vector<std::string>;

std::string source_of(std::string_view file) {
    const auto ledger = std::filesystem::path(tests::data_folder).parent_path() / "ledger";
    return tests::read_file((ledger / file).string()).value_or("");
}

Words literals_in(const std::string& code) {
    Words found;
    const std::regex literal("\"([^\"\\n]*)\"");
    for (std::sregex_iterator each(code.begin(), code.end(), literal), end; each != end; ++each) {
        found.push_back((*each)[1]);
    }
    return found;
}

Words commands_of(std::uint64_t rules) {
    Words found;
    for (const std::string_view type : command_types()) {
        for (std::uint64_t version = 1; version <= newest_body(newest_rules); ++version) {
            if (is_known_command(type, version, rules)) {
                found.push_back(fmt::format("{}/{}", type, version));
            }
        }
    }
    return found;
}

Words actions_of(std::uint64_t rules) {
    Words found;
    for (const std::string_view type : command_types()) {
        if (Action::is_governed(type, rules)) {
            found.emplace_back(type);
        }
    }
    return found;
}

Words units_of(std::uint64_t rules) {
    std::set<std::string> found;
    for (const std::string& word : literals_in(source_of("carbon/methodology/factor_set.cpp"))) {
        if (Unit::parse(word, rules)) {
            found.insert(word);
        }
    }
    return {found.begin(), found.end()};
}

// The lists of words in the code, which are the same under all rules. A list directly below the
// comment `// From rules N on.` is left out while those rules are open.
void add_lists(std::set<std::string>& lines) {
    const std::regex list(R"((?:// From rules (\d+) on[^\n]*\n\s*(?:inline )?constexpr )?)"
                          R"(std::array<std::string_view, \d+>\s+(\w+)\s*(?:=\s*)?\{([^}]*)\})");
    const auto ledger = std::filesystem::path(tests::data_folder).parent_path() / "ledger";
    Words files = {"log/batch.cpp", "log/entry.cpp", "log/leaf.cpp", "log/sample.h"};
    for (const std::string_view folder :
         {"carbon", "declarations", "governance", "history", "inventories"}) {
        for (const auto& entry : std::filesystem::recursive_directory_iterator(ledger / folder)) {
            if (entry.is_regular_file()) {
                files.push_back(entry.path().string());
            }
        }
    }
    for (const std::string& file : files) {
        const std::string code = source_of(file);
        for (std::sregex_iterator each(code.begin(), code.end(), list), end; each != end; ++each) {
            if ((*each)[1].matched && are_open(std::stoull((*each)[1]))) {
                continue;
            }
            lines.insert(fmt::format(
                "all rules, {}: {}", (*each)[2].str(), fmt::join(literals_in((*each)[3]), " ")
            ));
        }
    }
}

TEST(ClosedWords, AreThoseThatWereReleased) {
    std::set<std::string> lines;
    for (std::uint64_t rules = 1; rules <= closed_rules; ++rules) {
        const auto add = [&](std::string_view kind, const auto& words) {
            lines.insert(fmt::format("rules {}, {}: {}", rules, kind, fmt::join(words, " ")));
        };
        add("commands", commands_of(rules));
        add("actions", actions_of(rules));
        add("thresholds", governed_actions(rules));
        add("units", units_of(rules));
    }
    add_lists(lines);
    std::istringstream golden(
        tests::read_file(std::string(tests::data_folder) + "/golden/words.txt").value_or("")
    );
    std::set<std::string> released;
    const std::regex file_name("^all rules, [^,]+,");  // a list may move to another file
    for (std::string line; std::getline(golden, line);) {
        released.insert(std::regex_replace(line, file_name, "all rules,"));
    }
    EXPECT_GT(lines.size(), 30U);
    for (const std::string& line : lines) {
        EXPECT_TRUE(released.contains(line)) << line;
    }
    for (const std::string& line : released) {
        EXPECT_TRUE(lines.contains(line)) << "changed or gone: " << line;
    }
}

}  // namespace
}  // namespace tanji::ledger
