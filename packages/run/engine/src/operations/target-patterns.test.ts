import { describe, expect, it } from "vitest";
import { call, data, object, outcomeOf, planEdit, storedAfter } from "../testing/edit-fixture.js";
import { TestCloud } from "../testing/test-provider.js";

const keyed = (name: string, keys: string, body = "") => object(name, `for_each = toset(${keys})\n${body}`);
const after =
  keyed("db", '["dev", "prod"]') +
  keyed("cache", '["dev"]') +
  object("user", 'name = test_object.db["dev"].name') +
  object("viewer", 'name = test_object.cache["dev"].name');

describe.each([
  { state: "empty", edit: { after } },
  { state: "complete", edit: { before: after, after } },
])("a pattern, with a state that is $state", ({ edit }) => {
  it.each([
    { targets: ["test_object.d*"], want: 'db["dev"], db["prod"]' },
    { targets: ['*["prod"]'], want: 'db["prod"]' },
    { targets: ['*["dev"]'], want: 'cache["dev"], db["dev"]' },
    { targets: ["test_object.c*", '*["prod"]'], want: 'cache["dev"], db["prod"]' },
    { targets: ['*["test"]'], want: "warning: Pattern matches nothing" },
    { excludes: ["test_object.d*"], want: 'cache["dev"], viewer' },
    { excludes: ['*["prod"]'], want: 'cache["dev"], db["dev"], viewer' },
    { excludes: ["test_object.v*", '*["prod"]'], want: 'cache["dev"], db["dev"]' },
  ])("targets $targets, excludes $excludes", async ({ want, ...options }) => {
    expect((await outcomeOf({ ...edit, ...options })).replaceAll(/[+=] /g, "")).toBe(want);
  });
});

it.each([
  { targets: ['*["prod"]'], want: 'db["prod"]' },
  { excludes: ['*["prod"]'], want: 'cache["dev"], db["dev"], viewer' },
])("applies what it has planned: targets $targets, excludes $excludes", async ({ want, ...options }) => {
  expect(await storedAfter({ after, ...options })).toBe(want);
});

it.each([
  { targets: ['*["prod"]'], want: '- db["prod"]' },
  { excludes: ['*["prod"]'], want: '- cache["dev"], - db["dev"], - user, - viewer' },
])("selects what is no longer declared: targets $targets, excludes $excludes", async ({ want, ...options }) => {
  expect(await outcomeOf({ before: after, after: "", ...options })).toBe(want);
});

it("selects by the key of a module", async () => {
  const edit = { after: call("m", 'for_each = toset(["dev", "prod"])'), modules: { "m/main.tf": object("x") } };
  expect(await outcomeOf({ ...edit, targets: ['module.*["prod"]'] })).toBe('+ module.m["prod"].x');
});

it("adds an address to the plan only for a block in which the state has no match", async () => {
  const edit = { before: keyed("db", '["prod"]'), after: keyed("db", '["prod"]') + keyed("new", '["dev", "prod"]') };
  const { value } = await planEdit({ ...edit, targets: ['*["prod"]'] });
  expect([value?.targets, value?.excludes]).toEqual([['*["prod"]', 'test_object.new["prod"]'], []]);
});

describe("keys that cannot be evaluated", () => {
  const unknownKeys = "error: Invalid for_each argument";
  const broken = keyed("broken", "[uuid()]");
  const db = keyed("db", '["dev", "prod"]');

  it.each([
    { targets: ['*["prod"]'], want: `${unknownKeys}, error: Cannot tell what a pattern matches` },
    { excludes: ['*["prod"]'], want: `${unknownKeys}, error: Cannot tell what a pattern matches` },
    { targets: ['test_object.d*["prod"]'], want: '+ db["prod"]' },
    { excludes: ['*["prod"]', "test_object.broken"], want: '+ db["dev"]' },
    { excludes: ['*["prod"]', "test_object.b*"], want: '+ db["dev"]' },
  ])("targets $targets, excludes $excludes", async ({ want, ...options }) => {
    expect(await outcomeOf({ after: db + broken, ...options })).toBe(want);
  });

  it("are not deferred, because the pattern may match one", async () => {
    expect(await outcomeOf({ after: db + broken, targets: ['*["prod"]'], allowDeferral: true })).toBe(
      `${unknownKeys}, error: Cannot tell what a pattern matches`,
    );
  });

  it("do not matter in a block that depends on an excluded one", async () => {
    const dependent = keyed("dependent", '[test_object.db["prod"].id]');
    expect(await outcomeOf({ after: db + dependent, excludes: ['*["prod"]'] })).toBe('+ db["dev"]');
  });

  it("do not matter in a destroy", async () => {
    expect(await outcomeOf({ before: db, after: db + broken, mode: "destroy", targets: ['*["prod"]'] })).toBe(
      '- db["prod"]',
    );
  });

  it("include those in a cycle", async () => {
    const cycle = keyed("a", "keys(test_object.b)") + keyed("b", "keys(test_object.a)");
    expect(await outcomeOf({ after: cycle, targets: ['*["prod"]'] })).toMatch(/^error: Cycle/);
  });
});

it("reads only what the blocks that could match need", async () => {
  const cloud = new TestCloud();
  const config =
    data("keys", 'name = "keys"') +
    data("unused", 'name = "unused"') +
    keyed("db", '["prod"]') +
    keyed("other", "[data.test_data.keys.result]") +
    object("counted", "count = length(data.test_data.unused.result)");
  expect(await outcomeOf({ after: config, cloud, targets: ['*["prod"]'] })).toBe('+ db["prod"]');
  expect(cloud.log).toEqual(["read keys"]);
});

it.each([
  { mode: "normal", want: ["read id"] },
  { mode: "refresh-only", want: [] },
] as const)("reads what an import needs only if the plan imports: $mode", async ({ mode, want }) => {
  const cloud = new TestCloud();
  const importing = "import {\nto = test_object.first\nid = data.test_data.id.result\n}\n";
  const config = data("id", 'name = "id"') + object("first") + importing + keyed("db", "keys(test_object.first)");
  await planEdit({ after: config, cloud, mode, targets: ['*["prod"]'] });
  expect(cloud.log).toEqual(want);
});
