#include "ledger/base/bytes.h"

#include <random>

#include <gtest/gtest.h>
#include <sodium.h>

namespace tanji::ledger {
namespace {

std::optional<Bytes> read_by_libsodium(std::string_view text, int variant) {
    std::vector<unsigned char> bytes(text.size() + 1);
    std::size_t length = 0;
    const int failed = sodium_base642bin(
        bytes.data(), bytes.size(), text.data(), text.size(), nullptr, &length, nullptr, variant
    );
    bytes.resize(length);
    return failed == 0 ? std::optional(Bytes(bytes.begin(), bytes.end())) : std::nullopt;
}

TEST(Base64, ReadsAndRefusesWhatLibsodiumDoes) {
    constexpr std::string_view others = "AQgw/+-_= \n";
    std::mt19937_64 random(20'261'225);
    for (int i = 0; i < 5'000; ++i) {
        Bytes bytes(random() % 12, 'x');
        std::ranges::generate(bytes, [&] { return static_cast<char>(random()); });
        const bool is_url = i % 2 == 0;
        const int variant =
            is_url ? sodium_base64_VARIANT_URLSAFE_NO_PADDING : sodium_base64_VARIANT_ORIGINAL;
        std::string text = is_url ? to_base64url(bytes) : to_base64(bytes);
        ASSERT_EQ(read_by_libsodium(text, variant), bytes) << text;
        text.replace(
            random() % (text.size() + 1), random() % 2, random() % 2, others[random() % 11]
        );
        ASSERT_EQ(
            is_url ? from_base64url(text) : from_base64(text), read_by_libsodium(text, variant)
        ) << text;
    }
}

// Signed commands and stored refusals depend on exactly these texts.
TEST(Base64, HasOneTextForEachAlphabet) {
    const Bytes bytes = "\xfb\xff\xfe\x01";
    EXPECT_EQ(from_base64("+//+AQ=="), bytes);
    EXPECT_EQ(from_any_base64("+//+AQ=="), bytes);
    EXPECT_EQ(from_any_base64("-__-AQ=="), bytes);
    EXPECT_EQ(from_base64url("-__-AQ"), bytes);
    EXPECT_EQ(from_base64({}), Bytes());
    for (const std::string_view wrong :
         {"+__+AQ==", "-_/-AQ", "AR==", "AQ=", "A===", "====", "AQ==AQ==", "    AQ==", "AA\xe4Q"}) {
        EXPECT_EQ(from_base64(wrong), std::nullopt) << wrong;
        EXPECT_EQ(from_any_base64(wrong), std::nullopt) << wrong;
        EXPECT_EQ(from_base64url(wrong), std::nullopt) << wrong;
    }
}

TEST(Hex, HasTwoLowerCaseDigitsForEachByte) {
    EXPECT_EQ(from_hex("00ff7a"), Bytes("\x00\xff\x7a", 3));
    EXPECT_EQ(from_hex(""), Bytes());
    for (const std::string_view wrong : {"0", "00f", "0F", "g0", "00 0", "\xff\xff"}) {
        EXPECT_EQ(from_hex(wrong), std::nullopt) << wrong;
    }
    EXPECT_EQ(Hash::from_hex(std::string(62, '0')), std::nullopt);
    EXPECT_EQ(Hash::from_hex(std::string(66, '0')), std::nullopt);
}

}  // namespace
}  // namespace tanji::ledger
