#include "node/service/all_clear.h"

#include "ledger/governance/all_clear.h"
#include "ledger/governance/successor.h"
#include "node/base/file.h"

namespace tanji::node {
namespace {

// It names the ledger, because a fork's repair keeps the directory.
std::string all_clear_file(const DataDirectory& directory, const ledger::Genesis& genesis) {
    return fmt::format("{}/awaits-all-clear-{}", directory.path, genesis.ledger.hex());
}

// The custodian whose all-clear this account lacks.
std::optional<std::string> awaited_custodian(
    const ledger::Reader& state, const ledger::Genesis& successor, std::string_view account
) {
    const auto row = ledger::find_account(state, account);
    if (!row || row->leaf >= successor.succession->plan.cut.size) {
        return std::nullopt;
    }
    std::string custodian = ledger::custodian_of(state, *row);
    const auto all_clear =
        ledger::find_account(state, ledger::all_clear_account(successor.ledger, custodian));
    if (all_clear && ledger::custodian_of(state, *all_clear) == custodian) {
        return std::nullopt;
    }
    return custodian;
}

}  // namespace

Status await_all_clear(const DataDirectory& directory, const ledger::Genesis& successor) {
    return write_file(all_clear_file(directory, successor), "", public_mode, Existing::replace);
}

bool awaits_all_clear(const DataDirectory& directory, const ledger::Genesis& genesis) {
    return genesis.succession != nullptr && exists(all_clear_file(directory, genesis));
}

Status check_all_clear(
    const ledger::Reader& state,
    const ledger::Genesis& successor,
    const ledger::ParsedCommand& command
) {
    const auto* const sale = std::get_if<ledger::RedemptionConfirm>(&command.body);
    const auto order =
        sale != nullptr ? ledger::find_redemption(state, sale->redemption) : std::nullopt;
    for (const ledger::EnvelopeSignature& signature : command.envelope.signatures) {
        const auto key = ledger::find_key(state, signature.keyid);
        if (!key) {
            continue;
        }
        if (const auto custodian = awaited_custodian(state, successor, key->owner)) {
            return refuse(
                ErrorCode::left_out,
                "the ledger was restored, and {} has not yet repeated its lost freezes. Its "
                "gateway "
                "does so after `tanji-gateway recover --ledger ID`. Without a gateway, it repeats "
                "them itself, and runs `tanji open {}`",
                *custodian,
                ledger::all_clear_account(successor.ledger, *custodian)
            );
        }
        // Only the shop may learn that the order exists, and it does not learn the custodian.
        if (order && ledger::is_responsible_for(state, key->owner, ledger::merchant_of(*order)) &&
            awaited_custodian(state, successor, order->account.text())) {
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
