#include "tools/cmd/gateway/recover.h"

#include "tools/gateway/core/database_watch.h"
#include "tools/gateway/core/health.h"
#include "tools/gateway/core/ledger_watch.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/core/restored_copy.h"
#include "tools/gateway/provider/held_rides.h"

#include <ranges>

namespace tanji::gateway {
namespace {

struct ManualStep {
    Message title;
    std::vector<Message> lines = {};
};

std::vector<Message> all_lines(const LinesByTopic& topics) {
    std::vector<Message> all;
    for (const std::vector<Message>& lines : std::views::values(topics)) {
        all.insert(all.end(), lines.begin(), lines.end());
    }
    return all;
}

std::vector<Message> shortened(std::vector<Message> lines) {
    constexpr std::size_t lines_max = 10;
    if (const std::size_t count = lines.size(); count > lines_max) {
        lines.resize(lines_max);
        lines.push_back(tr("and {} more, which --json lists", count - lines_max));
    }
    return lines;
}

std::vector<Message> with_untraced(
    Database& db, const RecoveryReport& report, std::vector<Message> lines
) {
    if (!report.untraced.empty()) {
        lines.push_back(
            tr("The gateway cannot tell whether your staff did any of the following {}. Ask them, "
               "and have them do again only what they did: {}.",
               lost_since(db),
               as_one_sentence(report.untraced))
        );
    }
    return lines;
}

// There are at most five, because the parts only add lines to them.
std::vector<ManualStep> manual_steps(
    Gateway& gateway, const RecoveryStatus& status, bool is_finishing
) {
    constexpr TimeS running_probe_s = 30;
    const RecoveryReport& report = status.report;
    const bool is_open = status.of_database || status.of_ledger;
    if (is_unconfirmed_copy(gateway)) {
        return {
            {tr("If you are only testing the backup, it works: stop here. Otherwise run the "
                "command below, which then prints the other steps."),
             report.to_prepare}
        };
    }
    std::vector<ManualStep> steps;
    std::vector<Message> first = report.to_prepare;
    if (is_open &&
        (gateway.away_since() || !has_probed_since(gateway.db(), now() - running_probe_s))) {
        const std::string start =
            is_packaged(gateway) ? "systemctl enable --now tanji-gateway tanji-gateway-backup.timer"
                                 : gateway_command(gateway, "run");
        first.push_back(
            tr("Start the gateway, and leave it running during the other steps: {}", start)
        );
    }
    if (!first.empty()) {
        steps.push_back({tr("Put the gateway back into service."), first});
    }
    if (!report.to_resend.empty()) {
        steps.push_back(
            {tr("Send the following to the gateway again, oldest first if you know the order. "
                "Nothing is paid twice, so if you are unsure what was lost, send everything. This "
                "step stays listed after you have done it, because the gateway cannot tell when it "
                "has everything."),
             report.to_resend}
        );
    }
    if (auto lines = with_untraced(gateway.db(), report, shortened(report.to_decide));
        !lines.empty()) {
        if (!report.office.empty()) {
            lines.insert(lines.begin(), report.office);
        }
        steps.push_back(
            {tr("Go through these points with your staff. Skip those that do not apply."), lines}
        );
    }
    if (is_open && steps.empty()) {
        steps.push_back(
            {tr("Leave the gateway running, and act on its alarms, also after you finish. At a "
                "provider, links_resumed asks you to deliver rides again.")}
        );
    }
    if (is_open && is_finishing) {
        return steps;
    }
    if (is_open) {
        steps.push_back({tr(
            "Finish the recovery when you have done everything above. This command shows how many "
            "points the gateway will then pay and take back, and asks you to confirm. Without a "
            "terminal it only shows them, and you confirm by running it again with --yes: {}",
            gateway_command(gateway, "recover --finish")
        )});
    }
    if (!report.afterwards.empty()) {
        steps.push_back({tr("After finishing:"), report.afterwards});
    }
    return steps;
}

Json recovery_json(Gateway& gateway, const RecoveryStatus& status) {
    const auto period = [](const std::optional<LostPeriod>& lost) {
        return lost ? json_object({{"from", lost->from}, {"until", lost->until}}) : Json(nullptr);
    };
    const auto english = [](const Message& line) { return Json(line.english); };
    const RecoveryReport& report = status.report;
    std::vector<Message> to_repeat = report.to_prepare;
    std::ranges::copy(report.to_resend, std::back_inserter(to_repeat));
    std::ranges::copy(
        with_untraced(gateway.db(), report, report.to_decide), std::back_inserter(to_repeat)
    );
    std::ranges::copy(report.afterwards, std::back_inserter(to_repeat));
    return json_object({
        {"database", period(status.of_database)},
        {"ledger", period(status.of_ledger)},
        {"found", json_array(all_lines(report.found), english)},
        {"repeat", json_array(to_repeat, english)},
        {"waiting", json_array(report.waiting, english)},
        {"deliveries",
         json_array(doubted_deliveries(gateway), [](const auto& each) { return Json(each.first); })
        },
        {"lost", json_array(all_lines(report.lost), english)},
        {"deadline", or_null(report.deadline ? to_text(civil_from_day(*report.deadline)) : "")},
        {"points_added", tools::json_amount(report.points_added)},
        {"points_taken", tools::json_amount(report.points_taken)},
    });
}

void print_items(const tools::CliContext& tool, const std::vector<Message>& lines) {
    for (const Message& line : lines) {
        tool.print(Message("   - ") + line);
    }
}

void print_recovery(
    const tools::CliContext& tool, Gateway& gateway, const RecoveryStatus& status, bool is_finishing
) {
    const auto section = [&](const Message& title, const LinesByTopic& topics) {
        if (!all_lines(topics).empty()) {
            tool.print(Message("\n") + title);
        }
        for (const std::vector<Message>& lines : std::views::values(topics)) {
            print_items(tool, shortened(lines));
        }
    };
    if (status.of_database) {
        tool.print(tr(
            "The gateway's database has lost what it stored {}.", period_text(*status.of_database)
        ));
    }
    if (status.of_ledger) {
        tool.print(tr("The ledger has lost its entries {}.", period_text(*status.of_ledger)));
    }
    if (!status.of_database && !status.of_ledger) {
        tool.print(tr("No recovery is open."));
    } else if (!is_finishing) {
        tool.print(
            tr("To recover, follow the numbered steps below. You can run this command again at any "
               "time to see what has changed.")
        );
    } else {
        tool.print(tr("Before you confirm, check that you have done the numbered steps below."));
    }
    const RecoveryReport& report = status.report;
    if (status.of_database && report.found.empty()) {
        tool.print(
            tr("The ledger shows no rides, grants, verdicts or coupon sales of that period that "
               "this gateway's database lacks.")
        );
    }
    section(
        tr("The ledger still has these entries from that period, and the restore does not undo "
           "them:"),
        report.found
    );
    section(tr("What is missing:"), report.lost);
    if (!report.lost.empty() && (status.of_database || status.of_ledger)) {
        tool.print(Message("   ") + tr("What you have repeated can stay listed until you finish."));
    }
    section(
        tr("What the gateway holds back until you have done the steps below:"),
        {{"", report.waiting}}
    );
    if (report.deadline) {
        const std::string day = to_text(civil_from_day(*report.deadline));
        tool.print(
            Message("   ") + tr("Do the steps by {}. After that day, the oldest of the waiting "
                                "rides or batches is too late to earn points.",
                                day)
        );
    }
    for (int number = 0; const ManualStep& step : manual_steps(gateway, status, is_finishing)) {
        tool.print(Message(fmt::format("\n{}. ", ++number)) + step.title);
        print_items(tool, step.lines);
    }
}

// Shows what the step sets off, and fails unless the operator agrees.
void confirm_points(tools::CliContext& tool, Int128 added, Int128 taken, const Message& question) {
    tool.log_info(
        Message("\n") +
        tr("If you confirm, the gateway pays {} points and takes back {}. Points that were paid "
           "earlier are not in these numbers, and caps or budgets can lower them.",
           added,
           taken)
    );
    if (!tool.confirm(question)) {
        tools::fail(tools::Cause::usage, tr("nothing was changed: confirm, or add --yes"));
    }
}

void recover_delivery(tools::CliContext& tool, Gateway& gateway, std::int64_t delivery) {
    const std::map<std::int64_t, HeldRides> doubted = doubted_deliveries(gateway);
    const auto rides = doubted.find(delivery);
    if (rides == doubted.end()) {
        tools::fail(tools::Cause::usage, tr("no rides wait for --delivery {}", delivery));
    }
    confirm_points(
        tool,
        rides->second.points_added,
        rides->second.points_taken,
        tr("Send these rides to the ledger?")
    );
    release_delivery(gateway, delivery);
    const Message done =
        tr("an operator has released {} rides of delivery {}", rides->second.count, delivery);
    gateway.outbox().queue_chat(random_id(), done);
    tool.log_info(done);
}

}  // namespace

void add_recover_options(tools::Subcommand& command, RecoverOptions& options) {
    command.option(
        "--begin", &options.begins, "tell the gateway that its database was restored or lost"
    );
    command.option(
        "--ledger",
        &options.ledger,
        "use the ledger with this ID, although it lacks entries that the gateway has seen"
    );
    command.option(
        "--finish", &options.finishes, "show the points to pay, ask, and resume the held work"
    );
    command.option(
        "--delivery",
        &options.delivery,
        "send the held rides of this delivered file or request, although they may be outdated"
    );
    command.option("-y,--yes", &options.is_confirmed, "do not ask");
}

void recover(tools::CliContext& tool, Gateway& gateway, const RecoverOptions& options) {
    tool.yes = options.is_confirmed;
    if (options.begins) {
        accept_empty_database(gateway);
    }
    gateway.start();
    if (!options.ledger.empty()) {
        accept_ledger(gateway, options.ledger);
    }
    if (options.begins) {
        begin_recovery(gateway);
    }
    reconcile_all(gateway);
    if (options.delivery) {
        recover_delivery(tool, gateway, *options.delivery);
    }
    const RecoveryStatus status = recovery_status(gateway);
    tool.json ? tool.print(recovery_json(gateway, status).text())
              : print_recovery(tool, gateway, status, options.finishes);
    if (!options.finishes || (!status.of_database && !status.of_ledger)) {
        return;
    }
    const RecoveryReport& report = status.report;
    confirm_points(tool, report.points_added, report.points_taken, tr("Finish the recovery now?"));
    finish_recovery(gateway, status);
    const std::string backup = is_packaged(gateway)
                                   ? "systemctl start tanji-gateway-backup"
                                   : gateway_command(gateway, "backup --to YOUR_BACKUP_FOLDER");
    tool.log_info(
        tr("The recovery is finished. The running gateway now sends what it held back. Make a new "
           "backup, because the old one lacks what you have repeated: {}",
           backup)
    );
    for (const Message& line : report.afterwards) {
        tool.log_info(line);
    }
}

}  // namespace tanji::gateway
