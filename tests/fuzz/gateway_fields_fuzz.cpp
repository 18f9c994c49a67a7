#include "tests/fuzz/fuzz.h"
#include "tools/gateway/core/registry.h"
#include "tools/gateway/links/consent.h"

using namespace tanji;
using tanji::fuzz::require;

// The body of a request to the gateway. A field without an error has a value within its bounds, a
// refusal is valid JSON, and only an envelope of the right type is a peer message or a consent.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const ByteView input = tanji::fuzz::bytes_of(data, size);
    const JsonValue body = gateway::json_of(input);
    gateway::FieldReader in(body);
    const std::string card = in.text("card", 8);
    const std::string digest = in.hex("digest", 4);
    const std::int64_t points = in.object("sale").integer("points", 1, 100, 7);
    const std::vector<std::string> scopes = in.texts("scopes", {"sell", "refund"});
    for (gateway::FieldReader& ride : in.objects("rides")) {
        ride.boolean("cancelled", false);
        require(ride.word("mode", {"bus", "metro"}, "bus").size() >= 3);
    }
    require(is_plain_text(card) && card.size() <= 8 && from_hex(digest) && digest.size() == 4);
    require(points >= 1 && points <= 100);
    try {
        in.finish();
        require(card == body.text_in("card") && scopes == words_of(body, "scopes"));
    } catch (const gateway::Problem& problem) {
        const auto answer = parse_json(problem.json().text());
        require(answer && !problem.errors.empty() && problem.errors.size() <= 100);
    }
    if (const auto envelope = ledger::read_any_envelope(input)) {
        require(
            gateway::read_peer_message(*envelope).is_null() ||
            (envelope->payload_type == gateway::peer_payload_type &&
             envelope->signatures.size() == 1)
        );
    }
    try {
        const gateway::Consent consent = gateway::read_consent(body, Hash());
        require(consent.ticket.starts_with(consent.provider + ".") && is_slug(consent.provider));
        require(!consent.key || consent.is_signed_by(*consent.key));
    } catch (const gateway::Problem& problem) {
        require(problem.status < 500);
    }
    return 0;
}
