// Renders a dossier's README.html in Chinese and English. The facts about each entry come from
// running `tanji verify` on the folder itself. The module also declares the options of `tanji
// dossier`.

#pragma once

#include "tools/cmd/terminal/cli_context.h"

#include <string>
#include <vector>

namespace tanji::tools {

struct DossierOptions {
    std::string id;  // of a command, batch, retirement or redemption; BATCH/RECORD; or a code
    std::string folder;
    std::vector<std::string> added;  // files whose SHA-256 the ledger has, such as a report
    bool with_records = false;       // of a whole batch; needs a token that may read them
    std::string account;             // of the holder; empty: the account remembered for --key
    std::string name;                // of the person behind a retirement
    std::string salt;
};
// Puts everything that proves one matter into a folder, with a readable summary.
void make_dossier(CliContext& tool, const DossierOptions& options);

}  // namespace tanji::tools
