#include "tools/cmd/tanji/check/findings.h"

#include "ledger/governance/successor.h"
#include "tools/lib/base/json_builder.h"

#include <ostream>

#include <fmt/ranges.h>

namespace tanji::tools {
namespace {

void write(JsonWriter& out, const Verified& verified, std::string_view language) {
    out.name("proven").open_object();
    out.member("sentence", verified.proven.message(language));
    for (const Fact& fact : verified.proven.facts) {
        out.member(fact.name, fact.value);
    }
    out.close_object().name("revocations").open_array();
    for (const TakenBack& one : verified.revocations) {
        out.open_object().member("day", one.day).member("reason", one.reason).close_object();
    }
    out.close_array().name("unproven").raw(Json(verified.unproven)).name("anchors").open_array();
    for (const CheckedAnchor& anchor : verified.anchors) {
        write(out, anchor);
    }
    write_seals(out.close_array(), verified.seals);
}

void write(JsonWriter& out, const std::string& file, const ledger::Verdict& verdict) {
    out.member("file", file);
    out.member("standing", name_of(verdict.finality));
    out.member("origin", verdict.checkpoint.origin);
    out.member("size", verdict.checkpoint.size);
    out.member("root", to_base64(verdict.checkpoint.root.view()));
    out.member("type", verdict.leaf.type);
    out.name("cosigners").raw(Json(verdict.cosigners)).name("steps").open_array();
    for (const auto& step : verdict.steps) {
        out.open_object().member("step", step.name).member("detail", step.detail);
        out.close_object();
    }
    out.close_array();
}

std::string tick_text(const ledger::Step& step, const Shown& shown, std::string_view language) {
    const ledger::Leaf& leaf = shown.verdict.leaf;
    const Message outcome = leaf.applied ? tr("applied") : tr("refused");
    const Facts facts{
        {.name = "leaf", .value = fmt::to_string(shown.receipt.leaf_index)},
        {.name = "size", .value = fmt::to_string(shown.verdict.checkpoint.size)},
        {.name = "cosigners",
         .value =
             fmt::format("{}", fmt::join(shown.verdict.cosigners, tr_in("list", ", ").in(language)))
        },
        {.name = "type", .value = leaf.type},
        {.name = "outcome", .value = outcome.in(language)},
    };
    return phrase(step.part ? "part " + step.name : step.name, facts, language);
}

void print_line(const CliContext& tool, std::string_view line) {
    if (!tool.json && !tool.quiet) {
        tool.out << "    " << line << '\n';
    }
}

}  // namespace

void print_finding(const CliContext& tool, AnchorStatus standing, std::string_view message) {
    if (standing == AnchorStatus::proven || standing == AnchorStatus::invalid) {
        tool.tick(standing == AnchorStatus::proven, message);
    } else {
        print_line(tool, message);
    }
}

void print_seals(const CliContext& tool, const CheckedSeals& seals) {
    for (const auto& [name, seal] : seals) {
        Message line = tr("sealed by {} with SM2 and SM3, among {} leaves", name, seal.size);
        if (seal.standing == AnchorStatus::untrusted) {
            line = tr("the seal of {} was not checked: list its key in anchors.toml", name);
        } else if (seal.standing == AnchorStatus::open) {
            line = tr("this source has no seal of {}: audit its mirror too", name);
        }
        print_finding(tool, seal.standing, tool.text(line));
    }
}

void print_succession(const CliContext& tool, const ledger::Genesis& successor) {
    const ledger::SuccessorPlan& plan = successor.succession->plan;
    tool.log_info(fmt::format(
        "ledger {} has ended with {} leaves and goes on as {} ({}), because: {}. What came later "
        "in it is lost",
        plan.cut.ledger.hex(),
        plan.cut.size,
        plan.origin,
        successor.ledger.hex(),
        plan.reason
    ));
}

void print_ticks(
    const CliContext& tool, const std::string& file, const Verified& verified, bool is_good
) {
    for (const Shown& one : verified.shown) {
        if (tool.json) {
            JsonWriter out;
            out.open_object();
            write(out, file, one.verdict);
            if (is_good && &one == &verified.shown.back()) {
                write(out, verified, tool.language);
            }
            tool.print(out.close_object().text());
            continue;
        }
        for (const auto& step : one.verdict.steps) {
            tool.tick(true, tick_text(step, one, tool.language));
        }
    }
}

void print_end(const CliContext& tool, const std::string& file, const Verified& verified) {
    Facts facts{{.name = "file", .value = file}};
    for (const CheckedAnchor& anchor : verified.anchors) {
        print_finding(tool, anchor.standing, anchor.message);
    }
    if (verified.anchors.empty()) {
        print_line(tool, phrase("unanchored", facts, tool.language));
    }
    print_seals(tool, verified.seals);
    if (verified.revocations.empty()) {
        tool.tick(true, phrase("proven", facts, tool.language));
    } else {
        const TakenBack& first = verified.revocations.front();
        facts.push_back({.name = "day", .value = first.day, .as = Fact::As::day});
        facts.push_back({.name = "reason", .value = first.reason});
        tool.tick(false, phrase("proven_but_revoked", facts, tool.language));
    }
    print_line(tool, verified.proven.message(tool.language));
    if (!verified.unproven.empty()) {
        const std::string places = fmt::format("{}", fmt::join(verified.unproven, ", "));
        print_line(
            tool, phrase("not_in_receipt", {{.name = "members", .value = places}}, tool.language)
        );
    }
    if (verified.revocations.empty() && verified.proven.is_revocable()) {
        print_line(tool, phrase("no_later_news", {}, tool.language));
    }
}

}  // namespace tanji::tools
