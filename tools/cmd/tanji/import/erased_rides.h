// What a list (row_list.h) keeps of its erased records, so that a correction can still take their
// points back. The file `erased-records` has each one's position, tag and amounts, and no account,
// time or line. The ledger replaces no erased record, so one is revoked whole unless the new file
// has a row that is worth as much.

#pragma once

#include "tools/cmd/tanji/activities/row_list.h"
#include "tools/lib/rides/record_maker.h"

#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

struct ErasedRide {
    CommandId batch;
    std::uint32_t record = 0;
    Tag tag;
    std::string amounts;    // the end of ListedRow::content
    std::string list = {};  // the folder of another import that has the record
};

// Repeating it adds nothing.
void save_erased_rides(const std::filesystem::path& folder, const std::vector<ListedRow>& rows);
// Moves these records from one list to another.
void hand_over_erased(
    const std::filesystem::path& from,
    const std::filesystem::path& to,
    const std::vector<ErasedRide>& rides
);

// Compares the erased records of a list with the rows of a corrected file.
class ErasedRides {
public:
    void open(const std::filesystem::path& folder);
    // For a line that is still in the list.
    void add(const ListedRow& row);
    // A shared row (shared_rows.h) of the corrected version. REQUIRES: after open() and add().
    void share(const ListedRow& row);
    // Also compares the records that another list has for those rows.
    void adopt(const std::filesystem::path& folder);
    void adopt(const std::filesystem::path& folder, const ListedRow& row);
    std::set<CommandId> batches() const;
    void keep_if(const std::function<bool(const ErasedRide&)>& counts);

    // Whether the row has the tag of an erased record.
    bool has(const ImportedRecord& row) const { return rides_.contains(tag_of(row)); }
    // A row of a person who has erased.
    void take(const ImportedRecord& row) { rows_.emplace(tag_of(row), row); }
    // A row that names somebody else for an erased ride.
    void move(const ImportedRecord& row) { moved_.insert(tag_of(row)); }
    // The records of this row's tag stay, whatever it says.
    void skip(const ImportedRecord& row) { rides_.erase(tag_of(row)); }

    struct Loss {
        ErasedRide ride;
        bool has_row = false;       // which lowers or moves it
        bool is_unchanged = false;  // a shared row, which had these amounts before
    };
    // REQUIRES: called once, after the last row.
    std::vector<Loss> find_losses(const ImportRules& rules);

private:
    using Matches = std::function<bool(const ErasedRide&, const ImportedRecord&)>;

    void insert(const ErasedRide& ride);
    Tag tag_of(const ImportedRecord& row) const;
    void drop_matched(bool by_interval, const Matches& matches);

    std::multimap<Tag, ErasedRide> rides_;
    std::set<std::pair<CommandId, std::uint32_t>> positions_;
    std::multimap<Tag, ImportedRecord> rows_;  // zero: no record has its tag
    std::set<Tag> moved_;
    std::map<Tag, std::string> shared_;  // their amounts
};

}  // namespace tanji::tools
