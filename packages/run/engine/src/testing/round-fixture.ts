import { formatAbsResourceInstance } from "@landform/addrs";
import { type Diagnostic, hasErrors, invariant } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { Plan } from "@landform/plan";
import { emptyState, type State } from "@landform/state";
import type { ForeseeRead, InputValues, OperationContext } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { contextFor, type Files, formatDiagnostics, planRequest } from "./engine-fixture.js";
import { remoteStateProvider, roundProvider } from "./round-provider.js";
import { TestCloud } from "./test-provider.js";

/** A configuration by its version `v`. Version 1 can be planned whole. */
export type History = (v: number) => Files | string;

/** `resource("vm.web")` declares `test_vm.web`, with the name "web" unless a line sets another. */
export function resource(address: string, ...lines: readonly string[]): string {
  const [type, label] = address.split(".");
  const name = lines.some((line) => line.startsWith("name =")) ? [] : [`name = "${label}"`];
  return `resource "test_${type}" "${label}" {\n${[...name, ...lines].join("\n")}\n}\n`;
}

/** An object that changes in each version, so that its `result` is unknown. */
export const source = (v: number, ...lines: readonly string[]): string =>
  resource("site.source", `value = { count = 1, region = "north", v = ${v} }`, ...lines);

export const countFromSource = (v: number): string => `count = ${v === 1 ? 1 : "test_site.source.result.count"}`;

/** An object that has to wait for `source` after version 1, because its keys are unknown. */
export const user = (v: number, ...lines: readonly string[]): string =>
  resource("vm.user", countFromSource(v), ...lines);

/** The provider `test.far`, whose region is unknown after version 1. */
export const farProvider = (v: number, region = "test_site.source.result.region"): string =>
  `provider "test" {\n alias = "far"\n region = ${v === 1 ? '"north"' : region}\n}\n`;

export const far = "provider = test.far";
export const createsFirst = "lifecycle { create_before_destroy = true }";
export const triggeredBy = (reference: string): string => `lifecycle { replace_triggered_by = [${reference}] }`;
export const provisioner = (when: "create" | "destroy"): string =>
  `provisioner "local-exec" {\n when = ${when}\n command = "run"\n}`;
export const random = (label: string, ...lines: readonly string[]): string =>
  `ephemeral "test_random" "${label}" {\n${lines.join("\n")}\n}\n`;
export const passwordFrom = (label: string): string => `password = ephemeral.test_random.${label}.result`;

export interface RoundOptions {
  /** With false, a provider plans with unknown settings, as it does under `-all` without `-rounds`. */
  readonly providersWait?: boolean;
  readonly dialect?: Dialect;
  readonly foreseeRead?: ForeseeRead;
  readonly variables?: InputValues;
}

export interface PlannedRound {
  readonly plan: Plan;
  readonly diagnostics: readonly Diagnostic[];
  /** The changes of this round, as in `create web, update source`. */
  readonly now: string;
  /** The objects that wait, as in `old (deposed), user[*]`. */
  readonly later: string;
}

/** A state that goes through the versions of a configuration, one round at a time. */
export class RoundProject {
  readonly cloud = new TestCloud();
  state: State = emptyState;
  #followsRound = false;
  readonly #history: History;

  constructor(history: History) {
    this.#history = history;
  }

  async plan(v: number, options: RoundOptions = {}): Promise<PlannedRound> {
    return this.#plan(await this.#context(v, options), options);
  }

  /** Returns the diagnostics of the plan and the apply. */
  async apply(v: number): Promise<readonly Diagnostic[]> {
    const context = await this.#context(v, {});
    const planned = await this.#plan(context, {});
    invariant(!hasErrors(planned.diagnostics), formatDiagnostics(planned.diagnostics));
    const { state, diagnostics } = await apply(context, { plan: planned.plan, variables: new Map() });
    this.state = state;
    this.#followsRound = planned.plan.deferred.length > 0;
    return [...planned.diagnostics, ...diagnostics];
  }

  async #plan(context: OperationContext, { variables = new Map() }: RoundOptions): Promise<PlannedRound> {
    const request = {
      ...planRequest,
      priorState: this.state,
      variables,
      allowDeferral: true,
      followsRound: this.#followsRound,
    };
    const { value, diagnostics } = await plan(context, request);
    invariant(value !== undefined, formatDiagnostics(diagnostics));
    const now = value.changes
      .filter(({ change }) => change.action !== "no-op")
      .map(({ address, change }) => `${change.action} ${formatAbsResourceInstance(address)}`);
    const later = value.deferred.map(({ address, change }) => (change.deposedKey ? `${address} (deposed)` : address));
    return { plan: value, diagnostics, now: withoutTypes(now), later: withoutTypes(later) };
  }

  async #context(v: number, { providersWait = true, dialect, foreseeRead }: RoundOptions): Promise<OperationContext> {
    const files = this.#history(v);
    const provider = roundProvider(this.cloud, { waits: providersWait });
    return {
      ...(await contextFor(typeof files === "string" ? { "main.tf": files } : files, this.cloud, dialect)),
      providers: { get: ({ type }) => (type === "terraform" ? remoteStateProvider(this.cloud) : provider) },
      functionAccess: { now: () => 0 },
      ...(foreseeRead && { foreseeRead }),
    };
  }
}

/** A project that has applied version 1. */
export async function projectWith(history: History): Promise<RoundProject> {
  const project = new RoundProject(history);
  const diagnostics = await project.apply(1);
  invariant(diagnostics.length === 0, formatDiagnostics(diagnostics));
  return project;
}

/** Where the first round of version 2 ends, after version 1 has been applied. */
export async function cutOf(history: History, options?: RoundOptions): Promise<Record<"now" | "later", string>> {
  const { now, later, diagnostics } = await (await projectWith(history)).plan(2, options);
  invariant(!hasErrors(diagnostics), formatDiagnostics(diagnostics));
  return { now, later };
}

function withoutTypes(lines: readonly string[]): string {
  return lines
    .map((line) => line.replace(/\btest_\w+\./, ""))
    .sort()
    .join(", ");
}
