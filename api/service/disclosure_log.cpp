#include "api/service/disclosure_log.h"

#include "ledger/base/outcome.h"

#include <array>
#include <cassert>

namespace tanji::api {
namespace {

constexpr std::array<std::string_view, 6> task_names = {
    "custodian",
    "provider",
    "verifier",
    "registrar",
    "auditor",
    "merchant",
};
constexpr std::array<std::string_view, 6> data_names = {
    "account",
    "history",
    "records",
    "allocations",
    "purchase",
    "notices",
};

}  // namespace

std::string_view name_of(Task task) {
    return task_names.at(static_cast<std::size_t>(task));
}

std::string_view name_of(PersonalData what) {
    return data_names.at(static_cast<std::size_t>(what));
}

PersonalData data_of_scope(std::string_view scope) {
    const auto what = named<PersonalData>(data_names, scope);
    assert(what.has_value());
    return *what;
}

}  // namespace tanji::api
