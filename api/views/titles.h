// Looks up the current Chinese and English display names of methodologies, members and offers. A
// Titles object parses each methodology only once, so one reply should use one object.

#pragma once

#include "ledger/base/json.h"
#include "ledger/view.h"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

class Titles {
public:
    explicit Titles(const ledger::View& view) : view_(view) {}

    struct Method {
        std::string zh;
        std::string en;
        int utc_offset_minutes = 0;
        // The values of the key `reason`, which grants have, and its position among the keys.
        std::vector<std::string> reasons;
        std::size_t reason_key = 0;
    };
    const Method& methodology(const std::string& ref);

    // Each writes a field with {"zh","en"}, or null if the object does not exist any more.
    void write_methodology(JsonWriter& out, std::string_view name, const std::string& ref);
    void write_member(JsonWriter& out, std::string_view name, std::string_view member) const;
    void write_offer(JsonWriter& out, std::string_view name, std::string_view offer) const;

private:
    const ledger::View& view_;
    std::map<std::string, Method, std::less<>> methods_;
};

}  // namespace tanji::api
