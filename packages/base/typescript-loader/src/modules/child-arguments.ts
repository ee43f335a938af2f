import { isRecord } from "@landform/diagnostics";

export type ChildOptions = Readonly<Record<string, unknown>>;

/** The options in the arguments of a function of `node:child_process`: `(command, arguments?, options?, callback?)`. */
export function childOptionsIn([, ...rest]: readonly unknown[]): ChildOptions {
  return Object(rest.find((each) => isRecord(each) && !Array.isArray(each)));
}

/** The same arguments, with `options` in place of theirs. */
export function withChildOptions([command, ...rest]: readonly unknown[], options: ChildOptions): unknown[] {
  return [command, ...rest.filter(Array.isArray), options, ...rest.filter((each) => typeof each === "function")];
}
