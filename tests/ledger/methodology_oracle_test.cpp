#include "ledger/carbon/methodology/cap.h"
#include "ledger/carbon/methodology/evaluate.h"
#include "tests/ledger/methodology_support.h"
#include "tests/support/seed.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <random>
#include <sstream>
#include <vector>

#include <unistd.h>

// Compares our results with those of the independent evaluator in tests/oracle.
namespace tanji::ledger::test {
namespace {

const std::vector<std::string> oracle_documents = {
    "bus-jjj",
    "bus-shenzhen",
    "e-invoice",
    "ev-jjj",
    "household-electricity",
    "metro-jjj",
    "metro-shenzhen",
    "recycling",
    "shared-bike-jjj",
    "walking-jjj",
};

// The result of a record, in the words that the script below prints.
std::string outcome_text(
    Evaluator& evaluator,
    const RecordInputs& record,
    std::string_view account,
    std::string_view subject,
    Windows& windows
) {
    const auto evaluated = evaluator.evaluate(record);
    if (!evaluated) {
        return std::string(name_of(evaluated.error().code));
    }
    if (!evaluated->required) {
        return "ineligible 0";
    }
    const Charged charged = charge(
        evaluator.methodology(),
        evaluated->micrograms,
        account,
        subject,
        civil_from_day(record.day),
        windows
    );
    return fmt::format("{} {}", name_of(charged.outcome), charged.micrograms);
}

// Reads one JSON object per line and prints one line per document and record.
constexpr std::string_view script = R"(
import datetime, json, os, sys
sys.path.insert(0, os.path.dirname(sys.argv[1]))
import check_methodologies as oracle
factors, _ = oracle.load(sys.argv[2])
oracle.check_factors(factors, "factors")
for line in open(sys.argv[3], encoding="utf-8"):
    case = json.loads(line)
    try:
        method = oracle.Method(case["document"], "document")
    except oracle.Fault as fault:
        print("refused", str(fault).split(":")[0])
        continue
    print("read")
    windows = {}
    for r in case["records"]:
        day = datetime.date.fromisoformat(r["day"])
        values = {"input": {k: int(v) for k, v in r["inputs"].items()}, "key": r["keys"], "factor": {},
                  "parameter": {p["parameter"]: int(p["value"]) for p in method.doc["parameters"]}}
        for f in method.doc["factors"]:
            row = oracle.look_up(factors["rows"], f, r["keys"], day)
            if row is None or int(row["value"]) > int(f["max"]):
                break
            values["factor"][f["factor"]] = int(row["value"])
        else:
            print(*method.record(values, r["quality"], r["account"], r["subject"], day, windows))
            continue
        print("factor_missing")
)";

struct OracleTest : testing::Test {
    void SetUp() override {
        seed = tests::chosen_seed();
        random.seed(seed);
        folder = std::filesystem::temp_directory_path() /
                 fmt::format("tanji-methodology-{}-{}", ::getpid(), seed);
        std::filesystem::create_directories(folder);
    }
    void TearDown() override { std::filesystem::remove_all(folder); }

    std::uint64_t below(std::uint64_t limit) {
        return std::uniform_int_distribution<std::uint64_t>(0, limit - 1)(random);
    }

    // The oracle's output for these cases.
    std::vector<std::string> ask(
        const std::string& factors, const std::vector<std::string>& cases
    ) {
        std::ofstream(folder / "script.py") << script;
        std::ofstream(folder / "factors.json") << factors;
        std::ofstream out(folder / "cases");
        for (std::string line : cases) {
            std::ranges::replace(line, '\n', ' ');
            out << line << '\n';
        }
        out.close();
        const std::string command = fmt::format(
            "cd '{0}' && PYTHONDONTWRITEBYTECODE=1 python3 script.py '{1}' factors.json cases > "
            "answers",
            folder.string(),
            std::filesystem::absolute(oracle).string()
        );
        EXPECT_EQ(std::system(command.c_str()), 0) << command;
        std::istringstream answers(read_file(folder / "answers"));
        std::vector<std::string> lines;
        for (std::string line; std::getline(answers, line);) {
            lines.push_back(line);
        }
        return lines;
    }

    // Makes a random record of the methodology. Returns its text for the oracle and stores our own
    // result.
    std::string random_record(Evaluator& evaluator, Windows& windows, std::string& ours) {
        const Methodology& methodology = evaluator.methodology();
        std::vector<Amount> inputs;
        std::string input_text;
        for (const Input& input : methodology.inputs) {
            const auto range = static_cast<std::uint64_t>(input.max - input.min) + 1;
            // Small numbers and the two limits are as important as the wide range between them.
            const std::uint64_t offset = below(4) == 0   ? range - 1
                                         : below(4) == 0 ? below(std::min<std::uint64_t>(range, 10))
                                                         : below(range);
            inputs.push_back(input.min + static_cast<Amount>(offset));
            input_text += fmt::format(
                R"({}"{}":"{}")", input_text.empty() ? "" : ",", input.name, inputs.back()
            );
        }
        std::vector<std::uint16_t> keys;
        std::string key_text;
        for (const Key& key : methodology.keys) {
            keys.push_back(static_cast<std::uint16_t>(below(key.values.size())));
            key_text += fmt::format(
                R"({}"{}":"{}")", key_text.empty() ? "" : ",", key.name, key.values[keys.back()]
            );
        }
        auto quality = methodology.discounts_ppm.begin();
        std::advance(quality, static_cast<long>(below(methodology.discounts_ppm.size())));
        const RecordInputs record = {
            .inputs = inputs,
            .keys = keys,
            .quality = quality->first,
            .day =
                day_from_civil(parse_date("2021-01-01").value()) + static_cast<Day>(below(2'200)),
        };
        EXPECT_TRUE(check_record_inputs(methodology, record));
        const std::string account = below(2) == 0 ? "u1" : "u2";
        const std::string subject = below(2) == 0 ? "s1" : "s2";
        ours = outcome_text(evaluator, record, account, subject, windows);
        return fmt::format(
            R"({{"account":"{}","subject":"{}","day":"{}","inputs":{{{}}},"keys":{{{}}},"quality":"{}"}})",
            account,
            subject,
            to_text(civil_from_day(record.day)),
            input_text,
            key_text,
            record.quality
        );
    }

    std::filesystem::path oracle = oracle_folder() / "check_methodologies.py";
    std::filesystem::path folder;
    std::uint64_t seed = 0;
    std::mt19937_64 random;
};

TEST_F(OracleTest, DocumentsHaveTheDigestOfTheOracle) {
    const auto set = read_factor_set(read_file(oracle_folder() / "factors.json"));
    ASSERT_TRUE(set) << set.error().detail << set.error().pointer;
    std::string expected =
        fmt::format("{}  {}  {} rows\n", set->digest().hex(), set->ref(), set->rows().size());
    std::string paths;
    for (const std::string& name : oracle_documents) {
        const auto path = oracle_folder() / "methodologies" / (name + ".json");
        const auto methodology = read_methodology(read_file(path));
        ASSERT_TRUE(methodology) << name << methodology.error().detail;
        EXPECT_EQ(methodology->ref, name + "@1");
        expected += fmt::format(
            "{}  {}  {} vectors\n",
            methodology->digest.hex(),
            methodology->ref,
            methodology->vectors.size()
        );
        paths += fmt::format(" '{}'", path.string());
    }
    const std::string command = fmt::format(
        "PYTHONDONTWRITEBYTECODE=1 python3 '{}' '{}' {} > '{}'",
        oracle.string(),
        (oracle_folder() / "factors.json").string(),
        paths,
        (folder / "answer").string()
    );
    ASSERT_EQ(std::system(command.c_str()), 0);
    EXPECT_EQ(read_file(folder / "answer"), expected);
}

TEST_F(OracleTest, RandomRecordsGiveTheResultsOfTheOracle) {
    const std::string factors = read_file(oracle_folder() / "factors.json");
    const FactorSet set = read_factor_set(factors).value();
    std::vector<std::string> cases;
    std::vector<std::string> ours;
    for (const std::string& name : oracle_documents) {
        const std::string document =
            read_file(oracle_folder() / "methodologies" / (name + ".json"));
        const Methodology methodology = read_methodology(document).value();
        Evaluator evaluator(methodology, set);
        WindowMap windows;
        std::string records;
        ours.emplace_back("read");
        for (int i = 0; i < 200; ++i) {
            records += i == 0 ? "" : ",";
            records += random_record(evaluator, windows, ours.emplace_back());
        }
        cases.push_back(fmt::format(R"({{"document":{},"records":[{}]}})", document, records));
    }
    EXPECT_EQ(ask(factors, cases), ours);
}

// --- Random methodologies ---

// Writes random expressions. Their units always match, but they may be too large or overflow.
class Writer {
public:
    explicit Writer(std::mt19937_64& random) : random_(random) {}

    std::string number(bool in_ug, int depth) {
        if (depth == 0 || below(4) == 0) {
            return leaf(in_ug);
        }
        const auto same = [&] { return number(in_ug, depth - 1); };
        const auto plain = [&] { return number(false, depth - 1); };
        switch (below(8)) {
            case 0:
                return fmt::format(R"({{"sum":[{},{},{}]}})", same(), same(), same());
            case 1:
                return fmt::format(R"({{"difference":[{},{}]}})", same(), same());
            case 2:
                return fmt::format(R"({{"product":[{},{}]}})", same(), plain());
            case 3:
                return fmt::format(R"({{"min":[{},{}]}})", same(), same());
            case 4:
                return fmt::format(R"({{"max":[{},{},{}]}})", same(), same(), same());
            case 5:
                return fmt::format(
                    R"({{"clamp":[{},{{"parameter":"low-{}"}},{{"parameter":"high-{}"}}]}})",
                    same(),
                    in_ug ? "ug" : "1",
                    in_ug ? "ug" : "1"
                );
            case 6:
                return fmt::format(
                    R"({{"if":{{"when":{},"then":{},"else":{}}}}})",
                    condition(depth - 1),
                    same(),
                    same()
                );
            default:
                return ratio(in_ug, depth);
        }
    }

    std::string condition(int depth) {
        if (depth <= 1 || below(3) == 0) {
            return below(2) == 0 ? R"({"is":["k1","x"]})" : R"({"is":["k2","q"]})";
        }
        switch (below(5)) {
            case 0:
                return fmt::format(
                    R"({{"less":[{},{}]}})", number(true, depth - 1), number(true, depth - 1)
                );
            case 1:
                return fmt::format(
                    R"({{"at_least":[{},{}]}})", number(false, depth - 1), number(false, depth - 1)
                );
            case 2:
                return fmt::format(R"({{"not":{}}})", condition(depth - 1));
            case 3:
                return fmt::format(
                    R"({{"all":[{},{}]}})", condition(depth - 1), condition(depth - 1)
                );
            default:
                return fmt::format(
                    R"({{"any":[{},{}]}})", condition(depth - 1), condition(depth - 1)
                );
        }
    }

private:
    std::string ratio(bool in_ug, int depth) {
        // Most divisors are above zero. Some are not, to test the check of bounds.
        std::string divisor = number(false, depth > 1 ? depth - 2 : 0);
        if (below(8) != 0) {
            divisor = fmt::format(R"({{"max":[{},{{"parameter":"low-1"}}]}})", divisor);
        }
        return fmt::format(
            R"({{"ratio":{{"of":{},"times":{},"over":{},"round":"{}"}}}})",
            number(in_ug, depth - 1),
            number(false, depth - 1),
            divisor,
            below(2) == 0 ? "down" : "up"
        );
    }

    std::string leaf(bool in_ug) {
        const std::string_view unit = in_ug ? "ug" : "1";
        switch (below(4)) {
            case 0:
                return fmt::format(R"({{"factor":"f-{}"}})", unit);
            case 1:
                return fmt::format(R"({{"parameter":"low-{}"}})", unit);
            default:
                return fmt::format(R"({{"input":"i-{}"}})", unit);
        }
    }

    std::uint64_t below(std::uint64_t limit) {
        return std::uniform_int_distribution<std::uint64_t>(0, limit - 1)(random_);
    }

    std::mt19937_64& random_;
};

constexpr std::string_view random_document = R"({{
"tanji":"methodology/1","methodology":"random@1","title":{{"en":"r","zh":"r"}},"status":"verified","note":"",
"regions":["CN"],"utc_offset_minutes":480,"valid_from":null,"valid_to":null,
"sources":[{{"source":"s","title":"t","locator":"l","status":"verified"}}],
"event":{{"kind":"k","by":"interval","tolerance_s":0,"reporters":["app"]}},
"handling":{{"report_within_days":31,"settle_days":0,"attest_within_days":60}},
"inputs":[{{"input":"i-ug","unit":"ug","min":"{0}","max":"{1}","meaning":""}},{{"input":"i-1","unit":"1","min":"{2}","max":"{3}","meaning":""}}],
"keys":[{{"key":"k1","values":["x","y"],"meaning":""}},{{"key":"k2","values":["p","q","r"],"meaning":""}}],
"factors":[{{"factor":"f-ug","quantity":"ug","where":{{"d":{{"key":"k1"}}}},"year":"latest","unit":"ug","max":"{4}"}},
 {{"factor":"f-1","quantity":"plain","where":{{"d":"fixed","e":{{"key":"k2"}}}},"year":"none","unit":"1","max":"100"}}],
"parameters":[{{"parameter":"low-ug","unit":"ug","value":"{5}","source":"s"}},{{"parameter":"high-ug","unit":"ug","value":"{6}","source":"s"}},
 {{"parameter":"low-1","unit":"1","value":"1","source":"s"}},{{"parameter":"high-1","unit":"1","value":"50","source":"s"}}],
"require":{7},"baseline":{8},"project":{9},"leakage":{10},"negative":"{11}",
"quality":[{{"quality":"A","discount_ppm":0}},{{"quality":"B","discount_ppm":{12}}}],
"caps":[{{"group":"g1","per":"account","window":"day","records":3,"micrograms":null}},{{"group":"g1","per":"subject","window":"month","records":null,"micrograms":"{13}"}},
 {{"group":"g1","per":"account","window":"day","records":null,"micrograms":"{14}"}}],
"vectors":[{{"vector":"","factors":{{}},"records":[],"grams":{{}}}},{{"vector":"","factors":{{}},"records":[],"grams":{{}}}},{{"vector":"","factors":{{}},"records":[],"grams":{{}}}}]
}})";

constexpr std::string_view random_factors = R"({
"tanji":"factors/1","set":"random-factors@1","title":{"en":"r","zh":"r"},
"sources":[{"source":"s","title":"t","locator":"l","status":"verified"}],
"rows":[
{"row":"1","quantity":"ug","where":{"d":"x"},"year":2020,"unit":"ug","value":"900","rounded":"exact","gas":"CO2","published":"","valid_from":null,"valid_to":null,"source":"s","status":"verified"},
{"row":"2","quantity":"ug","where":{"d":"x"},"year":2023,"unit":"ug","value":"800","rounded":"exact","gas":"CO2","published":"","valid_from":"2024-02-29","valid_to":"2026-01-01","source":"s","status":"verified"},
{"row":"3","quantity":"ug","where":{"d":"x"},"year":null,"unit":"ug","value":"1","rounded":"exact","gas":"CO2","published":"","valid_from":null,"valid_to":null,"source":"s","status":"verified"},
{"row":"4","quantity":"ug","where":{"d":"y"},"year":2022,"unit":"ug","value":"70000","rounded":"exact","gas":"CO2","published":"","valid_from":null,"valid_to":null,"source":"s","status":"verified"},
{"row":"5","quantity":"plain","where":{"d":"fixed","e":"p"},"year":null,"unit":"1","value":"3","rounded":"exact","gas":"CO2","published":"","valid_from":null,"valid_to":null,"source":"s","status":"verified"},
{"row":"6","quantity":"plain","where":{"d":"fixed","e":"q"},"year":null,"unit":"1","value":"0","rounded":"exact","gas":"CO2","published":"","valid_from":null,"valid_to":"2026-06-01","source":"s","status":"verified"},
{"row":"7","quantity":"plain","where":{"d":"fixed","e":"r"},"year":null,"unit":"1","value":"100","rounded":"exact","gas":"CO2","published":"","valid_from":null,"valid_to":null,"source":"s","status":"verified"},
{"row":"8","quantity":"plain","where":{"d":"fixed"},"year":null,"unit":"1","value":"7","rounded":"exact","gas":"CO2","published":"","valid_from":null,"valid_to":null,"source":"s","status":"verified"}
]})";

TEST_F(OracleTest, RandomMethodologiesGiveTheResultsOfTheOracle) {
    const FactorSet set = read_factor_set(random_factors).value();
    Writer writer(random);
    std::vector<std::string> cases;
    std::vector<std::string> ours;
    int accepted = 0;
    for (int i = 0; i < 400; ++i) {
        const auto up_to = [&](std::uint64_t bits) {
            return below(std::uint64_t{1} << (1 + below(bits)));
        };
        const std::uint64_t min_ug = up_to(10);
        const std::uint64_t min_1 = up_to(3);
        const std::uint64_t low = up_to(20);
        const auto term = [&] { return writer.number(true, static_cast<int>(below(5))); };
        const std::string document = fmt::format(
            random_document,
            min_ug,
            min_ug + up_to(40),
            min_1,
            min_1 + up_to(10),
            below(8) == 0 ? 70'000 : 1'000'000,
            low,
            low + up_to(30),
            below(2) == 0 ? "null" : writer.condition(3),
            term(),
            below(2) == 0 ? "null" : term(),
            below(3) == 0 ? term() : "null",
            below(2) == 0 ? "zero" : "net",
            below(1'000'001),
            up_to(40),
            up_to(40)
        );
        const auto methodology = read_methodology(document);
        std::string records;
        if (methodology) {
            ++accepted;
            ours.emplace_back("read");
            Evaluator evaluator(*methodology, set);
            WindowMap windows;
            for (int j = 0; j < 20; ++j) {
                records += j == 0 ? "" : ",";
                records += random_record(evaluator, windows, ours.emplace_back());
            }
        } else {
            ours.push_back("refused " + methodology.error().reason);
        }
        cases.push_back(fmt::format(R"({{"document":{},"records":[{}]}})", document, records));
    }
    EXPECT_GT(accepted, 100);
    std::vector<std::string> theirs = ask(std::string(random_factors), cases);
    // If a document has two faults, the oracle may report the other one.
    ASSERT_EQ(theirs.size(), ours.size());
    for (std::size_t i = 0; i < ours.size(); ++i) {
        if (ours[i] == "refused too_complex" && theirs[i] == "refused may_overflow") {
            theirs[i] = ours[i];
        }
        ASSERT_EQ(ours[i], theirs[i]) << "line " << i << ", TANJI_SEED=" << seed;
    }
}

// --- The examples in docs/rules.md, "Issue" ---

struct WorkedExample : OracleTest {
    void SetUp() override {
        OracleTest::SetUp();
        set = read_factor_set(read_file(oracle_folder() / "factors.json")).value();
    }

    std::string document(const std::string& name) const {
        return read_file(oracle_folder() / "methodologies" / (name + ".json"));
    }

    Amount micrograms(
        const std::string& text,
        const std::vector<Amount>& inputs,
        std::string_view day = "2026-03-02",
        const std::vector<std::uint16_t>& keys = {}
    ) const {
        const auto methodology = read_methodology(text);
        EXPECT_TRUE(methodology) << methodology.error().detail;
        Evaluator evaluator(*methodology, set);
        const RecordInputs record = {
            .inputs = inputs, .keys = keys, .day = day_from_civil(parse_date(day).value())
        };
        EXPECT_TRUE(check_record_inputs(*methodology, record));
        return evaluator.evaluate(record)->micrograms;
    }

    FactorSet set;
};

TEST_F(WorkedExample, ThreeMetroRidesInShenzhenAre597Grams) {
    const std::string metro = document("metro-shenzhen");
    const Amount sum =
        micrograms(metro, {8'570}) + micrograms(metro, {3'210}) + micrograms(metro, {1'005});
    EXPECT_EQ(sum, 597'059'500);
    EXPECT_EQ(sum_up(sum).grams, 597);
}

TEST_F(WorkedExample, ASharedBicycleRideIs228Grams) {
    EXPECT_EQ(micrograms(document("shared-bike-jjj"), {2'400}), 249'600'000 - 20'880'000);
}

TEST_F(WorkedExample, ALossOfAHouseholdIsOffsetAgainstItsGain) {
    const std::string household = document("household-electricity");
    const Amount good = micrograms(household, {11'300, 9'000});
    const Amount bad = micrograms(household, {11'000, 12'100}, "2026-03-03");
    EXPECT_EQ(good, 1'220'380'000);
    EXPECT_EQ(bad, -583'660'000);
    EXPECT_EQ(sum_up(good).grams, 1'220);
    EXPECT_EQ(sum_up(good + bad).grams, 636);
    // The order does not matter in separate batches either.
    EXPECT_EQ(sum_up(good, sum_up(bad).deficit).grams, 636);
    EXPECT_EQ(micrograms(household, {10'000, 9'000}, "2022-06-01"), 536'600'000);
}

TEST_F(WorkedExample, AnElectricCarSavesPetrolLessItsElectricity) {
    std::string car = document("ev-jjj");
    car = changed(
        car,
        R"("meaning":"distance driven by one vehicle in one day, from the odometer"})",
        R"("meaning":""},{"input":"energy_wh","unit":"Wh","min":"0","max":"1000000","meaning":""})"
    );
    car = changed(
        car,
        R"({"factor":"electric","quantity":"emission.transport","where":{"region":"jing-jin-ji","mode":"electric-car"},"year":"none","unit":"ug/m","max":"1000000"})",
        R"({"factor":"grid","quantity":"grid.electricity","where":{"region":"cn","scope":"average"},"year":"latest","unit":"ug/Wh","max":"1000000"})"
    );
    car = changed(
        car,
        R"({"product":[{"input":"distance_m"},{"factor":"electric"}]})",
        R"({"product":[{"input":"energy_wh"},{"factor":"grid"}]})"
    );
    constexpr std::string_view none = R"({"vector":"none","factors":{},"records":[],"grams":{}})";
    car =
        car.substr(0, car.find("\"vectors\":")) + fmt::format("\"vectors\":[{0},{0},{0}]}}", none);
    EXPECT_EQ(micrograms(car, {43'200, 6'480}), 7'361'712'000);
}

TEST_F(WorkedExample, TheSixthInvoiceOfADayIsCapped) {
    const Methodology invoices = read_methodology(document("e-invoice")).value();
    WindowMap windows;
    Int128 sum = 0;
    Outcome last = Outcome::zero;
    for (int i = 0; i < 6; ++i) {
        const Charged charged = charge(
            invoices,
            micrograms(document("e-invoice"), {1}),
            "u1",
            "",
            parse_date("2026-03-02").value(),
            windows
        );
        sum += charged.micrograms;
        last = charged.outcome;
    }
    EXPECT_EQ(last, Outcome::capped);
    EXPECT_EQ(sum_up(sum).grams, 25);
}

TEST_F(WorkedExample, AKilogramOfAluminiumCansIs8123Grams) {
    EXPECT_EQ(micrograms(document("recycling"), {1'000}, "2026-03-02", {0}), 8'123'239'000);
}

}  // namespace
}  // namespace tanji::ledger::test
