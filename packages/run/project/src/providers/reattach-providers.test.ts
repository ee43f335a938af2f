import { describe, expect, it } from "vitest";
import { parseReattachedProviders } from "./reattach-providers.js";

const address = { Network: "unix", String: "/tmp/socket" };
const entry = { Protocol: "grpc", ProtocolVersion: 6, Pid: 7, Test: true, Addr: address };

describe("parseReattachedProviders", () => {
  it.each([
    { text: undefined, want: [] },
    { text: "", want: [] },
    { text: JSON.stringify({ foo: entry }), want: ["registry.terraform.io/hashicorp/foo 6 7 true unix /tmp/socket"] },
    {
      text: JSON.stringify({ "example.com/acme/foo": { Addr: { Network: "tcp", String: "127.0.0.1:1" } } }),
      want: ["example.com/acme/foo 5 0 false tcp 127.0.0.1:1"],
    },
    {
      text: JSON.stringify({ foo: { ProtocolVersion: null, Pid: null, Test: null, Addr: address } }),
      want: ["registry.terraform.io/hashicorp/foo 5 0 false unix /tmp/socket"],
    },
    ...["{", "x", "[]", "null"].map((text) => ({ text, want: ["The value is not a JSON object."] })),
    ...[
      null,
      { ...entry, ProtocolVersion: "6" },
      { Addr: { Network: "tcp", String: "nope" } },
      { Addr: { Network: "tcp", String: "127.0.0.1:65536" } },
      { Addr: { Network: "x", String: "/tmp/socket" } },
    ].map((foo) => ({ text: JSON.stringify({ foo }), want: ['The entry for "foo" is not valid.'] })),
    { text: JSON.stringify({ "a/b/c/d": entry }), want: ['The key "a/b/c/d" is not valid. '] },
    {
      text: JSON.stringify({ foo: { ...entry, ProtocolVersion: 4 } }),
      want: ["registry.terraform.io/hashicorp/foo 4 7 true unix /tmp/socket"],
    },
  ])("$text", ({ text, want }) => {
    const { value, diagnostics } = parseReattachedProviders(text, "registry.terraform.io");
    const found = [...value].map(([name, { reattach }]) => {
      const { protocolVersion, pid, isTest, address: place } = reattach;
      return [name, protocolVersion, pid, isTest, place.network, place.address].join(" ");
    });
    const shown = [...found, ...diagnostics.map(({ detail }) => detail)];
    expect(shown.map((line, index) => line.slice(0, want[index]?.length))).toEqual(want);
  });
});
