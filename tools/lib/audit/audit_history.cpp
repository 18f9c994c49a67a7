#include "tools/lib/audit/audit_history.h"

#include "ledger/log/evidence.h"
#include "ledger/log/note.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/audit/wording.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/remote.h"

#include <algorithm>
#include <system_error>
#include <utility>
#include <variant>

namespace tanji::tools {

namespace fs = std::filesystem;
using ledger::Checkpoint;

namespace {

// What a node itself has found out about other histories of its ledger.
struct NodeEvidence {
    std::vector<NamedNote> notes;  // signed checkpoints. Some are of this history
    std::vector<ledger::ChainContradiction> contradictions;
};

constexpr std::size_t files_read_max = 100;

void take_notes(const ledger::Evidence& evidence, const std::string& name, NodeEvidence& found) {
    if (const auto* fork = std::get_if<ledger::CheckpointFork>(&evidence)) {
        found.notes.push_back({.name = name, .note = fork->a});
        found.notes.push_back({.name = name, .note = fork->b});
    }
    if (const auto* conflict = std::get_if<ledger::CertificateConflict>(&evidence)) {
        for (const std::string& text : {conflict->a, conflict->b}) {
            if (const auto proof = ledger::parse_log_proof(text)) {
                found.notes.push_back({.name = name, .note = proof->note});
            }
        }
    }
}

// Reads GET /v1/evidence of a node. Nothing for a mirror or a saved copy, which have none, and only
// what the node chooses to show: a dishonest one withholds it.
NodeEvidence evidence_of(const CheckContext& tool, const std::string& source) {
    NodeEvidence found;
    const std::size_t host = source.find("://");
    const std::size_t path = source.find('/', host + 3);
    if (host == std::string::npos || (path != std::string::npos && path + 1 < source.size())) {
        return found;  // a folder, or a mirror in one
    }
    ClientOptions asked = tool.client;
    asked.nodes = source.substr(0, path);
    asked.token_file.clear();
    Remote remote(asked);
    const auto answer = remote.try_json("/v1/evidence");
    const JsonValue list = answer.value_or(JsonValue());
    std::size_t read = 0;
    for (const JsonValue& file : list_of(list, "data")) {
        const std::string name = text_of(file, "name");
        const bool is_of_histories = name.starts_with("checkpoint-fork-") ||
                                     name.starts_with("certificate-conflict-") ||
                                     name.starts_with("chain-contradiction-");
        if (!is_of_histories || read == files_read_max) {
            continue;
        }
        ++read;
        const auto text = remote.try_text("/v1/evidence/" + query_value(name));
        if (!text) {
            continue;
        }
        if (const auto evidence = ledger::read_evidence(*text)) {
            take_notes(*evidence, fmt::format("{} of {}", name, source), found);
        } else if (auto contradiction = ledger::read_chain_contradiction(*text)) {
            found.contradictions.push_back(std::move(*contradiction));
        }
    }
    return found;
}

// An invalid anchor, unless another of its kind holds or still may. A node can have an older stamp
// that is valid, or use a second authority, which this reader does not trust.
const CheckedAnchor* find_unbacked(const std::vector<CheckedAnchor>& anchors) {
    for (const CheckedAnchor& one : anchors) {
        const auto backs_it = [&](const CheckedAnchor& other) {
            return other.anchor.kind == one.anchor.kind &&
                   (other.standing == AnchorStatus::proven || other.standing == AnchorStatus::open);
        };
        if (one.standing == AnchorStatus::invalid && std::ranges::none_of(anchors, backs_it)) {
            return &one;
        }
    }
    return nullptr;
}

[[noreturn]] void cannot_move(const fs::path& path, const std::error_code& error) {
    fail("cannot move {}: {}", path.string(), error.message());
}

// Replaces existing files. That is safe, because both logs agree where they overlap.
void move_up(const fs::path& from, const fs::path& to) {
    std::error_code error;
    fs::create_directories(to.parent_path(), error);
    if (!error) {
        fs::rename(from, to, error);
    }
    if (error) {
        cannot_move(from, error);
    }
}

}  // namespace

AuditHistory AuditHistory::open(const AuditOptions& options) {
    AuditHistory history;
    history.options_ = &options;
    auto trust = find_anchor_trust(options.anchors);
    auto copy = AuditCopy::open(options.save, options.source);
    history.trust_ = std::move(trust);
    history.copy_ = std::move(copy);
    return history;
}

void AuditHistory::gather(
    const CheckContext& tool,
    const ledger::Genesis& genesis,
    const ledger::Checkpoint& checkpoint,
    AuditSource& source
) {
    ledger_ = genesis.ledger;
    SavedFiles served = query_witnesses(tool, checkpoint.origin);
    for (NamedAnchor& each : served_anchors(source, options_->source, copy_.unproven())) {
        served.anchors.push_back(std::move(each));
    }
    NodeEvidence evidence = evidence_of(tool, options_->source);
    served.notes = std::move(evidence.notes);
    contradictions_ = std::move(evidence.contradictions);
    past_ = PastCheckpoints::gather(ledger_, std::move(served), options_->anchors_from);
    past_.want(roots_);
    for (const TrustedChain& chain : trust_.chains) {
        if (!chain.url.empty()) {
            contracts_.emplace_back(tool, chain, genesis, checkpoint.size).want(roots_);
        }
    }
}

SavedFiles AuditHistory::query_witnesses(const CheckContext& tool, const std::string& origin) {
    SavedFiles answers;
    for (const QueriedWitness& witness : trust_.queried_witnesses) {
        auto newest = try_call([&] { return newest_of_witness(tool, witness, origin); });
        if (newest) {
            answers.anchors.push_back(std::move(*newest));
        } else {
            doubts_.push_back(newest.error().message);
            queried_all_ = false;
        }
    }
    return answers;
}

void AuditHistory::compare(const CheckContext& tool, LogTree& log, const ledger::Pinned& pinned) {
    // All of them are asked: each names something else that helps to find out what happened.
    Caught<void> same = try_call([&] { return past_.compare(tool, trust_, log, roots_, pinned); });
    const auto also = [&](Caught<void> next) {
        if (!same && !next) {
            next.error().message = same.error().message + "; " + next.error().message;
            next.error().cause = same.error().cause;
        }
        if (!next) {
            same = std::move(next);
        }
    };
    also(try_call([&] { return compare_contracts(log, pinned); }));
    also(try_call([&] { return copy_.compare(pinned); }));
    if (!options_->compare.empty()) {
        also(try_call([&] { return compare_other(tool, log, pinned); }));
    }
    unwrap(same);
    newest_anchors_ = past_.newest(tool, trust_);
    search_successors(tool);
    check_ledger_end(tool, log);
    check_contradictions(tool, log);
}

void AuditHistory::compare_contracts(LogTree& log, const ledger::Pinned& pinned) {
    const FindNote find_note = [&](const Hash& digest) { return past_.note_with(digest); };
    for (ContractCheck& contract : contracts_) {
        contract.compare(log, roots_, pinned, find_note);
    }
}

// The members may have left a contract for another one, which the user's file does not name.
void AuditHistory::search_successors(const CheckContext& tool) {
    const auto named = contracts();
    for (const ContractCheck& contract : contracts_) {
        const auto& next = contract.successor();
        const bool is_named =
            next && (!*next || std::ranges::any_of(named, [&](const ComparedContract& one) {
                return one.place == **next;
            }));
        if (is_named) {
            continue;
        }
        const ledger::ContractLocation& place = contract.compared().back().place;
        const Facts facts{
            {.name = "contract", .value = to_text(place.contract)},
            {.name = "chain", .value = fmt::to_string(place.chain)},
            {.name = "next", .value = next ? to_text((*next)->contract) : ""},
            {.name = "why", .value = next ? "" : next.error().detail},
        };
        const char* wording = next ? "audit_contract_left" : "audit_contract_perhaps_left";
        doubts_.push_back(phrase(wording, facts, tool.language));
        queried_all_ = false;
    }
}

// A folder may be an old copy, but a server has to show what was anchored a while ago. That is
// judged by the auditor's clock, because the members can set theirs back.
void AuditHistory::check_ledger_end(const CheckContext& tool, const LogTree& log) {
    const TimeMs due = begun_ - TimeMs{clock_tolerance_s} * tanji::ms_per_s;
    TreeSize known = past_.longer_before(due);
    for (const ComparedContract& contract : contracts()) {
        known = std::max(known, contract.longer_at < due ? contract.longer : 0);
    }
    is_behind_ = known > 0 && options_->source.contains("://");
    if (is_behind_) {
        const Facts facts{
            {.name = "leaves", .value = fmt::to_string(log.size())},
            {.name = "known", .value = fmt::to_string(known)},
        };
        doubts_.push_back(phrase("audit_behind", facts, tool.language));
    }
}

void AuditHistory::verdict() const {
    if (is_behind_) {
        fail(Cause::unavailable, "the log adds up, but its end is missing");
    }
    std::uint64_t lost = 0;
    for (const ComparedContract& contract : contracts()) {
        lost = std::max(lost, contract.lost);
    }
    if (lost > options_->accept_lost) {
        fail(
            Cause::lost,
            "a successor has dropped {0} anchored leaves. If the members have explained that, "
            "audit with --accept-lost {0}",
            lost
        );
    }
    if (!is_complete()) {
        fail(
            Cause::unavailable,
            "the log adds up, but not everybody could be asked whether it is the only history"
        );
    }
    if (const CheckedAnchor* invalid = find_unbacked(newest_anchors_)) {
        fail(
            Cause::unavailable,
            "the log adds up, but it has no valid anchor of this kind: {}",
            invalid->message
        );
    }
}

// What an earlier audit or the node itself knows of a contract that could not be compared now.
void AuditHistory::check_contradictions(const CheckContext& tool, LogTree& log) {
    if (const auto other = find_other_root(ledger_, log)) {
        not_proven(
            "{}: another history: {} holds another root for the first {} leaves, as an earlier "
            "audit found",
            log.name(),
            other->source,
            other->size
        );
    }
    const auto compared = contracts();
    for (const ledger::ChainContradiction& each : contradictions_) {
        const ledger::LocatedAnchor& placed = each.placed;
        const bool was_asked = std::ranges::any_of(compared, [&](const ComparedContract& one) {
            return one.compared && one.place == each.place;
        });
        const bool is_about_this = placed.anchor.size <= log.size() &&
                                   log.beginning(placed.anchor.size).root == each.own_root;
        if (was_asked || !is_about_this) {
            continue;
        }
        const Facts facts{
            {.name = "contract", .value = to_text(each.place.contract)},
            {.name = "chain", .value = fmt::to_string(each.place.chain)},
            {.name = "size", .value = fmt::to_string(placed.anchor.size)},
            {.name = "block", .value = fmt::to_string(placed.block)},
        };
        doubts_.push_back(phrase("audit_node_contradicted", facts, tool.language));
    }
}

std::vector<ComparedContract> AuditHistory::contracts() const {
    std::vector<ComparedContract> all;
    for (const ContractCheck& contract : contracts_) {
        all.insert(all.end(), contract.compared().begin(), contract.compared().end());
    }
    return all;
}

bool AuditHistory::is_complete() const {
    const auto all = contracts();
    const bool has_own = std::ranges::any_of(all, &ComparedContract::compared);
    // One file may name the contracts of several ledgers. But if two nodes of a chain do not agree
    // whose contract it is, one of them lies.
    const auto is_needless = [&](const ComparedContract& one) {
        return one.is_of_other_ledger && has_own &&
               std::ranges::none_of(all, [&](const ComparedContract& other) {
                   return other.compared && other.place == one.place;
               });
    };
    return queried_all_ && std::ranges::all_of(all, [&](const ComparedContract& one) {
               return one.compared || is_needless(one);
           });
}

void AuditHistory::compare_other(
    const CheckContext& tool, LogTree& log, const ledger::Pinned& pinned
) {
    auto other = LogTree::open(AuditSource::of(tool, options_->compare), options_->compare);
    check_signatures(other, pinned);
    other_size_ = other.size();
    auto same = try_call([&] { return check_same_history(log, other, pinned); });
    if (!same && same.error().cause == Cause::fork) {
        same.error().cause = Cause::unproven;  // as for every other audit that fails
    }
    unwrap(same);
}

void AuditHistory::save(const CheckContext& tool, const LogTree& log) const {
    if (auto saved = try_call([&] { return past_.save(tool, trust(), log); }); !saved) {
        tool.log_info(saved.error().message
        );  // a valid log stays valid if nothing can be remembered
    }
    copy_.save(log.checkpoint());
}

AuditCopy AuditCopy::open(fs::path folder, const std::string& source) {
    AuditCopy copy;
    if (folder.empty()) {
        return copy;
    }
    copy.folder_ = std::move(folder);
    copy.unproven_ = copy.folder_ / "unproven";
    std::error_code error;
    if (fs::equivalent(copy.unproven_, source, error)) {
        fail("{} cannot be saved into its own parent folder", source);
    }
    fs::remove_all(copy.unproven_, error);  // left by an audit that failed or was stopped
    const fs::path saved = copy.folder_ / "checkpoint";
    if (!fs::exists(saved, error)) {
        return copy;
    }
    auto note = read_file(saved, ledger::note_bytes_max);
    const auto checkpoint = ledger::checkpoint_in(note);
    if (!checkpoint || checkpoint->size == 0) {
        fail("{} is not a checkpoint: save into another folder", saved.string());
    }
    copy.note_before_ = std::move(note);
    copy.before_ = *checkpoint;
    return copy;
}

void AuditCopy::compare(const ledger::Pinned& pinned) const {
    if (!before_) {
        return;
    }
    const std::string name = folder_.string();
    auto saved = LogTree::at(note_before_, AuditSource::of_folder(folder_), name);
    auto now = LogTree::open(AuditSource::of_folder(unproven_), unproven_.string());
    auto parting = compare_logs(saved, now);
    const bool is_other_ledger =
        now.checkpoint().origin != before_->origin || (parting && parting->first_leaf == 0);
    const std::string hint = "nothing in that folder was changed; save this log into another one";
    if (is_other_ledger) {
        not_proven("{} contains the audit of another ledger, {}; {}", name, before_->origin, hint);
    }
    if (!parting) {
        return;
    }
    not_proven(
        "this log has another history than the one saved in {}: leaf {} is the first that differs; "
        "{}; {}",
        name,
        parting->first_leaf,
        save_evidence(parting->fork, pinned),
        hint
    );
}

void AuditCopy::save(const Checkpoint& now) const {
    if (folder_.empty()) {
        return;
    }
    std::error_code error;
    if (!before_ || now.size >= before_->size) {
        std::vector<fs::path> files;
        for (const fs::directory_entry& entry :
             fs::recursive_directory_iterator(unproven_, error)) {
            if (entry.is_regular_file(error) && entry.path() != unproven_ / "checkpoint") {
                files.push_back(entry.path());
            }
        }
        files.push_back(unproven_ / "checkpoint");  // last, because it confirms all the others
        for (const fs::path& file : files) {
            move_up(file, folder_ / fs::relative(file, unproven_));
        }
    }
    fs::remove_all(unproven_, error);
}

}  // namespace tanji::tools
