#include "tools/cmd/tanji/check/audit_report.h"

#include "ledger/base/json_fields.h"
#include "ledger/base/rules.h"
#include "ledger/verify/audit/replay_governance.h"
#include "tools/cmd/tanji/check/findings.h"
#include "tools/lib/audit/wording.h"
#include "tools/lib/base/format.h"

#include <algorithm>
#include <ostream>
#include <set>

#include <fmt/ranges.h>

namespace tanji::tools {
namespace {

// The checkpoint of the saved copy, or else of the last audit that was not saved. Null if there is
// none.
const ledger::Checkpoint* checkpoint_before(const Audited& audited) {
    const auto& saved = audited.history.copy().before();
    const auto& remembered = audited.history.past().before();
    return saved ? &*saved : remembered ? &*remembered : nullptr;
}

std::uint64_t recomputed_by(const Audited& audited) {
    return audited.records != nullptr ? audited.records->recomputed() : 0;
}

Coverage coverage_of(const Audited& audited) {
    Coverage coverage;
    for (const auto& [id, batch] : audited.covered) {
        coverage.add(batch);
    }
    return coverage;
}

// From rules 4 on, the totals of a class are those of its figures.
bool has_figures(const ledger::Replay& replay) {
    return !older_rules::has_exact_sums(replay.rules_at(replay.leaves()));
}

std::uint64_t figures_recomputed_by(const Audited& audited) {
    return audited.records != nullptr ? audited.records->figures_recomputed() : 0;
}

std::uint64_t grants_checked_by(const Audited& audited) {
    return audited.records != nullptr ? audited.records->grants_checked() : 0;
}

std::uint64_t recomputed_in_part_by(const Audited& audited) {
    return audited.records != nullptr ? audited.records->recomputed_in_part() : 0;
}

// The batches of grants that were issued.
std::uint64_t grants_in(const ledger::Replay& replay) {
    return static_cast<std::uint64_t>(std::ranges::count_if(replay.batches(), [](const auto& each) {
        const ledger::Replay::Batch& batch = each.second;
        return batch.grant && (batch.state == "issued" || batch.state == "revoked");
    }));
}

// By how much the retirements of a class exceed its figures.
Amount excess_of(const ledger::ClassSupply& totals) {
    return std::max<Amount>(0, -(totals.held + totals.reserved));
}

// Figures do not tell the reserve from what accounts hold.
Amount held_of(const ledger::Replay& replay, const ledger::ClassSupply& totals) {
    return has_figures(replay) ? totals.held + totals.reserved + excess_of(totals) : totals.held;
}

Facts facts_of(const Audited& audited) {
    const auto count = [](std::string name, std::uint64_t n) {
        return Fact{
            .name = std::move(name), .value = with_separators(static_cast<std::int64_t>(n))
        };
    };
    const ledger::Replay& replay = audited.replay;
    const ledger::Checkpoint* before = checkpoint_before(audited);
    const std::uint64_t recomputed = recomputed_by(audited);
    return {
        count("leaves", audited.checkpoint.checkpoint.size),
        count("cosigners", audited.checkpoint.cosigners.size()),
        count("applied", replay.applied()),
        count("refused", replay.refused()),
        count("batches", replay.batches().size()),
        replay.draws() > 0 ? count("drawn", replay.draws()) : Fact{.name = "drawn", .value = {}},
        count("recomputed", recomputed),
        count("in_full", recomputed - recomputed_in_part_by(audited)),
        count("in_part", recomputed_in_part_by(audited)),
        count("grants_checked", grants_checked_by(audited)),
        count("grants_unchecked", grants_in(replay) - grants_checked_by(audited)),
        count("figures", replay.figures()),
        count("figures_recomputed", figures_recomputed_by(audited)),
        count("before", before != nullptr ? before->size : 0),
        count("summed", audited.savings),
        count("summed_by_activity", audited.savings_2),
        count("anchors", audited.history.past().fitting()),
        count("other_leaves", audited.history.other_size().value_or(0)),
        {.name = "other", .value = audited.history.other_name()},
    };
}

// Prints size and root of the log, to compare them with another node or the next audit.
void print_checkpoint(const CliContext& tool, const Audited& audited) {
    const ledger::Checkpoint& now = audited.checkpoint.checkpoint;
    tool.out << to_table(
        {{"size", fmt::to_string(now.size)},
         {"root", to_base64(now.root.view())},
         {"cosigned",
          local_time_text(static_cast<TimeMs>(audited.checkpoint.cosigned_at) * tanji::ms_per_s)}}
    );
    if (const ledger::Checkpoint* before = checkpoint_before(audited)) {
        const bool is_saved = audited.history.copy().before().has_value();
        const bool goes_on = before->size <= now.size;
        const char* wording = goes_on    ? (is_saved ? "audit_goes_on" : "audit_still")
                              : is_saved ? "audit_begins"
                                         : "audit_older";
        tool.print(phrase(wording, facts_of(audited), tool.language));
    }
}

// Whether the ledger has anchors on a chain, or should have, and no node of the chain was asked.
bool is_chain_unasked(const Audited& audited, const std::vector<CheckedAnchor>& newest) {
    const auto is_on_chain = [](const CheckedAnchor& one) {
        return one.anchor.kind == ledger::AnchorKind::chain;
    };
    const auto& chains = audited.history.trust().chains;
    return (!chains.empty() || std::ranges::any_of(newest, is_on_chain)) &&
           std::ranges::all_of(chains, [](const TrustedChain& one) { return one.url.empty(); });
}

// Prints the external sources that confirm this history.
void print_confirmations(
    const CliContext& tool, const Audited& audited, const std::vector<CheckedAnchor>& newest
) {
    const Facts facts = facts_of(audited);
    if (audited.history.other_size()) {
        tool.tick(true, phrase("audit_same", facts, tool.language));
    }
    if (!newest.empty()) {
        tool.tick(true, phrase("audit_anchors", facts, tool.language));
    }
    for (const CheckedAnchor& checked : newest) {
        print_finding(tool, checked.standing, checked.message);
    }
    bool is_confirmed = std::ranges::any_of(newest, [](const CheckedAnchor& one) {
        return one.standing == AnchorStatus::proven;
    });
    for (const ComparedContract& contract : audited.history.contracts()) {
        is_confirmed = is_confirmed || contract.anchors > 0;
        if (contract.anchors > 0 && contract.lost == 0 && contract.longer == 0) {
            tool.tick(true, contract.message);
        } else {
            const bool is_plain = contract.compared && contract.lost == 0;
            tool.out << (is_plain ? "    " : "  ? ") << contract.message << '\n';
        }
    }
    for (const std::string& doubt : audited.history.doubts()) {
        tool.out << "  ? " << doubt << '\n';
    }
    if (!is_confirmed) {
        const char* why = newest.empty() ? "audit_unanchored" : "audit_unconfirmed";
        tool.out << "    " << phrase(why, facts, tool.language) << '\n';
    }
    if (is_chain_unasked(audited, newest)) {
        tool.out << "    " << phrase("audit_chain_unasked", facts, tool.language) << '\n';
    }
}

// Says how many records were computed again, and what the others need.
void print_records(const CliContext& tool, const Audited& audited) {
    const Facts facts = facts_of(audited);
    const Coverage coverage = coverage_of(audited);
    if (recomputed_by(audited) > 0) {
        tool.tick(true, phrase("audit_records", facts, tool.language));
        tool.out << "    " << tool.text(coverage.recomputed_days()) << '\n';
    }
    if (recomputed_in_part_by(audited) > 0) {
        tool.out << "  ? " << phrase("audit_in_part", facts, tool.language) << '\n';
    }
    for (const Message& gap : coverage.gap_messages()) {
        tool.out << "  ? " << tool.text(gap) << '\n';
    }
    if (grants_checked_by(audited) > 0) {
        tool.tick(true, phrase("audit_grants", facts, tool.language));
    }
    if (grants_checked_by(audited) < grants_in(audited.replay)) {
        tool.out << "    " << phrase("audit_grants_unchecked", facts, tool.language) << '\n';
    }
}

// Says what the figures prove, and what they leave open.
void print_figures(const CliContext& tool, const Audited& audited) {
    const Facts facts = facts_of(audited);
    tool.tick(true, phrase("audit_figures", facts, tool.language));
    if (figures_recomputed_by(audited) > 0) {
        tool.tick(true, phrase("audit_figures_recomputed", facts, tool.language));
    }
    tool.out << "    " << phrase("audit_figures_limits", facts, tool.language) << '\n';
    for (const auto& [name, totals] : audited.replay.classes()) {
        if (excess_of(totals) > 0) {
            const Facts excess{
                {.name = "class", .value = name},
                {.name = "grams", .value = with_separators(excess_of(totals))},
            };
            tool.out << "  ? " << phrase("audit_excess", excess, tool.language) << '\n';
        }
    }
}

std::string custody_message(
    const CliContext& tool,
    const char* wording,
    const std::string& member,
    const CustodyAudit::Sum& sum
) {
    const Facts facts{
        {.name = "member", .value = member},
        {.name = "points", .value = with_separators(sum.gone.points)},
        {.name = "grams", .value = with_separators(sum.gone.grams)},
        {.name = "accounts", .value = fmt::to_string(sum.accounts)},
    };
    return phrase(wording, facts, tool.language);
}

// Says what custodians took from accounts without keys.
void print_custodians(const CliContext& tool, const CustodyAudit& custody) {
    std::vector<std::string> unread;
    for (const auto& [member, taken] : custody.custodians()) {
        if (!taken.is_readable) {
            unread.push_back(member);
            continue;
        }
        const bool is_limited = taken.is_limited || taken.has_limits;
        const char* wording = is_limited ? "audit_custody_limited" : "audit_custody";
        tool.tick(true, custody_message(tool, wording, member, taken));
        if (taken.keyed.accounts > 0) {
            tool.out << "  ? " << custody_message(tool, "audit_custody_keyed", member, taken.keyed)
                     << '\n';
        }
    }
    if (!unread.empty()) {
        const Fact members{.name = "members", .value = fmt::format("{}", fmt::join(unread, ", "))};
        tool.out << "    " << phrase("audit_custody_unread", {members}, tool.language) << '\n';
    }
    if (const auto before = custody.deleted_before(); before && !custody.custodians().empty()) {
        const Fact time{.name = "time", .value = local_time_text(*before)};
        tool.out << "  ? " << phrase("audit_custody_deleted", {time}, tool.language) << '\n';
    }
}

// Says that the debts of a programme are those of the log, and what each member is owed.
void print_debts(const CliContext& tool, const DebtsAudit& debts) {
    tool.tick(
        true,
        fmt::format(
            "{} debts of {} are in the log, and the clearing months have exactly these",
            with_separators(static_cast<std::int64_t>(debts.debts())),
            debts.programme()
        )
    );
    Int128 sum = 0;
    std::vector<std::vector<std::string>> rows{{"MEMBER", "IS OWED"}};
    for (const auto& [member, net] : debts.nets()) {
        rows.push_back({member, exact_money(net)});
        sum += net;
    }
    rows.push_back({"sum", exact_money(sum)});
    tool.out << to_table(rows);
}

// Those that the token may read.
void write_custodians(JsonWriter& out, const CustodyAudit& custody) {
    out.open_array();
    for (const auto& [member, taken] : custody.custodians()) {
        if (taken.is_readable) {
            out.open_object().member("member", member);
            out.member("accounts", taken.accounts);
            out.amount_member("points", taken.gone.points);
            out.amount_member("grams", taken.gone.grams);
            out.member("limited", taken.is_limited).member("has_limits", taken.has_limits);
            out.member("keyed_accounts", taken.keyed.accounts);
            out.amount_member("keyed_points", taken.keyed.gone.points);
            out.amount_member("keyed_grams", taken.keyed.gone.grams).close_object();
        }
    }
    out.close_array();
}

void write_orders(JsonWriter& out, const std::map<LeafIndex, ListedOrder>& orders) {
    out.open_array();
    for (const auto& [index, order] : orders) {
        out.open_object().member("order", index).member("leaf_index", order.terms.about);
        out.member("masked", order.is_obeyed).member("fits", order.fits);
        if (order.lifted_in) {
            out.member("lifted_in", *order.lifted_in);
        }
        out.close_object();
    }
    out.close_array();
}

void print_order(const CliContext& tool, LeafIndex index, const ListedOrder& order) {
    const LeafIndex about = order.terms.about;
    Message line = tr("Leaf {} has an order to withhold it in leaf {}.", about, index);
    if (!order.fits) {
        line =
            tr("The order in leaf {} does not fit leaf {}: its registrar has signed other "
               "contents, which a dishonest node could show.",
               index,
               about);
    } else if (order.is_obeyed) {
        line =
            tr("Leaf {} is withheld by the order in leaf {}. Its numbers are as that "
               "registrar signed them; its own signatures were not checked.",
               about,
               index);
    }
    tool.out << (order.fits ? "    " : "  ? ") << line.in(tool.language);
    if (order.lifted_in) {
        tool.out << ' ' << tr("It was lifted in leaf {}.", *order.lifted_in).in(tool.language);
    }
    tool.out << '\n';
}

RecordedBlock check_recorded(
    const CliContext& tool, const ledger::Observation& recorded, const TrustedChain& chain
) {
    const ledger::ObservedBlock& block = recorded.block;
    const BlockFinality found = finality_of(tool, chain, block.number, block.hash);
    const Facts facts{
        {.name = "chain", .value = fmt::to_string(block.chain)},
        {.name = "block", .value = fmt::to_string(block.number)},
        {.name = "hash", .value = "0x" + block.hash.hex()},
        {.name = "leaf", .value = fmt::to_string(recorded.leaf)},
        {.name = "node", .value = fmt::to_string(recorded.node)},
        {.name = "why", .value = found.why},
    };
    const std::string_view wording = found.standing == AnchorStatus::proven ? "recorded_block"
                                     : found.standing == AnchorStatus::invalid
                                         ? "recorded_block_false"
                                         : "recorded_block_open";
    return {
        .recorded = recorded,
        .standing = found.standing,
        .message = phrase(wording, facts, tool.language),
    };
}

}  // namespace

void print_audit(const CliContext& tool, const Audited& audited) {
    const double seconds = audited.seconds;
    const TreeSize size = audited.checkpoint.checkpoint.size;
    const ledger::Replay& replay = audited.replay;
    const std::uint64_t recomputed = recomputed_by(audited);
    const double busy = std::max(audited.cpu_seconds, 0.001);
    const auto leaves_rate = static_cast<std::int64_t>(static_cast<double>(size) / seconds);
    const auto records_rate = static_cast<std::int64_t>(static_cast<double>(recomputed) / busy);
    const auto& newest = audited.history.newest_anchors();
    const auto blocks = check_recorded_blocks(tool, replay.observations(), audited.history.trust());
    if (tool.json) {
        JsonWriter out;
        out.open_object().member("ledger", audited.genesis.ledger.hex());
        out.member("origin", audited.checkpoint.checkpoint.origin).member("size", size);
        out.member("root", to_base64(audited.checkpoint.checkpoint.root.view()));
        out.member("time", audited.checkpoint.cosigned_at * 1'000);
        out.member("pinned", audited.is_pinned).name("extends");
        const auto& saved = audited.history.copy().before();
        saved ? out.integer(saved->size) : out.null();
        const auto& remembered = audited.history.past().before();
        remembered ? out.name("last_audit").integer(remembered->size)
                   : out.name("last_audit").null();
        out.member("anchors", std::uint64_t{audited.history.past().fitting()});
        out.name("newest_anchors").open_array();
        for (const CheckedAnchor& checked : newest) {
            write(out, checked);
        }
        out.close_array().name("contracts").open_array();
        for (const ComparedContract& contract : audited.history.contracts()) {
            write(out, contract);
        }
        out.close_array();
        write_seals(out, audited.seals);
        write_texts(out, "doubts", audited.history.doubts());
        out.name("recorded_blocks").open_array();
        for (const RecordedBlock& checked : blocks) {
            write(out, checked);
        }
        out.close_array();
        out.member("applied", replay.applied()).member("refused", replay.refused());
        out.member("batches", std::uint64_t{replay.batches().size()});
        out.member("signed_savings", audited.savings).member("signed_savings_2", audited.savings_2);
        out.member("records", replay.records()).member("records_recomputed", recomputed);
        out.name("gaps").raw(coverage_of(audited).gaps_json());
        if (audited.statement) {
            out.name("statement").raw(to_canonical_text(*audited.statement));
        }
        if (recomputed_in_part_by(audited) > 0) {
            out.member("records_recomputed_in_part", recomputed_in_part_by(audited));
        }
        if (const std::uint64_t grants = grants_in(replay); grants > 0) {
            out.member("grant_batches", grants);
            out.member("grant_batches_checked", grants_checked_by(audited));
        }
        if (has_figures(replay)) {
            out.member("figures", replay.figures());
            out.member("figures_recomputed", figures_recomputed_by(audited));
        }
        out.member("milliseconds", static_cast<std::uint64_t>(seconds * 1e3));
        out.member("records_per_second_and_core", static_cast<std::uint64_t>(records_rate));
        out.name("classes").open_array();
        for (const auto& [name, totals] : replay.classes()) {
            out.open_object().member("class", name).amount_member("issued", totals.issued);
            out.amount_member("held", held_of(replay, totals));
            if (has_figures(replay)) {
                out.name("reserved").null().amount_member("excess_retired", excess_of(totals));
            } else {
                out.amount_member("reserved", totals.reserved);
            }
            out.amount_member("retired", totals.retired);
            out.amount_member("cancelled", totals.cancelled);
            out.amount_member("reversed", totals.reversed);
            out.member("conserved", has_figures(replay) || totals.conserved()).close_object();
        }
        out.close_array();
        if (!audited.orders.empty()) {
            write_orders(out.name("withheld"), audited.orders);
            out.member("originals_refused", audited.lacks_originals);
        }
        if (audited.pruned_until != 0) {
            out.member("pruned_until", static_cast<std::uint64_t>(audited.pruned_until));
        }
        if (audited.debts != nullptr) {
            out.member("debts", audited.debts->debts());
        }
        if (audited.custody != nullptr) {
            write_custodians(out.name("custodians"), *audited.custody);
            if (const auto before = audited.custody->deleted_before()) {
                out.member("custody_since", static_cast<std::uint64_t>(*before));
            }
        }
        tool.print(out.close_object().text());
        return;
    }
    const Facts facts = facts_of(audited);
    for (const char* name : {"audit_leaves", "audit_certified", "audit_commands"}) {
        tool.tick(true, phrase(name, facts, tool.language));
    }
    if (audited.savings > 0) {
        tool.tick(true, phrase("audit_savings", facts, tool.language));
    }
    if (audited.savings_2 > 0) {
        tool.tick(true, phrase("audit_savings_by_activity", facts, tool.language));
    }
    if (audited.pruned_until != 0) {
        const Message note =
            tr("Records and debts up to {} are behind the history horizon, and were not "
               "audited.",
               local_time_text(audited.pruned_until));
        tool.out << "    " << note.in(tool.language) << '\n';
    }
    for (const auto& [index, order] : audited.orders) {
        print_order(tool, index, order);
    }
    if (audited.lacks_originals) {
        const Message doubt =
            tr("The node refused the originals of withheld entries. If this token is a registrar's "
               "or verifier's, audit another member's node. With other tokens, this is normal.");
        tool.out << "  ? " << doubt.in(tool.language) << '\n';
    }
    if (audited.debts != nullptr) {
        print_debts(tool, *audited.debts);
    }
    if (!tool.quiet) {
        if (has_figures(replay)) {
            print_figures(tool, audited);
        }
        print_records(tool, audited);
        if (audited.custody != nullptr) {
            print_custodians(tool, *audited.custody);
        }
        print_seals(tool, audited.seals);
        print_confirmations(tool, audited, newest);
        for (const RecordedBlock& checked : blocks) {
            print_finding(tool, checked.standing, checked.message);
        }
    }
    std::vector<std::vector<std::string>> rows{
        {"CLASS", "ISSUED", "HELD", "RESERVED", "RETIRED", "CANCELLED", "REVERSED"}
    };
    for (const auto& [name, totals] : replay.classes()) {
        rows.push_back(
            {name,
             with_separators(totals.issued),
             with_separators(held_of(replay, totals)),
             has_figures(replay) ? "-" : with_separators(totals.reserved),
             with_separators(totals.retired),
             with_separators(totals.cancelled),
             with_separators(totals.reversed)}
        );
    }
    if (rows.size() > 1 && has_figures(replay) && !tool.quiet) {
        tool.print(
            tr("Public figures in grams. For privacy, they can be up to a tonne from the exact "
               "ones:")
        );
    }
    if (rows.size() > 1) {
        tool.out << to_table(rows);
    }
    print_checkpoint(tool, audited);
    const std::string records =
        fmt::format(", {} records in a second of CPU time", with_separators(records_rate));
    const std::string skipped = fmt::format(
        "; {} of {} records not recomputed",
        with_separators(replay.records() - recomputed),
        with_separators(replay.records())
    );
    tool.print(fmt::format(
        "audit: {}  {:.2f} s, {} leaves/s{}{}",
        try_call([&] { return audited.history.verdict(); }) ? "ok" : "not complete",
        seconds,
        with_separators(leaves_rate),
        recomputed > 0 ? records : "",
        recomputed < replay.records() ? skipped : ""
    ));
    if (!audited.is_pinned) {
        tool.print(phrase("audit_unpinned", facts, tool.language));
    }
}

std::vector<RecordedBlock> check_recorded_blocks(
    const CliContext& tool, std::span<const ledger::Observation> all, const AnchorTrust& trust
) {
    std::vector<RecordedBlock> checked;
    std::set<std::uint64_t> chains;
    for (const TrustedChain& chain : trust.chains) {
        if (!chains.insert(chain.id).second) {
            continue;  // another contract on the same chain
        }
        // A node that lied once could have recorded thousands of false blocks.
        std::set<std::uint64_t> liars;
        for (const ledger::Observation& each : observed_before(all, chain.id, UINT64_MAX)) {
            if (liars.contains(each.node)) {
                continue;
            }
            checked.push_back(check_recorded(tool, each, chain));
            if (checked.back().standing != AnchorStatus::invalid) {
                break;
            }
            liars.insert(each.node);
        }
    }
    return checked;
}

void write(JsonWriter& out, const RecordedBlock& checked) {
    const ledger::Observation& recorded = checked.recorded;
    out.open_object().member("chain", recorded.block.chain).member("block", recorded.block.number);
    out.member("hash", recorded.block.hash.hex()).member("leaf", recorded.leaf);
    out.member("node", recorded.node).member("standing", name_of(checked.standing));
    out.member("sentence", checked.message).close_object();
}

}  // namespace tanji::tools
