import path from "node:path";
import process from "node:process";
import { codeOf, escapeLine, messageOf } from "@landform/diagnostics";
import { workingDirectory } from "@landform/diagnostics/node";
import {
  CheckoutCopy,
  type CompareOptions,
  type Comparison,
  compareRoots,
  compareSavedPlan,
  type Verdict,
} from "@landform/edits/compare";
import { matchNames, openRoots, type Root, type RootSet, type RootsRun, standaloneRoot } from "@landform/multi-root";
import { isTargeted, rootNameProblems } from "@landform/multi-root/scratch";
import { chooseDialect, hasConfiguration, unitFileIn, type VariableOption } from "@landform/project";
import type { CommandContext } from "../command.js";
import { watchInterrupts } from "../interrupts.js";
import { projectOptions } from "../project-options.js";
import { noConfigurationFiles } from "../views/no-configuration-files.js";
import { report, reportError } from "../views/report.js";
import {
  comparisonDocument,
  comparisonMarkdown,
  conclusionText,
  environmentText,
  shownName,
} from "../views/show-comparison.js";
import { inputsForCopy, withRealFolders } from "./compare-inputs.js";
import { onDemandIn, rootsOptionsHere } from "./roots-command.js";
import { unitRunner } from "./unit-runner.js";

export interface CompareArguments
  extends Pick<CompareOptions, "programs" | "request" | "initArguments" | "backendConfig" | "outsideDataDirectory"> {
  /** The plan that the other tool has saved, if one is named. */
  readonly savedPlan: string | undefined;
  /** The `-root` options of `-all`. Undefined without `-all`. */
  readonly patterns: readonly string[] | undefined;
  readonly variables: readonly VariableOption[];
  readonly format: "text" | "json" | "markdown";
}

const exitCodes: Readonly<Record<Verdict, number>> = { same: 0, not_checked: 1, different: 2 };

/** Run `compare` in a temporary copy of the code, which is removed however the command ends. Returns the exit code. */
export async function compareInCopy(given: CommandContext, args: CompareArguments): Promise<number> {
  const { env, outsideDataDirectory } = await inputsForCopy(given, args.patterns !== undefined);
  // With a saved plan the other tool does not run, and its data directory is only read.
  const context = { ...given, ...(args.savedPlan === undefined && { env }), variables: args.variables };
  const interrupts = watchInterrupts(context, "reading");
  let copy: CheckoutCopy | undefined;
  try {
    copy = new CheckoutCopy(process.cwd());
    // After a second interrupt, abandoned work can still write there.
    process.once("exit", copy.remove);
    if (args.savedPlan === undefined) await copy.include(copy.top);
    const resolved = { ...args, ...withRealFolders(args, copy.top), outsideDataDirectory };
    const exitCode = await interrupts.unlessForced(compareAndShow(context, copy, resolved, interrupts.graceful));
    return exitCode === "abandoned" ? 1 : exitCode;
  } catch (error) {
    if (!/^E[A-Z]+$/.test(codeOf(error) ?? "")) throw error;
    const detail = `${messageOf(error)}. Your code must be readable, and TMPDIR must have room for a copy of it.`;
    return reportError(context, "Failed to copy the code", detail);
  } finally {
    await copy?.close();
    interrupts.dispose();
  }
}

async function compareAndShow(
  context: CommandContext,
  copy: CheckoutCopy,
  args: CompareArguments,
  signal: AbortSignal,
): Promise<number> {
  const { savedPlan, format } = args;
  const comparison = await (savedPlan === undefined
    ? compareSelected(context, copy, args, signal)
    : compareSaved(savedPlan, context, copy, args, signal));
  if (comparison === undefined) return 1;
  const view = { text: conclusionText, json: comparisonDocument, markdown: comparisonMarkdown }[format];
  context.terminal.out(view(comparison));
  return exitCodes[comparison.verdict];
}

async function compareSaved(
  file: string,
  context: CommandContext,
  copy: CheckoutCopy,
  { request, format }: CompareArguments,
  signal: AbortSignal,
): Promise<Comparison | undefined> {
  const { terminal, originalDirectory } = context;
  const runner = { ...(await unitRunner(context, signal)), print: dropOutput };
  const project = { ...(await projectOptions(context)), directory: process.cwd() };
  const options = { request, runner, project, originalDirectory, enteredDirectory: workingDirectory(), signal };
  const comparison = await compareSavedPlan(copy, file, options);
  if (format === "text")
    for (const each of comparison?.environments ?? []) terminal.out(environmentText(each, terminal.style));
  return comparison;
}

/** Undefined after errors. */
async function compareSelected(
  context: CommandContext,
  copy: CheckoutCopy,
  args: CompareArguments,
  signal: AbortSignal,
): Promise<Comparison | undefined> {
  const { terminal } = context;
  const { patterns, format } = args;
  const isAlone = !patterns && !context.environment && unitFileIn(".", context.env) === undefined;
  const { set, selected = [] } =
    (await (isAlone ? openAlone(context, copy, args) : openSelected(context, copy, args, signal))) ?? {};
  if (set === undefined) return undefined;
  if (selected.length === 0)
    return void reportError(
      context,
      "Nothing to compare",
      "No root is selected. Check -root, and the exclude blocks of units.",
    );
  const runner = await unitRunner(context, signal);
  return compareRoots(copy, set, selected, {
    ...args,
    signal,
    hasManyRoots: patterns !== undefined,
    listsWorkspaces: patterns?.every((each) => each.startsWith("!") || !each.includes("@")) === true,
    runner: {
      ...runner,
      project: (dialect) => ({ ...runner.project(dialect), readOnlyBackend: true }),
      print: dropOutput,
    },
    onStart: (name, number) =>
      terminal.err(`${patterns ? `[${number}/${selected.length}] ` : ""}Comparing ${escapeLine(shownName(name))}...\n`),
    onResult: (result) => format === "text" && terminal.out(environmentText(result, terminal.style)),
  });
}

/** Hooks and `run_cmd` may print secrets. */
function dropOutput(): void {}

interface Selection {
  readonly set: RootSet;
  readonly selected: readonly Root[];
}

/** The root module in the working directory. Undefined after errors. */
async function openAlone(
  context: CommandContext,
  copy: CheckoutCopy,
  { variables, backendConfig }: CompareArguments,
): Promise<Selection | undefined> {
  const { env, program, dialectChooser } = context;
  if (!(await hasConfiguration(".", context.dialect)))
    return void report(context, [noConfigurationFiles(".", context.dialect)]);
  const state = { backendConfig, variables };
  const { dialect } = await chooseDialect({
    asked: dialectChooser.asked,
    program,
    env,
    directory: process.cwd(),
    state,
  });
  const directory = copy.scratch.scratchPathOf(".");
  const root = { ...standaloneRoot({ ...(await projectOptions(context)), directory, dialect }), backendConfig };
  const set = { directory, roots: new Map([[root.name, root]]), variables, sources: { source: () => undefined } };
  return { set, selected: [root] };
}

/** The roots of `-all`, the environment of `-root`, or the unit in the working directory. Undefined after errors. */
async function openSelected(
  context: CommandContext,
  copy: CheckoutCopy,
  { patterns, variables, backendConfig, request }: CompareArguments,
  signal: AbortSignal,
): Promise<Selection | undefined> {
  const { environment } = context;
  const options = await rootsOptionsHere(context, variables, { command: "plan", args: [], signal }, backendConfig);
  const own = environment?.name ?? ".";
  const { value: set, diagnostics } = await openRoots({
    ...options,
    directory: copy.scratch.scratchPathOf(path.resolve(environment?.roots.path ?? ".")),
    named: patterns ?? [own],
    selection: patterns && { patterns },
    onDemand: { ...onDemandIn(context), patterns: patterns ?? [own] },
    units: { ...options.units, print: dropOutput },
    project: (dialect) => ({ ...options.project(dialect), readOnlyBackend: true }),
  });
  if (report(context, diagnostics, { sources: set.sources })) return undefined;
  const single = patterns ? undefined : set.roots.get(own);
  if (single !== undefined) return { set, selected: [single] };

  const say = (text: string): void => context.terminal.err(`${escapeLine(text)}\n`);
  const reportFound: RootsRun["report"] = (_, found) => void report(context, found, { sources: set.sources });
  const run = { report: reportFound, onLeftOut: say, signal, lock: false, lockTimeoutMs: 0, rootParallelism: 1 };
  const names = await matchNames(set, { roots: patterns ?? [own] }, run);
  if (names === undefined || report(context, rootNameProblems(set, new Set(names), request))) return undefined;
  const roots = [...names].flatMap((name) => set.roots.get(name) ?? []).filter((root) => isTargeted(root, request));
  for (const { name, unit } of roots)
    if (unit?.isExcluded) say(`${name} is left out, because it excludes itself from plans.`);
  return { set, selected: roots.filter(({ unit }) => !unit?.isExcluded) };
}
