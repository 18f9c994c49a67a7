#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/verify/audit/invariants.h"
#include "tests/ledger/published_figures.h"
#include "tests/ledger/recomputed_records.h"
#include "tests/ledger/script.h"
#include "tests/support/seed.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <map>
#include <random>
#include <utility>

#include <fmt/ranges.h>
#include <gtest/gtest.h>

// The promises of figures and corrections, over random histories of small ledgers with rounding,
// caps, losses, erasure, closing accounts, both kinds of `on_revoke` and the step from rules 3.
// TANJI_LEDGERS plays so many, from TANJI_SEED on.
namespace tanji::ledger::test {
namespace {

using Later = StoredResult::Later;
using Tally = std::map<std::string, std::size_t>;

class RandomFigures {
public:
    RandomFigures(std::uint64_t seed, Tally& seen)
        : random_(seed),
          k_(1 + seed % 4),
          method_(std::vector<std::string>{"walk", "power", "giant", "solar", "invoice"}[seed % 5]),
          steps_at_(seed % 3 == 0 ? 12 : 0),
          erases_(seed % 7 < 3),
          script_(steps_at_ > 0 ? 3 : 4),
          seen_(seen) {
        for (const char* line :
             {"scheme sz-ph issues credits registrar registry reserve_ppm 20000",
              "scheme ant issues points-only",
              "member registry registrar:sz-ph,ant",
              ("member szmetro provider:walk,power,giant,solar,invoice/operator operator "
               "programme:points"),
              "member verico verifier:walk,power,giant,solar,invoice"}) {
            script_.line(line);
        }
        script_.line(fmt::format("crowd {}", k_));
        script_.world().thorough = false;
        for (std::size_t i = 1; i <= k_ + 2; ++i) {
            accounts_.push_back(fmt::format("c{}", i));
        }
        accounts_.emplace_back("hall");
        script_.given("governors publish factors");
        script_.given("governors publish " + method_);
        script_.given(fmt::format("szmetro open c1..c{}", k_ + 2));
        script_.given("szmetro open hall venue");
        const std::string rate = chance(50) ? "1/1" : "1/7";
        const std::string on_revoke = chance(40) ? "keep" : "take_back";
        script_.given(fmt::format(
            "governors publish programme points owner=szmetro schemes=sz-ph,ant delay_days=0 "
            "validity_days=300 rate={} on_revoke={}{}",
            rate,
            on_revoke,
            chance(40) ? " cap_day=600" : ""
        ));
    }

    void play(std::size_t steps) {
        for (std::size_t i = 0; i < steps && !testing::Test::HasFailure(); ++i) {
            if (i == steps_at_ && i > 0) {
                run(R"(governors as rules.activate {"rules":4,"block":null})");
                script_.world().tick();
                script_.world().tick();
            }
            step();
            if (!older_rules::has_exact_sums(view()->head().rules)) {
                expect_figures_add_up();
            }
        }
        EXPECT_EQ(recount(script_.world().store()), std::vector<std::string>());
        if (const auto few = find_few_people(figures_.sums(), figures_.rides(), k_);
            few && k_ > 1) {
            ADD_FAILURE() << few->how << "is about " << few->accounts.size() << " people";
        }
        script_.world().expect_audit_agrees();
        expect_records_give_the_figures();
        for (const auto& [basis, count] : figures_.bases()) {
            seen_[basis] += count;
        }
    }

    std::string story() const { return fmt::format("crowd {}\n{}", k_, fmt::join(story_, "\n")); }

private:
    struct Ride {
        std::string tag;
        std::string account;
        Amount amount = 0;
        std::string day;
    };
    struct Batch {
        std::vector<Ride> rides;  // with the amounts that they had at first
        std::string region;
        std::string corrects;
    };
    // The grams of all allocations and the points of an account.
    using Balances = std::map<std::string, std::pair<Amount, Amount>>;

    std::size_t pick(std::size_t below) { return random_() % below; }
    bool chance(std::size_t percent) { return pick(100) < percent; }
    template <typename Item>
    Item any_of(const std::vector<Item>& list) {
        return list[pick(list.size())];
    }
    std::shared_ptr<const View> view() { return script_.world().view(); }
    std::vector<StoredResult> results(const std::string& batch) {
        return find_results(*view(), id_named(batch)).records;
    }
    bool is_net() const { return find_test_method(method_)->net; }

    bool run(const std::string& line) {
        const RowResult result = script_.row(line);
        story_.push_back(line + "  " + result.code);
        figures_.read(*view());
        return result.ok();
    }

    std::vector<std::string> batches_in(BatchState state) {
        std::vector<std::string> names;
        for (const auto& [name, batch] : batches_) {
            if (find_batch(*view(), id_named(name))->state == state) {
                names.push_back(name);
            }
        }
        return names;
    }

    void step() {
        const auto waiting = batches_in(BatchState::submitted);
        const auto issued = batches_in(BatchState::issued);
        const std::size_t what = pick(100);
        if (!waiting.empty() && (what < 35 || waiting.size() > 2)) {
            attest(any_of(waiting));
        } else if (what >= 35 && what < 58 && !issued.empty() &&
                   !older_rules::lacks_atomic_corrections(view()->head().rules)) {
            correct(any_of(issued));
        } else if (what >= 58 && what < 70 && !issued.empty()) {
            const std::string batch = any_of(issued);
            const std::string some = some_of(batch, 40);
            run(fmt::format(
                "szmetro revoke {} other{}{}",
                batch,
                some.empty() || chance(30) ? "" : " records=" + some,
                chance(70) ? " free" : ""
            ));
        } else if (what >= 70 && what < 75) {
            const std::string who = any_of(accounts_);
            if (const Amount held = script_.held(who, method_); held > 0) {
                seen_["retirements"] +=
                    run(fmt::format("{} retire {} {}", who, held, method_)) ? 1U : 0U;
            }
        } else if (what >= 75 && what < 79 && erases_) {
            const std::string who = accounts_[pick(2)];
            const bool closes = chance(30);
            seen_[closes ? "closings" : "erasures"] +=
                run(fmt::format(
                    R"json({0} as account.{1} {{"account":"$account({0})",{2}"instruction":null}})json",
                    who,
                    closes ? "close" : "erase",
                    closes ? R"("forfeit":true,)" : ""
                ))
                    ? 1U
                    : 0U;
            script_.world().tick();
        } else if (what >= 79 && what < 81) {
            script_.line("later 1 days");
        } else {
            report();
        }
    }

    // New rides, and some that were reported before: they count if they are free again.
    void report() {
        Batch batch = {.rides = {}, .region = chance(75) ? "440305" : "440306", .corrects = {}};
        const bool of_venue = chance(15);
        if (!batches_.empty() && chance(20)) {
            batch.rides =
                std::next(batches_.begin(), static_cast<std::ptrdiff_t>(pick(batches_.size())))
                    ->second.rides;
        }
        const std::string day = chance(75) ? "2026-03-01" : "2026-02-28";
        for (std::size_t i = any_of<std::size_t>({1, 2, k_ + 1, 2 * k_ + 2}); i > 0; --i) {
            const bool is_large = method_ != "invoice" && chance(6);
            const auto amount =
                static_cast<Amount>(is_large ? 400'000 + pick(1'500'000) : 1'000 + pick(2'000));
            batch.rides.push_back({
                .tag = fmt::format("r{}", ++rides_),
                .account = any_of(accounts_),
                .amount = is_net() && chance(30) ? -amount : amount,
                .day = day,
            });
        }
        // Rules 3 count a venue among the k accounts, and the observer knows its rides.
        const bool has_venues = !older_rules::has_exact_sums(view()->head().rules);
        for (Ride& ride : batch.rides) {
            ride.account = of_venue ? "hall" : ride.account;
            ride.account = ride.account == "hall" && !has_venues ? "c3" : ride.account;
        }
        submit(batch, {1});
    }

    void correct(const std::string& old) {
        Batch batch = {
            .rides = {}, .region = chance(80) ? batches_[old].region : "440306", .corrects = old
        };
        const auto stored = results(old);
        for (std::size_t i = 0; i < stored.size(); ++i) {
            const bool is_conflict =
                stored[i].outcome == static_cast<std::uint8_t>(Outcome::conflict);
            if (!is_conflict && stored[i].later == Later::nothing && chance(60)) {
                Ride& ride = batch.rides.emplace_back(batches_[old].rides[i]);
                ride.account = chance(12) ? any_of(accounts_) : ride.account;
            }
        }
        if (!batch.rides.empty()) {
            const Balances before = balances();
            submit(batch, {0, 1, 1, 2, 3});
            EXPECT_EQ(balances(), before) << "a correction moved something before its verdict";
        }
    }

    void submit(const Batch& batch, const std::vector<Amount>& factors) {
        constexpr Amount baseline = 6'000'000;
        std::vector<std::string> records;
        for (const Ride& ride : batch.rides) {
            const Amount amount = ride.amount * any_of(factors);
            const std::string inputs = is_net() ? fmt::format("{} {}", baseline, baseline - amount)
                                                : fmt::to_string(amount);
            records.push_back(fmt::format(
                "{} {} {} {} in {}", ride.tag, ride.account, inputs, ride.day, batch.region
            ));
        }
        const std::string name = fmt::format("B{}", story_.size());
        if (run(fmt::format(
                "szmetro submit {} {} {}{} days programme=points region={}",
                name,
                method_,
                fmt::join(records, ", "),
                batch.corrects.empty() ? "" : " replaces " + batch.corrects,
                batch.region
            ))) {
            batches_[name] = batch;
        }
    }

    std::string some_of(const std::string& batch, std::size_t percent) {
        const auto stored = results(batch);
        std::vector<std::size_t> some;
        for (std::size_t i = 0; i < stored.size(); ++i) {
            if (still_counts(stored[i]) && chance(percent)) {
                some.push_back(i);
            }
        }
        return fmt::format("{}", fmt::join(some, ","));
    }

    void attest(const std::string& name) {
        const std::string& old = batches_[name].corrects;
        const auto old_before = old.empty() ? std::vector<StoredResult>() : results(old);
        const Balances before = balances();
        const std::string wrong = chance(25) ? some_of(name, 30) : "";
        const std::string verdict = chance(10)      ? "reject"
                                    : wrong.empty() ? "accept"
                                                    : "accept_except " + wrong;
        const bool has_method = !older_rules::lacks_attestation_methods(view()->head().rules);
        if (run(fmt::format("verico attest {} {}{}", name, verdict, has_method ? " method=all" : "")
            ) &&
            !old.empty()) {
            expect_atomic(name, old_before, before);
        }
    }

    Balances balances() {
        Balances all;
        for (const std::string& name : accounts_) {
            const Account account = script_.account(name);
            auto& [grams, points] = all[name];
            for (const auto& [batch, allocation] : find_allocations(*view(), account.text())) {
                grams += allocation.grams;
            }
            const Purse purse = find_purse(*view(), account, "points");
            points = purse.pending + purse.available;
        }
        return all;
    }

    // Each record replaced its old one or left it as it was, and only differences moved balances.
    void expect_atomic(
        const std::string& name, const std::vector<StoredResult>& was, const Balances& before
    ) {
        const Batch& batch = batches_[name];
        const Batch& old = batches_[batch.corrects];
        const auto replaces = find_correction(*view(), id_named(name))->replaces;
        const auto fresh = results(name);
        const auto now = results(batch.corrects);
        std::vector<Later> expected;
        expected.reserve(was.size());
        for (const StoredResult& result : was) {
            expected.push_back(result.later);
        }
        std::map<std::string, Amount> micrograms;
        for (std::size_t i = 0; i < fresh.size(); ++i) {
            const std::size_t at = replaces[i];
            EXPECT_EQ(batch.rides[i].tag, old.rides[at].tag);
            ++seen_[fresh[i].later == Later::nothing ? "replaced" : "not replaced"];
            if (fresh[i].later == Later::nothing) {
                EXPECT_EQ(std::exchange(expected[at], Later::replaced), Later::nothing);
                micrograms[batch.rides[i].account] += fresh[i].micrograms;
                micrograms[old.rides[at].account] -= was[at].micrograms;
            }
        }
        EXPECT_TRUE(std::ranges::equal(now, expected, {}, &StoredResult::later)) << "half a record";
        for (const auto& [account, after] : balances()) {
            const Amount grams = after.first - before.at(account).first;
            const Amount points = after.second - before.at(account).second;
            EXPECT_TRUE(micrograms.contains(account) || grams == 0) << account;
            EXPECT_TRUE(micrograms[account] < 0 || grams >= 0) << account << " lost " << grams;
            EXPECT_GE(points, std::min<Amount>(grams, 0)) << account;
            EXPECT_LE(points, std::max<Amount>(grams, 0)) << account;
            if (!is_net() && !erases_) {
                EXPECT_LE(std::abs(grams - micrograms[account] / micrograms_per_gram), 2)
                    << account;
            }
        }
    }

    // The allocations are the true supply. After a step, the recount compares what came since.
    void expect_figures_add_up() {
        if (steps_at_ > 0) {
            return;
        }
        std::map<FigureCell, Amount> cells;
        for (const std::string& name : accounts_) {
            for (const auto& [batch, given] :
                 find_allocations(*view(), script_.account(name).text())) {
                cells[find_batch_figure(*view(), batch)->cell] += given.grams;
            }
        }
        Amount supply = 0;
        const auto published = find_cell_figures(*view());
        for (const auto& [cell, grams] : cells) {
            const auto found =
                std::ranges::find(published, cell, &std::pair<FigureCell, Amount>::first);
            EXPECT_EQ(
                (found != published.end() ? found->second : 0) + find_gap(*view(), cell).grams,
                grams
            );
            supply += grams;
        }
        const auto figures = find_class_figures(*view(), script_.class_named(method_));
        EXPECT_LT(std::abs(supply - figures.value_or(ClassFigures{}).grams()), grams_per_tonne);
    }

    void expect_records_give_the_figures() {
        const auto now = view();
        const auto leaves = leaves_of(*now);
        ViewedBatches batches(*now);
        std::uint64_t recomputed = 0;
        const auto audited = audit_records(leaves, batches, {}, nullptr, &recomputed);
        EXPECT_TRUE(audited) << audited.error().detail;
        std::size_t all = 0;
        for (const Leaf& leaf : leaves) {
            all += leaf.effects.figures.size();
        }
        EXPECT_TRUE(recomputed == all || erases_ || steps_at_ > 0) << recomputed << " of " << all;
        seen_["figures recomputed"] += recomputed;
    }

    std::mt19937_64 random_;
    std::size_t k_;
    std::string method_;
    std::size_t steps_at_;  // from rules 3 to 4; 0: the ledger begins with rules 4
    bool erases_;
    Script script_;
    Tally& seen_;
    std::vector<std::string> accounts_;
    std::map<std::string, Batch> batches_;
    std::size_t rides_ = 0;
    std::vector<std::string> story_;
    PublishedFigures figures_;
};

TEST(Figures, KeepTheirPromisesInRandomHistories) {
    const std::uint64_t first = tests::chosen_seed();
    // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread changes the environment
    const char* given = std::getenv("TANJI_LEDGERS");
    const std::uint64_t ledgers = given != nullptr ? std::strtoull(given, nullptr, 10) : 30;
    Tally seen;
    for (std::uint64_t seed = first; seed < first + ledgers; ++seed) {
        RandomFigures history(seed, seen);
        history.play(50);
        ASSERT_FALSE(HasFailure()) << "TANJI_SEED=" << seed << "\n" << history.story();
    }
    std::cout << fmt::format("{} ledgers: {}\n", ledgers, seen);
    for (const char* each :
         {"crowd",
          "tonnes",
          "venues",
          "whole",
          "replaced",
          "not replaced",
          "erasures",
          "retirements"}) {
        EXPECT_TRUE(seen[each] > 0 || given != nullptr) << each;
    }
}

}  // namespace
}  // namespace tanji::ledger::test
