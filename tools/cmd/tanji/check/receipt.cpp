#include "tools/cmd/tanji/check/receipt.h"

#include "ledger/anchor/chain_reference.h"
#include "ledger/anchor/timestamp.h"
#include "ledger/base/amount.h"
#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/log/batch.h"
#include "ledger/log/leaf.h"
#include "ledger/log/merkle.h"
#include "ledger/verify/receipt/receipt.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/audit/seal_check.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"
#include "tools/lib/text/ascii_json.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <thread>
#include <utility>
#include <vector>

namespace tanji::tools {
namespace {

// tanji receipt

using ledger::Receipt;
using ledger::ReceiptPart;

// The text of the batch's methodology from the node. Empty if its digest is wrong or it cannot be
// read.
std::string methodology_text(Remote& remote, const Receipt& submitted) {
    const auto leaf = ledger::read_leaf(submitted.leaf);
    const auto header = leaf ? ledger::header_in(*leaf)
                             : Result<ledger::BatchHeader>(std::unexpected(leaf.error()));
    if (!header) {
        return {};
    }
    auto document = remote.try_text("/v1/methodologies/" + header->methodology);
    const bool is_named = document && sha256(*document) == header->methodology_digest;
    return is_named ? *document : std::string();
}

// The receipt of the batch, with its attestation, revocations and methodology as extra fields.
// Older versions of `tanji` ignore these.
std::string with_companions(
    const ledger::Certificate& certificate,
    const JsonValue* revocations,
    const std::string& methodology
) {
    std::string text = to_text(certificate.receipts.front());
    text.pop_back();  // the last brace
    if (certificate.receipts.size() > 1) {
        text += ",\"attestation\":" + to_text(certificate.receipts[1]);
    }
    if (revocations != nullptr) {
        text += ",\"revocations\":" + to_canonical_text(*revocations);
    }
    if (!methodology.empty()) {
        text += ",\"documents\":" + Json(std::vector{methodology}).text();
    }
    return text + "}";
}

// The receipt with the record itself, which only the holder and some members may read.
std::string fetch_ride(Remote& remote, const std::string& record, Fields fields) {
    fields.emplace_back("Tanji-Purpose", "tanji receipt");
    auto text = remote.get_text("/v1/records/" + record + "/result-proof", fields);
    auto certificate = ledger::read_certificate(text);
    if (!certificate || certificate->receipts.empty()) {
        fail(Exit::unavailable, "the node sent no certificate");
    }
    Receipt& submitted = certificate->receipts.front();
    for (ReceiptPart& part : submitted.parts) {
        if (part.text) {
            part.hash = ledger::leaf_hash(*part.text);
        }
    }
    const auto value = parse_tolerant_json(text);
    const JsonValue* revocations = value ? value->find("revocations") : nullptr;
    std::string whole =
        with_companions(*certificate, revocations, methodology_text(remote, submitted));
    return whole.size() <= ledger::receipt_bytes_max
               ? whole
               : with_companions(*certificate, revocations, "");
}

// With the holder's --key, the receipt also proves the lines of the account.
std::string fetch_command(
    CliContext& tool, Remote& remote, const ReceiptOptions& options, const std::string& target
) {
    const auto fields =
        try_call([&] { return grant_by_key(tool, remote, options.account, "history"); });
    return remote.get_text(target, fields ? *fields : Fields{});
}

// The routes of records cannot wait, and a record's receipt proves several leaves.
void await_certificate_of_all(const CliContext& tool, Remote& remote) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(tool.timeout_s);
    JsonValue head = remote.get_json("/v1/ledger");
    const std::uint64_t size = number_of(head, "size");
    while (number_of(head, "certified_size") < size && std::chrono::steady_clock::now() < deadline
    ) {
        std::this_thread::sleep_for(std::chrono::milliseconds(200));
        head = remote.get_json("/v1/ledger");
    }
}

bool says_certified(const JsonValue& receipt) {
    const JsonValue* attestation = receipt.find("attestation");
    return flag_of(receipt, "certified") &&
           (attestation == nullptr || flag_of(*attestation, "certified"));
}

void save_or_print(const CliContext& tool, const std::string& text, const std::string& file) {
    if (file.empty()) {
        tool.print(text);
        return;
    }
    if (!file.ends_with(".tlog-proof")) {
        return write_file(file, text);
    }
    auto receipt = unwrap(Exit::unavailable, ledger::read_receipt(text));
    const auto value = parse_tolerant_json(text);
    if (value && value->find("revocations") != nullptr) {
        tool.log_info("this record was revoked, but a .tlog-proof cannot say so: save it as .json");
    }
    write_file(file, ledger::to_saved_text(receipt));
}

}  // namespace

std::string receipt_of_record(CliContext& tool, Remote& remote, const ReceiptOptions& options) {
    const std::string record = fmt::format("{}/{}", options.id, *options.record);
    auto fields = grant_by_key(tool, remote, options.account, "records");
    std::string why = "--token-file or the holder's --key adds the record";
    if (!tool.token_file.empty() || !fields.empty()) {
        auto ride = try_call([&] { return fetch_ride(remote, record, std::move(fields)); });
        if (ride) {
            return std::move(*ride);
        }
        why = ride.error().message;
    }
    auto plain = remote.get_text("/v1/records/" + record + "/proof");
    tool.log_info(fmt::format("the receipt contains only a hash of the record: {}", why));
    return plain;
}

void fetch_receipt(CliContext& tool, const ReceiptOptions& options) {
    // Behind the history horizon, a sale is found only by the index of its leaf.
    const bool is_leaf = !options.record && !options.upgrade && parse_amount(options.id);
    if (!is_leaf && !CommandId::from_hex(options.id)) {
        fail("{} is not the id of a command: expected 32 hexadecimal digits", options.id);
    }
    if (options.sealed && options.save.ends_with(".tlog-proof")) {
        fail("a .tlog-proof cannot hold seals: save the receipt as .json");
    }
    const auto trust = options.sealed ? find_anchor_trust(options.anchors) : AnchorTrust();
    Remote remote(tool);
    std::string target =
        fmt::format("/v1/{}/{}/receipt", is_leaf ? "leaves" : "commands", options.id);
    if (options.upgrade && options.record) {
        await_certificate_of_all(tool, remote);
    } else if (options.upgrade) {
        target += fmt::format("?until=certified&wait={}", std::min(tool.timeout_s, 30U));
    }
    const auto text = options.record ? receipt_of_record(tool, remote, options)
                                     : fetch_command(tool, remote, options, target);
    // Without anchors or seals, the receipt is still worth keeping.
    auto anchored = options.anchored ? try_call([&] { return with_anchors(remote, text); }) : text;
    const std::string whole = anchored.value_or(text);
    auto sealed = try_call([&] { return options.sealed ? with_seals(tool, trust, whole) : whole; });
    save_or_print(tool, to_ascii_json(sealed.value_or(whole)), options.save);
    unwrap(std::move(anchored));
    unwrap(std::move(sealed));
    const auto receipt = parse_tolerant_json(text);
    if (options.upgrade && receipt && !says_certified(*receipt)) {
        fail(Exit::uncertified, "the quorum has not certified {} yet: try again later", options.id);
    }
}

namespace {

// tanji anchor save

struct SaveStampOptions {
    std::string anchor;  // id, or a file
    std::string folder;
};

ledger::Anchor find_anchor(const CliContext& tool, const std::string& id_or_file) {
    const bool is_file = std::filesystem::exists(id_or_file);
    const auto text = is_file ? read_file(id_or_file, ledger::anchor_bytes_max)
                              : Remote(tool).get_text("/v1/anchors/" + query_value(id_or_file));
    auto anchor = unwrap(Exit::usage, ledger::read_anchor(text));
    if (anchor.kind != ledger::AnchorKind::timestamp) {
        fail(
            "{} is an anchor of the kind {}; openssl verifies time stamps only",
            id_or_file,
            name_of(anchor.kind)
        );
    }
    return anchor;
}

void print_files(
    const CliContext& tool, const std::vector<StampFiles>& saved, const std::string& folder
) {
    const Json stamps = json_array(saved, [&](const StampFiles& stamp) {
        return json_object(
            {{"data", folder + stamp.data_name},
             {"response", folder + stamp.response_name},
             {"time", stamp.time}}
        );
    });
    tool.print(json_object({{"stamps", stamps}}));
}

}  // namespace

std::vector<StampFiles> stamp_files(const ledger::Anchor& anchor) {
    const auto proof = unwrap(Exit::usage, ledger::read_timestamp_proof(anchor.proof));
    const std::string id = id_of(anchor);
    std::vector<StampFiles> stamps;
    stamps.push_back(
        {.data_name = id + ".note",
         .data = anchor.note,
         .response_name = id + ".tsr",
         .response = proof.response}
    );
    for (const ledger::TimestampRenewal& renewal : proof.renewals) {
        const std::string name = fmt::format("{}.renewal-{}", id, stamps.size());
        stamps.push_back(
            {.data_name = name + ".txt",
             .data = renewal.list,
             .response_name = name + ".tsr",
             .response = renewal.response}
        );
    }
    for (StampFiles& stamp : stamps) {
        const auto time = unwrap(Exit::usage, ledger::claimed_time(stamp.response));
        stamp.time = time;
    }
    return stamps;
}

// `-attime` is needed when the certificate has ended.
std::vector<std::string> openssl_commands(
    const std::vector<StampFiles>& stamps, const std::string& folder, const std::string& roots
) {
    std::vector<std::string> commands;
    for (std::size_t i = 0; i < stamps.size(); ++i) {
        const std::string data = folder + stamps[i].data_name;
        commands.push_back(fmt::format(
            "openssl ts -verify -data {} -in {} -CAfile {} -attime {}",
            data,
            folder + stamps[i].response_name,
            roots,
            stamps[i].time / tanji::ms_per_s
        ));
        if (i > 0) {
            commands.push_back(fmt::format(
                "grep \"$(sha256sum < {} | cut -c 1-64)\" {}",
                folder + stamps[i - 1].response_name,
                data
            ));
        }
    }
    return commands;
}

namespace {

// Writes a time stamp as files that `openssl ts -verify` reads.
void save_stamp(CliContext& tool, const SaveStampOptions& options) {
    const auto anchor = find_anchor(tool, options.anchor);
    const auto stamps = stamp_files(anchor);
    make_folder(options.folder);
    const std::string folder = (std::filesystem::path(options.folder) / "").string();
    for (const StampFiles& stamp : stamps) {
        for (const auto& [name, bytes] :
             {std::pair(stamp.data_name, stamp.data), std::pair(stamp.response_name, stamp.response)
             }) {
            write_file(folder + name, bytes);
        }
    }
    if (tool.json) {
        print_files(tool, stamps, folder);
        return;
    }
    for (const std::string& command : openssl_commands(stamps, folder, "roots.pem")) {
        tool.print(command);
    }
}

}  // namespace

void register_anchors(Group& top) {
    Group anchor = top.group("anchor", "export a timestamp for verification with OpenSSL");
    anchor.examples("tanji anchor save 6f1c0a52d9b34e7788a1c2d3e4f50617 --to stamps");
    Subcommand command = anchor.add("save", "write a time stamp as files that openssl verifies");
    command.examples(
        "tanji anchor save 6f1c0a52d9b34e7788a1c2d3e4f50617 --to stamps",
        "tanji anchor save anchor.json --to stamps"
    );
    auto& options = command.run_with(save_stamp);
    command.option("ANCHOR", &options.anchor, "id of an anchor, or a file").required();
    command.option("--to", &options.folder, "folder for the files").required();
}

namespace {

constexpr std::size_t anchors_tried = 100;

// Whether the listed anchor can only be checked online. False if the node does not send it.
bool needs_network(Remote& remote, const JsonValue& listed) {
    if (text_of(listed, "kind") != "chain") {
        return false;
    }
    const auto text = remote.try_text("/v1/anchors/" + query_value(text_of(listed, "id")));
    const auto anchor = ledger::read_anchor(text ? *text : "");
    return anchor && ledger::is_chain_reference(*anchor);
}

// The size of the tree that most outsiders have anchored, and of several the smallest, because it
// is the oldest. References to a chain only break ties, so that they displace no offline proof.
TreeSize anchored_size(Remote& remote, LeafIndex newest_leaf) {
    auto page = remote.get_json(
        fmt::format("/v1/anchors?covering={}&limit={}", newest_leaf + 1, anchors_tried)
    );
    using Outsider = std::pair<std::string, std::string>;
    std::map<TreeSize, std::set<Outsider>> outsiders;
    std::map<Outsider, bool> is_online;  // judged by its first anchor
    for (const JsonValue& anchor : list_of(page, "data")) {
        const Outsider who(text_of(anchor, "kind"), text_of(anchor, "source"));
        outsiders[number_of(anchor, "size")].insert(who);
        if (!is_online.contains(who)) {
            is_online[who] = needs_network(remote, anchor);
        }
    }
    if (outsiders.empty()) {
        fail(Exit::uncertified, "no anchor covers leaf {} yet: try again later", newest_leaf);
    }
    const auto max = std::ranges::max_element(outsiders, {}, [&](const auto& each) {
        const auto is_offline = [&](const Outsider& who) { return !is_online.at(who); };
        return std::pair(std::ranges::count_if(each.second, is_offline), each.second.size());
    });
    return max->first;
}

// Adds the member, or replaces its value.
void set(JsonValue& receipt, std::string_view name, const JsonValue* value) {
    auto& members = std::get<JsonValue::Object>(receipt.value);
    const auto found = std::ranges::find(members, name, &JsonMember::name);
    if (value == nullptr) {
        return;
    }
    if (found != members.end()) {
        found->value = *value;
    } else {
        members.push_back({std::string(name), *value});
    }
}

}  // namespace

std::string with_anchors(Remote& remote, const std::string& receipt, LeafIndex covering) {
    auto whole = parse_tolerant_json(receipt);
    if (!whole || whole->object() == nullptr) {
        fail(Exit::unavailable, "{} sent no receipt", remote.url());
    }
    std::vector<JsonValue*> receipts{&*whole};
    for (JsonMember& member : std::get<JsonValue::Object>(whole->value)) {
        if (member.name == "attestation" && member.value.object() != nullptr) {
            receipts.push_back(&member.value);
        }
    }
    LeafIndex newest = covering;
    for (const JsonValue* each : receipts) {
        newest = std::max(newest, number_of(*each, "leaf_index"));
    }
    auto size = anchored_size(remote, newest);
    for (JsonValue* each : receipts) {
        auto proven = remote.get_json(
            fmt::format("/v1/leaves/{}/receipt?size={}", number_of(*each, "leaf_index"), size)
        );
        set(*each, "proof", proven.find("proof"));
        set(*each, "certified", proven.find("certified"));
        if (each == receipts.front()) {
            set(*each, "anchors", proven.find("anchors"));
        }
    }
    return to_canonical_text(*whole);
}

}  // namespace tanji::tools
