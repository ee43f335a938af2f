import { DiagnosticList, limits } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { admitInstances, tallyOf } from "./instance-limit.js";

describe("the instances of a walk", () => {
  const { resourceInstances, moduleInstances } = limits;
  const count = (size) => ({ kind: "count", count: size });
  const full = ["resource", "a", count(resourceInstances)];

  it.each([
    ["as many resources as the limit", [full], true],
    ["one more, in a plain block", [full, ["resource", "b", { kind: "single" }]], false],
    ["one more, by for_each", [full, ["resource", "b", { kind: "forEach", values: new Map([["k", 1]]) }]], false],
    ["an empty for_each", [full, ["resource", "b", { kind: "forEach", values: new Map() }]], true],
    ["a disabled block", [full, ["resource", "b", { kind: "disabled" }]], true],
    ["the same block again", [full, full], true],
    ["as many modules as their own limit", [full, ["module", "m", count(moduleInstances)]], true],
    ["one module more", [["module", "m", count(moduleInstances + 1)]], false],
  ])("%s", (_, blocks, fits) => {
    const [run, diags] = [{}, new DiagnosticList()];
    const admit = ([kind, address, repetition]) => admitInstances(run, { kind, address, block: {} }, repetition, diags);
    expect([blocks.every(admit), tallyOf(run).isPastLimit]).toEqual([fits, !fits]);
    expect(diags.items.map(({ summary }) => summary)).toEqual(fits ? [] : ["Too many instances"]);
  });
});
