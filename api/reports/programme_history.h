// A programme's months and prices under all its versions. A new version changes nothing that this
// says about a month that has ended.

#pragma once

#include "ledger/carbon/points/programme.h"

#include <vector>

namespace tanji::api {

class ProgrammeHistory {
public:
    ProgrammeHistory(const ledger::Reader& reader, const ledger::Programme& newest);

    // The month in which the ledger booked an entry of that time, in the zone then in force.
    ledger::Month month_at(TimeMs time) const;
    // The month's last price, in micro-units for a point.
    Amount price_in(ledger::Month month) const;
    // Whether that price was in force from the start of `first` to the end of `last`.
    bool has_one_price(ledger::Month first, ledger::Month last) const;

private:
    struct Version {
        ledger::Programme terms;
        ledger::Month published = 0;  // never before that of its predecessor
    };

    std::vector<Version> versions_;  // oldest first
};

}  // namespace tanji::api
