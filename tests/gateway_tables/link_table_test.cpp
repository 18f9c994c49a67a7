#include "tests/gateway_tables/table_test.h"
#include "tools/gateway/links/card_links.h"
#include "tools/gateway/links/user_links.h"

namespace tanji::gateway {
namespace {

// The link `link`, in the table of either side.
class LinkTable : public TableTest {
public:
    LinkTable() {
        db.upgrade("links", link_schema());
        state_sql = "COALESCE(reason, '')";
    }

    // A link that may keep its cover covers the rides up to 100.
    void insert_at_provider(const std::string& reason) {
        db.run(
            "INSERT INTO links (id, peer, account, card, hint, terms, consent, since, reason, "
            "ended,"
            " covers_until) VALUES ('link', 'city', $1, 'card', '1234', '', '', 10, NULLIF($2, ''),"
            " IIF($2 = '', NULL, 200), IIF($2 IN ('provider', 'replaced'), 100, NULL))",
            {account, reason}
        );
    }
    void insert_at_operator(const std::string& reason) {
        db.run(
            "INSERT INTO user_links (id, peer, account, hint, terms, consent, since, reason, ended)"
            " VALUES ('link', 'metro', $1, '1234', '', '', 10, NULLIF($2, ''),"
            " IIF($2 = '', NULL, 200))",
            {account, reason}
        );
    }
    UserLink pending(const std::string& id, const std::string& hint = "1234") const {
        return {id, "metro", account, "card", hint, ""};
    }
    CardLink card_link() { return find_card_links(db, "WHERE id = 'link'", {}).at(0); }
    UserLink user_link() { return find_user_link(db, "WHERE id = 'link'", {}).value(); }

    // One ending for each reason, with the reasons that it replaces at both sides.
    std::vector<Transition> endings(const auto& store) {
        const std::map<std::string, std::vector<std::string>> replaced_by{
            {"provider", {""}},
            {"replaced", {""}},
            {"user", {"", "provider", "replaced", "lost", "account_unknown"}},
            {"renewed", {"", "provider", "replaced", "lost", "account_unknown"}},
            {"closed", {"", "provider", "replaced"}},
            {"lost", {"", "provider", "replaced"}},
            {"account_unknown", {"", "provider", "replaced"}},
            {"other", {"", "provider", "replaced"}},
        };
        std::vector<Transition> transitions;
        for (const auto& each : replaced_by) {
            const std::string reason = each.first;
            Transition ending{reason, [=, this] { store(db, "link", reason); }, {}};
            for (const std::string& before : each.second) {
                ending.changes[before] = reason;
            }
            transitions.push_back(std::move(ending));
        }
        return transitions;
    }

    std::string account = std::string(32, 'a');
};

TEST_F(LinkTable, AProvidersLinksMakeExactlyTheDeclaredTransitions) {
    std::vector<Transition> transitions = endings(&store_provider_ending);
    transitions.insert(
        transitions.end(),
        {{"end another", [&] { store_provider_ending(db, "another", "user"); }, {}},
         {"prepare", [&] { transact(prepare_provider_ending, "link", 50, std::nullopt); }, {}},
         {"erase", [&] { store_card_erasure(db, card_link(), 300); }, {}},
         {"end old covers", [&] { end_old_covers(db, 300); }, {}}}
    );
    expect_transitions(
        link_states(), "links", std::bind_front(&LinkTable::insert_at_provider, this), transitions
    );
}

TEST_F(LinkTable, AnOperatorsLinksMakeExactlyTheDeclaredTransitions) {
    const auto link_again = [&](const std::string& hint) {
        insert_user_link(db, pending("next", hint), "");
        accept_user_link(db, "next", 300);
        db.run("DELETE FROM user_links WHERE id = 'next'");
    };
    std::vector<Transition> transitions = endings(&store_operator_ending);
    transitions.insert(
        transitions.end(),
        {{"end another", [&] { store_operator_ending(db, "another", "user"); }, {}},
         {"insert again", [&] { insert_user_link(db, pending("link"), ""); }, {}},
         {"refuse", [&] { delete_refused_link(db, "link"); }, {}},
         {"link again",
          [&] { link_again("1234"); },
          {{"lost", "renewed"}, {"account_unknown", "renewed"}}},
         {"link another card", [&] { link_again("5678"); }, {}},
         {"erase", [&] { store_account_erasure(db, account, 300); }, {}}}
    );
    expect_transitions(
        link_states(),
        "user_links",
        std::bind_front(&LinkTable::insert_at_operator, this),
        transitions
    );
}

TEST_F(LinkTable, AWithdrawalEndsTheCoverButKeepsTheTimeOfTheEnding) {
    insert_at_provider("provider");
    EXPECT_TRUE(card_link().has_consent(100));
    EXPECT_FALSE(card_link().has_consent(101));
    EXPECT_FALSE(store_provider_ending(db, "link", "user").value().was_live);
    EXPECT_FALSE(card_link().has_consent(0));
    EXPECT_EQ(card_link().ended, 200);
}

TEST_F(LinkTable, AProvidersEndingWithoutCoverIsFinal) {
    insert_at_provider("");
    EXPECT_TRUE(store_provider_ending(db, "link", "provider").value().was_live);
    EXPECT_FALSE(store_provider_ending(db, "link", "user"));
}

TEST_F(LinkTable, AnErasureAppliesOnceAndMovesTheStart) {
    insert_at_provider("provider");
    EXPECT_FALSE(card_link().erased);
    EXPECT_EQ(store_card_erasure(db, card_link(), 100).size(), 1U);
    EXPECT_TRUE(store_card_erasure(db, card_link(), 100).empty());
    EXPECT_EQ(card_link().since, 101);
    EXPECT_FALSE(card_link().covers_until);
}

TEST_F(LinkTable, AnUnknownReasonIsKeptAsThePeerWroteIt) {
    insert_at_operator("");
    store_operator_ending(db, "link", "live");
    EXPECT_EQ(user_link().state, LinkState::other);
    EXPECT_EQ(user_link().reason, "live");
}

TEST_F(LinkTable, ARefusalDeletesALinkThatHasNotBegun) {
    insert_user_link(db, pending("link"), "");
    EXPECT_FALSE(user_link().since);
    delete_refused_link(db, "link");
    EXPECT_EQ(state_in("user_links"), "deleted");
}

}  // namespace
}  // namespace tanji::gateway
