#include "ledger/log/policy.h"

#include "ledger/base/json.h"
#include "ledger/base/text.h"

#include <algorithm>
#include <cassert>
#include <charconv>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::ledger {
namespace {

constexpr std::size_t policy_bytes_max = 65'536;

// The type and public key in a vkey of an unknown type. Its signatures cannot be verified here, but
// the rest of the policy can be used.
std::optional<Bytes> foreign_key(std::string_view vkey) {
    const std::size_t first = vkey.find('+');
    const bool has_form = first != std::string_view::npos && vkey.size() > first + 10 &&
                          vkey[first + 9] == '+' && is_note_name(vkey.substr(0, first)) &&
                          from_hex(vkey.substr(first + 1, 8));
    auto typed = has_form ? from_base64(vkey.substr(first + 10)) : std::nullopt;
    if (!typed || typed->size() < 2) {
        return std::nullopt;
    }
    const auto type = static_cast<NoteKeyType>(typed->front());
    return type == NoteKeyType::log || type == NoteKeyType::cosign ? std::nullopt : typed;
}

std::vector<std::string_view> words_of(std::string_view line) {
    std::vector<std::string_view> words;
    while (true) {
        const std::size_t begin = line.find_first_not_of(" \t");
        if (begin == std::string_view::npos) {
            return words;
        }
        line.remove_prefix(begin);
        const std::size_t end = std::min(line.find_first_of(" \t"), line.size());
        words.push_back(line.substr(0, end));
        line.remove_prefix(end);
    }
}

constexpr std::string_view section_words = "# tanji policy ";
constexpr std::string_view size_words = " from size ";
constexpr std::string_view ledger_words = "# ledger ";

// The tree size in the first line of a policy. Nothing for any other line.
std::optional<TreeSize> size_in(std::string_view line) {
    if (line.ends_with('\r')) {
        line.remove_suffix(1);
    }
    const std::size_t at = line.find(size_words);
    if (!line.starts_with(section_words) || at == std::string_view::npos ||
        !parse_int<std::uint64_t>(line.substr(section_words.size(), at - section_words.size()))) {
        return std::nullopt;
    }
    return parse_int<std::uint64_t>(line.substr(at + size_words.size()));
}

// Whether there is a line that is neither empty nor a comment.
bool has_content(std::string_view text) {
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        const std::size_t word = text.substr(0, end).find_first_not_of(" \t\r");
        if (word != std::string_view::npos && text[word] != '#') {
            return true;
        }
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return false;
}

std::optional<Hash> stated_ledger(std::string_view text) {
    for (std::size_t at = text.find(ledger_words); at != std::string_view::npos;
         at = text.find(ledger_words, at + 1)) {
        if (at == 0 || text[at - 1] == '\n') {
            return Hash::from_hex(text.substr(at + ledger_words.size(), 2 * Hash::length));
        }
    }
    return std::nullopt;
}

}  // namespace

// Reads a policy line by line and stops at the first error.
class PolicyReader {
public:
    Result<Policy> read(std::string_view text) {
        while (!text.empty()) {
            const std::size_t end = std::min(text.find('\n'), text.size());
            ++line_number_;
            if (!read_line(text.substr(0, end))) {
                return refuse(ErrorCode::bad_request, "policy, line {}: {}", line_number_, why_);
            }
            text.remove_prefix(std::min(end + 1, text.size()));
        }
        if (!has_quorum_) {
            return refuse(ErrorCode::bad_request, "the policy has no quorum line");
        }
        return std::move(policy_);
    }

private:
    bool fail(std::string_view why) {
        why_ = why;
        return false;
    }

    bool read_line(std::string_view line) {
        if (!is_plain_text(line) && !line.contains('\t')) {
            return fail("not plain text");
        }
        const auto words = words_of(line);
        if (words.empty() || words.front().starts_with('#')) {
            return true;
        }
        if (words.front() == "log") {
            return read_log(words);
        }
        if (words.front() == "witness") {
            return read_witness(words);
        }
        if (words.front() == "group") {
            return read_group(words);
        }
        if (words.front() == "quorum") {
            return read_quorum(words);
        }
        return fail("unknown word");
    }

    bool read_log(const std::vector<std::string_view>& words) {
        if (words.size() < 2 || words.size() > 3) {
            return fail("log VKEY [URL] is expected");
        }
        if (const auto foreign = foreign_key(words[1])) {
            return log_keys_.insert(*foreign).second || fail("duplicate log key");
        }
        auto key = parse_vkey(words[1]);
        if (!key || key->type != NoteKeyType::log) {
            return fail("not a log key");
        }
        if (!log_keys_.emplace(key->key.view()).second) {
            return fail("duplicate log key");
        }
        policy_.logs_.push_back(std::move(*key));
        return true;
    }

    bool read_witness(const std::vector<std::string_view>& words) {
        if (words.size() < 3 || words.size() > 4) {
            return fail("witness NAME VKEY [URL] is expected");
        }
        const auto foreign = foreign_key(words[2]);
        auto key = parse_vkey(words[2]);
        if (!foreign && (!key || key->type != NoteKeyType::cosign)) {
            return fail("not a cosign key");
        }
        // A cosignature does not contain the witness's name. With one key under two names, one
        // signature would count twice.
        if (!witness_keys_.emplace(foreign ? ByteView(*foreign) : key->key.view()).second) {
            return fail("duplicate cosign key");
        }
        if (!take_name(words[1])) {
            return false;
        }
        if (foreign) {
            policy_.unknown_witnesses_.emplace_back(words[1]);
            return true;
        }
        policy_.witnesses_.push_back({.name = std::string(words[1]), .key = std::move(*key)});
        return true;
    }

    bool read_group(const std::vector<std::string_view>& words) {
        if (words.size() < 4) {
            return fail("group NAME COUNT MEMBER… is expected");
        }
        Policy::Group group{.name = std::string(words[1]), .threshold = 0, .members = {}};
        for (const std::string_view member : std::span(words).subspan(3)) {
            const auto named = names_.find(member);
            if (named == names_.end()) {
                return fail("a group names something that is not defined above it");
            }
            if (named->second) {
                return fail("a name is in two groups");
            }
            named->second = true;
            group.members.emplace_back(member);
        }
        const auto threshold = read_threshold(words[2], group.members.size());
        if (!threshold) {
            return fail("the count of a group is `any`, `all` or 1 up to its size");
        }
        group.threshold = *threshold;
        if (!take_name(words[1])) {
            return false;
        }
        policy_.groups_.push_back(std::move(group));
        return true;
    }

    bool read_quorum(const std::vector<std::string_view>& words) {
        if (words.size() != 2 || has_quorum_) {
            return fail("exactly one line `quorum NAME` is expected");
        }
        if (words[1] != "none" && !names_.contains(words[1])) {
            return fail("the quorum names something that is not defined above it");
        }
        has_quorum_ = true;
        policy_.quorum_ = words[1] == "none" ? "" : std::string(words[1]);
        return true;
    }

    static std::optional<std::size_t> read_threshold(std::string_view text, std::size_t members) {
        if (text == "any") {
            return 1;
        }
        if (text == "all") {
            return members;
        }
        std::size_t count = 0;
        const auto read = std::from_chars(text.data(), text.data() + text.size(), count);
        const bool whole = read.ec == std::errc{} && fmt::to_string(count) == text;
        return whole && count >= 1 && count <= members ? std::optional(count) : std::nullopt;
    }

    bool take_name(std::string_view name) {
        if (name == "none" || !names_.emplace(name, false).second) {
            return fail("duplicate name");
        }
        return true;
    }

    Policy policy_;
    std::map<std::string, bool, std::less<>> names_;  // whether each name is in a group
    std::set<Bytes> log_keys_;  // public keys; those of unknown types after their type
    std::set<Bytes> witness_keys_;
    std::size_t line_number_ = 0;
    bool has_quorum_ = false;
    std::string_view why_;
};

Result<Policy> Policy::parse(std::string_view text) {
    if (text.size() > policy_bytes_max) {
        return refuse(ErrorCode::bad_request, "the policy has more than 64 KiB");
    }
    return PolicyReader().read(text);
}

bool Policy::satisfied(const std::set<std::string, std::less<>>& good) const {
    if (quorum_.empty()) {
        return true;
    }
    std::set<std::string, std::less<>> met = good;
    for (const Group& group : groups_) {
        const auto count = std::ranges::count_if(group.members, [&](const std::string& member) {
            return met.contains(member);
        });
        if (static_cast<std::size_t>(count) >= group.threshold) {
            met.insert(group.name);
        }
    }
    return met.contains(quorum_);
}

std::vector<PolicySection> policy_sections(std::string_view text) {
    std::vector<PolicySection> sections;
    std::size_t begun = 0;
    TreeSize from = 0;
    bool is_headed = false;
    const auto close = [&](std::size_t end) {
        const std::string_view section = text.substr(begun, end - begun);
        if (is_headed || has_content(section)) {
            sections.push_back({.from = from, .text = section});
        }
    };
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = std::min(text.find('\n', at), text.size());
        if (const auto size = size_in(text.substr(at, end - at))) {
            close(at);
            begun = at;
            from = *size;
            is_headed = true;
        }
        at = end + 1;
    }
    close(text.size());
    return sections;
}

Result<PolicyFile> read_policy_file(std::string_view text) {
    PolicyFile file;
    file.ledger = stated_ledger(text);
    std::string origin;
    for (const PolicySection& section : policy_sections(text)) {
        auto policy = Policy::parse(section.text);
        if (!policy) {
            return refuse(
                ErrorCode::bad_request,
                "the policy from size {}: {}",
                section.from,
                policy.error().detail
            );
        }
        if (policy->logs().empty()) {
            return refuse(
                ErrorCode::bad_request, "the policy from size {} has no log line", section.from
            );
        }
        const std::string& named = policy->logs().front().name;
        if (!origin.empty() && named != origin) {
            return refuse(
                ErrorCode::bad_request,
                "the policies are for different logs, {} and {}",
                origin,
                named
            );
        }
        origin = named;
        file.policies.push_back({.from = section.from, .policy = std::move(*policy)});
    }
    if (file.policies.empty()) {
        return refuse(ErrorCode::bad_request, "the file contains no policy");
    }
    std::ranges::sort(file.policies, {}, &PinnedPolicy::from);
    const auto twice = std::ranges::adjacent_find(file.policies, {}, &PinnedPolicy::from);
    if (twice != file.policies.end()) {
        return refuse(ErrorCode::bad_request, "two policies start at size {}", twice->from);
    }
    return file;
}

}  // namespace tanji::ledger
