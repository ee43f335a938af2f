import { stat } from "node:fs/promises";
import path from "node:path";
import { landformFileName, nodeConfigFiles, resolveInstalledModules } from "@landform/config";
import { type Diagnostic, fileProblem, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { type Dialect, hasFeature, withFeatures, withoutFeatures } from "@landform/dialect";
import type { Encryption } from "@landform/encryption";
import type { InputValues } from "@landform/engine";
import { lockFileName, parseLockFile, providerRequirements, readFileIfExists, replaceFile } from "@landform/installer";
import {
  type ConfigSnapshot,
  cloudPlanProblem,
  decodePlan,
  formatPlanFile,
  isPlanFileError,
  type Plan,
  type PlanFile,
  type PlanFileError,
  planProblem,
  type RootRecord,
  type SchemaLookup,
} from "@landform/plan";
import { isEncryptionProblem } from "@landform/state";
import { ruleTexts } from "../dialect-choice/misplaced-rules.js";
import { encryptionOfDirectory } from "../encryption-of-directory.js";
import { hasConcealedReads } from "../marks/holds-secret.js";
import { keepMarks } from "../marks/keep-marks.js";
import { openProject } from "../open-project.js";
import { marksOf } from "../other-states.js";
import { changedPrograms } from "../programs/lazy-programs.js";
import { type Project, withBackend } from "../project.js";
import type { ProjectOptions } from "../project-options.js";
import { checkModuleLocks } from "../providers/check-module-locks.js";
import { savedSelectionProblems, validationProblems } from "../providers/check-providers.js";
import { SchemaCatalog } from "../providers/schema-catalog.js";
import { declinesRecovery } from "../state/journal/recovery-settings.js";
import type { StateSession } from "../state/state-session.js";
import {
  directoryOfSnapshot,
  hasRootModule,
  installedIn,
  relocateSnapshot,
  snapshotFiles,
  snapshotOf,
} from "./config-snapshot.js";
import { otherPlanFileDetail } from "./other-plan-files.js";
import { placeOfRoot } from "./place-of-root.js";
import { isZip, readPlanBytes, unreadableSize } from "./plan-bytes.js";
import { type ProjectPlan, plannedFingerprints, stateMismatches } from "./plan-metadata.js";
import { pendingChecks } from "./policy-checks.js";
import { readAsItsRelease } from "./read-as-its-release.js";

/** Save a plan with everything that applying it needs: the configuration, the state and the lock file. */
export async function writeProjectPlan(
  project: Project,
  plan: ProjectPlan,
  file: string,
): Promise<readonly Diagnostic[]> {
  const { value, diagnostics } = await encodeProjectPlan(project, plan, project.directory);
  return value === undefined ? diagnostics : writePlanBytes(value, file);
}

/** The content of a saved plan, encrypted if the project says so. `root` is the name that it gives the root module's directory. */
export async function encodeProjectPlan(
  project: Project,
  plan: ProjectPlan,
  root: string,
): Promise<WithDiagnostics<Uint8Array | undefined>> {
  const { value: encryption, diagnostics } = await project.encryption();
  if (encryption === undefined) return failed(...diagnostics);
  const schemas = await SchemaCatalog.load(project, providersIn(plan));
  // The file has no other place for the secrets that data sources have returned.
  const marks = hasConcealedReads(plan.priorState) ? await keepMarks(project, plan.metadata) : marksOf(project);
  const content = {
    plan: { ...plan, ...pendingChecks(plan) },
    lineage: plan.metadata.lineage,
    serial: plan.metadata.serial,
    fingerprints: plannedFingerprints(plan.metadata),
    recovery: plan.metadata.recovery,
    marks: marks?.forSavedPlan(plan) ?? plan.metadata.marks,
    checkout: plan.metadata.checkout,
    isRound: plan.metadata.isRound,
    hasUsualPaths: plan.metadata.hasUsualPaths,
    builtFiles: plan.metadata.builtFiles,
    declinesRecovery: await declinesRecovery(project),
    rootRecord: plan.metadata.rootRecord,
    place: plan.metadata.place ?? placeOfRoot(project),
    config: relocateSnapshot(snapshotOf(project), root),
    lockFile: (await readFileIfExists(path.join(project.directory, lockFileName))) ?? "",
  };
  const bytes = await formatPlanFile(content, schemaLookup(schemas), project.dialect);
  if (isPlanFileError(bytes)) return failed(problem("Failed to write plan file", bytes.message));
  const stored = await (encryption.plan?.encrypt(bytes) ?? bytes);
  if (isEncryptionProblem(stored)) return failed(problem("Failed to write plan file", stored.message));
  const tooLarge = unreadableSize(stored);
  if (tooLarge !== undefined) return failed(problem("Failed to write plan file", tooLarge));
  return { value: stored, diagnostics: [] };
}

export async function writePlanBytes(bytes: Uint8Array, file: string): Promise<readonly Diagnostic[]> {
  try {
    await replaceFile(file, bytes);
    return [];
  } catch (error) {
    return [problem("Failed to write plan file", `The plan file could not be written: ${fileProblem(error, file)}.`)];
  }
}

/** A saved plan with the configuration it was made from, ready to be shown or applied. */
export interface OpenedPlan {
  readonly plan: ProjectPlan;
  readonly project: Project;
  readonly schemas: SchemaCatalog;
  readonly variables: InputValues;
  /** Errors if the plan is stale or belongs to another state; otherwise empty. */
  mismatches(session: StateSession): readonly Diagnostic[];
}

export interface PlanFileOptions
  extends Omit<ProjectOptions, "installer" | "resolveModule" | "encryption" | "savedPrograms"> {
  /**
   * The project's directory, which has the state, the providers and the encryption settings. Defaults to the directory
   * that has the plan's configuration, among the one recorded in the plan, the plan file's and the working directory.
   */
  readonly directory?: string;
  /** Also check that the installed providers are those that the plan was made with, and that its TypeScript gives the same result. */
  readonly toApply?: boolean;
  /** The caller applies the plan together with those of the other roots that it was made with. */
  readonly withOtherRoots?: boolean;
}

/** Open a saved plan, given as a path or as its content. */
export async function openPlanFile(
  file: string | Uint8Array,
  options: PlanFileOptions,
): Promise<WithDiagnostics<OpenedPlan | undefined>> {
  const directory = options.directory ?? (await findDirectory(file, options));
  const located = { ...options, directory: directory ?? "." };
  const { value, diagnostics } = await readSavedPlan(file, located);
  if (value === undefined) return failed(...diagnostics);
  if (typeof file === "string" && (await belongsBesideFile(file, value, located))) return failed(otherDirectory(file));
  const config = relocateSnapshot(value.config, located.directory);
  const encryption = async () => ({ value: value.encryption, diagnostics });
  const { read, dialect } = value;
  const opened = await decodeOpened(read, config, { ...located, encryption, dialect }, directory !== undefined);
  return { ...opened, diagnostics: [...diagnostics, ...opened.diagnostics] };
}

/** What a saved plan says about the other roots that it was made with, if anything. */
export async function readPlanRecord(
  file: string,
  options: PlanFileOptions,
): Promise<WithDiagnostics<RootRecord | undefined>> {
  const { value, diagnostics } = await readSavedPlan(file, options);
  return { value: value?.read.rootRecord, diagnostics };
}

async function findDirectory(file: string | Uint8Array, options: PlanFileOptions): Promise<string | undefined> {
  const nearby = typeof file === "string" ? [".", path.dirname(file)] : ["."];
  for (const directory of nearby) {
    const { value } = await readSavedPlan(file, { ...options, directory });
    if (value !== undefined) return directoryOfSnapshot(value.config, nearby);
  }
  return undefined;
}

/**
 * Whether applying would start a local state in one directory for the configuration in the plan file's directory. Only a
 * first plan needs this check: a later one is refused because of its lineage.
 */
async function belongsBesideFile(
  file: string,
  { read, config }: SavedPlan,
  { directory = ".", toApply, backend }: PlanFileOptions,
): Promise<boolean> {
  const startsLocalState =
    backend === undefined && read.plan.backend.type === "local" && read.priorState.lineage === "";
  if (toApply !== true || !startsLocalState) return false;
  return !(await hasRootModule(directory, config)) && hasRootModule(path.dirname(file), config);
}

function otherDirectory(file: string): Diagnostic {
  const directory = path.dirname(file);
  return problem(
    "Plan is for another directory",
    `The plan was made from the configuration in "${directory}", so its state belongs there. Apply it in that directory, for example with -chdir=${directory}.`,
  );
}

const unknownDirectory = problem(
  "Directory of the saved plan is unknown",
  'The plan does not say which directory has its state, and its configuration files do not identify one. Pass the option "directory" to openPlanFile.',
);

interface SavedPlan {
  readonly read: PlanFile;
  readonly config: ConfigSnapshot;
  readonly encryption: Encryption;
  readonly dialect: Dialect;
}

async function readSavedPlan(
  source: string | Uint8Array,
  options: PlanFileOptions,
): Promise<WithDiagnostics<SavedPlan | undefined>> {
  // The configuration in the directory decides who may read the plan and how the state is stored, not the plan's own.
  const { value: encryption, diagnostics } = await encryptionOfDirectory(options);
  if (encryption === undefined) return failed(...diagnostics);
  const file = typeof source === "string" ? source : "<bytes>";
  let bytes: Uint8Array;
  try {
    // The reference tools check for a directory first, which decides the error message.
    if (typeof source === "string" && (await stat(file)).isDirectory()) return failed(notLoaded(file, directoryGiven));
    bytes = typeof source === "string" ? await readPlanBytes(file) : source;
  } catch (error) {
    return failed(notLoaded(file, `Error: ${fileProblem(error, file)}`));
  }
  const otherKind = otherPlanFileDetail(bytes);
  if (otherKind !== undefined) return failed(notLoaded(file, otherKind));
  const decrypted = await (encryption.plan?.decrypt(bytes) ?? { plain: bytes });
  if (isEncryptionProblem(decrypted)) return failed(unusable(file, decrypted.message));
  const { read, dialect: release } = await readAsItsRelease(decrypted.plain, options.dialect);
  if (isPlanFileError(read)) return failed(unreadable(file, read, bytes));
  if (typeof read.config === "string")
    return failed(problem("Failed to read configuration from plan file", read.config));
  // The plan brings its configuration, so it also decides the features that reading it needs.
  const dialect = withFeatures(withoutFeatures(release), read.features);
  const saved = { read, config: read.config, encryption, dialect };
  if (!hasFeature(dialect, "encryption") || hasFeature(release, "encryption")) return { value: saved, diagnostics };
  // The setting is gone, but the encryption block may not be. Ignoring it would store the state in plain text.
  const declared = await encryptionOfDirectory({ ...options, dialect });
  return { ...declared, value: declared.value && { ...saved, encryption: declared.value } };
}

function failed(...diagnostics: readonly Diagnostic[]): WithDiagnostics<undefined> {
  return { value: undefined, diagnostics };
}

async function decodeOpened(
  read: PlanFile,
  config: ConfigSnapshot,
  options: PlanFileOptions & Pick<ProjectOptions, "encryption">,
  isDirectoryKnown: boolean,
): Promise<WithDiagnostics<OpenedPlan | undefined>> {
  if (options.toApply && read.rootRecord?.needsOtherRoots && !options.withOtherRoots) return failed(needsOtherRoots);
  const plannedLocks = parseLockFile(read.lockFile ?? "", lockFileName).value;
  const opened = await openProject({
    ...options,
    plannedLocks: { locks: plannedLocks, state: read.priorState.state },
    workspace: read.plan.backend.workspace,
    plannedVariables: read.plan.variables,
    files: snapshotFiles(config),
    savedPrograms: true,
    resolveModule: resolveInstalledModules(installedIn(config), options),
  });
  const notInstalled = await validationProblems(opened.value);
  if (notInstalled.length > 0) return { value: undefined, diagnostics: notInstalled };
  const selections = options.toApply === true ? savedSelectionProblems(opened.value, plannedLocks) : [];
  if (selections.length > 0) return { value: undefined, diagnostics: selections };
  if (options.toApply === true) {
    // The plan has the modules' configuration, but their scripts and templates are read from the disk.
    const { problems } = await checkModuleLocks({ ...opened.value, files: options.files ?? nodeConfigFiles });
    if (problems.length > 0) return failed(...problems);
  }
  if (options.toApply === true && (await bypassesRules(read, opened.value, options))) return failed(madeWithoutRules);
  const reprogrammed = options.toApply === true ? await changedPrograms(opened.value, options) : [];
  if (hasErrors(reprogrammed)) return failed(...reprogrammed);
  const states = { priorState: read.priorState.state, previousRunState: read.previousRunState.state };
  const changed = changedIn(read.plan).map(({ provider }) => provider.provider);
  const required = providerRequirements(opened.value.root, states.priorState);
  const schemas = await SchemaCatalog.load(opened.value, [
    ...changed,
    ...[...required.values()].map(({ provider }) => provider),
  ]);
  if (schemas.problems.length > 0) return { value: undefined, diagnostics: schemas.problems };
  const decoded = decodePlan(read.plan, states, schemaLookup(schemas));
  const variables: InputValues = new Map(
    [...read.plan.variables].map(([name, value]) => [name, { value, source: "plan" }]),
  );
  const { lineage, serial } = read.priorState;
  const { fingerprints, recovery, marks, rootRecord, place, checkout, isRound, hasUsualPaths, builtFiles } = read;
  const paths = { hasUsualPaths, builtFiles };
  const { sources } = opened.value;
  const metadata = {
    lineage,
    serial,
    fingerprints,
    recovery,
    marks,
    rootRecord,
    place,
    checkout,
    isRound,
    ...paths,
    sources,
  };
  const plan = { ...decoded.value, metadata: isDirectoryKnown ? metadata : { ...metadata, problem: unknownDirectory } };
  opened.value.otherStates?.marks?.onPlanRead(plan);
  const project = { ...opened.value, declinesRecovery: read.declinesRecovery };
  const value: OpenedPlan = {
    plan,
    project: withBackend(project, { kind: "planned", backend: decoded.value.backend }),
    schemas,
    variables,
    mismatches: (session) => stateMismatches(plan, session),
  };
  return { value, diagnostics: [...opened.diagnostics, ...reprogrammed, ...decoded.diagnostics] };
}

/** A plan that Terraform made, or one from before a rule was written or edited, may destroy what that rule protects. */
async function bypassesRules(
  { plan }: PlanFile,
  { root, sources }: Project,
  { directory = ".", files = nodeConfigFiles }: PlanFileOptions,
): Promise<boolean> {
  const bytes = await files.read(path.posix.join(directory, landformFileName));
  const [rule] = plan.lifecycleRules === undefined ? [] : (root.module.lifecycleRules ?? []);
  const planned = new Set(ruleTexts(rule && sources.get(rule.range.filename)));
  return ruleTexts(bytes).some((text) => !planned.has(text));
}

const madeWithoutRules = problem(
  "Saved plan ignores the lifecycle rules",
  "landform.hcl has lifecycle rules that this plan was made without, by another tool or before they were written or edited. Create a new plan with landform.",
);

const needsOtherRoots = problem(
  "Saved plan cannot be applied alone",
  "This plan was made together with the plans of other roots, and it waits for their applies or moves objects between their states. Apply those roots with -all, or create a new plan here.",
);

const directoryGiven =
  "This is a directory, but a saved plan was expected. To work in that directory, put -chdir=DIR before the command.";

function unreadable(file: string, { stage, message, isPlan }: PlanFileError, content: Uint8Array): Diagnostic {
  if (stage !== "open") {
    const note = "Create a new plan, or use -dialect to select the tool and version that saved this one.";
    return { ...problem("Error reading plan file", `${message}.`), note };
  }
  if (isPlan) return unusable(file, message);
  // A ZIP file can be longer than a string, and its start shows that it is not JSON.
  const text = new TextDecoder().decode(isZip(content) ? content.subarray(0, 2) : content);
  return notLoaded(file, `Error: ${planProblem(message, cloudPlanProblem(text))}`);
}

function unusable(file: string, reason: string): Diagnostic {
  return notLoaded(file, `Error: couldn't load the provided path as a local plan file (${reason})`);
}

function notLoaded(file: string, detail: string): Diagnostic {
  return problem(`Failed to load "${file}" as a plan file`, detail);
}

function problem(summary: string, detail: string): Diagnostic {
  return { severity: "error", summary, detail };
}

/** The schemas in the form that encodes and decodes a saved plan. */
export function schemaLookup(schemas: SchemaCatalog): SchemaLookup {
  return (provider, mode, type) => {
    const schema =
      mode === "action" ? schemas.get(provider)?.actions.get(type) : schemas.schemaOf(provider, { mode, type });
    const identity = schemas.get(provider)?.identities.get(type);
    return schema && { schema, ...(identity && { identity }) };
  };
}

function providersIn(plan: Plan) {
  return [...changedIn(plan), ...plan.invocations].map(({ provider }) => provider.provider);
}

/** All changes in a plan, including drift and deferred changes. */
function changedIn<T>(
  plan: Readonly<Record<"changes" | "drift", readonly T[]>> & { readonly deferred: readonly { readonly change: T }[] },
) {
  return [...plan.changes, ...plan.drift, ...plan.deferred.map(({ change }) => change)];
}
