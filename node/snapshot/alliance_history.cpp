#include "node/snapshot/alliance_history.h"

#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/handovers.h"
#include "ledger/log/merkle.h"
#include "ledger/verify/audit/replay.h"
#include "node/base/file.h"
#include "node/replica/cosigner_set.h"
#include "node/replica/forwarding.h"
#include "node/snapshot/handover_exchange.h"
#include "node/snapshot/offer.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::size_t page_bytes = 1U << 20U;
constexpr std::size_t leaves_per_page = 256;
constexpr std::size_t looked_at_max = 4'096;  // leaves about merchants are skipped

Result<AllianceHistory> follow(
    const ledger::View& view, const ledger::Genesis& genesis, AllianceQuery query
) {
    AllianceHistory history(genesis);
    while (query.from < query.size) {
        AllianceReply page = alliance_page(view, query);
        if (page.next == 0) {
            return refuse(ErrorCode::internal, "there are fewer than {} leaves here", query.size);
        }
        for (ProvenLeaf& each : page.leaves) {
            TRY(history.add(std::move(each)));
        }
        query.from = page.next;
    }
    return history;
}

constexpr std::size_t decisions_bytes_max = 64U << 20U;

constexpr TimeMs answer_ms = 10'000;  // then another node is asked
// The same for all pages together, so that a dishonest node cannot keep this one busy for ever.
constexpr TimeMs all_answers_ms = 600'000;
constexpr TimeMs offer_ms = 30'000;  // how long an offer counts
constexpr TimeMs ask_others_ms = 2'000;
constexpr TimeMs try_again_ms = 10'000;  // for the same node
// More than the decisions of many years. Limits what a dishonest node can make this one read.
constexpr std::uint64_t bytes_max = std::uint64_t{1} << 30U;

// Programs before protocol 3 name only the certificate that covers the snapshot.
const std::string& newest_note(const ManifestReply& offer) {
    return offer.newest.empty() ? offer.note : offer.newest;
}

std::optional<ledger::Checkpoint> newest_checkpoint(const ManifestReply& offer) {
    auto checkpoint = ledger::checkpoint_in(newest_note(offer));
    return checkpoint ? std::optional(std::move(*checkpoint)) : std::nullopt;
}

bool is_in_tree(const ProvenLeaf& leaf, const ledger::Checkpoint& tree) {
    const Hash hash = ledger::leaf_hash(leaf.text);
    return ledger::verify_inclusion(leaf.leaf, tree.size, hash, leaf.path, tree.root).has_value();
}

}  // namespace

Status AllianceHistory::add(ProvenLeaf decision) {
    const auto refused = [&](const Error& why) {
        return refuse(ErrorCode::internal, "leaf {}: {}", decision.leaf, why.detail);
    };
    const auto read = ledger::read_leaf(decision.text);
    if (!read) {
        return refused(read.error());
    }
    if (auto fed = ledger::feed_decided(replay_, genesis_, *read, decision.leaf); !fed) {
        return refused(fed.error());
    }
    decisions_.push_back(std::move(decision));
    return {};
}

bool AllianceHistory::is_endorsed(
    const ledger::MembershipHistory& pinned, const std::optional<Hash>& confirmed_policy
) const {
    const ledger::MembershipHistory& claimed = membership_history();
    const auto tree = ledger::checkpoint_in(proof_.note);
    const auto is_included = [&](const ProvenLeaf& each) { return is_in_tree(each, *tree); };
    if (!tree || !std::ranges::all_of(decisions_, is_included) ||
        !ledger::have_cosigned(ledger::voters_of(claimed, claimed.newest()), proof_.note)) {
        return false;
    }
    const auto endorsement = ledger::endorsement_of(
        claimed, proof_.note, proof_.handovers, cosigner_set_of(pinned).pinned, confirmed_policy
    );
    return endorsement && *endorsement == ledger::Endorsement::quorum;
}

AllianceReply alliance_page(const ledger::View& view, const AllianceQuery& query) {
    if (query.size == handovers_only) {
        return handover_page(view, query.from);
    }
    AllianceReply page = {.size = query.size, .from = query.from, .next = 0, .leaves = {}};
    if (query.size > view.head().size) {
        return page;
    }
    std::size_t bytes = 0;
    const LeafIndex first = std::max<LeafIndex>(query.from, 1);  // 0 is genesis
    const std::vector<LeafIndex> found = view.decisions(first, looked_at_max);
    for (const LeafIndex index : found) {
        const bool is_full = bytes >= page_bytes || page.leaves.size() == leaves_per_page;
        if (index >= query.size || is_full) {
            page.next = std::min(index, query.size);
            return page;
        }
        std::string text = *view.leaf_text(index);
        const auto leaf = ledger::read_leaf(text);
        assert(leaf.has_value());
        if (query.shops || !ledger::is_about_shop(view, *leaf)) {
            bytes += text.size();
            page.leaves.push_back({
                .leaf = index,
                .text = std::move(text),
                .path = view.inclusion(index, query.size),
            });
        }
    }
    page.next = found.size() == looked_at_max ? found.back() + 1 : query.size;
    return page;
}

// Decisions rarely concern merchants, and a city has thousands of them. So their leaves are read
// only if the others do not follow without them.
Result<AllianceHistory> alliance_history(
    const ledger::View& view, TreeSize size, const ledger::Genesis& genesis
) {
    auto history = follow(view, genesis, {.size = size, .from = 0, .shops = false});
    return history ? std::move(history)
                   : follow(view, genesis, {.size = size, .from = 0, .shops = true});
}

Result<AllianceHistory> alliance_history(
    const ledger::View& view, AllianceProof proof, const ledger::Genesis& genesis
) {
    TRY_ASSIGN(const ledger::Checkpoint tree, ledger::checkpoint_in(proof.note));
    auto history = alliance_history(view, tree.size, genesis);
    if (history) {
        history->set_proof(std::move(proof));
    }
    return history;
}

AllianceProof alliance_proof(const ledger::View& view) {
    const auto certificate = view.certificate();
    if (!certificate) {
        return {};
    }
    AllianceProof proof = {.note = certificate->note};
    const ledger::MembershipHistory history = view.membership_history();
    for (const ledger::MembershipRow& row : history.memberships) {
        if (auto handover = ledger::handover_proof(view, history, row)) {
            proof.handovers.push_back(std::move(*handover));
        }
    }
    return proof;
}

std::string alliance_file(const std::string& data_dir) {
    return data_dir + "/alliance.json";
}

Result<StoredAlliance> read_alliance(const std::string& path, const Hash& ledger) {
    StoredAlliance stored;
    TRY_ASSIGN(const auto text, read_file(path, decisions_bytes_max));
    if (!text) {
        return stored;
    }
    const auto file = parse_json(*text);
    if (!file) {
        return refuse(ErrorCode::internal, "{}: {}", path, file.error().detail);
    }
    if (file->text_in("ledger") != ledger.hex()) {
        return refuse(ErrorCode::internal, "{} does not belong to ledger {}", path, ledger.hex());
    }
    stored.membership = tanji::number_of(*file, "membership");
    for (const JsonValue& entry : tanji::list_of(*file, "decisions")) {
        ProvenLeaf& decision = stored.decisions.emplace_back();
        decision.leaf = tanji::number_of(entry, "leaf");
        decision.text = entry.text_in("text");
        for (const JsonValue& step : tanji::list_of(entry, "path")) {
            const auto hash = Hash::from_hex(step.string() != nullptr ? *step.string() : "");
            decision.path.push_back(hash.value_or(Hash{}));
        }
    }
    stored.proof.note = file->text_in("checkpoint");
    for (const JsonValue& handover : tanji::list_of(*file, "handovers")) {
        stored.proof.handovers.push_back(ledger::read_handover(handover));
    }
    return stored;
}

Result<AllianceHistory> follow_alliance(StoredAlliance stored, const ledger::Genesis& genesis) {
    AllianceHistory history(genesis);
    LeafIndex previous = 0;
    for (ProvenLeaf& decision : stored.decisions) {
        if (decision.leaf <= std::exchange(previous, decision.leaf)) {
            return refuse(ErrorCode::internal, "leaf {} is out of order", decision.leaf);
        }
        TRY(history.add(std::move(decision)));
    }
    history.set_proof(std::move(stored.proof));
    return history;
}

Status write_alliance(const std::string& path, const Hash& ledger, const AllianceHistory& history) {
    JsonWriter out;
    out.open_object()
        .member("ledger", ledger.hex())
        .member("membership", history.membership())
        .name("decisions")
        .open_array();
    for (const ProvenLeaf& decision : history.decisions()) {
        out.open_object().member("leaf", decision.leaf).member("text", decision.text);
        out.name("path").open_array();
        for (const Hash& step : decision.path) {
            out.string(step.hex());
        }
        out.close_array().close_object();
    }
    out.close_array().member("checkpoint", history.proof().note).name("handovers").open_array();
    for (const ledger::HandoverProof& each : history.proof().handovers) {
        out.open_object().member("leaf", each.leaf).member("proof", each.proof).close_object();
    }
    const std::string text = out.close_array().close_object().take() + "\n";
    if (text.size() > decisions_bytes_max) {
        return refuse(
            ErrorCode::internal, "{} would have {} bytes, which is too long", path, text.size()
        );
    }
    return write_file(path, text, secret_mode, Existing::replace);
}

std::string AllianceFetch::Offer::subject() const {
    return reply.manifest.empty() ? "the newest membership"
                                  : fmt::format("membership {}", manifest.membership);
}

void AllianceFetch::offered(consensus::NodeId from, const ManifestReply& offer, TimeMs now) {
    const auto manifest = ledger::decode_manifest(offer.manifest);
    auto newest = newest_checkpoint(offer);
    if (!manifest || manifest->ledger != dependencies_.genesis.ledger || !newest ||
        newest->size == 0) {
        return;
    }
    const TimeMs tried = offers_.contains(from) ? offers_[from].tried : 0;
    offers_[from] = {
        .reply = offer,
        .manifest = *manifest,
        .newest = std::move(*newest),
        .heard = now,
        .tried = tried,
    };
    if (is_over(ask_again_, now)) {
        // The node that offered it may be unable to prove it.
        ask_again_ = now + ask_others_ms;
        for (const consensus::NodeId peer : dependencies_.peers()) {
            if (!offers_.contains(peer)) {
                dependencies_.send(peer, ManifestQuery{.block = offer.block});
            }
        }
    }
    if (!asked_) {
        ask_next(now);
    }
}

void AllianceFetch::certified(consensus::NodeId from, const std::string& note, TimeMs now) {
    auto newest = ledger::checkpoint_in(note);
    if (!newest || newest->size == 0) {
        return;
    }
    Offer& offer = offers_[from];
    if (offer.reply.manifest.empty()) {
        offer.reply.note = note;
        offer.newest = std::move(*newest);
        offer.heard = now;
    }
    if (!asked_) {
        ask_next(now);
    }
}

// Asks the node that was asked longest ago.
void AllianceFetch::ask_next(TimeMs now) {
    asked_.reset();
    std::erase_if(offers_, [&](const auto& each) { return now - each.second.heard > offer_ms; });
    const auto next =
        std::ranges::min_element(offers_, {}, [](const auto& each) { return each.second.tried; });
    const bool may_ask =
        next != offers_.end() &&
        (next->second.tried == 0 || has_passed(next->second.tried, try_again_ms, now));
    if (may_ask) {
        next->second.tried = now;
        ask(next->first, next->second, false, now);
    }
}

void AllianceFetch::ask(consensus::NodeId node, const Offer& offer, bool shops, TimeMs now) {
    const AllianceQuery query = {.size = offer.newest.size, .from = 0, .shops = shops};
    asked_.emplace(Asked{
        .node = node,
        .offer = offer,
        .history = AllianceHistory(dependencies_.genesis),
        .query = query,
        .begun = now,
        .until = now + answer_ms,
    });
    dependencies_.send(node, query);
}

void AllianceFetch::received(consensus::NodeId from, const AllianceReply& page, TimeMs now) {
    if (!asked_ || from != asked_->node || page.size != asked_->query.size ||
        page.from != asked_->query.from) {
        return;
    }
    if (page.size == handovers_only) {
        take_handovers(page, now);
        return;
    }
    if (auto taken = take(page); !taken) {
        refuse(taken.error().detail, now);
        return;
    }
    if (page.next < page.size) {
        asked_->query.from = page.next;
        asked_->until = now + answer_ms;
        dependencies_.send(from, asked_->query);
        return;
    }
    if (auto finished = finish(); !finished) {
        refuse(finished.error().detail, now);
        return;
    }
    conclude(now);
}

void AllianceFetch::ask_for_handovers(LeafIndex from, TimeMs now) {
    // With `shops`, a refusal is final: the leaves about merchants would not change it.
    asked_->query = {.size = handovers_only, .from = from, .shops = true};
    asked_->until = now + answer_ms;
    dependencies_.send(asked_->node, asked_->query);
}

void AllianceFetch::take_handovers(const AllianceReply& page, TimeMs now) {
    std::ranges::transform(page.leaves, std::back_inserter(asked_->handovers), handover_in);
    if (page.next > page.from && asked_->handovers.size() < asked_->history.membership()) {
        ask_for_handovers(page.next, now);
    } else {
        conclude(now);
    }
}

void AllianceFetch::conclude(TimeMs now) {
    const ledger::Pinned pinned =
        dependencies_.pinned != nullptr
            ? *dependencies_.pinned
            : cosigner_set_of(ledger::genesis_memberships(dependencies_.genesis)).pinned;
    const auto endorsement = ledger::endorsement_of(
        asked_->history.membership_history(),
        newest_note(asked_->offer.reply),
        asked_->handovers,
        pinned,
        dependencies_.confirmation.policy
    );
    if (!endorsement || *endorsement == ledger::Endorsement::retired) {
        refuse(endorsement ? "newer voters are known here" : endorsement.error().detail, now);
        return;
    }
    if (*endorsement == ledger::Endorsement::none) {
        if (asked_->query.size != handovers_only) {
            ask_for_handovers(0, now);
            return;
        }
        refuse(
            "no quorum of the known voters has signed it. Ask two members for the digest of their "
            "policy, and set node.confirmed_policy",
            now
        );
        return;
    }
    asked_->history.set_proof({newest_note(asked_->offer.reply), asked_->handovers});
    const Asked proven = std::move(*asked_);
    asked_.reset();
    offers_.clear();
    dependencies_.learned(proven.node, proven.history, proven.offer.reply);
}

Status AllianceFetch::take(const AllianceReply& page) {
    if (page.next <= page.from || page.next > page.size) {
        return tanji::refuse(ErrorCode::internal, "the list of decisions has a gap");
    }
    LeafIndex min = std::max<LeafIndex>(page.from, 1);
    for (const ProvenLeaf& each : page.leaves) {
        const bool is_next = each.leaf >= min && each.leaf < page.next;
        if (!is_next || !is_in_tree(each, asked_->offer.newest)) {
            return tanji::refuse(
                ErrorCode::internal, "leaf {} is not in the certified tree", each.leaf
            );
        }
        min = each.leaf + 1;
        asked_->bytes += each.text.size();
        if (asked_->bytes > bytes_max) {
            return tanji::refuse(ErrorCode::internal, "there are too many decisions");
        }
        TRY(asked_->history.add(each));
    }
    return {};
}

// Whether the decisions lead to the voters that made both certificates.
Status AllianceFetch::finish() const {
    const std::uint64_t reached = asked_->history.membership();
    const std::uint64_t wanted = asked_->offer.manifest.membership;
    if (reached < wanted) {
        return tanji::refuse(
            ErrorCode::internal, "the decisions lead to membership {}, not to {}", reached, wanted
        );
    }
    const CosignerSet voters = cosigner_set_of(asked_->history.membership_history());
    const ManifestReply& offer = asked_->offer.reply;
    if (!offer.manifest.empty()) {
        TRY(check_offer(offer, voters));
    }
    if (is_of_unknown_voters(offer, voters) || !is_certified_by(offer.note, voters)) {
        return tanji::refuse(
            ErrorCode::internal,
            "the voters of membership {} did not make its newest certificate",
            reached
        );
    }
    return {};
}

// Leaves about merchants are left out at first. Sometimes others do not follow without them.
void AllianceFetch::refuse(const std::string& why, TimeMs now) {
    const Asked failed = std::move(*asked_);
    if (!failed.query.shops) {
        ask(failed.node, failed.offer, true, now);
        return;
    }
    alarm_once(
        failed,
        "alliance.refused",
        fmt::format("it does not prove who takes part in {}: {}", failed.offer.subject(), why)
    );
    ask_next(now);
}

void AllianceFetch::tick(TimeMs now) {
    if (asked_ && (is_over(asked_->until, now) || has_passed(asked_->begun, all_answers_ms, now))) {
        alarm_once(
            *asked_,
            "alliance.no_answer",
            "it does not say who takes part in " + asked_->offer.subject()
        );
        asked_.reset();
    }
    if (!asked_) {
        ask_next(now);
    }
}

// Once for each node and membership, because the node is asked again and again.
void AllianceFetch::alarm_once(
    const Asked& about, std::string_view event, const std::string& message
) {
    const std::string subject = about.offer.subject();
    if (std::exchange(alarmed_[about.node], subject) != subject) {
        dependencies_.alarm(about.node, event, message);
    }
}

std::string AllianceFetch::waits_for() const {
    if (offers_.empty()) {
        return {};
    }
    const Offer& newest = std::ranges::max_element(offers_, {}, [](const auto& each) {
                              return each.second.manifest.membership;
                          })->second;
    return fmt::format(
        "a proof of who takes part since {}, {}",
        newest.subject(),
        asked_ ? fmt::format("asked of node {}", asked_->node) : "which no node has given yet"
    );
}

}  // namespace tanji::node
