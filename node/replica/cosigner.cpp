#include "node/replica/cosigner.h"

#include "ledger/base/text.h"
#include "ledger/log/checkpoint.h"
#include "node/replica/forwarding.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace tanji::node {
namespace {

constexpr TimeMs hold_ms = 2'000;

}  // namespace

// What is known while one request is decided.
struct Cosigner::Question {
    TimeMs now = 0;
    const LocalTree& tree;
    const CosignerSet& cosigner_set;
    const Condition& condition;
};

Cosigner::Cosigner(
    std::string name, const SigningKey& log, const SigningKey& cosign, const CosignedHead& last
)
    : name_(std::move(name)),
      log_(log),
      cosign_(cosign),
      last_(last) {}

Cosigner::Step Cosigner::ask(
    consensus::NodeId from,
    const CosignRequest& request,
    TimeMs now,
    const LocalTree& tree,
    const CosignerSet& cosigner_set,
    const Condition& condition
) {
    held_.erase(from);
    return decide(
        {.from = from, .request = request, .since = now}, {now, tree, cosigner_set, condition}
    );
}

Cosigner::Step Cosigner::offer(
    const CosignVoter& leader,
    TimeMs now,
    const LocalTree& tree,
    const CosignerSet& cosigner_set,
    const Condition& condition
) {
    if (tree.size <= last_.size) {
        return {};
    }
    Asked asked;
    asked.from = leader.node;
    asked.request.block = tree.block;
    asked.offered = LogSigned{
        .checkpoint =
            {.origin = cosigner_set.pinned.origin,
             .size = tree.size,
             .root = tree.root_at(tree.size)},
        .logs = {leader.log.key},
        .lines = {},
    };
    Step step = decide(asked, {now, tree, cosigner_set, condition});
    step.answer.reset();
    return step;
}

// REQUIRES: the request has passed all checks.
std::optional<Cosigner::Step> Cosigner::reuse_offer(
    const Asked& asked, const LogSigned& note, TimeMs now
) {
    Step step;
    step.answer = std::exchange(offered_, std::nullopt);
    if (note.checkpoint.size != last_.size ||
        has_passed(static_cast<TimeMs>(last_.time_s) * 1000, hold_ms, now)) {
        return std::nullopt;
    }
    if (step.answer && step.answer->to == asked.from && step.answer->reply.size == last_.size) {
        step.answer->reply.round = asked.request.round;
        step.answer->good.lines = note.lines;
        return step;
    }
    if (!promised_.empty() && promised_.back().to == asked.from && promised_.back().lines.empty()) {
        promised_.back().round = asked.request.round;
        promised_.back().lines = note.lines;
        return Step{};
    }
    return std::nullopt;
}

std::vector<Cosigner::Step> Cosigner::retry(
    TimeMs now, const LocalTree& tree, const CosignerSet& cosigner_set, const Condition& condition
) {
    std::vector<Step> steps;
    for (auto& [from, asked] : std::exchange(held_, {})) {
        Step step = decide(asked, {now, tree, cosigner_set, condition});
        if (step.head_to_persist || step.answer || step.tree_changed) {
            steps.push_back(std::move(step));
        }
    }
    return steps;
}

Cosigner::Step Cosigner::decide(const Asked& asked, const Question& question) {
    const LocalTree& tree = question.tree;
    const Condition& condition = question.condition;
    const auto refused = [&](std::string_view code, TreeSize size, const Hash& root) {
        Step step;
        step.answer = Answer{
            .to = asked.from,
            .reply =
                {.round = asked.request.round,
                 .code = std::string(code),
                 .line = {},
                 .log_line = {},
                 .size = size,
                 .root = root},
            .good = {},
        };
        return step;
    };
    const auto refuse = [&](std::string_view code) { return refused(code, 0, {}); };

    const auto note = asked.offered ? Result<LogSigned>(*asked.offered)
                                    : read_log_signed(asked.request.note, question.cosigner_set);
    if (!note) {
        return refuse("not_a_voter");
    }
    const auto& [origin, size, root] = note->checkpoint;

    // Without a block number, the request can only wait for the tree to reach that size.
    BlockIndex block = asked.request.block;
    const bool ahead = block > tree.block || (block == 0 && size > tree.size);
    if (ahead) {
        if (asked.from == 0 || has_passed(asked.since, hold_ms, question.now)) {
            return refuse("behind");
        }
        held_[asked.from] = asked;
        return {};
    }
    auto row = block == 0 ? std::nullopt : tree.row(block);
    if (!row || row->size != size) {
        const auto found = tree.boundary(size);
        if (!found && size <= tree.size && tree.root_at(size) == root) {
            return refuse("behind");  // the same tree, but the size is in the middle of a block
        }
        if (found) {
            block = *found;
            row = tree.row(block);
        }
    }
    if (size < last_.size) {
        return refuse("smaller");
    }
    if (size > tree.size) {  // after the same block this node's tree is smaller
        return refused(
            "divergent", row ? row->size : tree.size, row ? row->root : tree.root_at(tree.size)
        );
    }
    if (const Hash own = tree.root_at(size); own != root) {
        return refused("divergent", size, own);
    }
    if (last_.size > 0 && tree.root_at(last_.size) != last_.root) {
        Step stop;
        stop.tree_changed = true;
        return stop;
    }
    const auto is_faulty = [&](const PublicKey& log) {
        return std::ranges::contains(condition.faulty, log);
    };
    if (std::ranges::any_of(note->logs, is_faulty)) {
        return refuse("leader_fault");
    }
    assert(row && row->size == size);
    if (ahead_.must_wait_for(row->time, question.now, condition.max_skew_ms)) {
        return refuse("time_ahead");
    }
    if (!condition.fit || condition.quarantined) {
        return refuse(condition.fit ? "quarantined" : "recovering");
    }
    if (auto reused = reuse_offer(asked, *note, question.now)) {
        return std::move(*reused);
    }
    last_ = {
        .block = block,
        .size = size,
        .root = root,
        .time_s = std::max(
            last_.time_s, static_cast<std::uint64_t>(std::max<TimeMs>(question.now, 0)) / 1000
        ),
    };
    promised_.push_back(
        {.to = asked.from,
         .round = asked.request.round,
         .checkpoint = note->checkpoint,
         .lines = note->lines,
         .head = last_}
    );
    Step step;
    step.head_to_persist = last_;
    return step;
}

// The leader has signed the checkpoint already, for its request.
ledger::NoteLine Cosigner::log_line(const Promised& promised) const {
    const ledger::NoteKey own = ledger::log_key(promised.checkpoint.origin, log_.public_key());
    const auto line = std::ranges::find_if(promised.lines, [&](const ledger::NoteLine& each) {
        return each.is_by(own);
    });
    return line != promised.lines.end() ? *line
                                        : ledger::sign_checkpoint(promised.checkpoint, log_);
}

std::vector<Cosigner::Answer> Cosigner::marked(const CosignedHead& head) {
    std::vector<Answer> answers;
    while (!promised_.empty()) {
        Promised& promised = promised_.front();
        if (promised.head.size > head.size || promised.head.time_s > head.time_s) {
            break;
        }
        const ledger::NoteLine line =
            ledger::cosign_checkpoint(promised.checkpoint, name_, cosign_, promised.head.time_s);
        const ledger::NoteLine log = log_line(promised);
        const bool is_offer = promised.lines.empty();
        ledger::Note good{.text = to_text(promised.checkpoint), .lines = std::move(promised.lines)};
        good.lines.insert(good.lines.end(), {line, log});
        answers.push_back({
            .to = promised.to,
            .reply =
                {.round = promised.round,
                 .code = {},
                 .line = to_text(line),
                 .log_line = to_text(log),
                 .size = promised.head.size,
                 .root = promised.head.root},
            .good = std::move(good),
        });
        if (is_offer) {
            offered_ = answers.back();
        }
        promised_.pop_front();
    }
    return answers;
}

}  // namespace tanji::node
