#include "tests/simulation/council.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json_fields.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/governance/action.h"
#include "ledger/state/execution/parsed_command.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::simulation {
namespace {

// Credits are mostly cancelled by their holder.
bool is_decided(const std::string& type) {
    return type != "credit.cancel" && ledger::Action::is_governed(type, newest_rules);
}

// Most thresholds are called like the commands that need them.
std::string threshold_for(const std::string& type) {
    const std::string noun = type.substr(0, type.find('.'));
    if (noun == "history") {
        return "rules";
    }
    return noun == "event_key" ? "key" : noun == "credit" ? "member" : noun;
}

std::string key_in(const JsonValue& key) {
    return key_id(*PublicKey::from_base64(tanji::text_of(key, "public"))).hex();
}

}  // namespace

Council::Council(const ledger::Genesis& genesis) {
    for (const ledger::KeyRow& key : genesis.keys) {
        keys_[key_id(key.key).hex()] = {
            .owner = key.owner, .governs = key.governor, .until = key.until
        };
    }
    for (const auto& [action, threshold] : genesis.thresholds) {
        thresholds_[action] = name_of(threshold);
    }
}

std::string Council::take(const ledger::DecodedBlock& block, const ledger::Applied& applied) {
    now_ = block.header.time_ms;
    std::string fault;
    for (std::size_t i = 0; i < block.commands.size() && fault.empty(); ++i) {
        const auto& outcome = applied.outcomes.at(i);
        if (block.commands[i] && outcome && outcome->applied() && !outcome->replayed) {
            fault = take(*block.commands[i], *outcome->content);
        }
    }
    return fault;
}

std::string Council::take(const ledger::ParsedCommand& command, const ledger::Leaf& leaf) {
    const JsonValue payload = *parse_json(command.envelope.payload);
    const std::string type = tanji::text_of(payload, "type");
    const JsonValue& body = *payload.find("body");
    const Members signers = owners_of(command, false);
    if (!type.starts_with("proposal.")) {
        std::string fault;
        if (is_decided(type) && !is_own_business(type, body, signers)) {
            fault = check(type, body, owners_of(command, true));
        }
        carry_out(type, body, signers);
        return fault;
    }
    const bool opens = type == "proposal.open";
    const std::string id = opens ? command.head.id.hex() : tanji::text_of(body, "proposal");
    if (opens) {
        const JsonValue& action = *body.find("action");
        proposals_[id] = {
            .type = tanji::text_of(action, "type"), .body = *action.find("body"), .votes = {}
        };
    }
    Proposal& proposal = proposals_.at(id);
    const JsonValue* approves = body.find("approve");
    for (const std::string& governor : owners_of(command, true)) {
        proposal.votes[governor] = approves == nullptr || *approves->boolean();
    }
    const auto& effect = leaf.effects.proposal;
    if (!effect || effect->state != "executed") {
        return "";
    }
    Members approving;
    const Members present = governors();
    for (const auto& [member, approved] : proposal.votes) {
        if (approved && present.contains(member)) {
            approving.insert(member);
        }
    }
    std::string fault = check(proposal.type, proposal.body, approving);
    carry_out(proposal.type, proposal.body, approving);
    return fault;
}

std::string Council::check(const std::string& type, const JsonValue& body, const Members& approving)
    const {
    const bool is_threshold = type == "threshold.set";
    const auto& old =
        thresholds_.at(is_threshold ? tanji::text_of(body, "action") : threshold_for(type));
    const std::size_t wanted =
        std::max(needed(old), is_threshold ? needed(tanji::text_of(body, "threshold")) : 0);
    if (approving.size() >= wanted) {
        return "";
    }
    return fmt::format(
        "{} took effect, and {} of {} governors approved: {} are needed",
        type,
        approving.size(),
        governors().size(),
        wanted
    );
}

void Council::carry_out(const std::string& type, const JsonValue& body, const Members& signers) {
    const std::string member = tanji::text_of(body, "member");
    if (type == "member.admit") {
        add_keys(member, *body.find("keys"));
    } else if (type == "shop.enrol") {
        const std::string shop = tanji::text_of(body, "shop");
        add_keys(shop, *body.find("keys"));
        answers_for_[shop] = signers.empty() ? std::string() : *signers.begin();
    } else if (type == "key.add") {
        add_key(member, *body.find("key"));
    } else if (type == "key.revoke") {
        keys_[tanji::text_of(body, "key")].until = now_;
    } else if (type == "member.suspend") {
        suspended_.insert(member);
    } else if (type == "member.restore") {
        suspended_.erase(member);
    } else if (type == "member.remove") {
        for (auto& [id, key] : keys_) {
            key.until = key.owner == member ? std::min(key.until, now_) : key.until;
        }
        if (const std::string successor = tanji::text_of(body, "successor"); !successor.empty()) {
            answers_for_[member] = successor;
        }
    } else if (type == "threshold.set") {
        thresholds_[tanji::text_of(body, "action")] = tanji::text_of(body, "threshold");
    }
}

void Council::add_keys(const std::string& owner, const JsonValue& keys) {
    for (const JsonValue& key : *keys.array()) {
        add_key(owner, key);
    }
}

void Council::add_key(const std::string& owner, const JsonValue& key) {
    const JsonValue* until = key.find("until");
    const JsonValue* purposes = key.find("purposes");  // a service key has none
    keys_[key_in(key)] = {
        .owner = owner,
        .governs = purposes != nullptr &&
                   std::ranges::any_of(
                       *purposes->array(),
                       [](const JsonValue& each) { return *each.string() == "governor"; }
                   ),
        .until = until->integer() != nullptr ? static_cast<TimeMs>(*until->integer())
                                             : ledger::time_never,
    };
}

Council::Members Council::governors() const {
    Members found;
    for (const auto& [id, key] : keys_) {
        if (key.governs && now_ < key.until && !suspended_.contains(key.owner)) {
            found.insert(key.owner);
        }
    }
    return found;
}

std::vector<KeyId> Council::governor_keys(TimeMs now) const {
    std::map<std::string, std::string> found;
    for (const auto& [id, key] : keys_) {
        if (key.governs && now < key.until && !suspended_.contains(key.owner)) {
            found[key.owner] = id;
        }
    }
    std::vector<KeyId> keys;
    for (const auto& [owner, id] : found) {
        keys.push_back(*KeyId::from_hex(id));
    }
    return keys;
}

Council::Members Council::owners_of(const ledger::ParsedCommand& command, bool governing) const {
    Members owners;
    const Members present = governors();
    for (const ledger::EnvelopeSignature& signature : command.envelope.signatures) {
        const auto key = keys_.find(signature.keyid.hex());
        if (key != keys_.end() && now_ < key->second.until &&
            (!governing || (key->second.governs && present.contains(key->second.owner)))) {
            owners.insert(key->second.owner);
        }
    }
    return owners;
}

bool Council::is_own_business(
    const std::string& type, const JsonValue& body, const Members& signers
) const {
    std::string member = tanji::text_of(body, "member");
    if (type == "key.revoke") {
        const auto key = keys_.find(tanji::text_of(body, "key"));
        member = key != keys_.end() ? key->second.owner : member;
    } else if (type != "key.add") {
        if (!type.starts_with("member.") || type == "member.admit" ||
            !answers_for_.contains(member)) {
            return false;
        }
        member = answers_for_.at(member);
    }
    for (Members seen; seen.insert(member).second;) {
        if (signers.contains(member)) {
            return true;
        }
        const auto next = answers_for_.find(member);
        member = next != answers_for_.end() ? next->second : member;
    }
    return false;
}

std::size_t Council::needed(const std::string& threshold) const {
    const std::size_t all = governors().size();
    const std::size_t share = threshold == "majority" ? all / 2 + 1
                              : threshold == "all"    ? all
                                                      : (2 * all + 2) / 3;
    return std::max<std::size_t>(share, 1);
}

}  // namespace tanji::simulation
