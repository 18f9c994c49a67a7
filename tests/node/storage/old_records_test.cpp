// The records of deleted blocks wait in a folder until somebody takes them.
#include "node/storage/old_records.h"

#include "ledger/log/batch.h"
#include "ledger/log/block.h"
#include "ledger/log/command.h"
#include "tests/node/storage/pretended_disk.h"
#include "tests/node/storage/storage_fixture.h"

#include <chrono>

namespace tanji::node {
namespace {

namespace fs = std::filesystem;
using testing::HasSubstr;
using testing::IsEmpty;

class RecordArchiveTest : public test::StorageTest {
protected:
    static std::string id_of(char digit) { return std::string(32, digit); }

    static Bytes command(std::string_view type, char id, Bytes attachment) {
        ledger::Envelope envelope = {
            .payload_type = std::string(ledger::command_payload_type),
            .payload = R"({"type":")" + std::string(type) + R"(","v":1,"ledger":")" +
                       test::History::ledger().hex() + R"(","id":")" + id_of(id) +
                       R"(","not_after":1,"salt":")" + id_of('5') + R"(","body":{}})",
        };
        const SigningKey key = SigningKey::from_seed(Bytes(32, '\4'));
        envelope.signatures = {{key.id(), key.sign(ledger::signed_bytes(envelope))}};
        return ledger::to_stored(
            {.envelope = std::move(envelope), .attachment = std::move(attachment)}
        );
    }
    static std::vector<ledger::Record> rides(Amount metres) {
        ledger::Record ride;
        ride.account = *UserId::from_hex(id_of('a'));
        ride.source = ledger::Source::event;
        ride.tag = *Tag::from_hex(std::string(64, '1'));
        ride.start = 1'795'147'200;
        ride.end = ride.start + 600;
        ride.region = "440300";
        ride.inputs = {metres};
        ride.salt = *Salt::from_hex(id_of('2'));
        return {ride};
    }
    static Bytes batch(char id, Amount metres = 100) {
        return command("activity.submit", id, ledger::to_attachment(rides(metres)));
    }
    // Appends a block with these commands.
    void append(const std::vector<Bytes>& commands) {
        ledger::BlockHeader header = history_.header(log().last() + 1);
        header.command_count = static_cast<std::uint32_t>(commands.size());
        const Bytes bytes = ledger::encode_header(header) + ledger::to_body(commands);
        const StoredBlock block = {.index = header.index, .bytes = bytes};
        ASSERT_TRUE(log().append({&block, 1}, std::nullopt));
    }
    LogStore& log() {
        if (!storage_) {
            storage_ = start();
        }
        return *(*storage_)->log;
    }
    bool persist(RecordArchive& records, BlockIndex first) {
        const auto kept = records.persist(log(), first, whole, [] { return true; });
        EXPECT_TRUE(kept) << kept.error().detail;
        return kept.value_or(false);
    }
    std::vector<std::string> files() const {
        std::vector<std::string> names;
        for (const auto& entry : fs::directory_iterator(folder_of_records())) {
            names.push_back(entry.path().filename().string());
        }
        std::ranges::sort(names);
        return names;
    }
    void TearDown() override { test::pretend_free(folder_of_records(), std::nullopt); }
    // Nobody has erased anything.
    static Bytes whole(Bytes stored) { return stored; }
    std::string folder_of_records() const { return directory_.path + "/old-records"; }

    std::optional<std::expected<Storage, StartError>> storage_;
};

TEST_F(RecordArchiveTest, EachBatchOfADeletedBlockBecomesAFileThatItsProviderCouldHaveMade) {
    append({batch('7', 1850), command("key.add", '8', {})});
    append({batch('9')});
    RecordArchive records(directory_.path);
    EXPECT_TRUE(persist(records, 3)) << "block 3 stays in the log";
    EXPECT_EQ(files(), (std::vector{id_of('7') + ".container", id_of('7') + ".signature"}));

    const std::string saved = test::content_of(folder_of_records() + "/" + files().front());
    const auto container = ledger::read_container(saved);
    ASSERT_TRUE(container);
    EXPECT_EQ(container->records, rides(1850));
    const auto signatures =
        ledger::read_signature_header(test::content_of(folder_of_records() + "/" + files().back()));
    ASSERT_TRUE(signatures);
    const ledger::Envelope signed_by_provider = {
        .payload_type = std::string(ledger::command_payload_type),
        .payload = container->payload,
        .signatures = *signatures,
    };
    const SigningKey key = SigningKey::from_seed(Bytes(32, '\4'));
    EXPECT_TRUE(
        verify(key.public_key(), ledger::signed_bytes(signed_by_provider), signatures->front().sig)
    );
}

TEST_F(RecordArchiveTest, AFullDiskStopsThePruningAndDeletesNothing) {
    append({batch('7')});
    append({batch('8')});
    RecordArchive records(directory_.path);
    EXPECT_TRUE(persist(records, 3));
    test::pretend_free(folder_of_records(), 0);
    EXPECT_FALSE(records.persist(log(), 4, whole, [] { return true; }));
    EXPECT_EQ(files(), (std::vector{id_of('7') + ".container", id_of('7') + ".signature"}));
    EXPECT_THAT(records.warning(), HasSubstr("prunes no blocks"));

    test::pretend_free(folder_of_records(), std::nullopt);
    EXPECT_TRUE(persist(records, 4));
    EXPECT_EQ(files().size(), 4U);
    EXPECT_THAT(records.warning(), IsEmpty());
}

TEST_F(RecordArchiveTest, TheWarningEndsWhenSomebodyHasTakenTheFiles) {
    append({batch('7')});
    RecordArchive records(directory_.path);
    EXPECT_TRUE(persist(records, 3));
    test::pretend_free(folder_of_records(), 0);
    EXPECT_THAT(records.warning(), IsEmpty()) << "it reads no files by itself";
    // The files go within one tick of the file system's clock, so the folder's time stays the same.
    const auto recent = fs::file_time_type::clock::now() + std::chrono::minutes(1);
    fs::last_write_time(folder_of_records(), recent);
    records.look();
    EXPECT_THAT(records.warning(), HasSubstr("records of 1 batches"));
    for (const std::string& name : files()) {
        fs::remove(folder_of_records() + "/" + name);
    }
    fs::last_write_time(folder_of_records(), recent);
    records.look();
    EXPECT_THAT(records.warning(), IsEmpty());
}

TEST_F(RecordArchiveTest, SavedFilesLoseWhatPeopleHaveErasedSince) {
    append({batch('7', 1850), batch('8', 99)});
    RecordArchive records(directory_.path);
    EXPECT_TRUE(persist(records, 3));
    const std::string file = folder_of_records() + "/" + id_of('7') + ".container";
    const std::string other =
        test::content_of(folder_of_records() + "/" + id_of('8') + ".container");

    const auto without_longest = [](Bytes stored) {
        auto command = *ledger::read_stored(stored);
        auto rides = *ledger::read_attachment(command.attachment);
        if (rides.front().inputs.front() == 1850) {
            std::string buffer;
            const Hash hash = ledger::record_hash(rides.front(), buffer);
            ledger::Record left;
            left.account = rides.front().account;
            left.erased = hash;
            rides.front() = left;
        }
        command.attachment = ledger::to_attachment(rides);
        return ledger::to_stored(command);
    };
    EXPECT_TRUE(records.erase(without_longest, [](std::uint64_t) { return true; }));
    const auto left = ledger::read_container(test::content_of(file));
    ASSERT_TRUE(left);
    EXPECT_TRUE(left->records.front().is_erased());
    EXPECT_EQ(ledger::records_root(left->records), ledger::records_root(rides(1850)))
        << "the provider's signature still fits";
    EXPECT_EQ(test::content_of(folder_of_records() + "/" + id_of('8') + ".container"), other);
}

TEST_F(RecordArchiveTest, NothingIsSavedWhereAnotherMemberKeepsThem) {
    append({batch('7')});
    fs::create_directories(folder_of_records());
    test::put_content(folder_of_records() + "/kept-by", "metro\n");
    RecordArchive records(directory_.path);
    EXPECT_TRUE(persist(records, 3));
    EXPECT_EQ(files(), std::vector<std::string>{"kept-by"});
}

TEST_F(RecordArchiveTest, AFolderThatCannotBeWrittenIsAnError) {
    append({batch('7')});
    test::put_content(folder_of_records(), "a file where the folder should be");
    EXPECT_FALSE(RecordArchive(directory_.path).persist(log(), 3, whole, [] { return true; }));
}

TEST_F(RecordArchiveTest, AStopIsNoError) {
    append({batch('7')});
    const auto kept = RecordArchive(directory_.path).persist(log(), 3, whole, [] { return false; });
    ASSERT_TRUE(kept);
    EXPECT_FALSE(*kept);
}

}  // namespace
}  // namespace tanji::node
