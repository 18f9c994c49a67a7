// The lanes with emulated intrinsics. A program that links this unit gets it instead of the
// library's.

// Otherwise the linker could choose a test's unoptimised copies of the inline functions.
#define lanes optimised_lanes
#include "tests/portable/intrinsics.h"

// After the intrinsics.
#include "ledger/base/lanes.cpp"
