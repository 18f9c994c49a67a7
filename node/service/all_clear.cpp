#include "node/service/all_clear.h"

#include "ledger/governance/all_clear.h"
#include "ledger/governance/successor.h"

namespace tanji::node {
namespace {

struct AwaitedAllClear {
    std::string custodian;
    std::string account;  // the first free ID
};

std::optional<AwaitedAllClear> all_clear_awaited_by(
    const ledger::Reader& state, const ledger::Genesis& successor, std::string_view account
) {
    const auto row = ledger::find_account(state, account);
    if (!row || row->leaf >= successor.succession->plan.cut.size) {
        return std::nullopt;
    }
    const std::string custodian = ledger::custodian_of(state, *row);
    for (std::uint64_t number = 0;; ++number) {
        const std::string id = ledger::all_clear_account(successor.ledger, custodian, number);
        const auto opened = ledger::find_account(state, id);
        if (!opened) {
            return AwaitedAllClear{.custodian = custodian, .account = id};
        }
        if (opened->kind == ledger::AccountKind::venue &&
            ledger::custodian_of(state, *opened) == custodian) {
            return std::nullopt;
        }
    }
}

}  // namespace

Status check_all_clear(
    const ledger::Reader& state,
    const ledger::Genesis& successor,
    const ledger::ParsedCommand& command
) {
    if (std::holds_alternative<ledger::AccountFreeze>(command.body)) {
        return {};  // a phone can be stolen during the wait, too
    }
    const auto* const sale = std::get_if<ledger::RedemptionConfirm>(&command.body);
    const auto order =
        sale != nullptr ? ledger::find_redemption(state, sale->redemption) : std::nullopt;
    for (const ledger::EnvelopeSignature& signature : command.envelope.signatures) {
        const auto key = ledger::find_key(state, signature.keyid);
        if (!key) {
            continue;
        }
        if (const auto awaited = all_clear_awaited_by(state, successor, key->owner)) {
            return refuse(
                ErrorCode::left_out,
                "the ledger was restored, and {0} has not yet repeated its lost freezes. Its "
                "gateway does so after `tanji-gateway recover --ledger ID`. Without a gateway, it "
                "repeats them itself, and runs `tanji open {1} --venue --key KEY`. If {0} cannot "
                "act, the governors restore it. A hand-over of its accounts gives its freezes up",
                awaited->custodian,
                awaited->account
            );
        }
        // Only the shop may learn that the order exists, and it does not learn the custodian.
        if (order && ledger::is_responsible_for(state, key->owner, ledger::merchant_of(*order)) &&
            all_clear_awaited_by(state, successor, order->account.text())) {
            return refuse(
                ErrorCode::left_out,
                "the ledger was restored, and the customer's operator has not yet repeated its "
                "lost freezes"
            );
        }
    }
    return {};
}

}  // namespace tanji::node
