// Reads the end date of the certificate that an https server presents.

#pragma once

#include "api/client/client.h"
#include "ledger/base/time.h"

#include <optional>

namespace tanji::api {

// Makes one TLS handshake, and sends no request. Nothing for http, or if the handshake fails.
std::optional<TimeMs> served_certificate_end(const ClientSettings& server);

}  // namespace tanji::api
