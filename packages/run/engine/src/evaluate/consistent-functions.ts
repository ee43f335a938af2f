import {
  asString,
  containsMark,
  dynamic,
  functionError,
  isFunctionError,
  isWhollyKnown,
  stringValue,
  tupleValue,
  type Value,
  valueToJson,
  withoutMarksDeep,
} from "@landform/cty";
import { quoted } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { CryptoAccess } from "@landform/lang";
import type { FileCall, FileCallHandler } from "./file-calls.js";

/** The hash of each result by the hash of its call, both in hexadecimal. Planning records them, applying checks them. */
export type FunctionResults =
  | { readonly kind: "record"; readonly hashes: Map<string, string> }
  | {
      readonly kind: "check";
      readonly hashes: ReadonlyMap<string, string>;
      /** Called when a recorded call has another result, or fails. */
      readonly onDifference?: () => void;
    };

/** Makes a function that reads files fail if it returns something else during apply than it did in the plan. */
export function requireConsistency(results: FunctionResults, crypto: CryptoAccess, dialect: Dialect): FileCallHandler {
  return (call) => {
    const { name, args, result } = call;
    const key = hashOf(tupleValue([stringValue(name), ...args]), crypto);
    if (key === undefined) return result;
    if (isFunctionError(result)) {
      if (results.kind === "check" && results.hashes.has(key)) results.onDifference?.();
      return result;
    }
    const hash = hashOf(result, crypto);
    if (hash === undefined) return result;
    if (results.kind === "record") {
      results.hashes.set(key, hash);
      return result;
    }
    if ((results.hashes.get(key) ?? hash) === hash) return result;
    results.onDifference?.();
    return functionError(inconsistency(call, dialect));
  };
}

function inconsistency({ args: [path] }: FileCall, { name, version }: Dialect): string {
  const file = path?.kind === "known" && path.marks.size === 0 ? quoted(asString(path)) : "the file";
  return `function returned an inconsistent result: ${file} has changed since the plan. Terraform refuses that from 1.13 on, and the dialect is ${name}-${version}`;
}

/** None for unknown values, and for ephemeral ones: not even their hash may be saved. */
function hashOf(value: Value, crypto: CryptoAccess): string | undefined {
  if (!isWhollyKnown(value) || containsMark(value, "ephemeral")) return undefined;
  const json = valueToJson(withoutMarksDeep(value).value, dynamic);
  return typeof json === "string" ? Buffer.from(crypto.hash("sha256", Buffer.from(json))).toString("hex") : undefined;
}
