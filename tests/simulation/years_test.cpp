#include "tests/simulation/years.h"

#include "tests/model/child.h"
#include "tests/simulation/author.h"
#include "tests/simulation/simulation.h"
#include "tests/support/folders.h"

#include <cctype>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <sys/time.h>
#include <unistd.h>

// Alliances that live for years. Each life has a process of its own, because a fault may end it.
namespace tanji::simulation::years {
namespace {

using model::Report;

// A life takes some tenths of a second. This is processor time, which a busy machine does not
// change.
constexpr int max_seconds = 60;

constexpr std::string_view without_word = "without";

void give_up(int) {
    constexpr std::string_view line = "it does not end\n";
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, line.data(), line.size());
    ::_exit(1);
}

// The same for the same fault, if possible.
std::string kind_of(const std::string& fault) {
    std::string kind;
    for (const char letter : fault.substr(0, fault.find(" ("))) {
        kind += std::isdigit(static_cast<unsigned char>(letter)) != 0 ? '#' : letter;
    }
    return kind;
}

Report live(const Story& story) {
    return model::in_child([&](Report& report) {
        std::signal(SIGVTALRM, give_up);
        const itimerval timer = {
            .it_interval = {}, .it_value = {.tv_sec = max_seconds, .tv_usec = 0}
        };
        ::setitimer(ITIMER_VIRTUAL, &timer, nullptr);
        const Ending ending = play(story);
        report.outcomes = ending.counts;
        if (!ending.fault.empty()) {
            report.difference =
                model::Difference{.block = 0, .kind = kind_of(ending.fault), .text = ending.fault};
        }
    });
}

// Leaves out moments, events and commands as long as the same fault remains.
class Shorter {
public:
    Shorter(Story story, std::string kind) : story_(std::move(story)), kind_(std::move(kind)) {}

    Story shortest() {
        while (drop_moments() + drop_parts() > 0) {
        }
        return std::move(story_);
    }

private:
    template <typename List>
    static void erase(List& list, std::size_t from, std::size_t to) {
        list.erase(
            list.begin() + static_cast<std::ptrdiff_t>(from),
            list.begin() + static_cast<std::ptrdiff_t>(to)
        );
    }
    std::size_t drop_moments() {
        return drop(story_.moments.size(), [](Story& story, std::size_t from, std::size_t to) {
            erase(story.moments, from, to);
        });
    }
    std::size_t drop_parts() {
        std::size_t dropped = 0;
        for (std::size_t i = 0; i < story_.moments.size(); ++i) {
            const std::size_t events = story_.moments[i].events.size();
            const std::size_t acts = story_.moments[i].acts.size();
            dropped += drop(events, [i](Story& story, std::size_t from, std::size_t to) {
                erase(story.moments[i].events, from, to);
            });
            dropped += drop(acts, [i](Story& story, std::size_t from, std::size_t to) {
                erase(story.moments[i].acts, from, to);
            });
        }
        return dropped;
    }
    // Drops what it can of `count` parts, from the end, because later parts need earlier ones.
    // Tries half of them at once first.
    template <typename Cut>
    std::size_t drop(std::size_t count, const Cut& cut) {
        std::size_t dropped = 0;
        for (std::size_t size = (count + 1) / 2; size > 0; size /= 2) {
            for (std::size_t end = count - dropped; end > 0;) {
                const std::size_t begin = end > size ? end - size : 0;
                Story shorter = story_;
                cut(shorter, begin, end);
                const Report report = live(shorter);
                if (report.difference && report.difference->kind == kind_) {
                    story_ = std::move(shorter);
                    dropped += end - begin;
                }
                end = begin;
            }
        }
        return dropped;
    }

    Story story_;
    std::string kind_;
};

// The lines of years.txt without comments.
std::vector<std::string> kept_lines() {
    std::ifstream file(std::string(tests::data_folder) + "/simulation/years.txt");
    EXPECT_TRUE(file);
    std::vector<std::string> lines;
    for (std::string line; std::getline(file, line);) {
        if (!line.empty() && !line.starts_with('#')) {
            lines.push_back(line);
        }
    }
    return lines;
}

// What the stories leave out: TANJI_WITHOUT, or else what the file names.
std::string left_out() {
    if (const char* without = std::getenv("TANJI_WITHOUT")) {
        return without;
    }
    std::string words;
    for (const std::string& line : kept_lines()) {
        words += line.starts_with(without_word) ? line.substr(without_word.size()) : "";
    }
    return words;
}

Story story_of(std::uint64_t seed) {
    static const std::string without = left_out();
    Story story = draw_story(seed);
    std::istringstream words(without);
    for (std::string word; words >> word;) {
        EXPECT_TRUE(leave_out(story, word)) << word;
    }
    return story;
}

std::string repeat(std::uint64_t seed) {
    return fmt::format("tools/simulate --years --seed {}", seed);
}

// Returns whether the alliance goes on.
bool goes_on(std::uint64_t seed, std::map<std::string, std::uint64_t>& sums) {
    const Story story = story_of(seed);
    const Report report = live(story);
    for (const auto& [name, count] : report.outcomes) {
        sums[name] += count;
    }
    ++sums["lives lived"];
    if (!report.difference) {
        return true;
    }
    fmt::print("FOUND {} | {}\n", repeat(seed), report.difference->text);
    std::fflush(stdout);
    return false;
}

void show(const std::map<std::string, std::uint64_t>& sums) {
    for (const auto& [name, count] : sums) {
        fmt::print("{:>10} {}\n", count, name);
    }
}

constexpr std::uint64_t ordinary_seed = 1'000'000;
constexpr std::uint64_t ordinary_lives = 68;
constexpr std::uint64_t rules_4_lives = 32;
constexpr std::uint64_t rules_5_lives = 16;
constexpr std::uint64_t parts = 4;

class Years : public testing::TestWithParam<std::uint64_t> {};

// By default always the same seeds, so that a failure comes from the change. tools/simulate uses
// others.
TEST_P(Years, PassWithoutStoppingAnAlliance) {
    const std::uint64_t from = number_from("TANJI_FROM", ordinary_seed);
    const std::uint64_t lives = number_from("TANJI_YEARS", ordinary_lives);
    std::map<std::string, std::uint64_t> sums;
    for (std::uint64_t seed = from; seed < from + lives; ++seed) {
        if (seed % parts == GetParam()) {
            EXPECT_TRUE(goes_on(seed, sums)) << repeat(seed);
        }
    }
    show(sums);
}
INSTANTIATE_TEST_SUITE_P(Part, Years, testing::Range(std::uint64_t{0}, parts));

class YearsOfRules4 : public testing::TestWithParam<std::uint64_t> {};

TEST_P(YearsOfRules4, PassWithoutStoppingAnAlliance) {
    std::map<std::string, std::uint64_t> sums;
    for (std::uint64_t life = GetParam(); life < rules_4_lives; life += parts) {
        EXPECT_TRUE(goes_on(first_rules_4_seed + life, sums)) << repeat(first_rules_4_seed + life);
    }
    show(sums);
    for (const char* what :
         {"executed rules.activate",
          "executed corrections",
          "executed verdicts of rules 4",
          "horizon: leaves deleted",
          "horizon: nodes that joined"}) {
        EXPECT_GT(sums[what], 0U) << what;
    }
}
INSTANTIATE_TEST_SUITE_P(Rules4, YearsOfRules4, testing::Range(std::uint64_t{0}, parts));

TEST(YearsOfRules5, PassWithoutStoppingAnAlliance) {
    std::map<std::string, std::uint64_t> sums;
    for (std::uint64_t life = 0; life < rules_5_lives; ++life) {
        EXPECT_TRUE(goes_on(first_rules_5_seed + life, sums)) << repeat(first_rules_5_seed + life);
    }
    show(sums);
    for (const char* what :
         {"executed rules.activate",
          "rules 5: programmes with a shortfall",
          "rules 5: dated versions",
          "rules 5: months with grants"}) {
        EXPECT_GT(sums[what], 0U) << what;
    }
}

// Seeds that once found a fault. The file says which one.
TEST(YearsAgain, ThatOnceStoppedAnAllianceDoNotStopIt) {
    std::map<std::string, std::uint64_t> sums;
    for (const std::string& line : kept_lines()) {
        if (!line.starts_with(without_word)) {
            const std::uint64_t seed = std::stoull(line);
            EXPECT_TRUE(goes_on(seed, sums)) << repeat(seed) << "\n" << line;
        }
    }
    EXPECT_GT(sums["lives lived"], 0U);
}

// Tells the story of TANJI_SEED, and the shortest one that still has the same fault.
TEST(YearsStory, IsTold) {
    if (std::getenv("TANJI_SEED") == nullptr || std::getenv("TANJI_YEARS") == nullptr) {
        GTEST_SKIP() << "for tools/simulate --years --seed";
    }
    Story story = story_of(number_from("TANJI_SEED", 1));
    if (const char* trace = std::getenv("TANJI_TRACE")) {
        fmt::print("{}", text_of(story));
        std::fflush(stdout);
        const Ending ending = play(story, trace);  // in this process, for a debugger
        show(ending.counts);
        EXPECT_EQ(ending.fault, "");
        return;
    }
    const Report report = live(story);
    if (!report.difference) {
        show(report.outcomes);
        return;
    }
    fmt::print("{}\n", report.difference->text);
    std::fflush(stdout);
    story = Shorter(std::move(story), report.difference->kind).shortest();
    FAIL() << text_of(story) << "→ " << live(story).difference->text;
}

}  // namespace
}  // namespace tanji::simulation::years
