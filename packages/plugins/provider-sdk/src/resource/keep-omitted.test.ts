import { expect, it } from "vitest";
import { attr, block, defineProvider, defineResource } from "../index.js";
import { createProviderTester } from "../testing/index.js";
import { keepOmitted } from "./keep-omitted.js";

const user = {
  name: attr.string({ required: true }),
  role: attr.string({ optional: true }),
  key: attr.string({ computed: true }),
};
const schema = {
  ...user,
  size: attr.number({ default: 1 }),
  zone: attr.string({ optional: true, computed: true }),
  password: attr.string({ optional: true, computed: true, sensitive: true }),
  one: block.single(user),
  list: block.list(user),
  map: block.map(user),
};
const [a, b] = [
  { name: "a", key: "A" },
  { name: "b", key: "B" },
];

it.each([
  ["a computed attribute", { key: "A" }, {}, { key: "A" }, []],
  ["an explicit null", { key: "A" }, { key: null }, { key: null }, []],
  ["arguments", { name: "a", role: "r", size: 2 }, {}, {}, []],
  ["computed arguments", { zone: "z", password: "p" }, {}, { password: "p" }, ["zone"]],
  ["an object", { one: a }, { one: { name: "a" } }, { one: a }, []],
  ["a map", { map: { a, b } }, { map: { b: { name: "b" } } }, { map: { b } }, []],
  ["a reordered list", { list: [a, b] }, { list: [{ name: "b" }, { name: "a" }] }, { list: [b, a] }, []],
  ["a changed element", { list: [a] }, { list: [{ name: "a", role: "r" }] }, { list: [{ ...a, role: "r" }] }, []],
  ["the only element", { list: [{ key: "A" }] }, { list: [{ role: "r" }] }, { list: [{ key: "A", role: "r" }] }, []],
  ["another element", { list: [a] }, { list: [{ name: "c" }] }, { list: [{ name: "c" }] }, ["key"]],
])("reads %s", (_, prior, result, want, wantLost) => {
  const lost = new Set();
  expect(keepOmitted(schema, result, prior, { showsDrift: true, lost })).toEqual(want);
  expect([...lost]).toEqual(wantLost);
});

it("neither sends nor stores an unknown dynamic value", async () => {
  const item = defineResource({
    type: "x_item",
    schema: { ...user, extra: attr.dynamic({ computed: true }) },
    create: ({ planned }) => ({ name: planned.name, key: JSON.stringify(planned) }),
  });
  const tester = await createProviderTester(defineProvider({ name: "x", version: "1.0.0", resources: [item] }));
  const { state } = await tester.apply("x_item", { name: "a" });
  expect(state).toEqual({ name: "a", role: null, extra: null, key: '{"name":"a","role":null}' });
});
