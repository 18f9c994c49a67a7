// Renders a dossier's README.html in Chinese and English, with a small Mustache-like template
// engine that HTML-escapes every value. The facts about each entry come from running `tanji verify`
// on the folder itself. The module also declares the options of `tanji dossier`.

#pragma once

#include "ledger/base/json.h"
#include "tools/cmd/terminal/cli_context.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// Fills facts into `form`, an HTML template with these tags:
//
//     {{name}}               a text or number
//     {{name|count}}         1,234
//     {{name|day}}           2026-12-04 as people write it
//     {{#name}} … {{/}}      for each element of a list, which then is asked first for names; once
//                            for a text; not at all if the fact is missing or empty
//     {{#name=word}} … {{/}} if the text is this word
//     {{^name}} … {{/}}      if the fact is missing or empty
std::string filled_form(std::string_view form, const JsonValue& facts, std::string_view language);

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
