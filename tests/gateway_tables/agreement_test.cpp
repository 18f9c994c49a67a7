#include "tools/gateway/core/agreement.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::gateway {
namespace {

class NodeAgreement : public testing::Test {
public:
    // The nodes are "0", "1" and so on.
    Poll poll(const std::vector<Answer>& answers, std::size_t quorum = 2) {
        std::vector<std::string> urls;
        while (urls.size() < answers.size()) {
            urls.push_back(std::to_string(urls.size()));
        }
        asked = 0;
        const auto ask = [&](const std::string&) { return answers.at(asked++); };
        return poll_nodes(urls, quorum, ask);
    }
    static Answer reply(int status, std::string_view json) {
        return answer_from(status, json_of(json));
    }

    Answer truth = reply(200, R"({"state":"reserved"})");
    Answer lie = reply(200, R"({"state":"confirmed"})");
    Answer silence;
    std::size_t asked = 0;
};

TEST_F(NodeAgreement, NoNodeIsAskedAfterAQuorum) {
    EXPECT_THAT(poll({truth, truth, lie}).outvoted, testing::IsEmpty());
    EXPECT_EQ(asked, 2U);
}

TEST_F(NodeAgreement, OneLiarIsOutvoted) {
    for (const Answer& odd :
         {lie,
          silence,
          reply(200, "{}"),
          reply(404, R"({"code":"not_found"})"),
          reply(409, R"({"code":"id_reused"})")}) {
        for (const std::size_t liar : {0U, 1U}) {
            std::vector answers(3, truth);
            answers[liar] = odd;
            const Poll result = poll(answers);
            ASSERT_EQ(result.agreeing.size(), 2U);
            EXPECT_EQ(common_answer(result.agreeing).text, truth.text);
            EXPECT_THAT(result.outvoted, testing::ElementsAre(std::to_string(liar)));
        }
    }
}

TEST_F(NodeAgreement, FewerNodesThanAQuorumDecideNothing) {
    EXPECT_TRUE(poll({silence, truth, silence}).agreeing.empty());
    EXPECT_TRUE(poll({lie, lie, truth, truth}, 3).agreeing.empty());
}

TEST_F(NodeAgreement, EqualOutagesAreNoAgreement) {
    const Answer busy = reply(503, R"({"code":"no_leader"})");
    const Answer unauthorized = reply(401, R"({"code":"unauthorized"})");
    const Poll result = poll({busy, busy, unauthorized, unauthorized, truth});
    EXPECT_TRUE(result.agreeing.empty());
}

TEST_F(NodeAgreement, AProvenAnswerNeedsNoSecondNode) {
    truth.is_proven = true;
    const Poll result = poll({lie, truth, lie});
    EXPECT_EQ(result.agreeing.at(0).text, truth.text);
    EXPECT_THAT(result.outvoted, testing::ElementsAre("0"));
}

TEST_F(NodeAgreement, RefusalsMustHaveTheSameStatusCodeReasonAndIndex) {
    const Poll result = poll({
        reply(409, R"({"code":"a"})"),
        reply(422, R"({"code":"a"})"),
        reply(409, R"({"code":"b"})"),
        reply(409, R"({"code":"a","reason":"b"})"),
        reply(409, R"({"code":"a","index":1})"),
    });
    EXPECT_TRUE(result.agreeing.empty());
}

TEST_F(NodeAgreement, OneNodeAddsNothingToARefusal) {
    const Poll result = poll({
        reply(409, R"({"code":"late","detail":"hand over the goods","recorded":true})"),
        reply(409, R"({"code":"late","detail":"it has expired"})"),
    });
    ASSERT_FALSE(result.agreeing.empty());
    EXPECT_EQ(
        common_answer(result.agreeing).text, R"({"code":"late","detail":"late","detail_zh":"late"})"
    );
}

TEST_F(NodeAgreement, OnlyTheSelectedFieldsRemain) {
    const JsonValue offer = json_of(R"({"new":1,"price":2,"stock":{"held":3,"supplied":4}})");
    const std::vector<std::string_view> fields{"limit", "price", "stock.supplied"};
    EXPECT_EQ(
        to_canonical_text(select_fields(offer, fields)), R"({"price":2,"stock":{"supplied":4}})"
    );
}

}  // namespace
}  // namespace tanji::gateway
