// What is said about a command whose body has one or two faults. Ledgers store the first fault of a
// proposed command, so under closed rules neither its place nor its sentence may change.
#include "ledger/base/messages.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/support/vectors.h"

#include <sstream>

#include <gtest/gtest.h>

namespace tanji::ledger {
namespace {

struct ValidBody {
    std::string type;
    std::string version;
    JsonValue value;
};

std::vector<ValidBody> valid_bodies() {
    const auto path = std::filesystem::path(tests::data_folder) / "ledger" / "bodies.txt";
    std::istringstream file(tests::read_file(path).value());
    std::vector<ValidBody> bodies;
    for (std::string line; std::getline(file, line);) {
        if (line.starts_with('#')) {
            continue;
        }
        std::istringstream words(line);
        ValidBody body;
        std::string json;
        words >> body.type >> body.version;
        std::getline(words, json);
        body.value = parse_json(json).value();
        bodies.push_back(std::move(body));
    }
    return bodies;
}

std::string first_error(const ValidBody& body, std::uint64_t rules) {
    StoredCommand command;
    command.envelope.payload = fmt::format(
        R"({{"type":"{}","v":{},"ledger":"{}","id":"{}","not_after":0,"salt":"{}","body":{}}})",
        body.type,
        body.version,
        Hash{}.hex(),
        std::string(32, '1'),
        Salt{}.hex(),
        to_canonical_text(body.value)
    );
    const auto parsed = parse_command(std::move(command), Hash{}, rules);
    return parsed ? "ok"
                  : parsed.error().pointer + " " + older_rules::stored_detail(parsed.error());
}

// Makes faults in a body, one after another, and writes down what is said about each.
class Spoiler {
public:
    Spoiler(ValidBody body, std::uint64_t rules) : body_(std::move(body)), rules_(rules) {
        told_ = fmt::format("{} {}: {}\n", body_.type, body_.version, first_error(body_, rules_));
        spoil(body_.value, "");
    }
    const std::string& told() const { return told_; }

private:
    void tell(const std::string& what) {
        told_ += fmt::format("  {}: {}\n", what, first_error(body_, rules_));
    }

    void spoil(JsonValue& value, const std::string& place) {
        if (auto* object = std::get_if<JsonValue::Object>(&value.value)) {
            spoil_members(*object, place);
        } else if (auto* array = std::get_if<JsonValue::Array>(&value.value);
                   array != nullptr && !array->empty()) {
            spoil(array->front(), place + "/0");
        }
    }

    void spoil_members(JsonValue::Object& members, const std::string& place) {
        const JsonValue::Object valid = members;
        for (std::size_t i = 0; i < valid.size(); ++i) {
            const std::string name = place + "/" + valid[i].name;
            members.erase(members.begin() + static_cast<std::ptrdiff_t>(i));
            tell("without " + name);
            members = valid;
            members[i].value = {};
            tell("null " + name);
            make_wrong(members[i].value);
            tell("wrong " + name);
            if (i + 1 < valid.size()) {
                make_wrong(members[i + 1].value);
                tell("wrong " + name + " and " + valid[i + 1].name);
            }
            members = valid;
            spoil(members[i].value, name);
        }
    }

    // A value that no field takes.
    static void make_wrong(JsonValue& value) { value.value = JsonValue::Array(1, JsonValue{}); }

    ValidBody body_;
    std::uint64_t rules_;
    std::string told_;
};

std::string errors_under(std::uint64_t rules, const ValidBody& body) {
    return is_known_command(body.type, std::stoull(body.version), rules)
               ? Spoiler(body, rules).told()
               : "";
}

// After rules 2, a golden file has only the commands whose errors differ from the previous version.
TEST(CommandBodies, FaultsAreFoundInTheSameOrderWithTheSameWords) {
    for (std::uint64_t rules = 2; rules <= closed_rules; ++rules) {
        std::string changed;
        for (const ValidBody& body : valid_bodies()) {
            const std::string errors = errors_under(rules, body);
            if (rules == 2 || errors != errors_under(rules - 1, body)) {
                changed += errors;
            }
        }
        const std::string file = rules == 2 ? "bodies.txt" : fmt::format("bodies-{}.txt", rules);
        tests::expect_golden(file, changed);
    }
}

TEST(CommandBodies, EveryCommandHasAValidOne) {
    std::vector<std::string> types;
    for (const ValidBody& body : valid_bodies()) {
        if (types.empty() || types.back() != body.type) {
            types.push_back(body.type);
        }
    }
    const auto known = command_types();
    EXPECT_EQ(types, std::vector<std::string>(known.begin(), known.end()));
}

}  // namespace
}  // namespace tanji::ledger
