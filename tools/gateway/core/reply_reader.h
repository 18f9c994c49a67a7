// Reads a node's reply into a struct that Boost.Describe lists (replies.h). It invents no value: a
// field that is missing or has another type is a Failure that names it. Unknown fields are ignored,
// so the replies of newer nodes stay readable. The struct declares the exceptions:
//
// - a std::optional member may be null, but must be present;
// - a member that `may_omit` names may be absent, and then keeps its initial value;
// - a JsonValue member takes any value, and an undescribed `json` gets the whole object;
// - `check()` refuses values that no honest node sends.

#pragma once

#include "ledger/base/json.h"
#include "tools/lib/text/message.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/describe/class.hpp>
#include <boost/describe/members.hpp>
#include <boost/mp11/algorithm.hpp>

namespace tanji::gateway {

// Throws the Failure that names the field, unless the condition holds.
void need_valid_field(bool is_valid, std::string_view name);

void read_field(const JsonValue& json, std::string_view name, bool& value);
// A number, or an amount, which nodes write as a decimal text.
void read_field(const JsonValue& json, std::string_view name, std::int64_t& value);
void read_field(const JsonValue& json, std::string_view name, std::string& value);
// {zh, en}
void read_field(const JsonValue& json, std::string_view name, Message& value);
void read_field(const JsonValue& json, std::string_view name, JsonValue& value);
template <typename Value>
void read_field(const JsonValue& json, std::string_view name, std::optional<Value>& value);
template <typename Value>
void read_field(const JsonValue& json, std::string_view name, std::vector<Value>& values);

// Calls `visit` with the name of each field, its member, and whether the node may omit it.
template <typename Reply>
void each_field(Reply& reply, const auto& visit) {
    using Members = boost::describe::describe_members<Reply, boost::describe::mod_public>;
    boost::mp11::mp_for_each<Members>([&](auto member) {
        std::string_view name = member.name;
        if (name.ends_with('_')) {  // a keyword of C++
            name.remove_suffix(1);
        }
        bool may_omit = false;
        if constexpr (requires { Reply::may_omit; }) {
            may_omit = std::ranges::contains(Reply::may_omit, name);
        }
        visit(name, reply.*member.pointer, may_omit);
    });
}

template <typename Reply>
    requires boost::describe::has_describe_members<Reply>::value
void read_field(const JsonValue& json, std::string_view name, Reply& reply) {
    need_valid_field(json.object() != nullptr, name);
    each_field(reply, [&](std::string_view field, auto& member, bool may_omit) {
        if (const JsonValue* const found = json.find(field)) {
            read_field(*found, field, member);
        } else {
            need_valid_field(may_omit, field);
        }
    });
    if constexpr (requires { reply.json; }) {
        reply.json = json;
    }
    if constexpr (requires { reply.check(); }) {
        reply.check();
    }
}

template <typename Value>
void read_field(const JsonValue& json, std::string_view name, std::optional<Value>& value) {
    if (!json.is_null()) {
        read_field(json, name, value.emplace(Value{}));
    }
}

template <typename Value>
void read_field(const JsonValue& json, std::string_view name, std::vector<Value>& values) {
    need_valid_field(json.array() != nullptr, name);
    for (const JsonValue& element : *json.array()) {
        read_field(element, name, values.emplace_back());
    }
}

template <typename Reply>
Reply read_reply(const JsonValue& json) {
    Reply reply;
    read_field(json, "/", reply);
    return reply;
}

// For the elements of a list.
template <typename Reply>
std::vector<Reply> read_replies(const JsonValue::Array& elements) {
    std::vector<Reply> replies(elements.size());
    std::ranges::transform(elements, replies.begin(), read_reply<Reply>);
    return replies;
}

}  // namespace tanji::gateway
