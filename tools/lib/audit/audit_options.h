// What an audit of a ledger's whole log is asked to check, and where it reads.

#pragma once

#include <cstdint>
#include <string>

namespace tanji::tools {

struct AuditOptions {
    std::string debts = {};  // a programme whose debts are checked too, with the key of its owner
    std::string source;      // a node's URL, or the folder of an earlier --save
    std::string save;
    std::uint64_t from = 0;         // signatures of earlier leaves are not checked
    unsigned jobs = 0;              // 0: one per core
    std::string anchors = {};       // the file that names trusted outsiders; empty: the user's own
    std::string anchors_from = {};  // folder with anchors that the auditor kept
    std::string compare = {};       // another node or copy that must be consistent with it
    std::uint64_t accept_lost = 0;  // anchored leaves that a successor may have dropped
    std::string statement = {};     // a year

    // With --statement, --from also skips the records of earlier batches and of other years.
    bool skips(std::uint64_t submitted, const std::string& credit_class) const {
        return !statement.empty() && from > 0 &&
               (submitted < from || !credit_class.ends_with(statement));
    }
};

}  // namespace tanji::tools
