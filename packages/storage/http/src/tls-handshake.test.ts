import { expect, it } from "vitest";
import { wantsSmallHello } from "./tls-handshake.js";

it.each([
  [undefined, false],
  ["tlsmlkem=0", true],
  ["tlskyber=0", true],
  ["netdns=go,tlsmlkem=0,http2client=1", true],
  ["tlsmlkem=0,tlsmlkem=1", false],
  ["http2client=0", false],
])("GODEBUG=%s asks for a small hello: %s", (GODEBUG, want) => {
  expect(wantsSmallHello({ GODEBUG })).toBe(want);
});
