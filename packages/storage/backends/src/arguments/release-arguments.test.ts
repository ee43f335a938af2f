import { string, valueFromJson, valueToJson } from "@landform/cty";
import { impliedType } from "@landform/schema";
import { expect, it } from "vitest";
import { backendTypeNamed } from "../backend-types.js";
import { argumentsOfReleases } from "./release-arguments.js";
import { optionalAttributes } from "./schema.js";

it.each([
  { version: "1.5.7", given: {}, isKept: false },
  { version: "1.5.7", given: { external_id: "e" }, isKept: true },
  { version: "1.11.4", given: {}, isKept: true },
])("keeps a newer member of a nested block for $version with $given: $isKept", ({ version, given, isKept }) => {
  const cos = backendTypeNamed("cos", "terraform");
  const config = valueFromJson(JSON.stringify({ assume_role: [{ role_arn: "r", ...given }] }), impliedType(cos.schema));
  const { value, type } = argumentsOfReleases(cos, config, [{ name: "terraform", version }]);
  const [block] = JSON.parse(valueToJson(value, type)).assume_role;
  expect([block.role_arn, "external_id" in block]).toEqual(["r", isKept]);
});

it("keeps all blocks of a set, which a provider's state store may have", () => {
  const replica = { nesting: "set", block: optionalAttributes({ region: string }), minItems: 0, maxItems: 0 } as const;
  const store = { name: "store", schema: { attributes: new Map(), blockTypes: new Map([["replica", replica]]) } };
  const given = { replica: [{ region: "east" }, { region: "west" }] };
  const config = valueFromJson(JSON.stringify(given), impliedType(store.schema));
  const { value, type } = argumentsOfReleases(store, config, [{ name: "terraform", version: "1.15.5" }]);
  expect(JSON.parse(valueToJson(value, type))).toEqual(given);
});
