import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { constraints, literalsFor, values } from "../testing/test-arbitraries.js";
import { conforms } from "../types/conformance.js";
import { withoutOptionalAttributes } from "../types/plain-type.js";
import type { Type } from "../types/type.js";
import { nullValue } from "../values/construct.js";
import type { Value } from "../values/value.js";
import { isConversionError } from "./conversion-error.js";
import { canConvert } from "./conversion-type.js";
import { convert } from "./convert.js";

const cases: fc.Arbitrary<readonly [Type, Value]> = constraints.chain((type) =>
  fc.oneof(literalsFor(type), values).map((value) => [type, value] as const),
);

/** Always the same cases, so that a failure stays until it is mended. */
const parameters = { seed: 4, numRuns: 3000 };

describe("convert, for any value and type", () => {
  it("gives a value of a type that conforms, or an error, and never throws", async () => {
    await fc.assert(
      fc.property(cases, ([type, value]) => {
        const result = convert(value, type);
        return isConversionError(result) || conforms(result.type, withoutOptionalAttributes(type));
      }),
      parameters,
    );
  });

  it("keeps null null and fails for no other reason than the types", async () => {
    await fc.assert(
      fc.property(cases, ([type, value]) => {
        const result = convert(nullValue(value.type), type);
        expect(result.kind).toBe(canConvert(value.type, type) ? "null" : "conversionError");
      }),
      parameters,
    );
  });
});
