// A node learns new voters by hand-over certificates, and keeps those.
#include "alliance_fixture.h"
#include "ledger/state/store/schema.h"
#include "node/replica/cosigner_set.h"
#include "node/snapshot/alliance_history.h"
#include "node/snapshot/handover_exchange.h"
#include "tests/node/storage/temporary_directory.h"

#include <gmock/gmock.h>

namespace tanji::node {
namespace {

class HandoverTest : public testing::Test {
protected:
    // The certificate after each replacement has three of the four voters before it.
    HandoverTest() {
        for (const std::uint64_t node : {4U, 3U, 2U}) {
            city_.replace(node);
            offers_.push_back(city_.offer());
            store(offers_.back().newest, true);
        }
    }
    void store(const std::string& note, bool is_kept) {
        const Bytes key = ledger::schema::certificate(ledger::checkpoint_in(note)->size);
        city_.store().write({{key, is_kept ? std::optional(note) : std::nullopt}});
    }
    // What a node with these settings and policies makes of the offer.
    std::string outcome(
        const ManifestReply& offer,
        const ledger::Confirmation& confirmation,
        const ledger::Pinned* pinned = nullptr
    ) {
        std::string said;
        std::optional<AllianceQuery> asked;
        const auto view = city_.view();
        AllianceFetch fetch({
            .genesis = view->genesis(),
            .send = [&](auto,
                        const PeerMessage& message) { asked = std::get<AllianceQuery>(message); },
            .peers = [] { return std::vector<consensus::NodeId>(); },
            .alarm = [&](auto, auto, const std::string& why) { said += why; },
            .learned = [&](auto, const auto&, const auto&) { said += "learned"; },
            .pinned = pinned,
            .confirmation = confirmation,
        });
        fetch.offered(1, offer, 1);
        while (const auto query = std::exchange(asked, std::nullopt)) {
            fetch.received(1, alliance_page(*view, *query), 1);
        }
        return said;
    }

    test::ChangingAlliance city_;
    std::vector<ManifestReply> offers_;
};

TEST_F(HandoverTest, OnlyAGapNeedsAPerson) {
    const ManifestReply& offer = offers_.back();
    EXPECT_EQ(outcome(offer, {}), "learned");
    store(offers_.front().newest, false);
    EXPECT_THAT(outcome(offer, {}), testing::HasSubstr("node.confirmed_policy"));
    const ledger::MembershipHistory history = city_.membership_history();
    EXPECT_EQ(outcome(offer, {sha256(history.policy(history.newest()))}), "learned");
}

TEST_F(HandoverTest, ACopiedFileCountsOnlyWithItsWholeProof) {
    const auto view = city_.view();
    const test::TemporaryDirectory folder;
    const std::string file = alliance_file(folder / "");
    const auto own = alliance_history(*view, alliance_proof(*view), view->genesis());
    ASSERT_TRUE(write_alliance(file, city_.ledger_id(), own.value()));
    const auto counts_after = [&](const auto& change) {
        StoredAlliance copy = read_alliance(file, city_.ledger_id()).value();
        change(copy);
        const auto history = follow_alliance(std::move(copy), view->genesis());
        return history.value().is_endorsed(ledger::genesis_memberships(view->genesis()), {});
    };
    EXPECT_TRUE(counts_after([](StoredAlliance&) {}));
    EXPECT_FALSE(counts_after([](StoredAlliance& copy) { copy.proof.handovers.clear(); }));
    EXPECT_FALSE(counts_after([](StoredAlliance& copy) { copy.proof.note.clear(); }));
    EXPECT_FALSE(counts_after([](StoredAlliance& copy) { copy.decisions[0].path[0] = {}; }));
    EXPECT_FALSE(counts_after([](StoredAlliance& copy) { copy.decisions.resize(1); }));
}

TEST_F(HandoverTest, RetiredVotersTeachANodeNothing) {
    const ledger::Pinned applied = cosigner_set_of(city_.membership_history()).pinned;
    EXPECT_THAT(outcome(offers_.front(), {}, &applied), testing::HasSubstr("newer voters"));
}

TEST_F(HandoverTest, ANodeFetchesOnlyValidCertificatesThatItLacks) {
    AllianceReply page = handover_page(*city_.view(), 0);
    ASSERT_EQ(page.leaves.size(), 3U);
    EXPECT_FALSE(HandoverSearch().due(*city_.view(), 1, 1));
    EXPECT_TRUE(missing_handovers(*city_.view(), page).empty());

    const std::string& lost = offers_.front().newest;
    store(lost, false);
    EXPECT_EQ(HandoverSearch().due(*city_.view(), 1, 1).value().from, page.leaves[0].leaf);
    ledger::HandoverProof padded = handover_in(page.leaves[0]);
    padded.proof += "— stranger AAAAAAAA\n";
    for (const std::string& useless : {page.leaves[1].text, std::string("{")}) {
        page.leaves[0].text = useless;
        EXPECT_TRUE(missing_handovers(*city_.view(), page).empty());
    }
    page.leaves[0].text = to_text(padded);
    const ledger::Changes rows = missing_handovers(*city_.view(), page);
    ASSERT_EQ(rows.size(), 1U);
    EXPECT_EQ(rows.begin()->second, lost);
}

}  // namespace
}  // namespace tanji::node
