// Checks the promises of docs/operating.md against running nodes.
#include "api/client/client.h"
#include "node/setup/config.h"
#include "tests/node/running/running_cluster.h"
#include "tests/support/folders.h"
#include "tests/support/soon.h"
#include "tools/cmd/demo/data.h"
#include "tools/cmd/demo/nodes.h"

#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <sstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using testing::IsEmpty;

std::string operating_page(const std::string& name) {
    const auto root = std::filesystem::path(tests::data_folder).parent_path();
    return test::content_of((root / "docs/operating" / name).string());
}

TEST(OperatingPage, HasARowForEverySetting) {
    const std::string page = operating_page("settings.md");
    const test::TemporaryDirectory folder;
    test::put_content(folder / "node.toml", "[node]\nmember = \"metro\"\n");
    const auto loaded = load_config(folder / "node.toml", {});
    ASSERT_TRUE(loaded) << to_text(loaded.error());
    for (const Setting& setting : loaded->settings) {
        EXPECT_TRUE(page.contains("\n| `" + std::string(setting.key) + "` |")) << setting.key;
    }
}

// The value of each metric, summed over its labels. For a histogram, the number of observations.
std::map<std::string, double> totals(const std::string& exposition) {
    std::map<std::string, double> all;
    std::istringstream lines(exposition);
    for (std::string line; std::getline(lines, line);) {
        std::string name = line.substr(0, line.find_first_of("{ "));
        if (name == "#" || name.ends_with("_bucket") || name.ends_with("_sum")) {
            continue;
        }
        if (name.ends_with("_count")) {
            name.resize(name.size() - std::string("_count").size());
        }
        all[name] += std::stod(line.substr(line.rfind(' ')));
    }
    return all;
}

double value_of(const std::string& exposition, const std::string& series) {
    const std::size_t at = exposition.find("\n" + series + " ");
    return at == std::string::npos ? -1 : std::stod(exposition.substr(at + series.size() + 2));
}

std::set<std::string> promised_metrics() {
    const std::string page = operating_page("metrics.md");
    const std::regex row("\n\\| `(tanji_[a-z_]+)` \\| ");
    std::set<std::string> names;
    for (std::sregex_iterator at(page.begin(), page.end(), row), end; at != end; ++at) {
        names.insert((*at)[1]);
    }
    return names;
}

// An alliance of four with the demo's data, and the metrics of its leader.
class Measured : public testing::Test {
protected:
    Measured()
        : nodes_({.nodes = 4, .port = test::some_port(), .seed = 5, .keep = {}, .empty = true}) {
        nodes_.start_all();
        nodes_.add_tokens();
        const TimeMs now = test::clock_ms();
        const auto seeded = seed_demo(service(), nodes_.alliance(), 5, now);
        EXPECT_TRUE(seeded);
        data_ = seeded.value_or(DemoData{});
        const auto again = report_again(service(), nodes_.alliance(), 5, now, 1);
        EXPECT_EQ(again.error().code, ErrorCode::activity_conflict);
    }

    api::Service& service() { return nodes_.node(nodes_.leader(20'000).value()).service(); }

    // Sends requests of every kind: like a load balancer, a browser and an unknown client.
    void knock(api::Client& client) {
        EXPECT_EQ(client.send({.target = "no path", .fields = {}, .body = {}})->status, 400);
        EXPECT_GE(client.post("/v1/estimate", "application/json", "{}")->status, 400);
        EXPECT_EQ(client.get("/v1/ledger")->status, 200);
    }

    DemoNodes nodes_;
    DemoData data_;
};

TEST_F(Measured, EveryMetricOfThePageHasAPlausibleValue) {
    // These metrics stay at 0 while nothing is wrong.
    const std::set<std::string> quiet{
        "tanji_anchor_contradicts",
        "tanji_anchor_failed",
        "tanji_anchor_late",
        "tanji_anchor_missing_leaves",
        "tanji_anchor_size",  // this and the next are there only with a source of anchors
        "tanji_anchor_timestamp_seconds",
        "tanji_archive_at_risk",
        "tanji_backlog_bytes",
        "tanji_backup_timestamp_seconds",
        "tanji_clock_jumped_seconds",
        "tanji_commands_in_flight",
        "tanji_commands_overdue",
        "tanji_erasure_late",
        "tanji_fork_last_block_to_keep",
        "tanji_fork_last_common_block",
        "tanji_governors_end_timestamp_seconds",
        "tanji_invariant_violations_total",
        "tanji_ledger_ahead_seconds",
        "tanji_ledger_ended",
        "tanji_raft_leader_changes_total",
        "tanji_raft_peer_silent_seconds",
        "tanji_raft_terms_raised_total",
        "tanji_rate_limited_total",
        "tanji_records_missing",
        "tanji_root_mismatch_total",
        "tanji_snapshot_bad_chunks_total",
        "tanji_snapshot_block",
        "tanji_snapshot_chunks_total",
        "tanji_snapshot_failed",
        "tanji_tls_expiry_timestamp_seconds",
    };
    const std::size_t leader = nodes_.leader(20'000).value();
    auto client =
        api::Client::open({.url = nodes_.url(leader), .timeout_ms = 10'000, .ca_file = {}});
    ASSERT_TRUE(client);
    knock(*client);  // and stays connected
    const std::set<std::string> promised = promised_metrics();
    EXPECT_GT(promised.size(), 40U);
    std::set<std::string> still;
    EXPECT_TRUE(tests::holds_soon([&] {
        const auto measured = totals(service().metrics());
        still.clear();
        for (const std::string& name : promised) {
            const auto found = measured.find(name);
            if (!quiet.contains(name) && (found == measured.end() || found->second == 0)) {
                still.insert(name);
            }
        }
        return still.empty();
    }));
    EXPECT_THAT(still, IsEmpty());

    const std::string text = service().metrics();
    const auto measured = totals(text);
    EXPECT_EQ(measured.at("tanji_ledger_size"), service().local()->head().size);
    EXPECT_EQ(measured.at("tanji_records_total"), data_.records + 1);
    EXPECT_EQ(measured.at("tanji_conflicts_total"), data_.conflicts + 1);
    EXPECT_EQ(value_of(text, "tanji_records_total{outcome=\"conflict\"}"), data_.conflicts + 1);
    const double issued = value_of(text, "tanji_grams{bucket=\"issued\"}");
    EXPECT_EQ(measured.at("tanji_grams"), 2 * issued) << "each gram is in one other bucket";
}

}  // namespace
}  // namespace tanji::node
