import { isDeepStrictEqual } from "node:util";
import type { Provider } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { hasErrors } from "@landform/diagnostics";
import { type EarlyPlaces, EarlyRefresh, type InputValues, type TimedRead, usedProviders } from "@landform/engine";
import { emptyState, type State } from "@landform/state";
import { withoutCreatingWorkspace } from "../backend/missing-workspace.js";
import { unlessAborted } from "../cancellation.js";
import { landformSwitch } from "../landform-switch.js";
import { stateMetadata } from "../plan/plan-metadata.js";
import { usesRounds } from "../plan/uses-rounds.js";
import type { Project } from "../project.js";
import { selectionProblems } from "../providers/check-providers.js";
import { registryMoves, translateProviders } from "../providers/translate-providers.js";
import { readLimitsOf } from "../read-parallelism.js";
import type { RequestOptions } from "../request-options.js";
import { operationContext, type PlanOptions } from "../run-operation.js";
import { StateSession } from "../state/state-session.js";
import { withStrayErrors } from "../stray-errors.js";

/** A root as far as it is known before the roots above it are planned. The variables that they set must be unknown. */
export interface WaitingRoot {
  readonly project: Project;
  readonly variables: InputValues;
  readonly options: RequestOptions;
}

/** These providers run the user's programs, which may have effects, or read a `TF_VAR_` variable that is not yet set. */
const programRunners: ReadonlySet<string> = new Set(["shell", "scripted", "toolbox", "multiverse", "universe"]);

interface Signals {
  readonly signal: AbortSignal;
  readonly abandon?: AbortSignal | undefined;
}

/**
 * Refreshes a root's objects while it waits for other roots, without a lock. Give it to the root's `runPlan`, and call
 * `close` afterwards. It reports nothing, because the plan repeats whatever has failed.
 */
export class HeadStart {
  readonly #early: EarlyRefresh;
  readonly #signals: Signals;
  readonly #started: Promise<void>;
  readonly #stopped = Promise.withResolvers<{ readonly diagnostics: [] }>();
  /** Set once the refresh has started. */
  #basis: { readonly conditions: unknown; readonly hasStrayErrors: Promise<boolean> } | undefined;

  /** `root` resolves to undefined if the root must not start early. */
  constructor(root: Promise<WaitingRoot | undefined>, places: EarlyPlaces, signals: Signals) {
    this.#early = new EarlyRefresh(places);
    this.#signals = signals;
    this.#started = root
      .then((waiting) => waiting && this.#start(waiting))
      // The plan takes the same steps, and fails in its turn.
      .catch(() => undefined)
      .then(() => (this.#basis === undefined ? this.#early.stop() : undefined));
  }

  /** True as soon as a provider is running for the plan, and false if none will be. */
  get isUseful(): Promise<boolean> {
    return this.#early.isUseful;
  }

  /** End the early refresh. The first plan that asks gets its results, if its locked state is the one that was read. */
  async handOver(
    project: Project,
    session: StateSession,
    { parallelism, limits = [] }: RequestOptions,
  ): Promise<Pick<PlanOptions, "aroundRefresh"> & { readonly project: Project }> {
    const basis = this.#basis;
    const taken = this.#early.handOver();
    this.#stopped.resolve({ diagnostics: [] });
    if (basis === undefined || taken === undefined) return { project };
    // The user's limits count for the early reads and the plan's calls together.
    if (parallelism !== undefined || limits.length > 0) await unlessAborted(this.#early.ended, this.#signals.abandon);
    if ((await basis.hasStrayErrors) || !isDeepStrictEqual(basis.conditions, conditionsOf(project, session)))
      return { project };
    return { project: { ...project, providers: taken.adopt(project.providers) }, aroundRefresh: taken.aroundRefresh };
  }

  /** The early reads that have ended since the last call. */
  takeReads(): readonly TimedRead[] {
    return this.#early.takeReads();
  }

  async close(): Promise<void> {
    this.#stopped.resolve({ diagnostics: [] });
    await unlessAborted(Promise.all([this.#early.close(), this.#started]), this.#signals.abandon);
  }

  async #start({ project, variables, options }: WaitingRoot): Promise<void> {
    const mayStart = (provider: Provider): boolean =>
      !programRunners.has(provider.type) && gainsByHeadStart(project, provider);
    const providers = usedProviders({ config: project.root, dialect: project.dialect }, emptyState);
    if (!providers.values().some(mayStart) || !(await refreshesEverything(project, options))) return;
    if (project.loadErrors.length > 0 || hasProgram(project.root) || hasErrors(await selectionProblems(project)))
      return;
    const stored = await readState(project);
    if (stored === undefined || hasErrors(registryMoves(project, stored.state))) return;
    const { signal } = this.#signals;
    const context = { ...operationContext(project, { ...options, signal }), ...(await readLimitsOf(project, options)) };
    if (signal.aborted) return;
    const strayErrors = withStrayErrors(project, () => this.#stopped.promise);
    const hasStrayErrors = strayErrors.then(({ diagnostics }) => diagnostics.length > 0);
    this.#basis = { conditions: stored.conditions, hasStrayErrors };
    this.#early.start(context, { priorState: translateProviders(project, stored.state), variables, mayStart });
  }
}

/** The providers that ship with landform ask no service. One that is being debugged has a single configuration. */
function gainsByHeadStart({ providerSetup }: Project, provider: Provider): boolean {
  const resolved = providerSetup.resolve(provider);
  if (resolved?.kind === "embedded") return providerSetup.own.includes(resolved.provider);
  return resolved !== undefined && resolved.kind !== "reattached";
}

/** Whether the plan will read all stored objects, and in an order of its own choice. */
async function refreshesEverything(project: Project, options: RequestOptions): Promise<boolean> {
  const { refresh = true, minimalRefresh = false, targets = [], excludes = [], invoke, parallelism } = options;
  const isPartial = minimalRefresh || targets.length + excludes.length > 0 || invoke !== undefined;
  if (!refresh || isPartial || parallelism === 1) return false;
  return (await landformSwitch(project, "exact")) !== true && !(await usesRounds(project, options));
}

/** Any expression of a TypeScript module may call its program. */
function hasProgram({ module, children }: ModuleNode): boolean {
  return module.program !== undefined || children.values().some(hasProgram);
}

/** Undefined if the state has nothing to refresh, or cannot be planned here. */
async function readState(project: Project): Promise<{ state: State; conditions: unknown } | undefined> {
  const { value: session } = await StateSession.open(withoutCreatingWorkspace(project), { onNotice: () => {} });
  if (session === undefined) return undefined;
  try {
    const { state } = session.manager;
    const isUsable = state.resources.size > 0 && session.checkUse({ kind: "run" }).length === 0;
    return isUsable ? { state, conditions: conditionsOf(project, session) } : undefined;
  } finally {
    await session.close();
  }
}

/**
 * What an answer depends on besides its request. A new version of the state means that an apply may have changed any
 * object. `TF_VAR_` variables are left out: a unit gets its dependencies' outputs in them.
 */
function conditionsOf({ directory, workspace, env, lockFile }: Project, session: StateSession): unknown {
  const { lineage, serial, recovery } = stateMetadata(session);
  return {
    version: { lineage, serial, recovery },
    directory,
    workspace,
    env: new Map(Object.entries(env).filter(([name]) => !name.startsWith("TF_VAR_"))),
    releases: new Map(lockFile.entries().map(([name, { version }]) => [name, version])),
  };
}
