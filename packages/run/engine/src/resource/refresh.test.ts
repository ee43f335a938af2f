import { string, unknownValue } from "@landform/cty";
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
  withSensitive,
} from "../../../../../tests/support/answering-instance.js";
import { decodedObject, summariesOf } from "../../../../../tests/support/resource-instance.js";
import { unknownText } from "../../../../language/schema/src/testing.js";
import { DeferralSink } from "./deferral/deferral-sink.js";
import { refreshObject } from "./refresh.js";

const old = thing({ id: "1", name: "old" });
const renamed = thing({ id: "2", name: "new" });

async function refresh(answer, { prior = decodedObject(old), deposedKey, ...options } = {}) {
  const run = answeringInstance({ readResource: { private: prior.private, ...answer } }, options);
  const result = await refreshObject(run.instance, prior, run.diags, deposedKey);
  return { ...run, result, summaries: summariesOf(run.diags) };
}

describe("refreshObject", () => {
  it("replaces the value, the private data and the identity, and keeps the rest", async () => {
    const kept = { status: "tainted", dependencies: ["test_thing.b"], createBeforeDestroy: true };
    const prior = decodedObject(old, { ...kept, private: Uint8Array.of(1), identity: identityOf("old") });
    const answer = { newState: renamed, private: Uint8Array.of(2), newIdentity: identityOf("new") };
    const { result, requests } = await refresh(answer, { prior, identity: identitySchema(0) });
    expect(requests.readResource).toStrictEqual({
      typeName: "test_thing",
      currentState: old,
      private: Uint8Array.of(1),
      currentIdentity: identityOf("old"),
    });
    expect(result).toStrictEqual({
      object: { ...kept, value: renamed, private: Uint8Array.of(2), identity: identityOf("new") },
    });
  });

  it("sends and returns no identity for an object that has none", async () => {
    const { result, requests } = await refresh({ newState: old });
    expect(requests.readResource).not.toHaveProperty("currentIdentity");
    expect(result).toStrictEqual({ object: decodedObject(old) });
  });

  it("finds that an object is gone", async () => {
    expect((await refresh({ newState: thing(null) })).result).toStrictEqual({ object: undefined });
  });

  it("reports its start and its end, each with the id at that time", async () => {
    const { events, instance } = await refresh({ newState: renamed }, { deposedKey: "00000001" });
    const about = { address: instance.address, deposedKey: "00000001" };
    expect(events).toStrictEqual([
      { kind: "refreshStart", ...about, id: { key: "id", value: "1" } },
      { kind: "refreshDone", ...about, id: { key: "id", value: "2" } },
    ]);
  });

  it("goes on after a warning", async () => {
    const { result, summaries } = await refresh({ newState: renamed, diagnostics: [caution] });
    expect([result.object.value, summaries]).toEqual([renamed, ["Old API"]]);
  });

  it("keeps the prior object if the provider defers", async () => {
    const deferrals = new DeferralSink();
    const { result, requests, events } = await refresh({ newState: renamed, deferred: "absentPrereq" }, { deferrals });
    expect(requests.readResource.deferralAllowed).toBe(true);
    expect([result, deferrals.reason]).toEqual([{ object: decodedObject(old) }, "absentPrereq"]);
    expect(events.map(({ kind }) => kind)).toEqual(["refreshStart", "refreshDone"]);
  });

  it("has no result and no error after an interrupt", async () => {
    const { result, summaries } = await refresh({ newState: renamed }, { gate: closedGate });
    expect([result, summaries]).toEqual([undefined, []]);
  });

  it.each([
    [thing(null), true],
    [old, false],
  ])("lets the gate see whether the object is gone: %#", async (newState, want) => {
    const seen = [];
    const gate = {
      async pass({ kind, send, saysGone }) {
        const response = await send();
        seen.push(kind, saysGone(response));
        return response;
      },
    };
    await refresh({ newState }, { gate });
    expect(seen).toEqual(["read", want]);
  });
});

describe("a refresh fails", () => {
  it("with the provider's error, although the answer has no object", async () => {
    const { result, summaries } = await refresh({ newState: thing(null), diagnostics: [failure] });
    expect([result, summaries]).toEqual([undefined, ["Access denied"]]);
  });

  it.each([
    ["another type", identityOf("1"), "the result does not match its schema"],
    ["a write-only value", thing({ id: "1", token: "t" }), "test_thing.a.token during refresh"],
    ["an unknown attribute", thing({ id: unknownText }), "left part of the result unknown"],
  ])("for an object with %s", async (_, newState, detail) => {
    const { result, diags } = await refresh({ newState });
    expect(result).toBeUndefined();
    expect(diags.items).toEqual([
      { severity: "error", summary: "Provider produced invalid object", detail: expect.stringContaining(detail) },
    ]);
  });

  it("for an unknown identity", async () => {
    const answer = { newState: old, newIdentity: identityOf(unknownValue(string)) };
    const { summaries } = await refresh(answer, { identity: identitySchema(0) });
    expect(summaries).toEqual(["Provider produced invalid identity"]);
  });
});

describe("a secret in a refreshed object", () => {
  const plain = thing({ id: "1", name: "s3cret-name", arn: "arn:s3cret-name" });
  const prior = decodedObject(withSensitive(plain, "name"));

  it("reaches the provider without its mark", async () => {
    expect((await refresh({ newState: plain }, { prior })).requests.readResource.currentState).toEqual(plain);
  });

  it("keeps its mark, and an unchanged object gets no further one", async () => {
    const { result } = await refresh({ newState: plain }, { prior });
    expect(marksIn(result.object.value)).toEqual([".name sensitive"]);
  });

  it("is concealed where the provider has newly copied it", async () => {
    const newState = thing({ id: "1", name: "s3cret-name", arn: "https://v2:s3cret-name" });
    const { result } = await refresh({ newState }, { prior });
    expect(marksIn(result.object.value)).toEqual([".arn concealed", ".name sensitive"]);
  });

  it("is masked in the provider's error", async () => {
    const diagnostics = [{ ...failure, summary: "No access to s3cret-name" }];
    const { summaries } = await refresh({ newState: plain, diagnostics }, { prior });
    expect(summaries).toEqual(["No access to (sensitive value)"]);
  });
});
