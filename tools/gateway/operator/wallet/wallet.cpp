#include "tools/gateway/operator/wallet/wallet.h"

#include "tools/gateway/core/drafts.h"
#include "tools/gateway/operator/looks/looks.h"
#include "tools/gateway/operator/users/login_changes.h"
#include "tools/gateway/operator/users/other_operators.h"
#include "tools/gateway/operator/users/phones.h"
#include "tools/gateway/operator/wallet/suspensions.h"
#include "tools/lib/base/files.h"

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

constexpr std::string_view pooling_times = "ALTER TABLE pool_commands ADD COLUMN received BIGINT";

// See operator/users/bindings.cpp.
constexpr std::string_view login_tables = R"(
CREATE TABLE other_logins (login TEXT PRIMARY KEY,
    account TEXT NOT NULL REFERENCES users ON DELETE CASCADE, way TEXT NOT NULL,
    adder TEXT NOT NULL, UNIQUE (account, way))
)";

constexpr std::string_view doubtful_account_table =
    "CREATE TABLE doubtful_accounts (account TEXT PRIMARY KEY)";

// See board.cpp. `best` has the board's rows as JSON. `people` are at a step, and `reached` at it
// or above.
constexpr std::string_view board_tables = R"(
CREATE TABLE boards (month TEXT PRIMARY KEY, updated BIGINT NOT NULL, best TEXT NOT NULL);
CREATE TABLE board_steps (month TEXT, step BIGINT, people BIGINT NOT NULL,
    reached BIGINT NOT NULL, PRIMARY KEY (month, step))
)";

// `passed` or `refused` by WeChat's text check, and NULL before it. A clerk can set `refused`.
constexpr std::string_view group_name_verdicts = "ALTER TABLE user_groups ADD COLUMN verdict TEXT";

// See User::login_key.
constexpr std::string_view first_login_keys = R"(
ALTER TABLE users ADD COLUMN login_key TEXT;
ALTER TABLE users ADD COLUMN login_bound BIGINT
)";

// See User::suspension. The verdict of a group is `suspended` while its founder is.
constexpr std::string_view suspension_columns = R"(
ALTER TABLE users ADD COLUMN suspension TEXT;
ALTER TABLE users ADD COLUMN suspended_until BIGINT;
CREATE INDEX suspended_users ON users (account) WHERE suspension IS NOT NULL;
ALTER TABLE user_groups ADD COLUMN founder TEXT;
CREATE INDEX groups_by_founder ON user_groups (founder)
)";

constexpr std::string_view wallet_example = R"([wallet]
policy = "privacy-policy.txt"
# providers = { metro = "https://app.metro.example/link" }
# others = { beta = "https://beta.example/gateway" }  # other operators' gateways
# pooling = { terms = "pooling.txt", reward = { zh = "…", en = "…" } }
# signups_an_address = 2000  # a day, without a verified phone number

[wallet.login]
phone = true  # sign-up needs a verified phone number; false if your login verifies none
# origins = ["https://wallet.example"]
# wechat = { appid = "wx…", secret = "…", check_texts = true }
# oidc = { issuer = "https://id.example", client = "wallet", secret = "…", redirect = "https://wallet.example/" }
)";

constexpr std::string_view policy_example =
    "请用您的用户协议和隐私政策替换本文。\nReplace this text with your terms and privacy policy.\n"
    "\n请保留下段，并填入本机制的 correction_days。"
    "Keep the next paragraph, and fill in your scheme's correction_days.\n"
    "每条行程自签发起有〔550〕天的更正期，其间登记机构和核查机构可以读取。"
    "您申请删除后，各节点在 7 天内删除行程的时间、地点和原始数据，待核证的行程在核证后删除。"
    "每条行程的账户编号和减排量保留至更正期满；此后只保留减排量，据此可推算里程。"
    "上限计数保留至次年的报送期结束。账户、余额、去重标签和商户的销售记录不在删除之列。"
    "备份和归档中的副本保留〔期限〕。\n"
    "A ride can be corrected for [550] days after its issue, and registrar and verifiers can read "
    "it for as long. When you ask for erasure, all nodes delete the times, places and inputs of "
    "your rides within 7 days; those of waiting rides after their verification. Each ride keeps "
    "your account number and its grams until its corrections end, and then only its grams, which "
    "reveal its length. Cap counters stay until next year's reports close. Your account, balances, "
    "deduplication tags and merchants' sales are not erased. Copies in backups and archives stay "
    "for [period].\n"
    "\n如保存网络日志，请保留下句。Keep the next sentence if you keep a network log.\n"
    "依据《网络安全法》，我们记录登录和操作的时间、网络地址、端口、类型及结果，保存〔190〕天。\n"
    "As the Cybersecurity Law requires, we log the time, network address, port, kind and result of "
    "logins and actions, and keep that for [190] days.\n"
    "\n如赠送新人积分，请保留下句。Keep the next sentence if you give a welcome bonus.\n"
    "为防止重复领取新人积分，账户注销后，我们会将登录标识和手机号的带密钥哈希值保留一年。\n"
    "To prevent a second welcome bonus, we keep a keyed hash of your login and phone number for a "
    "year after you close your account.\n";

void add_wallet(Gateway& gateway, FieldReader& in) {
    WalletPolicy& policy = gateway.state<WalletPolicy>();
    gateway.on_start([&gateway, &policy, file = gateway.secret_path(in, "policy")] {
        policy.text = tools::read_file(file, policy_bytes_max);
        policy.digest = sha256(policy.text).hex();
        if (policy.text.empty() || !parse_json(Json(policy.text).text())) {
            tools::fail("{} must be a text in UTF-8, and not empty", file.string());
        }
        warn_of_draft(gateway, file, policy.text);
    });
    gateway.describe("policy", [&policy] {
        return json_object({{"digest", policy.digest}, {"text", policy.text}});
    });
    gateway.describe("policy_is_draft", [&policy] { return Json(is_draft(policy.text)); });

    FieldReader pages = in.object("providers");
    std::vector<Json> providers;
    for (const std::string& name : pages.names()) {
        providers.push_back(json_object({{"provider", name}, {"url", pages.text(name, 2'048)}}));
    }
    gateway.describe("providers", [providers] { return Json(providers); });
    add_other_operators(gateway, in);
    add_looks(gateway, in);

    FieldReader login = in.object("login");
    add_logins(gateway, login);
    add_phone_check(gateway, login);
    add_login_changes(gateway);
    add_signup(gateway, in);
    add_notice_jobs(gateway);
    add_profiles(gateway);
    add_board(gateway);
    add_suspension_job(gateway);
    add_pooling(gateway, in);
}

}  // namespace

Part wallet_part() {
    return {
        .name = "wallet",
        .role = "operator",
        .command_types = {"account.freeze", "account.open", "account.recover"},
        .schema =
            {wallet_tables,
             pooling_tables,
             login_tables,
             doubtful_account_table,
             pooling_times,
             board_tables,
             group_name_verdicts,
             first_login_keys,
             suspension_columns},
        .example = wallet_example,
        .files =
            [](const JsonValue*) {
                return Part::Files{{"privacy-policy.txt", std::string(policy_example)}};
            },
        .add = add_wallet,
    };
}

void need_policy(Gateway& gateway, std::string_view digest) {
    const WalletPolicy& policy = gateway.state<WalletPolicy>();
    need(
        !is_draft(policy.text),
        409,
        "text_is_draft",
        tr("Sign-up is not open yet, because the operator's privacy policy is still a draft")
    );
    need(
        digest == policy.digest,
        409,
        "policy_changed",
        tr("The terms have changed. Read and accept them again")
    );
}

}  // namespace tanji::gateway
