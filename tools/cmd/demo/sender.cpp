#include "tools/cmd/demo/sender.h"

#include "ledger/base/text.h"
#include "ledger/log/envelope.h"
#include "tools/cmd/demo/waiting.h"

#include <algorithm>
#include <array>
#include <future>
#include <memory>

namespace tanji::node {

Result<ledger::CommandOutcome> RunningLedger::execute(ledger::Envelope command, Bytes attachment) {
    api::CommandRequest submission;
    TRY_ASSIGN(auto read, api::read_payload(std::move(command)));
    submission.command = std::move(read);
    submission.attachment = std::move(attachment);
    // A busy machine causes elections and timeouts. The ledger executes a repeated command once.
    constexpr std::array transient = {
        ErrorCode::no_leader, ErrorCode::outcome_unknown, ErrorCode::overloaded
    };
    Result<api::Submitted> result;
    const auto is_final = [&] {
        const auto answer = std::make_shared<std::promise<Result<api::Submitted>>>();
        auto replied = answer->get_future();
        service_.submit(submission, [answer](Result<api::Submitted> submitted) {
            answer->set_value(std::move(submitted));
        });
        result = replied.get();
        return result || !std::ranges::contains(transient, result.error().code);
    };
    poll_demo(is_final);
    TRY_ASSIGN(auto submitted, std::move(result));
    return std::move(submitted.outcome);
}

DemoSender::DemoSender(DemoLedger& ledger, const DemoAlliance& alliance, std::uint64_t seed)
    : ledger_(ledger),
      alliance_(alliance),
      dice_(seed, "commands") {}

DemoSender::Keys DemoSender::governors() const {
    Keys governors;
    for (const auto& [member, key] : alliance_.keys) {
        governors.push_back(&key);
    }
    return governors;
}

Result<ledger::CommandOutcome> DemoSender::send(
    const tools::Draft& draft, const Keys& keys, CommandId id, Bytes attachment
) {
    if (id.is_zero()) {
        id = draw_id();
    }
    const TimeMs not_after = ledger_.now_ms() + ms_per_day;
    const std::string payload =
        payload_of(draft, genesis().ledger, id, not_after, dice_.fixed<Salt>());
    auto outcome = ledger_.execute(ledger::sign_command(payload, keys), std::move(attachment));
    if (outcome && outcome->error) {
        return std::unexpected(*outcome->error);
    }
    return outcome;
}

}  // namespace tanji::node
