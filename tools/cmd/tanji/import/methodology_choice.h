// Chooses the methodology for a file when no option or map names one. Keyword scoring guesses the
// kind of activity, which narrows the node's published methodologies; the user decides what stays
// ambiguous. Without a node, the documents built into the program stand in for a preview.

#pragma once

#include "ledger/carbon/methodology/factor_set.h"
#include "ledger/carbon/methodology/methodology.h"
#include "tools/cmd/tanji/import/column_profile.h"
#include "tools/cmd/tanji/import/map_dialog.h"
#include "tools/lib/client/remote.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// What the rows of a file can be about.
struct ActivityKind {
    std::string_view name;    // of the methodology's events; empty if the ledger has no such events
    std::string_view plural;  // words.txt has the words for it
};

// The kind of which the file has most words. Null if none stands out.
const ActivityKind* guess_activity(const ColumnProfiles& columns, std::string_view file);
// The same, but null if another kind is also likely, if only the name of the file suggests the
// kind, or if the file names generated power.
const ActivityKind* certain_activity(const ColumnProfiles& columns, std::string_view file);

// The methodologies that a file could count with.
struct KnownMethodologies {
    std::vector<ledger::Methodology> all;  // without old versions
    bool are_published = true;  // false: no node answered, and these ship with the program
};
// Throws a CliError if a node answers with nonsense.
KnownMethodologies known_methodologies(Remote& remote);

// Those that fit the rows of a file. `kind` is what its rows seem to be, or null.
std::vector<ledger::Methodology> matching_methodologies(
    const KnownMethodologies& known, const ActivityKind* kind, const ColumnProfiles& columns
);

// The one that fits the rows of a file. Asks if several do, or none. Without `prompter` that is a
// failure, which says what the rows seem to be and which methodologies there are.
ledger::Methodology choose_methodology(
    const KnownMethodologies& known,
    const ColumnProfiles& columns,
    const std::string& file,
    const Prompter* prompter
);

// Adds the newest known version to a bare name such as `ev-charging`. Other names stay as they are.
std::string with_version(Remote& remote, const std::string& name);

// The methodologies and factors that are part of this program (packs/). Only what a ledger has
// published counts there.

// The newest version of each.
std::vector<ledger::Methodology> shipped_methodologies();
// These two throw a CliError if there is none.
ledger::Methodology shipped_methodology(std::string_view ref);
// The newest set with all factors of the methodology.
ledger::FactorSet shipped_factors(const ledger::Methodology& methodology);

}  // namespace tanji::tools
