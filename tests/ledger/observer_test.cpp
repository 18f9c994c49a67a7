#include "ledger/base/rules.h"
#include "ledger/carbon/activities/double_counting.h"
#include "ledger/log/sample.h"
#include "ledger/state/store/schema.h"
#include "tests/ledger/public_sums.h"
#include "tests/ledger/published_figures.h"
#include "tests/ledger/script.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <random>
#include <regex>

#include <fmt/ranges.h>
#include <gtest/gtest.h>

// An observer reads everything that is public of small random ledgers and tries to find single
// people in it (docs/rules.md, "Crowds"). TANJI_LEDGERS plays so many, from TANJI_SEED on.
namespace tanji::ledger::test {
namespace {

using Story = std::vector<std::string>;

constexpr std::size_t people = 8;

Tag tag_named(const std::string& ride) {
    return *Tag::from(sha256("tag\n", ride).view());
}

// A small ledger, and what everybody can read of it.
class Town {
public:
    Town(std::uint64_t rules, std::size_t crowd)
        : script_(rules),
          crowd_(crowd),
          has_figures_(!older_rules::has_exact_sums(rules)) {
        for (const char* line :
             {"scheme sz-ph issues credits registrar registry reserve_ppm 100000",
              "member mall merchant",
              "member rideco provider:giant/operator operator",
              "member registry registrar:sz-ph",
              "member szmetro provider:giant/operator programme:points",
              "member verico verifier:giant"}) {
            script_.line(line);
        }
        if (!older_rules::lacks_grants(rules)) {
            script_.line("use grants.world");
        }
        script_.line(fmt::format("crowd {}", crowd));
        script_.world().thorough = false;
        script_.line("given governors publish factors");
        script_.line("given governors publish giant");
        script_.line(fmt::format("given rideco open c1..c{}", people));
        script_.line("at 10:00");
    }

    // Runs a line, or several with `; ` between them. Returns whether the ledger took the first.
    bool run(const std::string& line) {
        const std::size_t end = line.find("; ");
        const std::string first = line.substr(0, end);
        const bool is_directive = first.starts_with("later ") || first == "tick";
        if (is_directive) {
            script_.line(first);
        }
        const bool taken = is_directive || script_.row(first).ok();
        const auto view = script_.world().view();
        has_figures_ ? figures_.read(*view) : public_.read(*view);
        if (taken && end != std::string::npos) {
            run(line.substr(end + 2));
        }
        return taken;
    }

    std::optional<FewPeople> find_few() const { return find_few_people(sums(), rides(), crowd_); }
    bool has_figures() const { return has_figures_; }
    const std::vector<PublicSum>& sums() const {
        return has_figures_ ? figures_.sums() : public_.sums();
    }
    const Rides& rides() const { return has_figures_ ? figures_.rides() : public_.rides(); }
    // How many sums have corrections in them.
    std::size_t booked() const {
        const auto subtracts = [](const PublicSum& sum) {
            return std::ranges::any_of(sum.tenths, [](const auto& ride) {
                return ride.second < 0;
            });
        };
        return has_figures_ ? static_cast<std::size_t>(std::ranges::count_if(sums(), subtracts))
                            : public_.booked();
    }
    Script& script() { return script_; }

private:
    Script script_;
    std::size_t crowd_;
    bool has_figures_;
    PublicSums public_;
    PublishedFigures figures_;
};

// Writes a random story, line by line. Each line depends on what happened before.
class Storyteller {
public:
    Storyteller(std::uint64_t seed, std::uint64_t rules, std::size_t crowd)
        : random_(seed),
          town_(rules, crowd),
          crowd_(crowd),
          has_grants_(!older_rules::lacks_grants(rules)) {}

    // Returns the lines that the ledger took.
    Story play(std::size_t lines) {
        Story story;
        const auto run = [&](const std::string& line) {
            if (town_.run(line)) {
                story.push_back(line);
            }
        };
        run(programme());
        for (std::size_t i = 0; i < lines; ++i) {
            run(next());
        }
        run("later 9 days; tick; tick");  // all points mature and expire
        return story;
    }

    const Town& town() const { return town_; }

private:
    std::uint64_t pick(std::uint64_t below) { return random_() % below; }
    bool chance(std::uint64_t percent) { return pick(100) < percent; }
    const std::string& any_of(const std::vector<std::string>& list) {
        return list[pick(list.size())];
    }

    std::string next() {
        const auto open = batches_in(BatchState::submitted);
        const auto issued = batches_in(BatchState::issued);
        if (has_grants_ && chance(10)) {
            return grant();
        }
        const std::uint64_t what = pick(100);
        if (!open.empty() && (what < 35 || open.size() > 2)) {
            return attest(any_of(open));
        }
        if (!issued.empty() && what < 70) {
            return town_.has_figures() && chance(50) ? correct(any_of(issued))
                                                     : revoke(any_of(issued));
        }
        return what < 77 ? retire() : what < 82 ? redeem() : what < 88 ? "later 9 hours" : submit();
    }

    std::string programme() {
        return fmt::format(
            "governors publish programme points owner=szmetro delay_days={} validity_days={}{}; "
            "mall offer mall.tea 500 points",
            pick(3),
            1 + pick(6),
            has_grants_ ? " schemes=sz-ph,bonus budgets=town/9000/90000" : ""
        );
    }

    // A bonus for one person, which is sometimes revoked.
    std::string grant() {
        const std::string name = fmt::format("G{}", ++grants_);
        return fmt::format(
            "town submit {0} grant {0} c{1} {2} days programme=points; "
            "town attest {0} accept method=program{3}",
            name,
            1 + pick(people),
            1 + pick(5'000),
            chance(30) ? "; town revoke " + name + " other" : ""
        );
    }

    std::string redeem() {
        const std::string who = fmt::format("c{}", 1 + pick(people));
        const std::string name = fmt::format("T{}", ++redemptions_);
        return fmt::format(
            "{} reserve {} mall.tea as {}; mall confirm {}", who, 1 + pick(10), name, name
        );
    }

    // Rides of at least k people, or under rules 4 of any number, and some that were reported
    // before and are free again.
    std::string submit() {
        std::vector<std::string> who;
        for (std::size_t i = 1; i <= people; ++i) {
            who.push_back(fmt::format("c{}", i));
        }
        std::ranges::shuffle(who, random_);
        const std::size_t fewest = town_.has_figures() ? 1 : crowd_;
        who.resize(fewest + pick(people - fewest + 1));
        std::string rides;
        for (const auto& [name, ride] : rides_) {
            rides += is_free(name) && chance(40) ? ride + ", " : "";
        }
        for (const std::string& each : who) {
            const std::string name = fmt::format("r{}", rides_.size() + 1);
            // Each ride has another length, so that no sums are equal by chance.
            const std::uint64_t grams = 10 * (200 + 7 * (rides_.size() * 37 % 101) + pick(7));
            rides += rides_[name] = fmt::format("{} {} {} g", name, each, grams);
            rides += &each == &who.back() ? "" : ", ";
        }
        const std::string& provider = providers_.emplace_back(chance(70) ? "szmetro" : "rideco");
        return fmt::format(
            "{} submit B{} giant {} days{}",
            provider,
            providers_.size(),
            rides,
            chance(75) ? " programme=points" : ""
        );
    }

    // Doubles some rides of the batch.
    std::string correct(const std::string& batch) {
        const auto view = town_.script().world().view();
        const auto records = *view->records(*find_batch(*view, id_named(batch)));
        const auto results = find_results(*view, id_named(batch)).records;
        std::vector<std::string> rides;
        for (const auto& [name, ride] : rides_) {
            const auto found = std::ranges::find(records, tag_named(name), &Record::tag);
            const auto index = static_cast<std::size_t>(found - records.begin());
            if (found != records.end() && results[index].later == StoredResult::Later::nothing &&
                (rides.empty() || chance(30))) {
                const std::string name_and_account =
                    ride.substr(0, ride.find(' ', name.size() + 1));
                rides.push_back(fmt::format("{} {} g", name_and_account, 2 * found->inputs.front())
                );
            }
        }
        if (rides.empty()) {
            return "tick";
        }
        providers_.push_back(find_batch(*view, id_named(batch))->provider);
        return fmt::format(
            "{} submit B{} giant {} replaces {} programme=points",
            providers_.back(),
            providers_.size(),
            fmt::join(rides, ", "),
            batch
        );
    }

    std::string attest(const std::string& batch) {
        const std::uint64_t how = pick(10);
        const std::string wrong = how < 4 ? some_of(batch, 15) : "";
        return fmt::format(
            "verico attest {} {}",
            batch,
            how == 9        ? "reject"
            : wrong.empty() ? "accept"
                            : "accept_except " + wrong
        );
    }

    std::string revoke(const std::string& batch) {
        const bool is_false = chance(20);
        const std::string some = some_of(batch, chance(50) ? 20 : 60);
        return fmt::format(
            "{} revoke {} {}{}{}",
            is_false ? "registry" : providers_[std::stoull(batch.substr(1)) - 1],
            batch,
            is_false ? "false_data" : "other",
            some.empty() || chance(15) ? "" : " records=" + some,
            chance(60) ? " free" : ""
        );
    }

    std::string retire() {
        const std::string who = fmt::format("c{}", 1 + pick(people));
        const auto held = static_cast<std::uint64_t>(town_.script().held(who, "giant"));
        return fmt::format(
            "{} retire {} giant", who, 1 + pick(std::max<std::uint64_t>(held, 2) - 1)
        );
    }

    std::vector<std::string> batches_in(BatchState state) {
        std::vector<std::string> names;
        for (std::size_t i = 1; i <= providers_.size(); ++i) {
            const std::string name = fmt::format("B{}", i);
            const auto row = find_batch(*town_.script().world().view(), id_named(name));
            if (row && row->state == state) {
                names.push_back(name);
            }
        }
        return names;
    }

    // Whether the ride was reported, and can be reported again.
    bool is_free(const std::string& name) {
        const Tag tag = tag_named(name);
        const auto taken = load<ClaimedBy>(*town_.script().world().view(), schema::event(tag));
        if (town_.has_figures()) {
            return !taken || taken->is_free();
        }
        const Rides& known = town_.rides();
        const auto ride = known.find(tag.hex());
        return ride != known.end() && !ride->second.is_false && (!taken || taken->is_free());
    }

    // Some of the records that count.
    std::string some_of(const std::string& batch, std::uint64_t percent) {
        const auto results = find_results(*town_.script().world().view(), id_named(batch)).records;
        std::string list;
        for (std::size_t i = 0; i < results.size(); ++i) {
            const StoredResult& result = results[i];
            if (result.outcome == 0 && result.later == StoredResult::Later::nothing &&
                chance(percent)) {
                list += (list.empty() ? "" : ",") + std::to_string(i);
            }
        }
        return list;
    }

    std::mt19937_64 random_;
    Town town_;
    std::size_t crowd_;
    bool has_grants_;
    std::uint64_t redemptions_ = 0;
    std::uint64_t grants_ = 0;
    std::vector<std::string> providers_;        // of B1, B2, …
    std::map<std::string, std::string> rides_;  // as they are reported
};

std::optional<FewPeople> observe(const Story& story, std::uint64_t rules, std::size_t crowd) {
    Town town(rules, crowd);
    for (const std::string& line : story) {
        town.run(line);
    }
    return town.find_few();
}

// The shortest story in which the observer still finds somebody.
std::string shortest(Story story, std::uint64_t rules, std::size_t crowd) {
    for (std::size_t size = story.size() / 2; size > 0; size /= 2) {
        for (std::size_t from = 0; from < story.size();) {
            Story fewer = story;
            const auto first = fewer.begin() + static_cast<std::ptrdiff_t>(from);
            fewer.erase(
                first, first + static_cast<std::ptrdiff_t>(std::min(size, fewer.size() - from))
            );
            if (observe(fewer, rules, crowd)) {
                story = std::move(fewer);
            } else {
                from += size;
            }
        }
    }
    const FewPeople found = *observe(story, rules, crowd);
    std::string text = fmt::format("crowd {}\n", crowd);
    for (const std::string& line : story) {
        text += line + "\n";
    }
    return text +
           fmt::format("{}= {} g of {} people\n", found.how, found.left, found.accounts.size());
}

// What the observer saw in all ledgers.
struct Seen {
    std::size_t ledgers = 0;
    std::size_t sums = 0;
    std::size_t booked = 0;
    std::size_t fewest = people;  // behind one sum

    void add(const Town& all) {
        ++ledgers;
        sums += all.sums().size();
        booked += all.booked();
        fewest = std::min(fewest, min_people_seen(all.sums(), all.rides()));
    }
};

std::uint64_t from_environment(const char* name, std::uint64_t otherwise) {
    const char* given = std::getenv(name);
    return given != nullptr ? std::strtoull(given, nullptr, 10) : otherwise;
}

void expect_nobody_found(std::uint64_t rules) {
    const std::uint64_t first = from_environment("TANJI_SEED", 1);
    const std::uint64_t ledgers = from_environment("TANJI_LEDGERS", 6);
    Seen seen;
    for (std::uint64_t seed = first; seed < first + ledgers && !testing::Test::HasFailure();
         ++seed) {
        const std::size_t crowd = 2 + seed % 3;
        Storyteller teller(seed, rules, crowd);
        const Story story = teller.play(36);
        seen.add(teller.town());
        if (teller.town().find_few()) {
            ADD_FAILURE() << "TANJI_SEED=" << seed << "\n" << shortest(story, rules, crowd);
        }
        if (seen.ledgers % 100 == 0) {
            std::printf("%zu ledgers\n", seen.ledgers);
            std::fflush(stdout);
        }
    }
    EXPECT_GT(seen.booked, 0U) << "no correction became public";
    std::printf(
        "%zu ledgers, %zu public sums, %zu of them booked corrections, %zu people behind the "
        "smallest\n",
        seen.ledgers,
        seen.sums,
        seen.booked,
        seen.fewest
    );
}

TEST(Observer, FindsNobodyUnderRules3) {
    expect_nobody_found(3);
}

TEST(Observer, FindsNobodyUnderRules4) {
    expect_nobody_found(4);
}

TEST(Observer, FindsNobodyUnderRules5) {
    expect_nobody_found(5);
}

// One commuter's batch of 40 equal rides, attested from a sample with this version of the verdict.
struct SampledBatch {
    static constexpr std::size_t rides = 40;

    SampledBatch(Amount grams, std::uint64_t version) {
        Town town(4, 3);
        std::vector<std::string> records;
        for (std::size_t i = 0; i < rides; ++i) {
            records.push_back(fmt::format("r{} c1 {} g", i, grams));
        }
        EXPECT_TRUE(
            town.run(fmt::format("szmetro submit B1 giant {} days", fmt::join(records, ", ")))
        );
        World& world = town.script().world();
        const CommandId id = id_named("B1");
        const Bytes text =
            draw_text(world.ledger_id(), id, find_batch_sample(*world.view(), id)->records_root);
        const VrfKey key = draw_key_named("verico");
        seed = draw_seed(*check_vrf(key.public_key(), text, key.prove(text)));
        const std::string how =
            version == 2 ? R"("looked":)" + looked(grams) : R"("method":"sample")";
        EXPECT_TRUE(town.run(fmt::format(
            R"(verico as activity.attest/{} {{"batch":"{}","verdict":"accept","except":[],{},"draw":"{}","level":"limited","statement":"fine","report":"{}"}})",
            version,
            id.hex(),
            how,
            key.prove(text).hex(),
            hash_named("report").hex()
        )));
        const auto view = world.view();
        log = *view->leaf_text(view->head().size - 2) + *view->leaf_text(view->head().size - 1);
    }

    // The records that the plan draws if each ride has so many grams. Anyone can compute the seed.
    std::string looked(Amount grams) const {
        const std::vector<Amount> micrograms(rides, grams * 1'000'000);
        const auto drawn = draw_grams(seed, micrograms, sample_plan.front().draws);
        std::vector<std::string> ranges;
        for (const std::uint32_t record : std::set(drawn.begin(), drawn.end())) {
            ranges.push_back(fmt::format("[{0},{0}]", record));
        }
        return fmt::format("[{}]", fmt::join(ranges, ","));
    }
    // The lengths whose draw is in the log.
    std::vector<Amount> lengths_found() const {
        std::vector<Amount> found;
        for (Amount grams = 300; grams < 400; ++grams) {
            if (log.contains(looked(grams))) {
                found.push_back(grams);
            }
        }
        return found;
    }
    std::string without_hashes() const {
        return std::regex_replace(log, std::regex("[0-9A-Za-z+/=]{32,}"), "#");
    }

    Hash seed;
    std::string log;  // its two leaves
};

// The list in version 2 gives the total away, so nodes refuse that version. With version 3, the
// logs of two totals differ only in hashes.
TEST(Observer, FindsNoTotalInTheDraw) {
    EXPECT_EQ(SampledBatch(347, 2).lengths_found(), std::vector<Amount>{347});
    const SampledBatch batch(347, 3);
    EXPECT_EQ(batch.lengths_found(), std::vector<Amount>());
    EXPECT_EQ(batch.without_hashes(), SampledBatch(382, 3).without_hashes());
}

// Two providers report one ride. The sums of the second batch, with and without it, tell its
// length.
TEST(Observer, FindsTheSingleRideUnderRules2) {
    const auto found = observe(
        {"szmetro submit B1 giant r1 c1 3420 g, r2 c2 3430 g, r3 c3 3440 g",
         "rideco submit B2 giant r3 c3 3440 g, r4 c4 3450 g, r5 c5 3460 g, r6 c6 3470 g"},
        2,
        3
    );
    ASSERT_TRUE(found);
    EXPECT_EQ(found->accounts, std::set{user_named("c3").hex()});
    EXPECT_EQ(found->left, 3440) << found->how;
}

}  // namespace
}  // namespace tanji::ledger::test
