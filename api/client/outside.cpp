#include "api/client/outside.h"

#include "ledger/base/json.h"
#include "ledger/base/text.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <map>
#include <mutex>
#include <sstream>
#include <system_error>

#include <arpa/inet.h>
#include <curl/curl.h>

namespace tanji::api {
namespace {

struct FreeCurlPart {
    void operator()(CURL* handle) const { curl_easy_cleanup(handle); }
    void operator()(CURLU* url) const { curl_url_cleanup(url); }
    void operator()(curl_slist* list) const { curl_slist_free_all(list); }
};
using CurlHandle = std::unique_ptr<CURL, FreeCurlPart>;

// A handle keeps its connection open, but serves only one thread at a time.
class IdleHandles {
public:
    CurlHandle take(const std::string& server) {
        std::unique_lock locked(mutex_);
        auto found = idle_.extract(server);
        locked.unlock();
        // Firewalls drop idle flows without a reset.
        const bool is_fresh =
            found && std::chrono::abs(Clock::now() - found.mapped().since) < idle_max;
        return is_fresh ? std::move(found.mapped().handle) : CurlHandle(curl_easy_init());
    }

    void keep(const std::string& server, CurlHandle handle) {
        curl_easy_reset(handle.get());
        const std::scoped_lock locked(mutex_);
        idle_.emplace(server, Idle{std::move(handle), Clock::now()});
    }

private:
    using Clock = std::chrono::system_clock;  // unlike libcurl's, it runs while the machine sleeps
    static constexpr std::chrono::seconds idle_max{30};
    struct Idle {
        CurlHandle handle;
        Clock::time_point since;
    };

    std::mutex mutex_;
    std::multimap<std::string, Idle> idle_;
};

// Collects a reply within its limits. A callback that returns 0 ends the transfer.
struct IncomingReply {
    static constexpr std::size_t head_bytes_max = 64 * 1024;

    static std::size_t on_head(char* data, std::size_t, std::size_t size, IncomingReply* self) {
        const std::string_view line(data, size);
        const bool is_blank = line == "\r\n" || line == "\n";
        self->has_head = is_blank || (self->has_head && !line.starts_with("HTTP/"));
        self->head_bytes += size;
        return self->head_bytes <= head_bytes_max ? size : 0;
    }

    static std::size_t on_body(char* data, std::size_t, std::size_t size, IncomingReply* self) {
        self->body.append(data, size);
        return self->body.size() <= self->body_bytes_max ? size : 0;
    }

    std::size_t body_bytes_max = 0;
    std::string body = {};
    std::size_t head_bytes = 0;
    bool has_head = false;  // libcurl takes a head that was cut off for a reply
};

std::string environment_text(const char* name) {
    // NOLINTNEXTLINE(concurrency-mt-unsafe): the environment changes only before threads start
    const char* const value = std::getenv(name);
    return value != nullptr ? value : "";
}

std::string without_wildcard(const std::string& entry) {
    return entry.starts_with("*.") ? entry.substr(2) : entry;
}

void set_route(CURL* curl, const OutsideServer& server, const std::string& target) {
    curl_easy_setopt(curl, CURLOPT_URL, (server.url + target).c_str());
    curl_easy_setopt(curl, CURLOPT_PATH_AS_IS, 1L);
    curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
    curl_easy_setopt(curl, CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
    curl_easy_setopt(curl, CURLOPT_USERAGENT, "Tanji");
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, static_cast<long>(server.timeout_ms));
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    // Or a hanging name lookup outlasts the timeout.
    curl_easy_setopt(curl, CURLOPT_QUICK_EXIT, 1L);

    // Both are always set, because libcurl would otherwise read the environment.
    std::string direct = "localhost,127.0.0.0/8,::1";
    for (const std::string& entry : server.proxy.except) {
        direct += "," + without_wildcard(entry);
    }
    curl_easy_setopt(curl, CURLOPT_NOPROXY, direct.c_str());
    curl_easy_setopt(curl, CURLOPT_PROXY, server.proxy.url.c_str());
    curl_easy_setopt(curl, CURLOPT_PROXYPORT, 80L);  // if its URL has none

    // libcurl ignores OpenSSL's variables, and the portable archive finds its roots through them.
    if (const std::string file = environment_text("SSL_CERT_FILE"); !file.empty()) {
        curl_easy_setopt(curl, CURLOPT_CAINFO, file.c_str());
    }
    if (const std::string folder = environment_text("SSL_CERT_DIR"); !folder.empty()) {
        curl_easy_setopt(curl, CURLOPT_CAPATH, folder.c_str());
    }
}

// It has no duration, because callers log a failure again when its text changes.
std::string failure_reason(CURL* curl, CURLcode code, std::string_view detail) {
    if (code == CURLE_WRITE_ERROR) {
        return "the reply is too large";
    }
    if (code == CURLE_OK) {
        return "the reply is incomplete";
    }
    detail = detail.substr(0, detail.find(" after "));
    long cause = 0;
    curl_easy_getinfo(curl, CURLINFO_OS_ERRNO, &cause);
    if (code == CURLE_COULDNT_CONNECT && cause != 0 && is_plain_text(detail)) {
        return fmt::format(
            "{}: {}", detail, std::generic_category().message(static_cast<int>(cause))
        );
    }
    return std::string(
        !detail.empty() && is_plain_text(detail) ? detail : curl_easy_strerror(code)
    );
}

}  // namespace

bool is_outside_url(std::string_view url) {
    const std::unique_ptr<CURLU, FreeCurlPart> parsed(curl_url());
    const auto is_read = [&](const std::string& text) {
        return curl_url_set(parsed.get(), CURLUPART_URL, text.c_str(), 0) == CURLUE_OK;
    };
    return (url.starts_with("http://") || url.starts_with("https://")) && is_plain_text(url) &&
           is_read(split_url(url).server) && is_read(std::string(url));
}

bool is_proxy_url(const std::string& url) {
    return url.starts_with("http://") && is_outside_url(url) && split_url(url).target == "/";
}

bool is_proxy_exception(const std::string& entry) {
    in6_addr address{};
    if (const std::size_t slash = entry.find('/'); slash != std::string::npos) {
        // libcurl 7.88 misreads /0, and IPv6 networks such as fc00::/7.
        const auto bits = parse_int<std::uint8_t>(entry.substr(slash + 1)).value_or(0);
        return bits >= 1 && bits <= 32 &&
               ::inet_pton(AF_INET, entry.substr(0, slash).c_str(), &address) == 1;
    }
    const auto is_of_name = [](char c) {
        return is_alphanumeric(c) || std::string_view("._-").contains(c);
    };
    const std::string host = without_wildcard(entry);
    return (!host.empty() && std::ranges::all_of(host, is_of_name)) ||
           ::inet_pton(AF_INET6, host.c_str(), &address) == 1;
}

Result<ProxySettings> anchor_proxy() {
    ProxySettings proxy{.url = environment_text("TANJI_ANCHOR_PROXY")};
    if (!proxy.url.empty() && !is_proxy_url(proxy.url)) {
        return refuse(
            ErrorCode::bad_request,
            "TANJI_ANCHOR_PROXY must be a URL such as http://USER:PASSWORD@proxy.example:3128. "
            "Percent-encode its login, for example @ as %40"
        );
    }
    std::string list = environment_text("TANJI_ANCHOR_NO_PROXY");
    std::ranges::replace(list, ',', ' ');
    std::istringstream entries(list);
    for (std::string entry; entries >> entry;) {
        if (!is_proxy_exception(entry)) {
            return refuse(
                ErrorCode::bad_request,
                "TANJI_ANCHOR_NO_PROXY: {:?} is not a host name, an IP address or an IPv4 network",
                without_logins(entry)
            );
        }
        proxy.except.push_back(entry);
    }
    return proxy;
}

std::string without_logins(std::string text) {
    for (auto at = text.find("://"); at != std::string::npos; at = text.find("://", at)) {
        at += 3;
        const std::string authority = text.substr(at, text.find_first_of("/? ", at) - at);
        if (const std::size_t login = authority.rfind('@'); login != std::string::npos) {
            text.erase(at, login + 1);
        }
    }
    return text;
}

Result<ClientReply> call_outside(const OutsideServer& server, const ClientRequest& request) {
    if (!is_outside_url(server.url)) {  // its password could be anywhere, so it is not quoted
        return refuse(ErrorCode::bad_request, "the server's address is not an http or https URL");
    }
    // Never destroyed, because other threads may still be calling when the program exits.
    static auto* const idle_handles = new IdleHandles;

    std::unique_ptr<curl_slist, FreeCurlPart> fields(curl_slist_append(nullptr, "Expect:"));
    for (const HeaderField& field : request.fields) {
        curl_slist_append(fields.get(), (field.name + ": " + field.value).c_str());
    }
    IncomingReply incoming{.body_bytes_max = server.reply_bytes_max};
    std::array<char, CURL_ERROR_SIZE> detail{};
    CurlHandle handle = idle_handles->take(server.url);
    CURL* const curl = handle.get();
    set_route(curl, server, request.target);
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, fields.get());
    if (request.method != "GET") {
        curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, request.method.c_str());
        curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE, static_cast<long>(request.body.size()));
        curl_easy_setopt(curl, CURLOPT_POSTFIELDS, request.body.data());
    }
    curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, IncomingReply::on_head);
    curl_easy_setopt(curl, CURLOPT_HEADERDATA, &incoming);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, IncomingReply::on_body);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &incoming);
    curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, detail.data());

    const CURLcode code = curl_easy_perform(curl);
    long status = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    if (code != CURLE_OK || !incoming.has_head || status < 200) {
        return refuse(
            ErrorCode::outcome_unknown,
            "the request to {} failed: {}",
            without_logins(server.url),
            without_logins(failure_reason(curl, code, detail.data()))
        );
    }
    idle_handles->keep(server.url, std::move(handle));
    return ClientReply{static_cast<int>(status), {}, std::move(incoming.body)};
}

Result<ClientReply> call_anchor(OutsideServer server, const ClientRequest& request) {
    TRY_ASSIGN(server.proxy, anchor_proxy());
    return call_outside(server, request);
}

std::optional<TimeMs> served_certificate_end(const OutsideServer& server) {
    const CurlHandle handle(curl_easy_init());
    set_route(handle.get(), server, "/");
    curl_easy_setopt(handle.get(), CURLOPT_CONNECT_ONLY, 1L);
    curl_easy_setopt(handle.get(), CURLOPT_CERTINFO, 1L);
    const curl_certinfo* chain = nullptr;
    if (!server.url.starts_with("https://") || curl_easy_perform(handle.get()) != CURLE_OK ||
        curl_easy_getinfo(handle.get(), CURLINFO_CERTINFO, &chain) != CURLE_OK ||
        chain->num_of_certs == 0) {
        return std::nullopt;
    }
    constexpr std::string_view label = "Expire date:";
    for (const curl_slist* fact = chain->certinfo[0]; fact != nullptr; fact = fact->next) {
        if (std::string_view(fact->data).starts_with(label)) {
            return TimeMs{curl_getdate(fact->data + label.size(), nullptr)} * ms_per_s;
        }
    }
    return std::nullopt;
}

}  // namespace tanji::api
