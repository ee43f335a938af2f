import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { compactJson, indentJson } from "./json-layout.js";

describe("compactJson", () => {
  it.each([
    { json: `{ "a" : [ 1 , 2 ] }`, want: `{"a":[1,2]}` },
    { json: `"a b\\" c"`, want: `"a b\\" c"` },
    { json: `"<a>&\u2028"`, want: `"\\u003ca\\u003e\\u0026\\u2028"` },
    { json: `"\\/\\u003c"`, want: `"\\/\\u003c"` },
    { json: `[1.50, 1e5]`, want: `[1.50,1e5]` },
  ])("$json", ({ json, want }) => {
    expect(compactJson(json)).toBe(want);
  });
});

describe("indentJson", () => {
  it.each([
    { json: `1`, want: `1` },
    { json: `{ }`, want: `{}` },
    { json: `[[],{}]`, want: `[\n    [],\n    {}\n  ]` },
    { json: `{"a":1,"b":[true]}`, want: `{\n    "a": 1,\n    "b": [\n      true\n    ]\n  }` },
    { json: `{\n    "a": 1\n  }`, want: `{\n    "a": 1\n  }` },
    { json: `["a,{\\"b", "<"]`, want: `[\n    "a,{\\"b",\n    "\\u003c"\n  ]` },
  ])("$json", ({ json, want }) => {
    expect(indentJson(json, 1)).toBe(want);
  });

  it("agrees with JSON.stringify, whatever the layout of its input", async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), fc.constantFrom("", " ", "  ", "\t"), (value, indent) => {
        const format = (space: string) => JSON.stringify(value, null, space).replace(/[<>&\u2028\u2029]/g, "x");
        expect(indentJson(`${indent}${format(indent)}${indent}`, 0)).toBe(format("  "));
        expect(compactJson(`${format(indent)}${indent}`)).toBe(format(""));
      }),
      { numRuns: 500 },
    );
  });
});
