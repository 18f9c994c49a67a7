// The version and Git commit of this build. version.cmake generates the definitions in one source
// file, so a new commit recompiles nothing else.

#pragma once

#include <string_view>

namespace tanji {

// The version of tanjid, tanji and their Debian packages, such as
// 0.2.0~git20261222.044554.fa7423e1.
std::string_view program_version();

// The commit that was built, with -dirty if files were changed since. Empty if it is not known.
std::string_view program_commit();

}  // namespace tanji
