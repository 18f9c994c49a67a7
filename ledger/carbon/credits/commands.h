// The commands that transfer, assign, retire and cancel credits. Each makes its checks in the order
// of docs/rules.md and then one posting (book.h), so a balance cannot be overdrawn or spent twice.
// Each also decides whether its leaf is sealed, and what a sealed leaf shows.

#pragma once

#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/carbon/parties/execution.h"

#include <cstdint>
#include <optional>
#include <string>

namespace tanji::ledger {

// Moves grams between two members. Users cannot transfer, so such a command is refused and its leaf
// shows nothing.
struct CreditTransfer {
    Account account;
    Account to;
    std::string credit_class;
    Amount amount = 0;
    std::optional<std::string> memo;
    bool instructed = false;

    static CreditTransfer read(JsonReader& body);
    bool is_sealed(const Reader& reader) const;
    Status apply(Execution& execution) const;
};

// A user gives grams to a member (归集) or to a venue (捐赠). From rules 5 on, a venue can sell its
// grams to a member.
struct CreditAssign {
    Account account;
    Account to;
    std::string credit_class;
    Amount amount = 0;
    std::string purpose;  // assign, donate
    bool instructed = false;

    static CreditAssign read(JsonReader& body);
    bool is_sealed(const Reader& reader) const;
    // From rules 3 on, the leaf does not say how much it was. The amount can be that of a single
    // ride.
    void write_public(JsonWriter& out, const Reader& reader, const Salt& salt, std::uint64_t rules)
        const;
    Status apply(Execution& execution) const;
};

// Uses grams for good, for a beneficiary and a purpose. Version 2 can name an inventory instead of
// a beneficiary, and then covers it.
struct CreditRetire {
    Account account;
    std::string credit_class;
    Amount amount = 0;
    std::string purpose;
    std::optional<std::string> beneficiary;
    std::optional<Hash> commitment;
    std::string statement;
    std::optional<CommandId> inventory;  // only in version 2
    bool instructed = false;

    static CreditRetire read(JsonReader& body);
    static CreditRetire read_2(JsonReader& body);
    bool is_sealed(const Reader& reader) const;
    void write_public(JsonWriter& out, const Reader& reader, const Salt& salt) const;
    Status apply(Execution& execution) const;
};

// Pays an obligation with grams of the same scheme.
struct CreditCancel {
    Account account;
    std::string credit_class;
    Amount amount = 0;
    bool instructed = false;

    static CreditCancel read(JsonReader& body);
    // From rules 4 on always, because the amount can be that of one revoked ride.
    bool is_sealed(const Reader& reader, std::uint64_t rules) const;
    Status apply(Execution& execution) const;
};

}  // namespace tanji::ledger
