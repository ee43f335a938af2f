import type { Type } from "@landform/cty";
import { quoted } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import { callerOf, isAskedForDescriptor, outsideCaller } from "./caller-of.js";
import { isUnknown, notFound, type PolicyValue } from "./policy-value.js";

/** What stands for a null, and for an empty list of blocks. Without that member, the attribute is absent. */
export interface StandIns {
  readonly forNull?: PolicyValue | undefined;
  readonly forBlocks?: PolicyValue | undefined;
}

/** Receives what the running policy reads. */
export interface Reader {
  /** It has read from the value with this key. `location` is such as `/tags/0`, and empty for the value itself. */
  read(key: string, location: string): void;
  /** The same for a part that is unknown. */
  readUnknown(key: string, location: string): void;
  /** It is to see the planned values, whatever the apply has learned. */
  readonly isAsPlanned: boolean;
  /** In a trial: what it is to see for the attributes of these names that are not set. */
  readonly unset?: (StandIns & { readonly names: ReadonlySet<string> }) | undefined;
  /** It has read, listed or asked for an attribute that is not set: a null, or an empty list of blocks. */
  sawUnset(view: object, name: string, isBlocks: boolean): void;
  /** It has listed the members of `view`, as each way of copying does. `names` are those that have a value. */
  listed(view: object, names: readonly string[]): void;
  /** It has taken an empty list of blocks from the attribute `name`, or without a name, has read a member of that list. */
  readNoBlocks(key: string, location: string, name?: string): void;
  /** It has asked whether an object of `type` has the attribute at this path of names, which it lacks. */
  soughtAttribute(type: string, path: readonly string[]): void;
  /** It has done something that is more often a mistake than not. */
  doubt(message: string): void;
  /** Throws, and fails the policy even if it catches that. */
  fail(message: string): never;
  /** The items whose `type` it has read. */
  readonly typed: Set<object>;
}

export interface MemberHooks {
  readonly onRead?: (name: string, member: unknown) => void;
  /** A member that does not exist is read. */
  readonly onMissing?: (name: string) => void;
  /** A member that does not exist is asked for with `valueAt` or `Object.hasOwn`, or by Node's comparisons. */
  readonly onAbsent?: (name: string, isByNode: () => boolean) => void;
  /** After `onAbsent`, if it was `valueAt` that asked. */
  readonly onNotFound?: (name: string) => void;
  /** A member that does not exist is tested for with `in`. */
  readonly onTested?: (name: string) => void;
  /** Any member is read, listed or tested for. */
  readonly onUse?: (name: string) => void;
  readonly onList?: Reader["listed"];
}

/** An item or a list of the context, an object or a list of objects that a schema describes, or any other value. */
export type ViewKind = "item" | "attributes" | "blocks" | "data";

const viewKinds = new WeakMap<object, ViewKind>();

/** `undefined` for a value that is not an object or a list of the plan. */
export function viewKind(value: unknown): ViewKind | undefined {
  return typeof value === "object" && value !== null ? viewKinds.get(value) : undefined;
}

/** Whether `value` is a plain array of items, such as a group or a pair of `Object.entries`. */
export function isListOfItems(value: unknown): boolean {
  return Array.isArray(value) && viewKind(value) === undefined && viewKind(value.at(-1)) === "item";
}

export function asView<T extends object>(view: T, kind: ViewKind): T {
  viewKinds.set(view, kind);
  return view;
}

const schemas = new WeakMap<object, ReadonlyMap<string, Type>>();

export function withSchema<T extends object>(view: T, attributes: ReadonlyMap<string, Type>): T {
  schemas.set(view, attributes);
  return asView(view, "attributes");
}

/** Whether a schema says that the member of `view` is a string, a number or a boolean. */
export function isPrimitiveAttribute(view: unknown, name: string): boolean {
  const kind = schemas.get(Object(view))?.get(name)?.kind;
  return kind === "string" || kind === "number" || kind === "bool";
}

/** What `await`, `JSON.stringify` and common libraries look for in any object, and indexes past the end of a list. */
export const probed = /^(?:then|toJSON|length|inspect|nodeType|asymmetricMatch|-?\d+)$|^[$@_]|^fantasy-land\//;

/** Mistakes in a policy, but Node reads them when it compares or prints objects. */
const probedByNode = /^(?:size|href)$/;

/**
 * Methods to which a package hands over if a value has them. Those that suit only lists, such as `any`, are left out:
 * on an object they are a mistake. lodash's `isEmpty` looks for `splice` in an object that has a `length`.
 * Validators look for those of a DOM node, and for "undefined" where a symbol such as `Symbol.observable` does not exist.
 */
const probedByPackages = /^(?:equals|hashCode|clone|empty|map|filter|splice|querySelectorAll|jquery|undefined)$/;

/** `target`, reporting the use of its members. */
export function watchMembers<T extends object>(target: T, hooks: MemberHooks): T {
  const { onRead, onMissing, onAbsent, onNotFound, onTested, onUse, onList } = hooks;
  const lacks = (name: string): boolean => !(name in target) && !probed.test(name);
  const get = (_: T, name: string | symbol): unknown => {
    const member: unknown = Reflect.get(target, name);
    if (typeof name !== "string") return name === notFound ? onNotFound : member;
    onUse?.(name);
    if (member !== undefined || !lacks(name)) onRead?.(name, member);
    else if (!isProbe(name, get)) onMissing?.(name);
    return member;
  };
  const getOwnPropertyDescriptor = (_: T, name: string | symbol): PropertyDescriptor | undefined => {
    if (typeof name === "string" && lacks(name)) onAbsent?.(name, () => isCalledByNode(getOwnPropertyDescriptor));
    const member = Reflect.getOwnPropertyDescriptor(target, name);
    if (typeof name === "string") onUse?.(name);
    // Some packages copy an object by its descriptors, and the copy reports nothing.
    if (typeof name === "string" && isUnknown(member?.value) && isAskedForDescriptor(getOwnPropertyDescriptor))
      onRead?.(name, member?.value);
    return member;
  };
  const hasValue = (name: string): boolean => {
    const member = Object.getOwnPropertyDescriptor(target, name);
    return member?.value !== undefined || member?.get !== undefined;
  };
  const view: T = new Proxy(target, {
    get,
    has(_, name) {
      if (typeof name === "string" && lacks(name)) onTested?.(name);
      if (typeof name === "string") onUse?.(name);
      return name in target;
    },
    ownKeys() {
      onList?.(view, Array.isArray(target) ? [] : Object.keys(target).filter(hasValue));
      return Reflect.ownKeys(target);
    },
    getOwnPropertyDescriptor,
  });
  return view;
}

function isProbe(name: string, trap: (...args: never[]) => unknown): boolean {
  return probedByNode.test(name) ? isCalledByNode(trap) : isProbeOfPackage(name);
}

/** Whether an installed package is looking for a method `name` that a value need not have. */
export function isProbeOfPackage(name: string): boolean {
  return probedByPackages.test(name) && /[\\/]node_modules[\\/]/.test(outsideCaller());
}

function isCalledByNode(trap: (...args: never[]) => unknown): boolean {
  return /[( ]node:/.test(callerOf(trap));
}

/** What lodash looks for, and the members by which a policy can tell items apart. */
export const askedOfAnyItem =
  /^(?:actions|address|after|alias|before|callee|config|isSensitive|mode|module|name|provider|source|type|version)$/;

/** `target` with a fixed set of members. `what` starts the message about any other. */
export function strictMembers<T extends object>(target: T, what: string, reader: () => Reader): T {
  const onMissing = (name: string): void => {
    const names = Array.isArray(target) ? ["length"] : Object.keys(target);
    const advice = didYouMean(name, names) || (Array.isArray(target) ? "" : ` It has ${names.join(", ")}.`);
    reader().fail(`${what} has no member ${quoted(name)}.${advice}`);
  };
  const view: T = watchMembers(target, {
    onRead: (name) => void (name === "type" && reader().typed.add(view)),
    onMissing,
    onAbsent: (name, isByNode) =>
      void (Array.isArray(target) || askedOfAnyItem.test(name) || isByNode() || onMissing(name)),
    onList: (...listing) => reader().listed(...listing),
  });
  return asView(view, "item");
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
