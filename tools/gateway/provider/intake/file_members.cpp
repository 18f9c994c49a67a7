#include "tools/gateway/provider/intake/file_members.h"

#include "tools/gateway/provider/intake/inbox_listing.h"
#include "tools/lib/rides/mapped_rows.h"

namespace tanji::gateway {

std::vector<RideRulesPtr> fitting_scenes(std::vector<RideRulesPtr> all, const std::string& file) {
    std::erase_if(all, [&](const auto& rules) { return !tools::open_mapped(file, *rules->map); });
    return all;
}

std::optional<Message> scene_fault(Gateway& gateway, const std::string& scene) {
    const auto fault = tools::try_call([&] {
        return gateway.state<RideSetup>().rules(gateway, scene)->table_fault();
    });
    return fault ? *fault : fault.error().translatable();
}

std::vector<MemberScene> assign_members(
    const table::PackedFile& packed, const std::vector<RideRulesPtr>& scenes
) {
    static const std::vector<std::string> notes{
        "*readme*", "*说明*", "*.pdf", "*.doc", "*.docx", "*.ok", "*.md5", "*.sha256", "*_SUCCESS"
    };
    std::vector<MemberScene> members;
    for (const std::string& member : packed.members()) {
        const table::Input input = packed.open(member);
        const bool is_note = matches_any(notes, member);
        const auto takers =
            is_note || scenes.size() > 1 ? fitting_scenes(scenes, input.path()) : scenes;
        for (const RideRulesPtr& rules : takers) {
            members.push_back({member, rules});
        }
        if (takers.empty() && !is_note) {
            members.push_back({member, scenes.front()});
        }
    }
    if (members.empty()) {
        table::read_error("there are no rows in it");
    }
    return members;
}

std::vector<FileResult> deliver_members(
    Gateway& gateway,
    const table::PackedFile& packed,
    const std::vector<MemberScene>& members,
    const std::function<std::optional<IncomingFile>(const RideRules&)>& file_for
) {
    std::vector<FileResult> results;
    std::set<std::string> wanted;
    for (std::size_t i = 0; i < members.size(); ++i) {
        const auto& [member, rules] = members[i];
        std::optional<IncomingFile> file = file_for(*rules);
        if (!file) {
            continue;
        }
        const table::Input input = packed.open(member);
        file->path = input.path();
        file->name += member.empty() ? "" : '/' + member;
        file->is_shared =
            wanted.contains(member) || (i + 1 < members.size() && members[i + 1].member == member);
        FileResult& result = results.emplace_back(deliver_file(gateway, rules, *file));
        if (result.outcome == FileResult::Outcome::unfinished) {
            break;
        }
        if (!result.is_left_out) {
            wanted.insert(member);
        }
        if (!result.cause.empty() && !member.empty()) {
            result.cause = with_subject(redacted_file_name(member), result.cause);
        }
    }
    return results;
}

}  // namespace tanji::gateway
