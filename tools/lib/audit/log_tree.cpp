#include "tools/lib/audit/log_tree.h"

#include "tools/lib/base/files.h"
#include "tools/lib/trust/trust.h"

#include <algorithm>
#include <cassert>
#include <span>

namespace tanji::tools {
namespace {

constexpr int levels_per_tile = 8;

// Goes down from the tile at the top. The entries of a level that are equal say at which tile of
// the level below the first difference can be.
LeafIndex first_difference(LogTree& one, LogTree& other) {
    std::uint64_t first = 0;
    for (int level = ledger::tile_level_max; level >= 0; --level) {
        const auto a = one.tile(level, first);
        const auto parted = std::ranges::mismatch(a, other.tile(level, first)).in1;
        first = first * ledger::tile_entries + static_cast<std::uint64_t>(parted - a.begin());
    }
    return first;
}

}  // namespace

LogTree LogTree::open(AuditSource source, std::string name) {
    auto note = source.get("checkpoint");
    return at(std::move(note), std::move(source), std::move(name));
}

LogTree LogTree::at(std::string note, AuditSource source, std::string name) {
    auto checkpoint = try_call([&] { return checkpoint_in(note); });
    if (!checkpoint) {
        not_proven("{}: {}", name, checkpoint.error().message);
    }
    LogTree log(std::move(source), std::move(name));
    log.note_ = std::move(note);
    log.checkpoint_ = std::move(*checkpoint);
    return log;
}

std::vector<Hash> LogTree::tile(int level, std::uint64_t n) {
    const std::vector<Hash>* found = load(level, n);
    if (found == nullptr) {
        throw *failed_;
    }
    return std::vector<Hash>(*found);
}

// Null if the tile cannot be read.
const std::vector<Hash>* LogTree::load(int level, std::uint64_t n) {
    const auto [it, is_new] = tiles_.try_emplace({level, n});
    const std::uint32_t width = ledger::tile_width(level, n, size());
    if (!is_new || width == 0) {
        return &it->second;
    }
    const std::string file = ledger::tile_path(level, n, width);
    auto bytes = try_call([&] { return source_.get(file); });
    auto hashes = bytes ? ledger::read_tile(*bytes) : Result<std::vector<Hash>>();
    if (bytes && hashes && hashes->size() == width) {
        it->second = std::move(*hashes);
        return &it->second;
    }
    tiles_.erase(it);
    if (!failed_) {
        failed_ =
            bytes ? Failure{Cause::unproven, fmt::format("{}: {} is not a tile", name_, file), {}}
                  : std::move(bytes.error());
    }
    return nullptr;
}

Hash LogTree::node(int level, std::uint64_t index) {
    const int below = level % levels_per_tile;
    const std::uint64_t first = index << static_cast<unsigned>(below);
    const std::size_t count = std::size_t{1} << static_cast<unsigned>(below);
    const std::vector<Hash>* hashes = load(level / levels_per_tile, first / ledger::tile_entries);
    if (hashes == nullptr) {
        return {};  // the caller looks at failed_
    }
    assert(first % ledger::tile_entries + count <= hashes->size());
    return ledger::tree_root(std::span(*hashes).subspan(first % ledger::tile_entries, count));
}

LogTree::LogPrefix LogTree::beginning(TreeSize size) {
    const ledger::NodeReader reader = [this](int level, std::uint64_t index) {
        return node(level, index);
    };
    LogPrefix found{
        .root = ledger::root_at(size, reader),
        .proof = ledger::consistency_proof(size, checkpoint_.size, reader),
    };
    if (failed_) {
        throw *std::exchange(failed_, std::nullopt);
    }
    const auto continued = ledger::verify_consistency(
        size, checkpoint_.size, found.root, checkpoint_.root, found.proof
    );
    if (!continued) {
        not_proven("{}: the tiles do not have the root of the checkpoint", name_);
    }
    return found;
}

bool LogTree::has_hash(LeafIndex index, const Hash& hash) {
    const auto path = ledger::inclusion_proof(index, size(), [this](int level, std::uint64_t n) {
        return node(level, n);
    });
    if (failed_) {
        throw *std::exchange(failed_, std::nullopt);
    }
    return ledger::verify_inclusion(index, size(), hash, path, checkpoint_.root).has_value();
}

bool LogTree::has_leaf(LeafIndex index, ByteView text) {
    return has_hash(index, ledger::leaf_hash(text));
}

// The entries stand in for their tile, so the path of the first one covers all others.
void LogTree::prove_bundle(std::uint64_t n, std::span<const ledger::BundledEntry> entries) {
    std::vector<Hash> hashes;
    std::ranges::transform(entries, std::back_inserter(hashes), &ledger::BundledEntry::hash);
    tiles_[{0, n}] = std::move(hashes);
    const LeafIndex first = n * ledger::tile_entries;
    const bool is_proven = has_hash(first, entries.front().hash);
    tiles_.erase({0, n});
    if (!is_proven) {
        not_proven("{} shows a false text for one of the leaves from {} on", name_, first);
    }
    prove_orders(entries);
}

void LogTree::prove_orders(std::span<const ledger::BundledEntry> entries) {
    for (const ledger::BundledEntry& entry : entries) {
        const LeafIndex order = entry.order_index;
        if (order >= size()) {
            fail(Cause::unavailable, "the order in leaf {} is not certified yet: try again", order);
        }
        if (order != 0 && !has_leaf(order, entry.order)) {
            not_proven("{} masks an entry by an order that leaf {} does not have", name_, order);
        }
    }
}

std::optional<ledger::CheckpointFork> fork_from(const std::string& note, LogTree& log) {
    auto older = checkpoint_in(note);
    assert(older.size <= log.size());
    auto then = log.beginning(older.size);
    if (then.root == older.root) {
        return std::nullopt;
    }
    ledger::CheckpointFork fork{.a = note, .b = log.note(), .prefix_root = {}, .prefix_proof = {}};
    if (older.size < log.size()) {
        fork.prefix_root = then.root;
        fork.prefix_proof = std::move(then.proof);
    }
    return fork;
}

std::optional<LogDivergence> compare_logs(LogTree& one, LogTree& other) {
    auto fork =
        one.size() <= other.size() ? fork_from(one.note(), other) : fork_from(other.note(), one);
    if (!fork) {
        return std::nullopt;
    }
    auto leaf = first_difference(one, other);
    return LogDivergence{.fork = std::move(*fork), .first_leaf = leaf};
}

ledger::NoteVerdict check_signatures(const LogTree& log, const ledger::Pinned& pinned) {
    auto verdict = ledger::check_note(log.note(), pinned);
    if (!verdict) {
        not_proven("{}: {}", log.name(), verdict.error().detail);
    }
    if (verdict->finality != ledger::Finality::certified) {
        not_proven(
            "{}: the checkpoint of {} leaves does not have the quorum of the policy",
            log.name(),
            log.size()
        );
    }
    return std::move(*verdict);
}

void check_same_history(LogTree& one, LogTree& other, const ledger::Pinned& pinned) {
    auto parting = compare_logs(one, other);
    if (!parting) {
        return;
    }
    fail(
        Cause::fork,
        "{} and {} tell different histories: leaf {} is the first that differs; {}",
        one.name(),
        other.name(),
        parting->first_leaf,
        save_evidence(parting->fork, pinned)
    );
}

std::string save_evidence(const ledger::CheckpointFork& fork, const ledger::Pinned& pinned) {
    const auto guilty = ledger::convict(fork, note_keys(pinned));
    if (!guilty) {
        return fmt::format("no key of the members is convicted: {}", guilty.error().detail);
    }
    const auto path = state_folder() / "evidence" / file_name(fork);
    const auto written = try_call([&] { return save_file(path, to_text(fork)); });
    return written ? fmt::format(
                         "{} convicts {} keys that signed both histories: anybody can check it "
                         "with tanji verify evidence",
                         path.string(),
                         guilty->size()
                     )
                   : written.error().message;
}

AuditSource AuditSource::of(const CheckContext& tool, const std::string& source) {
    return source.contains("://") ? of_node(tool, source) : of_folder(source);
}

AuditSource AuditSource::of_node(const CheckContext& tool, const std::string& url) {
    ClientOptions asked = tool.client;
    // A mirror may be in a subfolder of its host.
    const std::size_t path = std::min(url.find('/', url.find("://") + 3), url.size());
    asked.nodes = url.substr(0, path);
    asked.token_file.clear();  // only public data is read
    AuditSource source;
    source.remote_ = std::make_unique<Remote>(asked);
    source.path_ = url.substr(path);
    while (source.path_.ends_with('/')) {
        source.path_.pop_back();
    }
    return source;
}

AuditSource AuditSource::of_folder(const std::filesystem::path& folder) {
    AuditSource source;
    // A mirror has the same files as a copy, but below `log`.
    std::error_code error;
    const bool is_mirror = std::filesystem::exists(folder / "log" / "checkpoint", error);
    source.folder_ = is_mirror ? folder / "log" : folder;
    return source;
}

void AuditSource::read_originals(const CheckContext& tool) {
    if (remote_ != nullptr && !tool.client.token_file.empty()) {
        ClientOptions asked = tool.client;
        asked.nodes = remote_->url();
        with_token_ = std::make_unique<Remote>(asked);
    }
}

std::string AuditSource::get(std::string_view name) {
    if (remote_ != nullptr) {
        const std::string target = path_ + "/log/" + std::string(name);
        auto text = remote_->try_text(target);
        if (!text && text.error().code == "withheld" && with_token_ != nullptr) {
            text = with_token_->try_text(target);
        }
        if (!text && text.error().code == "pruned") {
            fail(
                Cause::not_found,
                tr("{} is behind the history horizon, and {} has no valid archive file for it: use "
                   "a node with an archive, or a mirror",
                   name,
                   remote_->url()),
                "pruned"
            );
        }
        return unwrap(std::move(text));
    }
    return read_file(folder_ / name);
}

void save_copy(const std::filesystem::path& folder, std::string_view name, std::string_view bytes) {
    if (folder.empty()) {
        return;
    }
    save_file(folder / name, bytes);
}

std::string fetch(
    AuditSource& source, const std::string& name, const std::filesystem::path& folder
) {
    auto bytes = try_call([&] { return source.get(name); });
    if (!bytes && bytes.error().cause != Cause::unavailable && bytes.error().code != "pruned") {
        fail(Cause::unproven, "{} is missing: {}", name, bytes.error().message);
    }
    if (!bytes) {
        throw bytes.error();
    }
    save_copy(folder, name, *bytes);
    return std::move(*bytes);
}

std::vector<ledger::BundledEntry> BundleFile::read_entries() const {
    const auto checked = [&](auto read) {
        if (!read) {
            not_proven("{}: {}", name(), read.error().detail);
        }
        if (read->size() != tile.width) {
            not_proven("{} has {} entries, expected {}", name(), read->size(), tile.width);
        }
        return std::move(*read);
    };
    if (tile.level == ledger::masked_entries_level) {
        return checked(ledger::read_masked_bundle(bytes, tile.n * ledger::tile_entries));
    }
    std::vector<ledger::BundledEntry> entries;
    for (const ByteView text : checked(ledger::read_bundle(bytes, tile.level))) {
        entries.push_back({.text = text, .hash = ledger::leaf_hash(text)});
    }
    return entries;
}

BundleFile read_bundle_file(const ReadLogFile& read, std::uint64_t n, TreeSize size) {
    BundleFile file;
    file.tile = {
        .level = ledger::entries_level,
        .n = n,
        .width = ledger::tile_width(ledger::entries_level, n, size),
    };
    const auto try_read = [&] { return try_call([&] { return read(file.name()); }); };
    auto bytes = try_read();
    for (const int level : {ledger::long_entries_level, ledger::masked_entries_level}) {
        if (bytes || bytes.error().cause == Cause::unavailable) {
            break;
        }
        file.tile.level = level;
        if (auto other = try_read(); other || other.error().cause == Cause::unavailable) {
            bytes = std::move(other);
        }
    }
    file.bytes = unwrap(std::move(bytes));
    return file;
}

}  // namespace tanji::tools
