// Asks nodes in turn until enough of them say the same. Reads are linearizable, so honest nodes
// differ only if the ledger changes between their answers, and a second attempt then agrees.

#pragma once

#include "tools/gateway/core/answer.h"

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace tanji::gateway {

inline constexpr int agreement_attempts_max = 3;

struct Poll {
    // A quorum of answers, or one that is proven. Empty if there is neither.
    std::vector<Answer> agreeing;
    std::size_t decided = 0;
    // The nodes that were asked, and are not among those that agree.
    std::vector<std::string> others;
};

// Answers agree if they have the same status, error code and `essentials`. Undecided ones agree
// with none.
inline Poll poll_nodes(
    const std::vector<std::string>& urls,
    std::size_t quorum,
    const std::function<Answer(const std::string& url)>& ask,
    const std::function<std::string(const Answer&)>& essentials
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
        poll.others.push_back(url);
        if (answer.is_undecided()) {
            continue;
        }
        ++poll.decided;
        const std::string said =
            answer.ok() ? essentials(answer) : fields_text(answer.json, {"reason", "index"});
        Side& side = sides[{answer.status, answer.code(), said}];
        side.urls.push_back(url);
        side.answers.push_back(std::move(answer));
        if (side.answers.size() == quorum) {
            poll.agreeing = std::move(side.answers);
            std::erase_if(poll.others, [&](const std::string& each) {
                return std::ranges::count(side.urls, each) > 0;
            });
            break;
        }
    }
    return poll;
}

}  // namespace tanji::gateway
