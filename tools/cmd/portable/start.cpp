// Adapts each program to the portable archive (tools/dev/portable), in which /proc/self/exe is a
// bundled loader in bin/. It runs before main(), and does nothing in other installations.

#include <cerrno>
#include <filesystem>
#include <string>
#include <system_error>

#include <sys/prctl.h>

namespace tanji {
namespace {

[[gnu::constructor]] void adapt_to_portable_archive() {
    std::error_code unknown;
    const auto loader = std::filesystem::read_symlink("/proc/self/exe", unknown);
    const auto libraries = loader.parent_path().parent_path() / "lib/tanji";
    if (loader.filename().string().starts_with('.') && is_directory(libraries, unknown)) {
        ::prctl(PR_SET_NAME, program_invocation_short_name);  // or `ps` would show the loader
    }
}

}  // namespace
}  // namespace tanji
