import { describe, expect, it } from "vitest";
import { each, listOf, nameOf, namesOf, rolloutOf, rule } from "../../../../../../../tests/support/rollout-notation.js";
import { nothingFound } from "../../../resource/findings.js";
import { Gatekeeper } from "./gatekeeper.js";

const passed = { diagnostics: [], effects: [{ kind: "instanceValue" }] };
const failed = { diagnostics: [{ severity: "error" }], effects: [{ kind: "check" }] };
const checks = `${each("read data.h", 4)}, ${each("read data.p", 4)}, read data.c`;

/** Returns a function that gives a gate the results of some checks, and returns what the gatekeeper concludes. */
function gatesOf({ changes = each("update n", 4), ...setup }) {
  const rules = [rule("n", 1, "data.*")];
  const { timetable, steps, phaseNames } = rolloutOf({ changes: `${changes}, ${checks}`, rules, ...setup });
  const serving = [];
  const log = { recordRead: () => undefined, recordServing: (member) => serving.push(member) };
  const gatekeeper = new Gatekeeper({ isStopping: () => false }, undefined, log);
  return async (number: number, results: { pass?: string; fail?: string }) => {
    const index = phaseNames.indexOf(`n gate ${number}`);
    const gate = timetable.phases[index];
    const findings = {};
    for (const name of [...listOf(results.pass), ...listOf(results.fail)]) {
      const { vertex, role } = steps[`read data.${name}`];
      const probe = { vertex, member: role.member, isEarly: role.phase > index, isRequired: true };
      findings[name] = await gatekeeper.probe(probe, gate, () =>
        listOf(results.pass).includes(name) ? passed : failed,
      );
    }
    const verdict = gatekeeper.judge(gate);
    const down = verdict && [...verdict.failedMembers.map(nameOf), ...(verdict.hasFleetFailed ? ["cluster"] : [])];
    return { down: down?.join(", ") ?? "", serving: namesOf(serving.splice(0)), findings };
  };
}

it("passes on the findings of a check only if it has passed", async () => {
  const { findings } = await gatesOf({})(1, { pass: "h[0]", fail: "h[1]" });
  expect(findings).toEqual({ "h[0]": passed, "h[1]": nothingFound });
});

describe("the failed check of an unchanged member", () => {
  it("is not compared with that of a changed member", async () => {
    expect((await gatesOf({})(3, { pass: "h[0]", fail: "h[3]" })).down).toBe("");
  });

  it("stays excused if the same check passes for another member later", async () => {
    const gate = gatesOf({});
    await gate(1, { fail: "h[3]" });
    expect((await gate(2, { pass: "h[2]", fail: "h[3]" })).down).toBe("");
  });
});

describe("before a repair", () => {
  const interrupted = { records: { "n[0]": "begun", "n[1]": "begun" } };

  it("an interrupted member may be why the check of another fails", async () => {
    expect((await gatesOf(interrupted)(2, { fail: "h[0]" })).down).toBe("");
  });

  it("an interrupted member that works does not explain the failure of another", async () => {
    expect((await gatesOf(interrupted)(2, { pass: "h[1], p[1]", fail: "h[0]" })).down).toBe("n[0]");
  });

  it("an interrupted member does not explain why the cluster's check fails after it has passed", async () => {
    const gate = gatesOf(interrupted);
    await gate(1, { pass: "c" });
    expect((await gate(2, { fail: "c" })).down).toBe("cluster");
  });

  it("a new member of the same wave does not have to fail too", async () => {
    const changes = `${each("update n", 3)}, create n[3]`;
    const gate = gatesOf({ ...interrupted, changes, waves: ["n[0]", "n[1], n[3]", "n[2]"] });
    expect((await gate(2, { fail: "h[0]" })).down).toBe("");
  });
});

describe("a suspect is found in service", () => {
  const suspects = {
    changes: "replace n[0], replace n[1], no-op n[2], no-op n[3], create n[4]",
    tainted: "n[0], n[1]",
    records: { "data.h[2]": "failedRead" },
    waves: ["n[0], n[4]", "n[1]"],
  };

  it.each([
    { gate: 1, pass: "c", want: "n[0], n[1], n[2]" },
    { gate: 2, pass: "c", want: "n[1], n[2]" },
    { gate: 1, pass: "c", fail: "h[1]", want: "n[0], n[2]" },
    { gate: 1, pass: "h[0], h[1], p[1]", want: "n[1]" },
  ])("in gate $gate, if $pass passes and $fail fails: $want", async ({ gate, want, ...results }) => {
    expect((await gatesOf(suspects)(gate, results)).serving).toBe(want);
  });
});
