// Carries an erasure into the files that imports leave on this machine. The ledger tells a provider
// which records of its batches are erased, and the lists (row_list.h) say whose they were. Only a
// digest of each such account and the day of its last erased record stay, in
// `$XDG_STATE_HOME/tanji/erased/<ledger id>`, so that no later file sends those rides again. For
// what corrections need, see erased_rides.h.
//
// A list is read again only after another erasure in the public log: its folder notes the last one
// that it has followed.

#pragma once

#include "tools/cmd/tanji/import/import_options.h"
#include "tools/lib/client/compose.h"

#include <cstdio>
#include <filesystem>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

// What each account began before its time is erased.
using ErasedUntil = std::map<UserId, TimeS>;
bool is_covered(const ErasedUntil& erased, const UserId& account, TimeS start);

class ErasedAccounts {
public:
    // Asks the ledger about the listed batches of the provider, and removes what is erased. The
    // removal is left to a later run in a preview, and while another import's object exists,
    // because that import writes the same files. REQUIRES: the tool has the provider's key.
    void catch_up(
        const CliContext& tool,
        Remote& remote,
        const LedgerInfo& facts,
        const ImportOptions& options,
        const std::string& provider
    );
    bool covers(const UserId& account, TimeS start) const;
    bool has(const UserId& account) const { return covers(account, 0); }

private:
    std::map<std::string, TimeS> until_;  // by the account's digest
    std::shared_ptr<std::FILE> lock_;
};

// Has later imports skip the listed rides of an account that is about to be removed by hand. Their
// tags would not be enough, because a corrected time or number gives another one.
void remember_forgotten(const UserId& account, const std::set<std::filesystem::path>& folders);
// The list gets lines that have not followed the last erasure.
void reset_followed_erasure(const std::filesystem::path& list);

// The folders of all known imports and those that the user names. Corrections and dry runs are in
// no list, so this also takes every `*.tanji` beside or inside one of them.
std::set<std::filesystem::path> folders_to_clean(const std::vector<std::string>& named);

// Whether a correction can still revoke the removed records.
enum class Revocable : bool { no, yes };

struct RemovedTraces {
    std::size_t rows = 0;
    std::size_t waiting = 0;
    std::size_t files = 0;
};
// Cleans these folders, the queues, the outbox and the list of opened accounts. The lists of rows
// come last, so that the next import resumes an interrupted run.
RemovedTraces remove_traces(
    const ErasedUntil& erased,
    const std::set<std::filesystem::path>& folders,
    const std::filesystem::path& waiting,
    Revocable revocable
);

}  // namespace tanji::tools
