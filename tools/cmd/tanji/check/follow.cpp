#include "tools/cmd/tanji/check/follow.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/governance/successor.h"
#include "ledger/governance/successor_state.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "ledger/log/merkle.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/audit/replay.h"
#include "tools/cmd/tanji/check/log_tree.h"
#include "tools/lib/base/json_builder.h"

#include <algorithm>
#include <set>

namespace tanji::tools {
namespace {

using ledger::Leaf;

// Shops have no vote, and a city has thousands of them. So their leaves are left out, unless a
// decision of the governors was about one.
enum class Shops : std::uint8_t { leave_out, read };

// Reads from a node what it shows of its consortium.
class AllianceReader {
public:
    AllianceReader(Remote& remote, Shops shops) : remote_(remote), shops_(shops) {}

    AllianceLeaves run() {
        auto note = remote_.get_text("/log/checkpoint");
        size_ = checkpoint_in(note).size;
        find_leaves();
        AllianceLeaves shown{.checkpoint = std::move(note), .leaves = {}};
        for (const std::uint64_t index : leaves_) {
            const auto leaf = remote_.get_json(fmt::format("/v1/leaves/{}", index));
            auto proof = remote_.get_text(fmt::format("/log/proof/{}?size={}", index, size_));
            shown.leaves.push_back(
                {.index = index, .text = text_of(leaf, "text"), .proof = std::move(proof)}
            );
        }
        return shown;
    }

private:
    // Finds the leaves that changed the consortium, as listed by the node.
    void find_leaves() {
        auto decisions = remote_.try_list("/v1/decisions");
        if (!decisions && decisions.error().cause == Exit::not_found) {
            // Nodes of release 0.1.0 have no such list, and only changes of the membership.
            return find_memberships();
        }
        for (const JsonValue& decision : unwrap(std::move(decisions))) {
            const std::uint64_t leaf = number_of(decision, "leaf_index");
            const bool is_left_out = shops_ == Shops::leave_out && flag_of(decision, "shop");
            if (leaf < size_ && !is_left_out) {
                leaves_.insert(leaf);
            }
        }
    }

    void find_memberships() {
        const auto memberships = remote_.get_list("/v1/memberships");
        std::set<std::string> decisions;
        for (const JsonValue& membership : memberships) {
            const std::uint64_t leaf = number_of(membership, "leaf_index");
            if (leaf > 0 && leaf < size_) {
                leaves_.insert(leaf);
                decisions.insert(text_of(membership, "decision"));
            }
        }
        find_decisions(decisions);
    }

    void find_decisions(const std::set<std::string>& decisions) {
        for (const std::string& id : decisions) {
            if (!CommandId::from_hex(id)) {
                not_proven("{} did not name the decision behind a membership", remote_.url());
            }
            const auto command = remote_.get_json("/v1/commands/" + id);
            leaves_.insert(number_of(command, "leaf_index"));
        }
    }

    Remote& remote_;
    const Shops shops_;
    TreeSize size_ = 0;
    std::set<std::uint64_t> leaves_{0};
};

// Verifies what was read. Needs no network.
class Follower {
public:
    Follower(const AllianceLeaves& shown, const Trust& trust, Shops shops)
        : shown_(shown),
          trust_(trust),
          shops_(shops),
          genesis_(*trust.genesis),
          replay_(*trust.genesis) {}

    FollowResult run() {
        checkpoint_ = checkpoint_in(shown_.checkpoint);
        if (shown_.leaves.empty() || shown_.leaves.front().index != 0) {
            not_proven("leaf 0 is missing, with which the ledger was founded");
        }
        for (std::size_t i = 0; i < shown_.leaves.size(); ++i) {
            const AllianceLeaves::Shown& one = shown_.leaves[i];
            if (i > 0 && one.index <= shown_.leaves[i - 1].index) {
                not_proven("leaf {} does not stand in the order of the log", one.index);
            }
            const Leaf leaf = proven_leaf(one);
            one.index == 0 ? check_genesis(leaf) : feed(leaf, one.index);
        }
        return certified();
    }

private:
    // Fails unless the leaf is in the tree of the checkpoint.
    Leaf proven_leaf(const AllianceLeaves::Shown& one) const {
        const auto proof = ledger::parse_log_proof(one.proof);
        const bool is_in_tree = proof && proof->index == one.index &&
                                ledger::verify_inclusion(
                                    one.index,
                                    checkpoint_.size,
                                    ledger::leaf_hash(one.text),
                                    proof->path,
                                    checkpoint_.root
                                );
        if (!is_in_tree) {
            not_proven("leaf {} is not in the tree of the checkpoint", one.index);
        }
        auto leaf = ledger::read_leaf(one.text);
        if (!leaf) {
            not_proven("leaf {}: {}", one.index, leaf.error().detail);
        }
        return std::move(*leaf);
    }

    void check_genesis(const Leaf& leaf) const {
        const JsonValue* file = leaf.public_part.find("genesis");
        const bool is_ours = file != nullptr && file->string() != nullptr &&
                             sha256(*file->string()) == ledger::first_genesis(genesis_).ledger;
        if (!is_ours) {
            not_proven("this log is not that of ledger {}", genesis_.ledger.hex());
        }
    }

    void feed(const Leaf& leaf, LeafIndex index) {
        if (shops_ == Shops::leave_out && is_about_shop(leaf)) {
            return;
        }
        if (leaf.type == ledger::continues_type) {
            ended_.push_back({.membership_history = replay_.membership_history(), .size = index});
        }
        if (auto fed = ledger::feed_decided(replay_, genesis_, leaf, index); !fed) {
            not_proven(
                "leaf {} ({}) does not follow from genesis and the changes before it: {}; tanji "
                "audit reads the whole log",
                index,
                leaf.type,
                fed.error().detail
            );
        }
    }

    // Whether the leaf is about a member or key that is unknown, because a shop was left out.
    bool is_about_shop(const Leaf& leaf) const {
        const auto command = ledger::read_command(leaf.payload);
        if (!command) {
            return false;
        }
        if (leaf.type == "key.revoke") {
            const auto key = KeyId::from_hex(text_of(command->body, "key"));
            return key && !ledger::find_key(replay_.state(), *key);
        }
        const bool names_member = leaf.type == "key.add" ||
                                  (leaf.type.starts_with("member.") && leaf.type != "member.admit");
        return names_member &&
               !ledger::find_member(replay_.state(), text_of(command->body, "member"));
    }

    FollowResult certified() {
        const auto pinned = followed(trust_.pinned, replay_.membership_history());
        auto verdict = ledger::check_note(shown_.checkpoint, pinned);
        if (!verdict) {
            not_proven("the checkpoint of {} leaves: {}", checkpoint_.size, verdict.error().detail);
        }
        if (verdict->finality != ledger::Finality::certified) {
            not_proven(
                "the checkpoint of {} leaves does not have the quorum of the policy",
                checkpoint_.size
            );
        }
        return FollowResult{
            .membership_history = replay_.membership_history(),
            .checkpoint = std::move(*verdict),
            .ended = std::move(ended_),
            .members = all_of<ledger::Member>(ledger::schema::member("")),
            .keys = all_of<ledger::KeyRow>(ledger::schema::key({})),
            .proof = {},
        };
    }

    // All rows of one kind. `first` is below them and begins with their letter.
    template <typename Row>
    std::vector<Row> all_of(const Bytes& first) const {
        std::vector<Row> rows;
        const Bytes end = ledger::schema::end_of(ByteView(first).substr(0, 1));
        replay_.state().scan(first, end, [&](ByteView, ByteView value) {
            rows.push_back(ledger::decoded<Row>(value));
            return true;
        });
        return rows;
    }

    const AllianceLeaves& shown_;
    const Trust& trust_;
    const Shops shops_;
    const ledger::Genesis& genesis_;
    ledger::GovernanceReplay replay_;
    ledger::Checkpoint checkpoint_;
    std::vector<EndedLedger> ended_;
};

bool is_proven_or_unknown(const Caught<FollowResult>& followed) {
    return followed || followed.error().cause != Exit::unproven;
}

FollowResult follow(AllianceLeaves shown, const Trust& trust, Shops shops) {
    auto followed = Follower(shown, trust, shops).run();
    followed.proof = std::move(shown);
    return followed;
}

FollowResult follow(Remote& remote, const Trust& trust, Shops shops) {
    return follow(AllianceReader(remote, shops).run(), trust, shops);
}

}  // namespace

std::string to_text(const AllianceLeaves& shown) {
    const Json leaves = json_array(shown.leaves, [](const AllianceLeaves::Shown& one) {
        return json_object({{"leaf_index", one.index}, {"leaf", one.text}, {"proof", one.proof}});
    });
    return json_object({{"checkpoint", shown.checkpoint}, {"leaves", leaves}}).text();
}

AllianceLeaves read_alliance_leaves(std::string_view json) {
    const auto value = parse_tolerant_json(json);
    const JsonValue* leaves = value ? value->find("leaves") : nullptr;
    if (leaves == nullptr || leaves->array() == nullptr) {
        not_proven("it does not have the leaves that changed an alliance");
    }
    AllianceLeaves shown{.checkpoint = text_of(*value, "checkpoint"), .leaves = {}};
    for (const JsonValue& leaf : *leaves->array()) {
        shown.leaves.push_back(
            {.index = number_of(leaf, "leaf_index"),
             .text = text_of(leaf, "leaf"),
             .proof = text_of(leaf, "proof")}
        );
    }
    return shown;
}

std::string policies_text(const ledger::MembershipHistory& membership_history) {
    std::string text = fmt::format("# ledger {}\n", membership_history.ledger.hex());
    for (const ledger::MembershipRow& row : membership_history.memberships) {
        text += "\n" + membership_history.policy(row);
    }
    return text;
}

FollowResult follow_memberships(Remote& remote, const Trust& trust) {
    auto followed = try_call([&] { return follow(remote, trust, Shops::leave_out); });
    return is_proven_or_unknown(followed) ? unwrap(std::move(followed))
                                          : follow(remote, trust, Shops::read);
}

FollowResult follow_leaves(AllianceLeaves shown, const Trust& trust) {
    auto followed = try_call([&] { return follow(shown, trust, Shops::leave_out); });
    return followed ? std::move(*followed) : follow(std::move(shown), trust, Shops::read);
}

void check_retained(
    const CliContext& tool,
    const std::string& file,
    const Trust& trust,
    const std::vector<Shown>& shown
) {
    auto successor = known_successor(tool, trust.pinned.ledger);
    if (!successor) {
        return;
    }
    const ledger::SuccessorPlan& plan = successor->succession->plan;
    for (const Shown& one : shown) {
        if (one.receipt.leaf_index >= plan.cut.size) {
            fail(
                Exit::lost,
                "{}: proven then, but lost: the alliance began again before it, with leaf {} ({}). "
                "Its ledger is now {}: send the command again there",
                file,
                plan.cut.size,
                plan.reason,
                plan.origin
            );
        }
    }
}

std::string founding_file(
    const CliContext& tool, const std::string& genesis_in_leaf, const std::string& origin
) {
    const auto trust = try_call([&] { return find_trust(tool, Hash{}, origin); });
    const bool is_successor = trust && trust->genesis && trust->pinned.origin == origin &&
                              trust->genesis->succession != nullptr &&
                              ledger::first_genesis(*trust->genesis).file == genesis_in_leaf;
    return is_successor ? trust->genesis->file : genesis_in_leaf;
}

void check_only_successor(const CliContext& tool, const Trust& trust) {
    const ledger::Genesis* one = trust.genesis ? &*trust.genesis : nullptr;
    for (; one != nullptr && one->succession != nullptr; one = &one->succession->before) {
        const Hash& before = one->succession->before.ledger;
        const auto other = try_call([&] { return known_successor(tool, before); });
        if (other && *other && (*other)->ledger != one->ledger) {
            fail(
                Exit::fork,
                "ledger {} has two successors: {} from {}, and {}, which is pinned. Only one "
                "counts: ask the governors which",
                before.hex(),
                one->ledger.hex(),
                trust.source,
                (*other)->ledger.hex()
            );
        }
    }
}

bool has_lost_leaves(const Trust& trust, const ledger::Checkpoint& checkpoint) {
    const ledger::Genesis* one = trust.genesis ? &*trust.genesis : nullptr;
    for (bool lost = false; one != nullptr && one->succession != nullptr;) {
        lost = lost || checkpoint.size > one->succession->plan.cut.size;
        one = &one->succession->before;
        if (one->origin == checkpoint.origin) {
            return lost;
        }
    }
    return false;
}

void print_succession(const CliContext& tool, const ledger::Genesis& successor) {
    const ledger::SuccessorPlan& plan = successor.succession->plan;
    tool.log_info(fmt::format(
        "ledger {} has ended with {} leaves and goes on as {} ({}), because: {}. What came later "
        "in it is lost",
        plan.cut.ledger.hex(),
        plan.cut.size,
        plan.origin,
        successor.ledger.hex(),
        plan.reason
    ));
}

Trust find_successor_at(Remote& remote) {
    const auto file = remote.get_text("/v1/genesis");
    auto trust = trust_genesis(file, "successor from " + remote.url());
    const auto pinned = pinned_ledgers();
    const bool is_known =
        std::ranges::any_of(trust.pinned.earlier, [&](const ledger::EarlierLedger& before) {
            return std::ranges::any_of(pinned, [&](const Trust& each) {
                return each.pinned.ledger == before.ledger;
            });
        });
    if (!is_known) {
        fail("nothing is pinned for {}", trust.pinned.origin);
    }
    return trust;
}

}  // namespace tanji::tools
