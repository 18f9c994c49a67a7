#include "ledger/log/command.h"
#include "ledger/log/group.h"
#include "tools/dev/bench/requests.h"

#include <map>
#include <numeric>
#include <set>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

using testing::ElementsAre;
using testing::Pair;

std::vector<double> one_to(int max) {
    std::vector<double> numbers(static_cast<std::size_t>(max));
    std::iota(numbers.begin(), numbers.end(), 1.0);
    return numbers;
}

TEST(Percentiles, AreActualSamples) {
    auto thousand = one_to(1'000);
    std::ranges::reverse(thousand);
    const Percentiles took = percentiles_of(thousand);
    EXPECT_EQ(took.p50, 500);
    EXPECT_EQ(took.p90, 900);
    EXPECT_EQ(took.p99, 990);
    EXPECT_EQ(took.p999, 999);
    EXPECT_EQ(took.max, 1'000);
}

TEST(Percentiles, OfFewSamplesAreTheNextHigherSample) {
    auto three = one_to(3);
    EXPECT_EQ(percentiles_of(three).p50, 2);
    EXPECT_EQ(percentiles_of(three).p90, 3);
    auto one = one_to(1);
    EXPECT_EQ(percentiles_of(one).p50, 1);
    EXPECT_EQ(percentiles_of(one).p999, 1);
    std::vector<double> none;
    EXPECT_EQ(percentiles_of(none).max, 0);
}

TEST(VerifyRate, IsThatOfAGoodSignature) {
    const auto key = SigningKey::generate();
    const auto signature = key.sign("message");
    EXPECT_GT(verify_rate(key.public_key(), "message", signature, 0.02), 0);
    EXPECT_EQ(verify_rate(key.public_key(), "another", signature, 0.02), 0);
}

MixFixture small_world(const std::vector<Amount>& points) {
    MixFixture world;
    world.facts.ledger = sha256("genesis");
    world.offer = "shop.load-1";
    world.merchant = SigningKey::generate();
    for (const Amount each : points) {
        world.spenders.push_back(
            {.account = *UserId::from(random_bytes(UserId::length)),
             .key = SigningKey::generate(),
             .points = each}
        );
        world.points += each;
    }
    return world;
}

// Every command of the load and whether its signatures are valid.
struct Signed {
    ledger::Command command;
    ledger::Envelope envelope;
};

Signed read_request(const LoadRequest& request) {
    auto envelope = request.signature.empty()
                        ? ledger::read_envelope(request.body)
                        : ledger::detached_envelope(
                              "application/vnd.tanji.command+json", request.body, request.signature
                          );
    EXPECT_TRUE(envelope);
    auto command = ledger::read_command(envelope->payload);
    EXPECT_TRUE(command);
    return {std::move(*command), std::move(*envelope)};
}

bool is_signed_by(const Signed& each, const SigningKey& key) {
    const auto& signature = each.envelope.signatures.at(0);
    return signature.keyid == key.id() &&
           verify(key.public_key(), ledger::signed_bytes(each.envelope), signature.sig);
}

TEST(MixLoad, EachPairIsSignedByItsHolderAndTheMerchant) {
    const MixFixture world = small_world({2, 0, 1});
    const auto requests = try_call([&] { return sign_pairs(world, 3, 1); });
    ASSERT_TRUE(requests);
    ASSERT_EQ(requests->size(), 3U);
    std::map<std::string, int> spent;
    std::set<std::string> ids;
    for (const RequestPair& pair : *requests) {
        const Signed reserve = read_request(pair.reserve);
        const Signed confirm = read_request(pair.confirm);
        const std::string account = text_of(reserve.command.body, "account");
        const auto holder = std::ranges::find_if(world.spenders, [&](const Spender& spender) {
            return spender.account.hex() == account;
        });
        ASSERT_NE(holder, world.spenders.end());
        EXPECT_LE(++spent[account], holder->points);
        EXPECT_TRUE(is_signed_by(reserve, holder->key));
        EXPECT_TRUE(is_signed_by(confirm, world.merchant));
        EXPECT_EQ(reserve.command.type, "redemption.reserve");
        EXPECT_EQ(confirm.command.type, "redemption.confirm");
        EXPECT_EQ(text_of(confirm.command.body, "redemption"), reserve.command.id.hex());
        ids.insert({reserve.command.id.hex(), confirm.command.id.hex()});
        ids.insert(text_of(confirm.command.body, "voucher"));
    }
    EXPECT_EQ(ids.size(), 9U) << "no id and no voucher twice";
}

TEST(MixLoad, ManyCommandsInARequestAreLinesOfEnvelopes) {
    const auto requests = try_call([&] { return sign_pairs(small_world({5}), 5, 2); });
    ASSERT_TRUE(requests);
    ASSERT_EQ(requests->size(), 3U);
    EXPECT_EQ(requests->front().reserve.commands, 2U);
    EXPECT_EQ(requests->back().reserve.commands, 1U);
    EXPECT_EQ(std::ranges::count(requests->front().confirm.body, '\n'), 2);
    EXPECT_TRUE(requests->front().reserve.signature.empty());
}

Caught<Reply> reply_of(int status, const std::string& body) {
    return Reply{.status = status, .fields = {}, .body = body};
}

TEST(MixLoad, InGroupsTheCustodianAndTheMerchantSignOnceForEachRequest) {
    MixFixture world = small_world({5});
    world.custodian = SigningKey::generate();
    const auto requests = sign_pairs(world, 5, 3);
    ASSERT_EQ(requests.size(), 2U);
    const auto reservations = envelopes_of(ledger::read_group(requests[0].reserve.body).value());
    const auto confirmations = envelopes_of(ledger::read_group(requests[0].confirm.body).value());
    ASSERT_EQ(reservations.size(), 3U);
    EXPECT_EQ(reservations[2].signatures.at(0).keyid, world.custodian->id());
    EXPECT_EQ(confirmations.at(2).signatures.at(0).keyid, world.merchant.id());
    EXPECT_EQ(
        text_of(ledger::read_command(confirmations[2].payload)->body, "redemption"),
        ledger::read_command(reservations[2].payload)->id.hex()
    );
}

TEST(MixAnswers, EachCommandOfAGroupIsCountedByItsOwnOutcome) {
    const std::string applied = R"({"status":200,"body":{"outcome":"applied","certified":false}})";
    const std::string refused = R"({"status":409,"body":{"code":"insufficient_points"}})";
    const auto both = [](const std::string& first, const std::string& second) {
        return reply_of(200, R"({"answers":[)" + first + "," + second + "]}");
    };
    EXPECT_EQ(read_group_answers(both(applied, applied), 2, false).good, 2U);
    EXPECT_EQ(read_group_answers(both(applied, applied), 2, true).good, 0U);
    const Answers mixed = read_group_answers(both(applied, refused), 3, false);
    EXPECT_EQ(mixed.good, 1U);
    EXPECT_THAT(mixed.errors, ElementsAre(Pair("insufficient_points", 1), Pair("unanswered", 1)));
}

TEST(MixAnswers, OnlyWhatWasAppliedIsGood) {
    const std::string applied = R"({"outcome":"applied","certified":false})";
    EXPECT_EQ(read_answers(reply_of(201, applied), 1, false).good, 1U);
    const Answers waiting = read_answers(reply_of(201, applied), 1, true);
    EXPECT_EQ(waiting.good, 0U);
    EXPECT_THAT(waiting.errors, ElementsAre(Pair("not_certified", 1)));
    const std::string refused = R"({"code":"out_of_stock","detail":"none left"})";
    EXPECT_THAT(
        read_answers(reply_of(409, refused), 1, false).errors, ElementsAre(Pair("out_of_stock", 1))
    );
    EXPECT_THAT(
        read_answers(std::unexpected(make_error(Exit::unavailable, "gone")), 3, false).errors,
        ElementsAre(Pair("unavailable", 3))
    );
}

TEST(MixAnswers, EachLineIsCountedByItsOwnOutcome) {
    const std::string lines =
        R"({"line":1,"status":201,"body":{"outcome":"applied","certified":true}})"
        "\n"
        R"({"line":2,"status":409,"body":{"code":"insufficient_points"}})"
        "\n"
        R"({"line":3,"status":201,"body":{"outcome":"applied","certified":false}})"
        "\n";
    const Answers committed = read_answers(reply_of(200, lines), 3, false);
    EXPECT_EQ(committed.good, 2U);
    EXPECT_THAT(committed.errors, ElementsAre(Pair("insufficient_points", 1)));
    const Answers certified = read_answers(reply_of(200, lines), 4, true);
    EXPECT_EQ(certified.good, 1U);
    EXPECT_THAT(
        certified.errors,
        ElementsAre(Pair("insufficient_points", 1), Pair("not_certified", 1), Pair("unanswered", 1))
    );
}

TEST(ErrorCounts, OfConnectionsAreAddedUp) {
    ErrorCounts all{{"rate_limited", 1}};
    add(all, {{"rate_limited", 2}, {"unavailable", 1}});
    EXPECT_EQ(to_json(all), R"({"rate_limited":3,"unavailable":1})");
    EXPECT_EQ(to_json(ErrorCounts{}), "{}");
}

}  // namespace
}  // namespace tanji::tools
