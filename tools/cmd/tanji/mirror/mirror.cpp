#include "tools/cmd/tanji/mirror/mirror.h"

#include "ledger/anchor/anchor.h"
#include "ledger/base/ids.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/leaf.h"
#include "ledger/log/merkle.h"
#include "ledger/log/note.h"
#include "ledger/log/policy.h"
#include "ledger/verify/audit/replay.h"
#include "ledger/verify/audit/signers.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/mirror/new_orders.h"
#include "tools/cmd/tanji/mirror/sealing.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/audit/follow.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"
#include "tools/lib/trust/anchor_trust.h"
#include "tools/lib/trust/trust.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <string_view>
#include <system_error>
#include <vector>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace tanji::tools {

namespace fs = std::filesystem;

using ledger::tile_entries;

namespace {

// The folder of a mirror. Its subfolder `log` has the files that a node serves under /log, so any
// static host can serve the folder in place of a node. New files first wait in the subfolder
// `.new`. An interrupted run leaves them there for the next one.
class MirrorFolder {
public:
    // Creates the folder if it is missing. Fails if another process writes to it, or if it contains
    // something else.
    static MirrorFolder open(std::filesystem::path folder);

    // The mirrored checkpoint. Empty for a new mirror.
    const std::optional<ledger::Checkpoint>& before() const { return before_; }
    std::filesystem::path log() const { return folder_ / "log"; }

    // Names are those below /log. A new file is found before the one that it will replace.
    std::string read(std::string_view name) const;
    // Whether an interrupted run left this file. It was not verified.
    bool is_waiting(std::string_view name) const;
    // Adds a file, unless the same one is in place.
    void add(std::string name, std::string_view bytes);
    // Adds a bundle of masked entries. It replaces all other copies of that bundle, also the
    // partial ones, because they have the withheld text.
    void add_masked(const BundleFile& bundle);

    // Puts the added files in place, in the order in which they were added. `checkpoint` has to be
    // the last one, because it refers to the others. The partial tiles of the checkpoint before
    // stay for one more run, because a client may be reading them.
    void publish();
    // Removes all new files.
    void discard();

private:
    std::filesystem::path waiting() const { return folder_ / ".new"; }
    std::filesystem::path note_before() const { return folder_ / ".before"; }
    void remove_old_partial_tiles() const;
    void remove_replaced_bundles();
    void remove_other_copies(const ledger::Tile& kept) const;

    std::filesystem::path folder_;
    std::shared_ptr<const int> lock_;  // an open file
    std::optional<ledger::Checkpoint> before_;
    std::vector<std::string> added_;
    std::set<ledger::Tile> masked_;  // among the added files
};

// Null if another process has the lock.
std::shared_ptr<const int> lock_folder(const fs::path& folder) {
    const int file = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    std::shared_ptr<const int> lock(new int(file), [](const int* held) {
        if (*held >= 0) {
            ::close(*held);
        }
        delete held;
    });
    return file >= 0 && ::flock(file, LOCK_EX | LOCK_NB) == 0 ? lock : nullptr;
}

// The names of the partial tiles and bundles of a tree.
std::set<std::string> partial_tiles(TreeSize size) {
    std::set<std::string> names;
    for (const ledger::Tile& tile : ledger::tiles_of(size)) {
        if (tile.width < ledger::tile_entries) {
            names.insert(ledger::tile_path(tile));
            if (tile.level == ledger::entries_level) {  // the mirror has one of the three
                names.insert(ledger::tile_path(ledger::long_entries_level, tile.n, tile.width));
                names.insert(ledger::tile_path(ledger::masked_entries_level, tile.n, tile.width));
            }
        }
    }
    return names;
}

std::optional<ledger::Checkpoint> saved_checkpoint(const fs::path& file) {
    const auto note = try_read_file(file, ledger::note_bytes_max);
    const auto checkpoint =
        note ? try_call([&] { return checkpoint_in(*note); }) : ledger::Checkpoint();
    return note && checkpoint ? std::optional(*checkpoint) : std::nullopt;
}

MirrorFolder MirrorFolder::open(fs::path folder) {
    make_folder(folder);
    MirrorFolder mirror;
    mirror.folder_ = std::move(folder);
    mirror.lock_ = lock_folder(mirror.folder_);
    if (mirror.lock_ == nullptr) {
        fail(Exit::unavailable, "another process writes to the mirror {}", mirror.folder_.string());
    }
    const fs::path saved = mirror.log() / "checkpoint";
    mirror.before_ = saved_checkpoint(saved);
    std::error_code error;
    if (!mirror.before_ && fs::exists(saved, error)) {
        fail("{} is damaged, or no checkpoint", saved.string());
    }
    fs::remove_all(mirror.waiting() / "anchors", error);  // their lists name unpublished files
    return mirror;
}

bool MirrorFolder::is_waiting(std::string_view name) const {
    std::error_code error;
    return fs::exists(waiting() / name, error);
}

std::string MirrorFolder::read(std::string_view name) const {
    return read_file((is_waiting(name) ? waiting() : log()) / name);
}

void MirrorFolder::add(std::string name, std::string_view bytes) {
    if (const auto there = try_call([&] { return read(name); }); !there || *there != bytes) {
        save_file(waiting() / name, bytes);
    }
    if (is_waiting(name) && !std::ranges::contains(added_, name)) {
        added_.push_back(std::move(name));
    }
}

void MirrorFolder::add_masked(const BundleFile& bundle) {
    add(bundle.name(), bundle.bytes);
    masked_.insert(bundle.tile);
    for (const int level : {ledger::entries_level, ledger::long_entries_level}) {
        std::erase(added_, ledger::tile_path(level, bundle.tile.n, bundle.tile.width));
    }
}

void MirrorFolder::remove_replaced_bundles() {
    for (const ledger::Tile& kept : std::exchange(masked_, {})) {
        remove_other_copies(kept);
    }
}

void MirrorFolder::remove_other_copies(const ledger::Tile& kept) const {
    for (int level = ledger::masked_entries_level; level <= ledger::entries_level; ++level) {
        for (std::uint32_t width = 1; width <= tile_entries; ++width) {
            const ledger::Tile copy{.level = level, .n = kept.n, .width = width};
            const fs::path file = log() / ledger::tile_path(copy);
            if (std::error_code error; copy != kept && !fs::remove(file, error) && error) {
                fail("cannot write {}: {}", file.string(), error.message());
            }
        }
    }
}

void MirrorFolder::publish() {
    for (const std::string& name : added_) {
        const fs::path place = log() / name;
        if (name == "checkpoint") {
            remove_replaced_bundles();
        }
        if (name == "checkpoint" && before_) {
            remove_old_partial_tiles();
            write_file(note_before(), read_file(place));
        }
        make_folder(place.parent_path());
        std::error_code error;
        fs::rename(waiting() / name, place, error);
        if (error) {
            fail("cannot write {}: {}", place.string(), error.message());
        }
    }
    remove_replaced_bundles();  // --all may have added no new checkpoint
    discard();
}

void MirrorFolder::discard() {
    std::error_code error;
    fs::remove_all(waiting(), error);
    added_.clear();
    masked_.clear();
}

void MirrorFolder::remove_old_partial_tiles() const {
    const auto old = saved_checkpoint(note_before());
    if (!old) {
        return;
    }
    const auto needed = partial_tiles(before_->size);
    for (const std::string& name : partial_tiles(old->size)) {
        std::error_code error;
        if (!needed.contains(name) && std::ranges::find(added_, name) == added_.end()) {
            fs::remove(log() / name, error);
            fs::remove((log() / name).parent_path(), error);  // only if it is empty
        }
    }
}

using FileNames = std::set<std::string>;

// An anchor may be of a day that has ended, for example when its chain was unreachable.
constexpr std::ptrdiff_t overlap_days = 8;

void add_lines(FileNames& names, const Caught<std::string>& text) {
    for (const auto line : std::views::split(text.value_or(""), '\n')) {
        if (!line.empty()) {
            names.emplace(line.begin(), line.end());
        }
    }
}

std::string lines_of(const FileNames& names) {
    std::string text;
    for (const std::string& name : names) {
        text += name + "\n";
    }
    return text;
}

// Releases without anchors have no such lists.
FileNames list_in(AuditSource& source, const std::string& file) {
    auto text = try_call([&] { return source.get(file); });
    if (!text && text.error().cause == Exit::unavailable) {
        throw text.error();
    }
    FileNames names;
    add_lines(names, text);
    return names;
}

void add_anchor(AuditSource& source, MirrorFolder& mirror, const std::string& path) {
    const auto text = source.get(path);
    const auto anchor = ledger::read_anchor(text);
    if (!anchor || !path.ends_with("/" + file_name(entry_of(*anchor)))) {
        not_proven("{} is not the anchor that its name says", path);
    }
    // Renewals lengthen a time stamp, and another source may lack those that the mirror has.
    const std::string held = try_call([&] { return mirror.read(path); }).value_or("");
    const auto earlier = ledger::read_anchor(held);
    if (!earlier || id_of(*earlier) != id_of(*anchor) || held.size() <= text.size()) {
        mirror.add(path, text);
    }
}

std::size_t mirror_day(
    AuditSource& source, MirrorFolder& mirror, const std::string& day, bool rereads_stamps
) {
    const std::string folder = "anchors/" + day + "/";
    const auto theirs = list_in(source, folder + "names");
    FileNames names;
    add_lines(names, try_call([&] { return mirror.read(folder + "names"); }));
    const std::size_t before = names.size();
    for (const std::string& name : theirs) {
        const auto entry = ledger::read_file_name(name);
        const bool is_held = names.contains(name) && fs::exists(mirror.log() / folder / name);
        const bool is_stamp = entry && entry->kind == ledger::AnchorKind::timestamp;
        if (entry && (!is_held || (is_stamp && rereads_stamps))) {
            add_anchor(source, mirror, folder + name);
            names.insert(name);
        }
    }
    mirror.add(folder + "names", lines_of(names));
    return names.size() - before;
}

// Adds the anchors that the mirror does not have yet, and returns their number. A mirror that reads
// several nodes in turn has the anchors of all. Only their form is checked here: an anchor that
// contradicts the ledger is evidence, which an audit finds.
//
// A node renews a time stamp of any age under its old name, a month before its certificate ends. So
// the first run of each week reads all stamps again.
std::size_t mirror_anchors(
    AuditSource& source, MirrorFolder& mirror, const MirrorOptions& options
) {
    auto theirs = list_in(source, "anchors/days");
    std::erase_if(theirs, [](const std::string& day) { return !parse_date(day); });
    FileNames days;
    add_lines(days, try_call([&] { return mirror.read("anchors/days"); }));
    const std::string week = std::to_string(now_ms() / (7 * ms_per_day)) + "\n";
    const bool reads_all =
        options.all || try_call([&] { return mirror.read("anchors/week"); }).value_or("") != week;
    std::size_t count = 0;
    auto left = std::ssize(theirs);
    for (const std::string& day : theirs) {
        if (left-- > overlap_days && days.contains(day) && !reads_all) {
            continue;
        }
        const auto added = mirror_day(source, mirror, day, reads_all);
        count += added;
        days.insert(day);
    }
    if (!days.empty()) {
        mirror.add("anchors/days", lines_of(days));
        mirror.add("anchors/week", week);
    }
    return count;
}

// The entries of the result can be read.
BundleFile read_stored_bundle(const MirrorFolder& mirror, std::uint64_t n, TreeSize size) {
    auto file = try_call([&] {
        return read_bundle_file(
            [&](const std::string& name) { return mirror.read(name); }, n, size
        );
    });
    if (file && try_call([&] { return file->read_entries(); })) {
        return std::move(*file);
    }
    not_proven(
        "{} is missing or damaged: repair the mirror with --all",
        ledger::tile_path(
            ledger::entries_level, n, ledger::tile_width(ledger::entries_level, n, size)
        )
    );
}

Trust trust_in_log(const CliContext& tool, const std::string& genesis_file) {
    auto own = try_call([&] {
        return trust_genesis(
            genesis_file, "no ledger is pinned, so the policy comes from the log's own leaf 0"
        );
    });
    if (!own) {
        not_proven("leaf 0: {}", own.error().message);
    }
    auto trust = try_call([&] { return find_trust(tool, own->pinned.ledger, own->pinned.origin); });
    // A pin that cannot be read is an error, and not the same as no pin.
    if (!trust && tool.policy_file.empty() && try_call([&] { return pinned_ledgers(); })) {
        return without_pin(std::move(*own));
    }
    if (trust && trust->pinned.ledger != own->pinned.ledger) {
        not_proven(
            "leaf 0 belongs to ledger {}, but {} is {}",
            own->pinned.ledger.hex(),
            trust->pinned.origin,
            trust->pinned.ledger.hex()
        );
    }
    Trust found = unwrap(std::move(trust));
    found.genesis = std::move(own->genesis);
    return found;
}

void feed_change(
    ledger::GovernanceReplay& replay,
    const ledger::Genesis& genesis,
    std::uint64_t index,
    ByteView text
) {
    constexpr ByteView before_type = R"("type":")";  // its first occurrence in a leaf
    const std::size_t type = text.find(before_type);
    if (type == ByteView::npos ||
        !ledger::GovernanceReplay::concerns(text.substr(type + before_type.size()))) {
        return;
    }
    const auto leaf = ledger::read_leaf(text);
    if (!leaf || !ledger::GovernanceReplay::concerns(*leaf)) {
        return;
    }
    auto fed = ledger::check_leaf(*leaf, genesis);
    if (fed) {
        replay.drop_expired_decision(*leaf);
        fed = replay.feed(*leaf, index);
    }
    if (!fed) {
        not_proven("leaf {} ({}): {}", index, leaf->type, fed.error().detail);
    }
}

// Reads every leaf, because any of them may change the membership.
ledger::MembershipHistory replay_memberships(
    const ReadBundle& read, const ledger::Genesis& genesis, const ledger::Checkpoint& checkpoint
) {
    ledger::GovernanceReplay replay(genesis);
    ledger::TreeBuilder tree;
    for (std::uint64_t n = 0; tree.size() < checkpoint.size; ++n) {
        const auto bundle = read(n);
        for (const ledger::BundledEntry& entry : bundle.read_entries()) {
            feed_change(replay, genesis, tree.size(), entry.text);
            tree.append(entry.hash);
        }
    }
    if (tree.root() != checkpoint.root) {
        not_proven("the {} leaves do not have the root of the checkpoint", checkpoint.size);
    }
    return replay.membership_history();
}

// Whether a policy certifies the checkpoint in this note.
bool is_policy_of(const std::string& policy, const std::string& note) {
    auto parsed = ledger::Policy::parse(policy);
    const auto checkpoint = try_call([&] { return checkpoint_in(note); });
    if (!parsed || !checkpoint) {
        return false;
    }
    ledger::Pinned pinned{.origin = checkpoint->origin, .ledger = {}, .policies = {}};
    pinned.policies.push_back({.from = 0, .policy = std::move(*parsed)});
    return certifies(pinned, note);
}

std::map<LeafIndex, ledger::HandoverProof> handovers_by_leaf(std::string_view lines) {
    std::map<LeafIndex, ledger::HandoverProof> by_leaf;
    for (ledger::HandoverProof& handover : parse_handover_lines(lines)) {
        if (const auto proof = ledger::parse_log_proof(handover.proof)) {
            by_leaf.emplace(proof->index, std::move(handover));
        }
    }
    return by_leaf;
}

constexpr int levels_of_a_tile = 8;

std::string tile_bytes(std::span<const Hash> hashes) {
    std::string tile;
    for (const Hash& hash : hashes) {
        tile += hash.view();
    }
    return tile;
}

class LogMirror {
public:
    LogMirror(const CliContext& tool, AuditSource& source, MirrorFolder& mirror)
        : tool_(tool),
          source_(source),
          mirror_(mirror) {}

    ledger::Checkpoint run(const MirrorOptions& options);

private:
    void read_stored();
    void read_new(LogTree& log);
    std::vector<Hash> stored_tile(std::uint64_t n, std::uint32_t width) const;
    std::vector<Hash> new_tile(std::uint64_t n, LogTree& log);
    void append(const Hash& leaf);
    void add_upper_tiles();
    void add_keys(const std::string& note);
    void add_handovers(const MirrorOptions& options, const ledger::Pinned& pinned);
    bool has_leaf(LeafIndex index, ByteView leaf) const;
    [[noreturn]] void another_history();

    const CliContext& tool_;
    AuditSource& source_;
    MirrorFolder& mirror_;
    ledger::Checkpoint now_;
    ledger::TreeBuilder tree_;
    std::map<TreeSize, Hash> roots_;  // at the sizes of both checkpoints
    // The entries of all tiles above level 0: the roots of the full tiles below them.
    std::map<int, std::vector<Hash>> upper_;
    NewOrders orders_;
};

ledger::Checkpoint LogMirror::run(const MirrorOptions& options) {
    const auto note = source_.get("checkpoint");
    now_ = checkpoint_in(note);
    const auto& before = mirror_.before();
    if (before && !options.all) {
        read_stored();
        if (now_.size <= before->size) {
            if (roots_.at(now_.size) != now_.root) {
                another_history();
            }
            if (now_.size == before->size) {
                add_handovers(options, {});
            }
            return now_;
        }
    }
    auto log = LogTree::at(note, AuditSource::of(tool_, options.source), options.source);
    read_new(log);
    const auto read = [&](std::uint64_t n) { return read_stored_bundle(mirror_, n, now_.size); };
    const auto pinned =
        try_call([&] { return check_certified(tool_, options.source, note, read); });
    if (!pinned) {
        if (pinned.error().cause == Exit::unproven) {
            mirror_.discard();  // or the next run would resume with these leaves
        }
        throw pinned.error();
    }
    for (const BundleFile& masked : orders_.carry_out(read)) {
        mirror_.add_masked(masked);
    }
    add_upper_tiles();
    add_keys(note);
    add_handovers(options, *pinned);
    mirror_.add("checkpoint", note);
    return now_;
}

[[noreturn]] void LogMirror::another_history() {
    mirror_.discard();
    not_proven(
        "this log of {} leaves has another history than the mirrored one of {}; the mirror was not "
        "changed",
        now_.size,
        mirror_.before()->size
    );
}

// Continues at the last full tile of the mirror, and checks its tiles on the way.
void LogMirror::read_stored() {
    const ledger::Checkpoint& before = *mirror_.before();
    ledger::TreeBuilder full;
    for (std::uint64_t n = 0; tree_.size() < before.size; ++n) {
        const std::uint32_t width = ledger::tile_width(0, n, before.size);
        if (width < tile_entries) {
            full = tree_;
        }
        const auto hashes = stored_tile(n, width);
        std::ranges::for_each(hashes, [&](const Hash& hash) { append(hash); });
    }
    if (tree_.root() != before.root) {
        not_proven("the tiles of the mirror are damaged: repair it with --all");
    }
    if (before.size % tile_entries != 0) {
        tree_ = std::move(full);
    }
}

void LogMirror::read_new(LogTree& log) {
    Progress progress(tool_, "mirror", "leaves", now_.size);
    for (std::uint64_t n = tree_.size() / tile_entries; tree_.size() < now_.size; ++n) {
        const auto hashes = new_tile(n, log);
        std::ranges::for_each(hashes, [&](const Hash& hash) { append(hash); });
        progress.at(tree_.size());
    }
    if (tree_.root() != now_.root) {
        mirror_.discard();
        not_proven("the {} leaves do not have the root of the checkpoint", now_.size);
    }
    const auto& before = mirror_.before();
    if (before && before->size > now_.size) {
        fail(Exit::unavailable, "it has only {} leaves, the mirror {}", now_.size, before->size);
    }
    if (before && roots_.at(before->size) != before->root) {
        another_history();
    }
}

void LogMirror::append(const Hash& leaf) {
    tree_.append(leaf, [&](int level, std::uint64_t, const Hash& hash) {
        if (level > 0 && level % levels_of_a_tile == 0) {
            upper_[level / levels_of_a_tile].push_back(hash);
        }
    });
    const auto& before = mirror_.before();
    if (tree_.size() == now_.size || (before && tree_.size() == before->size)) {
        roots_[tree_.size()] = tree_.root();
    }
}

std::vector<Hash> LogMirror::stored_tile(std::uint64_t n, std::uint32_t width) const {
    const std::string name = ledger::tile_path(0, n, width);
    auto bytes = try_read_file(mirror_.log() / name);
    auto hashes = bytes ? ledger::read_tile(*bytes) : Result<std::vector<Hash>>();
    if (!bytes || !hashes || hashes->size() != width) {
        not_proven("{} is missing or damaged: repair the mirror with --all", name);
    }
    return std::move(*hashes);
}

// Reads a bundle, which may be left by an interrupted run, and makes its tile.
std::vector<Hash> LogMirror::new_tile(std::uint64_t n, LogTree& log) {
    const auto read = [this](const std::string& name) {
        return mirror_.is_waiting(name) ? mirror_.read(name) : source_.get(name);
    };
    const auto file = read_bundle_file(read, n, now_.size);
    const auto entries = try_call([&] {
        auto all = file.read_entries();
        log.prove_orders(all);
        return all;
    });
    if (!entries) {
        mirror_.discard();
        throw entries.error();
    }
    std::vector<Hash> hashes;
    for (const ledger::BundledEntry& entry : *entries) {
        orders_.take(n * tile_entries + hashes.size(), entry.text);
        hashes.push_back(entry.hash);
    }
    if (file.tile.level == ledger::masked_entries_level) {
        mirror_.add_masked(file);
    } else {
        mirror_.add(file.name(), file.bytes);
    }
    mirror_.add(ledger::tile_path(0, n, file.tile.width), tile_bytes(hashes));
    return hashes;
}

void LogMirror::add_upper_tiles() {
    for (const ledger::Tile& tile : ledger::tiles_of(now_.size)) {
        if (tile.level < 1) {
            continue;
        }
        const auto hashes =
            std::span(upper_.at(tile.level)).subspan(tile.n * tile_entries, tile.width);
        mirror_.add(ledger::tile_path(tile), tile_bytes(hashes));
    }
}

// The policy and the keys are a convenience: readers verify with their own. A policy that is newer
// than the checkpoint comes with the next one.
void LogMirror::add_keys(const std::string& note) {
    const auto policy = try_call([&] { return source_.get("policy"); });
    if (policy && is_policy_of(*policy, note)) {
        mirror_.add("policy", *policy);
    }
    const auto keys = try_call([&] { return source_.get("vkeys"); });
    const auto is_key = [](auto line) {
        return line.empty() || ledger::parse_vkey(std::string_view(line)).has_value();
    };
    const bool sound = keys && std::ranges::all_of(std::views::split(*keys, '\n'), is_key);
    if (sound) {
        mirror_.add("vkeys", *keys);
    }
}

// Keeps the mirror's certificates, and adds those of the source that the voters before them have
// cosigned. A source can replace only one that does not continue the chain.
void LogMirror::add_handovers(const MirrorOptions& options, const ledger::Pinned& pinned) {
    const std::string theirs = read_handover_lines(tool_, options.source);
    const std::string own = read_handover_lines(tool_, mirror_.log().string());
    if (theirs == own) {
        return;
    }
    auto kept = handovers_by_leaf(own);
    std::multimap<LeafIndex, ledger::HandoverProof> offered(kept.begin(), kept.end());
    offered.merge(handovers_by_leaf(theirs));
    const auto file = genesis_file_in(read_stored_bundle(mirror_, 0, now_.size));
    const Trust founders = trust_genesis(founding_file(tool_, file, now_.origin), {});
    const auto min_cosigners = ledger::genesis_memberships(*founders.genesis).min_cosigners;
    ledger::KnownVoters voters = {
        now_.origin, min_cosigners, 0, founders.pinned.policies.front().policy
    };
    for (const auto& [index, handover] : offered) {
        if (index < voters.from) {
            continue;  // the mirror's own certificate has proven this change
        }
        auto next = ledger::advance(voters, handover);
        // After a gap in the certificates, only the pin knows the voters.
        if (const auto* then = ledger::policy_for(pinned, index); !next && then != nullptr) {
            next = ledger::advance({now_.origin, min_cosigners, 0, then->policy}, handover);
        }
        if (next && has_leaf(index, handover.leaf)) {
            voters = std::move(*next);
            kept.insert_or_assign(index, handover);
        }
    }
    std::string lines;
    for (const auto& [index, handover] : kept) {
        lines += ledger::to_text(handover) + "\n";
    }
    mirror_.add(std::string(handovers_file), lines);
}

bool LogMirror::has_leaf(LeafIndex index, ByteView leaf) const {
    if (index >= now_.size) {
        return false;
    }
    const auto bundle = read_stored_bundle(mirror_, index / tile_entries, now_.size);
    return std::ranges::count(bundle.read_entries(), leaf, &ledger::BundledEntry::text) > 0;
}

// Reads what is new in a log, and adds it to the new files of the mirror. Fails as unproven unless
// the checkpoint is certified by the members, all leaves have its root, and it continues the
// mirrored log. With --all, reads the whole log again and replaces every file.
ledger::Checkpoint mirror_log(
    const CliContext& tool, AuditSource& source, MirrorFolder& mirror, const MirrorOptions& options
) {
    return LogMirror(tool, source, mirror).run(options);
}

// tanji mirror

void print_mirror(const CliContext& tool, TreeSize before, TreeSize now, std::size_t anchors) {
    const TreeSize size = std::max(before, now);
    if (tool.json) {
        tool.print(
            json_object({{"size", size}, {"new_leaves", size - before}, {"new_anchors", anchors}})
        );
        return;
    }
    tool.tick(
        true,
        fmt::format(
            "the mirror has {} leaves, {} of them new, and {} new anchors",
            with_separators(size),
            with_separators(size - before),
            anchors
        )
    );
    if (now < before) {
        tool.log_info(fmt::format("the source is behind the mirror: it has only {} leaves", now));
    }
}

void bring_up_to_date(CliContext& tool, const MirrorOptions& options) {
    const auto seal_keys = find_seal_keys(options);
    auto folder = MirrorFolder::open(options.folder);
    const TreeSize before = folder.before() ? folder.before()->size : 0;
    AuditSource source = AuditSource::of(tool, options.source);
    const bool resumes = folder.is_waiting("tile");
    auto anchors = mirror_anchors(source, folder, options);
    auto mirrored = try_call([&] { return mirror_log(tool, source, folder, options); });
    // The interrupted run may have read its leaves from another source, which forged them.
    if (resumes && !mirrored && mirrored.error().cause == Exit::unproven) {
        folder.discard();
        anchors = mirror_anchors(source, folder, options);
        mirrored = mirror_log(tool, source, folder, options);
    }
    const auto checkpoint = unwrap(std::move(mirrored));
    folder.publish();
    // For `tanji trust add`, when no node is left to ask.
    const TreeSize size = std::max(before, checkpoint.size);
    const auto genesis = genesis_file_in(read_stored_bundle(folder, 0, size));
    const auto file = std::filesystem::path(options.folder) / "genesis.json";
    write_file(file, founding_file(tool, genesis, checkpoint.origin));
    print_mirror(tool, before, checkpoint.size, anchors);
    // After the checkpoint is published, so that a failing signer does not hold up the mirror.
    if (!seal_keys.empty()) {
        const auto read = [&](std::uint64_t n) { return read_stored_bundle(folder, n, size); };
        const auto stage = [&](const std::string& name, ByteView text) { folder.add(name, text); };
        stage_seal(tool, options, {folder.log(), sha256(read_file(file)), read, stage, seal_keys});
        folder.publish();
        tool.tick(true, tool.text(tr("the seal of {} covers them", options.seal)));
    }
}

}  // namespace

std::string genesis_file_in(const BundleFile& first) {
    const auto leaf = ledger::read_leaf(first.read_entries().front().text);
    const JsonValue* file = leaf ? leaf->public_part.find("genesis") : nullptr;
    if (!(file != nullptr && file->string() != nullptr)) {
        not_proven("leaf 0 is not a genesis leaf");
    }
    return std::string(*file->string());
}

bool certifies(const ledger::Pinned& pinned, const std::string& note) {
    const auto verdict = ledger::check_note(note, pinned);
    return verdict && verdict->finality == ledger::Finality::certified;
}

ledger::Pinned check_certified(
    const CliContext& tool,
    const std::string& source,
    const std::string& note,
    const ReadBundle& read
) {
    const auto checkpoint = checkpoint_in(note);
    const auto trust =
        trust_in_log(tool, founding_file(tool, genesis_file_in(read(0)), checkpoint.origin));
    if (certifies(trust.pinned, note)) {
        return trust.pinned;
    }
    const auto membership_history = replay_memberships(read, *trust.genesis, checkpoint);
    auto policies = followed(trust.pinned, membership_history);
    if (!certifies(policies, note)) {
        not_proven(
            "the checkpoint of {} leaves does not have the quorum of the policy", checkpoint.size
        );
    }
    accept_replayed(tool, trust, membership_history, note, read_handover_lines(tool, source));
    auto pinned = try_call([&] { return pin_policies(membership_history, checkpoint.size); });
    if (!pinned && pinned.error().cause == Exit::unproven) {
        throw pinned.error();
    }
    return policies;
}

void mirror(CliContext& tool, const MirrorOptions& options) {
    bring_up_to_date(tool, options);
}

void register_mirror(Group& top) {
    Subcommand command = top.add("mirror", "copy the public log to static files");
    command.examples(
        "tanji mirror http://127.0.0.1:8460 site",
        "rclone sync site store:ledger && tanji audit https://ledger.example",
        "tanji mirror http://127.0.0.1:8460 site --seal bureau --sign ./sign-sm2"
    );
    auto& options = command.run_with(mirror);
    command.option("SOURCE", &options.source, "URL of a node or of another mirror").required();
    command.option("FOLDER", &options.folder, "folder of the mirror").required();
    command.option("--all", &options.all, "read the whole log again, to repair a damaged mirror");
    command.option("--seal", &options.seal, "publish an SM2 seal of this [[seal]] in anchors.toml");
    command.option("--sign", &options.sign, "shell command that prints the SM2 signature of stdin");
    add_anchors_options(command, options.anchors);
}

}  // namespace tanji::tools
