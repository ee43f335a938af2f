import { nullValue, string, unknownValue } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import {
  answeringInstance,
  caution,
  identityOf,
  identitySchema,
} from "../../../../../tests/support/answering-instance.js";
import { objectWith } from "../../../../../tests/support/journal-notation.js";
import { summariesOf } from "../../../../../tests/support/resource-instance.js";
import { knownIdentity, readIdentity } from "./identity.js";

const identityJson = '{"key":"k"}';

describe("readIdentity", () => {
  async function read(stored, options) {
    const upgradeResourceIdentity = { upgradedIdentity: identityOf("upgraded"), diagnostics: [caution] };
    const { instance, requests, diags } = answeringInstance({ upgradeResourceIdentity }, options);
    const result = await readIdentity(instance, objectWith(stored), diags);
    return { result, requests, summaries: summariesOf(diags) };
  }

  it.each([
    [
      "decodes one of the present version",
      { identityJson, identitySchemaVersion: 1 },
      identitySchema(1),
      identityOf("k"),
    ],
    ["finds none in an object without one", {}, identitySchema(1), undefined],
    ["finds none in a stored null", { identityJson: "null" }, identitySchema(0), undefined],
    ["ignores one for which the provider has no schema", { identityJson }, undefined, undefined],
  ])("%s", async (_, stored, identity, result) => {
    expect(await read(stored, { identity })).toEqual({ result, requests: {}, summaries: [] });
  });

  it.each([
    [undefined, 0],
    [1, 1],
  ])("has the provider upgrade one that was stored with version %s", async (identitySchemaVersion, version) => {
    expect(await read({ identityJson, identitySchemaVersion }, { identity: identitySchema(2) })).toEqual({
      result: identityOf("upgraded"),
      requests: { upgradeResourceIdentity: { typeName: "test_thing", stored: { json: identityJson, version } } },
      summaries: ["Old API"],
    });
  });

  it.each([
    ["terraform-1.15", [expect.stringContaining("the stored identity does not fit")]],
    ["tofu", []],
  ])("drops one that does not fit its schema, in %s", async (name, summaries) => {
    const options = { identity: identitySchema(0), dialect: dialects[name] };
    expect(await read({ identityJson: '{"key":[]}' }, options)).toEqual({ result: undefined, requests: {}, summaries });
  });
});

describe("knownIdentity", () => {
  const known = identityOf("k");
  const unknown = identityOf(unknownValue(string));

  it.each([
    ["accepts a known identity", known, {}, known, []],
    ["accepts an answer without one", undefined, {}, undefined, []],
    ["takes null for none", nullValue(known.type), {}, undefined, []],
    ["ignores one for which the provider has no schema", unknown, { identity: undefined }, undefined, []],
    ["refuses an unknown part in Terraform", unknown, {}, undefined, ["Provider produced invalid identity"]],
    ["accepts an unknown part in OpenTofu", unknown, { dialect: dialects.tofu }, unknown, []],
  ])("%s", (_, answered, options, want, summaries) => {
    const { instance, diags } = answeringInstance({}, { identity: identitySchema(0), ...options });
    expect([knownIdentity(instance, answered, diags), summariesOf(diags)]).toEqual([want, summaries]);
  });
});
