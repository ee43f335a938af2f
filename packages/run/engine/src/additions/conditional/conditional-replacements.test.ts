// @module-tag long
import { describe, expect, test } from "vitest";
import {
  added,
  afterSite,
  change,
  createFirst,
  named,
  nothing,
  object,
  zone,
} from "../../testing/conditional-fixture.js";

const chain = object("a", zone) + object("b", "test_object.a.id") + object("c", "test_object.b.id");

describe("a conditional replacement", () => {
  test.for([
    ["keeps the object", object("a", zone), "1", "update site"],
    ["replaces it if the value changes", object("a", zone), "2", "update site, destroy a, create a"],
    ["updates it if another argument changes", object("a", zone, 'value = "$V"'), "1", "update site, update a"],
    ["keeps one that would be created first", object("a", zone, createFirst), "1", "update site"],
    [
      "updates one that would be created first",
      object("a", zone, `value = "$V"\n${createFirst}`),
      "1",
      "update site, update a",
    ],
    ["creates first", object("a", zone, createFirst), "2", "update site, create a, destroy a"],
    ["keeps a chain", chain, "1", "update site"],
    [
      "replaces a chain in order",
      chain,
      "2",
      "update site, destroy c, destroy b, destroy a, create a, create b, create c",
    ],
    [
      "replaces a child whose parent is replaced under the same name",
      object("a", zone) + object("b", '"${test_object.a.name}${test_object.site.result.version != ""}"'),
      "2",
      "update site, destroy b, destroy a, create a, create b",
    ],
    [
      "destroys a child before its parent's successor is created",
      object("a", zone, createFirst) + object("b", "test_object.a.id"),
      "2",
      "update site, destroy b, create a, create b, destroy a",
    ],
    [
      "replaces only the end of a chain",
      object("a", 'test_object.site.result.version != ""') + object("b", `"\${test_object.a.id}\${${zone}}"`),
      "2",
      "update site, destroy b, create b",
    ],
    [
      "leaves alone what only refers to a kept object",
      object("a", zone) + object("b", '"b"', "value = test_object.a.id"),
      "1",
      "update site",
    ],
    [
      "waits for a delayed read",
      `data "test_data" "d" {\nname = "d"\ndepends_on = [test_object.site]\n}${object("a", "data.test_data.d.result")}`,
      "1",
      "update site, read d",
    ],
    [
      "decides for each instance",
      object("a", `count.index == 0 ? ${zone} : test_object.site.result.version`, "count = 2"),
      "1",
      "update site, destroy a, create a",
    ],
    [
      "keeps an object whose provisioner runs again for its own reason",
      object("a", zone) + object("b", '"v$V-${test_object.a.id}"', 'provisioner "local-exec" { command = "x" }'),
      "1",
      "destroy b, update site, create b, x",
    ],
    [
      "keeps the child of one instance",
      object("a", zone, "count = 2") + object("b", "test_object.a[1].id"),
      "1",
      "update site",
    ],
    [
      "keeps an ignored value that nothing reads",
      object("a", zone, 'count = 1\nvalue = "$V"\nlifecycle { ignore_changes = [value] }') +
        'output "ids" { value = test_object.a[*].id }',
      "1",
      "update site",
    ],
    [
      "replaces an object whose ignored value was promised to a dependent",
      object("a", zone, 'value = "$V"\nlifecycle { ignore_changes = [value] }') +
        'locals { a = test_object.a }\noutput "value" { value = local.a.value }',
      "1",
      "update site, destroy a, create a",
    ],
  ])("%s", async ([, source, zone, log]) => {
    const result = await change(source, { zone });
    expect(result).toMatchObject({ log, errors: [] });
    expect(result.conditional).toContain("a");
  });

  test("follows locals, variables and outputs", async () => {
    const result = await change({
      "main.tf": `locals { zone = ${zone} }\nmodule "m" {\nsource = "./m"\nzone = local.zone\n}${object("b", "module.m.id")}`,
      "m/main.tf": `variable "zone" {}\noutput "id" { value = test_object.a.id }${object("a", "var.zone")}`,
    });
    expect(result).toMatchObject({ log: "update site", decisions: ["keep a", "keep b"] });
    expect(result.conditions).toEqual(["only if fixed changes", "only if fixed changes"]);
  });

  test("replaces an object that has vanished since the plan", async () => {
    const result = await change(object("a", zone), { between: (cloud) => cloud.objects.delete("id2") });
    expect(result).toMatchObject({ log: "update site, create a", decisions: ["replace a"] });
  });

  test("destroys nothing if the values never become known", async () => {
    const result = await change(chain, { zone: "2", failing: ["update site"] });
    expect(result).toMatchObject({ log: "update site", errors: ["Update failed"] });
  });

  test("destroys nothing if a precondition fails", async () => {
    const condition = `lifecycle {\nprecondition {\ncondition = ${zone} == "1"\nerror_message = "No."\n}\n}`;
    const result = await change(object("a", zone, condition), { zone: "2" });
    expect(result).toMatchObject({ log: "update site", errors: ["Resource precondition failed"] });
  });

  test("keeps both parents of a child that cannot be destroyed, and says so once", async () => {
    const source = object("a", zone) + object("b", zone) + object("c", '"${test_object.a.id}${test_object.b.id}"');
    const result = await change(source, { zone: "2", failing: ["destroy c"] });
    expect(result).toMatchObject({ log: "update site, destroy c", errors: ["Destruction failed"] });
  });
});

describe("Terraform's other orders", () => {
  test.for([
    ["a creation waits for the destruction", object("a", zone) + added("n", "n"), "2", /destroy a, .*create n/],
    [
      "an update waits for it",
      object("a", zone) + named("u", "u", `value = $V\n${afterSite}`),
      "2",
      /destroy a, .*update u/,
    ],
    [
      "an awaited creation goes first",
      added("n", "n") + object("a", zone, "depends_on = [test_object.n]"),
      "1",
      /^update site, create n$/,
    ],
    [
      "an awaited creation does not take the name of a present object",
      added("n", `a1${nothing}`) +
        named("a", `\${${zone} == "1" ? "a1" : "a2"}`, `fixed = ${zone}\ndepends_on = [test_object.n]`),
      "2",
      /^update site, destroy a1, create a1, create a2$/,
    ],
    [
      "a child goes before its parent is renamed, and its sibling stays",
      named("p", `p\${${zone}}`) +
        object("a", '"db/${test_object.p.name}"') +
        object("b", `"\${test_object.p.id}${nothing}"`),
      "2",
      /^update site, destroy a, update p2, create a$/,
    ],
    [
      "an object goes before the update of the value that forces it",
      named("p", "p", `secret = ${zone}`) + object("a", "test_object.p.secret"),
      "2",
      /^update site, destroy a, update p, create a$/,
    ],
    [
      "objects do not swap names in place",
      named("a", `\${(count.index + ${zone}) % 2}`, `count = 2\nfixed = "x${nothing}"`),
      "2",
      /^update site, destroy \d, destroy \d, create \d, create \d$/,
    ],
  ])("%s", async ([, source, zone, log]) => {
    expect(await change(source, { zone })).toMatchObject({ log: expect.stringMatching(log), errors: [] });
  });

  test("no successor precedes a neighbour's destruction, even if more wait than a walk starts at once", async () => {
    expect(await change(object("a", zone, "count = 6"), { zone: "2", applying: { parallelism: 1 } })).toMatchObject({
      log: expect.stringMatching(/^update site(, destroy a){6}(, create a){6}$/),
      errors: [],
    });
  });

  test("destroys an object with the values that it has after its owner's update", async () => {
    const source = named("p", "p$V", afterSite) + object("a", zone, "value = test_object.p.name");
    const between = (cloud) => Object.assign(cloud.objects.get("id3"), { name: "fresh" });
    expect((await change(source, { zone: "2", between })).log).toBe("update site, update p2, destroy fresh, create a");
  });

  test("skips what waits for a destruction that fails", async () => {
    const result = await change(object("a", zone) + added("n", "n"), { zone: "2", failing: ["destroy a"] });
    expect(result).toMatchObject({ log: "update site, destroy a", errors: ["Destruction failed"] });
  });

  test("destroys nothing for lack of a decision", async () => {
    const source =
      named("u", "u", `value = $V\n${afterSite}`) + object("a", zone, "depends_on = [test_object.u]") + added("n", "n");
    const result = await change(source, { failing: ["update u"] });
    expect(result).toMatchObject({ log: "update site, update u", errors: ["Update failed"] });
  });
});

describe("an object stays", () => {
  const suffix = `resource "test_suffix" "s" { keepers = ${zone} }`;
  const suffixed = suffix + object("a", "test_suffix.s.id");

  test("if its user is created first under a known new name", async () => {
    const source = suffix + named("w", "w$V", `fixed = "$V-\${test_suffix.s.id}"\n${createFirst}`);
    expect(await change(source)).toMatchObject({ decisions: ["keep s"], errors: [] });
  });

  test("unless its suffix names a new object", async () => {
    const source = suffixed + named("w", "w-${test_suffix.s.id}", 'fixed = "$V-${test_suffix.s.id}"');
    expect(await change(source)).toMatchObject({ conditional: "", errors: [] });
  });

  test.for([
    [
      "if a new object only mentions its suffix",
      suffixed + object("w", '"$V-${test_suffix.s.id}"'),
      "destroy w, update site, create w",
    ],
    [
      "if its owner is renamed",
      named("p", "p$V", afterSite) + object("a", zone, "value = test_object.p.name"),
      "update site, update p2, update a",
    ],
  ])("%s", async ([, source, log]) => {
    expect(await change(source)).toMatchObject({ log, errors: [] });
  });
});

describe("a suffix and the object that is created first under it", () => {
  const suffix = object("s", `"x${nothing}"`);
  const worker = (id, fixed, rest = "") => named("w", `w-\${${id}}`, `fixed = ${fixed}\n${createFirst}\n${rest}`);
  const inModule = {
    "main.tf": `${suffix}module "m" {\nsource = "./m"\nid = test_object.s.id\nzone = ${zone}\ndepends_on = [test_object.s]\n}`,
    "m/main.tf": `variable "id" {}\nvariable "zone" {}${worker("var.id", "var.zone")}`,
  };

  test.for([
    ["1", "update site"],
    ["2", "update site, create s, create w-id4, destroy w-id2, destroy s"],
  ])("are decided together, in zone %s", async ([value, log]) => {
    for (const source of [suffix + worker("test_object.s.id", zone), inModule])
      expect(await change(source, { zone: value })).toMatchObject({ log, conditional: "s w", errors: [] });
  });

  test.for([
    ["1", /^update site$/],
    ["2", /create s/],
  ])("the suffix is new only if names shift under it, in zone %s", async ([value, log]) => {
    const source = suffix + named("w", "${test_object.s.id}-${count.index + $ZONE}", "count = 2");
    expect((await change(source, { zone: value })).log).toMatch(log);
  });

  test("are both certain if the object is", async () => {
    expect(await change(suffix + worker("test_object.s.id", '"$V"'))).toMatchObject({ conditional: "", errors: [] });
  });
});

describe("a replacement is not conditional", () => {
  test.for([
    ["if it is turned off", object("a", zone), { conditionalReplacements: false }],
    ["with -replace", object("a", zone), { forceReplace: ["test_object.a"] }],
    ["with replace_triggered_by", object("a", zone, "lifecycle { replace_triggered_by = [test_object.site] }")],
    ["with a provisioner", object("a", zone, 'provisioner "local-exec" { command = "x" }')],
    ["if a known value forces it", object("a", '"$V"', `value = ${zone}`)],
    ["if its known start differs", object("a", `"v$V-\${${zone}}"`)],
    ["if its parent is replaced", object("p", '"$V"') + object("a", zone, "depends_on = [test_object.p]")],
    [
      "if its parent loses an instance",
      object("p", '"p"', "count = 3 - $V") + object("a", zone, "depends_on = [test_object.p]"),
    ],
    [
      "if the value comes from a new object",
      object("p", '"p"', "count = $V - 1") + object("a", 'join("", test_object.p[*].id)', `value = ${zone}`),
    ],
    [
      "if it alone makes a provisioner run",
      object("a", zone) + object("seed", "test_object.a.id", 'provisioner "local-exec" { command = "x" }'),
    ],
    ["if its parent gets a known new name", named("p", "p$V") + object("a", `"\${test_object.p.name}/\${${zone}}"`)],
    ["if that of its parent is not", chain, { forceReplace: ["test_object.a"] }],
  ])("%s", async ([, source, request]) => {
    const result = await change(source, { request });
    expect(result).toMatchObject({ conditional: "", decisions: [], errors: [] });
    expect(result.log).toMatch(/destroy a.*update site.*create a/);
  });
});
