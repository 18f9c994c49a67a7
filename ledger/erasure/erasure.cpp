#include "ledger/erasure/erasure.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/erasure/account_rows.h"
#include "ledger/erasure/erased_history.h"
#include "ledger/state/store/schema.h"

#include <cassert>
#include <utility>

namespace tanji::ledger {
namespace {

// The keys of a closed account are gone, so its custodian signs, as for one that never had any.
Status require_closed_holder(const Execution& execution, const AccountRow& row, bool instructed) {
    if (signed_by_member(execution, custodian_of(execution.state, row)) && instructed) {
        return {};
    }
    return refuse(
        ErrorCode::signatures_insufficient,
        "an account without keys needs its custodian's signature and the digest of the "
        "user's instruction"
    );
}

constexpr std::size_t items_per_block = 100;

struct Item {
    TimeMs due = 0;
    Bytes what;  // the 16 bytes of an account, or nothing for the end of a day
};

std::vector<Item> items_due(const Reader& reader, TimeMs now) {
    std::vector<Item> items;
    const Bytes first = schema::all_due(schema::Due::erase);
    reader.scan(first, schema::due_until(schema::Due::erase, now), [&](ByteView key, ByteView) {
        items.push_back({.due = schema::due_time(key), .what = Bytes(schema::due_object(key))});
        return items.size() < items_per_block;
    });
    return items;
}

// Returns false if the block allows no more. Then the item stays due.
bool erase_one(
    Execution& execution,
    const ActivityTools& tools,
    const Account& account,
    ErasureBudget& left,
    ErasureStep& done
) {
    auto erasure = find_erasure(execution.state, account.text());
    assert(erasure.has_value());
    AccountRows rows(execution.state, tools, account, *erasure, execution.now);
    const bool is_first = erasure->hidden_at == 0;
    if (is_first) {
        const bool is_hidden = rows.redact_texts(left);
        erasure = rows.erasure();
        if (!is_hidden) {
            save(execution.state, schema::erasure(account.text()), *erasure);
            return false;
        }
        erasure->hidden_at = execution.now;
        done.accounts.push_back(account.text());
    }
    erasure->rest_at = rows.drop_rest(left);
    save(execution.state, schema::erasure(account.text()), *erasure);
    if (erasure->rest_at != 0) {
        execution.state.put(
            schema::due(schema::Due::erase, erasure->rest_at, account.user().view()), {}
        );
    }
    // Blocks have what the person sent, also if no row had anything of it.
    if (is_first || rows.has_erased()) {
        record_erased(execution);
    }
    return true;
}

}  // namespace

std::optional<Erasure> find_erasure(const Reader& reader, std::string_view account) {
    return load<Erasure>(reader, schema::erasure(account));
}

AccountErase AccountErase::read(JsonReader& body) {
    AccountErase erase;
    erase.account = read_personal_account(body);
    erase.instructed = read_instructed(body);
    return erase;
}

Status AccountErase::apply(Execution& execution) const {
    auto row = find_account(execution.state, account.text());
    if (!row || row->kind != AccountKind::user) {
        return refuse(ErrorCode::account_unknown, "{} is not a user's account", account.text());
    }
    const auto guard = find_guard(execution.state, account.text());
    const bool is_closed = guard && guard->is_closed(execution.now);
    TRY(is_closed ? require_closed_holder(execution, *row, instructed)
                  : require_holder(execution, account, instructed));
    // The thief of a phone must not be able to remove the traces of a change of keys.
    const bool is_closing = guard && guard->change == AccountGuard::Change::closing &&
                            !older_rules::refuses_erasure_while_closing(execution.rules);
    if (!is_closed && !is_closing && guard && guard->has_change(execution.now)) {
        return refuse(
            ErrorCode::change_open, "a change of the account's keys ends at {}", guard->change_at
        );
    }
    State& state = execution.state;
    Erasure erasure = {.leaf = execution.leaf, .asked_at = execution.now, .hidden_until = {}};
    if (const auto before = find_erasure(state, account.text())) {
        state.erase(schema::erased_account(before->leaf, account.text()));
        erasure.hidden_before = before->hidden_at != 0 ? before->leaf : before->hidden_before;
    }
    save(state, schema::erasure(account.text()), erasure);
    state.put(schema::erased_account(execution.leaf, account.text()), {});
    state.put(schema::due(schema::Due::erase, execution.now, account.user().view()), {});
    if (is_closing && !is_closed) {
        // The keys must not wait for the rows that stay for corrections and caps.
        state.put(schema::due(schema::Due::erase, guard->closed_at, account.user().view()), {});
    }
    state.erase(schema::lifetime(account.text()));
    // With the old salt, the hashes of erased lines could be tried for every account.
    row->salt = execution.salt;
    save(state, schema::account(account.text()), *row);
    return {};
}

ErasureStep erase_due(Execution& execution, const ActivityTools& tools) {
    ErasureStep done;
    ErasureBudget left;
    for (const Item& item : items_due(execution.state, execution.now)) {
        // First, because what is done can make the same thing due again.
        execution.state.erase(schema::due(schema::Due::erase, item.due, item.what));
        if (item.what.empty()) {
            done.wants_snapshot = true;
            end_day(execution);
        } else if (!erase_one(execution, tools, Account(*UserId::from(item.what)), left, done)) {
            // Behind those of others that are due already.
            execution.state.put(schema::due(schema::Due::erase, execution.now, item.what), {});
            break;
        }
    }
    return done;
}

}  // namespace tanji::ledger
