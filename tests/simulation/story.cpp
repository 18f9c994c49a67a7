#include "tests/simulation/story.h"

#include "tests/model/city.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include <fmt/format.h>

namespace tanji::simulation {
namespace {

using model::Act;

constexpr std::array<std::string_view, event_kinds> names = {
    "all clocks are off by",
    "the clock is off by",
    "starts again",
    "loses its log and ledger",
    "joins",
    "is replaced",
    "leaves",
    "blocks without news:",
    "all nodes start again",
    "is away for some moments:",
    "reaches nobody for some moments:",
    "the clock stays off by",
    "has no disk space for some moments:",
    "all disks are full for some moments:",
    "gets another address",
    "the governors choose rules 2",
    "the governors add the event key of the next year",
    "the governors choose rules 3",
    "the governors keep the history for some days:",
};

bool publishes_scheme(const Act& act) {
    const auto* proposal = std::get_if<model::OpenProposal>(&act.body);
    return std::holds_alternative<model::PublishScheme>(act.body) ||
           (proposal != nullptr && std::holds_alternative<model::PublishScheme>(proposal->action));
}

}  // namespace

std::string text_of(const Event& event) {
    const std::string_view name = names.at(static_cast<std::size_t>(event.kind));
    if (event.kind == Event::Kind::busy || event.kind == Event::Kind::history_set ||
        event.kind == Event::Kind::disks_full) {
        return fmt::format("{} {}", name, event.count);
    }
    if (event.kind == Event::Kind::away || event.kind == Event::Kind::cut_off ||
        event.kind == Event::Kind::disk_full) {
        return fmt::format("node {} {} {}", event.which, name, event.count);
    }
    if (event.kind == Event::Kind::power_cut || event.kind == Event::Kind::new_rules ||
        event.kind == Event::Kind::event_key || event.kind == Event::Kind::rules_3) {
        return std::string(name);
    }
    const bool is_clock =
        event.kind == Event::Kind::clock_off || event.kind == Event::Kind::wrong_day;
    if (event.kind == Event::Kind::clocks_off || is_clock) {
        const std::string whose = is_clock ? fmt::format("node {}: ", event.which) : "";
        return fmt::format("{}{} {} ms", whose, name, event.by);
    }
    return fmt::format(
        "node {} {}{}", event.which, name, event.count == 0 ? ", and nobody waits for it" : ""
    );
}

bool leave_out(Story& story, std::string_view what) {
    const auto drop = [&](auto is_known) {
        for (Moment& moment : story.moments) {
            std::erase_if(moment.events, is_known);
        }
    };
    if (what == "nodes") {
        drop([](const Event& event) {
            return event.kind == Event::Kind::node_joins ||
                   event.kind == Event::Kind::node_changes ||
                   event.kind == Event::Kind::node_leaves;
        });
    } else if (what == "clocks") {
        drop([](const Event& event) {
            return event.kind == Event::Kind::clocks_off || event.kind == Event::Kind::clock_off ||
                   event.kind == Event::Kind::wrong_day;
        });
    } else if (what == "corrections") {
        for (Moment& moment : story.moments) {
            std::erase_if(moment.acts, publishes_scheme);
        }
    } else if (what == "governors") {
        story.governors_until = 0;
    } else {
        return false;
    }
    return true;
}

std::string text_of(const Story& story) {
    std::string text = fmt::format(
        "rules {}, {} voters, a snapshot every {} blocks, keeps {} blocks, messages take {} ms",
        story.rules,
        story.voters,
        story.snapshot_every,
        story.keep_blocks,
        story.delay_ms
    );
    if (story.crowd > 1) {
        text += fmt::format(", a crowd has {} people", story.crowd);
    }
    if (story.governors_until != 0) {
        text += ", governor keys end at " + model::time_text(story.governors_until);
    }
    for (const Moment& moment : story.moments) {
        text += fmt::format("\nat {}", model::time_text(moment.at));
        for (const Event& event : moment.events) {
            text += "\n    ** " + text_of(event);
        }
        for (const Act& act : moment.acts) {
            text += "\n    " + model::row_of(act);
        }
    }
    return text + "\n";
}

}  // namespace tanji::simulation
