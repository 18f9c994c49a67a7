#include "node/recovery/backup.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/base/text.h"
#include "ledger/governance/successor.h"
#include "ledger/log/block.h"
#include "node/base/file.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr std::uint64_t backup_format = 2;
constexpr std::size_t head_bytes_max = 256U << 10U;
constexpr std::size_t backup_note_bytes_max = 64U << 10U;

namespace fs = std::filesystem;

constexpr std::size_t length_bytes = 4;
constexpr std::size_t name_digits = 20;

std::optional<BlockIndex> first_block_in(const std::string& name) {
    const auto first = parse_int<BlockIndex>(name);
    return name.size() == name_digits && first != 0U ? first : std::nullopt;
}

constexpr std::size_t last_backup_bytes_max = 16'384;
constexpr std::size_t path_bytes_max = 4'096;

std::string last_backup_file(const std::string& data_dir) {
    return data_dir + "/last-backup";
}

std::string returned_file(const std::string& path, const CommandId& batch) {
    return returned_records_folder(path) + "/" + batch.hex();
}

constexpr std::size_t copied_file_bytes_max = 256U << 20U;

bool is_up_to_date(const std::string& copy, const std::string& file) {
    struct stat of_copy{};
    struct stat of_file{};
    return ::stat(copy.c_str(), &of_copy) == 0 && ::stat(file.c_str(), &of_file) == 0 &&
           of_copy.st_size == of_file.st_size && of_copy.st_mtime >= of_file.st_mtime;
}

std::string checksum_line(const std::string& name, const std::string& digest) {
    return digest + " " + name + "\n";
}

}  // namespace

Result<Checksums> Checksums::read(const BackupFiles& files) {
    TRY_ASSIGN(const auto text, read_file(files.checksums(), SIZE_MAX));
    Checksums list;
    list.files_ = files;
    std::istringstream lines(text.value_or(""));
    for (std::string line; std::getline(lines, line) && !lines.eof();) {  // without a torn line
        list.bytes_ += line.size() + 1;
        const std::size_t blank = line.find(' ');
        list.digests_[line.substr(blank + 1)].insert(line.substr(0, blank));
    }
    return list;
}

Status Checksums::copy_new(const std::string& data_dir, const std::string& name) {
    const std::string from = data_dir + "/" + name;
    std::error_code none;
    if (fs::is_directory(from, none)) {
        for (const auto& entry : fs::directory_iterator(from, none)) {
            TRY(copy_new(data_dir, name + "/" + entry.path().filename().string()));
        }
        return {};
    }
    const bool is_there = digests_.contains(name) && is_up_to_date(files_.path + "/" + name, from);
    const bool is_being_written = name.ends_with(".new");
    return is_there || is_being_written ? Status() : copy(from, name);
}

Status Checksums::copy(const std::string& from, const std::string& name) {
    TRY_ASSIGN(const auto content, read_file(from, copied_file_bytes_max));
    if (!content) {
        return {};  // the node has none, or has deleted it meanwhile
    }
    const std::string digest = sha256(*content).hex();
    const std::string to = files_.path + "/" + name;
    TRY(digests_.contains(name) ? add(name, digest) : Status());
    TRY(write_file(to, *content, secret_mode, Existing::replace));
    TRY(add(name, digest));
    TRY(sync_file_contents(to));
    const Status stored = check(name);
    if (!stored) {
        TRY(remove_folder(to));  // or the next run would take it for done
    }
    return stored;
}

Status Checksums::add(const std::string& name, const std::string& digest) {
    if (!digests_[name].insert(digest).second) {
        return {};
    }
    TRY_ASSIGN(auto list, AppendOnlyFile::open(files_.checksums(), bytes_));
    TRY(list.append(checksum_line(name, digest)));
    bytes_ = list.size();
    return list.sync();
}

Status Checksums::forget_deleted(const std::string& data_dir) {
    const auto is_deleted = [&](const auto& listed) {
        return !exists(files_.path + "/" + listed.first) && !exists(data_dir + "/" + listed.first);
    };
    if (std::erase_if(digests_, is_deleted) == 0) {
        return {};
    }
    std::string text;
    for (const auto& [name, digests] : digests_) {
        for (const std::string& digest : digests) {
            text += checksum_line(name, digest);
        }
    }
    bytes_ = text.size();
    return write_file(files_.checksums(), text, secret_mode, Existing::replace);
}

Status Checksums::check(const std::string& name) const {
    const std::string path = files_.path + "/" + name;
    TRY_ASSIGN(const auto content, read_file(path, copied_file_bytes_max));
    if (!content) {
        const bool may_be_dropped =
            name.starts_with("records/") || name.starts_with("evidence/leader-fault-");
        return may_be_dropped ? Status() : refuse(ErrorCode::internal, "{} is missing", path);
    }
    const auto listed = digests_.find(name);
    return listed != digests_.end() && listed->second.contains(sha256(*content).hex())
               ? Status()
               : refuse(ErrorCode::internal, "{} has changed since it was written", path);
}

std::vector<std::string> Checksums::find_damage() const {
    std::vector<std::string> suspects;
    for (const auto& [name, digests] : digests_) {
        if (!check(name)) {
            suspects.push_back(name);
        }
    }
    // A run may have replaced a file since this list was read.
    const Checksums newest = read(files_).value_or(*this);
    std::vector<std::string> found;
    for (const std::string& name : suspects) {
        if (const Status whole = newest.check(name); !whole) {
            found.push_back(whole.error().detail);
        }
    }
    return found;
}

std::string to_text(const BackupHead& head) {
    JsonWriter out;
    out.open_object()
        .member("backup", backup_format)
        .member("ledger", head.ledger.hex())
        .member("node", head.node)
        .member("time", static_cast<std::uint64_t>(head.time))
        .member("block", head.block)
        .member("block_hash", head.block_hash.hex())
        .member("certificate", head.certificate)
        .close_object();
    return out.take() + "\n";
}

Result<BackupHead> read_backup_head(const BackupFiles& files) {
    TRY_ASSIGN(const auto text, read_file(files.head(), head_bytes_max));
    if (!text) {
        return refuse(ErrorCode::not_found, "{} has no backup", files.path);
    }
    const auto value = parse_json(*text);
    if (!value) {
        return refuse(ErrorCode::internal, "{} is damaged: {}", files.head(), value.error().detail);
    }
    JsonErrors errors;
    JsonReader reader(*value, "", errors);
    if (reader.integer("backup", 1, json_integer_max) > backup_format) {
        return refuse(
            ErrorCode::internal, "a newer release wrote the backup {}: use that one", files.path
        );
    }
    BackupHead head;
    head.ledger = reader.digest("ledger");
    head.node = reader.integer("node", 1, json_integer_max);
    head.time = static_cast<TimeMs>(reader.integer("time", 0, json_integer_max));
    head.block = reader.integer("block", 1, json_integer_max);
    head.block_hash = reader.digest("block_hash");
    head.certificate = reader.document("certificate", backup_note_bytes_max);
    reader.finish();
    if (errors.any()) {
        const std::string message = errors.refusal().error().detail;
        return refuse(ErrorCode::internal, "{} is damaged: {}", files.head(), message);
    }
    return head;
}

Backup::Backup(
    BackupFiles files,
    std::optional<DirectoryLock> lock,
    BackupHead head,
    ledger::Genesis genesis,
    BackupBlocks blocks,
    Checksums checksums
)
    : files_(std::move(files)),
      lock_(std::move(lock)),
      head_(std::move(head)),
      genesis_(std::move(genesis)),
      blocks_(std::move(blocks)),
      checksums_(std::move(checksums)) {}

Result<Backup> Backup::open(const std::string& path) {
    BackupFiles files = {.path = path};
    std::optional<DirectoryLock> lock;
    if (exists(files.head()) && ::access(path.c_str(), W_OK) == 0) {
        TRY_ASSIGN(auto taken, DirectoryLock::take({.path = path}));
        lock = std::move(taken);
    }
    TRY_ASSIGN(auto head, read_backup_head(files));
    TRY_ASSIGN(const auto text, read_file(files.genesis(), ledger::successor_bytes_max));
    auto genesis = ledger::read_genesis(text.value_or(""));
    if (!genesis || genesis->ledger != head.ledger) {
        return refuse(
            ErrorCode::internal,
            "{} is not the genesis file of ledger {}: copy it from any member",
            files.genesis(),
            head.ledger.hex()
        );
    }
    auto blocks = BackupBlocks::open(files.blocks(), head.block);
    TRY_ASSIGN(auto checksums, Checksums::read(files));
    return Backup(
        std::move(files),
        std::move(lock),
        std::move(head),
        std::move(*genesis),
        std::move(blocks),
        std::move(checksums)
    );
}

Status Backup::allow_runs() {
    if (lock_ && make_directory(files_.reading())) {  // on a full disk, runs stay locked out
        TRY_ASSIGN(auto taken, DirectoryLock::take({.path = files_.reading()}));
        lock_ = std::move(taken);
    }
    return {};
}

ledger::BlockReader Backup::block_reader() const {
    return [this](BlockIndex index) -> std::optional<Bytes> {
        if (index < blocks_.first() || index > blocks_.last() || blocks_.last() == 0) {
            return std::nullopt;
        }
        auto block = blocks_.read(index);
        return block ? std::optional(std::move(*block)) : std::nullopt;
    };
}

std::string block_file_in(const std::string& folder, BlockIndex first) {
    return fmt::format("{}/{:0{}}", folder, first, name_digits);
}

// Each run does this for up to a hundred thousand blocks, so it reads nothing but their lengths.
BackupBlocks::File BackupBlocks::measure(const std::string& path) {
    File file = {.path = path, .ends = {}};
    std::error_code none;
    const std::uint64_t size = fs::file_size(path, none);
    const int opened = none ? -1 : ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    char length[length_bytes];
    std::uint64_t at = 0;
    while (opened >= 0 && ::pread(opened, length, length_bytes, static_cast<off_t>(at)) ==
                              static_cast<ssize_t>(length_bytes)) {
        const std::uint64_t bytes = read_u32({length, length_bytes});
        if (bytes < ledger::header_bytes || at + length_bytes + bytes > size) {
            break;
        }
        at += length_bytes + bytes;
        file.ends.push_back(at);
    }
    if (opened >= 0) {
        ::close(opened);
    }
    return file;
}

BackupBlocks BackupBlocks::open(const std::string& folder, BlockIndex last) {
    BackupBlocks found;
    found.folder_ = folder;
    std::map<BlockIndex, File> all;
    std::error_code none;
    for (const auto& entry : fs::directory_iterator(folder, none)) {
        const auto first = first_block_in(entry.path().filename().string());
        if (!first || *first > last) {
            continue;
        }
        File file = measure(entry.path().string());
        const std::size_t blocks = file.ends.size();
        if (*first + blocks <= last && file.begin_of(blocks) != entry.file_size(none)) {
            found.torn_files_.push_back(file.path);
        }
        if (blocks > 0) {
            all.emplace(*first, std::move(file));
        }
    }
    while (!all.empty()) {
        auto newest = all.extract(std::prev(all.end()));
        const BlockIndex first = newest.key();
        const BlockIndex end = first + newest.mapped().ends.size();
        if (!found.files_.empty() && end < found.first_) {
            break;  // blocks are missing between the two
        }
        found.last_ = std::max(found.last_, std::min(last, end - 1));
        found.first_ = first;
        found.files_.insert(std::move(newest));
    }
    return found;
}

std::optional<ledger::BlockHeader> header_of_whole(ByteView block) {
    const auto header = ledger::decode_header(block.substr(0, ledger::header_bytes));
    if (!header) {
        return std::nullopt;
    }
    const auto commands =
        ledger::split_body(block.substr(ledger::header_bytes), header->command_count);
    const bool is_whole = commands && ledger::body_root(*commands) == header->body_root;
    return is_whole ? std::optional(*header) : std::nullopt;
}

BlockIndex BackupBlocks::first_linked(
    BlockIndex first,
    BlockIndex last,
    Hash wanted,
    const std::function<bool(const ledger::BlockHeader&)>& accepts
) const {
    BlockIndex linked = last + 1;
    for (; linked > std::max(first, first_) && linked <= last_ + 1; --linked) {
        const auto header = header_of_whole(read(linked - 1).value_or(""));
        if (!header || ledger::hash_of(*header) != wanted || !accepts(*header)) {
            break;
        }
        wanted = header->prev_hash;
    }
    return linked;
}

BackupBlocks::End BackupBlocks::end() const {
    if (files_.empty()) {
        return {};
    }
    const auto& [first, file] = *files_.rbegin();
    const std::uint64_t blocks = last_ - first + 1;
    return {.first = first, .blocks = blocks, .bytes = file.begin_of(blocks)};
}

// The block after those that only this file has. The next one may have the same blocks as its end
// (truncate_before).
BlockIndex BackupBlocks::end_of(std::map<BlockIndex, File>::const_iterator file) const {
    const auto next = std::next(file);
    const BlockIndex end = file->first + file->second.ends.size();
    return next == files_.end() ? end : std::min(end, next->first);
}

Status BackupBlocks::retain_from(BlockIndex first) const {
    std::error_code failed;
    for (const auto& entry : fs::directory_iterator(folder_, failed)) {
        const auto begin = first_block_in(entry.path().filename().string());
        const auto found = begin ? files_.find(*begin) : files_.end();
        if (found == files_.end() || end_of(found) <= first) {
            fs::remove(entry.path(), failed);
        }
    }
    return failed ? refuse(ErrorCode::internal, "{}: {}", folder_, failed.message()) : Status{};
}

// If the run ends before the old file is deleted, both have the same blocks, and the next run goes
// on.
Status BackupBlocks::truncate_before(BlockIndex first) const {
    if (first <= first_ || first > last_ || files_.contains(first)) {
        return retain_from(first);
    }
    const auto& [begin, file] = *std::prev(files_.upper_bound(first));
    const std::uint64_t from = file.begin_of(first - begin);
    Bytes rest(file.ends.back() - from, '\0');
    std::ifstream in(file.path, std::ios::binary);
    in.seekg(static_cast<std::streamoff>(from));
    if (!in.read(rest.data(), static_cast<std::streamsize>(rest.size()))) {
        return refuse(ErrorCode::internal, "{} cannot be read", file.path);
    }
    const std::string path = block_file_in(folder_, first);
    const auto written = write_file(path, rest, secret_mode, Existing::replace);
    return written ? open(folder_, last_).retain_from(first) : written;
}

Result<Bytes> BackupBlocks::read(BlockIndex index) const {
    const auto& [first, file] = *std::prev(files_.upper_bound(index));
    const std::size_t number = index - first;
    const std::uint64_t begin = file.begin_of(number) + length_bytes;
    Bytes block(file.ends[number] - begin, '\0');
    std::ifstream in(file.path, std::ios::binary);
    in.seekg(static_cast<std::streamoff>(begin));
    if (!in.read(block.data(), static_cast<std::streamsize>(block.size()))) {
        return refuse(ErrorCode::internal, "block {} cannot be read from {}", index, file.path);
    }
    return block;
}

// Root may have written the file, and the node has to read it. It holds no secret.
Status write_last_backup(const std::string& data_dir, const LastBackup& done) {
    JsonWriter out;
    out.open_object()
        .member("time", static_cast<std::uint64_t>(done.time))
        .member("block", done.block)
        .member("to", done.to)
        .member("same_disk", done.is_on_same_disk)
        .close_object();
    return write_file(
        last_backup_file(data_dir), out.take() + "\n", public_mode, Existing::replace
    );
}

std::optional<LastBackup> read_last_backup(const std::string& data_dir) {
    const auto text = read_file(last_backup_file(data_dir), last_backup_bytes_max);
    const auto value = text && *text ? parse_json(**text)
                                     : Result<JsonValue>(refuse(ErrorCode::not_found, "none"));
    if (!value) {
        return std::nullopt;
    }
    JsonErrors errors;
    JsonReader reader(*value, "", errors);
    LastBackup done;
    done.time = static_cast<TimeMs>(reader.integer("time", 0, json_integer_max));
    done.block = reader.integer("block", 1, json_integer_max);
    done.to = reader.text("to", path_bytes_max);
    done.is_on_same_disk = flag_of(*value, "same_disk");
    return errors.any() ? std::nullopt : std::optional(std::move(done));
}

std::string backup_warning(const std::optional<LastBackup>& last, TimeMs started, TimeMs now) {
    constexpr TimeMs hour_ms = ms_per_day / 24;
    if (last && now - last->time > ms_per_day) {
        return fmt::format(
            "the last backup is {} hours old: see why `tanjid backup --to {}` does not run",
            (now - last->time) / hour_ms,
            last->to
        );
    }
    if (now - started <= ms_per_day) {
        return {};
    }
    if (!last) {
        return "this node has never been backed up: run `systemctl enable --now "
               "tanji-backup.timer`";
    }
    return last->is_on_same_disk
               ? "the backup is on the node's own disk: mount other storage at " + last->to
               : "";
}

std::string returned_records_folder(const std::string& path) {
    return path + "/records";
}

Status save_returned_records(const std::string& path, const CommandId& batch, ByteView records) {
    return write_file(returned_file(path, batch), records, secret_mode, Existing::replace);
}

std::optional<Bytes> find_returned_records(const std::string& path, const CommandId& batch) {
    auto records = read_file(returned_file(path, batch), ledger::attachment_bytes_max);
    return records ? std::move(*records) : std::nullopt;
}

std::vector<CommandId> all_returned_records(const std::string& path) {
    std::vector<CommandId> found;
    std::error_code none;
    for (const auto& entry :
         std::filesystem::directory_iterator(returned_records_folder(path), none)) {
        if (const auto id = CommandId::from_hex(entry.path().filename().string())) {
            found.push_back(*id);
        }
    }
    return found;
}

void drop_returned_records(const std::string& path, const CommandId& batch) {
    std::error_code none;
    std::filesystem::remove(returned_file(path, batch), none);
}

// A snapshot that is written now began after the one before it was finished. A purge may leave
// only one snapshot, which began after its block was made.
void drop_old_records(const std::string& data_dir) {
    namespace fs = std::filesystem;
    const DataDirectory directory = {.path = data_dir};
    const SnapshotFolder folder(directory.snapshots());
    const auto snapshots = folder.kept();
    if (snapshots.empty()) {
        return;
    }
    std::error_code none;
    auto until = fs::last_write_time(
        fmt::format("{}/{:020}/manifest", directory.snapshots(), snapshots.back().block), none
    );
    if (snapshots.size() == 1) {
        const auto header = ledger::decode_header(folder.header(snapshots[0].block).value_or(""));
        const std::chrono::milliseconds made(header ? header->time_ms : 0);
        until = std::min(
            until, std::chrono::file_clock::from_sys(std::chrono::system_clock::time_point(made))
        );
    }
    for (const auto& entry : fs::directory_iterator(returned_records_folder(data_dir), none)) {
        if (entry.last_write_time(none) < until) {
            fs::remove(entry.path(), none);
        }
    }
}

}  // namespace tanji::node
