import { expect, it } from "vitest";
import { wantsPostQuantumKeys, wantsRsaKeyExchange } from "./go-debug.js";

it.each([
  [undefined, false, false],
  ["tlsmlkem=0", false, false],
  ["tlskyber=1", true, false],
  ["netdns=go,tlsmlkem=1,http2client=1", true, false],
  ["tlsmlkem=1,tlsmlkem=0", false, false],
  ["tlsrsakex=0,tlsrsakex=1", false, true],
  ["http2client=1", false, false],
])("GODEBUG=%s asks for post-quantum keys: %s, and for RSA key exchange: %s", (GODEBUG, postQuantum, rsa) => {
  expect([wantsPostQuantumKeys({ GODEBUG }), wantsRsaKeyExchange({ GODEBUG })]).toEqual([postQuantum, rsa]);
});
