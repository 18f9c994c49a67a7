// Applies a kind to a declaration and its file, for filing and for `tanji verify`. A file of any
// size is hashed as a stream. It is parsed only if it is JSON and the kind has pointers into it;
// numbers stay text throughout, so none is rounded.

#pragma once

#include "ledger/declarations/declaration.h"
#include "ledger/declarations/kind.h"
#include "tools/tanji/remote/remote.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

ledger::DeclarationKind load_declaration_kind(const std::string& path);
ledger::DeclarationKinds fetch_declaration_kinds(Remote& remote);

Hash declared_file_digest(const std::string& path);
// The JSON document to which the kind's pointers apply. Nothing if the file counts by digest alone.
std::optional<JsonValue> read_declared_document(
    const std::string& path, std::string_view media_type, const ledger::DeclarationKind& kind
);

// What a document states for a figure. An EPD can have a value for each assessment method.
struct StatedFigure {
    std::set<std::string> values;  // canonical decimals
    std::set<std::string> units;   // at least one
};
StatedFigure stated_figure(const JsonValue& document, const ledger::KindFigure& figure);
// Fails with this status if a declared figure is not one that the document states, or if the
// declaration expires later than the document.
void compare_declared_figures(
    const ledger::DeclarationFile& body,
    const ledger::DeclarationKind& kind,
    const JsonValue& document,
    Exit exit
);

// Differences from the file that its owner may intend, such as another name for the subject.
std::vector<Message> declared_file_warnings(
    const ledger::DeclarationFile& body,
    const ledger::DeclarationKind& kind,
    const JsonValue& document
);

// The fields and figures that the kind requires and the declaration lacks.
std::vector<std::string> missing_declared_fields(
    const ledger::DeclarationFile& body, const ledger::DeclarationKind& kind
);
std::vector<Message> missing_declared_roles(
    const ledger::DeclarationFile& body, const ledger::DeclarationKind& kind
);
// A line for the title, the period, the note, and each figure and signer.
std::vector<Message> describe_declaration(
    const ledger::DeclarationFile& body, const ledger::DeclarationKind& kind
);

struct DeclarationReview {
    std::string state;
    std::vector<Message> lines;
    std::vector<Message> warnings;
};
// Reviews the declaration in a verified leaf. `file` and `pack` are optional paths. Fails as
// unproven if the leaf has no declaration, or if the file or its figures differ.
DeclarationReview review_declaration(
    const CliContext& tool,
    const ledger::Leaf& leaf,
    const std::string& file,
    const std::string& pack,
    bool online
);

}  // namespace tanji::tools
