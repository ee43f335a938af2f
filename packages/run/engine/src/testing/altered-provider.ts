// Plans and applies with the test provider, whose responses a test may alter.
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { Plan } from "@landform/plan";
import type { ProviderFactory } from "@landform/provider-protocol";
import { emptyState, type State } from "@landform/state";
import type { PlanRequest } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { applied, contextFor, planRequest, terraform } from "./engine-fixture.js";
import { TestCloud, testProvider } from "./test-provider.js";

/** By the name of a provider's method, the members that replace those of its response. */
type Alterations = Readonly<Record<string, (response: unknown, request: unknown) => object>>;

interface AlteredRun extends Partial<PlanRequest> {
  /** A configuration that the unaltered provider applies first. */
  readonly before?: string;
  readonly after: string;
  readonly alter?: Alterations;
  readonly dialect?: Dialect;
  readonly cloud?: TestCloud;
}

interface AlteredOutcome {
  readonly plan: Plan | undefined;
  /** The prior state if the plan has failed. */
  readonly state: State;
  readonly errors: readonly Diagnostic[];
  readonly summaries: readonly string[];
  /** What the provider has done. */
  readonly log: readonly string[];
}

export async function runAltered(run: AlteredRun): Promise<AlteredOutcome> {
  const { before, after, alter = {}, dialect = terraform, cloud = new TestCloud(), ...request } = run;
  const first = before === undefined ? undefined : await applied(before, { cloud, dialect });
  const priorState = first?.state ?? request.priorState ?? emptyState;
  const start = cloud.log.length;
  const factory = alteredProvider(cloud, alter);
  const context = { ...(await contextFor({ "main.tf": after }, cloud, dialect)), providers: { get: () => factory } };
  const planned = await plan(context, { ...planRequest, ...request, priorState });
  const { state, diagnostics } =
    planned.value === undefined || hasErrors(planned.diagnostics)
      ? { state: priorState, diagnostics: planned.diagnostics }
      : await apply(context, { plan: planned.value, variables: new Map() });
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  const summaries = errors.map(({ summary }) => summary);
  return { plan: planned.value, state, errors, summaries, log: cloud.log.slice(start) };
}

function alteredProvider(cloud: TestCloud, alter: Alterations): ProviderFactory {
  return async () => {
    const provider = await testProvider(cloud)();
    for (const [name, change] of Object.entries(alter)) {
      const method: (request: unknown) => Promise<object> = Reflect.get(provider, name).bind(provider);
      Reflect.set(provider, name, async (request: unknown) => {
        const response = await method(request);
        return { ...response, ...change(response, request) };
      });
    }
    return provider;
  };
}
