#include "node/alliance_keeper.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace tanji::node {
namespace {

constexpr std::uint64_t proof_overdue_s = 64;
constexpr const char* confirmation_advice =
    ". Ask two members for the digest of their policy, and set node.confirmed_policy";

}  // namespace

void AllianceRecorder::warn(std::string_view event, const std::string& message) {
    context_.logger.log_message(LogLevel::warn, "snapshots", event, message);
}

std::shared_ptr<const ledger::MembershipHistory> AllianceRecorder::read(
    const ledger::MembershipHistory& applied
) {
    const ledger::Genesis& genesis = context_.identity.genesis;
    auto stored = read_alliance(alliance_file(context_.directory.path), genesis.ledger);
    if (stored && stored->membership <= applied.newest().membership.number) {
        saved_membership_ = stored->membership;
        saved_handovers_ = stored->proof.handovers.size();
        return nullptr;
    }
    auto history = stored ? follow_alliance(std::move(*stored), genesis)
                          : Result<AllianceHistory>(refusal(stored));
    if (!history) {
        warn("alliance.unreadable", history.error().detail);
        return nullptr;
    }
    if (!history->is_endorsed(applied, context_.confirmation().policy)) {
        const std::string doubt = "no quorum of the known voters has signed alliance.json";
        warn("alliance.refused", doubt + confirmation_advice);
        return nullptr;
    }
    saved_membership_ = history->membership();
    saved_handovers_ = history->proof().handovers.size();
    return std::make_shared<const ledger::MembershipHistory>(history->membership_history());
}

void AllianceRecorder::persist(const AllianceHistory& history) {
    const std::lock_guard writing(writing_);
    const std::size_t handovers = history.proof().handovers.size();
    const bool improves_proof = history.membership() == saved_membership_ &&
                                !history.proof().note.empty() && handovers >= saved_handovers_;
    if (history.membership() <= saved_membership_ && !improves_proof) {
        return;
    }
    const auto written = write_alliance(
        alliance_file(context_.directory.path), context_.identity.genesis.ledger, history
    );
    if (!written) {
        warn("alliance.not_kept", written.error().detail);
    }
    saved_membership_ = history.membership();
    saved_handovers_ = handovers;
}

void AllianceRecorder::check(TreeSize size, std::uint64_t membership) {
    if (membership <= std::max<std::uint64_t>(saved_membership_, 1)) {
        return;
    }
    const auto history = alliance_history(*view_.get(), size, context_.identity.genesis);
    {
        const std::lock_guard lock(mutex_);
        fault_ = history ? "" : history.error().detail;
    }
    if (history) {
        persist(*history);
    } else {
        context_.logger.log_message(
            LogLevel::error, "snapshots", "alliance.not_proven", history.error().detail
        );
    }
}

void AllianceRecorder::check_newest(std::uint64_t membership) {
    if (std::exchange(seen_, membership) != membership) {
        check(view_.get()->head().size, membership);
        unproven_s_ = 0;
    }
    // A certificate may be lost for good, so the pauses double.
    if (unproven_s_ && std::has_single_bit(++*unproven_s_)) {
        add_proof(membership);
    }
}

// This also exposes false voters that an older release has accepted with a snapshot.
void AllianceRecorder::add_proof(std::uint64_t membership) {
    const ledger::Genesis& genesis = context_.identity.genesis;
    const auto view = view_.get();
    const auto history = alliance_history(*view, alliance_proof(*view), genesis);
    if (!history || history->membership() < membership) {
        return;  // not certified yet, or check() has reported it
    }
    persist(*history);
    if (history->is_endorsed(
            ledger::genesis_memberships(genesis), context_.confirmation().policy
        )) {
        unproven_s_.reset();
    } else if (*unproven_s_ >= proof_overdue_s) {
        const std::string doubt = "no hand-over certificates lead from genesis to the voters";
        warn("alliance.unconfirmed", doubt + confirmation_advice);
    }
}

std::string AllianceRecorder::fault() const {
    const std::lock_guard lock(mutex_);
    return fault_;
}

}  // namespace tanji::node
