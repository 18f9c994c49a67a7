#pragma once

// Where tests find their data. The build writes the definition into a separate file. So all other
// objects are the same in every checkout and can be shared through ccache.
namespace tanji::tests {

extern const char* const data_folder;  // tests/ of this checkout

}  // namespace tanji::tests
