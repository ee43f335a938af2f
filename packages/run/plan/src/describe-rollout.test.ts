import { expect, it } from "vitest";
import { describeRollout, rolloutNote } from "./describe-rollout.js";
import type { Rollout } from "./rollout.js";

const range = (length: number) => Array.from({ length }, (_, index) => index);

it("names each member of a small fleet", () => {
  const rollout: Rollout = {
    label: "a.node",
    size: 1,
    waves: [
      { members: [{ address: "a.node[1]", standing: "damaged" }] },
      { members: [{ address: "a.node[0]", standing: "sound" }] },
    ],
    checks: ["data.http.health"],
    afterLastWave: ["a.balancer"],
    goneDuringWaves: ["a.balancer"],
  };
  expect(rolloutNote(rollout)).toBe(
    "Rollout of a.node: 2 waves, 1 member at a time. Wave 1: a.node[1] (damaged). Wave 2: a.node[0]. Checked between waves and at the end: data.http.health. Destroyed first, and gone during the waves: a.balancer. Only after the last wave: a.balancer.",
  );
});

it("is short for 1,000 members", () => {
  const waves = range(20).map((wave) => ({
    members: range(50).map((at) => ({ address: `a.node[${wave * 50 + at}]`, standing: "sound" as const })),
  }));
  const afterLastWave = [...range(1000).map((key) => `module.dns[${key}].a.record`), "a.balancer"];
  expect(
    describeRollout({ label: "a.node", size: 50, waves, checks: [], afterLastWave, goneDuringWaves: [] }, 4).lines,
  ).toEqual([
    "Wave 1: a.node[0], a.node[49] and 48 more",
    "Waves 2 to 18: 850 members",
    "Wave 19: a.node[900], a.node[949] and 48 more",
    "Wave 20: a.node[950], a.node[999] and 48 more",
    "Only after the last wave: 1,000 instances of module.dns.a.record, a.balancer",
  ]);
});
