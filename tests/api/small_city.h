#pragma once

#include "ledger/base/json.h"
#include "ledger/log/batch.h"
#include "ledger/verify/receipt/receipt.h"
#include "ledger/verify/receipt/verification.h"
#include "tests/api/desk.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <gtest/gtest.h>

namespace tanji::api {

inline const std::string alice(32, 'a');
inline const std::string bob(32, 'b');

// An id that ends in `n`.
std::string id_of(int n);

// A small node with the shipped methodology for shared bicycles and a cap of two rides per account
// and day. Two users have accounts with keys.
class City : public ::testing::Test {
protected:
    struct Ride {
        char tag = '1';  // repeated 64 times
        std::string account;
        Amount metres = 0;
        TimeS start = 0;
        std::uint32_t serial = 0;  // unless 0, it makes the tag
        Hash evidence = {};
    };
    struct Batch {
        std::string id;
        ledger::Envelope envelope;
        std::vector<ledger::Record> records;
    };

    // With a crowd of one, every figure is public at once.
    explicit City(std::uint64_t rules = newest_rules, std::uint64_t crowd = 1);
    ~City() override;

    // --- requests ---
    static JsonValue json(const Response& response) { return parse(response.body); }
    static JsonValue parse(const std::string& text);
    // The canonical text at that JSON pointer (written without its first slash), or "".
    static std::string at(const JsonValue& value, std::string_view path);
    static std::string at(const Response& response, std::string_view path);
    Response get(std::string target, std::string token = {}, std::vector<Field> fields = {});
    // Requests the records of a batch, with a purpose.
    Response get_bodies(std::string target, std::string accept = "*/*");
    Response post(
        std::string target, std::string type, std::string body, std::vector<Field> more = {}
    );
    std::string grant(const SigningKey& key, const std::string& account, std::string_view scope);

    // --- batches ---
    ledger::Record record(const Ride& ride);
    Batch batch(int n, const std::vector<Ride>& rides);
    Response upload_lines(const Batch& batch, const std::string& query = {});
    Response upload_container(const Batch& batch, const std::string& query = {});
    static std::string attest_body(const std::string& batch, int sampled);
    // From rules 3 on, the verifier needs a draw key, and looks at all records.
    void add_draw_key();
    std::string proven_verdict(const Batch& batch);
    Response attest(const Batch& batch, int n);
    void open(const std::string& account, const SigningKey& key, int n);
    // Four rides: three of alice's on one day, of which the third is capped, and one of bob's.
    Batch first_batch();
    // Bob's ride again, and another one of alice's on the day on which her cap is used up.
    Batch second_batch();

    // --- proofs ---
    Result<ledger::Verdict> verify(const ledger::Receipt& receipt);
    ledger::KnownKeys known_keys();
    static std::vector<std::string> steps(const Result<ledger::Verdict>& verdict);

    static constexpr TimeS yesterday = SmallNode::begun / 1000 - 72'000;
    static constexpr Amount ug_per_metre = 95'300;
    static constexpr std::string_view bike_class = "sz-ph:bike-demo@1:440300:2026";

    const std::string token_ = member_token_text("00000001", std::string(32, 's'));
    std::optional<std::string> programme_;  // the programme of all further batches
    std::uint64_t header_version_;          // of all further batches. Version 2 has no sums
    int days_ago_ = 0;                      // all further batches are so much older
    std::optional<CommandId> corrects_;     // the batch that all further ones correct
    const std::string mall_token_ = member_token_text("00000003", std::string(32, 'u'));
    const std::string verifier_token_ = member_token_text("00000002", std::string(32, 't'));
    SigningKey alice_key_ = SigningKey::from_seed(std::string(32, 'w'));
    SigningKey bob_key_ = SigningKey::from_seed(std::string(32, 'x'));
    std::string methodology_ = pack("bike-demo.json");
    std::string factors_ = pack("factors.json");
    SmallNode node_;
    Desk desk_{node_};

private:
    static std::string pack(const std::string& name);
    void publish();
};

}  // namespace tanji::api
