#include "tools/lib/client/agreed_voters.h"

#include "ledger/log/policy.h"
#include "tools/lib/client/memberships.h"
#include "tools/lib/client/receipt_verifier.h"

#include <algorithm>
#include <memory>

namespace tanji::tools {
namespace {

// What one node says.
struct NamedVoters {
    std::string url;
    std::shared_ptr<const ledger::Genesis> genesis;
    std::string policy;
};

// The read is linearizable, so a node that lags gives no answer, and cannot disagree.
NamedVoters voters_named_by(const std::string& url, const Hash& ledger) {
    Remote node({.nodes = url, .timeout_s = 0});  // the client adds five seconds
    const GetText get = with_limits(getter_of(node));
    NamedVoters named{.url = url, .genesis = ReceiptVerifier(ledger).genesis(get), .policy = {}};
    const auto get_page = [&](const std::string& target) {
        return unwrap(Cause::unavailable, parse_tolerant_json(get(target)));
    };
    each_element("/v1/memberships", get_page, [&](const JsonValue& membership) {
        named.policy = membership.text_in("policy");
    });
    return named;
}

std::string policies_leading_to(const NamedVoters& named) {
    const ledger::Genesis& genesis = *named.genesis;
    if (named.policy == genesis.policy()) {
        return {};
    }
    Remote node({.nodes = named.url, .timeout_s = 0});
    const FollowOptions options{.confirmation = {.policy = sha256(named.policy)}};
    const FollowResult log =
        follow_memberships(getter_of(node), genesis, pinned_by(genesis), options);
    // Just after a change, the certified log still ends at former voters. A pin of those might
    // never move on.
    for (const ledger::PolicySection& section : ledger::policy_sections(named.policy)) {
        if (section.from > log.membership_history.newest().policy_from()) {
            fail(Cause::unavailable, tr("the change of voters is not certified yet: try again"));
        }
    }
    return policies_text(log.membership_history);
}

}  // namespace

std::optional<std::string> agreed_policies(
    const std::vector<std::string>& urls, const Hash& ledger
) {
    Caught<std::string> policies =
        std::unexpected(make_error(Cause::unavailable, tr("no node names the ledger's voters")));
    std::vector<NamedVoters> answers;
    for (const std::string& url : urls) {
        if (auto named = try_call([&] { return voters_named_by(url, ledger); })) {
            answers.push_back(std::move(*named));
        } else {
            const Message why = named.error().translatable();
            policies = std::unexpected(
                make_error(Cause::unavailable, tr("no node names the ledger's voters: {}", why))
            );
        }
    }
    const auto differs = [&](const NamedVoters& each) { return each.policy != answers[0].policy; };
    if (std::ranges::any_of(answers, differs)) {
        return std::nullopt;
    }
    for (const NamedVoters& answer : answers) {
        policies = try_call([&] { return policies_leading_to(answer); });
        if (policies) {
            break;
        }
    }
    return unwrap(std::move(policies));
}

}  // namespace tanji::tools
