#pragma once

#include <string>
#include <string_view>
#include <vector>

// Small methodologies for testing the rules, and the factor set that they share.
namespace tanji::ledger::test {

struct TestMethod {
    std::string_view word;  // the name in scenarios
    std::string_view slug;
    std::string_view scheme;
    std::string_view kind;  // kind of event or interval
    bool interval = false;
    int tolerance_s = 0;
    int settle_days = 0;
    std::string_view unit;
    std::string_view factor;  // micrograms per unit
    bool net = false;         // if true, the two inputs are baseline and actual use
    std::string_view require = "null";
    std::string_view caps = "[]";
};

const std::vector<TestMethod>& test_methods();
const TestMethod* find_test_method(std::string_view word_or_slug);

struct Variant {
    int version = 1;
    std::string status = "verified";
    bool wrong_vector = false;
    std::string factor_mode;  // to ask for a factor that is not in the set
    std::string valid_to;     // date
    int report_within_days = 31;
    int attest_within_days = 60;
};

std::string methodology_text(const TestMethod& method, const Variant& variant = {});
// `version` and `note` change the document's digest and nothing else.
std::string factors_text(int version = 1, std::string_view status = "verified");

}  // namespace tanji::ledger::test
