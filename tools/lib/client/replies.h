// A node's replies about batches, offers, redemptions and accounts, as far as programs use them.
// api/openapi.json describes the fields. No reader invents a value: it throws a Failure that names
// the object and the field if one is missing or has another type. Its cause is `unavailable`.
// Unknown fields are ignored, and states are texts, so the replies of newer nodes stay readable.
//
// A field is optional if it may be null, or if its comment says who omits it. `rules` are those
// that the ledger is known to have: what every node of such a ledger sends is required.

#pragma once

#include "ledger/base/json.h"
#include "tools/lib/client/commands.h"
#include "tools/lib/text/message.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::client {

// GET /v1/activities/{id}, or an element of that list.
struct Batch {
    std::string id;
    std::string state;
    std::string methodology;
    std::string factors;
    std::uint64_t count = 0;
    std::uint64_t conflicts = 0;
    std::uint64_t block = 0;
    std::vector<std::int64_t> leaves;
    JsonValue header;
    std::optional<std::string> programme;
    std::optional<std::string> verifier;
    std::optional<TimeMs> submitted_at;
    std::optional<TimeMs> issued_at;
    // Omitted before rules 4. From then on, every batch with `issued_at` has `correctable_until`.
    std::optional<std::string> corrects;
    std::optional<TimeMs> correctable_until;
    // Omitted in lists, and without an attestation of version 3.
    std::optional<std::string> method;
    // Indexes of records. Omitted in lists, and if the node lacks the records. Only provider and
    // verifier get `erased`, from rules 3 on, and only the provider `released`, from rules 4 on.
    std::optional<std::vector<std::int64_t>> erased;
    std::optional<std::vector<std::int64_t>> released;
};
Batch read_batch(const JsonValue& reply, std::uint64_t rules);

// GET /v1/offers/{offer}
struct Offer {
    std::string programme;
    OfferTerms terms;
    bool has_stock = false;
    std::optional<bool> pickup;  // omitted by nodes that know only rules 1
};
Offer read_offer(const JsonValue& reply, std::uint64_t rules);

// GET /v1/redemptions/{id}
struct Redemption {
    struct Voucher {
        std::string commitment;
        std::string release;
        std::optional<std::string> sealed;  // both omitted by nodes that know only rules 1
        std::optional<TimeMs> used_at;
    };

    std::string state;
    std::string offer;
    std::string merchant;
    std::uint64_t quantity = 0;
    Amount points = 0;
    Amount confirmed = 0;
    Amount refunded = 0;
    TimeMs reserved_at = 0;
    TimeMs hold_until = 0;
    std::optional<TimeMs> confirmed_at;
    std::optional<TimeMs> refund_until;
    std::optional<Voucher> voucher;
    std::vector<std::string> commands;  // of its steps
    // Omitted by nodes that know only rules 1.
    std::optional<Message> title;
    std::optional<bool> demands_pickup;
    std::optional<std::string> pickup_commitment;
    std::optional<std::string> box;
    std::optional<TimeMs> sold_at;
    std::optional<std::uint64_t> till;
    std::optional<std::string> invoice;
    // Omitted by nodes that do not know rules 4.
    std::optional<std::uint64_t> returned;
    std::optional<std::uint64_t> remaining;

    // The units that a refund pays for, together with the fractions left by earlier ones.
    // REQUIRES: it was read with rules that have refunds by units.
    std::uint64_t refunded_units(Amount refund) const;
};
Redemption read_redemption(const JsonValue& reply, std::uint64_t rules);

// GET /v1/accounts/{account}
struct AccountView {
    struct Key {
        std::string public_key;  // in base64
        std::optional<TimeMs> from;
        std::optional<TimeMs> until;
    };
    struct Change {
        std::string kind;
        TimeMs at = 0;
    };

    std::string account;
    std::string kind;
    std::string state;
    TimeMs as_of = 0;
    std::map<std::string, Amount> available_points;  // by programme
    std::map<std::string, Amount> held_credits;      // by class
    std::optional<TimeMs> erasure_asked_at;          // omitted if nobody asked for one
    // Omitted by nodes that know only rules 1.
    std::optional<std::vector<Key>> keys;
    std::optional<Change> change;
    std::optional<TimeMs> closed_at;
    std::optional<TimeMs> frozen_until;  // by a freeze or a suspension; nothing if there is no end
    std::optional<TimeMs> suspended_until;  // omitted unless it is suspended

    // Whether the key, in base64, could sign for the account at `as_of`.
    bool has_valid_key(std::string_view key) const;
};
AccountView read_account(const JsonValue& reply, std::uint64_t rules);

}  // namespace tanji::client
