// Finds or prompts for the secrets that sending needs and a preview does not: the account salt, the
// event key, the member's signing key and the key that opens accounts. Candidate files are matched
// with the ledger by digest or key ID, so no secret reaches the node.

#pragma once

#include "ledger/carbon/parties/member.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/terms.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/base/edited_files.h"
#include "tools/lib/client/remote.h"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// A member's key that may sign an import.
struct FoundKey {
    std::string file;
    std::string member;
    std::string name_en;
    std::string name_zh;
    bool can_open_accounts = false;
    ledger::Rank rank = ledger::Rank::none;
};

// The files with the secrets for an import.
struct FoundSecrets {
    std::vector<std::string> salts;
    std::vector<std::string> event_keys;  // which the ledger knows, of any year
    std::vector<FoundKey> keys;           // of the members that are closest to these activities
};

// Looks for them in the folder, in its `keys`, and in the `keys` of its subfolders. Files that
// other users may read are left out, as everywhere. Throws a CliError if no node answers.
FoundSecrets find_secrets(
    Remote& remote, const std::filesystem::path& folder, std::string_view methodology
);

// Loads the salt of the options, and fails rather than name other accounts than the lists of
// earlier imports have for `card` or for a cell of the files. A nearly hexadecimal salt needs
// `raw_salt`, unless lists suggest that its raw bytes are in use. An import keeps a digest of the
// salt in `$XDG_STATE_HOME/tanji/salts`, which then replaces the lists. An empty record accepts any
// form.
std::string load_account_salt(
    const CliContext& tool, const ImportOptions& options, const std::string& card = {}
);

// Writes a new account salt into this file.
void make_salt(const std::string& file);

// Prompts for the files that the options lack. REQUIRES: tool.is_interactive().
ImportOptions prompt_secrets(CliContext& tool, ImportOptions options);

// The command line that imports the next file with these answers.
std::string noninteractive_command(const CliContext& tool, const ImportOptions& options);

}  // namespace tanji::tools
