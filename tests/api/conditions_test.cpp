#include "api/http/conditions.h"

#include "api/http/headers.h"

#include <algorithm>
#include <set>
#include <string>

#include <gtest/gtest.h>

namespace tanji::api {
namespace {

std::string_view chosen(std::string accept) {
    Request request;
    request.fields = {{"accept", std::move(accept)}};
    const auto type = negotiate(request, {"application/json", "text/csv"});
    return type ? *type : "nothing";
}

TEST(Accept, TheTypeWithTheHighestWeightIsSent) {
    EXPECT_EQ(chosen("text/csv;q=0.1, application/json"), "application/json");
    EXPECT_EQ(chosen("application/json;q=0.3, text/csv;q=0.35"), "text/csv");
    EXPECT_EQ(chosen("text/*;q=0.5, text/csv;q=0, application/*;q=0.1"), "application/json");
    EXPECT_EQ(chosen("application/json;q=0, */*"), "text/csv");
    EXPECT_EQ(chosen("text/html, application/xml;q=0.9, */*;q=0.8"), "application/json");
    EXPECT_EQ(chosen("text/csv; header=present ; Q=1.000"), "text/csv");
}

TEST(Accept, EqualWeightsGiveTheFirstType) {
    EXPECT_EQ(chosen("text/csv, application/json"), "text/csv");
    EXPECT_EQ(chosen("*/*"), "application/json");
    EXPECT_EQ(chosen(""), "application/json");
}

TEST(Accept, TypesThatAreNotAcceptedAreNotSent) {
    EXPECT_EQ(chosen("image/png"), "nothing");
    EXPECT_EQ(chosen("*/*;q=0"), "nothing");
    EXPECT_EQ(chosen("text/csv;q=0.000"), "nothing");
}

TEST(AcceptLanguage, TheHigherWeightCounts) {
    const auto language = [](const std::string& field) {
        return preferred_language(&field, Language::zh);
    };
    EXPECT_EQ(language("zh-CN;q=0.4, en-GB;q=0.9"), Language::en);
    EXPECT_EQ(language("en;q=0.4, zh"), Language::zh);
    EXPECT_EQ(language("fr, en;q=0.1"), Language::en);
    EXPECT_EQ(language("en;q=0, fr"), Language::zh);
}

TEST(Traceparent, ARequestWithoutOneGetsAnIdOfItsOwn) {
    std::set<std::string> ids;
    for (int i = 0; i < 1'000; ++i) {
        ids.insert(new_trace_id());
    }
    EXPECT_EQ(ids.size(), 1'000);
    EXPECT_TRUE(std::ranges::all_of(ids, [](const auto& id) { return id.size() == 32; }));
}

TEST(Traceparent, IsIgnoredIfAnyPartIsInvalid) {
    const std::string trace = "0af7651916cd43dd8448eb211c80319c";
    const auto id = [](const std::string& field) { return trace_id_of(&field).value_or("none"); };
    EXPECT_EQ(id("00-" + trace + "-b7ad6b7169203331-01"), trace);
    EXPECT_EQ(id("01-" + trace + "-b7ad6b7169203331-01-later"), trace);
    for (const std::string& bad :
         {"00-" + trace + "-0000000000000000-01",
          "00-" + std::string(32, '0') + "-b7ad6b7169203331-01",
          "00-" + trace + "-b7ad6b7169203331-01-more",
          "01-" + trace + "-b7ad6b7169203331-01more",
          "ff-" + trace + "-b7ad6b7169203331-01",
          "00-" + trace + "-b7ad6b716920333x-01",
          std::string("00-0AF7651916CD43DD8448EB211C80319C-b7ad6b7169203331-01"),
          "00-" + trace + "-b7ad6b7169203331"}) {
        EXPECT_EQ(id(bad), "none") << bad;
    }
}

TEST(HttpDate, IsWrittenAsInRfc9110) {
    EXPECT_EQ(http_date(784'111'777'999), "Sun, 06 Nov 1994 08:49:37 GMT");
    EXPECT_EQ(http_date(784'111'777'000), "Sun, 06 Nov 1994 08:49:37 GMT");
    EXPECT_EQ(http_date(784'111'778'000), "Sun, 06 Nov 1994 08:49:38 GMT");
    EXPECT_EQ(http_date(0), "Thu, 01 Jan 1970 00:00:00 GMT");
    EXPECT_EQ(http_date(1'709'164'800'000), "Thu, 29 Feb 2024 00:00:00 GMT");
}

}  // namespace
}  // namespace tanji::api
