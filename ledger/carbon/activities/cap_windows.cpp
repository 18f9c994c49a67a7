#include "ledger/carbon/activities/cap_windows.h"

#include "ledger/carbon/activities/batch_records.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <vector>

namespace tanji::ledger {
namespace {

struct StoredUse {
    std::uint64_t records = 0;
    Int128 micrograms = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(records, micrograms);
    }
};

// Each of them once.
std::vector<WindowKey> windows_used(
    const Methodology& methodology, const Record& record, Amount micrograms
) {
    if (micrograms <= 0) {
        return {};  // a loss does not use any cap
    }
    auto keys = windows_of(
        methodology, record.account.hex(), record.tag.hex(), date_of(methodology, record)
    );
    std::ranges::sort(keys);
    const auto repeated = std::ranges::unique(keys);
    keys.erase(repeated.begin(), repeated.end());
    return keys;
}

}  // namespace

Bytes CapWindowStore::stored_key(const WindowKey& key) const {
    return schema::window(
        scheme_,
        fmt::format(
            "{}/{}/{}/{}/{}", key.group, name_of(key.per), key.who, name_of(key.window), key.date
        )
    );
}

WindowUse CapWindowStore::read(const WindowKey& key) {
    const auto use = load<StoredUse>(state_, stored_key(key)).value_or(StoredUse{});
    return {.records = use.records, .micrograms = use.micrograms};
}

void CapWindowStore::write(const WindowKey& key, const WindowUse& use) {
    const Bytes stored = stored_key(key);
    if (use.records == 0 && use.micrograms == 0) {
        state_.erase(stored);
    } else {
        save(state_, stored, StoredUse{.records = use.records, .micrograms = use.micrograms});
    }
}

Date date_of(const Methodology& methodology, const Record& record) {
    return civil_from_day(counted_day(methodology, record.start, record.end));
}

void lower_windows(
    const Methodology& methodology, const Record& record, Amount micrograms, Windows& windows
) {
    for (const WindowKey& key : windows_used(methodology, record, micrograms)) {
        WindowUse use = windows.read(key);
        use.records -= std::min<std::uint64_t>(use.records, 1);
        use.micrograms -= std::min<Int128>(use.micrograms, micrograms);
        windows.write(key, use);
    }
}

void raise_windows(
    const Methodology& methodology, const Record& record, Amount micrograms, Windows& windows
) {
    for (const WindowKey& key : windows_used(methodology, record, micrograms)) {
        const WindowUse use = windows.read(key);
        windows.write(key, {.records = use.records + 1, .micrograms = use.micrograms + micrograms});
    }
}

}  // namespace tanji::ledger
