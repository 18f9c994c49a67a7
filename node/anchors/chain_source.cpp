#include "node/anchors/chain_source.h"

#include "ledger/state/execution/parsed_command.h"
#include "node/base/file.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::uint64_t wei_in_gwei = 1'000'000'000;
constexpr std::uint64_t gas_max = 10'000'000;  // an anchor needs less than a tenth of it
// Members need a moment to sign.
constexpr TimeMs signing_ms = 10'000;
// Blocks of Ethereum are final after a quarter of an hour.
constexpr TimeMs finality_ms = 1'800'000;
// A follower may get a certificate later than the chain.
constexpr TimeMs catching_up_ms = 10'000;
// A single timeout is not reported.
constexpr int failures_to_report = 3;

TreeSize certified_size(const ledger::View& view) {
    return view.certificate() ? view.certificate()->size : 0;
}

constexpr TimeMs min_pause = 200;
constexpr int doublings_max = 10;
// The chain goes on even if its contract does not change.
constexpr TimeMs look_lasts = 3'600'000;

}  // namespace

std::string chain_source_name(const ledger::ContractLocation& place) {
    return fmt::format("eip155:{}:{}", place.chain, to_text(place.contract));
}

ChainSource::ChainSource(Dependencies parts)
    : StoredSource(
          std::move(parts.tools),
          ledger::AnchorKind::chain,
          chain_source_name(parts.place),
          parts.settings.every_s * ms_per_s
      ),
      settings_(std::move(parts.settings)),
      place_(parts.place),
      key_(parts.key),
      members_(std::move(parts.members)),
      contract_(std::move(parts.contract)),
      // Without a file, the chain itself says which transactions it has executed.
      submitter_(
          pace_of(settings_),
          load_chain_journal(memory_file()).value_or(ChainJournal()),
          tools().now()
      ),
      comparison_(
          {.place = place_,
           .source = state().source,
           .evidence = tools().evidence,
           .notes = parts.notes,
           .store = tools().store,
           .contract = *contract_},
          submitter_.memory()
      ),
      polling_(every()),
      caught_up_at_(tools().now()) {
    show_state(false);
}

std::string ChainSource::memory_file() const {
    return chain_journal_file(tools().folder, place_);
}

std::chrono::milliseconds ChainSource::work(const std::stop_token& stop) {
    const auto view = tools().view();
    const auto done = take_step(*view, stop);
    if (!done) {
        polling_.failed(tools().now());
    } else if (*done) {
        polling_.succeeded();
    }
    if (has_looked_ && look_.settled.anchor.size > 0) {
        const bool is_newest = look_.settled.anchors == look_.newest.anchors;
        show(look_.settled.anchor.size, is_newest ? look_.time : state().time);
    }
    judge_delay(certified_size(*view) > state().size, 2 * every() + finality_ms);
    const TreeSize anchored = look_.settled.anchor.size;
    const TreeSize missing = anchored - std::min(anchored, certified_size(*tools().view()));
    caught_up_at_ = missing == 0 ? tools().now() : caught_up_at_;
    const bool is_behind = tools().now() - caught_up_at_ >= catching_up_ms;
    change([&](AnchorState& state) { state.missing = is_behind ? missing : 0; });
    show_state(done);
    return polling_.pause();
}

void ChainSource::show_state(const Result<bool>& done) {
    members_.contradicts(is_contradicted());
    change([&](AnchorState& state) {
        state.contradicts = comparison_.contradiction();
        if (!done) {
            const bool is_news = done.error().code != ErrorCode::outcome_unknown ||
                                 polling_.failures() >= failures_to_report;
            state.failed = is_news ? done.error().detail : state.failed;
        } else if (*done) {
            state.failed = !comparison_.suspicion().empty() ? comparison_.suspicion()
                           : !not_taken_.empty()            ? not_taken_
                                                            : submitter_.refused();
        }
    });
}

// --- Polling the contract ------------------------------------------------------------------------

ChainSubmitter::Input ChainSource::input_for(const ledger::View& view) const {
    return {
        .look = look_,
        .certified = certified_size(view),
        .turn = members_.turn(look_.newest.anchors),
        .asked = members_.asked(),
        .now = tools().now(),
    };
}

Result<bool> ChainSource::take_step(const ledger::View& view, const std::stop_token& stop) {
    // A glance at the first contract would succeed, and so end the alarm.
    const bool is_busy = !has_looked_ || look_.kind == ledger::ContractKind::counts_leaves ||
                         (!is_contradicted() && submitter_.is_busy(input_for(view)));
    auto step = polling_.next(tools().now(), is_busy);
    Status done;
    if (step == ChainPolling::Step::glance) {
        const auto changed = contract_->has_changed();
        if (!changed) {
            submitter_.on_connection_lost();
            return std::unexpected(changed.error());
        }
        polling_.glanced(tools().now());
        if (!*changed) {
            done = compare(view, stop);  // the ledger may have grown
            return done ? Result<bool>(true) : refusal(done);
        }
        step = ChainPolling::Step::look;
    }
    if (step == ChainPolling::Step::look) {
        done = poll_contract(view, is_busy ? PollTarget::sending : PollTarget::anchors, stop);
    } else if (is_gathering_) {
        done = act(view);
    } else {
        return false;
    }
    return done ? Result<bool>(true) : refusal(done);
}

Status ChainSource::poll_contract(
    const ledger::View& view, PollTarget purpose, const std::stop_token& stop
) {
    is_gathering_ = false;
    auto look = contract_->look(purpose);
    if (!look) {
        submitter_.on_connection_lost();
        return refusal(look);
    }
    look_ = std::move(*look);
    has_looked_ = true;
    polling_.looked(tools().now(), look_);
    const Status compared = compare(view, stop);
    if (is_contradicted()) {
        return compared;
    }
    if (look_.kind == ledger::ContractKind::counts_leaves) {
        return compared ? refuse_first_contract() : compared;
    }
    if (purpose == PollTarget::anchors && submitter_.is_busy(input_for(view))) {
        return poll_contract(view, PollTarget::sending, stop);
    }
    const Status acted = act(view);
    return acted ? compared : acted;
}

Status ChainSource::compare(const ledger::View& view, const std::stop_token& stop) {
    Status done = compare_with_past(view);
    done = done ? comparison_.compare(view, look_, stop) : done;
    const Status saved = remember();
    return done ? saved : done;
}

bool ChainSource::is_contradicted() const {
    return !comparison_.contradiction().empty() || !comparison_.suspicion().empty();
}

Status ChainSource::accuse(const ledger::View&, const std::string& note) {
    comparison_.doubt(note);
    return {};
}

// --- Writing to the contract ---------------------------------------------------------------------

Status ChainSource::act(const ledger::View& view) {
    using Task = ChainSubmitter::Task;
    const ChainSubmitter::Input input = input_for(view);
    Task task = submitter_.next(input);
    if (task == Task::plan) {
        submitter_.plan(view.certificate()->note, input.now);
        task = Task::gather;
    }
    TRY(remember());
    if (task == Task::gather) {
        const auto written = write_transaction(input);
        is_gathering_ = written && !*written;
        if (!written || is_gathering_) {
            return written ? Status() : std::unexpected(written.error());
        }
        TRY(remember());
        task = Task::send;
    }
    if (submitter_.memory().stage == ChainStage::idle ||
        submitter_.memory().stage == ChainStage::mined) {
        not_taken_.clear();
    }
    return task == Task::send ? send() : Status();
}

Status ChainSource::send() {
    const Status sent = contract_->send(submitter_.memory().transaction);
    if (!sent && sent.error().code == ErrorCode::outcome_unknown) {
        return sent;
    }
    not_taken_ = sent ? "" : sent.error().detail;
    if (sent) {
        submitter_.sent();
    }
    return remember();
}

// Returns false while members are still signing.
Result<bool> ChainSource::write_transaction(const ChainSubmitter::Input& input) {
    const ContractState& look = input.look;
    const auto fee = submitter_.fee(look);
    if (!fee) {
        return refuse(
            ErrorCode::overloaded,
            "a transaction costs {} gwei per gas now, and `chain.max_fee_gwei` allows {}",
            (look.price.base + look.price.tip) / wei_in_gwei,
            settings_.max_fee_gwei
        );
    }
    TRY_ASSIGN(const auto signatures, signatures_for(input));
    if (signatures.size() < look.newest.threshold) {
        return false;
    }
    TRY_ASSIGN(const auto anchor, ledger::contract_anchor_of(submitter_.memory().planned));
    const auto data = data_for(anchor, signatures, look);
    TRY_ASSIGN(const auto gas, data ? contract_->gas_for(*data) : std::unexpected(data.error()));
    const ledger::ChainTransaction transaction{
        .chain = place_.chain,
        .nonce = look.nonce,
        .gas_limit = std::min(gas, gas_max) / 4 * 5,
        .max_fee = fee->max,
        .priority_fee = fee->tip,
        .to = place_.contract,
        .value = 0,
        .data = *data,
    };
    submitter_.wrote(sign_transaction(transaction, key_), anchor.size, *fee, input);
    return true;
}

// The contract wants the proof from its newest anchor. The signatures do not depend on it.
Result<Bytes> ChainSource::data_for(
    const ledger::ContractAnchor& anchor,
    const ledger::ChainSignatures& signatures,
    const ContractState& look
) const {
    const auto view = tools().view();
    if (view->head().size < anchor.size) {
        return refuse(ErrorCode::behind, "this node lost the end of its ledger, and is getting it");
    }
    const std::vector<Hash> proof = view->consistency(look.newest.anchor.size, anchor.size);
    return proven_anchor_data(anchor, signatures, look.newest.threshold, proof);
}

// The signatures that the contract will accept. Fewer than its threshold while members are still
// signing, and an error when that takes too long.
Result<ledger::ChainSignatures> ChainSource::signatures_for(const ChainSubmitter::Input& input) {
    const ledger::ContractHead& head = input.look.newest;
    if (signer_set_ != head.signer_set) {
        signer_set_ = head.signer_set;
        signers_.clear();
        successor_.reset();
    }
    ledger::ChainSignatures accepted;
    const MemberSignatures came = members_.signatures(submitter_.memory().planned);
    for (const auto& [address, signature] : came.signatures) {
        if (!signers_.contains(address)) {
            TRY_ASSIGN(const auto answer, contract_->is_signer(address, signer_set_));
            signers_[address] = answer;
        }
        if (signers_[address]) {
            accepted[address] = signature;
        }
    }
    if (accepted.size() >= head.threshold) {
        lacking_since_.reset();
        return accepted;
    }
    lacking_since_ = lacking_since_.value_or(input.now);
    if (input.now - *lacking_since_ < signing_ms) {
        return accepted;
    }
    if (accepted.empty()) {
        TRY(check_not_left());
    }
    if (accepted.empty() && head.threshold == 1) {
        return refuse(
            ErrorCode::behind,
            "no signer of the contract {} signed{}{}. The members have probably left this "
            "contract: ask them for the new address",
            to_text(place_.contract),
            came.refusals.empty() ? "" : ": ",
            came.refusals
        );
    }
    return refuse(
        ErrorCode::behind,
        "the contract wants the signatures of {} members, and {} of its signers signed{}{}",
        head.threshold,
        accepted.size(),
        came.refusals.empty() ? "" : ": ",
        came.refusals
    );
}

// Members leave a contract by making its successor the only signer.
Status ChainSource::check_not_left() {
    if (!successor_ && look_.newest.threshold == 1) {
        successor_ = contract_->successor();
    }
    if (!successor_) {
        return {};
    }
    return refuse(
        ErrorCode::bad_request,
        "the members have left the contract {} to {}. Set `chain.contract` to the new one, and "
        "restart this node",
        to_text(place_.contract),
        to_text(*successor_)
    );
}

Status ChainSource::refuse_first_contract() {
    TRY(check_not_left());
    return refuse(ErrorCode::bad_request, "{}", first_contract_alarm(place_.contract));
}

Status ChainSource::remember() {
    std::string text = to_text(submitter_.memory());
    if (text == stored_) {
        return {};
    }
    TRY(make_directory(folder_of(memory_file())));
    TRY(write_file(memory_file(), text, public_mode, Existing::replace));
    stored_ = std::move(text);
    return {};
}

ChainPolling::ChainPolling(TimeMs every)
    : idle_(std::clamp<TimeMs>(every / 12, min_pause, 300'000)),
      busy_(std::clamp<TimeMs>(every / 120, min_pause, 30'000)) {}

ChainPolling::Step ChainPolling::next(TimeMs now, bool is_busy) const {
    if (now < retry_at_) {
        return Step::wait;
    }
    const bool is_final_now = final_at_ != 0 && now >= final_at_;
    const TimeMs lasts = is_busy ? busy_ : look_lasts;
    if (!has_looked_ || is_final_now || now >= looked_at_ + lasts) {
        return Step::look;
    }
    return now >= asked_at_ + idle_ ? Step::glance : Step::wait;
}

void ChainPolling::looked(TimeMs now, const ContractState& look) {
    glanced(now);
    has_looked_ = true;
    looked_at_ = now;
    if (look.settled.anchors == look.newest.anchors) {
        final_at_ = 0;
    } else if (look.newest.anchors != anchors_) {
        // The clocks of some chains are ahead.
        final_at_ = std::min(look.time, now) + look.final_after;
    }
    if (final_at_ != 0) {
        final_at_ = std::max(final_at_, now + std::clamp(look.final_after / 6, busy_, idle_));
    }
    anchors_ = look.newest.anchors;
}

void ChainPolling::succeeded() {
    retry_at_ = 0;
    failures_ = 0;
}

void ChainPolling::failed(TimeMs now) {
    retry_at_ = now + std::min(idle_, busy_ << std::min(failures_, doublings_max));
    ++failures_;
}

std::chrono::milliseconds ChainPolling::pause() const {
    return std::chrono::milliseconds(std::min<TimeMs>(busy_, 1'000));
}

}  // namespace tanji::node
