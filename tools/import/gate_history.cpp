#include "tools/import/gate_history.h"

#include "ledger/base/rules.h"
#include "tools/tanji/terminal/files.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace tanji::tools {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view gate_file_name = "gate-rows";
constexpr std::size_t unpaired_max = 1'000'000;
constexpr std::size_t compared_rides_max = 20'000'000;
constexpr std::size_t gate_filter_bits = 1UZ << 28U;
constexpr TimeS gate_period_s = 3 * 3'600;

struct GateFile {
    std::uint16_t version = 1;
    std::vector<UnpairedRow> rows;
    std::vector<RideCard> cards;  // sorted by tag

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(version, tanji::counted<std::uint32_t>(rows, UINT32_MAX));
        archive(tanji::counted<std::uint32_t>(cards, UINT32_MAX));
    }
};

GateFile read_gate_file(const fs::path& folder) {
    GateFile kept;
    const fs::path file = folder / gate_file_name;
    if (has_gate_rows(folder) && (!decode(read_file(file, SIZE_MAX), kept) || kept.version != 1)) {
        fail("{} is damaged, or a later release has written it", file.string());
    }
    return kept;
}

std::size_t gate_filter_bit(std::uint64_t card, TimeS period) {
    return (card + static_cast<std::uint64_t>(period)) % gate_filter_bits;
}

std::size_t hash_of_inputs(std::string_view content) {
    return std::hash<std::string_view>{}(content.substr(content.rfind(',')));
}

// Adds the old items whose keys are missing, and sorts all.
void merge_missing(auto& items, auto old, const auto& key) {
    std::ranges::sort(items, {}, key);
    std::erase_if(old, [&](const auto& each) {
        return std::ranges::binary_search(items, std::invoke(key, each), {}, key);
    });
    std::ranges::move(old, std::back_inserter(items));
    std::ranges::sort(items, {}, key);
}

}  // namespace

std::uint64_t GateHistory::digest_of(const std::string& card) const {
    return read_u64(account_of(setup_.rules.account_salt, card).view());
}

void GateHistory::see(const std::string& card, TimeS time, TimeS longest) {
    filter_.resize(gate_filter_bits);
    const std::uint64_t digest = digest_of(card);
    // A ride may reach back by `longest`, and one that overlaps it may begin as much earlier.
    for (TimeS at = (time - 2 * longest) / gate_period_s; at * gate_period_s <= time + longest;
         ++at) {
        filter_[gate_filter_bit(digest, at)] = true;
        periods_.insert(at);
    }
}

bool GateHistory::is_near(std::uint64_t card, TimeS time) const {
    const TimeS period = time / gate_period_s;
    return periods_.contains(period) && filter_[gate_filter_bit(card, period)];
}

void GateHistory::add(const std::string& card, UnpairedRow row) {
    const auto listed = setup_.rules.cards.find(card);
    const bool is_listed = listed != setup_.rules.cards.end();
    if (is_listed || options_.only_cards.empty()) {
        row.card = digest_of(card);
        row.account = is_listed ? listed->second : account_of(setup_.rules.account_salt, card);
        row.is_own = is_own_;
        keep(std::move(row));
    }
}

void GateHistory::keep(UnpairedRow row) {
    if (const std::uint64_t card = row.card; unpaired_.size() < unpaired_max) {
        unpaired_.emplace(card, std::move(row));
    } else {
        ++dropped_;
    }
}

void GateHistory::load(const fs::path& list, const std::map<EventKey, QueuedRecord>& queued) {
    for (const std::string& file : options_.files) {
        origins_.push_back({.file = file});
    }
    if (!has_rows() || needs_secrets(options_)) {
        return;
    }
    for (const EarlierImport& import : earlier_imports(home_of(options_))) {
        const auto period = periods_.lower_bound(import.note.first / gate_period_s);
        if (std::error_code error; import.note.kind == setup_.methodology->kind &&
                                   period != periods_.end() &&
                                   *period <= import.note.last / gate_period_s) {
            load_import(
                import,
                !options_.corrects.empty() && fs::equivalent(import.folder, list, error),
                queued
            );
        }
    }
    std::ranges::sort(rides_, {}, &Ride::card);
}

void GateHistory::load_import(
    const EarlierImport& import, bool is_corrected, const std::map<EventKey, QueuedRecord>& queued
) {
    GateFile kept = read_gate_file(import.folder);
    const bool is_replaced =
        is_corrected || list_folder_of(import.folder.string()) != import.folder;
    for (UnpairedRow& row : kept.rows) {
        if (!is_replaced && is_near(row.card, row.time)) {
            keep(std::move(row));
        }
    }
    const auto take = [&](const ListedRow& row) {
        const std::uint64_t tag = read_u64(row.tag.view());
        const auto listed = std::ranges::equal_range(kept.cards, tag, {}, &RideCard::tag);
        const UserId account = UserId::from_hex(row.account).value_or(UserId{});
        const std::uint64_t card = listed.empty() ? read_u64(account.view()) : listed.front().card;
        const auto span = span_of(row);
        const TimeS shift = import.shift_days * day_s;
        if (!span || !is_near(card, span->first - shift)) {
            return;
        }
        if (rides_.size() == compared_rides_max) {
            fail(
                "these cards have more than {} earlier rides in these hours: import the files in "
                "parts",
                compared_rides_max
            );
        }
        if (rides_.empty() || origins_.back().batch != row.batch ||
            origins_.back().file != row.file) {
            origins_.push_back({row.file, row.batch, is_corrected, import.note.operators});
        }
        const auto origin = static_cast<std::uint32_t>(origins_.size() - 1);
        const auto [start, end] = std::pair(span->first - shift, span->second - shift);
        const std::size_t inputs = hash_of_inputs(row.content);
        rides_.push_back({card, start, end, tag, inputs, row.line, origin, row.record});
    };
    read_intact_rows(import.folder, take);
    for (const auto& [event, row] : queued) {
        if (std::error_code error; fs::equivalent(row.list, import.folder, error)) {
            const ledger::Record ride = *ledger::read_wire_record(row.record);
            take({row.file, row.line, {}, 0, 0, ride.tag, ride.account.hex(), content_of(ride)});
        }
    }
}

const UnpairedRow* GateHistory::partner_of(const std::string& card, const UnpairedRow& row) const {
    const UnpairedRow* nearest = nullptr;
    TimeS shortest = time_s_max;
    for (auto [at, end] = unpaired_.equal_range(digest_of(card)); at != end; ++at) {
        const UnpairedRow& entry = row.is_exit ? at->second : row;
        const UnpairedRow& exit = row.is_exit ? row : at->second;
        const TimeS lasts = exit.time - entry.time;
        if (entry.is_exit != exit.is_exit && lasts > 0 && lasts < shortest &&
            exit.time <= entry.limit && entry.time >= exit.limit) {
            nearest = &at->second;
            shortest = lasts;
        }
    }
    return nearest;
}

void GateHistory::restart() {
    std::erase_if(rides_, [&](const Ride& ride) { return ride.origin < options_.files.size(); });
    pending_.clear();
    cards_.clear();
}

// Without a node or a key, the list is believed.
bool GateHistory::counts(const Ride& ride, Revocations& ledger) {
    const CommandId& batch = origins_[ride.origin].batch;
    if (batch.is_zero() || !setup_.facts || (setup_.key && ledger.is_erased(batch, ride.record))) {
        return true;
    }
    return states_.still_counts(batch) && (!setup_.key || !correct_atomically(ledger.rules()) ||
                                           ledger.is_replaceable(batch, ride.record));
}

GateHistory::Verdict GateHistory::check(
    const ImportedRecord& imported,
    const SourceRow& source,
    Revocations& ledger,
    Correction* correction
) {
    const auto [file, line] = imported.row;
    if (!pending_.empty() && pending_.back().origin != file) {
        rides_.insert(rides_.end(), pending_.begin(), pending_.end());
        std::ranges::sort(rides_, {}, &Ride::card);
        pending_.clear();
    }
    const std::uint64_t card = digest_of(source.subject);
    const std::uint64_t tag = read_u64(imported.record.tag.view());
    const std::size_t inputs = hash_of_inputs(content_of(imported.record));
    Message overlap;
    BatchRecords displaced;
    Verdict verdict;
    for (const Ride& old : std::ranges::equal_range(rides_, card, {}, &Ride::card)) {
        if (old.end <= source.start || source.end <= old.start || !counts(old, ledger)) {
            continue;
        }
        const Origin& from = origins_[old.origin];
        const bool is_earlier = old.origin >= options_.files.size();
        const bool has_times = old.start == source.start && old.end == source.end;
        const bool has_tag =
            old.tag == tag || std::ranges::any_of(imported.earlier_tags, [&](const Tag& each) {
                return read_u64(each.view()) == old.tag;
            });
        if (has_tag && has_times && old.inputs == inputs) {
            verdict.is_elsewhere = is_earlier && !from.is_corrected;
            overlap = {};
            displaced.clear();
            break;
        }
        // RenamedEvents asks about another operator.
        const bool is_renamed = has_times && is_earlier && !has_tag &&
                                (options_.count_anyway ||
                                 std::ranges::count(from.operators, source.operator_name) == 0);
        if (from.is_corrected ? has_tag : is_renamed) {
            continue;
        }
        if (!from.is_corrected) {
            overlap =
                tr("it overlaps a different ride of this card, which stays unless you correct its "
                   "file: {}, line {}",
                   from.file,
                   old.line);
        } else if (correction->can_displace(from.batch, old.record)) {
            displaced[from.batch].insert(old.record);
        } else {
            overlap =
                tr("it overlaps a ride of this card that is not issued yet, erased or too old to "
                   "correct: {}, line {}",
                   from.file,
                   old.line);
        }
    }
    if (!overlap.empty()) {
        return {.overlap = RejectedRow{line, "ride_overlaps", overlap}};
    }
    for (const auto& [batch, records] : displaced) {
        correction->displace(batch, records);
    }
    if (file + 1 < options_.files.size()) {
        pending_.push_back({card, source.start, source.end, tag, inputs, line, file, 0});
    }
    if (card != read_u64(imported.record.account.view())) {
        cards_.push_back({tag, card, imported.record.account});
    }
    return verdict;
}

void GateHistory::save(const fs::path& list, ImportMetadata note) {
    GateFile old = read_gate_file(list);
    GateFile kept{.rows = {}, .cards = std::exchange(cards_, {})};
    for (const auto& [card, row] : unpaired_) {
        if (row.is_own) {
            kept.rows.push_back(row);
            note.add({{}, {}, {}, row.time, row.time});
        }
    }
    if (options_.corrects.empty()) {
        merge_missing(kept.rows, std::move(old.rows), [](const UnpairedRow& row) {
            return std::tuple(row.card, row.time, row.is_exit);
        });
    }
    merge_missing(kept.cards, std::move(old.cards), &RideCard::tag);
    save_import_note(list, std::move(note));
    write_file(list / gate_file_name, encode(kept), true);
    remember_import(list);
}

bool has_gate_rows(const fs::path& folder) {
    std::error_code error;
    return fs::is_regular_file(folder / gate_file_name, error);
}

std::size_t forget_gate_rows(const fs::path& folder, const UserId& account) {
    GateFile kept = read_gate_file(folder);
    const auto is_theirs = [&](const auto& each) {
        return each.account == account || each.card == read_u64(account.view());
    };
    const std::size_t rows = std::erase_if(kept.rows, is_theirs);
    if (rows + std::erase_if(kept.cards, is_theirs) > 0) {
        write_file(folder / gate_file_name, encode(kept), true);
    }
    return rows;
}

}  // namespace tanji::tools
