// Loads methodologies, factor sets and the genesis file, from a node or from local files, and
// validates them with the ledger's parsers. It also picks the default factor set and scheme, and
// fails rather than guess if the choice is ambiguous. Event keys are matched by their digests.

#pragma once

#include "ledger/carbon/methodology/factor_set.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/terms.h"
#include "tools/lib/base/edited_files.h"
#include "tools/lib/client/remote.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// Loads a document: from the node if it is named by a ref, otherwise from a file. Without `remote`,
// only files are possible.
ledger::Methodology load_methodology(Remote* remote, const std::string& ref_or_file);
ledger::FactorSet load_factors(Remote* remote, const std::string& ref_or_file);
// The `ref` of an entry in a node's list. Throws unless it is one, so that no node names a file.
std::string listed_ref(const JsonValue& entry);
// The same, or if `ref_or_file` is empty the node's newest set with the factors of the methodology.
// Fails if sets of several names have them. If the newest set has a factor only from a later day
// than `day`, returns the newest accepted one that has it then.
ledger::FactorSet choose_factors(
    Remote& remote,
    const std::string& ref_or_file,
    const ledger::Methodology& methodology,
    std::optional<Day> day = {}
);
// The present day in the methodology's time zone.
Day today_under(const ledger::Methodology& methodology);
ledger::Genesis load_genesis(Remote& remote);

// The member that the genesis file lists for this key, or empty.
std::string owner_of(const ledger::Genesis& genesis, const KeyId& key);
// Returns `scheme`, or the ledger's only scheme for activities if `scheme` is empty.
std::string choose_scheme(
    Remote& remote, const ledger::Genesis& genesis, const std::string& scheme
);
// The rank of the member's provider role for a methodology.
std::string rank_of_provider(
    Remote& remote,
    const ledger::Genesis& genesis,
    const std::string& provider,
    const std::string& methodology
);

// All event keys of the ledger.
std::vector<ledger::YearKey> event_keys_of(Remote& remote);
// The reading of an event key whose digest the ledger has, or else the likeliest.
std::string event_key_in(const SecretFile& file, const std::vector<ledger::YearKey>& stated);

}  // namespace tanji::tools
