import { expect, it } from "vitest";
import { gatherLostObjects, withLostObject, withRootOfLostObject } from "./lost-object.js";

const error = { severity: "error", summary: "Canceled", detail: "" };

it("a single object keeps its advice in its error", () => {
  const diagnostics = [error, withLostObject(error, "a.b")];
  expect(gatherLostObjects(diagnostics, 78)).toEqual({ diagnostics, list: "" });
});

it("several objects are listed in order, and each error keeps its other advice", () => {
  const first = withLostObject(error, "a.b[10]");
  const inRoot = withRootOfLostObject(withLostObject(error, "a.b[2]"), "app");
  const given = [{ ...first, note: `${first.note}\n\nReplace it.` }, error, withLostObject(error, "a.b[9]")];
  const { diagnostics, list } = gatherLostObjects(given, 78);
  expect(diagnostics.map(({ note }) => note)).toEqual(["Replace it.", undefined, undefined]);
  expect(list).toBe(`
These objects may have been created, but are not in the state:
  - a.b[9]
  - a.b[10]

Look for them before you apply again, and import them or delete them by hand.
`);
  expect(gatherLostObjects([first, inRoot], 78).list).toContain("\n  - [app] a.b[2]\n");
});
