import {
  argumentsOfReleases,
  type Backend,
  type BackendProblem,
  type BackendType,
  createBackend as createBackendOf,
  LocalBackend,
  type LocalBackendOptions,
  localBackendType,
  withExistingWorkspaces,
} from "@landform/backends";
import { askForInputsIn, type BackendConfig } from "@landform/config";
import { attributeStep, type Value, withoutMarksDeep } from "@landform/cty";
import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import { rangeAtPath } from "@landform/engine";
import type { PlanBackend } from "@landform/plan";
import { emptyValue } from "@landform/schema";
import { isReadOnlyMode } from "@landform/system";
import { readWorkspace } from "../current-workspace.js";
import type { Project } from "../project.js";
import { backendBlock } from "./backend-block.js";
import { type BackendRecord, readBackendRecord } from "./backend-record.js";
import {
  type BackendOverrides,
  blockArguments,
  bodiesOf,
  decodeBackend,
  withNothingRequired,
} from "./decode-backend.js";
import { findBackendType } from "./find-backend-type.js";
import { initNeeded } from "./init-needed.js";
import { type BackendSettings, haveSameArguments, isRecordOfBlock, settingsOfAnyRelease } from "./record-of-release.js";
import { parseStateStoreName } from "./state-store-name.js";

export { type BackendSettings, recordedSettings } from "./record-of-release.js";

/** How the `backend` block relates to what `init` set up last. `written` has the arguments in the block itself. */
export type BackendSetup =
  /** No backend is or was configured, so the state is local. */
  | { readonly kind: "none" }
  | {
      readonly kind: "unchanged";
      readonly recorded: BackendSettings;
      readonly written: Value;
      /** Undefined if its hash is out of date, because an argument has moved into or out of the block. */
      readonly record: BackendRecord | undefined;
    }
  | { readonly kind: "initial"; readonly given: BackendSettings; readonly written: Value }
  | {
      readonly kind: "changed";
      readonly given: BackendSettings;
      readonly written: Value;
      readonly record: BackendRecord;
    }
  | { readonly kind: "unset"; readonly record: BackendRecord };

/** Undefined after errors. `overrides`, even if empty, replace those of the last `init`. */
export async function backendSetup(
  project: Project,
  overrides?: BackendOverrides,
  { mayBePartial = false }: { readonly mayBePartial?: boolean } = {},
): Promise<WithDiagnostics<BackendSetup | undefined>> {
  const { value: record, diagnostics } = await readBackendRecord(project.dataDirectory.backendState);
  if (diagnostics.length > 0) return { value: undefined, diagnostics };
  const block = backendBlock(project);
  // A `state_store` block that was rejected, because the experiment is off, has not been removed.
  if (project.rootErrors.length > 0 && record && parseStateStoreName(record.type))
    return { value: undefined, diagnostics: project.rootErrors };
  if (block === undefined && project.root.module.stackComponents !== undefined) return failed(stackWithoutBackend);
  if (block === undefined) return found(record === undefined ? { kind: "none" } : { kind: "unset", record });
  const { value: type, diagnostics: unknown } = await findBackendType(block.type, project, block.typeRange);
  if (type === undefined) return { value: undefined, diagnostics: unknown };
  await askForInputsIn(bodiesOf(block, type), project);
  const written = blockArguments(block, type, project);
  const recorded = record?.type === block.type ? settingsOfAnyRelease(record, type) : undefined;
  const current = record && recorded && isRecordOfBlock(record, type, written, project.dialect) ? record : undefined;
  const unchanged = recorded && ({ kind: "unchanged", recorded, written, record: current } as const);
  if (unchanged && current && overrides === undefined) return found(unchanged);
  const schema = mayBePartial ? withNothingRequired(type.schema) : type.schema;
  const decoded = decodeBackend(block, { ...type, schema }, project, overrides);
  if (decoded.value === undefined) return { value: undefined, diagnostics: decoded.diagnostics };
  const given: BackendSettings = { type, config: decoded.value };
  if (record === undefined) return found({ kind: "initial", given, written });
  if (unchanged && haveSameArguments(unchanged.recorded, given.config, project.dialect)) return found(unchanged);
  return found({ kind: "changed", given, written, record });
}

/** HashiCorp's service may hold the Stack's state, so an empty local one would create every object again. */
const stackWithoutBackend: Diagnostic = {
  severity: "error",
  summary: "Terraform Stack has no backend",
  detail:
    'A Stack runs only as a deployment, once landform.roots.hcl gives it a backend:\n    root "DIRECTORY" {\n      backend = "local"\n    }\nStates are not migrated from HCP Terraform. If this Stack has a backend already, select a deployment with -root.',
};

function found(value: BackendSetup): WithDiagnostics<BackendSetup> {
  return { value, diagnostics: [] };
}

function failed(problem: Diagnostic): WithDiagnostics<undefined> {
  return { value: undefined, diagnostics: [problem] };
}

/**
 * The backend that the state of this project is in: that of the saved plan that was opened, else the one that `init`
 * set up, else local files.
 */
export async function openBackend(
  project: Project,
  options: LocalBackendOptions = {},
): Promise<WithDiagnostics<Backend | undefined>> {
  const { value: settings, diagnostics } = await settingsInUse(project);
  if (settings === undefined) return { value: undefined, diagnostics };
  return createBackend(settings, project, options);
}

/** Diagnostics about the arguments point at `block`. */
export async function createBackend(
  { type, config }: BackendSettings,
  project: Project,
  { block, ...options }: LocalBackendOptions & { readonly block?: BackendConfig } = {},
): Promise<WithDiagnostics<Backend | undefined>> {
  // An unreadable selection must not lead to the state of another workspace.
  if (project.workspace === "default") {
    const { diagnostics } = await readWorkspace(project.env, project.directory);
    if (diagnostics.length > 0) return { value: undefined, diagnostics };
  }
  const { value, diagnostics: problems } = await createBackendOf(type, config, {
    ...project,
    ...project.backendAccess,
    async stateEncryption() {
      const { value: encryption, diagnostics } = await project.encryption();
      return { value: encryption?.state, diagnostics };
    },
    stateJson: async (state, withResources) =>
      (await import("./state-json.js")).stateJson(state, withResources, project),
  });
  const diagnostics = problems.map((problem) => placed(problem, block));
  if (!(value instanceof LocalBackend)) return { value, diagnostics };
  return { value: value.with({ ...options, log: project.log }), diagnostics };
}

function placed({ argument, ...problem }: BackendProblem, block: BackendConfig | undefined): Diagnostic {
  if (argument === undefined || block === undefined) return problem;
  return { ...problem, subject: rangeAtPath(block.body, [attributeStep(argument)]) };
}

/** The settings of the local backend with its defaults. */
export function defaultSettings(): BackendSettings {
  return { type: localBackendType, config: emptyValue(localBackendType.schema) };
}

/** The settings of the backend that `openBackend` opens. */
export async function settingsInUse(project: Project): Promise<WithDiagnostics<BackendSettings | undefined>> {
  const { override } = project.backendAccess;
  if (override?.kind === "own") return { value: ownSettings(override.backend), diagnostics: [] };
  if (override?.kind === "planned") return settingsInPlan(override.backend, project);
  if (override?.kind === "resolved") return { value: override, diagnostics: [] };
  // A block may leave required arguments to `init -backend-config`, so their absence only shows that `init` is needed.
  const { value: setup, diagnostics } = await backendSetup(project, undefined, { mayBePartial: true });
  switch (setup?.kind) {
    case undefined:
      return { value: undefined, diagnostics };
    case "none":
      return { value: defaultSettings(), diagnostics: [] };
    case "unchanged":
      return { value: setup.recorded, diagnostics: [] };
    case "initial":
    case "changed":
    case "unset":
      return failed(initNeeded(setup, project.dialect));
  }
}

/** Saved plans name a type that no configuration has, so that nothing applies them to a local state by mistake. */
function ownSettings(backend: Backend): BackendSettings {
  const { schema } = localBackendType;
  const create: BackendType["create"] = async (_, { env }) => ({
    value: isReadOnlyMode(env) ? withExistingWorkspaces(backend) : backend,
    diagnostics: [],
  });
  return { type: { name: "custom", schema, create }, config: emptyValue(schema) };
}

async function settingsInPlan(
  { type: name, config }: PlanBackend,
  project: Project,
): Promise<WithDiagnostics<BackendSettings | undefined>> {
  const { value: type, diagnostics } = await findBackendType(name, project, project.root.module.backend?.typeRange);
  return { value: type && { type, config }, diagnostics };
}

/**
 * The backend to record in a saved plan. Without a `backend` block it is the local one with each argument null:
 * Terraform expects an object with these arguments, and panics on any other value.
 */
export async function backendInPlan(project: Project): Promise<PlanBackend> {
  const { type, config } = (await settingsInUse(project)).value ?? defaultSettings();
  const typed = argumentsOfReleases(type, withoutMarksDeep(config).value, [project.dialect]);
  return { type: type.name, config: typed.value, configType: typed.type, workspace: project.workspace };
}
