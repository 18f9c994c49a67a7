// The screens of a wallet: home, history with sources, orders, and proofs for a new phone.
#include "api/routes/batches.h"
#include "ledger/carbon/activities/batch_row.h"
#include "tests/api/small_alliance.h"

#include <gmock/gmock.h>

namespace tanji::api {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class Wallet : public SmallAlliance {
protected:
    Response home(const std::string& credential) {
        return get("/v1/accounts/" + alice + "/home", credential);
    }
    std::string grant_for(const SigningKey& key, std::string_view scopes) {
        return grant(key, alice, scopes);
    }
    Response reserve_cup() {
        const std::string body = R"({"account":")" + alice + R"(","offer":")" + coffee +
                                 R"(","quantity":1,"points":"50","hold_s":900,"instruction":null})";
        return send("redemption.reserve", body, {&alice_key_});
    }
    static std::string command_of(const Response& answer) {
        return *json(answer).find("command")->string();
    }
    // The kinds of the parts of a receipt that is valid.
    std::vector<std::string> proven_parts(const std::string& path, const std::string& credential) {
        const Response shown = get(path, credential);
        const auto receipt = ledger::read_receipt(shown.body);
        EXPECT_TRUE(receipt) << shown.body;
        const auto verdict = verify(*receipt);
        EXPECT_TRUE(verdict) << steps(verdict).front();
        std::vector<std::string> kinds;
        for (const ledger::ReceiptPart& part : receipt->parts) {
            kinds.emplace_back(name_of(part.kind));
        }
        return kinds;
    }
};

TEST_F(Wallet, HomeHasAllOfTheFirstScreen) {
    const std::string redemption = command_of(reserve_cup());
    const Response shown = home(grant_for(alice_key_, R"(account","records)"));
    ASSERT_EQ(shown.status, 200) << shown.body;
    EXPECT_EQ(at(shown, "points/0/title/zh"), R"("绿色积分")");
    EXPECT_EQ(at(shown, "points/0/available"), R"("215")");
    EXPECT_EQ(at(shown, "points/0/held"), R"("50")");
    EXPECT_EQ(at(shown, "points/0/next_available"), "null");
    EXPECT_EQ(at(shown, "points/0/next_expiring/points"), R"("215")");
    EXPECT_EQ(at(shown, "grams"), at(shown, "credits/0/held"));
    EXPECT_NE(at(shown, "credits/0/title/zh"), "");
    EXPECT_EQ(at(shown, "holds/0/redemption"), "\"" + redemption + "\"");
    EXPECT_EQ(at(shown, "holds/0/title/en"), R"("Coffee")");
    EXPECT_EQ(at(shown, "waiting"), "[]");
    EXPECT_EQ(at(shown, "waiting_more"), "false");
    EXPECT_EQ(at(shown, "warnings"), "[]");
    EXPECT_EQ(home(grant(bob_key_, bob, "account")).status, 403);
}

TEST_F(Wallet, HomeWarnsOfAFreezeAndOfAChangeOfKeys) {
    const SigningKey thief = key('1');
    apply(
        "account.rekey",
        R"({"account":")" + alice + R"(","add":[")" + to_base64(thief.public_key().view()) +
            R"("],"remove":[],"instruction":null})",
        {&alice_key_, &thief}
    );
    EXPECT_EQ(at(home(token_), "warnings"), "[]");
    apply(
        "account.rekey",
        R"({"account":")" + alice + R"(","add":[],"remove":[")" + alice_key_.id().hex() +
            R"("],"instruction":null})",
        {&thief}
    );
    apply("account.freeze", R"({"account":")" + alice + R"(","instruction":null})", {&alice_key_});
    const Response shown = home(token_);
    EXPECT_EQ(at(shown, "warnings/0/kind"), R"("frozen")");
    EXPECT_EQ(at(shown, "warnings/0/until"), "null");
    EXPECT_EQ(at(shown, "warnings/1/kind"), R"("removal")");
    EXPECT_NE(at(shown, "warnings/1/text/zh"), "");
    apply("account.object", R"({"account":")" + alice + R"("})", {&alice_key_});
    EXPECT_EQ(at(home(token_), "warnings/1"), "");
}

// A year is more than the 90 days that the account itself shows.
TEST_F(Wallet, HomeNamesTheNextDaysOfPoints) {
    publish_programme(2, 3);
    ASSERT_EQ(upload_lines(second_batch()).status, 201);
    ASSERT_EQ(attest(second_batch(), 22).status, 200);
    const Response shown = home(token_);
    EXPECT_EQ(at(shown, "points/0/pending"), R"("95")");
    EXPECT_EQ(at(shown, "points/0/next_available/points"), R"("95")");
    const std::string account = at(get("/v1/accounts/" + alice, token_), "points/0");
    EXPECT_EQ(at(shown, "points/0/next_available"), at(parse(account), "becoming_available/0"));
    EXPECT_EQ(at(shown, "points/0/next_expiring"), at(parse(account), "expiring/0"));
}

TEST_F(Wallet, RidesThatWaitForAVerifierAreShownUntilItHasSigned) {
    ASSERT_EQ(upload_lines(second_batch()).status, 201);
    const Response waiting = home(token_);
    EXPECT_EQ(at(waiting, "waiting/0/batch"), "\"" + id_of(11) + "\"");
    EXPECT_EQ(at(waiting, "waiting/0/provider"), R"("metro")");
    EXPECT_EQ(at(waiting, "waiting/0/records"), "1");  // her other one earns nothing
    EXPECT_EQ(at(waiting, "waiting/0/ug"), R"("95300000")");
    const auto day = local_day(yesterday, 480);
    EXPECT_EQ(at(waiting, "waiting/0/day"), "\"" + to_text(civil_from_day(day)) + "\"");
    EXPECT_EQ(at(waiting, "waiting/1"), "");
    // Which rides somebody took is more than what he has.
    EXPECT_EQ(at(home(grant_for(alice_key_, "account")), "waiting"), "null");

    ASSERT_EQ(attest(second_batch(), 22).status, 200);
    EXPECT_EQ(at(home(token_), "waiting"), "[]");
}

TEST_F(Wallet, RidesArePrunedWithoutHarm) {
    ASSERT_EQ(upload_lines(second_batch()).status, 201);
    node_.forget_blocks();
    const Response shown = home(token_);
    EXPECT_EQ(at(shown, "waiting"), "[]");
    EXPECT_EQ(at(shown, "waiting_more"), "true");
}

TEST_F(Wallet, BatchCacheEvictsLeastRecentlyUsed) {
    ASSERT_EQ(upload_lines(second_batch()).status, 201);
    const auto view = node_.local();
    const auto first = *CommandId::from_hex(id_of(10));
    const auto second = *CommandId::from_hex(id_of(11));
    BatchRides rides(11);  // each batch has two accounts and counts as six
    ASSERT_NE(rides.read(*view, first, *find_batch(*view, first), 480), nullptr);
    EXPECT_NE(rides.cached(first), nullptr);
    EXPECT_EQ(rides.cached(second), nullptr);
    ASSERT_NE(rides.read(*view, second, *find_batch(*view, second), 480), nullptr);
    EXPECT_EQ(rides.cached(first), nullptr);
    const auto found = rides.cached(second);
    ASSERT_NE(found, nullptr);
    EXPECT_EQ(find_rides(*found, *UserId::from_hex(alice))->records, 1U);
    EXPECT_EQ(find_rides(*found, *UserId::from_hex(std::string(32, 'c'))), nullptr);
}

TEST_F(Wallet, HistoryLinesNameTheirSource) {
    const std::string redemption = command_of(reserve_cup());
    const std::string retired = apply(
        "credit.retire",
        R"({"account":")" + alice + R"(","class":")" + std::string(bike_class) +
            R"(","amount":"9","purpose":"voluntary","beneficiary":"Test","commitment":null,)"
            R"("statement":"","inventory":null,"instruction":null})",
        {&alice_key_}
    );
    const std::string path = "/v1/accounts/" + alice + "/history";
    const std::string allowed = grant_for(alice_key_, "history");
    const Response shown = get(path + "?expand=source", allowed);
    ASSERT_EQ(count(shown), 4U) << shown.body;
    EXPECT_EQ(at(shown, "data/0/source/kind"), R"("certificate")");
    EXPECT_EQ(at(shown, "data/0/source/retirement"), "\"" + retired + "\"");
    EXPECT_EQ(at(shown, "data/0/source/title"), R"({"zh":"注销","en":"Retired"})");
    EXPECT_EQ(at(shown, "data/1/source/kind"), R"("offer")");
    EXPECT_EQ(at(shown, "data/1/source/redemption"), "\"" + redemption + "\"");
    EXPECT_EQ(at(shown, "data/1/source/title/zh"), R"("咖啡")");
    EXPECT_EQ(at(shown, "data/1/source/merchant"), R"("mall")");
    EXPECT_EQ(at(shown, "data/1/source/quantity"), "1");
    for (const std::string line : {"data/2/", "data/3/"}) {
        EXPECT_EQ(at(shown, line + "source/kind"), R"("ride")");
        EXPECT_EQ(at(shown, line + "source/batch"), "\"" + id_of(10) + "\"");
        EXPECT_EQ(at(shown, line + "source/provider"), R"("metro")");
        EXPECT_EQ(at(shown, line + "source/records"), "3");
        EXPECT_NE(at(shown, line + "source/title/en"), "");
    }
    EXPECT_EQ(at(get(path, allowed), "data/0/source"), "");
    EXPECT_EQ(get(path + "?expand=all", allowed).status, 400);
}

TEST_F(Wallet, AnExpiredReservationIsFoundAmongThoseThatEndedWithIt) {
    const std::string redemption = command_of(reserve_cup());
    ASSERT_EQ(reserve(33, 1, bob).status, 201);
    node_.pass(901'000);
    tick(1);
    const Response shown =
        get("/v1/accounts/" + alice + "/history?expand=source&type=redemption.expire", token_);
    ASSERT_EQ(count(shown), 1U) << shown.body;
    EXPECT_EQ(at(shown, "data/0/source/redemption"), "\"" + redemption + "\"");
}

TEST_F(Wallet, OrdersAreNewestFirstAndCanBeReadByDay) {
    const std::string first = command_of(reserve_cup());
    const std::string commitment(64, 'c');
    apply(
        "redemption.confirm",
        R"({"redemption":")" + first + R"(","points":"50","voucher":")" + commitment + "\"}",
        {&node_.mall()}
    );
    node_.pass(ms_per_day);
    const Day today = local_day(node_.now / 1'000, 480);
    const std::string next_day = to_text(civil_from_day(today));
    const std::string day_before = to_text(civil_from_day(today - 1));
    const std::string second = command_of(reserve_cup());
    const std::string path = "/v1/accounts/" + alice + "/orders";
    const Response all = get(path, grant_for(alice_key_, "account"));
    ASSERT_EQ(count(all), 2U) << all.body;
    EXPECT_EQ(at(all, "data/0/redemption"), "\"" + second + "\"");
    EXPECT_EQ(at(all, "data/0/state"), R"("reserved")");
    EXPECT_EQ(at(all, "data/0/title/en"), R"("Coffee")");
    EXPECT_EQ(at(all, "data/0/pickup"), "false");
    EXPECT_EQ(at(all, "data/0/voucher"), "null");
    EXPECT_EQ(at(all, "data/1/state"), R"("confirmed")");
    EXPECT_EQ(at(all, "data/1/voucher/commitment"), "\"" + commitment + "\"");
    EXPECT_EQ(at(all, "data/1/voucher/release"), R"("waiting")");
    node_.certify();
    EXPECT_EQ(at(get(path, token_), "data/1/voucher/release"), R"("released")");

    EXPECT_EQ(at(get(path + "?from=" + next_day, token_), "data/0"), at(all, "data/0"));
    EXPECT_EQ(count(get(path + "?from=" + next_day, token_)), 1U);
    EXPECT_EQ(
        at(get(path + "?to=" + day_before, token_), "data/0/redemption"), "\"" + first + "\""
    );
    EXPECT_EQ(count(get(path + "?from=" + day_before + "&to=" + next_day, token_)), 2U);
    EXPECT_EQ(get(path + "?from=yesterday", token_).status, 400);
    const Response page = get(path + "?limit=1", token_);
    const std::string cursor = *json(page).find("next")->string();
    EXPECT_EQ(
        at(get(path + "?limit=1&cursor=" + cursor, token_), "data/0/redemption"),
        "\"" + first + "\""
    );
    EXPECT_EQ(get(path, grant(bob_key_, bob, "account")).status, 403);
}

TEST_F(Wallet, OrderHasPickupMethodAndSealedCode) {
    // Version 2 of the bodies knows pickup secrets and sealed vouchers.
    const auto apply_2 = [&](std::string_view type, int n, const std::string& body, auto& signer) {
        std::string payload = node_.payload(type, id_of(n), body);
        payload.replace(payload.find(R"("v":1)"), 5, R"("v":2)");
        const SigningKey* key = &signer;
        const Response done =
            desk_.post("/v1/commands", ledger::sign_command(payload, std::span(&key, 1)));
        EXPECT_EQ(done.status, 200) << done.body;
    };
    apply_2(
        "offer.publish",
        40,
        R"({"offer":"mall.card","programme":"sz-green","stock":"10","pickup":true,)" + terms("50") +
            "}",
        node_.mall()
    );
    const auto secret = *ledger::PickupSecret::from_hex(std::string(20, '7'));
    const auto id = *CommandId::from_hex(id_of(41));
    apply_2(
        "redemption.reserve",
        41,
        R"({"account":")" + alice +
            R"(","offer":"mall.card","quantity":1,"points":"50","hold_s":900,"instruction":null,)"
            R"("pickup":")" +
            ledger::pickup_commitment(id, secret).hex() + R"(","box":")" +
            to_base64(alice_key_.public_key().view()) + "\"}",
        alice_key_
    );
    const std::string path = "/v1/accounts/" + alice + "/orders";
    EXPECT_EQ(at(get(path, token_), "data/0/pickup"), "true");
    apply_2(
        "redemption.confirm",
        42,
        R"({"redemption":")" + id.hex() + R"(","points":"50","pickup":")" + secret.hex() +
            R"(","voucher":")" + std::string(64, 'c') + R"(","sealed":"c2VhbGVk","invoice":null})",
        node_.mall()
    );
    const Response bought = get(path, token_);
    EXPECT_EQ(at(bought, "data/0/state"), R"("confirmed")");
    EXPECT_EQ(at(bought, "data/0/voucher/sealed"), R"("c2VhbGVk")");
    EXPECT_EQ(at(bought, "data/0/voucher/used_at"), "null");
}

TEST_F(Wallet, ANewPhoneGetsTheProofsOfEarlierLines) {
    const std::string redemption = command_of(reserve_cup());
    const SigningKey phone = key('1');
    apply(
        "account.rekey",
        R"({"account":")" + alice + R"(","add":[")" + to_base64(phone.public_key().view()) +
            R"("],"remove":[],"instruction":null})",
        {&alice_key_, &phone}
    );
    const std::string path = "/v1/commands/" + redemption + "/receipt";
    const std::string holder = grant_for(phone, "history");
    EXPECT_THAT(proven_parts(path, holder), ElementsAre("command", "line"));
    EXPECT_THAT(proven_parts(path, token_), ElementsAre("command", "line"));
    EXPECT_THAT(proven_parts(path, {}), IsEmpty());
    EXPECT_THAT(proven_parts(path, grant_for(phone, "account")), IsEmpty());
    EXPECT_THAT(proven_parts(path, grant(bob_key_, bob, "history")), IsEmpty());

    // The command that opened the account has a commitment to it.
    EXPECT_THAT(
        proven_parts("/v1/commands/" + id_of(1) + "/receipt", holder),
        ElementsAre("command", "opening")
    );
    // Points and grams of a batch.
    const std::string leaf = at(get("/v1/commands/" + id_of(20)), "leaf_index");
    EXPECT_THAT(
        proven_parts("/v1/leaves/" + leaf + "/receipt", holder),
        ElementsAre("line", "line", "allocation")
    );
    EXPECT_EQ(get("/v1/leaves/" + leaf + "/receipt", holder).body.find(bob), std::string::npos);

    node_.forget_blocks();
    EXPECT_THAT(proven_parts(path, holder), ElementsAre("line"));
}

}  // namespace
}  // namespace tanji::api
