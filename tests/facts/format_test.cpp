// The bytes in which a gateway stores the facts of an account and day.

#include "tests/facts/provider.h"
#include "tests/support/vectors.h"

#include <gtest/gtest.h>

namespace tanji::facts::tests {
namespace {

Bytes encoded(Facts facts) {
    std::vector<Fact*> pointers;
    for (Fact& fact : facts) {
        pointers.push_back(&fact);
    }
    return encode_facts(pointers);
}

// Each kind, standing and field.
Facts samples() {
    using Standing = Statement::Standing;
    Fact trip = ride("n", 1'798'000'000, 1'798'000'900, 12'340);
    trip.scene = "bus";
    trip.region = "440300";
    trip.keys = {7, 258};
    trip.number = "SZT/*1234";
    trip.is_of_otherwise = true;
    trip.outcome = "same_times";
    trip.statements = {
        {1, 2, 0, Standing::waiting, true},
        {3, 4, 1'798'000'000'000'005, Standing::current, false},
        {6, 7, 0, Standing::superseded, false},
        {8, 9, 0, Standing::stale, false},
    };
    trip.elsewhere = {{trip.account, 20'811}};
    Fact meter = fact_of(Fact::Kind::meter_day, "m", 1'797'955'200, 1'798'041'600, "b");
    meter.inputs = {4, 0};
    meter.mean_days = {0, 7};
    meter.thousandths = 4'321;
    Facts facts{trip, enter(1'798'001'000, "罗湖"), leave(1'798'002'000, "机场"), meter};
    for (const Fact::Kind kind :
         {Fact::Kind::moved,
          Fact::Kind::lowered,
          Fact::Kind::cancellation,
          Fact::Kind::reinstatement}) {
        facts.push_back(say(kind, trip));
    }
    return facts;
}

TEST(StoredFacts, KeepTheirBytes) {
    std::string lines;
    for (const Fact& fact : samples()) {
        lines += to_hex(encoded({fact})) + "\n";
    }
    // A gateway also stores the basis. If it changed, all rides would be valued again.
    const Facts facts = samples();
    lines += fmt::format("{}\n", Trip{&facts[2], &facts[1], {5}}.basis());
    tanji::tests::expect_golden("facts-1.txt", lines);
}

TEST(StoredFacts, AreReadAsTheyWereWritten) {
    const Bytes bytes = encoded(samples());
    const Facts read = decode_facts(bytes).value();
    EXPECT_EQ(encoded(read), bytes);
    EXPECT_EQ(read.at(1).start, 1'798'001'000);
}

TEST(StoredFacts, DamagedOrNewerBytesAreRefused) {
    Fact fact = samples().front();
    const Bytes bytes = encoded({fact});
    for (std::size_t size = 2; size < bytes.size(); ++size) {
        EXPECT_FALSE(decode_facts(bytes.substr(0, size))) << size;
    }
    EXPECT_FALSE(decode_facts(""));
    EXPECT_FALSE(decode_facts('\2' + bytes.substr(1)));
    EXPECT_FALSE(decode_facts(encoded({say(Fact::Kind{8}, fact)})));
    fact.statements.back().standing = Statement::Standing{4};
    EXPECT_FALSE(decode_facts(encoded({fact})));
}

}  // namespace
}  // namespace tanji::facts::tests
