// `tanji offer`: a merchant publishes, revises, restocks and closes what it sells for points. The
// terms come from options or from a JSON file. A revision from options is a read-modify-write of
// the node's current terms, so whatever is not given stays as it is.

#include "ledger/base/crypto.h"
#include "ledger/carbon/points/offer.h"
#include "tools/cmd/tanji/command/repeats.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/remote/day_option.h"
#include "tools/cmd/tanji/shop/pos.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/client/offer_pause.h"
#include "tools/lib/client/offer_title.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string>

namespace tanji::tools {
namespace {

// The options of an offer. What is empty has a default, or stays as it is.
struct OfferTerms {
    std::string offer;
    std::string title;
    std::string title_en;
    std::string price;
    std::string stock;
    std::string programme;
    std::string limit;  // 2/day
    std::string until;  // the last day
    std::string hold;
    std::string refund_days;
    std::string terms;  // digest, or a file
    bool pickup = false;
    bool no_pickup = false;
    SendOptions send;
};

constexpr TimeS offer_day_s = ms_per_day / tanji::ms_per_s;
constexpr std::int64_t hold_s_min = 60;
constexpr std::int64_t max_refund_days = 3'650;
constexpr std::size_t max_title_bytes = 128;

// An offer while the options change it.
struct TermsDraft : client::OfferTerms {
    std::string offer;
    std::string programme;
    int utc_offset_minutes = 0;
    bool pickup = true;
};

// Reads `2/day`: how many units one account can take in a day, in a month or of the offer.
client::OfferTerms::Limit read_limit(InputErrors& errors, const std::string& text) {
    constexpr std::array<std::string_view, 3> windows{"day", "month", "offer"};
    const std::size_t slash = std::min(text.find('/'), text.size());
    const auto units = parse_amount(std::string_view(text).substr(0, slash));
    const std::string window = slash < text.size() ? text.substr(slash + 1) : "offer";
    if (!units || *units == 0 || *units > 1'000'000 || std::ranges::count(windows, window) == 0) {
        errors.add(
            "--limit {}: expected a number of units such as 2/day, 5/month or 1/offer, or none",
            text
        );
    }
    return {.units = static_cast<std::uint64_t>(units.value_or(0)), .window = window};
}

std::size_t characters_in(std::string_view text) {
    const auto begins = [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; };
    return static_cast<std::size_t>(std::ranges::count_if(text, begins));
}

std::string read_title(InputErrors& errors, std::string_view option, const std::string& text) {
    if (!text.empty() && !is_plain_text(text)) {
        errors.add("{}: a title is one line of text", option);
    } else if (text.size() > max_title_bytes) {
        // A character that the limit cuts begins before it, and does not fit.
        const std::string_view kept = std::string_view(text).substr(0, max_title_bytes + 1);
        errors.add(
            "{}: {} characters are too many, the first {} fit. A title has room for 42 Chinese "
            "characters or 128 letters",
            option,
            characters_in(text),
            characters_in(kept) - 1
        );
    }
    return text;
}

// The end of the last day, or the moment with a time of the day.
TimeMs read_last_day(InputErrors& errors, const std::string& text, int utc_offset_minutes) {
    constexpr std::size_t day_length = 10;
    const TimeS moment =
        errors.collect([&] { return read_moment("--until", text, utc_offset_minutes); });
    const TimeMs end = (moment + (text.size() == day_length ? offer_day_s : 0)) * tanji::ms_per_s;
    if (moment != 0 && end <= now_ms()) {
        errors.add("--until {} is over: choose a later day", text);
    }
    return end;
}

// Changes what the options give.
void fill_terms(InputErrors& errors, const OfferTerms& options, TermsDraft& draft) {
    const std::string title = read_title(errors, "--title", options.title);
    retitle(draft, title, read_title(errors, "--title-en", options.title_en));
    if (!options.price.empty()) {
        draft.price = read_count(errors, "--price", options.price);
    }
    if (!options.limit.empty()) {
        draft.limit = options.limit == "none" ? std::nullopt
                                              : std::optional(read_limit(errors, options.limit));
    }
    if (!options.until.empty()) {
        move_end(draft, read_last_day(errors, options.until, draft.utc_offset_minutes), now_ms());
    }
    if (!options.hold.empty()) {
        const auto hold = parse_duration(options.hold);
        if (!hold || *hold < hold_s_min || *hold > offer_day_s) {
            errors.add("--hold {}: expected a time such as 15m, from 1m to 1d", options.hold);
        }
        draft.hold_s_max = static_cast<std::uint64_t>(hold.value_or(hold_s_min));
    }
    if (!options.refund_days.empty()) {
        const auto days = parse_amount(options.refund_days);
        if (!days || *days > max_refund_days) {
            errors.add("--refund-days {}: expected 0 to {}", options.refund_days, max_refund_days);
        }
        draft.refund_days = static_cast<std::uint64_t>(days.value_or(0));
    }
    if (!options.terms.empty()) {
        draft.terms = errors.collect([&] { return digest_of(options.terms); }).value_or(Hash{});
    }
    if (options.pickup && options.no_pickup) {
        errors.add("--pickup and --no-pickup: choose one of them");
    }
    draft.pickup = options.pickup || (draft.pickup && !options.no_pickup);
}

bool accepts(const JsonValue& programme, const std::string& merchant) {
    const JsonValue* merchants = programme.find("merchants");
    return merchants != nullptr &&
           (merchants->array() == nullptr ||
            std::ranges::any_of(*merchants->array(), [&](const JsonValue& each) {
                return each.string() != nullptr && *each.string() == merchant;
            }));
}

// The programme whose points buy the offer: the given one, or the only one that the merchant takes.
void choose_programme(
    InputErrors& errors,
    const JsonValue::Array& programmes,
    const std::string& wanted,
    TermsDraft& draft
) {
    const std::string merchant = draft.offer.substr(0, draft.offer.find('.'));
    std::string names;
    std::size_t count = 0;
    const JsonValue* chosen = nullptr;
    for (const JsonValue& programme : programmes) {
        const std::string slug = text_of(programme, "slug");
        if (accepts(programme, merchant)) {
            ++count;
            names += (names.empty() ? "" : ", ") + slug;
            chosen = wanted.empty() || wanted == slug ? &programme : chosen;
        }
    }
    if (chosen == nullptr && !wanted.empty()) {
        errors.add("--programme {}: {} takes points of {}", wanted, merchant, names);
    } else if (count == 0) {
        errors.add("no programme lets its points be spent with {}", merchant);
    } else if (wanted.empty() && count > 1) {
        errors.add("--programme is missing: choose one of {}", names);
    }
    if (chosen != nullptr) {
        draft.programme = text_of(*chosen, "slug");
        draft.utc_offset_minutes = static_cast<int>(number_of(*chosen, "utc_offset_minutes"));
    }
}

// `拿铁, 200 points, 10 in stock, until 2027-12-20, with a pickup code`
std::string summary(const CliContext& tool, const TermsDraft& draft, const std::string& stock) {
    const int zone = draft.utc_offset_minutes;
    const TimeS end = draft.closes_at / tanji::ms_per_s;
    const bool at_midnight = start_of_day(local_day(end, zone), zone) == end;
    std::vector<std::string> parts{
        tool.text({draft.title_en, draft.title_zh}),
        tool.text(tr("{} points", with_separators(draft.price))),
        tool.text(tr("until {}", moment_text(at_midnight ? end - offer_day_s : end, zone))),
    };
    if (!stock.empty()) {
        parts.insert(parts.end() - 1, tool.text(tr("{} in stock", stock)));
    }
    if (draft.pickup) {
        parts.emplace_back(tool.text(tr("with a pickup code")));
    }
    return fmt::format("{}", fmt::join(parts, tool.text(tr(", "))));
}

void send_terms(
    const CliContext& tool,
    Remote& remote,
    const LedgerInfo& facts,
    const Draft& command,
    const OfferTerms& options,
    const std::string& said
) {
    const auto sent = send_draft(tool, remote, facts, command, options.send);
    if (sent) {
        print_outcomes(tool, {*sent});
    }
    if (sent && sent->applied() && !tool.json) {
        tool.log_info(said);
    }
    outcome_of(sent);
}

// What to say once it is done. `done` is one word in each language.
std::string print_terms(
    const CliContext& tool, const OfferTerms& options, const TermsDraft& draft, const Message& done
) {
    const bool dry = options.send.dry_run;
    return tool.text(
        tr("{}: {}\nto change it: tanji offer revise {} --price {}",
           dry ? tr_in("offer", "nothing was sent") : done,
           summary(tool, draft, options.stock),
           draft.offer,
           draft.price + 50)
    );
}

void publish_terms(const CliContext& tool, const OfferTerms& options) {
    InputErrors errors;
    TermsDraft draft{};
    draft.offer = options.offer;
    if (!ledger::is_offer_id(draft.offer)) {
        errors.add("{} is not an offer: expected merchant.name", draft.offer);
    }
    errors.require(options.title, "--title");
    errors.require(options.price, "--price");
    const auto stock = options.stock.empty()
                           ? std::nullopt
                           : std::optional(read_count(errors, "--stock", options.stock));
    Remote remote(tool);
    auto programmes = remote.try_list("/v1/programmes");
    const auto facts = programmes ? try_call([&] { return fetch_ledger_info(remote); })
                                  : std::unexpected(programmes.error());
    if (!facts && !errors.any()) {
        throw facts.error();
    }
    if (facts) {
        require_selling_rules(*facts);
        choose_programme(errors, *programmes, options.programme, draft);
    }
    // It is open at once, also if the clock of this machine is ahead of the ledger.
    constexpr TimeMs apart_ms = 300'000;
    draft.opens_at = now_ms() - apart_ms;
    const Day today = local_day(now_ms() / tanji::ms_per_s, draft.utc_offset_minutes);
    draft.closes_at = start_of_day(today + 366, draft.utc_offset_minutes) * tanji::ms_per_s;
    fill_terms(errors, options, draft);
    errors.verdict();
    const client::OfferPublish publish{draft.offer, draft, draft.programme, stock, draft.pickup};
    const std::string said = print_terms(tool, options, draft, tr("published"));
    send_terms(tool, remote, *facts, publish.draft(facts->rules), options, said);
}

// After a newer change, the same options are a new revision, not the repeat of an unanswered one.
void forget_stale_revisions(Remote& remote, const std::string& offer) {
    for (const Unanswered& earlier : unanswered_commands()) {
        if (text_of(earlier.command.body, "offer") == offer &&
            is_stale_revision(remote, earlier.command) &&
            ledger_status_of(remote, earlier.command) == "applied") {
            forget(earlier.command.id);
        }
    }
}

void revise_terms(const CliContext& tool, const OfferTerms& options) {
    Remote remote(tool);
    const auto facts = fetch_ledger_info(remote);
    require_selling_rules(facts);
    const client::Offer offer = fetch_offer(remote, options.offer);
    const auto programme = remote.get_json("/v1/programmes/" + offer.programme);
    InputErrors errors;
    TermsDraft draft{offer.terms, options.offer, offer.programme, 0, offer.pickup.value_or(false)};
    draft.utc_offset_minutes = static_cast<int>(number_of(programme, "utc_offset_minutes"));
    fill_terms(errors, options, draft);
    errors.verdict();
    const auto pickup =
        options.pickup || options.no_pickup ? std::optional(draft.pickup) : std::nullopt;
    const std::string said = print_terms(tool, options, draft, tr("revised"));
    Draft revision = client::OfferRevise{draft.offer, draft, pickup}.draft();
    revision.id = new_id(facts.time);  // is_stale_revision() compares it with the ledger's clock
    forget_stale_revisions(remote, options.offer);
    send_terms(tool, remote, facts, revision, options, said);
}

bool has_terms(const OfferTerms& options) {
    const std::string all = options.title + options.title_en + options.price + options.stock +
                            options.programme + options.limit + options.until + options.hold +
                            options.refund_days + options.terms;
    return options.pickup || options.no_pickup || !all.empty();
}

// `--until certified` says how long to wait, as for every command.
OfferTerms with_waiting(OfferTerms options) {
    if (options.until == "committed" || options.until == "certified") {
        options.send.until = options.until;
        options.until.clear();
    }
    return options;
}

// Whether the options name a file with the body of the command.
bool names_file(const OfferTerms& options) {
    std::error_code error;
    return !has_terms(options) && (!ledger::is_offer_id(options.offer) ||
                                   std::filesystem::is_regular_file(options.offer, error));
}

// A body with `pickup` is of version 2.
void send_file(
    CliContext& tool, std::string_view type, const std::string& file, const SendOptions& send
) {
    auto body = read_object(file);
    Remote remote(tool);
    const auto facts = fetch_ledger_info(remote);
    const Draft draft{
        .type = type,
        .version = body.find("pickup") != nullptr ? 2U : 1U,
        .id = new_id(std::max(now_ms(), facts.time)),
        .body = to_canonical_text(body),
    };
    const auto sent = send_draft(tool, remote, facts, draft, send);
    if (sent) {
        print_outcomes(tool, {*sent});
    }
    outcome_of(sent);
}

void check_offer_id(const std::string& offer) {
    if (!ledger::is_offer_id(offer)) {
        fail("{} is not an offer: expected merchant.name", offer);
    }
}

void publish_offer(CliContext& tool, const OfferTerms& given) {
    const OfferTerms options = with_waiting(given);
    names_file(options) ? send_file(tool, "offer.publish", options.offer, options.send)
                        : publish_terms(tool, options);
}

void revise_offer(CliContext& tool, const OfferTerms& given) {
    const OfferTerms options = with_waiting(given);
    if (names_file(options)) {
        return send_file(tool, "offer.revise", options.offer, options.send);
    }
    if (!ledger::is_offer_id(options.offer) || !has_terms(options)) {
        fail("say which offer and what changes: tanji offer revise shop.latte --price 250");
    }
    revise_terms(tool, options);
}

void register_restock_offer(Group& offers) {
    Subcommand command = offers.add("restock", "add units to the stock");
    command.examples("tanji offer restock shop.metro-card 100 --key shop.pem");
    const auto& offer = command.required("OFFER");
    const auto& given_units = command.required("UNITS");
    const auto& send = command.include(add_send_options);
    command.run([&](CliContext& tool) {
        check_offer_id(offer);
        const auto units = parse_amount(given_units);
        if (!units || *units == 0) {
            fail("{} is not a number of units: expected a whole number, at least 1", given_units);
        }
        dispatch(tool, client::restock_offer(offer, *units), send);
    });
}

void register_close_offer(Group& offers) {
    Subcommand command = offers.add("close", "stop new reservations permanently");
    command.examples("tanji offer close shop.metro-card --key shop.pem -y");
    const auto& offer = command.required("OFFER");
    const auto& send = command.include(add_send_options);
    command.run([&](CliContext& tool) {
        check_offer_id(offer);
        if (send.is_final() && !tool.confirm("Close " + offer + " for good?")) {
            fail("not closed: answer y, or add -y in a script");
        }
        dispatch(tool, client::close_offer(offer), send);
    });
}

// The options of an offer. When it is revised, what is not given stays as it is.
void add_terms_options(Subcommand& command, OfferTerms& options) {
    command
        .option(
            "OFFER",
            &options.offer,
            "its name, merchant.slug; or a JSON file with the body of the command"
        )
        .required();
    command.option("--title", &options.title, "what people read: 拿铁");
    command.option("--title-en", &options.title_en, "default: the same title");
    command.option("--price", &options.price, "points for one unit");
    command.option("--limit", &options.limit, "for each account: 2/day, 5/month, 1/offer, none");
    command.option(
        "--until",
        &options.until,
        "last day: 2027-01-31, default: for a year; or certified, to wait for the quorum"
    );
    command.option("--hold", &options.hold, "how long points can be held; default: 15m");
    command.option("--refund-days", &options.refund_days, "default: 7");
    command.option("--terms", &options.terms, "the text that users see, as a file or digest");
    command.option("--no-pickup", &options.no_pickup, "sell without the customer's pickup code");
}

void register_publish_offer(Group& offers) {
    Subcommand command = offers.add("publish", "publish an offer");
    command.examples(
        "tanji offer publish shop.latte --title 拿铁 --price 200 --stock 10 --key shop.pem",
        "tanji offer publish offer.json --key shop.pem --dry-run"
    );
    auto& options = command.run_with(publish_offer);
    add_terms_options(command, options);
    command.option("--stock", &options.stock, "units; default: no limit");
    command.option(
        "--programme",
        &options.programme,
        "whose points buy it; default: the only one that the shop takes"
    );
    add_delivery_options(command, options.send);
}

void register_revise_offer(Group& offers) {
    Subcommand command =
        offers.add("revise", "change the terms; existing reservations keep the old ones");
    command.examples(
        "tanji offer revise shop.latte --price 250 --key shop.pem",
        "tanji offer revise offer.json --key shop.pem"
    );
    auto& options = command.run_with(revise_offer);
    add_terms_options(command, options);
    command.option("--pickup", &options.pickup, "customers have to show a pickup code");
    add_delivery_options(command, options.send);
}

}  // namespace

void register_offers(Group& top) {
    Group offers = top.group("offer", "publish, revise, restock or close an offer");
    offers.examples(
        "tanji offer publish shop.latte --title 拿铁 --price 200 --stock 10 --key shop.pem",
        "tanji offer restock shop.metro-card 100 --key shop.pem"
    );
    register_publish_offer(offers);
    register_revise_offer(offers);
    register_restock_offer(offers);
    register_close_offer(offers);
}

}  // namespace tanji::tools
