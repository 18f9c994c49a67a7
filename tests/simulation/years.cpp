#include "tests/simulation/years.h"

#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/sponsor_book.h"
#include "ledger/erasure/erased_history.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/audit/invariants.h"
#include "tests/simulation/life.h"
#include "tests/simulation/reading.h"

#include <algorithm>

#include <fmt/format.h>

// The examination after a story: does the alliance go on?
namespace tanji::simulation {
namespace {

constexpr Micros timeout = 60 * second;

class Examination {
public:
    explicit Examination(Life& life) : life_(life) {}

    // The first thing that does not work. Empty if all does.
    std::string run() {
        life_.calm();
        for (const auto& check :
             {&Examination::open_decision_ends,
              &Examination::rules_2_are_in_force,
              &Examination::every_node_executes,
              &Examination::open_decision_ends,  // one may have waited at a node until now
              &Examination::all_agree,
              &Examination::newcomer_joins,
              &Examination::all_agree,
              &Examination::erased_is_gone,
              &Examination::all_rest,
              &Examination::snapshots_are_equal,
              &Examination::everything_can_be_read}) {
            if (std::string fault = (this->*check)(); !fault.empty()) {
                return fault;
            }
        }
        return "";
    }

private:
    // A decision that was still on its way may come into force meanwhile, and remove the node that
    // is asked. Then those that are left are asked.
    std::string every_node_executes() {
        while (true) {
            const std::uint64_t before = life_.judge().membership().number;
            std::string fault = each_executes();
            if (fault.empty() || life_.judge().membership().number == before) {
                return fault;
            }
            if (std::string open = open_decision_ends(); !open.empty()) {
                return open;
            }
        }
    }

    std::string each_executes() {
        for (Member* node : life_.nodes()) {
            auto command = life_.observation(node->id());
            auto code = life_.ask(*node, command, false, timeout);
            if (code == "command_too_old") {  // ledger time was ahead of what the signer knew
                command = life_.observation(node->id());
                code = life_.ask(*node, command, false, timeout);
            }
            if (!code || code == "command_too_old") {
                return fmt::format("node {} executes no new command{}", node->id(), complaints());
            }
            if (!life_.ask(*node, command, true, timeout)) {
                return fmt::format(
                    "no certificate for a new command of node {}{}", node->id(), complaints()
                );
            }
        }
        return "";
    }

    // The governors try it again if they could not do it in time.
    std::string rules_2_are_in_force() {
        const auto is_done = [this] {
            return std::ranges::all_of(life_.nodes(), [](const Member* node) {
                return ledger::rules_in_force(node->store()) > 1;
            });
        };
        if (!is_done()) {
            life_.govern({.kind = Event::Kind::new_rules});
        }
        return life_.run(timeout, is_done) ? "" : "rules 2 do not come" + complaints();
    }

    static std::string state_of(const Member& node) {
        return node.complaint().empty() ? ""
                                        : fmt::format(" ({}: {})", node.id(), node.complaint());
    }

    std::string all_agree() {
        const std::vector<Member*> nodes = life_.nodes();
        const bool agree = life_.run(timeout, [&] {
            return std::ranges::all_of(nodes, [&](const Member* node) {
                return node->is_up() && node->head().root == nodes.front()->head().root;
            });
        });
        if (agree) {
            return "";
        }
        std::string heads;
        for (const Member* node : nodes) {
            heads += fmt::format(
                " {}: block {}{};",
                node->id(),
                node->is_up() ? node->head().block : 0,
                state_of(*node)
            );
        }
        return "the nodes do not come together:" + heads;
    }

    std::string open_decision_ends() {
        const auto is_over = [this] {
            life_.start_newcomers();  // a decision may have come late
            return !life_.judge().membership_history().decision &&
                   !life_.judge().membership().is_joint();
        };
        // In its last minute a decision is not begun any more, and then it has to be abandoned.
        // That takes longer if ledger time stands still.
        if (life_.run(3 * timeout, is_over) || life_.run(life_.ledger_ahead() + timeout, is_over)) {
            return "";
        }
        return fmt::format(
            "a new node does not join: decision after membership {} stays open{}",
            life_.judge().membership().number,
            complaints()
        );
    }

    std::string complaints() const {
        std::string text;
        for (const auto& node : life_.all()) {
            text += node->is_up() ? state_of(*node) : "";
        }
        return text;
    }

    // The governors decide on a new node, and it takes part.
    std::string newcomer_joins() {
        if (!life_.is_governed()) {
            ++life_.counts()["nobody governs"];
            return "";
        }
        std::optional<std::string> code;
        for (const std::string& member : life_.members_without_node()) {
            code = life_.decide(*life_.nodes().front(), life_.newcomer(member, false), timeout);
            if (!code || code == "ok" || code == "signatures_insufficient") {
                break;
            }
            ++life_.counts()["newcomer refused"];  // its member is suspended, or left
        }
        if (!code || code == "signatures_insufficient") {
            return "the governors cannot decide: " +
                   code.value_or("no answer" + life_.last_refusal());
        }
        const bool joined = life_.run(timeout, [&] {
            life_.start_newcomers();
            const Member& newest = *life_.all().back();
            return newest.is_up() && newest.head().root == life_.nodes().front()->head().root;
        });
        return joined || code != "ok" ? "" : "a new node does not join" + complaints();
    }

    // What people had erased is in no block and no snapshot after a week. More can be erased in
    // that week, for example when a batch lapses, and that has a week of its own.
    std::string erased_is_gone() {
        const Index erased = ledger::erased_until(life_.nodes().front()->store());
        const auto has_it = [erased](const Member* node) { return node->oldest_state() <= erased; };
        for (int day = 0; day < 7 && std::ranges::any_of(life_.nodes(), has_it); ++day) {
            life_.pass_day();
        }
        for (const Member* node : life_.nodes()) {
            if (has_it(node)) {
                return fmt::format(
                    "node {} still has a block or a snapshot with what people had erased",
                    node->id()
                );
            }
            life_.counts()["nodes without erased texts"] +=
                ledger::erased_until(node->store()) > 0 ? 1U : 0U;
        }
        return "";
    }

    // Nothing happens any more, so there are no new blocks.
    std::string all_rest() {
        const Member& node = *life_.nodes().front();
        for (int i = 0; i < 30; ++i) {
            const Index before = node.head().block;
            life_.run(5 * second, [] { return false; });
            if (node.head().block <= before + 1) {
                return "";
            }
        }
        return "there are new blocks all the time";
    }

    // Equal trees are not enough, because an empty block changes no tree.
    bool are_at_one_block() const {
        const std::vector<Member*> nodes = life_.nodes();
        return std::ranges::all_of(nodes, [&](const Member* node) {
            return node->head().block == nodes.front()->head().block;
        });
    }

    // The first one may fail, if a crash took records that the node had got back.
    SnapshotPtr snapshot_of(Member& node) {
        if (SnapshotPtr taken = node.take_snapshot()) {
            return taken;
        }
        ++life_.counts()["snapshots that needed a second try"];
        node.ask_for_records();
        return node.take_snapshot();
    }

    std::string snapshots_are_equal() {
        if (!life_.run(timeout, [this] { return are_at_one_block(); })) {
            return "the nodes do not reach the same block";
        }
        std::optional<Hash> digest;
        for (Member* node : life_.nodes()) {
            const SnapshotPtr taken = snapshot_of(*node);
            if (!taken) {
                return fmt::format("node {} cannot write a snapshot", node->id());
            }
            const Hash own = digest_of(taken->manifest);
            if (own != digest.value_or(own)) {
                return fmt::format("node {} writes another snapshot", node->id());
            }
            if (!digest) {
                const auto store = ledger::make_memory_store();
                ledger::SnapshotLoader loader(*store);
                for (const Bytes& chunk : taken->chunks) {
                    if (const auto loaded = loader.take(chunk); !loaded) {
                        return "a snapshot cannot be loaded: " + loaded.error().detail;
                    }
                }
                if (const auto loaded = loader.finish(taken->manifest); !loaded) {
                    return "a snapshot cannot be loaded: " + loaded.error().detail;
                }
            }
            digest = own;
        }
        return "";
    }

    // Shows whether the stories reach what rules 5 add.
    void count_money(const ledger::Reader& state) {
        auto& counts = life_.counts();
        for (const ledger::Programme& programme : find_programmes(state)) {
            const auto supply = find_points(state, programme.slug);
            counts["rules 5: programmes with a shortfall"] +=
                supply && supply->shortfall > 0 ? 1U : 0U;
            counts["rules 5: dated versions"] += versions_from(state, programme, 0).size() - 1;
            for (const ledger::SponsorMonth& month : find_sponsor_months(state, programme.slug)) {
                counts["rules 5: months with grants"] += month.points.granted > 0 ? 1U : 0U;
            }
        }
    }

    std::string everything_can_be_read() {
        const Member& node = *life_.nodes().front();
        life_.archivist().count(node.store(), life_.counts());
        count_money(node.store());
        if (std::string fault = read_everything(*node.view(), life_.archivist().leaves());
            !fault.empty()) {
            return fault;
        }
        const auto violations = ledger::recount(node.store());
        return violations.empty() ? "" : "a recount differs: " + violations.front();
    }

    Life& life_;
};

}  // namespace

Ending play(const Story& story, const std::string& trace_file) {
    const auto life = std::make_unique<Life>(story, trace_file);
    for (const Moment& moment : story.moments) {
        if (life->judge().has_fault()) {
            break;
        }
        life->play(moment);
    }
    std::string failed;
    if (!life->judge().has_fault()) {
        failed = Examination(*life).run();
    }
    for (const auto& node : life->all()) {
        life->counts()["snapshots older than the voters"] += node->older_offers();
    }
    return {
        .fault = life->judge().has_fault() ? life->judge().fault() : failed,
        .counts = life->counts(),
    };
}

}  // namespace tanji::simulation
