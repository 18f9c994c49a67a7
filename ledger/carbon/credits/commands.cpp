#include "ledger/carbon/credits/commands.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/inventories/inventory.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/schema.h"

#include <array>
#include <string_view>

namespace tanji::ledger {
namespace {

Status require_class(const Execution& execution, std::string_view credit_class) {
    if (!find_class(execution.state, credit_class)) {
        return refuse(ErrorCode::class_unknown, "no class {}", credit_class);
    }
    return {};
}

Status require_no_obligation(
    const Execution& execution, const Account& account, std::string_view credit_class
) {
    const Obligation obligation =
        find_obligation(execution.state, account.text(), part_of(credit_class, ClassPart::scheme));
    if (const Amount owed = public_debt(obligation, execution.rules); owed > 0) {
        return refuse(
            ErrorCode::obligation_outstanding,
            "{} owes {} grams in {}",
            account.text(),
            owed,
            part_of(credit_class, ClassPart::scheme)
        );
    }
    return {};
}

Status require_held(
    const Execution& execution, const Account& account, std::string_view credit_class, Amount amount
) {
    const Amount held = find_holding(execution.state, account, credit_class).held;
    if (held < amount) {
        return refuse(ErrorCode::insufficient_credits, "held {}, needed {}", held, amount);
    }
    return {};
}

CreditLocation held_by(const Account& account) {
    return {.bucket = CreditBucket::held, .account = account};
}

constexpr std::array<std::string_view, 2> assign_purposes = {"assign", "donate"};

// A venue also holds citizens' donations, which the ledger cannot tell from its own savings. So a
// registrar checks each sale, and has to be independent of the buyer and the venue's custodian.
Status require_registrar_of_sale(const Execution& execution, const CreditAssign& sale) {
    const Reader& reader = execution.state;
    const std::string scheme = part_of(sale.credit_class, ClassPart::scheme);
    const std::string custodian = custodian_of(reader, *find_account(reader, sale.account.text()));
    std::string involved;
    for (const Signer& signer : execution.signers) {
        const std::string& name = signer.row.owner;
        const auto member = signer.row.command ? find_member(reader, name) : std::nullopt;
        if (!member || member->grant(Role::registrar, scheme, execution.now) == nullptr) {
            continue;
        }
        if (!are_affiliated(reader, name, sale.to.text()) &&
            !are_affiliated(reader, name, custodian)) {
            return {};
        }
        involved = name;
    }
    if (execution.assume_signed) {
        return {};
    }
    if (!involved.empty()) {
        return refuse(
            ErrorCode::settler_not_independent, "{} is the buyer or the venue's custodian", involved
        );
    }
    return refuse(
        ErrorCode::signatures_insufficient,
        "a venue sells credits only if a registrar of {} signs",
        scheme
    );
}

constexpr std::array<std::string_view, 1> cancel_reasons = {"obligation"};

// The governors can pay the debt of a suspended member with its own credits.
Status require_payer(const Execution& execution, const Account& account, bool instructed) {
    const auto member =
        account.is_member() ? find_member(execution.state, account.text()) : std::nullopt;
    return member && member->suspended ? require_governors(execution, "member")
                                       : require_own_account(execution, account, instructed);
}

// The purposes of the Beijing trial rules of 2025-06-30, and `event`.
constexpr std::array<std::string_view, 5> retire_purposes = {
    "voluntary",
    "neutrality",
    "event",
    "ets-offset",
    "compensation",
};

CreditRetire read_fields(JsonReader& body) {
    CreditRetire retire;
    retire.account = body.account("account");
    retire.credit_class = body.credit_class("class");
    retire.amount = body.amount("amount");
    retire.purpose = retire_purposes.at(body.word("purpose", retire_purposes));
    retire.beneficiary = body.optional_text("beneficiary", 256);
    if (!body.is_null("commitment")) {
        retire.commitment = body.digest("commitment");
    }
    retire.statement = body.text("statement", 512);
    if (!body.is_null("inventory")) {
        retire.inventory = body.id("inventory");
    }
    retire.instructed = read_instructed(body);
    return retire;
}

}  // namespace

CreditAssign CreditAssign::read(JsonReader& body) {
    CreditAssign assign;
    assign.account = body.account("account");
    assign.to = body.account("to");
    assign.credit_class = body.credit_class("class");
    assign.amount = body.amount("amount");
    assign.purpose = assign_purposes.at(body.word("purpose", assign_purposes));
    if (!body.is_null("consent")) {
        body.digest("consent");
    }
    body.optional_text("consideration", 128);
    assign.instructed = read_instructed(body);
    return assign;
}

bool CreditAssign::is_sealed(const Reader& reader) const {
    return names_user(reader, account) || names_user(reader, to);
}

void CreditAssign::write_public(
    JsonWriter& out, const Reader& reader, const Salt& salt, std::uint64_t rules
) const {
    if (older_rules::lacks_k_anonymity(rules)) {
        out.member("account", blinded(reader, salt, account));
    }
    out.member("to", blinded(reader, salt, to));
    if (older_rules::lacks_k_anonymity(rules)) {
        out.member("class", credit_class).amount_member("amount", amount);
    }
    out.member("purpose", purpose);
}

Status CreditAssign::apply(Execution& execution) const {
    TRY(require_own_account(execution, account, instructed));
    const bool from_user = names_user(execution.state, account);
    if (!from_user && (account.is_member() || older_rules::lacks_venue_sales(execution.rules))) {
        return refuse(ErrorCode::account_unknown, "{} is not a user's account", account.text());
    }
    TRY(require_account(execution, to));
    if (!from_user && purpose != "assign") {
        return refuse(
            ErrorCode::recipient_not_allowed,
            "a venue can assign grams to a member, but not donate them"
        );
    }
    const bool to_venue = !to.is_member() && !names_user(execution.state, to);
    if (purpose == "assign" ? !to.is_member() : !to_venue) {
        return refuse(
            ErrorCode::recipient_not_allowed,
            "grams can be assigned to a member or donated to a venue"
        );
    }
    if (is_leaving(execution.state, to.text())) {
        return refuse(ErrorCode::recipient_not_allowed, "{} is closing or closed", to.text());
    }
    if (purpose == "assign" && !signed_by_member(execution, to.text())) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "{} would receive the grams, but did not sign",
            to.text()
        );
    }
    TRY(require_class(execution, credit_class));
    TRY(from_user ? Status() : require_registrar_of_sale(execution, *this));
    TRY(require_held(execution, account, credit_class, amount));
    return post_credits(execution, credit_class, held_by(account), held_by(to), amount);
}

CreditCancel CreditCancel::read(JsonReader& body) {
    CreditCancel cancel;
    cancel.account = body.account("account");
    cancel.credit_class = body.credit_class("class");
    cancel.amount = body.amount("amount");
    body.word("reason", cancel_reasons);
    cancel.instructed = read_instructed(body);
    return cancel;
}

bool CreditCancel::is_sealed(const Reader& reader, std::uint64_t rules) const {
    return !older_rules::has_exact_sums(rules) || names_user(reader, account);
}

Status CreditCancel::apply(Execution& execution) const {
    TRY(require_payer(execution, account, instructed));
    TRY(require_class(execution, credit_class));
    const std::string scheme = part_of(credit_class, ClassPart::scheme);
    const Obligation obligation = find_obligation(execution.state, account.text(), scheme);
    if (amount > obligation.owed) {
        return refuse(
            ErrorCode::obligation_exceeded,
            "{} owes {} grams in {}, not {}",
            account.text(),
            obligation.owed,
            scheme,
            amount
        );
    }
    TRY(require_held(execution, account, credit_class, amount));
    const CreditLocation reversed = {.bucket = CreditBucket::reversed};
    TRY(post_credits(execution, credit_class, held_by(account), reversed, amount));
    change_obligation(execution, account.text(), scheme, -amount);
    SchemeTotals totals = find_scheme_totals(execution.state, scheme);
    totals.reversed += amount;
    totals.owed -= amount;
    save(execution.state, schema::scheme_totals(scheme), totals);
    return {};
}

CreditRetire CreditRetire::read(JsonReader& body) {
    CreditRetire retire = read_fields(body);
    if (retire.beneficiary.has_value() == retire.commitment.has_value()) {
        body.error("beneficiary", "and commitment: exactly one of the two is to be given");
    }
    retire.inventory.reset();  // it had no meaning yet
    return retire;
}

CreditRetire CreditRetire::read_2(JsonReader& body) {
    CreditRetire retire = read_fields(body);
    const int named =
        (retire.beneficiary ? 1 : 0) + (retire.commitment ? 1 : 0) + (retire.inventory ? 1 : 0);
    if (named != 1) {
        body.error(
            "inventory", "or beneficiary or commitment: exactly one of the three is to be given"
        );
    }
    if (retire.inventory && retire.purpose != "neutrality" && retire.purpose != "event") {
        body.error("purpose", "is neither neutrality nor event, as for an inventory");
    }
    return retire;
}

bool CreditRetire::is_sealed(const Reader& reader) const {
    return names_user(reader, account);
}

void CreditRetire::write_public(JsonWriter& out, const Reader& reader, const Salt& salt) const {
    out.member("account", blinded(reader, salt, account));
    out.member("class", credit_class);
    out.amount_member("amount", amount);
    out.member("purpose", purpose);
    out.name("beneficiary");
    beneficiary ? out.string(*beneficiary) : out.null();
    out.name("commitment");
    commitment ? out.string(commitment->hex()) : out.null();
    if (inventory) {
        out.member("inventory", inventory->hex());
    }
}

Status CreditRetire::apply(Execution& execution) const {
    TRY(require_own_account(execution, account, instructed));
    std::optional<Inventory> covered;
    if (inventory) {
        TRY_ASSIGN(auto open, require_open_inventory(execution, *inventory));
        TRY(check_cover(open, amount));
        covered = std::move(open);
    }
    TRY(require_class(execution, credit_class));
    TRY(require_no_obligation(execution, account, credit_class));
    TRY(require_held(execution, account, credit_class, amount));
    const Amount before = find_class(execution.state, credit_class)->retired;
    const CreditLocation retired = {.bucket = CreditBucket::retired};
    TRY(post_credits(execution, credit_class, held_by(account), retired, amount));
    const Retirement retirement = {
        .account = account.text(),
        .credit_class = credit_class,
        .amount = amount,
        .first = before + 1,
        .last = before + amount,
        .purpose = purpose,
        .beneficiary = covered ? covered->title : beneficiary.value_or(""),
        .commitment = commitment.value_or(Hash{}),
        .statement = statement,
        .leaf = execution.leaf,
        .time = execution.now,
    };
    save(execution.state, schema::retirement(execution.id), retirement);
    execution.effects.retirement = RetirementEffect{
        .id = execution.id,
        .first = retirement.first,
        .last = retirement.last,
    };
    if (covered) {
        cover(execution, *inventory, std::move(*covered), amount);
    }
    return {};
}

std::optional<Retirement> find_retirement(const Reader& reader, const CommandId& id) {
    return load<Retirement>(reader, schema::retirement(id));
}

std::vector<std::pair<CommandId, Retirement>> find_retirements(
    const Reader& reader,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const std::function<bool(const Retirement&)>& wanted
) {
    const auto wants_row = [&](const CommandId&, const Retirement& row) { return wanted(row); };
    return rows_by_id<Retirement>(reader, schema::all_retirements, after, limit, wants_row);
}

CreditTransfer CreditTransfer::read(JsonReader& body) {
    CreditTransfer transfer;
    transfer.account = body.account("account");
    transfer.to = body.account("to");
    transfer.credit_class = body.credit_class("class");
    transfer.amount = body.amount("amount");
    transfer.memo = body.optional_text("memo", 128);
    transfer.instructed = read_instructed(body);
    return transfer;
}

bool CreditTransfer::is_sealed(const Reader& reader) const {
    return names_user(reader, account) || names_user(reader, to);
}

Status CreditTransfer::apply(Execution& execution) const {
    TRY(require_own_account(execution, account, instructed));
    TRY(require_account(execution, to));
    if (!account.is_member() || !to.is_member() || account == to ||
        find_former_member(execution.state, to.text())) {
        return refuse(
            ErrorCode::transfer_not_allowed, "grams can be transferred only between two members"
        );
    }
    TRY(require_class(execution, credit_class));
    TRY(require_no_obligation(execution, account, credit_class));
    TRY(require_held(execution, account, credit_class, amount));
    return post_credits(execution, credit_class, held_by(account), held_by(to), amount);
}

}  // namespace tanji::ledger
