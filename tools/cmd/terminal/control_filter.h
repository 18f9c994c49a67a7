// Keeps other parties' control characters away from a terminal. A dishonest node could use them in
// any text of its replies to erase an error, and to print a sale in its place. Filtering the
// streams covers every such text, whichever subcommand prints it.

#pragma once

#include <iosfwd>
#include <string_view>

namespace tanji::tools {

// From now on, stderr gets a space for each control character other than line feed and tab. So does
// stdout if it is a terminal; in a file or pipe, data stays as it is.
// REQUIRES: called once, before any other thread starts.
void filter_standard_streams();

// For the program's own colours and progress bars.
void write_unfiltered(std::ostream& stream, std::string_view text);

}  // namespace tanji::tools
