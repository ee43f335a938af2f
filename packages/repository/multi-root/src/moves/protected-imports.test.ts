import { plan } from "@landform/engine";
import { expect, it } from "vitest";
import { applied, contextFor, planRequest } from "../../../../run/engine/src/testing/engine-fixture.js";
import { TestCloud } from "../../../../run/engine/src/testing/test-provider.js";
import { unprotectedImports } from "./protected-imports.js";

const forget = "removed {\nfrom = test_object.db\nlifecycle { destroy = false }\n}\n";
const importAs = (name, id) =>
  `import {\nto = test_object.${name}\nid = "${id}"\n}\nresource "test_object" "${name}" {}\n`;
const protect = (name, value = true) => `lifecycle "test_object.${name}" { prevent_destroy = ${value} }\n`;

/** The root `old` has `test_object.db` with the ID `id1`, and `spare` has another object. Each root is its code and its rules. */
async function errorsOf(roots) {
  const cloud = new TestCloud();
  const states = {};
  for (const name of ["old", "spare"])
    states[name] = (await applied('resource "test_object" "db" {}', { cloud })).state;
  const planned = Object.entries(roots).map(async ([name, [code, rules = ""]]) => {
    const context = await contextFor({ "main.tf": code, "landform.hcl": rules }, cloud);
    const { value } = await plan(context, { ...planRequest, priorState: states[name] ?? planRequest.priorState });
    return { name, project: { root: context.config }, plan: value };
  });
  return unprotectedImports(await Promise.all(planned)).map(
    ({ root, diagnostic }) => `${root.name}: ${diagnostic.detail.split(".")[0]}`,
  );
}

const refused = ["new: new imports objects that old forgets"];

it.each([
  ["no rule", { old: [forget, protect("db")], new: [importAs("main", "id1")] }, refused],
  [
    "a rule that is off",
    { old: [forget, protect("db")], new: [importAs("main", "id1"), protect("main", false)] },
    refused,
  ],
  ["a rule for the old name", { old: [forget, protect("db")], new: [importAs("main", "id1"), protect("db")] }, refused],
  ["a rule of its own", { old: [forget, protect("db")], new: [importAs("main", "id1"), protect("main")] }, []],
  ["no rule, from one that is off", { old: [forget, protect("db", false)], new: [importAs("main", "id1")] }, []],
  [
    "no rule, from an unprotected root",
    { old: [forget, protect("db")], spare: [forget], new: [importAs("main", "id2")] },
    [],
  ],
  [
    "no rule in the same root, which its own plan reports",
    { old: [forget + importAs("main", "id1"), protect("db")] },
    [],
  ],
])("an object that one root forgets, and another imports under %s", async (_, roots, want) => {
  expect(await errorsOf(roots)).toEqual(want);
});

it("allows a root to forget a protected object that no other imports", async () => {
  expect(await errorsOf({ old: [forget, protect("db")], new: [importAs("main", "id2")] })).toEqual([]);
});
