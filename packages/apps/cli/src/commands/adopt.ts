import { type AdoptingRoot, type AdoptRequest, adoptionDocument, adoptTypes } from "@landform/edits/adopt";
import { formatDocument } from "@landform/json-output";
import { operationCanceled, parallelismFlag } from "@landform/project";
import { repositoryTop } from "@landform/repository";
import { flag, type OrderedFlag, parseFlags } from "@landform/system";
import { rootsOptionsHere } from "../all-roots/roots-command.js";
import { parallelismProblems } from "../arguments/operation-flags.js";
import { variableOptions } from "../arguments/variable-options.js";
import { withVariablePrompts } from "../ask-variable.js";
import type { Command, CommandContext } from "../command.js";
import { type Interrupts, watchInterrupts } from "../interrupts.js";
import { projectOptions } from "../project-options.js";
import { closingSession, isEmptyConfiguration, loadForLocalRun, openState, readInputs } from "../session.js";
import { foreignVariableFiles } from "../state-owner.js";
import { withAdoptProgress } from "../views/adopt-progress.js";
import { noConfigurationFiles } from "../views/no-configuration-files.js";
import { report } from "../views/report.js";
import { adoptionText } from "../views/show-adoption.js";
import { usageError } from "../views/usage-error.js";

const flags = {
  write: flag.bool(),
  json: flag.bool(),
  name: flag.list(),
  tag: flag.list(),
  exclude: flag.list(),
  "take-from": flag.list(),
  "not-secret": flag.list(),
  provider: flag.list(),
  var: flag.list(),
  "var-file": flag.list(),
  input: flag.bool(true),
  ...parallelismFlag,
};

export const adopt: Command = {
  usage: {
    synopsis: "adopt [options] [TYPE | TYPE=ID]...",
    summary: "Import existing resources and write their code",
    description: [
      'Lists the existing objects of some resource types that no state of the repository manages. A type may be a pattern, such as "aws_iam_*". A pattern leaves out data such as files, objects that a cloud service has created for itself, and objects that another program owns. If the provider cannot list a type, name an object as TYPE=ID, or write an import block without a resource.',
      "Without types, looks for the objects that the plan would create although they exist, as after a lost state. Neither objects nor states are changed.",
    ],
    options: [
      { flag: "-write", text: "Write resource and import blocks to new files, and plan them." },
      { flag: "-name=PATTERN", text: "Only objects with such a name or ID. If repeated, one must match." },
      { flag: "-tag=KEY=PATTERN", text: "Only objects with such a tag or label. If repeated, all must match." },
      { flag: "-exclude=TYPE[=ID]", text: "Leave out a type, a pattern of types, or one object. Can be repeated." },
      { flag: "-take-from=OWNER", text: "Include what this program owns, such as cloudformation. Can be repeated." },
      {
        flag: "-not-secret=ADDRESS",
        text: "Write this new block's values although they look like secrets. Sensitive values stay hidden.",
      },
      { flag: "-provider=NAME.ALIAS", text: "Search with this provider configuration. Can be repeated." },
      { flag: "-json", text: "Print a JSON document." },
      { flag: "-var 'NAME=VALUE'", text: "Set a variable of the root module. Can be repeated." },
      { flag: "-var-file=FILE", text: "Read variable values from a file. Can be repeated." },
      { flag: "-input=false", text: "Do not prompt for missing variables." },
      { flag: "-parallelism=10", text: "The number of concurrent provider calls." },
    ],
  },
  async run(given, argv) {
    const ordered: OrderedFlag[] = [];
    const parsed = parseFlags(argv, flags, (one) => ordered.push(one));
    if (parsed.error !== undefined) return usageError(given, adopt.usage, parsed.error);
    const { input, json, write, name: names, tag: tags, provider: providers, parallelism } = parsed.flags;
    const { exclude, "take-from": takeFrom, "not-secret": notSecret } = parsed.flags;
    const { options: variables, diagnostics } = variableOptions(ordered, given);
    if (report(given, [...parallelismProblems(parsed.flags), ...diagnostics])) return 1;
    const interrupts = watchInterrupts(given, "reading");
    try {
      const context = { ...withVariablePrompts(given, input && !json, interrupts.graceful), variables };
      const request = { types: parsed.args, names, tags, exclude, takeFrom, notSecret, providers, write };
      return await withRoot(context, interrupts, (root) =>
        adoptByTypes(context, interrupts, { ...root, parallelism }, request, json),
      );
    } finally {
      interrupts.dispose();
    }
  },
};

/** The state is only read, so the command runs while somebody else holds the lock. */
const unlocked = { lock: false, "lock-timeout": 0, state: undefined, "state-out": undefined, backup: undefined };

async function withRoot(
  context: CommandContext,
  { graceful: signal }: Interrupts,
  use: (root: AdoptingRoot) => Promise<number>,
): Promise<number> {
  const loaded = await loadForLocalRun(context);
  if (loaded === undefined) return 1;
  const { project, workspace } = loaded;
  if (isEmptyConfiguration(project) && report(context, [noConfigurationFiles(".", context.dialect)])) return 1;
  if (report(context, await foreignVariableFiles(context, project, context.variables ?? []))) return 1;
  const inputs = await readInputs(context, project, {
    options: context.variables ?? [],
    missing: "require",
    workspace,
  });
  if (inputs === undefined) return 1;
  report(context, inputs.warnings, { sources: project.lookup });
  const roots = {
    ...(await rootsOptionsHere(context, [], { command: "output", args: [] })),
    directory: repositoryTop(context.unitDirectory ?? "."),
  };
  const options = await projectOptions(context);
  const state = await openState(context, project, unlocked, "OperationTypePlan", signal);
  if (state === undefined) return 1;
  const { originalDirectory, unitDirectory: ownDirectory } = context;
  return closingSession(context, state, () =>
    use({ project, options, state, variables: inputs.values, roots, signal, originalDirectory, ownDirectory }),
  );
}

async function adoptByTypes(
  context: CommandContext,
  interrupts: Interrupts,
  root: AdoptingRoot,
  request: AdoptRequest,
  json: boolean,
): Promise<number> {
  const result = await withAdoptProgress(context, json, (onProgress) =>
    interrupts.unlessForced(adoptTypes({ ...root, onProgress }, request)),
  );
  if (result === "abandoned") return report(context, [operationCanceled]) ? 1 : 0;
  const { value, diagnostics } = result;
  if (value !== undefined)
    context.terminal.out(json ? formatDocument({ ...adoptionDocument(value) }) : adoptionText(value, context.dialect));
  return report(context, diagnostics, { sources: root.project.lookup }) ? 1 : 0;
}
