// Reads that touch only some rows of a batch give the same as the whole lists of the View do:
// before and after an erasure, and at every step of pruning.
#include "api/routes/receipts.h"
#include "api/views/piece_roots.h"
#include "api/views/record_list.h"
#include "ledger/history/horizon.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"
#include "tests/api/busy_city.h"
#include "tests/ledger/result_texts.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::api {
namespace {

using PartKind = ledger::ReceiptPart::Kind;

std::vector<Hash> hashes_of_texts(const std::vector<std::string>& texts) {
    std::vector<Hash> hashes;
    std::ranges::transform(texts, std::back_inserter(hashes), ledger::entry_hash);
    return hashes;
}

std::string text_of_parts(std::vector<ledger::ReceiptPart> parts) {
    ledger::Receipt receipt;
    receipt.parts = std::move(parts);
    return to_canonical_text(*parse_tolerant_json(to_text(receipt))->find("parts"));
}

ledger::ReceiptPart whole_part(PartKind kind, std::size_t n, const std::vector<std::string>& all) {
    return entry_part(kind, n, all.at(n), ledger::inclusion_path(hashes_of_texts(all), n));
}

// The entries that name the account and are not erased.
std::vector<ledger::ReceiptPart> whole_parts(
    PartKind kind, const std::string& account, const std::vector<std::string>& all
) {
    std::vector<ledger::ReceiptPart> parts;
    for (std::size_t n = 0; n < all.size(); ++n) {
        if (!ledger::is_erased(all[n]) && all[n].contains(account)) {
            parts.push_back(whole_part(kind, n, all));
        }
    }
    return parts;
}

// Under rules 2 a list is one row, and results have no salts.
class PartialReads : public BusyCity, public ::testing::WithParamInterface<std::uint64_t> {
protected:
    static constexpr std::size_t people = 302;

    PartialReads() : BusyCity(GetParam(), people - 2, 3) {}

    void upgrade() {
        for (std::uint64_t rules = GetParam() + 1; rules <= newest_rules; ++rules) {
            apply("rules.activate", fmt::format(R"({{"rules":{},"block":null}})", rules));
        }
    }

    // Bob, and the riders at both ends of the list and of its first row.
    void erase_some() {
        const std::string own = fmt::format(R"({{"account":"{}","instruction":null}})", bob);
        const auto erase = node_.command_by(bob_key_, "account.erase", id_of(70), own);
        ASSERT_EQ(desk_.post("/v1/commands", erase).status, 200);
        for (const std::size_t n : {0U, 1U, 252U, 253U, 254U, 255U, 299U}) {
            apply(
                "account.erase",
                fmt::format(R"({{"account":"{}","instruction":"{:064}"}})", riders_[n], 1)
            );
        }
        tick(1);
        ASSERT_EQ(std::ranges::count_if(allocations(), ledger::is_erased), 8);
    }

    std::vector<std::string> allocations() { return node_.local()->allocations(large_issue_); }

    void expect_receipt_and_history(const std::string& account) {
        const auto view = node_.local();
        const std::vector<std::string> lines = view->lines(large_issue_);
        auto parts = whole_parts(PartKind::line, account, lines);
        std::vector<std::string> wanted;
        for (const ledger::ReceiptPart& part : parts) {
            wanted.insert(wanted.begin(), *part.text);
        }
        std::vector<std::string> shown;
        for (const auto& line : view->history(account, std::nullopt, SIZE_MAX)) {
            if (line.leaf == large_issue_) {
                shown.push_back(line.text);
            }
        }
        EXPECT_EQ(shown, wanted);
        if (const auto all = allocations(); all.size() == people) {
            std::ranges::move(
                whole_parts(PartKind::allocation, account, all), std::back_inserter(parts)
            );
        }
        const std::string path = fmt::format("/v1/leaves/{}/receipt", large_issue_);
        EXPECT_EQ(at(get(path, grant_of(account)), "parts"), text_of_parts(parts));
    }

    void expect_allocations() {
        const auto view = node_.local();
        const auto all = allocations();
        const ledger::CountRoot tree = {people, ledger::tree_root(hashes_of_texts(all))};
        PieceRoots pieces;
        for (const std::string& rider : riders_) {
            const auto part = allocation_part(pieces, *view, large_issue_, tree, rider);
            const auto found = std::ranges::find_if(all, [&](const std::string& text) {
                return text.contains(rider);
            });
            ASSERT_EQ(part.has_value(), found != all.end()) << rider;
            EXPECT_TRUE(
                !part || ledger::verify_inclusion(
                             part->n, people, ledger::leaf_hash(*found), part->siblings, tree.root
                         )
            );
        }
        const std::string path = "/v1/activities/" + large_batch_.hex() + "/allocations";
        EXPECT_EQ(
            get_bodies(path, "application/x-ndjson").body, fmt::format("{}\n", fmt::join(all, "\n"))
        );
    }

    void expect_records(bool has_result_proofs) {
        const auto view = node_.local();
        const ledger::BatchRow batch = *find_batch(*view, large_batch_);
        const auto records = *view->records(batch);
        const auto results = ledger::result_texts(*view, large_batch_);
        const auto list = cache_.find(*view, large_batch_, batch);
        ASSERT_EQ(list->size(), people);
        std::vector<std::string> texts;
        for (std::size_t n = 0; n < people; ++n) {
            EXPECT_TRUE(list->at(n) == records[n]) << n;
            EXPECT_EQ(list->result_text(n, records[n]), results[n]);
            texts.push_back(to_text(records[n]));
        }
        EXPECT_EQ(list->indexes_of(*UserId::from_hex(bob)), std::vector<std::size_t>{100});
        const std::string path = "/v1/records/" + large_batch_.hex();
        ledger::ReceiptPart hidden = whole_part(PartKind::record, 100, texts);
        hidden.text.reset();
        hidden.hash = ledger::entry_hash(texts[100]);
        EXPECT_EQ(at(get(path + "/100/proof"), "parts"), text_of_parts({hidden}));
        const Response proof = get(path + "/301/result-proof", grant_of(alice));
        if (!has_result_proofs) {
            EXPECT_EQ(at(proof, "code"), R"("erased")");
            return;
        }
        EXPECT_EQ(
            at(proof, "receipts/0/parts"),
            text_of_parts(
                {whole_part(PartKind::record, 301, texts),
                 whole_part(PartKind::result, 301, results)}
            )
        );
        EXPECT_EQ(
            at(proof, "receipts/1/parts"),
            text_of_parts(whole_parts(PartKind::allocation, alice, allocations()))
        );
    }

    // All elements of a list of Alice's, read in pages of that size.
    std::vector<std::string> paged(const std::string& list, int limit) {
        std::vector<std::string> all;
        for (std::string cursor;;) {
            const std::string path =
                fmt::format("/v1/accounts/{}/{}limit={}{}", alice, list, limit, cursor);
            const JsonValue page = json(get(path, token_));
            for (const JsonValue& element : *page.find("data")->array()) {
                all.push_back(to_canonical_text(element));
            }
            if (page.find("next")->is_null()) {
                return all;
            }
            cursor = "&cursor=" + page.text_in("next");
        }
    }

    RecordCache cache_;
};

TEST_P(PartialReads, EqualTheWholeListsBeforeAndAfterErasure) {
    for (const bool is_erased : {false, true}) {
        if (is_erased) {
            upgrade();
            erase_some();
        }
        expect_receipt_and_history(alice);
        expect_receipt_and_history(bob);
        expect_allocations();
        expect_records(!is_erased || GetParam() >= 3);
        for (const std::string list :
             {"history?expand=source&", "history?unit=sz-green&", "records?"}) {
            EXPECT_GE(paged(list, 500).size(), 3U);
            EXPECT_EQ(paged(list, 1), paged(list, 500));
        }
    }
    const auto view = node_.local();
    node_.forget_blocks();
    EXPECT_FALSE(RecordCache().find(*view, large_batch_, *find_batch(*view, large_batch_)));
}

TEST_P(PartialReads, EqualTheWholeListsWhileTheyArePruned) {
    upgrade();
    erase_some();
    expect_receipt_and_history(alice);  // the roots of the pieces outlive their rows
    apply("history.set", R"({"days":90})");
    node_.pass(100 * ms_per_day);
    std::set<std::string> seen;
    for (int n = 2; n < 500 && !allocations().empty(); ++n) {
        node_.pass(1'000);
        tick(n);
        const auto view = node_.local();
        if (horizon_of(*view).cursor <= large_issue_) {
            continue;
        }
        const std::size_t left = allocations().size();
        const bool is_partial = are_lines_partial(*view, large_issue_);
        seen.insert(
            is_partial       ? "some lines"
            : left == people ? "no lines"
            : left > 0       ? "some allocations"
                             : "nothing"
        );
        expect_receipt_and_history(alice);
        const ledger::BatchRow batch = *find_batch(*view, large_batch_);
        EXPECT_EQ(
            cache_.find(*view, large_batch_, batch).has_value(), view->records(batch).has_value()
        );
        const Response listed = get_bodies("/v1/activities/" + large_batch_.hex() + "/allocations");
        EXPECT_EQ(listed.status, left == people ? 200 : 410);
    }
    seen.erase("no lines");  // the sweep may go on to the allocations in the same block
    EXPECT_EQ(seen, (std::set<std::string>{"some lines", "some allocations", "nothing"}));
}

INSTANTIATE_TEST_SUITE_P(Rules, PartialReads, ::testing::Values(2U, newest_rules));

class ManyOrders : public BusyCity {
protected:
    ManyOrders() : BusyCity(newest_rules, 1, 1) {}
};

// Up to 500 orders come from their index, and more from the history.
TEST_F(ManyOrders, AreListedAlikeFromTheIndexAndTheHistory) {
    Desk unlimited(node_, {.ip = {}, .member = {}, .signer = {}});
    const auto order = [&](int n) {
        // The ids fall, so they do not give the order.
        ASSERT_EQ(unlimited.post("/v1/redemptions", reservation(5'000 - n)).status, 201);
        ASSERT_EQ(release(6'000 + n, 5'000 - n).status, 200);
    };
    for (int n = 0; n < 500; ++n) {
        order(n);
    }
    const std::string path = "/v1/accounts/" + alice + "/orders?limit=3";
    const Response first = get(path, token_);
    EXPECT_EQ(at(first, "data/0/redemption"), "\"" + id_of(4'501) + "\"");
    const std::string next = path + "&cursor=" + json(first).text_in("next");
    const Response second = get(next, token_);
    order(500);
    EXPECT_EQ(at(get(path, token_), "data/1"), at(first, "data/0"));
    EXPECT_EQ(get(next, token_).body, second.body);
}

TEST(PieceRoots, GiveThePathsOfTheWholeTreeAndMergeWhenFull) {
    PieceRoots pieces(40);
    std::vector<Hash> leaves;
    std::size_t hashed = 0;
    const auto hashes_for_path = [&](std::size_t count, std::size_t n) {
        while (leaves.size() < count) {
            leaves.push_back(sha256(std::to_string(leaves.size())));
        }
        const std::span<const Hash> all = std::span(leaves).first(count);
        const auto some = [&](std::size_t first, std::size_t end) {
            hashed += end - first;
            const auto piece = all.subspan(first, end - first);
            return std::vector<Hash>(piece.begin(), piece.end());
        };
        hashed = 0;
        EXPECT_EQ(
            pieces.path({count, ledger::tree_root(all)}, n, some), ledger::inclusion_path(all, n)
        );
        return hashed;
    };
    EXPECT_GT(hashes_for_path(5'000, 0), 5'000U);
    EXPECT_EQ(hashes_for_path(5'000, 700), 256U + 16);
    EXPECT_EQ(hashes_for_path(5'000, 600), 16U);
    for (const std::size_t count : {1U, 256U, 257U, 512U, 513U, 1'025U, 3'000U}) {
        for (const std::size_t n : {std::size_t{0}, count / 2, count - 1}) {
            hashes_for_path(count, n);
        }
    }
    EXPECT_EQ(hashes_for_path(5'000, 2'700), 512U + 32);
    EXPECT_EQ(hashes_for_path(5'000, 2'600), 32U);
    EXPECT_EQ(hashes_for_path(5'000, 4'999), 5'000U % 512 + 5'000 % 32);
}

TEST(EntryParts, EqualThoseFromSinglePaths) {
    std::vector<std::string> texts;
    while (texts.size() < 20) {
        const auto parts = entry_parts(PartKind::conflict, texts, 17);
        ASSERT_EQ(parts.size(), std::min<std::size_t>(texts.size(), 17));
        for (const ledger::ReceiptPart& part : parts) {
            EXPECT_EQ(part.siblings, ledger::inclusion_path(hashes_of_texts(texts), part.n));
        }
        texts.push_back(std::to_string(texts.size()));
    }
}

}  // namespace
}  // namespace tanji::api
