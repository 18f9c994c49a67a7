// Reads clearing months and their rows from a node (docs/api.md, "Clearing"), and checks that the
// rows reproduce the month's count, sums and digest, which is a SHA-256 hash chain. That shows only
// that the node is consistent. DebtsAudit goes further during an audit, and proves the rows against
// the public log.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/verify/audit/replay.h"
#include "tools/cmd/tanji/month/clearing.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/cmd/terminal/cli_context.h"

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

// What a bank transfers for a debt. It is rounded down, because the ledger refuses more than the
// debt, and a rest below a cent counts as paid.
constexpr Amount whole_cents(Amount micro) {
    return micro - micro % 10'000;
}

// What one confirmation has paid of one closing.
struct ConfirmedShare {
    LeafIndex leaf = 0;
    std::string reference;
    Amount value = 0;
};

struct SettledMonth {
    std::string programme;
    std::string month;                   // 2026-12
    std::array<std::string, 2> members;  // sorted
    std::array<ledger::Owes, 2> owes;    // what the first owes the second, and the second the first
    std::uint64_t rows = 0;
    Hash digest;
    std::string currency;
    std::string payer;  // after one debt was set off against the other; empty if nothing is left
    std::string payee;
    Amount value = 0;
    Amount paid = 0;
    std::string state;  // open, over, closed, paid
    TimeMs ends_at = 0;
    bool one_signature = false;  // is enough to close it
    std::string closing;
    std::vector<ConfirmedShare> payments = {};

    Amount payable() const { return whole_cents(value); }
    Amount due() const { return whole_cents(value - paid); }
    bool concerns(const std::string& member) const {
        return members[0] == member || members[1] == member;
    }
    const std::string& partner_of(const std::string& member) const {
        return members[0] == member ? members[1] : members[0];
    }
};

// Fails as refused while the month is running.
void check_over(const SettledMonth& month);

void print_months(const CliContext& tool, const std::vector<SettledMonth>& months);

// The body of clearing.close. The two members sign exactly these sums.
std::string closing_body(const SettledMonth& month);
// The body of clearing.paid.
std::string payment_body(
    const std::vector<std::string>& closings, Amount value, const std::string& reference
);

enum class TransferKind : std::uint8_t { statements, reimbursement };

// `TJ2026127F3A09C1`: short enough for any bank's remark field. Payer and payee compute the same.
std::string transfer_reference(
    TransferKind kind,
    const std::string& month,
    const std::string& payer,
    const std::string& payee,
    const std::string& currency
);

// The member that --member names, or else the one that owns --key.
std::string settling_member(const AuthorisedReader& reader, const std::string& named);

// Which months to read. Empty fields mean all.
struct MonthFilter {
    std::string month;
    std::string programme;
    std::string member;
};

// Fails if `text` is not a month such as 2026-12.
void check_month(const std::string& text);

// The list of these months at the node.
std::string months_target(const MonthFilter& filter);
// The months that the reader may see, sorted by programme, month and members.
std::vector<SettledMonth> read_months(AuthorisedReader& reader, const MonthFilter& filter);

// Fails as not found, for a ledger or month without rows.
[[noreturn]] void no_months(AuthorisedReader& reader, const MonthFilter& filter);

struct SettledRow {
    LeafIndex leaf = 0;
    TimeMs time = 0;
    bool is_refund = false;
    std::string redemption;
    std::string offer;
    std::uint64_t quantity = 0;
    std::string debtor;  // may be a shop, for which `payer` settles
    std::string creditor;
    std::string payer;
    Amount points = 0;
    Amount value = 0;
    std::string title_zh;
    std::string title_en;
    std::string invoice;
    std::string till;
    std::optional<ledger::Owes> sale;  // the whole sale; others can owe parts of it
};

// Calls `take` for each row of the month, in order. Then fails as unproven if the rows do not have
// the month's number, digest and sums.
void read_rows(
    AuthorisedReader& reader,
    const SettledMonth& month,
    const std::function<void(const SettledRow&)>& take
);

// The clearing month that --with names, of the only programme or of --programme. Fails if there is
// none, or more than one.
SettledMonth month_with(AuthorisedReader& reader, const ClearingOptions& options);

// What the owner of a programme can prove about who owes whom. The public leaf of a sale has only
// the root of its debts; the owner may read them. Together with an audit of the log this shows that
// every debt is in a clearing month, and nothing else.
class DebtsAudit {
public:
    // `tool` has the node that shows the debts, and the key of the owner. REQUIRES: the audited log
    // is not newer than that node. Debts up to `pruned_until` are skipped.
    static DebtsAudit open(
        const CliContext& tool, const std::string& programme, TimeMs pruned_until
    );

    // Checks the debts of leaf `index`, which `replay` has taken last.
    void take(LeafIndex index, const ledger::Leaf& leaf, ledger::Replay& replay);

    // Compares the debts with the clearing months. REQUIRES: all `size` leaves were taken.
    void compare(TreeSize size);

    // After compare(): how many debts were proven, and what each member is owed or owes.
    std::uint64_t debts() const { return count_; }
    const std::map<std::string, Int128>& nets() const { return nets_; }
    const std::vector<SettledMonth>& months() const { return months_; }
    const std::string& programme() const { return programme_; }

private:
    struct Shown {
        LeafIndex leaf = 0;
        std::vector<std::string> debts;
    };
    // The debts of a month between two members, one after the other.
    struct Sum {
        std::uint64_t rows = 0;
        Hash digest;

        void add(std::string_view entry);
        bool operator==(const Sum&) const = default;
    };
    using Key = std::array<std::string, 3>;  // month, first and second member

    DebtsAudit(AuthorisedReader reader, std::string programme)
        : reader_(std::move(reader)),
          programme_(std::move(programme)) {}

    std::vector<std::string> debts_of(LeafIndex index);
    void require_right() const;
    void read_page(LeafIndex from);
    void add(
        LeafIndex index,
        const ledger::Leaf& leaf,
        const ledger::Debt& debt,
        const ledger::Replay& replay
    );

    AuthorisedReader reader_;
    std::string programme_;
    std::vector<SettledMonth> months_;
    std::optional<Failure> missing_right_;  // if the token is not the owner's
    TimeMs pruned_until_ = 0;
    std::map<std::string, Key> closings_;  // by their ids
    std::map<Key, TimeMs> closed_;         // those before the last leaf, with their time
    std::deque<Shown> shown_;
    std::string list_;  // the first page; a cursor belongs to its filters
    std::string next_;  // cursor of the next page
    bool begun_ = false;
    std::map<Key, Sum> proven_;
    std::uint64_t count_ = 0;
    std::map<std::string, Int128> nets_;
};

}  // namespace tanji::tools
