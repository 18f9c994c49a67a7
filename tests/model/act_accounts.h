#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// Commands for the keys of an account. Keys have plain names, too: the first key of `u1` is `u1`.
namespace tanji::model {

struct Rekey {
    static constexpr std::string_view type = "account.rekey";
    std::string account;
    std::vector<std::string> add = {};
    std::vector<std::string> remove = {};
    bool instructed = false;
    bool operator==(const Rekey&) const = default;
};
struct Recover {
    static constexpr std::string_view type = "account.recover";
    std::string account;
    std::vector<std::string> keys = {};
    bool operator==(const Recover&) const = default;
};
struct Object {
    static constexpr std::string_view type = "account.object";
    std::string account;
    bool operator==(const Object&) const = default;
};
struct Settle {
    static constexpr std::string_view type = "account.settle";
    std::string account;
    bool recover = false;  // version 1
    int version = 1;
    std::vector<std::string> staying = {};  // version 2
    bool operator==(const Settle&) const = default;
};
struct Freeze {
    static constexpr std::string_view type = "account.freeze";
    std::string account;
    bool instructed = false;
    int version = 1;         // 2 is a suspension
    std::int64_t until = 0;  // version 2, in ms; 0 lifts the suspension
    bool operator==(const Freeze&) const = default;
};
struct Thaw {
    static constexpr std::string_view type = "account.thaw";
    std::string account;
    bool operator==(const Thaw&) const = default;
};
struct CloseAccount {
    static constexpr std::string_view type = "account.close";
    std::string account;
    bool forfeit = false;
    bool instructed = false;
    bool operator==(const CloseAccount&) const = default;
};
struct EraseAccount {
    static constexpr std::string_view type = "account.erase";
    std::string account;
    bool instructed = false;
    bool operator==(const EraseAccount&) const = default;
};
struct Vouch {
    static constexpr std::string_view type = "account.vouch";
    std::string account;
    std::string key;
    bool operator==(const Vouch&) const = default;
};

// One line of text for a reader of a scenario.
std::string text_of(const Rekey& act);
std::string text_of(const Recover& act);
std::string text_of(const Object& act);
std::string text_of(const Settle& act);
std::string text_of(const Freeze& act);
std::string text_of(const Thaw& act);
std::string text_of(const CloseAccount& act);
std::string text_of(const EraseAccount& act);
std::string text_of(const Vouch& act);

}  // namespace tanji::model
