#include "tools/lib/rides/day_readings.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>

namespace tanji::tools {
namespace {

DayEnergy energy_of_register(const std::set<DayReading>& readings, TimeS length_s) {
    using State = DayEnergy::State;
    if (readings.empty()) {
        return {State::broken};
    }
    Int128 sum = 0;
    const DayReading* before = nullptr;
    for (const DayReading& reading : readings) {
        const bool is_count = reading.start == reading.end;
        if (before == nullptr) {
            sum = is_count ? 0 : reading.thousandths;
        } else if (before->overlaps(reading) || (!is_count && before->end != reading.start)) {
            return {State::broken};
        } else if (is_count && reading.thousandths < before->thousandths) {
            return {State::reset};
        } else {
            sum += reading.thousandths - (is_count ? before->thousandths : 0);
        }
        before = &reading;
    }
    const bool opens = readings.begin()->start == 0;
    const TimeS end = readings.rbegin()->end;
    if (end > length_s || (!opens && end < length_s) || sum > amount_max || sum < -amount_max) {
        return {State::broken};
    }
    return {opens && end == length_s ? State::whole : State::open, static_cast<Amount>(sum)};
}

}  // namespace

std::vector<std::string> DayReadings::to_texts() const {
    std::vector texts{fmt::format("{} {} {}", input, length_s, ratio)};
    for (const auto& [name, readings] : registers) {
        texts.push_back('=' + name);
        for (const DayReading& each : readings) {
            texts.push_back(fmt::format("{} {} {}", each.start, each.end, each.thousandths));
        }
    }
    return texts;
}

DayReadings DayReadings::from_texts(const std::vector<std::string>& texts) {
    DayReadings day;
    std::set<DayReading>* readings = nullptr;
    for (const std::string& text : texts) {
        if (text.starts_with('=')) {
            readings = &day.registers[text.substr(1)];
        } else if (readings == nullptr) {
            std::istringstream(text) >> day.input >> day.length_s >> day.ratio;
        } else {
            DayReading reading;
            std::istringstream(text) >> reading.start >> reading.end >> reading.thousandths;
            readings->insert(reading);
        }
    }
    return day;
}

std::vector<DayReading> DayReadings::all() const {
    std::vector<DayReading> found;
    for (const auto& [name, readings] : registers) {
        found.insert(found.end(), readings.begin(), readings.end());
    }
    return found;
}

DayEnergy DayReadings::energy() const {
    auto state = DayEnergy::State::whole;
    Int128 sum = 0;
    for (const auto& [name, readings] : registers) {
        const DayEnergy part = energy_of_register(readings, length_s);
        state = std::max(state, part.state);
        sum += part.thousandths;
    }
    if (state == DayEnergy::State::whole && (sum < 0 || sum > amount_max)) {
        state = DayEnergy::State::broken;
    }
    return {state, state == DayEnergy::State::whole ? static_cast<Amount>(sum) : 0};
}

bool DayReadings::only_closes() const {
    const auto closes = [&](const DayReading& each) { return each.start == length_s; };
    return !registers.empty() && std::ranges::all_of(all(), closes);
}

bool DayReadings::includes(const DayReadings& other) const {
    return std::ranges::all_of(other.registers, [&](const auto& each) {
        const auto own = registers.find(each.first);
        return own != registers.end() && std::ranges::includes(own->second, each.second);
    });
}

void DayReadings::fill_from(const DayReadings& older) {
    for (const auto& [name, readings] : older.registers) {
        const std::set<DayReading> newer = registers[name];
        for (const DayReading& reading : readings) {
            if (std::ranges::none_of(newer, [&](auto& own) { return own.overlaps(reading); })) {
                registers[name].insert(reading);
            }
        }
    }
}

void DayReadings::summarise() {
    for (auto& [name, readings] : registers) {
        if (readings.begin()->end == 0) {
            readings = {*readings.begin(), *readings.rbegin()};
        } else {
            readings = {{0, length_s, energy_of_register(readings, length_s).thousandths}};
        }
    }
}

}  // namespace tanji::tools
