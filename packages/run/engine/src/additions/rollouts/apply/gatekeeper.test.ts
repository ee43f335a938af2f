import { describe, expect, it } from "vitest";
import { clusterCheck, counted, memberChecks, rolloutRule, TestFleet } from "../../../testing/fleet-fixture.js";

const nodes = counted("n", "value = var.v");
const rule = (size = 1) => rolloutRule("test_object.n", size, ["data.*"]);
const stopOf = ({ diagnostics }) => /stopped; (.*) has failed, so no further/.exec(diagnostics)?.[1];
/** Each of these calls stops failing when the wave with its number starts. */
const recovering = (fleet: TestFleet, calls: Record<number, string[]>) => ({
  failing: Object.values(calls).flat(),
  context: {
    onEvent: ({ kind, number }) => {
      if (kind === "waveStart") for (const call of calls[number] ?? []) fleet.cloud.failing.delete(call);
    },
  },
});

describe("before members in service, a check", () => {
  const create = (main = nodes + memberChecks(), size = 1) => TestFleet.create(main, rule(size));

  it("that fails for all unchanged members is not read again before their change", async () => {
    const fleet = await create();
    expect(await fleet.roll("2", recovering(fleet, { 1: ["read h0"], 2: ["read h1"], 3: ["read h2"] }))).toMatchObject({
      log: "read h0, read h1, read h2 | update n0, read h0 | update n1, read h1, read h0 | update n2, read h2",
      diagnostics: "",
    });
  });

  it("that fails only for the next member stops nothing", async () => {
    const fleet = await create();
    expect((await fleet.roll("2", recovering(fleet, { 1: ["read h0"] }))).diagnostics).toBe("");
  });

  it("that fails for the next member and another names both", async () => {
    const fleet = await create();
    expect(stopOf(await fleet.roll("2", { failing: ["read h0", "read h2"] }))).toBe(
      "The health check of test_object.n[0], test_object.n[2]",
    );
  });

  it("that fails for all unchanged members is not compared with another block", async () => {
    const fleet = await create(nodes + memberChecks() + memberChecks("p${count.index}").replace('"h"', '"p"'));
    const options = recovering(fleet, { 1: ["read h0"], 2: ["read h1"], 3: ["read h2"] });
    expect((await fleet.roll("2", options)).diagnostics).toBe("");
  });

  it("of a member without a change stops the rollout", async () => {
    const fleet = await create(counted("n", "value = count.index < 2 ? var.v : null") + memberChecks());
    const stopped = await fleet.roll("2", { failing: ["read h0", "read h1", "read h2"] });
    expect(stopped.log).not.toContain("update");
    expect(stopOf(stopped)).toBe("The health check of test_object.n[2]");
  });

  it("of a member without a change is not compared with those that may expect theirs", async () => {
    const fleet = await create(counted("n", "value = count.index < 2 ? var.v : null") + memberChecks());
    expect((await fleet.roll("2", recovering(fleet, { 1: ["read h0"], 2: ["read h1"] }))).diagnostics).toBe("");
  });

  it("of the last wave's own member is not read before its change", async () => {
    const fleet = await create(counted("n", "value = count.index == 1 ? var.v : null") + memberChecks());
    expect((await fleet.roll("2")).log).toMatch(/^read h0, read h2 \| update n1(, read h\d){3}$/);
  });

  it("with an unknown argument is read only after its member's change", async () => {
    const fleet = await create(nodes + memberChecks("h${count.index}-${test_object.n[count.index].result}"));
    expect((await fleet.roll("2")).log).toBe(
      "read h0-1, read h1-1, read h2-1 | update n0, read h0-2, read h2-1 | update n1, read h1-2, read h0-2 | update n2, read h2-2",
    );
  });

  it("is read for the eight members that have changed last", async () => {
    const fleet = await create(counted("n", "value = var.v", "11") + memberChecks());
    const beforeLast = (await fleet.roll("2")).log.split(" | ").at(-2);
    expect(beforeLast).toBe(`update n9, ${[9, 1, 2, 3, 4, 5, 6, 7, 8].map((key) => `read h${key}`).join(", ")}`);
  });

  it("of the cluster that fails after the last wave has no advice about further members", async () => {
    const fleet = await create(nodes + clusterCheck);
    const { diagnostics } = await fleet.roll("2", { failingFrom: { wave: 3, calls: ["read cluster"] } });
    expect(diagnostics).toMatch(/^error: .*Read failed.*$/);
  });
});

describe("before the repair of more suspects than one wave has, a check", () => {
  const tainted = async (checks: string, names = ["n[0]", "n[1]", "n[2]"], size = 1) => {
    const fleet = await TestFleet.create(counted("n", "", "4") + checks, rule(size));
    fleet.taint(...names);
    return fleet;
  };
  const repairedIn = ({ log }) => log.match(/(?<=create n)\d/g)?.join("") ?? "";

  it("of the cluster counts only once it has passed", async () => {
    const fleet = await tainted(clusterCheck);
    const { context } = recovering(fleet, { 2: ["read cluster"] });
    const stopped = await fleet.roll("1", { failing: ["read cluster"], context });
    expect([repairedIn(stopped), stopOf(stopped)]).toEqual(["012", undefined]);
  });

  it("of the cluster stops the repairs if it fails after it has passed", async () => {
    const fleet = await tainted(clusterCheck);
    const stopped = await fleet.roll("1", { failingFrom: { wave: 1, calls: ["read cluster"] } });
    expect([repairedIn(stopped), stopOf(stopped)]).toEqual(["0", "A check of the whole fleet"]);
  });

  it("of a sound member may fail with that of the next suspect", async () => {
    const fleet = await tainted(memberChecks());
    const rolled = await fleet.roll("1", recovering(fleet, { 1: ["read h0", "read h3"] }));
    expect([repairedIn(rolled), rolled.diagnostics]).toEqual(["012", ""]);
  });

  it("of a sound member stops the repair of a suspect that works", async () => {
    const fleet = await tainted(memberChecks(), undefined, 2);
    const stopped = await fleet.roll("1", recovering(fleet, { 1: ["read h0", "read h3"] }));
    expect([repairedIn(stopped), stopOf(stopped)]).toEqual([
      "",
      "The health check of test_object.n[0], test_object.n[3]",
    ]);
  });

  it("of a sound member is not excused by another block of the next suspect", async () => {
    const fleet = await tainted(memberChecks() + memberChecks("p${count.index}").replace('"h"', '"p"'));
    expect(repairedIn(await fleet.roll("1", recovering(fleet, { 1: ["read p0", "read h3"] })))).toBe("");
  });

  it("shows a suspect in service only if all of its checks pass", async () => {
    const fleet = await tainted(memberChecks() + memberChecks("p${count.index}").replace('"h"', '"p"'));
    await fleet.roll("1", { failing: ["read p2"] });
    expect(repairedIn(await fleet.roll("1"))).toBe("201");
  });
});

describe("the check of a member that only gets a new part", () => {
  const withPart = async (main: string, options: (fleet: TestFleet) => object) => {
    const fleet = await TestFleet.create(main + memberChecks(), rule());
    const files = {
      "main.tf": main + counted("f", "") + memberChecks(),
      "landform.hcl": rolloutRule("test_object.n", 1, ["test_object.f", "data.*"]),
    };
    return fleet.roll("2", { files, ...options(fleet) });
  };

  it("stops the rollout although that member is next, because the part does not repair it", async () => {
    const main = counted("n", "value = count.index == 2 ? var.v : null");
    const stopped = await withPart(main, (fleet) => recovering(fleet, { 1: ["read h0"], 3: ["read h2"] }));
    expect(stopOf(stopped)).toBe("The health check of test_object.n[0]");
  });

  it("is no measure for members whose checks may expect their change", async () => {
    const main = counted("n", "value = count.index > 0 ? var.v : null");
    const rolled = await withPart(main, (fleet) => recovering(fleet, { 2: ["read h1"], 3: ["read h2"] }));
    expect(rolled.diagnostics).toBe("");
  });
});

it("does not read the check of a new member before its wave", async () => {
  const fleet = await TestFleet.create(counted("n", "", 'var.v == "1" ? 2 : 3') + memberChecks(), rule());
  const files = { "main.tf": counted("n", "value = var.v") + memberChecks() };
  fleet.taint("n[0]", "n[1]");
  expect((await fleet.roll("2", { files })).log.match(/create n2|read h2/g)?.[0]).toBe("create n2");
});

it("blames no member for a check that fails after an interrupt", async () => {
  const fleet = await TestFleet.create(nodes + memberChecks(), rule());
  const request = new AbortController();
  fleet.cloud.log.length = 0;
  const onEvent = () => fleet.cloud.log.includes("read h2") && request.abort();
  await fleet.roll("2", { failing: ["read h2"], context: { signal: request.signal, onEvent } });
  expect((await fleet.roll("2")).waves).toEqual([0, 1, 2].map((key) => `sound test_object.n[${key}]`));
});

describe("an interrupted member", () => {
  const interrupted = async () => {
    const fleet = await TestFleet.create(nodes + memberChecks(), rule());
    await fleet.roll("2", { failingFrom: { wave: 1, calls: ["read h0"] } });
    return fleet;
  };

  it("is not read before its repair while the others are up", async () => {
    const fleet = await interrupted();
    expect((await fleet.roll("3")).log).toMatch(/^read h1, read h2 \| update n0, read h0, read h1, read h2 \|/);
  });

  it("is read before its repair once another has failed", async () => {
    const fleet = await interrupted();
    expect((await fleet.roll("3", { failing: ["read h2"] })).log).toBe("read h1, read h2, read h0");
  });
});
