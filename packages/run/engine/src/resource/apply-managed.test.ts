import { asMap } from "@landform/cty";
import { describe, expect, it } from "vitest";
import {
  bytes,
  condition,
  decoded,
  denied,
  effectNotation,
  error,
  eventNotation,
  identitySchema,
  instanceIn,
  notationOf,
  object,
  provisioner,
  resource,
  stored,
  watchingGuard,
} from "../../../../../tests/support/instance-to-apply.js";
import { summariesOf } from "../../../../../tests/support/resource-instance.js";
import { terraform, tofu } from "../testing/engine-fixture.js";
import { valueOfData } from "../testing/value-of-data.js";
import { applyManaged } from "./apply-managed.js";

const old = "id=1 name=old";
const create = { action: "create", before: "null", after: "id=? name=a" };
const update = { action: "update", before: old, after: "id=1 name=a" };
const noOp = { action: "no-op", before: "id=1 name=a", after: "id=1 name=a" };
const deleteFirst = { action: "delete-then-create", before: old, after: "id=? name=a" };
const createFirst = { action: "create-then-delete", before: old, after: "id=? name=a", deposedKey: "0001" };

/** Apply a planned change of a block that has `name`, and `lines`. */
async function applying({ before, after, deposedKey, ...change }, options = {}) {
  const { name = "var.plain", lines = [], task: given, ...settings } = options;
  const { instance, steps, diags, ...seen } = await instanceIn(resource(`name = ${name}`, ...lines), settings);
  const task = {
    planned: { change: { ...change, before: object(before), after: object(after) }, private: bytes("saved") },
    // A saved plan knows what is concealed, but its state does not.
    stored: before === "null" ? undefined : stored(before.replaceAll(":concealed", "")),
    deposedKey,
    missing: () => ({ kind: "stepProblem", summary: "No object", detail: "" }),
    begin: () => steps.push("begin") > 0,
    record: (effect) => steps.push(`record ${effectNotation(effect)}`),
    publish: (value) => steps.push(`publish ${notationOf(value)}`),
    ...given,
  };
  const { value, effects } = await applyManaged(instance, task, diags);
  const result = { value: notationOf(value), effects: effects.map(effectNotation), problems: summariesOf(diags) };
  return { result, steps, effects, diags, instance, ...seen };
}

const made = (value) => ({ value, effects: [`object ${value}`], problems: [] });
const failed = (problems, ...effects) => ({ value: undefined, effects, problems });
const answering = (verb, answer) => ({ answers: { [verb]: answer } });
const failing = (notation) => answering("apply", { ...denied, newState: object(notation) });
const creation = ["validate", "plan", "begin", "apply"];

describe("a change that succeeds", () => {
  it.each([
    [create, creation, made("id=new name=a")],
    [update, ["upgrade", ...creation], made("id=1 name=a")],
    [noOp, [], { ...made("id=1 name=a"), effects: [] }],
    [deleteFirst, creation, made("id=new name=a")],
    [createFirst, creation, { ...made("id=new name=a"), effects: [`object 0001 ${old}`, "object id=new name=a"] }],
  ])("$action", async (change, steps, result) => {
    const run = await applying(change);
    expect([run.steps, run.result]).toEqual([steps, result]);
  });

  it("reports what is left of a replacement as a creation", async () => {
    const { events } = await applying(deleteFirst);
    expect(events.map(eventNotation)).toEqual(["applyStart create", "applyDone create new"]);
  });

  it("deposes nothing if the old object is gone", async () => {
    expect((await applying(createFirst, { task: { stored: undefined } })).result).toEqual(made("id=new name=a"));
  });

  it("passes the provider's private data from each step to the next", async () => {
    const { requests, effects } = await applying(update);
    const passed = [requests.plan.priorPrivate, requests.plan.plannedPrivate, requests.apply.plannedPrivate];
    expect([...passed, effects[0].object.private].map(String)).toEqual(["stored", "saved", "planned", "applied"]);
  });

  it("stores the object with its identity, its provider and the settings of its block", async () => {
    const settings = { dependencies: ["test_object.b"], createBeforeDestroy: true };
    const answer = answering("apply", { newIdentity: valueOfData({ name: "a" }) });
    const { effects, instance } = await applying(create, { ...settings, ...answer, identity: identitySchema });
    const place = { in: "working", address: instance.address, provider: instance.block.provider.address };
    expect(effects).toMatchObject([{ ...place, object: { ...settings, identityJson: '{"name":"a"}' } }]);
  });

  it.each([
    ["OpenTofu with destroy = false", tofu, ["lifecycle { destroy = false }"], true],
    ["OpenTofu without it", tofu, [], undefined],
    ["Terraform with it", { ...terraform, version: "1.16.0" }, ["lifecycle { destroy = false }"], undefined],
  ])("whether the state forbids destroying the object in %s", async (_, dialect, lines, want) => {
    expect((await applying(create, { dialect, lines })).effects[0].object.skipDestroy).toBe(want);
  });

  it("reports an import", async () => {
    const { events, instance } = await applying({ ...noOp, importing: { id: "1" } });
    expect(events).toEqual(["importStart", "importDone"].map((kind) => ({ kind, address: instance.address, id: "1" })));
  });
});

describe("a change that the apply has decided itself", () => {
  const change = { action: "update", before: object(old), after: object("id=1 name=b") };
  const task = { decided: { prior: decoded(old), plan: { change, private: bytes("") }, config: object("name=b") } };

  it("is not planned again", async () => {
    const { steps, result } = await applying(update, { task });
    expect([steps, result]).toEqual([["begin", "apply"], made("id=1 name=b")]);
  });

  it("leaves its prior object to a postcondition if it fails", async () => {
    const lines = [condition("postcondition", 'self.name == "old"')];
    const { result } = await applying(update, { task, lines, ...failing("null") });
    expect(result).toEqual(failed(["Denied"], "check pass"));
  });
});

describe("the provider is not asked to apply", () => {
  const inconsistent = "Provider produced inconsistent final plan";

  it.each([
    [
      "a precondition fails",
      { lines: [condition("precondition", 'var.plain == "b"')] },
      failed(["Resource precondition failed"], "check fail"),
    ],
    ["the stored object cannot be upgraded", answering("upgrade", denied), failed(["Denied"])],
    ["an argument is invalid", { name: "var.absent" }, failed(["Unsupported attribute"])],
    ["an argument is still unknown", { name: "var.later" }, failed(["Configuration contains unknown value"])],
    ["an argument has changed", { name: '"b"' }, failed(["Argument changed between plan and apply"])],
    ["the provider rejects the arguments", answering("validate", denied), failed(["Denied"])],
    ["the final plan fails", answering("plan", denied), failed(["Denied"])],
    ["the object has left the state", { task: { stored: undefined } }, failed([inconsistent, inconsistent])],
    ["a guard refuses", { guard: watchingGuard(1).guard }, failed(["Refused"])],
    ["what comes before the change fails", { task: { beforeChange: async () => false } }, failed([])],
    ["the call cannot be journaled", { task: { begin: async () => false } }, failed([])],
  ])("if %s", async (_, options, want) => {
    const { steps, result } = await applying(update, options);
    expect([steps.includes("apply"), result]).toEqual([false, want]);
  });

  it.each([
    ["var.plain", "id=1 name=a", "id=1 name=a", []],
    ["var.hidden", "id=1 name=h1dd3n-text", "id=1 name=h1dd3n-text:concealed", ["unchangedObject"]],
  ])("if an update to %s turns out to change nothing", async (name, before, value, kinds) => {
    const { steps, result } = await applying({ ...update, before, after: "id=1 name=?" }, { name });
    expect(steps).toEqual(["upgrade", "validate", "plan"]);
    expect(result).toEqual({ value, effects: kinds.map((kind) => `${kind} ${value}`), problems: [] });
  });

  it("if an argument only becomes sensitive, which is reported and stored as an update", async () => {
    const change = { ...update, before: "id=1 name=s3cr3t-text", after: "id=1 name=s3cr3t-text:sensitive" };
    const dependencies = ["test_object.b"];
    const { steps, result, events, effects } = await applying(change, { name: "var.secret", dependencies });
    expect([steps, result]).toEqual([["upgrade", "validate", "plan"], made(change.after)]);
    expect(events.map(eventNotation)).toEqual(["applyStart update 1", "applyDone update 1"]);
    expect(effects[0].object).toMatchObject({ dependencies, private: bytes("stored") });
  });

  it("but it is if the value changes too", async () => {
    const { steps } = await applying({ ...update, after: "id=1 name=s3cr3t-text:sensitive" }, { name: "var.secret" });
    expect(steps).toEqual(["upgrade", ...creation]);
  });
});

it("keeps hidden what the plan has concealed", async () => {
  const change = { ...update, before: "id=1:concealed name=old", after: "id=1 name=a:concealed" };
  const { events, result } = await applying(change);
  expect([eventNotation(events[0]), result.value]).toEqual([
    "applyStart update (sensitive value)",
    "id=1 name=a:concealed",
  ]);
});

describe("a change that fails", () => {
  const misshapen = answering("apply", { newState: valueOfData({ other: "x" }) });
  const unstorable = expect.stringContaining("failed to encode");

  it.each([
    ["a creation without an object stores nothing", create, failing("null"), failed(["Denied"])],
    ["a creation with an object taints it", create, failing("id=2"), failed(["Denied"], "object id=2 (tainted)")],
    [
      "a replacement with an object taints it",
      deleteFirst,
      failing("id=2"),
      failed(["Denied"], "object id=2 (tainted)"),
    ],
    ["a replacement without one deposes nothing", createFirst, failing("null"), failed(["Denied"])],
    ["an update without an object leaves the stored one", update, failing("null"), failed(["Denied"])],
    ["an update with an object stores it", update, failing("id=1 name=b"), failed(["Denied"], "object id=1 name=b")],
    ["an object of another schema is not stored", update, misshapen, failed(["Provider produced invalid object"])],
    [
      "one that cannot be encoded deposes nothing",
      createFirst,
      failing("size=Infinity"),
      failed(["Denied", unstorable]),
    ],
  ])("%s", async (_, change, options, want) => {
    expect((await applying(change, options)).result).toEqual(want);
  });

  it.each([
    [deleteFirst, "moves -write"],
    [createFirst, "create_before_destroy"],
  ])("names the instance, and advises on a taken name in a $action", async (change, advice) => {
    const answer = { newState: object("null"), diagnostics: [error("EntityAlreadyExists")] };
    expect((await applying(change, answering("apply", answer))).diags.items).toMatchObject([
      { address: "test_object.a", subject: { filename: "main.tf" }, note: expect.stringContaining(advice) },
    ]);
  });
});

describe("a postcondition", () => {
  const violated = "Resource postcondition failed";
  const unasked = { task: { missing: () => undefined } };

  it.each([
    [
      "sees the new object",
      create,
      "a",
      {},
      { ...made("id=new name=a"), effects: ["object id=new name=a", "check pass"] },
    ],
    ["withholds a new object", create, "b", {}, failed([violated], "object id=new name=a", "check fail")],
    ["withholds an unchanged object", noOp, "b", {}, failed([violated], "check fail")],
    ["sees the prior object after a failed update", update, "old", failing("null"), failed(["Denied"], "check pass")],
    ["sees the old object that was to stay", createFirst, "old", failing("null"), failed(["Denied"], "check pass")],
    [
      "sees none that was destroyed",
      deleteFirst,
      "old",
      failing("null"),
      failed(["Denied", "No object"], "check error"),
    ],
    [
      "is skipped if nothing stands for the object",
      create,
      "a",
      { ...failing("null"), ...unasked },
      failed(["Denied"]),
    ],
  ])("%s", async (_, change, name, options, want) => {
    const lines = [condition("postcondition", `self.name == "${name}"`)];
    expect((await applying(change, { ...options, lines })).result).toEqual(want);
  });
});

describe("before and after a change", () => {
  it.each([
    ["succeeds", {}, ["change id=? name=a", "applied id=new name=a"]],
    ["fails with an object", failing("id=2"), ["change id=? name=a"]],
    ["fails without one", failing("null"), ["change id=? name=a"]],
  ])("what a guard sees if it %s", async (_, options, want) => {
    const { guard, seen } = watchingGuard();
    await applying(create, { ...options, guard });
    expect(seen).toEqual(want);
  });

  it("what comes before it sees the final plan", async () => {
    const seen = [];
    const beforeChange = async (value) => seen.push(notationOf(value)) > 0;
    const { result } = await applying({ ...create, after: "id=? name=?" }, { task: { beforeChange } });
    expect([seen, result]).toEqual([["id=? name=a"], made("id=new name=a")]);
  });
});

describe("provisioners", () => {
  const onDestroy = provisioner('"last"', "when = destroy");
  const lines = ['connection { host = "web" }', provisioner("self.id"), onDestroy];
  const provisioned = ["record object id=new name=a (tainted)", "publish id=new name=a", "run new"];
  const afterApply = ({ steps }) => steps.slice(steps.indexOf("apply") + 1);

  it.each([
    ["run while the new object is stored as tainted", create, {}, provisioned, made("id=new name=a")],
    ["run for a replacement", deleteFirst, {}, provisioned, made("id=new name=a")],
    [
      "leave it tainted if they fail",
      create,
      answering("provision", denied),
      provisioned,
      failed(["Denied"], "object id=new name=a (tainted)"),
    ],
    ["do not run after a failure", create, failing("id=2"), [], failed(["Denied"], "object id=2 (tainted)")],
    ["do not run for an update", update, {}, [], made("id=1 name=a")],
    ["of a destruction taint nothing", create, { lines: [onDestroy] }, [], made("id=new name=a")],
  ])("%s", async (_, change, options, steps, result) => {
    const run = await applying(change, { lines, ...options });
    expect([afterApply(run), run.result]).toEqual([steps, result]);
  });

  it("get the connection of the resource", async () => {
    const { requests } = await applying(create, { lines });
    expect(asMap(requests.provision.connection).get("host")).toEqual(valueOfData("web"));
  });
});
