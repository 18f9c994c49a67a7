// The catalogue of error messages in English and Chinese, as templates with named placeholders.
// From rules 2 on, the ledger stores only a message's name and values, and the text is formatted
// when it is read. Rewording a message therefore does not change the replicated state.

#pragma once

#include "ledger/base/result.h"

#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji {

struct MessageTemplate {
    std::string_view name;     // never changes
    std::string_view english;  // "held {held}, needed {needed}"
    std::string_view chinese;  // has the same placeholders, perhaps in another order
};

// All messages with which a command can be refused: sentences.inc and sentences_of_json.inc.
std::span<const MessageTemplate> messages();

// The message that was passed to `refuse`, here or by a node of an earlier release. Null for
// messages that the ledger never stores.
const MessageTemplate* find_pattern(std::string_view pattern);
const MessageTemplate* find_message(std::string_view name);

// Values by the names of their placeholders.
using Params = std::vector<std::pair<std::string_view, std::string>>;

// Names the values of a refusal with this message.
Params params_of(const MessageTemplate& message, std::span<const std::string> values);

// The text with its placeholders filled in. Those without a value stay empty.
std::string fill_in(std::string_view text, const Params& params);

namespace ledger::older_rules {

// The English text that ledgers under rules 1 store. It never changes, unlike `detail`.
std::string stored_detail(const Error& refused);

}  // namespace ledger::older_rules

}  // namespace tanji
