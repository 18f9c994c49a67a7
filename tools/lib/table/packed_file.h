// Unpacks gzip files, and zip files with several members. The bytes go to temporary files without a
// name, so none survives the process. A file may unpack to 4,000 MB, and above 256 MB to 300 times
// its size. A zip file may have 1,000 members. Everything here throws a ReadError, or a
// system_failure().

#pragma once

#include "tools/lib/table/workbook.h"

#include <optional>

namespace tanji::table {

// A file's name in UTF-8. Chinese Windows writes GBK. A name that is neither stays as it is.
std::string decoded_file_name(const std::string& name);

// The content of a gzip file. Any other input is returned as it is.
Input without_gzip(const Input& input);

// The files in a file, each of which Table::open() can read by its path. No data may follow them.
class PackedFile {
public:
    // Checks the limits and checksums of several members, before one is used. No error names one.
    explicit PackedFile(const std::string& path);

    // Sorted. A file that is no zip file, or is a workbook, has one member with an empty name.
    const std::vector<std::string>& members() const { return members_; }
    Input open(const std::string& member) const;

private:
    Input input_;
    std::optional<Archive> archive_;  // if it has several members
    std::vector<std::string> members_{""};
};

}  // namespace tanji::table
