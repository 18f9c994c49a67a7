#include "tests/tools/log_node.h"

#include "ledger/base/json.h"
#include "ledger/verify/audit/replay_governance.h"

#include <charconv>

namespace tanji::tools {
namespace {

std::uint64_t number_behind(std::string_view text, std::string_view words) {
    const std::size_t at = text.find(words);
    std::uint64_t number = 0;
    if (at != std::string_view::npos) {
        const std::string_view digits = text.substr(at + words.size());
        std::from_chars(digits.data(), digits.data() + digits.size(), number);
    }
    return number;
}

std::string memberships_json(const SmallLog& log) {
    JsonWriter out;
    out.open_object().name("data").open_array();
    const ledger::MembershipHistory history = log.membership_history();
    auto handover = log.handovers.begin();
    for (const ledger::MembershipRow& row : history.memberships) {
        out.open_object().member("policy", history.policy(row));
        if (ledger::needs_handover(row.membership) && handover != log.handovers.end()) {
            out.name("handover").raw(to_text(*handover++));
        }
        out.close_object();
    }
    return out.close_array().name("next").null().close_object().take();
}

std::string decisions_json(const SmallLog& log) {
    JsonWriter out;
    out.open_object().name("data").open_array();
    for (std::size_t i = 1; i < log.leaves.size(); ++i) {
        if (ledger::GovernanceReplay::concerns(log.leaves[i])) {
            out.open_object().member("leaf_index", i).member("type", log.leaves[i].type);
            out.close_object();
        }
    }
    return out.close_array().name("next").null().close_object().take();
}

}  // namespace

FakeReply answer_of(const SmallLog& log, const std::string& target) {
    if (target.starts_with("/v1/decisions")) {
        return {.body = decisions_json(log)};
    }
    JsonWriter out;
    if (target == "/v1/ledger") {
        out.open_object().member("ledger", log.genesis().ledger.hex());
        return {.body = out.member("origin", log.genesis().origin).close_object().take()};
    }
    if (target == "/log/checkpoint") {
        return {.body = log.note()};
    }
    if (target.starts_with("/log/proof/")) {
        return {.body = log.receipt(number_behind(target, "/log/proof/")).proof};
    }
    if (target.starts_with("/v1/leaves/")) {
        const auto& leaf = log.leaves.at(number_behind(target, "/v1/leaves/"));
        return {.body = out.open_object().member("text", to_text(leaf)).close_object().take()};
    }
    if (target.starts_with("/v1/memberships")) {
        return {.body = memberships_json(log)};
    }
    if (target == "/v1/genesis") {
        return {.body = log.genesis_file()};
    }
    return {.status = 404, .body = "{}"};
}

}  // namespace tanji::tools
