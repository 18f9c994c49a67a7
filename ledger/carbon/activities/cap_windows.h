// Stores the usage of a scheme's caps (ledger/carbon/methodology/cap.h) in the ledger's state, one
// row per window, and gives usage back when a record is freed. A window is the day or month to
// which a cap applies.

#pragma once

#include "ledger/carbon/methodology/cap.h"
#include "ledger/log/record.h"
#include "ledger/state/store/overlay.h"

#include <string>
#include <string_view>

namespace tanji::ledger {

class CapWindowStore : public Windows {
public:
    // Keeps the reference.
    CapWindowStore(State& state, std::string scheme) : state_(state), scheme_(std::move(scheme)) {}

    WindowUse read(const WindowKey& key) override;
    void write(const WindowKey& key, const WindowUse& use) override;

private:
    Bytes stored_key(const WindowKey& key) const;

    State& state_;
    std::string scheme_;
};

// The date of counted_day().
Date date_of(const Methodology& methodology, const Record& record);

// Subtracts the record and its micrograms from each of its windows, but never below zero.
void lower_windows(
    const Methodology& methodology, const Record& record, Amount micrograms, Windows& windows
);
// Adds them, even beyond the caps.
void raise_windows(
    const Methodology& methodology, const Record& record, Amount micrograms, Windows& windows
);

}  // namespace tanji::ledger
