// The rate limiting policy: which token bucket pays for a request, and how much. A signer pays only
// for its own valid signatures, so forged commands cannot exhaust another's limit. Also finds the
// client address to charge, behind a trusted reverse proxy or within an IPv6 /64.

#pragma once

#include "api/http/exchange.h"
#include "api/http/framing.h"
#include "api/http/token_buckets.h"
#include "api/service/service.h"
#include "ledger/base/result.h"

#include <expected>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {
class View;
}

namespace tanji::api {

class Observer;

// The rate limit of each payer. The settings `rate.*` replace these.
struct Rates {
    Rate ip{.burst = 200, .per_second = 50};        // an address
    Rate member{.burst = 1200, .per_second = 600};  // a member
    Rate signer{.burst = 20, .per_second = 5};      // the key of an account
    Rate compute{.burst = 20, .per_second = 5};     // an address, for recompute and estimate
};

// Decides who pays for a request, and how many tokens. This is the whole rule:
//
//   request                                    payer                                        tokens
//   a read                                     the member of a verified token or of a       1
//                                              remembered grant, or else the address
//   recompute and estimate                     the address, from a bucket of its own        1
//   a tile or checkpoint of the log            the address, which is delayed, not refused   1
//   a command with good signatures             its signer: the member, or the account key   1
//   a command that cannot be read or verified  its sender: the payer of a read              1
//   a command whose outcome is known           its sender                                   1
//   a dry run                                  its sender                                   2
//   a command that the node could not decide   nobody
//   probes, metrics, witnesses, administration nobody
//
// Each command of a group is charged like that. While a group is checked, its sender has paid an
// advance of 1 token for every 10 commands and every 10 signatures of single commands, because a
// group can have more commands than the bucket of an address has tokens. A group that is refused as
// a whole costs the sender 1 token. Unless a registered key has signed the group, the node checks
// only 2 signatures or 2 KiB for each token of a full bucket, and refuses the remaining commands.
//
// A line of NDJSON has a surcharge of 1 token for every full 2 KiB, and for every 2 signatures
// after the first. The sender pays it before that work, and gets it back if a registered key pays
// for the command. So a bucket also limits the work for large commands.
//
// Thread-safe.
class RateLimits {
public:
    RateLimits(const Rates& rates, Observer& observer) : rates_(rates), observer_(observer) {}

    // --- In admission control, when only the request head is known ---

    // The bucket that was empty. The reply names it in its headers.
    struct Refused {
        TokenBucket bucket;
        TokenBuckets::Verdict verdict;

        Error error() const;
    };
    // Charges a request for what its head shows. For a command it only checks that the sender's
    // bucket is not empty. `credential_is_valid` is false if the request will be refused anyway.
    std::expected<void, Refused> charge_head(const Request& request, bool credential_is_valid);

    // Whether a client that is too fast is delayed on this route instead of refused.
    static bool is_throttled(const Route& route);
    // Takes a token for a throttled route. False if there is none yet.
    bool try_acquire(const Request& request, TimeMs now);

    // --- For a command, when its envelope has been read ---

    struct Payers {
        TokenBucket sender;
        TokenBucket signer;
        TimeMs at = 0;              // when the request came
        std::uint32_t advance = 0;  // what the sender has paid for a group, or as a surcharge
    };
    // Charges the sender in advance. Refuses with rate_limited if the bucket of the sender or of
    // the signer is empty.
    Result<Payers> charge_sender(
        const Request& request,
        const ledger::Envelope& envelope,
        const ledger::View& view,
        bool dry_run
    );
    // Charges the signer, and gives the sender its tokens back. REQUIRES: the signatures are
    // good. Refuses with rate_limited if the signer's bucket has become empty.
    Status charge_signer(const Payers& payers);
    // Gives one token back, for a command that the node could not decide.
    void refund_tokens(const TokenBucket& payer, TimeMs at);

    // Takes the surcharge of a line from the sender, and returns it. Refuses with rate_limited
    // unless that leaves a token for the command.
    Result<std::uint32_t> charge_size(const Request& request, std::size_t bytes);
    Result<std::uint32_t> charge_signatures(const Request& request, std::size_t count);

    // --- For a group ---

    // Like charge_sender(), but takes the advance. REQUIRES: there is a command.
    Result<Payers> charge_advance(
        const Request& request, std::span<const ledger::Envelope> commands, const ledger::View& view
    );
    void refund_advance(const Payers& payers);
    // How many of the commands may be checked. REQUIRES: all have the same first signature.
    static std::size_t commands_to_check(
        const Payers& payers, std::span<const ledger::Envelope> commands, const ledger::View& view
    );
    // Refuses with rate_limited if the bucket does not have these tokens.
    Status charge(const TokenBucket& payer, std::uint32_t tokens, TimeMs at);

    // Charges the sender of a request that cannot be read as a command.
    void charge_unreadable(const Request& request);

    // --- For read grants, which only a handler can verify ---

    // The member pays for later requests with this grant. REQUIRES: one of its keys signed it.
    void remember_grant(const std::string& grant, const std::string& member, TimeMs not_after);
    std::optional<std::string> payer_of_grant(const Request& request) const;

private:
    struct GrantPayer {
        std::string member;
        TimeMs not_after = 0;
    };

    Result<std::uint32_t> surcharge(const Request& request, std::size_t tokens);
    TokenBucket sender_of(const Request& request) const;
    TokenBucket signer_of(
        const Request& request, const ledger::Envelope& envelope, const ledger::View& view
    ) const;
    std::expected<void, Refused> apply_verdict(
        const TokenBucket& bucket, const TokenBuckets::Verdict& verdict
    );

    const Rates rates_;
    Observer& observer_;
    TokenBuckets buckets_{65'536};
    mutable std::mutex grants_mutex_;
    std::map<std::string, GrantPayer> grants_;
};

// Finds the client address that a request counts against. Behind a proxy, every connection comes
// from the proxy's address, and the client's address is in X-Forwarded-For. That field is used only
// if the operator lists the proxy as trusted. Only its last entry is used, because the proxy itself
// added it; a client can invent the earlier ones.
class TrustedProxies {
public:
    // Trusts no proxy.
    TrustedProxies() = default;
    // REQUIRES: each is an address, or a network as `10.0.0.0/8` or `2001:db8::/32`.
    explicit TrustedProxies(const std::vector<std::string>& networks);

    bool trusts(std::string_view address) const;
    // The client's address: `peer` itself, or the client that `peer` names if it is a trusted
    // proxy.
    std::string caller(std::string_view peer, const std::vector<Field>& fields) const;

private:
    struct Networks;
    std::shared_ptr<const Networks> networks_;
};

// Turns an IPv4 address that is mapped into IPv6 back into IPv4. Text that is not an address stays
// unchanged.
std::string unmap_ipv4(std::string_view address);

// The name under which an address is rate limited. One household or server usually has a whole /64
// of IPv6 addresses, so all addresses of a /64 share one name.
std::string rate_limit_key(std::string_view address);

}  // namespace tanji::api
