#include "node/anchors/timestamp_source.h"

#include "ledger/anchor/timestamp.h"
#include "ledger/base/crypto.h"
#include "node/base/file.h"
#include "tests/anchor/anchored_ledger.h"
#include "tests/anchor/stamp_authority.h"
#include "tests/node/storage/temporary_directory.h"

#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using std::chrono::milliseconds;
using testing::HasSubstr;
using tests::StampAuthority;

constexpr TimeMs hour_ms = 3'600'000;
constexpr TimeMs start_ms = 1'795'219'300'000;
constexpr std::string_view desk = "stamps.example/tsr";

api::ClientReply reply_with(int status, std::string body) {
    return {.status = status, .fields = {}, .body = std::move(body)};
}

class TimestampSourceTest : public testing::Test {
protected:
    TimestampSourceTest() { trust(authority_.root_pem()); }

    void trust(const std::string& pem) {
        ASSERT_TRUE(write_file(folder_ / "roots.pem", pem, public_mode, Existing::replace));
    }
    // A source that asks this authority, unless `says_` is set.
    TimestampSource source(const StampAuthority& authority, std::string_view name = desk) {
        return TimestampSource({
            .tools = {
                .view = [this] { return ledger_.view(); },
                .now = [this] { return now_; },
                .store = *store_,
                .folder = folder_.path(),
                .evidence = folder_ / "evidence"
            },
            .name = std::string(name),
            .target = "/",
            .ca_file = folder_ / "roots.pem",
            .every = hour_ms,
            .send = [&](const api::ClientRequest& request) -> Result<api::ClientReply> {
                ++asked_;
                Bytes stamp = authority.stamp(request.body, now_ / 1'000);
                if (is_length_indefinite_) {
                    stamp = "\x30\x80" + stamp.substr(4) + Bytes(2, '\0');
                }
                return says_ ? *says_ : reply_with(200, stamp);
            },
        });
    }
    std::string failure_after(const Result<api::ClientReply>& reply) {
        says_ = reply;
        TimestampSource stamps = source(authority_);
        stamps.work({});
        says_.reset();
        return stamps.state().failed;
    }
    std::size_t stored() const { return store_->list({.limit = 100}).size(); }

    StampAuthority authority_;
    test::TemporaryDirectory folder_;
    std::unique_ptr<AnchorStore> store_ = std::move(AnchorStore::open(folder_ / "anchors").value());
    test::AnchoredLedger ledger_;
    TimeMs now_ = start_ms;
    std::optional<Result<api::ClientReply>> says_;
    bool is_length_indefinite_ = false;  // BER, which OpenSSL reads and our readers do not
    int asked_ = 0;
};

TEST_F(TimestampSourceTest, KeepsAStampThatAReaderCanVerify) {
    TimestampSource stamps = source(authority_);
    stamps.work({});
    EXPECT_EQ(stamps.state().failed, "");
    EXPECT_EQ(stamps.state().size, ledger_.size());
    const auto anchor = store_->newest_of(ledger::AnchorKind::timestamp, desk);
    ASSERT_TRUE(anchor);
    EXPECT_EQ(anchor->note, ledger_.view()->certificate()->note);
    const auto proven = prove_timestamp(*anchor, authority_.root_pem());
    ASSERT_TRUE(proven) << proven.error().detail;
    EXPECT_EQ(proven->time / 1'000, start_ms / 1'000);
}

TEST_F(TimestampSourceTest, KeepsNoStampThatAReaderWouldRefuse) {
    is_length_indefinite_ = true;
    TimestampSource stamps = source(authority_);
    stamps.work({});
    EXPECT_EQ(stamps.state().failed, "the proof is not a time stamp response in DER");
    EXPECT_EQ(stored(), 0U);
}

TEST_F(TimestampSourceTest, StampsAGrownLedgerOnceAnHour) {
    TimestampSource stamps = source(authority_);
    stamps.work({});
    now_ += hour_ms;
    stamps.work({});
    EXPECT_EQ(stored(), 1U);  // the ledger has not grown
    ledger_.grow();
    stamps.work({});
    EXPECT_EQ(stored(), 2U);
    ledger_.grow();
    now_ += hour_ms - 1;
    stamps.work({});
    EXPECT_EQ(stored(), 2U);
    now_ += 1;
    stamps.work({});
    EXPECT_EQ(stored(), 3U);
}

TEST_F(TimestampSourceTest, WaitsForTheHourAfterARestart) {
    source(authority_).work({});
    ledger_.grow();
    now_ += hour_ms / 2;
    TimestampSource restarted = source(authority_);
    EXPECT_EQ(restarted.state().size, ledger_.size() - 1);
    restarted.work({});
    EXPECT_EQ(asked_, 1);
    now_ += hour_ms / 2 + 1'000;
    restarted.work({});
    EXPECT_EQ(restarted.state().size, ledger_.size());
}

TEST_F(TimestampSourceTest, SaysWhyThereIsNoStamp) {
    EXPECT_EQ(
        failure_after(refuse(ErrorCode::outcome_unknown, "cannot connect")), "cannot connect"
    );
    EXPECT_EQ(
        failure_after(reply_with(503, "closed on Sundays\n")),
        "the time stamp authority answered 503: closed on Sundays"
    );
    EXPECT_EQ(
        failure_after(reply_with(200, "<html>")), "the answer is not a time stamp response in DER"
    );
    EXPECT_EQ(
        failure_after(reply_with(
            200,
            authority_.stamp(ledger::make_timestamp_request("x", "1.2.5").value(), 1'800'000'000)
        )),
        "the authority refused the request: Requested policy is not supported."
    );
    trust(StampAuthority().root_pem());
    TimestampSource stamps = source(authority_);
    stamps.work({});
    EXPECT_THAT(stamps.state().failed, HasSubstr("authority is not trusted"));
    std::filesystem::remove(folder_ / "roots.pem");
    stamps.work({});
    EXPECT_THAT(stamps.state().failed, HasSubstr("roots.pem (timestamps.ca_file)"));
    EXPECT_EQ(stored(), 0U);
}

TEST_F(TimestampSourceTest, RetriesMoreAndMoreSlowly) {
    says_ = reply_with(503, "");
    TimestampSource stamps = source(authority_);
    EXPECT_EQ(stamps.work({}), milliseconds(5'000));
    EXPECT_EQ(stamps.work({}), milliseconds(10'000));
    for (int attempt = 0; attempt < 10; ++attempt) {
        stamps.work({});
    }
    EXPECT_EQ(stamps.work({}), milliseconds(600'000));
    EXPECT_FALSE(stamps.state().late);
    now_ += hour_ms;
    stamps.work({});
    EXPECT_TRUE(stamps.state().late);

    says_.reset();
    stamps.work({});
    EXPECT_EQ(stamps.state().failed, "");
    EXPECT_FALSE(stamps.state().late);
    says_ = reply_with(503, "");
    ledger_.grow();
    now_ += hour_ms;
    EXPECT_EQ(stamps.work({}), milliseconds(5'000));
}

// A stamp whose certificate ends in ten days, and another authority with a newer certificate.
TEST_F(TimestampSourceTest, RenewsStampsBeforeTheCertificateEnds) {
    const TimeS now_s = start_ms / 1'000;
    const StampAuthority ending({.from = now_s - 1'000, .until = now_s + 10 * 86'400});
    trust(ending.root_pem() + authority_.root_pem());
    source(ending, "ending.example").work({});
    const auto stamped = store_->newest_of(ledger::AnchorKind::timestamp, "ending.example");
    ASSERT_TRUE(stamped);

    TimestampSource lasting = source(authority_);
    for (int call = 0; call < 4; ++call) {
        lasting.work({});
        EXPECT_EQ(lasting.state().failed, "");
    }
    EXPECT_EQ(asked_, 3);  // two stamps and one list
    const auto renewed = store_->find(id_of(*stamped));
    ASSERT_TRUE(renewed);
    EXPECT_EQ(id_of(*renewed), id_of(*stamped));
    const auto proven = prove_timestamp(*renewed, ending.root_pem() + authority_.root_pem());
    ASSERT_TRUE(proven) << proven.error().detail;
    EXPECT_EQ(proven->time, stamped->time);
    EXPECT_EQ(proven->certificate_ends, 1'900'000'000'000);
    EXPECT_EQ(stored(), 2U);
}

// Lists have a greatest length, so that each anchor stays small.
TEST_F(TimestampSourceTest, RenewsManyStampsInSeveralLists) {
    const TimeS now_s = start_ms / 1'000;
    const StampAuthority ending({.from = now_s - 1'000, .until = now_s + 86'400});
    trust(ending.root_pem() + authority_.root_pem());
    constexpr std::size_t many = ledger::renewed_stamps_max + 3;
    for (std::size_t i = 0; i < many; ++i) {
        source(ending, "ending.example/" + std::to_string(i)).work({});
    }
    TimestampSource lasting = source(authority_);
    asked_ = 0;
    for (int call = 0; call < 5; ++call) {
        lasting.work({});
    }
    EXPECT_EQ(asked_, 3);  // one stamp and two lists
    for (const AnchorEntry& entry : store_->list({.limit = 2 * many})) {
        const auto anchor = store_->find(entry.id);
        ASSERT_TRUE(anchor);
        const auto proven = prove_timestamp(*anchor, ending.root_pem() + authority_.root_pem());
        ASSERT_TRUE(proven) << proven.error().detail;
        EXPECT_EQ(proven->certificate_ends, 1'900'000'000'000);
    }
}

TEST_F(TimestampSourceTest, NoticesAnotherPast) {
    const std::string forged = test::AnchoredLedger::note(ledger_.size(), sha256("other"));
    const auto request = ledger::make_timestamp_request(forged).value();
    ASSERT_TRUE(store_->add({
        .kind = ledger::AnchorKind::timestamp,
        .source = std::string(desk),
        .note = forged,
        .time = start_ms,
        .proof = authority_.stamp(request, start_ms / 1'000),
    }));
    ledger_.grow();
    TimestampSource stamps = source(authority_);
    stamps.work({});
    EXPECT_THAT(stamps.state().contradicts, HasSubstr("stamped another root for"));
    EXPECT_FALSE(std::filesystem::is_empty(folder_ / "evidence"));
}

TEST(TimestampSourceName, ContainsNoSecret) {
    EXPECT_EQ(timestamp_source_name("https://stamps.example/tsr/"), "stamps.example/tsr");
    EXPECT_EQ(timestamp_source_name("http://stamps.example:81"), "stamps.example:81");
    EXPECT_EQ(
        timestamp_source_name("https://me:pw@stamps.example/a@b?key=7"), "stamps.example/a@b"
    );
}

}  // namespace
}  // namespace tanji::node
