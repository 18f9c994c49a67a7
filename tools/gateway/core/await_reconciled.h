// Lets a request wait for a part's reconciliation (recovery.h), if its answer depends on it.

#pragma once

#include "tools/gateway/core/recovery.h"

#include <mutex>
#include <string>

namespace tanji::gateway {

// Like reconcile_if_due(). REQUIRES: outside the part's jobs.
inline void await_reconciled(Gateway& gateway, const std::string& part) try {
    need_reconciled(gateway, part);
} catch (const ReconciliationDue&) {
    static std::mutex mutex;  // so that all waiting requests share one connection
    const std::scoped_lock lock(mutex);
    gateway.db().exclusively("jobs " + part, true, [&] { reconcile_if_due(gateway, part); });
}

}  // namespace tanji::gateway
