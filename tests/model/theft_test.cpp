// A phone is stolen. Holder, thief, clerk and registrar act in random order, while minutes or years
// pass. They look at the ledger itself, so no model says what should happen. Two promises:
//
// 1. After the holder's report, the thief can neither order nor collect an earlier order.
// 2. The holder gets the account back.
//
// The registrar may be slow, but rules rightly. The clerk may be slow, cancel any recovery, try to
// thaw a disputed account, and be fooled into a recovery for the thief. The report stops one that
// came before it. Of a later one the holder is told, and reports it or recovers before it is due.
// TANJI_THEFTS sets the number of thefts, and TANJI_THEFT_SEED the first of them.
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/member.h"
#include "tests/model/calendar.h"
#include "tests/model/town.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <random>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace tanji::model {
namespace {

class Theft {
public:
    using Counts = std::map<std::string, int>;

    // Counts the outcomes of the commands that follow the report.
    Theft(const Target& town, std::uint64_t seed, Counts& counts)
        : target_(town),
          random_(seed),
          counts_(counts) {}

    // The promise that was broken, or nothing.
    std::string play() {
        if (pick(2) == 0) {
            const std::string spare = new_key("holder", holder_);
            send({victim, spare}, Rekey{.account = victim, .add = {spare}});
        }
        // The report comes before a closure by the thief can be due.
        for (std::uint64_t moves = pick(5); moves > 0; --moves) {
            move_thief();
            now_ += static_cast<TimeMs>(pick(day_ms / 4));
        }
        if (pick(2) == 0) {
            order_with(victim);
        }
        report();
        for (std::uint64_t moves = pick(40); moves > 0 && broken_.empty(); --moves) {
            move_anybody();
        }
        bring_home();
        return broken_;
    }

    const std::string& story() const { return story_; }

private:
    using Names = std::vector<std::string>;
    using Change = ledger::AccountGuard::Change;

    static constexpr const char* victim = "u1";  // the account, and its key on the stolen phone
    static constexpr const char* clerk = "rideco";

    std::uint64_t pick(std::uint64_t below) { return random_() % below; }
    std::string any_of(const Names& names) { return names.at(pick(names.size())); }
    std::string new_key(std::string_view owner, Names& keys) {
        return keys.emplace_back(fmt::format("{}/{}", owner, ++number_));
    }

    // --- what everybody can see ---

    ledger::AccountGuard guard() const {
        return find_guard(target_.store(), account_text(victim)).value_or(ledger::AccountGuard{});
    }
    Change change() const { return guard().has_change(now_) ? guard().change : Change::none; }
    Names valid(Names keys) const {
        std::erase_if(keys, [&](const std::string& key) {
            const auto row = find_key(target_.store(), key_of(key).id());
            return !row || !row->valid_at(now_);
        });
        return keys;
    }
    Names coming(Names keys) const {
        std::erase_if(keys, [&](const std::string& key) {
            return change() == Change::none ||
                   std::ranges::count(guard().coming, key_of(key).id()) == 0;
        });
        return keys;
    }
    bool only_holder_has_keys() const { return valid(thief_).empty() && !valid(holder_).empty(); }

    // --- commands ---

    Act act_of(Names signers, Body body) {
        Act act;
        act.at = now_;
        act.name = fmt::format("a{}", ++number_);
        act.not_after = now_ + day_ms;
        act.signers = std::move(signers);
        act.body = std::move(body);
        return act;
    }
    // Returns the name of the act if it was applied.
    std::optional<std::string> send(Names signers, Body body) {
        const Act act = act_of(std::move(signers), std::move(body));
        const std::string outcome = target_.apply(now_, {act}).front();
        story_ += fmt::format("{}  {}  → {}\n", time_text(now_), row_of(act), outcome);
        if (is_reported_) {
            ++counts_[type_of(act) + " " + outcome];
        }
        check_thief();
        return outcome == "ok" ? std::optional(act.name) : std::nullopt;
    }
    static Reserve tea() {
        return {.account = victim, .offer = "mall.tea", .points = price_of_tea, .hold_s = 86'400};
    }
    static Confirm sale_of(const std::string& order) {
        return {.redemption = order, .points = price_of_tea, .voucher = order};
    }
    // An account that the thief has emptied counts too: the next ride would fill it.
    bool can_spend(const std::string& key) {
        const std::string outcome = target_.would(act_of({key}, tea()), now_);
        return outcome == "ok" || outcome == "insufficient_points";
    }
    void recover_for(std::string_view owner, Names& keys) {
        const std::string key = new_key(owner, keys);
        if (!send({clerk, key}, Recover{.account = victim, .keys = {key}})) {
            keys.pop_back();
        }
    }

    // --- the promises ---

    void must(bool holds, const std::string& otherwise) {
        if (!holds && broken_.empty()) {
            broken_ = otherwise;
            story_ += fmt::format("{}  {}\n", time_text(now_), otherwise);
        }
    }
    void check_thief() {
        if (!is_reported_) {
            return;
        }
        for (const std::string& key : thief_) {
            must(!can_spend(key), "the thief can order");
        }
        for (const std::string& order : orders_) {
            const Act sale = act_of({"mall"}, sale_of(order));
            must(target_.would(sale, now_) != "ok", "the thief can collect");
        }
    }
    // Clerk and registrar now do what is right. The thief may still object, at once or at the last
    // moment.
    void bring_home() {
        for (int step = 0; step < 4 && !only_holder_has_keys(); ++step) {
            if (change() == Change::disputed && rule()) {
                continue;
            }
            if (!coming(thief_).empty()) {
                send({clerk}, Object{.account = victim});
            }
            if (change() != Change::recovery) {
                recover_for("holder", holder_);
            }
            if (pick(2) == 0) {
                send({any_of(thief_)}, Object{.account = victim});
            }
            if (change() == Change::recovery) {
                now_ = guard().change_at - 1;
            }
            if (pick(2) == 0) {
                send({any_of(thief_)}, Object{.account = victim});
            }
            pass(1);
        }
        if (change() == Change::disputed) {
            rule();
        }
        if (only_holder_has_keys() && guard().is_frozen(now_)) {
            send({clerk}, Thaw{.account = victim});
        }
        must(only_holder_has_keys() && can_spend(valid(holder_).front()), "the account is lost");
    }

    // --- the people ---

    void report() {
        const Names own = valid(holder_);
        if (own.empty() || pick(3) == 0) {
            send({clerk}, Freeze{.account = victim, .instructed = true});
        } else {
            send({own.front()}, Rekey{.account = victim, .remove = {victim}});
            send({own.front()}, Freeze{.account = victim});
        }
        is_reported_ = true;
        claiming_at_report_ = coming(thief_);
        check_thief();
    }
    void move_anybody() {
        constexpr std::array<TimeMs, 5> spans = {
            60'000, day_ms / 4, 8 * day_ms, 40 * day_ms, 400 * day_ms
        };
        switch (pick(6)) {
            case 0:
            case 1:
                return move_thief();
            case 2:
                return move_holder();
            case 3:
                return move_clerk();
            case 4:
                rule();
                return;
            default:
                const TimeMs span = spans.at(pick(is_quick_ ? 1 : spans.size()));
                return pass(static_cast<TimeMs>(pick(static_cast<std::uint64_t>(span))));
        }
    }
    void pass(TimeMs span) {
        const TimeMs until = now_ + span;
        const Names claiming = coming(thief_);
        if (change() == Change::recovery && !claiming.empty() && claiming != claiming_at_report_ &&
            guard().change_at <= until) {
            now_ = guard().change_at - 1;
            stop_recovery_of_thief();
        }
        now_ = until;
        check_thief();
    }
    void stop_recovery_of_thief() {
        if (const Names own = valid(holder_); !own.empty()) {
            send({own.front()}, Object{.account = victim});
        } else if (pick(2) == 0) {
            send({clerk}, Freeze{.account = victim, .instructed = true});
        } else {
            recover_for("holder", holder_);
        }
    }
    void move_thief() {
        const Names usable = valid(thief_);
        const std::string key = any_of(usable.empty() ? thief_ : usable);
        switch (pick(10)) {
            case 0:
            case 1:
                order_with(key);
                break;
            case 2:
                add_key_of_thief(key);
                break;
            case 3:
                send(
                    {key}, Rekey{.account = victim, .remove = {holder_.empty() ? key : holder_[0]}}
                );
                break;
            case 4:
                send({key}, CloseAccount{.account = victim, .forfeit = true});
                break;
            case 5:
                send({key}, Freeze{.account = victim});
                break;
            case 6:
                recover_for("thief", thief_);
                break;
            default:
                send({key}, Object{.account = victim});
        }
    }
    void order_with(const std::string& key) {
        if (const auto order = send({key}, tea())) {
            orders_.push_back(*order);
        }
    }
    void add_key_of_thief(const std::string& signer) {
        const std::string key = new_key("thief", thief_);
        if (!send({signer, key}, Rekey{.account = victim, .add = {key}})) {
            thief_.pop_back();
        }
    }
    void move_holder() {
        const Names own = valid(holder_);
        if (own.empty()) {
            recover_for("holder", holder_);
        } else if (!coming(thief_).empty()) {
            send({any_of(own)}, Object{.account = victim});
        } else {
            send({any_of(own)}, tea());
        }
    }
    void move_clerk() {
        if (pick(2) == 0 && (only_holder_has_keys() || change() == Change::disputed)) {
            send({clerk}, Thaw{.account = victim});
        } else if (pick(3) == 0) {
            send({clerk}, Object{.account = victim});
        } else {
            recover_for("holder", holder_);
        }
    }
    // False if there is no dispute, or none of its keys is the holder's.
    bool rule() {
        Settle ruling = {.account = victim, .staying = coming(holder_)};
        ruling.recover = !ruling.staying.empty();
        std::ranges::copy(valid(holder_), std::back_inserter(ruling.staying));
        if (change() != Change::disputed || ruling.staying.empty()) {
            return false;
        }
        ruling.staying.resize(std::min<std::size_t>(ruling.staying.size(), 3));
        ruling.version = city_rules >= 7 ? 2 : 1;
        return send({"registry"}, ruling).has_value();
    }

    Target target_;
    std::mt19937_64 random_;
    Counts& counts_;
    bool is_quick_ = pick(4) == 0;  // all of it happens while the thief's orders are held
    TimeMs now_ = city_founded + 10'000;
    int number_ = 0;
    Names holder_;
    Names thief_ = {victim};
    Names orders_;              // of the thief
    Names claiming_at_report_;  // the keys of a recovery that the thief had begun
    bool is_reported_ = false;
    std::string broken_;
    std::string story_;
};

std::uint64_t theft_setting(const char* name, std::uint64_t otherwise) {
    // NOLINTNEXTLINE(concurrency-mt-unsafe): no test changes the environment
    const char* given = std::getenv(name);
    return given != nullptr ? std::strtoull(given, nullptr, 10) : otherwise;
}

constexpr std::uint64_t usual_thefts = 100;

TEST(StolenPhone, EndsInTheHoldersFavour) {
    const std::array towns = {make_town(1), make_town(7)};
    const std::uint64_t first = theft_setting("TANJI_THEFT_SEED", 1);
    const std::uint64_t thefts = theft_setting("TANJI_THEFTS", usual_thefts);
    Theft::Counts counts;
    for (std::uint64_t seed = first; seed < first + thefts; ++seed) {
        Theft theft(towns.at(seed % towns.size()), seed, counts);
        ASSERT_EQ(theft.play(), "") << "TANJI_THEFT_SEED=" << seed << "\n" << theft.story();
    }
    for (const char* outcome :
         {"account.settle ok",
          "account.thaw ok",
          "account.thaw change_open",
          "redemption.reserve account_frozen",
          "redemption.reserve ok"}) {
        EXPECT_TRUE(thefts < usual_thefts || counts.contains(outcome)) << outcome;
    }
}

// The same people break both promises under the rules of 0.7.0, so the test above can fail.
TEST(StolenPhone, PaysUnderRules6) {
    const Under rules(6);
    const std::array towns = {make_town(1), make_town(7)};
    Theft::Counts counts;
    std::set<std::string> missing = {
        "the thief can order", "the thief can collect", "the account is lost"
    };
    for (std::uint64_t seed = 1; seed <= usual_thefts && !missing.empty(); ++seed) {
        missing.erase(Theft(towns.at(seed % towns.size()), seed, counts).play());
    }
    EXPECT_EQ(missing, std::set<std::string>());
}

}  // namespace
}  // namespace tanji::model
