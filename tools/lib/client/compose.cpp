#include "tools/lib/client/compose.h"

#include "ledger/base/json.h"
#include "ledger/base/rules.h"
#include "ledger/log/command.h"
#include "ledger/log/group.h"
#include "tools/lib/client/node_text.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <deque>
#include <functional>
#include <thread>

namespace tanji::tools {
namespace {

using std::chrono::steady_clock;

struct ReadLine {
    CommandReply answer;
    std::uint64_t wait_s = 0;
};

ReadLine read_line_answer(const JsonValue& value) {
    const JsonValue* body = value.find("body");
    ReadLine read;
    read.answer.status = number_of(value, "status");
    if (body != nullptr) {
        read.answer.code = node_text_of(*body, "code");
        read.answer.detail = node_text_of(*body, "detail");
        read.answer.body = *body;
        read.wait_s = number_of(*body, "retry_after_s");
    }
    return read;
}

std::vector<ReadLine> ndjson_results(std::string_view left) {
    std::vector<ReadLine> lines;
    while (!left.empty()) {
        const std::string_view line = left.substr(0, left.find('\n'));
        left.remove_prefix(std::min(left.size(), line.size() + 1));
        if (!line.empty()) {
            lines.push_back(read_line_answer(parse_tolerant_json(line).value_or(JsonValue{})));
        }
    }
    return lines;
}

std::vector<ReadLine> group_results(std::string_view reply) {
    const auto value = parse_tolerant_json(reply).value_or(JsonValue{});
    std::vector<ReadLine> lines;
    for (const JsonValue& answer : list_of(value, "answers")) {
        lines.push_back(read_line_answer(answer));
    }
    return lines;
}

// The form in which many commands travel in one request.
struct Carrier {
    // Sends the commands with these numbers.
    std::function<Reply(std::span<const std::size_t>)> post;
    std::vector<ReadLine> (*read)(std::string_view reply);
};

// The answers to the commands of one request. A refusal of the whole request counts for each of
// them.
std::vector<ReadLine> read_lines(const Carrier& carrier, const Reply& reply, std::size_t sent) {
    const Failure problem = reply.ok() ? Failure{} : problem_of(reply);
    const ReadLine whole = {
        .answer =
            {.status = static_cast<std::uint64_t>(reply.status),
             .code = problem.code,
             .detail = problem.message},
        .wait_s = static_cast<std::uint64_t>(parse_amount(reply.field("retry-after")).value_or(1)),
    };
    if (!reply.ok()) {
        if (!whole.answer.is_later()) {
            throw problem;
        }
        return std::vector<ReadLine>(sent, whole);
    }
    std::vector<ReadLine> lines = carrier.read(reply.body);
    if (lines.size() != sent) {
        fail(Cause::unavailable, "the node answered only {} of {} commands", lines.size(), sent);
    }
    return lines;
}

// The commands that have no final answer yet are sent in their order.
class BulkSender {
public:
    explicit BulkSender(std::size_t commands) : answers_(commands) {
        for (std::size_t i = 0; i < commands; ++i) {
            waiting_.push_back(i);
        }
    }

    struct Sent {
        std::size_t final_replies = 0;
        std::size_t later = 0;  // the node wants them again after this time:
        std::chrono::seconds wait{0};
    };
    // Sends one request with the next commands.
    Sent send_next(const Carrier& carrier);

    bool is_done() const { return waiting_.empty(); }
    // The answer to the command that is sent next.
    const CommandReply& next() const { return answers_[waiting_.front()]; }
    std::vector<CommandReply> take_answers() { return std::move(answers_); }

private:
    std::vector<CommandReply> answers_;
    std::deque<std::size_t> waiting_;
};

BulkSender::Sent BulkSender::send_next(const Carrier& carrier) {
    std::vector<std::size_t> sent;
    while (!waiting_.empty() && sent.size() < commands_per_request) {
        sent.push_back(waiting_.front());
        waiting_.pop_front();
    }
    const auto reply = carrier.post(sent);
    const auto read = read_lines(carrier, reply, sent.size());
    Sent result;
    std::vector<std::size_t> later;
    for (std::size_t i = 0; i < sent.size(); ++i) {
        const auto& [answer, wait_s] = read[i];
        answers_[sent[i]] = answer;
        if (answer.is_later()) {
            later.push_back(sent[i]);
            result.wait = std::max(result.wait, std::chrono::seconds(wait_s));
        }
    }
    result.later = later.size();
    result.final_replies = sent.size() - later.size();
    waiting_.insert(waiting_.begin(), later.begin(), later.end());
    return result;
}

std::vector<CommandReply> send_with_retries(
    const Remote& remote, std::size_t commands, const Carrier& carrier
) {
    const auto timeout = std::chrono::seconds(std::max(1U, remote.timeout_s()));
    BulkSender sending(commands);
    for (auto give_up = steady_clock::now() + timeout; !sending.is_done();) {
        const auto sent = sending.send_next(carrier);
        if (sent.final_replies > 0) {
            give_up = steady_clock::now() + timeout;
        }
        if (sent.later > 0 && steady_clock::now() + sent.wait > give_up) {
            const CommandReply& last = sending.next();
            throw Failure{Cause::unavailable, last.detail, last.code};
        }
        std::this_thread::sleep_for(sent.wait);
    }
    return sending.take_answers();
}

}  // namespace

CommandId new_id(TimeMs now) {
    const std::string random = random_bytes(10);
    CommandId id;
    for (std::size_t i = 0; i < 6; ++i) {
        id.bytes[i] = static_cast<std::uint8_t>(static_cast<std::uint64_t>(now) >> (40 - 8 * i));
    }
    for (std::size_t i = 0; i < 10; ++i) {
        id.bytes[6 + i] = static_cast<std::uint8_t>(random[i]);
    }
    id.bytes[6] = static_cast<std::uint8_t>(0x70U | (id.bytes[6] & 0x0FU));  // version 7
    // variant bits of RFC 9562
    id.bytes[8] = static_cast<std::uint8_t>(0x80U | (id.bytes[8] & 0x3FU));
    return id;
}

std::string compose(const Draft& draft, const LedgerInfo& facts, TimeMs life_ms) {
    // Margin below the limit of seven days, because the ledger's clock may be behind this one.
    constexpr TimeMs apart_ms = 300'000;
    const TimeMs now = std::max(ledger_now_ms(), facts.time);
    const TimeMs life = std::min(life_ms, command_ttl_max_ms - apart_ms);
    const Salt salt = *Salt::from(random_bytes(Salt::length));
    return payload_of(draft, facts.ledger, draft.id.value_or(new_id(now)), now + life, salt);
}

std::string compose(
    std::string_view type,
    const LedgerInfo& facts,
    std::string_view body,
    TimeMs life_ms,
    std::uint64_t version
) {
    return compose({.type = type, .version = version, .body = std::string(body)}, facts, life_ms);
}

std::string complete(std::string_view json, const LedgerInfo& facts, TimeMs life_ms) {
    auto value = unwrap(Cause::usage, parse_json(json));
    const std::string type = text_of(value, "type");
    const JsonValue* body = value.find("body");
    if (type.empty() || body == nullptr) {
        fail("a command needs at least the fields type and body");
    }
    // Missing fields are taken from a new command of that type.
    auto fresh = parse_json(compose(type, facts, to_canonical_text(*body), life_ms));
    for (JsonMember& member : std::get<JsonValue::Object>(fresh->value)) {
        if (const JsonValue* given = value.find(member.name); given != nullptr) {
            member.value = *given;
        }
    }
    for (const JsonMember& member : *value.object()) {
        if (fresh->find(member.name) == nullptr) {
            fail("a command has no field \"{}\"", member.name);
        }
    }
    return to_canonical_text(*fresh);
}

ledger::Envelope sign(std::string payload, std::span<const SigningKey> keys) {
    unwrap(Cause::usage, ledger::read_command(payload));
    std::vector<const SigningKey*> pointers;
    for (const SigningKey& key : keys) {
        pointers.push_back(&key);
    }
    return ledger::sign_command(std::move(payload), pointers);
}

std::vector<CommandReply> send_many(
    Remote& remote, const std::vector<std::string>& envelopes, Receipts receipts
) {
    const std::string_view target =
        receipts == Receipts::certified ? "/v1/commands?until=certified" : "/v1/commands";
    const auto post = [&](std::span<const std::size_t> numbers) {
        std::string lines;
        for (const std::size_t number : numbers) {
            lines += envelopes[number] + "\n";
        }
        return remote.post(target, "application/x-ndjson", lines);
    };
    return send_with_retries(remote, envelopes.size(), {.post = post, .read = ndjson_results});
}

std::vector<CommandReply> sign_and_send_many(
    Remote& remote,
    const LedgerInfo& facts,
    const std::vector<ledger::Envelope>& commands,
    const SigningKey& key,
    Receipts receipts
) {
    if (facts.rules < group_rules) {
        std::vector<std::string> envelopes;
        for (ledger::Envelope command : commands) {
            const ledger::EnvelopeSignature made{
                .keyid = key.id(), .sig = key.sign(signed_bytes(command))
            };
            command.signatures.insert(command.signatures.begin(), made);  // the first signer pays
            envelopes.push_back(to_text(command));
        }
        return send_many(remote, envelopes, receipts);
    }
    const std::string_view target =
        receipts == Receipts::certified ? "/v1/groups?until=certified&receipts=true" : "/v1/groups";
    // What is sent again is in another group. Its digest stays, so the ledger executes it once.
    const auto post = [&](std::span<const std::size_t> numbers) {
        std::vector<ledger::Envelope> some;
        for (const std::size_t number : numbers) {
            some.push_back(commands[number]);
        }
        const auto group = sign_group(std::move(some), std::array{&key});
        return remote.post(target, "application/json", to_text(group));
    };
    return send_with_retries(remote, commands.size(), {.post = post, .read = group_results});
}

}  // namespace tanji::tools
