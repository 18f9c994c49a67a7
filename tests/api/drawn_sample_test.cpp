// The sample of a batch under rules 3: the verifier draws it, and the node says with which key.
#include "ledger/log/sample.h"
#include "tests/api/small_city.h"

namespace tanji::api {
namespace {

class DrawnSample : public City {
protected:
    DrawnSample() : City(3, 1) {}

    // The draw key that belongs to a signing key, as `tanji key draw` makes it.
    static std::string draw_key(const SigningKey& key) {
        return to_base64(ledger::draw_key_of(key).public_key().view());
    }
    void add_draw_key(const SigningKey& key) {
        const std::string body = R"({"member":"verico","key":")" + draw_key(key) + R"("})";
        const auto command = node_.command_by(node_.verifier(), "draw_key.add", id_of(++id_), body);
        const Response added = desk_.post("/v1/commands", command);
        EXPECT_EQ(added.status, 200) << added.body;
    }
    std::string sample_for(const std::string& token, const Batch& batch, std::string_view field) {
        const Response sample = get("/v1/activities/" + batch.id + "/sample", token);
        EXPECT_EQ(sample.status, 200) << sample.body;
        return at(sample, field);
    }

private:
    int id_ = 5'000;
};

TEST_F(DrawnSample, NamesTheDrawKeyThatTheVerifierHadWhenTheBatchCame) {
    const Batch first = first_batch();
    ASSERT_EQ(upload_lines(first).status, 201);
    EXPECT_EQ(sample_for(verifier_token_, first, "earlier"), "[]");
    EXPECT_EQ(sample_for(verifier_token_, first, "draw_key"), "") << "it had none";

    add_draw_key(node_.verifier());
    const Batch second = second_batch();
    ASSERT_EQ(upload_lines(second).status, 201);
    add_draw_key(alice_key_);
    const std::string own = '"' + draw_key(node_.verifier()) + '"';
    EXPECT_EQ(sample_for(verifier_token_, second, "draw_key"), own) << "the newer one is too late";
    EXPECT_EQ(sample_for(verifier_token_, first, "draw_key"), "") << "both are too late";
}

TEST_F(DrawnSample, NamesNoDrawKeyToOtherMembers) {
    add_draw_key(node_.verifier());
    const Batch batch = first_batch();
    ASSERT_EQ(upload_lines(batch).status, 201);
    EXPECT_NE(sample_for(verifier_token_, batch, "draw_key"), "");
    EXPECT_EQ(sample_for(token_, batch, "draw_key"), "") << "metro draws nothing";
}

// Rules 1 have no draw keys.
class CityUnderRules1 : public City {
protected:
    CityUnderRules1() : City(1) {}
};

TEST_F(CityUnderRules1, TheLogDrawsUnderEarlierRulesWithoutADrawKey) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    const Response sample = get("/v1/activities/" + id_of(10) + "/sample", verifier_token_);
    EXPECT_EQ(json(sample).find("draw_key"), nullptr);
    EXPECT_EQ(json(sample).find("earlier"), nullptr);
}

}  // namespace
}  // namespace tanji::api
