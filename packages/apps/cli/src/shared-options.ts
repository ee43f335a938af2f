import { type Dialect, hasFeature } from "@landform/dialect";
import { isReadOnlyMode, readOnlyRefusal, takeFlags } from "@landform/system";
import type { OptionHelp } from "./arguments/help.js";
import { variableOptions } from "./arguments/variable-options.js";
import { takeSwitch } from "./arguments/view-flags.js";
import type { Command } from "./command.js";
import { report } from "./views/report.js";

/** An option that many commands accept. It is removed from the arguments, and takes effect through the context. */
interface SharedOption {
  readonly help: readonly OptionHelp[];
  /** `command` is a name such as `plan` or `state_list`. */
  appliesTo(command: string, dialect: Dialect): boolean;
  wrap(run: Command["run"], command: string): Command["run"];
}

/** Add to a command, and to its help, the shared options that it has in `dialect`. */
export function withSharedOptions(command: Command, name: string, dialect: Dialect): Command {
  const options = [earlyVariables, jsonInto, tofuView, allRoots, showSensitive, lint].filter((option) =>
    option.appliesTo(name, dialect),
  );
  return {
    usage: { ...command.usage, options: [...command.usage.options, ...options.flatMap(({ help }) => help)] },
    run: options.reduce<Command["run"]>(
      (run, option) => option.wrap(run, name),
      (context, argv) => command.run(context, argv),
    ),
  };
}

/** With `-all` in `args`, the command for many roots. The bundle of the usual command is then not loaded. */
export async function allRootsCommand(
  name: string,
  args: readonly string[],
  runHere: Command["run"],
): Promise<Command | undefined> {
  if (!withAllRoots.test(name) || takeSwitch(args, "all").value !== true) return undefined;
  const { usage, run } = (await import("./groups/all-roots.js")).commandForAllRoots(name, runHere);
  const plain = allRoots.wrap(run, name);
  return { usage, run: showingValues.test(name) ? showSensitive.wrap(plain, name) : plain };
}

export const withAllRoots =
  /^(?:init|validate|fmt|lint|modules|providers|types|plan|apply|destroy|output|graph|drift|moves|show|why|state_history|state_list|state_locks|workspace_list|providers_lock|modules_lock|upgrade|render|backend_bootstrap)$/;

/** Only removes the flag, because `allRootsCommand` has acted on it. */
const allRoots: SharedOption = {
  help: [{ flag: "-all", text: "Work on every root module below this directory. For its options, add -help." }],
  appliesTo: (command) => withAllRoots.test(command),
  wrap: (run) => (context, argv) => run(context, takeSwitch(argv, "all").rest),
};

/** These take `-show-sensitive` in every dialect, because landform hides more than Terraform does. */
const showingValues =
  /^(?:plan|apply|destroy|refresh|show|output|state_show|state_diff|state_history|stack_output|console|import)$/;

const showSensitive: SharedOption = {
  help: [{ flag: "-show-sensitive", text: "Show sensitive values instead of redacting them." }],
  appliesTo: (command) => showingValues.test(command),
  wrap: (run) => async (context, argv) => {
    const { value = context.showSensitive, rest } = takeSwitch(argv, "show-sensitive");
    if (value && isReadOnlyMode(context.env)) {
      report(context, [readOnlyRefusal("show sensitive values", "Remove -show-sensitive.")]);
      return 1;
    }
    return run({ ...context, showSensitive: value }, rest);
  },
};

const lint: SharedOption = {
  help: [{ flag: "-lint=RULES", text: 'Warn of what these lint rules find, as in "all,!core:unused-local".' }],
  appliesTo: (command) => /^(?:validate|plan|apply|destroy|refresh)$/.test(command),
  wrap: (run) => async (context, argv) => {
    const { taken, rest } = takeFlags(argv, ["lint"]);
    if (taken.length === 0) return run(context, argv);
    const { lintForOperation } = await import("./groups/lint.js");
    const list = taken.map(({ value }) => value).join(",");
    return run({ ...context, lint: (project) => lintForOperation(list, project) }, rest);
  },
};

/** Every command accepts these, and `takeTofuViewFlags` has already removed them. Help lists them where they matter most. */
const tofuView: SharedOption = {
  help: [
    { flag: "-concise", text: "Omit progress messages." },
    { flag: "-consolidate-warnings=false", text: "Show every warning, instead of one of each group of similar ones." },
    { flag: "-consolidate-errors", text: "Show one of each group of similar errors." },
    {
      flag: "-deprecation=module:LEVEL",
      text: 'Which modules may cause deprecation warnings: "all" (the default), "local" or "none".',
    },
  ],
  appliesTo: (command, dialect) =>
    hasFeature(dialect, "viewOptions") && /^(?:plan|apply|destroy|refresh)$/.test(command),
  wrap: (run) => run,
};

/** Commands that need variables only to find modules, and those that need them only to find the state. */
const loadingModules =
  /^(?:get|graph|modules(?:_lock)?|providers(?:_.+)?|show|state_(?:diff|history|mv|pull|push|recover|replace-provider|rm|show)|taint|validate)$/;
const openingBackend = /^(?:force-unlock|login|output|state_list|state_locks|untaint|(?:env|workspace)_.+)$/;

const earlyVariables: SharedOption = {
  help: [
    { flag: "-var 'NAME=VALUE'", text: "Set a variable that is needed to load the configuration. Can be repeated." },
    { flag: "-var-file=FILE", text: "Read variable values from a file. Can be repeated." },
  ],
  appliesTo: (command, dialect) =>
    command === "init" ||
    (hasFeature(dialect, "earlyVariables") && loadingModules.test(command)) ||
    (hasFeature(dialect, "stateVariableFlags") && openingBackend.test(command)),
  wrap: (run) => async (context, argv) => {
    const { taken, rest } = takeFlags(argv, ["var", "var-file"]);
    const { options, diagnostics } = variableOptions(taken, context);
    if (diagnostics.length === 0) return run({ ...context, variables: options }, rest);
    const { report } = await import("./views/report.js");
    report(context, diagnostics);
    return 1;
  },
};

const withoutJsonInto =
  /^(?:adopt|compare|drift|fmt|graph|lint|metadata_functions|modules(?:_lock)?|new|providers|providers_schema|push|query|state_(?:diff|history|identities|locks|pull)|synth|types|upgrade|version|why|(?:env|workspace)_show)$/;

const jsonInto: SharedOption = {
  help: [{ flag: "-json-into=FILE", text: "Write the output of -json to a file, and show the usual text as well." }],
  appliesTo: (command, dialect) => hasFeature(dialect, "jsonInto") && !withoutJsonInto.test(command),
  wrap: (run) => async (context, argv) => {
    const { taken, rest } = takeFlags(argv, ["json-into"]);
    const file = taken.at(-1)?.value ?? "";
    if (file === "") return run(context, rest);
    const { runWithJsonInto } = await import("./json-into.js");
    return runWithJsonInto(file, run, context, rest);
  },
};
