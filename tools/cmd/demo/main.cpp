// The entry point of tanjid-demo, which `tanjid demo` runs. It is a separate program so that the
// node contains no demo code.

#include "tools/cmd/demo/demo.h"

#include <CLI/CLI.hpp>

int main(int argc, char** argv) {
    using namespace tanji;
    CLI::App app{"run a whole consortium in one process, with SYNTHETIC data", "tanjid demo"};
    node::DemoOptions options;
    node::add_demo_options(app, options);
    CLI11_PARSE(app, argc, argv);
    options.lan = app.count("--lan") > 0;
    return node::run_demo(options);
}
