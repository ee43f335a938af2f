import { type CtyFunction, isFunctionError } from "@landform/cty";
import { hasFeature, languageOf } from "@landform/dialect";
import type { FunctionTable } from "@landform/hcl";
import { functionTable } from "@landform/lang";
import type { OperationContext } from "../operation.js";
import { type FunctionResults, requireConsistency } from "./consistent-functions.js";
import { type FileCall, interceptFileCalls } from "./file-calls.js";

/** When the functions are called. */
export interface FunctionMoment {
  /** Functions that give something else each time have a result only while a plan is carried out. */
  readonly isApply: boolean;
  /** When planning began; none: not known. */
  readonly planTime?: Date;
  readonly functionResults?: FunctionResults;
  readonly onFileCall?: (call: FileCall) => void;
}

/** The functions that expressions of a run can call. */
export function functionsFor(
  context: OperationContext,
  { isApply, planTime, functionResults, onFileCall }: FunctionMoment,
): FunctionTable {
  const crypto = context.functionAccess?.crypto;
  const check =
    functionResults && crypto && hasFeature(context.dialect, "consistentFileFunctions")
      ? requireConsistency(functionResults, crypto, context.dialect)
      : undefined;
  const intercepted = (plain: FunctionTable): FunctionTable => {
    const table = observed(plain, context);
    if (check === undefined && onFileCall === undefined) return table;
    return interceptFileCalls(table, (call) => {
      onFileCall?.(call);
      return check?.(call) ?? call.result;
    });
  };
  return intercepted(
    functionTable({
      dialect: languageOf(context.dialect),
      baseDirectory: context.directories.root,
      pureOnly: !isApply,
      ...context.functionAccess,
      // A template can read a file even if its own result is unknown, and so has no hash.
      inTemplates: intercepted,
      ...(planTime === undefined ? {} : { planTimestamp: planTime.getTime() }),
    }),
  );
}

function observed(table: FunctionTable, { onFunctionCall }: OperationContext): FunctionTable {
  if (onFunctionCall === undefined) return table;
  const get: FunctionTable["get"] = (name, dialect) => {
    const fn = table.get(name, dialect);
    if (fn === undefined) return undefined;
    const call: CtyFunction["call"] = (args, type) => {
      const result = fn.call(args, type);
      if (!isFunctionError(result)) onFunctionCall(name, args, result);
      return result;
    };
    return { ...fn, call };
  };
  return { ...table, get };
}
