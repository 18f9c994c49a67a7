// tanji dossier, and what tanji verify says about its folder without any node.
#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tests/tools/log_node.h"
#include "tests/tools/small_log.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/check/form.h"
#include "tools/cmd/tanji/dossier/dossier_page.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr std::string_view no_elements = R"({"data":[],"next":null})";

class DossierTest : public DeskTest {
protected:
    // A node with this log. Nobody has anchored it.
    FakeReply answer(const std::string& target) const {
        if (target.starts_with("/v1/anchors")) {
            return {.body = std::string(no_elements)};
        }
        if (target == "/v1/activities/" + batch) {
            return {.body = R"({"leaves":[3,4]})"};
        }
        if (target == "/v1/methodologies/bike-test@1") {
            return {.body = golden("bike.json")};
        }
        if (target == "/v1/factors/factors-test@1") {
            return {.body = golden("factors.json")};
        }
        for (std::size_t i = 0; i < log.leaves.size(); ++i) {
            if (target == fmt::format("/v1/leaves/{}/receipt", i) ||
                target.starts_with("/v1/commands/" + log.leaves[i].id.hex() + "/receipt")) {
                return {.body = to_text(log.receipt(i))};
            }
        }
        return answer_of(log, target);
    }
    Caught<void> make(const std::string& id, std::vector<std::string> added = {}) {
        const FakeNode node([&](const FakeRequest& request) { return answer(request.target); });
        tool.node = node.url();
        DossierOptions options;
        options.id = id;
        options.folder = folder;
        options.added = std::move(added);
        return try_call([&] { return make_dossier(tool, options); });
    }
    Caught<void> verify() {
        out.str("");
        err.str("");
        VerifyOptions options;
        options.files = {folder};
        return try_call([&] { return verify_files(tool, options); });
    }
    std::vector<std::string> files() const {
        std::vector<std::string> found;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
            if (entry.is_regular_file()) {
                found.push_back(entry.path().string());
            }
        }
        return found;
    }

    SmallLog log;
    const std::string batch = log.leaves[3].id.hex();
    const std::string folder = path("evidence");
};

TEST_F(DossierTest, ABatchIsProvenWithNothingButItsFolder) {
    const auto made = make(batch);
    ASSERT_TRUE(made) << made.error().message;
    EXPECT_THAT(out.str(), HasSubstr("missing: the verifier's report"));
    EXPECT_THAT(out.str(), HasSubstr("missing: a proof of the time"));

    const auto verified = verify();
    ASSERT_TRUE(verified) << verified.error().message;
    EXPECT_THAT(out.str(), HasSubstr("a batch of 3 records of bike"));
    EXPECT_THAT(out.str(), HasSubstr("the verdict accept of check on batch"));
    EXPECT_THAT(err.str(), HasSubstr("compare this id with a member"));
}

// A variable that a script has not set.
TEST_F(DossierTest, AFolderWithoutANameIsNotTheCurrentOne) {
    DossierOptions options;
    options.id = batch;
    const auto made = try_call([&] { return make_dossier(tool, options); });
    ASSERT_FALSE(made);
    EXPECT_EQ(made.error().cause, Exit::usage);
    EXPECT_THAT(made.error().message, HasSubstr("--to"));
}

TEST_F(DossierTest, ItsPageTellsTheStoryInBothLanguages) {
    ASSERT_TRUE(make(batch));
    const std::string page = read(folder + "/README.html");
    EXPECT_THAT(page, HasSubstr("bike报送 3 条低碳行为记录"));
    EXPECT_THAT(page, HasSubstr("签发减排量 950 克"));
    EXPECT_THAT(page, HasSubstr("bike reported 3 records"));
    EXPECT_THAT(page, HasSubstr("issued 950 g"));
    EXPECT_THAT(page, HasSubstr("有限保证"));
    EXPECT_THAT(page, HasSubstr(sha256(golden("bike.json")).hex()));
    EXPECT_THAT(page, Not(HasSubstr("{{")));
}

TEST_F(DossierTest, NoFileCanChangeUnnoticed) {
    ASSERT_TRUE(make(batch));
    ASSERT_GE(files().size(), 8U);
    for (const std::string& file : files()) {
        const std::string good = read(file);
        std::string bad = good;
        bad[bad.size() / 2] = static_cast<char>(bad[bad.size() / 2] ^ 1);
        std::ofstream(file, std::ios::binary) << bad;
        const auto verified = verify();
        ASSERT_FALSE(verified) << file;
        EXPECT_EQ(verified.error().cause, Exit::unproven) << file;
        std::ofstream(file, std::ios::binary) << good;
    }
    EXPECT_TRUE(verify());
}

// A forger can write new checksums, but cannot sign.
TEST_F(DossierTest, NewSumsDoNotHelpAForger) {
    ASSERT_TRUE(make(batch));
    const std::string receipt = folder + "/proofs/2.json";
    const std::string good = read(receipt);
    std::string forged = good;
    forged.replace(forged.find("\\\"grams\\\":\\\"950"), 15, "\\\"grams\\\":\\\"990");
    std::ofstream(receipt, std::ios::binary) << forged;
    std::string sums = read(folder + "/SHA256SUMS");
    const std::string before = sha256(good).hex();
    sums.replace(sums.find(before), before.size(), sha256(forged).hex());
    std::ofstream(folder + "/SHA256SUMS", std::ios::binary) << sums;
    const auto verified = verify();
    ASSERT_FALSE(verified);
    EXPECT_THAT(verified.error().message, HasSubstr("does not lead to the root"));
}

TEST_F(DossierTest, ItProvesTheNodesThatCameLater) {
    log.replace_key();
    log.replace_node();
    ASSERT_TRUE(make(batch));
    const auto verified = verify();
    EXPECT_TRUE(verified) << verified.error().message;
    // Other programs need the policies, which the page of the project reads from the same folder.
    tool.policy_file = folder + "/proofs/policies.txt";
    EXPECT_TRUE(verify());
}

TEST_F(DossierTest, VotersWithoutAHandOverCountOnlyWithoutAPin) {
    log.replace_node();
    log.handovers.clear();
    ASSERT_TRUE(make(batch));
    ASSERT_TRUE(verify());
    const ledger::MembershipHistory history = log.membership_history();
    EXPECT_THAT(err.str(), HasSubstr(sha256(history.policy(history.newest())).hex()));
    add_trust(tool, {.file = write("genesis.json", log.genesis_file())});
    EXPECT_FALSE(verify());
}

TEST_F(DossierTest, WithoutTheSignaturesOfTheGovernorsNoNewNodeCounts) {
    log.replace_node();
    ledger::Leaf& decision = log.leaves[7];
    ASSERT_EQ(decision.type, "membership.decide");
    decision.signers.pop_back();
    decision.signatures.pop_back();
    const auto made = make(batch);
    ASSERT_FALSE(made);
    EXPECT_THAT(made.error().message, HasSubstr("1 of 2 governors signed"));
    EXPECT_FALSE(std::filesystem::exists(folder));
}

TEST_F(DossierTest, AFileBelongsToItOnlyIfTheLedgerNamesIt) {
    const auto refused = make(batch, {write("holiday.jpg", "beach")});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().cause, Exit::usage);
    EXPECT_FALSE(std::filesystem::exists(folder));

    const auto made = make(batch, {write("report.pdf", "report")});
    ASSERT_TRUE(made) << made.error().message;
    EXPECT_EQ(read(folder + "/files/report.pdf"), "report");
    EXPECT_THAT(out.str(), Not(HasSubstr("missing: the verifier's report")));
}

TEST_F(DossierTest, AFolderWithFilesStaysAsItIs) {
    std::filesystem::create_directory(folder);
    write("evidence/letter.txt", "Dear court");
    const auto made = make(batch);
    ASSERT_FALSE(made);
    EXPECT_THAT(made.error().message, HasSubstr("is not empty"));
    EXPECT_EQ(files().size(), 1U);
}

TEST_F(DossierTest, AnotherLedgerOfThatNameIsRefused) {
    std::string other = log.genesis_file();
    other.replace(other.find("Small"), 5, "Other");
    ASSERT_NO_THROW(add_trust(tool, {.file = write("genesis.json", other)}));
    const auto made = make(batch);
    ASSERT_FALSE(made);
    EXPECT_EQ(made.error().cause, Exit::unproven);
}

TEST_F(DossierTest, InvalidIdFailsEarly) {
    for (const char* id : {"coffee", "0123", "TJC1:0", ""}) {
        const auto made = make(id);
        ASSERT_FALSE(made) << id;
        EXPECT_EQ(made.error().cause, Exit::usage) << id;
    }
    EXPECT_EQ(make(batch + "/x").error().cause, Exit::usage);
}

TEST(FormTest, MarksAreFilledAndTextStaysText) {
    const auto facts = parse_json(
        R"({"who":"<b>Li & Wang</b>","grams":"81647","day":"2026-12-04","none":"","kind":"ride",)"
        R"("rides":[{"to":"work"},{"to":"home"}],"list":[]})"
    );
    const auto filled = [&](std::string_view form) { return filled_form(form, *facts, "en"); };
    EXPECT_EQ(filled("{{who}}"), "&lt;b&gt;Li &amp; Wang&lt;/b&gt;");
    EXPECT_EQ(filled("{{grams|count}} g on {{day|day}}"), "81,647 g on 4 December 2026");
    EXPECT_EQ(filled("{{#rides}}{{to}} {{kind}}, {{/}}end"), "work ride, home ride, end");
    EXPECT_EQ(filled("{{#kind=ride}}a{{/}}{{#kind=walk}}b{{/}}"), "a");
    EXPECT_EQ(filled("{{^kind=ride}}a{{/}}{{^kind=walk}}b{{/}}"), "b");
    EXPECT_EQ(filled("{{grams|money}}"), "0.081647");
    EXPECT_EQ(filled("{{#none}}a{{/}}{{^none}}b{{/}}{{#grams}}c{{/}}{{#nobody}}d{{/}}"), "bc");
    EXPECT_EQ(filled("{{#list}}{{#who}}a{{/}}b{{/}}{{^list}}c{{/}}"), "c");
}

}  // namespace
}  // namespace tanji::tools
