// A policy's files are compiled to perform their operations through this module. Each gives JavaScript's own result,
// except in a trial.
import { quoted } from "@landform/diagnostics";
import { type Callable, type Observer, operate, type Shape, type UserFiles } from "@landform/typescript";
import { isAction } from "../action-list.js";
import { isUnknown } from "../policy-value.js";
import { askedOfAnyItem, isListOfItems, probed, viewKind } from "../strict-members.js";
import { observedCall } from "./calls.js";
import { noteConstant } from "./near-misses.js";
import type { Observation } from "./observation.js";
import { StoredPolicies } from "./stored-policies.js";

/** Watches the files of one loader. */
export class PolicyObserver {
  /** That of the check that is running. */
  current: Observation | undefined;
  readonly stored = new StoredPolicies();
  /** For a dry run: the loader's option of this name. */
  readonly blockEffect: (() => never) | undefined;
  hasBlockedEffect = false;

  constructor(isDry: boolean) {
    const block = (): never => {
      this.hasBlockedEffect = true;
      if (this.current !== undefined) this.current.isCutShort = true;
      throw new Error("A dry run of a policy has no effects.");
    };
    this.blockEffect = isDry ? block : undefined;
  }

  /** The loader's `observer`. */
  readonly operations = (files: UserFiles): Observer => {
    const same = (value: unknown): unknown => value;
    const typeOf = (value: unknown): string => typeof value;
    const created = (object: object): object => {
      if (this.current === undefined) this.stored.add(object, files);
      else if (object instanceof Error) this.current.failures.noteOwnError(object);
      return object;
    };
    return {
      text: same,
      number: same,
      newKey: same,
      patternKey: same,
      enumerate: same,
      defaulted() {},
      created,
      constant(value) {
        noteConstant(value);
        return value;
      },
      isUndefined: (value) => value === undefined,
      typeOf,
      hasType: (value, name) =>
        typeOf(value) === name || (name === "undefined" && this.current?.nearMisses.isUndefined(value) === true),
      test: (value) => (this.current === undefined ? value : this.current.test(value)),
      testNullish: (value) => this.#testNullish(value),
      coalesce: (value, otherwise) => this.#testNullish(value) ?? otherwise(),
      binary: (operator, left, right) => this.#binary(operator, left, right),
      get: (object, key) => this.#get(object, key),
      place: placeOf,
      remove: (object, key) => delete asTarget(object)[propertyKey(key)],
      iterate: (value) => this.#iterate(value),
      destructure: (value, shape) => this.#destructure(value, shape),
      callee: (callee, receiver, name) => this.#callee(callee, receiver, name),
      constructorOf(callee) {
        if (typeof callee !== "function") return callee;
        const isWatched = callee === Error || callee.prototype instanceof Error || "check" in Object(callee.prototype);
        return isWatched
          ? new Proxy(callee, { construct: (_, args) => created(Reflect.construct(callee, args)) })
          : callee;
      },
      awaited: (value) => {
        this.current?.failures.noteAwait(value);
        return value;
      },
      dropped: (result) => this.current?.failures.dropped(result),
      discarded: (error, handling) => this.current?.failures.discarded(error, handling),
    };
  };

  #testNullish(value: unknown): unknown {
    this.current?.countCondition(value !== null && value !== undefined);
    return value;
  }

  #binary(operator: string, left: unknown, right: unknown): unknown {
    this.current?.unknowns.note(left, right);
    if (operator === "===" || operator === "==") return this.#equals(operator, left, right);
    if (operator === "!==" || operator === "!=") return !this.#equals(`=${operator.slice(1)}`, left, right);
    const result = operate(operator, left, right);
    const { current } = this;
    if (/^[<>]=?$/.test(operator)) {
      current?.lastRead.checkCount(left);
      return (
        result === true ||
        current?.nearMisses.isOrdered(left, right) === true ||
        this.#countsKeys(operator, left, right)
      );
    }
    current?.nearMisses.noteCalculation(left, right, result);
    if (operator !== "in" || current === undefined) return result;
    current.types.noteSearch(right, left);
    current.actions.note(left, right);
    return result === true ? !current.nearMisses.lacks(right, left) : current.nearMisses.hasIndex(right, left);
  }

  #equals(operator: string, left: unknown, right: unknown): boolean {
    const isEqual = operator === "===" ? left === right : operate(operator, left, right) === true;
    const { current } = this;
    if (current === undefined) return isEqual;
    if (left === null && right === null) current.unset.noteComparedWithNull();
    current.unknowns.noteComparison(left, right);
    current.types.noteComparison(left, right);
    current.types.noteComparison(right, left);
    if (typeof left === "string" && typeof right === "string")
      current.actions.note(...(isAction(left) ? ([left, right] as const) : ([right, left] as const)));
    if (left instanceof Promise && Object(right) !== right && right !== null && right !== undefined)
      current.failures.tested(left, true, (real) => real === right);
    return isEqual || current.nearMisses.equals(left, right) || this.#countsKeys("==", left, right);
  }

  /** For a comparison that has failed, such as `tags.length === 0`. */
  #countsKeys(operator: string, left: unknown, right: unknown): boolean {
    const { current } = this;
    if (current === undefined || (typeof left !== "number" && typeof right !== "number")) return false;
    const count = current.lastRead.meantCount(typeof left === "number" ? right : left);
    return (
      count !== undefined &&
      operate(operator, left ?? count, right ?? count) === true &&
      current.nearMisses.countsKeys()
    );
  }

  #get(object: unknown, key: unknown): unknown {
    const name = propertyKey(key);
    if (object === null || object === undefined)
      throw this.#fault(`Cannot read properties of ${String(object)} (reading '${String(name)}')`, object);
    const member: unknown = this.current
      ? this.current.assertions.get(object, name)
      : Reflect.get(Object(object), name, object);
    this.#noteRead(object, name, member);
    return member;
  }

  #noteRead(object: unknown, name: string | symbol, member: unknown): void {
    const { current } = this;
    if (current === undefined) return;
    current.steps.reads++;
    current.unknowns.note(object);
    if (viewKind(object) === undefined) current.types.noteSearch(object, name);
    else current.failures.notePlanRead();
    if (member === undefined && viewKind(object) === undefined) current.actions.note(name, object);
    if (
      member === undefined &&
      typeof name === "string" &&
      current.selections.has(Object(object)) &&
      !probed.test(name)
    )
      current.fail(`The result of filter is a list, and has no member ${quoted(name)}.`);
    if (member === undefined && typeof name === "string" && isListOfItems(object) && askedOfAnyItem.test(name))
      current.fail(`This is a list, and has no member ${quoted(name)}. Read that of its elements.`);
    if (member === undefined && typeof name === "string") current.copies.checkMissing(object, name);
    if (typeof name === "string") current.lastRead.note(object, name, member);
    current.nearMisses.noteRead(object, name, member);
  }

  #iterate(value: unknown): unknown {
    if (Symbol.iterator in Object(value) || Symbol.asyncIterator in Object(value)) return value;
    const isAbsent = value === null || value === undefined;
    const what = isAbsent ? String(value) : isUnknown(value) ? "An unknown value" : `A value of type ${typeof value}`;
    throw this.#fault(`${what} is not iterable`, value);
  }

  /** A view of `value` through which the pattern's reads are observed. */
  #destructure(value: unknown, shape: Shape | null | undefined): unknown {
    if (shape?.kind === "array" && Array.isArray(value) && shape.elements.some((element) => element !== null))
      return this.#elements(value, shape.elements);
    if (shape?.kind !== "object" || this.current === undefined || value === null || value === undefined) return value;
    const source: object = Object(value);
    const get = (_: object, key: string | symbol): unknown => {
      const member = this.#get(value, key);
      const use = shape.members.find((each) => each.key === key);
      const isUnset = use?.hasDefault === true && member === null && this.current?.nearMisses.isUndefined(member);
      return isUnset === true ? undefined : this.#destructure(member, use?.shape);
    };
    const isRepeated = new Set(shape.members.map(({ key }) => key)).size < shape.members.length;
    if (isRepeated) return value;
    return new Proxy(
      {},
      {
        get,
        ownKeys: () => Reflect.ownKeys(source),
        getOwnPropertyDescriptor: (_, key) => ({
          ...Reflect.getOwnPropertyDescriptor(source, key),
          configurable: true,
        }),
      },
    );
  }

  *#elements(items: readonly unknown[], shapes: readonly (Shape | null)[]): Generator<unknown> {
    let index = 0;
    for (const item of items) yield this.#destructure(item, shapes[index++]);
  }

  #callee(callee: unknown, receiver: unknown, name: string): Callable {
    if (!isCallable(callee)) throw this.#fault(`${name || "The value"} is not a function`, receiver ?? false);
    const { current } = this;
    if (current !== undefined) {
      current.steps.calls++;
      current.lastResult = undefined;
      current.failures.isOwnVerdict = false;
    }
    const observed = current && observedCall({ callee, receiver, name }, current);
    const listeners = current?.listeners;
    if (listeners !== undefined)
      return (...args) => Reflect.apply(observed ?? callee, receiver, listeners.watch(name, receiver, args));
    // Unlike a wrapper, a bound function adds no frame to the stack, where `definePolicy` looks for its caller.
    // Binding the callee itself would read its `length`, which throws for a method of chai.
    return observed ?? (receiver === undefined ? callee : Function.prototype.call.bind(callee, receiver));
  }

  #fault(message: string, operand: unknown): TypeError {
    const error = new TypeError(message + (this.current?.unknowns.adviceFor(operand) ?? ""));
    this.current?.failures.noteFault(error, operand);
    return error;
  }
}

function placeOf(object: unknown, key: unknown): { value: unknown } {
  const name = propertyKey(key);
  return {
    get value(): unknown {
      return asTarget(object)[name];
    },
    set value(value: unknown) {
      asTarget(object)[name] = value;
    },
  };
}

function asTarget(object: unknown): Record<string | symbol, unknown> {
  if (object === null || object === undefined) throw new TypeError(`Cannot change properties of ${String(object)}`);
  return Object(object);
}

function propertyKey(key: unknown): string | symbol {
  return typeof key === "symbol" ? key : String(key);
}

function isCallable(value: unknown): value is Callable {
  return typeof value === "function";
}
