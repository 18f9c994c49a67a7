// Helpers that the replays of the public log share: they read a leaf's command, signers and moves,
// and apply a move to a supply without letting a bucket go negative.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/governance/genesis.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "ledger/state/store/overlay.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

// Refuses a leaf that cannot be true. The code is always `internal`, because no rule has a code for
// this.
template <typename... Args>
std::unexpected<Error> inconsistent(fmt::format_string<Args...> message, Args&&... args) {
    return refuse(ErrorCode::internal, message, std::forward<Args>(args)...);
}

// The key with this id in genesis, or null.
const KeyRow* genesis_key(const Genesis& genesis, const KeyId& id);

// The grams of all classes that the leaf moves from one bucket to the other.
Amount moved(const Leaf& leaf, std::string_view from, std::string_view to);

// The points that the leaf moves out of a bucket, and those that it moves into one.
Amount points_from(const Leaf& leaf, PointsBucket bucket);
Amount points_into(const Leaf& leaf, PointsBucket bucket);

// The ids that a system leaf lists. One that cannot be read is zero.
std::vector<CommandId> objects_of(const Leaf& leaf);

// Whether each move comes after the one before it.
bool are_sorted(const std::vector<Move>& moves);

// Takes a move between two buckets of a class or programme. `what` moves: grams or points. Only the
// first bucket, from which they come, can give more than it has.
template <typename Supply, typename Bucket>
Status take_move(Supply& supply, const Move& move, Bucket from, Bucket to, std::string_view what) {
    if (from == Bucket{}) {
        const auto grown = checked_add(supply[from], move.amount);
        if (!grown) {
            return inconsistent("there are too many {} of {}", what, move.unit);
        }
        supply[from] = *grown;
    } else if (supply[from] < move.amount) {
        return inconsistent(
            "{} {} of {} are moved from {}, which has only {}",
            move.amount,
            what,
            move.unit,
            move.from,
            supply[from]
        );
    } else {
        supply[from] -= move.amount;
    }
    supply[to] += move.amount;
    return supply.conserved() ? Status()
                              : inconsistent("the {} of {} do not add up", what, move.unit);
}

// Who signed a leaf, in the form that the ledger's rules take. Keys of people are left out, because
// only members are public.
struct Signed {
    // REQUIRES: `state` outlives this object.
    Signed(const Reader& state, const Leaf& leaf);

    State changes;  // on top of the given state
    Execution execution;
};
// Whether the member signed the leaf with a key that counted then.
bool signed_by(const Reader& state, const Leaf& leaf, std::string_view member);

// Reads the body of an open leaf's command.
template <typename Body>
Result<Body> read_body(const Leaf& leaf) {
    TRY_ASSIGN(const auto command, read_command(leaf.payload));
    JsonErrors errors;
    JsonReader in(command.body, "/body", errors);
    const auto read = [&] {
        if constexpr (requires { Body::read_3(in); }) {
            if (command.version == 3) {
                return Body::read_3(in);
            }
        }
        if constexpr (requires { Body::read_2(in); }) {
            return command.version == 1 ? Body::read(in) : Body::read_2(in);
        } else {
            return Body::read(in);
        }
    };
    Body body = read();
    if (errors.any()) {
        return errors.refusal();
    }
    return body;
}

}  // namespace tanji::ledger
