// `globalThis`, `process`, Node's modules and the built-in objects exist once. What a run sets on them is in place only while its code runs.
import { createHook } from "node:async_hooks";
import { types } from "node:util";
import { MemberSet } from "./member-set.js";
import { type Scope, scopes } from "./scope.js";
import { compareSettings, compareWatched, isNodeObject } from "./watched-objects.js";

const membersByScope = new WeakMap<Scope, OwnMembers>();
/** Whose code is running, and whose code ran last. */
const turn: { running?: OwnMembers | undefined; owner?: OwnMembers } = {};
/** The members that runs have defined for good. */
export const fixedNames = new Set<string>();

/** The names that any run has had for itself. Their values change with the turns. */
const ownedKeys = new Set<PropertyKey>();
/** Whether code has run whose changes were not searched for, since all objects were last compared. */
let hasUnwatchedTurns = false;

/** For each callback that is running, whose code it has interrupted. */
const interrupted: (OwnMembers | undefined)[] = [];

/** Runs take turns at each callback. */
const turns = createHook({
  before() {
    interrupted.push(turn.running);
    installCurrentMembers();
  },
  after() {
    const outer = interrupted.pop();
    if (interrupted.length > 0) switchTo(outer);
  },
});

/** Put the members of the running code's scope in place of those of another. */
export function installCurrentMembers(): void {
  const scope = scopes.getStore();
  switchTo(scope && membersByScope.get(scope));
}

function switchTo(next: OwnMembers | undefined): void {
  if (next === turn.running) return;
  turn.running?.leave();
  turn.running = next;
  next?.enter();
}

/** No run is active any more. */
export function stopTakingTurns(): void {
  switchTo(undefined);
  turns.disable();
  interrupted.length = 0;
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
  /** In place until the code of another run starts. */
  readonly #lasting = new MemberSet();
  /** In place only while the run's code is running: landform and its caller must not get these. */
  readonly #passing = new MemberSet();
  #isPaused = false;
  #watchers = 0;
  #hasSkippedCalls = false;
  /** The run calls code that Node has loaded, which would not install its polyfills and patches a second time. */
  sharesCode = false;

  constructor(scope: Scope) {
    this.#scope = scope;
    membersByScope.set(scope, this);
  }

  /** Whether the run has set a member other than the symbols that packages share. */
  get hasNames(): boolean {
    return this.#lasting.keys.some((key) => typeof key === "string");
  }

  /** Call before the run changes this member. */
  claim(object: object, key: PropertyKey): void {
    if (turn.running === this && !this.#has(object, key)) this.#compare();
    this.#install();
    ownedKeys.add(key);
    const set = isNodeObject(object) && turn.running === this ? this.#passing : this.#lasting;
    if (!this.#has(object, key)) set.add(object, key, describe(object, key));
    this.resume();
  }

  /** Until the result is called, also find the changes that the run's code does not claim. That slows down each turn. */
  watch(): () => void {
    if (this.#watchers++ === 0 && turn.running === this) this.#warnOfSharedChanges();
    return () => {
      if (this.#watchers === 1 && turn.running === this) this.#compare();
      this.#watchers--;
    };
  }

  /** In place of `watch`: only the settings of connections are kept apart in this call. */
  skipWatching(): undefined {
    this.#hasSkippedCalls = true;
  }

  /** The run has had its last call, for now. What changes from here on is the caller's. */
  finish(): void {
    this.#warnOfSharedChanges();
    this.#hasSkippedCalls = false;
  }

  /** Compare all objects, and warn of changes that may be a run's, but were found too late to tell whose. */
  #warnOfSharedChanges(): void {
    const isSuspect = hasUnwatchedTurns;
    hasUnwatchedTurns = false;
    compareWatched((object, key, original) => {
      if (!isSuspect || !mayBeLeak(object, key, original)) return;
      this.#scope.warn(
        "Change applies to the whole process",
        `"${String(key)}" of a built-in object or of one of Node's modules was changed too late to keep it from other provider configurations, policies and programs. Make the change while the file loads, or in a provider's configure.`,
      );
    });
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
    if (scopes.getStore() !== undefined) turns.enable();
  }

  /** The run's members stay until another run starts. What changes them until then is the caller's own code. */
  pause(): void {
    if (turn.owner === this) this.#lasting.record();
    this.#isPaused = true;
  }

  /** The run's turn begins. */
  enter(): void {
    this.#install();
    this.#passing.install();
    if (this.#watchers > 0) this.#warnOfSharedChanges();
    else compareSettings();
  }

  leave(): void {
    this.#compare();
    this.#passing.remove();
  }

  #install(): void {
    if (turn.owner === this) return;
    if (turn.owner !== undefined) turn.owner.#lasting.remove(turn.owner.#isPaused);
    turn.owner = this;
    this.#lasting.install();
  }

  #compare(): void {
    const isWatched = this.#watchers > 0;
    hasUnwatchedTurns ||= !isWatched && this.#hasSkippedCalls;
    (isWatched ? compareWatched : compareSettings)((object, key, original) => {
      if (this.#has(object, key)) return;
      const isSetting = isNodeObject(object) && typeof describe(object, key)?.value !== "function";
      if (this.sharesCode && !isSetting) return;
      // A provider has many short turns, and to exchange its polyfills for each would be slow.
      const isLasting = this.#scope.isStandalone && !isNodeObject(object);
      ownedKeys.add(key);
      (isLasting ? this.#lasting : this.#passing).add(object, key, original);
    });
  }

  #has(object: object, key: PropertyKey): boolean {
    return this.#lasting.has(object, key) || this.#passing.has(object, key);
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
}

function mayBeLeak(object: object, key: PropertyKey, original: PropertyDescriptor | undefined): boolean {
  // Runs claim their globals, while the libraries that landform loads on demand add globals and symbols too.
  if (object === globalThis || object === Symbol || typeof key === "symbol" || ownedKeys.has(key)) return false;
  const [before, after] = [original, describe(object, key)].map((member) => member?.value);
  // landform's own replacements are proxies.
  return before !== after && !types.isProxy(before) && !types.isProxy(after);
}

const describe = Object.getOwnPropertyDescriptor;
