import { objectValue } from "@landform/cty";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import { type ApplyCheck, combinedChecks, Rechecks } from "./apply-check.js";
import { buildInput } from "./build-input.js";
import type { HclCheck } from "./hcl-check/hcl-check.js";
import type { HclPolicies } from "./hcl-check/load-sets.js";
import { inTurn } from "./in-turn.js";
import type { LoadedPolicies } from "./load-policies.js";
import { maskFindings } from "./mask-findings.js";
import { PlanReads } from "./plan-reads.js";
import type { PlanToCheck } from "./plan-to-check.js";
import type { Policy } from "./policy.js";
import { type Items, type PolicyInput, variablesKey } from "./policy-input.js";
import { rootVariables } from "./root-variables.js";
import { runPolicy } from "./run-policy.js";

/** The check of one plan by some policies. It remembers what they have read, for the apply. */
export class PlanCheck {
  readonly #loaded: LoadedPolicies;
  readonly #subject: PlanToCheck;
  readonly #input: PolicyInput;
  readonly #reads = new PlanReads();
  /** Findings that a policy has reported after its run had ended. */
  readonly #late: Diagnostic[] = [];
  readonly #sets: readonly HclPolicies[];
  #hcl: HclCheck | undefined;
  #findings: readonly Diagnostic[] = [];

  constructor(loaded: LoadedPolicies, subject: PlanToCheck, sets: readonly HclPolicies[] = []) {
    this.#sets = sets;
    this.#loaded = loaded;
    this.#subject = subject;
    this.#input = buildInput(subject);
  }

  get names(): readonly string[] {
    return [...this.#loaded.policies.map(({ name }) => name), ...(this.#hcl?.names ?? [])];
  }

  /** The names of the policies that have read an unknown value. */
  get pending(): readonly string[] {
    return [...Array.from(this.#reads.pending, ({ name }) => name), ...(this.#hcl?.pending ?? [])];
  }

  /** Run every policy on the plan, and return their findings. `earlier` has checked the previous round, if there is one. */
  async run(earlier?: PlanCheck): Promise<readonly Diagnostic[]> {
    this.#findings = await this.#run(this.#loaded.policies, this.#input.whole);
    if (this.#sets.length > 0) {
      const { HclCheck } = await import("./hcl-check/index.js");
      this.#hcl = new HclCheck(
        this.#sets,
        this.#subject,
        this.#input,
        earlier === undefined ? undefined : earlier.#hcl,
      );
    }
    return maskFindings([...this.#findings, ...(this.#hcl?.run() ?? [])], this.#subject, this.#input);
  }

  /** The guard for an apply, if any policy waits for a value. `plan` may have values for variables that were unknown. */
  async startApply(plan: Plan): Promise<WithDiagnostics<ApplyCheck | undefined>> {
    const input = this.#input;
    const masked = (findings: readonly Diagnostic[]): readonly Diagnostic[] =>
      maskFindings(findings, { ...this.#subject, plan }, input);
    const hcl = this.#hcl?.startApply({ ...this.#subject, plan }, masked);
    if (hasErrors(this.#late) || this.#reads.isEmpty) return { value: hcl, diagnostics: masked(this.#late) };
    for (const slot of input.slots.values()) slot.set(undefined);
    const rechecks = new Rechecks({
      input,
      reported: this.#findings,
      reads: this.#reads,
      run: (due, items) =>
        this.#run(
          this.#loaded.policies.filter((policy) => due.has(policy)),
          items,
        ),
      masked,
    });
    const variables = objectValue(rootVariables(plan, this.#subject.root));
    const value = hcl ? combinedChecks([rechecks, hcl]) : rechecks;
    return { value, diagnostics: await rechecks.check(variablesKey, variables) };
  }

  #run(policies: readonly Policy[], items: Items): Promise<readonly Diagnostic[]> {
    const { runtime, files } = this.#loaded;
    const shared = {
      subject: this.#subject,
      input: this.#input,
      reads: this.#reads,
      late: this.#late,
      items,
      runtime,
      files,
    };
    return runtime.limiter.run(async () => [
      ...(await inTurn(policies, runtime, (policy) => runPolicy(policy, shared))),
      ...this.#late,
    ]);
  }
}
