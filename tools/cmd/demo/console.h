// The demo's terminal interface: the banner, the same facts as JSON for scripts, and the hotkeys
// that stop or start a node, transfer leadership, or report a trip twice to show that double
// counting is refused.

#pragma once

#include "tools/cmd/demo/city.h"
#include "tools/cmd/demo/data.h"
#include "tools/cmd/demo/lan.h"
#include "tools/cmd/demo/nodes.h"

#include <optional>
#include <string>

namespace tanji::node {

// The facts of a demo as one JSON document. `lan` is null without --lan, and `city` without --city.
std::string demo_facts(
    const DemoNodes& nodes, const DemoData& data, const DemoLan* lan, const DemoCity* city
);

// The first thing that people see. All commands in it can be copied and run. `keys` is true if the
// terminal reads keys.
std::string demo_banner(
    const DemoNodes& nodes, const DemoData& data, bool keys, const DemoCity* city = nullptr
);

// `metro :8460 leader   ev :8470   wallet :8480 down`
std::string nodes_line(const DemoNodes& nodes);

// Carries out the keys that are pressed in a demo.
class DemoKeys {
public:
    // `seeded` is when the demo's data was made, or nothing if it has none. REQUIRES: `nodes`
    // outlives this object.
    DemoKeys(DemoNodes& nodes, std::uint64_t seed, std::optional<TimeMs> seeded)
        : nodes_(nodes),
          seed_(seed),
          seeded_(seeded) {}

    // Carries out a key and says what changed. Empty for keys without a function. May take several
    // seconds.
    std::string press(char key);

private:
    std::string toggle(std::size_t node);
    std::string hand_over();
    std::string report_twice();

    DemoNodes& nodes_;
    std::uint64_t seed_;
    std::optional<TimeMs> seeded_;
    std::uint64_t repeated_ = 0;
};

}  // namespace tanji::node
