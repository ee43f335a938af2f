import { type Diagnostic, engineLimitOf, joinDiagnostics, noBytes } from "@landform/diagnostics";
import { type Dialect, type FeatureName, hasFeature } from "@landform/dialect";
import { type Fingerprints, formatStateFile, readStateFile, type StateFile, unstorableOutputs } from "@landform/state";
import type { Plan } from "../plan.js";
import { type ArchiveEntry, listArchive, readArchive, writeArchive } from "./archive.js";
import { type BuiltFiles, builtFileEntries, readBuiltFiles } from "./built-files.js";
import { type ConfigSnapshot, readConfigSnapshot, snapshotEntries } from "./config-snapshot.js";
import type { SchemaLookup } from "./decode-plan.js";
import { encodePlan } from "./encode-plan.js";
import { exactObjectEntries, withExactObjects } from "./exact-objects.js";
import { pendingPolicyEntries, readPendingPolicies } from "./pending-policies.js";
import { notesEntries, readNotes } from "./plan-notes.js";
import { type Checkout, checkoutEntries, readCheckout } from "./planned-checkout.js";
import { type PlannedPlace, placeEntries, readPlace } from "./planned-place.js";
import { readPlanMessage } from "./read-plan-message.js";
import { type RootRecord, readRootRecord, rootRecordEntries } from "./root-record.js";
import { entryTooLarge, sizeProblem } from "./size-limits.js";
import { conditionEntries, readConditions } from "./stored-conditions.js";
import { featureEntries, readFeatures } from "./stored-features.js";
import { fingerprintEntries, readFingerprints } from "./stored-fingerprints.js";
import type { StoredPlan } from "./stored-plan.js";
import { readRules, ruleEntries, rulesVersionSuffix } from "./stored-rules.js";

/** What goes into a plan file. */
export interface PlanFileContent {
  readonly plan: Plan;
  /** Of the state that the plan was made from: empty and 0 when there was none. */
  readonly lineage: string;
  readonly serial: number;
  readonly fingerprints?: Fingerprints | undefined;
  /** Identifies the journal entries that were replayed before planning. */
  readonly recovery?: string | undefined;
  /** Says which parts of that state come from the secrets of other states. */
  readonly marks?: string | undefined;
  readonly rootRecord?: RootRecord | undefined;
  readonly place?: PlannedPlace | undefined;
  readonly checkout?: Checkout | undefined;
  /** The plan leaves its deferred changes to another round. */
  readonly isRound?: boolean | undefined;
  /** The plan of an environment was made with the usual `path.module` of downloaded modules. */
  readonly hasUsualPaths?: boolean | undefined;
  readonly builtFiles?: BuiltFiles | undefined;
  /** The plan was made with `recovery = false`, which its apply follows. */
  readonly declinesRecovery?: boolean | undefined;
  readonly config: ConfigSnapshot;
  /** The text of the dependency lock file. */
  readonly lockFile: string;
}

/** The bytes of a plan file that Terraform or OpenTofu, as the dialect says, can read as well. */
export async function formatPlanFile(
  content: PlanFileContent,
  schemas: SchemaLookup,
  dialect: Dialect,
): Promise<Uint8Array | PlanFileError> {
  const { plan, lineage, serial, recovery, marks } = content;
  const message = encodePlan(plan, schemas, dialect);
  if (typeof message === "string") return planFileError("write", message);
  const unstorable = unstorableOutputs(plan.priorState);
  if (unstorable.length > 0) return planFileError("write", unstorableText(unstorable));
  const state = { terraformVersion: dialect.version, serial, lineage };
  const text = (name: string, text: string): ArchiveEntry => ({ name, content: Buffer.from(text) });
  const prior = stateText({ ...state, state: plan.priorState }, dialect);
  const previous = stateText({ ...state, ...nowhere, state: plan.previousRunState }, dialect);
  if (prior === undefined || previous === undefined)
    return planFileError("write", tooLargeText(entryTooLarge("tfstate")));
  const entries = [
    { name: "tfplan", content: message },
    text("tfstate", prior),
    text("tfstate-prev", previous),
    ...snapshotEntries(content.config),
    text(lockFileName, content.lockFile),
    ...exactObjectEntries(plan.priorState),
    ...notesEntries(plan),
    ...pendingPolicyEntries(plan),
    ...ruleEntries(plan),
    ...featureEntries(dialect),
    ...conditionEntries(plan),
    ...rootRecordEntries(content.rootRecord),
    ...placeEntries(content.place),
    ...checkoutEntries(content.checkout),
    ...fingerprintEntries(content.fingerprints),
    ...builtFileEntries(content.builtFiles),
    ...(content.hasUsualPaths ? [text(usualPathsName, "")] : []),
    ...(content.declinesRecovery ? [text(noRecoveryName, "")] : []),
    ...(content.isRound ? [text(roundName, "")] : []),
    ...(recovery === undefined ? [] : [text(recoveryName, recovery)]),
    ...(marks === undefined ? [] : [text(marksName, marks)]),
  ];
  const problem = sizeProblem(entries.map(({ name, content }) => ({ name, size: content.length })));
  return problem === undefined ? writeArchive(entries, plan.timestamp) : planFileError("write", tooLargeText(problem));
}

/** Undefined if the text would be longer than a string can be. */
function stateText(file: StateFile, dialect: Dialect): string | undefined {
  try {
    return formatStateFile(file, hasFeature(dialect, "compactStateJson") ? "compact" : "indented", dialect);
  } catch (error) {
    if (engineLimitOf(error) !== "size") throw error;
    return undefined;
  }
}

function tooLargeText(problem: string): string {
  return `The plan file could not be written: ${problem}.`;
}

function unstorableText(problems: readonly Diagnostic[]): string {
  return `The plan file could not be written: failed to write state snapshot: ${joinDiagnostics(problems)}.`;
}

/** Only the prior state is compared with the one there is when the plan is applied. */
const nowhere = { lineage: "", serial: 0 };
const lockFileName = ".terraform.lock.hcl";
const recoveryName = "landform-recovery.v1";
const usualPathsName = "landform-usual-paths.v1";
const noRecoveryName = "landform-no-recovery.v1";
const roundName = "landform-round.v1";
const marksName = "landform-marks.v1";

/** A plan file that was read. `plan` still needs schemas: see `decodePlan`. */
export interface PlanFile {
  readonly plan: StoredPlan;
  /** The state after refreshing, with the place in history of the one the plan was made from. */
  readonly priorState: StateFile;
  readonly previousRunState: StateFile;
  /** A string tells why it can't be had. */
  readonly config: ConfigSnapshot | string;
  readonly lockFile: string | undefined;
  /** Of the state that the plan was made from. */
  readonly fingerprints?: Fingerprints;
  /** See `PlanFileContent.recovery`. */
  readonly recovery?: string;
  /** See `PlanFileContent.marks`. */
  readonly marks?: string;
  readonly rootRecord?: RootRecord;
  readonly place?: PlannedPlace;
  readonly checkout?: Checkout;
  readonly isRound?: boolean;
  readonly hasUsualPaths?: boolean;
  readonly builtFiles?: BuiltFiles;
  readonly declinesRecovery?: boolean;
  /** The `features` of the dialect that made the plan. */
  readonly features?: readonly FeatureName[];
}

/**
 * Why there is no plan. `open`: the bytes are no plan file, or none that could be opened; `isPlan` tells which. `read`:
 * it is a plan file that we can't use, such as one of another version. `write`: the plan can't be stored.
 */
export interface PlanFileError {
  readonly kind: "planFileError";
  readonly stage: "open" | "read" | "write";
  readonly isPlan: boolean;
  /** As the reference tools put it, without a full stop. */
  readonly message: string;
}

export function isPlanFileError(result: PlanFile | Uint8Array | PlanFileError): result is PlanFileError {
  return "kind" in result;
}

function planFileError(stage: PlanFileError["stage"], message: string, isPlan = true): PlanFileError {
  return { kind: "planFileError", stage, message, isPlan };
}

export async function readPlanFile(bytes: Uint8Array, dialect: Dialect): Promise<PlanFile | PlanFileError> {
  const entries = await unpack(bytes);
  if ("kind" in entries) return entries;
  const message = entries.get("tfplan");
  if (message === undefined) return planFileError("open", "the archive has no plan in it", false);
  const plan = readPlanMessage(message, dialect);
  if (typeof plan === "string") return planFileError("read", plan);
  const previousRunState = readState(entries.get("tfstate-prev"), dialect);
  if (typeof previousRunState === "string") {
    return planFileError("read", `the plan's copy of the stored state is damaged: ${previousRunState}`);
  }
  const priorState = readState(entries.get("tfstate"), dialect);
  if (typeof priorState === "string") {
    return planFileError("read", `the plan's copy of the refreshed state is damaged: ${priorState}`);
  }
  const exactState = withExactObjects(priorState.state, entries);
  if (exactState === undefined)
    return planFileError("read", "the plan's record of strings that are not UTF-8 is damaged or of a later version");
  const pending = readPendingPolicies(entries);
  if (pending === undefined)
    return planFileError("read", "the plan's list of policies is damaged or of a later version");
  const terraformVersion = plan.terraformVersion.replace(rulesVersionSuffix, "");
  const rules = readRules(entries, terraformVersion !== plan.terraformVersion);
  if (rules === undefined) return planFileError("read", "the plan's lifecycle rules are damaged or of a later version");
  const conditions = readConditions(entries, plan);
  if (conditions === undefined)
    return planFileError("read", "the plan's list of conditional changes is damaged or of a later version");
  const record = readRootRecord(entries);
  if (record === undefined)
    return planFileError("read", "the plan's record of other roots is damaged or of a later version");
  const place = readPlace(entries);
  if (place === undefined)
    return planFileError("read", "the plan's record of its root is damaged or of a later version");
  const fingerprints = readFingerprints(entries);
  if (fingerprints === undefined) return planFileError("read", "the plan's record of its state is damaged");
  const builtFiles = readBuiltFiles(entries);
  if (builtFiles === undefined) return planFileError("read", "the plan's list of built files is damaged");
  const features = readFeatures(entries);
  if (features === undefined)
    return planFileError("read", "the plan's list of features is damaged or of a later version");
  const lockFile = entries.get(lockFileName);
  const recovery = entries.get(recoveryName);
  const marks = entries.get(marksName);
  return {
    plan: { ...plan, ...readNotes(entries), ...pending, ...rules, ...conditions, terraformVersion },
    priorState: { ...priorState, state: exactState },
    previousRunState,
    config: readConfigSnapshot(entries),
    lockFile: lockFile && new TextDecoder().decode(lockFile),
    ...record,
    ...place,
    ...readCheckout(entries),
    ...fingerprints,
    ...builtFiles,
    ...features,
    ...(entries.has(usualPathsName) && { hasUsualPaths: true }),
    ...(entries.has(noRecoveryName) && { declinesRecovery: true }),
    ...(entries.has(roundName) && { isRound: true }),
    ...(recovery && { recovery: new TextDecoder().decode(recovery) }),
    ...(marks && { marks: new TextDecoder().decode(marks) }),
  };
}

async function unpack(bytes: Uint8Array): Promise<ReadonlyMap<string, Uint8Array> | PlanFileError> {
  const problem = sizeProblem((await listArchive(bytes)) ?? []);
  if (problem !== undefined) return planFileError("open", problem);
  return (await readArchive(bytes)) ?? noArchive(bytes);
}

/** Why the ZIP file at this path cannot be unpacked, as far as its directory tells. The rest is not read. */
export async function archiveProblem(file: string): Promise<string | undefined> {
  const entries = await listArchive(file);
  return entries === undefined ? notZip : sizeProblem(entries);
}

const notZip = "zip: not a valid zip file";

/** The version of the program that made a plan file. Undefined if the file does not say. */
export async function versionOfPlanFile(bytes: Uint8Array): Promise<string | undefined> {
  const entries = await unpack(bytes);
  if ("kind" in entries) return undefined;
  const start = entries.get("tfstate")?.subarray(0, 200);
  return /"terraform_version":\s*"([^"]*)"/.exec(new TextDecoder().decode(start))?.[1];
}

/** Whether `bytes` are the archive of a saved plan, of any release. */
export async function isPlanArchive(bytes: Uint8Array): Promise<boolean> {
  return (await listArchive(bytes))?.some(({ name }) => name === "tfplan") === true;
}

function noArchive(bytes: Uint8Array): PlanFileError {
  const start = new TextDecoder().decode(bytes.subarray(0, 200));
  if (start.startsWith("tfplan")) {
    return planFileError("open", "the plan is in the format of Terraform 0.11 or earlier; create a new plan");
  }
  if (!start.startsWith("PK") && isEncrypted(bytes)) {
    return planFileError(
      "open",
      "the plan is encrypted; supply the encryption block or TF_ENCRYPTION that it was made with",
    );
  }
  return planFileError("open", notZip, false);
}

/** As OpenTofu encrypts: a document in JSON around the data. */
function isEncrypted(bytes: Uint8Array): boolean {
  const text = new TextDecoder().decode(bytes);
  return /^\s*\{/.test(text) && /"encryption_version"\s*:/.test(text);
}

function readState(bytes: Uint8Array | undefined, dialect: Dialect): StateFile | string {
  const { value, diagnostics } = readStateFile(bytes ?? noBytes, dialect);
  if (value !== undefined) return value;
  const problems = diagnostics.map(({ summary, detail }) => `${summary}: ${detail}`);
  return problems.length === 0 ? "no state" : problems.join("; ");
}
