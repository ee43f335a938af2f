import { isDeepStrictEqual } from "node:util";
import { hasErrors } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import type { PlanRootsOptions, RootPlan, RootsPlan } from "@landform/multi-root";
import {
  applyRoots,
  encodeRootsPlan,
  explainRoots,
  hasChanges,
  hasWork,
  isUnfinished,
  isUnplanned,
  leftOutWorkspacesNote,
  openRootsPlan,
  planRoots,
  rootNamesInWorkingDirectory,
  selectNames,
  selectRoots,
} from "@landform/multi-root";
import { writePlanBytes } from "@landform/project";
import { flag } from "@landform/system";
import { declaredFlagNames } from "../arguments/request-flags.js";
import type { Command } from "../command.js";
import { laterRounds, repeatedCreatesRisk } from "../operations/approval.js";
import { loadPolicies, policiesOption, policyFlag, policyOption, policyPathsOf } from "../operations/load-policies.js";
import { ask } from "../views/prompt.js";
import { reportError } from "../views/report.js";
import { openApplyView } from "../views/with-status.js";
import {
  eachOption,
  openOwn,
  outDirOption,
  ownPlanFiles,
  ownPlanFlags,
  planTargets,
  refuseWithSavedPlan,
  savingFlags,
  unitsNamePlans,
  withRemovedRoots,
} from "./own-plans.js";
import { rootList } from "./root-listeners.js";
import { type RootsJob, rootsCommand, selectionFlags } from "./roots-command.js";
import { rootsProgress } from "./roots-progress.js";
import { showRootsOutputs } from "./show-outputs.js";
import {
  formatFlags,
  formatOf,
  formatOptions,
  isDocument,
  refusesRootsDocument,
  showRootsPlan,
  showRootsResult,
} from "./show-roots.js";

type Job = Omit<RootsJob, "flags">;

/** The plan of the selected roots, and a way to plan some of them again. Undefined after errors, which have been shown. */
export async function planSelected(job: Job, options: PlanRootsOptions) {
  const { selection, say } = job;
  // The selection needs the mode too, because a destroy leaves out the roots in doubt.
  const run = options.mode ? { ...job.run, options: { ...job.run.options, mode: options.mode } } : job.run;
  const all = await withRemovedRoots(job);
  const linked = all && (await selectRoots(all, selection, run));
  if (linked === undefined) return undefined;
  if (
    !isDeepStrictEqual(
      new Set(linked.selected),
      new Set(rootNamesInWorkingDirectory({ ...linked, roots: linked.allRoots })),
    )
  )
    say(`Selected ${rootList(linked.selected)}\n`);
  const replan = (selected: readonly string[], applied: readonly RootPlan[] = []) =>
    planRoots({ ...linked, selected }, { ...options, applied }, run);
  return { first: await replan(linked.selected), replan, linked };
}

/** Undefined after errors, which have been shown. */
export async function openSaved({ context, set, selection, run, given }: Job, file: string, use: "show" | "apply") {
  const refuse = (name: string): undefined => refuseWithSavedPlan(context, name);
  // A saved plan is one round with or without `-rounds`.
  const planning = declaredFlagNames(({ name, step }) => step === "plan" && name !== "rounds");
  const ignored = [...selectionFlags, ...planning].filter((name) => given.has(name));
  // Scripts repeat the plan's selection, which is harmless if it has all of the plan's roots.
  const other = ignored.find((name) => !selectionFlags.includes(name));
  if (other !== undefined) return refuse(other);
  const plan = await openRootsPlan(file, set, use, run);
  if (plan === undefined || ignored[0] === undefined) return plan;
  const names = await selectNames(set, selection, run);
  if (names === undefined) return undefined;
  const others = plan.roots.flatMap(({ name, former }) => (former || names.includes(name) ? [] : name));
  if (others.length === 0) return plan;
  const detail = `-${ignored[0]} cannot change a saved plan, and this one is for roots that it does not select: ${others.join(", ")}. Check that this is the right file, or create a new plan.`;
  reportError(context, "Plan file is for another environment", detail);
  return undefined;
}

export const plan = rootsCommand({
  synopsis: "plan -all [options]",
  summary: "Plan every root with the planned outputs of the roots that it depends on",
  options: [
    { flag: "-out=FILE", text: "Save the plans of all roots to one file, for apply -all." },
    { flag: "-each", text: "Make -out save an ordinary plan in the working directory of each root." },
    { flag: "-out-dir=DIR", text: "Save an ordinary plan for each root, as DIR/ROOT/tfplan.tfplan." },
    { flag: "-json-out-dir=DIR", text: "Write the plan of each root as JSON, to DIR/ROOT/tfplan.json." },
    {
      flag: "-detailed-exitcode",
      text: "Exit with 0 if there are no changes, 2 if there are changes, and 1 on error.",
    },
    { flag: "-explain", text: "After the plan, explain the cause of each change, also across roots." },
    ...formatOptions,
    policyOption,
    policiesOption,
  ],
  flags: {
    ...policyFlag,
    ...formatFlags,
    ...savingFlags,
    "detailed-exitcode": flag.bool(),
    explain: flag.bool(),
  },
  runs: "plan",
  mostArguments: 0,
  printsDocument: isDocument,
  async run(job) {
    const { context, flags, run, say } = job;
    const targets = await planTargets(job, flags);
    if (targets === undefined) return 1;
    const { saver, oneFile } = targets;
    const policies = await loadPolicies(context, policyPathsOf(flags));
    const isOnlyShown = !saver.isWanted && oneFile === undefined;
    const result = policies && (await planSelected({ ...job, run: { ...run, isOnlyShown } }, { policies, saver }));
    if (result === undefined) return 1;
    const { first: planned, linked } = result;
    const hasFailed = planned.roots.some(isUnplanned);
    const explanations = flags.explain && !hasFailed ? await explainRoots(planned) : undefined;
    if (flags.json && (await refusesRootsDocument(context, planned))) return 1;
    await showRootsPlan(job, planned, formatOf(flags), explanations);
    if (hasFailed) return 1;
    const leftOut = await leftOutWorkspacesNote(linked, run);
    if (leftOut !== undefined) run.onLeftOut?.(leftOut);
    if (oneFile !== undefined) {
      const { value, diagnostics } = await encodeRootsPlan(planned);
      const problems = value === undefined ? diagnostics : await writePlanBytes(value, oneFile);
      run.report(undefined, problems);
      if (hasErrors(problems)) return 1;
      say(
        `\nSaved the plan. To apply it, run: ${commandFor({ chdir: job.set.chdir }, context.program)} apply -all ${JSON.stringify(oneFile)}\n`,
      );
    }
    return flags["detailed-exitcode"] && planned.roots.some(hasWork) ? 2 : 0;
  },
});

function applyCommand(name: "apply" | "destroy"): Command {
  return rootsCommand({
    synopsis: name === "apply" ? "apply -all [options] [PLAN]" : "destroy -all [options]",
    summary: name === "apply" ? "Apply every root in dependency order" : "Destroy every root, dependents first",
    options: [
      { flag: "-auto-approve", text: "Do not ask for approval, in any round." },
      ...(name === "apply" ? [eachOption, outDirOption] : []),
      ...formatOptions.slice(0, 1),
      policyOption,
      policiesOption,
    ],
    flags: { ...policyFlag, ...ownPlanFlags, "auto-approve": flag.bool(), summary: flag.bool() },
    runs: "apply",
    mostArguments: name === "apply" ? 1 : 0,
    async run(job) {
      const { context, flags, run, say } = job;
      const [file] = job.args;
      const modeFlag = ["destroy", "refresh-only"].find((each) => job.given.has(each));
      if (name === "destroy" && modeFlag !== undefined)
        return reportError(context, "Invalid argument", `-${modeFlag} is an option of plan and apply. Remove it.`);
      const policies = await loadPolicies(context, policyPathsOf(flags));
      if (policies === undefined) return 1;
      if (name === "destroy" && flags["out-dir"])
        return reportError(context, "Invalid argument", "A saved plan already says what to do. Apply it with apply.");
      const own =
        (await ownPlanFiles(flags, file)) ?? (file === undefined && (await unitsNamePlans(job)) ? {} : undefined);
      const openPlans = own ? () => openOwn(job, own) : file !== undefined && (() => openSaved(job, file, "apply"));
      const fresh = openPlans
        ? undefined
        : await planSelected(job, { policies, ...(name === "destroy" && { mode: name }) });
      const first = openPlans ? await openPlans() : fresh?.first;
      if (first === undefined) return 1;
      const onPlan = async (planned: RootsPlan): Promise<void> => {
        if (fresh !== undefined || flags.summary) await showRootsPlan(job, planned, flags.summary ? "summary" : "text");
      };
      const replan =
        fresh &&
        ((names: readonly string[], applied: readonly RootPlan[]) => {
          say(`\n${context.terminal.style.bold(`Planning the next round for ${rootList(names)}`)}\n`);
          return fresh.replan(names, applied);
        });
      const reviewers =
        fresh === undefined || flags["auto-approve"] ? [] : [(planned: RootsPlan) => approve(job, planned)];
      const live = await openApplyView(context);
      const { onEvent, ...progress } = rootsProgress(job, live);
      const result = await applyRoots(
        first,
        { set: job.set, policies, onPlan, ...progress, reviewers, ...(replan && { replan }) },
        { ...run, onEvent, allowUnknownCreates: reviewers.length > 0 },
      );
      // A command spelled out here would lack the selection and the variables, and so could change much more.
      const advice = fresh ? "Run the same command again" : "Create and apply a new plan with the same options";
      showRootsResult(job, result, { isDestroy: first.mode === "destroy", advice, live });
      if (result.status === "complete" && first.mode !== "destroy") await showRootsOutputs(job, first, result);
      if (result.status === "refused" && result.roots.length === 0) say("\nNothing was changed.\n");
      return { complete: 0, waiting: 2, failed: 1, refused: 1 }[result.status];
    },
  });
}

export const apply = applyCommand("apply");
export const destroy = applyCommand("destroy");

async function approve({ context, run, mayAsk }: Job, { mode, roots }: RootsPlan): Promise<boolean> {
  const changing = roots.filter((root) => root.content !== undefined && hasChanges(root));
  if (changing.length === 0) return true;
  if (!mayAsk) {
    reportError(context, "Approval is needed", "Input is turned off. Add -auto-approve, or apply a saved plan.");
    return false;
  }
  const action = {
    normal: "want to perform these actions",
    destroy: "really want to destroy all resources",
    "refresh-only": "want to record these changes in the states",
  }[mode];
  const later = roots.some(isUnfinished) ? `${laterRounds}\n` : "";
  const repeated = changing.flatMap(({ name, content }) =>
    (content?.plan.metadata.repeatedCreates ?? []).map((address) => `${address} in ${name}`),
  );
  const risk = repeated.length === 0 ? "" : `${repeatedCreatesRisk(repeated)}\n`;
  const question = {
    query: `Do you ${action} in ${rootList(changing.map(({ name }) => name))}?`,
    description: `${risk}${later}Only 'yes' will be accepted to approve.`,
  };
  return (await ask(question, context, run.signal)) === "yes";
}
