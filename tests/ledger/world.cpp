#include "tests/ledger/world.h"

#include "ledger/base/messages.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/history/sales_pruning.h"
#include "ledger/log/note.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/audit/invariants.h"
#include "ledger/verify/audit/replay.h"
#include "tests/ledger/spilling_scratch.h"

#include <array>
#include <cstring>

#include <gtest/gtest.h>

namespace tanji::ledger::test {
namespace {

// Called for every user in every leaf. With sanitizers std::string::find is much slower.
bool contains(const std::string& text, const std::string& part) {
    return memmem(text.data(), text.size(), part.data(), part.size()) != nullptr;
}

}  // namespace

Hash hash_named(std::string_view name) {
    return sha256("tanji tests\n", name);
}
SigningKey key_named(std::string_view name) {
    return SigningKey::from_seed(sha256("key\n", name).view());
}
VrfKey draw_key_named(std::string_view name) {
    return VrfKey::from_seed(sha256("draw key\n", name));
}

UserId user_named(std::string_view name) {
    return *UserId::from(sha256("user\n", name).view().substr(0, UserId::length));
}
CommandId id_named(std::string_view name) {
    return *CommandId::from(sha256("id\n", name).view().substr(0, CommandId::length));
}

World::World() : World(make_memory_store()) {}
World::World(std::unique_ptr<Store> store) : store_(std::move(store)) {}

Ledger::BlockReader World::reader() const {
    return [this](BlockIndex index) -> std::optional<Bytes> {
        return index >= 1 && index <= blocks_.size() ? std::optional(blocks_[index - 1])
                                                     : std::nullopt;
    };
}

void World::create(const Genesis& genesis) {
    create(genesis_text(genesis), genesis.time);
}

void World::create(const std::string& genesis_file, TimeMs time) {
    now = time;
    ledger_ = std::make_unique<Ledger>(*store_, reader());
    const auto read = read_genesis(genesis_file);
    ASSERT_TRUE(read) << read.error().pointer << " " << read.error().detail;
    const Applied applied = apply_block(genesis_block(genesis_file, time));
    EXPECT_EQ(applied.size, 1U);
}

void World::reopen() {
    ledger_ = std::make_unique<Ledger>(*store_, reader());
}

StoredCommand World::sign(const Order& order) const {
    JsonWriter out;
    const std::string salt = sha256("salt\n", std::to_string(++salts_)).hex().substr(0, 32);
    const TimeMs not_after = order.not_after == 0 ? now + 3'600'000 : order.not_after;
    out.open_object().member("type", order.type).member("v", order.version);
    out.member("ledger", ledger_id().hex()).member("id", order.id.hex());
    out.member("not_after", static_cast<std::uint64_t>(not_after)).member("salt", salt);
    out.name("body").raw(order.body).close_object();
    std::vector<SigningKey> keys;
    for (const std::string& name : order.signers) {
        keys.push_back(key_named(name));
    }
    std::vector<const SigningKey*> pointers;
    for (const SigningKey& key : keys) {
        pointers.push_back(&key);
    }
    StoredCommand command;
    command.envelope = sign_command(out.take(), pointers);
    if (!order.records.empty()) {
        command.attachment = to_attachment(order.records);
    }
    return command;
}

namespace {

// The number of the newest membership. This is needed for every block, so it does not read the
// genesis file.
std::uint64_t newest_membership(const Reader& reader) {
    std::uint64_t newest = 1;
    const Bytes end = schema::end_of(schema::all_memberships);
    reader.scan_reverse(schema::all_memberships, end, [&](ByteView, ByteView row) {
        newest = decoded<MembershipRow>(row).membership.number;
        return false;
    });
    return newest;
}

}  // namespace

Bytes World::make_block(const std::vector<Bytes>& commands, const Membership* introduced) const {
    const SigningKey log = key_named("node/log");
    BlockHeader header;
    header.kind = introduced != nullptr ? BlockKind::membership
                  : commands.empty()    ? BlockKind::no_op
                                        : BlockKind::commands;
    header.ledger = ledger_id();
    header.term = 1;
    header.index = ledger_->head().block + 1;
    header.time_ms = now;
    header.leader = log.id();
    header.membership = introduced != nullptr ? introduced->number : newest_membership(*store_);
    header.command_count = static_cast<std::uint32_t>(commands.size());
    header.body_bytes = static_cast<std::uint32_t>(to_body(commands).size());
    header.prev_hash = ledger_->head().block_hash;
    header.body_root = body_root(commands);
    header.claim_root = sha256({});
    sign_header(header, log);
    return encode_block(header, commands);
}

Applied World::apply_block(const Bytes& block) {
    blocks_.push_back(block);
    const auto decoded = decode_block(block, ledger_id());
    EXPECT_TRUE(decoded) << decoded.error().detail;
    const TreeSize before = ledger_->head().size;
    Applied applied = ledger_->apply(*decoded).value();
    EXPECT_EQ(applied.outcomes.size(), decoded->commands.size());
    check_leaves(before);
    if (thorough) {
        for (const std::string& violation : recount(*store_)) {
            ADD_FAILURE() << violation;
        }
    }
    return applied;
}

void World::check_leaves(TreeSize from) {
    const KnownKeys keys = [&](const KeyId& id) {
        const auto row = find_key(*store_, id);
        return row ? std::optional(row->key) : std::nullopt;
    };
    for (LeafIndex index = from; index < ledger_->head().size; ++index) {
        const auto text = store_->get(schema::leaf(index));
        ASSERT_TRUE(text) << "leaf " << index;
        const auto leaf = read_leaf(*text);
        ASSERT_TRUE(leaf) << "leaf " << index << ": " << leaf.error().detail << "\n" << *text;
        EXPECT_EQ(to_text(*leaf), *text);
        if (is_prunable(leaf->type)) {
            prunable_[index] = {*text, entries_at(*store_, schema::debts(index))};
        }
        EXPECT_EQ(leaf->block, ledger_->head().block);
        const auto checked = check_payload(*leaf, ledger_id(), keys);
        EXPECT_TRUE(checked) << checked.error().detail;
        for (const std::string& user : hidden_) {
            EXPECT_FALSE(contains(*text, user)) << "a user stands in " << *text;
        }
    }
}

Done World::check_outcome(const Result<CommandOutcome>& outcome) {
    Done done = {.outcome = outcome, .leaf = {}};
    if (outcome) {
        auto leaf = read_leaf(outcome->leaf_text);
        EXPECT_TRUE(leaf) << outcome->leaf_text;
        EXPECT_EQ(store_->get(schema::leaf(outcome->leaf)), outcome->leaf_text);
        done.leaf = leaf ? std::move(*leaf) : Leaf{};
    }
    if (outcome && !outcome->applied()) {
        const Error& refused = *outcome->error;
        refusals_.push_back(
            fmt::format("{} {}", name_of(refused.code), older_rules::stored_detail(refused))
        );
        const auto row = load<CommandRow>(*store_, schema::command(outcome->command));
        EXPECT_NE(row->detail.empty(), row->message.empty()) << refused.detail;
    }
    return done;
}

std::vector<Done> World::seal(const std::vector<StoredCommand>& commands) {
    std::optional<Result<CommandOutcome>> dry;
    const auto prepared = parse_command(commands.front(), ledger_id(), ledger_->head().rules);
    const Hash root_before = ledger_->head().root;
    if (thorough && prepared) {
        const auto store_before = dump(*store_);
        dry = ledger_->dry_run(**prepared, now);
        EXPECT_EQ(dump(*store_), store_before) << "a dry run changed the store";
        EXPECT_EQ(ledger_->head().root, root_before);
    }
    std::vector<Bytes> bodies;
    for (const StoredCommand& command : commands) {
        bodies.push_back(to_stored(command));
    }
    const Applied applied = apply_block(make_block(bodies));
    std::vector<Done> done;
    for (const auto& outcome : applied.outcomes) {
        done.push_back(check_outcome(outcome));
    }
    if (!prepared) {
        EXPECT_EQ(done.front().outcome.error().code, ErrorCode::command_malformed);
        done.front().outcome = std::unexpected(prepared.error());
    }
    if (dry) {
        const auto& real = applied.outcomes.front();
        EXPECT_EQ(dry->has_value(), real.has_value());
        if (*dry && real) {
            std::string text = (*dry)->leaf_text;
            if (real->type == "activity.attest" && real->applied() && !real->replayed) {
                Leaf leaf = *(*dry)->content;  // it has only the effects that the API shows
                EXPECT_EQ(leaf.effects.batch, real->content->effects.batch);
                EXPECT_EQ(leaf.effects.replaced, real->content->effects.replaced);
                leaf.effects = real->content->effects;
                text = to_text(leaf);
            }
            EXPECT_EQ(text, real->leaf_text) << "the dry run said something else";
            EXPECT_EQ((*dry)->replayed, real->replayed);
            EXPECT_EQ((*dry)->leaf, real->leaf);
        } else if (!*dry && !real) {
            EXPECT_EQ(dry->error().code, real.error().code);
        }
    }
    return done;
}

Applied World::tick() {
    return apply_block(make_block({}));
}

void World::drain() {
    tick();
    while (ledger_->next_due().value_or(time_ms_max) < now + 60'000) {
        now = std::max(now, *ledger_->next_due());
        tick();
    }
}

std::string World::leaf_text(LeafIndex index) const {
    const auto text = store_->get(schema::leaf(index));
    return text ? *text : prunable_.at(index).first;
}

Applied World::introduce(const Membership& membership) {
    return apply_block(make_block({to_bytes(membership)}, &membership));
}

void World::expect_replay_is_equal() const {
    const auto store = make_memory_store();
    Ledger again(*store, reader());
    for (const Bytes& block : blocks_) {
        const auto decoded = decode_block(block, ledger_id());
        ASSERT_TRUE(decoded);
        again.apply(*decoded).value();
    }
    EXPECT_EQ(again.head().root, ledger_->head().root);
    EXPECT_EQ(again.head().size, ledger_->head().size);
    EXPECT_TRUE(dump(*store) == dump(*store_)) << "a replay gives another state";
}

namespace {

// Owed points and value by programme, debtor and creditor, less those in the opposite direction.
using Nets = std::map<std::array<std::string, 3>, std::pair<Int128, Int128>>;

void add_debt(
    Nets& nets,
    const std::string& programme,
    const std::string& debtor,
    const std::string& creditor,
    Int128 points,
    Int128 value
) {
    auto& owed = nets[{programme, debtor, creditor}];
    owed.first += points;
    owed.second += value;
    auto& owns = nets[{programme, creditor, debtor}];
    owns.first -= points;
    owns.second -= value;
}

void expect_points_agree(const View& view, const PointsReplay& replay, bool has_figures) {
    for (const Programme& programme : find_programmes(view)) {
        const auto found = replay.supply().find(programme.slug);
        PointsSupply seen = found == replay.supply().end() ? PointsSupply{} : found->second;
        PointsSupply supply = find_points(view, programme.slug).value_or(PointsSupply{});
        for (int i = 0; i <= static_cast<int>(PointsBucket::revoked); ++i) {
            const auto bucket = static_cast<PointsBucket>(i);
            if (!has_figures || bucket == PointsBucket::held || bucket == PointsBucket::redeemed) {
                EXPECT_EQ(seen[bucket], supply[bucket]) << programme.slug << " " << name_of(bucket);
            }
        }
        EXPECT_TRUE(seen.conserved()) << programme.slug;
    }
    Nets booked;
    for (const Position& each : find_positions(view)) {
        add_debt(booked, each.programme, each.debtor, each.creditor, each.points, each.value);
    }
    Nets told;
    for (const auto& [key, owed] : replay.owed()) {
        add_debt(told, key[0], key[1], key[2], owed.points, owed.value);
    }
    const auto is_settled = [](const auto& each) {
        return each.second.first == 0 && each.second.second == 0;
    };
    std::erase_if(booked, is_settled);
    std::erase_if(told, is_settled);
    EXPECT_TRUE(told == booked) << "an auditor counts other debts";
}

}  // namespace

void World::expect_audit_agrees() const {
    const auto view = ledger_->view();
    Replay replay(view->genesis(), spilling_scratch());
    for (LeafIndex index = 0; index < view->head().size; ++index) {
        const std::string text = leaf_text(index);
        const auto leaf = read_leaf(text);
        ASSERT_TRUE(leaf);
        const auto checked = check_leaf(*leaf, view->genesis());
        ASSERT_TRUE(checked) << checked.error().detail << "\n" << text;
        const auto fed = replay.feed(*leaf);
        ASSERT_TRUE(fed) << fed.error().detail << "\n" << text;
        const auto debts = view->leaf_text(index) ? view->debts(index) : prunable_.at(index).second;
        const auto owed = replay.feed_debts(*leaf, debts);
        ASSERT_TRUE(owed) << owed.error().detail << "\n" << text;
    }
    EXPECT_FALSE(replay.finish());
    EXPECT_EQ(replay.leaves(), view->head().size);
    const std::uint64_t rules = replay.rules_at(replay.leaves());
    EXPECT_EQ(replay.classes().size(), find_classes(*view).size());
    for (const auto& [name, supply] : find_classes(*view)) {
        const auto found = replay.classes().find(name);
        ASSERT_NE(found, replay.classes().end()) << name;
        EXPECT_EQ(found->second.retired, supply.retired) << name;
        if (!older_rules::has_exact_sums(rules)) {
            const ClassFigures figures = find_class_figures(*view, name).value_or(ClassFigures{});
            EXPECT_EQ(found->second.issued, figures.issued) << name;
            EXPECT_EQ(found->second.reversed, figures.revoked) << name;
            continue;
        }
        EXPECT_EQ(found->second.issued, supply.issued) << name;
        EXPECT_EQ(found->second.held, supply.held) << name;
        EXPECT_EQ(found->second.reserved, supply.reserved) << name;
        EXPECT_EQ(found->second.reversed, supply.reversed) << name;
        EXPECT_TRUE(found->second.conserved()) << name;
    }
    expect_points_agree(*view, replay.points(), !older_rules::has_exact_sums(rules));
    for (const MemberObligation& debt : find_obligations(*view)) {
        const auto found = replay.owed().find({debt.scheme, debt.member});
        const Amount seen = found != replay.owed().end() ? found->second : 0;
        EXPECT_EQ(
            older_rules::has_exact_sums(rules) ? seen : whole_tonnes(seen),
            public_debt(debt.obligation, rules)
        );
    }
    for (const auto& [id, batch] : replay.batches()) {
        EXPECT_EQ(batch.state, name_of(find_batch(*view, id)->state)) << id.hex();
        const auto figure = find_batch_figure(*view, id);
        const bool is_in_leaf = !figure || figure->is_older;
        EXPECT_EQ(batch.grams, is_in_leaf ? find_batch(*view, id)->grams : 0) << id.hex();
    }
}

std::map<Bytes, Bytes> dump(const Reader& reader) {
    std::map<Bytes, Bytes> all;
    reader.scan({}, {}, [&](ByteView key, ByteView value) {
        all.emplace(key, value);
        return true;
    });
    return all;
}

}  // namespace tanji::ledger::test
