import { formatAbsResourceInstance } from "@landform/addrs";
import { isApplyable } from "@landform/plan";
import { describe, expect, it } from "vitest";
import { counted, rolloutRule, single, TestFleet } from "../../testing/fleet-fixture.js";

const nodes = counted("n", "fixed = var.v");
const updatedNodes = counted("n", "value = var.v");
const files = counted("f", "fixed = test_object.n[count.index].id");
const cluster = `data "test_data" "cluster" {\n name = "cluster"\n depends_on = [test_object.n]\n}\n`;
const check = (name = "h${count.index}", body = "") =>
  `data "test_data" "h" {\n count = length(test_object.n)\n name = "${name}"\n depends_on = [test_object.n]\n ${body}\n}\n`;
const rule = (size = 1, ...listed: string[]) => rolloutRule("test_object.n", size, listed);
const sized = (size: number, ...listed: string[]) => ({ files: { "landform.hcl": rule(size, ...listed) } });
const node = (key: number) => `test_object.n[${key}]`;
const taint = (fleet: TestFleet, ...keys: number[]) =>
  fleet.editState(keys.map(node), (object) => ({ ...object, status: "tainted" }));
/** The keys of the nodes that each wave has destroyed or updated. */
const disturbed = ({ log }: { log: string }) =>
  log
    .split("|")
    .map((wave) => Array.from(wave.matchAll(/(?:destroy|update) n(\d)/g), ([, key]) => key).join(""))
    .filter(Boolean)
    .join(" ");

describe("the size of a wave", () => {
  it.each([
    { after: "taint", size: 1, waves: "0 1 2", harm: (fleet) => taint(fleet, 0, 1, 2) },
    { after: "taint", size: 2, waves: "01 2", harm: (fleet) => taint(fleet, 0, 1, 2) },
    { after: "a fresh checkout", size: 1, waves: "0 1 2", harm: (fleet) => fleet.lose("f0", "f1", "f2") },
    { after: "a loss of two files", size: 1, waves: "1 2 0", harm: (fleet) => fleet.lose("f1", "f2") },
  ])("is at most $size after $after", async ({ size, waves, harm }) => {
    const fleet = await TestFleet.create(nodes + files, rule(size, "test_object.f"));
    harm(fleet);
    expect(disturbed(await fleet.roll("2"))).toBe(waves);
  });

  it("holds if the label matches the files of a fresh checkout", async () => {
    const main = counted("f", "fixed = var.v") + counted("n", "fixed = test_object.f[count.index].fixed");
    const fleet = await TestFleet.create(main, rolloutRule("test_object.f", 1, ["test_object.n"]));
    fleet.lose("f0", "f1", "f2");
    expect(disturbed(await fleet.roll("2"))).toBe("0 1 2");
  });

  it.each([
    { lost: ["n0", "n1", "n2"], main: nodes, log: "create n0, create n1, create n2" },
    { lost: ["f0", "f1", "f2"], main: nodes + files, log: "create f0, create f1, create f2" },
  ])("does not limit what is only built after the loss of $lost", async ({ lost, main, log }) => {
    const fleet = await TestFleet.create(main, main === nodes ? rule() : rule(1, "test_object.f"));
    fleet.lose(...lost);
    expect((await fleet.roll("1")).log).toBe(log);
  });

  it("lets vanished members start together although their siblings follow them", async () => {
    const fleet = await TestFleet.create(nodes + files, rule(1, "test_object.f"));
    fleet.lose("n0", "n1", "n2");
    expect(await fleet.roll("2")).toMatchObject({ waves: [], diagnostics: "" });
  });

  it("lets vanished members start beside the first tainted one", async () => {
    const fleet = await TestFleet.create(nodes, rule());
    taint(fleet, 0, 1);
    fleet.lose("n2");
    expect((await fleet.roll("1")).waves).toEqual([`damaged ${node(0)} ${node(2)}`, `damaged ${node(1)}`]);
  });

  it("refuses a saved plan of an earlier release that would change all members at once", async () => {
    const fleet = await TestFleet.create(nodes, rule());
    taint(fleet, 0, 1, 2);
    expect(await fleet.roll("2", { edit: ({ rollouts, ...plan }) => plan })).toMatchObject({
      log: "",
      diagnostics: expect.stringMatching(/^error: .*3 existing members at once.*Create a new plan/),
    });
  });
});

describe("a retry takes no further member down", () => {
  const afterWave2 = { failingFrom: { wave: 2, calls: ["read cluster"] } };
  const stillDown = { failing: ["read cluster"] };

  it.each([
    { after: "a fresh checkout", harm: (fleet) => fleet.lose("f0", "f1", "f2") },
    { after: "taint", harm: (fleet) => taint(fleet, 0, 1, 2) },
  ])("with only a check of the cluster, after $after", async ({ harm }) => {
    const fleet = await TestFleet.create(nodes + files + cluster, rule(1, "test_object.f", "data.*"));
    harm(fleet);
    expect(disturbed(await fleet.roll("2", afterWave2))).toBe("0 1");
    for (const _ of [1, 2]) expect((await fleet.roll("2", stillDown)).log).toBe("read cluster");
    expect(disturbed(await fleet.roll("2"))).toBe("2");
    expect(fleet.state.records).toBeUndefined();
  });

  it("with only a check of the cluster, after a sibling was added", async () => {
    const fleet = await TestFleet.create(nodes + cluster, rule(1, "data.*"));
    const added = { "main.tf": nodes + files + cluster, "landform.hcl": rule(1, "test_object.f", "data.*") };
    await fleet.roll("2", { files: added, ...afterWave2 });
    expect((await fleet.roll("2", stillDown)).log).toBe("read cluster");
  });

  it("if tainted members wait behind one whose check has failed", async () => {
    const fleet = await TestFleet.create(nodes + check("h${count.index}-${var.v}"), rule(1, "data.*"));
    taint(fleet, 0, 1, 2);
    expect(disturbed(await fleet.roll("2", { failing: ["read h0-2"] }))).toBe("0");
    expect((await fleet.roll("2", { failing: ["read h0-2"] })).log).toBe("| read h0-2");
  });
});

describe("a member that a target has changed without its other parts", () => {
  const checks = counted("c", "fixed = test_object.n[count.index].id");

  it.each([
    { value: "2", log: "| destroy c2, create c2 | destroy c0" },
    { value: "3", log: "| destroy c2, destroy n2, create n2, create c2 | destroy c0" },
  ])("has the first wave to itself with the value $value", async ({ value, log }) => {
    const fleet = await TestFleet.create(nodes + checks, rule(2, "test_object.c"));
    for (const _ of [1, 2]) await fleet.roll("2", { request: { targets: [node(2)] } });
    expect((await fleet.roll(value)).log.slice(0, log.length)).toBe(log);
    expect(fleet.state.records).toBeUndefined();
  });

  it("keeps the check of the cluster before its wave", async () => {
    const fleet = await TestFleet.create(nodes + checks + cluster, rule(4, "test_object.c", "data.*"));
    await fleet.roll("2", { request: { targets: [node(2)] } });
    expect((await fleet.roll("3", { failing: ["read cluster"] })).log).toBe("read cluster");
  });

  it("has no record if the target selects all of its parts", async () => {
    const fleet = await TestFleet.create(nodes + checks, rule(1, "test_object.c"));
    await fleet.roll("2", { request: { targets: ["test_object.c"] } });
    expect(fleet.state.records).toBeUndefined();
  });
});

describe("a rollout above the number of members", () => {
  it.each([
    { checks: "each member", main: nodes + check(), failing: ["read h0", "read h1", "read h2"], tries: 2 },
    { checks: "the cluster", main: nodes + cluster, failing: ["read cluster"], tries: 1 },
  ])("is named if the checks of $checks fail, and drops the waves", async ({ main, failing, tries }) => {
    const fleet = await TestFleet.create(main, rule(1, "data.*"));
    for (let tried = 1; tried < tries; tried++) await fleet.roll("2", { failing });
    expect((await fleet.roll("2", { failing })).diagnostics).toContain("apply once with rollout = 4.");
    expect(await fleet.roll("3", sized(4, "data.*"))).toMatchObject({
      waves: [],
      log: expect.stringMatching(/^destroy n0, destroy n1, destroy n2, create/),
      diagnostics: expect.stringMatching(/^warning: All members of test_object.n change at once/),
    });
  });

  it("drops the waves if no member has ever passed its check", async () => {
    const fleet = new TestFleet({ "main.tf": nodes + files, "landform.hcl": rule(4, "test_object.f") });
    await fleet.roll("1", { failing: ["create f0", "create f1", "create f2"] });
    expect((await fleet.roll("2")).diagnostics).toContain("change at once");
  });

  it("keeps the checks of a healthy fleet", async () => {
    const fleet = await TestFleet.create(nodes + cluster, rule(4, "data.*"));
    expect((await fleet.roll("2", { failing: ["read cluster"] })).log).toBe("read cluster");
  });

  it("counts the members that a target leaves out", async () => {
    const fleet = await TestFleet.create(nodes, rule(3));
    taint(fleet, 0);
    expect((await fleet.roll("2", { request: { targets: [node(0), node(1)] } })).waves).toHaveLength(2);
  });
});

describe("a failed update", () => {
  const failUpdate = async (main: string, rules = rule()) => {
    const fleet = await TestFleet.create(main, rules);
    await fleet.roll("2", { failing: ["update n1"] });
    return fleet;
  };
  const held = { log: "", diagnostics: expect.stringMatching(/is held.*apply -target='test_object.n\[1\]'$/s) };
  /** The provider's refresh restores `name`, so an update of it that fails has no effect. */
  const renamed = (body = "") =>
    `resource "test_object" "n" {\n count = 3\n name = "n\${count.index}\${var.v == "2" ? "x" : ""}"\n ${body}\n}`;

  it.each([
    { of: "a visible value", main: updatedNodes },
    { of: "a hidden value", main: counted("n", "secret = var.v") },
    {
      of: "a value that was unknown",
      main: single("t", "value = var.v") + counted("n", "value = test_object.t.result"),
    },
  ])("of $of holds the others until a target confirms it", async ({ main }) => {
    const fleet = await failUpdate(main);
    expect(await fleet.roll("2")).toMatchObject(held);
    expect(await fleet.roll("2", { request: { targets: ["test_object.n"] } })).toMatchObject(held);
    const { plan } = await fleet.roll("2", { request: { targets: [node(1)] } });
    expect(plan && isApplyable(plan)).toBe(true);
    expect(await fleet.roll("2")).toMatchObject({ log: "| update n2", diagnostics: "" });
  });

  it("is confirmed by a target that also selects a changing seed", async () => {
    const seed = (value: string) => single("n_seed", `value = ${value}`);
    const members = counted("n", "value = var.v\n depends_on = [test_object.n_seed]");
    const fleet = await failUpdate(seed("1") + members, rolloutRule("test_object.n*"));
    const files = { "main.tf": seed("2") + members };
    expect((await fleet.roll("2", { files, request: { targets: [node(1)] } })).log).toBe("| update n_seed");
  });

  it("holds the others in a fresh checkout too", async () => {
    const fleet = await failUpdate(updatedNodes + files, rule(1, "test_object.f"));
    fleet.lose("f0", "f1", "f2");
    expect(await fleet.roll("2")).toMatchObject(held);
  });

  it.each([
    { value: "1", waves: "1 0" },
    { value: "3", waves: "1 0 2" },
  ])("goes first with the value $value", async ({ value, waves }) => {
    const fleet = await failUpdate(updatedNodes);
    expect(disturbed(await fleet.roll(value))).toBe(waves);
    expect(fleet.state.records).toBeUndefined();
  });

  it("leaves the decision to the member's check", async () => {
    const fleet = await failUpdate(updatedNodes + check(), rule(1, "data.*"));
    expect((await fleet.roll("2", { failing: ["read h1"] })).log).toBe("| read h1");
    expect(disturbed(await fleet.roll("2"))).toBe("2");
  });

  it("does not hold a revert if it has had no effect, even beside an unchanged secret", async () => {
    const fleet = await TestFleet.create(renamed('secret = "s"'), rule());
    await fleet.roll("2", { failing: ["update n1x"] });
    expect(await fleet.roll("1")).toMatchObject({ log: "| update n0", diagnostics: "" });
  });

  it("of the last member fails each retry until a target confirms it", async () => {
    const fleet = await TestFleet.create(updatedNodes, rule());
    await fleet.roll("2", { failing: ["update n2"] });
    for (const _ of [1, 2])
      expect((await fleet.roll("2")).diagnostics).toMatch(/^warning: .*error: A member of .* may be down/s);
    await fleet.roll("2", { request: { targets: [node(2)] } });
    expect((await fleet.roll("2")).diagnostics).toBe("");
  });

  it("of the last member lets other changes through, and then fails their apply", async () => {
    const fleet = await TestFleet.create(updatedNodes, rule());
    await fleet.roll("2", { failing: ["update n2"] });
    expect(await fleet.roll("2", { files: { "main.tf": updatedNodes + single("t", "") } })).toMatchObject({
      log: "create t",
      diagnostics: expect.stringMatching(/^warning: A member of .*error: A member of .* may be down/s),
    });
    expect((await fleet.roll("2", { request: { targets: ["test_object.t"] } })).diagnostics).not.toContain(
      "may be down",
    );
  });

  it("has a record that no hidden value enters", async () => {
    const recordWith = async (secret: string) => {
      const value = `{ image = var.v, token = sensitive("${secret}\${var.v}") }`;
      const fleet = await failUpdate(counted("n", `value = ${value}\n secret = "${secret}\${var.v}"`));
      return fleet.state.records?.get("test_object.n[1]");
    };
    expect(await recordWith("a")).toEqual(await recordWith("b"));
    expect(await recordWith("a")).toEqual([
      { kind: "begun" },
      {
        kind: "failedUpdate",
        paths: [["value", "image"]],
        digest: expect.stringMatching(/^\w{16}$/),
        changesHidden: true,
      },
    ]);
  });

  it("keeps its record through a refresh, a target elsewhere and a move", async () => {
    const fleet = await failUpdate(updatedNodes + single("t", ""));
    await fleet.roll("2", { request: { mode: "refresh-only" } });
    await fleet.roll("2", { request: { targets: ["test_object.t"] } });
    const moved = `${updatedNodes.replace('"n" {', '"m" {')}moved {\n from = test_object.n\n to = test_object.m\n}`;
    const files = { "main.tf": moved, "landform.hcl": rolloutRule("test_object.m") };
    expect((await fleet.roll("2", { files })).diagnostics).toContain("-target='test_object.m[1]'");
  });
});

describe("a failed deletion", () => {
  const start = 'provisioner "local-exec" { command = "start" }';
  const stop = 'provisioner "local-exec" {\n when = destroy\n command = "stop"\n}';

  it.each([
    { outcome: "goes first", body: "", value: "3", waves: "1 0 2" },
    { outcome: "lets a revert go on", body: stop, value: "1", waves: "0" },
    {
      outcome: "holds a revert if it has stopped what a provisioner started",
      body: `${start}\n${stop}`,
      value: "1",
      waves: "",
    },
  ])("$outcome", async ({ body, value, waves }) => {
    const fleet = await TestFleet.create(counted("n", `fixed = var.v\n${body}`), rule());
    await fleet.roll("2", { failing: ["destroy n1"] });
    expect(disturbed(await fleet.roll(value))).toBe(waves);
  });
});

describe("the checks of the other members", () => {
  it.each([
    { when: "before the rollout", options: { failing: ["read h2"] }, waves: "", next: "2 0 1" },
    { when: "meanwhile", options: { failingFrom: { wave: 1, calls: ["read h2"] } }, waves: "0", next: "2 1" },
  ])("stop it for a member that dies $when, which then goes first", async ({ options, waves, next }) => {
    const fleet = await TestFleet.create(nodes + check(), rule(1, "data.*"));
    const stopped = await fleet.roll("2", options);
    expect(disturbed(stopped)).toBe(waves);
    expect(stopped.diagnostics).toContain(`The health check of ${node(2)} has failed`);
    expect(disturbed(await fleet.roll("2"))).toBe(next);
  });

  it("are not taken for the cluster's if a target selects one", async () => {
    const fleet = await TestFleet.create(nodes + check(), rule(1, "data.*"));
    const request = { targets: [node(1), "data.test_data.h[1]"] };
    expect((await fleet.roll("2", { request })).log).toBe("| destroy n1, create n1, read h1");
  });

  it("put a rebuilt member first if its check was never read", async () => {
    const fleet = await TestFleet.create(nodes + check(), rule(1, "data.*"));
    fleet.lose("n1", "n2");
    await fleet.roll("1", { failing: ["create n2"] });
    expect((await fleet.roll("2")).waves).toContain(`unfinished ${node(1)}`);
  });

  it("find the dead one among tainted members", async () => {
    const fleet = await TestFleet.create(nodes + check(), rule(1, "data.*"));
    taint(fleet, 0, 1, 2);
    expect(disturbed(await fleet.roll("1", { failing: ["read h2"] }))).toBe("");
    expect(disturbed(await fleet.roll("1"))).toBe("2 0 1");
  });

  it("are not read early if their arguments have the new version", async () => {
    const fleet = await TestFleet.create(nodes + check("${test_object.n[count.index].id}-${var.v}"), rule(1, "data.*"));
    const { log, diagnostics } = await fleet.roll("2", { failing: ["read id1-2", "read id2-2", "read id3-2"] });
    expect([log, diagnostics]).toEqual([expect.not.stringMatching(/read id[123]-2/), ""]);
  });

  it("are read if only a seed changes, on which the members depend", async () => {
    const main = single("n_seed", "value = var.v") + counted("n", "depends_on = [test_object.n_seed]");
    const checks = 'data "test_data" "h" {\n count = 3\n name = test_object.n[count.index].name\n}\n';
    const fleet = await TestFleet.create(main + checks, rolloutRule("test_object.n*", 1, ["data.*"]));
    expect((await fleet.roll("2")).log).toMatch(/^read n0, read n1, read n2 \| update n_seed/);
  });

  it("hold up no deletion in an earlier rollout", async () => {
    const seed = single("seed", "fixed = var.v\n lifecycle { create_before_destroy = true }");
    const main = seed + counted("n", "value = test_object.seed.id") + cluster;
    const fleet = await TestFleet.create(main, rolloutRule("test_object.seed") + rule(1, "data.*"));
    expect(await fleet.roll("2", { failing: ["read cluster"] })).toMatchObject({
      log: "| create seed, destroy seed, read cluster",
      diagnostics: expect.stringContaining("A check of the whole fleet has failed"),
    });
  });

  it("may have a postcondition that expects the new version", async () => {
    const condition = 'condition = test_object.n[count.index].result == var.v\n error_message = "Old."';
    const main = updatedNodes + check(undefined, `lifecycle {\n postcondition {\n ${condition}\n}\n}`);
    const fleet = await TestFleet.create(main, rule(1, "data.*"));
    expect((await fleet.roll("2")).diagnostics).toBe("");
    expect(fleet.state.checkResults?.map(({ status }) => status)).toEqual(["pass"]);
  });

  it("are read a number of times that grows linearly", async () => {
    const reads = async (count: number) => {
      const fleet = await TestFleet.create(counted("n", "value = var.v", `${count}`) + check(), rule(1, "data.*"));
      return (await fleet.roll("2")).log.match(/read/g)?.length;
    };
    // Each member is read once at the start, once in its wave, and eight others are read before each later wave.
    expect([await reads(11), await reads(13)]).toEqual([102, 122]);
  });
});

describe("after a kill", () => {
  it("the member of the running wave goes first, even without a journal", async () => {
    const fleet = await TestFleet.create(updatedNodes, rule());
    const stored = [];
    const store = async (snapshot) => {
      stored.push(snapshot());
      return [];
    };
    await fleet.roll("2", { store });
    expect(fleet.state.records).toBeUndefined();
    fleet.state = stored[1];
    expect((await fleet.roll("3")).waves).toEqual([`unfinished ${node(1)}`, `sound ${node(0)}`, `sound ${node(2)}`]);
  });

  it("a member whose read release 0.10 has dropped goes first", async () => {
    const fleet = await TestFleet.create(updatedNodes + check(), rule(1, "data.*"));
    fleet.editState(["data.test_data.h[1]"], () => undefined);
    expect((await fleet.roll("2")).waves).toEqual([`unfinished ${node(1)}`, `sound ${node(0)}`, `sound ${node(2)}`]);
  });

  it("the journal has announced no member of a later wave", async () => {
    const fleet = await TestFleet.create(updatedNodes + single("list", "value = test_object.n[*].result"), rule(2));
    let list = () => [];
    const journal = { begin() {}, change() {}, end() {}, expect: (given) => (list = given) };
    const announced = [];
    const store = async () => {
      announced.push(
        list()
          .map(({ address }) => formatAbsResourceInstance(address))
          .sort(),
      );
      return [];
    };
    await fleet.roll("2", { store, onStart: () => journal });
    expect(announced).toEqual([
      [node(0), node(1)],
      ["test_object.list", node(2)],
    ]);
  });
});
