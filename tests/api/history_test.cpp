// The lines of an account sum to what it can spend: in history pages, event pages and streams.
#include "tests/api/small_mall.h"

#include <map>

namespace tanji::api {
namespace {

using Sums = std::map<std::string, Int128>;  // by unit

class AccountHistory : public Mall {
protected:
    // Redemptions that were confirmed, refunded, released or are still on hold; retired and
    // assigned grams; a revoked ride; and points that become available later.
    void SetUp() override {
        ASSERT_EQ(reserve(30).status, 201);
        ASSERT_EQ(confirm(31, 30, "40").status, 200);
        ASSERT_EQ(refund(32, 30, "15").status, 200);
        ASSERT_EQ(reserve(33, 2).status, 201);
        ASSERT_EQ(release(34, 33).status, 200);
        ASSERT_EQ(reserve(35).status, 201);
        publish_programme(2, 1);
        ASSERT_EQ(upload_lines(second_batch()).status, 201);
        ASSERT_EQ(attest(second_batch(), 22).status, 200);
        const std::string retired =
            R"({"account":")" + alice + R"(","class":")" + std::string(bike_class) +
            R"(","amount":"9","purpose":"voluntary","beneficiary":"Test","commitment":null,)"
            R"("statement":"","inventory":null,"instruction":null})";
        const auto retire = node_.command_by(alice_key_, "credit.retire", id_of(36), retired);
        ASSERT_EQ(desk_.post("/v1/retirements", retire).status, 201);
        const auto revoke = node_.command(
            "activity.revoke",
            id_of(37),
            R"({"batch":")" + id_of(10) +
                R"(","records":[[1,1]],"reason":"false_data","free":false,"evidence":null})"
        );
        ASSERT_EQ(desk_.post("/v1/activities/" + id_of(10) + "/revoke", revoke).status, 200);
    }

    static Int128 number(const JsonValue& line, std::string_view name) {
        return std::stoll(*line.find(name)->string());
    }
    static void add(Sums& sums, const JsonValue& line) {
        Int128& sum = sums[*line.find("unit")->string()];
        sum += number(line, "amount");
        EXPECT_TRUE(sum == number(line, "balance")) << to_canonical_text(line);
    }
    std::vector<JsonValue> all_lines(const std::string& query) {
        std::vector<JsonValue> lines;
        std::string cursor;
        do {
            const JsonValue page =
                json(get("/v1/accounts/" + alice + "/history?" + query + cursor, token_));
            for (const JsonValue& line : *page.find("data")->array()) {
                lines.push_back(line);
            }
            const std::string* next = page.find("next")->string();
            cursor = next != nullptr ? "&cursor=" + *next : "";
        } while (!cursor.empty());
        return lines;
    }
    Sums balances() {
        const JsonValue shown = json(get("/v1/accounts/" + alice, token_));
        Sums sums;
        for (const auto& purse : *shown.find("points")->array()) {
            sums[*purse.find("programme")->string()] = number(purse, "available");
        }
        for (const auto& holding : *shown.find("credits")->array()) {
            sums[*holding.find("class")->string()] = number(holding, "held");
        }
        return sums;
    }
};

TEST_F(AccountHistory, AmountsSumToTheBalanceInPagesOfAnySize) {
    for (const std::string limit : {"1", "2", "3", "500"}) {
        const std::vector<JsonValue> lines = all_lines("limit=" + limit);
        Sums sums;
        for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
            add(sums, *line);
        }
        EXPECT_EQ(sums, balances()) << limit;
    }
}

TEST_F(AccountHistory, ATypeSelectsExactlyItsLinesInPagesOfAnySize) {
    std::map<std::string, std::string> by_type = {{"account.close", ""}};
    for (const JsonValue& line : all_lines("limit=500")) {
        by_type[line.text_in("type")] += to_canonical_text(line);
    }
    ASSERT_GT(by_type.size(), 6U);
    for (const auto& [type, expected] : by_type) {
        for (const std::string limit : {"1", "2", "500"}) {
            std::string found;
            for (const JsonValue& line : all_lines("type=" + type + "&limit=" + limit)) {
                found += to_canonical_text(line);
            }
            EXPECT_EQ(found, expected) << type << ", " << limit;
        }
    }
}

TEST_F(AccountHistory, AConfirmationTakesNothingMoreThanItsReservation) {
    const std::string path = "/v1/accounts/" + alice + "/history?type=";
    const Response reserved = get(path + "redemption.reserve", token_);
    EXPECT_EQ(at(reserved, "data/2/amount"), R"("-50")");
    const Response confirmed = get(path + "redemption.confirm", token_);
    ASSERT_EQ(count(confirmed), 2U);
    EXPECT_EQ(at(confirmed, "data/0/to"), R"("redeemed")");
    EXPECT_EQ(at(confirmed, "data/0/amount"), R"("0")");
    EXPECT_EQ(at(confirmed, "data/1/to"), R"("available")");
    EXPECT_EQ(at(confirmed, "data/1/amount"), R"("10")");
}

TEST_F(AccountHistory, EventsHaveTheSameLinesInPagesPollsAndStreams) {
    const auto add_event = [](Sums& sums, const JsonValue& event) {
        for (const JsonValue& line : *event.find("lines")->array()) {
            add(sums, line);
        }
    };
    for (const std::string query : {"", "&wait=1"}) {
        Sums sums;
        std::string after;
        for (bool caught_up = false; !caught_up;) {
            const JsonValue page =
                json(get("/v1/events?limit=2&account=" + alice + query + after, token_));
            for (const JsonValue& event : *page.find("events")->array()) {
                if (event.find("lines") != nullptr) {
                    add_event(sums, event);
                }
            }
            after = "&after=" + *page.find("next")->string();
            caught_up = *page.find("caught_up")->boolean();
        }
        EXPECT_EQ(sums, balances()) << query;
    }

    const Response stream =
        get("/v1/events?account=" + alice, token_, {{"accept", "text/event-stream"}});
    ASSERT_NE(stream.feed, nullptr);
    std::string text;
    stream.feed->next([&](Feed::Piece piece) { text = std::move(piece.text); });
    Sums sums;
    constexpr std::string_view data = "\ndata: ";
    for (auto begin = text.find(data); begin != std::string::npos; begin = text.find(data, begin)) {
        begin += data.size();
        const JsonValue event = parse(text.substr(begin, text.find('\n', begin) - begin));
        if (event.find("lines") != nullptr) {
            add_event(sums, event);
        }
    }
    EXPECT_EQ(sums, balances());
    stream.feed->end();
}

TEST_F(AccountHistory, AfterNowThereAreNoEventsYet) {
    const Response now = get("/v1/events?after=now");
    EXPECT_EQ(at(now, "events"), "[]");
    EXPECT_EQ(at(now, "caught_up"), "true");
    const std::string after = "&after=" + *json(now).find("next")->string();
    EXPECT_EQ(count(get("/v1/events?after=now&account=" + alice, token_), "events"), 0U);
    // A browser that loses the stream before any event reconnects at the same position.
    const Response stream = get("/v1/events?after=now", {}, {{"accept", "text/event-stream"}});
    ASSERT_NE(stream.feed, nullptr);
    stream.feed->next([&](const Feed::Piece& piece) {
        EXPECT_TRUE(piece.text.starts_with("id: " + *json(now).find("next")->string() + "\n"));
    });
    stream.feed->end();
    ASSERT_EQ(reserve(40).status, 201);
    ASSERT_EQ(reserve(41, 1, bob).status, 201);
    const Response both = get("/v1/events?limit=9" + after);
    ASSERT_EQ(count(both, "events"), 2U);
    EXPECT_EQ(at(both, "events/0/command"), "\"" + id_of(40) + "\"");
    EXPECT_EQ(count(get("/v1/events?account=" + bob + after, token_), "events"), 1U);
    EXPECT_EQ(get("/v1/events", {}, {{"last-event-id", "now"}}).status, 400);
}

TEST_F(AccountHistory, AccountIdsMayBeInCapitals) {
    const std::string capitals(32, 'A');
    for (const std::string tail : {"", "/history", "/lots"}) {
        EXPECT_EQ(
            get("/v1/accounts/" + capitals + tail, token_).body,
            get("/v1/accounts/" + alice + tail, token_).body
        );
    }
    EXPECT_EQ(
        get("/v1/events?account=" + capitals, token_).body,
        get("/v1/events?account=" + alice, token_).body
    );
    std::string redemption = id_of(35);
    std::ranges::transform(redemption, redemption.begin(), [](char c) {
        return c == 'a' ? 'A' : c == 'f' ? 'F' : c == 'b' ? 'B' : c;
    });
    EXPECT_EQ(
        get("/v1/redemptions/" + redemption, mall_token_).body,
        get("/v1/redemptions/" + id_of(35), mall_token_).body
    );
    EXPECT_EQ(get("/v1/redemptions?account=" + capitals, token_).status, 200);
}

}  // namespace
}  // namespace tanji::api
