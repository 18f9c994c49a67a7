// The model's grants: their methodology, budgets and issue (docs/rules.md, "Grants").
#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {

std::string Model::publish_method(const Signers& signers, const PublishMethod& act) {
    const CityMethod& method = city_method(act.method);
    if (!decided(signers, "methodology")) {
        return "signatures_insufficient";
    }
    if (!books_.schemes.contains(method.scheme)) {
        return "scheme_unknown";
    }
    if (method.is_meter) {
        return "methodology_invalid";
    }
    return books_.methods.insert(act.method).second ? "ok" : "version_not_next";
}

Budget Books::budget_used(const std::string& member, const std::string& programme) const {
    const std::int64_t today = day_at(now, newest(programme).offset_minutes);
    Budget used;
    if (const auto events = granted.find({member, programme}); events != granted.end()) {
        const int month = month_of_day(today).number();
        for (const AwardEvent& event : events->second) {
            used.day += event.day == today ? event.points : 0;
            used.month += event.month == month ? event.points : 0;
        }
    }
    return used;
}

std::string Model::issue_grants(const std::string& name, BatchState batch) {
    Amount total = 0;
    for (const RecordState& record : batch.records) {
        if (record.is_live()) {
            Share& share = batch.shares[record.event.account];
            const Amount points =
                batch.leaving.contains(record.event.account) ? 0 : record.micrograms;
            share.micrograms += record.micrograms;
            share.points += points;
            total += points;
        }
    }
    const ProgrammeTerms& terms = books_.newest(batch.programme);
    const auto voted = terms.budgets.find(batch.provider);
    const Budget budget = voted == terms.budgets.end() ? Budget() : voted->second;
    const Budget used = books_.budget_used(batch.provider, batch.programme);
    const std::int64_t today = day_at(books_.now, terms.offset_minutes);
    if (used.month + total > budget.month || used.day + total > budget.day) {
        reach(used.month + total > budget.month ? "grant_over_month" : "grant_over_day");
        for (const auto& [other, each] : books_.batches) {
            reach(
                "revocation_refills_nothing",
                each.is_grant && each.state == "revoked" && each.provider == batch.provider &&
                    each.programme == batch.programme &&
                    day_at(each.issued, terms.offset_minutes) == today
            );
        }
        books_.batches.at(name).was_over_budget = true;
        return "budget_exceeded";
    }
    if (total > amount_max - books_.totals[batch.programme].awarded) {
        return "amount_overflow";
    }
    books_.granted[{batch.provider, batch.programme}].push_back(
        {.day = today, .month = month_of_day(today).number(), .points = total}
    );
    for (const auto& [account, share] : batch.shares) {
        reach("grant_above_cap", within_caps(terms, account, share.points) < share.points);
        reach("grant_of_a_gram", share.points >= gram);
        reach("grant_to_closing", share.points == 0);
        award(batch, account, share.points);
    }
    for (const RecordState& record : batch.records) {
        if (record.fate == Fate::excluded) {
            free_event(batch, record);
        }
    }
    reach("granted", total > 0);
    reach("grant_waited", batch.was_over_budget);
    reach("grant_uses_whole_budget", total > 0 && used.day + total == budget.day);
    reach("grant_beside_named_sponsor", !terms.sponsor.empty() && terms.sponsor != batch.provider);
    books_.batches[name] = std::move(batch);
    return "ok";
}

}  // namespace tanji::model
