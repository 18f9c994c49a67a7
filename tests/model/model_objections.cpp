// The model's objections to batches, and how they end.
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {

std::string Model::declare(const Act& act, const Declare& body) {
    if (!signed_by(act.signers, body.owner)) {
        return "signatures_insufficient";
    }
    if (body.answers && !books_.has_role(body.owner, "registrar")) {
        return "role_missing";
    }
    if (body.about >= books_.leaves) {
        return "declaration_invalid";
    }
    if (!body.replaces.empty()) {
        if (std::string outcome = check_ending(body); outcome != "ok") {
            return outcome;
        }
        books_.declarations.at(body.replaces).has_ended = true;
        reach("objection_answered", body.answers);
        reach("objection_withdrawn", body.withdrawn);
    }
    if (!body.withdrawn) {
        books_.declarations[act.name] = {.filed = body};
    }
    return "ok";
}

// Its owner ends a declaration, or a registrar of the batch's scheme.
std::string Model::check_ending(const Declare& body) const {
    const auto earlier = books_.declarations.find(body.replaces);
    if (earlier == books_.declarations.end()) {
        return "declaration_unknown";
    }
    const Declare& filed = earlier->second.filed;
    if (books_.heir_of(filed.owner) != body.owner) {
        if (!body.answers) {
            return "declaration_invalid";
        }
        for (const auto& [name, batch] : books_.batches) {
            if (batch.leaf == filed.about &&
                !books_.has_role(body.owner, "registrar", city_method(batch.method).scheme)) {
                return "role_missing";
            }
        }
    }
    return earlier->second.has_ended ? "declaration_state" : "ok";
}

bool Model::is_objected_to(const BatchState& batch) const {
    return batch.state == "submitted" &&
           std::ranges::any_of(books_.declarations, [&](const auto& each) {
               const auto& [filed, has_ended] = each.second;
               return filed.about == batch.leaf && !filed.answers && !has_ended;
           });
}

}  // namespace tanji::model
