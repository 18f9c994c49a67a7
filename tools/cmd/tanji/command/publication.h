// Reviews a decision before a governor signs it: the values in which a factor set, methodology,
// programme or scheme differs from its previous version, and effects that are easy to overlook. The
// present state is the node's, and is not verified.

#pragma once

#include "ledger/base/json.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/client/remote.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// A line for each value that differs: `rows[metro].value: "46700" → "40000"`. Rows are matched by
// their names, and a new order is a change. Nothing is shortened, and characters that a
// terminal would obey are escaped. The order of an object's fields is ignored.
std::vector<std::string> json_changes(const JsonValue& before, const JsonValue& after);

// A heading and these lines for the body of a command. Nothing for other types, for a first
// version, and if the node does not show the previous one: the caller then shows the whole body.
std::optional<std::string> publication_changes(
    const CliContext& tool, Remote& remote, std::string_view type, const JsonValue& body
);

struct DecisionEffects {
    std::vector<Message> values;  // the price of a tonne or a factor, before and after
    std::vector<Message> warnings;

    std::vector<Message> lines() const;
};

// What would happen if the decision passed now.
DecisionEffects effects_of(Remote& remote, std::string_view type, const JsonValue& body);

// Prints the changes and effects to stderr. Returns whether there was a warning.
bool review_decision(const CliContext& tool, std::string_view type, const JsonValue& body);
void review_and_decide(
    const CliContext& tool, std::string_view type, std::string_view body, const SendOptions& send
);

// Reviews the draft and passes it to decide(). An interactive user confirms warnings. Fails for
// version 2 of a body before rules 5.
void publish(const CliContext& tool, const Draft& draft, const SendOptions& send);

// Sets `earns_from` to null if it and the earning terms are those of the previous version. The
// ledger then keeps that start, whereas it would refuse a day that has begun.
JsonValue with_inherited_start(Remote& remote, JsonValue programme);

// The problem, if the programme has budgets but no scheme of grants.
std::optional<Message> unusable_budgets(Remote& remote, const JsonValue& programme);

// A listed scheme with `issues` as it was published. The API shows grants as `points-only`.
JsonValue scheme_as_published(JsonValue scheme);

}  // namespace tanji::tools
