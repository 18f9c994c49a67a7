#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/time.h"
#include "tests/model/act_accounts.h"
#include "tests/model/act_inventories.h"
#include "tests/model/act_members.h"
#include "tests/model/act_sales.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

// The commands of a test, with plain names: `u1` is a user, `mall` a member, `T4` a redemption.
// Model and ledger get the same ones.
namespace tanji::model {

inline constexpr Amount none = -1;  // no cap, or unlimited stock

struct Open {
    std::string account;
    bool venue = false;
    bool keyless = false;
    bool operator==(const Open&) const = default;
};

struct Budget {  // the points that a member may grant
    Amount day = 0;
    Amount month = 0;
    bool operator==(const Budget&) const = default;
};
struct ProgrammeTerms {
    std::string slug;
    std::uint32_t version = 1;
    std::string owner;
    int offset_minutes = 480;
    std::vector<std::string> schemes;
    std::vector<std::string> earners;  // empty: any
    std::string sponsor;               // empty: the provider of each batch
    Amount rate_points = 1;
    Amount rate_grams = 1;
    std::int64_t delay_days = 0;
    std::int64_t validity_days = 1;
    bool by_month = false;
    Amount cap_day = none;
    Amount cap_month = none;
    std::vector<std::string> merchants;  // empty: any
    bool take_back = true;
    std::int64_t grace_days = 0;
    Amount micro_per_point = 0;
    std::map<std::string, Budget> budgets;  // only version 2 of the body states them
    TimeMs begins = 0;                      // of the earning terms; the model sets it
    bool operator==(const ProgrammeTerms&) const = default;
};
struct PublishProgramme {
    ProgrammeTerms terms;
    int version = 1;                              // of the body
    std::optional<std::int64_t> earns_from = {};  // version 2: a local day
    bool operator==(const PublishProgramme&) const = default;
};
// One of those that the city does not begin with.
struct PublishMethod {
    static constexpr std::string_view type = "methodology.publish";
    std::string method;
    bool operator==(const PublishMethod&) const = default;
};

// What governors can decide by votes.
using Action = std::variant<
    Admit,
    Suspend,
    Restore,
    Remove,
    GrantRole,
    EndRole,
    LimitRole,
    AddKey,
    RevokeKey,
    PublishScheme,
    WithdrawMethod,
    PublishProgramme,
    SetThreshold,
    ReviewScheme,
    Rename>;

struct OpenProposal {
    static constexpr std::string_view type = "proposal.open";
    Action action;
    TimeMs expires_at = 0;
    bool operator==(const OpenProposal&) const = default;
};
struct Vote {
    static constexpr std::string_view type = "proposal.vote";
    std::string proposal;
    bool approve = true;
    bool other_digest = false;
    bool operator==(const Vote&) const = default;
};
struct WithdrawProposal {
    static constexpr std::string_view type = "proposal.withdraw";
    std::string proposal;
    bool operator==(const WithdrawProposal&) const = default;
};

struct Event {
    std::string event;  // of an interval: its subject, `@`, and the start of its batch
    std::string account;
    Amount much = 0;  // a loss is negative
    // It ends so many seconds before its batch. Not the first event, and not under caps.
    std::int64_t ends_early = 0;
    bool operator==(const Event&) const = default;
};
struct Submit {
    std::string provider;
    std::string method;     // short name of the methodology
    std::string programme;  // empty: none
    std::int64_t start = 0;
    std::int64_t end = 0;
    std::vector<Event> events;  // all last from `start` to `end`
    int version = 1;            // later ones name the whole days around that time
    std::string region = "440300";
    std::string corrects = {};  // empty: none. Only version 3 replaces its records
    std::int64_t reaches = 0;   // the period goes on until then, within the same year
    bool operator==(const Submit&) const = default;
};

using Ranges = std::vector<std::pair<std::uint32_t, std::uint32_t>>;
bool is_in(const Ranges& ranges, std::size_t index);

struct Attest {
    std::string batch;
    std::string verdict;
    Ranges except = {};
    std::uint64_t sampled = 20;
    std::string draw = {
    };  // from rules 3 on, a draw key or `none`; empty: the verifier's first one
    int version = 0;             // 0: the newest that the city's first rules know
    std::string method = "all";  // version 3
    std::string level = "reasonable";
    bool operator==(const Attest&) const = default;
};
std::uint64_t version_of(const Attest& body);
bool is_by_program(const Attest& body);
// A declaration about a batch: an objection, its withdrawal, or a registrar's answer.
struct Declare {
    static constexpr std::string_view type = "declaration.file";
    std::string owner;
    std::uint64_t about = 0;  // the leaf of the submission
    bool answers = false;
    std::string replaces = {};  // empty: none
    bool withdrawn = false;
    bool operator==(const Declare&) const = default;
};
struct Revoke {
    std::string batch;
    std::optional<Ranges> records;
    bool free = false;
    bool is_false = false;  // the reason
    bool operator==(const Revoke&) const = default;
};

struct Grams {
    std::string verb;  // transfer, assign, donate, retire, cancel
    std::string account;
    std::string to;
    std::string credit_class;
    Amount amount = 0;
    bool instructed = false;
    int version = 1;
    std::string inventory = {};  // version 2 of retire: what it covers; empty: none
    bool operator==(const Grams&) const = default;
};

struct OfferTerms {
    Amount price = 1;
    TimeMs opens_at = 0;
    TimeMs closes_at = 0;
    Amount limit = none;
    std::string window;  // offer, day, month
    std::int64_t cooldown_s = 0;
    std::int64_t quantity_max = 1;
    std::int64_t hold_s_max = 86'400;
    std::int64_t refund_days = 0;
    bool operator==(const OfferTerms&) const = default;
};
struct PublishOffer {
    std::string offer;
    std::string programme;
    OfferTerms terms;
    Amount stock = none;
    int version = 1;      // of the body
    bool pickup = false;  // version 2
    bool operator==(const PublishOffer&) const = default;
};
struct ReviseOffer {
    std::string offer;
    OfferTerms terms;
    int version = 1;
    bool pickup = false;  // version 2
    bool operator==(const ReviseOffer&) const = default;
};
struct Restock {
    std::string offer;
    Amount units = 0;
    bool operator==(const Restock&) const = default;
};
struct CloseOffer {
    std::string offer;
    bool operator==(const CloseOffer&) const = default;
};

struct Reserve {
    std::string account;
    std::string offer;
    std::int64_t quantity = 1;
    Amount points = 0;
    std::int64_t hold_s = 60;
    bool instructed = false;
    int version = 1;
    std::string secret = {};  // version 2; empty: none
    bool box = false;         // version 2: a key for the voucher's code
    bool operator==(const Reserve&) const = default;
};
struct Confirm {
    std::string redemption;
    Amount points = 0;
    std::string voucher;  // empty: none, in version 2
    int version = 1;
    std::string secret = {};  // version 2; empty: none
    bool sealed = false;      // version 2: with the voucher's code
    bool operator==(const Confirm&) const = default;
};
struct Release {
    std::string redemption;
    bool instructed = false;
    bool operator==(const Release&) const = default;
};
struct Refund {
    std::string redemption;
    Amount points = 0;
    bool returns = false;  // version 1: whether the stock is returned
    int version = 1;
    std::int64_t units = 0;  // version 2: so many go back on sale
    bool operator==(const Refund&) const = default;
};

// The city's node records a block of a chain.
struct Observe {
    std::uint64_t chain = 1;
    std::uint64_t number = 1;
    bool operator==(const Observe&) const = default;
};

// A block without commands. It only sweeps.
struct Tick {
    bool operator==(const Tick&) const = default;
};

using Body = std::variant<
    Tick,
    Open,
    PublishProgramme,
    Submit,
    Attest,
    Revoke,
    Grams,
    PublishOffer,
    ReviseOffer,
    Restock,
    CloseOffer,
    Reserve,
    Confirm,
    Release,
    Refund,
    Observe,
    Rekey,
    Recover,
    Object,
    Settle,
    Freeze,
    Thaw,
    CloseAccount,
    EraseAccount,
    Admit,
    Suspend,
    Restore,
    Remove,
    GrantRole,
    EndRole,
    LimitRole,
    EnrolShop,
    AddDrawKey,
    AddKey,
    RevokeKey,
    PublishScheme,
    SetThreshold,
    WithdrawMethod,
    OpenProposal,
    Vote,
    WithdrawProposal,
    ReportUnpaid,
    UseVoucher,
    AskVoucher,
    SendVoucher,
    CloseMonth,
    ConfirmPayment,
    FileInventory,
    ClaimGreen,
    Vouch,
    ReviewScheme,
    Rename,
    PublishMethod,
    Declare,
    ActivateRules>;

struct Act {
    std::uint64_t block = 0;  // the same for all acts of a block
    TimeMs at = 0;            // time of the block
    std::string name;         // the command's id is made from it
    int copy = 0;             // the salt is made from it, so each copy has other bytes
    TimeMs not_after = 0;
    std::vector<std::string> signers;
    Body body;

    bool operator==(const Act&) const = default;
    bool is_tick() const { return std::holds_alternative<Tick>(body); }
};

// Whether the two give commands with the same digest. Signatures are not part of it.
bool same_bytes(const Act& a, const Act& b);

// The type of the command: `redemption.reserve`.
std::string type_of(const Act& act);
std::string type_of(const Action& action);
std::uint64_t version_of(const Act& act);
std::uint64_t version_of(const Action& action);
// The act as one line of text, without its time.
std::string row_of(const Act& act);
// 2026-11-21 10:00:00.000 at +08:00.
std::string time_text(TimeMs time);

}  // namespace tanji::model
