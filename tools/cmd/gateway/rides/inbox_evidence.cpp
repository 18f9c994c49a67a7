#include "tools/cmd/gateway/rides/inbox_evidence.h"

#include "tools/cmd/gateway/rides/file_delivery.h"

#include <array>
#include <regex>

#include <openssl/evp.h>
#include <sys/stat.h>

namespace tanji::gateway {
namespace {

// Unlike the time of writing, the uploader cannot choose it.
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
    static const std::regex checksum(R"((?:^\W*|\n|(?:md5|sha256).*\W)((?:[0-9a-f]{32}){1,2})\b)");
    static const std::regex count(
        R"(^\W*(\d{1,9})\s*$|(?:\b(?:(?:row_?|record_?)?count|rows|records)|记录数|笔数)\W+(\d{1,9})\b)"
    );
    const std::string name = lowercase(std::filesystem::path(entry.name).filename().string());
    for (const std::filesystem::path& file : entry.evidence) {
        if (!entry.is_own(file) || file_version(file).second == 0) {
            continue;
        }
        std::string text(1'024, '\0');
        table::Input::open(file).stream()->read(text.data(), text.size());
        std::erase(text, '\0');  // also those of UTF-16
        text = lowercase(text);
        const bool is_early = changed_at(file) < changed_at(entry.path);
        const bool is_of_another =
            file.stem() != entry.path.filename() && text.contains('.') && !text.contains(name);
        std::smatch found;
        if (!is_of_another && std::regex_search(text, found, checksum) &&
            !text.contains(checksum_of(entry.path, found.length(1) == 32 ? EVP_md5() : EVP_sha256())
            )) {
            return {tr("the checksum beside it does not match"), is_early};
        }
        if (is_of_another || !std::regex_search(text, found, count)) {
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
