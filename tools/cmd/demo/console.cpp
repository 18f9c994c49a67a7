#include "tools/cmd/demo/console.h"

#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"

#include <chrono>
#include <future>
#include <memory>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::string_view chain_caveat =
    "             A chain on this machine proves nothing to outsiders.\n";

std::string headline(const DemoNodes& nodes) {
    return nodes.size() == 1
               ? "1 node, its own cosignature certifies."
               : fmt::format("{} nodes, {} cosignatures certify.", nodes.size(), nodes.quorum());
}

std::string places(const DemoNodes& nodes) {
    std::string text = fmt::format(
        "  Open       {0}/\n"
        "  API        {0}/v1     Contract  {0}/v1/openapi.json\n  Metrics    {1}/metrics\n",
        nodes.url(),
        nodes.admin_url()
    );
    if (nodes.size() > 1) {
        text += "  Nodes      " + nodes_line(nodes) + "\n";
    }
    text += fmt::format("  Status     {0}/     tanjid status --admin {0}\n", nodes.admin_url());
    if (!nodes.chain().url.empty()) {
        text += fmt::format(
            "  Anchors    every {} s on Anvil, {}     tanji verify --anchors {}\n{}",
            nodes.chain().every_s,
            nodes.chain().url,
            nodes.file("anchors.toml"),
            chain_caveat
        );
    }
    return text;
}

// With the rest of the banner, it fits 24 rows of 80 columns. The manual has the examples.
std::string city_places(const DemoNodes& nodes, const DemoCity& city) {
    constexpr std::string_view lines =
        "  Open       {0}/ and pick a role. Each has a task waiting.\n\n"
        "  Nodes      {1}\n"
        "  Node API   {0}/v1/openapi.json\n"
        "  Status     {2}/\n";
    std::string text = fmt::format(lines, nodes.url(), nodes_line(nodes), nodes.admin_url());
    text += city.banner();
    if (!nodes.chain().url.empty()) {
        text += fmt::format("  Anchors    on Anvil, {}\n{}", nodes.chain().url, chain_caveat);
    }
    return text +
           fmt::format("  Files      {}: keys in keys/, accounts in demo.json\n\n", nodes.folder());
}

std::string examples(const DemoNodes& nodes, const DemoData& data) {
    const std::string& folder = nodes.folder();
    const std::string url = nodes.url();
    std::string text;
    text += "  Accounts   ";
    for (const DemoData::Holder& holder : data.holders) {
        text += fmt::format("{}… {}.key   ", holder.account.substr(0, 8), holder.key);
    }
    const DemoData::Holder& first = data.holders.front();
    text += fmt::format("keys in {}/keys\n", folder);
    text += fmt::format(
        "  Counted    {} records, {} rides were reported twice and counted once\n"
        "  Offers     {}, with {} redemptions in all states: tanji list offer --node {}\n\n"
        "  Your file  tanji import --page --demo --node {}\n"
        "  Redeem     tanji redeem shop.metro-card --node {} --account {} --key {}/keys/{}.key "
        "--until certified --save reservation.json\n"
        "  Retire     tanji retire --node {} --account {} --class {} --amount 10g --purpose "
        "voluntary --person me --key {}/keys/{}.key --until certified --save receipt.json -y\n"
        "  Verify     tanji verify receipt.json --policy {}/policy.txt\n"
        "  Import     tanji import {}/rides.csv --map citibike --node {} --demo "
        "--region 440300 --key {}/keys/ev.key --operator-key {}/keys/wallet.key --open-accounts "
        "--account-salt {}/keys/account-salt.hex --event-key {}/keys/event-{}.hex\n"
        "  Totals     curl -s {}/v1/summary\n"
        "  Audit      tanji audit {} --policy {}/genesis.json\n\n",
        data.records,
        data.conflicts,
        data.offers,
        data.redemptions,
        url,
        url,
        url,
        first.account,
        folder,
        first.key,
        url,
        first.account,
        first.credit_class,
        folder,
        first.key,
        folder,
        folder,
        url,
        folder,
        folder,
        folder,
        folder,
        nodes.alliance().event_keys.rbegin()->first,
        url,
        nodes.url(nodes.size() > 1 ? 1 : 0),
        folder
    );
    return text;
}

constexpr std::int64_t election_wait_ms = 5'000;
constexpr std::chrono::seconds read_timeout(7);  // a node gives up after 5 s

bool answers_reads(api::Service& service) {
    const auto answered = std::make_shared<std::promise<bool>>();
    auto answer = answered->get_future();
    service.latest({}, [answered](const auto& view) { answered->set_value(view.has_value()); });
    const bool is_there = answer.wait_for(read_timeout) == std::future_status::ready;
    return is_there && answer.get();
}

// What the running nodes can do together. Whether they commit is tested and not calculated.
std::string abilities(const DemoNodes& nodes) {
    const bool enough = nodes.up() >= nodes.majority();
    if (!enough) {
        return fmt::format(
            "{} of {} up, nothing commits, nothing certifies", nodes.up(), nodes.size()
        );
    }
    const auto leader = nodes.leader(election_wait_ms);
    const bool commits = leader && answers_reads(nodes.any().service());
    return fmt::format(
        "{} of {} up, {}, {}{}",
        nodes.up(),
        nodes.size(),
        commits ? "still committing" : "not committing yet",
        nodes.up() >= nodes.quorum() ? "still certifying" : "nothing certifies",
        leader ? fmt::format("; {} leads", nodes.member(*leader)) : ""
    );
}

}  // namespace

std::string nodes_line(const DemoNodes& nodes) {
    const auto leader = nodes.leader();
    std::string text;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        text += fmt::format(
            "{}{} :{}{}",
            i == 0 ? "" : "   ",
            nodes.member(i),
            nodes.port(i),
            !nodes.is_up(i) ? " down"
            : leader == i   ? " leader"
                            : ""
        );
    }
    return text;
}

std::string demo_banner(
    const DemoNodes& nodes, const DemoData& data, bool keys, const DemoCity* city
) {
    std::string text = fmt::format(
        "\n  Tanji demo: {}  Data is SYNTHETIC{}\n\n",
        headline(nodes),
        nodes.is_temporary() ? ".\n  It vanishes on exit (--keep DIR to keep it)." : "."
    );
    if (city != nullptr) {
        text += city_places(nodes, *city);
    } else {
        text += places(nodes);
        text += data.holders.empty() ? fmt::format("  Keys       {}/keys\n\n", nodes.folder())
                                     : examples(nodes, data);
        text += "  Start with --city to sign up, link a card and ride, through real gateways.\n\n";
    }
    if (keys) {
        text += nodes.size() == 1 ? "  [q] quit\n"
                                  : fmt::format(
                                        "  [1-{}] stop or start a node   [l] leader   {}[q] quit\n",
                                        nodes.size(),
                                        data.holders.empty() ? "" : "[d] report a trip twice   "
                                    );
        text += city != nullptr ? "  [t] start or stop live traffic\n" : "\n";
    }
    return text;
}

std::string demo_facts(
    const DemoNodes& nodes, const DemoData& data, const DemoLan* lan, const DemoCity* city
) {
    JsonWriter out;
    out.open_object().member("page", nodes.url() + "/");
    if (lan != nullptr) {
        out.name("lan").open_object();
        out.member("guide", lan->guide_url() + "/").member("page", lan->pages_url() + "/");
        out.member("authority", lan->authority_file()).close_object();
    }
    if (city != nullptr) {
        city->write_facts(out);
    }
    if (!nodes.chain().url.empty()) {
        out.name("chain").open_object().member("url", nodes.chain().url);
        out.member("contract", nodes.chain().contract);
        out.member("anchors", nodes.file("anchors.toml")).close_object();
    }
    out.member("folder", nodes.folder()).member("api", nodes.url());
    out.member("admin", nodes.admin_url());
    out.member("ledger", nodes.alliance().genesis.ledger.hex()).member("synthetic", true);
    out.member("genesis", nodes.file("genesis.json")).member("policy", nodes.file("policy.txt"));
    out.member("records", data.records).member("conflicts", data.conflicts);
    out.member("retirements", data.retirements).member("offers", data.offers);
    out.member("redemptions", data.redemptions).name("accounts").open_array();
    for (const DemoData::Holder& holder : data.holders) {
        out.open_object().member("account", holder.account);
        out.member("key", nodes.file(fmt::format("keys/{}.key", holder.key)));
        out.member("class", holder.credit_class).amount_member("grams", holder.grams);
        out.amount_member("points", holder.points);
        out.close_object();
    }
    out.close_array();
    write_texts(out, "batches", data.batches);
    out.name("nodes").open_array();
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        out.open_object()
            .member("node", std::uint64_t{i + 1})
            .member("member", nodes.member(i))
            .member("api", nodes.url(i))
            .member("peers", nodes.alliance().genesis.nodes.at(i).address)
            .member("admin", nodes.admin_url(i))
            .member("folder", nodes.folder_of(i))
            .member("leader", nodes.leader() == i)
            .close_object();
    }
    out.close_array().close_object();
    return out.take();
}

std::string DemoKeys::press(char key) {
    const auto digit = static_cast<std::size_t>(key - '1');
    if (key >= '1' && digit < nodes_.size() && nodes_.size() > 1) {
        return toggle(digit);
    }
    if (key == 'l' && nodes_.size() > 1) {
        return hand_over();
    }
    return key == 'd' && seeded_ ? report_twice() : std::string();
}

std::string DemoKeys::toggle(std::size_t node) {
    const std::string& member = nodes_.member(node);
    if (nodes_.is_up(node)) {
        if (nodes_.up() == 1) {
            return fmt::format("{} stays: it is the last one", member);
        }
        nodes_.stop(node);
        return fmt::format("{} down: {}", member, abilities(nodes_));
    }
    try {
        nodes_.start(node);
    } catch (const StartError& failed) {
        return fmt::format("{} does not start: {}", member, failed.message);
    }
    return fmt::format("{} up: {}", member, abilities(nodes_));
}

std::string DemoKeys::hand_over() {
    const auto leader = nodes_.leader();
    if (!leader) {
        return "there is no leader";
    }
    const auto next = nodes_.node(*leader).operating().transfer("");
    if (!next) {
        return fmt::format(
            "{} is still the leader: {}", nodes_.member(*leader), next.error().detail
        );
    }
    return fmt::format(
        "{} leads, term {}; {} follows", next->member, next->term, nodes_.member(*leader)
    );
}

std::string DemoKeys::report_twice() {
    if (nodes_.up() < nodes_.majority()) {
        return "nothing commits: start a node first";
    }
    const auto again = report_again(
        nodes_.any().service(),
        nodes_.alliance(),
        seed_,
        *seeded_,
        repeated_,
        nodes_.data().programme
    );
    const std::string trip = fmt::format("metro's trip {}", ++repeated_);
    if (again) {
        return fmt::format("{} was counted twice: that must not happen", trip);
    }
    return fmt::format(
        "wallet reports {} again: {}, {}", trip, name_of(again.error().code), again.error().detail
    );
}

}  // namespace tanji::node
