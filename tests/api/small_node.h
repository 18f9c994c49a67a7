#pragma once

#include "api/server/credentials.h"
#include "api/service/service.h"
#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "ledger/ledger.h"
#include "ledger/log/policy.h"
#include "tests/api/small_read_book.h"

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::api {

// A node for tests: three members and the real ledger in memory, one block per command, without
// disk and network. Its answers are those of a real node. Thread-safe.
class SmallNode : public Service {
public:
    static constexpr TimeMs begun = 1'795'219'200'000;

    // From rules 3 on, so many people are a crowd.
    explicit SmallNode(std::uint64_t rules = newest_rules, std::uint64_t crowd = 20);
    ~SmallNode() override;

    // The member that is operator, provider, registrar and governor.
    const SigningKey& metro() const { return metro_; }
    const SigningKey& verifier() const { return verifier_; }
    // A member that is only a merchant.
    const SigningKey& mall() const { return mall_; }
    const Hash& id() const { return id_; }

    // A command signed by metro and by `others`.
    ledger::Envelope command(
        std::string_view type,
        std::string_view id,
        std::string_view body,
        std::vector<const SigningKey*> others = {}
    ) const;
    // A command signed only by `signer`.
    ledger::Envelope command_by(
        const SigningKey& signer,
        std::string_view type,
        std::string_view id,
        std::string_view body,
        std::uint64_t version = 1
    ) const;
    std::string payload(
        std::string_view type, std::string_view id, std::string_view body, std::uint64_t version = 1
    ) const;

    // Moves the clock. Later commands are valid for longer, accordingly.
    void pass(TimeMs ms);

    // Makes the node behave as if all blocks were pruned and no rule needed their records.
    void forget_blocks();

    // Replaces the stored text of a leaf, but not its hash.
    void put_leaf(LeafIndex leaf, const std::string& text);

    // Certifies the current tree, with a quorum of one.
    void certify();
    // What a verifier has to know before it checks anything.
    ledger::Pinned pinned();

    void check(CommandRequest request, Checked then) override;
    void execute(CheckedCommand command, Done done) override;
    void submit_many(std::vector<CommandRequest> requests, Admit admit, AllDone done) override;
    Status check_signatures(const SignedCommand& command) override;
    void latest(Recent wanted, Opened done) override;
    std::shared_ptr<const ledger::View> local() override;

    std::string sign_checkpoint(const ledger::View& view, TreeSize size) override;
    // Answers like a node that has cosigned nothing yet.
    ledger::WitnessAnswer add_checkpoint(ByteView body) override;
    Result<std::string> cosigned_checkpoint(std::string_view) override {
        return refuse(ErrorCode::not_found, "not tested here");
    }

    std::vector<ledger::AnchorEntry> anchors(const ledger::AnchorQuery& query) const override;
    std::optional<ledger::Anchor> anchor(std::string_view id) const override;
    std::vector<Day> anchor_days() const override;
    std::vector<ledger::AnchorEntry> anchors_of(Day day) const override;

    std::vector<Check> readiness() override { return {{"disk", ready, "12 MiB free"}}; }
    ClusterState cluster() override;
    bool is_demo() const override { return true; }
    bool is_draining() const override { return false; }
    std::string member() const override { return "metro"; }
    std::vector<MemberToken> tokens() const override;
    std::vector<std::pair<std::string, Bytes>> evidence() const override { return {}; }
    std::string metrics() override { return "tanji_ledger_size 1\n"; }
    std::int64_t now_ms() const override { return now; }
    void log_access(const AnsweredRead& read) override;
    DisclosureLog& disclosure_log() override { return book; }

    TimeMs now = begun + 1000;
    TimeMs not_after = begun + 60'000;
    TreeSize cosigned_size = 0;  // by add_checkpoint
    bool ready = true;
    bool answers_barriers = true;  // false: there is no leader
    std::size_t barriers = 0;      // number of requested read barriers
    std::vector<std::string> accesses;
    SmallReadBook book;
    std::vector<ledger::Anchor> anchored;

private:
    static MemberToken token(
        std::string_view id, char secret, std::string_view member, std::vector<std::string> scopes
    );
    std::string genesis_file(std::uint64_t rules, std::uint64_t crowd) const;
    std::optional<Bytes> block_bytes(BlockIndex index) const;
    Bytes next_block(const std::vector<Bytes>& commands);
    ledger::Applied keep(Bytes block, BlockIndex index);
    bool is_certified(LeafIndex leaf) const;
    static std::string cosigner() { return "tanji.example/test/metro"; }

    SigningKey metro_;
    SigningKey verifier_;
    SigningKey mall_;
    SigningKey log_;
    SigningKey cosign_;
    Hash id_;
    std::map<BlockIndex, Bytes> blocks_;
    std::recursive_mutex mutex_;  // recursive, because `done` asks for a view
    std::unique_ptr<ledger::Store> store_;
    ledger::Ledger ledger_;
};

}  // namespace tanji::api
