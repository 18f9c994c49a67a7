#include "tools/cmd/tanji/command/repeats.h"

#include "ledger/base/text.h"

#include <algorithm>
#include <array>
#include <ostream>
#include <string_view>

namespace tanji::tools {
namespace {

// Fields of a body that can differ in a repeat. All but a refund's reason come from the clock, a
// salt, the command's ID or the state that the first attempt has changed.
constexpr auto incidental_fields = std::to_array<std::string_view>({
    "account.open owner",
    "membership.decide base",
    "offer.publish opens_at",
    "proposal.open expires_at",
    "redemption.refund reason",
    "redemption.refund stock",
    "redemption.refund units",
    "redemption.reserve box",
    "redemption.reserve pickup",
});

std::string essence_of(std::string_view type, JsonValue body) {
    if (auto* fields = std::get_if<JsonValue::Object>(&body.value)) {
        std::erase_if(*fields, [&](const JsonMember& field) {
            return contains(incidental_fields, fmt::format("{} {}", type, field.name));
        });
    }
    return to_canonical_text(body);
}

// Whether a second execution would add to the first, or can never replace it. Other commands set a
// state, such as a price.
bool is_cumulative(std::string_view type) {
    constexpr auto prefixes = std::to_array<std::string_view>(
        {"account.open",
         "account.recover",
         "activity.",
         "clearing.",
         "credit.",
         "declaration.",
         "inventory.",
         "offer.restock",
         "proposal.open",
         "redemption.",
         "voucher.use"}
    );
    return std::ranges::any_of(prefixes, [&](auto prefix) { return type.starts_with(prefix); });
}

// Empty if the node cannot tell.
std::string ledger_status_of(Remote& remote, const ledger::Command& command) {
    const auto known = remote.try_json(
        fmt::format("/v1/commands/{}?not_after={}", command.id.hex(), command.not_after)
    );
    return known ? text_of(*known, "status") : "";
}

// The next command may change such a state again. After a freeze and a thaw, the same freeze is
// therefore a new one.
void forget_applied_states(Remote& remote, std::vector<Unanswered>& commands) {
    std::erase_if(commands, [&](const Unanswered& each) {
        const bool is_done = !is_cumulative(each.command.type) &&
                             ledger_status_of(remote, each.command) == "applied";
        if (is_done) {
            forget(each.command.id);
        }
        return is_done;
    });
}

}  // namespace

Repeats::Repeats(const CliContext& tool, Remote& remote, const LedgerInfo& facts)
    : tool_(tool),
      remote_(remote),
      ledger_time_(std::max(ledger_now_ms(), facts.time)),
      commands_(unanswered_commands()) {
    std::erase_if(commands_, [&](const Unanswered& each) {
        return each.command.ledger != facts.ledger || each.envelope.signatures.empty();
    });
}

bool Repeats::has(const Draft& draft) const {
    return std::ranges::any_of(commands_, [&](const Unanswered& earlier) {
        return is_repeated_by(earlier, draft) && !is_obsolete(earlier.command);
    });
}

std::optional<ledger::Envelope> Repeats::take(const Draft& draft) {
    const auto found = std::ranges::find_if(commands_, [&](const Unanswered& earlier) {
        return is_repeated_by(earlier, draft);
    });
    if (found == commands_.end()) {
        forget_applied_states(remote_, commands_);
        return std::nullopt;
    }
    Unanswered earlier = std::move(*found);
    commands_.erase(found);
    if (is_obsolete(earlier.command)) {
        forget(earlier.command.id);
        return std::nullopt;
    }
    // Not log_info(): -q must not hide that nothing new is sent.
    const Message note =
        tr("this repeats command {}, whose outcome was unknown, and counts once. For a second one, "
           "run it again after the answer",
           earlier.command.id.hex());
    tool_.err << tool_.text(note) << '\n';
    return std::move(earlier.envelope);
}

bool Repeats::is_repeated_by(const Unanswered& earlier, const Draft& draft) const {
    if (earlier.command.type != draft.type) {
        return false;
    }
    const auto body = parse_json(draft.body);
    return body && essence_of(draft.type, *body) == essence_of(draft.type, earlier.command.body) &&
           earlier.envelope.signatures.front().keyid == load_keys(tool_, {}).front().id();
}

// An expired command gives way to a new one if it never ran, or if it set a state that may have
// changed since: last month's freeze must not stand in for today's.
bool Repeats::is_obsolete(const ledger::Command& earlier) const {
    return earlier.not_after < ledger_time_ &&
           (!is_cumulative(earlier.type) || ledger_status_of(remote_, earlier) == "expired");
}

}  // namespace tanji::tools
