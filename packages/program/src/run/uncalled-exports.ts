// Whoever exports a function that nothing uses expects it to be called, and would get an empty configuration.
import path from "node:path";
import type { Diagnostic } from "@landform/diagnostics";
import { type Loader, realPathOf } from "@landform/typescript";
import { isPlainObject, isSymbolic } from "../api/real-values.js";
import { isCallable } from "../guard/call.js";
import { mayReachDeclaration } from "../guard/failed-calls.js";
import { isOwnFunction } from "../guard/function-text.js";

type Exports = Readonly<Record<string, unknown>>;

interface Ending {
  readonly loader: Loader;
  /** The functions that the program has called or passed on. */
  readonly used: WeakSet<object>;
  /** It has declared nothing. */
  readonly isEmpty: boolean;
}

/** For the program's `*.tf.ts` files, and for the default exports of the files that it only runs. */
export function uncalledExports(entries: ReadonlyMap<string, Exports>, ending: Ending): readonly Diagnostic[] {
  const realPaths = new Set([...entries.keys()].map(realPathOf));
  const others = ending.loader.modules.bareImports
    .all()
    .filter(([file, exports]) => !realPaths.has(file) && declares(exports.default));
  return [
    ...[...entries].flatMap(([file, exports]) =>
      uncalledIn(file, exports, ending, "move it to a file whose name does not end in .tf.ts"),
    ),
    ...others.flatMap(([file, exports]) => uncalledIn(file, { default: exports.default }, ending, "remove it")),
  ];
}

function uncalledIn(
  file: string,
  exports: Exports,
  { loader, used, isEmpty }: Ending,
  remedy: string,
): readonly Diagnostic[] {
  const realPath = realPathOf(file);
  return Object.entries(exports).flatMap(([name, value]): readonly Diagnostic[] => {
    const direct = name === "default" ? membersOfDefault(value, isEmpty) : [value];
    const listed = Array.isArray(value) ? value : isPlainObject(value) ? Object.values(value) : [];
    const functions = [...direct, ...listed.filter(declares)]
      .filter(isCallable)
      .filter((member) => !isSymbolic(member));
    if (functions.length === 0 || functions.some((member) => used.has(member))) return [];
    if (loader.modules.names.isImported(realPath, name)) return [];
    const source = loader.files.add(realPath);
    const at = source.text.search(new RegExp(`\\bexports?\\b(?: =|.*\\b${name.replaceAll("$", "\\$")}\\b)`));
    const detail = `landform runs ${path.basename(file)} from top to bottom, and calls none of its exports. Call the function, or ${remedy}.`;
    const subject = source.rangeOfLine(source.lineAt(Math.max(at, 0)));
    return [{ severity: "error", summary: "Exported function is never called", detail, subject }];
  });
}

function declares(value: unknown): boolean {
  return isOwnFunction(value) && mayReachDeclaration(value);
}

/** An instance has often done its work in its constructor, so its methods count only if the program `isEmpty`. */
function membersOfDefault(value: unknown, isEmpty: boolean): readonly unknown[] {
  if (isPlainObject(value)) return Object.values(value);
  if (!isEmpty || typeof value !== "object" || value === null || !isOwnFunction(value.constructor)) return [value];
  const { constructor: _, ...methods } = Object.getOwnPropertyDescriptors(Object.getPrototypeOf(value));
  return [...Object.values(value), ...Object.values(methods).map((member) => member.value)];
}
