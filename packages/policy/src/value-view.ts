import { inspect } from "node:util";
import {
  asBool,
  asList,
  asMap,
  asNumber,
  asString,
  formatNumber,
  isWhollyKnown,
  type Type,
  type Value,
} from "@landform/cty";
import { quoted } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import { isUnknown, type PolicyObject, type PolicyValue, unknown } from "./policy-value.js";
import {
  asView,
  type MemberHooks,
  misspelledName,
  type Reader,
  viewKind,
  watchMembers,
  withSchema,
} from "./strict-members.js";

export interface ViewOptions {
  /** Starts messages: `aws_instance`. */
  readonly owner: string;
  /** An unknown part is read. `location` is as for a `Reader`. */
  readonly onUnknown: (location: string) => void;
  /** The same for any other part. Without it, most containers need no proxy. */
  readonly onKnown: ((location: string) => void) | undefined;
  readonly onList: Reader["listed"];
  readonly onUnset: Reader["sawUnset"];
  readonly unset: Reader["unset"];
  /** As `readNoBlocks` of a `Reader`. */
  readonly onNoBlocks: (location: string, name?: string) => void;
  /** As `soughtAttribute` of a `Reader`. */
  readonly onSought: (path: readonly string[]) => void;
  readonly doubt: Reader["doubt"];
  readonly fail: (message: string) => never;
  /** Whether a policy for many types may expect an attribute at this path of names, although this type has none. */
  readonly isExpected: (path: readonly string[]) => boolean;
}

/**
 * A frozen copy of `value` that reports reads of its unknown parts. Where `type`, which comes from a schema, describes an
 * object or a list, a member that it lacks is an error. Maps, and values without a `type`, may have any member.
 */
export function valueView(
  value: Value,
  type: Type | undefined,
  options: ViewOptions,
  path: readonly string[] = [],
  location = "",
): PolicyValue {
  if (value.kind === "null") return null;
  if (value.kind === "unknown") return unknown;
  switch (value.type.kind) {
    case "string":
      return asString(value);
    case "bool":
      return asBool(value);
    case "number": {
      const text = formatNumber(asNumber(value));
      return /^-?\d+$/.test(text) && !Number.isSafeInteger(Number(text)) ? BigInt(text) : Number(text);
    }
    case "list":
    case "set":
    case "tuple": {
      const element = elementOf(type);
      const elements = asList(value).map((each, at) =>
        valueView(each, element, options, path, inside(location, String(at))),
      );
      const isBlocks = element?.kind === "object";
      const onRead = (): void => options.onNoBlocks(location);
      const hooks = element && {
        ...listHooks(element, options, path),
        ...(isBlocks && elements.length === 0 && { onRead }),
      };
      const isOpen = value.type.kind === "set" && !isWhollyKnown(value);
      const reporting = isOpen ? { ...hooks, onRead: () => options.onUnknown(location) } : hooks;
      const view = asView(watched(elements, location, options, reporting), isBlocks ? "blocks" : "data");
      if (isOpen) openSets.add(view);
      return view;
    }
    case "map":
    case "object":
      return objectView(asMap(value), type, options, path, location);
    default:
      return null;
  }
}

/** Sets with an unknown part. Their elements may turn out to be equal, so neither their number nor their order is known. */
const openSets = new WeakSet<object>();

/** Whether taking this part of a view counts as reading an unknown value. */
export function isUnsettled(part: unknown): boolean {
  return typeof part === "object" && part !== null && (openSets.has(part) || isUnknown(part));
}

function objectView(
  members: ReadonlyMap<string, Value>,
  type: Type | undefined,
  options: ViewOptions,
  path: readonly string[],
  location: string,
): PolicyObject {
  const attributes = type?.kind === "object" ? type.attributes : undefined;
  const entries = Array.from(
    members,
    ([name, member]): Entry => [
      name,
      attributes === undefined
        ? valueView(member, elementOf(type), options, path, inside(location, name))
        : valueView(member, attributes.get(name), options, [...path, name], inside(location, name)),
    ],
  );
  const isUnset = (name: string): boolean => isUnsetAttribute(members.get(name), attributes?.get(name));
  const { unset } = options;
  const shown = entries.flatMap(([name, member]): readonly Entry[] => {
    if (unset === undefined || !unset.names.has(name) || !isUnset(name)) return [[name, member]];
    const kind = member === null ? "forNull" : "forBlocks";
    return kind in unset ? [[name, unset[kind]]] : [];
  });
  const onUse = (name: string): void =>
    void (isUnset(name) && options.onUnset(view, name, members.get(name)?.kind !== "null"));
  const onRead = (name: string, member: unknown): void => {
    if (name === "0" && members.has("length"))
      options.doubt(
        `It takes ${[options.owner, ...path].join(".")} for a list, as lodash does with any object that has a "length", and so sees no attribute. Pass Object.values(value) or Object.entries(value).`,
      );
    const value = viewKind(member) === "blocks" ? members.get(name) : undefined;
    if (value !== undefined && asList(value).length === 0) options.onNoBlocks(inside(location, name), name);
  };
  const hooks = attributes && { ...objectHooks(attributes, options, path), onRead, onUse };
  const view: PolicyObject = watched(Object(Object.fromEntries(shown)), location, options, hooks);
  return attributes ? withSchema(view, attributes) : asView(view, "data");
}

type Entry = readonly [name: string, value: PolicyValue | undefined];

function isUnsetAttribute(value: Value | undefined, type: Type | undefined): boolean {
  if (value === undefined || type === undefined || value.kind === "unknown") return false;
  return (
    value.kind === "null" || (type.kind !== "map" && elementOf(type)?.kind === "object" && asList(value).length === 0)
  );
}

function inside(location: string, name: string): string {
  return `${location}/${name.replaceAll("%", "%25").replaceAll("/", "%2F")}`;
}

function watched<T extends object>(
  container: T,
  location: string,
  { onUnknown, onKnown }: ViewOptions,
  hooks: MemberHooks | undefined,
): T {
  const onRead = (name: string, member: unknown): void => {
    hooks?.onRead?.(name, member);
    (isUnsettled(member) ? onUnknown : onKnown)?.(inside(location, name));
  };
  const unknownName = Object.entries(container).find(([, member]) => isUnsettled(member))?.[0];
  if (unknownName === undefined) {
    Object.freeze(container);
    return hooks || onKnown ? watchMembers(container, { ...hooks, ...(onKnown && { onRead }) }) : container;
  }
  const first = inside(location, unknownName);
  // `util.inspect` reads the target of a proxy directly. For the result `this`, it prints the object as usual.
  function onInspect(this: unknown): unknown {
    onUnknown(first);
    return this;
  }
  Object.freeze(Object.defineProperty(container, inspect.custom, { value: onInspect }));
  return watchMembers(container, { ...hooks, onRead });
}

function objectHooks(
  attributes: ReadonlyMap<string, Type>,
  { owner, doubt, fail, isExpected, onList, onSought }: ViewOptions,
  path: readonly string[],
): MemberHooks {
  const check = (name: string, report: (message: string) => void = fail): void => {
    // A trial may have hidden it.
    if (attributes.has(name) || isExpected([...path, name])) return;
    report(
      `${[owner, ...path].join(".")} has no attribute ${quoted(name)}.${didYouMean(name, attributes)} If only some types have it, test for it first: ${quoted(name)} in value.`,
    );
  };
  return {
    onList,
    onMissing: check,
    onAbsent(name, isByNode) {
      if (misspelledName(name, attributes.keys()) !== undefined) check(name);
      else if (!isByNode()) onSought([...path, name]);
    },
    onTested(name) {
      const meant = misspelledName(name, attributes.keys());
      if (meant === undefined) onSought([...path, name]);
      else if (!isExpected([...path, name]))
        doubt(`${quoted(name)} is never in ${[owner, ...path].join(".")}. Did you mean ${quoted(meant)}?`);
    },
    // A policy for many configurations may use valueAt for just this reason, so an error would refuse correct ones.
    onNotFound: (name) => check(name, (message) => doubt(`Its valueAt can only give null: ${message}`)),
  };
}

/** Most nested blocks are lists, also those that can occur only once. */
function listHooks(element: Type, { owner, fail, onList }: ViewOptions, path: readonly string[]): MemberHooks {
  const check = (name: string): void =>
    fail(
      `${[owner, ...path].join(".")} is a list, and has no member ${quoted(name)}. Take an element first, as in [0].`,
    );
  return {
    ...(element.kind === "object" && { onList }),
    onMissing: check,
    onAbsent: (name) => void (element.kind === "object" && element.attributes.has(name) && check(name)),
  };
}

function elementOf(type: Type | undefined): Type | undefined {
  return type?.kind === "list" || type?.kind === "set" || type?.kind === "map" ? type.element : undefined;
}
