#include "tools/cmd/terminal/control_filter.h"

#include "tools/lib/client/node_text.h"

#include <iostream>

#include <unistd.h>

namespace tanji::tools {
namespace {

// It has no buffer, so it is as thread-safe as its target.
class ControlFilter : public std::streambuf {
public:
    explicit ControlFilter(std::streambuf* target) : target_(target) {}

    std::streambuf* target() const { return target_; }

protected:
    std::streamsize xsputn(const char* text, std::streamsize size) override {
        const std::string plain = without_controls({text, text + size}, "\n\t");
        return target_->sputn(plain.data(), std::ssize(plain)) == std::ssize(plain) ? size : 0;
    }
    int_type overflow(int_type character) override {
        const char byte = traits_type::to_char_type(character);
        const bool is_written = character == traits_type::eof() || xsputn(&byte, 1) == 1;
        return is_written ? traits_type::not_eof(character) : traits_type::eof();
    }
    int sync() override { return target_->pubsync(); }

private:
    std::streambuf* target_;
};

}  // namespace

// The filters are never deleted, because the streams are flushed after main() returns.
void filter_standard_streams() {
    std::cerr.rdbuf(new ControlFilter(std::cerr.rdbuf()));
    if (isatty(STDOUT_FILENO) != 0) {
        std::cout.rdbuf(new ControlFilter(std::cout.rdbuf()));
    }
}

void write_unfiltered(std::ostream& stream, std::string_view text) {
    const auto* filter = dynamic_cast<ControlFilter*>(stream.rdbuf());
    std::ostream(filter != nullptr ? filter->target() : stream.rdbuf()) << text << std::flush;
}

}  // namespace tanji::tools
