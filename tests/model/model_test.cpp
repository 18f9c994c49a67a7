#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/match.h"
#include "tests/model/target.h"

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ranges>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <gtest/gtest.h>

// Random commands against a model that was written from the docs alone. Every result, balance
// and lot must match. TANJI_MODEL_SEED plays one seed again, TANJI_MODEL_RULES under other rules,
// TANJI_MODEL_CROWD with so many people behind a public sum, and TANJI_MODEL_UPGRADE=4 to 7 with
// the steps from these rules to those. TANJI_MODEL_COMMANDS continues until that many commands were
// played (tests/model/run).
namespace tanji::model {
namespace {

constexpr std::uint64_t commands_of_a_seed = 1'500;
constexpr std::uint64_t commands_of_a_canary = 700;

std::uint64_t from_environment(const char* name, std::uint64_t otherwise) {
    const char* given = std::getenv(name);
    return given != nullptr ? std::strtoull(given, nullptr, 10) : otherwise;
}

// The shortest scenario that still shows the difference.
std::string scenario_with(std::uint64_t seed, const Difference& found) {
    const std::vector<Act> acts =
        shrunk(acts_of_seed(seed, commands_of_a_seed, Mistake::nothing), found, Mistake::nothing);
    const Report again = play_apart(acts);
    return scenario_of(acts, Mistake::nothing) +
           (again.difference ? again.difference->text : "not again");
}

void add(Report& all, const Report& one) {
    all.commands += one.commands;
    all.blocks += one.blocks;
    for (const auto& [what, count] : one.outcomes) {
        all.outcomes[what] += count;
    }
}

// Plays seeds from `seed` on until `commands` commands were played.
Report play_seeds(std::uint64_t seed, std::uint64_t commands) {
    Report all;
    for (; all.commands < commands && !::testing::Test::HasFailure(); ++seed) {
        const Report one = play_seed(seed, commands_of_a_seed);
        add(all, one);
        if (one.difference) {
            // Printed before the search for a short scenario, which may end this process.
            ADD_FAILURE() << "TANJI_MODEL_SEED=" << seed << "\n"
                          << one.difference->kind << "\n"
                          << one.difference->text;
            ADD_FAILURE() << scenario_with(seed, *one.difference);
        }
    }
    return all;
}

class Seeds : public ::testing::TestWithParam<std::uint64_t> {};

TEST_P(Seeds, ModelAndLedgerAgreeAboutEverything) {
    Target();  // creates the city once, before child processes are started
    play_seeds(1'000 * GetParam(), 3'000);
}
INSTANTIATE_TEST_SUITE_P(Part, Seeds, ::testing::Range<std::uint64_t>(1, 3));

TEST(Rules2, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(2);
    Target();
    play_seeds(1'000, 4'500);
}

TEST(Rules3, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(3);
    Target();
    play_seeds(7'000, 4'500);
}

TEST(AnonymitySets, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(3, 3);
    Target();
    play_seeds(8'000, 4'500);
}

// Plays at least `commands` commands, and more seeds until the generator has reached these cases
// (Model::reach) and refusals.
void play_until_reached(
    std::uint64_t seed,
    std::uint64_t commands,
    std::string_view cases,
    std::set<std::string> missing = {}
) {
    for (const auto word : std::views::split(cases, ' ')) {
        missing.insert("case " + std::string(word.begin(), word.end()));
    }
    const std::uint64_t seeds = commands / commands_of_a_seed;
    for (std::uint64_t i = 0; i < seeds || (!missing.empty() && i < seeds + 20); ++i) {
        const Report report = play_seeds(seed + i, 1);
        for (const auto& [what, count] : report.outcomes) {
            missing.erase(what);
        }
    }
    EXPECT_EQ(missing, std::set<std::string>());
}

TEST(Figures, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(4, 3);
    Target();
    play_until_reached(
        9'008,
        7'500,
        "figure_crowd figure_tonnes figure_tonnes_negative figure_venues figure_venues_negative "
        "figure_whole too_few_for_figure one_has_most removed_have_most crowd_of_several_changes "
        "issued_again erased_leaves_cell debt_hidden debt_shown debt_refuses debt_paid "
        "replaced_account replaced_again replaced_loss replaced_by_loss replaced_by_nothing "
        "replaced_under_cap replaced_in_other_class rest_carried negative_rest_carried "
        "late_correction overlapping_corrections correction_excluded correction_of_erased "
        "correction_of_revoked correction_rejected correction_lapses correction_awards_points "
        "correction_takes_points correction_keeps_points correction_meets_point_cap "
        "correction_of_spent_points gain_after_kept_points attested_by_sample attested_by_all "
        "attested_by_program program_meets_drawn service_key_signs service_key_attests "
        "service_key_refused unvouched_key_limited vouched_key_spends units_after_partial_refund "
        "code_with_letters outside_credit unbacked_offset",
        {"activity.attest review_required",
         "activity.attest revocation_too_late",
         "activity.submit revocation_too_late",
         "activity.submit obligation_overdue",
         "inventory.green code_claimed",
         "member.rename ok"}
    );
}

TEST(FiguresAtOnce, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(4);
    Target();
    play_until_reached(10'000, 3'000, "figure_crowd_negative figure_whole replaced");
}

TEST(UpgradeFromRules3, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(3, 3, 4);
    Target();
    play_until_reached(11'000, 3'000, "waiting_correction_booked issued_older replaced_older");
}

TEST(UpgradeFromRules2, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(2, 3, 4);
    Target();
    play_until_reached(12'000, 1'500, "issued_older replaced_older");
}

TEST(Shortfalls, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(5, 3);
    Target();
    play_until_reached(
        13'000,
        7'500,
        "shortfall lapsed_covers lapsed_covers_part award_settles grant_settles maturity_settles "
        "release_settles refund_settles expired_return_settles expiring_pending_settles "
        "first_of_two_sponsors_settles award_bypasses_cap correction_leaves_shortfall "
        "closes_with_shortfall erased_with_shortfall erased_with_lapsed "
        "granted grant_beside_named_sponsor grant_above_cap grant_of_a_gram grant_to_closing "
        "grant_uses_whole_budget grant_over_day grant_over_month grant_waited "
        "revocation_refills_nothing grant_revoked_under_keep one_of_two_grants_revoked "
        "grant_not_corrected grant_corrects_nothing grant_programme_not_applicable "
        "grant_needs_its_provider grant_draw_not_proven grant_review_required budgets_kept "
        "rate_changes earns_by_dated_version earns_by_earlier_version coming_start_inherited "
        "coming_version_overtaken verifier_sponsors_only_the_batch "
        "verifier_sponsors_only_the_newest sponsor_of_earlier_version_stays proposal_of_version_2 "
        "venue_sale_ok venue_sale_signatures_insufficient venue_sale_settler_not_independent",
        {"methodology.publish methodology_invalid",
         "programme.publish programme_not_applicable",
         "programme.publish time_invalid"}
    );
}

// More lots expire at once than a block sweeps, and the same block revokes all their batches.
TEST(LateSweep, LeavesNoShortfall) {
    const Under rules(5);
    constexpr int people = 68;
    constexpr int days = 15;
    std::vector<Act> acts;
    const auto add = [&](int day, std::string name, std::vector<std::string> signers, Body body) {
        const TimeMs at = city_founded + day * day_ms;
        acts.push_back(
            {.block = static_cast<std::uint64_t>(day) + 1,
             .at = at,
             .name = std::move(name),
             .not_after = at,
             .signers = std::move(signers),
             .body = std::move(body)}
        );
    };
    std::vector<std::string> governors;
    for (const CityMember& member : city_members()) {
        governors.push_back(member.name);
    }
    ProgrammeTerms terms;
    terms.slug = "city";
    terms.owner = "rideco";
    terms.schemes = {"ant"};
    terms.validity_days = days;
    add(0, "programme", governors, PublishProgramme{.terms = terms});
    for (int i = 0; i < people; ++i) {
        const std::string account = fmt::format("u{}", i);
        add(0, account, {"rideco"}, Open{.account = account, .keyless = true});
    }
    for (int day = 1; day <= days; ++day) {
        const std::int64_t end = (city_founded + day * day_ms) / 1'000;
        Submit batch = {
            .provider = "rideco",
            .method = "coin",
            .programme = "city",
            .start = end - 1,
            .end = end,
            .events = {},
        };
        for (int i = 0; i < people; ++i) {
            batch.events.push_back(
                {.event = fmt::format("e{}/{}", day, i), .account = fmt::format("u{}", i), .much = 1
                }
            );
        }
        const std::string name = fmt::format("B{}", day);
        add(day, name, {"rideco"}, batch);
        add(day, "accept " + name, {"verico"}, Attest{.batch = name, .verdict = "accept"});
    }
    for (int day = 1; day <= days; ++day) {
        const std::string name = fmt::format("B{}", day);
        add(2 * days + 2, "revoke " + name, {"rideco"}, Revoke{.batch = name, .records = {}});
    }
    Report report = play(acts);
    EXPECT_FALSE(report.difference) << report.difference.value_or(Difference()).text;
    EXPECT_EQ(report.outcomes["case revocation_before_sweep"], people * days - 1'000U);
    EXPECT_EQ(report.outcomes["case lapsed_covers"], 1U * people * days);
    EXPECT_EQ(report.outcomes["case shortfall"], 0U);
}

TEST(UpgradeFromRules4, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(4, 1, 5);
    Target();
    play_until_reached(
        14'000,
        3'000,
        "unbacked_under_rules_5 waited_for_rules_5 shortfall granted",
        {"programme.publish command_malformed"}
    );
}

TEST(UpgradeFromRules3To5, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(3, 3, 5);
    Target();
    play_until_reached(15'000, 1'500, "shortfall");
}

TEST(Rules6, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(6, 3);
    Target();
    play_until_reached(
        16'000,
        3'000,
        "other_sponsor_spared lapsed_before_other_sponsors other_sponsor_pays shortfall "
        "suspension_lifted suspended_after_account.freeze suspended_after_account.recover "
        "suspended_after_account.settle suspended_after_account.thaw",
        {"account.freeze time_invalid", "redemption.reserve account_frozen"}
    );
}

TEST(UpgradeFromRules4To6, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(4, 1, 6);
    Target();
    play_until_reached(
        17'000,
        1'500,
        "other_sponsor_spared lapsed_before_other_sponsors suspension_lifted",
        {"account.freeze command_malformed"}
    );
}

TEST(Rules7, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(7, 3);
    Target();
    play_until_reached(
        18'000,
        3'000,
        "endless_freeze_thawed cancelled_recovery_leaves_freeze dispute_freezes "
        "freeze_meets_closure ruling_keeps_some_old_keys ruling_ends_hold hold_ends_with_change "
        "objection_meets_accept objection_meets_accept_except objection_meets_reject "
        "objection_answered objection_withdrawn program_claims_too_much attested_by_program "
        "removed_shop_refunds removed_shop_cannot_sell first_key_ends_freeze "
        "second_recovery_disputes freeze_meets_recovery revocation_cancels_recovery",
        {"account.thaw change_open", "account.settle key_not_found"}
    );
}

TEST(UpgradeFromRules6, ModelAndLedgerAgreeAboutEverything) {
    const Under rules(6, 1, 7);
    Target();
    play_until_reached(
        19'000,
        1'500,
        "freeze_loses_its_end dispute_loses_its_end",
        {"account.settle command_malformed"}
    );
}

TEST(ChosenSeed, ModelAndLedgerAgreeAboutEverything) {
    const Under chosen(
        from_environment("TANJI_MODEL_RULES", 2),
        from_environment("TANJI_MODEL_CROWD", 1),
        from_environment("TANJI_MODEL_UPGRADE", 0)
    );
    Target();
    // With this seed, a till refunds in a programme whose days are not those of the city.
    const std::uint64_t seed = from_environment("TANJI_MODEL_SEED", 4'185'725'791);
    const std::uint64_t commands = from_environment("TANJI_MODEL_COMMANDS", 2'000);
    std::printf("TANJI_MODEL_SEED=%llu\n", static_cast<unsigned long long>(seed));
    const auto begin = std::chrono::steady_clock::now();
    const Report all = play_seeds(seed, commands);
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - begin;
    if (std::getenv("TANJI_MODEL_COMMANDS") != nullptr) {
        for (const auto& [what, count] : all.outcomes) {
            std::printf("outcome %s %llu\n", what.c_str(), static_cast<unsigned long long>(count));
        }
        std::printf(
            "played %llu commands in %llu blocks, %.0f s\n",
            static_cast<unsigned long long>(all.commands),
            static_cast<unsigned long long>(all.blocks),
            took.count()
        );
    }
}

// Tests the comparison itself. If one rule of the model is wrong on purpose, it must find the
// difference and show a short scenario.
struct Canary {
    Mistake mistake;
    std::uint64_t seed;  // finds the difference soon and shortens it quickly
    const char* name;
    std::uint64_t rules = 2;  // what a seed plays depends on them
};

// Scenarios cannot be very short, because the fifth version of a programme needs the four before
// it.
constexpr std::size_t short_story = 40;

class Canaries : public ::testing::TestWithParam<Canary> {};

TEST_P(Canaries, AWrongRuleIsFoundAndShownInAShortScenario) {
    const Under rules(GetParam().rules);
    Target();
    const Mistake mistake = GetParam().mistake;
    const std::uint64_t first = from_environment("TANJI_MODEL_SEED", GetParam().seed);
    for (std::uint64_t seed = first; seed < first + 40; ++seed) {
        const Report report = play_seed(seed, commands_of_a_canary, mistake);
        if (report.difference) {
            const std::vector<Act> acts = shrunk(
                acts_of_seed(seed, commands_of_a_canary, mistake), *report.difference, mistake
            );
            EXPECT_TRUE(play(acts, mistake).difference);
            EXPECT_FALSE(play(acts).difference) << scenario_of(acts, Mistake::nothing);
            EXPECT_LE(acts.size(), short_story) << scenario_of(acts, mistake);
            return;
        }
    }
    FAIL() << "nobody noticed";
}

INSTANTIATE_TEST_SUITE_P(
    Rule,
    Canaries,
    ::testing::Values(
        Canary{Mistake::expiry_late, 50, "ExpiryLate"},
        Canary{Mistake::award_rounded_up, 1, "AwardRoundedUp"},
        Canary{Mistake::refund_forward, 54, "RefundForward"},
        Canary{Mistake::cooldown_forgotten, 60, "CooldownForgotten"},
        Canary{Mistake::unbacked_forgotten, 1, "UnbackedForgotten"},
        Canary{Mistake::clearing_not_pinned, 49, "ClearingNotPinned"},
        Canary{Mistake::month_is_a_day, 30, "MonthIsADay"},
        Canary{Mistake::removal_at_once, 1, "RemovalAtOnce"},
        Canary{Mistake::suspended_signs, 1, "SuspendedSigns"},
        Canary{Mistake::any_secret, 6, "AnySecret"},
        Canary{Mistake::refund_backdated, 1, "RefundBackdated"},
        Canary{Mistake::lapsed_forgotten, 1, "LapsedForgotten", 5}
    ),
    [](const auto& each) { return std::string(each.param.name); }
);

}  // namespace
}  // namespace tanji::model
