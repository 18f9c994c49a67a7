#include "tools/lib/trust/trust.h"

#include "ledger/base/self_test.h"
#include "ledger/governance/successor.h"
#include "tools/lib/base/files.h"
#include "tools/lib/text/edited_text.h"
#include "tools/lib/trust/dossier_trust.h"

#include <algorithm>
#include <memory>

#include <dirent.h>
#include <sys/file.h>

namespace tanji::tools {
namespace {

constexpr std::size_t policies_bytes_max = 16UZ * 1024 * 1024;
constexpr const char* machine_genesis = "/etc/tanji/genesis.json";

std::filesystem::path trust_folder() {
    return config_folder() / "trust";
}

// In a separate folder, because every file in the trust folder is a genesis file.
std::filesystem::path policies_file(const Hash& ledger) {
    return trust_folder() / "policies" / (ledger.hex() + ".txt");
}

// Every lookup of trust precedes a signature check, so the library must agree with the nodes.
void check_library() {
    if (!passes_self_test()) {
        fail(
            Cause::unproven,
            "{}, so nothing can be proven with it. Install another release of it",
            verifies_otherwise
        );
    }
}

// The text of the policies that were pinned after the first one, or empty.
std::string pinned_policies(const Hash& ledger) {
    const auto path = policies_file(ledger);
    return std::filesystem::exists(path) ? read_file(path, policies_bytes_max) : std::string();
}

void add_policies(Trust& trust) {
    auto text = pinned_policies(trust.pinned.ledger);
    if (text.empty()) {
        return;
    }
    auto file = ledger::read_policy_file(text);
    if (!file || file->ledger != trust.pinned.ledger || file->policies.front().from != 0) {
        fail(
            "{} is damaged: remove it, and run tanji trust update",
            policies_file(trust.pinned.ledger).string()
        );
    }
    trust.pinned.policies = std::move(file->policies);
}

// Reads the file of --policy, which contains policies or a genesis file.
Trust trust_file(const std::string& file, const Hash& hint) {
    auto text = read_file(file, policies_bytes_max);
    if (text.starts_with('{')) {
        return trust_genesis(text, "genesis from " + file);
    }
    text = decode_lines(text);
    auto read = ledger::read_policy_file(text);
    if (!read) {
        const Message why = with_subject(file, Message(read.error().detail));
        fail(Cause::usage, with_cause(why, find_invisible(text)));
    }
    Trust trust;
    trust.pinned.origin = read->policies.front().policy.logs().front().name;
    trust.pinned.ledger = read->ledger.value_or(hint);
    trust.pinned.policies = std::move(read->policies);
    trust.first_from = std::exchange(trust.pinned.policies.front().from, 0);
    trust.source = "policy from " + file;
    return trust;
}

// Whether a key of this ledger is named in a signature. The signature itself is not verified.
bool knows_signer(const Trust& trust, const ledger::Note& note) {
    const auto keys = note_keys(trust.pinned);
    return std::ranges::any_of(note.lines, [&](const ledger::NoteLine& line) {
        return std::ranges::any_of(keys, [&](const auto& key) { return line.is_by(key); });
    });
}

}  // namespace

bool Trust::is_demo() const {
    return pinned.origin == "tanji.example/demo";
}

ledger::KnownKeys Trust::known_keys() const {
    return [this](const KeyId& id) -> std::optional<PublicKey> {
        const auto found = keys.find(id);
        return found != keys.end() ? std::optional(found->second.key) : std::nullopt;
    };
}

std::string Trust::doubt(TreeSize size) const {
    const auto& policies = pinned.policies;
    const auto* used = ledger::policy_for(pinned, size);
    if (used == nullptr) {
        return {};
    }
    const TreeSize from = used->from == 0 ? first_from : used->from;
    const bool is_newest =
        std::ranges::none_of(policies, [&](const auto& other) { return other.from > used->from; });
    if (size < from) {
        return fmt::format(
            "; this policy is valid from size {} on, but the receipt has size {}", from, size
        );
    }
    if (!is_newest) {
        return {};
    }
    return fmt::format(
        "; the newest known policy is valid from size {} on, and the receipt has size {}: if nodes "
        "were replaced in between, {}",
        from,
        size,
        genesis ? "run tanji trust update" : "the receipt needs the policy of its own size"
    );
}

Trust trust_genesis(std::string_view file, std::string source) {
    auto genesis = unwrap(Cause::usage, ledger::read_genesis(file));
    Trust trust;
    trust.pinned = pinned_by(genesis);
    for (const ledger::KeyRow& row : genesis.keys) {
        trust.keys.emplace(key_id(row.key), row);
    }
    trust.source = std::move(source);
    trust.genesis = std::move(genesis);
    return trust;
}

namespace {

std::vector<Trust>::iterator find_ledger(std::vector<Trust>& known, const Hash& ledger) {
    return std::ranges::find(known, ledger, [](const Trust& one) { return one.pinned.ledger; });
}

std::vector<Trust> stored_ledgers() {
    check_library();
    std::vector<Trust> pinned;
    for (const std::string& name : file_names(trust_folder())) {
        if (name.ends_with(".part")) {
            continue;  // another process is writing it, or was interrupted
        }
        auto file = read_file(trust_folder() / name, ledger::successor_bytes_max);
        auto trust = trust_genesis(file, "pinned ledger " + name.substr(0, name.find('.')));
        if (trust.pinned.ledger.hex() + ".json" != name) {
            const auto path = trust_folder() / name;
            fail("{} is damaged: pin that ledger again", path.string());
        }
        add_policies(trust);
        pinned.push_back(std::move(trust));
    }
    return pinned;
}

bool are_all_demos(const std::vector<Trust>& ledgers) {
    return std::ranges::all_of(ledgers, &Trust::is_demo);
}

// Nothing if there is no such file, or if this user may not read it.
std::optional<Trust> trust_of_machine() {
    const auto file = try_read_file(machine_genesis, ledger::successor_bytes_max);
    if (!file) {
        return std::nullopt;
    }
    auto trust = try_call([&] {
        return trust_genesis(*file, fmt::format("genesis from {}", machine_genesis));
    });
    if (!trust) {
        fail(Cause::usage, with_subject(machine_genesis, trust.error().translatable()));
    }
    trust->root = TrustRoot::machine;
    return std::move(*trust);
}

// Adds the ledgers before these, as the files of their successors have them.
std::vector<Trust> with_earlier(std::vector<Trust> known) {
    for (std::size_t i = 0; i < known.size(); ++i) {
        const Trust& later = known[i];
        const auto succession = later.genesis ? later.genesis->succession : nullptr;
        if (!succession || find_ledger(known, succession->before.ledger) != known.end()) {
            continue;
        }
        auto before = trust_genesis(succession->before.file, later.source + ", the ledger before");
        add_policies(before);
        known.push_back(std::move(before));
    }
    return known;
}

// The ledgers in the file of --policy, or the pinned ones. `hint` is the ledger of a policy that
// names none.
std::vector<Trust> trusted_ledgers(const CheckContext& tool, const Hash& hint = {}) {
    if (tool.policy_file.empty()) {
        return with_earlier(pinned_ledgers());
    }
    check_library();
    if (std::error_code ignored; std::filesystem::is_directory(tool.policy_file, ignored)) {
        return with_earlier(trust_of_dossier(tool.policy_file));
    }
    auto given = trust_file(tool.policy_file, hint);
    return with_earlier(std::vector{std::move(given)});
}

}  // namespace

std::optional<ledger::Genesis> known_successor(const CheckContext& tool, const Hash& ledger) {
    auto known = with_earlier(pinned_ledgers());
    if (!tool.policy_file.empty()) {
        std::ranges::move(trusted_ledgers(tool), std::back_inserter(known));
    }
    for (Trust& one : known) {
        const auto succession = one.genesis ? one.genesis->succession : nullptr;
        if (succession && succession->before.ledger == ledger) {
            return std::move(one.genesis);
        }
    }
    return std::nullopt;
}

std::vector<ledger::NoteKey> note_keys(const ledger::Pinned& pinned) {
    std::vector<ledger::NoteKey> keys;
    for (const ledger::PinnedPolicy& one : pinned.policies) {
        keys.insert(keys.end(), one.policy.logs().begin(), one.policy.logs().end());
        for (const auto& witness : one.policy.witnesses()) {
            keys.push_back(witness.key);
        }
    }
    return keys;
}

Trust find_trust(
    const CheckContext& tool, const Hash& ledger, const std::string& origin, std::string_view note
) {
    if (tool.policy_file.empty()) {
        return find_pinned(ledger, origin, note);
    }
    auto known = trusted_ledgers(tool, ledger);
    const auto found = std::ranges::find_if(known, [&](const Trust& one) {
        return ledger.is_zero() ? one.pinned.origin == origin : one.pinned.ledger == ledger;
    });
    return std::move(found != known.end() ? *found : known.front());
}

Trust find_pinned(const Hash& ledger, const std::string& origin, std::string_view note) {
    auto pinned = with_earlier(pinned_ledgers());
    auto found = find_ledger(pinned, ledger);
    if (found == pinned.end() && !origin.empty()) {
        const auto has_origin = [&](const Trust& one) { return one.pinned.origin == origin; };
        const auto parsed = ledger::parse_note(note);
        found = std::ranges::find_if(pinned, [&](const Trust& one) {
            return has_origin(one) && parsed && knows_signer(one, *parsed);
        });
        if (found == pinned.end()) {
            found = std::ranges::find_if(pinned, has_origin);
        }
    }
    if (found != pinned.end()) {
        return std::move(*found);
    }
    fail(
        "nothing is pinned for {}: give --policy FILE, or run tanji trust add genesis.json",
        origin.empty() ? "ledger " + ledger.hex() : origin
    );
}

Trust find_trust_of_key(const CheckContext& tool, std::uint32_t log_key_id) {
    auto known = trusted_ledgers(tool);
    for (Trust& trust : known) {
        const auto keys = note_keys(trust.pinned);
        if (std::ranges::find(keys, log_key_id, &ledger::NoteKey::id) != keys.end()) {
            return trust;
        }
    }
    fail(
        tool.policy_file.empty() ? Cause::usage : Cause::unproven,
        "no trusted policy has the key {:08x}, which signed this certificate: give the genesis "
        "file of its ledger to --policy or tanji trust add. If nodes were replaced, run tanji "
        "trust update",
        log_key_id
    );
}

std::vector<Trust> pinned_ledgers() {
    std::vector<Trust> pinned = stored_ledgers();
    if (auto machine = are_all_demos(pinned) ? trust_of_machine() : std::nullopt) {
        pinned.push_back(std::move(*machine));
    }
    return pinned;
}

void pin_genesis(const Trust& trust, std::string_view file) {
    save_file(trust_folder() / (trust.pinned.ledger.hex() + ".json"), file);
}

bool pin_first(const Trust& trust, std::string_view policies) {
    make_folder(trust_folder());
    const auto close_folder = [](DIR* folder) { closedir(folder); };
    const std::unique_ptr<DIR, decltype(close_folder)> lock(opendir(trust_folder().c_str()));
    if (!lock || flock(dirfd(lock.get()), LOCK_EX) != 0) {
        fail("cannot lock {}", trust_folder().string());
    }
    if (!are_all_demos(stored_ledgers())) {
        return false;
    }
    // The genesis file comes last, so that no reader sees the pin without its voters.
    if (!policies.empty()) {
        save_file(policies_file(trust.pinned.ledger), policies);
    }
    pin_genesis(trust, trust.genesis->file);
    return true;
}

bool has_real_pin() {
    return !are_all_demos(pinned_ledgers());
}

void refuse_unconfirmed_successor(const Trust& trust) {
    auto pinned = pinned_ledgers();
    for (const ledger::EarlierLedger& before : trust.pinned.earlier) {
        if (find_ledger(pinned, before.ledger) != pinned.end()) {
            not_proven(
                "the successor of the pinned ledger is unconfirmed. Compare its ID with two "
                "members, and pin its file with tanji trust add"
            );
        }
    }
}

void refuse_successor_at(Remote& remote) {
    const auto served =
        try_call([&] { return trust_genesis(remote.get_text("/v1/genesis"), remote.url()); });
    if (served) {
        refuse_unconfirmed_successor(*served);
    }
}

Trust without_pin(Trust trust) {
    refuse_unconfirmed_successor(trust);
    if (has_real_pin()) {
        fail(
            Cause::unproven,
            "its ledger is not pinned, and anyone can found one under any name. Get the genesis "
            "file from a member, and pin it with tanji trust add"
        );
    }
    trust.root = TrustRoot::unpinned;
    return trust;
}

std::size_t pin_policies(const ledger::MembershipHistory& membership_history, TreeSize size) {
    const auto path = policies_file(membership_history.ledger);
    auto trusted = with_earlier(stored_ledgers());
    if (find_ledger(trusted, membership_history.ledger) == trusted.end()) {
        return 0;
    }
    auto known = pinned_policies(membership_history.ledger);
    const std::string proven = policies_text(membership_history);
    // The part of the pinned text that concerns trees up to this size.
    std::size_t known_end = 0;
    std::size_t count = 1;  // the genesis file contains one policy
    if (!known.empty()) {
        const auto sections = ledger::policy_sections(known);
        const auto later = std::ranges::find_if(sections, [&](const ledger::PolicySection& one) {
            return one.from > size;
        });
        count = static_cast<std::size_t>(later - sections.begin());
        known_end = later == sections.end()
                        ? known.size()
                        : static_cast<std::size_t>(later->text.data() - known.data());
    }
    const bool is_whole = known_end == known.size();
    std::string_view so_far = std::string_view(known).substr(0, known_end);
    if (!is_whole) {
        so_far.remove_suffix(1);  // the empty line before the next policy
    }
    if (is_whole ? !proven.starts_with(so_far) : so_far != proven) {
        fail(
            Cause::unproven,
            "this log of {} leaves proves other policies than those pinned in {}: the log has "
            "another history, or the file was changed",
            size,
            path.string()
        );
    }
    const std::size_t added = membership_history.memberships.size() -
                              std::min(count, membership_history.memberships.size());
    if (!is_whole || added == 0) {
        return 0;
    }
    save_file(path, proven);
    return added;
}

}  // namespace tanji::tools
