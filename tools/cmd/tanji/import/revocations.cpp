#include "tools/cmd/tanji/import/revocations.h"

#include "ledger/base/json.h"
#include "ledger/carbon/methodology/cap.h"
#include "tools/cmd/tanji/activities/activity.h"
#include "tools/cmd/tanji/activities/row_list.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/tanji/remote/credentials.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace tanji::tools {

namespace {

constexpr std::string_view not_counted = "index_invalid";
constexpr std::size_t ranges_max = 1'000;  // in one command
constexpr std::size_t balances_max = 100;

// Cuts ascending records into parts that fit into one command each.
std::vector<std::span<const std::uint32_t>> parts_of(std::span<const std::uint32_t> records) {
    std::vector<std::span<const std::uint32_t>> parts;
    while (!records.empty()) {
        const IndexRanges ranges = ranges_of({records.begin(), records.end()});
        std::size_t count = records.size();
        if (ranges.size() > ranges_max) {
            const auto end = std::ranges::lower_bound(records, ranges[ranges_max].first);
            count = static_cast<std::size_t>(end - records.begin());
        }
        parts.push_back(records.first(count));
        records = records.subspan(count);
    }
    return parts;
}

std::string body_of(const CommandId& batch, std::span<const std::uint32_t> records) {
    Json body = json_object({{"batch", batch.hex()}});
    body.add("records", ranges_of({records.begin(), records.end()}));
    // `false_data` says that the activity never happened, and a registrar's makes its grams public.
    return body.add("reason", "other").add("free", true).add("evidence", nullptr).text();
}

}  // namespace

Revocations::Revocations(
    const CliContext& tool, Remote& remote, std::optional<LedgerInfo> facts, bool prints
)
    : tool_(tool),
      remote_(remote),
      facts_(std::move(facts)),
      prints_(prints),
      token_file_(tool.token_file) {
    tool_.yes = true;
    tool_.token_file.clear();  // the provider reads its own batches, with its key
}

std::string Revocations::refusal_of(const CommandId& batch, Records records) {
    const Draft draft{.type = "activity.revoke", .body = body_of(batch, records)};
    SendOptions send;
    send.dry_run = true;
    const auto tried = send_draft(tool_, remote_, *facts_, draft, send);
    constexpr std::array<std::string_view, 4> expected{
        not_counted, "batch_state", "batch_unknown", "revocation_too_late"
    };
    if (!tried->applied() && std::ranges::count(expected, tried->code) == 0) {
        conclude({*tried});
    }
    return tried->code;
}

Standing Revocations::state_of(const CommandId& batch) {
    const auto facts = remote_.try_json("/v1/activities/" + batch.hex());
    const bool is_unknown = !facts && facts.error().cause == Exit::not_found;
    const std::string state = is_unknown ? "" : text_of(unwrap(facts), "state");
    return state == "submitted"                       ? Standing::waiting
           : state == "revoked"                       ? Standing::revoked
           : state == "rejected" || state == "lapsed" ? Standing::gone
                                                      : Standing::open;
}

Standing Revocations::standing_of(const CommandId& batch) {
    if (!standings_.contains(batch)) {
        const std::uint32_t first = 0;
        const std::string code = refusal_of(batch, {&first, 1});
        standings_[batch] = code == "revocation_too_late" ? Standing::closed
                            : code == "batch_state"       ? state_of(batch)
                            : code == "batch_unknown"     ? Standing::gone
                                                          : Standing::open;
    }
    return standings_[batch];
}

// Another Remote, because the caller's may send the token of another member. Without the key's
// grant, the answer would name no erased record.
JsonValue Revocations::read_own(const CommandId& batch) {
    if (!own_) {
        own_.emplace(tool_);
    }
    if (!tool_.key_file.empty() && now_ms() >= grant_due_) {
        grant_ = access_of_member(tool_, remote_).fields;
        grant_due_ = now_ms() + grant_ttl_s_max * ms_per_s / 2;
    }
    return own_->get_json("/v1/activities/" + batch.hex(), grant_);
}

void Revocations::read_records(const CommandId& batch) {
    if (!erased_.try_emplace(batch).second || !facts_) {
        return;
    }
    auto facts = try_call([&] { return read_own(batch); });
    if (!facts && facts.error().cause == Exit::not_found) {
        return;
    }
    const JsonValue said = unwrap(std::move(facts));
    corrected_[batch] = text_of(said, "corrects");
    if (text_of(said, "state") == "submitted") {
        waiting_.insert(batch);
    }
    for (const auto& [name, records] :
         {std::pair("erased", &erased_[batch]), std::pair("released", &released_[batch])}) {
        for (const JsonValue& index : list_of(said, name)) {
            records->insert(
                static_cast<std::uint32_t>(index.integer() != nullptr ? *index.integer() : 0)
            );
        }
    }
}

bool Revocations::is_erased(const CommandId& batch, std::uint32_t record) {
    read_records(batch);
    return erased_[batch].contains(record);
}

bool Revocations::is_replaceable(const CommandId& batch, std::uint32_t record) {
    read_records(batch);
    return !released_[batch].contains(record);
}

bool Revocations::corrects(const CommandId& batch, const CommandId& old) {
    read_records(batch);
    return corrected_[batch] == old.hex();
}

// Halves the records until the ledger would revoke all of a part, or its only one not.
void Revocations::find_counted(
    const CommandId& batch, Records records, std::vector<std::uint32_t>& counted
) {
    if (records.empty()) {
        return;
    }
    if (refusal_of(batch, records).empty()) {
        counted.insert(counted.end(), records.begin(), records.end());
    } else if (records.size() > 1) {
        const std::size_t half = records.size() / 2;
        find_counted(batch, records.first(half), counted);
        find_counted(batch, records.subspan(half), counted);
    }
}

std::vector<std::uint32_t> Revocations::counted_among(
    const CommandId& batch, const std::set<std::uint32_t>& records
) {
    std::vector<std::uint32_t> left(records.begin(), records.end());
    const auto counts = [&](Records part) { return refusal_of(batch, part).empty(); };
    if (std::ranges::all_of(parts_of(left), counts)) {
        return left;
    }
    // The log names what was revoked. A record can also have counted nothing from the start.
    const auto facts = remote_.get_json("/v1/activities/" + batch.hex());
    const std::set<std::uint32_t> taken = clawback_records(remote_, facts);
    std::erase_if(left, [&](std::uint32_t record) { return taken.contains(record); });
    std::vector<std::uint32_t> counted;
    for (const Records part : parts_of(left)) {
        find_counted(batch, part, counted);
    }
    return counted;
}

void Revocations::take_back(const CommandId& batch, const std::set<std::uint32_t>& records) {
    const std::vector<std::uint32_t> counted = counted_among(batch, records);
    if (counted.size() < records.size()) {
        tool_.log_info(
            tr("batch {}: {} of these records did not count any more",
               batch.hex(),
               records.size() - counted.size())
        );
    }
    const JsonValue before = read_own(batch);
    const BatchRecords taken{{batch, {counted.begin(), counted.end()}}};
    const auto points_held = [&]() -> std::optional<Int128> {
        return read_holders(taken).transform([](const auto& holders) {
            Int128 points = 0;
            std::ranges::for_each(holders, [&](const auto& each) { points += each.second.points; });
            return points;
        });
    };
    const auto held = points_held();
    for (const Records part : parts_of(counted)) {
        const Draft draft{.type = "activity.revoke", .body = body_of(batch, part)};
        const Delivered revoked = *send_draft(tool_, remote_, *facts_, draft, {});
        if (prints_) {
            print_outcomes(tool_, {revoked});
        }
        conclude({revoked});
    }
    if (!counted.empty()) {
        const auto left = held ? points_held() : std::nullopt;
        const auto fall = left && *left <= *held ? std::optional(*held - *left) : std::nullopt;
        tool_.log_info(tr("taken back: {}", lost_between(before, read_own(batch), true, fall)));
    }
}

std::optional<std::map<std::string, Revocations::Holder>> Revocations::read_holders(
    const BatchRecords& records, std::string_view programme
) {
    if (token_file_.empty() || count_of(records) > balances_max) {
        return std::nullopt;
    }
    CliContext custodian = tool_;
    custodian.token_file = token_file_;
    Remote own(custodian);
    const Fields purpose{{"Tanji-Purpose", "correction"}};
    std::map<std::string, Holder> holders;
    for (const auto& [batch, numbers] : records) {
        for (const std::uint32_t number : numbers) {
            const auto read =
                own.try_json(fmt::format("/v1/records/{}/{}", batch.hex(), number), purpose);
            if (!read || read->find("record") == nullptr) {
                return std::nullopt;
            }
            const std::string name = text_of(*read->find("record"), "account");
            const auto account = own.try_json("/v1/accounts/" + name);
            if (!account) {
                return std::nullopt;
            }
            Holder& holder = holders[name];
            holder.micrograms += parse_signed(text_of(*read, "ug")).value_or(0);
            holder.points = 0;
            for (const JsonValue& purse : list_of(*account, "points")) {
                if (programme.empty() || text_of(purse, "programme") == programme) {
                    for (const char* const bucket : {"available", "pending", "frozen"}) {
                        holder.points += parse_signed(text_of(purse, bucket)).value_or(0);
                    }
                }
            }
        }
    }
    return holders;
}

std::uint64_t Revocations::count_spenders(
    BatchRecords records, const ledger::Programme& programme
) {
    for (const ReplacedRecord& old : postponed_ | std::views::values | std::views::join) {
        records[old.batch].insert(old.record);
    }
    const auto holders = records.empty() || !programme.take_back
                             ? std::nullopt
                             : read_holders(records, programme.slug);
    const auto has_spent = [&](const auto& each) {
        return each.second.points <
               ledger::points_for(programme, ledger::sum_up(each.second.micrograms).grams);
    };
    return holders ? static_cast<std::uint64_t>(std::ranges::count_if(*holders, has_spent)) : 0;
}

std::vector<ReplacedRecord> Revocations::replaced_by(const EventKey& event) const {
    const auto found = postponed_.find(event);
    return found == postponed_.end() ? std::vector<ReplacedRecord>() : found->second;
}

void Revocations::revoke_replaced(const std::vector<ImportedRecord>& records) {
    BatchRecords replaced;
    for (const ImportedRecord& each : records) {
        for (const ReplacedRecord& old : replaced_by(key_of(each.record))) {
            replaced[old.batch].insert(old.record);
            replaced_[old.list][old.batch].insert(old.record);
        }
        postponed_.erase(key_of(each.record));
    }
    for (const auto& [batch, numbers] : replaced) {
        take_back(batch, numbers);
    }
}

void Revocations::update_lists() const {
    for (const auto& [list, records] : replaced_) {
        ignore_errors([&] { drop_rows(list, records); });  // the folder may have been removed since
    }
}

std::uint64_t count_of(const BatchRecords& records) {
    std::uint64_t count = 0;
    for (const auto& [batch, numbers] : records) {
        count += numbers.size();
    }
    return count;
}

std::string ranges_text(std::span<const std::uint32_t> records) {
    std::string text;
    for (const auto& [first, last] : ranges_of({records.begin(), records.end()})) {
        text += text.empty() ? "" : ",";
        text += first == last ? std::to_string(first) : fmt::format("{}-{}", first, last);
    }
    return text;
}

}  // namespace tanji::tools
