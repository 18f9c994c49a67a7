#include "tools/gateway/operator/users/credentials.h"

#include "ledger/base/json_fields.h"
#include "ledger/base/text.h"
#include "tools/lib/table/encoding.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace tanji::gateway {
namespace {

constexpr std::string_view claim_alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

// Nothing unless the text has exactly two dots.
std::optional<std::array<std::string_view, 3>> dotted_parts(std::string_view text) {
    if (std::ranges::count(text, '.') != 2) {
        return std::nullopt;
    }
    const std::size_t first = text.find('.');
    const std::size_t last = text.rfind('.');
    return std::array{
        text.substr(0, first), text.substr(first + 1, last - first - 1), text.substr(last + 1)
    };
}

// A NumericDate may have a fraction, and the parser then keeps it as text.
TimeS numeric_date(const JsonValue& claims, std::string_view name) {
    const std::string text = text_of(claims, name);
    const auto whole = static_cast<TimeS>(number_of(claims, name));
    return parse_int<TimeS>(text.substr(0, text.find('.'))).value_or(whole);
}

JsonValue id_token_claims(std::string_view token) {
    const auto parts = dotted_parts(token);
    const Bytes payload = parts ? from_base64url((*parts)[1]).value_or("") : "";
    return parse_tolerant_json(payload).value_or(JsonValue{});
}

}  // namespace

std::optional<Credential> read_credential(std::string_view text) {
    const auto parts = dotted_parts(text);
    if (!parts) {
        return std::nullopt;
    }
    const Credential credential{
        .content = from_base64url((*parts)[0]).value_or(""),
        .expires = parse_int<TimeS>((*parts)[1]).value_or(0),
        .mac = std::string((*parts)[2]),
    };
    return to_text(credential) == text ? std::optional(credential) : std::nullopt;
}

std::string to_text(const Credential& credential) {
    return fmt::format(
        "{}.{}.{}", to_base64url(credential.content), credential.expires, credential.mac
    );
}

std::string verified_phone_in(const JsonValue& claims) {
    constexpr std::string_view name = "phone_number_verified";
    const bool is_verified = flag_of(claims, name) || text_of(claims, name) == "true";
    return is_verified ? text_of(claims, "phone_number") : "";
}

IdToken read_id_token(std::string_view token, const IdTokenTerms& terms) {
    const JsonValue claims = id_token_claims(token);
    const std::string subject = text_of(claims, "sub");
    const std::vector<std::string> audiences = list_of(claims, "aud").empty()
                                                   ? std::vector{text_of(claims, "aud")}
                                                   : words_of(claims, "aud");
    const auto is_trusted = [&](const std::string& audience) {
        return audience == terms.client || std::ranges::contains(terms.audiences, audience);
    };
    const TimeS authenticated = numeric_date(claims, "auth_time");
    const std::array<std::pair<std::string_view, bool>, 7> checks{{
        {"iss", text_of(claims, "iss") == terms.issuer},
        {"aud",
         std::ranges::contains(audiences, terms.client) &&
             std::ranges::all_of(audiences, is_trusted)},
        {"azp", claims.find("azp") == nullptr || text_of(claims, "azp") == terms.client},
        {"sub", !subject.empty() && subject.size() <= 255 && is_plain_text(subject)},
        {"exp", numeric_date(claims, "exp") > terms.now},
        {"nonce", text_of(claims, "nonce") == terms.nonce},
        {"auth_time", authenticated == 0 || authenticated >= terms.authenticated_since},
    }};
    const auto failed =
        std::ranges::find(checks, false, &std::pair<std::string_view, bool>::second);
    return {
        .failed_claim = failed != checks.end() ? failed->first : std::string_view(),
        .subject = subject,
        .audiences = audiences,
        .has_auth_time = authenticated != 0,
        .phone = verified_phone_in(claims),
    };
}

std::string claim_code_of(ByteView random) {
    std::string code;
    for (const char byte : random) {
        code += claim_alphabet[static_cast<unsigned char>(byte) % claim_alphabet.size()];
    }
    return normal_claim_code(code);
}

std::string normal_claim_code(std::string_view typed) {
    std::string code;
    for (const char each : table::ordinary(typed)) {
        if (!is_alphanumeric(each)) {
            continue;
        }
        if (code.size() % 5 == 4) {
            code += '-';
        }
        const char letter = to_upper(each);
        code += letter == 'O' ? '0' : letter == 'I' || letter == 'L' ? '1' : letter;
    }
    return code;
}

bool is_user_name(std::string_view name) {
    const auto is_allowed = [](char c) { return is_alphanumeric(c) || c == '_' || c == '-'; };
    return !name.empty() && name.size() <= 64 && std::ranges::all_of(name, is_allowed);
}

}  // namespace tanji::gateway
