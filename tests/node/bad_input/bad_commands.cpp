#include "tests/node/bad_input/bad_commands.h"

#include "ledger/base/json.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "tools/cmd/demo/alliance.h"

#include <utility>

namespace tanji::node::test {

void BadCommands::SetUpTestSuite() {
    node_ = std::make_unique<RunningNode>();
    node_->seed_data();
}

Sent BadCommands::command(
    std::string type, std::string body, const std::vector<std::string>& signers, Draft draft
) {
    std::vector<SigningKey> owned;
    for (const std::string& signer : signers) {
        owned.push_back(
            signer.starts_with("wallet-") ? demo_key(RunningNode::seed, signer) : node_->key(signer)
        );
    }
    Keys keys;
    for (const SigningKey& key : owned) {
        keys.push_back(&key);
    }
    draft.v = type == "activity.attest" ? "3" : draft.v;
    draft.type = std::move(type);
    draft.body = std::move(body);
    return post("/v1/commands", sealed(*node_, draft, keys));
}

Refused BadCommands::refused(
    std::string code, int status, Sent sent, std::string pointer, std::string reason
) {
    return {
        .name = code,
        .sent = std::move(sent),
        .status = status,
        .code = code,
        .pointer = std::move(pointer),
        .reason = std::move(reason),
        .recorded = true,
    };
}

std::string BadCommands::open(std::string_view account, std::string_view keys) {
    return fmt::format(R"({{"account":"{}","kind":"user","keys":{},"owner":null}})", account, keys);
}

std::string BadCommands::retire(
    std::string_view account, std::string_view credit_class, std::string_view amount
) {
    return fmt::format(
        R"({{"account":"{}","class":"{}","amount":"{}","purpose":"voluntary",)"
        R"("beneficiary":null,"commitment":"{}","statement":"s","inventory":null,)"
        R"("instruction":null}})",
        account,
        credit_class,
        amount,
        std::string(64, 'c')
    );
}

std::string BadCommands::transfer(std::string_view from, std::string_view to) {
    return fmt::format(
        R"({{"account":"{}","to":"{}","class":"{}","amount":"1","memo":null,)"
        R"("instruction":null}})",
        from,
        to,
        holder().credit_class
    );
}

std::string BadCommands::assign(std::string_view to, std::string_view purpose) {
    return fmt::format(
        R"({{"account":"{}","to":"{}","class":"{}","amount":"1","purpose":"{}",)"
        R"("consent":null,"consideration":null,"instruction":null}})",
        holder().account,
        to,
        holder().credit_class,
        purpose
    );
}

std::string BadCommands::cancel(std::string_view credit_class) {
    return fmt::format(
        R"({{"account":"ev","class":"{}","amount":"1","reason":"obligation",)"
        R"("instruction":null}})",
        credit_class
    );
}

std::string BadCommands::attest(
    std::string_view batch,
    std::string_view verdict,
    std::string_view except,
    std::string_view method
) {
    return fmt::format(
        R"({{"batch":"{}","verdict":"{}","except":{},"method":"{}","draw":null,)"
        R"("level":"limited","statement":"s","report":"{}"}})",
        batch,
        verdict,
        except,
        method,
        std::string(64, '0')
    );
}

std::string BadCommands::key_list(const std::vector<SigningKey>& keys) {
    std::string list;
    for (const SigningKey& key : keys) {
        list += (list.empty() ? "\"" : ",\"") + to_base64(key.public_key().view()) + "\"";
    }
    return "[" + list + "]";
}

std::string BadCommands::open_batch() {
    const auto batches =
        find_batches(*node_->service().local(), {}, 10, [](auto&&, const auto& row) {
            return name_of(row.state) == "submitted";
        });
    EXPECT_EQ(batches.size(), 1U);
    return batches.empty() ? "" : batches.front().first.hex();
}

Batch BadCommands::good_batch() {
    const auto view = node_->service().local();
    const Day yesterday = local_day(RunningNode::now_ms() / 1'000, 480) - 1;
    const TimeS morning = start_of_day(yesterday, 480) + 8 * 3'600;
    Batch batch;
    for (std::int64_t i = 0; i < 3; ++i) {
        Record record;
        record.account = *UserId::from_hex(holder().account);
        record.tag = *Tag::from(random_bytes(Tag::length));
        record.start = morning + 600 * i;
        record.end = record.start + 500;
        record.region = "440305";
        record.inputs = {4'000 + i};
        record.salt = *Salt::from(random_bytes(Salt::length));
        batch.records.push_back(std::move(record));
    }
    ledger::BatchHeader& header = batch.header;
    header.provider = "metro";
    header.scheme = "sz-ph";
    header.methodology = "metro-shenzhen@1";
    header.methodology_digest = find_methodology(*view, header.methodology)->digest;
    header.factors = find_factor_sets(*view).back().first;
    header.factors_digest = find_factor_sets(*view).back().second.digest;
    header.rank = "operator";
    header.region = "440300";
    header.period_start = start_of_day(yesterday, 480);
    header.period_end = start_of_day(yesterday + 1, 480) - 1;
    header.evidence_root = sha256({});
    batch.seal();
    return batch;
}

ledger::Envelope BadCommands::envelope_of(const Batch& batch, const std::string& signer) {
    JsonWriter body;
    ledger::write(body, batch.header);
    const SigningKey& key = node_->key(signer);
    const Keys keys = {&key};
    return ledger::sign_command(
        payload_of(*node_, {.type = "activity.submit", .v = "2", .body = body.take()}), keys
    );
}

Sent BadCommands::container(const Batch& batch, const std::string& signer) {
    const ledger::Envelope envelope = envelope_of(batch, signer);
    return {
        .target = "/v1/activities",
        .type = std::string(ledger::batch_media_type),
        .body = ledger::to_container(envelope.payload, batch.records),
        .fields = "Tanji-Signature: " + ledger::to_signature_header(envelope.signatures) + "\r\n",
    };
}

Sent BadCommands::resealed(const Change& change) {
    Batch batch = good_batch();
    change(batch);
    batch.seal();
    return container(batch);
}

Sent BadCommands::changed(const Change& change) {
    Batch batch = good_batch();
    change(batch);
    return container(batch);
}

}  // namespace tanji::node::test
