// What the checks of a ledger's log need from the program that runs them: where to read, whom to
// trust, and how to tell of their work. They return their findings, and print nothing.

#pragma once

#include "tools/lib/client/remote.h"
#include "tools/lib/text/message.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace tanji::tools {

// Gets the number of steps that are done.
using OnProgress = std::function<void(std::uint64_t done)>;

struct CheckContext {
    ClientOptions client;
    std::string policy_file;  // empty: the pinned ledgers
    std::string language;     // of findings and notes
    // Gets what the user should know, but is no finding.
    std::function<void(std::string_view note)> on_note;
    // Announces a long job, which ends when the result is destroyed. REQUIRES: this outlives it.
    std::function<OnProgress(std::string label, std::string unit, std::uint64_t total)> begin_job;

    void log_info(std::string_view note) const { on_note(note); }
    void log_info(const Message& note) const { on_note(note.in(language)); }
};

}  // namespace tanji::tools
