#include "ledger/verify/audit/replay.h"
#include "ledger/verify/audit/savings.h"
#include "tests/ledger/recomputed_records.h"
#include "tests/ledger/script.h"

#include <functional>

#include <gmock/gmock.h>

// Both audits accept honest ledgers of rules 5, and refuse forged grants, verdicts and sales.
namespace tanji::ledger::test {
namespace {

// The ledger begins with rules 4 and k = 1. szmetro grants with the methodology `invoice`, of which
// one piece is 5,000,000 points; its budgets are 10 pieces a day and 15 a month.
class AuditOfRules5 : public testing::Test {
public:
    AuditOfRules5() {
        for (const char* line : {
                 "scheme sz-ph issues credits registrar registry",
                 "member mall merchant registrar:sz-ph",
                 "member registry registrar:sz-ph",
                 "member szmetro provider:giant,invoice,walk/operator operator programme:sz-points",
                 "member verico verifier:giant,invoice,walk",
                 "member other verifier:giant",
             }) {
            script.line(line);
        }
        script.world().thorough = false;
        script.given("governors publish factors");
        script.given("governors publish giant");
        script.given("governors publish programme sz-points");
        script.given("szmetro open u1..u3");
        script.given("szmetro open firm venue");
        script.given("mall offer mall.tea 100 sz-points");
        script.line("at 2026-03-02 10:00");
        issue("old", "O u1 100 g");
        script.given(R"(governors as rules.activate {"rules":5,"block":null})");
        script.line("tick");
        script.given(
            R"(governors as scheme.publish/2 {"scheme":"bonus","title":{"en":"a","zh":"b"},)"
            R"("authority":"test","issues":"grants","accepts":["verified"],"reserve_ppm":0,)"
            R"("correction_days":365,"obligation_days":90,"registrar":null,"recovery_days":10})"
        );
        script.given("governors publish invoice scheme=bonus");
        script.given(fmt::format(
            R"(mall as proposal.open {{"action":{{"type":"programme.publish","v":2,"body":{}}},)"
            R"("expires_at":$ms(7)}} as P signed by mall+registry+szmetro+verico+other)",
            programme(2, "provider", "null")
        ));
    }

    static std::string programme(int version, std::string_view sponsor, std::string_view from) {
        return fmt::format(
            R"({{"slug":"sz-points","version":{},"owner":"szmetro","title":{{"en":"a","zh":"b"}},)"
            R"("utc_offset_minutes":480,"schemes":["bonus","sz-ph"],"earners":"any","sponsor":"{}",)"
            R"("rate":{{"points":"1","grams":"1"}},"delay_days":0,"validity_days":365,)"
            R"("expiry":"day","cap_day":null,"cap_month":null,"merchants":"any",)"
            R"("on_revoke":"take_back","refund_grace_days":0,)"
            R"("clearing":{{"currency":"CNY","micro_per_point":"1"}},"earns_from":{},)"
            R"("budgets":[{{"member":"szmetro","day":"50000000","month":"75000000"}}]}})",
            version,
            sponsor,
            from
        );
    }
    void row(const std::string& name, const std::string& text) {
        at[name] = script.given(text).leaf;
    }
    void issue(const std::string& name, std::string_view records, std::string_view by = "verico") {
        script.given(
            fmt::format("szmetro submit {} giant {} days programme=sz-points", name, records)
        );
        row(name, fmt::format("{} attest {} accept", by, name));
    }
    void submit_grants(const std::string& name, std::string_view records) {
        row(name + " submitted",
            fmt::format(
                "szmetro submit {} invoice {} days scheme=bonus programme=sz-points", name, records
            ));
    }
    void grant(const std::string& name, std::string_view records) {
        submit_grants(name, records);
        row(name, fmt::format("szmetro attest {} accept", name));
    }

    using Log = std::vector<Leaf>;
    // What the public audit says of the forged log, and then the one of the records.
    std::string verdict(const std::function<void(Log&)>& forge = [](Log&) {}) {
        const auto view = script.world().view();
        Log log = leaves_of(*view);
        forge(log);
        Replay replay(view->genesis());
        for (const Leaf& leaf : log) {
            if (const auto fed = replay.feed(leaf); !fed) {
                return "public: " + fed.error().detail;
            }
        }
        ViewedBatches batches(*view);
        const auto audited = audit_records(log, batches, unreadable, &recomputed);
        return audited ? "ok" : "token: " + audited.error().detail;
    }
    std::string verdict_if(const std::string& name, const std::function<void(Leaf&)>& forge) {
        return verdict([&](Log& log) { forge(log.at(at.at(name))); });
    }
    // Replaces a text in every command.
    std::string verdict_with(std::string_view was, std::string_view is) {
        return verdict([&](Log& log) {
            for (Leaf& leaf : log) {
                if (const std::size_t place = leaf.payload.find(was); place != std::string::npos) {
                    leaf.payload.replace(place, was.size(), is);
                }
            }
        });
    }
    std::string verdict_signed(const std::string& name, const std::vector<std::string>& members) {
        return verdict_if(name, [&](Leaf& leaf) {
            leaf.signers.clear();
            for (const std::string& member : members) {
                leaf.signers.push_back(key_named(member).id().hex());
            }
        });
    }

    Script script{4};
    std::map<std::string, LeafIndex> at;
    std::set<CommandId> unreadable;
    std::uint64_t recomputed = 0;
};

using testing::HasSubstr;
using testing::StartsWith;

TEST_F(AuditOfRules5, AcceptsShortfallsAndRevokedGrants) {
    issue("ride", "A u2 100 g");
    script.given("u2 reserve 1 mall.tea as T");
    script.given("mall confirm T");
    script.given("szmetro revoke ride other");
    script.given("mall refund T 100 return");
    grant("G", "G1 u1 1 piece, G2 u2 2 piece, G3 u2 1 piece");
    script.given("szmetro revoke G other records=1 free");
    submit_grants("resent", "G1 u1 1 piece, G2 u2 1 piece, G4 u3 1 piece");
    script.given("szmetro attest resent accept_except 2");
    submit_grants("no", "G5 u1 1 piece");
    script.given("szmetro attest no reject");
    script.given("szmetro revoke G other");
    script.given("szmetro revoke old other");
    EXPECT_EQ(verdict(), "ok");
    EXPECT_EQ(recomputed, 9U);
}

TEST_F(AuditOfRules5, GrantsChangeNoSignedSum) {
    const auto sums = [&] {
        auto view = script.world().view();
        Savings savings(view->genesis(), earlier_in([view] { return view; }));
        std::ranges::for_each(leaves_of(*view), [&](const Leaf& leaf) { savings.add(leaf); });
        return savings.texts(1, 0).sums + savings.texts_2(1, 0).sums;
    };
    const std::string before = sums();
    EXPECT_THAT(before, HasSubstr(R"("grams":"100")"));
    grant("G", "G1 u1 1 piece, G2 u2 2 piece");
    script.given("szmetro revoke G other records=1");
    EXPECT_EQ(sums(), before);
}

TEST_F(AuditOfRules5, RefusesGrantsWithGramsOrOtherSigners) {
    grant("G", "G1 u1 1 piece, G2 u2 2 piece");
    row("revoked", "szmetro revoke G other");
    const Effects ride = leaves_of(*script.world().view()).at(at.at("old")).effects;
    const std::vector<std::function<void(Leaf&)>> forgeries = {
        [&](Leaf& leaf) { leaf.effects.figures = ride.figures; },
        [&](Leaf& leaf) { leaf.effects.allocations = ride.allocations; },
        [](Leaf& leaf) { leaf.effects.credits = {{"c", "issued", "held", 1}}; },
        [](Leaf& leaf) { leaf.effects.batch->issue.emplace(); },
        [](Leaf& leaf) { leaf.effects.obligation.emplace(); },
    };
    for (const char* name : {"G", "revoked"}) {
        for (const auto& forge : forgeries) {
            EXPECT_THAT(verdict_if(name, forge), StartsWith("public: it shows grams")) << name;
        }
    }
    const auto broken = StartsWith("public: it breaks a rule of grants");
    EXPECT_THAT(verdict_signed("G", {"verico"}), broken);
    EXPECT_THAT(verdict_with(R"({"member":"szmetro","day")", R"({"member":"mall","day")"), broken);
    EXPECT_EQ(
        verdict_with(R"(["bonus","sz-ph"])", R"(["sz-ph"])"),
        "public: sz-points takes no grants of bonus"
    );
    const auto as_sample = [](Leaf& leaf) {
        const std::string all = R"("method":"all")";
        leaf.payload.replace(leaf.payload.find(all), all.size(), R"("method":"sample")");
    };
    EXPECT_THAT(verdict_if("G", as_sample), broken);
}

TEST_F(AuditOfRules5, FindsOnePointOverABudgetAlsoAfterARevocation) {
    grant("first", "G1 u1 4 piece, G2 u2 2 piece");
    script.given("szmetro revoke first other");
    grant("second", "G3 u3 4 piece");
    script.line("later 1 days");
    grant("third", "G4 u3 5 piece");
    script.line("at 2026-04-01 10:00");
    grant("april", "G5 u3 10 piece");
    EXPECT_EQ(verdict(), "ok");
    EXPECT_THAT(
        verdict_with(R"("50000000")", R"("49999999")"),
        StartsWith("token: szmetro grants 50000000 points that day and 50000000 that month")
    );
    EXPECT_THAT(
        verdict_with("75000000", "74999999"),
        StartsWith("token: szmetro grants 25000000 points that day and 75000000 that month")
    );
    EXPECT_THAT(
        verdict_if("second", [](Leaf& leaf) { ++leaf.effects.lines->count; }),
        StartsWith("token: it grants points to 2 accounts, but its records are of 1")
    );
}

TEST_F(AuditOfRules5, ClosingAndErasedAccountsRaiseNoFalseAlarm) {
    submit_grants("G", "G1 u1 1 piece, G2 u2 30 piece, G3 u3 9 piece");
    script.given(
        R"*(u2 as account.close {"account":"$account(u2)","forfeit":true,"instruction":null})*"
    );
    script.given("szmetro attest G accept");
    EXPECT_EQ(verdict(), "ok");
    script.given(R"*(u3 as account.erase {"account":"$account(u3)","instruction":null})*");
    script.line("drain");
    EXPECT_EQ(verdict(), "ok");
}

TEST_F(AuditOfRules5, TheVerifierIsIndependentOfTheSponsorOfTheRecordsDay) {
    script.given("governors as programme.publish/2 " + programme(3, "other", R"("2026-03-04")"));
    script.given("governors as programme.publish/2 " + programme(4, "verico", R"("2026-03-06")"));
    script.line("at 2026-03-07 10:00");
    issue("before", "A u1 100 g 2026-03-03", "other");
    issue("during", "B u1 100 g 2026-03-04", "verico");
    issue("after", "C u1 100 g 2026-03-06", "other");
    issue("moved", "B u1 90 g 2026-03-06 replaces during", "verico");
    EXPECT_EQ(verdict(), "ok");
    const auto dependent = StartsWith("public: no independent verifier");
    EXPECT_THAT(verdict_signed("during", {"other"}), dependent);
    EXPECT_THAT(verdict_signed("after", {"verico"}), dependent);
    EXPECT_THAT(verdict_signed("moved", {"other"}), dependent);
}

TEST_F(AuditOfRules5, AVenuesSaleNeedsItsBuyerAndAnotherRegistrar) {
    issue("saved", "F firm 1000 g");
    row("sale", "firm assign 400 giant to mall signed by firm+mall+registry");
    EXPECT_EQ(verdict(), "ok");
    EXPECT_EQ(verdict_signed("sale", {"registry"}), "public: its buyer mall did not sign it");
    EXPECT_EQ(
        verdict_signed("sale", {"mall"}), "public: no independent registrar of sz-ph signed it"
    );
    EXPECT_THAT(
        verdict_with(R"("purpose":"assign")", R"("purpose":"donate")"),
        StartsWith("public: only a venue's sale")
    );
}

TEST_F(AuditOfRules5, RecomputesBatchesThatShareACapWithAnUnreadOne) {
    script.given("governors publish giant version=2 capped");
    script.given("governors publish walk");
    script.given("szmetro submit W1 walk A u1 1000 m 08:00-08:10 days");
    script.given("szmetro submit W2 walk A u1 1000 m 09:00-09:10 days");
    script.given("szmetro submit R giant R1 u1 400 g, R2 u1 400 g days methodology=giant@2");
    unreadable = {id_named("old"), id_named("W1")};
    EXPECT_EQ(verdict(), "ok");
    EXPECT_EQ(recomputed, 3U);
}

}  // namespace
}  // namespace tanji::ledger::test
