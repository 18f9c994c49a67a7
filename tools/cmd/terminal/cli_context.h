// What every subcommand needs: the global options, the output streams and the exit status. Data
// goes to stdout, and messages, prompts and progress to stderr. A thrown Failure (failure.h) ends
// the subcommand, and its cause selects one of the stable exit statuses. The rest formats tables,
// shows progress and collects input errors.

#pragma once

#include "ledger/base/crypto.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/client/remote.h"

#include <chrono>
#include <cstdint>
#include <iosfwd>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace tanji::tools {

// The names that subcommands use for a failure and its cause.
using CliError = Failure;
using Exit = Cause;

// Scripts rely on these numbers.
int exit_status(Cause cause);

// The global options and the output streams.
struct CliContext {
    std::ostream& out;
    std::ostream& err;
    std::string node = "http://127.0.0.1:8460";
    std::string key_file = {};
    std::string token_file = {};
    std::string policy_file = {};
    std::string color = "auto";
    std::string language = "en";
    unsigned timeout_s = 30;
    bool json = false;
    bool quiet = false;
    bool verbose = false;
    bool no_input = false;
    bool yes = false;
    std::vector<Message>* translations = nullptr;  // gets what for_json() sees, for a page

    // The nodes and the token. A failover is reported like log_info(). REQUIRES: `err` outlives
    // the result.
    operator ClientOptions() const;  // NOLINT(google-explicit-constructor): `Remote remote(tool)`
    // Notes and progress go to `err`. REQUIRES: it outlives the result.
    operator CheckContext() const;  // NOLINT(google-explicit-constructor): `find_trust(tool, …)`

    // The message in the language of --lang.
    std::string text(const Message& message) const { return message.in(language); }
    // The message as JSON has it: in English.
    const std::string& for_json(const Message& message) const {
        if (translations != nullptr) {
            translations->push_back(message);
        }
        return message.english;
    }
    // Whether to show progress bars and colours on stderr.
    bool shows_progress() const;
    // The width of the terminal, or 0 if stdout is a file or a pipe.
    std::size_t columns() const;
    // Prints a message to stderr, unless -q is set.
    void log_info(std::string_view message) const;
    void log_info(const Message& message) const { log_info(text(message)); }
    // Prints a line of data to stdout.
    void print(std::string_view line) const;
    void print(const Message& line) const { print(text(line)); }
    // Prints a message with a tick or a cross to stdout, unless --json or -q is set.
    void tick(bool good, std::string_view message) const;
    // Whether prompts are possible: stdin is a terminal, and none of -y, --no-input and --json is
    // set.
    bool is_interactive() const;
    // Asks a yes-or-no question. True without asking if -y is set, false if no question is
    // possible.
    bool confirm(std::string_view question) const;
    bool confirm(const Message& question) const { return confirm(text(question)); }
};

// Prints the failure, if there is one, as text or JSON. Returns the exit status.
int finish(const CliContext& tool, const Caught<void>& outcome);

// Like read_file(); `-` is stdin.
std::string read_input(const std::string& file_or_dash);

// The key of --key and those of the other files, in this order.
std::vector<SigningKey> load_keys(const CliContext& tool, const std::vector<std::string>& others);

// The width of a text on a terminal. Chinese, Japanese and Korean characters count twice.
std::size_t display_width(std::string_view text);

// Aligns the columns of a table.
std::string to_table(const std::vector<std::vector<std::string>>& rows);

// Shows the progress of a long job: as a bar on a terminal, otherwise as a line every ten seconds.
class Progress {
public:
    // `total` is 0 if it is unknown. REQUIRES: `tool` outlives this object.
    Progress(const CliContext& tool, std::string label, std::string unit, std::uint64_t total);
    ~Progress();
    Progress(const Progress&) = delete;
    Progress& operator=(const Progress&) = delete;

    void at(std::uint64_t done);
    // Removes the bar before other output.
    void end();
    double seconds() const;

private:
    void draw(std::uint64_t done);

    const CliContext& tool_;
    std::string label_;
    std::string unit_;
    std::uint64_t total_;
    std::chrono::steady_clock::time_point begun_;
    std::chrono::steady_clock::time_point drawn_;
    bool drawn_any_ = false;
};

// Collects everything that is wrong with the input, so that a user sees all of it at once.
class InputErrors {
public:
    template <typename... Args>
    void add(fmt::format_string<Args...> message, Args&&... args) {
        messages_.push_back(fmt::format(message, std::forward<Args>(args)...));
    }
    // What a function returns. An error that it throws is collected, and the value is the default.
    template <typename Run>
    auto collect(const Run& run) try {
        return run();
    } catch (CliError& error) {
        messages_.push_back(std::move(error.message));
        return std::invoke_result_t<Run>();
    }
    // An option that must be given.
    void require(const std::string& value, std::string_view option) {
        if (value.empty()) {
            add("{} is missing", option);
        }
    }

    bool any() const { return !messages_.empty(); }
    // Fails with all errors, one per line.
    void verdict() const;

private:
    std::vector<std::string> messages_;
};

}  // namespace tanji::tools
