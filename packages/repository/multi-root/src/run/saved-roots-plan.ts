import { parseInputs, type VariableConfig, withoutRequired } from "@landform/config";
import { Limiter } from "@landform/dag";
import {
  type Diagnostic,
  DiagnosticList,
  engineLimitOf,
  fileProblem,
  formatMebibytes,
  hasErrors,
  isRecord,
  limits,
  shape,
  type WithDiagnostics,
} from "@landform/diagnostics";
import {
  checkPlanInputs,
  collectInputs,
  discardedPlanDetail,
  encodeProjectPlan,
  ignoredEnvironment,
  isDiscardedPlan,
  openPlanFile,
  type PlanToReview,
} from "@landform/project";
import { sharedVariableNames } from "@landform/repository/picture";
import { rootError } from "@landform/repository/roots";
import type { ProcessEnvironment } from "@landform/system";
import { isReadOnlyMode, readWithin } from "@landform/system";
import { RootHistory } from "../changes/root-history.js";
import { withMovedFromOtherRoots } from "../moves/check-arrivals.js";
import { openRemovedSourceProject } from "../moves/former-sources.js";
import { openProjectForState } from "../moves/read-state.js";
import {
  decodeTransfer,
  encodeTransfer,
  isCommit,
  isSavedTransfer,
  type SavedTransfer,
} from "../moves/saved-transfer.js";
import type { Root, RootSet, RootsRun } from "../root.js";
import type { RemovedSourceRoot } from "../root-move.js";
import { isRootLink, isUnplanned, type RootPlan, type RootsPlan } from "../roots-plan.js";
import { withCrossRootSecretsMasked } from "../secrets/other-states.js";
import { initializeRemovedRoot } from "./include-removed.js";
import { otherEnvironmentErrors } from "./planned-environment.js";

const format = "landform-roots-plan";
/** Stored as `format_version`, because a member `version` would make the file look like an empty state. */
const formatVersion = "1.0";
/** The version of a plan that moves objects between states. Earlier releases refuse it. */
const versionWithMoves = "1.1";
/** The version of a plan that renames a root, or needs one from Git's history. Earlier releases refuse it. */
const versionWithHistory = "1.2";

/**
 * One root in a saved plan of many roots. Only `plan` and `shown` hold values: ordinary plan files in Base64, encrypted
 * if the root's are. A plan from a root's own file stays as bytes, because it can be longer than a string.
 */
export interface SavedRoot<Content = string>
  extends Pick<RootPlan, "name" | "status" | "dependsOn" | "links" | "notes" | "former"> {
  readonly plan?: Content | undefined;
  /** The plan to display, if it differs from `plan`. */
  readonly shown?: Content | undefined;
  readonly transfer?: SavedTransfer | undefined;
}

/** The names of the variables given on the command line for all roots, and the environment variables. */
interface GivenVariables {
  readonly explicit: ReadonlySet<string>;
  readonly env: ProcessEnvironment;
}

/** Encode the plans of many roots as one JSON document, the content of `plan -all -out=FILE`. */
export async function encodeRootsPlan({
  mode,
  roots,
  removed,
  remains,
}: RootsPlan): Promise<WithDiagnostics<Uint8Array | undefined>> {
  const diagnostics = roots
    .filter(isUnplanned)
    .map(({ name }) => rootError("Plan is incomplete", `${name} has no plan to save.`));
  let base64Length = 0;
  const encode = async (content: PlanToReview | undefined) => {
    const encoded = content && (await encodeProjectPlan(content.project, content.plan, "."));
    diagnostics.push(...(encoded?.diagnostics ?? []));
    if (encoded?.value === undefined) return undefined;
    base64Length += (encoded.value.length * 4) / 3;
    return base64Length > limits.stateBytes ? undefined : Buffer.from(encoded.value).toString("base64");
  };
  const saved: SavedRoot[] = [];
  for (const { name, status, dependsOn, links, notes, content, shown, transfer, former } of roots) {
    const plans = {
      plan: await encode(content),
      shown: shown?.plan === content?.plan ? undefined : await encode(shown),
    };
    if (base64Length > limits.stateBytes) return { value: undefined, diagnostics: [...diagnostics, tooLarge] };
    saved.push({
      name,
      status,
      dependsOn,
      links,
      notes,
      former,
      ...plans,
      transfer: transfer && encodeTransfer(transfer),
    });
  }
  const hasHistory = roots.some(({ former, transfer }) => former ?? transfer?.renamedFrom ?? transfer?.givers?.length);
  const hasMoves = roots.some(({ transfer }) => transfer);
  let version = hasMoves ? versionWithMoves : formatVersion;
  if (hasHistory) version = versionWithHistory;
  if (hasErrors(diagnostics)) return { value: undefined, diagnostics };
  const value = withinLimit({ format, format_version: version, mode, roots: saved, removed, remains });
  return { value, diagnostics: value === undefined ? [...diagnostics, tooLarge] : diagnostics };
}

/** The document as JSON. Undefined if it would be refused when it is read. */
function withinLimit(document: object): Uint8Array | undefined {
  try {
    const content = Buffer.from(JSON.stringify(document));
    return content.length <= limits.stateBytes ? content : undefined;
  } catch (error) {
    if (engineLimitOf(error) !== "size") throw error;
    return undefined;
  }
}

const tooLarge = rootError(
  "Failed to write plan file",
  `The plans of these roots together are larger than the limit of ${formatMebibytes(limits.stateBytes)}. Select fewer roots at a time.`,
);

/** Whether `file` is one plan of many roots, of any release. */
export async function isRootsPlanFile(file: string): Promise<boolean> {
  const content = await readWithin(file, limits.stateBytes).catch(() => undefined);
  return content?.toString("latin1", 0, 100).startsWith(`{"format":"${format}"`) === true;
}

/** The names of the roots in a saved plan. Empty for any other file, and for a damaged one, which `openRootsPlan` reports. */
export async function rootsInPlanFile(source: string | Uint8Array): Promise<readonly string[]> {
  try {
    const content = typeof source === "string" ? await readWithin(source, limits.stateBytes) : Buffer.from(source);
    const document: unknown = JSON.parse(content.toString());
    const roots = isRecord(document) && Array.isArray(document.roots) ? document.roots : [];
    return roots.filter(isSavedRoot).map(({ name }) => name);
  } catch {
    return [];
  }
}

/** Open a saved plan of many roots, given as a path or as its content. Undefined after errors, which have been reported. */
export async function openRootsPlan(
  source: string | Uint8Array,
  set: RootSet,
  use: "show" | "apply",
  run: RootsRun,
): Promise<RootsPlan | undefined> {
  const document = await readSavedPlanDocument(source, set);
  if (typeof document === "string") {
    run.report(undefined, [rootError("Failed to load the plan of all roots", document)]);
    return undefined;
  }
  const explicit = await sharedVariableNames(set);
  const limiter = new Limiter(run.rootParallelism);
  const history = RootHistory.of(set);
  const formers = new Map<string, Root | undefined>();
  for (const { name, former } of document.roots)
    if (former) formers.set(name, await openRemovedRoot(name, former.commit, { set, history }, run));
  const opened = document.roots.map(async (saved) => {
    const root = saved.former ? formers.get(saved.name) : set.roots.get(saved.name);
    if (root === undefined) return undefined;
    await root.chooseDialect?.();
    // Capture the environment variables before preparing a unit, which adds its inputs to them.
    const given = { explicit, env: root.options.env ?? {} };
    return limiter.run(async () => openSavedRoot(saved, await prepareForSavedPlan(root, saved), use, given, run));
  });
  const roots = (await Promise.all(opened)).filter((root) => root !== undefined);
  if (roots.length < opened.length) return undefined;
  const ready = use === "apply" ? await withRemovedSourceProjects(roots, history, run) : roots;
  return ready && { ...document, chdir: set.chdir, roots: ready };
}

/** Open and initialize a removed root in a copy of its commit. Returns undefined after reporting errors. */
async function openRemovedRoot(
  name: string,
  commit: string,
  { set, history }: { readonly set: RootSet; readonly history: RootHistory | undefined },
  run: RootsRun,
): Promise<Root | undefined> {
  await history?.reach(commit);
  const found = await history?.at(commit, name);
  const [root] = found?.kind === "found" ? found.roots : [];
  const reason = found?.kind === "unknown" ? found.reason : "Run in the directory where the plan was made.";
  const detail = `The plan destroys ${name} with the code of commit ${commit.slice(0, 10)}, where it is not found. ${reason}`;
  const ready = root && (await initializeRemovedRoot(root, set, run));
  const problems = ready?.problems ?? [rootError("Failed to load the plan of all roots", detail)];
  run.report(name, problems);
  return hasErrors(problems) ? undefined : ready;
}

/**
 * Open the removed roots that objects move out of, and attach their projects. Returns undefined after reporting errors.
 */
async function withRemovedSourceProjects(roots: readonly RootPlan[], history: RootHistory | undefined, run: RootsRun) {
  const ready: RootPlan[] = [];
  for (const root of roots) {
    const givers: RemovedSourceRoot[] = [];
    for (const giver of root.transfer?.givers ?? []) {
      const { value: project, diagnostics } = await openRemovedSourceProject(giver, history, run);
      run.report(root.name, diagnostics);
      if (project === undefined) return undefined;
      givers.push({ ...giver, project });
    }
    ready.push({ ...root, transfer: root.transfer && { ...root.transfer, givers } });
  }
  return ready;
}

function prepareForSavedPlan(root: Root, { plan, shown }: SavedRoot): Promise<Root> | Root {
  return root.unit && (plan ?? shown) !== undefined ? root.unit.prepare(root, true) : root;
}

/** Open one root's part of a saved plan, to show or apply it. Returns undefined after reporting errors. */
export async function openSavedRoot(
  saved: SavedRoot<string | Uint8Array>,
  root: Root,
  use: "show" | "apply",
  given: GivenVariables,
  run: RootsRun,
): Promise<RootPlan | undefined> {
  const { unit } = root;
  run.report(root.name, unit?.unprepared ?? [], unit?.sources());
  let hasFailed = hasErrors(unit?.unprepared ?? []);
  if (hasFailed) return undefined;
  // Drop the links without a variable name, which release 0.2.0 stored in its plans.
  const links = saved.links.filter((link) => link.kind !== "variable" || link.variable !== "");
  const transfer = saved.transfer && decodeTransfer(saved.name, saved.transfer);
  const open = async (stored: string | Uint8Array | undefined, toApply: boolean) => {
    if (stored === undefined) return undefined;
    const bytes = typeof stored === "string" ? Buffer.from(stored, "base64") : stored;
    const { value, diagnostics } = await openPlanFile(bytes, {
      ...root.options,
      toApply,
      withOtherRoots: true,
    });
    const inputs = value && toApply ? await variablesForSavedPlan(value, root, given, run) : undefined;
    const misplaced =
      value && use === "apply" && stored === (saved.plan ?? saved.shown) ? await placeProblems(value, root) : [];
    const problems = [...diagnostics, ...misplaced, ...(inputs?.diagnostics ?? [])];
    run.report(root.name, problems, value?.project.lookup);
    hasFailed ||= value === undefined || hasErrors(problems);
    if (value === undefined) return undefined;
    const plan = withMovedFromOtherRoots(value.plan, transfer?.arrivals ?? []);
    const project = withCrossRootSecretsMasked(value.project, links);
    project.otherStates?.marks?.onPlanRead(plan);
    if (isReadOnlyMode(project.env)) project.otherStates?.marks?.concealRemovedKeys(plan);
    if (inputs === undefined) return { project, plan };
    return { project, plan: { ...plan, metadata: { ...plan.metadata, inputs: inputs.value } } };
  };
  const { plan, shown: storedShown, ...fields } = saved;
  const content = await open(plan, use === "apply");
  const shown = (await open(storedShown, false)) ?? content;
  const unshown = transfer && shown === undefined && use === "apply" ? await openProjectForState(root) : undefined;
  run.report(root.name, unshown?.diagnostics ?? []);
  return hasFailed || (unshown && unshown.value === undefined)
    ? undefined
    : {
        ...fields,
        transfer: transfer && { ...transfer, project: unshown?.value },
        links,
        findings: [],
        ...(unit && { unit }),
        ...(content && { content }),
        ...(shown && { shown }),
      };
}

async function placeProblems(saved: PlanToReview, root: Root): Promise<readonly Diagnostic[]> {
  const [planned, selected] = [saved.plan.backend.workspace, root.options.workspace];
  if (planned === selected) return otherEnvironmentErrors(saved, root);
  const detail = `This plan was made for the workspace "${planned}", but "${selected}" is selected. Select the plan's workspace, or create a new plan.`;
  return [rootError("Plan file is for another workspace", detail)];
}

/**
 * The variables for applying a saved plan. Ephemeral ones are not stored, so they are read again. Others that were
 * given for all roots must match the plan. For a `TF_VAR_` variable that differs, the root's dialect decides between an
 * error and a warning.
 */
async function variablesForSavedPlan(
  { project, plan }: PlanToReview,
  { options, settings }: Root,
  { explicit, env: ownEnv }: GivenVariables,
  { onlyWarnsOfEnvironment = false }: RootsRun,
) {
  const { directory, env } = project;
  const collected = await collectInputs({ directory, env, options: options.variables ?? [], sources: new Map() });
  const check = (isChecked: (variable: VariableConfig) => boolean) => {
    const isWired = (name: string): boolean => settings.inputs.some(({ variable }) => variable === name);
    const declared = new Map(
      [...project.root.module.variables].filter(
        ([name, each]) => each.ephemeral || (isChecked(each) && !isWired(name)),
      ),
    );
    const diags = new DiagnosticList();
    const given = new Map([...collected.value].filter(([name]) => declared.has(name)));
    const { value, diagnostics } = checkPlanInputs(project, plan, parseInputs(given, withoutRequired(declared), diags));
    return { value, diagnostics: [...diags.items, ...diagnostics] };
  };
  const { value, diagnostics } = check(({ name }) => explicit.has(name));
  const isFromEnvironment = (name: string): boolean =>
    ownEnv[`TF_VAR_${name}`] !== undefined && collected.value.get(name)?.source === "environment";
  const withEnv = check(({ name }) => explicit.has(name) || isFromEnvironment(name));
  // Use only the dialect's errors. Its warning would show the planned value, which may be another root's secret.
  const errors = onlyWarnsOfEnvironment ? [] : withEnv.diagnostics.filter(({ severity }) => severity === "error");
  if (errors.length > 0) return { value, diagnostics: [...collected.diagnostics, ...errors] };
  const warnings = withEnv.diagnostics.length > diagnostics.length ? [ignoredEnvironment] : [];
  return { value, diagnostics: [...collected.diagnostics, ...diagnostics, ...warnings] };
}

/** Read and validate a saved plan of many roots. Returns an error message as a string if it cannot be used. */
async function readSavedPlanDocument(
  source: string | Uint8Array,
  set: RootSet,
): Promise<(Omit<RootsPlan, "roots"> & { readonly roots: readonly SavedRoot[] }) | string> {
  const notOurs = 'This is not a plan of many roots, or it is damaged. Create one with "plan -all -out=FILE".';
  let document: unknown;
  try {
    const content = typeof source === "string" ? await readWithin(source, limits.stateBytes) : source;
    if (isDiscardedPlan(content)) return discardedPlanDetail;
    document = JSON.parse(new TextDecoder().decode(content));
  } catch (error) {
    return error instanceof SyntaxError ? notOurs : `The file cannot be read: ${fileProblem(error)}.`;
  }
  if (!isRecord(document) || document.format !== format) return notOurs;
  const { format_version: version } = document;
  if (![formatVersion, versionWithMoves, versionWithHistory].some((each) => each === version))
    return "Another release of landform saved this plan. Use that one, or create a new plan.";
  const { mode, roots } = document;
  if (
    (mode !== "normal" && mode !== "destroy" && mode !== "refresh-only") ||
    !Array.isArray(roots) ||
    !roots.every(isSavedRoot)
  )
    return notOurs;
  const earlier = new Set<string>();
  for (const { name, dependsOn, former } of roots) {
    if (earlier.has(name) || !dependsOn.every((other) => earlier.has(other))) return notOurs;
    if (former === undefined && !set.roots.has(name))
      return `The plan has a root "${name}" that is not here. Run in the directory where it was made.`;
    earlier.add(name);
  }
  const removed = Array.isArray(document.removed) ? document.removed.map(String) : undefined;
  const { remains } = document;
  return { mode, roots, ...(removed && { removed }), ...(isRemains(remains) && { remains }) };
}

const isRemains = shape.list(shape.object({ name: shape.text, note: shape.text, isOpen: shape.oneOf(true, false) }));

function isSavedRoot(value: unknown): value is SavedRoot {
  const { text, list, object, oneOf, optional, either } = shape;
  const hasPlan = either(
    object({ status: oneOf("waiting"), plan: oneOf(undefined) }),
    object({ status: oneOf("planned", "partial"), plan: text }),
  );
  const members = { name: text, dependsOn: list(text), notes: list(text), links: list(isRootLink) };
  const former = optional(object({ commit: isCommit }));
  return (
    hasPlan(value) && object({ ...members, former, shown: optional(text), transfer: optional(isSavedTransfer) })(value)
  );
}
