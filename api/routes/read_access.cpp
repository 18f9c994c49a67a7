#include "api/routes/read_access.h"

#include "api/routes/handlers.h"
#include "api/routes/sales.h"
#include "api/server/credentials.h"
#include "api/views/log_json.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/scheme.h"

#include <algorithm>

namespace tanji::api {
namespace {

// Once for a request, though its handler may look at two views.
void note(const Request& request, AllowedRead read) {
    if (std::ranges::find(request.reads, read) == request.reads.end()) {
        request.reads.push_back(std::move(read));
    }
}

// Whose grants a route accepts.
enum class Grantors : std::uint8_t { readers, tills_too, services_and_tills };

// Whether the key may sign read grants now. Of a member's keys, those of governors may not, those
// of tills only on point-of-sale routes, and a suspended member signs nothing.
bool may_grant(const ledger::View& view, const ledger::KeyRow& key, TimeMs now, Grantors grantors) {
    if (grantors == Grantors::services_and_tills && !key.is_service() && !key.till) {
        return false;
    }
    const bool reads = key.command || key.reader || key.is_service() ||
                       (key.till && grantors != Grantors::readers);
    const bool has_purpose = !key.of_member() || (reads && !is_suspended(view, key.owner));
    return has_purpose && key.valid_at(now);
}

Result<Grant> verified_grant(
    const Request& request, const ledger::View& view, Grantors grantors = Grantors::readers
) {
    // A key is valid from the time of its block, and this node's clock may be behind that time.
    const TimeMs now = std::max(request.received, view.head().time);
    const FindKey find = [&](const Account& of, const KeyId& id) -> std::optional<PublicKey> {
        const auto key = find_key(view, id);
        return key && key->owner == of.text() && may_grant(view, *key, now, grantors)
                   ? std::optional(key->key)
                   : std::nullopt;
    };
    return check_grant(request.grant, view.head().ledger, request.received, find, view.head().time);
}

// The member for whom a token reads here, or nobody. The scope `stream` covers only two routes.
std::string token_member(const Request& request) {
    const Principal& token = request.principal;
    const bool is_out_of_scope = token.may_stream && !token.may_read &&
                                 request.route->pattern != "/v1/events" &&
                                 request.route->pattern != "/v1/notices";
    return is_out_of_scope ? std::string() : token.member;
}

bool is_by_service_key(const ledger::View& view, const Grant& grant) {
    return find_key(view, grant.key)->is_service();
}

Result<MemberReader> authenticated_member(
    const Request& request, const ledger::View& view, Grantors grantors
) {
    if (request.grant.empty()) {
        TRY_ASSIGN(auto member, member_of(request));
        return MemberReader{.member = member, .credential = request.principal.token_id};
    }
    TRY_ASSIGN(auto grant, verified_grant(request, view, grantors));
    if (!grant.account.is_member() || !grant.covers("account")) {
        return refuse(
            ErrorCode::forbidden, "this endpoint needs a read grant of a member, for `account`"
        );
    }
    return MemberReader{.member = grant.account.text(), .credential = grant.key.hex()};
}

Status check_purpose(const Request& request) {
    constexpr std::size_t purpose_bytes_max = 128;
    const std::string_view purpose = stated_purpose(request);
    if (purpose.empty() || purpose.size() > purpose_bytes_max) {
        return refuse(
            ErrorCode::bad_request,
            "Tanji-Purpose must state the purpose of the read in 1 to {} characters",
            purpose_bytes_max
        );
    }
    return {};
}

// Allows members with a task in the batch. Without `read`, the answer shows nothing of its people.
Status authorize_batch(
    const Request& request,
    const ledger::View& view,
    const CommandId& id,
    const ledger::BatchRow& batch,
    std::optional<PersonRead> read
) {
    TRY_ASSIGN(auto reader, authorize_member(request, view));
    TRY_ASSIGN(auto task, task_in_batch(request, view, batch, reader.member));
    if (read && read->what == PersonalData::records) {
        TRY(check_purpose(request));
    }
    if (read) {
        read->batch = id;
        read->member = reader.member;
        read->task = task;
        note_shown(request, *read);
    }
    log_read(request, reader, id.hex());
    return {};
}

bool is_frozen(const ledger::View& view, std::string_view account) {
    const auto guard = find_guard(view, account);
    return guard && guard->is_frozen(view.head().time);
}

}  // namespace

Result<std::string> member_of(const Request& request) {
    if (token_member(request).empty()) {
        return refuse(ErrorCode::forbidden, "this endpoint needs the token of a member");
    }
    return request.principal.member;
}

std::string acting_member(const Request& request, const ledger::View& view) {
    if (request.grant.empty()) {
        return token_member(request);
    }
    const auto grant = verified_grant(request, view, Grantors::services_and_tills);
    return grant && is_by_service_key(view, *grant) ? grant->account.text() : std::string();
}

Status check_member_credential(
    const Request& request, const ledger::View& view, std::string_view scope
) {
    if (request.grant.empty()) {
        TRY(member_of(request));
        return {};
    }
    TRY_ASSIGN(const auto grant, verified_grant(request, view, Grantors::tills_too));
    if (!is_by_service_key(view, grant) || !grant.covers(scope)) {
        return refuse(
            ErrorCode::forbidden,
            "this needs a member token, or a read grant for `{}` that a service key signed",
            scope
        );
    }
    return {};
}

bool is_still_authorized(
    Context& context, const Request& request, const std::function<void(const Request&)>& authorize
) {
    Request repeated = request;
    repeated.received = context.service.now_ms();
    try {
        const auto bearer = bearer_token(request.field("authorization"));
        if (bearer && request.grant.empty()) {
            repeated.principal =
                or_refuse(check_member_token(*bearer, context.service.tokens(), repeated.received));
        }
        authorize(repeated);
        return true;
    } catch (const Refused&) {
        return false;
    }
}

std::optional<MemberReader> token_with_scope(
    Context& context, const Request& request, std::string_view scope
) {
    for (const MemberToken& token : context.service.tokens()) {
        if (token.id == request.principal.token_id && std::ranges::count(token.scopes, scope) > 0) {
            return MemberReader{.member = token.member, .credential = token.id};
        }
    }
    return std::nullopt;
}

bool is_registrar_of(const ledger::Member& member, const ledger::Scheme& scheme, TimeMs now) {
    return scheme.registrar == member.member ||
           member.grant(ledger::Role::registrar, scheme.scheme, now) != nullptr;
}

void charge_grant_to_member(Context& context, const Request& request) {
    if (request.grant.empty() || !request.route->blocking ||
        context.rate_limits.payer_of_grant(request)) {
        return;
    }
    const auto view = context.service.local();
    if (const auto grant = verified_grant(request, *view, Grantors::services_and_tills)) {
        context.rate_limits.remember_grant(request.grant, grant->account.text(), grant->not_after);
    }
}

void log_read(const Request& request, std::string_view object) {
    note(request, {.credential = request.principal.token_id, .object = std::string(object)});
}

Result<MemberReader> authorize_member(const Request& request, const ledger::View& view) {
    return authenticated_member(request, view, Grantors::readers);
}

Result<PosReader> authorize_pos(const Request& request, const ledger::View& view) {
    TRY_ASSIGN(auto reader, authenticated_member(request, view, Grantors::tills_too));
    const auto id = KeyId::from_hex(reader.credential);
    const auto key = request.grant.empty() || !id ? std::nullopt : find_key(view, *id);
    const bool is_till = key && key->till && !key->reader;
    return PosReader{.reader = reader, .till = is_till ? id : std::nullopt};
}

void check_merchant_access(
    const ledger::View& view, const MemberReader& reader, std::string_view merchant
) {
    if (!is_responsible_for(view, reader.member, merchant)) {
        throw Refused(refuse(ErrorCode::forbidden, "the credential belongs to {}", reader.member));
    }
}

void log_read(const Request& request, const MemberReader& reader, std::string_view object) {
    note(request, {.credential = reader.credential, .object = std::string(object)});
}

Result<TimeMs> may_read_account(
    const Request& request,
    const ledger::View& view,
    std::string_view account,
    std::string_view scope
) {
    std::string member = token_member(request);  // or the account of a holder's grant
    std::string credential = request.principal.token_id;
    TimeMs until = ledger::time_never;
    if (!request.grant.empty()) {
        TRY_ASSIGN(auto grant, verified_grant(request, view));
        member = grant.account.text();
        credential = grant.key.hex();
        until = grant.not_after;
        if (!grant.covers(scope) ||
            (!is_responsible_for(view, member, account) && !is_by_service_key(view, grant))) {
            return refuse(
                ErrorCode::forbidden, "the read grant does not cover this account or scope"
            );
        }
    }
    const auto row = find_account(view, account);
    const auto user = UserId::from_hex(account);  // no shop has such a name
    // An erased purchase has an empty account, and a caller without a token an empty name.
    if (member.empty() || (user ? member != account : !is_responsible_for(view, member, account))) {
        if (!row) {
            return refuse(
                ErrorCode::forbidden, "the token's member is not the account's custodian"
            );
        }
        TRY(check_custody(view, *row, member));
        note_shown(
            request,
            {
                .account = user,
                .member = member,
                .task = Task::custodian,
                .what = data_of_scope(scope),
            }
        );
    } else if (user && scope == "records" && is_frozen(view, account)) {
        // A thief may have the key, and must not follow the holder's rides.
        return refuse(ErrorCode::account_frozen, "the account is frozen");
    }
    note(request, {.credential = credential, .object = std::string(account), .is_account = true});
    return until;
}

std::optional<std::string> granted_account(const Request& request, const ledger::View& view) {
    const auto grant = request.grant.empty() ? Result<Grant>() : verified_grant(request, view);
    const bool is_own = grant && !request.grant.empty() && !is_by_service_key(view, *grant);
    return is_own ? std::optional(grant->account.text()) : std::nullopt;
}

void authorize_account(const Request& request, const ledger::View& view, std::string_view scope) {
    const std::string& account = request.path_param("account");
    or_refuse(may_read_account(request, view, account, scope));
    if (!find_account(view, account) && !find_member(view, account)) {
        throw Refused(refuse(ErrorCode::not_found, "there is no account {}", account));
    }
}

Status may_read_batch(
    const Request& request,
    const ledger::View& view,
    const CommandId& id,
    const ledger::BatchRow& batch,
    std::optional<PersonalData> what
) {
    std::optional<PersonRead> read;
    if (what) {
        const bool has_allocations = batch.issued_at != 0;
        read = PersonRead{.what = *what, .is_unallocated = !has_allocations};
    }
    return authorize_batch(request, view, id, batch, std::move(read));
}

Status may_read_record(
    const Request& request,
    const ledger::View& view,
    const CommandId& id,
    const ledger::BatchRow& batch,
    const UserId& account
) {
    PersonRead read{.account = account, .what = PersonalData::records};
    return authorize_batch(request, view, id, batch, std::move(read));
}

namespace {

using ledger::Role;

constexpr std::string_view task_ended = "task_ended";
constexpr std::string_view purpose_of_audits = "audit";  // `tanji audit` states it

bool are_limited(const ledger::View& view) {
    return !older_rules::lacks_k_anonymity(view.head().rules);
}

TimeMs reading_time(const Request& request, const ledger::View& view) {
    return std::max(request.received, view.head().time);
}

bool is_audit(const Request& request) {
    return stated_purpose(request) == purpose_of_audits;
}

std::string day_text(const ledger::View& view, TimeMs time) {
    const int zone = view.genesis().utc_offset_minutes;
    return to_text(civil_from_day(local_day(time / ms_per_s, zone)));
}

// What the member does in the scheme of a batch.
struct Roles {
    bool registers = false;
    bool verifies = false;
};

Roles roles_in(const ledger::View& view, const ledger::BatchRow& batch, const std::string& member) {
    const auto scheme = find_scheme(view, batch.scheme);
    const auto found = find_member(view, member);
    const auto has = [&](Role role, std::string_view scope) {
        return found && found->grant(role, scope, view.head().time) != nullptr;
    };
    return {
        .registers = (scheme && scheme->registrar == member) ||
                     (are_limited(view) && has(Role::registrar, batch.scheme)),
        .verifies =
            has(Role::verifier, slug_of(batch.methodology)) || has(Role::verifier, batch.scheme),
    };
}

// When the batch was issued, rejected or lapsed, and until when its records can be corrected.
struct Decided {
    TimeMs at = 0;
    TimeMs correctable_until = 0;
};

Decided decided(const ledger::View& view, const ledger::BatchRow& batch) {
    const LeafIndex leaf = batch.leaves.at(1);  // it follows the submission
    const auto scheme = find_scheme(view, batch.scheme);
    const std::int64_t days = scheme ? correction_days_at(view, *scheme, leaf) : 0;
    const TimeMs at =
        batch.issued_at != 0 ? batch.issued_at : leaf_at(view, leaf).value_or(ledger::Leaf{}).time;
    if (batch.issued_at != 0 && !older_rules::lacks_atomic_corrections(view.head().rules)) {
        const CommandId id = leaf_at(view, batch.leaves.front()).value_or(ledger::Leaf{}).id;
        return {.at = at, .correctable_until = correctable_until(view, id, batch)};
    }
    return {.at = at, .correctable_until = at + days * ms_per_day};
}

// Refuses once the batch can no longer be corrected, and before that verifiers that did not decide.
Status check_open_after_verdict(
    const Request& request,
    const ledger::View& view,
    const ledger::BatchRow& batch,
    const std::string& member,
    const Roles& roles
) {
    const Decided verdict = decided(view, batch);
    if (reading_time(request, view) > verdict.correctable_until) {
        return refuse_because(
            ErrorCode::forbidden,
            std::string(task_ended),
            "this batch could be corrected until {}, and {} has no task in it since then",
            day_text(view, verdict.correctable_until),
            member
        );
    }
    if (batch.verifier == member || roles.registers || is_audit(request)) {
        return {};
    }
    return refuse(
        ErrorCode::forbidden,
        "this batch was decided on {}, and not by {}. Auditors send `Tanji-Purpose: {}`",
        day_text(view, verdict.at),
        member,
        purpose_of_audits
    );
}

}  // namespace

Status check_active(const ledger::View& view, const std::string& member) {
    if (!are_limited(view)) {
        return {};
    }
    if (const auto former = find_former_member(view, member)) {
        return refuse(
            ErrorCode::forbidden,
            "{} left the alliance on {}",
            member,
            day_text(view, former->removed_at)
        );
    }
    if (is_suspended(view, member)) {
        return refuse(ErrorCode::forbidden, "{} is suspended", member);
    }
    return {};
}

Result<Task> task_in_batch(
    const Request& request,
    const ledger::View& view,
    const ledger::BatchRow& batch,
    const std::string& member
) {
    TRY(check_active(view, member));
    if (batch.provider == member) {
        return Task::provider;
    }
    const Roles roles = roles_in(view, batch, member);
    const bool decided_it = are_limited(view) && batch.verifier == member;
    if (!roles.registers && !roles.verifies && !decided_it) {
        return refuse(ErrorCode::forbidden, "member {} may not read this batch", member);
    }
    if (are_limited(view) && batch.state != ledger::BatchState::submitted) {
        TRY(check_open_after_verdict(request, view, batch, member, roles));
    }
    return is_audit(request)                ? Task::auditor
           : decided_it || !roles.registers ? Task::verifier
                                            : Task::registrar;
}

bool may_read_totals(
    const Request& request,
    const ledger::View& view,
    const ledger::BatchRow& batch,
    const std::string& member
) {
    if (is_audit(request) && !older_rules::has_exact_sums(view.head().rules) &&
        check_active(view, member)) {
        const Roles roles = roles_in(view, batch, member);
        if (roles.registers || roles.verifies) {
            return true;
        }
    }
    return task_in_batch(request, view, batch, member).has_value();
}

Figures exact_for(
    const Request& request,
    const ledger::View& view,
    std::initializer_list<std::string_view> members,
    std::string_view object
) {
    if (older_rules::has_exact_sums(view.head().rules)) {
        return Figures::open;
    }
    const auto reader = authorize_member(request, view);
    if (!reader || std::ranges::count(members, reader->member) == 0 ||
        !check_active(view, reader->member)) {
        return Figures::open;
    }
    log_read(request, *reader, object);
    return Figures::all;
}

Status check_custody(
    const ledger::View& view, const ledger::AccountRow& account, const std::string& member
) {
    const std::string custodian = custodian_of(view, account);
    if (custodian == member) {
        return check_active(view, member);
    }
    const auto former =
        account.custodian == member ? find_former_member(view, member) : std::nullopt;
    if (former) {
        return refuse(
            ErrorCode::forbidden,
            "{} has the account in its custody since {}",
            custodian,
            day_text(view, former->removed_at)
        );
    }
    return refuse(ErrorCode::forbidden, "the token's member is not the account's custodian");
}

bool is_open_for_merchant(
    const Request& request, const ledger::View& view, const ledger::Redemption& redemption
) {
    if (!are_limited(view)) {
        return true;
    }
    const TimeMs refund_ms = redemption.refund_days * ms_per_day;
    const TimeMs until = redemption.confirmed_at != 0 ? redemption.confirmed_at + refund_ms
                         : redemption.is_held()       ? redemption.hold_until
                                                      : 0;
    return reading_time(request, view) <= until;
}

}  // namespace tanji::api
