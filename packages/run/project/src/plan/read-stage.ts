import { formatAbsResource } from "@landform/addrs";
import { collectInstances, instanceKeyFor, ModuleValues, type ResourceValue } from "@landform/analysis";
import { parseInput } from "@landform/config";
import { asMap, dynamicUnknown, impliedValueFromJson, isWhollyKnown, objectValue, type Value } from "@landform/cty";
import {
  type Diagnostic,
  DiagnosticList,
  type SourceRange,
  timeoutSignal,
  type WithDiagnostics,
} from "@landform/diagnostics";
import type { Stage, StageBase } from "@landform/engine";
import type { PlanMode } from "@landform/plan";
import type { State } from "@landform/state";
import { mergeEnvironments } from "@landform/system";
import { type BackendSettings, settingsInUse } from "../backend/open-backend.js";
import { unlessAborted } from "../cancellation.js";
import { collectInputs } from "../inputs/collect-inputs.js";
import { declaredBackend } from "../migration/declared-backend.js";
import type { Project } from "../project.js";
import type { DeclaredBase, DeclaredStage } from "../project-options.js";
import { translateProviders } from "../providers/translate-providers.js";
import { StateSession } from "../state/state-session.js";
import { staticEvaluationContext } from "../static-evaluation.js";

type Variables = (name: string) => Value | undefined;

interface StageRun {
  readonly operation: "plan" | "apply" | "import";
  readonly mode?: PlanMode;
  readonly state: State;
  readonly variables: Variables;
  readonly signal?: AbortSignal | undefined;
}

/** How long a stage waits for the environments that it does not copy. This keeps the whole delay under ten seconds. */
const patienceMs = 9000;

/**
 * If the project runs as a stage, describe it and read the states to compare it with, without a lock. A plan reads only
 * that of the copied environment, and an import none. It is an error if that state is needed and cannot be read.
 */
export async function readStage(project: Project, run: StageRun): Promise<WithDiagnostics<Stage | undefined>> {
  const declared = await project.findStage?.(project);
  if (declared === undefined) return { value: undefined, diagnostics: [] };
  const { name, label, workspacePrefixes } = declared;
  const [copied, ...others] = declared.bases;
  const read = await Promise.all([
    ...(copied && mayChangeObjects(run) ? [readBase(project, declared, copied, run.variables)] : []),
    ...(run.operation === "apply" ? others.map((base) => readOtherBase(project, declared, base, run)) : []),
  ]);
  const stage: Stage = {
    name,
    label,
    workspace: project.workspace,
    copiedWorkspace: copied?.workspace ?? project.workspace,
    workspacePrefixes,
    values: new ModuleValues(project.root, staticEvaluationContext(project), run.variables, storedValues(run.state)),
    codeAt: (range) => codeAt(range, project),
    bases: read.flatMap(({ value }) => value ?? []),
  };
  return { value: stage, diagnostics: read.flatMap(({ diagnostics }) => diagnostics) };
}

function mayChangeObjects({ operation, mode, state }: StageRun): boolean {
  return operation !== "import" && mode !== "refresh-only" && !(mode === "destroy" && state.resources.size === 0);
}

/** A stage is often denied production's state, so that causes no warning. A firewall may also drop its requests. */
async function readOtherBase(
  project: Project,
  stage: DeclaredStage,
  base: DeclaredBase,
  { variables, signal }: StageRun,
): Promise<WithDiagnostics<StageBase | undefined>> {
  if (stage.silentBases?.has(base.name)) return { value: undefined, diagnostics: [] };
  const reading = readBase({ ...project, onNotice() {} }, stage, base, variables);
  const read = await unlessAborted(reading, timeoutSignal(patienceMs, signal));
  if (read !== undefined || signal?.aborted) return { value: read?.value, diagnostics: [] };
  stage.silentBases?.add(base.name);
  return { value: undefined, diagnostics: [noAnswer(stage, base)] };
}

async function readBase(
  project: Project,
  stage: DeclaredStage,
  base: DeclaredBase,
  variables: Variables,
): Promise<WithDiagnostics<StageBase | undefined>> {
  const { value: state, diagnostics } = await readBaseState(project, stage, base);
  if (state === undefined) return { value: undefined, diagnostics: [unreadable(stage, base, diagnostics)] };
  const surroundings = staticEvaluationContext({ ...project, workspace: base.workspace });
  const input = await inputsOfBase(project, base, variables);
  const values = new ModuleValues(project.root, surroundings, input, storedValues(state));
  return { value: { name: base.name, state: translateProviders(project, state), values }, diagnostics: [] };
}

async function readBaseState(
  project: Project,
  stage: DeclaredStage,
  declared: DeclaredBase,
): Promise<WithDiagnostics<State | undefined>> {
  const backend = await backendOfBase(project, stage, declared);
  if (backend.value === undefined) return { ...backend, value: undefined };
  // The marks of this state are not those of the stage.
  const { otherStates: _, ownMarks: __, ...common } = project;
  const base: Project = {
    ...common,
    workspace: declared.workspace,
    env: mergeEnvironments(project.env, { TF_WORKSPACE: undefined }),
    backendAccess: { ...project.backendAccess, readOnly: true, override: { ...backend.value, kind: "resolved" } },
  };
  const { value: session, diagnostics } = await StateSession.open(base, { journal: false, recovers: false });
  await session?.close();
  return { value: session?.manager.state, diagnostics };
}

/** The stage's backend, with the base's arguments from the roots file. So the base needs no `init` in this checkout. */
async function backendOfBase(
  project: Project,
  { backendConfig }: DeclaredStage,
  base: DeclaredBase,
): Promise<WithDiagnostics<BackendSettings | undefined>> {
  const own = await settingsInUse(project);
  if (own.value === undefined || backendConfig.length + base.backendConfig.length === 0) return own;
  const { value: declared, diagnostics } = await declaredBackend(project, base.backendConfig);
  if (declared === undefined) return { value: undefined, diagnostics };
  const names = [...declared.overridden, ...((await declaredBackend(project, backendConfig)).value?.overridden ?? [])];
  const replaced = [...asMap(declared.config)].filter(([name]) => names.includes(name));
  const config = objectValue(new Map([...asMap(own.value.config), ...replaced]));
  return { value: isWhollyKnown(config) ? { type: declared.type, config } : undefined, diagnostics: [] };
}

/** The base's variables. A required one that its files do not set is taken to be the stage's. */
async function inputsOfBase(
  { directory, env, root }: Project,
  { variables, wiredInputs }: DeclaredBase,
  own: Variables,
): Promise<Variables> {
  const given = await collectInputs({ directory, env, options: variables, sources: new Map() });
  return (name) => {
    if (wiredInputs.has(name)) return wiredInputs.get(name) === "shared" ? own(name) : dynamicUnknown;
    const [variable, raw] = [root.module.variables.get(name), given.value.get(name)];
    const parsed = variable && raw && parseInput(raw, variable, new DiagnosticList());
    return parsed?.value ?? variable?.default ?? own(name);
  };
}

function storedValues(state: State): ResourceValue {
  return (values, block) => {
    const stored = state.resources.get(formatAbsResource({ module: values.address, resource: block }));
    return collectInstances(block, values.instancesOf(block), ({ key }) => {
      const json = stored?.instances.get(instanceKeyFor(block, key))?.current?.attributesJson;
      const value = json === undefined ? undefined : impliedValueFromJson(json, "takeLast");
      return value?.kind === "known" ? withoutTypes(value) : dynamicUnknown;
    });
  };
}

/** A state stores an attribute of any type, such as the outputs of a remote state, as its `value` and its `type`. */
function withoutTypes(object: Value): Value {
  const unwrap = (attribute: Value): Value => {
    const members = attribute.kind === "known" && attribute.type.kind === "object" ? asMap(attribute) : undefined;
    return (members?.size === 2 && members.has("type") && members.get("value")) || attribute;
  };
  return objectValue(new Map(Array.from(asMap(object), ([name, attribute]) => [name, unwrap(attribute)])));
}

function codeAt({ filename, start, end }: SourceRange, { sources }: Project): string | undefined {
  const source = /\.(?:tf|tofu)$/.test(filename) ? sources.get(filename) : undefined;
  return source && Buffer.from(source).toString("utf8", start.byte, end.byte);
}

function noAnswer(stage: DeclaredStage, base: DeclaredBase): Diagnostic {
  return {
    severity: "warning",
    summary: `The backend of ${base.name} does not answer, so its objects are not protected from ${stage.name}`,
    detail: `If stages cannot reach it, they need not wait for it. In landform.roots.hcl, set compare_stages_with to the environments that they can reach, as in ["${stage.bases[0]?.name}"].`,
  };
}

function unreadable(stage: DeclaredStage, { name }: DeclaredBase, problems: readonly Diagnostic[]): Diagnostic {
  const reason = problems.find(({ severity }) => severity === "error")?.summary.split("\n")[0];
  const advice = `${stage.name} is a stage, a temporary copy of an environment. Without the state of ${name}, it could take over that environment's objects, and later destroy them. Give this run read access to it. If the backend has no workspace for ${name} yet, run init in that environment.`;
  return {
    severity: "error",
    summary: `The state of ${name} cannot be read`,
    detail: reason ? `${reason}\n\n${advice}` : advice,
  };
}
