// The records of a batch in its dossier.
#include "ledger/base/crypto.h"
#include "ledger/log/batch.h"
#include "ledger/log/merkle.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tools/cmd/tanji/dossier/dossier.h"

#include <algorithm>
#include <vector>

namespace tanji::tools {
namespace {

class DossierRecordsTest : public DeskTest {
protected:
    static ledger::Record ride(Amount metres) {
        ledger::Record ride;
        ride.account = *UserId::from_hex(std::string(32, 'a'));
        ride.source = ledger::Source::event;
        ride.tag = *Tag::from_hex(std::string(64, '1'));
        ride.start = 1'795'147'200;
        ride.end = ride.start + 600;
        ride.region = "440300";
        ride.inputs = {metres};
        ride.salt = *Salt::from_hex(std::string(32, '2'));
        return ride;
    }
    // The entry with which a provider submitted these records.
    static ledger::Leaf submission(const std::vector<ledger::Record>& records) {
        ledger::BatchHeader header;
        header.provider = "metro";
        header.scheme = "sz-ph";
        header.methodology = "bike-demo@1";
        header.factors = "public-factors-core@1";
        header.rank = "operator";
        header.region = "440300";
        header.period_start = records.front().start;
        header.period_end = records.front().end;
        header.count = static_cast<std::uint32_t>(records.size());
        header.inputs = {{.name = "distance_m", .sum = 1}};
        header.records_root = ledger::records_root(records);
        header.evidence_root = ledger::empty_root();
        JsonWriter body;
        ledger::write(body, header);
        ledger::Leaf leaf;
        leaf.type = "activity.submit";
        leaf.id = *CommandId::from_hex(batch);
        leaf.payload = R"({"type":"activity.submit","v":1,"ledger":")" + std::string(64, 'a') +
                       R"(","id":")" + batch + R"(","not_after":1,"salt":")" +
                       std::string(32, '5') + R"(","body":)" + body.take() + "}";
        return leaf;
    }
    // What a node answers that keeps these records.
    Caught<std::string> ask(const std::vector<ledger::Record>& records) {
        const FakeNode node([&](const FakeRequest&) {
            return FakeReply{.body = ledger::to_attachment(records)};
        });
        tool.node = node.url();
        Remote remote(tool);
        return try_call([&] { return records_from_node(remote, submission({ride(1), ride(2)})); });
    }

    static inline const std::string batch = std::string(32, '7');
};

TEST_F(DossierRecordsTest, AFileOfTheProviderHasThemIfTheyAreThoseThatItSigned) {
    const std::vector<ledger::Record> rides = {ride(1), ride(2)};
    const ledger::Leaf leaf = submission(rides);
    const std::string lines = to_text(rides[0]) + "\n" + to_text(rides[1]) + "\n";
    EXPECT_EQ(records_in_file(ledger::to_container(leaf.payload, rides), leaf), lines);
    const std::vector<ledger::Record> others = {ride(1), ride(3)};
    EXPECT_EQ(records_in_file(ledger::to_container(leaf.payload, others), leaf), std::nullopt);
    EXPECT_EQ(records_in_file("a report", leaf), std::nullopt);
}

TEST_F(DossierRecordsTest, OtherRecordsOfANodeAreNotTaken) {
    const auto right = ask({ride(1), ride(2)});
    ASSERT_TRUE(right) << right.error().message;
    EXPECT_EQ(std::ranges::count(*right, '\n'), 2);
    const auto changed = ask({ride(1), ride(3)});
    ASSERT_FALSE(changed);
    EXPECT_EQ(changed.error().cause, Exit::unproven);
}

}  // namespace
}  // namespace tanji::tools
