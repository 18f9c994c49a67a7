#include "tools/gateway/operator/looks/looks.h"

#include "ledger/base/text.h"
#include "tools/gateway/operator/looks/image.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <cmath>

namespace tanji::gateway {
namespace {

// As WCAG 2 defines it. REQUIRES: three bytes.
double contrast_with_white(std::string_view rgb) {
    const auto linear = [rgb](std::size_t channel) {
        const double value = static_cast<unsigned char>(rgb.at(channel)) / 255.0;
        return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
    };
    return 1.05 / (0.2126 * linear(0) + 0.7152 * linear(1) + 0.0722 * linear(2) + 0.05);
}

Json read_colour(FieldReader& in) {
    if (!in.has("colour")) {
        return nullptr;
    }
    const std::string colour = lowercase(in.text("colour"));
    const Bytes rgb = colour.starts_with('#') ? from_hex(colour.substr(1)).value_or("") : "";
    if (rgb.size() != 3) {
        in.error("colour", tr("must be a colour such as #0b5cad"));
    } else if (const double contrast = contrast_with_white(rgb); contrast < 4.5) {
        in.error(
            "colour",
            tr("is too light: white text on it has a contrast of {}:1, and needs 4.5:1",
               fmt::format("{:.1f}", std::floor(contrast * 10) / 10))
        );
    }
    return colour;
}

// Returns its digest.
std::string load_logo(WalletLooks& all, const std::filesystem::path& file) {
    try {
        const std::string logo = clean_image(tools::read_file(file, image_bytes_max));
        return all.logos.emplace(sha256(logo).hex(), logo).first->first;
    } catch (const Problem& problem) {
        tools::fail(tools::Cause::usage, Message(file.string() + ": ") + problem.detail);
    }
}

}  // namespace

Json read_translations(FieldReader& in, std::string_view name, std::size_t bytes_max) {
    if (!in.has(name)) {
        return nullptr;
    }
    FieldReader given = in.object(name);
    if (!given.has("zh") && !given.has("en")) {
        in.error(name, tr("needs zh, en or both"));
    }
    Json texts = json_object({});
    for (const std::string_view language : {"zh", "en"}) {
        if (given.has(language)) {
            texts.add(
                language,
                name == "terms" ? given.document(language, bytes_max)
                                : given.text(language, bytes_max)
            );
        }
    }
    return texts;
}

void add_looks(Gateway& gateway, FieldReader& wallet) {
    auto& all = gateway.state<WalletLooks>();
    for (FieldReader& in : wallet.objects("look")) {
        const std::string origin = in.text_or("origin", "");
        if (!origin.empty() &&
            !std::ranges::contains(wallet.object("login").texts("origins"), origin)) {
            in.error("origin", tr("is not one of wallet.login.origins"));
        }
        const Json look = json_object({
            {"origin", or_null(origin)},
            {"name", read_translations(in, "name", 30)},
            {"slogan", read_translations(in, "slogan", 72)},
            {"colour", read_colour(in)},
        });
        const std::filesystem::path logo = in.has("logo") ? gateway.secret_path(in, "logo") : "";
        gateway.on_start([&all, look, logo] {
            all.looks.push_back(look);
            all.looks.back().add("logo", or_null(logo.empty() ? "" : load_logo(all, logo)));
            all.digest = sha256(Json(all.looks).text()).hex();
        });
    }
    gateway.describe("looks", [&all] {
        return json_object({{"digest", or_null(all.digest)}, {"data", all.looks}});
    });
}

}  // namespace tanji::gateway
