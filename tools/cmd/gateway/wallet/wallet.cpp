#include "tools/cmd/gateway/wallet/wallet.h"

#include "tools/cmd/gateway/wallet/credentials.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <vector>

namespace tanji::gateway {
namespace {

constexpr std::size_t policy_bytes_max = 256UZ * 1024;

// `kept_grams` is what remains of erased months. Notices count from the leaf `counted_to` on, and
// not at all while it is NULL. `erased` is in milliseconds of ledger time.
constexpr std::string_view wallet_tables = R"(
CREATE TABLE users (account TEXT PRIMARY KEY, login TEXT UNIQUE, name TEXT UNIQUE,
    joined BIGINT NOT NULL, policy TEXT, accepted BIGINT, guardian TEXT,
    kept_grams BIGINT NOT NULL DEFAULT 0, counted_to BIGINT, erased BIGINT NOT NULL DEFAULT 0,
    closes_at BIGINT, recovers_at BIGINT, is_disputed BIGINT, review_at BIGINT);
CREATE INDEX users_to_review ON users (review_at) WHERE review_at IS NOT NULL;
CREATE TABLE earned (account TEXT, month TEXT, grams BIGINT NOT NULL,
    PRIMARY KEY (account, month)) WITHOUT ROWID;
CREATE INDEX earned_by_month ON earned (month, grams);
CREATE TABLE openings (login TEXT PRIMARY KEY);
CREATE TABLE claims (account TEXT PRIMARY KEY, code TEXT NOT NULL UNIQUE, login TEXT,
    expires BIGINT NOT NULL);
CREATE TABLE used_attempts (expires BIGINT, id TEXT, PRIMARY KEY (expires, id)) WITHOUT ROWID;
CREATE TABLE user_groups (id TEXT PRIMARY KEY, name TEXT NOT NULL, kind TEXT NOT NULL,
    people BIGINT NOT NULL, month TEXT, grams BIGINT);
CREATE TABLE group_members (account TEXT, group_id TEXT,
    PRIMARY KEY (account, group_id)) WITHOUT ROWID;
CREATE INDEX members_by_group ON group_members (group_id)
)";

// `terms` is NULL after a withdrawal, and `month` is the last in which credits were pooled. A
// command loses its envelope when it is withdrawn or answered.
constexpr std::string_view pooling_tables = R"(
CREATE TABLE pool_consents (account TEXT PRIMARY KEY, terms TEXT, since BIGINT NOT NULL,
    month TEXT, grams BIGINT NOT NULL DEFAULT 0);
CREATE TABLE pool_commands (id TEXT PRIMARY KEY, account TEXT NOT NULL, grams BIGINT NOT NULL,
    expires BIGINT NOT NULL, envelope TEXT, is_answered BIGINT NOT NULL);
CREATE INDEX pool_commands_by_account ON pool_commands (account)
)";

// See bindings.cpp. The cascade is for older instances on PostgreSQL, which delete only the user.
constexpr std::string_view login_tables = R"(
CREATE TABLE other_logins (login TEXT PRIMARY KEY,
    account TEXT NOT NULL REFERENCES users ON DELETE CASCADE, way TEXT NOT NULL,
    adder TEXT NOT NULL, UNIQUE (account, way))
)";

constexpr std::string_view wallet_example = R"([wallet]
policy = "privacy-policy.txt"
# providers = { metro = "https://app.metro.example/link" }
# pooling = { terms = "pooling.txt", reward = { zh = "…", en = "…" } }

[wallet.login]
# origins = ["https://wallet.example"]
# wechat = { appid = "wx…", secret = "…" }
# oidc = { issuer = "https://id.example", client = "wallet", secret = "…", redirect = "https://wallet.example/" }
)";

constexpr std::string_view policy_example =
    "请用您的用户协议和隐私政策替换本文。\nReplace this text with your terms and privacy policy.\n";

std::optional<User> user_if(const std::optional<Row>& row) {
    return row ? std::optional(user_of_row(*row)) : std::nullopt;
}

void add_wallet(Gateway& gateway, FieldReader& in) {
    WalletPolicy& policy = gateway.state<WalletPolicy>();
    gateway.on_start([&gateway, &policy, file = gateway.path(in, "policy")] {
        policy.text = tools::read_file(file, policy_bytes_max);
        policy.digest = sha256(policy.text).hex();
        if (policy.text.empty() || !parse_json(Json(policy.text).text())) {
            tools::fail("{} must be a text in UTF-8, and not empty", file.string());
        }
        if (policy.text.contains("请用您的用户协议") || policy.text.contains("Replace this text")) {
            gateway.warn(tr("{} is still the draft that init wrote: edit it", file.string()));
        }
    });
    gateway.describe("policy", [&policy] {
        return json_object({{"digest", policy.digest}, {"text", policy.text}});
    });

    FieldReader pages = in.object("providers");
    std::vector<Json> providers;
    for (const std::string& name : pages.names()) {
        providers.push_back(json_object({{"provider", name}, {"url", pages.text(name, 2'048)}}));
    }
    gateway.describe("providers", [providers] { return Json(providers); });

    gateway.authenticate("/v1/me", [&gateway](const Call& call) {
        session_of(gateway, call.bearer);
    });
    FieldReader login = in.object("login");
    add_logins(gateway, login);
    add_signup(gateway, in);
    add_notice_jobs(gateway);
    add_profiles(gateway);
    add_pooling(gateway, in);
}

}  // namespace

Part wallet_part() {
    return {
        .name = "wallet",
        .role = "operator",
        .command_types = {"account.freeze", "account.open", "account.recover"},
        .schema = {wallet_tables, pooling_tables, login_tables},
        .example = wallet_example,
        .files =
            [](const JsonValue*) {
                return Part::Files{{"privacy-policy.txt", std::string(policy_example)}};
            },
        .add = add_wallet,
    };
}

void need_policy(Gateway& gateway, std::string_view digest) {
    need(
        digest == gateway.state<WalletPolicy>().digest,
        409,
        "policy_changed",
        tr("The terms have changed. Read and accept them again")
    );
}

User user_of_row(const Row& row) {
    return {
        .account = row.text("account"),
        .name = row.text("name"),
        .login = row.text("login"),
        .is_child = !row.is_null("guardian"),
        .is_closing = !row.is_null("closes_at"),
    };
}

User need_user(std::optional<User> user) {
    if (!user) {
        throw Problem(404, "account_unknown", tr("This user has no account here"));
    }
    return *std::move(user);
}

std::optional<User> user_of_account(Gateway& gateway, std::string_view account) {
    return user_if(gateway.db().one("SELECT * FROM users WHERE account=$1", {account}));
}

User user_named(Gateway& gateway, std::string_view name) {
    return need_user(
        is_user_name(name) ? user_if(gateway.db().one("SELECT * FROM users WHERE name=$1", {name}))
                           : std::nullopt
    );
}

User user_of_token(Gateway& gateway, const Call& call) {
    const Session session = session_of(gateway, call.bearer);
    return need_user(
        session.login.empty() ? user_of_account(gateway, session.account)
                              : user_of_login(gateway, session.login)
    );
}

Json user_json(const User& user) {
    const std::size_t way = user.login.find(' ');
    const std::string subject = user.login.substr(user.login.find(' ', way + 1) + 1);
    const Json login = json_object({{"way", user.login.substr(0, way)}, {"subject", subject}});
    return json_object({
        {"account", user.account},
        {"user", or_null(user.name)},
        {"login", user.login.empty() ? Json(nullptr) : login},
    });
}

JsonValue read_account(Gateway& gateway, const std::string& account) {
    Answer answer = gateway.node().get("/v1/accounts/" + account);
    if (answer.status == 403 || answer.status == 404) {
        return {};
    }
    if (!answer.ok()) {
        throw answer.problem();
    }
    return text_of(answer.json, "kind") == "user" ? std::move(answer.json) : JsonValue{};
}

// A key that a recovery will add is listed already, with a start in the future or none.
bool has_valid_key(const JsonValue& account, const std::string& key) {
    const std::uint64_t time = number_of(member_of(account, "as_of"), "time");
    const auto is_it = [&](const JsonValue& each) {
        return text_of(each, "public") == key && !member_of(each, "from").is_null() &&
               number_of(each, "from") <= time &&
               (member_of(each, "until").is_null() || number_of(each, "until") > time);
    };
    return text_of(account, "state") != "closed" &&
           std::ranges::any_of(list_of(account, "keys"), is_it);
}

void add_new_user(Gateway& gateway, const std::string& account) {
    gateway.db().run(
        "INSERT INTO users (account, joined, counted_to) VALUES ($1, $2, 0) ON CONFLICT DO NOTHING",
        {account, now()}
    );
}

void add_older_user(Gateway& gateway, const JsonValue& account) {
    gateway.db().run(
        "INSERT INTO users (account, joined, erased, review_at) VALUES ($1, $2, $3, 0) "
        "ON CONFLICT DO NOTHING",
        {text_of(account, "account"), now(), number_of(member_of(account, "erasure"), "asked_at")}
    );
}

}  // namespace tanji::gateway
