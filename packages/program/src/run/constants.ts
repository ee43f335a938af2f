// A declaration has only the number and the inputs of a deferred call. Its result also depends on the constants that it was
// given or has captured, which may come from the environment or a file. A saved plan stores a digest of those.
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type Loader, realPathOf } from "@landform/typescript";
import { stateOfBuiltIn } from "../api/built-in-values.js";
import { replacePlaceholders } from "../api/placeholder.js";
import { expressionOf } from "../api/reference.js";
import { ownParts } from "../guard/captures.js";
import { keptBy } from "../guard/hidden-state.js";
import type { Program } from "./program.js";

/** One digest for each call. An object counts for the first call that uses it, which keeps the cost linear. */
export function constantsOf({ computations }: Program, moduleDirectory: string, loader: Loader): readonly string[] {
  const directory = realPathOf(moduleDirectory);
  const seen = new Map<object, number>();
  return computations.map(({ constants }) => {
    const hash = createHash("sha256");
    const parts = [constants?.()];
    for (const part of parts) {
      const text = textOf(part, seen, directory);
      hash.update(`${text.length}:${text}`);
      if (Object(part) !== part || expressionOf(part) !== undefined || seen.has(Object(part))) continue;
      seen.set(Object(part), seen.size);
      const inner = partsOf(Object(part), loader);
      hash.update(`${inner.length}`);
      for (const each of inner) parts.push(each);
    }
    return hash.digest("base64url").slice(0, 11);
  });
}

function partsOf(value: object, { files, isolation, modules }: Loader): readonly unknown[] {
  if (value !== isolation.env)
    return modules.isSharedState(value) || modules.isAmbient(value) ? [] : [...ownParts(value), keptBy(value)?.args];
  // Two jobs never have the same environment, so only the variables count that the program names.
  const texts = Array.from(files.sources.values(), (bytes) => Buffer.from(bytes).toString());
  const words = new Set(texts.join("\n").match(/\b[A-Z]\w*/g));
  return Object.entries(isolation.env)
    .filter(([name]) => words.has(name))
    .map((variable) => variable.join("="))
    .sort();
}

function textOf(value: unknown, seen: ReadonlyMap<object, number>, directory: string): string {
  if (typeof value === "string") return JSON.stringify(withoutLocation(replacePlaceholders(value, String), directory));
  if (value instanceof RegExp || Object(value) !== value) return String(value);
  return expressionOf(value) ?? `${typeof value} ${seen.get(Object(value))} ${stateOfBuiltIn(value)}`;
}

/** A plan may be applied in another checkout, and each run makes its own temporary files. */
function withoutLocation(text: string, directory: string): string {
  const file = text.replace(/^file:\/\//, "");
  if (file.startsWith(tmpdir() + path.sep) && !file.startsWith(directory) && existsSync(file))
    return "a temporary file";
  const top = /^.*?[^/:]\//.exec(`${directory}/`)?.[0] ?? directory;
  const isNear =
    `${file.replaceAll(path.sep, "/")}/`.startsWith(top) && (file.startsWith(directory) || existsSync(file));
  return isNear ? path.relative(directory, file).replaceAll(path.sep, "/") : text;
}
