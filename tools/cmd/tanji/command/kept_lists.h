// The lists that `tanji submit` has begun and not finished, and payments in several parts. The
// outbox has only the command that awaits its answer. So each list is a file in
// `$XDG_STATE_HOME/tanji/lists`, written before its first command is sent, from which `tanji
// resume` or a second run finishes it.

#pragma once

#include "tools/cmd/tanji/command/delivery.h"

#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace tanji::tools {

// The source of a payment is the command line that confirms it, and begins with this.
inline constexpr std::string_view payment_source = "tanji clearing paid ";

struct KeptList {
    std::string source;  // where the commands were read from
    std::vector<Unanswered> commands;
    // Some lines were refused, and `commands` lacks them. Only a corrected list finishes it.
    bool is_partly_refused = false;

    // REQUIRES: it has commands.
    std::filesystem::path file() const;
    bool has(const CommandId& id) const;
    bool is_payment() const { return source.starts_with(payment_source); }
};

// The unfinished list that commands from `source` with these essences (repeats.h) take the place
// of: one from the same source, all of whose commands they have. Fails if they overlap with a list
// in another way, because an equal line could be a repeat as well as a second command.
std::optional<KeptList> list_continued_by(
    const LedgerInfo& facts, const std::string& source, const std::multiset<std::string>& essences
);

// Saves the list in place of the earlier one. A single command needs only the outbox.
void keep_list(const KeptList& list, const std::optional<KeptList>& earlier);
// After the last answer. If only some commands are `done`, those stay, and the user is told.
void end_list(const CliContext& tool, const KeptList& list, const std::set<CommandId>& done);
std::vector<KeptList> load_lists();
std::optional<KeptList> find_list(const LedgerInfo& facts, const std::string& source);

// Sends the parts of a kept payment, and deletes the list once their outcomes are known. The first
// part has the ID of the whole payment, so no other is sent unless that one is applied.
void finish_payment(
    const CliContext& tool,
    const KeptList& payment,
    const std::function<Delivered(const OutboxEntry&)>& send
);
// What the user can do about an unfinished payment.
Message payment_advice(const KeptList& payment);

std::set<CommandId> applied_among(std::span<const Delivered> delivered);
// What the user can do about a partly refused list.
Message correction_advice(const KeptList& list);

}  // namespace tanji::tools
