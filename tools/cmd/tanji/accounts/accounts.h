// The life cycle of user accounts: `tanji open`, `tanji grant`, and `tanji account` for key
// rotation, recovery, freezing, closing and erasure. A new key signs the command that adds it
// (proof of possession), and the ledger gets only a salted commitment to the owner's name.
// OpenedAccounts opens accounts in bulk for the importer, which may safely repeat that.

#pragma once

#include "ledger/base/ids.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/client/compose.h"

#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

struct CardOptions {
    std::string card;
    std::string account_salt;
    std::string cards;
    bool raw_salt = false;
};
void show_account_of_card(CliContext& tool, const CardOptions& options);

class Group;
// Adds `tanji account forget`.
void register_forget(Group& account);

// Remembers which accounts this machine has already opened on a ledger, so that an import opens
// each only once. The list is in `$XDG_STATE_HOME/tanji/accounts/<ledger id>`.
class OpenedAccounts {
public:
    OpenedAccounts(const CliContext& tool, LedgerInfo facts);

    // Opens the accounts that are not on the list, in requests of at most 500 commands. An account
    // that already exists is fine. The owner commitment hides an empty text; its salt is derived
    // from `owner_secret`, so that it cannot be opened by guessing.
    std::size_t open(
        Remote& remote,
        const std::set<UserId>& accounts,
        const SigningKey& operator_key,
        std::string_view owner_secret
    );

private:
    void open_some(
        Remote& remote,
        const std::vector<UserId>& accounts,
        const SigningKey& operator_key,
        std::string_view owner_secret
    );
    void save() const;

    const CliContext& tool_;
    LedgerInfo facts_;
    std::set<std::string> known_;
};

// The body of account.open for a user.
std::string user_body(const UserId& account, const std::vector<PublicKey>& keys, const Hash& owner);

}  // namespace tanji::tools
