"""Ed25519 signing with the libsodium that the programs need anyway."""

import base64
import ctypes
import ctypes.util
import hashlib

sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
if sodium.sodium_init() < 0:
    raise OSError("libsodium failed to initialise")


class SigningKey:
    def __init__(self, seed):
        assert len(seed) == 32
        public = ctypes.create_string_buffer(32)
        self.seed = bytes(seed)
        sodium.crypto_sign_seed_keypair(public, ctypes.create_string_buffer(64), self.seed)
        self.public = public.raw
        self.id = hashlib.sha256(b"tanji/key@v1\n\x01" + self.public).digest()[:16].hex()

    @classmethod
    def read_pem(cls, path):
        """PKCS#8 of RFC 8410: the seed is the last 32 bytes."""
        with open(path, encoding="ascii") as file:
            lines = [line for line in file if not line.startswith("-")]
        return cls(base64.b64decode("".join(lines))[-32:])

    def sign(self, message):
        signature = ctypes.create_string_buffer(64)
        size = ctypes.c_ulonglong(len(message))
        sodium.crypto_sign_detached(signature, None, bytes(message), size, self.seed + self.public)
        return signature.raw
