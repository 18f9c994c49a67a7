// The gateway's only client of the nodes. Any thread may call it. It pools failover clients
// (remote.h), authenticates with read grants that the gateway's key signs, and waits briefly when a
// node limits its rate. It also keeps the gateway's clock: the header Date of each reply shows how
// far this machine's clock differs from the node's.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/time.h"
#include "ledger/log/envelope.h"
#include "ledger/log/record.h"
#include "tools/gateway/core/bulkhead.h"
#include "tools/gateway/core/fields.h"
#include "tools/lib/client/remote.h"
#include "tools/lib/client/replies.h"

#include <atomic>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

// The response of a node, a peer or another server.
struct Answer {
    int status = 0;       // 0: there was none
    JsonValue json = {};  // null unless the body is one JSON value
    std::string text = {};

    bool ok() const { return status >= 200 && status < 300; }
    std::string code() const { return json.text_in("code"); }
    // The same refusal for the gateway's own caller. No response, or a refusal of the gateway's
    // credential, is 503.
    Problem problem() const;
};

// Getters for the fields of a node's reply that decide a payment. The lenient ones of json_fields.h
// would read a missing field as 0 or empty, and so could pay twice or never. These throw a Failure
// that names the field. required_field() also accepts null.
const JsonValue& required_field(const JsonValue& object, std::string_view name);
std::string required_text(const JsonValue& object, std::string_view name);
std::int64_t required_number(const JsonValue& object, std::string_view name);
Amount required_amount(const JsonValue& object, std::string_view name);
const JsonValue::Array& required_list(const JsonValue& object, std::string_view name);

// One record of a batch, with the ledger's result.
struct BatchRecord {
    std::int64_t index = 0;
    std::optional<ledger::Record> record;  // nothing if it was erased
    std::string outcome;                   // such as `counted`; empty if it was erased
    Amount micrograms = 0;
    // What has happened to the record since: nothing, `excluded`, `revoked`, `freed` or `replaced`.
    std::string later;
};
// Reads a line of GET /v1/activities/{id}/records. Throws like required_field().
BatchRecord read_batch_record(const JsonValue& line);

// If the gateway's clock and the node's differ by more than this, one of them is wrong.
inline constexpr TimeMs clock_tolerance_ms = 300'000;
// Requests are served up to this lead, which covers a wrong time zone.
inline constexpr TimeMs clock_lead_served_ms = 86'400'000;
// How far this machine's clock is ahead of the node's, as of the last reply. It shows a jump of
// this clock at once.
TimeMs clock_lead_ms();

// For all that the gateway signs or stores: this machine's clock, or the node's if this one is
// behind, or leads by more than the tolerance.
TimeMs clock_ms();
TimeS now();
// For the expiry of tokens and API keys, which no reply of a node may revive: the later clock.
// While this one leads by more than the tolerance, time continues from when the two last agreed, if
// they have since the start.
TimeS credential_time();
// In the ledger's time zone.
Day day_of(TimeS time);
inline Day today() {
    return day_of(now());
}
// 32 random hexadecimal digits.
std::string random_id();

// Whether a member, as GET /v1/members/{member} has it, is active and has the role now, for
// this slug if there is one.
bool has_role(const JsonValue& member, std::string_view role, std::string_view slug = {});

// These fields of an object, for comparisons.
std::string fields_text(const JsonValue& object, std::initializer_list<const char*> names);
// What two nodes must say alike about a batch. Other fields can differ between releases.
std::string batch_essentials(const JsonValue& batch);
// 503 `node_unavailable`.
Problem nodes_disagree();

// A shorter time without contact counts as a restart.
inline constexpr TimeS unnoticed_absence_s = 600;

class NodeClient {
public:
    // More threads than these get no response instead of waiting for a node.
    static constexpr std::size_t callers_max = 512;

    NodeClient(const std::vector<std::string>& urls, const std::string& key_file);

    // Learns the ledger and the key's owner. Throws Failure unless the ledger has rules 4 and the
    // key is a valid service or till key.
    void connect();

    // These are known after connect().
    const tools::LedgerInfo& ledger() const { return *ledger_; }
    const std::string& member() const { return member_; }
    bool is_till() const { return is_till_; }
    bool may_sign(std::string_view type) const;

    // The ledger's rules version, as of the last refresh_rules(). Governors can activate a new
    // version at any time, so each instance refreshes it every few seconds until it is the newest
    // that this release knows.
    std::uint64_t rules() const { return rules_; }
    // Asks a node, and returns rules(). Throws like read().
    std::uint64_t refresh_rules();

    const SigningKey& key() const { return key_; }
    const std::string& key_file() const { return key_file_; }
    // The URL of the first node in the settings.
    std::string first_node() const;
    // The header fields Authorization and Tanji-Purpose, valid for five minutes at least.
    tools::Fields credential();

    // These return any status. `fields` are added to the credential, or replace its purpose.
    Answer get(std::string_view target, const tools::Fields& fields = {});
    // A body of several lines is sent as NDJSON.
    Answer post(std::string_view target, std::string_view body);
    // A GET with a member's bearer token. A token is valid only at the node that made it, so this
    // asks the first node, and never fails over.
    Answer get_with_token(std::string_view target, const std::string& token) const;
    // A client without the gateway's credential, for one thread. Use it for public data: for a
    // member, the node would also read each batch's records.
    tools::Remote anonymous() const;

    // Whether a single node's word is not enough: the gateway is careful, and has several nodes.
    bool needs_agreement() const { return distrusts_single_node && urls_.size() > 1; }
    // Like get(). If agreement is needed, the answer is 503 unless two nodes give the same
    // status and `essentials`. If `fields` is nullopt, it sends no credential.
    Answer get_agreed(
        std::string_view target,
        const std::function<std::string(const Answer&)>& essentials,
        const std::optional<tools::Fields>& fields = tools::Fields()
    );

    // Returns the dry run's success or final refusal. Throws if a later attempt may succeed, so
    // that the calling job runs again soon.
    Answer dry_run(std::string_view target, std::string_view body);
    // Signs and sends a command without the outbox, for callers that can see on the ledger whether
    // it was executed. A dry run comes first, because the log would keep a refused command.
    // Returns and throws like dry_run().
    Answer execute(const tools::Draft& draft, std::string_view query = {});

    // The body of a successful GET. Otherwise throws its problem().
    JsonValue read(std::string_view target);
    // This and read_records() use get_agreed().
    client::Batch read_batch(const std::string& id);
    // Calls `take` for each element of a list, page by page.
    void each(const std::string& target, const std::function<void(const JsonValue&)>& take);
    // There are none if the node has pruned them.
    std::vector<BatchRecord> read_records(const std::string& batch);

    // A short read that only a node with a leader answers. It does not queue behind other calls.
    Answer probe();
    // Whether the clock leads by more than the tolerance. After a jump, it first asks a node.
    bool is_clock_ahead();

    // A signed command as an envelope, valid for `command_seconds`. `id` is 32 hexadecimal digits.
    std::string command(std::string_view id, const tools::Draft& draft) const;
    // Adds the gateway's signature to an envelope of any payload type.
    std::string sign(ledger::Envelope envelope) const;

    // --- For the detection of losses (ledger_watch.h, recovery.h) ---

    // All nodes of the settings, each once.
    const std::vector<std::string>& urls() const { return urls_; }
    // Those in use. One that has failed in get_agreed() comes last.
    std::vector<std::string> usable_urls() const;
    // Signs for this ledger, and asks only these nodes. After a change, calls that are under way
    // get no response.
    void use(const Hash& id, const std::vector<std::string>& urls);
    // While there is a reason, only probe() reaches a node.
    void suspend(const std::optional<Message>& reason);
    std::optional<Message> suspension() const;
    // `check` runs before a reply is returned that suggests another ledger or a shorter log.
    // REQUIRES: no other thread runs.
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

    TimeS command_seconds = 120;
    bool distrusts_single_node = false;

private:
    static constexpr std::size_t connections_max = 48;  // a node accepts 64 from one address

    // Asks that node, or else any.
    Answer ask(
        const std::function<tools::Reply(tools::Remote&)>& request, const std::string& url = {}
    );
    tools::Fields with_credential(const tools::Fields& fields);
    void note_contact(const tools::Reply& reply);
    void check_if_doubtful(
        const std::string& url,
        const tools::Reply& reply,
        const std::map<std::string, TreeSize>& before
    );

    std::vector<std::string> urls_;
    std::function<void()> check_ledger_;
    std::string key_file_;
    SigningKey key_;
    std::list<tools::LedgerInfo> ledgers_{1};  // earlier ones stay, because threads may read them
    std::atomic<const tools::LedgerInfo*> ledger_ = &ledgers_.back();
    std::atomic<std::uint64_t> rules_ = 0;
    std::string member_;
    bool is_till_ = false;
    std::vector<std::string> types_;

    Bulkhead bulkhead_{connections_max, callers_max};
    std::mutex jump_mutex_;  // guards the next member
    TimeMs probed_offset_ = 0;

    mutable std::mutex mutex_;  // guards what follows
    tools::ClientOptions options_;
    std::vector<std::string> usable_urls_;
    std::optional<Message> suspension_;
    std::uint64_t generation_ = 0;               // counts the changes by use()
    std::map<std::string, TreeSize> certified_;  // by node
    TimeS last_contact_ = 0;
    TimeS uptime_at_contact_ = 0;
    Absence absence_;
    std::multimap<std::string, tools::Remote> idle_;  // by their nodes
    std::string grant_;
    TimeS granted_at_ = 0;
};

}  // namespace tanji::gateway
