import { parseAbsResourceInstance } from "@landform/addrs";
import { expect, it } from "vitest";
import { conditionEntries, readConditions } from "./stored-conditions.js";

const address = parseAbsResourceInstance('module.m["a b"].x_y.z[0]');

it.for([
  ["create", "objectIsGone"],
  ["delete-then-create", "valuesChange"],
])("stores a conditional %s and doubted objects", ([action, condition]) => {
  const change = { action };
  const deposed = { address, deposedKey: "01234567" };
  const plan = { changes: [{ address, change, condition }, deposed], doubtedObjects: [{ address }, deposed] };
  const entries = new Map(conditionEntries(plan).map(({ name, content }) => [name, content]));
  expect(readConditions(entries, { changes: [{ address, change }, deposed] })).toEqual(plan);
});

it("adds no entry to a plan without either", () => {
  expect(conditionEntries({ changes: [{ address }] })).toEqual([]);
});
