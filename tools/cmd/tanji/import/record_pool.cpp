#include "tools/cmd/tanji/import/record_pool.h"

#include "ledger/base/archive.h"
#include "ledger/carbon/activities/batch_records.h"
#include "tools/cmd/tanji/activities/row_list.h"
#include "tools/cmd/tanji/import/import_rows.h"
#include "tools/cmd/tanji/import/pipeline.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace tanji::tools {
namespace {

// With fewer records for each required person, the parts of a busy day would not be k-anonymous.
constexpr std::uint64_t records_for_each = 20;

std::uint64_t records_in_batch(const ImportOptions& options, std::uint64_t people) {
    const std::uint64_t min =
        std::min<std::uint64_t>(ledger::batch_records_max, records_for_each * people);
    if (people > 1 && options.batch < min) {
        fail(
            "a batch needs {} people on this ledger: allow it at least {} records with --batch",
            people,
            min
        );
    }
    return options.batch;
}

AnonymityRules anonymity_rules(const ImportSetup& setup) {
    const ledger::Methodology& methodology = *setup.methodology;
    return {
        .min = min_people(setup),
        .today = local_day(ledger_now_ms() / 1'000, methodology.utc_offset_minutes),
        .report_within_days = methodology.report_within_days,
        .regions = methodology.regions,
    };
}

constexpr std::uint64_t index_interval = 1'000;
// Tags are as good as random, so the first records of a large partition show if it is k-anonymous.
constexpr std::uint64_t records_reviewed = 100'000;

// A record in the file. The first fields give the order: that of days, regions and events, whatever
// the order of the rows was.
struct StoredRecord {
    std::uint32_t day = 0;
    std::uint64_t region = 0;  // its letters
    CommandId corrects;        // zero: none
    std::uint32_t end_day = 0;
    Tag tag;
    TimeS start = 0;
    TimeS end = 0;
    UserId account;
    Bytes record;
    std::uint32_t file = 0;
    std::uint64_t line = 0;
    Amount micrograms = 0;
    std::uint8_t required = 0;
    std::uint8_t again = 0;
    std::vector<Tag> earlier_tags;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(day, region, corrects, end_day, tag, start, end, account);
        archive(tanji::text(record), file, line);
        archive(micrograms, required, again, tanji::counted<std::uint8_t>(earlier_tags, 255));
    }
};

std::uint64_t letters_of(std::string_view region) {
    std::uint64_t letters = 0;
    for (std::size_t i = 0; i < sizeof letters; ++i) {
        const auto letter = i < region.size() ? static_cast<unsigned char>(region[i]) : 0U;
        letters = letters << 8U | letter;
    }
    return letters;
}

Bytes marked_again(ByteView text) {
    StoredRecord stored;
    [[maybe_unused]] const bool is_whole = decode(text, stored);
    assert(is_whole);  // read_stored() has read it
    stored.again = 1;
    return encode(stored);
}

PooledRecord read_stored(ByteView text) {
    StoredRecord stored;
    const bool is_whole = decode(text, stored);
    auto record = ledger::read_wire_record(stored.record);
    if (!is_whole || !record) {
        fail("the file cannot be read: {}", is_whole ? record.error().detail : "EOF");
    }
    PooledRecord pooled;
    pooled.again = stored.again != 0;
    pooled.end = stored.end_day;
    ImportedRecord& imported = pooled.imported;
    imported.corrects =
        stored.corrects == CommandId{} ? std::nullopt : std::optional(stored.corrects);
    imported.row = {stored.file, stored.line};
    imported.year = civil_from_day(stored.day).year;
    imported.record = std::move(*record);
    imported.micrograms = stored.micrograms;
    imported.required = stored.required != 0;
    imported.earlier_tags = std::move(stored.earlier_tags);
    return pooled;
}

}  // namespace

RecordPool::RecordPool(
    const CliContext& tool,
    Remote& remote,
    const ImportOptions& options,
    const ImportSetup& setup,
    BatchSender& sender,
    const std::filesystem::path& folder
)
    : tool_(tool),
      setup_(setup),
      sender_(sender),
      records_in_batch_(records_in_batch(options, min_people(setup))),
      partitions_(folder, setup.methodology->utc_offset_minutes, min_people(setup)),
      rules_(anonymity_rules(setup)),
      is_correction_(!options.corrects.empty()),
      waiting_(queue_header(setup)) {
    if (setup.header.provider.empty()) {
        return;
    }
    queue_folder_.emplace(waiting_folder(options), setup);
    sent_.emplace(queue_folder_->folder() / "sent", remote, setup.methodology->utc_offset_minutes);
    for (QueuedRecord& waiting : queue_folder_->read()) {
        const auto record = ledger::read_wire_record(waiting.record);
        if (!record) {
            fail(
                "{} is damaged, or a later release has written it", queue_folder_->folder().string()
            );
        }
        unchecked_.insert(record->account);
        earlier_[key_of(*record)] = std::move(waiting);
    }
    had_queued_ = !earlier_.empty();
}

bool RecordPool::drop_queued(const std::filesystem::path& list) {
    const std::string place = std::filesystem::absolute(list).string();
    return 0 < std::erase_if(earlier_, [&](const auto& each) {
               const auto& [event, waiting] = each;
               if (waiting.list == place && waiting.again == 1) {
                   taken_back_.insert(event);
               }
               return waiting.list == place;
           });
}

TimeS RecordPool::oldest_start() const {
    return start_of_day(
        rules_.today - rules_.report_within_days + 1, setup_.methodology->utc_offset_minutes
    );
}

TimeS RecordPool::year_start() const {
    const Day first =
        day_from_civil({.year = civil_from_day(rules_.today).year, .month = 1, .day = 1});
    return start_of_day(first, setup_.methodology->utc_offset_minutes);
}

void RecordPool::add_queued(RenamedEvents& events) const {
    for (const auto& [event, waiting] : earlier_) {
        events.load_queued(*ledger::read_wire_record(waiting.record), waiting.file);
    }
}

void RecordPool::take(const ImportedRecord& imported, bool again) {
    const EventKey event = key_of(imported.record);
    unchecked_.erase(imported.record.account);
    again = again || taken_back_.contains(event);
    if (const auto found = earlier_.find(event); found != earlier_.end()) {
        if (found->second.again != 0 && !again) {
            return;  // an old row of what was corrected since
        }
        earlier_.erase(found);
    }
    add({imported, again});
}

void RecordPool::add(PooledRecord pooled) {
    const ledger::Record& record = pooled.imported.record;
    if (!has_threshold()) {
        pooled.end = ledger::counted_day(*setup_.methodology, record.start, record.end);
    }
    partitions_.add(pooled);
}

// The rows of the records that queued ones replace, from rules 4 on.
RecordPool::OldRows RecordPool::replaced_rows() const {
    OldRows rows;
    std::set<std::string> lists;
    for (const auto& [event, waiting] : earlier_) {
        for (const ReplacedRecord& old : waiting.replaces) {
            rows.try_emplace({old.batch, old.record});
            lists.insert(old.list);
        }
    }
    for (const std::string& list : has_threshold() ? std::set<std::string>() : lists) {
        read_intact_rows(list, [&](const ListedRow& row) {
            if (const auto wanted = rows.find({row.batch, row.record}); wanted != rows.end()) {
                wanted->second = row;
            }
        });
    }
    return rows;
}

// The old record may have been erased while its replacement waited, or its batch closed. From
// rules 4 on, one with the same event or interval is replaced atomically.
bool RecordPool::can_replace(
    const QueuedRecord& waiting, const OldRows& rows, ImportedRecord& imported
) {
    const ledger::Record& record = imported.record;
    for (const ReplacedRecord& old : waiting.replaces) {
        Revocations& ledger = sender_.revocations();
        if (ledger.standing_of(old.batch) == Standing::closed ||
            ledger.is_erased(old.batch, old.record)) {
            return false;
        }
        const std::optional<ListedRow>& row = rows.at({old.batch, old.record});
        if (row && row->tag == record.tag && ledger.standing_of(old.batch) == Standing::open &&
            (!setup_.methodology->by_interval ||
             span_of(*row) == std::pair(record.start, record.end)) &&
            ledger.is_replaceable(old.batch, old.record)) {
            imported.corrects = old.batch;
            imported.earlier_tags.clear();
        } else {
            ledger.postpone(key_of(record), old);
        }
    }
    return true;
}

// The ledger refuses a whole batch for one unknown account. Those in lists of sent rows exist.
std::set<UserId> RecordPool::missing_accounts() {
    std::set<std::string> lists;
    for (const auto& [event, waiting] : earlier_) {
        if (lists.insert(waiting.list).second) {
            read_intact_rows(waiting.list, [&](const ListedRow& row) {
                unchecked_.erase(UserId::from_hex(row.account).value_or(UserId{}));
            });
        }
    }
    std::erase_if(unchecked_, [&](const UserId& account) {
        return earlier_.empty() || !sender_.lacks_account(account);
    });
    return std::move(unchecked_);
}

void RecordPool::reject(
    RejectsFile& rejects, const ImportedRecord& imported, const RejectedRow& why
) {
    const RowLocation& row = imported.row;
    rejects.add(sender_.sources()[row.file].file, {row.line, why.reason, why.detail});
    sender_.report().count_reject(why.reason);
    if (on_reject_) {
        on_reject_(imported, why);
    }
}

// What is queued and is not in the files of this import.
void RecordPool::load_queued(RejectsFile& rejects) {
    const std::set<UserId> missing = missing_accounts();
    const OldRows old_rows = replaced_rows();
    RecordMaker maker(setup_.rules);
    for (auto& [event, waiting] : earlier_) {
        PooledRecord pooled;
        pooled.again = waiting.again != 0;
        ImportedRecord& imported = pooled.imported;
        imported.row = {sender_.add_source({waiting.file, waiting.list}), waiting.line};
        imported.record = *ledger::read_wire_record(waiting.record);
        imported.earlier_tags = waiting.earlier_tags;
        if (const auto refused = maker.evaluate(imported)) {
            reject(rejects, imported, *refused);
        } else if (!can_replace(waiting, old_rows, imported)) {
            dropped_.push_back(std::move(waiting));
        } else if (!missing.contains(imported.record.account)) {
            add(pooled);
            taken_.push_back(std::move(waiting));
        } else if (rules_.is_late(local_day(imported.record.start, waiting_.utc_offset_minutes))) {
            reject(rejects, imported, {0, "account_unknown", tr("the card has no account")});
        } else {
            ++without_account_;
            imported.corrects ? waiting_.records.push_back(waiting) : enqueue(pooled);
        }
    }
    sender_.report().others().waited = earlier_.size() - dropped_.size();
    earlier_.clear();
}

void RecordPool::plan(RejectsFile& rejects, OnReject on_reject, const OnKnown& on_known) {
    on_reject_ = std::move(on_reject);
    load_queued(rejects);
    partitions_.finish([&](Day day, PooledRecord& pooled) {
        if (!sent_) {
            return false;
        }
        const EventKey event = key_of(pooled.imported.record);
        if (pooled.imported.corrects || !sender_.revocations().replaced_by(event).empty()) {
            pooled.again = true;
            return false;
        }
        // Only a correction brings back what a correction has removed.
        const bool is_old_row = !is_correction_ && !pooled.again && sent_->is_outdated(day, event);
        pooled.again = pooled.again || sent_->was_revoked(day, event);
        outdated_ += is_old_row ? 1U : 0U;
        const bool is_known = is_old_row || sent_->has(day, event);
        if (is_known && on_known) {
            on_known(pooled.imported);
        }
        return is_known;
    });
    plan_ = has_threshold() ? plan_batches(partitions_.partitions(), rules_)
                            : plan_by_month(partitions_.partitions(), rules_, records_in_batch_);
    for (const PartitionGroup& group : plan_.others) {
        triage(group, rejects);
    }
    hold_back();
    on_reject_ = {};
    sender_.report().count_known(partitions_.known());
    sender_.report().count_repeated(partitions_.repeated());
    sender_.report().count_waiting(waiting(), has_threshold());
}

// Queues the records of a group that is not sent, or rejects those whose last day is over.
void RecordPool::triage(const PartitionGroup& group, RejectsFile& rejects) {
    const bool is_k_anonymous = !has_threshold() || rules_.is_k_anonymous(group.people);
    for (const std::size_t i : group.partitions) {
        const Partition& partition = partitions_.partitions()[i];
        const bool is_too_old = is_k_anonymous || rules_.is_lost(partition.day);
        const RejectedRow rejected{
            .line = 0,
            .reason = is_too_old ? "period_too_old" : "crowd_too_small",
            .detail = is_too_old ? late_row(*setup_.methodology, 0).detail
                      : group.people.size() < rules_.min
                          ? tr("{} people until the last day, and a batch needs {}",
                               group.people.size(),
                               rules_.min)
                          : tr("one person has more than half of the batch"),
        };
        partitions_.read({i, 0, partition.records}, [&](const PooledRecord& pooled) {
            if (!rules_.is_late(partition.day)) {
                enqueue(pooled);
                return;
            }
            reject(rejects, pooled.imported, rejected);
            late_ += is_too_old ? 1 : 0;
        });
    }
}

// Queues the records of people whose share of their batch was too large.
void RecordPool::hold_back() {
    for (auto at = plan_.held_back.begin(); at != plan_.held_back.end();) {
        const std::size_t partition = at->first;
        partitions_.read(
            {partition, 0, partitions_.partitions()[partition].records},
            [&](const PooledRecord& pooled) {
                if (plan_.held_back.contains({partition, pooled.imported.record.account})) {
                    enqueue(pooled);
                }
            }
        );
        at = std::find_if(at, plan_.held_back.end(), [&](const auto& each) {
            return each.first != partition;
        });
    }
}

void RecordPool::enqueue(const PooledRecord& pooled) {
    const RowSource& source = sender_.sources()[pooled.imported.row.file];
    const auto replaces = sender_.revocations().replaced_by(key_of(pooled.imported.record));
    waiting_.records.push_back({
        .record = ledger::to_wire(pooled.imported.record),
        .micrograms = pooled.weight(),
        .again = static_cast<std::uint8_t>(
            !replaces.empty() ? 2
            : pooled.again    ? 1
                              : 0
        ),
        .earlier_tags = pooled.imported.earlier_tags,
        .file = source.file,
        .line = pooled.imported.row.line,
        .list = source.list.string(),
        .replaces = replaces,
    });
}

void RecordPool::warn(ImportWarnings& warnings) const {
    if (outdated_ > 0) {
        warnings.add(
            "{} rows do not count, because a correction has removed or changed them. To restore "
            "them, import them with --corrects",
            outdated_
        );
    }
    for (const QueuedRecord& each : waiting_.records) {
        constexpr std::array reasons{"waiting", "waiting_again", "replacement_waiting"};
        warnings.name_row(each.file, each.line, reasons.at(each.again % reasons.size()));
    }
    if (without_account_ > 0) {
        warnings.add(
            "{} waiting records are held back, because their cards have no account. "
            "--open-accounts opens these accounts",
            without_account_
        );
    }
    if (const auto count = std::ranges::count(waiting_.records, 1, &QueuedRecord::again);
        count > 0 && has_threshold()) {
        warnings.add(
            "{} revoked records earn nothing until they are sent again, in a batch with {} other "
            "people of the same year. Their rows are in warnings.csv",
            count,
            rules_.min
        );
    }
    if (const auto count = std::ranges::count(waiting_.records, 2, &QueuedRecord::again);
        count > 0 && has_threshold()) {
        warnings.add(
            "{} corrected records wait for a batch with {} people of the same year. The old "
            "records count until then, and stay if there is no such batch in time",
            count,
            rules_.min
        );
    }
    for (const QueuedRecord& each : dropped_) {
        warnings.name_row(each.file, each.line, "replacement_dropped");
    }
    if (!dropped_.empty()) {
        warnings.add(
            "{} corrected records are dropped, because the old ones were erased or cannot be "
            "corrected any more",
            dropped_.size()
        );
    }
}

struct RecordPool::BuiltPart {
    std::vector<PooledRecord> to_queue;
    std::vector<PooledRecord> records;  // of the draft; none if the whole part is queued
    BatchDraft draft;
    std::optional<PreparedBatch> prepared;
};

void RecordPool::send() {
    // A run that is killed between here and the end loses nothing. What it has sent by then is
    // known to the next one.
    std::vector<QueuedRecord> all = waiting_.records;
    std::ranges::move(taken_, std::back_inserter(all));
    queue_folder_->write(std::move(all));
    run_pipeline<BuiltPart>(
        std::bind_front(&RecordPool::build_parts, this),
        std::bind_front(&RecordPool::send_part, this)
    );
    queue_folder_->write(waiting_.records);
    sender_.report().count_waiting(waiting(), has_threshold());
}

void RecordPool::build_parts(const std::function<void(BuiltPart)>& emit) {
    for (const PartitionGroup& group : plan_.batches) {
        const auto parts = split_group(group, partitions_.partitions(), records_in_batch_);
        // With a range of accounts per batch, a person gets one allocation instead of one per ride,
        // and nodes read adjacent rows. A batch's counts are public, so each range needs k people.
        // Under a threshold, one person's share of it could also be too large.
        if (parts.size() > 1 && !has_threshold()) {
            const std::uint64_t k = setup_.genesis.value_or(ledger::Genesis{}).k_anonymity;
            for (const std::size_t i : group.partitions) {
                const std::uint64_t slice = partitions_.partitions()[i].records / parts.size();
                partitions_.sort_by_account(i, slice / std::max<std::uint64_t>(k, 1));
            }
        }
        for (const auto& part : parts) {
            for (BuiltPart& built : build_by_terms(group, part)) {
                emit(std::move(built));
            }
        }
    }
}

std::vector<RecordPool::BuiltPart> RecordPool::build_by_terms(
    const PartitionGroup& group, const std::vector<Slice>& part
) {
    std::map<TimeMs, std::vector<PooledRecord>> by_start;
    for (const Slice& slice : part) {
        partitions_.read(slice, [&](PooledRecord pooled) {
            const ledger::Record& record = pooled.imported.record;
            if (!plan_.held_back.contains({slice.partition, record.account})) {
                const ledger::Programme* const terms = setup_.terms_at(record.end);
                by_start[terms != nullptr ? terms->earns_from : 0].push_back(std::move(pooled));
            }
        });
    }
    std::vector<BuiltPart> built;
    built.reserve(by_start.size());
    for (auto& [start, records] : by_start) {
        built.push_back(build_part(group, std::move(records)));
    }
    return built;
}

RecordPool::BuiltPart RecordPool::build_part(
    const PartitionGroup& group, std::vector<PooledRecord> of_part
) {
    BuiltPart built;
    built.records = std::move(of_part);
    std::vector<PooledRecord>& records = built.records;
    People people;
    People with_old;  // the ledger also counts what it had before when it takes a batch
    for (const PooledRecord& pooled : records) {
        if (has_threshold()) {
            const UserId& account = pooled.imported.record.account;
            people[account] += pooled.weight();
            with_old[account] += pooled.imported.required ? pooled.imported.micrograms : 0;
        }
    }
    // Only possible if few people have very many records.
    if (has_threshold() && !rules_.is_k_anonymous(people)) {
        built.to_queue.swap(records);
        return built;
    }
    if (has_threshold() && !rules_.is_k_anonymous(with_old)) {
        const auto old = std::ranges::partition(records, std::not_fn(&PooledRecord::again));
        built.to_queue.assign(old.begin(), old.end());
        records.erase(old.begin(), old.end());
    }
    std::ranges::sort(records, {}, [](const PooledRecord& pooled) {
        return std::pair(pooled.imported.record.start, pooled.imported.record.tag);
    });
    Batcher batcher(records.size() + 1);
    for (const PooledRecord& pooled : records) {
        batcher.add(pooled.imported);
    }
    BatchDraft& draft = built.draft;
    draft = std::move(batcher.finish().front());
    draft.region = group.region;
    // The ledger takes old days with newer ones, and not every part has a record of the last day.
    const Partition& last = partitions_.partitions()[group.partitions.back()];
    draft.reaches =
        start_of_day(std::max(last.day, last.end), setup_.methodology->utc_offset_minutes);
    built.prepared = sender_.prepare(draft);
    return built;
}

void RecordPool::send_part(BuiltPart& part) {
    std::ranges::for_each(part.to_queue, [&](const PooledRecord& pooled) { enqueue(pooled); });
    if (part.records.empty()) {
        return;
    }
    switch (sender_.send(part.draft, std::move(part.prepared))) {
        case BatchOutcome::applied:
            sent_->add(sender_.last_batch(), part.draft.imported);
            break;
        case BatchOutcome::known:
            break;
        case BatchOutcome::is_below_threshold:
            tool_.log_info(tr(
                "  the ledger counts too few people in it: others have probably reported some of "
                "them. {} records go on waiting",
                part.records.size()
            ));
            for (PooledRecord& pooled : part.records) {
                pooled.again = true;
                enqueue(pooled);
            }
    }
}

PartitionedRecords::PartitionedRecords(
    const std::filesystem::path& folder, int utc_offset_minutes, std::uint64_t min
)
    : utc_offset_minutes_(utc_offset_minutes),
      min_(min),
      sort_(folder),
      file_(folder) {}

void PartitionedRecords::add(const PooledRecord& pooled) {
    const ImportedRecord& imported = pooled.imported;
    const ledger::Record& record = imported.record;
    sort_.add(encode(StoredRecord{
        .day = static_cast<std::uint32_t>(local_day(record.start, utc_offset_minutes_)),
        .region = letters_of(record.region),
        .corrects = imported.corrects.value_or(CommandId{}),
        .end_day = static_cast<std::uint32_t>(pooled.end),
        .tag = record.tag,
        .start = record.start,
        .end = record.end,
        .account = record.account,
        .record = ledger::to_wire(record),
        .file = imported.row.file,
        .line = imported.row.line,
        .micrograms = imported.micrograms,
        .required = imported.required ? std::uint8_t{1} : std::uint8_t{0},
        .again = pooled.again ? std::uint8_t{1} : std::uint8_t{0},
        .earlier_tags = imported.earlier_tags,
    }));
}

void PartitionedRecords::finish(const std::function<bool(Day, PooledRecord&)>& is_known) {
    std::optional<EventKey> before;
    Day day_before = 0;
    sort_.finish([&](ByteView text) {
        PooledRecord pooled = read_stored(text);
        const bool again = pooled.again;
        const Day day = read_u32(text);
        const EventKey event = key_of(pooled.imported.record);
        if (before == event && day == day_before) {
            ++repeated_;
            return;
        }
        before = event;
        day_before = day;
        if (is_known(day, pooled)) {
            ++known_;
        } else if (pooled.again == again) {
            put(day, pooled, text);
        } else {
            put(day, pooled, marked_again(text));
        }
    });
    finish_partition();
}

void PartitionedRecords::put(Day day, const PooledRecord& pooled, ByteView text) {
    const ledger::Record& record = pooled.imported.record;
    if (partitions_.empty() || partitions_.back().day != day ||
        partitions_.back().region != record.region || partitions_.back().end != pooled.end ||
        partitions_.back().corrects != pooled.imported.corrects) {
        finish_partition();
        partitions_.push_back({record.region, day, 0, {}, pooled.end, pooled.imported.corrects});
        first_.push_back(count_);
    }
    Partition& partition = partitions_.back();
    if (const Amount weight = pooled.weight();
        min_ > 1 && weight != 0 && partition.records < records_reviewed) {
        partition.people[record.account] += weight;
    }
    ++partition.records;
    append(text);
}

void PartitionedRecords::append(ByteView text) {
    if (count_ % index_interval == 0) {
        offsets_.push_back(file_.size());
    }
    append_text(file_, text);
    ++count_;
}

void PartitionedRecords::finish_partition() {
    if (!partitions_.empty()) {
        People& people = partitions_.back().people;
        people = minimal_anonymity_set(people, 2 * min_);
    }
}

void PartitionedRecords::read(const Slice& slice, const std::function<void(PooledRecord)>& take) {
    read_texts(slice, [&](ByteView text) { take(read_stored(text)); });
}

void PartitionedRecords::sort_by_account(std::size_t partition, std::uint64_t records_max) {
    StoredRecord stored;
    read_texts({partition, 0, partitions_[partition].records}, [&](ByteView text) {
        [[maybe_unused]] const bool is_whole = decode(text, stored);  // read() reports damage
        sort_.add(Bytes(stored.account.view()).append(text));
    });
    const std::uint64_t first = count_;
    Bytes account;
    std::uint64_t run = 0;
    std::uint64_t longest = 0;
    sort_.finish([&](ByteView text) {
        run = text.starts_with(account) ? run + 1 : 1;
        longest = std::max(longest, run);
        account = text.substr(0, UserId::length);
        append(text.substr(UserId::length));
    });
    if (longest <= records_max) {
        first_[partition] = first;
    }
}

void PartitionedRecords::read_texts(const Slice& slice, const std::function<void(ByteView)>& take) {
    if (slice.begin == slice.end) {
        return;
    }
    const std::uint64_t first = first_[slice.partition] + slice.begin;
    TempFileReader reader(file_, offsets_[first / index_interval], file_.size());
    ByteView text;
    for (std::uint64_t i = first % index_interval; i > 0; --i) {
        reader.next(text);
    }
    for (std::uint64_t i = slice.begin; i < slice.end && reader.next(text); ++i) {
        take(text);
    }
}

}  // namespace tanji::tools
