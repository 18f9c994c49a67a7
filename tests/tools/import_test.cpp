#include "tests/tools/desk_fixture.h"
#include "tests/tools/imported_records.h"
#include "tools/lib/client/documents.h"
#include "tools/lib/rides/distance.h"
#include "tools/lib/rides/record_maker.h"
#include "tools/lib/rides/table_map.h"
#include "tools/lib/rides/times.h"
#include "tools/lib/rides/zone.h"

#include <algorithm>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;

table::Moment moment_of(std::string_view text) {
    table::TimeColumn column;
    column.settle(table::DateOrder::month_first, {});
    return *column.read(text);
}

TimeS new_york(std::string_view text, bool later = false) {
    return Zone::parse("America/New_York")->to_utc(moment_of(text), later).value_or(-1);
}

TEST(Zone, NewYorkChangesItsClockOnTheLegalDays) {
    EXPECT_EQ(new_york("2016-03-13 01:59:59"), 1'457'852'399);
    EXPECT_EQ(new_york("2016-03-13 02:00:00"), -1);
    EXPECT_EQ(new_york("2016-03-13 02:59:59"), -1);
    EXPECT_EQ(new_york("2016-03-13 03:00:00"), 1'457'852'400);
    EXPECT_EQ(new_york("2016-11-06 00:59:59"), 1'478'408'399);
    EXPECT_EQ(new_york("2016-11-06 01:00:00"), 1'478'408'400);
    EXPECT_EQ(new_york("2016-11-06 01:00:00", true), 1'478'412'000);
    EXPECT_EQ(new_york("2016-11-06 02:00:00"), 1'478'415'600);
    EXPECT_EQ(new_york("1/1/2016 0:02"), 1'451'624'520);
    EXPECT_EQ(new_york("4/2/2006 3:00"), 1'143'961'200) << "the rules were others before 2007";
}

TEST(Zone, ARideAcrossTheClockChangeEndsAfterItBegan) {
    const auto possible = spans_between(
        *Zone::parse("America/New_York"), moment_of("11/6/2016 1:45"), moment_of("11/6/2016 1:35")
    );
    ASSERT_EQ(possible.spans.size(), 1U);
    EXPECT_EQ(possible.spans[0].end - possible.spans[0].start, 3'000);
}

TEST(Zone, OffsetsAndNamesAreReadAndNothingElse) {
    const auto noon = moment_of("2026-06-01 12:00:00");
    EXPECT_EQ(Zone::parse("Asia/Shanghai")->to_utc(noon), Zone::parse("+08:00")->to_utc(noon));
    EXPECT_EQ(*Zone::parse("UTC")->to_utc(noon) + 18'000, *Zone::parse("-05:00")->to_utc(noon));
    EXPECT_EQ(
        *Zone::parse("Europe/London")->to_utc(noon) + 3'600, *Zone::parse("UTC")->to_utc(noon)
    );
    EXPECT_EQ(Zone::parse("Asia/Hong_Kong")->to_utc(noon), Zone::parse("+08:00")->to_utc(noon));
    EXPECT_EQ(
        Zone::parse("China Standard Time")->to_utc(noon), Zone::parse("+08:00")->to_utc(noon)
    );
    EXPECT_EQ(Zone::parse("GMT")->to_utc(noon), Zone::parse("UTC")->to_utc(noon));
    EXPECT_TRUE(Zone::parse("America/Denver")->has_month_first());
    EXPECT_FALSE(Zone::parse("Europe/Paris")->has_month_first());
    for (const auto* name : {"", "+8", "+15:00", "Mars/Base", "+08:60", "BST", "CST", "IST"}) {
        EXPECT_FALSE(Zone::parse(name)) << name;
    }
}

TEST(Zone, FindsTheUtcOffsetForEveryInstant) {
    const Zone zone = *Zone::parse("America/New_York");
    for (const auto* text : {"2026-01-04 13:51:07", "2026-06-04 13:51:07", "2026-11-01 01:30:00"}) {
        const table::Moment shown = zone.to_local(new_york(text));
        EXPECT_EQ(new_york(text), zone.to_utc(shown)) << text;
        EXPECT_EQ(shown.hour, moment_of(text).hour) << text;
    }
}

TEST(Distance, DecimalsAreReadExactly) {
    EXPECT_EQ(parse_decimal("-74.0337589", 9), -74'033'758'900);
    EXPECT_EQ(parse_decimal("40.7272235", 9), 40'727'223'500);
    EXPECT_EQ(parse_decimal("0.1234567899999", 9), 123'456'789);
    EXPECT_EQ(parse_decimal("12", 3), 12'000);
    EXPECT_EQ(parse_decimal(".5", 1), 5);
    for (const auto* text : {"", "-", ".", "1e3", "+1", " 1", "1 ", "1.2.3", "99999999999"}) {
        EXPECT_FALSE(parse_decimal(text, 9)) << text;
    }
}

TEST(Distance, GreatCirclesAreThoseOfTheStatedSphere) {
    const auto metres = [](const char* a, const char* b, const char* c, const char* d) {
        return great_circle_metres(*parse_point(a, b), *parse_point(c, d));
    };
    EXPECT_EQ(metres("0", "1", "0", "1"), 0);
    EXPECT_EQ(metres("0", "1", "0", "2"), 111'195);        // one degree: 6,371,009 m × π / 180
    EXPECT_EQ(metres("90", "0", "-90", "0"), 20'015'115);  // half of the great circle
    EXPECT_EQ(metres("40.72759597", "-74.04424731", "40.7241765", "-74.0506564"), 660);
    EXPECT_FALSE(parse_point("0", "0")) << "that is how exports write unknown";
    EXPECT_FALSE(parse_point("91", "0"));
    EXPECT_FALSE(parse_point("", ""));
}

class ImportTest : public DeskTest {
protected:
    ImportOptions citibike() const {
        ImportOptions options;
        options.map = "citibike";
        options.files = {golden_file("citibike.csv")};
        options.methodology = golden_file("bike.json");
        options.factors = golden_file("factors.json");
        options.region = "US";
        options.account_salt = write("salt.hex", golden("salt.hex"));
        options.event_keys = {write("event.hex", golden("event.hex"))};
        options.out = path("out");
        options.dry_run = true;
        return options;
    }
    // Without their salts, which are drawn when a batch is signed.
    std::vector<std::string> records(const ImportOptions& options) {
        std::vector<std::string> texts;
        for (const ImportedRecord& each : imported_records(tool, options)) {
            texts.push_back(without_salt(ledger::to_text(each.record)));
        }
        return texts;
    }
    static std::string without_salt(const std::string& record) {
        return record.substr(0, record.find(",\"salt\""));
    }
    Exit exit_of(const ImportOptions& options) {
        const auto imported = try_call([&] { return import_rides(tool, options); });
        message = imported ? "" : imported.error().message;
        return imported ? Exit::done : imported.error().cause;
    }
    std::string message;
};

// The lines of a text up to their n-th comma.
std::string first_fields(const std::string& text, int fields) {
    std::string kept;
    int commas = 0;
    for (const char c : text) {
        commas = c == '\n' ? 0 : commas + (c == ',' ? 1 : 0);
        kept += commas < fields ? std::string(1, c) : "";
    }
    return kept;
}

// The golden records are those that `tanji import citibike` sent.
TEST_F(ImportTest, TwentyRowsGiveTheAccountsAndTagsThatLedgersHave) {
    // The file prints one start with seconds. That ride also has the tag of its minute.
    std::vector<std::string> made = records(citibike());
    const auto minute = std::ranges::find(made, without_salt(golden("citibike.seconds.ndjson")));
    ASSERT_NE(minute, made.end());
    ImportedRecord printed =
        imported_records(tool, citibike()).at(static_cast<std::size_t>(minute - made.begin()));
    printed.record.tag = printed.earlier_tags.at(0);
    *minute = without_salt(ledger::to_text(printed.record));
    std::vector<std::string> expected;
    std::istringstream lines(golden("citibike.records.ndjson"));
    for (std::string line; std::getline(lines, line);) {
        expected.push_back(without_salt(line));
    }
    EXPECT_THAT(made, testing::IsSupersetOf(expected));
    EXPECT_EQ(made.size(), expected.size() + 1) << "with the ride over New Year";
}

TEST_F(ImportTest, TwentyRowsGiveTheRejectsOfTheGoldenFile) {
    EXPECT_EQ(exit_of(citibike()), Exit::partly) << message;
    const std::string rejects = read(path("out/rejects.csv"));
    EXPECT_EQ(first_fields(rejects, 3), first_fields(golden("citibike.rejects.csv"), 3));
    EXPECT_THAT(rejects, HasSubstr("there is no day 2/30/2016 10:00"));
    EXPECT_THAT(rejects, HasSubstr("there was no 02:30 that night"));
}

TEST_F(ImportTest, TheMethodologyCanNameItsNumberAsItLikes) {
    std::string text = golden("bike.json");
    const std::string name = "distance_m";
    for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + 15)) {
        text.insert(at, "ride_");
    }
    ImportOptions options = citibike();
    options.methodology = write("ride.json", text);
    EXPECT_EQ(records(options), records(citibike()));
}

TEST_F(ImportTest, OneRideInManyPrintsIsOneEvent) {
    const std::string columns =
        "bikeid,starttime,stoptime,start station id,start station latitude,start station longitude,"
        "end station id,end station latitude,end station longitude\n";
    const std::string capitals =
        ",Bike ID,Start Time,Stop Time,Start Station ID,Start Station Latitude,Start Station "
        "Longitude,End Station ID,End Station Latitude,End Station Longitude\n0,";
    const std::string places = ",11,40.7301,-74.0402,12,40.7352,-74.0513\n";
    ImportOptions options = citibike();
    options.files.clear();
    for (const std::string& ride : {
             columns + "901,2026-06-01 08:02:52,2026-06-01 08:09:37",
             columns + "901,2026-06-01 08:02:52.0000,2026-06-01 08:09:37.0000",
             columns + "901,6/1/2026 08:02:52,6/1/2026 08:09:37",
             columns + "901,6/1/2026 8:02,6/1/2026 8:09",
             columns + "901.0,46174.33532,46174.34001",
             capitals + "901,2026-06-01T12:02:52Z,2026-06-01T12:09:37Z",
         }) {
        options.files.push_back(
            write(fmt::format("ride-{}.csv", options.files.size()), ride + places)
        );
    }
    const std::vector<ImportedRecord> made = imported_records(tool, options);
    ASSERT_EQ(made.size(), 6U);
    for (const ImportedRecord& each : made) {
        EXPECT_EQ(each.record.tag, made.front().record.tag);
        EXPECT_EQ(each.record.account, made.front().record.account);
    }
}

// Makes records of rides in metres.
class RecordTest : public DeskTest {
protected:
    RecordTest()
        : methodology(load_methodology(nullptr, golden_file("bike.json"))),
          factors(load_factors(nullptr, golden_file("factors.json"))) {
        rules.methodology = &methodology;
        rules.factors = &factors;
        rules.region = "US";
        rules.account_salt = "salt";
        rules.event_keys = {{2016, {{0, "old"}}}, {2017, {{0, "new"}}}};
        row.event = "METRO/7";
        row.start = midnight - 600;
        row.end = midnight + 600;
        row.inputs = {1'000};
    }
    const ledger::Methodology methodology;
    const ledger::FactorSet factors;
    const TimeS midnight =
        start_of_day(day_from_civil({.year = 2017}), methodology.utc_offset_minutes);
    ImportRules rules;
    SourceRow row;
};

TEST_F(RecordTest, ARideOverNewYearCountsInTheOldYearButAnIntervalDoesNot) {
    const auto made = RecordMaker(rules).make(row, 0);
    ASSERT_TRUE(std::holds_alternative<ImportedRecord>(made));
    EXPECT_EQ(std::get<ImportedRecord>(made).year, 2016);
    EXPECT_EQ(
        std::get<ImportedRecord>(made).record.tag,
        ledger::event_tag("old", methodology.kind, "METRO/7")
    );
    ledger::Methodology walks = methodology;
    walks.by_interval = true;
    rules.methodology = &walks;
    const auto walk = RecordMaker(rules).make(row, 0);
    ASSERT_TRUE(std::holds_alternative<RejectedRow>(walk));
    EXPECT_EQ(std::get<RejectedRow>(walk).reason, "crosses_year");
}

TEST_F(RecordTest, ARideThatHasNotEndedIsRejectedAlone) {
    row.start = midnight + 60;
    rules.latest_end = row.end - 1;
    const auto early = RecordMaker(rules).make(row, 0);
    ASSERT_TRUE(std::holds_alternative<RejectedRow>(early));
    EXPECT_EQ(std::get<RejectedRow>(early).reason, "in_future");
    rules.latest_end = row.end;
    EXPECT_TRUE(std::holds_alternative<ImportedRecord>(RecordMaker(rules).make(row, 0)));
}

TEST_F(RecordTest, ARideBeforeItsMethodologyIsToldTheFirstDay) {
    row.start = midnight + 60;
    ledger::Methodology later = methodology;
    later.valid_from = Date{.year = 2017, .month = 1, .day = 2};
    rules.methodology = &later;
    const auto early = std::get<RejectedRow>(RecordMaker(rules).make(row, 0));
    EXPECT_EQ(early.reason, "methodology_not_valid");
    EXPECT_EQ(early.detail.english, later.ref + " holds only from 2017-01-02 on");
}

TEST_F(ImportTest, AnotherProviderHasOtherAccountsAndTheSameTags) {
    const ledger::Record mine = imported_records(tool, citibike()).at(0).record;
    ImportOptions other = citibike();
    other.account_salt = write("other.hex", std::string(64, '7'));
    const ledger::Record theirs = imported_records(tool, other).at(0).record;
    EXPECT_EQ(mine.tag, theirs.tag);
    EXPECT_NE(mine.account, theirs.account);
}

TEST_F(ImportTest, OnlyADemoShiftsRides) {
    ImportOptions options = citibike();
    options.shift_days = 7;
    EXPECT_EQ(exit_of(options), Exit::usage);
    EXPECT_THAT(message, HasSubstr("--demo"));
    options.demo = true;
    EXPECT_EQ(exit_of(options), Exit::partly) << message;
    EXPECT_THAT(out.str(), HasSubstr("2016-04-08 00:16"));
    EXPECT_THAT(err.str(), HasSubstr("DEMO"));
}

TEST_F(ImportTest, AReadyMapGivesItsRegionAndOperatorToNoOtherCity) {
    const std::string packs = std::string(tests::data_folder) + "/../packs/";
    ImportOptions options = citibike();
    options.files = {std::string(tests::data_folder) + "/tools/maps/metro-gates/gates.csv"};
    options.map.clear();
    options.region.clear();
    options.methodology = packs + "metro-wuhan.json";
    options.factors = packs + "factors-wuhan.json";
    EXPECT_EQ(exit_of(options), Exit::usage);
    EXPECT_EQ(message, "metro-gates: say who runs this service: --operator NAME");
    options.operator_name = "WHRT";
    exit_of(options);
    EXPECT_THAT(err.str(), HasSubstr("methodology metro-wuhan@1, region 420100"));
}

TEST_F(ImportTest, ASecretThatOthersMayReadIsRefused) {
    ImportOptions options = citibike();
    std::filesystem::permissions(
        options.account_salt,
        std::filesystem::perms::others_read,
        std::filesystem::perm_options::add
    );
    const auto refused = try_call([&] { return import_rides(tool, options); });
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("chmod 600"));
}

TEST_F(ImportTest, AMissingMethodologyIsWrongUsage) {
    ImportOptions options = citibike();
    options.map = "cec-charging";
    options.methodology.clear();
    EXPECT_EQ(exit_of(options), Exit::usage);
    EXPECT_THAT(message, HasSubstr("--methodology"));
}

TEST_F(ImportTest, AWordBeforeTheFileEndsTheImportBeforeItWrites) {
    ImportOptions options = citibike();
    options.files.insert(options.files.begin(), "csv");
    EXPECT_EQ(exit_of(options), Exit::usage);
    EXPECT_EQ(message, "there is no file csv");
    EXPECT_FALSE(std::filesystem::exists(options.out));
}

TEST(Shift, TheLastActivityEndsYesterday) {
    constexpr TimeS end_of_july = 1'469'937'600;  // 2016-07-31 04:00 UTC
    constexpr TimeS now = 1'795'219'200;          // 2026-11-21 00:00 UTC, 08:00 at +08:00
    const std::int64_t days = shift_to_yesterday(end_of_july, now, 480);
    const Day moved = local_day(end_of_july + days * 86'400, 480);
    EXPECT_EQ(moved, local_day(now, 480) - 1);
}

constexpr std::string_view ride_map = R"(
operator = "metro"
zone = "Asia/Shanghai"
separator = ";"
[columns]
account = "card"
order = ["gate", "out"]
start = "in"
end = "out"
[inputs.distance_m]
column = "km"
times = "1000"
)";

class MappedImport : public DeskTest {
protected:
    table::Result<RowReaderPtr> open(
        const std::string& table, std::string_view map_text = ride_map
    ) {
        const auto map = read_map(map_text, methodology({"distance_m"}), "");
        return map ? read_mapped(write("table", table), *map, {}) : std::unexpected(map.error());
    }
    std::vector<ReadRow> rows(const std::string& table, std::string_view map = ride_map) {
        std::vector<ReadRow> rows;
        const auto reader = open(table, map);
        if (!reader) {
            ADD_FAILURE() << reader.error().english;
            return rows;
        }
        for (ReadRow row; (*reader)->next(row);) {
            rows.push_back(row);
        }
        return rows;
    }
    static ledger::Methodology methodology(const std::vector<std::string>& inputs) {
        ledger::Methodology measured;
        measured.kind = "metro.exit";
        measured.utc_offset_minutes = 480;
        for (const std::string& name : inputs) {
            measured.inputs.push_back(
                {.name = name, .unit = *ledger::Unit::parse("m"), .min = 0, .max = 0, .meaning = ""}
            );
        }
        return measured;
    }
};

TEST_F(MappedImport, AMapTurnsColumnsIntoBaseUnits) {
    const auto read = rows(
        "card;gate;in;out;km\n"
        "c1;g7;2026-11-20 08:00:00;2026-11-20 08:20:00;8.5709\n"
        "c1;g7;2026-11-20 09:00:00;2026-11-20 08:20:00;1\n"
        "c1;g7;2026-11-20 08:00:00;2026-11-20 08:20:00;many\n"
        ";g7;2026-11-20 08:00:00;2026-11-20 08:20:00;1\n"
        "c1;g7\n"
        "c1;;2026-11-20 08:00:00;2026-11-20 08:20:00;1\n"
    );
    ASSERT_EQ(read.size(), 6U);
    const auto& ride = std::get<SourceRow>(read[0]);
    EXPECT_EQ(ride.inputs, std::vector<Amount>{8'570});
    EXPECT_EQ(ride.event, "metro/2026-11-20/g7/2026-11-20 08:20:00");
    EXPECT_THAT(ride.earlier_events, testing::Contains("metro/g7/2026-11-20 08:20:00"));
    EXPECT_EQ(ride.end - ride.start, 1'200);
    EXPECT_EQ(std::get<RejectedRow>(read[1]).reason, "time_invalid");
    EXPECT_EQ(std::get<RejectedRow>(read[2]).reason, "input_malformed");
    EXPECT_EQ(std::get<RejectedRow>(read[3]).reason, "malformed");
    EXPECT_EQ(std::get<RejectedRow>(read[4]).reason, "malformed");
    EXPECT_EQ(std::get<RejectedRow>(read[5]).detail.english, "the row has no gate");
}

TEST_F(MappedImport, AMapWithoutAColumnIsRefusedBeforeAnyRow) {
    const auto reader = open("card;gate;in;out\n");
    ASSERT_FALSE(reader);
    EXPECT_THAT(reader.error().english, HasSubstr("no column km"));
    EXPECT_FALSE(open("card;gate;in;out;km\n", "operator = "));
    const auto more = methodology({"distance_m", "orders"});
    EXPECT_FALSE(read_map(ride_map, more, ""));
}

constexpr std::string_view number_map = R"(
operator = "metro"
zone = "Asia/Shanghai"
[columns]
account = "card"
order = "ride"
start = "in"
end = "out"
[inputs.distance_m]
column = "km"
times = 1000
)";

TEST_F(MappedImport, AMapWithOrderMultipliesByANumberOrNotAtAll) {
    const std::string table = "card,ride,in,out,km\nc1,r1,2026/6/4 8:00,2026/6/4 8:20,2.4\n";
    EXPECT_EQ(
        std::get<SourceRow>(rows(table, number_map).at(0)).inputs, std::vector<Amount>{2'400}
    );
    const std::string_view plain = number_map.substr(0, number_map.find("times"));
    EXPECT_EQ(std::get<SourceRow>(rows(table, plain).at(0)).inputs, std::vector<Amount>{2});
}

TEST_F(MappedImport, ThePrintOfATimeMakesNoOtherEvent) {
    const auto iso = rows("card;gate;in;out;km\nc1;g7;2026-11-20 08:00;2026-11-20 08:20:00;1\n");
    const auto other = rows("card;gate;in;out;km\nc1; g7;2026/11/20 8:00;2026/11/20 8:20;1\n");
    EXPECT_EQ(std::get<SourceRow>(iso[0]).event, std::get<SourceRow>(other[0]).event);
    EXPECT_THAT(
        std::get<SourceRow>(other[0]).earlier_events, testing::Contains("metro/ g7/2026/11/20 8:20")
    );
}

// Half hours of a meter through the night in which New York puts its clock back.
class RepeatedHourTest : public testing::Test {
protected:
    std::vector<TimeS> starts(std::vector<std::pair<std::string, std::string>> rows) {
        const Zone zone = *Zone::parse("America/New_York");
        RepeatedHour hour;
        std::vector<TimeS> found;
        for (const auto& [start, end] : rows) {
            const std::vector<std::string_view> cells{start, end};
            const PossibleSpans possible = spans_between(
                zone, moment_of("2026-11-01 " + start), moment_of("2026-11-01 " + end)
            );
            const Span span = possible.repeats ? *hour.choose(possible.spans, "M1", cells, {})
                                               : possible.spans.front();
            EXPECT_EQ(span.end - span.start, 1'800) << start;
            found.push_back((span.start - midnight) / 1'800);
        }
        return found;
    }
    const TimeS midnight = new_york("2026-11-01 00:00");
    std::vector<std::pair<std::string, std::string>> night{
        {"00:30", "01:00"},
        {"01:00", "01:30"},
        {"01:30", "01:00"},
        {"01:00", "01:30"},
        {"01:30", "02:00"},
        {"02:00", "02:30"},
    };
};

TEST_F(RepeatedHourTest, TheOrderOfTheRowsTellsTheHoursApart) {
    EXPECT_THAT(starts(night), testing::ElementsAre(1, 2, 3, 4, 5, 6));
    std::ranges::reverse(night);
    EXPECT_THAT(starts(night), testing::ElementsAre(6, 5, 4, 3, 2, 1));
}

TEST_F(RepeatedHourTest, ACopyOfARowStaysWhereTheRowIs) {
    night.insert(night.begin() + 2, night[1]);
    EXPECT_THAT(starts(night), testing::ElementsAre(1, 2, 2, 3, 4, 5, 6));
}

}  // namespace
}  // namespace tanji::tools
