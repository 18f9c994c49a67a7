#include "tools/lib/audit/audit_coverage.h"

#include "ledger/carbon/parties/scheme.h"
#include "tools/lib/audit/audit_scratch.h"
#include "tools/lib/base/format.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <ranges>
#include <utility>

namespace tanji::tools {
namespace {

constexpr std::array gap_cause_names{
    "no_token", "no_role", "closed", "horizon", "pruned", "erased", "dependent", "skipped"
};

Message gap_reason(GapCause cause) {
    switch (cause) {
        case GapCause::no_token:
            return tr(
                "only members may read them: use --token-file with the token of a registrar or "
                "verifier"
            );
        case GapCause::no_role:
            return tr("this token may not read them. A registrar of their scheme may");
        case GapCause::closed:
            return tr("their correction period has ended, and with it the right to read them");
        case GapCause::horizon:
            return tr("they are behind the history horizon");
        case GapCause::pruned:
            return tr("they can no longer be corrected, and the node has pruned them");
        case GapCause::erased:
            return tr("their holders had them erased");
        case GapCause::dependent:
            return tr("their grams depend on erased or unread records");
        case GapCause::skipped:
            return tr("--from skips them");
    }
    std::unreachable();
}

// Estimates of the scratch file, for the leaves of sales and for rides under two caps.
constexpr std::uint64_t audit_bytes_per_leaf = 110;
constexpr std::uint64_t audit_bytes_per_record = 80;

struct OpenBatch {
    std::uint64_t records = 0;
    bool is_of_year = false;  // of --statement; true without it
};

// The batches whose records the audit would read, by the leaf of their submission.
std::map<LeafIndex, OpenBatch> open_batches(Remote& remote, const AuditOptions& options) {
    std::map<LeafIndex, OpenBatch> batches;
    // Without a purpose, only the batch's provider gets exact totals after it has closed.
    const GetJson get = [&](const std::string& target) { return remote.get_json(target); };
    each_element("/v1/activities", get, [&](const JsonValue& batch) {
        const auto until = static_cast<TimeMs>(number_of(batch, "correctable_until"));
        const bool is_open = flag_of(batch, "exact") || until == 0 || until > ledger_now_ms();
        const JsonValue::Array& leaves = list_of(batch, "leaves");
        if (!is_open || leaves.empty() || leaves.front().integer() == nullptr) {
            return;
        }
        const LeafIndex leaf = *leaves.front().integer();
        const std::string credit_class = text_of(batch, "class");
        if (!options.skips(leaf, credit_class)) {
            batches[leaf] = {number_of(batch, "count"), credit_class.ends_with(options.statement)};
        }
    });
    return batches;
}

}  // namespace

void note_batch(CoveredBatches& batches, const ledger::Leaf& leaf, const ledger::Replay& replay) {
    if (leaf.applied && leaf.type == "activity.submit") {
        batches[leaf.id].header = *ledger::header_in(leaf);
    } else if (leaf.applied && leaf.type == "activity.attest") {
        CoveredBatch& batch = batches.at(leaf.effects.batch->id);
        batch.verdict = replay.leaves() - 1;
        batch.decided_at = leaf.time;
        batch.has_allocations = leaf.effects.allocations.has_value();
    }
}

bool may_be_pruned(
    const CommandId& id, const CoveredBatch& batch, const ledger::Replay& replay, TimeMs now
) {
    const ledger::Replay::Batch& known = replay.batches().at(id);
    if (known.state != "issued") {
        return known.state != "submitted";
    }
    if (!batch.has_allocations && !known.grant) {
        return true;  // it gave nothing, and may have no record left to correct
    }
    const auto scheme = find_scheme(replay.alliance(), known.scheme);
    return scheme &&
           now > batch.decided_at +
                     correction_days_at(replay.alliance(), *scheme, batch.verdict) * ms_per_day;
}

void Coverage::add(const CoveredBatch& batch) {
    if (batch.erased > 0) {
        gaps_[GapCause::erased].add(batch.erased, batch.header);
    }
    if (const std::uint64_t rest = batch.header.count - batch.erased; rest > 0) {
        (batch.gap ? gaps_[*batch.gap] : recomputed_).add(rest, batch.header);
    }
    in_part_ += batch.in_part;
}

void Coverage::Dated::add(std::uint64_t more, const ledger::BatchHeader& header) {
    const Date first = civil_from_day(local_day(header.period_start, ledger_zone()));
    const Date last = civil_from_day(local_day(header.period_end - 1, ledger_zone()));
    from = records == 0 ? first : std::min(from, first);
    to = std::max({to, first, last});
    records += more;
}

Message Coverage::recomputed_days() const {
    return tr(
        "their activities are from {} to {}", to_text(recomputed_.from), to_text(recomputed_.to)
    );
}

std::vector<Message> Coverage::gap_messages() const {
    std::vector<Message> messages;
    messages.reserve(gaps_.size());
    for (const auto& [cause, gap] : gaps_) {
        messages.push_back(
            tr("{} to {}: {} records were not recomputed, because {}",
               to_text(gap.from),
               to_text(gap.to),
               with_separators(gap.records),
               gap_reason(cause))
        );
    }
    return messages;
}

Json Coverage::gaps_json() const {
    return json_array(gaps_, [](const auto& each) {
        const auto& [cause, gap] = each;
        return json_object({
            {"cause", gap_cause_names.at(std::to_underlying(cause))},
            {"records", gap.records},
            {"from", to_text(gap.from)},
            {"to", to_text(gap.to)},
        });
    });
}

void warn_of_scratch_space(const CheckContext& tool, const AuditOptions& options, TreeSize size) {
    constexpr std::uint64_t megabyte = 1'000'000;
    const std::filesystem::path folder = audit_scratch_folder();
    const std::uint64_t available = room_for_file(folder);
    const std::uint64_t for_log = size * audit_bytes_per_leaf;
    const std::uint64_t room = (available - std::min(available, for_log)) / audit_bytes_per_record;
    std::map<LeafIndex, OpenBatch> batches;
    if (!tool.client.token_file.empty() && size * ledger::batch_records_max > room) {
        // The audit itself reports a bad token or node.
        ignore_errors([&] {
            Remote remote(tool.client);
            batches = open_batches(remote, options);
        });
    }
    std::uint64_t records = 0;
    std::uint64_t of_year = 0;
    LeafIndex from = size;
    for (const auto& [leaf, batch] : std::views::reverse(batches)) {
        records += batch.records;
        of_year += batch.is_of_year ? batch.records : 0;
        from = of_year <= room ? leaf : from;
    }
    const std::uint64_t needed = for_log + records * audit_bytes_per_record;
    if (needed <= available) {
        return;
    }
    const Message remedy = for_log > available
                               ? tr("The log alone needs more")
                               : tr("--statement {} --from {} recomputes only the records that "
                                    "fit, and still states all totals",
                                    options.statement.empty() ? "YEAR" : options.statement,
                                    from);
    tool.log_info(
        tr("warning: this audit needs about {} MB of scratch space, and {} has {} MB. TMPDIR "
           "selects another folder. {}",
           with_separators(needed / megabyte + 1),
           folder.string(),
           with_separators(available / megabyte),
           remedy)
    );
}

}  // namespace tanji::tools
