// Keeps batches from stalling the tills. One thread of a node executes all commands, so a sale
// waits for any batch that is being checked or issued. Shops count as selling while the ledger has
// a recent purchase. At other times, nothing is limited or delayed. Not thread-safe.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <chrono>

namespace tanji::gateway {

class Pacer {
public:
    // While shops sell, a batch should have so many records. It takes about as long as a sale.
    static constexpr std::size_t small_batch = 250;

    explicit Pacer(Gateway& gateway) : gateway_(gateway) {}

    // Asks a node at most once a second.
    bool shops_sell();
    // Call these before and after sending the commands of a batch. While shops sell, wait() leaves
    // the node three quarters of the time, or after a large batch 99 %, but at most 30 seconds.
    void wait();
    void note_batch(std::size_t records);

private:
    using Clock = std::chrono::steady_clock;

    Gateway& gateway_;
    TimeS last_sale_ = 0;
    Clock::time_point next_look_;
    Clock::time_point began_;
    Clock::time_point ready_;
};

}  // namespace tanji::gateway
