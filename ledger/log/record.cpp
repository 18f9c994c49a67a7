#include "ledger/log/record.h"

#include "ledger/base/archive.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"

#include <algorithm>
#include <cassert>
#include <charconv>

namespace tanji::ledger {

// The binary form (docs/formats.md, "Wire form"). cereal finds this function by name.
template <typename Archive>
void serialize(Archive& archive, Record& record) {
    constexpr std::size_t region_bytes_max = 6;
    archive(record.account, record.source, record.tag, record.start, record.end);
    archive(counted<std::uint8_t>(record.region, region_bytes_max), record.quality);
    archive(counted<std::uint8_t>(record.inputs, record_inputs_max));
    archive(counted<std::uint8_t>(record.keys, record_keys_max));
    archive(record.readings_count, record.readings_root, record.evidence, record.salt);
}

namespace {

using std::operator""sv;  // a length that the compiler knows: texts of records are written often

constexpr std::size_t erased_bytes =
    2 * Hash::length + UserId::length;  // no other record is so short

std::unexpected<Error> malformed(std::string_view why) {
    return refuse(ErrorCode::command_malformed, "not a record: {}", why);
}

// Reads a text that can be written in one way only. After the first error, everything is zero or
// empty.
class Scanner {
public:
    explicit Scanner(std::string_view text) : left_(text) {}

    bool done() const { return ok_ && left_.empty(); }
    void fail() {
        ok_ = false;
        left_ = {};
    }

    // Skips `piece` if it comes next. False otherwise.
    bool take(std::string_view piece) {
        if (!left_.starts_with(piece)) {
            return false;
        }
        left_.remove_prefix(piece.size());
        return true;
    }
    void expect(std::string_view piece) {
        if (!take(piece)) {
            fail();
        }
    }
    // Reads 0 or [1-9][0-9]*, at most `max`.
    std::uint64_t number(std::uint64_t max) {
        std::uint64_t value = 0;
        const auto read = std::from_chars(left_.data(), left_.data() + left_.size(), value);
        const auto length = static_cast<std::size_t>(read.ptr - left_.data());
        if (read.ec != std::errc{} || value > max || (length > 1 && left_.front() == '0')) {
            fail();
            return 0;
        }
        left_.remove_prefix(length);
        return value;
    }
    template <typename Fixed>
    Fixed hex() {
        const auto read = Fixed::from_hex(left_.substr(0, 2 * Fixed::length));
        read ? left_.remove_prefix(2 * Fixed::length) : fail();
        return read.value_or(Fixed{});
    }
    // Reads `null`, or hexadecimal digits in quotation marks.
    Hash hash_or_null() {
        if (take("null")) {
            return {};
        }
        expect("\"");
        const Hash read = hex<Hash>();
        if (read.is_zero()) {
            fail();
        }
        expect("\"");
        return read;
    }
    // Returns the text before the next quotation mark, and skips both.
    std::string_view until_quote() {
        const std::size_t end = left_.find('"');
        if (end == std::string_view::npos) {
            fail();
            return {};
        }
        const std::string_view text = left_.substr(0, end);
        left_.remove_prefix(end + 1);
        return text;
    }

private:
    std::string_view left_;
    bool ok_ = true;
};

void scan_source(Scanner& in, Record& record) {
    if (in.take("event\"")) {
        record.source = Source::event;
    } else if (in.take("interval\"")) {
        record.source = Source::interval;
    } else {
        in.fail();
    }
}

void scan_inputs(Scanner& in, Record& record) {
    do {
        in.expect("\"");
        record.inputs.push_back(static_cast<Amount>(in.number(amount_max)));
        in.expect("\"");
    } while (in.take(",") && record.inputs.size() < record_inputs_max);
    in.expect("]");
}

void scan_keys(Scanner& in, Record& record) {
    if (in.take("]")) {
        return;
    }
    do {
        record.keys.push_back(static_cast<std::uint16_t>(in.number(0xffff)));
    } while (in.take(",") && record.keys.size() < record_keys_max);
    in.expect("]");
}

void scan_readings(Scanner& in, Record& record) {
    if (in.take("null")) {
        return;
    }
    in.expect("{\"count\":");
    record.readings_count = static_cast<std::uint32_t>(in.number(readings_max));
    if (record.readings_count == 0) {
        in.fail();
    }
    in.expect(",\"root\":\"");
    record.readings_root = in.hex<Hash>();
    in.expect("\"}");
}

}  // namespace

std::string_view name_of(Source source) {
    return source == Source::event ? "event" : "interval";
}

Status check(const Record& record) {
    const auto in_range = [](TimeS time) { return time >= 0 && time <= time_s_max; };
    const auto is_amount = [](Amount input) { return input >= 0 && input <= amount_max; };
    if (record.source != Source::event && record.source != Source::interval) {
        return malformed("unknown source");
    }
    if (!in_range(record.start) || !in_range(record.end) || record.start >= record.end) {
        return malformed("the start is not before the end");
    }
    if (!is_region(record.region)) {
        return malformed("invalid region");
    }
    if (record.quality < 'A' || record.quality > 'Z') {
        return malformed("the quality is not A..Z");
    }
    if (record.inputs.empty() || record.inputs.size() > record_inputs_max ||
        !std::ranges::all_of(record.inputs, is_amount)) {
        return malformed("not 1..8 inputs of at most 18 digits");
    }
    if (record.keys.size() > record_keys_max) {
        return malformed("more than 4 keys");
    }
    if (record.readings_count > readings_max ||
        (record.readings_count == 0 && !record.readings_root.is_zero())) {
        return malformed("the number of readings and their root do not match");
    }
    if (record.account.is_zero()) {
        return malformed("the account is zero");
    }
    return {};
}

void write_text(InlineString& out, const Record& record) {
    out << R"({"record":1,"account":")" << record.account;
    out << R"(","source":")" << name_of(record.source) << R"(","tag":")" << record.tag;
    out << R"(","start":)" << record.start << R"(,"end":)" << record.end;
    const auto quality = static_cast<char>(record.quality);
    out << R"(,"region":")" << record.region << R"(","quality":")" << std::string_view(&quality, 1);
    out << R"(","inputs":[)";
    for (std::size_t i = 0; i < record.inputs.size(); ++i) {
        out << (i == 0 ? R"(")"sv : R"(,")"sv) << record.inputs[i] << R"(")";
    }
    out << R"(],"keys":[)";
    for (std::size_t i = 0; i < record.keys.size(); ++i) {
        out << (i == 0 ? ""sv : ","sv) << record.keys[i];
    }
    if (record.readings_count == 0) {
        out << R"(],"readings":null)";
    } else {
        out << R"(],"readings":{"count":)" << record.readings_count;
        out << R"(,"root":")" << record.readings_root << R"("})";
    }
    if (record.evidence.is_zero()) {
        out << R"(,"evidence":null)";
    } else {
        out << R"(,"evidence":")" << record.evidence << R"(")";
    }
    out << R"(,"salt":")" << record.salt << R"("})";
}

void append_text(std::string& out, const Record& record) {
    if (record.is_erased()) {
        out += erased_text(record.erased);
        return;
    }
    InlineString text;
    write_text(text, record);
    out += text.view();
}

std::string to_text(const Record& record) {
    std::string text;
    append_text(text, record);
    return text;
}

Result<Record> read_record(std::string_view text) {
    if (text.size() > record_bytes_max) {
        return malformed("over 1,024 bytes");
    }
    Scanner in(text);
    Record record;
    in.expect("{\"record\":1,\"account\":\"");
    record.account = in.hex<UserId>();
    in.expect("\",\"source\":\"");
    scan_source(in, record);
    in.expect(",\"tag\":\"");
    record.tag = in.hex<Tag>();
    in.expect("\",\"start\":");
    record.start = static_cast<TimeS>(in.number(static_cast<std::uint64_t>(time_s_max)));
    in.expect(",\"end\":");
    record.end = static_cast<TimeS>(in.number(static_cast<std::uint64_t>(time_s_max)));
    in.expect(",\"region\":\"");
    record.region = in.until_quote();
    in.expect(",\"quality\":\"");
    const std::string_view quality = in.until_quote();
    record.quality = quality.size() == 1 ? static_cast<std::uint8_t>(quality.front()) : 0;
    in.expect(",\"inputs\":[");
    scan_inputs(in, record);
    in.expect(",\"keys\":[");
    scan_keys(in, record);
    in.expect(",\"readings\":");
    scan_readings(in, record);
    in.expect(",\"evidence\":");
    record.evidence = in.hash_or_null();
    in.expect(",\"salt\":\"");
    record.salt = in.hex<Salt>();
    in.expect("\"}");
    if (!in.done()) {
        return malformed("not in canonical form");
    }
    TRY(check(record));
    return record;
}

Bytes to_wire(const Record& record) {
    if (!record.is_erased()) {
        return encode(record);
    }
    Bytes wire(record.erased.view());
    wire.append(record.account.view()).append(record.erased_result.view());
    return wire;
}

Result<Record> read_wire_record(ByteView wire) {
    Record record;
    if (wire.size() == erased_bytes) {
        record.erased = *Hash::from(wire.substr(0, Hash::length));
        record.account = *UserId::from(wire.substr(Hash::length, UserId::length));
        record.erased_result = *Hash::from(wire.substr(Hash::length + UserId::length));
        return record.is_erased() ? Result<Record>(std::move(record))
                                  : malformed("an erased one has no hash");
    }
    if (wire.size() > record_bytes_max || !decode(wire, record)) {
        return malformed("invalid binary form");
    }
    TRY(check(record));
    return record;
}

Hash record_hash(const Record& record, std::string& buffer) {
    if (record.is_erased()) {
        return record.erased;
    }
    buffer.clear();
    append_text(buffer, record);
    return leaf_hash(buffer);
}

}  // namespace tanji::ledger
