import path from "node:path";
import process from "node:process";
import { type CiRequest, withoutCredentials } from "@landform/ci/commands";
import { DiagnosticList, escapeLine } from "@landform/diagnostics";
import { connectForge, forgeFromEnvironment } from "@landform/forge";
import { defaultRootParallelism, openRoots, type RootsOptions, rootError } from "@landform/multi-root";
import {
  applyRequestFlags,
  declaredOptions,
  type OptionDeclaration,
  planRequestFlags,
  requestOptions,
} from "@landform/project";
import {
  type FlagSet,
  type FlagValues,
  flag,
  mergeEnvironments,
  type OrderedFlag,
  parseFlags,
  takeFlags,
} from "@landform/system";
import { environmentArguments } from "../arguments/environment-arguments.js";
import type { OptionHelp, Usage } from "../arguments/help.js";
import { declaredFlagNames, requestHelp } from "../arguments/request-flags.js";
import { variableOptions } from "../arguments/variable-options.js";
import type { Command, CommandContext } from "../command.js";
import { watchInterrupts } from "../interrupts.js";
import { policyFlag, policyPathsOf } from "../operations/load-policies.js";
import { report, reportError } from "../views/report.js";
import { usageError } from "../views/usage-error.js";
import { listeners, showRootsTimings } from "./root-listeners.js";
import { commonOptions, onDemandIn, type RootsJob, rootsOptionsHere, valuesOf } from "./roots-command.js";
import { showOverridesOfRoots } from "./show-overrides.js";
import { showRootsPlan } from "./show-roots.js";

const ciFlags = {
  forge: flag.string(),
  url: flag.string(),
  repository: flag.string(),
  name: flag.string(),
  "root-parallelism": flag.integer(defaultRootParallelism),
  var: flag.list(),
  "var-file": flag.list(),
  "lock-timeout": flag.duration(5 * 60_000),
  // Pipelines set it for all commands. These never ask.
  input: flag.bool(),
  lock: flag.bool(true),
};

/** Only some of the commands accept these. */
const optionalFlags = { pull: flag.string(), branch: flag.string(), ...policyFlag };

/** The other declared options would make an apply differ from what a pull request has shown. */
const isCiOption = ({ step }: OptionDeclaration): boolean => step === "both";

const ciOptions: readonly OptionHelp[] = [
  {
    flag: "-forge=KIND",
    text: "github, gitlab or gitea. This and the next two default to what the CI system says. The token is LANDFORM_FORGE_TOKEN.",
  },
  { flag: "-url=URL", text: "The address of the forge." },
  { flag: "-repository=OWNER/NAME", text: "The repository on the forge." },
  {
    flag: "-name=NAME",
    text: "Tells the comments and statuses of several pipelines apart. Defaults to this directory's path in the repository.",
  },
  ...commonOptions.filter((option) => /^-(?:var|(?:root-)?parallelism)/.test(option.flag)),
  { flag: "-lock-timeout=5m", text: "How long ci apply retries if a state is locked. Plans take no lock." },
];

export interface CiCommand<Flags extends FlagSet> extends Usage {
  readonly flags: Flags;
  readonly takes: readonly (keyof typeof optionalFlags)[];
  /** The command that Terragrunt's hooks and arguments see. */
  readonly runs: "plan" | "apply";
  readonly run: (
    request: CiRequest,
    flags: FlagValues<Flags>,
    view: Pick<RootsJob, "context" | "run" | "say" | "args">,
  ) => Promise<number>;
}

/** A command that parses the common flags, connects to the forge and handles interrupts before it calls `definition.run`. */
export function ciCommand<Flags extends FlagSet>(definition: CiCommand<Flags>): Command {
  const { synopsis, summary, description, takes, runs } = definition;
  const declaredHelp = requestHelp(runs, (option) => isCiOption(option) && option.name !== "parallelism");
  const usage = { synopsis, summary, description, options: [...definition.options, ...ciOptions, ...declaredHelp] };
  const specs = {
    ...ciFlags,
    ...declaredFlags(runs),
    ...Object.fromEntries(takes.map((name) => [name, optionalFlags[name]])),
    ...definition.flags,
  };
  return {
    usage,
    async run(outer, argv) {
      const env = mergeEnvironments(outer.env, {});
      const preset = presetFlags(runs, outer);
      if (typeof preset === "string") return reportError(outer, "Invalid argument", preset);
      const ordered = [...preset];
      const parsed = parseFlags(argv, specs, (one) => ordered.push(one));
      if (parsed.error !== undefined || parsed.args.length > 0)
        return usageError(outer, usage, parsed.error ?? "This command takes no arguments.");
      const flags = valuesOf({ ...ciFlags, ...optionalFlags }, ordered);
      const options = declaredOptions(requestOptions(valuesOf(applyRequestFlags, ordered)), ["both"]);
      if ((options.parallelism ?? 1) < 1 || flags["root-parallelism"] < 1)
        return reportError(outer, "Invalid argument", "-parallelism and -root-parallelism must be at least 1.");
      const variables = variableOptions(ordered, {});
      const diags = new DiagnosticList();
      const found = forgeFromEnvironment(env, flags, diags);
      if (report(outer, [...variables.diagnostics, ...diags.items]) || found === undefined) return 1;
      const context = { ...outer, env: withoutCredentials(env, found.settings.token) };
      // Policies and programs run in this process, and libraries start helpers with its environment.
      for (const name of Object.keys(env)) if (context.env[name] !== env[name]) delete process.env[name];
      const interrupts = watchInterrupts(context);
      const run: RootsJob["run"] = {
        ...listeners(context),
        signal: interrupts.graceful,
        abandon: interrupts.forced,
        // A plan only reads, so that it works with credentials that cannot write.
        lock: runs === "apply" && flags.lock,
        lockTimeoutMs: flags["lock-timeout"],
        showsNotes: true,
        options,
        rootParallelism: flags["root-parallelism"],
      };
      const view = { context, run, say: context.terminal.out, args: [] };
      const units = { command: runs, args: [], presetVariables: variableOptions(preset, {}).options.length };
      const backendConfig = preset
        .filter(({ name }) => name === "backend-config")
        .map(({ value }) => (value.includes("=") ? value : path.resolve(value)));
      const selection = { roots: ordered.flatMap(({ name, value }) => (name === "root" ? value : [])) };
      let hasOpened = false;
      try {
        const request: CiRequest = {
          ...found,
          // An interrupted job still reports its result.
          forge: await connectForge(found.settings, { env, signal: interrupts.forced }),
          directory: ".",
          env,
          name: flags.name,
          branch: flags.branch || undefined,
          policies: policyPathsOf(flags),
          run,
          openRoots: async (own, downloads) => {
            const here = await rootsOptionsHere({ ...context, env: own }, variables.options, units, backendConfig);
            const opening = { downloads, onDemand: onDemandIn(context), selection: { patterns: [] } };
            const opened = await openCiRoots({ ...here, ...opening });
            const job = { set: opened.value, selection, run };
            if (!hasOpened) await showOverridesOfRoots(context, ["init", runs], job, backendConfig.length);
            hasOpened = true;
            return opened;
          },
          showPlan: (plan) => showRootsPlan(view, plan, "text"),
          say: (line) => view.say(`${escapeLine(line)}\n`),
        };
        return await definition.run(request, valuesOf(definition.flags, ordered), view);
      } finally {
        run.showRepeats();
        interrupts.dispose();
        await showRootsTimings(context, run);
      }
    },
  };
}

function declaredFlags(command: "plan" | "apply"): FlagSet {
  const all = Object.entries(command === "plan" ? planRequestFlags : applyRequestFlags);
  return Object.fromEntries(all.filter(([name]) => declaredFlagNames(isCiOption).includes(name)));
}

/** Options about output and prompts, and those that ask for what a job does anyway. */
const withoutEffect =
  /^--?(?:no-color|compact-warnings|concise|input|auto-approve|detailed-exitcode|json|out|reconfigure|(?:lock|refresh|backend|get)(?:=true)?$)(?:=|$)/;

/** What `TF_CLI_ARGS_init` and the variable of `command` set for a whole pipeline, or why that cannot be honoured. */
function presetFlags(command: "plan" | "apply", { env }: CommandContext): readonly OrderedFlag[] | string {
  const declared = declaredFlags(command);
  const honoured = {
    init: ["backend-config"],
    [command]: ["policy", "policies", "var", "var-file", ...Object.keys(declared)],
  };
  const flags: OrderedFlag[] = [];
  for (const [name, names] of Object.entries(honoured)) {
    const added = environmentArguments([name], mergeEnvironments(env, { TF_CLI_ARGS: undefined }));
    if ("error" in added) return added.error;
    // `takeFlags` expects a value.
    const words = added.words.map((word) =>
      declared[/^--?(.*)/.exec(word)?.[1] ?? ""]?.boolean ? `${word}=true` : word,
    );
    const { taken, rest } = takeFlags(words, [...names, "lock-timeout"]);
    const isKnown = (word: string): boolean =>
      withoutEffect.test(word) || (name !== "apply" && /^--?lock=false$/.test(word));
    const other = rest.find((word) => word.startsWith("-") && !isKnown(word));
    if (other !== undefined)
      return `TF_CLI_ARGS_${name} has ${other.replace(/=.*/s, "")}, which the ci commands do not support. Unset it for this job.`;
    const specs = { ...ciFlags, ...declared };
    const checked = taken.filter((each) => each.name in specs).map((each) => `-${each.name}=${each.value}`);
    const { refused } = parseFlags(checked, specs);
    if (refused !== undefined) return `The value of -${refused} in TF_CLI_ARGS_${name} is not valid. Correct it.`;
    flags.push(...taken);
  }
  return flags;
}

async function openCiRoots(options: RootsOptions) {
  const { units, backendConfig = [] } = options;
  const readOnlyBackend = units.command === "plan";
  const opened = await openRoots({
    ...options,
    project: (dialect) => ({ ...options.project(dialect), readOnlyBackend }),
  });
  if (backendConfig.length === 0 || ![...opened.value.roots.values()].some(({ unit }) => unit)) return opened;
  const detail = "Terragrunt units do not take -backend-config from TF_CLI_ARGS_init. Move it to remote_state.";
  return { ...opened, diagnostics: [...opened.diagnostics, rootError("Invalid argument", detail)] };
}
