#include "tools/cmd/demo/declarations.h"

#include "ledger/declarations/declaration.h"

namespace tanji::node {
namespace {

struct DemoDeclaration {
    std::string owner;
    std::string kind;
    std::string subject;
    std::string title;
    std::vector<ledger::DeclaredFigure> figures;
    std::vector<ledger::DeclaredSigner> signers = {};  // only those with signers have a file
    std::string note = {};
    Day days_left = 300;
};

std::vector<DemoDeclaration> demo_declarations() {
    const ledger::DeclaredSigner verifier = {"verico", ledger::Role::verifier};
    const ledger::DeclaredSigner registrar = {"registry", ledger::Role::registrar};
    const ledger::DeclaredFigure piece = {"per", "1", "piece"};
    const std::string cup = "演示随行杯 / Demo travel cup";
    // clang-format off
    return {
        {"shop", "product-footprint", "CUP-350", cup, {{"pcf", "1.92", "kgCO2e"}, piece}, {verifier}},
        {"shop", "product-footprint", "CUP-350", cup, {{"pcf", "1.74", "kgCO2e"}, piece}, {verifier}},
        {"metro", "low-carbon-place", "metro", "演示低碳车站 / Demo station", {}, {registrar}, "", -30},
        {"shop", "low-carbon-place", "shop", "演示低碳门店 / Demo shop", {{"score", "92", ""}}, {registrar}},
        {"metro", "target", "Scope 1+2", "演示排放目标 / Demo target",
         {{"year", "2035", ""}, {"tonnes", "48000", "tCO2e"}}},
        {"wallet", "offered", "sz-ph", "演示转让意向 / Demo offer",
         {{"tonnes", "2", "tCO2e"}}, {}, "credits@wallet.example"},
        {"shop", "wanted", "sz-ph", "演示求购意向 / Demo request",
         {{"tonnes", "1.5", "tCO2e"}}, {}, "buying@shop.example"},
    };
    // clang-format on
}

}  // namespace

Status seed_declarations(DemoLedger& ledger, const DemoAlliance& alliance, std::uint64_t seed) {
    DemoSender sender(ledger, alliance, SeededRandom(seed, "declarations").below(UINT64_MAX));
    if (!find_declarations(*sender.view(), {}).rows.empty()) {
        return {};
    }
    const Day today = local_day(sender.now() / ms_per_s, sender.genesis().utc_offset_minutes);
    ledger::DeclarationFile body;
    CommandId id;
    for (const DemoDeclaration& each : demo_declarations()) {
        body.replaces = each.title == body.title ? std::optional(id) : std::nullopt;
        body.account = *Account::parse(each.owner);
        body.kind = each.kind;
        body.subject = each.subject;
        body.title = each.title;
        body.note = each.note;
        body.figures = each.figures;
        body.signers = each.signers;
        body.digest = each.signers.empty() ? std::nullopt : std::optional(sender.draw_hash());
        body.media_type = body.digest ? "application/pdf" : "";
        body.from = civil_from_day(today + each.days_left - 364);
        body.until = civil_from_day(today + each.days_left);
        DemoSender::Keys keys = {sender.key_of(each.owner)};
        for (const ledger::DeclaredSigner& signer : each.signers) {
            keys.push_back(sender.key_of(signer.member));
        }
        JsonWriter out;
        body.write_members(out.open_object());
        out.name("instruction").null().close_object();
        id = sender.draw_id();
        TRY(sender.send({.type = ledger::declaration_type, .body = out.take()}, keys, id));
    }
    return {};
}

}  // namespace tanji::node
