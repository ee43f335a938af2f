import { objectValue } from "@landform/cty";
import { type Diagnostic, hasErrors, quoted, type WithDiagnostics } from "@landform/diagnostics";
import { createSecretMasker, type Plan, sensitiveTexts } from "@landform/plan";
import { schemaOf } from "./add-changes.js";
import { type ApplyCheck, Rechecks } from "./apply-check.js";
import { buildInput } from "./build-input.js";
import type { PolicyRuntime } from "./load-policies.js";
import type { PlanToCheck } from "./plan-to-check.js";
import type { Policy } from "./policy.js";
import { type Items, type PolicyInput, variablesKey } from "./policy-input.js";
import { rootVariables } from "./root-variables.js";
import { type PolicyResult, runPolicy } from "./run-policy.js";
import { sourceMistakes } from "./source-mistakes.js";

/** The check of one plan by some policies. It remembers which unknown values they have read, for the apply. */
export class PlanCheck {
  readonly #policies: readonly Policy[];
  readonly #subject: PlanToCheck;
  readonly #runtime: PolicyRuntime;
  readonly #input: PolicyInput;
  /** For each policy, the keys of the slots in which it has read an unknown value. */
  readonly #unknowns = new Map<Policy, Set<string>>();
  /** The policies that a fresh copy has shown to skip values for reasons of their own. */
  readonly #stateless = new Set<Policy>();
  /** For a policy that is an object, the keys of the slots that it reads when it is shown the plan once more. */
  readonly #reread = new Map<Policy, ReadonlySet<string>>();
  readonly #late: Diagnostic[] = [];
  #findings: readonly Diagnostic[] = [];

  constructor(policies: readonly Policy[], subject: PlanToCheck, runtime: PolicyRuntime) {
    this.#policies = policies;
    this.#subject = subject;
    this.#runtime = runtime;
    this.#input = buildInput(subject);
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
    this.#findings = [...mistakes, ...(await this.#run(this.#policies, this.#input.whole))];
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

  /** A policy that passes without reading the values that it waited for may have cached them, so a fresh copy decides. */
  async #runOne(policy: Policy, items: Items, learned: readonly string[]): Promise<PolicyResult> {
    const awaited = learned.filter((key) => this.#unknowns.get(policy)?.has(key));
    const unread = new Set(awaited);
    const run = (copy: Policy, runtime: PolicyRuntime): Promise<PolicyResult> =>
      runPolicy(copy, {
        subject: this.#subject,
        input: this.#input,
        runtime,
        items,
        read: (key) => void unread.delete(key),
        readUnknown: (key) => this.#unknowns.set(policy, (this.#unknowns.get(policy) ?? new Set()).add(key)),
        onLate: (finding) => this.#late.push(finding),
      });
    const result = await run(policy, this.#runtime);
    const skipped = unread.size;
    const isWhole = items === this.#input.whole;
    if (skipped === 0 || hasErrors(result.findings) || (!isWhole && this.#stateless.has(policy))) return result;
    if (this.#runtime.objects.has(policy)) {
      const reread = await this.#rereadBy(policy);
      return [...unread].every((key) => reread.has(key)) ? result : keepsState(policy);
    }
    const { value: fresh, diagnostics } = await this.#runtime.reload();
    if (hasErrors(diagnostics)) return { findings: diagnostics, hasFailed: true };
    const second = await run(fresh.policies[this.#policies.indexOf(policy)] ?? policy, fresh.runtime);
    // Where it sees only some items, a rule about several changes skips values at each step. Loading is slow.
    if (unread.size === skipped && !isWhole) this.#stateless.add(policy);
    return second;
  }

  /** An object cannot be loaded again. If it skips a value for the plan that it first read it in, it has kept state. */
  async #rereadBy(policy: Policy): Promise<ReadonlySet<string>> {
    const known = this.#reread.get(policy);
    if (known !== undefined) return known;
    const keys = new Set<string>();
    const input = buildInput(this.#subject);
    const read = (key: string): void => void keys.add(key);
    const onLate = (finding: Diagnostic): void => void this.#late.push(finding);
    await runPolicy(policy, {
      subject: this.#subject,
      input,
      runtime: this.#runtime,
      items: input.whole,
      read,
      readUnknown: read,
      onLate,
    });
    this.#reread.set(policy, keys);
    return keys;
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
    const { maskMessage } = createSecretMasker(secrets, ranges.keys());
    return findings.map((finding) => ({ ...finding, detail: maskMessage(finding.detail) }));
  }
}

/** A password in a module's URL, a token in the place of its user, or a secret query parameter. */
const sourceCredential =
  /(?<=:\/\/[^/@:]*:)[^/@]+(?=@)|(?<=https?:\/\/)[^/@:]+(?=@)|(?<=[?&][\w-]*(?:sshkey|secret|token|signature|sig)=)[^&]+/gi;

function keepsState({ name }: Policy): PolicyResult {
  const detail = `The policy ${quoted(name)} read an unknown value in the plan, but does not read it again now that it is known. Declare its caches and other variables inside of check.`;
  const extra = { kind: "policy", policy: name } as const;
  return { findings: [{ severity: "error", summary: "Invalid policy", detail, extra }], hasFailed: true };
}
