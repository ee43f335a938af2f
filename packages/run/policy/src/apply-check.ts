import { setImmediate } from "node:timers/promises";
import type { AbsResourceInstance } from "@landform/addrs";
import type { Value } from "@landform/cty";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { ApplyGuard, GuardedStep } from "@landform/engine";
import { withPlannedNulls } from "./final-values.js";
import type { PlanReads } from "./plan-reads.js";
import type { Policy } from "./policy.js";
import { type Items, keyOf, type PolicyInput, variablesKey } from "./policy-input.js";
import type { Slot } from "./slot.js";

export interface ApplyCheck extends ApplyGuard {
  /** The findings about values that only the changes themselves have revealed. */
  finish(): Promise<readonly Diagnostic[]>;
}

export function combinedChecks(checks: readonly ApplyCheck[]): ApplyCheck {
  return {
    before: async (step, value) => (await Promise.all(checks.map((check) => check.before(step, value)))).flat(),
    applied(address, value) {
      for (const check of checks) check.applied(address, value);
    },
    finish: async () => (await Promise.all(checks.map((check) => check.finish()))).flat(),
  };
}

interface CheckedPlan {
  readonly input: PolicyInput;
  /** The findings about the plan, which are not repeated. */
  readonly reported: readonly Diagnostic[];
  readonly reads: PlanReads;
  readonly run: (policies: ReadonlySet<Policy>, items: Items) => Promise<readonly Diagnostic[]>;
  readonly masked: (findings: readonly Diagnostic[]) => readonly Diagnostic[];
}

interface Request {
  readonly slot: Slot;
  readonly value: Value;
  readonly answer: (findings: readonly Diagnostic[]) => void;
  readonly abort: (bug: unknown) => void;
}

/**
 * Each step pays for showing a policy this many items, which keeps the cost of an apply linear. Where that does not cover
 * the whole plan, the policy first sees the step's own item, and the whole plan only to confirm a denial.
 */
const itemsPerStep = 250;

/** Each denial costs a run on the whole plan. After this many, the steps that are left are stopped unchecked. */
const maxDenials = 20;

/** Runs a policy again when the apply learns a value that it has found unknown. Steps that wait together share a run. */
export class Rechecks implements ApplyCheck {
  readonly #plan: CheckedPlan;
  readonly #reported: Set<string>;
  /** The policies that have yet to see the whole plan with a value that they wait for. */
  readonly #due = new Set<Policy>();
  #queue: Request[] = [];
  /** The slots whose new values are being checked. */
  #undecided: ReadonlySet<Slot> = new Set();
  #isDraining = false;
  #credit = 0;
  #denials = 0;
  /** The denial after which no step that a policy waits for is taken. */
  #halt: Diagnostic | undefined;

  constructor(plan: CheckedPlan) {
    this.#plan = plan;
    this.#reported = new Set(plan.reported.map(identityOf));
  }

  before(step: GuardedStep, value: Value): Promise<readonly Diagnostic[]> {
    return this.check(keyOf(step), value);
  }

  applied(address: AbsResourceInstance, value: Value): void {
    const slot = this.#plan.input.slots.get(keyOf({ kind: "change", address }));
    if (slot === undefined) return;
    for (const policy of this.#learn(slot, withPlannedNulls(slot.current, value))) this.#due.add(policy);
  }

  /** The findings about the final value of the slot with `key`. */
  async check(key: string, value: Value): Promise<readonly Diagnostic[]> {
    const slot = this.#plan.input.slots.get(key);
    if (slot === undefined) return [];
    // The instances of a provider block share a slot, so an equal value may be one whose verdict is still open.
    if (!this.#undecided.has(slot) && this.#plan.reads.affectedBy(slot, value).length === 0) {
      slot.set(value);
      return [];
    }
    return new Promise((answer, abort) => {
      this.#queue.push({ slot, value, answer, abort });
      if (!this.#isDraining) void this.#drain();
    });
  }

  async finish(): Promise<readonly Diagnostic[]> {
    const { run, input } = this.#plan;
    const found = await run(this.#due, input.whole);
    const note = "This was found only after the changes had been made. They are recorded in the state.";
    return this.#unreported(found).map((each) => (each.severity === "error" ? noted(each, note) : each));
  }

  /** Replace a slot's value, and return the policies that have waited for it. */
  #learn(slot: Slot, value: Value): readonly Policy[] {
    const policies = this.#plan.reads.affectedBy(slot, value);
    slot.set(value);
    return policies;
  }

  async #drain(): Promise<void> {
    this.#isDraining = true;
    while (this.#queue.length > 0) {
      await setImmediate();
      // The instances of a provider block share a slot, and so take turns.
      const batch = new Set(new Map(this.#queue.map((request) => [request.slot, request])).values());
      this.#queue = this.#queue.filter((request) => !batch.has(request));
      this.#undecided = new Set(Array.from(batch, ({ slot }) => slot));
      await this.#decide([...batch]).catch((bug: unknown) => {
        for (const { abort } of batch) abort(bug);
      });
      this.#undecided = new Set();
    }
    this.#isDraining = false;
  }

  async #decide(batch: readonly Request[]): Promise<void> {
    const halt = this.#halt;
    if (halt !== undefined) {
      for (const { slot, answer } of batch) answer([stopped(slot, halt)]);
      return;
    }
    const policies = new Set(batch.flatMap(({ slot, value }) => this.#learn(slot, value)));
    const slots = batch.map(({ slot }) => slot);
    const found = await this.#run(policies, slots);
    const errors = found.filter(({ severity }) => severity === "error");
    if (errors.length === 0) {
      for (const [index, { answer }] of batch.entries()) answer(index === 0 ? this.#unreported(found) : []);
      return;
    }
    const named = batch.filter(({ slot }) => errors.some(({ address }) => address === slot.address));
    if (named.length === 0 || ++this.#denials >= maxDenials) this.#halt = errors[0];
    for (const { slot, answer } of named.length > 0 ? named : batch) {
      const own = this.#unreported(
        named.length > 0 ? errors.filter(({ address }) => address === slot.address) : errors,
      );
      const note = `This was not known when the plan was made. The apply stopped at ${slot.address}.`;
      answer(own.length > 0 ? own.map((each) => noted(each, note)) : [stopped(slot, errors[0])]);
    }
    // A denied value never comes to be, and a policy that ends at its first finding has to get past it to the rest.
    for (const slot of slots) slot.set(undefined);
    const rest = batch.filter((request) => !named.includes(request));
    if (named.length > 0 && rest.length > 0) await this.#decide(rest);
  }

  async #run(policies: ReadonlySet<Policy>, slots: readonly Slot[]): Promise<readonly Diagnostic[]> {
    const { run, input } = this.#plan;
    this.#credit += itemsPerStep * slots.length;
    if (this.#credit >= input.ranges.size) this.#credit -= input.ranges.size;
    else if (slots.every(({ key }) => key !== variablesKey)) {
      for (const policy of policies) this.#due.add(policy);
      // The next run on the whole plan reports the warnings that hold.
      if (!hasErrors(await run(policies, input.only(slots.map(({ address }) => address))))) return [];
    }
    const wereDue = [...policies].filter((policy) => this.#due.delete(policy));
    const found = await run(policies, input.whole);
    // A denial drops the findings about other steps, so the last run has to report them.
    if (hasErrors(found)) for (const policy of wereDue) this.#due.add(policy);
    return found;
  }

  #unreported(findings: readonly Diagnostic[]): readonly Diagnostic[] {
    const fresh = findings.filter((finding) => !this.#reported.has(identityOf(finding)));
    for (const finding of fresh) this.#reported.add(identityOf(finding));
    return this.#plan.masked(fresh);
  }
}

function identityOf({ summary, address, detail }: Diagnostic): string {
  return JSON.stringify([summary, address, detail]);
}

function noted(finding: Diagnostic, note: string): Diagnostic {
  return { ...finding, detail: `${finding.detail}\n\n${note}` };
}

function stopped({ address }: Slot, cause: Diagnostic | undefined): Diagnostic {
  const detail = `A policy has to check ${address} with the values that are known now, but has already denied this apply.`;
  return {
    severity: "error",
    summary: "Stopped by policy",
    detail,
    address,
    ...(cause?.extra && { extra: cause.extra }),
  };
}
