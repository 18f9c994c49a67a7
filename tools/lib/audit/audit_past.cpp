#include "tools/lib/audit/audit_past.h"

#include "ledger/base/crypto.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <sstream>

namespace tanji::tools {

namespace fs = std::filesystem;
using ledger::Anchor;

namespace {

// One anchor a day by each outsider is enough to remember.
constexpr TimeMs remembered_every = ms_per_day;

std::pair<ledger::AnchorKind, std::string> outsider_of(const Anchor& anchor) {
    return {anchor.kind, anchor.source};
}

std::filesystem::path other_roots_file(const Hash& ledger) {
    return audits_folder(ledger) / "other-roots";
}

void save_roots(const Hash& ledger, const std::vector<KnownRoot>& roots) {
    std::string text;
    for (const KnownRoot& known : roots) {
        text += fmt::format("{} {} {}\n", known.size, known.root.hex(), known.source);
    }
    save_file(other_roots_file(ledger), text);
}

// A line of each: `SIZE ROOT SOURCE`
std::vector<KnownRoot> known_roots(const Hash& ledger) {
    const auto path = other_roots_file(ledger);
    std::error_code error;
    std::vector<KnownRoot> roots;
    if (!std::filesystem::exists(path, error)) {
        return roots;
    }
    const auto text = read_file(path);
    std::istringstream file(text);
    for (std::string line; std::getline(file, line);) {
        std::istringstream words(line);
        KnownRoot known;
        std::string root;
        words >> known.size >> root;
        std::getline(words >> std::ws, known.source);
        const auto hash = Hash::from_hex(root);
        if (!words || !hash) {
            fail("{} is damaged: remove it", path.string());
        }
        known.root = *hash;
        roots.push_back(std::move(known));
    }
    return roots;
}

bool is_certified(const Result<ledger::NoteVerdict>& verdict) {
    return verdict && verdict->finality == ledger::Finality::certified;
}

// Nodes anchor only certified checkpoints, but one member can invent an anchor, which the auditor
// may have kept. The auditor's policy may demand more cosigners than an anchor has.
bool counts_if_kept(const Result<ledger::NoteVerdict>& verdict) {
    return is_certified(verdict) || (verdict && verdict->cosigners.size() > 1);
}

// A rewritten log can name other voters for the note's size, so the quorum of any policy counts.
// The audited node may once have been the only voter, so its own word does not.
Result<ledger::NoteVerdict> check_past_note(
    const std::string& note, const ledger::Pinned& pinned, bool is_served
) {
    auto in_force = ledger::check_note(note, pinned);
    if (is_certified(in_force)) {
        return in_force;
    }
    ledger::Pinned single = pinned;
    for (const ledger::PinnedPolicy& each : pinned.policies) {
        single.policies = {{.from = 0, .policy = each.policy}};
        auto verdict = ledger::check_note(note, single);
        if (is_certified(verdict) && (!is_served || verdict->cosigners.size() > 1)) {
            return verdict;
        }
    }
    return in_force;
}

}  // namespace

void PastCheckpoints::add(NamedAnchor named, bool is_served) {
    if (!ids_.insert(id_of(named.anchor)).second) {
        return;
    }
    traces_.push_back(
        {.name = std::move(named.name),
         .note = named.anchor.note,
         .checkpoint = checkpoint_of(named.anchor),
         .anchor = std::move(named.anchor),
         .is_served = is_served}
    );
}

void PastCheckpoints::add(NamedNote named) {
    auto checkpoint = try_call([&] { return checkpoint_in(named.note); });
    if (!checkpoint) {
        fail("{}: {}", named.name, checkpoint.error().message);
    }
    traces_.push_back(
        {.name = std::move(named.name),
         .note = std::move(named.note),
         .checkpoint = std::move(*checkpoint),
         .must_be_certified = true}
    );
}

PastCheckpoints PastCheckpoints::gather(
    const Hash& ledger, SavedFiles served, const std::string& saved
) {
    PastCheckpoints past;
    past.ledger_ = ledger;
    past.folder_ = audits_folder(ledger);
    std::error_code error;
    auto known = saved.empty() ? SavedFiles() : read_saved_files(saved);
    auto remembered =
        fs::exists(past.remembered(), error) ? read_saved_files(past.remembered()) : SavedFiles();
    for (const NamedAnchor& each : remembered.anchors) {
        TimeMs& newest = past.remembered_until_[outsider_of(each.anchor)];
        newest = std::max(newest, each.anchor.time);
    }
    // The auditor's own name for an anchor is the best one.
    for (SavedFiles* files : {&known, &served, &remembered}) {
        for (NamedAnchor& each : files->anchors) {
            past.add(std::move(each), files == &served);
        }
        for (NamedNote& each : files->notes) {
            past.add(std::move(each));
            past.traces_.back().is_served = files == &served;
        }
    }
    if (const fs::path last = past.folder_ / "checkpoint"; fs::exists(last, error)) {
        std::string note;
        auto checkpoint = try_call([&] {
            note = read_file(last, ledger::note_bytes_max);
            return checkpoint_in(note);
        });
        if (!checkpoint) {
            fail("{}: {}", last.string(), checkpoint.error().message);
        }
        past.before_ = *checkpoint;
        past.traces_.push_back(
            {.name = "the last audit", .note = std::move(note), .checkpoint = *checkpoint}
        );
    }
    std::ranges::sort(past.traces_, {}, [](const Trace& trace) {
        return std::tuple(trace.checkpoint.size, trace.anchor ? trace.anchor->time : 0, trace.name);
    });
    return past;
}

void PastCheckpoints::want(HistoricRoots& roots) const {
    for (const Trace& trace : traces_) {
        roots.want(trace.checkpoint.size);
    }
}

std::string PastCheckpoints::note_with(const Hash& digest) const {
    const auto found = std::ranges::find_if(traces_, [&](const Trace& trace) {
        return sha256(trace.note) == digest;
    });
    return found != traces_.end() ? found->note : std::string();
}

TreeSize PastCheckpoints::longer_before(TimeMs time) const {
    TreeSize size = 0;
    for (const Trace& trace : traces_) {
        size = trace.longer_at < time ? trace.checkpoint.size : size;
    }
    return size;
}

void PastCheckpoints::compare(
    const CheckContext& tool,
    const AnchorTrust& trust,
    LogTree& log,
    const HistoricRoots& roots,
    const ledger::Pinned& pinned
) {
    pinned_ = pinned;
    const auto now = ledger::check_note(log.note(), pinned);
    const Trace* first = nullptr;
    for (Trace& trace : traces_) {
        const bool is_covered = trace.checkpoint.size <= log.size();
        trace.fits = is_covered && roots.at(trace.checkpoint.size) == trace.checkpoint.root;
        if (trace.fits) {
            fitting_ += trace.anchor ? 1U : 0U;
            continue;
        }
        const auto then = check_past_note(trace.note, pinned, trace.is_served);
        if (trace.must_be_certified && !is_certified(then)) {
            continue;
        }
        if (!then) {
            tool.log_info(fmt::format("{} does not count: {}", trace.name, then.error().detail));
            continue;
        }
        if (trace.is_served ? !is_certified(then) : !counts_if_kept(then)) {
            tool.log_info(fmt::format("{} does not count: it has no quorum", trace.name));
            continue;
        }
        // A shorter log is an older copy of the same history, unless it was signed later.
        if (!is_covered && (!now || now->cosigned_at <= then->cosigned_at + clock_tolerance_s)) {
            trace.longer_at = static_cast<TimeMs>(then->cosigned_at) * tanji::ms_per_s;
            continue;
        }
        if (first == nullptr || (!first->anchor && trace.anchor)) {
            first = &trace;
        }
    }
    if (first == nullptr) {
        return;
    }
    const std::string what = difference(tool, trust, *first);
    const KnownRoot other{first->checkpoint.size, first->checkpoint.root, first->name};
    if (const auto saved = try_call([&] { return save_known_root(ledger_, other); }); !saved) {
        tool.log_info(saved.error().message);
    }
    if (first->checkpoint.size > log.size()) {
        not_proven(
            "{}: the end of this log was cut off, it has only {} leaves: {}",
            log.name(),
            log.size(),
            what
        );
    }
    const auto fork = fork_from(first->note, log);
    if (!fork) {
        not_proven("{}: this log changed while it was read", log.name());
    }
    not_proven(
        "{}: this is another history than before: {}; {}",
        log.name(),
        what,
        save_evidence(*fork, pinned)
    );
}

// The trace that the log contradicts, in words.
std::string PastCheckpoints::difference(
    const CheckContext& tool, const AnchorTrust& trust, const Trace& trace
) const {
    return trace.anchor ? fmt::format(
                              "the first anchor that does not fit is {}, of {} leaves ({})",
                              trace.name,
                              trace.checkpoint.size,
                              check_anchor(tool, *trace.anchor, trust).message
                          )
                        : fmt::format(
                              "{} {} {} leaves with the root {}",
                              trace.name,
                              trace.must_be_certified ? "has" : "saw",
                              trace.checkpoint.size,
                              to_base64(trace.checkpoint.root.view())
                          );
}

// An invented anchor with a late time would keep the true ones from being remembered.
std::vector<const Anchor*> PastCheckpoints::newest_fitting(
    const CheckContext& tool, const AnchorTrust& trust
) const {
    const TimeMs latest = now_ms() + remembered_every;
    std::map<std::pair<ledger::AnchorKind, std::string>, const Anchor*> newest;
    for (const Trace& trace : std::views::reverse(traces_)) {
        if (!trace.anchor || !trace.fits || trace.anchor->time > latest) {
            continue;
        }
        const auto known = newest.find(outsider_of(*trace.anchor));
        if ((known == newest.end() || known->second->time < trace.anchor->time) &&
            counts_if_kept(check_past_note(trace.note, pinned_, /*is_served=*/false)) &&
            check_anchor(tool, *trace.anchor, trust).standing != AnchorStatus::invalid) {
            newest[outsider_of(*trace.anchor)] = &*trace.anchor;
        }
    }
    const auto anchors = std::views::values(newest);
    return {anchors.begin(), anchors.end()};
}

std::vector<CheckedAnchor> PastCheckpoints::newest(
    const CheckContext& tool, const AnchorTrust& trust
) const {
    std::map<std::pair<ledger::AnchorKind, std::string>, std::vector<const Anchor*>> by_outsider;
    for (const Trace& trace : traces_) {
        if (trace.anchor && trace.fits) {
            by_outsider[outsider_of(*trace.anchor)].push_back(&*trace.anchor);
        }
    }
    std::vector<CheckedAnchor> checked;
    for (auto& [outsider, anchors] : by_outsider) {
        std::ranges::sort(anchors, std::greater(), &Anchor::time);
        // An invalid anchor is reported, but must not hide a valid one.
        for (const Anchor* anchor : anchors) {
            CheckedAnchor one = check_anchor(tool, *anchor, trust);
            const bool is_invalid = one.standing == AnchorStatus::invalid;
            if (!is_invalid || anchor == anchors.front()) {
                checked.push_back(std::move(one));
            }
            if (!is_invalid) {
                break;
            }
        }
    }
    return checked;
}

void PastCheckpoints::save(const CheckContext& tool, const AnchorTrust& trust, const LogTree& log)
    const {
    if (before_ && log.size() < before_->size) {
        return;
    }
    save_file(folder_ / "checkpoint", log.note());
    for (const Anchor* anchor : newest_fitting(tool, trust)) {
        const auto until = remembered_until_.find(outsider_of(*anchor));
        if (until != remembered_until_.end() && anchor->time < until->second + remembered_every) {
            continue;
        }
        // The node chooses a part of the file's name, which can be too long.
        if (const auto saved = try_call([&] { save_anchor(remembered(), *anchor); }); !saved) {
            tool.log_info(saved.error().message);
        }
    }
}

std::filesystem::path audits_folder(const Hash& ledger) {
    return state_folder() / "audits" / ledger.hex();
}

std::optional<KnownRoot> find_other_root(const Hash& ledger, LogTree& log) {
    const auto roots = known_roots(ledger);
    for (const KnownRoot& known : roots) {
        if (known.size > log.size()) {
            continue;
        }
        auto beginning = log.beginning(known.size);
        if (beginning.root != known.root) {
            return known;
        }
    }
    return std::nullopt;
}

void save_known_root(const Hash& ledger, const KnownRoot& known) {
    auto roots = known_roots(ledger);
    if (std::ranges::count(roots, known) == 0) {
        roots.push_back(known);
        save_roots(ledger, roots);
    }
}

void remove_known_roots(const Hash& ledger, const std::string& source) {
    auto roots = known_roots(ledger);
    if (std::erase_if(roots, [&](const auto& one) { return one.source == source; }) > 0) {
        save_roots(ledger, roots);
    }
}

}  // namespace tanji::tools
