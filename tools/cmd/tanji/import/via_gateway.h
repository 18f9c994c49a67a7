// `tanji import --via`: uploads a file to the provider's gateway, which holds it, shows its balance
// and preview, and asks. Whatever is not accepted is discarded, so the same file can come again. An
// upload is named after its content, so a repeated command resumes it. It needs no node or secret
// other than the API key.

#pragma once

#include "tools/cmd/tanji/import/import_options.h"

namespace tanji::tools {

void import_via_gateway(const CliContext& tool, const ImportOptions& options);

// Fails unless the provider's gateway answers that it does not report this methodology. The ledger
// has no addresses of gateways, so this asks the one of the founding plan beside --key or in the
// present folder, the one that --via used last, and `named`. Without any address, `named` can be
// `none`. REQUIRES: the provider has a service key for reporting.
void stop_beside_gateway(
    const CliContext& tool,
    const Hash& ledger,
    const std::string& provider,
    std::string_view methodology,
    const std::string& named
);

}  // namespace tanji::tools
