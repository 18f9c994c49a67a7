#include "tools/lib/seal/seal.h"

#include "tools/lib/base/failure.h"
#include "tools/lib/seal/sm3_tree.h"

#include <bit>
#include <map>

#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

// GB/T 32905-2016, annex A.
TEST(Sm3, HashesTheExamplesOfTheStandard) {
    EXPECT_EQ(
        sm3("a", "b", "c").hex(), "66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0"
    );
    constexpr ByteView half = "abcdabcdabcdabcdabcdabcdabcdabcd";
    EXPECT_EQ(
        sm3(half, half).hex(), "debe9ff92275b8a138604889c18e5a4d6fdb70e5387e5765293dcba39c0c5732"
    );
}

// GB/T 32918.5-2017, annex A: the public key, and r and s of "message digest", each in DER.
Bytes example_key() {
    return *from_hex(
        "3059301306072a8648ce3d020106082a811ccf5501822d03420004"
        "09f9df311e5421a150dd7d161e4bc5c672179fad1833fc076bb08ff356f35020"
        "ccea490ce26775a52dc6ea718cc1aa600aed05fbf35e084a6632f6072da9ad13"
    );
}
Bytes example_signature() {
    return *from_hex(
        "3046022100f5a03b0648d2c4630eeac513e1bb81a15944da3827d5b74143ac7eaceee720b3"
        "022100b1b6aa29df212fd8763182bc0d421ca1bb9038fd1f7f42d4840b69c485bbc1aa"
    );
}

std::string pem_of(ByteView der) {
    return "-----BEGIN PUBLIC KEY-----\n" + to_base64(der) + "\n-----END PUBLIC KEY-----\n";
}

TEST(Sm2, VerifiesTheExampleOfTheStandardAndNoChangeOfIt) {
    const std::string key = pem_of(example_key());
    const Bytes good = example_signature();
    EXPECT_TRUE(sm2_verifies(key, "message digest", good));
    EXPECT_FALSE(sm2_verifies(key, "message digesu", good));
    EXPECT_FALSE(sm2_verifies(key, "message digest", good + '\0'));
    for (std::size_t i = 0; i < good.size(); ++i) {
        Bytes changed = good;
        changed[i] ^= 1;
        EXPECT_FALSE(sm2_verifies(key, "message digest", changed)) << i;
        EXPECT_FALSE(sm2_verifies(key, "message digest", good.substr(0, i))) << i;
    }
}

TEST(Sm2, AKeyFileHasOneSm2PublicKey) {
    const std::string good = pem_of(example_key());
    Bytes off_the_curve = example_key();
    off_the_curve.back() ^= 1;
    const Bytes ed25519 = *from_hex("302a300506032b6570032100") + Bytes(32, 'x');
    EXPECT_TRUE(is_sm2_key(good));
    EXPECT_FALSE(is_sm2_key(good + good));
    EXPECT_FALSE(is_sm2_key(""));
    EXPECT_FALSE(is_sm2_key(pem_of(off_the_curve)));
    EXPECT_FALSE(is_sm2_key(pem_of(ed25519)));
    EXPECT_FALSE(is_sm2_key(good.substr(0, 100)));
}

// RFC 6962, section 2.1.
Hash root_by_definition(std::span<const Hash> leaves) {
    if (leaves.size() == 1) {
        return leaves[0];
    }
    const std::size_t left = std::bit_floor(leaves.size() - 1);
    return sm3(
        "\x01",
        root_by_definition(leaves.first(left)).view(),
        root_by_definition(leaves.subspan(left)).view()
    );
}

TEST(Sm3Tree, ContinuedFromItsTilesHasTheRootsAndPathsOfTheDefinition) {
    std::map<std::string, std::string> files;
    const auto read = [&](const std::string& name) { return files[name]; };
    const Sm3Tree::WriteFile write = [&](const std::string& name, ByteView tile) {
        files[name] = tile;
    };
    std::vector<Hash> leaves;
    for (const TreeSize size :
         {1U, 2U, 3U, 7U, 255U, 256U, 257U, 512U, 900U, 65'536U, 65'537U, 66'100U}) {
        SCOPED_TRACE(size);
        auto tree = Sm3Tree::restore(leaves.size(), read);
        while (leaves.size() < size) {
            tree.append(
                leaves.emplace_back(sm3(ledger::leaf_prefix, std::to_string(leaves.size()))), write
            );
        }
        tree.write_partial_tiles(write);
        const Hash root = root_by_definition(leaves);
        EXPECT_EQ(tree.root(), root);
        for (const LeafIndex index : {LeafIndex{0}, size / 2, size - 1 - size / 200, size - 1}) {
            auto path = tree.path(index, read);
            EXPECT_EQ(sm3_fold(index, size, leaves[index], path), root) << index;
            EXPECT_NE(sm3_fold(index + 1, size, leaves[index], path), root) << index;
            path.push_back(root);
            EXPECT_FALSE(sm3_fold(index, size, leaves[index], path)) << index;
        }
    }
    const Hash early = root_by_definition(std::span(leaves).first(7));
    EXPECT_EQ(Sm3Tree::restore(7, read).root(), early);
    files["sm3/tile/0/000.p/7"].pop_back();
    EXPECT_THROW(Sm3Tree::restore(7, read), Failure);
}

TEST(Seal, HasExactlyOneText) {
    const std::string root = to_base64(Bytes(32, 'x'));
    const std::string note = "tanji/sm-seal@v1\norigin log.example/a\nledger " +
                             std::string(64, 'a') + "\nsigner bureau\nsize 12\nsm3 " + root +
                             "\nsha256 " + root + "\ntime 1800000000\n\nMAA=\n";
    const auto seal = read_seal(note);
    ASSERT_TRUE(seal);
    EXPECT_EQ(seal->checkpoint.size, 12U);
    EXPECT_EQ(signed_text(*seal) + "\nMAA=\n", note);
    const std::pair<std::string, std::string> changes[] = {
        {"@v1", "@v2"},
        {"size 12", "size 012"},
        {"size 12", "size 0"},
        {"size 12", "size 9007199254740992"},
        {"bureau", "\x1b[2J"},
        {"sha256", "sha512"},
        {"\n\n", "\nmore 1\n\n"},
        {"MAA=\n", "MAA="},
        {"MAA=\n", "MAA=\n\n"},
    };
    for (const auto& [from, to] : changes) {
        EXPECT_FALSE(read_seal(std::string(note).replace(note.find(from), from.size(), to))) << to;
    }
}

}  // namespace
}  // namespace tanji::tools
