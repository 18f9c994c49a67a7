// The audit log of reads of non-public data, as JSON Lines with daily rotation and a retention
// period. A read whose line cannot be written is not answered. Rotated files are compressed. An
// erasure redacts a person's lines in all files.

#pragma once

#include "ledger/base/result.h"
#include "ledger/base/time.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace tanji::node {

// An allowed read of data that is not public, and its answer. It identifies the caller only as far
// as the law requires: by a credential, its member, and a shortened address (logging.h,
// anonymize_address).
struct AccessEntry {
    TimeMs time = 0;
    std::string_view request_id;
    std::string_view route;  // operationId
    std::string_view method;
    int status = 0;
    std::uint64_t bytes_in = 0;
    std::uint64_t bytes_out = 0;
    double ms = 0;
    std::string_view address;
    std::string_view caller;  // id of the token, or of the key that signed the read grant
    std::string_view member;  // the token's member; empty for a read grant
    // The member whose operator made the token, if it reads in the name of another one.
    std::string_view token_by;
    std::string_view object;  // what was read
    bool is_account = false;
    std::string_view purpose;  // as stated by the caller; may be empty
};

// At the first line of a new day (UTC) the file is renamed to <file>.YYYY-MM-DD, and files older
// than `keep_days` are deleted, also as <file>.YYYY-MM-DD.zst. If a crash leaves both files of a
// day, the plain one counts. Thread-safe, but erase() and compress_rotated() must not run at the
// same time.
class AccessLog {
public:
    static Result<std::unique_ptr<AccessLog>> open(const std::string& file, std::int64_t keep_days);
    ~AccessLog();

    Status write(const AccessEntry& entry);

    // Whether a line is about a person who has erased. It gets `time`, `caller`, `member` and
    // `object`.
    using IsErased = std::function<bool(const AccessEntry& entry)>;
    // Called after so many bytes. Returns false to end the work.
    using Rest = std::function<bool(std::uint64_t bytes)>;
    // Overwrites with asterisks what identifies the person in such lines, in all files. Time, route
    // and the member that read stay. A file that fails does not keep it from the others.
    Status erase(const IsErased& is_erased, const Rest& rest);

    // Replaces each rotated file by a compressed one. write() does not wait for it.
    Status compress_rotated(const Rest& rest);

private:
    struct Inside;
    explicit AccessLog(std::unique_ptr<Inside> inside);

    std::unique_ptr<Inside> inside_;
};

}  // namespace tanji::node
