#include "tools/lib/attest/recheck.h"

#include "ledger/carbon/methodology/evaluate.h"
#include "ledger/log/batch.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"
#include "ledger/log/sample.h"
#include "tests/tools/points_fixture.h"
#include "tests/tools/terminal.h"
#include "tools/lib/client/commands.h"
#include "tools/lib/client/documents.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

// A node with one batch of five golden rides. Tests choose what it says about them.
class RecheckTest : public PointsTest {
protected:
    static constexpr const char* batch = redemption;

    RecheckTest() {
        const std::string lines = golden("citibike.records.ndjson");
        for (std::string_view left = lines; records.size() < 5 && !left.empty();) {
            const std::string_view line = left.substr(0, left.find('\n'));
            left.remove_prefix(line.size() + 1);
            records.push_back(*ledger::read_record(line));
        }
        const auto methodology =
            try_call([&] { return load_methodology(nullptr, golden_file("bike.json")); });
        const auto factors =
            try_call([&] { return load_factors(nullptr, golden_file("factors.json")); });
        ledger::Evaluator evaluator(*methodology, *factors);
        for (const ledger::Record& record : records) {
            const ledger::RecordInputs inputs{
                .inputs = record.inputs,
                .keys = record.keys,
                .quality = static_cast<char>(record.quality),
                .day = local_day(record.end, methodology->utc_offset_minutes),
            };
            micrograms.push_back(evaluator.evaluate(inputs)->micrograms);
            outcomes.emplace_back("counted");
            reduction += micrograms.back();
        }
        root = ledger::records_root(records);
        digests = {methodology->digest, factors->digest()};
    }

    void keep_batch() {
        log.leaves.resize(6);
        log.append(submission());
        objects = {
            {fmt::format("/v1/commands/{}/receipt?until=certified", batch), to_text(log.receipt(6))
            },
            {"/v1/methodologies/bike-test@1", golden("bike.json")},
            {"/v1/factors/factors-test@1", golden("factors.json")},
            {target(""), batch_json()},
            {target("/records"), records_json()},
            {target("/sample"), sample_json(records.size())},
            {target("/sample?count=3"), sample_json(3)},
            {"/v1/declarations?kind=objection&state=current&about=6&limit=500",
             R"({"data":[)" + objections + R"(],"next":""})"},
            {"/v1/schemes?limit=500", R"({"data":[{"scheme":"small")" + review + R"(}],"next":""})"
            },
        };
    }
    int attest(const std::vector<std::string>& more = {"--accept"}) {
        keep_batch();
        std::vector<std::string> words{
            "attest", batch, "-y", "--token-file", write("token", "tm1.x.y")
        };
        words.insert(words.end(), more.begin(), more.end());
        return run(words);
    }

    std::vector<ledger::Record> records;
    std::vector<Int128> micrograms;
    std::vector<std::string> outcomes;
    Int128 reduction = 0;
    Hash root;
    std::pair<Hash, Hash> digests;
    std::uint32_t sample_moved = 0;
    std::string earlier;  // from rules 3 on: records from the sample of a rejected batch
    std::string review;   // of the scheme
    std::string objections;
    bool signs_sum = true;  // false: the header has no sum, as under rules 3
    std::string draw_key = to_base64(ledger::draw_key_of(key).public_key().view());

private:
    static std::string target(std::string_view more) {
        return fmt::format("/v1/activities/{}{}", batch, more);
    }
    ledger::BatchHeader header() const {
        ledger::BatchHeader made;
        made.provider = "bike";
        made.scheme = "small";
        made.methodology = "bike-test@1";
        made.methodology_digest = digests.first;
        made.factors = "factors-test@1";
        made.factors_digest = digests.second;
        made.rank = "operator";
        made.region = "US";
        made.count = static_cast<std::uint32_t>(records.size());
        if (signs_sum) {
            made.inputs = {{"duration_s", 1}};
            made.reduction_ug = reduction;
        }
        made.records_root = root;
        made.evidence_root = ledger::empty_root();
        return made;
    }
    std::string header_json() const {
        JsonWriter text;
        ledger::write(text, header());
        return text.take();
    }
    ledger::Leaf submission() const {
        const Draft draft = client::submit_batch(header());
        const std::string payload =
            payload_of(draft, ledger_id, *CommandId::from_hex(batch), 1, Salt());
        const std::vector<const SigningKey*> signers{&key};
        ledger::Leaf leaf = SmallLog::leaf_of(ledger::sign_command(payload, signers));
        std::vector<Hash> results;
        results.reserve(records.size());
        for (std::size_t i = 0; i < records.size(); ++i) {
            results.push_back(ledger::leaf_hash(to_text(ledger::RecordResult{
                .index = i,
                .record = ledger::leaf_hash(to_text(records[i])),
                .outcome = tanji::outcome_of(outcomes[i]).value(),
                .ug = micrograms[i],
            })));
        }
        leaf.effects.results_root = ledger::tree_root(results);
        return leaf;
    }
    std::string batch_json() const {
        return fmt::format(
            R"({{"id":"{}","state":"submitted","scheme":"small","leaves":[6],"header":{}{}}})",
            batch,
            header_json(),
            earlier.empty() ? "" : R"(,"drawn_by":"verifier")"
        );
    }
    std::string records_json() const {
        std::string lines;
        for (std::size_t i = 0; i < records.size(); ++i) {
            lines += fmt::format(
                "{{\"index\":{},\"record\":{},\"result\":{{\"outcome\":\"{}\",\"ug\":\"{}\"}}}}\n",
                i,
                to_text(records[i]),
                outcomes[i],
                to_decimal(micrograms[i])
            );
        }
        return lines;
    }
    std::string sample_json(std::size_t wanted) const {
        const Hash tree = sha256("tree");
        const auto count = static_cast<std::uint32_t>(records.size());
        const auto seed = ledger::sampling_seed(*CommandId::from_hex(batch), 7, tree);
        std::string drawn;
        for (const std::uint32_t index :
             ledger::draw_sample(seed, count, static_cast<std::uint32_t>(wanted))) {
            drawn += fmt::format(
                "{}{}", drawn.empty() ? "" : ",", (index + sample_moved) % records.size()
            );
        }
        return fmt::format(
            R"({{"size":7,"root":"{}","count":{},"records":[{}]{}}})",
            tree.hex(),
            count,
            drawn,
            earlier.empty() ? ""
                            : fmt::format(R"(,"earlier":{},"draw_key":"{}")", earlier, draw_key)
        );
    }
};

TEST_F(RecheckTest, AVerdictNeedsAMatchingRecomputation) {
    EXPECT_EQ(attest(), 0) << err.str();
    EXPECT_THAT(only_command(), HasSubstr("activity.attest {\"batch\""));
    EXPECT_THAT(only_command(), HasSubstr("\"sampled\":5"));
    EXPECT_THAT(err.str(), HasSubstr("5 records recomputed, 0 differ; 5 are the sample"));
    EXPECT_THAT(err.str(), HasSubstr("g recomputed"));
}

TEST_F(RecheckTest, ALineOfANodeIsReadAsTheJsonParserReadsIt) {
    const std::string line = fmt::format(
        R"({{"index":0,"record":{},"result":{},"later":null}})",
        to_text(records[0]),
        to_text(ledger::RecordResult{
            .index = 0, .record = root, .outcome = Outcome::cut, .ug = -17, .salt = Salt{}
        })
    );
    const ServedRecord served = parse_records(line, batch).at(0);
    EXPECT_EQ(served.record, records[0]);
    EXPECT_EQ(served.outcome, "cut");
    EXPECT_TRUE(served.micrograms == -17);
    const auto parsed = [](const std::string& text) {
        const auto one = try_call([&] { return parse_records(text, batch).at(0); });
        return one ? to_text(one->record) + one->outcome + to_decimal(one->micrograms) : "error";
    };
    for (std::size_t at = 1; at < line.size(); ++at) {
        for (const std::string& changed : {
                 line.substr(0, at),
                 std::string(line).erase(at, 1),
                 std::string(line).replace(at, 1, "0"),
                 std::string(line).insert(at, "\\"),
                 std::string(line).insert(at, R"(,"x":{"a":0,"outcome":"capped","ug":"0"})"),
             }) {
            // A leading blank leaves the line to the JSON parser.
            ASSERT_EQ(parsed(changed), parsed(" " + changed)) << changed;
        }
    }
}

TEST_F(RecheckTest, OneMicrogramTooManyIsShownAndNotSigned) {
    micrograms[2] += 1;
    EXPECT_EQ(attest(), 4);
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_THAT(err.str(), HasSubstr("5 records recomputed, 1 differ"));
    EXPECT_THAT(err.str(), HasSubstr("1 µg"));
}

TEST_F(RecheckTest, ASumIsComparedOnlyIfTheProviderSignedOne) {
    reduction += 1;
    EXPECT_EQ(attest(), 4);
    EXPECT_THAT(err.str(), HasSubstr("✗ reduction"));
    err.str({});
    signs_sum = false;
    EXPECT_EQ(attest(), 0) << err.str();
    EXPECT_THAT(err.str(), Not(HasSubstr("as signed")));
}

TEST_F(RecheckTest, WithoutTheSecondPersonThatTheSchemeWantsNothingIsSent) {
    review = R"(,"reviewers":2)";
    EXPECT_EQ(attest(), 2);
    EXPECT_THAT(err.str(), HasSubstr("small wants 2 people of the verifier to sign"));
    EXPECT_EQ(attest({"--accept", "--envelope", path("verdict.json")}), 0) << err.str();
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(RecheckTest, DifferingRecordsCanBeExcepted) {
    micrograms[2] += 1;
    EXPECT_EQ(attest({"--except", "1,3-4"}), 4);
    EXPECT_EQ(attest({"--except", "1-2"}), 0) << err.str();
    EXPECT_THAT(only_command(), HasSubstr("\"except\":[[1,2]]"));
}

TEST_F(RecheckTest, MoreScatteredRecordsThanAVerdictNamesHaveToBeRejected) {
    std::string max = "0";
    for (int record = 2; record < 2'000; record += 2) {
        max += fmt::format(",{}", record);
    }
    EXPECT_EQ(attest({"--except", max + ",2000"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("has 1\u202F001 separate parts"));
    EXPECT_THAT(err.str(), HasSubstr("Reject the batch, and the provider sends the right records"));
    EXPECT_EQ(attest({"--reject", "--wrong", max + ",2000"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("put the others into your report"));
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_EQ(attest({"--except", max}), 0) << err.str();
}

TEST_F(RecheckTest, CapsAndEventsMayMakeLessOfARecordButNotMore) {
    outcomes[0] = "capped";
    micrograms[0] = 0;
    outcomes[1] = "cut";
    micrograms[1] -= 1;
    outcomes[3] = "conflict";
    micrograms[3] = 0;
    EXPECT_EQ(attest(), 0) << err.str();
    outcomes[1] = "capped";
    EXPECT_EQ(attest(), 4);
    EXPECT_THAT(sent(), SizeIs(1));
}

TEST_F(RecheckTest, RecordsThatWereNotSignedAreNotAttested) {
    records[4].salt = *Salt::from(std::string(Salt::length, 'x'));
    EXPECT_EQ(attest(), 4);
    EXPECT_THAT(err.str(), HasSubstr("the node's records are not those of batch"));
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(RecheckTest, AnotherMethodologyThanTheSignedOneIsNoticed) {
    digests.first = sha256("another");
    EXPECT_EQ(attest(), 4);
    EXPECT_THAT(
        err.str(), HasSubstr("the node's methodology or factors are not those of the batch")
    );
}

TEST_F(RecheckTest, ASampleThatDoesNotFollowFromTheSeedIsRefused) {
    sample_moved = 1;
    EXPECT_EQ(attest(), 4);
    EXPECT_THAT(err.str(), HasSubstr("does not follow from its seed"));
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(RecheckTest, ARejectionNeedsNoMatchingRecomputation) {
    micrograms[2] += 1;
    EXPECT_EQ(attest({"--reject", "--reason", "evidence"}), 0);
    EXPECT_THAT(only_command(), HasSubstr("\"verdict\":\"reject\""));
    EXPECT_THAT(only_command(), HasSubstr("\"sampled\":5"));
}

TEST_F(RecheckTest, NothingIsSignedWithoutReadingRecords) {
    keep_batch();
    const std::string report = write("report.txt", "twenty rides, all there");
    for (const std::vector<std::string>& more : std::vector<std::vector<std::string>>{
             {"--accept"},
             {"--reject"},
             {"--except", "1"},
             {"--accept", "--sampled", "20"},
             {"--accept", "--evidence", report},
             {"--accept", "--envelope", path("verdict.json")},
         }) {
        std::vector<std::string> words{"attest", batch, "-y"};
        words.insert(words.end(), more.begin(), more.end());
        EXPECT_EQ(run(words), 2) << testing::PrintToString(more);
    }
    EXPECT_THAT(err.str(), HasSubstr("no record was read"));
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_FALSE(std::filesystem::exists(path("verdict.json")));
}

TEST_F(RecheckTest, AVerifierMayStateItsOwnSampleAndReport) {
    keep_batch();
    const std::string report = write("report.txt", "twenty rides, all there");
    EXPECT_EQ(run({"attest", batch, "--accept", "-y", "--sampled", "20", "--evidence", report}), 0)
        << err.str();
    EXPECT_THAT(err.str(), HasSubstr("not recomputed"));
    EXPECT_THAT(only_command(), HasSubstr("\"sampled\":20"));
    EXPECT_THAT(only_command(), HasSubstr(sha256("twenty rides, all there").hex()));
}

TEST_F(RecheckTest, ADryRunNeedsNoToken) {
    keep_batch();
    EXPECT_EQ(run({"attest", batch, "--accept", "--dry-run"}), 0) << err.str();
    EXPECT_EQ(node.requests().back().target, "/v1/commands?dry_run=true");
    EXPECT_THAT(sent().front().signatures, IsEmpty()) << "nobody could send it";
}

TEST_F(RecheckTest, WithoutAReportTheVerdictRefersToTheRecomputation) {
    EXPECT_EQ(attest(), 0) << err.str();
    const std::string folder = path("state") + "/tanji/reports";
    std::vector<std::string> reports;
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
        reports.push_back(read(entry.path().string()));
    }
    ASSERT_THAT(reports, SizeIs(1));
    EXPECT_THAT(only_command(), HasSubstr(sha256(reports.front()).hex()));
    EXPECT_THAT(reports.front(), HasSubstr("\"records\":5"));
    EXPECT_THAT(reports.front(), HasSubstr("\"differences\":[]"));
    EXPECT_THAT(err.str(), HasSubstr("report, keep it: " + folder));
}

TEST_F(RecheckTest, AsManyAreSampledAsTheVerifierAsksFor) {
    EXPECT_EQ(attest({"--accept", "--sampled", "3"}), 0) << err.str();
    EXPECT_THAT(only_command(), HasSubstr("\"sampled\":3"));
    EXPECT_THAT(err.str(), HasSubstr("3 are the sample"));
}

TEST_F(RecheckTest, PromptNamesTheVerdict) {
    keep_batch();
    const Terminal terminal("n\n");
    EXPECT_EQ(
        run_asking({"attest", batch, "--except", "1,3-4", "--token-file", write("token", "t")}), 2
    );
    ASSERT_EQ(records[0].account, records[2].account) << "one floor for both";
    EXPECT_THAT(
        err.str(),
        HasSubstr(fmt::format(
            "Accept the batch without records 1,3-4: {} g are issued; assurance limited, 5 records "
            "sampled. Sign this verdict? [y/N]",
            with_separators((micrograms[0] + micrograms[2]) / tanji::micrograms_per_gram)
        ))
    );
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(RecheckTest, VerdictReportsIssuance) {
    result = R"({"state":"issued","grams":"52503","points":"52500"})";
    EXPECT_EQ(attest(), 0);
    EXPECT_THAT(err.str(), HasSubstr("issued: 52\u202F503 g and 52\u202F500 points"));
}

// --- Batches whose sample the verifier draws ---

TEST_F(RecheckTest, TheVerifiersKeyDrawsTheSample) {
    earlier = "[]";
    EXPECT_EQ(attest({"--accept", "--method", "sample"}), 0) << err.str();
    const auto command = ledger::read_command(sent().front().payload);
    ASSERT_TRUE(command);
    EXPECT_EQ(command->version, 3U);
    const auto proof = VrfProof::from_hex(command->body.text_in("draw"));
    ASSERT_TRUE(proof);
    const auto text = ledger::draw_text(ledger_id, *CommandId::from_hex(batch), root);
    EXPECT_TRUE(check_vrf(ledger::draw_key_of(key).public_key(), text, *proof));
    EXPECT_THAT(only_command(), HasSubstr(R"("except":[],"method":"sample")"));
    EXPECT_THAT(
        command->body.text_in("statement"), HasSubstr("of the random sample. All 5 records ")
    );
}

TEST_F(RecheckTest, AnotherDrawKeyThanTheLedgersShowsAndSignsNothing) {
    earlier = "[]";
    const auto other = SigningKey::from_seed(std::string(32, 'c'));
    draw_key = to_base64(ledger::draw_key_of(other).public_key().view());
    EXPECT_EQ(attest({"--accept", "--method", "sample"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("draws another sample than the one that counts"));
    EXPECT_THAT(sent(), IsEmpty());
    const std::string token = write("token", "tm1.x.y");
    EXPECT_EQ(run({"show", "sample", batch, "--token-file", token}), 2);
    EXPECT_THAT(out.str(), IsEmpty());
    const std::string file = write("draw.key", other.to_pem());
    EXPECT_EQ(run({"show", "sample", batch, "--token-file", token, "--draw-key", file}), 0)
        << err.str();
    EXPECT_THAT(out.str(), HasSubstr("RECORD"));
}

TEST_F(RecheckTest, ALostDrawKeyLeavesOnlyTheRejection) {
    earlier = "[]";
    const auto lost = SigningKey::from_seed(std::string(32, 'c'));
    draw_key = to_base64(ledger::draw_key_of(lost).public_key().view());
    EXPECT_EQ(attest({"--reject"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("another verifier can accept the batch. Or reject it with"));
    EXPECT_EQ(attest({"--accept", "--no-draw"}), 2);
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_EQ(attest({"--reject", "--no-draw"}), 0) << err.str();
    EXPECT_THAT(only_command(), HasSubstr(R"("draw":null)"));
}

TEST_F(RecheckTest, ABatchFromBeforeTheFirstDrawKeyCanOnlyBeRejected) {
    earlier = "[]";
    draw_key.clear();
    EXPECT_EQ(attest({"--accept", "--method", "sample"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("your member had no draw key when this batch came"));
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_EQ(attest({"--reject"}), 0) << err.str();
    EXPECT_THAT(only_command(), HasSubstr(R"("draw":null)"));
}

TEST_F(RecheckTest, RegistrarSamplesWithItsOwnKey) {
    earlier = "[]";
    draw_key.clear();
    keep_batch();
    EXPECT_EQ(run({"show", "sample", batch, "--token-file", write("token", "tm1.x.y")}), 0);
    EXPECT_THAT(out.str(), HasSubstr("RECORD"));
    EXPECT_THAT(err.str(), HasSubstr("nobody else can check this draw"));
}

TEST_F(RecheckTest, ReasonableAssuranceNeedsManualReview) {
    earlier = "[]";
    EXPECT_EQ(attest({"--accept", "--level", "reasonable"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("reasonable assurance needs a review by people"));
    EXPECT_EQ(attest({"--accept", "--level", "reasonable", "--looked", "1"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("records of the first 73 draws have no finding"));
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_EQ(attest({"--accept", "--level", "reasonable", "--looked", "drawn"}), 0) << err.str();
}

TEST_F(RecheckTest, OnlyTheVerifierSaysThatPeopleChecked) {
    earlier = "[]";
    EXPECT_EQ(attest(), 2);
    EXPECT_THAT(err.str(), HasSubstr("small requires a review by people"));
    EXPECT_THAT(sent(), IsEmpty());
    const auto body_with = [&](const std::vector<std::string>& words) {
        EXPECT_EQ(attest(words), 0) << err.str();
        const auto command = ledger::read_command(sent().back().payload);
        EXPECT_EQ(command->version, 3U);
        return to_canonical_text(command->body);
    };
    EXPECT_THAT(body_with({"--accept", "--method", "sample"}), HasSubstr(R"("sample","draw":")"));
    EXPECT_THAT(body_with({"--accept", "--looked", "drawn"}), HasSubstr(R"("sample","draw":")"));
    EXPECT_THAT(body_with({"--accept", "--looked", "0-4"}), HasSubstr(R"("all","draw":null)"));
    const std::string rejection = body_with({"--reject", "--wrong", "1-3"});
    EXPECT_THAT(rejection, HasSubstr(R"("except":[],"method":"sample")"));
    EXPECT_THAT(rejection, testing::Not(HasSubstr("Wrong")));
    draw_key.clear();
    EXPECT_THAT(body_with({"--accept", "--method", "all"}), HasSubstr("People checked every"));
    review = R"(,"reviewers":0)";
    const std::string recomputed = body_with({"--accept"});
    EXPECT_THAT(recomputed, HasSubstr(R"("program","draw":null)"));
    EXPECT_THAT(recomputed, HasSubstr("no check by a person. All 5 records were recomputed."));
}

TEST_F(RecheckTest, AProgramSignsOnlyWhatItHasRecomputed) {
    earlier = "[2]";
    review = R"(,"reviewers":0)";
    EXPECT_EQ(attest(), 4);
    EXPECT_THAT(err.str(), HasSubstr("first number 2, were drawn from an earlier batch"));
    earlier = "[]";
    EXPECT_EQ(attest({"--accept", "--level", "reasonable"}), 2);
    EXPECT_EQ(run({"attest", batch, "--accept", "--evidence", std::string(64, 'e'), "-y"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("--method program recomputes the records"));
    micrograms[2] += 1;
    EXPECT_EQ(attest(), 4);
    rules = 3;
    EXPECT_EQ(attest({"--accept", "--method", "all"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("tanji rules activate latest"));
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(RecheckTest, OnlyAPersonAcceptsOverAnOpenObjection) {
    earlier = "[]";
    review = R"(,"reviewers":0)";
    objections = R"({"id":"d1","owner":"metro","note":"The docks were closed."})";
    const std::string shown = "metro objects in declaration d1: The docks were closed.";
    EXPECT_EQ(attest(), 1);
    EXPECT_THAT(err.str(), HasSubstr(shown));
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_EQ(attest({"--accept", "--method", "all"}), 0) << err.str();
    EXPECT_THAT(err.str(), HasSubstr(shown));
    EXPECT_THAT(sent(), SizeIs(1));
}

TEST_F(RecheckTest, TooManyWrongDrawsAreNotSigned) {
    earlier = "[]";
    const auto max = std::ranges::max_element(micrograms) - micrograms.begin();
    const std::string record = std::to_string(max);
    EXPECT_EQ(attest({"--except", record, "--level", "reasonable", "--looked", record}), 4);
    EXPECT_THAT(err.str(), HasSubstr("draws hit wrong records, so more of the batch may be wrong"));
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_EQ(attest({"--reject", "--looked", record, "--wrong", record}), 0) << err.str();
    EXPECT_THAT(only_command(), HasSubstr(R"("verdict":"reject","except":[],"method":"sample")"));
}

TEST_F(RecheckTest, ANumberOfRecordsIsNoFinding) {
    earlier = "[]";
    EXPECT_EQ(attest({"--accept", "--sampled", "20"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("--method sample, all or program"));
}

TEST_F(RecheckTest, ARevocationPrintsWhatItTakesBack) {
    rules = 2;  // later ones keep the sums out of the outcome
    keep_batch();
    objects.emplace_back("/v1/keys/" + key.id().hex(), R"({"owner":"check"})");
    verdict = {
        200,
        R"({"type":"activity.revoke","outcome":"applied","simulated":true,)"
        R"("result":{"reversed":"2634","owed":"34","points_revoked":"2600"}})"
    };
    EXPECT_EQ(run({"revoke", batch, "--dry-run"}), 0) << err.str();
    EXPECT_THAT(
        err.str(),
        HasSubstr("it would take back 2\u202F634 g and 2\u202F600 points; bike then owes 34 g")
    );
    const Terminal terminal("n\n");
    EXPECT_EQ(run_asking({"revoke", batch}), 2);
    EXPECT_THAT(err.str(), HasSubstr("Take back 2\u202F634 g and 2\u202F600 points; bike"));
    EXPECT_THAT(node.requests().back().head, HasSubstr("Authorization: Bearer tg1."));
    EXPECT_THAT(sent(), SizeIs(2)) << "two dry runs";
}

TEST_F(RecheckTest, TheSampleIsATableForPeople) {
    keep_batch();
    EXPECT_EQ(run({"show", "sample", batch}), 2) << "without a token";
    EXPECT_EQ(run({"show", "sample", batch, "--token-file", write("token", "t")}), 0) << err.str();
    EXPECT_THAT(out.str(), HasSubstr("RECORD  FROM "));
    for (const ledger::Record& record : records) {
        EXPECT_THAT(out.str(), HasSubstr(record.account.hex()));
        EXPECT_THAT(out.str(), HasSubstr(local_time_text(record.start * 1'000).substr(0, 19)));
        EXPECT_THAT(out.str(), HasSubstr("  " + with_separators(record.inputs.front()) + "  "));
    }
    out.str({});
    EXPECT_EQ(run({"show", "sample", batch, "--token-file", path("token"), "--json"}), 0);
    EXPECT_THAT(out.str(), HasSubstr("\"outcome\":\"counted\",\"ug\":\""));
}

}  // namespace
}  // namespace tanji::tools
