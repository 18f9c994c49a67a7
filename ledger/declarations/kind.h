// Kinds of declarations (docs/reference/claims.md). A kind is a JSON pack with labels, the roles
// that should sign, and JSON Pointers to the figures in a file. Readers apply it; the state machine
// never does, so a pack cannot change the outcome of a command.

#pragma once

#include "ledger/base/json.h"
#include "ledger/base/result.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

// JSON Pointers (RFC 6901) to try in order. The segment `*` matches every member or element.
using JsonPointers = std::vector<std::string>;

struct KindLabel {
    std::string en;
    std::string zh;
};

struct KindFigure {
    std::string name;
    KindLabel label;
    std::string unit;
    bool is_optional = false;
    JsonPointers value_at;
    JsonPointers unit_at;
};

// The format of a kind's files. It has no name if the kind states none.
struct KindFormat {
    std::string name;
    JsonPointers type_at;
    std::vector<std::string> types;
    JsonPointers version_at;
    std::vector<std::string> versions;  // `3` also covers `3.0.1`
    JsonPointers period_end_at;         // a file expires at most `years` after this date
    int years = 0;
};

struct DeclarationKind {
    std::string name;
    KindLabel label;
    std::vector<std::string> required;  // of file, note, about and until
    std::vector<std::string> roles;     // `member` is any signer but the owner
    std::string within;                 // where an API's reply has the document
    std::map<std::string, JsonPointers, std::less<>> defaults;  // by field
    std::vector<KindFigure> figures;
    KindFormat format;
    std::string pack;  // as canonical JSON
};
using DeclarationKinds = std::map<std::string, DeclarationKind, std::less<>>;

// Validates a pack. A refusal points to the invalid member. A pack without a format gets that of
// the shipped kind with its name.
Result<DeclarationKind> read_declaration_kind(std::string_view pack);
// Those of packs/declarations. Their `pack` omits the format: nodes serve it, and the command line
// of 0.3.0 ignores a kind that has an unknown member.
const DeclarationKinds& shipped_kinds();

// All values that the pointer matches.
std::vector<const JsonValue*> values_at(const JsonValue& root, std::string_view pointer);
// The different numbers and non-empty strings at the first pointer that matches any, as text.
std::set<std::string> texts_at(const JsonValue& root, const JsonPointers& pointers);

}  // namespace tanji::ledger
