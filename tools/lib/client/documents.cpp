#include "tools/lib/client/documents.h"

#include "ledger/base/crypto.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/factor_gaps.h"
#include "tools/lib/client/present_members.h"

#include <algorithm>
#include <filesystem>
#include <optional>

namespace tanji::tools {

namespace {

bool is_file(const std::string& ref_or_file) {
    std::error_code error;
    return !is_ref(ref_or_file) || std::filesystem::exists(ref_or_file, error);
}

std::string load_text(Remote* remote, std::string_view route, const std::string& ref_or_file) {
    if (is_file(ref_or_file)) {
        return read_file(ref_or_file, 1024 * 1024);
    }
    if (remote == nullptr) {
        fail("there is no file {}", ref_or_file);
    }
    return remote->get_text(fmt::format("{}/{}", route, ref_or_file));
}

// The factor sets of which the node has no newer version.
std::vector<std::string> current_factors(const JsonValue::Array& listed) {
    std::vector<std::string> current;
    for (const JsonValue& entry : listed) {
        const JsonValue* const superseded = entry.find("superseded");
        if (superseded == nullptr || superseded->integer() == nullptr) {
            current.push_back(listed_ref(entry));
        }
    }
    return current;
}

// Goes back to earlier versions whose factors apply on the day, while the ledger accepts them. A
// factor that a version has dropped for good is no reason to do so.
ledger::FactorSet version_for_day(
    Remote& remote,
    const JsonValue::Array& listed,
    ledger::FactorSet chosen,
    const ledger::Methodology& methodology,
    Day day
) {
    const std::string slug(slug_of(chosen.ref()));
    for (int version = version_of(chosen.ref()) - 1; version > 0; --version) {
        const std::string ref = fmt::format("{}@{}", slug, version);
        const bool is_accepted = std::ranges::any_of(listed, [&](const JsonValue& entry) {
            const auto superseded = static_cast<TimeMs>(number_of(entry, "superseded"));
            return text_of(entry, "ref") == ref &&
                   ledger_now_ms() <= superseded + ledger::factor_grace_ms;
        });
        if (!is_accepted) {
            break;
        }
        auto older = load_factors(&remote, ref);
        const auto gaps = factor_gaps(older, chosen, methodology, day, day);
        if (std::ranges::any_of(gaps, &FactorGap::is_filled_later)) {
            chosen = std::move(older);
        }
    }
    return chosen;
}

}  // namespace

std::string listed_ref(const JsonValue& entry) {
    std::string ref = text_of(entry, "ref");
    if (!is_ref(ref)) {
        fail(Cause::unavailable, tr("the node's reply has no valid field {}", "ref"));
    }
    return ref;
}

ledger::Methodology load_methodology(Remote* remote, const std::string& ref_or_file) {
    if (ref_or_file.empty()) {
        fail("choose a methodology with --methodology REF or FILE");
    }
    auto text = load_text(remote, "/v1/methodologies", ref_or_file);
    return unwrap(Cause::usage, ledger::read_methodology(text));
}

ledger::FactorSet load_factors(Remote* remote, const std::string& ref_or_file) {
    auto text = load_text(remote, "/v1/factors", ref_or_file);
    return unwrap(Cause::usage, ledger::read_factor_set(text));
}

ledger::FactorSet choose_factors(
    Remote& remote,
    const std::string& ref_or_file,
    const ledger::Methodology& methodology,
    std::optional<Day> day
) {
    if (!ref_or_file.empty()) {
        return load_factors(&remote, ref_or_file);
    }
    const auto listed = remote.get_list("/v1/factors");
    const auto current = current_factors(listed);
    std::optional<ledger::FactorSet> chosen;
    std::vector<ledger::FactorSet> others;
    std::string names;
    for (const std::string& ref : current) {
        auto factors = load_factors(&remote, ref);
        if (ledger::has_factors_for(factors, methodology)) {
            names += (names.empty() ? "" : ", ") + ref;
            chosen = std::move(factors);
        } else {
            others.push_back(std::move(factors));
        }
    }
    if (names.contains(',') && !methodology.factors.empty()) {
        fail("{} can use the factors of {}: choose with --factors", methodology.ref, names);
    }
    if (!chosen) {
        const Message fault =
            tr("the node has no factor set for {}: the governors publish one, or name a file with "
               "--factors",
               methodology.ref);
        fail(Cause::usage, with_missing_factors(fault, methodology, others));
    }
    return day ? version_for_day(remote, listed, *std::move(chosen), methodology, *day)
               : *std::move(chosen);
}

Day today_under(const ledger::Methodology& methodology) {
    return local_day(ledger_now_ms() / ms_per_s, methodology.utc_offset_minutes);
}

ledger::Genesis load_genesis(Remote& remote) {
    auto file = remote.get_text("/v1/genesis");
    return unwrap(Cause::unavailable, ledger::read_genesis(file));
}

std::string owner_of(const ledger::Genesis& genesis, const KeyId& key) {
    const auto found = std::ranges::find_if(genesis.keys, [&](const ledger::KeyRow& row) {
        return key_id(row.key) == key;
    });
    return found != genesis.keys.end() ? found->owner : std::string();
}

std::string choose_scheme(
    Remote& remote, const ledger::Genesis& genesis, const std::string& scheme
) {
    if (!scheme.empty()) {
        return scheme;
    }
    std::vector<std::string> known;
    if (const auto schemes = remote.try_list("/v1/schemes")) {
        for (const JsonValue& each : *schemes) {
            if (!flag_of(each, "grants")) {
                known.push_back(text_of(each, "scheme"));
            }
        }
    } else {
        for (const ledger::Scheme& each : genesis.schemes) {
            known.push_back(each.scheme);
        }
    }
    if (known.size() != 1) {
        fail("the ledger has {} schemes: choose one with --scheme", known.size());
    }
    return known.front();
}

std::string rank_of_provider(
    Remote& remote,
    const ledger::Genesis& genesis,
    const std::string& provider,
    const std::string& methodology
) {
    const auto member = present_member(remote, genesis, provider);
    const ledger::RoleGrant* grant =
        member ? member->grant(ledger::Role::provider, slug_of(methodology), ledger_now_ms())
               : nullptr;
    if (grant == nullptr) {
        fail("{} is not a provider for {}", provider, methodology);
    }
    return std::string(name_of(grant->rank));
}

std::string event_key_in(const SecretFile& file, const std::vector<ledger::YearKey>& stated) {
    const auto found = std::ranges::find_if(file.readings, [&](const Bytes& reading) {
        return std::ranges::count(stated, sha256(reading), &ledger::YearKey::digest) > 0;
    });
    return found != file.readings.end() ? *found : file.likeliest();
}

std::vector<ledger::YearKey> event_keys_of(Remote& remote) {
    std::vector<ledger::YearKey> stated;
    for (const JsonValue& key : remote.get_list("/v1/event-keys")) {
        stated.push_back(
            {.year = number_of(key, "year"),
             .from = static_cast<TimeS>(number_of(key, "from")),
             .digest = Hash::from_hex(text_of(key, "digest")).value_or(Hash{})}
        );
    }
    return stated;
}

}  // namespace tanji::tools
