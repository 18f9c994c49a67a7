// Under rules 3, nothing that anybody can read tells on one person's rides.
#include "ledger/base/json.h"
#include "tests/api/small_mall.h"

#include <algorithm>
#include <map>
#include <set>

namespace tanji::api {
namespace {

constexpr std::uint64_t crowd = 3;

// Five people ride on the same day, and two batches report it.
class PublicFigures : public City {
protected:
    PublicFigures() : City(3, crowd) {
        add_draw_key();
        const Response programme = desk_.post(
            "/v1/programmes", node_.command("programme.publish", id_of(61), programme_body(1, 0))
        );
        EXPECT_EQ(programme.status, 201) << programme.body;
        programme_ = "sz-green";
        int n = 3;
        for (const std::string& person : {carol_, dave_, erin_}) {
            open(person, SigningKey::from_seed(std::string(32, person.front())), n++);
        }
    }

    static Ride ride(char tag, const std::string& account, Amount metres) {
        return {.tag = tag, .account = account, .metres = metres};
    }
    // As an importer of an earlier release reports it, with sums.
    Batch with_sums() {
        header_version_ = 1;
        return batch(
            10,
            {ride('1', alice, 2111),
             ride('2', bob, 2333),
             ride('3', carol_, 2777),
             ride('4', dave_, 3001),
             ride('5', erin_, 3347)}
        );
    }
    // Without sums. Erin's ride was reported before.
    Batch without_sums() {
        header_version_ = 2;
        return batch(
            11,
            {ride('6', alice, 1871),
             ride('7', bob, 1973),
             ride('8', carol_, 2129),
             ride('5', erin_, 3347)}
        );
    }
    void issue(const Batch& batch, int n) {
        const Response submitted = upload_lines(batch);
        ASSERT_EQ(submitted.status, 201) << submitted.body;
        const Response attested = attest(batch, n);
        ASSERT_EQ(attested.status, 200) << attested.body;
    }
    void revoke_erins_ride() {
        const Response revoked = desk_.post(
            "/v1/activities/" + id_of(10) + "/revoke",
            node_.command(
                "activity.revoke",
                id_of(22),
                R"({"batch":")" + id_of(10) +
                    R"(","records":[[4,4]],"reason":"consent","free":false,"evidence":null})"
            )
        );
        ASSERT_EQ(revoked.status, 200) << revoked.body;
    }
    void give_57_grams() {
        const std::string body = R"({"account":")" + bob + R"(","to":"metro","class":")" +
                                 std::string(bike_class) +
                                 R"(","amount":"57","purpose":"assign","consent":null,)"
                                 R"("consideration":null,"instruction":null})";
        const Response given = desk_.post(
            "/v1/assignments", node_.command("credit.assign", id_of(23), body, {&bob_key_})
        );
        ASSERT_EQ(given.status, 201) << given.body;
    }

    // Of the day on which bob gave metro some grams.
    void file_inventory() {
        const TimeS now = node_.local()->head().time / ms_per_s;
        const std::string day = to_text(civil_from_day(local_day(now, 0)));
        const std::string body =
            R"({"account":"metro","title":"Metro","kind":"company","region":"440300","from":")" +
            day + R"(","to":")" + day +
            R"(","people":null,"boundary":"all","left_out":null,"lines":[{"source":"fuel",)"
            R"("what":"gas","unit":"kWh","amount":"9","factor":"9000000","from":"the bill"}],)"
            R"("cuts":[],"verifier":null,"report":null,"replaces":null,"instruction":null})";
        const Response filed =
            desk_.post("/v1/commands", node_.command("inventory.file", id_of(24), body));
        ASSERT_EQ(filed.status, 200) << filed.body;
    }

    // The public routes with parameters, and what they are asked for here.
    std::map<std::string_view, std::vector<std::string>> targets() {
        const std::string size = std::to_string(node_.local()->head().size);
        const std::string block = std::to_string(node_.local()->head().block);
        std::map<std::string_view, std::vector<std::string>> asked = {
            {"getActivity", {"/v1/activities/" + id_of(10), "/v1/activities/" + id_of(11)}},
            {"proveRecord", {"/v1/records/" + id_of(10) + "/4/proof"}},
            {"getClass", {"/v1/classes/" + std::string(bike_class)}},
            {"getInventory", {"/v1/inventories/" + id_of(24)}},
            {"coveringRetirements", {"/v1/inventories/" + id_of(24) + "/retirements"}},
            {"inventoryCode", {"/v1/inventories/" + id_of(24) + "/code"}},
            {"getMethodology", {"/v1/methodologies/bike-demo@1"}},
            {"getFactors", {"/v1/factors/public-factors-core@1"}},
            {"getProgramme", {"/v1/programmes/sz-green"}},
            {"listProgrammeMonths", {"/v1/programmes/sz-green/months"}},
            {"getMember", {"/v1/members/metro"}},
            {"getMembership", {"/v1/memberships/1"}},
            {"getKey", {"/v1/keys/" + node_.metro().id().hex()}},
            {"listSigned", {"/v1/keys/" + node_.metro().id().hex() + "/commands"}},
            {"getBlock", {"/v1/blocks/" + block}},
            {"getCheckpoint", {"/v1/checkpoints/" + size}},
            {"logTile", {"/log/tile/entries/000.p/" + size}},
            {"logConsistency", {"/log/consistency?from=1"}},
            {"logProof", {"/log/proof/1"}},
            {"listEvents", {"/v1/events?after=0.0&limit=500"}},
        };
        for (int n : {10, 11, 20, 21, 22, 23}) {
            asked["commandStatus"].push_back("/v1/commands/" + id_of(n));
            asked["commandReceipt"].push_back("/v1/commands/" + id_of(n) + "/receipt");
        }
        for (LeafIndex leaf = 0; leaf < node_.local()->head().size; ++leaf) {
            asked["getLeaf"].push_back("/v1/leaves/" + std::to_string(leaf));
            asked["leafReceipt"].push_back("/v1/leaves/" + std::to_string(leaf) + "/receipt");
        }
        return asked;
    }

    // The answer of every public route that can tell something about activities.
    std::map<std::string, std::string> answers() {
        node_.certify();
        // Texts that are the same for every ledger, and things that this one does not have.
        static const std::set<std::string_view> others = {
            "getPage",         "getPageFile", "getManualPage",      "getContract",
            "listProblems",    "getProblem",  "getEvidence",        "getDeclaration",
            "declarationCode", "getAnchor",   "logAnchors",         "getProposal",
            "getOffer",        "getVoucher",  "getRetirement",      "retirementCertificate",
            "logSavings",      "logSavings2", "cosignedCheckpoint", "getMoney",
        };
        const auto asked = targets();
        std::map<std::string, std::string> answered;
        for (const Route* route : desk_.router().routes()) {
            if (route->method != "GET" || route->access != Access::open ||
                others.contains(route->name)) {
                continue;
            }
            const auto found = asked.find(route->name);
            const std::vector<std::string> all =
                found != asked.end() ? found->second : std::vector{std::string(route->pattern)};
            for (const std::string& target : all) {
                const Response answer = get(target);
                EXPECT_EQ(answer.status, 200) << route->name << " " << target << answer.body;
                answered[target] = answer.body;
            }
        }
        return answered;
    }

    const std::string carol_ = std::string(32, 'c');
    const std::string dave_ = std::string(32, 'd');
    const std::string erin_ = std::string(32, 'e');
};

// What would tell on one person: a ride, or a sum from which another one can be subtracted.
std::map<std::string, std::string> secrets_of(const std::vector<ledger::Record>& records) {
    std::map<std::string, std::string> secrets;
    Amount metres = 0;
    const auto add = [&](const std::string& what, Amount length) {
        const Amount micrograms = length * 95'300;
        secrets['"' + std::to_string(length) + '"'] = what + ", metres";
        secrets[std::to_string(micrograms)] = what + ", micrograms";
    };
    for (const ledger::Record& record : records) {
        const std::string who = "a ride of " + record.account.hex();
        add(who, record.inputs.front());
        const Amount grams = record.inputs.front() * 95'300 / 1'000'000;
        const Amount reserved = (grams * 20'000 + 999'999) / 1'000'000;
        secrets['"' + std::to_string(grams) + '"'] = who + ", grams";
        secrets['"' + std::to_string(grams - reserved) + '"'] = who + ", held grams";
        secrets[record.account.hex()] = "an account";
        metres += record.inputs.front();
    }
    add("all rides", metres);
    add("all rides but one", metres - records.back().inputs.front());
    return secrets;
}

TEST_F(PublicFigures, NoReplyIdentifiesAPerson) {
    issue(with_sums(), 20);
    issue(without_sums(), 21);
    revoke_erins_ride();
    give_57_grams();
    file_inventory();
    std::map<std::string, std::string> secrets = secrets_of(with_sums().records);
    secrets.merge(secrets_of(without_sums().records));
    secrets[R"("57")"] = "what bob gave away";
    const auto answered = answers();
    EXPECT_GT(answered.size(), 60U);
    const std::string records = get_bodies("/v1/activities/" + id_of(10) + "/records").body;
    EXPECT_NE(records.find(R"("2111")"), std::string::npos) << "where a member finds them";
    for (const auto& [target, body] : answered) {
        std::string plain = body;  // receipts have leaves as texts inside of texts
        std::erase(plain, '\\');
        for (const auto& [secret, what] : secrets) {
            EXPECT_EQ(plain.find(secret), std::string::npos) << target << " shows " << what;
        }
    }
}

// Otherwise anybody could subtract what was there before.
TEST_F(PublicFigures, StayTheSameWhenOneRideIsTakenBack) {
    issue(with_sums(), 20);
    const std::vector<std::string> targets = {
        "/v1/classes", "/v1/programmes", "/v1/obligations", "/v1/savings", "/v1/summary"
    };
    const auto figures = [&] {
        std::string all;
        for (const std::string& target : targets) {
            const std::string body = get(target).body;
            all += body.substr(0, body.find(R"("as_of")")) + "\n";
        }
        const Response batch = get("/v1/activities/" + id_of(10));
        return all + at(batch, "live_grams") + at(batch, "corrections/reversed") +
               at(batch, "corrections/points_revoked") + at(batch, "counted_ug");
    };
    std::string before = figures();
    node_.pass(10'000);  // younger sums are used again
    revoke_erins_ride();
    std::string after = figures();
    // The number of records is no secret.
    const std::string records = R"("records":5)";
    ASSERT_NE(before.find(records), std::string::npos);
    before.replace(before.find(records), records.size(), R"("records":4)");
    EXPECT_EQ(after, before);
}

TEST_F(PublicFigures, MembersThatMayReadABatchSeeWhatIsTrue) {
    const Batch batch = with_sums();
    issue(batch, 20);
    revoke_erins_ride();
    const std::string path = "/v1/activities/" + id_of(10);
    const Response everybody = get(path);
    const Response provider = get(path, token_);
    const Response shop = get(path, mall_token_);
    EXPECT_EQ(at(everybody, "grams"), R"("1290")");
    EXPECT_EQ(at(everybody, "counted_ug"), R"("1290000000")") << "grams, in the unit of releases";
    EXPECT_EQ(at(everybody, "live_grams"), R"("1290")");
    EXPECT_EQ(at(everybody, "corrections/reversed"), R"("0")");
    EXPECT_EQ(at(everybody, "header/inputs"), "");
    EXPECT_EQ(at(everybody, "header/count"), "5");
    EXPECT_EQ(at(provider, "counted_ug"), R"("1293125700")") << "13,569 m";
    EXPECT_EQ(at(provider, "live_grams"), R"("972")");
    EXPECT_EQ(at(provider, "corrections/reversed"), R"("318")");
    EXPECT_EQ(at(provider, "corrections/points_revoked"), R"("318")");
    EXPECT_EQ(shop.body, everybody.body) << "the batch does not concern the mall";
    EXPECT_EQ(at(get("/v1/activities", verifier_token_), "data/0/live_grams"), R"("972")");
}

TEST_F(PublicFigures, AFileWithTooFewPeopleGetsNoLeaf) {
    header_version_ = 2;
    const Batch two = batch(12, {ride('1', alice, 2111), ride('2', bob, 2333)});
    const TreeSize before = node_.local()->head().size;
    for (const std::string query : {"", "?dry_run=true"}) {
        const Response refused = upload_lines(two, query);
        EXPECT_EQ(at(refused, "code"), R"("crowd_too_small")") << refused.body;
        EXPECT_EQ(at(refused, "reason"), R"("accounts")");
        EXPECT_EQ(at(refused, "recorded"), "false");
    }
    EXPECT_EQ(node_.local()->head().size, before);
}

// Everybody can read the header and its signature.
TEST_F(PublicFigures, WhoRepeatsAHeaderWithoutItsRecordsLearnsNothing) {
    const Batch own = without_sums();
    issue(with_sums(), 20);
    const Response first = upload_lines(own);
    ASSERT_EQ(first.status, 201) << first.body;
    EXPECT_NE(at(first, "result/conflicts"), "") << first.body;
    EXPECT_NE(at(first, "result/counted_ug"), "");
    EXPECT_EQ(at(upload_lines(own), "result"), at(first, "result")) << "the provider asks again";

    Batch invented = own;
    for (ledger::Record& record : invented.records) {
        record.inputs = {1};
    }
    const Response stranger = upload_lines(invented);
    EXPECT_EQ(at(stranger, "replayed"), "true") << stranger.body;
    EXPECT_EQ(at(stranger, "result/conflicts"), "[]");
    EXPECT_EQ(at(stranger, "result/counted_ug"), "");
}

// It would tell how much of a cap somebody has used on a day.
TEST_F(PublicFigures, ADryRunWithoutSignaturesDoesNotCountRides) {
    Batch asked = with_sums();
    asked.envelope.signatures.clear();
    const Response stranger = upload_lines(asked, "?dry_run=true");
    EXPECT_EQ(at(stranger, "code"), R"("signatures_insufficient")") << stranger.body;
    EXPECT_EQ(at(stranger, "outcome/result"), "");
}

}  // namespace
}  // namespace tanji::api
