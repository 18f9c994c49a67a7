// WeChat's server API, under the AppID of the login settings.

#pragma once

#include "tools/gateway/operator/users/users.h"

#include <string>
#include <string_view>

namespace tanji::gateway {

// Posts with an access token, and once more if WeChat has ended that token. Throws 503
// `login_unavailable` if WeChat issues none.
Answer call_wechat(Gateway& gateway, std::string_view path, const Json& body);
// Empty if the user has no such login.
std::string openid_of(Gateway& gateway, const User& user);

// The setting `wechat.check_texts`.
bool checks_texts(Gateway& gateway);
// Whether WeChat lets other users see this text. `openid` is its author's, or empty. Without a
// verdict, it raises an alarm and throws 503 `text_check_unavailable`.
bool passes_text_check(Gateway& gateway, const std::string& text, const std::string& openid);

}  // namespace tanji::gateway
