// Objections to a batch during public notice. They are declarations, which the ledger's rules do
// not interpret, so every program that attests automatically has to ask for them.

#pragma once

#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"

#include <string>

#include <fmt/format.h>

namespace tanji::tools {

// The list of those that are neither withdrawn nor answered by a registrar. `batch` is the reply of
// GET /v1/activities/{id}.
inline std::string open_objections_path(const JsonValue& batch) {
    const JsonValue& submission = list_of(batch, "leaves").at(0);
    return fmt::format(
        "/v1/declarations?kind=objection&state=current&about={}", to_canonical_text(submission)
    );
}

}  // namespace tanji::tools
