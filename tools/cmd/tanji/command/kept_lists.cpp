#include "tools/cmd/tanji/command/kept_lists.h"

#include "tools/lib/base/files.h"

#include <algorithm>
#include <ostream>
#include <ranges>

namespace tanji::tools {
namespace {

std::filesystem::path lists_folder() {
    return state_folder() / "lists";
}

std::vector<std::filesystem::path> list_files() {
    std::vector<std::filesystem::path> files;
    for (const std::string& name : file_names(lists_folder())) {
        if (!name.ends_with(".part")) {
            files.push_back(lists_folder() / name);
        }
    }
    return files;
}

// The format of a file: the source, then the envelopes, each after a character that no path has.
constexpr char list_separator = '\0';

KeptList read_kept_list(const std::filesystem::path& file) {
    const auto parts = read_file(file, SIZE_MAX) | std::views::split(list_separator) |
                       std::ranges::to<std::vector<std::string>>();
    const auto commands = try_call([&] {
        return parts | std::views::drop(1) | std::views::transform(read_unanswered) |
               std::ranges::to<std::vector>();
    });
    if (!commands || commands->empty()) {
        fail("{} is not a valid file of the outbox", file.string());
    }
    return {.source = parts.front(), .commands = *commands};
}

bool replaces(const KeptList& list, const KeptList& earlier) {
    const auto is_repeat = [&](const Unanswered& each) { return earlier.has(each.command.id); };
    return list.source == earlier.source ||
           (list.commands.size() > 1 && std::ranges::any_of(list.commands, is_repeat));
}

}  // namespace

std::filesystem::path KeptList::file() const {
    return lists_folder() / commands.front().command.id.hex();
}

bool KeptList::has(const CommandId& id) const {
    return std::ranges::contains(commands, id, [](const Unanswered& each) {
        return each.command.id;
    });
}

void keep_list(const CliContext& tool, const KeptList& list) {
    for (const std::filesystem::path& file : list_files()) {
        // Another process may just have finished it. `resume` reports a damaged one.
        const auto earlier = try_call([&] { return read_kept_list(file); });
        if (earlier && replaces(list, *earlier)) {
            forget_list(*earlier);
            const Message note = tr("this replaces the interrupted list from {}", earlier->source);
            tool.err << tool.text(note) << '\n';
        }
    }
    if (list.commands.size() > 1) {
        std::string text = list.source;
        for (const Unanswered& each : list.commands) {
            text += list_separator + to_text(each.envelope);
        }
        save_file(list.file(), text, true);
    }
}

void forget_list(const KeptList& list) {
    if (list.commands.size() < 2) {
        return;  // it was not saved, and its file could be that of another list
    }
    std::error_code ignored;  // if it stays, `resume` sends it again, which changes nothing
    std::filesystem::remove(list.file(), ignored);
}

std::vector<KeptList> load_lists() {
    return list_files() | std::views::transform(read_kept_list) | std::ranges::to<std::vector>();
}

}  // namespace tanji::tools
