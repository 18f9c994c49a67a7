#include "ledger/governance/terms.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/governance/genesis.h"
#include "ledger/state/store/horizon_row.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <span>
#include <utility>

namespace tanji::ledger {
namespace {

struct GovernedAction {
    std::string_view name;
    std::uint64_t rules = 1;  // the first that have a threshold for it
};
constexpr std::array<GovernedAction, 9> all_actions = {{
    {"factors"},
    {"key"},
    {"member"},
    {"membership"},
    {"methodology"},
    {"programme"},
    {"role"},
    {"rules"},
    {"scheme"},
}};
constexpr std::array<std::string_view, 3> threshold_words = {"majority", "two-thirds", "all"};
constexpr std::array<std::string_view, 3> source_statuses = {
    "verified", "secondary", "platform-rule"
};
constexpr std::array<std::string_view, 2> issue_kinds = {"credits", "points-only"};
// From rules 5 on, in version 2 of the body.
constexpr std::array<std::string_view, 3> issue_kinds_2 = {"credits", "points-only", "grants"};
constexpr std::uint64_t recovery_days_max = 30;

std::vector<std::string> read_accepted(JsonReader& in) {
    std::vector<std::string> accepts;
    in.describe("accepts/0", FieldKind::word, source_statuses);
    for (const JsonValue& status : in.elements("accepts", 1, source_statuses.size())) {
        const std::string word = status.string() != nullptr ? *status.string() : "";
        if (std::ranges::find(source_statuses, word) == source_statuses.end()) {
            in.error("accepts", "lists verified, secondary, platform-rule");
        }
        accepts.push_back(word);
    }
    return accepts;
}

Scheme read_scheme_of(JsonReader& in, std::span<const std::string_view> kinds) {
    Scheme scheme;
    scheme.scheme = in.slug("scheme");
    read_bilingual(in, "title", scheme.title_en, scheme.title_zh);
    scheme.authority = in.text("authority", 256);
    const std::string_view issues = kinds[in.word("issues", kinds)];
    scheme.credits = issues == "credits";
    scheme.grants = issues == "grants";
    scheme.accepts = read_accepted(in);
    scheme.reserve_ppm = static_cast<std::int64_t>(in.integer("reserve_ppm", 0, 200'000));
    scheme.correction_days = static_cast<std::int64_t>(in.integer("correction_days", 0, 36'500));
    scheme.obligation_days = static_cast<std::int64_t>(in.integer("obligation_days", 0, 36'500));
    if (!in.is_null("registrar")) {
        scheme.registrar = in.slug("registrar");
    }
    return scheme;
}

SchemePublish read_scheme_publish(JsonReader& body, std::span<const std::string_view> kinds) {
    SchemePublish publish;
    publish.scheme = read_scheme_of(body, kinds);
    publish.recovery_days =
        static_cast<std::int64_t>(body.integer("recovery_days", 1, recovery_days_max));
    return publish;
}

constexpr std::uint64_t people_max = 3;
constexpr TimeMs history_notice_ms = 30 * ms_per_day;

}  // namespace

std::vector<std::string_view> governed_actions(std::uint64_t rules) {
    std::vector<std::string_view> names;
    for (const GovernedAction& action : all_actions) {
        if (action.rules <= rules) {
            names.push_back(action.name);
        }
    }
    return names;
}

Scheme read_scheme(JsonReader& in) {
    return read_scheme_of(in, issue_kinds);
}

SchemePublish SchemePublish::read(JsonReader& body) {
    return read_scheme_publish(body, issue_kinds);
}

SchemePublish SchemePublish::read_2(JsonReader& body) {
    return read_scheme_publish(body, issue_kinds_2);
}

Status SchemePublish::apply(Execution& execution) const {
    TRY(require_governors(execution, "scheme"));
    if (!scheme.registrar.empty() && is_suspended(execution.state, scheme.registrar)) {
        return refuse(ErrorCode::member_unknown, "no member {}", scheme.registrar);
    }
    const auto before = find_scheme(execution.state, scheme.scheme);
    if (before && (before->credits != scheme.credits || before->grants != scheme.grants)) {
        return refuse_at(
            ErrorCode::scheme_invalid, "/body/issues", "what {} issues cannot change", scheme.scheme
        );
    }
    if (before && before->reserve_ppm != scheme.reserve_ppm) {
        const Bytes former = schema::former_reserve(scheme.scheme, execution.leaf);
        save(execution.state, former, std::int64_t{before->reserve_ppm});
    }
    if (before && before->correction_days != scheme.correction_days &&
        !older_rules::has_retroactive_correction_days(execution.rules)) {
        const Bytes former = schema::former_correction(scheme.scheme, execution.leaf);
        save(execution.state, former, std::int64_t{before->correction_days});
    }
    save(execution.state, schema::scheme(scheme.scheme), scheme);
    save(execution.state, schema::recovery_days(scheme.scheme), recovery_days);
    return {};
}

ThresholdSet ThresholdSet::read(JsonReader& body) {
    ThresholdSet set;
    const auto actions = governed_actions(body.rules());
    set.action = actions.at(body.word("action", actions));
    set.threshold = static_cast<Threshold>(body.word("threshold", threshold_words));
    return set;
}

// A change needs as many signatures as the stricter of both thresholds. Otherwise a few governors
// could lower it, or raise it so that nothing can be decided any more.
Status ThresholdSet::apply(Execution& execution) const {
    for (const Threshold each : {threshold_of(execution.state, action), threshold}) {
        TRY(require_governors(execution, each));
    }
    save_threshold(execution.state, action, threshold);
    return {};
}

SchemeReview SchemeReview::read(JsonReader& body) {
    SchemeReview review;
    review.scheme = body.slug("scheme");
    review.people = body.integer(
        "people", older_rules::lacks_attestation_methods(body.rules()) ? 1 : 0, people_max
    );
    return review;
}

Status SchemeReview::apply(Execution& execution) const {
    TRY(require_governors(execution, "scheme"));
    if (!find_scheme(execution.state, scheme)) {
        return refuse(ErrorCode::scheme_unknown, "no scheme {}", scheme);
    }
    save(execution.state, schema::reviewers(scheme), people);
    return {};
}

HistorySet HistorySet::read(JsonReader& body) {
    HistorySet set;
    set.days = static_cast<std::int64_t>(body.integer("days", 90, 36'500));
    return set;
}

Status HistorySet::apply(Execution& execution) const {
    TRY(require_governors(execution, "rules"));
    Horizon horizon = horizon_of(execution.state);
    if (horizon.next_days == 0) {  // from then on the sweep renews its timer
        const TimeMs first_sweep = execution.now + history_notice_ms;
        execution.state.put(schema::due(schema::Due::history, first_sweep, {}), {});
    }
    horizon.days = horizon.days_at(execution.now);
    horizon.next_days = days;
    horizon.next_from = execution.now + history_notice_ms;
    save(execution.state, schema::horizon(), horizon);
    return {};
}

// --- Event keys ---

std::vector<YearKey> event_keys(const Reader& reader) {
    const auto genesis = read_genesis(*reader.get(schema::genesis()));
    assert(genesis.has_value());
    std::vector<YearKey> keys;
    for (const EventKey& key : genesis->event_keys) {
        keys.push_back({.year = key.year, .from = 0, .digest = key.digest});
    }
    const Bytes end = schema::end_of(schema::all_event_keys);
    reader.scan(schema::all_event_keys, end, [&](ByteView key, ByteView value) {
        const ByteView numbers = key.substr(schema::all_event_keys.size() + 1);
        keys.push_back({
            .year = read_u64(numbers),
            .from = static_cast<TimeS>(read_u64(numbers.substr(sizeof(std::uint64_t)))),
            .digest = decoded<Hash>(value),
        });
        return true;
    });
    std::ranges::sort(keys, {}, [](const YearKey& key) { return std::pair(key.year, key.from); });
    return keys;
}

EventKeyAdd EventKeyAdd::read(JsonReader& body) {
    EventKeyAdd add;
    add.key.year = body.integer("year", 1970, 9999);
    add.key.from = body.is_null("from")
                       ? 0
                       : static_cast<TimeS>(body.integer(
                             "from", 1, static_cast<std::uint64_t>(time_ms_max / ms_per_s)
                         ));
    add.key.digest = body.digest("digest");
    return add;
}

Status EventKeyAdd::apply(Execution& execution) const {
    TRY(require_governors(execution, "key"));
    const TimeS now = execution.now / ms_per_s;
    std::optional<TimeS> newest;  // that has begun
    std::vector<TimeS> replaced;  // no activity has a tag by these yet
    for (const YearKey& known : event_keys(execution.state)) {
        if (known.year == key.year && known.from <= now) {
            newest = known.from;
        } else if (known.year == key.year && known.from >= key.from) {
            replaced.push_back(known.from);
        }
    }
    if (newest && key.from == 0) {
        return refuse(ErrorCode::event_key_exists, "there is an event key for {}", key.year);
    }
    const bool is_late =
        key.from != 0 && (key.from < now || key.from <= newest.value_or(time_ms_max));
    if (is_late) {
        return refuse_at(
            ErrorCode::time_invalid,
            "/body/from",
            "a key can be replaced from now on, after the newest key of {}",
            key.year
        );
    }
    for (const TimeS from : replaced) {
        execution.state.erase(schema::event_key(key.year, from));
    }
    save(execution.state, schema::event_key(key.year, key.from), key.digest);
    return {};
}

}  // namespace tanji::ledger
