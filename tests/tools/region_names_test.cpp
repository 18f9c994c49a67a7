#include "tests/support/folders.h"
#include "tools/lib/rides/names.h"
#include "tools/lib/table/table_finder.h"

#include <fstream>
#include <iterator>

#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

TEST(RegionNames, PeopleWriteARegionInManyWays) {
    EXPECT_EQ(find_region("440305"), "440305");
    EXPECT_EQ(find_region(" 440305007000 "), "440305");
    EXPECT_EQ(find_region("深圳"), "440300");
    EXPECT_EQ(find_region("深圳市"), "440300");
    EXPECT_EQ(find_region("广东省深圳市南山区"), "440305");
    EXPECT_EQ(find_region("内蒙古自治区"), "150000");
    EXPECT_EQ(find_region("xi'an"), "610100");
    EXPECT_EQ(find_region("Nanshan District"), "440305");
    EXPECT_EQ(find_region("GB"), "GB");
    EXPECT_EQ(find_region("somewhere"), std::nullopt);
    EXPECT_EQ(find_region("南极"), std::nullopt);
    EXPECT_EQ(find_region(""), std::nullopt);
}

TEST(RegionNames, ADistrictBelongsToItsCity) {
    EXPECT_EQ(find_region("广州市天河区"), "440100") << "the district has no name here";
    EXPECT_EQ(find_region("海南藏族自治州"), std::nullopt) << "it lies in Qinghai";
    EXPECT_EQ(find_region("南山区", "440300"), "440305");
    EXPECT_EQ(find_region("南山区", "230400"), std::nullopt) << "Hegang has one, too";
    EXPECT_EQ(find_region("南山区", "CN"), std::nullopt);
    EXPECT_EQ(find_region("深圳市南山区", "CN"), "440305");
    EXPECT_EQ(find_region("广东省深圳市南山区", "440300"), "440305");
    EXPECT_EQ(find_region("广东省", "440300"), "440300");
}

TEST(RegionNames, AreThoseOfThePages) {
    std::ifstream in(std::string(tests::data_folder) + "/../api/pages/src/regions.ts");
    std::string pages{std::istreambuf_iterator<char>(in), {}};
    std::erase(pages, '\\');  // Xi\'an
    for (const auto& [text, key] : table::words("region")) {
        std::string code = text.substr(0, 6);
        while (code.ends_with("00")) {
            code.resize(code.size() - 2);
        }
        EXPECT_NE(pages.find(code + text.substr(6)), std::string::npos) << text;
    }
}

}  // namespace
}  // namespace tanji::tools
