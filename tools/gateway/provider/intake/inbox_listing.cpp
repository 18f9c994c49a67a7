#include "tools/gateway/provider/intake/inbox_listing.h"

#include "tools/lib/table/packed_file.h"

#include <algorithm>
#include <map>

#include <fnmatch.h>

namespace tanji::gateway {
namespace {

constexpr std::string_view stamp_letters = "YYYYMMDDhhmmss";

// REQUIRES: both have the same length.
std::optional<table::Moment> read_stamp(std::string_view form, std::string_view text) {
    std::string digits;
    for (std::size_t i = 0; i < form.size(); ++i) {
        const bool is_field = stamp_letters.contains(form[i]);
        if (is_field ? !is_digit(text[i]) : text[i] != form[i]) {
            return std::nullopt;
        }
        digits.append(is_field ? 1 : 0, text[i]);
    }
    digits.resize(stamp_letters.size(), '0');
    const auto two = [&](std::size_t at) { return parse_int<int>(digits.substr(at, 2)).value(); };
    const auto date =
        parse_date(fmt::format("{}-{:02}-{:02}", digits.substr(0, 4), two(4), two(6)));
    if (!date || two(8) > 23 || two(10) > 59 || two(12) > 59) {
        return std::nullopt;
    }
    return table::Moment{*date, two(8), two(10), two(12), std::nullopt};
}

// Whether the file or one of its folders has a temporary name of an upload, a download or an office
// program.
bool is_unfinished_name(const std::filesystem::path& name) {
    static const std::vector<std::string> patterns{
        "*.part", "*.partial", "*.filepart", "*.crdownload", "*.tmp", "*~", "~$*", "_temporary"
    };
    return std::ranges::any_of(name, [](const auto& part) { return matches_any(patterns, part); });
}

void list_folder(
    const std::filesystem::path& folder,
    const std::string& prefix,
    std::vector<InboxEntry>& all,
    bool follows_links = false
) {
    for (const auto& found : std::filesystem::directory_iterator(folder)) {
        const std::string name = table::decoded_file_name(found.path().filename());
        InboxEntry entry{found.path(), prefix + name, file_version(found.path())};
        std::error_code error;
        const std::filesystem::file_status status = found.symlink_status(error);
        entry.is_link = is_symlink(status);
        if (is_regular_file(status) || (follows_links && found.is_regular_file(error))) {
            entry.kind = name.starts_with('.') ? InboxEntry::Kind::hidden : InboxEntry::Kind::data;
        } else if (name.starts_with('.') || name == "lost+found" || !exists(status)) {
            continue;
        } else if (!is_directory(status)) {
            entry.obstacle = tr("it is a symbolic link or a special file");
        } else {
            try {
                list_folder(found.path(), entry.name + '/', all);
                entry.kind = InboxEntry::Kind::folder;
            } catch (const std::filesystem::filesystem_error& failure) {
                entry.obstacle = tr("the folder cannot be read: {}", failure.code().message());
            }
        }
        all.push_back(std::move(entry));
    }
}

// unreadable/a/1811808000-3f9c-b.csv arrived as a/b.csv.
void restore_name(InboxEntry& entry) {
    const std::string file = std::filesystem::path(entry.name).filename();
    const std::size_t dash = file.find('-');
    entry.kept_at = parse_amount(file.substr(0, dash)).value_or(now());
    entry.name.replace(entry.name.size() - file.size(), file.find('-', dash + 1) + 1, "");
    entry.name.erase(0, aside_folder.size() + 1);
}

void classify(const RideSettings& settings, InboxEntry& entry) {
    const auto wants = [&](const SceneSettings& scene) {
        return match_name(scene, entry.name).has_value();
    };
    const bool is_wanted = std::ranges::any_of(settings.scenes, wants);
    if (is_unfinished_name(entry.name) || (!is_wanted && entry.name.ends_with(".upload"))) {
        entry.kind = InboxEntry::Kind::upload;
    } else if (entry.kind == InboxEntry::Kind::data && !is_wanted) {
        entry.kind = InboxEntry::Kind::ignored;
        entry.obstacle = settings.has_patterns() ? tr("no pattern in rides.files matches it")
                                                 : tr("sub-folders are read only with rides.files");
    }
}

// `present` has the evidence by its path in small letters.
void attach_evidence(
    const RideSettings& settings,
    const std::map<std::string, std::filesystem::path>& present,
    InboxEntry& entry
) {
    std::vector<std::string> stems;
    if (!matches_any({"*.gz"}, entry.name) && entry.path.has_extension()) {
        stems.push_back(entry.path.parent_path() / entry.path.stem());
    }
    std::filesystem::path at = entry.path;
    for (auto depth = std::ranges::count(entry.name, '/'); depth >= 0; --depth) {
        stems.push_back(at);
        at = at.parent_path();
        stems.push_back(at / "");
    }
    std::vector<std::string> markers;
    for (const std::string& stem : stems) {
        for (const std::string& marker : inbox_markers()) {
            const auto found = present.find(lowercase(stem + marker));
            if (found != present.end()) {
                entry.evidence.push_back(found->second);
                markers.push_back(marker);
            }
        }
    }
    for (const SceneSettings& scene : settings.scenes) {
        if (!scene.marker.empty() && !std::ranges::contains(markers, scene.marker) &&
            !entry.kept_at && match_name(scene, entry.name)) {
            entry.obstacle = tr("its marker {} has not arrived", scene.marker);
        }
    }
}

}  // namespace

bool is_checksum_file(const std::filesystem::path& file) {
    return matches_any({"*.md5", "*.sha256"}, file.filename());
}

FileVersion file_version(const std::filesystem::path& file) {
    std::error_code error;
    return {std::filesystem::last_write_time(file, error), std::filesystem::file_size(file, error)};
}

std::vector<InboxEntry> list_inbox(
    const RideSettings& settings, const std::function<bool(const InboxEntry&)>& has_rides
) {
    using Kind = InboxEntry::Kind;
    std::vector<InboxEntry> all;
    list_folder(std::filesystem::canonical(settings.inbox), "", all, !settings.has_patterns());
    std::map<std::string, std::filesystem::path> evidence;
    for (InboxEntry& entry : all) {
        if (entry.name.starts_with(std::string(aside_folder) + '/')) {
            restore_name(entry);
        }
        if (entry.kind == Kind::data &&
            (is_checksum_file(entry.path) || matches_any({"_SUCCESS"}, entry.path.filename()) ||
             (matches_any({"*.ok"}, entry.name) && !has_rides(entry)))) {
            entry.kind = Kind::evidence;
            evidence[lowercase(entry.path.string())] = entry.path;
        } else if (entry.kind == Kind::data || entry.kind == Kind::hidden) {
            classify(settings, entry);
        }
    }
    for (InboxEntry& entry : all) {
        if (entry.kind == Kind::data) {
            attach_evidence(settings, evidence, entry);
        }
    }
    return all;
}

bool matches_any(const std::vector<std::string>& patterns, const std::string& name) {
    return std::ranges::any_of(patterns, [&](const std::string& pattern) {
        return ::fnmatch(pattern.c_str(), name.c_str(), FNM_CASEFOLD) == 0;
    });
}

bool is_file_pattern(const std::string& pattern) {
    const std::size_t open = std::min(pattern.find_first_of("{}"), pattern.size());
    std::string stamp = pattern.substr(open, pattern.find_last_of("{}") + 1 - open);
    std::erase_if(stamp, [](char c) { return std::string_view("-_.:/ T").contains(c); });
    return stamp.empty() || stamp == "{YYYYMMDD}" || stamp == "{YYYYMMDDhh}" ||
           stamp == "{YYYYMMDDhhmm}" || stamp == "{YYYYMMDDhhmmss}";
}

std::optional<NameMatch> match_name(const SceneSettings& scene, const std::string& name) {
    for (const std::string& pattern : scene.files) {
        const std::size_t open = pattern.find('{');
        if (open == std::string::npos) {
            if (matches_any({pattern}, name)) {
                return NameMatch{};
            }
            continue;
        }
        const std::string form = pattern.substr(open + 1, pattern.find('}') - open - 1);
        for (std::size_t at = 0; at + form.size() <= name.size(); ++at) {
            const auto stamp = read_stamp(form, std::string_view(name).substr(at, form.size()));
            if (stamp && matches_any({pattern.substr(0, open)}, name.substr(0, at)) &&
                matches_any(
                    {pattern.substr(pattern.find('}') + 1)}, name.substr(at + form.size())
                )) {
                return NameMatch{stamp};
            }
        }
    }
    return scene.files.empty() && !name.contains('/') ? std::optional(NameMatch{}) : std::nullopt;
}

}  // namespace tanji::gateway
