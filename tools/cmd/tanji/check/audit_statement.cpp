#include "tools/cmd/tanji/check/audit_statement.h"

#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/scheme.h"
#include "node/version/version.h"
#include "tools/cmd/tanji/check/form.h"
#include "tools/lib/audit/wording.h"
#include "tools/lib/base/files.h"

#include <array>
#include <chrono>
#include <filesystem>
#include <ostream>
#include <thread>
#include <utility>
#include <vector>

#include <unistd.h>

namespace tanji::assets {

extern const std::string_view statement_zh;
extern const std::string_view statement_en;

}  // namespace tanji::assets

namespace tanji::tools {
namespace {

std::string statement_file(const std::string& year) {
    return fmt::format("statement-{}.html", year);
}

// Null if it is missing.
const JsonValue& object_in(const JsonValue& object, std::string_view name) {
    static const JsonValue none;
    const JsonValue* found = object.find(name);
    return found != nullptr ? *found : none;
}

class StatementFacts {
public:
    StatementFacts(const Audited& audited, const YearBooks& books, const JsonValue& node_books)
        : audited_(audited),
          books_(books),
          node_books_(node_books) {}

    Json all() {
        add_ledger();
        add_scope();
        add_grams();
        add_money();
        add_debts();
        add_coverage();
        add_verdicts();
        return facts_;
    }

private:
    using Pair = YearBooks::Pair;

    // An array with `row(key, value)` for each entry.
    static Json rows(const auto& map, const auto& row) {
        return json_array(map, [&](const auto& each) { return row(each.first, each.second); });
    }
    static Json both(const Message& text) {
        return json_object({{"en", text.in("en")}, {"zh", text.in("zh")}});
    }
    static std::string day(TimeMs time) {
        return to_text(civil_from_day(local_day(time / ms_per_s, ledger_zone())));
    }
    static Json tally(const YearBooks::Tally& sum) {
        return json_object({{"batches", sum.batches}, {"records", sum.records}});
    }
    static Json grams(const YearBooks::Grams& sum) {
        constexpr std::array bases{"node", "published", "recomputed"};
        return json_object({
            {"issued", json_amount(sum.totals.issued)},
            {"reversed", json_amount(sum.totals.reversed)},
            {"net", json_amount(sum.totals.net())},
            {"published", json_amount(sum.published)},
            {"basis", bases.at(std::to_underlying(sum.basis))},
        });
    }
    static Json money(const YearBooks::Money& sum) {
        return json_object({
            {"awarded", json_amount(sum.awarded)},
            {"reversed", json_amount(sum.reversed)},
            {"awarded_value", json_amount(sum.awarded_value)},
            {"spent", json_amount(sum.spent)},
            {"refunded", json_amount(sum.refunded)},
            {"spent_value", json_amount(sum.spent_value)},
        });
    }
    static Json coverage(const YearBooks::Records& sum) {
        const std::uint64_t recomputed = sum.issued.in_full() + sum.issued.in_part();
        return json_object({
            {"records", sum.submitted},
            {"in_full", sum.issued.in_full()},
            {"in_part", sum.issued.in_part()},
            {"only_attested", sum.submitted - sum.not_issued - recomputed},
            {"not_issued", sum.not_issued},
            {"gaps", sum.issued.gaps_json()},
        });
    }
    Json member(const std::string& slug) const {
        const auto found = find_member(audited_.replay.alliance(), slug);
        const Message name = found ? Message(found->name_en, found->name_zh) : Message(slug);
        return both(name).add("member", slug);
    }

    void add_ledger() {
        const auto anchor = [](const CheckedAnchor& checked) {
            return json_object({
                {"kind", name_of(checked.anchor.kind)},
                {"source", checked.anchor.source},
                {"time", local_time_text(checked.time != 0 ? checked.time : checked.anchor.time)},
                {"proven", checked.standing == AnchorStatus::proven},
            });
        };
        const auto& anchors = audited_.history.newest_anchors();
        const ledger::NoteVerdict& note = audited_.checkpoint;
        facts_.add({
            {"ledger", audited_.genesis.ledger.hex()},
            {"name", both({audited_.genesis.name_en, audited_.genesis.name_zh})},
            {"pinned", audited_.is_pinned},
            {"size", note.checkpoint.size},
            {"root", to_base64(note.checkpoint.root.view())},
            {"cosigners", json_array(note.cosigners, [&](auto& slug) { return member(slug); })},
            {"anchors", json_array(anchors, anchor)},
            {"made", local_time_text(ledger_now_ms())},
            {"program", program_version()},
        });
    }

    void add_scope() {
        const auto scheme = [&](const std::string& slug) {
            const auto terms =
                find_scheme(audited_.replay.alliance(), slug).value_or(ledger::Scheme{});
            return json_object({
                {"scheme", slug},
                {"title", both({terms.title_en, terms.title_zh})},
                {"registrar", terms.registrar.empty() ? nullptr : member(terms.registrar)},
            });
        };
        const auto document = [&](const std::string& ref, const Hash& digest) {
            return json_object(
                {{"ref", ref}, {"title", both(books_.titles.at(ref))}, {"digest", digest.hex()}}
            );
        };
        const auto unstated = [](const std::string& ref, const YearBooks::Tally& sum) {
            return tally(sum).add("methodology", ref);
        };
        const bool awaits_verdicts = books_.findings.contains({"submitted", ""});
        facts_.add({
            {"year", books_.year},
            {"provisional", awaits_verdicts || ledger_now_ms() <= books_.reports_until},
            {"reports_until", day(books_.reports_until)},
            {"schemes", json_array(books_.schemes, scheme)},
            {"providers", json_array(books_.providers, [&](auto& slug) { return member(slug); })},
            {"documents", rows(books_.documents, document)},
            {"incomplete", !books_.unstated.empty()},
            {"unstated", rows(books_.unstated, unstated)},
            {"grant_batches", books_.grant_batches},
        });
    }

    void add_grams() {
        const auto month = [](const std::string& name, const YearBooks::Grams& sum) {
            return grams(sum).add("month", name);
        };
        const auto retired = [](const Pair& key, Int128 sum) {
            return json_object({{"class", key[0]}, {"month", key[1]}, {"grams", json_amount(sum)}});
        };
        YearBooks::Grams total;
        std::vector<Json> classes;
        for (const auto& [name, sums] : books_.classes) {
            total.totals.add(sums.all.totals);
            total.published += sums.all.published;
            total.basis = std::min(total.basis, sums.all.basis);
            classes.push_back(grams(sums.all).add({
                {"class", name},
                {"title", both(books_.titles.at(part_of(name, ClassPart::methodology)))},
                {"months", rows(sums.months, month)},
            }));
        }
        facts_.add({
            {"grams", grams(total)},
            {"classes", classes},
            {"retired", rows(books_.retired, retired)},
            {"cancellations", books_.cancellations},
        });
    }

    // The year's months as Budget shows them. Empty unless all are final, and of all sponsors.
    std::vector<const JsonValue*> booked_months(const Pair& unit) const {
        std::vector<const JsonValue*> months;
        for (const JsonValue& programme : list_of(node_books_, "programmes")) {
            if (Pair{text_of(programme, "programme"), text_of(programme, "currency")} != unit ||
                text_of(programme, "running_month") <= books_.year + "-12") {
                continue;
            }
            const JsonValue& booked = object_in(object_in(programme, "all"), "booked");
            for (const JsonValue& month : list_of(booked, "months")) {
                if (text_of(month, "month").starts_with(books_.year)) {
                    months.push_back(&month);
                }
            }
        }
        return months;
    }

    // Leads from Budget's awards less revocations to the statement's. Null if Budget lacks them.
    Json reconciliation(const Pair& unit, const YearBooks::Money& total) const {
        const auto months = booked_months(unit);
        if (months.empty() || !books_.unstated.empty()) {
            return nullptr;
        }
        Int128 points = 0;
        Int128 value = 0;
        for (const JsonValue* month : months) {
            const JsonValue& figures = object_in(*month, "figures");
            const JsonValue& awarded = object_in(figures, "awarded");
            const JsonValue& revoked = object_in(figures, "revoked");
            if (awarded.is_null() || revoked.is_null()) {
                return nullptr;
            }
            points += amount_of(awarded, "points") - amount_of(revoked, "points");
            value += amount_of(awarded, "value") - amount_of(revoked, "value");
        }
        const Int128 other = total.awarded - total.reversed - points;
        const Int128 other_value = other * amount_of(*months.back(), "micro_per_point");
        return json_object({
            {"booked_points", json_amount(points)},
            {"booked_value", json_amount(value)},
            {"other_points", json_amount(other)},
            {"other_value", json_amount(other_value)},
            {"price_value", json_amount(total.awarded_value - value - other_value)},
            {"net_points", json_amount(points + other)},
        });
    }

    void add_money() {
        const auto programme = [&](const Pair& unit, const auto& sums) {
            YearBooks::Money total;
            std::vector<Json> months;
            for (const auto& [month, sum] : sums) {
                total.awarded += sum.awarded;
                total.reversed += sum.reversed;
                total.awarded_value += sum.awarded_value;
                total.spent += sum.spent;
                total.refunded += sum.refunded;
                total.spent_value += sum.spent_value;
                months.push_back(money(sum).add("month", month));
            }
            return money(total).add({
                {"programme", unit[0]},
                {"currency", unit[1]},
                {"months", months},
                {"budget", reconciliation(unit, total)},
            });
        };
        facts_.add("money", rows(books_.money, programme));
    }

    void add_debts() {
        if (audited_.debts == nullptr) {
            facts_.add("debts", nullptr);
            return;
        }
        struct Sum {
            Int128 owed = 0;
            Int128 closed = 0;
            Int128 paid = 0;
        };
        struct Sides {
            Int128 payable = 0;
            Int128 receivable = 0;
        };
        std::map<Pair, Sum> sums;
        std::map<Pair, Sides> members;
        for (const SettledMonth& month : audited_.debts->months()) {
            if (month.month.starts_with(books_.year)) {
                Sum& sum = sums[{month.month, month.currency}];
                sum.owed += month.value;
                sum.closed += month.closing.empty() ? 0 : month.value;
                sum.paid += month.paid;
                if (month.value > 0) {
                    members[{month.payer, month.currency}].payable += month.value;
                    members[{month.payee, month.currency}].receivable += month.value;
                }
            }
        }
        const auto month = [](const Pair& key, const Sum& sum) {
            return json_object({
                {"month", key[0]},
                {"currency", key[1]},
                {"owed", json_amount(sum.owed)},
                {"closed", json_amount(sum.closed)},
                {"paid", json_amount(sum.paid)},
            });
        };
        const auto sides = [&](const Pair& key, const Sides& sum) {
            return member(key[0]).add({
                {"currency", key[1]},
                {"payable", json_amount(sum.payable)},
                {"receivable", json_amount(sum.receivable)},
                {"net", json_amount(sum.payable - sum.receivable)},
            });
        };
        const TimeMs pruned = audited_.pruned_until;
        const Json debts = json_object({
            {"programme", audited_.debts->programme()},
            {"months", rows(sums, month)},
            {"members", rows(members, sides)},
            {"pruned_until", or_null(pruned != 0 ? day(pruned) : "")},
        });
        facts_.add("debts", debts);
    }

    void add_coverage() {
        YearBooks::Records total{.issued = books_.coverage};
        std::vector<Json> months;
        for (const auto& [month, sum] : books_.records) {
            total.submitted += sum.submitted;
            total.not_issued += sum.not_issued;
            months.push_back(coverage(sum).add("month", month));
        }
        facts_.add("coverage", coverage(total).add("months", months));
    }

    void add_verdicts() {
        const auto verdicts = [&](const Pair& key, const YearBooks::Verdicts& sum) {
            return tally(sum).add({
                {"verifier", member(key[0])},
                {"method", key[1]},
                {"grams", json_amount(sum.grams)},
                {"first", day(sum.first)},
                {"last", day(sum.last)},
            });
        };
        const auto claim = [&](const std::string& verifier, const Message& quote) {
            return json_object({{"verifier", member(verifier)}, {"quote", both(quote)}});
        };
        const auto sample = [&](const std::string& month, const auto& claims) {
            return json_object({{"month", month}, {"claims", rows(claims, claim)}});
        };
        const auto finding = [](const Pair& key, const YearBooks::Tally& sum) {
            return tally(sum).add({{"kind", key[0]}, {"reason", or_null(key[1])}});
        };
        auto samples = books_.samples;
        for (const auto& [month, records] : books_.records) {
            samples.try_emplace(month);
        }
        facts_.add({
            {"verdicts", rows(books_.verdicts, verdicts)},
            {"samples", rows(samples, sample)},
            {"findings", rows(books_.findings, finding)},
        });
    }

    const Audited& audited_;
    const YearBooks& books_;
    const JsonValue& node_books_;
    Json facts_ = json_object({});
};

}  // namespace

void check_statement_options(const CliContext& tool, const AuditOptions& options) {
    if (!parse_date(options.statement + "-12-31")) {
        fail("--statement {}: expected a year, such as 2027", options.statement);
    }
    if (tool.token_file.empty()) {
        fail("a statement needs --token-file with the token of a registrar or verifier");
    }
    const std::string file = statement_file(options.statement);
    if (std::error_code unreadable; std::filesystem::exists(file, unreadable)) {
        fail("{} exists, and may be signed: move it away first", file);
    }
    if (access(".", W_OK) != 0) {
        fail("{} cannot be written in this folder", file);
    }
}

void check_statement_log(const AuditOptions& options, const AuditHistory& history, TreeSize size) {
    for (const auto& before : {history.copy().before(), history.past().before()}) {
        if (before && before->size > size) {
            fail(
                Exit::unavailable,
                "this log has {} leaves, but your last audit saw {}: a statement needs a node with "
                "all of them",
                size,
                before->size
            );
        }
    }
    if (options.from > size) {
        fail("--from {}: the log has only {} leaves", options.from, size);
    }
}

JsonValue read_exact_money(const CliContext& tool) {
    constexpr int tries = 120;
    Remote remote(tool);
    for (int i = 0; i < tries; ++i) {
        const auto reply = try_call([&] { return remote.get("/v1/money"); });
        if (!reply || (reply->status != 200 && reply->status != 503)) {
            break;
        }
        auto money = parse_tolerant_json(reply->body);
        if (money && reply->status == 200 && !flag_of(*money, "refreshing")) {
            return std::move(*money);
        }
        std::this_thread::sleep_for(std::chrono::seconds(1));  // the node is counting
    }
    return {};
}

JsonValue write_statement(
    const AuditOptions& options,
    const Audited& audited,
    const YearBooks& books,
    const JsonValue& node_books
) {
    Json facts = StatementFacts(audited, books, node_books).all();
    facts.add({{"from_leaf", options.from}, {"salt", to_hex(random_bytes(Hash::length))}});
    const JsonValue shown = unwrap(Exit::unavailable, parse_tolerant_json(facts.text()));
    const std::string page = printable_page(
        "年度核查声明 · Annual verification statement",
        filled_form(assets::statement_zh, shown, "zh") +
            filled_form(assets::statement_en, shown, "en")
    );
    const std::string file = statement_file(books.year);
    write_file(file, page, /*secret=*/true);
    facts.add({{"file", file}, {"sha256", sha256(page).hex()}});
    return unwrap(Exit::unavailable, parse_tolerant_json(facts.text()));
}

void print_statement(const CliContext& tool, const JsonValue& statement) {
    const std::string year = text_of(statement, "year");
    const std::string file = text_of(statement, "file");
    std::vector<std::vector<std::string>> rows{{"CLASS", "ISSUED", "REVERSED", "NET", "BASIS"}};
    for (const JsonValue& each : list_of(statement, "classes")) {
        const auto grams = [&](const char* name) { return with_commas(text_of(each, name)); };
        rows.push_back(
            {text_of(each, "class"),
             grams("issued"),
             grams("reversed"),
             grams("net"),
             text_of(each, "basis")}
        );
    }
    tool.print(tr("exact grams of {}, which are confidential:", year));
    tool.out << to_table(rows);
    for (const JsonValue& each : list_of(statement, "unstated")) {
        const Message gap =
            tr("{} batches of {} are not in these totals, because this token gets none for them",
               number_of(each, "batches"),
               text_of(each, "methodology"));
        tool.print("  ? " + tool.text(gap));
    }
    tool.print(
        flag_of(statement, "provisional")
            ? tr("wrote {}, which is provisional: reports or verdicts can still arrive", file)
            : tr("wrote {}", file)
    );
    tool.log_info(tr("next: the registrar files it, and the verifier cosigns:"));
    tool.log_info(fmt::format(
        "  tanji declaration file verification {} --subject {} --note OPINION --owner REGISTRAR "
        "--key REGISTRAR.key --signer VERIFIER:verifier --envelope to-sign.json --valid 3d",
        file,
        year
    ));
}

}  // namespace tanji::tools
