import { type CtyFunction, containsMark, type Value } from "@landform/cty";
import type { FunctionTable } from "@landform/hcl";
import { observed } from "./observed-function.js";

/** The same functions, which add each sensitive string that they return to `secrets`. */
export function notingSecrets(table: FunctionTable, secrets: Set<Value>): FunctionTable {
  return {
    names: () => table.names(),
    get(name) {
      const found = table.get(name);
      return found && noting(found, secrets);
    },
  };
}

function noting(inner: CtyFunction, secrets: Set<Value>): CtyFunction {
  return observed(inner, (_, result) => {
    if (result.kind === "known" && result.type.kind === "string" && containsMark(result, "sensitive"))
      secrets.add(result);
  });
}
