#include "tools/cmd/tanji/check/form.h"

#include "tools/lib/audit/wording.h"
#include "tools/lib/base/format.h"

#include <algorithm>
#include <ranges>
#include <span>
#include <vector>

namespace tanji::assets {

extern const std::string_view form_style;

}  // namespace tanji::assets

namespace tanji::tools {
namespace {

std::string html_text(std::string_view text) {
    std::string safe;
    for (const char c : text) {
        switch (c) {
            case '&':
                safe += "&amp;";
                break;
            case '<':
                safe += "&lt;";
                break;
            case '>':
                safe += "&gt;";
                break;
            case '"':
                safe += "&quot;";
                break;
            default:
                safe += c;
        }
    }
    return safe;
}

class FormFiller {
public:
    FormFiller(const JsonValue& facts, std::string_view language)
        : scopes_{&facts},
          language_(language) {}

    // Fills up to the end of the section or of the form, and removes that from `form`.
    std::string fill(std::string_view& form) {
        std::string text;
        for (;;) {
            const std::size_t open = std::min(form.find("{{"), form.size());
            text += form.substr(0, open);
            const std::size_t close = form.find("}}", open);
            if (close == std::string_view::npos) {
                form = {};
                return text;
            }
            const std::string_view mark = form.substr(open + 2, close - open - 2);
            form.remove_prefix(close + 2);
            if (mark == "/") {
                return text;
            }
            const bool is_section = mark.starts_with('#') || mark.starts_with('^');
            text += is_section ? section(mark, form) : shown(mark);
        }
    }

private:
    const JsonValue* find(std::string_view name) const {
        for (const JsonValue* scope : std::views::reverse(scopes_)) {
            if (const JsonValue* found = scope->find(name)) {
                return found;
            }
        }
        return nullptr;
    }

    // Empty for whatever is no text, no number and not `true`.
    std::string text_at(std::string_view name) const {
        const JsonValue* found = find(name);
        if (found == nullptr) {
            return {};
        }
        if (found->boolean() != nullptr) {
            return *found->boolean() ? "true" : "";
        }
        return found->string() != nullptr    ? *found->string()
               : found->integer() != nullptr ? fmt::to_string(*found->integer())
                                             : std::string();
    }

    // An object counts as a list of one.
    std::span<const JsonValue> elements_at(std::string_view name) const {
        const JsonValue* found = find(name);
        if (found == nullptr || found->is_scalar()) {
            return {};
        }
        return found->array() != nullptr ? std::span(*found->array()) : std::span(found, 1);
    }

    std::string shown(std::string_view mark) const {
        const std::size_t bar = mark.find('|');
        std::string text = text_at(mark.substr(0, bar));
        if (mark.ends_with("|count")) {
            text = with_commas(text);
        } else if (mark.ends_with("|money")) {
            const bool is_negative = text.starts_with('-');
            const auto micro = parse_amount(text.substr(is_negative ? 1 : 0));
            text = micro ? exact_money(is_negative ? -*micro : *micro) : text + " µ";
        } else if (mark.ends_with("|day")) {
            const auto day = parse_date(text);
            text = day ? day_text(*day).in(language_) : text;
        }
        return html_text(text);
    }

    std::string section(std::string_view mark, std::string_view& form) {
        const std::string_view inside = form;
        const std::string_view asked = mark.substr(1);
        const std::size_t equals = asked.find('=');
        const std::string_view name = asked.substr(0, equals);
        const std::span<const JsonValue> elements = elements_at(name);
        if (mark.front() == '#' && !elements.empty()) {
            std::string text;
            for (const JsonValue& element : elements) {
                form = inside;
                scopes_.push_back(&element);
                text += fill(form);
                scopes_.pop_back();
            }
            return text;
        }
        const std::string value = text_at(name);
        const bool holds = equals == std::string_view::npos ? !value.empty() || !elements.empty()
                                                            : value == asked.substr(equals + 1);
        const std::string text = fill(form);  // also to find its end
        return holds == (mark.front() == '#') ? text : std::string();
    }

    std::vector<const JsonValue*> scopes_;  // the innermost is the last
    std::string_view language_;
};

}  // namespace

std::string filled_form(std::string_view form, const JsonValue& facts, std::string_view language) {
    return FormFiller(facts, language).fill(form);
}

std::string printable_page(std::string_view title, std::string_view forms) {
    return fmt::format(
        "<!doctype html>\n<html lang=\"zh-CN\">\n<meta charset=\"utf-8\">\n"
        "<meta name=\"viewport\" content=\"width=device-width\">\n"
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src "
        "'unsafe-inline'\">\n<title>{}</title>\n<style>\n{}</style>\n{}</html>\n",
        title,
        assets::form_style,
        forms
    );
}

}  // namespace tanji::tools
