#include "tools/cmd/gateway/rides/intake.h"

#include "tools/cmd/gateway/links/links.h"
#include "tools/cmd/gateway/ride_data/ride_table.h"
#include "tools/lib/base/format.h"
#include "tools/lib/rides/names.h"
#include "tools/lib/rides/zone.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <set>
#include <utility>

namespace tanji::gateway {
namespace {

// Each commit rewrites most pages of the index of tags. So a large file gets larger transactions,
// up to about a second.
constexpr std::size_t intake_page = 10'000;
constexpr std::size_t intake_page_max = 50'000;
constexpr std::size_t removals_max = 100'000;
constexpr TimeS ride_clock_tolerance_s = 60;
constexpr std::size_t filter_digits = 7;  // 32 MiB
constexpr std::string_view ride_deferred;
constexpr std::array intake_counters{
    "rides_accepted",
    "rides_cancelled",
    "rides_corrected",
    "rides_invalid",
    "rides_known",
    "rides_not_linked",
    "rides_too_late",
};

// Digests are uniform, so their first digits serve as the filter's only hash.
std::size_t filter_bit(std::string_view hex) {
    std::size_t bit = 0;
    const std::string_view digits = hex.substr(0, filter_digits);
    std::from_chars(digits.data(), digits.data() + digits.size(), bit, 16);
    return bit;
}

// Gate records have no number but card and time.
std::string without_card(std::string number, const std::string& card) {
    constexpr std::size_t shown = 4;
    std::size_t cut = card.size() > shown ? card.size() - shown : 0;
    while (cut > 0 && (static_cast<unsigned char>(card[cut]) & 0xC0U) == 0x80U) {
        ++cut;  // UTF-8
    }
    for (std::size_t at = 0; cut > 0 && (at = number.find(card, at)) != std::string::npos; ++at) {
        number.replace(at, cut, "*");
    }
    return number;
}

// Whether the digest is that of this card in one letter case, or with other leading zeros.
bool is_respelled_card(Gateway& gateway, std::string card, const std::string& digest) {
    constexpr std::size_t zeros_max = 20;
    card.erase(0, card.find_first_not_of('0'));
    std::string upper = card;
    for (char& c : upper) {
        c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    }
    for (const std::string& rest : std::set<std::string>{card, upper, lowercase(card)}) {
        for (std::size_t zeros = 0; zeros <= zeros_max; ++zeros) {
            if (card_digest(gateway, std::string(zeros, '0') + rest) == digest) {
                return true;
            }
        }
    }
    return false;
}

std::tuple<std::string, TimeS, TimeS> ride_times_key(const std::string& link, const auto& ride) {
    return {link, ride.end, ride.start};
}

tools::ImportRules ending_by_now(tools::ImportRules rules) {
    rules.latest_end = now() + ride_clock_tolerance_s;
    return rules;
}

}  // namespace

RideIntake::RideIntake(Gateway& gateway, RideRulesPtr rules, From from, Report report)
    : gateway_(gateway),
      rules_(std::move(rules)),
      import_(ending_by_now(rules_->import)),
      maker_(import_, rules_->versions, rules_->factors),
      from_(from),
      report_(std::move(report)) {}

void RideIntake::add(tools::SourceRow row, bool reinstates) {
    Reported ride{.row = std::move(row), .reinstates = reinstates, .card = {}, .tag = {}};
    ride.card = card_digest(gateway_, ride.row.subject);
    if (++rows_ > intake_page && !may_matter(ride)) {
        settle(ride.row.line, "not_linked");
        return;
    }
    ride.tag = tag_of(ride.row);
    page_.push_back(std::move(ride));
    if (page_.size() >= std::clamp(written_ / 2, intake_page, intake_page_max)) {
        store_page();
    }
    if (removals_.size() >= removals_max) {
        finish();
    }
}

void RideIntake::finish() {
    store_page();
    is_removing_ = true;
    // A ride may take the times of one that the same file cancels.
    std::ranges::sort(removals_, {}, [](const Reported& ride) {
        return std::pair(!ride.row.is_cancelled, ride.row.line);
    });
    for (Reported& ride : std::exchange(removals_, {})) {
        page_.push_back(std::move(ride));
        if (page_.size() >= intake_page) {
            store_page();
        }
    }
    store_page();
    is_removing_ = false;
}

std::string RideIntake::tag_of(const tools::SourceRow& row) const {
    const std::string* const key = rules_->event_key(row.start, row.end);
    return key == nullptr ? "" : tools::tag_of(rules_->methodology, *key, row.event).hex();
}

// The ride of an unlinked card matters if the same event is stored for another card.
bool RideIntake::may_matter(const Reported& ride) {
    if (filter_.empty()) {
        filter_.resize(1UZ << (4 * filter_digits));
        for (std::optional<std::string> after = ""; after;) {
            for (const Row& link : gateway_.db().all(
                     "SELECT card FROM links WHERE ended IS NULL AND card > $1 ORDER BY card"
                     " LIMIT 10000",
                     {*std::exchange(after, std::nullopt)}
                 )) {
                filter_[filter_bit(after.emplace(link.text("card")))] = true;
            }
        }
    }
    if (filter_[filter_bit(ride.card)]) {
        return true;
    }
    return rules_->event_key(ride.row.start, ride.row.end) != nullptr &&
           load_tags(day_of(ride.row.end)) && filter_[filter_bit(tag_of(ride.row))];
}

bool RideIntake::load_tags(Day day) {
    const auto [known, is_new] = days_.try_emplace(day, false);
    constexpr TimeS slice_s = 600;
    const TimeS start = start_of_day(day, tools::ledger_zone());
    for (TimeS from = start; is_new && from < start + tools::day_s; from += slice_s) {
        for (const Row& ride : gateway_.db().all(
                 "SELECT tag FROM rides WHERE ended >= $1 AND ended < $2", {from, from + slice_s}
             )) {
            filter_[filter_bit(ride.text("tag"))] = true;
            known->second = true;
        }
    }
    return known->second;
}

void RideIntake::store_page() {
    Database& db = gateway_.db();
    std::vector<SqlValues> cards;
    std::vector<SqlValues> tags;
    for (const Reported& ride : page_) {
        cards.push_back({ride.card});
        tags.push_back({ride.tag});
    }
    std::map<std::string, Row> links;
    for (const Row& link : run_in_bulk(
             db,
             "SELECT card, id, account, since FROM links WHERE ended IS NULL AND card IN ({})",
             {},
             cards
         )) {
        links.emplace(link.text("card"), link);
    }
    stored_.clear();
    for (const Row& ride : run_in_bulk(
             db,
             "SELECT tag, link, wanted, state, cancelled, CASE WHEN state = 'revoking' OR"
             " (COALESCE(sent, counted) IS NULL AND (wanted IS NULL OR state <> 'new'))"
             " THEN 1 ELSE 0 END AS dropped,"
             " (SELECT card FROM links WHERE id = link) AS card FROM rides WHERE tag IN ({})",
             {},
             tags
         )) {
        stored_[ride.text("tag")] = {
            .link = ride.text("link"),
            .card = ride.text("card"),
            .wanted = ride.text("wanted"),
            .state = ride.text("state"),
            .is_cancelled = ride.integer("cancelled") != 0,
            .is_dropped = ride.integer("dropped") != 0,
        };
    }
    load_times(links);
    for (Reported& ride : std::exchange(page_, {})) {
        const auto link = links.find(ride.card);
        const bool is_covered =
            link != links.end() && link->second.integer("since") <= ride.row.end;
        const std::string_view result = decide(ride, is_covered ? &link->second : nullptr);
        if (result == ride_deferred) {
            removals_.push_back(std::move(ride));
        } else {
            settle(ride.row.line, result);
        }
    }
    if (counts_.empty()) {
        return;
    }
    std::vector<SqlValues> rows;
    for (auto& [tag, values] : std::exchange(writes_, {})) {
        rows.push_back(std::move(values));
    }
    written_ += rows.size();
    db.transaction([&] {
        run_in_bulk(
            db,
            "INSERT INTO rides (tag, link, ended, number, micrograms, wanted, cancelled, state)"
            " VALUES {} ON CONFLICT (tag) DO UPDATE SET link = excluded.link,"
            " ended = excluded.ended, number = excluded.number, micrograms = excluded.micrograms,"
            " wanted = excluded.wanted, cancelled = excluded.cancelled, rejections = 0,"
            " micrograms_before = CASE WHEN rides.wanted = COALESCE(rides.sent, rides.counted)"
            " THEN rides.micrograms ELSE rides.micrograms_before END,"
            " state = CASE WHEN rides.state IN ('sent', 'revoking') THEN rides.state ELSE 'new' END"
            " WHERE rides.state NOT IN ('erased', 'conflict')",
            {},
            rows
        );
        for (const std::string_view counter : intake_counters) {
            if (const std::int64_t count = counts_[counter.substr(counter.find('_') + 1)]) {
                gateway_.count(counter, count);
            }
        }
        gateway_.mark(delivery_mark, std::to_string(now()));
        for (const auto& [kind, text] : alarms_) {
            // A caller has the results, so requests raise each kind only once a day.
            gateway_.alarm(kind, from_ == From::request ? "" : random_id(), text);
        }
    });
    counts_.clear();
    alarms_.clear();
}

// One probe of the index by link for each linked ride. With gates, the end of a twin is unknown, so
// the quarter days of the ride and the next are read.
void RideIntake::load_times(const std::map<std::string, Row>& links) {
    constexpr TimeS quarter_s = 21'600;
    std::vector<SqlValues> ends;
    std::set<std::pair<std::string, TimeS>> quarters;
    for (const Reported& ride : page_) {
        const auto link = links.find(ride.card);
        if (link != links.end() && rules_->map->gates) {
            for (const TimeS end : {ride.row.start, ride.row.end, ride.row.end + quarter_s}) {
                if (quarters.emplace(link->second.text("id"), end / quarter_s).second) {
                    ends.push_back({link->second.text("id"), std::to_string(end)});
                }
            }
        } else if (link != links.end()) {
            ends.push_back({link->second.text("id"), std::to_string(ride.row.end)});
        }
    }
    times_.clear();
    for (const Row& ride : run_in_bulk(
             gateway_.db(),
             "SELECT tag, link, wanted FROM (VALUES {}) AS v CROSS JOIN rides"
             " WHERE ended / 21600 = CAST(v.column2 AS BIGINT) / 21600 AND link = v.column1"
             " AND wanted IS NOT NULL" +
                 std::string(
                     rules_->map->gates ? "" : " AND ended + 0 = CAST(v.column2 AS BIGINT)"
                 ),
             {},
             ends
         )) {
        const ledger::Record record = ride_record(ride.text("tag"), ride.text("wanted"));
        times_[ride_times_key(ride.text("link"), record)] = ride.text("tag");
    }
}

// A twin is another ride with the same link, start and end. With gates, any overlap counts, because
// a corrected exit time gives the ride another number.
bool RideIntake::has_twin(const Reported& ride, const Row& link) const {
    if (rules_->map->gates) {
        const auto from = times_.lower_bound({link.text("id"), ride.row.start + 1, 0});
        const TimeS last_end = ride.row.end + rules_->map->gates->longest_s;
        const auto overlaps = [&](const auto& other) {
            return std::get<2>(other.first) < ride.row.end && other.second != ride.tag;
        };
        const auto to =
            times_.lower_bound({link.text("id"), std::max(last_end, ride.row.start + 1), 0});
        return std::any_of(from, to, overlaps);
    }
    const auto found = times_.find(ride_times_key(link.text("id"), ride.row));
    return found != times_.end() && found->second != ride.tag;
}

bool RideIntake::lowers(const Reported& ride, const Stored& stored) {
    if (stored.wanted.empty() || ride.row.is_cancelled) {
        return false;
    }
    tools::ImportedRecord old;
    old.record = ride_record(ride.tag, stored.wanted);
    maker_.evaluate(old);
    const auto made = maker_.make(ride.row);
    const auto* const fresh = std::get_if<tools::ImportedRecord>(&made);
    return fresh != nullptr && old.required &&
           (!fresh->required || fresh->micrograms < old.micrograms);
}

std::string_view RideIntake::refuse(
    const Reported& ride, const char* reason, const Message& detail
) {
    rejected_ = tools::RejectedRow{ride.row.line, reason, detail};
    alarms_[reason] = detail;
    return "invalid";
}

std::string_view RideIntake::decide(const Reported& ride, const Row* link) {
    const tools::SourceRow& row = ride.row;
    const auto found = stored_.find(ride.tag);
    const Stored* const stored = found == stored_.end() ? nullptr : &found->second;
    // A stored ride that turns out to be that of another, unlinked card is taken back.
    const bool is_moved =
        link == nullptr && stored != nullptr && !stored->card.empty() && stored->card != ride.card;
    // Without consent no new values are stored, so a lowering correction takes the ride back too.
    const bool is_taken_back =
        is_moved || (link == nullptr && stored != nullptr && lowers(ride, *stored));
    if (link == nullptr && !is_taken_back && (stored == nullptr || !row.is_cancelled)) {
        return "not_linked";
    }
    if (from_ == From::repeated_file && stored != nullptr) {
        return "known";
    }
    if (is_moved && !row.is_cancelled && is_respelled_card(gateway_, row.subject, stored->card)) {
        return refuse(
            ride,
            "card_damaged",
            tr("a known ride came again with other leading zeros or letter case in its card, and "
               "stays as it was. Export cards as text: new rides of damaged cards earn nothing")
        );
    }
    if (from_ != From::request && !is_removing_ &&
        (is_taken_back || row.is_cancelled || has_twin(ride, *link))) {
        return ride_deferred;
    }
    if (stored != nullptr && (stored->state == "erased" || stored->state == "conflict")) {
        return stored->state == "erased" ? "erased" : "conflict";
    }
    // One day is left for the daily run.
    if (stored == nullptr && rules_->days_left(row.start, row.end) < 1) {
        return "too_late";
    }
    if (ride.tag.empty() && row.end <= import_.latest_end) {
        gateway_.state<RideSetup>().invalidate();
        const std::string day = to_text(civil_from_day(day_of(row.end)));
        const Message detail = tr(
            "rides of {} wait, because their event key is not both on the ledger and in the folder "
            "rides.event_keys, readable only by its owner",
            day
        );
        gateway_.alarm("event_key_missing", day.substr(0, 4), detail);
        throw Problem(503, "event_key_missing", detail);
    }
    if (from_ != From::request && !ride.tag.empty() && !seen_.insert(*Tag::from_hex(ride.tag))) {
        return "known";
    }
    if (!is_taken_back && !row.is_cancelled) {
        return want(ride, *link, stored);
    }
    const bool is_known =
        stored != nullptr && stored->wanted.empty() && (stored->is_cancelled || !row.is_cancelled);
    if (!is_known && !ride.tag.empty()) {
        Stored removed = stored != nullptr ? *stored : Stored{};
        if (stored == nullptr) {
            removed.link = link->text("id");
            removed.card = ride.card;
        }
        if (!row.is_cancelled) {
            alarms_[is_moved ? "rides_moved" : "rides_lowered"] =
                is_moved ? tr("known rides came again with unlinked cards, and are revoked. If the "
                              "cards were damaged, report the rides again with the right ones")
                         : tr("rides were corrected downwards after their links had ended, and "
                              "are revoked");
        }
        removed.wanted.clear();
        removed.is_cancelled = row.is_cancelled;
        write(ride, std::move(removed), 0);
    }
    return is_known ? "known" : "cancelled";
}

std::string_view RideIntake::want(const Reported& ride, const Row& link, const Stored* stored) {
    if (stored != nullptr && stored->is_cancelled && !ride.reinstates) {
        return "known";
    }
    // In a file, a place that is no region, such as a station, counts for the default region.
    const std::string& region = ride.row.region;
    if (from_ == From::request && !region.empty() && !tools::find_region(region, import_.region)) {
        const Message detail = tr("{} does not lie in {}", region, import_.region);
        rejected_ = tools::RejectedRow{ride.row.line, "region_not_covered", detail};
        return "invalid";
    }
    auto made = maker_.make(ride.row);
    if (auto* const rejected = std::get_if<tools::RejectedRow>(&made)) {
        if (rejected->reason == "in_future") {
            rejected->detail =
                tr("it has not ended yet: report it again after that, or correct the date or the "
                   "time zone");
        }
        rejected_ = std::move(*rejected);
        return "invalid";
    }
    auto& imported = std::get<tools::ImportedRecord>(made);
    imported.record.account = UserId::from_hex(link.text("account")).value_or(UserId{});
    std::string wanted = ride_values(imported.record);
    if (stored != nullptr && stored->wanted == wanted) {
        return "known";
    }
    if (stored != nullptr && stored->is_dropped &&
        rules_->days_left(ride.row.start, ride.row.end) < 1) {
        return "too_late";
    }
    if (has_twin(ride, link)) {
        return refuse(
            ride,
            "same_times",
            rules_->map->gates ? tr("a ride overlaps another one of its card, and the "
                                    "first ride stays. To replace it, cancel it first")
                               : tr("a ride has the card, start and end of a ride with another "
                                    "number, and does not count. Export numbers as text, or cancel "
                                    "the other ride first")
        );
    }
    const std::string_view result = stored == nullptr ? "accepted" : "corrected";
    Stored changed{.link = link.text("id"), .card = ride.card, .wanted = std::move(wanted)};
    write(ride, std::move(changed), imported.required ? imported.micrograms : 0);
    return result;
}

void RideIntake::write(const Reported& ride, Stored stored, Amount micrograms) {
    // The number of a moved ride could contain the unlinked card.
    const bool is_wanted = !stored.wanted.empty();
    writes_[ride.tag] = {
        ride.tag,
        stored.link,
        ride.row.end,
        is_wanted ? SqlValue(without_card(ride.row.event, ride.row.subject)) : nullptr,
        micrograms,
        is_wanted ? SqlValue(stored.wanted) : nullptr,
        stored.is_cancelled,
        "new",
    };
    Stored& kept = stored_[ride.tag];
    if (!kept.wanted.empty()) {
        times_.erase(ride_times_key(kept.link, ride_record(ride.tag, kept.wanted)));
    }
    if (is_wanted) {
        times_[ride_times_key(stored.link, ride.row)] = ride.tag;
    }
    kept = std::move(stored);
}

void RideIntake::settle(std::uint64_t line, std::string_view result) {
    ++counts_[result == "erased" || result == "conflict" ? "known" : result];
    report_(line, result, result == "invalid" ? &*rejected_ : nullptr);
}

}  // namespace tanji::gateway
