// `tanji voucher` and `tanji pickup`. A holder derives a pickup code, even offline, and decrypts a
// voucher's code, which is checked against its commitment. A merchant looks a voucher up by that
// commitment, marks it as used, or encrypts it again for a holder's new key. Voucher codes never
// reach a node in plain text. secrets.h has the cryptography.

#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "tools/cmd/tanji/command/repeats.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/shop/pos.h"
#include "tools/cmd/tanji/shop/secrets.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/base/files.h"

namespace tanji::tools {

namespace {

// --- what the holder of an account does with a purchase ---

client::Redemption own_redemption(CliContext& tool, Remote& remote, const CommandId& id) {
    auto fields = grant_by_key(tool, remote, {}, "account");
    const auto reply = remote.get_json("/v1/redemptions/" + id.hex(), fields);
    return client::read_redemption(reply, newest_rules);
}

void print_code(const CliContext& tool, const CommandId& redemption, std::string_view code) {
    if (!tool.json) {
        tool.print(code);
        return;
    }
    tool.print(json_object({{"redemption", redemption.hex()}, {"code", code}}));
}

void register_show_voucher_code(Group& vouchers) {
    Subcommand command = vouchers.add("show", "show the code, as the customer");
    command.examples("tanji voucher show 01a1fb67180070008000000000000005 --key holder.pem");
    const auto& subject = command.required("REDEMPTION");
    command.run([&](CliContext& tool) {
        const auto shown = parse_presented_code(subject);
        const auto keys = load_keys(tool, {});
        Remote remote(tool);
        const auto redemption = own_redemption(tool, remote, shown.redemption);
        const auto& voucher = redemption.voucher;
        if (!voucher) {
            fail(Exit::not_found, "this redemption has no voucher");
        }
        const std::string id = shown.redemption.hex();
        if (!voucher->sealed) {
            fail(
                Exit::not_found,
                "the shop has not sent the code: ask for it, tanji voucher ask {}",
                id
            );
        }
        const auto code = opened_code(
            box_secret(keys.front(), shown.redemption), *voucher->sealed, voucher->commitment
        );
        if (!code) {
            fail(
                Exit::unproven,
                "the code was sent to another key, or it is wrong: ask for it, tanji voucher ask "
                "{}",
                id
            );
        }
        print_code(tool, shown.redemption, *code);
        if (const auto quantity = redemption.remaining.value_or(redemption.quantity);
            quantity > 1) {
            tool.log_info(tr("one code for all {}, used at once", quantity));
        }
        if (voucher->used_at) {
            const std::string at = clock_text(*voucher->used_at);
            tool.log_info(tr("used at {}", at));
        } else if (voucher->release == "waiting") {
            tool.log_info(tr("the sale is not certified yet: use the code in a moment"));
        }
    });
}

void register_ask_for_voucher(Group& vouchers) {
    Subcommand command =
        vouchers.add("ask", "ask the shop for the code again, after a phone was replaced");
    command.examples("tanji voucher ask 01a1fb67180070008000000000000005 --key new-phone.pem");
    const auto& subject = command.required("REDEMPTION");
    const auto& given_instruction = command.include(add_instruction_options);
    const auto& send = command.include(add_send_options);
    command.run([&](CliContext& tool) {
        const auto shown = parse_presented_code(subject);
        const auto keys = load_keys(tool, {});
        const auto instruction = digest_of(given_instruction);
        const PublicKey box = box_key(box_secret(keys.front(), shown.redemption));
        Json body = json_object({{"redemption", shown.redemption.hex()}, {"box", box}});
        dispatch(tool, "voucher.ask", body.add("instruction", or_null(instruction)), send);
    });
}

// --- what the shop does ---

// A voucher that the ledger knows, with the title of its offer.
struct Known {
    std::string commitment;
    std::string title;
    JsonValue voucher;
};

// The commitment to a code. A voucher file has the commitment itself.
std::string commitment_to(const std::string& code) {
    if (Hash::from_hex(code)) {
        return code;
    }
    auto secret = load_voucher_secret();
    return typed_voucher(secret, code).commitment().hex();
}

Known find_by_code(const CliContext& tool, Remote& remote, const std::string& code) {
    check_voucher_secret(tool);
    auto commitment = commitment_to(code);
    Known known{.commitment = commitment, .title = {}, .voucher = {}};
    auto found = remote.try_json("/v1/vouchers/" + known.commitment);
    if (!found && found.error().cause == Exit::not_found) {
        fail(
            Exit::not_found,
            tr("this shop has no voucher with the code {}: it is mistyped, or was used long ago",
               code),
            "voucher_unknown"
        );
    }
    known.voucher = unwrap(std::move(found));
    const std::string target = "/v1/offers/" + text_of(known.voucher, "offer");
    const JsonValue offer = remote.get_json(target);
    auto agreed =
        compare_goods(tool, remote, "/v1/vouchers/" + known.commitment, {}, known.voucher);
    if (agreed != GoodsAgreement::no_second_node) {
        agreed = compare_goods(tool, remote, target, {}, offer);
    }
    const auto terms = client::read_offer(offer, newest_rules).terms;
    known.title = agreed == GoodsAgreement::without_title
                      ? text_of(known.voucher, "offer")
                      : tool.text({terms.title_en, terms.title_zh});
    return known;
}

// Refuses a voucher that was used or refunded.
void check_usable(const Known& known) {
    if (const std::uint64_t used = number_of(known.voucher, "used_at"); used != 0) {
        const std::string at = clock_text(static_cast<TimeMs>(used));
        const std::uint64_t till = number_of(known.voucher, "till");
        const std::string by = till == 0 ? "" : fmt::format(" by till {}", till);
        const Message when(at + by, at);
        fail(Exit::refused, tr_in("refusal", "used at {}", when), "voucher_used");
    }
    check_voucher_not_refunded(known.voucher);
}

void print_success(const CliContext& tool, const Known& known, const Message& state) {
    if (tool.json) {
        tool.print(to_canonical_text(known.voucher));
        return;
    }
    const std::uint64_t quantity = number_of(known.voucher, "quantity");
    tool.print(fmt::format(
        "{}: {}{}, {} {}",
        tool.text(state),
        quantity > 1 ? fmt::format("{} × ", quantity) : "",
        known.title,
        with_separators(amount_of(known.voucher, "points")),
        tool.text(tr("points"))
    ));
}

// The voucher that a holder has requested: from the shop's secret, or from the file of the till
// that sold it.
Voucher pending_voucher(const std::string& file, const JsonValue& asked) {
    const std::string redemption = text_of(asked, "redemption");
    auto secret = file.empty() ? load_voucher_secret() : std::string();
    auto voucher = file.empty() ? shop_voucher(secret, redemption) : read_voucher(file, redemption);
    if (voucher.commitment().hex() != text_of(asked, "commitment")) {
        fail(
            "the code of {0} is in a voucher file of the till that sold it: tanji voucher send {0} "
            "--voucher-file FILE",
            redemption
        );
    }
    return voucher;
}

void make_voucher_secret(CliContext& tool) {
    constexpr std::size_t secret_bytes = 32;
    const std::string file = voucher_secret_file();
    std::error_code error;
    const bool exists = std::filesystem::exists(file, error);
    if (!exists) {
        save_file(file, to_hex(random_bytes(secret_bytes)) + "\n", true);
    }
    tool.print(file);
    tool.log_info(
        tr("copy this file to the same place on every till of the shop, and to nobody else")
    );
}

void register_check_voucher(Group& vouchers) {
    Subcommand command = vouchers.add("check", "check a voucher code, at any till of the shop");
    command.examples("tanji voucher check g4g8yqc5wsbp");
    const auto& subject = command.required("CODE");
    command.run([&](CliContext& tool) {
        Remote remote(tool);
        const auto known = find_by_code(tool, remote, subject);
        check_usable(known);
        print_success(tool, known, tr("good"));
    });
}

void register_use_voucher(Group& vouchers) {
    Subcommand command = vouchers.add("use", "mark a code as used");
    command.examples("tanji voucher use G4G8-YQC5-WSBP --key till.pem");
    const auto& subject = command.required("CODE");
    const auto& send = command.include(add_send_options);
    command.run([&](CliContext& tool) {
        Remote remote(tool);
        const auto facts = fetch_ledger_info(remote);
        require_selling_rules(facts);
        const auto known = find_by_code(tool, remote, subject);
        const Json body = json_object({{"voucher", known.commitment}});
        const Draft draft{.type = "voucher.use", .id = new_id(now_ms()), .body = body.text()};
        if (!Repeats(tool, remote, facts).has(draft)) {
            check_usable(known);
        }
        const auto sent = send_draft(tool, remote, facts, draft, send);
        if (sent && sent->code == "voucher_used") {
            // Says when another till used it, if the node shows that.
            if (auto again = try_call([&] { return find_by_code(tool, remote, subject); })) {
                check_usable(*again);
            }
        }
        outcome_of(sent);
        if (sent) {
            check_voucher_not_refunded(known.voucher);
            print_success(tool, known, tr("used"));
        }
    });
}

void register_send_vouchers(Group& vouchers) {
    Subcommand command = vouchers.add("send", "resend codes to customers who asked for them");
    command.examples("tanji voucher send --key till.pem");
    const auto& subject = command.text("REDEMPTION");
    const auto& send = command.include(add_send_options);
    const auto& file = command.text("--voucher-file", "where the code is, if it is your own");
    command.run([&](CliContext& tool) {
        Remote remote(tool);
        auto counter = open_pos(tool, remote);
        const auto asked = remote.get_list(
            "/v1/vouchers?merchant=" + query_value(counter.access.member), counter.access.fields
        );
        std::size_t count = 0;
        for (const JsonValue& each : asked) {
            const std::string redemption = text_of(each, "redemption");
            if (!subject.empty() && subject != redemption) {
                continue;
            }
            const auto voucher = pending_voucher(file, each);
            const auto sealed = sealed_for_holder(text_of(each, "box"), voucher);
            const Json body = json_object({{"redemption", redemption}, {"sealed", sealed}});
            dispatch(tool, "voucher.send", body, send);
            ++count;
        }
        if (count == 0) {
            tool.log_info(tr("nobody waits for a voucher"));
        }
    });
}

}  // namespace

void register_pickup(Group& top) {
    Subcommand command = top.add("pickup", "show a reservation's pickup code");
    command.examples("tanji pickup 01a1fb67180070008000000000000005 --key holder.pem");
    const auto& given_redemption = command.required("REDEMPTION");
    command.run([&](CliContext& tool) {
        const auto shown = parse_presented_code(given_redemption);
        const auto keys = load_keys(tool, {});
        const ledger::PickupCode code = pickup_code_of(keys.front(), shown.redemption);
        Remote remote(tool);
        // A phone without a connection, or without the right to read, still has its code.
        const auto redemption =
            try_call([&] { return own_redemption(tool, remote, shown.redemption); });
        const std::string commitment = redemption ? redemption->pickup_commitment.value_or("") : "";
        if (!redemption && redemption.error().cause == Exit::not_found) {
            throw redemption.error();
        }
        if (!commitment.empty() &&
            commitment != ledger::pickup_commitment(code.redemption, code.secret).hex()) {
            fail(
                "another key has reserved {}: only that key can make its code",
                shown.redemption.hex()
            );
        }
        if (redemption && redemption->state != "reserved") {
            throw why_not(*redemption);
        }
        print_code(tool, shown.redemption, to_text(code));
    });
}

void register_vouchers(Group& top) {
    Group vouchers = top.group("voucher", "check, use and resend voucher codes");
    vouchers.examples("tanji voucher check G4G8-YQC5-WSBP --key till.pem");
    vouchers.add("secret", "generate the secret from which a shop's tills derive voucher codes")
        .examples("tanji voucher secret")
        .run(make_voucher_secret);
    register_show_voucher_code(vouchers);
    register_ask_for_voucher(vouchers);
    register_check_voucher(vouchers);
    register_use_voucher(vouchers);
    register_send_vouchers(vouchers);
}

}  // namespace tanji::tools
