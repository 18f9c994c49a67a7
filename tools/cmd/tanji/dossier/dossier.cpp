#include "tools/cmd/tanji/dossier/dossier.h"

#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/log/batch.h"
#include "ledger/log/command.h"
#include "ledger/verify/receipt/compact.h"
#include "ledger/verify/receipt/receipt.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/check/dossier_check.h"
#include "tools/cmd/tanji/check/findings.h"
#include "tools/cmd/tanji/check/receipt.h"
#include "tools/cmd/tanji/check/verify.h"
#include "tools/cmd/tanji/credits/credits.h"
#include "tools/cmd/tanji/dossier/dossier_page.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/audit/follow.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"

#include <algorithm>
#include <cstdint>
#include <span>

namespace tanji::assets {

extern const std::string_view saved_page;

}  // namespace tanji::assets

namespace tanji::tools {
namespace {

// What a dossier is about.
struct DossierSubject {
    std::string id;                       // of a command
    std::optional<std::uint32_t> record;  // of the batch with that id
    std::string name;                     // of the person behind a retirement, and its salt
    std::string salt;
    std::vector<LeafIndex> leaves;  // all that belong to it, ascending; at least one
    JsonValue batch;                // as the node states it, if the matter has one
    bool is_whole = true;           // false if only others may know what came later
};

// Reads the id of a command, `BATCH/RECORD`, or the code of a certificate.
DossierSubject read_wanted(const DossierOptions& options) {
    DossierSubject wanted;
    wanted.id = options.id;
    wanted.name = options.name;
    wanted.salt = options.salt;
    const std::string_view code = code_in_address(options.id);
    if (ledger::is_compact_certificate(code)) {
        const auto certificate = unwrap(Exit::usage, ledger::read_compact_certificate(code));
        wanted.id = certificate.leaf.id.hex();
        if (certificate.opening) {
            wanted.name = certificate.opening->name;
            wanted.salt = certificate.opening->salt.hex();
        }
        return wanted;
    }
    const std::size_t slash = std::min(options.id.find('/'), options.id.size());
    if (slash < options.id.size()) {
        const auto number = parse_amount(std::string_view(options.id).substr(slash + 1));
        wanted.id.resize(slash);
        if (number && *number <= UINT32_MAX) {
            wanted.record = static_cast<std::uint32_t>(*number);
        } else {
            wanted.id.clear();
        }
    }
    if (!CommandId::from_hex(wanted.id)) {
        fail(
            "{} is not an id: expected 32 hexadecimal digits, BATCH/RECORD, or the code of a "
            "certificate",
            options.id
        );
    }
    return wanted;
}

// The leaf indexes that an object of the API lists: as numbers, or as steps.
std::vector<LeafIndex> leaf_indexes_in(const JsonValue& object, std::string_view member) {
    std::vector<LeafIndex> places;
    for (const JsonValue& one : list_of(object, member)) {
        places.push_back(one.integer() != nullptr ? *one.integer() : number_of(one, "leaf_index"));
    }
    std::ranges::sort(places);
    return places;
}

// Only the buyer and the shop may know what became of a purchase.
std::vector<LeafIndex> steps_of_purchase(
    const CliContext& tool, Remote& remote, const std::string& id, const std::string& account
) {
    auto fields =
        try_call([&] { return grant_by_key(tool, remote, account, "account"); }).value_or(Fields{});
    if (fields.empty()) {
        fields = member_credential(tool, remote);
    }
    const auto redemption = remote.try_json("/v1/redemptions/" + id, fields);
    return redemption ? leaf_indexes_in(*redemption, "steps") : std::vector<LeafIndex>();
}

// Finds the entries that belong to the given ID: all those of a batch for one of its commands, all
// steps of a purchase for its redemption, and else the entry itself. Waits until it is certified.
DossierSubject find_subject(const CliContext& tool, Remote& remote, const DossierOptions& options) {
    auto subject = read_wanted(options);
    const auto receipt = remote.get_json(fmt::format(
        "/v1/commands/{}/receipt?until=certified&wait={}", subject.id, std::min(tool.timeout_s, 30U)
    ));
    if (!flag_of(receipt, "certified")) {
        fail(Exit::uncertified, "the quorum has not certified {} yet: try again later", subject.id);
    }
    const auto leaf = unwrap(Exit::unavailable, ledger::read_leaf(text_of(receipt, "leaf")));
    if (leaf.effects.batch) {
        subject.batch = remote.get_json(
            "/v1/activities/" + leaf.effects.batch->id.hex(), {{"Tanji-Purpose", "audit"}}
        );
        subject.leaves = leaf_indexes_in(subject.batch, "leaves");
    } else if (leaf.effects.redemption) {
        const std::string id = leaf.effects.redemption->id.hex();
        subject.leaves = steps_of_purchase(tool, remote, id, options.account);
        subject.is_whole = !subject.leaves.empty();
    }
    if (subject.leaves.empty()) {
        subject.leaves.push_back(number_of(receipt, "leaf_index"));
    }
    return subject;
}

// The ledger that a node serves. Fails if the user trusts another one under its name, and warns if
// none is pinned.
Trust find_ledger(const CliContext& tool, Remote& remote) {
    const auto file = remote.get_text("/v1/genesis");
    auto served = trust_genesis(file, "genesis from " + remote.url());
    const ledger::Pinned& pinned = served.pinned;
    auto known = try_call([&] { return find_trust(tool, pinned.ledger, pinned.origin); });
    if (!known && !tool.policy_file.empty()) {
        throw known.error();
    }
    if (!known) {
        served = without_pin(std::move(served));
        tool.log_info(fmt::format(
            "only {} says that {} is ledger {}: compare this id with a member, by another way",
            remote.url(),
            pinned.origin,
            pinned.ledger.hex()
        ));
    } else if (known->pinned.ledger != pinned.ledger) {
        not_proven(
            "{} has ledger {}, but {} is {}",
            remote.url(),
            pinned.ledger.hex(),
            known->source,
            known->pinned.ledger.hex()
        );
    } else if (known->genesis) {
        served.pinned = std::move(known->pinned);
    }
    return served;
}

namespace fs = std::filesystem;

// Whether the receipt shows a user's account, ride or balance.
bool has_private_part(const ledger::Receipt& receipt) {
    return std::ranges::any_of(receipt.parts, [](const ledger::ReceiptPart& part) {
        return part.text || part.kind == ledger::ReceiptPart::Kind::command;
    });
}

class DossierMaker {
public:
    DossierMaker(CliContext& tool, const DossierOptions& options)
        : tool_(tool),
          options_(options),
          remote_(tool) {
        dossier_.folder = options.folder;
    }

    void run() {
        for (const auto step :
             {&DossierMaker::find_entries,
              &DossierMaker::add_ledger,
              &DossierMaker::add_receipts,
              &DossierMaker::add_documents,
              &DossierMaker::add_records,
              &DossierMaker::add_given_files,
              &DossierMaker::add_stamps,
              &DossierMaker::add_page}) {
            (this->*step)();
        }
        print_result();
    }

private:
    void add(const std::string& name, std::string kind, std::string_view bytes) {
        const fs::path path = dossier_.folder / name;
        save_file(path, bytes);
        dossier_.files.push_back(
            {.name = name, .kind = std::move(kind), .digest = sha256(bytes).hex()}
        );
    }

    void find_entries() {
        subject_ = find_subject(tool_, remote_, options_);
        dossier_.id =
            subject_.record ? fmt::format("{}/{}", subject_.id, *subject_.record) : subject_.id;
        // The dossier of one record goes to its holder, who may not know the batch's exact totals.
        if (!subject_.record) {
            dossier_.batch = subject_.batch;
        }
        if (!subject_.is_whole) {
            dossier_.lacks.push_back(
                tr("what became of this purchase later. Make a new folder with the --key of the "
                   "buyer or of the shop.")
            );
        }
    }

    // Whose signatures count. All of it follows from the genesis file.
    void add_ledger() {
        auto trust = find_ledger(tool_, remote_);
        const auto changes = follow_memberships(
            getter_of(remote_), *trust.genesis, trust.pinned, follow_options(tool_, trust)
        );
        add(std::string(dossier::genesis), "genesis", trust.genesis->file);
        add(std::string(dossier::alliance), "alliance", to_text(changes.proof));
        if (changes.membership_history.memberships.size() > 1) {
            add(std::string(dossier::policies),
                "policies",
                policies_text(changes.membership_history));
        }
        dossier_.members = changes.members;
        dossier_.trust = std::move(with_changes(std::move(trust), changes).front());
    }

    void add_receipts() {
        const auto own =
            try_call([&] { return grant_by_key(tool_, remote_, options_.account, "history"); });
        if (subject_.record) {
            ReceiptOptions asked;
            asked.id = subject_.id;
            asked.record = subject_.record;
            asked.account = options_.account;
            add_receipt(receipt_of_record(tool_, remote_, asked));
            if (!dossier_.is_private) {
                dossier_.lacks.push_back(
                    tr("the record itself. The folder has only its SHA-256: make a new one with "
                       "the holder's --key. Nodes delete old records in time.")
                );
            }
        }
        for (const LeafIndex leaf : subject_.leaves) {
            // With the holder's key, a receipt also has what the entry says about the account.
            add_receipt(
                remote_.get_text(fmt::format("/v1/leaves/{}/receipt", leaf), own.value_or(Fields{}))
            );
        }
        if (dossier_.anchors.empty()) {
            dossier_.lacks.push_back(
                tr("a proof of the time by somebody outside the ledger. Make a new folder after "
                   "the next anchor. If there never is one, ask the operator of a node to set up "
                   "time stamps.")
            );
        }
    }

    // Adds the receipt with its anchors.
    void add_receipt(std::string text) {
        auto anchored =
            try_call([&] { return with_anchors(remote_, text, subject_.leaves.back()); });
        if (anchored || anchored.error().cause != Exit::uncertified) {
            text = unwrap(std::move(anchored));
        }
        const auto receipt = ledger::read_receipt(text);
        auto leaf = unwrap(
            Exit::unavailable,
            receipt ? ledger::read_leaf(receipt->leaf)
                    : Result<ledger::Leaf>(std::unexpected(receipt.error()))
        );
        save_anchors(*receipt);
        dossier_.is_private = dossier_.is_private || has_private_part(*receipt);
        const std::string name =
            fmt::format("{}/{}.json", dossier::proofs, dossier_.entries.size() + 1);
        if (leaf.type == "credit.retire" && leaf.applied) {
            text = with_certificate(text);
        }
        add(name, "receipt", text);
        dossier_.entries.push_back({.file = name, .leaf = std::move(leaf)});
    }

    void save_anchors(const ledger::Receipt& receipt) {
        for (const std::string& text : receipt.anchors) {
            auto anchor = ledger::read_anchor(text);
            if (anchor &&
                std::ranges::count(dossier_.anchors, *anchor, &DossierAnchor::anchor) == 0) {
                dossier_.anchors.push_back({.anchor = std::move(*anchor)});
            }
        }
    }

    // The certificate of the retirement, which also proves the name of a person, around the
    // receipt.
    std::string with_certificate(const std::string& receipt) {
        CertificateOptions asked;
        asked.id = subject_.id;
        asked.name = subject_.name;
        asked.salt = subject_.salt;
        asked.save = (dossier_.folder / "certificate").string();
        fetch_certificate(tool_, asked);
        const auto text = read_file(asked.save);
        fs::remove(asked.save);
        auto whole = parse_tolerant_json(text);
        auto inside = parse_tolerant_json(receipt);
        if (!whole || !inside || whole->find("receipt") == nullptr) {
            fail(Exit::unavailable, "{} sent no certificate", remote_.url());
        }
        for (JsonMember& member : std::get<JsonValue::Object>(whole->value)) {
            if (member.name == "receipt") {
                member.value = std::move(*inside);
            }
        }
        dossier_.is_private = dossier_.is_private || whole->find("opening") != nullptr;
        return to_canonical_text(*whole);
    }

    // The entry that submitted the batch. Null if the dossier is about something else.
    const ledger::Leaf* submission() const {
        const auto found = std::ranges::find_if(dossier_.entries, [](const DossierEntry& entry) {
            return entry.leaf.type == "activity.submit" && entry.leaf.applied;
        });
        return found != dossier_.entries.end() ? &found->leaf : nullptr;
    }

    // How the reductions of a batch are computed.
    void add_documents() {
        const ledger::Leaf* submitted = submission();
        const auto header =
            submitted != nullptr ? ledger::header_in(*submitted) : Result<ledger::BatchHeader>();
        if (submitted == nullptr || !header) {
            return;
        }
        for (const auto& [kind, route, ref] :
             {std::tuple("methodology", "/v1/methodologies/", header->methodology),
              std::tuple("factors", "/v1/factors/", header->factors)}) {
            const auto text = remote_.get_text(route + ref);
            if (!is_named(text)) {
                not_proven("{} sent another {} than {}", remote_.url(), kind, ref);
            }
            if (dossier_.methodology.empty()) {
                dossier_.methodology = text;
            }
            add(fmt::format("documents/{}.json", ref), kind, text);
        }
    }

    // All records of a whole batch. They are private, so they are added only on request.
    void add_records() {
        const ledger::Leaf* submitted = submission();
        if (submitted == nullptr || subject_.record) {
            return;
        }
        std::optional<std::string> lines;
        for (const std::string& file : options_.added) {
            auto found = records_in_file(read_file(file), *submitted);
            if (found) {
                lines = std::move(found);
                records_file_ = file;
            }
        }
        if (!lines && options_.with_records) {
            lines = records_from_node(remote_, *submitted);
        }
        if (!lines) {
            dossier_.lacks.push_back(
                tr("the records of this batch. The folder has only the SHA-256 of their tree. "
                   "Members that the batch concerns make a new folder with --with-records and a "
                   "token. Nodes delete old records in time.")
            );
            return;
        }
        dossier_.is_private = true;
        add(fmt::format("records/{}.ndjson", submitted->id.hex()), "records", *lines);
    }

    // Whether an entry has the SHA-256 of these bytes.
    bool is_named(std::string_view bytes) const {
        const std::string digest = sha256(bytes).hex();
        return std::ranges::any_of(dossier_.entries, [&](const DossierEntry& entry) {
            return to_text(entry.leaf).contains(digest);
        });
    }

    // The ledger has only the digests of reports.
    void add_given_files() {
        for (const std::string& file : options_.added) {
            if (file == records_file_) {
                continue;
            }
            const auto bytes = read_file(file);
            if (!is_named(bytes)) {
                fail(
                    "{} has the SHA-256 {}, which no entry of this dossier names: it would prove "
                    "nothing",
                    file,
                    sha256(bytes).hex()
                );
            }
            const std::string name = "files/" + fs::path(file).filename().string();
            if (fs::exists(dossier_.folder / name)) {
                fail("two files are called {}: rename one", name);
            }
            add(name, "added", bytes);
            // A confidential file, such as an annual statement, must not become readable by others.
            std::error_code unsupported;
            const fs::perms denied = ~fs::status(file, unsupported).permissions() &
                                     (fs::perms::group_all | fs::perms::others_all);
            fs::permissions(dossier_.folder / name, denied, fs::perm_options::remove, unsupported);
        }
        for (const DossierEntry& entry : dossier_.entries) {
            const auto command = ledger::read_command(entry.leaf.payload);
            const std::string digest = command ? text_of(command->body, "report") : "";
            if (entry.leaf.type != "activity.attest" || digest.empty()) {
                continue;
            }
            const auto report = std::ranges::find(dossier_.files, digest, &DossierFile::digest);
            if (report != dossier_.files.end()) {
                dossier_.report_file = report->name;
                continue;
            }
            dossier_.lacks.push_back(
                tr("the verifier's report. Ask the verifier for the file with the SHA-256 {}, and "
                   "make a new folder with --add FILE.",
                   digest)
            );
        }
    }

    // Time stamps as files for openssl, and what the user's own trust says about all anchors.
    void add_stamps() {
        const auto outsiders = find_anchor_trust("");
        bool has_stamp = false;
        for (auto& [anchor, is_proven] : dossier_.anchors) {
            const CheckedAnchor checked = check_anchor(tool_, anchor, outsiders);
            print_finding(tool_, checked.standing, checked.message);
            is_proven = checked.standing == AnchorStatus::proven;
            if (anchor.kind != ledger::AnchorKind::timestamp) {
                continue;
            }
            const auto stamps = stamp_files(anchor);
            for (const StampFiles& stamp : stamps) {
                add("stamps/" + stamp.data_name, "stamp", stamp.data);
                add("stamps/" + stamp.response_name, "stamp", stamp.response);
            }
            has_stamp = true;
        }
        if (has_stamp && !outsiders.timestamp_roots.empty()) {
            add("stamps/roots.pem", "roots", outsiders.timestamp_roots);
        }
    }

    void add_page() {
        add("tanji.html", "checker", assets::saved_page);
        add("README.html", "page", dossier_page(dossier_));
        std::string sums;
        for (const DossierFile& file : dossier_.files) {
            sums += fmt::format("{}  {}\n", file.digest, file.name);
        }
        add(std::string(dossier::sums), "sums", sums);
    }

    void print_result() const {
        const std::string& digest = dossier_.files.back().digest;
        if (tool_.json) {
            const Json missing =
                json_array(dossier_.lacks, [&](const Message& one) { return tool_.text(one); });
            const std::string folder = dossier_.folder.string();
            tool_.print(json_object({{"folder", folder}, {"sha256", digest}, {"missing", missing}})
            );
            return;
        }
        for (const Message& one : dossier_.lacks) {
            tool_.tick(false, tool_.text(tr("missing: {}", one)));
        }
        const std::string page = (dossier_.folder / "README.html").string();
        const std::size_t count = dossier_.files.size();
        tool_.tick(true, tool_.text(tr("{} files, all proven. Open {}", count, page)));
        tool_.log_info(
            tr("write the SHA-256 of SHA256SUMS into your letter, so that nobody can exchange a "
               "file: {}",
               digest)
        );
    }

    CliContext& tool_;
    const DossierOptions& options_;
    Remote remote_;
    DossierSubject subject_;
    std::string records_file_;  // the one of the added files that has the records
    Dossier dossier_;
};

bool are_signed(std::span<const ledger::Record> records, const ledger::Leaf& submission) {
    const auto header = ledger::header_in(submission);
    return header && ledger::records_root(records) == header->records_root;
}

std::string lines_of(std::span<const ledger::Record> records) {
    std::string lines;
    for (const ledger::Record& record : records) {
        lines += to_text(record) + "\n";
    }
    return lines;
}

}  // namespace

void make_dossier(CliContext& tool, const DossierOptions& options) {
    if (options.folder.empty()) {
        fail("say which folder to write: --to FOLDER");
    }
    std::error_code error;
    if (fs::exists(options.folder, error) &&
        (!fs::is_directory(options.folder, error) || !fs::is_empty(options.folder, error))) {
        fail("{} exists and is not empty: choose a new folder", options.folder);
    }
    auto done = try_call([&] { return DossierMaker(tool, options).run(); });
    if (!done) {
        fs::remove_all(options.folder, error);  // so that the same command can be tried again
    }
    unwrap(done);
}

std::optional<std::string> records_in_file(std::string_view bytes, const ledger::Leaf& submission) {
    const auto batch = ledger::read_container(bytes);
    return batch && are_signed(batch->records, submission) ? std::optional(lines_of(batch->records))
                                                           : std::nullopt;
}

std::string records_from_node(Remote& remote, const ledger::Leaf& submission) {
    const std::string batch = submission.id.hex();
    const auto bytes = remote.get_text(
        "/v1/activities/" + batch + "/records",
        {{"Accept", std::string(ledger::batch_media_type)}, {"Tanji-Purpose", "tanji dossier"}}
    );
    const auto records = ledger::read_attachment(bytes);
    if (!records || !are_signed(*records, submission)) {
        fail(
            Exit::unproven,
            "{} sent other records of batch {} than its provider signed",
            remote.url(),
            batch
        );
    }
    return lines_of(*records);
}

}  // namespace tanji::tools
