#include "node/service/observers.h"

#include "api/views/json.h"
#include "ledger/base/outcome.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/state/store/schema.h"
#include "node/base/file.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <string_view>

#include <fmt/format.h>

namespace tanji::node {
namespace {

std::int64_t steady_seconds() {
    const auto now = std::chrono::steady_clock::now().time_since_epoch();
    return std::chrono::duration_cast<std::chrono::seconds>(now).count();
}

// Conflict receipts name the rule that decided (docs/formats.md, "Results and conflict receipts").
constexpr std::array<std::pair<std::string_view, std::string_view>, 2> conflict_rules = {{
    {"event", "\"rule\":\"event\""},
    {"interval", "\"rule\":\"interval\""},
}};

std::uint64_t occurrences(std::string_view text, std::string_view word) {
    std::uint64_t count = 0;
    for (std::size_t at = text.find(word); at != std::string_view::npos;
         at = text.find(word, at + word.size())) {
        ++count;
    }
    return count;
}

std::uint64_t bytes_in(const std::string& folder) {
    namespace fs = std::filesystem;
    std::uint64_t bytes = 0;
    std::error_code gone;
    const fs::directory_iterator end;
    for (fs::directory_iterator at(folder, gone); at != end; at.increment(gone)) {
        std::error_code deleted;  // the file may disappear meanwhile
        const std::uintmax_t size = at->file_size(deleted);
        bytes += deleted ? 0 : size;
    }
    return bytes;
}

// The results that a voter may send (docs/consensus.md, "Certification"). Other texts from a peer
// never become a metric label.
constexpr std::array<std::string_view, 10> cosign_results{
    "counted",
    "ignored",
    "behind",
    "divergent",
    "leader_fault",
    "not_a_voter",
    "quarantined",
    "recovering",
    "smaller",
    "time_ahead",
};

constexpr std::string_view divergence_file = "divergence.json";
constexpr std::string_view fork_file = "fork.json";

std::string_view name_of(Quarantine reason) {
    switch (reason) {
        case Quarantine::divergent:
            return "divergent";
        case Quarantine::conflict:
            return "conflict";
        case Quarantine::removed:
            return "removed";
        case Quarantine::succeeded:
            return "succeeded";
        case Quarantine::unauthorised_membership:
        case Quarantine::none:
            break;
    }
    return "unauthorised_membership";
}

}  // namespace

void ApiObserver::answered(const Answered& answered) {
    metrics_.http_request(
        answered.route,
        answered.method,
        answered.status,
        static_cast<double>(answered.microseconds) / 1'000'000
    );
    metrics_.add(Counter::upload_bytes_total, answered.bytes_in);
    if (answered.route == "readyz") {
        watched_s_ = steady_seconds();
    }
}

bool ApiObserver::is_watched() const {
    return steady_seconds() - watched_s_ < watched_period_s;
}

void ApiObserver::failed(std::string_view what, std::string_view trace_id) {
    logger_.log(LogLevel::error, "api", "api.failed", {{"msg", what}, {"trace", trace_id}});
}

void count_records(
    Metrics& metrics, const ledger::Reader& store, const ledger::CommandOutcome& by
) {
    using ledger::schema::conflicts;
    const std::string receipts = store.get(conflicts(by.leaf)).value_or(Bytes{});
    std::uint64_t lost = 0;
    for (const auto& [rule, word] : conflict_rules) {
        if (const std::uint64_t count = occurrences(receipts, word); count > 0) {
            metrics.conflicts(rule, count);
            lost += count;
        }
    }
    const auto batch =
        by.applied() ? ledger::load<ledger::BatchRow>(store, ledger::schema::batch(by.command))
                     : std::nullopt;
    if (!batch) {
        if (lost > 0) {  // the whole batch was refused because of conflicts
            metrics.records(name_of(Outcome::conflict), lost);
        }
        return;
    }
    for (std::size_t i = 0; i < batch->counts.size(); ++i) {
        if (batch->counts.at(i) > 0) {
            metrics.records(outcome_names.at(i), batch->counts.at(i));
        }
    }
}

void measure_grams(Metrics& metrics, const ledger::View& view) {
    constexpr auto last = std::to_underlying(ledger::CreditBucket::reversed);
    std::array<double, last + 1> grams{};
    for (const auto& [name, exact] : find_classes(view)) {
        ledger::ClassSupply supply = api::public_supply(view, name, exact);
        for (std::uint8_t i = 0; i <= last; ++i) {
            grams.at(i) += static_cast<double>(supply[static_cast<ledger::CreditBucket>(i)]);
        }
    }
    for (std::uint8_t i = 0; i <= last; ++i) {
        metrics.grams(name_of(static_cast<ledger::CreditBucket>(i)), grams.at(i));
    }
}

std::uint64_t ledger_store_bytes(const DataDirectory& directory) {
    return bytes_in(directory.ledger());
}

void measure_files(Metrics& metrics, const DataDirectory& directory) {
    metrics.rocksdb_bytes("log", static_cast<double>(bytes_in(directory.log())));
    metrics.rocksdb_bytes("ledger", static_cast<double>(ledger_store_bytes(directory)));
}

void ReplicaObserver::sealed(std::size_t commands, std::size_t bytes) {
    metrics_.observe(Distribution::block_commands, static_cast<double>(commands));
    metrics_.observe(Distribution::block_bytes, static_cast<double>(bytes));
}

void ReplicaObserver::certified(TreeSize size, std::optional<TimeMs> took) {
    metrics_.set(Gauge::certified_size, static_cast<double>(size));
    if (took) {
        metrics_.observe(Distribution::certify_seconds, static_cast<double>(*took) / 1'000);
    }
}

void ReplicaObserver::role_changed(const consensus::Status& status) {
    const bool leads = status.role == consensus::Role::leader;
    metrics_.set(Gauge::raft_is_leader, leads ? 1 : 0);
    metrics_.set(Gauge::raft_term, static_cast<double>(status.term));
    if (status.leader != 0 && status.leader != leader_) {
        if (leader_ != 0) {
            metrics_.add(Counter::raft_leader_changes_total);
        }
        leader_ = status.leader;
    }
    if (status.leader != 0) {
        leaderless_ = false;
        logger_.log(
            LogLevel::info,
            "replica",
            "leader.elected",
            {{"msg", leads ? "leads" : "follows"},
             {"peer", status.leader},
             {"member", member_of(status.leader)},
             {"term", status.term},
             {"index", status.last.index}}
        );
    } else if (!std::exchange(leaderless_, true)) {
        logger_.log(
            LogLevel::warn,
            "replica",
            "leader.lost",
            {{"msg", "there is no leader"},
             {"peer", leader_},
             {"member", member_of(leader_)},
             {"term", status.term}}
        );
    }
}

std::string_view ReplicaObserver::member_of(consensus::NodeId node) const {
    const auto name = names_.find(node);
    return name != names_.end() ? std::string_view(name->second.member) : std::string_view();
}

void ReplicaObserver::peer_event(
    consensus::NodeId peer, std::string_view event, const std::string& message
) {
    logger_.log(
        LogLevel::warn,
        "replica",
        event,
        {{"msg", message}, {"peer", peer}, {"member", member_of(peer)}}
    );
}

void ReplicaObserver::quarantined(Quarantine reason, const std::string& message) {
    const std::string_view name = name_of(reason);
    {
        const std::lock_guard lock(mutex_);
        quarantine_ = {.reason = std::string(name), .message = message};
    }
    metrics_.set(Gauge::ledger_ended, reason == Quarantine::succeeded ? 1 : 0);
    logger_.log(
        LogLevel::error, "replica", "node.quarantined", {{"msg", message}, {"reason", name}}
    );
}

ReplicaObserver::QuarantineReason ReplicaObserver::quarantine() const {
    const std::lock_guard lock(mutex_);
    return quarantine_;
}

void ReplicaObserver::cosignature(consensus::NodeId node, std::string_view result) {
    const auto name = names_.find(node);
    const bool known = std::ranges::find(cosign_results, result) != cosign_results.end();
    if (name != names_.end()) {
        metrics_.cosignature(name->second, known ? result : "other");
    }
}

void ReplicaObserver::term_raised(consensus::NodeId node) {
    const auto name = names_.find(node);
    metrics_.term_raised(name != names_.end() ? name->second : NodeName());
}

void ReplicaObserver::root_mismatch(consensus::NodeId) {
    metrics_.add(Counter::root_mismatch_total);
}

void ReplicaObserver::set_evidence_directory(std::string folder) {
    folder_ = std::move(folder);
    std::error_code none;
    for (const auto& entry : std::filesystem::directory_iterator(folder_, none)) {
        if (entry.path().filename() == divergence_file || entry.path().filename() == fork_file) {
            continue;
        }
        files_.insert(entry.path().filename().string());
        const auto text = read_file(entry.path().string(), ledger::evidence_bytes_max);
        const auto known = text && *text
                               ? ledger::read_evidence(**text)
                               : Result<ledger::Evidence>(refuse(ErrorCode::internal, "no file"));
        if (known && std::holds_alternative<ledger::BlockFork>(*known)) {
            forks_.insert(fork_of(std::get<ledger::BlockFork>(*known)));
        }
    }
}

ReplicaObserver::BlockPair ReplicaObserver::fork_of(const ledger::BlockFork& blocks) {
    auto first = std::pair(blocks.a.leader, blocks.a.term);
    auto second = std::pair(blocks.b.leader, blocks.b.term);
    return first < second ? BlockPair(first, second) : BlockPair(second, first);
}

// Keeps one fork for each pair of leaders and terms. More forks by the same dishonest leader prove
// nothing new, and each file costs a synced write on this thread.
void ReplicaObserver::evidence(const ledger::Evidence& evidence) {
    const auto* blocks = std::get_if<ledger::BlockFork>(&evidence);
    if (blocks != nullptr && !forks_.insert(fork_of(*blocks)).second) {
        return;
    }
    const std::string name = ledger::file_name(evidence);
    if (files_.contains(name)) {
        return;
    }
    // Blocks by two leaders of one term prove nobody's guilt, so they may fill only half of the
    // quota.
    const bool convicts = blocks == nullptr || blocks->a.leader == blocks->b.leader;
    if (files_.size() >= (convicts ? evidence_files_max : evidence_files_max / 2)) {
        logger_.log(
            LogLevel::error,
            "replica",
            "evidence.not_kept",
            {{"msg", fmt::format("{} already has {} files", folder_, files_.size())},
             {"kind", ledger::kind_of(evidence)}}
        );
        return;
    }
    files_.insert(name);
    persist(name, to_text(evidence));
}

void ReplicaObserver::divergence(const std::string& report) {
    persist(std::string(divergence_file), report);
}

void ReplicaObserver::forked(const std::optional<Fork>& fork, const std::string& report) {
    const std::string advice = fork ? node::fork_advice(*fork, names_, repair_options_) : "";
    {
        const std::lock_guard lock(mutex_);
        fork_advice_ = advice;
    }
    forked_after_ = fork ? fork->last_common : 0;
    metrics_.set(Gauge::fork_last_common_block, static_cast<double>(forked_after_));
    const BlockIndex to_keep = fork && fork->ahead.empty() ? fork->last_to_keep : 0;
    metrics_.set(Gauge::fork_last_block_to_keep, static_cast<double>(to_keep));
    if (!fork) {
        logger_.log_message(
            LogLevel::info, "replica", "ledger.reunited", "all voters have one history again"
        );
        return;
    }
    logger_.log_message(LogLevel::error, "replica", "ledger.forked", advice);
    persist(std::string(fork_file), report);
}

std::string ReplicaObserver::fork_advice() const {
    const std::lock_guard lock(mutex_);
    return fork_advice_;
}

void ReplicaObserver::persist(const std::string& name, const std::string& text) {
    const auto written = write_file(folder_ + "/" + name, text, 0644, Existing::replace);
    logger_.log_message(
        LogLevel::error,
        "replica",
        "evidence.kept",
        written ? folder_ + "/" + name : written.error().detail
    );
}

}  // namespace tanji::node
