// The importer in a browser: who may ask the program, and what a page gets to know of a file.
#include "tools/cmd/tanji/import/page/import_page.h"

#include "api/client/client.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/tanji/import/page/loopback_server.h"

#include <csignal>
#include <thread>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

class LoopbackServerTest : public DeskTest {
protected:
    LoopbackServerTest() {
        serving_ = std::jthread([this] { server.run(); });
    }
    ~LoopbackServerTest() override { pthread_kill(serving_.native_handle(), SIGTERM); }

    // The status of the reply, whose body is in `reply`.
    int ask(
        const std::string& method,
        const std::string& path,
        std::vector<api::HeaderField> fields,
        const std::string& body = ""
    ) {
        const api::SplitUrl place = api::split_url(server.address());
        auto client = api::Client::open({.url = place.server, .ca_file = {}});
        const auto sent = client->send(
            {.method = method,
             .target = place.target.substr(0, place.target.rfind('/') + 1) + path,
             .fields = std::move(fields),
             .body = body}
        );
        reply = sent ? sent->body : "";
        return sent ? sent->status : 0;
    }

    std::string reply;
    LoopbackServer server{"<p>page", path(""), [](const PageRequest& request) {
                              return PageReply{.body = request.path + ' ' + request.body};
                          }};

private:
    std::jthread serving_;
};

TEST_F(LoopbackServerTest, TheFirstWindowKeepsOthersOut) {
    EXPECT_EQ(ask("GET", "page", {}), 200);
    EXPECT_EQ(reply, "<p>page");
    EXPECT_EQ(ask("POST", "look", {}), 409);
    EXPECT_EQ(ask("POST", "look", {{"Tanji-Window", "mine"}}, "june"), 200);
    EXPECT_EQ(reply, "look june");
    EXPECT_EQ(ask("POST", "look", {{"Tanji-Window", "yours"}}), 409);
}

TEST_F(LoopbackServerTest, PagesOfOtherOriginsAreRefused) {
    EXPECT_EQ(
        ask("POST", "look", {{"Tanji-Window", "mine"}, {"Origin", "https://evil.example"}}), 403
    );
    auto client =
        api::Client::open({.url = api::split_url(server.address()).server, .ca_file = {}});
    EXPECT_EQ(client->get("/guess/page")->status, 404);
}

TEST_F(LoopbackServerTest, AFileIsStoredWholeAndUnderItsOwnNameOnly) {
    const std::string first(1024 * 1024, 'a');
    const std::string second(1024 * 1024, 'b');
    const std::vector<api::HeaderField> mine{{"Tanji-Window", "mine"}};
    const std::string file = "file?name=%E5%85%AD%E6%9C%88%2B%20%26.csv";
    EXPECT_EQ(ask("PUT", file + "&offset=0", mine, first), 200);
    EXPECT_EQ(ask("PUT", file + "&offset=1048576", mine, second), 200);
    EXPECT_EQ(ask("PUT", file + "&offset=1048576", mine, second), 200);  // a repeat
    EXPECT_FALSE(std::filesystem::exists(path("六月+ &.csv")));
    EXPECT_EQ(ask("PUT", file + "&offset=2097152&last=true", mine, "c"), 200);
    EXPECT_TRUE(read(path("六月+ &.csv")) == first + second + "c");
    EXPECT_EQ(ask("PUT", "file?name=..%2Fjune.csv&offset=0&last=true", mine, "r"), 400);
    EXPECT_EQ(ask("PUT", "file?name=june.csv&offset=1&last=true", mine, "r"), 507);
    EXPECT_FALSE(std::filesystem::exists(path("june.csv")));
    EXPECT_EQ(ask("POST", "look", mine, first + "r"), 413);
}

class ImportControllerTest : public DeskTest {
protected:
    ImportControllerTest() {
        tool.node = node_.url();
        options.files = {write(
            "june.csv",
            "用户,订单号,骑行开始时间,骑行结束时间,里程(公里)\n"
            "u1,77001,2026-06-04 08:00,2026-06-04 08:20,2.4\n"
            "u2,77002,2026-06-04 08:10,2026-06-04 08:30,3.4\n"
            "u2,77003,2026-06-04 08:50,2026-06-04 08:30,3.4\n"
        )};
        std::filesystem::create_directory(path("uploads"));
    }
    std::string ask(const std::string& question, const std::string& body) {
        return desk().answer({.method = "POST", .path = question, .body = body}).body;
    }
    ImportController& desk() {
        if (!desk_) {
            desk_.emplace(tool, options, path("uploads"));
        }
        return *desk_;
    }

    ImportOptions options;

private:
    FakeNode node_{[](const FakeRequest&) { return FakeReply{.status = 503, .body = {}}; }};
    std::optional<ImportController> desk_;
};

TEST_F(ImportControllerTest, AnswersGiveThePreviewOfTheCommandLine) {
    const std::string look = ask("look", R"({"file":"june.csv","methodology":"bike-demo@1"})");
    EXPECT_THAT(look, HasSubstr(R"("kind":"bicycle rides")"));
    EXPECT_THAT(look, HasSubstr(R"("rows":[["u1","77001",)"));
    const std::size_t begin = look.find(R"("lines":)");
    ASSERT_NE(begin, std::string::npos) << look;
    std::string lines = look.substr(begin, look.find(R"(},"chinese":)") - begin);
    const std::string open = R"("key":"operator","values":[])";
    ASSERT_THAT(lines, HasSubstr(open));
    lines.replace(lines.find(open) + open.size() - 1, 0, R"("SZBIKE")");
    const std::string preview = ask("preview", R"({"file":"june.csv",)" + lines + '}');
    EXPECT_THAT(preview, HasSubstr(R"("people":2)"));
    EXPECT_THAT(preview, HasSubstr(R"("time_invalid":{"count":1)"));
    EXPECT_THAT(preview, HasSubstr("june.csv 第 4 行"));
    EXPECT_THAT(ask("rejects", R"({"file":"june.csv"})"), HasSubstr("june.csv,4,time_invalid"));
}

TEST_F(ImportControllerTest, ADroppedFileIsReadAlsoIfItIsCalledLikeThatOfTheCommandLine) {
    const std::string look = R"({"file":"june.csv","methodology":"bike-demo@1"})";
    EXPECT_THAT(ask("look", look), HasSubstr("77001"));
    write("uploads/june.csv", "用户,订单号\nu1,88001\n");
    EXPECT_THAT(ask("look", look), HasSubstr("88001"));
}

TEST_F(ImportControllerTest, InvalidFileGetsABilingualError) {
    options.files = {write("empty.csv", "")};
    const std::string error = ask("look", R"({"file":"empty.csv"})");
    EXPECT_THAT(error, HasSubstr("the file is empty"));
    EXPECT_THAT(error, HasSubstr("empty.csv：文件是空的"));
    EXPECT_THAT(ask("look", R"({"file":"../../etc/passwd"})"), Not(HasSubstr("root")));
}

}  // namespace
}  // namespace tanji::tools
