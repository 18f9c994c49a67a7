#include "tools/lib/audit/contract_check.h"

#include "ledger/anchor/chain_contradiction.h"
#include "tools/lib/audit/wording.h"
#include "tools/lib/base/files.h"
#include "tools/lib/trust/trust.h"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

namespace tanji::tools {
namespace {

using ledger::ContractKind;
using ledger::LocatedAnchor;

std::string name_of(const ledger::ContractLocation& place) {
    return fmt::format("the contract {} on chain {}", to_text(place.contract), place.chain);
}

bool log_covers(const LogTree& log, const ContractHistory& contract, const LocatedAnchor& one) {
    return one.anchor.size <= std::min(log.size(), *contract.kept);
}

// The first anchor whose root is not that of the log.
std::optional<LocatedAnchor> first_other(
    LogTree& log,
    const HistoricRoots& roots,
    const ContractHistory& contract,
    std::span<const LocatedAnchor> anchors
) {
    for (const LocatedAnchor& one : anchors) {
        if (!log_covers(log, contract, one)) {
            return std::nullopt;
        }
        const auto passed = roots.at(one.anchor.size);
        if ((passed ? *passed : log.beginning(one.anchor.size).root) != one.anchor.root) {
            return one;
        }
    }
    return std::nullopt;
}

// Saves the proof that the log is not the history in the contract. Returns a message about it.
std::string save_proof(
    LogTree& log,
    const ledger::Pinned& pinned,
    const ledger::ContractLocation& place,
    const LocatedAnchor& other,
    const std::string& note
) {
    // The signed checkpoint of the other history convicts those who signed both.
    if (!note.empty()) {
        if (const auto fork = fork_from(note, log)) {
            return save_evidence(*fork, pinned);
        }
    }
    const auto beginning = log.beginning(other.anchor.size);
    const ledger::ChainContradiction contradiction{
        .place = place,
        .placed = other,
        .own_root = beginning.root,
        .own_note = log.note(),
        .own_proof = beginning.proof,
    };
    const auto path = state_folder() / "evidence" / file_name(contradiction);
    const auto written = try_call([&] { return save_file(path, to_text(contradiction)); });
    return written ? fmt::format("{} has both roots", path.string()) : written.error().message;
}

}  // namespace

ContractCheck::ContractCheck(
    const CheckContext& tool,
    const TrustedChain& trusted,
    const ledger::Genesis& genesis,
    TreeSize size
)
    : tool_(tool),
      genesis_(genesis),
      reader_(tool, trusted, genesis, size) {
    auto read = reader_.read();
    if (read) {
        contracts_ = std::move(*read);
    } else {
        const auto contract = ledger::parse_chain_address(trusted.contract);
        add_unknown({.chain = trusted.id, .contract = contract.value()}, read.error().detail);
    }
}

void ContractCheck::want(HistoricRoots& roots) const {
    for (const ContractHistory& contract : contracts_) {
        for (const LocatedAnchor& one : contract.anchors) {
            roots.want(one.anchor.size);
        }
    }
}

void ContractCheck::compare(
    LogTree& log,
    const HistoricRoots& roots,
    const ledger::Pinned& pinned,
    const FindNote& find_note
) {
    for (std::size_t i = 0; i < contracts_.size(); ++i) {
        compare({log, roots, pinned, find_note}, i);
    }
}

void ContractCheck::compare(const ComparisonBase& against, std::size_t which) {
    LogTree& log = against.log;
    const ContractHistory& contract = contracts_[which];
    const ledger::ContractLocation& place = contract.place;
    if (!contract.kept) {
        const auto followed = pinned_ledgers();
        if (std::ranges::none_of(followed, [&](const Trust& one) {
                return one.pinned.ledger == contract.ledger;
            })) {
            add_unknown(place, fmt::format("it is that of ledger {}", contract.ledger.hex()));
            compared_.back().is_of_other_ledger = true;
        }
        return;
    }
    const ContractHistory* former = which > 0 ? &contracts_[which - 1] : nullptr;
    auto other = first_other(log, against.roots, contract, contract.anchors);
    if (other && contract.kind == ContractKind::proves_growth) {
        // The slots of the newest anchor say so. The events add up to a hash, so they cannot be
        // wrong by accident, and they show where the histories part.
        const auto all = reader_.all_anchors(contract, former);
        other = all ? first_other(log, against.roots, contract, *all) : std::nullopt;
        if (!other) {
            add_unknown(place, all ? "the chain's node contradicts itself" : all.error().detail);
            return;
        }
    }
    if (!other) {
        check_end(against, contract);
        reader_.remember(contract, former);
        if (which + 1 == contracts_.size()) {
            search_successor(contract);
        }
        return remove_known_roots(genesis_.ledger, name_of(place));
    }
    const KnownRoot known{other->anchor.size, other->anchor.root, name_of(place)};
    if (const auto kept = try_call([&] { return save_known_root(genesis_.ledger, known); });
        !kept) {
        tool_.log_info(kept.error().message);
    }
    not_proven(
        "{}: another history: the contract holds another root for the first {} leaves (block {}). "
        "{}",
        log.name(),
        other->anchor.size,
        other->block,
        save_proof(log, against.pinned, place, *other, against.find_note(other->anchor.note))
    );
}

// A log that is shorter than the contract says is an old copy, unless it was signed later.
void ContractCheck::check_end(const ComparisonBase& against, const ContractHistory& contract) {
    const LogTree& log = against.log;
    const auto longer = std::ranges::find_if(contract.anchors, [&](const LocatedAnchor& one) {
        return one.anchor.size > log.size() && one.anchor.size <= *contract.kept;
    });
    TimeMs longer_at = 0;
    if (longer != contract.anchors.end()) {
        const auto time = reader_.time_of(longer->block);
        if (!time) {
            add_unknown(contract.place, time.error().detail);
            return;
        }
        longer_at = *time;
        const auto now = ledger::check_note(log.note(), against.pinned);
        const auto anchored_at = static_cast<std::uint64_t>(*time / tanji::ms_per_s);
        if (now && now->cosigned_at > anchored_at + clock_tolerance_s) {
            not_proven(
                "{}: the end was cut off: the contract knows {} leaves (block {}), and this log "
                "has "
                "{}, although it was signed later",
                log.name(),
                longer->anchor.size,
                longer->block,
                log.size()
            );
        }
    }
    add_fitting(contract, log.size());
    compared_.back().longer = longer != contract.anchors.end() ? longer->anchor.size : 0;
    compared_.back().longer_at = longer_at;
}

// Later leaves are not in a contract that the members have left.
void ContractCheck::search_successor(const ContractHistory& contract) {
    auto next = reader_.successor_of(contract);
    if (!next) {
        successor_ = tanji::refusal(next);
    } else if (*next) {
        successor_ = ledger::ContractLocation{.chain = contract.place.chain, .contract = **next};
    }
}

void ContractCheck::add_fitting(const ContractHistory& contract, TreeSize size) {
    const std::vector<LocatedAnchor>& anchors = contract.anchors;
    const auto beyond = std::ranges::find_if(anchors, [&](const LocatedAnchor& one) {
        return one.anchor.size > std::min(size, *contract.kept);
    });
    const auto later = static_cast<std::uint64_t>(anchors.end() - beyond);
    const std::uint64_t all = contract.head.anchors - contract.open;
    const TreeSize anchored = anchors.empty() ? 0 : anchors.back().anchor.size;
    const std::uint64_t lost = anchored - std::min(anchored, *contract.kept);
    const Facts facts{
        {.name = "lost", .value = fmt::to_string(lost)},
        {.name = "anchors", .value = fmt::to_string(all - later)},
        {.name = "all", .value = fmt::to_string(all)},
        {.name = "newest",
         .value = beyond != anchors.begin() ? fmt::to_string(std::prev(beyond)->anchor.size) : ""},
        {.name = "leaves", .value = fmt::to_string(size)},
        {.name = "contract", .value = to_text(contract.place.contract)},
        {.name = "chain", .value = fmt::to_string(contract.place.chain)},
    };
    const char* wording = all == 0       ? "audit_contract_empty"
                          : later == 0   ? "audit_contract"
                          : lost > 0     ? "audit_contract_cut"
                          : all == later ? "audit_contract_later"
                                         : "audit_contract_begins";
    compared_.push_back(
        {.place = contract.place,
         .compared = true,
         .anchors = all - later,
         .message = phrase(wording, facts, tool_.language),
         .lost = lost}
    );
}

void ContractCheck::add_unknown(const ledger::ContractLocation& place, std::string why) {
    const Facts facts{
        {.name = "contract", .value = to_text(place.contract)},
        {.name = "chain", .value = fmt::to_string(place.chain)},
        {.name = "why", .value = std::move(why)},
    };
    compared_.push_back(
        {.place = place, .message = phrase("audit_contract_unknown", facts, tool_.language)}
    );
}

void write(JsonWriter& out, const ComparedContract& compared) {
    out.open_object().member("chain", compared.place.chain);
    out.member("contract", to_text(compared.place.contract)).member("compared", compared.compared);
    out.member("anchors", compared.anchors).member("lost_leaves", compared.lost);
    out.member("sentence", compared.message).close_object();
}

}  // namespace tanji::tools
