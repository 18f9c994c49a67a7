#include "tools/cmd/tanji/import/erased_rides.h"

#include "ledger/carbon/activities/batch_records.h"
#include "tools/lib/base/files.h"

#include <fstream>
#include <ranges>
#include <sstream>

namespace tanji::tools {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view erased_rides_name = "erased-records";

std::set<std::string> read_erased_lines(const fs::path& folder) {
    std::set<std::string> lines;
    std::ifstream saved(folder / erased_rides_name);
    for (std::string line; std::getline(saved, line);) {
        lines.insert(line);
    }
    return lines;
}

void write_erased_lines(const fs::path& folder, const std::set<std::string>& lines) {
    std::string text;
    for (const std::string& line : lines) {
        text += line + '\n';
    }
    write_file(folder / erased_rides_name, text, true);
}

std::string erased_line_of(const ErasedRide& ride) {
    return fmt::format("{} {} {} {}", ride.batch.hex(), ride.record, ride.tag.hex(), ride.amounts);
}

std::vector<ErasedRide> read_erased_rides(const fs::path& folder) {
    std::vector<ErasedRide> rides;
    for (const std::string& line : read_erased_lines(folder)) {
        std::istringstream cells(line);
        std::string batch;
        std::string tag;
        ErasedRide ride;
        cells >> batch >> ride.record >> tag >> std::ws;
        std::getline(cells, ride.amounts);
        if (!CommandId::from_hex(batch) || !Tag::from_hex(tag)) {
            fail(
                "{} is damaged, or a later release has written it",
                (folder / erased_rides_name).string()
            );
        }
        ride.batch = CommandId::from_hex(batch).value();
        ride.tag = Tag::from_hex(tag).value();
        rides.push_back(ride);
    }
    return rides;
}

// Both are valued alike, so that newer factors or a cap lower no ride.
bool is_worth_as_much(
    ledger::Evaluator& evaluator,
    const ledger::Methodology& methodology,
    const ErasedRide& ride,
    const ImportedRecord& row
) {
    ledger::Record old = row.record;
    std::istringstream amounts(ride.amounts);
    for (Amount& input : old.inputs) {
        amounts >> input;
    }
    for (std::uint16_t& key : old.keys) {
        amounts >> key;
    }
    const ledger::RecordInputs inputs = ledger::inputs_of(methodology, old);
    if (!amounts || !ledger::check_record_inputs(methodology, inputs)) {
        return false;
    }
    // Revoking a meter's day above its baseline would pay.
    const auto before = evaluator.evaluate(inputs);
    return before && (!before->required || before->micrograms < 0 ||
                      (row.required && row.micrograms >= before->micrograms));
}

}  // namespace

void save_erased_rides(const fs::path& folder, const std::vector<ListedRow>& rows) {
    std::set<std::string> lines = read_erased_lines(folder);
    for (const ListedRow& row : rows) {
        lines.insert(erased_line_of({row.batch, row.record, row.tag, amounts_in(row.content)}));
    }
    write_erased_lines(folder, lines);
}

void hand_over_erased(
    const fs::path& from, const fs::path& to, const std::vector<ErasedRide>& rides
) {
    std::set<std::string> staying = read_erased_lines(from);
    std::set<std::string> arrived = read_erased_lines(to);
    for (const ErasedRide& ride : rides) {
        staying.erase(erased_line_of(ride));
        arrived.insert(erased_line_of(ride));
    }
    write_erased_lines(to, arrived);
    write_erased_lines(from, staying);
}

void ErasedRides::open(const fs::path& folder) {
    for (const ErasedRide& ride : read_erased_rides(folder)) {
        insert(ride);
    }
}

void ErasedRides::share(const ListedRow& row) {
    if (!rides_.contains(row.tag)) {
        shared_[row.tag] = amounts_in(row.content);
    }
}

void ErasedRides::adopt(const fs::path& folder) {
    if (shared_.empty()) {
        return;
    }
    for (ErasedRide& ride : read_erased_rides(folder)) {
        if (shared_.contains(ride.tag)) {
            ride.list = folder.string();
            insert(ride);
        }
    }
}

void ErasedRides::adopt(const fs::path& folder, const ListedRow& row) {
    if (shared_.contains(row.tag)) {
        insert({row.batch, row.record, row.tag, amounts_in(row.content), folder.string()});
    }
}

void ErasedRides::add(const ListedRow& row) {
    insert({row.batch, row.record, row.tag, amounts_in(row.content)});
}

void ErasedRides::insert(const ErasedRide& ride) {
    if (positions_.emplace(ride.batch, ride.record).second) {
        rides_.emplace(ride.tag, ride);
    }
}

std::set<CommandId> ErasedRides::batches() const {
    const auto all = std::views::keys(positions_);
    return {all.begin(), all.end()};
}

void ErasedRides::keep_if(const std::function<bool(const ErasedRide&)>& counts) {
    std::erase_if(rides_, [&](const auto& each) { return !counts(each.second); });
}

Tag ErasedRides::tag_of(const ImportedRecord& row) const {
    for (const Tag& earlier : row.earlier_tags) {
        if (rides_.contains(earlier)) {
            return earlier;
        }
    }
    return rides_.contains(row.record.tag) ? row.record.tag : Tag();
}

// All days of a meter have one tag, so each of its rows stands for one record. So does a row with
// an unknown tag, which may be an erased ride under another number.
void ErasedRides::drop_matched(bool by_interval, const Matches& matches) {
    std::erase_if(rides_, [&](const auto& each) {
        const bool has_rows = by_interval || rows_.contains(each.first);
        for (auto [row, end] = rows_.equal_range(has_rows ? each.first : Tag()); row != end;
             ++row) {
            if (matches(each.second, row->second)) {
                if (by_interval || !has_rows) {
                    rows_.erase(row);
                }
                return true;
            }
        }
        return false;
    });
}

std::vector<ErasedRides::Loss> ErasedRides::find_losses(const ImportRules& rules) {
    const ledger::Methodology& methodology = *rules.methodology;
    drop_matched(methodology.by_interval, [&](const ErasedRide& ride, const ImportedRecord& row) {
        return !moved_.contains(ride.tag) && ride.amounts == amounts_in(content_of(row.record));
    });
    rows_.erase(Tag());
    ledger::Evaluator evaluator(methodology, *rules.factors);
    drop_matched(
        methodology.by_interval,
        std::bind_front(is_worth_as_much, std::ref(evaluator), std::cref(methodology))
    );
    std::vector<Loss> losses;
    for (const auto& [tag, ride] : rides_) {
        const auto row = rows_.find(tag);
        const bool has_row = row != rows_.end();
        losses.push_back({
            .ride = ride,
            .has_row = has_row || moved_.contains(tag),
            .is_unchanged = has_row && !ride.list.empty() &&
                            shared_.at(tag) == amounts_in(content_of(row->second.record)),
        });
    }
    return losses;
}

}  // namespace tanji::tools
