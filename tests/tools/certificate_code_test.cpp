// tanji certificate --qr, --svg and --compact, and what tanji verify says about such a text.
#include "tests/support/vectors.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tools/cmd/tanji/command_line.h"
#include "tools/lib/qr_code/qr_code.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;

class CertificateCodeTest : public DeskTest {
protected:
    int run(std::vector<std::string> words) {
        out.str("");
        err.str("");
        CliContext fresh{out, err};
        fresh.timeout_s = 1;
        words.insert(words.end(), {"--node", node_.url(), "--no-input"});
        return CommandLine(fresh).run(words);
    }
    int get(std::vector<std::string> more) {
        std::vector<std::string> words = {"certificate", "01a1fb67180070008000000000000005"};
        words.insert(words.end(), {"--name", "王小明", "--salt", to_hex(std::string(16, '5'))});
        words.insert(words.end(), more.begin(), more.end());
        return run(words);
    }
    int verify(const std::string& file_or_text) {
        return run({"verify", file_or_text, "--policy", policy_});
    }
    std::string good(std::size_t i, std::string_view member) const {
        return tests::Json(vectors_)["good"][i][member].text();
    }

private:
    FakeReply answer(const FakeRequest& request) const {
        if (request.head.contains("text/plain")) {
            return {200, good(0, "text") + "\n"};
        }
        const auto leaf = parse_json(good(0, "leaf"));
        const std::string hidden = *leaf->find("public")->find("commitment")->string();
        return {
            200,
            R"({"certificate":1,"commitment":")" + hidden + R"(","verify":")" + link_ +
                R"(","receipt":{}})"
        };
    }

    const JsonValue vectors_ =
        parse_json(tests::read_file(
                       std::filesystem::path(tests::data_folder) / "golden/proof/compact.json"
                   )
                       .value())
            .value();
    const std::string policy_ = write("policy.txt", tests::Json(vectors_)["policy"].text());

protected:
    std::string link_ = "/v1/retirements/01a1fb67180070008000000000000005";

private:
    FakeNode node_{[this](const FakeRequest& request) { return answer(request); }};
};

TEST_F(CertificateCodeTest, TheCompactFormIsVerifiedAsAFileAndAsText) {
    const std::string file = path("certificate.txt");
    ASSERT_EQ(get({"--compact", "--save", file}), 0) << err.str();
    const std::string text = good(1, "text");
    EXPECT_EQ(read(file), text + "\n");
    for (const std::string& shown : {file, text}) {
        ASSERT_EQ(verify(shown), 0) << err.str();
        EXPECT_THAT(out.str(), HasSubstr("1,180"));
        EXPECT_THAT(out.str(), HasSubstr("王小明"));
        EXPECT_THAT(out.str(), HasSubstr("cosigned by"));
    }
    std::string changed = text;
    changed[600] = changed[600] == 'A' ? 'B' : 'A';
    EXPECT_EQ(verify(changed), 4);
    EXPECT_THAT(err.str(), HasSubstr("certificate: "));
    // Nothing is pinned that could know the key of this log.
    EXPECT_EQ(run({"verify", text}), 2);
    EXPECT_THAT(err.str(), HasSubstr("tanji trust add"));
}

TEST_F(CertificateCodeTest, TheCodeIsShownAndSavedForPrint) {
    const std::string file = path("code.svg");
    ASSERT_EQ(get({"--qr", "--svg", file}), 0) << err.str();
    // The corner of every QR code: seven dark squares, and below them two with five light ones
    // between.
    EXPECT_THAT(out.str(), HasSubstr("\n    █▀▀▀▀▀█ "));
    EXPECT_THAT(read(file), HasSubstr("M4 4h7v1h-7zM"));
    EXPECT_THAT(read(file), HasSubstr("M4 5h1v1h-1zM10 5h1v1h-1z"));
    EXPECT_THAT(out.str(), testing::Not(HasSubstr("{")));  // no JSON between the squares
}

TEST_F(CertificateCodeTest, AnOrdinaryScannerFindsTheAddressOfThePageThatChecksIt) {
    link_ = "https://carbon.example" + link_;
    const std::string file = path("code.svg");
    ASSERT_EQ(get({"--svg", file}), 0) << err.str();
    const std::string address = "https://carbon.example/#/verify/" + good(1, "text");
    EXPECT_EQ(read(file), to_svg(make_qr_code(address).value()));
    ASSERT_EQ(verify(address), 0) << err.str();
    EXPECT_THAT(out.str(), HasSubstr("王小明"));
}

}  // namespace
}  // namespace tanji::tools
