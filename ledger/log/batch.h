// The formats of an activity batch (docs/formats.md, "Activity batch"). The provider signs only the
// header, which commits to up to 10,000 records by their Merkle root. An upload is a binary
// container or NDJSON, and both give the same root. Also here: the tree of a record's meter
// readings, and the HMAC tags that detect double counting without revealing the source event.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/log/envelope.h"
#include "ledger/log/leaf.h"
#include "ledger/log/record.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

inline constexpr std::string_view batch_media_type = "application/vnd.tanji.batch+cereal";
inline constexpr std::size_t batch_records_max = 10'000;
inline constexpr std::size_t container_bytes_max = 4 * 1024 * 1024;
inline constexpr std::size_t ndjson_bytes_max = container_bytes_max;

// The body of activity.submit, which the provider signs. Version 2 has no sums, because they would
// identify individuals. Version 3 is a correction, with the members of version 2.
struct BatchHeader {
    struct Input {
        std::string name;
        Amount sum = 0;

        bool operator==(const Input&) const = default;
    };

    std::string provider;
    std::string scheme;
    std::string methodology;  // ref
    Hash methodology_digest;
    std::string factors;  // ref
    Hash factors_digest;
    std::optional<std::string> programme;
    std::string rank;  // operator, payer, app
    std::string region;
    TimeS period_start = 0;
    TimeS period_end = 0;
    std::uint32_t count = 0;
    std::vector<Input> inputs;  // version 1; empty in later ones
    Int128 reduction_ug = 0;    // version 1
    Hash records_root;
    std::uint64_t evidence_count = 0;
    Hash evidence_root;
    std::optional<CommandId> corrects;
    // Version 3: each record replaces one of the batch `corrects`.
    bool replaces = false;

    // The version of the command's body.
    std::uint64_t version() const { return replaces ? 3 : inputs.empty() ? 2 : 1; }

    bool operator==(const BatchHeader&) const = default;
};

// Reads this version of the body.
BatchHeader read_batch_header(JsonReader& in, std::uint64_t version);
BatchHeader read_batch_header(
    const JsonValue& body, const std::string& pointer, JsonErrors& errors, std::uint64_t version = 1
);
// Writes the members of its version, in the order of docs/formats.md, "Header".
void write_members(JsonWriter& out, const BatchHeader& header);
void write(JsonWriter& out, const BatchHeader& header);

// A whole batch in binary form (docs/formats.md, "Two encodings of an upload"). The signature is
// not part of it: it travels in the HTTP header `Tanji-Signature`.
struct Container {
    Bytes payload;  // the signed command with the header
    std::vector<Record> records;
};

Result<Container> read_container(ByteView bytes);
Bytes to_container(ByteView payload, std::span<const Record> records);

// The records of a container, from `u32 count` to the end. The ledger stores them as the attachment
// of activity.submit.
Bytes to_attachment(std::span<const Record> records);
Result<std::vector<Record>> read_attachment(ByteView bytes);

// A whole batch as text: a line with the envelope, then one line per record.
struct TextBatch {
    Envelope envelope;
    std::vector<Record> records;
};

Result<TextBatch> read_ndjson(ByteView bytes);
std::string to_ndjson(const Envelope& envelope, std::span<const Record> records);

std::vector<Hash> record_hashes(std::span<const Record> records);
Hash records_root(std::span<const Record> records);

// One reading of a meter. The readings of a record are the entries of a tree, and the record holds
// its root.
struct Reading {
    std::uint64_t start = 0;  // Unix s
    std::uint32_t seconds = 0;
    std::uint64_t value = 0;  // of the meter's register, which only counts up

    bool operator==(const Reading&) const = default;
};

inline constexpr std::size_t reading_bytes = 20;

Bytes to_entry(const Reading& reading);
Result<Reading> read_entry(ByteView entry);
Hash readings_root(std::span<const Reading> readings);
// Checks that the readings belong to the record: they cover its time without gap or overlap, the
// register never falls, and their number and root are those in the record.
Status check_readings(const Record& record, std::span<const Reading> readings);

// The HMAC tags of a source event and of the subject of a time interval. docs/formats.md, "Tags",
// lists the values of `kind` and `text`. REQUIRES: no newline in `kind`.
Tag event_tag(ByteView key, std::string_view kind, std::string_view text);
Tag subject_tag(ByteView key, std::string_view kind, std::string_view text);

// The header of a batch as the leaf of its activity.submit shows it. An open leaf has the signed
// one. A sealed leaf has it without the sums, and its period is widened to whole days.
Result<BatchHeader> header_in(const Leaf& submission);

}  // namespace tanji::ledger
