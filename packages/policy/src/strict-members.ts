import { quoted } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import { callerOf } from "./caller-of.js";

/** Receives what the running policy reads. */
export interface Reader {
  /** It has asked for the value with this key. */
  read(key: string): void;
  /** It has read an unknown part of the value with this key. */
  readUnknown(key: string): void;
  /** Throws, and fails the policy even if it catches that. */
  fail(message: string): never;
  /** The items whose `type` it has read. */
  readonly typed: Set<object>;
}

export interface MemberHooks {
  readonly onRead?: (name: string, member: unknown) => void;
  /** A member that does not exist is read. */
  readonly onMissing?: (name: string) => void;
  /** A member that does not exist is asked for with `valueAt` or `Object.hasOwn`. */
  readonly onAbsent?: (name: string) => void;
}

/** What `await`, `JSON.stringify` and common libraries look for in any object, and indexes past the end of a list. */
const probed = /^(?:then|toJSON|length|inspect|nodeType|asymmetricMatch|-?\d+)$|^[$@_]/;

/** Mistakes in a policy, but Node reads them when it compares or prints objects. */
const probedByNode = /^(?:size|href)$/;

/** `target`, reporting the use of its members. The `in` operator is not reported. */
export function watchMembers<T extends object>(target: T, { onRead, onMissing, onAbsent }: MemberHooks): T {
  const lacks = (name: string): boolean => !(name in target) && !probed.test(name);
  const get = (_: T, name: string | symbol): unknown => {
    const member: unknown = Reflect.get(target, name);
    if (typeof name !== "string") return member;
    if (member !== undefined || !lacks(name)) onRead?.(name, member);
    else if (!(probedByNode.test(name) && /[( ]node:/.test(callerOf(get)))) onMissing?.(name);
    return member;
  };
  return new Proxy(target, {
    get,
    getOwnPropertyDescriptor(_, name) {
      if (typeof name === "string" && lacks(name)) onAbsent?.(name);
      return Reflect.getOwnPropertyDescriptor(target, name);
    },
  });
}

/** `target` with a fixed set of members. `what` starts the message about any other. */
export function strictMembers<T extends object>(target: T, what: string, reader: () => Reader): T {
  const view: T = watchMembers(target, {
    onRead: (name) => void (name === "type" && reader().typed.add(view)),
    onMissing(name) {
      const names = Array.isArray(target) ? ["length"] : Object.keys(target);
      const advice = didYouMean(name, names) || (Array.isArray(target) ? "" : ` It has ${names.join(", ")}.`);
      reader().fail(`${what} has no member ${quoted(name)}.${advice}`);
    },
  });
  return view;
}

/** The name that `given` differs from only by case, underscores, or one wrong, missing, added or swapped letter. */
export function misspelledName(given: string, names: Iterable<string>): string | undefined {
  const plain = (name: string): string => name.toLowerCase().replace(/[_-]/g, "");
  const text = plain(given);
  return [...names].find((name) => plain(name) === text || (text.length > 3 && isOneEditApart(text, plain(name))));
}

function isOneEditApart(a: string, b: string): boolean {
  let same = 0;
  while (same < a.length && a[same] === b[same]) same++;
  const [x, y] = [a.slice(same), b.slice(same)];
  const isSwap = x[0] === y[1] && x[1] === y[0] && x.slice(2) === y.slice(2);
  return isSwap || x.slice(1) === y.slice(1) || x.slice(1) === y || x === y.slice(1);
}
