// Builds small JSON values, such as the bodies of commands, in one expression:
//
//     json_object({{"member", member}, {"scope", scopes}, {"memo", or_null(memo)}})
//
// Members keep their order. Each value is a string of its own, so long outputs use JsonWriter.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"

#include <concepts>
#include <initializer_list>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>

namespace tanji::tools {

class Json {
public:
    using Members = std::initializer_list<std::pair<std::string_view, Json>>;

    // NOLINTBEGIN(google-explicit-constructor): the conversions are the builder's syntax
    Json(std::nullptr_t) : text_("null") {}
    Json(bool value) : text_(value ? "true" : "false") {}
    // REQUIRES: not negative. Amounts are strings: see json_amount().
    Json(std::integral auto value) : text_(std::to_string(value)) {}
    Json(std::string_view text) : text_(JsonWriter().string(text).text()) {}
    Json(const std::string& text) : Json(std::string_view(text)) {}
    Json(const char* text) : Json(std::string_view(text)) {}
    Json(const PublicKey& key) : Json(to_base64(key.view())) {}
    Json(const JsonValue& value) : text_(to_canonical_text(value)) {}
    template <typename Value>
    Json(const std::optional<Value>& value) : Json(value ? Json(*value) : Json(nullptr)) {}
    template <std::integral Number>
    Json(const std::pair<Number, Number>& range)
        : text_(fmt::format("[{},{}]", range.first, range.second)) {}
    template <std::ranges::range Values>
        requires(!std::convertible_to<Values, std::string_view>)
    Json(const Values& values) {
        JsonWriter out;
        out.open_array();
        for (const auto& value : values) {
            out.raw(Json(value).text());
        }
        text_ = out.close_array().take();
    }
    operator std::string_view() const { return text_; }
    // NOLINTEND(google-explicit-constructor)

    // From text that is already canonical JSON.
    static Json raw(std::string_view text) {
        Json json = nullptr;
        json.text_ = text;
        return json;
    }

    // Appends members. REQUIRES: this is an object.
    Json& add(std::string_view name, const Json& value) {
        text_.pop_back();
        text_ += (text_.size() > 1 ? "," : "") + Json(name).text_ + ':' + value.text_ + '}';
        return *this;
    }
    Json& add(Members members) {
        for (const auto& [name, value] : members) {
            add(name, value);
        }
        return *this;
    }

    const std::string& text() const { return text_; }

private:
    std::string text_;
};

inline Json json_object(Json::Members members) {
    return Json::raw("{}").add(members);
}

Json json_array(const auto& values, const auto& to_json) {
    return std::views::transform(values, to_json);
}

inline Json json_amount(Int128 amount) {
    return to_decimal(amount);
}

inline Json or_null(const std::string& text) {
    return text.empty() ? nullptr : Json(text);
}
inline Json or_null(const std::optional<Hash>& digest) {
    return digest ? Json(digest->hex()) : nullptr;
}

}  // namespace tanji::tools
