#include "tools/gateway/operator/users/users.h"

#include "tools/gateway/operator/users/credentials.h"
#include "tools/gateway/operator/users/partners.h"
#include "tools/gateway/operator/users/user_table.h"

#include <array>

namespace tanji::gateway {
namespace {

std::optional<User> user_if(const std::optional<Row>& row) {
    return row ? std::optional(user_of_row(*row)) : std::nullopt;
}

}  // namespace

User user_of_row(const Row& row) {
    return {
        .account = row.text("account"),
        .name = row.text("name"),
        .login = row.text("login"),
        .is_child = !row.is_null("guardian"),
        .is_closing = !row.is_null("closes_at"),
        .is_disputed = row.integer("is_disputed") != 0,
        .login_key = row.text("login_key"),
        .login_bound = row.integer("login_bound"),
        .suspension = row.text("suspension"),
        .suspended_until = row.integer("suspended_until"),
    };
}

User need_user(std::optional<User> user) {
    if (!user) {
        throw Problem(404, "account_unknown", tr("This user has no account here"));
    }
    return *std::move(user);
}

std::optional<User> user_of_account(Database& db, std::string_view account) {
    return user_if(db.one("SELECT * FROM users WHERE account=$1", {account}));
}

User user_named(Database& db, std::string_view name) {
    return need_user(
        is_user_name(name) ? user_if(db.one("SELECT * FROM users WHERE name=$1", {name}))
                           : std::nullopt
    );
}

User user_of_token(Gateway& gateway, const Call& call) {
    const Session session = session_of(gateway, call.bearer);
    return need_user(
        session.login.empty() ? user_of_account(gateway.db(), session.account)
                              : user_of_login(gateway.db(), session.login)
    );
}

Json user_json(const User& user) {
    const std::size_t way = user.login.find(' ');
    const std::string subject = user.login.substr(user.login.find(' ', way + 1) + 1);
    Json login = json_object({{"way", user.login.substr(0, way)}, {"subject", subject}});
    if (const std::string partner = partner_of(user.login); !partner.empty()) {
        login.add("issuer", partner);
    }
    return json_object({
        {"account", user.account},
        {"user", or_null(user.name)},
        {"login", user.login.empty() ? Json(nullptr) : login},
    });
}

std::optional<client::AccountView> read_account(Gateway& gateway, const std::string& account) {
    static constexpr auto fields = std::to_array<std::string_view>(
        {"account",
         "kind",
         "state",
         "points",
         "credits",
         "erasure",
         "keys",
         "change",
         "closed_at",
         "frozen_until",
         "suspended_until"}
    );
    const Answer answer = gateway.agreed().get("/v1/accounts/" + account, fields);
    if (answer.status == 403 || answer.status == 404) {
        return {};
    }
    if (!answer.ok()) {
        throw answer.problem();
    }
    client::AccountView view = client::read_account(answer.json, gateway.node().rules());
    return view.kind == "user" ? std::optional(std::move(view)) : std::nullopt;
}

bool is_lost_account(Gateway& gateway, const std::string& account) {
    return is_doubtful_account(gateway.db(), account) && !read_account(gateway, account);
}

}  // namespace tanji::gateway
