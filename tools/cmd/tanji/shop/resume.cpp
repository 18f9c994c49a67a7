// `tanji resume`: sends the commands of the outbox again, and finishes interrupted lists. A sale
// gets the check of the till: a refund since then ends it.

#include "ledger/log/command.h"
#include "tools/cmd/tanji/command/kept_lists.h"
#include "tools/cmd/tanji/command/repeats.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/shop/pos.h"

#include <algorithm>
#include <ostream>

namespace tanji::tools {
namespace {

void check_sale_stands(const CliContext& tool, Remote& remote, const ledger::Command& command) {
    if (command.type == "redemption.confirm") {
        auto counter = open_pos(tool, remote);
        const auto sale = parse_presented_code(text_of(command.body, "redemption"));
        check_not_refunded(fetch_redemption(counter, sale.redemption));
    } else if (command.type == "voucher.use") {
        const std::string voucher = query_value(text_of(command.body, "voucher"));
        check_voucher_not_refunded(remote.get_json("/v1/vouchers/" + voucher));
    }
}

// One run of `tanji resume`.
class Resumption {
public:
    explicit Resumption(const CliContext& tool) : tool_(tool), remote_(tool) {}

    void send_kept() {
        const auto lists = load_lists();
        for (const OutboxEntry& entry : load_outbox()) {
            const auto has_it = [&](const KeptList& list) { return list.has(entry.id); };
            if (std::ranges::none_of(lists, has_it)) {
                send_unless_stale(entry);
            }
        }
        for (const KeptList& list : lists) {
            finish(list);
        }
    }

    const std::vector<Delivered>& delivered() const { return delivered_; }
    // Why something was not sent, or does not count.
    const std::vector<CliError>& failures() const { return failures_; }

private:
    const Delivered& send(const OutboxEntry& entry) {
        return delivered_.emplace_back(redeliver(tool_, remote_, entry, {}));
    }

    void send_unless_stale(const OutboxEntry& entry) {
        const auto kept = try_call([&] { return read_unanswered(entry.body); });  // not a batch
        if (kept && would_undo_change(remote_, kept->command)) {
            forget(entry.id);
            failures_.push_back(stale_revision(kept->command));
            return;
        }
        const Delivered& answer = send(entry);
        if (kept && answer.applied() && flag_of(answer.outcome, "replayed")) {
            retract_if_refunded(entry, kept->command);
        }
    }

    void retract_if_refunded(const OutboxEntry& entry, const ledger::Command& command) {
        const auto stands = try_call([&] { check_sale_stands(tool_, remote_, command); });
        if (stands) {
            return;
        }
        delivered_.pop_back();
        const CliError& why = stands.error();
        Message text = with_subject(entry.id.hex(), why.translatable());
        if (why.code != "redemption_state") {
            save_to_outbox(entry);
            text =
                tr("sale {} stays in the outbox, because it may have been refunded since: {}",
                   entry.id.hex(),
                   why.translatable());
        }
        failures_.push_back(make_error(why.cause, text, why.code));
    }

    void finish(const KeptList& list) {
        if (list.is_partly_refused) {
            failures_.push_back(make_error(Exit::refused, correction_advice(list)));
            return;
        }
        const auto is_outdated = [&](const Unanswered& each) {
            return would_undo_change(remote_, each.command) ||
                   (each.command.not_after < ledger_now_ms() &&
                    ledger_status_of(remote_, each.command) == "expired");
        };
        const bool needs_signer = std::ranges::any_of(list.commands, is_outdated);
        if (list.is_payment() && needs_signer) {
            failures_.push_back(make_error(
                Exit::refused,
                tr("the remaining commands have expired, and {}", payment_advice(list))
            ));
            return;
        }
        if (list.is_payment()) {
            finish_payment(tool_, list, [this](const OutboxEntry& part) { return send(part); });
            return;
        }
        if (needs_signer) {
            failures_.push_back(make_error(
                Exit::refused,
                tr("the list from {} is not finished, and its remaining commands are out of date. "
                   "Submit it again: what was done counts once. To give it up, delete {}",
                   list.source,
                   list.file().string())
            ));
            return;
        }
        for (const Unanswered& each : list.commands) {
            send(pack(each.envelope));
        }
        end_list(tool_, list, applied_among(std::span(delivered_).last(list.commands.size())));
    }

    const CliContext& tool_;
    Remote remote_;
    std::vector<Delivered> delivered_;
    std::vector<CliError> failures_;
};

void resume(CliContext& tool) {
    Resumption run(tool);
    const auto sent = try_call([&] { run.send_kept(); });
    if (!run.delivered().empty()) {
        print_outcomes(tool, run.delivered());
    }
    for (const CliError& why : run.failures()) {
        tool.err << to_text(why, tool.language) << '\n';
    }
    unwrap(sent);
    conclude(run.delivered());
    if (!run.failures().empty()) {
        fail(Exit::refused, tr("not everything succeeded"));
    }
    if (run.delivered().empty()) {
        tool.log_info("the outbox is empty");
    }
}

}  // namespace

void register_resume(Group& top) {
    top.add("resume", "retry commands whose outcome is unknown")
        .examples("tanji resume")
        .run(resume);
}

}  // namespace tanji::tools
