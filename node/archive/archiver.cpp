#include "node/archive/archiver.h"

#include "api/client/outside.h"
#include "ledger/base/crypto.h"
#include "ledger/state/store/schema.h"
#include "node/base/file.h"
#include "node/storage/directory.h"
#include "node/storage/old_records.h"

#include <algorithm>
#include <chrono>
#include <fstream>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr TimeMs upload_within_ms = 2 * ms_per_day;
constexpr TimeMs single_after_ms = 7 * ms_per_day;
constexpr TimeMs confirm_retry_ms = 60'000;
constexpr std::chrono::seconds longest_walk(2);  // a view pins old rows of the store
constexpr std::uint32_t download_timeout_ms = 10'000;
constexpr std::size_t archived_bytes_max = 64U << 20U;
constexpr std::size_t archive_note_bytes_max = 4'096;
constexpr std::size_t queued_restores_max = 32;
constexpr std::uint64_t progress_version = 2;
constexpr TimeMs store_measure_ms = 600'000;
constexpr std::uint64_t large_store_bytes = 20'000'000'000;

// 0 for a leaf that is deleted, and therefore old.
TimeMs time_of_leaf(const ledger::View& view, LeafIndex index) {
    const auto leaf = ledger::read_leaf(view.leaf_text(index).value_or(""));
    return leaf ? leaf->time : 0;
}

std::string archive_note(const std::string& path) {
    return read_file(path, archive_note_bytes_max).value_or(std::nullopt).value_or("");
}

// Private files may expire, public ones never.
bool is_store_fault(const api::Archive::Wanted& wanted, const Error& error) {
    return error.code == ErrorCode::overloaded ||
           (error.code == ErrorCode::pruned && std::holds_alternative<api::Archive::Leaves>(wanted)
           );
}

}  // namespace

Archiver::Archiver(Dependencies parts)
    : dependencies_(std::move(parts)),
      files_(
          [this](const std::string& name) { return fetch(name); },
          [this](const CommandId& batch) { return find_old_batch(dependencies_.data_dir, batch); }
      ),
      previous_(dependencies_.view()),
      size_at_start_(previous_->head().size) {
    const auto read = [&](JsonReader& in) {
        in.integer("version", progress_version, progress_version);
        written_.next = in.integer("written", 0, ledger::tree_size_max);
        confirmed_.next = in.integer("confirmed", 0, ledger::tree_size_max);
    };
    // After damage, in a successor, and after a release that wrote whole batches, everything is
    // written again.
    if (!read_ledger_file(
            path_of("progress"), archive_note_bytes_max, previous_->head().ledger, read
        )) {
        written_ = confirmed_ = {};
    }
}

std::string Archiver::path_of(std::string_view name) const {
    return fmt::format("{}/archive-{}", dependencies_.data_dir, name);
}

void Archiver::tick() {
    if (is_busy_.exchange(true)) {
        return;
    }
    writer_.post([this] {
        measure_store();
        const Status done = work();
        const std::lock_guard lock(mutex_);
        std::string message = archive_note(path_of("lost"));
        if (!done) {
            message += (message.empty() ? "" : ". Also, ") + done.error().detail;
        }
        if (!message.empty() && message != warning_ && !stops_) {
            dependencies_.warn("archive.at_risk", message);
        }
        warning_ = std::move(message);
        ++passes_;
        is_busy_ = false;
    });
}

void Archiver::measure_store() {
    if (const TimeMs now = dependencies_.now(); std::abs(now - measured_at_) >= store_measure_ms) {
        measured_at_ = now;
        has_large_store_ = dependencies_.store_bytes() > large_store_bytes;
    }
}

Status Archiver::work() {
    const ViewPtr view = std::exchange(previous_, dependencies_.view());
    const bool has_store = !dependencies_.url.empty();
    if (dependencies_.is_quarantined() || (!has_store && !api::next_pruning(*previous_))) {
        return {};
    }
    TRY(make_directory(dependencies_.folder));
    if (has_store && !exists(path_of("password"))) {
        TRY(write_file(path_of("password"), to_hex(random_bytes(16)), secret_mode, Existing::refuse)
        );
    }
    const auto before =
        std::pair(written_.next / ledger::tile_entries, confirmed_.next / ledger::tile_entries);
    const TimeMs now = std::max(dependencies_.now(), previous_->head().time);
    TRY(walk(view, now, written_, &Archiver::write));
    if (has_store && (confirmation_ || std::abs(now - confirmed_at_) >= confirm_retry_ms)) {
        confirmed_at_ = now;
        confirmation_ = walk(view, now - upload_within_ms, confirmed_, &Archiver::confirm);
    }
    // Saved once per bundle. A restart repeats the rest, which changes nothing in the store.
    if (before !=
        std::pair(written_.next / ledger::tile_entries, confirmed_.next / ledger::tile_entries)) {
        JsonWriter out;
        out.open_object().member("ledger", view->head().ledger.hex());
        out.member("version", progress_version);
        out.member("written", written_.next).member("confirmed", confirmed_.next);
        TRY(write_file(
            path_of("progress"), out.close_object().take(), secret_mode, Existing::replace
        ));
    }
    TRY(confirmation_);
    TRY(retry_failed_read(now));
    return check_names_nobody(now);
}

// Asks to delete the whole batches only after their hashes have been written.
Status Archiver::check_names_nobody(TimeMs now) {
    const std::string folder(ArchiveFiles::whole_batches);
    if (written_.next >= size_at_start_ && std::abs(now - listed_at_) >= confirm_retry_ms) {
        listed_at_ = now;
        has_whole_batches_ =
            exists(dependencies_.folder + "/" + folder) || download(folder, false).has_value();
    }
    if (!has_whole_batches_) {
        return {};
    }
    return refuse(
        ErrorCode::internal,
        "{0} in the archive names people, and no erasure reaches it. Once all nodes that share the "
        "bucket report this, delete it and its old versions: rclone --config "
        "/etc/tanji/rclone.conf purge archive:{0}",
        folder
    );
}

// Repeats a client's failed read, so that the alarm lasts as long as the fault.
Status Archiver::retry_failed_read(TimeMs now) {
    std::unique_lock lock(mutex_);
    if (!failed_read_ || (!retry_ && std::abs(now - retried_at_) < confirm_retry_ms)) {
        return retry_;
    }
    const Wanted wanted = *std::exchange(failed_read_, std::nullopt);
    lock.unlock();
    auto restored = files_.restore(dependencies_.view(), wanted);
    retried_at_ = now;
    retry_ = {};
    if (!restored && is_store_fault(wanted, restored.error())) {
        retry_ = refusal(restored);
        lock.lock();
        failed_read_ = wanted;
    }
    return retry_;
}

// Visits the files that were due by that time.
Status Archiver::walk(const ViewPtr& view, TimeMs until, Cursor& cursor, Visit visit) {
    const auto deadline = std::chrono::steady_clock::now() + longest_walk;
    const TreeSize size = view->head().size;
    const TreeSize certified = previous_->certificate() ? previous_->certificate()->size : 0;
    for (; cursor.next < size; ++cursor.next) {
        // Waiting for the certificate keeps a divergent node's files out of a shared bucket.
        const TimeMs due = cursor.next < certified ? until : until - single_after_ms;
        const auto files = files_.completed_by(view, cursor.next);
        if (!files.empty() && time_of_leaf(*view, cursor.next) > due) {
            break;
        }
        for (const ArchiveFiles::File& file : files) {
            TRY((this->*visit)(file));
        }
        if (stops_ || std::chrono::steady_clock::now() > deadline) {
            ++cursor.next;
            break;
        }
    }
    cursor.single = std::max(cursor.single, size - size % ledger::tile_entries);
    for (; cursor.single < size && time_of_leaf(*view, cursor.single) <= until - single_after_ms;
         ++cursor.single) {
        TRY((this->*visit)(ArchiveFiles::single_leaf(view, cursor.single)));
    }
    return {};
}

Status Archiver::write(const ArchiveFiles::File& file) {
    const std::string& folder = dependencies_.folder;
    if (free_bytes({.path = folder}).value_or(UINT64_MAX) < dependencies_.free_bytes_min) {
        return refuse(
            ErrorCode::storage_full,
            "archiving has stopped: the disk of {} has less than {} MB free",
            folder,
            dependencies_.free_bytes_min >> 20U
        );
    }
    auto content = file.content();
    if (!content) {
        // Another node may have archived it. confirm() finds out.
        return content.error().code == ErrorCode::overloaded ? refusal(content) : Status();
    }
    const auto save = [&] {
        return write_file(folder + "/" + file.name, *content, secret_mode, Existing::replace);
    };
    return save() ? Status() : save();  // rclone may just have removed the empty folder
}

Status Archiver::confirm(const ArchiveFiles::File& file) {
    const bool is_spooled = exists(dependencies_.folder + "/" + file.name);
    const auto found = download(file.name, true);
    if (found) {
        return {};
    }
    if (found.error().code != ErrorCode::pruned) {
        return refuse(
            ErrorCode::internal,
            "{}: check tanji-archive-reader.service and storage.archive_url",
            found.error().detail
        );
    }
    if (is_spooled || file.content()) {
        return refuse(
            ErrorCode::internal,
            "{} has not reached the object store within two days: check tanji-archive.timer",
            file.name
        );
    }
    std::ofstream(path_of("missing"), std::ios::app) << file.name << '\n';  // the log drops repeats
    report_lost(file.name + " is neither in the object store nor on this node");
    return {};
}

// The alarm lasts until the operator deletes the note.
void Archiver::report_lost(const std::string& message) {
    dependencies_.warn("archive.lost", message);
    const std::string path = path_of("lost");
    const std::string note =
        fmt::format("{}. Copy it from another member's archive, then delete {}", message, path);
    const std::lock_guard lock(mutex_);
    std::ignore = write_file(path, note, secret_mode, Existing::refuse);  // the first one stays
}

// Its errors reach API clients, so they name no address.
Result<Bytes> Archiver::download(const std::string& name, bool first_byte) const {
    if (dependencies_.url.empty()) {
        return refuse(
            ErrorCode::pruned,
            "this node no longer keeps this data, and its archive does not have the file {}",
            name
        );
    }
    const api::SplitUrl url = api::split_url(dependencies_.url);
    api::ClientRequest request;
    request.target = url.target + (url.target.ends_with('/') ? "" : "/") + name;
    request.fields.push_back(
        {"Authorization", "Basic " + to_base64("tanji:" + archive_note(path_of("password")))}
    );
    if (first_byte) {
        request.fields.push_back({"Range", "bytes=0-0"});
    }
    const api::OutsideServer server{url.server, download_timeout_ms, archived_bytes_max};
    auto reply = stops_ ? Result<api::ClientReply>(std::unexpect) : call_outside(server, request);
    if (!reply) {
        return refuse(ErrorCode::overloaded, "the archive does not answer");
    }
    if (reply->status == 404) {
        return refuse(ErrorCode::pruned, "the archive does not have the file {}", name);
    }
    if (reply->status != 200 && reply->status != 206) {
        return refuse(
            ErrorCode::overloaded, "the archive answers with HTTP status {}", reply->status
        );
    }
    return std::move(reply->body);
}

Result<Bytes> Archiver::fetch(const std::string& name) const {
    auto spooled = read_file(dependencies_.folder + "/" + name, archived_bytes_max);
    return spooled && *spooled ? std::move(**spooled) : download(name, false);
}

void Archiver::restore(ViewPtr view, Wanted wanted, Restored done) {
    WorkThread& reader = readers_.at(next_reader_++ % readers_.size());
    if (reader.waiting() >= queued_restores_max) {
        done(refuse(ErrorCode::overloaded, "too many requests are waiting for the archive"));
        return;
    }
    reader.post([this, view = std::move(view), wanted, done = std::move(done)] {
        auto restored = files_.restore(view, wanted);
        if (!restored && restored.error().code == ErrorCode::digest_mismatch) {
            report_lost(restored.error().detail);
            restored.error().code = ErrorCode::pruned;
        } else if (!restored && is_store_fault(wanted, restored.error())) {
            const std::lock_guard lock(mutex_);
            failed_read_ = wanted;
        }
        done(std::move(restored));
    });
}

std::string Archiver::warning() const {
    const std::lock_guard lock(mutex_);
    return warning_;
}

void Archiver::stop() {
    stops_ = true;
    for (WorkThread& reader : readers_) {
        reader.stop();
    }
    writer_.stop();
    previous_.reset();
}

}  // namespace tanji::node
