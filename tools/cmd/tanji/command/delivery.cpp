#include "tools/cmd/tanji/command/delivery.h"

#include "tools/lib/base/files.h"
#include "tools/lib/client/node_text.h"
#include "tools/lib/text/ascii_json.h"

#include <algorithm>
#include <chrono>
#include <thread>

namespace tanji::tools {
namespace {

std::filesystem::path folder() {
    return state_folder() / "outbox";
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

OutboxEntry read_outbox_entry(const std::string& name) {
    const auto id = CommandId::from_hex(name);
    auto bytes = read_file(folder() / name);
    OutboxEntry outbox_entry;
    std::string_view left = bytes;
    for (std::string* line :
         {&outbox_entry.path, &outbox_entry.content_type, &outbox_entry.signature}) {
        const std::size_t end = left.find('\n');
        if (!id || end == std::string_view::npos) {
            fail("{} is not a valid file of the outbox", (folder() / name).string());
        }
        *line = left.substr(0, end);
        left.remove_prefix(end + 1);
    }
    outbox_entry.id = *id;
    outbox_entry.body = left;
    return outbox_entry;
}

std::string target_of(
    const OutboxEntry& outbox_entry, const Delivery& delivery, unsigned timeout_s
) {
    std::string target = outbox_entry.path;
    if (delivery.dry_run) {
        target += "?dry_run=true";
    } else if (delivery.until_certified) {
        const unsigned wait_s = std::min(timeout_s, delivery.certificate_s);
        target += fmt::format("?until=certified&wait={}", wait_s);
    }
    return target;
}

Delivered read_answer(const OutboxEntry& outbox_entry, const Reply& reply) {
    Delivered delivered;
    delivered.id = outbox_entry.id;
    delivered.status = reply.status;
    if (auto body = parse_tolerant_json(reply.body)) {
        delivered.reply = std::move(*body);
    }
    delivered.code = node_text_of(delivered.reply, "code");
    delivered.detail = node_text_of(delivered.reply, "detail");
    delivered.detail_zh = node_text_of(delivered.reply, "detail_zh");
    delivered.reason = node_text_of(delivered.reply, "reason");
    const JsonValue* outcome = delivered.reply.find("outcome");
    if (outcome != nullptr && outcome->object() != nullptr) {
        delivered.outcome = *outcome;
    } else if (reply.ok()) {
        delivered.outcome = delivered.reply;
    }
    return delivered;
}

bool is_retryable(const Delivered& delivered) {
    return delivered.status == 429 || delivered.status == 408 || delivered.status >= 500;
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
}

std::vector<OutboxEntry> load_outbox() {
    std::vector<OutboxEntry> parcels;
    for (const std::string& name : file_names(folder())) {
        if (name.ends_with(".part")) {
            continue;
        }
        auto outbox_entry = read_outbox_entry(name);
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
    std::vector<Unanswered> commands;
    for (const std::string& name : file_names(folder())) {
        ignore_errors([&] { commands.push_back(read_unanswered(read_outbox_entry(name).body)); });
    }
    return commands;
}

Delivered deliver(
    const CliContext& tool,
    Remote& remote,
    const OutboxEntry& outbox_entry,
    const Delivery& delivery
) {
    if (!delivery.dry_run) {
        save_to_outbox(outbox_entry);
    }
    const auto give_up =
        std::chrono::steady_clock::now() + std::chrono::seconds(std::max(1U, tool.timeout_s));
    Fields fields;
    if (!outbox_entry.signature.empty()) {
        fields.emplace_back("Tanji-Signature", outbox_entry.signature);
    }
    bool may_be_taken = false;
    for (;;) {
        const std::string node = remote.url();
        auto reply = try_call([&] {
            return remote.post(
                target_of(outbox_entry, delivery, tool.timeout_s),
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
            Delivered delivered = read_answer(outbox_entry, *reply);
            if (!is_retryable(delivered)) {
                if (!delivery.dry_run && !delivery.stays_in_outbox) {
                    forget(outbox_entry.id);
                }
                delivered.wants_certificate = delivery.until_certified && !delivery.dry_run;
                return delivered;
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

Delivered simulate(Remote& remote, const ledger::Envelope& envelope, const Fields& fields) {
    auto outbox_entry = pack(envelope);
    auto reply = remote.query(
        target_of(outbox_entry, {.dry_run = true, .until_certified = false}, 0),
        outbox_entry.body,
        fields
    );
    return read_answer(outbox_entry, reply);
}

void conclude(const std::vector<Delivered>& delivered) {
    for (const Delivered& each : delivered) {
        if (!each.applied()) {
            const bool malformed = each.code == "command_malformed";
            const bool may_have_run = each.code == "command_too_old";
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
        if (each.wants_certificate && !flag_of(each.outcome, "certified")) {
            fail(
                Exit::uncertified,
                "{0} was applied, but the quorum did not certify it in time; to ask again, run "
                "tanji receipt {0} --upgrade",
                each.id.hex()
            );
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
