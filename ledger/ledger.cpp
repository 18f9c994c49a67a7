#include "ledger/ledger.h"

#include "ledger/base/rules.h"
#include "ledger/older_rules/older_sweeps.h"
#include "ledger/state/execution/block_run.h"
#include "ledger/state/execution/guards.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/read_ahead.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/audit/invariants.h"

#include <algorithm>
#include <cassert>

namespace tanji::ledger {
namespace {

// Begins each scan of deadlines at the first one that is left. While the points of a million
// accounts expire, each block would otherwise step over the tombstones of all blocks before it.
class BlockReads : public ReadAhead {
public:
    BlockReads(const Reader& store, const NextDue& due) : ReadAhead(store), due_(due) {}

    void scan(ByteView from, ByteView until, const Visit& visit) const override {
        const ByteView first = due_.skip_tombstones(from);
        if (until.empty() || first < until) {
            ReadAhead::scan(first, until, visit);
        }
    }

private:
    const NextDue& due_;
};

bool touches(const State& state, ByteView prefix) {
    return !state.changes(prefix).empty();
}

bool changes_memberships(const State& state) {
    return touches(state, schema::open_decision()) || touches(state, schema::all_memberships) ||
           touches(state, schema::all_addresses);
}

std::vector<VerifiedKeys> verify_commands(const Reader& reader, const DecodedBlock& block) {
    std::vector<const ParsedCommand*> commands;
    commands.reserve(block.commands.size());
    for (const auto& command : block.commands) {
        commands.push_back(command.get());
    }
    return verify_signature_batch(reader, commands);
}

}  // namespace

std::uint64_t rules_in_force(const Reader& reader) {
    const auto head = load<Head>(reader, schema::head());
    assert(head.has_value());
    return head->rules;
}

Ledger::Ledger(Store& store, BlockReader blocks, std::size_t accounts_bytes)
    : store_(store),
      due_(store),
      blocks_(std::move(blocks)),
      accounts_(accounts_bytes) {
    head_ = load<Head>(store_, schema::head()).value_or(Head{});
    if (head_.block > 0) {
        read_stored_genesis();
    }
}

void Ledger::read_stored_genesis() {
    auto genesis = read_genesis(*store_.get(schema::genesis()));
    assert(genesis.has_value());
    genesis_ = std::make_shared<const Genesis>(std::move(*genesis));
}

std::expected<Applied, MissingRecords> Ledger::apply(
    const DecodedBlock& block, const Steps& begins
) {
    const BlockHeader& header = block.header;
    assert(header.index == head_.block + 1);
    assert(header.index == 1 || header.prev_hash == head_.block_hash);
    assert(header.time_ms >= head_.time);
    assert(check_known(head_.rules));
    const BlockReads stored(store_, due_);
    State state(stored, State::block_cache_bytes);
    std::optional<CommandPosition> gone;
    const ActivityTools tools = {
        .methods = methods_,
        .accounts = accounts_,
        .records =
            [&](BlockIndex index, std::uint32_t position) {
                auto found = index == header.index
                                 ? std::get<ActivitySubmit>(block.commands.at(position)->body).batch
                                 : find_records(store_, blocks_, {index, position});
                if (found == nullptr) {
                    gone = {index, position};
                }
                return found;
            },
    };
    BlockRun run(state, head_, header, tools);
    Applied applied;
    begins(0);
    if (header.kind == BlockKind::genesis && header.index > 1) {
        run.begin_successor(block.genesis_file);
    } else if (header.kind == BlockKind::genesis) {
        run.apply_genesis(block.genesis_file);
    } else {
        run.sweep(due_);
    }
    const std::vector<VerifiedKeys> verified = verify_commands(state, block);
    applied.outcomes.reserve(block.commands.size());
    for (std::uint32_t position = 0; position < block.commands.size() && !gone; ++position) {
        const auto& command = block.commands[position];
        begins(position + 1);
        const bool is_known = command && command->rules <= head_.rules;
        applied.outcomes.push_back(
            is_known ? run.execute(*command, position, verified[position])
                     : refuse(ErrorCode::command_malformed, "the command in the block is malformed")
        );
    }
    if (gone) {
        accounts_.clear();  // it may know accounts that this block opens
        return std::unexpected(batches_at(store_, {*gone}).front());
    }
    begins(static_cast<std::uint32_t>(block.commands.size()) + 1);
    applied.unauthorised = block.membership && !run.change_membership(*block.membership);
    const Head after = run.close(hash_of(header));
    check_invariants(store_, state, head_, after);
    // This reads all batches. Only under older rules can a scheme's change bring one back.
    const bool may_bring_back = header.kind != BlockKind::genesis &&
                                older_rules::has_retroactive_correction_days(head_.rules);
    if (may_bring_back && touches(state, schema::all_schemes)) {
        applied.missing = missing_after(store_, state, blocks_, header.time_ms);
    }
    state.write_to(store_);
    due_.wrote(state);
    head_ = after;
    if (header.kind == BlockKind::genesis) {
        read_stored_genesis();
    }
    if (changes_memberships(state)) {
        applied.membership_history =
            std::make_shared<const MembershipHistory>(read_membership_history(store_, *genesis_));
    }
    applied.erased = run.erased();
    applied.block = head_.block;
    applied.size = head_.size;
    applied.root = head_.root;
    return applied;
}

// Blocks can be pruned during a dry run. Records that were in them are then in the store, but not
// in this run's older snapshot. So it tries again with a new one.
Result<CommandOutcome> Ledger::dry_run(const ParsedCommand& command, TimeMs now) const {
    std::optional<CommandPosition> gone;
    for (int attempt = 1; attempt <= 3; ++attempt) {
        gone.reset();
        auto outcome = try_dry_run(command, now, gone);
        if (!gone) {
            return outcome;
        }
    }
    return refuse(
        ErrorCode::records_missing,
        "this node lacks {}",
        to_message(batches_at(store_, {*gone}).front())
    );
}

Result<CommandOutcome> Ledger::try_dry_run(
    const ParsedCommand& command, TimeMs now, std::optional<CommandPosition>& gone
) const {
    const auto snapshot = store_.snapshot();
    const ReadAhead stored(*snapshot);
    State state(stored, State::block_cache_bytes);
    MethodCache methods;
    AccountCache accounts;
    const auto head = load<Head>(*snapshot, schema::head());
    assert(head.has_value());
    BlockHeader header;
    header.kind = BlockKind::commands;
    header.ledger = head->ledger;
    header.index = head->block + 1;
    header.time_ms = std::max(now, head->time);
    const ActivityTools tools = {
        .methods = methods,
        .accounts = accounts,
        .records =
            [&](BlockIndex index, std::uint32_t position) {
                auto found = find_records(*snapshot, blocks_, {index, position});
                if (found == nullptr) {
                    gone = {index, position};
                }
                return found;
            },
    };
    BlockRun run(state, *head, header, tools);
    run.simulate_attestations();
    if (command.envelope.signatures.empty()) {
        run.assume_signatures();
    }
    NextDue due(*snapshot);
    run.sweep(due);
    return run.execute(command, 0, command.verified_with);
}

Status Ledger::check_guards(const ParsedCommand& command, TimeMs now) const {
    return check_safety_guards(store_, command, now);
}

TimeMs Ledger::time_of_next(TimeMs now) const {
    const auto snapshot = store_.snapshot();
    return older_rules::has_unlimited_sweeps(rules_in_force(*snapshot))
               ? older_rules::lapses_fit_until(*snapshot, now)
               : now;
}

std::shared_ptr<const View> Ledger::view() const {
    assert(genesis_ != nullptr);
    return std::make_shared<View>(
        std::shared_ptr<const Reader>(store_.snapshot()), genesis_, blocks_
    );
}

}  // namespace tanji::ledger
