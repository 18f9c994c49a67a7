// Somebody imports a file for the first time: at a terminal, without a map, a secret or a node.
#include "tests/support/folders.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tests/tools/terminal.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/tanji/import/methodology_choice.h"
#include "tools/cmd/tanji/import/secrets.h"

#include <filesystem>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

const std::string june =
    "用户,订单号,骑行开始时间,骑行结束时间,里程(公里)\n"
    "u1,77001,2026-06-04 08:00,2026-06-04 08:20,2.4\n"
    "u2,77002,2026-06-04 08:10,2026-06-04 08:30,3.4\n"
    "u1,77003,2026-06-04 09:00,2026-06-04 09:20,1.4\n";

class FirstImportTest : public DeskTest {
protected:
    FirstImportTest() {
        tool.node = node_.url();
        tool.no_input = false;
    }
    Exit import(const std::string& name, const std::string& table, ImportOptions options = {}) {
        options.files = {write(name, table)};
        const auto imported = try_call([&] { return import_rides(tool, options); });
        message = imported ? "" : imported.error().message;
        return imported ? Exit::done : imported.error().cause;
    }
    static std::string pack(const std::string& name) {
        return std::string(tests::data_folder) + "/../packs/" + name;
    }

    FakeNode node_{[](const FakeRequest&) { return FakeReply{.status = 503, .body = {}}; }};
    std::string message;
};

TEST_F(FirstImportTest, TheProgramAsksWhatItCannotSee) {
    {
        const Terminal terminal("1\nSZBIKE\n\nn\n");  // Shenzhen, who runs it, yes, do not send it
        EXPECT_EQ(import("june.csv", june), Exit::usage);
        EXPECT_EQ(message, "nothing was sent");
    }
    EXPECT_THAT(err.str(), HasSubstr("bike-demo@1"));
    EXPECT_THAT(err.str(), HasSubstr("Who runs the service?"));
    EXPECT_THAT(out.str(), HasSubstr("2\u202F400"));
    const std::string map = read(path("june.map.toml"));
    EXPECT_THAT(map, HasSubstr("operator = \"SZBIKE\""));
    EXPECT_THAT(map, HasSubstr("account = \"用户\""));
    EXPECT_THAT(map, Not(HasSubstr("?")));

    // The next file needs nobody.
    tool.no_input = true;
    err.str("");
    ImportOptions preview;
    preview.dry_run = true;
    EXPECT_EQ(import("july.csv", june, preview), Exit::done) << message;
    EXPECT_THAT(err.str(), HasSubstr("june.map.toml, methodology bike-demo@1, region 440300"));
}

TEST_F(FirstImportTest, WhatAReadyMapLeavesOpenIsAsked) {
    const std::string orders =
        "订单编号,买家编号,新品生产碳排放(千克),替代率(%),付款时间,确认收货时间,订单状态\n"
        "R1,b1,57.67,90,2026-06-04 20:11:09,2026-06-07 19:02:30,交易成功\n";
    const Terminal terminal("RESALE\nn\n");  // who runs it, do not send it
    EXPECT_EQ(import("orders.csv", orders), Exit::usage);
    EXPECT_EQ(message, "nothing was sent");
    EXPECT_THAT(err.str(), HasSubstr("Who runs the service?"));
    EXPECT_THAT(out.str(), HasSubstr("57\u202F670"));
}

TEST_F(FirstImportTest, AnAnswerCanBeChanged) {
    // Line 5 is the number of the ride: no column, a wrong one, and the right one again.
    const Terminal terminal("1\nSZBIKE\n5\n99\n1\n5\n2\n\nn\n");
    EXPECT_EQ(import("june.csv", june), Exit::usage) << message;
    EXPECT_THAT(err.str(), HasSubstr("That does not fit here"));
    EXPECT_THAT(read(path("june.map.toml")), HasSubstr("number = \"订单号\""));
}

TEST_F(FirstImportTest, AnAnswerThatGivesNoMapIsAskedAgain) {
    const Terminal terminal("1\nSZBIKE\n4\n1 2\n1\n\nn\n");  // an act belongs to one column
    EXPECT_EQ(import("june.csv", june), Exit::usage);
    EXPECT_EQ(message, "nothing was sent");
    EXPECT_THAT(err.str(), HasSubstr("That does not fit here"));
    EXPECT_THAT(read(path("june.map.toml")), HasSubstr("account = \"用户\""));
}

std::string rides_on(const std::vector<std::string>& days) {
    std::string table = june.substr(0, june.find('\n') + 1);
    int number = 77'000;
    for (const std::string& day : days) {
        table += fmt::format("u1,{0},2026-{1} 08:00,2026-{1} 08:20,2.4\n", ++number, day);
    }
    return table;
}

TEST_F(FirstImportTest, DatesWhoseDayAndMonthWereSwappedAreAskedAbout) {
    // From 27 February to 4 March.
    const std::string rides = rides_on({"02-27", "02-28", "01-03", "02-03", "03-03", "04-03"});
    const Terminal terminal("1\nSZBIKE\nswapped\n\nn\n");
    EXPECT_EQ(import("june.csv", rides), Exit::usage);
    EXPECT_EQ(message, "nothing was sent");
    EXPECT_THAT(err.str(), HasSubstr("the dates jump by months"));
    EXPECT_THAT(read(path("june.map.toml")), HasSubstr("dates = \"swapped\""));
    EXPECT_THAT(out.str(), HasSubstr("2026-03-01"));
}

TEST_F(FirstImportTest, MonthlyAndOrdinaryDatesAreNotAskedAbout) {
    for (const std::string& rides :
         {rides_on({"01-01", "02-01", "03-01", "04-01"}),
          rides_on({"01-31", "02-28", "03-31", "04-30"}),
          rides_on({"02-27", "02-28", "03-01", "03-02", "03-03", "03-04"})}) {
        const Terminal terminal("1\nSZBIKE\n\nn\n");
        EXPECT_EQ(import("june.csv", rides), Exit::usage);
        EXPECT_EQ(message, "nothing was sent");
        EXPECT_THAT(err.str(), Not(HasSubstr("swapped"))) << rides;
        EXPECT_TRUE(std::filesystem::remove(path("june.map.toml")));
    }
}

TEST_F(FirstImportTest, TheDigitsOfADurationAreNoNumberOfAList) {
    const std::string rides =
        "用户,订单号,骑行开始时间,骑行时长,里程(公里)\n"
        "u1,77001,2026-06-04 08:00,12:30,2.4\n"
        "u2,77002,2026-06-04 08:10,14:05,3.4\n";
    const Terminal terminal("1\nSZBIKE\na\n4\n1\n6\n\nn\n");  // column 4; 1 digit, then 6
    EXPECT_EQ(import("june.csv", rides), Exit::usage);
    EXPECT_EQ(message, "nothing was sent");
    EXPECT_THAT(err.str(), HasSubstr("That does not fit here"));
    EXPECT_THAT(read(path("june.map.toml")), HasSubstr("\"骑行时长\" = 6"));
}

TEST_F(FirstImportTest, AUnitOfLengthIsNoElectricityMeter) {
    const auto kind_with = [&](const std::string& heading) {
        const std::string file = write("a.csv", "Date," + heading + "\n2026-06-04,3\n");
        const ActivityKind* const kind = guess_activity(profile_file(file, "").columns, "a.csv");
        return kind == nullptr ? "" : std::string(kind->name);
    };
    EXPECT_EQ(kind_with("Meter"), "meter");
    EXPECT_NE(kind_with("pace (/meter)"), "meter");
    EXPECT_NE(kind_with("distance_meters"), "meter");
}

TEST_F(FirstImportTest, TheNameOfAFileAloneChoosesNoMethodology) {
    const auto is_certain_with = [&](const std::string& heading) {
        const std::string file = write("usage.csv", "Date," + heading + "\n2026-06-04,3\n");
        return certain_activity(profile_file(file, "").columns, file) != nullptr;
    };
    EXPECT_TRUE(is_certain_with("Reading"));
    EXPECT_FALSE(is_certain_with("Fare"));
}

TEST_F(FirstImportTest, AHeaderCanHaveSeveralUnnamedColumns) {
    const std::string file =
        write("a.csv", "card;start;end;;;kwh\n7;2026-06-04 08:00;2026-06-04 09:00;1;2;3,5\n");
    EXPECT_EQ(profile_file(file, "").columns.back().name, "kwh");
}

TEST_F(FirstImportTest, AWrongRegionGetsAReasonAndACityHasAName) {
    const Terminal terminal("2\nAtlantis\nGB\n北京\nBJBIKE\n\nn\n");
    EXPECT_EQ(import("june.csv", june), Exit::usage);
    EXPECT_EQ(message, "nothing was sent");
    EXPECT_THAT(err.str(), HasSubstr("Atlantis is not a region. Type six digits such as 440300"));
    EXPECT_THAT(err.str(), HasSubstr("does not count in GB. It counts in 110000"));
    EXPECT_THAT(read(path("june.map.toml")), HasSubstr("region = \"110000\""));
}

TEST_F(FirstImportTest, SuggestedCommandIncludesTheAnswers) {
    tool.node = "http://127.0.0.1:8460";
    tool.key_file = "metro.key";
    ImportOptions options;
    options.operator_name = "Ben's bikes";
    options.account_salt = "盐.hex";
    options.event_keys = {"2026.hex", "2027.hex"};
    options.open_accounts = true;
    options.operator_key = "wallet.key";
    EXPECT_EQ(
        noninteractive_command(tool, options),
        R"(tanji import FILE --operator 'Ben'\''s bikes' --account-salt 盐.hex )"
        "--event-key 2026.hex --event-key 2027.hex --key metro.key --open-accounts "
        "--operator-key wallet.key"
    );
    tool.node = "https://node.metro.example";
    EXPECT_THAT(
        noninteractive_command(tool, {}), HasSubstr("FILE --node https://node.metro.example")
    );
}

TEST_F(FirstImportTest, NeverPromptsWithoutATerminal) {
    tool.no_input = true;
    EXPECT_EQ(import("june.csv", june), Exit::usage);
    EXPECT_THAT(message, HasSubstr("no ready map fits"));
    ImportOptions options;
    options.map = write("rides.toml", "zone = \"UTC\"\n");
    options.methodology = pack("bike-demo.json");
    EXPECT_EQ(import("june.csv", june, options), Exit::usage);
    EXPECT_THAT(message, HasSubstr("--account-salt"));
}

TEST_F(FirstImportTest, AColumnWithDistrictsIsProposed) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("bike-demo.json");
    std::string rides = "用户,订单号,开始时间,结束时间,里程(公里),所在区\n";
    for (const char* const district : {"南山区", "深圳市福田区", "440306"}) {
        rides += fmt::format("u1,77{0},2026-06-04 08:00,2026-06-04 08:20,2,{0}\n", district);
    }
    EXPECT_EQ(import("rides.csv", rides, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("region = \"所在区\"  # the district or city of the row"));
}

TEST_F(FirstImportTest, AKindWithoutAMethodologyIsNamed) {
    ImportOptions options;
    options.make_map = true;
    EXPECT_EQ(
        import("june.csv", "发票号码,开票日期\n26442000,2026-06-04 08:00\n", options), Exit::usage
    );
    EXPECT_THAT(message, HasSubstr("seems to have electronic invoices, and nobody has published"));
    EXPECT_THAT(message, HasSubstr("metro-shenzhen@2 ("));
}

TEST_F(FirstImportTest, ABusRideIsReadFromItsNames) {
    ImportOptions options;
    options.make_map = true;
    const std::string rides =
        "卡号,线路,上车时间,下车时间,里程km,交易号\n"
        "880011,M385,2026-06-04 08:00,2026-06-04 08:20,6.2,77\n"
        "880012,M385,2026-06-04 08:10,2026-06-04 08:30,3.1,78\n";
    EXPECT_EQ(import("june.csv", rides, options), Exit::usage) << "no city is the usual one";
    EXPECT_THAT(message, testing::ContainsRegex("fit: bus-shenzhen@2 .*; bus-wuhan@1 "));
    options.methodology = "bus-shenzhen@2";
    EXPECT_EQ(import("june.csv", rides, options), Exit::done) << message;
    const std::string map = out.str();
    EXPECT_THAT(map, HasSubstr("methodology = \"bus-shenzhen@2\""));
    EXPECT_THAT(map, HasSubstr("operator = \"\""));
    EXPECT_THAT(map, HasSubstr("start = \"上车时间\"  # when it began"));
    EXPECT_THAT(map, HasSubstr("end = \"下车时间\"  # when it ended"));
    EXPECT_THAT(map, HasSubstr("unit = \"km\""));
}

// The map of the rows that a monthly statement of an office has, without a question about meters.
TEST_F(FirstImportTest, AStatementWithLastYearsNumberIsOfAnOffice) {
    ImportOptions options;
    options.make_map = true;
    const std::string statement =
        "电表号,用户编号,开始时间,结束时间,用电量(kWh),上年同期用电量(kWh)\n"
        "0118,A3,2026-06-01 00:00,2026-07-01 00:00,20000,21500\n";
    EXPECT_EQ(import("june.csv", statement, options), Exit::done) << message;
    const std::string map = out.str();
    EXPECT_THAT(map, HasSubstr("methodology = \"office-electricity@1\""));
    EXPECT_THAT(map, HasSubstr("[inputs.last_year_energy_wh]\ncolumn = \"上年同期用电量(kWh)\""));
    EXPECT_THAT(map, HasSubstr("[inputs.energy_wh]\ncolumn = \"用电量(kWh)\""));
    EXPECT_THAT(map, Not(HasSubstr("[meter]")));
}

TEST_F(FirstImportTest, ThePreviewIsInTheLanguageOfItsReader) {
    tool.language = "zh";
    const Terminal terminal("1\nSZBIKE\n\nn\n");
    EXPECT_EQ(import("june.csv", june), Exit::usage);
    EXPECT_THAT(err.str(), HasSubstr("由谁运营"));
    EXPECT_THAT(out.str(), HasSubstr("预计减排"));
}

TEST_F(FirstImportTest, AKindOfCustomerIsNoPerson) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("bike-demo.json");
    std::string rides = "trip,started,ended,km,member_casual,customer\n";
    for (int i = 10; i < 40; ++i) {
        rides += fmt::format("{0},2026-06-04 08:{0},2026-06-04 09:{0},2,member,yes\n", i);
    }
    EXPECT_EQ(import("rides.csv", rides, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("account = \"customer\"  # ? whose act it is"));
}

TEST_F(FirstImportTest, GatesAreProposedWithTheirWords) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("metro-shenzhen.json");
    const std::string gates =
        "卡号,交易类型,交易值,线路站点,交易日期时间\n"
        "FFE,地铁入站,0,布吉,2026-12-05 08:02:12\nFFE,地铁出站,475,科技园,2026-12-05 08:41:02\n";
    EXPECT_EQ(import("gates.csv", gates, options), Exit::done) << message;
    const std::string map = out.str();
    EXPECT_THAT(map, HasSubstr("number = [\"卡号\", \"交易日期时间\"]  # ?"));
    EXPECT_THAT(map, HasSubstr("[gates]\ncolumn = \"交易类型\"  # ?"));
    EXPECT_THAT(map, HasSubstr("entry = \"地铁入站\""));
    EXPECT_THAT(map, HasSubstr("from = \"线路站点\""));
}

TEST_F(FirstImportTest, ReadingsHaveADuration) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("household-electricity.json");
    const std::string table =
        "Meter;From;To;Unit\n1111;01/12/2026;10/12/2026;W\nTime;Value\n"
        "2026-12-01T00:30:00+01:00;400\n2026-12-01T01:00:00+01:00;400\n";
    EXPECT_EQ(import("power.csv", table, options), Exit::done) << message;
    const std::string map = out.str();
    EXPECT_THAT(map, HasSubstr("lasts = \"30m\"  # ?"));
    EXPECT_THAT(map, HasSubstr("account = \"Meter\""));
    EXPECT_THAT(map, HasSubstr("unit_column = \"Unit\"  # ?"));
}

TEST_F(FirstImportTest, MoneyAndReturnedElectricityAreNotWhatWasUsed) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("ev-session-gb.json");
    const std::string sessions =
        "Customer,Session,Start,End,Energy cost (EUR),Energy (kWh)\n"
        "c1,s1,2026-06-04 08:00,2026-06-04 09:00,7.35,21.0\n";
    EXPECT_EQ(import("sessions.csv", sessions, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("column = \"Energy (kWh)\""));
    out.str("");
    options.methodology = pack("household-electricity.json");
    const std::string readings =
        "Meter,Date,Exported kWh,Used kWh\nM1,2026-06-04,3,8\nM1,2026-06-05,4,9\n";
    EXPECT_EQ(import("readings.csv", readings, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("column = \"Used kWh\""));
}

TEST_F(FirstImportTest, OfTwoSetsOfHoursTheUsualOneIsProposed) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("ev-session-gb.json");
    const std::string sessions =
        "Customer,Session,Planned start,Start (UTC),Start (local),Planned end,End (UTC),End "
        "(local),kWh\n"
        "c1,s1,2026-06-04 08:15,2026-06-04 07:00,2026-06-04 08:00,2026-06-04 09:15,"
        "2026-06-04 08:10,2026-06-04 09:10,21.0\n";
    EXPECT_EQ(import("sessions.csv", sessions, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("start = \"Start (local)\"  # ?"));
    EXPECT_THAT(out.str(), HasSubstr("end = \"End (local)\"  # ?"));
    out.str("");
    const std::string alone =
        "Customer,Session,Start (UTC),End (UTC),kWh\n"
        "c1,s1,2026-06-04 07:00,2026-06-04 08:10,21.0\n";
    EXPECT_EQ(import("utc.csv", alone, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("zone = \"UTC\"  # the time zone"));
    EXPECT_THAT(out.str(), HasSubstr("start = \"Start (UTC)\"  # when it began"));
}

TEST_F(FirstImportTest, NumbersThatOnlyRiseOrFallAreWhatAMeterShows) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("household-electricity.json");
    std::string table = "Meter,Date,kWh\n";
    for (int day = 19; day > 10; --day) {  // the newest first
        table += fmt::format("M1,2026-06-{},{}\n", day, 5'000 + 7 * day);
    }
    EXPECT_EQ(import("days.csv", table, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("cells = \"register\"  # ?"));
}

TEST_F(FirstImportTest, UsageThatRisesFromHourToHourIsStillUsage) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("household-electricity.json");
    std::string table = "Meter,Start,Usage (kWh)\n";
    for (int hour = 10; hour < 20; ++hour) {
        table += fmt::format("M1,2026-06-04 {}:00,0.{}\n", hour, hour);
    }
    EXPECT_EQ(import("hours.csv", table, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("cells = \"consumption\"  # ?"));
}

TEST_F(FirstImportTest, AnHourCanHaveTheTimeOfItsEnd) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("household-electricity.json");
    const std::string table =
        "Meter,Interval end,kWh\nM1,2026-06-04 01:00,3\nM1,2026-06-04 02:00,8\n";
    EXPECT_EQ(import("hours.csv", table, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("lasts = \"60m\""));
    EXPECT_THAT(out.str(), HasSubstr("end = \"Interval end\""));
    EXPECT_THAT(out.str(), Not(HasSubstr("start = ")));
}

TEST_F(FirstImportTest, EstimatedReadingsAreLeftOut) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("household-electricity.json");
    const std::string table =
        "Meter,Date,kWh,Reading type\nM1,2026-06-04,3,Actual\nM1,2026-06-05,8,Estimated\n";
    EXPECT_EQ(import("days.csv", table, options), Exit::done) << message;
    EXPECT_THAT(out.str(), HasSubstr("\"Reading type\" = \"Estimated\"  # ?"));
}

TEST_F(FirstImportTest, EveryGuessHasAQuestionMark) {
    ImportOptions options;
    options.make_map = true;
    options.methodology = pack("household-electricity.json");
    const std::string table =
        "户号,日期,峰,谷,订单状态\n001,2026-12-01,6,4,已作废\n001,2026-12-02,6,4,正常\n";
    EXPECT_EQ(import("meter.csv", table, options), Exit::done) << message;
    const std::string map = out.str();
    EXPECT_THAT(map, HasSubstr("column = [\"峰\", \"谷\"]  # ?"));
    EXPECT_THAT(map, HasSubstr("unit = \"\"  # ?"));
    EXPECT_THAT(map, HasSubstr("cells = \"consumption\"  # ?"));
    EXPECT_THAT(map, HasSubstr("account = \"户号\"  # ?"));
    EXPECT_THAT(map, HasSubstr("number = \"户号\"  # ?"));
    EXPECT_THAT(
        map, HasSubstr(R"("订单状态" = []  # ? the values that count, out of ["已作废", "正常"])")
    );
}

}  // namespace
}  // namespace tanji::tools
