import { isDeepStrictEqual } from "node:util";
import { formatAbsResourceInstance } from "@landform/addrs";
import { objectValue } from "@landform/cty";
import { type Diagnostic, hasErrors, quoted, type WithDiagnostics } from "@landform/diagnostics";
import { createSecretMasker, type PendingRead, type Plan, sensitiveTexts } from "@landform/plan";
import { schemaOf } from "./add-changes.js";
import { type ApplyCheck, Rechecks } from "./apply-check.js";
import { buildInput } from "./build-input.js";
import { inTurn, settles } from "./in-turn.js";
import type { LoadedPolicies, PolicyRuntime } from "./load-policies.js";
import { ObjectPolicy } from "./object-policy.js";
import { PlanReads, placeOf } from "./plan-reads.js";
import { knownTypes, type PlanToCheck } from "./plan-to-check.js";
import type { Policy } from "./policy.js";
import { type Items, type PolicyInput, variablesKey } from "./policy-input.js";
import { rootVariables } from "./root-variables.js";
import { type ObservedResult, type PolicyResult, type PolicyRun, runPolicy, type Trial } from "./run-policy.js";
import { sourceMistakes } from "./source-mistakes.js";
import { type PolicyCopy, SpareCopies } from "./spare-copies.js";
import { costlyNearMisses } from "./trials.js";
import { PresenceTrials, testsOutOfSight } from "./unset-trials.js";

/** The check of one plan by some policies. It remembers what they have read, for the apply. */
export class PlanCheck {
  readonly #policies: readonly Policy[];
  readonly #subject: PlanToCheck;
  readonly #runtime: PolicyRuntime;
  readonly #input: PolicyInput;
  readonly #reads: PlanReads;
  readonly #copies: SpareCopies;
  readonly #dryCopies: SpareCopies;
  /** The policies from files have taken the same steps as fresh copies, for the whole plan. */
  #isStateless = false;
  #reread: Promise<ReadonlySet<string>> | undefined;
  #isPlanChecked = false;
  readonly #objects = new Map<Policy, ObjectPolicy>();
  readonly #presenceTrials = new Map<Policy, PresenceTrials>();
  readonly #late: Diagnostic[] = [];
  #findings: readonly Diagnostic[] = [];

  constructor(policies: readonly Policy[], subject: PlanToCheck, runtime: PolicyRuntime) {
    this.#policies = policies;
    this.#subject = subject;
    this.#runtime = runtime;
    this.#input = buildInput(subject);
    this.#reads = new PlanReads(this.#input.slots);
    this.#copies = new SpareCopies({ policies, runtime }, { isDry: false });
    this.#dryCopies = new SpareCopies({ policies, runtime }, { isDry: true });
  }

  get names(): readonly string[] {
    return this.#policies.map(({ name }) => name);
  }

  /** The names of the policies that have read a value that is unknown or may change. */
  get pending(): readonly string[] {
    return this.#reads.pending.map(({ name }) => name);
  }

  /** The reads of those values, and all reads that an apply with this check would repeat if the value were new. */
  get reads(): { readonly open: readonly PendingRead[]; readonly all: readonly PendingRead[] } {
    return this.#reads.saved;
  }

  /** Run every policy on the plan, and return their findings. */
  async run(): Promise<readonly Diagnostic[]> {
    const mistakes = await sourceMistakes(this.#policies, this.#runtime, this.#subject, this.#input);
    const found = [...mistakes, ...(await this.#alone(() => this.#runOnPlan()))];
    this.#isPlanChecked = true;
    const { observer, loader } = this.#runtime;
    // After an error, the policy that would use a stored one may not have run.
    this.#findings = hasErrors(found) ? found : [...found, ...observer.stored.problems(loader.files)];
    return this.#masked(this.#findings);
  }

  /** The guard for an apply. `plan` may have values for variables that were unknown. */
  async startApply(plan: Plan): Promise<WithDiagnostics<ApplyCheck | undefined>> {
    if (hasErrors(this.#late)) return { value: undefined, diagnostics: this.#masked(this.#late) };
    for (const slot of this.#input.slots.values()) slot.set(undefined);
    const value = new Rechecks({
      input: this.#input,
      reported: this.#findings,
      reads: this.#reads,
      run: (items, keys) => this.#alone(async () => (keys.length === 0 ? [] : this.#runAgain(items, keys))),
      masked: (findings) => this.#masked(findings, plan),
    });
    const variables = objectValue(rootVariables(plan, this.#subject.root));
    return { value, diagnostics: await value.check(variablesKey, variables) };
  }

  #alone(run: () => Promise<readonly Diagnostic[]>): Promise<readonly Diagnostic[]> {
    return this.#runtime.limiter.run(async () => [...(await run()), ...this.#late]);
  }

  async #runOnPlan(): Promise<readonly Diagnostic[]> {
    const items = this.#input.whole;
    const results = await inTurn(this.#policies, this.#runtime, async (policy): Promise<PolicyResult> => {
      if (this.#runtime.objects.has(policy)) return this.#object(policy).run(items, []);
      const result = await this.#call(policy, { items });
      if (hasErrors(result.findings)) return result;
      const types = result.observation.types.problems(this.#subject);
      const misses = await this.#nearMisses(policy, result, items);
      return { findings: [...result.findings, ...types, ...misses], hasFailed: false };
    });
    return findingsOf(results);
  }

  /**
   * Policies can share anything, such as a cache of what one of them has read, so all run again. `learned` are the keys of
   * the slots whose values are new.
   */
  async #runAgain(items: Items, learned: readonly string[]): Promise<readonly Diagnostic[]> {
    const objects = this.#policies.filter((policy) => this.#runtime.objects.has(policy));
    const ofFiles = await this.#runFilesAgain(items, learned);
    if (ofFiles.hasFailed && (objects.length === 0 || !(await settles(this.#runtime)))) return ofFiles.findings;
    const ofObjects = await inTurn(objects, this.#runtime, (policy) => this.#object(policy).run(items, learned));
    return [...ofFiles.findings, ...findingsOf(ofObjects)];
  }

  async #runFilesAgain(items: Items, learned: readonly string[]): Promise<PolicyResult> {
    const unread = new Map<string, Policy>();
    const read = (key: string, location: string): void => void unread.delete(placeOf(key, location));
    const runAll = (copies?: LoadedPolicies): Promise<ReadonlyMap<Policy, ObservedResult>> => {
      for (const [place, policy] of this.#reads.unknownsIn(learned))
        if (!this.#runtime.objects.has(policy)) unread.set(place, policy);
      return this.#callFiles(copies, { items, read });
    };
    let results = await runAll();
    // A policy may remember what it has checked, or a value that was unknown, so fresh copies decide.
    if (!this.#isStateless || unread.size > 0 || hasErrors(findingsOf(results))) {
      const waiting = new Set(learned.flatMap((key) => this.#reads.waitingFor(key)));
      const objections = [...results].filter(([, { findings }]) => hasErrors(findings));
      if (objections.length > 0 && objections.every(([policy]) => waiting.has(policy))) return merged(results);
      const { value: fresh, diagnostics } = await this.#afresh(runAll);
      if (fresh === undefined) return { findings: diagnostics, hasFailed: true };
      const isSame = isDeepStrictEqual(stepsOf(results), stepsOf(fresh));
      this.#isStateless = isSame && (this.#isStateless || items === this.#input.whole);
      results = fresh;
      if (hasErrors(findingsOf(results))) return merged(results);
    }
    // Other values may have led a policy another way. If it also skips the value for the plan, it has state somewhere else.
    const reread = unread.size === 0 ? new Set<string>() : await this.#readAgain();
    const [, skipper] = [...unread].find(([place]) => !reread.has(place)) ?? [];
    if (skipper !== undefined) return { findings: [skipsValue(skipper)], hasFailed: true };
    const findings = findingsOf(results);
    for (const [policy, result] of results) findings.push(...(await this.#nearMisses(policy, result, items)));
    return { findings, hasFailed: false };
  }

  /** The places that fresh copies read when they are shown the plan once more. */
  #readAgain(): Promise<ReadonlySet<string>> {
    const places = new Set<string>();
    const read = (key: string, location: string): void => void places.add(placeOf(key, location));
    const run = { items: this.#input.whole, read, isAsPlanned: true };
    this.#reread ??= this.#afresh((copies) => this.#callFiles(copies, run)).then(() => places);
    return this.#reread;
  }

  /** The originals have just had their effects, so the copies repeat them only if they cannot decide without. */
  async #afresh(
    run: (copies: LoadedPolicies) => Promise<ReadonlyMap<Policy, ObservedResult>>,
  ): Promise<WithDiagnostics<ReadonlyMap<Policy, ObservedResult> | undefined>> {
    const { value: dryCopies } = await this.#dryCopies.takeAll();
    const dry = dryCopies && (await run(dryCopies));
    if (dry !== undefined && [...dry.values()].every(({ observation }) => !observation.isCutShort))
      return { value: dry, diagnostics: [] };
    const { value: copies, diagnostics } = await this.#copies.takeAll();
    return { value: copies && (await run(copies)), diagnostics };
  }

  /** Run the policies from files, or their `copies`. The results are by the originals. */
  #callFiles(copies: LoadedPolicies | undefined, run: Call): Promise<ReadonlyMap<Policy, ObservedResult>> {
    const files = this.#policies.filter((policy) => !this.#runtime.objects.has(policy));
    return inTurn(files, copies?.runtime ?? this.#runtime, (policy) => {
      const copy = copies?.policies[this.#policies.indexOf(policy)];
      return this.#call(policy, { ...run, ...(copies && { runtime: copies.runtime }) }, copy);
    });
  }

  /** `run.read` also gets the reads of unknown values. */
  #call(original: Policy, run: Call, policy = original): Promise<ObservedResult> {
    const shared = this.#surroundings(original, run.trial !== undefined);
    const also =
      (note: PolicyRun["read"]): PolicyRun["read"] =>
      (key, location) => {
        note(key, location);
        run.read?.(key, location);
      };
    return runPolicy(policy, { ...shared, ...run, read: also(shared.read), readUnknown: also(shared.readUnknown) });
  }

  async #nearMisses(policy: Policy, result: ObservedResult, items: Items): Promise<readonly Diagnostic[]> {
    const run = (copy: PolicyCopy, trial: Trial): Promise<ObservedResult> =>
      this.#call(policy, { items, runtime: copy.runtime, trial, onLate() {} }, copy.policy);
    const trials = { copies: this.#dryCopies, run };
    const found = await costlyNearMisses(policy, result, trials);
    if (found.length > 0 || !testsOutOfSight(this.#runtime.loader)) return found;
    const presence = this.#presenceTrials.get(policy) ?? new PresenceTrials(policy);
    this.#presenceTrials.set(policy, presence);
    return presence.examine(result, trials);
  }

  #object(policy: Policy): ObjectPolicy {
    const object = this.#objects.get(policy) ?? new ObjectPolicy(policy, this.#surroundings(policy, false));
    this.#objects.set(policy, object);
    return object;
  }

  #surroundings(policy: Policy, isTrial: boolean): Omit<PolicyRun, "items"> {
    const isPlan = (): boolean => !isTrial && !this.#isPlanChecked;
    return {
      subject: this.#subject,
      input: this.#input,
      runtime: this.#runtime,
      read: (key, location) => this.#reads.note(policy, { key, location }, isPlan()),
      readUnknown: (key, location) => this.#reads.noteUnknown(policy, { key, location }, isPlan()),
      onLate: (finding) => void this.#late.push(finding),
    };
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

type Call = Partial<PolicyRun> & Pick<PolicyRun, "items">;

function findingsOf(results: ReadonlyMap<Policy, PolicyResult>): Diagnostic[] {
  return [...results.values()].flatMap(({ findings }) => findings);
}

function merged(results: ReadonlyMap<Policy, PolicyResult>): PolicyResult {
  return { findings: findingsOf(results), hasFailed: [...results.values()].some(({ hasFailed }) => hasFailed) };
}

function stepsOf(results: ReadonlyMap<Policy, ObservedResult>): readonly unknown[] {
  return Array.from(results.values(), ({ observation }) => observation.steps);
}

function skipsValue({ name }: Policy): Diagnostic {
  const detail = `The policy ${quoted(name)} read an unknown value in the plan, but does not read it again now that it is known. It must not skip what it has noted as checked in a file or a service.`;
  return { severity: "error", summary: "Invalid policy", detail, extra: { kind: "policy", policy: name } };
}

/** A password in a module's URL, a token in the place of its user, or a secret query parameter. */
const sourceCredential =
  /(?<=:\/\/[^/@:]*:)[^/@]+(?=@)|(?<=https?:\/\/)[^/@:]+(?=@)|(?<=[?&][\w-]*(?:sshkey|secret|token|signature|sig)=)[^&]+/gi;
