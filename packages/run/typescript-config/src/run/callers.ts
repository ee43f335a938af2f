// Finds the calling line in the frames of the current stack.

import path from "node:path";
import { fileURLToPath } from "node:url";
import { type FunctionCopies, runningFrames, type SourceLine, type UserFiles } from "@landform/typescript-loader";
import type { CallingLine, ComponentScope } from "../api/shared.js";

/** The innermost frame of the current stack that is in a user's file. A declaration finds it within the first limit. */
export function callerIn(files: UserFiles): (SourceLine & { readonly realPath: string }) | undefined {
  for (const limit of [16, 100]) {
    for (const frame of runningFrames(limit, callerIn)) {
      const realPath = frame.getFileName() ?? "";
      const line = files.lineOf(realPath, frame.getLineNumber() ?? 1, frame.getColumnNumber() ?? 1);
      if (line !== undefined) return { ...line, realPath };
    }
  }
  return undefined;
}

/** The user's line that is running, and then the calls that led to it, without the imports that led to their files. */
export function callingLines(files: UserFiles): readonly CallingLine[] {
  const lines: CallingLine[] = [];
  for (const frame of runningFrames(100, callingLines)) {
    const realPath = frame.getFileName() ?? "";
    const found = files.lineOf(realPath, frame.getLineNumber() ?? 1, frame.getColumnNumber() ?? 1);
    if (found === undefined) continue;
    if (lines.length > 0 && found.file.text.startsWith("import ", found.file.startOfLine(found.line))) break;
    lines.push({ ...found, realPath });
  }
  return lines;
}

/** Those of `lines` that may have passed values to the first: the callers of components, and calls from other files. */
export function passingLines(
  lines: readonly CallingLine[],
  component: ComponentScope | undefined,
): readonly CallingLine[] {
  const passing = lines.filter((line, index) => index > 0 && line.file !== lines[index - 1]?.file);
  for (let each = component; each !== undefined; each = each.outer) passing.push(...each.lines.slice(1, 2));
  return lines.slice(1).filter((line) => passing.some((each) => isSameLine(each, line)));
}

export function isSameLine(a: CallingLine, b: CallingLine): boolean {
  return a.file === b.file && a.line === b.line;
}

/** The file and line of the user's innermost code on the stack, if Node has loaded that code, and not the loader. */
export function uncheckedCaller(files: UserFiles, copies: FunctionCopies): string | undefined {
  if (!copies.isApart) return undefined;
  for (const limit of [10, 100]) {
    for (const frame of runningFrames(limit, uncheckedCaller)) {
      const name = frame.getFileName();
      if (frame.isAsync() || (name && files.lineOf(name, 1) !== undefined)) return undefined;
      if (!name || name.startsWith("node:")) continue;
      const file = name.startsWith("file:") ? fileURLToPath(name) : name;
      if (copies.isUsersFile(file)) return `${path.basename(file)}:${frame.getLineNumber()}`;
    }
  }
  return undefined;
}
