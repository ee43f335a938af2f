// Nothing shows that an answer is due on a connection that was open before the check. A callback that still waits hints at one.
import type { UserFiles } from "@landform/typescript";
import { viewKind } from "../strict-members.js";
import { currentSite, type Site } from "./sites.js";

/** Calls whose callback is for a failure, or is not kept. */
const passive = /(?:^|\.)(?:catch|off|remove\w*Listener)$/;
const failureEvents = new Set<unknown>(["abort", "close", "error", "timeout"]);

/** The functions that one call of a check passes on, and that can report a finding. */
export class Listeners {
  readonly #files: UserFiles;
  readonly #watched = new Map<object, object>();
  readonly #uncalled = new Map<object, Site>();

  constructor(files: UserFiles) {
    this.#files = files;
  }

  /** Where it has passed one that has not been called. */
  get waiting(): readonly Site[] {
    return [...this.#uncalled.values()];
  }

  /** What to pass in place of `args`. */
  watch(name: string, receiver: unknown, args: readonly unknown[]): readonly unknown[] {
    const isPassive = passive.test(name) || failureEvents.has(args[0]) || [receiver, args[0]].some(isCollection);
    return args.map((value, at) => {
      if (typeof value !== "function") return value;
      const isForRejection = receiver instanceof Promise && at > 0;
      return this.#watched.get(value) ?? (isPassive || isForRejection || !canReport(value) ? value : this.#add(value));
    });
  }

  #add(callback: object): object {
    const watched = new Proxy(callback, {
      apply: (_, receiver, args) => {
        this.#uncalled.delete(callback);
        return Reflect.apply(Object(callback), receiver, args);
      },
    });
    this.#watched.set(callback, watched);
    this.#uncalled.set(callback, currentSite(this.#files));
    return watched;
  }
}

/** A function of a loop over an empty one is never called. */
function isCollection(value: unknown): boolean {
  return Array.isArray(value) || value instanceof Map || value instanceof Set || viewKind(value) !== undefined;
}

export function canReport(callback: object): boolean {
  return typeof callback === "function" && /\b(?:deny|warn)\b/.test(Function.prototype.toString.call(callback));
}
