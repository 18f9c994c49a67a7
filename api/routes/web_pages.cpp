#include "api/routes/web_pages.h"

#include "api/http/conditions.h"
#include "api/routes/assets.h"
#include "api/routes/handlers.h"
#include "ledger/base/crypto.h"

#include <algorithm>

namespace tanji::api {
namespace {

// All pages in one file, for people who do not want to get them from the node that they check.
constexpr std::string_view page_to_save = "tanji.html";

// A page runs no scripts but its own, talks only to the node that served it and to the gateways in
// its settings, and cannot be framed.
std::string content_policy(const ApiSettings& settings) {
    std::string servers = "'self'";
    for (const auto& [role, address] : settings.gateways) {
        servers += address.starts_with('/') ? "" : " " + address + "/";
    }
    return "default-src 'none'; script-src 'self'; style-src 'self'; img-src " + servers +
           " data: blob:; connect-src " + servers +
           "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
}

std::string_view type_of_page(std::string_view name) {
    return name.ends_with(".html")  ? "text/html; charset=utf-8"
           : name.ends_with(".js")  ? "text/javascript; charset=utf-8"
           : name.ends_with(".css") ? "text/css; charset=utf-8"
           : name.ends_with(".svg") ? "image/svg+xml"
                                    : "text/plain; charset=utf-8";
}

// Keeps the pages in browsers (`api/pages/src/offline_worker.ts`).
constexpr std::string_view service_worker = "offline.js";

// Names of scripts and styles contain a digest of their content.
bool never_changes(std::string_view name) {
    return name != service_worker && (name.ends_with(".js") || name.ends_with(".css"));
}

Response page_reply(const Request& request, const assets::File& file) {
    Response response;
    response.content_type = type_of_page(file.name);
    // Weak, because the compressed file has the same tag.
    const std::string tag = "W/\"" + sha256(file.bytes).hex().substr(0, 32) + "\"";
    if (is_known(request, tag)) {
        response.status = 304;
    } else if (accepts_gzip(request)) {
        response.body = file.gzip;
        response.with("Content-Encoding", "gzip");
    } else {
        response.body = file.bytes;
    }
    if (file.name == page_to_save) {
        response.with("Content-Disposition", "attachment; filename=\"tanji.html\"");
    }
    if (file.name == service_worker) {
        response.with("Service-Worker-Allowed", "../");  // the first page, too
    }
    return response.with("ETag", tag)
        .with("Vary", "Accept, Accept-Encoding")
        .with(
            "Cache-Control",
            never_changes(file.name) ? "public, max-age=31536000, immutable" : "no-cache"
        );
}

Response send_page(const Request& request, std::string_view name) {
    const auto file = std::ranges::find(assets::pages, name, &assets::File::name);
    if (file == assets::pages.end()) {
        throw Refused(refuse(ErrorCode::not_found, "there is no page {:?}", name));
    }
    return page_reply(request, *file);
}

// Programs that ask for `/` do not want a page, so for them it does not exist.
Response send_first_page(const Request& request, std::string_view name) {
    const auto wanted = negotiate(request, {"application/problem+json", "text/html"});
    if (wanted && *wanted == "text/html") {
        return send_page(request, name);
    }
    throw Refused(refuse(ErrorCode::unknown_endpoint, "there is no endpoint {}", request.path));
}

// The contents are docs/operating.md, the other pages the files beside it.
Response send_manual(const Request& request) {
    const std::string_view name = request.path_param("file");
    const auto page = std::ranges::find(assets::manual, name, &assets::File::name);
    const bool is_contents = name == "operating.md";
    if (!is_contents && page == assets::manual.end()) {
        throw Refused(refuse(ErrorCode::not_found, "the manual has no page {:?}", name));
    }
    Response response;
    response.content_type = "text/markdown; charset=utf-8";
    response.body = is_contents ? assets::manual_contents : page->bytes;
    return response.with("Cache-Control", "no-cache");
}

void add_pages(Router& router, std::string_view first, const ApiSettings& settings) {
    const auto with_policy = [&settings](Response page) {
        return std::move(page).with("Content-Security-Policy", content_policy(settings));
    };
    router.add(probe("getPage", "/", {}, [first, with_policy](const Request& request) {
        return with_policy(send_first_page(request, first));
    }));
    Route files = probe("getPageFile", "/pages/{file}", {}, [with_policy](const Request& request) {
        return with_policy(send_page(request, request.path_param("file")));
    });
    files.bucket = Bucket::ip;
    router.add(std::move(files));
}

}  // namespace

void add_page_routes(Router& router, Context& context) {
    add_pages(router, "index.html", context.settings);
}

void add_operator_page_routes(Router& router) {
    static const ApiSettings without_gateways;
    add_pages(router, "operator.html", without_gateways);
    router.add(probe("getManualPage", "/manual/{file}", {}, send_manual));
}

}  // namespace tanji::api
