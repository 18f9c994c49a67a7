// The provider's side of a link: it issues tickets for cards whose holder it knows, and turns a
// countersigned consent into the card's one live link. No request leads from a card to an account.

#include "tools/cmd/gateway/links/consent.h"
#include "tools/cmd/gateway/links/links.h"
#include "tools/cmd/gateway/links/sides.h"
#include "tools/cmd/gateway/ride_data/fact_page.h"
#include "tools/cmd/gateway/ride_data/ride_rules.h"
#include "tools/cmd/gateway/ride_data/ride_table.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/format.h"
#include "tools/lib/table/number_column.h"

#include <algorithm>
#include <array>
#include <functional>
#include <vector>

namespace tanji::gateway {
namespace {

constexpr TimeS ticket_life_s = 600;
constexpr std::int64_t cards_per_account_max = 3;

struct ConsentText {
    std::string text;
};

std::string load_consent_text(const std::filesystem::path& file) {
    constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
    std::string text = tools::read_file(file, consent_text_bytes_max);
    text.erase(0, text.starts_with(byte_order_mark) ? byte_order_mark.size() : 0);
    if (text.find_first_not_of(" \t\r\n") == std::string::npos ||
        json_of(Json(text).text()).is_null()) {
        tools::fail("{}: the consent text must be plain UTF-8, and not empty", file.string());
    }
    return text;
}

// The card as the reader of ride files normalises it.
std::string read_card(FieldReader& in) {
    const std::string given = in.text("card", 200);
    const std::string card = table::NameColumn().read(given).value_or("");
    if (card.empty() || table::is_uninformative(card) || table::is_placeholder(card)) {
        in.error("card", tr("is a placeholder, or a number that a spreadsheet has shortened"));
    }
    return card;
}

// The last four characters.
std::string hint_of_card(const std::string& card) {
    std::size_t start = card.size();
    for (int characters = 0; start > 0 && characters < 4;) {
        characters += (static_cast<unsigned char>(card[--start]) & 0xC0U) != 0x80U ? 1 : 0;
    }
    return card.substr(start);
}

// When a new link of the card begins. Refuses a first day that reaches into an earlier link.
TimeS start_of_link(Database& db, const std::string& card, const std::string& first_day) {
    const auto date = parse_date(first_day);
    if (!date) {
        return now();
    }
    const TimeS start = start_of_day(day_from_civil(*date), tools::ledger_zone());
    if (db.one(
            "SELECT id FROM links WHERE card = $1 AND (ended IS NULL OR ended >= $2) LIMIT 1",
            {card, start}
        )) {
        throw link_refusal("first_day_taken");
    }
    return start;
}

Json issue_ticket(Gateway& gateway, const Call& call) {
    FieldReader in = call.fields();
    const std::string card = read_card(in);
    const auto first_day = read_day(in, "first_day");
    const Day earliest = first_day ? today() - report_within_days(gateway) : 0;
    if (first_day && (*first_day < earliest || *first_day > today())) {
        in.error("first_day", tr("must be between {} and today", text_of_day(earliest)));
    }
    in.finish();
    const std::string digest = card_digest(gateway, card);
    const std::string ticket = gateway.member() + "." + random_id();
    const std::string link = link_of_ticket(ticket);
    const TimeS expires = now() + ticket_life_s;
    gateway.db().transaction([&] {
        gateway.charge(call, "tickets");
        start_of_link(gateway.db(), digest, text_of_day(first_day));
        gateway.db().run(
            "INSERT INTO tickets VALUES ($1, $2, $3, NULLIF($4, ''), $5)",
            {link, digest, hint_of_card(card), text_of_day(first_day), expires}
        );
    });
    return json_object({{"ticket", ticket}, {"link", link}, {"expires_at", expires}});
}

// Also voids the open tickets, which could link a lost card again.
Json end_links_of_card(Gateway& gateway, const Call& call) {
    FieldReader in = call.fields();
    const bool is_by_id = in.has("link");
    const std::string key =
        is_by_id ? in.hex("link", link_id_digits) : card_digest(gateway, read_card(in));
    in.finish();
    const std::string where = is_by_id ? " WHERE id = $1" : " WHERE card = $1";
    std::vector<std::string> ended;
    gateway.db().transaction([&] {
        ended.clear();
        gateway.db().run("DELETE FROM tickets" + where, {key});
        for (const Row& link :
             gateway.db().all("SELECT id FROM links" + where + " AND ended IS NULL", {key})) {
            if (end_link(gateway, LinkSide::provider, link.text("id"), "provider")) {
                ended.push_back(link.text("id"));
            }
        }
    });
    return json_object({{"ended", ended}});
}

Json show_ticket(Gateway& gateway, const PeerCall& call) {
    const auto ticket = gateway.db().one(
        "SELECT hint, first_day FROM tickets WHERE id = $1 AND expires > $2",
        {link_of_ticket(text_of(call.message, "ticket")), now()}
    );
    if (!ticket) {
        throw link_refusal("ticket_unknown");
    }
    return json_object(
        {{"hint", ticket->text("hint")},
         {"first_day", or_null(ticket->text("first_day"))},
         {"text", gateway.state<ConsentText>().text}}
    );
}

// The envelope is kept as evidence, so it needs the operator's signature itself.
void check_countersigned(Gateway& gateway, const Consent& consent, const std::string& peer) {
    const auto& signatures = consent.envelope.signatures;
    const KeyId last = signatures.empty() ? KeyId() : signatures.back().keyid;
    const Answer key = gateway.node().get("/v1/keys/" + last.hex());
    if (!key.ok() && key.status != 404) {
        throw key.problem();
    }
    const auto signer = PublicKey::from_base64(text_of(key.json, "public"));
    if (text_of(key.json, "owner") != peer || !signer || !consent.is_signed_by(*signer)) {
        throw link_refusal("consent_not_signed");
    }
}

// Makes the consent the live link of the ticket's card, and returns when it begins. If the same
// account had the card, the link continues the older one and takes over its rides.
TimeS store_link(
    Gateway& gateway, const std::string& peer, const Consent& consent, const Row& ticket
) {
    Database& db = gateway.db();
    const std::string& id = ticket.text("id");
    const std::string& card = ticket.text("card");
    if (consent.terms != keep_terms(db, gateway.state<ConsentText>().text) ||
        consent.first_day != ticket.text("first_day")) {
        throw link_refusal("terms_changed");
    }
    lock_facts(db);
    db.lock("card " + card);
    db.lock("cards of " + consent.account);
    TimeS since = start_of_link(db, card, consent.first_day);
    if (const auto older = db.one(
            "SELECT id, peer, account, since FROM links WHERE card = $1 AND ended IS NULL", {card}
        )) {
        const bool is_renewed =
            older->text("account") == consent.account && older->text("peer") == peer;
        if (is_renewed) {
            since = older->integer("since");
            move_rides(db, older->text("id"), id);
        }
        end_link(
            gateway, LinkSide::provider, older->text("id"), is_renewed ? "renewed" : "replaced"
        );
    }
    const auto cards =
        db.all("SELECT id FROM links WHERE account = $1 AND ended IS NULL", {consent.account});
    if (std::ssize(cards) >= cards_per_account_max) {
        throw link_refusal("too_many_cards");
    }
    db.run(
        "INSERT INTO links (id, peer, account, card, hint, since, terms, consent, changed) "
        "VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)",
        {id,
         peer,
         consent.account,
         card,
         ticket.text("hint"),
         since,
         consent.terms,
         to_text(consent.envelope),
         now()}
    );
    gateway.outbox().webhook(
        "link.created",
        "provider " + id,
        json_object({{"link", id}, {"first_day", or_null(consent.first_day)}})
    );
    gateway.count("links_created");
    return since;
}

// A refusal rolls the transaction back, so the ticket stays valid and the older link live.
Json accept_consent(Gateway& gateway, const PeerCall& call) {
    const Consent consent =
        read_consent(member_of(call.message, "consent"), gateway.node().ledger().ledger);
    check_countersigned(gateway, consent, call.from);
    const std::string id = link_of_ticket(consent.ticket);
    TimeS since = 0;
    gateway.db().transaction([&] {
        if (const auto ticket = gateway.db().one(
                "DELETE FROM tickets WHERE id = $1 AND expires > $2 "
                "RETURNING id, card, hint, first_day",
                {id, now()}
            )) {
            since = store_link(gateway, call.from, consent, *ticket);
            return;
        }
        const auto known = gateway.db().one(
            "SELECT since FROM links WHERE id = $1 AND peer = $2 AND account = $3 "
            "AND ended IS NULL",
            {id, call.from, consent.account}
        );
        if (!known) {
            throw link_refusal("ticket_unknown");
        }
        since = known->integer("since");
    });
    return json_object({{"link", id}, {"since", since}});
}

// The link that the message names, if it is the sender's.
Row link_of_peer(Gateway& gateway, const PeerCall& call) {
    auto link = gateway.db().one(
        "SELECT id, reason FROM links WHERE id = $1 AND peer = $2",
        {FieldReader(call.message).hex("link", link_id_digits), call.from}
    );
    if (!link) {
        throw link_refusal("link_unknown");
    }
    return *std::move(link);
}

Json report_link_status(Gateway& gateway, const PeerCall& call) {
    const Row link = link_of_peer(gateway, call);
    const LinkRides rides = rides_of_link(gateway.db(), link.text("id"));
    return json_object(
        {{"reason", or_null(link.text("reason"))},
         {"unsent", rides.unsent},
         {"unsent_grams", std::max<Amount>(rides.unsent_grams, 0)},
         {"waiting", rides.waiting},
         {"last_delivery", rides.last_delivery}}
    );
}

Json report_dispute(Gateway& gateway, const PeerCall& call) {
    const std::string link = link_of_peer(gateway, call).text("id");
    FieldReader in(call.message);
    in.text("link");
    const std::string dispute = in.hex("dispute", link_id_digits);
    const Dispute told = read_dispute(in);
    in.finish();
    const auto ride = gateway.db().one(
        "SELECT number FROM rides WHERE batch = $1 AND n = $2 AND link = $3",
        {told.batch, told.index, link}
    );
    gateway.outbox().webhook(
        "ride.disputed",
        link + dispute,
        json_object(
            {{"link", link},
             {"dispute", dispute},
             {"day", told.day},
             {"note", or_null(told.note)},
             {"ride", or_null(ride ? ride->text("number") : "")}}
        )
    );
    return json_object({});
}

}  // namespace

void end_links_of_unknown_account(Gateway& gateway, std::string_view account) {
    gateway.db().transaction([&] {
        for (const Row& link : gateway.db().all(
                 "SELECT id FROM links WHERE account = $1 AND ended IS NULL", {account}
             )) {
            end_link(gateway, LinkSide::provider, link.text("id"), "account_unknown");
        }
    });
}

void forget_link(Gateway& gateway, const std::string& peer, const std::string& id, TimeS at) {
    Database& db = gateway.db();
    const auto named = db.one(
        "SELECT card, account FROM links WHERE id = $1 AND peer = $2 AND COALESCE(erased, 0) < $3",
        {id, peer, at}
    );
    if (!named) {
        return;
    }
    lock_facts(db);
    // A link that renewed this one meanwhile has its rides.
    for (const Row& link : db.all(
             "UPDATE links SET erased = $3, since = CASE WHEN since > $3 THEN since ELSE $3 + 1 "
             "END "
             "WHERE card = $1 AND account = $2 AND COALESCE(erased, 0) < $3 RETURNING id",
             {named->text("card"), named->text("account"), at}
         )) {
        forget_rides(db, link.text("id"), at);
    }
    purge_facts_of(gateway, named->text("account"));
}

void add_provider_links(Gateway& gateway) {
    FieldReader settings = gateway.section("rides");
    const auto file = gateway.path(settings, "terms");
    auto& terms = gateway.state<ConsentText>();
    gateway.on_start([&gateway, &terms, file] {
        terms.text = load_consent_text(file);
        if (std::ranges::any_of(
                std::array{"【草稿", "〔报送方〕", "[A draft", "[provider]"},
                [&](const char* mark) { return terms.text.contains(mark); }
            )) {
            gateway.warn(tr("{} is still the draft that init wrote: edit it", file.string()));
        }
    });
    gateway.route(
        "POST /v1/link-tickets", "links", std::bind_front(issue_ticket, std::ref(gateway))
    );
    gateway.route(
        "POST /v1/links/end", "links", std::bind_front(end_links_of_card, std::ref(gateway))
    );
    const auto on = [&gateway](const char* verb, Json (*handler)(Gateway&, const PeerCall&)) {
        gateway.on_peer(verb, "operator", std::bind_front(handler, std::ref(gateway)));
    };
    on("show", show_ticket);
    on("link", accept_consent);
    on("status", report_link_status);
    on("dispute", report_dispute);
}

}  // namespace tanji::gateway
