// The monthly board (docs/trust.md, "The monthly board"): what it takes to be among the best, and
// the caller's own place. Requests read a published histogram of the month's totals, which has no
// account. A job replaces it only if the new one proves that at least k accounts have changed. So
// one person's ride, revocation, erasure or closure is never published alone.

#include "tools/gateway/core/jobs.h"
#include "tools/gateway/operator/campaigns/prizes.h"
#include "tools/gateway/operator/wallet/wallet.h"
#include "tools/lib/client/documents.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <ranges>
#include <vector>

namespace tanji::gateway {
namespace {

constexpr TimeS board_interval_s = 300;
// The current month and the one before it.
constexpr std::size_t board_months = 2;
// The board has a row for the best k accounts, the best 2k, and so on.
constexpr std::array<std::int64_t, 8> board_row_multiples{1, 2, 3, 4, 5, 10, 25, 50};
constexpr Amount board_row_grams = 500;

// The number of accounts by step, which is their grams divided by `place_step_grams`.
using BoardHistogram = std::map<std::int64_t, std::int64_t>;

BoardHistogram board_histogram_of(const std::vector<Row>& rows) {
    BoardHistogram histogram;
    for (const Row& row : rows) {
        histogram[row.integer("step")] = row.integer("people");
    }
    return histogram;
}

// The inner query follows the index, so the database sorts only the distinct totals. The few
// suspended accounts are subtracted.
BoardHistogram count_board(Database& db, const std::string& month) {
    return board_histogram_of(db.all(
        "SELECT grams / $2 AS step, CAST(SUM(n) AS BIGINT) AS people FROM (SELECT grams, COUNT(*)"
        " AS n FROM earned WHERE month = $1 GROUP BY grams UNION ALL SELECT grams, -1 FROM earned"
        " WHERE month = $1 AND account IN (SELECT account FROM users WHERE suspension IS NOT NULL))"
        " AS totals GROUP BY 1 HAVING SUM(n) > 0",
        {month, place_step_grams}
    ));
}

// A lower bound, because an account leaves at most one step and enters at most one.
std::int64_t accounts_changed(const BoardHistogram& before, BoardHistogram after) {
    for (const auto& [step, people] : before) {
        after[step] -= people;
    }
    std::int64_t entered = 0;
    std::int64_t left = 0;
    for (const auto& [step, change] : after) {
        (change > 0 ? entered : left) += std::abs(change);
    }
    return std::max(entered, left);
}

// A histogram of fewer than k accounts removes the board.
void publish_board(
    Transaction& tx, const std::string& month, const BoardHistogram& histogram, std::int64_t k
) {
    std::vector<SqlValues> steps;
    std::vector<Json> best;
    std::int64_t reached = 0;
    for (const auto& [step, people] : histogram | std::views::reverse) {
        const Amount grams = step * place_step_grams / board_row_grams * board_row_grams;
        for (const std::int64_t multiple : board_row_multiples) {
            const std::int64_t place = multiple * k;
            if (reached < place && place <= reached + people && grams > 0) {
                best.push_back(json_object({{"place", place}, {"grams", grams}}));
            }
        }
        reached += people;
        steps.push_back({month, step, people, reached});
    }
    const std::string oldest = recent_months(board_months).back();
    tx.run("DELETE FROM boards WHERE month = $1 OR month < $2", {month, oldest});
    tx.run("DELETE FROM board_steps WHERE month = $1 OR month < $2", {month, oldest});
    if (reached >= k) {
        tx.run(
            "INSERT INTO boards (month, updated, best) VALUES ($1, $2, $3)",
            {month, now(), Json(best).text()}
        );
        run_in_bulk(
            tx, "INSERT INTO board_steps (month, step, people, reached) VALUES {}", {}, steps
        );
    }
}

void update_boards(Gateway& gateway) {
    Database& db = gateway.db();
    for (const std::string& month : recent_months(board_months)) {
        const BoardHistogram histogram = count_board(db, month);
        const std::int64_t changed = accounts_changed(
            board_histogram_of(db.all("SELECT * FROM board_steps WHERE month = $1", {month})),
            histogram
        );
        if (changed < ranked_people_min) {
            continue;
        }
        tools::Remote remote = gateway.node().anonymous();
        const auto of_ledger = static_cast<std::int64_t>(tools::load_genesis(remote).k_anonymity);
        if (const std::int64_t k = std::max(ranked_people_min, of_ledger); changed >= k) {
            db.transaction([&](Transaction& tx) { publish_board(tx, month, histogram, k); });
        }
    }
}

// The place is that of the user's present total among the published ones.
Json board_json(Database& db, const std::string& month, const User& user) {
    const auto own =
        db.one("SELECT grams FROM earned WHERE account = $1 AND month = $2", {user.account, month});
    const Amount grams = own ? own->integer("grams") : 0;
    const auto board = db.one(
        "SELECT updated, best, (SELECT reached FROM board_steps WHERE month = $1 AND step > $2"
        " ORDER BY step LIMIT 1) AS ahead FROM boards WHERE month = $1",
        {month, grams / place_step_grams}
    );
    return json_object({
        {"month", month},
        {"updated_at", board ? Json(board->integer("updated")) : Json(nullptr)},
        {"best", json_of(board ? board->text("best") : "[]")},
        {"grams", grams},
        {"place",
         board && own && !user.is_suspended() ? Json(board->integer("ahead") + 1) : Json(nullptr)},
    });
}

}  // namespace

Json newest_board_place(Database& db, const std::string& account) {
    const auto row = db.one(
        "SELECT e.month, (SELECT reached FROM board_steps s WHERE s.month = e.month AND"
        " step > e.grams / $3 ORDER BY step LIMIT 1) AS ahead FROM earned e JOIN boards b"
        " ON b.month = e.month WHERE account = $1 AND e.month >= $2 ORDER BY e.month DESC LIMIT 1",
        {account, recent_months(board_months).back(), place_step_grams}
    );
    if (!row) {
        return nullptr;
    }
    return json_object({{"month", row->text("month")}, {"place", row->integer("ahead") + 1}});
}

void add_board(Gateway& gateway) {
    gateway.route("GET /v1/me/board", anyone, [&gateway](const Call& call) {
        const User user = user_of_token(gateway, call);
        std::vector<Json> months;
        for (const std::string& month : recent_months(board_months)) {
            months.push_back(board_json(gateway.db(), month, user));
        }
        return json_object({{"months", months}});
    });
    every(gateway, board_interval_s, "board", update_boards);
}

}  // namespace tanji::gateway
