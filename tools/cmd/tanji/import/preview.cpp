#include "tools/cmd/tanji/import/preview.h"

#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/methodology/cap.h"
#include "ledger/carbon/points/programme.h"
#include "tools/cmd/tanji/remote/print.h"
#include "tools/lib/base/format.h"

#include <algorithm>

namespace tanji::tools {

namespace {

constexpr std::size_t shown_rows = 10;
constexpr std::size_t name_bytes = 40;
constexpr std::size_t reason_bytes = 200;
constexpr std::size_t ending_bytes = 12;

// The remarks in JSON and on the screen.
struct RemarkWords {
    std::string_view name;
    std::string_view words;
};
constexpr std::array<RemarkWords, 8> remark_words{{
    {"sent_before", "sent before"},
    {"repeated", "repeated"},
    {"look_repeated", "look repeated"},
    {"could_be_double", "could be double"},
    {"other_spellings", "another spelling"},
    {"look_doubtful", "look doubtful"},
    {"not_counted", "not counted"},
    {"left_out", "left out"},
}};

// `2026-06-04 13:51`, as the file has it.
std::string minute_text(TimeS time, const Zone& zone) {
    const table::Moment local = zone.to_local(time);
    return fmt::format("{} {:02}:{:02}", to_text(local.date), local.hour, local.minute);
}

// What the record gives now.
Amount counted_in(const ImportedRecord& imported) {
    return imported.repeated || !imported.required ? 0 : imported.micrograms;
}

void write_examples(
    const CliContext& tool, JsonWriter& out, const Message& example, const Message& other
) {
    out.name("examples").open_array().string(tool.for_json(example));
    if (!other.empty()) {
        out.string(tool.for_json(other));
    }
    out.close_array();
}

// Users' texts can contain anything; a terminal must not run their escape sequences. Long ones are
// cut between two characters.
std::string visible(std::string_view text, std::size_t longest) {
    const std::size_t end = utf8_prefix(text, longest).size();
    std::string shown;
    for (const char c : text.substr(0, end)) {
        shown += static_cast<unsigned char>(c) < 0x20 || c == 0x7F ? '?' : c;
    }
    return end < text.size() ? shown + "…" : shown;
}

Message visible(const Message& text, std::size_t longest) {
    return {visible(text.english, longest), visible(text.chinese, longest)};
}

}  // namespace

void Preview::note(FlaggedRows& noted, const RowLocation& row, const Message& detail) const {
    ++noted.count;
    if (!noted.other.empty()) {
        return;
    }
    // The values of a row stand in front, and the cause behind them.
    const std::string& text = detail.english;
    const std::string ending = text.substr(text.size() - std::min(text.size(), ending_bytes));
    if (noted.count > 1 && ending == noted.ending) {
        return;
    }
    (noted.count == 1 ? noted.example : noted.other) =
        tr("{}, line {}: {}", files_[row.file], row.line, visible(detail, reason_bytes));
    noted.ending = noted.count == 1 ? ending : noted.ending;
}

void Preview::take_known(ImportedRecord imported, const SourceRow& source) {
    note(remarks_[known], imported.row, tr("an earlier run sent this event"));
    imported.repeated = true;
    std::vector<bool>& lines = known_lines_[imported.row.file];
    lines.resize(std::max<std::size_t>(lines.size(), imported.row.line + 1));
    lines[imported.row.line] = true;
    show(imported, source);
}

// Whether a new name differs from an earlier one only in letter case, blanks or signs, such as
// `anna` and `Anna.` They have two accounts, though one person may be meant.
bool Preview::looks_like_earlier(std::string_view name) {
    std::string letters;
    for (const char c : name) {
        const bool is_small = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
                              static_cast<unsigned char>(c) >= 0x80;
        const bool is_capital = c >= 'A' && c <= 'Z';
        letters.append(is_small || is_capital ? 1 : 0, is_capital ? static_cast<char>(c + 32) : c);
    }
    return !letters_.insert(std::hash<std::string>{}(letters));
}

void Preview::take(const ImportedRecord& imported, const SourceRow& source) {
    const ledger::Record& record = imported.record;
    if (imported.repeated) {
        note(remarks_[repeated], imported.row, tr("this event stood in an earlier row"));
    } else {
        Bytes person = source.subject;
        append_u64(person, static_cast<std::uint64_t>(record.start));
        append_u64(person, static_cast<std::uint64_t>(record.end));
        if (!seen_.insert(std::hash<Bytes>{}(person))) {
            note(remarks_[alike], imported.row, tr("the same person and times as an earlier row"));
        } else if (const auto found = rides_.examine(record, imported.row.line)) {
            note(
                remarks_[twin],
                imported.row,
                tr("{}, see line {}", look_up(found->why), found->line)
            );
        }
    }
    if (!source.doubt.empty()) {
        note(remarks_[doubtful], imported.row, source.doubt);
    }
    if (!imported.required) {
        note(remarks_[ineligible], imported.row, tr("the methodology does not count it"));
    }
    show(imported, source);
}

void Preview::show(const ImportedRecord& imported, const SourceRow& source) {
    const ledger::Record& record = imported.record;
    ++rows_;
    begin_ = records_ == 0 ? record.start : std::min(begin_, record.start);
    end_ = std::max(end_, record.end);
    ++records_;
    replacements_ += imported.corrects && !imported.repeated ? 1U : 0U;
    micrograms_ += imported.corrects ? 0 : counted_in(imported);
    Tag account;
    std::ranges::copy(record.account.bytes, account.bytes.begin());
    if (accounts_.insert(account)) {
        ++people_;
        if (looks_like_earlier(source.subject)) {
            note(
                remarks_[spelling],
                imported.row,
                tr("{} differs from an earlier name only in letter case or signs", source.subject)
            );
        }
    }
    sums_.resize(record.inputs.size());
    for (std::size_t i = 0; i < sums_.size() && !imported.repeated; ++i) {
        sums_[i] += record.inputs[i];
    }
    if (first_.size() < shown_rows) {
        first_.push_back({imported, visible(source.subject, name_bytes)});
    }
    count_in_day(imported, 1);
    const std::pair place(imported.year, terms_at(record.end));
    OpenBatch& batch = open_[place];
    batch.expected.add(imported);
    batch.end = std::max(batch.end, record.end);
    if (++batch.records >= batch_) {
        close(batch);
        open_.erase(place);
    }
}

const ledger::Programme* Preview::terms_at(TimeS end) const {
    return setup_ != nullptr ? setup_->terms_at(end) : nullptr;
}

void Preview::close(const OpenBatch& batch) {
    grams_ += batch.expected.sum();
    if (const ledger::Programme* const terms = terms_at(batch.end)) {
        points_ += batch.expected.points(*terms);
    }
}

void Preview::drop_record(const ImportedRecord& record, const RejectedRow& why) {
    if (record.row.file >= files_.size()) {
        return;  // it has waited since an earlier import
    }
    ++late_;
    note(rejected_[why.reason], record.row, why.detail);
    if (!was_known(record.row)) {
        subtract(record);
    }
}

bool Preview::was_known(const RowLocation& row) const {
    const auto lines = known_lines_.find(row.file);
    return lines != known_lines_.end() && row.line < lines->second.size() &&
           lines->second[row.line];
}

void Preview::drop_known(const ImportedRecord& record) {
    if (record.row.file < files_.size() && !was_known(record.row)) {
        note(remarks_[known], record.row, tr("an earlier run sent this event"));
        for (std::size_t i = 0; i < sums_.size(); ++i) {
            sums_[i] -= record.record.inputs[i];
        }
        subtract(record);
    }
}

void Preview::subtract(const ImportedRecord& record) {
    const ledger::Programme* const terms = terms_at(record.record.end);
    if (dropped_[terms].accounts() >= batch_) {  // bounds the memory
        subtract_dropped();
    }
    count_in_day(record, -1);
    dropped_[terms].add(record);
    micrograms_ -= record.corrects ? 0 : counted_in(record);
    for (FirstRecord& first : first_) {
        first.imported.required = first.imported.required && first.imported.row != record.row;
    }
}

void Preview::subtract_dropped() {
    for (const auto& [terms, dropped] : std::exchange(dropped_, {})) {
        grams_ -= dropped.sum();
        points_ -= terms != nullptr ? dropped.points(*terms) : 0;
    }
    grams_ = micrograms_ == 0 ? 0 : std::max<Amount>(0, grams_);
    points_ = micrograms_ == 0 ? 0 : std::max<Int128>(0, points_);
}

void Preview::count_in_day(const ImportedRecord& imported, int sign) {
    if (!planned_on_ || imported.repeated || imported.corrects) {
        return;
    }
    const ledger::Record& record = imported.record;
    const Day end = ledger::counted_day(*rules_.methodology, record.start, record.end);
    DaySum& day = days_[{record.region, end}];
    day.people[record.account] += Int128{sign} * counted_in(imported);
    day.records = sign > 0 ? day.records + 1 : day.records - 1;
}

void Preview::settle_sums() {
    if (!planned_on_) {
        subtract_dropped();
        return;
    }
    std::vector<Partition> days;
    for (const auto& [place, day] : days_) {
        if (day.records > 0) {
            days.push_back({.region = place.first, .records = day.records, .end = place.second});
        }
    }
    const ledger::Methodology& methodology = *rules_.methodology;
    const ReportingDeadline deadline{
        .today = *planned_on_, .report_within_days = methodology.report_within_days
    };
    const auto terms_of = [&](std::size_t day) {
        return terms_at(start_of_day(days[day].end + 1, methodology.utc_offset_minutes) - 1);
    };
    points_ = grams_ = 0;
    People deficits;
    for (const PartitionGroup& group : plan_by_month(days, deadline, batch_).batches) {
        // A change of the programme's terms splits a batch.
        for (auto day = group.partitions.begin(); day != group.partitions.end();) {
            const ledger::Programme* const terms = terms_of(*day);
            People batch;
            for (; day != group.partitions.end() && terms_of(*day) == terms; ++day) {
                const DaySum& sum = days_.at({group.region, days[*day].end});
                for (const auto& [account, micrograms] : sum.people) {
                    batch[account] += micrograms;
                }
            }
            for (const auto& [account, micrograms] : batch) {
                const ledger::AccountSum sum = ledger::sum_up(micrograms, deficits[account]);
                deficits[account] = sum.deficit;
                grams_ += sum.grams;
                points_ += terms != nullptr ? ledger::points_for(*terms, sum.grams) : 0;
            }
        }
    }
}

void Preview::reject(std::uint32_t file, const RejectedRow& row) {
    ++rows_;
    note(rejected_[row.reason], {file, row.line}, row.detail);
}

void Preview::finish() {
    for (const auto& [place, batch] : open_) {
        close(batch);
    }
}

void Preview::add_duplicates(std::uint64_t count, const std::string& file) {
    FlaggedRows& twins = remarks_[twin];
    if (count > 0) {
        (twins.count == 0 ? twins.example : twins.other) =
            tr("the same people and times were sent with {} under other numbers", file);
        twins.count += count;
    }
}

void Preview::add_others(const OtherRows& others, const Message& example) {
    others_ = others;
    remarks_[left_out].count = others.left_out;
    remarks_[left_out].example = visible(example, 2 * reason_bytes);
}

void Preview::print(const CliContext& tool) const {
    if (tool.json) {
        print_json(tool);
        return;
    }
    if (!first_.empty()) {
        print_first(tool);
    }
    auto sums = others_.lines(tool, {tool.text(tr("rows")), with_separators(rows_)}, false);
    sums.push_back({tool.text(tr("records")), with_separators(records_)});
    if (replacements_ > 0) {
        sums.push_back({tool.text(tr("of these replacements")), with_separators(replacements_)});
    }
    if (late_ > 0) {
        sums.push_back({tool.text(tr("of these too late")), with_separators(late_)});
    }
    if (records_ > 0) {
        sums.push_back(
            {tool.text(tr("from")),
             tool.text(tr("{} to {}", minute_text(begin_, zone_), minute_text(end_, zone_)))}
        );
    }
    const auto add_sum = [&](const Message& name, const std::string& amount) {
        sums.push_back({tool.text(name), besides_replacements(tool, amount, replacements_)});
    };
    add_sum(tr("expected"), with_separators(grams_) + " g");
    if (setup_ != nullptr) {
        const auto* const programme = setup_->programme();
        add_sum(
            tr_in("preview", "points"),
            with_separators(points_) + (programme != nullptr ? " (" + programme->slug + ")" : "")
        );
    }
    tool.out << to_table(sums);
    print_flagged(tool);
}

void Preview::print_first(const CliContext& tool) const {
    std::vector<std::vector<std::string>> table{
        look_up_row({"LINE", "WHO", "FROM", "TO"}, "", tool.language)
    };
    for (const ledger::Input& input : rules_.methodology->inputs) {
        table.front().push_back(input.name);
    }
    table.front().push_back(tool.text(tr("GRAMS")));
    for (const auto& [imported, who] : first_) {
        const ledger::Record& record = imported.record;
        table.push_back(
            {std::to_string(imported.row.line),
             who,
             minute_text(record.start, zone_),
             minute_text(record.end, zone_)}
        );
        std::ranges::transform(record.inputs, std::back_inserter(table.back()), with_separators);
        const Amount counted = counted_in(imported);
        table.back().push_back(counted == 0 ? "0" : grams_text(counted));
    }
    tool.out << to_table(table);
    if (records_ > first_.size()) {
        tool.out << tool.text(tr("… and {} more", with_separators(records_ - first_.size())))
                 << '\n';
    }
    tool.out << '\n';
}

void Preview::print_flagged(const CliContext& tool) const {
    std::vector<std::vector<std::string>> table;
    const auto add = [&](const FlaggedRows& noted, const Message& words) {
        if (noted.count > 0) {
            table.push_back(
                {with_separators(noted.count), tool.text(words), tool.text(noted.example)}
            );
        }
        if (!noted.other.empty()) {
            table.push_back({"", "", tool.text(noted.other)});
        }
    };
    for (const auto& [reason, noted] : rejected_) {
        add(noted, tr("rejected: {}", reason));
    }
    for (std::size_t i = 0; i < remarks_.size(); ++i) {
        add(remarks_[i], look_up(remark_words[i].words));
    }
    if (!table.empty()) {
        tool.out << '\n' << to_table(table);
    }
}

void Preview::write_first(JsonWriter& out) const {
    out.name("first").open_array();
    for (const auto& [imported, who] : first_) {
        const ledger::Record& record = imported.record;
        out.open_object().member("line", imported.row.line).member("who", who);
        out.member("from", minute_text(record.start, zone_));
        out.member("to", minute_text(record.end, zone_)).name("inputs").open_array();
        for (const Amount number : record.inputs) {
            out.amount(number);
        }
        out.close_array().amount_member("micrograms", counted_in(imported)).close_object();
    }
    out.close_array();
}

// The number of records for each remark, and examples.
void Preview::write_remarks(const CliContext& tool, JsonWriter& out) const {
    for (std::size_t i = 0; i < remarks_.size(); ++i) {
        out.member(remark_words[i].name, remarks_[i].count);
    }
    out.name("remarks").open_object();
    for (std::size_t i = 0; i < remarks_.size(); ++i) {
        if (remarks_[i].count > 0) {
            out.name(remark_words[i].name).open_object();
            write_examples(tool, out, remarks_[i].example, remarks_[i].other);
            out.close_object();
        }
    }
    out.close_object();
}

void Preview::write_points(JsonWriter& out) const {
    out.amount_member("expected_points", points_).name("programme");
    setup_->programme() != nullptr ? out.string(setup_->programme()->slug) : out.null();
    out.name("programmes").open_array();
    for (const ledger::Programme& each : setup_->programmes) {
        out.open_object().member("slug", each.slug).member("en", each.title_en);
        out.member("zh", each.title_zh).close_object();
    }
    out.close_array();
}

void Preview::print_json(const CliContext& tool) const {
    JsonWriter out;
    out.open_object().member("rows", rows_).member("records", records_);
    out.amount_member("expected_grams", grams_);
    out.amount_member("expected_micrograms", micrograms_);
    out.name("rejected").open_object();
    for (const auto& [reason, noted] : rejected_) {
        out.name(reason).open_object();
        out.member("count", noted.count).member("example", noted.example.english);
        write_examples(tool, out, noted.example, noted.other);
        out.close_object();
    }
    out.close_object();
    write_remarks(tool, out);
    others_.write(out);
    out.member("late", late_);
    if (replacements_ > 0) {
        out.member("replacements", replacements_);
    }
    if (records_ > 0) {
        out.member("from", minute_text(begin_, zone_)).member("to", minute_text(end_, zone_));
    }
    out.member("people", people_).name("inputs").open_object();
    for (std::size_t i = 0; i < sums_.size(); ++i) {
        const ledger::Input& input = rules_.methodology->inputs[i];
        out.name(input.name).open_object().member("unit", input.unit.text());
        out.amount_member("sum", sums_[i]).close_object();
    }
    out.close_object();
    write_first(out);
    if (setup_ != nullptr) {
        write_points(out);
    }
    out.name("warnings").open_array();
    std::ranges::for_each(warnings_, [&](const Message& each) { out.string(tool.for_json(each)); });
    out.close_array();
    tool.print(out.close_object().text());
}

}  // namespace tanji::tools
