#pragma once

#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/redemption.h"
#include "tests/ledger/documents.h"
#include "tests/ledger/world.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

// Runs business rules that are written as text (rules/README.md). Each row is one signed command in
// its own block.
namespace tanji::ledger::test {

// The result of a row: `ok` or a code, and what its leaf says, as name → value.
struct RowResult {
    std::string code;
    std::map<std::string, std::string> facts;
    bool replayed = false;
    LeafIndex leaf = 0;

    bool ok() const { return code == "ok"; }
};

class Script {
public:
    // The ledger starts with this version of the rules.
    explicit Script(std::uint64_t rules = newest_rules);

    // Runs a whole file and checks its results. Failures name the file and line.
    void run_file(const std::string& path);
    // Runs one line: a directive, a view, or a row with or without an expected result.
    void line(std::string_view text);
    // Runs a row without an expected result.
    RowResult row(std::string_view text);
    // Runs a row that must succeed. If it stands for several commands, all must succeed.
    RowResult given(std::string_view text);

    World& world();
    Account account(std::string_view name) const;
    std::string class_named(std::string_view word) const;
    Amount held(std::string_view account, std::string_view word = "metro");
    ClassSupply supply(std::string_view word = "metro");

private:
    using Words = std::vector<std::string>;
    using Facts = std::map<std::string, std::string>;
    struct Options;
    struct Pending {
        std::string text;
        std::string name;  // name of the row, or empty
        bool again = false;
        StoredCommand command;
        std::string expected;
    };

    // script_world.cpp: the state before the first row, and time
    void create();
    void add_draw_keys();
    bool directive(std::string_view text);
    void directive_use(const std::string& name);
    void directive_member(const Words& words);
    void directive_scheme(const Words& words);
    void plant(const Words& words);
    TimeMs time_of_day(std::string_view text) const;
    TimeMs time_named(std::string_view text) const;

    // script.cpp: rows and blocks of rows
    Pending pending(const std::string& text, std::string_view expected = {});
    std::vector<RowResult> seal(const std::vector<Pending>& rows);
    void note(const Pending& row, RowResult& result, const View& view);
    void end_block();
    RowResult award(const Words& words);
    void check_row(std::string_view text, const RowResult& result, std::string_view expected);
    void check_many(std::string_view text, std::string_view expected);

    // script_sales.cpp: pickup codes, sales and clearing months
    std::string filling_of_sale(const std::string& what, const std::string& name) const;
    Facts view_of_sales(const std::string& merchant) const;
    Facts view_of_month(const std::string& name) const;

    // script_views.cpp: reading leaves and the state
    RowResult result_of(const Done& done) const;
    void check_view(const Words& words);
    Facts view_of(const std::string& subject);
    Facts view_of_class(const std::string& credit_class) const;
    Facts view_of_account(const std::string& subject);
    // script_alliance_views.cpp: members, proposals, and what protects an account
    Facts view_of_member(const std::string& member) const;
    Facts view_of_proposal(const std::string& name) const;
    Facts view_of_keys(const std::string& holder) const;
    Facts view_of_alliance() const;
    Facts view_of_event_keys(const std::string& year) const;
    Facts view_of_purse(const std::string& subject, const std::string& programme) const;
    Facts view_of_programme(const std::string& slug) const;
    Facts view_of_offer(const Offer& offer) const;
    Facts view_of_redemption(const CommandId& id, const Redemption& redemption) const;
    Facts view_of_clearing() const;
    void check_sweep(std::string_view expected) const;

    // script_orders.cpp, script_points_orders.cpp: making the command of a row
    Order order_of(std::string_view text);
    // script_filling.cpp: `$what(name)` in the body of a raw command
    std::string filled_in(std::string json) const;
    std::string filling(const std::string& what, const std::string& name) const;
    std::string key_entry(const Words& words) const;
    static Options take_options(Words& words);
    Order order_open(const std::string& actor, const Words& words, const Options& options);
    Order order_submit(const std::string& actor, const Words& words, const Options& options);
    Order order_attest(const std::string& actor, const Words& words, const Options& options);
    std::string proven_draw(const std::string& verifier, const CommandId& batch) const;
    Order order_revoke(const Words& words, const Options& options);
    Order order_credit(const std::string& actor, const Words& words, const Options& options);
    Order order_publish(const std::string& actor, const Words& words, const Options& options);
    Order order_programme(const Words& words, const Options& options);
    Order order_offer(const std::string& verb, const Words& words, const Options& options);
    Order order_reserve(const std::string& actor, const Words& words, const Options& options);
    Order order_redemption(const std::string& verb, const Words& words, const Options& options);
    std::vector<std::string> governors_named(const std::string& actor) const;
    Record record_of(const TestMethod& method, const Words& item);

    World world_;
    Genesis genesis_;
    std::vector<std::string> setup_;  // rows of the world file, run after genesis
    bool founded_ = false;
    bool planted_ = false;
    bool in_views_ = false;
    bool in_block_ = false;
    std::vector<Pending> block_;
    std::uint64_t unnamed_ = 0;
    std::map<CommandId, BatchHeader> submitted_;
    std::map<std::string, StoredCommand> sent_;  // by name
    std::map<std::string, LeafIndex> leaves_;    // by name
};

}  // namespace tanji::ledger::test
