// Version 3 of an attestation: the ledger computes the sample that version 2 had to list.
#include "ledger/carbon/activities/batch_sample.h"
#include "ledger/log/sample.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/ledger/script.h"

#include <map>
#include <random>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

namespace tanji::ledger::test {
namespace {

using RecordSet = std::set<std::uint32_t>;

std::string json_ranges_of(const RecordSet& records) {
    std::vector<std::array<std::uint32_t, 2>> ranges;
    for (const std::uint32_t record : records) {
        if (!ranges.empty() && ranges.back()[1] + 1 == record) {
            ranges.back()[1] = record;
        } else {
            ranges.push_back({record, record});
        }
    }
    return fmt::format("{}", ranges);
}

// A ledger under rules 4 in which verico attests batches of rides.
struct SampledCity {
    SampledCity() { script.line("use city.world"); }

    void submit(const std::string& batch, const std::string& rides) {
        script.given(fmt::format("szmetro submit {} ride {}", batch, rides));
        script.line("later 2 days");
    }

    Bytes text_of_draw(const std::string& batch) {
        const auto sample = find_batch_sample(*script.world().view(), id_named(batch));
        return draw_text(script.world().ledger_id(), id_named(batch), sample->records_root);
    }

    std::vector<std::uint32_t> draws(const std::string& batch) {
        const VrfKey key = draw_key_named("verico");
        const Bytes text = text_of_draw(batch);
        std::vector<Amount> micrograms;
        const StoredResults results = find_results(*script.world().view(), id_named(batch));
        micrograms.reserve(results.records.size());
        for (const StoredResult& result : results.records) {
            micrograms.push_back(result.micrograms);
        }
        const auto output = check_vrf(key.public_key(), text, key.prove(text));
        return draw_grams(draw_seed(*output), micrograms, 182);
    }

    // Version 2 if there is a list of checked records.
    Order verdict(
        const std::string& batch,
        std::string_view verdict,
        const RecordSet& wrong,
        const std::optional<RecordSet>& looked = {},
        std::string_view method = "sample"
    ) {
        Order order;
        order.type = "activity.attest";
        order.version = looked ? 2 : 3;
        order.id = id_named("verdict on " + batch);
        order.signers = {"verico"};
        order.body = fmt::format(
            R"({{"batch":"{}","verdict":"{}","except":{},{},"draw":"{}","level":"limited",)"
            R"("statement":"for tests","report":"{}"}})",
            id_named(batch).hex(),
            verdict,
            json_ranges_of(wrong),
            looked ? R"("looked":)" + json_ranges_of(*looked)
                   : fmt::format(R"("method":"{}")", method),
            draw_key_named("verico").prove(text_of_draw(batch)).hex(),
            hash_named("report").hex()
        );
        return order;
    }

    std::string code_of(const Order& order) {
        const auto outcome = script.world().seal(order).outcome;
        return outcome->applied() ? "ok" : std::string(name_of(outcome->error->code));
    }

    // What a node says before it lets the command into a block.
    Status admit(const Order& order) {
        World& world = script.world();
        TRY_ASSIGN(const auto parsed, parse_command(world.sign(order), world.ledger_id(), 4));
        return world.ledger().check_guards(*parsed, world.now);
    }

    Script script = Script(4);
};

// What a verifier checks by the table in docs/rules.md: one stage after the other, until the wrong
// draws allow an acceptance, the plan cannot accept any more, or no record is left.
RecordSet checked_by_the_manual(const std::vector<std::uint32_t>& draws, const RecordSet& wrong) {
    RecordSet checked;
    for (const auto& [count, allowed] : {std::pair(73, 0), std::pair(98, 1), std::pair(182, 2)}) {
        checked.insert(draws.begin(), draws.begin() + count);
        const auto hits = [&](int first) {
            return std::count_if(draws.begin(), draws.begin() + first, [&](std::uint32_t record) {
                return wrong.contains(record);
            });
        };
        if (hits(count) <= allowed || hits(count) > 2) {
            break;
        }
    }
    return checked;
}

TEST(AttestationMethod, SampleIsAcceptedExactlyWhenVersion2WithTheDrawnListIs) {
    SampledCity listed;
    SampledCity computed;
    std::mt19937 random(54);
    std::map<std::string, int> codes;
    for (int round = 0; round < 60; ++round) {
        const std::string batch = fmt::format("B{}", round);
        const auto count = static_cast<std::uint32_t>(round % 4 == 0 ? 5 + random() % 20 : 120);
        std::vector<std::string> rides;
        rides.reserve(count);
        for (std::uint32_t i = 0; i < count; ++i) {
            rides.push_back(fmt::format("G{}x{} u1 {} m", round, i, 500 + random() % 20'000));
        }
        RecordSet wrong;
        for (auto left = random() % 5; left > 0; --left) {
            wrong.insert(static_cast<std::uint32_t>(random() % count));
        }
        for (SampledCity* city : {&listed, &computed}) {
            city->submit(batch, fmt::format("{}", fmt::join(rides, ", ")));
        }
        const std::string_view word = wrong.empty() ? "accept" : "accept_except";
        const RecordSet checked = checked_by_the_manual(listed.draws(batch), wrong);
        const std::string code = listed.code_of(listed.verdict(batch, word, wrong, checked));
        ASSERT_EQ(computed.code_of(computed.verdict(batch, word, wrong)), code) << batch;
        ASSERT_EQ(computed.script.held("u1"), listed.script.held("u1"));
        ++codes[code + (wrong.empty() ? "" : " with wrong records")];
    }
    EXPECT_EQ(codes.size(), 3U);
    EXPECT_GT(codes["ok with wrong records"], 10);
    EXPECT_GT(codes["too_many_wrong with wrong records"], 5);
}

TEST(AttestationMethod, IsStoredAndARejectedSampleIsRememberedWhole) {
    SampledCity city;
    std::vector<std::string> rides;
    rides.reserve(300);
    for (int i = 0; i < 300; ++i) {
        rides.push_back(fmt::format("G{} u1 2000 m", i));
    }
    const std::string all = fmt::format("{}", fmt::join(rides, ", "));
    city.submit("B1", all);
    const auto draws = city.draws("B1");
    EXPECT_FALSE(find_attestation_method(*city.script.world().view(), id_named("B1")));
    ASSERT_EQ(city.code_of(city.verdict("B1", "reject", {})), "ok");
    city.submit("B2", all);
    city.script.given("verico attest B2 accept method=all");
    const auto view = city.script.world().view();
    EXPECT_THAT(
        find_batch_sample(*view, id_named("B2"))->drawn_before,
        testing::ElementsAreArray(RecordSet(draws.begin(), draws.end()))
    );
    EXPECT_EQ(find_attestation_method(*view, id_named("B1")), AttestationMethod::sample);
    EXPECT_EQ(find_attestation_method(*view, id_named("B2")), AttestationMethod::all);
}

TEST(AttestationMethod, NoListOfDrawnRecordsEntersABlock) {
    SampledCity city;
    city.submit("B1", "G1 u1 2000 m, G2 u2 2000 m");
    const auto pointer = [&](const Order& order) {
        const Status admitted = city.admit(order);
        return admitted ? "admitted" : admitted.error().pointer;
    };
    EXPECT_EQ(pointer(city.verdict("B1", "accept", {}, RecordSet{0, 1})), "/v");
    EXPECT_EQ(pointer(city.verdict("B1", "reject", {0})), "/body/except");
    EXPECT_EQ(pointer(city.verdict("B1", "accept", {}, {}, "all")), "/body/draw");
    EXPECT_EQ(pointer(city.verdict("B1", "accept_except", {0})), "admitted");
}

TEST(AttestationMethod, IsUnknownToRules3) {
    SampledCity city;
    city.submit("B1", "G1 u1 2000 m");
    World& world = city.script.world();
    Order review = city.verdict("B1", "accept", {});
    EXPECT_FALSE(parse_command(world.sign(review), world.ledger_id(), 3));
    review.type = "scheme.review";
    review.version = 1;
    review.body = R"({"scheme":"sz-ph","people":0})";
    EXPECT_FALSE(parse_command(world.sign(review), world.ledger_id(), 3));
    EXPECT_EQ(parse_command(world.sign(review), world.ledger_id(), 4).value()->rules, 4U);
}

}  // namespace
}  // namespace tanji::ledger::test
