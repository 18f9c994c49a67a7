#include "node/recovery/backup.h"

#include "ledger/anchor/anchor.h"
#include "ledger/state/execution/parsed_command.h"
#include "node/base/file.h"
#include "node/ledger_thread.h"
#include "node/recovery/restore.h"
#include "tests/node/backup/saved_node.h"
#include "tests/support/seed.h"
#include "tools/cmd/tanjid/fsck.h"
#include "tools/cmd/tanjid/stopped_node.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using test::SavedNode;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

std::vector<std::string> names_in(const std::string& folder) {
    std::vector<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
        names.push_back(entry.path().filename().string());
    }
    std::ranges::sort(names);
    return names;
}

void expect_refused(const Result<BackupDone>& done, ErrorCode code, const std::string& message) {
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().code, code) << done.error().detail;
    EXPECT_THAT(done.error().detail, HasSubstr(message));
}

TEST(Backup, LeadsToTheSameState) {
    SavedNode node;
    node.grow(4);
    node.make_snapshot();
    node.replace(2);
    node.grow(3);
    const auto done = node.back_up();
    ASSERT_TRUE(done) << done.error().detail;
    EXPECT_EQ(done->head.block, node.last());
    EXPECT_EQ(done->new_blocks, node.last());
    EXPECT_EQ(done->new_snapshot, 5);

    const auto state = node.state();
    ASSERT_TRUE(state) << state.error().detail;
    const ledger::Head head = node.city.view()->head();
    EXPECT_EQ(state->snapshot->block, 5);
    EXPECT_EQ(state->head.block, head.block);
    EXPECT_EQ(state->head.root, head.root);
    EXPECT_EQ(state->certified, head.size);
    EXPECT_THAT(state->errors, IsEmpty());
}

TEST(Backup, AddsOnlyWhatIsNew) {
    SavedNode node;
    node.grow(9);
    ASSERT_TRUE(node.back_up());
    EXPECT_EQ(node.back_up()->new_blocks, 0);
    node.grow(2);
    const auto done = node.back_up();
    EXPECT_EQ(done->new_blocks, 2);
    EXPECT_THAT(names_in(node.backup() + "/blocks"), ElementsAre("00000000000000000001"));
    EXPECT_EQ(node.state()->head.block, node.last());
}

TEST(Backup, HasNoKeyAndNoSuperblock) {
    SavedNode node;
    node.grow(2);
    node.make_snapshot();
    node.replace(3);
    ASSERT_TRUE(node.back_up());
    EXPECT_THAT(
        names_in(node.backup()),
        UnorderedElementsAre(
            "alliance.json",
            "backup.json",
            "blocks",
            "checksums",
            "genesis.json",
            "lock",
            "snapshots"
        )
    );
}

TEST(Backup, KeepsTwoSnapshotsAndTheBlocksOfTheNode) {
    SavedNode node;
    for (int i = 0; i < 3; ++i) {
        node.grow(5);
        node.make_snapshot();
        ASSERT_TRUE(node.back_up());
    }
    EXPECT_THAT(
        names_in(node.backup() + "/snapshots"),
        ElementsAre("00000000000000000011", "00000000000000000016")
    );
    node.prune(12);
    node.grow(1);
    ASSERT_TRUE(node.back_up());
    EXPECT_EQ(node.state()->head.block, node.last());
    EXPECT_THAT(node.state()->errors, IsEmpty());
}

TEST(Backup, LosesWhatTheNodeHasErased) {
    SavedNode node;
    node.grow(5);
    node.make_snapshot();
    ASSERT_TRUE(node.back_up());
    node.record_erased(8);
    node.grow(4);
    node.make_snapshot();
    ASSERT_TRUE(node.back_up());
    EXPECT_EQ(names_in(node.backup() + "/snapshots").size(), 2U) << "the node still has the blocks";
    node.prune(9);
    node.grow(1);
    ASSERT_TRUE(node.back_up());
    EXPECT_THAT(names_in(node.backup() + "/snapshots"), ElementsAre("00000000000000000010"));
    EXPECT_THAT(names_in(node.backup() + "/blocks"), ElementsAre("00000000000000000009"));
    ASSERT_TRUE(node.back_up());
    EXPECT_EQ(node.state()->head.block, node.last());
    EXPECT_THAT(node.state()->errors, IsEmpty());
}

TEST(Backup, LosesWhatANodeWithOneSnapshotHasPurgedDespiteLaterErasures) {
    for (const BlockIndex cut_off : {6U, 8U}) {
        SavedNode node;
        node.grow(5);
        node.make_snapshot();
        ASSERT_TRUE(node.back_up());
        node.record_erased(cut_off);
        node.grow(4);
        node.make_snapshot();
        node.grow(3);
        node.record_erased(12, 2);
        ASSERT_TRUE(node.back_up());
        ASSERT_TRUE(remove_folder(node.directory().snapshots() + "/00000000000000000006"));
        node.prune(cut_off + 1);
        ASSERT_TRUE(node.back_up());
        EXPECT_THAT(names_in(node.backup() + "/snapshots"), ElementsAre("00000000000000000010"));
        EXPECT_EQ(Backup::open(node.backup())->blocks().first(), cut_off + 1);
        EXPECT_EQ(node.state()->head.block, node.last());
    }
}

TEST(Backup, LosesReturnedRecordsThatTheOnlySnapshotHas) {
    SavedNode node;
    node.grow(2);
    node.make_snapshot();
    const std::string data = node.directory().path;
    const auto earlier = *CommandId::from_hex(std::string(32, '1'));
    const auto later = *CommandId::from_hex(std::string(32, '2'));
    const auto made = std::chrono::file_clock::from_sys(
        std::chrono::system_clock::time_point(std::chrono::milliseconds(node.city.now))
    );
    const std::chrono::hours hour(1);
    ASSERT_TRUE(save_returned_records(data, earlier, "a ride"));
    ASSERT_TRUE(save_returned_records(data, later, "a ride"));
    std::filesystem::last_write_time(data + "/records/" + earlier.hex(), made - hour);
    std::filesystem::last_write_time(data + "/records/" + later.hex(), made + hour);
    std::filesystem::last_write_time(
        data + "/snapshots/00000000000000000003/manifest", made + 2 * hour
    );
    ASSERT_TRUE(node.back_up());
    drop_old_records(data);
    ASSERT_TRUE(node.back_up());
    EXPECT_THAT(all_returned_records(node.backup()), ElementsAre(later));
}

// The backup reaches block 2, and the node has a snapshot of block 5 with four chunks.
class SlicedBackup : public testing::Test {
protected:
    void SetUp() override {
        node_.grow(1);
        ASSERT_TRUE(node_.back_up());
        node_.grow(3);
        node_.pad_state(3);
        node_.make_snapshot();
        node_.grow(1);
    }
    std::string chunk(int number) const {
        return node_.directory().snapshots() + "/00000000000000000005/chunk-0000000" +
               std::to_string(number) + ".zst";
    }
    void fail_at_third_chunk() const {
        std::filesystem::rename(chunk(2), node_.file("aside"));
        expect_refused(node_.back_up_slowly([] {}), ErrorCode::not_found, "chunk-00000002");
        std::filesystem::rename(node_.file("aside"), chunk(2));
    }
    void expect_restores(BlockIndex block, BlockIndex snapshot) const {
        const auto state = node_.state();
        ASSERT_TRUE(state) << state.error().detail;
        EXPECT_EQ(state->head.block, block);
        EXPECT_EQ(state->snapshot ? state->snapshot->block : 0, snapshot);
        EXPECT_THAT(state->errors, IsEmpty());
    }

    SavedNode node_;
};

TEST_F(SlicedBackup, CommitsNewBlocksBeforeEachSliceAndEndsComplete) {
    std::vector<BlockIndex> heads;
    const auto done = node_.back_up_slowly([&] {
        heads.push_back(node_.backed_up());
        node_.grow(1);
    });
    ASSERT_TRUE(done) << done.error().detail;
    EXPECT_THAT(heads, ElementsAre(2, 6, 7, 8));
    EXPECT_EQ(done->new_blocks, 7);
    expect_restores(9, 5);
    const std::string snapshot = "/snapshots/00000000000000000005";
    EXPECT_EQ(names_in(node_.backup() + snapshot), names_in(node_.directory().path + snapshot));
}

TEST_F(SlicedBackup, KeepsItsBlocksAfterAFailureAndResumes) {
    fail_at_third_chunk();
    expect_restores(6, 0);
    EXPECT_EQ(read_last_backup(node_.directory().path)->block, 2) << "so that the node warns";
    std::filesystem::remove(chunk(1));  // a copy that started again would need it
    ASSERT_TRUE(node_.back_up());
    expect_restores(6, 5);
}

TEST_F(SlicedBackup, KeepsItsHeadUntilTheSnapshotBridgesAGap) {
    node_.prune(5);
    fail_at_third_chunk();
    expect_restores(2, 0);
    ASSERT_TRUE(node_.back_up_slowly([] {}));
    expect_restores(6, 5);
}

TEST_F(SlicedBackup, KeepsItsHeadIfNoSnapshotBridgesAGap) {
    node_.prune(5);
    ASSERT_TRUE(remove_folder(node_.directory().snapshots()));
    expect_refused(node_.back_up(), ErrorCode::pruned, "no final snapshot");
    expect_restores(2, 0);
}

TEST_F(SlicedBackup, DiscardsThePartOfASnapshotThatTheNodeHasDeleted) {
    fail_at_third_chunk();
    node_.make_snapshot();
    ASSERT_TRUE(remove_folder(folder_of(chunk(0))));
    ASSERT_TRUE(node_.back_up());
    EXPECT_THAT(names_in(node_.backup() + "/snapshots"), ElementsAre("00000000000000000006"));
    expect_restores(6, 6);
}

TEST_F(SlicedBackup, RefusesAChunkWithOtherContent) {
    test::put_content(chunk(1), test::content_of(chunk(0)));
    expect_refused(node_.back_up_slowly([] {}), ErrorCode::internal, "has changed");
    expect_restores(6, 0);
}

TEST_F(SlicedBackup, RefusesASnapshotWithAnotherHeader) {
    test::flip_bit(folder_of(chunk(0)) + "/header", 100);
    expect_refused(node_.back_up(), ErrorCode::internal, "header has changed");
    expect_restores(6, 0);
}

TEST(Backup, ACheckAcceptsAFileThatARunReplacesMeanwhileAndReportsADeletedOne) {
    SavedNode node;
    node.grow(1);
    const std::string stamp = node.directory().anchors() + "/stamp";
    ASSERT_TRUE(write_file(stamp, "stamped", public_mode, Existing::replace));
    ASSERT_TRUE(node.back_up());
    auto reader = Backup::open(node.backup()).value();
    ASSERT_TRUE(reader.allow_runs());
    ASSERT_TRUE(write_file(stamp, "stamped and renewed", public_mode, Existing::replace));
    ASSERT_TRUE(node.back_up());
    EXPECT_EQ(test::content_of(node.backup() + "/anchors/stamp"), "stamped and renewed");
    EXPECT_THAT(reader.checksums().find_damage(), IsEmpty());
    std::filesystem::remove(node.backup() + "/anchors/stamp");
    EXPECT_THAT(reader.checksums().find_damage(), ElementsAre(HasSubstr("stamp is missing")));
}

TEST(Backup, NeedsNoArchiveOnceTheNodeHasUploadedIt) {
    SavedNode node;
    node.grow(1);
    const std::string archive = node.directory().archive();
    ASSERT_TRUE(write_file(archive + "/public/leaves", "old", secret_mode, Existing::replace));
    ASSERT_TRUE(node.back_up());
    ASSERT_TRUE(remove_folder(node.backup() + "/archive"));
    EXPECT_THAT(node.state()->errors, ElementsAre(HasSubstr("leaves is missing")));
    ASSERT_TRUE(remove_folder(archive));
    ASSERT_TRUE(node.back_up());
    EXPECT_THAT(node.state()->errors, IsEmpty());
}

TEST(Backup, GrowsDuringACheckAndDeletesAfterIt) {
    SavedNode node;
    node.grow(5);
    node.make_snapshot();
    node.grow(1);
    ASSERT_TRUE(node.back_up());
    {
        auto reader = Backup::open(node.backup()).value();
        ASSERT_TRUE(reader.allow_runs());
        EXPECT_FALSE(Backup::open(node.backup())->allow_runs());
        node.record_erased(8);
        node.grow(3);
        node.make_snapshot();
        node.prune(8);
        EXPECT_THAT(node.back_up().value().fault, HasSubstr("a check is reading"));
        EXPECT_EQ(node.backed_up(), 10);
        const auto state = load_state(reader, *ledger::make_memory_store(), [](auto, auto) {});
        EXPECT_EQ(state.value().head.block, 7);
        EXPECT_THAT(state->errors, IsEmpty());
    }
    EXPECT_EQ(node.back_up().value().fault, "");
    EXPECT_THAT(names_in(node.backup() + "/snapshots"), ElementsAre("00000000000000000010"));
}

TEST(Backup, BeginsAnewWhenTheNodeHasDeletedTheNextBlock) {
    SavedNode node;
    node.grow(3);
    ASSERT_TRUE(node.back_up());
    node.grow(10);
    node.make_snapshot();
    node.grow(2);
    node.prune(10);
    const auto done = node.back_up();
    ASSERT_TRUE(done) << done.error().detail;
    EXPECT_EQ(done->new_blocks, 7);
    EXPECT_THAT(names_in(node.backup() + "/blocks"), ElementsAre("00000000000000000010"));
    EXPECT_EQ(node.state()->head.root, node.city.view()->head().root);
}

TEST(Backup, ResumesAfterInterruption) {
    SavedNode node;
    node.grow(5);
    ASSERT_TRUE(node.back_up());
    const std::string head = test::content_of(node.backup() + "/backup.json");
    node.grow(3);
    ASSERT_TRUE(node.back_up());
    // as if the run had ended in the middle of the last block
    const std::string blocks = node.backup() + "/blocks/00000000000000000001";
    std::filesystem::resize_file(blocks, std::filesystem::file_size(blocks) - 9);
    test::put_content(node.backup() + "/backup.json", head);
    std::filesystem::create_directories(node.backup() + "/snapshots/making/00000000000000000009");

    EXPECT_EQ(node.state()->head.block, 6);
    EXPECT_THAT(node.state()->errors, IsEmpty());
    EXPECT_EQ(node.back_up()->new_blocks, 3);
    EXPECT_EQ(node.state()->head.root, node.city.view()->head().root);
}

TEST(Backup, BeginsAgainAfterAFirstRunOnAFullDisk) {
    SavedNode node;
    node.grow(2);
    ASSERT_TRUE(node.back_up());
    const std::string head = node.backup() + "/backup.json";
    std::filesystem::rename(head, head + ".new");
    EXPECT_EQ(node.back_up()->new_blocks, 3);
    EXPECT_EQ(node.state()->head.root, node.city.view()->head().root);
}

TEST(Backup, NamesADamagedEndAndMendsIt) {
    SavedNode node;
    node.grow(5);
    ASSERT_TRUE(node.back_up());
    const std::string blocks = node.backup() + "/blocks/00000000000000000001";
    test::flip_bit(blocks, std::filesystem::file_size(blocks) - 100);
    const auto state = node.state();
    ASSERT_TRUE(state) << state.error().detail;
    EXPECT_EQ(state->head.block, 5);
    EXPECT_THAT(state->errors, ElementsAre(HasSubstr("block 6")));
    EXPECT_EQ(node.back_up()->new_blocks, 1);
    EXPECT_EQ(node.state()->head.block, 6);
}

TEST(Backup, MendsATornEnd) {
    SavedNode node;
    node.grow(5);
    ASSERT_TRUE(node.back_up());
    const std::string blocks = node.backup() + "/blocks/00000000000000000001";
    std::filesystem::resize_file(blocks, std::filesystem::file_size(blocks) - 9);
    EXPECT_THAT(
        node.state()->errors,
        ElementsAre(HasSubstr("blocks 6 to 6 are missing"), HasSubstr("ends within a block"))
    );
    EXPECT_EQ(node.back_up()->new_blocks, 1);
    EXPECT_THAT(node.state()->errors, IsEmpty());
}

TEST(Backup, TakesTheOlderSnapshotIfTheNewerIsDamaged) {
    SavedNode node;
    node.grow(4);
    node.make_snapshot();
    ASSERT_TRUE(node.back_up());
    node.grow(4);
    node.make_snapshot();
    node.grow(1);
    ASSERT_TRUE(node.back_up());
    test::flip_bit(node.backup() + "/snapshots/00000000000000000009/chunk-00000000.zst", 50);
    const auto state = node.state();
    ASSERT_TRUE(state) << state.error().detail;
    EXPECT_EQ(state->snapshot->block, 5);
    EXPECT_EQ(state->head.root, node.city.view()->head().root);
    EXPECT_THAT(state->errors, ElementsAre(HasSubstr("the snapshot of block 9")));
}

TEST(Backup, MustHaveTheLeavesThatWereCertified) {
    SavedNode node;
    node.replace(2);
    ASSERT_TRUE(node.back_up());
    const BackupFiles files = {.path = node.backup()};
    auto head = read_backup_head(files).value();
    head.certificate = node.city.certificate(ledger::test::hash_named("another root"));
    test::put_content(files.head(), to_text(head));
    const auto state = node.state();
    ASSERT_FALSE(state);
    EXPECT_THAT(state.error().detail, HasSubstr("not those that the members certified"));
}

TEST(Backup, LeavesOtherFoldersAlone) {
    SavedNode grown;
    grown.grow(1);
    std::filesystem::create_directories(grown.backup());
    test::put_content(grown.backup() + "/letter.txt", "Dear Ling");
    expect_refused(grown.back_up(), ErrorCode::bad_request, "letter.txt is in it");
    EXPECT_THAT(names_in(grown.backup()), ElementsAre("letter.txt"));

    const auto inside = write_backup(
        {.data_dir = grown.directory().path, .to = grown.directory().path + "/backup"},
        [](BlockIndex, BlockIndex) {}
    );
    expect_refused(inside, ErrorCode::bad_request, "lost with it");
    const auto nowhere = write_backup(
        {.data_dir = grown.file("empty"), .to = grown.file("new")}, [](BlockIndex, BlockIndex) {}
    );
    expect_refused(nowhere, ErrorCode::bad_request, "not the data directory of a node");
    EXPECT_FALSE(std::filesystem::exists(grown.file("new")));
}

TEST(Backup, IsOfOneLedger) {
    SavedNode node;
    node.grow(1);
    ASSERT_TRUE(node.back_up());
    const BackupFiles files = {.path = node.backup()};
    auto head = read_backup_head(files).value();
    head.ledger = ledger::test::hash_named("another ledger");
    test::put_content(files.head(), to_text(head));
    expect_refused(node.back_up(), ErrorCode::bad_request, "has a backup of ledger");
}

TEST(Backup, WaitsForANodeThatIsBehind) {
    SavedNode node;
    node.grow(1);
    ASSERT_TRUE(node.back_up());
    const BackupFiles files = {.path = node.backup()};
    auto head = read_backup_head(files).value();
    head.block = 90;
    test::put_content(files.head(), to_text(head));
    expect_refused(node.back_up(), ErrorCode::internal, "reaches block 90, and the node only 2");
}

TEST(Backup, IsUsedByOneProcessAtATime) {
    SavedNode node;
    node.grow(1);
    ASSERT_TRUE(node.back_up());
    const auto reader = Backup::open(node.backup());
    ASSERT_TRUE(reader);
    expect_refused(node.back_up(), ErrorCode::internal, "another process is using");
}

TEST(Backup, OfANewerFormatIsLeftAlone) {
    SavedNode node;
    node.grow(1);
    ASSERT_TRUE(node.back_up());
    const std::string file = node.backup() + "/backup.json";
    std::string text = test::content_of(file);
    text.replace(text.find("\"backup\":2"), 10, "\"backup\":3");
    test::put_content(file, text);
    expect_refused(node.back_up(), ErrorCode::internal, "newer release");
    EXPECT_EQ(test::content_of(file), text);
}

// --- a new node

struct NewNode {
    DataDirectory directory;
    NodeIdentity identity;
};

NewNode new_node(SavedNode& of, const std::string& name) {
    const NewNode made = {
        .directory = {.path = of.file(name)},
        .identity =
            {.ledger = of.city.ledger_id(), .node = 9, .log_key = ledger::test::key_named(name).id()
            },
    };
    const Bytes& first = of.city.blocks().front();
    const auto header = ledger::decode_header(first.substr(0, ledger::header_bytes));
    EXPECT_TRUE(create_storage(
        made.directory, made.identity, {.bytes = first, .hash = ledger::hash_of(*header)}
    ));
    return made;
}

void expect_starts_with_all(SavedNode& node, const NewNode& made, BlockIndex first) {
    const auto storage = open_storage(made.directory, made.identity, {.has_peers = true});
    ASSERT_TRUE(storage) << storage.error().message;
    EXPECT_FALSE(storage->recovering);
    EXPECT_THAT(storage->notes, IsEmpty());
    EXPECT_EQ(storage->log->first(), first);
    EXPECT_EQ(storage->last, node.last());
    const auto store = ledger::open_rocks_store(made.directory.ledger(), {}).value();
    const ledger::Head head = *ledger::load<ledger::Head>(*store, ledger::schema::head());
    EXPECT_EQ(head.block, node.last());
    EXPECT_EQ(head.root, node.city.view()->head().root);
}

TEST(Restore, ANewNodeHasEverything) {
    SavedNode node;
    node.grow(4);
    node.make_snapshot();
    node.replace(2);
    node.grow(2);
    ASSERT_TRUE(node.back_up());
    const NewNode made = new_node(node, "new");
    const auto restored = restore_backup(
        *Backup::open(node.backup()), made.directory, made.identity, [](BlockIndex, BlockIndex) {}
    );
    ASSERT_TRUE(restored) << restored.error().detail;
    expect_starts_with_all(node, made, 1);
    EXPECT_EQ(
        test::content_of(alliance_file(made.directory.path)),
        test::content_of(alliance_file(node.directory().path))
    );
}

TEST(Restore, OnlyABackupWithoutItsHandoversNeedsAPerson) {
    SavedNode node;
    for (const std::uint64_t replaced : {4U, 3U, 2U}) {
        node.replace(replaced);
    }
    ASSERT_TRUE(node.back_up());
    const auto outcome = [&](const std::string& name, const ledger::Confirmation& confirmation) {
        const NewNode made = new_node(node, name);
        const auto backup = Backup::open(node.backup());
        const auto restored =
            restore_backup(*backup, made.directory, made.identity, [](auto, auto) {}, confirmation);
        return restored ? std::string("restored") : restored.error().detail;
    };
    EXPECT_EQ(outcome("whole", {}), "restored");
    ASSERT_TRUE(std::filesystem::remove(alliance_file(node.backup())));
    EXPECT_TRUE(outcome("alone", {}).starts_with(unendorsed_backup));
    const ledger::MembershipHistory history = node.city.membership_history();
    EXPECT_EQ(
        outcome("confirmed", {.policy = sha256(history.policy(history.newest()))}), "restored"
    );
}

TEST(Restore, ALogWithoutItsFirstBlocksIsAsGood) {
    SavedNode node;
    node.grow(4);
    node.make_snapshot();
    node.grow(4);
    node.make_snapshot();
    node.grow(4);
    node.prune(6);
    ASSERT_TRUE(node.back_up());
    const NewNode made = new_node(node, "new");
    const auto restored = restore_backup(
        *Backup::open(node.backup()), made.directory, made.identity, [](BlockIndex, BlockIndex) {}
    );
    ASSERT_TRUE(restored) << restored.error().detail;
    EXPECT_EQ(restored->snapshot->block, 9);
    expect_starts_with_all(node, made, 7);
    EXPECT_EQ(SnapshotFolder(made.directory.snapshots()).kept().size(), 1);
}

TEST(Restore, RefusesTheBackupOfAnotherLedger) {
    SavedNode node;
    node.grow(1);
    ASSERT_TRUE(node.back_up());
    NewNode made = new_node(node, "new");
    made.identity.ledger = ledger::test::hash_named("another ledger");
    const auto restored = restore_backup(
        *Backup::open(node.backup()), made.directory, made.identity, [](BlockIndex, BlockIndex) {}
    );
    ASSERT_FALSE(restored);
    EXPECT_EQ(restored.error().code, ErrorCode::wrong_ledger);
}

// Changes one byte in a copy of a backup or of a data directory, in each file in turn. The check
// reports it, or the copy gives a node exactly what the original does. TANJI_FLIP_ROUNDS and
// TANJI_SEED select other runs than the short default.
class ChangedByte : public testing::Test {
protected:
    using Rows = std::map<std::string, std::string>;
    // What a node gets from the folder. Nothing if the check reports damage.
    using Outcome = std::function<std::optional<Rows>(const std::string& folder)>;

    // The oldest blocks are pruned, and both snapshots are newer than the next ones.
    ChangedByte() {
        node_.grow(4);
        node_.make_snapshot();
        node_.replace(2);
        node_.make_snapshot();
        node_.grow(2);
        node_.prune(3);
        const ledger::Anchor anchor = {
            .kind = ledger::AnchorKind::witness,
            .source = "witness.example",
            .note = node_.city.certificate(),
            .time = node_.city.now,
            .proof = "a cosignature",
        };
        const std::string name = ledger::file_name(ledger::entry_of(anchor));
        add_file("anchors/" + name, ledger::to_text(anchor));
    }

    void add_file(const std::string& name, const std::string& content) const {
        const std::string path = node_.directory().path + "/" + name;
        ASSERT_TRUE(write_file(path, content, secret_mode, Existing::replace));
    }

    static std::vector<std::string> files_in(const std::string& folder) {
        std::vector<std::string> names;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
            if (entry.is_regular_file() && entry.file_size() > 0) {
                names.push_back(entry.path().lexically_relative(folder));
            }
        }
        std::ranges::sort(names);
        return names;
    }

    // The blocks, the state after them, and the files that the node cannot make again.
    static Rows rows_of_node(const std::string& data_dir) {
        Rows rows;
        const StoppedNode node = open_stopped_node(data_dir, "the test").value();
        BlockReplay replay(*node.ledger, node.who.ledger, block_reader(*node.log), {});
        for (BlockIndex index = node.log->first(); index <= node.log->last(); ++index) {
            const Bytes block = node.log->block(index).value().value();
            EXPECT_TRUE(index <= replay.head().block || replay.apply(index, block));
            rows["block " + std::to_string(index)] = block;
        }
        node.ledger->scan({}, {}, [&](ByteView key, ByteView value) {
            if (!ledger::schema::is_local(key)) {
                rows["row " + to_hex(key)] = value;
            }
            return true;
        });
        const SnapshotFolder snapshots(node.directory.snapshots());
        for (const ledger::SnapshotManifest& manifest : snapshots.kept()) {
            const auto chunk = snapshots.piece(manifest, 0);
            rows["snapshot " + std::to_string(manifest.block)] = chunk ? chunk->bytes : "";
        }
        for (const std::string& name : files_in(data_dir)) {
            const bool is_database = name.starts_with("log/") || name.starts_with("ledger/");
            if (!is_database && !name.ends_with(".zst") && name != "mark") {
                rows[name] = test::content_of(data_dir + "/" + name);
            }
        }
        return rows;
    }

    std::optional<Rows> outcome_in_copy(
        const std::string& folder, const Outcome& outcome, const std::function<void()>& change
    ) const {
        std::filesystem::remove_all(copy_);
        std::filesystem::copy(folder, copy_, std::filesystem::copy_options::recursive);
        change();
        return outcome(copy_);
    }

    void expect_reported_or_equal(const std::string& folder, const Outcome& outcome) const {
        const auto original = outcome_in_copy(folder, outcome, [] {});
        ASSERT_TRUE(original);
        const std::vector<std::string> names = files_in(folder);
        const char* asked = std::getenv("TANJI_FLIP_ROUNDS");
        const std::size_t rounds = asked != nullptr ? std::stoull(asked) : 2 * names.size();
        std::mt19937_64 random(tests::chosen_seed());
        for (std::size_t round = 0; round < rounds; ++round) {
            const std::string& name = names[round % names.size()];
            std::string content = test::content_of(folder + "/" + name);
            const std::size_t at = random() % content.size();
            const auto bits = static_cast<char>(round % 3 == 0 ? 1 : 1 + random() % 255);
            content[at] = static_cast<char>(content[at] ^ bits);
            const auto changed = outcome_in_copy(folder, outcome, [&] {
                test::put_content(copy_ + "/" + name, content);
            });
            EXPECT_TRUE(!changed || changed == original)
                << "round " << round << ": " << name << ", byte " << at;
        }
    }

    SavedNode node_;
    const test::TemporaryDirectory place_{test::memory_folder()};
    const std::string copy_ = place_ / "copy";
};

TEST_F(ChangedByte, InABackupIsReportedOrChangesNothing) {
    for (const char* name : {"archive/public/leaves/0/1", "evidence/fork", "report/debts.json"}) {
        add_file(name, "a backup does not look into this");
    }
    ASSERT_TRUE(node_.back_up());
    node_.grow(1);
    node_.make_snapshot();
    node_.grow(1);
    ASSERT_TRUE(node_.back_up());
    expect_reported_or_equal(node_.backup(), [&](const std::string& folder) -> std::optional<Rows> {
        auto backup = Backup::open(folder);
        const auto store = ledger::make_memory_store();
        const auto state =
            backup ? load_state(*backup, *store, [](auto, auto) {}) : refusal(backup);
        if (!state || !state->errors.empty()) {
            return std::nullopt;
        }
        const ScratchDirectory scratch(node_.file("new"));
        const NewNode made = new_node(node_, "new");
        EXPECT_TRUE(restore_backup(*backup, made.directory, made.identity, [](auto, auto) {}));
        return rows_of_node(made.directory.path);
    });
}

TEST_F(ChangedByte, InADataDirectoryIsReportedOrChangesNothing) {
    const DataDirectory directory = node_.stop();
    std::filesystem::remove(alliance_file(directory.path));  // the node makes it again
    expect_reported_or_equal(directory.path, [](const std::string& folder) {
        return fsck(folder, [](auto, auto) {}) ? std::optional(rows_of_node(folder)) : std::nullopt;
    });
}

TEST(NewBackup, MayBeTheRootOfAFileSystem) {
    SavedNode node;
    node.grow(1);
    ASSERT_TRUE(make_directory(node.backup() + "/lost+found"));
    EXPECT_TRUE(node.back_up(5'000));
}

// --- what the node knows of it

TEST(LastBackup, IsToldToTheNode) {
    SavedNode node;
    node.grow(1);
    EXPECT_EQ(read_last_backup(node.directory().path), std::nullopt);
    ASSERT_TRUE(node.back_up(5'000));
    const LastBackup last = {
        .time = 5'000, .block = 2, .to = node.backup(), .is_on_same_disk = true
    };
    EXPECT_EQ(read_last_backup(node.directory().path), last);
    ASSERT_TRUE(write_file(node.backup() + "/copied-elsewhere", "", public_mode, Existing::refuse));
    ASSERT_TRUE(node.back_up(6'000));
    EXPECT_FALSE(read_last_backup(node.directory().path).value().is_on_same_disk);
}

TEST(LastBackup, IsMissedAfterADay) {
    const LastBackup last = {.time = 1'000, .block = 2, .to = "/mnt/backup"};
    EXPECT_EQ(backup_warning(last, 0, 1'000 + ms_per_day), "");
    EXPECT_THAT(
        backup_warning(last, 2 * ms_per_day, 1'000 + 2 * ms_per_day), HasSubstr("is 48 hours old")
    );
}

TEST(LastBackup, MustExistOnAnotherDiskAfterTheFirstDay) {
    const LastBackup beside = {.time = 1'000, .block = 2, .to = "/b", .is_on_same_disk = true};
    EXPECT_EQ(backup_warning(std::nullopt, 0, ms_per_day), "");
    EXPECT_EQ(backup_warning(beside, 0, ms_per_day), "");
    EXPECT_THAT(backup_warning(std::nullopt, 0, ms_per_day + 1), HasSubstr("never"));
    EXPECT_THAT(backup_warning(beside, 0, ms_per_day + 1), HasSubstr("own disk"));
}

}  // namespace
}  // namespace tanji::node
