#pragma once

#include "ledger/anchor/anchor.h"
#include "ledger/base/crypto.h"
#include "tests/anchor/stamp_authority.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tests/tools/small_log.h"

#include <memory>
#include <string>
#include <vector>

namespace tanji::tools {

// Outsiders who anchor the checkpoints of small logs, and a reader who trusts them.
class AnchoredTest : public DeskTest {
protected:
    static constexpr TimeS anchored_at = 1'790'000'200;  // 2026-09-21 14:16:40 UTC

    ledger::Anchor anchor(ledger::AnchorKind kind, const std::string& note) const;
    // Writes the anchor into a folder, as an auditor keeps it. Returns the file.
    std::string keep(const std::string& folder, const ledger::Anchor& kept) const;
    // Puts the anchor where a node or a mirror has it, in a saved log.
    void publish(const std::string& log_folder, const ledger::Anchor& published) const;
    // A node that serves the files of a folder under /log.
    std::unique_ptr<FakeNode> serve(const std::string& log_folder) const;
    // The reader's file. It trusts all three, and begins and ends with these lines. The last
    // section is that of the chain.
    std::string trust_file(const std::string& first = {}, const std::string& of_chain = {}) const;
    std::string witness_vkey() const;
    // `receipt` under the checkpoint of the log, with these anchors.
    static std::string with_anchors(
        ledger::Receipt receipt, const std::vector<ledger::Anchor>& anchors
    );

    SmallLog log;

private:
    // The commands compare its certificate with this machine's clock.
    tests::StampAuthority authority_{{.until = 4'000'000'000}};
    SigningKey witness_ = SigningKey::from_seed(std::string(32, 'w'));
};

}  // namespace tanji::tools
