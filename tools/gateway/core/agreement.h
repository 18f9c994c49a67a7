// Asks nodes in turn until enough of them say the same. Reads are linearizable, so honest nodes
// differ only if the ledger changes between their answers, and a second attempt then agrees.

#pragma once

#include "tools/gateway/core/answer.h"

#include <functional>
#include <span>
#include <string>
#include <vector>

namespace tanji::gateway {

inline constexpr int agreement_attempts_max = 3;

struct Poll {
    // A quorum of answers, or one that is proven. Empty if there is neither.
    std::vector<Answer> agreeing;
    // The nodes that were asked, and are not among those that agree.
    std::vector<std::string> outvoted;
};

// Answers agree if they have the same status, error code and content. Undecided ones agree with
// none, because a timeout says nothing about the ledger.
Poll poll_nodes(
    const std::vector<std::string>& urls,
    std::size_t quorum,
    const std::function<Answer(const std::string& url)>& ask
);

// Nodes of two releases differ in other fields, so only these are compared and passed on.
// `stock.supplied` keeps only that member of `stock`.
JsonValue select_fields(const JsonValue& object, std::span<const std::string_view> fields);
// One answer for Poll::agreeing, which must not be empty. A refusal keeps only the fields that all
// nodes gave alike, because a cashier would read whatever explanation one of them adds.
Answer common_answer(std::vector<Answer> answers);

}  // namespace tanji::gateway
