// All members together sign another past. Every signature is valid, and so is every number.
#include "tests/tools/anchor_fixture.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/lib/audit/audit_past.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using ledger::AnchorKind;
using testing::HasSubstr;
using testing::Not;

class CollusionTest : public AnchoredTest {
protected:
    void SetUp() override {
        ASSERT_NO_THROW(add_trust(tool, {write("genesis.json", log.genesis_file())}));
        before_ = log.note();
        log.save(path("before"));
        // Bike's refused retirement had another reason, they say, and more happened since.
        log.leaves.back().code = "class_unknown";
        log.append_refused("insufficient_credits");
        log.cosigned_at += 86'400;
        log.save(path("now"));
        options.source = path("now");
        options.jobs = 1;
        options.anchors = trust_file();
    }

    // What the audit says about the changed log.
    std::string refusal() {
        const auto audited = try_call([&] { return audit(tool, options); });
        EXPECT_FALSE(audited);
        EXPECT_EQ(audited ? Exit::done : audited.error().cause, Exit::unproven);
        return audited ? std::string() : audited.error().message;
    }
    // Somebody who has only the genesis file reads the evidence.
    void expect_convincing(const std::string& message) {
        const std::size_t begin = message.find(path("state"));
        ASSERT_NE(begin, std::string::npos) << message;
        const std::string file = message.substr(begin, message.find(' ', begin) - begin);
        std::ostringstream shown;
        CliContext other{shown, err};
        other.policy_file = path("genesis.json");
        VerifyOptions evidence;
        evidence.files = {"evidence", file};
        const auto verified = try_call([&] { return verify_files(other, evidence); });
        ASSERT_TRUE(verified) << verified.error().message;
        EXPECT_THAT(shown.str(), HasSubstr("tanji.example/small/bike+"));
    }

    AuditOptions options;
    std::string before_;  // the checkpoint of the true history
};

class EveryKindOfAnchor : public CollusionTest, public testing::WithParamInterface<AnchorKind> {};

TEST_P(EveryKindOfAnchor, IsEnoughToFindIt) {
    const std::string file = keep("kept", anchor(GetParam(), before_));
    options.anchors_from = path("kept");
    const std::string said = refusal();
    EXPECT_THAT(said, HasSubstr("this is another history than before"));
    EXPECT_THAT(said, HasSubstr("the first anchor that does not fit is " + file));
    EXPECT_THAT(said, HasSubstr("existed before "));
    expect_convincing(said);
}

INSTANTIATE_TEST_SUITE_P(
    OfTheThree,
    EveryKindOfAnchor,
    testing::Values(AnchorKind::timestamp, AnchorKind::witness, AnchorKind::chain),
    [](const auto& kind) { return std::string(name_of(kind.param)); }
);

TEST_F(CollusionTest, TheFirstAnchorThatDoesNotFitIsNamed) {
    SmallLog early;
    early.leaves.resize(4);
    keep("kept", anchor(AnchorKind::witness, early.note()));
    const std::string first = keep("kept", anchor(AnchorKind::witness, before_));
    SmallLog later;
    later.append_refused("insufficient_credits");
    keep("kept", anchor(AnchorKind::timestamp, later.note()));
    options.anchors_from = path("kept");
    EXPECT_THAT(refusal(), HasSubstr("the first anchor that does not fit is " + first));
}

TEST_F(CollusionTest, ACopyOfTheOldLogNamesTheFirstLeaf) {
    options.compare = path("before");
    const std::string said = refusal();
    EXPECT_THAT(said, HasSubstr("leaf 6 is the first that differs"));
    expect_convincing(said);
}

TEST_F(CollusionTest, AnEarlierAuditIsEnoughToo) {
    options.source = path("before");
    ASSERT_NO_THROW(audit(tool, options));
    options.source = path("now");
    const std::string said = refusal();
    EXPECT_THAT(said, HasSubstr("the last audit saw 7 leaves"));
    expect_convincing(said);
}

// The rewritten nodes no longer have the old anchors, but the auditor's machine does.
TEST_F(CollusionTest, LastAuditSavedItsAnchors) {
    publish("before", anchor(AnchorKind::witness, before_));
    options.source = path("before");
    ASSERT_NO_THROW(audit(tool, options));
    EXPECT_THAT(out.str(), HasSubstr("anchors that fit this history: 1."));
    options.source = path("now");
    const std::string said = refusal();
    EXPECT_THAT(said, HasSubstr("the first anchor that does not fit is"));
    EXPECT_THAT(said, HasSubstr("says the witness witness.example/w1"));
}

TEST_F(CollusionTest, AnEndThatIsCutOffIsFound) {
    keep("kept", anchor(AnchorKind::timestamp, before_));
    SmallLog cut;
    cut.leaves.resize(5);
    cut.cosigned_at += 86'400;
    cut.save(path("now"));
    options.anchors_from = path("kept");
    EXPECT_THAT(refusal(), HasSubstr("the end of this log was cut off, it has only 5 leaves"));
}

// Nobody outside saw the true history, so there is nothing to compare with.
TEST_F(CollusionTest, IsUndetectableWithoutAnyTrace) {
    const auto audited = try_call([&] { return audit(tool, options); });
    ASSERT_TRUE(audited) << audited.error().message;
    EXPECT_THAT(out.str(), HasSubstr("no anchor: only the members vouch for this history"));
    VerifyOptions receipt;
    receipt.files = {write("receipt.json", to_text(log.receipt(6)))};
    out.str("");
    ASSERT_NO_THROW(verify_files(tool, receipt));
    EXPECT_THAT(out.str(), HasSubstr("no anchor: only the members vouch for this."));
}

TEST_F(CollusionTest, AServedAnchorWithoutQuorumCondemnsNobody) {
    publish("now", anchor(AnchorKind::timestamp, before_.substr(0, before_.rfind("— "))));
    EXPECT_NO_THROW(audit(tool, options));
    EXPECT_THAT(err.str(), HasSubstr("does not count: it has no quorum"));
}

TEST_F(CollusionTest, AKeptAnchorOfOneMemberCondemnsNobody) {
    keep("kept", anchor(AnchorKind::timestamp, before_.substr(0, before_.rfind("— "))));
    options.anchors_from = path("kept");
    EXPECT_NO_THROW(audit(tool, options));
    EXPECT_THAT(err.str(), HasSubstr("does not count: it has no quorum"));
}

TEST_F(CollusionTest, OtherVotersInTheRewrittenLogDoNotHideIt) {
    SmallLog first;
    log.replace_node();
    while (first.leaves.size() < log.leaves.size()) {
        first.append_refused("insufficient_credits");
    }
    keep("kept", anchor(AnchorKind::witness, first.note()));
    log.save(path("now"));
    options.anchors_from = path("kept");
    EXPECT_THAT(refusal(), HasSubstr("this is another history than before"));
}

TEST_F(CollusionTest, AnInventedAnchorHidesNoTrueOne) {
    const ledger::Anchor true_one = anchor(AnchorKind::witness, log.note());
    ledger::Anchor invented = true_one;
    invented.time = true_one.time + 1'000;
    publish("now", true_one);
    publish("now", invented);
    ASSERT_NO_THROW(audit(tool, options));
    EXPECT_THAT(out.str(), HasSubstr("says the witness witness.example/w1"));
    EXPECT_THAT(out.str(), HasSubstr("proves nothing"));

    log.save(path("without"));
    options.source = path("without");
    out.str("");
    ASSERT_NO_THROW(audit(tool, options));
    EXPECT_THAT(out.str(), HasSubstr("says the witness witness.example/w1")) << "remembered";
    EXPECT_THAT(out.str(), Not(HasSubstr("proves nothing")));
}

TEST_F(CollusionTest, AnAuditIsNotCompleteIfNoTimeStampIsValid) {
    const ledger::Anchor whole = anchor(AnchorKind::timestamp, log.note());
    ledger::Anchor damaged = whole;
    damaged.proof.back() ^= 1;
    publish("now", damaged);
    publish("now", anchor(AnchorKind::witness, log.note()));
    const auto audited = try_call([&] { return audit(tool, options); });
    ASSERT_FALSE(audited);
    EXPECT_EQ(audited.error().cause, Exit::unavailable);
    EXPECT_THAT(audited.error().message, HasSubstr("a time stamp that proves nothing"));
    EXPECT_THAT(out.str(), HasSubstr("audit: not complete"));

    publish("now", whole);
    EXPECT_NO_THROW(audit(tool, options));
}

TEST_F(CollusionTest, UselessAnchorsKeepNoTrueOneFromBeingRemembered) {
    const std::string note = log.note();
    keep("first", anchor(AnchorKind::witness, note.substr(0, note.rfind("— "))));
    options.anchors_from = path("first");
    ASSERT_NO_THROW(audit(tool, options));

    const ledger::Anchor true_one = anchor(AnchorKind::witness, note);
    ledger::Anchor long_named = true_one;
    long_named.source = std::string(250, 'a');
    keep("second", true_one);
    write("second/long.json", to_text(long_named));
    options.anchors_from = path("second");
    ASSERT_NO_THROW(audit(tool, options));
    EXPECT_THAT(err.str(), HasSubstr("too long"));
    const auto remembered = audits_folder(sha256(log.genesis_file())) / "anchors";
    EXPECT_TRUE(std::filesystem::exists(remembered / file_name(entry_of(true_one))));
}

TEST_F(CollusionTest, AnchorsOfOtherLogsProveNothing) {
    SmallLog stranger;
    std::string note = stranger.note();
    note.replace(note.find("tanji.example"), 5, "tanja");
    keep("kept", anchor(AnchorKind::timestamp, note));
    options.anchors_from = path("kept");
    EXPECT_NO_THROW(audit(tool, options));
    EXPECT_THAT(err.str(), HasSubstr("does not count"));
    EXPECT_THAT(out.str(), Not(HasSubstr("anchors that fit")));
}

}  // namespace
}  // namespace tanji::tools
