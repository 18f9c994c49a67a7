#include "tests/simulation/scripted_cluster.h"
#include "tests/simulation/simulation.h"

#include <algorithm>
#include <array>

// One voter is faulty, but stays connected. The others must certify commands within 30 seconds.
namespace tanji::simulation {
namespace {

constexpr std::array<std::uint64_t, 4> voter_counts = {3, 4, 5, 7};

enum class Stall : std::uint8_t {
    loses_blocks,
    drops_commands,
    censors_a_member,
    drops_commands_of_one_node,
    drops_commands_and_one_node,
    claims_overload,
    does_not_certify,
    drops_reads,
    drops_reads_of_one_node,
    none,
    refuses_commands,
};

template <typename Kind>
bool is_raft(const node::PeerMessage& message) {
    const auto* raft = std::get_if<node::RaftMessage>(&message);
    return raft != nullptr && std::holds_alternative<Kind>(raft->message);
}

class StalledCluster : public ScriptedCluster {
public:
    StalledCluster(std::uint64_t voters, std::uint64_t seed)
        : ScriptedCluster(weather_of(voters, seed), seed) {
        Draw clocks(seed, "clocks");
        for (const auto& member : members_) {
            member->set_clock(static_cast<std::int64_t>(clocks.below(1'500)), 0);
        }
        start();
        faulty = &leader();
        victim = &follower();
    }

    // The answer comes later: `certified`, `committed` or the code of a refusal.
    std::shared_ptr<std::string> submit(Member& at, Member::Command command, TimeMs wait) {
        auto answer = std::make_shared<std::string>();
        at.submit(std::move(command), true, wait, [answer](const Result<node::Reply>& reply) {
            *answer = !reply             ? name_of(reply.error().code)
                      : reply->certified ? "certified"
                                         : "committed";
        });
        return answer;
    }
    // A command of the node's member, with a till's timeout.
    std::shared_ptr<std::string> sell(Member& at) {
        ++sales_;
        const Wish wish = {
            .number = sales_,
            .account = sales_,
            .signer = at.id(),
            .not_after = founded_ms + ms_per_day
        };
        if (&at == victim) {
            censored_.insert(Alliance::id_of(wish));
        }
        return submit(at, [this, wish] { return alliance_.prepared(wish); }, 3'000);
    }
    std::shared_ptr<std::string> remove_faulty(bool by_proposal) {
        const Decision removal = {.base = 1, .nodes = {}, .promote = {}, .remove = {faulty->id()}};
        const auto command =
            by_proposal ? alliance_.proposal(removal, 1) : alliance_.command(removal, 1);
        return submit(*victim, [this, command] { return alliance_.prepared(command); }, 30'000);
    }
    void expect_sales() {
        std::map<NodeId, std::shared_ptr<std::string>> answers;
        const auto has_read = std::make_shared<bool>(false);
        victim->read(2'000, [has_read](const auto& index) { *has_read = index.has_value(); });
        for (const auto& member : members_) {
            if (member.get() != faulty && member->is_up()) {
                answers[member->id()] = sell(*member);
            }
        }
        run(3 * second);
        EXPECT_TRUE(*has_read);
        for (const auto& [node, answer] : answers) {
            EXPECT_EQ(*answer, "certified") << "at node " << node;
        }
    }
    // The faulty node keeps raising the others' terms up to their ceilings and beyond, then stops.
    void raise_terms(Micros duration, std::uint64_t seed) {
        Draw draw(seed, "terms");
        for (const Micros end = timeline_.now() + duration; timeline_.now() < end;) {
            const Member& target = *members_.at(draw.below(members_.size()));
            const auto skew = static_cast<TimeMs>(draw.below(2'000));
            const TimeMs time = target.now_ms() + (draw.chance(100'000) ? ms_per_day : -skew);
            node::RaftMessage raise;
            raise.message =
                consensus::HeartbeatReply{.term = 1'000 * static_cast<consensus::Term>(time)};
            raise.clock = target.now_ms();
            faulty->send_raw(target.id(), std::make_shared<const node::PeerMessage>(raise));
            run(draw.between(1, second));
        }
        EXPECT_GT(term(), 1'000 * static_cast<consensus::Term>(founded_ms));
    }
    // The faulty leader sends all others a block that is dated ahead, and calls it committed.
    void postdate(TimeMs by = 365 * ms_per_day) {
        const consensus::Position last = victim->replica().status().last;
        const consensus::Position next = {.term = term(), .index = last.index + 1};
        const consensus::BlockRequest request = {
            .slot = {.at = next, .prev = victim->head().block_hash.bytes, .membership = 1},
            .kind = consensus::Kind::commands,
            .membership = {},
        };
        node::BlockBuilder builder(alliance_.ledger(), alliance_.keys(faulty->id()).log);
        node::RaftMessage lie;
        lie.blocks = {builder.seal(request, founded_ms + by, {})->bytes};
        lie.message = consensus::Append{term(), last, request.slot.prev, 1, next.index, {}};
        for (const auto& member : members_) {
            faulty->send_raw(member->id(), std::make_shared<const node::PeerMessage>(lie));
        }
    }
    void set_clocks(TimeMs ahead) {
        for (const auto& member : members_) {
            member->set_clock(ahead, 0);
        }
    }
    void restart(const Member& member) { nemesis_.start(member.id()); }
    consensus::Term term() const { return victim->replica().status().term; }
    // A follower that is not the victim.
    Member& bystander() { return *members_.at(victim->id() % members_.size()); }

    Stall stall = Stall::none;
    Member* faulty = nullptr;  // the first leader
    Member* victim = nullptr;

private:
    static Weather weather_of(std::uint64_t voters, std::uint64_t seed) {
        Weather weather;
        weather.voters = voters;
        weather.delay_mean = Draw(seed, "delay").between(100, 20'000);
        weather.duplicate_ppm = 10'000;
        return weather;
    }

    bool passes(NodeId from, NodeId to, const node::PeerMessage& message) override {
        if (stall == Stall::none) {
            return true;
        }
        if (const auto* forward = std::get_if<node::Forward>(&message)) {
            return to != faulty->id() || takes(from, *forward);
        }
        if (std::holds_alternative<node::ReadIndex>(message) && to == faulty->id()) {
            return stall != Stall::drops_reads &&
                   (stall != Stall::drops_reads_of_one_node || from != victim->id());
        }
        const bool certifies = std::holds_alternative<node::CosignRequest>(message) ||
                               std::holds_alternative<node::CertificateBroadcast>(message);
        const bool shuns = to == bystander().id() && faulty->replica().status().leader == from;
        const bool is_lost =
            (stall == Stall::loses_blocks && is_raft<consensus::Append>(message)) ||
            (stall == Stall::does_not_certify && certifies) ||
            (stall == Stall::drops_commands_and_one_node && shuns);
        return from != faulty->id() || !is_lost;
    }

    bool takes(NodeId from, const node::Forward& forward) {
        node::ForwardReply reply = {.request = forward.request, .code = "overloaded"};
        switch (stall) {
            case Stall::drops_commands:
            case Stall::drops_commands_and_one_node:
                return false;
            case Stall::drops_commands_of_one_node:
                return from != victim->id();
            case Stall::censors_a_member:
                return std::ranges::none_of(forward.parsed, [&](const auto& command) {
                    return censored_.contains(command->head.id);
                });
            case Stall::refuses_commands:
                reply.code = "refused";
                for (std::uint32_t i = 0; i < forward.commands.size(); ++i) {
                    reply.refused.emplace_back().command_index = i;
                    reply.refused.back().code = "left_out";
                }
                [[fallthrough]];
            case Stall::claims_overload:
                faulty->send_raw(from, std::make_shared<const node::PeerMessage>(reply));
                return false;
            case Stall::loses_blocks:
            case Stall::does_not_certify:
            case Stall::drops_reads:
            case Stall::drops_reads_of_one_node:
            case Stall::none:
                break;
        }
        return true;
    }

    std::uint64_t sales_ = 0;
    std::set<CommandId> censored_;
};

// Any 40 seeds in a row have each fault with each number of voters.
TEST(Stalls, SeedsPass) {
    const std::uint64_t from = number_from("TANJI_FROM", 0);
    for (std::uint64_t seed = from; seed < from + number_from("TANJI_SEEDS", 40); ++seed) {
        SCOPED_TRACE("tools/simulate --seeds 1 --from " + std::to_string(seed));
        const std::uint64_t voters = voter_counts.at(seed % 4);
        StalledCluster cluster(voters, seed);
        cluster.stall = static_cast<Stall>(seed / 4 % 10);
        if (cluster.stall == Stall::none) {
            cluster.raise_terms(60 * second, seed);
        }
        const consensus::Term term = cluster.term();
        cluster.victim->read(2'000, [](const auto&) {});
        for (int i = 0; i < 27; ++i) {
            cluster.sell(*cluster.victim);
            if (cluster.stall == Stall::censors_a_member) {
                cluster.sell(*cluster.faulty);
            }
            cluster.run(second);
        }
        // A node without a leader suspects nobody, and among three voters its vote suffices.
        const bool is_elected_again =
            voters == 3 && cluster.stall == Stall::drops_commands_and_one_node &&
            cluster.term() > term &&
            cluster.victim->replica().status().leader == cluster.faulty->id();
        if (!is_elected_again) {
            cluster.expect_sales();
        }
    }
}

TEST(Stalls, SalesResumeAfterAnHourOfTermsAtTheCeiling) {
    StalledCluster cluster(4, 1);
    cluster.raise_terms(3'600 * second, 1);
    cluster.faulty->crash();
    cluster.run(27 * second);
    cluster.expect_sales();
}

TEST(Stalls, OneVoterCannotMoveLedgerTimeAhead) {
    for (const std::uint64_t voters : {4U, 5U, 7U}) {
        StalledCluster cluster(voters, voters);
        for (int attempt = 0; attempt < 3; ++attempt) {
            cluster.postdate();
            cluster.run(second / 5);
        }
        cluster.faulty->crash();
        cluster.run(27 * second);
        EXPECT_LT(cluster.victim->head().time, founded_ms + ms_per_day);
        cluster.expect_sales();
    }
}

TEST(Stalls, AnAbsentVoterConfirmsNoTime) {
    StalledCluster cluster(4, 1);
    Member& absent = cluster.bystander();
    absent.crash();
    for (int attempt = 0; attempt < 40; ++attempt) {
        cluster.postdate(23 * ms_per_day / 24);
        cluster.run(second / 2);
    }
    cluster.faulty->crash();
    cluster.restart(absent);
    cluster.run(27 * second);
    EXPECT_LT(cluster.victim->head().time, founded_ms + 120'000);
    cluster.expect_sales();
}

TEST(Stalls, AnAbsentVoterFollowsATimeThatTheOthersReached) {
    StalledCluster cluster(4, 1);
    cluster.victim->crash();
    cluster.set_clocks(500'000);
    cluster.run(30 * second);
    cluster.set_clocks(0);
    cluster.restart(*cluster.victim);
    cluster.run(30 * second);
    EXPECT_GT(cluster.victim->head().time, founded_ms + 500'000);
}

TEST(Stalls, ALeaderMayRefuseSalesButNotItsRemoval) {
    for (const std::uint64_t voters : voter_counts) {
        StalledCluster cluster(voters, voters);
        cluster.stall = Stall::refuses_commands;
        const consensus::Term term = cluster.term();
        const auto sale = cluster.sell(*cluster.victim);
        cluster.run(30 * second);
        EXPECT_EQ(*sale, "left_out");
        EXPECT_EQ(cluster.term(), term);
        const auto removal = cluster.remove_faulty(voters > 4);
        cluster.run(30 * second);
        EXPECT_EQ(*removal, "certified") << voters;
    }
}

TEST(Stalls, FalseComplaintsCauseNoElectionAndNoPause) {
    for (const std::uint64_t voters : voter_counts) {
        StalledCluster cluster(voters, voters);
        const consensus::Term term = cluster.term();
        const auto lie = std::make_shared<const node::PeerMessage>(node::Complaint{.term = term});
        for (int round = 0; round < 12; ++round) {
            if (round == 6 && voters > 3) {
                cluster.bystander().crash();
            }
            for (NodeId node = 1; node <= voters; ++node) {
                cluster.victim->send_raw(node, lie);
            }
            cluster.expect_sales();
        }
        EXPECT_EQ(cluster.term(), term);
    }
}

}  // namespace
}  // namespace tanji::simulation
