#include "tools/tanji/declarations/review.h"

#include "ledger/base/text.h"
#include "tools/tanji/terminal/files.h"
#include "tools/tanji/terminal/format.h"

#include <algorithm>
#include <fstream>
#include <iterator>

#include <fmt/ranges.h>

namespace tanji::tools {

using ledger::DeclarationFile;
using ledger::DeclarationKind;

namespace {

constexpr std::size_t declared_json_bytes_max = 4UZ * 1024 * 1024;

JsonValue read_declared_json(const std::string& path) {
    const std::string bytes = read_file(path, declared_json_bytes_max);
    if (bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff")) {
        fail("{} is UTF-16: save it as UTF-8", path);
    }
    const std::size_t mark = bytes.starts_with("\xef\xbb\xbf") ? 3 : 0;
    auto json = parse_tolerant_json(std::string_view(bytes).substr(mark));
    if (!json) {
        const Message cause = make_error(Exit::usage, json.error()).translatable();
        fail("{} must be one JSON document in UTF-8: {}", path, cause);
    }
    return std::move(*json);
}

Message review_declared_file(
    const DeclarationFile& body,
    const DeclarationKind& kind,
    const std::string& path,
    std::vector<Message>& warnings
) {
    if (declared_file_digest(path) != body.digest) {
        not_proven("{} is not the declared file, or was changed: its SHA-256 differs", path);
    }
    const auto document = read_declared_document(path, body.media_type, kind);
    if (!document) {
        return tr("{} is the declared file; no figures were read from it", path);
    }
    compare_declared_figures(body, kind, *document, Exit::unproven);
    std::ranges::move(declared_file_warnings(body, kind, *document), std::back_inserter(warnings));
    return tr("{} is the declared file, and the figures read from it match", path);
}

}  // namespace

DeclarationKind load_declaration_kind(const std::string& path) {
    auto kind = ledger::read_declaration_kind(to_canonical_text(read_declared_json(path)));
    if (!kind) {
        fail(Exit::usage, with_subject(path, make_error(Exit::usage, kind.error()).translatable()));
    }
    return std::move(*kind);
}

ledger::DeclarationKinds fetch_declaration_kinds(Remote& remote) {
    ledger::DeclarationKinds kinds;
    for (const JsonValue& pack : remote.get_list("/v1/declaration-kinds")) {
        if (const auto kind = ledger::read_declaration_kind(to_canonical_text(pack))) {
            kinds.emplace(kind->name, *kind);
        }
    }
    return kinds;
}

Hash declared_file_digest(const std::string& path) {
    std::ifstream file;
    if (std::error_code ignored; std::filesystem::is_regular_file(path, ignored)) {
        file.open(path, std::ios::binary);
    }
    Sha256 hash;
    for (std::string piece(65'536, '\0'); file;) {
        file.read(piece.data(), std::ssize(piece));
        hash.update(std::string_view(piece).substr(0, static_cast<std::size_t>(file.gcount())));
    }
    if (!file.is_open() || file.bad()) {
        fail("{} is not a readable file", path);
    }
    return hash.finish();
}

std::optional<JsonValue> read_declared_document(
    const std::string& path, std::string_view media_type, const DeclarationKind& kind
) {
    const auto is_read = [](const ledger::KindFigure& figure) { return !figure.value_at.empty(); };
    if ((media_type != "application/json" && !media_type.ends_with("+json")) ||
        (kind.defaults.empty() && std::ranges::none_of(kind.figures, is_read))) {
        return std::nullopt;
    }
    JsonValue root = read_declared_json(path);
    const auto inner = ledger::values_at(root, kind.within);
    if (kind.within.empty() || inner.empty()) {
        return root;
    }
    const auto* list = inner.front()->array();
    if (list != nullptr && list->size() != 1) {
        fail("{} lists {} documents: save each in a file of its own", path, list->size());
    }
    return list != nullptr ? list->front() : *inner.front();
}

StatedFigure stated_figure(const JsonValue& document, const ledger::KindFigure& figure) {
    StatedFigure stated = {.values = {}, .units = ledger::texts_at(document, figure.unit_at)};
    for (const std::string& number : ledger::texts_at(document, figure.value_at)) {
        const auto value = ledger::canonical_decimal(number);
        if (!value) {
            fail("{} must be a number such as -1.25, of at most 40 characters", figure.value_at[0]);
        }
        stated.values.insert(*value);
    }
    if (stated.units.empty()) {
        stated.units.insert(figure.unit);
    }
    return stated;
}

void compare_declared_figures(
    const DeclarationFile& body, const DeclarationKind& kind, const JsonValue& document, Exit exit
) {
    if (const auto pointers = kind.defaults.find("until"); pointers != kind.defaults.end()) {
        const auto ends = ledger::texts_at(document, pointers->second);
        const auto end = ends.empty() ? std::nullopt : parse_date(ends.rbegin()->substr(0, 10));
        if (end && (!body.until || *end < *body.until)) {
            fail(exit, "the declaration outlasts its file, which expires on {}", to_text(*end));
        }
    }
    for (const auto& [name, value, unit] : body.figures) {
        const auto figure = std::ranges::find(kind.figures, name, &ledger::KindFigure::name);
        if (figure == kind.figures.end() || figure->value_at.empty()) {
            continue;
        }
        const StatedFigure stated = stated_figure(document, *figure);
        if (stated.units.size() > 1) {
            fail(
                exit,
                "the file mixes units at {}, so its figures cannot be compared",
                figure->unit_at.front()
            );
        }
        if (!stated.values.contains(value) || !stated.units.contains(unit)) {
            fail(
                exit,
                "the figures differ from the file: it does not state {} {} at {}",
                value,
                unit,
                figure->value_at.front()
            );
        }
    }
}

std::vector<Message> declared_file_warnings(
    const DeclarationFile& body, const DeclarationKind& kind, const JsonValue& document
) {
    std::vector<Message> warnings;
    if (const auto pointers = kind.defaults.find("subject"); pointers != kind.defaults.end()) {
        const auto subjects = ledger::texts_at(document, pointers->second);
        if (!subjects.empty() && !subjects.contains(body.subject)) {
            warnings.push_back(tr("the file has another subject at {}", pointers->second.front()));
        }
    }
    if (text_of(document, "status") == "Deprecated") {
        warnings.push_back(tr("the file has the status Deprecated"));
    }
    if (flag_of(document, "private")) {
        warnings.push_back(tr("the file is marked private"));
    }
    return warnings;
}

std::vector<std::string> missing_declared_fields(
    const DeclarationFile& body, const DeclarationKind& kind
) {
    std::vector<std::string> missing = kind.required;
    std::erase_if(missing, [&](const std::string& field) {
        return (field == "file" && body.digest) || (field == "note" && !body.note.empty()) ||
               (field == "about" && body.about) || (field == "until" && body.until);
    });
    for (const ledger::KindFigure& figure : kind.figures) {
        if (!figure.is_optional &&
            std::ranges::count(body.figures, figure.name, &ledger::DeclaredFigure::name) == 0) {
            missing.push_back(figure.name);
        }
    }
    return missing;
}

std::vector<Message> missing_declared_roles(
    const DeclarationFile& body, const DeclarationKind& kind
) {
    const auto is_owner = [&](const auto& signer) { return signer.member == body.account.text(); };
    std::vector<Message> missing;
    for (const std::string& name : kind.roles) {
        const auto role = ledger::role_of(name);
        if (role && !body.has_signer(*role)) {
            missing.push_back(tr("no {} signed", look_up(name, "declaration")));
        } else if (!role && std::ranges::all_of(body.signers, is_owner)) {
            missing.push_back(tr("no other member signed"));
        }
    }
    return missing;
}

std::vector<Message> describe_declaration(
    const DeclarationFile& body, const DeclarationKind& kind
) {
    const Message label =
        kind.name.empty() ? Message(body.kind) : Message(kind.label.en, kind.label.zh);
    std::vector<Message> lines = {
        tr("{} by {}: “{}” ({})", label, body.account.text(), body.title, body.subject),
        body.until ? tr("period: {} to {}", to_text(body.from), to_text(*body.until))
                   : tr("period: from {}", to_text(body.from)),
    };
    if (!body.note.empty()) {
        lines.push_back(tr("note: “{}”", body.note));
    }
    for (const auto& [name, value, unit] : body.figures) {
        const auto figure = std::ranges::find(kind.figures, name, &ledger::KindFigure::name);
        const Message shown = figure == kind.figures.end()
                                  ? Message(name)
                                  : Message(figure->label.en, figure->label.zh);
        lines.push_back(tr_in("declaration", "{}: {} {}", shown, value, unit));
    }
    for (const auto& [member, role] : body.signers) {
        const Message shown = look_up(role ? name_of(*role) : "member", "declaration");
        lines.push_back(tr("signer: {} ({})", member, shown));
    }
    return lines;
}

DeclarationReview review_declaration(
    const CliContext& tool,
    const ledger::Leaf& leaf,
    const std::string& file,
    const std::string& pack,
    bool online
) {
    const DeclarationFile body = unwrap(Exit::unproven, declaration_in(leaf));
    DeclarationReview review;
    const Day today = local_day(now_ms() / ms_per_s, ledger_zone());
    review.state = declaration_row(body, leaf.id, 0).state_on(today);
    ledger::DeclarationKinds kinds = ledger::shipped_kinds();
    if (online && !body.withdrawn) {
        Remote remote(tool);
        kinds = fetch_declaration_kinds(remote);
        const JsonValue newest = remote.get_json("/v1/declarations/" + leaf.id.hex());
        if (!text_of(newest, "ended_by").empty()) {
            review.state = text_of(newest, "state");
        }
        if (const std::string first = text_of(newest, "duplicate_of"); !first.empty()) {
            review.warnings.push_back(tr("declaration {} has the same file", first));
        }
    }
    const DeclarationKind kind = pack.empty() ? kinds[body.kind] : load_declaration_kind(pack);
    if (kind.name.empty()) {
        review.warnings.push_back(tr("the kind {} is unknown: try --online or --kind", body.kind));
    } else if (kind.name != body.kind) {
        fail("{} defines the kind {}, not {}", pack, kind.name, body.kind);
    }
    review.lines = describe_declaration(body, kind);
    if (!file.empty()) {
        review.lines.push_back(review_declared_file(body, kind, file, review.warnings));
    }
    (review.state == "valid" ? review.lines : review.warnings)
        .push_back(tr("the declaration is {}", look_up(review.state, "declaration")));
    if (body.withdrawn) {
        return review;
    }
    if (!online) {
        review.lines.push_back(tr("only --online can tell whether it was replaced or withdrawn"));
    }
    std::ranges::move(missing_declared_roles(body, kind), std::back_inserter(review.warnings));
    for (const std::string& field : missing_declared_fields(body, kind)) {
        review.warnings.push_back(tr("the kind {} needs {}", kind.name, field));
    }
    return review;
}

}  // namespace tanji::tools
