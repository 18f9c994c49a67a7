#include "ledger/state/execution/command_outcome.h"

#include "ledger/base/messages.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <utility>

namespace tanji::ledger {
namespace {

// The error code as words, for a refusal whose message is not in the catalogue. Tests check that
// this never happens.
std::string words_of(std::string_view code) {
    std::string words(code);
    std::ranges::replace(words, '_', ' ');
    return words;
}

Error refusal_of(const CommandRow& row) {
    Error refused = {
        .code = error_code_of(row.code).value_or(ErrorCode::internal),
        .detail = row.detail,
        .pointer = row.pointer,
        .reason = row.reason,
        .index =
            row.index < 0 ? std::nullopt : std::optional(static_cast<std::uint64_t>(row.index)),
    };
    if (refused.detail.empty()) {
        const MessageTemplate* message = find_message(row.message);
        refused.detail = message != nullptr
                             ? fill_in(message->english, params_of(*message, row.values))
                             : words_of(row.code);
        refused.pattern = message != nullptr ? message->english : std::string_view();
        refused.values = row.values;
    }
    return refused;
}

}  // namespace

void store_refusal(CommandRow& row, const Error& refused, std::uint64_t rules) {
    row.code = name_of(refused.code);
    row.reason = refused.reason;
    row.index = refused.index ? static_cast<std::int64_t>(*refused.index) : -1;
    row.pointer = refused.pointer;
    if (older_rules::stores_refusal_message(rules)) {
        row.detail = older_rules::stored_detail(refused);
        return;
    }
    if (const MessageTemplate* message = find_pattern(refused.pattern)) {
        row.message = message->name;
        row.values = refused.values;
    }
}

CommandOutcome make_outcome(const CommandId& id, const CommandRow& row, std::string leaf_text) {
    CommandOutcome outcome = {
        .command = id,
        .type = row.type,
        .block = row.block,
        .leaf = row.leaf,
        .time = row.time,
        .replayed = false,
        .leaf_text = std::move(leaf_text),
    };
    if (!row.applied) {
        outcome.error = refusal_of(row);
    }
    return outcome;
}

CommandOutcome recorded_outcome(const Reader& reader, const CommandId& id, const CommandRow& row) {
    auto outcome = make_outcome(id, row, reader.get(schema::leaf(row.leaf)).value_or(""));
    outcome.replayed = true;
    return outcome;
}

Amount balance_of(const Reader& reader, const Account& account, std::string_view unit) {
    if (is_class_unit(unit)) {
        return find_holding(reader, account, unit).held;
    }
    const Purse purse = find_purse(reader, account, unit);
    return purse.available - purse.shortfall;
}

Amount change_of_balance(const Line& line, std::string_view account) {
    const std::string_view spendable =
        is_class_unit(line.unit) ? name_of(CreditBucket::held) : name_of(PointsBucket::available);
    const auto counts = [&](const std::optional<Account>& owner, std::string_view bucket) {
        return owner && owner->text() == account && bucket == spendable;
    };
    const Amount gained = counts(line.to_account, line.to) ? line.amount : 0;
    const Amount lost = counts(line.from_account, line.from) ? line.amount : 0;
    return gained - lost;
}

}  // namespace tanji::ledger
