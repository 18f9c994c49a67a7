#include "ledger/base/json.h"
#include "ledger/base/messages.h"
#include "tests/support/folders.h"
#include "tests/support/vectors.h"

#include <set>
#include <sstream>

#include <gtest/gtest.h>

// Tests the sentences of refusals and their names. tests/refusals.py compares them with the code.
namespace tanji::ledger {
namespace {

TEST(Sentences, NamesAndPatternsAreUnique) {
    std::set<std::string_view> names;
    for (const MessageTemplate& message : messages()) {
        EXPECT_TRUE(names.insert(message.name).second) << message.name;
        EXPECT_EQ(find_pattern(message.english), &message) << message.english;
    }
}

// Ledgers under rules 1 store the whole text. tests/golden/sentences.txt has those of the releases.
TEST(Sentences, ARewordedOneIsStoredInItsOldWords) {
    std::istringstream released(
        *tests::read_file(std::string(tests::data_folder) + "/golden/sentences.txt")
    );
    std::size_t lines = 0;
    for (std::string line; std::getline(released, line); ++lines) {
        const std::string name = line.substr(0, line.find('\t'));
        const std::string text = line.substr(name.size() + 1);
        const MessageTemplate* message = find_message(name);
        ASSERT_NE(message, nullptr) << name;
        EXPECT_EQ(find_pattern(text), message) << "a node of that release may send it: " << text;
        Error refused;
        refused.pattern = message->english;
        refused.values = {"Ann", "2", "3", "4", "5"};
        const Params params = params_of(*message, refused.values);
        refused.detail = fill_in(message->english, params);
        EXPECT_EQ(older_rules::stored_detail(refused), fill_in(text, params)) << name;
    }
    EXPECT_GT(lines, 300U);
}

TEST(Sentences, AreFilledWithTheirValues) {
    const auto refused = refuse(
        ErrorCode::insufficient_points, "usable {}, needed {}, programme {}", 120, 200, "green"
    );
    const Error& error = refused.error();
    EXPECT_EQ(error.detail, "usable 120, needed 200, programme green");
    EXPECT_EQ(error.values, (std::vector<std::string>{"120", "200", "green"}));
    const MessageTemplate* message = find_pattern(error.pattern);
    ASSERT_NE(message, nullptr);
    EXPECT_EQ(message->name, "points_short");
    EXPECT_EQ(fill_in(message->english, params_of(*message, error.values)), error.detail);
    EXPECT_EQ(fill_in(message->english, {}), "usable , needed , programme ");
}

// Tests braces in the sentence, braces in a value, and a name before the fault.
TEST(Sentences, KeepEscapedBraces) {
    const auto value = parse_json(R"({"{name}":"Metro"})");
    ASSERT_TRUE(value);
    JsonErrors errors;
    JsonReader in(*value, "", errors);
    in.slug("{name}");
    const auto refused = errors.refusal();
    const Error& error = refused.error();
    EXPECT_EQ(error.detail, "{name} is not [a-z][a-z0-9-]{1,31}");
    const MessageTemplate* message = find_pattern(error.pattern);
    ASSERT_NE(message, nullptr);
    EXPECT_EQ(fill_in(message->english, params_of(*message, error.values)), error.detail);
}

}  // namespace
}  // namespace tanji::ledger
