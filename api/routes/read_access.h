// Authorisation of reads of private data, on a need-to-know basis. From rules 3 on, a member may
// read personal data only while it has a task there (docs/api.md, "Tasks"). Under earlier rules a
// task never ends. Admission control has checked member
// tokens; read grants are verified here, because only the ledger knows the keys of accounts and
// members. handlers.h declares the checks that most handlers call.

#pragma once

#include "api/http/exchange.h"
#include "api/service/disclosure_log.h"
#include "api/views/json.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/view.h"

#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

namespace tanji::api {

struct Context;
struct MemberReader;

// The member of the request's token, or of a read grant that a service key signed. Such a grant
// reads whatever the member's token reads. Empty for all other callers.
std::string acting_member(const Request& request, const ledger::View& view);
// Refuses unless the request has a member token, or a service key's grant that covers `scope`.
Status check_member_credential(
    const Request& request, const ledger::View& view, std::string_view scope
);
// If a service key or a till signed the request's read grant, lets its member pay for further
// requests with that grant.
void charge_grant_to_member(Context& context, const Request& request);

// Whether a request that has waited would be authorised if it arrived now. `authorize` gets a copy
// with the current time, and refuses it by throwing Refused. No read is logged.
bool is_still_authorized(
    Context& context, const Request& request, const std::function<void(const Request&)>& authorize
);

// The holder of the request's token, if that has the scope. The scopes `report` and `money` put no
// member into the principal, so no route accepts such a token without this call.
std::optional<MemberReader> token_with_scope(
    Context& context, const Request& request, std::string_view scope
);

// Whether the scheme names the member as its registrar, or the member has that role in it.
bool is_registrar_of(const ledger::Member& member, const ledger::Scheme& scheme, TimeMs now);

// Refuses with forbidden if the member has left or is suspended: it has no task at all.
Status check_active(const ledger::View& view, const std::string& member);

// The member's task in the batch. Refuses with forbidden, and says why there is none or since when
// it has ended. The reason is `task_ended` if newer batches may still be read.
Result<Task> task_in_batch(
    const Request& request,
    const ledger::View& view,
    const ledger::BatchRow& batch,
    const std::string& member
);

// Whether the member may read the batch's exact totals: during its task, and from rules 4 on also
// afterwards, if it still is a registrar or verifier of the batch and states the purpose `audit`.
bool may_read_totals(
    const Request& request,
    const ledger::View& view,
    const ledger::BatchRow& batch,
    const std::string& member
);

// Figures::all if, from rules 4 on, the caller has the credential of one of these members and that
// member is active. It then gets exact amounts, and `object` gets a line in the access log.
Figures exact_for(
    const Request& request,
    const ledger::View& view,
    std::initializer_list<std::string_view> members,
    std::string_view object
);

// Refuses with forbidden unless the member has the account in its custody now.
Status check_custody(
    const ledger::View& view, const ledger::AccountRow& account, const std::string& member
);

// Whether the merchant still has to hand something over or may have to refund it. After that, it
// needs only amounts and times, for its accounting.
bool is_open_for_merchant(
    const Request& request, const ledger::View& view, const ledger::Redemption& redemption
);

}  // namespace tanji::api
