// Reads the samples in tests/tools/maps/ with the maps of packs/maps/, and those in
// tests/tools/samples/ with the maps beside them. Beside each sample is a file .rows with the
// records that were computed by hand.
#include "tests/support/folders.h"
#include "tools/cmd/tanji/import/map_dialog.h"
#include "tools/lib/rides/row_reader.h"
#include "tools/lib/rides/table_map.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>

#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

namespace fs = std::filesystem;

const fs::path ready_packs = fs::path(tests::data_folder) / "../packs";

std::string bytes_in(const fs::path& path) {
    std::ifstream in(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(in), {}};
}

std::vector<fs::path> files_in(const fs::path& folder, std::string_view extension) {
    std::vector<fs::path> files;
    std::error_code missing;
    for (const auto& entry : fs::directory_iterator(folder, missing)) {
        if (entry.path().extension() == extension) {
            files.push_back(entry.path());
        }
    }
    std::ranges::sort(files);
    return files;
}

std::vector<fs::path> shipped_maps() {
    return files_in(ready_packs / "maps", ".toml");
}

// The methodology that a map names. Any with its input will do for a map that names none.
ledger::Methodology methodology_for(const std::string& map) {
    const auto title = read_map_title(map);
    const std::string ref = title ? title->methodology : "";
    const std::string any = map.contains("distance_m") ? "metro-shenzhen" : "ev-session-gb";
    const std::string name = ref.empty() ? any : ref.substr(0, ref.find('@'));
    auto methodology = ledger::read_methodology(bytes_in(ready_packs / (name + ".json")));
    EXPECT_TRUE(methodology) << ref << " is not in packs/";
    return methodology ? std::move(*methodology) : ledger::Methodology{};
}

std::string in_utc(TimeS time) {
    const table::Moment clock = Zone::parse("UTC")->to_local(time);
    return fmt::format(
        "{}T{:02}:{:02}:{:02}Z", to_text(clock.date), clock.hour, clock.minute, clock.second
    );
}

// `2 | u17 | Greenbikes/R-901 | 2026-06-04T05:51:00Z | 2026-06-04T06:07:00Z | 2400`: line, account,
// event, start, end and inputs. For a rejected row, line and reason.
std::string row_text(const ReadRow& row) {
    if (const auto* rejected = std::get_if<RejectedRow>(&row)) {
        return fmt::format("{} | {}\n", rejected->line, rejected->reason);
    }
    const auto& made = std::get<SourceRow>(row);
    return fmt::format(
        "{} | {} | {} | {} | {} | {}\n",
        made.line,
        made.subject,
        made.event,
        in_utc(made.start),
        in_utc(made.end),
        fmt::join(made.inputs, " ")
    );
}

// Some maps leave the operator or its zone to the user.
MapAnswers answers_for(const std::string& map, const std::string& folder) {
    MapAnswers answers;
    std::istringstream lines(map);
    for (std::string line; std::getline(lines, line);) {
        const bool is_open = line.contains("= \"?\"");
        if (is_open && line.starts_with("operator")) {
            answers.operator_name = "UTILITY";
        }
        if (is_open && line.starts_with("zone")) {
            answers.zone = folder.contains("green-button") ? "America/New_York" : "UTC";
        }
    }
    return answers;
}

std::string rows_with(const std::string& map_text, const fs::path& sample) {
    const std::string folder = sample.parent_path().string();
    const auto map =
        read_map(map_text, methodology_for(map_text), folder, answers_for(map_text, folder));
    if (!map) {
        return map.error().english;
    }
    const auto reader = read_mapped(sample, *map, {});
    if (!reader) {
        return reader.error().english;
    }
    std::string rows;
    for (ReadRow row; (*reader)->next(row);) {
        rows += row_text(row);
    }
    return rows;
}

// Replaces a text that occurs once, as somebody does in a copy of a map.
std::string with_change(std::string map, std::string_view from, std::string_view to) {
    EXPECT_NE(map.find(from), std::string::npos) << from;
    return map.replace(map.find(from), from.size(), to);
}

std::string without_notes(const std::string& text) {
    std::istringstream in(text);
    std::string kept;
    for (std::string line; std::getline(in, line);) {
        kept += line.starts_with('#') ? "" : line + '\n';
    }
    return kept;
}

// The file of which `expected` has the records.
fs::path sample_of(const fs::path& expected) {
    for (const auto& entry : fs::directory_iterator(expected.parent_path())) {
        if (entry.path() != expected && entry.path().stem() == expected.stem()) {
            return entry.path();
        }
    }
    return {};
}

TEST(BuiltinMaps, EachReadsItsSamples) {
    ASSERT_FALSE(shipped_maps().empty());
    for (const fs::path& map : shipped_maps()) {
        const auto samples =
            files_in(fs::path(tests::data_folder) / "tools/maps" / map.stem(), ".rows");
        EXPECT_FALSE(samples.empty()) << map << " has no sample in tests/tools/maps/";
        for (const fs::path& expected : samples) {
            EXPECT_EQ(
                rows_with(bytes_in(map), sample_of(expected)), without_notes(bytes_in(expected))
            ) << expected;
        }
    }
}

// Files of the kinds that people write a map for themselves.
TEST(CustomMaps, EachReadsTheSampleBesideIt) {
    int count = 0;
    for (const auto& folder :
         fs::directory_iterator(fs::path(tests::data_folder) / "tools/samples")) {
        for (const fs::path& expected : files_in(folder.path(), ".rows")) {
            ++count;
            EXPECT_EQ(
                rows_with(bytes_in(folder.path() / "map.toml"), sample_of(expected)),
                without_notes(bytes_in(expected))
            ) << expected;
        }
    }
    EXPECT_EQ(count, 3);
}

TEST(BuiltinMaps, WhatOnlyTheUserKnowsIsAsked) {
    const std::string text = bytes_in(ready_packs / "maps/meter-daily.toml");
    const auto read = read_map(text, methodology_for(text), "");
    ASSERT_FALSE(read);
    EXPECT_NE(read.error().english.find("--zone"), std::string::npos) << read.error().english;
}

TEST(BuiltinMaps, AFileFindsItsMap) {
    for (const fs::path& map : shipped_maps()) {
        for (const fs::path& expected :
             files_in(fs::path(tests::data_folder) / "tools/maps" / map.stem(), ".rows")) {
            const bool has_header = map.stem() != "shanghai-cards";
            const auto found = find_map("", sample_of(expected));
            EXPECT_EQ(found ? found->name : "", has_header ? map.stem().string() : "") << expected;
        }
    }
}

// People keep the files of a service in a folder with its name.
TEST(BuiltinMaps, AFolderCanHaveTheNameOfOne) {
    const fs::path before = fs::current_path();
    fs::current_path(fs::path(tests::data_folder) / "tools/maps");
    const std::string found = choose_map("", "shared-bikes/orders.csv").name;
    fs::current_path(before);
    EXPECT_EQ(found, "shared-bikes");
}

TEST(BuiltinMaps, ACopyCanLeaveRowsOutAndHasOneEnd) {
    const std::string rides = bytes_in(ready_packs / "maps/rides.toml");
    const fs::path sample = fs::path(tests::data_folder) / "tools/maps/rides/june.csv";
    const std::string first =
        rows_with(with_change(rides, "[inputs", "[except]\nrider = [\"u18\"]\n[inputs"), sample);
    EXPECT_EQ(
        first, "2 | u17 | Greenbikes/R-901 | 2026-06-04T05:51:00Z | 2026-06-04T06:07:00Z | 2400\n"
    );
    EXPECT_NE(
        rows_with(with_change(rides, "[inputs", "last_minute = \"end\"\n[inputs"), sample)
            .find("a map has columns.end or columns.last_minute"),
        std::string::npos
    );
}

TEST(BuiltinMaps, EachDocumentsPurposeAndSource) {
    for (const fs::path& map : shipped_maps()) {
        const std::string text = bytes_in(map);
        const auto read = read_map(text, methodology_for(text), "", answers_for(text, ""));
        ASSERT_TRUE(read) << map << read.error().english;
        EXPECT_FALSE((*read)->title.empty()) << map;
        EXPECT_FALSE((*read)->source.empty()) << map;
    }
}

}  // namespace
}  // namespace tanji::tools
