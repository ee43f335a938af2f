import { formatAbsResourceInstance } from "@landform/addrs";
import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import {
  answeringInstance,
  caution,
  closedGate,
  failure,
  identityOf,
  identitySchema,
  marksIn,
  thing,
} from "../../../../../tests/support/answering-instance.js";
import { decodedObject, summariesOf } from "../../../../../tests/support/resource-instance.js";
import { DeferralSink } from "./deferral/deferral-sink.js";
import { importObjects } from "./import-object.js";

const data = Uint8Array.of(1);
const found = (state, identity?) => ({ typeName: "test_thing", state, private: data, identity });
const [first, second, third] = ["1", "2", "3"].map((id) => found(thing({ id })));
const byId = { id: "1" };
const identity = identityOf("k");
const withIdentity = { identity: identitySchema(0) };

const unchanged = (request) => ({
  newState: request.currentState,
  private: request.private,
  newIdentity: request.currentIdentity,
});

async function runImport(request, importResourceState, { readResource = unchanged, ...options } = {}) {
  const run = answeringInstance({ importResourceState, readResource }, options);
  const result = await importObjects(run.instance, { address: run.instance.address, ...request }, run.diags);
  return { ...run, result, summaries: summariesOf(run.diags), calls: Object.keys(run.requests) };
}

describe("importObjects", () => {
  it("finds an object by its id, and then reads it", async () => {
    const newState = thing({ id: "1", name: "web" });
    const readResource = { newState, private: Uint8Array.of(2) };
    const { result, instance, requests, summaries } = await runImport(byId, { imported: [first] }, { readResource });
    expect(requests).toStrictEqual({
      importResourceState: { typeName: "test_thing", id: "1" },
      readResource: { typeName: "test_thing", currentState: first.state, private: data },
    });
    expect(result).toEqual([{ instance, object: decodedObject(newState, { private: Uint8Array.of(2) }) }]);
    expect(summaries).toEqual([]);
  });

  it("finds an object by its identity", async () => {
    const { result, requests } = await runImport(
      { identity },
      { imported: [found(first.state, identity)] },
      withIdentity,
    );
    expect(requests.importResourceState).toStrictEqual({ typeName: "test_thing", identity });
    expect(result.map(({ object }) => object)).toEqual([decodedObject(first.state, { private: data, identity })]);
  });

  it("reports the search and what it has found", async () => {
    const { events, instance } = await runImport(byId, { imported: [first] });
    expect(events.slice(0, 2)).toStrictEqual([
      { kind: "importPrepare", address: instance.address, id: "1" },
      { kind: "importFound", address: instance.address, id: "1", count: 1 },
    ]);
  });

  it("goes on after a warning", async () => {
    const { result, summaries } = await runImport(byId, { imported: [first], diagnostics: [caution] });
    expect([result.length, summaries]).toEqual([1, ["Old API"]]);
  });

  it.each([
    ["an identity", { identity }, first],
    ["write-only values", byId, found(thing({ id: "1", token: "t" }))],
  ])("leaves %s to the read in OpenTofu", async (_, request, imported) => {
    const options = { ...withIdentity, dialect: dialects.tofu, readResource: { newState: first.state } };
    const { result, summaries } = await runImport(request, { imported: [imported] }, options);
    expect([result.map(({ object }) => object.value), summaries]).toEqual([[first.state], []]);
  });
});

describe("an import ends before the read", () => {
  it.each([
    ["an error", { imported: [first], diagnostics: [failure] }, ["Access denied"]],
    ["a deferral", { imported: [first], deferred: "absentPrereq" }, []],
    ["no object", { imported: [] }, ["Import returned no resources"]],
    ["a null object", { imported: [found(thing(null))] }, ["Import returned null resource"]],
    ["several objects", { imported: [first, second] }, ["Multiple import states not supported"]],
    ["an object of another type", { imported: [found(identity)] }, ["Provider produced invalid object"]],
  ])("if the provider answers with %s", async (_, answer, want) => {
    const { result, summaries, events } = await runImport(byId, answer, { deferrals: new DeferralSink() });
    expect([result, summaries, events.map(({ kind }) => kind)]).toEqual([[], want, ["importPrepare"]]);
  });

  it.each([
    ["without an identity schema", { identity }, {}, ['unknown identity type "test_thing"'], []],
    ["after an interrupt", byId, { gate: closedGate }, [], []],
    [
      "if an object that is found by identity has none",
      { identity },
      withIdentity,
      ["import of test_thing.a didn't return an identity"],
      ["importResourceState"],
    ],
  ])("%s", async (_, request, options, want, wantCalls) => {
    const { result, summaries, calls } = await runImport(request, { imported: [first] }, options);
    expect([result, summaries, calls]).toEqual([[], want, wantCalls]);
  });

  it.each([
    [byId, "ID 1"],
    [{ identity }, "Identity key=k"],
    [{ identity, concealed: true }, "ID (sensitive value)"],
  ])("if the object has a write-only value, and names the request: %#", async (request, named) => {
    const { result, diags } = await runImport(request, { imported: [found(thing({ token: "t" }))] }, withIdentity);
    expect(result).toEqual([]);
    expect(diags.items).toMatchObject([
      {
        summary: "Import returned a non-null value for a write-only attribute",
        detail: expect.stringContaining(`While attempting to import with ${named}, the provider`),
      },
    ]);
  });
});

describe("an import fails in the read", () => {
  it.each([
    [{ newState: thing(null) }, "Cannot import non-existent remote object"],
    [{ newState: thing(null), diagnostics: [failure] }, "Access denied"],
  ])("%#", async (readResource, summary) => {
    const { result, summaries } = await runImport(byId, { imported: [first] }, { readResource });
    expect([result, summaries]).toEqual([[], [summary]]);
  });
});

describe("an import that may return several objects", () => {
  const request = { ...byId, checkAdditional: () => [] };

  it("numbers the additional ones", async () => {
    const { result } = await runImport(
      request,
      { imported: [first, second, third] },
      { name: "module.m.test_thing.a[0]" },
    );
    expect(result.map(({ instance, object }) => [instance.name, object.value])).toEqual([
      ["module.m.test_thing.a[0]", first.state],
      ["module.m.test_thing.a-1[0]", second.state],
      ["module.m.test_thing.a-2[0]", third.state],
    ]);
  });

  it("reads none if the address of an additional one is taken", async () => {
    const checkAdditional = (address) => [{ ...failure, summary: `${formatAbsResourceInstance(address)} is taken` }];
    const { result, summaries, calls } = await runImport({ ...byId, checkAdditional }, { imported: [first, second] });
    expect([result, summaries, calls]).toEqual([[], ["test_thing.a-1 is taken"], ["importResourceState"]]);
  });

  it.each([
    ["null", found(thing(null)), "Import returned null resource"],
    ["of another type", found(identity), "Provider produced invalid object"],
    ["gone", second, "Cannot import non-existent remote object"],
  ])("returns none if one is %s", async (_, other, summary) => {
    const readResource = ({ currentState }) => ({ newState: currentState === first.state ? first.state : thing(null) });
    const { result, summaries } = await runImport(request, { imported: [first, other] }, { readResource });
    expect([result, summaries]).toEqual([[], [summary]]);
  });
});

describe("a secret import id", () => {
  const id = "s3cret-id";
  const request = { id, concealed: true };
  const imported = [found(thing({ id }))];

  it("is in no event, and is concealed wherever the read repeats it", async () => {
    const readResource = { newState: thing({ id, name: id }) };
    const { result, events } = await runImport(request, { imported }, { readResource });
    expect(JSON.stringify(events)).not.toContain(id);
    expect(marksIn(result[0].object.value)).toEqual([".id concealed", ".name concealed"]);
  });

  it("is masked in the provider's error", async () => {
    const diagnostics = [{ ...failure, summary: `No access to ${id}` }];
    expect((await runImport(request, { imported, diagnostics })).summaries).toEqual(["No access to (sensitive value)"]);
  });
});
