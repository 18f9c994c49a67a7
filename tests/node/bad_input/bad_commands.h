#pragma once

#include "ledger/log/batch.h"
#include "tests/node/bad_input/bad_input.h"

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

// Valid commands and batches for a node with the demo's data, and the same ones with a single
// fault.
namespace tanji::node::test {

using ledger::Record;

// A valid batch of three metro rides from yesterday, until a test changes something.
struct Batch {
    ledger::BatchHeader header;
    std::vector<Record> records;

    // Updates the header so that it matches the records.
    void seal() {
        header.count = static_cast<std::uint32_t>(records.size());
        header.records_root = ledger::records_root(records);
    }
};

class BadCommands : public testing::Test {
protected:
    static void SetUpTestSuite();
    static void TearDownTestSuite() { node_.reset(); }

    static const DemoData::Holder& holder(std::size_t i = 0) { return node_->data().holders.at(i); }

    // The request body of a command that `signers` signed.
    static Sent command(
        std::string type,
        std::string body,
        const std::vector<std::string>& signers,
        Draft draft = {}
    );
    static Refused refused(
        std::string code, int status, Sent sent, std::string pointer = {}, std::string reason = {}
    );
    static std::string open(std::string_view account, std::string_view keys = "[]");
    static std::string retire(
        std::string_view account, std::string_view credit_class, std::string_view amount = "1"
    );
    static std::string transfer(std::string_view from, std::string_view to);
    static std::string assign(std::string_view to, std::string_view purpose);
    static std::string cancel(std::string_view credit_class);
    static std::string attest(
        std::string_view batch,
        std::string_view verdict = "accept",
        std::string_view except = "[]",
        std::string_view method = "all"
    );
    static std::string key_list(const std::vector<SigningKey>& keys);
    // The only batch of the demo that is not attested yet.
    static std::string open_batch();

    // Batches

    static Batch good_batch();
    static ledger::Envelope envelope_of(const Batch& batch, const std::string& signer = "metro");
    static Sent container(const Batch& batch, const std::string& signer = "metro");
    using Change = std::function<void(Batch&)>;
    // A changed batch with a matching header.
    static Sent resealed(const Change& change);
    // A changed batch whose header was not updated.
    static Sent changed(const Change& change);

    static inline std::unique_ptr<RunningNode> node_;
};

}  // namespace tanji::node::test
