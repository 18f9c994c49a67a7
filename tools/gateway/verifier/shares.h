// What each batch adds to each person's day, for the daily limit and the weekly comparison. A
// person is a keyed hash of provider and account. One row has all shares of a batch and day, so a
// ride costs no row and no index entry. When the ledger changes a batch, its shares are read again
// from the node, and so sums have only the micrograms that still count.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Shares are kept for longer than the shipped methodologies accept late reports.
inline constexpr Day shares_kept_days = 92;

struct Share {
    Int128 ug = 0;
    std::int64_t record = -1;  // one of the person's, for erasure; -1 if the share only subtracts
};

struct Shares {
    std::string provider;
    std::map<Day, std::map<std::int64_t, Share>> days = {};  // by person

    void add(const Gateway& gateway, const std::string& account, TimeS end, Share share);
    // Adds or subtracts (`sign` -1) a line of each_record_line(), if its record still counts.
    void add_line(const Gateway& gateway, const JsonValue& line, int sign);
    // Replaces those of a batch. REQUIRES: `verdict_batches` has the batch.
    void save(Transaction& tx, const std::string& batch) const;
};

// A provider's day, in one scene or in all.
struct SceneDay {
    std::string provider;
    std::optional<std::string> scene;
    Day day = 0;
};

// Pairs of person and micrograms, sorted. A person can have several.
using DayShares = std::vector<std::pair<std::int64_t, std::int64_t>>;
// The shares of the issued batches, and optionally of the checked ones.
DayShares shares_on(Database& db, const SceneDay& of, bool with_checked);

struct DayFigures {
    std::int64_t people = 0;
    Int128 ug = 0;
};
// Smaller days are neither compared nor stored.
inline constexpr std::int64_t deviation_people_min = 100;
DayFigures figures_of(const DayShares& shares);
// The figures of the issued batches, from a cache. REQUIRES: forget_figures() is called when a
// batch becomes issued.
DayFigures issued_figures(Database& db, const SceneDay& of);
void forget_figures(Database& db, const std::string& batch);

// Replaces an issued batch's shares, unless the node no longer shows its records.
void read_shares_again(Gateway& gateway, const client::Batch& batch, const std::string& provider);
// Deletes the shares of erased records and of old days. It reads no personal data from the node.
void delete_old_shares(Gateway& gateway);

}  // namespace tanji::gateway
