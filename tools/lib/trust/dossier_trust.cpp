#include "tools/lib/trust/dossier_trust.h"

#include "ledger/base/json.h"
#include "ledger/governance/successor.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"

#include <algorithm>

namespace tanji::tools {
namespace {

constexpr std::size_t alliance_bytes_max = 64UZ * 1024 * 1024;

}  // namespace

std::string to_text(const AllianceLeaves& shown) {
    const Json leaves = json_array(shown.leaves, [](const AllianceLeaves::Shown& one) {
        return json_object({{"leaf_index", one.index}, {"leaf", one.text}, {"proof", one.proof}});
    });
    Json file = json_object({{"checkpoint", shown.checkpoint}, {"leaves", leaves}});
    if (!shown.handovers.empty()) {
        file.add("handovers", json_array(shown.handovers, [](const ledger::HandoverProof& one) {
                     return json_object({{"leaf", one.leaf}, {"proof", one.proof}});
                 }));
    }
    return file.text();
}

AllianceLeaves read_alliance_leaves(std::string_view json) {
    const auto value = parse_tolerant_json(json);
    const JsonValue* leaves = value ? value->find("leaves") : nullptr;
    if (leaves == nullptr || leaves->array() == nullptr) {
        not_proven("it does not have the leaves that changed an alliance");
    }
    AllianceLeaves shown{.checkpoint = text_of(*value, "checkpoint"), .leaves = {}};
    for (const JsonValue& leaf : *leaves->array()) {
        shown.leaves.push_back(
            {.index = number_of(leaf, "leaf_index"),
             .text = text_of(leaf, "leaf"),
             .proof = text_of(leaf, "proof")}
        );
    }
    for (const JsonValue& handover : list_of(*value, "handovers")) {
        shown.handovers.push_back(ledger::read_handover(handover));
    }
    return shown;
}

std::vector<Trust> trust_of_dossier(
    const std::filesystem::path& folder, const std::function<void(const Message&)>& warn_unpinned
) {
    try {
        auto trust = trust_genesis(
            read_file(folder / dossier::genesis, ledger::successor_bytes_max),
            "genesis from " + folder.string()
        );
        FollowOptions options;
        if (auto known = try_call([&] { return find_pinned(trust.pinned.ledger, ""); })) {
            trust.pinned = std::move(known->pinned);
        } else {
            trust.pinned = without_pin(trust).pinned;
            options.warn_unpinned = warn_unpinned;
        }
        const auto text = read_file(folder / dossier::alliance, alliance_bytes_max);
        const auto changes =
            follow_leaves(read_alliance_leaves(text), *trust.genesis, trust.pinned, options);
        return with_changes(std::move(trust), changes);
    } catch (Failure& error) {
        error.message = folder.string() + ": " + error.message;
        throw;
    }
}

std::vector<Trust> with_changes(Trust trust, const FollowResult& changes) {
    std::vector<Trust> all;
    for (const EndedLedger& one : changes.ended) {
        const auto earlier = ledger::ledgers_before(*trust.genesis);
        const auto found =
            std::ranges::find(earlier, one.membership_history.ledger, &ledger::Genesis::ledger);
        if (found == earlier.end()) {
            continue;
        }
        auto ended = trust_genesis((*found)->file, trust.source + ", the ledger before");
        ended.pinned = followed(std::move(ended.pinned), one.membership_history);
        all.push_back(std::move(ended));
    }
    trust.pinned = followed(std::move(trust.pinned), changes.membership_history);
    for (const ledger::KeyRow& key : changes.keys) {
        trust.keys.insert_or_assign(key_id(key.key), key);
    }
    all.insert(all.begin(), std::move(trust));
    return all;
}

}  // namespace tanji::tools
