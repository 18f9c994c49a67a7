#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "tests/model/act.h"

// Writes the fields of a command's body.
namespace tanji::model {

void write_fields(JsonWriter& out, const PublishOffer& body);
void write_fields(JsonWriter& out, const ReviseOffer& body);
void write_fields(JsonWriter& out, const Restock& body);
void write_fields(JsonWriter& out, const CloseOffer& body);
void write_fields(JsonWriter& out, const Reserve& body, const std::string& redemption);
void write_fields(JsonWriter& out, const Confirm& body);
void write_fields(JsonWriter& out, const Release& body);
void write_fields(JsonWriter& out, const Refund& body);

void write_fields(JsonWriter& out, const Grams& body);
void write_fields(JsonWriter& out, const FileInventory& body);
void write_fields(JsonWriter& out, const ClaimGreen& body);

void write_fields(JsonWriter& out, const ReportUnpaid& body);
void write_fields(JsonWriter& out, const UseVoucher& body);
void write_fields(JsonWriter& out, const AskVoucher& body);
void write_fields(JsonWriter& out, const SendVoucher& body);
void write_fields(JsonWriter& out, const CloseMonth& body);
void write_fields(JsonWriter& out, const ConfirmPayment& body);

void write_fields(JsonWriter& out, const Rekey& body);
void write_fields(JsonWriter& out, const Recover& body);
void write_fields(JsonWriter& out, const Object& body);
void write_fields(JsonWriter& out, const Settle& body);
void write_fields(JsonWriter& out, const Freeze& body);
void write_fields(JsonWriter& out, const Thaw& body);
void write_fields(JsonWriter& out, const CloseAccount& body);
void write_fields(JsonWriter& out, const EraseAccount& body);
void write_fields(JsonWriter& out, const Vouch& body);

void write_fields(JsonWriter& out, const Suspend& body);
void write_fields(JsonWriter& out, const Restore& body);
void write_fields(JsonWriter& out, const Remove& body);
void write_fields(JsonWriter& out, const GrantRole& body);
void write_fields(JsonWriter& out, const EndRole& body);
void write_fields(JsonWriter& out, const LimitRole& body);
void write_fields(JsonWriter& out, const RevokeKey& body);
void write_fields(JsonWriter& out, const AddDrawKey& body);
void write_fields(JsonWriter& out, const PublishScheme& body);
void write_fields(JsonWriter& out, const SetThreshold& body);
void write_fields(JsonWriter& out, const WithdrawMethod& body);
void write_fields(JsonWriter& out, const ReviewScheme& body);
void write_fields(JsonWriter& out, const Rename& body);
void write_fields(JsonWriter& out, const ActivateRules& body);

// These contain keys, which prove that they belong to a member of this ledger.
void write_fields(JsonWriter& out, const Admit& body, const Hash& chain);
void write_fields(JsonWriter& out, const EnrolShop& body, const Hash& chain);
void write_fields(JsonWriter& out, const AddKey& body, const Hash& chain);

// An amount, a count or a time that is not negative.
inline std::uint64_t natural(std::int64_t number) {
    return static_cast<std::uint64_t>(number);
}
void put_title(JsonWriter& out);
void put_amount_or_null(JsonWriter& out, std::string_view name, Amount amount);
void put_instruction(JsonWriter& out, bool instructed);

}  // namespace tanji::model
