#include "tests/api/small_alliance.h"

#include "ledger/governance/membership_decide.h"
#include "ledger/governance/new_key.h"

namespace tanji::api {

std::string SmallAlliance::new_key(
    const SigningKey& key, std::string_view member, std::string_view purpose, std::string_view limit
) const {
    const auto claim =
        ledger::key_proof_bytes(node_.id(), member, ledger::member_key_purpose, key.public_key());
    return R"({"public":")" + to_base64(key.public_key().view()) + R"(","purposes":[")" +
           std::string(purpose) + R"("],"until":null,"refund_limit":)" + std::string(limit) +
           R"(,"proof":")" + to_base64(key.sign(claim).view()) + R"("})";
}

Response SmallAlliance::send(
    std::string_view type, const std::string& body, const Signers& signers
) {
    const std::string payload = node_.payload(type, id_of(++number_), body);
    return desk_.post("/v1/commands", ledger::sign_command(payload, signers));
}

std::string SmallAlliance::apply(
    std::string_view type, const std::string& body, const Signers& signers
) {
    const Response done = send(type, body, signers);
    EXPECT_EQ(done.status, 200) << type << " " << done.body;
    return id_of(number_);
}

void SmallAlliance::admit(
    const std::string& member, const SigningKey& key, const std::string& roles
) {
    std::string own = new_key(key, member, "governor");
    own.replace(own.find(R"("governor")"), 10, R"("governor","command")");
    apply(
        "member.admit",
        R"({"member":")" + member + R"(","name":{"en":"A","zh":"甲"},"region":"440300","keys":[)" +
            own + R"(],"roles":)" + roles + "}",
        governors_
    );
    governors_.push_back(&key);
}

void SmallAlliance::enrol(const std::string& shop, const std::string& keys) {
    apply(
        "shop.enrol",
        R"({"shop":")" + shop + R"(","name":{"en":"S","zh":"店"},"region":"440300","keys":)" +
            keys + "}",
        {&node_.mall()}
    );
}

void SmallAlliance::make_mall_acquirer() {
    apply(
        "role.grant",
        R"({"member":"mall","role":"acquirer","scope":[],"rank":null,"until":null})",
        governors_
    );
}

std::string SmallAlliance::names(const Response& list, std::string_view field) {
    EXPECT_EQ(list.status, 200) << list.body;
    std::string names;
    const JsonValue read = json(list);
    for (const JsonValue& each : *read.find("data")->array()) {
        names += (names.empty() ? "" : " ") + at(each, field);
    }
    std::erase(names, '"');
    return names;
}

}  // namespace tanji::api
