#include "tools/cmd/tanji/command/kept_lists.h"

#include "tools/cmd/tanji/command/repeats.h"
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
constexpr const char* refused_extension = ".refused";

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
    return {
        .source = parts.front(),
        .commands = *commands,
        .is_partly_refused = file.extension() == refused_extension,
    };
}

bool needs_file(const KeptList& list) {
    return list.commands.size() > (list.is_partly_refused ? 0U : 1U);
}

bool is_continued_by(const KeptList& list, const std::multiset<std::string>& essences) {
    std::multiset<std::string> kept;
    for (const Unanswered& each : list.commands) {
        kept.insert(essence_of(each.command));
    }
    return std::ranges::includes(essences, kept);
}

bool could_count_twice(const KeptList& list, const std::multiset<std::string>& essences) {
    return std::ranges::any_of(list.commands, [&](const Unanswered& each) {
        return is_cumulative(each.command.type) && essences.contains(essence_of(each.command));
    });
}

// Another process may just have finished one. `resume` reports a damaged one.
std::vector<KeptList> readable_lists(const LedgerInfo& facts) {
    std::vector<KeptList> lists;
    for (const std::filesystem::path& file : list_files()) {
        auto list = try_call([&] { return read_kept_list(file); });
        if (list && list->commands.front().command.ledger == facts.ledger) {
            lists.push_back(std::move(*list));
        }
    }
    return lists;
}

CliError overlap_with(const KeptList& list) {
    const Message advice =
        list.is_payment() ? payment_advice(list)
        : list.is_partly_refused
            ? correction_advice(list)
            : tr("the list from {} was interrupted. Finish it with tanji resume. To give it up, "
                 "delete {}",
                 list.source,
                 list.file().string());
    return make_error(
        Exit::refused,
        tr("nothing was sent, because an unfinished list has the same name or an equal command: {}",
           advice)
    );
}

}  // namespace

std::filesystem::path KeptList::file() const {
    const std::string name = commands.front().command.id.hex();
    return lists_folder() / (is_partly_refused ? name + refused_extension : name);
}

bool KeptList::has(const CommandId& id) const {
    return std::ranges::contains(commands, id, [](const Unanswered& each) {
        return each.command.id;
    });
}

std::optional<KeptList> list_continued_by(
    const LedgerInfo& facts, const std::string& source, const std::multiset<std::string>& essences
) {
    std::optional<KeptList> continued;
    for (const KeptList& list : readable_lists(facts)) {
        const bool overlaps = could_count_twice(list, essences);
        // The user may also have left only the corrected lines in the file.
        const bool is_rest = list.is_partly_refused && !overlaps;
        if (list.source == source && (is_rest || is_continued_by(list, essences))) {
            continued = list;
        } else if (list.source == source || overlaps) {
            throw overlap_with(list);
        }
    }
    return continued;
}

void keep_list(const KeptList& list, const std::optional<KeptList>& earlier) {
    if (needs_file(list)) {
        std::string text = list.source;
        for (const Unanswered& each : list.commands) {
            text += list_separator + to_text(each.envelope);
        }
        save_file(list.file(), text, true);
    }
    if (earlier && needs_file(*earlier) && (!needs_file(list) || earlier->file() != list.file())) {
        std::error_code ignored;  // if it stays, `resume` sends it again, which changes nothing
        std::filesystem::remove(earlier->file(), ignored);
    }
}

void end_list(const CliContext& tool, const KeptList& list, const std::set<CommandId>& done) {
    KeptList rest{.source = list.source, .commands = list.commands, .is_partly_refused = true};
    const auto refused = std::erase_if(rest.commands, [&](const Unanswered& each) {
        return !done.contains(each.command.id);
    });
    if (refused == 0) {
        rest.commands.clear();
    }
    keep_list(rest, list);
    if (!rest.commands.empty()) {
        tool.err << tool.text(correction_advice(rest)) << '\n';
    }
}

std::vector<KeptList> load_lists() {
    return list_files() | std::views::transform(read_kept_list) | std::ranges::to<std::vector>();
}

std::optional<KeptList> find_list(const LedgerInfo& facts, const std::string& source) {
    const auto lists = readable_lists(facts);
    const auto found = std::ranges::find(lists, source, &KeptList::source);
    return found != lists.end() ? std::optional(*found) : std::nullopt;
}

void finish_payment(
    const CliContext& tool,
    const KeptList& payment,
    const std::function<Delivered(const OutboxEntry&)>& send
) {
    // A part enters the outbox only after the outcomes of the earlier ones were proven.
    const std::vector<Unanswered> outbox = unanswered_commands();
    const auto waiting = std::ranges::find_last_if(payment.commands, [&](const Unanswered& part) {
        return std::ranges::any_of(outbox, [&](const Unanswered& each) {
            return each.envelope.payload == part.envelope.payload;
        });
    });
    for (const Unanswered& part :
         waiting.empty() ? std::span(payment.commands) : std::span(waiting)) {
        const auto answer = try_call([&] { return send(pack(part.envelope)); });
        if (!answer || answer->code == name_of(ErrorCode::outcome_unknown)) {
            tool.err << tool.text(payment_advice(payment)) << '\n';
            unwrap(answer);
            return;
        }
        if (!answer->applied() && &part == &payment.commands.front()) {
            break;
        }
    }
    keep_list({}, payment);
}

Message payment_advice(const KeptList& payment) {
    return tr(
        "a payment in several parts is not finished. To finish it, run {} again: what was done "
        "counts once. To give it up, delete {}",
        payment.source,
        payment.file().string()
    );
}

std::set<CommandId> applied_among(std::span<const Delivered> delivered) {
    return delivered | std::views::filter(&Delivered::applied) |
           std::views::transform(&Delivered::id) | std::ranges::to<std::set>();
}

Message correction_advice(const KeptList& list) {
    return tr(
        "the list from {} was partly refused. Correct those lines and submit it again: what was "
        "done counts once. To give it up, delete {}",
        list.source,
        list.file().string()
    );
}

}  // namespace tanji::tools
