#include "node/setup/tokens.h"

#include "api/server/credentials.h"
#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/base/text.h"
#include "node/base/file.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>

#include <fcntl.h>
#include <fmt/ranges.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr std::size_t tokens_bytes_max = 1U << 20U;
constexpr std::size_t secret_bytes = 32;

Result<api::MemberToken> read_token(std::string_view line) {
    TRY_ASSIGN(const auto value, parse_json(line, ErrorCode::bad_request));
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(value, "", errors);
    api::MemberToken token;
    token.id = in.text("id", 8);
    token.secret = in.digest("secret");
    token.member = in.slug("member");
    for (const JsonValue& scope : in.elements("scopes", 1, token_scopes.size())) {
        token.scopes.push_back(scope.string() != nullptr ? *scope.string() : "");
    }
    token.expires_ms =
        static_cast<TimeMs>(in.integer("expires", 0, static_cast<std::uint64_t>(time_ms_max)));
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    return token;
}

std::string to_line(const api::MemberToken& token) {
    JsonWriter out;
    out.open_object().member("id", token.id).member("secret", token.secret.hex());
    out.member("member", token.member);
    write_texts(out, "scopes", token.scopes);
    out.member("expires", static_cast<std::uint64_t>(token.expires_ms));
    out.close_object();
    return out.take() + "\n";
}

// Locks the token file. Otherwise two commands at the same time could undo each other's changes.
class TokenFileLock {
public:
    explicit TokenFileLock(const std::string& file)
        : folder_(::open(folder_of(file).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)) {
        while (folder_ >= 0 && ::flock(folder_, LOCK_EX) != 0 && errno == EINTR) {
        }
    }
    ~TokenFileLock() {
        if (folder_ >= 0) {
            ::close(folder_);
        }
    }
    TokenFileLock(const TokenFileLock&) = delete;
    TokenFileLock& operator=(const TokenFileLock&) = delete;

private:
    int folder_;
};

struct Owner {
    uid_t user = 0;
    gid_t group = 0;
    mode_t mode = 0600;
};

// The user who should own the token file. Without one that the node's user can read, the node could
// not use it. So a file owned by root that only root can read goes back to the owner of the folder.
Owner owner_for(const std::string& file) {
    constexpr mode_t read_by_others = 0044;
    struct stat folder{};
    struct stat found{};
    Owner owner = {.user = ::geteuid(), .group = ::getegid()};
    if (::stat(folder_of(file).c_str(), &folder) == 0) {
        owner.user = folder.st_uid;
        owner.group = folder.st_gid;
    }
    if (::stat(file.c_str(), &found) == 0) {
        owner.mode = found.st_mode & 0777U;
        if (found.st_uid != 0 || (owner.mode & read_by_others) != 0) {
            owner.user = found.st_uid;
            owner.group = found.st_gid;
        }
    }
    return owner;
}

Status give_to(const std::string& file, const Owner& owner) {
    struct stat made{};
    const bool is_its =
        ::stat(file.c_str(), &made) == 0 && made.st_uid == owner.user && made.st_gid == owner.group;
    if (is_its || ::chown(file.c_str(), owner.user, owner.group) == 0) {
        return {};
    }
    const int reason = errno;
    if (made.st_uid == owner.user) {
        return {};  // the group could not be changed, but the owner can read the file
    }
    std::error_code ignored;
    std::filesystem::remove(file, ignored);
    return refuse(
        ErrorCode::internal,
        "the tokens belong to user {}, and would not any more: {}; call as that user, or as root",
        owner.user,
        errno_message(reason)
    );
}

}  // namespace

Result<std::vector<api::MemberToken>> read_tokens(const std::string& file) {
    TRY_ASSIGN(auto content, read_file(file, tokens_bytes_max));
    std::vector<api::MemberToken> tokens;
    std::string_view left = content ? std::string_view(*content) : std::string_view{};
    while (!left.empty()) {
        const std::size_t end = std::min(left.find('\n'), left.size());
        TRY_ASSIGN(auto token, read_token(left.substr(0, end)));
        tokens.push_back(std::move(token));
        left.remove_prefix(std::min(end + 1, left.size()));
    }
    return tokens;
}

Status write_tokens(const std::string& file, const std::vector<api::MemberToken>& tokens) {
    std::string content;
    for (const api::MemberToken& token : tokens) {
        content += to_line(token);
    }
    if (content.size() > tokens_bytes_max) {
        return refuse(ErrorCode::internal, "{} has no room for another token: revoke some", file);
    }
    const Owner owner = owner_for(file);
    const std::string next = file + ".next";
    TRY(write_file(next, content, owner.mode, Existing::replace));
    TRY(give_to(next, owner));
    return rename_synced(next, file);
}

Result<std::string> add_token(
    const std::string& file,
    const std::string& member,
    std::vector<std::string> scopes,
    TimeMs expires
) {
    std::ranges::sort(scopes);
    scopes.erase(std::ranges::unique(scopes).begin(), scopes.end());
    for (const std::string& scope : scopes) {
        if (!std::ranges::contains(token_scopes, scope)) {
            return refuse(
                ErrorCode::bad_request,
                "there is no scope {}; the scopes are: {}",
                scope,
                fmt::join(token_scopes, ", ")
            );
        }
    }
    const TokenFileLock lock(file);
    TRY_ASSIGN(auto tokens, read_tokens(file));
    const Bytes secret = random_bytes(secret_bytes);
    api::MemberToken token = {
        .id = to_hex(random_bytes(4)),
        .secret = {},
        .member = member,
        .scopes = std::move(scopes),
        .expires_ms = expires,
    };
    std::string text = api::member_token_text(token.id, secret);
    token.secret = sha256(secret);
    tokens.push_back(std::move(token));
    TRY(write_tokens(file, tokens));
    return text;
}

Result<api::MemberToken> revoke_token(const std::string& file, std::string_view id) {
    const TokenFileLock lock(file);
    TRY_ASSIGN(auto tokens, read_tokens(file));
    const auto found = std::ranges::find(tokens, id, &api::MemberToken::id);
    if (found == tokens.end()) {
        return refuse(ErrorCode::not_found, "no token {}", id);
    }
    api::MemberToken revoked = std::move(*found);
    tokens.erase(found);
    TRY(write_tokens(file, tokens));
    return revoked;
}

TokenFile::Stamp TokenFile::stamp_of(const std::string& path) {
    struct stat found{};
    if (::stat(path.c_str(), &found) != 0) {
        return {};
    }
    return {
        .device = found.st_dev,
        .inode = found.st_ino,
        .size = found.st_size,
        .changed_s = found.st_ctim.tv_sec,
        .changed_ns = found.st_ctim.tv_nsec,
    };
}

std::vector<api::MemberToken> TokenFile::again() {
    {
        const std::lock_guard lock(mutex_);
        read_.reset();
    }
    return now();
}

std::vector<api::MemberToken> TokenFile::now() {
    const std::lock_guard lock(mutex_);
    // Taken before reading, so that a change in the meantime is noticed next time.
    const Stamp stamp = stamp_of(path_);
    if (read_ != stamp) {
        read_ = stamp;
        auto tokens = read_tokens(path_);
        if (tokens) {
            tokens_ = std::move(*tokens);
        } else {
            unreadable_(tokens.error().detail);
        }
    }
    return tokens_;
}

}  // namespace tanji::node
