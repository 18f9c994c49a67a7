#include "tools/gateway/provider/links/scene_terms.h"

#include "tools/gateway/core/drafts.h"
#include "tools/gateway/links/consent.h"
#include "tools/gateway/provider/facts/ride_rules.h"
#include "tools/lib/base/files.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

std::string load_consent_text(Gateway& gateway, const std::filesystem::path& file) {
    constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
    std::string text = tools::read_file(file, consent_text_bytes_max);
    text.erase(0, text.starts_with(byte_order_mark) ? byte_order_mark.size() : 0);
    if (text.find_first_not_of(" \t\r\n") == std::string::npos ||
        json_of(Json(text).text()).is_null()) {
        tools::fail("{}: the consent text must be plain UTF-8, and not empty", file.string());
    }
    warn_of_draft(gateway, file, text);
    return text;
}

}  // namespace

void SceneTerms::configure(Gateway& gateway) {
    FieldReader settings = gateway.section("rides");
    std::vector files{gateway.secret_path(settings, "terms")};
    for (FieldReader& scene : settings.objects("scene")) {
        files.push_back(scene.has("terms") ? gateway.secret_path(scene, "terms") : files.front());
    }
    gateway.describe("consent_is_draft", [this] {
        return Json(std::ranges::any_of(scenes_, is_draft, &Scene::text));
    });
    gateway.on_start([this, &gateway, files] {
        auto& setup = gateway.state<RideSetup>();
        std::string all = ",";
        for (std::size_t i = 0; i < files.size(); ++i) {
            const SceneSettings& scene = setup.settings.scenes.at(i);
            std::string text = i > 0 && files[i] == files.front()
                                   ? scenes_.front().text
                                   : load_consent_text(gateway, files[i]);
            scenes_.push_back({scene.name, scene.key, "", std::move(text), {}});
            all += scene.key + ',';
        }
        for (const RideRulesPtr& rules : setup.all_rules(gateway)) {
            Scene& own = *std::ranges::find(scenes_, rules->scene.key, &Scene::key);
            own.kind = rules->is_of_meters() ? "meter" : "card";
            own.title = {rules->methodology.title.en, rules->methodology.title.zh};
            // Links also cover a scene whose map has not loaded, if it has the same consent text.
            for (Scene& other : scenes_) {
                if (other.kind.empty() && other.text == own.text) {
                    other.kind = own.kind;
                }
            }
        }
        if (text_of_scenes(all).size() > consent_text_bytes_max) {
            tools::fail("the consent texts together exceed {} bytes", consent_text_bytes_max);
        }
    });
}

std::string SceneTerms::read_scenes(FieldReader& in, const std::string& kind) const {
    std::vector<Scene> fitting = scenes_;
    std::erase_if(fitting, [&](const Scene& scene) { return scene.kind != kind; });
    std::vector<std::string> names;
    std::ranges::transform(fitting, std::back_inserter(names), &Scene::name);
    const std::vector<std::string> named = in.texts("scenes", names);
    if (fitting.empty()) {
        in.error(kind, tr("is of a kind for which this gateway has no scene"));
    }
    std::string scenes = ",";
    for (const Scene& scene : fitting) {
        if (named.empty() ? scene.text == fitting.front().text
                          : std::ranges::contains(named, scene.name)) {
            scenes += scene.key + ',';
        }
    }
    return scenes;
}

void SceneTerms::need_final_text(const std::string& scenes) const {
    need(
        !is_draft(text_of_scenes(scenes)),
        409,
        "text_is_draft",
        tr("Cards cannot be linked yet, because the provider's consent text is still a draft")
    );
}

std::string SceneTerms::text_of_scenes(const std::string& scenes) const {
    std::string text;
    for (const Scene& scene : scenes_) {
        if (scene.is_in(scenes) && !text.contains(scene.text)) {
            text += (text.empty() ? "" : "\n") + scene.text;
        }
    }
    return text;
}

Json SceneTerms::title_of_scenes(const std::string& scenes) const {
    std::string zh;
    std::string en;
    for (const Scene& scene : scenes_) {
        if (scene.is_in(scenes) && !en.contains(scene.title.english)) {
            zh += (zh.empty() ? "" : "、") + scene.title.chinese;
            en += (en.empty() ? "" : "; ") + scene.title.english;
        }
    }
    return json_object({{"zh", zh}, {"en", en}});
}

std::string SceneTerms::renewed_scenes(const std::string& scenes, const CardLink& older) const {
    std::string renewed = ",";
    for (const Scene& scene : scenes_) {
        const TimeS since = std::min(older.scene_since(scene.key), now());
        if (scene.is_in(scenes)) {
            renewed += since == 0 ? scene.key + ',' : fmt::format("{}={},", scene.key, since);
        }
    }
    return renewed;
}

}  // namespace tanji::gateway
