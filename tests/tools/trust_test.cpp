#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tests/tools/log_node.h"
#include "tests/tools/small_log.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/check/dossier_check.h"
#include "tools/cmd/tanji/mirror/mirror.h"
#include "tools/lib/client/receipt_verifier.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;

class TrustTest : public DeskTest {
protected:
    void SetUp() override {
        ASSERT_NO_THROW(add_trust(tool, {.file = write("genesis.json", log.genesis_file())}));
    }
    Caught<void> update(const SmallLog& served) {
        const FakeNode node([&](const FakeRequest& request) {
            return answer_of(served, request.target);
        });
        return try_call([&] { return update_trust(tool, {.file = {}, .node = node.url()}); });
    }
    Caught<void> verify(const ledger::Receipt& receipt) {
        VerifyOptions options;
        options.files = {write("receipt.json", to_text(receipt))};
        return try_call([&] { return verify_files(tool, options); });
    }
    std::string pins() const {
        return read(path("config/tanji/trust/policies/" + log.genesis().ledger.hex() + ".txt"));
    }

    SmallLog log;
};

TEST_F(TrustTest, ReceiptsStayGoodWhenNodesAreReplaced) {
    const ledger::Receipt before = log.receipt(5);
    log.replace_node();
    const ledger::Receipt between = log.receipt(5);
    log.replace_node();
    const ledger::Receipt after = log.receipt(5);

    EXPECT_TRUE(verify(before));
    const auto unknown = verify(after);
    ASSERT_FALSE(unknown);
    EXPECT_THAT(unknown.error().message, HasSubstr("run tanji trust update"));

    const auto updated = update(log);
    ASSERT_TRUE(updated) << updated.error().message;
    for (const ledger::Receipt& receipt : {before, between, after}) {
        const auto verified = verify(receipt);
        EXPECT_TRUE(verified) << verified.error().message;
    }
    ledger::Receipt forged = after;
    forged.leaf.replace(forged.leaf.find("credit.retire"), 13, "credit.cancel");
    EXPECT_FALSE(verify(forged));
}

TEST_F(TrustTest, AGovernorWithANewKeyStillDecides) {
    log.replace_key();
    log.replace_node();
    const auto updated = update(log);
    ASSERT_TRUE(updated) << updated.error().message;
    EXPECT_TRUE(verify(log.receipt(5)));
}

TEST_F(TrustTest, AnAuditPinsWhatItFollowed) {
    log.replace_node();
    log.save(path("log"));
    AuditOptions options;
    options.source = path("log");
    options.jobs = 1;
    const auto audited = try_call([&] { return audit(tool, options); });
    ASSERT_TRUE(audited) << audited.error().message;
    EXPECT_TRUE(verify(log.receipt(5)));
    out.str("");
    ASSERT_NO_THROW(list_trust(tool));
    // Genesis; then a joint and a final membership with the new node as a learner, and both again
    // with it as a voter.
    EXPECT_THAT(out.str(), HasSubstr("0,9,10,11,12"));
}

TEST_F(TrustTest, AnAuditRefusesPinsThatItCannotRead) {
    log.save(path("log"));
    const std::string pin = "config/tanji/trust/" + log.genesis().ledger.hex() + ".json";
    std::string other = read(path(pin));
    other.replace(other.find("Small"), 5, "Other");
    write(pin, other);
    AuditOptions options;
    options.source = path("log");
    options.jobs = 1;
    const auto audited = try_call([&] { return audit(tool, options); });
    ASSERT_FALSE(audited);
    EXPECT_THAT(audited.error().message, HasSubstr("is damaged"));
}

TEST_F(TrustTest, ThePinsCanBeUsedAsAPolicyFile) {
    const ledger::Receipt before = log.receipt(5);
    log.replace_node();
    ASSERT_TRUE(update(log));
    tool.policy_file = write("policies.txt", pins());
    EXPECT_TRUE(verify(before));
    EXPECT_TRUE(verify(log.receipt(5)));
}

TEST_F(TrustTest, WrongPolicyErrorNamesTheSizes) {
    const ledger::Receipt before = log.receipt(5);
    log.replace_node();
    const ledger::MembershipHistory membership_history = log.membership_history();
    tool.policy_file = write("newest.txt", membership_history.policy(membership_history.newest()));
    EXPECT_TRUE(verify(log.receipt(5)));
    const auto verified = verify(before);
    ASSERT_FALSE(verified);
    EXPECT_EQ(verified.error().cause, Exit::unproven);
    EXPECT_THAT(
        verified.error().message,
        HasSubstr("this policy is valid from size 12 on, but the receipt has size 7")
    );
}

TEST_F(TrustTest, ANodeCannotInventAMembership) {
    SmallLog lying = log;
    lying.replace_node();
    ledger::Leaf& decision = lying.leaves[7];
    ASSERT_EQ(decision.type, "membership.decide");
    decision.signers.pop_back();  // one of two governors
    decision.signatures.pop_back();
    const auto updated = update(lying);
    ASSERT_FALSE(updated);
    EXPECT_EQ(updated.error().cause, Exit::unproven);
    EXPECT_THAT(updated.error().message, HasSubstr("1 of 2 governors signed, 2 are needed"));
    EXPECT_EQ(pins(), "");
}

TEST_F(TrustTest, AnotherHistoryChangesNoPin) {
    SmallLog other = log;
    log.replace_node();
    ASSERT_TRUE(update(log));
    const std::string pinned = pins();
    // The old node alone continues its log, beyond the size up to which its signature counts.
    for (int i = 0; i < 8; ++i) {
        ledger::Leaf refused = other.open_leaf("credit.retire", R"({"account":"bike"})", {"bike"});
        refused.applied = false;
        refused.code = "insufficient_credits";
        other.append(std::move(refused));
    }
    const auto updated = update(other);
    ASSERT_FALSE(updated);
    EXPECT_EQ(updated.error().cause, Exit::unproven);
    EXPECT_EQ(pins(), pinned);
}

TEST(NodeReply, AnyLeafIndexNeedsAProof) {
    EXPECT_TRUE(claims_leaf(parse_json(R"({"outcome":{},"leaf_index":9})").value()));
    EXPECT_FALSE(claims_leaf(parse_json(R"({"code":"forbidden"})").value()));
}

// The log passes every replay, but its first voter has not handed over.
TEST_F(TrustTest, UnconfirmedVotersCountNowhere) {
    log.replace_node();
    log.handovers.clear();
    log.save(path("log"));
    const FakeNode node([&](const FakeRequest& request) { return answer_of(log, request.target); });
    Remote remote({.nodes = node.url()});
    const FollowOptions unpinned{.warn_unpinned = [](const Message&) {}};
    const auto shown =
        follow_memberships(getter_of(remote), log.genesis(), pinned_by(log.genesis()), unpinned);
    std::filesystem::create_directories(path("dossier/proofs"));
    write("dossier/proofs/genesis.json", log.genesis_file());
    write("dossier/alliance.json", to_text(shown.proof));
    AuditOptions audited;
    MirrorOptions mirrored;
    audited.source = mirrored.source = path("log");
    mirrored.folder = path("site");
    const std::vector<std::function<void()>> readers = {
        [&] { update_trust(tool, {.node = node.url()}); },
        [&] { audit(tool, audited); },
        [&] { mirror(tool, mirrored); },
        [&] { trust_of_dossier(path("dossier")); },
    };
    for (const auto& reader : readers) {
        const auto done = try_call(reader);
        ASSERT_FALSE(done);
        EXPECT_THAT(done.error().message, HasSubstr("the new voters are unconfirmed"));
        EXPECT_EQ(pins(), "");
    }
    const ledger::MembershipHistory history = log.membership_history();
    const Hash digest = sha256(history.policy(history.newest()));
    update_trust(tool, {.node = node.url(), .confirmed_policy = digest.hex()});
    for (const auto& reader : readers) {
        EXPECT_NO_THROW(reader());
    }
    EXPECT_THROW(
        update_trust(tool, {.node = node.url(), .confirmed_policy = Hash().hex()}), Failure
    );
}

TEST_F(TrustTest, ANodeThatIsBehindChangesNoPin) {
    const SmallLog behind = log;
    log.replace_node();
    ASSERT_TRUE(update(log));
    const std::string pinned = pins();
    const auto updated = update(behind);
    EXPECT_TRUE(updated) << updated.error().message;
    EXPECT_EQ(pins(), pinned);
}

}  // namespace
}  // namespace tanji::tools
