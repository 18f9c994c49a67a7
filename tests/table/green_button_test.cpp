#include "tools/lib/table/table.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::table {
namespace {

using testing::HasSubstr;

// A feed with one meter. Real feeds are in tests/tools/maps/green-button-xml/.
struct Feed {
    std::string type =
        "<uom>72</uom><flowDirection>1</flowDirection>"
        "<powerOfTenMultiplier>-3</powerOfTenMultiplier>"
        "<intervalLength>900</intervalLength>";
    std::string readings =
        "<IntervalReading><timePeriod><duration>900</duration>"
        "<start>1330578000</start></timePeriod><value>282</value>"
        "</IntervalReading>";
    std::string usage_point_link = "/v1/User/7/UsagePoint/1/MeterReading/1";

    std::string text() const {
        const auto entry = [](std::string_view links, std::string_view content) {
            return fmt::format("<entry>{}<content>{}</content></entry>", links, content);
        };
        const auto link = [](std::string_view kind, std::string_view address) {
            return fmt::format(R"(<link rel="{}" href="{}"/>)", kind, address);
        };
        return R"(<feed xmlns="http://www.w3.org/2005/Atom" xmlns:e="http://naesb.org/espi">)" +
               entry(
                   link("self", "/v1/User/7/UsagePoint/1") + link("related", usage_point_link),
                   "<e:UsagePoint/>"
               ) +
               entry(
                   link("self", "/v1/User/7/UsagePoint/1/MeterReading/1") +
                       link("related", "/v1/ReadingType/0") + link("related", "/v1/Block/1"),
                   "<e:MeterReading/>"
               ) +
               entry(
                   link("self", "/v1/Block/1"),
                   "<e:IntervalBlock><interval><start>1330578000</start></interval>" + readings +
                       "</e:IntervalBlock>"
               ) +
               entry(
                   link("self", "/v1/ReadingType/0"), "<e:ReadingType>" + type + "</e:ReadingType>"
               ) +
               "</feed>";
    }
};

// All cells, or the refusal.
std::string readings_of(const std::string& text) {
    const auto table = Table::of_text(text, {.columns = {{"usage_point", "start", "energy_wh"}}});
    if (!table) {
        return table.error().english;
    }
    const RowsPtr rows = table->rows();
    std::string all;
    for (Row row; rows->next(row);) {
        all += row.read_error.empty() ? fmt::format("{}\n", fmt::join(row.cells, " "))
                                      : fmt::format("{}\n", row.read_error.english);
    }
    return all;
}

TEST(GreenButton, AReadingIsARowWithAnExactDecimal) {
    const std::string expected = "/v1/User/7/UsagePoint/1 1330578000 1330578900 900 ";
    Feed feed;
    EXPECT_EQ(readings_of(feed.text()), expected + "0.282\n");
    feed.type =
        "<uom>72</uom><flowDirection>1</flowDirection>"
        "<powerOfTenMultiplier>3</powerOfTenMultiplier>";
    EXPECT_EQ(readings_of(feed.text()), expected + "282000\n");
    feed.type = "<uom>72</uom><flowDirection>1</flowDirection>";
    EXPECT_EQ(readings_of(feed.text()), expected + "282\n");
}

TEST(GreenButton, ReadingsWithoutTimesFollowOneAnother) {
    Feed feed;
    feed.readings =
        "<IntervalReading><value>1</value></IntervalReading>"
        "<IntervalReading><value>20</value></IntervalReading>"
        "<IntervalReading/>";
    EXPECT_EQ(
        readings_of(feed.text()),
        "/v1/User/7/UsagePoint/1 1330578000 1330578900 900 0.001\n"
        "/v1/User/7/UsagePoint/1 1330578900 1330579800 900 0.020\n"
        "the reading has no value\n"
    );
}

TEST(GreenButton, OnlyDeliveredEnergyOfIntervalsIsTaken) {
    Feed feed;
    for (const auto* type :
         {"<uom>169</uom><flowDirection>1</flowDirection>",  // therms
          "<uom>72</uom><flowDirection>19</flowDirection>",  // into the grid
          "<uom>72</uom>",                                   // nobody knows
          "<uom>72</uom><flowDirection>1</flowDirection>"    // a register
          "<accumulationBehaviour>1</accumulationBehaviour>"}) {
        feed.type = type;
        EXPECT_THAT(readings_of(feed.text()), HasSubstr("no readings of delivered electricity"));
    }
}

TEST(GreenButton, ReportsInvalidFeeds) {
    const std::string text = Feed{}.text();
    EXPECT_THAT(readings_of(text.substr(0, text.size() - 20)), HasSubstr("the file is cut off"));
    EXPECT_THAT(
        readings_of(Feed{.usage_point_link = "/elsewhere"}.text()), HasSubstr("which UsagePoint")
    );
    EXPECT_THAT(
        readings_of(Feed{.type = "<powerOfTenMultiplier>99</powerOfTenMultiplier>"}.text()),
        HasSubstr("power of ten")
    );
    EXPECT_THAT(readings_of("<feed><entry/></feed>"), HasSubstr("web page or XML"));
    EXPECT_THAT(readings_of("<p>http://naesb.org/espi</p>"), HasSubstr("no readings"));
    const auto other = Table::of_text(text, {.columns = {{"kwh"}}});
    ASSERT_FALSE(other);
    EXPECT_THAT(other.error().english, HasSubstr("no column kwh"));
    EXPECT_THAT(other.error().english, HasSubstr("each entry has: usage_point, start, end"));
}

}  // namespace
}  // namespace tanji::table
