// The operator's subcommands. `status`, `transfer`, `drain` and `log-level` are HTTP clients of a
// running node's admin listener. `token` edits the token file directly, and so works whether the
// node is running or not.

#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace tanji::node {

// GET /admin/status as a readable table.
std::string status_table(const std::string& body);

struct TokenOptions {
    std::string data_dir = "/var/lib/tanji";
    std::string member;
    std::string id;
    std::vector<std::string> scopes = {"read"};
    std::int64_t days = 90;

    std::string file() const { return data_dir + "/tokens"; }
};

// The subcommands of `tanjid token`. Each prints its result and returns 0, or prints the error on
// stderr and returns 1.
int run_token_add(const TokenOptions& options);
int run_token_list(const TokenOptions& options);
int run_token_revoke(const TokenOptions& options);

}  // namespace tanji::node
