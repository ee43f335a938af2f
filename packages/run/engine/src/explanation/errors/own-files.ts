import path from "node:path";
import { isRemote } from "../../evaluate/deprecation.js";
import type { LiveModule } from "../../evaluate/live-module.js";
import type { OperationContext } from "../../operation.js";
import type { Line } from "./source.js";

const unitCopies = ".terragrunt-cache";
const downloadDirectories = [".terraform", "node_modules"];
const generatedDirectories = [unitCopies, ".terragrunt-stack", "cdktf.out"];

/** Whether the user maintains the file, as far as its path tells. A root may itself be inside `node_modules`. */
export function isOwnFile(filename: string, { directories }: OperationContext): boolean {
  if (filename === "" || filename.startsWith("<")) return false;
  const has = (file: string, names: readonly string[]) => file.split(path.sep).some((step) => names.includes(step));
  return (
    !has(path.relative(directories.root, filename), downloadDirectories) &&
    !has(path.resolve(filename), generatedDirectories)
  );
}

/** The name in messages of a file that a function of `module` has read. Undefined unless the user maintains it. */
export function ownDataFile(given: string, module: LiveModule, context: OperationContext): string | undefined {
  const filename = path.isAbsolute(given) ? given : path.posix.join(context.directories.root, given);
  const isDownloaded = isRemote(module) && !path.relative(module.node.module.directory, filename).startsWith("..");
  return !isDownloaded && isOwnFile(filename, context) ? filename : undefined;
}

/** The place of a unit's input is relative to the unit. That is right for a run inside the unit or its working copy. */
export function placeOfInput({ filename, line }: Line, { directories: { root } }: OperationContext): Line {
  return { filename: path.posix.join(root.split(unitCopies)[0] ?? "", filename), line };
}
