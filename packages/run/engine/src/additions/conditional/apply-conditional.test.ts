import { describe, expect, test } from "vitest";
import {
  added,
  afterSite,
  change,
  createFirst,
  markAll,
  named,
  nothing,
  object,
  table,
  zone,
} from "../../testing/conditional-fixture.js";

const updated = (label, after = "test_object.site") => named(label, label, `value = $V\ndepends_on = [${after}]`);
const updatedInPlace = object("a", zone, 'value = "$V"');
/** `p` can stay, but gets another name with the zone. Its child has the old name. */
const renamedParent = named("p", `p\${${zone}}`, `fixed = "x${nothing}"`) + object("a", '"db/${test_object.p.name}"');

describe("an update in place of a replacement", () => {
  test("is reported and journaled as an update", async () => {
    expect(await change(updatedInPlace)).toMatchObject({
      decisions: ["update a"],
      decidedAgainst: ["replace"],
      journal: ["begin update site", "end update site", "begin update a", "end update a"],
    });
  });

  test("shows the provider's warnings about it", async () => {
    const source = table("a", 'name = "a"', `fixed = "x${nothing}"`, `owner = ${zone}`);
    expect(await change(source, { zone: "root" })).toMatchObject({
      log: "update site, update a",
      errors: ["Risky owner"],
    });
  });

  test.for([
    ["go on after it", [], { log: "update site, update a, create n", errors: [] }],
    ["are skipped if it fails", ["update a"], { log: "update site, update a", errors: ["Update failed"] }],
  ])("the steps that wait for the destruction %s", async ([, failing, want]) => {
    expect(await change(updatedInPlace + added("n", "n"), { failing })).toMatchObject(want);
  });

  test.for([
    ["follows the destruction of a child with the old name", [], "update site, destroy a, update p2, create a"],
    ["is skipped if that destruction fails", ["destroy a"], "update site, destroy a"],
  ])("that renames the object %s", async ([, failing, log]) => {
    expect(await change(renamedParent, { zone: "2", failing })).toMatchObject({ log });
  });

  test("is still made if it had to wait for the second attempt at a deletion", async () => {
    const inUse = named("role", "role") + named("user", "user", "value = test_object.role.id");
    const between = (cloud) => {
      cloud.onCall = (call) => call === "update user" && cloud.failing.clear();
    };
    const edited = renamedParent + named("user", "user");
    const result = await change(renamedParent + inUse, { edited, zone: "2", failing: ["destroy role"], between });
    expect(result.errors).toEqual([]);
    expect(result.log.match(/\w+ (a|p\d)\b/g)).toEqual(["destroy a", "update p2", "create a"]);
  });
});

describe("a step that a decision needs", () => {
  test("starts at once if no old object is in its way", async () => {
    const lookup = 'data "test_data" "d" {\nname = "d"\ndepends_on = [test_object.u]\n}';
    const steps = added("n", "n") + updated("u") + lookup + updated("v", "data.test_data.d");
    const source = steps + object("a", zone, "depends_on = [test_object.n, test_object.v]");
    expect(await change(source)).toMatchObject({
      log: "update site, update u, create n, read d, update v",
      errors: [],
    });
  });

  test("overtakes a destruction, unlike another new object", async () => {
    const source = added("n", "n") + object("a", zone, "depends_on = [test_object.n]") + object("b", zone);
    const { log } = await change(source + added("other", "other"), { zone: "2" });
    expect(log).toMatch(/create n, .*destroy a, .*create other/);
  });

  test("may be a deletion", async () => {
    const far = 'provider "test" {\nalias = "far"\nregion = test_object.site.result.zone\n}';
    const old = named("old", "old", "count = 2 - $V\nprovider = test.far\ndepends_on = [test_object.u]");
    const source = far + old + named("u", "u", "value = $V") + object("a", zone, "depends_on = [test_object.u]");
    const { log, decisions, errors } = await change(source);
    expect({ decisions, errors }).toEqual({ decisions: ["keep a"], errors: [] });
    expect(log).toContain("destroy old");
  });

  test("does not displace a child for a new name that it ignores", async () => {
    const parent = named("p", "p$V", `value = $V\n${afterSite}\nlifecycle { ignore_changes = [name] }`);
    const source = parent + object("a", `"\${test_object.p.name}/${nothing}"`);
    expect(await change(source)).toMatchObject({ log: "update site, update p1", errors: [] });
  });

  test("reports an error in its arguments once, and nothing is destroyed", async () => {
    const source = named("p", "p", `value = tonumber(${zone})`) + object("a", zone, "depends_on = [test_object.p]");
    expect(await change(source, { zone: "north" })).toMatchObject({
      log: "update site",
      errors: ["Invalid function argument"],
    });
  });
});

describe("after a failure", () => {
  test("an output that needs the result of a skipped step keeps its value", async () => {
    const source = `${object("a", zone)}${updated("u")}output "value" { value = test_object.u.result }`;
    const { log, state } = await change(source, { zone: "2", failing: ["destroy a"] });
    expect(log).toBe("update site, destroy a");
    expect(state).toContain("output.value = 1");
  });

  test("a suffix stays undecided if the object under it does", async () => {
    const worker = named("w", "w-${test_object.s.id}", `fixed = ${zone}\n${createFirst}\ndepends_on = [test_object.u]`);
    const source = object("s", `"x${nothing}"`) + updated("u") + worker;
    expect(await change(source, { failing: ["update u"] })).toMatchObject({ decisions: [], errors: ["Update failed"] });
  });

  test("to create a successor first, the old object stays and only that failure is reported", async () => {
    expect(await change(object("a", zone, createFirst), { zone: "2", failing: ["create a"] })).toMatchObject({
      log: "update site, create a",
      errors: ["Creation failed"],
      state: expect.stringContaining('"id":"id2"'),
    });
  });
});

const byDirectory = "for_each = toset([path.cwd])";

test.for([
  ["the object", object("a", zone, byDirectory)],
  [
    "an update that it waits for",
    named("u", "u", `${byDirectory}\nvalue = $V\n${afterSite}`) + object("a", zone, "depends_on = [test_object.u]"),
  ],
])("nothing is destroyed if %s is no longer declared when the plan is applied", async ([, source]) => {
  expect(await change(source, { zone: "2", applying: { directories: { cwd: "/other", root: "." } } })).toMatchObject({
    log: "update site",
    errors: ["Planned instance is no longer declared"],
  });
});

test("a change that is not conditional still waits only for the instance that it refers to", async () => {
  const list = named("p", "p${count.index}", "count = 2\nvalue = $V");
  const source = object("a", zone) + list + named("u", "u", "value = test_object.p[0].result");
  expect((await change(source, { failing: ["update p1"] })).log).toContain("update u");
});

test("a saved plan that marks the child of a certain replacement has both replaced", async () => {
  const editPlan = (planned) => ({
    ...planned,
    changes: markAll(planned).changes.map((each, index) =>
      each.address.resource.name === "a" ? each : planned.changes[index],
    ),
  });
  const source = object("p", '"$V"') + object("a", zone, "depends_on = [test_object.p]");
  expect(await change(source, { editPlan })).toMatchObject({
    log: expect.stringMatching(/^destroy a, .*destroy p, .*create a$/),
    decisions: ["replace a"],
    errors: [],
  });
});
