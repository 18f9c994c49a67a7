// Joins the gate files of an import with each other and with earlier imports. A row without a
// partner in its own file is kept in the import's folder, and the file that arrives later yields
// the ride. A corrected time can give a ride another tag, so rides are also compared with what the
// lists (row_list.h) and the queue have for their card. Only imports of the same hours are read,
// through a Bloom filter of cards and hours. A card is stored as a digest under the account salt.

#pragma once

#include "ledger/base/archive.h"
#include "tools/import/correction.h"
#include "tools/import/queued_records.h"

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

struct UnpairedRow {
    TimeS time = 0;
    TimeS limit = 0;  // the latest possible exit of an entry, or the earliest entry of an exit
    bool is_exit = false;
    // Of an entry, its station. Of an exit, names and values of the mapped columns in turn.
    std::vector<std::string> cells = {};
    std::uint64_t card = 0;
    UserId account = {};
    bool is_own = false;  // in a file of this import

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(time, limit, is_exit, texts(cells), card, account);
    }
};

// The card of a ride whose account comes from --cards. Other accounts begin with their card's
// digest.
struct RideCard {
    std::uint64_t tag = 0;
    std::uint64_t card = 0;
    UserId account;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(tag, card, account);
    }
};

class GateHistory {
public:
    // REQUIRES: the references outlive this object.
    GateHistory(const ImportOptions& options, const ImportSetup& setup, Remote& remote)
        : options_(options),
          setup_(setup),
          states_(remote) {}

    // Readers announce all rows, and add the unpaired ones, before load().
    void see(const std::string& card, TimeS time, TimeS longest);
    void add(const std::string& card, UnpairedRow row);
    // The rows so far were those of --before.
    void begin_own_files() { is_own_ = true; }
    bool has_rows() const { return !filter_.empty(); }
    // Unpaired rows that exceeded the memory limit.
    std::uint64_t dropped() const { return dropped_; }

    // `list` is the folder with the list of this import.
    void load(const std::filesystem::path& list, const std::map<EventKey, QueuedRecord>& queued);
    // The nearest row of another file that makes a ride with this one, or null.
    const UnpairedRow* partner_of(const std::string& card, const UnpairedRow& row) const;

    struct Verdict {
        bool is_elsewhere = false;  // another list than the corrected one has the same ride
        std::optional<RejectedRow> overlap = {};
    };
    // Tells the correction which of its records the ride displaces. REQUIRES: each pass over the
    // files begins with restart(), and `correction` is not null with --corrects.
    Verdict check(
        const ImportedRecord& imported,
        const SourceRow& source,
        Revocations& ledger,
        Correction* correction
    );
    void restart();

    // Saves the unpaired rows and the note. A correction replaces the rows, and others add to them.
    void save(const std::filesystem::path& list, ImportMetadata note);

private:
    struct Origin {
        std::string file;
        CommandId batch = {};  // zero if it is not sent yet
        bool is_corrected = false;
        std::vector<std::string> operators = {};
    };
    struct Ride {
        std::uint64_t card = 0;
        TimeS start = 0;
        TimeS end = 0;
        std::uint64_t tag = 0;
        std::size_t inputs = 0;  // a hash
        std::uint64_t line = 0;
        std::uint32_t origin = 0;
        std::uint32_t record = 0;
    };

    std::uint64_t digest_of(const std::string& card) const;
    bool is_near(std::uint64_t card, TimeS time) const;
    void keep(UnpairedRow row);
    void load_import(
        const EarlierImport& import,
        bool is_corrected,
        const std::map<EventKey, QueuedRecord>& queued
    );
    bool counts(const Ride& ride, Revocations& ledger);

    const ImportOptions& options_;
    const ImportSetup& setup_;
    BatchStates states_;
    bool is_own_ = false;
    std::vector<bool> filter_;
    std::set<TimeS> periods_;  // in the filter
    std::multimap<std::uint64_t, UnpairedRow> unpaired_;
    std::uint64_t dropped_ = 0;
    std::vector<Origin> origins_;  // first the files of this import
    std::vector<Ride> rides_;      // sorted by card
    std::vector<Ride> pending_;    // of the file that is being read
    std::vector<RideCard> cards_;
};

bool has_gate_rows(const std::filesystem::path& folder);
// Returns how many unpaired rows it removed.
std::size_t forget_gate_rows(const std::filesystem::path& folder, const UserId& account);

}  // namespace tanji::tools
