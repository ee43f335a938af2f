import { DiagnosticList } from "@landform/diagnostics";
import { currentWorkspace, type VariableOption } from "@landform/project";
import type { ProcessEnvironment } from "@landform/system";
import type { UnitDraft, UnitSource } from "@landform/terragrunt";
import type { ModuleFetcher, UnitDefinition } from "../root-source.js";
import { unitEnvironment, unitOptions } from "./unit-arguments.js";

/** How a plan would run a unit's module, as far as the unit's draft says. */
export interface DraftedRun {
  readonly draft: UnitDraft;
  readonly source: UnitSource;
  /** The directory of the source's package. Undefined for a remote one that has not been fetched. */
  readonly packageDirectory: string | undefined;
  readonly env: ProcessEnvironment;
  readonly workspace: string;
  readonly variables: readonly VariableOption[];
  /** The `-backend-config` options in the unit's extra arguments. */
  readonly backendConfig: readonly string[];
}

/** Undefined if the unit's source cannot be evaluated. With `remote`, a missing source is fetched. */
export async function draftedRunOf(unit: UnitDefinition, remote?: ModuleFetcher): Promise<DraftedRun | undefined> {
  const draft = await unit.draft();
  const { source, directory } = draft;
  if (source === undefined) return undefined;
  const extra = (command: string) => unitOptions({ directory, source }, draft, command, new DiagnosticList());
  const env = unitEnvironment(draft, draft, "plan", unit.given.env);
  const { package: wanted } = source;
  return {
    draft,
    source,
    packageDirectory: wanted.kind === "local" ? wanted.directory : await unit.fetchedSource?.(source, remote),
    env,
    workspace: await currentWorkspace(env, source.workingDirectory),
    variables: [...extra("plan").variables, ...unit.given.variables],
    backendConfig: extra("init").backendConfig,
  };
}
