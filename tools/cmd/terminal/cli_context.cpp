#include "tools/cmd/terminal/cli_context.h"

#include "ledger/base/json.h"
#include "tools/cmd/terminal/control_filter.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/node_text.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <memory>

#include <sys/ioctl.h>
#include <unistd.h>

namespace tanji::tools {
namespace {

// A number with three digits and a unit: `1.30 M`.
std::string short_number(std::uint64_t number) {
    if (number < 1'000) {
        return std::to_string(number);
    }
    const char* unit = number < 1'000'000 ? "k" : "M";
    const double scaled = static_cast<double>(number) / (number < 1'000'000 ? 1e3 : 1e6);
    return fmt::format("{:.{}f} {}", scaled, scaled < 10 ? 2 : scaled < 100 ? 1 : 0, unit);
}

// A node's reply may have control characters that canonical JSON has no escapes for.
std::string with_escaped_controls(std::string_view json) {
    std::string text;
    for (const char each : json) {
        const auto byte = static_cast<unsigned char>(each);
        if (byte < ' ' && each != '\n') {
            text += fmt::format("\\u{:04x}", byte);
        } else {
            text += each;
        }
    }
    return text;
}

}  // namespace

int exit_status(Cause cause) {
    switch (cause) {
        case Cause::done:
            return 0;
        case Cause::refused:
            return 1;
        case Cause::usage:
            return 2;
        case Cause::not_found:
            return 3;
        case Cause::unproven:
            return 4;
        case Cause::unavailable:
            return 5;
        case Cause::fork:
            return 6;
        case Cause::uncertified:
            return 7;
        case Cause::partly:
            return 8;
        case Cause::lost:
            return 9;
    }
    std::unreachable();
}

CliContext::operator ClientOptions() const {
    ClientOptions options{.nodes = node, .token_file = token_file, .timeout_s = timeout_s};
    options.read_retry_s = std::max(1U, timeout_s);  // as long as a command is retried
    if (!quiet) {
        options.on_failover = [&out = err](const std::string& from, const std::string& to) {
            out << from << " cannot serve now: asking " << to << '\n' << std::flush;
        };
    }
    return options;
}

CliContext::operator CheckContext() const {
    const auto tool = std::make_shared<const CliContext>(*this);
    const auto begin_job = [tool](std::string label, std::string unit, std::uint64_t total) {
        auto progress = std::make_shared<Progress>(*tool, std::move(label), std::move(unit), total);
        return [progress](std::uint64_t done) { progress->at(done); };
    };
    return {
        .client = *this,
        .policy_file = policy_file,
        .language = language,
        .on_note = [tool](std::string_view note) { tool->log_info(note); },
        .begin_job = begin_job,
    };
}

bool CliContext::shows_progress() const {
    // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread changes the environment
    const bool is_plain = std::getenv("NO_COLOR") != nullptr || std::getenv("CI") != nullptr;
    if (quiet || color == "never" || is_plain) {
        return false;
    }
    return color == "always" || (!json && &err == &std::cerr && isatty(STDERR_FILENO) != 0);
}

std::size_t CliContext::columns() const {
    constexpr std::size_t usual = 80;
    winsize size{};
    if (&out != &std::cout || isatty(STDOUT_FILENO) == 0) {
        return 0;
    }
    const bool is_told = ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
    return is_told ? size.ws_col : usual;
}

void CliContext::log_info(std::string_view message) const {
    if (!quiet) {
        err << message << '\n' << std::flush;
    }
}

void CliContext::print(std::string_view line) const {
    out << (json ? with_escaped_controls(line) : std::string(line)) << '\n';
}

void CliContext::tick(bool good, std::string_view message) const {
    if (!json && !quiet) {
        out << (good ? "  ✓ " : "  ✗ ") << message << '\n';
    }
}

bool CliContext::is_interactive() const {
    return !yes && !no_input && !json && isatty(STDIN_FILENO) != 0;
}

bool CliContext::confirm(std::string_view question) const {
    if (!is_interactive()) {
        return yes;
    }
    err << question << " [y/N] " << std::flush;
    std::string answer;
    std::getline(std::cin, answer);
    return answer == "y" || answer == "Y" || answer == "yes";
}

int finish(const CliContext& tool, const Caught<void>& outcome) {
    tool.out.flush();
    if (outcome) {
        return exit_status(Cause::done);
    }
    const CliError& failed = outcome.error();
    const int number = exit_status(failed.cause);
    if (failed.message.empty()) {
        return number;
    }
    if (tool.json) {
        JsonWriter error;
        error.open_object();
        error.member("error", failed.message);
        error.name("code");
        failed.code.empty() ? error.null() : error.string(failed.code);
        error.member("exit", static_cast<std::uint64_t>(number)).close_object();
        tool.err << error.text() << '\n';
    } else {
        tool.err << "tanji: " << to_text(failed, tool.language) << '\n';
    }
    return number;
}

std::string read_input(const std::string& file_or_dash) {
    if (file_or_dash != "-") {
        return read_file(file_or_dash);
    }
    return std::string(std::istreambuf_iterator<char>(std::cin), {});
}

std::vector<SigningKey> load_keys(const CliContext& tool, const std::vector<std::string>& others) {
    if (tool.key_file.empty()) {
        fail("no key to sign with: give --key FILE or set TANJI_KEY");
    }
    std::vector<std::string> files{tool.key_file};
    files.insert(files.end(), others.begin(), others.end());
    std::vector<SigningKey> keys;
    keys.reserve(files.size());
    for (const std::string& file : files) {
        keys.push_back(load_key(file));
    }
    return keys;
}

std::size_t display_width(std::string_view text) {
    std::size_t columns = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto byte = static_cast<unsigned char>(text[i]);
        const auto next = static_cast<unsigned char>(i + 1 < text.size() ? text[i + 1] : 0);
        const bool begins = (byte & 0xC0U) != 0x80U;
        const bool full_width = byte == 0xEFU && (next == 0xBCU || next == 0xBDU);
        const bool wide = (byte >= 0xE3U && byte <= 0xEDU) || full_width;
        columns += begins ? wide ? 2 : 1 : 0;
    }
    return columns;
}

std::string to_table(const std::vector<std::vector<std::string>>& rows) {
    std::vector<std::size_t> widths;
    for (const auto& row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t i = 0; i < row.size(); ++i) {
            widths[i] = std::max(widths[i], display_width(row[i]));
        }
    }
    std::string table;
    for (const auto& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            table += without_controls(row[i]);
            if (i + 1 < row.size()) {
                table.append(widths[i] - display_width(row[i]) + 2, ' ');
            }
        }
        table += '\n';
    }
    return table;
}

Progress::Progress(const CliContext& tool, std::string label, std::string unit, std::uint64_t total)
    : tool_(tool),
      label_(std::move(label)),
      unit_(std::move(unit)),
      total_(total),
      begun_(std::chrono::steady_clock::now()),
      drawn_(begun_) {}

Progress::~Progress() {
    end();
}

void Progress::at(std::uint64_t done) {
    const auto now = std::chrono::steady_clock::now();
    const auto pause =
        tool_.shows_progress() ? std::chrono::milliseconds(100) : std::chrono::milliseconds(10'000);
    if (tool_.quiet || (tool_.json && !tool_.shows_progress()) || now - drawn_ < pause) {
        return;
    }
    drawn_ = now;
    draw(done);
}

void Progress::draw(std::uint64_t done) {
    const double elapsed = std::max(seconds(), 0.001);
    const double rate = static_cast<double>(done) / elapsed;
    std::string line = label_ + "  ";
    if (total_ > 0) {
        const std::uint64_t filled = std::min<std::uint64_t>(20, 20 * done / total_);
        for (std::uint64_t i = 0; i < 20 && tool_.shows_progress(); ++i) {
            line += i < filled ? "█" : "░";
        }
        line += fmt::format("  {} / {} {}", short_number(done), short_number(total_), unit_);
    } else {
        line += fmt::format("{} {}", short_number(done), unit_);
    }
    line += fmt::format("  {}/s", short_number(static_cast<std::uint64_t>(rate)));
    if (total_ > done && rate > 0) {
        const auto left = static_cast<std::uint64_t>(static_cast<double>(total_ - done) / rate);
        line += fmt::format("  {}:{:02} left", left / 60, left % 60);
    }
    if (tool_.shows_progress()) {
        write_unfiltered(tool_.err, "\r\x1b[K");
        tool_.err << line << std::flush;
        drawn_any_ = true;
    } else {
        tool_.err << line << '\n' << std::flush;
    }
}

void Progress::end() {
    if (drawn_any_) {
        write_unfiltered(tool_.err, "\r\x1b[K");
        drawn_any_ = false;
    }
}

double Progress::seconds() const {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - begun_).count();
}

void InputErrors::verdict() const {
    if (!any()) {
        return;
    }
    std::string all = messages_.front();
    for (std::size_t i = 1; i < messages_.size(); ++i) {
        all += "\n       " + messages_[i];  // below the first one, after `tanji: `
    }
    fail("{}", all);
}

}  // namespace tanji::tools
