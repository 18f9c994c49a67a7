#include "tools/lib/audit/anchor_check.h"

#include "api/client/outside.h"
#include "ledger/anchor/chain_reference.h"
#include "ledger/anchor/evm_encoding.h"
#include "ledger/anchor/evm_proof.h"
#include "ledger/anchor/timestamp.h"
#include "ledger/base/crypto.h"
#include "ledger/base/time.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/note.h"
#include "tools/lib/audit/wording.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/remote.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <memory>
#include <ostream>
#include <ranges>
#include <span>
#include <utility>

namespace tanji::tools {

using ledger::Anchor;
using ledger::AnchorKind;

namespace {

constexpr std::array<std::string_view, 4> standing_names{"proven", "open", "untrusted", "invalid"};

struct AnchorAnswer {
    AnchorStatus standing = AnchorStatus::invalid;
    std::string_view wording = {};
    Facts facts = {};
    TimeMs time = 0;
    bool is_unanswered = false;
};

AnchorAnswer refuted(std::string_view wording, std::string why) {
    return {
        .standing = AnchorStatus::invalid,
        .wording = wording,
        .facts = {{.name = "why", .value = std::move(why)}},
    };
}

AnchorAnswer check_timestamp(const Anchor& anchor, const AnchorTrust& trust) {
    if (trust.timestamp_roots.empty()) {
        return {.standing = AnchorStatus::untrusted, .wording = "anchor_timestamp_unknown"};
    }
    const auto proven = ledger::prove_timestamp(anchor, trust.timestamp_roots);
    if (!proven) {
        return refuted("anchor_timestamp_invalid", proven.error().detail);
    }
    // A key that is stolen after that can make a stamp with an old time.
    if (proven->certificate_ends <= now_ms()) {
        return refuted(
            "anchor_timestamp_invalid",
            "the authority's certificate has ended by this machine's clock, and the stamp was not "
            "renewed"
        );
    }
    return {
        .standing = AnchorStatus::proven,
        .wording = "anchor_timestamp",
        .facts = {{.name = "who", .value = proven->authority}},
        .time = proven->time,
    };
}

AnchorAnswer check_witness(const Anchor& anchor, const AnchorTrust& trust) {
    if (std::ranges::find(trust.witnesses, anchor.source, &ledger::NoteKey::name) ==
        trust.witnesses.end()) {
        return {.standing = AnchorStatus::untrusted, .wording = "anchor_witness_unknown"};
    }
    const auto time = ledger::verify_witness(anchor, trust.witnesses);
    if (!time) {
        return refuted("anchor_witness_invalid", time.error().detail);
    }
    return {
        .standing = AnchorStatus::proven,
        .wording = "anchor_witness",
        .facts = {{.name = "who", .value = anchor.source}},
        .time = *time,
    };
}

// Refuses unless the node is one of that chain, and the block is final.
Status require_final(ledger::EvmClient& node, const TrustedChain& chain, std::uint64_t block) {
    TRY(node.check_chain(chain.id));
    TRY_ASSIGN(const auto last, node.final_block(chain.final_blocks));
    if (block > last.number) {
        return refuse(ErrorCode::behind, "the newest final block is {}", last.number);
    }
    return {};
}

// How the chain contradicts the reference; empty if it confirms it. Refuses if the node cannot say.
Result<std::string> contradiction_of(
    ledger::EvmClient node,
    const TrustedChain& chain,
    const Anchor& anchor,
    const ledger::ChainReference& claim
) {
    TRY(require_final(node, chain, claim.block));
    TRY_ASSIGN(const auto code, node.code_hash(claim.place.contract));
    if (!ledger::contract_kind_of(code)) {
        return fmt::format("{} is not a contract of Tanji", chain.contract);
    }
    TRY_ASSIGN(
        const auto shown, ledger::fetch_chain_reference(node, claim.place, claim.block, anchor.note)
    );
    if (!shown) {
        return fmt::format("the contract did not accept this checkpoint in block {}", claim.block);
    }
    const auto known = chain.headers.find(claim.block);
    if (*shown != anchor || (known != chain.headers.end() && known->second != claim.block_hash)) {
        return fmt::format("block {} has another hash or time", claim.block);
    }
    return std::string();
}

// Only the node that the user's file names for this chain and contract is asked.
AnchorAnswer check_reference(
    const CheckContext& tool, const Anchor& anchor, const AnchorTrust& trust
) {
    const auto claim = ledger::read_chain_reference(anchor);
    if (!claim) {
        return refuted("anchor_chain_invalid", claim.error().detail);
    }
    const std::string contract = to_text(claim->place.contract);
    AnchorAnswer found{
        .standing = AnchorStatus::untrusted,
        .wording = "anchor_chain_unknown",
        .facts =
            {
                {.name = "who", .value = fmt::format("{}/{}", claim->place.chain, contract)},
                {.name = "chain", .value = fmt::to_string(claim->place.chain)},
                {.name = "contract", .value = contract},
                {.name = "block", .value = fmt::to_string(claim->block)},
            },
    };
    for (const TrustedChain& chain : trust.chains) {
        if (chain.id != claim->place.chain || chain.contract != contract) {
            continue;
        }
        found.standing = AnchorStatus::open;
        found.wording = "anchor_chain_offline";
        if (chain.url.empty()) {
            continue;
        }
        const auto wrong = contradiction_of(chain_node_of(tool, chain), chain, anchor, *claim);
        if (!wrong) {
            found.wording = "anchor_chain_unconfirmed";
            found.facts.push_back({.name = "why", .value = wrong.error().detail});
            found.is_unanswered = wrong.error().code == ErrorCode::outcome_unknown;
            return found;
        }
        if (!wrong->empty()) {
            return refuted("anchor_chain_invalid", *wrong);
        }
        found.standing = AnchorStatus::proven;
        found.wording = "anchor_chain";
        found.time = anchor.time;
        return found;
    }
    return found;
}

AnchorAnswer check_chain(const CheckContext& tool, const Anchor& anchor, const AnchorTrust& trust) {
    if (ledger::is_chain_reference(anchor)) {
        return check_reference(tool, anchor, trust);
    }
    const auto proven = ledger::verify_chain_proof(anchor);
    if (!proven) {
        return refuted("anchor_chain_invalid", proven.error().detail);
    }
    AnchorAnswer found{
        .standing = AnchorStatus::untrusted,
        .wording = "anchor_chain_unknown",
        .facts =
            {
                {.name = "who", .value = fmt::format("{}/{}", proven->chain, proven->contract)},
                {.name = "chain", .value = fmt::to_string(proven->chain)},
                {.name = "contract", .value = proven->contract},
                {.name = "block", .value = fmt::to_string(proven->block)},
                {.name = "hash", .value = "0x" + proven->block_hash.hex()},
            },
    };
    const auto chain = std::ranges::find_if(trust.chains, [&](const TrustedChain& one) {
        return one.id == proven->chain && one.contract == proven->contract;
    });
    if (chain == trust.chains.end()) {
        return found;
    }
    const BlockFinality block = finality_of(tool, *chain, proven->block, proven->block_hash);
    const bool is_there = block.standing == AnchorStatus::proven;
    const bool is_replaced = block.standing == AnchorStatus::invalid;
    found.facts.push_back({.name = "why", .value = block.why});
    found.standing = block.standing;
    found.wording = is_there      ? "anchor_chain"
                    : is_replaced ? "anchor_chain_replaced"
                                  : "anchor_chain_open";
    found.time = is_replaced ? 0 : proven->time;
    return found;
}

AnchorStatus compared(const Hash& on_chain, const Hash& hash) {
    return on_chain == hash ? AnchorStatus::proven : AnchorStatus::invalid;
}

Result<AnchorStatus> query_chain(
    ledger::EvmClient node, const TrustedChain& chain, std::uint64_t block, const Hash& hash
) {
    TRY(require_final(node, chain, block));
    auto shown = node.block(ledger::to_chain_quantity(block));
    if (!shown) {
        return tanji::refusal(shown);
    }
    return compared(shown->hash, hash);
}

// The lines of the witness in a note, as it answers to a request for a cosignature.
std::string cosignatures_by(const ledger::NoteKey& witness, const std::string& text) {
    const auto note = ledger::parse_note(text);
    std::string lines;
    for (const ledger::NoteLine& line : note ? note->lines : std::vector<ledger::NoteLine>()) {
        lines += line.is_by(witness) ? to_text(line) : "";
    }
    return lines;
}

constexpr std::size_t receipt_file_bytes_max = 4UZ * 1024 * 1024;

// Takes the anchors or the signed checkpoint from a receipt, or from the receipts in a certificate.
// Returns false if the file is neither.
bool take_receipts(const JsonValue& file, const std::string& name, SavedFiles& saved) {
    // The certificate of a retirement has one.
    if (const JsonValue* one = file.find("receipt"); one != nullptr && one->object()) {
        return take_receipts(*one, name, saved);
    }
    const JsonValue* inner = file.find("receipts");
    if (inner != nullptr && inner->array() != nullptr) {
        return std::ranges::count_if(*inner->array(), [&](const JsonValue& receipt) {
                   return take_receipts(receipt, name, saved);
               }) > 0;
    }
    const JsonValue* proof = file.find("leaf") != nullptr ? file.find("proof") : nullptr;
    const auto signed_log = proof != nullptr && proof->string() != nullptr
                                ? ledger::parse_log_proof(*proof->string())
                                : refuse(ErrorCode::bad_request, "no receipt");
    const JsonValue* carried = file.find("anchors");
    if (carried == nullptr || carried->array() == nullptr || carried->array()->empty()) {
        if (signed_log) {
            saved.notes.push_back({.name = name, .note = signed_log->note});
        }
        return signed_log.has_value();
    }
    for (const JsonValue& each : *carried->array()) {
        auto anchor = ledger::read_anchor(to_canonical_text(each));
        if (!anchor) {
            fail("{} is not an anchor: {}", name, anchor.error().detail);
        }
        saved.anchors.push_back({.name = name, .anchor = std::move(*anchor)});
    }
    return true;
}

// The lines of a list of names. None if there is no such file: the log is of a release without
// anchors, or has none.
std::vector<std::string> read_names(
    AuditSource& source, const std::string& file, const std::filesystem::path& copy
) {
    auto text = try_call([&] { return source.get(file); });
    if (!text && text.error().cause == Cause::unavailable) {
        throw text.error();
    }
    std::vector<std::string> names;
    if (!text) {
        return names;
    }
    save_copy(copy, file, *text);
    for (const auto line : std::views::split(*text, '\n')) {
        if (!line.empty()) {
            names.emplace_back(line.begin(), line.end());
        }
    }
    return names;
}

struct AnchorFile {
    std::string path;  // below /log
    ledger::AnchorEntry entry;
};

// The files with the anchors of these days. Names that are no names of anchors are skipped.
std::vector<AnchorFile> list_files(
    AuditSource& source, std::span<const std::string> days, const std::filesystem::path& copy
) {
    std::vector<AnchorFile> files;
    for (const std::string& day : days) {
        const std::string folder = "anchors/" + day + "/";
        const auto names = parse_date(day) ? read_names(source, folder + "names", copy)
                                           : std::vector<std::string>();
        for (const std::string& name : names) {
            if (auto entry = ledger::read_file_name(name)) {
                files.push_back({.path = folder + name, .entry = std::move(*entry)});
            }
        }
    }
    return files;
}

std::vector<NamedAnchor> read_files(
    AuditSource& source,
    const std::string& name,
    std::span<const AnchorFile> files,
    const std::filesystem::path& copy
) {
    std::vector<NamedAnchor> anchors;
    for (const AnchorFile& file : files) {
        const auto text = fetch(source, file.path, copy);
        auto anchor = ledger::read_anchor(text);
        if (!anchor) {
            not_proven("{}: {}: {}", name, file.path, anchor.error().detail);
        }
        anchors.push_back(
            {.name = fmt::format("{} of {}", file.path, name), .anchor = std::move(*anchor)}
        );
    }
    return anchors;
}

std::vector<AnchorFile> newest_files(AuditSource& source) {
    const auto days = read_names(source, "anchors/days", {});
    // Shortly after midnight, the newest anchors are of yesterday.
    const std::size_t earlier = days.size() - std::min<std::size_t>(days.size(), 2);
    std::map<std::pair<ledger::AnchorKind, std::string>, AnchorFile> newest;
    for (const AnchorFile& file : list_files(source, std::span(days).subspan(earlier), {})) {
        AnchorFile& known = newest[{file.entry.kind, file.entry.source}];
        known = known.path.empty() || known.entry < file.entry ? file : known;
    }
    const auto chosen = std::views::values(newest);
    return {chosen.begin(), chosen.end()};
}

// Asks a chain's endpoint or a witness.
Result<api::ClientReply> ask_outsider(
    unsigned timeout_s, const std::string& server, const api::ClientRequest& request
) {
    return api::call_anchor({.url = server, .timeout_ms = 1'000 * (timeout_s + 5)}, request);
}

}  // namespace

std::string_view name_of(AnchorStatus standing) {
    return standing_names.at(static_cast<std::size_t>(standing));
}

CheckedAnchor check_anchor(const CheckContext& tool, Anchor anchor, const AnchorTrust& trust) {
    AnchorAnswer found = anchor.kind == AnchorKind::timestamp ? check_timestamp(anchor, trust)
                         : anchor.kind == AnchorKind::witness ? check_witness(anchor, trust)
                                                              : check_chain(tool, anchor, trust);
    if (found.time != 0) {
        found.facts.push_back({.name = "time", .value = local_time_text(found.time)});
    }
    const Fact* who = find_fact(found.facts, "who");
    return {
        .anchor = std::move(anchor),
        .standing = found.standing,
        .time = found.time,
        .who = who != nullptr ? who->value : "",
        .message = phrase(found.wording, found.facts, tool.language),
        .is_unanswered = found.is_unanswered,
    };
}

void write(JsonWriter& out, const CheckedAnchor& checked) {
    out.open_object().member("kind", name_of(checked.anchor.kind));
    out.member("standing", name_of(checked.standing));
    out.member("size", checkpoint_of(checked.anchor).size).name("time");
    checked.time != 0 ? out.integer(static_cast<std::uint64_t>(checked.time)) : out.null();
    out.member("sentence", checked.message).close_object();
}

ledger::EvmClient chain_node_of(const CheckContext& tool, const TrustedChain& chain) {
    const api::SplitUrl url = api::split_url(chain.url);
    const unsigned timeout_s = tool.client.timeout_s;
    const auto post = [url,
                       timeout_s](const std::string& body) -> Result<ledger::EvmClient::Reply> {
        const api::ClientRequest request{
            "POST", url.target, {{"Content-Type", "application/json"}}, body
        };
        auto reply = ask_outsider(timeout_s, url.server, request);
        if (!reply) {
            return refuse(ErrorCode::outcome_unknown, "{}", reply.error().detail);
        }
        return ledger::EvmClient::Reply{.status = reply->status, .body = std::move(reply->body)};
    };
    return {api::without_logins(url.server), post};
}

BlockFinality finality_of(
    const CheckContext& tool, const TrustedChain& chain, std::uint64_t block, const Hash& hash
) {
    if (const auto known = chain.headers.find(block); known != chain.headers.end()) {
        return {.standing = compared(known->second, hash)};
    }
    if (chain.url.empty()) {
        return {};
    }
    const auto asked = query_chain(chain_node_of(tool, chain), chain, block, hash);
    return asked ? BlockFinality{.standing = *asked} : BlockFinality{.why = asked.error().detail};
}

NamedAnchor newest_of_witness(
    const CheckContext& tool, const QueriedWitness& witness, const std::string& origin
) {
    api::SplitUrl url = api::split_url(witness.url);
    while (url.target.ends_with('/')) {
        url.target.pop_back();
    }
    const std::string target = fmt::format("{}/{}/checkpoint", url.target, sha256(origin).hex());
    const auto reply = ask_outsider(tool.client.timeout_s, url.server, {"GET", target, {}, {}});
    if (!reply || reply->status != 200) {
        const std::string server = api::without_logins(url.server);
        const std::string why =
            reply ? fmt::format("{} answered with HTTP status {}", server, reply->status)
                  : reply.error().detail;
        fail(Cause::unavailable, "the witness {}: {}", witness.key.name, why);
    }
    const std::string& note = reply->body;
    auto anchor = ledger::witness_anchor(note, cosignatures_by(witness.key, note), witness.key);
    if (!anchor) {
        fail(
            Cause::unavailable,
            "the witness {} shows no checkpoint that it has cosigned: {}",
            witness.key.name,
            anchor.error().detail
        );
    }
    return NamedAnchor{
        .name = fmt::format("the newest checkpoint of the witness {}", witness.key.name),
        .anchor = std::move(*anchor),
    };
}

std::vector<NamedAnchor> served_anchors(
    AuditSource& source, const std::string& name, const std::filesystem::path& copy
) {
    const auto days = read_names(source, "anchors/days", copy);
    return read_files(source, name, list_files(source, days, copy), copy);
}

std::vector<NamedAnchor> newest_anchors(AuditSource& source, const std::string& name) {
    // The node decides how many outsiders it lists.
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    std::vector<NamedAnchor> anchors;
    for (const AnchorFile& file : newest_files(source)) {
        if (std::chrono::steady_clock::now() > deadline) {
            fail(Cause::unavailable, "{} did not serve its newest anchors within a minute", name);
        }
        anchors.push_back(read_files(source, name, {&file, 1}, {}).front());
    }
    return anchors;
}

SavedFiles read_saved_files(const std::filesystem::path& folder) {
    if (!std::filesystem::is_directory(folder)) {
        fail("{} is not a folder", folder.string());
    }
    SavedFiles saved;
    for (const std::string& name : file_names(folder)) {
        if (!name.ends_with(".json")) {
            continue;
        }
        const std::string path = (folder / name).string();
        std::string file = read_file(path, receipt_file_bytes_max);
        const auto value = parse_tolerant_json(file);
        if (value && take_receipts(*value, path, saved)) {
            continue;
        }
        while (file.ends_with('\n')) {
            file.pop_back();
        }
        auto anchor = ledger::read_anchor(file);
        if (!anchor) {
            fail("{} is not an anchor: {}", path, anchor.error().detail);
        }
        saved.anchors.push_back({.name = path, .anchor = std::move(*anchor)});
    }
    return saved;
}

void save_anchor(const std::filesystem::path& folder, const ledger::Anchor& anchor) {
    const auto path = folder / file_name(ledger::entry_of(anchor));
    std::error_code error;
    if (std::filesystem::exists(path, error)) {
        return;
    }
    save_file(path, to_text(anchor));
}

}  // namespace tanji::tools
