#include "tools/lib/rides/doubt.h"

#include <map>

namespace tanji::tools {
namespace {

const auto& doubt_words_and_texts() {
    static const std::map<Doubt, std::pair<std::string_view, Message>> all{
        {Doubt::count_differs,
         {"count_differs", tr("its rows differ from the count that it states")}},
        {Doubt::exported_later, {"exported_later", tr("its export time lies in the future")}},
        {Doubt::rides_shifted,
         {"rides_shifted", tr("it moves the rides of its namesake by whole hours")}},
        {Doubt::number_reused,
         {"number_reused",
          tr("different rides share a number: add the vehicle or "
             "terminal to columns.number in the map")}},
        {Doubt::meter_renamed, {"meter_renamed", tr("it has known days under another meter number")}
        },
        {Doubt::same_name, {"same_name", tr("it lacks rows of an earlier file of that name")}},
        {Doubt::rides_late, {"rides_late", tr("most of its rides are past the reporting deadline")}
        },
        {Doubt::takes_back, {"takes_back", tr("it lowers or revokes many rides")}},
        {Doubt::mode_ignored, {"mode_ignored", tr("it names other modes of travel")}},
        {Doubt::date_changed, {"date_changed", tr("it has known rides under another date")}},
    };
    return all;
}

}  // namespace

std::string_view doubt_word(Doubt doubt) {
    return doubt_words_and_texts().at(doubt).first;
}

std::optional<Doubt> parse_doubt(std::string_view word) {
    for (const auto& [doubt, names] : doubt_words_and_texts()) {
        if (names.first == word) {
            return doubt;
        }
    }
    return std::nullopt;
}

Message doubt_text(Doubt doubt) {
    return doubt_words_and_texts().at(doubt).second;
}

}  // namespace tanji::tools
