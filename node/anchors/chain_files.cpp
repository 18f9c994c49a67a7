#include "node/anchors/chain_files.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/log/note.h"
#include "node/base/file.h"

#include <array>
#include <filesystem>
#include <set>
#include <sstream>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::size_t chain_key_bytes_max = 256;

constexpr std::array<std::string_view, 5> chain_stages = {
    "idle", "planned", "written", "sent", "mined"
};
constexpr std::size_t chain_memory_bytes_max = 1'048'576;
constexpr std::size_t transaction_text_max = 65'536;
constexpr std::size_t contradiction_max = 4'096;

// Earlier versions have no such member, so it is there only if it is needed.
constexpr std::string_view false_anchor_member = "false_anchor";

void write_false_anchor(JsonWriter& out, const FalseAnchor& found) {
    out.name(false_anchor_member)
        .open_object()
        .member("block", found.block)
        .member("size", found.anchor.size)
        .member("root", found.anchor.root.hex())
        .member("note", found.anchor.note.hex())
        .member("own_root", found.own_root.hex())
        .close_object();
}

FalseAnchor read_false_anchor(JsonReader& in) {
    FalseAnchor found;
    found.block = in.integer("block", 0, json_integer_max);
    found.anchor.size = in.integer("size", 1, json_integer_max);
    found.anchor.root = in.digest("root");
    found.anchor.note = in.digest("note");
    found.own_root = in.digest("own_root");
    return found;
}

// Members can sign one checkpoint in many forms, so their number is limited. Those of the smallest
// trees go first.
constexpr std::size_t notes_max = 256;

// The size has 16 digits, so that names sort like sizes.
std::string note_file(TreeSize size, const Hash& digest) {
    return fmt::format("{:016}-{}.note", size, digest.hex());
}

std::set<std::filesystem::path> notes_in(const std::string& folder) {
    std::set<std::filesystem::path> notes;
    std::error_code none;
    for (const auto& entry : std::filesystem::directory_iterator(folder, none)) {
        notes.insert(entry.path());
    }
    return notes;
}

constexpr std::size_t accounts_bytes_max = 65'536;

}  // namespace

// --- Its key -------------------------------------------------------------------------------------

Result<ledger::ChainKey> read_chain_key(const std::string& file) {
    TRY_ASSIGN(const auto text, read_file(file, chain_key_bytes_max));
    if (!text) {
        return refuse(
            ErrorCode::not_found, "there is no file {}. `tanjid chain key` makes this key", file
        );
    }
    auto key = ledger::ChainKey::from_text(*text);
    if (!key) {
        return refuse(ErrorCode::bad_request, "{}: {}", file, key.error().detail);
    }
    return key;
}

Result<std::optional<ChainIdentity>> read_chain_identity(const ChainSettings& settings) {
    if (settings.contract.empty() && settings.url.empty()) {
        return std::nullopt;
    }
    if (settings.contract.empty()) {
        return refuse(
            ErrorCode::bad_request,
            "`chain.url` is set, but `chain.contract` is not. `tanjid chain deploy` puts the "
            "ledger's contract on the chain and prints the setting"
        );
    }
    const auto contract = ledger::parse_chain_address(settings.contract);
    if (!contract) {
        return refuse(ErrorCode::bad_request, "`chain.contract`: {}", contract.error().detail);
    }
    if (settings.id == 0) {
        return refuse(ErrorCode::bad_request, "`chain.id` is required with `chain.contract`");
    }
    TRY_ASSIGN(auto key, read_chain_key(settings.key));
    return ChainIdentity{
        .place = {.chain = static_cast<std::uint64_t>(settings.id), .contract = *contract},
        .key = std::move(key),
    };
}

// --- Its journal ---------------------------------------------------------------------------------

std::string_view name_of(ChainStage stage) {
    return chain_stages.at(static_cast<std::size_t>(stage));
}

std::string chain_journal_file(const std::string& data_dir, const ledger::ContractLocation& place) {
    return fmt::format("{}/chain/{}-{}.json", data_dir, place.chain, to_text(place.contract));
}

std::string to_text(const ChainJournal& memory) {
    JsonWriter out;
    out.open_object()
        .member("chain", std::uint64_t{1})
        .member("stage", name_of(memory.stage))
        .member("planned", memory.planned)
        .member("transaction", to_hex(memory.transaction))
        .member("size", memory.size)
        .member("nonce", memory.nonce)
        .amount_member("most", memory.fee.max)
        .name("tip");
    if (memory.fee.tip) {
        out.amount(*memory.fee.tip);
    } else {
        out.null();
    }
    out.member("compared", std::uint64_t{memory.compared})
        .member("running", memory.running.hex())
        .member("contradicts", memory.contradicts);
    if (memory.false_anchor) {
        write_false_anchor(out, *memory.false_anchor);
    }
    return out.close_object().take();
}

Result<ChainJournal> read_chain_journal(ByteView json) {
    TRY_ASSIGN(const auto value, parse_json(json, ErrorCode::bad_request));
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(value, "", errors);
    ChainJournal memory;
    in.integer("chain", 1, 1);
    memory.stage = static_cast<ChainStage>(in.word("stage", chain_stages));
    memory.planned = in.document("planned", ledger::note_bytes_max);
    const auto transaction = from_hex(in.text("transaction", transaction_text_max));
    memory.size = in.integer("size", 0, json_integer_max);
    memory.nonce = in.integer("nonce", 0, json_integer_max);
    memory.fee.max = static_cast<std::uint64_t>(in.amount_or_zero("most"));
    if (!in.is_null("tip")) {
        memory.fee.tip = static_cast<std::uint64_t>(in.amount_or_zero("tip"));
    }
    memory.compared = static_cast<std::uint32_t>(in.integer("compared", 0, UINT32_MAX));
    memory.running = in.digest("running");
    memory.contradicts = in.document("contradicts", contradiction_max);
    if (value.find(false_anchor_member) != nullptr) {
        in.object(false_anchor_member, [&](JsonReader& inner) {
            memory.false_anchor = read_false_anchor(inner);
        });
    }
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    if (!transaction) {
        return refuse(ErrorCode::bad_request, "the transaction is not hexadecimal");
    }
    memory.transaction = *transaction;
    return memory;
}

std::optional<ChainJournal> load_chain_journal(const std::string& path) {
    const auto bytes = read_file(path, chain_memory_bytes_max);
    auto memory = bytes && *bytes ? read_chain_journal(**bytes) : refuse(ErrorCode::not_found, "");
    return memory ? std::optional(std::move(*memory)) : std::nullopt;
}

// --- What members asked to anchor ----------------------------------------------------------------

Status SignedCheckpoints::persist(const std::string& certificate) const {
    TRY_ASSIGN(const auto anchor, ledger::contract_anchor_of(certificate));
    TRY(make_directory(folder_));
    const std::string path = folder_ + "/" + note_file(anchor.size, anchor.note);
    if (exists(path)) {
        return {};
    }
    std::error_code none;  // a file that stays is no harm
    for (auto stored = notes_in(folder_); stored.size() >= notes_max;
         stored.erase(stored.begin())) {
        std::filesystem::remove(*stored.begin(), none);
    }
    return write_file(path, certificate, public_mode, Existing::replace);
}

std::optional<std::string> SignedCheckpoints::find(TreeSize size, const Hash& digest) const {
    auto bytes = read_file(folder_ + "/" + note_file(size, digest), ledger::note_bytes_max);
    return bytes && *bytes && sha256(**bytes) == digest ? std::move(*bytes) : std::nullopt;
}

void SignedCheckpoints::forget_below(TreeSize size) const {
    std::error_code none;
    for (const auto& path : notes_in(folder_)) {
        if (path.filename().string() < note_file(size, {})) {
            std::filesystem::remove(path, none);
        }
    }
}

std::string chain_accounts_file(const std::string& data_dir) {
    return data_dir + "/chain/accounts";
}

// A line for each node: its number and its address.
ChainAccounts::ChainAccounts(std::string file) : file_(std::move(file)) {
    const auto bytes = read_file(file_, accounts_bytes_max);
    std::istringstream lines(bytes && *bytes ? **bytes : "");
    std::uint64_t node = 0;
    for (std::string address; lines >> node >> address;) {
        if (const auto account = ledger::parse_chain_address(address)) {
            accounts_[node] = *account;
        }
    }
}

void ChainAccounts::learn(std::uint64_t node, const ledger::ChainAddress& account) {
    const auto known = accounts_.find(node);
    if (is_stored_ && known != accounts_.end() && known->second == account) {
        return;
    }
    accounts_[node] = account;
    std::string text;
    for (const auto& [number, address] : accounts_) {
        text += fmt::format("{} {}\n", number, to_text(address));
    }
    is_stored_ =
        make_directory(folder_of(file_)) && write_file(file_, text, public_mode, Existing::replace);
}

}  // namespace tanji::node
