#pragma once

#include "tests/support/folders.h"
#include "tools/cmd/terminal/cli_context.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>

#include <gtest/gtest.h>

namespace tanji::tools {

// Runs `tanji` functions without a terminal. Output goes into strings and files into a folder of
// the test, so that the user's own trust store and outbox stay untouched.
class DeskTest : public testing::Test {
protected:
    DeskTest() {
        const auto* test = testing::UnitTest::GetInstance()->current_test_info();
        folder_ = std::filesystem::temp_directory_path() /
                  fmt::format("tanji-{}-{}-{}", test->test_suite_name(), test->name(), getpid());
        std::filesystem::remove_all(folder_);
        std::filesystem::create_directories(folder_);
        setenv("XDG_CONFIG_HOME", (folder_ / "config").c_str(), 1);
        setenv("XDG_STATE_HOME", (folder_ / "state").c_str(), 1);
        tool.no_input = true;
    }
    ~DeskTest() override { std::filesystem::remove_all(folder_); }

    static std::string golden_file(const std::string& name) {
        return std::string(tests::data_folder) + "/tools/golden/" + name;
    }
    static std::string read(const std::string& file) {
        std::ifstream in(file, std::ios::binary);
        return {std::istreambuf_iterator<char>(in), {}};
    }
    static std::string golden(const std::string& name) { return read(golden_file(name)); }

    // Writes a file for this test that other users cannot read.
    std::string write(const std::string& name, std::string_view bytes) const {
        const auto path = folder_ / name;
        std::ofstream(path, std::ios::binary) << bytes;
        using std::filesystem::perms;
        std::filesystem::permissions(path, perms::owner_read | perms::owner_write);
        return path.string();
    }
    std::string path(const std::string& name) const { return (folder_ / name).string(); }

    std::ostringstream out;
    std::ostringstream err;
    CliContext tool{out, err};

private:
    std::filesystem::path folder_;
};

}  // namespace tanji::tools
