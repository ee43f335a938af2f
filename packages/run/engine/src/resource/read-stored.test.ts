import { attributeStep, concealingMarks } from "@landform/cty";
import { describe, expect, it } from "vitest";
import {
  answeringInstance,
  caution,
  failure,
  identityOf,
  identitySchema,
  marksIn,
  thing,
} from "../../../../../tests/support/answering-instance.js";
import { objectWith } from "../../../../../tests/support/journal-notation.js";
import { summariesOf } from "../../../../../tests/support/resource-instance.js";
import { readStored } from "./read-stored.js";
import { storedForm } from "./stored-form.js";

const attributesJson = '{"id":"1"}';

async function read(stored, { answer, ...options } = {}) {
  const run = answeringInstance({ upgradeResourceState: { upgradedState: thing({ id: "1" }), ...answer } }, options);
  const result = await readStored(run.instance, stored, run.diags);
  return { ...run, result, request: run.requests.upgradeResourceState, summaries: summariesOf(run.diags) };
}

describe("readStored", () => {
  it.each([
    [true, true],
    [undefined, false],
  ])("returns the provider's value with the stored metadata, skipDestroy being %s", async (skipDestroy, want) => {
    const kept = {
      status: "tainted",
      private: Uint8Array.of(1),
      dependencies: ["test_thing.b"],
      createBeforeDestroy: true,
    };
    const { result } = await read(objectWith({ attributesJson, skipDestroy, ...kept }));
    expect(result).toStrictEqual({ ...kept, value: thing({ id: "1" }), skipDestroy: want });
  });

  it("decodes the identity", async () => {
    const stored = objectWith({ attributesJson, identityJson: '{"key":"k"}', identitySchemaVersion: 1 });
    expect((await read(stored, { identity: identitySchema(1) })).result.identity).toEqual(identityOf("k"));
  });

  it("restores the marks, and conceals the copies of a secret", async () => {
    const sensitivePaths = [[attributeStep("name")]];
    const concealed = [{ path: [attributeStep("id")], marks: concealingMarks("an id") }];
    const answer = { upgradedState: thing({ id: "1", name: "s3cret-name", arn: "arn:s3cret-name" }) };
    const { result } = await read(objectWith({ attributesJson, sensitivePaths, concealed }), { answer });
    expect(marksIn(result.value)).toEqual([".arn concealed", ".id concealed", ".name sensitive"]);
  });

  it("goes on after a warning", async () => {
    const { result, summaries } = await read(objectWith({ attributesJson }), { answer: { diagnostics: [caution] } });
    expect([result.value, summaries]).toEqual([thing({ id: "1" }), ["Old API"]]);
  });
});

describe("the provider gets a stored object", () => {
  const withRemoved = { attributesJson: '{"id":"1","gone":true}' };

  it.each([
    ["of the present schema without removed attributes", 0, withRemoved, { json: attributesJson }],
    ["of an older schema whole", 1, withRemoved, { json: withRemoved.attributesJson }],
    ["of a very old state as a flat map", 0, { attributesFlat: { id: "1" } }, { flatmap: { id: "1" } }],
  ])("%s", async (_, version, stored, rawState) => {
    const { request } = await read(objectWith(stored), { version });
    expect(request).toStrictEqual({ typeName: "test_thing", version: 0, rawState, decodedState: undefined });
  });

  it.each([
    ["also as a value if this run has decoded it before", 0, 0, thing({ id: "1" })],
    ["only as text if its value came from an upgrade", 1, 1, undefined],
    ["only as text if the schema has changed since", 0, 1, undefined],
  ])("%s", async (_, firstVersion, secondVersion, want) => {
    const { instance, result, diags } = await read(objectWith({ attributesJson }), { version: firstVersion });
    const { request } = await read(storedForm(instance, result, diags), { version: secondVersion });
    expect(request.decodedState).toEqual(want);
  });
});

describe("a stored object is refused", () => {
  it.each([
    ["schema", { schemaVersion: 2 }],
    ["identity schema", { identitySchemaVersion: 2 }],
  ])("without a call if its %s is newer than the provider's", async (_, stored) => {
    const options = { version: 1, identity: identitySchema(1) };
    const { result, request, diags } = await read(objectWith({ attributesJson, ...stored }), options);
    expect([result, request]).toEqual([undefined, undefined]);
    expect(diags.items).toMatchObject([
      {
        summary: "Resource instance managed by newer provider version",
        detail: expect.stringContaining('run "terraform init -upgrade"'),
      },
    ]);
  });

  it("with the provider's error", async () => {
    const { result, summaries } = await read(objectWith({ attributesJson }), { answer: { diagnostics: [failure] } });
    expect([result, summaries]).toEqual([undefined, ["Access denied"]]);
  });

  it.each([
    ["another type", identityOf("1"), /upgraded the state for test_thing\.a .* invalid result/],
    ["a write-only value", thing({ token: "t" }), /^While attempting to upgrade .* test_thing\.a\.token/],
  ])("if its upgrade has %s", async (_, upgradedState, detail) => {
    const { result, diags } = await read(objectWith({ attributesJson }), { answer: { upgradedState } });
    expect(result).toBeUndefined();
    expect(diags.items).toEqual([
      { severity: "error", summary: "Invalid resource state upgrade", detail: expect.stringMatching(detail) },
    ]);
  });

  it("if its identity does not fit the identity schema", async () => {
    const stored = objectWith({ attributesJson, identityJson: '{"key":[]}' });
    const { result, summaries } = await read(stored, { identity: identitySchema(0) });
    expect([result, summaries]).toEqual([undefined, [expect.stringContaining("the stored identity does not fit")]]);
  });
});
