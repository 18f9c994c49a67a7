#include "tools/cmd/gateway/core/quota.h"

#include <utility>

namespace tanji::gateway {

Json charges_note(const std::vector<std::string>& counters, std::int64_t amount) {
    return json_object({{"day", today()}, {"counters", counters}, {"amount", amount}});
}

void refund_if_refused(Gateway& gateway, const Answer& answer, const JsonValue& charges) {
    if (answer.ok()) {
        return;
    }
    for (const std::string& counter : words_of(charges, "counters")) {
        gateway.db().run(
            "UPDATE counters SET n=n-$3 WHERE day=$1 AND name=$2 AND n>=$3",
            {number_of(charges, "day"), counter, number_of(charges, "amount")}
        );
    }
}

Submission charging_points(Gateway& gateway, const Call& call, Amount points, std::string command) {
    return {
        .body = std::move(command),
        .then = {.handler = "charged", .note = charges_note({"points:" + call.key->name}, points)},
        .alongside = [&gateway, &call, points] { gateway.charge(call, "points", points); },
    };
}

void add_point_refunds(Gateway& gateway) {
    gateway.outbox().on("charged", [&gateway](const Answer& answer, const JsonValue& note) {
        refund_if_refused(gateway, answer, note);
    });
}

}  // namespace tanji::gateway
