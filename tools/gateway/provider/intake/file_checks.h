// What makes a file suspect. examine_file() compares its stored facts with what the file says of
// itself and with earlier deliveries, and writes nothing. find_doubts() decides from those findings
// alone.

#pragma once

#include "tools/gateway/provider/intake/derivation.h"
#include "tools/gateway/provider/intake/file_delivery.h"
#include "tools/gateway/provider/intake/file_intake.h"
#include "tools/gateway/provider/ride_table/wanted_rides.h"

#include <optional>
#include <vector>

namespace tanji::gateway {

struct FileFindings {
    std::uint64_t rows = 0;
    std::optional<std::uint64_t> stated_rows = {};
    Message mismatch = {};    // see IncomingFile
    TimeS export_lead_s = 0;  // how far its export time lies in the future
    std::int64_t rides = 0;
    std::int64_t late_rides = 0;
    bool is_last_day_late = false;
    PageResult::Rows reused_numbers = {};
    std::optional<std::uint32_t> renamed_meter_line = {};
    std::optional<std::uint32_t> redated_line = {};
    bool ignores_mode = false;
    facts::DeliveryId namesake = 0;  // the last live file with its name
    bool is_namesake_shifted = false;
    std::int64_t rows_only_in_namesake = 0;
    bool has_dated_name = false;
    bool is_replacement = false;
    Preview changes = {};  // if it were taken
};

// REQUIRES: the facts are stored, and do not count yet.
FileFindings examine_file(
    Gateway& gateway,
    const IncomingFile& file,
    FileIntake& intake,
    const DeliveryRow& delivery,
    const std::optional<DeliveryRow>& namesake,
    std::span<const RidePair> pairs
);

struct Suspicion {
    Doubt doubt;
    Message detail;
};
// All of them, because a person who accepts the file for one must know of the others. They are in
// the order of Doubt, since callers of the API rely on which is the first.
std::vector<Suspicion> find_doubts(const FileFindings& file);
// The doubts of a held file that still hold it when its rows are read with another map.
std::vector<Doubt> doubts_after_new_map(std::vector<Doubt> doubts);

Message ignored_mode_text();
Message reused_numbers_text(const PageResult::Rows& rows);
// The delivery is live, and the one that it replaces is withdrawn.
FactPage::Deliveries states_if_taken(const DeliveryRow& delivery);

// Why a file gave unusually few facts. Empty if it did not.
Message find_shortage(Database& db, const DeliveryRow& delivery);

}  // namespace tanji::gateway
