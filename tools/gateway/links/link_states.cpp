#include "tools/gateway/links/link_states.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

constexpr std::string_view links_schema_1 = R"(
CREATE TABLE tickets (id TEXT PRIMARY KEY, card TEXT NOT NULL, hint TEXT NOT NULL, first_day TEXT,
    expires BIGINT NOT NULL);
CREATE INDEX tickets_by_card ON tickets (card);
CREATE INDEX tickets_by_expiry ON tickets (expires);
CREATE TABLE terms (digest TEXT PRIMARY KEY, wording TEXT NOT NULL);
CREATE TABLE links (id TEXT PRIMARY KEY, peer TEXT NOT NULL, account TEXT NOT NULL,
    card TEXT NOT NULL, hint TEXT NOT NULL, since BIGINT NOT NULL, ended BIGINT, reason TEXT,
    erased BIGINT, changed BIGINT, terms TEXT NOT NULL, consent TEXT NOT NULL);
CREATE UNIQUE INDEX links_live ON links (card) WHERE ended IS NULL;
CREATE INDEX links_by_card ON links (card, ended);
CREATE INDEX links_by_account ON links (account);
CREATE INDEX links_by_change ON links (peer, changed, id);
CREATE INDEX links_by_end ON links (ended) WHERE ended IS NOT NULL;
CREATE TABLE user_links (id TEXT PRIMARY KEY, peer TEXT NOT NULL, account TEXT NOT NULL,
    hint TEXT NOT NULL, since BIGINT, ended BIGINT, reason TEXT,
    erased BIGINT, changed BIGINT, terms TEXT NOT NULL, consent TEXT NOT NULL);
CREATE INDEX user_links_by_account ON user_links (account);
CREATE INDEX user_links_by_change ON user_links (peer, changed, id);
CREATE INDEX user_links_by_end ON user_links (ended) WHERE ended IS NOT NULL
)";

// For `covers_until` and `scenes`, see CardLink. For `purged`, see older_data.cpp; links that
// ended before this step have no facts.
constexpr std::string_view links_schema_2 = R"(
ALTER TABLE links ADD COLUMN covers_until BIGINT;
ALTER TABLE links ADD COLUMN scenes TEXT;
ALTER TABLE links ADD COLUMN kind TEXT NOT NULL DEFAULT 'card';
ALTER TABLE links ADD COLUMN purged BIGINT NOT NULL DEFAULT 0;
ALTER TABLE user_links ADD COLUMN kind TEXT NOT NULL DEFAULT 'card';
UPDATE links SET purged = COALESCE(ended, 0) + COALESCE(erased, 0)
    WHERE ended IS NOT NULL OR erased IS NOT NULL;
CREATE INDEX links_unpurged ON links (id) WHERE COALESCE(ended, 0) + COALESCE(erased, 0) <> purged;
CREATE INDEX links_covering ON links (ended) WHERE covers_until IS NOT NULL;
CREATE TABLE ticket_scenes (id TEXT PRIMARY KEY, kind TEXT NOT NULL, scenes TEXT NOT NULL)
)";

// `reason` cannot tell `ended_by_staff`, because a withdrawal of consent replaces it.
constexpr std::string_view links_schema_3 = R"(
ALTER TABLE links ADD COLUMN ended_by_staff BIGINT;
ALTER TABLE tickets ADD COLUMN by_staff BIGINT)";

constexpr std::string_view links_schema_4 = "ALTER TABLE links ADD COLUMN resumed BIGINT";

}  // namespace

const StateMachine<LinkState>& link_states() {
    using enum LinkState;
    static const StateMachine<LinkState> machine{{
        {live, "", {withdrawn, unlinked, replaced, renewed, closed, lost, account_unknown, other}},
        {unlinked, "provider", {withdrawn, renewed, closed, lost, account_unknown, other}},
        {replaced, "replaced", {withdrawn, renewed, closed, lost, account_unknown, other}},
        {lost, "lost", {withdrawn, renewed}},
        {account_unknown, "account_unknown", {withdrawn, renewed}},
        {withdrawn, "user", {}},
        {renewed, "renewed", {}},
        {closed, "closed", {}},
        {other, "other", {}},
    }};
    return machine;
}

LinkState link_state_of(std::string_view reason) {
    const auto& entries = link_states().entries;
    const auto found = std::ranges::find(entries, reason, &StateMachine<LinkState>::Entry::name);
    return found != entries.end() ? found->state : LinkState::other;
}

std::vector<std::string_view> link_schema() {
    return {links_schema_1, links_schema_2, links_schema_3, links_schema_4};
}

}  // namespace tanji::gateway
