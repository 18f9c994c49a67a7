// The witness side of checkpoint cosigning (C2SP tlog-cosignature), also for the leader's own
// rounds. A voter cosigns only a root that it has computed itself, and only after the tree head is
// durable in its superblock. So it never equivocates, even across a crash: no cosignature
// contradicts an older one, and neither size nor time decreases.

#pragma once

#include "ledger/base/crypto.h"
#include "node/replica/clock_skew.h"
#include "node/replica/cosigner_set.h"
#include "node/replica/peer_message.h"
#include "node/replica/ports.h"

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

// Why this node refuses to cosign for any leader.
struct Condition {
    bool fit = true;  // false: recovering
    bool quarantined = false;
    std::vector<PublicKey> faulty;  // log keys of leaders that broke a rule in this term
    TimeMs max_skew_ms = 2'000;
};

class Cosigner {
public:
    // `last` is the newest cosigned head according to the superblock, and `name` the name of the
    // cosign key. Keeps references to the keys.
    Cosigner(
        std::string name, const SigningKey& log, const SigningKey& cosign, const CosignedHead& last
    );

    struct Answer {
        consensus::NodeId to = 0;
        CosignReply reply;
        // The checkpoint with the lines that this node has verified or made.
        ledger::Note good = {};
    };
    // At most one of the three is set. If none is, the request waits until its block is applied
    // here, for at most two seconds, or until its head is in the superblock.
    struct Step {
        std::optional<CosignedHead> head_to_persist;  // persist this, then call marked()
        std::optional<Answer> answer;                 // a refusal, or a repeated cosignature
        bool tree_changed = false;  // the tree no longer has what it cosigned: stop the node
    };

    // `from` gets the answer. With 0 the request never waits. If the request's block is 0, its size
    // alone names the block. Each sender can have one waiting request.
    Step ask(
        consensus::NodeId from,
        const CosignRequest& request,
        TimeMs now,
        const LocalTree& tree,
        const CosignerSet& cosigner_set,
        const Condition& condition
    );
    // Cosigns the newest applied tree for `leader` without a request, after the same checks. Does
    // nothing if one fails or the tree is cosigned already. The leader's request for that tree then
    // gets the same cosignature, without another sync.
    Step offer(
        const CosignVoter& leader,
        TimeMs now,
        const LocalTree& tree,
        const CosignerSet& cosigner_set,
        const Condition& condition
    );
    // Answers the waiting requests that can be decided now. Call it after blocks were applied and
    // with every tick.
    std::vector<Step> retry(
        TimeMs now,
        const LocalTree& tree,
        const CosignerSet& cosigner_set,
        const Condition& condition
    );
    // The superblock with that head has been synced. Signs everything up to it.
    std::vector<Answer> marked(const CosignedHead& head);

    // The newest head that is in the superblock or about to be written there.
    const CosignedHead& last() const { return last_; }

private:
    struct Asked {
        consensus::NodeId from = 0;
        CosignRequest request;
        TimeMs since = 0;
        std::optional<LogSigned> offered = {};  // replaces the request's note
    };
    struct Promised {
        consensus::NodeId to = 0;
        std::uint64_t round = 0;
        ledger::Checkpoint checkpoint;
        std::vector<ledger::NoteLine> lines;  // of the request, verified; empty for an offer
        CosignedHead head;
    };
    struct Question;

    Step decide(const Asked& asked, const Question& question);
    std::optional<Step> reuse_offer(const Asked& asked, const LogSigned& note, TimeMs now);
    ledger::NoteLine log_line(const Promised& promised) const;

    std::string name_;
    const SigningKey& log_;
    const SigningKey& cosign_;
    CosignedHead last_;
    std::map<consensus::NodeId, Asked> held_;
    std::deque<Promised> promised_;
    std::optional<Answer> offered_;  // sent, and not requested yet
    FutureBlockWait ahead_;
};

}  // namespace tanji::node
