#include "node/ledger_thread.h"

#include "ledger/execution/stored_nodes.h"
#include "ledger/proof/header.h"
#include "ledger/proof/merkle.h"
#include "ledger/store/rocks_store.h"
#include "ledger/store/schema.h"
#include "ledger/value/rules.h"
#include "node/service/ledger_metrics.h"
#include "node/setup/config.h"
#include "node/storage/fail_stop.h"

#include <cassert>
#include <cstdio>
#include <cstdlib>

namespace tanji::node {
namespace {

using Steady = std::chrono::steady_clock;

constexpr std::chrono::seconds block_patience(30);  // the largest blocks take some seconds

ledger::DecodedBlock read_block(
    const LogStore& log, ledger::BlockIndex index, const ledger::Hash& ledger
) {
    const auto bytes = block_reader(log)(index);
    auto decoded =
        bytes ? ledger::decode_block(*bytes, ledger)
              : ledger::refuse(ledger::ErrorCode::not_found, "block {} is not in the log", index);
    if (!decoded) {
        stop_process(decoded.error().detail);
    }
    return std::move(*decoded);
}

// The disk is fine, and nothing of the block was applied. A newer program can continue from here.
[[noreturn]] void stop_before_unknown_rules(std::string_view what) {
    std::fprintf(stderr, "rules.unknown: %.*s\n", static_cast<int>(what.size()), what.data());
    std::_Exit(exit_configuration);
}

}  // namespace

ledger::Ledger::BlockReader block_reader(const LogStore& log) {
    return [&log](ledger::BlockIndex index) {
        auto block = log.block(index);
        if (!block) {
            stop_process(block.error().detail);
        }
        return std::move(*block);
    };
}

LedgerThread::LedgerThread(
    ledger::Store& store, LogStore& log, Options options, Metrics& metrics, Callbacks callbacks
)
    : store_(store),
      log_(log),
      options_(options),
      flushed_(Steady::now()),
      metrics_(metrics),
      callbacks_(std::move(callbacks)),
      ledger_(store, block_reader(log), options.accounts_bytes) {
    // Block 1 is committed and applied by definition, so readers always find something.
    if (ledger_.head().block == 0) {
        const auto applied = ledger_.apply(read_block(log_, 1, {}));
        assert(applied.has_value());  // there is no batch yet
    }
    if (!options_.note.empty()) {
        note_.emplace(options_.note);
    }
    if (const auto stopped = stopped_at()) {
        catch_up_to(stopped->block - 1);
    }
}

std::optional<WaitingBlock> LedgerThread::stopped_at() const {
    const auto fatal = note_ ? find_stop(note_->current(), log_) : std::nullopt;
    return fatal ? std::optional(WaitingBlock{.block = fatal->block, .why = *fatal}) : std::nullopt;
}

// Applies blocks that were committed before the last end. If all nodes have stopped, none leads and
// says so, and reads would be older than before.
void LedgerThread::catch_up_to(ledger::BlockIndex last) {
    bool goes_on = true;
    while (goes_on && ledger_.head().block < last && ledger::check_known(ledger_.head().rules)) {
        const ledger::Head& head = ledger_.head();
        goes_on = ledger_.apply(read_block(log_, head.block + 1, head.ledger)).has_value();
    }
}

// Returns a block of the log. Another thread reads and decodes the one after it meanwhile, because
// a node that was killed has many blocks to apply again.
ledger::DecodedBlock LedgerThread::next_from_disk(ledger::BlockIndex index) {
    const ledger::Hash& ledger = ledger_.head().ledger;
    ledger::DecodedBlock block = ahead_.valid() ? ahead_.get() : ledger::DecodedBlock{};
    if (block.header.index != index) {
        block = read_block(log_, index, ledger);
    }
    if (index < last_from_disk_) {
        ahead_ = std::async(std::launch::async, read_block, std::cref(log_), index + 1, ledger);
    }
    return block;
}

void LedgerThread::apply(consensus::Index index, SealedBlockPtr block) {
    if (!block) {
        last_from_disk_ = index;
    }
    last_ = index;
    thread_.post([this, index, block = std::move(block)] { apply_until(index, block); });
}

ledger::Status LedgerThread::check_guards(const ledger::ParsedCommand& command, ledger::TimeMs now)
    const {
    return ledger_.check_guards(command, now);
}

ledger::TimeMs LedgerThread::time_of_next(ledger::TimeMs now) const {
    return ledger_.time_of_next(now);
}

std::optional<ledger::BlockRow> LedgerThread::row(ledger::BlockIndex block) const {
    return ledger::load<ledger::BlockRow>(store_, ledger::schema::block(block));
}

ledger::Hash LedgerThread::root_at(ledger::TreeSize size) const {
    return ledger::root_at(size, ledger::stored_nodes(store_));
}

ledger::Hash LedgerThread::leaf_at(ledger::LeafIndex index) const {
    return ledger::stored_nodes(store_)(0, index);
}

std::vector<ledger::Hash> LedgerThread::consistency(ledger::TreeSize from, ledger::TreeSize to)
    const {
    return ledger::consistency_proof(from, to, ledger::stored_nodes(store_));
}

void LedgerThread::keep(const ledger::CheckpointCertificate& certificate) {
    thread_.post([this, certificate] {
        store_.write({{ledger::schema::certificate(certificate.size), certificate.note}});
        is_flushed_ = false;
        callbacks_.certified(certificate.size);
    });
}

// Blocks that came while an earlier one waited are read from the log.
void LedgerThread::apply_until(consensus::Index index, const SealedBlockPtr& block) {
    while (!waiting_ && ledger_.head().block < index) {
        const ledger::BlockIndex next = ledger_.head().block + 1;
        if (auto known = ledger::check_known(ledger_.head().rules); !known) {
            stop_before_unknown_rules(known.error().detail);
        }
        if (block && next == index) {
            apply_block(block->decoded, false);
        } else {
            apply_block(next_from_disk(next), true);
        }
    }
}

std::expected<ledger::Applied, ledger::MissingRecords> LedgerThread::execute(
    const ledger::DecodedBlock& block, const ledger::Hash& hash
) {
    if (!note_) {
        return ledger_.apply(block);
    }
    executing_since_ = Steady::now();
    executing_ = block.header.index;
    note_->begin(block.header.index, hash);
    auto applied = ledger_.apply(block, [this](std::uint32_t step) { note_->step(step); });
    if (applied) {
        note_->done();
    } else {
        note_->put_off();
    }
    executing_ = 0;
    return applied;
}

std::optional<ledger::BlockIndex> LedgerThread::endless_block() const {
    const ledger::BlockIndex block = executing_;
    const bool is_endless = block != 0 && Steady::now() - executing_since_.load() > block_patience;
    return is_endless ? std::optional(block) : std::nullopt;
}

void LedgerThread::apply_block(const ledger::DecodedBlock& decoded, bool replaying) {
    const auto start = Steady::now();
    const ledger::Hash hash = ledger::hash_of(decoded.header);
    const bool was_stopped = is_stopped();
    if (was_stopped && note_->current().fatal.hash == hash) {
        waiting_ = {.block = decoded.header.index, .why = note_->current().fatal};
        callbacks_.waits(waiting_);
        return;
    }
    auto result = execute(decoded, hash);
    if (!result) {
        waiting_ = {.block = decoded.header.index, .why = result.error()};
        callbacks_.waits(waiting_);
        return;
    }
    if (was_stopped && !is_stopped()) {
        callbacks_.waits(std::nullopt);  // another block took its place
    }
    ledger::Applied& applied = *result;
    metrics_.observe(
        Distribution::block_apply_seconds,
        std::chrono::duration<double>(Steady::now() - start).count()
    );
    count(applied, decoded);
    if (applied.erased.wants_snapshot || applied.block % options_.snapshot_every_blocks == 0) {
        callbacks_.snapshot_due(store_.snapshot());
    }
    std::vector<ledger::MissingRecords> missing = applied.missing;
    callbacks_.applied(std::move(applied), decoded, ledger_.next_due());
    if (!missing.empty()) {
        callbacks_.note_missing(std::move(missing), false);
    }
    flush_in_time(replaying);
}

void LedgerThread::go_on() {
    waiting_.reset();
    callbacks_.waits(std::nullopt);
    last_from_disk_ = last_.load();
    apply_until(last_, nullptr);
}

void LedgerThread::give_up() const {
    if (note_) {
        note_->give_up();
    }
}

void LedgerThread::try_again() {
    thread_.post([this] {
        if (note_) {
            note_->forgive();
        }
        if (waiting_ && std::holds_alternative<ExecutionPlace>(waiting_->why)) {
            go_on();
        } else {
            callbacks_.waits(std::nullopt);
        }
    });
}

void LedgerThread::put_records(
    const ledger::CommandId& batch,
    ledger::Bytes records,
    std::function<void(const ledger::Status&)> done
) {
    thread_.post([this, batch, records = std::move(records), done = std::move(done)] {
        const ledger::Status put = ledger::put_records(store_, batch, records);
        is_flushed_ = false;
        done(put);
        const auto* needs =
            waiting_ ? std::get_if<ledger::MissingRecords>(&waiting_->why) : nullptr;
        if (put && needs != nullptr && needs->batch == batch) {
            go_on();
        }
    });
}

void LedgerThread::count(const ledger::Applied& applied, const ledger::DecodedBlock& block) {
    metrics_.set(Gauge::raft_applied_index, static_cast<double>(applied.block));
    metrics_.set(Gauge::ledger_size, static_cast<double>(applied.size));
    for (std::size_t i = 0; i < applied.outcomes.size(); ++i) {
        if (!block.commands[i] || (applied.outcomes[i] && applied.outcomes[i]->replayed)) {
            continue;
        }
        const auto& outcome = applied.outcomes[i];
        const ledger::Error* error = !outcome             ? &outcome.error()
                                     : outcome->applied() ? nullptr
                                                          : &*outcome->error;
        metrics_.command(block.commands[i]->head.type, error == nullptr ? "applied" : "refused");
        if (outcome && block.commands[i]->head.type == "activity.submit") {
            count_records(metrics_, store_, *outcome);
        }
        if (error != nullptr) {
            metrics_.refusal(ledger::name_of(error->code));
        }
    }
}

// Flushes the store regularly, and once the blocks found at the start are applied again. Otherwise
// a node that keeps crashing would have more to apply at each start.
void LedgerThread::flush_in_time(bool replaying) {
    const bool caught_up = replaying_ && !replaying;
    replaying_ = replaying;
    is_flushed_ = false;
    caught_up ? flush() : flush_if_due();
}

// No block waits for this flush.
void LedgerThread::flush_if_due() {
    if (!is_flushed_ && Steady::now() - flushed_ >= std::chrono::seconds(options_.flush_s)) {
        ledger::flush_soon(store_);
        flushed_ = Steady::now();
        is_flushed_ = true;
    }
}

void LedgerThread::flush() {
    store_.flush();
    flushed_ = Steady::now();
    is_flushed_ = true;
}

void LedgerThread::tick() {
    thread_.post([this] { flush_if_due(); });
}

void LedgerThread::release_blocks_before(ledger::BlockIndex first, std::function<void()> done) {
    thread_.post([this, first, done = std::move(done)] {
        assert(first <= ledger_.head().block);
        const auto missing =
            ledger::keep_records(store_, block_reader(log_), first, ledger_.head().time);
        flush();
        callbacks_.note_missing(ledger::batches_at(store_, missing), true);
        if (missing.empty()) {
            done();
        }
    });
}

void LedgerThread::flush_then(std::function<void()> done) {
    thread_.post([this, done = std::move(done)] {
        flush();
        done();
    });
}

void LedgerThread::stop() {
    thread_.stop();
    store_.flush();
}

}  // namespace tanji::node
