import { expect, it } from "vitest";
import { attr, defineAction, defineProvider, defineResource, type ResourceDefinition } from "../index.js";
import { createProviderTester } from "../testing/index.js";
import { watchHooks } from "./watch-hooks.js";

const schema = { name: attr.string({ required: true }) };
const later = (action: () => unknown): undefined => void setTimeout(action, 20);

/** As a plugin is served. */
function testerOf(hooks: Partial<ResourceDefinition<typeof schema, undefined>>) {
  const item = defineResource({ type: "x_item", schema, create: ({ planned }) => planned, ...hooks });
  const say = defineAction({ type: "x_say", schema: {}, invoke: ({ progress }) => later(() => progress("done")) });
  const definition = defineProvider({ name: "x", version: "1.0.0", resources: [item], actions: [say] });
  return createProviderTester({ ...definition, open: () => watchHooks(definition.open()) });
}

it.each<[string, Parameters<typeof testerOf>[0]]>([
  ["validate", { validate: ({ error }) => later(() => error("Refused", "")) }],
  ["plan", { plan: ({ error }) => later(() => error("Refused", "")) }],
  ["create", { create: ({ error, planned }) => later(() => error("Refused", "")) ?? planned }],
])("responds with the late error of %s", async (_, hooks) => {
  const tester = await testerOf(hooks);
  await expect(tester.apply("x_item", { name: "a" })).rejects.toThrow("Refused");
});

it("sends the late progress of an action", async () => {
  const tester = await testerOf({});
  expect(JSON.stringify(await tester.invoke("x_say", {}))).toContain("done");
});
