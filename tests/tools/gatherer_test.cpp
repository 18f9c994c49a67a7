// A provider imports every day, and each ride arrives once.
#include "ledger/base/rules.h"
#include "ledger/log/command.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tests/tools/small_log.h"
#include "tools/cmd/tanji/import/queued_records.h"
#include "tools/cmd/tanji/import/record_pool.h"
#include "tools/lib/client/documents.h"
#include "tools/lib/trust/trust.h"

#include <algorithm>
#include <ctime>
#include <random>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

constexpr int offset_minutes = -300;  // of the methodology
const Day start_of_june = day_from_civil({.year = 2026, .month = 6, .day = 1});

using Tags = std::set<Tag>;

// What a ledger does with batches.
struct BatchLedger {
    SmallLog log;
    Day today = start_of_june;
    Tags counted;
    std::vector<Tags> batches;
    std::map<std::string, std::string> states;
    std::vector<JsonValue> headers;        // of the batches
    std::size_t fewest_people = SIZE_MAX;  // in a batch
    int revocations = 0;
    int refused = 0;
    bool has_expired = false;  // the next request

    std::string date() const {
        const std::time_t noon = start_of_day(today, offset_minutes) + 43'200;
        std::tm parts{};
        gmtime_r(&noon, &parts);
        char text[64];
        std::strftime(text, sizeof text, "%a, %d %b %Y %H:%M:%S GMT", &parts);
        return text;
    }
    FakeReply answer(const FakeRequest& request) {
        FakeReply reply{.status = 200, .body = "{}", .date = date()};
        if (request.method == "POST" && !request.target.starts_with("/v1/activities")) {
            revocations += request.target.contains("dry_run=true") ? 0 : 1;
            reply.body =
                log.certify(SmallLog::leaf_of(ledger::read_envelope(request.body).value()));
        } else if (request.method == "POST") {
            take(request.body, request.target.contains("dry_run=true"), reply);
        } else if (request.target.starts_with("/v1/keys/")) {
            reply.body = R"({"owner":"metro"})";
        } else if (request.target == "/v1/ledger") {
            reply.body = R"({"ledger":")" + log.genesis().ledger.hex() + R"(","rules":7})";
        } else {
            const auto batch = states.find(request.target.substr(request.target.rfind('/') + 1));
            reply.status = batch == states.end() ? 404 : 200;
            reply.body = batch == states.end() ? "{}" : R"({"state":")" + batch->second + "\"}";
        }
        return reply;
    }
    void take(const std::string& body, bool is_dry_run, FakeReply& reply) {
        if (std::exchange(has_expired, false)) {
            reply.status = 422;
            reply.body = R"({"code":"command_expired","retryable":false})";
            return;
        }
        const auto container = ledger::read_container(body);
        ASSERT_TRUE(container) << container.error().detail;
        const auto command = ledger::read_command(container->payload);
        const bool replaces = !text_of(command->body, "corrects").empty();
        EXPECT_EQ(command->version, replaces ? 3U : 2U);
        const auto end = static_cast<TimeS>(number_of(command->body, "period_end"));
        EXPECT_TRUE(replaces || today <= local_day(end, offset_minutes) + 31) << "too old";
        std::set<UserId> people;
        Tags tags;
        for (const ledger::Record& record : container->records) {
            if ((replaces || !counted.contains(record.tag)) && tags.insert(record.tag).second) {
                people.insert(record.account);
            }
        }
        if (tags.empty()) {
            ++refused;
            reply.status = 409;
            reply.body = R"({"code":"activity_conflict","retryable":false})";
            return;
        }
        const auto result = fmt::format(R"("result":{{"counts":{{"counted":{}}}}})", tags.size());
        if (is_dry_run) {
            reply.body = R"({"outcome":"applied",)" + result + "}";
            return;
        }
        const SigningKey signer = SigningKey::generate();
        const auto envelope = ledger::sign_command(container->payload, std::array{&signer});
        reply.body = log.certify(SmallLog::leaf_of(envelope), result);
        fewest_people = std::min(fewest_people, people.size());
        counted.insert(tags.begin(), tags.end());
        states[command->id.hex()] = "submitted";
        batches.push_back(std::move(tags));
        headers.push_back(command->body);
    }
};

class RecordPoolTest : public DeskTest {
protected:
    RecordPoolTest() {
        tool.node = node.url();
        setup.methodology = std::make_unique<ledger::Methodology>(
            load_methodology(nullptr, golden_file("bike.json"))
        );
        setup.factors =
            std::make_unique<ledger::FactorSet>(load_factors(nullptr, golden_file("factors.json")));
        setup.rules.methodology = setup.methodology.get();
        setup.rules.factors = setup.factors.get();
        setup.rules.region = "US";
        setup.facts.emplace().rules = newest_rules;
        setup.facts->ledger = ledger.log.genesis().ledger;
        pin_genesis(trust_genesis(ledger.log.genesis_file(), ""), ledger.log.genesis_file());
        setup.genesis.emplace();
        setup.genesis->k_anonymity = 4;
        setup.key = SigningKey::generate();
        setup.header.provider = "metro";
        setup.header.scheme = "sz-ph";
        setup.header.rank = "operator";
        options.waiting_folder = path("waiting");
        options.batch = 100;
        options.open_accounts = true;
        std::filesystem::create_directory(path("lists"));
    }
    ~RecordPoolTest() override {
        ledger.today = local_day(now_ms() / 1'000, offset_minutes);
        ignore_errors([&] { Remote(tool).get("/v1/ledger"); });
    }

    ImportedRecord ride(int number, int rider, Day day, const std::string& region, int metres) {
        ImportedRecord made;
        made.row.line = static_cast<std::uint64_t>(number) + 2;
        ledger::Record& record = made.record;
        record.tag = ledger::event_tag("key", "bike.order", std::to_string(number));
        record.account = account_of("salt", std::to_string(rider));
        record.start = start_of_day(day, offset_minutes) + 36'000 + number % 1'000;
        record.end = record.start + 600;
        record.region = region;
        record.inputs = {metres};
        record.salt.bytes[0] = 1;
        EXPECT_FALSE(RecordMaker(setup.rules).evaluate(made));
        return made;
    }
    std::vector<ImportedRecord> rides_of(Day day, int first, int last, const std::string& region) {
        std::vector<ImportedRecord> rides;
        for (int i = first; i <= last; ++i) {
            rides.push_back(ride(++rides_, i, day, region, 1'000));
        }
        return rides;
    }

    void import(const std::string& file, const std::vector<ImportedRecord>& rides) {
        options.files = {path(file)};
        Remote remote(tool);
        ASSERT_NO_THROW(remote.get("/v1/ledger"));  // the time
        BatchSender sender(tool, remote, options, setup, path("lists"), path("lists"));
        RecordPool record_pool(remote, options, setup, sender, path("lists"));
        for (const ImportedRecord& each : rides) {
            record_pool.take(each, false);
        }
        RejectsFile rejects(path("rejects.csv"));
        record_pool.plan(rejects, [](const auto&, const auto&) {}, [](const auto&) {});
        record_pool.send();
        rejects.finish();
        const std::string rejected_rows = read(path("rejects.csv"));
        for (std::size_t at = rejected_rows.find('\n'); at + 1 < rejected_rows.size();
             at = rejected_rows.find('\n', at + 1)) {
            const std::size_t comma = rejected_rows.find(',', at);
            rejected.insert(std::stoi(rejected_rows.substr(comma + 1)) - 2);
        }
    }
    // Leaves these rides in the queue, as an import under rules 3 did.
    void queue(const std::string& file, const std::vector<ImportedRecord>& rides) {
        std::vector<QueuedRecord> records;
        for (const ImportedRecord& each : rides) {
            records.push_back({
                .record = ledger::to_wire(each.record),
                .micrograms = each.micrograms,
                .earlier_tags = each.earlier_tags,
                .file = path(file),
                .line = each.row.line,
                .list = path("lists"),
            });
        }
        QueueFolder(options.waiting_folder, setup).write(records);
    }
    // The region, the last day and the number of records of each batch.
    std::vector<std::string> headers() const {
        std::vector<std::string> found;
        for (const JsonValue& header : ledger.headers) {
            const auto end = static_cast<TimeS>(number_of(header, "period_end"));
            found.push_back(fmt::format(
                "{} {} {}",
                text_of(header, "region"),
                to_text(civil_from_day(local_day(end, offset_minutes))),
                number_of(header, "count")
            ));
        }
        return found;
    }
    // Removes what an import has saved, by the ends of its names.
    void forget(const std::vector<std::string>& endings) const {
        std::vector<std::filesystem::path> found;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(path("."))) {
            if (std::ranges::any_of(endings, [&](const std::string& ending) {
                    return entry.path().string().ends_with(ending);
                })) {
                found.push_back(entry.path());
            }
        }
        std::ranges::for_each(found, [](const auto& each) { std::filesystem::remove_all(each); });
    }
    Tags waiting() const {
        Tags tags;
        for (const RecordQueue& list : load_queues(options.waiting_folder)) {
            for (const QueuedRecord& record : list.records) {
                EXPECT_TRUE(tags.insert(ledger::read_wire_record(record.record)->tag).second);
            }
        }
        return tags;
    }

    BatchLedger ledger;
    FakeNode node{[this](const FakeRequest& request) { return ledger.answer(request); }};
    ImportSetup setup;
    ImportOptions options;
    std::set<int> rejected;  // numbers of rides

private:
    int rides_ = 0;
};

TEST_F(RecordPoolTest, QueuedRidesGoWithTheNextImport) {
    ledger.today = start_of_june + 1;
    queue("june-1.csv", rides_of(start_of_june, 1, 3, "US-NJ"));
    ASSERT_THAT(waiting(), SizeIs(3));
    for (const auto& entry : std::filesystem::recursive_directory_iterator(path("waiting"))) {
        using std::filesystem::perms;
        EXPECT_EQ(entry.status().permissions() & perms::others_all, perms::none) << entry;
    }
    options.batch = 2;
    import("other.csv", rides_of(start_of_june, 1, 1, "US-NY"));
    EXPECT_THAT(
        headers(),
        testing::ElementsAre("US-NJ 2026-06-01 2", "US-NJ 2026-06-01 1", "US-NY 2026-06-01 1")
    );
    EXPECT_THAT(waiting(), IsEmpty());
    // Each row is found again, also that of the earlier file.
    EXPECT_THAT(read(path("lists/rows.csv")), HasSubstr("june-1.csv"));
}

TEST_F(RecordPoolTest, AQueuedRideIsLookedUpUnderItsEarlierTag) {
    ledger.today = start_of_june + 1;
    std::vector<ImportedRecord> rides = rides_of(start_of_june, 1, 2, "US-NJ");
    rides[0].earlier_tags = {ledger::event_tag("key", "bike.order", "as printed")};
    ledger.counted = {rides[0].earlier_tags[0]};
    queue("june-1.csv", rides);
    import("june-2.csv", {});
    EXPECT_THAT(ledger.batches, testing::ElementsAre(Tags{rides[1].record.tag}));
}

TEST_F(RecordPoolTest, ThePartsOfABusyDayHaveDifferentPeople) {
    ledger.today = start_of_june + 2;
    setup.genesis->k_anonymity = 1;
    options.batch = 3;
    std::vector<ImportedRecord> rides;
    std::vector<Tags> expected(8);  // four people on each of two days
    for (int i = 0; i < 24; ++i) {
        rides.push_back(ride(i, i % 4, start_of_june + i % 8 / 4, "US-NJ", 1'000));
        expected.at(static_cast<std::size_t>(i % 8)).insert(rides.back().record.tag);
    }
    import("june.csv", rides);
    EXPECT_THAT(ledger.batches, testing::UnorderedElementsAreArray(expected));
}

TEST_F(RecordPoolTest, NoPartOfADayIsAboutOnePerson) {
    ledger.today = start_of_june + 1;
    options.batch = 20;
    std::vector<ImportedRecord> rides;
    for (int i = 0; i < 120; ++i) {
        rides.push_back(ride(i, i % 6, start_of_june, "US-NJ", 1'000));
    }
    import("june.csv", rides);
    EXPECT_THAT(ledger.batches, SizeIs(6));
    EXPECT_GT(ledger.fewest_people, 1U);
}

TEST(ExternalSort, IsEmptyAfterARunOnDisk) {
    ExternalSort sort(std::filesystem::temp_directory_path(), 1);
    std::string sorted;
    for (const std::string_view letters : {"cab", "z", "ed"}) {
        std::ranges::for_each(letters, [&](char letter) { sort.add({&letter, 1}); });
        sort.finish([&](ByteView text) { sorted += text; });
    }
    EXPECT_EQ(sorted, "abczde");
}

TEST(ExternalSort, OrdersTextsWithLongCommonPrefixesAndZeros) {
    std::mt19937 random(1);
    std::vector<Bytes> texts;
    for (int i = 0; i < 3'000; ++i) {
        Bytes text(random() % 3 * 35, '\0');
        for (auto left = random() % 12; left > 0; --left) {
            text += std::string_view("\0z\xFF", 3)[random() % 3];
        }
        texts.push_back(text);
    }
    std::vector<Bytes> expected = texts;
    std::ranges::sort(expected);
    for (const std::size_t memory : {20'000UZ, 1'000'000UZ}) {
        ExternalSort sort(std::filesystem::temp_directory_path(), memory);
        std::ranges::for_each(texts, [&](const Bytes& text) { sort.add(text); });
        std::vector<Bytes> sorted;
        sort.finish([&](ByteView text) { sorted.emplace_back(text); });
        EXPECT_EQ(sorted, expected) << memory;
    }
}

TEST_F(RecordPoolTest, ABatchEndsInTheMonthOfItsRidesUnlessTheyAreLate) {
    const Day july = start_of_june + 30;
    ledger.today = july + 4;
    std::vector<ImportedRecord> rides;
    for (const Day day : {july - 80, july - 35, july - 20, july - 1, july - 1, july + 2}) {
        rides.push_back(rides_of(day, 1, 1, "US-NJ").front());
    }
    rides[4].record.end += day_s;  // in July
    import("summer.csv", rides);
    // The ride of May is past its deadline, and goes with those of June.
    EXPECT_THAT(headers(), testing::ElementsAre("US-NJ 2026-06-30 3", "US-NJ 2026-07-03 2"));
    EXPECT_THAT(rejected, testing::ElementsAre(1));
    import("late.csv", rides_of(july - 35, 1, 1, "US-NJ"));
    EXPECT_THAT(ledger.batches, SizeIs(2));
    EXPECT_THAT(read(path("rejects.csv")), HasSubstr("period_too_old"));
}

TEST_F(RecordPoolTest, AReplacementThatRules3QueuedBecomesAnAtomicCorrectionAfterItsDeadline) {
    tool.key_file = write("metro.pem", setup.key->to_pem());
    ledger.today = start_of_june + 1;
    std::vector<ImportedRecord> rides = rides_of(start_of_june, 1, 4, "US-NJ");
    import("june-1.csv", rides);
    const std::string old = ledger.states.begin()->first;
    ledger.states[old] = "issued";
    rides[2].record.inputs = {1'500};
    const std::string list = path("lists");
    QueueFolder(options.waiting_folder, setup)
        .write({{
            .record = ledger::to_wire(rides[2].record),
            .again = 2,
            .earlier_tags = {},
            .file = path("june-1.csv"),
            .line = 5,
            .list = list,
            .replaces = {{*CommandId::from_hex(old), 2, list}},
        }});
    ledger.today += 100;
    import("september.csv", {});
    ASSERT_THAT(ledger.batches, SizeIs(2));
    EXPECT_EQ(ledger.batches[1], Tags{rides[2].record.tag});
    EXPECT_EQ(text_of(ledger.headers[1], "corrects"), old);
    EXPECT_EQ(ledger.revocations, 0);
    EXPECT_THAT(waiting(), IsEmpty());
}

TEST_F(RecordPoolTest, QueuedRidesPastTheirDeadlineAreRejectedWithTheirRows) {
    queue("june-1.csv", rides_of(start_of_june, 1, 3, "US-NJ"));
    ledger.today = start_of_june + 31;
    import("july-2.csv", {});
    EXPECT_THAT(waiting(), IsEmpty());
    EXPECT_THAT(read(path("rejects.csv")), HasSubstr("june-1.csv,3,period_too_old"));
}

TEST_F(RecordPoolTest, AFileWithOldAndNewRowsOnlySendsTheNewOnes) {
    ledger.today = start_of_june + 1;
    std::vector<ImportedRecord> month = rides_of(start_of_june, 1, 50, "US-NJ");
    import("june.csv", month);
    const auto late = rides_of(start_of_june, 60, 61, "US-NJ");
    month.insert(month.end(), late.begin(), late.end());
    import("june.csv", month);
    EXPECT_THAT(headers(), testing::ElementsAre("US-NJ 2026-06-01 50", "US-NJ 2026-06-01 2"));

    // After the verifier has rejected the batches, or they were revoked, the rides are sent again.
    for (const char* const state : {"rejected", "revoked"}) {
        std::ranges::for_each(ledger.states, [&](auto& batch) { batch.second = state; });
        ledger.counted.clear();
        import("june.csv", month);
        EXPECT_THAT(ledger.counted, SizeIs(52)) << state;
    }
}

// Not even the secrets of the provider may tell what an erased record said.
TEST_F(RecordPoolTest, RecordsGetRandomSaltsAndAnInterruptedImportSendsTheSameBytesAgain) {
    ledger.today = start_of_june + 1;
    const auto rides = rides_of(start_of_june, 1, 5, "US-NJ");
    import("june-1.csv", rides);
    const std::string first = node.requests().back().body;
    forget({"sent", ".outcome.json"});
    import("june-1.csv", rides);
    EXPECT_EQ(node.requests().back().body, first) << "as if it was killed before the answer";
    forget({"sent", ".container"});
    import("june-1.csv", rides);
    std::set<Salt> salts;
    for (const std::string& body : {first, node.requests().back().body}) {
        for (const ledger::Record& record : ledger::read_container(body)->records) {
            salts.insert(record.salt);
        }
    }
    EXPECT_THAT(salts, SizeIs(10));
}

TEST_F(RecordPoolTest, ARequestThatExpiredBeforeItArrivedIsSignedAgain) {
    ledger.today = start_of_june + 1;
    const auto rides = rides_of(start_of_june, 1, 5, "US-NJ");
    import("june-1.csv", rides);
    forget({"sent", ".outcome.json"});
    ledger.counted.clear();
    ledger.has_expired = true;
    import("june-1.csv", rides);
    EXPECT_THAT(ledger.counted, SizeIs(5));
}

// Villages, a city and a person who rides far, imported daily, with rows that come late or again.
class RandomMonth : public RecordPoolTest, public testing::WithParamInterface<std::uint32_t> {
protected:
    std::mt19937 dice{GetParam()};
    int roll(int max) { return static_cast<int>(dice() % static_cast<unsigned>(max)) + 1; }

    std::vector<ImportedRecord> rides_of_day(Day day) {
        std::vector<ImportedRecord> rides;
        const std::vector<std::pair<std::string, int>> places{
            {"US-NJ", 3}, {"US-NY", 7}, {"US-MA", 120}, {"US", 2}
        };
        for (const auto& [region, riders] : places) {
            for (int i = roll(riders + 1) - 1; i > 0; --i) {
                const int rider = roll(riders) + (region == "US" ? 900 : 0);
                const int metres = roll(15) == 1 ? 20'000 : 100 * roll(30);
                rides.push_back(ride(++count_, rider, day, region, metres));
            }
        }
        return rides;
    }
    int count_ = 10'000;
};

TEST_P(RandomMonth, EveryRideIsSentOnce) {
    std::vector<ImportedRecord> all;
    std::vector<ImportedRecord> held;  // rows that come late
    const int days = 20 + roll(30);
    for (Day day = start_of_june; day < start_of_june + days; ++day) {
        ledger.today = day + 1;
        std::vector<ImportedRecord> file = std::move(held);
        held.clear();
        for (ImportedRecord& each : rides_of_day(day)) {
            (roll(9) == 1 ? held : file).push_back(std::move(each));
        }
        all.insert(all.end(), file.begin(), file.end());
        if (roll(4) == 1) {
            file = all;  // everything again
        }
        std::ranges::shuffle(file, dice);
        import("day.csv", file);
        ASSERT_THAT(ledger.counted, SizeIs(all.size()));
        ASSERT_EQ(ledger.refused, 0);
    }
}

TEST_P(RandomMonth, TheSameBatchesComeFromRowsInAnyOrder) {
    std::vector<ImportedRecord> rides;
    ledger.today = start_of_june + 20;
    for (Day day = start_of_june; day < ledger.today; ++day) {
        std::ranges::move(rides_of_day(day), std::back_inserter(rides));
    }
    import("june.csv", rides);
    const std::vector<Tags> batches = std::exchange(ledger.batches, {});
    ledger.counted.clear();
    options.waiting_folder = path("other");
    std::ranges::shuffle(rides, dice);
    import("june.csv", rides);
    EXPECT_EQ(ledger.batches, batches);
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomMonth, testing::Range(1U, 13U));

}  // namespace
}  // namespace tanji::tools
