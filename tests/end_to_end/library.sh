#!/usr/bin/env bash
# A libsodium that accepts signatures which the ledger refuses: the node does not start, and the
# verifier proves nothing.
set -eu
. "$(dirname "$0")/helpers"
begin_story "$@"
golden=$(cd "$here/../tools/golden" && pwd)

# One accepts everything. The other verifies as OpenSSL does, which accepts points of small order.
cat > generous.c <<'END'
int crypto_sign_verify_detached(const unsigned char *signature, const unsigned char *message,
                                unsigned long long length, const unsigned char *key) {
    (void)signature, (void)message, (void)length, (void)key;
    return 0;
}
END
cat > lenient.c <<'END'
#include <openssl/evp.h>
int crypto_sign_verify_detached(const unsigned char *signature, const unsigned char *message,
                                unsigned long long length, const unsigned char *key) {
    EVP_PKEY *read = EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, 0, key, 32);
    EVP_MD_CTX *context = EVP_MD_CTX_new();
    int good = read && EVP_DigestVerifyInit(context, 0, 0, 0, read) == 1 &&
               EVP_DigestVerify(context, signature, 64, message, length) == 1;
    EVP_MD_CTX_free(context);
    EVP_PKEY_free(read);
    return good ? 0 : -1;
}
END
cc -shared -fPIC -o generous.so generous.c
cc -shared -fPIC -o lenient.so lenient.c -lcrypto

# refuses LIBRARY STATUS COMMAND...: it ends with that status and names the library.
refuses() {
    library=$1 expected=$2 status=0
    shift 2
    LD_PRELOAD=./$library "$@" >said 2>&1 || status=$?
    [ "$status" = "$expected" ] && grep -q 'installed libsodium' said ||
        { cat said; echo "$library: $*: $status"; exit 1; }
}

"$programs/tanjid" init --member metro --data-dir data --out out --listen 127.0.0.1:0 >/dev/null
set -- "$programs/tanji" verify "$golden/receipt.json"
"$@" --policy "$golden/policy.txt" >/dev/null
for library in generous.so lenient.so; do
    refuses $library 78 "$programs/tanjid" start -c out/node.toml
    refuses $library 4 "$@"
    refuses $library 4 "$@" --policy "$golden/policy.txt"
    refuses $library 4 "$@" --policy "$golden/genesis.json"
done

echo "library: ok"
