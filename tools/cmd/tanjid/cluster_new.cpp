#include "tools/cmd/tanjid/cluster_new.h"

#include "ledger/base/crypto.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/sample.h"
#include "node/base/file.h"
#include "node/setup/member_file.h"
#include "node/setup/setup.h"

#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::assets {

extern const std::string_view systemd_unit;

}  // namespace tanji::assets

namespace tanji::node {
namespace {

// The options in the shipped systemd unit. The unit for a member also sets the folders, so that it
// works with the node.toml that was written for the member's own folder.
constexpr std::string_view installed = "-c /etc/tanji/node.toml";
constexpr std::string_view installed_as =
    "-c /etc/tanji/node.toml --set node.data_dir=/var/lib/tanji "
    "--set node.genesis=/etc/tanji/genesis.json";

// A consortium including all secret keys, because the command makes them for every member.
struct Alliance {
    Founding founding;
    std::vector<SigningKey> members;
    std::vector<NodeKeys> nodes;
};

Result<Alliance> make_alliance(
    const ClusterRequest& request, const std::vector<ClusterNode>& places
) {
    Alliance made;
    std::vector<Founder> founders;
    std::vector<std::string> members = request.members;
    members.insert(members.end(), request.guests.begin(), request.guests.end());
    for (const std::string& member : members) {
        made.members.push_back(SigningKey::generate());
        founders.push_back(
            {.member = member,
             .name_en = member,
             .name_zh = member,
             .region = "CN",
             .key = made.members.back().public_key(),
             .roles = {{.role = ledger::Role::operator_, .scope = {}}},
             .draw_key = ledger::draw_key_of(made.members.back()).public_key()}
        );
    }
    std::vector<FoundingNode> nodes;
    for (const ClusterNode& place : places) {
        made.nodes.push_back(generate_node_keys());
        nodes.push_back(public_part(place.member, place.peers, made.nodes.back()));
    }
    TRY_ASSIGN(auto founding, found_alliance(request, std::move(founders), nodes));
    made.founding = std::move(founding);
    return made;
}

std::string unit_text() {
    std::string unit(assets::systemd_unit);
    for (auto at = unit.find(installed); at != std::string::npos;
         at = unit.find(installed, at + installed_as.size())) {
        unit.replace(at, installed.size(), installed_as);
    }
    return unit;
}

Status write_unit(const std::string& folder) {
    return write_file(folder + "/tanjid.service", unit_text(), public_mode, Existing::refuse);
}

Status write_node(
    const Alliance& alliance, const ClusterNode& place, std::size_t number, bool loopback
) {
    const std::string data = place.folder + "/data";
    Status status = write_node_keys(data + "/keys", alliance.nodes.at(number));
    if (status) {
        const std::string key = fmt::format("{}/{}.key", place.folder, place.member);
        status = write_key(key, alliance.members.at(number));
    }
    TRY(status);
    InitRequest init;
    init.member = place.member;
    init.data_dir = data;
    init.out = place.folder;
    init.genesis = alliance.founding.file;
    init.listen = place.api;
    init.settings.admin.listen = place.admin;
    if (loopback) {
        init.settings.peers.listen = place.peers;
        if (alliance.nodes.size() > 1) {
            init.settings.storage.cache_mb = 64;  // several nodes share one machine
        }
        init.settings.storage.min_free_mb = 64;
    } else {
        init.settings.peers.listen = listen_for(place.peers);
    }
    TRY(init_node(init, first_block_of));
    if (loopback) {
        return write_unit(place.folder);
    }
    init.data_dir = "/var/lib/tanji";
    init.out = "/etc/tanji";
    status = write_file(
        place.folder + "/etc/node.toml",
        commented_node_toml(node_config(init)),
        public_mode,
        Existing::refuse
    );
    return status ? write_unit(place.folder) : status;
}

// Writes the key of each member that runs no node.
Status write_guests(
    const Alliance& alliance, const ClusterRequest& request, const std::string& out
) {
    for (std::size_t i = 0; i < request.guests.size(); ++i) {
        const std::string& member = request.guests[i];
        const auto path = fmt::format("{}/{}/{}.key", out, member, member);
        const SigningKey& key = alliance.members.at(request.members.size() + i);
        TRY(write_key(path, key));
    }
    return {};
}

std::string next_steps_on_this_machine(const ClusterResult& done) {
    std::string text = "\nNext, start each node in a terminal of its own:\n";
    for (const ClusterNode& node : done.nodes) {
        text += fmt::format("  tanjid start -c {}/node.toml\n", node.folder);
    }
    const ClusterNode& first = done.nodes.front();
    const ClusterNode& last = done.nodes.back();
    text += fmt::format(
        "Then:\n"
        "  tanjid status --admin http://{}\n"
        "  tanji status --node http://{}\n"
        "  tanji audit http://{} --policy {}/genesis.json\n"
        "  tanjid transfer {} --admin http://{}   # works only at the leader\n",
        first.admin,
        first.api,
        last.api,
        done.out,
        last.member,
        first.admin
    );
    return text;
}

std::string next_steps_per_machine(const ClusterResult& done) {
    std::string text;
    for (const ClusterNode& node : done.nodes) {
        text += fmt::format(
            "\nNext, copy the folder {2} and no other one to the machine of {0} ({1}). There, as "
            "root:\n"
            "  install -D -m 0644 -t /etc/tanji {2}/genesis.json {2}/etc/node.toml\n"
            "  install -D -m 0600 -t /etc/tanji/keys {2}/data/keys/log.key "
            "{2}/data/keys/cosign.key {2}/data/keys/peer.key\n"
            "  cp -a {2}/data /var/lib/tanji\n"
            "  id tanji || useradd --system --home-dir /var/lib/tanji --shell /usr/sbin/nologin "
            "tanji\n"
            "  install -D -m 0644 -t /etc/systemd/system {2}/tanjid.service\n"
            "  systemctl enable --now tanjid\n",
            node.member,
            node.peers,
            node.folder
        );
    }
    return text;
}

// Checks that names, addresses and keys are used only once.
class Claims {
public:
    Status claim(std::string_view what, const std::string& value, const std::string& path) {
        const auto [first, fresh] = claimed_.try_emplace(value, path);
        if (fresh) {
            return {};
        }
        return refuse(ErrorCode::internal, "{} and {} have the same {}", first->second, path, what);
    }

private:
    std::map<std::string, std::string> claimed_;
};

Status check_distinct(Claims& claims, const MemberFile& file, const std::string& path) {
    const std::vector<std::pair<std::string_view, std::string>> values{
        {"member", file.member},
        {"address", file.node.address},
        {"key", to_hex(file.key.view())},
        {"key", to_hex(file.node.log.view())},
        {"key", to_hex(file.node.cosign.view())},
        {"key", to_hex(file.node.peer.view())},
    };
    for (const auto& [what, value] : values) {
        TRY(claims.claim(what, value, path));
    }
    return {};
}

}  // namespace

Result<ClusterResult> new_cluster(const ClusterRequest& request) {
    TRY_ASSIGN(auto places, assign_addresses(request));
    TRY_ASSIGN(auto out, new_folder(request.out));
    TRY_ASSIGN(auto alliance, make_alliance(request, places));
    ClusterResult done;
    done.out = std::move(out);
    done.loopback = request.loopback;
    Status status = write_founding(alliance.founding, done.out);
    if (status) {
        status = write_guests(alliance, request, done.out);
    }
    for (std::size_t i = 0; status && i < places.size(); ++i) {
        ClusterNode& place = places.at(i);
        place.folder = fmt::format("{}/{}", done.out, place.member);
        status = write_node(alliance, place, i, request.loopback);
    }
    if (!status) {
        // Report the first error. A folder that could not be removed does no harm.
        static_cast<void>(remove_folder(done.out));
        return refusal(status);
    }
    done.genesis = std::move(alliance.founding.genesis);
    done.nodes = std::move(places);
    return done;
}

std::string to_text(const ClusterResult& done) {
    const std::uint64_t voters = done.nodes.size();
    std::string text = fmt::format(
        "ledger   {}\norigin   {}\nvoters   {}, {} of them commit, {} cosignatures certify\n",
        done.genesis.ledger.hex(),
        done.genesis.origin,
        voters,
        voters / 2 + 1,
        ledger::cosign_quorum(voters, 0)
    );
    for (const ClusterNode& node : done.nodes) {
        text += fmt::format(
            "node     {}  api {}  peers {}  admin {}  {}\n",
            node.member,
            node.api,
            node.peers,
            node.admin,
            node.folder
        );
    }
    text += fmt::format(
        "wrote    {0}/genesis.json, {0}/policy.txt, {0}/event-<year>.hex (secret, of the "
        "providers)\n",
        done.out
    );
    return text + (done.loopback ? next_steps_on_this_machine(done) : next_steps_per_machine(done));
}

Result<FoundedAlliance> found_from_member_files(
    const ClusterRequest& request, const std::vector<std::string>& files
) {
    if (files.empty() || files.size() > voters_max) {
        return refuse(ErrorCode::internal, "an alliance has 1 to {} voters", voters_max);
    }
    TRY_ASSIGN(auto out, new_folder(request.out));
    Claims claims;
    std::vector<Founder> founders;
    std::vector<FoundingNode> nodes;
    for (const std::string& path : files) {
        TRY_ASSIGN(auto file, read_member_file_at(path));
        TRY(check_distinct(claims, file, path));
        nodes.push_back(file.node);
        founders.push_back(
            {.member = file.member,
             .name_en = file.name_en,
             .name_zh = file.name_zh,
             .region = file.region,
             .key = file.key,
             .roles = {{.role = ledger::Role::operator_, .scope = {}}},
             .draw_key = file.draw_key}
        );
    }
    TRY_ASSIGN(auto founding, found_alliance(request, std::move(founders), nodes));
    if (auto written = write_founding(founding, out); !written) {
        static_cast<void>(remove_folder(out));  // the first error is the one to report
        return refusal(written);
    }
    return FoundedAlliance{std::move(out), std::move(founding)};
}

std::string to_text(const FoundedAlliance& joined) {
    const ledger::Genesis& genesis = joined.founding.genesis;
    const std::uint64_t voters = genesis.nodes.size();
    std::string text = fmt::format(
        "ledger   {}\norigin   {}\nvoters   {}, {} of them commit, {} cosignatures certify\n",
        genesis.ledger.hex(),
        genesis.origin,
        voters,
        voters / 2 + 1,
        ledger::cosign_quorum(voters, 0)
    );
    for (const ledger::GenesisNode& node : genesis.nodes) {
        text += fmt::format("node     {}  {}  {}\n", node.node, node.member, node.address);
    }
    return text + fmt::format(
                      "wrote    {0}/genesis.json, {0}/policy.txt, {0}/event-<year>.hex\n\n"
                      "Next:\n"
                      "  1. Send genesis.json to every member. Each compares the ledger id above, "
                      "for example by phone.\n"
                      "  2. Give the event keys to the members that report activities, and to "
                      "nobody else: they are secret.\n"
                      "  3. Each member, on its own machine:\n"
                      "       tanjid init --member MEMBER --genesis genesis.json\n"
                      "       tanjid start\n",
                      joined.out
                  );
}

}  // namespace tanji::node
