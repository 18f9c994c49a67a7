// The bearer tokens with which members authenticate their reads, each with scopes and an expiry.
// The file holds only the SHA-256 of each secret. Changes are serialised with flock and made by
// atomic rename. A running node reloads the file when it changes, so a revocation acts at once.

#pragma once

#include "api/service/service.h"
#include "ledger/base/result.h"

#include <array>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

// The scopes that a token can have.
inline constexpr std::array<std::string_view, 4> token_scopes = {
    "read", "stream", "report", "money"
};

// Reads the member tokens: one JSON object per line. A missing file means no tokens.
Result<std::vector<api::MemberToken>> read_tokens(const std::string& file);
// Writes the file so that the node can still read it, whichever user calls. An existing file keeps
// its owner and mode. A new one gets the owner of the folder. Refused if that is not possible.
Status write_tokens(const std::string& file, const std::vector<api::MemberToken>& tokens);

// Makes a new token, adds it to the file and returns its text, which is shown only once. Refuses an
// unknown scope. Does not check the member.
Result<std::string> add_token(
    const std::string& file,
    const std::string& member,
    std::vector<std::string> scopes,
    TimeMs expires
);
// Removes the token with that id and returns it. Refused with not_found if there is none.
Result<api::MemberToken> revoke_token(const std::string& file, std::string_view id);

// A cache of the current tokens. Thread-safe.
class TokenFile {
public:
    // `unreadable` gets the reason when a changed file cannot be read. The previous tokens stay
    // valid.
    TokenFile(std::string path, std::function<void(const std::string&)> unreadable)
        : path_(std::move(path)),
          unreadable_(std::move(unreadable)) {}

    std::vector<api::MemberToken> now();
    // Reads the file even if it looks unchanged.
    std::vector<api::MemberToken> again();

private:
    // Identifies the file's content. It changes with every write.
    struct Stamp {
        std::uint64_t device = 0;
        std::uint64_t inode = 0;
        std::int64_t size = 0;
        std::int64_t changed_s = 0;
        std::int64_t changed_ns = 0;

        bool operator==(const Stamp&) const = default;
    };
    static Stamp stamp_of(const std::string& path);

    std::string path_;
    std::function<void(const std::string&)> unreadable_;
    std::mutex mutex_;
    std::optional<Stamp> read_;  // of the last content that was read or refused
    std::vector<api::MemberToken> tokens_;
};

}  // namespace tanji::node
