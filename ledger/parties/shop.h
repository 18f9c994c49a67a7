#pragma once

#include "ledger/command/leaf.h"
#include "ledger/parties/member.h"
#include "ledger/store/state.h"
#include "ledger/value/amount.h"
#include "ledger/value/time.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Shops: merchants without a vote. The acquirer that enrolled a shop answers for it.
namespace tanji::ledger {

struct Shop {
    std::string acquirer;  // the member that enrolled it
    bool barred = false;   // the governors suspended it, so its acquirer cannot restore it

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(acquirer), barred);
    }
};
std::optional<Shop> find_shop(const Reader& reader, std::string_view member);

// The member that answers for a merchant: the acquirer of a shop, or the merchant itself.
std::string answering_member(const Reader& reader, std::string_view merchant);
// The same, but nothing if `member` is not a shop.
std::optional<std::string> acquirer_of(const Reader& reader, std::string_view member);
// Whether `member` is this merchant, or its acquirer.
bool answers_for(const Reader& reader, std::string_view member, std::string_view merchant);
// Whether they are the same member, one is a shop of the other, or both have the same acquirer.
// That also holds through several acquirers.
bool belong_together(const Reader& reader, std::string_view one, std::string_view other);

// Whether the member is suspended, or the acquirer that answers for it.
bool is_suspended(const Reader& reader, std::string_view member);

// Whether the acquirer can sign in place of the shop: not while the shop is suspended. For a closed
// shop it can, so that customers get their points back, unless the governors had suspended it.
// REQUIRES: the member exists.
bool may_sign_for(const Reader& reader, std::string_view shop);

// Up to `limit` members that are not shops, with names above `after`. Sorted.
std::vector<Member> find_members(
    const Reader& reader, std::string_view after = {}, std::size_t limit = SIZE_MAX
);
// The same for the shops that a member answers for.
std::vector<Member> find_shops(
    const Reader& reader, std::string_view acquirer, std::string_view after, std::size_t limit
);

// Whether a leaf changed a shop alone, so that nothing in it concerns who decides. A city has
// thousands of shops.
bool is_about_shop(const Reader& reader, const Leaf& leaf);

}  // namespace tanji::ledger
