// What the point-of-sale (POS) subcommands share: parsing the code that a customer presents, a
// session with the merchant's read credential, and the reason why a redemption cannot be sold. It
// also implements `tanji sales`, the list of a day or month as a table, JSON or CSV.

#pragma once

#include "ledger/base/json.h"
#include "ledger/carbon/points/pickup_code.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/client/remote.h"
#include "tools/lib/client/replies.h"

#include <optional>
#include <string>
#include <string_view>

namespace tanji::tools {

// What a customer shows: a pickup code, or only the id of the redemption, which proves nothing.
struct PresentedCode {
    CommandId redemption;
    std::optional<ledger::PickupSecret> secret;
};
// Accepts capital and small letters.
PresentedCode parse_presented_code(const std::string& code_or_id);

// Reads a whole number, at least 1.
Amount read_count(InputErrors& errors, std::string_view option, const std::string& text);

// Fails with the advice to vote, unless the ledger has rules 4 or later.
void require_selling_rules(const LedgerInfo& facts);

// A node, and the shop for which it is asked. A key that has ended opens none.
struct PosSession {
    Remote& remote;
    LedgerInfo facts;
    MemberAccess access;
};
PosSession open_pos(const CliContext& tool, Remote& remote);
client::Redemption fetch_redemption(PosSession& counter, const CommandId& redemption);

// Failure::reason if a second node runs but cannot read. The first one has answered, so that is no
// outage, and allows no offline sale.
inline constexpr std::string_view goods_unconfirmed = "goods_unconfirmed";

enum class GoodsAgreement : std::uint8_t {
    no_second_node,
    without_title,  // one of the two withholds it, so show the offer's ID instead
    complete,
};

// No receipt proves to a merchant which goods were reserved, so one node could relabel a cheap
// order. This compares `said`, the current node's reply for `target`, with the other nodes of
// --node until one agrees about the goods. Fails as unproven if all that answer differ or refuse.
// Fails as unavailable if one runs but cannot read. Otherwise it warns if
// none answers, unless the current node runs on this machine.
GoodsAgreement compare_goods(
    const CliContext& tool,
    const Remote& remote,
    const std::string& target,
    const Fields& fields,
    const JsonValue& said
);
// fetch_redemption() and compare_goods().
client::Redemption fetch_agreed_redemption(
    const CliContext& tool, PosSession& counter, const CommandId& redemption
);

client::Offer fetch_offer(Remote& remote, const std::string& offer);

// `10:42`, with the date unless it is today. In the time zone of the ledger.
std::string clock_text(TimeMs time);
// `sold at 10:42 by till 2`, or why else the redemption cannot be handed over any more.
CliError why_not(const client::Redemption& redemption);

// A repeated command gets the ledger's first answer, which knows of no later refund. These refuse
// one with `redemption_state`.
void check_not_refunded(const client::Redemption& redemption);
void check_voucher_not_refunded(const JsonValue& voucher);

}  // namespace tanji::tools
