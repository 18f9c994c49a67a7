// Totals the emission reductions in the public log by month, signs the totals and collects the
// other members' signatures, so that a browser can check a large log's totals without reading it.
// Totals cover only certified entries, and are published once a quorum has signed the same digest.
// Each version of the totals has its own signatures.
// The work runs on its own thread, and nothing else in the node waits for it.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/verify/audit/savings.h"
#include "ledger/view.h"
#include "node/base/work_thread.h"
#include "node/replica/peer_message.h"

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>

namespace tanji::node {

// Thread-safe.
class SavingsSigner {
public:
    struct Dependencies {
        consensus::NodeId self = 0;
        const SigningKey& cosign;
        const ledger::Genesis& genesis;
        std::function<std::shared_ptr<const ledger::View>()> view;
        std::function<TimeMs()> now;
        std::function<void(consensus::NodeId to, PeerMessage message)> send;
        // That member has signed other sums of the same log.
        std::function<void(consensus::NodeId node)> differs;
    };
    explicit SavingsSigner(Dependencies dependencies);

    // Called once a second. Returns at once.
    void tick();
    // Returns at once.
    void heard(consensus::NodeId from, const SavingsSigned& message);
    // The newest sums that enough members have signed. Null until there are some.
    std::shared_ptr<const ledger::SignedSavings> newest() const;
    void stop() { worker_.stop(); }

private:
    void work();
    void sign(const ledger::View& view, TreeSize size);
    void settle();

    Dependencies parts_;

    // Used by the worker only.
    ledger::Savings savings_;
    LeafIndex read_ = 0;  // so many leaves are added up
    TimeMs signed_until_ = 0;
    ledger::SignedSavings draft_;  // this node's sums, without signatures
    ledger::SignedSavings draft_2_;
    // Version 2 of this draft or of the one before it, if a quorum has signed it.
    std::shared_ptr<const ledger::SignedSavings> agreed_2_;
    std::map<consensus::NodeId, SavingsSigned>
        heard_;  // the newest of each node, this one included
    std::set<consensus::NodeId> differing_;

    mutable std::mutex mutex_;  // protects `newest_`
    std::shared_ptr<const ledger::SignedSavings> newest_;

    WorkThread worker_;
};

}  // namespace tanji::node
