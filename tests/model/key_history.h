#pragma once

#include "tests/model/act.h"
#include "tests/model/city.h"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace tanji::model {

// The keys of one account, a freeze, a suspension, and a change that is under way. They follow from
// the commands that were applied, and from the waiting times in docs/rules.md, "Keys of people".
class KeyHistory {
public:
    using Keys = std::set<std::string>;

    explicit KeyHistory(Keys keys = {}, std::uint64_t rules = city_rules)
        : keys_(keys),
          known_(std::move(keys)),
          has_timeouts_(rules < 7) {}

    struct Change {
        enum class Kind { removal, closing, recovery, dispute } kind = Kind::removal;
        TimeMs begun = 0;
        TimeMs due = 0;
        Keys keys;           // that leave, or that a recovery brings
        Keys before;         // the account had these
        Keys begun_by = {};  // the custodian's keys, for a recovery under rules 7
    };

    // Lets the time pass until `now`. Changes take effect when they are due.
    void advance(TimeMs now);
    // Takes note of an act that was applied. Changes that it begins are due after `wait`.
    void apply(const Act& act, TimeMs wait, bool by_custodian);
    // The ledger does not know the keys of the closed account any more.
    void forget_keys() { known_.clear(); }
    // A registrar has to decide the recovery. Does nothing if none is under way.
    void dispute();
    // REQUIRES: a recovery has just begun.
    void note_custodians_key(const std::string& key) { change_->begun_by.insert(key); }
    // Cancels a recovery that this key of a member has begun, and returns whether there was one.
    bool cancel_recovery_by(const std::string& key);
    // Freezes and disputes no longer end by themselves, also those that are in force.
    void begin_rules_7();

    // The keys that may sign now.
    const Keys& keys() const { return keys_; }
    // From when on the key could sign. REQUIRES: it may sign now.
    TimeMs since(const std::string& key) const { return since_.at(key); }
    // Whether the key is, was or may become one of the account.
    bool knows(const std::string& key) const { return known_.contains(key); }
    bool never_had_any() const { return known_.empty(); }
    const std::optional<Change>& change() const { return change_; }
    bool is_disputed() const { return change_ && change_->kind == Change::Kind::dispute; }
    bool is_recovering() const { return change_ && change_->kind == Change::Kind::recovery; }
    // Whether new keys wait for the end of a recovery, or for a ruling.
    bool is_claimed() const { return is_recovering() || is_disputed(); }
    // REQUIRES: it is disputed.
    Keys kept_by(const Settle& ruling) const;
    bool is_closed() const { return closed_; }
    // Closed, or about to be.
    bool is_leaving() const {
        return closed_ || (change_ && change_->kind == Change::Kind::closing);
    }
    bool is_frozen() const { return now_ < frozen_until_; }
    TimeMs frozen_until() const { return frozen_until_; }
    bool is_suspended() const { return now_ < suspended_until_; }
    TimeMs suspended_until() const { return suspended_until_; }
    // Whether the key ends when the open change is due.
    bool will_end(const std::string& key) const;

private:
    void begin(Change::Kind kind, const std::vector<std::string>& keys, TimeMs wait);
    void object(bool by_custodian);
    void settle(const Settle& ruling);
    void freeze();
    // When a freeze or a dispute that begins now ends by itself.
    TimeMs timeout() const;
    void forget_coming();
    void note_new(TimeMs since);

    Keys keys_;
    Keys known_;
    bool has_timeouts_;
    std::map<std::string, TimeMs> since_;
    TimeMs now_ = 0;
    TimeMs frozen_until_ = 0;
    TimeMs suspended_until_ = 0;
    std::optional<Change> change_;
    bool closed_ = false;
};

}  // namespace tanji::model
