// The office's staff: roles, invitations, and their changes. An administrator requests a change and
// a manager approves it, and an administrator has no other role, so nobody can invite their own
// approver. An invitation works once, within a day, and is stored as a digest. The manager gets its
// link and the administrator its code, so neither can enrol in the person's place.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tanji::gateway {

// In the order of their bits.
const std::vector<std::string>& staff_role_names();
StaffRoles roles_named(const std::vector<std::string>& names);

// The person with their current roles. Nothing unless they have enrolled and are not disabled.
std::optional<Staff> find_staff(Gateway& gateway, std::int64_t number);
// Number, login, name and roles. Null for 0, which stands for the gateway or its terminal.
Json staff_json(Gateway& gateway, std::int64_t number);

// Adds an error unless the field has 2 to 32 lower-case letters, digits, dots, hyphens or
// underscores.
std::string read_login(FieldReader& in);
// Throws 409 `login_taken`. REQUIRES: inside a transaction.
void need_free_login(Gateway& gateway, const std::string& login);

struct Invitation {
    std::int64_t staff = 0;
    std::string link;
    TimeS expires = 0;

    Json json() const;
};
// For whoever can read the gateway's settings, and so needs no approval. It resets an existing
// login, whose name and roles stay unless new ones are given.
Invitation invite_from_terminal(
    Gateway& gateway,
    const std::string& login,
    const std::string& name,
    const std::vector<std::string>& roles
);

// Reads `first_invitations`.
void add_staff(Gateway& gateway, FieldReader& in);

}  // namespace tanji::gateway
