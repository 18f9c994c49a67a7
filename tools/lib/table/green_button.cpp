// A feed has one entry for each thing, and the entries refer to one another by their addresses: a
// UsagePoint to its MeterReadings, a MeterReading to its ReadingType and to its IntervalBlocks.
#include "tools/lib/table/green_button.h"

#include "ledger/base/text.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/xml.h"

#include <algorithm>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tanji::table {

namespace {

constexpr std::size_t longest_entry = 64 << 20;  // all readings of some years can be one
constexpr std::size_t links_bytes_max = 64 << 20;
constexpr std::int64_t value_max = std::int64_t{1} << 47;  // ESPI has 48 bits for a value
constexpr std::int64_t power_max = 12;

// Codes of ESPI for the quality of a reading that nobody has measured.
constexpr std::array<std::pair<std::string_view, std::string_view>, 6> unmeasured{{
    {"8", "the reading is an estimate (quality 8)"},
    {"9", "the reading is an estimate (quality 9)"},
    {"10", "the utility doubts the reading (quality 10)"},
    {"12", "the reading is a forecast (quality 12)"},
    {"13", "the reading is partly an estimate (quality 13)"},
    {"15", "the reading was adjusted to the weather (quality 15)"},
}};

std::string_view text_in(const pugi::xml_node& node, std::string_view name) {
    return trimmed(child(node, name).text().get());
}

std::optional<std::int64_t> whole_in(const pugi::xml_node& node, std::string_view name) {
    const auto number = parse_int<std::int64_t>(text_in(node, name));
    return number && *number <= value_max && *number >= -value_max ? number : std::nullopt;
}

// Why a reading of this quality does not count, or empty.
std::string_view quality_error(std::string_view quality) {
    const auto* const found = std::ranges::find(
        unmeasured, quality, &std::pair<std::string_view, std::string_view>::first
    );
    return found == unmeasured.end() ? std::string_view{} : found->second;
}

// What an entry is about, such as a UsagePoint.
pugi::xml_node subject_of(const pugi::xml_node& entry) {
    return child(entry, "content").first_child();
}

// The addresses in an entry.
struct Links {
    explicit Links(const pugi::xml_node& entry) {
        for (const pugi::xml_node& link : entry.children()) {
            const std::string_view kind = link.attribute("rel").value();
            const char* const address = link.attribute("href").value();
            if (local(link) == "link" && kind == "related") {
                related.emplace_back(address);
            } else if (local(link) == "link" && (kind == "self" || kind == "up")) {
                (kind == "self" ? self : up) = address;
            }
        }
    }

    std::string self;
    std::string up;  // of the list in which it stands
    std::vector<std::string> related;
};

// What is measured, as a ReadingType says it.
struct Measured {
    explicit Measured(const pugi::xml_node& type) {
        constexpr std::string_view watt_hours = "72";
        constexpr std::string_view delivered = "1";
        constexpr std::string_view of_one_interval = "4";  // others are registers and means
        const std::string_view behaviour = text_in(type, "accumulationBehaviour");
        is_wanted = text_in(type, "uom") == watt_hours &&
                    text_in(type, "flowDirection") == delivered &&
                    (behaviour.empty() || behaviour == of_one_interval);
        const bool has_power = !text_in(type, "powerOfTenMultiplier").empty();
        power = has_power ? whole_in(type, "powerOfTenMultiplier").value_or(power_max + 1) : 0;
        interval_s = whole_in(type, "intervalLength").value_or(0);
        read_error = quality_error(text_in(type, "defaultQuality"));
    }

    bool is_wanted = false;  // delivered energy in Wh
    std::int64_t power = 0;  // of ten, from a value to Wh
    std::int64_t interval_s = 0;
    std::string_view read_error;  // of readings that do not state their quality
};

// The readings of one MeterReading.
struct Series {
    std::string usage_point;
    Measured measured;
};
// By the address of a block of readings, or of the list in which the blocks are.
using SeriesByBlock = std::unordered_map<std::string, Series>;

// Collects what the feed says about its readings. The entries can stand in any order.
class FeedDescription {
public:
    void add(const pugi::xml_node& entry) {
        const pugi::xml_node subject = subject_of(entry);
        const std::string_view kind = local(subject);
        if (kind != "UsagePoint" && kind != "MeterReading" && kind != "ReadingType") {
            return;
        }
        Links links(entry);
        bytes_ += links.self.size() + links.up.size() + sizeof(Links);
        for (const std::string& address : links.related) {
            bytes_ += address.size() + sizeof(std::string);
        }
        if (bytes_ > links_bytes_max) {
            read_error("the feed has too many meters; split it");
        }
        if (kind != "ReadingType") {
            (kind == "UsagePoint" ? usage_points_ : readings_).push_back(std::move(links));
            return;
        }
        const Measured measured(subject);
        if (measured.power > power_max || measured.power < -power_max) {
            read_error("the ReadingType {} has a power of ten that is unknown", links.self);
        }
        types_.insert_or_assign(links.self, measured);
    }

    SeriesByBlock connect() const {
        std::unordered_map<std::string_view, const Links*> owners;
        for (const Links& usage_point : usage_points_) {
            for (const std::string& address : usage_point.related) {
                owners.emplace(address, &usage_point);
            }
        }
        SeriesByBlock series;
        bool any = false;
        for (const Links& reading : readings_) {
            const Measured* const measured = type_of(reading);
            const auto by_self = owners.find(reading.self);
            const auto owner = by_self != owners.end() ? by_self : owners.find(reading.up);
            if (measured == nullptr || owner == owners.end()) {
                read_error(
                    "the feed does not say {} the MeterReading {} belongs",
                    measured == nullptr ? "to which ReadingType" : "to which UsagePoint",
                    reading.self
                );
            }
            for (const std::string& address : reading.related) {
                series.emplace(address, Series{name_of(*owner->second), *measured});
            }
            any = any || measured->is_wanted;
        }
        if (!any) {
            read_error(
                "the Green Button file has no readings of delivered electricity in Wh (in its "
                "ReadingType: uom 72, flowDirection 1, accumulationBehaviour 4)"
            );
        }
        return series;
    }

private:
    const Measured* type_of(const Links& reading) const {
        for (const std::string& address : reading.related) {
            if (const auto found = types_.find(address); found != types_.end()) {
                return &found->second;
            }
        }
        return nullptr;
    }

    // The address of a usage point without the server: `RetailCustomer/9B6C/UsagePoint/01`.
    static std::string name_of(const Links& usage_point) {
        constexpr std::string_view root = "/resource/";
        const std::size_t at = usage_point.self.find(root);
        return at == std::string::npos ? usage_point.self
                                       : usage_point.self.substr(at + root.size());
    }

    std::vector<Links> usage_points_;
    std::vector<Links> readings_;
    std::unordered_map<std::string, Measured> types_;
    std::size_t bytes_ = 0;
};

// Keeps only the series with the shortest intervals of each meter, because the others have the same
// energy again. True if there were others.
bool drop_longer_series(SeriesByBlock& all) {
    std::unordered_map<std::string, std::int64_t> shortest;
    for (const auto& [address, series] : all) {
        const std::int64_t interval = series.measured.interval_s;
        if (series.measured.is_wanted && interval > 0) {
            std::int64_t& known = shortest.try_emplace(series.usage_point, interval).first->second;
            known = std::min(known, interval);
        }
    }
    bool any = false;
    for (auto& [address, series] : all) {
        const auto known = shortest.find(series.usage_point);
        if (series.measured.is_wanted && known != shortest.end() &&
            series.measured.interval_s != known->second) {
            series.measured.is_wanted = false;
            any = true;
        }
    }
    return any;
}

// A number times a power of ten, exactly: 282 and -3 are 0.282.
std::string decimal_of(std::int64_t number, std::int64_t power) {
    std::string digits = std::to_string(number < 0 ? -number : number);
    const auto places = static_cast<std::size_t>(power < 0 ? -power : power);
    if (power >= 0) {
        digits.append(number == 0 ? 0 : places, '0');
    } else {
        if (digits.size() <= places) {
            digits.insert(0, places + 1 - digits.size(), '0');
        }
        digits.insert(digits.size() - places, 1, '.');
    }
    return number < 0 ? '-' + digits : digits;
}

class ReadingRows final : public Rows {
public:
    ReadingRows(ByteStreamPtr text, std::shared_ptr<const SeriesByBlock> series)
        : entries_(std::move(text), "entry", longest_entry),
          series_(std::move(series)) {}

    bool next(Row& row) override {
        while (!reading_) {
            const pugi::xml_node entry = entries_.next();
            if (!entry) {
                return false;
            }
            if (local(subject_of(entry)) == "IntervalBlock") {
                begin(subject_of(entry), Links(entry));
            }
        }
        row.line = ++count_;
        row.cells.clear();
        row.read_error = read();
        if (row.read_error.empty()) {
            row.cells = {block_->usage_point, start_, end_, duration_, energy_};
        }
        reading_ = from(reading_.next_sibling());
        return true;
    }

private:
    // The next reading, from a node on.
    static pugi::xml_node from(pugi::xml_node node) {
        while (node && local(node) != "IntervalReading") {
            node = node.next_sibling();
        }
        return node;
    }

    void begin(const pugi::xml_node& block, const Links& links) {
        const auto by_self = series_->find(links.self);
        const auto series = by_self != series_->end() ? by_self : series_->find(links.up);
        if (series == series_->end()) {
            read_error("the feed does not say what the IntervalBlock {} measures", links.self);
        }
        block_ = &series->second;
        if (block_->measured.is_wanted) {
            reading_ = from(block.first_child());
            next_start_ = whole_in(child(block, "interval"), "start");
        }
    }

    // Fills the cells. Returns why there are none.
    Message read() {
        const pugi::xml_node time = child(reading_, "timePeriod");
        const auto start = time ? whole_in(time, "start") : next_start_;
        const std::int64_t duration =
            time ? whole_in(time, "duration").value_or(0) : block_->measured.interval_s;
        const auto value = whole_in(reading_, "value");
        const pugi::xml_node quality = child(reading_, "ReadingQuality");
        const std::string_view doubt =
            quality ? quality_error(text_in(quality, "quality")) : block_->measured.read_error;
        if (!start || duration <= 0) {
            return tr("the reading does not say when it begins and how long it is");
        }
        next_start_ = *start + duration;
        if (!value) {
            return tr("the reading has no value");
        }
        start_ = std::to_string(*start);
        end_ = std::to_string(*next_start_);
        duration_ = std::to_string(duration);
        energy_ = decimal_of(*value, block_->measured.power);
        return look_up(doubt);
    }

    XmlElements entries_;
    std::shared_ptr<const SeriesByBlock> series_;
    const Series* block_ = nullptr;
    pugi::xml_node reading_;                  // the next one of the block
    std::optional<std::int64_t> next_start_;  // of a reading that does not say it
    std::uint64_t count_ = 0;
    // the cells of the row
    std::string start_;
    std::string end_;
    std::string duration_;
    std::string energy_;
};

}  // namespace

bool is_green_button(std::string_view front) {
    return front.contains("naesb.org/espi");
}

GreenButtonRows green_button_rows(const OpenStream& text) {
    FeedDescription description;
    XmlElements entries(text(), "entry", longest_entry);
    while (const pugi::xml_node entry = entries.next()) {
        description.add(entry);
    }
    const auto series = std::make_shared<SeriesByBlock>(description.connect());
    const bool has_others = drop_longer_series(*series);
    return {
        .open = [text, series] { return std::make_unique<ReadingRows>(text(), series); },
        .has_other_series = has_others,
    };
}

}  // namespace tanji::table
