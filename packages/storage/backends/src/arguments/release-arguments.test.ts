import { valueFromJson, valueToJson } from "@landform/cty";
import { impliedType } from "@landform/schema";
import { expect, it } from "vitest";
import { backendTypeNamed } from "../backend-types.js";
import { argumentsOfReleases } from "./release-arguments.js";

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
