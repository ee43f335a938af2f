import type { Diagnostic } from "@landform/diagnostics";
import type { ApplyCheck } from "../apply-check.js";
import type { Verdict } from "../hcl/index.js";
import type { PlanToCheck } from "../plan-to-check.js";
import type { PolicyInput } from "../policy-input.js";
import { findingsOf, identityOf, type Places, unknownCount, verdictsOf } from "./findings.js";
import { LateVerdicts } from "./late-verdicts.js";
import type { HclPolicies } from "./load-sets.js";
import { PlanPicture } from "./plan-picture.js";
import { unmetRequirements } from "./required-providers.js";

/** The check of one plan by `.policy.hcl` files. It remembers its unknown verdicts, for the apply. */
export class HclCheck {
  readonly #sets: readonly HclPolicies[];
  readonly #subject: PlanToCheck;
  readonly #input: PolicyInput;
  readonly #carried: readonly Verdict[];
  #unknown: readonly Verdict[] = [];
  #late: LateVerdicts | undefined;

  /** `earlier` has checked the previous round of the same apply. */
  constructor(sets: readonly HclPolicies[], subject: PlanToCheck, input: PolicyInput, earlier?: HclCheck) {
    this.#carried = earlier === undefined ? [] : (earlier.#late?.leftOver ?? earlier.#carried);
    this.#sets = sets;
    this.#subject = subject;
    this.#input = input;
  }

  get names(): readonly string[] {
    return this.#policies.map(({ kind, target, name }) => `${kind}_policy.${target}.${name}`);
  }

  /** The names of the policies that could still deny the apply. */
  get pending(): readonly string[] {
    return [...new Set(this.#unknown.filter(({ level }) => level !== "advisory").map(({ policy }) => policy))];
  }

  run(): readonly Diagnostic[] {
    const unmet = unmetRequirements(this.#sets, this.#subject);
    if (unmet.length > 0) return unmet;
    const picture = new PlanPicture(this.#subject, this.#input);
    const providers = this.#policies.some(({ kind }) => kind === "provider") ? picture.providers() : [];
    const own = verdictsOf(this.#sets, [...providers, ...picture.modules, ...picture.planned], picture.resources);
    const verdicts = [...own, ...this.#judgeCarried(picture, own)];
    this.#unknown = verdicts.filter(({ outcome }) => outcome === "unknown");
    const when = "known only during the apply";
    return [...findingsOf(verdicts, this.#places), ...unknownCount(verdicts, when)];
  }

  /** The guard for an apply, if any verdict is unknown. */
  startApply(
    subject: PlanToCheck,
    masked: (findings: readonly Diagnostic[]) => readonly Diagnostic[],
  ): ApplyCheck | undefined {
    if (this.#unknown.length === 0) return undefined;
    this.#late = new LateVerdicts({
      sets: this.#sets,
      picture: new PlanPicture(subject, this.#input),
      unknown: this.#unknown,
      hasDeferrals: subject.plan.deferred.length > 0,
      places: this.#places,
      masked,
    });
    return this.#late;
  }

  /** The verdicts that an earlier round has left unknown, if their policies ignore an object that no longer changes. */
  #judgeCarried(picture: PlanPicture, made: readonly Verdict[]): readonly Verdict[] {
    if (this.#carried.length === 0) return [];
    const open = new Set(this.#carried.map(identityOf)).difference(new Set(made.map(identityOf)));
    const subjects = [...new Set(this.#carried.map(({ subject }) => subject))].map((each) => picture.latest(each));
    return verdictsOf(this.#sets, subjects, picture.resources).filter((verdict) => open.has(identityOf(verdict)));
  }

  get #policies() {
    return this.#sets.flatMap(({ set }) => set.policies);
  }

  get #places(): Places {
    return { rangeOf: (address) => this.#input.ranges.get(address), directory: this.#subject.directory };
  }
}
