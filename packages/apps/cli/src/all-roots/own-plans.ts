// The options with which each root has a saved plan of its own.
import path from "node:path";
import {
  includeRemovedRoots,
  isRootsPlanFile,
  keptDependencies,
  type OwnPlanFiles,
  OwnPlanSaver,
  openPerRootPlanFiles,
  type RootSet,
  type RootsPlan,
  selectNames,
} from "@landform/multi-root";
import { type FlagValues, flag } from "@landform/system";
import { isOptionSet } from "@landform/terragrunt";
import { declaredFlagNames } from "../arguments/request-flags.js";
import { reportError } from "../views/report.js";
import type { RootsJob } from "./roots-command.js";

type Job = Omit<RootsJob, "flags">;

export const ownPlanFlags = { each: flag.bool(), "out-dir": flag.string() };
export const savingFlags = { ...ownPlanFlags, out: flag.optionalString(), "json-out-dir": flag.string() };

export const eachOption = { flag: "-each", text: "PLAN is a file in the working directory of each root." };
export const outDirOption = { flag: "-out-dir=DIR", text: "Take the plans that plan -all -out-dir has saved there." };

/** The selected roots, without the messages that the command gives when it selects them itself. */
function quietSelection({ set, selection, run }: Job): Promise<readonly string[] | undefined> {
  const { onLeftOut: _, ...others } = run;
  return selectNames(set, selection, { ...others, report: () => {} });
}

/** Where each root has the plan to apply or show. Undefined if there is none, or if `file` has the plans of all roots. */
export async function ownPlanFiles(
  flags: FlagValues<typeof ownPlanFlags>,
  file: string | undefined,
): Promise<OwnPlanFiles | undefined> {
  if (file === undefined) return flags["out-dir"] ? { directory: flags["out-dir"] } : undefined;
  return flags.each && !(await isRootsPlanFile(file)) ? { name: file } : undefined;
}

/** Whether the `extra_arguments` of a selected unit give the command a saved plan. */
export async function unitsNamePlans(job: Job): Promise<boolean> {
  const namesPlan = (name: string): boolean => job.set.roots.get(name)?.unit?.planFile !== undefined;
  return [...job.set.roots.keys()].some(namesPlan) && ((await quietSelection(job)) ?? []).some(namesPlan);
}

/** Undefined after errors, which have been shown. */
export async function openOwn(job: Job, files: OwnPlanFiles): Promise<RootsPlan | undefined> {
  const { context, selection, run, given } = job;
  const ignored = declaredFlagNames(({ step }) => step === "plan").find((name) => given.has(name));
  if (ignored !== undefined) return refuseWithSavedPlan(context, ignored);
  const set = await withRemovedRoots(job);
  const names = set && (await selectNames(set, selection, run));
  if (set === undefined || names === undefined) return undefined;
  const kept = await keptDependencies(set, selection, files, run);
  const planned = names.filter((name) => !kept.includes(name));
  return openPerRootPlanFiles(set, planned, files, run);
}

/** The roots with the removed ones that the command destroys. Undefined after errors, which have been shown. */
export function withRemovedRoots({ context, set, selection, run }: Job): Promise<RootSet | undefined> {
  const destroysAll = isOptionSet(context.env.TG_FILTER_ALLOW_DESTROY);
  return includeRemovedRoots(set, { ...selection, destroysAll }, run);
}

export function refuseWithSavedPlan(context: Job["context"], name: string): undefined {
  reportError(context, "Invalid argument", `-${name} cannot change a saved plan. Remove it, or create a new plan.`);
}

/** Discard the older plans of the selected roots, and decide where the new ones go. Undefined after errors. */
export async function planTargets(job: Job, flags: FlagValues<typeof savingFlags>) {
  const { out, each, "out-dir": directory, "json-out-dir": jsonDirectory } = flags;
  const saverFor = (name?: string) => new OwnPlanSaver(job.set, { name, directory, jsonDirectory }, job.run);
  const names = saverFor(each ? out : undefined).isWanted ? ((await quietSelection(job)) ?? []) : [];
  // An absolute path names one file, which then has the plans of all roots.
  const isEach = each && !(path.isAbsolute(out ?? "") && names.length > 1);
  const saver = saverFor(isEach ? out : undefined);
  return (await saver.discard(names)) ? { saver, oneFile: isEach ? undefined : out } : undefined;
}
