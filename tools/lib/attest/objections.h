// Objections to a batch during public notice. A program that attests automatically asks for them
// first, because the ledger publishes a refused verdict, and older rules do not refuse it.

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
