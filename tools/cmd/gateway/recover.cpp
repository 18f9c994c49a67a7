#include "tools/cmd/gateway/recover.h"

#include "tools/gateway/core/recovery.h"

namespace tanji::gateway {
namespace {

Json recovery_json(const RecoveryStatus& status) {
    const auto period = [](const std::optional<LostPeriod>& lost) {
        return lost ? json_object({{"from", lost->from}, {"until", lost->until}}) : Json(nullptr);
    };
    const auto english = [](const Message& line) { return Json(line.english); };
    const RecoveryReport& report = status.report;
    return json_object({
        {"database", period(status.of_database)},
        {"ledger", period(status.of_ledger)},
        {"repeat", json_array(status.to_repeat, english)},
        {"waiting", json_array(report.waiting, english)},
        {"lost", json_array(report.lost, english)},
        {"deadline", or_null(report.deadline ? to_text(civil_from_day(*report.deadline)) : "")},
        {"points_added", tools::json_amount(report.points_added)},
        {"points_taken", tools::json_amount(report.points_taken)},
    });
}

void print_recovery(const tools::CliContext& tool, const RecoveryStatus& status) {
    const auto section = [&](const Message& title, const std::vector<Message>& lines) {
        if (!lines.empty()) {
            tool.print(Message("\n") + title);
        }
        for (const Message& line : lines) {
            tool.print(Message("  - ") + line);
        }
    };
    if (status.of_database) {
        tool.print(tr("The database has lost what it stored {}.", period_text(*status.of_database))
        );
    }
    if (status.of_ledger) {
        tool.print(tr("The ledger has lost its entries {}.", period_text(*status.of_ledger)));
    }
    if (!status.of_database && !status.of_ledger) {
        tool.print(tr("No recovery is open."));
    }
    const RecoveryReport& report = status.report;
    section(tr("Repeat what happened in that period, in its order:"), status.to_repeat);
    section(tr("Waiting:"), report.waiting);
    section(tr("Missing:"), report.lost);
    if (report.deadline) {
        tool.print(
            Message("\n") +
            tr("What waits begins to expire after {}.", to_text(civil_from_day(*report.deadline)))
        );
    }
}

// Shows what the step sets off, and fails unless the operator agrees.
void confirm_points(tools::CliContext& tool, const RecoveryReport& report) {
    tool.log_info(
        Message("\n") + tr("This pays {} points and takes back {}, before caps and budgets.",
                           report.points_added,
                           report.points_taken)
    );
    if (!tool.confirm(tr("Is everything from the lost period repeated?"))) {
        tools::fail(tools::Cause::usage, tr("nothing was changed: confirm, or add --yes"));
    }
}

}  // namespace

void add_recover_options(tools::Subcommand& command, RecoverOptions& options) {
    command.option("--begin", &options.begins, "report a restore that the gateway has not noticed");
    command.option("--finish", &options.finishes, "preview the points, and end the waits");
    command.option("-y,--yes", &options.is_confirmed, "do not ask");
}

void recover(tools::CliContext& tool, Gateway& gateway, const RecoverOptions& options) {
    tool.yes = options.is_confirmed;
    gateway.start();
    if (options.begins) {
        begin_recovery(gateway);
    }
    reconcile_all(gateway);
    const RecoveryStatus status = recovery_status(gateway);
    tool.json ? tool.print(recovery_json(status).text()) : print_recovery(tool, status);
    if (!status.of_database && !status.of_ledger) {
        return;
    }
    if (!options.finishes) {
        tool.log_info(Message("\n") + tr("Then run: tanji-gateway recover --finish"));
        return;
    }
    confirm_points(tool, status.report);
    finish_recovery(gateway, status);
    tool.log_info(tr("The recovery is finished. The next daily run sends what has waited."));
}

}  // namespace tanji::gateway
