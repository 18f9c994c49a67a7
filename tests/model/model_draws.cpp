// The model's draw keys and attestation methods, and what a verdict has to prove with them
// (docs/rules.md, "activity.attest").
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>
#include <cstdlib>

namespace tanji::model {
namespace {

bool has_draw(const Attest& act) {
    return version_of(act) == 2 || (version_of(act) == 3 && act.method == "sample");
}

// 73 draws miss a quarter of a batch less than once in a billion verdicts.
bool is_surely_drawn(const BatchState& batch, const RecordState& record) {
    Amount all = 0;
    for (const RecordState& each : batch.records) {
        all += each.is_live() ? std::abs(each.micrograms) : 0;
    }
    return 4 * std::abs(record.micrograms) >= all;
}

}  // namespace

std::string Books::draw_key_of(const std::string& member, std::uint64_t leaf) const {
    std::string found;
    if (const auto keys = draw_keys.find(member); keys != draw_keys.end()) {
        for (const DrawKey& key : keys->second) {
            found = key.leaf < leaf ? key.name : found;
        }
    }
    return found;
}

std::string Model::add_draw_key(const Signers& signers, const AddDrawKey& act) {
    if (!signed_by(signers, act.member)) {
        return "signatures_insufficient";
    }
    if (!books_.has_role(act.member, "verifier")) {
        return "role_missing";
    }
    if (books_.draw_key_of(act.member, books_.leaves) == act.key) {
        return "key_exists";
    }
    books_.draw_keys[act.member].push_back({.leaf = books_.leaves, .name = act.key});
    return "ok";
}

std::string Model::check_draw(
    const BatchState& batch, const Attest& act, const std::string& verifier
) const {
    if (!has_draw(act)) {
        return "ok";
    }
    const bool rejects = act.verdict == "reject";
    const std::string own = books_.draw_key_of(verifier, batch.leaf);
    if (own.empty()) {
        return rejects ? "ok" : "draw_key_missing";
    }
    const bool lost_key = own != books_.draw_key_of(verifier, books_.leaves);
    if (act.draw == "none") {
        return rejects && lost_key ? "ok" : "draw_not_proven";
    }
    return (act.draw.empty() ? verifier : act.draw) == own ? "ok" : "draw_not_proven";
}

std::string Model::check_method(const Signers& signers, const BatchState& batch, const Attest& act)
    const {
    const std::int64_t reviewers = books_.schemes.at(city_method(batch.method).scheme).reviewers;
    const bool claims_too_much = books_.rules >= 7 && act.level == "reasonable";
    if (is_by_program(act) && (reviewers != 0 || claims_too_much)) {
        return "review_required";
    }
    const auto people = std::ranges::count_if(signers, [&](const std::string& signer) {
        return member_of(signer) == (batch.is_grant ? batch.provider : member_of(signers.front()));
    });
    if (people < reviewers) {
        return "signatures_insufficient";
    }
    if (batch.is_grant && has_draw(act)) {
        return "draw_not_proven";
    }
    return (version_of(act) == 1) == (batch.submitted_under < 3) ? "ok" : "draw_not_proven";
}

// A rejection remembers its sample, and every verdict of people what they found wrong.
void Model::remember_draws(BatchState& batch, const Attest& act, const std::string& verifier)
    const {
    const bool drew =
        has_draw(act) && act.draw != "none" && !books_.draw_key_of(verifier, batch.leaf).empty();
    const bool saw_all = version_of(act) == 3 && act.method == "all";
    for (std::size_t i = 0; i < batch.records.size(); ++i) {
        RecordState& record = batch.records[i];
        const bool is_wrong = is_in(act.except, i);
        if (record.is_live() && drew && (is_wrong || act.verdict == "reject")) {
            record.drawn =
                std::max(record.drawn, is_surely_drawn(batch, record) ? Drawn::yes : Drawn::maybe);
        } else if (record.is_live() && saw_all && is_wrong) {
            record.drawn = Drawn::yes;
        }
    }
}

bool Books::depends_on_draws(const Attest& act) const {
    const auto found = batches.find(act.batch);
    if (found == batches.end() || version_of(act) != 3 || act.verdict == "reject") {
        return false;
    }
    return std::ranges::any_of(found->second.records, [&](const RecordState& record) {
        return record.is_live() &&
               (is_by_program(act) ? record.drawn == Drawn::maybe
                                   : has_draw(act) && !act.except.empty() &&
                                         !is_surely_drawn(found->second, record));
    });
}

}  // namespace tanji::model
