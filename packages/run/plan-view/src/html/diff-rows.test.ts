import { number, objectOf, setOf, string } from "@landform/cty";
import { expect, it } from "vitest";
import { reviewItems } from "../review/review-items.js";
import { diffRows } from "./diff-rows.js";

const attributes = new Map([
  ["port", { type: number }],
  ["token", { type: string }],
]);
const schema = {
  attributes: new Map([["ingress", { type: setOf(objectOf({ port: number, token: string })) }]]),
  blockTypes: new Map([
    ["rule", { nesting: "set", minItems: 0, maxItems: 0, block: { attributes, blockTypes: new Map() } }],
  ]),
};

it.each(["ingress", "rule"])("pairs the elements of the set %s, without its secrets", (name) => {
  const [before, after] = [80, 81].map((port) => ({ [name]: [{ port, token: "hush" }] }));
  const sensitive = { [name]: [{ token: true }] };
  const change = {
    actions: ["update"],
    before,
    after,
    after_unknown: {},
    before_sensitive: sensitive,
    after_sensitive: sensitive,
  };
  const document = { resource_changes: [{ address: "a.b", mode: "managed", type: "a", name: "b", change }] };
  const [item] = reviewItems({ document, dialect: "tofu", mode: "normal", schemaOf: () => schema });
  const rows = diffRows(item).map(
    (row) => `${row.action} ${row.path} ${(row.before ?? row.after).text.replace(/\s+/g, " ")}`,
  );
  expect(rows).toEqual([`update ${name}[0].port 80`, `no-op ${name}[0].token (sensitive value)`]);
});
