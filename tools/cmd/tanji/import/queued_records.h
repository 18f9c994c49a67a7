// The records that were queued under rules 3, because too few people were in their batch. They stay
// in a folder of the provider until an import sends them (record_pool.h). They are personal data,
// so other users cannot read the folder, and an exclusive lock (flock) admits one import at a time.
// `tanji import --waiting` lists them with their deadlines.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/log/record.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/tanji/import/revocations.h"
#include "tools/cmd/tanji/import/setup.h"
#include "tools/cmd/terminal/cli_context.h"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace tanji::tools {

struct QueuedRecord {
    Bytes record;            // to_wire()
    Amount micrograms = 0;   // 0 if it adds nothing to the anonymity set
    std::uint8_t again = 0;  // 1: the ledger had it before; 2: it still has `replaces`
    std::vector<Tag> earlier_tags;
    std::string file;  // with its row
    std::uint64_t line = 0;
    std::string list;  // the folder with the list of that file
    std::vector<ReplacedRecord> replaces = {};

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(record), micrograms, again);
        archive(tanji::counted<std::uint8_t>(earlier_tags, 255));
        archive(text(file), line, text(list));
        if (again == 2) {
            archive(tanji::counted<std::uint32_t>(replaces, 5'000'000));
        }
    }
};

// The records that can go into one batch, because they have all else in common. With enough
// metadata to report them without a node.
struct RecordQueue {
    std::uint16_t version = 1;
    std::string provider;
    std::string scheme;
    std::string methodology;
    std::string kind;  // of its events
    std::string rank;
    std::string programme;
    std::int32_t utc_offset_minutes = 0;
    std::uint64_t report_within_days = 0;
    std::uint64_t min = 0;  // the k-anonymity threshold
    std::vector<QueuedRecord> records;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(version, text(provider), text(scheme), text(methodology));
        archive(text(kind), text(rank), text(programme));
        archive(utc_offset_minutes, report_within_days, min);
        archive(tanji::counted<std::uint32_t>(records, 100'000'000));
    }
};

// `--waiting-folder`, or `$XDG_STATE_HOME/tanji/waiting`.
std::filesystem::path waiting_folder(const ImportOptions& options);

// The part of that folder for the batches of one import.
class QueueFolder {
public:
    // Stops if another import is using it. REQUIRES: the setup has a ledger.
    QueueFolder(const std::filesystem::path& waiting, const ImportSetup& setup);
    ~QueueFolder();
    QueueFolder(const QueueFolder&) = delete;
    QueueFolder& operator=(const QueueFolder&) = delete;

    const std::filesystem::path& folder() const { return folder_; }
    std::vector<QueuedRecord> read() const;
    // Replaces all of them.
    void write(std::vector<QueuedRecord> records);

private:
    std::filesystem::path folder_;
    RecordQueue about_;  // without its records
    int lock_ = -1;
};

// All queues on this machine.
std::vector<RecordQueue> load_queues(const std::filesystem::path& waiting);

// Queued records of one region and year.
struct QueuedGroup {
    std::string methodology;
    std::string programme;
    std::string region;
    Day first = 0;  // days with records
    Day last = 0;
    std::uint64_t records = 0;
    std::size_t people = 0;
    std::uint64_t min = 0;       // the k-anonymity threshold
    Day last_day = 0;            // on which the oldest can still be sent
    std::int64_t days_left = 0;  // until then; negative if it has passed
};

// Those with the nearest last day first.
std::vector<QueuedGroup> queued_groups(const RecordQueue& list, TimeS now);

// tanji import --waiting
void show_queue(const CliContext& tool, const ImportOptions& options);

}  // namespace tanji::tools
