#include "tools/cmd/tanji/import/report.h"

#include "ledger/base/json.h"

#include <array>

namespace tanji::tools {
namespace {

constexpr std::array<std::string_view, 6> outcome_words{
    "counted", "cut", "capped", "zero", "ineligible", "conflict"
};

// Finds a field in the result, the outcome or the reply.
const JsonValue* find_in(const Delivered& delivered, std::string_view name) {
    for (const JsonValue* place :
         {delivered.outcome.find("result"), &delivered.outcome, &delivered.reply}) {
        if (place != nullptr && place->find(name) != nullptr) {
            return place->find(name);
        }
    }
    return nullptr;
}

// The conflict receipts, from the list of conflicts or from the parts of the receipt.
std::vector<JsonValue> conflicts_of(const Delivered& delivered) {
    const JsonValue* listed = find_in(delivered, "conflicts");
    if (listed != nullptr && listed->array() != nullptr && !listed->array()->empty()) {
        return {listed->array()->begin(), listed->array()->end()};
    }
    std::vector<JsonValue> conflicts;
    const JsonValue* receipt = delivered.outcome.find("receipt");
    const JsonValue* parts = receipt != nullptr ? receipt->find("parts") : nullptr;
    if (parts == nullptr || parts->array() == nullptr) {
        return conflicts;
    }
    for (const JsonValue& part : *parts->array()) {
        if (text_of(part, "kind") == "conflict") {
            if (auto text = parse_json(text_of(part, "text"))) {
                conflicts.push_back(std::move(*text));
            }
        }
    }
    return conflicts;
}

}  // namespace

void OtherRows::write(JsonWriter& out) const {
    out.member("rows_read", read).member("skipped", skipped).member("unchanged", unchanged);
}

std::vector<std::vector<std::string>> OtherRows::lines(
    const CliContext& tool, std::vector<std::string> rows, bool has_unchanged
) const {
    std::vector<std::vector<std::string>> table;
    const auto add = [&](std::string_view words, std::uint64_t count) {
        if (count > 0) {
            table.push_back({tool.text(look_up(words)), with_separators(count)});
        }
    };
    add("rows read", left_out + skipped + (has_unchanged ? 0 : unchanged) > 0 ? read : 0);
    add("left out", left_out);
    add("skipped", skipped);
    add("unchanged", has_unchanged ? 0 : unchanged);
    table.push_back(std::move(rows));
    add("of these unchanged", has_unchanged ? unchanged : 0);
    add("waited before", waited);
    return table;
}

std::string besides_replacements(
    const CliContext& tool, const std::string& amount, std::uint64_t replacements
) {
    return replacements == 0
               ? amount
               : tool.text(tr("{}, plus or minus the difference of the replacements", amount));
}

void ImportReport::expect(const BatchDraft& draft) {
    ++batches_;
    pending_ = draft.records.size();
    records_ += draft.records.size();
    repeated_ += draft.repeated;
    if (const auto old = draft.corrects()) {
        replacements_ += pending_;
        tool_.log_info(
            tr("batch {}: {} replacements for records of batch {}", batches_, pending_, old->hex())
        );
        return;
    }
    const Amount grams = draft.expected.sum_after(deficits_);
    expected_grams_ += grams;
    tool_.log_info(
        tr("batch {}: {} records of {}, {} accounts, {} repeated here, expected {} g",
           batches_,
           draft.records.size(),
           draft.year,
           draft.expected.accounts(),
           draft.repeated,
           with_separators(grams))
    );
}

void ImportReport::settle(const Delivered& delivered) {
    sent_.push_back(delivered.id.hex());
    const std::uint64_t leaf = number_of(delivered.outcome, "leaf_index");
    if (const auto conflicts = conflicts_of(delivered); !conflicts.empty()) {
        const JsonValue* const first = &conflicts.front();
        tool_.log_info(
            tr("  record {} was counted first as record {} of leaf {} ({})",
               number_of(*first, "record"),
               number_of(*first, "first"),
               number_of(*first, "leaf"),
               text_of(*first, "rule"))
        );
    }
    if (delivered.code == "activity_conflict") {
        outcomes_["conflict"] += pending_;
        tool_.log_info(tr("  leaf {}: every record was counted before", leaf));
        return;
    }
    if (!delivered.applied()) {
        return conclude({delivered});
    }
    Message words;
    if (const JsonValue* counts = find_in(delivered, "counts")) {
        for (const std::string_view word : outcome_words) {
            const std::uint64_t count = number_of(*counts, word);
            outcomes_[std::string(word)] += count;
            if (count > 0) {
                words += (words.empty() ? Message() : tr(", ")) +
                         tr("{} {}", look_up(word, "outcome"), count);
            }
        }
    }
    tool_.log_info(tr("  batch {} in leaf {}: {}", delivered.id.hex(), leaf, words));
}

void ImportReport::finish(bool demo, const std::string& rejects_file) const {
    if (tool_.json) {
        JsonWriter out;
        out.open_object().member("demo", demo).member("rows", rows_).member("records", records_);
        out.name("rejected").open_object();
        for (const auto& [reason, count] : rejected_) {
            out.member(reason, count);
        }
        out.close_object().name("outcomes").open_object();
        for (const auto& [word, count] : outcomes_) {
            out.member(word, count);
        }
        out.close_object().member("repeated", repeated_).member("accounts_opened", accounts_);
        out.member("waiting", waiting_).member("sent_before", known_);
        if (replacements_ > 0) {
            out.member("replacements", replacements_);
        }
        out.member("counted", counted()).amount_member("expected_grams", expected_grams_);
        others_.write(out);
        out.member("left_out", others_.left_out).member("waited_before", others_.waited);
        out.name("batches").open_array();
        for (const std::string& id : sent_) {
            out.string(id);
        }
        tool_.print(out.close_array().close_object().text());
    } else {
        auto table =
            others_.lines(tool_, {demo ? "rows (DEMO)" : "rows", with_separators(rows_)}, true);
        for (const auto& [reason, count] : rejected_) {
            table.push_back({tool_.text(tr("rejected: {}", reason)), with_separators(count)});
        }
        table.push_back({"records", with_separators(records_)});
        if (replacements_ > 0) {
            table.push_back({"of these replacements", with_separators(replacements_)});
        }
        for (const auto& [word, count] : outcomes_) {
            if (count > 0) {
                table.push_back({word, with_separators(count)});
            }
        }
        if (known_ > 0) {
            table.push_back({"sent before", with_separators(known_)});
        }
        if (waiting_ > 0) {
            table.push_back({"waiting for an account", with_separators(waiting_)});
        }
        table.push_back({"repeated in the file", with_separators(repeated_)});
        table.push_back(
            {"expected",
             besides_replacements(tool_, with_separators(expected_grams_) + " g", replacements_)}
        );
        table.push_back({"rejects", rejects_file});
        for (auto& row : table) {
            row.front() = tool_.text(look_up(row.front()));
        }
        tool_.out << to_table(table);
    }
}

std::uint64_t ImportReport::rejected() const {
    std::uint64_t rejected = 0;
    for (const auto& [reason, count] : rejected_) {
        rejected += count;
    }
    return rejected;
}

std::uint64_t ImportReport::conflicts() const {
    const auto found = outcomes_.find("conflict");
    return found == outcomes_.end() ? 0 : found->second;
}

std::uint64_t ImportReport::counted() const {
    std::uint64_t counted = 0;
    for (const char* const word : {"counted", "cut", "capped", "zero"}) {
        const auto found = outcomes_.find(word);
        counted += found == outcomes_.end() ? 0 : found->second;
    }
    return counted;
}

std::set<std::uint32_t> conflicting_records(const Delivered& delivered) {
    std::set<std::uint32_t> records;
    for (const JsonValue& conflict : conflicts_of(delivered)) {
        records.insert(static_cast<std::uint32_t>(number_of(conflict, "record")));
    }
    return records;
}

std::uint64_t outcomes_in(const Delivered& delivered, std::string_view outcome) {
    const JsonValue* counts = find_in(delivered, "counts");
    return counts != nullptr ? number_of(*counts, outcome) : 0;
}

std::uint64_t conflicts_in(const Delivered& delivered, std::uint64_t count) {
    return delivered.code == "activity_conflict" ? count : outcomes_in(delivered, "conflict");
}

}  // namespace tanji::tools
