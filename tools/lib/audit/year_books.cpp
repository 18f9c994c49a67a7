#include "tools/lib/audit/year_books.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/verify/audit/replay_leaf.h"
#include "tools/lib/audit/proven.h"

#include <algorithm>
#include <utility>

namespace tanji::tools {
namespace {

constexpr std::size_t month_name_length = 7;  // 2027-05

std::string booking_month(const ledger::Leaf& leaf) {
    return local_time_text(leaf.time).substr(0, month_name_length);
}

// Whether a leaf beyond `size` has changed a batch that was issued before.
bool has_changed_since(const JsonValue& batch, TreeSize size) {
    const JsonValue::Array& leaves = list_of(batch, "leaves");
    const auto audited = std::ranges::count_if(leaves, [&](const JsonValue& leaf) {
        return leaf.integer() != nullptr && *leaf.integer() < size;
    });
    return audited >= 2 && audited < std::ssize(leaves);
}

StatedBatch stated_batch(const JsonValue& batch) {
    const Amount issued = amount_of(batch, "grams");
    const JsonValue* corrections = batch.find("corrections");
    return {
        .is_exact = flag_of(batch, "exact"),
        .grams = {.issued = issued, .reversed = issued - amount_of(batch, "live_grams")},
        .points = amount_of(batch, "points"),
        .points_reversed = corrections != nullptr ? amount_of(*corrections, "points_revoked") : 0,
    };
}

}  // namespace

std::optional<StatedBatches> read_stated_batches(
    const CheckContext& tool, const std::string& year, TreeSize size
) {
    Remote remote(tool.client);
    if (const auto rules = fetch_ledger_info(remote).rules; older_rules::has_exact_sums(rules)) {
        fail(Cause::refused, "a statement needs rules 4, but the ledger has rules {}", rules);
    }
    const GetJson get = [&](const std::string& target) {
        return remote.get_json(target, {{"Tanji-Purpose", "audit"}});
    };
    StatedBatches batches;
    bool has_changed = false;
    each_element("/v1/activities", get, [&](const JsonValue& listed) {
        const auto id = CommandId::from_hex(text_of(listed, "id"));
        if (!id || flag_of(listed, "grants") || !text_of(listed, "class").ends_with(year)) {
            return;
        }
        // The list omits the points that leaves after the submission and the verdict took back.
        const bool is_lowered = list_of(listed, "leaves").size() > 2;
        const JsonValue batch = is_lowered ? get("/v1/activities/" + id->hex()) : listed;
        has_changed = has_changed || has_changed_since(batch, size);
        batches[*id] = stated_batch(batch);
    });
    if (batches.empty()) {
        fail(Cause::not_found, "the ledger has no activities of {}", year);
    }
    if (std::ranges::none_of(batches, [](const auto& each) { return each.second.is_exact; })) {
        fail(
            Cause::refused,
            "this token gets no exact totals of {}: that needs an active registrar or verifier",
            year
        );
    }
    return has_changed ? std::nullopt : std::optional(std::move(batches));
}

YearAudit::YearAudit(const std::string& year, StatedBatches stated, ledger::Scratch& scratch)
    : stated_(std::move(stated)),
      sale_prices_(scratch) {
    books_.year = year;
}

YearAudit::Price YearAudit::price_of(const ledger::Replay& replay, const std::string& programme) {
    const auto& programmes = replay.points().programmes();
    const auto found = programmes.find(programme);
    if (found == programmes.end()) {
        not_proven("the log has no programme {}", programme);
    }
    return {{programme, found->second.currency}, found->second.micro_per_point};
}

void YearAudit::take(const ledger::Leaf& leaf, const ledger::Replay& replay) {
    if (!leaf.applied) {
        return;
    }
    if (leaf.type == "activity.submit") {
        take_submission(leaf, replay);
    } else if (leaf.type == "activity.attest") {
        take_verdict(leaf, replay);
    } else if (leaf.type == "activity.revoke" && batches_.contains(leaf.effects.batch->id)) {
        const auto revoke =
            unwrap(Cause::unproven, ledger::read_body<ledger::ActivityRevoke>(leaf));
        if (revoke.records) {
            add_finding({"revoked", revoke.reason}, count_in_ranges(*revoke.records));
        } else {
            add_finding({"revoked_whole", revoke.reason}, replay.batches().at(revoke.batch).count);
        }
    } else if (leaf.type == "redemption.confirm" || leaf.type == "redemption.refund") {
        take_sale(leaf, replay);
    } else if (leaf.type == "credit.cancel" && booking_month(leaf).starts_with(books_.year)) {
        ++books_.cancellations;
    } else if (leaf.effects.retirement) {
        const std::string month = booking_month(leaf);
        for (const ledger::Move& move : leaf.effects.credits) {
            if (month.starts_with(books_.year) || move.unit.ends_with(books_.year)) {
                books_.retired[{move.unit, month}] += move.amount;
            }
        }
    }
    take_figures(leaf);
}

void YearAudit::take_submission(const ledger::Leaf& leaf, const ledger::Replay& replay) {
    const ledger::BatchHeader header = *ledger::header_in(leaf);
    documents_.add(header, replay);
    const ledger::Methodology& methodology = documents_.methodology(header.methodology);
    const ledger::FigureCell cell = cell_of_submission(header, methodology.utc_offset_minutes);
    if (!cell.credit_class.ends_with(books_.year)) {
        return;
    }
    if (replay.batches().at(leaf.id).grant) {
        ++books_.grant_batches;
        return;
    }
    batches_[leaf.id].cell = cell;
    books_.schemes.insert(header.scheme);
    books_.providers.insert(header.provider);
    books_.documents[header.methodology] = header.methodology_digest;
    books_.documents[header.factors] = header.factors_digest;
    const ledger::Title& factors = documents_.factors(header.factors).title();
    books_.titles[header.methodology] = {methodology.title.en, methodology.title.zh};
    books_.titles[header.factors] = {factors.en, factors.zh};
    const Day new_year = day_from_civil(*parse_date(books_.year + "-12-31")) + 1;
    const TimeS closes =
        start_of_day(new_year + methodology.report_within_days, methodology.utc_offset_minutes);
    books_.reports_until = std::max(books_.reports_until, closes * ms_per_s - 1);
    if (leaf.effects.counts->conflict > 0) {
        add_finding({"duplicate", ""}, leaf.effects.counts->conflict);
    }
}

void YearAudit::take_verdict(const ledger::Leaf& leaf, const ledger::Replay& replay) {
    const auto attest = unwrap(Cause::unproven, ledger::read_body<ledger::ActivityAttest>(leaf));
    const ledger::Replay::Batch& known = replay.batches().at(attest.batch);
    const ledger::Signed signing(replay.alliance(), leaf);
    const auto verifier =
        signer_with_role(signing.execution, ledger::Role::verifier, slug_of(known.methodology));
    if (known.grant) {
        return;
    }
    // December's sample is quoted in verdicts of the next year.
    take_sample(
        verifier.value_or(""), ledger::read_command(leaf.payload)->body.text_in("statement")
    );
    if (const auto old = batch_lowered_by(leaf); old && batches_.contains(*old)) {
        add_finding({"corrected", ""}, leaf.effects.replaced->records);
    }
    if (!batches_.contains(attest.batch) || known.state != "issued") {
        return;
    }
    if (leaf.effects.batch->issue) {
        fail(
            Cause::refused,
            "a statement needs rules 4, but batch {} was issued before them",
            attest.batch.hex()
        );
    }
    Batch& batch = batches_.at(attest.batch);
    const auto method = attest.method.value_or(ledger::AttestationMethod::sample);
    batch.issued_at = leaf.time;
    batch.verdict = {verifier.value_or(""), std::string(name_of(method))};
    if (!known.programme.empty()) {
        batch.price = price_of(replay, known.programme);
    }
    if (!attest.except.empty()) {
        add_finding({"excluded", ""}, count_in_ranges(attest.except));
    }
}

// A gateway's verdict has a line in each language, which ends with its last monthly sample.
void YearAudit::take_sample(const std::string& verifier, const std::string& text) {
    const auto quote_after = [&](std::string_view opening) {
        const std::size_t found = text.find(opening);
        const std::size_t begin = found == std::string::npos ? text.size() : found + opening.size();
        return text.substr(begin, text.find('\n', begin) - begin);
    };
    const Message quote(quote_after("Last sample by people: "), quote_after("最近一次人工抽样："));
    if (quote.english.starts_with(books_.year)) {
        books_.samples[quote.english.substr(0, month_name_length)][verifier] = quote;
    }
}

// Follows the order of a leaf's figures, which Replay has checked (replay_figures.h).
void YearAudit::take_figures(const ledger::Leaf& leaf) {
    const std::vector<ledger::FigureEffect>& figures = leaf.effects.figures;
    auto next = figures.begin();
    const auto change = [&](const CommandId& id) {
        if (next != figures.end() && (next->basis == "venues" || next->basis == "whole")) {
            ++next;
        } else if (batches_.contains(id)) {
            cells_[batches_.at(id).cell].has_unpublished = true;
        }
    };
    if (const auto lowered = batch_lowered_by(leaf)) {
        change(*lowered);
    }
    if (leaf.type == "activity.attest" && leaf.effects.batch->state == "issued") {
        change(leaf.effects.batch->id);
    }
    for (const ledger::FigureEffect& figure : figures) {
        published_[figure.credit_class] += figure.grams;
        if (figure.region && figure.credit_class.ends_with(books_.year)) {
            Cell& cell = cells_[{figure.credit_class, *figure.region, figure.month}];
            cell.published += figure.grams;
            cell.has_unpublished = cell.has_unpublished && figure.basis != "crowd";
        }
    }
}

void YearAudit::take_sale(const ledger::Leaf& leaf, const ledger::Replay& replay) {
    if (leaf.effects.points.empty() || !leaf.effects.redemption) {
        return;
    }
    const Price price = price_of(replay, leaf.effects.points.front().unit);
    const CommandId& sale = leaf.effects.redemption->id;
    if (leaf.type == "redemption.confirm") {
        sale_prices_.put(sale, price.micro_per_point);
    }
    if (const std::string month = booking_month(leaf); month.starts_with(books_.year)) {
        const Int128 spent = points_into(leaf, ledger::PointsBucket::redeemed);
        const Int128 refunded = points_from(leaf, ledger::PointsBucket::redeemed);
        YearBooks::Money& money = books_.money[price.unit][month];
        money.spent += spent;
        money.refunded += refunded;
        money.spent_value += (spent - refunded) * sale_prices_.find(sale).value_or(0);
    }
}

void YearAudit::add_finding(const YearBooks::Pair& kind, std::uint64_t records) {
    ++books_.findings[kind].batches;
    books_.findings[kind].records += records;
}

YearBooks YearAudit::close(
    const ledger::Replay& replay, const CoveredBatches& covered, const RecordsAudit& records
) {
    for (const auto& [id, batch] : batches_) {
        const ledger::Replay::Batch& known = replay.batches().at(id);
        YearBooks::Records& month = books_.records[batch.cell.month];
        month.submitted += known.count;
        if (batch.issued_at == 0) {
            month.not_issued += known.count;
            add_finding({known.state, ""}, known.count);
        } else {
            month.issued.add(covered.at(id));
            books_.coverage.add(covered.at(id));
            add_issued(id, covered.at(id), records);
        }
    }
    add_cells();
    return std::move(books_);
}

void YearAudit::add_issued(
    const CommandId& id, const CoveredBatch& covered, const RecordsAudit& records
) {
    if (!stated_.contains(id)) {
        not_proven("the node does not list batch {}", id.hex());
    }
    const StatedBatch& stated = stated_.at(id);
    const Batch& batch = batches_.at(id);
    Cell& cell = cells_[batch.cell];
    if (!stated.is_exact) {
        cell.has_unstated = true;
        ++books_.unstated[covered.header.methodology].batches;
        books_.unstated[covered.header.methodology].records += covered.header.count;
        return;
    }
    const GramTotals& grams = stated.grams;
    const auto& [issued, reversed] = records.grams_of(id);
    if (issued.value_or(grams.issued) != grams.issued ||
        reversed.value_or(grams.reversed) != grams.reversed || grams.reversed < 0) {
        not_proven(
            "the node states {} g issued and {} g reversed for batch {}, which contradicts its "
            "records or leaves",
            to_decimal(grams.issued),
            to_decimal(grams.reversed),
            id.hex()
        );
    }
    cell.has_stated = true;
    cell.totals.add(grams);
    if (!issued || !reversed || covered.erased > 0) {
        cell.basis = AmountBasis::node;
    }

    YearBooks::Verdicts& verdicts = books_.verdicts[batch.verdict];
    ++verdicts.batches;
    verdicts.records += covered.header.count;
    verdicts.grams += grams.issued;
    verdicts.first = std::min(verdicts.first, batch.issued_at);
    verdicts.last = std::max(verdicts.last, batch.issued_at);

    if (batch.price) {
        YearBooks::Money& money = books_.money[batch.price->unit][batch.cell.month];
        money.awarded += stated.points;
        money.reversed += stated.points_reversed;
        money.awarded_value +=
            Int128{stated.points - stated.points_reversed} * batch.price->micro_per_point;
    }
}

// Compares cells and classes with their figures, unless the token lacks one of their batches.
void YearAudit::add_cells() {
    const auto compare = [](const std::string& name, const YearBooks::Grams& grams, Int128 margin) {
        const Int128 unpublished = grams.totals.net() - grams.published;
        if (unpublished > margin || unpublished < -margin) {
            not_proven(
                "the node's totals of {} are {} g, but the log has published {} g",
                name,
                to_decimal(grams.totals.net()),
                to_decimal(grams.published)
            );
        }
    };
    std::set<std::string> incomplete;
    for (auto& [key, cell] : cells_) {
        if (cell.has_unstated) {
            incomplete.insert(key.credit_class);
        } else if (!cell.has_unpublished) {
            compare(key.credit_class + " " + key.month, cell, 0);
            cell.basis = std::max(cell.basis, AmountBasis::published);
        }
        if (cell.has_stated) {
            YearBooks::Class& sums = books_.classes[key.credit_class];
            sums.months[key.month].published += cell.published;
            for (YearBooks::Grams* sum : {&sums.months[key.month], &sums.all}) {
                sum->totals.add(cell.totals);
                sum->basis = std::min(sum->basis, cell.basis);
            }
        }
    }
    for (auto& [name, sums] : books_.classes) {
        sums.all.published = published_[name];
        if (!incomplete.contains(name)) {
            compare(name, sums.all, grams_per_tonne - 1);
        }
    }
}

}  // namespace tanji::tools
