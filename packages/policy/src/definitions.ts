import { quoted } from "@landform/diagnostics";
import { callerOf, callerOutside } from "./caller-of.js";
import { definePolicy, type Policy } from "./policy.js";

const installed = /[/\\]node_modules[/\\]/;

/** Records the calls of `definePolicy` in one loader's files, so that no policy is defined and then left out. */
export class Definitions {
  #loaded: Policy[] | undefined = [];
  /** Defined while a check ran, and not called yet. */
  readonly #late = new Set<Policy>();

  /** Defined by a package for a call of the user's, by the place of that call. */
  readonly #requested = new Map<string, Policy[]>();
  readonly #isLoadingPackage: () => boolean;

  constructor(isLoadingPackage: () => boolean = () => true) {
    this.#isLoadingPackage = isLoadingPackage;
  }

  /** What those files import as `definePolicy`. */
  readonly define = (...args: [Policy]): Policy => {
    const policy = definePolicy(...args);
    if (this.#loaded === undefined) return this.#watched(policy);
    if (!installed.test(callerOf(this.define))) this.#loaded.push(policy);
    else if (!this.#isLoadingPackage()) {
      const place = callerOutside(this.define, installed);
      this.#requested.set(place, [...(this.#requested.get(place) ?? []), policy]);
    }
    return policy;
  };

  /**
   * The policies that were defined since the last call. Those of an installed package run only if they are exported, or
   * come from a call of which none is.
   */
  take(isExported: (policy: Policy) => boolean): readonly Policy[] {
    const requested = [...this.#requested.values()].filter((policies) => !policies.some(isExported));
    this.#requested.clear();
    return [...(this.#loaded?.splice(0) ?? []), ...requested.flat()];
  }

  endLoading(): void {
    this.#loaded = undefined;
  }

  /** Throws if a check has defined a policy without calling it. */
  checkLateOnes(): void {
    const [unused] = this.#late;
    this.#late.clear();
    if (unused !== undefined)
      throw new Error(
        `It defines the policy ${quoted(unused.name)}, which never runs. Define that outside of a check.`,
      );
  }

  #watched(policy: Policy): Policy {
    this.#late.add(policy);
    const check: Policy["check"] = (context) => {
      this.#late.delete(policy);
      return policy.check(context);
    };
    return { ...policy, name: policy.name, check };
  }
}
