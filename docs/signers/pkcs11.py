"""A signer for `tanji key new --signer`, for an Ed25519 key in a PKCS#11 token.

It writes the signature of its standard input, or the public key if that is empty. It calls the module itself,
because pkcs11-tool sends more than 1,024 bytes in parts, which EdDSA tokens reject.
"""
import argparse
import getpass
import os
import sys
from ctypes import CDLL, CFUNCTYPE, POINTER, Structure, byref, c_char_p, c_ulong, c_void_p, cast, create_string_buffer

# From the PKCS#11 specification: positions in CK_FUNCTION_LIST, and constants.
FUNCTIONS = {"Initialize": 0, "Finalize": 1, "GetSlotList": 4, "GetTokenInfo": 6, "OpenSession": 12, "Login": 18,
             "GetAttributeValue": 24, "FindObjectsInit": 26, "FindObjects": 27, "FindObjectsFinal": 28,
             "SignInit": 42, "Sign": 43}
ERRORS = {0x70: "the token cannot sign with Ed25519", 0x63: "this is not an Ed25519 key",
          0xA0: "the PIN is wrong", 0xA4: "the PIN is locked"}
CKA_CLASS, CKA_LABEL, CKA_ID, CKA_EC_POINT, CKM_EDDSA = 0, 3, 0x102, 0x181, 0x1057
CKO_PUBLIC_KEY, CKO_PRIVATE_KEY, CKF_SERIAL_SESSION, CKU_USER = 2, 3, 4, 1


class Field(Structure):
    """The layout of CK_ATTRIBUTE and of CK_MECHANISM."""
    _fields_ = [("type", c_ulong), ("value", c_char_p), ("length", c_ulong)]


class Token:
    def __init__(self, module: str, label: str) -> None:
        self.table = POINTER(c_void_p)()
        CDLL(module).C_GetFunctionList(byref(self.table))
        self.call("Initialize", None)
        slots, count, info = (c_ulong * 256)(), c_ulong(256), create_string_buffer(512)
        self.call("GetSlotList", 1, slots, byref(count))
        for slot in slots[:count.value]:
            self.call("GetTokenInfo", slot, info)
            if info.raw[:32].rstrip() == label.encode():
                self.session = c_ulong()
                self.call("OpenSession", slot, CKF_SERIAL_SESSION, None, None, byref(self.session))
                return
        sys.exit(f"no token has the label {label}: insert it, or see pkcs11-tool --list-slots")

    def call(self, name: str, *arguments: object) -> None:
        function = CFUNCTYPE(c_ulong)(self.table[1 + FUNCTIONS[name]])  # the table begins with a version
        if error := function(*(c_ulong(each) if isinstance(each, int) else each for each in arguments)):
            sys.exit(ERRORS.get(error, f"C_{name} failed with the PKCS#11 error {error:#x}"))

    def search(self, kind: int, attribute: int, content: bytes) -> list[int]:
        wanted = ((CKA_CLASS, bytes(c_ulong(kind))), (attribute, content))
        template = (Field * 2)(*(Field(name, value, len(value)) for name, value in wanted))
        found, count = (c_ulong * 2)(), c_ulong()
        self.call("FindObjectsInit", self.session, template, 2)
        self.call("FindObjects", self.session, found, 2, byref(count))
        self.call("FindObjectsFinal", self.session)
        return list(found[:count.value])

    def read(self, key: int, attribute: int) -> bytes:
        content = create_string_buffer(256)
        field = Field(attribute, cast(content, c_char_p), len(content))
        self.call("GetAttributeValue", self.session, key, byref(field), 1)
        return content.raw[:field.length]

    def find(self, kind: int, label: str) -> int:
        found = self.search(kind, CKA_LABEL, label.encode())
        if not found and kind == CKO_PRIVATE_KEY:  # a YubiKey gives the halves of a pair different labels
            found = self.search(kind, CKA_ID, self.read(self.find(CKO_PUBLIC_KEY, label), CKA_ID))
        if len(found) != 1:
            sys.exit(f"exactly one key pair must have the label {label}: see pkcs11-tool --list-objects")
        return found[0]

    def public_key(self, label: str) -> bytes:
        point = self.read(self.find(CKO_PUBLIC_KEY, label), CKA_EC_POINT)
        if len(point) not in (32, 34):  # with or without the header of an OCTET STRING
            sys.exit("this is not an Ed25519 key")
        return point[-32:]

    def sign(self, label: str, pin: bytes, message: bytes) -> bytes:
        self.call("Login", self.session, CKU_USER, pin, len(pin))
        self.call("SignInit", self.session, byref(Field(CKM_EDDSA, None, 0)), self.find(CKO_PRIVATE_KEY, label))
        signature, length = create_string_buffer(256), c_ulong(256)
        self.call("Sign", self.session, message, len(message), signature, byref(length))
        return signature.raw[:length.value]


def read_pin(token: str, file: str | None) -> bytes:
    if file:
        if os.stat(file).st_mode & 0o077:
            sys.exit(f"other users can read {file}: run chmod 600 {file}")
        with open(file, "rb") as pin:
            return pin.readline(256).removeprefix(b"\xef\xbb\xbf").rstrip(b"\r\n")
    try:
        open("/dev/tty").close()
    except OSError:
        sys.exit("there is no terminal to ask for the PIN: give the signer --pin-file")
    return getpass.getpass(f"PIN of {token}: ").encode()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("module", help="the token's PKCS#11 library")
    parser.add_argument("token", help="the token's label")
    parser.add_argument("key", help="the public key's label")
    parser.add_argument("--pin-file", help="default: ask on the terminal")
    given = parser.parse_args()
    message = sys.stdin.buffer.read()
    token = Token(given.module, given.token)
    if message:
        sys.stdout.buffer.write(token.sign(given.key, read_pin(given.token, given.pin_file), message))
    else:
        sys.stdout.buffer.write(token.public_key(given.key))
    token.call("Finalize", None)


try:
    main()
except (OSError, EOFError, KeyboardInterrupt) as error:
    sys.exit(str(error) or "no PIN was entered")
