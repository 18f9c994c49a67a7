#include "tests/model/town.h"

#include "tests/model/calendar.h"

#include <cstdio>
#include <cstdlib>

#include <fmt/format.h>

namespace tanji::model {
namespace {

void must_be_ok(Target& target, const std::vector<Act>& acts) {
    for (const std::string& code : target.apply(acts.front().at, acts)) {
        if (code != "ok") {
            std::fprintf(stderr, "before the first life: %s\n", code.c_str());
            std::abort();
        }
    }
}

std::vector<std::string> all_members() {
    std::vector<std::string> names;
    for (const CityMember& member : city_members()) {
        names.push_back(member.name);
    }
    return names;
}

}  // namespace

Target make_town(std::int64_t days) {
    Target target;
    const TimeMs at = city_founded + 1'000;
    int number = 0;
    const auto act = [&](std::vector<std::string> signers, Body body) {
        Act made;
        made.at = at;
        made.name = fmt::format("town {}", ++number);
        made.not_after = at + 1'000;
        made.signers = std::move(signers);
        made.body = std::move(body);
        return made;
    };
    for (const CityScheme& scheme : city_schemes()) {
        must_be_ok(
            target,
            {act(
                all_members(),
                PublishScheme{
                    .scheme = scheme.name,
                    .credits = scheme.credits,
                    .reserve_ppm = scheme.reserve_ppm,
                    .correction_days = scheme.correction_days,
                    .obligation_days = scheme.obligation_days,
                    .registrar = "registry",
                    .recovery_days = days,
                }
            )}
        );
    }
    ProgrammeTerms points;
    points.slug = "city";
    points.owner = "rideco";
    points.schemes = {"ant"};
    points.validity_days = 3'620;
    must_be_ok(target, {act(all_members(), PublishProgramme{points})});
    OfferTerms terms;
    terms.price = price_of_tea;
    terms.opens_at = at;
    terms.closes_at = at + 3'000 * day_ms;
    terms.quantity_max = 100;
    const Act batch =
        act({"szmetro"},
            Submit{
                .provider = "szmetro",
                .method = "coin",
                .programme = "city",
                .start = at / 1'000 - 600,
                .end = at / 1'000 - 60,
                .events = {{"e1", "u1", 100}, {"e2", "card", 100}},
            });
    must_be_ok(
        target,
        {act({"rideco", "u1"}, Open{.account = "u1"}),
         act({"rideco"}, Open{.account = "card", .keyless = true}),
         act({"mall"}, PublishOffer{.offer = "mall.tea", .programme = "city", .terms = terms}),
         batch,
         act({"verico"}, Attest{.batch = batch.name, .verdict = "accept"})}
    );
    return target;
}

}  // namespace tanji::model
