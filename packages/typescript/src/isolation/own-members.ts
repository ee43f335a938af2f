// `globalThis`, `process` and the built-in objects exist once. What a run sets on them is in place only while its code runs.
import { createHook } from "node:async_hooks";
import { type Scope, scopes } from "./scope.js";

/** `undefined` stands for a member that is absent. */
interface Member {
  own: PropertyDescriptor | undefined;
  original: PropertyDescriptor | undefined;
}

const membersByScope = new WeakMap<Scope, OwnMembers>();
/** Whose members are in place. */
const turn: { owner?: OwnMembers } = {};
/** The members that runs have defined for good. */
export const fixedNames = new Set<string>();

/** Runs take turns at each callback. The hook is enabled only once one of them has set a member. */
const turns = createHook({ before: () => installCurrentMembers() });

/** Put the members of the running code's scope in place of those of another. */
export function installCurrentMembers(): void {
  const scope = scopes.getStore();
  if (scope !== undefined) membersByScope.get(scope)?.install();
}

/** No run is active any more. */
export function stopTakingTurns(): void {
  turns.disable();
}

export function warnOfFixedMembers({ warn }: Scope, names: readonly string[]): void {
  for (const name of names)
    warn(
      "Global cannot be removed",
      `A program defines "${name}" with configurable: false on an object of the whole process, so all later modules and roots get its first value. Leave that option out, or export the value from a file.`,
    );
}

/** The members that one run has set on objects of the whole process. */
export class OwnMembers {
  readonly #scope: Scope;
  readonly #members = new Map<object, Map<PropertyKey, Member>>();
  #isPaused = false;

  constructor(scope: Scope) {
    this.#scope = scope;
    membersByScope.set(scope, this);
  }

  /** Whether the run has set a member other than the symbols that packages share. */
  get hasNames(): boolean {
    return [...this.#all()].some(([, key]) => typeof key === "string");
  }

  /** Call before the run changes this member. */
  claim(object: object, key: PropertyKey): void {
    this.install();
    const members = this.#members.get(object) ?? new Map<PropertyKey, Member>();
    const original = Object.getOwnPropertyDescriptor(object, key);
    if (!members.has(key)) members.set(key, { own: original, original });
    this.#members.set(object, members);
    this.resume();
  }

  /** The traps of a proxy that claims what is changed through it. */
  traps(isClaimed: (key: PropertyKey) => boolean = () => true) {
    const change = (object: object, key: PropertyKey, write: () => boolean): boolean => {
      if (isClaimed(key)) this.claim(object, key);
      return write();
    };
    return {
      set: (object: object, key: PropertyKey, value: unknown) =>
        change(object, key, () => Reflect.set(object, key, value)),
      deleteProperty: (object: object, key: PropertyKey) =>
        change(object, key, () => Reflect.deleteProperty(object, key)),
      defineProperty: (object: object, key: PropertyKey, member: PropertyDescriptor) =>
        change(object, key, () => Reflect.defineProperty(object, key, this.#removable(object, key, member))),
    };
  }

  /** The run has code to execute again. */
  resume(): void {
    this.#isPaused = false;
    if (this.#members.size > 0 && scopes.getStore() !== undefined) turns.enable();
  }

  /** The run's members stay until another run starts. What changes them until then is the caller's own code. */
  pause(): void {
    if (turn.owner === this) for (const [object, key, member] of this.#all()) member.own = describe(object, key);
    this.#isPaused = true;
  }

  install(): void {
    if (turn.owner === this) return;
    if (turn.owner !== undefined) turn.owner.#remove();
    turn.owner = this;
    for (const [object, key, member] of this.#all()) {
      member.original = describe(object, key);
      put(object, key, member.own);
    }
  }

  #remove(): void {
    for (const [object, key, member] of this.#all()) {
      const present = describe(object, key);
      if (this.#isPaused && !(Object.is(present?.value, member.own?.value) && isSameGetter(present, member.own)))
        continue;
      member.own = present;
      put(object, key, member.original);
    }
  }

  /** A proxy has to define a member for good if its caller asks for that in so many words. */
  #removable(object: object, key: PropertyKey, member: PropertyDescriptor): PropertyDescriptor {
    if (describe(object, key)?.configurable === false) return member;
    if (member.configurable !== false) return { ...member, configurable: true };
    // Packages share such symbols with Node on purpose, as undici does its dispatcher.
    if (typeof key === "symbol") return member;
    fixedNames.add(String(key));
    warnOfFixedMembers(this.#scope, [String(key)]);
    return member;
  }

  *#all(): Iterable<readonly [object, PropertyKey, Member]> {
    for (const [object, members] of this.#members) for (const [key, member] of members) yield [object, key, member];
  }
}

const describe = Object.getOwnPropertyDescriptor;

function isSameGetter(one: object | undefined, other: object | undefined): boolean {
  return Reflect.get(one ?? {}, "get") === Reflect.get(other ?? {}, "get");
}

function put(object: object, key: PropertyKey, member: PropertyDescriptor | undefined): void {
  if (member === undefined) Reflect.deleteProperty(object, key);
  else Reflect.defineProperty(object, key, member);
}
