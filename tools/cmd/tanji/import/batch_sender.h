// Signs the batches of an import and submits them. Each signed request is saved to an outbox before
// it is sent, so an interrupted import resends the same bytes and the retry is idempotent. Dry runs
// come first where they are needed: to find closed accounts and earlier deduplication tags, and to
// check a batch before the records that it replaces are revoked.

#pragma once

#include "tools/cmd/tanji/accounts/accounts.h"
#include "tools/cmd/tanji/command/delivery.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/tanji/import/report.h"
#include "tools/cmd/tanji/import/revocations.h"
#include "tools/cmd/tanji/import/setup.h"
#include "tools/lib/client/remote.h"
#include "tools/lib/rides/closed_accounts.h"
#include "tools/lib/rides/record_maker.h"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

// A file with rows, and the folder of the list that leads back to them.
struct RowSource {
    std::string file;
    std::filesystem::path list;

    bool operator==(const RowSource&) const = default;
};

// A batch with its salts and its header.
struct UnsignedBatch {
    ledger::BatchHeader header;
    std::vector<ledger::Record> records;
};

// What can be found out about a draft while the batch before it is sent. It holds no signature, so
// it does not expire.
struct PreparedBatch {
    std::filesystem::path stem;  // of its files
    UnsignedBatch batch;
    std::optional<bool> is_clear = {};  // of closed accounts; nothing if no dry run has told
};

// The records get random salts when they are signed.
class BatchSender {
public:
    // Keeps its files in `folder`. `files` are those of the import. REQUIRES: the references
    // outlive it, and the setup has a ledger unless this is a dry run.
    BatchSender(
        CliContext& tool,
        Remote& remote,
        const ImportOptions& options,
        const ImportSetup& setup,
        std::filesystem::path folder,
        const std::filesystem::path& list
    );

    // Sends a full batch and reports what it gave. Returns its id, or nothing if each of its
    // records was counted before. Removes the records of closed accounts from the draft. Revokes
    // what the batch replaces, once a dry run shows that the ledger takes it.
    std::optional<CommandId> send(BatchDraft& draft, PreparedBatch prepared);
    // It has its own connection, so one other thread may call it during send(). REQUIRES: its first
    // call returns before the first send().
    PreparedBatch prepare(const BatchDraft& draft);

    // send() calls this for each record whose event the ledger has from another batch.
    void on_conflict(std::function<void(const ImportedRecord&)> take) {
        on_conflict_ = std::move(take);
    }

    ImportReport& report() { return report_; }
    Revocations& revocations() { return revocations_; }
    // As far as earlier imports have found out.
    bool is_closed(const UserId& account) const { return closed_.has(account); }
    // Whether the account does not exist, and this import will not open it.
    bool lacks_account(const UserId& account);

    // The sources of rows. The first ones are the files of the import, in their order.
    const std::vector<RowSource>& sources() const { return sources_; }
    // Returns its number for RowLocation::file.
    std::uint32_t add_source(const RowSource& source);

private:
    Delivered try_out(const BatchDraft& draft);
    bool ledger_has_closings(Remote& remote);
    bool is_clear(Remote& remote, const BatchDraft& draft, const UnsignedBatch& batch) const;
    bool skip_closed(BatchDraft& draft, const PreparedBatch& prepared);
    void settle(const Delivered& delivered);
    void open_accounts(const BatchDraft& draft);
    void list_rows(const BatchDraft& draft, const Delivered& delivered) const;
    OutboxEntry make_outbox_entry(const UnsignedBatch& batch, const std::filesystem::path& stem)
        const;
    UnsignedBatch assemble(BatchDraft draft) const;
    OutboxEntry sign_batch(const UnsignedBatch& batch) const;
    std::filesystem::path batch_stem(const BatchDraft& draft) const;

    CliContext& tool_;
    Remote& remote_;
    Remote preparing_remote_;
    const ImportOptions& options_;
    const ImportSetup& setup_;
    std::filesystem::path folder_;
    std::vector<RowSource> sources_;
    ImportReport report_;
    LedgerInfo facts_;
    Revocations revocations_;
    ClosedAccounts closed_;
    std::optional<bool> ledger_has_closings_;
    std::optional<OpenedAccounts> accounts_;
    std::function<void(const ImportedRecord&)> on_conflict_ = [](const ImportedRecord&) {};
};

// Says how many records of a batch the ledger has counted already, without sending the batch.
using CountConflicts = std::function<std::uint64_t(const BatchDraft&)>;

// A ledger can have an event under the tag that `columns.order` or `columns.printed` of its map
// gave it. This looks up which of these tags the ledger has, and gives those records their earlier
// tag again. The ledger then knows them, and nothing is counted twice.
void restore_earlier_tags(BatchDraft& draft, const CountConflicts& count_conflicts);

}  // namespace tanji::tools
