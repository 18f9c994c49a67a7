// `tanji clearing`: the monthly settlement between members. It lists months, closes them, confirms
// payments and proposes a multilateral netting. Before a member signs a closing, the rows are
// checked against the month's sums and digest (settled.h). Netting is greedy, not always minimal.
// Also declares reconciliation (compare_sales.cpp), statements (statement.cpp), all statements of a
// month at once (whole_month.cpp) and the payment table (payment_table.cpp).

#pragma once

#include "ledger/base/amount.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/terminal/cli_context.h"

#include <map>
#include <string>
#include <vector>

namespace tanji::tools {

struct ProposedPayment {
    std::string payer;
    std::string payee;
    Int128 value = 0;
};

// Payments that settle all debts: at most one fewer than there are members. `nets` has what each
// member is owed (positive) or owes (negative). The same nets give the same payments. REQUIRES: the
// nets sum to zero.
std::vector<ProposedPayment> settle(std::map<std::string, Int128> nets);

struct StatementOptions {
    std::string month;
    std::string programme;  // empty: all
    std::string member;     // empty: the member that owns --key
    std::string out;
    bool csv = false;
};
void statement(CliContext& tool, const StatementOptions& options);

struct ClearingOptions {
    std::string month;
    std::string programme;
    std::string with;    // the other member
    std::string member;  // empty: the member that owns --key
    std::string file;    // check: the user's own list
    std::string amount;  // check: its column of amounts; empty: by the headings
    SendOptions send;
    std::vector<std::string> except;         // members whose statements are left alone
    std::vector<std::string> closing_files;  // that other members have signed
};
void list_clearing(CliContext& tool, const ClearingOptions& options);
void check_clearing(CliContext& tool, const ClearingOptions& options);
void close_clearing(CliContext& tool, const ClearingOptions& options);
void close_month(CliContext& tool, const ClearingOptions& options);
void net_clearing(CliContext& tool, const ClearingOptions& options);

struct PaymentOptions {
    std::vector<std::string> closings;  // or one month
    ClearingOptions statements;         // which of that month
    std::string value;
    std::string reference;
    bool is_instalment = false;  // it counts although an equal payment is confirmed
    SendOptions send;
};
void confirm_payment(CliContext& tool, const PaymentOptions& given);
void confirm_month(CliContext& tool, const PaymentOptions& payment);

struct PaymentTableOptions {
    std::string month;
    std::string member;    // empty: the member that owns --key
    std::string accounts;  // the payer's list of bank details
    std::string out;
    bool csv = false;
};
void export_payments(CliContext& tool, const PaymentTableOptions& options);

struct SentOptions {
    std::string month;
    std::vector<std::string> references;  // empty: those that the last table could pay
    std::string member;                   // empty: the member that owns --key
    bool undo = false;
};
void mark_sent(CliContext& tool, const SentOptions& options);

}  // namespace tanji::tools
