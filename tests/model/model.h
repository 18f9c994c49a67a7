#pragma once

#include "tests/model/books.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

// The expected result of every act and every balance after it. It is written from the docs alone,
// with maps and loops, and uses none of the ledger's code. Where possible it recounts totals
// instead of updating them.
namespace tanji::model {

// One rule is wrong on purpose, to test that the comparison finds it.
enum class Mistake {
    nothing,
    expiry_late,          // points can be used one millisecond too long
    award_rounded_up,     // instead of down
    refund_forward,       // refunds return the points that were taken first, not last
    cooldown_forgotten,   // a release ends the cooldown
    unbacked_forgotten,   // revoked points that were spent are not counted
    clearing_not_pinned,  // a refund uses today's rate
    month_is_a_day,       // a cap per month counts only one day
    removal_at_once,      // a removed key ends before the waiting time
    suspended_signs,      // a suspended member can still sign
    any_secret,           // a till can show any pickup secret
    refund_backdated,     // a refund is booked in the month of its sale
    lapsed_forgotten,     // an account owes for points that it let expire
};

// Puts in the figures that signers of a closing would state now. A command that was executed keeps
// its own.
void state_figures(Act& act, const Books& books);

class Model {
public:
    explicit Model(Mistake mistake = Mistake::nothing) : mistake_(mistake) {}

    // Starts a block at this time and sweeps what is due.
    void begin(TimeMs now);
    // Returns `ok` or an error code.
    std::string apply(const Act& act);

    const Books& books() const { return books_; }

private:
    using Signers = std::vector<std::string>;

    void sweep_holds(int& room);
    void sweep_pending(int& room);
    void sweep_lots(int& room);
    void sweep_batches(int& room);
    void sweep_proposals(int& room);

    std::string run(const Act& act);
    // Also refuses what a custodian may not do alone.
    std::string run_within_limits(const Act& act);
    bool is_in_custody(const AccountState& account, const Signers& signers) const;
    std::string vouch(const Signers& signers, const Vouch& act);
    bool registrar_signed(const Act& act, const std::string& custodian) const;
    bool exceeds_limits(const Outflow& more) const;
    std::string limit_role(const Signers& signers, const LimitRole& act);
    std::string open(const Signers& signers, const Open& act);
    std::string publish(const Signers& signers, const PublishProgramme& act);
    std::string submit(const Act& act, const Submit& body);
    std::string attest(const Signers& signers, const Attest& act);
    std::string declare(const Act& act, const Declare& body);
    std::string check_ending(const Declare& body) const;
    bool is_objected_to(const BatchState& batch) const;
    std::string add_draw_key(const Signers& signers, const AddDrawKey& act);
    std::string check_period(const Submit& body) const;
    void count_records(BatchState& batch) const;
    std::string check_method(const Signers& signers, const BatchState& batch, const Attest& act)
        const;
    std::string check_draw(const BatchState& batch, const Attest& act, const std::string& verifier)
        const;
    void remember_draws(BatchState& batch, const Attest& act, const std::string& verifier) const;
    std::string issue(const std::string& name, BatchState batch, const Ranges& except);
    // Returns the deficits that the accounts have afterwards.
    std::map<std::string, Amount> allocate(BatchState& batch, const Replacement* replacement) const;
    // The points that the account's share is worth, before offsets and caps.
    Int128 worth_of(
        const BatchState& batch, const Replacement* replacement, const std::string& account
    ) const;
    // How many of these points count as paid, by the earlier batch in which they became unbacked.
    std::map<std::string, Amount> offsets(
        const BatchState& batch, const std::string& account, Int128 points
    ) const;
    Amount book_offsets(
        const BatchState& batch, Replacement* replacement, const std::string& account
    );
    // The points that each account gets now. Nothing if they overflow.
    std::optional<std::map<std::string, Amount>> earnings(
        const BatchState& batch, const Replacement* replacement
    ) const;

    std::string check_corrected(const Submit& body) const;
    // Finds the old record of each new one. False if one has none.
    bool match_records(BatchState& batch) const;
    void hand_back_draws(const BatchState& batch);
    Replacement plan_replacement(BatchState& batch) const;
    // The points that the account's gain in grams is worth, before caps.
    Int128 points_of_gain(const Replacement& replacement, const std::string& account, Amount grams)
        const;
    void replace(BatchState& batch, Replacement replacement);
    void carry_points(BatchState& batch, Replacement& replacement);
    void count_correction(const BatchState& batch, const Replacement& replacement);

    void show(const CellName& cell, Amount grams, const std::string& basis);
    void show_crowd(const CellName& cell);
    void show_tonnes(const std::string& credit_class);
    void add_to_gap(const CellName& cell, Amount grams, bool more_follows);
    // `fell`: the grams that a correction took from the `old` batch.
    void report_issue(BatchState& batch, BatchState* old = nullptr, Amount fell = 0);
    void report_revocation(BatchState& batch, Amount fell);
    void change_debt(const std::string& member, const std::string& scheme, Amount by);
    void note_months();
    std::string activate(const Signers& signers, const ActivateRules& act);
    void begin_next_rules();
    void sweep_backlog(int& room);
    // Counts a case that the generator has to reach.
    void reach(const std::string& what, bool is_reached = true);

    std::string revoke(const Signers& signers, const Revoke& act);
    std::string grams(const Signers& signers, const Grams& act);
    std::string move_grams(const Grams& act);
    std::string publish_offer(const Signers& signers, const PublishOffer& act);
    std::string revise(const Signers& signers, const ReviseOffer& act);
    std::string restock(const Signers& signers, const Restock& act);
    std::string close(const Signers& signers, const CloseOffer& act);
    std::string reserve(const Act& act, const Reserve& body);
    std::string confirm(const Signers& signers, const Confirm& act);
    std::string release(const Signers& signers, const Release& act);
    std::string refund(const Signers& signers, const Refund& act);
    std::string observe(const Observe& act);

    std::string file_inventory(const Act& act, const FileInventory& body);
    std::string claim_green(const Signers& signers, const ClaimGreen& act);
    std::string check_inventory_signers(
        const Signers& signers, const FileInventory& filed, bool instructed
    ) const;
    std::string check_cover(const Grams& act) const;

    std::string counter(const Act& act, const ReportUnpaid& body);
    std::string counter(const Act& act, const UseVoucher& body);
    std::string counter(const Act& act, const AskVoucher& body);
    std::string counter(const Act& act, const SendVoucher& body);
    std::string counter(const Act& act, const CloseMonth& body);
    std::string counter(const Act& act, const ConfirmPayment& body);

    std::string admit(const Signers& signers, const Admit& act);
    std::string suspend(const Signers& signers, const Suspend& act);
    std::string restore(const Signers& signers, const Restore& act);
    std::string remove(const Signers& signers, const Remove& act);
    std::string rename(const Signers& signers, const Rename& act);
    std::string check_duties(const Remove& act) const;
    std::string grant(const Signers& signers, const GrantRole& act);
    std::string end_role(const Signers& signers, const EndRole& act);
    std::string enrol(const Signers& signers, const EnrolShop& act);
    std::string add_key(const Signers& signers, const AddKey& act);
    std::string revoke_key(const Signers& signers, const RevokeKey& act);
    std::string check_new_keys(
        const std::string& member, const std::vector<NewKey>& keys, bool shop
    ) const;
    void put_member(
        const std::string& member,
        const std::vector<NewKey>& keys,
        const std::vector<NewRole>& roles
    );

    std::string publish_scheme(const Signers& signers, const PublishScheme& act);
    std::string review_scheme(const Signers& signers, const ReviewScheme& act);
    std::string set_threshold(const Signers& signers, const SetThreshold& act);
    std::string withdraw_method(const Signers& signers, const WithdrawMethod& act);
    std::string propose(const Act& act, const OpenProposal& body);
    std::string vote(const Signers& signers, const Vote& act);
    std::string withdraw_proposal(const Signers& signers, const WithdrawProposal& act);
    std::size_t needed_for(const Action& action) const;
    // The votes of these signers. A member that has to agree can vote without governing.
    std::map<std::string, Ballot> ballots(
        const Signers& signers, const Action& action, bool approve
    ) const;
    void count_votes(ProposalState& proposal);
    // What would become of the action if all had voted for it.
    std::string foresee(const Action& action) const;
    std::string run_with_all_votes(const Action& action);
    // Registrars decide about the recoveries that this custodian has begun.
    void dispute_recoveries(const std::string& custodian);
    std::string run_action(const Signers& signers, const Action& action);

    std::string change_account(const Act& act, const std::string& name);
    std::string check_account_change(const Act& act, const std::string& name) const;
    void note_vouching(const Act& act, AccountState& account);
    void note_guard_cases(const Act& act, const KeyHistory& keys);
    void end_holds_of(const std::string& account);
    bool can_give_up(const LotKey& lot) const;
    void give_up(
        const std::string& programme, const std::string& account, std::map<LotKey, Lot>& lots
    );
    std::string check_rekey(const Act& act, const Rekey& body) const;
    std::string check_recover(const Act& act, const Recover& body) const;
    std::string check_object(const Act& act, const Object& body) const;
    std::string check_settle(const Act& act, const Settle& body) const;
    std::string check_freeze(const Act& act, const Freeze& body) const;
    std::string check_suspension(const Act& act, const Freeze& body) const;
    std::string check_thaw(const Act& act, const Thaw& body) const;
    std::string check_close(const Act& act, const CloseAccount& body) const;
    std::string check_erase(const Act& act, const EraseAccount& body) const;
    void erase_past(const std::string& account);
    void sweep_erasures();
    std::string check_added(const Act& act, const std::vector<std::string>& keys) const;
    TimeMs waiting_time() const;

    bool exists(const std::string& account) const;
    bool is_present(const std::string& member) const;  // and not removed
    // Whether the member itself signed with a governor key. Its vote does not count as that.
    bool governs_itself(const Signers& signers, const std::string& member) const;
    bool key_known(const Act& act, const std::string& signer) const;
    bool is_registered(const std::string& key) const;
    // A code if a signer cannot sign now, or a service key cannot sign this.
    std::string check_signers(const Act& act) const;
    // The member whose command key or service key this is, or nothing.
    std::string member_of(const std::string& signer) const;
    bool rests(const std::string& member) const;
    bool signed_by(const Signers& signers, const std::string& member) const;
    bool acquirer_signed(const Signers& signers, const std::string& shop) const;
    bool settles_by(const Signers& signers, const std::string& member) const;
    bool merchant_signed(const Signers& signers, const std::string& member) const;
    // The key of a till that signs alone, and so has a limit for refunds.
    MemberKey* limited_till(const Signers& signers, const std::string& member);
    std::set<std::string> governors_of(const Signers& signers) const;
    bool decided(const Signers& signers, const std::string& threshold) const;
    // `account_closed`, `account_frozen` or `ok`.
    std::string check_open(const std::string& account) const;
    bool holder_signed(const Signers& signers, const std::string& account, bool instructed) const;
    std::string check_offer(const Signers& signers, const std::string& offer) const;
    bool terms_valid(const OfferTerms& terms) const;

    void free_event(const BatchState& batch, const RecordState& record);
    // Of a batch that is rejected or lapses.
    void free_events(BatchState& batch);
    Int128 points_for(const ProgrammeTerms& terms, Amount grams) const;
    Int128 within_caps(const ProgrammeTerms& terms, const std::string& account, Int128 points)
        const;
    void award(const BatchState& batch, const std::string& account, Amount points);
    void correct_grams(BatchState& batch, const Shares& after);
    // Lowers `points` to what these grams earn. Returns what the account had spent of the rest.
    Amount correct_points(
        const BatchState& batch, const std::string& account, Amount grams, Amount& points
    );
    void add_unbacked(const BatchState& batch, Amount points);
    // Takes grams from the reserve of the class. The provider owes the rest.
    void cover(const BatchState& batch, Amount grams);

    struct Rest {
        std::set<std::string> kept;
        bool is_k_anonymous = false;
    };
    Waitings& waiting_with(const BatchState& batch);
    Rest rest_of(const BatchState& batch, const std::map<std::string, Waiting>& corrected) const;
    void set_grams_aside(
        const BatchState& batch, const Shares& after, std::map<std::string, Waiting>& lost
    );
    void correct_later(const std::string& name, std::map<std::string, Waiting> lost, bool is_false);
    void book_what_is_ready(
        Waitings& all, const BatchState& corrected, std::map<std::string, Waiting> booked
    );
    void book_corrections(const BatchState& batch, const std::map<std::string, Waiting>& corrected);
    void sweep_lots_of_crowds();
    // Takes what unexpired lots have of these points of the batch, and returns how many.
    Amount take_back(const BatchState& batch, const std::string& account, Amount points);
    // The same from the lots of the batch's own sponsor, of the other sponsors, or of all.
    enum class Lots { own, others, all };
    Amount take_from_lots(
        const BatchState& batch, const std::string& account, Amount points, Lots whose
    );

    void lose_in_full(const BatchState& batch, const std::string& account, Amount points);
    // Returns the points that are left after the shortfall.
    Amount settle(const Books::Purse& purse, const std::string& sponsor, Amount points);
    void expire(const Books::Purse& purse, const std::string& sponsor, Amount points);
    // The caller removes the lot.
    void expire_lot(const Books::Purse& purse, const LotKey& key, const Lot& lot);
    // How many of these points bypass the programme's caps.
    Amount uncapped_part(const Books::Purse& purse, Int128 points) const;
    void count_for(
        const std::string& programme,
        const std::string& sponsor,
        Amount SponsorSums::* sum,
        Amount points
    );

    std::string publish_method(const Signers& signers, const PublishMethod& act);
    std::string check_programme(const Submit& body) const;
    // Sets when the batch earns. False if its records end under two versions.
    bool date_earnings(BatchState& batch);
    std::string check_attester(const Signers& signers, const BatchState* batch) const;
    std::string issue_grants(const std::string& name, BatchState batch);
    std::string check_venue_sale(const Signers& signers, const Grams& act) const;

    bool past(TimeMs expires) const;
    std::vector<Part> take(const std::string& account, const std::string& programme, Amount points);
    void give_back(const RedemptionState& redemption, const std::vector<Part>& parts);
    void end_hold(RedemptionState& redemption, const std::string& state);
    bool book_clearing(
        const RedemptionState& redemption,
        const std::vector<Part>& parts,
        bool back,
        Amount micro_per_point
    );
    std::string check_secret(const RedemptionState& redemption, const std::string& shown) const;
    YearMonth month_of_booking(const RedemptionState& redemption, bool back) const;
    bool book_rows(
        const RedemptionState& redemption,
        const std::vector<Part>& parts,
        bool back,
        Amount micro_per_point
    );
    bool book_sale(
        const Signers& signers,
        const RedemptionState& redemption,
        const std::vector<Part>& parts,
        bool back,
        Amount micro_per_point
    );
    // The key with which the merchant signed.
    std::string merchant_key(const Signers& signers, const std::string& member) const;

    Books books_;
    Mistake mistake_;
};

}  // namespace tanji::model
