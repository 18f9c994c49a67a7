#include "node/service/public_text.h"

#include "ledger/base/json.h"
#include "ledger/base/rules.h"
#include "ledger/base/text.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/ledger.h"
#include "ledger/state/execution/block_run.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <string>
#include <variant>

#include <fmt/ranges.h>

namespace tanji::node {
namespace {

// A leaf shows any other account as a commitment, unless it is a venue's.
Status require_known_if_member(const ledger::Reader& state, const Account& account) {
    if (account.is_member() && !ledger::account_exists(state, account)) {
        return refuse(ErrorCode::account_unknown, "no account {}", account.text());
    }
    return {};
}

Status require_known_class(const ledger::Reader& state, const std::string& credit_class) {
    if (!ledger::find_class(state, credit_class)) {
        return refuse(ErrorCode::class_unknown, "no class {}", credit_class);
    }
    return {};
}

// The write_public() of all other commands shows only numbers, digests and fixed words.
Status check_public_part(const ledger::Reader& state, const ledger::Body& body) {
    if (const auto* retire = std::get_if<ledger::CreditRetire>(&body)) {
        if (retire->beneficiary) {
            return refuse_at(
                ErrorCode::forbidden,
                "/body/beneficiary",
                "only organisations can publish a beneficiary here: commit to a person's name "
                "instead, which then appears only on the certificate"
            );
        }
        return require_known_class(state, retire->credit_class);
    }
    if (const auto* assign = std::get_if<ledger::CreditAssign>(&body)) {
        TRY(require_known_if_member(state, assign->account));
        TRY(require_known_if_member(state, assign->to));
        return require_known_class(state, assign->credit_class);
    }
    const auto* reserve = std::get_if<ledger::RedemptionReserve>(&body);
    if (reserve == nullptr || !older_rules::shows_business(ledger::rules_in_force(state))) {
        return {};
    }
    TRY(require_known_if_member(state, reserve->account));
    if (!ledger::find_offer(state, reserve->offer)) {
        return refuse(ErrorCode::offer_unknown, "no offer {}", reserve->offer);
    }
    return {};
}

// Judges by ledger time, so the ledger would refuse the command for the same reason.
Status check_standing(const ledger::Reader& state, const KeyId& id, const ledger::KeyRow& key) {
    const auto head = ledger::load<ledger::Head>(state, ledger::schema::head());
    if (head && key.until <= head->time) {
        return refuse(ErrorCode::key_revoked, "key {} of {} is not valid now", id.hex(), key.owner);
    }
    if (key.of_member() && ledger::is_suspended(state, key.owner)) {
        return refuse(ErrorCode::member_suspended, "member {} is suspended", key.owner);
    }
    return {};
}

// The ledger would refuse any other open command of a till, reader or service key, but publish it.
Status check_purpose(
    const KeyId& id, const ledger::KeyRow& key, const ledger::ParsedCommand& command
) {
    const auto* revoke = std::get_if<ledger::KeyRevoke>(&command.body);
    const bool revokes_itself = revoke != nullptr && revoke->key == id;
    if (key.is_limited() && !revokes_itself &&
        !std::ranges::contains(key.types, command.head.type)) {
        return refuse(ErrorCode::forbidden, "key {} may not sign {}", id.hex(), command.head.type);
    }
    return {};
}

// The safety guards have refused the command if no member or venue has signed it at all.
Status check_publishers(const ledger::Reader& state, const ledger::ParsedCommand& command) {
    Status standing;
    for (const ledger::EnvelopeSignature& signature : command.envelope.signatures) {
        const auto key = ledger::find_key(state, signature.keyid);
        if (!key) {
            continue;
        }
        const auto owner = Account::parse(key->owner);
        if (owner && !ledger::names_user(state, *owner)) {
            standing = check_standing(state, signature.keyid, *key);
            if (standing) {
                standing = check_purpose(signature.keyid, *key, command);
            }
            if (standing) {
                break;
            }
        }
    }
    return standing;
}

// The reasons that the pages and the manual use.
Status check_revocation_reason(const ledger::Reader& state, const ledger::Envelope& envelope) {
    constexpr auto reasons = std::to_array<std::string_view>(
        {"lost", "stolen", "stolen or lost", "sold", "rotated", "not used any more"}
    );
    const auto is_governor = [&](const ledger::EnvelopeSignature& signature) {
        const auto key = ledger::find_key(state, signature.keyid);
        return key && key->governor && check_standing(state, signature.keyid, *key).has_value();
    };
    TRY_ASSIGN(const JsonValue payload, parse_json(envelope.payload));
    const JsonValue* body = payload.find("body");
    if ((body != nullptr && std::ranges::contains(reasons, body->text_in("reason"))) ||
        std::ranges::any_of(envelope.signatures, is_governor)) {
        return {};
    }
    return refuse_at(
        ErrorCode::forbidden,
        "/body/reason",
        "without a governor's key, the reason must be one of: {}",
        fmt::join(reasons, ", ")
    );
}

}  // namespace

Status check_public_text(const ledger::Reader& state, const ledger::ParsedCommand& command) {
    if (std::holds_alternative<ledger::ChainObserve>(command.body)) {
        return {};  // signed by a node
    }
    // Like the safety guards, this asks rules 1, which seal the least.
    if (ledger::is_sealed(state, command, 1)) {
        return check_public_part(state, command.body);
    }
    TRY(check_publishers(state, command));
    return std::holds_alternative<ledger::KeyRevoke>(command.body)
               ? check_revocation_reason(state, command.envelope)
               : Status();
}

}  // namespace tanji::node
