#include "ledger/anchor/anchor.h"
#include "ledger/log/checkpoint.h"
#include "tests/api/small_city.h"

namespace tanji::api {
namespace {

// A ledger whose checkpoints two outsiders cosign.
class WitnessedCheckpoint : public City {
protected:
    struct Outsider {
        std::string name;
        SigningKey key = SigningKey::generate();
        ledger::NoteKey vkey = ledger::cosign_key(name, key.public_key());
    };

    void cosign(const Outsider& outsider) {
        const std::string note = node_.local()->certificate()->note;
        const auto checkpoint = ledger::parse_checkpoint(ledger::parse_note(note)->text).value();
        const auto line = cosign_checkpoint(checkpoint, outsider.name, outsider.key, 1'795'219'300);
        node_.anchored.push_back(ledger::witness_anchor(note, to_text(line), outsider.vkey).value()
        );
    }
    // Whether the note meets a policy that demands both outsiders beside the alliance.
    ledger::Finality judged(const std::string& note) {
        std::string text = node_.local()->genesis().policy();
        text.resize(text.rfind("quorum "));
        text += "witness outside.a " + to_vkey(first_.vkey) + "\nwitness outside.b " +
                to_vkey(second_.vkey) + "\ngroup outside all outside.a outside.b\n" +
                "group both all alliance outside\nquorum both\n";
        ledger::Pinned pinned = node_.pinned();
        pinned.policies = {{.from = 0, .policy = ledger::Policy::parse(text).value()}};
        return ledger::check_note(note, pinned)->finality;
    }

    Outsider first_{.name = "a.example"};
    Outsider second_{.name = "b.example/w"};
};

TEST_F(WitnessedCheckpoint, HasTheLinesThatAReaderDemands) {
    node_.certify();
    EXPECT_EQ(get("/log/checkpoint?witnesses=1").status, 404);
    cosign(first_);
    EXPECT_EQ(get("/log/checkpoint?witnesses=1").status, 200);
    EXPECT_EQ(get("/log/checkpoint?witnesses=2").status, 404);
    cosign(second_);
    const Response both = get("/log/checkpoint?witnesses=2");
    ASSERT_EQ(both.status, 200) << both.body;
    EXPECT_EQ(judged(both.body), ledger::Finality::certified);
    // Without the parameter, witnesses change nothing.
    EXPECT_EQ(get("/log/checkpoint").body, node_.local()->certificate()->note);
    EXPECT_EQ(judged(get("/log/checkpoint").body), ledger::Finality::committed);
    EXPECT_EQ(get("/log/checkpoint?witnesses=0").status, 400);
}

TEST_F(WitnessedCheckpoint, ReceiptsOfItsSizeHaveTheLinesToo) {
    node_.certify();
    cosign(first_);
    cosign(second_);
    const std::string size = std::to_string(node_.local()->certificate()->size);
    const auto receipt =
        ledger::read_receipt(get("/v1/leaves/0/receipt?consistency=local&size=" + size).body);
    ASSERT_TRUE(receipt) << receipt.error().detail;
    EXPECT_EQ(judged(ledger::parse_log_proof(receipt->proof)->note), ledger::Finality::certified);
}

}  // namespace
}  // namespace tanji::api
