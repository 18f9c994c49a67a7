#include "api/http/router.h"

#include "ledger/base/json.h"
#include "ledger/base/text.h"

#include <algorithm>
#include <cassert>

#include <boost/url/parse.hpp>
#include <boost/url/url_view.hpp>
#include <unicode/ustring.h>

namespace tanji::api {
namespace {

std::vector<std::string_view> split(std::string_view path) {
    std::vector<std::string_view> parts;
    parts.reserve(4);
    while (path.size() > 1) {
        path.remove_prefix(1);  // the slash
        const auto end = std::min(path.find('/'), path.size());
        parts.push_back(path.substr(0, end));
        path.remove_prefix(end);
    }
    return parts;
}

bool is_utf8(std::string_view text) {
    UErrorCode error = U_ZERO_ERROR;
    u_strFromUTF8(nullptr, 0, nullptr, text.data(), static_cast<std::int32_t>(text.size()), &error);
    return error != U_INVALID_CHAR_FOUND;
}

bool is_text(std::string_view text) {
    return is_plain_text(text) && is_utf8(text);
}

bool is_parameter(std::string_view part) {
    return part.starts_with('{');
}

// Ids, accounts and digests are hexadecimal. They may come in capitals, because that makes a QR
// code smaller. No other name consists of 32 or 64 such digits.
std::string in_lower_case_if_id(std::string text) {
    const auto is_digit = [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
    };
    if ((text.size() == 32 || text.size() == 64) && std::ranges::all_of(text, is_digit)) {
        std::ranges::transform(text, text.begin(), [](char c) {
            return c >= 'A' && c <= 'F' ? static_cast<char>(c - 'A' + 'a') : c;
        });
    }
    return text;
}

// The first two segments of a path, up to the first parameter. They distinguish nearly all routes:
// /v1/accounts, /log/tile.
std::string bucket_of(auto first, auto last) {
    std::string made;
    for (int i = 0; i < 2 && first != last; ++i, ++first) {
        if (is_parameter(*first)) {
            break;
        }
        made += '/';
        made += *first;
    }
    return made;
}

// `{name*}` at the end of a pattern matches one or more segments.
bool is_tail(std::string_view part) {
    return part.ends_with("*}");
}

bool matches(const std::vector<std::string_view>& parts, std::span<const std::string> segments) {
    const bool tail = !parts.empty() && is_tail(parts.back());
    if (segments.size() < parts.size() || (segments.size() > parts.size() && !tail)) {
        return false;
    }
    return std::ranges::equal(
        parts,
        segments.first(parts.size()),
        [](std::string_view part, const std::string& text) {
            return is_parameter(part) || part == text;
        }
    );
}

std::vector<Parameter> parameters_of(
    const std::vector<std::string_view>& parts, std::span<const std::string> segments
) {
    std::vector<Parameter> made;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const std::string_view part = parts[i];
        if (!is_parameter(part)) {
            continue;
        }
        const std::string_view name = part.substr(1, part.size() - (is_tail(part) ? 3 : 2));
        made.push_back({std::string(name), in_lower_case_if_id(segments[i])});
        for (std::size_t k = i + 1; is_tail(part) && k < segments.size(); ++k) {
            made.back().value += "/" + segments[k];
        }
    }
    return made;
}

// In the OpenAPI specification, the path of a tile is a single parameter, so generated clients
// escape its slashes. Escaped slashes are refused in all other paths.
std::string with_plain_slashes(std::string_view target) {
    std::string plain(target);
    if (plain.starts_with("/log/tile/")) {
        for (const std::string_view escaped : {"%2F", "%2f"}) {
            for (auto at = plain.find(escaped); at != std::string::npos;
                 at = plain.find(escaped, at)) {
                plain.replace(at, escaped.size(), "/");
            }
        }
    }
    return plain;
}

// Most targets have nothing to decode or to refuse: no query, escape, dot or empty segment.
bool is_literal_path(std::string_view target) {
    const auto is_literal = [](char c) { return is_alphanumeric(c) || c == '/' || c == '-'; };
    return target.starts_with('/') && !target.ends_with('/') && !target.contains("//") &&
           std::ranges::all_of(target, is_literal);
}

}  // namespace

Result<Target> read_target(std::string_view target, const Limits& limits) {
    if (is_literal_path(target)) {
        const auto parts = split(target);
        return Target{
            .path = std::string(target), .segments = {parts.begin(), parts.end()}, .query = {}
        };
    }
    const std::string plain = with_plain_slashes(target);
    const auto view = boost::urls::parse_origin_form(plain);
    if (!view) {
        return refuse(ErrorCode::bad_request, "the request target is malformed");
    }
    Target made;
    made.path = view->encoded_path();
    if (made.path.size() > 1 && made.path.ends_with('/')) {
        return refuse(ErrorCode::bad_request, "the path must not end with a slash");
    }
    for (const auto segment : view->segments()) {
        if (segment.empty() || segment == "." || segment == ".." || segment.contains('/') ||
            !is_text(segment)) {
            return refuse(
                ErrorCode::bad_request,
                "a path segment is empty, consists of dots, or is not valid text"
            );
        }
        made.segments.push_back(segment);
    }
    if (view->encoded_query().empty()) {  // also after a bare `?`, which browsers and Node.js send
        return made;
    }
    for (const auto& parameter : view->params()) {
        if (made.query.size() == limits.query_parameters_max) {
            return refuse(
                ErrorCode::query_invalid,
                "the query has more than {} parameters",
                limits.query_parameters_max
            );
        }
        if (parameter.key.empty() || !is_text(parameter.key) || !is_text(parameter.value)) {
            return refuse(
                ErrorCode::query_invalid, "a query parameter does not have the form name=value"
            );
        }
        const auto same = [&](const Parameter& known) { return known.name == parameter.key; };
        if (std::ranges::any_of(made.query, same)) {
            return refuse(ErrorCode::query_invalid, "parameter {} is repeated", parameter.key);
        }
        const bool names_account = parameter.key == "account";
        made.query.push_back(
            {parameter.key, names_account ? in_lower_case_if_id(parameter.value) : parameter.value}
        );
    }
    return made;
}

void Router::add(Route route) {
    auto entry = std::make_unique<Entry>();
    entry->parts = split(route.pattern);
    entry->route = std::move(route);
    auto& bucket = entries_[bucket_of(entry->parts.begin(), entry->parts.end())];
    assert(std::ranges::none_of(bucket, [&](const auto& known) {
        return known->route.method == entry->route.method &&
               known->route.pattern == entry->route.pattern;
    }));
    // Patterns without parameters come first, so that /log/checkpoint/tip is not read as a
    // parameter.
    const auto later = std::ranges::find_if(bucket, [&](const auto& known) {
        return std::ranges::count_if(known->parts, is_parameter) >
               std::ranges::count_if(entry->parts, is_parameter);
    });
    bucket.insert(later, std::move(entry));
}

void Router::wrap(const std::function<Handler(Handler)>& around) {
    for (auto& [prefix, bucket] : entries_) {
        for (const auto& entry : bucket) {
            entry->route.handler = around(std::move(entry->route.handler));
        }
    }
}

Router::Match Router::find(std::string_view method, std::span<const std::string> segments) const {
    Match match;
    for (std::size_t depth = std::min<std::size_t>(2, segments.size()) + 1; depth-- > 0;) {
        const auto first = segments.begin();
        const auto bucket =
            entries_.find(bucket_of(first, first + static_cast<std::ptrdiff_t>(depth)));
        if (bucket == entries_.end()) {
            continue;
        }
        for (const auto& entry : bucket->second) {
            if (!matches(entry->parts, segments)) {
                continue;
            }
            match.methods.push_back(entry->route.method);
            if (entry->route.method != method || match.route != nullptr) {
                continue;
            }
            match.route = &entry->route;
            match.parameters = parameters_of(entry->parts, segments);
        }
    }
    return match;
}

std::vector<const Route*> Router::routes() const {
    std::vector<const Route*> all;
    for (const auto& [prefix, bucket] : entries_) {
        for (const auto& entry : bucket) {
            all.push_back(&entry->route);
        }
    }
    return all;
}

}  // namespace tanji::api
