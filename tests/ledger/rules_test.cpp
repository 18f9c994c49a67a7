#include "ledger/snapshot/snapshot.h"
#include "tests/ledger/script.h"
#include "tests/ledger/script_text.h"
#include "tests/support/folders.h"
#include "tests/support/vectors.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

// Runs the business rules that are written as text. Every file in tests/ledger/rules is one
// scenario (rules/README.md).
namespace tanji::ledger::test {
namespace {

std::vector<std::string> rule_files() {
    std::vector<std::string> files;
    const std::string folder = std::string(tests::data_folder) + "/ledger/rules";
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
        if (entry.path().extension() == ".txt") {
            files.push_back(entry.path().string());
        }
    }
    std::ranges::sort(files);
    return files;
}

// From rules 2 on, a redemption that was sold also says when and with which key.
std::vector<std::string> without_seller(std::vector<std::string> refusals) {
    for (std::string& each : refusals) {
        if (each.starts_with("redemption_state it was sold at ")) {
            each = "redemption_state the redemption is confirmed";
        }
    }
    return refusals;
}

// The hash of the manifest that a snapshot of this ledger has. It depends on every row and leaf.
std::string state_of(World& world) {
    const auto block = [&](BlockIndex index) {
        return std::optional(world.blocks().at(index - 1));
    };
    const auto manifest = write_snapshot(world.store(), block, 0, [](ByteView) { return true; });
    return manifest ? sha256(encode_manifest(*manifest)).hex() : "no snapshot";
}

// The line of tests/golden/rules-N.txt for a file.
std::string golden_state(std::uint64_t rules, const std::string& name) {
    std::istringstream golden(
        tests::read_file(fmt::format("{}/golden/rules-{}.txt", tests::data_folder, rules))
            .value_or("")
    );
    for (std::string file, state; golden >> file >> state;) {
        if (file == name) {
            return state;
        }
    }
    return "missing";
}

// Whether the file holds under these rules, by its lines `since rules N` and `until rules N`.
bool holds_under(std::uint64_t rules, const std::string& file) {
    std::istringstream in(tests::read_file(file).value_or(""));
    for (std::string line; std::getline(in, line);) {
        const auto words = words_of(line);
        if (words.size() == 3 && words[1] == "rules") {
            const std::uint64_t bound = std::stoull(words[2]);
            if ((words[0] == "since" && rules < bound) || (words[0] == "until" && rules > bound)) {
                return false;
            }
        }
    }
    return true;
}

void expect_golden_state(std::uint64_t rules, const std::string& file, World& world) {
    const std::string name = std::filesystem::path(file).stem().string();
    const std::string state = state_of(world);
    EXPECT_EQ(golden_state(rules, name), state)
        << "rules " << rules
        << " are closed: a new result needs new rules. A new file needs this line: " << name << " "
        << state;
}

class Rules : public ::testing::TestWithParam<std::string> {};

TEST_P(Rules, Hold) {
    if (!holds_under(2, GetParam())) {
        return;
    }
    Script script(2);
    script.run_file(GetParam());
    expect_golden_state(2, GetParam(), script.world());
    if (!holds_under(1, GetParam())) {
        return;
    }
    // Rules 1 store the text of a refusal, and rules 2 only its name and values: they give the
    // same.
    Script first(1);
    first.run_file(GetParam());
    EXPECT_EQ(without_seller(script.world().refusals()), without_seller(first.world().refusals()));
}

TEST_P(Rules, HoldUnderLaterRules) {
    for (std::uint64_t rules = 3; rules <= newest_rules; ++rules) {
        if (!holds_under(rules, GetParam())) {
            continue;
        }
        Script script(rules);
        script.run_file(GetParam());
        // A file that activates rules 5 or later is pinned with the rules under which it ends.
        const std::uint64_t last = script.world().view()->head().rules;
        if (!are_open(last)) {
            expect_golden_state(last >= 5 ? last : rules, GetParam(), script.world());
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Text, Rules, ::testing::ValuesIn(rule_files()), [](const auto& file) {
    return std::filesystem::path(file.param).stem().string();
});

// The error codes that the rows of a file expect. The test above checks that they occur.
std::set<std::string> codes_of(const std::string& file) {
    const auto text = tests::read_file(file);
    std::istringstream in(text.value_or(""));
    std::set<std::string> codes;
    for (std::string line; std::getline(in, line);) {
        const auto columns = columns_of(trimmed(line.substr(0, line.find('#'))));
        for (const std::string& word : words_of(columns.size() == 2 ? columns[1] : "")) {
            codes.insert(word);
        }
    }
    return codes;
}

// Every error code of a command must occur in a scenario.
TEST(RulesText, EveryErrorCodeOfACommandIsTested) {
    std::set<std::string> expected;
    for (const std::string& file : rule_files()) {
        expected.merge(codes_of(file));
    }
    for (auto code = static_cast<int>(ErrorCode::id_reused);
         code <= static_cast<int>(ErrorCode::declaration_state);
         ++code) {
        const auto each = static_cast<ErrorCode>(code);
        // The codes of memberships need nodes' keys, so they are tested in membership_test.cpp.
        const bool elsewhere =
            each >= ErrorCode::membership_open && each <= ErrorCode::membership_invalid;
        if (!elsewhere && each != ErrorCode::signature_missing) {
            EXPECT_TRUE(expected.contains(std::string(name_of(each)))) << name_of(each);
        }
    }
}

// Checks that wrong expectations fail. Otherwise every file would pass.
TEST(RulesText, ARowWithAnotherResultFails) {
    Script script;
    script.line("use city.world");
    const RowResult result = script.row("szmetro submit B1 ride G1 u1 8570 m");
    EXPECT_EQ(result.code, "ok");
    EXPECT_EQ(result.facts.at("counted"), "1");
    EXPECT_EQ(script.row("payapp submit B2 ride G1 u2 8570 m").code, "activity_conflict");
}

}  // namespace
}  // namespace tanji::ledger::test
