#include "node/setup/member_file.h"
#include "node/setup/setup.h"
#include "tests/node/storage/temporary_directory.h"
#include "tools/cmd/tanjid/cluster_new.h"

#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

namespace fs = std::filesystem;
using test::content_of;
using test::TemporaryDirectory;
using testing::HasSubstr;

constexpr TimeMs founded = 1'795'219'200'000;

// Each member has its own folder and shares one file.
class FoundFromMemberFiles : public testing::Test {
protected:
    InitRequest request_of(const std::string& member, int port) const {
        InitRequest request;
        request.member = member;
        request.name_zh = "成员";
        request.region = "440300";
        request.data_dir = folder_ / (member + "/data");
        request.out = folder_ / (member + "/etc");
        request.address = "127.0.0.1:" + std::to_string(port);
        request.time = founded;
        return request;
    }

    std::string introduce(const std::string& member, int port) const {
        const auto done = prepare_member(request_of(member, port));
        EXPECT_TRUE(done) << done.error().detail;
        return done ? done->files.back() : "";
    }

    ClusterRequest together() const {
        ClusterRequest request;
        request.origin = "log.example/city";
        request.out = folder_ / "city";
        request.roles = {"metro:registrar"};
        request.schemes = {"sz-ph"};
        request.time = founded;
        return request;
    }

    std::string refusal(const std::vector<std::string>& files) const {
        const auto joined = found_from_member_files(together(), files);
        EXPECT_FALSE(fs::exists(folder_ / "city"));
        return joined ? "joined" : joined.error().detail;
    }

    TemporaryDirectory folder_;
};

TEST_F(FoundFromMemberFiles, FourMembersFoundAnAllianceWithTheirOwnKeys) {
    std::vector<std::string> files;
    const std::vector<std::string> members{"metro", "wallet", "registry", "certco"};
    for (std::size_t i = 0; i < members.size(); ++i) {
        files.push_back(introduce(members[i], 9001 + static_cast<int>(i)));
    }
    const auto joined = found_from_member_files(together(), files);
    ASSERT_TRUE(joined) << joined.error().detail;
    EXPECT_EQ(joined->founding.genesis.nodes.size(), 4U);
    EXPECT_EQ(joined->founding.genesis.schemes.front().registrar, "metro");
    const std::string genesis = content_of(folder_ / "city/genesis.json");
    for (std::size_t i = 0; i < members.size(); ++i) {
        InitRequest request = request_of(members[i], 9001 + static_cast<int>(i));
        request.genesis = genesis;
        const auto done = init_node(request, first_block_of);
        ASSERT_TRUE(done) << done.error().detail;
        EXPECT_EQ(done->node, i + 1);
        EXPECT_EQ(done->ledger, joined->founding.genesis.ledger);
    }
}

TEST_F(FoundFromMemberFiles, AVerifierHasItsSamplingKeyFromRules4On) {
    const std::vector<std::string> files{introduce("metro", 9001), introduce("certco", 9002)};
    for (const std::uint64_t rules : {3U, 4U}) {
        ClusterRequest request = together();
        request.roles.emplace_back("certco:verifier:metro-shenzhen");
        request.rules = rules;
        request.out += std::to_string(rules);
        const auto joined = found_from_member_files(request, files);
        ASSERT_TRUE(joined) << joined.error().detail;
        std::map<std::string, PublicKey> expected;
        if (rules == 4) {
            expected.emplace("certco", *read_member_file_at(files.back())->draw_key);
        }
        EXPECT_EQ(joined->founding.genesis.draw_keys, expected);
    }
}

TEST_F(FoundFromMemberFiles, AFileThatWasChangedIsRefused) {
    const std::string path = introduce("metro", 9001);
    std::string text = content_of(path);
    const auto at = text.find("127.0.0.1:9001");
    ASSERT_NE(at, std::string::npos);
    text.replace(at, 14, "127.0.0.1:9009");
    test::put_content(path, text);
    EXPECT_THAT(refusal({path}), HasSubstr("the file was changed after it was made"));
}

TEST_F(FoundFromMemberFiles, TwoMembersCannotShareANameAnAddressOrAKey) {
    const std::string metro = introduce("metro", 9001);
    EXPECT_THAT(refusal({metro, metro}), HasSubstr("have the same member"));
    EXPECT_THAT(refusal({metro, introduce("wallet", 9001)}), HasSubstr("have the same address"));
    fs::create_directories(folder_ / "certco");
    fs::copy(folder_ / "metro/data", folder_ / "certco/data", fs::copy_options::recursive);
    EXPECT_THAT(refusal({metro, introduce("certco", 9003)}), HasSubstr("have the same key"));
}

TEST_F(FoundFromMemberFiles, AnInvalidMemberFileIsNamed) {
    const std::string path = folder_ / "notes.txt";
    EXPECT_THAT(refusal({path}), HasSubstr("there is no file " + path));
    test::put_content(path, "{}");
    EXPECT_THAT(refusal({path}), HasSubstr(path));
    EXPECT_THAT(refusal({}), HasSubstr("1 to 15 voters"));
}

TEST_F(FoundFromMemberFiles, TheMemberFileIsReplacedForANewAddress) {
    introduce("metro", 9001);
    const auto file = read_member_file(content_of(introduce("metro", 9002)));
    ASSERT_TRUE(file) << file.error().detail;
    EXPECT_EQ(file->node.address, "127.0.0.1:9002");
    EXPECT_EQ(file->name_zh, "成员");
}

}  // namespace
}  // namespace tanji::node
