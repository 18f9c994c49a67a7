// The model's erasures: what the ledger does not know any more after account.erase.
#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>
#include <utility>

namespace tanji::model {

bool RedemptionState::is_finished(TimeMs now) const {
    const bool is_redeemed = state == "confirmed" || state == "partly_refunded";
    return state != "reserved" && (!is_redeemed || now > confirmed_at + refund_days * day_ms);
}

bool Books::may_be_forgotten(const RedemptionState& redemption) const {
    return redemption.erased && redemption.is_finished(now);
}

bool Books::may_be_forgotten(const BatchState& batch, const std::string& account) const {
    return batch.issued <= accounts.at(account).erased &&
           (now > correctable_until(batch) || !batch.any_live());
}

TimeMs Books::needs_past_until(const std::string& account) const {
    TimeMs until = 0;
    for (const auto& [name, batch] : batches) {
        if (batch.shares.contains(account)) {
            until = std::max(until, batch.issued + batch.correction_days * day_ms);
        }
        // Its shares stay as long as its use of caps: until the end of the following year.
        if (city_method(batch.method).cap_records != none &&
            std::ranges::any_of(batch.records, [&](const RecordState& record) {
                return record.event.account == account;
            })) {
            until = std::max(until, batch.submitted + 2 * 366 * day_ms);
        }
    }
    for (const auto& [name, redemption] : redemptions) {
        if (redemption.account == account) {
            const TimeMs cooldown = offers.at(redemption.offer).terms.cooldown_s * 1'000;
            until = std::max(
                {until,
                 redemption.hold_until,
                 redemption.confirmed_at + redemption.refund_days * day_ms,
                 redemption.reserved + cooldown}
            );
        }
    }
    return until + report_within_days * day_ms;
}

std::string Model::check_erase(const Act& act, const EraseAccount& body) const {
    const AccountState& account = books_.accounts.at(body.account);
    if (account.venue) {
        return "account_unknown";
    }
    if (account.keys.is_closed()) {
        return body.instructed && signed_by(act.signers, account.custodian)
                   ? "ok"
                   : "signatures_insufficient";
    }
    if (!holder_signed(act.signers, body.account, body.instructed)) {
        return "signatures_insufficient";
    }
    if (check_open(body.account) != "ok") {
        return "account_frozen";
    }
    const bool is_last_step = books_.rules >= 7 && account.keys.is_leaving();
    return account.keys.change() && !is_last_step ? "change_open" : "ok";
}

// A request counts from the next block on.
void Model::erase_past(const std::string& name) {
    AccountState& account = books_.accounts[name];
    account.erased = books_.now;
    account.erased_leaf = books_.leaves;
    account.erasure_due = true;
    for (const auto& [purse, state] : books_.purses) {
        reach("erased_with_shortfall", purse.first == name && state.shortfall > 0);
        reach("erased_with_lapsed", purse.first == name && state.lapsed > 0);
    }
    for (auto& [id, batch] : books_.batches) {
        for (RecordState& record : batch.records) {
            record.erased = record.erased || record.event.account == name;
        }
        const auto share = batch.shares.find(name);
        if (share != batch.shares.end() && !std::exchange(share->second.is_erased, true) &&
            batch.issued_under >= 4) {
            books_.erased_shares.emplace(batch.cell, name);
        }
    }
    for (auto& [id, redemption] : books_.redemptions) {
        redemption.erased = redemption.erased || redemption.account == name;
    }
}

void Model::sweep_erasures() {
    for (const auto& [cell, account] : std::exchange(books_.erased_shares, {})) {
        reach("erased_leaves_cell", books_.cells[cell].remove(account));
    }
    for (auto& [name, batch] : books_.batches) {
        for (RecordState& record : batch.records) {
            record.gone = record.erased && batch.state != "submitted";
        }
    }
    for (auto& [name, account] : books_.accounts) {
        if (account.erased != 0 && account.keys.is_closed()) {
            account.keys.forget_keys();
        }
        if (!std::exchange(account.erasure_due, false)) {
            continue;
        }
        for (auto& [id, redemption] : books_.redemptions) {
            if (redemption.account == name && books_.may_be_forgotten(redemption)) {
                redemption.forgotten = true;
                redemption.waits_for_code = false;
            }
        }
    }
}

}  // namespace tanji::model
