import { noBytes } from "@landform/diagnostics";
import { expect, it } from "vitest";
import {
  defers,
  formatEffect,
  object,
  scriptedInstance,
  stored,
} from "../../../../../../tests/support/scripted-instance.js";
import { deferEffects, deferIfAsked } from "./defer-effects.js";

const refreshed = { kind: "object", in: "refreshed", object: stored({ id: "1" }) };
const unread = { kind: "unread" };

function changeWith(more = {}) {
  const change = { action: "update", before: object({ id: "1" }), after: object({ id: "2" }), ...more };
  return { kind: "change", change: { change, requiredReplace: [], private: noBytes } };
}

it.each([
  [
    "a change, and keeps the other effects",
    [refreshed, changeWith(), unread],
    ["refreshed {id=1}", "unread", "deferred test_a.a for absent_prereq: update {id=1} -> {id=2}"],
  ],
  [
    "an import, which leaves nothing in the state",
    [refreshed, changeWith({ importing: { id: "1" } }), unread],
    ["unread", "deferred test_a.a for absent_prereq: update {id=1} -> {id=2}; import 1"],
  ],
  [
    "a read if there is no change",
    [refreshed],
    ["refreshed {id=1}", "deferred test_a.a for absent_prereq: read null -> ?"],
  ],
])("defers %s", async (_, effects, want) => {
  const { instance } = await scriptedInstance("", { allowsDeferral: true });
  instance.block.deferrals.record(defers);
  expect(deferIfAsked(instance, effects).map(formatEffect)).toEqual(want);
});

it.each([true, false])("defers nothing unless the provider asks (allowed: %s)", async (allowsDeferral) => {
  const { instance } = await scriptedInstance("", { allowsDeferral });
  const effects = [refreshed, changeWith()];
  expect(deferIfAsked(instance, effects)).toEqual(effects);
});

it("defers an unexpanded block under the given address", async () => {
  const { instance } = await scriptedInstance();
  expect(deferEffects(instance, [], "instance_count_unknown", "test_a.a[*]").map(formatEffect)).toEqual([
    "deferred test_a.a[*] for instance_count_unknown: read null -> ?",
  ]);
});
