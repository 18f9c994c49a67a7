#include "tools/gateway/core/drafts.h"

#include <algorithm>
#include <array>

namespace tanji::gateway {
namespace {

// Not every bracket: official documents have numbers such as 〔2024〕168号.
constexpr auto draft_marks = std::to_array<std::string_view>({
    "【草稿",
    "〔报送方〕",
    "〔低碳行为〕",
    "〔名单和联系方式〕",
    "〔名称〕",
    "〔期限〕",
    "请用您的用户协议",
    "请保留下段",
    "请保留下句",
    "[A draft",
    "[provider]",
    "[low-carbon action]",
    "[list and contacts]",
    "[name]",
    "[date]",
    "[period]",
    "Replace this text",
    "Keep the next",
});

// Empty if there is none.
std::string_view draft_mark_in(std::string_view text) {
    const auto found =
        std::ranges::find_if(draft_marks, [&](auto mark) { return text.contains(mark); });
    return found == draft_marks.end() ? "" : *found;
}

}  // namespace

bool is_draft(std::string_view text) {
    return !draft_mark_in(text).empty();
}

void warn_of_draft(Gateway& gateway, const std::filesystem::path& file, std::string_view text) {
    if (is_draft(text)) {
        gateway.warn(
            tr("{} is still a draft, because it has \"{}\". Citizens cannot agree to it until you "
               "finish it, and restart the gateway",
               file.string(),
               std::string(draft_mark_in(text)))
        );
    }
}

}  // namespace tanji::gateway
