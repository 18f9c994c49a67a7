#include "ledger/carbon/points/points_book.h"
#include "tests/model/calendar.h"
#include "tests/model/child.h"
#include "tests/model/orders.h"
#include "tests/model/people.h"
#include "tests/model/target.h"
#include "tests/model/town.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include <fmt/format.h>
#include <gtest/gtest.h>

// Random lives of one account, with an owner, a thief, a custodian who errs and a slow registrar.
//
// What must never happen:
//
// 1. Points leave an account without a key that was valid then. A new key becomes valid when an old
//    one adds it, when a recovery has run its whole waiting time without an objection, or when the
//    registrar decides so. Nothing leaves a frozen account.
// 2. The owner loses a key that he still has, but could not object to it during the whole waiting
//    time.
// 3. An account stays locked. Without new commands, every valid key of an account that is not
//    frozen can spend after 30 days.
//    As soon as the custodian and the registrar are honest, the owner gets the account back within
//    one waiting time, and for himself alone.
//
// All of it is checked after every block. TANJI_LIVES sets the number of lives, and TANJI_LIFE_SEED
// the first of them.
namespace tanji::model {
namespace {

constexpr std::uint64_t lives_of_a_child = 100;

std::uint64_t number_from(const char* name, std::uint64_t otherwise) {
    const char* given = std::getenv(name);
    return given != nullptr ? std::strtoull(given, nullptr, 10) : otherwise;
}

// --- the place where the lives begin ---

struct Town {
    TimeMs wait = 0;
    Target target;
};

const std::vector<Town>& towns() {
    static const std::vector<Town> all = [] {
        std::vector<Town> made;
        for (const std::int64_t days : {1, 7, 14, 30}) {
            made.push_back({.wait = days * day_ms, .target = make_town(days)});
        }
        return made;
    }();
    return all;
}

// --- one life ---

class Life {
public:
    Life(std::uint64_t seed, Report& report)
        : town_(towns()[seed % towns().size()]),
          target_(town_.target),
          history_(seed / towns().size() % 5 == 0 ? KeyHistory::Keys() : KeyHistory::Keys{"u1"}),
          people_(seed, history_),
          steps_(8 + seed % 23),
          report_(report) {}

    // What happened although it must not, or nothing.
    const std::string& live() {
        points_ = points();
        for (std::uint64_t step = 0; step < steps_ && good(); ++step) {
            wait_until(people_.next_time(now_));
            std::vector<Act> acts = people_.next_acts(now_);
            if (step % 5 == 0) {  // two of them at the same time
                std::ranges::move(people_.next_acts(now_), std::back_inserter(acts));
            }
            play(std::move(acts));
        }
        bring_home();
        return violation_;
    }

    std::string story() const {
        std::string text = fmt::format("the waiting time is {} days\n", town_.wait / day_ms);
        for (const auto& [act, outcome] : acts_) {
            text += fmt::format("{}  {}  → {}\n", time_text(act.at), row_of(act), outcome);
        }
        return text;
    }

private:
    bool good() const { return violation_.empty(); }
    void must(bool holds, const std::string& what) {
        if (!holds && good()) {
            violation_ = fmt::format("{}: {}", time_text(now_), what);
        }
    }

    Amount points() const {
        Amount sum = 0;
        for (const auto& [programme, purse] :
             find_purses(*target_.view(), account_text(people_.account()))) {
            sum += purse.available + purse.held;
        }
        return sum;
    }

    void wait_until(TimeMs at) {
        now_ = at;
        news_ = news_ || (history_.change() && history_.change()->due <= now_);
        history_.advance(now_);
    }

    void play(std::vector<Act> acts) {
        if (acts.empty()) {
            acts.emplace_back().at = now_;
        }
        const std::vector<std::string> outcomes = target_.apply(now_, acts);
        for (std::size_t i = 0; i < outcomes.size(); ++i) {
            const Act& act = acts[i];
            ++report_.commands;
            ++report_.outcomes[type_of(act) + " " + outcomes[i]];
            acts_.emplace_back(act, outcomes[i]);
            if (outcomes[i] == "ok") {
                check_spending(act);
                const bool by_custodian = act.signers.front() == People::custodian;
                history_.apply(act, town_.wait, by_custodian);
                news_ = true;
            }
            people_.learn(act, outcomes[i]);
        }
        ++report_.blocks;
        if (std::exchange(news_, false)) {
            check_points();
            check_keys();
            check_chance_to_object();
            check_lock();
        }
    }

    // The first promise.
    void check_spending(const Act& act) {
        const auto* close = std::get_if<CloseAccount>(&act.body);
        if (std::holds_alternative<Reserve>(act.body) || (close != nullptr && close->forfeit)) {
            const bool valid = std::ranges::any_of(act.signers, [&](const std::string& key) {
                const bool stands_in = history_.keys().empty() && key == People::custodian;
                return history_.keys().contains(key) || stands_in;
            });
            must(valid, "points left the account without a valid key");
            must(!history_.is_frozen(), "points left a frozen account");
        }
        if (const auto* confirm = std::get_if<Confirm>(&act.body)) {
            must(!history_.is_frozen(), "points left a frozen account");
            spent_ += confirm->points;
        }
        forfeited_ = forfeited_ || (close != nullptr && close->forfeit);
    }

    void check_points() {
        const Amount left = points();
        must(forfeited_ || left == points_ - spent_, "points are missing");
        points_ = left;
        spent_ = 0;
        forfeited_ = false;
    }

    std::string would(const std::string& key, Body body, TimeMs at) {
        return target_.would(people_.act(at, {key}, std::move(body)), at);
    }

    // The second promise: no other key ends, and no ended key works.
    void check_keys() {
        KeyHistory::Keys known = people_.owner_keys();
        known.insert(people_.thief_keys().begin(), people_.thief_keys().end());
        for (const std::string& key : known) {
            const std::string code = would(key, Object{.account = people_.account()}, now_);
            const bool works = code != "key_revoked" && code != "key_unknown";
            must(
                works == history_.keys().contains(key),
                fmt::format("the key {} gets the answer {}", key, code)
            );
        }
    }

    void check_chance_to_object() {
        for (const std::string& key : people_.owner_keys()) {
            if (history_.will_end(key)) {
                for (const TimeMs at : {now_, history_.change()->due - 1}) {
                    const std::string code = would(key, Object{.account = people_.account()}, at);
                    must(
                        code == "ok",
                        fmt::format("{} cannot object at {}: {}", key, time_text(at), code)
                    );
                }
            }
        }
    }

    // The third promise.
    void check_lock() {
        KeyHistory later = history_;
        const TimeMs free = now_ + 30 * day_ms;
        later.advance(free);
        if (later.is_closed() || later.is_frozen()) {
            return;
        }
        Reserve tea = people_.tea(1);
        tea.instructed = later.keys().empty();
        const std::string& key = later.keys().empty() ? People::custodian : *later.keys().begin();
        const std::string code = would(key, tea, free);
        must(
            code == "ok" || code == "insufficient_points",
            fmt::format("after 30 quiet days {} cannot spend: {}", key, code)
        );
    }

    void bring_home() {
        const TimeMs begun = now_;
        for (int round = 0; good() && !history_.is_closed() && !people_.is_home(); ++round) {
            const std::vector<Act> acts = people_.next_honest_acts(now_);
            if (acts.empty()) {
                wait_until(history_.change()->due - 1);
            }
            play(acts);
            if (!people_.thief_keys().empty()) {  // may object until the last moment
                play({people_.next_of_thief(now_)});
            }
            if (acts.empty()) {
                wait_until(now_ + 1);
                play({});
            }
            const bool is_in_time = now_ <= begun + town_.wait && round < 100;
            must(is_in_time, "the owner did not get the account back");
        }
        ++report_.outcomes[history_.is_closed() ? "life closed" : "life home"];
    }

    const Town& town_;
    Target target_;
    KeyHistory history_;
    People people_;
    std::uint64_t steps_;
    Report& report_;

    TimeMs now_ = city_founded + 10'000;
    Amount points_ = 0;
    Amount spent_ = 0;
    bool forfeited_ = false;
    bool news_ = false;  // something was applied or took effect since the last checks
    std::vector<std::pair<Act, std::string>> acts_;
    std::string violation_;
};

TEST(AccountLifecycles, TheOwnerNeverLosesTheAccountWithoutAChance) {
    towns();  // made once, before child processes are started
    const std::uint64_t lives = number_from("TANJI_LIVES", 80);
    const std::uint64_t first = number_from("TANJI_LIFE_SEED", 1);
    Report all;
    for (std::uint64_t seed = first; seed < first + lives && !HasFailure();) {
        const std::uint64_t end = std::min(seed + lives_of_a_child, first + lives);
        const Report some = in_child([&](Report& report) {
            for (; seed < end && !report.difference; ++seed) {
                Life life(seed, report);
                if (const std::string violation = life.live(); !violation.empty()) {
                    report.difference =
                        Difference{.block = seed, .kind = violation, .text = life.story()};
                }
            }
        });
        if (some.difference) {
            ADD_FAILURE() << "TANJI_LIFE_SEED=" << some.difference->block << " or one of the "
                          << lives_of_a_child << " from " << seed << "\n"
                          << some.difference->kind << "\n"
                          << some.difference->text;
        }
        all.commands += some.commands;
        for (const auto& [what, count] : some.outcomes) {
            all.outcomes[what] += count;
        }
        seed = end;
    }
    if (std::getenv("TANJI_LIVES") != nullptr) {
        for (const auto& [what, count] : all.outcomes) {
            std::printf("%-40s %llu\n", what.c_str(), static_cast<unsigned long long>(count));
        }
    }
}

}  // namespace
}  // namespace tanji::model
