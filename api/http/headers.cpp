#include "api/http/headers.h"

#include "api/http/conditions.h"
#include "api/http/router.h"
#include "ledger/base/text.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <utility>

#include <boost/beast/zlib/deflate_stream.hpp>
#include <boost/crc.hpp>
#include <fmt/chrono.h>
#include <fmt/format.h>

namespace tanji::api {
namespace {

bool is_for_everybody(const Route* route) {
    return route == nullptr || route->access == Access::open ||
           route->access == Access::signed_command;
}

// The value of Access-Control-Allow-Origin, or empty for none.
std::string_view allowed(
    const Request& request, std::span<const std::string> origins, bool has_public_routes
) {
    if ((has_public_routes && is_for_everybody(request.route)) ||
        std::ranges::contains(origins, "*")) {
        return "*";
    }
    const std::string* origin = request.field("origin");
    return origin != nullptr && std::ranges::contains(origins, *origin) ? std::string_view(*origin)
                                                                        : std::string_view();
}

void vary_by_origin(Response& response) {
    const auto vary = std::ranges::find(response.fields, "Vary", &Field::name);
    if (vary == response.fields.end()) {
        response.with("Vary", "Origin");
    } else {
        vary->value += ", Origin";
    }
}

// Whether a browser's EventSource sent the request, judged by the fields that all browsers send. An
// EventSource cannot send credentials.
bool is_event_source(const Request& request) {
    const std::string* accept = request.field("accept");
    const std::string* cached = request.field("cache-control");
    return accept != nullptr && *accept == "text/event-stream" && cached != nullptr &&
           *cached == "no-cache" && request.field("authorization") == nullptr;
}

// Between five and fifteen seconds, so that thousands of browsers do not reconnect at once.
unsigned wait_ms(const Request& request) {
    const std::string_view digits = std::string_view(request.trace_id).substr(0, 6);
    unsigned random = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), random, 16);
    return 5'000 + random % 10'000;
}

// A smaller body fits TCP's initial congestion window, so compression would save no round trip.
constexpr std::size_t uncompressed_bytes_max = 8'192;
constexpr int gzip_level = 6;
// Up to this size, the fastest level costs at most about one more packet.
constexpr std::size_t quick_gzip_bytes_max = 32'768;
constexpr int window_bits = 15;
constexpr int memory_level = 8;

// No name, no time, unknown system.
constexpr std::string_view gzip_head("\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\xff", 10);

void append_little_endian(std::string& out, std::uint32_t value) {
    for (int shift = 0; shift < 32; shift += 8) {
        out += static_cast<char>(value >> shift & 0xffU);
    }
}

std::string gzip(std::string_view bytes) {
    namespace zlib = boost::beast::zlib;
    zlib::deflate_stream stream;
    const int level = bytes.size() <= quick_gzip_bytes_max ? 1 : gzip_level;
    stream.reset(level, window_bits, memory_level, zlib::Strategy::normal);
    std::string out(gzip_head);
    out.resize(gzip_head.size() + stream.upper_bound(bytes.size()));
    zlib::z_params at;
    at.next_in = bytes.data();
    at.avail_in = bytes.size();
    at.next_out = out.data() + gzip_head.size();
    at.avail_out = out.size() - gzip_head.size();
    boost::beast::error_code end;
    stream.write(at, zlib::Flush::finish, end);
    if (end != zlib::error::end_of_stream) {
        return {};
    }
    out.resize(gzip_head.size() + at.total_out);
    boost::crc_32_type sum;
    sum.process_bytes(bytes.data(), bytes.size());
    append_little_endian(out, sum.checksum());
    append_little_endian(out, static_cast<std::uint32_t>(bytes.size()));
    return out;
}

}  // namespace

void allow_origin(
    Response& response,
    const Request& request,
    std::span<const std::string> origins,
    bool has_public_routes
) {
    const std::string_view site = allowed(request, origins, has_public_routes);
    if (site != "*" && !origins.empty()) {
        vary_by_origin(response);
    }
    if (!site.empty()) {
        response.with("Access-Control-Allow-Origin", site)
            .with(
                "Access-Control-Expose-Headers",
                "Tanji-Index, Tanji-Certified, Tanji-Replayed, Tanji-Simulated, Tanji-Digest, "
                "Tanji-More, Tanji-Utc-Offset, RateLimit, RateLimit-Policy, ETag, Location, Link, "
                "Date, Retry-After, "
                "X-Request-Id"
            );
    }
}

void allow_headers(
    Response& response,
    const Request& request,
    std::span<const std::string> origins,
    std::string_view methods
) {
    const std::string* origin = request.field("origin");
    if (origin == nullptr) {
        return;
    }
    const bool listed =
        std::ranges::contains(origins, *origin) || std::ranges::contains(origins, "*");
    std::string fields =
        "Content-Type, Tanji-Signature, Tanji-Min-Index, Tanji-Purpose, Idempotency-Key, "
        "If-None-Match, Last-Event-ID, traceparent, tracestate, baggage";
    response.with("Access-Control-Allow-Methods", methods)
        .with("Access-Control-Allow-Headers", listed ? fields + ", Authorization" : fields)
        .with("Access-Control-Max-Age", "86400");
}

std::string http_date(TimeMs time) {
    thread_local std::pair<TimeS, std::string> last = {-1, ""};
    if (const TimeS second = time / ms_per_s; second != last.first) {
        last = {second, fmt::format("{:%a, %d %b %Y %T} GMT", fmt::gmtime(second))};
    }
    return last.second;
}

void ask_to_reconnect(Response& response, const Request& request) {
    if (response.field("Retry-After") == nullptr || !is_event_source(request)) {
        return;
    }
    response.status = 200;
    response.content_type = "text/event-stream";
    response.body =
        fmt::format("retry: {}\n\nevent: bye\ndata: {}\n\n", wait_ms(request), response.body);
}

Response compressed(const Request& request, Response response) {
    response.with("Vary", "Accept-Encoding");
    if (response.body.size() <= uncompressed_bytes_max || !accepts_gzip(request)) {
        return response;
    }
    std::string small = gzip(response.body);
    if (small.empty()) {
        return response;
    }
    response.body = std::move(small);
    for (Field& field : response.fields) {
        if (field.name == "ETag" && !field.value.starts_with("W/")) {
            field.value.insert(0, "W/");
        }
    }
    return response.with("Content-Encoding", "gzip");
}

}  // namespace tanji::api
