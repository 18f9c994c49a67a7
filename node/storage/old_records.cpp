#include "node/storage/old_records.h"

#include "ledger/log/batch.h"
#include "ledger/log/block.h"
#include "ledger/log/command.h"
#include "ledger/log/evidence.h"
#include "node/base/file.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <sys/stat.h>

namespace tanji::node {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t saved_between_looks = 64ULL << 20;  // at the free space
constexpr std::string_view batch_type = R"("activity.submit")";
constexpr std::string_view container_end = ".container";
constexpr std::size_t signature_bytes_max = 64U << 10U;
// A folder that changed so recently may change again without a new time.
constexpr std::int64_t settled_ns = 1'000'000'000;

std::string signature_of(const std::string& container) {
    return fs::path(container).replace_extension(".signature").string();
}

std::int64_t changed_ns(const struct stat& found) {
    return found.st_mtim.tv_sec * settled_ns + found.st_mtim.tv_nsec;
}

std::int64_t now_ns() {
    const auto since = std::chrono::system_clock::now().time_since_epoch();
    return std::chrono::duration_cast<std::chrono::nanoseconds>(since).count();
}

constexpr std::size_t number_bytes_max = 32;

std::string note_of(const DataDirectory& directory) {
    return directory.path + "/erased";
}

// The number at the beginning of a text. 0 if there is none.
BlockIndex number_in(std::string_view text) {
    BlockIndex number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

std::vector<fs::path> entries_of(const std::string& folder) {
    std::vector<fs::path> found;
    std::error_code none;
    for (const auto& entry : fs::directory_iterator(folder, none)) {
        found.push_back(entry.path());
    }
    return found;
}

bool is_fault_until(const fs::path& file, BlockIndex last) {
    const auto text = read_file(file.string(), ledger::evidence_bytes_max);
    const auto evidence = ledger::read_evidence(text ? text->value_or("") : "");
    const auto* fault = evidence ? std::get_if<ledger::LeaderFault>(&*evidence) : nullptr;
    return fault != nullptr && fault->header.index <= last;
}

// The stored command. Empty if the files are missing or hold no batch.
Result<Bytes> read_saved_batch(const std::string& container) {
    const auto bytes = read_file(container, ledger::container_bytes_max);
    const auto signature = read_file(signature_of(container), signature_bytes_max);
    if (!bytes || !signature) {
        return std::unexpected(bytes ? signature.error() : bytes.error());
    }
    const auto signatures = ledger::read_signature_header(signature->value_or(""));
    const auto batch = ledger::read_container(bytes->value_or(""));
    if (!signatures || !batch) {
        return {};
    }
    return ledger::to_stored({
        .envelope =
            {.payload_type = std::string(ledger::command_payload_type),
             .payload = batch->payload,
             .signatures = *signatures},
        .attachment = ledger::to_attachment(batch->records),
    });
}

}  // namespace

Bytes find_old_batch(const std::string& data_dir, const CommandId& batch) {
    return read_saved_batch(fmt::format("{}/old-records/{}{}", data_dir, batch.hex(), container_end)
    )
        .value_or("");
}

RecordArchive::RecordArchive(const std::string& data_dir, std::uint64_t max)
    : folder_(data_dir + "/old-records"),
      max_(max) {}

// An operator may take some of the files away meanwhile.
RecordArchive::Content RecordArchive::read() const {
    Content content;
    std::error_code gone;
    for (const auto& entry : fs::directory_iterator(folder_, gone)) {
        const std::string& path = entry.path().native();
        struct stat found{};
        if (path.ends_with(container_end) && ::stat(path.c_str(), &found) == 0) {
            const auto bytes = static_cast<std::uint64_t>(found.st_size);
            content.bytes += bytes;
            content.batches.push_back(
                {.written_ns = changed_ns(found), .bytes = bytes, .container = path}
            );
        }
    }
    std::ranges::sort(content.batches, {}, [](const SavedBatch& batch) {
        return std::tie(batch.written_ns, batch.container);
    });
    return content;
}

void RecordArchive::look() {
    struct stat folder{};
    const bool is_there = ::stat(folder_.c_str(), &folder) == 0;
    const std::int64_t changed = is_there ? changed_ns(folder) : 0;
    if (changed == changed_ns_) {
        return;
    }
    const std::int64_t begun = now_ns();
    const Content content = read();
    changed_ns_ = begun - changed > settled_ns ? changed : -1;
    const std::lock_guard lock(mutex_);
    sums_ = {.batches = content.batches.size(), .bytes = content.bytes};
}

// As much as stays free, so that the records never fill the disk.
std::uint64_t RecordArchive::room(std::uint64_t used) const {
    const std::uint64_t free = free_bytes({.path = folder_}).value_or(0);
    return std::min(max_, (used + free) / 2);
}

void RecordArchive::make_room(Content& saved) const {
    const std::uint64_t max = room(saved.bytes);
    auto oldest = saved.batches.begin();
    for (; oldest != saved.batches.end() && saved.bytes > max; ++oldest) {
        std::error_code gone;
        fs::remove(oldest->container, gone);
        fs::remove(signature_of(oldest->container), gone);
        saved.bytes -= oldest->bytes;
    }
    saved.batches.erase(saved.batches.begin(), oldest);
}

Status RecordArchive::save(const std::string& path, ByteView content) const {
    return write_file(path, content, secret_mode, Existing::replace);
}

Status RecordArchive::archive_block(ByteView block, const Redactor& without_erased, Content& saved)
    const {
    const auto header = ledger::decode_header(block.substr(0, ledger::header_bytes));
    const auto commands =
        header ? ledger::split_body(block.substr(ledger::header_bytes), header->command_count)
               : Result<std::vector<ByteView>>(std::unexpected(header.error()));
    if (!commands) {
        return {};  // it has no commands
    }
    for (const ByteView stored : *commands) {
        if (!stored.contains(batch_type)) {
            continue;
        }
        const auto command = ledger::read_stored(without_erased(Bytes(stored)));
        if (!command || command->attachment.empty()) {
            continue;  // another command with these words in a text
        }
        const auto batch = ledger::read_command(command->envelope.payload);
        const auto records = ledger::read_attachment(command->attachment);
        if (!batch || !records) {
            continue;
        }
        const auto& [type, payload, signatures] = command->envelope;
        const Bytes container = ledger::to_container(payload, *records);
        const std::string path = fmt::format("{}/{}{}", folder_, batch->id.hex(), container_end);
        const bool is_again = exists(path);  // the node ended before it deleted the block
        auto done = save(path, container);
        done = done ? save(signature_of(path), ledger::to_signature_header(signatures)) : done;
        if (!done) {
            return done;
        }
        if (!is_again) {
            saved.bytes += container.size();
            saved.batches.push_back(
                {.written_ns = now_ns(), .bytes = container.size(), .container = path}
            );
        }
    }
    return {};
}

Result<bool> RecordArchive::persist(
    const LogStore& log,
    BlockIndex first,
    const Redactor& without_erased,
    const std::function<bool()>& go_on
) {
    if (first <= log.first() || exists(folder_ + "/kept-by")) {
        return true;
    }
    Status status = make_directory(folder_);
    Content saved = read();
    std::uint64_t looked = saved.bytes;
    bool is_whole = true;
    const auto keep_next = [&](BlockIndex, ByteView block) {
        is_whole = go_on();
        status = is_whole ? archive_block(block, without_erased, saved) : status;
        if (saved.bytes >= looked + saved_between_looks) {
            make_room(saved);
            looked = saved.bytes;
        }
        return is_whole && status;
    };
    if (status) {
        const auto read = log.scan(log.first(), first - 1, keep_next);
        status = read ? status : read;
    }
    make_room(saved);
    return status ? Result<bool>(is_whole) : std::unexpected(status.error());
}

// An operator may take the files away meanwhile. What is not a batch is left alone.
Status RecordArchive::erase_in(const std::string& container, const Redactor& without_erased) const {
    TRY_ASSIGN(const Bytes stored, read_saved_batch(container));
    if (stored.empty()) {
        return {};
    }
    const Bytes rest = without_erased(stored);
    if (rest == stored) {
        return {};
    }
    const auto left = ledger::read_stored(rest);
    const auto records = ledger::read_attachment(left ? left->attachment : Bytes());
    return records ? save(container, ledger::to_container(left->envelope.payload, *records))
                   : std::unexpected(records.error());
}

Status RecordArchive::erase(
    const Redactor& without_erased, const std::function<bool(std::uint64_t bytes)>& rest
) {
    for (const SavedBatch& batch : read().batches) {
        std::error_code taken;
        const auto written = fs::last_write_time(batch.container, taken);
        TRY(erase_in(batch.container, without_erased));
        fs::last_write_time(batch.container, written, taken);  // the oldest still goes first
        if (!rest(batch.bytes)) {
            return {};
        }
    }
    return {};
}

std::string RecordArchive::warning() const {
    Sums sums;
    {
        const std::lock_guard lock(mutex_);
        sums = sums_;
    }
    const std::uint64_t max = room(sums.bytes);
    if (sums.batches == 0 || sums.bytes < max / 2) {
        return {};
    }
    return fmt::format(
        "{} has {} MB of records of {} batches, which may be nowhere else. From {} MB on, this "
        "node deletes the oldest for good: take the files to where they stay",
        folder_,
        sums.bytes >> 20U,
        sums.batches,
        max >> 20U
    );
}

std::vector<std::string> remove_erased_files(const DataDirectory& directory, BlockIndex last) {
    std::vector<std::string> notes;
    const auto remove = [&](const fs::path& path, std::string_view why) {
        std::error_code failed;
        fs::remove_all(path, failed);
        notes.push_back(
            failed ? fmt::format("{} cannot be deleted: {}", path.string(), failed.message())
                   : fmt::format("{} is deleted: {}", path.string(), why)
        );
    };
    for (const fs::path& path : entries_of(directory.path)) {
        const std::string name = path.filename().string();
        if (name.starts_with("log.damaged-") || name.starts_with("ledger.damaged-")) {
            remove(path, "it may have what people have erased since");
        }
    }
    for (const fs::path& path : entries_of(directory.path + "/cut")) {
        if (number_in(path.filename().string()) <= last) {
            remove(path, "its commands may have what people have erased since");
        }
    }
    for (const fs::path& path : entries_of(directory.path + "/evidence")) {
        if (is_fault_until(path, last)) {
            remove(
                path,
                "it has a whole command, which people may have erased since, and without it nobody "
                "can check the leader's fault"
            );
        }
    }
    return notes;
}

BlockIndex read_erased(const DataDirectory& directory) {
    const auto text = read_file(note_of(directory), number_bytes_max);
    return text ? number_in(text->value_or("")) : 0;
}

Status write_erased(const DataDirectory& directory, BlockIndex last) {
    return write_file(
        note_of(directory), std::to_string(last) + "\n", secret_mode, Existing::replace
    );
}

}  // namespace tanji::node
