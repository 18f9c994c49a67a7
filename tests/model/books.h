#pragma once

#include "tests/model/act.h"
#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/inventories.h"
#include "tests/model/parties.h"
#include "tests/model/sales.h"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

// What the model knows: every balance, and what later commands depend on.
namespace tanji::model {

struct LotKey {
    TimeMs expires = 0;
    std::string sponsor;
    auto operator<=>(const LotKey&) const = default;
};
struct Lot {
    Amount available = 0;
    std::map<TimeMs, Amount> pending;  // by the time when they become available
};

// Whether a verifier has drawn a record. The model does not compute draws.
enum class Drawn { no, maybe, yes };
// What became of a record after its submission.
enum class Fate { nothing, excluded, revoked, freed, replaced };

struct RecordState {
    Event event;
    std::string outcome = "counted";
    Fate fate = Fate::nothing;
    bool again = false;   // grams were issued for its event in an earlier batch
    bool erased = false;  // its person asked for that
    bool gone = false;    // so its event cannot be freed. Blocks before the verdict need it whole
    Amount micrograms = 0;
    Drawn drawn = Drawn::no;
    std::size_t replaces = 0;  // in a correction: the index of the old record

    bool is_live() const { return micrograms != 0 && fate == Fate::nothing; }
    // In a correction that waits, the old record still has it.
    bool has_event() const { return outcome != "conflict" && fate == Fate::nothing; }
    bool is_replaceable() const { return has_event() && !gone; }
};
struct Share {              // what one account got from a batch
    Amount micrograms = 0;  // with what was carried over from other batches
    Amount grams = 0;
    Amount reserved = 0;
    Amount held = 0;
    Amount points = 0;
    Amount unbacked = 0;  // under rules 4
    bool is_erased = false;
};
using Shares = std::map<std::string, Share>;  // by account

// The grams of a class, a district and a month.
struct CellName {
    std::string credit_class;
    std::string region;
    int month = 0;  // year × 12 + month − 1
    auto operator<=>(const CellName&) const = default;
};
struct CellState {
    Amount gap = 0;
    int changes = 0;  // that are in the gap
    std::map<std::string, Amount> fresh = {};
    Amount removed = 0;  // shares that left the list, and may still be in the gap

    // Whether the account had a share.
    bool remove(const std::string& account);
};
struct PublishedFigure {
    std::uint64_t leaf = 0;
    CellName cell;  // of `tonnes`, only the class
    Amount grams = 0;
    std::string basis;
};
struct DrawKey {
    std::uint64_t leaf = 0;  // that added it
    std::string name;
};
struct BatchState {
    std::string state = "submitted";
    std::string provider;
    std::string method;
    std::string credit_class;
    std::string programme;
    std::uint32_t version = 0;  // the programme's version when it awarded points
    std::string verifier;
    std::uint64_t leaf = 0;  // of its submission
    TimeMs submitted = 0;
    TimeMs issued = 0;
    Amount grams = 0;  // grams at issue
    std::int64_t reserve_ppm = 0;
    std::int64_t correction_days = 0;  // of its scheme when it was issued
    std::vector<RecordState> records;
    std::set<std::string> leaving;  // accounts that were closing when it was issued
    Shares shares;

    std::int64_t start = 0;  // of every record, in seconds
    std::int64_t end = 0;
    std::uint64_t submitted_under = 0;  // rules
    std::uint64_t issued_under = 0;
    std::string attested_by;  // the method of a verdict of version 3
    std::string corrects;     // empty: it replaces nothing
    std::string follows;      // the batch of its provider that its header names, under rules 4
    TimeMs inherited_deadline = no_end;  // for corrections
    CellName cell;
    bool of_venues = false;
    bool has_own_figure = false;
    bool is_changed = false;  // since its issue
    Amount first_serial = 0;  // under rules 4
    bool is_grant = false;
    bool was_over_budget = false;
    bool leaves_shortfall = false;  // it was issued under rules 5, and so was what it corrects
    TimeMs earns_at = 0;            // the time that chooses its earning terms

    bool any_live() const;
    bool any_live_of(const std::string& account) const;
    // The share with so many grams, and their reserve.
    Share with_grams(const std::string& account, Share share, Amount left) const;
};

struct DeclarationState {
    Declare filed;
    bool has_ended = false;
};

// What the verdict of a correction does to the old batch.
struct Replacement {
    BatchState old;  // its replaced records are marked, and its shares are still whole
    Shares kept;     // what is left of these
    std::map<std::string, Amount> rest;  // micrograms that go on to the correction
    std::set<std::string> accounts;      // of the replaced records
    std::size_t records = 0;

    Amount grams_lost(const std::string& account) const;  // by the old batch
};

// What each account has of a sum.
using Parts = std::map<std::string, Int128>;
// Enough people, and none with more than half.
bool is_k_anonymous(const Parts& parts);
// What each account has of the batch, without records for which grams had been issued before.
Parts new_grams(const BatchState& batch);

// What an account lost by corrections of a batch that are not public yet.
struct Waiting {
    Amount held = 0;      // grams that it still had
    Amount spent = 0;     // grams that it had spent
    Amount reserved = 0;  // their reserve
    Amount unbacked = 0;  // points that it had spent
    bool again = false;   // one of the records had been issued before
    bool is_false = false;

    void add(const Waiting& more);
    bool is_nothing() const { return held + spent + reserved + unbacked == 0; }
};
// By batch and account.
using Waitings = std::map<std::string, std::map<std::string, Waiting>>;

// Points that corrections took back, or that somebody gave up, are in a purse of their own, which
// nobody can use.
inline std::string purse_aside(const std::string& account) {
    return "~" + account;
}
inline std::string person_of(const std::string& purse) {
    return purse.starts_with("~") ? purse.substr(1) : purse;
}

struct ClassState {
    Amount issued = 0;
    Amount reserved = 0;
    Amount retired = 0;
    Amount reversed = 0;
    // What was public when rules 4 began.
    Amount issued_before = 0;
    Amount reversed_before = 0;
};
struct Debt {
    Amount owed = 0;
    TimeMs since = 0;
};

struct AwardEvent {
    std::int64_t day = 0;
    int month = 0;  // year × 12 + month
    Amount points = 0;
};
struct Totals {  // totals of a programme that cannot be recounted
    Amount awarded = 0;
    Amount expired = 0;
    Amount revoked = 0;
    bool operator==(const Totals&) const = default;
};
struct ProgrammeMonthState {
    Totals points;
    std::uint64_t earners = 0;
};

// What an account has in a programme besides lots and holds.
struct PurseState {
    Amount shortfall = 0;
    Amount lapsed = 0;
    // The rules need neither of these. They complete the account's history.
    Amount expired_before = 0;  // under rules 1 to 4
    Amount waived = 0;          // lost, and borne by a sponsor
};
struct SponsorSums {
    Amount awarded = 0;
    Amount granted = 0;
    Amount expired = 0;
    Amount revoked = 0;
    Amount taken = 0;
};

struct OfferState {
    std::string merchant;
    std::string programme;
    OfferTerms terms;
    std::uint32_t revision = 1;
    bool closed = false;
    bool limited = false;
    Amount supplied = 0;
    bool pickup = false;  // demands a pickup secret
};
struct Stock {
    Amount reserved = 0;  // in total, also for unlimited stock
    Amount returned = 0;
    Amount remaining = 0;
};
struct Part {
    TimeMs expires = 0;
    std::string sponsor;
    Amount points = 0;
};
struct RedemptionState {
    std::string state = "reserved";
    std::string account;
    std::string offer;
    std::string programme;
    std::uint32_t revision = 0;
    std::int64_t quantity = 0;
    Amount points = 0;
    std::vector<Part> parts;  // held points; once confirmed, those that were not refunded
    TimeMs reserved = 0;
    TimeMs hold_until = 0;
    std::int64_t refund_days = 0;
    Amount confirmed = 0;
    Amount refunded = 0;
    TimeMs confirmed_at = 0;
    Amount micro = 0;
    bool limit_given_back = false;
    bool stock_given_back = false;
    std::int64_t units_returned = 0;  // by refunds that name them

    std::string name;
    bool pickup = false;  // its offer demanded a secret
    std::string secret;   // what the reservation committed to
    std::string sold_by;  // a key
    std::string voucher;
    bool box = false;                 // whether the reservation has a key for the voucher's code
    bool waits_for_code = false;      // on a new phone
    std::string used_by;              // the key that marked the voucher as used
    std::set<std::string> unpaid_by;  // keys that reported it
    bool erased = false;              // the customer asked for that later
    bool forgotten = false;           // the ledger does not know the customer any more
    // Whether it can neither be confirmed nor refunded any more.
    bool is_finished(TimeMs now) const;
};
struct PositionState {
    Amount points = 0;
    Amount value = 0;
};

struct Known {  // the first result of a command id
    Act act;
    std::string outcome;
};

struct ObservedState {  // the last block that the node recorded
    Observe block;
    TimeMs at = 0;
};

// The whole state, with plain names.
struct Books {
    Books();

    TimeMs now = 0;
    std::uint64_t rules = city_rules;
    std::set<std::string> rules_votes;  // for the next ones
    bool rules_change = false;          // after this block
    std::uint64_t leaves = city_leaves();
    std::map<std::string, Known> commands;
    std::map<std::string, MemberState> members;
    std::map<std::string, MemberKey> member_keys;
    std::map<std::string, std::vector<DrawKey>> draw_keys;  // of verifiers, the oldest first
    std::map<std::string, CityScheme> schemes;
    std::map<std::string, std::string> thresholds;
    std::set<std::string> methods;                  // published after the founding
    std::map<std::string, std::int64_t> withdrawn;  // methodologies, from when on
    std::map<std::string, ProposalState> proposals;
    std::map<std::string, AccountState> accounts;
    std::map<std::string, std::vector<ProgrammeTerms>> programmes;  // by version
    std::map<std::string, BatchState> batches;
    std::set<std::string> taken;  // events
    std::map<std::string, ClassState> classes;
    std::map<std::pair<std::string, std::string>, Amount> held;  // (account, class)
    std::map<std::pair<std::string, std::string>, Debt> debts;   // (member, scheme)

    using Purse = std::pair<std::string, std::string>;  // (account, programme)
    std::map<Purse, std::map<LotKey, Lot>> lots;
    std::map<Purse, std::vector<AwardEvent>> awards;
    std::map<Purse, PurseState> purses;
    std::map<Purse, std::vector<AwardEvent>> granted;  // by the member that granted
    // By programme, sponsor and month.
    std::map<std::tuple<std::string, std::string, int>, SponsorSums> sponsor_months;
    std::set<std::pair<Purse, LotKey>> late_lots;  // expired, and wait for a crowd
    // By provider, class, programme and sponsor.
    std::map<std::array<std::string, 4>, Waitings> waiting;
    std::set<std::string> told_of_people;  // batches with public corrections of people
    std::set<std::string> issued_events;
    std::map<std::string, Drawn> drawn_events;  // free ones
    std::map<std::string, Amount> deficits;     // micrograms of losses, by account
    std::map<CellName, CellState> cells;
    std::vector<PublishedFigure> published;
    std::set<std::pair<CellName, std::string>> erased_shares;  // until the next block
    std::map<std::pair<std::string, int>, ProgrammeMonthState> programme_months;
    std::map<std::string, Totals> totals_in_months;  // what the months have, or came before them
    std::map<std::string, Totals> totals;            // by programme
    std::map<std::pair<std::string, std::string>, Amount> unbacked;  // (programme, sponsor)
    std::map<std::string, OfferState> offers;
    std::map<std::string, RedemptionState> redemptions;
    std::set<std::string> holds;                  // redemptions still reserved
    std::map<std::string, std::string> vouchers;  // with their redemptions
    // (programme, year × 12 + month − 1, debtor, creditor)
    std::map<std::tuple<std::string, int, std::string, std::string>, PositionState> positions;

    std::map<std::string, std::vector<SaleRow>> sales;  // by merchant, oldest first
    std::map<ClearingName, ClearingState> clearing_months;

    std::optional<ObservedState> observed;
    std::map<std::string, InventoryState> inventories;
    std::map<std::string, DeclarationState> declarations;

    std::map<std::string, LimitRole> limits;  // of custodians
    std::vector<Outflow> outflows;            // of the last day with any

    // What the current block changed.
    std::set<std::string> touched_batches;
    std::set<std::string> touched_redemptions;
    std::set<std::string> touched_shops;
    std::set<ClearingName> touched_months;
    std::uint64_t first_leaf = 0;
    std::map<std::uint64_t, std::set<std::string>> said;  // by leaf, under rules 4: its effects
    std::map<std::string, std::uint64_t> cases;           // how often rare rules applied
    int sweep_room = 0;  // how many more items this block could have swept

    const ProgrammeTerms& newest(const std::string& programme) const {
        return programmes.at(programme).back();
    }
    // The highest version that has begun at this time.
    const ProgrammeTerms& terms_at(const std::string& programme, TimeMs time) const;
    // The version by which a submitted batch earns if it is issued now. REQUIRES: a programme.
    const ProgrammeTerms& earning_terms(const BatchState& batch) const;
    // The member that pays for the points of an issued batch.
    std::string sponsor_of(const BatchState& batch) const;
    // Whether it is a programme's sponsor today or on a coming day.
    bool sponsors(const std::string& member) const;
    // What the member has granted in the programme's present day and month.
    Budget budget_used(const std::string& member, const std::string& programme) const;
    Amount shortfall_of(const Purse& purse) const;
    bool waits_for_crowds() const { return rules == 3 && city_crowd > 1; }
    // The last moment at which an issued batch can be revoked or corrected.
    TimeMs correctable_until(const BatchState& batch) const;
    // Whether the verdict's outcome depends on which records are drawn, now or earlier.
    bool depends_on_draws(const Attest& act) const;
    // The part of a debt that is public, and that refuses commands.
    Amount shown_debt(const std::string& member, const std::string& scheme) const;
    // What the figures of a class have issued and revoked, leaf by leaf, with what was public
    // before them.
    std::pair<Amount, Amount> published_of(const std::string& credit_class) const;
    bool has_role(const std::string& member, std::string_view role, const std::string& scope = "")
        const;
    // The member, its acquirer, the acquirer of that one, and so on.
    std::vector<std::string> line_of(const std::string& member) const;
    // Whether they or their acquirers are the same.
    bool are_tied(const std::string& one, const std::string& other) const;
    bool is_suspended(const std::string& member) const;
    // The member itself, or after its removal the one that took over from it.
    std::string heir_of(std::string member) const;
    // Members that can decide now.
    std::set<std::string> governors() const;
    // How many of them an action needs.
    std::size_t needed(const std::string& threshold) const;
    // Whether the key is registered and valid.
    bool is_valid(const std::string& key) const;
    std::size_t valid_keys_of(const std::string& member) const;
    // The newest draw key of the member that is older than this leaf, or nothing.
    std::string draw_key_of(const std::string& member, std::uint64_t leaf) const;
    Amount held_by(const std::string& account, const std::string& credit_class) const;
    Amount owed_by(const std::string& member, const std::string& scheme) const;
    Amount usable(const std::string& account, const std::string& programme) const;
    // Whether the ledger may have forgotten whose purchase it is. The rules do not say when
    // exactly.
    bool may_be_forgotten(const RedemptionState& redemption) const;
    // The same for what the account got from the batch.
    bool may_be_forgotten(const BatchState& batch, const std::string& account) const;
    Coverage coverage(const InventoryState& inventory) const;
    // Its certificates, and those of the inventories that it replaces, with their months.
    std::map<std::string, int> certificates_of(const InventoryState& inventory) const;
    // filed, neutral or replaced
    std::string state_of(const InventoryState& inventory) const;
    // When nothing needs any more what the account did before it asked for an erasure.
    TimeMs needs_past_until(const std::string& account) const;
    // The units of the offer that count towards the account's limit now.
    Amount limit_used(const std::string& account, const std::string& offer) const;
    Stock stock(const std::string& offer) const;
    // The member that pays and is paid in place of this one.
    std::string settler(const std::string& member) const;
    Figures figures(const ClearingName& name) const;
};

}  // namespace tanji::model
