import {
  type CtyFunction,
  callFunction,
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
import type { FunctionTable } from "@landform/hcl";
import type { CryptoAccess } from "@landform/lang";

/** The hash of each result by the hash of its call, both in hexadecimal. Planning records them, applying checks them. */
export type FunctionResults =
  | { readonly kind: "record"; readonly hashes: Map<string, string> }
  | { readonly kind: "check"; readonly hashes: ReadonlyMap<string, string> };

/** `functions` in which those that read files fail if they return something else during apply than they did in the plan. */
export function withConsistentFiles(
  functions: FunctionTable,
  results: FunctionResults,
  crypto: CryptoAccess,
): FunctionTable {
  const wrapped = new Map<string, CtyFunction>();
  const get = (name: string): CtyFunction | undefined => {
    const known = wrapped.get(name);
    if (known !== undefined) return known;
    const fn = functions.get(name);
    if (fn !== undefined) wrapped.set(name, readsFiles.test(name) ? consistent(name, fn, results, crypto) : fn);
    return wrapped.get(name);
  };
  return { ...functions, get };
}

const readsFiles = /^(?:core::)?(?:file|templatefile)/;

const takesAnything = { allowNull: true, allowUnknown: true, allowDynamic: true, allowMarked: true };

function consistent(name: string, fn: CtyFunction, results: FunctionResults, crypto: CryptoAccess): CtyFunction {
  return {
    description: fn.description,
    parameters: fn.parameters.map((parameter) => ({ ...parameter, ...takesAnything })),
    returnType: () => dynamic,
    renderWithMarks: fn.renderWithMarks,
    call(args) {
      const result = callFunction(fn, args);
      if (isFunctionError(result)) return result;
      const key = hashOf(tupleValue([stringValue(name), ...args]), crypto);
      const hash = hashOf(result, crypto);
      if (key === undefined || hash === undefined) return result;
      if (results.kind === "record") results.hashes.set(key, hash);
      return (results.hashes.get(key) ?? hash) === hash
        ? result
        : functionError("function returned an inconsistent result");
    },
  };
}

/** None for unknown values, and for ephemeral ones: not even their hash may be saved. */
function hashOf(value: Value, crypto: CryptoAccess): string | undefined {
  if (!isWhollyKnown(value) || containsMark(value, "ephemeral")) return undefined;
  const json = valueToJson(withoutMarksDeep(value).value, dynamic);
  return typeof json === "string" ? Buffer.from(crypto.hash("sha256", Buffer.from(json))).toString("hex") : undefined;
}
