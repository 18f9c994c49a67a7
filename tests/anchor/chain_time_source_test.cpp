#include "node/anchors/chain_time_source.h"

#include "ledger/governance/chain_time.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/ledger/world.h"

#include <algorithm>
#include <limits>
#include <map>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// Nodes record the newest final block of a chain in a real ledger. The chain is made up.
namespace tanji::node {
namespace {

namespace made = ledger::test;

constexpr TimeMs founded_at = 1'795'219'200'000;
constexpr TimeMs one_minute = 60'000;
constexpr std::uint64_t observed_chain = 5555;

// A block every ten seconds. Block 1,000 is final at the start.
class SmallChain {
public:
    explicit SmallChain(const made::World& world) : world_(world) {}

    FindFinalBlock final_block() const {
        return [this](const std::optional<ledger::ObservedBlock>& recorded
               ) -> Result<std::optional<ledger::ObservedBlock>> {
            ++asked;
            if (silent && !recorded) {
                return refuse(ErrorCode::internal, "the chain does not answer");
            }
            const std::uint64_t wanted = recorded ? recorded->number : newest();
            return wanted <= newest() ? std::optional(block(wanted)) : std::nullopt;
        };
    }
    std::uint64_t newest() const {
        const TimeMs time = std::min(world_.now, stands_from);
        return first + static_cast<std::uint64_t>((time - founded_at) / 10'000);
    }
    static ledger::ObservedBlock block(std::uint64_t number) {
        return {
            .chain = observed_chain,
            .number = number,
            .hash = made::hash_named("block " + std::to_string(number)),
        };
    }

    mutable int asked = 0;
    bool silent = false;
    std::uint64_t first = 1'000;
    TimeMs stands_from = std::numeric_limits<TimeMs>::max();

private:
    const made::World& world_;
};

// Three members with a node each.
class ObservingAlliance {
public:
    explicit ObservingAlliance(std::uint64_t rules = newest_rules) {
        ledger::Genesis genesis = made::empty_genesis(founded_at);
        genesis.rules = rules;
        for (const std::string member : {"bike", "mall", "metro"}) {
            made::add_member(genesis, member, {});
        }
        for (std::uint64_t node = 2; node <= 3; ++node) {
            ledger::GenesisNode added = genesis.nodes.front();
            const auto key = [&](std::string_view purpose) {
                return made::key_named(fmt::format("node {}/{}", node, purpose)).public_key();
            };
            added.node = node;
            added.member = genesis.members[node - 1].member;
            added.log = ledger::to_vkey(
                {.name = genesis.origin, .type = ledger::NoteKeyType::log, .key = key("log")}
            );
            added.cosign = ledger::to_vkey(
                {.name = "node.example", .type = ledger::NoteKeyType::cosign, .key = key("cosign")}
            );
            added.peer = key("peer");
            genesis.nodes.push_back(std::move(added));
        }
        world.create(genesis);
        for (std::uint64_t node = 1; node <= 3; ++node) {
            keys.emplace(node, made::key_named(name_of_key(node)));
            sources.emplace(node, std::make_unique<ChainTimeSource>(dependencies(node)));
        }
    }

    static std::string name_of_key(std::uint64_t node) {
        return node == 1 ? "node/log" : fmt::format("node {}/log", node);
    }

    ChainTimeSource::Dependencies dependencies(std::uint64_t node) {
        return {
            .chain = observed_chain,
            .node = node,
            .log_key = keys.at(node),
            .view = [this] { return world.view(); },
            .now = [this] { return world.now; },
            .final_block = eyes.final_block(),
            .submit = [this](ledger::Envelope envelope, const std::stop_token&) -> Status {
                ++submitted;
                const auto outcome =
                    world.seal({{.envelope = std::move(envelope), .attachment = {}}})
                        .front()
                        .outcome;
                if (!outcome) {
                    return std::unexpected(outcome.error());
                }
                return outcome->applied() ? Status() : std::unexpected(*outcome->error);
            },
        };
    }

    // Lets these nodes work once a minute.
    void pass(TimeMs time, const std::vector<std::uint64_t>& nodes = {1, 2, 3}) {
        for (const TimeMs until = world.now + time; world.now < until; world.now += one_minute) {
            for (const std::uint64_t node : nodes) {
                sources.at(node)->work({});
            }
        }
    }

    // The nodes whose blocks are in the ledger, in the order of the leaves.
    std::vector<std::uint64_t> recorded_by() {
        std::vector<std::uint64_t> nodes;
        const auto view = world.view();
        for (LeafIndex index = 1; index < view->head().size; ++index) {
            const auto leaf = *ledger::read_leaf(*view->leaf_text(index));
            EXPECT_EQ(leaf.type, "chain.observe");
            EXPECT_TRUE(leaf.applied);
            nodes.push_back(
                voter_with_key(view->membership_history(), *KeyId::from_hex(leaf.signers.front()))
            );
        }
        return nodes;
    }

    made::World world;
    SmallChain eyes{world};
    std::map<std::uint64_t, SigningKey> keys;
    std::map<std::uint64_t, std::unique_ptr<ChainTimeSource>> sources;
    int submitted = 0;
};

using NodeNumbers = std::vector<std::uint64_t>;

TEST(ChainTimeSource, NodesRotateOnceAnHour) {
    ObservingAlliance alliance;
    alliance.pass(60 * one_minute);
    EXPECT_EQ(alliance.recorded_by(), NodeNumbers{1});
    const auto first = find_observations(*alliance.world.view()).front();
    EXPECT_EQ(first.block, SmallChain::block(1'000));
    alliance.pass(180 * one_minute);
    EXPECT_EQ(alliance.recorded_by(), (NodeNumbers{1, 2, 3, 1}));
    EXPECT_EQ(alliance.submitted, 4);
    const AnchorState state = alliance.sources.at(2)->state();
    EXPECT_EQ(state.source, "eip155:5555");
    EXPECT_EQ(state.size, 5U);
    EXPECT_EQ(state.failed, "");
    EXPECT_FALSE(state.late);
    alliance.world.expect_audit_agrees();
}

TEST(ChainTimeSource, WaitsForTheFirstFinalBlockOfANewChain) {
    ObservingAlliance alliance;
    alliance.eyes.first = 0;
    alliance.eyes.stands_from = founded_at;
    alliance.pass(5 * one_minute);
    EXPECT_EQ(alliance.submitted, 0);
    EXPECT_EQ(alliance.sources.at(1)->state().failed, "");
    alliance.eyes.first = 1;
    alliance.pass(one_minute);
    EXPECT_EQ(alliance.recorded_by(), NodeNumbers{1});
}

TEST(ChainTimeSource, EachBlockIsLookedUpOnce) {
    ObservingAlliance alliance;
    alliance.pass(24 * 60 * one_minute);
    EXPECT_GE(alliance.submitted, 23);
    EXPECT_LE(alliance.eyes.asked, 4 * 25) << "by three nodes, and once more to record it";
}

TEST(ChainTimeSource, ANodeThatIsAwayLosesItsTurn) {
    ObservingAlliance alliance;
    alliance.pass(190 * one_minute, {1, 3});
    EXPECT_EQ(alliance.recorded_by(), (NodeNumbers{1, 3, 1, 3}));
}

TEST(ChainTimeSource, SendsNothingUnderRulesOne) {
    ObservingAlliance alliance(1);
    alliance.pass(300 * one_minute);
    EXPECT_EQ(alliance.submitted, 0);
    EXPECT_EQ(alliance.world.view()->head().size, 1U);
}

TEST(ChainTimeSource, ASilentChainIsReportedAndThenLate) {
    ObservingAlliance alliance;
    alliance.eyes.silent = true;
    alliance.pass(10 * one_minute);
    EXPECT_EQ(alliance.sources.at(1)->state().failed, "the chain does not answer");
    EXPECT_FALSE(alliance.sources.at(1)->state().late);
    alliance.pass(180 * one_minute);
    EXPECT_TRUE(alliance.sources.at(1)->state().late);
    alliance.eyes.silent = false;
    alliance.pass(2 * one_minute);
    EXPECT_EQ(alliance.sources.at(1)->state().failed, "");
    EXPECT_FALSE(alliance.sources.at(1)->state().late);
}

TEST(ChainTimeSource, AChainThatStandsStillFillsNoLedger) {
    ObservingAlliance alliance;
    alliance.eyes.stands_from = founded_at;
    alliance.pass(360 * one_minute);
    EXPECT_EQ(alliance.recorded_by(), (NodeNumbers{1, 2, 3}));
    EXPECT_EQ(alliance.submitted, 3);
    EXPECT_THAT(
        alliance.sources.at(1)->state().failed, testing::HasSubstr("has already recorded block")
    );
}

// Node 2 records invented blocks as often as it may. The others go on as if it were not there.
TEST(ChainTimeSource, ANodeThatLiesIsNamedAndStopsNobody) {
    ObservingAlliance alliance;
    ChainTimeSource::Dependencies lying = alliance.dependencies(2);
    for (int hour = 0; hour < 3; ++hour) {
        lying.final_block = [&](const std::optional<ledger::ObservedBlock>& recorded
                            ) -> Result<std::optional<ledger::ObservedBlock>> {
            if (recorded) {
                return std::nullopt;
            }
            return ledger::ObservedBlock{
                .chain = observed_chain,
                .number = alliance.eyes.newest() - 1,
                .hash = made::hash_named("invented"),
            };
        };
        ChainTimeSource liar(lying);
        alliance.world.now += 2 * one_minute;
        liar.work({});
        alliance.pass(58 * one_minute, {1, 3});
    }
    EXPECT_EQ(alliance.recorded_by(), (NodeNumbers{2, 1, 2, 3, 2, 1}));
    EXPECT_THAT(
        alliance.sources.at(1)->state().contradicts, testing::HasSubstr("node 2 recorded block")
    );
}

}  // namespace
}  // namespace tanji::node
