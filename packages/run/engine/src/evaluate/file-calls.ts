import { type CtyFunction, callFunction, dynamic, type FunctionError, type Value } from "@landform/cty";
import type { FunctionTable } from "@landform/hcl";

/** A finished call of a function that reads files. Its first argument is a path. */
export interface FileCall {
  readonly name: string;
  readonly args: readonly Value[];
  readonly result: Value | FunctionError;
}

/** Returns what the calling expression gets as the result. */
export type FileCallHandler = (call: FileCall) => Value | FunctionError;

/** `functions` in which those that read files pass their results through `handle`. */
export function interceptFileCalls(functions: FunctionTable, handle: FileCallHandler): FunctionTable {
  const get: FunctionTable["get"] = (name, dialect) => {
    const fn = functions.get(name, dialect);
    return fn !== undefined && readsFiles.test(name) ? intercepted(name, fn, handle) : fn;
  };
  return { ...functions, get };
}

const readsFiles = /^(?:core::)?(?:file|templatefile)/;

const takesAnything = { allowNull: true, allowUnknown: true, allowDynamic: true, allowMarked: true };

function intercepted(name: string, fn: CtyFunction, handle: FileCallHandler): CtyFunction {
  return {
    description: fn.description,
    parameters: fn.parameters.map((parameter) => ({ ...parameter, ...takesAnything })),
    returnType: () => dynamic,
    renderWithMarks: fn.renderWithMarks,
    ...(fn.advise && { advise: fn.advise }),
    call: (args) => handle({ name, args, result: callFunction(fn, args) }),
  };
}
