import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { LoadedPolicies, PolicyRuntime } from "./load-policies.js";
import type { Policy } from "./policy.js";

export interface PolicyCopy {
  readonly policy: Policy;
  readonly runtime: PolicyRuntime;
  /** It has not run before, so the variables of its file have their first values. */
  readonly isFresh: boolean;
}

/** Copies of policies from files. Loading is slow, so one load serves until a policy is needed fresh a second time. */
export class SpareCopies {
  readonly #originals: LoadedPolicies;
  #spare: LoadedPolicies | undefined;
  readonly #used = new Set<Policy>();
  readonly #isDry: boolean;
  #needsEffects = false;

  /** Dry copies print, write and send nothing. */
  constructor(originals: LoadedPolicies, { isDry }: { readonly isDry: boolean }) {
    this.#originals = originals;
    this.#isDry = isDry;
  }

  /** No value if the files can no longer be loaded. No value and no error if they cannot be loaded without an effect. */
  async take(original: Policy, mustBeFresh: boolean): Promise<WithDiagnostics<PolicyCopy | undefined>> {
    const { value: spare, diagnostics } = await this.#load(mustBeFresh && this.#used.has(original));
    if (spare === undefined) return { value: undefined, diagnostics };
    const policy = spare.policies[this.#originals.policies.indexOf(original)] ?? original;
    const value = { policy, runtime: spare.runtime, isFresh: !this.#used.has(original) };
    this.#used.add(original);
    return { value, diagnostics: [] };
  }

  /** The same for all policies, from one load in which none has run. */
  async takeAll(): Promise<WithDiagnostics<LoadedPolicies | undefined>> {
    const loaded = await this.#load(this.#used.size > 0);
    for (const policy of this.#originals.policies) this.#used.add(policy);
    return loaded;
  }

  async #load(isSpent: boolean): Promise<WithDiagnostics<LoadedPolicies | undefined>> {
    if (this.#needsEffects) return { value: undefined, diagnostics: [] };
    if (this.#spare === undefined || isSpent) {
      const { value, diagnostics } = await this.#originals.runtime.reload(this.#isDry);
      this.#needsEffects = value.runtime.observer.hasBlockedEffect;
      if (this.#needsEffects) return { value: undefined, diagnostics: [] };
      if (hasErrors(diagnostics)) return { value: undefined, diagnostics };
      this.#spare = value;
      this.#used.clear();
    }
    return { value: this.#spare, diagnostics: [] };
  }
}
