import { inspect } from "node:util";
import { asBool, asList, asMap, asNumber, asString, formatNumber, type Type, type Value } from "@landform/cty";
import { quoted } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import { isUnknown, type PolicyObject, type PolicyValue, unknown } from "./policy-value.js";
import { asView, type MemberHooks, misspelledName, type Reader, watchMembers } from "./strict-members.js";

export interface ViewOptions {
  /** Starts messages: `aws_instance`. */
  readonly owner: string;
  readonly onUnknown: () => void;
  readonly onList: Reader["listed"];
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
      const elements = asList(value).map((each) => valueView(each, element, options, path));
      const view = watched(elements, options, element && listHooks(element, options, path));
      return asView(view, element?.kind === "object" ? "blocks" : "data");
    }
    case "map":
    case "object":
      return objectView(asMap(value), type, options, path);
    default:
      return null;
  }
}

function objectView(
  members: ReadonlyMap<string, Value>,
  type: Type | undefined,
  options: ViewOptions,
  path: readonly string[],
): PolicyObject {
  const attributes = type?.kind === "object" ? type.attributes : undefined;
  const entries = Array.from(members, ([name, member]): [string, PolicyValue] => [
    name,
    attributes === undefined
      ? valueView(member, elementOf(type), options, path)
      : valueView(member, attributes.get(name), options, [...path, name]),
  ]);
  const view = watched(Object.fromEntries(entries), options, attributes && objectHooks(attributes, options, path));
  return asView(view, attributes ? "attributes" : "data");
}

function watched<T extends object>(container: T, { onUnknown }: ViewOptions, hooks: MemberHooks | undefined): T {
  if (!Object.values(container).some(isUnknown)) {
    Object.freeze(container);
    return hooks ? watchMembers(container, hooks) : container;
  }
  // `util.inspect` reads the target of a proxy directly. For the result `this`, it prints the object as usual.
  function onInspect(this: unknown): unknown {
    onUnknown();
    return this;
  }
  Object.freeze(Object.defineProperty(container, inspect.custom, { value: onInspect }));
  return watchMembers(container, { ...hooks, onRead: (_, member) => void (isUnknown(member) && onUnknown()) });
}

function objectHooks(
  attributes: ReadonlyMap<string, Type>,
  { owner, fail, isExpected, onList }: ViewOptions,
  path: readonly string[],
): MemberHooks {
  const check = (name: string): void => {
    if (isExpected([...path, name])) return;
    fail(
      `${[owner, ...path].join(".")} has no attribute ${quoted(name)}.${didYouMean(name, attributes)} If only some types have it, test for it first: ${quoted(name)} in value.`,
    );
  };
  return {
    onList,
    onMissing: check,
    onAbsent: (name) => void (misspelledName(name, attributes.keys()) !== undefined && check(name)),
  };
}

/** Most nested blocks are lists, also those that can occur only once. */
function listHooks(element: Type, { owner, fail }: ViewOptions, path: readonly string[]): MemberHooks {
  const check = (name: string): void =>
    fail(
      `${[owner, ...path].join(".")} is a list, and has no member ${quoted(name)}. Take an element first, as in [0].`,
    );
  return {
    onMissing: check,
    onAbsent: (name) => void (element.kind === "object" && element.attributes.has(name) && check(name)),
  };
}

function elementOf(type: Type | undefined): Type | undefined {
  return type?.kind === "list" || type?.kind === "set" || type?.kind === "map" ? type.element : undefined;
}
