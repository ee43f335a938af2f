import { type Dialect, hasFeature } from "@landform/dialect";
import { isReadOnlyMode, readOnlyRefusal, takeFlags } from "@landform/system";
import type { OptionHelp } from "./arguments/help.js";
import { variableOptions } from "./arguments/variable-options.js";
import { takeSwitch } from "./arguments/view-flags.js";
import type { Command } from "./command.js";
import { hasTrait } from "./command-traits.js";
import { refusingLateOptions, withLateOptionAdvice } from "./late-option.js";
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
    run: options.reduce<Command["run"]>((run, option) => option.wrap(run, name), withLateOptionAdvice(command, name)),
  };
}

/** With `-all` in `args`, the command for many roots. The bundle of the usual command is then not loaded. */
export async function allRootsCommand(
  name: string,
  args: readonly string[],
  runHere: Command["run"],
): Promise<Command | undefined> {
  if (!hasTrait(name, "-all") || takeSwitch(args, "all").value !== true) return undefined;
  const command = (await import("./groups/all-roots.js")).commandForAllRoots(name, runHere);
  const plain = allRoots.wrap(refusingLateOptions(command), name);
  return { usage: command.usage, run: hasTrait(name, "-show-sensitive") ? showSensitive.wrap(plain, name) : plain };
}

/** Only removes the flag, because `allRootsCommand` has acted on it. */
const allRoots: SharedOption = {
  help: [{ flag: "-all", text: "Work on every root module below this directory. For its options, add -help." }],
  appliesTo: (command) => hasTrait(command, "-all"),
  wrap: (run) => (context, argv) => run(context, takeSwitch(argv, "all").rest),
};

/** Commands take it in every dialect, because landform hides more than Terraform does. */
const showSensitive: SharedOption = {
  help: [{ flag: "-show-sensitive", text: "Show sensitive values instead of redacting them." }],
  appliesTo: (command) => hasTrait(command, "-show-sensitive"),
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
  appliesTo: (command) => hasTrait(command, "-lint"),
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
  appliesTo: (command, dialect) => hasFeature(dialect, "viewOptions") && hasTrait(command, "-concise"),
  wrap: (run) => run,
};

const earlyVariables: SharedOption = {
  help: [
    { flag: "-var 'NAME=VALUE'", text: "Set a variable that is needed to load the configuration. Can be repeated." },
    { flag: "-var-file=FILE", text: "Read variable values from a file. Can be repeated." },
  ],
  appliesTo: (command, dialect) =>
    hasTrait(command, "initsBackend") ||
    (hasFeature(dialect, "earlyVariables") && hasTrait(command, "moduleVariables")) ||
    (hasFeature(dialect, "stateVariableFlags") && hasTrait(command, "backendVariables")),
  wrap: (run) => async (context, argv) => {
    const { taken, rest } = takeFlags(argv, ["var", "var-file"]);
    const { options, diagnostics } = variableOptions(taken, context);
    // With `-all`, the root has its variables already.
    const variables = context.rootDirectory === undefined ? options : [...(context.variables ?? []), ...options];
    if (diagnostics.length === 0) return run({ ...context, variables }, rest);
    const { report } = await import("./views/report.js");
    report(context, diagnostics);
    return 1;
  },
};

const jsonInto: SharedOption = {
  help: [{ flag: "-json-into=FILE", text: "Write the output of -json to a file, and show the usual text as well." }],
  appliesTo: (command, dialect) => hasFeature(dialect, "jsonInto") && hasTrait(command, "-json-into"),
  wrap: (run) => async (context, argv) => {
    const { taken, rest } = takeFlags(argv, ["json-into"]);
    const file = taken.at(-1)?.value ?? "";
    if (file === "") return run(context, rest);
    const { runWithJsonInto } = await import("./json-into.js");
    return runWithJsonInto(file, run, context, rest);
  },
};
