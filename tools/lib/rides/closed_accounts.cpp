#include "tools/lib/rides/closed_accounts.h"

#include "ledger/base/crypto.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <fstream>

#include <fmt/ranges.h>

namespace tanji::tools {
namespace {

// The records by account, changed so that only a closed account makes one ineligible.
std::vector<ImportedRecord> probe_records(std::vector<ImportedRecord> records) {
    std::erase_if(records, [](const ImportedRecord& each) { return !each.required; });
    std::ranges::sort(records, {}, [](const ImportedRecord& each) { return each.record.account; });
    for (ImportedRecord& each : records) {
        // A conflict would hide the closed account. A replacement has none, and needs its tag.
        if (!each.corrects) {
            each.record.tag.bytes.front() ^= 0xFFU;
        }
    }
    return records;
}

}  // namespace

bool may_have_closed_accounts(Remote& remote) {
    constexpr int max_pages = 10;
    std::string after;
    for (int i = 0; i < max_pages; ++i) {
        const auto page = remote.try_json("/v1/events?types=account.close&limit=1" + after);
        if (!page || !list_of(*page, "events").empty() || flag_of(*page, "caught_up")) {
            return page ? !list_of(*page, "events").empty()
                        : page.error().cause != Cause::not_found;
        }
        after = "&after=" + query_value(text_of(*page, "next"));
    }
    return true;
}

ClosedAccounts::ClosedAccounts(const LedgerInfo& facts)
    : file_(state_folder() / "closed" / facts.ledger.hex()) {
    std::ifstream lines(file_);
    for (std::string line; std::getline(lines, line);) {
        digests_.insert(line);
    }
}

bool ClosedAccounts::has(const UserId& account) const {
    return !digests_.empty() && digests_.contains(sha256(account.view()).hex());
}

// Halves the suspects and asks without one half. The rest may then be too few people for a batch,
// but never for lack of a closed account.
bool ClosedAccounts::search(std::vector<ImportedRecord> records, const CountIneligible& count) {
    std::erase_if(records, [&](const ImportedRecord& each) { return has(each.record.account); });
    records = probe_records(std::move(records));
    const auto count_without = [&](std::size_t begin, std::size_t end) {
        std::vector<ImportedRecord> rest = records;
        rest.erase(
            rest.begin() + static_cast<std::ptrdiff_t>(begin),
            rest.begin() + static_cast<std::ptrdiff_t>(end)
        );
        return rest.empty() ? std::optional<std::uint64_t>(0) : count(rest);
    };
    const std::optional<std::uint64_t> all = count_without(0, 0);
    if (all.value_or(0) == 0) {
        return all.has_value();
    }
    for (std::vector<std::pair<std::size_t, std::size_t>> open{{0, records.size()}};
         !open.empty();) {
        const auto [begin, end] = open.back();
        open.pop_back();
        const std::optional<std::uint64_t> rest = count_without(begin, end);
        if (rest && *rest + (end - begin) == *all) {
            for (std::size_t i = begin; i < end; ++i) {
                digests_.insert(sha256(records[i].record.account.view()).hex());
            }
        } else if (rest != all && end - begin > 1) {
            open.emplace_back(begin, (begin + end) / 2);
            open.emplace_back((begin + end) / 2, end);
        }
    }
    if (!file_.empty()) {
        save_file(file_, fmt::format("{}\n", fmt::join(digests_, "\n")), true);
    }
    return true;
}

}  // namespace tanji::tools
