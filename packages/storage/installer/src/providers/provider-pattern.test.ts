import { formatProvider } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import { isPatternError, matchesPattern, parseProviderPattern } from "./provider-pattern.js";

const host = "registry.terraform.io";

describe("parseProviderPattern", () => {
  it.each([
    ["hashicorp/aws", "registry.terraform.io/hashicorp/aws"],
    ["Example.com/*/*", "example.com/*/*"],
    ["*/*/*", "*/*/*"],
    ["acme/*", "registry.terraform.io/acme/*"],
    ["aws", 'the pattern "aws" is neither NAMESPACE/TYPE nor HOST/NAMESPACE/TYPE'],
    [
      "example.com/*/bar",
      'invalid provider matching pattern "example.com/*/bar": a * for the namespace needs a * for the type too',
    ],
    ["*/acme/*", 'invalid provider matching pattern "*/acme/*": a * for the host needs */*/*'],
    ["acme/b_r", '"b_r" in the pattern "acme/b_r" is neither a provider type nor *'],
    ["bad host/acme/foo", 'invalid hostname in provider matching pattern "bad host/acme/foo": "bad host"'],
  ])("%s", (text, want) => {
    const pattern = parseProviderPattern(text, host);
    expect(isPatternError(pattern) ? pattern.message : formatProvider(pattern)).toBe(want);
  });
});

describe("matchesPattern", () => {
  it.each([
    ["example.com/*/*", "example.com/acme/foo", true],
    ["example.com/*/*", "registry.terraform.io/acme/foo", false],
    ["acme/*", "registry.terraform.io/acme/foo", true],
    ["acme/foo", "registry.terraform.io/acme/foo", true],
    ["acme/foo", "registry.terraform.io/acme/fo", false],
    ["*/*/*", "any.host/acme/foo", true],
  ])("%s and %s: %s", (text, name, want) => {
    const [hostname = "", namespace = "", type = ""] = name.split("/");
    const pattern = parseProviderPattern(text, host);
    expect(!isPatternError(pattern) && matchesPattern({ hostname, namespace, type }, pattern)).toBe(want);
  });
});
