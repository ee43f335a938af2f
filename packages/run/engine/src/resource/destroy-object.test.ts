import { describe, expect, it } from "vitest";
import {
  bytes,
  denied,
  effectNotation,
  eventNotation,
  instanceIn,
  object,
  provisioner,
  resource,
  stored,
} from "../../../../../tests/support/instance-to-apply.js";
import { summariesOf } from "../../../../../tests/support/resource-instance.js";
import { terraform, tofu } from "../testing/engine-fixture.js";
import { valueOfData } from "../testing/value-of-data.js";
import { destroyObject } from "./destroy-object.js";

const source = resource(provisioner("self.id", "when = destroy"));

async function destroying(options = {}) {
  const { before = "id=1 name=a", status = "ready", deposedKey, provisions, ...settings } = options;
  const { instance, steps, diags, ...seen } = await instanceIn(source, settings);
  const task = {
    planned: { change: { action: "delete", before: object(before) }, private: bytes("saved") },
    // A saved plan knows what is concealed, but its state does not.
    stored: stored(before.replaceAll(":concealed", ""), { status }),
    deposedKey,
    provisioning: provisions && { provisioners: instance.config.provisioners, scope: instance.scope },
  };
  const effects = await destroyObject(instance, task, diags);
  const result = { steps: steps.join(", "), effects: effects.map(effectNotation), problems: summariesOf(diags) };
  return { result, effects, diags, instance, ...seen };
}

const answering = (verb, answer) => ({ answers: { [verb]: answer } });
const remaining = (notation) => answering("apply", { ...denied, newState: object(notation) });
const deposed = { deposedKey: "0001" };

describe("an object leaves the state", () => {
  it.each([
    ["the current one", {}, "upgrade, apply", "object gone"],
    ["a deposed one, which is planned again", deposed, "upgrade, plan, apply", "object 0001 gone"],
    ["after its provisioners", { provisions: true }, "upgrade, run 1, apply", "object gone"],
    ["a tainted one without them", { provisions: true, status: "tainted" }, "upgrade, apply", "object gone"],
    ["one that is stored as null", { before: "null" }, "upgrade, apply", "object gone"],
  ])("%s", async (_, options, steps, effect) => {
    expect((await destroying(options)).result).toEqual({ steps, effects: [effect], problems: [] });
  });

  it("at its address", async () => {
    const { effects, instance } = await destroying();
    const { address, block } = instance;
    expect(effects).toStrictEqual([
      { kind: "object", object: undefined, in: "working", address, provider: block.provider.address },
    ]);
  });
});

it.each([
  ["current", {}, "saved"],
  ["deposed", deposed, "planned"],
])("the provider gets a %s object with the private data of its last plan", async (_, options, data) => {
  expect((await destroying(options)).requests.apply).toEqual({
    typeName: "test_object",
    priorState: object("id=1 name=a"),
    plannedState: object("null"),
    config: object("null"),
    plannedPrivate: bytes(data),
  });
});

describe("the state stays as it is", () => {
  it.each([
    ["the upgrade fails", answering("upgrade", denied), "upgrade", ["Denied"]],
    [
      "the upgrade returns null",
      answering("upgrade", { upgradedState: object("null") }),
      "upgrade",
      ["Invalid resource state upgrade"],
    ],
    ["the plan of a deposed object fails", { ...deposed, ...answering("plan", denied) }, "upgrade, plan", ["Denied"]],
    ["the provider fails without an object", remaining("null"), "upgrade, apply", ["Denied"]],
    [
      "it returns an object of another schema",
      answering("apply", { newState: valueOfData({ other: "x" }) }),
      "upgrade, apply",
      ["Provider produced invalid object"],
    ],
    [
      "it returns one that cannot be encoded",
      remaining("size=Infinity"),
      "upgrade, apply",
      ["Denied", expect.stringContaining("failed to encode")],
    ],
  ])("if %s", async (_, options, steps, problems) => {
    expect((await destroying(options)).result).toEqual({ steps, effects: [], problems });
  });
});

it("keeps the object, with its private data, if a provisioner fails", async () => {
  const { result, effects, events } = await destroying({ provisions: true, ...answering("provision", denied) });
  expect(result).toEqual({ steps: "upgrade, run 1", effects: ["object id=1 name=a"], problems: ["Denied"] });
  expect([effects[0].object.private, eventNotation(events.at(-1))]).toEqual([bytes("stored"), "applyFailed delete 1"]);
});

it.each([
  ["Terraform", terraform, "object 0001 id=1 name=b (tainted)"],
  ["OpenTofu", tofu, "object 0001 id=1 name=b:sensitive (tainted)"],
])("stores what remains after a failure as %s does", async (_, dialect, effect) => {
  const prior = { ...deposed, before: "id=1 name=a:sensitive", status: "tainted" };
  const { result, effects, diags } = await destroying({ ...prior, dialect, ...remaining("id=1 name=b") });
  expect([result.effects, effects[0].object.private]).toEqual([[effect], bytes("applied")]);
  expect(diags.items).toMatchObject([{ note: "This error is about test_object.a (deposed object 0001)." }]);
});

it("hides an id that the plan has concealed", async () => {
  const { events } = await destroying({ before: "id=1:concealed" });
  expect(events.map(eventNotation)).toEqual([
    "applyStart delete (sensitive value)",
    "applyDone delete (sensitive value)",
  ]);
});
