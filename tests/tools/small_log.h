#pragma once

#include "ledger/base/crypto.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/membership.h"
#include "ledger/log/batch.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/envelope.h"
#include "ledger/log/leaf.h"
#include "ledger/verify/audit/signers.h"
#include "ledger/verify/receipt/receipt.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// A log that is small enough to follow: two members, one methodology, one issued batch (950 grams,
// 19 of them reserved), a retirement of 500 grams, and a refusal. All signatures are valid.
//  0 genesis · 1 methodology.publish · 2 factors.publish · 3 activity.submit ·
//  4 activity.attest · 5 credit.retire · 6 credit.retire, refused
class SmallLog {
public:
    SmallLog();

    const ledger::Genesis& genesis() const { return genesis_; }
    const std::string& genesis_file() const { return genesis_file_; }

    std::vector<ledger::Leaf> leaves;
    std::vector<ledger::HandoverProof> handovers;  // of replace_node(); save() writes them too
    std::uint64_t cosigned_at = 1'790'000'100;     // Unix seconds, in the next note()

    // An open leaf for a command of that body, signed with the keys of these members. `log` is the
    // node's log key.
    ledger::Leaf open_leaf(
        std::string_view type, std::string_view body, const std::vector<std::string>& signers
    );
    // The open leaf of any signed command.
    static ledger::Leaf leaf_of(const ledger::Envelope& envelope);
    // Appends a leaf in a block of its own, one second after the last.
    void append(ledger::Leaf leaf);
    // Appends the leaf, and returns a node's certified outcome, with the members in `more`.
    std::string certify(ledger::Leaf leaf, std::string_view more = {});
    // Appends a refused command with that error code. Its leaf is as long as the statement makes
    // it.
    void append_refused(std::string_view code, std::string_view statement = {});

    // Replaces bike's node: a decision, and the memberships that carry it out.
    void replace_node();
    // Replaces the only key of check, which is a governor. From then on the new one signs for it.
    void replace_key();

    // The checkpoint of all leaves, certified by the current members.
    std::string note() const;
    // The answer of /log/savings, with one part of the signed text exchanged for another.
    std::string savings(std::string_view part = {}, std::string_view other = {}, int version = 1)
        const;
    // The receipt of a leaf under that checkpoint.
    ledger::Receipt receipt(LeafIndex leaf) const;
    // Writes the files that a node serves under /log into a folder. REQUIRES: at most 256 leaves if
    // one of them is too long for an entry bundle.
    void save(const std::string& folder) const;

    // The memberships, as the leaves state them.
    ledger::MembershipHistory membership_history() const;

    static constexpr std::string_view batch_class = "small:bike-test@1:US:2026";

private:
    const SigningKey& key_of(std::string_view member) const;
    void add_genesis();
    void add_documents();
    void add_batch();
    void add_retirements();
    void add_change(const ledger::Membership& next);
    ledger::Checkpoint checkpoint() const;

    SigningKey bike_;
    SigningKey check_;
    SigningKey log_;
    SigningKey cosign_;
    std::string genesis_file_;
    ledger::Genesis genesis_;
    std::uint32_t next_id_ = 1;
};

}  // namespace tanji::tools
