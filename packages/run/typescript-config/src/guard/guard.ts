// The operations of a program's own code. Each gives for a reference what it would give for the real value, or stops the
// program. See docs/contributing/design/typescript.md.
import { types } from "node:util";
import type { Callable, CodeKind, Operations } from "@landform/typescript-loader";
import { assumePresent } from "../api/facts.js";
import * as api from "../api/index.js";
import { checkedForm, descriptorOf, outerCode } from "../api/outer-code.js";
import { findSymbolic, isSymbolic } from "../api/real-values.js";
import { expressionOf, notKnown } from "../api/reference.js";
import { refuse, shared, trusted } from "../api/shared.js";
import { assumeWhetherArray } from "./assumptions.js";
import { standInFor, withoutStandIn } from "./base-classes.js";
import { byteRules } from "./byte-rules.js";
import { type Call, type Checks, invoke, isCallable, type Rule } from "./call.js";
import { collectionRules } from "./collection-rules.js";
import { deferText } from "./deferred-text.js";
import { noteConstructed, seekingProxy, withoutProxy } from "./function-identity.js";
import { refuseFunctionText, refuseTextResult } from "./function-text.js";
import { isChecked } from "./is-checked.js";
import { jsonRules } from "./json-rules.js";
import { languageRules } from "./language-rules.js";
import { Members } from "./members.js";
import { binary, coalesce, hasType, number, test, testNullish, text, typeOf } from "./operators.js";
import { callPackage } from "./package-calls.js";
import { destructure } from "./patterns.js";
import { beginTry } from "./printed-errors.js";
import { handOver, inOwnScope } from "./queued-tasks.js";
import { membersOf, unlisted } from "./rule-table.js";
import { stringRules, textMethods } from "./string-rules.js";
import { refuseSymbolic, refuseValue, remedyForMethod, toPrimitive } from "./symbolic.js";

export interface GuardOptions {
  codeKindOf(callee: object): CodeKind;
  /** Whether code that is not checked may read `object` at any time. */
  isSharedState(object: object): boolean;
  /** The checked form of a function that Node has loaded, if one can be made. */
  checkedCopy?(callee: Callable): Callable | undefined;
}

/** The built-in functions that may be given references. */
const rules = new Map<unknown, Rule>(
  [...collectionRules, ...stringRules, ...byteRules, ...jsonRules, ...languageRules].flatMap(([callees, rule]) =>
    callees.map((callee): [unknown, Rule] => [callee, rule]),
  ),
);

const storingMethods = new Set([
  ...membersOf(Array.prototype, "fill push splice unshift"),
  ...membersOf(Map.prototype, "set"),
  ...membersOf(Set.prototype, "add"),
]);

/** The operations for one run of a program. */
export function createGuard(options: GuardOptions): Operations {
  trustApi(api);
  /** Until then, no object of a package has a reference. */
  let hasCalledPackage = false;
  const members = new Members(options.isSharedState, (receiver, key) => {
    if (!hasCalledPackage || typeof receiver !== "object" || receiver === null || types.isProxy(receiver))
      return undefined;
    const callee: unknown = Reflect.get(descriptorOf(receiver, key) ?? {}, "get");
    if (!isCallable(callee) || isChecked(callee) || options.isSharedState(receiver)) return undefined;
    if (ruleFor(callee, "") !== packageRule || findSymbolic(receiver, isChecked) === undefined) return undefined;
    return () =>
      callUnchecked({ callee, receiver, args: [], name: `the getter ${String(key)}`, isConstruction: false });
  });
  const rulesByCallee = new WeakMap<object, Rule>();
  const copyOf = (callee: Callable): Callable =>
    isChecked(callee) ? callee : (options.checkedCopy?.(callee) ?? callee);
  const packageRule: Rule = (call) => callPackage(call, copyOf, (value) => members.noteKeysIn(value));
  /** An object that holds references and has a `toString` of a package, as the result of that call. */
  const printed = (value: unknown): unknown => {
    refuseFunctionText(value);
    if (typeof value !== "object" || value === null || Symbol.toPrimitive in value) return value;
    const method: unknown = Reflect.get(value, "toString");
    const isPackage = isCallable(method) && !rules.has(method) && ruleFor(method, "") === packageRule;
    return isPackage && findSymbolic(value) !== undefined ? operations.callee(method, value, "toString")() : value;
  };
  const ruleFor = (callee: Callable, name: string): Rule => {
    // Printing a placeholder changes no configuration.
    if (/^(?:console\.\w+|process\.std(?:err|out)\.write)$/.test(name)) return (call) => invoke(call);
    if (/^process\.(?:on|once)$/.test(name)) return listenToProcess;
    const rule =
      rules.get(callee) ??
      rulesByCallee.get(callee) ??
      (options.codeKindOf(callee) === "package" ? packageRule : unlisted);
    rulesByCallee.set(callee, rule);
    return rule;
  };
  const callUnchecked = (given: Call): unknown => {
    const rule = ruleFor(given.callee, given.name.replace(/^new /, ""));
    const call = seekingProxy(given);
    hasCalledPackage ||= rule === packageRule;
    const result = rule(call, checks);
    refuseTextResult(call, result, rule === packageRule);
    return withoutProxy(withoutStandIn(result));
  };
  const resolve = (callee: unknown, name: string, role: string): Callable => {
    if (!isCallable(callee)) throw new TypeError(`${name || "The value"} is not a ${role}`);
    return isChecked(callee) || rules.has(callee) ? callee : (options.checkedCopy?.(callee) ?? callee);
  };
  const operations: Operations = {
    test,
    testNullish,
    coalesce,
    text: (value) => text(printed(value)),
    beginTry,
    defaulted: (value) => assumePresent(expressionOf(value) ?? ""),
    number,
    typeOf,
    hasType,
    binary(operator, left, right) {
      if (operator === "in") return members.has(right, left);
      return operator === "+"
        ? binary(operator, printed(left), printed(right))
        : binary(operator, withoutProxy(left), withoutProxy(right));
    },
    get: (object, key) => withoutProxy(withoutStandIn(members.get(object, key))),
    superclass(given) {
      const base = checkedForm(given);
      return isCallable(base) && !isSymbolic(base) && !isChecked(base) ? standInFor(base, callUnchecked) : base;
    },
    place: (object, key) => members.place(object, key),
    remove: (object, key) => members.remove(object, key),
    newKey: (key) => members.newKey(key),
    patternKey: (key) => toPrimitive(key, "string"),
    enumerate: (value) => members.enumerate(value),
    destructure: (value, shape) => destructure(value, shape, checks),
    iterate(value) {
      refuseSymbolic(value, "iterate over it", "Use for_each, map or dynamic, known(...) for a variable, or compute.");
      members.observe(value);
      return withCheckedIterator(value);
    },
    callee(given, receiver, name) {
      const code = expressionOf(given);
      if (code !== undefined) return (...args) => callOnReference(code, receiver, args, name);
      const callee = resolve(given, name, "function");
      return (...args) => {
        if (isChecked(callee)) return callOwn(callee, receiver, args);
        if (storingMethods.has(callee)) members.checkStored(receiver, args);
        return callUnchecked({ callee, receiver, args, name, isConstruction: false });
      };
    },
    constructorOf(given, name) {
      refuseSymbolic(given, "use it as a class");
      const callee = resolve(given, name, "constructor");
      noteConstructed(callee);
      const construct = (args: unknown[]): unknown => {
        const call = { callee, receiver: undefined, args, name: `new ${name}`, isConstruction: true };
        return isChecked(callee) ? constructOwn(call, members) : callUnchecked(call);
      };
      return new Proxy(Object, { construct: (_, args) => Object(construct(args)) });
    },
  };
  const isPackage = (callee: Callable): boolean => !isChecked(callee) && ruleFor(callee, "") === packageRule;
  const checks: Checks = { operations, members, isPackage };
  return operations;
}

/** Let the functions of a copy of `landform/config` take references. */
function trustApi(entry: { readonly t: object }): void {
  for (const member of [...Object.values(entry), ...Object.values(entry.t)])
    if (isCallable(member) && !isSymbolic(member)) trusted(member);
}

/** Stands for an object whose iterator is from around an inline program. */
function withCheckedIterator(value: unknown): unknown {
  if (outerCode() === undefined) return value;
  for (const key of [Symbol.asyncIterator, Symbol.iterator]) {
    const original: unknown = descriptorOf(value, key)?.value;
    const copy = checkedForm(original);
    if (copy !== original && isCallable(copy)) return { [key]: copy.bind(value) };
  }
  return value;
}

/** The callee may be a queue of the program's own, or a task that such a queue starts. */
function callOwn(callee: Callable, receiver: unknown, args: readonly unknown[]): unknown {
  if (shared.trusted.has(callee)) return Reflect.apply(callee, receiver, args);
  const callbacks = args.filter((value): value is Callable => isCallable(value) && !isSymbolic(value));
  return inOwnScope(callee, () =>
    handOver({ callee, callbacks, isExclusive: false }, () => Reflect.apply(callee, receiver, args)),
  );
}

function listenToProcess(call: Call): unknown {
  const [event] = call.args;
  // Such an error fails the program. A listener would hide it, and those of landform's caller too.
  if (event === "unhandledRejection" || event === "uncaughtException") return call.receiver;
  if (event !== "beforeExit") return unlisted(call);
  return refuse(
    `"${event}" comes after landform has used the configuration. Call the function at the end of the file.`,
  );
}

/** A class of the program may extend `Map` or `Set`, whose constructors add the keys. */
function constructOwn(call: Call, members: Members): unknown {
  const result = invoke(call);
  if (result instanceof Set || result instanceof Map) for (const key of result.keys()) members.noteKey(key);
  return result;
}

/** The methods of strings, numbers and lists that always return a string. A list has `slice` too. */
const deferredMethods = new Set([
  ...textMethods.split(" "),
  "join",
  "toExponential",
  "toFixed",
  "toPrecision",
  "toString",
]);

/** A call such as `bucket.id.toUpperCase()`, whose callee has been read as an attribute. */
function callOnReference(code: string, receiver: unknown, args: readonly unknown[], name: string): unknown {
  const owner = expressionOf(receiver);
  if (owner === undefined || !code.startsWith(`${owner}.`)) return notKnown(code, "call it");
  const method = code.slice(owner.length + 1);
  if (method === "toString" && args.length === 0) return String(receiver);
  if (
    !deferredMethods.has(method) ||
    (method === "slice" && assumeWhetherArray(owner)) ||
    args.some((value) => isCallable(value) && !isSymbolic(value))
  )
    return refuseValue(
      receiver,
      `call its method ${method}${deferredMethods.has(method) && method !== "slice" ? " with a function" : ""}`,
      remedyForMethod(method) ?? "Use compute(value, (real) => ...), known(...) for a variable, or map for a list.",
    );
  function callee(this: unknown, ...given: unknown[]): unknown {
    if (this === null || this === undefined)
      throw new Error(`The value is null, so it has no method ${method}. Use compute, or give it a fallback first.`);
    return Reflect.apply(Reflect.get(Object(this), method), this, given);
  }
  return deferText({ callee, receiver, args, name, isConstruction: false }, undefined);
}
