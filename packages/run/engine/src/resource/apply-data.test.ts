import { expect, it } from "vitest";
import {
  condition,
  denied,
  effectNotation,
  instanceIn,
  notationOf,
  object,
  watchingGuard,
} from "../../../../../tests/support/instance-to-apply.js";
import { summariesOf } from "../../../../../tests/support/resource-instance.js";
import { applyData } from "./apply-data.js";

const data = (name, ...lines) => `data "test_object" "a" {\nname = ${name}\n${lines.join("\n")}\n}\n`;
const plain = data("var.plain");
const planned = { change: { action: "read", after: object("id=? name=a") } };

async function reading(source, settings = {}) {
  const { instance, steps, diags } = await instanceIn(source, settings);
  const { value, effects } = await applyData(instance, planned, diags);
  const problems = summariesOf(diags);
  return { isRead: steps.includes("read"), value: notationOf(value), effects: effects.map(effectNotation), problems };
}

const nothing = { isRead: false, value: undefined, effects: [], problems: [] };
const read = { isRead: true, value: "id=new name=a", effects: ["object id=new name=a"], problems: [] };

it.each([
  ["is read and stored", plain, {}, read],
  [
    "is not read if a precondition fails",
    data("var.plain", condition("precondition", 'var.plain == "b"')),
    {},
    { ...nothing, effects: ["check fail"], problems: ["Resource precondition failed"] },
  ],
  ["is not read with an invalid argument", data("var.absent"), {}, { ...nothing, problems: ["Unsupported attribute"] }],
  [
    "is not read with an unknown argument",
    data("var.later"),
    {},
    { ...nothing, problems: ["Configuration contains unknown value"] },
  ],
  [
    "has no value if the read fails",
    plain,
    { answers: { read: denied } },
    { ...nothing, isRead: true, problems: ["Denied"] },
  ],
  [
    "keeps its planned value if the read fails in a check",
    `check "c" {\n${plain}assert {\ncondition = var.plain == "a"\nerror_message = "No."\n}\n}`,
    { answers: { read: denied } },
    { isRead: true, value: "id=? name=a", effects: ["check fail"], problems: ["Denied"] },
  ],
  [
    "is stored, but has no value if a postcondition fails",
    data("var.plain", condition("postcondition", 'self.id == "old"')),
    {},
    {
      ...read,
      value: undefined,
      effects: [...read.effects, "check fail"],
      problems: ["Resource postcondition failed"],
    },
  ],
  [
    "is stored without what other states add to its value",
    plain,
    { otherStates: { completeRead: () => object("id=new name=complete") } },
    { ...read, value: "id=new name=complete" },
  ],
])("a data source %s", async (_, source, settings, want) => {
  expect(await reading(source, settings)).toEqual(want);
});

it("reports a result that the state cannot hold", async () => {
  const { effects, problems } = await reading(plain, { answers: { read: { state: object("size=Infinity") } } });
  expect([effects, problems]).toEqual([[], [expect.stringContaining("failed to encode data.test_object.a")]]);
});

it.each([
  ["allows both", 0, 2, read],
  ["refuses the arguments", 1, 1, { ...nothing, problems: ["Refused"] }],
  ["refuses the result", 2, 2, { ...nothing, isRead: true, problems: ["Refused"] }],
])("a guard sees the arguments and then the result, and %s", async (_, refusedCall, calls, want) => {
  const { guard, seen } = watchingGuard(refusedCall);
  expect(await reading(plain, { guard })).toEqual(want);
  expect(seen).toEqual(["change id=? name=a", "change id=new name=a"].slice(0, calls));
});
