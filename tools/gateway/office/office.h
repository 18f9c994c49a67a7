// The back office (docs/office.md): its settings, and what all its lists and tables share. Every
// gateway has its tables, so cases and messages can be stored without the section [office].

#pragma once

#include "tools/gateway/core/gateway.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

// How long the audit trail, closed cases and messages stay.
inline constexpr TimeS office_kept_s = TimeS{190} * 86'400;
// The rows of one page of a list.
inline constexpr std::int64_t office_page_rows = 50;

struct OfficeSettings {
    std::string origin;  // empty without the section
    bool is_demo = false;
    std::int64_t tickets_a_day = 0;  // of one person
};

// The next number of a sequence, from 1 on. Concurrent transactions wait for this one.
std::int64_t next_number(Database& db, std::string_view sequence);

// A path or query parameter that is a number, or `fallback` if it is absent. Throws 400
// `query_invalid`.
std::int64_t number_parameter(const Call& call, std::string_view name, std::int64_t fallback = 0);
// One of the words, or the first if it is absent. Throws 400 `query_invalid`.
std::string word_parameter(
    const Call& call, std::string_view name, const std::vector<std::string>& words
);

// {data, next}, where `next` is the column `id` of the last row if more follow. REQUIRES: the
// query's limit was office_page_rows + 1.
Json page_of(std::vector<Row> rows, const std::function<Json(const Row&)>& to_json);
// A column that may be NULL.
Json integer_or_null(const Row& row, std::string_view column);

}  // namespace tanji::gateway
