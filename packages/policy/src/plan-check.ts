import { isDeepStrictEqual } from "node:util";
import { formatAbsResourceInstance } from "@landform/addrs";
import { objectValue } from "@landform/cty";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { createSecretMasker, type Plan, sensitiveTexts } from "@landform/plan";
import { schemaOf } from "./add-changes.js";
import { type ApplyCheck, Rechecks } from "./apply-check.js";
import { buildInput } from "./build-input.js";
import type { PolicyRuntime } from "./load-policies.js";
import { ObjectPolicy } from "./object-policy.js";
import { knownTypes, type PlanToCheck } from "./plan-to-check.js";
import type { Policy } from "./policy.js";
import { type Items, type PolicyInput, variablesKey } from "./policy-input.js";
import { rootVariables } from "./root-variables.js";
import { type ObservedResult, type PolicyResult, runPolicy } from "./run-policy.js";
import { sourceMistakes } from "./source-mistakes.js";
import { type PolicyCopy, SpareCopies } from "./spare-copies.js";
import { costlyNearMisses } from "./trials.js";

/** The check of one plan by some policies. It remembers which unknown values they have read, for the apply. */
export class PlanCheck {
  readonly #policies: readonly Policy[];
  readonly #subject: PlanToCheck;
  readonly #runtime: PolicyRuntime;
  readonly #input: PolicyInput;
  /** For each policy, the keys of the slots in which it has read an unknown value. */
  readonly #unknowns = new Map<Policy, Set<string>>();
  readonly #copies: SpareCopies;
  readonly #dryCopies: SpareCopies;
  /** The policies that have taken the same steps as a fresh copy, for the whole plan. */
  readonly #stateless = new Set<Policy>();
  readonly #objects = new Map<Policy, ObjectPolicy>();
  readonly #late: Diagnostic[] = [];
  #findings: readonly Diagnostic[] = [];

  constructor(policies: readonly Policy[], subject: PlanToCheck, runtime: PolicyRuntime) {
    this.#policies = policies;
    this.#subject = subject;
    this.#runtime = runtime;
    this.#input = buildInput(subject);
    this.#copies = new SpareCopies({ policies, runtime }, { isDry: false });
    this.#dryCopies = new SpareCopies({ policies, runtime }, { isDry: true });
  }

  get names(): readonly string[] {
    return this.#policies.map(({ name }) => name);
  }

  /** The names of the policies that have read an unknown value. */
  get pending(): readonly string[] {
    return Array.from(this.#unknowns.keys(), ({ name }) => name);
  }

  /** Run every policy on the plan, and return their findings. */
  async run(): Promise<readonly Diagnostic[]> {
    const mistakes = await sourceMistakes(this.#policies, this.#runtime, this.#subject, this.#input);
    const found = [...mistakes, ...(await this.#run(this.#policies, this.#input.whole))];
    const { observer, loader } = this.#runtime;
    // After an error, the policy that would use a stored one may not have run.
    this.#findings = hasErrors(found) ? found : [...found, ...observer.stored.problems(loader.files)];
    return this.#masked(this.#findings);
  }

  /** The guard for an apply, if a policy is pending. `plan` may have values for variables that were unknown. */
  async startApply(plan: Plan): Promise<WithDiagnostics<ApplyCheck | undefined>> {
    if (this.#unknowns.size === 0 || hasErrors(this.#late))
      return { value: undefined, diagnostics: this.#masked(this.#late) };
    for (const slot of this.#input.slots.values()) slot.set(undefined);
    const value = new Rechecks({
      input: this.#input,
      reported: this.#findings,
      waitingFor: (keys) => this.#policies.filter((policy) => keys.some((key) => this.#unknowns.get(policy)?.has(key))),
      run: (policies, items, keys) => this.#run(policies, items, keys),
      masked: (findings) => this.#masked(findings, plan),
    });
    const variables = objectValue(rootVariables(plan, this.#subject.root));
    return { value, diagnostics: await value.check(variablesKey, variables) };
  }

  /** The first policy that fails ends the run: what it left running would count against the next. */
  #run(policies: readonly Policy[], items: Items, learned: readonly string[] = []): Promise<readonly Diagnostic[]> {
    return this.#runtime.limiter.run(async () => {
      const all: (readonly Diagnostic[])[] = [];
      for (const policy of policies) {
        const { findings, hasFailed } = await this.#runOne(policy, items, learned);
        all.push(findings);
        if (hasFailed) break;
      }
      return [...all.flat(), ...this.#late];
    });
  }

  /** `learned` are the keys of the slots whose values are new, and empty for the plan itself. */
  async #runOne(policy: Policy, items: Items, learned: readonly string[]): Promise<PolicyResult> {
    const shared = {
      subject: this.#subject,
      input: this.#input,
      runtime: this.#runtime,
      readUnknown: (key: string) => void this.#unknowns.set(policy, (this.#unknowns.get(policy) ?? new Set()).add(key)),
      onLate: (finding: Diagnostic) => void this.#late.push(finding),
    };
    if (this.#runtime.objects.has(policy)) {
      const object = this.#objects.get(policy) ?? new ObjectPolicy(policy, shared);
      this.#objects.set(policy, object);
      return object.run(items, learned);
    }
    const run = (copy: Pick<PolicyCopy, "policy" | "runtime">, trialSite?: string): Promise<ObservedResult> =>
      runPolicy(copy.policy, {
        ...shared,
        runtime: copy.runtime,
        items,
        read() {},
        ...(trialSite !== undefined && { trialSite, onLate() {} }),
      });
    let result = await run({ policy, runtime: this.#runtime });
    if (hasErrors(result.findings)) return result;
    // A policy may remember what it has checked, or a value that was unknown, so a fresh copy decides.
    if (learned.length > 0 && !this.#stateless.has(policy)) {
      const { value: fresh, diagnostics } = await this.#runAfresh(policy, run);
      if (fresh === undefined) return { findings: diagnostics, hasFailed: true };
      const { steps } = result.observation;
      result = fresh;
      if (hasErrors(result.findings)) return result;
      if (items === this.#input.whole && isDeepStrictEqual(steps, result.observation.steps))
        this.#stateless.add(policy);
    }
    const types = learned.length === 0 ? result.observation.types.problems(this.#subject) : [];
    const misses = await costlyNearMisses(policy, result, { copies: this.#dryCopies, run });
    return { findings: [...result.findings, ...types, ...misses], hasFailed: false };
  }

  /** The original has just had the policy's effects, so the copy repeats them only if it cannot decide without. */
  async #runAfresh(
    policy: Policy,
    run: (copy: PolicyCopy) => Promise<ObservedResult>,
  ): Promise<WithDiagnostics<ObservedResult | undefined>> {
    const { value: dryCopy } = await this.#dryCopies.take(policy, true);
    const dry = dryCopy && (await run(dryCopy));
    if (dry?.observation.isCutShort === false) return { value: dry, diagnostics: [] };
    const { value: copy, diagnostics } = await this.#copies.take(policy, true);
    return { value: copy && (await run(copy)), diagnostics };
  }

  #masked(findings: readonly Diagnostic[], plan = this.#subject.plan): readonly Diagnostic[] {
    if (findings.length === 0) return [];
    const { root } = this.#subject;
    const { slots, whole, ranges } = this.#input;
    const variables = [...rootVariables(plan, root)].flatMap(([name, value]) =>
      root.module.variables.get(name)?.sensitive === true ? [value] : [],
    );
    const secrets = [
      ...sensitiveTexts(plan, (change) => schemaOf(this.#subject, change), variables),
      ...[...slots.values()].flatMap((slot) => slot.secrets),
      ...whole.modules.flatMap(({ source }) => Array.from(source.matchAll(sourceCredential), ([secret]) => secret)),
    ];
    const names = plan.changes.flatMap(({ address: { resource }, previousAddress }) => [
      `${resource.type}.${resource.name}`,
      formatAbsResourceInstance(previousAddress),
    ]);
    const { maskMessage } = createSecretMasker(secrets, [...ranges.keys(), ...names, ...knownTypes(this.#subject)]);
    return findings.map((finding) => ({ ...finding, detail: maskMessage(finding.detail) }));
  }
}

/** A password in a module's URL, a token in the place of its user, or a secret query parameter. */
const sourceCredential =
  /(?<=:\/\/[^/@:]*:)[^/@]+(?=@)|(?<=https?:\/\/)[^/@:]+(?=@)|(?<=[?&][\w-]*(?:sshkey|secret|token|signature|sig)=)[^&]+/gi;
