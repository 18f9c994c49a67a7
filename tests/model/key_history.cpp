#include "tests/model/key_history.h"

#include "tests/model/calendar.h"

#include <algorithm>

namespace tanji::model {
namespace {

constexpr TimeMs dispute_ms = 30 * day_ms;
constexpr TimeMs freeze_ms = 30 * day_ms;

}  // namespace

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
    if (change_ && change_->kind == Change::Kind::recovery) {
        change_->kind = Change::Kind::dispute;
        change_->due = now_ + dispute_ms;
        frozen_until_ = is_frozen() ? change_->due : 0;
    }
}

void KeyHistory::object(bool by_custodian) {
    const bool recovers =
        change_->kind == Change::Kind::recovery || change_->kind == Change::Kind::dispute;
    if (recovers && !by_custodian) {
        dispute();
        return;
    }
    if (recovers) {
        forget_coming();
    }
    change_.reset();
}

void KeyHistory::apply(const Act& act, TimeMs wait, bool by_custodian) {
    if (const auto* rekey = std::get_if<Rekey>(&act.body)) {
        if (!rekey->remove.empty()) {
            begin(Change::Kind::removal, rekey->remove, wait);
        }
        keys_.insert(rekey->add.begin(), rekey->add.end());
        known_.insert(rekey->add.begin(), rekey->add.end());
    } else if (const auto* recover = std::get_if<Recover>(&act.body)) {
        begin(Change::Kind::recovery, recover->keys, wait);
        if (is_frozen() && !keys_.empty()) {
            frozen_until_ = change_->due;
        }
    } else if (std::holds_alternative<CloseAccount>(act.body)) {
        begin(Change::Kind::closing, {}, wait);
    } else if (std::holds_alternative<Object>(act.body)) {
        object(by_custodian);
    } else if (const auto* settle = std::get_if<Settle>(&act.body)) {
        if (settle->recover) {
            keys_ = change_->keys;
        } else {
            forget_coming();
        }
        change_.reset();
        frozen_until_ = 0;
    } else if (const auto* freeze = std::get_if<Freeze>(&act.body);
               freeze != nullptr && freeze->version == 2) {
        suspended_until_ = freeze->until;
    } else if (freeze != nullptr) {
        const bool decides = change_ && (change_->kind == Change::Kind::recovery ||
                                         change_->kind == Change::Kind::dispute);
        frozen_until_ = decides ? change_->due : now_ + freeze_ms;
    } else if (std::holds_alternative<Thaw>(act.body)) {
        frozen_until_ = 0;
    }
    advance(now_);
}

}  // namespace tanji::model
