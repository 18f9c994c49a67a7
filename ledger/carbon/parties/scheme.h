// Stored terms that governance sets. A scheme (碳普惠机制) is an authority's rules under which
// reductions count: accepted sources, the correction reserve (buffer pool) and deadlines. A
// threshold is the share of governors that must sign an action. ledger/governance/terms.h changes
// both.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

struct Scheme {
    std::string scheme;  // slug
    std::string title_en;
    std::string title_zh;
    std::string authority;
    bool credits = true;  // if false, only points are given: no credits are issued or reserved
    std::vector<std::string> accepts;  // accepted source statuses of methodologies
    std::int64_t reserve_ppm = 0;      // 0..200,000 ppm of every issue
    std::int64_t correction_days = 0;  // days after issue in which a batch can be revoked
    std::int64_t obligation_days = 0;  // days until a debtor cannot submit
    std::string registrar;             // member, or empty
    // From rules 5 on: its records are grants of points, and have no grams. Implies !credits.
    bool grants = false;

    bool accepts_status(std::string_view status) const;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(scheme), text(title_en), text(title_zh), text(authority), credits);
        archive(texts(accepts), reserve_ppm, correction_days, obligation_days, text(registrar));
        trailing(archive, grants);
    }
};

// The smallest number of records that a verifier has to check. Rules 1 fix it.
inline constexpr std::uint64_t sample_min = 20;

std::optional<Scheme> find_scheme(const Reader& reader, std::string_view scheme);
std::vector<Scheme> find_schemes(const Reader& reader);  // sorted by name

// The reserve in ppm that held when this leaf issued credits. A later change does not touch them.
std::int64_t reserve_ppm_at(const Reader& reader, const Scheme& scheme, LeafIndex issued);

// For how many days credits of this leaf can be revoked. Under rules 1 and 2 these are always the
// present days of the scheme.
std::int64_t correction_days_at(const Reader& reader, const Scheme& scheme, LeafIndex issued);

// How many people of a verifier have to sign an attestation, each with a command key of their own.
std::uint64_t reviewers_of(const Reader& reader, std::string_view scheme);

enum class Threshold : std::uint8_t { majority, two_thirds, all };
std::string_view name_of(Threshold threshold);
std::optional<Threshold> threshold_named(std::string_view name);

// majority: floor(n/2)+1. two_thirds: ceil(2n/3). all: n.
std::size_t signatures_needed(Threshold threshold, std::size_t governors);

// The threshold that genesis sets. REQUIRES: genesis names this action.
Threshold threshold_of(const Reader& reader, std::string_view action);
void save_threshold(State& state, std::string_view action, Threshold threshold);

}  // namespace tanji::ledger
