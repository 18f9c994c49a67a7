#include "tools/cmd/tanji/mirror/sealing.h"

#include "tools/lib/base/external_command.h"
#include "tools/lib/base/files.h"
#include "tools/lib/trust/anchor_trust.h"

#include <algorithm>
#include <ranges>
#include <thread>

namespace tanji::tools {
namespace {

// The mirror's newest seal. Fails unless the signer made it, for a prefix of this log.
std::optional<Seal> last_seal(const LogToSeal& log, LogTree& plain) {
    const auto file = log.folder / newest_seal_file;
    if (std::error_code error; !std::filesystem::exists(file, error) && !error) {
        return std::nullopt;
    }
    auto seal = read_seal(read_file(file));
    if (!seal) {
        not_proven("{} is damaged: replace it by the newest file in sm3/seals", file.string());
    }
    if (!is_signed_by(*seal, log.keys)) {
        not_proven("the last seal is by another key: keep it listed, or use another folder");
    }
    const TreeSize size = seal->checkpoint.size;
    if (size > plain.size() || plain.beginning(size).root != seal->checkpoint.root) {
        not_proven("the log is shorter than the {} sealed leaves, or has another history", size);
    }
    return seal;
}

// The same bundle as the source shows it to the tool's token. It is never saved.
BundleFile read_original(
    const CliContext& tool, const MirrorOptions& options, const ledger::Tile& tile
) {
    AuditSource source = AuditSource::of(tool, options.source);
    source.read_originals(tool);
    const auto read = [&](const std::string& name) { return source.get(name); };
    BundleFile original =
        read_bundle_file(read, tile.n, tile.n * ledger::tile_entries + tile.width);
    if (original.tile.level == ledger::masked_entries_level) {
        fail(
            "a seal needs the withheld entries of {}: mirror a node, with a registrar's or "
            "verifier's --token-file",
            original.name()
        );
    }
    return original;
}

// Compares each leaf with its verified SHA-256 hash, because the mirror does not check old bundles.
void extend_sm3_tree(
    const CliContext& tool,
    const MirrorOptions& options,
    const LogToSeal& log,
    Sm3Tree& tree,
    TreeSize size
) {
    Progress progress(tool, "seal", "leaves", size);
    while (tree.size() < size) {
        BundleFile bundle = log.read(tree.size() / ledger::tile_entries);
        const auto is_masked = [](const auto& entry) { return entry.order_index != 0; };
        const auto first = tree.size() % ledger::tile_entries;
        if (std::ranges::any_of(bundle.read_entries() | std::views::drop(first), is_masked)) {
            bundle = read_original(tool, options, bundle.tile);
        }
        const auto entries = bundle.read_entries();
        const auto [level, n, width] = bundle.tile;
        const Bytes tile = read_file(log.folder / ledger::tile_path(0, n, width));
        for (auto i = first; i < width && tree.size() < size; ++i) {
            const ByteView expected = ByteView(tile).substr(i * Hash::length, Hash::length);
            if (entries[i].hash.view() != expected) {
                not_proven("{} is missing or damaged: repair the mirror with --all", bundle.name());
            }
            tree.append(sm3(ledger::leaf_prefix, entries[i].text), log.stage);
        }
        progress.at(tree.size());
    }
}

std::string kept_seal_file(TreeSize size, std::uint64_t time_s) {
    return fmt::format("sm3/seals/{:016}-{}", size, time_s);
}

// Waits for a second in which no kept seal of this size was made, so that none is replaced.
std::uint64_t await_unused_second(const LogToSeal& log, TreeSize size) {
    for (std::error_code error;; std::this_thread::sleep_for(std::chrono::milliseconds(100))) {
        const auto time_s = static_cast<std::uint64_t>(now_ms() / ms_per_s);
        if (!std::filesystem::exists(log.folder / kept_seal_file(size, time_s), error)) {
            return time_s;
        }
    }
}

}  // namespace

std::vector<SealSigner> find_seal_keys(const MirrorOptions& options) {
    if (options.seal.empty() != options.sign.empty()) {
        fail("--seal and --sign need each other");
    }
    if (options.seal.empty()) {
        return {};
    }
    auto keys = find_anchor_trust(options.anchors).seal_signers;
    std::erase_if(keys, [&](const SealSigner& key) { return key.name != options.seal; });
    if (keys.empty()) {
        fail("anchors.toml has no [[seal]] named {}: add it with its key_file", options.seal);
    }
    return keys;
}

void stage_seal(const CliContext& tool, const MirrorOptions& options, const LogToSeal& log) {
    auto plain = LogTree::open(AuditSource::of_folder(log.folder), log.folder.string());
    const auto last = last_seal(log, plain);
    const TreeSize before = last ? last->checkpoint.size : 0;
    const auto read = [&](const std::string& name) { return read_file(log.folder / name); };
    auto tree = Sm3Tree::restore(options.all ? 0 : before, read);
    extend_sm3_tree(tool, options, log, tree, before);
    if (last && tree.root() != last->sm3_root) {
        not_proven("the SM3 tiles do not match the seal: seal the mirror again with --all");
    }
    extend_sm3_tree(tool, options, log, tree, plain.size());
    tree.write_partial_tiles(log.stage);
    if (before == plain.size() && !options.all) {
        return;
    }
    check_certified(tool, options.folder, plain.note(), log.read);
    const std::uint64_t time_s = await_unused_second(log, plain.size());
    Seal seal{plain.checkpoint(), log.ledger, options.seal, tree.root(), time_s};
    const std::chrono::seconds timeout(tool.timeout_s);
    seal.signature = run_external({.line = options.sign, .timeout = timeout}, signed_text(seal));
    if (!is_signed_by(seal, log.keys)) {
        not_proven("--sign must print binary DER, by the listed key and the ID {}", sm2_default_id);
    }
    log.stage(kept_seal_file(plain.size(), time_s), to_note(seal));
    log.stage(std::string(newest_seal_file), to_note(seal));
}

}  // namespace tanji::tools
