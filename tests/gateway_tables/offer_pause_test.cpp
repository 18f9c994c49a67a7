#include "tools/lib/client/offer_pause.h"

#include "tests/support/folders.h"

#include <fstream>
#include <map>
#include <sstream>

#include <gtest/gtest.h>

namespace tanji::gateway {
namespace {

TEST(OfferPause, MovingTheEndKeepsIt) {
    using client::Pause;
    const std::map<std::string, Pause> pauses{
        {"none", Pause::none}, {"by_shop", Pause::by_shop}, {"for_codes", Pause::for_codes}
    };
    std::ifstream file(std::string(tests::data_folder) + "/gateway_tables/offer_pauses.txt");
    ASSERT_TRUE(file);
    for (std::string line; std::getline(file, line);) {
        if (line.starts_with('#')) {
            continue;
        }
        SCOPED_TRACE(line);
        client::OfferTerms terms;
        std::string pause;
        TimeMs time = 0;
        TimeMs end = 0;
        TimeMs opening = 0;
        std::istringstream(line) >> time >> terms.opens_at >> terms.closes_at >> pause >> end >>
            opening;
        EXPECT_EQ(pause_of(terms, time), pauses.at(pause));
        move_end(terms, end, time);
        EXPECT_EQ(std::pair(terms.opens_at, terms.closes_at), std::pair(opening, end));
        EXPECT_EQ(pause_of(terms, time), pauses.at(pause));
    }
}

}  // namespace
}  // namespace tanji::gateway
