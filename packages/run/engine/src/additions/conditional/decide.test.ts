import { dialects } from "@landform/dialect";
import { describe, expect, test } from "vitest";
import { action, trigger } from "../../testing/action-fixture.js";
import {
  afterSite,
  change,
  createFirst,
  named,
  nothing,
  object,
  table,
  zone,
} from "../../testing/conditional-fixture.js";

const zoned = (name, ...lines) => table(name, `name = "${name}"`, `fixed = ${zone}`, ...lines);
const stateOf = (name, { state }) => state.split("\n").find((line) => line.includes(`.${name} {`));

describe("the read before a replacement is decided", () => {
  test("may fail, and the stored object then counts", async () => {
    expect(await change(zoned("a"), { failing: ["read a"] })).toMatchObject({ decisions: ["keep a"], errors: [] });
  });

  test("leaves a vanished object that is destroyed last to that step", async () => {
    const between = (cloud) => cloud.objects.delete("id2");
    expect((await change(object("a", zone, createFirst), { between })).log).toBe("update site, create a, destroy a");
  });

  test("finds drift, which the update in place corrects", async () => {
    const between = (cloud) => Object.assign(cloud.objects.get("id2"), { name: "drifted" });
    expect(await change(object("a", zone), { between })).toMatchObject({ log: "update site, update a", errors: [] });
  });

  test("is stored even if the update fails", async () => {
    const between = (cloud) => Object.assign(cloud.objects.get("id2"), { name: "drifted" });
    const rest = 'value = "$V"\nlifecycle { ignore_changes = [name] }';
    const result = await change(object("a", zone, rest), { between, failing: ["update a"] });
    expect(stateOf("a", result)).toContain('"name":"drifted"');
  });
});

test("a kept object records the dependencies and the order of destruction that its block has now", async () => {
  const edited = named("p", "p") + object("a", zone, `depends_on = [test_object.p]\n${createFirst}`);
  const result = await change(named("p", "p") + object("a", zone), { edited });
  expect(result.decisions).toEqual(["keep a"]);
  expect(stateOf("a", result)).toMatch(/\(create before destroy, after test_object.p test_object.site\)$/);
});

test("nothing is destroyed for a final value that the provider rejects", async () => {
  expect(await change(zoned("a"), { zone: "invalid" })).toMatchObject({
    log: "update site",
    decisions: [],
    errors: ["Invalid value"],
  });
});

test("nothing more is decided after an interrupt", async () => {
  const interrupt = new AbortController();
  const onEvent = ({ kind }) => kind === "decided" && interrupt.abort();
  const applying = { parallelism: 1, signal: interrupt.signal, onEvent };
  const { log, decisions } = await change(object("a", zone, "count = 5"), { applying });
  expect(log).toBe("update site");
  expect(decisions.length).toBeLessThan(5);
});

describe("an object whose ignored value differs from the plan's", () => {
  const ignoring = (rule = "") => object("a", zone, `value = "$V"\nlifecycle {\nignore_changes = [value]\n${rule}\n}`);
  const output = (value) => `output "o" { value = ${value} }`;

  test.for([
    ["stays if nothing refers to it", ignoring(), "keep a"],
    ["stays if only other attributes are read", ignoring() + output("test_object.a.name"), "keep a"],
    ["is replaced if that value is read", ignoring() + output("test_object.a.value"), "replace a"],
    [
      "is replaced if it has a postcondition",
      ignoring('postcondition {\ncondition = self.value != ""\nerror_message = "No."\n}'),
      "replace a",
    ],
  ])("%s", async ([, source, decision]) => {
    expect(await change(source)).toMatchObject({ decisions: [decision], errors: [] });
  });
});

describe("an object that a provider with unknown settings has missed", () => {
  const far = `provider "db" { region = ${zone} }`;
  const missed = (...lines) => far + table("a", 'database = "shop"', ...lines);
  const stillExists = { log: expect.not.stringContaining("shop.default"), errors: ["Object still exists"] };

  test("is reported as kept in place of a creation", async () => {
    expect(await change(missed())).toMatchObject({ decisions: ["keep a"], decidedAgainst: ["create"], errors: [] });
  });

  test("is neither created nor forgotten if it cannot be read", async () => {
    const result = await change(missed(), { failing: ["read shop.default"] });
    expect(result).toMatchObject({ log: "update site", errors: ["Read failed"] });
    expect(stateOf("a", result)).toContain("shop.default");
  });

  test("is created if an earlier step of the apply removes it", async () => {
    const source = named("u", "u", "value = $V\ndepends_on = [db_table.first]") + table("first", 'name = "first"');
    const between = (cloud) => {
      cloud.onCall = (call) => call === "update u" && cloud.objects.delete("shop.default");
    };
    expect(await change(source + missed("depends_on = [test_object.u]"), { between })).toMatchObject({
      log: "update site, update u, create shop.default",
      decisions: ["keep first"],
      errors: [],
    });
  });

  test("is not said to exist if it is gone and its creation fails", async () => {
    const between = (cloud) => cloud.objects.delete("shop.default");
    expect((await change(missed(), { between, failing: ["create shop.default"] })).errors).toEqual(["Creation failed"]);
  });

  test("leaves no open operation in the journal if the service refuses to overwrite it", async () => {
    const result = await change(missed('name = "sales"', 'owner = "o$V"'), { failing: ["create shop.sales"] });
    expect(result.errors).toEqual(["Object still exists", "Creation failed"]);
    expect(result.journal.slice(-2)).toEqual(["begin create a", "end create a"]);
  });

  test.for([
    ["are kept with it", () => {}, "update site"],
    [
      "are replaced if it is gone",
      (cloud) => cloud.objects.delete("shop.default"),
      "update site, destroy b, create shop.default, create b",
    ],
  ])("has children whose values stay the same, which %s", async ([, between, log]) => {
    const source = missed() + object("b", zone, "depends_on = [db_table.a]");
    expect(await change(source, { between })).toMatchObject({ log, errors: [] });
  });

  test.for([
    [
      "is created if its ID names a new parent",
      named("p", "shop", 'fixed = "$V"') + object("q", '"$V"'),
      { log: expect.stringMatching(/create shop.default$/), errors: [] },
    ],
    ["stays if that parent is only updated", named("p", "shop", "value = $V") + named("q", "q"), stillExists],
    [
      "stays if the new parent's name is unknown",
      named("p", `p${nothing}`, 'fixed = "$V"') + named("q", "q"),
      stillExists,
    ],
    ["stays if its ID does not name the new parent", named("p", "shop") + object("q", '"$V"'), stillExists],
  ])("and that needs a change %s", async ([, parents, want]) => {
    const source = parents + missed('owner = "o$V"', "depends_on = [test_object.p, test_object.q]");
    expect(await change(source)).toMatchObject(want);
  });

  const onCreate = `lifecycle {\n${trigger("after_create", ["tell"])}}`;
  const onUpdate = `lifecycle {\n${trigger("after_update", ["tell"])}}`;
  const kept = { decisions: ["keep a"], errors: [] };

  test.for([
    ["is refused if the plan runs an action for its creation", missed(onCreate), stillExists],
    ["is kept if the plan runs no action", missed(onUpdate), kept],
    [
      "is kept if only another block has actions",
      missed() + named("u", "u", `value = $V\n${afterSite}\n${onUpdate}`),
      kept,
    ],
  ])("%s", async ([, source, want]) => {
    expect(await change(action("tell") + source, { dialect: dialects["terraform-1.15"] })).toMatchObject(want);
  });
});

test("an object is replaced if another with its password turns out to be gone during its own read", async () => {
  const password = "password = ephemeral.db_password.p.result";
  const source = `ephemeral "db_password" "p" {}${zoned("a", password)}${zoned("b", password)}`;
  const between = (cloud) => cloud.objects.delete("a") && cloud.slowReads.add("b");
  expect(await change(source, { between })).toMatchObject({ decisions: ["replace a", "replace b"], errors: [] });
});

test("a suffix that is kept already is not destroyed when the object under it turns out to be gone", async () => {
  const worker = named("w", "w-${test_object.s.id}", `fixed = ${zone}\n${createFirst}`);
  const between = (cloud) => cloud.objects.delete("id3");
  expect(await change(object("s", `"x${nothing}"`) + worker, { between })).toMatchObject({
    decisions: ["keep s", "replace w"],
    errors: [],
  });
});

test("a suffix stays if the name that a lookup makes of it does", async () => {
  const lookup = 'data "test_data" "d" { name = test_object.s.id }';
  const worker = named("w", "${data.test_data.d.result}", `fixed = ${zone}\n${createFirst}`);
  expect(await change(object("s", `"x${nothing}"`) + lookup + worker)).toMatchObject({
    decisions: ["keep s", "keep w"],
    errors: [],
  });
});
