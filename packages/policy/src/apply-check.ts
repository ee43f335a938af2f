import { setImmediate } from "node:timers/promises";
import type { AbsResourceInstance } from "@landform/addrs";
import { rawEquals, type Value } from "@landform/cty";
import { type Diagnostic, hasErrors, quoted } from "@landform/diagnostics";
import type { ApplyGuard, GuardedStep } from "@landform/engine";
import { withPlannedNulls } from "./final-values.js";
import type { PlanReads } from "./plan-reads.js";
import { type Items, keyOf, type PolicyInput, variablesKey } from "./policy-input.js";
import type { Slot } from "./slot.js";

export interface ApplyCheck extends ApplyGuard {
  /** The findings about values that only the changes themselves have revealed. */
  finish(): Promise<readonly Diagnostic[]>;
}

interface CheckedPlan {
  readonly input: PolicyInput;
  /** The findings about the plan, which are not repeated. */
  readonly reported: readonly Diagnostic[];
  readonly reads: PlanReads;
  /** `keys` are those of the slots whose values are new. */
  readonly run: (items: Items, keys: readonly string[]) => Promise<readonly Diagnostic[]>;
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

/** Runs policies again as an apply learns the values that they found unknown, or finds others than they have seen. Steps that wait together share a run. */
export class Rechecks implements ApplyCheck {
  readonly #plan: CheckedPlan;
  readonly #reported: Set<string>;
  readonly #learned = new Set<string>();
  /** The slots that have had a value that the policies were asked about. */
  readonly #asked = new Set<string>();
  readonly #reached = new Set<string>();
  #queue: Request[] = [];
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
    if (slot !== undefined) this.#learn(slot, withPlannedNulls(slot.current, value));
  }

  /** The findings about the final value of the slot with `key`. */
  async check(key: string, value: Value): Promise<readonly Diagnostic[]> {
    const slot = this.#plan.input.slots.get(key);
    if (slot === undefined) return [];
    this.#reached.add(key);
    const isAwaited = this.#plan.reads.isNews(slot, value);
    if (isAwaited && rawEquals(slot.planned, value)) return [];
    if (!isAwaited) {
      this.#learn(slot, value);
      return [];
    }
    this.#asked.add(key);
    return new Promise((answer, abort) => {
      this.#queue.push({ slot, value, answer, abort });
      if (!this.#isDraining) void this.#drain();
    });
  }

  async finish(): Promise<readonly Diagnostic[]> {
    const { reads, run, input } = this.#plan;
    const keys = [...this.#learned].filter((key) => this.#asked.has(key) || reads.waitingFor(key).length > 0);
    const found = await run(input.whole, keys);
    const note = "This was found only after the changes had been made. They are recorded in the state.";
    const findings = this.#unreported(found).map((each) => (each.severity === "error" ? noted(each, note) : each));
    return [...findings, ...this.#uncheckedProviders()];
  }

  /** The apply configures only the providers that have something to do, so it learns nothing about the others. */
  #uncheckedProviders(): readonly Diagnostic[] {
    const { reads, input } = this.#plan;
    const keys = input.whole.providers.map(({ address }) => address).filter((key) => !this.#reached.has(key));
    return keys.flatMap((address) =>
      reads.waitingFor(address).map(({ name }): Diagnostic => {
        const subject = input.ranges.get(address);
        const detail = `The policy ${quoted(name)} has read an unknown setting of ${address}. This apply has not configured that provider, so the policy never got the value, although the plan may have used it. Deny the unknown value, or set it from variables and built-in functions.`;
        const extra = { kind: "policy", policy: name } as const;
        return {
          severity: "warning",
          summary: "Provider settings were not checked",
          detail,
          extra,
          ...(subject && { subject }),
        };
      }),
    );
  }

  #learn(slot: Slot, value: Value): void {
    slot.set(value);
    this.#learned.add(slot.key);
  }

  async #drain(): Promise<void> {
    this.#isDraining = true;
    while (this.#queue.length > 0) {
      await setImmediate();
      // The instances of a provider block share a slot, and so take turns.
      const batch = new Set(new Map(this.#queue.map((request) => [request.slot, request])).values());
      this.#queue = this.#queue.filter((request) => !batch.has(request));
      await this.#decide([...batch]).catch((bug: unknown) => {
        for (const { abort } of batch) abort(bug);
      });
    }
    this.#isDraining = false;
  }

  async #decide(batch: readonly Request[]): Promise<void> {
    const halt = this.#halt;
    if (halt !== undefined) {
      for (const { slot, answer } of batch) answer([stopped(slot, halt)]);
      return;
    }
    for (const { slot, value } of batch) this.#learn(slot, value);
    const found = await this.#run(batch.map(({ slot }) => slot));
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
      // The value never comes to be, and a policy that ends at its first finding has to get past it.
      slot.set(undefined);
    }
    const rest = batch.filter((request) => !named.includes(request));
    if (named.length > 0 && rest.length > 0) await this.#decide(rest);
  }

  async #run(slots: readonly Slot[]): Promise<readonly Diagnostic[]> {
    const { run, input } = this.#plan;
    const keys = slots.map(({ key }) => key);
    this.#credit += itemsPerStep * slots.length;
    if (this.#credit >= input.ranges.size) this.#credit -= input.ranges.size;
    else if (!keys.includes(variablesKey)) {
      // The next run on the whole plan reports the warnings that hold.
      if (!hasErrors(await run(input.only(slots.map(({ address }) => address)), keys))) return [];
    }
    return run(input.whole, keys);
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
