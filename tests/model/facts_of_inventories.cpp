// Inventories and green certificates: in the model and in the ledger.
#include "ledger/inventories/inventory.h"
#include "tests/ledger/world.h"
#include "tests/model/facts.h"

#include <set>

#include <fmt/format.h>

namespace tanji::model {
namespace {

using ledger::test::id_named;

constexpr std::size_t all_inventories = 1'000'000;

}  // namespace

Facts inventory_facts(const Books& books) {
    Facts facts;
    for (const auto& [name, inventory] : books.inventories) {
        const Coverage sum = books.coverage(inventory);
        facts["inventory " + id_named(name).hex()] = fmt::format(
            "{} emitted {} green {} retired {} certificates {} credits {} outside {}",
            books.state_of(inventory),
            static_cast<Amount>(sum.emitted),
            static_cast<Amount>(sum.green),
            sum.retired,
            sum.certificates,
            sum.credits,
            static_cast<Amount>(sum.outside())
        );
        for (const std::string& code : inventory.credits) {
            facts["certificate " + code] = id_named(name).hex();
        }
        for (const auto& [code, month] : inventory.codes) {
            facts["certificate " + code] = id_named(name).hex();
        }
    }
    return facts;
}

Facts inventory_facts(const ledger::Reader& store, const Books& named) {
    Facts facts;
    const auto any = [](const ledger::Inventory&) { return true; };
    for (const auto& [id, inventory] :
         find_inventories(store, std::nullopt, all_inventories, any)) {
        facts["inventory " + id.hex()] = fmt::format(
            "{} emitted {} green {} retired {} certificates {} credits {} outside {}",
            name_of(inventory.state),
            inventory.emitted,
            inventory.green(),
            inventory.retired,
            inventory.certificates,
            inventory.credits,
            inventory.outside()
        );
    }
    for (const auto& [name, inventory] : named.inventories) {
        std::set<std::string> codes = inventory.credits;
        for (const auto& [code, month] : inventory.codes) {
            codes.insert(code);
        }
        for (const std::string& code : codes) {
            if (const auto claim = ledger::find_claim(store, code)) {
                facts["certificate " + code] = claim->hex();
            }
        }
    }
    return facts;
}

}  // namespace tanji::model
