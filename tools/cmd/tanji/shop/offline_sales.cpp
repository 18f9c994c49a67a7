#include "tools/cmd/tanji/shop/offline_sales.h"

#include "ledger/base/text.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"

#include <algorithm>

namespace tanji::tools {
namespace {

constexpr std::string_view forged_mark = ".false";

OfflineSale read_offline_sale(const std::filesystem::path& file) {
    auto text = try_call([&] { return read_secret(file); });
    const auto value = text ? parse_json(*text) : Result<JsonValue>();
    const std::string code = value ? text_of(*value, "code") : std::string();
    const auto shown = try_call([&] { return parse_presented_code(code); });
    if (!text || !value || !shown) {
        fail("{} is damaged: it has no pickup code", file.string());
    }
    return OfflineSale{
        .redemption = shown->redemption,
        .code = code,
        .points = amount_of(*value, "points"),
        .at = static_cast<TimeMs>(number_of(*value, "at")),
        .command = text_of(*value, "command"),
    };
}

// Settles one code after the other with the same node.
class OfflineSettler {
public:
    OfflineSettler(const CliContext& tool, PosSession& counter, const OfflineSaleStore& list)
        : tool_(tool),
          counter_(counter),
          list_(list) {}

    void settle(const OfflineSale& accepted) {
        const auto repeated = repeat(accepted);
        if (repeated) {
            return confirmed(accepted);
        }
        auto redemption = try_call([&] { return fetch_redemption(counter_, accepted.redemption); });
        if (!redemption) {
            return unknown(accepted, redemption.error());
        }
        if (std::ranges::contains(redemption->commands, accepted.command)) {
            const auto command = CommandId::from_hex(accepted.command).value_or(CommandId{});
            check_applied(tool_, counter_.remote, command);
            return confirmed(accepted);
        }
        if (redemption->state != "reserved") {
            return report(accepted, why_not(*redemption));
        }
        const client::RedemptionConfirm confirm{
            .redemption = accepted.redemption.hex(),
            .points = std::min(accepted.points, redemption->points),
            .pickup = pickup_proof(*redemption, parse_presented_code(accepted.code)),
        };
        Draft draft = confirm.draft(counter_.facts.rules);
        draft.id = new_id(now_ms());
        OfflineSale sending = accepted;
        sending.command = draft.id->hex();
        list_.save(sending);  // so that an unknown outcome is not taken for another till's sale
        const auto sent = send_draft(tool_, counter_.remote, counter_.facts, draft, {});
        is_applied(*sent) ? confirmed(accepted) : report(accepted, refusal_of(*sent));
    }

private:
    // Sends a confirmation again whose answer was lost. Returns whether it was applied.
    bool repeat(const OfflineSale& accepted) {
        const auto lost = unanswered_confirmation(accepted.redemption);
        return lost && is_applied(deliver(tool_, counter_.remote, pack(lost->envelope), {}));
    }

    // Fails if it is applied, but still lacks its certificate.
    static bool is_applied(const Delivered& confirmation) {
        if (confirmation.applied()) {
            conclude({confirmation});
        }
        return confirmation.applied();
    }

    Delivered send(Draft draft) {
        draft.id = new_id(now_ms());
        const auto sent = send_draft(tool_, counter_.remote, counter_.facts, draft, {});
        return *sent;
    }

    static CliError refusal_of(const Delivered& refused) {
        return {Exit::refused, refused.detail, refused.code, refused.detail_zh};
    }

    void confirmed(const OfflineSale& accepted) {
        list_.forget(accepted.redemption);
        tool_.log_info(
            tr("confirmed: {} points, handed over at {}", accepted.points, clock_text(accepted.at))
        );
    }

    // The node does not show the redemption: it does not exist, or another shop sells it.
    void unknown(const OfflineSale& accepted, const CliError& why) {
        if (why.cause != Exit::not_found && why.code != "forbidden") {
            throw why;
        }
        list_.mark_forged(accepted.redemption);
        print_unpaid(accepted, make_error(Exit::refused, tr("this shop has never sold the code")));
    }

    void report(const OfflineSale& accepted, const CliError& why) {
        Json body = json_object({{"redemption", accepted.redemption.hex()}});
        body.add("points", json_amount(accepted.points)).add("at", accepted.at);
        const auto sent = send({.type = "redemption.unpaid", .body = body.text()});
        if (sent.code == "time_invalid") {
            return;  // the clock of this machine is ahead: the next call reports it
        }
        if (!sent.applied() && sent.code != "already_reported") {
            throw refusal_of(sent);
        }
        list_.forget(accepted.redemption);
        print_unpaid(accepted, why);
    }

    void print_unpaid(const OfflineSale& accepted, const CliError& why) const {
        tool_.log_info(
            tr("not paid: {} points, handed over at {}: {}",
               accepted.points,
               clock_text(accepted.at),
               why.translatable())
        );
    }

    const CliContext& tool_;
    PosSession& counter_;
    const OfflineSaleStore& list_;
};

void send_offline_sale(CliContext& tool) {
    const auto list = open_offline_sales(tool);
    const auto waiting = list.all();
    if (waiting.empty()) {
        tool.log_info(tr("nothing waits"));
        return;
    }
    Remote remote(tool);
    auto counter = open_pos(tool, remote);
    require_selling_rules(counter.facts);
    settle_offline_sales(tool, counter, list);
}

void list_offline_sales(CliContext& tool) {
    const auto list = open_offline_sales(tool);
    auto waiting = list.all();
    auto forged_sales = list.forged_sales();
    std::vector<std::vector<std::string>> rows{{"TIME", "POINTS", "STATE", "REDEMPTION"}};
    for (const auto& [codes, state] :
         {std::pair{&waiting, "waits"}, std::pair{&forged_sales, "never sold"}}) {
        for (const OfflineSale& accepted : *codes) {
            rows.push_back(
                {clock_text(accepted.at),
                 with_separators(accepted.points),
                 state,
                 accepted.redemption.hex()}
            );
        }
    }
    if (!tool.json) {
        tool.out << to_table(rows);
        return;
    }
    for (std::size_t i = 1; i < rows.size(); ++i) {
        tool.print(json_object({{"redemption", rows[i][3]}, {"state", rows[i][2]}}));
    }
}

}  // namespace

OfflineSaleStore::OfflineSaleStore(const KeyId& till)
    : folder_(state_folder() / "till" / till.hex()) {}

std::vector<OfflineSale> OfflineSaleStore::read(bool forged_sales) const {
    std::vector<OfflineSale> found;
    for (const std::string& name : file_names(folder_)) {
        const std::string id = name.substr(0, 2 * CommandId::length);
        const std::string rest = name.substr(id.size());
        if (!CommandId::from_hex(id) || rest != (forged_sales ? forged_mark : "")) {
            continue;
        }
        auto accepted = read_offline_sale(folder_ / name);
        found.push_back(std::move(accepted));
    }
    std::ranges::sort(found, {}, &OfflineSale::at);
    return found;
}

std::vector<OfflineSale> OfflineSaleStore::all() const {
    return read(false);
}

std::vector<OfflineSale> OfflineSaleStore::forged_sales() const {
    return read(true);
}

void OfflineSaleStore::save(const OfflineSale& accepted) const {
    Json out = json_object({{"code", accepted.code}, {"points", json_amount(accepted.points)}});
    out.add("at", accepted.at).add("command", accepted.command);
    save_file(folder_ / accepted.redemption.hex(), out.text() + "\n", true);
}

void OfflineSaleStore::forget(const CommandId& redemption) const {
    std::error_code ignored;  // if it stays, the next call finds it confirmed or reported
    std::filesystem::remove(folder_ / redemption.hex(), ignored);
}

void OfflineSaleStore::mark_forged(const CommandId& redemption) const {
    std::error_code ignored;  // if it stays, the next call marks it
    const std::filesystem::path file = folder_ / redemption.hex();
    std::filesystem::rename(file, file.string() + std::string(forged_mark), ignored);
}

OfflineSaleStore open_offline_sales(const CliContext& tool) {
    auto keys = load_keys(tool, {});
    return OfflineSaleStore(keys.front().id());
}

void settle_offline_sales(
    const CliContext& tool, PosSession& counter, const OfflineSaleStore& list
) {
    const auto waiting = list.all();
    CliContext silent = tool;
    silent.no_input = true;  // never prompt about earlier sales
    OfflineSettler settling(silent, counter, list);
    for (const OfflineSale& accepted : waiting) {
        settling.settle(accepted);
    }
}

std::string pickup_proof(const client::Redemption& redemption, const PresentedCode& shown) {
    return shown.secret && redemption.pickup_commitment ? shown.secret->hex() : "";
}

std::optional<Unanswered> unanswered_confirmation(const CommandId& redemption) {
    for (Unanswered& each : unanswered_commands()) {
        if (each.command.type == "redemption.confirm" &&
            text_of(each.command.body, "redemption") == redemption.hex()) {
            return std::move(each);
        }
    }
    return std::nullopt;
}

void check_not_accepted(const OfflineSaleStore& list, const CommandId& redemption) {
    for (const OfflineSale& accepted : list.all()) {
        if (accepted.redemption == redemption) {
            fail(
                Exit::refused,
                tr("this till accepted the same code at {}, on trust", clock_text(accepted.at)),
                "redemption_state"
            );
        }
    }
}

void accept_offline(
    const CliContext& tool, const OfflineSaleStore& list, const OfflineSale& accepted, Amount limit
) {
    for (const OfflineSale& forged : list.forged_sales()) {
        if (forged.redemption == accepted.redemption) {
            fail(Exit::refused, "this shop has never sold the code");
        }
    }
    check_not_accepted(list, accepted.redemption);
    Int128 sum = accepted.points;
    for (const OfflineSale& other : list.all()) {
        sum += other.points;
    }
    if (sum > limit) {
        fail(
            Exit::unavailable,
            "no node answers, and {} points would be on trust: the shop allows {}",
            to_decimal(sum),
            limit
        );
    }
    list.save(accepted);
    if (tool.json) {
        Json out = json_object({{"redemption", accepted.redemption.hex()}, {"state", "on_trust"}});
        tool.print(out.add("points", json_amount(accepted.points)));
        return;
    }
    tool.print(
        tr("ON TRUST: {} points. No node answers, so nothing proves that this code is good. {} of "
           "{} points wait",
           accepted.points,
           to_decimal(sum),
           limit)
    );
}

void register_till(Group& top) {
    Group till = top.group("till", "list and sync sales that a till made offline");
    till.examples("tanji till send --key till.pem");
    till.add("send", "confirm the offline sales, and report the unpaid ones")
        .examples("tanji till send --key till.pem")
        .run(send_offline_sale);
    till.add("list", "list the offline sales")
        .examples("tanji till list --key till.pem")
        .run(list_offline_sales);
}

}  // namespace tanji::tools
