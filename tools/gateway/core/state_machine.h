// The states that a table's rows can have: their names in the column `state`, and the transitions
// between them. The table's owner declares them once, as a StateMachine.
//
// Most transitions are single UPDATEs of many rows, whose WHERE clause names the states that they
// leave. Those names stay literal in the SQL, because a partial index is used only for a literal.
// The tests in tests/gateway_tables run each such UPDATE on a row of each state, and fail unless
// the changes that they see are exactly the declared transitions.

#pragma once

#include "tools/gateway/core/database.h"

#include <algorithm>
#include <stdexcept>
#include <string_view>
#include <vector>

#include <fmt/format.h>

namespace tanji::gateway {

template <typename State>
struct StateMachine {
    struct Entry {
        State state;
        std::string_view name;
        std::vector<State> successors;
    };

    std::string_view name(State state) const { return entry(state).name; }

    // Throws a DatabaseError for a name that this release does not know.
    State parse(std::string_view text) const {
        const auto found = std::ranges::find(entries, text, &Entry::name);
        if (found == entries.end()) {
            throw DatabaseError(fmt::format("this tanji-gateway knows no state `{}`", text));
        }
        return found->state;
    }

    bool allows(State from, State to) const {
        return std::ranges::count(entry(from).successors, to) > 0;
    }

    // For a transition whose target the caller chooses. Throws std::logic_error unless it is
    // declared.
    void check(State from, State to) const {
        if (!allows(from, to)) {
            throw std::logic_error(fmt::format("`{}` cannot become `{}`", name(from), name(to)));
        }
    }

    const Entry& entry(State state) const {
        return *std::ranges::find(entries, state, &Entry::state);
    }

    std::vector<Entry> entries;  // one for each enumerator
};

}  // namespace tanji::gateway
