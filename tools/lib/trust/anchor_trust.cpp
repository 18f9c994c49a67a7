#include "tools/lib/trust/anchor_trust.h"

#include "api/client/outside.h"
#include "ledger/anchor/evm_key.h"
#include "tools/lib/base/edited_files.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <filesystem>
#include <optional>
#include <span>
#include <sstream>

#include <toml++/toml.h>

namespace tanji::tools {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t trust_bytes_max = 1024UZ * 1024;
constexpr std::int64_t require_max = 100;
constexpr std::int64_t integer_max = std::numeric_limits<std::int64_t>::max();

// Reads the tables of the file. The first error is thrown as a Failure.
class TrustReader {
public:
    explicit TrustReader(fs::path file) : file_(std::move(file)) {}

    AnchorTrust read(const toml::table& table) const {
        AnchorTrust trust{.file = file_.string()};
        check_keys(
            table, "the file", std::array{"require", "timestamp", "witness", "chain", "seal"}
        );
        trust.require = static_cast<std::size_t>(integer(table, "require", 0, require_max));
        for (const toml::table* each : tables(table, "timestamp")) {
            trust.timestamp_roots += timestamp_roots(*each);
        }
        for (const toml::table* each : tables(table, "witness")) {
            trust.witnesses.push_back(witness(*each));
            if (const std::string url = url_of(*each); !url.empty()) {
                trust.queried_witnesses.push_back({.key = trust.witnesses.back(), .url = url});
            }
        }
        for (const toml::table* each : tables(table, "chain")) {
            trust.chains.push_back(chain(*each));
        }
        for (const toml::table* each : tables(table, "seal")) {
            trust.seal_signers.push_back(seal_signer(*each));
        }
        return trust;
    }

private:
    template <typename... Args>
    [[noreturn]] void throw_error(
        const toml::node& at, fmt::format_string<Args...> message, Args&&... args
    ) const {
        fail(
            "{}, line {}: {}",
            file_.string(),
            at.source().begin.line,
            fmt::format(message, std::forward<Args>(args)...)
        );
    }

    void check_keys(
        const toml::table& table, std::string_view where, std::span<const char* const> known
    ) const {
        for (const auto& [key, value] : table) {
            if (std::ranges::find(known, key.str()) == known.end()) {
                throw_error(value, "{} has no key {}", where, key.str());
            }
        }
    }

    std::vector<const toml::table*> tables(const toml::table& table, std::string_view name) const {
        std::vector<const toml::table*> found;
        const toml::node* node = table.get(name);
        const toml::array* list = node != nullptr ? node->as_array() : nullptr;
        if (node != nullptr && list == nullptr) {
            throw_error(*node, "{} is not a list of tables: write [[{}]]", name, name);
        }
        for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
            found.push_back(list->get(i)->as_table());
            if (found.back() == nullptr) {
                throw_error(*node, "{} is not a list of tables: write [[{}]]", name, name);
            }
        }
        return found;
    }

    // Empty if the key is missing.
    std::string text(const toml::table& table, std::string_view name) const {
        const toml::node* node = table.get(name);
        const auto found = node != nullptr ? node->value_exact<std::string>() : std::nullopt;
        if (node != nullptr && (!found || found->empty())) {
            throw_error(*node, "{} is not a text in quotes", name);
        }
        return found.value_or("");
    }
    std::string required_text(const toml::table& table, std::string_view name) const {
        if (table.get(name) == nullptr) {
            throw_error(table, "{} is missing", name);
        }
        return text(table, name);
    }
    std::int64_t integer(
        const toml::table& table, std::string_view name, std::int64_t min, std::int64_t max
    ) const {
        const toml::node* node = table.get(name);
        const auto found = node != nullptr ? node->value_exact<std::int64_t>() : std::nullopt;
        if (node != nullptr && (!found || *found < min || *found > max)) {
            throw_error(*node, "{} is not a whole number from {} to {}", name, min, max);
        }
        return found.value_or(min);
    }

    std::string url_of(const toml::table& table) const {
        std::string url = text(table, "url");
        if (!url.empty() && !api::is_outside_url(url)) {
            throw_error(*table.get("url"), "url must be an http or https URL");
        }
        return url;
    }

    // The content of the file that a key names.
    std::string file_of(const toml::table& table, std::string_view name) const {
        const std::string path = text(table, name);
        if (path.empty()) {
            return {};
        }
        auto bytes = try_read_file(file_.parent_path() / path, trust_bytes_max);
        if (!bytes) {
            throw_error(*table.get(name), "{}: {}", name, bytes.error().message);
        }
        return decode_lines(*bytes);
    }

    std::string timestamp_roots(const toml::table& table) const {
        check_keys(table, "[[timestamp]]", std::array{"ca_file"});
        static_cast<void>(required_text(table, "ca_file"));
        const std::string roots = file_of(table, "ca_file");
        if (!roots.contains("-----BEGIN CERTIFICATE-----")) {
            throw_error(table, "ca_file has no certificate in PEM form");
        }
        return roots + "\n";
    }

    ledger::NoteKey witness(const toml::table& table) const {
        check_keys(table, "[[witness]]", std::array{"vkey", "url"});
        auto key = ledger::parse_vkey(required_text(table, "vkey"));
        if (!key || key->type != ledger::NoteKeyType::cosign) {
            throw_error(
                table,
                "vkey is not the key of a witness{}",
                key ? ", but the log key of " + key->name : ": " + key.error().detail
            );
        }
        return std::move(*key);
    }

    SealSigner seal_signer(const toml::table& table) const {
        check_keys(table, "[[seal]]", std::array{"name", "key_file", "url", "required"});
        SealSigner signer{required_text(table, "name"), file_of(table, "key_file"), url_of(table)};
        if (!is_slug(signer.name)) {
            throw_error(table, "name is not 2 to 32 of a-z, 0-9 and -, with a letter first");
        }
        if (!is_sm2_key(signer.pem)) {
            throw_error(table, "key_file must name one SM2 public key in PEM form");
        }
        if (table.contains("required") && !table["required"].is_boolean()) {
            throw_error(table, "required is neither true nor false");
        }
        signer.is_required = table["required"].value_or(false);
        return signer;
    }

    TrustedChain chain(const toml::table& table) const {
        check_keys(
            table, "[[chain]]", std::array{"id", "contract", "url", "headers", "final_blocks"}
        );
        if (table.get("id") == nullptr) {
            throw_error(table, "id is missing");
        }
        TrustedChain found;
        found.id = static_cast<std::uint64_t>(integer(table, "id", 1, integer_max));
        found.contract = required_text(table, "contract");
        std::ranges::transform(found.contract, found.contract.begin(), [](char c) {
            return c >= 'A' && c <= 'F' ? static_cast<char>(c - 'A' + 'a') : c;
        });
        if (!ledger::parse_chain_address(found.contract)) {
            throw_error(table, "contract is not an address: 0x and 40 hexadecimal digits");
        }
        found.url = url_of(table);
        found.final_blocks =
            static_cast<std::uint64_t>(integer(table, "final_blocks", 0, integer_max));
        found.headers = headers(table);
        return found;
    }

    // A file with one block a line: `NUMBER 0xHASH`. Empty lines and those that begin with # are
    // ignored.
    std::map<std::uint64_t, Hash> headers(const toml::table& table) const {
        std::map<std::uint64_t, Hash> blocks;
        std::istringstream lines(file_of(table, "headers"));
        std::string line;
        for (std::size_t n = 1; std::getline(lines, line); ++n) {
            if (line.empty() || line.starts_with('#')) {
                continue;
            }
            std::uint64_t number = 0;
            const char* const end = line.data() + line.size();
            const auto [rest, error] = std::from_chars(line.data(), end, number);
            const std::string_view hash(rest, end);
            const auto read =
                hash.starts_with(" 0x") ? Hash::from_hex(hash.substr(3)) : std::nullopt;
            if (error != std::errc() || !read) {
                throw_error(
                    *table.get("headers"),
                    "line {} of the file headers is not a block: NUMBER 0xHASH",
                    n
                );
            }
            blocks.emplace(number, *read);
        }
        return blocks;
    }

    fs::path file_;
};

}  // namespace

AnchorTrust find_anchor_trust(const std::string& file) {
    const fs::path path = file.empty() ? config_folder() / "anchors.toml" : fs::path(file);
    std::error_code unreadable;
    if (file.empty() && !fs::exists(path, unreadable)) {
        return AnchorTrust{};
    }
    const std::string text = read_text_file(path, trust_bytes_max);
    try {
        return TrustReader(path).read(toml::parse(text));
    } catch (const toml::parse_error& error) {
        const auto [line, column] = error.source().begin;
        const Message what = tr("{}, line {}: {}", path.string(), line, error.description());
        fail(Cause::usage, with_cause(what, find_mistyped(text, line, column)));
    } catch (const Failure& error) {
        fail(error.cause, with_cause(error.translatable(), find_invisible(text)), error.code);
    }
}

}  // namespace tanji::tools
