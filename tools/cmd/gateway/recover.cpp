#include "tools/cmd/gateway/recover.h"

#include "tools/gateway/core/database_watch.h"
#include "tools/gateway/core/ledger_watch.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/rides/held_rides.h"

namespace tanji::gateway {
namespace {

Json recovery_json(Gateway& gateway, const RecoveryStatus& status) {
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
        {"deliveries",
         json_array(doubted_deliveries(gateway), [](const auto& each) { return Json(each.first); })
        },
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
void confirm_points(tools::CliContext& tool, Int128 added, Int128 taken) {
    tool.log_info(
        Message("\n") +
        tr("This pays {} points and takes back {}, before caps and budgets.", added, taken)
    );
    if (!tool.confirm(tr("Is everything from the lost period repeated?"))) {
        tools::fail(tools::Cause::usage, tr("nothing was changed: confirm, or add --yes"));
    }
}

void recover_delivery(tools::CliContext& tool, Gateway& gateway, std::int64_t delivery) {
    const std::map<std::int64_t, HeldRides> doubted = doubted_deliveries(gateway);
    const auto rides = doubted.find(delivery);
    if (rides == doubted.end()) {
        tools::fail(tools::Cause::usage, tr("no rides wait for --delivery {}", delivery));
    }
    confirm_points(tool, rides->second.points_added, rides->second.points_taken);
    release_delivery(gateway, delivery);
    const Message done =
        tr("an operator has released {} rides of delivery {}", rides->second.count, delivery);
    gateway.outbox().queue_chat(random_id(), done);
    tool.log_info(done);
}

}  // namespace

void add_recover_options(tools::Subcommand& command, RecoverOptions& options) {
    command.option(
        "--begin", &options.begins, "report an unnoticed restore, or confirm a lost database"
    );
    command.option(
        "--ledger",
        &options.ledger,
        "continue on the ledger with this ID, although it lacks entries"
    );
    command.option("--finish", &options.finishes, "preview the points, and end the waits");
    command.option(
        "--delivery",
        &options.delivery,
        "release this delivery's rides, although the ledger shows a later change"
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
    tool.json ? tool.print(recovery_json(gateway, status).text()) : print_recovery(tool, status);
    if (!status.of_database && !status.of_ledger) {
        return;
    }
    if (!options.finishes) {
        tool.log_info(Message("\n") + tr("Then run: tanji-gateway recover --finish"));
        return;
    }
    confirm_points(tool, status.report.points_added, status.report.points_taken);
    finish_recovery(gateway, status);
    tool.log_info(tr("The recovery is finished. The running gateway now sends what has waited."));
}

}  // namespace tanji::gateway
