#include "tools/lib/audit/audit_scratch.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <functional>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/resource.h>
#include <sys/vfs.h>
#include <unistd.h>

namespace tanji::tools {
namespace {

class UnlinkedPageFile : public ledger::ScratchFile {
public:
    UnlinkedPageFile(const CheckContext& tool, std::filesystem::path folder)
        : tool_(tool),
          folder_(std::move(folder)) {}
    ~UnlinkedPageFile() override {
        if (descriptor_ >= 0) {
            ::close(descriptor_);
        }
    }
    UnlinkedPageFile(const UnlinkedPageFile&) = delete;
    UnlinkedPageFile& operator=(const UnlinkedPageFile&) = delete;

    void write(ledger::ScratchPage page, ByteView bytes) override {
        if (descriptor_ < 0) {
            create();
        }
        block_.checksum = checksum_of(page, bytes);
        block_.size = bytes.copy(block_.bytes.data(), block_.bytes.size());
        transfer(::pwrite, page);
    }

    void read(ledger::ScratchPage page, Bytes& bytes) override {
        transfer(::pread, page);
        bytes.assign(block_.bytes.data(), std::min(block_.size, block_.bytes.size()));
        if (block_.checksum != checksum_of(page, bytes)) {
            stop(EIO);
        }
    }

private:
    struct Block {
        std::size_t checksum = 0;
        std::size_t size = 0;
        std::array<char, ledger::scratch_page_bytes> bytes{};
    };

    static std::size_t checksum_of(ledger::ScratchPage page, ByteView bytes) {
        return std::hash<ByteView>()(bytes) + page;
    }

    void create() {
        std::string name = (folder_ / "tanji-audit-XXXXXX").string();
        descriptor_ = ::mkostemp(name.data(), O_CLOEXEC);
        if (descriptor_ < 0 || ::unlink(name.c_str()) != 0) {
            stop(errno);
        }
        std::signal(SIGXFSZ, SIG_IGN);  // `ulimit -f` would kill the process without a message
        struct statfs mounted = {};
        if (::fstatfs(descriptor_, &mounted) == 0 && mounted.f_type == TMPFS_MAGIC) {
            tool_.log_info(
                tr("warning: {} is in memory, and so is the audit's scratch file. Set TMPDIR to a "
                   "folder on a disk",
                   folder_.string())
            );
        }
    }

    // After a short write, the next call reports the reason.
    void transfer(const auto& call, ledger::ScratchPage page) {
        for (std::size_t done = 0; done < sizeof(Block);) {
            const ssize_t count = call(
                descriptor_,
                reinterpret_cast<char*>(&block_) + done,
                sizeof(Block) - done,
                static_cast<off_t>(page * sizeof(Block) + done)
            );
            if (count > 0) {
                done += static_cast<std::size_t>(count);
            } else if (count == 0 || errno != EINTR) {
                stop(count == 0 ? EIO : errno);
            }
        }
    }

    [[noreturn]] void stop(int error) const {
        fail(
            "the audit stopped without a result, because it cannot use a scratch file in {}: {}. "
            "Set TMPDIR to a writable folder with enough free space",
            folder_.string(),
            std::generic_category().message(error)
        );
    }

    CheckContext tool_;
    std::filesystem::path folder_;
    int descriptor_ = -1;
    Block block_;
};

}  // namespace

std::filesystem::path audit_scratch_folder() {
    const char* chosen = std::getenv("TMPDIR");  // NOLINT(concurrency-mt-unsafe): nothing sets it
    if (chosen != nullptr && *chosen != '\0') {
        return chosen;
    }
    return ::access("/var/tmp", W_OK) == 0 ? "/var/tmp" : "/tmp";
}

std::uint64_t room_for_file(const std::filesystem::path& folder) {
    std::error_code unknown;
    const std::uint64_t available = std::filesystem::space(folder, unknown).available;
    rlimit limit{};
    return ::getrlimit(RLIMIT_FSIZE, &limit) == 0
               ? std::min<std::uint64_t>(available, limit.rlim_cur)
               : available;
}

std::shared_ptr<ledger::Scratch> make_audit_scratch(
    const CheckContext& tool, const std::filesystem::path& folder
) {
    constexpr std::size_t cached_pages = 4'096;  // 16 MiB; the kernel caches more if it has room
    return std::make_shared<ledger::Scratch>(
        std::make_unique<UnlinkedPageFile>(tool, folder), cached_pages
    );
}

}  // namespace tanji::tools
