#include "ledger/older_rules/exact_sums.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/anonymity_set.h"

#include <vector>

namespace tanji::ledger::older_rules {
namespace {

// Such a move changes no supply, and one person alone can be behind it.
bool is_between_accounts(const Move& move) {
    return move.from == move.to;
}

}  // namespace

Status check_crowd(const Reader& reader, std::span<const AccountShare> shares) {
    AnonymitySet crowd;
    for (const AccountShare& share : shares) {
        crowd.add(share.micrograms);
    }
    return crowd.check(anonymity_threshold(reader));
}

AllocationRow given_to_reserve(const Scheme& scheme, AllocationRow given) {
    if (scheme.credits) {
        given.reserved = given.grams;
        given.held = 0;
    }
    return given;
}

Status report_sums(
    Execution& execution,
    const CommandId& id,
    BatchEditor& batch,
    const Scheme& scheme,
    std::span<const FreshShare> shares
) {
    if (!batch.has_public_sums()) {
        AnonymitySet crowd;
        for (const FreshShare& share : shares) {
            crowd.add(share.grams);
        }
        TRY(crowd.check(anonymity_threshold(execution.state)));
    }
    BatchRow& row = batch.row();
    if (scheme.credits && row.grams > 0) {
        row.last = find_class(execution.state, row.credit_class)->issued;
        row.first = row.last - row.grams + 1;
    }
    execution.effects.batch = BatchEffect{
        .id = id,
        .state = "issued",
        .issue =
            IssueEffect{
                .grams = row.grams,
                .reserved = row.reserved,
                .points = row.points,
                .first = row.first,
                .last = row.last,
            },
    };
    return {};
}

void hide_transfers(Execution& execution) {
    if (waits_for_crowds(execution.rules)) {
        std::erase_if(execution.effects.credits, is_between_accounts);
        std::erase_if(execution.effects.points, is_between_accounts);
    }
}

}  // namespace tanji::ledger::older_rules
