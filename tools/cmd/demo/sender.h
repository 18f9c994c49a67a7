// Signs the commands of the demo's members and executes them synchronously, on a running node or on
// a ledger in memory. Ids and salts come from a deterministic generator (HMAC-SHA-256 over a
// counter) that is keyed with the seed.

#pragma once

#include "api/service/service.h"
#include "ledger/base/crypto.h"
#include "ledger/base/result.h"
#include "node/storage/startup.h"
#include "tools/cmd/demo/alliance.h"
#include "tools/lib/client/commands.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace tanji::node {

// Random numbers derived from the seed and a name, so that a demo can be repeated byte for byte.
class SeededRandom {
public:
    SeededRandom(std::uint64_t seed, std::string_view name)
        : key_(fmt::format("tanji/demo-data@v1\n{}\n{}", seed, name)) {}

    Hash hash() { return hmac_sha256(key_, std::to_string(count_++)); }
    std::uint64_t below(std::uint64_t limit) { return read_u64(hash().view()) % limit; }
    template <typename Fixed>
    Fixed fixed() {
        return *Fixed::from(Bytes(hash().view().substr(0, Fixed::length)));
    }

private:
    std::string key_;
    std::uint64_t count_ = 0;
};

// The ledger that a demo fills: that of a running node, or one without nodes (history.h).
class DemoLedger {
public:
    virtual ~DemoLedger() = default;
    // Waits for the outcome, which can be a refusal.
    virtual Result<ledger::CommandOutcome> execute(ledger::Envelope command, Bytes attachment) = 0;
    virtual std::shared_ptr<const ledger::View> view() const = 0;
    virtual TimeMs now_ms() const = 0;

protected:
    DemoLedger() = default;
    DemoLedger(const DemoLedger&) = delete;
    DemoLedger& operator=(const DemoLedger&) = delete;
};

class RunningLedger : public DemoLedger {
public:
    // REQUIRES: `service` outlives this object.
    explicit RunningLedger(api::Service& service) : service_(service) {}

    Result<ledger::CommandOutcome> execute(ledger::Envelope command, Bytes attachment) override;
    std::shared_ptr<const ledger::View> view() const override { return service_.local(); }
    TimeMs now_ms() const override { return service_.now_ms(); }

private:
    api::Service& service_;
};

class DemoSender {
public:
    using Keys = std::vector<const SigningKey*>;

    // REQUIRES: `ledger` and `alliance` outlive this object.
    DemoSender(DemoLedger& ledger, const DemoAlliance& alliance, std::uint64_t seed);

    // Sends a command and waits for the outcome. A refusal by the ledger is returned as an error.
    // If `id` is zero, a new one is drawn.
    Result<ledger::CommandOutcome> send(
        const tools::Draft& draft, const Keys& keys, CommandId id = {}, Bytes attachment = {}
    );

    const SigningKey* key_of(const std::string& member) const { return &alliance_.keys.at(member); }
    Keys governors() const;
    const ledger::Genesis& genesis() const { return alliance_.genesis; }
    CommandId draw_id() { return dice_.fixed<CommandId>(); }
    Hash draw_hash() { return dice_.hash(); }
    std::shared_ptr<const ledger::View> view() { return ledger_.view(); }
    TimeMs now() { return ledger_.now_ms(); }

private:
    DemoLedger& ledger_;
    const DemoAlliance& alliance_;
    SeededRandom dice_;
};

// The demo throws the error if it cannot be set up.
template <typename Value>
Value must(Result<Value> result) {
    if (!result) {
        throw StartError{.message = result.error().detail};
    }
    if constexpr (!std::is_void_v<Value>) {
        return std::move(*result);
    }
}

}  // namespace tanji::node
