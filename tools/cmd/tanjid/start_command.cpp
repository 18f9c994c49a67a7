// `tanjid start`: runs a node in the foreground, and reports readiness to systemd (sd_notify).
// SIGTERM or SIGINT starts a graceful shutdown. SIGHUP reloads the TLS certificate, tokens and log
// level. To install a downloaded snapshot, the node restarts within the same process.

#include "node/node.h"
#include "node/setup/config.h"
#include "node/storage/crash_marker.h"
#include "tools/cmd/tanjid/commands.h"
#include "tools/cmd/tanjid/config_commands.h"
#include "tools/cmd/tanjid/fork_repair.h"

#include <chrono>
#include <condition_variable>
#include <csignal>
#include <cstdlib>
#include <expected>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

#include <CLI/CLI.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

namespace tanji::node {
namespace {

LoggerOptions logger_options(const Config& config) {
    return {
        .level = log_level_of(config.log.level).value_or(LogLevel::info),
        .format = config.log.format == "json"   ? LogFormat::json
                  : config.log.format == "text" ? LogFormat::text
                                                : automatic_log_format(),
        .node = config.node.name,
        .file = config.log.file,
        .file_bytes_max = static_cast<std::uint64_t>(config.log.max_mb) << 20U,
        .files = static_cast<std::uint32_t>(config.log.files),
    };
}

// Sends READY=1 when the node can answer, then reports its status to the service manager.
void watch(boost::asio::steady_timer& timer, Node& running, bool& reported) {
    timer.expires_after(std::chrono::milliseconds(reported ? 5'000 : 50));
    timer.async_wait([&](const boost::system::error_code& error) {
        if (error) {
            return;
        }
        if (!reported && running.is_ready()) {
            reported = true;
            notify_ready(running.status_text());
        } else if (reported) {
            notify_status(running.status_text());
        }
        watch(timer, running, reported);
    });
}

// Keeps the watchdog satisfied while the node starts. The watchdog runs from the first READY=1 on,
// and a restart that installs a snapshot may take longer than its period.
class StartupHeartbeat {
public:
    StartupHeartbeat()
        : beat_([](const std::stop_token& stop) {
              std::mutex mutex;
              std::condition_variable_any wake;
              std::unique_lock lock(mutex);
              while (!stop.stop_requested()) {
                  notify_alive();
                  wake.wait_for(lock, stop, std::chrono::seconds(5), [] { return false; });
              }
          }) {}

private:
    std::jthread beat_;
};

// Runs the node until it is told to stop. Returns true if the node has to be started again.
std::expected<bool, StartError> run_once(
    const Config& config, Logger& logger, const std::function<void(Node&)>& reload
) {
    boost::asio::io_context io;
    bool again = false;
    NodeOptions options;
    options.wants_restart = [&] {
        boost::asio::post(io, [&] {
            again = true;
            io.stop();
        });
    };
    std::optional<StartupHeartbeat> alive(std::in_place);
    auto started = Node::start(config, options, logger);
    alive.reset();
    TRY(started);
    Node& running = **started;
    boost::asio::steady_timer timer(io);
    bool reported = false;
    watch(timer, running, reported);
    const Signals signals(
        io,
        {
            .stop = [&] { io.stop(); },
            .stop_again = [] { std::_Exit(0); },
            .reload = [&] { reload(running); },
        }
    );
    io.run();
    if (again) {
        notify_status("restarting with the state of a snapshot");
        running.stop_to_restart();
        return true;
    }
    notify_stopping("draining");
    running.stop();
    if (!running.has_ended()) {
        std::_Exit(0);  // everything is on disk
    }
    return false;
}

// If the file is invalid now, the log level does not change.
void read_log_level(const ConfigSelection& choice, Logger& logger, Node& running) {
    const auto loaded = load_config(choice.file, choice.sets);
    const auto set = loaded ? running.operating().set_log_level(loaded->config.log.level)
                            : refuse(ErrorCode::internal, "{}", to_text(loaded.error()));
    if (!set) {
        logger.log_message(LogLevel::error, "node", "config.unreadable", set.error().detail);
    }
}

// Prints the error only once on a terminal, and as JSON if a program reads the log.
int print_refused(Logger& logger, const LoggerOptions& logging, const StartError& refused) {
    const bool on_stderr = logging.file.empty();
    const bool is_json = logging.format == LogFormat::json;
    if (!on_stderr || is_json) {
        logger.log(
            LogLevel::error,
            "node",
            "node.refused",
            {{"msg", refused.message}, {"status", std::uint64_t(refused.exit_code)}}
        );
    }
    return on_stderr && is_json ? refused.exit_code
                                : log_message(refused.exit_code, refused.message);
}

int run_start(const ConfigSelection& choice) {
    auto loaded = configured(choice);
    if (!loaded) {
        return loaded.error();
    }
    if (const Status switched = switch_to_successor({loaded->config.node.data_dir}); !switched) {
        return log_message(exit_configuration, switched.error().detail);
    }
    const LoggerOptions logging = logger_options(loaded->config);
    auto logger = Logger::open(logging);
    if (!logger) {
        return log_message(exit_configuration, logger.error().detail);
    }
    if (const auto& keys = loaded->overruled; !keys.empty()) {
        (*logger)->log_message(LogLevel::warn, "node", "config.retired", overruled_warning(keys));
    }
    CrashMarker::install_crash_handler();
    const auto reload = [&](Node& running) {
        read_log_level(choice, **logger, running);
        running.reload();
    };
    for (;;) {
        // Ignored until the node handles it, because a start reads everything anyway.
        std::signal(SIGHUP, SIG_IGN);
        const auto again = run_once(loaded->config, **logger, reload);
        if (!again) {
            return print_refused(**logger, logging, again.error());
        }
        if (!*again) {
            return 0;
        }
    }
}

}  // namespace

void add_start(CLI::App& app, int& status) {
    auto* sub = app.add_subcommand("start", "run the node");
    const auto choice = std::make_shared<ConfigSelection>();
    add_config_options(*sub, *choice);
    sub->callback([&status, choice] { status = run_start(*choice); });
}

}  // namespace tanji::node
