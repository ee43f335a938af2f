import type { StateLocation } from "@landform/backends";
import { DiagnosticList } from "@landform/diagnostics";
import {
  noPolicies,
  type PlanRequest,
  type Project,
  type ProjectPlan,
  type RunHooks,
  type RunResult,
  runPlan,
  withDeferringProviders,
} from "@landform/project";
import { rootError } from "@landform/repository/roots";
import { type RemoteState, readsState, remoteStatesOf, usedOutputs } from "@landform/repository/states";
import { changesObjects } from "../link/lookups.js";
import { decodeDependencyOutputs, encodeOutputs, type PlannedOutput } from "../link/planned-outputs.js";
import type { DependencyOutputs } from "../link/upstream.js";
import { type GivenSecrets, withCrossRootSecretsMasked } from "../secrets/other-states.js";
import { linkForSecretVariable } from "../secrets/received-secrets.js";
import { createRemoteStateHook, type DependencyReads } from "./foresee-reads.js";
import {
  type AttemptOptions,
  attemptPlan,
  deferAllChanges,
  deferredChangeNotes,
  mayReceiveUnknowns,
} from "./plan-dependent.js";

/** The summary of a workspace's plan that its dependent workspaces need. */
export interface PlannedWorkspace {
  readonly outputs: readonly PlannedOutput[];
  readonly changedOutputs: readonly string[];
  readonly changesObjects: boolean;
  /** Whether some of the plan's changes are deferred. */
  readonly isUnfinished: boolean;
}

/** A dependency of the workspace being planned. `planned` is absent if its stored state is up to date. */
export interface WorkspaceDependency {
  readonly name: string;
  readonly planned?: PlannedWorkspace | undefined;
}

/** The callbacks through which a job on the server learns about the workspaces that it depends on. */
export interface OtherWorkspaces {
  readonly host: string;
  readonly organization: string;
  readonly secrets: GivenSecrets;
  /**
   * Fetches the dependencies, given the lower-case names of the workspaces that the code reads. `used` lists the
   * outputs read from each, and omits a workspace if any may be read. A rejection ends the plan.
   */
  readonly above: (
    names: readonly string[],
    used: ReadonlyMap<string, readonly string[]>,
  ) => Promise<readonly WorkspaceDependency[]>;
  /** Called after a successful plan. `notes` describe what is deferred to the apply or to a later plan. */
  readonly onPlanned: (planned: PlannedWorkspace, notes: readonly string[]) => void;
}

export interface WorkspaceRun {
  readonly result: RunResult;
  /** The project to show the plan with, which masks the secret outputs of dependencies. */
  readonly project: Project;
}

/** Plan a workspace on the server with the planned outputs of its dependencies, as `planRoots` does for a root. */
export async function planWorkspace(
  request: PlanRequest,
  hooks: RunHooks,
  others: OtherWorkspaces,
): Promise<WorkspaceRun> {
  const { project, variables } = request;
  const finish = (plan: ProjectPlan, awaited: readonly string[], postponed: readonly string[]): void => {
    const planned = {
      outputs: encodeOutputs(plan, request.secrets ?? []),
      changedOutputs: plan.outputChanges.flatMap(({ name, action }) => (action === "no-op" ? [] : name)),
      changesObjects: changesObjects(plan, project.root),
      isUnfinished: awaited.length + plan.deferred.length > 0,
    };
    others.onPlanned(planned, deferredChangeNotes(plan, awaited, postponed));
  };
  if (!readsState(project.root)) {
    await others.above([], new Map());
    const result = await runPlan(request, hooks);
    if (result.kind === "paused") finish(result.plan, [], []);
    return { result, project };
  }
  const states = remoteStatesOf(project, variables);
  const read = new Set(states.flatMap(({ location }) => workspaceNameAtLocation(location, others) ?? []));
  const used = usedOutputsByWorkspace(project, states, others);
  for (let above = await others.above([...read], used); ;) {
    const upstreams = decodePlannedOutputs(above);
    if (upstreams === undefined) {
      hooks.report(
        [rootError("Damaged outputs", "The planned outputs of a workspace cannot be read. Plan again.")],
        "plan",
      );
      return { result: { kind: "failed" }, project };
    }
    const namesWith = (flag: "isUnfinished" | "changesObjects") =>
      above.flatMap(({ name, planned }) => (planned?.[flag] ? name : []));
    const roots = {
      all: [...upstreams.keys()],
      blocking: namesWith("isUnfinished"),
      changing: namesWith("changesObjects"),
    };
    const knownCount = read.size;
    const { attempt, awaited } = await attemptPlan(roots, (manner) =>
      startRun(request, hooks, { others, upstreams, read }, manner),
    );
    // If the plan read further workspaces, whose names were computed, fetch their planned outputs and plan again.
    const now = read.size > knownCount ? await others.above([...read], used) : above;
    if (now.length > above.length) {
      above = now;
      continue;
    }
    const { result } = attempt;
    const shown = (plan: ProjectPlan): ProjectPlan => (awaited.length > 0 ? deferAllChanges(plan) : plan);
    for (const call of attempt.heldCalls) await call(shown);
    if (result.kind !== "paused" || attempt.diags.hasErrors) return { result, project: attempt.project };
    finish(result.plan, awaited, attempt.postponed);
    return { result: { ...result, plan: shown(result.plan) }, project: attempt.project };
  }
}

function usedOutputsByWorkspace(
  { root }: Project,
  states: readonly RemoteState[],
  others: OtherWorkspaces,
): ReadonlyMap<string, readonly string[]> {
  // If any data source has a computed workspace name, any output of any workspace may be used.
  if (states.some(({ location }) => location === undefined)) return new Map();
  const blocks = new Set(states.map(({ block }) => block));
  const byBlock = new Map(Array.from(blocks, (block) => [block, usedOutputs(root, block)]));
  const used = new Map<string, readonly string[]>();
  const usedInFull = new Set<string>();
  for (const { block, location } of states) {
    const name = workspaceNameAtLocation(location, others);
    if (name === undefined) continue;
    const outputs = byBlock.get(block);
    if (outputs === undefined) usedInFull.add(name);
    else used.set(name, [...new Set([...(used.get(name) ?? []), ...outputs])]);
  }
  for (const name of usedInFull) used.delete(name);
  return used;
}

/** The name of the organization's workspace at `location`, in lower case. */
function workspaceNameAtLocation(
  location: StateLocation | undefined,
  { host, organization }: OtherWorkspaces,
): string | undefined {
  if (location === undefined || !["", host].includes(location.server.toLowerCase())) return undefined;
  const [kind, owner, name]: readonly unknown[] = JSON.parse(location.key.toLowerCase());
  return kind === "remote" && owner === organization.toLowerCase() && typeof name === "string" ? name : undefined;
}

function decodePlannedOutputs(
  above: readonly WorkspaceDependency[],
): ReadonlyMap<string, DependencyOutputs> | undefined {
  const upstreams = new Map<string, DependencyOutputs>();
  for (const { name, planned } of above) {
    if (planned === undefined) continue;
    const upstream = decodeDependencyOutputs(planned.outputs, planned.changedOutputs.length > 0);
    if (upstream === undefined) return undefined;
    upstreams.set(name, upstream);
  }
  return upstreams;
}

interface AttemptContext extends Pick<DependencyReads, "upstreams"> {
  readonly others: OtherWorkspaces;
  /** Collects the names of the workspaces that the plan reads. */
  readonly read: Set<string>;
}

/** A buffered hook call, which is replayed only for the final attempt at a plan. */
type HeldCall = (shown: (plan: ProjectPlan) => ProjectPlan) => Promise<void> | void;

async function startRun(
  request: PlanRequest,
  hooks: RunHooks,
  { others, upstreams, read }: AttemptContext,
  { postponesLookups, isPreview }: AttemptOptions,
) {
  const links = others.secrets.variables.map((name) => linkForSecretVariable(name));
  const foresight: DependencyReads = { upstreams, postponesLookups, links, postponed: [] };
  const linked =
    upstreams.size > 0 ? withCrossRootSecretsMasked(request.project, links, others.secrets) : request.project;
  // Allow deferral only if a dependency leaves values unknown, because a single run has no later rounds.
  const defers = mayReceiveUnknowns(foresight, false);
  const project = defers ? withDeferringProviders(linked) : linked;
  const exactNames = new Map([...upstreams.keys()].map((name) => [name.toLowerCase(), name]));
  const rootAt = (location: StateLocation): string | undefined => {
    const name = workspaceNameAtLocation(location, others);
    if (name !== undefined) read.add(name);
    return exactNames.get(name ?? "");
  };
  const inputs = { value: request.variables, diagnostics: [] };
  const reader = { name: "", project, inputs, dependsOn: [], reads: [], settings: {} };
  const diags = new DiagnosticList();
  const heldCalls: HeldCall[] = [];
  const result = await runPlan(
    {
      ...request,
      project,
      options: { ...request.options, ...(defers && { allowDeferral: true }) },
      policies: isPreview ? noPolicies : request.policies,
      foreseeRead: createRemoteStateHook(reader, { rootAt, selected: [] }, foresight, diags),
    },
    {
      ...hooks,
      report(found, step) {
        if (step !== "policies") diags.addAll(found);
        heldCalls.push(() => hooks.report(found, step));
      },
      async showPlan(planned, findings) {
        heldCalls.push((shown) => hooks.showPlan?.({ ...planned, plan: shown(planned.plan) }, findings));
      },
    },
  );
  return { ...foresight, project, result, diags, heldCalls };
}
