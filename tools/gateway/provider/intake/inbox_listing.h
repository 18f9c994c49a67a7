// What is in the inbox, judged by names alone: which scenes want a file, and which markers and
// checksums belong to it. The listing enters no hidden folder. It follows a symbolic link only to a
// file, and only if no scene has patterns.

#pragma once

#include "tools/gateway/provider/facts/ride_rules.h"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tanji::gateway {

inline constexpr std::string_view aside_folder = "unreadable";

inline std::vector<std::string> inbox_markers() {
    return {".ok", ".md5", ".sha256", "_SUCCESS"};
}
bool is_checksum_file(const std::filesystem::path& file);

using FileVersion = std::pair<std::filesystem::file_time_type, std::uintmax_t>;  // and its size
FileVersion file_version(const std::filesystem::path& file);

struct InboxEntry {
    enum class Kind : std::uint8_t { data, evidence, upload, hidden, folder, ignored };

    std::filesystem::path path;
    std::string name;  // within the inbox; of a kept file, the name under which it arrived
    FileVersion version;
    Kind kind = Kind::ignored;
    bool is_link = false;
    std::optional<TimeS> kept_at = {};  // it is in the aside folder
    Message obstacle = {};              // why it cannot be read now
    // The marker and checksum files of this entry and of its folders.
    std::vector<std::filesystem::path> evidence = {};

    bool is_own(const std::filesystem::path& file) const {
        return file.parent_path() == path.parent_path() && file.filename() != "_SUCCESS";
    }
};

// A folder comes after its contents. `has_rides` tells a marker from a table that was renamed to
// *.ok. Throws if the inbox itself cannot be listed.
std::vector<InboxEntry> list_inbox(
    const RideSettings& settings, const std::function<bool(const InboxEntry&)>& has_rides
);

// Whether a pattern of fnmatch(3) matches the whole name, in any letter case. `*` includes `/`.
bool matches_any(const std::vector<std::string>& patterns, const std::string& name);
// Whether braces, if there are any, enclose one stamp, such as {YYYY-MM-DD_hhmm}.
bool is_file_pattern(const std::string& pattern);

struct NameMatch {
    std::optional<table::Moment> stamp;  // a date alone is the start of its day
};
// Matches a name against the scene's patterns, in their order. A scene without patterns takes every
// file outside sub-folders.
std::optional<NameMatch> match_name(const SceneSettings& scene, const std::string& name);

}  // namespace tanji::gateway
