import { contract, findCycles, Limiter, topologicalOrder } from "@landform/dag";
import { type Diagnostic, fileProblem, hasErrors, shape } from "@landform/diagnostics";
import type { RootRecord } from "@landform/plan";
import { readPlanBytes, readPlanRecord } from "@landform/project";
import { declaredDependencies, sharedVariableNames } from "@landform/repository/picture";
import { abbreviatedNameList, rootError } from "@landform/repository/roots";
import { RefusedInputError } from "@landform/system";
import { graphOf } from "../link/link-roots.js";
import type { Root, RootSet, RootsRun } from "../root.js";
import { isRootLink, type RootLink, type RootPlan, type RootsPlan } from "../roots-plan.js";
import { isEndingPlan } from "./ending-deployments.js";
import { type OwnPlanFiles, planFileOf, resolveRootName } from "./own-plan-files.js";
import { withRemovalOrder } from "./removal-order.js";
import { openSavedRoot, type SavedRoot } from "./saved-roots-plan.js";

/** The extra data that `OwnPlanSaver` stores in each root's plan file. */
interface OwnRecord extends RootRecord, Pick<RootPlan, "status" | "dependsOn" | "notes"> {
  readonly movesObjects: boolean;
  readonly links: readonly RootLink[];
  /** For each entry of `links`, the relative path to the linked root. */
  readonly linkedRoots: readonly string[];
}

/**
 * Open the separate saved plans of the named roots, to apply them together. They may also come from single runs or from
 * another tool. Returns undefined after reporting errors.
 */
export async function openPerRootPlanFiles(
  set: RootSet,
  names: readonly string[],
  files: OwnPlanFiles,
  run: RootsRun,
): Promise<RootsPlan | undefined> {
  const fail = (problems: readonly Diagnostic[]): undefined => {
    run.report(undefined, problems);
  };
  const roots = names.flatMap((name) => set.roots.get(name) ?? []);
  const misplaced = fileProblems(roots, files);
  if (misplaced.length > 0) return fail(misplaced);
  const explicit = await sharedVariableNames(set);
  const limiter = new Limiter(run.rootParallelism);
  const open = async (root: Root): Promise<RootPlan | undefined> => {
    // Capture the environment variables before preparing a unit, which adds its inputs to them.
    const given = { explicit, env: root.options.env ?? {} };
    const ready = (await root.unit?.prepare(root, true)) ?? root;
    const saved = await readSavedRoot(ready, planFileOf(root, files) ?? "", set, run);
    const opened = saved && (await openSavedRoot(saved, ready, "apply", given, run));
    return opened?.content ? { ...opened, content: { ...opened.content, isSavedAlone: true } } : opened;
  };
  const opened = await Promise.all(roots.map((root) => limiter.run(() => open(root))));
  const plans = opened.filter((plan) => plan !== undefined);
  if (plans.length < opened.length) return undefined;
  const byMode = Map.groupBy(
    plans.filter((plan) => plan.former === undefined && !isEndingPlan(plan, set.roots.get(plan.name))),
    ({ shown }) => shown?.plan.mode ?? "normal",
  );
  if (byMode.size > 1) return fail([mixedModesError(byMode)]);
  const [mode = "normal"] = byMode.keys();
  const ordered = sortByDependencies(plans, set, mode);
  if ("severity" in ordered) return fail([ordered]);
  return { mode, chdir: set.chdir, roots: mode === "destroy" ? ordered : withRemovalOrder(ordered, set.roots) };
}

function fileProblems(roots: readonly Root[], files: OwnPlanFiles): readonly Diagnostic[] {
  return [...Map.groupBy(roots, (root) => planFileOf(root, files))].flatMap(([file, members]) => {
    const names = abbreviatedNameList(members.map(({ name }) => name));
    if (file === undefined) {
      const detail = `The extra_arguments of some units name a saved plan, but these have none: ${names}. Apply the two groups one after the other.`;
      return rootError("Missing plan file", detail);
    }
    const detail = `${file} has the plan of one root, but would be applied in ${names}. Select that root.`;
    return members.length > 1 ? rootError("Roots share a plan file", detail) : [];
  });
}

async function readSavedRoot(
  root: Root,
  file: string,
  set: RootSet,
  run: RootsRun,
): Promise<SavedRoot<Uint8Array> | undefined> {
  const { name, unit } = root;
  const fail = (...found: readonly Diagnostic[]): undefined => {
    run.report(name, found, unit?.sources());
  };
  if (hasErrors(unit?.unprepared ?? [])) return fail(...(unit?.unprepared ?? []));
  let content: Buffer;
  try {
    content = await readPlanBytes(file);
  } catch (error) {
    if (error instanceof RefusedInputError) return fail(rootError("Error reading plan file", `${error.message}.`));
    const detail = `${file} cannot be read: ${fileProblem(error, file)}. Select the roots that were planned, or plan this one.`;
    return fail(rootError("Missing plan file", detail));
  }
  const { value: record = withoutOtherRoots, diagnostics } = await readPlanRecord(file, root.options);
  if (hasErrors(diagnostics)) return fail(...diagnostics);
  if (!isPerRootPlanRecord(record))
    return fail(rootError("Error reading plan file", `${file} is damaged. Create a new plan.`));
  if (record.movesObjects) return fail(movesObjects);
  const inSet = (saved = ""): string => saved && resolveRootName(name, saved, set.directory);
  return {
    name,
    status: record.status,
    dependsOn: record.dependsOn.map(inSet),
    links: record.links.map((link, index) => ({ ...link, root: inSet(record.linkedRoots[index]) })),
    notes: record.notes,
    former: root.former && { commit: root.former.commit },
    [record.status === "waiting" ? "shown" : "plan"]: content,
  };
}

const withoutOtherRoots: OwnRecord = {
  needsOtherRoots: false,
  movesObjects: false,
  status: "planned",
  dependsOn: [],
  links: [],
  linkedRoots: [],
  notes: [],
};

function isPerRootPlanRecord(record: RootRecord): record is OwnRecord {
  const { text, list, object, oneOf } = shape;
  const names = { dependsOn: list(text), linkedRoots: list(text), notes: list(text) };
  const status = oneOf("planned", "partial", "waiting");
  return object({ ...names, status, movesObjects: oneOf(true, false), links: list(isRootLink) })(record);
}

const movesObjects = rootError(
  "Saved plan cannot be applied",
  'It moves objects between states, which needs one plan of all roots. Use "plan -all -out=FILE" and "apply -all FILE", or apply without a saved plan.',
);

function mixedModesError(byMode: ReadonlyMap<string, readonly RootPlan[]>): Diagnostic {
  const groups = [...byMode].map(([mode, plans]) => `${mode} in ${abbreviatedNameList(plans.map(({ name }) => name))}`);
  const detail = `The plans have different modes: ${groups.join("; ")}. Apply each group by itself.`;
  return rootError("Saved plans do not fit together", detail);
}

/**
 * Sort the plans in dependency order, and reduce each `dependsOn` to the nearest roots that have a plan. Errors on a
 * cycle.
 */
function sortByDependencies(
  plans: readonly RootPlan[],
  { roots }: RootSet,
  mode: RootsPlan["mode"],
): readonly RootPlan[] | Diagnostic {
  const byName = new Map(plans.map((plan) => [plan.name, plan]));
  const dependenciesOf = (name: string): readonly string[] => {
    const root = roots.get(name);
    // Ignore a removed root's dependencies here, because `withRemovalOrder` orders it later.
    if (root?.former && mode !== "destroy") return [];
    const all = [...(root ? declaredDependencies(root) : []), ...(byName.get(name)?.dependsOn ?? [])];
    return all.filter((other) => roots.has(other));
  };
  const whole = graphOf([...roots.keys()], dependenciesOf);
  const cycle = findCycles(whole).find((members) => members.filter((name) => byName.has(name)).length > 1);
  if (cycle)
    return rootError(
      "Cycle between roots",
      `${abbreviatedNameList(cycle)} depend on each other. Select only one of them.`,
    );
  const inCycles = new Set(findCycles(whole).flat());
  const acyclic = graphOf([...roots.keys()], (name) =>
    dependenciesOf(name).filter((other) => !(inCycles.has(name) && inCycles.has(other))),
  );
  const graph = contract(acyclic, (name) => byName.has(name));
  const namesAt = (indexes: readonly number[] = []): readonly string[] =>
    indexes.flatMap((index) => graph.vertices[index] ?? []);
  return topologicalOrder(graph).flatMap((index) => {
    const plan = byName.get(graph.vertices[index] ?? "");
    return plan ? { ...plan, dependsOn: namesAt(graph.dependencies[index]) } : [];
  });
}
