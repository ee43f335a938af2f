import { hasFeature, languageOf } from "@landform/dialect";
import type { FunctionTable } from "@landform/hcl";
import { functionTable } from "@landform/lang";
import type { OperationContext } from "../operation.js";
import { type FunctionResults, withConsistentFiles } from "./consistent-functions.js";

/** When the functions are called. */
export interface FunctionStage {
  /** Functions that give something else each time have a result only while a plan is carried out. */
  readonly isApply: boolean;
  /** When planning began; none: not known. */
  readonly planTime?: Date;
  readonly functionResults?: FunctionResults;
}

/** The functions that expressions of a run can call. */
export function functionsFor(
  context: OperationContext,
  { isApply, planTime, functionResults }: FunctionStage,
): FunctionTable {
  const crypto = context.functionAccess?.crypto;
  const checked = (table: FunctionTable): FunctionTable =>
    functionResults && crypto && hasFeature(context.dialect, "consistentFileFunctions")
      ? withConsistentFiles(table, functionResults, crypto)
      : table;
  return checked(
    functionTable({
      dialect: languageOf(context.dialect),
      baseDirectory: context.directories.root,
      pureOnly: !isApply,
      ...context.functionAccess,
      // A template can read a file even if its own result is unknown, and so has no hash.
      inTemplates: checked,
      ...(planTime === undefined ? {} : { planTimestamp: planTime.getTime() }),
    }),
  );
}
