// Binary serialisation of rows and messages, as two archives for cereal. Integers are big-endian.
// cereal's own portable archive allocates any length that it reads. These check each length against
// its limit and the remaining bytes first, and reject trailing bytes. Reading never throws: after
// the first error the archive has failed, and everything read later is zero or empty.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/bytes.h"

#include <algorithm>
#include <array>
#include <concepts>
#include <cstdint>
#include <string>
#include <type_traits>
#include <vector>

#include <cereal/cereal.hpp>

// A struct names its fields once:
//
//     template <typename Archive>
//     void serialize(Archive& archive) {
//         archive(account, source, tag, counted<std::uint8_t>(inputs, 8));
//     }
//
// Callers use `encode` and `decode` at the end of this file.
namespace tanji {

// A container that is stored after its number of elements. The number has the type `Count` and is
// at most `max`.
template <typename Count, typename Container>
struct Counted {
    Container& container;
    std::size_t max;
};
template <typename Count, typename Container>
Counted<Count, Container> counted(Container& container, std::size_t max) {
    return {container, max};
}

// text(): up to 65,535 bytes after their length. texts(): up to 65,535 texts after their number.
// Both numbers are u16.
inline Counted<std::uint16_t, Bytes> text(Bytes& value) {
    return {value, 65'535};
}
struct Texts {
    std::vector<std::string>& list;
};
inline Texts texts(std::vector<std::string>& list) {
    return {list};
}

class BinaryWriter : public cereal::OutputArchive<BinaryWriter> {
public:
    explicit BinaryWriter(Bytes& out) : OutputArchive(this), out_(out) {}

    template <std::unsigned_integral Integer>
    void put(Integer value) {
        const auto bytes = to_big_endian(value);
        out_.append(bytes.data(), bytes.size());
    }
    void put_bytes(ByteView bytes) { out_.append(bytes); }

private:
    Bytes& out_;
};

class BinaryReader : public cereal::InputArchive<BinaryReader> {
public:
    explicit BinaryReader(ByteView bytes) : InputArchive(this), left_(bytes) {}

    bool ok() const { return ok_; }
    ByteView left() const { return left_; }
    void fail() {
        ok_ = false;
        left_ = {};
    }

    template <std::unsigned_integral Integer>
    Integer take() {
        if constexpr (std::same_as<Integer, bool>) {
            return take<std::uint8_t>() != 0;
        }
        std::array<char, sizeof(Integer)> bytes{};
        if (const ByteView taken = take_bytes(bytes.size()); !taken.empty()) {
            taken.copy(bytes.data(), bytes.size());
        }
        return from_big_endian<Integer>(bytes);
    }
    // If fewer bytes are left, returns none and the archive fails.
    ByteView take_bytes(std::size_t count) {
        if (count > left_.size()) {
            fail();
            return {};
        }
        const ByteView taken = left_.substr(0, count);
        left_.remove_prefix(count);
        return taken;
    }

private:
    ByteView left_;
    bool ok_ = true;
};

// --- How cereal writes and reads each type. It finds these functions by name. ---

template <std::unsigned_integral Integer>
void CEREAL_SAVE_FUNCTION_NAME(BinaryWriter& archive, const Integer& value) {
    archive.put(value);
}
template <std::unsigned_integral Integer>
void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, Integer& value) {
    value = archive.take<Integer>();
}

// Signed integers are stored as two's complement.
template <std::signed_integral Integer>
void CEREAL_SAVE_FUNCTION_NAME(BinaryWriter& archive, const Integer& value) {
    archive.put(static_cast<std::make_unsigned_t<Integer>>(value));
}
template <std::signed_integral Integer>
void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, Integer& value) {
    value = static_cast<Integer>(archive.take<std::make_unsigned_t<Integer>>());
}

// 16 bytes, for sums of micrograms.
inline void CEREAL_SAVE_FUNCTION_NAME(BinaryWriter& archive, const Int128& value) {
    archive.put(static_cast<std::uint64_t>(value >> 64));
    archive.put(static_cast<std::uint64_t>(value));
}
inline void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, Int128& value) {
    const auto high = static_cast<std::int64_t>(archive.take<std::uint64_t>());
    const auto low = archive.take<std::uint64_t>();
    value = (static_cast<Int128>(high) << 64) | static_cast<Int128>(low);
}

// Enumerations need no function here: cereal stores their underlying integer.

template <typename Tag, std::size_t size>
void CEREAL_SAVE_FUNCTION_NAME(BinaryWriter& archive, const FixedBytes<Tag, size>& value) {
    archive.put_bytes(value.view());
}
template <typename Tag, std::size_t size>
void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, FixedBytes<Tag, size>& value) {
    value = FixedBytes<Tag, size>::from(archive.take_bytes(size)).value_or(FixedBytes<Tag, size>{});
}

template <typename Count>
void CEREAL_SAVE_FUNCTION_NAME(BinaryWriter& archive, const Counted<Count, Bytes>& value) {
    archive.put(static_cast<Count>(value.container.size()));
    archive.put_bytes(value.container);
}
template <typename Count>
void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, Counted<Count, Bytes>& value) {
    const std::size_t count = archive.take<Count>();
    if (count > value.max) {
        archive.fail();
    }
    value.container = archive.take_bytes(archive.ok() ? count : 0);
}

template <typename Count, typename Element>
void CEREAL_SAVE_FUNCTION_NAME(
    BinaryWriter& archive, const Counted<Count, std::vector<Element>>& value
) {
    archive.put(static_cast<Count>(value.container.size()));
    for (auto& element : value.container) {
        archive(element);
    }
}
template <typename Count, typename Element>
void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, Counted<Count, std::vector<Element>>& value) {
    const std::size_t count = archive.take<Count>();
    value.container.clear();
    if (count > value.max || count > archive.left().size()) {  // an element has at least one byte
        archive.fail();
    }
    for (std::size_t i = 0; i < count && archive.ok(); ++i) {
        archive(value.container.emplace_back());
    }
}

inline void CEREAL_SAVE_FUNCTION_NAME(BinaryWriter& archive, const Texts& value) {
    archive.put(static_cast<std::uint16_t>(value.list.size()));
    for (std::string& each : value.list) {
        archive(text(each));
    }
}
inline void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, Texts& value) {
    const std::size_t count = archive.take<std::uint16_t>();
    value.list.clear();
    for (std::size_t i = 0; i < count && archive.ok(); ++i) {
        archive(text(value.list.emplace_back()));
    }
}

// --- What callers use ---

// Fields that newer rules add at the end of a row. They are stored up to the last one that is not
// zero, so the rows of older rules keep their bytes. Returns whether the first one is stored.
// REQUIRES: the row is encoded alone.
template <typename Archive, std::integral Value, std::integral... Later>
bool trailing(Archive& archive, Value& value, Later&... later) {
    bool is_stored = ((value != Value{}) || ... || (later != Later{}));
    if constexpr (std::same_as<Archive, BinaryReader>) {
        is_stored = !archive.left().empty();
    }
    if (is_stored) {
        archive(value);
        if constexpr (sizeof...(later) > 0) {
            trailing(archive, later...);
        }
    }
    return is_stored;
}

template <typename Value>
Bytes encode(const Value& value) {
    Bytes out;
    out.reserve(128);  // enough for most rows
    BinaryWriter archive(out);
    archive(value);
    return out;
}

// False unless the bytes hold exactly one value.
template <typename Value>
[[nodiscard]] bool decode(ByteView bytes, Value& value) {
    BinaryReader archive(bytes);
    archive(value);
    return archive.ok() && archive.left().empty();
}

}  // namespace tanji

CEREAL_SETUP_ARCHIVE_TRAITS(tanji::BinaryReader, tanji::BinaryWriter)
