#include "ledger/declarations/objection.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/declarations/declaration.h"

#include <cstdint>
#include <string>

namespace tanji::ledger {

Status check_objections(const Execution& execution, const ActivityAttest& attest) {
    if (older_rules::ignores_objections(execution.rules) ||
        attest.verdict == ActivityAttest::Verdict::reject) {
        return {};
    }
    const auto batch = find_batch(execution.state, attest.batch);
    if (!batch || batch->state != BatchState::submitted) {
        return {};
    }
    const DeclarationQuery open = {
        .about = std::to_string(batch->leaves.front()),
        .kind = "objection",
        .state = "current",
        .examined_max = SIZE_MAX,
    };
    const FoundDeclarations found = find_declarations(execution.state, open);
    if (found.rows.empty()) {
        return {};
    }
    return refuse(
        ErrorCode::attestation_too_early,
        "objection {} is open: reject the batch, or wait for the registrar's answer",
        found.rows.front().id.hex()
    );
}

}  // namespace tanji::ledger
