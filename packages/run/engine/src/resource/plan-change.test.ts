import { attributeStep, concealingMarks, markAtPaths, stringValue } from "@landform/cty";
import { noBytes } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { decodedObject } from "../../../../../tests/support/resource-instance.js";
import {
  bytes,
  defers,
  evaluated,
  fails,
  formatChange,
  formatDiagnostic,
  formatValue,
  object,
  scriptedInstance,
  warns,
} from "../../../../../tests/support/scripted-instance.js";
import { attribute, objectOf } from "../../../../language/schema/src/testing.js";
import { evaluateConfig } from "./evaluate-config.js";
import { planChange } from "./plan-change.js";

/** `prior` replaces parts of the stored object `{id=1, name=a}`. With null, there is none. `plan` has the provider's answers. */
async function planned(body, { prior, forced, plannedPrivate, plan, ...options } = {}) {
  const { instance, diags, requests } = await scriptedInstance(body, { answers: { plan }, ...options });
  const value = objectOf(instance.block.schema.block, { id: "1", name: "a" });
  const stored = prior === null ? undefined : decodedObject(value, prior);
  const config = await evaluateConfig(instance, diags);
  const result = await planChange(instance, stored, config, { forced, plannedPrivate }, diags);
  const lines = [result && formatChange(result), ...diags.items.map(formatDiagnostic)];
  return { result, lines, requests: requests.plan, diagnostics: diags.items };
}

const same = 'name = "a"';
const moved = 'name = "a"\nzone = "z"';
const old = "{id=1, name=a}";
const created = "create null -> {id=?, name=a}";
const replaced = `delete-then-create ${old} -> {id=?, name=a}`;
const movedAway = `delete-then-create ${old} -> {id=?, name=a, zone=z}; replace_because_cannot_update; for .zone`;
const tainted = { status: "tainted" };
const nameMarked = (marks) => ({
  value: markAtPaths(object({ id: "1", name: "a" }), [{ path: [attributeStep("name")], marks }]),
});

describe("the action and its reason", () => {
  const byRequest = "replace_by_request";
  const byTriggers = "replace_by_triggers";

  it.each([
    ["a new object", same, { prior: null }, created],
    ["an unchanged object", same, {}, `no-op ${old} -> ${old}`],
    ["a changed argument", 'name = "b"', {}, `update ${old} -> {id=1, name=b}`],
    ["an ignored argument", 'name = "b"\nlifecycle { ignore_changes = [name] }', {}, `no-op ${old} -> ${old}`],
    ["an argument that becomes sensitive", "name = var.sensitive", {}, `update ${old} -> {id=1, name=sensitive(a)}`],
    ["an argument that cannot be updated", moved, {}, movedAway],
    ["a tainted object", same, { prior: tainted }, `${replaced}; replace_because_tainted`],
    ["a request", same, { forced: byRequest }, `${replaced}; ${byRequest}`],
    ["a request for a new object", same, { forced: byRequest, prior: null }, created],
    ["a request for a null object", same, { forced: byRequest, prior: { value: object(null) } }, created],
    [
      "a request for a tainted object",
      same,
      { forced: byRequest, prior: tainted },
      `${replaced}; replace_because_tainted`,
    ],
    ["a trigger for a tainted object", same, { forced: byTriggers, prior: tainted }, `${replaced}; ${byTriggers}`],
    ["a trigger for a new object", same, { forced: byTriggers, prior: null }, `${created}; ${byTriggers}`],
  ])("of %s", async (_, body, options, want) => {
    expect((await planned(body, options)).lines).toEqual([want]);
  });

  it.each([
    ["tofu", true, false, "delete-then-create"],
    ["tofu", true, true, "create-then-delete"],
    ["tofu", false, false, "forget-then-create"],
    ["tofu", false, true, "forget-then-create"],
    ["tofu-1.11", false, false, "create-then-forget"],
    ["terraform-1.16.3", false, false, "forget-then-create"],
    ["terraform-1.16.3", false, true, "create-then-forget"],
  ])("in %s with destroy = %s and create_before_destroy = %s is %s", async (dialect, destroy, createsFirst, want) => {
    const body = `${moved}\nlifecycle {\ndestroy = ${destroy}\ncreate_before_destroy = ${createsFirst}\n}`;
    expect((await planned(body, { dialect })).result.change.action).toBe(want);
  });

  it("of an unchanged object holds the object once, and nothing else", async () => {
    const { result } = await planned(same);
    const value = object({ id: "1", name: "a" });
    const change = { action: "no-op", before: value, after: value };
    expect(result).toStrictEqual({ change, requiredReplace: [], private: noBytes });
    expect(result.change.after).toBe(result.change.before);
  });
});

describe("the marks of a change", () => {
  const members = { key: attribute("optional sensitive") };
  const concealed = "{id=1, name=concealed(a)}";

  it.each([
    ["conceal the old value of a secret", "name = var.concealed", {}, `no-op ${concealed} -> ${concealed}`],
    [
      "drop what is no secret any more",
      same,
      { prior: nameMarked(concealingMarks("a secret")) },
      `no-op ${concealed} -> ${old}`,
    ],
    [
      "conceal what an older release does not mark",
      same,
      { members, dialect: "terraform-1.7" },
      `no-op ${old} -> {id=1, key=concealed(null), name=a}`,
    ],
  ])("%s", async (_, body, options, want) => {
    expect((await planned(body, options)).lines).toEqual([want]);
  });

  it.each([
    ["terraform", "{id=?, key=concealed(k), zone=sensitive(a)}"],
    ["tofu", "{id=?, key=sensitive(k), zone=sensitive(a)}"],
  ])("of a replacement in %s are %s", async (dialect, want) => {
    const { result } = await planned('key = "k"\nzone = var.sensitive', { members, dialect });
    expect(formatValue(result.change.after)).toBe(want);
  });
});

describe("what the provider is told", () => {
  const identity = stringValue("one");
  const prior = { identity, private: bytes("old") };
  const plan = ["two", "three"].map((text) => ({ plannedIdentity: stringValue(text), plannedPrivate: bytes(text) }));
  const told = ({ priorState, priorIdentity, priorPrivate }) =>
    [formatValue(priorState), formatValue(priorIdentity), new TextDecoder().decode(priorPrivate)].join(" ").trim();

  it.each([
    ["terraform", "ready", [`${old} one old`, "null two two"], "identity was one; identity three; private three"],
    ["tofu", "ready", [`${old} one old`, "null nothing two"], "identity was one; identity three; private three"],
    ["terraform", "tainted", ["null nothing"], "replace_because_tainted; identity two; private two"],
    ["tofu", "tainted", ["null nothing"], "identity was one; identity two; private two"],
  ])("when %s replaces a %s object", async (dialect, status, want, end) => {
    const { lines, requests } = await planned(moved, { dialect, prior: { ...prior, status }, plan });
    expect(requests.map(told)).toEqual(want);
    expect(lines[0].slice(-end.length)).toBe(end);
  });

  it("has no marks, and no identity unless there is one", async () => {
    const { requests } = await planned("name = var.sensitive", { prior: nameMarked(new Set(["sensitive"])) });
    expect(requests).toStrictEqual([
      {
        typeName: "test_a",
        priorState: object({ id: "1", name: "a" }),
        proposedNewState: object({ id: "1", name: "a" }),
        config: object({ name: "a" }),
        priorPrivate: noBytes,
        plannedPrivate: undefined,
        capabilities: {},
      },
    ]);
  });

  it.each([
    [true, bytes("saved")],
    [false, undefined],
  ])("has the private data of a saved plan only if it is stored (%s)", async (storePlannedPrivate, want) => {
    const block = { capabilities: { storePlannedPrivate } };
    const { requests } = await planned(same, { block, plannedPrivate: bytes("saved") });
    expect(requests.map(({ plannedPrivate }) => plannedPrivate)).toEqual([want]);
  });
});

describe("a provider's answer", () => {
  const invalid = [undefined, "error: Provider produced invalid plan"];
  const refused = [undefined, "error: Refused [test_a.a, line 1]"];
  const misshapen = { plannedState: evaluated('{ id = "1", token = null }'), legacyTypeSystem: true };
  const renamed = { plannedState: object({ id: "1", name: "b" }) };
  const legacy = { ...renamed, legacyTypeSystem: true };

  it.each([
    ["with an error", same, { plan: fails }, refused],
    ["with an error about the replacement", moved, { plan: [{}, fails] }, refused],
    ["with a warning, which is shown once", moved, { plan: warns }, [movedAway, "warning: Careful [test_a.a, line 1]"]],
    ["that an interrupt keeps back", same, { interruptedAt: 1 }, [undefined]],
    ["about the replacement that an interrupt keeps back", moved, { interruptedAt: 2 }, [undefined]],
    ["of another type", same, { plan: misshapen }, invalid],
    ["of another type about the replacement", moved, { plan: [{}, misshapen] }, invalid],
    ["with a path that leads nowhere", same, { plan: { requiresReplace: [[attributeStep("other")]] } }, invalid],
    ["that changes an argument", same, { plan: renamed }, invalid],
    ["of the legacy SDK that changes an argument", same, { plan: legacy }, [`update ${old} -> {id=1, name=b}`]],
    [
      "of the legacy SDK that changes an ignored argument",
      `${same}\nlifecycle { ignore_changes = [name] }`,
      { plan: legacy },
      [`no-op ${old} -> ${old}`],
    ],
  ])("%s", async (_, body, options, want) => {
    expect((await planned(body, options)).lines).toEqual(want);
  });

  it("with a write-only value is refused, even from the legacy SDK", async () => {
    const plan = { plannedState: object({ id: "1", token: "t" }), legacyTypeSystem: true };
    const { lines, diagnostics } = await planned('token = "t"', { plan });
    expect(lines).toEqual(invalid);
    expect(diagnostics[0].detail).toContain("a value for test_a.a.token during planning");
  });
});

describe("the value of a provider that defers is not used", () => {
  const deferral = { ...defers, plannedState: object({ id: "stale", token: "t" }), requiresReplace: [] };

  it.each([
    ["if nothing changes", `${same}\ntoken = "t"`, deferral, `no-op ${old} -> ${old}`],
    ["in an update", 'name = sensitive("b")\ntoken = "t"', deferral, `update ${old} -> {id=?, name=sensitive(b)}`],
    ["in a replacement", moved, [{}, deferral], movedAway],
  ])("%s", async (_, body, plan, want) => {
    const { lines, requests } = await planned(body, { allowsDeferral: true, plan });
    expect(lines).toEqual([want]);
    expect(requests.at(-1).deferralAllowed).toBe(true);
  });

  it("unless deferral was not offered", async () => {
    const plan = [{}, { ...defers, plannedState: object({ id: "2", name: "a", zone: "z" }) }];
    expect(formatValue((await planned(moved, { plan })).result.change.after)).toBe("{id=2, name=a, zone=z}");
  });
});
