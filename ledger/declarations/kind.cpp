#include "ledger/declarations/kind.h"

#include "ledger/base/json_fields.h"
#include "ledger/base/text.h"
#include "ledger/declarations/declaration.h"

#include <algorithm>
#include <utility>

#include <fmt/ranges.h>

namespace tanji::assets {
extern const std::string_view declaration_kinds;  // a JSON array of the packs
}

namespace tanji::ledger {
namespace {

KindLabel read_kind_label(JsonReader& in, std::string_view name) {
    KindLabel label;
    in.object(name, [&](JsonReader& texts) {
        label.en = texts.text("en", 128);
        label.zh = texts.text("zh", 128);
    });
    return label;
}

// An optional list of strings.
std::vector<std::string> read_kind_list(
    JsonReader& in, const JsonValue& object, std::string_view name
) {
    if (object.find(name) != nullptr) {
        in.elements(name, 0, 8);
    }
    return words_of(object, name);
}

void check_kind_words(
    JsonReader& in,
    std::string_view name,
    const std::vector<std::string>& words,
    const std::vector<std::string_view>& known
) {
    if (!std::ranges::all_of(words, [&](const auto& word) {
            return std::ranges::contains(known, word);
        })) {
        in.error(name, "may contain only {}", fmt::format("{}", fmt::join(known, ", ")));
    }
}

void check_json_pointer(JsonReader& in, std::string_view name, std::string_view pointer) {
    if (!pointer.starts_with('/') || !is_plain_text(pointer)) {
        in.error(name, "is not a JSON Pointer such as /pcf/value, or a list of them");
    }
}

JsonPointers read_json_pointers(JsonReader& in, const JsonValue& object, std::string_view name) {
    JsonPointers pointers = read_kind_list(in, object, name);
    for (const std::string& pointer : pointers) {
        check_json_pointer(in, name, pointer);
    }
    return pointers;
}

std::vector<KindFigure> read_kind_figures(JsonReader& pack, const JsonValue::Array& objects) {
    std::vector<KindFigure> figures;
    pack.each_object("figures", 0, declared_figures_max, [&](JsonReader& in) {
        const JsonValue& object = objects.at(figures.size());
        KindFigure figure;
        figure.name = in.slug("name");
        if (std::ranges::count(figures, figure.name, &KindFigure::name) > 0) {
            in.error("name", "repeats an earlier element");
        }
        figure.label = read_kind_label(in, "label");
        figure.unit = object.find("unit") != nullptr ? in.text("unit", 32) : "";
        figure.is_optional = object.find("optional") != nullptr && in.boolean("optional");
        figure.value_at = read_json_pointers(in, object, "value_at");
        figure.unit_at = read_json_pointers(in, object, "unit_at");
        figures.push_back(std::move(figure));
    });
    return figures;
}

KindFormat read_kind_format(JsonReader& in, const JsonValue& object) {
    KindFormat format;
    format.name = in.text("name", 32);
    format.type_at = read_json_pointers(in, object, "type_at");
    format.types = read_kind_list(in, object, "types");
    format.version_at = read_json_pointers(in, object, "version_at");
    format.versions = read_kind_list(in, object, "versions");
    format.period_end_at = read_json_pointers(in, object, "period_end_at");
    format.years = format.period_end_at.empty() ? 0 : static_cast<int>(in.integer("years", 1, 100));
    return format;
}

std::string unescape_pointer_segment(std::string_view segment) {
    std::string name;
    while (!segment.empty()) {
        name += segment.starts_with("~1") ? '/' : segment.front();
        segment.remove_prefix(segment.starts_with("~0") || segment.starts_with("~1") ? 2 : 1);
    }
    return name;
}

Result<DeclarationKind> read_kind_pack(const JsonValue& json) {
    JsonErrors errors(ErrorCode::declaration_invalid);
    JsonReader in(json, "", errors);
    DeclarationKind kind;
    kind.name = in.slug("kind");
    kind.label = read_kind_label(in, "label");
    for (const std::string_view field : {"subject", "note"}) {
        if (json.find(field) != nullptr) {
            read_kind_label(in, field);
        }
    }
    kind.required = read_kind_list(in, json, "requires");
    check_kind_words(in, "requires", kind.required, {"file", "note", "about", "until"});
    std::vector<std::string_view> roles(role_words().begin(), role_words().end());
    roles.emplace_back("member");
    kind.roles = read_kind_list(in, json, "roles");
    check_kind_words(in, "roles", kind.roles, roles);
    if (json.find("within") != nullptr) {
        kind.within = in.text("within", 256);
        check_json_pointer(in, "within", kind.within);
    }
    if (const JsonValue* defaults = json.find("read")) {
        in.object("read", [&](JsonReader& fields) {
            for (const char* field : {"subject", "title", "from", "until"}) {
                kind.defaults[field] = read_json_pointers(fields, *defaults, field);
            }
        });
    }
    if (json.find("figures") != nullptr) {
        kind.figures = read_kind_figures(in, list_of(json, "figures"));
    }
    if (const JsonValue* format = json.find("format")) {
        in.object("format", [&](JsonReader& fields) {
            kind.format = read_kind_format(fields, *format);
        });
    }
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    kind.pack = to_canonical_text(json);
    return kind;
}

}  // namespace

Result<DeclarationKind> read_declaration_kind(std::string_view pack) {
    TRY_ASSIGN(const auto json, parse_json(pack, ErrorCode::declaration_invalid));
    TRY_ASSIGN(auto kind, read_kind_pack(json));
    if (json.find("format") == nullptr && shipped_kinds().contains(kind.name)) {
        kind.format = shipped_kinds().at(kind.name).format;
    }
    return kind;
}

const DeclarationKinds& shipped_kinds() {
    static const DeclarationKinds shipped = [] {
        DeclarationKinds kinds;
        const JsonValue packs = parse_json(assets::declaration_kinds).value();
        for (JsonValue pack : *packs.array()) {
            DeclarationKind& kind = kinds[pack.text_in("kind")] = read_kind_pack(pack).value();
            std::erase_if(std::get<JsonValue::Object>(pack.value), [](const JsonMember& member) {
                return member.name == "format";
            });
            kind.pack = to_canonical_text(pack);
        }
        return kinds;
    }();
    return shipped;
}

std::vector<const JsonValue*> values_at(const JsonValue& root, std::string_view pointer) {
    std::vector<const JsonValue*> values = {&root};
    while (!pointer.empty()) {
        const std::size_t end = std::min(pointer.find('/', 1), pointer.size());
        const std::string name = unescape_pointer_segment(pointer.substr(1, end - 1));
        pointer.remove_prefix(end);
        for (const JsonValue* parent : std::exchange(values, {})) {
            if (const auto* members = parent->object()) {
                for (const JsonMember& member : *members) {
                    if (name == "*" || name == member.name) {
                        values.push_back(&member.value);
                    }
                }
            } else if (const auto* elements = parent->array()) {
                for (std::size_t i = 0; i < elements->size(); ++i) {
                    if (name == "*" || name == std::to_string(i)) {
                        values.push_back(&(*elements)[i]);
                    }
                }
            }
        }
    }
    return values;
}

std::set<std::string> texts_at(const JsonValue& root, const JsonPointers& pointers) {
    std::set<std::string> found;
    for (const std::string& pointer : pointers) {
        for (const JsonValue* value : values_at(root, pointer)) {
            if (value->integer() != nullptr) {
                found.insert(std::to_string(*value->integer()));
            } else if (value->string() != nullptr && !value->string()->empty()) {
                found.insert(*value->string());
            }
        }
        if (!found.empty()) {
            break;
        }
    }
    return found;
}

}  // namespace tanji::ledger
