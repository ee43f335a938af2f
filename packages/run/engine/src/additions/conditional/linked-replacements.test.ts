import { WorkingState } from "@landform/state";
import { describe, expect, test } from "vitest";
import {
  change,
  createFirst,
  decisionsFor,
  labelsOf,
  named,
  nothing,
  object,
  planEdit,
  table,
  zone,
} from "../../testing/conditional-fixture.js";

/** Unknown in the plan, and then as before. */
const same = `"x${nothing}"`;
const call = (name, ...lines) => `module "${name}" {\nsource = "./${name}"\n${lines.join("\n")}\n}\n`;

describe("an object stays only if all of its parents have stayed", () => {
  const twoBlocks = object("p", same) + object("q", zone);
  const twoInstances = object("p", `count.index == 0 ? ${same} : ${zone}`, "count = 2");
  const child = (parents, rest = "") => object("child", same, `depends_on = [${parents}]\n${rest}`);

  test.for([
    ["two blocks", twoBlocks + child("test_object.p, test_object.q")],
    ["two blocks, with create_before_destroy", twoBlocks + child("test_object.p, test_object.q", createFirst)],
    ["two instances", twoInstances + child("test_object.p")],
    ["two instances, with create_before_destroy", twoInstances + child("test_object.p", createFirst)],
  ])("%s", async ([, source]) => {
    expect(await change(source)).toMatchObject({ log: "update site", errors: [] });
    const { decisions, errors } = await change(source, { zone: "2" });
    expect({ decisions, errors }).toEqual({
      decisions: expect.arrayContaining(["keep p", "replace child"]),
      errors: [],
    });
  });

  test("even an instance that it does not refer to, and that is decided late", async () => {
    const parents = table("p", "count = 2", 'name = "p${count.index}"', `fixed = count.index == 0 ? ${same} : ${zone}`);
    const source = parents + object("child", "db_table.p[0].id");
    const { decisions } = await change(source, { zone: "2", between: (cloud) => cloud.slowReads.add("p1") });
    expect(decisions).toEqual(["keep p", "replace p", "replace child"]);
  });

  test("and a parent that was deleted outside has not", async () => {
    const source = named("p", "p") + object("a", zone, "depends_on = [test_object.p]");
    const beforePlan = (cloud) => {
      for (const [id, { name }] of cloud.objects) if (name === "p") cloud.objects.delete(id);
    };
    expect((await planEdit(source, { beforePlan })).conditional).toBe("");
  });
});

describe("a change that is made as planned", () => {
  const family = `variable "zone" {}${object("p", "var.zone")}${object("a", "test_object.p.id")}`;
  const twice = call("m", "count = 2", `zone = ${zone}`);

  test.for([
    {
      rule: "takes its descendants along, but not its parent",
      source: object("p", zone) + object("a", "test_object.p.id") + object("b", "test_object.a.id"),
      made: "a",
      want: "a b",
    },
    {
      rule: "leaves its children alone if it is an update",
      source: named("p", "p", "value = $V") + object("a", zone, "depends_on = [test_object.p]"),
      made: "p",
      want: "",
    },
    {
      rule: "takes along only the children in its own module instance",
      source: { "main.tf": twice, "m/main.tf": family },
      made: "m[0].p",
      want: "m[0].a m[0].p",
    },
    {
      rule: "does so in a module below a repeated one too",
      source: {
        "main.tf": twice,
        "m/main.tf": `variable "zone" {}\n${call("n", "zone = var.zone")}`,
        "m/n/main.tf": family,
      },
      made: "m[1].n.p",
      want: "m[1].n.a m[1].n.p",
    },
    {
      rule: "takes along the children in all instances of another module",
      source: {
        "main.tf": object("p", zone) + call("m", "count = 2", "id = test_object.p.id"),
        "m/main.tf": `variable "id" {}${object("a", "var.id")}`,
      },
      made: "p",
      want: "m[0].a m[1].a p",
    },
  ])("$rule", async ({ source, made, want }) => {
    const { decisions, changeOf, replaced } = await decisionsFor(source);
    expect(decisions.confirm([changeOf(made)])).toBe(true);
    expect(labelsOf(replaced)).toBe(want);
  });

  test("is reported once, however often it is confirmed", async () => {
    const { decisions, changeOf, replaced } = await decisionsFor(object("a", zone));
    expect([decisions.confirm([changeOf("a")]), decisions.confirm([changeOf("a")])]).toEqual([true, false]);
    expect(replaced).toHaveLength(1);
  });
});

describe("the source of a name", () => {
  const source = object("s", same);
  const underIt = (label, rest) => named(label, "w-${test_object.s.id}", rest);
  const reuser = underIt("reuser", "count = $V - 1");
  const removed = (rest = "") => named("old", "old", `count = 2 - $V\n${rest}`);
  const deposeOld = (_, state) => {
    const working = new WorkingState(state);
    const { module, resource, provider } = state.resources.get("test_object.old");
    const address = { module, resource, key: undefined };
    working.setObject(address, working.getObject(address), { config: provider }, "00000001");
    return working.snapshot();
  };

  test.for([
    ["is replaced for a new object, if one of its type is deleted afterwards", reuser + removed(createFirst), ""],
    ["is replaced for a new object, if its type has a deposed one", reuser + named("old", "old"), "", deposeOld],
    ["may stay if the other object is deleted first", reuser + removed(), "s"],
    ["may stay if the other object is only updated", reuser + named("old", "old", `value = $V\n${createFirst}`), "s"],
    ["may stay if the other object has another type", reuser + table("old", "count = 2 - $V", createFirst), "s"],
    ["may stay if its user is destroyed before its successor is made", underIt("w", 'fixed = "$V"'), "s"],
  ])("%s", async ([, rest, want, beforePlan]) => {
    expect((await planEdit(source + rest, { beforePlan })).conditional).toBe(want);
  });
});

describe("an object with a generated password", () => {
  const one = 'ephemeral "db_password" "p" {}';
  const several = 'ephemeral "db_password" "p" { count = 2 }';
  const using = (key = "") => `password = ephemeral.db_password.p${key}.result`;
  const own = using("[count.index]");
  const present = (...lines) => table("a", 'name = "a"', `fixed = ${zone}`, ...lines);
  const other = (count, ...lines) => table("n", `count = ${count}`, 'name = "n"', ...lines);
  const growing = (password) => table("a", "count = $V", 'name = "a${count.index}"', `fixed = ${zone}`, password);

  test.for([
    ["is replaced if a new object gets that password", one + present(using()) + other("$V - 1", using()), ""],
    ["is replaced if a replaced object gets it", one + present(using()) + other(1, 'fixed = "$V"', using()), ""],
    ["may stay if another user is deleted", one + present(using()) + other("2 - $V", using()), "a"],
    ["may stay if each instance has its own", several + growing(own), "a"],
    ["is replaced if the instances share one of several", several + growing(using("[0]")), ""],
    ["is replaced if a new object has the same key", several + present("count = 1", own) + other("$V - 1", own), ""],
    [
      "is replaced if a new object may read its key",
      several + present("count = 1", own) + other("$V - 1", using("[0]")),
      "",
    ],
    ["is replaced if it may read a new object's key", several + present(using("[0]")) + other("$V - 1", own), ""],
    [
      "is replaced if a new object in a module gets that password",
      {
        "main.tf": one + present(using()) + call("m", using()),
        "m/main.tf": `variable "password" { ephemeral = true }${other("$V - 1", "password = var.password")}`,
      },
      "",
    ],
  ])("%s", async ([, source, want]) => {
    expect((await planEdit(source)).conditional).toBe(want);
  });

  const withPassword = (...lines) =>
    `variable "zone" {}\n${one}${table("a", "fixed = var.zone", using())}${lines.join("\n")}`;

  test.for([
    ["is replaced if its module passes that password down to a new object", ""],
    ["is replaced if that module is repeated too", "count = 1"],
  ])("%s", async ([, repetition]) => {
    const source = {
      "main.tf": call("m", repetition, `zone = ${zone}`),
      "m/main.tf": withPassword(call("n", using())),
      "m/n/main.tf": `variable "password" { ephemeral = true }${other("$V - 1", "password = var.password")}`,
    };
    expect((await planEdit(source)).conditional).toBe("");
  });

  test("is replaced if its repeated module passes that password up to a new object", async () => {
    const source = {
      "main.tf": call("m", "count = 1", `zone = ${zone}`) + other("$V - 1", "password = module.m[0].password"),
      "m/main.tf": withPassword('output "password" {\nvalue = ephemeral.db_password.p.result\nephemeral = true\n}'),
    };
    expect((await planEdit(source)).conditional).toBe("");
  });

  test("may stay if only a new instance of its module has a new object", async () => {
    const source = { "main.tf": call("m", "count = $V", `zone = ${zone}`), "m/main.tf": withPassword() };
    expect((await planEdit(source)).conditional).toBe("a");
  });

  test.for([
    ["alone", one + present(using()), "a"],
    ["without its parent", one + object("p", zone) + present(using(), "depends_on = [test_object.p]"), "a"],
    ["with the other users", one + present(using()) + table("b", `fixed = ${zone}`, using()), "a b"],
    [
      "with what those need to be decided with",
      one +
        present(using()) +
        table("b", `fixed = ${zone}`, using()) +
        named("w", "w-${db_table.b.id}", `fixed = ${zone}\n${createFirst}`),
      "a b w",
    ],
    [
      "with what their parents need to be decided with",
      one +
        present(using()) +
        object("p", zone) +
        table("b", `fixed = ${zone}`, using(), "depends_on = [test_object.p]") +
        named("w", "w-${test_object.p.id}", `fixed = ${zone}\n${createFirst}`),
      "a b p w",
    ],
  ])("is decided %s", async ([, source, want]) => {
    const { decisions, changeOf } = await decisionsFor(source);
    expect(labelsOf(decisions.links.jointDecisionGroup([changeOf("a")]))).toBe(want);
    expect(decisions.links.needsJointDecision(changeOf("a"))).toBe(want !== "a");
  });
});
