#include "node/setup/founding.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "node/base/file.h"
#include "node/setup/config.h"
#include "node/setup/setup.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

ledger::Scheme scheme_of(const std::string& slug, const ClusterRequest& request) {
    ledger::Scheme scheme;
    scheme.scheme = slug;
    scheme.title_en = slug;
    scheme.title_zh = slug;
    scheme.authority = request.origin;
    scheme.credits = true;
    scheme.accepts = {"verified", "secondary", "platform-rule"};
    scheme.reserve_ppm = 20'000;
    scheme.correction_days = 365;
    scheme.obligation_days = 90;
    return scheme;
}

// A registrar without a scope gets all schemes.
void default_to_all_schemes(ledger::RoleGrant& grant, const std::vector<ledger::Scheme>& schemes) {
    if (grant.role == ledger::Role::registrar && grant.scope.empty()) {
        for (const ledger::Scheme& scheme : schemes) {
            grant.scope.push_back(scheme.scheme);
        }
        std::ranges::sort(grant.scope);
    }
}

Status grant_roles(
    const ClusterRequest& request,
    std::vector<Founder>& founders,
    std::vector<ledger::Scheme>& schemes
) {
    for (const std::string& text : request.roles) {
        TRY_ASSIGN(auto named, read_role(text));
        const auto founder = std::ranges::find(founders, named.member, &Founder::member);
        if (founder == founders.end()) {
            return refuse(
                ErrorCode::internal, "--role {}: {} is not one of --members", text, named.member
            );
        }
        default_to_all_schemes(named.grant, schemes);
        for (const std::string& scope : named.grant.scope) {
            const auto scheme = std::ranges::find(schemes, scope, &ledger::Scheme::scheme);
            if (named.grant.role != ledger::Role::registrar) {
                continue;
            }
            if (scheme == schemes.end()) {
                return refuse(
                    ErrorCode::internal, "--role {}: --scheme {} is missing", text, scope
                );
            }
            scheme->registrar = named.member;
        }
        founder->roles.push_back(std::move(named.grant));
    }
    return {};
}

// One key each for last year, this year and next year, because activities may be reported late.
void make_event_keys(Founding& made, TimeMs time) {
    const auto today = local_day(time / 1'000, china_offset_minutes);
    const int year = civil_from_day(today).year;
    for (int each = year - 1; each <= year + 1; ++each) {
        const auto number = static_cast<std::uint64_t>(each);
        const Bytes secret = random_bytes(32);
        made.genesis.event_keys.push_back({number, sha256(secret)});
        made.event_keys.emplace(number, secret);
    }
}

using ledger::Threshold;

std::string_view word_of(Threshold threshold) {
    switch (threshold) {
        case Threshold::majority:
            return "majority";
        case Threshold::two_thirds:
            return "two-thirds";
        case Threshold::all:
            break;
    }
    return "all";
}

void write_name(
    JsonWriter& out, std::string_view key, const std::string& en, const std::string& zh
) {
    out.name(key).open_object().member("en", en).member("zh", zh).close_object();
}

void write_validity(JsonWriter& out, TimeMs from, TimeMs until) {
    out.member("from", static_cast<std::uint64_t>(from)).name("until");
    if (until == ledger::time_never) {
        out.null();
    } else {
        out.integer(static_cast<std::uint64_t>(until));
    }
}

void write_key_row(JsonWriter& out, const ledger::KeyRow& row) {
    out.open_object().name("purposes").open_array();
    if (row.command) {
        out.string("command");
    }
    if (row.governor) {
        out.string("governor");
    }
    out.close_array().member("public", to_base64(row.key.view()));
    write_validity(out, row.from, row.until);
    out.close_object();
}

void write_role(JsonWriter& out, const ledger::RoleGrant& grant) {
    out.open_object().member("role", name_of(grant.role));
    write_texts(out, "scope", grant.scope);
    out.name("rank");
    if (grant.rank == ledger::Rank::none) {
        out.null();
    } else {
        out.string(name_of(grant.rank));
    }
    write_validity(out, grant.from, grant.until);
    out.close_object();
}

void write_member(JsonWriter& out, const ledger::Genesis& genesis, const ledger::Member& member) {
    out.open_object().member("member", member.member);
    write_name(out, "name", member.name_en, member.name_zh);
    out.member("region", member.region).name("keys").open_array();
    for (const ledger::KeyRow& row : genesis.keys) {
        if (row.owner == member.member) {
            write_key_row(out, row);
        }
    }
    out.close_array().name("roles").open_array();
    for (const ledger::RoleGrant& grant : member.roles) {
        write_role(out, grant);
    }
    out.close_array().close_object();
}

void write_node(JsonWriter& out, const ledger::GenesisNode& node) {
    out.open_object()
        .member("node", node.node)
        .member("member", node.member)
        .member("address", node.address)
        .member("log", node.log)
        .member("cosign", node.cosign)
        .member("peer", to_base64(node.peer.view()))
        .member("voter", node.voter)
        .close_object();
}

void write_scheme(JsonWriter& out, const ledger::Scheme& scheme) {
    out.open_object().member("scheme", scheme.scheme);
    write_name(out, "title", scheme.title_en, scheme.title_zh);
    out.member("authority", scheme.authority)
        .member("issues", scheme.credits ? "credits" : "points-only");
    write_texts(out, "accepts", scheme.accepts);
    out.member("reserve_ppm", static_cast<std::uint64_t>(scheme.reserve_ppm))
        .member("correction_days", static_cast<std::uint64_t>(scheme.correction_days))
        .member("obligation_days", static_cast<std::uint64_t>(scheme.obligation_days));
    write_text_or_null(out, "registrar", scheme.registrar);
    out.close_object();
}

void write_agreements(JsonWriter& out, const ledger::Genesis& genesis) {
    out.name("thresholds").open_object();
    for (const auto& [action, threshold] : genesis.thresholds) {
        out.member(action, word_of(threshold));
    }
    out.close_object().name("event_keys").open_array();
    for (const ledger::EventKey& key : genesis.event_keys) {
        out.open_object()
            .member("year", key.year)
            .member("digest", key.digest.hex())
            .close_object();
    }
    out.close_array().name("consensus").open_object();
    out.member("snapshot_every_blocks", genesis.snapshot_every_blocks);
    write_number_or_null(out, "min_cosigners", genesis.min_cosigners);
    out.close_object().name("privacy").open_object();
    out.member("k_anonymity", genesis.k_anonymity).close_object();
}

std::vector<std::string> split(const std::string& text, char at) {
    std::vector<std::string> parts(1);
    for (const char letter : text) {
        if (letter == at) {
            parts.emplace_back();
        } else {
            parts.back() += letter;
        }
    }
    return parts;
}

Status check_members(const ClusterRequest& request) {
    std::set<std::string> seen;
    for (const std::string& member : request.members) {
        if (!is_member_slug(member)) {
            return refuse(
                ErrorCode::internal,
                "--members: `{}` cannot name a member: {}",
                member,
                member_slug_rule
            );
        }
        if (!seen.insert(member).second) {
            return refuse(ErrorCode::internal, "--members: {} is listed twice", member);
        }
    }
    if (seen.empty() || seen.size() > voters_max) {
        return refuse(ErrorCode::internal, "--members: an alliance has 1 to {} voters", voters_max);
    }
    return {};
}

// The address under which the others reach each member's node.
Result<std::map<std::string, std::string>> read_addresses(const ClusterRequest& request) {
    std::map<std::string, std::string> addresses;
    std::set<std::string> taken;
    for (const std::string& text : request.addresses) {
        const auto equals = text.find('=');
        const std::string member = text.substr(0, equals);
        const std::string address = equals == std::string::npos ? "" : text.substr(equals + 1);
        if (!is_peer_address(address)) {
            return refuse(
                ErrorCode::internal,
                "--address: `{}` is not member=host:port (IPv6 addresses need brackets)",
                text
            );
        }
        if (std::ranges::find(request.members, member) == request.members.end()) {
            return refuse(ErrorCode::internal, "--address: {} is not one of --members", member);
        }
        if (!addresses.emplace(member, address).second) {
            return refuse(ErrorCode::internal, "--address: {} is listed twice", member);
        }
        if (!taken.insert(address).second) {
            return refuse(ErrorCode::internal, "--address: two members have {}", address);
        }
    }
    for (const std::string& member : request.members) {
        if (!addresses.contains(member)) {
            return refuse(
                ErrorCode::internal,
                "--address {}=host:port is missing; --loopback puts all nodes on this machine",
                member
            );
        }
    }
    return addresses;
}

}  // namespace

Result<Founding> found_alliance(
    const ClusterRequest& request,
    std::vector<Founder> founders,
    const std::vector<FoundingNode>& nodes
) {
    std::vector<ledger::Scheme> schemes;
    for (const std::string& slug : request.schemes) {
        schemes.push_back(scheme_of(slug, request));
    }
    TRY(grant_roles(request, founders, schemes));
    Founding made;
    made.genesis = make_genesis(
        request.origin,
        request.origin,
        request.origin,
        request.time,
        std::move(founders),
        std::move(schemes)
    );
    made.genesis.snapshot_every_blocks = request.snapshot_every_blocks;
    made.genesis.rules = request.rules;
    for (const FoundingNode& node : nodes) {
        add_node(made.genesis, node);
    }
    make_event_keys(made, request.time);
    made.file = genesis_text(made.genesis);
    auto read = ledger::read_genesis(made.file);
    if (!read) {
        return refuse(
            ErrorCode::internal,
            "the genesis file would be invalid: {} {}",
            read.error().pointer,
            read.error().detail
        );
    }
    made.genesis = std::move(*read);
    return made;
}

Status write_founding(const Founding& founding, const std::string& folder) {
    const std::vector<std::pair<std::string, std::string>> files{
        {"genesis.json", founding.file}, {"policy.txt", founding.genesis.policy()}
    };
    for (const auto& [name, text] : files) {
        const auto path = fmt::format("{}/{}", folder, name);
        TRY(write_file(path, text, public_mode, Existing::refuse));
    }
    for (const auto& [year, key] : founding.event_keys) {
        const auto path = fmt::format("{}/event-{}.hex", folder, year);
        const std::string text = to_hex(key) + "\n";
        TRY(write_file(path, text, secret_mode, Existing::refuse));
    }
    return {};
}

Result<std::string> new_folder(const std::string& out) {
    std::error_code none;
    if (out.empty() || (exists(out) && !std::filesystem::is_empty(out, none))) {
        return refuse(ErrorCode::internal, "--out: {} is not empty", out);
    }
    return absolute_path(out);
}

std::string genesis_text(const ledger::Genesis& genesis) {
    JsonWriter out;
    out.open_object().member("tanji", "genesis/1");
    write_name(out, "name", genesis.name_en, genesis.name_zh);
    out.member("origin", genesis.origin)
        .member("time", static_cast<std::uint64_t>(genesis.time))
        .member("suite", "ed25519-sha256")
        .member("rules", genesis.rules)
        .member("utc_offset_minutes", static_cast<std::uint64_t>(genesis.utc_offset_minutes))
        .name("members")
        .open_array();
    for (const ledger::Member& member : genesis.members) {
        write_member(out, genesis, member);
    }
    if (!genesis.draw_keys.empty() && !older_rules::lacks_attestation_methods(genesis.rules)) {
        out.close_array().name("draw_keys").open_array();
        for (const auto& [member, key] : genesis.draw_keys) {
            out.open_object().member("member", member).member("key", to_base64(key.view()));
            out.close_object();
        }
    }
    out.close_array().name("nodes").open_array();
    for (const ledger::GenesisNode& node : genesis.nodes) {
        write_node(out, node);
    }
    out.close_array().name("schemes").open_array();
    for (const ledger::Scheme& scheme : genesis.schemes) {
        write_scheme(out, scheme);
    }
    out.close_array();
    write_agreements(out, genesis);
    out.close_object();
    return out.take() + "\n";
}

std::map<std::string, ledger::Threshold, std::less<>> default_thresholds() {
    return {
        {"factors", Threshold::two_thirds},
        {"key", Threshold::two_thirds},
        {"member", Threshold::two_thirds},
        {"membership", Threshold::two_thirds},
        {"methodology", Threshold::two_thirds},
        {"programme", Threshold::majority},
        {"role", Threshold::two_thirds},
        {"rules", Threshold::two_thirds},
        {"scheme", Threshold::majority},
    };
}

ledger::Genesis make_genesis(
    std::string name_en,
    std::string name_zh,
    std::string origin,
    TimeMs time,
    std::vector<Founder> founders,
    std::vector<ledger::Scheme> schemes
) {
    std::ranges::sort(founders, {}, &Founder::member);
    std::ranges::sort(schemes, {}, &ledger::Scheme::scheme);
    ledger::Genesis genesis;
    genesis.name_en = std::move(name_en);
    genesis.name_zh = std::move(name_zh);
    genesis.origin = std::move(origin);
    genesis.time = time;
    genesis.schemes = std::move(schemes);
    genesis.thresholds = default_thresholds();
    for (Founder& founder : founders) {
        for (ledger::RoleGrant& grant : founder.roles) {
            grant.from = time;
            if (grant.role == ledger::Role::verifier && founder.draw_key) {
                genesis.draw_keys.emplace(founder.member, *founder.draw_key);
            }
        }
        ledger::KeyRow row;
        row.owner = founder.member;
        row.command = true;
        row.governor = true;
        row.key = founder.key;
        row.from = time;
        genesis.keys.push_back(std::move(row));
        genesis.members.push_back(
            {.member = std::move(founder.member),
             .name_en = std::move(founder.name_en),
             .name_zh = std::move(founder.name_zh),
             .region = std::move(founder.region),
             .roles = std::move(founder.roles)}
        );
    }
    return genesis;
}

bool is_peer_address(std::string_view address) {
    return is_listen_address(address) && listen_address(address).port != 0;
}

std::string listen_for(const std::string& address) {
    const std::string port = address.substr(address.rfind(':'));
    return (address.starts_with('[') ? "[::]" : "0.0.0.0") + port;
}

Result<std::vector<ClusterNode>> assign_addresses(const ClusterRequest& request) {
    TRY(check_members(request));
    std::vector<ClusterNode> nodes;
    if (!request.loopback) {
        TRY_ASSIGN(const auto addresses, read_addresses(request));
        for (const std::string& member : request.members) {
            nodes.push_back({
                .member = member,
                .folder = {},
                .api = "127.0.0.1:8460",
                .peers = addresses.at(member),
                .admin = "127.0.0.1:8462",
            });
        }
        return nodes;
    }
    if (!request.addresses.empty()) {
        return refuse(ErrorCode::internal, "--loopback and --address cannot be combined");
    }
    if (request.port == 0 || request.port + 10 * request.members.size() > UINT16_MAX) {
        return refuse(
            ErrorCode::internal, "--port {} does not leave enough ports for all nodes", request.port
        );
    }
    for (const std::string& member : request.members) {
        const auto port = request.port + 10 * nodes.size();
        nodes.push_back({
            .member = member,
            .folder = {},
            .api = fmt::format("127.0.0.1:{}", port),
            .peers = fmt::format("127.0.0.1:{}", port + 1),
            .admin = fmt::format("127.0.0.1:{}", port + 2),
        });
    }
    return nodes;
}

Result<NamedGrant> read_role(const std::string& text) {
    const std::vector<std::string> parts = split(text, ':');
    if (parts.size() < 2 || parts.size() > 4) {
        return refuse(
            ErrorCode::internal, "--role {}: must be member:role[:scope,scope[:rank]]", text
        );
    }
    NamedGrant named;
    named.member = parts[0];
    const auto role = ledger::role_of(parts[1]);
    if (!role) {
        return refuse(
            ErrorCode::internal,
            "--role {}: `{}` is not one of operator, provider, verifier, merchant, programme, "
            "registrar",
            text,
            parts[1]
        );
    }
    named.grant.role = *role;
    if (parts.size() > 2 && !parts[2].empty()) {
        named.grant.scope = split(parts[2], ',');
        std::ranges::sort(named.grant.scope);
    }
    for (const std::string& scope : named.grant.scope) {
        if (!is_slug(scope)) {
            return refuse(ErrorCode::internal, "--role {}: `{}` is not a slug", text, scope);
        }
    }
    const bool ranked = *role == ledger::Role::provider;
    const auto rank = parts.size() == 4 ? ledger::rank_of(parts[3]) : std::nullopt;
    if (ranked != rank.has_value() || (!ranked && parts.size() == 4)) {
        return refuse(
            ErrorCode::internal,
            "--role {}: a provider needs a rank (operator, payer or app), and no other role has "
            "one",
            text
        );
    }
    named.grant.rank = rank.value_or(ledger::Rank::none);
    return named;
}

}  // namespace tanji::node
