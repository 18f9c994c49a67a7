#include "node/telemetry/access_log.h"
#include "tests/fuzz/fuzz.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <string>

#include <sys/mman.h>

using namespace tanji;
using tanji::fuzz::require;

namespace {

// A file in memory, because each erasure waits for the disk.
const std::string& log_path() {
    static const std::string path =
        "/proc/self/fd/" + std::to_string(::memfd_create("access.log", MFD_CLOEXEC));
    return path;
}

std::string log_text() {
    std::ifstream file(log_path(), std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
}

std::string masked(node::AccessLog& log, const node::AccessLog::IsErased& is_erased) {
    require(log.erase(is_erased, [](std::uint64_t) { return true; }).has_value());
    return log_text();
}

}  // namespace

// The input is what a crash left in access.log, and its start is the purpose that two readers state
// afterwards. An erasure masks the first reader's entry and leaves the second one's as it is.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view input = fuzz::bytes_of(data, size);
    std::ofstream(log_path(), std::ios::binary) << input;
    const auto log = node::AccessLog::open(log_path(), 1).value();

    node::AccessEntry entry;
    entry.time = 1;  // before the file's day, so that the file is not rotated
    entry.member = size % 2 == 0 ? "wallet" : "";
    entry.caller = "0a1b2c3d";
    entry.object = "erased";
    entry.is_account = true;
    entry.purpose = input.substr(0, std::min<std::size_t>(input.find('\n'), 100));
    log->write(entry).value();
    const std::size_t second_at = log_text().size();
    entry.object = "kept";
    log->write(entry).value();
    const std::string before = log_text();

    const std::string one =
        masked(*log, [](const node::AccessEntry& read) { return read.object == "erased"; });
    require(one.size() == before.size() && one.ends_with(before.substr(second_at)));
    std::string first = one.substr(size, second_at - size);
    std::erase(first, '*');
    require(first.contains(entry.member.empty() ? R"("caller":"")" : R"("member":"wallet")"));
    for (const std::string name : {"command", "account", "code", "purpose"}) {
        require(!first.contains('"' + name + "\":") || first.contains('"' + name + R"(":"")"));
    }

    const std::string all = masked(*log, [](const node::AccessEntry&) { return true; });
    require(std::ranges::equal(before, all, [](char was, char is) {
        return is == was || (is == '*' && was != '\n');
    }));
    return 0;
}
