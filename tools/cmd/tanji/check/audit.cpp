// `tanji audit`: verifies the whole public transparency log, from a node, a mirror or a saved copy.
//
// It reads the checkpoint, tiles and entry bundles (C2SP tlog-tiles), recomputes the RFC 6962
// Merkle tree, verifies the leaves' signatures and replays them in order
// (ledger/verify/audit/replay.h). The root must be that of a checkpoint cosigned by the quorum that
// follows from genesis. The monthly totals that members signed must be those of the log.
// audit_history.h then looks for forks and truncation. With a token, audit_records.h and
// audit_custody.h also check private data, and audit_statement.h writes the statement of a year.
//
// Bundles are fetched and verified in parallel (prefetcher.h); the tree and the replay are
// sequential. What grows with records, sales and accounts spills to a file (audit_scratch.h).

#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/successor.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/leaf.h"
#include "ledger/log/merkle.h"
#include "ledger/log/policy.h"
#include "ledger/verify/audit/replay.h"
#include "ledger/verify/audit/savings.h"
#include "tools/cmd/tanji/check/audit_report.h"
#include "tools/cmd/tanji/check/audit_statement.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/month/settled.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/audit/audit_custody.h"
#include "tools/lib/audit/audit_history.h"
#include "tools/lib/audit/audit_records.h"
#include "tools/lib/audit/audit_scratch.h"
#include "tools/lib/audit/audit_withheld.h"
#include "tools/lib/audit/follow.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/audit/prefetcher.h"
#include "tools/lib/audit/seal_check.h"
#include "tools/lib/base/format.h"
#include "tools/lib/trust/anchor_trust.h"
#include "tools/lib/trust/trust.h"

#include <algorithm>
#include <cstdint>
#include <ctime>
#include <deque>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string>

namespace tanji::tools {
namespace {

// Up to 256 entries of the log that passed every check that needs no other bundle: they match the
// hashes in the tile of level 0, each is a valid leaf, and its signatures are valid.
struct Bundle {
    std::vector<Hash> hashes;
    std::vector<ledger::Leaf> leaves;
    std::vector<Hash> sm3_hashes;      // of the leaves that a seal covers
    std::optional<BundleFile> masked;  // if its orders have yet to be proven
};

struct BundleReader {
    const ledger::Genesis& genesis;
    TreeSize size = 0;           // of the whole log
    std::uint64_t from = 0;      // signatures of earlier leaves are not checked
    std::filesystem::path copy;  // folder for a copy of what was read, or empty
    TreeSize sealed = 0;         // so many leaves need their SM3 hash

    Bundle read(AuditSource& source, std::uint64_t n) const;
    Hash sealed_hash(AuditSource& source, LeafIndex index) const;
};

using FetchFile = std::function<std::string(const std::string& name)>;

// Compares the hashes of the entries with the tile of level 0. A difference is reported with its
// offset in both files.
void check_hashes(
    const BundleReader& reader,
    AuditSource& source,
    const BundleFile& file,
    const std::vector<ledger::BundledEntry>& entries
) {
    const auto [level, n, width] = file.tile;
    const std::string name = ledger::tile_path(0, n, width);
    const auto bytes = fetch(source, name, reader.copy);
    const auto tile = ledger::read_tile(bytes);
    if (!tile || tile->size() != width) {
        not_proven("{} does not contain {} hashes", name, width);
    }
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const auto offset = static_cast<std::size_t>(entries[i].text.data() - file.bytes.data());
        if (entries[i].hash != (*tile)[i]) {
            not_proven(
                "leaf {}: bytes {}-{} of {} do not hash to bytes {}-{} of {}",
                n * ledger::tile_entries + i,
                offset,
                offset + entries[i].text.size() - 1,
                file.name(),
                i * Hash::length,
                (i + 1) * Hash::length - 1,
                name
            );
        }
    }
}

// The SM3 hash of a masked entry cannot be computed. The seal's root covers that in its tile.
Hash BundleReader::sealed_hash(AuditSource& source, LeafIndex index) const {
    const std::uint64_t n = index / ledger::tile_entries;
    const std::string name = "sm3/" + ledger::tile_path(0, n, ledger::tile_width(0, n, sealed));
    const auto tile = ledger::read_tile(fetch(source, name, copy));
    if (!tile || tile->size() <= index % ledger::tile_entries) {
        not_proven("{} is missing or damaged: seal the mirror again with --all", name);
    }
    return (*tile)[index % ledger::tile_entries];
}

Bundle BundleReader::read(AuditSource& source, std::uint64_t n) const {
    const auto file = read_bundle_file(
        [&](const std::string& each) { return fetch(source, each, copy); }, n, size
    );
    const std::string name = file.name();
    const auto entries = file.read_entries();
    check_hashes(*this, source, file, entries);
    Bundle bundle;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const std::uint64_t index = n * ledger::tile_entries + i;
        auto leaf = ledger::read_leaf(entries[i].text);
        if (!leaf) {
            not_proven("leaf {} in {}: {}", index, name, leaf.error().detail);
        }
        leaf->is_masked = entries[i].order_index != 0;
        if (auto known = ledger::check_command_known(*leaf); !known) {
            not_proven("leaf {} in {}: {}", index, name, known.error().detail);
        }
        if (index >= from) {
            if (auto checked = ledger::check_leaf(*leaf, genesis); !checked) {
                not_proven("leaf {} in {}: {}", index, name, checked.error().detail);
            }
        }
        if (index < sealed) {
            bundle.sm3_hashes.push_back(
                leaf->is_masked ? sealed_hash(source, index)
                                : sm3(ledger::leaf_prefix, entries[i].text)
            );
        }
        bundle.hashes.push_back(entries[i].hash);
        bundle.leaves.push_back(std::move(*leaf));
    }
    if (file.tile.level == ledger::masked_entries_level) {
        bundle.masked = file;
    }
    return bundle;
}

void check_upper_tiles(
    const FetchFile& fetch, TreeSize size, const std::map<int, std::vector<Hash>>& roots
) {
    for (const ledger::Tile& tile : ledger::tiles_of(size)) {
        if (tile.level < 1) {
            continue;
        }
        const std::string name = ledger::tile_path(tile);
        const auto bytes = fetch(name);
        const auto hashes = ledger::read_tile(bytes);
        if (!hashes || hashes->size() != tile.width) {
            not_proven("{} does not contain {} hashes", name, tile.width);
        }
        const std::vector<Hash>& made = roots.at(tile.level);
        for (std::size_t i = 0; i < hashes->size(); ++i) {
            if ((*hashes)[i] != made[tile.n * ledger::tile_entries + i]) {
                not_proven(
                    "bytes {}-{} of {} are not the root of the tile below",
                    i * Hash::length,
                    (i + 1) * Hash::length - 1,
                    name
                );
            }
        }
    }
}

// Compares the sums that the members have signed with those of the log. Browsers rely on them.
class SavingsAudit {
public:
    // Reads the signed sums. Most copies have none, and then nothing is compared.
    // Call it before the checkpoint is read, so that the log covers them.
    static SavingsAudit open(AuditSource& source);

    // Adds up the leaf that `replay` has taken last. REQUIRES: it was called for all before. Keeps
    // references to `genesis` and `replay`.
    void take(
        const ledger::Leaf& leaf, const ledger::Genesis& genesis, const ledger::Replay& replay
    );

    // The size of the log whose sums were compared, and are signed by enough members. 0 if there
    // are none, or if they are about a newer log.
    TreeSize checked(const ledger::Pinned& pinned) const;
    // The same for version 2. It is compared even without a quorum, which is no fault during an
    // upgrade.
    TreeSize checked_2(const ledger::Pinned& pinned) const;

private:
    std::optional<ledger::SignedSavings> stated_;
    std::optional<ledger::SignedSavings> stated_2_;
    std::optional<ledger::Savings> savings_;
    std::map<CommandId, ledger::BatchExtent> extents_;
    TreeSize taken_ = 0;
};

SavingsAudit SavingsAudit::open(AuditSource& source) {
    const auto read = [&](std::string_view name) {
        const auto answer = try_call([&] { return source.get(name); });
        auto stated = answer ? ledger::read_signed_savings(*answer) : std::nullopt;
        if (answer && !stated) {
            not_proven("the signed sums of the log cannot be read");
        }
        return stated;
    };
    SavingsAudit audit;
    audit.stated_ = read("savings");
    audit.stated_2_ = read("savings/2");
    return audit;
}

void SavingsAudit::take(
    const ledger::Leaf& leaf, const ledger::Genesis& genesis, const ledger::Replay& replay
) {
    const TreeSize size = stated_ ? stated_->size : 0;
    const TreeSize size_2 = stated_2_ ? stated_2_->size : 0;
    if (taken_ >= std::max(size, size_2)) {
        return;
    }
    if (!savings_) {
        savings_.emplace(
            genesis,
            ledger::Savings::Earlier{
                .credit_class = [&replay](const CommandId& batch
                                ) { return replay.batches().at(batch).credit_class; },
                .methodology = [&replay](const std::string& ref
                               ) { return replay.methodology_text(ref); },
                .extent = [this](const CommandId& batch) { return extents_[batch]; },
            }
        );
    }
    if (leaf.applied && leaf.type == "activity.submit") {
        extents_.emplace(leaf.id, ledger::extent_in(leaf));
    }
    savings_->add(leaf);
    taken_ = replay.leaves();
    if ((taken_ == size && savings_->texts(size, leaf.time).sums != stated_->texts.sums) ||
        (taken_ == size_2 && savings_->texts_2(size_2, leaf.time).sums != stated_2_->texts.sums)) {
        not_proven("the members have signed other sums than those of the first {} leaves", taken_);
    }
}

TreeSize SavingsAudit::checked(const ledger::Pinned& pinned) const {
    if (!stated_ || taken_ < stated_->size) {
        return 0;
    }
    if (!ledger::has_quorum(*stated_, pinned)) {
        not_proven("too few members have signed the sums that the node shows");
    }
    return stated_->size;
}

TreeSize SavingsAudit::checked_2(const ledger::Pinned& pinned) const {
    const bool is_compared = stated_2_ && taken_ >= stated_2_->size;
    return is_compared && ledger::has_quorum(*stated_2_, pinned) ? stated_2_->size : 0;
}

[[noreturn]] void fail_leaf(LeafIndex index, const std::string& type, const Error& error) {
    not_proven("leaf {} ({}) contradicts the leaves before it: {}", index, type, error.detail);
}

class Audit {
public:
    Audit(CliContext& tool, const AuditOptions& options)
        : tool_(tool),
          options_(options),
          jobs_(
              options.jobs > 0 ? options.jobs : std::max(1U, std::thread::hardware_concurrency())
          ) {}

    void run();

private:
    AuditSource open_source() const {
        AuditSource source = AuditSource::of(tool_, options_.source);
        source.read_originals(tool_);
        return source;
    }
    std::string fetch(AuditSource& source, const std::string& name) const {
        return tools::fetch(source, name, history_.copy().unproven());
    }
    void read_genesis_leaf(AuditSource& source);
    void read_checkpoint(AuditSource& source);
    void check_checkpoint(const ledger::Pinned& pinned);
    void check_quorum();
    void replay_log();
    void walk();
    void take(std::uint64_t n, const Bundle& bundle);
    void take_orders(const BundleFile& file, LogTree& log);
    void check_history();
    bool check_withheld();
    void open_debts();
    void open_year(AuditSource& source);
    void read_horizon();
    CliContext asking_node() const;

    TreeSize size() const { return checkpoint_.checkpoint.size; }
    std::uint64_t bundle_count() const {
        return (size() + ledger::tile_entries - 1) / ledger::tile_entries;
    }

    CliContext& tool_;
    const AuditOptions& options_;
    unsigned jobs_;
    std::shared_ptr<ledger::Scratch> scratch_ = make_audit_scratch(tool_, audit_scratch_folder());
    AuditHistory history_;
    std::string note_;
    std::optional<ledger::Genesis> genesis_;
    Trust trust_;
    ledger::NoteVerdict checkpoint_;
    bool doubtful_ = false;    // certified only by a later membership, or not at all
    TimeMs horizon_ = 0;       // as the node states it
    TimeMs pruned_until_ = 0;  // private data up to this time is not audited
    std::optional<ledger::Replay> replay_;
    std::optional<SavingsAudit> savings_;
    std::optional<DebtsAudit> debts_;
    CoveredBatches covered_;
    std::optional<RecordsAudit> records_;
    std::optional<YearAudit> year_;
    std::optional<CustodyAudit> custody_;
    SealAudit seals_;
    WithheldAudit withheld_;
    ledger::TreeBuilder tree_;
    // Roots of the full tiles of each level, computed from the leaves. Level 1 has one for every
    // 256 leaves.
    std::map<int, std::vector<Hash>> nodes_;
};

// Reads the genesis file in leaf 0 and checks that it belongs to the ledger that the user trusts
// (--policy or a pin). Without either, the policy in leaf 0 itself is used.
void Audit::read_genesis_leaf(AuditSource& source) {
    const auto bundle =
        read_bundle_file([&](const std::string& each) { return fetch(source, each); }, 0, size());
    const std::string name = bundle.name();
    const auto leaf = ledger::read_leaf(bundle.read_entries().front().text);
    const JsonValue* file = leaf ? leaf->public_part.find("genesis") : nullptr;
    if (file == nullptr || file->string() == nullptr || leaf->type != "ledger.genesis") {
        not_proven("leaf 0 in {} is not a genesis leaf", name);
    }
    const std::string founding =
        founding_file(tool_, *file->string(), checkpoint_.checkpoint.origin);
    auto genesis = ledger::read_genesis(founding);
    if (!genesis) {
        not_proven("leaf 0 in {}: {}", name, genesis.error().detail);
    }
    genesis_ = std::move(*genesis);
    use_ledger_zone(genesis_->utc_offset_minutes);
    auto trust = try_call([&] { return find_trust(tool_, genesis_->ledger, genesis_->origin); });
    // A pin that cannot be read is an error, and not the same as no pin.
    if (!trust && tool_.policy_file.empty() && try_call([&] { return pinned_ledgers(); })) {
        trust = without_pin(trust_genesis(
            founding, "no ledger is pinned, so the policy comes from the log's own leaf 0"
        ));
    }
    if (!trust) {
        throw trust.error();
    }
    if (trust->pinned.ledger != genesis_->ledger) {
        not_proven(
            "leaf 0 belongs to ledger {}, but the trusted policy of {} is for ledger {}",
            genesis_->ledger.hex(),
            trust->pinned.origin,
            trust->pinned.ledger.hex()
        );
    }
    trust_ = std::move(*trust);
    tool_.log_info(fmt::format("ledger {}: {}", genesis_->ledger.hex(), trust_.source));
}

void Audit::read_checkpoint(AuditSource& source) {
    auto note = try_call([&] { return fetch(source, "checkpoint"); });
    if (!note && options_.source.contains("://")) {
        note.error().cause = Exit::unavailable;  // the node has just begun, or came back alone
    }
    note_ = unwrap(std::move(note));
    checkpoint_.checkpoint = checkpoint_in(note_);
    // Check the checkpoint with the pinned policy first. Leaf 0 then has to belong to the pinned
    // ledger.
    auto pinned =
        try_call([&] { return find_trust(tool_, Hash{}, checkpoint_.checkpoint.origin); });
    if (pinned) {
        check_checkpoint(pinned->pinned);
    }
    read_genesis_leaf(source);
    check_checkpoint(trust_.pinned);
}

void Audit::check_checkpoint(const ledger::Pinned& pinned) {
    auto verdict = ledger::check_note(note_, pinned);
    const TreeSize claimed = checkpoint_.checkpoint.size;
    const bool certified = verdict && verdict->finality == ledger::Finality::certified;
    // Members may have changed since the first policy. Decide after the leaves were replayed.
    doubtful_ = !certified && (verdict || verdict.error().reason == "log");
    if (doubtful_ && !replay_) {
        return;
    }
    if (!verdict) {
        not_proven(
            "the checkpoint of {} leaves: {}: {}",
            claimed,
            verdict.error().reason,
            verdict.error().detail
        );
    }
    if (verdict->finality != ledger::Finality::certified) {
        not_proven("the checkpoint of {} leaves does not have the quorum of the policy", claimed);
    }
    checkpoint_ = std::move(*verdict);
}

void Audit::run() {
    if (!options_.statement.empty()) {
        check_statement_options(tool_, options_);
    }
    auto history = AuditHistory::open(options_);
    history_ = std::move(history);
    AuditSource source = open_source();
    auto savings = SavingsAudit::open(source);
    savings_.emplace(std::move(savings));
    seals_.read(source);
    read_checkpoint(source);
    if (!options_.statement.empty()) {
        open_year(source);
    }
    warn_of_scratch_space(asking_node(), options_, size());
    history_.gather(tool_, *genesis_, checkpoint_.checkpoint, source);
    if (year_) {
        check_statement_log(options_, history_, size());
    }
    replay_.emplace(*genesis_, scratch_);
    read_horizon();
    open_debts();
    if (!tool_.token_file.empty()) {
        records_.emplace(tool_, jobs_, pruned_until_, options_, covered_, *scratch_);
        custody_.emplace(asking_node(), jobs_, *scratch_).find_oldest_block();
    }
    const auto begun = std::chrono::steady_clock::now();
    const std::clock_t cpu_begun = std::clock();
    replay_log();
    const auto fetching = [&](const std::string& name) { return fetch(source, name); };
    check_upper_tiles(fetching, size(), nodes_);
    check_quorum();
    if (tree_.root() != checkpoint_.checkpoint.root) {
        not_proven("the {} leaves do not have the root of the checkpoint", size());
    }
    if (horizon_ != 0 && !replay_->may_be_pruned(horizon_, ledger_now_ms() + ms_per_day)) {
        not_proven(
            "the node has pruned its history up to {}, but no decision in this log allows that",
            local_time_text(horizon_)
        );
    }
    const CheckedSeals seals = seals_.finish(trust_.pinned, history_.trust(), options_.source);
    check_history();
    const bool lacks_originals = check_withheld();
    if (debts_) {
        debts_->compare(size());
    }
    const ledger::Pinned policies = followed(trust_.pinned, replay_->membership_history());
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - begun;
    const auto ticks = static_cast<double>(std::clock() - cpu_begun);
    Audited audited{
        .genesis = *genesis_,
        .checkpoint = checkpoint_,
        .replay = *replay_,
        .history = history_,
        .covered = covered_,
        .seals = seals,
        .orders = withheld_.orders(),
        .lacks_originals = lacks_originals,
        .debts = debts_ ? &*debts_ : nullptr,
        .records = records_ ? &*records_ : nullptr,
        .custody = custody_ ? &*custody_ : nullptr,
        .savings = savings_->checked(policies),
        .savings_2 = savings_->checked_2(policies),
        .pruned_until = pruned_until_,
        .is_pinned = trust_.root != TrustRoot::unpinned,
        .seconds = took.count(),
        .cpu_seconds = ticks / CLOCKS_PER_SEC
    };
    if (year_) {
        const YearBooks books = year_->close(*replay_, covered_, *records_);
        if (try_call([&] { history_.verdict(); })) {
            const JsonValue exact = read_exact_money(asking_node());
            audited.statement = write_statement(options_, audited, books, exact);
        } else {
            tool_.log_info(tr("no statement was written, because the audit is not complete"));
        }
    }
    print_audit(tool_, audited);
    if (audited.statement && !tool_.json) {
        print_statement(tool_, *audited.statement);
    }
    history_.verdict();
}

// What is not public comes from a node: the one that is audited, or --node for a saved copy.
CliContext Audit::asking_node() const {
    CliContext asking = tool_;
    if (options_.source.starts_with("http")) {
        asking.node = options_.source;
    }
    return asking;
}

// The horizon advances during the audit, so the day after it is skipped too.
void Audit::read_horizon() {
    if (!tool_.token_file.empty() || !options_.debts.empty()) {
        CliContext asking = asking_node();
        asking.token_file.clear();
        Remote remote(asking);
        horizon_ = fetch_ledger_info(remote).horizon;
        pruned_until_ = horizon_ != 0 ? horizon_ + ms_per_day : 0;
    }
}

// Reads the year's totals right after the checkpoint, so that revocations during a long audit do
// not matter. One between the two reads needs a newer checkpoint.
void Audit::open_year(AuditSource& source) {
    constexpr int tries = 10;
    for (int i = 0; i < tries; ++i) {
        if (auto stated = read_stated_batches(asking_node(), options_.statement, size())) {
            year_.emplace(options_.statement, std::move(*stated), *scratch_);
            return;
        }
        if (!options_.source.contains("://")) {
            break;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(500));
        read_checkpoint(source);
    }
    fail(
        Exit::unavailable,
        "batches of {} have changed since this checkpoint: audit the node again",
        options_.statement
    );
}

void Audit::open_debts() {
    if (options_.debts.empty()) {
        return;
    }
    debts_.emplace(DebtsAudit::open(asking_node(), options_.debts, pruned_until_));
}

// Checks that this log is the history that others know, then saves its state for the next audit.
void Audit::check_history() {
    auto log = LogTree::at(note_, open_source(), options_.source);
    history_.compare(tool_, log, followed(trust_.pinned, replay_->membership_history()));
    if (auto pinned = try_call([&] { return pin_policies(replay_->membership_history(), size()); });
        !pinned) {
        if (pinned.error().cause == Exit::unproven) {
            throw pinned.error();
        }
        tool_.log_info(pinned.error().message
        );  // a valid log stays valid if the pins cannot be saved
    }
    history_.save(tool_, log);
}

// Returns whether the node refused an original to the token. That fails no audit, because it owes
// them only to registrars and verifiers, and a token does not show its member's role.
bool Audit::check_withheld() {
    auto log = LogTree::at(note_, open_source(), options_.source);
    withheld_.check_orders(log, open_source());
    if (const auto other_size = history_.other_size()) {
        withheld_.compare(
            log, AuditSource::of(tool_, options_.compare), *other_size, options_.compare
        );
    }
    if (!records_ || !withheld_.has_masked()) {
        return false;
    }
    const std::string url = Remote(asking_node()).url();
    AuditSource node = AuditSource::of(tool_, url);
    node.read_originals(tool_);
    return withheld_.compare(log, std::move(node), size(), url).has_value();
}

// Checks the checkpoint with the newest policy. Every change of the membership is a leaf, and
// follows from a decision by the governors in the genesis file.
void Audit::check_quorum() {
    const ledger::MembershipHistory& membership_history = replay_->membership_history();
    if (!doubtful_ && membership_history.memberships.size() == 1) {
        return;
    }
    check_checkpoint(followed(trust_.pinned, membership_history));
    const std::string handovers = read_handover_lines(tool_, options_.source);
    accept_replayed(tool_, trust_, membership_history, note_, handovers);
    if (!handovers.empty()) {
        save_copy(history_.copy().unproven(), handovers_file, handovers);
    }
}

// Repeated commands and false conflicts show only after the walk. They can be the cause of a
// mismatch that ended it, so they are reported first.
void Audit::replay_log() {
    const auto walked = try_call([&] { walk(); });
    if (walked || walked.error().cause == Exit::unproven) {
        if (const auto repeated = replay_->finish()) {
            fail_leaf(repeated->index, repeated->type, repeated->error);
        }
        if (records_) {
            records_->check_conflicts();
        }
    }
    unwrap(walked);
}

void Audit::walk() {
    // One leaf can have thousands of records, so these count as progress, too.
    const auto summary = records_ ? Remote(asking_node()).try_json("/v1/summary") : JsonValue();
    const std::uint64_t total = size() + (summary ? number_of(*summary, "records") : 0);
    Progress progress(tool_, "audit", records_ ? "leaves and records" : "leaves", total);
    const BundleReader reader{
        .genesis = *genesis_,
        .size = size(),
        .from = options_.from,
        .copy = history_.copy().unproven(),
        .sealed = seals_.size()
    };
    std::deque<AuditSource> sources;  // a connection for each thread
    for (unsigned i = 0; i < jobs_; ++i) {
        sources.push_back(open_source());
    }
    Prefetcher<Caught<Bundle>> bundles(bundle_count(), jobs_, [&](std::size_t n, unsigned thread) {
        return try_call([&] { return reader.read(sources[thread], n); });
    });
    auto log = LogTree::at(note_, open_source(), options_.source);
    for (std::uint64_t n = 0; n < bundle_count(); ++n) {
        const auto bundle = unwrap(bundles.next());
        if (bundle.masked) {
            take_orders(*bundle.masked, log);
        }
        take(n, bundle);
        if (records_) {
            records_->take(bundle.leaves, *replay_, [&](std::uint64_t done) { progress.at(done); });
        }
        if (custody_) {
            custody_->take(bundle.leaves, *replay_);
        }
        progress.at(tree_.size() + (records_ ? records_->taken() : 0));
    }
    if (records_) {
        records_->finish(*replay_);
    }
}

void Audit::take_orders(const BundleFile& file, LogTree& log) {
    if (year_) {
        fail(
            "{} has withheld entries, and a statement needs their originals: audit a node with a "
            "verifier's or registrar's token",
            file.name()
        );
    }
    const auto entries = file.read_entries();
    log.prove_orders(entries);
    withheld_.take_masked(tree_.size(), entries);
}

void Audit::take(std::uint64_t n, const Bundle& bundle) {
    for (std::size_t i = 0; i < bundle.hashes.size(); ++i) {
        const auto* cut = ledger::cut_at(*genesis_, tree_.size());
        if (cut != nullptr && cut->root != tree_.root()) {
            not_proven("the governors signed another root of the first {} leaves", cut->size);
        }
        tree_.append(bundle.hashes[i], [&](int level, std::uint64_t, const Hash& hash) {
            if (level > 0 && level % 8 == 0) {
                nodes_[level / 8].push_back(hash);
            }
        });
        history_.pass(tree_);
        if (i < bundle.sm3_hashes.size()) {
            seals_.take(bundle.sm3_hashes[i], tree_);
        }
        const std::uint64_t index = n * ledger::tile_entries + i;
        if (auto fed = replay_->feed(bundle.leaves[i]); !fed) {
            fail_leaf(index, bundle.leaves[i].type, fed.error());
        }
        withheld_.take(index, bundle.leaves[i]);
        savings_->take(bundle.leaves[i], *genesis_, *replay_);
        note_batch(covered_, bundle.leaves[i], *replay_);
        if (year_) {
            year_->take(bundle.leaves[i], *replay_);
        }
        if (debts_) {
            debts_->take(index, bundle.leaves[i], *replay_);
        }
        if (custody_) {
            custody_->note(index, bundle.leaves[i], *replay_);
        }
    }
}

}  // namespace

void audit(CliContext& tool, const AuditOptions& options) {
    Audit audit(tool, options);
    auto done = try_call([&] { return audit.run(); });
    const auto unproven = std::filesystem::path(options.save) / "unproven";
    if (!done && !options.save.empty() && std::filesystem::exists(unproven)) {
        tool.log_info(fmt::format("the files that were read are in {}", unproven.string()));
    }
    unwrap(done);
}

void register_audit(Group& top) {
    Subcommand command = top.add("audit", "replay and check the whole public log");
    command.examples(
        "tanji audit http://127.0.0.1:8460 --save copy",
        "tanji audit copy",
        "tanji audit http://127.0.0.1:8460 --compare http://127.0.0.1:8470",
        "tanji audit http://127.0.0.1:8460 --debts green-points --key wallet.pem",
        "tanji audit http://127.0.0.1:8460 --token-file token   recompute all records, too",
        "tanji audit http://127.0.0.1:8460 --token-file token --statement 2027"
    );
    auto& options = command.run_with(audit);
    command
        .option(
            "SOURCE",
            &options.source,
            "URL of a node or mirror, or the folder of a mirror or an earlier --save"
        )
        .required();
    command.option("--save", &options.save, "folder for a copy of the log");
    command.option(
        "--statement",
        &options.statement,
        "a year: write statement-YEAR.html for its verifier to sign; needs --token-file"
    );
    command.option(
        "--from",
        &options.from,
        "skip the signatures of leaves before this one; with --statement also their records, and "
        "those of other years"
    );
    command.option("--jobs", &options.jobs, "threads; default: one per core");
    command.option("--anchors-from", &options.anchors_from, "folder with anchors that you kept");
    command.option("--compare", &options.compare, "another node or copy that has to tell the same");
    command.option(
        "--debts",
        &options.debts,
        "also check who owes whom for this programme, with the --key of its owner"
    );
    command.option(
        "--accept-lost",
        &options.accept_lost,
        "number of anchored leaves that a successor is known to have dropped"
    );
    add_anchors_options(command, options.anchors);
}

}  // namespace tanji::tools
