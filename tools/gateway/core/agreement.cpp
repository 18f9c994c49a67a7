#include "tools/gateway/core/agreement.h"

#include "ledger/base/json_fields.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>

namespace tanji::gateway {
namespace {

std::string cause_of_refusal(const Answer& refusal) {
    return to_canonical_text(member_of(refusal.json, "reason")) + '\n' +
           to_canonical_text(member_of(refusal.json, "index"));
}

}  // namespace

Poll poll_nodes(
    const std::vector<std::string>& urls,
    std::size_t quorum,
    const std::function<Answer(const std::string& url)>& ask
) {
    struct Side {
        std::vector<std::string> urls;
        std::vector<Answer> answers;
    };
    std::map<std::tuple<int, std::string, std::string>, Side> sides;
    Poll poll;
    for (const std::string& url : urls) {
        Answer answer = ask(url);
        if (answer.is_proven) {
            poll.agreeing = {std::move(answer)};
            break;
        }
        poll.outvoted.push_back(url);
        if (answer.is_undecided()) {
            continue;
        }
        const std::string content = answer.ok() ? answer.text : cause_of_refusal(answer);
        Side& side = sides[{answer.status, answer.code(), content}];
        side.urls.push_back(url);
        side.answers.push_back(std::move(answer));
        if (side.answers.size() == quorum) {
            poll.agreeing = std::move(side.answers);
            std::erase_if(poll.outvoted, [&](const std::string& each) {
                return std::ranges::count(side.urls, each) > 0;
            });
            break;
        }
    }
    return poll;
}

JsonValue select_fields(const JsonValue& object, std::span<const std::string_view> fields) {
    JsonValue::Object kept;
    for (const std::string_view field : fields) {
        const std::size_t dot = field.find('.');
        const std::string_view name = field.substr(0, dot);
        if (const JsonValue* value = object.find(name)) {
            const bool is_part = dot != std::string_view::npos && value->object() != nullptr;
            kept.push_back(
                {std::string(name),
                 is_part ? select_fields(*value, std::array{field.substr(dot + 1)}) : *value}
            );
        }
    }
    return {std::move(kept)};
}

Answer common_answer(std::vector<Answer> answers) {
    if (answers.front().is_proven || answers.front().ok()) {
        return std::move(answers.front());
    }
    JsonValue::Object common = *answers.front().json.object();
    std::erase_if(common, [&](const JsonMember& member) {
        return std::ranges::any_of(answers, [&](const Answer& each) {
            return to_canonical_text(member_of(each.json, member.name)) !=
                   to_canonical_text(member.value);
        });
    });
    JsonValue refusal{std::move(common)};
    for (const auto& [name, fallback] : {std::pair("detail", "code"), {"detail_zh", "detail"}}) {
        if (refusal.find(name) == nullptr) {
            JsonValue text = member_of(refusal, fallback);
            std::get<JsonValue::Object>(refusal.value).push_back({name, std::move(text)});
        }
    }
    return answer_from(answers.front().status, std::move(refusal));
}

}  // namespace tanji::gateway
