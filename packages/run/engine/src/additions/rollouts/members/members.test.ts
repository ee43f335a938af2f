import { describe, expect, it } from "vitest";
import { clusterCheck, counted, memberChecks, rolloutRule, single, TestFleet } from "../../../testing/fleet-fixture.js";

const nodes = counted("n", "fixed = var.v");
const files = counted("f", "fixed = test_object.n[count.index].id");
const rule = (size = 1, ...listed: string[]) => rolloutRule("test_object.n", size, listed);
/** Each wave as the health of its first member, and the keys of all. */
const wavesOf = ({ waves }) => waves.map((wave) => wave.replaceAll(/\S+\[(\d+)\]/g, "$1")).join(", ");
const modules = (count = 3) => `module "m" {\n source = "./m"\n count = ${count}\n i = count.index\n v = var.v\n}\n`;
const inModule = (...blocks: string[]) => ({ "m/main.tf": `variable "i" {}\nvariable "v" {}\n${blocks.join("")}` });
const part = (name: string, body = "") =>
  `resource "test_object" "${name}" {\n name = "${name}\${var.i}"\n ${body}\n}\n`;

describe("the order of members", () => {
  it("is the interrupted one, damaged, new, unfinished and sound ones, and those that leave", async () => {
    const keyed = (...keys: number[]) =>
      ["n", "f"]
        .map((name) =>
          single(name, "for_each = local.keys\n fixed = var.v").replace(`"${name}"\n`, `"${name}\${each.key}"\n`),
        )
        .join("")
        .concat(`locals { keys = toset(${JSON.stringify(keys.map(String))}) }`);
    const fleet = await TestFleet.create(keyed(0, 1, 2, 4, 5), rule(1, "test_object.f"));
    await fleet.roll("2", {
      request: { targets: ['*.n["5"]', '*.f["5"]'].map((text) => text.replace("*", "test_object")) },
      failing: ["create f5"],
    });
    fleet.taint('n["4"]');
    fleet.editState(['test_object.f["2"]'], () => undefined);
    const { waves } = await fleet.roll("3", { files: { "main.tf": keyed(1, 2, 3, 4, 5) } });
    expect(waves.map((wave) => wave.replace(/\S+"(\d)"\]/, "$1"))).toEqual([
      "unfinished 5",
      "damaged 4",
      "new 3",
      "unfinished 2",
      "sound 1",
      "leaving 0",
    ]);
  });

  it("has a rebuilt member before a tainted one, while a third is in service", async () => {
    const fleet = await TestFleet.create(nodes, rule());
    fleet.taint("n[1]");
    fleet.lose("n2");
    expect(wavesOf(await fleet.roll("2"))).toBe("damaged 2, damaged 1, sound 0");
  });

  it("keeps the place of an interrupted member that is only built", async () => {
    const fleet = await TestFleet.create(nodes, rule());
    fleet.taint("n[0]", "n[1]", "n[2]");
    await fleet.roll("1", { failing: ["create n0"] });
    expect(wavesOf(await fleet.roll("1"))).toBe("new 0, damaged 1, damaged 2");
  });

  it("repeats no more interrupted members at once than a smaller size allows", async () => {
    const fleet = await TestFleet.create(nodes, rule(3));
    await fleet.roll("2", { failing: ["destroy n0", "destroy n1", "destroy n2"] });
    const files = { "landform.hcl": rule(2) };
    expect(wavesOf(await fleet.roll("2", { files }))).toBe("damaged 0 1, damaged 2");
  });

  it("takes a member with a deposed object for unfinished", async () => {
    const fleet = await TestFleet.create(
      counted("n", "fixed = var.v\n lifecycle { create_before_destroy = true }"),
      rule(),
    );
    await fleet.roll("2", { failing: ["destroy n1"] });
    fleet.state = { ...fleet.state, records: undefined };
    expect(wavesOf(await fleet.roll("3"))).toBe("unfinished 1, sound 0, sound 2");
  });

  it("takes a member for sound that loses only some of its objects", async () => {
    const fleet = await TestFleet.create(modules(2), rolloutRule("module.m"), inModule(part("n"), part("f")));
    expect(wavesOf(await fleet.roll("1", { files: inModule(part("n")) }))).toBe("sound 0, sound 1");
  });

  it("takes a member for leaving although its siblings stay", async () => {
    const siblings = counted("f", "value = var.v");
    const fleet = await TestFleet.create(nodes + siblings, rule(1, "test_object.f"));
    const files = { "main.tf": counted("n", "fixed = var.v", "2") + siblings };
    expect(wavesOf(await fleet.roll("2", { files }))).toBe("sound 0, sound 1, leaving 2");
  });
});

describe("a plan has no waves", () => {
  it("for one tainted member, whose check would fail for that very member", async () => {
    const fleet = await TestFleet.create(nodes + clusterCheck, rule(1, "data.*"));
    fleet.taint("n[1]");
    expect(await fleet.roll("1")).toMatchObject({ waves: [], log: "destroy n1, create n1, read cluster" });
  });

  it("for objects that it only forgets", async () => {
    const fleet = await TestFleet.create(modules(), rolloutRule("module.m"), inModule(part("n"), part("f")));
    const removed = "removed {\n from = test_object.f\n lifecycle { destroy = false }\n}\n";
    expect(await fleet.roll("1", { files: inModule(part("n"), removed) })).toMatchObject({ waves: [], log: "" });
  });

  it("for a listed object whose key no member has", async () => {
    const main = counted("n", "") + counted("f", "value = count.index > 2 ? var.v : null", "5");
    const fleet = await TestFleet.create(main, rule(1, "test_object.f"));
    expect(await fleet.roll("2")).toMatchObject({ waves: [], log: "update f3, update f4", diagnostics: "" });
  });

  it("for a rule without a rollout", async () => {
    const other = 'lifecycle "test_object.f" { create_before_destroy = true }';
    const fleet = await TestFleet.create(counted("n", "") + counted("f", "value = var.v"), rule() + other);
    expect((await fleet.roll("2")).log).toBe("update f0, update f1, update f2");
  });
});

describe("a new part of members in service", () => {
  it.each([
    { added: "block", parts: [part("n"), part("d", "count = 1"), part("f")], waves: "sound 0, sound 1, sound 2" },
    { added: "instance", parts: [part("n"), part("d", "count = 2")], waves: "sound 0, sound 1, sound 2" },
    { added: "instance of one member", parts: [part("n"), part("d", "count = var.i == 1 ? 2 : 1")], waves: "sound 1" },
  ])("takes turns if it is an added $added", async ({ parts, waves }) => {
    const before = inModule(part("n"), part("d", "count = 1"));
    const fleet = await TestFleet.create(modules(), rolloutRule("module.m"), before);
    expect(wavesOf(await fleet.roll("1", { files: inModule(...parts) }))).toBe(waves);
  });

  it("still takes turns after the first member has got it", async () => {
    const fleet = await TestFleet.create(counted("n", "", "4"), rule());
    const added = { "main.tf": counted("n", "", "4") + counted("f", "", "4"), "landform.hcl": rule(1, "*.f") };
    await fleet.roll("1", { files: added, failing: ["create f1"] });
    expect((await fleet.roll("1")).log).toBe("| create f1 | create f2 | create f3");
  });
});

describe("a missing part", () => {
  it.each([
    { gone: ["module.m[1].test_object.d[1]"], waves: "unfinished 1, sound 0, sound 2" },
    { gone: ["module.m[2].test_object.d[0]", "module.m[2].test_object.d[1]"], waves: "unfinished 2, sound 0, sound 1" },
  ])("makes its member unfinished if others have it: $gone", async ({ gone, waves }) => {
    const member = inModule(part("n", "value = var.v"), part("d", "count = 2"));
    const fleet = await TestFleet.create(modules(), rolloutRule("module.m"), member);
    fleet.editState(gone, () => undefined);
    expect(wavesOf(await fleet.roll("2"))).toBe(waves);
  });

  it("makes its member unfinished if others have that block with other keys", async () => {
    const member = inModule(part("n", "value = var.v"), part("d", "for_each = toset([tostring(var.i)])"));
    const fleet = await TestFleet.create(modules(), rolloutRule("module.m"), member);
    fleet.editState(['module.m[1].test_object.d["1"]'], () => undefined);
    expect(wavesOf(await fleet.roll("2"))).toBe("unfinished 1, sound 0, sound 2");
  });

  it("makes its member unfinished if no other has that block", async () => {
    const member = (count: string) => inModule(part("n", "value = var.v"), part("d", `count = ${count}`));
    const fleet = await TestFleet.create(modules(), rolloutRule("module.m"), member("0"));
    const files = member("var.i == 2 ? 1 : 0");
    expect(wavesOf(await fleet.roll("2", { files }))).toBe("unfinished 2, sound 0, sound 1");
  });

  it("damages the only member, which then needs no check", async () => {
    const main = counted("n", "value = var.v", "1") + counted("f", "", "1") + clusterCheck;
    const fleet = await TestFleet.create(main, rule(1, "test_object.f", "data.*"));
    fleet.lose("f0");
    expect((await fleet.roll("2")).waves).toEqual([]);
  });
});

describe("if all members have lost what the label matches, a sibling", () => {
  const id = "test_object.n[count.index].id";

  it.each([
    { change: "is updated with a known value", body: "value = var.v", waves: 3 },
    { change: "is replaced for a known value", body: `fixed = var.v\n value = ${id}`, waves: 3 },
    { change: "is updated only to follow it", body: `value = ${id}`, waves: 0 },
    { change: "is replaced only to follow it", body: `fixed = ${id}\n value = var.v`, waves: 0 },
  ])("that $change has $waves waves", async ({ body, waves }) => {
    const fleet = await TestFleet.create(counted("n", "") + counted("f", body), rule(1, "test_object.f"));
    fleet.lose("n0", "n1", "n2");
    expect((await fleet.roll("2")).waves).toHaveLength(waves);
  });
});

describe("a member of a module that a target has changed", () => {
  it.each([
    { target: "module.m[2].test_object.n", waves: "sound 2, sound 0, sound 1" },
    { target: "module.m[2]", waves: "sound 0, sound 1, sound 2" },
  ])("goes first only if $target leaves a part out", async ({ target, waves }) => {
    const member = inModule(part("n", "value = var.v"), part("f"));
    const fleet = await TestFleet.create(modules(), rolloutRule("module.m"), member);
    await fleet.roll("2", { request: { targets: [target] } });
    expect(wavesOf(await fleet.roll("3"))).toBe(waves);
  });
});

describe("a listed data source", () => {
  it("with one instance checks the whole cluster, even beside one member", async () => {
    const fleet = await TestFleet.create(single("n", "value = var.v") + clusterCheck, rule(1, "data.*"));
    const { plan, log } = await fleet.roll("2");
    expect([plan?.rollouts?.[0]?.checks, log]).toEqual([
      ["data.test_data.cluster"],
      "read cluster | update n, read cluster",
    ]);
  });

  it("is no member, although the label matches it", async () => {
    const fleet = await TestFleet.create(nodes + memberChecks(), rolloutRule("*", 1, ["data.*"]));
    expect(wavesOf(await fleet.roll("2"))).toBe("sound 0, sound 1, sound 2");
  });

  it("in a check block stops no member of a module", async () => {
    const check =
      'check "up" {\n data "test_data" "c" {\n name = "c${var.i}"\n}\n assert {\n condition = test_object.n.name != ""\n error_message = "No."\n}\n}\n';
    const fleet = await TestFleet.create(
      modules(2),
      rolloutRule("module.m"),
      inModule(part("n", "value = var.v"), check),
    );
    const { log, diagnostics } = await fleet.roll("2", { failing: ["read c0"] });
    expect([log, diagnostics]).toEqual([
      "| update n0 | update n1, read c0, read c1",
      expect.not.stringContaining("error:"),
    ]);
  });
});

describe("a rollout above the number of members", () => {
  it("changes a damaged fleet at once, and leaves the waves of another", async () => {
    const main = nodes + clusterCheck + counted("w", "value = var.v", "2");
    const fleet = await TestFleet.create(main, rule(4, "data.*") + rolloutRule("test_object.w"));
    fleet.taint("n[1]");
    const rolled = await fleet.roll("2");
    expect(wavesOf(rolled)).toBe("damaged 1 0 2, sound 0, sound 1");
    expect(rolled.log).toMatch(/^\| destroy/);
  });

  it.each([
    { tainted: ["n[1]"], warning: /^$/ },
    { tainted: ["n[0]", "n[1]"], warning: /^warning: All members of test_object.n change at once/ },
  ])("warns only if it changes several members: $tainted", async ({ tainted, warning }) => {
    const fleet = await TestFleet.create(nodes + files, rule(4, "test_object.f"));
    fleet.taint(...tainted);
    expect((await fleet.roll("1")).diagnostics).toMatch(warning);
  });
});

it("gives a sibling that two rules list to the first", async () => {
  const main = ["n", "w", "a"].map((name) => counted(name, "value = var.v", "2")).join("");
  const fleet = await TestFleet.create(main, rule(1, "*.a") + rolloutRule("test_object.w", 1, ["*.a"]));
  const waves = (await fleet.roll("2")).log.split("|").slice(1);
  expect(waves.map((wave) => wave.match(/\w\d/g)?.sort())).toEqual([["a0", "n0"], ["a1", "n1"], ["w0"], ["w1"]]);
});

it("gives a damaged seed its wave before the members that depend on it", async () => {
  const main = single("seed", "") + counted("n", "value = test_object.seed.id", "2");
  const fleet = await TestFleet.create(main, rolloutRule("test_object.seed") + rule());
  fleet.taint("seed");
  expect((await fleet.roll("1")).log).toBe("| destroy seed, create seed | update n0 | update n1");
});
