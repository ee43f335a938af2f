// The built-in functions on objects, functions, promises and errors.
import process from "node:process";
import timers from "node:timers";
import type { Callable } from "@landform/typescript-loader";
import { findSymbolic, isSymbolic, mapLeaves } from "../api/real-values.js";
import { collector, shared, trusted } from "../api/shared.js";
import { assumeTruthy } from "./assumptions.js";
import { type Call, type Checks, invoke, isCallable, type Rule } from "./call.js";
import { checkedEntries, iterating } from "./collection-rules.js";
import { strictlyEqual } from "./comparison.js";
import { isOwnFunction } from "./function-text.js";
import { isChecked } from "./is-checked.js";
import { always, functionName, membersOf, moving, type RuleTable, unlisted } from "./rule-table.js";
import { refuseSymbolic } from "./symbolic.js";

const functions = Function.prototype;
const generators: unknown = Object.getPrototypeOf(function* () {}).prototype;

export const languageRules: RuleTable = [
  [[Boolean], toBoolean],
  [
    [...membersOf(Object, "entries getOwnPropertyDescriptors getOwnPropertyNames keys values"), Reflect.ownKeys],
    listMembers,
  ],
  [[Object.assign], assign],
  [
    [Object.fromEntries],
    iterating((call, { members }) => invoke(call, [checkedEntries(call.args[0], (key) => members.newKey(key))])),
  ],
  [
    membersOf(Object, "freeze preventExtensions seal"),
    (call) => (isSymbolic(call.args[0]) ? call.args[0] : invoke(call)),
  ],
  [
    membersOf(
      Object,
      "create defineProperties defineProperty getOwnPropertySymbols getPrototypeOf isFrozen setPrototypeOf",
    ),
    moving(),
  ],
  [[Proxy, Reflect.getPrototypeOf, ...membersOf(Object.prototype, "isPrototypeOf toString valueOf")], moving()],
  [[Object.hasOwn, Object.getOwnPropertyDescriptor, Reflect.has], (call, checks) => withKey(call, checks, call.args)],
  [
    membersOf(Object.prototype, "hasOwnProperty propertyIsEnumerable"),
    (call, checks) => withKey(call, checks, [call.receiver, ...call.args]),
  ],
  [[Object.is], (call) => (call.args.some(isSymbolic) ? strictlyEqual(call.args[0], call.args[1]) : invoke(call))],
  [[Reflect.get], ({ args }, { operations }) => operations.get(args[0], args[1])],
  [
    [structuredClone],
    (call) =>
      findSymbolic(call.args[0]) === undefined
        ? invoke(call)
        : mapLeaves(call.args[0], undefined, { keepsHidden: false }),
  ],
  [[functions.call], ({ receiver, args: [self, ...args] }, checks) => apply(receiver, self, args, checks)],
  [[functions.apply], ({ receiver, args: [self, args] }, checks) => apply(receiver, self, args, checks)],
  [[Reflect.apply], ({ args: [callee, self, args] }, checks) => apply(callee, self, args, checks)],
  [[Reflect.construct], construct],
  [[functions.bind], bind],
  [[Promise], constructPromise],
  [
    [...membersOf(Promise, "reject resolve"), ...membersOf(generators, "next return throw")],
    moving({ isValue: always }),
  ],
  [membersOf(Promise, "all allSettled any race"), iterating(moving())],
  [membersOf(Promise.prototype, "catch finally then"), continuePromise],
  [[timers.setTimeout, timers.setInterval], scheduling((index) => index >= 2)],
  [[timers.setImmediate, queueMicrotask, process.nextTick], scheduling(always)],
  [[Error, RangeError, TypeError, SyntaxError], moving({ isValue: (index) => index === 0 })],
];

function toBoolean(call: Call): unknown {
  const [value] = call.args;
  if (call.isConstruction) return unlisted(call);
  if (isSymbolic(value)) assumeTruthy(value);
  return Boolean(value);
}

function listMembers(call: Call, { operations }: Checks): unknown {
  return invoke(call, [operations.enumerate(call.args[0])]);
}

function assign(call: Call, { members }: Checks): unknown {
  const [target, ...sources] = call.args;
  refuseSymbolic(target, "change it");
  const result = invoke(call, [target]);
  for (const source of sources) {
    const copy: object = { ...Object(members.enumerate(source)) };
    for (const key of Reflect.ownKeys(copy)) members.set(result, key, Reflect.get(copy, key));
  }
  return result;
}

function withKey(call: Call, { members }: Checks, [object, key]: readonly unknown[]): unknown {
  refuseSymbolic(object, "look for a key in it");
  members.has(Object(object), key);
  return invoke(call);
}

function apply(callee: unknown, receiver: unknown, args: unknown, { operations }: Checks): unknown {
  refuseSymbolic(args, "take arguments from it");
  return Reflect.apply(operations.callee(callee, receiver, functionName(callee)), receiver, Object(args ?? []));
}

function construct(call: Call, { operations }: Checks): unknown {
  const [callee, args, newTarget = callee] = call.args;
  refuseSymbolic(args, "take arguments from it");
  if (newTarget !== callee) return isOwnFunction(callee) ? invoke(call) : unlisted(call);
  return Reflect.construct(Object(operations.constructorOf(callee, functionName(callee))), Object(args));
}

function bind(call: Call, checks: Checks): unknown {
  const {
    receiver: callee,
    args: [self, ...bound],
  } = call;
  if (takesPath(callee)) return trusted(atThisLine(Object(invoke(call))));
  if (isCallable(callee) && isChecked(callee)) return trusted(Object(invoke(call)));
  return trusted((...args: unknown[]): unknown => apply(callee, self, [...bound, ...args], checks));
}

/** `resolve` and `reject` only pass their argument on. */
function constructPromise(call: Call): unknown {
  const [start] = call.args;
  if (!isCallable(start)) return invoke(call);
  return invoke(call, [(resolve: object, reject: object): unknown => start(trusted(resolve), trusted(reject))]);
}

/** In compiled code, the name of a callee is the last argument of the operation that gives the function to call. */
const declaringCall = /"(?:\w+\.)?(?:component|data|module|output|resource)"\)\(/;

/** The program may never await the result, and not all work that settles a promise is visible, such as Web Crypto's. */
function continuePromise(call: Call, checks: Checks): unknown {
  const {
    receiver,
    args: [callback],
  } = call;
  const ignore = (): void => {};
  if (receiver instanceof Promise && isOwnFunction(callback) && declaringCall.test(String(callback)))
    shared.scopes.getStore()?.collector.waitFor(receiver.then(ignore, ignore));
  const args = takesPath(callback) ? call.args.with(0, trusted(atThisLine(callback))) : call.args;
  return moving({ callbacks: [0, 1] })({ ...call, args }, checks);
}

/** `asset` and the like, whose path is relative to the file that uses them. */
function takesPath(callee: unknown): callee is Callable {
  return isCallable(callee) && shared.trusted.has(callee) && /^(?:assets?|bundle)$/.test(callee.name);
}

function atThisLine(callee: Callable): Callable {
  const here = collector().fromThisLine();
  return (...args) => here(() => callee(...args));
}

/** An exception in a timer's callback fails the program, where it would end the process. */
function scheduling(isValue: (index: number) => boolean): Rule {
  return (call, checks) => {
    const [callback, ...rest] = call.args;
    const scope = shared.scopes.getStore();
    if (scope === undefined || !isCallable(callback)) return unlisted(call);
    const guarded = (...args: unknown[]): void => {
      const fail = (error: unknown): void =>
        scope.collector.fail(error instanceof Error ? error : new Error(String(error)));
      try {
        const result = apply(callback, undefined, args, checks);
        if (result instanceof Promise) result.catch(fail);
      } catch (error) {
        fail(error);
      }
    };
    return moving({ isValue })({ ...call, args: [guarded, ...rest] }, checks);
  };
}
