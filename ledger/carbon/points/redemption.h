// Redemptions (兑换): purchases with points, in two phases like a card's authorisation and capture.
// A reservation puts a hold on points and stock. The merchant confirms it, or it is released or
// expires; a confirmed one can be refunded in part or in full. This module has the rows, their
// indexes and the single-use vouchers. redemption_commands.cpp executes the state transitions.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/pickup_code.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

enum class RedemptionState : std::uint8_t {
    reserved,
    confirmed,
    partly_refunded,
    refunded,
    released,
    expired,
};
std::string_view name_of(RedemptionState state);
std::optional<RedemptionState> redemption_state_of(std::string_view name);

struct Redemption {
    RedemptionState state = RedemptionState::reserved;
    Account account;
    std::string offer;
    std::string programme;
    std::uint32_t revision = 0;  // revision of the offer
    std::uint32_t quantity = 0;
    Amount points = 0;           // held by the reservation
    std::vector<LotPart> parts;  // the held points; once confirmed, those that were not refunded
    TimeMs reserved_at = 0;
    Day day = 0;  // local day and month in which it counts towards limits
    Month month = 0;
    TimeMs hold_until = 0;  // can only be confirmed before this time
    std::int64_t refund_days = 0;
    Amount confirmed = 0;
    Amount refunded = 0;
    TimeMs confirmed_at = 0;
    Amount micro_per_point = 0;  // rate of clearing when it was confirmed
    std::optional<Hash> voucher;
    std::uint32_t returned = 0;  // units that refunds of version 2 put back on sale

    bool is_held() const { return state == RedemptionState::reserved; }
    // Whether it was confirmed and not fully refunded.
    bool is_redeemed() const {
        return state == RedemptionState::confirmed || state == RedemptionState::partly_refunded;
    }

    template <typename Archive>
    void serialize(Archive& archive);
};

// One step in the history of a redemption: a command or a sweep.
struct RedemptionStep {
    std::string type;
    CommandId command;  // zero for a sweep
    TimeMs time = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(type), command, time);
    }
};

std::optional<Redemption> find_redemption(const Reader& reader, const CommandId& id);
// The merchant, which is the part of the offer's id before the dot.
std::string merchant_of(const Redemption& redemption);

// The history of a redemption, oldest first, each step with its leaf.
std::vector<std::pair<LeafIndex, RedemptionStep>> find_steps(
    const Reader& reader, const CommandId& redemption
);
// Up to `limit` redemptions of an account or merchant with ids above `after` for which `wanted`
// returns true, sorted by id.
using WantsRedemption = std::function<bool(const Redemption&)>;
using Redemptions = std::vector<std::pair<CommandId, Redemption>>;
Redemptions redemptions_of_account(
    const Reader& reader,
    std::string_view account,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const WantsRedemption& wanted
);
Redemptions redemptions_of_merchant(
    const Reader& reader,
    std::string_view merchant,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const WantsRedemption& wanted
);
// Reservations of the account that are still held, sorted by the end of the hold.
Redemptions find_holds(const Reader& reader, std::string_view account, std::size_t limit);

struct RedemptionReserve {
    static constexpr bool is_business = true;
    Account account;
    std::string offer;
    std::uint64_t quantity = 0;
    Amount points = 0;
    std::uint64_t hold_s = 0;
    bool instructed = false;
    std::optional<Hash> pickup;    // commitment to the pickup secret
    std::optional<PublicKey> box;  // for the voucher's code

    static RedemptionReserve read(JsonReader& body);
    static RedemptionReserve read_2(JsonReader& body);
    bool is_sealed(const Reader&) const { return true; }
    void write_public(JsonWriter& out, const Reader& reader, const Salt& salt) const;
    Status apply(Execution& execution) const;
};

struct RedemptionConfirm {
    static constexpr bool is_business = true;
    CommandId redemption;
    Amount points = 0;
    std::optional<Hash> voucher;
    std::optional<PickupSecret> pickup;
    std::string sealed;  // the voucher's code for the holder
    std::string invoice;

    static RedemptionConfirm read(JsonReader& body);
    static RedemptionConfirm read_2(JsonReader& body);
    bool is_sealed(const Reader&) const { return true; }
    void write_public(JsonWriter& out, const Reader& reader, const Salt& salt) const;
    Status apply(Execution& execution) const;
};

struct RedemptionRelease {
    static constexpr bool is_business = true;
    CommandId redemption;
    std::string reason;
    bool instructed = false;

    static RedemptionRelease read(JsonReader& body);
    bool is_sealed(const Reader&) const { return true; }
    void write_public(JsonWriter& out, const Reader& reader, const Salt& salt) const;
    Status apply(Execution& execution) const;
};

struct RedemptionRefund {
    static constexpr bool is_business = true;
    CommandId redemption;
    Amount points = 0;
    bool returns_stock = false;  // `return` in the command; otherwise `write_off`
    std::uint32_t units = 0;     // version 2, in place of `stock`: go back on sale now
    std::string reason;

    static RedemptionRefund read(JsonReader& body);
    static RedemptionRefund read_2(JsonReader& body);
    bool is_sealed(const Reader&) const { return true; }
    void write_public(JsonWriter& out, const Reader& reader, const Salt& salt) const;
    Status apply(Execution& execution) const;
};

// Shortens the account's holds that would last beyond this time, at which keys leave. A hold does
// not record its key, and a thief's pickup code must end with the stolen key.
void end_holds_by(Execution& execution, const Account& account, TimeMs time);

// Ends a reservation whose hold has expired, like a release. REQUIRES: its state is `reserved`.
void expire_hold(Execution& execution, const CommandId& id);

template <typename Archive>
void Redemption::serialize(Archive& archive) {
    std::string holder = account.text();
    bool vouched = voucher.has_value();
    Hash commitment = voucher.value_or(Hash{});
    archive(state, text(holder), text(offer), text(programme), revision, quantity, points);
    archive(counted<std::uint32_t>(parts, 1'000'000), reserved_at, day, month, hold_until);
    archive(refund_days);
    archive(confirmed, refunded, confirmed_at, micro_per_point, vouched, commitment);
    trailing(archive, returned);
    account = Account::parse(holder).value_or(Account{});
    voucher = vouched ? std::optional(commitment) : std::nullopt;
}

// Vouchers (兑换券) after the sale: used at a till, or sent again to a holder with a new phone
// (docs/rules.md, "Vouchers").

inline constexpr std::size_t sealed_voucher_bytes_max = 300;  // as base64

// The redemption that was confirmed with this voucher commitment.
std::optional<CommandId> find_voucher(const Reader& reader, const Hash& commitment);
// Redemptions whose holders wait for a voucher's code on a new phone, sorted by id.
std::vector<CommandId> vouchers_asked(const Reader& reader, std::string_view merchant);

// A till marks a voucher as used.
struct VoucherUse {
    static constexpr bool is_business = true;
    Hash voucher;  // its commitment

    static VoucherUse read(JsonReader& body);
    bool is_sealed(const Reader&) const { return true; }
    Status apply(Execution& execution) const;
};

// The holder asks for the code again, encrypted for another key.
struct VoucherAsk {
    static constexpr bool is_business = true;
    CommandId redemption;
    PublicKey box;
    bool instructed = false;

    static VoucherAsk read(JsonReader& body);
    bool is_sealed(const Reader&) const { return true; }
    Status apply(Execution& execution) const;
};

// The merchant answers with the encrypted code.
struct VoucherSend {
    static constexpr bool is_business = true;
    CommandId redemption;
    std::string sealed;

    static VoucherSend read(JsonReader& body);
    bool is_sealed(const Reader&) const { return true; }
    Status apply(Execution& execution) const;
};

}  // namespace tanji::ledger
