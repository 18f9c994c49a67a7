#include "ledger/audit/replay.h"
#include "ledger/audit/replay_leaf.h"
#include "ledger/command/sample.h"
#include "ledger/parties/draw_key.h"
#include "ledger/parties/permission.h"
#include "ledger/parties/shop.h"
#include "ledger/value/rules.h"

#include <algorithm>

// Follows batches through their public leaves.
namespace tanji::ledger {

Status Replay::feed_attest(const Leaf& leaf, const Command& command) {
    const auto id = CommandId::from_hex(command.body.text_in("batch"));
    const auto found = id ? batches_.find(*id) : batches_.end();
    const auto& effect = leaf.effects.batch;
    if (found == batches_.end() || !effect || effect->id != *id) {
        return inconsistent("it attests a batch that was never submitted");
    }
    Batch& batch = found->second;
    if (batch.state != "submitted") {
        return inconsistent("batch {} was already {}", id->hex(), batch.state);
    }
    const Signed signing(governance_.state(), leaf);
    const auto is_provider = [&](const std::string& member) {
        return tie_shops_to_acquirers(governance_.rules())
                   ? belong_together(governance_.state(), member, batch.provider)
                   : member == batch.provider;
    };
    const bool independent =
        std::ranges::any_of(signing.execution.signers, [&](const Signer& signer) {
            const auto member = find_member(governance_.state(), signer.row.owner);
            return signer.row.command && member && !is_provider(member->member) &&
                   member->grant(Role::verifier, slug_of(batch.methodology), leaf.time) != nullptr;
        });
    if (!independent) {
        return inconsistent("no independent verifier of {} signed it", batch.methodology);
    }
    if (auto drawn = check_draw(leaf, command, batch); !drawn) {
        return drawn;
    }
    const bool rejected = command.body.text_in("verdict") == "reject";
    if (effect->state != (rejected ? "rejected" : "issued")) {
        return inconsistent("batch {} is {} after that verdict", id->hex(), effect->state);
    }
    batch.state = effect->state;
    return rejected ? Status() : feed_issue(leaf, batch);
}

// Checks that the verifier could not choose its sample (docs/rules.md, activity.attest). Version 1
// of a verdict proves nothing about it, so only batches of rules 1 and 2 may have one. A rejection
// needs no proof, and the ledger ignores the one of a verifier that had no draw key when the batch
// came.
Status Replay::check_draw(const Leaf& leaf, const Command& command, const Batch& batch) {
    if (batch.proves_sample != (command.version == 2)) {
        return inconsistent(
            "its verdict has version {}, which its batch does not allow", command.version
        );
    }
    if (!batch.proves_sample) {
        return {};
    }
    const Signed signing(governance_.state(), leaf);
    const auto verifier =
        signer_with_role(signing.execution, Role::verifier, slug_of(batch.methodology));
    const auto key =
        verifier ? find_draw_key(governance_.state(), *verifier, batch.submitted) : std::nullopt;
    const auto proof = VrfProof::from_hex(command.body.text_in("draw"));
    if (command.body.text_in("verdict") == "reject" && (!key || !proof)) {
        return {};
    }
    const Bytes text = draw_text(
        command.ledger, *CommandId::from_hex(command.body.text_in("batch")), batch.records_root
    );
    if (!key || !proof || !check_vrf(*key, text, *proof)) {
        return inconsistent("its sample was not drawn with the verifier's key");
    }
    ++draws_;
    return {};
}

// Checks that the grams, reserve and serial numbers of an issue match its moves and the class.
Status Replay::feed_issue(const Leaf& leaf, Batch& batch) {
    const auto& issue = leaf.effects.batch->issue;
    if (!issue) {
        return inconsistent("the grams of the issue are missing");
    }
    // Under `net`, losses of some accounts lower the sum of the batch, so the other accounts can
    // get more grams than that sum.
    const bool net = methodologies_.at(batch.methodology).net;
    if (!net && batch.counted_ug &&
        Int128{issue->grams} * micrograms_per_gram > *batch.counted_ug) {
        return inconsistent("it issues {} grams, more than its records allow", issue->grams);
    }
    if (auto award = points_.feed_award(leaf, batch.programme, issue->points); !award) {
        return award;
    }
    batch.grams = issue->grams;
    batch.issue_rules = governance_.rules();
    const auto scheme = find_scheme(governance_.state(), batch.scheme);
    const Amount reserved = moved(leaf, "issued", "reserved");
    const Amount booked = moved(leaf, "issued", "held") + reserved;
    if (!scheme || !scheme->credits) {
        return booked == 0 ? Status()
                           : inconsistent("scheme {} does not issue credits", batch.scheme);
    }
    for (const Move& move : leaf.effects.credits) {
        if (move.from == "issued" && std::ranges::count(batch.classes, move.unit) == 0) {
            return inconsistent(
                "it issues {}, but its batch belongs to {}", move.unit, batch.classes[0]
            );
        }
        if (move.from == "issued") {
            batch.credit_class = move.unit;
        }
    }
    if (booked != issue->grams || reserved != issue->reserved) {
        return inconsistent("it states {} grams, but books {}", issue->grams, booked);
    }
    const std::uint64_t people = leaf.effects.allocations ? leaf.effects.allocations->count : 0;
    if (batch.proves_sample && genesis_.k_anonymity > 1 && people < genesis_.k_anonymity) {
        return inconsistent("only {} people are behind its grams", people);
    }
    if (issue->grams == 0) {
        return {};
    }
    uncorrected_[{batch.provider, batch.credit_class}] += issue->grams;
    const Amount issued = classes_[batch.credit_class].issued;
    if (issue->last != issued || issue->first != issued - issue->grams + 1) {
        return inconsistent(
            "serial numbers {}-{} do not follow {}",
            issue->first,
            issue->last,
            issued - issue->grams
        );
    }
    return {};
}

Status Replay::feed_revoke(const Leaf& leaf, const Command& command) {
    const auto id = CommandId::from_hex(command.body.text_in("batch"));
    const auto found = id ? batches_.find(*id) : batches_.end();
    const auto& effect = leaf.effects.batch;
    if (found == batches_.end() || !effect || effect->id != *id) {
        return inconsistent("it revokes a batch that was never submitted");
    }
    Batch& batch = found->second;
    if (batch.state != "issued" && batch.state != "revoked") {
        return inconsistent("batch {} was {}, not issued", id->hex(), batch.state);
    }
    batch.state = effect->state;
    const Amount reversed = moved(leaf, "held", "reversed") + moved(leaf, "reserved", "reversed");
    Amount taken = reversed;
    if (const auto& owed = leaf.effects.obligation) {
        const Amount owed_before = owed_[{owed->scheme, owed->member}];
        if (owed->scheme != batch.scheme || owed->member != batch.provider ||
            owed->owed < owed_before) {
            return inconsistent("{} owes {} in {}", owed->member, owed->owed, owed->scheme);
        }
        owed_[{owed->scheme, owed->member}] = owed->owed;
        taken += owed->owed - owed_before;
    }
    if (publish_only_crowds(governance_.rules())) {
        return feed_booking(leaf, command, batch, taken);
    }
    uncorrected_[{batch.provider, batch.credit_class}] -= taken;
    batch.revoked += taken;
    if (batch.revoked > batch.grams) {
        return inconsistent(
            "{} grams were revoked, but only {} were issued", batch.revoked, batch.grams
        );
    }
    return {};
}

// Checks corrections that became public together (docs/rules.md, "Corrections and crowds"). They
// can belong to other batches of the same provider and class.
Status Replay::feed_booking(
    const Leaf& leaf, const Command& command, const Batch& batch, Amount taken
) {
    const BookedEffect booked = leaf.effects.booked.value_or(BookedEffect{});
    if (booked.grams != taken) {
        return inconsistent("it states {} corrected grams, but books {}", booked.grams, taken);
    }
    // A batch of older rules needed no crowd, and its sum is public already.
    const bool is_old_and_whole =
        !batch.proves_sample && batch.state == "revoked" && booked.batches == 1;
    const bool needs_crowd =
        leaf.effects.booked && !is_old_and_whole && command.body.text_in("reason") != "false_data";
    if (needs_crowd && booked.accounts < genesis_.k_anonymity) {
        return inconsistent("only {} people are behind its corrections", booked.accounts);
    }
    Amount& left = uncorrected_[{batch.provider, batch.credit_class}];
    if (taken > left) {
        return inconsistent("{} grams were revoked, but only {} were left", taken, left);
    }
    left -= taken;
    return {};
}

Status Replay::feed_lapse(const Leaf& leaf) {
    const std::vector<CommandId> ids = objects_of(leaf);
    if (ids.empty()) {
        return inconsistent("its list of batches is missing");
    }
    for (const CommandId& id : ids) {
        const auto found = batches_.find(id);
        if (found == batches_.end() || found->second.state != "submitted") {
            return inconsistent("a batch lapses that was not waiting for a verifier");
        }
        found->second.state = "lapsed";
    }
    return {};
}

}  // namespace tanji::ledger
