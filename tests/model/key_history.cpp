#include "tests/model/key_history.h"

#include "tests/model/calendar.h"

#include <algorithm>

namespace tanji::model {

TimeMs KeyHistory::timeout() const {
    return has_timeouts_ ? now_ + 30 * day_ms : no_end;
}

void KeyHistory::begin_rules_7() {
    has_timeouts_ = false;
    if (is_disputed()) {
        change_->due = no_end;
    }
    if (is_disputed() || (is_frozen() && !is_recovering())) {
        frozen_until_ = no_end;
    }
}

bool KeyHistory::will_end(const std::string& key) const {
    if (!change_ || change_->kind == Change::Kind::dispute || !keys_.contains(key)) {
        return false;
    }
    return change_->kind == Change::Kind::closing ||
           change_->keys.contains(key) == (change_->kind == Change::Kind::removal);
}

void KeyHistory::note_new(TimeMs since) {
    for (const std::string& key : keys_) {
        since_.try_emplace(key, since);
    }
}

void KeyHistory::advance(TimeMs now) {
    now_ = now;
    if (!change_ || now < change_->due) {
        note_new(now);
        return;
    }
    switch (change_->kind) {
        case Change::Kind::removal:
            std::erase_if(keys_, [&](const auto& key) { return change_->keys.contains(key); });
            break;
        case Change::Kind::closing:
            keys_.clear();
            closed_ = true;
            break;
        case Change::Kind::recovery:
            keys_ = change_->keys;
            note_new(change_->due);
            break;
        case Change::Kind::dispute:  // nobody has decided, and the new keys are used up
            break;
    }
    change_.reset();
    note_new(now);
}

// Keys that never became valid can be used in another attempt.
void KeyHistory::forget_coming() {
    for (const std::string& key : change_->keys) {
        known_.erase(key);
    }
}

void KeyHistory::begin(Change::Kind kind, const std::vector<std::string>& keys, TimeMs wait) {
    known_.insert(keys.begin(), keys.end());
    change_ = {
        .kind = kind,
        .begun = now_,
        .due = now_ + (keys_.empty() ? 0 : wait),  // without keys, nobody could object
        .keys = Keys(keys.begin(), keys.end()),
        .before = keys_,
    };
}

void KeyHistory::dispute() {
    if (is_recovering()) {
        change_->kind = Change::Kind::dispute;
        change_->due = timeout();
        frozen_until_ = is_frozen() || !has_timeouts_ ? change_->due : 0;
    }
}

void KeyHistory::object(bool by_custodian) {
    const bool recovers = is_claimed();
    if (recovers && !by_custodian) {
        dispute();
        return;
    }
    if (recovers) {
        forget_coming();
    }
    change_.reset();
    if (is_frozen() && !has_timeouts_) {
        frozen_until_ = no_end;
    }
}

bool KeyHistory::cancel_recovery_by(const std::string& key) {
    if (!is_recovering() || !change_->begun_by.contains(key)) {
        return false;
    }
    object(true);
    return true;
}

KeyHistory::Keys KeyHistory::kept_by(const Settle& ruling) const {
    if (ruling.version == 2) {
        return {ruling.staying.begin(), ruling.staying.end()};
    }
    return ruling.recover ? change_->keys : keys_;
}

void KeyHistory::settle(const Settle& ruling) {
    keys_ = kept_by(ruling);
    forget_coming();
    known_.insert(keys_.begin(), keys_.end());
    change_.reset();
    frozen_until_ = 0;
}

void KeyHistory::freeze() {
    if (is_leaving() && !has_timeouts_) {
        change_.reset();
    }
    if (!has_timeouts_) {
        dispute();
    }
    frozen_until_ = is_claimed() ? change_->due : timeout();
}

void KeyHistory::apply(const Act& act, TimeMs wait, bool by_custodian) {
    if (const auto* rekey = std::get_if<Rekey>(&act.body)) {
        if (!rekey->remove.empty()) {
            begin(Change::Kind::removal, rekey->remove, wait);
        }
        keys_.insert(rekey->add.begin(), rekey->add.end());
        known_.insert(rekey->add.begin(), rekey->add.end());
    } else if (const auto* recover = std::get_if<Recover>(&act.body);
               recover != nullptr && is_claimed()) {
        change_->keys.insert(recover->keys.begin(), recover->keys.end());
        known_.insert(recover->keys.begin(), recover->keys.end());
        dispute();
    } else if (recover != nullptr) {
        begin(Change::Kind::recovery, recover->keys, wait);
        if (is_frozen() && (!keys_.empty() || !has_timeouts_)) {
            frozen_until_ = change_->due;
        }
    } else if (std::holds_alternative<CloseAccount>(act.body)) {
        begin(Change::Kind::closing, {}, wait);
    } else if (std::holds_alternative<Object>(act.body)) {
        object(by_custodian);
    } else if (const auto* ruling = std::get_if<Settle>(&act.body)) {
        settle(*ruling);
    } else if (const auto* order = std::get_if<Freeze>(&act.body);
               order != nullptr && order->version == 2) {
        suspended_until_ = order->until;
    } else if (order != nullptr) {
        freeze();
    } else if (std::holds_alternative<Thaw>(act.body)) {
        frozen_until_ = 0;
    }
    advance(now_);
}

}  // namespace tanji::model
