// Takes the rides of a request or a file, and stores those that a live link covers. Of the others
// it keeps nothing but a count. Reporting a ride again changes nothing, so a request may be retried
// and a file read twice. Rides are looked up and written in pages, each in one transaction. For a
// large file, a Bloom filter of fixed size discards most unlinked rides without a query.

#pragma once

#include "tools/cmd/gateway/ride_data/ride_rules.h"
#include "tools/lib/rides/record_maker.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

class RideIntake {
public:
    // A request's rides apply in their order. In a file, the first row with a number counts, as in
    // `tanji import`, and no row of the same file cancels it. A file that was read before may add
    // rides, such as those of a newer link, but changes none.
    enum class From : std::uint8_t { request, file, repeated_file };
    // Gets the result of each ride, in any order. `why` is null unless it is `invalid`.
    using Report = std::function<
        void(std::uint64_t line, std::string_view result, const tools::RejectedRow* why)>;

    RideIntake(Gateway& gateway, RideRulesPtr rules, From from, Report report);

    // A cancelled ride stays so unless the row `reinstates` it. Like finish(), throws 503
    // `event_key_missing` if a linked ride has no key; earlier pages stay stored.
    void add(tools::SourceRow row, bool reinstates = false);
    void finish();

private:
    struct Reported {
        tools::SourceRow row;
        bool reinstates = false;
        std::string card;  // its digest
        std::string tag;   // empty without the event key
    };
    struct Stored {
        std::string link;
        std::string card;
        std::string wanted;
        std::string state = {};
        bool is_cancelled = false;
        bool is_dropped = false;  // neither on the ledger nor due, so it can only be sent anew
    };

    std::string tag_of(const tools::SourceRow& row) const;
    bool may_matter(const Reported& ride);
    bool load_tags(Day day);
    void store_page();
    void load_times(const std::map<std::string, Row>& links);
    bool has_twin(const Reported& ride, const Row& link) const;
    bool lowers(const Reported& ride, const Stored& stored);
    std::string_view refuse(const Reported& ride, const char* reason, const Message& detail);
    std::string_view decide(const Reported& ride, const Row* link);
    std::string_view want(const Reported& ride, const Row& link, const Stored* stored);
    void write(const Reported& ride, Stored stored, Amount micrograms);
    void settle(std::uint64_t line, std::string_view result);

    Gateway& gateway_;
    RideRulesPtr rules_;
    tools::ImportRules import_;
    RideEvaluator maker_;
    From from_;
    Report report_;

    std::uint64_t rows_ = 0;
    std::size_t written_ = 0;
    std::vector<bool> filter_;  // of live links' cards, and the stored tags of `days_`
    std::map<Day, bool> days_;  // whether the day has stored rides
    tools::SeenTags seen_;      // in this file
    std::vector<Reported> page_;
    std::vector<Reported> removals_;  // of a file; they wait for its end, as do twins
    bool is_removing_ = false;
    std::map<std::string, Stored> stored_;     // of this page, by tag
    std::map<std::string, SqlValues> writes_;  // sorted by tag, which avoids deadlocks
    // Tags by link, end and start.
    std::map<std::tuple<std::string, TimeS, TimeS>, std::string> times_;
    std::map<std::string_view, Message> alarms_;  // of this page, by kind
    std::optional<tools::RejectedRow> rejected_;
    std::map<std::string_view, std::int64_t> counts_;
};

}  // namespace tanji::gateway
