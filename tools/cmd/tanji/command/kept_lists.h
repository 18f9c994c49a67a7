// The lists that `tanji submit` has begun and not finished. The outbox has only the commands that
// were sent, and in no order. So each list is also a file in `$XDG_STATE_HOME/tanji/lists`, written
// before its first command is sent, from which `tanji resume` finishes it.

#pragma once

#include "tools/cmd/tanji/command/delivery.h"

#include <filesystem>
#include <string>
#include <vector>

namespace tanji::tools {

struct KeptList {
    std::string source;  // where the commands were read from
    std::vector<Unanswered> commands;

    // REQUIRES: it has commands.
    std::filesystem::path file() const;
    bool has(const CommandId& id) const;
};

// Saves a list of two or more commands. It replaces each list from the same source, and each that
// it repeats a command of: their other commands were just signed anew, or edited out.
void keep_list(const CliContext& tool, const KeptList& list);
void forget_list(const KeptList& list);
std::vector<KeptList> load_lists();

}  // namespace tanji::tools
