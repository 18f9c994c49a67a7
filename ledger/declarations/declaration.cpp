#include "ledger/declarations/declaration.h"

#include "ledger/base/json_fields.h"
#include "ledger/base/text.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <utility>

namespace tanji::ledger {
namespace {

constexpr std::size_t decimal_length_max = 40;
constexpr std::size_t declared_signers_max = 4;

std::string read_declared_text(JsonReader& in, std::string_view name, std::size_t bytes_max) {
    std::string text = in.text(name, bytes_max);
    if (text.empty()) {
        in.error(name, "is empty: everybody reads it");
    }
    return text;
}

Date read_declared_day(JsonReader& body, std::string_view name) {
    const auto day = parse_date(body.text(name, 10));
    body.describe(name, FieldKind::other);
    if (!day) {
        body.error(name, "is not a day written YYYY-MM-DD");
    }
    return day.value_or(Date{});
}

std::vector<DeclaredFigure> read_declared_figures(JsonReader& body) {
    std::vector<DeclaredFigure> figures;
    body.each_object("figures", 0, declared_figures_max, [&](JsonReader& in) {
        DeclaredFigure figure;
        figure.name = in.slug("name");
        if (std::ranges::count(figures, figure.name, &DeclaredFigure::name) > 0) {
            in.error("name", "repeats an earlier element");
        }
        figure.value = in.text("value", decimal_length_max);
        if (canonical_decimal(figure.value) != figure.value) {
            in.error("value", "is not a decimal such as -1.25, without exponent or extra zeros");
        }
        figure.unit = in.text("unit", 32);
        figures.push_back(std::move(figure));
    });
    return figures;
}

std::vector<DeclaredSigner> read_declared_signers(JsonReader& body) {
    std::vector<DeclaredSigner> signers;
    body.each_object("signers", 0, declared_signers_max, [&](JsonReader& in) {
        DeclaredSigner signer;
        signer.member = in.slug("member");
        if (!in.is_null("role")) {
            signer.role = static_cast<Role>(in.word("role", role_words()));
        }
        if (std::ranges::contains(signers, signer)) {
            in.error("member", "repeats an earlier element");
        }
        signers.push_back(std::move(signer));
    });
    return signers;
}

Status check_declared_signer(
    const Execution& execution, const DeclaredSigner& signer, const Account& owner
) {
    if (signer.role) {
        TRY(require_role(execution, signer.member, *signer.role, {}));
    } else if (!signed_by_member(execution, signer.member)) {
        return refuse(
            ErrorCode::signatures_insufficient, "{} did not sign with a command key", signer.member
        );
    }
    const auto venue = find_account(execution.state, owner.text());
    const std::string member = venue ? custodian_of(execution.state, *venue) : owner.text();
    if (signer.role == Role::verifier && are_affiliated(execution.state, member, signer.member)) {
        return refuse(
            ErrorCode::verifier_not_independent,
            "{} owns the account, or has it in its custody",
            signer.member
        );
    }
    return {};
}

// A declaration about a batch needs a registrar of the batch's scheme, and others any registrar.
Status require_ending_registrar(const Execution& execution, const DeclarationFile& body) {
    const Bytes scheme =
        execution.state.get(schema::declarations_by("scheme", body.replaces->hex())).value_or("");
    Status allowed = refuse_because(
        ErrorCode::declaration_invalid,
        "replaces",
        "only its owner or a registrar can replace or withdraw a declaration"
    );
    for (const DeclaredSigner& signer : body.signers) {
        if (!allowed && signer.role == Role::registrar) {
            allowed = require_role(execution, signer.member, Role::registrar, scheme);
        }
    }
    return allowed;
}

// REQUIRES: the body replaces or withdraws a declaration.
Status end_declaration(Execution& execution, const DeclarationFile& body) {
    auto earlier = find_declaration(execution.state, *body.replaces);
    if (!earlier) {
        return refuse(ErrorCode::declaration_unknown, "no declaration {}", body.replaces->hex());
    }
    if (present_member(execution.state, earlier->owner) != body.account.text()) {
        TRY(require_ending_registrar(execution, body));
    }
    if (!earlier->is_current()) {
        return refuse(
            ErrorCode::declaration_state,
            "command {} has already replaced or withdrawn the declaration",
            earlier->ended_by.hex()
        );
    }
    earlier->ended_by = execution.id;
    earlier->withdrawn = body.withdrawn;
    save(execution.state, schema::declaration(~earlier->leaf), *earlier);
    return {};
}

// The indexed fields that have a value, the most selective first.
using IndexedFields = std::vector<std::pair<std::string_view, std::string>>;
IndexedFields indexed_fields(const DeclarationQuery& values) {
    IndexedFields fields = {
        {"digest", values.digest},
        {"about", values.about},
        {"owner", values.owner},
        {"kind", values.kind},
    };
    std::erase_if(fields, [](const auto& field) { return field.second.empty(); });
    return fields;
}

void store_declaration(Execution& execution, const DeclarationFile& body) {
    const std::uint64_t number = ~execution.leaf;
    const Declaration row = declaration_row(body, execution.id, execution.leaf);
    save(execution.state, schema::declaration(number), row);
    save(execution.state, schema::declarations_by("id", execution.id.hex()), number);
    const auto id =
        body.about ? execution.state.get(schema::batch_of_leaf(*body.about)) : std::nullopt;
    if (const auto batch = id ? find_batch(execution.state, *CommandId::from(*id)) : std::nullopt) {
        execution.state.put(schema::declarations_by("scheme", execution.id.hex()), batch->scheme);
    }
    DeclarationQuery values = {.owner = row.owner, .kind = body.kind};
    values.digest = body.digest ? body.digest->hex() : "";
    values.about = body.about ? std::to_string(*body.about) : "";
    for (const auto& [field, value] : indexed_fields(values)) {
        execution.state.put(schema::declaration_by(field, value, number), {});
    }
}

// Removes a leading sign, and returns whether it was a minus.
bool take_decimal_sign(std::string_view& number) {
    const bool is_negative = number.starts_with('-');
    number.remove_prefix(is_negative || number.starts_with('+') ? 1 : 0);
    return is_negative;
}

}  // namespace

std::optional<std::string> canonical_decimal(std::string_view number) {
    const bool is_negative = take_decimal_sign(number);
    std::ptrdiff_t exponent = 0;
    if (const std::size_t mark = number.find_first_of("eE"); mark != std::string_view::npos) {
        std::string_view written = number.substr(mark + 1);
        const bool is_small = take_decimal_sign(written);
        const auto size = parse_int<std::uint8_t>(written);
        if (!size) {
            return std::nullopt;
        }
        exponent = is_small ? -*size : *size;
        number = number.substr(0, mark);
    }
    std::string digits(number);
    const std::size_t point = std::min(digits.find('.'), digits.size());
    digits.erase(point, 1);
    if (digits.empty() || !std::ranges::all_of(digits, is_digit)) {
        return std::nullopt;
    }
    // Pads both ends with zeros, moves the point, and trims the zeros again.
    const std::ptrdiff_t padding = std::max(exponent, -exponent) + 1;
    const std::string zeros(static_cast<std::size_t>(padding), '0');
    digits = zeros + digits + zeros;
    digits.insert(point + static_cast<std::size_t>(padding + exponent), 1, '.');
    digits.erase(0, std::min(digits.find_first_not_of('0'), digits.find('.') - 1));
    digits.erase(digits.find_last_not_of('0') + 1);
    if (digits.ends_with('.')) {
        digits.pop_back();
    }
    if (is_negative && digits != "0") {
        digits.insert(0, 1, '-');
    }
    return digits.size() <= decimal_length_max ? std::optional(digits) : std::nullopt;
}

DeclarationFile DeclarationFile::read(JsonReader& body) {
    DeclarationFile file;
    file.account = body.account("owner");
    file.kind = body.slug("kind");
    file.subject = read_declared_text(body, "subject", 128);
    file.title = read_declared_text(body, "title", 128);
    file.note = body.optional_text("note", 512).value_or("");
    if (!body.is_null("digest")) {
        file.digest = body.digest("digest");
    }
    file.media_type = body.optional_text("media_type", 96).value_or("");
    if (file.digest.has_value() == file.media_type.empty()) {
        body.error("media_type", "and digest must both be set, or both be null");
    }
    file.figures = read_declared_figures(body);
    file.from = read_declared_day(body, "from");
    if (!body.is_null("until")) {
        file.until = read_declared_day(body, "until");
        if (*file.until < file.from) {
            body.error("until", "is before the first day of validity");
        }
    }
    if (!body.is_null("about")) {
        file.about = body.integer("about", 0, json_integer_max);
    }
    file.signers = read_declared_signers(body);
    if (!body.is_null("replaces")) {
        file.replaces = body.id("replaces");
    }
    file.withdrawn = body.boolean("withdrawn");
    if (file.withdrawn && !file.replaces) {
        body.error("replaces", "must name the declaration to withdraw");
    }
    if (!body.is_null("definition")) {
        file.definition = body.document("definition", definition_bytes_max);
    }
    if (file.definition.empty() == (file.kind == defining_kind && !file.withdrawn)) {
        body.error("definition", "must be set exactly when a kind is defined");
    }
    file.instructed = read_instructed(body);
    return file;
}

void DeclarationFile::write_members(JsonWriter& out) const {
    out.member("owner", account.text()).member("kind", kind);
    out.member("subject", subject).member("title", title);
    write_text_or_null(out, "note", note);
    write_text_or_null(out, "digest", digest ? digest->hex() : "");
    write_text_or_null(out, "media_type", media_type);
    write_array(out, "figures", figures, [](JsonWriter& to, const DeclaredFigure& figure) {
        to.open_object().member("name", figure.name).member("value", figure.value);
        to.member("unit", figure.unit).close_object();
    });
    out.member("from", to_text(from));
    write_text_or_null(out, "until", until ? to_text(*until) : "");
    write_number_or_null(out, "about", about);
    write_array(out, "signers", signers, [](JsonWriter& to, const DeclaredSigner& signer) {
        to.open_object().member("member", signer.member);
        write_text_or_null(to, "role", signer.role ? name_of(*signer.role) : "");
        to.close_object();
    });
    write_text_or_null(out, "replaces", replaces ? replaces->hex() : "");
    out.member("withdrawn", withdrawn);
    write_text_or_null(out, "definition", definition);
}

bool DeclarationFile::has_signer(Role role) const {
    return std::ranges::any_of(signers, [&](const auto& signer) { return signer.role == role; });
}

bool DeclarationFile::is_sealed(const Reader& reader) const {
    return names_user(reader, account);
}

Status DeclarationFile::apply(Execution& execution) const {
    // One answer for a person's account and an unknown one, so that it reveals neither.
    if (names_user(execution.state, account)) {
        return refuse_because(
            ErrorCode::declaration_invalid, "owner", "only members and venues file declarations"
        );
    }
    TRY(account.is_member() ? Status() : require_holder(execution, account, instructed));
    return apply_public(execution);
}

Status DeclarationFile::apply_public(Execution& execution) const {
    TRY(account.is_member() ? require_own_account(execution, account, false) : Status());
    for (const DeclaredSigner& signer : signers) {
        TRY(check_declared_signer(execution, signer, account));
    }
    if (!definition.empty() && !has_signer(Role::registrar)) {
        return refuse(ErrorCode::role_missing, "a registrar must sign the definition of a kind");
    }
    if (about && *about >= execution.leaf) {
        return refuse_because(
            ErrorCode::declaration_invalid, "about", "leaf {} is not an earlier leaf", *about
        );
    }
    TRY(replaces ? end_declaration(execution, *this) : Status());
    if (!withdrawn) {
        store_declaration(execution, *this);
    }
    return {};
}

Result<DeclarationFile> declaration_in(const Leaf& leaf) {
    if (leaf.type != declaration_type || !leaf.applied) {
        return refuse(ErrorCode::declaration_unknown, "no declaration {}", leaf.id.hex());
    }
    TRY_ASSIGN(const auto command, read_command(leaf.payload));
    JsonErrors errors;
    JsonReader in(command.body, "/body", errors);
    DeclarationFile body = DeclarationFile::read(in);
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    return body;
}

std::string_view Declaration::state_on(Day today) const {
    if (withdrawn || !is_current()) {
        return withdrawn ? "withdrawn" : "replaced";
    }
    if (today < first_day) {
        return "pending";
    }
    return today > last_day ? "expired" : "valid";
}

Declaration declaration_row(const DeclarationFile& body, const CommandId& id, LeafIndex leaf) {
    const std::string& owner = body.account.text();
    return {
        .id = id,
        .leaf = leaf,
        .search_text =
            lowercase(fmt::format("{}\n{}\n{}\n{}", owner, body.subject, body.title, body.note)),
        .owner = owner,
        .first_day = day_from_civil(body.from),
        .last_day = body.until ? day_from_civil(*body.until) : INT64_MAX,
        .withdrawn = body.withdrawn,
    };
}

std::optional<Declaration> find_declaration(const Reader& reader, const CommandId& id) {
    const auto number = load<std::uint64_t>(reader, schema::declarations_by("id", id.hex()));
    return number ? load<Declaration>(reader, schema::declaration(*number)) : std::nullopt;
}

FoundDeclarations find_declarations(const Reader& reader, const DeclarationQuery& query) {
    const IndexedFields fields = indexed_fields(query);
    const Bytes prefix = fields.empty()
                             ? schema::all_declarations()
                             : schema::declarations_by(fields[0].first, fields[0].second);
    Bytes from = prefix;
    append_u64(from, ~query.newest);
    std::vector<std::uint64_t> numbers;
    reader.scan(from, schema::end_of(prefix), [&](ByteView key, ByteView) {
        numbers.push_back(read_u64(key.substr(prefix.size())));
        return numbers.size() <= query.examined_max;
    });
    const std::string text = lowercase(query.text);
    FoundDeclarations found;
    for (std::size_t i = 0; i < numbers.size(); ++i) {
        if (i == query.examined_max || found.rows.size() == query.limit) {
            found.next = ~numbers[i];
            break;
        }
        const auto has_value = [&](const auto& field) {
            return reader.get(schema::declaration_by(field.first, field.second, numbers[i]))
                .has_value();
        };
        auto row = *load<Declaration>(reader, schema::declaration(numbers[i]));
        const bool has_state = query.state.empty() || query.state == row.state_on(query.today) ||
                               (query.state == "current" && row.is_current());
        if (has_state && row.search_text.contains(text) && std::ranges::all_of(fields, has_value)) {
            found.rows.push_back(std::move(row));
        }
    }
    return found;
}

}  // namespace tanji::ledger
