// What the first page shows equals the ledger's books, month by month and district by district,
// whatever was imported, corrected, revoked, retired and refused. TANJI_SEED repeats a run. With
// TANJI_BOOKS, the history goes into that file, and api/pages/test/books.mjs adds it up as a
// browser does.
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/log/merkle.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/verify/audit/savings.h"
#include "tests/api/small_city.h"

#include <cstdlib>
#include <fstream>
#include <map>
#include <random>

namespace tanji::api {
namespace {

constexpr int random_steps = 200;

class SavingsBooks : public City, public ::testing::WithParamInterface<std::uint64_t> {
protected:
    using Grams = std::map<std::string, Int128>;

    // Rules 1 publish every batch by itself, and its exact grams.
    SavingsBooks() : City(1) {}

    struct Issued {
        std::string id;
        std::string credit_class;
        std::vector<ledger::Record> records;
        std::string place;
    };

    std::size_t below(std::size_t end) { return random_() % end; }

    // Grams that were issued and not revoked: the ledger's own counters, without any batch.
    Int128 net() {
        const auto view = node_.local();
        Int128 grams = 0;
        for (const auto& [name, supply] : find_classes(*view)) {
            grams += supply.issued - supply.reversed;
        }
        for (const auto& debt : find_obligations(*view)) {
            grams -= debt.obligation.owed;
        }
        return grams;
    }

    // Sends a command, and books what it changes.
    bool send(const std::string& credit_class, const std::function<Response()>& request) {
        const Int128 before = net();
        const Response response = request();
        ++(response.status < 300 ? applied_ : refused_);
        const auto time = node_.local()->head().time / ms_per_s;
        const auto month = to_text(civil_from_day(local_day(time, 480))).substr(0, 7);
        if (const Int128 change = net() - before; change != 0) {
            books_[month][credit_class] += change;
            by_activity_[place_] += change;
        }
        return response.status < 300;
    }
    bool command(
        const SigningKey& signer,
        std::string_view type,
        const std::string& body,
        const std::string& credit_class = {}
    ) {
        const auto envelope = node_.command_by(signer, type, id_of(++ids_), body);
        return send(credit_class, [&] { return desk_.post("/v1/commands", envelope); });
    }

    ledger::Record random_ride(const std::string& region) {
        ledger::Record ride;
        ride.account = *UserId::from_hex(below(2) == 0 ? alice : bob);
        ride.source = ledger::Source::event;
        ride.tag = *Tag::from(sha256(std::to_string(++ids_)).view());
        ride.start = node_.now / ms_per_s - 86'400 * static_cast<std::int64_t>(1 + below(3));
        ride.end = ride.start + 600;
        ride.region = region;
        ride.inputs = {static_cast<Amount>(100 + below(5'000))};
        return ride;
    }

    void import(std::vector<ledger::Record> rides, const std::string& region) {
        ledger::BatchHeader header;
        header.provider = "metro";
        header.scheme = "sz-ph";
        header.methodology = "bike-demo@1";
        header.methodology_digest = sha256(methodology_);
        header.factors = "public-factors-core@1";
        header.factors_digest = sha256(factors_);
        header.rank = "operator";
        header.region = region;
        header.period_start = rides.front().start;
        header.period_end = 0;
        Amount metres = 0;
        for (ledger::Record& ride : rides) {
            header.period_start = std::min(header.period_start, ride.start);
            header.period_end = std::max(header.period_end, ride.end + 1);
            metres += ride.inputs.front();
        }
        header.count = static_cast<std::uint32_t>(rides.size());
        header.inputs = {{.name = "distance_m", .sum = metres}};
        header.reduction_ug = Int128{metres} * ug_per_metre;
        header.records_root = ledger::records_root(rides);
        header.evidence_root = ledger::tree_root({});
        const Date first = civil_from_day(local_day(header.period_start, 480));
        const Date last = civil_from_day(local_day(header.period_end, 480));
        const bool has_month = first.month == last.month || last.day == 1;
        place_ = to_text(first).substr(0, has_month ? 7 : 0) + " " + region;
        JsonWriter out;
        ledger::write(out, header);
        Batch batch{.id = id_of(++ids_), .envelope = {}, .records = std::move(rides)};
        batch.envelope = node_.command("activity.submit", batch.id, out.take());
        const std::string credit_class =
            "sz-ph:bike-demo@1:" + region + ":" +
            to_text(civil_from_day(local_day(batch.records.front().end, 480))).substr(0, 4);
        if (!send(credit_class, [&] { return upload_lines(batch); }) || below(10) == 0) {
            return;  // refused, or nobody verifies it
        }
        std::string verdict = attest_body(batch.id, static_cast<int>(batch.records.size()));
        if (below(4) == 0) {  // without the first ride
            verdict.replace(verdict.find("[]"), 2, "[[0,0]]");
            verdict.replace(verdict.find("accept"), 6, "accept_except");
        }
        if (command(node_.verifier(), "activity.attest", verdict, credit_class)) {
            issued_.push_back({batch.id, credit_class, std::move(batch.records), place_});
        }
    }
    void import() {
        static const std::vector<std::string> regions = {"440300", "440304", "440305"};
        const std::string& region = regions[below(regions.size())];
        std::vector<ledger::Record> rides;
        for (std::size_t n = 1 + below(4); n > 0; --n) {
            rides.push_back(random_ride(region));
        }
        import(std::move(rides), region);
    }

    // Takes back a whole batch, or one ride of it. A correction then reports that ride anew.
    void revoke() {
        if (issued_.empty()) {
            return;
        }
        // One of the last, because a batch can be revoked only for a month.
        const std::size_t last = std::min<std::size_t>(issued_.size(), 8);
        const Issued batch = issued_[issued_.size() - 1 - below(last)];
        place_ = batch.place;
        const std::size_t ride = below(batch.records.size());
        const bool is_whole = below(4) == 0;
        const bool corrects = !is_whole && below(2) == 0;
        const std::string records =
            is_whole ? "null" : "[[" + std::to_string(ride) + "," + std::to_string(ride) + "]]";
        const std::string body = R"({"batch":")" + batch.id + R"(","records":)" + records +
                                 R"(,"reason":"false_data","free":)" +
                                 (corrects ? "true" : "false") + R"(,"evidence":null})";
        if (command(node_.metro(), "activity.revoke", body, batch.credit_class) && corrects) {
            ledger::Record again = batch.records[ride];
            again.inputs = {static_cast<Amount>(100 + below(5'000))};
            import({again}, again.region);
        }
    }

    std::string class_held() {
        return issued_.empty() ? std::string(bike_class)
                               : issued_[below(issued_.size())].credit_class;
    }
    static std::string amount_of(std::size_t grams) {
        return R"(,"amount":")" + std::to_string(grams) + '"';
    }

    // What was retired cannot be taken back, so the provider owes it later.
    void retire() {
        const bool is_alice = below(2) == 0;
        command(
            is_alice ? alice_key_ : bob_key_,
            "credit.retire",
            R"({"account":")" + (is_alice ? alice : bob) + R"(","class":")" + class_held() + '"' +
                amount_of(1 + below(500)) +
                R"(,"purpose":"voluntary","beneficiary":"Test Ltd","commitment":null,)"
                R"("statement":"","inventory":null,"instruction":null})"
        );
    }
    // Holders give the provider what they have, and it pays its debt with that, mostly in whole.
    void pay_debt() {
        for (const auto& [account, key] :
             {std::pair(alice, &alice_key_), std::pair(bob, &bob_key_)}) {
            for (const auto& [name, holding] : find_holdings(*node_.local(), account)) {
                const auto debts = find_obligations(*node_.local());
                if (debts.empty() || holding.held == 0) {
                    continue;
                }
                auto grams =
                    static_cast<std::size_t>(std::min(holding.held, debts.front().obligation.owed));
                grams = below(4) == 0 ? 1 + below(grams) : grams;
                const std::string some = R"("class":")" + name + '"' + amount_of(grams);
                const std::string gift = R"({"account":")" + account + R"(","to":"metro",)" + some +
                                         R"(,"purpose":"assign","consent":null,)"
                                         R"("consideration":null,"instruction":null})";
                const auto given = node_.command("credit.assign", id_of(++ids_), gift, {key});
                send({}, [&] { return desk_.post("/v1/commands", given); });
                command(
                    node_.metro(),
                    "credit.cancel",
                    R"({"account":"metro",)" + some +
                        R"(,"reason":"obligation","instruction":null})"
                );
            }
        }
    }

    void step() {
        const std::size_t what = below(10);
        if (what < 3) {
            import();
        } else if (what < 6) {
            revoke();
        } else if (what < 8) {
            retire();
        } else if (what < 9) {
            pay_debt();
        } else {
            node_.pass(static_cast<TimeMs>(below(9)) * ms_per_day);
        }
    }

    // What GET /v1/savings says of the month, by class.
    Grams told(const std::string& month) {
        const Response answer = get("/v1/savings?month=" + month);
        const JsonValue value = json(answer);
        Grams grams;
        Int128 sum = 0;
        for (const JsonValue& part : *value.find("data")->array()) {
            const auto saved = parse_signed(*part.find("grams")->string());
            sum += *saved;
            if (*saved != 0) {
                grams[*part.find("class")->string()] = *saved;
            }
        }
        Int128 days = 0;
        for (const JsonValue& day : *value.find("days")->array()) {
            days += *parse_signed(*day.find("grams")->string());
        }
        EXPECT_EQ(at(answer, "grams"), "\"" + to_decimal(sum) + "\"");
        EXPECT_TRUE(days == sum) << "the days of " << month;
        return grams;
    }

    // What the list of batches says is left of them.
    Int128 live_grams() {
        const JsonValue list = json(get("/v1/activities?limit=500"));
        Int128 sum = 0;
        for (const JsonValue& batch : *list.find("data")->array()) {
            sum += *parse_signed(*batch.find("live_grams")->string());
        }
        return sum;
    }

    ledger::Savings added_up() {
        const auto view = node_.local();
        ledger::Savings savings(view->genesis(), ledger::earlier_in([view] { return view; }));
        for (LeafIndex i = 0; i < view->head().size; ++i) {
            const std::string text = *view->leaf_text(i);
            if (ledger::Savings::may_change(text)) {
                savings.add(*ledger::read_leaf(text));
            }
        }
        return savings;
    }

    // The sums that members sign follow from the leaves, and equal the same books.
    void expect_signed_sums() {
        const ledger::Savings savings = added_up();
        std::erase_if(by_activity_, [](const auto& one) { return one.second == 0; });
        Grams cells;
        for (const auto& [cell, grams] : savings.cells()) {
            cells[cell.month + " " + cell.region] += grams;
        }
        EXPECT_TRUE(cells == by_activity_);
        const auto texts = savings.texts(node_.local()->head().size, node_.now);
        EXPECT_EQ(texts.months.size(), books_.size());
        for (const auto& [month, text] : texts.months) {
            const JsonValue parts = parse(*text);
            Grams expected;
            Int128 sum = 0;
            for (const auto& [credit_class, grams] : books_[month]) {
                expected[credit_class.substr(std::string("sz-ph:bike-demo@1:").size(), 6)] += grams;
                sum += grams;
            }
            for (const JsonValue& part : *parts.find("regions")->array()) {
                expected[*part.find("region")->string()] -=
                    *parse_signed(*part.find("grams")->string());
            }
            for (const auto& [region, difference] : expected) {
                EXPECT_TRUE(difference == 0) << month << " " << region;
            }
            EXPECT_EQ(at(parts, "grams"), "\"" + to_decimal(sum) + "\"") << month;
            EXPECT_EQ(at(parts, "methodologies/0/grams"), at(parts, "grams")) << month;
            EXPECT_NE(texts.sums.find(sha256(*text).hex()), std::string::npos) << month;
        }
    }

    void write_history(const std::string& file) {
        const auto view = node_.local();
        JsonWriter out;
        out.open_object().member("root", to_base64(view->head().root.view()));
        out.name("months").open_object();
        for (const auto& [month, classes] : books_) {
            out.name(month).open_object();
            for (const auto& [name, grams] : classes) {
                out.member(name, to_decimal(grams));
            }
            out.close_object();
        }
        out.close_object().name("places").open_object();
        for (const auto& [place, grams] : by_activity_) {
            out.member(place, to_decimal(grams));
        }
        out.close_object().name("entries").open_array();
        for (LeafIndex i = 0; i < view->head().size; ++i) {
            out.string(*view->leaf_text(i));
        }
        std::ofstream(file) << out.close_array().close_object().take();
    }

    std::mt19937_64 random_;
    int ids_ = 1'000;
    std::size_t applied_ = 0;
    std::size_t refused_ = 0;
    std::vector<Issued> issued_;
    std::map<std::string, Grams> books_;  // by month and class
    std::string place_;  // month of activity and district of the batch that is being changed
    Grams by_activity_;  // by place
};

TEST_P(SavingsBooks, AgreeWithEveryMonthAndDistrict) {
    const char* given = std::getenv("TANJI_SEED");
    const std::uint64_t seed = given != nullptr ? std::strtoull(given, nullptr, 10) : GetParam();
    SCOPED_TRACE("TANJI_SEED=" + std::to_string(seed));
    random_.seed(seed);
    for (int i = 0; i < random_steps; ++i) {
        step();
    }
    node_.pass(5'000);  // younger answers are used again
    EXPECT_GT(applied_, 0U);
    EXPECT_GT(refused_, 0U);
    EXPECT_FALSE(books_.empty());
    for (const auto& [month, classes] : books_) {
        Grams expected = classes;
        std::erase_if(expected, [](const auto& one) { return one.second == 0; });
        const Grams shown = told(month);
        for (const auto& [name, grams] : expected) {
            const auto found = shown.find(name);
            EXPECT_EQ(found != shown.end() ? to_decimal(found->second) : "0", to_decimal(grams))
                << month << " " << name;
        }
        EXPECT_EQ(shown.size(), expected.size()) << month;
    }
    expect_signed_sums();
    EXPECT_TRUE(live_grams() == net()) << "the batches do not add up to what is left";
    if (const char* file = std::getenv("TANJI_BOOKS")) {
        write_history(file);
    }

    // Corrections are private under rules 3, but the earlier ones stay in all figures.
    for (const std::string rules : {"2", "3"}) {
        ASSERT_TRUE(
            command(node_.metro(), "rules.activate", R"({"rules":)" + rules + R"(,"block":null})")
        );
    }
    node_.pass(5'000);
    ASSERT_EQ(node_.local()->head().rules, 3U);
    EXPECT_TRUE(live_grams() == net()) << "the step to rules 3 changed what is left of batches";

    // Nor do the step to rules 4 and its revocations rewrite the months that are over.
    const auto figures_of_past = [&] {
        std::vector<Grams> all;
        for (const auto& [month, classes] : books_) {
            all.push_back(told(month));
        }
        all.pop_back();
        return all;
    };
    const std::vector<Grams> before = figures_of_past();
    const std::string classes = at(get("/v1/summary"), "grams/issued");
    ASSERT_TRUE(command(node_.metro(), "rules.activate", R"({"rules":4,"block":null})"));
    node_.pass(5'000);
    ASSERT_EQ(node_.local()->head().rules, 4U);
    EXPECT_EQ(at(get("/v1/summary"), "grams/issued"), classes);
    for (const Issued& batch : issued_) {
        const std::string body =
            R"({"batch":")" + batch.id +
            R"(","records":[[0,0]],"reason":"other","free":false,"evidence":null})";
        desk_.post("/v1/commands", node_.command("activity.revoke", id_of(++ids_), body));
    }
    node_.pass(5'000);
    EXPECT_TRUE(figures_of_past() == before);
}

INSTANTIATE_TEST_SUITE_P(Seeds, SavingsBooks, ::testing::Range<std::uint64_t>(1, 5));

}  // namespace
}  // namespace tanji::api
