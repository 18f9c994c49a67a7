#include "tools/gateway/provider/intake/file_checks.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::gateway {
namespace {

std::string doubts_of(const FileFindings& file) {
    std::string words;
    for (const Suspicion& each : find_doubts(file)) {
        EXPECT_EQ(tools::parse_doubt(doubt_word(each.doubt)), each.doubt);
        words += (words.empty() ? "" : " ") + std::string(doubt_word(each.doubt));
    }
    return words;
}

TEST(FileDoubts, NoDoubtHidesAnother) {
    FileFindings file{.rows = 10, .stated_rows = 11, .reused_numbers = {5, 8}};
    EXPECT_EQ(doubts_of(file), "count_differs number_reused");
    file.export_lead_s = 3'600;
    file.renamed_meter_line = 2;
    file.rows_only_in_namesake = file.late_rides = 1;
    file.has_dated_name = file.ignores_mode = true;
    file.changes.people_taken_from = file.changes.taken_back = 20;
    EXPECT_EQ(
        doubts_of(file),
        "count_differs exported_later number_reused meter_renamed same_name rides_late takes_back "
        "mode_ignored"
    );
}

TEST(FileDoubts, AWrongCountAndChecksumAreOneDoubt) {
    const Message checksum("its checksum differs");
    EXPECT_EQ(doubts_of({.rows = 5}), "");
    EXPECT_EQ(doubts_of({.rows = 5, .stated_rows = 5}), "");
    EXPECT_EQ(doubts_of({.rows = 5, .stated_rows = 0}), "count_differs");
    EXPECT_EQ(doubts_of({.mismatch = checksum}), "count_differs");
    EXPECT_EQ(doubts_of({.rows = 5, .stated_rows = 6, .mismatch = checksum}), "count_differs");
}

TEST(FileDoubts, TheExportersClockMayBeFiveMinutesAhead) {
    EXPECT_EQ(doubts_of({.export_lead_s = 300}), "");
    EXPECT_EQ(doubts_of({.export_lead_s = 301}), "exported_later");
}

TEST(FileDoubts, OnlyADatedNameMustRepeatItsNamesakesRows) {
    FileFindings file{.namesake = 7, .rows_only_in_namesake = 2};
    EXPECT_EQ(doubts_of(file), "");
    file.has_dated_name = true;
    EXPECT_EQ(doubts_of(file), "same_name");
    EXPECT_THAT(find_doubts(file).at(0).detail.english, testing::HasSubstr("7, but lacks 2 of"));
    file.is_namesake_shifted = true;
    EXPECT_EQ(doubts_of(file), "rides_shifted");
    EXPECT_EQ(doubts_of({.namesake = 7, .has_dated_name = true}), "");
}

TEST(FileDoubts, TheGatewayHoldsAnOldFileThatReplacesNone) {
    EXPECT_EQ(doubts_of({.rides = 10, .late_rides = 5}), "");
    EXPECT_EQ(doubts_of({.rides = 10, .late_rides = 6}), "rides_late");
    FileFindings file{.rides = 10, .late_rides = 1, .is_last_day_late = true};
    EXPECT_EQ(doubts_of(file), "rides_late");
    file.is_replacement = true;
    EXPECT_EQ(doubts_of(file), "");
}

TEST(FileDoubts, TakingBackMeansATenthOfTheRidesAndTwentyPeople) {
    FileFindings file{.rides = 201};
    file.changes.people_taken_from = file.changes.taken_back = 20;
    EXPECT_EQ(doubts_of(file), "");
    file.rides = 200;
    EXPECT_EQ(doubts_of(file), "takes_back");
    file.changes.people_taken_from = 19;
    EXPECT_EQ(doubts_of(file), "");
}

TEST(FileDoubts, TheGatewayHoldsAReplacementThatLosesOneRide) {
    FileFindings file{.rides = 200, .is_replacement = true};
    file.changes.revoked = file.changes.lost = 1;
    EXPECT_EQ(doubts_of(file), "takes_back");
}

TEST(FileDoubts, ANewMapEndsOnlyThoseOfSharedNumbers) {
    using enum Doubt;
    EXPECT_EQ(doubts_after_new_map({number_reused, same_name, takes_back}), std::vector{same_name});
    EXPECT_EQ(doubts_after_new_map({takes_back}), std::vector{takes_back});
}

}  // namespace
}  // namespace tanji::gateway
