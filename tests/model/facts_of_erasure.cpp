// Taken events, and what is left of people who asked for an erasure: in the model and in the
// ledger.
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/double_counting.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/schema.h"
#include "tests/ledger/world.h"
#include "tests/model/calendar.h"
#include "tests/model/facts.h"
#include "tests/model/orders.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

namespace tanji::model {
namespace {

using ledger::test::id_named;

constexpr std::size_t all_purchases = 1'000'000;
constexpr TimeMs timeout = 32 * day_ms;  // the ledger may wait for the end of a month

bool has_erased_records(const BatchState& batch) {
    return batch.state != "submitted" && std::ranges::any_of(batch.records, &RecordState::erased);
}

std::string record_word(bool is_erased) {
    return is_erased ? " gone" : " there";
}

// What the ledger should not have of an account any more.
void add_leftovers(
    const ledger::View& view, const std::string& name, const AccountState& account, Facts& facts
) {
    const std::string id = account_text(name);
    const auto before = std::pair(LeafIndex{account.erased_leaf}, std::uint32_t{0});
    if (!view.history(id, before, 1).empty()) {
        facts[fmt::format("lines of {} before leaf {}", name, account.erased_leaf)] = "still there";
    }
}

void add_rest(
    const ledger::View& view, const std::string& name, const AccountState& account, Facts& facts
) {
    const std::string id = account_text(name);
    for (const auto& [batch, share] : find_allocations(view, id)) {
        if (find_batch(view, batch)->issued_at < account.erased) {
            facts[fmt::format("share of {} in {}", name, batch.hex())] = "still there";
        }
    }
    const auto is_old = [&](const ledger::Redemption& each) {
        return each.reserved_at < account.erased;
    };
    for (const auto& [redemption, each] :
         redemptions_of_account(view, id, std::nullopt, all_purchases, is_old)) {
        facts[fmt::format("purchase {} of {}", redemption.hex(), name)] = "still there";
    }
}

}  // namespace

Facts erasure_facts(const Books& books) {
    Facts facts;
    for (const std::string& event : books.taken) {
        facts["event " + event] = "taken";
    }
    for (const auto& [name, batch] : books.batches) {
        if (has_erased_records(batch)) {
            std::string& text = facts["records " + name];
            for (const RecordState& record : batch.records) {
                text += record_word(record.erased);
            }
        }
    }
    return facts;
}

Facts erasure_facts(const ledger::View& view, const Books& named) {
    Facts facts;
    for (const auto& [name, batch] : named.batches) {
        for (const RecordState& record : batch.records) {
            const std::string& event = record.event.event;
            const CityMethod& method = city_method(batch.method);
            const Tag tag = tag_of(record.event, method);
            const auto taken = ledger::load<ledger::ClaimedBy>(view, ledger::schema::event(tag));
            if (method.is_meter
                    ? view.get(ledger::schema::interval("meter", tag, batch.start)).has_value()
                    : taken && !taken->is_free()) {
                facts["event " + event] = "taken";
            }
        }
        if (has_erased_records(batch)) {
            const auto records = view.records(*find_batch(view, id_named(name)));
            std::string& text = facts["records " + name];
            for (const ledger::Record& record : records.value_or(std::vector<ledger::Record>())) {
                text += record_word(record.is_erased());
            }
        }
    }
    for (const auto& [name, account] : named.accounts) {
        if (account.erased == 0 || account.erasure_due) {
            continue;
        }
        add_leftovers(view, name, account, facts);
        if (named.now > named.needs_past_until(name) + timeout) {
            add_rest(view, name, account, facts);
        }
    }
    return facts;
}

}  // namespace tanji::model
