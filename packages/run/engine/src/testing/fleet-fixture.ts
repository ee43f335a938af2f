import { parseAbsResourceInstance } from "@landform/addrs";
import { stringValue } from "@landform/cty";
import { type Diagnostic, hasErrors, invariant } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import { emptyState, type State, type StoredObject, WorkingState } from "@landform/state";
import type { ApplyRequest, OperationContext, PlanRequest } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { contextFor, type Files, formatDiagnostics, planRequest, terraform } from "./engine-fixture.js";
import { TestCloud } from "./test-provider.js";

export interface RollOptions {
  /** Replace files from this step on. */
  readonly files?: Files;
  /** The calls that fail. */
  readonly failing?: readonly string[];
  /** The calls that fail from the start of a wave on, which counts from 1. */
  readonly failingFrom?: { readonly wave: number; readonly calls: readonly string[] };
  readonly onStart?: ApplyRequest["onStart"];
  /** Changes the plan before its apply. */
  readonly edit?: (plan: Plan) => Plan;
  readonly request?: Partial<PlanRequest>;
  readonly context?: Partial<OperationContext>;
  readonly store?: ApplyRequest["store"];
}

export interface Rolled {
  readonly plan: Plan | undefined;
  /** Each wave as the health of its first member, and the addresses of all. */
  readonly waves: readonly string[];
  /** The calls of the apply, with a bar where a wave starts. */
  readonly log: string;
  readonly diagnostics: string;
}

/** A configuration with `var.v`, which is planned and applied with one value after another. */
export class TestFleet {
  readonly cloud = new TestCloud();
  state: State = emptyState;
  #files: Files;

  constructor(files: Files) {
    this.#files = files;
  }

  /** Apply `var.v = "1"`. */
  static async create(main: string, rules: string, others: Files = {}): Promise<TestFleet> {
    const fleet = new TestFleet({ "main.tf": main, "landform.hcl": rules, ...others });
    const { diagnostics } = await fleet.roll("1");
    if (diagnostics !== "") throw new Error(diagnostics);
    return fleet;
  }

  async roll(v: string, options: RollOptions = {}): Promise<Rolled> {
    const { cloud } = this;
    this.#files = { ...this.#files, ...options.files };
    cloud.failing.clear();
    for (const call of options.failing ?? []) cloud.failing.add(call);
    const files = { ...this.#files, "v.tf": 'variable "v" {}' };
    const context: OperationContext = {
      ...(await contextFor(files, cloud, options.context?.dialect ?? terraform)),
      ...options.context,
      onEvent: (event) => {
        if (event.kind === "waveStart") cloud.log.push("|");
        if (event.kind === "waveStart" && event.number === options.failingFrom?.wave)
          for (const call of options.failingFrom.calls) cloud.failing.add(call);
        options.context?.onEvent?.(event);
      },
    };
    const variables = new Map([["v", { value: stringValue(v), source: "call" as const }]]);
    const planned = await plan(context, { ...planRequest, priorState: this.state, variables, ...options.request });
    const diagnostics: Diagnostic[] = [...planned.diagnostics];
    const start = cloud.log.length;
    if (planned.value !== undefined && !hasErrors(diagnostics)) {
      const { store, onStart, edit = (same: Plan) => same } = options;
      const applied = await apply(context, {
        plan: edit(planned.value),
        variables: new Map(),
        ...(store && { store }),
        ...(onStart && { onStart }),
      });
      this.state = applied.state;
      diagnostics.push(...applied.diagnostics);
    }
    const waves = (planned.value?.rollouts ?? []).flatMap((rollout) => rollout.waves);
    return {
      plan: planned.value,
      waves: waves.map(({ members }) => `${members[0]?.standing} ${members.map(({ address }) => address).join(" ")}`),
      log: cloud.log
        .slice(start)
        .join(", ")
        .replace(/(, )?\|(, )?/g, " | ")
        .trim(),
      diagnostics: formatDiagnostics(diagnostics),
    };
  }

  /** Delete the objects with these names behind the state's back. */
  lose(...names: readonly string[]): void {
    for (const [id, { name }] of this.cloud.objects) if (names.includes(name ?? "")) this.cloud.objects.delete(id);
  }

  /** Taint the `test_object` instances with these names, such as `n[0]`. */
  taint(...names: readonly string[]): void {
    const addresses = names.map((name) => `test_object.${name}`);
    this.editState(addresses, (object) => ({ ...object, status: "tainted" }));
  }

  /** Edit the stored objects at `addresses`. An undefined result removes them. */
  editState(addresses: readonly string[], edit: (object: StoredObject) => StoredObject | undefined): void {
    const state = new WorkingState(this.state);
    for (const address of addresses.flatMap((text) => parseAbsResourceInstance(text) ?? [])) {
      const [resource, object] = [state.getResource(address), state.getObject(address)];
      invariant(resource !== undefined && object !== undefined, "the object is in the state");
      const edited = edit(object);
      if (edited === undefined) state.removeObject(address);
      else state.setObject(address, edited, { config: resource.provider });
    }
    this.state = state.snapshot();
  }
}

/** A `test_object` block whose instances are called `NAME0`, `NAME1` and so on. */
export function counted(name: string, body: string, count = "3"): string {
  return `resource "test_object" "${name}" {\n  count = ${count}\n  name = "${name}\${count.index}"\n  ${body}\n}\n`;
}

export function single(name: string, body: string): string {
  return `resource "test_object" "${name}" {\n  name = "${name}"\n  ${body}\n}\n`;
}

/** A data source for each instance of `test_object.n`. */
export function memberChecks(name = "h${count.index}", body = ""): string {
  return `data "test_data" "h" {\n count = length(test_object.n)\n name = "${name}"\n depends_on = [test_object.n]\n ${body}\n}\n`;
}

/** One data source for all instances of `test_object.n`. */
export const clusterCheck = `data "test_data" "cluster" {\n name = "cluster"\n depends_on = [test_object.n]\n}\n`;

/** The kinds of the records in `state`, by address without the type. */
export function recordKinds({ records }: State): Record<string, string> {
  return Object.fromEntries(
    Array.from(records ?? [], ([address, own]) => [
      address.replace(/(data\.test_data|test_object)\./, ""),
      own
        .map(({ kind }) => kind)
        .sort()
        .join(" "),
    ]),
  );
}

export function rolloutRule(label: string, size = 1, listed: readonly string[] = []): string {
  return `lifecycle "${label}" {\n  rollout = ${size}\n  rollout_with = ${JSON.stringify(listed)}\n}\n`;
}
