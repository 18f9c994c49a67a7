#include "node/setup/config.h"

#include "tests/node/storage/temporary_directory.h"

#include <algorithm>
#include <fstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using testing::HasSubstr;

std::string errors_of(const ConfigInput& input) {
    const auto loaded = read_config(input);
    return loaded ? "" : to_text(loaded.error());
}

std::string errors_of(const std::string& text) {
    return errors_of(ConfigInput{.text = text, .source = "node.toml"});
}

Config config_of(const ConfigInput& input) {
    const auto loaded = read_config(input);
    EXPECT_TRUE(loaded) << to_text(loaded.error());
    return loaded ? loaded->config : Config{};
}

const Setting& setting_of(const LoadedConfig& loaded, std::string_view key) {
    const auto found = std::ranges::find(loaded.settings, key, &Setting::key);
    EXPECT_NE(found, loaded.settings.end()) << key;
    return *found;
}

TEST(Config, NeedsOnlyTheMember) {
    const Config config =
        config_of({.text = "[node]\nmember = \"metro\"\n", .source = "node.toml"});
    EXPECT_EQ(config.node.name, "metro");
    EXPECT_EQ(config.node.data_dir, "/var/lib/tanji");
    EXPECT_EQ(config.keys.log, "/var/lib/tanji/keys/log.key");
    EXPECT_EQ(config.api.listen, "127.0.0.1:8460");
    EXPECT_EQ(config.rate.member, (api::Rate{1200, 600}));
    EXPECT_EQ(config.storage.cache_mb, 512);
    EXPECT_EQ(config.access_log.file, "/var/lib/tanji/access.log");
    EXPECT_EQ(config.clock.confirm_after_days, 45);
}

TEST(Config, RetiredKeysOpenAndThoseThatAreOverruledAreNamed) {
    const auto loaded = read_config(
        {.text = "[node]\nmember = \"metro\"\nconfirm_signers = true\n"
                 "[api]\nwithhold = false\n[metrics]\n# enabled = true\n"
                 "[storage]\narchive_batches = true\n",
         .source = "node.toml",
         .environment =
             {"TANJI_ACCESS_LOG_COMPRESS=false",
              "TANJI_API_PUBLIC_TEXT=\"organisations\"",
              "TANJI_METRICS_ENABLED=false"},
         .sets = {"api.strict_text=false", "metrics.enabled=false", "api.public_text=organisations"}
        }
    );
    ASSERT_TRUE(loaded) << to_text(loaded.error());
    EXPECT_THAT(
        loaded->overruled,
        testing::ElementsAre("access_log.compress", "api.strict_text", "api.withhold")
    );
}

// A delay that was chosen holds always. The default holds only if a load balancer looks.
TEST(Config, KnowsWhetherTheDelayOfAStopWasChosen) {
    const std::string text = "[node]\nmember = \"metro\"\n";
    EXPECT_FALSE(config_of({.text = text, .source = "node.toml"}).drain.is_delay_set);
    const std::string chosen = text + "[drain]\ndelay_s = 5\n";
    EXPECT_TRUE(config_of({.text = chosen, .source = "node.toml"}).drain.is_delay_set);
}

TEST(Config, LeavesOutOnlyTypesOfCommandsThatExist) {
    const std::string text = "[node]\nmember = \"metro\"\n[consensus]\nleave_out = ";
    const Config config = config_of({.text = text + "[\"clearing.close\"]", .source = "node.toml"});
    EXPECT_EQ(config.consensus.leave_out, std::vector<std::string>{"clearing.close"});
    EXPECT_THAT(errors_of(text + "[\"clearing\"]"), HasSubstr("a type of command"));
}

// systemd hands three keys over. `tanjid witness key` made its key in the data directory.
TEST(Config, KeysAreCredentialsOfTheServiceOrInTheDataDirectory) {
    const test::TemporaryDirectory credentials;
    test::put_content(credentials / "log.key", "a key");
    const Config config = config_of(
        {.text = "[node]\nmember = \"metro\"\n[keys]\npeer = \"/k/peer.pem\"",
         .source = "node.toml",
         .credentials = credentials.path()}
    );
    EXPECT_EQ(config.keys.log, credentials / "log.key");
    EXPECT_EQ(config.keys.peer, "/k/peer.pem");
    EXPECT_EQ(config.witnesses.key, "/var/lib/tanji/keys/witness.key");
    EXPECT_EQ(config.chain.key, "/var/lib/tanji/keys/chain.key");
}

// One fault in each row: the configuration, and the expected message.
struct Row {
    const char* text;
    const char* fault;
};

const std::vector<Row>& rows() {
    static const std::vector<Row> table{
        {"", "node.toml: `node.member` is required"},
        {"[node]\nmember = \"metro\"\nmembers = 1", "node.toml:3:1: no such key: `node.members`"},
        {"[node]\nmember = \"Metro\"", "node.toml:2:10: `node.member` must be the slug of a member"
        },
        {"[node]\nmember = \"alliance\"", "node.toml:2:10: `node.member` must be"},
        {"[node]\nmember = 7", "node.toml:2:10: `node.member` must be the slug of a member"},
        {"node = 1", "node.toml:1:8: `node` is a section"},
        {"[nodes]\nmember = \"metro\"", "node.toml:1:2: no such key: `nodes`"},
        {"[node]\nmember = \"metro\"\ndata_dir = \"\"",
         "node.toml:3:12: `node.data_dir` must be the path of a file or directory"},
        {"[api]\nthreads = 0", "node.toml:2:11: `api.threads` must be 1 to 256, not 0"},
        {"[api]\nthreads = 1.5", "node.toml:2:11: `api.threads` must be a whole number, 1 to 256"},
        {"[api]\nthreads = \"2\"", "node.toml:2:11: `api.threads` must be a whole number"},
        {"[api]\nlisten = \"8460\"", "node.toml:2:10: `api.listen` must be host:port"},
        {"[api]\nlisten = \"127.0.0.1:70000\"", "node.toml:2:10: `api.listen` must be host:port"},
        {"[api]\nlisten = \"::1:8460\"", "node.toml:2:10: `api.listen` must be host:port"},
        {"[api]\nlisten = \"0.0.0.0:8460\"",
         "node.toml:2:10: without a certificate the API listens on a loopback address only"},
        {"[api]\ntls.mode = \"none\"", "node.toml:2:12: `api.tls.mode` must be one of auto, proxy"},
        {"[api.tls]\ncertificate = \"/c.pem\"",
         "node.toml:2:15: `api.tls.certificate` and `api.tls.key` are given together"},
        {"[api.tls]\nmin_version = \"1.1\"",
         "node.toml:2:15: `api.tls.min_version` must be one of 1.2, 1.3"},
        {"[api]\npublic_url = \"tanji.example\"",
         "node.toml:2:14: `api.public_url` must be an http or https URL"},
        {"[api]\ntrusted_proxies = [\"10.0.0.0/8\", \"10.0.0.0/33\"]",
         "node.toml:2:19: `api.trusted_proxies` element 2 must be an address or a network"},
        {"[api]\ntrusted_proxies = [\"10.0.0.0/-0\"]",
         "node.toml:2:19: `api.trusted_proxies` element 1 must be an address or a network"},
        {"[api]\ntrusted_proxies = \"10.0.0.0/8\"",
         "node.toml:2:19: `api.trusted_proxies` must be a list of texts"},
        {"[api.gateways]\nwallet = \"https://a.example; script-src *\"",
         "node.toml:2:10: `api.gateways.wallet` must be"},
        {"[api]\ncors_origins = [1]", "node.toml:2:16: `api.cors_origins` element 1 must be"},
        {"[witnesses]\nask = [\"w.example/w1+0a0b0c0d+Bmtr https://w.example\"]",
         "node.toml:2:7: `witnesses.ask` element 1 must be a witness's vkey, a space and its URL: "
         "the key of w.example/w1 is of type 6 (ML-DSA-44), which Tanji does not know yet"},
        {"[limits]\nuploads = -1", "node.toml:2:11: `limits.uploads` must be 1 to 1024, not -1"},
        {"[limits]\nconnections = 10",
         "limits.connections_per_address: `limits.connections_per_address` exceeds"},
        {"[rate]\nip = [200]", "node.toml:2:6: `rate.ip` must be [burst, per second]"},
        {"[rate]\nip = [0, 5]", "node.toml:2:6: `rate.ip` must be [burst, per second]"},
        {"[rate]\nip = 5", "node.toml:2:6: `rate.ip` must be [burst, per second]"},
        {"[consensus]\nelection_ticks = 9",
         "node.toml:2:18: `consensus.election_ticks` must be at least five times"},
        {"[storage]\nflush_s = 9223372036854775807",
         "node.toml:2:11: `storage.flush_s` must be 1 to 3600"},
        {"[storage]\ncache_mb = true", "node.toml:2:12: `storage.cache_mb` must be a whole number"},
        {"[log]\nlevel = \"loud\"",
         "node.toml:2:9: `log.level` must be one of debug, info, warn, error"},
        {"[consensus]\nhold_time = 1", "node.toml:2:13: `consensus.hold_time` must be true or false"
        },
        {"[admin]\nlisten = \"127.0.0.1:8460\"",
         "node.toml:2:10: `admin.listen` and `api.listen` must differ"},
        {"[admin]\nlisten = \"0.0.0.0:8462\"",
         "node.toml:2:10: `admin.listen` must be a loopback address"},
        {"[admin]\nlisten = \"127.example.org:8462\"",
         "node.toml:2:10: `admin.listen` must be a loopback address"},
        {"[api\nthreads = 2", "node.toml:1:5: "},
        {"[api]\nthreads = 2\nthreads = 3", "node.toml:3:"},
        {"[api]\nlisten = \"127.0.0.1", "node.toml:2:"},
    };
    return table;
}

TEST(Config, ErrorsNameTheLocationAndTheProblem) {
    for (const Row& row : rows()) {
        EXPECT_THAT(errors_of(row.text), HasSubstr(row.fault)) << row.text;
    }
}

TEST(Config, ReportsAllFaultsAtOnce) {
    const std::string errors = errors_of(
        "[node]\n"
        "member = \"metro\"\n"
        "colour = \"red\"\n"
        "[api]\n"
        "threads = 0\n"
        "listen = 8460\n"
        "[storage]\n"
        "flush_s = \"30\"\n"
    );
    EXPECT_EQ(std::ranges::count(errors, '\n'), 4) << errors;
    for (const char* where :
         {"node.toml:3:1:", "node.toml:5:11:", "node.toml:6:10:", "node.toml:8:11:"}) {
        EXPECT_THAT(errors, HasSubstr(where));
    }
}

TEST(Config, TheFlagOverridesTheEnvironmentWhichOverridesTheFile) {
    const auto loaded = read_config(
        {.text =
             "[node]\nmember = \"metro\"\n[api]\nthreads = 3\nverify_threads = 3\n[log]\nfiles = 3",
         .source = "node.toml",
         .environment = {"PATH=/bin", "TANJI_API_THREADS=4", "TANJI_API_VERIFY_THREADS=4"},
         .sets = {"api.threads=5"}}
    );
    ASSERT_TRUE(loaded) << to_text(loaded.error());
    EXPECT_EQ(loaded->config.api.threads, 5);
    EXPECT_EQ(loaded->config.api.verify_threads, 4);
    EXPECT_EQ(loaded->config.log.files, 3);
    EXPECT_EQ(setting_of(*loaded, "api.threads").from, "--set api.threads");
    EXPECT_EQ(setting_of(*loaded, "api.verify_threads").from, "TANJI_API_VERIFY_THREADS");
    EXPECT_EQ(setting_of(*loaded, "log.files").from, "node.toml:7:9");
    EXPECT_EQ(setting_of(*loaded, "log.files").value, "3");
    EXPECT_EQ(setting_of(*loaded, "log.level").from, "default");
    EXPECT_EQ(setting_of(*loaded, "rate.ip").value, "[200, 50]");
}

TEST(Config, ValuesFromOutsideTheFileHaveAllTypes) {
    const Config config = config_of(
        {.text = "",
         .source = "node.toml",
         .environment =
             {"TANJI_NODE_MEMBER=metro",
              "TANJI_API_TLS_MODE=proxy",
              "TANJI_CONSENSUS_HOLD_TIME=true",
              "TANJI_ACCESS_LOG_KEEP_DAYS=7"},
         .sets =
             {"rate.ip=[0,0]",
              "api.cors_origins=[\"https://a.example\"]",
              "api.listen=\"[::]:80\"",
              "log.file=/var/log/a \"b\".log"}}
    );
    EXPECT_EQ(config.node.member, "metro");
    EXPECT_EQ(config.api.tls.mode, "proxy");
    EXPECT_TRUE(config.consensus.hold_time);
    EXPECT_EQ(config.access_log.keep_days, 7);
    EXPECT_EQ(config.rate.ip, (api::Rate{0, 0}));
    EXPECT_EQ(config.api.cors_origins, (std::vector<std::string>{"https://a.example"}));
    EXPECT_EQ(config.api.listen, "[::]:80");
    EXPECT_EQ(config.log.file, "/var/log/a \"b\".log");
}

TEST(Config, FaultsOutsideTheFileNameTheirSource) {
    const std::string errors = errors_of(
        {.text = "[node]\nmember = \"metro\"",
         .source = "node.toml",
         .environment =
             {"TANJI_API_THREADS=many", "TANJI_STORAGE_CASH_MB=1", "TANJI_SHARED_DATA=/x"},
         .sets = {"api.thread=1", "api.threads", "log.max_mb=0", "rate.ip=[1"}}
    );
    EXPECT_THAT(errors, HasSubstr("TANJI_API_THREADS: `many` is not a TOML value"));
    EXPECT_THAT(errors, HasSubstr("TANJI_STORAGE_CASH_MB: no such key"));
    EXPECT_THAT(errors, testing::Not(HasSubstr("TANJI_SHARED_DATA")));
    EXPECT_THAT(errors, HasSubstr("--set api.thread: no such key"));
    EXPECT_THAT(errors, HasSubstr("--set api.threads: must be section.key=value"));
    EXPECT_THAT(errors, HasSubstr("--set log.max_mb: `log.max_mb` must be 1 to 65536, not 0"));
    EXPECT_THAT(errors, HasSubstr("--set rate.ip: `[1` is not a TOML value"));
}

// The environment in a container beside services called tanji-api, tanji-node and tanji-log.
TEST(Config, VariablesOfKubernetesServicesAreIgnored) {
    const std::vector<std::string> injected = {
        "TANJI_API_SERVICE_HOST=10.3.0.1",
        "TANJI_API_SERVICE_PORT=8460",
        "TANJI_API_SERVICE_PORT_HTTPS=8460",
        "TANJI_API_PORT=tcp://10.3.0.1:8460",
        "TANJI_API_PORT_8460_TCP=tcp://10.3.0.1:8460",
        "TANJI_API_PORT_8460_TCP_PROTO=tcp",
        "TANJI_API_PORT_8460_TCP_PORT=8460",
        "TANJI_API_PORT_8460_TCP_ADDR=10.3.0.1",
        "TANJI_NODE_PORT=tcp://[fd00::1]:8461",
        "TANJI_STORAGE_MAIN_SERVICE_HOST=10.3.0.2",
        "TANJI_LOG_PORT_514_UDP_ADDR=10.3.0.3",
        "TANJI_API_THREADS=4",
    };
    const Config config = config_of(
        {.text = "[node]\nmember = \"metro\"", .source = "node.toml", .environment = injected}
    );
    EXPECT_EQ(config.api.threads, 4);
    const std::string errors = errors_of(
        {.text = "[node]\nmember = \"metro\"",
         .source = "node.toml",
         .environment = {"TANJI_API_PORT=8460", "TANJI_API_LISTEN_PORT=1", "TANJI_PEERS_HOST=a"}}
    );
    EXPECT_EQ(std::ranges::count(errors, '\n'), 3) << errors;
}

TEST(Config, AFlagSetsOneKeyOnly) {
    EXPECT_THAT(
        errors_of(
            {.text = "[node]\nmember = \"metro\"",
             .source = "node.toml",
             .sets = {"api.threads=2\nother = 3"}}
        ),
        HasSubstr("is more than one TOML value")
    );
}

TEST(Config, TheWrittenFileReadsBackAsWritten) {
    Config config;
    config.node.member = "metro";
    config.node.data_dir = "/srv/tanji \"1\"";
    config.api.listen = "127.0.0.1:9000";
    config.rate.ip = {0, 0};
    const std::string text = commented_node_toml(config);
    const auto loaded = read_config({.text = text, .source = "node.toml"});
    ASSERT_TRUE(loaded) << to_text(loaded.error()) << text;
    EXPECT_EQ(loaded->config.node.data_dir, config.node.data_dir);
    EXPECT_EQ(loaded->config.api.listen, config.api.listen);
    EXPECT_EQ(loaded->config.rate.ip, config.rate.ip);
    EXPECT_EQ(
        std::ranges::count_if(
            loaded->settings, [](const Setting& setting) { return setting.from != "default"; }
        ),
        4
    );
    EXPECT_THAT(text, HasSubstr("\n# threads = 2\n"));
}

// Removing a `#` from the file must leave it valid.
TEST(Config, EveryCommentedDefaultIsAValueOfItsKey) {
    Config config;
    config.node.member = "metro";
    std::string text = commented_node_toml(config);
    for (std::size_t at = 0; (at = text.find("\n# ", at)) != std::string::npos; ++at) {
        const auto line = text.substr(at + 3, text.find('\n', at + 1) - at - 3);
        if (line.find(" = ") != std::string::npos) {
            text.erase(at + 1, 2);
        }
    }
    const auto loaded = read_config({.text = text, .source = "node.toml"});
    ASSERT_TRUE(loaded) << to_text(loaded.error()) << text;
    for (const Setting& setting : loaded->settings) {
        EXPECT_THAT(setting.from, HasSubstr("node.toml:")) << setting.key;
    }
}

TEST(Config, AMissingFileIsAnError) {
    const test::TemporaryDirectory folder;
    const auto absent = load_config(folder / "node.toml", {});
    ASSERT_FALSE(absent);
    EXPECT_THAT(to_text(absent.error()), HasSubstr("there is no such file"));
    test::put_content(folder / "node.toml", "[node]\nmember = \"metro\"\n");
    const auto loaded = load_config(folder / "node.toml", {"log.level=debug"});
    ASSERT_TRUE(loaded) << to_text(loaded.error());
    EXPECT_EQ(loaded->config.log.level, "debug");
}

TEST(Config, SplitsAListenAddress) {
    EXPECT_EQ(listen_address("127.0.0.1:8460").host, "127.0.0.1");
    EXPECT_EQ(listen_address("127.0.0.1:8460").port, 8460);
    EXPECT_EQ(listen_address("[::1]:65535").host, "::1");
    EXPECT_EQ(listen_address("[::1]:65535").port, 65535);
}

}  // namespace
}  // namespace tanji::node
