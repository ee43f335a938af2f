// The calls that make a test or lose a failure out of sight of the policy's own operations.
import assert from "node:assert";
import path from "node:path";
import { types } from "node:util";
import { isRecord } from "@landform/diagnostics";
import type { Callable } from "@landform/typescript";
import { isUnknown, valueAt } from "../policy-value.js";
import { viewKind } from "../strict-members.js";
import { canReport } from "./listeners.js";
import type { Observation } from "./observation.js";
import { textSearches } from "./sought-types.js";

export interface Call {
  readonly callee: Callable;
  readonly receiver: unknown;
  /** The callee as it is written. */
  readonly name: string;
}

const searches = new Set<unknown>(
  [Array.prototype, Set.prototype, Map.prototype].flatMap((prototype) =>
    ["includes", "indexOf", "has"].flatMap((name) => Reflect.get(prototype, name) ?? []),
  ),
);

const assertions = new Set<unknown>([assert, assert.strict, assert.ok]);

/** For a result of `Object.keys`, the object. */
const listed = new WeakMap<object, unknown>();

/** Methods of arrays, and functions of packages such as lodash. */
const takesPredicate = /(?:^|\.)(?:every|filter|find(?:Last)?(?:Index)?|partition|reject|some)$/;

/** What to call in place of the callee, or `undefined` if there is nothing to observe. */
export function observedCall(call: Call, observation: Observation): Callable | undefined {
  const { callee, receiver, name } = call;
  const { nearMisses, failures } = observation;
  const invoke = (args: readonly unknown[]): unknown => Reflect.apply(callee, receiver, args);
  const test = (args: readonly unknown[]): unknown => {
    observation.unknowns.note(receiver, args[0]);
    return invoke(args);
  };
  const is = (value: unknown): boolean => value === callee;
  if (/^console\.(?!assert)/.test(name))
    return (...args) => {
      for (const value of args) failures.printed(value);
      return invoke(args);
    };
  if (searches.has(callee)) return (...args) => search(call, args, observation);
  const method =
    typeof receiver === "string" ? textSearches.find((each) => is(Reflect.get(String.prototype, each))) : undefined;
  if (method !== undefined)
    return (...args) => {
      if (args.length === 1) observation.types.notePart(receiver, method, args[0]);
      return invoke(args);
    };
  if (is(Reflect.get(RegExp.prototype, "test")))
    return (...args) => {
      observation.actions.note(args[0], receiver);
      return invoke(args);
    };
  // Those of packages such as lodash take the list as an argument.
  if (typeof receiver !== "string" && /(?:^|\.)(?:difference|includes|indexOf|intersection)$/.test(name))
    return (...args) => {
      const [first, second] = args.map((each) =>
        Array.isArray(each) && viewKind(each) === undefined ? each[0] : each,
      );
      observation.actions.note(first, args[1]);
      observation.actions.note(second, args[0]);
      return invoke(args);
    };
  if (is(Object.hasOwn) || /(?:^|\.)has(?:In)?$/.test(name))
    return (...args) => (nearMisses.lacks(args[0], args[1]) ? false : test(args));
  if (is(Reflect.get(Object.prototype, "hasOwnProperty")))
    return (...args) => !nearMisses.lacks(receiver, args[0]) && test(args);
  if (is(Object.keys))
    return (...args) => {
      const keys: object = Object(test(args));
      listed.set(keys, args[0]);
      return keys;
    };
  if (is(Reflect.get(path, "resolve")))
    return (...parts) => {
      observation.usesCwd ||= !parts.some((part) => path.isAbsolute(String(part)));
      return invoke(parts);
    };
  if (is(Object.is)) return (left, right) => Object.is(left, right) || nearMisses.equals(left, right);
  if (is(Boolean)) return (value) => Boolean(observation.test(value));
  // Without a message, Node would quote the line of this wrapper.
  if (assertions.has(callee) || name === "console.assert")
    return (value, ...message) =>
      invoke([observation.test(value), ...(message.length > 0 ? message : ["The value is falsy."])]);
  if (is(JSON.parse))
    return (...args) => {
      if (isUnknown(args[0]))
        throw new SyntaxError(`The text is not valid JSON${observation.unknowns.adviceFor(args[0])}`);
      return invoke(args);
    };
  if (is(isUnknown))
    return (value) => {
      if (isUnknown(value)) observation.unknowns.noteRecognized();
      return isUnknown(value);
    };
  if (name.endsWith("isUndefined")) return (...args) => invoke(args) || nearMisses.isUndefined(args[0]);
  if (is(valueAt) || is(Reflect.get(Map.prototype, "get")))
    return (...args) => {
      const result = invoke(args);
      if (is(valueAt)) failures.notePlanRead();
      else observation.types.noteSearch(receiver, args[0]);
      if (result === undefined && receiver instanceof Map) observation.copies.checkMissingKey(receiver, args[0]);
      if (result === null) nearMisses.noteRead(args[0], args[1], result);
      return result;
    };
  if (/(?:^|\.)get$/.test(name))
    return (...args) => {
      observation.copies.checkPath(args[0], args[1]);
      observation.types.noteSearch(args[0], args[1]);
      return invoke(args);
    };
  if (is(Reflect.get(Promise, "allSettled")) && receiver === Promise)
    return (promises) => Promise.allSettled(Object(promises)).then((outcomes) => failures.settled(outcomes));
  if (takesPredicate.test(name))
    return (...args) => {
      if (seeksOneAction(args))
        observation.fail('actions is a list, so a string never matches it. Write { actions: ["create"] }.');
      const result = invoke(args.map((each) => asPredicate(each, observation)));
      const isOfContext = viewKind(receiver) === "item" || observation.selections.has(Object(receiver));
      if (isOfContext && Array.isArray(result)) observation.selections.add(result);
      return result;
    };
  if (/^process\.(?:on|once|addListener)$/.test(name))
    return (...args) => {
      if ((args[0] === "exit" || args[0] === "beforeExit") && canReport(Object(args[1])))
        observation.fail(`A listener for "${args[0]}" runs after the plan has been checked. Report before check ends.`);
      return invoke(args);
    };
  if (Array.isArray(receiver) && /\.(?:fill|reverse|sort)$/.test(name)) failures.noteChanged(receiver);
  if (!types.isAsyncFunction(callee)) {
    if (!onlyAnswers(callee)) return observation.assertions.observed(call);
    return (...args) => {
      const result = invoke(args);
      failures.isOwnVerdict = true;
      return result;
    };
  }
  return (...args) => (observation.lastResult = invoke(args));
}

const answering = new WeakMap<Callable, boolean>();

/** Whether it is a function of the policy's files that has nothing but its result to report with. */
function onlyAnswers(callee: Callable): boolean {
  let isFound = answering.get(callee);
  if (isFound === undefined) {
    const text = Function.prototype.toString.call(callee);
    isFound = text.includes(".operations.") && !/\b(?:add|assert|deny|push|report\w*|set|throw|warn)\b/.test(text);
    answering.set(callee, isFound);
  }
  return isFound;
}

function search({ callee, receiver }: Call, args: readonly unknown[], observation: Observation): unknown {
  const [sought, ...rest] = args;
  const find = (element: unknown): unknown => Reflect.apply(callee, receiver, [element, ...rest]);
  const has = (element: unknown): boolean => find(element) !== false && find(element) !== -1;
  const result = find(sought);
  observation.unknowns.note(sought);
  observation.types.noteSearch(receiver, sought);
  observation.actions.note(sought, receiver);
  const owner = listed.get(Object(receiver));
  // The object warns of a misspelled name, as it does for `in`.
  if (typeof sought === "string" && viewKind(owner) === "attributes") Reflect.has(Object(owner), sought);
  if (result === true && observation.nearMisses.lacks(owner, sought)) return false;
  if (result !== false && result !== -1) return result;
  if (!observation.nearMisses.contains(has, sought) && !observation.nearMisses.hasInside(receiver, sought))
    return result;
  return result === false ? true : 0;
}

/** lodash takes `{ name: value }` or `[name, value]` in place of a predicate. */
function seeksOneAction([list, pattern]: readonly unknown[]): boolean {
  if (!isRecord(pattern) && !Array.isArray(pattern)) return false;
  if (types.isProxy(pattern) || !Array.isArray(list)) return false;
  const sought: unknown = Array.isArray(pattern) ? pattern[0] === "actions" && pattern[1] : pattern.actions;
  return typeof sought === "string" && list.some((item) => viewKind(item) === "item");
}

function asPredicate(callback: unknown, observation: Observation): unknown {
  if (typeof callback !== "function") return callback;
  return new Proxy(callback, {
    apply(_, receiver, args) {
      const result: unknown = Reflect.apply(callback, receiver, args);
      if (result instanceof Promise) observation.failures.tested(result, true, (value) => !value);
      return result === "false" ? observation.test(result) : result;
    },
  });
}
