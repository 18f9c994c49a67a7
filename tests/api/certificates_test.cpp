// Certificates as files: `tanji verify` accepts them unchanged, and they list what they do not
// prove.
#include "ledger/verify/receipt/compact.h"
#include "ledger/verify/receipt/retirement_certificate.h"
#include "ledger/verify/receipt/verification.h"
#include "tests/api/small_city.h"

namespace tanji::api {
namespace {

class Certificates : public City {
protected:
    using City::City;

    void SetUp() override {
        ASSERT_EQ(upload_lines(first_batch()).status, 201);
        ASSERT_EQ(attest(first_batch(), 20).status, 200);
    }

    std::string retired(int n, const std::string& account, std::string_view beneficiary) {
        const std::string body =
            R"({"account":")" + account + R"(","class":")" + std::string(bike_class) +
            R"(","amount":"9","purpose":"voluntary",)" + std::string(beneficiary) +
            R"(,"statement":"for a test","inventory":null,"instruction":null})";
        const auto& key = account == alice ? alice_key_ : node_.metro();
        const Response made =
            desk_.post("/v1/retirements", node_.command_by(key, "credit.retire", id_of(n), body));
        EXPECT_EQ(made.status, 201) << made.body;
        node_.certify();
        const Response file =
            get("/v1/retirements/" + id_of(n) + "/certificate", grant(key, account, "history"));
        EXPECT_EQ(file.status, 200) << file.body;
        return file.body;
    }
    Result<ledger::RetirementVerdict> verify_file(const std::string& file) {
        auto read = ledger::read_retirement_certificate(file);
        if (!read) {
            return std::unexpected(read.error());
        }
        return ledger::verify_retirement_certificate(*read, node_.pinned(), known_keys());
    }
    // Replaces `from` by `to` in the file and returns the field that verification finds wrong.
    std::string found_wrong(std::string file, const std::string& from, const std::string& to) {
        const auto place = file.find(from);
        EXPECT_NE(place, std::string::npos) << from;
        file.replace(place, from.size(), to);
        const auto verdict = verify_file(file);
        return verdict ? "nothing" : verdict.error().pointer;
    }
    Response revoke(int n, const std::string& records) {
        const auto command = node_.command(
            "activity.revoke",
            id_of(n),
            R"({"batch":")" + id_of(10) + R"(","records":)" + records +
                R"(,"reason":"false_data","free":false,"evidence":null})"
        );
        return desk_.post("/v1/activities/" + id_of(10) + "/revoke", command);
    }
};

constexpr std::string_view for_company = R"("beneficiary":"绿色 Ltd","commitment":null)";

TEST_F(Certificates, TheFileOfARetirementVerifiesUnchanged) {
    const std::string file = retired(30, alice, for_company);
    const auto verdict = verify_file(file);
    ASSERT_TRUE(verdict) << verdict.error().pointer << " " << verdict.error().detail;
    EXPECT_EQ(verdict->receipt.finality, ledger::Finality::certified);
    std::string named;
    for (const std::string& pointer : verdict->unproven) {
        named += (named.empty() ? "\"" : ",\"") + pointer + "\"";
    }
    EXPECT_EQ(at(parse(file), "unproven"), "[" + named + "]");
    EXPECT_EQ(named, R"("/statement","/methodology/digest","/factors","/verify")");
    EXPECT_EQ(at(parse(file), "tonnes"), "0");
    EXPECT_EQ(at(parse(file), "tonnes_exact"), R"("0.000009")");
}

TEST_F(Certificates, TheStatementOfAMemberIsProven) {
    ASSERT_EQ(revoke(29, "[[0,0]]").status, 200);  // a revocation of other grams does not matter
    const std::string assigned = R"({"account":")" + alice + R"(","to":"metro","class":")" +
                                 std::string(bike_class) +
                                 R"(","amount":"20","purpose":"assign","consent":null,)"
                                 R"("consideration":null,"instruction":null})";
    const auto command = node_.command("credit.assign", id_of(31), assigned, {&alice_key_});
    ASSERT_EQ(desk_.post("/v1/assignments", command).status, 201);
    const std::string hidden = R"("beneficiary":null,"commitment":")" + std::string(64, 'd') + "\"";
    const std::string file = retired(32, "metro", hidden);
    const auto verdict = verify_file(file);
    ASSERT_TRUE(verdict) << verdict.error().pointer << " " << verdict.error().detail;
    EXPECT_EQ(verdict->unproven.front(), "/methodology/digest");
    EXPECT_EQ(at(parse(file), "unproven/0"), R"("/methodology/digest")");
    EXPECT_EQ(found_wrong(file, "for a test", "for a feast"), "/statement");
}

TEST_F(Certificates, TheStatementOfAPersonIsOnlyForThoseWhoReadTheAccount) {
    retired(30, alice, for_company);
    for (const std::string tail : {"", "/certificate"}) {
        const std::string path = "/v1/retirements/" + id_of(30) + tail;
        for (const std::string& stranger : {std::string(), grant(bob_key_, bob, "history")}) {
            EXPECT_EQ(at(get(path, stranger), "statement"), R"("")");
        }
        const Response holder = get(path, grant(alice_key_, alice, "history"));
        EXPECT_EQ(at(holder, "statement"), R"("for a test")");
        EXPECT_EQ(*holder.field("Cache-Control"), "no-store");
    }
    EXPECT_TRUE(verify_file(get("/v1/retirements/" + id_of(30) + "/certificate").body));
}

TEST_F(Certificates, EveryNameAndFigureIsComparedWithTheLeaf) {
    const std::string file = retired(30, alice, for_company);
    EXPECT_EQ(found_wrong(file, "绿色 Ltd", "红色 Ltd"), "/beneficiary");
    EXPECT_EQ(found_wrong(file, R"("grams":"9")", R"("grams":"900")"), "/grams");
    EXPECT_EQ(found_wrong(file, R"("first":"1")", R"("first":"2")"), "/first");
    EXPECT_EQ(found_wrong(file, R"("last":"9")", R"("last":"8")"), "/last");
    EXPECT_EQ(found_wrong(file, "voluntary", "neutrality"), "/purpose");
    EXPECT_EQ(found_wrong(file, "sz-ph:bike-demo@1", "sz-ph:bike-demo@2"), "/class");
    EXPECT_EQ(
        found_wrong(file, R"("ref":"bike-demo@1")", R"("ref":"metro@1")"), "/methodology/ref"
    );
    EXPECT_EQ(found_wrong(file, R"("tonnes":0)", R"("tonnes":9)"), "/tonnes");
    EXPECT_EQ(found_wrong(file, "0.000009", "0.9"), "/tonnes_exact");
    EXPECT_EQ(found_wrong(file, R"("time":17)", R"("time":18)"), "/time");
    EXPECT_EQ(found_wrong(file, id_of(30), id_of(31)), "/id");
    EXPECT_EQ(found_wrong(file, R"("grams")", R"("grammes")"), "/grams");
    EXPECT_EQ(
        found_wrong(file, R"("account_is":"commitment")", R"("account_is":"account")"),
        "/account_is"
    );
    EXPECT_EQ(found_wrong(file, "for a test", "for a feast"), "nothing");  // listed as unproven
    // control characters must not reach a terminal
    EXPECT_EQ(found_wrong(file, "for a test", R"(\u001b[2J)"), "");
    EXPECT_EQ(found_wrong(file, R"("statement")", R"("\u001b[2J")"), "");
}

TEST_F(Certificates, TheHolderCanOpenTheNameOfAPerson) {
    const auto salt = *Salt::from_hex(std::string(32, '5'));
    const std::string committed = R"("beneficiary":null,"commitment":")" +
                                  ledger::name_commitment(salt, "王小明").hex() + "\"";
    std::string file = retired(30, alice, committed);
    EXPECT_EQ(file.find("王小明"), std::string::npos);
    EXPECT_EQ(verify_file(file)->opened_name, "");
    file.insert(1, R"("opening":{"name":"王小明","salt":")" + salt.hex() + R"("},)");
    const auto verdict = verify_file(file);
    ASSERT_TRUE(verdict) << verdict.error().pointer << " " << verdict.error().detail;
    EXPECT_EQ(verdict->opened_name, "王小明");
    EXPECT_EQ(verdict->unproven.front(), "/statement");
    EXPECT_EQ(found_wrong(file, "王小明", "王大明"), "/opening");
    EXPECT_EQ(found_wrong(file, salt.hex(), std::string(32, '6')), "/opening");
    EXPECT_EQ(found_wrong(file, salt.hex(), "5"), "/opening/salt");
    const std::string opening = R"("opening":{"name":"Green","salt":")" + salt.hex() + R"("},)";
    const std::string company = retired(31, alice, for_company);
    EXPECT_EQ(found_wrong(company, "{", "{" + opening), "/opening");
}

TEST_F(Certificates, TheCompactFormProvesTheSame) {
    const std::string path = "/v1/retirements/" + id_of(30) + "/certificate";
    const auto as_text = [&] { return get(path, {}, {{"accept", "text/plain"}}); };
    const JsonValue file = parse(retired(30, alice, for_company));
    const std::string first = as_text().body;
    retired(31, alice, for_company);
    EXPECT_EQ(as_text().body, first);  // later leaves do not make it longer

    EXPECT_EQ(as_text().content_type, "text/plain; charset=utf-8");
    EXPECT_EQ(*as_text().field("Vary"), "Accept");
    EXPECT_EQ(*get(path).field("Vary"), "Accept");
    const auto read = ledger::read_compact_certificate(first);
    ASSERT_TRUE(read) << read.error().detail;
    const auto verdict = ledger::verify_compact_certificate(*read, node_.pinned(), known_keys());
    ASSERT_TRUE(verdict) << verdict.error().detail;
    EXPECT_EQ(verdict->receipt.finality, ledger::Finality::certified);
    EXPECT_EQ(to_text(verdict->receipt.leaf), *file.find("receipt")->find("leaf")->string());
}

TEST_F(Certificates, OlderFilesStillVerify) {
    std::string file = retired(30, alice, for_company);
    for (const std::string_view name : {"\"tonnes_exact\"", "\"unproven\""}) {
        const auto begin = file.find(name);
        const auto end =
            name == "\"unproven\"" ? file.find(']', begin) + 2 : file.find(',', begin) + 1;
        file.erase(begin, end - begin);
    }
    EXPECT_EQ(at(parse(file), "unproven"), "");
    EXPECT_EQ(at(parse(file), "tonnes_exact"), "");
    EXPECT_TRUE(verify_file(file));
}

TEST_F(Certificates, AReceiptOfAnotherLeafIsRejected) {
    const std::string file = retired(30, alice, for_company);
    const std::string other = get("/v1/leaves/1/receipt").body;
    EXPECT_EQ(found_wrong(file, at(parse(file), "receipt"), other), "/receipt");
    EXPECT_FALSE(verify_file(R"({"certificate":1,"receipts":[]})"));
    EXPECT_FALSE(verify_file(R"({"certificate":2,"receipt":{}})"));
    EXPECT_FALSE(verify_file("[]"));
}

TEST_F(Certificates, TonnesAreExact) {
    EXPECT_EQ(ledger::tonnes_text(0), "0");
    EXPECT_EQ(ledger::tonnes_text(1), "0.000001");
    EXPECT_EQ(ledger::tonnes_text(900'000), "0.9");
    EXPECT_EQ(ledger::tonnes_text(10'000'000), "10");
    EXPECT_EQ(ledger::tonnes_text(12'345'678'900'000), "12345678.9");
}

TEST_F(Certificates, TheProofOfARevokedRecordContainsTheRevocation) {
    const std::string path = "/v1/records/" + id_of(10);
    const std::string before = get(path + "/0/proof").body;
    EXPECT_EQ(at(parse(before), "revocations"), "");
    ASSERT_EQ(revoke(40, "[[3,3]]").status, 200);
    ASSERT_EQ(revoke(41, "[[0,0]]").status, 200);
    node_.certify();
    const std::string proof = get(path + "/0/proof").body;
    const std::string file = get_bodies(path + "/0/result-proof").body;

    // Released verifiers ignore the extra field.
    const auto receipt = ledger::read_receipt(proof);
    ASSERT_TRUE(receipt);
    const auto certificate = ledger::read_certificate(file);
    ASSERT_TRUE(certificate);
    EXPECT_TRUE(ledger::verify_certificate(*certificate, node_.pinned(), known_keys()));

    const auto revocations = [&](const std::string& text, const ledger::Receipt& shown) {
        const auto verdict = verify(shown);
        EXPECT_TRUE(verdict);
        return ledger::verify_revocations(
            parse(text), shown, *verdict, node_.pinned(), known_keys()
        );
    };
    EXPECT_TRUE(revocations(before, *receipt)->empty());
    for (const auto& found :
         {revocations(proof, *receipt), revocations(file, certificate->receipts[0])}) {
        ASSERT_TRUE(found) << found.error().detail;
        ASSERT_EQ(found->size(), 1U);
        EXPECT_EQ(found->front().receipt.leaf.id.hex(), id_of(41));
        EXPECT_EQ(found->front().reason, "false_data");
    }
    // Another record of the batch has no revocation.
    const std::string other = get(path + "/1/proof").body;
    EXPECT_EQ(at(parse(other), "revocations"), "");
    const auto refused = revocations(proof, *ledger::read_receipt(other));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().pointer, "/revocations/0");
}

TEST_F(Certificates, AnExcludedRecordHasNoRevocation) {
    const Batch batch = this->batch(
        12, {{'7', alice, 500, yesterday - 86'400}, {'8', alice, 600, yesterday - 80'000}}
    );
    ASSERT_EQ(upload_lines(batch).status, 201);
    std::string body = proven_verdict(batch);
    body.replace(body.find(R"("accept","except":[])"), 20, R"("accept_except","except":[[0,0]])");
    const auto command = node_.command_by(node_.verifier(), "activity.attest", id_of(42), body, 3);
    ASSERT_EQ(desk_.post("/v1/activities/" + batch.id + "/attest", command).status, 200);
    const auto verdict = [&](const std::string& n) {
        const auto certificate = ledger::read_certificate(
            get_bodies("/v1/records/" + batch.id + "/" + n + "/result-proof").body
        );
        return ledger::verify_certificate(*certificate, node_.pinned(), known_keys());
    };
    EXPECT_TRUE(verdict("1"));
    ASSERT_FALSE(verdict("0"));
    EXPECT_EQ(verdict("0").error().detail, "the attestation excludes this record");
}

TEST_F(Certificates, RetirementListReportsOmissions) {
    retired(30, alice, for_company);
    const Response list = get("/v1/retirements");
    EXPECT_EQ(at(list, "data"), "[]");
    EXPECT_EQ(at(list, "omitted"), R"(["user"])");
}

// Rules 1 publish exact amounts.
class CertificatesUnderRules1 : public Certificates {
protected:
    CertificatesUnderRules1() : Certificates(1) {}
};

TEST_F(CertificatesUnderRules1, ABatchShowsWhatRevocationsTookBack) {
    const std::string path = "/v1/activities/" + id_of(10);
    EXPECT_EQ(at(get(path), "corrections/reversed"), R"("0")");
    EXPECT_EQ(at(get(path), "corrections/live"), "3");
    const Response first = revoke(40, "[[3,3]]");
    ASSERT_EQ(first.status, 200) << first.body;
    EXPECT_EQ(at(get(path), "corrections/reversed"), at(first, "result/reversed"));
    EXPECT_EQ(at(get(path), "corrections/live"), "2");
    ASSERT_EQ(revoke(41, "null").status, 200);
    EXPECT_EQ(at(get(path), "corrections/reversed"), at(get(path), "grams"));
    EXPECT_EQ(at(get(path), "corrections/live"), "0");
    EXPECT_EQ(at(get(path), "state"), R"("revoked")");
}

}  // namespace
}  // namespace tanji::api
