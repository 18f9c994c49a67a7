// The same rides in random spellings give the same records.
#include "tests/tools/desk_fixture.h"
#include "tests/tools/imported_records.h"

#include <algorithm>
#include <random>
#include <set>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

struct Ride {
    std::string number;
    std::string card;
    int day = 0;
    int minute = 0;  // of the day, at the start
    int length = 0;  // in minutes
    int metres = 0;
};

constexpr std::string_view spelled_map = R"(
operator = "qingbike"
zone = "Asia/Shanghai"
[columns]
account = "card no"
order = "ride"
start = "begins"
end = "ends"
[inputs.distance_m]
column = "km"
times = 1000
)";

// Writes one file as some program or person could have written it. A spelling holds for the whole
// file, except for blanks and quotes.
class Speller {
public:
    explicit Speller(std::mt19937_64& dice)
        : dice_(dice),
          time_(pick(7)),
          separator_(std::array{',', ';', '\t'}[pick(3)]),
          comma_(pick(2) == 1),
          line_end_(pick(2) == 1 ? "\r\n" : "\n") {}

    std::string file(const std::vector<Ride>& rides) {
        std::array<std::size_t, 5> order{0, 1, 2, 3, 4};
        std::ranges::shuffle(order, dice_);
        const bool capitals = pick(2) == 1;
        std::string text = pick(3) == 0 ? "\xEF\xBB\xBF" : "";
        text += pick(3) == 0 ? "Rides" + line_end_ + line_end_ : "";
        text +=
            row(order,
                capitals ? std::array<std::string, 5>{"Ride", "CARD_NO", "Begins", "ENDS", "KM"}
                         : std::array<std::string, 5>{"ride", "card no", "begins", "ends", "km"});
        for (const Ride& ride : rides) {
            text +=
                row(order,
                    {ride.number,
                     ride.card,
                     time(ride.day, ride.minute),
                     time(ride.day, ride.minute + ride.length),
                     kilometres(ride.metres)});
            text += pick(9) == 0 ? line_end_ : "";
        }
        return text;
    }

private:
    std::size_t pick(std::size_t below) { return dice_() % below; }

    std::string row(
        const std::array<std::size_t, 5>& order, const std::array<std::string, 5>& cells
    ) {
        std::string text;
        for (const std::size_t place : order) {
            const bool quoted = cells[place].contains(separator_) || pick(4) == 0;
            text += text.empty() ? "" : std::string(1, separator_);
            text += pick(6) == 0 ? " " : "";
            text += quoted ? '"' + cells[place] + '"' : cells[place];
            text += pick(6) == 0 ? " " : "";
        }
        return text + line_end_;
    }

    std::string time(int day, int minute) const {
        const int hour = minute / 60;
        const int rest = minute % 60;
        switch (time_) {
            case 0:
                return fmt::format("2026-06-{:02} {:02}:{:02}:00", day, hour, rest);
            case 1:
                return fmt::format("2026/6/{} {}:{:02}", day, hour, rest);
            case 2:
                return fmt::format("2026年6月{}日 {}:{:02}", day, hour, rest);
            case 3:
                return fmt::format("{:02}/06/2026 {:02}:{:02}", day, hour, rest);
            case 4:
                return fmt::format("6/{}/2026 {}:{:02}", day, hour, rest);
            case 5:  // in Berlin
                return fmt::format("2026-06-{:02}T{:02}:{:02}:00+02:00", day, hour - 6, rest);
            default:  // the number of a spreadsheet; 46174 is the first of June
                return fmt::format("{}.{:05}", 46'173 + day, (minute * 100'000 + 720) / 1'440);
        }
    }

    std::string kilometres(int metres) const {
        return fmt::format("{}{}{:03}", metres / 1'000, comma_ ? ',' : '.', metres % 1'000);
    }

    std::mt19937_64& dice_;
    std::size_t time_;
    char separator_;
    bool comma_;
    std::string line_end_;
};

class SpellingTest : public DeskTest {
protected:
    // Tag, account, times and metres of all records.
    std::multiset<std::string> import(const std::vector<std::string>& files) {
        ImportOptions options;
        options.files = files;
        options.map = write("map.toml", spelled_map);
        options.methodology = golden_file("bike.json");
        options.factors = golden_file("factors.json");
        options.region = "US";
        options.account_salt = write("salt.hex", golden("salt.hex"));
        options.event_keys = {write("event.hex", golden("event.hex"))};
        options.dry_run = true;
        std::multiset<std::string> records;
        for (const ImportedRecord& each : imported_records(tool, options)) {
            records.insert(ledger::to_text(each.record));
        }
        return records;
    }
};

TEST_F(SpellingTest, AnySpellingOrderAndSplitGivesTheSameRecords) {
    std::mt19937_64 dice(37'735'514);
    std::vector<Ride> rides;
    for (int i = 0; i < 40; ++i) {
        rides.push_back({
            .number = fmt::format("R{:05}", i * 37),
            .card = fmt::format("C{}", dice() % 7),
            .day = i == 0 ? 25 : static_cast<int>(1 + dice() % 30),
            .minute = static_cast<int>(360 + dice() % 900),
            .length = static_cast<int>(2 + dice() % 60),
            .metres = i == 0 ? 512 : static_cast<int>(500 + dice() % 9'000),
        });
    }
    const Ride first = rides.front();  // its date and its metres settle the others
    const auto expected = import({write("plain", Speller(dice).file(rides))});
    ASSERT_EQ(expected.size(), rides.size()) << err.str();
    for (int round = 0; round < 30; ++round) {
        std::shuffle(rides.begin() + 1, rides.end(), dice);
        const auto split = static_cast<std::ptrdiff_t>(1 + dice() % (rides.size() - 1));
        std::vector<Ride> head(rides.begin(), rides.begin() + split);
        std::vector<Ride> tail(rides.begin() + split, rides.end());
        tail.push_back(first);
        std::ranges::shuffle(head, dice);
        err.str("");
        const std::string one = Speller(dice).file(head);
        const std::string two = Speller(dice).file(tail);
        auto records = import({write("one", one), write("two", two)});
        records.erase(records.find(*std::ranges::find_if(records, [&](const std::string& record) {
            return records.count(record) == 2;
        })));
        ASSERT_EQ(records, expected) << err.str() << one << two;
    }
}

}  // namespace
}  // namespace tanji::tools
