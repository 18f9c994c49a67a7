#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/time.h"

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <vector>

// Decisions of the alliance, and commands for members and their keys.
namespace tanji::model {

inline constexpr TimeMs no_end = std::numeric_limits<TimeMs>::max();

struct NewKey {
    std::string name;
    std::vector<std::string> purposes;  // governor, command, till, reader, service
    TimeMs until = no_end;
    Amount refund_limit = -1;             // none
    std::string proven_for = {};          // the member in its proof
    std::vector<std::string> types = {};  // what a service key signs
    bool operator==(const NewKey&) const = default;
};
struct NewRole {
    std::string role;
    std::vector<std::string> scope = {};
    TimeMs until = no_end;
    bool operator==(const NewRole&) const = default;
};

struct Admit {
    static constexpr std::string_view type = "member.admit";
    std::string member;
    std::vector<NewKey> keys;
    std::vector<NewRole> roles;
    bool operator==(const Admit&) const = default;
};
struct Suspend {
    static constexpr std::string_view type = "member.suspend";
    std::string member;
    bool operator==(const Suspend&) const = default;
};
struct Restore {
    static constexpr std::string_view type = "member.restore";
    std::string member;
    bool operator==(const Restore&) const = default;
};
struct Remove {
    static constexpr std::string_view type = "member.remove";
    std::string member;
    std::string successor = {};  // empty: none
    bool operator==(const Remove&) const = default;
};
struct GrantRole {
    static constexpr std::string_view type = "role.grant";
    std::string member;
    NewRole role;
    bool operator==(const GrantRole&) const = default;
};
struct EndRole {
    static constexpr std::string_view type = "role.end";
    std::string member;
    std::string role;
    std::vector<std::string> scope = {};
    bool operator==(const EndRole&) const = default;
};
// The most that may leave accounts in a day.
struct Most {
    Amount points = -1;  // none
    Amount grams = -1;   // none
    bool operator==(const Most&) const = default;
};
struct LimitRole {
    static constexpr std::string_view type = "role.limit";
    std::string member;
    Most per_account;
    Most in_all;
    bool operator==(const LimitRole&) const = default;
};
struct AddDrawKey {
    static constexpr std::string_view type = "draw_key.add";
    std::string member;
    std::string key;
    bool operator==(const AddDrawKey&) const = default;
};
struct EnrolShop {
    static constexpr std::string_view type = "shop.enrol";
    std::string shop;
    std::vector<NewKey> keys;
    bool operator==(const EnrolShop&) const = default;
};
struct AddKey {
    static constexpr std::string_view type = "key.add";
    std::string member;
    NewKey key;
    bool operator==(const AddKey&) const = default;
};
struct RevokeKey {
    static constexpr std::string_view type = "key.revoke";
    std::string key;
    bool operator==(const RevokeKey&) const = default;
};
struct PublishScheme {
    static constexpr std::string_view type = "scheme.publish";
    std::string scheme;
    bool credits = true;
    std::int64_t reserve_ppm = 0;
    std::int64_t correction_days = 0;
    std::int64_t obligation_days = 0;
    std::string registrar;
    std::int64_t recovery_days = 7;
    int version = 1;
    bool grants = false;  // in place of credits or points; version 1 cannot say so
    bool operator==(const PublishScheme&) const = default;
};
struct SetThreshold {
    static constexpr std::string_view type = "threshold.set";
    std::string action;
    std::string threshold;  // majority, two-thirds, all
    bool operator==(const SetThreshold&) const = default;
};
struct WithdrawMethod {
    static constexpr std::string_view type = "methodology.withdraw";
    std::string method;     // its short name
    std::int64_t from = 0;  // seconds
    bool operator==(const WithdrawMethod&) const = default;
};
struct ReviewScheme {
    static constexpr std::string_view type = "scheme.review";
    std::string scheme;
    std::int64_t people = 1;
    bool operator==(const ReviewScheme&) const = default;
};
struct Rename {
    static constexpr std::string_view type = "member.rename";
    std::string member;
    std::string name;
    bool operator==(const Rename&) const = default;
};
// From the next block on.
struct ActivateRules {
    static constexpr std::string_view type = "rules.activate";
    std::uint64_t rules = 0;
    bool operator==(const ActivateRules&) const = default;
};

// The command types that a service key can name, ascending.
const std::vector<std::string>& service_types();

// One line of text for a reader of a scenario.
std::string text_of(const Admit& act);
std::string text_of(const Suspend& act);
std::string text_of(const Restore& act);
std::string text_of(const Remove& act);
std::string text_of(const GrantRole& act);
std::string text_of(const EndRole& act);
std::string text_of(const LimitRole& act);
std::string text_of(const EnrolShop& act);
std::string text_of(const AddDrawKey& act);
std::string text_of(const AddKey& act);
std::string text_of(const RevokeKey& act);
std::string text_of(const PublishScheme& act);
std::string text_of(const SetThreshold& act);
std::string text_of(const WithdrawMethod& act);
std::string text_of(const ReviewScheme& act);
std::string text_of(const Rename& act);
std::string text_of(const ActivateRules& act);

}  // namespace tanji::model
