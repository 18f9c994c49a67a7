// What holds for all facts, on random days with lost taps, long rides and cancellations.

#include "tests/facts/provider.h"
#include "tests/support/seed.h"

#include <random>

#include <gtest/gtest.h>

namespace tanji::facts::tests {
namespace {

const std::vector<std::string> cards{"a", "a2", "b"};

class Properties : public testing::Test {
protected:
    void for_each_round(const auto& check) {
        for (int round = 0; round < 30 && !HasFailure(); ++round) {
            SCOPED_TRACE(round);
            check();
        }
    }

    TimeS below(TimeS end) { return static_cast<TimeS>(random_() % static_cast<unsigned>(end)); }
    auto one_of(const auto& list) { return list[random_() % list.size()]; }
    std::string station() { return {static_cast<char>('A' + below(5))}; }

    auto shuffled(auto list) {
        std::ranges::shuffle(list, random_);
        return list;
    }

    // Unless they may contradict each other, a person has one card, and no entry is lost.
    Facts random_days(bool may_contradict, TimeS shortest_pause = 1) {
        Facts rows;
        for (const std::string& card :
             may_contradict ? cards : std::vector<std::string>{"a", "b"}) {
            for (TimeS time = below(hour); time < 3 * day;) {
                const TimeS end = time + one_of(std::array<TimeS, 4>{60, 900, 3 * hour, 7 * hour});
                const bool is_gated = below(3) > 0;
                if (is_gated && (!may_contradict || below(5) > 0)) {
                    rows.push_back(enter(time, station(), card));
                }
                if (!is_gated) {
                    const std::string tag = std::to_string(rows.size());
                    rows.push_back(ride(tag, time, end, below(12'000), card));
                } else if (below(5) > 0) {
                    rows.push_back(leave(end, station(), card));
                }
                if (!rows.empty() && rows.back().kind == Fact::Kind::ride && below(6) == 0) {
                    rows.push_back(cancel(rows.back()));
                }
                time = end + shortest_pause + below(below(2) == 0 ? hour : 12 * hour);
            }
        }
        return rows;
    }

    // Some rows again, with other values. `moves`: also with other times and cards.
    Facts corrections(const Facts& rows, bool moves) {
        Facts changed;
        for (const Fact& row : rows) {
            const TimeS shift = moves ? one_of(std::array<TimeS, 5>{0, 0, 120, -hour, day}) : 0;
            const std::string own = from_hex(row.link).value();
            if (below(3) > 0) {
                continue;
            }
            if (row.kind == Fact::Kind::ride) {
                const std::string card = moves ? one_of(cards) : own;
                const std::string tag = from_hex(row.tag).value();
                changed.push_back(ride(tag, row.start + shift, row.end + shift, below(999), card));
            } else if (row.kind == Fact::Kind::entry) {
                changed.push_back(enter(row.end + shift, station(), own));
            } else if (row.kind == Fact::Kind::exit) {
                const bool cancels = moves && below(5) == 0;
                changed.push_back(cancels ? cancel(row) : leave(row.end + shift, station(), own));
            }
        }
        return changed;
    }

    std::vector<Facts> cut(const Facts& rows) {
        std::vector<Facts> files(1 + random_() % 5);
        for (const Fact& row : shuffled(rows)) {
            files[random_() % files.size()].push_back(row);
        }
        return files;
    }

    // Deliveries that contradict each other.
    std::vector<Facts> random_history() {
        const Facts rows = random_days(true);
        std::vector<Facts> files = cut(rows);
        for (int i = 0; i < 3; ++i) {
            files.push_back(corrections(rows, true));
        }
        return files;
    }

    // Derives after every second file, but not after the last.
    static void replay(Provider& provider, const std::vector<Facts>& files) {
        for (std::size_t i = 0; i < files.size(); ++i) {
            provider.store(files[i]);
            if (i % 2 == 0 && i + 1 < files.size()) {
                provider.derive_all();
            }
        }
    }

    static std::string all_outcomes(const Provider& provider) {
        std::string text;
        for (DeliveryId id = 1; id < provider.deliveries.size(); ++id) {
            text += provider.outcomes(id) + "\n";
        }
        return text;
    }

private:
    std::mt19937_64 random_{tanji::tests::chosen_seed()};
};

TEST_F(Properties, TheOrderOfFactsChangesNothing) {
    for_each_round([&] {
        const std::vector<Facts> files = random_history();
        Provider one;
        Provider other;
        replay(one, files);
        replay(other, files);
        EXPECT_EQ(one.derive_all(), other.derive_some(shuffled(other.all())));
        EXPECT_EQ(all_outcomes(one), all_outcomes(other));
    });
}

TEST_F(Properties, CutAndOrderChangeNoRideThatIsDerivedAtOnce) {
    for_each_round([&] {
        const Facts rows = random_days(true);
        Provider in_parts;
        for (const Facts& file : cut(rows)) {
            in_parts.store(file);
        }
        EXPECT_EQ(in_parts.derive_all(), Provider().deliver(rows));
    });
}

TEST_F(Properties, DatedCorrectionsGiveTheSameRidesInAnyCutAndOrder) {
    for_each_round([&] {
        const Facts rows = random_days(false);
        Provider whole;
        std::vector<std::pair<Facts, Stamp>> files;
        for (Stamp exported = 1; exported <= 3; ++exported) {
            const Facts version = exported == 1 ? rows : corrections(rows, false);
            whole.store(version, exported);
            for (const Facts& file : cut(version)) {
                files.emplace_back(file, exported);
            }
        }
        Provider in_parts;
        Rides rides;
        for (const auto& [file, exported] : shuffled(files)) {
            rides = in_parts.deliver(file, exported);
        }
        EXPECT_EQ(rides, whole.derive_all());
        EXPECT_GT(rides.size(), 3U);
    });
}

TEST_F(Properties, WithdrawnIsNeverDeliveredAndAcceptingRestores) {
    for_each_round([&] {
        // Otherwise the remaining taps could pair across a known ride, which stays.
        const Facts rows = random_days(false, 6 * hour);
        std::vector<Facts> files = cut(rows);
        files.push_back(corrections(rows, false));
        Provider provider;
        replay(provider, files);
        const Rides before = provider.derive_all();
        const std::size_t index = static_cast<std::size_t>(below(std::ssize(files)));
        files[index].clear();
        Provider without;
        replay(without, files);
        const auto id = static_cast<DeliveryId>(index + 1);
        EXPECT_EQ(provider.set_live(id, false), without.derive_all());
        EXPECT_EQ(provider.set_live(id, true), before);
    });
}

TEST_F(Properties, DerivingTwiceChangesNoRide) {
    for_each_round([&] {
        Provider provider;
        replay(provider, random_history());
        const Rides first = provider.derive_all();
        EXPECT_EQ(provider.derive_all(), first);
    });
}

TEST_F(Properties, NoTwoRidesOfAPersonOverlap) {
    for_each_round([&] {
        Provider provider;
        replay(provider, random_history());
        for (const bool is_live : {true, false, true}) {
            provider.set_live(2, is_live);
            for (const auto& [tag, a] : provider.known_rides) {
                for (const auto& [other_tag, b] : provider.known_rides) {
                    if (tag != other_tag && a.account == b.account) {
                        EXPECT_LE(std::min(a.end, b.end) - std::max(a.start, b.start), 300);
                    }
                }
            }
        }
    });
}

// Days of an account are connected by a tag, or if the later one has a start that the earlier one
// reaches. The gateway loads no more than that.
std::vector<std::vector<Fact*>> connected_groups(const std::vector<Fact*>& facts) {
    const auto place = [](const Fact* fact) {
        return AccountDay{fact->account, (fact->end + day) / day};
    };
    std::map<AccountDay, AccountDay> parents;
    const auto root = [&](const Fact* fact) {
        AccountDay found = place(fact);
        while (parents.contains(found)) {
            found = parents.at(found);
        }
        return found;
    };
    for (const Fact* const a : facts) {
        for (const Fact* const b : facts) {
            const bool reaches = place(b) == AccountDay{a->account, place(a).day + 1} &&
                                 b->start <= a->end + a->longest_s;
            if ((reaches || (!a->tag.empty() && a->tag == b->tag)) && root(a) != root(b)) {
                parents.emplace(root(a), root(b));
            }
        }
    }
    std::map<AccountDay, std::vector<Fact*>> by_root;
    for (Fact* const fact : facts) {
        by_root[root(fact)].push_back(fact);
    }
    std::vector<std::vector<Fact*>> groups;
    groups.reserve(by_root.size());
    for (const auto& [key, group] : by_root) {
        groups.push_back(group);
    }
    return groups;
}

TEST_F(Properties, ConnectedDaysCanBeDerivedAlone) {
    std::size_t groups = 0;
    for_each_round([&] {
        const std::vector<Facts> files = random_history();
        Provider whole;
        Provider in_groups;
        replay(whole, files);
        replay(in_groups, files);
        Rides rides;
        for (const std::vector<Fact*>& group : connected_groups(in_groups.all())) {
            rides = in_groups.derive_some(group);
            ++groups;
        }
        EXPECT_EQ(rides, whole.derive_all());
        EXPECT_EQ(all_outcomes(in_groups), all_outcomes(whole));
    });
    EXPECT_GT(groups, 60U);
}

}  // namespace
}  // namespace tanji::facts::tests
