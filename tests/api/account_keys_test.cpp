// What an account says about its keys while they change.
#include "tests/api/small_alliance.h"

namespace tanji::api {
namespace {

class AccountKeys : public SmallAlliance {
protected:
    static std::string keyid(const SigningKey& key) { return "\"" + key.id().hex() + "\""; }
    static std::string public_text(const SigningKey& key) {
        return "\"" + to_base64(key.public_key().view()) + "\"";
    }
    Response account() { return get(path_, token_); }

    const std::string path_ = "/v1/accounts/" + alice;
    const std::string named_ = R"({"account":")" + alice + "\",";
    const SigningKey phone_ = key('1');
};

TEST_F(AccountKeys, ARemovalIsUnderWayUntilItsTime) {
    const Response before = account();
    EXPECT_EQ(at(before, "state"), R"("open")");
    EXPECT_EQ(at(before, "keys/0/keyid"), keyid(alice_key_));
    EXPECT_EQ(at(before, "keys/0/until"), "null");
    EXPECT_EQ(at(before, "change"), "null");
    const std::string etag = *before.field("ETag");
    EXPECT_EQ(get(path_, token_, {{"if-none-match", etag}}).status, 304);

    const auto rekey = [&](const std::string& add, const std::string& remove) {
        apply(
            "account.rekey",
            named_ + R"("add":[)" + add + R"(],"remove":[)" + remove + R"(],"instruction":null})",
            {&alice_key_, &phone_}
        );
    };
    rekey(public_text(phone_), "");
    EXPECT_EQ(get(path_, token_, {{"if-none-match", etag}}).status, 200);
    EXPECT_EQ(at(account(), "keys/1/keyid"), keyid(phone_));
    rekey("", keyid(alice_key_));
    const std::string end = std::to_string(node_.now + 7 * ms_per_day);
    EXPECT_EQ(
        at(account(), "change"),
        R"({"kind":"removal","at":)" + end + R"(,"adds":[],"removes":[)" + keyid(alice_key_) + "]}"
    );
    EXPECT_EQ(at(account(), "keys/0/until"), end);
    node_.pass(8 * ms_per_day);
    tick(1);
    EXPECT_EQ(at(account(), "change"), "null");
    EXPECT_EQ(at(account(), "keys/0/keyid"), keyid(phone_));
    EXPECT_EQ(at(account(), "keys/1"), "");
}

TEST_F(AccountKeys, ADisputeAndAFreezeAreShownWithoutAnEnd) {
    apply("account.freeze", named_ + R"("instruction":null})", {&alice_key_});
    EXPECT_EQ(at(account(), "state"), R"("frozen")");
    EXPECT_EQ(at(account(), "frozen_until"), "null");
    apply(
        "account.recover",
        named_ + R"("keys":[)" + public_text(phone_) + R"(],"evidence":")" + std::string(64, 'e') +
            R"("})",
        {&node_.metro(), &phone_}
    );
    EXPECT_EQ(at(account(), "change/kind"), R"("recovery")");
    EXPECT_EQ(at(account(), "frozen_until"), at(account(), "change/at"));
    EXPECT_EQ(at(account(), "change/adds/0"), keyid(phone_));
    apply("account.object", R"({"account":")" + alice + "\"}", {&alice_key_});
    EXPECT_EQ(at(account(), "change/kind"), R"("disputed")");
    EXPECT_EQ(at(account(), "change/at"), "null");
    EXPECT_EQ(at(account(), "state"), R"("frozen")");
    EXPECT_EQ(at(account(), "keys/1/from"), "null");
    EXPECT_EQ(at(account(), "keys/0/until"), "null");
}

TEST_F(AccountKeys, ClosedAccountReportsClosingTime) {
    const std::string empty(32, 'd');
    apply(
        "account.open",
        R"({"account":")" + empty + R"(","kind":"user","keys":[)" + public_text(phone_) +
            R"(],"owner":null})",
        {&node_.metro(), &phone_}
    );
    apply(
        "account.close",
        R"({"account":")" + empty + R"(","forfeit":false,"instruction":null})",
        {&phone_}
    );
    const std::string path = "/v1/accounts/" + empty;
    const Response closing = get(path, token_);
    EXPECT_EQ(at(closing, "change/kind"), R"("closing")");
    EXPECT_EQ(at(closing, "closed_at"), at(closing, "change/at"));
    EXPECT_EQ(at(closing, "state"), R"("open")");
    node_.pass(8 * ms_per_day);
    tick(1);
    const Response closed = get(path, token_);
    EXPECT_EQ(at(closed, "state"), R"("closed")");
    EXPECT_EQ(at(closed, "closed_at"), at(closing, "closed_at"));
    EXPECT_EQ(at(closed, "change"), "null");
    EXPECT_EQ(at(closed, "keys"), "[]");
}

}  // namespace
}  // namespace tanji::api
