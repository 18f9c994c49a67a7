#include "ledger/log/mask.h"

#include "ledger/base/crypto.h"
#include "ledger/log/merkle.h"
#include "tests/support/vectors.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// tests/golden/masks.json has entries of a real ledger. A separate program computed their masked
// forms.
namespace tanji::ledger {
namespace {

struct Masks : ::testing::Test {
    static std::string changed(std::string text, std::string_view from, std::string_view to) {
        return text.replace(text.find(from), from.size(), to);
    }
    // The first vector whose entry has this text.
    tests::Json vector_with(std::string_view part) const {
        for (const tests::Json& vector : vectors) {
            if (vector["entry"].text().contains(part)) {
                return vector;
            }
        }
        throw std::out_of_range(std::string(part));
    }
    // An unmasked entry, and then leaf `about` in this form.
    Bytes bundle_of(ByteView text, ByteView its_order) const {
        Bytes bundle;
        append_bundled(bundle, {.text = order});
        append_bundled(bundle, {.text = text, .order_index = 49, .order = its_order});
        return bundle;
    }
    static std::string refusal_of(ByteView bundle, LeafIndex first = about - 1) {
        const auto entries = read_masked_bundle(bundle, first);
        return entries ? "" : entries.error().detail;
    }

    const JsonValue file =
        tests::json_file(std::filesystem::path(tests::data_folder) / "golden/masks.json");
    const std::vector<tests::Json> vectors = tests::Json(file).each();
    // The order withholds the transfer, which is leaf `about`.
    static constexpr LeafIndex about = 33;
    const std::string order = vector_with("withheld")["entry"].text();
    const std::string transfer = vector_with("credit.transfer")["entry"].text();
    const std::string masked = vector_with("credit.transfer")["masked"].text();
};

TEST_F(Masks, AreThoseThatWereReleased) {
    for (const tests::Json& vector : vectors) {
        const std::string& entry = vector["entry"].text();
        ASSERT_TRUE(read_leaf(entry)) << entry;
        const auto made = mask_entry(entry);
        EXPECT_EQ(made ? made->text : "", vector.has("masked") ? vector["masked"].text() : "")
            << entry;
    }
}

TEST_F(Masks, MaskingAgainChangesNothing) {
    for (const tests::Json& vector : vectors) {
        if (vector.has("masked")) {
            const MaskedEntry again = mask_entry(vector["masked"].text()).value();
            EXPECT_EQ(again.text, vector["masked"].text());
            EXPECT_THAT(again.hidden, testing::IsEmpty());
        }
    }
}

TEST_F(Masks, ASealedRetirementLosesItsBeneficiary) {
    const std::string_view nobody = R"("beneficiary":null)";
    const tests::Json gift = vector_with(nobody);
    const MaskedEntry made =
        mask_entry(changed(gift["entry"].text(), nobody, R"("beneficiary":"Ann")")).value();
    EXPECT_EQ(made.text, changed(gift["masked"].text(), nobody, R"("beneficiary":"***")"));
    EXPECT_THAT(made.hidden, testing::Contains("Ann"));
}

TEST_F(Masks, AnOrderMasksOnlyTheEntryWithBothItsHashes) {
    const WithholdingOrder given = order_in(read_leaf(order).value()).value();
    EXPECT_EQ(masked_as_ordered(given, transfer).value().text, masked);
    EXPECT_FALSE(
        masked_as_ordered({.about = about, .subject = {}, .digest = given.digest}, transfer)
    );
    EXPECT_FALSE(
        masked_as_ordered({.about = about, .subject = given.subject, .digest = {}}, transfer)
    );
}

TEST_F(Masks, ABundleGivesTheTrueHashes) {
    const Bytes bundle = bundle_of(masked, order);
    const auto entries = read_masked_bundle(bundle, about - 1).value();
    ASSERT_EQ(entries.size(), 2U);
    EXPECT_EQ(entries[0].hash, leaf_hash(order));
    EXPECT_EQ(entries[1].hash, leaf_hash(transfer));
    EXPECT_EQ(entries[1].text, masked);
    EXPECT_EQ(entries[1].order_index, 49U);
}

TEST_F(Masks, ABundleNeedsARegistrarsOrderAboutThatIndex) {
    const std::string no_order = "leaf 33 is masked without an order";
    EXPECT_EQ(refusal_of(bundle_of(masked, "")), no_order);
    EXPECT_EQ(refusal_of(bundle_of(masked, transfer)), no_order);
    EXPECT_EQ(refusal_of(bundle_of(masked, order), about), "leaf 34 is masked without an order");
    for (const auto& [from, to] :
         {std::pair{"registrar", "verifier"},
          {R"(\"owner\":\"bureau)", R"(\"owner\":\"cafe)"},
          {"withheld", "wanted"},
          {R"(\"withdrawn\":false)", R"(\"withdrawn\":true)"},
          {R"("applied","code":null)", R"("refused","code":"signatures_insufficient")"}}) {
        const std::string other = changed(order, from, to);
        EXPECT_EQ(refusal_of(bundle_of(masked, other)), no_order) << to;
        EXPECT_TRUE(mask_entry(other)) << "what is no order can be withheld: " << to;
    }
}

TEST_F(Masks, ABundleHasExactlyTheOrderedForm) {
    const std::string other_form = "leaf 33 is not the masked entry that its order names";
    const std::string more = changed(masked, R"(\"amount\":\"100)", R"(\"amount\":\"900)");
    EXPECT_EQ(refusal_of(bundle_of(more, order)), other_form);
    // An order cannot pass off a text as masked.
    const std::string reworded = changed(masked, masked_text, "a gift");
    const std::string its_order = changed(order, sha256(masked).hex(), sha256(reworded).hex());
    EXPECT_EQ(refusal_of(bundle_of(reworded, its_order)), other_form);
}

TEST_F(Masks, ABundleCannotEndInsideAnEntry) {
    const Bytes bundle = bundle_of(masked, order);
    Bytes first;
    append_bundled(first, {.text = order});
    for (std::size_t size = 0; size < bundle.size(); ++size) {
        EXPECT_EQ(refusal_of(bundle.substr(0, size)).empty(), size == first.size()) << size;
    }
}

}  // namespace
}  // namespace tanji::ledger
