#pragma once

#include "tests/api/small_mall.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

// The small mall. Metro is the only governor at first.
class SmallAlliance : public Mall {
protected:
    using Mall::Mall;
    using Signers = std::vector<const SigningKey*>;

    static SigningKey key(char seed) { return SigningKey::from_seed(std::string(32, seed)); }
    // A key with the proof that it belongs to the member. `limit` is JSON, as in `"refund_limit"`.
    std::string new_key(
        const SigningKey& key,
        std::string_view member,
        std::string_view purpose,
        std::string_view limit = "null"
    ) const;
    // Sends a command with the next free number. Returns the answer.
    Response send(std::string_view type, const std::string& body, const Signers& signers);
    // The same, and expects that it is applied. Returns the command's id.
    std::string apply(std::string_view type, const std::string& body, const Signers& signers);

    void admit(const std::string& member, const SigningKey& key, const std::string& roles = "[]");
    void enrol(const std::string& shop, const std::string& keys = "[]");
    // Gives the mall the role `acquirer`.
    void make_mall_acquirer();
    std::string names(const Response& list, std::string_view field = "member");

    // Further governors, once they are admitted.
    const SigningKey bank_ = key('b');
    const SigningKey tram_ = key('r');
    Signers governors_ = {&node_.metro()};

private:
    int number_ = 5'000;
};

}  // namespace tanji::api
