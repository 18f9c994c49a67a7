#include "node/replica/admission.h"

#include "ledger/log/group.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "node/peers/peer_messenger.h"
#include "node/replica/block_builder.h"
#include "tests/node/replica/small_alliance.h"

#include <array>

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using small::key_of;
using small::noon;

constexpr TimeMs max_skew_ms = 2'000;

// Metro (node 1) leads term 5 in an alliance of three. This node checks its messages.
class AdmissionTest : public testing::Test {
protected:
    // An empty block of term 5, signed with `key`.
    SealedBlockPtr block(consensus::Index index, TimeMs time, const SigningKey& key) const {
        const consensus::BlockRequest request = {
            .slot = {.at = {.term = 5, .index = index}, .prev = {}, .membership = 1},
            .kind = consensus::Kind::no_op,
            .membership = {},
        };
        return BlockBuilder(ledger_, key).seal(request, time, {});
    }
    SealedBlockPtr block(consensus::Index index, TimeMs time) const {
        return block(index, time, alliance_.log(1));
    }

    // The code of the refusal; empty if the message is accepted.
    std::string_view said(const RaftMessage& raft_message) const {
        const auto admitted = admit(raft_message, ledger_, alliance_.cosigner_set());
        return admitted ? "" : admitted.error().code;
    }
    static RaftMessage with(consensus::Message message) {
        RaftMessage raft_message;
        raft_message.message = std::move(message);
        return raft_message;
    }
    static RaftMessage carrying(const SealedBlockPtr& block) {
        RaftMessage raft_message = with(consensus::Append{});
        raft_message.blocks.push_back(block->bytes);
        return raft_message;
    }
    static RaftMessage candidacy(const consensus::Position& claimed, const SealedBlockPtr& shown) {
        RaftMessage raft_message =
            with(consensus::Vote{.term = 6, .last = claimed, .transfer = {}});
        raft_message.last_header = shown->bytes->substr(0, ledger::header_bytes);
        return raft_message;
    }

    // Checks a block that follows block 9, in term 5 at noon.
    std::string_view checked(const SealedBlockPtr& block, consensus::Index committed = 9) const {
        const consensus::Append append = {
            .term = 5, .prev = {5, 9}, .count = 1, .commit = committed, .blocks = {}
        };
        const auto good = admission_.check(append, {block}, noon, 5, noon);
        return good ? "" : good.error().code;
    }

    const small::Alliance alliance_{3};
    const Hash ledger_ = sha256("a genesis file");
    Admission admission_{max_skew_ms};
};

TEST_F(AdmissionTest, BlocksMustBeSignedByAVoter) {
    EXPECT_EQ(said(carrying(block(10, noon))), "");
    EXPECT_EQ(said(carrying(block(10, noon, key_of(77)))), "header_unsigned");
    // A valid leader id with an invalid signature.
    ledger::BlockHeader header = block(10, noon)->decoded.header;
    header.signature.bytes.front() ^= 1;
    RaftMessage forged = with(consensus::Append{});
    forged.blocks.push_back(std::make_shared<const Bytes>(ledger::encode_block(header, {})));
    EXPECT_EQ(said(forged), "header_unsigned");
}

TEST_F(AdmissionTest, ACandidateMustShowItsLastBlock) {
    EXPECT_EQ(said(candidacy({5, 10}, block(10, noon))), "");
    EXPECT_EQ(said(candidacy({5, 11}, block(10, noon))), "claim_invalid") << "longer";
    EXPECT_EQ(said(candidacy({6, 10}, block(10, noon))), "claim_invalid") << "a later term";
    EXPECT_EQ(said(candidacy({5, 10}, block(10, noon, key_of(77)))), "claim_invalid");
}

// Only the log tells whether the node may vote. This check does not have the log.
TEST_F(AdmissionTest, AKnownKeyMaySealWhereTheMembershipIsNotAppliedYet) {
    CosignerSet cosigner_set = alliance_.cosigner_set();
    const auto known = key_of(77);
    cosigner_set.others.push_back(
        {.node = 9, .log = ledger::log_key(small::origin, known.public_key())}
    );
    const auto sealed_in = [&](std::uint64_t membership) {
        const consensus::BlockRequest request = {
            .slot = {.at = {.term = 5, .index = 10}, .prev = {}, .membership = membership},
            .kind = consensus::Kind::no_op,
            .membership = {},
        };
        return BlockBuilder(ledger_, known).seal(request, noon, {});
    };
    const auto taken = [&](const RaftMessage& raft_message) {
        const auto admitted = admit(raft_message, ledger_, cosigner_set);
        return admitted && admitted->size() == raft_message.blocks.size();
    };
    EXPECT_TRUE(taken(carrying(sealed_in(2))));
    EXPECT_TRUE(taken(candidacy({5, 10}, sealed_in(2)))) << "as the end of a candidate's log";
    EXPECT_FALSE(taken(carrying(sealed_in(1)))) << "it does not vote in that one";
    EXPECT_FALSE(taken(candidacy({5, 10}, sealed_in(1))));
}

// After a crash, a node may have forgotten who joined last, but not the proof of it.
TEST_F(AdmissionTest, AProvenNewcomerMaySealInItsMembership) {
    const auto newcomer = key_of(77);
    CosignerSet proven = alliance_.cosigner_set();
    proven.membership = 3;
    proven.voters.push_back({
        .node = 9,
        .log = ledger::log_key(small::origin, newcomer.public_key()),
        .cosign = {},
    });
    const auto taken = [&](std::uint64_t membership, const CosignerSet* known) {
        const consensus::BlockRequest request = {
            .slot = {.at = {.term = 5, .index = 10}, .prev = {}, .membership = membership},
            .kind = consensus::Kind::no_op,
            .membership = {},
        };
        const auto sealed = BlockBuilder(ledger_, newcomer).seal(request, noon, {});
        const auto admitted = admit(carrying(sealed), ledger_, alliance_.cosigner_set(), known);
        return admitted && admitted->size() == 1;
    };
    EXPECT_TRUE(taken(3, &proven));
    EXPECT_FALSE(taken(3, nullptr));
    EXPECT_FALSE(taken(4, &proven)) << "nothing is proven about that one";
}

TEST_F(AdmissionTest, AnOrderToTakeOverMustBeSignedByTheLeader) {
    consensus::TimeoutNow order = {.term = 5, .from = 1, .to = 2, .signature = {}};
    sign_transfer(order, ledger_, alliance_.log(1));
    EXPECT_EQ(said(with(order)), "");
    RaftMessage vote = candidacy({5, 10}, block(10, noon));
    std::get<consensus::Vote>(vote.message).transfer = order;
    EXPECT_EQ(said(vote), "");

    sign_transfer(order, ledger_, alliance_.log(2));
    EXPECT_EQ(said(with(order)), "order_unsigned") << "by the one that gains";
    std::get<consensus::Vote>(vote.message).transfer = order;
    EXPECT_EQ(said(vote), "order_unsigned");
    sign_transfer(order, ledger_, alliance_.log(1));
    order.term = 6;
    EXPECT_EQ(said(with(order)), "order_unsigned") << "for another term";
}

TEST_F(AdmissionTest, BlockTimesMustNotDecrease) {
    EXPECT_EQ(checked(block(10, noon)), "");
    EXPECT_EQ(checked(block(10, noon - 1)), "time_falls");
}

TEST_F(AdmissionTest, AnUncommittedBlockMustNotBeAheadOfTheClock) {
    EXPECT_EQ(checked(block(10, noon + max_skew_ms)), "");
    EXPECT_EQ(checked(block(10, noon + max_skew_ms + 1)), "time_ahead");
    EXPECT_EQ(checked(block(10, noon + max_skew_ms + 1), 10), "") << "a quorum took it";
}

TEST(TimeQuorum, AFutureTimeNeedsOneMoreVoterThanMayBeFaulty) {
    constexpr TimeMs tomorrow = noon + ms_per_day;
    const std::vector<consensus::NodeId> four = {1, 2, 3, 4};
    TimeQuorum quorum(4);
    EXPECT_TRUE(quorum.allow(noon + TimeQuorum::margin_ms, 1, four, noon));
    quorum.heard(1, {.clock = tomorrow}, noon);
    quorum.heard(2, {.clock = noon}, noon);
    quorum.heard(9, {.clock = tomorrow}, noon);
    EXPECT_FALSE(quorum.allow(tomorrow, 1, four, noon)) << "only the sender and a learner";
    quorum.heard(3, {.last_block = tomorrow}, noon);
    EXPECT_TRUE(quorum.allow(tomorrow, 1, four, noon));
    EXPECT_FALSE(quorum.allow(tomorrow, 1, {1, 2, 3, 4, 5, 6, 7}, noon));
    EXPECT_FALSE(quorum.allow(tomorrow, 1, four, noon + TimeQuorum::margin_ms)) << "stale";
}

TEST(TimeQuorum, AVotersLastBlockConfirmsNoLaterTime) {
    constexpr TimeMs ahead = noon + TimeQuorum::margin_ms;
    TimeQuorum quorum(4);
    quorum.heard(2, {.clock = noon, .last_block = ahead}, noon);
    EXPECT_FALSE(quorum.allow(ahead + 1, 1, {1, 2, 3, 4}, noon));
}

TEST(TimeQuorum, ASenderWithoutAVoteDoesNotCount) {
    constexpr TimeMs tomorrow = noon + ms_per_day;
    TimeQuorum quorum(4);
    EXPECT_FALSE(quorum.allow(tomorrow, 1, {2, 3, 4}, noon)) << "it is being removed";
    EXPECT_TRUE(quorum.allow(tomorrow, 1, {4}, noon)) << "no other voter could confirm";
    quorum.heard(1, {.clock = tomorrow}, noon);
    EXPECT_FALSE(quorum.allow(tomorrow, 5, {1, 2, 3, 4}, noon)) << "one member may run both";
}

TEST(TimeQuorum, ASilentVoterConfirmsNothing) {
    TimeQuorum quorum(4);
    quorum.heard(3, {.clock = noon}, noon);
    EXPECT_FALSE(quorum.allow(noon + TimeQuorum::margin_ms + 1, 1, {1, 2, 3, 4}, noon));
}

TEST_F(AdmissionTest, ATermHasOnlyOneLogKey) {
    admission_.remember_leader(block(9, noon)->decoded.header);
    EXPECT_EQ(checked(block(10, noon)), "");
    EXPECT_EQ(checked(block(10, noon, alliance_.log(2))), "two_leaders");
}

// A dishonest node may have shown its block of that term first. The honest block must not be
// refused for ever. For older terms only the hashes decide.
TEST_F(AdmissionTest, ForAnOlderTermAnyKeyIsAccepted) {
    admission_.remember_leader(block(10, noon, alliance_.log(2))->decoded.header);
    const consensus::Append append = {
        .term = 7, .prev = {5, 9}, .count = 1, .commit = 9, .blocks = {}
    };
    EXPECT_TRUE(admission_.check(append, {block(10, noon)}, noon, 7, noon));
}

class ForwardedCommand : public AdmissionTest {
protected:
    using Parsed = std::shared_ptr<const ledger::ParsedCommand>;

    ForwardedCommand() {
        ledger::KeyRow row;
        row.key = shop_.public_key();
        ledger::Head head;
        head.rules = 3;
        store_->write(
            {{ledger::schema::key(shop_.id()), encode(row)}, {ledger::schema::head(), encode(head)}}
        );
    }

    static ledger::Envelope envelope(
        int id, const Hash& ledger, const std::vector<const SigningKey*>& keys
    ) {
        const Bytes payload = fmt::format(
            R"({{"type":"offer.close","v":1,"ledger":"{0}","id":"{1:032}","not_after":1,)"
            R"("salt":"{1:032}","body":{{"offer":"shop.latte"}}}})",
            ledger.hex(),
            id
        );
        return ledger::sign_command(payload, keys);
    }
    Parsed forward(const Hash& ledger) {
        const ledger::StoredCommand stored = {
            .envelope = envelope(1, ledger, {&shop_}), .attachment = {}
        };
        Parsed command = ledger::parse_command(stored, ledger).value();
        forwarded_.add(command);
        return command;
    }
    // What this node makes of the command in the leader's block.
    Parsed from_block(const ledger::ParsedCommand& command) {
        BlockBuilder builder(ledger_, leader_);
        builder.add(std::make_shared<ledger::ParsedCommand>(command));
        const consensus::BlockRequest request = {
            .slot = {.at = {.term = 5, .index = 10}, .prev = {}, .membership = 1},
            .kind = consensus::Kind::commands,
            .membership = {},
        };
        const RaftMessage message = carrying(builder.seal(request, noon, {}));
        const auto find = [this](ByteView payload) { return forwarded_.take(payload); };
        const auto blocks = admit(message, ledger_, alliance_.cosigner_set(), nullptr, find);
        return blocks.value().at(0)->decoded.commands.at(0);
    }

    const SigningKey leader_ = alliance_.log(1);
    const SigningKey shop_ = key_of(70);
    const std::unique_ptr<ledger::Store> store_ = ledger::make_memory_store();
    ForwardedCommands forwarded_;
};

TEST_F(ForwardedCommand, IsReusedWhenItsBlockComes) {
    const Parsed own = forward(ledger_);
    EXPECT_EQ(own.use_count(), 1) << "a refused command must not stay in memory";
    EXPECT_EQ(from_block(*own), own);
}

TEST_F(ForwardedCommand, IsNotReusedForAnotherSignature) {
    const Parsed own = forward(ledger_);
    ledger::ParsedCommand changed = *own;
    changed.envelope.signatures[0].sig.bytes[3] ^= 1;
    const Parsed read = from_block(changed);
    ASSERT_NE(read, nullptr);
    EXPECT_FALSE(ledger::check_signatures(*store_, *read));
    EXPECT_TRUE(ledger::check_signatures(*store_, *own));
}

TEST_F(ForwardedCommand, IsNotReusedForOtherRecordsOrAnotherLedger) {
    const Parsed own = forward(ledger_);
    ledger::ParsedCommand changed = *own;
    changed.attachment = "records";
    EXPECT_EQ(from_block(changed), nullptr);
    EXPECT_EQ(from_block(*forward(sha256("the ledger before"))), nullptr);
}

TEST_F(ForwardedCommand, GetsItsOwnVerdictFromTheLeaderAlsoInAGroup) {
    const SigningKey stranger = key_of(71);
    auto group = envelopes_of(ledger::sign_group(
        {envelope(1, ledger_, {}),
         envelope(2, ledger_, {}),
         envelope(3, ledger_, {&stranger}),
         envelope(4, ledger_, {})},
        std::array{&shop_}
    ));
    group[1].payload = envelope(5, ledger_, {}).payload;
    Forward message = {.request = 1, .commands = {"unreadable"}};
    for (const ledger::Envelope& each : group) {
        message.commands.push_back(ledger::to_stored({.envelope = each, .attachment = {}}));
    }
    const auto commands = verify_forwarded(message, ledger_, *store_);
    std::string verdicts;
    for (const auto& command : commands) {
        verdicts += command ? '+' : '-';
    }
    ASSERT_EQ(verdicts, "-+--+");
    EXPECT_EQ(commands[4]->verified_with, ledger::VerifiedKeys{shop_.public_key()});
}

}  // namespace
}  // namespace tanji::node
