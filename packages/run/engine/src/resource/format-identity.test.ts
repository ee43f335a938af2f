import { describe, expect, it } from "vitest";
import { plainValue, unknownText } from "../../../../language/schema/src/testing.js";
import { formatIdentity } from "./format-identity.js";

describe("formatIdentity", () => {
  it.each([
    [{ name: "a", region: null, zones: ["x", "y"] }, "name=a,region=<null>,zones=[x,y]"],
    [{ global: false, port: 443 }, "global=false,port=443"],
    [{ name: unknownText, zones: [] }, "name=<unknown>,zones=[]"],
  ])("%j is %s", (identity, want) => {
    expect(formatIdentity(plainValue(identity))).toBe(want);
  });
});
