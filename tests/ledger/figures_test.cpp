#include "ledger/carbon/activities/figures.h"

#include "ledger/carbon/credits/book.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/audit/invariants.h"
#include "tests/ledger/script.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <optional>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

// What the scenarios in rules/88_* and 89_* cannot say: the limit of fresh shares, the invariants
// of figures, and the upgrade from rules 3.
namespace tanji::ledger::test {
namespace {

void play_lines(Script& script, std::initializer_list<std::string_view> lines) {
    for (const std::string_view line : lines) {
        SCOPED_TRACE(line);
        script.line(line);
    }
}

FigureCell march_of(const Script& script) {
    return {.credit_class = script.class_named("giant"), .region = "440300", .month = "2026-03"};
}

std::size_t queued_rows(const Reader& reader) {
    return static_cast<std::size_t>(std::ranges::count_if(dump(reader), [](const auto& row) {
        return row.first.starts_with(schema::all_queued_corrections);
    }));
}

constexpr std::string_view activate_rules_4 =
    R"(given governors as rules.activate {"rules":4,"block":null})";

TEST(Figures, ACellKeepsTheLargestSharesAndAFullListIsEnough) {
    Script script(4);
    play_lines(script, {"crowd 2000", "use city.world", "at 2026-03-02 10:00"});
    script.world().thorough = false;
    play_lines(
        script,
        {"given rideco open c1..c1001 keyless",
         "given szmetro submit B1 giant A c1 3000 g, B c2 1 g, C c3..c1001 2 g days",
         "verico attest B1 accept  ok figures none"}
    );
    const auto fresh = find_gap(script.world().store(), march_of(script)).fresh;
    EXPECT_EQ(fresh.size(), fresh_shares_max);
    EXPECT_EQ(std::ranges::count(fresh, user_named("c2"), &FreshShare::account), 0);
    EXPECT_TRUE(std::ranges::is_sorted(fresh, {}, &FreshShare::account));
    // The shares that are not listed do not count against the largest.
    play_lines(
        script,
        {"given szmetro submit B2 giant D c3 1001 g days",
         "verico attest B2 accept  ok figures none",
         "given szmetro submit B3 giant E c4 1 g days",
         "verico attest B3 accept  ok figures crowd:6001"}
    );
    EXPECT_TRUE(recount(script.world().store()).empty());
}

// With a known salt, an outsider could try amounts against the root or a neighbour's hash.
TEST(Figures, LinesWithoutAUserHaveASaltThatOutsidersCannotDerive) {
    Script script(4);
    play_lines(script, {"use city.world", "scheme sz-ph reserve_ppm 20000"});
    const auto expect_secret_salt = [&](std::string_view command, std::size_t line_count) {
        const LeafIndex leaf = script.given(command).leaf;
        const auto view = script.world().view();
        const auto lines = view->lines(leaf);
        ASSERT_EQ(lines.size(), line_count);
        const Line line = *read_line(lines.back());
        ASSERT_FALSE(line.from_account || line.to_account);
        const auto salt_from = [&](const Salt& secret) {
            return entry_salt("line", secret, leaf, static_cast<std::uint32_t>(line_count - 1));
        };
        const auto payload = parse_json(read_leaf(*view->leaf_text(leaf))->payload);
        const Salt open = *Salt::from_hex(payload->text_in("salt"));
        const Hash of_open = sha256("tanji/entry-secret@v1\n", open.view());
        for (const Salt& known : {Salt{}, open, *Salt::from(of_open.view().substr(0, 16))}) {
            EXPECT_NE(line.salt, salt_from(known));
        }
        EXPECT_EQ(line.salt, salt_from(*Salt::from(*view->get(schema::entry_secret()))));
    };
    script.given("szmetro submit B1 giant A u1 700 g");
    expect_secret_salt("verico attest B1 accept", 2);
    // The rider has nothing left to take back, so the revocation has no line of a user.
    script.given("u1 retire 686 giant");
    expect_secret_salt("szmetro revoke B1 other", 1);
}

TEST(Figures, TheirLeafHasVersion3AndNoOtherAmount) {
    Script script(4);
    play_lines(
        script, {"use city.world", "at 2026-03-02 10:00", "given szmetro submit B1 giant A u1 7 g"}
    );
    const LeafIndex leaf = script.given("verico attest B1 accept").leaf;
    const std::string text = *script.world().view()->leaf_text(leaf);
    EXPECT_TRUE(text.starts_with(R"({"leaf":3,)")) << text;
    EXPECT_TRUE(text.contains(R"("state":"issued"},"lines":{)")) << text;
    EXPECT_TRUE(text.ends_with(
        R"("figures":[{"class":"sz-ph:giant@1:440300:2026","region":"440300","month":"2026-03",)"
        R"("grams":"7","basis":"crowd"}]}})"
    )) << text;
}

TEST(FiguresDeathTest, ARecountFindsAWrongRowAndALedgerStopsAtOne) {
    Script script(4);
    play_lines(
        script,
        {"crowd 3",
         "use city.world",
         "at 2026-03-02 10:00",
         "given szmetro submit B1 giant A u1 5 g, B u2 5 g, C u3 5 g days",
         "given verico attest B1 accept",
         "given szmetro revoke B1 other records=0"}
    );
    Store& store = script.world().store();
    const auto [name, region, month] = march_of(script);
    BatchFigure batch = *find_batch_figure(store, id_named("B1"));
    ++batch.revoked;
    const Changes wrong = {
        {schema::cell_figures(name, region, month), encode(Amount{14})},
        {schema::cell_gap(name, region, month), encode(CellGap{.changes = 1, .fresh = {}})},
        {schema::class_figures(name), encode(ClassFigures{.issued = 16})},
        {schema::unpublished(name), encode(Amount{0})},
        {schema::batch_figure(id_named("B1")), encode(batch)},
    };
    for (const auto& [key, value] : wrong) {
        const auto right = store.get(key);
        store.write({{key, value}});
        EXPECT_FALSE(recount(store).empty()) << key;
        store.write({{key, right}});
    }
    EXPECT_TRUE(recount(store).empty());

    // A block that issues grams and reports none.
    const Head head = script.world().view()->head();
    const Reader& below = store;
    State state(below);
    ClassSupply supply = *find_class(store, name);
    ++supply.issued;
    ++supply.reserved;
    save(state, schema::credit_class(name), supply);
    EXPECT_DEATH(check_invariants(store, state, head, head), "ssertion");
}

TEST(UpgradeToRules4, ABlockBooksAThousandCorrections) {
    Script script(3);
    play_lines(script, {"crowd 1002", "use city.world", "at 2026-03-02 10:00"});
    World& world = script.world();
    world.thorough = false;
    play_lines(
        script,
        {"given rideco open c1..c1002 keyless",
         "given szmetro submit B1 giant A c1..c1002 1000 g days",
         "given verico attest B1 accept",
         "szmetro revoke B1 other records=0-1000  ok reversed 0",
         activate_rules_4,
         "tick",
         "sweep backlog.book B1, tonnes:-1000000"}
    );
    EXPECT_EQ(queued_rows(world.store()), 1U);
    EXPECT_TRUE(recount(world.store()).empty());
    world.reopen();
    play_lines(
        script,
        {"tick",
         "sweep backlog.book B1",
         "see giant held 1000 reversed 1001000 published 2000 unpublished -1000"}
    );
    EXPECT_TRUE(recount(world.store()).empty());
    const Bytes due = schema::all_due(schema::Due::backlog);
    EXPECT_TRUE(std::ranges::none_of(dump(world.store()), [&](const auto& row) {
        return row.first.starts_with(due);
    }));
}

// The sums of rules 1 and 2 are public from the submission on.
TEST(UpgradeToRules4, RidesInAnOlderPublicSumHideNobody) {
    Script script(2);
    play_lines(
        script,
        {"crowd 3",
         "use city.world",
         "given rideco open c1..c6",
         "at 2026-03-02 10:00",
         "given szmetro submit B1 giant A c1..c3 10 g",
         "given szmetro submit B2 giant B c4..c6 10 g",
         R"(given governors as rules.activate {"rules":3,"block":null})",
         activate_rules_4,
         "verico attest B1 accept  ok figures none",
         "given verico attest B2 reject",
         R"j(given verico as draw_key.add {"member":"verico","key":"$draw(verico)"})j",
         "given szmetro submit B3 giant B c4..c6 10 g days"}
    );
    EXPECT_EQ(find_batch_sample(script.world().store(), id_named("B3"))->issued_before.size(), 3U);
    EXPECT_TRUE(find_gap(script.world().store(), march_of(script)).fresh.empty());
}

}  // namespace
}  // namespace tanji::ledger::test
