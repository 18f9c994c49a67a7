#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/json.h"
#include "tests/support/folders.h"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include <gtest/gtest.h>

// Test data: the project's golden files and vectors, and third-party vectors that may be missing.
namespace tanji::tests {

inline std::optional<std::string> read_file(const std::filesystem::path& path) {
    std::ifstream file(path, std::ios::binary);
    if (!file) {
        return std::nullopt;
    }
    return std::string(std::istreambuf_iterator<char>(file), {});
}

// A value of a JSON file that a test trusts. A missing value ends the test.
class Json {
public:
    // Keeps a reference.
    explicit Json(const JsonValue& value) : value_(&value) {}

    bool has(std::string_view name) const {
        const auto* found = value_->find(name);
        return found != nullptr && !found->is_null();
    }
    Json operator[](std::string_view name) const {
        const auto* found = value_->find(name);
        if (found == nullptr) {
            throw std::out_of_range("no member " + std::string(name));
        }
        return Json(*found);
    }
    Json operator[](std::size_t index) const { return Json(array().at(index)); }
    // Elements of an array. Empty for null.
    std::vector<Json> each() const {
        std::vector<Json> all;
        if (!value_->is_null()) {
            for (const auto& element : array()) {
                all.emplace_back(element);
            }
        }
        return all;
    }
    const std::string& text() const {
        if (value_->string() == nullptr) {
            throw std::out_of_range("not a string");
        }
        return *value_->string();
    }
    // Also works for integers above 2^53, which the tolerant reader returns as text.
    std::uint64_t number() const {
        return value_->integer() != nullptr ? *value_->integer() : std::stoull(text());
    }
    bool boolean() const { return value_->boolean() != nullptr && *value_->boolean(); }
    std::string hex() const { return *from_hex(text()); }
    std::string base64() const { return *from_base64(text()); }
    Hash hash() const { return *Hash::from_hex(text()); }
    std::vector<Hash> base64_hashes() const {
        std::vector<Hash> hashes;
        for (const Json& element : each()) {
            hashes.push_back(Hash::from_base64(element.text()).value_or(Hash{}));
        }
        return hashes;
    }
    const JsonValue& value() const { return *value_; }

private:
    const JsonValue::Array& array() const {
        if (value_->array() == nullptr) {
            throw std::out_of_range("not an array");
        }
        return *value_->array();
    }

    const JsonValue* value_;
};

// Throws if the file is missing or malformed.
inline JsonValue json_file(const std::filesystem::path& path) {
    const auto text = read_file(path);
    if (!text) {
        throw std::runtime_error(path.string() + " is missing");
    }
    auto value = parse_tolerant_json(*text);
    if (!value) {
        throw std::runtime_error(path.string() + ": " + value.error().detail);
    }
    return std::move(*value);
}

// A file in tests/vectors.
inline JsonValue vector_file(std::string_view name) {
    return json_file(std::filesystem::path(tests::data_folder) / "vectors" / name);
}

// Compares with tests/golden/<name>. Existing golden files are never changed. With
// TANJI_ADD_GOLDEN=1 a missing file is written.
inline void expect_golden(std::string_view name, std::string_view actual) {
    const auto path = std::filesystem::path(tests::data_folder) / "golden" / name;
    auto golden = read_file(path);
    if (!golden && std::getenv("TANJI_ADD_GOLDEN") != nullptr) {
        std::filesystem::create_directories(path.parent_path());
        std::ofstream(path, std::ios::binary) << actual;
        golden = actual;
    }
    ASSERT_TRUE(golden.has_value()) << path << " is missing";
    EXPECT_EQ(*golden, actual) << name;
}

}  // namespace tanji::tests

// Loads a file in tests/vectors into a `const Json name`.
#define TANJI_VECTORS(name, file)                                \
    const auto name##_value = ::tanji::tests::vector_file(file); \
    const ::tanji::tests::Json name(name##_value)

// Declares `name`, a path in the folder of third-party data. Skips the test if no folder is set.
#define TANJI_SHARED_PATH(name, relative)                                            \
    const char* const name##_root = std::getenv("TANJI_SHARED_DATA");                \
    if (name##_root == nullptr || *name##_root == '\0') {                            \
        GTEST_SKIP() << "no third-party data (set TANJI_SHARED_DATA to its folder)"; \
    }                                                                                \
    const auto name = std::filesystem::path(name##_root) / (relative)
