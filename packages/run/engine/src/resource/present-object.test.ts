import { parseAbsResourceInstance } from "@landform/addrs";
import { noBytes } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import {
  answeringInstance,
  failure,
  identityOf,
  identitySchema,
  testProvider,
  thing,
} from "../../../../../tests/support/answering-instance.js";
import { objectWith } from "../../../../../tests/support/journal-notation.js";
import { decodedObject, summariesOf } from "../../../../../tests/support/resource-instance.js";
import { mergeAddresses, needsConversion, presentEffects, presentObject } from "./present-object.js";

const otherProvider = { ...testProvider, namespace: "acme" };

function moveFrom(from, options?) {
  const addresses = { from: parseAbsResourceInstance(from), to: parseAbsResourceInstance("test_thing.a") };
  return { ...addresses, provider: testProvider, isImplied: false, ...options };
}

describe("needsConversion", () => {
  const identityJson = '{"key":"k"}';

  it.each([
    ["the present schema", {}, {}, false],
    ["an older schema", {}, { version: 1 }, true],
    ["an older identity", { identityJson, identitySchemaVersion: 1 }, { identity: identitySchema(2) }, true],
    ["an identity without a version", { identityJson }, { identity: identitySchema(1) }, true],
    ["the present identity", { identityJson, identitySchemaVersion: 1 }, { identity: identitySchema(1) }, false],
    ["no identity", {}, { identity: identitySchema(1) }, false],
    ["an identity that the provider has no schema for", { identityJson }, {}, false],
  ])("of an object with %s", (_, stored, options, want) => {
    expect(needsConversion(answeringInstance({}, options).instance, { stored: objectWith(stored) })).toBe(want);
  });

  const ofOtherProvider = moveFrom("test_thing.b", { provider: otherProvider });
  const implied = { ...ofOtherProvider, isImplied: true };

  it.each([
    ["another name", "terraform-1.15", moveFrom("test_thing.b"), false],
    ["another type", "terraform-1.15", moveFrom("test_old.a"), true],
    ["another provider", "tofu", ofOtherProvider, true],
    ["another provider without a moved block", "terraform-1.15", implied, true],
    ["another provider without a moved block", "tofu", implied, false],
  ])("after a move from %s in %s", (_, name, move, want) => {
    const { instance } = answeringInstance({}, { dialect: dialects[name] });
    expect(needsConversion(instance, { stored: objectWith({}), move })).toBe(want);
  });
});

describe("presentObject", () => {
  const [upgraded, moved, read, early] = ["upgraded", "moved", "read", "early"].map((id) => thing({ id }));
  const readEarly = { recorded: decodedObject(upgraded), current: decodedObject(early) };

  async function present({ refresh = true, answers, ...found }) {
    const { instance, requests, diags } = answeringInstance(
      {
        upgradeResourceState: { upgradedState: upgraded },
        moveResourceState: { targetState: moved },
        readResource: { newState: read },
        ...answers,
      },
      { capabilities: { moveResourceState: true } },
    );
    const result = await presentObject(instance, { stored: objectWith({}), ...found }, { refresh }, diags);
    return { values: result && [result.recorded.value, result.current?.value], calls: Object.keys(requests) };
  }

  const both = ["upgradeResourceState", "readResource"];

  it.each([
    ["upgrades and reads", {}, [upgraded, read], both],
    ["only upgrades without a refresh", { refresh: false }, [upgraded, upgraded], ["upgradeResourceState"]],
    ["upgrades a renamed object", { move: moveFrom("test_thing.b") }, [upgraded, read], both],
    [
      "converts an object of another type",
      { move: moveFrom("test_old.a") },
      [moved, read],
      ["moveResourceState", "readResource"],
    ],
    ["finds an object gone", { answers: { readResource: { newState: thing(null) } } }, [upgraded, undefined], both],
    ["uses an early read", { readAhead: async () => readEarly }, [upgraded, early], []],
    ["fails with an early read", { readAhead: async () => undefined }, undefined, []],
    ["repeats an early read on request", { readAhead: async () => "again" }, [upgraded, read], both],
    ["fails with the read", { answers: { readResource: { newState: read, diagnostics: [failure] } } }, undefined, both],
    [
      "does not read after a failed upgrade",
      { answers: { upgradeResourceState: { upgradedState: upgraded, diagnostics: [failure] } } },
      undefined,
      ["upgradeResourceState"],
    ],
  ])("%s", async (_, found, values, calls) => {
    expect(await present(found)).toEqual({ values, calls });
  });
});

describe("presentEffects", () => {
  const old = decodedObject(thing({ id: "1", name: "old" }));
  const renamed = decodedObject(thing({ id: "1", name: "new" }));
  const storedAs = (name) => ({
    ...objectWith({ private: noBytes }),
    attributesJson: JSON.stringify({ arn: null, id: "1", name, token: null }),
  });

  function effectsOf(recorded, current, { previousAddress, deposedKey } = {}) {
    const { instance, diags } = answeringInstance({}, { identity: identitySchema(0) });
    const { address, block } = instance;
    const effects = presentEffects(instance, { recorded, current }, previousAddress ?? address, deposedKey, diags);
    return { effects, place: { address, provider: { ...block.provider.address } }, summaries: summariesOf(diags) };
  }

  it.each([
    ["an unchanged object", old, storedAs("old"), {}],
    ["new private data", { ...old, private: Uint8Array.of(1) }, { ...storedAs("old"), private: Uint8Array.of(1) }, {}],
    ["a changed deposed object", renamed, storedAs("new"), { deposedKey: "00000001" }],
  ])("records %s in both states, without drift", (_, current, after, deposed) => {
    const { effects, place } = effectsOf(old, current, deposed);
    expect(effects).toStrictEqual([
      { kind: "object", in: "previousRun", object: storedAs("old"), ...place, ...deposed },
      { kind: "object", in: "refreshed", object: after, ...place, ...deposed },
    ]);
  });

  it.each([
    ["update", renamed, storedAs("new"), renamed.value, undefined],
    ["delete", undefined, undefined, thing(null), undefined],
    ["no-op", old, storedAs("old"), old.value, parseAbsResourceInstance("test_thing.b")],
  ])("records a change or a move as the drift %s", (action, current, object, after, previousAddress) => {
    const { effects, place } = effectsOf(old, current, { previousAddress });
    const change = {
      ...place,
      previousAddress: previousAddress ?? place.address,
      change: { action, before: old.value, after },
      requiredReplace: [],
      private: noBytes,
    };
    expect(effects).toEqual([
      { kind: "object", in: "previousRun", object: storedAs("old"), ...place },
      { kind: "object", in: "refreshed", object, ...place },
      { kind: "drift", change },
    ]);
  });

  it.each([
    [undefined, "b"],
    ["a", "b"],
    ["a", undefined],
  ])("records that the identity %s has become %s, which is no drift", (...keys) => {
    const [recorded, current] = keys.map((key) => ({ ...old, identity: key && identityOf(key) }));
    const stored = effectsOf(recorded, current).effects.map(({ object }) => object.identityJson);
    expect(stored).toEqual(keys.map((key) => key && `{"key":"${key}"}`));
  });

  it.each([undefined, "a"])("shares one stored form if the value and the identity %s are unchanged", (key) => {
    const read = () => ({ ...old, identity: key && identityOf(key) });
    const [before, after] = effectsOf(read(), read()).effects;
    expect(after.object).toBe(before.object);
  });

  it("records nothing of an object that cannot be stored", () => {
    const { effects, summaries } = effectsOf({ ...old, identity: identityOf(old.value) }, old);
    expect([effects, summaries]).toEqual([[], [expect.stringContaining("failed to encode test_thing.a in state")]]);
  });
});

describe("mergeAddresses", () => {
  it.each([
    ["", "a b", "a b"],
    ["a b", "", "a b"],
    ["a b", "a b", "a b"],
    ["a", "a b", "a b"],
    ["a c", "a b", "a b c"],
    ["b d", "a c", "a b c d"],
  ])("[%s] and [%s] give [%s]", (...texts) => {
    const [a, b, want] = texts.map((text) => text.split(" ").filter(Boolean));
    expect(mergeAddresses(a, b)).toEqual(want);
  });

  it.each([[[]], [["a", "b"]]])("makes no copy of a list to which %j adds nothing", (other) => {
    const list = ["a", "b"];
    expect(mergeAddresses(list, other)).toBe(list);
  });

  it("makes no copy of the second list if the first is empty", () => {
    const list = ["a", "b"];
    expect(mergeAddresses([], list)).toBe(list);
  });
});
