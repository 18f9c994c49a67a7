// Secrets that follow from a key, and the codes of vouchers.
#include "ledger/base/crypto.h"
#include "tests/tools/points_fixture.h"
#include "tools/cmd/tanji/shop/secrets.h"
#include "tools/lib/base/files.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;

const std::string redemption_id = "01a1fb67180070008000000000000005";

// The example in docs/formats.md. Another program has computed it.
TEST(CounterSecrets, AreThoseOfTheDocumentation) {
    Bytes seed;
    for (char byte = 0; byte < 32; ++byte) {
        seed.push_back(byte);
    }
    const auto key = SigningKey::from_seed(seed);
    const auto id = *CommandId::from_hex(redemption_id);
    const ledger::PickupCode code = pickup_code_of(key, id);
    EXPECT_EQ(code.secret.hex(), "48a251871e59fbb4fc25");
    EXPECT_EQ(to_text(code), "TJAGQ7WZYYABYABAAAAAAAAAAAAVEKEUMHDZM7XNH4EU");
    EXPECT_EQ(
        ledger::pickup_commitment(id, code.secret).hex(),
        "675e6ca1699920611f5ad63e1c3d5ae97aebb6d5dc9f64e261ee37c81c8f82ae"
    );
    EXPECT_EQ(
        to_base64(box_key(box_secret(key, id)).view()),
        "WSML2uXVD/Lkb5/NOXpWrCJTyV0PRF3yes0r3lGZFBA="
    );
    const Voucher voucher = shop_voucher(Bytes(32, '\x07'), redemption_id);
    EXPECT_EQ(voucher.code, "G4G8-YQC5-WSBP");
    EXPECT_EQ(
        voucher.commitment().hex(),
        "88c682643fd1cd52d401ae02c667c95bd9543fe8d2710c9a5a759cc4e1fcb14b"
    );
}

TEST(CounterSecrets, APickupCodeHasOneTextApartFromSmallLetters) {
    const std::string example = "TJAGQ7WZYYABYABAAAAAAAAAAAAVEKEUMHDZM7XNH4EU";
    const auto code = ledger::read_pickup_code(example);
    ASSERT_TRUE(code);
    EXPECT_EQ(code->redemption.hex(), redemption_id);
    EXPECT_EQ(ledger::read_pickup_code("tjagq7wzyyabyabaaaaaaaaaaaaveKEUMHDZM7XNH4EU"), code);
    for (std::size_t i = 0; i < example.size(); ++i) {
        std::string changed = example;
        changed[i] = '1';
        EXPECT_FALSE(ledger::read_pickup_code(changed)) << "no digit of base32 at " << i;
        EXPECT_FALSE(ledger::read_pickup_code(example.substr(0, i))) << "only " << i;
        EXPECT_FALSE(ledger::read_pickup_code(example.substr(0, i) + "A" + example.substr(i)));
    }
    std::string loose = example;
    loose.back() = 'V';  // the same bytes, but an unused bit is set
    EXPECT_FALSE(ledger::read_pickup_code(loose));
    EXPECT_FALSE(ledger::read_pickup_code("TJ" + std::string(42, 'A'))) << "the id is zero";
}

TEST(CounterSecrets, ATypedCodeNeedsNeitherHyphensNorCapitals) {
    const std::string secret(32, 's');
    const Voucher voucher = shop_voucher(secret, redemption_id);
    std::string typed = voucher.code;
    std::erase(typed, '-');
    std::ranges::transform(typed, typed.begin(), [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    });
    EXPECT_EQ(typed_voucher(secret, typed).commitment(), voucher.commitment());
    EXPECT_NE(typed_voucher("another shop", typed).commitment(), voucher.commitment());
    EXPECT_EQ(typed_voucher(secret, "Gift-0001").code, "Gift-0001") << "a code of the shop's own";
}

TEST(CounterSecrets, OnlyTheHolderOpensACodeAndSeesIfItIsWrong) {
    const Hash holder = sha256("holder");
    const std::string box = to_base64(box_key(holder).view());
    const Voucher voucher = shop_voucher(std::string(32, 's'), redemption_id);
    const std::string sealed = sealed_for_holder(box, voucher);
    const std::string commitment = voucher.commitment().hex();
    EXPECT_EQ(opened_code(holder, sealed, commitment), voucher.code);
    EXPECT_FALSE(opened_code(sha256("thief"), sealed, commitment));
    EXPECT_FALSE(opened_code(holder, sealed, std::string(64, '0'))) << "the shop sent another code";
    EXPECT_FALSE(opened_code(holder, "!", commitment));
    EXPECT_EQ(sealed_for_holder("", voucher), "");
}

using Vouchers = PointsTest;

TEST_F(Vouchers, TillReportsAMissingSecret) {
    EXPECT_EQ(run({"voucher", "check", "G4G8-YQC5-WSBP"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("tanji voucher secret"));
    EXPECT_EQ(run({"voucher", "secret"}), 0);
    const std::string secret = read(voucher_secret_file());
    EXPECT_EQ(secret.size(), 65U);
    EXPECT_EQ(run({"voucher", "secret"}), 0);
    EXPECT_EQ(read(voucher_secret_file()), secret) << "the vouchers of yesterday stay good";
}

TEST_F(Vouchers, UsedVoucherShowsTimeAndLocation) {
    ASSERT_EQ(run({"voucher", "secret"}), 0);
    const Voucher voucher = shop_voucher(load_voucher_secret(), redemption_id);
    const std::string target = "/v1/vouchers/" + voucher.commitment().hex();
    objects = {
        {target, R"({"offer":"shop.ticket","points":"50","used":false,"used_at":null,"till":null})"
        },
        {"/v1/offers/shop.ticket", offer_reply(R"("title":{"zh":"电影票","en":"Cinema"})")}
    };
    EXPECT_EQ(run({"voucher", "use", voucher.code}), 0);
    EXPECT_THAT(out.str(), HasSubstr("used: Cinema, 50 points"));
    EXPECT_EQ(only_command(), R"(voucher.use {"voucher":")" + voucher.commitment().hex() + R"("})");
    objects[0].second =
        R"({"offer":"shop.ticket","points":"50","used":true,"used_at":1795221010000,"till":2})";
    EXPECT_EQ(run({"voucher", "use", voucher.code}), 1);
    EXPECT_THAT(err.str(), HasSubstr("by till 2"));
    EXPECT_EQ(sent().size(), 1U) << "its refusal would stay public";
    EXPECT_EQ(run({"voucher", "check", "AAAA-BBBB-CCCC"}), 3);
}

}  // namespace
}  // namespace tanji::tools
