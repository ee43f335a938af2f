import { describe, expect, it } from "vitest";
import { each, nameOf, rolloutOf, rule } from "../../../../../../../tests/support/rollout-notation.js";
import { nothingFound } from "../../../resource/findings.js";
import { cutGraph } from "./cut-graph.js";
import { waveExecutor } from "./wave-executor.js";

/** Run the vertex `name` in `phase`. Returns what it has asked of the rollout, and its findings. */
async function runIn(setup, phase: string, name: string, { findings = nothingFound, isKnown = true } = {}) {
  const { timetable, steps, phaseNames } = rolloutOf(setup);
  const calls: string[] = [];
  const logged = (call: string, result?: unknown) => () => {
    calls.push(call);
    return result;
  };
  const probe = ({ member, isEarly, isRequired }, _gate, read) => {
    const notes = [member ? nameOf(member) : "cluster", isEarly && "early", isRequired && "required"];
    calls.push(`probe ${notes.filter(Boolean).join(" ")}`);
    return read();
  };
  const index = phaseNames.indexOf(phase);
  const execute = waveExecutor(cutGraph(timetable, index), index, {
    timetable,
    run: { modules: { forgetCall: logged("forget call") } },
    execute: logged("run", findings),
    executeFinally: logged("run finally", findings),
    values: { keep: logged("keep"), afterExpansion: logged("restore", []) },
    early: { record: logged("record arguments", isKnown) },
    gatekeeper: { probe },
  });
  return { findings: await execute(steps[name].vertex), calls: calls.join(", ") };
}

describe("a wave", () => {
  const setup = {
    changes: `${each("update n", 2)}, ${each("update f", 2)}, update g[0], no-op same[0], delete old[0]`,
    rules: [rule("n", 1, "f, g, same, old")],
    after: {
      "resource n": each("update n", 2),
      "moduleCall m": "resource n",
      "check k": "resource n",
      "expansion f": "moduleCall m, check k",
      "update f[0]": "expansion f",
      "update f[1]": "expansion f",
      "update g[0]": "resource n",
      "no-op same[0]": "expansion f",
      "destroy old[0]": "expansion f",
    },
  };

  it.each([
    [1, "update n[0]", "run finally, keep"],
    [1, "update n[1]", ""],
    [1, "check k", ""],
    [1, "resource n", "run"],
    [2, "resource n", "run finally, keep"],
    [1, "moduleCall m", "forget call, run"],
    [2, "moduleCall m", "forget call, run finally"],
    [1, "expansion f", "run, restore"],
    [1, "update f[0]", "record arguments, run finally, keep"],
    [2, "update f[1]", "run finally, keep"],
    [1, "update g[0]", "run finally, keep"],
    [1, "no-op same[0]", "run finally, keep"],
    [1, "destroy old[0]", "run finally"],
  ])("with the number %i does for %s: %s", async (wave, name, want) => {
    expect((await runIn(setup, `n wave ${wave}`, name)).calls).toBe(want);
  });

  it("does not apply an object whose argument needs a later wave", async () => {
    expect(await runIn(setup, "n wave 1", "update f[0]", { isKnown: false })).toMatchObject({
      calls: "record arguments, keep",
      findings: { diagnostics: [{ summary: "Value of a later member is not available" }], effects: [] },
    });
  });
});

const checked = {
  changes: `${each("update n", 3)}, no-op n[3], no-op n[4], ${each("read data.h", 5)}, read data.c, read data.in`,
  rules: [rule("n", 1, "data.h, data.c")],
  waves: ["n[0]", "n[1]", "n[2]", "n[3]"],
  after: {
    "local a": "update n[2]",
    "read data.in": "update n[2]",
    "read data.h[4]": "update n[2]",
    "read data.c": "local a, read data.in",
    "update n[0]": "local a",
  },
};

describe("a gate", () => {
  it.each([
    [1, "read data.c", "probe cluster required, run"],
    [1, "read data.h[0]", "probe n[0] early, run"],
    [3, "read data.h[0]", "probe n[0], run"],
    [1, "read data.h[3]", "probe n[3], run"],
    [1, "read data.h[4]", "probe n[4] required, run"],
    [1, "read data.in", "run"],
    [1, "local a", "run"],
  ])("before wave %i does for %s: %s", async (gate, name, want) => {
    expect((await runIn(checked, `n gate ${gate}`, name)).calls).toBe(want);
  });
});

describe("of the findings that a later phase repeats", () => {
  const effects = ["namedValue", "instanceValue", "object", "check", "outputChange"];
  const values = ["namedValue", "instanceValue", "object"];

  it.each([
    { of: "local a", phase: "n wave 1", found: ["warning", "error"], want: ["error", ...values] },
    { of: "local a", phase: "n gate 1", found: ["warning", "error"], want: values },
    { of: "read data.c", phase: "n gate 1", found: ["warning"], want: ["instanceValue"] },
    { of: "read data.h[0]", phase: "n gate 3", found: ["warning"], want: [] },
    {
      of: "read data.c",
      phase: "n gate 1",
      found: ["warning", "error"],
      want: ["warning", "error", "namedValue", "instanceValue", "check", "outputChange"],
    },
  ])("$of with $found in $phase keeps $want", async ({ of, phase, found, want }) => {
    const { findings } = await runIn(checked, phase, of, {
      findings: { diagnostics: found.map((severity) => ({ severity })), effects: effects.map((kind) => ({ kind })) },
    });
    const kept = [...findings.diagnostics.map(({ severity }) => severity), ...findings.effects.map(({ kind }) => kind)];
    expect(kept).toEqual(want);
  });
});
