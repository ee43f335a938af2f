import type { Diagnostic } from "@landform/diagnostics";
import type { OptionHelp } from "../command.js";
import { type FlagValues, flag } from "./flags.js";
import { parallelismForFlag, parallelismForOption } from "./limit-flags.js";

/** Flags that plan, apply, destroy and refresh share. */
export const stateFlags = {
  lock: flag.bool(true),
  "lock-timeout": flag.duration(),
  state: flag.optionalString(),
  "state-out": flag.optionalString(),
  backup: flag.optionalString(),
};

const defaultParallelism = 10;
const integer = flag.integer(defaultParallelism);

/** How many operations at once; 0 stands for the default. */
export const parallelismFlag = {
  parallelism: {
    ...integer,
    accept(current: number, text: string): number | undefined {
      const value = integer.accept(current, text);
      return value === 0 ? defaultParallelism : value;
    },
  },
};

export function parallelismProblems({ parallelism }: FlagValues<typeof parallelismFlag>): readonly Diagnostic[] {
  if (parallelism > 0) return [];
  const detail = `-parallelism is ${parallelism}, but must be at least 1.`;
  return [{ severity: "error", summary: "Invalid parallelism value", detail }];
}

export const planFlags = {
  ...stateFlags,
  destroy: flag.bool(),
  "allow-deferral": flag.bool(),
  "refresh-only": flag.bool(),
  refresh: flag.bool(true),
  "minimal-refresh": flag.bool(),
  target: flag.list(),
  "target-file": flag.list(),
  exclude: flag.list(),
  "exclude-file": flag.list(),
  replace: flag.list(),
  invoke: flag.list(),
  var: flag.list(),
  "var-file": flag.list(),
  input: flag.bool(true),
  ...parallelismFlag,
  ...parallelismForFlag,
  json: flag.bool(),
};

export const stateOptions: readonly OptionHelp[] = [
  { flag: "-lock=false", text: "Do not lock the state. Dangerous if others might use it at the same time." },
  { flag: "-lock-timeout=0s", text: "How long to retry if the state is locked." },
  { flag: "-state=path", text: "Read and write this state file instead of the configured one (local state only)." },
  { flag: "-state-out=path", text: "Write the state to another file (local state only)." },
  { flag: "-backup=path", text: 'The path of the state backup, or "-" for none (local state only).' },
];

export const remoteVersionOption: OptionHelp = {
  flag: "-ignore-remote-version",
  text: "Write the state even if the remote workspace is set to an incompatible version.",
};

export const summaryOption: OptionHelp = {
  flag: "-summary",
  text: "Show a short summary instead of every attribute: destroys and replacements with their causes, then the other changes in groups.",
};

export const jsonLogOption: OptionHelp = {
  flag: "-json",
  text: "Print a machine-readable log, one JSON object per line. Implies -input=false.",
};

export const planOptions: readonly OptionHelp[] = [
  { flag: "-destroy", text: "Plan to destroy all objects that this configuration manages." },
  { flag: "-refresh-only", text: "Plan only to update the state to match the remote objects." },
  { flag: "-refresh=false", text: "Skip checking remote objects for changes. Faster, but the plan may miss drift." },
  { flag: "-minimal-refresh", text: "Check only the objects that would change. Faster, but the plan may miss drift." },
  {
    flag: "-target=ADDR",
    text: "Plan only for this module, resource or instance and what it depends on. Can be repeated.",
  },
  { flag: "-target-file=FILE", text: "Read -target addresses from a file, one per line. Can be repeated." },
  {
    flag: "-exclude=ADDR",
    text: "Leave this module, resource or instance and its dependents out of the plan. Can be repeated.",
  },
  { flag: "-exclude-file=FILE", text: "Read -exclude addresses from a file, one per line. Can be repeated." },
  { flag: "-replace=ADDR", text: "Replace this instance even if nothing in it changed. Can be repeated." },
  { flag: "-invoke=ADDR", text: "Invoke this action and change nothing else (dialect terraform-1.15)." },
  { flag: "-var 'NAME=VALUE'", text: "Set a variable of the root module. Can be repeated." },
  { flag: "-var-file=FILE", text: "Read variable values from a file. Can be repeated." },
  { flag: "-input=false", text: "Do not prompt for missing variables." },
  { flag: "-parallelism=n", text: "The maximum number of concurrent operations. Defaults to 10." },
  parallelismForOption,
  {
    flag: "-allow-deferral",
    text: "Leave changes that cannot be planned yet to a later run. Needs LANDFORM_EXPERIMENTS=deferral.",
  },
  { flag: "-no-color", text: "Disable coloured output." },
  { flag: "-compact-warnings", text: "Show warnings by their summaries only, unless there are errors too." },
  ...stateOptions,
];
