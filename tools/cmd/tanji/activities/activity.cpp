#include "tools/cmd/tanji/activities/activity.h"

#include "ledger/base/rules.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "tools/cmd/tanji/activities/activities.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/lib/base/external_key.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <cassert>

#include <fmt/format.h>

namespace tanji::tools {
namespace {

constexpr std::size_t sample_rows_max = 20;  // about one screen; -v shows all
constexpr std::string_view unknown_loss = "what was issued for these records";

std::string amount_text(const JsonValue& result, std::string_view member) {
    return with_separators(parse_signed(text_of(result, member)).value_or(0));
}

Int128 correction_sum(const JsonValue& facts, std::string_view name) {
    const JsonValue* sums = facts.find("corrections");
    return sums == nullptr ? 0 : parse_signed(text_of(*sums, name)).value_or(0);
}

// From rules 4 on, a reader without a task in the batch gets only its public figures.
bool hides_amounts(const JsonValue& facts) {
    return facts.find("exact") != nullptr && !flag_of(facts, "exact");
}

// The member that owes the grams which holders have already spent.
struct BatchDebtor {
    std::string provider;
    bool is_rounded = false;  // results show its debt in whole tonnes
};

// What a revocation takes back. From rules 3 on the result has only the sums that become public
// now, so the caller knows what was `lost`.
std::string revoked_text(const JsonValue& result, const BatchDebtor& debtor, std::string lost) {
    if (lost.empty() && result.find("reversed") == nullptr) {
        return std::string(unknown_loss);
    }
    std::string text = !lost.empty() ? std::move(lost)
                                     : fmt::format(
                                           "{} g and {} points",
                                           amount_text(result, "reversed"),
                                           amount_text(result, "points_revoked")
                                       );
    if (const std::string owed = amount_text(result, "owed"); owed != "0") {
        text += fmt::format(
            "; {} then owes {}{} g, which holders have spent",
            debtor.provider,
            debtor.is_rounded ? "at least " : "",
            owed
        );
    }
    return text;
}

// Asks the node for a dry run, to show the consequences before the user confirms. Null without a
// prompt, or if the ledger would refuse. Nothing is signed for this.
JsonValue price_of(
    const CliContext& tool, Remote& remote, const LedgerInfo& facts, const Draft& draft
) {
    if (!tool.is_interactive()) {
        return {};
    }
    const auto tried = try_call([&] {
        return simulate(
            remote, ledger::sign_command(compose(draft, facts), {}), member_credential(tool, remote)
        );
    });
    const JsonValue* result = tried && tried->applied() ? tried->outcome.find("result") : nullptr;
    return result != nullptr ? *result : JsonValue{};
}

// Prints what a revocation took back, or would take back.
void print_revoked(
    const CliContext& tool,
    const Delivered& revoked,
    const BatchDebtor& debtor,
    const std::string& lost
) {
    const JsonValue* result = revoked.outcome.find("result");
    if (!revoked.applied() || result == nullptr || tool.json) {
        return;
    }
    const bool simulated = flag_of(revoked.outcome, "simulated");
    tool.log_info(
        (simulated ? "it would take back " : "taken back: ") + revoked_text(*result, debtor, lost)
    );
}

// What the accounts have lost between two of the node's replies about a batch, from rules 5 on.
std::string lost_in_full(const JsonValue& before, const JsonValue& after) {
    if (has_grants(before)) {
        const Int128 points =
            correction_sum(after, "points_revoked") - correction_sum(before, "points_revoked");
        return with_separators(points) + " points (spent points become a shortfall)";
    }
    return lost_between(before, after, false).english +
           " (spent points become a shortfall, unless the batch was issued before rules 5)";
}

}  // namespace

std::set<std::string> schemes_of_grants(Remote& remote) {
    std::set<std::string> schemes;
    for (const JsonValue& scheme : remote.try_list("/v1/schemes").value_or(JsonValue::Array())) {
        if (flag_of(scheme, "grants")) {
            schemes.insert(text_of(scheme, "scheme"));
        }
    }
    return schemes;
}

bool has_grants(const JsonValue& facts) {
    return flag_of(facts, "grants");
}

JsonValue read_batch_facts(const CliContext& tool, Remote& remote, const std::string& batch) {
    if (!CommandId::from_hex(batch)) {
        fail("{} is not a batch id: expected 32 hexadecimal digits", batch);
    }
    auto facts = remote.get_json("/v1/activities/" + batch, member_credential(tool, remote));
    auto* members = std::get_if<JsonValue::Object>(&facts.value);
    if (members != nullptr && schemes_of_grants(remote).contains(text_of(facts, "scheme"))) {
        members->push_back({"grants", {true}});
    }
    const JsonValue& said = header_of(facts);
    if (!tool.quiet && !tool.json) {
        const std::string counted = text_of(facts, "counted_ug");
        const auto micrograms = parse_signed(counted.empty() ? "0" : counted);
        std::vector<std::vector<std::string>> rows{
            {"batch", batch},
            {"provider", text_of(said, "provider")},
            {"methodology", text_of(said, "methodology")},
            {"records", with_separators(static_cast<std::int64_t>(number_of(said, "count")))},
            {"counted",
             hides_amounts(facts) ? "not public"
             : has_grants(facts)
                 ? with_separators(micrograms.value_or(0)) + " points"
                 : with_separators(micrograms.value_or(0) / tanji::micrograms_per_gram) +
                       " g at most"},
            {"state", text_of(facts, "state")}
        };
        if (const std::string old = text_of(facts, "corrects"); !old.empty()) {
            rows.push_back({"corrects", old});
        }
        if (const std::string taken = clawback_text(remote, facts); !taken.empty()) {
            rows.push_back({"taken back", taken});
        }
        tool.err << to_table(rows);
    }
    return facts;
}

ProvenBatch prove_facts(
    ReceiptVerifier& verifier, Remote& remote, const std::string& batch, const JsonValue& facts
) {
    ProvenBatch proven = prove_batch(verifier, batch, getter_of(remote));
    const JsonValue::Array& leaves = list_of(facts, "leaves");
    if (text_of(facts, "id") != batch || text_of(facts, "scheme") != proven.header.scheme ||
        to_canonical_text(header_of(facts)) != to_canonical_text(proven.header_json) ||
        leaves.empty() || to_canonical_text(leaves.front()) != std::to_string(proven.leaf_index)) {
        fail(Exit::unproven, tr("the node's reply contradicts its receipt"));
    }
    return proven;
}

std::string issued_text(const JsonValue& result, bool is_grant) {
    if (is_grant) {
        return amount_text(result, "points") + " points";
    }
    std::string text = amount_text(result, "grams") + " g";
    if (const std::string points = amount_text(result, "points"); points != "0") {
        text += " and " + points + " points";
    }
    if (!text_of(result, "corrects").empty()) {
        text += ", in place of those of the replaced records";
    }
    return text;
}

void revoke(CliContext& tool, const RevokeOptions& options) {
    const auto records = parse_ranges(options.records);
    if (!options.records.empty() && !records) {
        fail("--records needs ascending indexes such as 3,10-14");
    }
    auto evidence = digest_of(options.evidence);
    Remote remote(tool);
    auto batch = read_batch_facts(tool, remote, options.batch);
    auto facts = fetch_ledger_info(remote);
    const Draft draft =
        client::ActivityRevoke{options.batch, records, options.reason, options.free, evidence}
            .draft();
    const BatchDebtor debtor{
        text_of(header_of(batch), "provider"), !older_rules::has_exact_sums(facts.rules)
    };
    const bool is_private = !older_rules::lacks_k_anonymity(facts.rules);
    std::string lost(is_private ? unknown_loss : "");
    if (options.send.is_final()) {
        const JsonValue price = price_of(tool, remote, facts, draft);
        const std::string what =
            price.is_null() ? "what was issued for it" : revoked_text(price, debtor, lost);
        if (!tool.confirm(fmt::format("Take back {}? This cannot be undone.", what))) {
            fail("not revoked: answer y, or add -y in a script");
        }
    }
    auto revoked = send_command(tool, remote, facts, draft, options.send);
    if (!revoked) {
        return;
    }
    if (is_private && !options.send.dry_run) {
        const auto after =
            remote.try_json("/v1/activities/" + options.batch, member_credential(tool, remote));
        if (after && !hides_amounts(*after)) {
            lost = older_rules::lacks_shortfalls(facts.rules)
                       ? lost_between(batch, *after, true).english
                       : lost_in_full(batch, *after);
        }
    }
    print_revoked(tool, *revoked, debtor, lost);
    conclude({*revoked});
}

namespace {

// The first leaf of an issued batch submitted it, and the second issued it. Later ones revoked or
// replaced records.
constexpr std::size_t first_correction = 2;
constexpr std::size_t day_letters = 10;  // of `2026-12-23`

// `3,10-14`, as the option --records takes it.
std::string text_of_ranges(const JsonValue::Array& ranges) {
    std::string text;
    for (const JsonValue& range : ranges) {
        const JsonValue::Array* ends = range.array();
        if (ends == nullptr || ends->size() != 2) {
            continue;
        }
        const std::string first = to_canonical_text(ends->front());
        const std::string last = to_canonical_text(ends->back());
        text += (text.empty() ? "" : ",") + (first == last ? first : first + "-" + last);
    }
    return text;
}

struct Revocation {
    TimeMs time = 0;
    JsonValue body;  // of the command

    // Null if it took back all that was left.
    const JsonValue::Array* records() const {
        const JsonValue* ranges = body.find("records");
        return ranges != nullptr ? ranges->array() : nullptr;
    }
};

std::vector<Revocation> revocations_of(Remote& remote, const JsonValue& facts) {
    std::vector<Revocation> revocations;
    const JsonValue::Array& leaves = list_of(facts, "leaves");
    for (std::size_t i = first_correction; i < leaves.size(); ++i) {
        const std::string index = to_canonical_text(leaves[i]);
        const auto answer = remote.try_json("/v1/leaves/" + index);
        const auto leaf = ledger::read_leaf(answer ? text_of(*answer, "text") : std::string());
        if (!leaf || leaf->type != "activity.revoke" || !leaf->applied) {
            continue;
        }
        if (auto command = ledger::read_command(leaf->payload)) {
            revocations.push_back({leaf->time, std::move(command->body)});
        }
    }
    return revocations;
}

}  // namespace

std::string clawback_text(Remote& remote, const JsonValue& facts) {
    std::string text;
    for (const Revocation& revocation : revocations_of(remote, facts)) {
        const JsonValue::Array* records = revocation.records();
        text += text.empty() ? "" : "; ";
        text += fmt::format(
            "{} on {}, {}",
            records != nullptr ? "records " + text_of_ranges(*records) : "all that was left",
            local_time_text(revocation.time).substr(0, day_letters),
            text_of(revocation.body, "reason")
        );
    }
    return text;
}

Message lost_between(
    const JsonValue& before, const JsonValue& after, bool is_private, std::optional<Int128> fall
) {
    const auto sum = correction_sum;
    const Int128 points = sum(after, "points_revoked") - sum(before, "points_revoked");
    const bool is_bound = is_private && !fall && points > 0;
    const std::string grams = with_separators(sum(after, "reversed") - sum(before, "reversed"));
    const std::string taken = with_separators(std::min(points, fall.value_or(points)));
    return is_bound ? tr("{} g and up to {} points (batches issued before rules 5 leave spent "
                         "points alone)",
                         grams,
                         taken)
                    : tr("{} g and {} points", grams, taken);
}

std::set<std::uint32_t> clawback_records(Remote& remote, const JsonValue& facts) {
    std::set<std::uint32_t> taken;
    for (const Revocation& revocation : revocations_of(remote, facts)) {
        const JsonValue::Array* records = revocation.records();
        const auto ranges =
            parse_ranges(records != nullptr ? text_of_ranges(*records) : std::string());
        if (!ranges) {
            continue;
        }
        for (const auto& [first, last] : *ranges) {
            for (std::uint32_t record = first; record <= last; ++record) {
                taken.insert(record);
            }
        }
    }
    return taken;
}

namespace {

// What the node knows about the sample. Only members may read it, and the ledger checks it again.
JsonValue read_sample(const CliContext& tool, Remote& remote, const std::string& batch) {
    if (tool.token_file.empty()) {
        return JsonValue();
    }
    return remote.get_json("/v1/activities/" + batch + "/sample");
}

// The records from the sample of an earlier batch, which need another review.
std::vector<std::uint32_t> earlier_in(const JsonValue& sample) {
    std::vector<std::uint32_t> records;
    for (const JsonValue& each : list_of(sample, "earlier")) {
        if (each.integer() != nullptr) {
            records.push_back(static_cast<std::uint32_t>(*each.integer()));
        }
    }
    return records;
}

}  // namespace

std::optional<Draw> draw_from(
    const CliContext& tool, Remote& remote, const JsonValue& facts, const DrawKey& draw_key
) {
    if (text_of(facts, "drawn_by") != "verifier") {
        return std::nullopt;
    }
    const std::string& file = draw_key.file.empty() ? tool.key_file : draw_key.file;
    if (file.empty()) {
        fail("the verifier draws the sample with its own key: give it with --key");
    }
    const std::string batch = text_of(facts, "id");
    const auto id = CommandId::from_hex(batch);
    const auto root = Hash::from_hex(text_of(header_of(facts), "records_root"));
    if (!id || !root) {
        fail(Exit::unavailable, "{} returned no header of the batch", remote.url());
    }
    const Hash ledger = fetch_ledger_info(remote).ledger;
    const auto key = ledger::draw_key_of(require_private(load_key(file)));
    const auto sample = read_sample(tool, remote, batch);
    const std::string expected = text_of(sample, "draw_key");
    const bool is_right = expected == to_base64(key.public_key().view());
    if (!expected.empty() && !is_right && !draw_key.is_lost) {
        fail(
            "{} draws another sample than the one that counts: give the key with which tanji key "
            "draw was run before the batch came, with --draw-key. If that key is lost, another "
            "verifier can accept the batch. Or reject it with --reject --no-draw, and the provider "
            "sends its records again",
            file
        );
    }
    const Bytes text = ledger::draw_text(ledger, *id, *root);
    const auto proof = key.prove(text);
    const auto output = check_vrf(key.public_key(), text, proof);
    assert(output);
    const bool counts = !draw_key.is_lost && (is_right || sample.is_null());
    return Draw{
        .proof = counts ? std::optional(proof) : std::nullopt,
        .seed = ledger::draw_seed(*output),
        .earlier = earlier_in(sample),
    };
}

void print_recheck(const CliContext& tool, const Recheck& checked, bool is_grant) {
    const auto amount = [&](Int128 micrograms) {
        return is_grant ? with_separators(micrograms) + " points" : micrograms_text(micrograms);
    };
    std::vector<std::vector<std::string>> rows{
        {"RECORD", "OUTCOME", "AS KEPT", "RECOMPUTED", "DIFFERENCE"}
    };
    const auto add_row = [&](const RecheckedRecord& record) {
        const Int128 more = record.said - record.counts;
        rows.push_back(
            {std::to_string(record.index),
             record.outcome,
             amount(record.said),
             amount(record.made),
             record.agrees ? "–"
             : more == 0   ? "outcome"
                           : amount(more)}
        );
    };
    std::size_t shown = 0;
    for (const std::uint32_t index : checked.sample) {
        if (index < checked.records.size() && (tool.verbose || ++shown <= sample_rows_max)) {
            add_row(checked.records[index]);
        }
    }
    if (shown > sample_rows_max) {
        rows.push_back(
            {"…", fmt::format("{} more of the sample with -v", shown - sample_rows_max), "", "", ""}
        );
    }
    for (const RecheckedRecord& record : checked.records) {
        if (!record.agrees && std::ranges::count(checked.sample, record.index) == 0) {
            add_row(record);
        }
    }
    if (rows.size() > 1) {
        tool.err << to_table(rows) << '\n';
    }
    const auto report_check = [&](bool good, const std::string& message) {
        tool.err << (good ? "  ✓ " : "  ✗ ") << message << '\n';
    };
    report_check(checked.root_matches, "the records are those that the provider signed");
    report_check(
        checked.documents_match, "methodology and factors are those that the provider signed"
    );
    report_check(
        checked.differences() == 0,
        fmt::format(
            "{} records recomputed, {} differ{}",
            checked.records.size(),
            checked.differences(),
            checked.sample.empty() ? "" : fmt::format("; {} are the sample", checked.sample.size())
        )
    );
    if (is_grant) {
        return;  // it has neither grams nor rides
    }
    if (checked.reduction_reported) {
        report_check(
            *checked.reduction_reported == checked.reduction_recomputed,
            fmt::format(
                "reduction {} as signed, {} recomputed",
                micrograms_text(*checked.reduction_reported),
                micrograms_text(checked.reduction_recomputed)
            )
        );
    }
    report_check(
        checked.grams_reported == checked.grams_recomputed,
        fmt::format(
            "{} g as kept, {} g recomputed",
            with_separators(checked.grams_reported),
            with_separators(checked.grams_recomputed)
        )
    );
    constexpr std::size_t duplicates_shown = 5;
    for (std::size_t i = 0; i < std::min(checked.doubles.size(), duplicates_shown); ++i) {
        tool.err << fmt::format(
            "  ? record {} could be double: {}\n",
            checked.doubles[i].first,
            checked.doubles[i].second
        );
    }
    if (checked.doubles.size() > duplicates_shown) {
        tool.err << fmt::format(
            "  ? {} more like this\n", checked.doubles.size() - duplicates_shown
        );
    }
}

}  // namespace tanji::tools
