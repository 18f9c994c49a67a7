// Shared helpers for JSON replies, and the JSON of schemes, credit classes, batches, retirements
// and documents. Fields have a fixed order, so equal objects give equal bytes and equal ETags.

#pragma once

#include "api/service/service.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/view.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

void write_bilingual(
    JsonWriter& out, std::string_view name, std::string_view zh, std::string_view en
);
void write_time(JsonWriter& out, std::string_view name, TimeMs time);
// Writes null for no time and for `time_never`.
void write_time_or_null(JsonWriter& out, std::string_view name, TimeMs time);

// Writes an object, or null unless it `exists`. `write` writes its members.
template <typename Write>
void write_object_or_null(JsonWriter& out, std::string_view name, bool exists, Write write) {
    out.name(name);
    if (exists) {
        out.open_object();
        write();
        out.close_object();
    } else {
        out.null();
    }
}
// Writes an array with an object for each row. `write` writes its members.
template <typename Rows, typename Write>
void write_objects(JsonWriter& out, std::string_view name, const Rows& rows, Write write) {
    out.name(name).open_array();
    for (const auto& row : rows) {
        out.open_object();
        write(row);
        out.close_object();
    }
    out.close_array();
}

// {"index","size","certified_size","time","consistency"}
void write_as_of(JsonWriter& out, const ledger::View& view, bool local);

std::string scheme_json(const ledger::View& view, const ledger::Scheme& scheme);
// Which amounts an answer has: the public ones, or also those that need a credential.
enum class Figures : std::uint8_t { open, all };
// Whether the answer may use only the published figures of rules 4. An amount that does not follow
// from them is null: any second number could be subtracted from a figure.
bool is_limited_to_figures(const ledger::View& view, Figures figures);
void write_amount_or_null(JsonWriter& out, std::string_view name, bool is_shown, Int128 amount);

// What the log shows of a class. From rules 4 on that is its figures and retirements, and `held`
// includes the reserve.
ledger::ClassSupply public_supply(
    const ledger::View& view, std::string_view credit_class, const ledger::ClassSupply& exact
);
// REQUIRES: for Figures::open, `supply` is from public_supply().
std::string class_json(
    const ledger::View& view,
    std::string_view credit_class,
    const ledger::ClassSupply& supply,
    Figures figures
);
void write_batch(
    JsonWriter& out,
    const ledger::View& view,
    const CommandId& id,
    const ledger::BatchRow& batch,
    Figures figures
);
// For a user, `account` is the commitment from the leaf and not the account itself, and `statement`
// is empty unless the reader may read the account.
std::string retirement_json(
    const ledger::View& view,
    const CommandId& id,
    const ledger::Retirement& retirement,
    bool may_read_account = false
);
void write_retirement(
    JsonWriter& out,
    const ledger::View& view,
    const CommandId& id,
    const ledger::Retirement& retirement,
    bool may_read_account
);
// Whether a user retired the grams, and not a member or venue.
bool is_of_user(const ledger::View& view, const ledger::Retirement& retirement);
std::string document_json(
    std::string_view ref, const ledger::DocumentRow& row, std::optional<TimeS> withdrawn_from
);

// The field `counts`: the number of records with each outcome.
void write_counts(JsonWriter& out, const ledger::BatchRow& batch);

// The value as canonical JSON, or null.
void write_value(JsonWriter& out, std::string_view name, const JsonValue* value);

}  // namespace tanji::api
