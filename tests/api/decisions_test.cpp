// Proposals, and how a client follows the alliance.
#include "ledger/verify/audit/replay_governance.h"
#include "tests/api/listener.h"
#include "tests/api/small_alliance.h"

namespace tanji::api {
namespace {

class Decisions : public SmallAlliance {
protected:
    Decisions() {
        admit("bank", bank_);
        admit("tram", tram_);
    }

    std::string open(const std::string& action, const SigningKey& key) {
        node_.pass(1'000);
        return apply(
            "proposal.open",
            R"({"action":)" + action + R"(,"expires_at":)" +
                std::to_string(node_.now + ms_per_day) + "}",
            {&key}
        );
    }
    void vote(const std::string& proposal, bool approve, const SigningKey& key) {
        const std::string digest = at(get("/v1/proposals/" + proposal), "digest");
        apply(
            "proposal.vote",
            R"({"proposal":")" + proposal + R"(","digest":)" + digest + R"(,"approve":)" +
                (approve ? "true}" : "false}"),
            {&key}
        );
    }

    const std::string suspend_ =
        R"({"body":{"member":"mall","reason":"audit"},"type":"member.suspend","v":1})";
};

TEST_F(Decisions, ProposalListsMissingVotes) {
    const std::string id = open(suspend_, bank_);
    const Response opened = get("/v1/proposals/" + id);
    EXPECT_EQ(at(opened, "state"), R"("open")");
    EXPECT_EQ(at(opened, "opener"), R"("bank")");
    EXPECT_EQ(at(opened, "action"), suspend_);
    EXPECT_EQ(at(opened, "votes"), R"([{"member":"bank","approve":true,"governs":true}])");
    EXPECT_EQ(at(opened, "needed"), "3");
    EXPECT_EQ(at(opened, "missing"), R"(["metro","tram"])");
    vote(id, true, node_.metro());
    EXPECT_EQ(at(get("/v1/proposals/" + id), "missing"), R"(["tram"])");
    vote(id, true, tram_);
    const Response closed = get("/v1/proposals/" + id);
    EXPECT_EQ(at(closed, "state"), R"("executed")");
    EXPECT_EQ(at(closed, "needed"), "null");
    EXPECT_EQ(at(closed, "missing"), "[]");
    EXPECT_EQ(at(closed, "code"), "null");
    EXPECT_EQ(at(get("/v1/members/mall"), "status"), R"("suspended")");
    EXPECT_EQ(get("/v1/proposals/" + id_of(1)).status, 404);
    EXPECT_EQ(get("/v1/proposals/nonsense").status, 404);
}

TEST_F(Decisions, AnOperatorSeesWhatWaitsForTheVoteOfHisMember) {
    const std::string id = open(suspend_, bank_);
    const Listener admin(node_, {.admin = true});
    Client client = client_of(admin.url());
    EXPECT_TRUE(client.get("/admin/proposals")->body.contains(R"({"data":[{"id":")" + id));
    vote(id, false, node_.metro());
    EXPECT_EQ(client.get("/admin/proposals")->body, R"({"data":[]})");
}

class DecisionsUnderRules2 : public SmallAlliance {
protected:
    DecisionsUnderRules2() : SmallAlliance(2) { admit("bank", bank_); }
};

TEST_F(DecisionsUnderRules2, ShowsWhoWantsTheNextRules) {
    apply("rules.activate", R"({"rules":3,"block":900000})", {&bank_});
    EXPECT_EQ(at(get("/v1/ledger"), "rules_votes/votes"), R"([{"member":"bank","block":900000}])");
    EXPECT_EQ(at(get("/v1/ledger"), "next_rules"), "null");
}

TEST_F(Decisions, AProposalHasAPathForItsVotes) {
    const std::string id = id_of(80);
    const std::string expires = std::to_string(node_.now + ms_per_day);
    const std::string body = R"({"action":)" + suspend_ + R"(,"expires_at":)" + expires + "}";
    const Response opened =
        desk_.post("/v1/proposals", node_.command_by(bank_, "proposal.open", id, body));
    EXPECT_EQ(opened.status, 201) << opened.body;
    EXPECT_EQ(*opened.field("Location"), "/v1/proposals/" + id);
    const std::string vote = R"({"proposal":")" + id + R"(","digest":)" +
                             at(get("/v1/commands/" + id), "digest") + R"(,"approve":true})";
    const auto envelope = node_.command_by(tram_, "proposal.vote", id_of(81), vote);
    EXPECT_EQ(
        at(desk_.post("/v1/proposals/" + id_of(1) + "/vote", envelope), "code"),
        R"("path_mismatch")"
    );
    EXPECT_EQ(desk_.post("/v1/proposals/" + id + "/vote", envelope).status, 200);
    EXPECT_EQ(at(get("/v1/proposals/" + id), "missing"), R"(["metro"])");
}

TEST_F(Decisions, OpenProposalsComeFirst) {
    const std::string rejected = open(suspend_, bank_);
    const std::string first = open(suspend_, bank_);
    const std::string second = open(suspend_, tram_);
    const std::string withdrawn = open(suspend_, tram_);
    vote(rejected, false, tram_);
    apply("proposal.withdraw", R"({"proposal":")" + withdrawn + R"("})", {&tram_});
    const std::string order = first + " " + second + " " + withdrawn + " " + rejected;
    const Response all = get("/v1/proposals");
    EXPECT_EQ(names(all, "id"), order);
    EXPECT_EQ(names(all, "state"), "open open withdrawn rejected");
    EXPECT_EQ(names(get("/v1/proposals?state=open"), "id"), first + " " + second);
    EXPECT_EQ(names(get("/v1/proposals?state=rejected"), "id"), rejected);
    EXPECT_EQ(get("/v1/proposals?state=lost").status, 400);
    std::string paged;
    std::string cursor;
    for (int pages = 0; pages < 5; ++pages) {
        const Response page = get("/v1/proposals?limit=1" + cursor);
        paged += (paged.empty() || names(page, "id").empty() ? "" : " ") + names(page, "id");
        const JsonValue read = json(page);
        if (read.find("next")->string() == nullptr) {
            break;
        }
        cursor = "&cursor=" + *read.find("next")->string();
    }
    EXPECT_EQ(paged, order);
}

// The test of the list is that nothing is missing: every decision follows from those before it.
TEST_F(Decisions, AreAllThatAClientNeedsToFollowTheAlliance) {
    make_mall_acquirer();
    enrol("tea");
    const std::string forgotten = open(suspend_, bank_);
    node_.pass(2 * ms_per_day);
    tick(1);
    ASSERT_EQ(at(get("/v1/proposals/" + forgotten), "state"), R"("expired")");
    const std::string id = open(suspend_, bank_);
    vote(id, true, node_.metro());
    vote(id, true, tram_);

    const auto view = node_.local();
    ledger::GovernanceReplay replay(view->genesis());
    std::string types;
    std::string about_shops;
    std::string cursor;
    do {
        const JsonValue page = json(get("/v1/decisions?limit=3" + cursor));
        for (const JsonValue& each : *page.find("data")->array()) {
            const auto index = static_cast<LeafIndex>(*each.find("leaf_index")->integer());
            const auto leaf = ledger::read_leaf(*view->leaf_text(index));
            ASSERT_TRUE(leaf);
            types += leaf->type + " ";
            about_shops += at(each, "shop") == "true" ? leaf->type : "";
            if (index > 0) {
                ASSERT_TRUE(ledger::GovernanceReplay::concerns(*leaf)) << leaf->type;
                const auto fed = replay.feed(*leaf, index);
                ASSERT_TRUE(fed) << leaf->type << ": " << fed.error().detail;
            }
        }
        const std::string* next = page.find("next")->string();
        cursor = next != nullptr ? "&cursor=" + *next : "";
    } while (!cursor.empty());
    EXPECT_EQ(
        types,
        "ledger.genesis factors.publish methodology.publish programme.publish "
        "member.admit member.admit role.grant shop.enrol proposal.open proposal.expire "
        "proposal.open proposal.vote proposal.vote "
    );
    EXPECT_EQ(about_shops, "shop.enrol");
    EXPECT_TRUE(ledger::find_member(replay.state(), "mall")->suspended);
    EXPECT_EQ(
        names(get("/v1/decisions?from=" + at(get("/v1/proposals/" + id), "leaf_index")), "type"),
        "proposal.vote"
    );
}

TEST_F(Decisions, EventKeysAndTermsAreShown) {
    EXPECT_EQ(at(get("/v1/event-keys"), "data"), "[]");
    const std::string digest(64, 'a');
    apply("event_key.add", R"({"year":2027,"from":null,"digest":")" + digest + R"("})", governors_);
    const std::string from = std::to_string(node_.now / 1000 + 60);
    apply(
        "event_key.add",
        R"({"year":2027,"from":)" + from + R"(,"digest":")" + std::string(64, 'b') + R"("})",
        governors_
    );
    const Response keys = get("/v1/event-keys");
    EXPECT_EQ(at(keys, "data/0"), R"({"year":2027,"from":null,"digest":")" + digest + R"("})");
    EXPECT_EQ(at(keys, "data/1/from"), from);

    EXPECT_EQ(at(get("/v1/schemes"), "data/0/recovery_days"), "7");
    apply(
        "scheme.publish",
        R"({"scheme":"sz-ph","title":{"en":"Scheme","zh":"机制"},"authority":"example",)"
        R"("issues":"credits","accepts":["verified"],"reserve_ppm":30000,"correction_days":30,)"
        R"("obligation_days":1,"registrar":"metro","recovery_days":10})",
        governors_
    );
    EXPECT_EQ(at(get("/v1/schemes"), "data/0/recovery_days"), "10");
}

using LedgerRulesVersion = MallUnderRules1;

TEST_F(LedgerRulesVersion, ADecidedStepIsShownUntilItsBlock) {
    EXPECT_EQ(at(get("/v1/ledger"), "rules"), "1");
    EXPECT_EQ(at(get("/v1/ledger"), "next_rules"), "null");
    EXPECT_EQ(at(get("/v1/ledger"), "rules_votes"), "null");
    const std::string block = std::to_string(node_.local()->head().block + 3);
    const Response decided = desk_.post(
        "/v1/commands",
        node_.command("rules.activate", id_of(80), R"({"rules":2,"block":)" + block + "}")
    );
    ASSERT_EQ(decided.status, 200) << decided.body;
    EXPECT_EQ(at(get("/v1/ledger"), "next_rules"), R"({"rules":2,"block":)" + block + "}");
    EXPECT_EQ(at(get("/v1/ledger"), "rules"), "1");
    tick(1);
    EXPECT_EQ(at(get("/v1/ledger"), "rules"), "2");
    EXPECT_EQ(at(get("/v1/ledger"), "next_rules"), "null");
}

}  // namespace
}  // namespace tanji::api
