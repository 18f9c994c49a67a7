// The path that inbox and uploads share: it unpacks a file, skips an archive's notes, and delivers
// each table to the scenes whose maps fit. It throws a table::ReadError if the file is at fault,
// and a table::system_failure() if the machine is.

#pragma once

#include "tools/gateway/provider/intake/file_delivery.h"
#include "tools/lib/table/packed_file.h"

namespace tanji::gateway {

std::vector<RideRulesPtr> fitting_scenes(std::vector<RideRulesPtr> all, const std::string& file);
// Why the scene can take no file now: its map or table of distances does not load.
std::optional<Message> scene_fault(Gateway& gateway, const std::string& scene);

struct MemberScene {
    std::string member;
    RideRulesPtr rules;
};

// Unpacks every member, so a lack of room shows before any is delivered. A table that fits no scene
// goes to the first, whose reader names the cause.
std::vector<MemberScene> assign_members(
    const table::PackedFile& packed, const std::vector<RideRulesPtr>& scenes
);

// Stops after an unfinished result. `file_for` describes the whole file to a scene, or skips it.
std::vector<FileResult> deliver_members(
    Gateway& gateway,
    const table::PackedFile& packed,
    const std::vector<MemberScene>& members,
    const std::function<std::optional<IncomingFile>(const RideRules&)>& file_for
);

}  // namespace tanji::gateway
