// Whose signatures count: the rule's cases, and its callers in front of a member that lies.
#include "ledger/base/rules.h"
#include "ledger/governance/successor_state.h"
#include "ledger/verify/audit/replay_governance.h"
#include "tests/ledger/alliance_world.h"
#include "tests/support/vectors.h"
#include "tests/tools/small_log.h"
#include "tools/lib/attest/proven_batch.h"
#include "tools/lib/base/json_builder.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using ledger::test::AllianceWorld;

TEST(SignersRule, EachCaseHasItsVerdict) {
    TANJI_VECTORS(file, "signers.json");
    ASSERT_FALSE(file["cases"].each().empty());
    for (const tests::Json& each : file["cases"].each()) {
        const auto pin = ledger::read_policy_file(file["policies"][each["pin"].text()].text())
                             .value()
                             .policies.front();
        const ledger::KnownVoters voters{
            file["origin"].text(), each["min_cosigners"].number(), pin.from, pin.policy
        };
        std::vector<ledger::HandoverProof> handovers;
        for (const tests::Json& name : each["handovers"].each()) {
            handovers.push_back(ledger::read_handover(file["handovers"][name.text()].value()));
        }
        EXPECT_EQ(
            ledger::vouch_for(voters, handovers, each["note"].text()), each["expect"].boolean()
        ) << each["name"].text();
    }
}

// The log that a node shows. Its last leaf is a batch, whose receipt it gives for any command.
struct ShownLog {
    ledger::Genesis genesis;
    std::vector<ledger::Leaf> leaves;
    ledger::MembershipHistory history;
    std::vector<std::uint64_t> signers;
    std::vector<ledger::HandoverProof> handovers = {};

    std::vector<Hash> hashes() const {
        std::vector<Hash> all;
        all.reserve(leaves.size());
        for (const ledger::Leaf& leaf : leaves) {
            all.push_back(ledger::leaf_hash(to_text(leaf)));
        }
        return all;
    }
    std::string note() const {
        const ledger::Checkpoint tree{genesis.origin, leaves.size(), ledger::tree_root(hashes())};
        std::string text = to_text(tree) + "\n";
        for (const std::uint64_t node : signers) {
            const std::string name = ledger::parse_vkey(history.node(node)->cosign)->name;
            text += to_text(ledger::sign_checkpoint(tree, AllianceWorld::key_of(node, "log")));
            text += to_text(
                ledger::cosign_checkpoint(tree, name, AllianceWorld::key_of(node, "cosign"), 1)
            );
        }
        return text;
    }
    ledger::HandoverProof proof(LeafIndex leaf) const {
        const ledger::LogProof made{
            .index = leaf, .path = ledger::inclusion_path(hashes(), leaf), .note = note()
        };
        return {to_text(leaves.at(leaf)), to_text(made)};
    }
    std::string operator()(const std::string& target) const {
        const auto index = [&] { return std::stoull(target.substr(target.rfind('/') + 1)); };
        if (target.starts_with("/v1/leaves/")) {
            return json_object({{"text", proof(index()).leaf}}).text();
        }
        if (target.starts_with("/log/")) {
            return target == "/log/checkpoint" ? note()
                   : target == "/log/policy"   ? history.policy(history.newest())
                                               : proof(index()).proof;
        }
        if (target.starts_with("/v1/commands/")) {
            const auto last = proof(leaves.size() - 1);
            return json_object({{"certified", true}, {"leaf", last.leaf}, {"proof", last.proof}}
            ).text();
        }
        return target == "/v1/genesis" ? genesis.file : list(target.starts_with("/v1/decisions"));
    }
    std::string list(bool of_decisions) const {
        JsonWriter out;
        out.open_object().name("data").open_array();
        for (std::size_t i = 0; i < leaves.size(); ++i) {
            if (of_decisions && ledger::GovernanceReplay::concerns(leaves[i])) {
                out.open_object().member("leaf_index", i).close_object();
            } else if (!of_decisions && i < handovers.size()) {
                out.open_object().name("handover").raw(to_text(handovers[i])).close_object();
            }
        }
        return out.close_array().name("next").null().close_object().take();
    }
};

// A verifier signs a verdict only for a batch that prove_batch() has returned. The parameter is the
// rules version.
class SignersOfABatch : public testing::TestWithParam<std::uint64_t> {
protected:
    ShownLog shown_by(std::vector<std::uint64_t> signers) {
        const auto view = world_.view();
        ShownLog log{view->genesis(), {}, world_.membership_history(), std::move(signers)};
        for (LeafIndex i = 0; i < view->head().size; ++i) {
            log.leaves.push_back(ledger::read_leaf(*view->leaf_text(i)).value());
        }
        log.leaves.push_back(batch_);
        return log;
    }
    // The strongest forgery: a history that passes every replay, but that only node 1 has signed.
    ShownLog with_sole_voter() {
        world_.decide({.remove = {2, 3, 4}});
        world_.carry_out_all();
        return shown_by({1});
    }
    // Node 1 goes on alone, by a file that names a new key as the only governor.
    ShownLog with_false_successor() {
        ShownLog log = shown_by({1});
        const SigningKey governor = ledger::test::key_named("made up");
        ledger::Succession file;
        file.before = log.genesis;
        ledger::SuccessorPlan& plan = file.plan;
        plan.cut.ledger = log.genesis.ledger;
        plan.cut.block = plan.cut.size = 1;
        plan.cut.time = plan.time = world_.now;
        plan.origin = "log.example/second";
        plan.reason = "fire";
        plan.nodes = {log.genesis.nodes.front()};
        plan.nodes[0].log =
            to_vkey(ledger::log_key(plan.origin, AllianceWorld::key_of(1, "log").public_key()));
        plan.terms = {
            {{"bike", governor.public_key()}}, 1, {{1, "bike", governor.public_key()}}, 1
        };
        file.signatures = {{governor.id(), sign_plan(plan, governor)}};
        file.ends = {{1, governor.id(), sign_end(plan, 1, governor)}};
        log.genesis = unwrap(Cause::usage, ledger::read_genesis(to_file(file)));
        return log;
    }
    // "proven", or why not.
    std::string verdict(const ShownLog& log) {
        const auto proven = try_call([&] { return prove_batch(verifier_, batch_.id.hex(), log); });
        return proven ? "proven" : proven.error().message;
    }

    AllianceWorld world_{{}, GetParam()};
    const ledger::Leaf batch_ = SmallLog().leaves.at(3);
    ReceiptVerifier verifier_{world_.ledger_id()};
};

TEST_P(SignersOfABatch, NewVotersNeedTheOldQuorumAndRetireIt) {
    const ShownLog before = shown_by({2, 3, 4});
    EXPECT_EQ(verdict(before), "proven");
    ShownLog log = with_sole_voter();
    const LeafIndex joint = log.history.membership(2)->leaf;
    log.handovers = {shown_by({1, 2}).proof(joint)};
    EXPECT_THAT(verdict(log), testing::HasSubstr("unconfirmed"));
    EXPECT_EQ(verifier_.proven_policies(), "");

    log.handovers = {shown_by({1, 2, 3}).proof(joint)};
    verifier_.refresh(log);
    EXPECT_THAT(verdict(before), testing::HasSubstr("only former voters"));
    log.handovers.clear();
    verifier_.restore(verifier_.proven_policies(), {});
    EXPECT_EQ(verdict(log), "proven");
    EXPECT_THAT(verdict(before), testing::HasSubstr("only former voters"));
}

TEST_P(SignersOfABatch, APersonBridgesAGap) {
    const ShownLog log = with_sole_voter();
    verifier_.restore("", {.confirmation = {sha256("another policy")}});
    EXPECT_THAT(verdict(log), testing::HasSubstr("unconfirmed"));
    verifier_.restore("", {.confirmation = {sha256(log("/log/policy"))}});
    EXPECT_EQ(verdict(log), "proven");
    EXPECT_EQ(verifier_.proven_policies(), policies_text(log.history));
}

TEST_P(SignersOfABatch, ConfirmedVotersStillNeedOrderedTimes) {
    ShownLog log = with_sole_voter();
    verifier_.restore("", {.confirmation = {sha256(log("/log/policy"))}});
    log.leaves.at(log.history.membership(2)->leaf).time += ms_per_day / 2;
    EXPECT_THAT(verdict(log), testing::HasSubstr("its time is before"));
    EXPECT_EQ(verifier_.proven_policies(), "");
}

TEST_P(SignersOfABatch, ANodeReplacesNoPinnedPolicy) {
    AllianceWorld real({}, GetParam());
    real.decide({.remove = {1}});
    real.carry_out_all();
    verifier_.restore(policies_text(real.membership_history()), {});
    EXPECT_THAT(verdict(with_sole_voter()), testing::HasSubstr("lacks the pinned policy"));
}

TEST_P(SignersOfABatch, ASuccessorDoesNotNameItsOwnGovernors) {
    ShownLog log = with_false_successor();
    EXPECT_THAT(verdict(log), testing::HasSubstr("another ledger"));
    const auto refusal = [&] {
        const auto result =
            try_call([&] { follow_memberships(log, log.genesis, pinned_by(log.genesis), {}); });
        return result ? "" : result.error().message;
    };
    EXPECT_THAT(refusal(), testing::HasSubstr("with which this ledger began is missing"));

    ledger::Leaf continues;
    continues.leaf_class = ledger::LeafClass::system;
    continues.block = 2;
    continues.time = log.genesis.time;
    continues.type = ledger::continues_type;
    continues.public_part = {.value = ledger::public_succession(log.genesis)};
    continues.effects.policy = ledger::PolicyEffect{1, sha256(log.genesis.policy())};
    log.leaves.insert(log.leaves.begin() + 1, continues);
    EXPECT_THAT(refusal(), testing::HasSubstr("names other governors"));
}

INSTANTIATE_TEST_SUITE_P(
    Rules, SignersOfABatch, testing::Range<std::uint64_t>(1, newest_rules + 1)
);

}  // namespace
}  // namespace tanji::tools
