#pragma once

#include "ledger/governance/membership_decide.h"
#include "ledger/log/note.h"
#include "tests/ledger/world.h"

#include <gtest/gtest.h>

// An alliance whose nodes come and go.
namespace tanji::ledger::test {

// Four members with one node each, and a fifth without a node.
class AllianceWorld : public World {
public:
    static constexpr TimeMs start = 1'795'219'200'000;

    // Node `number`, which belongs to a member and has its own keys. Node 1 has those of World.
    static NodeRow row_of(std::uint64_t number, const std::string& member) {
        NodeRow row;
        row.node = number;
        row.member = member;
        row.address = "localhost:" + std::to_string(9000 + number);
        row.log = to_vkey(
            {.name = "tanji.example/test",
             .type = NoteKeyType::log,
             .key = key_of(number, "log").public_key()}
        );
        row.cosign = to_vkey(
            {.name = "tanji.example/test/" + member,
             .type = NoteKeyType::cosign,
             .key = key_of(number, "cosign").public_key()}
        );
        row.peer = key_of(number, "peer").public_key();
        return row;
    }
    static SigningKey key_of(std::uint64_t number, std::string_view purpose) {
        const std::string node = number == 1 ? "node" : "node " + std::to_string(number);
        return key_named(node + "/" + std::string(purpose));
    }

    explicit AllianceWorld(
        std::optional<std::uint64_t> min_cosigners = {}, std::optional<std::uint64_t> rules = {}
    ) {
        Genesis genesis = empty_genesis(start);
        genesis.rules = rules.value_or(genesis.rules);
        genesis.min_cosigners = min_cosigners;
        for (const std::string member : {"bike", "mall", "metro", "power", "rail"}) {
            const RoleGrant enrols_shops = {.role = Role::acquirer, .scope = {}};
            add_member(
                genesis,
                member,
                member == "mall" && genesis.rules > 1 ? std::vector{enrols_shops}
                                                      : std::vector<RoleGrant>()
            );
        }
        for (std::uint64_t number = 2; number <= 4; ++number) {
            const NodeRow row = row_of(number, genesis.members[number - 1].member);
            genesis.nodes.push_back({
                .node = number,
                .member = row.member,
                .address = row.address,
                .log = row.log,
                .cosign = row.cosign,
                .peer = row.peer,
            });
        }
        create(genesis);
    }

    JoiningNode joining(std::uint64_t number, const std::string& member, bool voter = true) const {
        JoiningNode node;
        node.row = row_of(number, member);
        node.voter = voter;
        const auto prove = [&](std::string_view purpose) {
            const SigningKey key = key_of(number, purpose);
            return key.sign(key_proof_bytes(ledger_id(), member, purpose, key.public_key()));
        };
        node.log_proof = prove("log");
        node.cosign_proof = prove("cosign");
        node.peer_proof = prove("peer");
        return node;
    }

    struct Wanted {
        std::uint64_t base = 1;
        std::vector<JoiningNode> nodes = {};
        std::vector<std::uint64_t> promote = {};
        std::vector<std::uint64_t> remove = {};
        std::vector<std::string> signers = {"bike", "mall", "metro", "power"};
    };
    Done decide(const Wanted& wanted) {
        JsonWriter body;
        body.open_object().member("base", wanted.base).name("nodes").open_array();
        for (const JoiningNode& node : wanted.nodes) {
            write(body, node);
        }
        body.close_array();
        const auto list = [&](std::string_view name, const std::vector<std::uint64_t>& numbers) {
            body.name(name).open_array();
            for (const std::uint64_t number : numbers) {
                body.integer(number);
            }
            body.close_array();
        };
        list("promote", wanted.promote);
        list("remove", wanted.remove);
        body.close_object();
        Order order;
        order.type = "membership.decide";
        order.body = body.take();
        order.signers = wanted.signers;
        order.id = id_named("decision " + std::to_string(++decisions_));
        return seal(order);
    }
    void expect_refused(const Wanted& wanted, std::string_view code, std::string_view reason = "") {
        const Done done = decide(wanted);
        ASSERT_TRUE(done.outcome);
        ASSERT_FALSE(done.outcome->applied()) << "expected " << code;
        EXPECT_EQ(name_of(done.outcome->error->code), code) << done.outcome->error->detail;
        EXPECT_EQ(done.leaf->reason.value_or(""), reason);
    }

    MembershipHistory membership_history() { return read_membership_history(store()); }
    // Carries out the open decision, one membership block after the other.
    void carry_out_all() {
        while (const auto next = membership_history().next()) {
            now += 1'000;
            EXPECT_FALSE(introduce(*next).unauthorised);
        }
    }
    Leaf last_leaf() { return *read_leaf(*view()->leaf_text(view()->head().size - 1)); }

private:
    int decisions_ = 0;
};

}  // namespace tanji::ledger::test
