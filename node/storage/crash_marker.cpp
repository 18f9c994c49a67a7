#include "node/storage/crash_marker.h"

#include "ledger/base/archive.h"
#include "ledger/base/crypto.h"
#include "ledger/log/block.h"
#include "node/base/file.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <cstring>

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr std::uint32_t note_format = 1;
constexpr std::size_t execution_bytes_max = 4096;
// After the format, `executed`, and the block and hash of `now`.
constexpr off_t place_of_step = 4 + 8 + 8 + Hash::length;
constexpr off_t crash_point = place_of_step + 4;

struct NoteFile {
    std::uint32_t format = note_format;
    CrashRecord noted;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(format, noted);
    }
};

// The file is only a help. A failed write, as on a full disk, must not keep the node from working.
bool write_at(int file, off_t offset, ByteView bytes) {
    return ::pwrite(file, bytes.data(), bytes.size(), offset) == std::ssize(bytes);
}

// Null unless the file system overwrites in place. With copy-on-write, a store to the mapping
// raises SIGBUS when the disk is full.
char* map_marker(int file) {
    struct statfs system{};
    if (::fstatfs(file, &system) != 0 || system.f_type != EXT4_SUPER_MAGIC) {
        return nullptr;
    }
    void* const bytes = ::mmap(nullptr, crash_point, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    return bytes != MAP_FAILED ? static_cast<char*>(bytes) : nullptr;
}

std::optional<ledger::BlockHeader> header_of(ByteView block) {
    const auto header =
        ledger::decode_header(block.substr(0, std::min(block.size(), ledger::header_bytes)));
    return header ? std::optional(*header) : std::nullopt;
}

// Zero if the file cannot be read.
Hash hash_of_file(const char* path) {
    const int file = ::open(path, O_RDONLY | O_CLOEXEC);
    struct stat found{};
    if (file < 0 || ::fstat(file, &found) != 0) {
        return {};
    }
    const auto size = static_cast<std::size_t>(found.st_size);
    void* const bytes = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0);
    ::close(file);
    if (bytes == MAP_FAILED) {
        return {};
    }
    const Hash hash = sha256({static_cast<const char*>(bytes), size});
    ::munmap(bytes, size);
    return hash;
}

// --- Crashes

constexpr std::array crash_signals{SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV};
constexpr char crash_mark = 1;

thread_local int executing_file = -1;  // the marker of the thread that executes a block
std::array<struct sigaction, crash_signals.size()> former_handlers;

// Afterwards the signal ends the process as it would without us. It is sent again, because one from
// outside, such as that of the watchdog, does not come again by itself.
void note_crash(int signal) {
    if (executing_file >= 0) {
        write_at(executing_file, crash_point, {&crash_mark, 1});
    }
    for (std::size_t i = 0; i < crash_signals.size(); ++i) {
        if (crash_signals.at(i) == signal) {
            ::sigaction(signal, &former_handlers.at(i), nullptr);
        }
    }
    std::raise(signal);
}

}  // namespace

void CrashMarker::install_crash_handler() {
    struct sigaction noting{};
    noting.sa_handler = note_crash;
    for (std::size_t i = 0; i < crash_signals.size(); ++i) {
        ::sigaction(crash_signals.at(i), &noting, &former_handlers.at(i));
    }
}

CrashRecord CrashRecord::after_end() const {
    if (now.block == 0) {
        return *this;
    }
    CrashRecord after = *this;
    const bool is_again = now.hash == fatal.hash;
    after.ends = (is_again ? ends : 0) + 1;
    after.crashes = (is_again ? crashes : 0) + (now.crashed ? 1 : 0);
    after.fatal = now;
    after.now = {};
    return after;
}

Hash CrashMarker::program_hash() {
    static const Hash hash = hash_of_file("/proc/self/exe");
    return hash;
}

std::optional<CrashRecord> read_crash_marker(const std::string& path) {
    const auto bytes = read_file(path, execution_bytes_max);
    NoteFile found;
    if (!bytes || !*bytes || !decode(**bytes, found) || found.format != note_format) {
        return std::nullopt;
    }
    return found.noted;
}

std::optional<ExecutionPoint> find_poison_block(const CrashRecord& noted, const LogStore& log) {
    if (!noted.is_stopped()) {
        return std::nullopt;
    }
    const auto bytes = log.block(noted.fatal.block);
    const auto header = header_of(bytes && *bytes ? ByteView(**bytes) : ByteView());
    const bool is_there = header && ledger::hash_of(*header) == noted.fatal.hash;
    return is_there ? std::optional(noted.fatal) : std::nullopt;
}

bool has_leader_executed(const LogStore& log, BlockIndex block) {
    bool is_executed = false;
    const auto scanned = log.scan(block + 1, log.last(), [&](BlockIndex, ByteView bytes) {
        const auto header = header_of(bytes);
        is_executed = header && header->claim_index >= block;
        return !is_executed;
    });
    return scanned && is_executed;
}

void clear_poison_block(const std::string& path) {
    CrashMarker(path, [] { return Hash{}; }).forgive();
}

CrashMarker::CrashMarker(const std::string& path, const std::function<Hash()>& program)
    : noted_(read_crash_marker(path).value_or(CrashRecord{}).after_end()) {
    if (noted_.fatal.block != 0) {
        const Hash own = program();
        if (noted_.program != Hash{} && noted_.program != own) {
            noted_.ends = 0;
            noted_.crashes = 0;
        }
        noted_.program = own;
    }
    file_ = ::open(path.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    mapped_ = map_marker(file_);
    write();
}

CrashMarker::~CrashMarker() {
    if (mapped_ != nullptr) {
        ::munmap(mapped_, crash_point);
    }
    if (file_ >= 0) {
        ::close(file_);
    }
}

void CrashMarker::begin(BlockIndex block, const Hash& hash) {
    noted_.now = {.block = block, .hash = hash};
    write();
    executing_file = file_;
}

void CrashMarker::step(std::uint32_t step) {
    const auto bytes = to_big_endian(step);
    if (mapped_ != nullptr && is_written_) {
        std::memcpy(mapped_ + place_of_step, bytes.data(), bytes.size());
    } else {
        write_at(file_, place_of_step, {bytes.data(), bytes.size()});
    }
}

// After a kill, the node executes blocks again whose results clients have.
void CrashMarker::done() {
    if (noted_.fatal.block != 0 && noted_.now.block >= noted_.fatal.block) {
        forgive();
    }
    noted_.executed = std::max(noted_.executed, noted_.now.block);
    put_off();
}

void CrashMarker::put_off() {
    executing_file = -1;
    noted_.now = {};
    write();
}

void CrashMarker::give_up() const {
    write_at(file_, crash_point, {&crash_mark, 1});
}

void CrashMarker::forgive() {
    noted_.fatal = {};
    noted_.ends = 0;
    noted_.crashes = 0;
    noted_.program = {};
    write();
}

// The length never changes, so a later write replaces all of an earlier one.
void CrashMarker::write() {
    is_written_ = write_at(file_, 0, encode(NoteFile{.noted = noted_}));
}

}  // namespace tanji::node
