// A month is compared with the shop's own list of sales, as `tanji sales --csv` and tills write it.
#include "tests/tools/points_fixture.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;

// The shop sold a latte for 200 green points of metro, a card for 300 points of which metro owes
// 223 and ev 77, a ticket for ride points of ev, and a tea that it pays for itself.
class MerchantSalesTest : public PointsTest {
protected:
    MerchantSalesTest() {
        const std::string genesis = golden("genesis.json");
        ledger_id = sha256(genesis);
        objects = {{"/v1/genesis", genesis}, {"/v1/keys/" + key.id().hex(), R"({"owner":"shop"})"}};
        const std::string green = month(
            "green", "metro", {row(1, latte, "metro", 200, 200), row(2, card, "metro", 223, 300)}
        );
        const std::string cards = month("green", "ev", {row(2, card, "ev", 77, 300)});
        const std::string rides = month("ride", "ev", {row(3, ticket, "ev", 50, 50)});
        const std::string all = green + "," + cards + "," + rides;
        objects.emplace_back(
            "/v1/clearing/months?month=2026-12&programme=green&member=metro&limit=500", list(green)
        );
        objects.emplace_back("/v1/clearing/months?month=2026-12&member=shop&limit=500", list(all));
        objects.emplace_back(
            "/v1/programmes/green", R"({"owner":"metro","utc_offset_minutes":480})"
        );
        objects.emplace_back(
            "/v1/sales?merchant=shop&from=2026-12-01&to=2026-12-31&limit=500",
            list(
                R"({"day":"2026-12-03","kind":"sale","redemption":")" + tea +
                R"(","points":"10","value":"100000","owed":"0","title":{"zh":"＝1+1","en":"＝1+1"}})"
            )
        );
    }

    static std::string list(const std::string& elements) {
        return R"({"data":[)" + elements + R"(],"next":null})";
    }
    // One entry of GET /v1/clearing/rows, and the text that the digest covers.
    struct Entry {
        std::string text;
        std::string json;
        int points = 0;
    };
    static Entry row(int leaf, const std::string& id, const std::string& payer, int p, int whole) {
        const std::string text = fmt::format(
            R"({{"row":1,"leaf":{},"time":1796270400000,"kind":"sale","redemption":"{}",)"
            R"("offer":"shop.x","quantity":1,"debtor":"{}","creditor":"shop","points":"{}",)"
            R"("value":"{}0000"}})",
            leaf,
            id,
            payer,
            p,
            p
        );
        JsonWriter out;
        out.open_object().member("leaf_index", std::uint64_t{1}).member("row", text);
        out.member("payer", payer)
            .name("sale")
            .raw(fmt::format(R"({{"points":"{0}","value":"{0}0000"}})", whole));
        return {.text = text, .json = out.close_object().take(), .points = p};
    }
    // Adds the rows to what the node answers. Returns the month.
    std::string month(
        const std::string& programme, const std::string& payer, const std::vector<Entry>& entries
    ) {
        Hash digest;
        std::string rows;
        int points = 0;
        for (const Entry& entry : entries) {
            digest = sha256(digest.view(), entry.text);
            rows += (rows.empty() ? "" : ",") + entry.json;
            points += entry.points;
        }
        objects.emplace_back(
            "/v1/clearing/rows?programme=" + programme + "&month=2026-12&first=" + payer +
                "&second=shop&limit=500",
            list(rows)
        );
        return fmt::format(
            R"({{"programme":"{}","month":"2026-12","members":["{}","shop"],)"
            R"("owes":[{{"points":"{}","value":"{}0000"}},{{"points":"0","value":"0"}}],)"
            R"("rows":{},"digest":"{}","currency":"CNY","state":"over"}})",
            programme,
            payer,
            points,
            points,
            entries.size(),
            digest.hex()
        );
    }
    int check(const std::string& file) {
        return run({"clearing", "check", "2026-12", "--with", "metro", "--programme", "green", file}
        );
    }

    const std::string latte = std::string(32, '1');
    const std::string card = std::string(32, '2');
    const std::string ticket = std::string(32, '3');
    const std::string tea = std::string(32, '4');
    const std::string columns =
        "day,time,kind,offer,title,quantity,points,money,currency,till,invoice,redemption\r\n";
    const std::string sales =
        "2026-12-03,12:00,sale,shop.x,\"Latte\",1,200,2.00,CNY,1,\"\"," + latte + "\r\n" +
        "2026-12-03,12:00,sale,shop.x,\"Card\",1,300,3.00,CNY,1,\"\"," + card + "\r\n" +
        "2026-12-03,12:00,sale,shop.x,\"Ticket\",1,50,0.50,CNY,1,\"\"," + ticket + "\r\n" +
        "2026-12-03,12:00,sale,shop.x,\"Tea\",1,10,0.10,CNY,1,\"\"," + tea + "\r\n" +
        "2026-12-03,12:00,unpaid,shop.x,\"Latte\",1,200,2.00,CNY,1,\"\"," + latte + "\r\n";
};

TEST_F(MerchantSalesTest, TheListOfTheProgramItselfPasses) {
    EXPECT_EQ(check(write("sales.csv", columns + sales)), 0) << out.str() << err.str();
    const std::string points = "redemption,points\n" + latte + ",200\n" + card + ",300\n" + ticket +
                               ",50\n" + tea + ",10\n";
    EXPECT_EQ(check(write("points.csv", points)), 0) << out.str() << err.str();
}

TEST_F(MerchantSalesTest, SalesThatOthersPayMustAgreeToo) {
    const std::string owed = "redemption,amount\n" + latte + ",2\n" + card + ",3\n";
    EXPECT_EQ(check(write("list.csv", owed)), 0) << out.str() << err.str();
    EXPECT_EQ(check(write("list.csv", owed + ticket + ",5.00\n")), 4);
    EXPECT_THAT(out.str(), HasSubstr(ticket + "  0.50, leaf 3  5.00, line 4"));
    // Two members owe the card, which is one sale.
    const std::string days = "date,amount\n2026-12-03,2\n2026-12-03,3\n";
    EXPECT_EQ(check(write("list.csv", days)), 0) << out.str() << err.str();
    EXPECT_EQ(check(write("list.csv", days + "2026-12-03,3\n")), 4);
}

TEST_F(MerchantSalesTest, AmountsAreComparedAtTheListsPrecisionAndAtLeastInCents) {
    const std::string owed = "redemption,amount\n" + latte + ",2\n" + card + ",3\n";
    const auto check_tea = [&](const std::string& micro, const std::string& list) {
        objects.back().second = MerchantSalesTest::list(
            R"({"day":"2026-12-03","kind":"sale","redemption":")" + tea +
            R"(","points":"10","value":")" + micro + R"(","owed":"0"})"
        );
        return check(write("list.csv", list));
    };
    EXPECT_EQ(check_tea("123400", owed + tea + ",0.12\n"), 0) << out.str() << err.str();
    EXPECT_EQ(check_tea("123400", owed + tea + ",0.123\n"), 0);
    EXPECT_EQ(check_tea("123400", owed + tea + ",0.1200\n"), 4);
    EXPECT_EQ(check_tea("123400", owed + tea + ",0.13\n"), 4);
    EXPECT_EQ(check_tea("123400", owed + tea + ",0.1\n"), 4);
    EXPECT_EQ(check_tea("125000", owed + tea + ",0.13\n"), 0);
    EXPECT_EQ(check_tea("490000", owed + tea + ",0\n"), 4);
    EXPECT_EQ(check_tea("123400", "date,amount\n2026-12-03,2\n2026-12-03,3\n2026-12-03,.12\n"), 0);
}

TEST_F(MerchantSalesTest, NoSpreadsheetRunsATitle) {
    EXPECT_EQ(run({"sales", "--month", "2026-12", "--csv"}), 0) << err.str();
    EXPECT_THAT(out.str(), HasSubstr(",'＝1+1,"));
}

TEST_F(MerchantSalesTest, ASaleThatTheLedgerDoesNotHaveIsShown) {
    const std::string more = "2026-12-03,12:00,sale,shop.x,\"?\",1,7,0.07,CNY,1,\"\",B7\r\n";
    EXPECT_EQ(check(write("sales.csv", columns + sales + more)), 4);
    EXPECT_THAT(out.str(), HasSubstr("0.07, line 7"));
    EXPECT_THAT(err.str(), HasSubstr("1 differences"));
}

}  // namespace
}  // namespace tanji::tools
