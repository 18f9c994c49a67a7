#include "tools/cmd/demo/chain.h"

#include "node/anchors/chain_contract.h"
#include "node/base/file.h"
#include "tools/cmd/demo/sender.h"
#include "tools/cmd/demo/waiting.h"
#include "tools/cmd/tanjid/chain_account.h"

#include <chrono>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::int64_t anvil_chain_id = 31'337;
constexpr std::int64_t anchor_every_s = 5;
constexpr std::int64_t anvil_wait_s = std::chrono::seconds(demo_timeout).count();

std::vector<std::string> anvil_command(const std::string& program, std::uint16_t port) {
    return {
        program,
        "--host=127.0.0.1",
        fmt::format("--port={}", port),
        "--accounts=0",
        "--slots-in-an-epoch=0",  // each block is final at once
        "--prune-history=256",    // or it would write old states into the user's home
        "--no-cors",
        "--silent",
    };
}

}  // namespace

DemoChain::DemoChain(const std::string& program, DemoNodes& nodes, std::uint64_t seed)
    : anvil_(anvil_command(program, port_.number()), nodes.file("chain.log")) {
    settings_.url = fmt::format("http://127.0.0.1:{}", port_.number());
    settings_.id = anvil_chain_id;
    settings_.every_s = anchor_every_s;
    wait_until_ready(program);
    std::vector<ledger::ChainKey> keys;
    std::vector<std::string> signers;
    for (std::size_t node = 0; node < nodes.size(); ++node) {
        const std::string secret = demo_secret(seed, nodes.member(node) + "/chain").hex() + "\n";
        must(write_file(nodes.folder_of(node) + "/keys/chain.key", secret, 0600, Existing::refuse));
        keys.push_back(must(ledger::ChainKey::from_text(secret)));
        signers.push_back(to_text(keys.back().address()));
        fund(keys.back().address());
    }
    ledger::EvmClient chain = chain_node_at(settings_.url);
    const Bytes code =
        creation_data(nodes.alliance().genesis.ledger, must(read_signers(signers, 0)));
    settings_.contract =
        to_text(must(deploy_contract(chain, settings_, keys.front(), code, anvil_wait_s)));
    const std::string trusted = fmt::format(
        "# The demo's chain runs on this machine, so it proves nothing to outsiders.\n"
        "require = 1\n\n[[chain]]\nid = {}\ncontract = \"{}\"\nurl = \"{}\"\n",
        settings_.id,
        settings_.contract,
        settings_.url
    );
    must(write_file(nodes.file("anchors.toml"), trusted, 0644, Existing::refuse));
    nodes.anchor_on(settings_);
}

void DemoChain::wait_until_ready(const std::string& program) {
    const bool is_in_time = poll_demo([&] { return anvil_.has_exited() || open_chain(settings_); });
    if (!is_in_time || anvil_.has_exited()) {
        throw StartError{
            .message = fmt::format(
                "{} {}. --chain needs the path of Anvil\n{}",
                program,
                is_in_time ? "does not start" : "does not answer",
                anvil_.output()
            )
        };
    }
}

// 1,000 coins, which pay for anchors for months.
void DemoChain::fund(const ledger::ChainAddress& account) const {
    constexpr std::size_t reply_bytes_max = 4'096;
    const std::string call = fmt::format(
        R"({{"jsonrpc":"2.0","id":1,"method":"anvil_setBalance","params":["{}","{}"]}})",
        to_text(account),
        "0x3635c9adc5dea00000"
    );
    must(requests_to(settings_.url, reply_bytes_max)(post_request("/", "application/json", call)));
}

}  // namespace tanji::node
