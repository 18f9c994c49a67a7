// Public routes about the ledger as a whole: its position, rules version, genesis, totals, cluster
// and fork evidence, and the OpenAPI specification and error codes. All but the totals answer from
// this node's state without a read barrier, so they work without a leader.

#include "api/http/problem.h"
#include "api/routes/assets.h"
#include "api/routes/handlers.h"
#include "api/routes/read_access.h"
#include "api/views/archive.h"
#include "api/views/json.h"
#include "api/views/points_json.h"
#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/governance/rules_version.h"
#include "ledger/history/horizon.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/policy.h"

#include <array>

namespace tanji::api {
namespace {

constexpr std::array<std::string_view, 5> batch_states = {
    "submitted",
    "issued",
    "rejected",
    "lapsed",
    "revoked",
};

// What the pages need to know about this node.
void write_site(JsonWriter& out, const Context& context) {
    out.member("demo", context.service.is_demo());
    if (!context.settings.gateways.empty()) {
        out.name("gateways").open_object();
        for (const auto& [role, address] : context.settings.gateways) {
            if (!role.empty()) {
                out.member(role, address);
            }
        }
        out.close_object();
    }
    write_footer(out, context.settings);
    out.member("public_text", "organisations");
}

Response root(Context& context, const Request&, const ledger::View& view) {
    JsonWriter out;
    out.open_object()
        .member("program", "tanjid")
        .member("version", context.settings.version)
        .member("api", "v1")
        .member("ledger", view.head().ledger.hex())
        .member("origin", view.genesis().origin);
    write_bilingual(out, "name", view.genesis().name_zh, view.genesis().name_en);
    write_site(out, context);
    out.name("links").open_object();
    for (const std::string_view name :
         {"ledger",       "genesis",     "summary",       "savings",    "evidence",  "cluster",
          "openapi.json", "problems",    "commands",      "activities", "schemes",   "classes",
          "retirements",  "obligations", "methodologies", "factors",    "members",   "memberships",
          "leaves",       "blocks",      "checkpoints",   "proposals",  "decisions", "event-keys",
          "programmes",   "offers",      "redemptions",   "clearing",   "events"}) {
        out.member(name, "/v1/" + std::string(name));
    }
    out.member("checkpoint", "/log/checkpoint").member("policy", "/log/policy");
    return json_reply(view, out.close_object().close_object().take());
}

void write_limits(JsonWriter& out, const Limits& limits) {
    out.name("limits")
        .open_object()
        .member("command_bytes", ledger::stored_bytes_max)
        .member("body_bytes", limits.command_body_bytes_max)
        .member("upload_bytes", limits.upload_bytes_max)
        .member("recompute_bytes", limits.recompute_bytes_max)
        .close_object();
}

void write_history_horizon(JsonWriter& out, const ledger::View& view) {
    const ledger::Horizon horizon = horizon_of(view);
    if (horizon.next_days == 0) {
        return;
    }
    out.name("history")
        .open_object()
        .member("days", static_cast<std::uint64_t>(horizon.days_at(view.head().time)))
        .member("leaf", horizon.cursor);
    write_time(out, "time", horizon.time);
    if (view.head().time < horizon.next_from) {
        out.name("next").open_object().member(
            "days", static_cast<std::uint64_t>(horizon.next_days)
        );
        write_time(out, "from", horizon.next_from);
        out.close_object();
    }
    out.close_object();
}

// Governors that want the next rules, while they are too few.
void write_rules_votes(JsonWriter& out, const ledger::View& view) {
    const auto votes = find_activation_votes(view, view.head().time).votes;
    write_object_or_null(out, "rules_votes", !votes.empty(), [&] {
        out.member("needed", view.signatures_needed("rules"));
        write_objects(out, "votes", votes, [&](const ledger::ActivationVote& vote) {
            out.member("member", vote.member);
            write_number_or_null(
                out, "block", vote.block == 0 ? std::nullopt : std::optional(vote.block)
            );
        });
    });
}

// A member sees its own tokens, and the member that runs this node sees all that it has issued.
void write_tokens(JsonWriter& out, const Context& context, const std::string& reader) {
    std::vector<MemberToken> tokens = context.service.tokens();
    std::erase_if(tokens, [&](const MemberToken& token) {
        return reader != token.member && reader != context.service.member();
    });
    write_objects(out, "tokens", tokens, [&](const MemberToken& token) {
        out.member("id", token.id).member("member", token.member);
        write_texts(out, "scopes", token.scopes);
        write_time(out, "expires_at", std::min(token.expires_ms, time_ms_max));
    });
}

Response about(Context& context, const Request& request, const ledger::View& view) {
    const ledger::Genesis& genesis = view.genesis();
    // The voters of the newest membership. During a change of members, these are the new voters.
    const std::uint64_t voters = view.membership_history().newest().membership.voters.size();
    JsonWriter out;
    out.open_object()
        .member("ledger", view.head().ledger.hex())
        .member("origin", genesis.origin)
        .member("suite", "ed25519-sha256")
        .member("genesis", genesis.ledger.hex())
        .member("index", view.head().block)
        .member("size", view.head().size)
        .member("root", view.head().root.hex())
        .member("certified_size", certified_size(view))
        .member("time", static_cast<std::uint64_t>(view.head().time))
        .member("rules", view.head().rules)
        .member("n", voters)
        .member("f", (voters - 1) / 3)
        .member("q", ledger::cosign_quorum(voters, genesis.min_cosigners.value_or(0)))
        .member("member", context.service.member());
    write_limits(out, context.settings.limits);
    write_site(out, context);
    const auto decided = find_activation(view);
    write_object_or_null(out, "next_rules", decided.has_value(), [&] {
        out.member("rules", decided->rules).member("block", decided->block);
    });
    write_rules_votes(out, view);
    write_history_horizon(out, view);
    if (context.service.has_large_store() && !next_pruning(view)) {
        out.member("needs_horizon", true);
    }
    if (const std::string reader = acting_member(request, view);
        !reader.empty() && check_active(view, reader)) {
        write_tokens(out, context, reader);
    }
    out.name("thresholds").open_object();
    for (const auto& [action, threshold] : view.thresholds()) {
        out.member(action, name_of(threshold));
    }
    return json_reply(view, out.close_object().close_object().take());
}

Response genesis(const Request& request, const ledger::View& view) {
    return etag_reply(request, view, view.genesis_file(), view.genesis().ledger.hex());
}

Response summary(Context& context, const Request&, const ledger::View& view) {
    const auto batches = context.summary->of(view);
    ledger::ClassSupply total;
    for (const auto& [name, exact] : find_classes(view)) {
        const ledger::ClassSupply supply = public_supply(view, name, exact);
        total.issued += supply.issued;
        total.held += supply.held;
        total.locked += supply.locked;
        total.frozen += supply.frozen;
        total.reserved += supply.reserved;
        total.retired += supply.retired;
        total.cancelled += supply.cancelled;
        total.exported += supply.exported;
        total.reversed += supply.reversed;
    }
    JsonWriter out;
    out.open_object().name("batches").open_object();
    for (std::size_t i = 0; i < batch_states.size(); ++i) {
        out.member(batch_states[i], batches->states.at(i));
    }
    out.close_object().member("records", batches->records);
    out.name("grams").raw(class_json(view, "*", total, Figures::open));
    write_objects(out, "points", find_programmes(view), [&](const ledger::Programme& programme) {
        out.member("programme", programme.slug);
        write_supply(out, view, programme.slug, Figures::open);
    });
    out.member("members", find_members(view).size());
    write_as_of(out, view, false);
    return json_reply(view, out.close_object().take());
}

Response list_evidence(Context& context, const Request&, const ledger::View& view) {
    JsonWriter out;
    out.open_object();
    write_objects(out, "data", context.service.evidence(), [&](const auto& file) {
        const auto& [name, bytes] = file;
        out.member("name", name)
            .member("bytes", bytes.size())
            .member("sha256", sha256(bytes).hex());
    });
    return json_reply(view, out.name("next").null().close_object().take());
}

Response show_evidence(Context& context, const Request& request, const ledger::View& view) {
    for (const auto& [name, bytes] : context.service.evidence()) {
        if (name == request.path_param("name")) {
            return static_reply(request, view, bytes, sha256(bytes).hex());
        }
    }
    throw Refused(refuse(ErrorCode::not_found, "this node has no evidence of that name"));
}

Response cluster(Context& context, const Request&, const ledger::View& view) {
    if (!context.settings.public_cluster) {
        throw Refused(refuse(ErrorCode::not_found, "this node does not show its cluster"));
    }
    const ClusterState state = context.service.cluster();
    const ledger::MembershipHistory membership_history = view.membership_history();
    JsonWriter out;
    out.open_object().member("membership", state.membership).member("joint", state.joint);
    write_objects(out, "data", state.nodes, [&](const NodeState& node) {
        const ledger::NodeRow* known = membership_history.node(node.node);
        const bool is_this_one = node.node == state.node;
        out.member("node", node.node)
            .member("member", node.member)
            .member("address", known != nullptr ? known->address : std::string())
            .member("voter", node.voter)
            .member("leader", node.node == state.leader)
            .member("answers", node.connected);
        write_number_or_null(
            out, "applied_index", is_this_one ? std::optional(view.head().block) : std::nullopt
        );
        out.member("cosigned_size", node.cosigned_size);
    });
    return json_reply(view, out.name("next").null().close_object().take());
}

Response show_problem(const Request& request, const ledger::View& view) {
    const std::string& name = request.path_param("code");
    const auto code = or_404(error_code_of(name), "there is no error code {:?}", name);
    return json_reply(view, problem_entry(code));
}

}  // namespace

void write_footer(JsonWriter& out, const ApiSettings& settings) {
    if (!settings.footer.empty()) {
        write_objects(out, "footer", settings.footer, [&](const auto& link) {
            out.member("text", link.first);
            write_text_or_null(out, "url", link.second);
        });
    }
}

void add_ledger_routes(Router& router, Context& context) {
    Routes routes(router, context);
    routes.local("getRoot", "/v1", {}, bound(context, root));
    routes.local("getLedger", "/v1/ledger", {}, bound(context, about));
    routes.local("getGenesis", "/v1/genesis", {}, genesis);
    routes.show("getSummary", "/v1/summary", {}, bound(context, summary));
    routes.diagnostic("listEvidence", "/v1/evidence", bound(context, list_evidence));
    routes.diagnostic("getEvidence", "/v1/evidence/{name}", bound(context, show_evidence));
    routes.local("getCluster", "/v1/cluster", {}, bound(context, cluster));
    routes.local("getContract", "/v1/openapi.json", {}, [](const auto& request, const auto& view) {
        return etag_reply(request, view, std::string(assets::openapi_json));
    });
    routes.local("listProblems", "/v1/problems", {}, [](const auto&, const auto& view) {
        return json_reply(view, problem_catalogue());
    });
    routes.local("getProblem", "/v1/problems/{code}", {}, show_problem);
}

}  // namespace tanji::api
