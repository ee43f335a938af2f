import type { Recorder, Scope } from "./scope.js";

/** The recorder of the innermost scope that says anything about one. */
export function recorderOf(scope: Scope | undefined): Recorder | undefined {
  for (let current = scope; current !== undefined; current = current.parent) {
    if (current.recorder !== undefined) return current.recorder || undefined;
  }
  return undefined;
}

/** `scope`, for an evaluation that reaches nothing because its result is not used. */
export function unrecorded<S extends Scope | undefined>(scope: S): S | Scope {
  return scope !== undefined && recorderOf(scope) !== undefined ? { recorder: false, parent: scope } : scope;
}
