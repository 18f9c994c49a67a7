#include "tools/lib/client/memberships.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/governance/successor.h"
#include "ledger/governance/successor_state.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "ledger/log/merkle.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/audit/replay.h"

#include <cassert>
#include <chrono>
#include <cstdint>
#include <memory>
#include <set>

namespace tanji::tools {
namespace {

constexpr std::chrono::seconds following_time_max{60};
constexpr std::size_t following_bytes_max = 64UZ * 1024 * 1024;

// Shops have no vote, and a city has thousands of them. So their leaves are left out, unless a
// decision of the governors was about one.
enum class Shops : std::uint8_t { leave_out, read };

// Reads from a node what it shows of its consortium.
class AllianceReader {
public:
    AllianceReader(const GetText& get, Shops shops) : get_(get), shops_(shops) {}

    AllianceLeaves run() {
        auto note = get_("/log/checkpoint");
        size_ = checkpoint_in(note).size;
        find_leaves();
        AllianceLeaves shown{.checkpoint = std::move(note), .leaves = {}};
        for (const std::uint64_t index : leaves_) {
            const auto leaf = get_json(fmt::format("/v1/leaves/{}", index));
            auto proof = get_(fmt::format("/log/proof/{}?size={}", index, size_));
            shown.leaves.push_back(
                {.index = index, .text = text_of(leaf, "text"), .proof = std::move(proof)}
            );
        }
        return shown;
    }

private:
    JsonValue get_json(const std::string& target) const {
        return unwrap(Cause::unavailable, parse_tolerant_json(get_(target)));
    }

    JsonValue::Array get_list(const std::string& target) const {
        JsonValue::Array all;
        each_element(
            target,
            [&](const std::string& page) { return get_json(page); },
            [&](const JsonValue& element) { all.push_back(element); }
        );
        return all;
    }

    // Finds the leaves that changed the consortium, as listed by the node.
    void find_leaves() {
        for (const JsonValue& decision : get_list("/v1/decisions")) {
            const std::uint64_t leaf = number_of(decision, "leaf_index");
            const bool is_left_out = shops_ == Shops::leave_out && flag_of(decision, "shop");
            if (leaf < size_ && !is_left_out) {
                leaves_.insert(leaf);
            }
        }
    }

    const GetText& get_;
    const Shops shops_;
    TreeSize size_ = 0;
    std::set<std::uint64_t> leaves_{0};
};

// Verifies what was read. Needs no network.
class Follower {
public:
    Follower(
        const AllianceLeaves& shown,
        const ledger::Genesis& genesis,
        const ledger::Pinned& known,
        Shops shops
    )
        : shown_(shown),
          known_(known),
          shops_(shops),
          genesis_(genesis),
          replay_(genesis) {}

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
            const ledger::Leaf leaf = proven_leaf(one);
            one.index == 0 ? check_genesis(leaf) : feed(leaf, one.index);
        }
        return certified();
    }

private:
    // Fails unless the leaf is in the tree of the checkpoint.
    ledger::Leaf proven_leaf(const AllianceLeaves::Shown& one) const {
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

    void check_genesis(const ledger::Leaf& leaf) const {
        const JsonValue* file = leaf.public_part.find("genesis");
        const bool is_ours = file != nullptr && file->string() != nullptr &&
                             sha256(*file->string()) == ledger::first_genesis(genesis_).ledger;
        if (!is_ours) {
            not_proven("this log is not that of ledger {}", genesis_.ledger.hex());
        }
    }

    void feed(const ledger::Leaf& leaf, LeafIndex index) {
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
    bool is_about_shop(const ledger::Leaf& leaf) const {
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
        const auto pinned = followed(known_, replay_.membership_history());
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
    const ledger::Pinned& known_;
    const Shops shops_;
    const ledger::Genesis& genesis_;
    ledger::GovernanceReplay replay_;
    ledger::Checkpoint checkpoint_;
    std::vector<EndedLedger> ended_;
};

FollowResult follow(
    AllianceLeaves shown, const ledger::Genesis& genesis, const ledger::Pinned& known, Shops shops
) {
    auto followed = Follower(shown, genesis, known, shops).run();
    followed.proof = std::move(shown);
    return followed;
}

FollowResult with_endorsement(
    FollowResult result, const ledger::Pinned& known, const FollowOptions& options
) {
    const AllianceLeaves& proof = result.proof;
    result.endorsement = accept_signers(
        result.membership_history, proof.checkpoint, proof.handovers, known, options
    );
    return result;
}

}  // namespace

GetText with_limits(GetText get) {
    const auto deadline = std::chrono::steady_clock::now() + following_time_max;
    const auto bytes = std::make_shared<std::size_t>(0);
    return [get = std::move(get), deadline, bytes](const std::string& target) {
        if (*bytes > following_bytes_max || std::chrono::steady_clock::now() > deadline) {
            fail(Cause::unavailable, tr("the node's list of decisions is too long to verify"));
        }
        std::string body = get(target);
        *bytes += body.size();
        return body;
    };
}

ledger::Checkpoint checkpoint_in(std::string_view note) {
    auto checkpoint = ledger::checkpoint_in(note);
    if (!checkpoint) {
        not_proven("the checkpoint is malformed: {}", checkpoint.error().detail);
    }
    if (checkpoint->size == 0) {
        not_proven("the checkpoint is of an empty log");
    }
    return std::move(*checkpoint);
}

ledger::Pinned pinned_by(const ledger::Genesis& genesis) {
    ledger::Pinned pinned{.origin = genesis.origin, .ledger = genesis.ledger, .policies = {}};
    pinned.policies.push_back({0, unwrap(Cause::usage, ledger::Policy::parse(genesis.policy()))});
    for (const ledger::Genesis* before = &genesis; before->succession != nullptr;
         before = &before->succession->before) {
        const ledger::Cut& cut = before->succession->plan.cut;
        pinned.earlier.insert(pinned.earlier.begin(), {.ledger = cut.ledger, .last = cut.block});
    }
    return pinned;
}

ledger::Pinned followed(
    ledger::Pinned pinned, const ledger::MembershipHistory& membership_history
) {
    for (const ledger::MembershipRow& row : membership_history.memberships) {
        if (row.membership.number > 1) {
            auto policy = ledger::Policy::parse(membership_history.policy(row));
            assert(policy.has_value());
            std::erase_if(pinned.policies, [&](const ledger::PinnedPolicy& known) {
                return known.from == row.policy_from();
            });
            pinned.policies.push_back({row.policy_from(), std::move(*policy)});
        }
    }
    return pinned;
}

std::string policies_text(const ledger::MembershipHistory& membership_history) {
    std::string text = fmt::format("# ledger {}\n", membership_history.ledger.hex());
    for (const ledger::MembershipRow& row : membership_history.memberships) {
        text += "\n" + membership_history.policy(row);
    }
    return text;
}

std::vector<ledger::HandoverProof> fetch_handovers(const GetText& get) {
    std::vector<ledger::HandoverProof> handovers;
    const auto get_page = [&](const std::string& target) {
        return unwrap(Cause::unavailable, parse_tolerant_json(get(target)));
    };
    each_element("/v1/memberships", get_page, [&](const JsonValue& membership) {
        if (const JsonValue* handover = membership.find("handover")) {
            handovers.push_back(ledger::read_handover(*handover));
        }
    });
    return handovers;
}

ledger::Endorsement accept_signers(
    const ledger::MembershipHistory& claimed,
    std::string_view note,
    std::span<const ledger::HandoverProof> handovers,
    const ledger::Pinned& known,
    const FollowOptions& options
) {
    const auto endorsement =
        ledger::endorsement_of(claimed, note, handovers, known, options.confirmation.policy);
    if (!endorsement) {
        not_proven(
            "the checkpoint of {} leaves: {}", checkpoint_in(note).size, endorsement.error().detail
        );
    }
    if (*endorsement != ledger::Endorsement::none) {
        return *endorsement;
    }
    if (!options.warn_unpinned) {
        fail(
            Cause::unproven,
            tr("the new voters are unconfirmed, because no quorum of the known ones has handed "
               "over to them. Ask two members for the digest of their policy, and give it to tanji "
               "trust update --confirmed-policy, or to a gateway as `confirmed_policy`")
        );
    }
    options.warn_unpinned(
        tr("no hand-over certificates lead from genesis to these voters. Compare the digest of "
           "their policy with two members: {}",
           sha256(claimed.policy(claimed.newest())).hex())
    );
    return *endorsement;
}

FollowResult follow_memberships(
    const GetText& get,
    const ledger::Genesis& genesis,
    const ledger::Pinned& known,
    const FollowOptions& options
) {
    const GetText read = with_limits(get);
    const auto read_and_follow = [&](Shops shops) {
        return follow(AllianceReader(read, shops).run(), genesis, known, shops);
    };
    auto followed = try_call([&] { return read_and_follow(Shops::leave_out); });
    const bool may_need_shops = !followed && followed.error().cause == Cause::unproven;
    FollowResult result =
        may_need_shops ? read_and_follow(Shops::read) : unwrap(std::move(followed));
    if (result.membership_history.memberships.size() > 1) {
        result.proof.handovers = fetch_handovers(read);
    }
    return with_endorsement(std::move(result), known, options);
}

FollowResult follow_leaves(
    AllianceLeaves shown,
    const ledger::Genesis& genesis,
    const ledger::Pinned& known,
    const FollowOptions& options
) {
    auto followed = try_call([&] { return follow(shown, genesis, known, Shops::leave_out); });
    FollowResult result =
        followed ? std::move(*followed) : follow(std::move(shown), genesis, known, Shops::read);
    return with_endorsement(std::move(result), known, options);
}

}  // namespace tanji::tools
