#include "tests/fuzz/fuzz.h"
#include "tools/gateway/provider/intake/inbox_evidence.h"

#include <fstream>

#include <unistd.h>

using namespace tanji;
using tanji::fuzz::require;

// A pattern of `files`, a file's name and the text of its marker, on three lines. A stamp is a time
// of day, and a checksum file passes only if it has the checksum.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    std::string text(tanji::fuzz::bytes_of(data, size));
    const auto take_line = [&] {
        const std::string line = text.substr(0, text.find('\n'));
        text.erase(0, line.size() + 1);
        return line.substr(0, 255);
    };
    gateway::SceneSettings scene;
    scene.files = {take_line()};
    const std::string name = take_line();
    if (gateway::is_file_pattern(scene.files.front())) {
        const auto match = gateway::match_name(scene, name);
        require(!match || !match->stamp || (match->stamp->hour < 24 && match->stamp->minute < 60));
    }
    const std::filesystem::path folder =
        std::filesystem::temp_directory_path() / fmt::format("tanji-inbox-fuzz-{}", ::getpid());
    std::filesystem::create_directory(folder);
    std::ofstream(folder / "a.csv").close();
    for (const std::string marker : {"a.ok", "a.csv.md5"}) {
        std::ofstream(folder / marker) << text;
        gateway::InboxEntry entry{folder / "a.csv", "a.csv", {}};
        entry.evidence = {folder / marker};
        const auto mismatch = gateway::compare_with_evidence(entry, [] { return 2U; });
        require(marker == "a.ok" || text.size() >= 32 || !mismatch.detail.empty());
    }
    std::filesystem::remove_all(folder);
    return 0;
}
