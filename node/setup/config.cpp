#include "node/setup/config.h"

#include "api/client/outside.h"
#include "node/base/file.h"
#include "node/characters/characters.h"
#include "node/retired/retired_keys.h"
#include "node/setup/config_keys.h"
#include "node/setup/setup.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <toml++/toml.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr std::size_t config_bytes_max = 1 << 20;

// Sets one value. Returns what is wrong with it, or an empty text.
struct Assign {
    Config& config;
    const toml::node& node;

    std::string operator()(const IntegerKey& key) const {
        const auto value = node.is_integer() ? node.value<std::int64_t>() : std::nullopt;
        if (!value) {
            return fmt::format("must be a whole number, {} to {}", key.min, key.max);
        }
        if (*value < key.min || *value > key.max) {
            return fmt::format("must be {} to {}, not {}", key.min, key.max, *value);
        }
        key.at(config) = *value;
        return {};
    }

    std::string operator()(const BooleanKey& key) const {
        if (!node.is_boolean()) {
            return "must be true or false";
        }
        key.at(config) = node.value<bool>().value_or(false);
        return {};
    }

    std::string operator()(const TextKey& key) const {
        const auto value = text_of(node);
        if (!value || !key.form.fits(*value)) {
            return must_be(key.form, value);
        }
        key.at(config) = *value;
        return {};
    }

    std::string operator()(const EnumKey& key) const {
        const auto value = text_of(node);
        if (!value || std::ranges::find(key.words, *value) == key.words.end()) {
            return fmt::format("must be one of {}", fmt::join(key.words, ", "));
        }
        key.at(config) = *value;
        return {};
    }

    std::string operator()(const TextListKey& key) const {
        std::vector<std::string> texts;
        const toml::array* list = node.as_array();
        for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
            const auto value = text_of(*list->get(i));
            if (!value || !key.form.fits(*value)) {
                return fmt::format("element {} {}", i + 1, must_be(key.form, value));
            }
            texts.push_back(*value);
        }
        if (list == nullptr) {
            return fmt::format("must be a list of texts, each {}", key.form.wanted);
        }
        key.at(config) = std::move(texts);
        return {};
    }

    std::string operator()(const RateKey& key) const {
        const toml::array* list = node.as_array();
        const bool pair = list != nullptr && list->size() == 2 && list->get(0)->is_integer() &&
                          list->get(1)->is_integer();
        const std::int64_t burst = pair ? list->get(0)->value_or(std::int64_t{-1}) : -1;
        const std::int64_t refill = pair ? list->get(1)->value_or(std::int64_t{-1}) : -1;
        constexpr std::int64_t max = 1'000'000;
        const bool off = burst == 0 && refill == 0;
        const bool on = burst > 0 && burst <= max && refill > 0 && refill <= max;
        if (!off && !on) {
            return fmt::format("must be [burst, per second], each 1 to {}, or [0, 0]", max);
        }
        key.at(config) = {
            .burst = static_cast<std::uint32_t>(burst),
            .per_second = static_cast<std::uint32_t>(refill),
        };
        return {};
    }

    std::string operator()(const LinksKey& key) const {
        const toml::array* list = node.as_array();
        if (list == nullptr || list->size() > key.count_max) {
            return fmt::format("must be a list of up to {} tables {{text, url}}", key.count_max);
        }
        std::vector<std::pair<std::string, std::string>> links;
        for (const toml::node& element : *list) {
            const std::size_t number = links.size() + 1;
            const toml::table* table = element.as_table();
            const bool has_url = table != nullptr && table->contains("url");
            if (table == nullptr || !table->contains("text") ||
                table->size() > (has_url ? 2U : 1U)) {
                return fmt::format("element {} must have `text`, and at most `url` too", number);
            }
            const auto text = text_of(*table->get("text"));
            if (!text || !key.text.fits(*text)) {
                return fmt::format("element {}: `text` must be {}", number, key.text.wanted);
            }
            const auto url = has_url ? text_of(*table->get("url")) : std::optional(std::string());
            if (!url || !key.url.fits(*url)) {
                return fmt::format("element {}: `url` must be {}", number, key.url.wanted);
            }
            links.emplace_back(*text, *url);
        }
        key.at(config) = std::move(links);
        return {};
    }

    static std::string must_be(const TextForm& form, const std::optional<std::string>& value) {
        const std::string why = value && form.why != nullptr ? form.why(*value) : "";
        return fmt::format("must be {}{}", form.wanted, why);
    }

    static std::optional<std::string> text_of(const toml::node& node) {
        return node.is_string() ? node.value<std::string>() : std::nullopt;
    }
};

std::string location_of(const std::string& source, const toml::source_region& region) {
    return fmt::format("{}:{}:{}", source, region.begin.line, region.begin.column);
}

std::string environment_name(std::string_view key) {
    std::string name = "TANJI_";
    for (const char letter : key) {
        name += letter == '.' ? '_'
                              : static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
    }
    return name;
}

// `section.key` for a variable TANJI_<SECTION>_<KEY>. Nothing if there is no such section.
std::optional<std::string> key_in_section(std::string_view variable) {
    for (const ConfigKey& key : config_keys()) {
        const std::string prefix = environment_name(section_of(key.name)) + "_";
        if (variable.starts_with(prefix)) {
            std::string rest(variable.substr(prefix.size()));
            std::ranges::transform(rest, rest.begin(), [](unsigned char letter) {
                return static_cast<char>(std::tolower(letter));
            });
            return fmt::format("{}.{}", section_of(key.name), rest);
        }
    }
    return std::nullopt;
}

// Kubernetes sets such variables in every container for a service called `tanji-api` or
// `tanji-log`: TANJI_API_SERVICE_HOST, TANJI_API_SERVICE_PORT_HTTP,
// TANJI_API_PORT=tcp://10.0.0.1:8460, TANJI_API_PORT_8460_TCP_ADDR. No setting has such a name, so
// they are ignored.
bool is_service_variable(std::string_view name, std::string_view value) {
    const auto port = name.find("_PORT_");
    const bool numbered = port != std::string_view::npos && port + 6 < name.size() &&
                          name[port + 6] >= '0' && name[port + 6] <= '9';
    return numbered || name.ends_with("_SERVICE_HOST") || name.contains("_SERVICE_PORT") ||
           (name.ends_with("_PORT") && value.contains("://"));
}

std::string character_fault(const characters::Character& found) {
    return fmt::format(
        "line {}, column {} has {} (U+{:04X})", found.line, found.column, kind_of(found), found.code
    );
}

class ConfigReader {
public:
    void read_file_text(const std::string& bytes, const std::string& source) {
        const auto text = characters::decode(bytes);
        if (!text) {
            return fault(
                source,
                fmt::format(
                    "the encoding is unclear at line {}, column {}: save the file as UTF-8",
                    text.error().line,
                    text.error().column
                )
            );
        }
        try {
            toml::table file = toml::parse(*text, source);
            drop_retired(file);
            walk(file, "", source);
            const auto invisible = characters::first_invisible_outside_comments(*text);
            if (!errors_.empty() && invisible) {
                fault(source, character_fault(*invisible));
            }
        } catch (const toml::parse_error& error) {
            const auto [line, column] = error.source().begin;
            const auto mistyped = characters::mistyped_at(*text, {line, column});
            const std::string cause = mistyped ? "; " + character_fault(*mistyped) : "";
            fault(location_of(source, error.source()), std::string(error.description()) + cause);
        }
    }

    // Reads a single value. It is TOML, but a text may be given without quotes.
    void read_single(const ConfigKey& key, const std::string& value, const std::string& from) {
        const bool text =
            std::holds_alternative<TextKey>(key.kind) || std::holds_alternative<EnumKey>(key.kind);
        const bool bare = text && !value.starts_with('"') && !value.starts_with('\'');
        try {
            const toml::table parsed =
                toml::parse("value = " + (bare ? toml_string(value) : value));
            if (parsed.size() != 1) {
                return fault(from, fmt::format("`{}` is more than one TOML value", value));
            }
            assign(key, *parsed.get("value"), from);
        } catch (const toml::parse_error& error) {
            fault(from, fmt::format("`{}` is not a TOML value: {}", value, error.description()));
        }
    }

    void read_environment(const std::vector<std::string>& environment) {
        for (const std::string& entry : environment) {
            const auto equals = entry.find('=');
            const std::string name = entry.substr(0, equals);
            const std::string value = equals == std::string::npos ? "" : entry.substr(equals + 1);
            const auto key = std::ranges::find_if(config_keys(), [&](const ConfigKey& candidate) {
                return environment_name(candidate.name) == name;
            });
            const auto other_key = key_in_section(name);
            if (key != config_keys().end()) {
                read_single(*key, value, name);
            } else if (other_key && !is_service_variable(name, value)) {
                read_unknown(*other_key, value, name);
            }
        }
    }

    void read_sets(const std::vector<std::string>& sets) {
        for (const std::string& entry : sets) {
            const auto equals = entry.find('=');
            const std::string name = entry.substr(0, equals);
            const ConfigKey* key = find(name);
            if (equals == std::string::npos) {
                fault("--set " + entry, "must be section.key=value");
            } else if (key == nullptr) {
                read_unknown(name, entry.substr(equals + 1), "--set " + name);
            } else {
                read_single(*key, entry.substr(equals + 1), "--set " + name);
            }
        }
    }

    // Checks that involve several keys.
    void check_together(const std::string& source) {
        if (config_.node.member.empty() && !from_.contains("node.member")) {
            fault(source, "`node.member` is required");
        }
        const Config::Api::Tls& tls = config_.api.tls;
        if (tls.certificate.empty() != tls.key.empty()) {
            const char* given = tls.key.empty() ? "api.tls.certificate" : "api.tls.key";
            fault(where(given), "`api.tls.certificate` and `api.tls.key` are given together");
        }
        if (tls.mode == "auto" && tls.certificate.empty() && !is_loopback(config_.api.listen)) {
            fault(
                where("api.listen"),
                "without a certificate the API listens on a loopback address only, unless "
                "`api.tls.mode` is \"proxy\""
            );
        }
        if (!config_.timestamps.urls.empty() && config_.timestamps.ca_file.empty()) {
            fault(where("timestamps.urls"), "`timestamps.ca_file` is required with it");
        }
        if (!config_.storage.archive.empty() && config_.storage.archive_url.empty()) {
            fault(where("storage.archive"), "`storage.archive_url` is required with it");
        }
        // Anyone who reaches this address can drain the node.
        if (!is_loopback(config_.admin.listen)) {
            fault(where("admin.listen"), "`admin.listen` must be a loopback address");
        }
        if (config_.consensus.election_ticks < 5 * config_.consensus.heartbeat_ticks) {
            fault(
                where("consensus.election_ticks"),
                "`consensus.election_ticks` must be at least five times `consensus.heartbeat_ticks`"
            );
        }
        if (config_.admin.listen == config_.api.listen &&
            listen_address(config_.api.listen).port != 0) {
            fault(where("admin.listen"), "`admin.listen` and `api.listen` must differ");
        }
        if (config_.limits.connections_per_address > config_.limits.connections) {
            fault(
                where("limits.connections_per_address"),
                "`limits.connections_per_address` exceeds `limits.connections`"
            );
        }
    }

    std::expected<LoadedConfig, std::vector<ConfigError>> finish(const std::string& credentials) {
        if (!errors_.empty()) {
            return std::unexpected(std::move(errors_));
        }
        derive(credentials);
        LoadedConfig loaded;
        for (const ConfigKey& key : config_keys()) {
            const auto from = from_.find(key.name);
            loaded.settings.push_back(
                {std::string(key.name),
                 api::without_logins(value_text(key, config_)),
                 from == from_.end() ? "default" : from->second}
            );
        }
        loaded.config = std::move(config_);
        loaded.overruled = std::move(overruled_);
        return loaded;
    }

private:
    static const ConfigKey* find(std::string_view name) {
        const auto found = std::ranges::find(config_keys(), name, &ConfigKey::name);
        return found == config_keys().end() ? nullptr : &*found;
    }

    static bool is_branch(const std::string& name) {
        return std::ranges::any_of(config_keys(), [&](const ConfigKey& key) {
            return key.name.starts_with(name + ".");
        });
    }

    static bool is_loopback(const std::string& listen) {
        const std::string host = listen_address(listen).host;
        const bool is_numeric = host.find_first_not_of("0123456789.") == std::string::npos;
        return host == "localhost" || host == "::1" || (is_numeric && host.starts_with("127."));
    }

    void drop_retired(toml::table& settings) {
        for (std::string& key : drop_retired_keys(SettingsKind::node, settings)) {
            overruled_.insert(std::move(key));
        }
    }

    // An environment file and a unit's command line are stored settings too.
    void read_unknown(const std::string& name, std::string value, const std::string& from) {
        if (!is_retired_key(SettingsKind::node, name)) {
            return fault(from, "no such key");
        }
        std::erase_if(value, [](char letter) { return letter == '"' || letter == '\''; });
        toml::table setting = toml::parse(fmt::format("{} = ''", name));
        *setting.at_path(name).as_string() = std::move(value);
        drop_retired(setting);
    }

    void walk(const toml::table& table, const std::string& prefix, const std::string& source) {
        for (const auto& [key, node] : table) {
            const std::string name = prefix + std::string(key.str());
            if (const ConfigKey* known = find(name)) {
                assign(*known, node, location_of(source, node.source()));
            } else if (is_branch(name) && node.is_table()) {
                walk(*node.as_table(), name + ".", source);
            } else if (is_branch(name)) {
                fault(location_of(source, node.source()), fmt::format("`{}` is a section", name));
            } else {
                fault(location_of(source, key.source()), fmt::format("no such key: `{}`", name));
            }
        }
    }

    void assign(const ConfigKey& key, const toml::node& node, const std::string& from) {
        const std::string message = std::visit(Assign{config_, node}, key.kind);
        if (!message.empty()) {
            fault(from, fmt::format("`{}` {}", key.name, message));
        }
        from_[std::string(key.name)] = from;
    }

    std::string where(const std::string& key) const {
        const auto from = from_.find(key);
        return from == from_.end() ? key : from->second;
    }

    void fault(std::string where, std::string message) {
        errors_.push_back(
            {api::without_logins(std::move(where)), api::without_logins(std::move(message))}
        );
    }

    // Sets defaults that depend on other keys.
    void derive(const std::string& credentials) {
        config_.drain.is_delay_set = from_.contains("drain.delay_s");
        const auto fill = [](std::string& value, const std::string& otherwise) {
            value = value.empty() ? otherwise : value;
        };
        const auto key = [&](const char* name) {
            return default_key_file(credentials, config_.node.data_dir, name);
        };
        fill(config_.node.name, config_.node.member);
        fill(config_.keys.log, key("log.key"));
        fill(config_.keys.cosign, key("cosign.key"));
        fill(config_.keys.peer, key("peer.key"));
        fill(config_.witnesses.key, key("witness.key"));
        fill(config_.chain.key, key("chain.key"));
        fill(config_.access_log.file, config_.node.data_dir + "/access.log");
    }

    Config config_;
    std::map<std::string, std::string, std::less<>> from_;  // key → where its value came from
    std::set<std::string> overruled_;
    std::vector<ConfigError> errors_;
};

}  // namespace

std::expected<LoadedConfig, std::vector<ConfigError>> read_config(const ConfigInput& input) {
    ConfigReader reader;
    reader.read_file_text(input.text, input.source);
    reader.read_environment(input.environment);
    reader.read_sets(input.sets);
    reader.check_together(input.source);
    return reader.finish(input.credentials);
}

std::expected<LoadedConfig, std::vector<ConfigError>> load_config(
    const std::string& path, const std::vector<std::string>& sets
) {
    const auto text = read_file(path, config_bytes_max);
    if (!text || !*text) {
        const std::string why = text ? "there is no such file" : text.error().detail;
        return std::unexpected(std::vector<ConfigError>{{path, why}});
    }
    if (const auto proxy = api::anchor_proxy(); !proxy) {
        return std::unexpected(std::vector<ConfigError>{{"environment", proxy.error().detail}});
    }
    ConfigInput input{.text = **text, .source = path, .sets = sets};
    for (char** entry = environ; entry != nullptr && *entry != nullptr; ++entry) {
        input.environment.emplace_back(*entry);
    }
    if (const char* folder = std::getenv("CREDENTIALS_DIRECTORY")) {
        input.credentials = folder;
    }
    return read_config(input);
}

std::string to_text(const std::vector<ConfigError>& errors) {
    std::string text;
    for (const ConfigError& fault : errors) {
        text += fmt::format("{}: {}\n", fault.where, fault.message);
    }
    return text;
}

std::string overruled_warning(const std::set<std::string>& keys) {
    return fmt::format(
        "these settings are retired and ignored, because their protection is always on: {}",
        fmt::join(keys, ", ")
    );
}

std::string commented_node_toml(const Config& config) {
    std::string text =
        "# The settings of a node. `tanjid config check -c FILE` checks them without starting it.\n"
        "# The environment (TANJI_<SECTION>_<KEY>) and --set section.key=value override this "
        "file.\n"
        "# This file holds no secrets.\n";
    const Config defaults;
    std::string_view section;
    for (const ConfigKey& key : config_keys()) {
        if (section_of(key.name) != section) {
            section = section_of(key.name);
            text += fmt::format("\n[{}]\n", section);
        }
        const std::string value = value_text(key, config);
        const char* comment_prefix = value == value_text(key, defaults) ? "# " : "";
        if (!key.meaning.empty()) {
            text += fmt::format("# {}\n", key.meaning);
        }
        text += fmt::format("{}{} = {}\n", comment_prefix, rest_of(key.name), value);
    }
    return text;
}

}  // namespace tanji::node
