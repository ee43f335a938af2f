import { defaultWorkspace, shownLocation } from "@landform/backends";
import { Limiter } from "@landform/dag";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { findReceivedSecrets, operationCanceled, type Project, StateSession } from "@landform/project";
import { rootError } from "@landform/repository/roots";
import type { State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import type { Root, RootSet, RootsRun } from "../root.js";
import { withCrossRootSecretsMasked } from "../secrets/other-states.js";
import type { RootSelection } from "../select/select-roots.js";
import { undeclaredError, unlistedError } from "../stages/left-out-workspaces.js";
import { type FoundWorkspace, WorkspaceFinder } from "../stages/other-workspaces.js";
import { type RootResult, withUnitHooks } from "../units/unit-runs.js";
import { runInSelectedRoots } from "./each-root.js";
import { missingStateError, openForReading, type ReadableRoot } from "./open-for-reading.js";

interface StateName {
  readonly root: string;
  /** Undefined for workspaces that could not be listed. */
  readonly workspace: string | undefined;
  /** `root` for the workspace of a root or stage, and `ROOT (workspace NAME)` for any other. */
  readonly name: string;
}

export interface StoredState extends StateName {
  readonly source: Root;
  /** It has the record of marks. Its providers may not be installed. */
  readonly project: Project;
  readonly state: State;
  /** False if nothing was ever stored. A root that lacks `init` is not read then. */
  readonly exists: boolean;
  readonly isInitialized: boolean;
  /** A remote module is not installed, so references cannot be followed through it. */
  readonly lacksModules: boolean;
}

/** Where a state was read. It has no credentials. */
interface StatePlace {
  readonly backend: string;
  readonly location: string | undefined;
  readonly isInitialized: boolean;
}

type Outcome<T> =
  | { readonly kind: "read"; readonly place: StatePlace; readonly value: T }
  | { readonly kind: "notRead"; readonly reason: Diagnostic }
  | { readonly kind: "unlisted"; readonly reason: Diagnostic }
  | { readonly kind: "leftOut" };

export type StateReading<T> = StateName & Outcome<T>;

type Use<T> = (stored: StoredState) => T | Promise<T>;

/**
 * Read the states of the selected roots, several at once, without `init`, a lock or a write. Only the results of `use`
 * are kept. They are in the order of the roots, and the other workspaces follow. Undefined if the selection has failed.
 *
 * With "name", other workspaces are only listed, and nothing about them is reported.
 */
export async function readStates<T>(
  set: RootSet,
  selection: RootSelection,
  run: RootsRun,
  otherWorkspaces: "read" | "name" | "ignore",
  use: Use<T>,
): Promise<readonly StateReading<T>[] | undefined> {
  const finder = new WorkspaceFinder(set, selection, () => undefined);
  /** The files in which `init` has recorded the backends. */
  const initialized = new Set<string>();
  const readRoot = async (root: Root): Promise<RootResult<Outcome<T>>> => {
    const { value: opened, diagnostics, sources } = await openForReading(root);
    if (opened === undefined) return { value: undefined, diagnostics, sources };
    if (opened.isInitialized) initialized.add(opened.project.dataDirectory.backendState);
    const listing = otherWorkspaces === "ignore" ? undefined : finder.add(root, opened.project);
    const [read] = await Promise.all([readOne(ownName(root), root, opened, run, use), listing]);
    return { value: read.value, diagnostics: [...diagnostics, ...read.diagnostics], sources };
  };
  const reasons = new Map<string | undefined, Diagnostic>();
  const report: RootsRun["report"] = (root, diagnostics, sources) => {
    const error = diagnostics.find(isError);
    if (error) reasons.getOrInsert(root, error);
    run.report(root, diagnostics, sources);
  };
  const results = await runInSelectedRoots(set, selection, { ...run, report }, withUnitHooks(readRoot));
  if (results === undefined) return undefined;
  const own = Array.from(results, ([name, outcome]): StateReading<T> => {
    const reason = reasons.get(name) ?? (run.signal.aborted ? operationCanceled : skipped);
    const workspace = set.roots.get(name)?.options.workspace;
    return { root: name, workspace, name, ...(outcome ?? { kind: "notRead", reason }) };
  });
  if (run.signal.aborted || (run.failsFast === true && own.some(({ kind }) => kind !== "read"))) return own;

  const limiter = new Limiter(run.rootParallelism);
  const others = (await finder.finish(run)).map((other) =>
    limiter.run(() => {
      const isInitialized = other.kind !== "unlisted" && initialized.has(other.record);
      return otherWorkspaces === "read" ? readOther(other, isInitialized, run, use) : nameOther(other, run);
    }),
  );
  return [...own, ...(await Promise.all(others)).flat()];
}

type Read<T> = StateName & Extract<Outcome<T>, { readonly kind: "read" }>;

/** The value is undefined after errors, and if `isListed` and the workspace has no state. */
async function readOne<T>(
  name: StateName & { readonly isListed?: boolean },
  source: Root,
  { project: opened, settings, isInitialized, lacksModules }: ReadableRoot,
  run: RootsRun,
  use: Use<T>,
): Promise<RootResult<Read<T>>> {
  const { isListed = false, ...named } = name;
  const project = withCrossRootSecretsMasked(opened, [...(source.unit?.links ?? [])]);
  const onNotice = (warning: Diagnostic): void => run.report(name.name, [warning]);
  const { value: session, diagnostics: found } = await StateSession.open(project, { onNotice });
  if (session === undefined) return { value: undefined, diagnostics: found };
  const { state, exists } = session.manager;
  const diagnostics = [...found, ...session.journalWarnings, ...(await session.close())];
  if (hasErrors(diagnostics) || (isListed && !exists)) return { value: undefined, diagnostics };
  if (!exists && !isInitialized) return { value: undefined, diagnostics: [...diagnostics, missingStateError(project)] };
  if (isReadOnlyMode(project.env)) await findReceivedSecrets(project, state);
  const backend = settings.type.name;
  const location = shownLocation({ ...project, type: backend, config: settings.config });
  const value = await use({ ...named, source, project, state, exists, isInitialized, lacksModules });
  return { value: { ...named, kind: "read", place: { backend, location, isInitialized }, value }, diagnostics };
}

async function readOther<T>(
  other: FoundWorkspace<undefined>,
  isInitialized: boolean,
  run: RootsRun,
  use: Use<T>,
): Promise<readonly StateReading<T>[]> {
  const name = otherName(other);
  if (other.kind === "unlisted" || other.kind === "uncertain") {
    const isUnlisted = other.kind === "unlisted";
    const reason = isUnlisted ? unlistedError(other.root, "read") : undeclaredError([other], "read");
    run.report(other.root, [...(isUnlisted ? other.diagnostics : []), reason]);
    return [{ ...name, kind: isUnlisted ? "unlisted" : "notRead", reason }];
  }
  if (run.signal.aborted) return [{ ...name, kind: "notRead", reason: operationCanceled }];
  const { source, settings } = other;
  const opened = await openForReading(source, { backend: { settings, isInitialized } });
  const { value, diagnostics } = opened.value
    ? await readOne({ ...name, isListed: true }, source, opened.value, run, use)
    : { value: undefined, diagnostics: opened.diagnostics };
  run.report(name.name, diagnostics, opened.sources);
  const reason = diagnostics.find(isError);
  return reason ? [{ ...name, kind: "notRead", reason }] : value ? [value] : [];
}

async function nameOther(other: FoundWorkspace<undefined>, run: RootsRun): Promise<readonly StateReading<never>[]> {
  const name = otherName(other);
  if (other.kind === "unlisted") return [{ ...name, kind: "unlisted", reason: unlistedError(other.root, "read") }];
  // A backend lists `default` even if it has no such state.
  const quiet = { ...run, report: () => {} };
  const isAbsent = name.workspace === defaultWorkspace && (await readOther(other, true, quiet, () => {})).length === 0;
  return isAbsent ? [] : [{ ...name, kind: "leftOut" }];
}

function ownName({ name, options }: Root): StateName {
  return { root: name, workspace: options.workspace, name };
}

function otherName(other: FoundWorkspace<undefined>): StateName {
  const { root } = other;
  if (other.kind === "unlisted") return { root, workspace: undefined, name: root };
  const { workspace } = other.source.options;
  return { root, workspace, name: other.kind === "stage" ? root : `${root} (workspace ${workspace})` };
}

function isError({ severity }: Diagnostic): boolean {
  return severity === "error";
}

const skipped = rootError("State is not read", "Another root has failed, and -fail-fast is set.");
