#include "tools/cmd/tanji/import/batch_sender.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/log/command.h"
#include "ledger/log/merkle.h"
#include "tools/cmd/tanji/activities/row_list.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/compose.h"

#include <algorithm>
#include <fstream>
#include <map>
#include <span>
#include <utility>

#include <fmt/ranges.h>

namespace tanji::tools {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view command_expired = "command_expired";

// Records with their earlier tags, in the order of the file, each tag once.
using Candidates = std::span<const EarlierRecord* const>;

// A draft like this one, with other records.
BatchDraft redraft(const BatchDraft& draft, std::vector<ImportedRecord> records) {
    BatchDraft made = draft_of(std::move(records));
    made.region = draft.region;
    made.reaches = draft.reaches;
    return made;
}

// Says how many of these tags the ledger has.
using Ask = std::function<std::uint64_t(Candidates)>;

// Adds the tags that the ledger has. What was imported together lies together, so that a few
// dry runs are enough.
void find_known(Candidates candidates, const Ask& ask, std::set<Tag>& known) {
    if (candidates.empty()) {
        return;
    }
    const std::uint64_t conflicts = ask(candidates);
    if (conflicts == candidates.size()) {
        for (const EarlierRecord* candidate : candidates) {
            known.insert(candidate->imported.record.tag);
        }
    } else if (conflicts != 0 && candidates.size() > 1) {
        const std::size_t half = candidates.size() / 2;
        find_known(candidates.first(half), ask, known);
        find_known(candidates.subspan(half), ask, known);
    }
}

// Tells batches apart, although the same records get other salts each time.
Hash root_of_content(std::vector<ledger::Record> records) {
    std::ranges::for_each(records, [](ledger::Record& record) { record.salt = {}; });
    return ledger::records_root(records);
}

// The request that an interrupted run prepared or sent, if it was for the same batch.
std::optional<OutboxEntry> interrupted_entry(const BatchDraft& draft, const fs::path& stem) {
    std::error_code error;
    if (fs::exists(stem.string() + ".outcome.json", error)) {
        return std::nullopt;
    }
    const auto bytes = try_read_file(stem.string() + ".container");
    const auto signature = try_read_file(stem.string() + ".signature", 8'192);
    if (!bytes || !signature) {
        return std::nullopt;
    }
    const auto container = ledger::read_container(*bytes);
    if (!container) {
        return std::nullopt;
    }
    const auto command = ledger::read_command(container->payload);
    if (!command || root_of_content(container->records) != root_of_content(draft.records)) {
        return std::nullopt;
    }
    return OutboxEntry{
        command->id, "/v1/activities", std::string(ledger::batch_media_type), *signature, *bytes
    };
}

}  // namespace

BatchSender::BatchSender(
    CliContext& tool,
    Remote& remote,
    const ImportOptions& options,
    const ImportSetup& setup,
    fs::path folder,
    const fs::path& list
)
    : tool_(tool),
      remote_(remote),
      preparing_remote_(tool, remote),
      options_(options),
      setup_(setup),
      folder_(std::move(folder)),
      report_(tool),
      facts_(setup.facts.value_or(LedgerInfo{})),
      revocations_(tool, remote, setup.facts, !options.corrects.empty()),
      closed_(facts_) {
    for (const fs::path file : options.files) {
        const fs::path place = options.home.empty() ? file : options.home / file.filename();
        // Queued records remember both.
        sources_.push_back({fs::absolute(place).string(), fs::absolute(list)});
    }
    if (setup_.operator_key) {
        accounts_.emplace(tool_, *setup_.facts);
    }
}

std::uint32_t BatchSender::add_source(const RowSource& source) {
    const auto found = std::ranges::find(sources_, source);
    const auto place = static_cast<std::uint32_t>(found - sources_.begin());
    if (found == sources_.end()) {
        sources_.push_back(source);
    }
    return place;
}

// A file can give other batches each time, so each is named by its content.
fs::path BatchSender::batch_stem(const BatchDraft& draft) const {
    return folder_ / ("batch-" + root_of_content(draft.records).hex().substr(0, 16));
}

Delivered BatchSender::try_out(const BatchDraft& draft) {
    return deliver(tool_, remote_, sign_batch(assemble(draft)), {.dry_run = true});
}

PreparedBatch BatchSender::prepare(const BatchDraft& draft) {
    PreparedBatch prepared{.stem = batch_stem(draft), .batch = assemble(draft)};
    // In these cases, what send() does first can change whether the ledger takes the batch.
    const bool must_wait = accounts_ || draft.corrects();
    if (ledger_has_closings(preparing_remote_) && !must_wait) {
        // After a failure, send() asks again and reports it.
        if (const auto told =
                try_call([&] { return is_clear(preparing_remote_, draft, prepared.batch); })) {
            prepared.is_clear = *told;
        }
    }
    return prepared;
}

bool BatchSender::ledger_has_closings(Remote& remote) {
    if (!ledger_has_closings_) {
        constexpr TreeSize searched_max = 10'000;  // the leaves in ten pages of events
        ledger_has_closings_ = facts_.size > searched_max || may_have_closed_accounts(remote);
    }
    return *ledger_has_closings_;
}

// Whether a dry run shows that the ledger takes the batch, and that none of its accounts is closed.
// A conflict could hide such an account.
bool BatchSender::is_clear(Remote& remote, const BatchDraft& draft, const UnsignedBatch& batch)
    const {
    const Delivered tried = deliver(tool_, remote, sign_batch(batch), {.dry_run = true});
    const auto ineligible = std::ranges::count(draft.imported, false, &ImportedRecord::required);
    return tried.applied() && outcomes_in(tried, "conflict") == 0 &&
           std::cmp_equal(outcomes_in(tried, "ineligible"), ineligible);
}

// False if the ledger would refuse the batch.
bool BatchSender::skip_closed(BatchDraft& draft, const PreparedBatch& prepared) {
    if (!ledger_has_closings(remote_)) {
        return true;
    }
    const auto is_of_closed = [&](const ImportedRecord& each) {
        return closed_.has(each.record.account);
    };
    if (std::ranges::none_of(draft.imported, is_of_closed) &&
        (prepared.is_clear ? *prepared.is_clear : is_clear(remote_, draft, prepared.batch))) {
        return true;
    }
    const bool is_taken = closed_.search(draft.imported, [&](const auto& records) {
        const Delivered tried = try_out(redraft(draft, records));
        return tried.applied() ? std::optional(outcomes_in(tried, "ineligible")) : std::nullopt;
    });
    const auto closed = std::erase_if(draft.imported, is_of_closed);
    if (closed > 0) {
        report_.others().skipped += closed;
        tool_.log_info(tr("{} rows are skipped, because their accounts are closed", closed));
        draft = redraft(draft, draft.imported);
    }
    return is_taken;
}

void BatchSender::open_accounts(const BatchDraft& draft) {
    if (accounts_) {
        std::set<UserId> accounts;
        for (const ledger::Record& record : draft.records) {
            accounts.insert(record.account);
        }
        report_.count_accounts(
            accounts_->open(remote_, accounts, *setup_.operator_key, setup_.rules.account_salt)
        );
    }
}

bool BatchSender::lacks_account(const UserId& account) {
    if (options_.open_accounts) {
        return false;
    }
    const auto asked =
        sign(compose("account.open", facts_, user_body(account, {}, sha256(""))), {});
    return deliver(tool_, remote_, pack(asked), {.dry_run = true}).code != "account_exists";
}

// Records that the ledger had before stay with the batch that brought them.
void BatchSender::list_rows(const BatchDraft& draft, const Delivered& delivered) const {
    if (delivered.code == "activity_conflict") {
        std::ranges::for_each(draft.imported, on_conflict_);
    }
    if (!delivered.applied()) {
        return;
    }
    const std::set<std::uint32_t> before = conflicting_records(delivered);
    std::map<fs::path, std::vector<ListedRow>> lists;
    std::vector<ListedRow> rows;
    rows.reserve(draft.records.size());
    for (std::uint32_t i = 0; i < draft.records.size(); ++i) {
        const ledger::Record& record = draft.records[i];
        const RowSource& source = sources_[draft.imported[i].row.file];
        if (before.contains(i)) {
            on_conflict_(draft.imported[i]);
        } else {
            rows.push_back({
                .file = source.file,
                .line = draft.imported[i].row.line,
                .batch = delivered.id,
                .record = i,
                .leaf = number_of(delivered.outcome, "leaf_index"),
                .tag = record.tag,
                .account = record.account.hex(),
                .content = content_of(record),
            });
            if (sources_.size() > 1) {
                lists[source.list].push_back(rows.back());
            }
        }
    }
    if (sources_.size() == 1) {
        append_rows(sources_.front().list, delivered.id, rows);
    }
    bool is_scattered = lists.size() > 1;
    for (const auto& [list, listed] : lists) {
        if (std::error_code error; fs::exists(list, error)) {
            append_rows(list, delivered.id, listed);
        } else {
            is_scattered = true;  // the folder of a queued record has been removed since
        }
    }
    // A correction wants the list of its file, and `tanji show record` one list for each batch.
    if (is_scattered) {
        make_folder(folder_ / "joined");
        append_rows(folder_ / "joined", delivered.id, rows);
    }
}

std::optional<CommandId> BatchSender::send(BatchDraft& draft, PreparedBatch prepared) {
    open_accounts(draft);
    const bool is_in_doubt = !skip_closed(draft, prepared);
    if (draft.records.empty()) {
        return std::nullopt;
    }
    bool replaces = false;
    for (const ImportedRecord& each : draft.imported) {
        if (const auto old = revocations_.replaced_by(key_of(each.record)); !old.empty()) {
            draft.follows = old.front().batch;
            replaces = true;
            break;
        }
    }
    if (replaces || is_in_doubt) {
        const Delivered tried = try_out(draft);
        if (!tried.applied() && tried.code != "activity_conflict") {
            settle(tried);
        }
        revocations_.revoke_replaced(draft.imported);
    }
    // A batch that the ledger refuses for another reason is refused when it is sent.
    restore_earlier_tags(draft, [&](const BatchDraft& asked) {
        return conflicts_in(try_out(asked), asked.records.size());
    });
    // Closed accounts, replaced records and earlier tags change the draft.
    if (prepared.batch.records.size() != draft.records.size() || replaces ||
        !draft.earlier.empty()) {
        prepared = PreparedBatch{.stem = batch_stem(draft), .batch = assemble(draft)};
    }
    const fs::path& stem = prepared.stem;
    const auto interrupted = interrupted_entry(draft, stem);
    const OutboxEntry outbox_entry =
        interrupted ? *interrupted : make_outbox_entry(prepared.batch, stem);
    report_.expect(draft);
    const Delivery delivery{.until = options_.until};
    Delivered delivered = deliver(tool_, remote_, outbox_entry, delivery);
    if (interrupted && delivered.code == command_expired) {  // it never reached the ledger
        delivered = deliver(tool_, remote_, make_outbox_entry(prepared.batch, stem), delivery);
    }
    // The outcome comes last: without it, a run after this one sends and lists the batch again.
    list_rows(draft, delivered);
    write_file(stem.string() + ".outcome.json", to_canonical_text(delivered.reply));
    settle(delivered);
    return delivered.applied() ? std::optional(delivered.id) : std::nullopt;
}

void BatchSender::settle(const Delivered& delivered) {
    try {
        report_.settle(delivered);
    } catch (const CliError& error) {
        if (!accounts_ &&
            (error.code == "account_unknown" || delivered.reason == "account_unknown")) {
            fail(
                error.cause,
                tr("{}; --open-accounts opens those that are missing, and --only-cards skips their "
                   "rows",
                   error.translatable()),
                error.code
            );
        }
        throw;
    }
}

UnsignedBatch BatchSender::assemble(BatchDraft draft) const {
    draw_salts(draft.records);
    ledger::BatchHeader header = header_of(draft, setup_.rules, setup_.header);
    return {std::move(header), std::move(draft.records)};
}

OutboxEntry BatchSender::sign_batch(const UnsignedBatch& batch) const {
    const ledger::BatchHeader& header = batch.header;
    JsonWriter body;
    ledger::write(body, header);
    std::string payload =
        compose("activity.submit", *setup_.facts, body.text(), command_life_ms, header.version());
    const ledger::Envelope envelope = sign(std::move(payload), std::span(&*setup_.key, 1));
    return {
        ledger::read_command(envelope.payload)->id,
        "/v1/activities",
        std::string(ledger::batch_media_type),
        ledger::to_signature_header(envelope.signatures),
        ledger::to_container(envelope.payload, batch.records),
    };
}

// A new request, which is saved before it is sent.
OutboxEntry BatchSender::make_outbox_entry(const UnsignedBatch& batch, const fs::path& stem) const {
    OutboxEntry outbox_entry = sign_batch(batch);
    std::error_code error;
    fs::remove(stem.string() + ".outcome.json", error);
    write_file(stem.string() + ".container", outbox_entry.body);
    write_file(stem.string() + ".signature", outbox_entry.signature);
    return outbox_entry;
}

void restore_earlier_tags(BatchDraft& draft, const CountConflicts& count_conflicts) {
    // All intervals of a meter have one tag, and the ledger may have any of them.
    std::set<std::pair<Tag, TimeS>> asked;
    std::vector<const EarlierRecord*> candidates;
    for (const EarlierRecord& earlier : draft.earlier) {
        const ledger::Record& record = earlier.imported.record;
        const bool is_interval = record.source == ledger::Source::interval;
        if (asked.emplace(record.tag, is_interval ? record.start : 0).second) {
            candidates.push_back(&earlier);
        }
    }
    const auto ask = [&](Candidates some) {
        std::vector<ImportedRecord> records;
        std::ranges::transform(some, std::back_inserter(records), &EarlierRecord::imported);
        return count_conflicts(redraft(draft, std::move(records)));
    };
    // A record can have several earlier tags, and a batch must not get too long with them.
    std::set<Tag> known;
    for (Candidates left = candidates; !left.empty();) {
        const std::size_t count = std::min(left.size(), draft.records.size());
        find_known(left.first(count), ask, known);
        left = left.subspan(count);
    }
    for (const EarlierRecord& earlier : draft.earlier) {
        if (known.contains(earlier.imported.record.tag)) {
            draft.records[earlier.index] = earlier.imported.record;
        }
    }
}

}  // namespace tanji::tools
