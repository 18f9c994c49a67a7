#include "tools/cmd/tanji/check/verify_evidence.h"

#include "ledger/anchor/anchor.h"
#include "ledger/anchor/chain_contradiction.h"
#include "ledger/log/checkpoint.h"
#include "ledger/verify/audit/leader_fault.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"
#include "tools/lib/trust/trust.h"

#include <algorithm>
#include <set>

#include <fmt/ranges.h>

namespace tanji::tools {
namespace {

void print_guilty(
    const CliContext& tool,
    const std::string& file,
    const ledger::Evidence& evidence,
    const std::vector<ledger::NoteKey>& guilty
) {
    if (tool.json) {
        const Json keys = json_array(guilty, [](const auto& key) { return to_vkey(key); });
        tool.print(json_object({{"file", file}, {"kind", kind_of(evidence)}, {"guilty", keys}}));
        return;
    }
    for (const ledger::NoteKey& key : guilty) {
        tool.print(to_vkey(key));
    }
    const bool logs_alone = std::ranges::all_of(guilty, [](const ledger::NoteKey& key) {
        return key.type == ledger::NoteKeyType::log;
    });
    if (logs_alone && std::holds_alternative<ledger::CheckpointFork>(evidence)) {
        tool.log_info(
            "these are only log keys: an honest node may be among them, if a dishonest leader "
            "deceived it before anything was certified"
        );
    }
}

// Whether the contract holds that anchor in that block.
Result<bool> is_on_chain(
    const CliContext& tool, const TrustedChain& chain, const ledger::ChainContradiction& said
) {
    ledger::EvmClient node = chain_node_of(tool, chain);
    if (auto checked = node.check_chain(chain.id); !checked) {
        return tanji::refusal(checked);
    }
    TRY_ASSIGN(const auto anchors, node.anchors_in(said.place.contract, said.placed.block));
    return std::ranges::any_of(anchors, [&](const ledger::LocatedAnchor& one) {
        return one.anchor == said.placed.anchor;
    });
}

}  // namespace

void verify_evidence(CliContext& tool, const std::string& file, const std::string& bytes) {
    const auto evidence = ledger::read_evidence(bytes);
    if (!evidence) {
        fail(Exit::unproven, "{}: {}", file, evidence.error().detail);
    }
    const auto subject = subject_of(*evidence);
    auto trust = find_trust(tool, subject.ledger, subject.origin);
    tool.log_info(fmt::format("{}: {}, {}", file, kind_of(*evidence), trust.source));
    const bool other_ledger = !subject.ledger.is_zero() && trust.pinned.ledger != subject.ledger;
    if (other_ledger) {
        fail(
            Exit::unproven,
            "{}: the evidence is about ledger {}, but {} is {}",
            file,
            subject.ledger.hex(),
            trust.pinned.origin,
            trust.pinned.ledger.hex()
        );
    }
    const auto known = note_keys(trust.pinned);
    const auto guilty = ledger::convict(*evidence, known, ledger::failed_check);
    if (guilty) {
        print_guilty(tool, file, *evidence, *guilty);
        return;
    }
    if (const auto* wrong = std::get_if<ledger::WrongRoot>(&*evidence)) {
        if (const auto signers = ledger::accused(*wrong, known)) {
            fail(
                Exit::unproven,
                "{}: {} keys signed that root; only the whole log shows whether it is wrong: run "
                "tanji audit",
                file,
                signers->size()
            );
        }
    }
    fail(Exit::unproven, "{}: {}", file, guilty.error().detail);
}

void verify_contradiction(
    CliContext& tool,
    const std::string& file,
    const std::string& bytes,
    const AnchorTrust& outsiders
) {
    const auto said = ledger::read_chain_contradiction(bytes);
    if (!said) {
        not_proven("{}: {}", file, said.error().detail);
    }
    const auto checkpoint = checkpoint_in(said->own_note);
    const auto trust = find_trust(tool, {}, checkpoint.origin, said->own_note);
    const auto verdict = ledger::check_note(said->own_note, trust.pinned);
    if (!verdict || verdict->finality != ledger::Finality::certified) {
        not_proven(
            "{}: the history in it is not certified{}",
            file,
            verdict ? "" : ": " + verdict.error().detail
        );
    }
    const std::string contract = to_text(said->place.contract);
    const auto chain = std::ranges::find_if(outsiders.chains, [&](const TrustedChain& one) {
        return one.id == said->place.chain && one.contract == contract && !one.url.empty();
    });
    if (chain == outsiders.chains.end()) {
        fail(
            Exit::unavailable,
            "{}: the members signed it, but nobody asked the chain: name a node of chain {} and "
            "the "
            "contract {} in anchors.toml",
            file,
            said->place.chain,
            contract
        );
    }
    const auto found = is_on_chain(tool, *chain, *said);
    if (!found) {
        fail(Exit::unavailable, "{}: {}", file, found.error().detail);
    }
    if (!*found) {
        not_proven(
            "{}: the contract {} has no such anchor in block {}", file, contract, said->placed.block
        );
    }
    tool.tick(
        true,
        fmt::format(
            "{}: {} signed another history than the contract {} holds: the first {} leaves differ "
            "(block {})",
            file,
            fmt::join(verdict->cosigners, ", "),
            contract,
            said->placed.anchor.size,
            said->placed.block
        )
    );
}

void add_outside_lines(ledger::Receipt& receipt) {
    std::vector<ledger::Anchor> anchors;
    for (const std::string& text : receipt.anchors) {
        if (auto anchor = ledger::read_anchor(text)) {  // check_anchors() refuses the others
            anchors.push_back(std::move(*anchor));
        }
    }
    auto proof = ledger::parse_log_proof(receipt.proof);
    if (!anchors.empty() && proof) {
        proof->note = ledger::with_external_cosignatures(proof->note, anchors);
        receipt.proof = to_text(*proof);
    }
}

std::vector<CheckedAnchor> check_anchors(
    const CliContext& tool,
    const std::string& file,
    std::span<const Shown> shown,
    const AnchorTrust& trust
) {
    std::vector<CheckedAnchor> checked;
    for (const Shown& carrier : shown) {
        for (const std::string& text : carrier.receipt.anchors) {
            auto anchor = ledger::read_anchor(text);
            if (!anchor) {
                not_proven("{}: anchor: {}", file, anchor.error().detail);
            }
            const ledger::Checkpoint anchored = checkpoint_of(*anchor);
            const bool covers_all = std::ranges::all_of(shown, [&](const Shown& one) {
                return one.verdict.checkpoint == anchored;
            });
            if (!covers_all) {
                not_proven("{}: anchor: it is about another checkpoint than the receipt", file);
            }
            checked.push_back(check_anchor(tool, std::move(*anchor), trust));
        }
    }
    return checked;
}

void require_anchors(
    const std::string& file, std::span<const CheckedAnchor> anchors, const AnchorTrust& trust
) {
    std::set<std::pair<ledger::AnchorKind, std::string>> outsiders;
    std::set<std::pair<ledger::AnchorKind, std::string>> possible;  // if all chains had answered
    std::string others;
    for (const CheckedAnchor& one : anchors) {
        if (one.standing == AnchorStatus::proven || one.is_unanswered) {
            possible.emplace(one.anchor.kind, one.who);
        }
        if (one.standing == AnchorStatus::proven) {
            outsiders.emplace(one.anchor.kind, one.who);
        } else {
            others += "; " + one.message;
        }
    }
    if (outsiders.size() >= trust.require) {
        return;
    }
    if (anchors.empty()) {
        others = "; tanji receipt ID --anchored adds them";
    }
    if (possible.size() >= trust.require) {
        fail(Exit::unavailable, "{}: a required anchor could not be checked{}", file, others);
    }
    not_proven(
        "{}: {} requires anchors by {} outsiders, but the receipt has them by {}{}",
        file,
        trust.file,
        trust.require,
        outsiders.size(),
        others
    );
}

}  // namespace tanji::tools
