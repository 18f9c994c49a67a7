#include "ledger/log/merkle.h"
#include "ledger/state/execution/tree_store.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <random>
#include <set>

#include <gtest/gtest.h>

// States on top of a store must read like a plain map.
namespace tanji::ledger::test {
namespace {

using PlainMap = std::map<Bytes, Bytes>;

Bytes key_of(std::mt19937_64& random) {
    Bytes key(1 + random() % 2, '\0');
    for (char& c : key) {
        c = "\x00\x01\x7f\x80\xff"[random() % 5];
    }
    return key;
}

std::vector<std::pair<Bytes, Bytes>> scanned(
    const Reader& reader, const Bytes& from, const Bytes& until, bool back, std::size_t limit
) {
    std::vector<std::pair<Bytes, Bytes>> seen;
    const Reader::Visit visit = [&](ByteView key, ByteView value) {
        seen.emplace_back(key, value);
        return seen.size() < limit;
    };
    back ? reader.scan_reverse(from, until, visit) : reader.scan(from, until, visit);
    return seen;
}

std::vector<std::pair<Bytes, Bytes>> expected(
    const PlainMap& model, const Bytes& from, const Bytes& until, bool back, std::size_t limit
) {
    std::vector<std::pair<Bytes, Bytes>> seen;
    for (const auto& each : model) {
        if (each.first >= from && (until.empty() || each.first < until)) {
            seen.push_back(each);
        }
    }
    if (back) {
        std::ranges::reverse(seen);
    }
    seen.resize(std::min(seen.size(), limit));
    return seen;
}

TEST(State, ThreeLayersReadLikeOneMap) {
    const std::uint64_t seed = 20'261'121;
    SCOPED_TRACE(seed);
    std::mt19937_64 random(seed);
    for (int round = 0; round < 60; ++round) {
        const auto store = make_memory_store();
        PlainMap model;
        Changes base;
        for (int i = 0; i < 12; ++i) {
            const Bytes key = key_of(random);
            base[key] = model[key] = std::to_string(random() % 100);
        }
        store->write(base);
        State block(*store);
        const Reader& below = block;
        State command(below);
        for (State* state : {&block, &command}) {
            for (int i = 0; i < 12; ++i) {
                const Bytes key = key_of(random);
                if (random() % 3 == 0) {
                    state->erase(key);
                    model.erase(key);
                } else {
                    model[key] = std::to_string(random() % 100);
                    state->put(key, model[key]);
                }
            }
        }
        for (int i = 0; i < 60; ++i) {
            const Bytes from = random() % 4 == 0 ? Bytes{} : key_of(random);
            const Bytes until = random() % 4 == 0 ? Bytes{} : key_of(random);
            const bool back = random() % 2 == 0;
            const std::size_t limit = 1 + random() % 8;
            EXPECT_EQ(
                scanned(command, from, until, back, limit),
                expected(model, from, until, back, limit)
            );
            const auto found = model.find(from);
            EXPECT_EQ(
                command.get(from),
                found == model.end() ? std::nullopt : std::optional(found->second)
            );
        }
        block.absorb(std::move(command));
        block.write_to(*store);
        EXPECT_EQ(scanned(*store, {}, {}, false, 1'000), expected(model, {}, {}, false, 1'000));
    }
}

std::optional<Bytes> value_in(const PlainMap& model, const Bytes& key) {
    const auto found = model.find(key);
    return found != model.end() ? std::optional(found->second) : std::nullopt;
}

// Without a cache, with one that soon is full, and with one that holds everything.
TEST(State, SavepointsObjectsAndTheCacheReadLikeOneMap) {
    for (std::uint64_t seed = 0; seed < 12; ++seed) {
        SCOPED_TRACE(seed);
        std::mt19937_64 random(seed);
        const auto any_key = [&] {
            if (random() % 8 == 0) {
                return schema::event(*Tag::from(Bytes(Tag::length, "abc"[random() % 3])));
            }
            const Bytes key = key_of(random);
            return key + Bytes(seed % 2 * (random() % 6) * 60, 'x');
        };
        const auto any_value = [&] { return std::to_string(100'000'000'000 + random() % 1'000); };
        const auto store = make_memory_store();
        PlainMap model;
        for (int i = 0; i < 30; ++i) {
            const Bytes key = any_key();
            store->write({{key, model[key] = any_value()}});
        }
        const PlainMap stored = model;
        State state(*store, std::array<std::size_t, 3>{0, 2'000, 1 << 20}[seed % 3]);
        std::set<Bytes> changed;
        const auto step = [&] {
            const Bytes key = any_key();
            const std::uint64_t action = random() % 8;
            if (action < 3 && !TagRows::tag_of(key)) {
                changed.insert(key);
            }
            if (action == 0) {
                state.erase(key);
                model.erase(key);
            } else if (action == 1) {
                state.put(key, model[key] = any_value());
            } else if (action == 2) {
                save_object(state, key, *TagValue::from(model[key] = any_value()));
            } else if (action == 3) {
                const auto object = load_object<TagValue>(state, key);
                EXPECT_EQ(
                    object ? std::optional(encode(*object)) : std::nullopt, value_in(model, key)
                );
            } else if (action == 4) {
                const Bytes until = random() % 4 == 0 ? Bytes{} : any_key();
                const bool back = random() % 2 == 0;
                EXPECT_EQ(
                    scanned(state, key, until, back, 9), expected(model, key, until, back, 9)
                );
            } else {
                EXPECT_EQ(state.get(key), value_in(model, key));
                EXPECT_EQ(state.old_value(key), value_in(stored, key));
            }
        };
        for (int command = 0; command < 60; ++command) {
            step();
            const auto before = std::pair(model, changed);
            state.savepoint();
            for (std::uint64_t i = random() % 30; i > 0; --i) {
                step();
            }
            if (random() % 2 == 0) {
                state.release();
            } else {
                state.roll_back();
                std::tie(model, changed) = before;
            }
        }
        for (const auto& [key, value] : state.changes({})) {
            EXPECT_EQ(changed.erase(Bytes(key)), 1U);
        }
        EXPECT_TRUE(changed.empty());
        state.write_to(*store);
        EXPECT_EQ(scanned(*store, {}, {}, false, 1'000), expected(model, {}, {}, false, 1'000));
    }
}

struct Counter {
    static inline int conversions = 0;
    std::uint64_t count = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        ++conversions;
        archive(count);
    }
};

TEST(State, DecodesAndEncodesAnObjectOnceInABlock) {
    const auto store = make_memory_store();
    store->write({{"a", encode(Counter{})}});
    Counter::conversions = 0;
    State state(*store, State::block_cache_bytes);
    for (int command = 0; command < 10; ++command) {
        state.savepoint();
        save_object(state, "a", Counter{load_object<Counter>(state, "a")->count + 1});
        command % 2 == 0 ? state.release() : state.roll_back();
    }
    state.write_to(*store);
    EXPECT_EQ(Counter::conversions, 2);
    EXPECT_EQ(load<std::uint64_t>(*store, "a"), 5U);
}

// An earlier command of the block may have freed the event, which leaves a row with a value.
TEST(State, ATagIsNewOnceInEachSavepoint) {
    const auto store = make_memory_store();
    State state(*store);
    const std::array<Tag, 1> tags{};
    state.put(schema::event(tags[0]), "freed before");
    state.savepoint();
    EXPECT_EQ(state.tags(tags)[0], TagValue::from("freed before"));
    EXPECT_FALSE(state.put_new_tag(tags[0], {}));
    EXPECT_TRUE(state.put_new_tag(tags[0], {}));
    EXPECT_EQ(state.tags(tags)[0], TagValue{});
}

TEST(HashOfKey, DependsOnEveryByteAndOnTheLength) {
    std::multiset<std::uint32_t> hashes;
    for (const std::size_t size : {0U, 1U, 15U, 16U, 17U, 31U, 32U, 33U, 256U, 257U}) {
        hashes.insert(hash_of_key(Bytes(size, '\0')));
        for (std::size_t at = 0; at < size; ++at) {
            hashes.insert(hash_of_key(Bytes(size, '\0').replace(at, 1, "\x80")));
        }
    }
    // The secret is random, so one pair may collide by chance.
    EXPECT_GE(std::set(hashes.begin(), hashes.end()).size() + 1, hashes.size());
}

TEST(MemoryStore, ASnapshotDoesNotSeeLaterWrites) {
    const auto store = make_memory_store();
    store->write({{"a", "1"}});
    const auto snapshot = store->snapshot();
    store->write({{"a", std::nullopt}, {"b", "2"}});
    store->flush();
    EXPECT_EQ(snapshot->get("a"), "1");
    EXPECT_EQ(snapshot->get("b"), std::nullopt);
    EXPECT_EQ(store->get("a"), std::nullopt);
}

TEST(Schema, EndOfPrefixIsAboveAllItsKeys) {
    EXPECT_EQ(schema::end_of("e"), "f");
    EXPECT_EQ(schema::end_of(Bytes("a\xff\xff", 3)), "b");
    EXPECT_EQ(schema::end_of("\xff"), "");
}

TEST(StoredTree, HasTheRightRootAndProofsAtEverySize) {
    const auto store = make_memory_store();
    State state(*store);
    TreeBuilder builder;
    std::vector<Hash> edge;
    std::vector<Hash> leaves;
    for (std::uint64_t size = 1; size <= 600; ++size) {
        leaves.push_back(leaf_hash(std::to_string(size)));
        builder.append(leaves.back());
        StoredTree tree(state, size - 1, edge);  // restored for every size, as for every block
        tree.append(leaves.back());
        tree.store();
        edge = tree.edge();
        ASSERT_EQ(tree.root(), builder.root());
        ASSERT_EQ(root_at(size, stored_nodes(state)), builder.root());
        const std::uint64_t leaf = size * 7919 % size;
        for (const std::uint64_t index : {leaf, size - 1, std::uint64_t{0}, size / 2}) {
            const auto path = inclusion_proof(index, size, stored_nodes(state));
            ASSERT_TRUE(verify_inclusion(index, size, leaves[index], path, tree.root()));
        }
        const std::uint64_t from = size / 3;
        const auto path = consistency_proof(from, size, stored_nodes(state));
        const Hash root = root_at(from, stored_nodes(state));
        ASSERT_EQ(root, tree_root(std::span(leaves).first(from)));
        ASSERT_TRUE(verify_consistency(from, size, root, tree.root(), path));
    }
}

TEST(StoredNodes, AreRightForMoreTilesThanAreRemembered) {
    constexpr std::uint64_t tiles = 70;
    constexpr std::uint64_t subtree = 16;  // leaves below a node of level 4
    const auto store = make_memory_store();
    State state(*store);
    StoredTree tree(state, 0, {});
    std::vector<Hash> leaves;
    for (std::uint64_t leaf = 0; leaf < tiles * tile_entries; ++leaf) {
        leaves.push_back(leaf_hash(std::to_string(leaf)));
        tree.append(leaves.back());
    }
    tree.store();
    const StoredNodes nodes(state);
    for (const int round : {1, 2}) {
        for (std::uint64_t index = 3; index < leaves.size() / subtree; index += 16) {
            const auto below = std::span(leaves).subspan(index * subtree, subtree);
            ASSERT_EQ(nodes.node(4, index), tree_root(below)) << "round " << round;
        }
    }
}

}  // namespace
}  // namespace tanji::ledger::test
