// The streaming interfaces that all table readers share: byte streams that can be reopened for
// another pass, a sliding window over a stream, and an iterator over rows. Limits on the size of a
// row bound the memory for untrusted input. A bad row carries its own error; only an unreadable
// file throws.

#pragma once

#include "tools/lib/text/message.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::table {

template <typename Value>
using Result = std::expected<Value, Message>;

// Why a file cannot be read. It is thrown, because it ends the run from many layers below. The
// message goes to the person who named the file.
class ReadError : public std::runtime_error {
public:
    explicit ReadError(Message why) : std::runtime_error(why.english), message(std::move(why)) {}

    Message message;
};

template <typename... Args>
[[noreturn]] void read_error(Pattern<Args...> message, const Args&... args) {
    throw ReadError(tr(message, args...));
}

// Bytes that are read once, from the front to the end.
class ByteStream {
public:
    ByteStream() = default;
    ByteStream(const ByteStream&) = delete;
    ByteStream& operator=(const ByteStream&) = delete;
    virtual ~ByteStream() = default;

    // Reads up to `max` bytes. 0 at the end only.
    virtual std::size_t read(char* to, std::size_t max) = 0;
};

using ByteStreamPtr = std::unique_ptr<ByteStream>;
// Opens the same bytes again, from the front.
using OpenStream = std::function<ByteStreamPtr()>;

// A file that can be read more than once. A pipe is copied to a temporary file first.
class Input {
public:
    static Input open(const std::string& path);
    // The bytes of a stream as a temporary file, which is gone with the last copy of the input.
    static Input copy_of(ByteStream& stream);

    // For libraries that open files themselves. Valid as long as this object or a copy of it.
    const std::string& path() const { return path_; }
    ByteStreamPtr stream() const;

private:
    std::string path_;
    std::shared_ptr<std::FILE> temporary_;
};

// A text in memory as a stream.
OpenStream stream_of(std::string text);

// The part of a stream that is in memory. It moves forward and never grows beyond a few megabytes.
class Window {
public:
    explicit Window(ByteStreamPtr bytes) : bytes_(std::move(bytes)) {}

    // Makes at least `min` bytes available, or all that are left.
    void want(std::size_t min);
    // What is available. Valid until the next call of want().
    std::string_view text() const { return {buffer_.data() + at_, end_ - at_}; }
    char* data() { return buffer_.data() + at_; }
    void skip(std::size_t count) { at_ += count; }
    // Whether text() reaches the end of the stream.
    bool ended() const { return ended_; }

private:
    ByteStreamPtr bytes_;
    std::vector<char> buffer_;
    std::size_t at_ = 0;
    std::size_t end_ = 0;
    bool ended_ = false;
};

// What a sheet says of a cell beside its text.
struct CellNote {
    std::size_t column_index = 0;
    bool is_merged = false;  // one cell stands for several rows
    std::size_t digits = 0;  // the sheet shows the number with zeros in front, up to so many digits
    bool has_pattern = false;  // the sheet adds other characters, as the format 0000-0000 does
};

// One row of a table. Its texts are valid until the next row is read.
struct Row {
    std::uint64_t line = 0;  // in the file, from 1; in JSON the number of the entry
    std::vector<std::string_view> cells;
    Message read_error = {};  // why the row cannot be read; it has no cells then
    bool ends_file = false;   // no line end follows it
    bool is_hidden = false;   // by a filter in the sheet
    std::vector<CellNote> notes = {};
};

// For a reader that takes hidden rows like the others. Empty for 0.
inline Message hidden_rows_warning(std::uint64_t rows) {
    return rows == 0 ? Message() : tr("hidden rows count too ({}): delete unwanted ones", rows);
}

// Reads rows from the first to the last.
class Rows {
public:
    Rows() = default;
    Rows(const Rows&) = delete;
    Rows& operator=(const Rows&) = delete;
    virtual ~Rows() = default;

    // False at the end. Throws a ReadError if the rest of the file cannot be read.
    virtual bool next(Row& row) = 0;
};

using RowsPtr = std::unique_ptr<Rows>;

// The longest row, and the most cells in it. Longer ones are skipped with an error.
inline constexpr std::size_t row_bytes_max = 64 * 1024;
inline constexpr std::size_t cells_max = 256;

}  // namespace tanji::table
