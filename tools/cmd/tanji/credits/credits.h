// The subcommands that move carbon credits: `tanji transfer`, `assign`, `donate`, `retire` and
// `cancel`, and `tanji certificate` for a retirement's certificate and QR code. With --person the
// ledger gets only a salted hash commitment to the beneficiary. Its opening is saved on this
// machine before the command is sent, and can be added to the certificate.

#pragma once

#include "ledger/base/ids.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/terminal/cli_context.h"

#include <string>

namespace tanji::tools {

struct CertificateOptions {
    std::string id;    // of the retirement
    std::string name;  // empty: the one that `retire` has kept
    std::string salt;
    std::string save;
    std::string svg;       // file for the QR code
    bool qr = false;       // show the QR code in the terminal
    bool compact = false;  // write the text of the QR code, and not JSON
};
void fetch_certificate(CliContext& tool, const CertificateOptions& options);

// The name of a person for whom grams were retired. The ledger has only a commitment to it. The
// name and its salt stay in a file that other users cannot read.

struct PersonName {
    std::string name;
    Salt salt;

    Hash commitment() const;
};

// The name with a new salt.
PersonName new_person_name(std::string name);

// Returns the file. Its name is the commitment.
std::string save_person_name(const PersonName& name);
PersonName find_person_name(const Hash& commitment);

}  // namespace tanji::tools
