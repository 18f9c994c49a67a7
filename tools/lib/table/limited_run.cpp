#include "tools/lib/table/limited_run.h"

#include "tools/lib/base/failure.h"

#include <array>
#include <cerrno>
#include <csignal>

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

namespace tanji::table {
namespace {

constexpr unsigned stall_s = 60;
constexpr timeval usage_interval{.tv_sec = 0, .tv_usec = 10'000};  // of CPU time

// NOLINTNEXTLINE(cppcoreguidelines-avoid-non-const-global-variables): a signal handler reads it
RunLimits limits_of_child;

// A pipe carries the outcome, because the exit status is lost where SIGCHLD is ignored.
[[noreturn]] void end_child(RunEnd end) {
    ::_exit(::write(STDOUT_FILENO, &end, 1) == 1 ? 0 : 1);
}

RunLimits own_usage() {
    rusage usage{};
    ::getrusage(RUSAGE_SELF, &usage);
    const auto ms = [](const timeval& time) { return time.tv_sec * 1'000 + time.tv_usec / 1'000; };
    return {usage.ru_maxrss / 1'000, ms(usage.ru_utime) + ms(usage.ru_stime)};
}

void check_usage(int /*signal*/) {
    const RunLimits used = own_usage();
    if (used.megabytes > limits_of_child.megabytes) {
        end_child(RunEnd::over_memory);
    }
    if (used.cpu_ms > limits_of_child.cpu_ms) {
        end_child(RunEnd::over_time);
    }
    ::alarm(stall_s);
}

// systemd and terminals signal all processes of a program, and the file would be blamed for that.
void end_only_with_parent() {
    sigset_t stops{};
    sigemptyset(&stops);
    for (const int signal : {SIGTERM, SIGINT, SIGHUP}) {
        sigaddset(&stops, signal);
    }
    pthread_sigmask(SIG_SETMASK, &stops, nullptr);
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
}

void watch_own_usage(RunLimits limits) {
    limits_of_child = {own_usage().megabytes + limits.megabytes, limits.cpu_ms};
    static_cast<void>(std::signal(SIGPROF, check_usage));
    static_cast<void>(std::signal(SIGALRM, [](int) { end_child(RunEnd::stalled); }));
    const itimerval timer{.it_interval = usage_interval, .it_value = usage_interval};
    ::setitimer(ITIMER_PROF, &timer, nullptr);
    ::alarm(stall_s);
}

// No exception may leave it, or the child would go on as a second copy of the program.
RunEnd end_of(const std::function<void()>& work) try {
    return tools::try_call(work) ? RunEnd::finished : RunEnd::interrupted;
} catch (const std::bad_alloc&) {
    return RunEnd::over_memory;
} catch (...) {
    return RunEnd::crashed;
}

}  // namespace

RunEnd run_limited(const std::string& file, RunLimits limits, const std::function<void()>& work) {
    std::array<int, 2> ends{-1, -1};
    const pid_t child = ::pipe2(ends.data(), O_CLOEXEC) == 0 ? ::fork() : -1;
    if (child == 0) {
        end_only_with_parent();
        ::dup2(ends[1], STDOUT_FILENO);
        if (::dup2(::open(file.c_str(), O_RDONLY | O_CLOEXEC), STDIN_FILENO) < 0) {
            end_child(RunEnd::stalled);
        }
        ::closefrom(STDERR_FILENO + 1);  // or the program's connections would stay open
        watch_own_usage(limits);
        end_child(end_of(work));
    }
    ::close(ends[1]);
    RunEnd end = RunEnd::stalled;
    if (child > 0) {
        end = RunEnd::crashed;  // unless it says otherwise
        while (::read(ends[0], &end, 1) < 0 && errno == EINTR) {
        }
        ::waitpid(child, nullptr, 0);
    }
    ::close(ends[0]);
    return end;
}

}  // namespace tanji::table
