// The SHA-256 of a file of any size, for both ends of an upload.

#pragma once

#include "ledger/base/crypto.h"
#include "tools/lib/base/failure.h"

#include <filesystem>
#include <fstream>

namespace tanji::tools {

inline Hash digest_of_file(const std::filesystem::path& file) {
    std::ifstream in(file, std::ios::binary);
    std::string block(64UZ * 1024, '\0');
    Sha256 hash;
    while (in.read(block.data(), std::ssize(block)).gcount() > 0) {
        hash.update({block.data(), static_cast<std::size_t>(in.gcount())});
    }
    if (!in.eof()) {
        fail("cannot read {}", file.string());
    }
    return hash.finish();
}

}  // namespace tanji::tools
