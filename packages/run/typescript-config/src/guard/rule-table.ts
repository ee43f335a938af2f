import { findSymbolic, isSymbolic } from "../api/real-values.js";
import { type Call, type Checks, invoke, isCallable, type Rule } from "./call.js";
import { isChecked } from "./is-checked.js";
import { mapLazily } from "./patterns.js";
import { hasOwnConversion, isObject, refuseValue, remedyForMethod, toPrimitive } from "./symbolic.js";

export type RuleTable = readonly (readonly [callees: readonly unknown[], rule: Rule])[];

/** The members with these names, as far as this release of Node has them. */
export function membersOf(owner: unknown, names: string): readonly unknown[] {
  return names.split(" ").flatMap((name) => Reflect.get(Object(owner), name) ?? []);
}

/** The rule for every built-in function that has no other: no reference may reach it. */
export function unlisted(call: Call): unknown {
  const check = (value: unknown): unknown => {
    const symbolic = findSymbolic(value, isChecked) ?? findSymbolic(ownText(value));
    if (symbolic === undefined) return value;
    const remedy = typeof call.receiver === "string" ? remedyForMethod(call.callee.name) : undefined;
    return refuseValue(symbolic, `pass it to ${call.name || "this function"}`, remedy);
  };
  const { receiver, args } = call;
  // Other receivers, such as modules and streams, can hold only what was passed to them.
  if (!isObject(receiver) || Array.isArray(receiver) || receiver instanceof Set || receiver instanceof Map)
    check(receiver);
  return invoke(
    call,
    args.map((value) => (isIterator(value) ? mapLazily(value, check) : check(value))),
  );
}

/** What a `toString` or `valueOf` of the program gives. */
function ownText(value: unknown): unknown {
  const isOwn = typeof value === "object" && hasOwnConversion(value);
  return isOwn ? [toPrimitive(value, "string"), toPrimitive(value, "number")] : undefined;
}

function isIterator(value: unknown): value is Iterable<unknown> {
  return isObject(value) && "next" in value && Symbol.iterator in value;
}

interface Roles {
  /** Whether the argument at an index is only stored or passed on, and so may be symbolic. */
  readonly isValue?: (index: number) => boolean;
  /** The indices of the functions that it calls. */
  readonly callbacks?: readonly number[];
  /** Checks what those return. */
  readonly result?: (value: unknown, checks: Checks) => unknown;
}

/** The rule for a function that does not look into the members of its receiver and arguments. */
export function moving({ isValue, callbacks = [], result }: Roles = {}): Rule {
  return (call, checks) => {
    const { receiver, args, name } = call;
    const symbolic = isSymbolic(receiver)
      ? receiver
      : args.find((value, index) => isSymbolic(value) && isValue?.(index) !== true);
    if (symbolic !== undefined) refuseValue(symbolic, `pass it to ${name}`);
    const checkedCallback = (callback: unknown): unknown =>
      function (this: unknown, ...given: unknown[]): unknown {
        const value = checks.operations.callee(callback, this, functionName(callback))(...given);
        return result === undefined ? value : result(value, checks);
      };
    return invoke(
      call,
      args.map((value, index) => (callbacks.includes(index) && isCallable(value) ? checkedCallback(value) : value)),
    );
  };
}

export const always = (): boolean => true;

export function functionName(callee: unknown): string {
  return isCallable(callee) && !isSymbolic(callee) ? callee.name : "";
}
