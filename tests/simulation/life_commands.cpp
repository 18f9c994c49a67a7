#include "tests/ledger/world.h"
#include "tests/model/orders.h"
#include "tests/simulation/life.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

// How people send commands to the nodes of a life.
namespace tanji::simulation {
namespace {

constexpr Micros max_moment = 3 * second;  // until people do not wait for answers any more

std::string counted_type(const model::Act& act) {
    if (model::version_of(act) < 3) {
        return model::type_of(act);
    }
    return std::holds_alternative<model::Submit>(act.body) ? "corrections" : "verdicts of rules 4";
}

}  // namespace

void Life::send(const std::vector<model::Act>& acts) {
    const auto open = std::make_shared<std::size_t>(0);
    const Hash& ledger = alliance_->ledger();
    Member* const node = any_up();  // one, so that their order stays
    if (node == nullptr) {
        return;
    }
    for (const model::Act& act : acts) {
        // The story does not know how far the ledger's time is from its own.
        model::Act now = act;
        now.not_after += std::max(node->now_ms(), ledger_time_) - act.at;
        const auto [known, is_new] = sent_.try_emplace(fmt::format("{} {}", act.name, act.copy));
        if (is_new) {
            known->second = model::command_of(now, ledger, proposals_);
        }
        const ledger::StoredCommand& command = known->second;
        if (std::holds_alternative<model::OpenProposal>(act.body)) {
            proposals_.emplace(act.name, digest(command.envelope));
        }
        auto parsed = ledger::parse_command(command, ledger);
        if (!parsed) {
            ++counts_["malformed commands"];
            continue;
        }
        ++*open;
        node->submit(
            [parsed = std::move(*parsed)] { return parsed; },
            false,
            10'000,
            [this, open, type = counted_type(act)](const Result<node::Reply>& reply) {
                --*open;
                const Error* error = !reply                 ? &reply.error()
                                     : reply->outcome.error ? &*reply->outcome.error
                                                            : nullptr;
                ++counts_[error == nullptr ? "commands executed" : "commands refused"];
                ++counts_
                    [error == nullptr ? "executed " + type
                                      : "refused " + std::string(name_of(error->code))];
            }
        );
    }
    run(max_moment, [&] { return *open == 0; });
}

std::optional<std::string> Life::ask(
    Member& node, const ledger::StoredCommand& command, bool until_certified, Micros time
) {
    struct Answer {
        bool is_open = false;
        std::uint64_t life = 0;  // the process that was asked
        std::optional<std::string> code;
    };
    const auto answer = std::make_shared<Answer>();
    const Micros end = timeline_.now() + time;
    while (!answer->code && timeline_.now() < end && !judge_.has_fault()) {
        if (node.is_up() && (!answer->is_open || answer->life != node.life())) {
            answer->is_open = true;
            answer->life = node.life();
            node.submit(
                [this, command] { return alliance_->prepared(command); },
                until_certified,
                5'000,
                [this, answer, until_certified](const Result<node::Reply>& reply) {
                    answer->is_open = false;
                    last_refusal_ = reply ? "" : ": " + reply.error().detail;
                    if (reply && (reply->certified || !until_certified)) {
                        answer->code = reply->outcome.error
                                           ? std::string(name_of(reply->outcome.error->code))
                                           : "ok";
                    } else if (!reply && reply.error().code == ErrorCode::command_too_old) {
                        answer->code = "command_too_old";
                    }
                }
            );
        }
        run(second / 2, [&] { return answer->code.has_value(); });
    }
    return answer->code;
}

ledger::StoredCommand Life::observation(NodeId node) {
    model::Act act;
    act.name = fmt::format("observation {}", ++commands_);
    act.not_after = std::max(now(), ledger_time_) + ms_per_day;
    act.signers = {node_name(node) + "/log"};
    act.body = model::Observe{.chain = 7, .number = commands_};
    return model::command_of(act, alliance_->ledger());
}

ledger::StoredCommand Life::governed(std::string_view type, const std::string& body) {
    const TimeMs time = std::max(now(), ledger_time_);
    std::vector<const SigningKey*> signers;
    for (const KeyId& id : council_.governor_keys(time)) {
        const auto name = key_names_.find(id);
        if (name != key_names_.end() && signers.size() < 16) {
            signers.push_back(&model::key_of(name->second));
        }
    }
    JsonWriter out;
    out.open_object().member("type", type).member("v", std::uint64_t{1});
    out.member("ledger", alliance_->ledger().hex());
    out.member("id", ledger::test::id_named(fmt::format("nodes {}", ++commands_)).hex());
    out.member("not_after", static_cast<std::uint64_t>(time + ms_per_day));
    out.member("salt", fmt::format("{:032x}", commands_));
    out.name("body").raw(body).close_object();
    return {.envelope = ledger::sign_command(out.take(), signers), .attachment = {}};
}

// The first block after a long rest may show that ledger time is ahead of what the signers knew.
// Then they sign again, as docs/errors.md says.
std::optional<std::string> Life::ask_governed(
    Member& node, std::string_view type, const std::string& body, Micros time
) {
    const auto code = ask(node, governed(type, body), false, time);
    return code == "command_expired" || code == "command_too_old"
               ? ask(node, governed(type, body), false, time)
               : code;
}

void Life::govern(const Event& event) {
    Member* node = any_up();
    if (node == nullptr || !is_governed()) {
        return;
    }
    std::string type = "rules.activate";
    std::string body =
        fmt::format(R"({{"rules":{},"block":null}})", event.kind == Event::Kind::rules_3 ? 3 : 2);
    if (event.kind == Event::Kind::node_moves) {
        const std::vector<Member*> all = nodes();
        type = "node.move";
        body = fmt::format(
            R"({{"node":{},"address":"localhost:{}"}})",
            all.at(event.which % all.size())->id(),
            10'000 + event.count
        );
    } else if (event.kind == Event::Kind::history_set) {
        type = "history.set";
        body = fmt::format(R"({{"days":{}}})", event.count);
    } else if (event.kind == Event::Kind::event_key) {
        type = "event_key.add";
        body = fmt::format(
            R"({{"year":{},"from":null,"digest":"{}"}})",
            2'027 + event.which % 8,
            ledger::test::hash_named(type).hex()
        );
    }
    const auto code = ask_governed(*node, type, body, 10 * second);
    ++counts_[fmt::format("{}: {}", type, code.value_or("no answer"))];
}

}  // namespace tanji::simulation
