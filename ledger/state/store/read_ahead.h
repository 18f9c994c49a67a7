// Adaptive readahead for the rows of accounts. Issuance, revocations and sweeps visit thousands of
// accounts in key order. Once the lookups of one kind of rows ascend, a range scan fills a window
// that answers the next ones, also for absent rows. A window with too few hits doubles the run of
// lookups that the next one needs (exponential backoff). No result depends on the windows.

#pragma once

#include "ledger/state/store/store.h"

#include <array>
#include <cstddef>
#include <utility>
#include <vector>

namespace tanji::ledger {

class ReadAhead : public Reader {
public:
    // Keeps the reference. The reader must stay as it is, and only one thread may use this one.
    explicit ReadAhead(const Reader& below) : below_(below) {}

    std::optional<Bytes> get(ByteView key) const override;
    TagValues tags(std::span<const Tag> wanted) const override { return below_.tags(wanted); }
    void scan(ByteView from, ByteView until, const Visit& visit) const override {
        below_.scan(from, until, visit);
    }
    void scan_reverse(ByteView from, ByteView until, const Visit& visit) const override {
        below_.scan_reverse(from, until, visit);
    }

private:
    static constexpr ByteView kinds = "a6Huq";  // accounts, guards, holdings, purses, lots
    static constexpr std::size_t run_min = 16;

    struct Window {
        Bytes from;
        Bytes until;                                // empty if there is no window
        std::vector<std::pair<Bytes, Bytes>> rows;  // all in [from, until)
        std::size_t hits = 0;
        // The ascending run of lookups that missed the window.
        Bytes first;
        Bytes last;
        std::size_t run = 0;
        std::size_t run_needed = run_min;
    };

    // Handles a miss. Returns whether the window now begins at the key.
    bool advance(Window& window, ByteView key) const;

    const Reader& below_;
    mutable std::array<Window, kinds.size()> windows_;
};

}  // namespace tanji::ledger
