import { expect, it } from "vitest";
import { waveOf } from "./run-waves.js";

const members = ["a.node[1]", 'module.node["eu. west"]', "module.node[1]"];
const waves = new Map(members.map((address, index) => [address, { first: { number: index + 1, count: 3 } }]));

it.each([
  ["a.node[1]", 1],
  ["a.node[1] (deposed 00c0ffee)", 1],
  ['module.node["eu. west"].a.disk[0]', 2],
  ["module.node[1].module.inner.a.b", 3],
  ["a.node[10]", undefined],
  ["module.other.a.node[1]", undefined],
])("%s is in wave %s", (address, want) => {
  expect(waveOf(waves, address)?.first.number).toBe(want);
});
