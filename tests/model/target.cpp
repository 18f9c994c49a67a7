#include "tests/model/target.h"

#include "ledger/snapshot/snapshot.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/verify/audit/invariants.h"
#include "tests/ledger/world.h"
#include "tests/model/city.h"
#include "tests/model/orders.h"

#include <cstdio>
#include <cstdlib>
#include <map>
#include <tuple>

namespace tanji::model {
namespace {

std::string code_of(const Result<ledger::CommandOutcome>& outcome) {
    if (!outcome) {
        return std::string(name_of(outcome.error().code));
    }
    return outcome->applied() ? "ok" : std::string(name_of(outcome->error->code));
}

// The city with its documents, made only once for each version of the rules and crowd.
std::unique_ptr<const Target>& foundation() {
    static std::
        map<std::tuple<std::uint64_t, std::size_t, bool, bool>, std::unique_ptr<const Target>>
            made;
    return made[{city_rules, city_crowd, city_upgrades, reaches_rules_5()}];
}

}  // namespace

Target::Target() : store_(ledger::make_memory_store()) {
    if (foundation() != nullptr) {
        copy(*foundation()->store_, foundation()->blocks_);
        return;
    }
    ledger_ = std::make_unique<ledger::Ledger>(*store_, reader());
    const std::string file = ledger::test::genesis_text(city_genesis());
    if (const auto read = ledger::read_genesis(file); !read) {
        std::fprintf(stderr, "genesis: %s\n", read.error().detail.c_str());
        std::abort();
    }
    apply_block(ledger::genesis_block(file, city_founded));
    for (const std::string& code : seal(city_founded, city_documents(ledger_->head().ledger))) {
        if (code != "ok") {
            std::fprintf(stderr, "a document of the city: %s\n", code.c_str());
            std::abort();
        }
    }
    first_leaves_ = ledger_->head().size;
    foundation() = std::make_unique<const Target>(*this);
}

Target::Target(const Target& other) : store_(ledger::make_memory_store()) {
    copy(*other.store_, other.blocks_);
    first_leaves_ = other.first_leaves_;
}

void Target::copy(const ledger::Reader& store, std::vector<Bytes> blocks) {
    ledger::Changes all;
    for (auto& [key, value] : ledger::test::dump(store)) {
        all.emplace(key, value);
    }
    store_->write(all);
    blocks_ = std::move(blocks);
    ledger_ = std::make_unique<ledger::Ledger>(*store_, reader());
    first_leaves_ = ledger_->head().size;
}

Status Target::restore_from_snapshot() {
    auto store = ledger::make_memory_store();
    ledger::SnapshotLoader loader(*store);
    const auto manifest = write_snapshot(*store_, reader(), 1, [&](ByteView chunk) {
        return loader.take(chunk).has_value();
    });
    TRY(loader.finish(manifest.value()));
    blocks_.assign(blocks_.size(), {});
    ledger_ = std::make_unique<ledger::Ledger>(*store, reader());
    store_ = std::move(store);
    return {};
}

ledger::Ledger::BlockReader Target::reader() const {
    return [this](BlockIndex index) -> std::optional<Bytes> {
        return index >= 1 && index <= blocks_.size() && !blocks_[index - 1].empty()
                   ? std::optional(blocks_[index - 1])
                   : std::nullopt;
    };
}

std::string Target::would(const Act& act, TimeMs at) const {
    const Hash& id = ledger_->head().ledger;
    const auto parsed = parse_command(command_of(act, id), id);
    return parsed ? code_of(ledger_->dry_run(**parsed, at))
                  : std::string(name_of(parsed.error().code));
}

std::vector<std::string> Target::apply(TimeMs now, const std::vector<Act>& acts) {
    std::vector<ledger::StoredCommand> commands;
    for (const Act& act : acts) {
        if (!act.is_tick()) {
            commands.push_back(command_of(act, ledger_->head().ledger, proposals_));
            if (std::holds_alternative<OpenProposal>(act.body)) {
                proposals_.emplace(act.name, digest(commands.back().envelope));
            }
        }
    }
    return seal(now, commands);
}

std::vector<std::string> Target::seal(
    TimeMs now, const std::vector<ledger::StoredCommand>& commands
) {
    std::vector<Bytes> bodies;
    for (const ledger::StoredCommand& command : commands) {
        bodies.push_back(to_stored(command));
    }
    const SigningKey& log = key_of("node/log");
    ledger::BlockHeader header;
    header.kind = bodies.empty() ? ledger::BlockKind::no_op : ledger::BlockKind::commands;
    header.ledger = ledger_->head().ledger;
    header.term = 1;
    header.index = ledger_->head().block + 1;
    header.time_ms = now;
    header.leader = log.id();
    header.membership = 1;
    header.command_count = static_cast<std::uint32_t>(bodies.size());
    header.body_bytes = static_cast<std::uint32_t>(ledger::to_body(bodies).size());
    header.prev_hash = ledger_->head().block_hash;
    header.body_root = ledger::body_root(bodies);
    header.claim_root = sha256({});
    sign_header(header, log);
    return apply_block(encode_block(header, bodies));
}

std::vector<std::string> Target::apply_block(const Bytes& block) {
    blocks_.push_back(block);
    const auto decoded = ledger::decode_block(block, ledger_->head().ledger);
    if (!decoded) {
        return {"the block does not decode: " + decoded.error().detail};
    }
    std::vector<std::string> codes;
    const ledger::Applied applied = ledger_->apply(*decoded).value();
    for (const auto& outcome : applied.outcomes) {
        codes.push_back(code_of(outcome));
    }
    return codes;
}

std::vector<std::string> Target::violations() const {
    return recount(*store_);
}

}  // namespace tanji::model
