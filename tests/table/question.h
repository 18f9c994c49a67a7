#pragma once

#include "tools/lib/table/input.h"

#include <string>

namespace tanji::table {

// What is asked, or an empty text.
template <typename Ask>
std::string question(const Ask& ask) {
    try {
        ask();
        return "";
    } catch (const ReadError& read_error) {
        return read_error.what();
    }
}

}  // namespace tanji::table
