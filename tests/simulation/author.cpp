#include "tests/simulation/author.h"

#include "tests/model/city.h"
#include "tests/model/generator.h"
#include "tests/simulation/draw.h"
#include "tests/simulation/many_programmes.h"

#include <algorithm>
#include <array>
#include <functional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

namespace tanji::simulation {
namespace {

using model::Act;
using Kind = Event::Kind;

constexpr TimeMs hour = 3'600'000;
// Of the kinds of events, lives draw the first ones.
constexpr std::uint64_t quiet_kinds = 8;
constexpr std::uint64_t eventful_kinds = 17;

// Collects the names of the keys that an act gives to members.
struct NewKeys {
    std::vector<std::string>& names;

    void operator()(const model::OpenProposal& body) const { std::visit(*this, body.action); }
    void operator()(const auto& body) const {
        if constexpr (requires { body.keys.front().purposes; }) {
            for (const model::NewKey& key : body.keys) {
                names.push_back(key.name);
            }
        } else if constexpr (requires { body.key.purposes; }) {
            names.push_back(body.key.name);
        }
    }
};

// Decides what people do. The model runs along, so most commands make sense.
class Author {
public:
    explicit Author(std::uint64_t seed) : draw_(seed, "story"), generator_(seed, model_) {
        generator_.upgrade_after(Draw(seed, "upgrade").between(4, 12));
        wants_horizon_ =
            seed >= first_horizon_seed || (seed >= first_rules_4_seed && seed % 3 == 0);
    }

    Story write_quiet() {
        story_.voters = std::array<std::uint64_t, 6>{1, 1, 1, 1, 3, 4}.at(draw_.below(6));
        draw_sizes();
        const std::uint64_t moments = draw_.between(10, 80);
        for (std::uint64_t i = 0; i < moments; ++i) {
            const std::uint64_t jump = draw_.below(100);
            if (i > 2 && jump < 5) {
                pass(draw_.between(1, jump == 0 ? 1'500 : 100));
            }
            const std::vector<Event> events = draw_events(i);
            for (const Event& event : events) {
                if (event.kind == Kind::clocks_off && event.by > 0) {
                    model_.begin(model_.books().now + event.by);  // the ledger's time goes along
                    before_ += event.by;
                }
            }
            add_moment(events, [this](Moment& moment) { generate(moment); });
        }
        return finish();
    }

    Story write_eventful() {
        story_.voters = std::array<std::uint64_t, 6>{1, 1, 3, 3, 4, 4}.at(draw_.below(6));
        begin_work();
        if (draw_.below(150) == 0) {
            found_programmes();
        }
        work(2);
        for (std::uint64_t chapters = draw_.between(3, 12); chapters > 0; --chapters) {
            switch (draw_.below(8)) {
                case 0:
                case 1:
                case 2:
                    work(draw_.between(2, 10));
                    break;
                case 3:
                case 4:
                    suffer(draw_.between(2, 6));
                    break;
                case 5:
                    decide(draw_.between(1, 5));
                    break;
                case 6:
                    change_nodes(draw_.between(2, 5));
                    break;
                default:
                    pass(draw_.coin() ? draw_.between(20, 100) : draw_.between(100, 1'500));
                    work(1);
            }
        }
        return finish();
    }

    // Five voters can commit without two of them, but they cannot certify.
    Story write_outages() {
        story_.voters = std::array<std::uint64_t, 5>{3, 4, 5, 5, 5}.at(draw_.below(5));
        begin_work();
        work(draw_.between(2, 6));
        for (std::uint64_t outages = draw_.between(1, 3); outages > 0; --outages) {
            lose_two_nodes(draw_.between(2, 6));
            work(draw_.below(3));
        }
        return finish();
    }

private:
    void begin_work() {
        draw_sizes();
        story_.delay_ms = std::array<std::uint64_t, 5>{1, 1, 1, 20, 100}.at(draw_.below(5));
        if (model::city_rules == 1) {
            story_.governors_until = 0;  // they have to be there for the step to rules 2
            work(1);
            add_moment({{.kind = Kind::new_rules}}, [](Moment&) {});
        }
        work(1);
    }

    void draw_sizes() {
        story_.snapshot_every = std::array<std::uint64_t, 4>{4, 8, 16, 40}.at(draw_.below(4));
        story_.keep_blocks = std::array<std::uint64_t, 3>{1, 5, 30}.at(draw_.below(3));
        if (draw_.below(12) == 0) {
            story_.governors_until =
                model::city_founded + static_cast<TimeMs>(draw_.between(1, 300)) * ms_per_day;
        }
    }

    void pass(std::uint64_t days) {
        model_.begin(
            std::max(model_.books().now, before_) + static_cast<TimeMs>(days) * ms_per_day
        );
    }

    // The governors set the horizon as soon as they can. Then weeks pass now and then, and the
    // sweep that follows often meets a trouble.
    void move_horizon(std::vector<Event>& events) {
        if (!std::exchange(has_horizon_, true) || draw_.below(25) == 0) {
            events.push_back(
                {.kind = Kind::history_set, .count = draw_.coin() ? 90 : draw_.between(90, 200)}
            );
        } else if (draw_.below(4) == 0) {
            pass(draw_.between(20, 120));
            constexpr std::array troubles = {
                Kind::restart, Kind::power_cut, Kind::state_lost, Kind::node_joins, Kind::clock_off
            };
            if (draw_.coin()) {
                events.push_back(draw_event(troubles.at(draw_.below(troubles.size()))));
            }
        }
    }

    void add_moment(std::vector<Event> events, const std::function<void(Moment&)>& fill) {
        if (wants_horizon_ && model_.books().rules >= 4 && story_.moments.size() > 2) {
            move_horizon(events);
        }
        Moment moment;
        moment.events = std::move(events);
        fill(moment);
        true_time_ += std::max<TimeMs>(model_.books().now - before_, 0);
        before_ = model_.books().now;
        moment.at = true_time_;
        story_.moments.push_back(std::move(moment));
    }

    Story finish() {
        for (const model::CityMember& member : model::city_members()) {
            story_.keys.push_back(member.name);
        }
        for (const Moment& moment : story_.moments) {
            for (const Act& act : moment.acts) {
                std::visit(NewKeys{story_.keys}, act.body);
            }
        }
        return std::move(story_);
    }

    // --- Chapters of eventful lives ---

    void work(std::uint64_t moments) {
        for (; moments > 0; --moments) {
            add_moment(
                draw_.below(8) == 0 ? std::vector{draw_event(any_kind())} : std::vector<Event>(),
                [this](Moment& moment) { generate_useful(moment); }
            );
        }
    }
    // Troubles come together, and people go on working.
    void suffer(std::uint64_t moments) {
        for (; moments > 0; --moments) {
            std::vector<Event> events;
            for (std::uint64_t i = draw_.between(1, 3); i > 0; --i) {
                events.push_back(draw_event(any_kind()));
            }
            add_moment(std::move(events), [this](Moment& moment) { generate_useful(moment); });
        }
    }
    void decide(std::uint64_t moments) {
        for (; moments > 0; --moments) {
            add_moment({}, [this](Moment& moment) {
                model_.begin(model_.books().now + static_cast<TimeMs>(draw_.below(10)) * hour);
                for (std::uint64_t i = draw_.between(1, 3); i > 0; --i) {
                    take(moment, draw_useful_decision());
                }
            });
        }
    }
    void change_nodes(std::uint64_t moments) {
        for (; moments > 0; --moments) {
            Event event =
                draw_event(std::array{Kind::node_joins, Kind::node_changes, Kind::node_leaves}.at(
                    draw_.below(3)
                ));
            event.count = draw_.coin() ? event.count : 0;
            add_moment({event}, [this](Moment& moment) {
                if (draw_.coin()) {
                    generate_useful(moment);
                }
            });
        }
    }

    // One node is away for these moments. Just when it is back, another one loses its state.
    void lose_two_nodes(std::uint64_t moments) {
        Event away = draw_event(draw_.coin() ? Kind::away : Kind::cut_off);
        away.count = moments;
        add_moment({away}, [this](Moment& moment) { generate_useful(moment); });
        for (; moments > 1; --moments) {
            const std::uint64_t choice = draw_.below(4);
            choice == 0 ? change_nodes(1) : choice == 1 ? suffer(1) : work(1);
        }
        std::vector<Event> events = {draw_event(Kind::state_lost)};
        for (std::uint64_t i = draw_.below(3); i > 0; --i) {
            events.push_back(draw_event(any_kind()));
        }
        add_moment(std::move(events), [this](Moment& moment) { generate_useful(moment); });
    }

    // Takes a few seconds, so it is rare.
    void found_programmes() {
        for (const auto& step :
             {allow_programmes, publish_programmes, earn_points, attest_points}) {
            add_moment({}, [&](Moment& moment) {
                moment.acts = step(model_.books());
                for (const Act& act : moment.acts) {
                    model_.apply(act);
                }
            });
        }
        pass(40);
    }

    // --- What people do ---

    // Mostly what the model's generator chooses, and sometimes a decision that it never makes.
    void generate(Moment& moment) {
        if (model_.books().now > 0 && draw_.below(100) < 15) {
            for (std::uint64_t i = draw_.between(1, 3); i > 0; --i) {
                Act act = draw_decision();
                model_.apply(act);
                moment.acts.push_back(std::move(act));
            }
            return;
        }
        for (Act& act : generator_.next().acts) {
            if (!act.is_tick()) {
                moment.acts.push_back(std::move(act));
            }
        }
    }

    // The same without most of what the ledger refuses.
    void generate_useful(Moment& moment) {
        model::Generator::Block block = generator_.next();
        std::erase_if(block.acts, [](const Act& act) { return act.is_tick(); });
        for (std::size_t i = 0; i < block.acts.size(); ++i) {
            if (block.expected.at(i) == "ok" || draw_.below(10) == 0) {
                moment.acts.push_back(std::move(block.acts[i]));
            }
        }
    }
    void take(Moment& moment, Act act) {
        if (model_.apply(act) == "ok" || draw_.below(3) == 0) {
            moment.acts.push_back(std::move(act));
        }
    }

    Kind any_kind() { return static_cast<Kind>(draw_.below(eventful_kinds)); }

    Event draw_event(Kind kind) {
        Event event = {
            .kind = kind, .which = draw_.below(64), .by = 0, .count = draw_.between(3, 40)
        };
        const std::array<TimeMs, 5> errors = {
            2'500, 60'000, hour, 2 * ms_per_day, 365 * ms_per_day
        };
        event.by = errors.at(draw_.below(errors.size())) * (draw_.below(3) == 0 ? -1 : 1);
        return event;
    }
    std::vector<Event> draw_events(std::uint64_t moment) {
        if (moment < 2 || draw_.below(100) >= 18) {
            return {};
        }
        return {draw_event(static_cast<Kind>(draw_.below(quiet_kinds)))};
    }

    template <typename List>
    const auto& any_of(const List& list) {
        auto at = list.begin();
        std::advance(at, static_cast<std::ptrdiff_t>(draw_.below(list.size())));
        return *at;
    }

    // A key with which the member can sign now, or the acquirer of a shop.
    std::string key_of(const std::string& member, std::string_view purpose) {
        const model::Books& books = model_.books();
        for (const std::string& each : books.line_of(member)) {
            for (const auto& [name, key] : books.member_keys) {
                if (key.owner == each && key.can(purpose) && books.is_valid(name)) {
                    return name;
                }
            }
        }
        return member;
    }

    static void sign(Act& act, const std::string& key) {
        if (std::ranges::find(act.signers, key) == act.signers.end()) {
            act.signers.push_back(key);
        }
    }

    // All governors sign.
    Act begin_decision() {
        const model::Books& books = model_.books();
        Act act;
        act.block = ++number_;
        act.at = books.now;
        act.name = fmt::format("decision {}", number_);
        act.not_after = books.now + hour;
        for (const std::string& governor : books.governors()) {
            act.signers.push_back(key_of(governor, "governor"));
        }
        return act;
    }

    Act draw_decision() {
        const model::Books& books = model_.books();
        Act act = begin_decision();
        if (draw_.below(8) == 0 && !books.accounts.empty()) {  // somebody tries it alone
            act.signers = {any_of(books.accounts).first};
        }
        const std::string member = any_of(books.members).first;
        switch (draw_.below(6)) {
            case 0:
            case 1:
                act.body = draw_scheme();
                break;
            case 2:
            case 3: {
                const std::string successor = any_of(books.members).first;
                act.body = model::Remove{.member = member, .successor = successor};
                sign(act, key_of(successor, "command"));
                break;
            }
            case 4:
                act.body = model::Suspend{.member = member};
                break;
            default:
                act.body = model::GrantRole{
                    .member = member,
                    .role = {.role = any_of(std::array{"merchant", "operator", "acquirer"})}
                };
        }
        return act;
    }

    // Members that rest mostly come back, so that business goes on.
    Act draw_useful_decision() {
        std::vector<std::string> resting;
        for (const auto& [name, member] : model_.books().members) {
            if (!member.suspended_by.empty()) {
                resting.push_back(name);
            }
        }
        if (resting.empty() || draw_.below(3) == 0) {
            return draw_decision();
        }
        Act act = begin_decision();
        act.body = model::Restore{.member = any_of(resting)};
        return act;
    }

    model::PublishScheme draw_scheme() {
        const model::CityScheme& scheme = any_of(model_.books().schemes).second;
        const std::array<std::int64_t, 7> days = {0, 1, 10, 60, 365, 730, 36'500};
        return {
            .scheme = scheme.name,
            .credits = scheme.credits,
            .reserve_ppm = scheme.reserve_ppm,
            .correction_days = any_of(days),
            .obligation_days = any_of(days),
            .registrar = "registry",
            .recovery_days = 7,
            .version = scheme.grants ? 2 : 1,
            .grants = scheme.grants,
        };
    }

    Draw draw_;
    model::Model model_;
    model::Generator generator_;
    Story story_;
    std::uint64_t number_ = 0;
    bool wants_horizon_ = false;
    bool has_horizon_ = false;
    TimeMs true_time_ = model::city_founded;
    TimeMs before_ = model::city_founded;
};

// People do not notice it, and go on with the commands of their first rules.
void add_step_to_rules_3(Story& story, std::uint64_t seed) {
    Draw draw(seed, "step");
    Moment& moment = story.moments.at(draw.between(2, story.moments.size() - 1));
    moment.events.push_back({.kind = Kind::rules_3});
}

// The model's generator takes the steps to rules 4 and 5 itself, so that people use the new
// commands.
Story draw_story_of_later_rules(std::uint64_t seed) {
    const std::uint64_t last = seed % first_horizon_seed >= first_rules_5_seed ? 5 : 4;
    model::city_rules = last - std::array<std::uint64_t, 4>{0, 1, 0, 2}.at(seed / 4 % 4);
    model::city_last_rules = last;
    model::city_upgrades = model::city_rules < last;
    model::city_crowd = seed % 5 == 0 ? 1 : 3;
    Author author(seed);
    Story story = seed % 7 == 0  ? author.write_outages()
                  : seed % 7 < 4 ? author.write_eventful()
                                 : author.write_quiet();
    story.rules = model::city_rules;
    story.crowd = model::city_crowd;
    return story;
}

}  // namespace

Story draw_story(std::uint64_t seed) {
    if (seed >= first_rules_4_seed) {
        return draw_story_of_later_rules(seed);
    }
    model::city_upgrades = false;
    const bool is_eventful = seed >= first_eventful_seed;
    model::city_rules = seed / 4 % 2 == 0 ? 2 : 3;
    if (is_eventful && seed / 4 % 5 == 0) {
        model::city_rules = 1;  // and a step to rules 2
    }
    const bool is_upgrading = seed >= first_upgrading_seed;
    const bool begins_with_3 = model::city_rules == 3;
    model::city_crowd = is_upgrading && begins_with_3 && seed / 8 % 2 == 1 ? 3 : 1;
    Author author(seed);
    Story story = seed >= first_outage_seed ? author.write_outages()
                  : is_eventful             ? author.write_eventful()
                                            : author.write_quiet();
    story.rules = model::city_rules;
    story.crowd = model::city_crowd;
    if (is_upgrading && !begins_with_3) {
        add_step_to_rules_3(story, seed);
    }
    return story;
}

}  // namespace tanji::simulation
