import { expect, it } from "vitest";
import { graphOf } from "../link/link-roots.js";
import { withoutProtectedUnits } from "./protected-units.js";

const dependencies = { network: [], subnet: ["network"], db: ["subnet"], app: ["db"], other: [] };
const names = Object.keys(dependencies);

it.each([
  { protects: [], destroyed: names },
  { protects: ["db"], destroyed: ["app", "other"] },
  { protects: ["network", "other"], destroyed: ["subnet", "db", "app"] },
])("a destroy leaves the units with prevent_destroy, and all that they need: $protects", ({ protects, destroyed }) => {
  const unit = (name) => ({ described: { settings: { preventsDestroy: protects.includes(name) } } });
  const roots = new Map(names.map((name) => [name, { name, unit: unit(name) }]));
  const set = { roots, selected: names, graph: graphOf(names, (name) => dependencies[name]) };
  const said = [];
  expect(withoutProtectedUnits(set, { report: (_, found) => said.push(...found) }).selected).toEqual(destroyed);
  expect(said).toMatchObject(protects.length === 0 ? [] : [{ summary: "Protected units are not destroyed" }]);
});
