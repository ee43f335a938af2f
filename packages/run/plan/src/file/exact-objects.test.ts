import { emptyState } from "@landform/state";
import { expect, it } from "vitest";
import { exactObjectEntries, withExactObjects } from "./exact-objects.js";

function stateWith(current) {
  const resource = { mode: "data", type: "local_file", name: "a" };
  const instances = new Map([
    [0, { current }],
    [1, { current: { attributesJson: "{}" } }],
  ]);
  return { ...emptyState, resources: new Map([["data.local_file.a", { module: [], resource, instances }]]) };
}

const stored = { attributesJson: String.raw`{"content":"\ufffd"}` };

it("gives an object of a saved plan its bytes back", () => {
  const exact = stateWith({ ...stored, exactJson: '{"content":"\udcfc"}' });
  const entries = new Map(exactObjectEntries(exact).map(({ name, content }) => [name, content]));
  expect(withExactObjects(stateWith(stored), entries)).toEqual(exact);
});

it("writes no entry for a state whose strings are UTF-8", () => {
  expect(exactObjectEntries(stateWith(stored))).toEqual([]);
});

it.each(["{", '{"version":2,"objects":{}}', '{"version":1,"objects":{"a":1}}'])("rejects the entry %s", (text) => {
  const entries = new Map([["landform-exact-objects.json", Buffer.from(text)]]);
  expect(withExactObjects(stateWith(stored), entries)).toBeUndefined();
});
