// Printable HTML pages, for dossiers and annual statements. A small Mustache-like template engine
// fills them, and escapes every value. A page loads nothing and runs no script.

#pragma once

#include "ledger/base/json.h"

#include <string>
#include <string_view>

namespace tanji::tools {

// Fills facts into `form`, an HTML template with these tags:
//
//     {{name}}               a text or number
//     {{name|count}}         1,234
//     {{name|money}}         micro-units as 39.71
//     {{name|day}}           2026-12-04 as people write it
//     {{#name}} … {{/}}      for an object or each element of a list, which then is asked first for
//                            names; once for a text or `true`; otherwise not at all
//     {{#name=word}} … {{/}} if the text is this word
//     {{^name}} … {{/}}      the opposite of `#`, also with a word
std::string filled_form(std::string_view form, const JsonValue& facts, std::string_view language);

// A whole document for A4 around filled forms. REQUIRES: both arguments are HTML.
std::string printable_page(std::string_view title, std::string_view forms);

}  // namespace tanji::tools
