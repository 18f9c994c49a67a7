#include "tools/cmd/tanji/month/repeated_payments.h"

#include "ledger/base/crypto.h"
#include "ledger/base/text.h"
#include "tools/lib/table/encoding.h"

#include <algorithm>
#include <set>
#include <span>
#include <tuple>

namespace tanji::tools {
namespace {

std::string reference_key(const std::string& reference) {
    std::string key = lowercase(table::ordinary(table::trimmed(reference)));
    std::erase_if(key, [](unsigned char c) { return c <= ' '; });
    return key;
}

[[noreturn]] void fail_as_confirmed(const ReceivedPayment& payment) {
    fail(
        Exit::refused,
        "{} {} with the reference {} is already confirmed. If your bank has received another such "
        "payment, add --instalment",
        exact_money(payment.value),
        payment.month.currency,
        payment.reference
    );
}

struct Share {
    LeafIndex leaf = 0;
    std::string closing;
    Amount value = 0;

    auto operator<=>(const Share&) const = default;
};

// What `months` have got under the payment's reference from a payer of `paid`, oldest first.
std::vector<Share> shares_of(
    const ReceivedPayment& payment,
    const std::vector<SettledMonth>& paid,
    const std::vector<SettledMonth>& months
) {
    const auto parties = [](const SettledMonth& month) {
        return std::tie(month.payer, month.payee, month.currency);
    };
    std::vector<Share> shares;
    for (const SettledMonth& month : months) {
        for (const ConfirmedShare& share : month.payments) {
            if (reference_key(share.reference) == reference_key(payment.reference) &&
                std::ranges::contains(paid, parties(month), parties)) {
                shares.emplace_back(share.leaf, month.closing, share.value);
            }
        }
    }
    std::ranges::sort(shares);
    return shares;
}

// A closing knows only its share of a transfer, and one transfer can take several commands. So it
// is a run of consecutive shares in which no closing occurs twice. Returns the sum of the first
// such run, as far as it stays within `value`.
Amount first_transfer(std::span<const Share> shares, Amount value) {
    std::set<std::string> closings;
    Amount sum = 0;
    for (const Share& share : shares) {
        if (!closings.insert(share.closing).second || share.value > value - sum) {
            break;
        }
        sum += share.value;
    }
    return sum;
}

// The ledger has applied the payment's first command in this leaf, but perhaps not its others.
[[noreturn]] void fail_as_begun(
    const ReceivedPayment& payment, const std::vector<SettledMonth>& months, LeafIndex leaf
) {
    std::vector<Share> shares = shares_of(payment, {payment.month}, months);
    std::erase_if(shares, [&](const Share& share) { return share.leaf < leaf; });
    const Amount confirmed = first_transfer(shares, payment.value);
    if (confirmed == 0 || confirmed == payment.value) {  // none: `months` were read before that
        fail_as_confirmed(payment);
    }
    fail(
        Exit::refused,
        "only {0} of the {1} {2} with the reference {3} is confirmed so far. The person who began "
        "can finish it with tanji resume. If they cannot, confirm the rest for the unpaid "
        "closings, "
        "with --value {4}",
        exact_money(confirmed),
        exact_money(payment.value),
        payment.month.currency,
        payment.reference,
        exact_money(payment.value - confirmed)
    );
}

}  // namespace

void check_new_payment(
    const ReceivedPayment& payment,
    const std::vector<SettledMonth>& paid,
    const std::vector<SettledMonth>& months
) {
    const std::vector<Share> shares = shares_of(payment, paid, months);
    for (auto first = shares.begin(); first != shares.end(); ++first) {
        if (first_transfer({first, shares.end()}, payment.value) == payment.value) {
            fail_as_confirmed(payment);
        }
    }
}

bool has_reference(const SettledMonth& month, const std::string& reference) {
    return std::ranges::any_of(month.payments, [&](const ConfirmedShare& share) {
        return reference_key(share.reference) == reference_key(reference);
    });
}

// IDs are public. A month's digest is not, and so keeps outsiders from guessing the payment. That
// of the two members' first month is the same for every closing, and no longer changes.
CommandId payment_id(
    const ReceivedPayment& payment, const std::vector<SettledMonth>& months, std::uint64_t number
) {
    const SettledMonth* first = &payment.month;
    for (const SettledMonth& each : months) {
        if (each.members == first->members &&
            std::tie(each.month, each.programme) < std::tie(first->month, first->programme)) {
            first = &each;
        }
    }
    const Hash hash = sha256(fmt::format(
        "tanji/payment@v1\n{} {} {} {} {} {}",
        first->digest.hex(),
        payment.month.payer,
        payment.month.currency,
        payment.value,
        number,
        reference_key(payment.reference)
    ));
    return *CommandId::from(hash.view().substr(0, CommandId::length));
}

CommandId unused_payment_id(
    Remote& remote,
    const ReceivedPayment& payment,
    const std::vector<SettledMonth>& months,
    bool is_instalment,
    const std::set<CommandId>& reserved
) {
    for (std::uint64_t number = 0;; ++number) {
        const CommandId id = payment_id(payment, months, number);
        const JsonValue command = remote.get_json("/v1/commands/" + id.hex());
        const std::string status = text_of(command, "status");
        if (status == "applied" && !is_instalment) {
            fail_as_begun(payment, months, number_of(command, "leaf_index"));
        }
        if (status != "applied" && status != "refused" && !reserved.contains(id)) {
            return id;
        }
    }
}

}  // namespace tanji::tools
