#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/verify/audit/replay.h"
#include "ledger/verify/audit/savings.h"
#include "tests/ledger/recomputed_records.h"
#include "tests/ledger/script.h"

#include <functional>

#include <gmock/gmock.h>

// The audits under rules 4 refuse forged leaves: the public one what leaves contradict, and the one
// with a token what only the records contradict.
namespace tanji::ledger::test {
namespace {

class ForgedFigures : public testing::Test {
public:
    ForgedFigures() {
        script.line("crowd 3");
        script.line("use city.world");
        script.world().thorough = false;
        script.given("rideco open c1..c4");
        script.given("governors publish programme sz-points delay_days=0");
        script.given("mall offer mall.tea 100 sz-points");
        issue("own", "A c1..c3 500 g");
        row("whole", "szmetro revoke own other");
        issue("small", "B c1..c2 400 g programme=sz-points");
        issue("crowd", "C c2..c4 300 g");
        issue("fix", "B/c1 c1 450 g replaces small programme=sz-points");
        row("part", "szmetro revoke crowd other records=0");
        issue("books", "D library 700 g, E library 200 g");
        row("less", "szmetro revoke books other records=1");
        issue("last", "G c1..c4 100 g");
        issue("roof", "F c4 2500000 g");
        row("retire", "c4 retire 2500000 giant");
        row("debt", "szmetro revoke roof false_data");
        row("reserve", "c1 reserve 1 mall.tea as T1");
        view = script.world().view();
        leaves = leaves_of(*view);
    }

    void row(const std::string& name, const std::string& text) {
        at[name] = script.given(text).leaf;
    }
    void issue(const std::string& name, const std::string& records) {
        row(name + " submitted", fmt::format("szmetro submit {} giant {} days", name, records));
        row(name, fmt::format("verico attest {} accept", name));
    }

    // What the public audit says of these leaves, and then the one of the records.
    std::string verdict_on(const std::vector<Leaf>& log) const {
        Replay replay(view->genesis());
        for (const Leaf& leaf : log) {
            if (const auto fed = replay.feed(leaf); !fed) {
                return "public: " + fed.error().detail;
            }
        }
        ViewedBatches batches(*view);
        const auto audited = audit_records(log, batches);
        return audited ? "ok" : "token: " + audited.error().detail;
    }
    void expect_refused(
        const std::string& name,
        const std::string& start,
        const std::function<void(Effects&)>& forge
    ) {
        std::vector<Leaf> log = leaves;
        forge(log.at(at.at(name)).effects);
        EXPECT_THAT(verdict_on(log), testing::StartsWith(start)) << name;
    }
    std::vector<FigureEffect> figures_of(const std::string& name) const {
        return leaves.at(at.at(name)).effects.figures;
    }

    Script script{4};
    std::map<std::string, LeafIndex> at;
    std::shared_ptr<const View> view;
    std::vector<Leaf> leaves;
};

TEST_F(ForgedFigures, ThePublicAuditRefusesWhatLeavesContradict) {
    ASSERT_EQ(verdict_on(leaves), "ok");
    const auto like = [&](const char* name) {
        return [figures = figures_of(name)](Effects& e) { e.figures = figures; };
    };
    const auto plus = [](Int128 grams) {
        return [grams](Effects& e) { e.figures.at(0).grams += grams; };
    };
    const std::string unexplained = "public: none of its batches allows";
    expect_refused("small", "public: at most 2 accounts", like("crowd"));
    expect_refused("fix", "public: at most 0 accounts", like("crowd"));
    expect_refused("part", unexplained, like("crowd"));
    expect_refused("part", unexplained, like("whole"));
    expect_refused("part", unexplained, like("less"));
    expect_refused("fix", unexplained, like("books"));
    expect_refused("retire", unexplained, like("roof"));
    expect_refused("own", unexplained, [](Effects& e) { e.figures.at(0).month = "2026-02"; });
    expect_refused("own", unexplained, [](Effects& e) { e.figures.at(0).region = "440305"; });
    expect_refused("own", unexplained, [](Effects& e) { e.figures.push_back(e.figures.at(0)); });
    expect_refused("own", "public: 3 accounts cannot get 2", plus(-1'498));
    expect_refused("whole", "public: its whole figure must take back 1500", plus(1));
    expect_refused("whole", "public: its whole figure", [](Effects& e) { e.figures.clear(); });
    expect_refused("small", "public: its figure is of 2 venues, but 1 exist", like("books"));
    expect_refused("less", "public: its venues figure must take back 0 to 900", plus(-701));
    expect_refused("roof", "public: sz-ph:giant@1:440300:2026 cannot have 2000001", plus(1));
    expect_refused("own", "public: sz-ph:giant@1:440300:2026 cannot have 2000000", [&](Effects& e) {
        e.figures.push_back(figures_of("roof").at(0));
    });
    expect_refused("debt", "public: no supply of", plus(-2'000'000));
    expect_refused("debt", "public: szmetro cannot owe", [](Effects& e) { ++e.obligation->owed; });
    expect_refused("debt", "public: rideco cannot owe", [](Effects& e) {
        e.obligation->member = "rideco";
    });
    expect_refused("own", "public: it shows sums", [](Effects& e) { e.batch->issue.emplace(); });
    expect_refused("own", "public: it cannot show a move", [&](Effects& e) {
        e.credits = {
            {.unit = script.class_named("giant"), .from = "issued", .to = "held", .amount = 1}
        };
    });
    expect_refused("small", "public: activity.attest cannot move points", [](Effects& e) {
        e.points = {{.unit = "sz-points", .from = "awarded", .to = "available", .amount = 1}};
    });
    expect_refused("fix", "public: an accepted correction", [](Effects& e) { e.replaced.reset(); });
    expect_refused("fix", "public: it cannot replace 2", [](Effects& e) { ++e.replaced->records; });
    expect_refused("fix", "public: it cannot replace 1", [](Effects& e) {
        e.replaced->batch = id_named("crowd");
    });
}

TEST_F(ForgedFigures, TheAuditOfRecordsRefusesOtherAmounts) {
    const auto plus = [](Int128 grams) {
        return [grams](Effects& e) { e.figures.at(0).grams += grams; };
    };
    expect_refused("crowd", "token: its crowd figure", plus(1));
    expect_refused("last", "token: its crowd figure", plus(-1));  // with a correction in it
    expect_refused("books", "token: its venues figure", plus(1));
    expect_refused("less", "token: its venues figure", plus(1));
    expect_refused("fix", "token: what the node shows as the grams", [](Effects& e) {
        e.allocations->root = hash_named("others");
    });
    leaves.resize(at.at("roof") + 1);
    expect_refused("roof", "token: sz-ph:giant@1:440300:2026 has 3000000", plus(1'000'000));
    expect_refused("roof", "token: sz-ph:giant@1:440300:2026 has 0", [](Effects& e) {
        e.figures.clear();
    });
}

TEST_F(ForgedFigures, TheSignedSumsAreThoseOfTheFigures) {
    Savings savings(view->genesis(), earlier_in([&] { return view; }));
    for (const Leaf& leaf : leaves) {
        if (Savings::may_change(to_text(leaf))) {
            savings.add(leaf);
        }
    }
    // 800 + 900 g, corrected by +50 and −300, 700 g of the venue, and 400 g.
    EXPECT_EQ(
        *savings.texts(leaves.size(), 0).months.at("2026-03"),
        R"({"month":"2026-03","grams":"2550","methodologies":[{"methodology":"giant@1","grams":"2550"}],)"
        R"("regions":[{"region":"440300","grams":"2550"}],"days":[{"day":"2026-03-02","grams":"2550"}]})"
    );
}

TEST_F(ForgedFigures, Version2KeepsApartWhatHasNoMonthOrDistrict) {
    const std::string unit = "s:giant@1:440300:2026";
    const TimeS march = start_of_day(day_from_civil({.year = 2026, .month = 3, .day = 1}), 480);
    BatchExtent extent = {.region = "440305", .start = march - 1, .end = march + 86'399};
    Savings::Earlier earlier = earlier_in([&] { return view; });
    earlier.extent = [&](const CommandId&) { return extent; };
    Savings savings(view->genesis(), earlier);
    Leaf leaf;
    leaf.effects.batch.emplace();
    leaf.effects.credits = {{unit, "issued", "held", 500}};
    savings.add(leaf);
    savings.texts_2(1, 0);  // February's text must not stay cached
    ++extent.end;
    savings.add(leaf);
    --extent.end;
    leaf.type = "activity.revoke";
    leaf.effects.credits = {{unit, "held", "reversed", 20}};
    for (const std::uint64_t batches : {1U, 2U}) {
        leaf.effects.booked.emplace().batches = batches;
        savings.add(leaf);
    }
    leaf.effects = {};
    leaf.effects.figures = {
        {unit, "440305", "2026-02", 3, "crowd"},
        {unit, "440304", "2026-01", 7, "crowd"},
        {unit, "440304", "2026-01", -7, "whole"},
        {unit, std::nullopt, "", 1'000'000, "tonnes"},
    };
    savings.add(leaf);
    const SavingsTexts texts = savings.texts_2(5, 0);
    const std::string cell = R"({"scheme":"s","methodology":"giant@1","year":"2026","region":)";
    ASSERT_EQ(texts.months.size(), 1U);
    EXPECT_EQ(
        *texts.months.at("2026-02"),
        R"({"month":"2026-02","cells":[)" + cell + R"("440305","grams":"483"}]})"
    );
    EXPECT_EQ(
        texts.sums.substr(texts.sums.find("undated")),
        R"(undated":[)" + cell + R"(null,"grams":"999980"},)" + cell +
            R"("440305","grams":"500"}]})"
    );
}

// One person's roof: 1.5 t are issued and retired, and 1 t is published.
TEST(FiguresAudit, RetirementsExceedTheFiguresByLessThanATonne) {
    Script script(4);
    script.line("crowd 3");
    script.line("use city.world");
    script.given("szmetro submit B1 giant F u1 1500000 g days");
    const LeafIndex verdict = script.given("verico attest B1 accept").leaf;
    script.given("u1 retire 1500000 giant");
    const auto view = script.world().view();
    const auto held_after = [&](const std::vector<Leaf>& leaves) -> std::string {
        Replay replay(view->genesis());
        for (const Leaf& leaf : leaves) {
            if (const auto fed = replay.feed(leaf); !fed) {
                return fed.error().detail;
            }
        }
        return std::to_string(replay.classes().at(script.class_named("giant")).held);
    };
    std::vector<Leaf> leaves = leaves_of(*view);
    EXPECT_EQ(held_after(leaves), "-500000");
    leaves.at(verdict).effects.figures.clear();
    EXPECT_THAT(held_after(leaves), testing::StartsWith("1500000 grams more of"));
}

TEST(FiguresAudit, AProgramAttestsOnlyWhereTheSchemeAllowsIt) {
    Script script(4);
    script.line("use city.world");
    script.given("szmetro submit B1 giant F u1 1500 g days");
    script.given("verico attest B1 accept");
    const auto view = script.world().view();
    std::vector<Leaf> leaves = leaves_of(*view);
    std::string& payload = leaves.back().payload;
    payload.replace(payload.find(R"("all")"), 5, R"("program")");
    Replay replay(view->genesis());
    Status fed;
    for (const Leaf& leaf : leaves) {
        fed = replay.feed(leaf);
    }
    ASSERT_FALSE(fed);
    EXPECT_THAT(fed.error().detail, testing::HasSubstr("needs a review"));
}

}  // namespace
}  // namespace tanji::ledger::test
