import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { FoundMoves } from "@landform/engine";
import { formatDocument } from "@landform/json-output";
import {
  findProjectMoves,
  type MovesOptions,
  operationCanceled,
  type Project,
  parallelismFlag,
} from "@landform/project";
import type { State } from "@landform/state";
import { flag, type OrderedFlag, parseFlags } from "@landform/system";
import { parallelismProblems } from "../arguments/operation-flags.js";
import { variableOptions } from "../arguments/variable-options.js";
import { withVariablePrompts } from "../ask-variable.js";
import type { Command, CommandContext } from "../command.js";
import { watchInterrupts } from "../interrupts.js";
import {
  findTypeChanges,
  saveTypeChanges,
  type TypeChanges,
  typeChangesDocument,
  typeChangesText,
  withTypeChanges,
} from "../operations/type-changes.js";
import { closingSession, isEmptyConfiguration, loadForLocalRun, openState, readInputs } from "../session.js";
import { noConfigurationFiles } from "../views/no-configuration-files.js";
import { report } from "../views/report.js";
import { movesDocument, movesText } from "../views/show-moves.js";
import { printWithoutKeys } from "../views/show-plan.js";
import { usageError } from "../views/usage-error.js";

const flags = {
  write: flag.bool(),
  json: flag.bool(),
  "detailed-exitcode": flag.bool(),
  refresh: flag.bool(true),
  var: flag.list(),
  "var-file": flag.list(),
  input: flag.bool(true),
  ...parallelismFlag,
  lock: flag.bool(true),
  "lock-timeout": flag.duration(),
  state: flag.optionalString(),
};

export const moves: Command = {
  usage: {
    synopsis: "moves [options]",
    summary: "Propose moved blocks for what was renamed",
    description: [
      "Prints the moved blocks that would turn the plan's destructions and creations into moves. A pair is proposed only if it is evidently one object, which the provider plans without replacement. Other pairs are listed for you to decide, and the output ends with what the plan still destroys. Neither objects nor the state are changed.",
      "For a change of type that no moved block can make, such as to a Kubernetes type with _v1, it proposes removed and import blocks, which -write adds to changed-types.tf.",
    ],
    options: [
      {
        flag: "-write",
        text: "Add the blocks to the moved.tf of the root module, or of the local module that they are about.",
      },
      { flag: "-json", text: "Print a JSON document." },
      { flag: "-detailed-exitcode", text: "Exit with 2 if a pair is left for you to decide." },
      { flag: "-refresh=false", text: "Use the objects as the state has them, without reading them." },
      { flag: "-var 'NAME=VALUE'", text: "Set a variable of the root module. Can be repeated." },
      { flag: "-var-file=FILE", text: "Read variable values from a file. Can be repeated." },
      { flag: "-input=false", text: "Do not prompt for missing variables." },
      { flag: "-parallelism=10", text: "The number of concurrent provider calls." },
      { flag: "-lock=false", text: "Do not lock the state." },
      { flag: "-lock-timeout=0s", text: "How long to retry if the state is locked." },
      { flag: "-state=path", text: "Read this state file instead of the configured one (local state only)." },
    ],
  },
  async run(given, argv) {
    const ordered: OrderedFlag[] = [];
    const parsed = parseFlags(argv, flags, (one) => ordered.push(one));
    const misuse = parsed.error ?? (parsed.args.length > 0 ? "The moves command takes no arguments." : undefined);
    if (misuse !== undefined) return usageError(given, moves.usage, misuse);
    const { input, json, refresh, parallelism } = parsed.flags;
    const { options: variables, diagnostics } = variableOptions(ordered, given);
    if (report(given, [...parallelismProblems(parsed.flags), ...diagnostics])) return 1;
    const interrupts = watchInterrupts(given);
    try {
      const { graceful: signal } = interrupts;
      const context = { ...withVariablePrompts(given, input && !json, signal), variables };
      const loaded = await loadForLocalRun(context);
      if (loaded === undefined) return 1;
      const { project, workspace } = loaded;
      if (isEmptyConfiguration(project) && report(context, [noConfigurationFiles(".", context.dialect)])) return 1;
      const inputs = await readInputs(context, project, { options: variables, missing: "require", workspace });
      if (inputs === undefined) return 1;
      const { values } = inputs;
      const access = { ...parsed.flags, "state-out": undefined, backup: undefined };
      const session = await openState(context, project, access, "OperationTypePlan", signal);
      if (session === undefined) return 1;
      const options = { variables: values, refresh, parallelism, signal, originalDirectory: context.originalDirectory };
      return await closingSession(context, session, async () => {
        const { state } = session.manager;
        const result = await interrupts.unlessForced(search(context, project, state, options));
        const found = result === "abandoned" ? { value: undefined, diagnostics: [operationCanceled] } : result;
        const hasFailed = report(context, [...inputs.warnings, ...found.diagnostics], { sources: project.lookup });
        // An ambiguous pair may be why the plan fails.
        const isShown = found.value !== undefined && (!hasFailed || found.value.ambiguous.length > 0);
        const isDone = isShown && (await conclude(context, project, state, found.value, parsed.flags));
        if (!isDone || hasFailed) return 1;
        const { ambiguous, typeChanges } = found.value;
        return parsed.flags["detailed-exitcode"] && (ambiguous.length > 0 || typeChanges?.undecided.length) ? 2 : 0;
      });
    } finally {
      interrupts.dispose();
    }
  },
};

type Found = FoundMoves & { readonly typeChanges?: TypeChanges | undefined };

/** Find the renames, and then the changes of type that remain. */
async function search(
  { variables = [] }: CommandContext,
  project: Project,
  state: State,
  options: MovesOptions,
): Promise<WithDiagnostics<Found | undefined>> {
  const { value: found, diagnostics } = await findProjectMoves(project, state, options);
  if (found === undefined || hasErrors(diagnostics)) return { value: found, diagnostics };
  const run = { name: undefined, first: { project, variables }, state, options, moved: found.blocks };
  const typeChanges = await findTypeChanges([run], found.destroyed, { env: project.env });
  if (options.signal?.aborted) return { value: undefined, diagnostics: [operationCanceled] };
  return { value: { ...withTypeChanges(found, typeChanges), typeChanges }, diagnostics };
}

/** Write the blocks if that is wanted, and show them. False if they could not be written. */
async function conclude(
  context: CommandContext,
  project: Project,
  state: State,
  found: Found,
  { write, json }: { readonly write: boolean; readonly json: boolean },
): Promise<boolean> {
  const edits = found.blocks.length > 0 ? await import("@landform/edits") : undefined;
  const first = { project, variables: context.variables ?? [] };
  const placed = await edits?.placeMovedBlocks([{ name: undefined, first, state, blocks: found.blocks }]);
  const places = placed?.places[0];
  const added = write && places ? await edits?.addMovedBlocks(first, places.inRoot, placed.draft) : undefined;
  const refusals = added?.diagnostics ?? [];
  const problems = edits && added && !hasErrors(refusals) ? await edits.writeDraft(added.value.draft) : refusals;
  const file = hasErrors(problems) ? undefined : added?.value.file;
  // The changes of type were proved together with the renames.
  const saved =
    write && found.typeChanges && !hasErrors(problems) ? await saveTypeChanges(found.typeChanges) : undefined;
  const types = saved?.value ?? found.typeChanges;
  if (json) {
    const document = movesDocument(found, file, project, places);
    context.terminal.out(formatDocument({ ...document, ...(types && { type_changes: typeChangesDocument(types) }) }));
  } else {
    const parts = [types && typeChangesText(types), movesText(found, file, places)];
    printWithoutKeys(context, parts.filter(Boolean).join("\n"), project);
  }
  return !report(context, [...problems, ...(saved?.diagnostics ?? [])]);
}
