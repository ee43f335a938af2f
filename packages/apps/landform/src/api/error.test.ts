import { withLostObject } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { errorDiagnostic, LandformError } from "./error.js";

it("the message lists once every object that may exist, even those whose errors it only counts", () => {
  const errors = Array.from({ length: 25 }, (_, key) => withLostObject(errorDiagnostic("Canceled", ""), `a.b[${key}]`));
  const { message, diagnostics } = new LandformError(errors);
  expect(message.match(/may have been created/g)).toHaveLength(1);
  expect(message.match(/^ {2}- a\.b/gm)).toHaveLength(25);
  expect(diagnostics).toEqual(errors);
});
