#include "tools/cmd/demo/history.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/batch_sample.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/carbon/methodology/evaluate.h"
#include "ledger/log/batch.h"
#include "ledger/log/block.h"
#include "ledger/log/sample.h"
#include "ledger/state/execution/decoded_block.h"
#include "ledger/state/execution/parsed_command.h"
#include "node/storage/startup.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <numeric>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr int months_before = 6;
constexpr TimeMs ms_of_hour = 3'600'000;

struct District {
    std::string_view region;
    std::size_t people;
};
// 50 people. The holders live in the first one.
constexpr std::array<District, 9> districts = {{
    {"440305", 10},  // Nanshan
    {"440306", 10},  // Bao'an
    {"440304", 9},   // Futian
    {"440307", 7},   // Longgang
    {"440309", 6},   // Longhua
    {"440303", 4},   // Luohu
    {"440311", 2},   // Guangming
    {"440308", 1},   // Yantian
    {"440310", 1},   // Pingshan
}};

// From rules 4 on, a district's figures become public only with 20 people. So each district gets
// more residents, who share its rides, and the larger ones get more meters.
constexpr std::size_t residents_min = 26;
constexpr std::size_t rides_per_resident_min = 3;
constexpr std::size_t people_of_large_district = 9;
constexpr std::size_t people_of_city_district_min = 3;

// In percent of a good month, from January on. Shenzhen travels home at the Spring Festival, and
// cycles when it is dry and not hot.
struct Way {
    std::string_view provider;
    std::string_view methodology;
    std::string_view verifier;
    std::array<std::uint64_t, 12> season;
};
constexpr Way metro = {
    "metro", "metro-shenzhen@1", "verico", {95, 60, 95, 97, 97, 95, 90, 88, 98, 92, 102, 105}
};
constexpr Way bicycle = {
    "ev", "bike-demo@1", "verify-b", {90, 60, 100, 90, 75, 60, 55, 55, 75, 105, 115, 110}
};
constexpr Way home = {"ev", "household-electricity@1", "verico", {}};
constexpr Way bus = {
    "metro", "bus-shenzhen@1", "verico", {95, 60, 95, 97, 97, 95, 92, 90, 98, 92, 102, 105}
};
constexpr std::array<const Way*, 4> ways = {&metro, &bicycle, &home, &bus};
// Where the next metro is far.
constexpr std::array<std::string_view, 3> bus_districts = {"440307", "440308", "440310"};

constexpr std::uint64_t metro_rides = 26;  // of a person in a good month
constexpr std::uint64_t bicycle_rides = 20;
constexpr std::uint64_t bus_rides = 16;

// How many people had joined, in percent, by full months since the beginning.
constexpr std::array<std::uint64_t, 5> joined = {52, 70, 82, 92, 97};

std::size_t first_person_of(std::size_t district) {
    std::size_t before = 0;
    for (std::size_t i = 0; i < district; ++i) {
        before += districts[i].people;
    }
    return before;
}

int months_of(const Date& date) {
    return date.year * 12 + date.month - 1;
}

TimeMs time_of(Day day, TimeMs hours) {
    return start_of_day(day, demo_zone_minutes) * ms_per_s + hours * ms_of_hour;
}

Day first_of_month(Day day) {
    return day - civil_from_day(day).day + 1;
}

class Months {
public:
    Months(
        DemoPast& past,
        DemoSender& sender,
        DemoRecords& records,
        std::span<const UserId> accounts,
        std::span<const SigningKey> holders,
        TimeMs now,
        const DemoCityLife* city
    )
        : past_(past),
          sender_(sender),
          records_(records),
          accounts_(accounts),
          holders_(holders),
          city_(city),
          begin_(local_day(demo_begin(now) / ms_per_s, demo_zone_minutes)),
          yesterday_(demo_yesterday(now)) {}

    Result<DemoMonths> run();

private:
    bool is_used_in(const Way& way, const District& district) const;
    Status open_districts();
    Status play(Day day);
    bool ends_city_batches(const Way& way, Day day) const;
    Status report_city(const Way& way, Day last);
    Status play_city(Day day);
    Status play_evening(Day day);
    Status report(const Way& way, std::size_t district, Day first, Day last, TimeMs verdict_at);
    std::vector<ledger::Record> records_of(const Way& way, std::size_t district, DemoDays days);
    Status correct();
    Status retire(std::size_t holder, std::string_view beneficiary);

    DemoPast& past_;
    DemoSender& sender_;
    DemoRecords& records_;
    std::span<const UserId> accounts_;
    std::span<const SigningKey> holders_;
    std::array<std::vector<UserId>, districts.size()> residents_;
    const DemoCityLife* city_;
    Day begin_;
    Day yesterday_;
    std::map<const Way*, Day> reported_until_;  // in a city
    std::string to_correct_;                    // a batch of Futian's metro rides
    DemoMonths made_;
};

// A city has meters only in its two largest districts, because their daily records slow the start.
bool Months::is_used_in(const Way& way, const District& district) const {
    if (&way == &home) {
        return city_ == nullptr || district.people == districts.front().people;
    }
    return &way != &bus || std::ranges::count(bus_districts, district.region) > 0;
}

std::vector<ledger::Record> Months::records_of(
    const Way& way, std::size_t district, DemoDays days
) {
    const Date date = civil_from_day(days.last);
    const auto since =
        static_cast<std::size_t>(months_of(date) - months_of(civil_from_day(begin_)));
    const std::uint64_t percent = (since < joined.size() ? joined[since] : 100) *
                                  way.season[static_cast<std::size_t>(date.month - 1)];
    const std::size_t people = districts[district].people;
    const bool is_filled = days.people.size() > people;
    const auto count = [&](std::uint64_t rides) -> std::uint64_t {
        if (city_ != nullptr) {
            const auto length = static_cast<std::uint64_t>(days.last - days.first + 1);
            return std::max(people, people_of_city_district_min) * rides * percent * length / 30 /
                   10'000;
        }
        const std::uint64_t min = is_filled ? rides_per_resident_min * residents_min : 1;
        return std::max<std::uint64_t>(min, people * rides * percent / 10'000);
    };
    const std::string label = fmt::format("{} {} {}", way.methodology, days.region, days.last);
    if (&way == &metro) {
        return records_.trips(days, "metro.exit", label, count(metro_rides), 18'000);
    }
    if (&way == &bicycle) {
        return records_.trips(days, "bike.order", label, count(bicycle_rides), 6'000);
    }
    if (&way == &bus) {
        return records_.trips(days, "bus.tap", label, count(bus_rides), 14'000);
    }
    const std::size_t meters = people >= people_of_large_district ? days.people.size() : people;
    return records_.meter_days(days, meters);
}

// Reports some days of one month. The verifier answers at `verdict_at`, or at once.
Status Months::report(
    const Way& way, std::size_t district, Day first, Day last, TimeMs verdict_at
) {
    const bool is_city = city_ != nullptr;
    const DemoDays days = {
        .region = districts[district].region,
        .people = residents_[district],
        .first = first,
        .last = last,
        .has_everybody = is_city,
    };
    DemoReport made = {
        .provider = std::string(way.provider),
        .rank = "operator",
        .methodology = std::string(way.methodology),
        .programme = is_city ? city_points : std::string_view(),
        .region = std::string(days.region),
        .records = records_of(way, district, days),
    };
    if (&way == &bus) {
        made.factors = bus_factors;
    }
    TRY_ASSIGN(auto batch, submit(sender_, made));
    made_.records += made.records.size();
    if (&way == &metro && days.region == "440304") {
        to_correct_ = batch;
    }
    past_.set_clock(std::max(verdict_at, past_.now_ms()));
    // A lock in Guangming invents a ride now and then.
    const bool leaves_out = &way == &bicycle && days.region == "440311" && made.records.size() > 1;
    // In a city, verico's monthly sample is of bicycle rides.
    const std::string_view in_city = &way == &home || leaves_out ? "verify-b" : "verico";
    const std::string verifier(is_city ? in_city : way.verifier);
    return accept(sender_, batch, verifier, leaves_out ? 1 : 0);
}

// A gate had counted some people twice.
Status Months::correct() {
    const client::ActivityRevoke revoke{to_correct_, tools::IndexRanges{{0, 11}}, "false_data"};
    auto sent = sender_.send(revoke.draft(), {sender_.key_of("metro")});
    return sent ? Status() : refusal(sent);
}

// Half of what the holder has of one class.
Status Months::retire(std::size_t holder, std::string_view beneficiary) {
    const std::string account = accounts_[holder].hex();
    const auto holdings = find_holdings(*sender_.view(), account);
    if (holdings.empty()) {
        return {};
    }
    const auto& [name, holding] = holdings.front();
    const client::CreditRetire retire{
        .account = account,
        .credit_class = name,
        .amount = holding.held / 2,
        .purpose = "event",
        .beneficiary = std::string(beneficiary),
        .statement = "SYNTHETIC",
    };
    TRY(sender_.send(retire.draft(), {&holders_[holder]}));
    ++made_.retirements;
    return {};
}

// The larger districts report first, so that the beginning of a month has something to show.
Status Months::play(Day day) {
    const auto district = static_cast<std::size_t>(civil_from_day(day).day - 1);
    const Day last = first_of_month(day) - 1;
    if (last > begin_ && district < districts.size()) {
        TimeMs hour = 6;
        for (const Way* way : ways) {
            if (!is_used_in(*way, districts[district])) {
                continue;
            }
            past_.set_clock(time_of(day, hour));
            TRY(report(*way, district, first_of_month(last), last, time_of(day, hour + 2)));
            hour += 3;
        }
    }
    return play_evening(day);
}

// The history leaves the last two days to Nanshan's batches and the gateways. But if the first of
// them begins a month, all districts report its trips, or that month would show only Nanshan.
bool Months::ends_city_batches(const Way& way, Day day) const {
    constexpr Day week = 7;
    if (day == yesterday_ - 1) {
        return day == first_of_month(day) && &way != &home;
    }
    const Day last_month = first_of_month(first_of_month(yesterday_ + 1) - 1);
    return day == yesterday_ - 2 || day + 1 == first_of_month(day + 1) ||
           (day >= last_month && (yesterday_ - day) % week == 0);
}

Status Months::report_city(const Way& way, Day last) {
    Day& reported = reported_until_.try_emplace(&way, begin_ - 1).first->second;
    if (last <= reported || !ends_city_batches(way, last)) {
        return {};
    }
    const Day first = std::exchange(reported, last) + 1;
    for (std::size_t district = 0; district < districts.size(); ++district) {
        if (is_used_in(way, districts[district])) {
            TRY(report(way, district, first, last, 0));
        }
    }
    return {};
}

// Trips are booked on their last evening, so that a month's cost is that of its own trips.
Status Months::play_city(Day day) {
    past_.set_clock(time_of(day, 9));
    TRY(report_city(home, day - 1));
    TRY(play_evening(day));
    TRY(city_->evening(day));
    past_.set_clock(time_of(day, 22));
    for (const Way* way : {&metro, &bicycle, &bus}) {
        TRY(report_city(*way, day));
    }
    return {};
}

Status Months::play_evening(Day day) {
    const Date date = civil_from_day(day);
    const int since = months_of(date) - months_of(civil_from_day(begin_));
    past_.set_clock(time_of(day, 18));
    if (date.day == 12 && since == months_before - 1 && !to_correct_.empty()) {
        return correct();
    }
    if (date.day == 20 && since == 3) {
        return retire(3, "演示马拉松 / Demo marathon");
    }
    if (date.day == 24 && since == months_before - 1) {
        return retire(4, "演示学校 / Demo school");
    }
    return {};
}

Status Months::open_districts() {
    for (std::size_t district = 0; district < districts.size(); ++district) {
        const auto own = accounts_.subspan(first_person_of(district), districts[district].people);
        std::vector<UserId>& residents = residents_[district];
        residents.assign(own.begin(), own.end());
        if (city_ != nullptr && district == 0) {  // some of them ride as often as the holders
            const auto& commuters = city_->commuters;
            const auto after_holders = residents.begin() + std::ssize(holders_);
            residents.insert(after_holders, commuters.begin(), commuters.end());
        }
        while (!older_rules::has_exact_sums(sender_.genesis().rules) &&
               residents.size() < residents_min) {
            residents.push_back(*UserId::from(sender_.draw_hash().view().substr(0, UserId::length))
            );
            const client::AccountOpen open{.account = residents.back().hex()};
            TRY(sender_.send(open.draft(), {sender_.key_of("wallet")}));
        }
    }
    return {};
}

Result<DemoMonths> Months::run() {
    TRY(open_districts());
    for (Day day = begin_; day < yesterday_; ++day) {
        TRY(city_ != nullptr ? play_city(day) : play(day));
    }
    return made_;
}

constexpr std::uint64_t max_sampled = 200;

Result<ledger::BatchHeader> header_of(const ledger::View& view, const DemoReport& report) {
    const auto row = find_methodology(view, report.methodology);
    const std::string factors_ref(report.factors);
    const auto factors_row = find_factor_set(view, factors_ref);
    const auto read = ledger::read_methodology(row->document);
    const auto factors = ledger::read_factor_set(factors_row->document);
    ledger::Evaluator evaluator(*read, *factors);
    const auto& records = report.records;
    ledger::BatchHeader header;
    header.provider = report.provider;
    header.scheme = "sz-ph";
    header.methodology = report.methodology;
    header.methodology_digest = row->digest;
    header.factors = factors_ref;
    header.factors_digest = factors_row->digest;
    header.rank = std::string(report.rank);
    if (!report.programme.empty()) {
        header.programme = std::string(report.programme);
    }
    header.region = report.region;
    header.period_start = records.front().start;
    header.count = static_cast<std::uint32_t>(records.size());
    header.evidence_root = sha256({});
    for (const auto& input : read->inputs) {
        header.inputs.push_back({.name = input.name, .sum = 0});
    }
    for (const ledger::Record& record : records) {
        header.period_start = std::min(header.period_start, record.start);
        header.period_end = std::max(header.period_end, record.end);
        for (std::size_t i = 0; i < record.inputs.size(); ++i) {
            header.inputs[i].sum += record.inputs[i];
        }
        TRY_ASSIGN(
            const auto evaluated,
            evaluator.evaluate({
                .inputs = record.inputs,
                .keys = record.keys,
                .quality = static_cast<char>(record.quality),
                .day = local_day(record.end, read->utc_offset_minutes),
            })
        );
        header.reduction_ug += evaluated.required ? evaluated.micrograms : 0;
    }
    header.records_root = ledger::records_root(records);
    return header;
}

constexpr std::uint64_t first_term = 1;
constexpr std::uint64_t first_node = 1;
constexpr TimeMs command_ms = 200;

// A trip lies within one half hour between 6:00 and 21:00.
constexpr TimeS first_slot_s = 6 * 3'600;
constexpr TimeS slot_s = 1'800;
constexpr TimeS slots_a_day = 30;

}  // namespace

TimeMs demo_begin(TimeMs now) {
    const Day today = local_day(now / ms_per_s, demo_zone_minutes);
    const int month = months_of(civil_from_day(today)) - months_before;
    const Day first = day_from_civil({.year = month / 12, .month = month % 12 + 1, .day = 1});
    return time_of(first, 8) - now % (3'600 * ms_per_s);
}

Result<DemoMonths> play_months(
    DemoPast& past,
    DemoSender& sender,
    DemoRecords& records,
    std::span<const UserId> accounts,
    std::span<const SigningKey> holders,
    TimeMs now,
    const DemoCityLife* city
) {
    return Months(past, sender, records, accounts, holders, now, city).run();
}

Result<std::string> submit(DemoSender& sender, const DemoReport& report) {
    // No view stays open: a ledger in memory would have to be copied for it.
    TRY_ASSIGN(auto header, header_of(*sender.view(), report));
    const auto id = sender.draw_id();
    auto sent = sender.send(
        client::submit_batch(header),
        {sender.key_of(report.provider)},
        id,
        ledger::to_attachment(report.records)
    );
    return sent ? Result<std::string>(id.hex()) : refusal(sent);
}

Status accept(
    DemoSender& sender, const std::string& batch, const std::string& verifier, std::uint64_t except
) {
    const auto id = *CommandId::from_hex(batch);
    const ledger::BatchRow row = *find_batch(*sender.view(), id);
    const bool has_method = !older_rules::lacks_attestation_methods(sender.genesis().rules);
    const std::string_view method = except > 0                ? "all"
                                    : row.provider == "metro" ? "sample"
                                                              : "program";
    const auto sample = find_batch_sample(*sender.view(), id);  // from rules 3 on
    const SigningKey* key = sender.key_of(verifier);
    client::ActivityAttest attest{
        .batch = batch,
        .is_drawn = sample.has_value(),
        .report = sha256(batch),
        .sampled = std::min<std::uint64_t>(row.count, max_sampled),
        .looked = {{0, row.count - 1}},
        .method = std::string(method),
        .statement = "演示：合成数据。\nA demo with SYNTHETIC data.",
    };
    if (except > 0) {
        attest.verdict = "accept_except";
        attest.except = {{0, static_cast<std::uint32_t>(except - 1)}};
    }
    if (sample && (!has_method || method == "sample")) {
        const auto text = ledger::draw_text(sender.genesis().ledger, id, sample->records_root);
        attest.draw = ledger::draw_key_of(*key).prove(text).hex();
    }
    auto sent = sender.send(attest.draft(sender.genesis().rules), {key});
    return sent ? Status() : refusal(sent);
}

DemoPast::DemoPast(const DemoAlliance& alliance)
    : alliance_(alliance),
      now_(alliance.genesis.time),
      store_(ledger::make_memory_store()),
      ledger_(*store_, [this](BlockIndex index) -> std::optional<Bytes> {
          return blocks_.at(index - 1);
      }) {
    apply(ledger::genesis_block(alliance.file, now_));
}

void DemoPast::set_clock(TimeMs now) {
    assert(now >= now_);
    now_ = now;
}

void DemoPast::apply(Bytes block) {
    const auto decoded = ledger::decode_block(block, alliance_.genesis.ledger);
    assert(decoded.has_value());
    last_ = ledger::hash_of(decoded->header);
    blocks_.push_back(std::move(block));
    auto applied = ledger_.apply(*decoded);
    assert(applied.has_value());  // no block is pruned
    applied_ = std::move(*applied);
}

Result<ledger::CommandOutcome> DemoPast::execute(ledger::Envelope command, Bytes attachment) {
    const std::array<Bytes, 1> commands = {
        ledger::to_stored({.envelope = std::move(command), .attachment = std::move(attachment)})
    };
    const SigningKey& log = alliance_.nodes.front().log;
    now_ += command_ms;
    ledger::BlockHeader header;
    header.kind = ledger::BlockKind::commands;
    header.ledger = alliance_.genesis.ledger;
    header.term = first_term;
    header.index = blocks_.size() + 1;
    header.time_ms = now_;
    header.leader = log.id();
    header.membership = 1;
    header.command_count = 1;
    header.body_bytes = static_cast<std::uint32_t>(sizeof(std::uint32_t) + commands[0].size());
    header.prev_hash = last_;
    header.body_root = ledger::body_root(commands);
    header.claim_root = sha256({});
    ledger::sign_header(header, log);
    apply(ledger::encode_block(header, commands));
    return std::move(applied_.outcomes.front());
}

void DemoPast::write_to(const DataDirectory& directory, const NodeIdentity& identity) const {
    auto storage = open_storage(directory, identity, {});
    if (!storage) {
        throw std::move(storage).error();
    }
    std::vector<StoredBlock> stored;
    for (std::size_t i = 1; i < blocks_.size(); ++i) {
        stored.push_back({.index = i + 1, .bytes = blocks_[i]});
    }
    must(storage->log->append(
        stored, HardState{first_term, first_node, storage->superblock.next_seq()}
    ));
    Superblock superblock = storage->superblock.current();
    superblock.term = first_term;
    superblock.vote = first_node;
    superblock.block_term = first_term;
    superblock.block_index = blocks_.size();
    superblock.block_hash = last_;
    // So the node applies all blocks at once, and makes no certificate for each part of them.
    superblock.cosigned_block = applied_.block;
    superblock.cosigned_size = applied_.size;
    superblock.cosigned_root = applied_.root;
    superblock.cosigned_time = static_cast<std::uint64_t>(now_ / ms_per_s);
    must(storage->superblock.write(superblock));
}

Day demo_yesterday(TimeMs now) {
    return local_day(now / ms_per_s, demo_zone_minutes) - 1;
}

DemoRecords::DemoRecords(
    std::uint64_t seed, const std::map<std::uint64_t, Bytes>& event_keys, TimeMs now
)
    : seed_(seed),
      event_keys_(event_keys),
      yesterday_(demo_yesterday(now)) {}

const Bytes& DemoRecords::event_key(Day day) const {
    return event_keys_.at(static_cast<std::uint64_t>(civil_from_day(day).year));
}

void DemoRecords::reserve_hour(const UserId& account, Day day, int hour) {
    const TimeS start = time_of(day, hour) / ms_per_s;
    taken_slots_.insert({{account, start}, {account, start + slot_s}});
}

// Returns the start of the account's first free slot from the wanted one on.
TimeS DemoRecords::take_slot(const UserId& account, Day day, TimeS wanted) {
    const TimeS first = start_of_day(day, demo_zone_minutes) + first_slot_s;
    TimeS start = 0;
    for (TimeS slot = wanted; slot < wanted + slots_a_day; ++slot) {
        start = first + slot % slots_a_day * slot_s;
        if (taken_slots_.emplace(account, start).second) {
            break;
        }
    }
    return start;
}

std::vector<ledger::Record> DemoRecords::trips(
    const DemoDays& days,
    std::string_view kind,
    std::string_view label,
    std::size_t count,
    std::uint64_t metres_max
) {
    constexpr std::size_t regulars = 10;
    constexpr std::uint64_t metres_min = 500;
    SeededRandom dice(seed_, label);
    const auto span = static_cast<std::uint64_t>(days.last - days.first + 1);
    const std::size_t everybody = days.has_everybody ? days.people.size() : 0;
    const std::size_t drawn = days.has_everybody ? regulars : days.people.size();
    const std::size_t made = std::max(count, everybody);
    const Bytes& key = event_key(days.first);
    std::vector<ledger::Record> records;
    for (std::size_t i = 0; i < made; ++i) {
        const Day day = days.first + static_cast<Day>(span > 1 ? dice.below(span) : 0);
        const auto slot = static_cast<TimeS>(dice.below(slots_a_day));
        const auto delay = static_cast<TimeS>(dice.below(slot_s));
        ledger::Record record;
        record.account = days.people[i < everybody ? i : dice.below(drawn)];
        record.salt = dice.fixed<Salt>();
        const std::uint64_t metres = metres_min + dice.below(metres_max) * count / made;
        const auto seconds = static_cast<TimeS>(240 + 1'500 * metres / (metres_min + metres_max));
        record.start = take_slot(record.account, day, slot) + delay % (slot_s - seconds);
        record.end = record.start + seconds;
        record.region = days.region;
        record.source = ledger::Source::event;
        record.tag = ledger::event_tag(key, kind, fmt::format("SYNTHETIC/{}/{:06}", label, i));
        record.inputs = {static_cast<Amount>(metres)};
        records.push_back(std::move(record));
    }
    return records;
}

// Only falling use saves against the week before, so a household's use falls a little every day.
// Guests come once a month. They come early, so that everybody saves in the month's last batch.
Amount DemoRecords::used_wh(std::uint64_t meter, Day day) const {
    const Date date = civil_from_day(day);
    const auto draw = [&](std::int64_t time, std::uint64_t limit) {
        const Hash hash = sha256(fmt::format("{} {} {}", seed_, meter, time));
        return static_cast<Amount>(read_u64(hash.view()) % limit);
    };
    const bool has_guests = date.day == 1 + draw(first_of_month(day) - 1, 20);
    return 6'000 + draw(0, 4'000) + 40 * (yesterday_ - day) + draw(day, 150) +
           (has_guests ? 2'000 : 0);
}

std::vector<ledger::Record> DemoRecords::meter_days(const DemoDays& days, std::size_t count) const {
    constexpr Day baseline_days = 7;
    const Bytes& key = event_key(days.first);
    std::vector<ledger::Record> records;
    for (std::size_t i = 0; i < count; ++i) {
        const UserId& account = days.people[i % days.people.size()];
        const std::uint64_t meter = read_u64(account.view()) + i / days.people.size();
        SeededRandom dice(seed_, fmt::format("meter {} {}", meter, days.first));
        std::vector<Amount> used;
        for (Day day = days.first - baseline_days; day < days.first; ++day) {
            used.push_back(used_wh(meter, day));
        }
        for (Day day = days.first; day <= days.last; ++day) {
            const Amount before = std::reduce(used.end() - baseline_days, used.end());
            used.push_back(used_wh(meter, day));
            ledger::Record record;
            record.account = account;
            record.salt = dice.fixed<Salt>();
            record.start = start_of_day(day, demo_zone_minutes);
            record.end = record.start + 86'399;
            record.region = days.region;
            record.source = ledger::Source::interval;
            record.tag = ledger::subject_tag(key, "meter", fmt::format("SYNTHETIC/{}", meter));
            record.inputs = {before / baseline_days, used.back()};
            records.push_back(std::move(record));
        }
    }
    return records;
}

std::string demo_rides_csv(std::uint64_t seed, std::size_t rides, TimeMs now) {
    SeededRandom dice(seed, "csv");
    const Day yesterday = local_day(now / 1'000, 0) - 1;
    const auto date = to_text(civil_from_day(yesterday));
    std::string csv =
        "ride_id,rideable_type,started_at,ended_at,start_station_name,start_station_id,"
        "end_station_name,end_station_id,start_lat,start_lng,end_lat,end_lng,member_casual\n";
    for (std::size_t i = 0; i < rides; ++i) {
        const std::uint64_t start = 6 * 3'600 + dice.below(12 * 3'600);
        const std::uint64_t end = start + 240 + dice.below(2'400);
        const auto clock = [&](std::uint64_t second) {
            return fmt::format(
                "{} {:02}:{:02}:{:02}", date, second / 3'600, second / 60 % 60, second % 60
            );
        };
        const std::uint64_t from = dice.below(40);
        // Some rides end where they began, and the import rejects them.
        const std::uint64_t to = i % 40 == 0 ? from : (from + 1 + dice.below(39)) % 40;
        csv += fmt::format(
            "SYNTHETIC{:07},classic_bike,{},{},Stop {},{},Stop {},{},22.{:04},114.{:04},22.{:04},"
            "114.{:04},member\n",
            i,
            clock(start),
            clock(end),
            from,
            from,
            to,
            to,
            5'300 + 7 * from,
            500 + 11 * from,
            5'300 + 7 * to,
            500 + 11 * to
        );
    }
    return csv;
}

}  // namespace tanji::node
