// The nodes of the settings: which of them the member trusts, which are in use, and the connections
// to them. A node is out of use while it has another history (ledger_watch.h) or the others outvote
// its clock (clock.h). One that fails is away, and is asked last until a probe finds it ready.
// Any thread may call the pool. An answer is a single node's word, so only the clients of
// node_client.h and agreed_client.h can ask.

#pragma once

#include "ledger/base/crypto.h"
#include "tools/gateway/core/answer.h"
#include "tools/gateway/core/bulkhead.h"
#include "tools/gateway/core/clock.h"
#include "tools/lib/client/remote.h"

#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace tanji::gateway {

// 32 random hexadecimal digits.
std::string random_id();

// Without the slashes at its end.
std::string node_url(const std::string& url);

// A shorter time without contact counts as a restart.
inline constexpr TimeS unnoticed_absence_s = 600;

class NodePool {
public:
    using Request = std::function<tools::Reply(tools::Remote&)>;
    using Urls = std::vector<std::string>;

    // More threads than these get no response instead of waiting for a node.
    static constexpr std::size_t callers_max = 512;

    NodePool(const Urls& urls, const Urls& trusted);

    // All nodes of the settings, each once.
    const Urls& urls() const { return urls_; }
    bool is_trusted(const std::string& url) const;
    // The first trusted node of the settings.
    std::string first_trusted() const;
    // So many untrusted nodes must agree: more than the ledger tolerates as dishonest, and two at
    // least.
    std::size_t quorum() const;
    // Whether the settings have that many.
    bool has_fallback() const;

    // The trusted nodes in use, in the order of the settings. Those that are away come last. With a
    // fallback they are left out, so that no caller waits for a node that hangs.
    Urls trusted_urls() const;
    // The untrusted nodes in use. One that has failed or was demoted comes last.
    Urls other_urls() const;
    void demote(const std::string& url);

    // --- Health ---

    // A short read that only a node with a leader answers. It does not queue behind other calls.
    // It is skipped if the node is ready, and was probed within `interval`.
    void probe(const std::string& url, std::chrono::milliseconds interval = {});
    void probe_all();
    struct Readiness {
        bool has_trusted = false;  // that is not away
        // By the last probes alone, so that one failed request changes neither.
        bool has_quorum = false;  // of the others
        bool can_serve = false;   // a trusted node, or that quorum
        Answer failure = {};      // the last one of a trusted node
    };
    Readiness readiness() const;
    // Whether the nodes do not confirm this machine's clock. After a jump, it first asks them.
    bool is_clock_wrong();

    // --- For the detection of losses (ledger_watch.h, recovery.h) ---

    // Asks only these nodes. After a change of them or of the ledger, calls that are under way get
    // no response.
    void use(const Hash& ledger, const Urls& urls);
    // While there is a reason, only probes reach a node.
    void suspend(const std::optional<Message>& reason);
    std::optional<Message> suspension() const;
    // `check` runs before a trusted node's reply is returned that suggests another ledger or a
    // shorter log. REQUIRES: no other thread runs.
    void on_doubt(std::function<void()> check) { check_ledger_ = std::move(check); }

    // A time between two replies that was longer than unnoticed_absence_s.
    struct Absence {
        TimeS from = 0;
        TimeS until = 0;
        bool was_paused = false;  // the machine's uptime lacks that time, as in a resumed snapshot
    };
    Absence last_absence() const;
    // Whether the next reply will end an absence.
    bool is_out_of_contact() const;

private:
    friend class NodeClient;
    friend class AgreedClient;

    static constexpr std::size_t connections_max = 48;  // a node accepts 64 from one address

    struct Node {
        std::string url;
        std::size_t position = 0;  // in the settings
        bool is_trusted = false;
        Bulkhead bulkhead{connections_max, callers_max};
        // `mutex_` guards what follows.
        bool has_known_history = true;
        std::optional<Answer> failure = {};  // while it is away
        bool passed_probe = true;
        std::uint64_t demotion = 0;
        std::chrono::steady_clock::time_point probed_at = {};
        TreeSize certified = 0;
        std::uint64_t generation = 0;                              // counts the changes by use()
        std::map<unsigned, std::vector<tools::Remote>> idle = {};  // by timeout
    };

    // The answer of that node. It waits briefly if the node limits its rate. `may_wait` is false if
    // the caller has other nodes to ask: the timeout is then five seconds.
    Answer ask(const std::string& url, const Request& request, bool may_wait = true);
    // The answer of the first trusted node that can serve.
    Answer ask_trusted(const Request& request);

    Node& node_at(const std::string& url);
    std::vector<const Node*> nodes_in_use(bool is_trusted) const;
    void note_contact(const tools::Reply& reply);
    void check_if_doubtful(Node& node, const tools::Reply& reply, TreeSize certified_before);

    Urls urls_;
    std::list<Node> nodes_;
    std::function<void()> check_ledger_;

    std::mutex jump_mutex_;  // guards the next member
    TimeMs probed_offset_ = 0;

    mutable std::mutex mutex_;  // guards what follows
    Hash ledger_;
    std::optional<Message> suspension_;
    std::uint64_t demotions_ = 0;
    TimeS last_contact_ = 0;
    TimeS uptime_at_contact_ = 0;
    Absence absence_;
};

}  // namespace tanji::gateway
