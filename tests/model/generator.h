#pragma once

#include "tests/model/act.h"
#include "tests/model/model.h"

#include <random>
#include <string>
#include <vector>

namespace tanji::model {

// Generates random acts. It prefers those that bring a ledger into interesting states: at the end
// of holds, lots, days and months, with the last units and points, with wrong signers, repeated, or
// with too large amounts. The result depends only on the seed and the model.
class Generator {
public:
    Generator(std::uint64_t seed, Model& model);

    struct Block {
        TimeMs at = 0;
        std::vector<Act> acts;
        std::vector<std::string> expected;  // a code or `ok` for each act but ticks
    };
    // The next block. The model has already executed it.
    Block next();
    // In a city that upgrades, the governors take a step after so many blocks. From an upgrade to
    // rules 4, the one to rules 5 takes as many more.
    void upgrade_after(std::uint64_t blocks) { upgrade_after_ = blocks; }

private:
    static constexpr std::uint64_t crowd_until = 36;  // number of blocks
    enum class Flavour { ordinary, crowded, backlog, vast };
    using Draft = std::pair<Body, std::vector<std::string>>;  // with its signers

    std::uint64_t pick(std::uint64_t below) { return random_() % below; }
    std::int64_t between(std::int64_t min, std::int64_t max) {
        return min + static_cast<std::int64_t>(pick(static_cast<std::uint64_t>(max - min + 1)));
    }
    bool chance(std::uint64_t percent) { return pick(100) < percent; }
    template <typename List>
    const auto& any_of(const List& list) {
        auto at = list.begin();
        std::advance(at, static_cast<std::ptrdiff_t>(pick(list.size())));
        return *at;
    }
    // `exact`, one more, one less, or any smaller number. Never less than 1.
    Amount near(Amount exact);

    TimeMs next_time();
    std::vector<TimeMs> due_times() const;
    std::size_t block_size();
    Act draft();
    Draft draft_first();
    Draft draft_any();
    void finish(Act& act);
    bool repeat(Act& act);

    Draft draft_open();
    Draft draft_programme();
    void change_terms(ProgrammeTerms& terms);
    Draft draft_submit();
    void choose_period(Submit& body);
    void add_crowd(Submit& body);
    Draft draft_attest();
    Ranges choose_ranges(const BatchState& batch);
    Draft draft_revoke();
    Draft draft_transfer();
    Draft draft_assign();
    Draft draft_retire();
    Draft draft_cancel();
    Draft draft_offer();
    Draft draft_offer_change();
    OfferTerms choose_terms();
    Draft draft_reserve();
    Draft draft_confirm();
    Draft draft_release();
    Draft draft_refund();
    Draft draft_observe();
    void add_secret(Reserve& body, bool demanded);
    void add_secret(Confirm& body, const RedemptionState& redemption);
    Draft draft_counter();
    Draft draft_unpaid();
    Draft draft_voucher();
    Draft draft_closing();
    Draft draft_payment();
    void draft_backlog(Block& block);

    bool is_upgrading() const;
    Act draft_upgrade();
    Draft draft_under_rules_4();
    Draft draft_report();
    Amount choose_much(const std::string& method);
    std::vector<std::string> choose_people();
    std::string choose_corrected();
    Draft draft_replacement();
    Draft with_method(Attest body, const std::string& verifier);
    Draft draft_tonnes();
    Draft draft_service_key();
    void use_service_keys(Act& act);
    Draft draft_custody();
    Draft draft_review();
    Draft draft_rename();
    void add_letters(ClaimGreen& body);
    Draft draft_credits(const std::string& name);

    Draft draft_under_rules_5();
    Draft draft_terms();
    Draft draft_dated_batch();
    Draft draft_grant_step();
    Draft draft_grants();
    Draft draft_grant_verdict(const std::string& name);
    Draft draft_spending();
    Draft draft_overdraft();
    Draft draft_settlement();
    Draft draft_venue_sale();
    Draft draft_sponsor_step();

    Draft draft_under_rules_7();
    Draft draft_theft();
    std::string choose_victim();
    Draft draft_takeover(const std::string& account);
    Draft draft_ruling(const std::string& account);
    Draft draft_objection();
    Draft draft_shop_step();
    Draft draft_shop_sale(const std::string& shop);

    Draft draft_party();
    Draft as_decision(const Action& action);
    Draft draft_decision();
    Draft draft_vote();
    Draft draft_withdrawal();
    Draft draft_enrol();
    Draft draft_own_key();
    Draft draft_draw_key();
    std::string choose_draw(const Attest& body, const std::string& verifier);
    Action choose_action();
    Action choose_quarrel();
    LimitRole choose_limits();
    Admit choose_admission();
    Remove choose_removal();
    PublishScheme choose_scheme();
    NewKey new_key(const std::string& member, bool shop);
    NewRole new_role();
    Draft draft_account();
    Draft draft_suspension();
    Draft draft_rekey(const std::string& account);
    Draft draft_recover(const std::string& account);
    Draft draft_erasure();
    Draft draft_farewell();
    Draft draft_inventory();
    Draft draft_filing();
    Draft draft_correction(const std::string& name);
    Draft draft_green(const std::string& name);
    Draft draft_cover(const std::string& name);
    Emission choose_line();
    std::vector<std::string> inventory_hands(
        const std::string& account, const std::string& verifier, bool& instructed
    );
    // Whether the rules leave open what the ledger answers.
    bool is_open_question(const Act& act) const;

    std::string any_member();
    // A valid key of the member for this purpose. If it has none, the one that it began with.
    std::string key_with(const std::string& member, std::string_view purpose);
    // A key with which the holder of this name can sign an ordinary command.
    std::string hand_of(const std::string& holder, bool hands_out);
    // As many governors as the threshold needs, or sometimes one less.
    std::vector<std::string> deciders(const std::string& threshold);

    std::string user();
    std::string any_account();
    std::vector<std::string> holders(const std::string& account, bool& instructed);
    std::string some_class();
    std::string some_offer();
    std::string some_redemption(bool wants_hold);
    std::string wrong_hand();

    const Books& books() const { return model_.books(); }

    std::mt19937_64 random_;
    Model& model_;
    Flavour flavour_ = Flavour::ordinary;
    std::size_t accounts_ = 4;
    std::vector<std::string> slugs_;
    std::uint64_t blocks_ = 0;
    std::uint64_t number_ = 0;
    std::vector<Act> past_;
    std::vector<std::string> events_;
    std::uint64_t parties_ = 0;  // percentage of commands for members, keys and decisions
    std::uint64_t upgrade_after_ = 0;
    bool quarrel_ = false;  // governors suspend each other until one is left
};

}  // namespace tanji::model
