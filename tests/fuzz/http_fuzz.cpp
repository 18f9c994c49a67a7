#include "api/http/conditions.h"
#include "api/http/framing.h"
#include "api/http/router.h"
#include "api/routes/activities.h"
#include "api/server/credentials.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/fuzz/fuzz.h"

using namespace tanji;
using tanji::fuzz::require;

namespace {

const api::Router& router() {
    static const api::Router made = [] {
        api::Router routes;
        for (const std::string_view pattern :
             {"/v1/accounts/{account}", "/v1/accounts/{account}/history", "/log/{path*}"}) {
            api::Route route;
            route.name = pattern;
            route.method = "GET";
            route.pattern = pattern;
            routes.add(std::move(route));
        }
        return routes;
    }();
    return made;
}

// The end of a head is found in the same place if the head arrives in two pieces.
void check_pieces(std::string_view input) {
    const api::HeadScan whole = api::find_head_end(input, 0);
    require(whole.bytes <= input.size());
    const std::size_t middle = input.size() / 2;
    const api::HeadScan first = api::find_head_end(input.substr(0, middle), 0);
    if (first.bytes != 0 || first.broken) {
        require(first.bytes == whole.bytes && first.broken == whole.broken);
        return;
    }
    const api::HeadScan rest = api::find_head_end(input, middle);
    require(rest.bytes == whole.bytes && rest.broken == whole.broken);
}

void check_query(const api::Request& request) {
    static_cast<void>(api::freshness(request));
    if (const auto limit = api::page_limit(request)) {
        require(*limit >= 1 && *limit <= 500);
    }
    static_cast<void>(api::submit_options(request));
    if (const auto place = api::decode_cursor(request)) {
        require(place->size() <= 160);
        if (!place->empty()) {
            api::Request next = request;
            std::erase_if(next.query, [](const api::Parameter& p) { return p.name == "cursor"; });
            const std::string cursor = api::encode_cursor(next, *place);
            next.query.push_back({"cursor", cursor});
            const auto again = api::decode_cursor(next);
            require(again && *again == *place);
        }
    }
    static_cast<void>(api::negotiate(request, {"application/json", "text/plain"}));
    api::is_known(request, "\"tag\"");
    api::preferred_language(request.field("accept-language"), api::Language::zh);
    api::trace_id_of(request.field("traceparent"));
    if (const auto bearer = api::bearer_token(request.field("authorization"))) {
        const auto nobody = [](const Account&, const KeyId&) { return std::optional<PublicKey>(); };
        require(!api::check_grant(*bearer, Hash{}, 0, nobody));
        require(!api::check_member_token(*bearer, {}, 0));
    }
}

void check_upload(const api::Request& request) {
    const auto early = api::read_upload_header(request, request.body);
    const auto upload = api::read_upload(request);
    if (upload) {
        require(early && *early && (*early)->payload == upload->envelope.payload);
    }
}

}  // namespace

// A request from the network: head, target, query, credentials, and an upload as its body.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view input = fuzz::bytes_of(data, size);
    check_pieces(input);
    const api::HeadScan end = api::find_head_end(input, 0);
    if (end.bytes == 0 || end.broken) {
        return 0;
    }
    const api::Limits limits;
    const auto head = api::read_head(input.substr(0, end.bytes), limits);
    if (!head) {
        return 0;
    }
    require(head->fields.size() <= limits.header_fields_max);
    const auto target = api::read_target(head->target, limits);
    if (!target) {
        return 0;
    }
    api::Request request;
    request.method = head->method;
    request.target = head->target;
    request.path = target->path;
    request.fields = head->fields;
    request.query = target->query;
    request.body = input.substr(end.bytes);
    const auto match = router().find("GET", target->segments);
    static const api::Route other;
    request.route = match.route != nullptr ? match.route : &other;
    check_query(request);
    check_upload(request);
    return 0;
}
