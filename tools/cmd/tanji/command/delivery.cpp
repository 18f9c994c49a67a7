#include "tools/cmd/tanji/command/delivery.h"

#include "ledger/log/batch.h"
#include "tools/cmd/tanji/command/node_trust.h"
#include "tools/cmd/tanji/command/repeats.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"
#include "tools/lib/client/node_text.h"
#include "tools/lib/text/ascii_json.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <thread>

namespace tanji::tools {
namespace {

std::filesystem::path folder() {
    return state_folder() / "outbox";
}

std::filesystem::path refused_folder() {
    return state_folder() / "refused";
}

// The format of a file: three lines, then the body.
std::string to_file(const OutboxEntry& outbox_entry) {
    return fmt::format(
        "{}\n{}\n{}\n{}",
        outbox_entry.path,
        outbox_entry.content_type,
        outbox_entry.signature,
        outbox_entry.body
    );
}

OutboxEntry read_outbox_entry(const std::filesystem::path& file) {
    const auto id = CommandId::from_hex(file.filename().string());
    auto bytes = read_file(file);
    OutboxEntry outbox_entry;
    std::string_view left = bytes;
    for (std::string* line :
         {&outbox_entry.path, &outbox_entry.content_type, &outbox_entry.signature}) {
        const std::size_t end = left.find('\n');
        if (!id || end == std::string_view::npos) {
            fail("{} is not a valid file of the outbox", file.string());
        }
        *line = left.substr(0, end);
        left.remove_prefix(end + 1);
    }
    outbox_entry.id = *id;
    outbox_entry.body = left;
    return outbox_entry;
}

std::vector<Unanswered> commands_in(const std::filesystem::path& place) {
    std::vector<Unanswered> commands;
    for (const std::string& name : file_names(place)) {
        ignore_errors([&] {
            commands.push_back(read_unanswered(read_outbox_entry(place / name).body));
        });
    }
    return commands;
}

Unanswered command_of(const OutboxEntry& outbox_entry) {
    if (outbox_entry.signature.empty()) {
        return read_unanswered(outbox_entry.body);
    }
    auto batch = unwrap(Exit::usage, ledger::read_container(outbox_entry.body));
    auto envelope = unwrap(
        Exit::usage,
        ledger::detached_envelope(
            ledger::command_payload_type, std::move(batch.payload), outbox_entry.signature
        )
    );
    auto command = unwrap(Exit::usage, ledger::read_command(envelope.payload));
    return {.envelope = std::move(envelope), .command = std::move(command)};
}

// Whether somebody waits at a till for the outcome.
bool is_at_till(const ledger::Command& command) {
    return command.type == "redemption.confirm" || command.type == "redemption.refund" ||
           command.type == "voucher.use";
}

Delivered read_answer(const CommandId& id, int status, JsonValue body) {
    Delivered delivered;
    delivered.id = id;
    delivered.status = status;
    delivered.reply = std::move(body);
    delivered.code = node_text_of(delivered.reply, "code");
    delivered.detail = node_text_of(delivered.reply, "detail");
    delivered.detail_zh = node_text_of(delivered.reply, "detail_zh");
    delivered.reason = node_text_of(delivered.reply, "reason");
    const JsonValue* outcome = delivered.reply.find("outcome");
    if (outcome != nullptr && outcome->object() != nullptr) {
        delivered.outcome = *outcome;
    } else if (delivered.applied()) {
        delivered.outcome = delivered.reply;
    }
    return delivered;
}

Delivered read_answer(const CommandId& id, const Reply& reply) {
    return read_answer(id, reply.status, parse_tolerant_json(reply.body).value_or(JsonValue{}));
}

// An error without `retryable` is a proxy's, and says nothing about an earlier attempt.
bool is_retryable(const Delivered& delivered) {
    return delivered.status == 429 || delivered.status == 408 || delivered.status >= 500 ||
           (!delivered.applied() && delivered.reply.find("retryable") == nullptr);
}

// Whether the node says that it has not taken the command. A reply without a code is not from the
// node, but from a reverse proxy.
bool is_not_taken(const Delivered& delivered) {
    const auto code = error_code_of(delivered.code);
    return code && *code != ErrorCode::outcome_unknown && *code != ErrorCode::internal;
}

// `code` is empty if the ledger may have the command.
CliError gave_up(
    const CliContext& tool,
    const OutboxEntry& outbox_entry,
    std::string_view last,
    const std::string& code
) {
    if (code.empty()) {
        return {
            Exit::unavailable,
            fmt::format(
                "{}; the outcome of {} is unknown; to send it again without risk, run tanji resume "
                "--node {}",
                last,
                outbox_entry.id.hex(),
                tool.node
            ),
            "outcome_unknown",
        };
    }
    return {
        Exit::unavailable,
        fmt::format(
            "{}; {} was not taken; to send it later, run tanji resume --node {}",
            last,
            outbox_entry.id.hex(),
            tool.node
        ),
        code,
    };
}

std::chrono::steady_clock::time_point end_of_timeout(const CliContext& tool) {
    return std::chrono::steady_clock::now() + std::chrono::seconds(std::max(1U, tool.timeout_s));
}

struct FinalAnswer {
    Delivered delivered;
    bool follows_attempt = false;  // an earlier request may have reached the ledger
};

FinalAnswer post_until_final(
    const CliContext& tool, Remote& remote, const OutboxEntry& outbox_entry, std::string_view query
) {
    const auto give_up = end_of_timeout(tool);
    Fields fields;
    if (!outbox_entry.signature.empty()) {
        fields.emplace_back("Tanji-Signature", outbox_entry.signature);
    }
    bool may_be_taken = false;
    for (bool is_first = true;; is_first = false) {
        const std::string node = remote.url();
        auto reply = try_call([&] {
            return remote.post(
                fmt::format("{}{}", outbox_entry.path, query),
                outbox_entry.content_type,
                outbox_entry.body,
                fields
            );
        });
        std::chrono::milliseconds pause(500);
        std::string last;
        std::string code;
        bool is_worth_waiting = true;
        if (reply) {
            Delivered delivered = read_answer(outbox_entry.id, *reply);
            if (!is_retryable(delivered)) {
                return {std::move(delivered), !is_first || remote.url() != node};
            }
            const auto seconds = parse_amount(reply->field("retry-after"));
            pause = std::chrono::milliseconds(seconds ? *seconds * 1'000 : 500);
            last = problem_of(*reply).message;
            // A node that was asked before this one may have taken it.
            may_be_taken = may_be_taken || !is_not_taken(delivered) || remote.url() != node;
            code = may_be_taken ? "" : delivered.code;
            is_worth_waiting =
                code != name_of(ErrorCode::storage_full) && code != name_of(ErrorCode::left_out);
        } else {
            may_be_taken = true;
            last = reply.error().message;
        }
        if (!is_worth_waiting || std::chrono::steady_clock::now() + pause > give_up) {
            throw gave_up(tool, outbox_entry, last, code);
        }
        std::this_thread::sleep_for(pause);
    }
}

// Without a pin this asks the nodes, so it outlasts an election as the command itself does.
Trust await_trust(const CliContext& tool, Remote& remote, const Unanswered& sent) {
    const auto& signatures = sent.envelope.signatures;
    const auto signer = signatures.empty() ? std::nullopt : std::optional(signatures.front().keyid);
    const auto give_up = end_of_timeout(tool);
    const std::chrono::milliseconds pause(500);
    for (;;) {
        auto trust =
            try_call([&] { return trust_for_node(tool, remote, signer, sent.command.ledger); });
        if (trust || trust.error().cause != Exit::unavailable ||
            std::chrono::steady_clock::now() + pause > give_up) {
            return unwrap(std::move(trust));
        }
        std::this_thread::sleep_for(pause);
    }
}

// Whether each member of `said` that `proven` has too is equal, and `said` names no goods of its
// own. So the reply can be printed as it is.
bool agrees_with(const JsonValue& said, const JsonValue& proven) {
    if (said.object() == nullptr || proven.object() == nullptr) {
        return to_canonical_text(said) == to_canonical_text(proven);
    }
    return std::ranges::all_of(*said.object(), [&](const JsonMember& member) {
        const JsonValue* value = proven.find(member.name);
        const bool names_goods =
            member.name == "offer" || member.name == "title" || member.name == "quantity";
        return value != nullptr ? agrees_with(member.value, *value) : !names_goods;
    });
}

// Fails as an unknown outcome if `verify` fails.
void require_proof(
    const Remote& remote, const CommandId& id, const Message& advice, const auto& verify
) {
    const std::string& node = remote.url();
    if (const auto verified = try_call(verify); !verified) {
        CliError unknown = make_error(
            Exit::unavailable,
            tr("{} did not prove the outcome of {}: {}. {}",
               node,
               id.hex(),
               verified.error().translatable(),
               advice),
            "outcome_unknown"
        );
        unknown.reason = proof_failed;
        throw std::move(unknown);
    }
}

Message advice_after_false_proof(bool is_sale) {
    return is_sale ? tr("Hand over nothing. To ask another node, run tanji resume --node URL")
                   : tr("Do not act on it. To ask another node, run tanji resume --node URL");
}

void verify_outcome(
    ReceiptVerifier& verifier,
    Remote& remote,
    const ledger::Envelope& sent,
    const Delivered& delivered
) {
    const ProvenCommand proven = verifier.prove(delivered.reply, sent, getter_of(remote));
    const JsonValue& said = delivered.applied() ? delivered.reply : delivered.outcome;
    if (proven.leaf.applied != delivered.applied() || !agrees_with(said, proven.outcome)) {
        fail(Exit::unproven, tr("the node's reply contradicts its receipt"));
    }
}

[[noreturn]] void fail_as_uncertified(const CommandId& id) {
    fail(
        Exit::uncertified,
        tr("the node says that {} was applied, but the quorum did not certify it in time. Do not "
           "act on it yet. To ask again, run tanji resume",
           id.hex())
    );
}

// Whether a receipt shows that other bytes have the ID, so that this command can never run.
bool is_displaced(ReceiptVerifier& verifier, Remote& remote, const Unanswered& sent) {
    const auto proven =
        try_call([&] { return verifier.prove_leaf(sent.command.id, getter_of(remote)); });
    return proven && proven->leaf.digest != ledger::digest(sent.envelope);
}

void set_detail(Delivered& delivered, const Message& detail) {
    delivered.detail = detail.english;
    delivered.detail_zh = detail.chinese;
}

// A confirmation's ID derives from the payment (month/repeated_payments.h).
void explain_lost_race(Delivered& delivered, const ledger::Command& command) {
    if (command.type == "clearing.paid" && delivered.code == name_of(ErrorCode::id_reused)) {
        set_detail(
            delivered,
            tr("somebody else has sent this confirmation first, so yours does not count. The "
               "ledger may have refused theirs: to see what is paid, run tanji clearing")
        );
    }
}

// The log cannot prove that it lacks a command, so only the user can give this one up.
Delivered unproven_refusal(const Remote& remote, const Delivered& refusal) {
    Delivered unknown;
    unknown.id = refusal.id;
    unknown.status = 503;
    unknown.code = name_of(ErrorCode::outcome_unknown);
    set_detail(
        unknown,
        tr("{} refuses {} without proof ({}: {}), but an earlier attempt may have been executed. "
           "To ask another node, run tanji resume --node URL. If you are sure that it never ran, "
           "delete {}",
           remote.url(),
           refusal.id.hex(),
           refusal.code,
           Message(refusal.detail, refusal.detail_zh),
           (folder() / refusal.id.hex()).string())
    );
    const Json problem = json_object(
        {{"command", unknown.id.hex()}, {"code", unknown.code}, {"detail", unknown.detail}}
    );
    unknown.reply = parse_tolerant_json(problem.text()).value_or(JsonValue{});
    return unknown;
}

Delivered send_and_settle(
    const CliContext& tool,
    Remote& remote,
    const OutboxEntry& outbox_entry,
    const Delivery& delivery,
    bool was_sent
) {
    if (delivery.dry_run) {
        return post_until_final(tool, remote, outbox_entry, "?dry_run=true").delivered;
    }
    const Unanswered sent = command_of(outbox_entry);
    Trust trust = await_trust(tool, remote, sent);
    ReceiptVerifier verifier(std::move(trust.pinned), std::move(trust.genesis));
    const bool is_sale = is_at_till(sent.command);
    const bool waits = delivery.until != "committed";
    const unsigned wait_s =
        std::min(tool.timeout_s, is_sale && delivery.until.empty() ? pos_timeout_s : 30U);

    save_to_outbox(outbox_entry);
    const std::string query = waits ? fmt::format("?until=certified&wait={}", wait_s) : "";
    auto [delivered, follows_attempt] = post_until_final(tool, remote, outbox_entry, query);
    const bool is_certified = flag_of(delivered.outcome, "certified");
    if (waits && delivered.applied() && !is_certified) {
        if (!is_sale) {
            fail_as_uncertified(delivered.id);
        }
        delivered.lacks_certificate = true;
        return delivered;
    }
    if (is_certified || (waits && claims_leaf(delivered.reply))) {
        require_proof(remote, delivered.id, advice_after_false_proof(is_sale), [&] {
            verify_outcome(verifier, remote, sent.envelope, delivered);
        });
    }
    const bool is_recorded = is_certified || delivered.applied() || claims_leaf(delivered.reply);
    const bool is_settled = is_recorded || (delivered.code == name_of(ErrorCode::id_reused) &&
                                            is_displaced(verifier, remote, sent));
    if (!is_settled && (was_sent || follows_attempt)) {
        return unproven_refusal(remote, delivered);
    }
    forget(outbox_entry.id);
    if (!is_settled && outbox_entry.signature.empty() && is_cumulative(sent.command.type)) {
        save_file(refused_folder() / outbox_entry.id.hex(), to_file(outbox_entry), true);
    }
    explain_lost_race(delivered, sent.command);
    return delivered;
}

}  // namespace

OutboxEntry pack(const ledger::Envelope& envelope) {
    auto command = unwrap(Exit::usage, ledger::read_command(envelope.payload));
    return OutboxEntry{
        .id = command.id,
        .path = "/v1/commands",
        .content_type = "application/json",
        .signature = {},
        .body = to_text(envelope),
    };
}

void save_to_outbox(const OutboxEntry& outbox_entry) {
    save_file(folder() / outbox_entry.id.hex(), to_file(outbox_entry), true);
}

void forget(const CommandId& id) {
    std::error_code ignored;  // if it stays, `resume` sends it again, which changes nothing
    std::filesystem::remove(folder() / id.hex(), ignored);
    std::filesystem::remove(refused_folder() / id.hex(), ignored);
}

std::vector<OutboxEntry> load_outbox() {
    std::vector<OutboxEntry> parcels;
    for (const std::string& name : file_names(folder())) {
        if (name.ends_with(".part")) {
            continue;
        }
        auto outbox_entry = read_outbox_entry(folder() / name);
        parcels.push_back(std::move(outbox_entry));
    }
    return parcels;
}

Unanswered read_unanswered(std::string_view envelope) {
    auto read = unwrap(Exit::usage, ledger::read_envelope(envelope));
    auto command = unwrap(Exit::usage, ledger::read_command(read.payload));
    return {.envelope = std::move(read), .command = std::move(command)};
}

std::vector<Unanswered> unanswered_commands() {
    return commands_in(folder());
}

std::vector<Unanswered> refused_commands() {
    return commands_in(refused_folder());
}

Delivered deliver(
    const CliContext& tool,
    Remote& remote,
    const OutboxEntry& outbox_entry,
    const Delivery& delivery
) {
    std::error_code ignored;  // saving the entry reports it
    const bool was_sent = std::filesystem::exists(folder() / outbox_entry.id.hex(), ignored);
    Delivered delivered = send_and_settle(tool, remote, outbox_entry, delivery, was_sent);
    if (delivered.code == name_of(ErrorCode::outcome_unknown)) {
        conclude({delivered});
    }
    return delivered;
}

Delivered redeliver(
    const CliContext& tool,
    Remote& remote,
    const OutboxEntry& outbox_entry,
    const Delivery& delivery
) {
    return send_and_settle(tool, remote, outbox_entry, delivery, true);
}

std::vector<CommandReply> deliver_group(
    const CliContext& tool,
    Remote& remote,
    const LedgerInfo& facts,
    const std::vector<ledger::Envelope>& commands,
    const SigningKey& key
) {
    Trust trust = trust_for_node(tool, remote, key.id(), facts.ledger);
    ReceiptVerifier verifier(std::move(trust.pinned), std::move(trust.genesis));
    auto replies = sign_and_send_many(remote, facts, commands, key, Receipts::certified);
    const Message advice = tr("Do not act on it. Run this again, with another --node");
    for (std::size_t i = 0; i < commands.size(); ++i) {
        const CommandId id = unwrap(Exit::usage, ledger::read_command(commands[i].payload)).id;
        const auto answer = read_answer(id, static_cast<int>(replies[i].status), replies[i].body);
        if (answer.applied() || claims_leaf(answer.reply)) {
            require_proof(remote, id, advice, [&] {
                verify_outcome(verifier, remote, commands[i], answer);
            });
        }
    }
    return replies;
}

void check_applied(const CliContext& tool, Remote& remote, const CommandId& command) {
    ReceiptVerifier verifier = pinned_verifier(tool, remote);
    require_proof(remote, command, advice_after_false_proof(true), [&] {
        if (!verifier.prove_leaf(command, getter_of(remote)).leaf.applied) {
            fail(Exit::unproven, tr("the node's reply contradicts its receipt"));
        }
    });
}

Delivered simulate(Remote& remote, const ledger::Envelope& envelope, const Fields& fields) {
    const auto outbox_entry = pack(envelope);
    const Reply reply = remote.query("/v1/commands?dry_run=true", outbox_entry.body, fields);
    Delivered tried = read_answer(outbox_entry.id, reply);
    explain_lost_race(tried, command_of(outbox_entry).command);
    return tried;
}

void conclude(const std::vector<Delivered>& delivered) {
    for (const Delivered& each : delivered) {
        if (!each.applied()) {
            const bool malformed = each.code == "command_malformed";
            const bool may_have_run =
                each.code == "command_too_old" || each.code == "outcome_unknown";
            throw CliError{
                malformed      ? Exit::usage
                : may_have_run ? Exit::unavailable
                               : Exit::refused,
                each.detail.empty() ? fmt::format("the node replied with status {}", each.status)
                                    : each.detail,
                each.code,
                each.detail_zh,
            };
        }
    }
    for (const Delivered& each : delivered) {
        if (each.lacks_certificate) {
            fail_as_uncertified(each.id);
        }
    }
}

void print_outcomes(const CliContext& tool, const std::vector<Delivered>& delivered) {
    if (tool.json) {
        for (const Delivered& each : delivered) {
            tool.print(to_canonical_text(each.reply));
        }
        return;
    }
    std::vector<std::vector<std::string>> rows{{"COMMAND", "TYPE", "OUTCOME", "LEAF", "CERTIFIED"}};
    for (const Delivered& each : delivered) {
        const bool executed = each.outcome.find("leaf_index") != nullptr &&
                              !each.outcome.find("leaf_index")->is_null();
        std::string outcome = each.applied() ? "applied" : each.code;
        if (!each.reason.empty()) {
            outcome += " (" + each.reason + ")";
        }
        if (flag_of(each.outcome, "replayed")) {
            outcome += ", replayed";
        }
        if (flag_of(each.outcome, "simulated")) {
            outcome += ", simulated";
        }
        rows.push_back(
            {each.id.hex(),
             text_of(each.outcome, "type"),
             outcome,
             executed ? std::to_string(number_of(each.outcome, "leaf_index")) : "–",
             flag_of(each.outcome, "certified") ? "yes" : "no"}
        );
    }
    tool.out << to_table(rows);
}

void save_receipt(const Delivered& delivered, const std::string& file) {
    const JsonValue* receipt = delivered.outcome.find("receipt");
    if (file.empty() || receipt == nullptr || receipt->object() == nullptr) {
        return;
    }
    const auto saved =
        try_call([&] { write_file(file, to_ascii_json(to_canonical_text(*receipt)) + "\n"); });
    if (!saved) {
        fail(
            "{0}. The ledger has recorded command {1}, so do not repeat it. To save its receipt, "
            "run tanji receipt {1} --save FILE",
            saved.error().translatable(),
            delivered.id.hex()
        );
    }
}

}  // namespace tanji::tools
