// An auditor sees in the public leaves that no verifier chose its sample.
#include "ledger/log/sample.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/verify/audit/replay.h"
#include "tests/ledger/script.h"

#include <gmock/gmock.h>

namespace tanji::ledger::test {
namespace {

using testing::HasSubstr;

// The parameter is the version of the rules.
class DrawnSample : public testing::TestWithParam<std::uint64_t> {
protected:
    DrawnSample() {
        script.line("use city.world");
        script.given("szmetro submit B1 ride G1 u1 8570 m, G2 u2 2000 m");
        script.line("later 2 days");
        script.given("verico attest B1 accept_except 1 draw=verico");
    }

    // Replays all leaves after `change` has changed the payload of the verdict.
    Status replay(const std::function<void(std::string& payload)>& change) {
        const auto view = script.world().view();
        Replay replay(view->genesis());
        for (LeafIndex index = 0; index < view->head().size; ++index) {
            Leaf leaf = *read_leaf(*view->leaf_text(index));
            if (leaf.type == "activity.attest") {
                change(leaf.payload);
            }
            if (auto fed = replay.feed(leaf); !fed) {
                return fed;
            }
        }
        return {};
    }

    Script script = Script(GetParam());
};

TEST_P(DrawnSample, IsAcceptedByAnAudit) {
    script.world().expect_audit_agrees();
    EXPECT_TRUE(replay([](std::string&) {}));
}

TEST_P(DrawnSample, OfAnotherKeyIsFoundByAnAudit) {
    const Status replayed = replay([](std::string& payload) {
        const VrfProof other = draw_key_named("szmetro").prove("another batch");
        payload.replace(payload.find(R"("draw":")") + 8, 2 * VrfProof::length, other.hex());
    });
    ASSERT_FALSE(replayed);
    EXPECT_THAT(replayed.error().detail, HasSubstr("not drawn with the verifier's key"));
}

TEST_P(DrawnSample, CannotLeaveOutTheProof) {
    const Status replayed = replay([](std::string& payload) {
        payload.replace(payload.find(R"("draw":")") + 7, 2 * VrfProof::length + 2, "null");
    });
    ASSERT_FALSE(replayed);
    EXPECT_THAT(replayed.error().detail, HasSubstr("not drawn with the verifier's key"));
}

TEST_P(DrawnSample, CannotBeAvoidedWithAnOlderVerdict) {
    const Status replayed = replay([](std::string& payload) {
        payload.replace(payload.find(R"("v":)"), 5, R"("v":1)");
    });
    ASSERT_FALSE(replayed);
    EXPECT_THAT(replayed.error().detail, HasSubstr("version 1, which its batch does not allow"));
}

INSTANTIATE_TEST_SUITE_P(Rules, DrawnSample, testing::Values(3U, 4U));

}  // namespace
}  // namespace tanji::ledger::test
