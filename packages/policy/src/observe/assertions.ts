// An assertion package makes its test out of sight, but the policy spells the test out: `expect(value).not.toBe(undefined)`.
import { types } from "node:util";
import type { Callable } from "@landform/typescript";
import { viewKind } from "../strict-members.js";
import type { Call } from "./calls.js";
import type { NearMisses } from "./near-misses.js";
import type { UnknownTests } from "./unknown-tests.js";

/** A chain of assertions, up to some link. */
interface Chain {
  readonly subject: unknown;
  /** For a trial: builds the same link for another subject. */
  readonly replay: (subject: unknown) => unknown;
  /** Learns that the chain goes on. */
  readonly onUse?: () => void;
}

const startsChain = /^(?:expect|should|assertThat)$/;
const testsDefinition = /^(?:is|toBe)?(?:un)?defined$/i;
const testsEquality = /equals?$|^(?:be|eql?|eqls|exactly|not|toBe)$/i;
const testsType = /^an?$|type(?:Of)?$/i;
const testsMember = /^(?:toHave|haveOwn|own)?property$/i;

/** Finds the near misses in the assertions of one call of a check. */
export class Assertions {
  readonly #nearMisses: NearMisses;
  readonly #unknowns: UnknownTests;
  readonly #chains = new WeakMap<object, Chain>();
  /** Of the last member that was read. That of a method is read just before its call. */
  #key: string | symbol = "";

  constructor(nearMisses: NearMisses, unknowns: UnknownTests) {
    this.#nearMisses = nearMisses;
    this.#unknowns = unknowns;
  }

  /** The member of `object`, which may be a link such as `not`, or a test such as chai's `undefined`. */
  get(object: unknown, key: string | symbol): unknown {
    const read = (link: unknown): unknown => Reflect.get(Object(link), key, link);
    const chain = this.#chainOf(object);
    const isMet = chain !== undefined && key === "undefined" && this.#nearMisses.isUndefined(chain.subject);
    const member = read(isMet ? chain.replay(undefined) : object);
    this.#key = key;
    chain?.onUse?.();
    return chain
      ? this.#link(member, { subject: chain.subject, replay: (other) => read(chain.replay(other)) })
      : member;
  }

  /** What to call in place of the callee, or `undefined` if it is no assertion. */
  observed({ callee, receiver, name }: Call): Callable | undefined {
    const chain = this.#chainOf(receiver);
    const key = String(this.#key);
    if (chain !== undefined)
      return (...args) => {
        const call = (link: unknown): unknown => Reflect.apply(Object(link)[key], link, args);
        const replay = (other: unknown): unknown => call(chain.replay(other));
        const other = this.#meantSubject(key, chain.subject, args);
        const result = other ? replay(other.subject) : Reflect.apply(callee, receiver, args);
        const next = { subject: chain.subject, replay };
        return this.#link(result, isMemberTest(key, args) ? this.#ofMember(next, String(args[0])) : next);
      };
    // An import may have been renamed.
    const ownName: unknown = types.isProxy(callee) ? "" : Object.getOwnPropertyDescriptor(callee, "name")?.value;
    const word = [name.slice(name.lastIndexOf(".") + 1), ownName].find(isAssertionName);
    if (word === undefined) return undefined;
    return (...args) => {
      const [subject, ...rest] = args;
      const replay = (other: unknown): unknown => Reflect.apply(callee, receiver, [other, ...rest]);
      this.#unknowns.note(subject);
      const other = this.#meantSubject(word, subject, rest);
      const result = other ? replay(other.subject) : Reflect.apply(callee, receiver, args);
      return startsChain.test(word) ? this.#link(result, { subject, replay }) : result;
    };
  }

  /** In the trial of this test: a subject for which it means what the policy has meant. */
  #meantSubject(test: string, subject: unknown, args: readonly unknown[]): { readonly subject: unknown } | undefined {
    if (isMemberTest(test, args))
      return args.length === 1 && this.#nearMisses.lacks(subject, args[0]) ? { subject: {} } : undefined;
    const isForUndefined =
      testsDefinition.test(test) ||
      (testsEquality.test(test) && args.length > 0 && args[0] === undefined) ||
      (/^(?:toBe)?oneOf$/i.test(test) && args.flat().includes(undefined)) ||
      (testsType.test(test) && args[0] === "undefined");
    return isForUndefined && this.#nearMisses.isUndefined(subject) ? { subject: undefined } : undefined;
  }

  /** What follows `property(name)` is about that member. A descriptor does not count as a read of an unknown value. */
  #ofMember({ subject: owner, replay }: Chain, name: string): Chain {
    const subject: unknown = viewKind(owner) && Object.getOwnPropertyDescriptor(owner, name)?.value;
    const onUse = (): void => this.#nearMisses.noteRead(owner, name, subject);
    return { subject, replay: (other) => replay({ [name]: other }), onUse };
  }

  #chainOf(value: unknown): Chain | undefined {
    return isObject(value) ? this.#chains.get(value) : undefined;
  }

  #link(value: unknown, chain: Chain): unknown {
    if (isObject(value) && viewKind(value) === undefined) this.#chains.set(value, chain);
    return value;
  }
}

/** A path, as for chai's `nested.property`, is left to the trials of unset attributes. */
function isMemberTest(test: string, [name]: readonly unknown[]): boolean {
  return testsMember.test(test) && !Array.isArray(name) && !/[.[]/.test(String(name));
}

function isAssertionName(word: unknown): word is string {
  const patterns = [startsChain, testsDefinition, testsEquality, testsType, testsMember];
  return typeof word === "string" && patterns.some((pattern) => pattern.test(word));
}

function isObject(value: unknown): value is object {
  return typeof value === "function" || (typeof value === "object" && value !== null);
}
