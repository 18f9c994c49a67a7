// What a provider's ticket offers: a card or a meter, some scenes, and the consent text that covers
// them. Each scene has a text, by default that of `[rides]`. The holder signs all different texts
// of the ticket's scenes as one, so a link covers no scene whose text its holder has not seen.

#pragma once

#include "tools/gateway/core/gateway.h"
#include "tools/gateway/links/card_links.h"

#include <string>
#include <vector>

namespace tanji::gateway {

// Its functions write `scenes` like CardLink::scenes.
class SceneTerms {
public:
    // Reads the settings now, and texts and maps when the gateway starts.
    void configure(Gateway& gateway);

    // The member `scenes` of a request for a ticket. By default it has the first scene of this
    // kind, `card` or `meter`, and all others of the kind with the same text.
    std::string read_scenes(FieldReader& in, const std::string& kind) const;
    // Throws 409 `text_is_draft` if one of their texts still has the example's blanks.
    void need_final_text(const std::string& scenes) const;
    std::string text_of_scenes(const std::string& scenes) const;
    // The titles of their methodologies, as `zh` and `en`.
    Json title_of_scenes(const std::string& scenes) const;
    // The scenes of a link that renews `older`. Those that it adds begin now.
    std::string renewed_scenes(const std::string& scenes, const CardLink& older) const;

private:
    struct Scene {
        std::string name;
        std::string key;
        std::string kind;
        std::string text;
        Message title;

        bool is_in(const std::string& scenes) const { return scenes.contains(',' + key + ','); }
    };

    std::vector<Scene> scenes_;
};

}  // namespace tanji::gateway
