import { objectValue, stringValue, tupleValue } from "@landform/cty";
import { expect, it } from "vitest";
import { endpointsOf } from "./provider-facts.js";

const object = (members) => objectValue(new Map(Object.entries(members)));

it("keeps the endpoints that hold objects, and not the one for signing in", () => {
  const block = object({ s3: stringValue("https://files.test/"), sts: stringValue("https://login.test") });
  expect(endpointsOf(object({ endpoints: tupleValue([block]) }))).toBe("https://files.test");
});
