import path from "node:path";
import { escapeLine } from "@landform/diagnostics";
import type { RootSelection, RootSet, RootsRun } from "@landform/multi-root";
import {
  defaultRootParallelism,
  openRootsWithStages,
  type RootsOptions,
  rootNamesInWorkingDirectory,
  rootsInPlanFile,
} from "@landform/multi-root";
import {
  applyRequestFlags,
  parallelismFlag,
  type RunCommand,
  requestOptions,
  type VariableOption,
} from "@landform/project";
import { type FlagSet, type FlagValues, flag, mergeEnvironments, type OrderedFlag, parseFlags } from "@landform/system";
import { isOptionOn, passedArguments, relativePath } from "@landform/terragrunt";
import { commandForUnits } from "../arguments/command-for-units.js";
import { countPreset } from "../arguments/environment-arguments.js";
import { filterOption, readFilters } from "../arguments/filter-flag.js";
import type { OptionHelp, Usage } from "../arguments/help.js";
import { requestFlagProblems } from "../arguments/plan-arguments.js";
import { variableOptions } from "../arguments/variable-options.js";
import type { Command, CommandContext } from "../command.js";
import { hasTrait } from "../command-traits.js";
import { watchInterrupts } from "../interrupts.js";
import { projectOptions } from "../project-options.js";
import { RunReport, reportFormats } from "../run-report.js";
import { report, reportError } from "../views/report.js";
import { usageDiagnostic, usageError } from "../views/usage-error.js";
import { inRoot, listeners, type RootListeners, rootList, showRootsTimings } from "./root-listeners.js";
import { rootsRunFlags, rootsRunHelp, singleRootProblems, withoutRoot } from "./run-flags.js";
import { showOverridesOfRoots } from "./show-overrides.js";

const commonFlags = {
  root: flag.list(),
  filter: flag.list(),
  "changed-since": flag.string(),
  "with-dependencies": flag.bool(),
  "with-dependents": flag.bool(),
  "root-parallelism": flag.integer(0),
  "fail-fast": flag.bool(),
  "report-file": flag.string(),
  "report-format": flag.string(),
  ...parallelismFlag,
  var: flag.list(),
  "var-file": flag.list(),
  lock: flag.bool(true),
  "lock-timeout": flag.duration(),
  input: flag.bool(true),
};

export const selectionFlags: readonly string[] = [
  "root",
  "filter",
  "changed-since",
  "with-dependencies",
  "with-dependents",
];

/** The commands that Terragrunt units take for another. */
const unitCommands: Readonly<Record<string, string>> = {
  why: "plan",
  moves: "plan",
  drift: "plan",
  stack: "output",
  upgrade: "graph",
};

/** These name the roots first, for a person to check: `init` is the first to find them, and the others change them. */
const listingCommands: ReadonlySet<string> = new Set(["init", "apply", "destroy", "backend"]);

const formatNames: readonly string[] = ["summary", "markdown", "html", "json"];

export const commonOptions: readonly OptionHelp[] = [
  {
    flag: "-root=PATH",
    text: "Select the roots at or below this path, which may contain * and **. PATH@NAME or @NAME selects an environment or a stage, such as app@dev. =PATH omits the roots below it, and !PATH leaves roots out. Can be repeated.",
  },
  { flag: "-changed-since=REV", text: "Select the roots that read a file which differs from this Git revision." },
  {
    flag: "-with-dependencies",
    text: "Add the roots that the selected ones depend on. A destroy keeps those that other roots with objects depend on.",
  },
  { flag: "-with-dependents", text: "Add the roots that depend on the selected ones." },
  filterOption,
  { flag: "-fail-fast", text: "Start no further root after one has failed." },
  { flag: "-report-file=FILE", text: "Write the result of each root to this file, as Terragrunt does." },
  { flag: "-report-format=NAME", text: 'The format of that file, "csv" or "json". By default, its extension decides.' },
  { flag: "-root-parallelism=8", text: "How many roots run at once." },
  { flag: "-parallelism=10", text: "How many provider calls run at once in each root." },
  { flag: "-var 'NAME=VALUE'", text: "Set a variable in the roots that declare it. Can be repeated." },
  { flag: "-var-file=FILE", text: "Read variables for all roots from a file. Can be repeated." },
  { flag: "-lock=false", text: "Do not lock the states. Dangerous if others might use them at the same time." },
  { flag: "-lock-timeout=0s", text: "How long to retry if a state is locked." },
  { flag: "-input=false", text: "Fail instead of asking for approval." },
];

/** What a command with `-all` works with. */
export interface RootsJob<Flags extends FlagSet = FlagSet> {
  readonly context: CommandContext;
  readonly set: RootSet;
  readonly selection: RootSelection;
  readonly run: RootsRun & RootListeners & { readonly onFailure?: (root: string, cause: string) => void };
  readonly flags: FlagValues<Flags>;
  readonly given: ReadonlySet<string>;
  readonly args: readonly string[];
  readonly mayAsk: boolean;
  /** Print a message, on standard error if standard output is a document. */
  readonly say: (text: string) => void;
}

export interface RootsCommand<Flags extends FlagSet> extends Pick<Usage, "synopsis" | "summary" | "options"> {
  /** A paragraph of the help, after the summary. */
  readonly caution?: string;
  readonly flags: Flags;
  /** Set by commands that plan, which then take the options of that command in a single root. */
  readonly runs?: RunCommand;
  readonly mostArguments: number;
  readonly printsDocument?: (flags: FlagValues<Flags>) => boolean;
  readonly run: (job: RootsJob<Flags>) => Promise<number>;
}

/** A command that parses the common flags, finds the roots and handles interrupts before it calls `definition.run`. */
export function rootsCommand<Flags extends FlagSet>(definition: RootsCommand<Flags>): Command {
  const { synopsis, summary, caution, runs } = definition;
  const [name = ""] = synopsis.split(" ");
  const options = [...definition.options, ...(runs ? rootsRunHelp(runs) : []), ...commonOptions];
  const usage = { synopsis, summary, description: [`${summary}.`, ...(caution ? [caution] : [])], options };
  const specs: FlagSet = { ...(runs && rootsRunFlags(runs)), ...commonFlags, ...definition.flags };
  return {
    usage,
    async run(outer, argv) {
      const ordered: OrderedFlag[] = [];
      const parsed = parseFlags(argv, specs, (one) => ordered.push(one));
      if (parsed.error !== undefined) return usageError(outer, usage, parsed.error);
      if (parsed.args.length > definition.mostArguments)
        return usageError(outer, usage, "Too many arguments. Put options first, and select roots with -root=PATH.");
      if (runs && report(outer, singleRootProblems(runs, parsed.used))) return 1;
      const requested = valuesOf(applyRequestFlags, ordered);
      const misuse = requestFlagProblems(valuesOf(applyRequestFlags, ordered.map(withoutRoot)), outer);
      if (misuse.length > 0) return usageDiagnostic(outer, usage, ...misuse);
      const common = valuesOf(commonFlags, ordered);
      const flags = valuesOf(definition.flags, ordered);
      const printsDocument = definition.printsDocument?.(flags) === true;
      const context = { ...outer, printsDocument };
      const variables = variableOptions(ordered, {});
      if (report(context, variables.diagnostics)) return 1;
      const formats = Object.entries(flags).flatMap(([name, value]) =>
        value === true && formatNames.includes(name) ? [name] : [],
      );
      if (formats.length > 1)
        return reportError(context, "Invalid argument", `Use only one of -${formats.join(" and -")}.`);
      if (parsed.given.has("root-parallelism") && common["root-parallelism"] < 1)
        return reportError(context, "Invalid argument", "-root-parallelism must be at least 1.");
      if (parsed.given.has("changed-since") && common["changed-since"] === "")
        return reportError(context, "Invalid argument", "-changed-since needs a Git revision.");
      if (common["report-format"] !== "" && !reportFormats.includes(common["report-format"]))
        return reportError(context, "Invalid argument", '-report-format is either "csv" or "json".');
      const filters = await readFilters(common.filter, context.env);
      if (typeof filters === "string") return reportError(context, "Invalid filter", filters);
      if (parsed.given.has("changed-since") && filters.changedSince !== undefined)
        return reportError(context, "Invalid argument", "Use either -changed-since or a filter with a Git range.");
      const preset: OrderedFlag[] = [];
      parseFlags(argv.slice(0, countPreset([name], context.env, argv)), specs, (one) => preset.push(one));
      const typed =
        context.unitCommand ??
        commandForUnits({ command: unitCommands[name] ?? name, args: context.typedArguments ?? argv }, argv);
      const results = new RunReport([typed.command, ...passedArguments(typed.args)]);
      const selection = {
        roots: common.root,
        filters: filters.filters,
        changedSince: common["changed-since"] || filters.changedSince,
        withDependencies: common["with-dependencies"],
        withDependents: common["with-dependents"],
      };
      const selectsByPath =
        hasTrait(name, "onlySelected") &&
        parsed.args.length === 0 &&
        !furtherSelection.some((each) => parsed.given.has(each));
      const planFile = parsed.args.length === definition.mostArguments ? parsed.args.at(-1) : undefined;
      const options = await rootsOptionsHere(context, variables.options, {
        ...typed,
        onErrorRule: (directory, rule) => results.noteErrorRule(relativePath(process.cwd(), directory), rule),
        filters: filters.filters,
        presetVariables: variableOptions(preset, {}).options.length,
        reusesStacks: planFile !== undefined,
      });
      const named = [...common.root, ...(planFile === undefined ? [] : await rootsInPlanFile(planFile))];
      const onDemand = { ...onDemandIn(context), patterns: selectsByPath ? common.root : undefined };
      const followsLinks = selection.withDependencies || selection.withDependents;
      const opening = { ...options, onDemand, named, selection: { patterns: named, followsLinks } };
      const { value: set, diagnostics } = await openRootsWithStages(opening);
      if (report(context, diagnostics, { sources: set.sources })) return 1;
      const say = printsDocument ? context.terminal.err : context.terminal.out;
      const found = listingCommands.has(name) ? rootNamesInWorkingDirectory(set) : [];
      if (found.length > 0) say(`Found ${found.length > 10 ? `${found.length} roots` : rootList(found)}\n`);
      // A command may select its roots more than once.
      const said = new Set<string>();
      const sayOnce = (reason: string): void => {
        if (!said.has(reason)) say(`${escapeLine(reason)}\n`);
        said.add(reason);
      };
      const interrupts = watchInterrupts(context);
      const rootParallelism = common["root-parallelism"] || Number.parseInt(context.env.TG_PARALLELISM ?? "", 10);
      const run: RootsJob["run"] = {
        ...listeners(context, formats.includes("summary")),
        signal: interrupts.graceful,
        abandon: interrupts.forced,
        lock: common.lock,
        lockTimeoutMs: common["lock-timeout"],
        options: requestOptions(requested),
        onSelected: sayOnce,
        onLeftOut: sayOnce,
        showsNotes: true,
        continuesAfterFailure: isOptionOn(context.env, "TG_QUEUE_IGNORE_ERRORS"),
        appliesIgnoreRules: name === "plan" || hasTrait(name, "applies"),
        failsFast: common["fail-fast"],
        rootParallelism: rootParallelism > 0 ? rootParallelism : defaultRootParallelism,
      };
      const mayAsk = common.input && !/^(?:0|false)$/i.test(context.env.TF_INPUT ?? "");
      try {
        const { given, args } = parsed;
        const job = { context, set, selection, run, flags, given, args, mayAsk, say };
        await showOverridesOfRoots(context, [synopsis.replace(/ [-[].*/, "").replaceAll(" ", "_")], job);
        if (common["report-file"] === "") return await definition.run(job);
        const exitCode = await definition.run({ ...job, run: reportingTo(results, run) });
        return report(context, await results.write(common["report-file"], common["report-format"])) ? 1 : exitCode;
      } finally {
        run.showRepeats();
        interrupts.dispose();
        await showRootsTimings(context, run);
      }
    },
  };
}

/** With these flags, roots that `-root` does not name can matter. */
const furtherSelection = [
  "filter",
  "changed-since",
  "with-dependencies",
  "with-dependents",
  "target",
  "exclude",
  "replace",
];

function reportingTo(results: RunReport, run: RootsJob["run"]): RootsJob["run"] {
  return {
    ...run,
    onStage: (root, stage, cause) => results.note(root, stage, cause),
    onFailure: (root, cause) => results.fail(root, cause),
    report(root, diagnostics, sources) {
      const error = diagnostics.find(({ severity }) => severity === "error");
      if (root !== undefined && error !== undefined) results.fail(root, error.summary);
      run.report(root, diagnostics, sources);
    },
  };
}

/** Open each root only when the command needs it, and show its warnings then. */
export function onDemandIn(context: CommandContext): NonNullable<RootsOptions["onDemand"]> {
  return { report: (warnings, sources) => void report(context, warnings, { sources }) };
}

/** The options for the roots below the working directory. `units` is the command that Terragrunt units take it for. */
export async function rootsOptionsHere(
  context: CommandContext,
  variables: readonly VariableOption[],
  units: Omit<RootsOptions["units"], "print">,
  backendConfig: readonly string[] = [],
): Promise<RootsOptions> {
  const { providers = [], log = context.log, pluginLog, onNotice } = await projectOptions(context);
  return {
    directory: ".",
    // Each root searches it for variables, which is slow in the environment of the process.
    env: mergeEnvironments(context.env, {}),
    dialect: context.dialectChooser.asked,
    program: context.program,
    launchDirectory: context.originalDirectory,
    variables,
    backendConfig,
    offline: units.command === "graph",
    units: {
      ...units,
      print: (directory, text) =>
        (directory ? inRoot(context, path.relative(".", directory) || ".") : context).terminal.err(text),
    },
    project: () => ({ providers, log, ...(pluginLog && { pluginLog }), ...(onNotice && { onNotice }) }),
  };
}

/** The values of those of the `ordered` flags that `specs` has. */
export function valuesOf<Flags extends FlagSet>(specs: Flags, ordered: readonly OrderedFlag[]): FlagValues<Flags> {
  const own = ordered.filter(({ name }) => Object.hasOwn(specs, name));
  return parseFlags(
    own.map(({ name, value }) => `-${name}=${value}`),
    specs,
  ).flags;
}
