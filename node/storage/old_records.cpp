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
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <sys/stat.h>

namespace tanji::node {
namespace {

namespace fs = std::filesystem;

// The records leave the node that much space, or on a small disk as much as they take.
constexpr std::uint64_t free_beside_records = 1ULL << 30;
constexpr std::uint64_t many_records_bytes = 8ULL << 30;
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

RecordArchive::RecordArchive(const std::string& data_dir) : folder_(data_dir + "/old-records") {}

// An operator may take some of the files away meanwhile.
RecordArchive::Content RecordArchive::read() const {
    Content content;
    std::error_code gone;
    for (const auto& entry : fs::directory_iterator(folder_, gone)) {
        const std::string& path = entry.path().native();
        struct stat found{};
        if (path.ends_with(container_end) && ::stat(path.c_str(), &found) == 0) {
            content.bytes += static_cast<std::uint64_t>(found.st_size);
            content.containers.push_back(path);
        }
    }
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
    sums_ = {.batches = content.containers.size(), .bytes = content.bytes};
}

Status RecordArchive::save(const std::string& path, ByteView content) const {
    return write_file(path, content, secret_mode, Existing::replace);
}

Status RecordArchive::archive_block(
    ByteView block, const Redactor& without_erased, std::uint64_t& used
) const {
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
        used += container.size();
        const std::uint64_t free = free_bytes({.path = folder_}).value_or(UINT64_MAX);
        if (free < std::min(used, free_beside_records)) {
            return refuse(ErrorCode::storage_full, "the disk has only {} MB free", free >> 20U);
        }
        TRY(save(path, container));
        TRY(save(signature_of(path), ledger::to_signature_header(signatures)));
    }
    return {};
}

Result<bool> RecordArchive::persist(
    const LogStore& log,
    BlockIndex first,
    const Redactor& without_erased,
    const std::function<bool()>& go_on
) {
    Status status;
    bool is_whole = true;
    if (first > log.first() && !exists(folder_ + "/kept-by")) {
        std::uint64_t used = read().bytes;
        const auto scanned = log.scan(log.first(), first - 1, [&](BlockIndex, ByteView block) {
            is_whole = go_on();
            status = is_whole ? archive_block(block, without_erased, used) : status;
            return is_whole && status;
        });
        status = scanned ? status : scanned;
    }
    const std::lock_guard lock(mutex_);
    failure_ = status ? "" : status.error().detail;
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
    for (const std::string& container : read().containers) {
        TRY(erase_in(container, without_erased));
        std::error_code taken;
        const std::uint64_t bytes = fs::file_size(container, taken);
        if (!rest(taken ? 0 : bytes)) {
            return {};
        }
    }
    return {};
}

std::string RecordArchive::warning() const {
    const std::uint64_t free = free_bytes({.path = folder_}).value_or(UINT64_MAX);
    const std::lock_guard lock(mutex_);
    if (!failure_.empty()) {
        return fmt::format(
            "this node prunes no blocks, because it cannot save their records in {}: {}",
            folder_,
            failure_
        );
    }
    if (sums_.batches == 0 || sums_.bytes < std::min(many_records_bytes, free / 3)) {
        return {};
    }
    return fmt::format(
        "{} has {} MB of records of {} batches, which may be nowhere else: take the files to where "
        "they stay, before they fill the disk",
        folder_,
        sums_.bytes >> 20U,
        sums_.batches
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
