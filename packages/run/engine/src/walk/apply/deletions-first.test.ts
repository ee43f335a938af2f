import { describe, expect, it } from "vitest";
import { TimedCloud, takes, timed } from "../../testing/timed-cloud.js";

/** More than the walk has under way with two places. */
const count = 12;
const many = (address: string, body = "") => timed(address, 1, `count = ${count}\n ${body}`);
const createsFirst = "lifecycle { create_before_destroy = true }";
const moduleCall = (name: string) => `module "${name}" {\n source = "./${name}"\n}\n`;
/** Its `seconds` equal its first value, so a plan cannot tell that `result` follows `value`. */
const source = (value: string) => timed("test_quick.source", 1, `value = "${value}"`);
const conditional = (value: string) =>
  source(value) + timed("test_slow.follower", 1, "fixed = test_quick.source.result");
const slowAlias = 'provider "test" {\n alias = "slow"\n seconds = 3\n}\n';
const parent = (value: string) => timed("test_quick.parent", 1, `value = "${value}"\n ${createsFirst}`);
/** Its objects have the arguments of those of `test_quick.old`, so each is read before that one's deletion. */
const twins = many("test_quick.old").replace('"old" {', '"twin" {');

const edits = [
  { edit: "a rename", before: many("test_quick.old"), after: many("test_quick.new") },
  { edit: "another type", before: many("test_slow.old"), after: many("test_quick.new") },
  {
    edit: "a rename with create_before_destroy",
    before: many("test_quick.old", createsFirst),
    after: many("test_quick.new", createsFirst),
  },
  { edit: "a move into a module", before: many("test_quick.old"), after: moduleCall("new") },
  { edit: "a move out of a module", before: moduleCall("old"), after: many("test_quick.new") },
  {
    edit: "a replacement beside a new block",
    before: many("test_quick.old", 'fixed = "1"'),
    after: many("test_quick.new") + many("test_quick.old", 'fixed = "2"'),
  },
  {
    edit: "an update beside a deletion",
    before: many("test_quick.new") + many("test_quick.old"),
    after: many("test_quick.new", 'value = "2"'),
  },
  {
    edit: "a rename that a slow object needs",
    before: many("test_quick.old"),
    after: many("test_quick.new") + timed("test_slow.cluster", 9, "depends_on = [test_quick.new]"),
    rules: takes("test_slow.cluster", "9m"),
  },
  {
    edit: "a rename beside a conditional replacement",
    before: many("test_quick.old") + conditional("1"),
    after: many("test_quick.new") + conditional("2"),
  },
  {
    edit: "a rename below an updated object",
    before: parent("1") + many("test_quick.old", `depends_on = [test_quick.parent]\n ${createsFirst}`),
    after: parent("2") + many("test_quick.new", "depends_on = [test_quick.parent]"),
  },
  {
    edit: "a rename from a provider that is configured later",
    before: slowAlias + many("test_quick.old", "provider = test.slow"),
    after: slowAlias + many("test_quick.new"),
  },
  {
    edit: "a rename whose deletions need reads",
    before: twins + many("test_quick.old"),
    after: twins + many("test_quick.new"),
  },
  {
    edit: "a rename beside a rollout",
    before: many("test_quick.old") + source("1"),
    after: many("test_quick.new") + source("2"),
    rules: 'lifecycle "test_quick.source" {\n rollout = 1\n}\n',
  },
];

const files = (main: string, rules = "") => ({
  "main.tf": main,
  "old/main.tf": many("test_quick.old"),
  "new/main.tf": many("test_quick.new"),
  "landform.hcl": rules,
});

describe.each([false, true])("with exact = %s", (exact) => {
  it.each(edits)("the deletions of $edit start first", async ({ before, after, rules }) => {
    const cloud = new TimedCloud();
    await cloud.apply(files(before));
    expect(await cloud.apply(files(after, rules), { exact, parallelism: 2 })).not.toContain("error");
    const starts = cloud.calls.flatMap(({ name }) => /destroy old|new/.exec(name)?.[0] ?? []);
    expect(starts).toEqual([...Array(count).fill("destroy old"), ...Array(count).fill("new")]);
  });
});

it("lets no creation wait for the end of a deletion", async () => {
  const cloud = new TimedCloud();
  await cloud.apply(files(timed("test_slow.old", 100)));
  await cloud.apply(files(timed("test_quick.new", 1)));
  expect(cloud.startOf("create new")).toBe(0);
});

it("lets no creation wait for a provider that deletes nothing", async () => {
  const cloud = new TimedCloud();
  await cloud.apply(files(timed("test_quick.old", 1)));
  await cloud.apply(
    files(slowAlias + timed("test_quick.new", 1) + timed("test_quick.other", 1, "provider = test.slow")),
  );
  expect(cloud.startOf("create new")).toBe(0);
});

// Its successor would join the end of the line, and the object would be down until then.
it("lets no deletion overtake the creations that were ready before it", async () => {
  const cloud = new TimedCloud();
  const server = (version: string) => timed("test_quick.server", 1, `fixed = "${version}"`);
  await cloud.apply(files(server("1") + timed("test_quick.child", 1, "depends_on = [test_quick.server]")));
  await cloud.apply(files(server("2") + many("test_quick.new")), { parallelism: 2 });
  expect(cloud.calls.slice(-2).map(({ name }) => name)).toEqual(["destroy server", "create server"]);
});
