import { attributeStep, dynamicUnknown, string } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { valueOfData } from "../../testing/value-of-data.js";
import { blockOf } from "./round.js";
import { passingNames, urgentReplacements } from "./urgent-replacements.js";

const schemaWith = (...names) => ({
  block: { attributes: new Map(names.map((name) => [name, { type: string, optional: true }])), blockTypes: new Map() },
});
const resourceTypes = new Map([
  ...["db", "vm", "net"].map((type) => [type, schemaWith("id", "name", "fixed")]),
  ["suffix", schemaWith("id", "fixed", "keepers")],
]);

function planned(block, action, before, after, more = {}) {
  const [type, name] = block.split(".");
  const address = { module: [], resource: { mode: "managed", type, name }, key: undefined };
  const change = { action, before: valueOfData(before), after: valueOfData(after) };
  return { address, provider: { provider: {} }, requiredReplace: [], change, ...more };
}

const created = (block) => planned(block, "create", null, { name: "web" });

/** A replacement that `fixed` forces. It is unknown unless `after` sets it. */
const replaced = (block, before, after = {}) =>
  planned(
    block,
    "delete-then-create",
    { fixed: "old", ...before },
    { ...before, fixed: dynamicUnknown, ...after },
    { reason: "replace_because_cannot_update", requiredReplace: [[attributeStep("fixed")]] },
  );

/** `dependencies` has all that each block depends on. `stored` has the attributes of existing objects. */
function roundWith({ changes, deferred = [], dependencies, stored = {} }) {
  const stateOf = (block) => {
    const current = { attributesJson: JSON.stringify(stored[block]), dependencies: dependencies[block] };
    return [{ instances: new Map([[undefined, { current, deposed: new Map() }]]) }];
  };
  return {
    blocks: new Map(Object.keys(dependencies).map((block) => [block, block])),
    run: {
      facts: new Map(Object.entries(dependencies).map(([block, names]) => [block, { dependencies: names }])),
      schemas: { get: () => ({ resourceTypes }) },
      state: { byConfigResource: new Map(Object.keys(stored).map((block) => [block, stateOf(block)])) },
      results: { changes, deferred, previousRun: { getObject: (address) => stored[blockOf({ address })] } },
    },
  };
}

const urgentIn = (round) => urgentReplacements(["net.source"], roundWith(round));
const later = (change, reason = "deferred_prereq") => ({ reason, change });

describe("the replacement of an object whose name a deferred one refers to", () => {
  const round = {
    changes: [replaced("db.shop", { name: "shop" }, { name: "store" })],
    deferred: [later(planned("vm.user", "update", {}, {}))],
    dependencies: { "net.source": ["db.shop"], "vm.user": ["db.shop"] },
    stored: { "vm.user": { database: "shop" } },
  };

  it("is urgent if the name changes and a source depends on it", () => expect(urgentIn(round)).toEqual(["db.shop"]));

  it.each([
    ["the name stays", { changes: [replaced("db.shop", { name: "shop" })] }],
    ["no source depends on it", { dependencies: { "vm.user": ["db.shop"] } }],
    ["the deferred object has another name", { stored: { "vm.user": { database: "other" } } }],
    ["nothing is deferred", { deferred: [] }],
    ["it is needed in any case", { changes: [replaced("db.shop", { name: "shop" }, { name: "store", fixed: "new" })] }],
  ])("is not urgent if %s", (_, difference) => expect(urgentIn({ ...round, ...difference })).toEqual([]));
});

describe("the replacement of an object whose name a new one may take", () => {
  const old = (fixed = "net-1") => replaced("vm.old", { name: "web", fixed }, { name: "web-old" });
  const parent = replaced("net.parent", { id: "net-1" });
  const other = replaced("net.other", { id: "net-2" });
  const round = {
    changes: [created("vm.new"), other, parent, old()],
    dependencies: { "net.source": ["net.parent"], "vm.old": ["vm.new", "net.parent"] },
  };
  const withOld = (change) => ({ changes: [created("vm.new"), other, parent, change] });

  it.each([
    ["it is bound to a parent that a source replaces", {}, ["vm.old"]],
    ["the parent's ID is a part of the forcing argument", withOld(old("north:net-1")), ["vm.old"]],
    ["the forcing argument only starts like that ID", withOld(old("net-10")), []],
    ["it has the ID of an object that is not its parent", withOld(old("net-2")), []],
    ["no source depends on the parent", { dependencies: { "vm.old": ["vm.new", "net.parent"] } }, []],
    [
      "a second parent may yet stay",
      { dependencies: { "net.source": ["net.parent"], "vm.old": ["vm.new", "net.parent", "net.other"] } },
      [],
    ],
    ["it has no parent that is replaced", { changes: [created("vm.new"), old()] }, []],
  ])("if %s", (_, difference, want) => expect(urgentIn({ ...round, ...difference })).toEqual(want));

  it.each([
    ["it and a source depend on the suffix", ["suffix.random"], ["suffix.random"], ["suffix.random"]],
    ["only it depends on the suffix", ["suffix.random"], [], []],
    ["only a source depends on the suffix", [], ["suffix.random"], []],
  ])("makes a new suffix urgent or not, if %s", (_, ofOld, ofSource, want) => {
    const changes = [created("vm.new"), replaced("suffix.random", { id: "7f" }), old()];
    expect(urgentIn({ changes, dependencies: { "net.source": ofSource, "vm.old": ["vm.new", ...ofOld] } })).toEqual(
      want,
    );
  });
});

describe("a name may pass to a new object", () => {
  const old = (name = "web-old") => replaced("vm.old", { name: "web" }, { name });
  const round = { changes: [created("vm.new"), old()], dependencies: { "vm.old": ["net.other", "vm.new"] } };

  it.each([
    ["the old object is renamed", true, {}],
    ["its next name is unknown", true, { changes: [created("vm.new"), old(dynamicUnknown)] }],
    ["both are deferred", true, { changes: [], deferred: [later(created("vm.new")), later(old())] }],
    ["it keeps its name", false, { changes: [created("vm.new"), old("web")] }],
    ["it does not depend on the new object", false, { dependencies: {} }],
    ["the new object has another type", false, { changes: [created("net.other"), old()] }],
    ["the other object is only updated", false, { changes: [planned("vm.new", "update", {}, {}), old()] }],
    ["the other object had vanished", false, { stored: { "vm.new": {} } }],
    [
      "the other block's instances are unknown",
      false,
      { changes: [old()], deferred: [later(created("vm.new"), "instance_count_unknown")] },
    ],
  ])("if %s: %s", (_, passes, difference) => {
    expect(passingNames(roundWith({ ...round, ...difference })).map(blockOf)).toEqual(passes ? ["vm.old"] : []);
  });
});
