import type { Diagnostic } from "@landform/diagnostics";
import type { ApplyCheck } from "../apply-check.js";
import type { Verdict } from "../hcl/index.js";
import type { PlanToCheck } from "../plan-to-check.js";
import type { PolicyInput } from "../policy-input.js";
import { findingsOf, identityOf, type RangeOf, unknownCount, verdictsOf } from "./findings.js";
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
    const kinds = new Set(this.#policies.map(({ kind }) => kind));
    const subjects = [
      ...(kinds.has("provider") ? picture.providers() : []),
      ...(kinds.has("module") ? picture.modules() : []),
      ...picture.changes,
    ];
    const verdicts = [...verdictsOf(this.#sets, subjects, picture.resources), ...this.#judgeCarried(picture)];
    this.#unknown = verdicts.filter(({ outcome }) => outcome === "unknown");
    const when = "known only during the apply, and will be made then";
    return [...findingsOf(verdicts, this.#rangeOf), ...unknownCount(verdicts, when)];
  }

  /** The guard for an apply, if any verdict is unknown. */
  startApply(subject: PlanToCheck, masked: (findings: readonly Diagnostic[]) => readonly Diagnostic[]): ApplyCheck | undefined {
    if (this.#unknown.length === 0) return undefined;
    this.#late = new LateVerdicts({
      sets: this.#sets,
      picture: new PlanPicture(subject, this.#input),
      unknown: this.#unknown,
      hasDeferrals: subject.plan.deferred.length > 0,
      rangeOf: this.#rangeOf,
      masked,
    });
    return this.#late;
  }

  /** The objects that an earlier round has changed without a verdict, unless this one changes them again. */
  #judgeCarried(picture: PlanPicture): readonly Verdict[] {
    const open = new Set(this.#carried.map(identityOf));
    const subjects = [...new Set(this.#carried.map(({ subject }) => subject))]
      .filter((subject) => subject.kind === "resource")
      .filter((subject) => subject.operation === "delete" || picture.object(subject.address)?.operation === "no-op")
      .map((subject) => picture.latest(subject));
    return verdictsOf(this.#sets, subjects, picture.resources).filter((verdict) => open.has(identityOf(verdict)));
  }

  get #policies() {
    return this.#sets.flatMap(({ set }) => set.policies);
  }

  /** An instance of a module is declared by its call, whose address has no keys. */
  readonly #rangeOf: RangeOf = (address) => {
    const { ranges } = this.#input;
    return ranges.get(ranges.has(address) ? address : address.replaceAll(/\[(?:\d+|"(?:[^"\\]|\\.)*")\]/g, ""));
  };
}
