#include "tools/cmd/tanji/activities/activities.h"

#include "tools/cmd/tanji/activities/activity.h"
#include "tools/cmd/tanji/activities/row_list.h"
#include "tools/cmd/tanji/command/node_trust.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/cmd/tanji/remote/print.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/attest/recheck.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"
#include "tools/lib/client/documents.h"
#include "tools/lib/client/present_members.h"

#include <algorithm>
#include <map>

namespace tanji::tools {
namespace {

void add_attest_options(Subcommand& command, AttestOptions& options) {
    command.option("BATCH", &options.batch);
    command.option("--all", &options.all, "every waiting batch, signed in groups; with --accept");
    command.option("--accept", &options.accept, "accept all records");
    command.option("--reject", &options.reject, "reject all records");
    command.option("--except", &options.except, "accept all records but these: 3,10-14");
    command
        .option(
            "--method",
            &options.method,
            "people checked the drawn sample, or all records, or only this program recomputed "
            "them. Default: program, if the scheme allows it"
        )
        .one_of({ledger::attestation_methods.begin(), ledger::attestation_methods.end()});
    command.option("--level", &options.level, "how closely you looked")
        .one_of({"limited", "reasonable"});
    command.option(
        "--sampled",
        &options.sampled,
        "number of sampled records; default: as many as the rules require. From rules 3 on: "
        "--looked"
    );
    command.option(
        "--looked",
        &options.looked,
        "records that you looked at: 3,10-14, or drawn for the whole sample"
    );
    command.option("--wrong", &options.wrong, "with --reject: the records that were wrong");
    command.option(
        "--statement",
        &options.statement,
        "file with what you did and found, which everybody can read; default: a summary"
    );
    command.option("--draw-key", &options.draw_key, "file of the sampling key, if it is not --key");
    command.option(
        "--no-draw",
        &options.has_no_draw,
        "with --reject: the draw key of that time is lost, and you have added a new one"
    );
    command.option(
        "--evidence",
        &options.evidence,
        "your report, as a file or digest; default: a report of the recomputation"
    );
    command.option("--reason", &options.reason, "why");
    add_send_options(command, options.send);
}

void add_revoke_options(Subcommand& command, RevokeOptions& options) {
    command.option("BATCH", &options.batch).required();
    command.option("--records", &options.records, "revoke only these records: 3,10-14");
    command.option("--reason", &options.reason, "why")
        .one_of({"false_data", "double_counted", "wrong_method", "consent", "other"});
    command.option(
        "--free", &options.free, "allow a corrected batch to report the same events again"
    );
    command.option("--evidence", &options.evidence, "evidence, as a file or digest");
    add_send_options(command, options.send);
}

void register_list_waiting(Group& top) {
    Subcommand command =
        top.add("waiting", "list batches awaiting verification, most urgent first");
    command.examples("tanji waiting --key verifier.pem", "tanji waiting --verifier certco --json");
    auto& options = command.run_with(list_waiting);
    command.option("--verifier", &options.verifier, "member; default: the member that owns --key");
}

// tanji show sample: the records that a verifier has to check, as a table.

using Rows = std::vector<std::vector<std::string>>;

// The end of a record: with its date, or only `08:22:30` if it ended on the day on which it began.
std::string end_text(const ledger::Record& record) {
    constexpr std::size_t day = 11;  // including the blank after it
    constexpr std::size_t day_and_time = 19;
    const std::string start = local_time_text(record.start * 1'000);
    const std::string end = local_time_text(record.end * 1'000).substr(0, day_and_time);
    return start.substr(0, day) == end.substr(0, day) ? end.substr(day) : end;
}

std::vector<std::string> heading(const ledger::Methodology& methodology) {
    std::vector<std::string> row{"RECORD", "FROM", "TO", "ACCOUNT"};
    for (const ledger::Input& input : methodology.inputs) {
        row.push_back(input.name);
    }
    for (const ledger::Key& key : methodology.keys) {
        row.push_back(key.name);
    }
    row.insert(row.end(), {"OUTCOME", "GRAMS"});
    return row;
}

std::vector<std::string> row_of(
    const ledger::Methodology& methodology, std::uint32_t index, const ServedRecord& stored
) {
    const ledger::Record& record = stored.record;
    std::vector<std::string> row{
        std::to_string(index),
        local_time_text(record.start * 1'000).substr(0, 19),
        end_text(record),
        record.account.hex()
    };
    for (std::size_t i = 0; i < methodology.inputs.size(); ++i) {
        row.push_back(i < record.inputs.size() ? with_separators(record.inputs[i]) : "?");
    }
    for (std::size_t i = 0; i < methodology.keys.size(); ++i) {
        const std::size_t value = i < record.keys.size() ? record.keys[i] : SIZE_MAX;
        const auto& values = methodology.keys[i].values;
        row.push_back(value < values.size() ? values[value] : "?");
    }
    row.push_back(stored.outcome);
    row.push_back(grams_text(stored.micrograms));
    return row;
}

std::string json_of(std::uint32_t index, const ServedRecord& stored) {
    return json_object({{"index", index},
                        {"record", Json::raw(to_text(stored.record))},
                        {"outcome", stored.outcome},
                        {"ug", json_amount(stored.micrograms)}}
    ).text();
}

// The first stage of the sample. The sampling plan extends it if a record is wrong.
std::vector<std::uint32_t> first_sample(
    const Draw& draw, const std::vector<ServedRecord>& records
) {
    std::vector<Amount> micrograms;
    for (const ServedRecord& stored : records) {
        micrograms.push_back(drawable_micrograms(stored.outcome, stored.micrograms));
    }
    return records_to_review(draw, micrograms, {});
}

// tanji waiting: the batches that a verifier still has to attest, and by when.

struct Waiting {
    JsonValue batch;     // the node's reply
    TimeMs settled = 0;  // earliest time to accept it
    TimeMs lapses = 0;
};

std::string whose(
    const CliContext& tool,
    Remote& remote,
    const ledger::Genesis& genesis,
    const std::string& verifier
) {
    if (!verifier.empty()) {
        return verifier;
    }
    auto keys = try_call([&] { return load_keys(tool, {}); });
    if (!keys && !tool.key_file.empty()) {
        throw keys.error();
    }
    if (!keys) {
        fail("whose batches? Give --verifier MEMBER, or --key FILE with that member's key");
    }
    std::string owner = owner_of(remote, genesis, keys->front().id());
    if (owner.empty()) {
        fail("{} is not the key of a member: use --verifier MEMBER", tool.key_file);
    }
    return owner;
}

// A member cannot attest its own batches.
bool may_attest(const ledger::Member& member, const JsonValue& batch) {
    const std::string methodology = text_of(batch, "methodology");
    return member.grant(ledger::Role::verifier, slug_of(methodology), ledger_now_ms()) != nullptr &&
           text_of(batch, "provider") != member.member;
}

// Adds the deadlines from the methodologies and sorts the batches by deadline.
std::vector<Waiting> with_days(Remote& remote, std::vector<JsonValue> batches) {
    std::map<std::string, ledger::Methodology> methodologies;
    std::vector<Waiting> all;
    for (JsonValue& batch : batches) {
        const std::string ref = text_of(batch, "methodology");
        if (!methodologies.contains(ref)) {
            auto loaded = load_methodology(&remote, ref);
            methodologies.emplace(ref, std::move(loaded));
        }
        const ledger::Methodology& methodology = methodologies.at(ref);
        const auto submitted = static_cast<TimeMs>(number_of(batch, "submitted_at"));
        all.push_back(
            {.batch = std::move(batch),
             .settled = submitted + methodology.settle_days * ms_per_day,
             .lapses = submitted + methodology.attest_within_days * ms_per_day}
        );
    }
    std::ranges::sort(all, {}, [](const Waiting& each) {
        return std::pair(each.lapses, text_of(each.batch, "id"));
    });
    return all;
}

std::vector<Waiting> waiting_for(
    const CliContext& tool,
    Remote& remote,
    const ledger::Genesis& genesis,
    const std::string& verifier
) {
    const auto member = present_member(remote, genesis, verifier);
    if (!member) {
        fail(Exit::not_found, "there is no member {}", verifier);
    }
    // From rules 3 on, the amount that a batch would issue is not public.
    const Fields reader = member_credential(tool, remote);
    auto batches = remote.get_list("/v1/activities?state=submitted", reader);
    const auto grants = schemes_of_grants(remote);  // only their providers attest them
    std::erase_if(batches, [&](const JsonValue& batch) {
        return !may_attest(*member, batch) || grants.contains(text_of(batch, "scheme"));
    });
    return with_days(remote, std::move(batches));
}

std::string local_day_text(TimeMs time) {
    return local_time_text(time).substr(0, 10);
}

std::vector<std::string> row_of(const Waiting& waiting) {
    const JsonValue& batch = waiting.batch;
    const auto micrograms = parse_signed(text_of(batch, "counted_ug")).value_or(0);
    std::string until = local_day_text(waiting.lapses);
    if (waiting.settled > ledger_now_ms()) {
        until += ", accept from " + local_day_text(waiting.settled);
    }
    return {
        text_of(batch, "id"),
        text_of(batch, "provider"),
        with_separators(static_cast<std::int64_t>(number_of(batch, "count"))),
        withholds_counted(batch) ? "–" : with_separators(micrograms / tanji::micrograms_per_gram),
        std::move(until)
    };
}

void print_json(const CliContext& tool, const std::vector<Waiting>& all) {
    for (const Waiting& waiting : all) {
        JsonValue element = waiting.batch;
        if (auto* members = std::get_if<JsonValue::Object>(&element.value)) {
            members->push_back({"lapses_at", {static_cast<std::uint64_t>(waiting.lapses)}});
        }
        tool.print(to_canonical_text(element));
    }
}

}  // namespace

void register_activities(Group& top) {
    top.add("attest", "accept or reject a batch")
        .examples(
            "tanji show sample 01a1fb67180070008000000000000002 --key verifier.pem \\\n"
            "      --token-file verifier.token",
            "tanji attest 01a1fb67180070008000000000000002 --accept --method sample \\\n"
            "      --evidence report.pdf --key verifier.pem --token-file verifier.token",
            "tanji attest --all --accept --method program --key service.pem \\\n"
            "      --token-file verifier.token --yes"
        )
        .run(attest, add_attest_options);
    register_list_waiting(top);
    top.add("revoke", "revoke an issued batch or some of its records")
        .examples("tanji revoke 01a1fb67180070008000000000000002 --reason wrong_method --free")
        .run(revoke, add_revoke_options);
}

void show_sample(const CliContext& tool, const std::string& batch, const std::string& draw_key) {
    if (tool.token_file.empty()) {
        fail("reading records needs the verifier's token: --token-file");
    }
    Remote remote(tool);
    auto facts = read_batch_facts(tool, remote, batch);
    if (has_grants(facts)) {
        fail("a batch of grants has no sample: use --method all or --method program");
    }
    ReceiptVerifier verifier = pinned_verifier(tool, remote);
    const ProvenBatch proven = prove_facts(verifier, remote, batch, facts);
    const auto draw = draw_from(tool, remote, facts, {.file = draw_key});
    auto records = read_records(remote, batch, "tanji show sample");
    check_records(proven, records);
    const auto sample = draw ? first_sample(*draw, records) : draw_sample_of(remote, batch);
    auto methodology = load_methodology(&remote, text_of(header_of(facts), "methodology"));
    Rows rows{heading(methodology)};
    for (const std::uint32_t index : sample) {
        if (index >= records.size()) {
            fail(Exit::unavailable, "{} did not return record {}", remote.url(), index);
        }
        const ServedRecord& stored = records[index];
        if (tool.json) {
            tool.print(json_of(index, stored));
        } else {
            rows.push_back(row_of(methodology, index, stored));
        }
    }
    if (tool.json) {
        return;
    }
    tool.out << to_table(rows);
    if (draw && !draw->earlier.empty()) {
        tool.log_info(fmt::format(
            "{} of these records were in the sample of an earlier batch", draw->earlier.size()
        ));
    }
    if (draw && !draw->proof) {
        tool.log_info(
            "nobody else can check this draw, because your member had no draw key in the ledger "
            "when the batch came"
        );
    }
    const auto sources = rows_of_batch(batch);
    for (const std::uint32_t index : sample) {
        if (const auto source = sources.find(index); source != sources.end()) {
            tool.log_info(fmt::format("record {}: from {}", index, location_text(source->second)));
        }
    }
}

std::vector<std::string> acceptable_batches(const CliContext& tool, Remote& remote) {
    const auto genesis = load_genesis(remote);
    std::vector<std::string> ids;
    for (const Waiting& each :
         waiting_for(tool, remote, genesis, whose(tool, remote, genesis, ""))) {
        if (each.settled <= ledger_now_ms() && ledger_now_ms() < each.lapses) {
            ids.push_back(text_of(each.batch, "id"));
        }
    }
    return ids;
}

void list_waiting(CliContext& tool, const WaitingOptions& options) {
    Remote remote(tool);
    auto genesis = load_genesis(remote);
    auto verifier = whose(tool, remote, genesis, options.verifier);
    const auto waiting = waiting_for(tool, remote, genesis, verifier);
    if (tool.json) {
        print_json(tool, waiting);
        return;
    }
    if (waiting.empty()) {
        tool.log_info("there are no batches to attest for " + verifier);
        return;
    }
    std::vector<std::vector<std::string>> rows{{"BATCH", "PROVIDER", "RECORDS", "GRAMS", "LAPSES"}};
    for (const Waiting& each : waiting) {
        rows.push_back(row_of(each));
    }
    tool.out << to_table(rows);
}

}  // namespace tanji::tools
