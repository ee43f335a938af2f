import path from "node:path";
import { asString, type CtyFunction, callFunction, isWhollyKnown, type Value, withoutMarks } from "@landform/cty";
import type { FunctionTable } from "@landform/hcl";
import type { ConfigFile } from "./config-file.js";
import type { Evaluation } from "./evaluation.js";
import { observed } from "./observed-function.js";
import { unitError } from "./section.js";

/**
 * Terragrunt starts a relative path in the directory of its process. That is the unit's only in a command for one unit,
 * so elsewhere the intended result is not known. The error is reported directly, because `try` must not hide it.
 */
export function abspathFunction(evaluation: Evaluation, file: ConfigFile): CtyFunction | undefined {
  const directory = path.dirname(evaluation.unitFile);
  const { startDirectory = directory, builtIns, diags } = evaluation;
  const abspath = builtIns(directory).get("abspath");
  if (abspath === undefined || startDirectory === directory) return abspath;
  return observed(abspath, ([given]) => {
    if (given?.kind !== "known" || path.isAbsolute(asString(withoutMarks(given).value))) return;
    const detail = `${file.path} passes a relative path to abspath(). Terragrunt starts it in the unit, but with "run --all" where it was launched. Put "\${get_terragrunt_dir()}/" before the path.`;
    diags.add(unitError("Ambiguous relative path", detail));
  });
}

export const readsFiles = /^(?:file|templatefile$|read_|sops_decrypt_file$|find_in_parent_folders$|mark_as_read$)/;

/** The function `name`. If it reads files, it tells `evaluation` when their paths are unknown. */
export function notingUnknownPaths(name: string, functions: Pick<FunctionTable, "get">, evaluation: Evaluation) {
  const found = functions.get(name);
  if (found === undefined || !readsFiles.test(name)) return found;
  return observed(found, (args) => {
    const paths = name === "fileset" ? args : args.slice(0, 1);
    const isLateTemplate = name === "templatefile" && !args.every(isWhollyKnown);
    if (paths.some(({ kind }) => kind === "unknown") || (isLateTemplate && readsOthers(paths, functions)))
      evaluation.noteUnknownPath();
  });
}

function readsOthers(template: readonly Value[], functions: Pick<FunctionTable, "get">): boolean {
  const read = functions.get("file");
  const text = read && callFunction(read, template);
  return text?.kind === "known" && /\bfile\w*\s*\(/.test(asString(withoutMarks(text).value));
}
