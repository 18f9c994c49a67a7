#include "ledger/anchor/timestamp.h"

#include "ledger/base/crypto.h"
#include "tests/anchor/stamp_authority.h"
#include "tests/proof/sample_log.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::ledger {
namespace {

using testing::HasSubstr;
using tests::AuthoritySettings;
using tests::StampAuthority;

constexpr TimeS stamped_at = 1'800'000'000;
constexpr TimeMs stamped_at_ms = stamped_at * ms_per_s + 250;

std::string first_error(const Result<ProvenTimestamp>& result) {
    return result ? "no fault" : result.error().detail;
}

Bytes stamp_of(const StampAuthority& authority, ByteView stamped, TimeS time = stamped_at) {
    return authority.stamp(make_timestamp_request(stamped).value(), time);
}

Anchor anchor_of(const StampAuthority& authority) {
    Anchor anchor{
        .kind = AnchorKind::timestamp,
        .source = "stamps.example",
        .note = sample::Log().note(),
        .time = stamped_at_ms,
        .proof = {},
    };
    anchor.proof = stamp_of(authority, anchor.note);
    return anchor;
}

TEST(Timestamp, ProvesWhenANoteExisted) {
    const StampAuthority authority;
    const Anchor anchor = anchor_of(authority);
    const auto proven = prove_timestamp(anchor, authority.root_pem());
    ASSERT_TRUE(proven) << proven.error().detail;
    EXPECT_EQ(proven->time, stamped_at_ms);
    EXPECT_EQ(proven->authority, "CN = Stamps & Söhne");
    EXPECT_EQ(proven->certificate_ends, 1'900'000'000'000);
}

TEST(Timestamp, StaysValidAfterTheCertificateHasEnded) {
    const StampAuthority authority({.from = 1'000'000'000, .until = 1'100'000'000});
    const Bytes stamp = stamp_of(authority, "note", 1'050'000'000);
    const auto proven = check_timestamp("note", stamp, authority.root_pem());
    ASSERT_TRUE(proven) << proven.error().detail;
    EXPECT_EQ(proven->time / ms_per_s, 1'050'000'000);
}

TEST(Timestamp, MustBeMadeWhileTheCertificateWasValid) {
    const StampAuthority authority({.from = 1'000'000'000, .until = 1'100'000'000});
    const auto late = stamp_of(authority, "note", 1'100'000'001);
    EXPECT_EQ(
        first_error(check_timestamp("note", late, authority.root_pem())),
        "the certificate of the time stamp authority is not trusted: certificate has expired"
    );
}

TEST(Timestamp, NeedsATrustedCertificateForTimeStamps) {
    const StampAuthority trusted;
    const StampAuthority stranger;
    EXPECT_THAT(
        first_error(check_timestamp("note", stamp_of(stranger, "note"), trusted.root_pem())),
        HasSubstr("authority is not trusted: ")
    );
    for (const char* purpose : {"serverAuth", "timeStamping", "critical,timeStamping,serverAuth"}) {
        const StampAuthority server({.purpose = purpose});
        EXPECT_THAT(
            first_error(check_timestamp("note", stamp_of(server, "note"), server.root_pem())),
            HasSubstr("certificate purpose")
        ) << purpose;
    }
    EXPECT_EQ(
        first_error(check_timestamp("note", stamp_of(trusted, "note"), "no certificate")),
        "there is no certificate among the trusted roots"
    );
}

TEST(Timestamp, ReplyHasToMatchItsRequest) {
    const StampAuthority authority;
    const std::string& roots = authority.root_pem();
    const Bytes request = make_timestamp_request("note").value();
    const Bytes again = make_timestamp_request("note").value();
    const Bytes reply = authority.stamp(request, stamped_at);
    EXPECT_NE(request, again);
    EXPECT_EQ(first_error(check_timestamp_reply(request, reply, roots)), "no fault");
    EXPECT_EQ(
        first_error(check_timestamp_reply(again, reply, roots)),
        "the time stamp answers another request"
    );
    EXPECT_EQ(
        first_error(check_timestamp_reply(make_timestamp_request("other").value(), reply, roots)),
        "the time stamp is for other bytes"
    );
    EXPECT_EQ(
        first_error(
            check_timestamp_reply(make_timestamp_request("note", "1.2.5").value(), reply, roots)
        ),
        "the time stamp follows another policy than requested"
    );
    EXPECT_FALSE(make_timestamp_request("note", "strict"));
}

TEST(Timestamp, RefusalContainsTheWordsOfTheAuthority) {
    const StampAuthority authority;
    const Bytes request = make_timestamp_request("note", "1.2.5").value();
    EXPECT_EQ(
        first_error(check_timestamp_reply(
            request, authority.stamp(request, stamped_at), authority.root_pem()
        )),
        "the authority refused the request: Requested policy is not supported."
    );
}

TEST(Timestamp, LimitsTheSizeOfAReply) {
    const StampAuthority authority;
    EXPECT_THAT(
        first_error(
            check_timestamp("note", Bytes(timestamp_bytes_max + 1, '0'), authority.root_pem())
        ),
        HasSubstr("at most 32768 are read")
    );
}

// Every bit of every byte, in the stamp and in its renewal.
TEST(Timestamp, NoFlippedByteChangesWhatIsProven) {
    const StampAuthority authority;
    Anchor anchor = anchor_of(authority);
    TimestampRenewal renewal{
        .list = renewal_list({{Bytes("other"), anchor.proof}}), .response = {}
    };
    renewal.response = stamp_of(authority, renewal.list);
    anchor.proof = to_bytes({.response = anchor.proof, .renewals = {renewal}});
    const auto proven = prove_timestamp(anchor, authority.root_pem());
    ASSERT_TRUE(proven) << proven.error().detail;
    std::size_t refused = 0;
    for (std::size_t at = 0; at < anchor.proof.size(); ++at) {
        Anchor changed = anchor;
        changed.proof[at] = static_cast<char>(changed.proof[at] ^ (1 << (at % 8)));
        const auto result = prove_timestamp(changed, authority.root_pem());
        refused += result ? 0U : 1U;
        EXPECT_TRUE(!result || *result == *proven) << at;
    }
    EXPECT_GT(refused, anchor.proof.size() * 9 / 10);
    for (std::size_t at = 0; at < anchor.note.size(); ++at) {
        Anchor changed = anchor;
        changed.note[at] = static_cast<char>(changed.note[at] ^ 1);
        EXPECT_FALSE(prove_timestamp(changed, authority.root_pem())) << at;
    }
    ++anchor.time;
    EXPECT_FALSE(prove_timestamp(anchor, authority.root_pem()));
}

TEST(TimestampRenewal, KeepsAStampProvableBeyondItsCertificate) {
    const StampAuthority first({.from = 1'700'000'000, .until = 1'810'000'000});
    const StampAuthority second({.from = 1'800'000'000, .until = 1'950'000'000});
    const std::string roots = first.root_pem() + second.root_pem();
    const Anchor anchor = anchor_of(first);

    const auto renewed_at = [&](TimeS time) {
        TimestampProof proof{.response = anchor.proof, .renewals = {}};
        TimestampRenewal renewal{.list = renewal_list({{anchor.proof}}), .response = {}};
        renewal.response = stamp_of(second, renewal.list, time);
        proof.renewals.push_back(renewal);
        Anchor renewed = anchor;
        renewed.proof = to_bytes(proof);
        return renewed;
    };
    const auto proven = prove_timestamp(renewed_at(1'809'999'999), roots);
    ASSERT_TRUE(proven) << proven.error().detail;
    EXPECT_EQ(proven->time, stamped_at_ms);
    EXPECT_EQ(proven->authority, "CN = Stamps & Söhne");
    EXPECT_EQ(proven->certificate_ends, 1'950'000'000'000);
    EXPECT_EQ(
        first_error(prove_timestamp(renewed_at(1'810'000'001), roots)),
        "the time stamp was renewed too late"
    );
}

TEST(TimestampRenewal, MustListTheStamp) {
    const StampAuthority authority;
    Anchor anchor = anchor_of(authority);
    TimestampRenewal renewal{.list = renewal_list({{Bytes("another stamp")}}), .response = {}};
    renewal.response = stamp_of(authority, renewal.list);
    anchor.proof = to_bytes({.response = anchor.proof, .renewals = {renewal}});
    EXPECT_EQ(
        first_error(prove_timestamp(anchor, authority.root_pem())),
        "the renewal is for other time stamps"
    );
}

TEST(TimestampRenewal, ProofIsReadAsItWasWritten) {
    const Bytes response("\x30\x03xyz");
    const TimestampProof proof{
        .response = response,
        .renewals =
            {{renewal_list({{response}}), "\x30\x01r"}, {renewal_list({{"r"}}), "\x30\x01s"}},
    };
    const auto read = read_timestamp_proof(to_bytes(proof));
    ASSERT_TRUE(read) << read.error().detail;
    EXPECT_EQ(*read, proof);
    const Bytes bytes = to_bytes(proof);
    for (std::size_t length = 0; length < bytes.size(); ++length) {
        const auto cut = read_timestamp_proof(ByteView(bytes).substr(0, length));
        EXPECT_TRUE(!cut || to_bytes(*cut) == bytes.substr(0, length)) << length;
    }
}

}  // namespace
}  // namespace tanji::ledger
