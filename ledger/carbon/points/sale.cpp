#include "ledger/carbon/points/sale.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/carbon/points/pickup_code.h"
#include "ledger/carbon/points/redemption_commands.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 3> sale_kinds = {"sale", "refund", "unpaid"};
constexpr std::size_t unpaid_tills_max = 100;

std::unexpected<Error> too_much() {
    return refuse(ErrorCode::amount_overflow, "a counter would be out of range");
}

Status add_to_programme(
    Execution& execution, const Programme& programme, SaleKind kind, Amount points
) {
    const Bytes key = schema::programme_month(programme.slug, month_of(programme, execution.now));
    auto total = copy_object<ProgrammeMonth>(execution.state, key).value_or(ProgrammeMonth{});
    const bool sold = kind == SaleKind::sale;
    Amount& sum = sold ? total.sold : total.refunded;
    if (points > amount_max - sum) {
        return too_much();
    }
    sum += points;
    (sold ? total.sales : total.refunds) += 1;
    save_object(execution.state, key, total);
    return {};
}

}  // namespace

std::string_view name_of(SaleKind kind) {
    return sale_kinds.at(static_cast<std::size_t>(kind));
}

Status record_sale(
    Execution& execution,
    const Programme& programme,
    const CommandId& id,
    const Redemption& redemption,
    SaleKind kind,
    Amount points
) {
    if (older_rules::lacks_sales(execution.rules)) {
        return {};
    }
    const std::string merchant = merchant_of(redemption);
    const Int128 value = Int128{points} * redemption.micro_per_point;
    Int128 owed = 0;
    for (const ClearingEffect& each : execution.effects.clearing) {
        owed += each.value;
        TRY(add_clearing_row(execution, programme, id, redemption, kind, each));
    }
    if (value > amount_max) {
        return too_much();
    }
    const Sale sale = {
        .kind = kind,
        .redemption = id,
        .points = points,
        .value = static_cast<Amount>(value),
        .owed = static_cast<Amount>(owed),
        .time = execution.now,
        .key = selling_key(execution, merchant),
    };
    save(execution.state, schema::sale(merchant, execution.leaf), sale);
    return add_to_programme(execution, programme, kind, points);
}

RedemptionUnpaid RedemptionUnpaid::read(JsonReader& body) {
    RedemptionUnpaid unpaid;
    unpaid.redemption = body.id("redemption");
    unpaid.points = body.amount("points");
    unpaid.at = body.time("at");
    return unpaid;
}

Status RedemptionUnpaid::apply(Execution& execution) const {
    TRY_ASSIGN(auto found, redemption_for_merchant(execution, redemption));
    if (at > execution.now) {
        return refuse_at(ErrorCode::time_invalid, "/body/at", "{} is in the future", at);
    }
    const std::string merchant = merchant_of(found);
    const KeyId till = selling_key(execution, merchant);
    Handover handover = find_handover(execution.state, redemption);
    if (std::ranges::find(handover.unpaid_by, till) != handover.unpaid_by.end() ||
        handover.unpaid_by.size() >= unpaid_tills_max) {
        return refuse(ErrorCode::already_reported, "this till has reported it before");
    }
    handover.unpaid_by.push_back(till);
    save_handover(execution.state, redemption, handover);
    const Sale sale = {
        .kind = SaleKind::unpaid,
        .redemption = redemption,
        .points = points,
        .time = at,
        .key = till,
    };
    save(execution.state, schema::sale(merchant, execution.leaf), sale);
    return {};
}

std::vector<std::pair<LeafIndex, Sale>> find_sales(
    const Reader& reader,
    std::string_view merchant,
    std::optional<LeafIndex> before,
    std::size_t limit
) {
    std::vector<std::pair<LeafIndex, Sale>> sales;
    const Bytes prefix = schema::sales_of(merchant);
    const Bytes until = before ? schema::sale(merchant, *before) : schema::end_of(prefix);
    reader.scan_reverse(prefix, until, [&](ByteView key, ByteView value) {
        sales.emplace_back(read_u64(key.substr(prefix.size())), decoded<Sale>(value));
        return sales.size() < limit;
    });
    return sales;
}

std::vector<std::pair<Month, ProgrammeMonth>> find_programme_months(
    const Reader& reader, std::string_view programme
) {
    return numbered_rows<ProgrammeMonth, Month>(reader, schema::months_of(programme));
}

}  // namespace tanji::ledger
