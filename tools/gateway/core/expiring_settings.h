// The state with what Today needs from the core's settings to find their end dates.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

struct ExpiringSettings {
    std::map<std::string, ApiKey> api_keys;
    api::ProxySettings proxy;  // through which certificates are read
};

}  // namespace tanji::gateway
