#pragma once

#include "ledger/view.h"
#include "tests/model/model.h"

#include <map>
#include <string>

// The state of model and ledger in comparable form: name → value. Zero values are left out.
namespace tanji::model {

using Facts = std::map<std::string, std::string>;

// Members, proposals, and the keys of accounts.
Facts party_facts(const Books& books);
Facts party_facts(const ledger::Reader& store, const Books& named);

// All amounts but those of batches and redemptions.
Facts balances(const Books& books);
Facts balances(const ledger::View& view, const Books& named);

Facts batch_facts(const Books& books, const std::string& name);
Facts batch_facts(const ledger::Reader& store, const Books& named, const std::string& name);

Facts redemption_facts(const Books& books, const std::string& name);
Facts redemption_facts(const ledger::Reader& store, const Books& named, const std::string& name);

// Taken events, and what is left of people who asked for an erasure.
Facts erasure_facts(const Books& books);
Facts erasure_facts(const ledger::View& view, const Books& named);

// Inventories and green certificates.
Facts inventory_facts(const Books& books);
Facts inventory_facts(const ledger::Reader& store, const Books& named);

// Sales, hand-overs and clearing months: those that the block touched, or all.
Facts sale_facts(const Books& books, bool all);
Facts sale_facts(const ledger::View& view, const Books& named, bool all);

// Under rules 4: what the block's leaves say, gaps, and programmes by month. With `all`, also the
// sums of the figures.
Facts figure_facts(const Books& books, bool all);
Facts figure_facts(const ledger::View& view, const Books& named, bool all);

// What rules 5 add: shortfalls, the months of sponsors, starts of earning terms, and budgets. The
// balances include them.
Facts money_facts(const Books& books);
Facts money_facts(const ledger::View& view, const Books& named);

// Checks the ledger's purses against what the accounts have earned and spent in all commands so
// far. It uses none of the model's lots, shortfalls or lapsed points. Empty if all is right.
std::string check_accounts(const ledger::View& view, const Books& history);

// A record's result, in the words of both.
std::string result_text(std::string_view outcome, Fate fate, Amount micrograms);

// One line for each difference; empty if there is none.
std::string difference(const Facts& model, const Facts& ledger);

}  // namespace tanji::model
