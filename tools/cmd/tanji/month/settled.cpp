#include "tools/cmd/tanji/month/settled.h"

#include "ledger/base/crypto.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/log/entry.h"

#include <algorithm>

namespace tanji::tools {
namespace {

SettledMonth read_settled_month(const JsonValue& value) {
    SettledMonth month = {
        .programme = text_of(value, "programme"),
        .month = text_of(value, "month"),
        .members = {},
        .owes = {},
        .rows = number_of(value, "rows"),
        .digest = Hash::from_hex(text_of(value, "digest")).value_or(Hash{}),
        .currency = text_of(value, "currency"),
        .payer = text_of(value, "payer"),
        .payee = text_of(value, "payee"),
        .value = amount_of(value, "value"),
        .paid = amount_of(value, "paid"),
        .state = text_of(value, "state"),
        .ends_at = static_cast<TimeMs>(number_of(value, "ends_at")),
        .one_signature = number_of(value, "signatures_needed") == 1,
        .closing = text_of(value, "closing"),
    };
    const JsonValue::Array& members = list_of(value, "members");
    const JsonValue::Array& owes = list_of(value, "owes");
    if (members.size() != 2 || owes.size() != 2 || members[0].string() == nullptr ||
        members[1].string() == nullptr) {
        fail(Exit::unavailable, "the node shows a clearing month without two members");
    }
    for (std::size_t i = 0; i < 2; ++i) {
        month.members.at(i) = *members[i].string();
        month.owes.at(i
        ) = {.points = amount_of(owes[i], "points"), .value = amount_of(owes[i], "value")};
    }
    for (const JsonValue& payment : list_of(value, "payments")) {
        month.payments.push_back({
            .leaf = number_of(payment, "leaf_index"),
            .reference = text_of(payment, "reference"),
            .value = amount_of(payment, "value"),
        });
    }
    return month;
}

SettledRow read_settled_row(const JsonValue& entry, const JsonValue& row) {
    SettledRow read = {
        .leaf = number_of(row, "leaf"),
        .time = static_cast<TimeMs>(number_of(row, "time")),
        .is_refund = text_of(row, "kind") == "refund",
        .redemption = text_of(row, "redemption"),
        .offer = text_of(row, "offer"),
        .quantity = number_of(row, "quantity"),
        .debtor = text_of(row, "debtor"),
        .creditor = text_of(row, "creditor"),
        .payer = text_of(entry, "payer"),
        .points = amount_of(row, "points"),
        .value = amount_of(row, "value"),
        .title_zh = {},
        .title_en = {},
        .invoice = text_of(entry, "invoice"),
        .till = text_of(entry, "till"),
        .sale = {},
    };
    if (const JsonValue* title = entry.find("title")) {
        read.title_zh = text_of(*title, "zh");
        read.title_en = text_of(*title, "en");
    }
    if (const JsonValue* sale = entry.find("sale"); sale != nullptr && sale->object() != nullptr) {
        read.sale = {.points = amount_of(*sale, "points"), .value = amount_of(*sale, "value")};
    }
    return read;
}

// What the rows of a month add up to.
struct RowTotals {
    std::uint64_t rows = 0;
    Hash digest;
    std::array<ledger::Owes, 2> owes;

    void add(const SettledMonth& month, const SettledRow& row, std::string_view text) {
        ++rows;
        digest = sha256(digest.view(), text);
        ledger::Owes& owed = owes.at(row.payer == month.members[0] ? 0 : 1);
        owed.points += row.points;
        owed.value += row.value;
    }
};

std::string text_of_month(ledger::Month month) {
    return fmt::format("{:04}-{:02}", month / 12, month % 12 + 1);
}

// What the log and a row of a clearing month both say about a debt.
std::string entry_text(
    LeafIndex leaf,
    TimeMs time,
    std::string_view redemption,
    std::string_view debtor,
    std::string_view creditor,
    const ledger::Owes& owes
) {
    return fmt::format(
        "{} {} {} {} {} {} {}", leaf, time, redemption, debtor, creditor, owes.points, owes.value
    );
}

}  // namespace

void check_month(const std::string& text) {
    if (!ledger::parse_month(text)) {
        fail("{} is not a month: expected one such as 2026-12", text);
    }
}

void check_over(const SettledMonth& month) {
    if (month.state == "open") {
        fail(
            Exit::refused,
            "{} is not over: it ends at {}",
            month.month,
            local_time_text(month.ends_at)
        );
    }
}

void print_months(const CliContext& tool, const std::vector<SettledMonth>& months) {
    std::vector<std::vector<std::string>> rows{
        {"MONTH", "PROGRAMME", "PAYS", "TO", "AMOUNT", "PAID", "STATE", "CLOSING"}
    };
    for (const SettledMonth& month : months) {
        const bool even = month.payer.empty();
        rows.push_back(
            {month.month,
             month.programme,
             even ? month.members[0] : month.payer,
             even ? month.members[1] : month.payee,
             exact_money(whole_cents(month.value)) + " " + month.currency,
             exact_money(whole_cents(month.paid)),
             month.state,
             month.closing.empty() ? "–" : month.closing}
        );
    }
    tool.out << to_table(rows);
}

std::string closing_body(const SettledMonth& month) {
    const Json owes = json_array(month.owes, [](const ledger::Owes& one) {
        return json_object({{"points", json_amount(one.points)}, {"value", json_amount(one.value)}}
        );
    });
    Json body = json_object({{"programme", month.programme}, {"month", month.month}});
    body.add("members", month.members).add("owes", owes).add("rows", month.rows);
    return body.add("digest", month.digest.hex()).text();
}

std::string payment_body(
    const std::vector<std::string>& closings, Amount value, const std::string& reference
) {
    Json body = json_object({{"closings", closings}, {"value", json_amount(value)}});
    return body.add("reference", reference).text();
}

std::string transfer_reference(
    TransferKind kind,
    const std::string& month,
    const std::string& payer,
    const std::string& payee,
    const std::string& currency
) {
    const Hash hash = sha256(fmt::format("{} {} {}", payer, payee, currency));
    return fmt::format(
        "{}{}{}{:08X}",
        kind == TransferKind::statements ? "TJ" : "TR",
        month.substr(0, 4),
        month.substr(5),
        read_u32(hash.view())
    );
}

std::string settling_member(const AuthorisedReader& reader, const std::string& named) {
    if (named.empty() && reader.member().empty()) {
        fail("say whose statement it is: --member NAME");
    }
    return named.empty() ? reader.member() : named;
}

std::string months_target(const MonthFilter& filter) {
    std::string target = "/v1/clearing/months";
    for (const auto& [name, value] :
         {std::pair{"month", &filter.month},
          std::pair{"programme", &filter.programme},
          std::pair{"member", &filter.member}}) {
        if (!value->empty()) {
            target +=
                fmt::format("{}{}={}", target.contains('?') ? '&' : '?', name, query_value(*value));
        }
    }
    return target;
}

std::vector<SettledMonth> read_months(AuthorisedReader& reader, const MonthFilter& filter) {
    std::vector<SettledMonth> months;
    reader.each(months_target(filter), [&](const JsonValue& value) {
        auto month = read_settled_month(value);
        months.push_back(std::move(month));
    });
    return months;
}

[[noreturn]] void no_months(AuthorisedReader& reader, const MonthFilter& filter) {
    const auto ledger = reader.remote().try_json("/v1/ledger");
    if (ledger && number_of(*ledger, "rules") == 1) {
        fail(
            Exit::not_found,
            "this ledger is under rules 1, which have no clearing months; its debts are in tanji "
            "show clearing"
        );
    }
    fail(
        Exit::not_found,
        "nothing was owed{}{}{}",
        filter.member.empty() ? "" : " by or to " + filter.member,
        filter.month.empty() ? "" : " in " + filter.month,
        filter.programme.empty() ? "" : " for " + filter.programme
    );
}

void read_rows(
    AuthorisedReader& reader,
    const SettledMonth& month,
    const std::function<void(const SettledRow&)>& take
) {
    RowTotals totals;
    const std::string target = fmt::format(
        "/v1/clearing/rows?programme={}&month={}&first={}&second={}",
        month.programme,
        month.month,
        month.members[0],
        month.members[1]
    );
    reader.each(target, [&](const JsonValue& entry) {
        if (totals.rows == month.rows) {
            return;  // the month is not over, and more was sold meanwhile
        }
        const std::string text = text_of(entry, "row");
        const auto row = parse_json(text);
        if (!row) {
            not_proven("a row of {} is not JSON: {}", month.month, row.error().detail);
        }
        const SettledRow settled = read_settled_row(entry, *row);
        totals.add(month, settled, text);
        take(settled);
    });
    if (totals.rows != month.rows || totals.digest != month.digest || totals.owes != month.owes) {
        not_proven(
            "the rows of {} between {} and {} do not have the sums and the digest that the node "
            "states",
            month.month,
            month.members[0],
            month.members[1]
        );
    }
}

SettledMonth month_with(AuthorisedReader& reader, const ClearingOptions& options) {
    check_month(options.month);
    const MonthFilter filter{
        .month = options.month, .programme = options.programme, .member = options.with
    };
    const auto visible = read_months(reader, filter);
    // A successor and the owner of a programme also see the months of others.
    const std::string own = options.member.empty() ? reader.member() : options.member;
    auto months = visible;
    std::erase_if(months, [&](const SettledMonth& month) {
        return !own.empty() && !month.concerns(own);
    });
    if (months.empty()) {
        for (const SettledMonth& month : visible) {
            const std::string& other = month.partner_of(options.with);
            if (text_of(reader.get("/v1/members/" + other), "successor") == own) {
                fail(Exit::not_found, "to settle as the successor of {0}, add --member {0}", other);
            }
        }
        no_months(reader, filter);
    }
    if (months.size() == 1) {
        return std::move(months.front());
    }
    std::string programmes;
    for (const SettledMonth& month : months) {
        programmes += (programmes.empty() ? "" : ", ") + month.programme;
    }
    fail(
        "{} and you owe each other something for several programmes: choose one of {} with "
        "--programme",
        options.with,
        programmes
    );
}

void DebtsAudit::Sum::add(std::string_view entry) {
    ++rows;
    digest = sha256(digest.view(), entry);
}

DebtsAudit DebtsAudit::open(
    const CliContext& tool, const std::string& programme, TimeMs pruned_until
) {
    auto reader = AuthorisedReader::open(tool);
    auto found = reader.get("/v1/programmes/" + programme);
    const std::string owner = text_of(found, "owner");
    // The token may be a verifier's, for the records, and the key the owner's.
    if (!tool.token_file.empty() && !tool.key_file.empty()) {
        CliContext with_key = tool;
        with_key.token_file.clear();
        auto other = try_call([&] { return AuthorisedReader::open(with_key); });
        if (other && other->member() == owner) {
            return open(with_key, programme, pruned_until);
        }
    }
    const Failure refusal = make_error(
        Exit::refused,
        "only {}, who owns {}, may read all its debts: use its --key or token",
        owner,
        programme
    );
    if (!reader.member().empty() && reader.member() != owner) {
        throw Failure(refusal);
    }
    DebtsAudit audit(std::move(reader), programme);
    // A token does not name its member, but the owner's gets the awarded points. Another one still
    // suffices if every debt concerns its member.
    const JsonValue* supply = found.find("supply");
    if (supply != nullptr && text_of(*supply, "awarded").empty()) {
        audit.missing_right_ = refusal;
    }
    audit.pruned_until_ = pruned_until;
    auto months = read_months(audit.reader_, {.month = {}, .programme = programme, .member = {}});
    for (const SettledMonth& month : months) {
        if (!month.closing.empty()) {
            audit.closings_[month.closing] = {month.month, month.members[0], month.members[1]};
        }
    }
    return audit;
}

void DebtsAudit::require_right() const {
    if (missing_right_) {
        throw *missing_right_;
    }
}

void DebtsAudit::read_page(LeafIndex from) {
    if (!begun_) {
        list_ = fmt::format("/v1/debts?limit=500&from={}", from);
    }
    auto page = reader_.get(begun_ ? list_ + "&cursor=" + query_value(next_) : list_);
    begun_ = true;
    next_ = text_of(page, "next");
    const JsonValue* data = page.find("data");
    if (data == nullptr || data->array() == nullptr) {
        fail(Exit::unavailable, "{} shows no debts", reader_.remote().url());
    }
    for (const JsonValue& entry : *data->array()) {
        Shown& shown = shown_.emplace_back();
        shown.leaf = number_of(entry, "leaf_index");
        const JsonValue* debts = entry.find("debts");
        if (debts == nullptr || debts->array() == nullptr) {
            continue;
        }
        for (const JsonValue& debt : *debts->array()) {
            shown.debts.push_back(text_of(debt, "debt"));
        }
    }
}

std::vector<std::string> DebtsAudit::debts_of(LeafIndex index) {
    for (;;) {
        while (!shown_.empty() && shown_.front().leaf < index) {
            shown_.pop_front();
        }
        if (!shown_.empty()) {
            break;
        }
        if (begun_ && next_.empty()) {
            break;
        }
        read_page(index);
    }
    if (shown_.empty() || shown_.front().leaf != index) {
        require_right();
        not_proven("{} does not show the debts of leaf {}", reader_.remote().url(), index);
    }
    return shown_.front().debts;
}

void DebtsAudit::take(LeafIndex index, const ledger::Leaf& leaf, ledger::Replay& replay) {
    if (const auto closing = closings_.find(leaf.id.hex()); closing != closings_.end()) {
        closed_[closing->second] = leaf.time;
    }
    if (!leaf.effects.debts || leaf.effects.points.empty() ||
        leaf.effects.points.front().unit != programme_) {
        return;
    }
    if (leaf.time <= pruned_until_) {
        replay.skip_debts();
        return;
    }
    auto texts = debts_of(index);
    if (texts.size() < leaf.effects.debts->count) {
        require_right();
    }
    if (auto fed = replay.feed_debts(leaf, texts); !fed) {
        not_proven("the debts of leaf {}: {}", index, fed.error().detail);
    }
    for (const std::string& text : texts) {
        add(index, leaf, *ledger::read_debt(text), replay);
    }
}

// Puts the debt into its month, as the ledger does (add_clearing_row).
void DebtsAudit::add(
    LeafIndex index,
    const ledger::Leaf& leaf,
    const ledger::Debt& debt,
    const ledger::Replay& replay
) {
    ++count_;
    const std::string debtor = responsible_member(replay.alliance(), debt.debtor);
    const std::string creditor = responsible_member(replay.alliance(), debt.creditor);
    if (debtor == creditor) {
        return;  // an acquirer owes itself nothing
    }
    nets_[debtor] -= debt.value;
    nets_[creditor] += debt.value;
    const ledger::Programme& programme = replay.points().programmes().find(programme_)->second;
    ledger::Month month = month_of(programme, leaf.time);
    Key key{text_of_month(month), std::min(debtor, creditor), std::max(debtor, creditor)};
    while (closed_.contains(key)) {
        key[0] = text_of_month(++month);
    }
    proven_[key].add(entry_text(
        index,
        leaf.time,
        leaf.effects.redemption ? leaf.effects.redemption->id.hex() : "",
        debt.debtor,
        debt.creditor,
        {.points = debt.points, .value = debt.value}
    ));
}

void DebtsAudit::compare(TreeSize size) {
    months_ = read_months(reader_, {.month = {}, .programme = programme_, .member = {}});
    for (const SettledMonth& month : months_) {
        const Key key{month.month, month.members[0], month.members[1]};
        if (closed_.contains(key) && closed_.at(key) <= pruned_until_) {
            continue;
        }
        Sum shown;
        read_rows(reader_, month, [&](const SettledRow& row) {
            if (row.time > pruned_until_ && row.leaf < size) {  // others were not audited
                shown.add(entry_text(
                    row.leaf,
                    row.time,
                    row.redemption,
                    row.debtor,
                    row.creditor,
                    {.points = row.points, .value = row.value}
                ));
            }
        });
        const auto proven = proven_.extract(key);
        const Amount net = std::abs(month.owes[0].value - month.owes[1].value);
        if (month.value != net || shown != (proven.empty() ? Sum{} : proven.mapped())) {
            not_proven(
                "the clearing month {} of {} and {} has other rows than the log",
                month.month,
                month.members[0],
                month.members[1]
            );
        }
    }
    if (!proven_.empty()) {
        not_proven("the node has no clearing month {}", proven_.begin()->first[0]);
    }
}

}  // namespace tanji::tools
