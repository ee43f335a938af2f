import { type CtyFunction, functionRefusal, isFunctionError } from "@landform/cty";
import { type FunctionOptions, functionTable } from "@landform/lang";
import { hasTofuFunctions, pinsNewerGzip, type Series } from "./pinned-release.js";
import type { UnitScope } from "./unit-scope.js";

/**
 * `base64gzip` with the bytes of the Terragrunt that the unit asks for, because other bytes would replace the resources
 * that use them. Terragrunt 1.2 has the compressor of OpenTofu 1.13.
 */
export function gzipFunction(
  builtIn: CtyFunction,
  options: Omit<FunctionOptions, "dialect">,
  scope: UnitScope | undefined,
  series: Series | undefined,
): CtyFunction {
  return {
    ...builtIn,
    call(args, type) {
      const pinned = scope && pinsNewerGzip(scope.directory, scope.evaluation.noteRead);
      if (!(pinned ?? hasTofuFunctions(series))) return builtIn.call(args, type);
      const result = functionTable({ ...options, dialect: "tofu-1.13" })
        .get("base64gzip")
        ?.call(args, type);
      if (result !== undefined && !isFunctionError(result)) return result;
      return functionRefusal(
        "Terragrunt 1.2 compresses more than 64 KiB to another result than landform. Compress the data in advance, and read it with filebase64",
      );
    },
  };
}
