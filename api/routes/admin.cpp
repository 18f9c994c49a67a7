#include "api/routes/admin.h"

#include "api/routes/assets.h"
#include "api/routes/web_pages.h"
#include "api/views/alliance_json.h"
#include "api/views/json.h"
#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/governance/proposals.h"
#include "ledger/state/execution/parsed_command.h"

#include <algorithm>

namespace tanji::api {
namespace {

// How many blocks a node is behind. For a disconnected node, this is the least it can be. If it was
// up to date when last heard from, the lag is unknown.
std::optional<BlockIndex> lag_of(const ClusterState& state, const NodeState& node) {
    if (!node.match || (!node.connected && *node.match >= state.last)) {
        return std::nullopt;
    }
    return state.last - std::min(state.last, *node.match);
}

void write_node(
    JsonWriter& out,
    const ClusterState& state,
    const NodeState& node,
    const Diagnostics& diagnostics
) {
    const auto apart = diagnostics.apart.find(node.node);
    const bool is_apart = apart != diagnostics.apart.end();
    const auto heard = diagnostics.heard.find(node.node);
    out.member("node", node.node)
        .member("member", node.member)
        .member("voter", node.voter)
        .member("leader", node.node == state.leader)
        .member("connected", node.connected)
        .member("program", node.program);
    write_text_or_null(out, "cause", is_apart ? apart->second.cause : std::string_view());
    write_time_or_null(out, "heard", heard != diagnostics.heard.end() ? heard->second : 0);
    write_number_or_null(out, "match", node.match);
    write_number_or_null(out, "lag", lag_of(state, node));
    out.name("clock_offset_ms");
    if (node.clock_offset_ms) {
        out.raw(std::to_string(*node.clock_offset_ms));
    } else {
        out.null();
    }
    out.member("cosigned_size", node.cosigned_size);
    write_number_or_null(out, "rules_known", node.rules_known);
    write_text_or_null(out, "why", is_apart ? apart->second.message : std::string_view());
}

void write_agreement(JsonWriter& out, const ClusterState& state, const Diagnostics& diagnostics) {
    out.member("node", state.node)
        .member("role", state.role)
        .member("term", state.term)
        .member("leader", state.leader)
        .member("last_index", state.last)
        .member("durable_index", state.durable)
        .member("committed_index", state.committed)
        .member("applied_index", state.applied)
        .member("membership", state.membership)
        .member("joint", state.joint)
        .member("recovering", state.recovering);
    write_object_or_null(out, "quarantine", !state.quarantine.empty(), [&] {
        out.member("reason", state.quarantine).member("detail", state.quarantine_detail);
    });
    write_objects(out, "nodes", state.nodes, [&](const NodeState& node) {
        write_node(out, state, node, diagnostics);
    });
}

void write_checks(JsonWriter& out, const std::vector<Check>& checks) {
    out.name("checks").open_object();
    for (const Check& check : checks) {
        out.member(check.name, check.ok);
    }
    out.close_object().name("failed").open_array();
    for (const Check& check : checks) {
        if (!check.ok) {
            out.string(check.detail.empty() ? check.name : check.name + ": " + check.detail);
        }
    }
    out.close_array();
}

void write_warnings(JsonWriter& out, const std::vector<Warning>& warnings) {
    out.name("warnings").open_array();
    for (const Warning& warning : warnings) {
        out.string(warning.message);
    }
    out.close_array();
}

void write_diagnostics(JsonWriter& out, const Diagnostics& diagnostics) {
    write_objects(out, "alarms", diagnostics.warnings, [&](const Warning& warning) {
        out.member("code", warning.code).member("detail", warning.message);
    });
    out.name("disk")
        .open_object()
        .member("free_bytes", diagnostics.disk.free_bytes)
        .member("low_bytes", diagnostics.disk.low_bytes)
        .member("full_bytes", diagnostics.disk.full_bytes)
        .close_object()
        .name("erasure")
        .open_object()
        .member("until", diagnostics.erasure.until)
        .member("waits", diagnostics.erasure.waits)
        .close_object()
        .member("started", static_cast<std::uint64_t>(diagnostics.started))
        .member("pages", diagnostics.pages);
}

// The state of the cluster as this node sees it, the readiness of the node, and its diagnostics.
Response admin_status(Context& context, const Diagnostics& diagnostics) {
    const ViewPtr view = context.service.local();
    JsonWriter out;
    out.open_object()
        .member("member", context.service.member())
        .member("version", context.settings.version)
        .member("index", view->head().block)
        .member("size", view->head().size)
        .member("certified_size", certified_size(*view))
        .member("time", static_cast<std::uint64_t>(view->head().time))
        .member("draining", context.service.is_draining())
        .member("rules", view->head().rules);
    write_agreement(out, context.service.cluster(), diagnostics);
    write_checks(out, context.service.readiness());
    write_warnings(out, diagnostics.warnings);
    write_diagnostics(out, diagnostics);
    write_footer(out, context.settings);
    Response response;
    response.body = out.close_object().take();
    return response;
}

Response answered(JsonWriter& out) {
    Response response;
    response.body = out.close_object().take();
    response.with("Cache-Control", "no-store");
    return response;
}

// The open proposals that wait for the vote of the member that runs this node.
Response waiting_proposals(Context& context) {
    const ViewPtr view = context.service.local();
    const std::string member = context.service.member();
    const auto governors = view->governors();
    ledger::Proposals waiting = find_open_proposals(*view);
    std::erase_if(waiting, [&](const auto& proposal) {
        return std::ranges::count(count_votes(*view, proposal.second, governors).missing, member) ==
               0;
    });
    JsonWriter out;
    out.open_object();
    write_array(out, "data", proposals_json(*view, waiting), &JsonWriter::raw);
    return answered(out);
}

Response history_reply(const std::vector<Moment>& moments) {
    JsonWriter out;
    out.open_object();
    write_objects(out, "data", moments, [&](const Moment& moment) {
        write_time(out, "time", moment.time);
        out.member("free_bytes", moment.free_bytes)
            .member("size", moment.size)
            .member("certified_size", moment.certified);
    });
    return answered(out);
}

Response block_reply(
    const Request& request, const std::function<std::string(std::optional<BlockIndex>)>& block
) {
    Response response;
    response.body = block(number_parameter(request, "index", 1, 1ULL << 53U));
    response.with("Cache-Control", "no-store");
    return response;
}

// Carries out one operation, with the parameters that it reads from the body.
using AdminAction = std::function<Response(JsonReader& body)>;
Route operation(std::string_view name, std::string_view pattern, AdminAction act) {
    Route route;
    route.name = name;
    route.method = "POST";
    route.pattern = pattern;
    route.body = BodyRule::command;  // JSON of at most 64 KiB
    route.bucket = Bucket::none;
    route.handler = [act = std::move(act)](RequestPtr request, Respond respond) {
        const auto value = or_refuse(parse_json(request->body, ErrorCode::bad_request));
        JsonErrors errors(ErrorCode::bad_request);
        JsonReader body(value, "", errors);
        respond(act(body));
    };
    return route;
}

// Refuses a body with missing, invalid or unknown fields. Call it before acting.
void finish(JsonReader& body) {
    body.finish();
    or_refuse(body.errors());
}

Response transfer(Operator& by, JsonReader& body) {
    const std::string to = body.is_null("to") ? std::string() : body.text("to", 64);
    finish(body);
    const auto leader = or_refuse(by.transfer(to));
    JsonWriter out;
    out.open_object()
        .member("leader", leader.node)
        .member("member", leader.member)
        .member("term", leader.term);
    return answered(out);
}

Response drain(Operator& by, JsonReader& body) {
    finish(body);
    by.drain();
    JsonWriter out;
    out.open_object().member("draining", true);
    return answered(out);
}

Response ignore_member(const AdminSources::Ignore& ignore, JsonReader& body) {
    constexpr std::uint64_t seconds_max = 30 * ms_per_day / ms_per_s;
    const std::string member = body.text("member", 64);
    const auto seconds = static_cast<TimeMs>(body.integer("seconds", 0, seconds_max));
    finish(body);
    JsonWriter out;
    out.open_object().member("member", member);
    write_time_or_null(out, "until", or_refuse(ignore(member, seconds * ms_per_s)));
    return answered(out);
}

Response set_log_level(Operator& by, JsonReader& body) {
    const std::string level = body.text("level", 16);
    finish(body);
    or_refuse(by.set_log_level(level));
    JsonWriter out;
    out.open_object().member("level", level);
    return answered(out);
}

Response program_version(Context& context) {
    JsonWriter out;
    out.open_object()
        .member("program", "tanjid")
        .member("version", context.settings.version)
        .member("commit", context.settings.commit)
        .member("api", "v1")
        .member("contract", sha256(assets::openapi_json).hex())
        .name("formats")
        .open_object();
    for (const auto& [name, newest] : context.settings.formats) {
        out.member(name, newest);
    }
    out.close_object().close_object();
    Response response;
    response.body = out.take();
    response.with("Cache-Control", "no-store");
    return response;
}

}  // namespace

Router make_admin_routes(Context& context, Operator& by) {
    return make_admin_routes(context, by, AdminSources());
}

Router make_admin_routes(Context& context, Operator& by, AdminSources sources) {
    Router router;
    add_operator_page_routes(router);
    router.add(probe("livez", "/livez", {}, live));
    router.add(probe("readyz", "/readyz", {"verbose"}, [&context](const Request& request) {
        return ready(context, request.parameter("verbose") != nullptr);
    }));
    router.add(probe(
        "adminStatus",
        "/admin/status",
        {},
        [&context, diagnostics = std::move(sources.diagnostics)](const Request&) {
            return admin_status(context, diagnostics());
        }
    ));
    router.add(probe("adminProposals", "/admin/proposals", {}, [&context](const Request&) {
        return waiting_proposals(context);
    }));
    router.add(probe(
        "adminHistory",
        "/admin/history",
        {},
        [moments = std::move(sources.history)](const Request&) { return history_reply(moments()); }
    ));
    router.add(probe(
        "adminBlock",
        "/admin/block",
        {"index"},
        [block = std::move(sources.block)](const Request& request) {
            return block_reply(request, block);
        }
    ));
    router.add(probe("metrics", "/metrics", {}, [&context](const Request&) {
        Response response;
        response.content_type = "text/plain; version=0.0.4; charset=utf-8";
        response.body = context.service.metrics();
        return response;
    }));
    const auto bound = [&by](auto function) {
        return [&by, function](JsonReader& body) { return function(by, body); };
    };
    router.add(operation("adminTransfer", "/admin/transfer", bound(transfer)));
    router.add(operation("adminDrain", "/admin/drain", bound(drain)));
    router.add(
        operation("adminIgnore", "/admin/ignore", std::bind_front(ignore_member, sources.ignore))
    );
    router.add(operation("adminLogLevel", "/admin/log-level", bound(set_log_level)));
    router.wrap(with_error_replies);
    return router;
}

// Health checks for load balancers and the service manager.

Route probe(
    std::string_view name,
    std::string_view pattern,
    std::vector<std::string_view> query,
    std::function<Response(const Request&)> answer
) {
    Route route =
        get(name,
            pattern,
            std::move(query),
            [answer = std::move(answer)](RequestPtr request, Respond respond) {
                respond(answer(*request));
            });
    route.bucket = Bucket::none;
    route.diagnostic = true;
    return route;
}

Response live(const Request&) {
    return text_reply("ok\n");
}

Response ready(Context& context, bool verbose) {
    const std::vector<Check> checks = context.service.readiness();
    const bool all = std::ranges::all_of(checks, &Check::ok);
    std::string lines;
    for (const Check& check : checks) {
        lines += (check.ok ? "[+]" : "[-]") + check.name + (check.ok ? " ok" : " failed");
        lines += verbose && !check.detail.empty() ? ": " + check.detail + "\n" : "\n";
    }
    Response response = text_reply(verbose ? lines : (all ? "ok\n" : "not ready\n"));
    response.status = all ? 200 : 503;
    if (!all) {
        response.with("Retry-After", "1");
    }
    return response;
}

void add_health_routes(Router& router, Context& context) {
    Route alive = probe("livez", "/livez", {}, live);
    alive.blocking = false;
    router.add(std::move(alive));
    router.add(probe("readyz", "/readyz", {}, [&context](const Request&) {
        return ready(context, false);
    }));
    router.add(probe("version", "/version", {}, [&context](const Request&) {
        return program_version(context);
    }));
}

}  // namespace tanji::api
