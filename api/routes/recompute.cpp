// Routes that make reductions reproducible: the published methodologies and factor sets, byte for
// byte, and /v1/recompute and /v1/estimate, which evaluate them with the code that issues credits.
// These two write nothing and have a rate limit of their own. All routes are public, except that
// recomputing a stored batch needs the right to read its records.

#include "api/routes/archived.h"
#include "api/routes/handlers.h"
#include "api/routes/read_access.h"
#include "api/views/json.h"
#include "ledger/base/json.h"
#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/methodology/cap.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/carbon/methodology/evaluate.h"
#include "ledger/carbon/methodology/factor_set.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/log/record.h"
#include "ledger/view.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace tanji::api {
namespace {

struct Documents {
    ledger::Methodology methodology;
    ledger::FactorSet factors;
    bool grants = false;  // a microgram is a point, and gives no grams
};

// Refuses documents that are not published.
Documents find_documents(
    const ledger::View& view, const std::string& methodology, const std::string& factors
) {
    const auto document = find_methodology(view, methodology);
    if (!document) {
        throw Refused(
            refuse(ErrorCode::methodology_unknown, "there is no methodology {}", methodology)
        );
    }
    const auto table = find_factor_set(view, factors);
    if (!table) {
        throw Refused(refuse(ErrorCode::factor_set_unknown, "there is no factor set {}", factors));
    }
    return {
        .methodology = or_refuse(ledger::read_methodology(document->document)),
        .factors = or_refuse(ledger::read_factor_set(table->document)),
        .grants = find_scheme(view, document->scheme).value_or(ledger::Scheme{}).grants,
    };
}

// POST /v1/recompute: runs the methodology engine on given records or on those of a batch.

constexpr std::size_t recomputed_records_max = 1000;

// Computes records one after the other. Records that are not on the ledger are capped only against
// each other. Records of a batch keep the outcome from when they were submitted, because caps also
// depended on earlier batches.
class Recomputation {
public:
    explicit Recomputation(const Documents& documents) : documents_(documents) {
        out_.open_object()
            .member("methodology", documents.methodology.ref)
            .member("methodology_digest", documents.methodology.digest.hex())
            .member("factors", documents.factors.ref())
            .member("factors_digest", documents.factors.digest().hex())
            .name("records")
            .open_array();
    }

    void add(std::size_t index, const ledger::Record& record, const ledger::StoredResult* decided) {
        const ledger::Methodology& methodology = documents_.methodology;
        const ledger::RecordInputs inputs = ledger::inputs_of(methodology, record);
        Status checked = ledger::check_record_inputs(methodology, inputs);
        if (!checked) {
            checked.error().index = index;
        }
        or_refuse(std::move(checked));
        const auto explained = or_refuse(ledger::explain(methodology, documents_.factors, inputs));
        const Amount full = explained.required ? explained.micrograms : 0;
        const ledger::Charged charged =
            decided != nullptr ? as_decided(*decided) : charge(record, explained, inputs.day);
        using Later = ledger::StoredResult::Later;
        if (decided == nullptr || decided->later != Later::excluded) {
            sums_[record.account.hex()] += charged.micrograms;
        }
        reduction_ += full;
        counted_ += charged.micrograms;
        out_.open_object()
            .member("index", index)
            .member("outcome", name_of(charged.outcome))
            .amount_member("er", full)
            .amount_member("ug", charged.micrograms)
            .name("reduction");
        ledger::write(out_, explained);
        out_.close_object();
    }

    std::string finish() {
        out_.close_array().name("accounts").open_array();
        for (const auto& [account, micrograms] : sums_) {
            out_.open_object()
                .member("account", account)
                .amount_member("ug", micrograms)
                .amount_member("grams", documents_.grants ? 0 : ledger::sum_up(micrograms).grams)
                .close_object();
        }
        return out_.close_array()
            .amount_member("reduction_ug", reduction_)
            .amount_member("counted_ug", counted_)
            .close_object()
            .take();
    }

private:
    static ledger::Charged as_decided(const ledger::StoredResult& result) {
        return {
            .outcome = static_cast<Outcome>(result.outcome),
            .micrograms = result.micrograms,
        };
    }
    ledger::Charged charge(
        const ledger::Record& record, const ledger::Explanation& explained, Day day
    ) {
        if (!explained.required) {
            return {.outcome = Outcome::ineligible, .micrograms = 0};
        }
        return ledger::charge(
            documents_.methodology,
            explained.micrograms,
            record.account.hex(),
            record.tag.hex(),
            civil_from_day(day),
            windows_
        );
    }

    const Documents& documents_;
    JsonWriter out_;
    ledger::WindowMap windows_;
    std::map<std::string, Int128> sums_;
    Int128 reduction_ = 0;  // the sum that a batch header states
    Int128 counted_ = 0;
};

std::string recompute_records(const ledger::View& view, const JsonValue& body) {
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(body, "", errors);
    const std::string methodology = in.ref("methodology");
    const std::string factors = in.ref("factors");
    const auto& elements = in.elements("records", 1, recomputed_records_max);
    in.finish();
    or_refuse(errors);
    const Documents documents = find_documents(view, methodology, factors);
    Recomputation recomputation(documents);
    for (std::size_t i = 0; i < elements.size(); ++i) {
        auto record = ledger::read_record(to_canonical_text(elements[i]));
        if (!record) {
            record.error().pointer = "/records/" + std::to_string(i);
        }
        recomputation.add(i, or_refuse(std::move(record)), nullptr);
    }
    return recomputation.finish();
}

// The indexes that the request names, in ascending order, or all of them.
std::vector<std::size_t> read_indexes(const JsonValue::Array& chosen, std::size_t count) {
    std::vector<std::size_t> indexes;
    for (const JsonValue& element : chosen) {
        const std::uint64_t* index = element.integer();
        if (index == nullptr || *index >= count || (!indexes.empty() && *index <= indexes.back())) {
            throw Refused(refuse(
                ErrorCode::bad_request,
                "records must be indexes of records in the batch, in ascending order"
            ));
        }
        indexes.push_back(*index);
    }
    if (chosen.empty()) {
        for (std::size_t i = 0; i < count; ++i) {
            indexes.push_back(i);
        }
    }
    if (indexes.size() > recomputed_records_max) {
        throw Refused(refuse(
            ErrorCode::bad_request,
            "at most {} records can be recomputed at once: name them in records",
            recomputed_records_max
        ));
    }
    return indexes;
}

// Computes records of a batch again: {batch, records?}. The caller must be allowed to read them.
std::string recompute_batch(
    const Request& request, const ledger::View& view, const JsonValue& body
) {
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(body, "", errors);
    const CommandId id = in.id("batch");
    JsonValue::Array chosen;
    if (body.find("records") != nullptr && !in.is_null("records")) {
        chosen = in.elements("records", 1, recomputed_records_max);
    }
    in.finish();
    or_refuse(errors);
    if (!check_member_credential(request, view, "records")) {
        throw Refused(
            refuse(ErrorCode::authentication_required, "recomputing a batch needs a member token")
        );
    }
    const auto row = or_404(find_batch(view, id), "there is no batch {}", id.hex());
    or_refuse(may_read_batch(request, view, id, row, PersonalData::records));
    require_results(view, id);
    const auto records = view.records(row);
    if (!records) {
        throw NeedsArchive(Archive::Batch{id});
    }
    const Documents documents = find_documents(view, row.methodology, row.factors);
    const std::vector<std::size_t> indexes = read_indexes(chosen, records->size());
    const ledger::StoredResults results = find_results(view, id);
    Recomputation recomputation(documents);
    for (const std::size_t index : indexes) {
        if ((*records)[index].is_erased()) {
            continue;
        }
        const ledger::StoredResult* decided =
            index < results.records.size() ? &results.records[index] : nullptr;
        recomputation.add(index, (*records)[index], decided);
    }
    return recomputation.finish();
}

using Compute = std::function<std::string(const Request&, const ledger::View&, const JsonValue&)>;

Handler computing(Context& context, Compute compute) {
    return reading(
        context,
        [compute = std::move(compute)](const Request& request, const ledger::View& view) {
            const auto body = or_refuse(parse_json(request.body, ErrorCode::bad_request));
            return json_reply(view, compute(request, view, body));
        }
    );
}

// The newest factor set that is not superseded. Other countries can have newer ones, without the
// factors of this methodology.
std::string newest_factors(const ledger::View& view, const std::string& methodology) {
    const auto document = find_methodology(view, methodology);
    const auto wanted = document ? ledger::read_methodology(document->document)
                                 : Result<ledger::Methodology>(ledger::Methodology{});
    std::string newest;
    bool newest_fits = false;
    TimeMs at = -1;
    for (const auto& [ref, row] : find_factor_sets(view)) {
        if (row.superseded != 0) {
            continue;
        }
        const auto factors = ledger::read_factor_set(row.document);
        const bool fits = wanted && factors && ledger::has_factors_for(*factors, *wanted);
        if (std::pair(fits, row.time) > std::pair(newest_fits, at)) {
            newest = ref;
            newest_fits = fits;
            at = row.time;
        }
    }
    return newest;
}

// Reads {name: amount} and returns the amounts in the order of the methodology's inputs.
std::vector<Amount> read_inputs(
    const JsonValue& value, const ledger::Methodology& methodology, JsonErrors& errors
) {
    std::vector<Amount> inputs;
    JsonReader in(value, "/inputs", errors);
    for (const ledger::Input& input : methodology.inputs) {
        inputs.push_back(in.amount_or_zero(input.name));
    }
    in.finish();
    return inputs;
}

// Reads {name: value} and returns the position of each value in its key's list.
std::vector<std::uint16_t> read_keys(
    const JsonValue& value, const ledger::Methodology& methodology, JsonErrors& errors
) {
    std::vector<std::uint16_t> keys;
    JsonReader in(value, "/keys", errors);
    for (const ledger::Key& key : methodology.keys) {
        const std::string text = in.text(key.name, 64);
        const auto found = std::ranges::find(key.values, text);
        if (found == key.values.end()) {
            in.error(key.name, "is not a value of this key");
        }
        keys.push_back(static_cast<std::uint16_t>(found - key.values.begin()));
    }
    in.finish();
    return keys;
}

// Answers POST /v1/estimate: the reduction that one activity would give.
std::string estimate(const ledger::View& view, const JsonValue& body) {
    static const JsonValue nothing{JsonValue::Object{}};
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(body, "", errors);
    const std::string methodology = in.ref("methodology");
    const std::string factors =
        body.find("factors") != nullptr ? in.ref("factors") : newest_factors(view, methodology);
    const JsonValue* inputs = in.member("inputs");
    const JsonValue* keys = body.find("keys") != nullptr ? in.member("keys") : &nothing;
    const std::string quality =
        body.find("quality") != nullptr ? in.text("quality", 1) : std::string("A");
    const auto date = parse_date(in.text("date", 10));
    in.finish();
    if (!date) {
        in.error("date", "is not a date such as 2026-11-21");
    }
    if (quality.size() != 1) {
        in.error("quality", "is not a single letter");
    }
    or_refuse(errors);
    const Documents documents = find_documents(view, methodology, factors);
    const auto amounts = read_inputs(*inputs, documents.methodology, errors);
    const auto places = read_keys(*keys, documents.methodology, errors);
    or_refuse(errors);
    const ledger::RecordInputs record{
        .inputs = amounts,
        .keys = places,
        .quality = quality.front(),
        .day = day_from_civil(*date),
    };
    or_refuse(ledger::check_record_inputs(documents.methodology, record));
    const auto explained =
        or_refuse(ledger::explain(documents.methodology, documents.factors, record));
    JsonWriter out;
    out.open_object()
        .member("kind", "ESTIMATE")
        .member("methodology", methodology)
        .member("factors", factors)
        .member("eligible", explained.required)
        .amount_member("ug", explained.micrograms)
        .amount_member(
            "grams", documents.grants ? 0 : floor_div(explained.micrograms, micrograms_per_gram)
        )
        .name("reduction");
    ledger::write(out, explained);
    return out.close_object().take();
}

// Published methodologies and factor sets: lists, and each document byte for byte.

Response list_documents(
    const Request& request,
    const ledger::View& view,
    const std::vector<std::pair<std::string, ledger::DocumentRow>>& documents
) {
    Page page(request, view);
    for (const auto& [ref, row] : documents) {
        if (page.wants(ref)) {
            // Under older rules the answer stays as it was released.
            const bool shows_end =
                !row.scheme.empty() && !older_rules::lacks_grants(view.head().rules);
            page.add(document_json(ref, row, shows_end ? withdrawn_from(view, ref) : std::nullopt));
        }
    }
    return page.reply();
}

Response show_document(
    const Request& request,
    const ledger::View& view,
    const std::optional<ledger::DocumentRow>& found
) {
    const auto row = or_404(found, "there is no document {}", request.path_param("ref"));
    return static_reply(request, view, row.document, row.digest.hex())
        .with("Tanji-Digest", row.digest.hex());
}

}  // namespace

void add_recompute_routes(Router& router, Context& context) {
    const auto add = [&](std::string_view name, std::string_view pattern, Compute compute) {
        Route route = post(name, pattern, BodyRule::json, computing(context, std::move(compute)));
        route.access = Access::open;
        route.bucket = Bucket::compute;
        route.query = {"consistency"};
        router.add(std::move(route));
    };
    add("recompute",
        "/v1/recompute",
        [](const Request& request, const ledger::View& view, const JsonValue& body) {
            return body.find("batch") != nullptr ? recompute_batch(request, view, body)
                                                 : recompute_records(view, body);
        });
    add("estimate",
        "/v1/estimate",
        [](const Request&, const ledger::View& view, const JsonValue& body) {
            return estimate(view, body);
        });
}

void add_methodology_routes(Router& router, Context& context) {
    Routes routes(router, context);
    routes.list("listMethodologies", "/v1/methodologies", {}, [](const auto& request, auto& view) {
        return list_documents(request, view, find_methodologies(view));
    });
    routes.fixed("getMethodology", "/v1/methodologies/{ref}", [](const auto& request, auto& view) {
        return show_document(request, view, find_methodology(view, request.path_param("ref")));
    });
    routes.list("listFactors", "/v1/factors", {}, [](const auto& request, auto& view) {
        return list_documents(request, view, find_factor_sets(view));
    });
    routes.fixed("getFactors", "/v1/factors/{ref}", [](const auto& request, auto& view) {
        return show_document(request, view, find_factor_set(view, request.path_param("ref")));
    });
}

}  // namespace tanji::api
