// Builds and signs commands, and sends them in bulk. Each is a DSSE envelope with a salt, an expiry
// and a UUIDv7 that is its idempotency key, so a retry of the same bytes is executed at most once.
// Bulk sending backs off as the node's Retry-After asks.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/log/envelope.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/client/commands.h"
#include "tools/lib/client/remote.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace tanji::tools {

// A fresh UUIDv7.
CommandId new_id(TimeMs now);

// By default a command is valid for one hour. The ledger accepts seven days at most.
inline constexpr TimeMs command_life_ms = 3'600'000;
inline constexpr TimeMs command_ttl_max_ms = 7 * ms_per_day;

// The payload of a new command, with a new salt and, unless the draft has one, a new id. It is
// valid for `life_ms`.
std::string compose(const Draft& draft, const LedgerInfo& facts, TimeMs life_ms = command_life_ms);
// The same for a command that has no writer. `body` is JSON.
std::string compose(
    std::string_view type,
    const LedgerInfo& facts,
    std::string_view body,
    TimeMs life_ms = command_life_ms,
    std::uint64_t version = 1
);

// Completes a payload from a file, which may omit v, ledger, id, not_after and salt. Everything in
// the file stays unchanged.
std::string complete(
    std::string_view json, const LedgerInfo& facts, TimeMs life_ms = command_life_ms
);

// Signs a payload with every key. Fails as malformed input if the payload is not a command.
ledger::Envelope sign(std::string payload, std::span<const SigningKey> keys);

// The most commands that `POST /v1/commands` accepts at once.
inline constexpr std::size_t commands_per_request = 500;

// The node's answer to one of several commands.
struct CommandReply {
    std::uint64_t status = 0;
    std::string code;  // empty if it was applied
    std::string detail;
    JsonValue body = {};

    bool applied() const { return status >= 200 && status < 300; }
    // The node asks for the same bytes again later, because of overload or a rate limit.
    bool is_later() const { return status == 429 || status == 503; }
};

// Whether the node waits for the quorum, so that the caller can verify each answer.
enum class Receipts : std::uint8_t { none, certified };

// Sends signed envelopes in requests of at most 500, and returns their answers in the same order.
// Retries those that the node defers with 429 or 503. Fails as unavailable if the node takes none
// of them within the timeout.
std::vector<CommandReply> send_many(
    Remote& remote, const std::vector<std::string>& envelopes, Receipts receipts = Receipts::none
);

// Like send_many(), for commands that `key` has yet to sign. They may have other signatures. Under
// rules 3 it signs each request once, as a group, and before that each command.
// REQUIRES: such commands may be signed in a group, and 500 of them fit into one.
std::vector<CommandReply> sign_and_send_many(
    Remote& remote,
    const LedgerInfo& facts,
    const std::vector<ledger::Envelope>& commands,
    const SigningKey& key,
    Receipts receipts = Receipts::none
);

}  // namespace tanji::tools
