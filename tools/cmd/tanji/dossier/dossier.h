// `tanji dossier`: exports a self-contained evidence bundle about one batch, record, retirement or
// purchase, for a court or an auditor. It holds the genesis file, the governance leaves, receipts
// with their anchors, documents, an offline verifier and SHA256SUMS. Added files and records must
// match a digest in the ledger. Missing evidence is listed, and a failed run removes the folder.
// check/dossier_check.h verifies the result.

#pragma once

#include "ledger/anchor/anchor.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/log/leaf.h"
#include "tools/lib/client/remote.h"
#include "tools/lib/text/message.h"
#include "tools/lib/trust/trust.h"

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

struct DossierFile {
    std::string name;  // with `/` between folders
    std::string kind;  // selects its description on the page: receipt, genesis, stamp, …
    std::string digest;
};

// An entry of the ledger, and the file that proves it.
struct DossierEntry {
    std::string file;
    ledger::Leaf leaf;
};

// A proof of the time by an outsider.
struct DossierAnchor {
    ledger::Anchor anchor;
    bool is_proven = false;  // under the trust file of the dossier's author
};

// What `tanji dossier` has gathered in a folder.
struct Dossier {
    std::filesystem::path folder;
    std::string id;  // what was asked for
    Trust trust;
    std::vector<ledger::Member> members;
    std::vector<DossierEntry> entries;
    std::vector<DossierAnchor> anchors;
    std::vector<DossierFile> files;
    std::vector<Message> lacks;  // what would make it stronger, and how to get it
    std::string methodology;     // the document, for a batch
    JsonValue batch;             // as the node states it; null for other matters
    std::string report_file;     // the verifier's report, if it is there
    bool is_private = false;     // names an account or a person

    // The name of a member in that language, or the text itself.
    std::string name_of(std::string_view member, std::string_view language) const;
};

// The page for non-technical readers, in Chinese and English. Each receipt is verified again with
// nothing but the folder, and the page says only what that has proven. Fails if one is not proven.
std::string dossier_page(const Dossier& dossier);

// The records of a batch, for its dossier. Nodes delete them in time, and then only the SHA-256 of
// their tree is left in the ledger.

// The records in a file of `tanji import` or of a node's folder `old-records`, as lines of JSON.
// Nothing if it is no such file, or has the records of another batch than that of `submission`.
std::optional<std::string> records_in_file(std::string_view bytes, const ledger::Leaf& submission);
// The same from the node, which gives them only to members that the batch concerns. Fails if they
// are not those that the provider signed.
std::string records_from_node(Remote& remote, const ledger::Leaf& submission);

}  // namespace tanji::tools
