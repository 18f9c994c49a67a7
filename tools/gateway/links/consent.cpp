#include "tools/gateway/links/consent.h"

#include "tools/gateway/links/links.h"

#include <algorithm>
#include <array>

namespace tanji::gateway {

std::string_view example_consent(bool is_of_meters) {
    if (is_of_meters) {
        return R"(【草稿：请填写括号中的内容，并请律师审阅。】
我单独同意〔报送方〕将此电表每天的用电量和所在地区用于计算我的碳减排量和积分。
接收方：运营账本的联盟成员〔名单和联系方式〕，以及核查机构〔名称〕。表号和住址不会提供给他们。
用电量可以反映家中是否有人。记录保存至〔期限〕，或保存到我要求清除为止。本授权记录在解绑后保存三年。
我可以随时在钱包、应用或柜台解绑。尚未报送的用电量随即删除，已获得的积分保留。搬家或换表时，此前的用电量仍可报送，除非我撤回授权。

[A draft: fill in the brackets, and have a lawyer read it.]
I separately consent that [provider] uses this meter's daily electricity use and its region to compute my carbon reductions and points.
Recipients: the consortium's members that run the ledger [list and contacts], and the verifier [name]. They get neither the meter's number nor my address.
Readings can show whether somebody is at home. They are kept until [date], or until I have them erased. This consent is kept for three years after the link ends.
I can end the link at any time, in the wallet, in the app or at a counter. Unsent readings are then deleted, and my points stay. If I move or the meter is replaced, earlier readings may still be sent, unless I withdraw this consent.
)";
    }
    return R"(【草稿：请填写括号中的内容，并请律师审阅。】
我单独同意〔报送方〕将此卡的出行时间、所在地区和里程用于计算我的碳减排量和积分。
〔报送方〕为此还会保存此卡的进出站点，以及只有进站或只有出站的刷卡记录。这些信息不会对外提供。
接收方：运营账本的联盟成员〔名单和联系方式〕，以及核查机构〔名称〕。卡号和站点不会提供给他们。
出行记录属于敏感个人信息，保存至〔期限〕，或保存到我要求清除为止。本授权记录在解绑后保存三年。
我可以随时在钱包、应用或柜台解绑。尚未报送的出行随即删除，已获得的积分保留。挂失、换卡或改绑时，此前的出行仍可报送，除非我撤回授权。

[A draft: fill in the brackets, and have a lawyer read it.]
I separately consent that [provider] uses the times, districts and distances of this card's rides to compute my carbon reductions and points.
For this, [provider] also stores this card's stations, and entries or exits that lack their counterpart. These never leave [provider].
Recipients: the consortium's members that run the ledger [list and contacts], and the verifier [name]. They get neither the card number nor stations.
Rides are sensitive personal information. They are kept until [date], or until I have them erased. This consent is kept for three years after the link ends.
I can end the link at any time, in the wallet, in the app or at a counter. Unsent rides are then deleted, and my points stay. If the card is lost, replaced or linked anew, its earlier rides may still be sent, unless I withdraw this consent.
)";
}

std::string_view example_purchase_consent() {
    return R"(【草稿：请填写括号中的内容，并请律师审阅。】
我单独同意〔报送方〕将此会员号下〔低碳行为〕订单的时间和所在地区用于计算我的碳减排量和积分。
接收方：运营账本的联盟成员〔名单和联系方式〕，以及核查机构〔名称〕。会员号、商品、金额和地址不会提供给他们。
记录保存至〔期限〕，或保存到我要求清除为止。本授权记录在解绑后保存三年。
我可以随时在钱包、应用或柜台解绑。尚未报送的记录随即删除，已获得的积分保留。会员号停用或改绑时，此前的记录仍可报送，除非我撤回授权。

[A draft: fill in the brackets, and have a lawyer read it.]
I separately consent that [provider] uses the times and region of this membership's orders with [low-carbon action] to compute my carbon reductions and points.
Recipients: the consortium's members that run the ledger [list and contacts], and the verifier [name]. They get no membership number, goods, prices or address.
Records are kept until [date], or until I have them erased. This consent is kept for three years after the link ends.
I can end the link at any time, in the wallet, in the app or at a counter. Unsent records are then deleted, and my points stay. If the membership ends or is linked anew, earlier records may still be sent, unless I withdraw this consent.
)";
}

std::string_view example_charging_consent() {
    return R"(【草稿：请填写括号中的内容，并请律师审阅。】
我单独同意〔报送方〕将此车辆或充电卡的充电时间、所在地区和充电量用于计算我的碳减排量和积分。
接收方：运营账本的联盟成员〔名单和联系方式〕，以及核查机构〔名称〕。车架号、卡号、充电站和金额不会提供给他们。
充电记录可以反映行踪，保存至〔期限〕，或保存到我要求清除为止。本授权记录在解绑后保存三年。
我可以随时在钱包、应用或柜台解绑。尚未报送的记录随即删除，已获得的积分保留。车辆过户、换卡或改绑时，此前的记录仍可报送，除非我撤回授权。

[A draft: fill in the brackets, and have a lawyer read it.]
I separately consent that [provider] uses the times, region and energy of this car's or card's charging sessions to compute my carbon reductions and points.
Recipients: the consortium's members that run the ledger [list and contacts], and the verifier [name]. They get no vehicle or card number, station or price.
Sessions can show where I have been. They are kept until [date], or until I have them erased. This consent is kept for three years after the link ends.
I can end the link at any time, in the wallet, in the app or at a counter. Unsent sessions are then deleted, and my points stay. If the car is sold or the card is replaced, earlier sessions may still be sent, unless I withdraw my consent.
)";
}

std::string provider_of_ticket(std::string_view ticket) {
    const std::size_t dot = ticket.rfind('.');
    const bool is_ticket = dot != std::string_view::npos && is_slug(ticket.substr(0, dot)) &&
                           CommandId::from_hex(ticket.substr(dot + 1));
    return std::string(is_ticket ? ticket.substr(0, dot) : "");
}

std::string link_of_ticket(std::string_view ticket) {
    return sha256(ticket).hex().substr(0, link_id_digits);
}

std::string wallet_number_of(std::string_view account) {
    constexpr std::uint64_t numbers = 10'000'000'000'000'000;
    const Hash hash = sha256(fmt::format("wallet number {}", account));
    return fmt::format("{:0{}}", read_u64(hash.view()) % numbers, wallet_number_digits);
}

std::optional<Day> read_day(FieldReader& in, std::string_view name) {
    const std::string text = in.text_or(name, "");
    const auto date = parse_date(text);
    if (!text.empty() && !date) {
        in.error(name, tr("is not a day like 2027-06-01"));
    }
    return date ? std::optional(day_from_civil(*date)) : std::nullopt;
}

std::string text_of_day(std::optional<Day> day) {
    return day ? to_text(civil_from_day(*day)) : "";
}

bool Consent::is_signed_by(const PublicKey& signer) const {
    return std::ranges::any_of(envelope.signatures, [&](const ledger::EnvelopeSignature& each) {
        return each.keyid == key_id(signer) && verify(signer, signed_bytes(envelope), each.sig);
    });
}

Consent read_consent(const JsonValue& envelope, const std::optional<Hash>& ledger) {
    constexpr std::size_t payload_bytes_max = 2'048;
    auto read = ledger::read_any_envelope(to_canonical_text(envelope));
    const bool fits = read && read->payload_type == consent_payload_type &&
                      read->payload.size() <= payload_bytes_max && !has_group(read->signatures);
    const auto payload = parse_json(fits ? read->payload : "");
    need(
        payload && payload->object() != nullptr,
        400,
        "fields_invalid",
        tr("a consent is a DSSE envelope of type {} around a JSON object", consent_payload_type)
    );
    FieldReader in(*payload);
    in.word("do", {"link"});
    const std::string named_ledger = in.hex("ledger", 64);
    const bool is_of_ledger = !ledger || named_ledger == ledger->hex();
    Consent consent{
        .envelope = std::move(*read),
        .provider = in.text("to"),
        .ticket = in.text("ticket"),
        .account = in.hex("account", 32),
        .terms = in.hex("terms", 64),
        .first_day = text_of_day(read_day(in, "first_day")),
        .key = {},
    };
    const bool is_paper = in.has("paper");
    if (is_paper) {
        in.hex("paper", 64);
    } else {
        consent.key = PublicKey::from_base64(in.text("key"));
    }
    in.finish();
    if (!is_of_ledger || (!is_paper && !(consent.key && consent.is_signed_by(*consent.key)))) {
        throw link_refusal("consent_not_signed");
    }
    if (provider_of_ticket(consent.ticket) != consent.provider) {
        throw link_refusal("ticket_unknown");
    }
    return consent;
}

std::string countersigner_of(Gateway& gateway, const Consent& consent) {
    const auto& signatures = consent.envelope.signatures;
    const KeyId last = signatures.empty() ? KeyId() : signatures.back().keyid;
    constexpr std::array<std::string_view, 2> fields{"owner", "public"};
    const Answer key = gateway.agreed().get("/v1/keys/" + last.hex(), fields);
    if (!key.ok() && key.status != 404) {
        throw key.problem();
    }
    const auto signer = PublicKey::from_base64(text_of(key.json, "public"));
    return signer && consent.is_signed_by(*signer) ? text_of(key.json, "owner") : "";
}

std::string kind_stated_in(const JsonValue& answer) {
    return text_of(answer, "kind") == "meter" ? "meter" : "card";
}

TimeS time_stated_in(const JsonValue& answer, std::string_view name) {
    const auto latest = static_cast<std::uint64_t>(now() + 86'400);
    return static_cast<TimeS>(std::min(number_of(answer, name), latest));
}

Dispute read_dispute(FieldReader& in) {
    constexpr std::size_t note_bytes_max = 1'000;
    in.text("day");
    Dispute dispute;
    dispute.day = text_of_day(read_day(in, "day"));
    dispute.note = in.has("note") ? in.document("note", note_bytes_max) : "";
    if (in.has("batch") || in.has("index")) {
        dispute.batch = in.hex("batch", 32);
        dispute.index = static_cast<std::uint32_t>(in.integer("index", 0, 9'999));
    }
    return dispute;
}

Problem link_refusal(std::string_view code) {
    const std::string name(code);
    if (code == "ticket_unknown") {
        return {404, name, tr("this ticket is unknown, used or expired: get a new one")};
    }
    if (code == "link_unknown") {
        return {404, name, tr("there is no such link")};
    }
    if (code == "consent_not_signed") {
        return {403, name, tr("no key of this account signed the consent for this ledger")};
    }
    if (code == "terms_changed") {
        return {409, name, tr("the ticket has other terms than the consent: read them again")};
    }
    if (code == "too_many_cards") {
        return {
            409,
            name,
            tr("an account has at most three cards and three meters of a provider: end a link")
        };
    }
    if (code == "too_many_moves") {
        return {
            409,
            name,
            tr("this card or meter has recently moved to another account: ask its provider's "
               "customer service for a linking code")
        };
    }
    if (code == "first_day_taken") {
        return {409, name, tr("an earlier link of this card covers the first day or a later one")};
    }
    return {503, "peer_unavailable", tr("the provider's gateway is unavailable: try again later")};
}

}  // namespace tanji::gateway
