// The client library's readers against what each release answered, and its writers against the
// ledger's parser.
#include "ledger/state/execution/parsed_command.h"
#include "tests/support/folders.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/remote.h"
#include "tools/lib/client/replies.h"

#include <cstdio>
#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <sstream>

#include <gmock/gmock.h>

namespace tanji::client {
namespace {

using testing::HasSubstr;

const std::filesystem::path tests_folder = tests::data_folder;

struct RecordedReply {
    std::string route;  // `offers`
    std::uint64_t rules = 1;
    JsonValue object;
};

std::string unpacked(const std::filesystem::path& file) {
    const std::string command =
        "python3 -c 'import lzma, sys; sys.stdout.buffer.write(lzma.open(sys.argv[1]).read())' '" +
        file.string() + "'";
    FILE* pipe = popen(command.c_str(), "r");
    std::string text;
    for (int c = std::fgetc(pipe); c != EOF; c = std::fgetc(pipe)) {
        text += static_cast<char>(c);
    }
    EXPECT_EQ(pclose(pipe), 0);
    return text;
}

// Single objects and the elements of lists, from all releases.
std::vector<RecordedReply> recorded_replies() {
    const std::regex typed(
        R"(\{"path": "/v1/(ledger|activities|offers|redemptions|accounts)(/[^/?]+)?(\?.*)?)"
    );
    std::vector<RecordedReply> all;
    for (const auto& release : std::filesystem::directory_iterator(tests_folder / "released")) {
        if (!release.is_directory() || !exists(release.path() / "answers.xz")) {
            continue;
        }
        std::istringstream lines(unpacked(release.path() / "answers.xz"));
        std::uint64_t rules = 0;
        for (std::string line; std::getline(lines, line);) {
            const std::string head = line.substr(0, line.find("\", "));
            std::smatch path;
            if (!std::regex_match(head, path, typed)) {
                continue;
            }
            const JsonValue body = *parse_tolerant_json(line).value().find("body");
            if (path[1] == "ledger") {
                rules = std::max<std::uint64_t>(1, number_of(body, "rules"));
                continue;
            }
            EXPECT_NE(rules, 0U) << "/v1/ledger is recorded first";
            for (const JsonValue& object :
                 path[2].matched ? JsonValue::Array{body} : list_of(body, "data")) {
                all.push_back({path[1], rules, object});
            }
        }
    }
    return all;
}

// Empty if the reply can be read.
std::string failure_of(const RecordedReply& reply) {
    const auto read = tools::try_call([&] {
        if (reply.route == "activities") {
            read_batch(reply.object, reply.rules);
        } else if (reply.route == "offers") {
            read_offer(reply.object, reply.rules);
        } else if (reply.route == "redemptions") {
            read_redemption(reply.object, reply.rules);
        } else {
            read_account(reply.object, reply.rules);
        }
    });
    return read ? "" : read.error().message;
}

// Without a value, the member is removed.
RecordedReply with_member(
    RecordedReply reply, const std::string& name, std::string_view value = {}
) {
    auto& members = std::get<JsonValue::Object>(reply.object.value);
    std::erase_if(members, [&](const JsonMember& member) { return member.name == name; });
    if (!value.empty()) {
        members.push_back({name, parse_json(value).value()});
    }
    return reply;
}

TEST(ClientReplies, ReadsEveryReleaseAndToleratesNewFieldsAndStates) {
    std::set<std::string> routes;
    std::set<std::uint64_t> rules;
    for (const RecordedReply& reply : recorded_replies()) {
        SCOPED_TRACE(to_canonical_text(reply.object));
        EXPECT_EQ(failure_of(reply), "");
        EXPECT_EQ(
            failure_of(with_member(with_member(reply, "new", "[1]"), "state", "\"new\"")), ""
        );
        routes.insert(reply.route);
        rules.insert(reply.rules);
    }
    EXPECT_EQ(routes.size(), 4U);
    EXPECT_THAT(rules, testing::IsSupersetOf({1U, 4U}));
}

TEST(ClientReplies, NamesAMissingOrMistypedField) {
    struct Required {
        std::string route;
        std::string object;
        std::uint64_t from_rules;
        std::string names;
    };
    const std::vector<Required> required{
        {"activities",
         "Activity",
         1,
         "id state methodology factors count counts index leaves header programme verifier "
         "submitted_at issued_at"},
        {"activities", "Activity", 4, "corrects correctable_until"},
        {"offers",
         "Offer",
         1,
         "programme title price opens_at closes_at limit cooldown_s quantity_max hold_s_max "
         "refund_days terms stock"},
        {"offers", "Offer", 2, "pickup"},
        {"redemptions",
         "Redemption",
         1,
         "state offer merchant quantity points confirmed refunded reserved_at hold_until "
         "confirmed_at refund_until voucher steps"},
        {"redemptions", "Redemption", 2, "title pickup box sold_at till invoice"},
        {"redemptions", "Redemption", 4, "returned remaining"},
        {"accounts", "AccountView", 1, "account kind state as_of points credits"},
        {"accounts", "AccountView", 2, "keys change closed_at"},
    };
    const auto replies = recorded_replies();
    for (const auto& [route, object, from_rules, names] : required) {
        int checked = 0;
        for (const RecordedReply& reply : replies) {
            std::istringstream words(
                reply.route == route && reply.rules >= from_rules ? names : ""
            );
            for (std::string name; words >> name; ++checked) {
                EXPECT_THAT(
                    failure_of(with_member(reply, name)),
                    HasSubstr(fmt::format("malformed {}: {} is missing", object, name))
                );
                if (name != "header") {  // recheck() reads it
                    EXPECT_THAT(
                        failure_of(with_member(reply, name, "[[]]")), HasSubstr("(at /" + name)
                    );
                }
            }
        }
        EXPECT_GT(checked, 0) << names;
    }
}

TEST(ClientReplies, AnIssuedBatchHasADeadlineFromRules4On) {
    int issued = 0;
    for (const RecordedReply& reply : recorded_replies()) {
        if (reply.route == "activities" && reply.object.text_in("state") == "issued") {
            const Batch batch = read_batch(reply.object, reply.rules);
            ASSERT_EQ(batch.correctable_until.has_value(), reply.rules >= 4);
            if (batch.correctable_until) {
                ++issued;
                EXPECT_GT(batch.correctable_until, batch.issued_at);
                EXPECT_THAT(
                    failure_of(with_member(reply, "correctable_until", "null")),
                    HasSubstr("correctable_until")
                );
            }
        }
    }
    EXPECT_GT(issued, 0);
}

const std::string some_id = "0193e0d7a1b27c3d8e4f5a6b7c8d9e0f";

std::vector<Draft> drafts_for(std::uint64_t rules) {
    const Hash digest = sha256("digest");
    const PublicKey key = SigningKey::generate().public_key();
    const std::string credit_class = "sz-ph:metro-shenzhen@1:440300:2026";
    const OfferTerms terms{
        .title_zh = "拿铁",
        .title_en = "\"Latte\"",
        .price = 200,
        .closes_at = 1,
        .limit = OfferTerms::Limit{2, "day"},
    };
    ActivityAttest attest{
        .batch = some_id,
        .verdict = "accept_except",
        .except = {{0, 3}},
        .report = digest,
        .sampled = 4,
        .looked = {{0, 9}},
        .method = "all",
        .statement = "two\nlines",
    };
    std::vector<Draft> drafts{
        AccountOpen{some_id}.draft(),
        AccountOpen{some_id, "user", {key}, digest}.draft(),
        CreditRetire{some_id, credit_class, 12, "event", "A school"}.draft(),
        attest.draft(rules),
        ActivityRevoke{some_id, std::nullopt, "other"}.draft(),
        ActivityRevoke{some_id, tools::IndexRanges{{4, 4}}, "false_data", true, digest}.draft(),
        OfferRevise{"shop.latte", terms}.draft(),
        restock_offer("shop.latte", 10),
        close_offer("shop.latte"),
        RedemptionRelease{some_id, "late", digest}.draft(),
        RedemptionRefund{some_id, 200, std::nullopt, "write_off", "cold"}.draft(),
    };
    drafts.push_back(OfferPublish{"shop.latte", terms, "green", 10, true}.draft(rules));
    drafts.push_back(
        RedemptionReserve{some_id, "shop.latte", 1, 200, 900, digest, digest, key}.draft(rules)
    );
    drafts.push_back(
        RedemptionConfirm{some_id, 200, digest, "00112233445566778899", "", "N1"}.draft(rules)
    );
    if (!older_rules::lacks_sales(rules)) {
        drafts.push_back(AccountFreeze{some_id, digest}.draft());
        drafts.push_back(OfferRevise{"shop.latte", terms, true}.draft());
    }
    if (!older_rules::has_unproven_samples(rules)) {
        attest.is_drawn = true;
        drafts.push_back(attest.draft(rules));
        drafts.push_back(add_draw_key("verico", key));
        drafts.push_back(set_review("sz-ph", 2));
        drafts.push_back(
            CreditRetire{some_id, credit_class, 12, "neutrality", "", "", "", some_id}.draft()
        );
    }
    if (!lacks_unit_refunds(rules)) {
        drafts.push_back(RedemptionRefund{some_id, 200, 1, "return", "cold"}.draft());
    }
    if (!older_rules::lacks_suspensions(rules)) {
        drafts.push_back(AccountSuspension{some_id, digest, 1}.draft());
        drafts.push_back(AccountSuspension{some_id}.draft());
    }
    const auto pack = [](const std::string& name) {
        return tools::read_file(tests_folder / "../packs" / name);
    };
    drafts.push_back(publish_factors(pack("factors.json")));
    drafts.push_back(publish_methodology("sz-ph", pack("metro-shenzhen.json")));
    return drafts;
}

TEST(ClientCommands, TheLedgerParsesEveryBodyUnderEveryRules) {
    const Hash ledger_id = sha256("genesis");
    const SigningKey key = SigningKey::generate();
    for (std::uint64_t rules = 1; rules <= newest_rules; ++rules) {
        for (const Draft& draft : drafts_for(rules)) {
            const std::string payload =
                payload_of(draft, ledger_id, *CommandId::from_hex(some_id), 1, Salt());
            const std::vector<const SigningKey*> keys{&key};
            const auto parsed =
                ledger::parse_command({ledger::sign_command(payload, keys), {}}, ledger_id, rules);
            EXPECT_TRUE(parsed) << "rules " << rules << ": " << parsed.error().detail << ": "
                                << payload;
        }
    }
}

TEST(ClientCommands, TheRulesChooseTheVersion) {
    const ActivityAttest attest{.batch = some_id, .is_drawn = true, .report = Hash()};
    EXPECT_EQ(attest.draft(3).version, 2U);
    EXPECT_EQ(attest.draft(4).version, 3U);
    const RedemptionConfirm confirm{.redemption = some_id};
    EXPECT_EQ(confirm.draft(1).version, 1U);
    EXPECT_EQ(confirm.draft(2).version, 2U);
}

TEST(ClientPages, FollowsTheCursorUntilTheCallerStops) {
    const std::map<std::string, std::string> pages{
        {"/list?limit=500", R"({"data":[1,2],"next":"a/b"})"},
        {"/list?limit=500&cursor=a%2Fb", R"({"data":[],"next":"c"})"},
        {"/list?limit=500&cursor=c", R"({"data":[3],"next":null})"},
        {"/other?limit=500", "{}"},
    };
    int requests = 0;
    const auto get = [&](const std::string& target) {
        ++requests;
        return parse_json(pages.at(target)).value();
    };
    std::string seen;
    const auto take = [&](const JsonValue& element) { seen += to_canonical_text(element); };
    tools::each_element("/list", get, take);
    EXPECT_EQ(seen, "123");
    tools::each_page("/list?limit=500", get, [](const JsonValue::Array&) { return false; });
    EXPECT_EQ(requests, 4);
    EXPECT_THROW(tools::each_element("/other", get, take), tools::Failure);
}

}  // namespace
}  // namespace tanji::client
