#pragma once

#include "tests/model/key_history.h"

#include <random>
#include <string>
#include <vector>

namespace tanji::model {

// The people around one account, and what they do next. The owner has one to three devices and
// notices changes early, late or never. A thief has copied or stolen one key. The custodian
// sometimes errs. The registrar decides rightly, but maybe late or not at all.
class People {
public:
    // The account `u1` has a key, and `card` has none. Both exist, and mall sells tea to them.
    People(std::uint64_t seed, const KeyHistory& history);

    static constexpr const char* custodian = "rideco";
    static constexpr const char* registrar = "registry";
    static constexpr const char* merchant = "mall";

    const std::string& account() const { return account_; }
    // The keys on devices that the owner still has.
    const KeyHistory::Keys& owner_keys() const { return owner_; }
    const KeyHistory::Keys& thief_keys() const { return thief_; }

    TimeMs next_time(TimeMs now);
    std::vector<Act> next_acts(TimeMs now);
    void learn(const Act& act, const std::string& outcome);

    // REQUIRES: the thief has a key.
    Act next_of_thief(TimeMs now);
    // Whether only the owner has keys of the account.
    bool is_home() const;
    // The owner has gone to the custodian, who does what is right at once. So does the registrar.
    // Empty while a recovery for the owner runs.
    std::vector<Act> next_honest_acts(TimeMs now);

    // A command for the account with a new id.
    Act act(TimeMs now, std::vector<std::string> signers, Body body);
    Reserve tea(std::int64_t cups) const;

private:
    enum class Care { early, late, never };

    std::uint64_t pick(std::uint64_t below) { return random_() % below; }
    bool chance(std::uint64_t percent) { return pick(100) < percent; }
    const std::string& any_of(const KeyHistory::Keys& keys);
    std::string new_key(const std::string& maker, KeyHistory::Keys& keys);

    void steal();
    std::vector<std::string> foreign_keys(const KeyHistory::Keys& own) const;
    std::vector<Act> next_of_owner(TimeMs now);
    std::vector<Act> next_of_custodian(TimeMs now);
    Act error_of_custodian(TimeMs now);
    std::vector<Act> next_of_registrar(TimeMs now);
    Act ruling(TimeMs now);
    std::vector<Act> next_of_merchant(TimeMs now);
    bool only_owner_has(const KeyHistory::Keys& keys) const;

    std::mt19937_64 random_;
    const KeyHistory& history_;
    std::string account_;
    KeyHistory::Keys owner_;
    KeyHistory::Keys thief_;
    std::set<std::string> holds_;
    Care owner_care_ = Care::early;
    Care registrar_care_ = Care::early;
    bool custodian_errs_ = false;
    bool asked_for_help_ = false;
    int number_ = 0;
};

}  // namespace tanji::model
