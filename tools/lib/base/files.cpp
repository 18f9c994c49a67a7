#include "tools/lib/base/files.h"

#include "ledger/base/json.h"
#include "node/permissions/permissions.h"
#include "tools/lib/base/durability.h"
#include "tools/lib/base/edited_files.h"
#include "tools/lib/base/external_key.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <iterator>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace tanji::tools {

namespace fs = std::filesystem;

namespace {

fs::path xdg(const char* variable, const char* fallback) {
    const char* set = std::getenv(variable);
    if (set != nullptr && *set == '/') {  // the XDG standard ignores relative paths
        return fs::path(set) / "tanji";
    }
    const char* home = std::getenv("HOME");
    return fs::path(home != nullptr ? home : "/") / fallback / "tanji";
}

class Descriptor {
public:
    explicit Descriptor(int number) : number_(number) {}
    ~Descriptor() {
        if (number_ >= 0) {
            close(number_);
        }
    }
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;
    int number() const { return number_; }

private:
    int number_;
};

[[noreturn]] void cannot(std::string_view verb, const fs::path& path) {
    const std::string cause = std::strerror(errno);
    fail("cannot {} {}: {}", look_up(verb, "file"), path.string(), cause);
}

}  // namespace

std::string read_file(const fs::path& path, std::size_t bytes_max) {
    const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
    struct stat facts{};
    if (file.number() < 0 || fstat(file.number(), &facts) != 0) {
        cannot("read", path);
    }
    if (S_ISDIR(facts.st_mode)) {
        fail("{} is a folder, not a file", path.string());
    }
    std::string bytes;
    std::string piece(65'536, '\0');
    for (;;) {
        const ssize_t got = read(file.number(), piece.data(), piece.size());
        if (got < 0) {
            cannot("read", path);
        }
        if (got == 0) {
            return bytes;
        }
        bytes.append(piece, 0, static_cast<std::size_t>(got));
        if (bytes.size() > bytes_max) {
            fail("{} is longer than {} bytes", path.string(), bytes_max);
        }
    }
}

std::string read_secret(const fs::path& path) {
    if (node::is_exposed(path)) {
        fail("other users can read {}: run chmod 600 {}", path.string(), path.string());
    }
    return read_file(path, 64 * 1024);
}

void write_file(const fs::path& path, std::string_view bytes, bool secret) {
    fs::path beside = path;
    beside += ".part";
    {
        const int flags = O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC;
        const Descriptor file(open(beside.c_str(), flags, secret ? 0600 : 0644));
        if (file.number() < 0) {
            cannot("write", path);
        }
        for (std::string_view left = bytes; !left.empty();) {
            const ssize_t put = write(file.number(), left.data(), left.size());
            if (put < 0) {
                cannot("write", path);
            }
            left.remove_prefix(static_cast<std::size_t>(put));
        }
        if (fsync(file.number()) != 0) {
            cannot("write", path);
        }
    }
    node::give_to_service(beside);
    if (rename(beside.c_str(), path.c_str()) != 0) {
        cannot("write", path);
    }
    sync_name(path);
}

void check_writable(const fs::path& path) {
    std::error_code ignored;
    if (fs::is_directory(path, ignored)) {
        fail("{} is a folder, not a file", path.string());
    }
    const std::string beside = path.string() + ".part";
    if (Descriptor(open(beside.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600)).number() < 0) {
        cannot("write", path);
    }
    fs::remove(beside, ignored);
}

void make_folder(const fs::path& path) {
    std::error_code error;
    std::vector<fs::path> missing;
    for (fs::path each = path; each.has_relative_path() && !fs::exists(each, error);
         each = each.parent_path()) {
        missing.push_back(each);
    }
    fs::create_directories(path, error);
    if (error) {
        fail("cannot make {}: {}", path.string(), error.message());
    }
    std::for_each(missing.rbegin(), missing.rend(), node::give_to_service);
    std::ranges::for_each(missing, sync_name);
}

void save_file(const fs::path& path, std::string_view bytes, bool secret) {
    make_folder(path.parent_path());
    write_file(path, bytes, secret);
}

fs::path config_folder() {
    return xdg("XDG_CONFIG_HOME", ".config");
}
fs::path state_folder() {
    return xdg("XDG_STATE_HOME", ".local/state");
}

std::vector<std::string> file_names(const fs::path& folder) {
    std::vector<std::string> names;
    std::error_code error;
    for (const auto& entry : fs::directory_iterator(folder, error)) {
        if (entry.is_regular_file(error)) {
            names.push_back(entry.path().filename().string());
        }
    }
    std::ranges::sort(names);
    return names;
}

SigningKey load_key(const std::string& file) {
    const std::string pem = decode_lines(read_secret(file));
    if (pem.starts_with('{')) {
        return read_external_key(file, pem);
    }
    auto key = SigningKey::from_pem(pem);
    if (!key) {
        const Message why(
            fmt::format("{} does not contain an Ed25519 key: {}", file, key.error().detail)
        );
        fail(Cause::usage, with_cause(why, find_invisible(pem)));
    }
    return *key;
}

std::string load_secret(const std::string& file) {
    return read_secret_file(file).likeliest();
}

}  // namespace tanji::tools
