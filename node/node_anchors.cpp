#include "node/node_anchors.h"

#include "ledger/state/execution/parsed_command.h"
#include "node/anchors/chain_contract.h"
#include "node/anchors/chain_time_source.h"
#include "node/anchors/timestamp_source.h"
#include "node/anchors/witness_source.h"
#include "node/replica/cosigner_set.h"
#include "node/service/replica_loop.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <pthread.h>

namespace tanji::node {
namespace {

constexpr std::size_t requests_waiting_max = 64;
constexpr TimeMs sign_request_again_ms = 3'000;

}  // namespace

void NodeAnchors::add_witnesses(
    const AnchorContext& tools, std::vector<std::unique_ptr<AnchorSource>>& sources
) {
    const WitnessSettings& settings = dependencies_.context.config.witnesses;
    const TimeMs every = settings.every_s * ms_per_s;
    const auto choice = std::make_shared<CheckpointChoice>(every);
    for (const std::string& setting : settings.ask) {
        const ExternalWitness witness = read_external_witness(setting);
        sources.push_back(std::make_unique<WitnessSource>(WitnessSource::Dependencies{
            .tools = tools,
            .witness = witness,
            .every = every,
            .choice = choice,
            .send = requests_to(witness.server, ledger::note_bytes_max),
        }));
    }
}

std::unique_ptr<AnchorSource> NodeAnchors::chain_source(const AnchorContext& tools) {
    const NodeContext& context = dependencies_.context;
    ChainSigners& signers = *dependencies_.chain_signers;
    return std::make_unique<ChainSource>(ChainSource::Dependencies{
        .settings = context.config.chain,
        .place = signers.place(),
        .key = signers.key(),
        .tools = tools,
        .members = {
            .signatures = [&signers](const std::string& certificate
                          ) { return signers.signatures(certificate); },
            .turn = [&signers](std::uint32_t count) { return signers.turn(count); },
            .asked = [&signers] { return signers.asked(); },
            .contradicts = [&signers](bool it_does) { signers.set_contradicted(it_does); }
        },
        .notes = signers.notes(),
        .contract = std::make_unique<RpcContract>(RpcContract::Dependencies{
            .chain = chain_node_at(context.config.chain.url),
            .place = signers.place(),
            .account = signers.key().address(),
            .ledger = context.identity.genesis.ledger,
            .final_blocks = static_cast<std::uint64_t>(context.config.chain.final_blocks),
        }),
    });
}

std::unique_ptr<AnchorSource> NodeAnchors::chain_time_source() {
    const NodeContext& context = dependencies_.context;
    const ChainSettings& chain = context.config.chain;
    return std::make_unique<ChainTimeSource>(ChainTimeSource::Dependencies{
        .chain = static_cast<std::uint64_t>(chain.id),
        .node = context.identity.node,
        .log_key = context.identity.log,
        .view = [this] { return dependencies_.view.get(); },
        .now = [&context] { return context.clock.now_ms(); },
        .final_block = final_blocks_of(
            chain_node_at(chain.url),
            static_cast<std::uint64_t>(chain.id),
            static_cast<std::uint64_t>(chain.final_blocks)
        ),
        .submit = [this](
                      ledger::Envelope envelope, const std::stop_token& stop
                  ) { return execute_own(dependencies_.service, std::move(envelope), stop); },
    });
}

void NodeAnchors::log_change(const AnchorState& before, const AnchorState& now) {
    const auto log_event = [&](LogLevel level, std::string_view event, std::string_view what) {
        dependencies_.context.logger.log(
            level,
            "anchors",
            event,
            {{"msg", what}, {"kind", name_of(now.kind)}, {"source", now.source}}
        );
    };
    if (before.contradicts != now.contradicts && !now.contradicts.empty()) {
        log_event(LogLevel::error, "anchor.contradicts", now.contradicts);
    }
    if (!before.contradicts.empty() && now.contradicts.empty()) {
        log_event(
            LogLevel::info, "anchor.agrees", "the source does not contradict this ledger any more"
        );
    }
    if (before.failed != now.failed && !now.failed.empty()) {
        log_event(LogLevel::warn, "anchor.failed", now.failed);
    }
    if (before.missing == 0 && now.missing > 0) {
        log_event(LogLevel::error, "anchor.ahead", anchor_warning(now, 0));
    }
    if (!before.late && now.late) {
        log_event(LogLevel::error, "anchor.late", "there should be a newer anchor");
    }
    if (now.size > 0 && now.failed.empty() && (!before.failed.empty() || before.size == 0)) {
        log_event(LogLevel::info, "anchor.made", "the source works");
    }
}

void NodeAnchors::start() {
    const NodeContext& context = dependencies_.context;
    const AnchorContext tools{
        .view = [this] { return dependencies_.view.get(); },
        .now = [&context] { return context.clock.now_ms(); },
        .store = dependencies_.store,
        .folder = context.directory.path,
        .evidence = context.directory.evidence(),
    };
    auto sources = timestamp_sources(context.config.timestamps, tools);
    add_witnesses(tools, sources);
    if (!context.config.chain.url.empty()) {
        // A node without the contract's settings writes to no chain, but reads its time.
        if (dependencies_.chain_signers != nullptr) {
            sources.push_back(chain_source(tools));
        }
        sources.push_back(chain_time_source());
    }
    scheduler_ = std::make_unique<AnchorScheduler>(
        std::move(sources),
        [this](const AnchorState& before, const AnchorState& now) { log_change(before, now); }
    );
    started_ = true;
}

std::vector<AnchorState> NodeAnchors::states() const {
    return started_ ? scheduler_->states() : std::vector<AnchorState>();
}

void NodeAnchors::measure() {
    for (const AnchorState& state : states()) {
        dependencies_.context.metrics.anchor(
            name_of(state.kind),
            state.source,
            {
                .size = static_cast<double>(state.size),
                .seconds = static_cast<double>(state.time / ms_per_s),
                .late = state.late,
                .failed = !state.failed.empty(),
                .contradicts = !state.contradicts.empty(),
                .missing = static_cast<double>(state.missing),
            }
        );
    }
}

void NodeAnchors::announce_stop() {
    if (started_) {
        scheduler_->announce_stop();
    }
}

bool NodeAnchors::has_ended(std::chrono::steady_clock::time_point until) {
    return !started_ || scheduler_->has_ended(until);
}

ChainSigners::ChainSigners(Dependencies dependencies)
    : parts_(std::move(dependencies)),
      notes_(parts_.notes_folder),
      accounts_(parts_.accounts_file) {
    // The name of all threads that get anchors, to tell what they cost.
    worker_.post([] { ::pthread_setname_np(::pthread_self(), "anchors"); });
}

// --- Asking --------------------------------------------------------------------------------------

MemberSignatures ChainSigners::signatures(const std::string& certificate) {
    const auto anchor = ledger::contract_anchor_of(certificate);
    if (!anchor) {
        return {};
    }
    const std::scoped_lock locked(mutex_);
    if (anchor->note != note_) {
        note_ = anchor->note;
        digest_ = anchor_digest(parts_.place, *anchor);
        signatures_.clear();
        codes_.clear();
        asked_at_ = 0;
        ++request_;
    }
    if (parts_.now() - asked_at_ >= sign_request_again_ms) {
        asked_at_ = parts_.now();
        ask_again(certificate);
    }
    MemberSignatures came{.signatures = signatures_, .refusals = {}};
    for (const auto& [node, code] : codes_) {
        if (!code.empty()) {
            came.refusals +=
                fmt::format("{}node {}: {}", came.refusals.empty() ? "" : ", ", node, code);
        }
    }
    return came;
}

// REQUIRES: the mutex is locked.
void ChainSigners::ask_again(const std::string& certificate) {
    const ChainSignRequest request{
        .request = request_,
        .chain = parts_.place.chain,
        .contract = Bytes(parts_.place.contract.view()),
        .note = certificate,
    };
    for (const ledger::NodeRow& node : parts_.view()->membership_history().nodes) {
        if (node.node != parts_.self &&
            (!codes_.contains(node.node) || !codes_[node.node].empty())) {
            parts_.send(node.node, request);
        }
    }
    worker_.post([this, request] { take(parts_.self, answer(request)); });
}

void ChainSigners::take(consensus::NodeId from, const ChainSignReply& reply) {
    const std::scoped_lock locked(mutex_);
    if (reply.request != request_) {
        return;
    }
    codes_[from] = reply.code;
    const auto signature = ledger::ChainSignature::from(reply.signature);
    const auto signer = signature ? signer_of(digest_, *signature) : std::nullopt;
    if (signer) {
        signatures_[*signer] = *signature;
        accounts_.learn(from, *signer);
    }
}

std::uint32_t ChainSigners::turn(std::uint32_t anchors) const {
    const auto voters = parts_.view()->membership_history().newest().membership.voters;
    const auto count = static_cast<std::uint32_t>(voters.size());
    const auto own = std::ranges::find(voters, parts_.self);
    if (own == voters.end()) {
        return count;
    }
    return (static_cast<std::uint32_t>(own - voters.begin()) + count - anchors % count) % count;
}

AnchorRequest ChainSigners::asked() const {
    const std::scoped_lock locked(mutex_);
    return asked_;
}

// --- Answering -----------------------------------------------------------------------------------

void ChainSigners::heard(consensus::NodeId from, PeerMessage message) {
    if (worker_.waiting() >= requests_waiting_max) {
        return;  // they ask again
    }
    worker_.post([this, from, moved = std::move(message)] {
        if (const auto* request = std::get_if<ChainSignRequest>(&moved)) {
            parts_.send(from, answer_other(*request));
        } else if (const auto* reply = std::get_if<ChainSignReply>(&moved)) {
            take(from, *reply);
        }
    });
}

ChainSignReply ChainSigners::answer_other(const ChainSignRequest& request) {
    ChainSignReply reply = answer(request);
    if (reply.code.empty()) {
        const std::scoped_lock locked(mutex_);
        asked_ = {.size = ledger::contract_anchor_of(request.note)->size, .time = parts_.now()};
    }
    return reply;
}

ChainSignReply ChainSigners::answer(const ChainSignRequest& request) const {
    const auto refused = [&](std::string code) {
        return ChainSignReply{.request = request.request, .code = std::move(code), .signature = {}};
    };
    if (request.chain != parts_.place.chain || request.contract != parts_.place.contract.view()) {
        return refused("other_contract");
    }
    const auto anchor = ledger::contract_anchor_of(request.note);
    if (!anchor) {
        return refused("not_certified");
    }
    const auto view = parts_.view();
    if (anchor->size > view->head().size) {
        return refused("behind");
    }
    const auto verdict =
        check_note(request.note, cosigner_set_of(view->membership_history()).pinned);
    if (!verdict || verdict->finality != ledger::Finality::certified) {
        return refused("not_certified");
    }
    // Without the note, this node could not store the anchor that another one sends. If the root
    // differs, the note is evidence against its signers.
    if (const auto saved = notes_.persist(request.note); !saved) {
        return refused("storage_full");
    }
    if (is_contradicted_) {
        return refused("contradicts");
    }
    if (view->root_at(anchor->size) != anchor->root) {
        return refused("other_root");
    }
    const auto signature = parts_.key.sign(anchor_digest(parts_.place, *anchor));
    return {
        .request = request.request,
        .code = {},
        .signature = Bytes(signature.view()),
    };
}

}  // namespace tanji::node
