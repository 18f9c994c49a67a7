#include "tools/cmd/tanji/import/warnings.h"

#include "tools/cmd/tanji/activities/row_list.h"
#include "tools/cmd/tanji/command/delivery.h"
#include "tools/cmd/tanji/import/queued_records.h"
#include "tools/cmd/tanji/import/via_gateway.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"
#include "tools/lib/client/present_members.h"

#include <ranges>

#include <fmt/ranges.h>

namespace tanji::tools {

namespace fs = std::filesystem;

namespace {

bool needs_draw_key(Remote& remote) {
    const auto decisions = remote.try_list("/v1/decisions");
    return decisions && std::ranges::none_of(*decisions, [](const JsonValue& each) {
               return text_of(each, "type") == "draw_key.add";
           });
}

// Whether a service key may report, other than one that serves only this importer. REQUIRES: the
// setup has a key.
bool may_have_gateway(const CliContext& tool, Remote& remote, const ImportSetup& setup) {
    const auto member = read_member(fetch_member(remote, setup.header.provider));
    const auto is_importers = [&](const ledger::KeyRow& key) {
        return key_id(key.key) == setup.key->id() &&
               !fs::exists(fs::path(tool.key_file).replace_filename("gateway.toml"));
    };
    return std::ranges::any_of(member.keys, [&](const ledger::KeyRow& key) {
        return key.valid_at(ledger_now_ms()) &&
               std::ranges::count(key.types, "activity.submit") > 0 && !is_importers(key);
    });
}

// Venues cannot link a meter, so no gateway reports for them. Only its custodian may read an
// account, but an unsigned dry run of an erasure answers `account_unknown` only for a venue.
bool is_for_venues(Remote& remote, const ImportOptions& options, const ImportSetup& setup) {
    const auto is_venue = [&](const UserId& account) {
        const Json body = json_object({{"account", account.hex()}, {"instruction", nullptr}});
        const auto unsigned_erasure = sign(compose("account.erase", *setup.facts, body.text()), {});
        return simulate(remote, unsigned_erasure).code == "account_unknown";
    };
    return !options.only_cards.empty() &&
           std::ranges::all_of(std::views::values(setup.rules.cards), is_venue);
}

}  // namespace

void stop_if_gateway_reports(
    const CliContext& tool, Remote& remote, const ImportOptions& options, const ImportSetup& setup
) {
    // A preview without a key sends nothing.
    if (setup.key && !options.demo && may_have_gateway(tool, remote, setup) &&
        !is_for_venues(remote, options, setup)) {
        stop_beside_gateway(
            tool,
            setup.facts->ledger,
            setup.header.provider,
            setup.methodology->ref,
            options.gateway
        );
    }
}

void ImportWarnings::name_rows(
    const fs::path& list, const BatchRecords& records, const std::string& reason
) {
    if (records.empty()) {
        return;
    }
    read_row_list(list, [&](const ListedRow& row) {
        if (records.contains(row.batch) && records.at(row.batch).contains(row.record)) {
            name_row(row.file, row.line, reason);
        }
    });
}

void ImportWarnings::look_around(
    Remote& remote,
    const ImportOptions& options,
    const ImportSetup& setup,
    Revocations& ledger,
    const fs::path& list
) {
    if (!setup.facts || needs_secrets(options)) {
        return;  // a first look at a file
    }
    // The page asks for the programme instead.
    if (setup.programme() == nullptr && !setup.programmes.empty() && !options.no_programme &&
        options.home.empty()) {
        add("these records earn no points. To award points, add --programme {}",
            fmt::join(std::views::transform(setup.programmes, &ledger::Programme::slug), " / "));
    }
    if (setup.genesis->draw_keys.empty() && needs_draw_key(remote)) {
        add("no verifier has a draw key, so a batch that is sent now cannot be attested by a "
            "sample. The verifier has to run tanji key draw first");
    }
    const std::string provider =
        setup.header.provider.empty()
            ? try_call([&] { return own_member(tool_, remote); }).value_or("")
            : setup.header.provider;
    if (provider.empty()) {
        return;
    }
    // Only the importer can correct what it has sent, so a correction asks only for its new rows.
    if (options.corrects.empty()) {
        stop_if_gateway_reports(tool_, remote, options, setup);
    }
    find_rejected(remote, provider, ledger, list);
    for (const RecordQueue& other : load_queues(
             waiting_folder(options) / setup.facts->ledger.hex().substr(0, 16) / provider
         )) {
        const bool is_own = other.methodology == setup.methodology->ref &&
                            other.rank == setup.header.rank &&
                            other.programme == setup.header.programme.value_or("");
        for (const QueuedGroup& group : queued_groups(other, ledger_now_ms() / 1'000)) {
            if (!is_own && group.days_left >= 0) {
                add("{} records wait for an import with --methodology {} {}, and expire after {}",
                    group.records,
                    other.methodology,
                    other.programme.empty() ? "--no-programme" : "--programme " + other.programme,
                    to_text(civil_from_day(group.last_day)));
            }
        }
    }
}

// The rows of a rejected batch leave their list when its file is imported again.
void ImportWarnings::find_rejected(
    Remote& remote, const std::string& provider, Revocations& ledger, const fs::path& list
) {
    constexpr TimeMs remembered_ms = 90 * ms_per_day;
    for (const char* const state : {"rejected", "lapsed"}) {
        const auto batches = remote.try_list(fmt::format(
            "/v1/activities?provider={}&state={}&from={}",
            provider,
            state,
            ledger_now_ms() - remembered_ms
        ));
        for (const JsonValue& batch : batches.value_or(JsonValue::Array())) {
            std::map<std::string, std::uint64_t> files;
            for (const fs::path& folder : folders_of_batch(text_of(batch, "id"))) {
                std::error_code error;
                if (folder.filename() == "joined" || fs::equivalent(folder, list, error)) {
                    continue;
                }
                read_intact_rows(folder, [&](const ListedRow& row) {
                    if (row.batch.hex() != text_of(batch, "id")) {
                        return;
                    }
                    const bool is_erased = ledger.is_erased(row.batch, row.record);
                    name_row(row.file, row.line, is_erased ? "erased" : "batch_rejected");
                    if (!is_erased) {
                        ++files[row.file];
                    }
                });
            }
            for (const auto& [file, rows] : files) {
                if (!text_of(batch, "corrects").empty()) {
                    add("correction {} was rejected or has lapsed, so {} rows keep their old "
                        "records. Import their file again with --corrects: {}",
                        text_of(batch, "id"),
                        rows,
                        file);
                    continue;
                }
                add("batch {} was rejected or has lapsed, so {} rows do not count. Import their "
                    "file again: {}",
                    text_of(batch, "id"),
                    rows,
                    file);
            }
        }
    }
}

void ImportWarnings::print() {
    rows_.finish();
    for (; printed_ < messages_.size(); ++printed_) {
        tool_.log_info(tr("warning: {}", messages_[printed_]));
    }
}

}  // namespace tanji::tools
