import { asString, type CtyFunction, dynamic, dynamicUnknown, isFunctionError, type Value } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import type { FunctionTable } from "@landform/hcl";
import { type FunctionOptions, functionTable } from "@landform/lang";

/** The functions with which a trace evaluates expressions again. Those that it must not call give unknown values. */
export function tracedFunctions(options: FunctionOptions): FunctionTable {
  const cached = memoize(withCache);
  const restricted = (table: FunctionTable): FunctionTable => ({
    get(name, dialect) {
      const found =
        unavailable.test(name) || (usesDisk.test(name) && !options.files) ? undefined : table.get(name, dialect);
      if (found === undefined) return unknownFunction;
      return /^file|^(?:yaml|json|csv)decode$/.test(name) ? cached(found) : found;
    },
    names: () => table.names(),
  });
  return restricted(functionTable({ ...options, inTemplates: restricted }));
}

/** The result of `nonsensitive` must not show in the name of an origin. */
const unavailable = /^(?:core::)?(?:nonsensitive|issensitive|text(?:en|de)code)/;
const usesDisk = /^(?:core::)?(?:file|templatefile|abspath|pathexpand)/;

const unknownFunction: CtyFunction = {
  description: "",
  parameters: [],
  variadic: { name: "argument", type: dynamic, allowNull: true },
  returnType: () => dynamic,
  call: () => dynamicUnknown,
};

/** Each change evaluates the same reads again. A failure is unknown, because a saved plan can have outlived its files. */
function withCache(original: CtyFunction): CtyFunction {
  const results = new Map<string, Value>();
  const isPlainText = ({ kind, type, marks }: Value) => kind === "known" && type.kind === "string" && marks.size === 0;
  const compute = (args: readonly Value[]): Value => {
    const type = original.returnType(args);
    const result = isFunctionError(type) ? type : original.call(args, type);
    return isFunctionError(result) ? dynamicUnknown : result;
  };
  return {
    description: original.description,
    parameters: original.parameters,
    returnType: () => dynamic,
    call(args) {
      if (!args.every(isPlainText)) return dynamicUnknown;
      const key = args.map(asString).join("\0");
      const result = results.get(key) ?? compute(args);
      results.set(key, result);
      return result;
    },
  };
}
