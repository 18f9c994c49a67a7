#include "tools/gateway/provider/intake/inbox_evidence.h"

#include "tools/gateway/provider/intake/file_delivery.h"

#include <array>
#include <regex>

#include <openssl/evp.h>
#include <sys/stat.h>

namespace tanji::gateway {
namespace {

// The file's ctime. Unlike the modification time, an uploader cannot set it.
std::pair<std::int64_t, std::int64_t> changed_at(const std::filesystem::path& file) {
    struct stat status{};
    ::lstat(file.c_str(), &status);
    return {status.st_ctim.tv_sec, status.st_ctim.tv_nsec};
}

std::string checksum_of(const std::filesystem::path& file, const EVP_MD* algorithm) {
    const std::unique_ptr<EVP_MD_CTX, void (*)(EVP_MD_CTX*)> sum(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    const table::ByteStreamPtr stream = table::Input::open(file).stream();
    std::array<char, 65'536> bytes{};
    bool is_good = EVP_DigestInit(sum.get(), algorithm) == 1;
    while (const std::size_t count = stream->read(bytes.data(), bytes.size())) {
        is_good = is_good && EVP_DigestUpdate(sum.get(), bytes.data(), count) == 1;
    }
    unsigned size = 0;
    is_good =
        is_good &&
        EVP_DigestFinal(sum.get(), reinterpret_cast<unsigned char*>(bytes.data()), &size) == 1;
    return is_good ? to_hex({bytes.data(), size}) : "unavailable";
}

}  // namespace

Mismatch compare_with_evidence(
    const InboxEntry& entry, const std::function<std::uint64_t()>& count_rows
) {
    static const std::regex checksum(
        R"((?:^\W*|\n|(?:md5|sha(?:2?-)?256).*\W)((?:[0-9a-f]{32}){1,2})\b)"
    );
    static const std::regex count(
        R"(^\W*(\d{1,9})\s*$|(?:\b(?:(?:row_?|record_?)?count|rows|records)|记录数|笔数)\W+(\d{1,9})\b)"
    );
    const std::string name = lowercase(std::filesystem::path(entry.name).filename().string());
    for (const std::filesystem::path& file : entry.evidence) {
        const bool is_checksum = is_checksum_file(file);
        const bool is_own = entry.is_own(file);
        if (!is_checksum && (!is_own || file_version(file).second == 0)) {
            continue;
        }
        constexpr std::uintmax_t list_bytes_max = 4'000'000;
        std::string all(std::min(file_version(file).second, list_bytes_max), '\0');
        table::Input::open(file).stream()->read(all.data(), all.size());
        std::erase(all, '\0');  // also those of UTF-16
        all = lowercase(all);
        const std::string text = all.substr(0, 1'024);
        std::erase(all, ' ');  // old versions of certutil put one between the bytes
        const bool is_early = changed_at(file) < changed_at(entry.path);
        std::smatch found;
        const bool has_checksum = std::regex_search(text, found, checksum);
        // a.md5 may be about a.json, and not about a.csv.
        const std::string other = is_checksum ? name.substr(0, name.rfind('.') + 1) : ".";
        if (is_own && file.stem() != entry.path.filename() && text.contains(other) &&
            !text.contains(name) && !text.contains(lowercase(entry.path.filename().string()))) {
            continue;
        }
        const bool is_md5 = has_checksum ? found.length(1) == 32 : matches_any({"*.md5"}, file);
        if ((is_checksum || has_checksum) &&
            !all.contains(checksum_of(entry.path, is_md5 ? EVP_md5() : EVP_sha256()))) {
            return {
                has_checksum ? tr("the checksum beside it does not match")
                             : tr("its checksum file is empty, is cut off, or lacks its checksum "
                                  "in hexadecimal"),
                is_early
            };
        }
        if (!is_own || !std::regex_search(text, found, count)) {
            continue;
        }
        const auto stated = parse_int<std::uint64_t>(found.str(1) + found.str(2)).value();
        // A number alone may also be a flag, a date or the size.
        if (found[1].matched &&
            (stated <= 1 || has_date_in_name(found.str(1)) || stated == entry.version.second)) {
            continue;
        }
        if (const std::uint64_t rows = count_rows(); rows != stated) {
            return {tr("its marker states {} rows, but it has {}", stated, rows), is_early};
        }
    }
    return {};
}

}  // namespace tanji::gateway
