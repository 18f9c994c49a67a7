#include "api/views/titles.h"

#include "api/views/json.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/points/offer.h"

#include <charconv>

namespace tanji::api {
namespace {

std::string text_in(const JsonValue* object, std::string_view name) {
    const JsonValue* found = object != nullptr ? object->find(name) : nullptr;
    return found != nullptr && found->string() != nullptr ? *found->string() : std::string();
}

// A tolerant reader keeps a number with a sign as text.
int minutes_in(const JsonValue& document) {
    const JsonValue* offset = document.find("utc_offset_minutes");
    if (offset != nullptr && offset->integer() != nullptr) {
        return static_cast<int>(*offset->integer());
    }
    const std::string text = text_in(&document, "utc_offset_minutes");
    int minutes = 0;
    std::from_chars(text.data(), text.data() + text.size(), minutes);
    return minutes;
}

void read_reasons(Titles::Method& method, const JsonValue& document) {
    for (const JsonValue& key : *document.find("keys")->array()) {
        if (text_in(&key, "key") == "reason") {
            for (const JsonValue& value : *key.find("values")->array()) {
                method.reasons.push_back(*value.string());
            }
            return;
        }
        ++method.reason_key;
    }
}

// Only a vote publishes a document, so there are few.
const Titles::Method& parse_once(const ledger::DocumentRow& row) {
    thread_local std::map<Hash, Titles::Method> parsed;
    const auto [it, is_new] = parsed.try_emplace(row.digest);
    Titles::Method& method = it->second;
    if (!is_new) {
        return method;
    }
    if (const auto document = parse_tolerant_json(row.document)) {
        method.zh = text_in(document->find("title"), "zh");
        method.en = text_in(document->find("title"), "en");
        method.utc_offset_minutes = minutes_in(*document);
        read_reasons(method, *document);
    }
    return method;
}

}  // namespace

const Titles::Method& Titles::methodology(const std::string& ref) {
    const auto [it, is_new] = methods_.try_emplace(ref);
    if (const auto row = is_new ? find_methodology(view_, ref) : std::nullopt) {
        it->second = parse_once(*row);
    }
    return it->second;
}

void Titles::write_methodology(JsonWriter& out, std::string_view name, const std::string& ref) {
    const Method& method = methodology(ref);
    if (method.en.empty()) {
        out.name(name).null();
    } else {
        write_bilingual(out, name, method.zh, method.en);
    }
}

void Titles::write_member(JsonWriter& out, std::string_view name, std::string_view member) const {
    if (const auto row = find_member(view_, member)) {
        write_bilingual(out, name, row->name_zh, row->name_en);
    } else {
        out.name(name).null();
    }
}

void Titles::write_offer(JsonWriter& out, std::string_view name, std::string_view offer) const {
    if (const auto row = find_offer(view_, offer)) {
        write_bilingual(out, name, row->terms.title_zh, row->terms.title_en);
    } else {
        out.name(name).null();
    }
}

}  // namespace tanji::api
