// A small file can make a reader build far more than its size. So before the program reads a file,
// a child process reads all of it, under limits on memory and CPU time that grow with its size.
// Each version of a file is tried once.

#pragma once

#include "tools/lib/table/input.h"

namespace tanji::table {

// Input::open() for a file that has passed its trial. Throws a ReadError, or a system_failure().
Input open_after_trial(const std::string& path);

// The child's work: it reads every row of every member, and ignores what is wrong with them.
void read_all_rows(const std::string& path);

}  // namespace tanji::table
