#include "api/routes/dry_run.h"

#include "api/routes/sales.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/state/execution/parsed_command.h"

#include <algorithm>
#include <string>
#include <vector>

namespace tanji::api {
namespace {

using ledger::KeyRow;

// Decides whether the signers of a command, or the credential of its request, are a party to what
// it names. The ledger still checks the signers of a signed command before it reads private state,
// so a party need not be one that may sign. REQUIRES: the signatures were verified.
class PartyCheck {
public:
    PartyCheck(
        const Request& request,
        const ledger::View& view,
        const ledger::Command& command,
        const ledger::Envelope& envelope
    )
        : request_(request),
          view_(view),
          type_(command.type),
          body_(command.body) {
        for (const ledger::EnvelopeSignature& signature : envelope.signatures) {
            if (auto key = find_key(view, signature.keyid)) {
                signers_.push_back(std::move(*key));
            }
        }
    }

    bool passes() const {
        if (type_.starts_with("activity.")) {
            return is_signed_by_member() || may_read_its_batch();
        }
        if (type_.starts_with("clearing.")) {
            return is_party_to_months();
        }
        if (body_.find("redemption") != nullptr || type_ == "voucher.use") {
            return is_party_to_redemption();
        }
        const auto account = Account::parse(body_.text_in("account"));
        if (!account || type_ == "account.open") {  // importers ask it whether an account exists
            return true;
        }
        if (names_user(view_, *account)) {
            return is_party_to(account->text());
        }
        // The balance of a member or venue would reveal the amount of a single gift.
        const bool reads_gifts =
            type_.starts_with("credit.") && !older_rules::lacks_k_anonymity(view_.head().rules);
        return !reads_gifts || is_signed_by_member() || is_party_to(account->text());
    }

private:
    bool is_signed_by_member() const { return std::ranges::any_of(signers_, &KeyRow::of_member); }

    // Whether the member or its acquirer signed.
    bool is_signed_for(const std::string& member) const {
        return std::ranges::any_of(signers_, [&](const KeyRow& key) {
            return is_responsible_for(view_, key.owner, member);
        });
    }

    bool is_party_to(const std::string& account) const {
        const auto row = find_account(view_, account);
        const auto is_registrar = [&](const KeyRow& key) {
            const auto member = find_member(view_, key.owner);
            return member &&
                   member->grant(ledger::Role::registrar, {}, view_.head().time) != nullptr;
        };
        const bool takes_registrar = type_ == "account.settle" || type_ == "account.thaw" ||
                                     type_ == "account.vouch" ||
                                     (type_ == "account.freeze" && body_.find("until") != nullptr);
        return is_signed_for(account) || (row && is_signed_for(custodian_of(view_, *row))) ||
               (takes_registrar && std::ranges::any_of(signers_, is_registrar)) ||
               may_read_account(request_, view_, account, "account");
    }

    bool is_party_to_redemption() const {
        const auto voucher = Hash::from_hex(body_.text_in("voucher"));
        const auto id = type_ == "voucher.use" && voucher
                            ? find_voucher(view_, *voucher)
                            : CommandId::from_hex(body_.text_in("redemption"));
        const auto redemption = id ? find_redemption(view_, *id) : std::nullopt;
        if (!redemption) {  // a till has to tell a mistyped code, and the log lists all ids
            return is_signed_by_member();
        }
        const std::string merchant(merchant_of(*redemption));
        const auto counter = authorize_pos(request_, view_);
        const bool is_shop = is_signed_for(merchant) ||
                             (counter && !is_suspended(view_, counter->reader.member) &&
                              is_responsible_for(view_, counter->reader.member, merchant));
        // voucher.ask would show the shop which of its sales belong to a frozen account.
        return (is_shop && type_ != "voucher.ask") || is_party_to(redemption->account.text());
    }

    // A verdict or revocation can differ from another one by a single ride. The outcomes of a
    // submission tell whether an account is closed, and how much of a cap it has used.
    bool may_read_its_batch() const {
        if (type_ == "activity.submit") {
            const auto reader = authorize_member(request_, view_);
            return reader && reader->member == body_.text_in("provider");
        }
        const auto id = CommandId::from_hex(body_.text_in("batch"));
        const auto batch = id ? find_batch(view_, *id) : std::nullopt;
        return !batch || may_read_batch(request_, view_, *id, *batch, PersonalData::allocations);
    }

    // Yes or no would tell what two members owe each other after a few tries.
    bool is_party_to_months() const {
        const auto reader = authorize_member(request_, view_);
        const auto is_own = [&](const std::string& member) {
            return is_signed_for(present_member(view_, member)) ||
                   (reader && is_responsible_for(view_, reader->member, member));
        };
        const auto is_closing_of_own = [&](const std::string& text) {
            const auto id = CommandId::from_hex(text);
            const auto pair = id ? find_closing(view_, *id) : std::nullopt;
            return pair ? is_own(pair->first) || is_own(pair->second) : is_signed_by_member();
        };
        return type_ == "clearing.paid"
                   ? std::ranges::all_of(texts_in("closings"), is_closing_of_own)
                   : std::ranges::any_of(texts_in("members"), is_own);
    }

    std::vector<std::string> texts_in(std::string_view member) const {
        std::vector<std::string> texts;
        const JsonValue* found = body_.find(member);
        if (found != nullptr && found->array() != nullptr) {
            for (const JsonValue& each : *found->array()) {
                texts.push_back(each.string() != nullptr ? *each.string() : std::string());
            }
        }
        return texts;
    }

    const Request& request_;
    const ledger::View& view_;
    const std::string& type_;
    const JsonValue& body_;
    std::vector<KeyRow> signers_;
};

Error party_required(ErrorCode code) {
    return refuse(
               code,
               "what the command names does not exist, or no party to it has signed; a dry run may "
               "send a party's read credential instead"
    )
        .error();
}

}  // namespace

void guard_dry_run(
    const Request& request, const ledger::View& view, Result<CheckedCommand>& command
) {
    if (!command || !command->request.dry_run) {
        return;
    }
    const SignedCommand& sent = *command->request.command;
    if (PartyCheck(request, view, sent.payload, sent.envelope).passes()) {
        return;
    }
    if (sent.payload.type.starts_with("clearing.") && sent.envelope.signatures.empty()) {
        command = std::unexpected(party_required(ErrorCode::forbidden));  // the released answer
        return;
    }
    Submitted& refused = command->known.emplace();
    refused.simulated = true;
    refused.outcome.command = sent.payload.id;
    refused.outcome.type = sent.payload.type;
    refused.outcome.time = std::max(request.received, view.head().time);
    refused.outcome.error = party_required(ErrorCode::signatures_insufficient);
    command->request.until_certified = false;
}

Error redacted_refusal(
    const Request& request,
    const ledger::View& view,
    const SignedCommand& command,
    const Submitted& submitted
) {
    Error error = *submitted.outcome.error;
    // The header of a batch is public, but the message can quote one of its records.
    if (submitted.outcome.replayed && !submitted.has_records &&
        error.code != ErrorCode::records_root_mismatch) {
        Error bare =
            refuse(error.code, "send the batch with its records to read the reason").error();
        bare.reason = error.reason;
        bare.index = error.index;
        return bare;
    }
    if (submitted.simulated || error.code != ErrorCode::signatures_insufficient) {
        return error;
    }
    // The message names the missing signer. The signatures of a repeated command are not verified,
    // so those of the first one count.
    const auto row = submitted.outcome.replayed ? view.command(command.payload.id) : std::nullopt;
    const ledger::Envelope first =
        row ? view.envelope(*row).value_or(ledger::Envelope{}) : command.envelope;
    const bool is_party = PartyCheck(request, view, command.payload, first).passes();
    return is_party ? error : party_required(error.code);
}

}  // namespace tanji::api
