#include "tools/lib/audit/audit_custody.h"

#include "ledger/base/crypto.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/log/command.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/audit/replay_leaf.h"
#include "ledger/verify/receipt/receipt.h"
#include "tools/lib/audit/prefetcher.h"

#include <algorithm>
#include <array>
#include <bit>
#include <ranges>

namespace tanji::tools {

using ledger::Leaf;
using ledger::Outflow;

namespace {

// The commands with which grams or points leave an account.
constexpr std::array<std::string_view, 4> taking = {
    "account.close", "credit.assign", "credit.retire", "redemption.reserve"
};

bool gives_keys(const Leaf& leaf) {
    return leaf.type == "account.rekey" || leaf.type == "account.recover";
}

// Who signed a command, if all of them are members. Otherwise the account has a key.
std::vector<std::string> member_signers(
    const Leaf& leaf, const ledger::Envelope& envelope, const ledger::Reader& alliance
) {
    const auto command = ledger::read_command(envelope.payload);
    std::vector<std::string> members;
    for (const ledger::EnvelopeSignature& signature : envelope.signatures) {
        const auto key = ledger::find_key(alliance, signature.keyid);
        const std::string open = signature.keyid.hex();
        const std::string hidden = commit("key", command->salt, signature.keyid.view()).hex();
        const bool is_in_leaf = std::ranges::any_of(leaf.signers, [&](const std::string& signer) {
            return signer == open || signer == hidden;
        });
        if (!key || !is_in_leaf) {
            return {};
        }
        members.push_back(key->owner);
    }
    return members;
}

// The points that were forfeited with an account. From rules 3 on they are not public, so the
// custodian's entries say it. The receipt has the first ones, enough for some programmes.
Amount points_given_up(const Leaf& leaf, const ledger::Receipt& receipt) {
    const auto& root = leaf.effects.lines;
    if (leaf.type != "account.close" || !root) {
        return 0;
    }
    Amount points = 0;
    for (const ledger::ReceiptPart& part : receipt.parts) {
        if (part.kind != ledger::ReceiptPart::Kind::line || !part.text) {
            continue;
        }
        const auto line = ledger::read_line(*part.text);
        const Hash hash = ledger::leaf_hash(*part.text);
        if (line &&
            ledger::verify_inclusion(part.n, root->count, hash, part.siblings, root->root)) {
            points += line->amount;
        }
    }
    return points;
}

Outflow outflow_of(const Leaf& leaf, const JsonValue& body, Amount given_up) {
    const auto amount = [&](std::string_view name) {
        return parse_amount(body.text_in(name)).value_or(0);
    };
    if (leaf.type == "account.close") {
        return {.points = given_up, .grams = 0};
    }
    return {.points = amount("points"), .grams = amount("amount")};
}

}  // namespace

CustodyAudit::CustodyAudit(const CheckContext& tool, unsigned jobs, ledger::Scratch& scratch)
    : scratch_(scratch),
      days_(std::in_place, *earlier_days_) {
    for (unsigned i = 0; i < jobs; ++i) {
        remotes_.emplace_back(tool.client);
    }
}

void CustodyAudit::find_oldest_block() {
    Remote& remote = remotes_.front();
    const auto block_at = [&](BlockIndex index) {
        return remote.try_json(fmt::format("/v1/blocks/{}?consistency=local", index));
    };
    const auto is_deleted = [&](BlockIndex index) {
        const auto block = block_at(index);
        return !block && block.error().code == "pruned";
    };
    if (is_deleted(1)) {
        const auto newest = number_of(remote.get_json("/v1/ledger"), "index");
        const auto blocks = std::views::iota(BlockIndex{1}, newest + 1);
        oldest_block_ = std::min(*std::ranges::partition_point(blocks, is_deleted), newest);
        const auto oldest = block_at(oldest_block_);
        deleted_before_ =
            oldest ? static_cast<TimeMs>(number_of(*oldest, "time")) : ledger_now_ms();
    }
}

void CustodyAudit::note(LeafIndex index, const Leaf& leaf, const ledger::Replay& replay) {
    if (!leaf.applied || (leaf.type != "role.limit" && !leaf.effects.proposal)) {
        return;
    }
    const ledger::Reader& alliance = replay.alliance();
    const Bytes end = ledger::schema::end_of(ledger::schema::all_members);
    alliance.scan(ledger::schema::all_members, end, [&](ByteView, ByteView row) {
        const std::string member = ledger::decoded<ledger::Member>(row).member;
        if (const auto limits = find_custody_limits(alliance, member)) {
            limits_[member].insert_or_assign(index, *limits);
        }
        return true;
    });
}

const ledger::CustodyLimits* CustodyAudit::limits_before(
    const std::string& custodian, LeafIndex index
) const {
    const auto found = limits_.find(custodian);
    if (found == limits_.end()) {
        return nullptr;
    }
    const auto later = found->second.lower_bound(index);
    return later == found->second.begin() ? nullptr : &std::prev(later)->second;
}

CustodyAudit::Shown CustodyAudit::ask(Remote& remote, LeafIndex index, const Leaf& leaf) {
    const std::string target = fmt::format("/v1/leaves/{}/receipt?consistency=local", index);
    auto text = remote.try_text(target);
    if (!text && text.error().code == "withheld") {
        text = remote.try_text(fmt::format("/v1/leaves/{}/original?consistency=local", index));
    }
    if (!text &&
        (text.error().code == "pruned" || (leaf.is_masked && text.error().code == "forbidden"))) {
        return std::nullopt;
    }
    const auto receipt = ledger::read_receipt(unwrap(std::move(text)));
    if (!receipt) {
        not_proven("{}: no receipt of leaf {}", remote.url(), index);
    }
    for (const ledger::ReceiptPart& part : receipt->parts) {
        if (part.kind == ledger::ReceiptPart::Kind::command) {
            auto envelope = ledger::read_envelope(part.envelope);
            if (!envelope || ledger::digest(*envelope) != leaf.digest) {
                not_proven("{}: another command than that of leaf {}", remote.url(), index);
            }
            return std::optional(Command{
                .envelope = std::move(*envelope), .given_up = points_given_up(leaf, *receipt)
            });
        }
    }
    return std::optional<Command>();
}

// Finds out whether the token belongs to the custodian that opened this account. The node may have
// erased that command, so this asks again after twice as many accounts.
void CustodyAudit::meet(LeafIndex index, const Leaf& leaf, const ledger::Replay& replay) {
    for (const std::string& signer : leaf.signers) {
        const auto id = KeyId::from_hex(signer);
        const auto key = id ? ledger::find_key(replay.alliance(), *id) : std::nullopt;
        if (!key) {
            continue;
        }
        Taken& custodian = custodians_[present_member(replay.alliance(), key->owner)];
        if (leaf.block < oldest_block_) {
            continue;
        }
        ++custodian.opened;
        if (!custodian.is_readable && std::has_single_bit(custodian.opened)) {
            custodian.is_readable = ask(remotes_.front(), index, leaf).has_value();
        }
    }
}

std::string CustodyAudit::readable_signer(const Leaf& leaf, const ledger::Replay& replay) const {
    for (const std::string& signer : leaf.signers) {
        const auto id = KeyId::from_hex(signer);
        const auto key = id ? ledger::find_key(replay.alliance(), *id) : std::nullopt;
        const auto known =
            custodians_.find(key ? present_member(replay.alliance(), key->owner) : "");
        if (known != custodians_.end() && known->second.is_readable) {
            return known->first;
        }
    }
    return {};
}

bool CustodyAudit::may_concern(const Leaf& leaf, const ledger::Replay& replay) const {
    const bool takes = std::ranges::find(taking, leaf.type) != taking.end();
    if (!leaf.applied || leaf.leaf_class != ledger::LeafClass::sealed ||
        leaf.block < oldest_block_ || (!takes && !gives_keys(leaf))) {
        return false;
    }
    // Sales hide who signed, and so do the keys of accounts. Otherwise those of members can be
    // seen.
    if (takes && (adds_keys_ || leaf.type == "redemption.reserve")) {
        return std::ranges::any_of(custodians_, [](const auto& custodian) {
            return custodian.second.is_readable;
        });
    }
    return !readable_signer(leaf, replay).empty();
}

void CustodyAudit::add_outflow(
    const std::string& custodian, bool is_keyed, const std::string& account, const Outflow& more
) {
    Taken& taken = custodians_[custodian];
    Sum& sum = is_keyed ? taken.keyed : taken;
    const Hash key = sha256(fmt::format("{} {} {}", custodian, is_keyed, account));
    sum.accounts += counted_.insert(key.view()) ? 1U : 0U;
    sum.gone.points += more.points;
    sum.gone.grams += more.grams;
}

// Forgets the counts that have not changed for three days: their day has ended in every time zone.
ledger::State& CustodyAudit::days_at(TimeMs now) {
    if (now - days_since_ > 3 * ms_per_day) {
        auto changed = ledger::make_memory_store();
        days_->write_to(*changed);
        days_.emplace(*changed);
        earlier_days_ = std::move(changed);
        days_since_ = now;
    }
    return *days_;
}

// The limits end for such an account after the waiting time, so there is nothing to check.
void CustodyAudit::take_keyed(
    const Leaf& leaf, const Command& command, const std::string& custodian
) {
    const JsonValue body = ledger::read_command(command.envelope.payload)->body;
    const std::string account = body.text_in("account");
    if (gives_keys(leaf)) {
        keyed_.put(sha256(account).view(), scratch_.intern(custodian));
    } else if (const auto keyed = keyed_.find(sha256(account).view())) {
        const std::string added_by = scratch_.name(*keyed);
        const Outflow more = outflow_of(leaf, body, command.given_up);
        add_outflow(added_by, true, account, more);
        if (leaf.type == "redemption.reserve") {
            reserved_[leaf.id] = {added_by, account, more.points, leaf.time, false, true};
        }
    }
}

void CustodyAudit::take_command(
    LeafIndex index, const Leaf& leaf, const Command& command, const ledger::Replay& replay
) {
    const ledger::Reader& alliance = replay.alliance();
    const auto signers = member_signers(leaf, command.envelope, alliance);
    const auto signed_by = std::ranges::find_if(signers, [&](const std::string& signer) {
        const auto known = custodians_.find(present_member(alliance, signer));
        return known != custodians_.end() && known->second.is_readable;
    });
    if (signed_by == signers.end() || gives_keys(leaf)) {
        take_keyed(leaf, command, readable_signer(leaf, replay));
        return;
    }
    const std::string custodian = present_member(alliance, *signed_by);
    const JsonValue body = ledger::read_command(command.envelope.payload)->body;
    const std::string account = body.text_in("account");
    const Outflow more = outflow_of(leaf, body, command.given_up);
    Taken& taken = custodians_[custodian];
    add_outflow(custodian, false, account, more);
    const bool has_registrar = std::ranges::any_of(signers, [&](const std::string& signer) {
        const auto member = ledger::find_member(alliance, signer);
        return signer != custodian && signer != body.text_in("to") && member &&
               member->grant(ledger::Role::registrar, {}, leaf.time) != nullptr;
    });
    const ledger::CustodyLimits* limits = limits_before(custodian, index);
    const bool is_counted = limits != nullptr && !has_registrar;
    if (leaf.type == "redemption.reserve") {
        reserved_[leaf.id] = {custodian, account, more.points, leaf.time, is_counted};
    }
    if (!is_counted) {
        return;
    }
    taken.is_limited = true;
    auto within =
        ledger::CustodyCount(days_at(leaf.time), *limits, custodian, account, leaf.time).add(more);
    if (!within) {
        not_proven("leaf {} ({}): {}", index, leaf.type, within.error().detail);
    }
}

// Reserved points that come back were not taken. Those that a shop confirms stay counted.
void CustodyAudit::end_reservations(LeafIndex index, const Leaf& leaf) {
    std::vector<CommandId> ended;
    if (leaf.type == "redemption.expire") {
        ended = objects_of(leaf);
    } else if (leaf.effects.redemption && leaf.type != "redemption.reserve") {
        ended = {leaf.effects.redemption->id};
    }
    for (const CommandId& id : ended) {
        const auto found = reserved_.extract(id);
        if (found.empty() || leaf.type == "redemption.confirm") {
            continue;
        }
        const Reservation& back = found.mapped();
        Taken& taken = custodians_[back.custodian];
        (back.is_keyed ? taken.keyed.gone : taken.gone).points -= back.points;
        const auto* limits = limits_before(back.custodian, index);
        if (limits != nullptr && back.is_counted) {
            ledger::CustodyCount(
                days_at(leaf.time), *limits, back.custodian, back.account, leaf.time
            )
                .take_off(back.points, back.time);
        }
    }
}

void CustodyAudit::take(std::span<const Leaf> leaves, const ledger::Replay& replay) {
    const LeafIndex first = std::exchange(next_, next_ + leaves.size());
    std::vector<std::size_t> wanted;
    for (std::size_t i = 0; i < leaves.size(); ++i) {
        if (leaves[i].applied && leaves[i].type == "account.open" &&
            leaves[i].leaf_class == ledger::LeafClass::sealed) {
            meet(first + i, leaves[i], replay);
        }
        if (may_concern(leaves[i], replay)) {
            wanted.push_back(i);
            adds_keys_ = adds_keys_ || gives_keys(leaves[i]);
        }
    }
    Prefetcher<Caught<Shown>> commands(
        wanted.size(),
        static_cast<unsigned>(remotes_.size()),
        [&](std::size_t task, unsigned thread) {
            return try_call([&] {
                return ask(remotes_[thread], first + wanted[task], leaves[wanted[task]]);
            });
        }
    );
    auto next = wanted.begin();
    for (std::size_t i = 0; i < leaves.size(); ++i) {
        end_reservations(first + i, leaves[i]);
        if (next != wanted.end() && *next == i) {
            ++next;
            if (const auto command = unwrap(commands.next())) {
                take_command(first + i, leaves[i], *command, replay);
            }
        }
    }
    for (auto& [member, taken] : custodians_) {
        const Outflow none = ledger::CustodyLimits().in_all;
        const auto* limits = limits_before(member, next_);
        taken.has_limits =
            limits != nullptr && (limits->in_all != none || limits->per_account != none);
    }
}

}  // namespace tanji::tools
