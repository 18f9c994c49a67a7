#include "tools/cmd/tanji/check/dossier_check.h"

#include "ledger/base/crypto.h"
#include "ledger/governance/successor.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <set>

namespace tanji::tools {
namespace {

namespace fs = std::filesystem;

// The names of all files, with `/` between folders.
std::set<std::string> files_below(const fs::path& folder) {
    std::set<std::string> names;
    std::error_code error;
    for (const auto& entry : fs::recursive_directory_iterator(folder, error)) {
        if (entry.is_regular_file(error)) {
            names.insert(entry.path().lexically_relative(folder).generic_string());
        }
    }
    return names;
}

// Compares the files with SHA256SUMS, as `sha256sum -c` does. Also names files that are not listed.
void check_sums(const CliContext& tool, const fs::path& folder) {
    auto sums = read_file(folder / dossier::sums);
    std::set<std::string> unlisted = files_below(folder);
    unlisted.erase(std::string(dossier::sums));
    std::size_t good = 0;
    Caught<void> whole;
    for (std::string_view rest = sums; !rest.empty();) {
        const std::string_view line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
        const std::size_t blanks = std::min(line.find("  "), line.size());
        const std::string name(line.substr(std::min(blanks + 2, line.size())));
        const bool is_there = unlisted.erase(name) == 1;
        const auto bytes = is_there ? try_read_file(folder / name) : std::string();
        if (is_there && bytes && sha256(*bytes).hex() == line.substr(0, blanks)) {
            ++good;
            continue;
        }
        whole = std::unexpected(make_error(
            Exit::unproven,
            "{}: {} {}",
            folder.string(),
            name,
            is_there ? "was changed after the dossier was made" : "is missing"
        ));
        tool.tick(false, whole.error().message);
    }
    if (whole) {
        tool.tick(true, fmt::format("{}: {} files are as listed", folder.string(), good));
    }
    for (const std::string& name : unlisted) {
        tool.tick(false, fmt::format("{} is not listed: it was added later", name));
    }
    unwrap(whole);
}

// Says how the reader can know that this is the right ledger.
void print_ledger(const CliContext& tool, const fs::path& folder) {
    const auto warn = [&](const Message& doubt) { tool.log_info(tr("warning: {}", doubt)); };
    const auto ledgers = try_call([&] { return trust_of_dossier(folder, warn); });
    if (!ledgers) {
        return;
    }
    const ledger::Pinned& pinned = ledgers->front().pinned;
    const auto known = try_call([&] { return find_pinned(pinned.ledger, ""); });
    tool.log_info(
        known ? fmt::format("ledger {} is the one that you have pinned", pinned.ledger.hex())
              : fmt::format(
                    "only the folder says that {} is ledger {}: compare this id with a member, by "
                    "another way",
                    pinned.origin,
                    pinned.ledger.hex()
                )
    );
}

}  // namespace

void verify_dossier(CliContext& tool, const VerifyOptions& options, const std::string& folder) {
    auto whole = try_call([&] { return check_sums(tool, folder); });
    if (!whole && whole.error().cause == Exit::usage) {
        throw whole.error();
    }
    CliContext inside = tool;
    if (tool.policy_file.empty()) {
        inside.policy_file = folder;
    }
    VerifyOptions each = options;
    each.files.clear();
    for (const std::string& name : file_names(fs::path(folder) / dossier::proofs)) {
        const std::string path = fmt::format("{}/{}", dossier::proofs, name);
        if (path != dossier::genesis && path != dossier::policies) {
            each.files.push_back((fs::path(folder) / path).string());
        }
    }
    if (each.files.empty()) {
        not_proven("{}: there is no receipt in it", folder);
    }
    auto proven = try_call([&] { return verify_files(inside, each); });
    if (proven && tool.policy_file.empty()) {
        print_ledger(tool, folder);
    }
    unwrap(whole);
    unwrap(proven);
}

}  // namespace tanji::tools
