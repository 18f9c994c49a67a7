#include "alliance_fixture.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/governance/proposals.h"
#include "ledger/state/store/schema.h"
#include "node/snapshot/alliance_history.h"
#include "tests/node/storage/storage_fixture.h"

#include <gmock/gmock.h>

// A node that knows genesis alone finds out who takes part today.
namespace tanji::node {
namespace {

using consensus::NodeId;
using test::ChangingAlliance;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using Numbers = std::vector<std::uint64_t>;

class AllianceFetchTest : public testing::Test {
protected:
    AllianceFetchTest() {
        replace(4);
        replace(3);
    }

    // The certificate after a replacement has three of the four voters before it: a hand-over.
    void replace(std::uint64_t node) {
        city_.replace(node);
        const Bytes key = ledger::schema::certificate(city_.view()->head().size);
        city_.store().write({{key, city_.certificate()}});
    }
    void hear(NodeId from, const ManifestReply& offer) { fetch_.offered(from, offer, now_); }
    void hear(NodeId from) { hear(from, city_.offer()); }
    // The questions since the last call, and whom they were for.
    std::vector<std::pair<NodeId, AllianceQuery>> questions() {
        std::vector<std::pair<NodeId, AllianceQuery>> found;
        for (const auto& [to, message] : std::exchange(sent_, {})) {
            if (const auto* query = std::get_if<AllianceQuery>(&message)) {
                found.emplace_back(to, *query);
            }
        }
        return found;
    }
    // Answers all questions honestly, except for what `change` does to an answer.
    void answer(const std::function<void(AllianceReply&)>& change = [](AllianceReply&) {}) {
        for (auto asked = questions(); !asked.empty(); asked = questions()) {
            for (const auto& [to, query] : asked) {
                AllianceReply page = alliance_page(*city_.view(), query);
                change(page);
                fetch_.received(to, page, now_);
                ++pages_;
            }
        }
    }
    void pass(TimeMs time) {
        now_ += time;
        fetch_.tick(now_);
    }

    ChangingAlliance city_;
    AllianceFetch fetch_{{
        .genesis = city_.view()->genesis(),
        .send = [this](NodeId to, PeerMessage m) { sent_.emplace_back(to, std::move(m)); },
        .peers = [] { return std::vector<NodeId>{1, 2, 5}; },
        .alarm = [this](
                     NodeId peer, std::string_view event, const std::string& message
                 ) { alarms_.push_back(fmt::format("{} {} {}", peer, event, message)); },
        .learned =
            [this](NodeId from, const AllianceHistory& chain, const ManifestReply&) {
                learned_from_ = from;
                voters_ = chain.membership_history().newest().membership.voters;
            },
    }};
    std::vector<std::pair<NodeId, PeerMessage>> sent_;
    std::vector<std::string> alarms_;
    NodeId learned_from_ = 0;
    Numbers voters_;
    int pages_ = 0;
    TimeMs now_ = 1'000'000;
};

TEST_F(AllianceFetchTest, TwoReplacedNodesAreFollowedFromGenesis) {
    hear(2);
    EXPECT_THAT(fetch_.waits_for(), HasSubstr("membership 9, asked of node 2"));
    answer();
    EXPECT_THAT(voters_, ElementsAre(1, 2, 5, 6));
    EXPECT_THAT(alarms_, IsEmpty());
    EXPECT_EQ(fetch_.waits_for(), "");
}

// Two of its four voters have left since, and could not vouch for the snapshot any more.
TEST_F(AllianceFetchTest, PresentVotersAreFollowedThoughTheSnapshotIsOlder) {
    const ManifestReply made = city_.offer();
    replace(1);
    replace(2);
    hear(5, city_.offer_now(made));
    answer();
    EXPECT_THAT(voters_, ElementsAre(5, 6, 7, 8));
    EXPECT_THAT(alarms_, IsEmpty());
}

TEST_F(AllianceFetchTest, NodesMayChangeBeforeACertificateCoversTheSnapshot) {
    const ManifestReply made = city_.offer();
    replace(1);
    hear(5, city_.offer_covered_now(made));
    answer();
    EXPECT_THAT(voters_, ElementsAre(2, 5, 6, 7));
    EXPECT_THAT(alarms_, IsEmpty());
}

// Somebody could leave out the newest decisions, so that keys count that were replaced.
TEST_F(AllianceFetchTest, VotersThatDidNotMakeTheNewestCertificateAreRefused) {
    const ManifestReply made = city_.offer();
    replace(1);
    replace(2);
    hear(5, city_.offer_now(made));
    const TreeSize size = ledger::decode_manifest(made.manifest)->size;
    answer([size](AllianceReply& page) {
        std::erase_if(page.leaves, [size](const ProvenLeaf& each) { return each.leaf >= size; });
    });
    EXPECT_EQ(learned_from_, 0U);
    EXPECT_THAT(alarms_, ElementsAre(HasSubstr("did not make its newest certificate")));
}

TEST_F(AllianceFetchTest, ANodeThatDoesNotAnswerIsPassedOver) {
    hear(2);
    EXPECT_EQ(questions().front().first, 2U);
    hear(5);
    pass(9'999);
    EXPECT_THAT(questions(), IsEmpty());
    pass(1);
    EXPECT_THAT(alarms_, ElementsAre(HasSubstr("2 alliance.no_answer")));
    answer();
    EXPECT_EQ(learned_from_, 5U);
}

// The node that offers first may not answer, and only a leader offers without a question.
TEST_F(AllianceFetchTest, TheOthersAreAskedForTheSameSnapshot) {
    hear(2);
    std::vector<NodeId> asked;
    for (const auto& [to, message] : sent_) {
        if (std::holds_alternative<ManifestQuery>(message)) {
            asked.push_back(to);
        }
    }
    EXPECT_THAT(asked, ElementsAre(1, 5));
}

TEST_F(AllianceFetchTest, WrongAndIncompleteAnswersAreRefused) {
    const auto refused = [&](NodeId from, const std::function<void(AllianceReply&)>& change) {
        alarms_.clear();
        hear(from);
        answer(change);
        EXPECT_EQ(learned_from_, 0U);
        pass(31'000);  // its offer no longer counts
        return alarms_.empty() ? "" : alarms_.front();
    };
    EXPECT_THAT(
        refused(11, [](AllianceReply& page) { page.leaves.erase(page.leaves.begin()); }),
        HasSubstr("without a decision")
    );
    EXPECT_THAT(
        refused(12, [](AllianceReply& page) { page.leaves.pop_back(); }),
        HasSubstr("the decisions lead to membership 8, not to 9")
    );
    EXPECT_THAT(
        refused(13, [](AllianceReply& page) { page.leaves[0].text[20] ^= 1; }),
        HasSubstr("is not in the certified tree")
    );
    EXPECT_THAT(
        refused(
            14, [](AllianceReply& page) { page.leaves.insert(page.leaves.begin(), page.leaves[0]); }
        ),
        HasSubstr("is not in the certified tree")
    );
    EXPECT_THAT(refused(15, [](AllianceReply& page) { page.next = 0; }), HasSubstr("has a gap"));
}

// Governors of today cannot be invented: the new voters have to certify the snapshot's tree.
TEST_F(AllianceFetchTest, ASnapshotWithoutTheirCertificateIsRefused) {
    ManifestReply offer = city_.offer();
    offer.note = offer.note.substr(0, offer.note.find("\n\n") + 2);
    hear(2, offer);
    answer();
    EXPECT_EQ(learned_from_, 0U);
    EXPECT_THAT(alarms_, ElementsAre(HasSubstr("no certificate covers its tree")));
}

TEST_F(AllianceFetchTest, DecisionsOfManyYearsNeedSeveralMessages) {
    for (std::uint64_t node = 5; node < 65; ++node) {
        replace(node);
    }
    hear(2);
    answer();
    EXPECT_THAT(voters_, ElementsAre(1, 2, 65, 66));
    EXPECT_GT(pages_, 1);
}

class AllianceFileTest : public AllianceFetchTest {
protected:
    Result<AllianceHistory> own_chain() {
        return alliance_history(*city_.view(), city_.view()->head().size, city_.view()->genesis());
    }

    test::TemporaryDirectory place_;
    std::string file_ = alliance_file(place_ / "");
};

TEST_F(AllianceFileTest, WhatWasLearnedIsVerifiedAgain) {
    const auto chain = own_chain();
    ASSERT_TRUE(chain) << chain.error().detail;
    EXPECT_EQ(read_alliance(file_, city_.ledger_id())->membership, 0U);
    ASSERT_TRUE(write_alliance(file_, city_.ledger_id(), *chain));
    auto kept = read_alliance(file_, city_.ledger_id());
    ASSERT_TRUE(kept) << kept.error().detail;
    EXPECT_EQ(kept->membership, 9U);
    const auto again = follow_alliance(*kept, city_.view()->genesis());
    ASSERT_TRUE(again);
    EXPECT_THAT(again->membership_history().newest().membership.voters, ElementsAre(1, 2, 5, 6));

    EXPECT_FALSE(read_alliance(file_, sha256("another ledger")));
    kept->decisions.erase(kept->decisions.begin());
    EXPECT_FALSE(follow_alliance(*kept, city_.view()->genesis()));
}

// Leaves about shops are left out, until one of them turns out to be needed.
TEST_F(AllianceFileTest, ADecisionAboutAShopNeedsTheShop) {
    const auto seal = [&](const std::string& type, const std::string& body, const std::string& by) {
        const auto done = city_.seal(ledger::test::Order{
            .type = type,
            .body = body,
            .signers = {by},
            .id = ledger::test::id_named(type + by),
            .records = {},
        });
        ASSERT_TRUE(done.outcome && done.outcome->applied()) << done.outcome->error->detail;
    };
    seal(
        "shop.enrol",
        R"({"shop":"kiosk","name":{"en":"Kiosk","zh":"小卖部"},"region":"440300","keys":[]})",
        "mall"
    );
    const std::size_t without = own_chain()->decisions().size();
    seal(
        "proposal.open",
        fmt::format(
            R"({{"action":{{"type":"member.suspend","v":1,"body":{{"member":"kiosk",)"
            R"("reason":"closed"}}}},"expires_at":{}}})",
            city_.now + ms_per_day
        ),
        "bike"
    );
    const auto proposal = ledger::test::id_named("proposal.openbike");
    for (const std::string governor : {"mall", "metro", "power"}) {
        seal(
            "proposal.vote",
            fmt::format(
                R"({{"proposal":"{}","digest":"{}","approve":true}})",
                proposal.hex(),
                find_proposal(*city_.view(), proposal)->digest.hex()
            ),
            governor
        );
    }
    ASSERT_TRUE(is_suspended(*city_.view(), "kiosk"));
    const auto chain = own_chain();
    ASSERT_TRUE(chain) << chain.error().detail;
    EXPECT_EQ(chain->decisions().size(), without + 5) << "the shop, the proposal and three votes";
}

}  // namespace
}  // namespace tanji::node
