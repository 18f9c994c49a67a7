#include "node/replica/admission.h"

#include "ledger/base/crypto.h"
#include "ledger/log/block.h"
#include "ledger/state/execution/parsed_command.h"
#include "node/replica/forwarding.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

template <typename... Values>
std::unexpected<AdmissionError> inadmissible(
    std::string_view code, fmt::format_string<Values...> message, Values&&... values
) {
    return std::unexpected(AdmissionError{
        .code = code,
        .message = fmt::format(message, std::forward<Values>(values)...),
    });
}

constexpr std::string_view transfer_type = "application/vnd.tanji.transfer-now";
constexpr std::size_t terms_max = 64;

constexpr std::string_view membership_unknown = "membership_unknown";

bool is_signed_by_a_voter(const ledger::BlockHeader& header, const CosignerSet& cosigner_set) {
    if (header.kind == ledger::BlockKind::genesis) {
        return header.index == cosigner_set.first_block;  // the ledger's id fixes this block
    }
    const ledger::NoteKey* proposer_key =
        cosigner_set.proposer_key(header.leader, header.membership);
    return proposer_key != nullptr && ledger::verify_header(header, proposer_key->key);
}

// A membership that is not applied here may have a leader that this node does not know yet. If only
// its key is known, Replica::may_be_sealed checks in the log whether it may vote.
bool may_be_a_newcomer(const ledger::BlockHeader& header, const CosignerSet& cosigner_set) {
    return header.membership > cosigner_set.membership &&
           cosigner_set.proposer_key(header.leader, header.membership) == nullptr;
}

Admitted<SealedBlockPtr> admit_block(
    const BlockBytes& bytes,
    const Hash& ledger,
    const CosignerSet& applied,
    const CosignerSet* proven,
    const ledger::FindParsed& find
) {
    // No release seals more. A frame can hold a million, whose refusals would take a gigabyte.
    constexpr std::uint32_t admitted_commands_max = 4'096;
    const auto claimed = ledger::decode_header(ByteView(*bytes).substr(0, ledger::header_bytes));
    if (claimed && claimed->command_count > admitted_commands_max) {
        return inadmissible("block_invalid", "block {} has too many commands", claimed->index);
    }
    auto decoded = ledger::decode_block(*bytes, ledger, find);
    if (!decoded) {
        return inadmissible("block_invalid", "{}", decoded.error().detail);
    }
    const ledger::BlockHeader& header = decoded->header;
    if (header.ledger != ledger) {
        return inadmissible("wrong_ledger", "block {} belongs to another ledger", header.index);
    }
    const bool is_proven = may_be_a_newcomer(header, applied) && proven != nullptr &&
                           header.membership <= proven->membership;
    const CosignerSet& cosigner_set = is_proven ? *proven : applied;
    if (may_be_a_newcomer(header, cosigner_set)) {
        return inadmissible(
            membership_unknown,
            "block {} belongs to membership {}, which is not applied here yet",
            header.index,
            header.membership
        );
    }
    const bool is_founding = header.kind == ledger::BlockKind::genesis && header.index > 1;
    if (is_founding || !is_signed_by_a_voter(header, cosigner_set)) {
        return inadmissible("header_unsigned", "block {} is not signed by a voter", header.index);
    }
    auto block = std::make_shared<SealedBlock>();
    block->ref = ref_of(*decoded, bytes->size());
    block->bytes = bytes;
    block->decoded = std::move(*decoded);
    return block;
}

Admitted<void> check_last_header(
    const Bytes& bytes,
    const consensus::Position& claimed,
    const Hash& ledger,
    const CosignerSet& cosigner_set
) {
    const auto header = ledger::decode_header(bytes);
    if (!header) {
        return inadmissible("claim_invalid", "{}", header.error().detail);
    }
    if (may_be_a_newcomer(*header, cosigner_set)) {
        return inadmissible(
            membership_unknown, "the candidate belongs to a membership that is not applied here yet"
        );
    }
    const bool stands_there =
        header->term == claimed.term && header->index == claimed.index && header->ledger == ledger;
    if (!stands_there || !is_signed_by_a_voter(*header, cosigner_set)) {
        return inadmissible(
            "claim_invalid", "the candidate does not show the block it claims to have"
        );
    }
    return {};
}

Bytes transfer_bytes(const consensus::TimeoutNow& order, const Hash& ledger) {
    Bytes bytes(ledger.view());
    append_u64(bytes, order.term);
    append_u64(bytes, order.from);
    append_u64(bytes, order.to);
    return dsse_message(transfer_type, bytes);
}

Admitted<void> check_transfer(
    const consensus::TimeoutNow& order, const Hash& ledger, const CosignerSet& cosigner_set
) {
    const ledger::NoteKey* leader = cosigner_set.log_of(order.from);
    if (leader == nullptr) {
        return inadmissible(membership_unknown, "node {} is not known here yet", order.from);
    }
    Signature signature;
    signature.bytes = order.signature;
    if (!verify(leader->key, transfer_bytes(order, ledger), signature)) {
        return inadmissible(
            "order_unsigned", "the order to take over is not signed by that leader"
        );
    }
    return {};
}

Admitted<void> check_claims(
    const RaftMessage& raft_message, const Hash& ledger, const CosignerSet& cosigner_set
) {
    if (const auto* ask = std::get_if<consensus::PreVote>(&raft_message.message)) {
        return check_last_header(raft_message.last_header, ask->last, ledger, cosigner_set);
    }
    if (const auto* order = std::get_if<consensus::TimeoutNow>(&raft_message.message)) {
        return check_transfer(*order, ledger, cosigner_set);
    }
    if (const auto* ask = std::get_if<consensus::Vote>(&raft_message.message)) {
        if (ask->transfer) {
            TRY(check_transfer(*ask->transfer, ledger, cosigner_set));
        }
        return check_last_header(raft_message.last_header, ask->last, ledger, cosigner_set);
    }
    return {};
}

}  // namespace

consensus::BlockRef ref_of(const ledger::BlockHeader& header, std::size_t bytes) {
    return {
        .at = {.term = header.term, .index = header.index},
        .prev = header.prev_hash.bytes,
        .hash = ledger::hash_of(header).bytes,
        .kind = static_cast<consensus::Kind>(header.kind),
        .bytes = static_cast<std::uint32_t>(bytes),
        .membership = {},
    };
}

consensus::BlockRef ref_of(const ledger::DecodedBlock& block, std::size_t bytes) {
    consensus::BlockRef ref = ref_of(block.header, bytes);
    if (block.membership) {
        ref.membership = to_consensus(*block.membership);
    }
    return ref;
}

Admitted<std::vector<SealedBlockPtr>> admit(
    const RaftMessage& raft_message,
    const Hash& ledger,
    const CosignerSet& applied,
    const CosignerSet* proven,
    const ledger::FindParsed& find
) {
    const bool asks_for_vote = std::holds_alternative<consensus::PreVote>(raft_message.message) ||
                               std::holds_alternative<consensus::Vote>(raft_message.message);
    const CosignerSet& cosigner_set = asks_for_vote && proven != nullptr ? *proven : applied;
    TRY(check_claims(raft_message, ledger, cosigner_set));
    std::vector<SealedBlockPtr> blocks;
    for (const BlockBytes& bytes : raft_message.blocks) {
        auto block = admit_block(bytes, ledger, applied, proven, find);
        if (!block && block.error().code == membership_unknown) {
            break;  // the blocks before it are needed to learn that membership
        }
        TRY(block);
        blocks.push_back(std::move(*block));
    }
    return blocks;
}

std::vector<std::shared_ptr<ledger::ParsedCommand>> verify_forwarded(
    const Forward& forward, const Hash& ledger, const ledger::Reader& state
) {
    std::vector<std::shared_ptr<ledger::ParsedCommand>> commands;
    std::vector<const ledger::ParsedCommand*> batch;
    const std::uint64_t rules = ledger::rules_in_force(state);
    for (const Bytes& bytes : forward.commands) {
        auto& command = commands.emplace_back();
        if (auto stored = ledger::read_stored(bytes)) {  // it has at least one signature
            command = ledger::parse_command(std::move(*stored), ledger, rules).value_or(nullptr);
        }
        batch.push_back(command.get());
    }
    auto keys = ledger::verify_signature_batch(state, batch);
    for (std::size_t i = 0; i < commands.size(); ++i) {
        if (commands[i] &&
            std::ranges::all_of(keys[i], [](const auto& key) { return key.has_value(); })) {
            commands[i]->verified_with = std::move(keys[i]);
        } else {
            commands[i] = nullptr;
        }
    }
    return commands;
}

void sign_transfer(consensus::TimeoutNow& order, const Hash& ledger, const SigningKey& log) {
    order.signature = log.sign(transfer_bytes(order, ledger)).bytes;
}

Admitted<void> Admission::check(
    const consensus::Append& append,
    const std::vector<SealedBlockPtr>& blocks,
    std::optional<TimeMs> previous,
    consensus::Term own_term,
    TimeMs now
) const {
    TimeMs before = previous.value_or(0);
    for (const SealedBlockPtr& block : blocks) {
        const ledger::BlockHeader& header = block->decoded.header;
        const auto led = led_.find(header.term);
        // For older terms only the hashes count, because a dishonest leader may have shown its
        // other block first.
        const bool now_led = header.term >= own_term && led != led_.end();
        if (now_led && led->second.leader != header.leader) {
            return std::unexpected(AdmissionError{
                .code = "two_leaders",
                .message = fmt::format("two log keys lead term {}", header.term),
                .headers = ledger::fork_between(led->second, header),
            });
        }
        if (header.time_ms < before) {
            return inadmissible(
                "time_falls",
                "the time of block {} is before that of the previous block",
                header.index
            );
        }
        const bool fresh = previous && header.term >= own_term && header.index > append.commit;
        if (fresh && header.time_ms > std::max(before, now + max_skew_ms_)) {
            return inadmissible(
                "time_ahead", "block {} is ahead of this node's clock", header.index
            );
        }
        before = header.time_ms;
    }
    return {};
}

void Admission::remember_leader(const ledger::BlockHeader& header) {
    led_.try_emplace(header.term, header);
    while (led_.size() > terms_max) {
        led_.erase(led_.begin());
    }
}

void TimeQuorum::heard(consensus::NodeId from, const TimeReply& reply, TimeMs now) {
    peers_[from] = {.reply = reply, .heard_at = now};
}

bool TimeQuorum::allow(
    TimeMs time, consensus::NodeId sender, const std::vector<consensus::NodeId>& voters, TimeMs now
) const {
    const auto has_reached = [&](consensus::NodeId voter) {
        if (voter == sender) {
            return true;
        }
        const auto found = peers_.find(voter);
        if (found == peers_.end() || has_passed(found->second.heard_at, margin_ms, now)) {
            return false;
        }
        const Peer& peer = found->second;
        return peer.reply.clock >= time - margin_ms || peer.reply.last_block >= time;
    };
    const auto faulty_max = (std::ssize(voters) - 1) / 3;
    const bool is_sole_voter = voters.size() == 1 && voters.front() == self_;
    return time <= now + margin_ms || is_sole_voter ||
           std::ranges::count_if(voters, has_reached) > faulty_max;
}

}  // namespace tanji::node
