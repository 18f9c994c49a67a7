#include "tools/lib/client/deadlines.h"

#include "ledger/base/json_fields.h"
#include "ledger/base/text.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/documents.h"

#include <algorithm>
#include <map>

#include <fmt/ranges.h>

namespace tanji::tools {
namespace {

struct DeadlineWords {
    Message title;
    Message advice;
};

const DeadlineWords& deadline_words(const std::string& kind) {
    static const std::map<std::string, DeadlineWords> words{
        {"api_key",
         {tr("API key ends"),
          tr("The gateway then refuses the program that uses it. IT staff make a new one with "
             "tanji-gateway api-key, and remove the old one")}},
        {"batch",
         {tr("Unverified batch lapses"),
          tr("Its rides are then lost, unless they can still be reported. The verifier must give "
             "its verdict")}},
        {"campaign",
         {tr("Campaign ends"),
          tr("It then gives no more points. To continue, finance staff start a new campaign")}},
        {"certificate",
         {tr("HTTPS certificate ends"),
          tr("Browsers and programs then refuse this address. Its IT staff renew the certificate, "
             "and reload the server")}},
        {"debt",
         {tr("Debt of credits is due"),
          tr("From then on, the ledger refuses all of this provider's rides. The provider pays "
             "with tanji cancel")}},
        {"declaration",
         {tr("Declaration ends"),
          tr("The public then sees it as expired. Its owner files a new one that replaces it")}},
        {"event_key",
         {tr("Last event key ends"),
          tr("Later rides cannot be reported. Governors vote for tanji event-key add, and give its "
             "file to every provider")}},
        {"event_key_file",
         {tr("This gateway's last event key ends"),
          tr("Later rides earn nothing until it has the next one. IT staff get next year's key "
             "file from the governors, and put it into rides.event_keys")}},
        {"factor",
         {tr("Emission factor ends"),
          tr("Later rides that need it earn nothing, or get an older year's value. Governors vote "
             "for its next value")}},
        {"held_file",
         {tr("Reporting window closes for held files"),
          tr("Their oldest rides are then lost. Data staff accept or withdraw the files under "
             "Deliveries")}},
        {"inventory",
         {tr("Offsetting is due"),
          tr("Its emissions are not yet covered, so it does not count as neutral. Its owner "
             "retires credits for the rest")}},
        {"key",
         {tr("Signing key ends"),
          tr("The ledger then refuses what it signs. The member adds a new key with tanji key add, "
             "and revokes the old one")}},
        {"methodology",
         {tr("Methodology ends"),
          tr("Later rides earn nothing. Governors vote for its next version")}},
        {"offer",
         {tr("Offer ends"),
          tr("It then leaves the wallets, with any unsold coupons. The merchant can set a later "
             "last day in its till or under Coupons")}},
        {"pin",
         {tr("Version that this gateway uses ends"),
          tr("The ledger then refuses its rides. IT staff remove the version from `methodology` or "
             "`factors` under [rides], or adapt the map to the next one")}},
        {"rejects",
         {tr("Reporting window closes for rejected rows"),
          tr("Their oldest rides are then lost. Data staff repair them under Deliveries")}},
        {"role",
         {tr("Role ends"),
          tr("The ledger then refuses the member's work in this role. Governors vote for tanji "
             "role grant, for this member or another")}},
        {"sample",
         {tr("Monthly sample is due"),
          tr("The gateway then stops signing, so no rides earn points. The verifier's staff check "
             "the sample in the verifier console")}},
        {"token",
         {tr("Read token ends"),
          tr("The node then refuses all reads with it. The node's IT staff make a new one with "
             "tanjid token add, and revoke the old one")}},
        {"unsent",
         {tr("Reporting window closes for unsent rides"),
          tr("The oldest are then lost. If the next daily run does not send them, data staff find "
             "the cause in the alarms")}},
    };
    return words.at(kind);
}

class DeadlineFinder {
public:
    DeadlineFinder(Remote& remote, TimeMs now, const DeadlineReader& reader)
        : remote_(remote),
          now_(now),
          reader_(reader) {}

    std::vector<Deadline> find(const JsonValue& about) {
        read_members("/v1/members");
        for (const std::string& acquirer : holders("acquirer", "", now_)) {
            read_members("/v1/members?acquirer=" + acquirer);
        }
        for (const auto& [name, member] : members_) {
            add_keys_and_roles(name, member);
        }
        add_tokens(about);
        add_event_key();
        add_methodologies();
        add_factors();
        add_offers();
        add_debts();
        add_batches();
        add_filings();
        return found_;
    }

private:
    using Names = std::set<std::string>;

    static TimeMs midnight(const Date& date) {
        return start_of_day(day_from_civil(date), ledger_zone()) * ms_per_s;
    }
    // A field with a time or a date.
    static TimeMs time_in(const JsonValue& object, const char* name, TimeMs absent = time_ms_max) {
        const auto date = parse_date(text_of(object, name));
        const auto time = date ? midnight(*date) : static_cast<TimeMs>(number_of(object, name));
        return time == 0 ? absent : time;
    }

    void add(const char* kind, const std::string& subject, TimeMs due, Names who) {
        add(kind, Message(subject), due, std::move(who));
    }
    void add(const char* kind, const Message& subject, TimeMs due, Names who) {
        Deadline deadline{kind, subject, due, std::move(who)};
        std::erase_if(deadline.who, [&](const auto& name) { return !members_.contains(name); });
        if (deadline.is_near(now_) && !deadline.who.empty()) {
            found_.push_back(std::move(deadline));
        }
    }

    void read_members(const std::string& list) {
        for (const JsonValue& member : remote_.get_list(list)) {
            if (text_of(member, "status") == "active") {
                members_.emplace(text_of(member, "member"), member);
            }
            if (flag_of(member, "governs")) {
                governors_.insert(text_of(member, "member"));
            }
        }
    }

    Names holders(const std::string& role, std::string_view scope, TimeMs time) const {
        Names names;
        for (const auto& [name, member] : members_) {
            for (const JsonValue& grant : list_of(member, "roles")) {
                if (text_of(grant, "role") == role && time_in(grant, "from", 0) <= time &&
                    time < time_in(grant, "until") &&
                    (scope.empty() || std::ranges::contains(words_of(grant, "scope"), scope))) {
                    names.insert(name);
                }
            }
        }
        return names;
    }

    void add_keys_and_roles(const std::string& name, const JsonValue& member) {
        for (const JsonValue& key : list_of(member, "keys")) {
            const auto purposes = words_of(key, "purposes");
            const auto subject =
                fmt::format("{} {} ({})", name, text_of(key, "keyid"), fmt::join(purposes, ", "));
            add("key", subject, time_in(key, "until"), {name, text_of(member, "acquirer")});
        }
        for (const JsonValue& grant : list_of(member, "roles")) {
            const std::string role = text_of(grant, "role");
            const TimeMs end = time_in(grant, "until");
            const auto scopes = words_of(grant, "scope");
            Names who = governors_;
            who.insert(name);
            for (const std::string& scope : scopes.empty() ? std::vector{std::string()} : scopes) {
                if (end != time_ms_max && !holders(role, scope, end).contains(name)) {
                    add("role",
                        fmt::format("{} {}{}{}", name, role, scope.empty() ? "" : ":", scope),
                        end,
                        who);
                }
            }
        }
    }

    void add_tokens(const JsonValue& about) {
        for (const JsonValue& token : list_of(about, "tokens")) {
            const std::string holder = text_of(token, "member");
            const auto scopes = words_of(token, "scopes");
            const auto subject =
                fmt::format("{} {} ({})", holder, text_of(token, "id"), fmt::join(scopes, ", "));
            if (members_.contains(holder)) {
                add("token",
                    subject,
                    time_in(token, "expires_at"),
                    {holder, text_of(about, "member")});
            }
        }
    }

    void add_event_key() {
        std::set<int> years;
        for (const JsonValue& key : remote_.get_list("/v1/event-keys")) {
            years.insert(static_cast<int>(number_of(key, "year")));
        }
        for (const int year : years) {
            if (!years.contains(year + 1)) {
                add("event_key", std::to_string(year), midnight({.year = year + 1}), governors_);
            }
        }
    }

    void add_methodologies() {
        const auto end_of = [](const JsonValue& version) {
            return std::min(time_in(version, "valid_to"), time_in(version, "withdrawn_from"));
        };
        const auto versions = remote_.get_list("/v1/methodologies");
        for (const JsonValue& version : versions) {
            const std::string ref = text_of(version, "ref");
            const TimeMs end = end_of(version);
            const auto continues = [&](const JsonValue& other) {
                return slug_of(text_of(other, "ref")) == slug_of(ref) &&
                       time_in(other, "valid_from", 0) <= end && end < end_of(other);
            };
            if (std::ranges::none_of(versions, continues)) {
                Names who = holders("provider", slug_of(ref), now_);
                who.insert(governors_.begin(), governors_.end());
                add("methodology", ref, end, who);
            } else if (reader_.pinned.contains(ref)) {
                add("pin", ref, end, {reader_.member});
            }
        }
    }

    // A row ends with its own validity, or when the ledger stops accepting its superseded set.
    void add_factors() {
        std::vector<std::pair<ledger::FactorSet, TimeMs>> sets;
        for (const JsonValue& each : remote_.get_list("/v1/factors")) {
            if (const TimeMs end = time_in(each, "superseded") + ledger::factor_grace_ms;
                end > now_) {
                sets.emplace_back(load_factors(&remote_, listed_ref(each)), end);
            }
        }
        const auto is_continued = [&](const ledger::FactorRow& row, TimeMs end) {
            const ledger::FactorQuery query{
                row.quantity, row.where, row.unit, row.year.has_value()
            };
            Date day = civil_from_day(local_day(end / ms_per_s, ledger_zone()));
            const Date first = std::max(
                row.valid_from.value_or(Date{.year = 0}), Date{.year = row.year.value_or(0)}
            );
            day = std::max(day, first);
            return std::ranges::any_of(sets, [&](const auto& other) {
                const ledger::FactorRow* next = other.first.look_up(query, day);
                // A year's second value is filed under an earlier year, but begins later.
                return other.second > end && next != nullptr &&
                       (next->year >= row.year || next->valid_from > first);
            });
        };
        for (const auto& [set, set_end] : sets) {
            if (reader_.pinned.contains(set.ref())) {
                add("pin", set.ref(), set_end, {reader_.member});
            }
            for (const ledger::FactorRow& row : set.rows()) {
                const TimeMs end =
                    std::min(set_end, row.valid_to ? midnight(*row.valid_to) : time_ms_max);
                if (!is_continued(row, end)) {
                    add("factor", set.ref() + " " + row.row, end, governors_);
                }
            }
        }
    }

    // Only the reader's offers have titles, because a shop's words do not belong in others' chats.
    void add_offers() {
        const std::string filter = reader_.wants_all_offers ? "" : "&merchant=" + reader_.member;
        for (const JsonValue& offer : remote_.get_list("/v1/offers?open=true" + filter)) {
            const std::string merchant = text_of(offer, "merchant");
            const JsonValue* title = merchant == reader_.member ? offer.find("title") : nullptr;
            const Message name = title != nullptr
                                     ? Message(text_of(*title, "en"), text_of(*title, "zh"))
                                     : Message(text_of(offer, "offer"));
            add("offer", name, time_in(offer, "closes_at"), {merchant});
        }
    }

    void add_debts() {
        std::map<std::string, TimeMs> terms;
        for (const JsonValue& scheme : remote_.get_list("/v1/schemes")) {
            terms[text_of(scheme, "scheme")] =
                static_cast<TimeMs>(number_of(scheme, "obligation_days")) * ms_per_day;
        }
        for (const JsonValue& debt : remote_.get_list("/v1/obligations")) {
            const std::string name = text_of(debt, "member");
            const Amount owed = amount_of(debt, "owed");
            const TimeMs due = time_in(debt, "since") + terms[text_of(debt, "scheme")];
            if (owed > 0 && members_.contains(name) && due - now_ <= deadline_notice_ms) {
                const Message subject(fmt::format("{} {} g", name, with_separators(owed)));
                found_.push_back({"debt", subject, due, {name}});
            }
        }
    }

    // A verifier's program runs daily, so a batch needs a person only after a day.
    void add_batches() {
        std::map<std::string, JsonValue> documents;
        for (const JsonValue& batch : remote_.get_list("/v1/activities?state=submitted")) {
            const std::string ref = text_of(batch, "methodology");
            const std::string provider = text_of(batch, "provider");
            if (now_ - time_in(batch, "submitted_at") < ms_per_day ||
                !members_.contains(provider)) {
                continue;
            }
            if (!documents.contains(ref)) {
                documents[ref] = remote_.get_json("/v1/methodologies/" + ref);
            }
            Names who = holders("verifier", slug_of(ref), now_);
            who.insert(provider);
            add("batch",
                provider + " " + text_of(batch, "id"),
                verdict_deadline(batch, documents[ref]),
                who);
        }
    }

    // Both dates are last days.
    void add_filings() {
        const std::string& owner = reader_.member;
        for (const JsonValue& each :
             remote_.get_list("/v1/declarations?state=valid&owner=" + owner)) {
            add("declaration", text_of(each, "title"), time_in(each, "until") + ms_per_day, {owner}
            );
        }
        for (const JsonValue& each :
             remote_.get_list("/v1/inventories?state=filed&account=" + owner)) {
            add("inventory", text_of(each, "title"), time_in(each, "due") + ms_per_day, {owner});
        }
    }

    Remote& remote_;
    TimeMs now_;
    const DeadlineReader& reader_;
    std::map<std::string, JsonValue> members_;  // the active ones, with shops
    Names governors_;
    std::vector<Deadline> found_;
};

}  // namespace

Message Deadline::title() const {
    return deadline_words(kind).title + Message(": ", "：") + subject;
}

Message Deadline::advice() const {
    return deadline_words(kind).advice;
}

Message Deadline::sentence() const {
    const std::string time = date_time_text(due / ms_per_s, ledger_zone(), Precision::minutes);
    return tr("{}. Deadline: {}. {}", title(), time, advice());
}

std::vector<Deadline> find_deadlines(
    Remote& remote, const JsonValue& about, TimeMs now, const DeadlineReader& reader
) {
    // By a slower clock, a key that was just revoked would seem to end soon.
    now = std::max(now, static_cast<TimeMs>(number_of(about, "time")));
    return DeadlineFinder(remote, now, reader).find(about);
}

TimeMs verdict_deadline(const JsonValue& batch, const JsonValue& methodology) {
    const JsonValue* handling = methodology.find("handling");
    const auto days = handling == nullptr ? 0 : number_of(*handling, "attest_within_days");
    return static_cast<TimeMs>(number_of(batch, "submitted_at") + days * ms_per_day);
}

Deadline certificate_deadline(
    const std::string& url, std::set<std::string> who, const api::ProxySettings& proxy
) {
    const std::string server = api::split_url(url).server;
    const auto end =
        api::served_certificate_end({.url = server, .timeout_ms = 3'000, .proxy = proxy});
    return {"certificate", Message(server), end.value_or(0), std::move(who)};
}

}  // namespace tanji::tools
