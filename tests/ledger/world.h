#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/vrf.h"
#include "ledger/ledger.h"
#include "ledger/log/block.h"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

// A small alliance in memory, with real signed commands in real signed blocks. Every block is also
// checked: a dry run of each command must give the same leaf, leaves must be canonical and name no
// user, and a recount of the whole store must find no violation.
namespace tanji::ledger::test {

// Keys, accounts and ids are made by hashing names, so they are the same in every run.
SigningKey key_named(std::string_view name);
UserId user_named(std::string_view name);
// The key with which this verifier draws samples.
VrfKey draw_key_named(std::string_view name);
CommandId id_named(std::string_view name);
Hash hash_named(std::string_view name);

// Writes a genesis file.
std::string genesis_text(const Genesis& genesis);
// A genesis with one node and default thresholds, but no members yet.
Genesis empty_genesis(TimeMs time);
// Adds a member with one key for commands and governance. Members must be added in ascending order.
void add_member(Genesis& genesis, std::string_view member, std::vector<RoleGrant> roles);

struct Order {
    std::string type;
    std::uint64_t version = 1;         // of the body
    std::string body;                  // JSON
    std::vector<std::string> signers;  // names of their keys
    CommandId id;
    TimeMs not_after = 0;  // if 0, one hour from now
    std::vector<Record> records;
};

struct Done {
    Result<CommandOutcome> outcome;
    std::optional<Leaf> leaf;
};

class World {
public:
    World();
    explicit World(std::unique_ptr<Store> store);

    // Applies block 1. The node's keys are those of `empty_genesis`.
    void create(const Genesis& genesis);
    void create(const std::string& genesis_file, TimeMs time);
    // Continues from the store after somebody else has written to it.
    void reopen();

    TimeMs now = 0;
    bool thorough = true;  // whether to do dry runs and recounts

    StoredCommand sign(const Order& order) const;
    std::vector<Done> seal(const std::vector<StoredCommand>& commands);
    Done seal(const Order& order) { return std::move(seal({sign(order)}).front()); }

    Ledger& ledger() { return *ledger_; }
    Store& store() { return *store_; }
    const Reader& ledger_store() const { return *store_; }
    const Hash& ledger_id() const { return ledger_->head().ledger; }
    std::shared_ptr<const View> view() const { return ledger_->view(); }
    // The message of each refused command that has a leaf, in order.
    const std::vector<std::string>& refusals() const { return refusals_; }
    // The bytes of all blocks, from block 1 on.
    const std::vector<Bytes>& blocks() const { return blocks_; }
    // Also of a leaf that the ledger has pruned.
    std::string leaf_text(LeafIndex index) const;
    // Declares a user's account that must not occur in any leaf.
    void hide(const UserId& user) { hidden_.insert(user.hex()); }

    // Applies a block without commands at `now`. It only sweeps.
    Applied tick();
    // Applies such blocks until nothing is due within a minute.
    void drain();
    // Applies a block that introduces this membership.
    Applied introduce(const Membership& membership);
    // Checks that replaying all blocks into another store gives the same roots, keys and values.
    void expect_replay_is_equal() const;
    // Checks that an audit of the public leaves gives the same totals.
    void expect_audit_agrees() const;

private:
    Bytes make_block(const std::vector<Bytes>& commands, const Membership* introduced = nullptr)
        const;
    Applied apply_block(const Bytes& block);
    Done check_outcome(const Result<CommandOutcome>& outcome);
    void check_leaves(TreeSize from);
    Ledger::BlockReader reader() const;

    std::unique_ptr<Store> store_;
    std::vector<Bytes> blocks_;
    std::unique_ptr<Ledger> ledger_;
    std::map<LeafIndex, std::pair<std::string, std::vector<std::string>>> prunable_;  // text, debts
    std::set<std::string> hidden_;
    std::vector<std::string> refusals_;
    mutable std::uint64_t salts_ = 0;
};

// All keys and values of a store.
std::map<Bytes, Bytes> dump(const Reader& reader);

}  // namespace tanji::ledger::test
