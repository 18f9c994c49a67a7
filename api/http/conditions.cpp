#include "api/http/conditions.h"

#include "api/http/framing.h"
#include "api/http/router.h"
#include "ledger/base/crypto.h"
#include "ledger/base/text.h"

#include <algorithm>
#include <cassert>
#include <charconv>
#include <compare>

namespace tanji::api {
namespace {

constexpr std::uint64_t integer_max = (std::uint64_t{1} << 53) - 1;

// Removes the first element of a comma-separated list and returns it.
std::string_view take_element(std::string_view& rest) {
    const auto comma = std::min(rest.find(','), rest.size());
    const std::string_view element = trim(rest.substr(0, comma));
    rest.remove_prefix(std::min(comma + 1, rest.size()));
    return element;
}

// The weight of an element of Accept or Accept-Language in thousandths: its `q`, or 1000 without
// one (RFC 9110 §12.4.2).
int quality_of(std::string_view element) {
    std::string_view value = "1";
    while (element.contains(';')) {
        element = trim(element.substr(element.find(';') + 1));
        if (element.starts_with("q=") || element.starts_with("Q=")) {
            value = trim(element.substr(2, element.find(';') - 2));
        }
    }
    if (!value.starts_with('0')) {
        return 1000;
    }
    int quality = 0;
    int worth = 100;
    for (const char digit : value.substr(std::min<std::size_t>(2, value.size()))) {
        quality += digit >= '0' && digit <= '9' ? worth * (digit - '0') : 0;
        worth /= 10;
    }
    return quality;
}

// How exactly a media range matches a type: 3 for the type itself, 2 for `text/*`, 1 for `*/*`, 0
// for no match.
int closeness(std::string_view range, std::string_view type) {
    if (range == type) {
        return 3;
    }
    if (range == "*/*") {
        return 1;
    }
    const bool kind = range.ends_with("/*") && type.starts_with(range.substr(0, range.size() - 1));
    return kind ? 2 : 0;
}

// How much the caller prefers a type. Only the element of Accept that matches it most exactly
// counts.
struct Preference {
    int quality = 0;
    int position = 0;  // position of that element: 0 for the first, −1 for the second, …

    auto operator<=>(const Preference&) const = default;
};

Preference preference_of(std::string_view accept, std::string_view type) {
    Preference found;
    int closest = 0;
    for (int position = 0; !accept.empty(); --position) {
        const std::string_view element = take_element(accept);
        const int close = closeness(media_type(element), type);
        if (close > closest) {
            closest = close;
            found = {.quality = quality_of(element), .position = position};
        }
    }
    return found;
}

Result<bool> flag(
    const Request& request, std::string_view name, std::string_view yes, std::string_view no
) {
    const std::string* text = request.parameter(name);
    if (text == nullptr || *text == no) {
        return false;
    }
    if (*text != yes) {
        return refuse(ErrorCode::query_invalid, "{} must be {} or {}", name, yes, no);
    }
    return true;
}

constexpr char cursor_version = 1;
constexpr std::size_t mark_bytes = 8;
constexpr std::size_t text_bytes_max = 256;

// Identifies the list that a cursor belongs to: its route, path and filters, but not its page size.
Bytes mark_of(const Request& request) {
    std::vector<std::string> parts;
    for (const Parameter& parameter : request.query) {
        if (parameter.name != "cursor" && parameter.name != "limit" &&
            parameter.name != "batches") {
            parts.push_back(parameter.name + "=" + parameter.value);
        }
    }
    std::ranges::sort(parts);
    Sha256 hash;
    hash.update(request.route->name).update("\n");
    for (const Parameter& parameter : request.path_parameters) {
        hash.update(parameter.value).update("\n");
    }
    for (const std::string& part : parts) {
        hash.update(part).update("\n");
    }
    return Bytes(hash.finish().view().substr(0, mark_bytes));
}

}  // namespace

std::optional<std::uint64_t> parse_integer(std::string_view text) {
    if (text.empty() || text.size() > 16 || !std::ranges::all_of(text, is_digit) ||
        (text.size() > 1 && text.front() == '0')) {
        return std::nullopt;
    }
    std::uint64_t value = 0;
    std::from_chars(text.data(), text.data() + text.size(), value);
    return value <= integer_max ? std::optional(value) : std::nullopt;
}

Result<std::optional<std::uint64_t>> integer_parameter(
    const Request& request, std::string_view name, std::uint64_t min, std::uint64_t max
) {
    const std::string* text = request.parameter(name);
    if (text == nullptr) {
        return std::nullopt;
    }
    const auto value = parse_integer(*text);
    if (!value || *value < min || *value > max) {
        return refuse(
            ErrorCode::query_invalid, "{} must be an integer from {} to {}", name, min, max
        );
    }
    return value;
}

Result<Freshness> freshness(const Request& request) {
    Freshness made;
    TRY_ASSIGN(auto local, flag(request, "consistency", "local", "linearizable"));
    made.local = local;
    if (const std::string* text = request.field("tanji-min-index")) {
        made.min_index = parse_integer(*text);
        if (!made.min_index) {
            return refuse(ErrorCode::bad_request, "Tanji-Min-Index must be the index of a block");
        }
    }
    return made;
}

Result<std::size_t> page_limit(const Request& request) {
    TRY_ASSIGN(auto limit, integer_parameter(request, "limit", 1, 500));
    return limit.value_or(50);
}

Result<SubmitOptions> submit_options(const Request& request) {
    TRY_ASSIGN(auto dry_run, flag(request, "dry_run", "true", "false"));
    TRY_ASSIGN(auto certified, flag(request, "until", "certified", "committed"));
    TRY_ASSIGN(auto wait, integer_parameter(request, "wait", 1, 30));
    return SubmitOptions{
        .dry_run = dry_run,
        .until_certified = certified,
        .wait_s = static_cast<std::uint32_t>(wait.value_or(10)),
    };
}

bool is_known(const Request& request, std::string_view etag) {
    const std::string* field = request.field("if-none-match");
    if (field == nullptr) {
        return false;
    }
    const auto opaque = [](std::string_view tag) {
        return tag.starts_with("W/") ? tag.substr(2) : tag;
    };
    std::string_view rest = *field;
    while (!rest.empty()) {
        const std::string_view element = take_element(rest);
        if (element == "*" || opaque(element) == opaque(etag)) {
            return true;
        }
    }
    return false;
}

Result<std::string_view> negotiate(
    const Request& request, std::initializer_list<std::string_view> offered
) {
    const std::string* accept = request.field("accept");
    if (accept == nullptr || trim(*accept).empty()) {
        return *offered.begin();
    }
    std::string_view best;
    Preference max;
    for (const std::string_view type : offered) {
        const Preference preference = preference_of(*accept, type);
        if (preference.quality > 0 && (best.empty() || preference > max)) {
            best = type;
            max = preference;
        }
    }
    if (best.empty()) {
        return refuse(
            ErrorCode::not_acceptable, "the reply is available only as {}", fmt::join(offered, ", ")
        );
    }
    return best;
}

bool accepts_gzip(const Request& request) {
    const std::string* accepted = request.field("accept-encoding");
    std::string_view rest = accepted != nullptr ? std::string_view(*accepted) : std::string_view();
    while (!rest.empty()) {
        const std::string_view element = take_element(rest);
        if (media_type(element) == "gzip") {
            return quality_of(element) > 0;
        }
    }
    return false;
}

std::string media_type(std::string_view field) {
    return lower(trim(field.substr(0, field.find(';'))));
}

Language preferred_language(const std::string* accept_language, Language otherwise) {
    if (accept_language == nullptr) {
        return otherwise;
    }
    Language preferred = otherwise;
    int max = 0;
    std::string_view rest = *accept_language;
    while (!rest.empty()) {
        const std::string element = lower(take_element(rest));
        const bool known = element.starts_with("en") || element.starts_with("zh");
        if (const int quality = quality_of(element); known && quality > max) {
            preferred = element.starts_with("en") ? Language::en : Language::zh;
            max = quality;
        }
    }
    return preferred;
}

std::optional<std::string> trace_id_of(const std::string* traceparent) {
    // <version>-<trace id>-<parent id>-<flags> with 2, 32, 16 and 2 digits. Later versions may have
    // more at the end.
    constexpr std::string_view form = "hh-hhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhh-hhhhhhhhhhhhhhhh-hh";
    if (traceparent == nullptr || traceparent->size() < form.size()) {
        return std::nullopt;
    }
    const std::string_view text = *traceparent;
    const auto fits = [](char wanted, char c) {
        return wanted == 'h' ? (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') : c == wanted;
    };
    const bool ends =
        text.size() == form.size() || (text[form.size()] == '-' && !text.starts_with("00"));
    if (!ends || text.starts_with("ff") ||
        !std::ranges::equal(form, text.substr(0, form.size()), fits)) {
        return std::nullopt;
    }
    const std::string_view trace = text.substr(3, 32);
    const std::string_view parent = text.substr(36, 16);
    const auto is_zero = [](std::string_view id) {
        return id.find_first_not_of('0') == std::string_view::npos;
    };
    if (is_zero(trace) || is_zero(parent)) {
        return std::nullopt;
    }
    return std::string(trace);
}

// Gets random bytes for many ids at once, because asking the system takes longer than the rest.
std::string new_trace_id() {
    constexpr std::size_t id_bytes = 16;
    thread_local Bytes unused;
    if (unused.empty()) {
        unused = random_bytes(64 * id_bytes);
    }
    const std::size_t left = unused.size() - id_bytes;
    std::string id = to_hex(ByteView(unused).substr(left));
    unused.resize(left);
    return id;
}

std::string encode_cursor(const Request& request, ByteView last) {
    assert(last.size() <= 160);
    Bytes raw(1, cursor_version);
    raw += mark_of(request);
    raw += last;
    return to_base64url(raw);
}

Result<Bytes> decode_cursor(const Request& request) {
    const std::string* text = request.parameter("cursor");
    if (text == nullptr) {
        return Bytes{};
    }
    const auto raw = text->size() <= text_bytes_max ? from_base64url(*text) : std::nullopt;
    if (!raw || raw->size() <= 1 + mark_bytes || raw->front() != cursor_version) {
        return refuse(
            ErrorCode::cursor_invalid,
            "the cursor is malformed: use the field next of the previous page"
        );
    }
    if (raw->substr(1, mark_bytes) != mark_of(request)) {
        return refuse(ErrorCode::cursor_invalid, "the cursor belongs to another list or filter");
    }
    return raw->substr(1 + mark_bytes);
}

}  // namespace tanji::api
