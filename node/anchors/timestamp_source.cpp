#include "node/anchors/timestamp_source.h"

#include "node/base/file.h"

#include <algorithm>
#include <limits>

namespace tanji::node {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds between_renewals(15'000);  // authorities limit the number of requests
constexpr TimeMs renewed_before_ms = 30 * ms_per_day;
constexpr std::size_t every_anchor = std::numeric_limits<std::size_t>::max();
constexpr TimeMs never = std::numeric_limits<TimeMs>::max();
constexpr std::size_t roots_bytes_max = 4U << 20U;

}  // namespace

std::string timestamp_source_name(std::string_view url) {
    const std::size_t scheme = url.find("://");
    url.remove_prefix(scheme == std::string_view::npos ? 0 : scheme + 3);
    url = url.substr(0, url.find_first_of("?#"));
    url.remove_prefix(url.substr(0, url.find('/')).find_last_of('@') + 1);
    while (url.ends_with('/')) {
        url.remove_suffix(1);
    }
    return std::string(url);
}

std::vector<std::unique_ptr<AnchorSource>> timestamp_sources(
    const TimestampSettings& settings, const AnchorContext& tools
) {
    std::vector<std::unique_ptr<AnchorSource>> sources;
    for (const std::string& url : settings.urls) {
        const api::SplitUrl parts = api::split_url(url);
        sources.push_back(std::make_unique<TimestampSource>(TimestampSource::Dependencies{
            .tools = tools,
            .name = timestamp_source_name(url),
            .target = parts.target,
            .ca_file = settings.ca_file,
            .every = settings.every_s * ms_per_s,
            .send = requests_to(parts.server, ledger::timestamp_bytes_max),
        }));
    }
    return sources;
}

TimestampSource::TimestampSource(Dependencies parts)
    : StoredSource(
          std::move(parts.tools), ledger::AnchorKind::timestamp, std::move(parts.name), parts.every
      ),
      target_(std::move(parts.target)),
      ca_file_(std::move(parts.ca_file)),
      send_(std::move(parts.send)),
      // the clock of the authority may be ahead
      stamped_at_(std::min(state().time, tools().now())) {}

milliseconds TimestampSource::work(const std::stop_token&) {
    const auto view = tools().view();
    static_cast<void>(compare_with_past(*view));  // refuses nothing
    const bool stamps = is_due(*view);
    const auto done = stamps || renews_ ? attempt(*view, stamps) : false;
    judge_delay(is_due(*view), every());  // a whole stamp was missed
    const milliseconds pause = conclude(done);
    const bool has_renewed = done && *done && !stamps;
    return has_renewed ? std::min(between_renewals, milliseconds(every())) : pause;
}

// Whether the ledger has grown since the last stamp, and that one is old enough.
bool TimestampSource::is_due(const ledger::View& view) const {
    const TimeMs now = tools().now();
    const auto& newest = view.certificate();
    return newest && newest->size != state().size &&
           (now >= stamped_at_ + every() || now < stamped_at_);
}

Result<bool> TimestampSource::attempt(const ledger::View& view, bool stamps) {
    TRY_ASSIGN(auto pem, read_file(ca_file_, roots_bytes_max));
    if (!pem) {
        return refuse(ErrorCode::internal, "there is no file {} (timestamps.ca_file)", ca_file_);
    }
    trusted_roots_pem_ = std::move(*pem);
    return stamps ? stamp(view.certificate()->note) : renew_some();
}

Result<bool> TimestampSource::stamp(const std::string& note) {
    TRY_ASSIGN(auto answer, ask(note));
    ledger::Anchor anchor{
        .kind = ledger::AnchorKind::timestamp,
        .source = state().source,
        .note = note,
        .time = answer.proven.time,
        .proof = std::move(answer.response),
    };
    TRY(prove_timestamp(anchor, trusted_roots_pem_));  // readers are stricter than OpenSSL
    TRY(persist(anchor));
    stamped_at_ = tools().now();
    certificate_expiry_ = answer.proven.certificate_ends;
    renews_ = true;
    return true;
}

Result<TimestampSource::Answer> TimestampSource::ask(ByteView stamped) const {
    const Bytes request = ledger::make_timestamp_request(stamped).value();
    TRY_ASSIGN(auto reply, send_(post_request(target_, "application/timestamp-query", request)));
    if (reply.status != 200) {
        return refuse(
            ErrorCode::bad_request,
            "the time stamp authority answered {}{}",
            reply.status,
            response_excerpt(reply.body)
        );
    }
    TRY_ASSIGN(auto proven, ledger::check_timestamp_reply(request, reply.body, trusted_roots_pem_));
    return Answer{.response = std::move(reply.body), .proven = std::move(proven)};
}

// --- Renewing ------------------------------------------------------------------------------------

// Renews as many stamps as fit into one list.
Result<bool> TimestampSource::renew_some() {
    std::vector<ledger::Anchor> anchors = to_renew();
    renews_ = !anchors.empty();
    if (anchors.empty()) {
        return true;
    }
    std::vector<ledger::TimestampProof> proofs;
    std::vector<Bytes> newest;
    for (const ledger::Anchor& anchor : anchors) {
        const auto& proof = proofs.emplace_back(ledger::read_timestamp_proof(anchor.proof).value());
        newest.push_back(proof.renewals.empty() ? proof.response : proof.renewals.back().response);
    }
    const std::string list = ledger::renewal_list(newest);
    TRY_ASSIGN(auto answer, ask(list));
    for (std::size_t i = 0; i < anchors.size(); ++i) {
        proofs[i].renewals.push_back({.list = list, .response = answer.response});
        anchors[i].proof = to_bytes(proofs[i]);
        TRY(prove_timestamp(anchors[i], trusted_roots_pem_));
        TRY(tools().store.renew(anchors[i]));
        ends_[id_of(anchors[i])] = certificate_expiry_;
    }
    return true;
}

// Stored stamps whose certificates end soon. Reads each stamp once.
std::vector<ledger::Anchor> TimestampSource::to_renew() {
    const TimeMs now = tools().now();
    const TimeMs limit = std::min(now + renewed_before_ms, certificate_expiry_);
    std::vector<ledger::Anchor> found;
    for (const AnchorEntry& entry :
         tools().store.list({.kind = ledger::AnchorKind::timestamp, .limit = every_anchor})) {
        const auto known = ends_.find(entry.id);
        if (known != ends_.end() && known->second >= limit) {
            continue;
        }
        // Another source may have renewed it meanwhile.
        auto anchor = tools().store.find(entry.id);
        const auto proven = anchor ? prove_timestamp(*anchor, trusted_roots_pem_)
                                   : Result<ledger::ProvenTimestamp>();
        const TimeMs end = proven ? proven->certificate_ends : 0;
        const bool is_too_late = end <= now;
        ends_[entry.id] = is_too_late ? never : end;
        if (!is_too_late && end < limit) {
            found.push_back(std::move(*anchor));
            if (found.size() == ledger::renewed_stamps_max) {
                break;
            }
        }
    }
    return found;
}

}  // namespace tanji::node
