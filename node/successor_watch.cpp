#include "node/successor_watch.h"

#include "ledger/governance/successor.h"
#include "ledger/governance/successor_state.h"
#include "node/base/file.h"
#include "node/net/wire.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

static_assert(successor_file_max == ledger::successor_bytes_max);

std::string about_successor_of(const NodeContext& context, const ledger::Genesis& successor) {
    const Hash& old = context.identity.genesis.ledger;
    const DataDirectory& directory = context.directory;
    const bool keeps_this_node = std::ranges::contains(
        successor.nodes, context.identity.peer.public_key(), &ledger::GenesisNode::peer
    );
    const std::string advice =
        keeps_this_node ? fmt::format(
                              "Run `tanjid successor repair {} -c {}/node.toml`",
                              directory.successor(),
                              folder_of(context.config.node.genesis)
                          )
                        : fmt::format(
                              "Stop this node, and run `tanjid end --for {} --data-dir {}`",
                              directory.successor(),
                              directory.path
                          );
    const ledger::Succession* succession = successor.succession.get();
    while (succession->plan.cut.ledger != old) {
        succession = succession->before.succession.get();
    }
    return fmt::format(
        "this ledger ended with block {} and goes on as {}, ledger {}. {}",
        succession->plan.cut.block,
        successor.origin,
        successor.ledger.hex(),
        advice
    );
}

// A node of a successor sends this file to any peer that does not know its key, also in the same
// ledger.
bool is_own_past(const ledger::Genesis& own, const Hash& file) {
    const auto before = ledger::ledgers_before(own);
    return own.ledger == file ||
           std::ranges::find(before, file, &ledger::Genesis::ledger) != before.end();
}

}  // namespace

void SuccessorMonitor::hear(Bytes file) {
    const std::lock_guard lock(mutex_);
    heard_ = std::move(file);
}

void SuccessorMonitor::recall() {
    auto saved = read_file(context_.directory.successor(), ledger::successor_bytes_max);
    if (saved && *saved) {
        hear(std::move(**saved));
        consider();
    }
}

// The sender need not be trusted: the governors that this node knows signed it. A node that is too
// far behind to know them only logs a warning.
void SuccessorMonitor::consider() {
    Bytes file;
    {
        const std::lock_guard lock(mutex_);
        file = std::exchange(heard_, {});
    }
    const ledger::Genesis& genesis = context_.identity.genesis;
    const Hash id = sha256(file);
    if (file.empty() || has_ended_ || checked_ == id || is_own_past(genesis, id)) {
        return;
    }
    checked_ = id;
    const auto successor = ledger::read_genesis(file);
    const auto founded = successor ? ledger::check_founded_by(store_, *successor)
                                   : Status(std::unexpected(successor.error()));
    if (!founded) {
        context_.logger.log_message(
            LogLevel::warn,
            "peers",
            "successor.not_proven",
            fmt::format(
                "another node says that this ledger goes on as {}: {}. Ask the governors",
                id.hex(),
                founded.error().detail
            )
        );
        return;
    }
    has_ended_ = true;
    const std::string path = context_.directory.successor();
    if (const auto saved = write_file(path, file, public_mode, Existing::replace); !saved) {
        context_.logger.log_message(
            LogLevel::error, "peers", "successor.not_kept", saved.error().detail
        );
    }
    ended_(about_successor_of(context_, *successor));
}

}  // namespace tanji::node
