// Reads lists of green certificates (绿证), as exchanges export them and people type them: a
// workbook, CSV, JSON or plain text. It expands ranges of codes and groups the codes by production
// month. A claim cannot be undone, so the reader refuses ambiguous input and names the option that
// decides.

#pragma once

#include "tools/lib/table/input.h"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace tanji::table {

inline constexpr std::size_t certificates_max = 1'000'000;
inline constexpr std::size_t certificate_text_max = 100'000'000;  // bytes

// What the user says about a list. A column has its name, or `none`. Empty: the reader looks for
// it.
struct CertificateOptions {
    std::string code_column;
    std::string quantity_column;
    std::string month_column;
    std::string month;  // `2026-03`: for rows without a month; rows of other months are left out
    std::vector<std::string> statuses;         // only rows with one of these count
    bool consecutive = false;                  // a code with a quantity is the first of a block
    bool letters = false;                      // codes may have capital letters, as from rules 4 on
    std::string language = "en";               // of notes and refusals
    std::size_t codes_max = certificates_max;  // only tests lower it
};

struct CertificateList {
    // By production month. Codes have 32 characters and are sorted, and each is in the list once.
    std::map<std::string, std::vector<std::string>> codes;
    // Which columns were read, what was left out and what was assumed.
    std::vector<std::string> notes;
};

// An error names line, cause and remedy, but not the file.
Result<CertificateList> read_certificates(
    const std::string& path, const CertificateOptions& options
);
// The same for a text in memory.
Result<CertificateList> certificates_in(std::string text, const CertificateOptions& options);

}  // namespace tanji::table
