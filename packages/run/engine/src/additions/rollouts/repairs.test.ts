import { describe, expect, it } from "vitest";
import { counted, recordKinds, rolloutRule, TestFleet } from "../../testing/fleet-fixture.js";

const checks = `data "test_data" "h" {\n count = length(test_object.n)\n name = "h\${count.index}"\n depends_on = [test_object.n]\n}\n`;
const cluster = `data "test_data" "cluster" {\n name = "cluster"\n depends_on = [test_object.n]\n}\n`;
const rule = (...listed) => rolloutRule("test_object.n", 1, listed);
const changesIn = ({ log }) =>
  log
    .replaceAll(/(, )?read \w+(, )?/g, "")
    .replaceAll(/ +/g, " ")
    .trim();

describe("what all members have lost", () => {
  const inModule = async (member) => {
    const main = 'module "m" {\n source = "./m"\n count = 3\n i = count.index\n v = var.v\n}';
    const files = { "m/main.tf": `variable "i" {}\nvariable "v" {}\n${member}` };
    return TestFleet.create(main, rolloutRule("module.m"), files);
  };
  const part = (name, body = "") => `resource "test_object" "${name}" {\n name = "${name}\${var.i}"\n ${body}\n}\n`;
  const ready = part("r", "fixed = test_object.n.id");
  const wavesOf = ({ log }) =>
    log
      .split("|")
      .slice(1)
      .map((wave) => wave.trim().split(", ").sort().join(", "));

  it("is created in the first wave, and what follows from it takes turns", async () => {
    const fleet = await inModule(part("n") + part("d", "fixed = test_object.n.id") + ready);
    fleet.lose("n0", "n1", "n2", "d0", "d1", "d2");
    expect(wavesOf(await fleet.roll("1"))).toEqual([
      "create d0, create d1, create d2, create n0, create n1, create n2, create r0, destroy r0",
      "create r1, destroy r1",
      "create r2, destroy r2",
    ]);
  });

  it("keeps its turn if it depends on another change of its member", async () => {
    const fleet = await inModule(part("n", "value = var.v") + part("f", "fixed = test_object.n.result"));
    fleet.lose("f0", "f1", "f2");
    expect(wavesOf(await fleet.roll("2"))).toEqual([0, 1, 2].map((key) => `create f${key}, update n${key}`));
  });

  it("puts the members that have not had their turn before the finished ones", async () => {
    const fleet = await inModule(part("n", "value = var.v") + ready);
    fleet.lose("n0", "n1", "n2");
    await fleet.roll("2", { failing: ["create r1"] });
    expect((await fleet.roll("1")).log.match(/update n\d/g)).toEqual(["update n1", "update n2", "update n0"]);
  });

  it.each([
    { when: "a check", options: { failingFrom: { wave: 1, calls: ["read cluster"] } }, next: /^read cluster$/ },
    { when: "its creation", options: { failing: ["create f2"] }, next: /^(?!.*n[12])/ },
  ])("makes no suspects of later members if $when fails", async ({ options, next }) => {
    const main = counted("n", "fixed = var.v") + counted("f", "") + cluster;
    const fleet = await TestFleet.create(main, rule("test_object.f", "data.*"));
    fleet.lose("f0", "f1", "f2");
    await fleet.roll("2", options);
    expect((await fleet.roll("2", { failing: ["read cluster"] })).log).toMatch(next);
  });

  it("makes no suspect of a leaving member that a revert keeps", async () => {
    const count = 'var.v == "2" ? 3 : 4';
    const main = counted("n", "fixed = var.v", count) + counted("f", "fixed = test_object.n[count.index].id", count);
    const fleet = await TestFleet.create(main + cluster, rule("test_object.f", "data.*"));
    fleet.lose("f0", "f1", "f2", "f3");
    await fleet.roll("2", { failingFrom: { wave: 1, calls: ["read cluster"] } });
    for (const value of ["2", "3"])
      expect((await fleet.roll(value, { failing: ["read cluster"] })).log).toBe("read cluster");
  });
});

describe("a dead member", () => {
  it("is read again after the repairs that might have cured it", async () => {
    const fleet = await TestFleet.create(counted("n", "fixed = var.v", "5") + checks, rule("data.*"));
    fleet.editState(["test_object.n[3]", "test_object.n[4]"], (object) => ({ ...object, status: "tainted" }));
    const onEvent = ({ kind, number }) => kind === "waveStart" && fleet.cloud.failing.delete(`read h${number + 2}`);
    const stopped = await fleet.roll("2", { failing: ["read h2", "read h3", "read h4"], context: { onEvent } });
    expect(changesIn(stopped)).toBe("| destroy n3, create n3 | destroy n4, create n4");
    expect(stopped.diagnostics).toContain("The health check of test_object.n[2] has failed");
  });

  const interrupt = async () => {
    const fleet = await TestFleet.create(counted("n", "value = var.v") + checks, rule("data.*"));
    await fleet.roll("2", { failingFrom: { wave: 1, calls: ["read h0"] } });
    return fleet;
  };

  it("goes before an interrupted one that is up again", async () => {
    const fleet = await interrupt();
    expect(changesIn(await fleet.roll("3", { failing: ["read h2"] }))).toBe("");
    expect(changesIn(await fleet.roll("3"))).toBe("| update n2 | update n0 | update n1");
  });

  it("does not hold up an interrupted one that is still down", async () => {
    const fleet = await interrupt();
    expect(changesIn(await fleet.roll("3", { failing: ["read h0", "read h2"] }))).toBe("| update n0");
  });
});

describe("a member of a killed wave", () => {
  /** Keeps the objects of the first wave, as a journal does, and the records that were stored before it. */
  const killInFirstWave = async (fleet, failing) => {
    const stored = [];
    const store = async (snapshot) => {
      stored.push(snapshot());
      return [];
    };
    await fleet.roll("2", { store, failingFrom: { wave: 1, calls: [failing] } });
    fleet.state = { ...fleet.state, records: stored[0].records };
  };

  it.each([
    { check: "has passed since", retry: { failingFrom: { wave: 1, calls: ["read cluster"] } }, revert: "" },
    { check: "still fails", retry: { failing: ["read cluster"] }, revert: "update n0" },
  ])("is reverted with '$revert' if the fleet's check $check", async ({ retry, revert }) => {
    const fleet = await TestFleet.create(counted("n", "value = var.v") + cluster, rule("data.*"));
    await killInFirstWave(fleet, "read cluster");
    await fleet.roll("2", retry);
    expect(changesIn(await fleet.roll("1", { failing: ["read cluster"] }))).toBe(revert);
  });

  describe("of two, which has ended its change", () => {
    const stopsAtCheck = { failing: ["read cluster"] };
    const killBesideDeletion = async (check) => {
      const main = counted("n", "fixed = var.v", "4") + check;
      const fleet = await TestFleet.create(main, rolloutRule("test_object.n", 2, check ? ["data.*"] : []));
      await killInFirstWave(fleet, "destroy n1");
      return fleet;
    };

    it("waits for the fleet's check once the retry has finished the other", async () => {
      const fleet = await killBesideDeletion(cluster);
      expect(changesIn(await fleet.roll("2", stopsAtCheck))).toBe("| destroy n1, create n1");
      expect((await fleet.roll("1", stopsAtCheck)).log).toBe("read cluster");
    });

    it.each([
      { when: "the other fails again", check: cluster, retry: { failing: ["destroy n1"] } },
      { when: "the fleet has no check", check: "", retry: { failing: ["destroy n2", "destroy n3"] } },
    ])("stays unfinished if $when", async ({ check, retry }) => {
      const fleet = await killBesideDeletion(check);
      await fleet.roll("2", retry);
      expect(recordKinds(fleet.state)["n[0]"]).toBe("begun");
    });
  });

  it("must pass its check before another goes down, if it was rebuilt", async () => {
    const checksById = checks.replace('"h${count.index}"', "test_object.n[count.index].id");
    const main = counted("n", "value = var.v") + counted("f", "") + checksById;
    const fleet = await TestFleet.create(main, rule("test_object.f", "data.*"));
    fleet.lose("n2");
    await killInFirstWave(fleet, "read id7");
    fleet.lose("f0", "f1", "f2");
    expect((await fleet.roll("2", { failing: ["read id7"] })).log).not.toContain("update");
    expect((await fleet.roll("2")).log.match(/update n\d/g)).toEqual(["update n0", "update n1"]);
  });
});
