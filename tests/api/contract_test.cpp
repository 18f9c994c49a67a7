// api/openapi.json and the code describe the same API.
#include "api/routes/assets.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/api/desk.h"

#include <map>
#include <set>

#include <gtest/gtest.h>

namespace tanji::api {
namespace {

const JsonValue& contract() {
    static const JsonValue value = [] {
        auto read = parse_tolerant_json(assets::openapi_json);
        EXPECT_TRUE(read) << read.error().detail;
        return read ? std::move(*read) : JsonValue{};
    }();
    return value;
}

// "GET /v1/leaves/{n}" → operationId
std::map<std::string, std::string> operations() {
    std::map<std::string, std::string> found;
    for (const auto& path : *contract().find("paths")->object()) {
        for (const auto& operation : *path.value.object()) {
            const std::string method = operation.name == "get" ? "GET " : "POST ";
            found[method + path.name] = *operation.value.find("operationId")->string();
        }
    }
    return found;
}

TEST(Contract, HasEveryRouteOfTheCodeAndNoOther) {
    SmallNode node;
    const Desk desk(node);
    std::map<std::string, std::string> routes;
    for (const Route* route : desk.router().routes()) {
        std::string pattern(route->pattern);
        if (const auto tail = pattern.find("*}"); tail != std::string::npos) {
            pattern.erase(tail, 1);
        }
        routes[std::string(route->method) + " " + pattern] = route->name;
    }
    EXPECT_EQ(routes, operations());
}

TEST(Contract, NamesTheQueryParametersThatTheRoutesKnow) {
    SmallNode node;
    const Desk desk(node);
    for (const Route* route : desk.router().routes()) {
        std::string pattern(route->pattern);
        if (const auto tail = pattern.find("*}"); tail != std::string::npos) {
            pattern.erase(tail, 1);
        }
        const auto* path = contract().find("paths")->find(pattern);
        ASSERT_NE(path, nullptr) << pattern;
        const auto* operation = path->find(route->method == "GET" ? "get" : "post");
        std::set<std::string> named;
        if (const auto* parameters = operation->find("parameters")) {
            for (const auto& parameter : *parameters->array()) {
                if (*parameter.find("in")->string() == "query") {
                    named.insert(*parameter.find("name")->string());
                }
            }
        }
        EXPECT_EQ(named, std::set<std::string>(route->query.begin(), route->query.end()))
            << route->name;
    }
}

// The type in the example of a signed command.
std::string example_type(const JsonValue& operation) {
    const auto* content = operation.find("requestBody")->find("content");
    const auto* bare = content->find("application/vnd.tanji.command+json")->find("example");
    const std::string* sent =
        content->find("application/json")->find("example")->find("payload")->string();
    const auto payload = parse_json(from_base64(*sent).value_or(""));
    EXPECT_TRUE(payload);
    EXPECT_EQ(*payload->find("type")->string(), *bare->find("type")->string());
    return *bare->find("type")->string();
}

// The type in the example of the answer to a command.
std::string answered_type(const JsonValue& operation) {
    for (const auto& response : *operation.find("responses")->object()) {
        if (response.name.starts_with('2')) {
            const auto* json = response.value.find("content")->find("application/json");
            return *json->find("example")->find("type")->string();
        }
    }
    return {};
}

TEST(Contract, ShowsACommandOfItsOwnTypeAtEachPath) {
    SmallNode node;
    const Desk desk(node);
    std::size_t count = 0;
    for (const Route* route : desk.router().routes()) {
        if (route->body != BodyRule::command) {
            continue;
        }
        const auto* operation =
            contract().find("paths")->find(std::string(route->pattern))->find("post");
        const std::string& type = *operation->find("summary")->string();
        EXPECT_EQ(example_type(*operation), type) << route->name;
        EXPECT_EQ(answered_type(*operation), type) << route->name;
        ++count;
    }
    EXPECT_GT(count, 20U);
}

// Follows a reference to a schema.
const JsonValue& schema_of(const JsonValue& reference) {
    const std::string& path = *reference.find("$ref")->string();
    const auto* schemas = contract().find("components")->find("schemas");
    return *schemas->find(path.substr(path.rfind('/') + 1));
}

// Otherwise a client generated from the contract cannot write the command or read its result.
TEST(Contract, HasABodyAndAResultForEveryCommand) {
    const auto* schemas = contract().find("components")->find("schemas");
    const auto* command = schemas->find("Command");
    std::vector<std::string_view> types;
    for (const auto& alternative : *command->find("oneOf")->array()) {
        const JsonValue& schema = schema_of(alternative);
        const auto* properties = schema.find("properties");
        types.push_back(*properties->find("type")->find("const")->string());
        EXPECT_NE(schemas->find(*schema.find("x-result")->string()), nullptr) << types.back();
    }
    EXPECT_EQ(types, ledger::command_types());
    EXPECT_EQ(
        command->find("properties")->find("type")->find("enum")->array()->size(), types.size()
    );
}

}  // namespace
}  // namespace tanji::api
