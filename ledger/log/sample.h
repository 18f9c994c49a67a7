// Audit sampling (抽样): which records of a batch a verifier must check, and what their errors say
// about the whole batch. From rules 3 on, a VRF seeds the draw, each gram is equally likely
// (monetary unit sampling, with replacement), and a three-stage acceptance sampling plan decides.
// Earlier rules draw records uniformly, seeded by the log's root. The functions are pure, so
// ledger, verifiers and auditors get the same sample.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/bytes.h"
#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"
#include "ledger/base/vrf.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace tanji::ledger {

// --- From rules 3 on: the verifier draws grams ---

// The text for which the verifier's draw key has one output. Everything in it is signed by the
// provider, who cannot predict the output.
Bytes draw_text(const Hash& ledger, const CommandId& batch, const Hash& records_root);
Hash draw_seed(const VrfOutput& output);
// Derives a draw key from a key file: the verifier's signing key, or a file kept apart from it.
VrfKey draw_key_of(const SigningKey& signer);

// The records in which the drawn grams are. `micrograms` has the part of each record in the batch,
// 0 if it cannot be drawn. A record is drawn again if it has many grams. Empty if there are none.
std::vector<std::uint32_t> draw_grams(
    const Hash& seed, std::span<const Amount> micrograms, std::size_t draws
);

// Accept after so many draws if at most so many of them were wrong. Otherwise go on.
struct PlanStep {
    std::size_t draws = 0;
    std::size_t wrong = 0;
};
// A batch with 5 % false grams passes at most 5 times in 100, and one with 0.5 % 96 times.
inline constexpr std::array<PlanStep, 3> sample_plan = {{{73, 0}, {98, 1}, {182, 2}}};

// The bytes of the statement in a verdict, which is public.
inline constexpr std::size_t statement_bytes_max = 16'000;

enum class Finding : std::uint8_t { none, fine, wrong };

struct SampleResult {
    enum class Says : std::uint8_t { accept, look_further, reject } says = Says::accept;
    std::size_t draws = 0;  // of the step that decides
    std::size_t wrong = 0;  // of these draws
    std::size_t open = 0;   // different records among them that still need a finding
};
// What the plan says about a batch with these findings, one for each record. If every record that
// can be drawn has one, nothing is left to estimate: the batch can be accepted without the wrong
// ones.
SampleResult judge_sample(
    const Hash& seed, std::span<const Amount> micrograms, std::span<const Finding> findings
);

// The records that a verifier has to check, in the order of the draw: those of `earlier`, which are
// from the sample of another batch, and then one stage of the plan after the other until it
// decides. `findings` has the wrong records, and gets `fine` for the others of the sample.
std::vector<std::uint32_t> planned_sample(
    const Hash& seed,
    std::span<const Amount> micrograms,
    std::span<const std::uint32_t> earlier,
    std::span<Finding> findings
);

// How a verifier reached its verdict, from rules 4 on: people checked the planned sample, people
// checked all records, or a program recomputed the batch and no person checked a record.
enum class AttestationMethod : std::uint8_t { sample, all, program };
inline constexpr std::array<std::string_view, 3> attestation_methods = {"sample", "all", "program"};
constexpr std::string_view name_of(AttestationMethod method) {
    return attestation_methods.at(static_cast<std::size_t>(method));
}

// --- Under rules 1 and 2: the log draws records ---

// (size, root) is the tree right after the block with the activity.submit.
Hash sampling_seed(const CommandId& batch, TreeSize size, const Hash& root);
// Draws `wanted` different indexes below `count`, in the order in which they are drawn.
std::vector<std::uint32_t> draw_sample(const Hash& seed, std::uint32_t count, std::uint32_t wanted);

}  // namespace tanji::ledger
