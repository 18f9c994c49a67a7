#include "ledger/carbon/points/redemption.h"

#include "ledger/base/outcome.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/redemption_commands.h"
#include "ledger/state/store/schema.h"

#include <array>
#include <cassert>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 6> redemption_states = {
    "reserved",
    "confirmed",
    "partly_refunded",
    "refunded",
    "released",
    "expired",
};

// The redemptions in an index, whose keys end with their ids.
Redemptions redemptions_in(
    const Reader& reader,
    const Bytes& prefix,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const WantsRedemption& wanted
) {
    Redemptions found;
    const Bytes from = after ? above(prefix + Bytes(after->view())) : prefix;
    reader.scan(from, schema::end_of(prefix), [&](ByteView key, ByteView) {
        const auto id = *CommandId::from(key.substr(key.size() - CommandId::length));
        auto redemption = find_redemption(reader, id);
        assert(redemption.has_value());
        if (wanted(*redemption)) {
            found.emplace_back(id, std::move(*redemption));
        }
        return found.size() < limit;
    });
    return found;
}

Status require_voucher(const Redemption& redemption) {
    return redemption.voucher ? Status()
                              : refuse(ErrorCode::voucher_unknown, "the redemption has no voucher");
}

}  // namespace

std::string_view name_of(RedemptionState state) {
    return redemption_states.at(static_cast<std::size_t>(state));
}

std::optional<RedemptionState> redemption_state_of(std::string_view name) {
    return named<RedemptionState>(redemption_states, name);
}

std::optional<Redemption> find_redemption(const Reader& reader, const CommandId& id) {
    return load<Redemption>(reader, schema::redemption(id));
}

std::string merchant_of(const Redemption& redemption) {
    return merchant_of(redemption.offer);
}

std::vector<std::pair<LeafIndex, RedemptionStep>> find_steps(
    const Reader& reader, const CommandId& redemption
) {
    return numbered_rows<RedemptionStep>(reader, schema::redemption_steps(redemption));
}

Redemptions redemptions_of_account(
    const Reader& reader,
    std::string_view account,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const WantsRedemption& wanted
) {
    return redemptions_in(reader, schema::account_redemptions(account), after, limit, wanted);
}

Redemptions redemptions_of_merchant(
    const Reader& reader,
    std::string_view merchant,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const WantsRedemption& wanted
) {
    return redemptions_in(reader, schema::merchant_redemptions(merchant), after, limit, wanted);
}

Redemptions find_holds(const Reader& reader, std::string_view account, std::size_t limit) {
    const auto any = [](const Redemption&) { return true; };
    return redemptions_in(reader, schema::holds_of(account), std::nullopt, limit, any);
}

std::optional<CommandId> find_voucher(const Reader& reader, const Hash& commitment) {
    const auto id = reader.get(schema::voucher(commitment));
    return id ? CommandId::from(*id) : std::nullopt;
}

std::vector<CommandId> vouchers_asked(const Reader& reader, std::string_view merchant) {
    std::vector<CommandId> ids;
    const Bytes prefix = schema::vouchers_asked(merchant);
    reader.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView) {
        ids.push_back(*CommandId::from(key.substr(prefix.size())));
        return true;
    });
    return ids;
}

VoucherUse VoucherUse::read(JsonReader& body) {
    return {.voucher = body.digest("voucher")};
}

Status VoucherUse::apply(Execution& execution) const {
    const auto found = execution.state.get(schema::voucher(voucher));
    if (!found) {
        return refuse(ErrorCode::voucher_unknown, "no voucher {}", voucher.hex());
    }
    const CommandId id = *CommandId::from(*found);
    TRY_ASSIGN(const auto redemption, redemption_to_honour(execution, id));
    if (!redemption.is_redeemed()) {
        return refuse(
            ErrorCode::redemption_state, "the redemption is {}", name_of(redemption.state)
        );
    }
    Handover handover = find_handover(execution.state, id);
    if (handover.used_at != 0) {
        return refuse(
            ErrorCode::voucher_used,
            "it was used at {} with key {}",
            handover.used_at,
            handover.used_by.hex()
        );
    }
    handover.used_at = execution.now;
    handover.used_by = selling_key(execution, merchant_of(redemption));
    save_handover(execution.state, id, handover);
    return {};
}

VoucherAsk VoucherAsk::read(JsonReader& body) {
    VoucherAsk ask;
    ask.redemption = body.id("redemption");
    ask.box = body.public_key("box");
    ask.instructed = read_instructed(body);
    return ask;
}

Status VoucherAsk::apply(Execution& execution) const {
    const auto found = find_redemption(execution.state, redemption);
    if (!found) {
        return refuse(ErrorCode::redemption_unknown, "no redemption {}", redemption.hex());
    }
    TRY(require_holder(execution, found->account, instructed));
    TRY(require_voucher(*found));
    Handover handover = find_handover(execution.state, redemption);
    handover.box = box;
    handover.sealed.clear();
    save_handover(execution.state, redemption, handover);
    execution.state.put(schema::voucher_asked(merchant_of(*found), redemption), {});
    return {};
}

VoucherSend VoucherSend::read(JsonReader& body) {
    return {
        .redemption = body.id("redemption"),
        .sealed = body.text("sealed", sealed_voucher_bytes_max),
    };
}

Status VoucherSend::apply(Execution& execution) const {
    TRY_ASSIGN(const auto found, redemption_to_honour(execution, redemption));
    TRY(require_voucher(found));
    const Bytes asked = schema::voucher_asked(merchant_of(found), redemption);
    if (!execution.state.get(asked)) {
        return refuse(ErrorCode::voucher_unasked, "nobody has asked for this voucher");
    }
    Handover handover = find_handover(execution.state, redemption);
    handover.sealed = sealed;
    save_handover(execution.state, redemption, handover);
    execution.state.erase(asked);
    return {};
}

}  // namespace tanji::ledger
