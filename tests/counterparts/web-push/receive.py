"""A push service and a browser in one: receive.py PRIVATE_KEY AUTH AUTHORIZATION BODY.

Verifies the VAPID signature, decrypts the body with http_ece and prints both as JSON. Binary arguments are base64url.
"""

import base64
import json
import sys

import http_ece
from cryptography.hazmat.primitives.asymmetric import ec, utils
from cryptography.hazmat.primitives.hashes import SHA256


def decode(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "==")


def number(data: bytes) -> int:
    return int.from_bytes(data, "big")


private, auth, authorization, body = sys.argv[1:]
token, key = authorization.removeprefix("vapid t=").split(", k=")
header, claims, signature = token.split(".")
der = utils.encode_dss_signature(number(decode(signature)[:32]), number(decode(signature)[32:]))
server = ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), decode(key))
server.verify(der, f"{header}.{claims}".encode(), ec.ECDSA(SHA256()))
browser = ec.derive_private_key(number(decode(private)), ec.SECP256R1())
message = http_ece.decrypt(decode(body), private_key=browser, auth_secret=decode(auth), version="aes128gcm")
print(json.dumps({"key": key, **json.loads(decode(claims)), **json.loads(message)}))
