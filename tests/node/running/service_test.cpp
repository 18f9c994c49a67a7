#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/horizon_row.h"
#include "tests/node/running/held_node.h"
#include "tests/support/soon.h"

#include <algorithm>

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using test::HeldNode;

api::SignedCommandPtr read(ledger::Envelope envelope) {
    return api::read_payload(std::move(envelope)).value();
}

class ServiceTest : public testing::Test {
protected:
    // Submits a command that is committed and applied, but not certified.
    LeafIndex commit(const ledger::Envelope& envelope) {
        auto answer = node_.submit({.command = read(envelope), .attachment = {}});
        if (!HeldNode::is_there(answer)) {
            ADD_FAILURE() << "nothing was answered";
            return 0;
        }
        const auto submitted = answer.get();
        EXPECT_TRUE(submitted);
        return submitted ? submitted->outcome.leaf : 0;
    }

    HeldNode node_;
};

TEST_F(ServiceTest, ARepeatedCommandWaitsOnlyForItsCertificate) {
    node_.lead();
    node_.hold_certificates();
    const auto envelope = node_.open_account('a', '1');
    const LeafIndex leaf = commit(envelope);
    const BlockIndex before = node_.head();
    // A low disk refuses new commands, but not one whose outcome is known.
    node_.set_disk_space(DiskSpace::low);
    auto again =
        node_.submit({.command = read(envelope), .attachment = {}, .until_certified = true});
    EXPECT_FALSE(HeldNode::is_there(again, 200));
    node_.release_certificates();
    ASSERT_TRUE(HeldNode::is_there(again));
    const auto answer = again.get();
    ASSERT_TRUE(answer) << answer.error().detail;
    EXPECT_TRUE(answer->certified);
    EXPECT_TRUE(answer->outcome.replayed);
    EXPECT_EQ(answer->outcome.leaf, leaf);
    EXPECT_EQ(node_.head(), before) << "it was sealed again";
}

TEST_F(ServiceTest, AKnownOutcomeIsAnsweredUncertifiedAtTheDeadline) {
    node_.lead();
    node_.hold_certificates();
    const auto envelope = node_.open_account('a', '1');
    const LeafIndex leaf = commit(envelope);
    auto again = node_.submit(
        {.command = read(envelope), .attachment = {}, .until_certified = true, .wait_ms = 50}
    );
    ASSERT_TRUE(tests::holds_soon([&] {
        node_.tick();
        return HeldNode::is_there(again, 0);
    }));
    const auto answer = again.get();
    ASSERT_TRUE(answer) << answer.error().detail;
    EXPECT_FALSE(answer->certified);
    EXPECT_EQ(answer->outcome.leaf, leaf);
}

TEST_F(ServiceTest, ACommandBehindTheHorizonIsTooOldBeforeAnyOtherRefusal) {
    node_.lead();
    const auto kept = node_.open_account('a', '1', -100 * ms_per_day);
    const LeafIndex leaf = commit(kept);
    ledger::Horizon horizon;
    horizon.cursor = 1;
    horizon.time = node_.now_ms() - 90 * ms_per_day;
    node_.put(ledger::schema::horizon(), encode(horizon));
    const BlockIndex before = node_.head();
    const auto for_predecessor = [&](ledger::Envelope envelope) {
        const std::string own = node_.service().local()->head().ledger.hex();
        envelope.payload.replace(envelope.payload.find(own), own.size(), own.size(), '7');
        return envelope;
    };
    const auto old = node_.open_account('b', '2', -100 * ms_per_day);
    const auto id_taken = node_.open_account('c', '1', -100 * ms_per_day);
    auto key_erased = old;
    key_erased.signatures.front().keyid.bytes[0] ^= 1;
    for (const auto& each : {old, for_predecessor(old), id_taken, key_erased}) {
        for (const bool dry_run : {false, true}) {
            const api::CommandRequest request = {
                .command = read(each), .attachment = {}, .dry_run = dry_run
            };
            EXPECT_EQ(node_.submit(request).get().error().code, ErrorCode::command_too_old);
            std::promise<HeldNode::Answer> in_group;
            node_.service().submit_many(
                {request}, [](auto) {}, [&](auto all) { in_group.set_value(all.front()); }
            );
            EXPECT_EQ(in_group.get_future().get().error().code, ErrorCode::command_too_old);
        }
        EXPECT_EQ(
            node_.service().check_signatures(*read(each)).error().code, ErrorCode::command_too_old
        );
    }
    const auto recent = read(for_predecessor(node_.open_account('d', '4', -80 * ms_per_day)));
    EXPECT_EQ(
        node_.submit({.command = recent, .attachment = {}}).get().error().code,
        ErrorCode::wrong_ledger
    );
    EXPECT_EQ(commit(kept), leaf);
    EXPECT_EQ(node_.head(), before);
}

TEST_F(ServiceTest, CommandsOfOneRequestShareABlockAndFailAlone) {
    node_.lead();
    const auto earlier = node_.open_account('a', '1');
    commit(earlier);
    const BlockIndex before = node_.head();
    auto forged = node_.open_account('c', '3');
    forged.signatures.front().sig.bytes[3] ^= 1;
    std::vector<api::CommandRequest> requests;
    for (const auto& each :
         {node_.open_account('b', '2'), forged, earlier, node_.open_account('d', '4')}) {
        requests.push_back({.command = read(each), .attachment = {}});
    }
    std::promise<std::vector<HeldNode::Answer>> promised;
    node_.service().submit_many(
        std::move(requests), [](auto) {}, [&](auto all) { promised.set_value(std::move(all)); }
    );
    const auto answers = promised.get_future().get();
    ASSERT_EQ(answers.size(), 4U);
    EXPECT_EQ(answers[0].value().outcome.block, before + 1);
    EXPECT_EQ(answers[1].error().code, ErrorCode::signature_invalid);
    EXPECT_TRUE(answers[2].value().outcome.replayed);
    EXPECT_EQ(answers[3].value().outcome.block, before + 1);
}

TEST_F(ServiceTest, OtherBytesWithAKnownIdAreRefusedAtOnce) {
    node_.lead();
    node_.hold_certificates();
    commit(node_.open_account('a', '1'));
    auto other = node_.submit(
        {.command = read(node_.open_account('b', '1')), .attachment = {}, .until_certified = true}
    );
    ASSERT_TRUE(HeldNode::is_there(other));
    const auto answer = other.get();
    ASSERT_FALSE(answer);
    EXPECT_EQ(answer.error().code, ErrorCode::id_reused);
}

TEST_F(ServiceTest, AStoppingNodeStillAnswersKnownOutcomes) {
    node_.lead();
    node_.hold_certificates();
    const auto envelope = node_.open_account('a', '1');
    commit(envelope);
    node_.service().drain();
    auto again =
        node_.submit({.command = read(envelope), .attachment = {}, .until_certified = true});
    ASSERT_TRUE(HeldNode::is_there(again));
    const auto answer = again.get();
    ASSERT_TRUE(answer) << answer.error().detail;
    EXPECT_FALSE(answer->certified);
}

TEST_F(ServiceTest, SignsTheCheckpointOfTheViewAndSizeThatWereAskedFor) {
    node_.lead();
    node_.hold_certificates();
    commit(node_.open_account('a', '1'));
    const auto older = node_.service().local();
    commit(node_.open_account('b', '2'));
    const auto newer = node_.service().local();
    ASSERT_LT(older->head().size, newer->head().size);
    for (const auto& view : {older, newer, newer, older}) {
        for (const TreeSize size : {view->head().size, view->head().size - 1}) {
            const auto note = ledger::parse_note(node_.service().sign_checkpoint(*view, size));
            ASSERT_TRUE(note);
            const auto checkpoint = ledger::parse_checkpoint(note->text);
            ASSERT_TRUE(checkpoint);
            EXPECT_EQ(checkpoint->size, size);
            EXPECT_EQ(checkpoint->root, newer->root_at(size));
            ASSERT_EQ(note->lines.size(), 1U);
            EXPECT_TRUE(ledger::is_good(note->lines.front(), node_.log_key(), note->text));
        }
    }
}

TEST_F(ServiceTest, WithoutALeaderTheBacklogLimitsAcceptedBytes) {
    // There is no leader, so accepted commands wait to be forwarded.
    std::vector<std::future<HeldNode::Answer>> answers;
    for (const auto& each :
         {node_.open_account('a', '1'), node_.open_account('b', '2'), node_.open_account('c', '3')
         }) {
        answers.push_back(node_.submit({.command = read(each), .attachment = {}}));
    }
    // Requests that are open together may overtake one another, so any of them can be the last.
    const auto is_answered = [](const auto& answer) { return HeldNode::is_there(answer, 0); };
    ASSERT_TRUE(tests::holds_soon([&] { return std::ranges::any_of(answers, is_answered); }));
    const auto last = std::ranges::find_if(answers, is_answered);
    const auto refused = last->get();
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::overloaded);
    answers.erase(last);
    EXPECT_TRUE(std::ranges::none_of(answers, is_answered));
    node_.lead();
    for (auto& answer : answers) {
        ASSERT_TRUE(HeldNode::is_there(answer));
        EXPECT_TRUE(answer.get());
    }
}

TEST_F(ServiceTest, ReadsWaitingForALeaderDoNotBlockOthers) {
    std::vector<std::future<bool>> reads;
    for (int i = 0; i < 100; ++i) {
        const auto promised = std::make_shared<std::promise<bool>>();
        reads.push_back(promised->get_future());
        node_.service().latest({}, [promised](const auto& view) {
            promised->set_value(view.has_value());
        });
    }
    EXPECT_FALSE(HeldNode::is_there(reads.front(), 50));
    EXPECT_EQ(node_.head(), 1U);  // a local read is answered at once
    node_.lead();
    for (auto& read : reads) {
        ASSERT_TRUE(HeldNode::is_there(read));
        EXPECT_TRUE(read.get());
    }
}

TEST_F(ServiceTest, ASlowReadOnTheCallersThreadDoesNotHoldTheEventLoop) {
    node_.lead();
    // Runs `work` in the callback of a read, and returns whether that was on this thread.
    const auto read_with = [&](const std::function<void()>& work) {
        const auto promised = std::make_shared<std::promise<std::thread::id>>();
        auto thread = promised->get_future();
        node_.service().latest({}, [promised, work](const auto& view) {
            EXPECT_TRUE(view);
            work();
            promised->set_value(std::this_thread::get_id());
        });
        return HeldNode::is_there(thread) && thread.get() == std::this_thread::get_id();
    };
    EXPECT_TRUE(tests::holds_soon([&] { return read_with([&] { read_with([] {}); }); }));
}

TEST_F(ServiceTest, ALocalReadOfAMissingBlockAnswersBehind) {
    node_.hold_blocks();
    std::promise<ErrorCode> promised;
    auto refused = promised.get_future();
    node_.service().latest({.min = 2, .barrier = false}, [&](const auto& view) {
        promised.set_value(view ? ErrorCode::internal : view.error().code);
    });
    ASSERT_TRUE(tests::holds_soon([&] {
        node_.tick();
        return HeldNode::is_there(refused, 0);
    }));
    EXPECT_EQ(refused.get(), ErrorCode::behind);
}

TEST_F(ServiceTest, ALocalReadWaitsOnlyForItsBlock) {
    node_.lead();
    node_.hold_blocks();
    auto opened = node_.submit({.command = read(node_.open_account('a', '1')), .attachment = {}});
    std::promise<BlockIndex> promised;
    auto read = promised.get_future();
    node_.service().latest({.min = 3, .barrier = false}, [&](const auto& view) {
        promised.set_value(view ? (*view)->head().block : 0);
    });
    EXPECT_FALSE(HeldNode::is_there(read, 50));
    node_.release_blocks();
    ASSERT_TRUE(HeldNode::is_there(read));
    EXPECT_EQ(read.get(), 3U);
    EXPECT_TRUE(HeldNode::is_there(opened));
}

TEST_F(ServiceTest, ABlockInExecutionMakesASingleVoterUnreadyOnlyAtItsStart) {
    const auto is_executing = [&] { return node_.has_unapplied_block(); };
    node_.hold_blocks();
    node_.tick();
    ASSERT_TRUE(tests::holds_soon(is_executing));
    EXPECT_FALSE(node_.passes_lag_check());
    node_.release_blocks();
    ASSERT_TRUE(tests::holds_soon([&] { return node_.passes_lag_check(); }));

    node_.hold_blocks();
    auto opened = node_.submit({.command = read(node_.open_account('a', '1')), .attachment = {}});
    ASSERT_TRUE(tests::holds_soon(is_executing));
    EXPECT_TRUE(node_.passes_lag_check());
    node_.release_blocks();
    EXPECT_TRUE(HeldNode::is_there(opened));
}

TEST_F(ServiceTest, AnUnknownKeyIsRefusedOnlyAfterAReadBarrier) {
    auto envelope = node_.open_account('a', '1');
    envelope.signatures.front().keyid.bytes.fill(9);
    auto answer = node_.submit({.command = read(envelope), .attachment = {}});
    EXPECT_FALSE(HeldNode::is_there(answer, 50));
    node_.lead();
    ASSERT_TRUE(HeldNode::is_there(answer));
    const auto refused = answer.get();
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::key_unknown);
}

TEST_F(ServiceTest, ACheckedCommandHasGoodSignaturesAndHasChangedNothing) {
    node_.lead();
    const auto check = [&](ledger::Envelope envelope) {
        std::promise<Result<api::CheckedCommand>> promised;
        node_.service().check(
            {.command = read(std::move(envelope)), .attachment = {}},
            [&](auto checked) { promised.set_value(std::move(checked)); }
        );
        return promised.get_future().get();
    };
    auto forged = node_.open_account('a', '1');
    forged.payload += " ";
    const auto refused = check(forged);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::signature_invalid);
    const auto good = check(node_.open_account('a', '1'));
    ASSERT_TRUE(good) << good.error().detail;
    EXPECT_FALSE(good->known);
    EXPECT_FALSE(node_.service().local()->command(good->parsed->head.id));
}

TEST_F(ServiceTest, TheOutcomeOfAKnownCommandNeedsNoSignatures) {
    node_.lead();
    auto envelope = node_.open_account('a', '1');
    const LeafIndex leaf = commit(envelope);
    envelope.signatures.front().sig.bytes.fill(9);
    std::promise<Result<api::CheckedCommand>> promised;
    node_.service().check({.command = read(envelope), .attachment = {}}, [&](auto checked) {
        promised.set_value(std::move(checked));
    });
    const auto checked = promised.get_future().get();
    ASSERT_TRUE(checked) << checked.error().detail;
    ASSERT_TRUE(checked->known);
    EXPECT_EQ(checked->known->outcome.leaf, leaf);
}

// The witness interface of a node that has certified a tree, and its answer to that tree's
// checkpoint.
class WitnessEndpointTest : public ServiceTest {
protected:
    void SetUp() override {
        node_.lead();
        auto answer = node_.submit(
            {.command = read(node_.open_account('a', '1')),
             .attachment = {},
             .until_certified = true}
        );
        ASSERT_TRUE(HeldNode::is_there(answer));
        ASSERT_TRUE(answer.get());
        certificate_ = node_.service().local()->certificate().value();
        note_ = ledger::parse_note(certificate_.note).value();
        ASSERT_EQ(note_.lines.size(), 2U) << "a log line and a cosignature";
    }
    ledger::WitnessAnswer add() {
        return node_.service().add_checkpoint(
            ledger::to_text({.old_size = certificate_.size, .proof = {}, .note = certificate_.note})
        );
    }
    // Replaces the lines of the certificate.
    void persist(const std::vector<ledger::NoteLine>& lines) {
        node_.persist(
            {.size = certificate_.size,
             .note = ledger::to_text({.text = note_.text, .lines = lines})}
        );
    }
    Result<std::string> shown() {
        const std::string origin = note_.text.substr(0, note_.text.find('\n'));
        return node_.service().cosigned_checkpoint(sha256(origin).hex());
    }

    ledger::CheckpointCertificate certificate_;
    ledger::Note note_;
};

TEST_F(WitnessEndpointTest, ReturnsOnlyThisNodesCosignature) {
    ledger::NoteLine other = note_.lines[1];
    other.name += "-other";
    persist({note_.lines[0], other, note_.lines[1]});
    const auto answer = add();
    EXPECT_EQ(answer.status, 200) << answer.detail;
    EXPECT_EQ(answer.body, to_text(note_.lines[1]));
    EXPECT_TRUE(shown());
    const auto unknown = node_.service().cosigned_checkpoint("metro");
    ASSERT_FALSE(unknown);
    EXPECT_EQ(unknown.error().code, ErrorCode::not_found);
}

TEST_F(WitnessEndpointTest, WithoutItsOwnCosignatureTheClientMustRetry) {
    ledger::NoteLine other = note_.lines[1];
    other.name += "-other";
    persist({note_.lines[0], other});
    const auto answer = add();
    EXPECT_EQ(answer.status, 503);
    EXPECT_EQ(answer.body, "");
    const auto refused = shown();
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::behind);
}

}  // namespace
}  // namespace tanji::node
