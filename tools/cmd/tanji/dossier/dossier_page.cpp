#include "tools/cmd/tanji/dossier/dossier_page.h"

#include "ledger/anchor/chain_reference.h"
#include "ledger/anchor/evm_proof.h"
#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/log/batch.h"
#include "ledger/log/command.h"
#include "ledger/verify/audit/replay_leaf.h"
#include "node/version/version.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/check/form.h"
#include "tools/cmd/tanji/dossier/dossier.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/audit/proven.h"
#include "tools/lib/audit/wording.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/remote.h"

#include <algorithm>
#include <array>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::assets {

extern const std::string_view dossier_page_zh;
extern const std::string_view dossier_page_en;

}  // namespace tanji::assets

namespace tanji::tools {
namespace {

constexpr std::size_t length_of_second = 19;  // 2026-12-04 08:00:00, without the zone
constexpr std::size_t digits_together = 8;
constexpr std::array<std::string_view, 4> facts_with_members{
    "member", "provider", "signer", "verifier"
};

std::string time_text(TimeMs time) {
    return local_time_text(time).substr(0, length_of_second);
}

std::string zone_text(std::string_view language) {
    constexpr int zone_of_beijing = 480;
    if (ledger_zone() == zone_of_beijing) {
        return tr("Beijing time").in(language);
    }
    return "UTC" + local_time_text(0).substr(length_of_second + 1);
}

// What `tanji verify --json` says of a file that lies in the folder, with the folder alone.
JsonValue proven_in_folder(
    const Dossier& dossier, const std::string& file, std::string_view language
) {
    std::ostringstream out;
    std::ostringstream err;
    CliContext inside{out, err};
    inside.policy_file = dossier.folder.string();
    inside.language = language;
    inside.json = true;
    inside.quiet = true;
    VerifyOptions options;
    options.files = {(dossier.folder / file).string()};
    options.anchors = "/dev/null";  // readers trust their own anchor sources
    verify_files(inside, options);
    std::string said = out.str();
    said.pop_back();
    auto last = parse_tolerant_json(std::string_view(said).substr(said.rfind('\n') + 1));
    if (!last) {
        fail(Exit::unproven, last.error());
    }
    return std::move(*last);
}

class PageFacts {
public:
    PageFacts(const Dossier& dossier, std::string_view form, std::string_view language)
        : dossier_(dossier),
          form_(form),
          language_(language) {}

    std::string fill() {
        out_.open_object();
        write_ledger();
        write_entries();
        write_batch();
        write_anchors();
        write_files();
        const auto facts = parse_tolerant_json(out_.close_object().text());
        if (!facts) {
            fail(Exit::unproven, facts.error());
        }
        return filled_form(form_, *facts, language_);
    }

private:
    std::string named(std::string_view member) const { return dossier_.name_of(member, language_); }
    void flag(std::string_view name, bool is_set) { out_.member(name, is_set ? "1" : ""); }

    void write_ledger() {
        const ledger::Genesis& genesis = *dossier_.trust.genesis;
        const std::string id = genesis.ledger.hex();
        std::string spaced;
        for (std::size_t i = 0; i < id.size(); i += digits_together) {
            spaced += (i > 0 ? " " : "") + id.substr(i, digits_together);
        }
        out_.member("id", dossier_.id)
            .member("ledger_name", Message(genesis.name_en, genesis.name_zh).in(language_))
            .member("ledger_spaced", spaced)
            .member("made", time_text(ledger_now_ms()))
            .member("zone", zone_text(language_))
            .member("program", program_version());
        out_.name("members").open_array();
        for (const ledger::Member& member : dossier_.members) {
            out_.open_object().member("name", named(member.member)).close_object();
        }
        out_.close_array();
        flag("private", dossier_.is_private);
        out_.name("missing").open_array();
        for (const Message& lack : dossier_.lacks) {
            out_.open_object().member("text", lack.in(language_));
            out_.close_object();
        }
        out_.close_array();
    }

    void write_entries() {
        std::string as_of;
        std::vector<std::string> cosigners;
        out_.name("entries").open_array();
        for (const DossierEntry& entry : dossier_.entries) {
            const auto said = proven_in_folder(dossier_, entry.file, language_);
            const JsonValue& proven = *said.find("proven");
            const std::string facts = facts_of(entry, said);
            out_.raw(facts);
            if (entry.leaf.type == "activity.attest" && entry.leaf.applied) {
                statement_ = facts;
            }
            as_of = text_of(proven, "as_of");
            cosigners.clear();
            for (const JsonValue& one : *said.find("cosigners")->array()) {
                cosigners.push_back(named(*one.string()));
            }
        }
        out_.close_array().member("as_of", as_of);
        out_.member(
            "cosigners", fmt::format("{}", fmt::join(cosigners, tr_in("list", ", ").in(language_)))
        );
        flag("is_single", cosigners.size() < 2);
    }

    // Entries for which the template has no text, and refused ones, get the message of `verify`.
    std::string facts_of(const DossierEntry& entry, const JsonValue& said) const {
        const JsonValue& proven = *said.find("proven");
        const bool is_record = proven.find("record") != nullptr;
        const std::string type = is_record ? "record" : entry.leaf.type;
        const bool is_worded =
            entry.leaf.applied && form_.contains(fmt::format("{{{{#type={}}}}}", type));
        std::vector<std::string> signers;
        for (const std::string& signer : entry.leaf.signers) {
            signers.push_back(signer_name(signer));
        }
        JsonWriter out;
        out.open_object()
            .member("at", time_text(entry.leaf.time))
            .member("proof", entry.file)
            .member("type", is_worded ? type : "")
            .member("words", is_worded ? "" : text_of(proven, "sentence"))
            .member(
                "signed_by",
                fmt::format("{}", fmt::join(signers, tr_in("list", ", ").in(language_)))
            );
        for (const JsonMember& fact : *proven.object()) {
            if (fact.name == "type" || fact.name == "sentence" || fact.value.string() == nullptr) {
                continue;
            }
            const bool is_member = std::ranges::count(facts_with_members, fact.name) > 0;
            out.member(fact.name, is_member ? named(*fact.value.string()) : *fact.value.string());
        }
        if (const auto command = ledger::read_command(entry.leaf.payload)) {
            out.member("report", text_of(command->body, "report"));
            out.member("revoked", revoked_records(entry.leaf));
            if (entry.leaf.applied && entry.leaf.type == "declaration.file") {
                out.name("declared").raw(to_canonical_text(command->body));
            }
        }
        // What a later entry took back of a record, and this one of a batch.
        out.name("revocations").raw(to_canonical_text(*said.find("revocations")));
        // The leaf has no moves if the amount is not public.
        if (entry.leaf.type == "activity.revoke" && !entry.leaf.effects.credits.empty()) {
            Int128 taken = 0;
            for (const ledger::Move& move : entry.leaf.effects.credits) {
                taken += move.amount;
            }
            out.amount_member("taken", taken);
        }
        const auto& replaced = entry.leaf.effects.replaced;
        if (replaced && replaced->batch == dossier_.entries.front().leaf.id) {
            out.member("replaced", fmt::to_string(replaced->records));
        }
        return out.close_object().take();
    }

    // How many records a revocation names. Empty if it takes all, and for other entries.
    static std::string revoked_records(const ledger::Leaf& leaf) {
        const auto revoke = ledger::read_body<ledger::ActivityRevoke>(leaf);
        return revoke && revoke->records ? fmt::to_string(count_in_ranges(*revoke->records)) : "";
    }

    std::string signer_name(const std::string& signer) const {
        const auto id = KeyId::from_hex(signer);
        const auto known = id ? dossier_.trust.keys.find(*id) : dossier_.trust.keys.end();
        if (known != dossier_.trust.keys.end()) {
            return named(known->second.owner);
        }
        return tr("the holder of an account or a shop, whose name is not public").in(language_);
    }

    // What the provider has signed about a batch.
    void write_batch() {
        if (!statement_.empty()) {
            out_.name("statement").open_array().raw(statement_).close_array();
        }
        out_.member("report_file", dossier_.report_file);
        if (number_of(dossier_.batch, "issued_at") != 0) {
            out_.name("totals").open_object();
            out_.member("grams", text_of(dossier_.batch, "grams"));
            out_.member("live_grams", text_of(dossier_.batch, "live_grams"));
            out_.member("exact", flag_of(dossier_.batch, "exact")).close_object();
        }
        const auto submitted =
            std::ranges::find_if(dossier_.entries, [](const DossierEntry& entry) {
                return entry.leaf.type == "activity.submit";
            });
        if (submitted == dossier_.entries.end()) {
            return;
        }
        const auto header = ledger::header_in(submitted->leaf);
        if (!header) {
            return;
        }
        out_.member("provider", named(header->provider))
            .member("count", std::uint64_t{header->count})
            .member("methodology", header->methodology)
            .member("factors", header->factors)
            .member("from_day", day_of(dossier_.trust, header->period_start))
            .member("to_day", day_of(dossier_.trust, header->period_end - 1));
        const auto methodology = ledger::read_methodology(dossier_.methodology);
        flag("is_grant", names_grants(*header, methodology ? &*methodology : nullptr));
        if (methodology) {
            const ledger::Title& title = methodology->title;
            out_.member("activity", act_text(methodology->kind, language_))
                .member("method_title", Message(title.en, title.zh).in(language_));
        }
    }

    void write_anchors() {
        std::vector<std::string> commands;
        out_.name("anchors").open_array();
        for (const auto& [anchor, is_proven] : dossier_.anchors) {
            out_.open_object()
                .member("proven", is_proven ? "1" : "")
                .member("kind", name_of(anchor.kind))
                .member("source", anchor.source)
                .member("time", time_text(anchor.time));
            if (const auto chain = ledger::verify_chain_proof(anchor);
                chain && anchor.kind == ledger::AnchorKind::chain) {
                out_.member("chain", chain->chain)
                    .member("block", chain->block)
                    .member("hash", "0x" + chain->block_hash.hex());
            } else if (const auto claim = ledger::read_chain_reference(anchor)) {
                out_.member("chain", claim->place.chain)
                    .member("block", claim->block)
                    .member("hash", "0x" + claim->block_hash.hex());
            }
            out_.close_object();
            if (const auto stamps = try_call([&] { return stamp_files(anchor); });
                stamps && anchor.kind == ledger::AnchorKind::timestamp) {
                std::ranges::move(
                    openssl_commands(*stamps, "stamps/", "stamps/roots.pem"),
                    std::back_inserter(commands)
                );
            }
        }
        out_.close_array().name("stamp_commands").open_array();
        for (const std::string& command : commands) {
            out_.open_object().member("command", command).close_object();
        }
        out_.close_array();
        flag("no_anchor", dossier_.anchors.empty());
        flag("has_stamps", !commands.empty());
    }

    void write_files() {
        bool has_roots = false;
        bool has_policies = false;
        out_.name("files").open_array();
        for (const DossierFile& file : dossier_.files) {
            has_roots = has_roots || file.kind == "roots";
            has_policies = has_policies || file.kind == "policies";
            out_.open_object().member("name", file.name).member("kind", file.kind);
            out_.member("digest", file.digest).close_object();
        }
        out_.close_array();
        flag("has_roots", has_roots);
        flag("has_policies", has_policies);
    }

    const Dossier& dossier_;
    const std::string_view form_;
    const std::string_view language_;
    JsonWriter out_;
    std::string statement_;  // the facts of the verdict
};

}  // namespace

std::string Dossier::name_of(std::string_view member, std::string_view language) const {
    const auto found = std::ranges::find(members, member, &ledger::Member::member);
    if (found == members.end()) {
        return std::string(member);
    }
    return Message(found->name_en, found->name_zh).in(language);
}

std::string dossier_page(const Dossier& dossier) {
    use_ledger_zone(dossier.trust.genesis->utc_offset_minutes);
    return printable_page(
        "电子数据证据说明 · About this electronic evidence",
        PageFacts(dossier, assets::dossier_page_zh, "zh").fill() +
            PageFacts(dossier, assets::dossier_page_en, "en").fill()
    );
}

void register_dossier(Group& top) {
    Subcommand command = top.add("dossier", "export an evidence bundle for a court or audit");
    command.examples(
        "tanji dossier 01a1fb67180070008000000000000002 --to evidence",
        "tanji dossier 01a1fb67180070008000000000000002 --add report.pdf --to evidence",
        "tanji dossier 01a1fb67180070008000000000000002/17 --key me.pem --to ride",
        "tanji verify evidence"
    );
    auto& options = command.run_with(make_dossier);
    command
        .option(
            "ID",
            &options.id,
            "a batch, retirement, redemption or other command; BATCH/RECORD; or the code "
            "of a certificate"
        )
        .required();
    command.option("--to", &options.folder, "new folder for the files").required();
    command.option(
        "--add", &options.added, "a file that the ledger names, such as the verifier's report"
    );
    command.option(
        "--with-records",
        &options.with_records,
        "for a batch: add all its records, which the node gives for a token"
    );
    command.option("--account", &options.account, "the holder's account, for --key");
    command.option("--name", &options.name, "who a retirement was for, if that is a person");
    command.option("--salt", &options.salt, "the salt of that name");
}

}  // namespace tanji::tools
