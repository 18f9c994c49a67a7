#include "tools/gateway/core/fields.h"

#include "ledger/base/text.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/base/format.h"

#include <algorithm>
#include <map>
#include <set>

#include <boost/beast/http/status.hpp>
#include <fmt/ranges.h>

namespace tanji::gateway {
namespace {

constexpr std::size_t field_errors_max = 100;

std::string pointer_below(const std::string& parent, std::string_view name) {
    std::string pointer = parent + "/";
    for (const char c : name) {
        pointer += c == '~' ? "~0" : c == '/' ? "~1" : std::string(1, c);
    }
    return pointer;
}

const JsonValue& object_or_empty(const JsonValue* value) {
    static const JsonValue empty{JsonValue::Object()};
    return value != nullptr && value->object() != nullptr ? *value : empty;
}

}  // namespace

Json Problem::json() const {
    namespace http = boost::beast::http;
    const auto phrase = http::obsolete_reason(static_cast<http::status>(status));
    Json body = more;
    body.add({
        {"type", "about:blank"},
        {"title", std::string_view(phrase.data(), phrase.size())},
        {"status", status},
        {"code", code},
        {"detail", detail.english},
        {"detail_zh", detail.in("zh")},
        {"retryable", is_retryable()},
    });
    if (!errors.empty()) {
        body.add("errors", json_array(errors, [](const FieldError& error) {
                     return json_object({
                         {"pointer", error.pointer},
                         {"detail", error.detail.english},
                         {"detail_zh", error.detail.in("zh")},
                     });
                 }));
    }
    return body;
}

void need(bool holds, int status, std::string_view code, const Message& detail) {
    if (!holds) {
        throw Problem(status, std::string(code), detail);
    }
}

JsonValue json_of(std::string_view text) {
    auto value = parse_tolerant_json(text);
    return value ? std::move(*value) : JsonValue();
}

const JsonValue& member_of(const JsonValue& object, std::string_view name) {
    static const JsonValue null;
    const JsonValue* found = object.find(name);
    return found != nullptr ? *found : null;
}

struct FieldReader::Shared {
    struct Opened {
        const JsonValue* object = nullptr;
        std::set<std::string, std::less<>> known_names;
    };

    void add(std::string pointer, Message detail) {
        // The members of an object that is itself wrong have no errors of their own.
        const auto covers = [&](const FieldError& error) {
            return pointer == error.pointer || pointer.starts_with(error.pointer + "/");
        };
        if (errors.size() < field_errors_max && std::ranges::none_of(errors, covers)) {
            errors.push_back({std::move(pointer), std::move(detail)});
        }
    }

    std::map<std::string, Opened> opened;  // by pointer
    std::vector<FieldError> errors;
};

FieldReader::FieldReader(const JsonValue& object)
    : FieldReader(object, "", std::make_shared<Shared>()) {}

FieldReader::FieldReader(
    const JsonValue& object, std::string pointer, std::shared_ptr<Shared> shared
)
    : object_(&object_or_empty(&object)),
      pointer_(std::move(pointer)),
      shared_(std::move(shared)) {
    shared_->opened[pointer_].object = object_;
    if (object.object() == nullptr) {
        shared_->add(pointer_, tr("must be an object"));
    }
}

const JsonValue* FieldReader::find(std::string_view name, bool is_required) {
    shared_->opened[pointer_].known_names.emplace(name);
    if (has(name)) {
        return object_->find(name);
    }
    if (is_required) {
        error(name, tr("is required"));
    }
    return nullptr;
}

bool FieldReader::has(std::string_view name) const {
    const bool is_given = !member_of(*object_, name).is_null();
    if (!is_given) {  // so null is accepted, and a misspelling gets a suggestion
        shared_->opened[pointer_].known_names.emplace(name);
    }
    return is_given;
}

std::vector<std::string> FieldReader::names() const {
    std::vector<std::string> all;
    for (const JsonMember& member : *object_->object()) {
        all.push_back(member.name);
    }
    return all;
}

std::string FieldReader::document(std::string_view name, std::size_t bytes_max) {
    const JsonValue* found = find(name, true);
    const std::string* given = found != nullptr ? found->string() : nullptr;
    const auto is_allowed = [](char c) {
        return c == '\n' || c == '\r' || c == '\t' || is_plain_text({&c, 1});
    };
    if (given == nullptr || given->empty() || given->size() > bytes_max) {
        error(name, tr("must be a string of 1 to {} bytes", bytes_max));
    } else if (!std::ranges::all_of(*given, is_allowed)) {
        error(name, tr("must not contain control characters"));
    } else {
        return *given;
    }
    return {};
}

std::string FieldReader::text(std::string_view name, std::size_t bytes_max) {
    std::string given = document(name, bytes_max);
    if (!is_plain_text(given)) {
        error(name, tr("must not contain control characters"));
        given.clear();
    }
    return given;
}

std::string FieldReader::text_or(
    std::string_view name, std::string_view usual, std::size_t bytes_max
) {
    return find(name, false) != nullptr ? text(name, bytes_max) : std::string(usual);
}

std::string FieldReader::hex(std::string_view name, std::size_t digits) {
    find(name, true);
    std::string given = object_->text_in(name);
    if (given.size() != digits || !from_hex(given)) {
        error(name, tr("must be {} lower-case hexadecimal digits", digits));
        given.assign(digits, '0');
    }
    return given;
}

std::string FieldReader::word(
    std::string_view name, const std::vector<std::string>& words, std::string_view usual
) {
    if (find(name, usual.empty()) != nullptr) {
        if (std::string given = object_->text_in(name); std::ranges::contains(words, given)) {
            return given;
        }
        error(name, tr("must be one of: {}", fmt::format("{}", fmt::join(words, ", "))));
    }
    return std::string(usual);
}

std::int64_t FieldReader::integer(std::string_view name, std::int64_t min, std::int64_t max) {
    const JsonValue* found = find(name, true);
    const std::uint64_t* given = found != nullptr ? found->integer() : nullptr;
    if (given == nullptr || std::cmp_less(*given, min) || std::cmp_greater(*given, max)) {
        error(name, tr("must be an integer from {} to {}", min, max));
        return min;
    }
    return static_cast<std::int64_t>(*given);
}

std::int64_t FieldReader::integer(
    std::string_view name, std::int64_t min, std::int64_t max, std::int64_t usual
) {
    return find(name, false) != nullptr ? integer(name, min, max) : usual;
}

bool FieldReader::boolean(std::string_view name, bool usual) {
    const JsonValue* found = find(name, false);
    if (found != nullptr && found->boolean() == nullptr) {
        error(name, tr("must be true or false"));
        return usual;
    }
    return found != nullptr ? *found->boolean() : usual;
}

std::vector<std::string> FieldReader::texts(
    std::string_view name, const std::vector<std::string>& words
) {
    const JsonValue* found = find(name, false);
    std::vector<std::string> given = words_of(*object_, name);
    const auto is_text = [](const std::string& each) {
        return !each.empty() && is_plain_text(each);
    };
    const auto is_known = [&](const std::string& each) {
        return words.empty() || std::ranges::contains(words, each);
    };
    if ((found != nullptr && found->array() == nullptr) || !std::ranges::all_of(given, is_text)) {
        error(name, tr("must be a list of strings"));
    } else if (!std::ranges::all_of(given, is_known)) {
        error(name, tr("may only contain: {}", fmt::format("{}", fmt::join(words, ", "))));
    } else {
        return given;
    }
    return {};
}

FieldReader FieldReader::object(std::string_view name) {
    const JsonValue* found = find(name, false);
    return {
        found != nullptr ? *found : object_or_empty(nullptr), pointer_below(pointer_, name), shared_
    };
}

std::vector<FieldReader> FieldReader::objects(std::string_view name) {
    if (const JsonValue* found = find(name, false); found != nullptr && found->array() == nullptr) {
        error(name, tr("must be a list of objects"));
    }
    std::vector<FieldReader> readers;
    for (const JsonValue& element : list_of(*object_, name)) {
        const std::string pointer =
            fmt::format("{}/{}", pointer_below(pointer_, name), readers.size());
        readers.push_back({element, pointer, shared_});
    }
    return readers;
}

const JsonValue& FieldReader::value(std::string_view name) {
    find(name, true);
    return member_of(*object_, name);
}

void FieldReader::allow_unset(const std::vector<std::string_view>& fields) {
    for (const std::string_view name : fields) {
        const JsonValue::Array* list = member_of(*object_, name).array();
        if (!has(name) || (list != nullptr && list->empty())) {
            find(name, false);
        }
    }
}

void FieldReader::error(std::string_view name, Message detail) {
    shared_->add(pointer_below(pointer_, name), std::move(detail));
}

bool FieldReader::has_errors() const {
    return !shared_->errors.empty();
}

void FieldReader::finish() {
    constexpr std::size_t suggested_bytes_max = 64;
    constexpr std::size_t quoted_bytes_max = 1'024;
    for (const auto& [pointer, opened] : shared_->opened) {
        for (const JsonMember& member : *opened.object->object()) {
            if (opened.known_names.contains(member.name) ||
                shared_->errors.size() == field_errors_max) {
                continue;
            }
            const auto like = tools::closest_match(
                member.name.substr(0, suggested_bytes_max),
                {opened.known_names.begin(), opened.known_names.end()}
            );
            shared_->add(
                pointer_below(pointer, member.name.size() > quoted_bytes_max ? "…" : member.name),
                like ? tr("is not a known field; did you mean {}?", *like)
                     : tr("is not a known field")
            );
        }
    }
    if (has_errors()) {
        Problem problem(400, "fields_invalid", tr("some fields are invalid: see `errors`"));
        problem.errors = shared_->errors;
        throw std::move(problem);
    }
}

}  // namespace tanji::gateway
