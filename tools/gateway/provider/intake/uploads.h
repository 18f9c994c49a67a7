// Takes a file over HTTP, in parts, and delivers it like one of the inbox. The parts are appended
// to a file in the inbox's folder `.uploads`, which all instances share. Stored bytes never change,
// so a repeated part is harmless. Once the file is read, a receipt with the answer replaces
// it, for a caller that has timed out. An upload belongs to one API key.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Also adds the job that deletes uploads and receipts after a week without change.
void add_upload_routes(Gateway& gateway);

}  // namespace tanji::gateway
