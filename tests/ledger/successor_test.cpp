#include "ledger/governance/successor.h"

#include "ledger/base/rules.h"
#include "ledger/declarations/declaration.h"
#include "ledger/governance/successor_state.h"
#include "ledger/log/checkpoint.h"
#include "ledger/state/execution/decoded_block.h"
#include "ledger/verify/audit/replay.h"
#include "tests/ledger/alliance_world.h"

#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>

// An alliance of four nodes loses two of them for good, and goes on as a new ledger.
namespace tanji::ledger::test {
namespace {

constexpr std::string_view new_origin = "tanji.example/next";

GenesisNode new_node(std::uint64_t number, const std::string& member) {
    const auto key = [&](std::string_view purpose) {
        return key_named("new " + member + "/" + std::string(purpose)).public_key();
    };
    return {
        .node = number,
        .member = member,
        .address = "localhost:" + std::to_string(9100 + number),
        .log = to_vkey(log_key(new_origin, key("log"))),
        .cosign = to_vkey(cosign_key(cosigner_name(new_origin, member), key("cosign"))),
        .peer = key("peer"),
    };
}

// The plan after the last block, which nobody has signed yet.
Succession plan_after(AllianceWorld& alliance) {
    const Head& head = alliance.ledger().head();
    Succession succession;
    succession.before = alliance.view()->genesis();
    succession.plan.cut = {
        .ledger = head.ledger,
        .block = head.block,
        .block_hash = head.block_hash,
        .time = head.time,
        .size = head.size,
        .root = head.root,
        .state = hash_named("state"),
    };
    succession.plan.origin = new_origin;
    succession.plan.time = head.time + 1'000;
    succession.plan.reason = "two disks are lost";
    succession.plan.nodes = {new_node(1, "bike"), new_node(2, "rail")};
    succession.plan.terms = successor_terms(alliance.store(), head.time);
    return succession;
}

void sign(Succession& succession, const std::vector<std::string>& members) {
    for (const std::string& member : members) {
        const SigningKey key = key_named(member);
        succession.signatures.push_back(
            {.key = key.id(), .signature = sign_plan(succession.plan, key)}
        );
    }
    std::ranges::sort(succession.signatures, {}, &PlanSignature::key);
}

// Node 1 lost its disk, so its member signs. Node 2 still has its log key.
void end_two(Succession& succession) {
    const SigningKey member = key_named("bike");
    const SigningKey log = AllianceWorld::key_of(2, "log");
    succession.ends = {
        {.node = 1, .key = member.id(), .signature = sign_end(succession.plan, 1, member)},
        {.node = 2, .key = log.id(), .signature = sign_end(succession.plan, 2, log)},
    };
}

Status audit(const View& view, const Genesis& genesis) {
    Replay replay(genesis);
    for (LeafIndex index = 0; index < view.head().size; ++index) {
        const auto leaf = read_leaf(*view.leaf_text(index));
        auto fed = leaf ? check_leaf(*leaf, genesis) : Status(std::unexpected(leaf.error()));
        fed = fed ? replay.feed(*leaf) : fed;
        if (!fed) {
            return fed;
        }
    }
    return {};
}

TEST(Successor, GoesOnWithStateAndTreeAndHasItsOwnNodes) {
    AllianceWorld alliance({}, 4);
    ASSERT_TRUE(alliance.decide({.nodes = {alliance.joining(5, "rail")}}).outcome->applied());
    Order declaration;
    declaration.type = declaration_type;
    declaration.body =
        R"({"owner":"mall","kind":"epd","subject":"beam","title":"Beam","note":null,"digest":null,)"
        R"("media_type":null,"figures":[],"from":"2026-01-01","until":null,"about":null,)"
        R"("signers":[],"replaces":null,"withdrawn":false,"definition":null,"instruction":null})";
    declaration.signers = {"mall"};
    declaration.id = id_named("declaration");
    ASSERT_TRUE(alliance.seal(declaration).leaf.value().applied);
    const Head before = alliance.ledger().head();
    const Genesis old = alliance.view()->genesis();

    Succession succession = plan_after(alliance);
    EXPECT_EQ(succession.plan.terms.signatures, 4U);  // two thirds of five
    EXPECT_EQ(succession.plan.terms.ends, 2U);        // the other two are no majority
    sign(succession, {"bike", "mall", "metro", "power"});
    end_two(succession);
    const auto successor = read_genesis(to_file(succession));
    ASSERT_TRUE(successor) << successor.error().detail;
    ASSERT_TRUE(check_plan(alliance.store(), succession.plan));

    const Bytes first = successor_block(*successor);
    const auto block = decode_block(first, successor->ledger);
    ASSERT_TRUE(block) << block.error().detail;
    Ledger next(alliance.store(), [](BlockIndex) { return std::optional<Bytes>(); });
    ASSERT_TRUE(next.apply(*block));

    const auto view = next.view();
    EXPECT_EQ(next.head().ledger, sha256(to_file(succession)));
    EXPECT_EQ(next.head().block, before.block + 1);
    EXPECT_EQ(next.head().size, before.size + 1);
    EXPECT_EQ(view->root_at(before.size), before.root);
    const MembershipHistory membership_history = view->membership_history();
    EXPECT_EQ(membership_history.origin, new_origin);
    EXPECT_EQ(membership_history.newest().membership.number, 1U);
    EXPECT_EQ(membership_history.newest().membership.voters, (std::vector<std::uint64_t>{1, 2}));
    EXPECT_FALSE(membership_history.decision);
    EXPECT_TRUE(find_member(alliance.store(), "mall"));
    EXPECT_EQ(find_declarations(*view, {.owner = "mall"}).rows.at(0).id, declaration.id);

    const Status whole = audit(*view, *successor);
    EXPECT_TRUE(whole) << whole.error().detail;
    const Status without_file = audit(*view, old);
    ASSERT_FALSE(without_file);
    EXPECT_TRUE(without_file.error().detail.contains("pin the file of that successor"))
        << without_file.error().detail;
}

// New nodes and `tanji trust update` read only the leaves that are listed.
TEST(Successor, ListsTheDecisionsAboutTheOldNodes) {
    AllianceWorld alliance;
    ASSERT_TRUE(alliance.decide({.nodes = {alliance.joining(5, "rail")}}).outcome->applied());
    alliance.carry_out_all();
    const std::vector<LeafIndex> before = alliance.view()->decisions(0, 1'000);
    Succession succession = plan_after(alliance);
    sign(succession, {"bike", "mall", "metro", "power"});
    end_two(succession);
    const SigningKey log = AllianceWorld::key_of(3, "log");
    succession.ends.push_back(
        {.node = 3, .key = log.id(), .signature = sign_end(succession.plan, 3, log)}
    );
    const auto successor = read_genesis(to_file(succession));
    ASSERT_TRUE(successor) << successor.error().detail;
    Ledger next(alliance.store(), [](BlockIndex) { return std::optional<Bytes>(); });
    ASSERT_TRUE(next.apply(*decode_block(successor_block(*successor), successor->ledger)));
    std::vector<LeafIndex> after = next.view()->decisions(0, 1'000);
    ASSERT_FALSE(after.empty());
    EXPECT_EQ(after.back(), succession.plan.cut.size);
    after.pop_back();
    EXPECT_EQ(after, before);
}

TEST(Successor, NeedsEnoughGovernorsAndEndedNodes) {
    AllianceWorld alliance;
    Succession succession = plan_after(alliance);
    end_two(succession);
    sign(succession, {"bike", "mall", "metro"});
    EXPECT_TRUE(read_succession(to_file(succession)));
    EXPECT_EQ(read_genesis(to_file(succession)).error().code, ErrorCode::signatures_insufficient);

    succession.signatures.clear();
    sign(succession, {"bike", "mall", "metro", "power"});
    EXPECT_TRUE(read_genesis(to_file(succession)));
    succession.ends.pop_back();
    EXPECT_EQ(read_genesis(to_file(succession)).error().code, ErrorCode::signatures_insufficient);
}

TEST(Successor, AChangedFileIsRefused) {
    AllianceWorld alliance;
    Succession succession = plan_after(alliance);
    sign(succession, {"bike", "mall", "metro", "power"});
    end_two(succession);
    const std::string file = to_file(succession);
    const auto with = [&](std::string_view text, std::string_view other) {
        std::string changed = file;
        changed.replace(changed.find(text), text.size(), other);
        return changed;
    };
    EXPECT_TRUE(read_succession(file));
    EXPECT_FALSE(read_succession(with("two disks", "six disks")));
    EXPECT_FALSE(read_succession(with("localhost:9101", "localhost:9999")));
    EXPECT_FALSE(read_succession(with(R"("plan":)", R"( "plan":)")));
    // The genesis file inside is another one.
    EXPECT_FALSE(read_succession(with("Test city", "Best city")));

    Succession twice = succession;
    twice.signatures.push_back(twice.signatures.back());
    EXPECT_FALSE(read_succession(to_file(twice)));
    Succession foreign = succession;
    foreign.signatures.front().key = key_named("stranger").id();
    EXPECT_FALSE(read_succession(to_file(foreign)));
}

// The thief of such a key could sign for the member again.
TEST(Successor, AKeyThatWasRevokedAfterTheCutDoesNotCount) {
    AllianceWorld alliance;
    const KeyId stolen = key_named("mall").id();
    Succession succession = plan_after(alliance);
    succession.plan.revoked = {stolen};
    succession.plan.terms =
        successor_terms(alliance.store(), succession.plan.cut.time, succession.plan.revoked);
    EXPECT_EQ(succession.plan.terms.signatures, 4U) << "as many as with that key";
    end_two(succession);
    sign(succession, {"bike", "mall", "metro", "power"});
    EXPECT_FALSE(read_succession(to_file(succession)));

    succession.signatures.clear();
    sign(succession, {"bike", "metro", "power", "rail"});
    const auto successor = read_genesis(to_file(succession));
    ASSERT_TRUE(successor) << successor.error().detail;
    ASSERT_TRUE(check_plan(alliance.store(), succession.plan));
    Ledger next(alliance.store(), [](BlockIndex) { return std::optional<Bytes>(); });
    ASSERT_TRUE(next.apply(*decode_block(successor_block(*successor), successor->ledger)));
    EXPECT_FALSE(find_key(alliance.store(), stolen)->valid_at(successor->time));
    EXPECT_TRUE(find_key(alliance.store(), key_named("rail").id())->valid_at(successor->time));
    const Status whole = audit(*next.view(), *successor);
    EXPECT_TRUE(whole) << whole.error().detail;
}

TEST(Successor, CancelsTheRecoveriesOfARevokedKey) {
    AllianceWorld alliance({}, newest_rules);
    const std::string account = user_named("holder").hex();
    const auto apply = [&](const std::string& type, const std::string& body, auto... signers) {
        const Order order{
            .type = type, .body = body, .signers = {signers...}, .id = id_named(type), .records = {}
        };
        const Done done = alliance.seal(order);
        ASSERT_TRUE(done.outcome && done.outcome->applied()) << type;
    };
    const auto with_key = [&](const std::string& key, const std::string& more) {
        const std::string text = to_base64(key_named(key).public_key().view());
        return fmt::format(R"({{"account":"{}","keys":["{}"],{}}})", account, text, more);
    };
    const std::string grant =
        R"({"member":"mall","role":"operator","scope":[],"rank":null,"until":null})";
    apply("role.grant", grant, "bike", "mall", "metro", "power");
    apply("account.open", with_key("holder", R"("kind":"user","owner":null)"), "mall", "holder");
    const std::string evidence = fmt::format(R"("evidence":"{}")", hash_named("none").hex());
    apply("account.recover", with_key("thief", evidence), "mall", "thief");

    Succession succession = plan_after(alliance);
    succession.plan.time += 30 * ms_per_day;  // long after the recovery was due
    succession.plan.revoked = {key_named("mall").id()};
    succession.plan.terms =
        successor_terms(alliance.store(), succession.plan.cut.time, succession.plan.revoked);
    end_two(succession);
    sign(succession, {"bike", "metro", "power", "rail"});
    const auto successor = read_genesis(to_file(succession));
    ASSERT_TRUE(successor) << successor.error().detail;
    Ledger next(alliance.store(), [](BlockIndex) { return std::optional<Bytes>(); });
    ASSERT_TRUE(next.apply(*decode_block(successor_block(*successor), successor->ledger)));
    EXPECT_FALSE(find_key(alliance.store(), key_named("thief").id()));
    EXPECT_TRUE(find_key(alliance.store(), key_named("holder").id())->valid_at(successor->time));
}

// An old node that comes back late believes its own governors, and nobody else.
TEST(Successor, ProvesItselfToAnOldNode) {
    AllianceWorld alliance;
    Succession succession = plan_after(alliance);
    sign(succession, {"bike", "mall", "metro", "power"});
    end_two(succession);
    const auto successor = read_genesis(to_file(succession));
    ASSERT_TRUE(successor);
    EXPECT_TRUE(check_founded_by(alliance.store(), *successor));

    // Whoever writes a file can name any governors in it.
    const SigningKey liar = key_named("liar");
    Succession forged = succession;
    forged.plan.terms.governors = {{.member = "bike", .key = liar.public_key()}};
    forged.plan.terms.signatures = 1;
    forged.ends.clear();
    for (std::uint64_t node = 1; node <= 2; ++node) {
        forged.plan.terms.voters[node - 1].member = "bike";
    }
    forged.signatures = {{.key = liar.id(), .signature = sign_plan(forged.plan, liar)}};
    for (std::uint64_t node = 1; node <= 2; ++node) {
        forged.ends.push_back(
            {.node = node, .key = liar.id(), .signature = sign_end(forged.plan, node, liar)}
        );
    }
    const auto pretended = read_genesis(to_file(forged));
    ASSERT_TRUE(pretended) << pretended.error().detail;
    const Status refused = check_founded_by(alliance.store(), *pretended);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::signatures_insufficient);
}

TEST(Successor, AVoterMayKeepAllItsKeysForItsMember) {
    AllianceWorld alliance;
    Succession succession = plan_after(alliance);
    const NodeRow old = *alliance.view()->membership_history().node(3);
    GenesisNode& kept = succession.plan.nodes.front();
    kept.log = old.log;
    kept.cosign = old.cosign;
    kept.peer = old.peer;
    ASSERT_NE(kept.member, old.member);
    EXPECT_FALSE(check_plan(alliance.store(), succession.plan));
    kept.member = old.member;
    EXPECT_TRUE(check_plan(alliance.store(), succession.plan));
}

TEST(Successor, ANewNodeTakesNoSingleKeyOfAnOldOne) {
    AllianceWorld alliance;
    Succession succession = plan_after(alliance);
    const NodeRow old = AllianceWorld::row_of(3, "metro");
    succession.plan.nodes.front().peer = old.peer;
    const Status refused = check_plan(alliance.store(), succession.plan);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::key_exists);
}

}  // namespace
}  // namespace tanji::ledger::test
