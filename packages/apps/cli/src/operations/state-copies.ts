import { escapeLine } from "@landform/diagnostics";
import {
  discardCopies,
  hideKeys,
  listCopies,
  type Project,
  type StateCopy,
  type StateSession,
} from "@landform/project";
import type { ReadVersion } from "@landform/project/history";
import { isReadOnlyMode } from "@landform/system";
import type { CommandContext } from "../command.js";
import { sentence, showMessage } from "../views/message.js";
import { mayPrompt } from "../views/output-mode.js";
import { ask } from "../views/prompt.js";
import { report } from "../views/report.js";

/** List the copies of the state, if it has any. `isDenied` says that a warning about refused side objects was shown. */
export async function showCopies(context: CommandContext, session: StateSession, isDenied: boolean): Promise<void> {
  const { value: copies, diagnostics } = await listCopies(session);
  if (!isDenied) report(context, diagnostics);
  const [newest] = copies;
  if (newest === undefined) return;
  const text = [
    "Earlier states, newest first:",
    ...copies.map((copy) => `  ${escapeLine(describe(copy))}`),
    "",
    "To restore the newest, run:",
    `  ${escapeLine(session.copies.restoreCommand(newest.id))}`,
  ].join("\n");
  const fields = {
    type: "state_copies",
    copies: copies.map((copy) => ({ ...copy, operation: copy.operation ?? null })),
  };
  showMessage(context, { text: `\n${text}\n`, line: { level: "info", message: text, fields } });
}

function describe({ id, created, operation, who }: StateCopy): string {
  const what = operation === undefined ? "the server's version" : `before ${operation}`;
  return `${id}  ${created.replace(/\.\d+Z$/, "Z")}  ${what}${who && `, by ${who}`}`;
}

const verbs = { added: ["Added", "add"], removed: ["Removed", "remove"], changed: ["Changed", "change"] } as const;

interface RestoreRequest {
  /** A serial, an ID or a file. */
  readonly name: string;
  readonly dryRun: boolean;
  readonly isApproved: boolean;
}

/** Returns the exit code. */
export async function restore(
  context: CommandContext,
  session: StateSession,
  project: Project,
  request: RestoreRequest,
) {
  const { name, dryRun, isApproved } = request;
  const { restoreVersion } = await import("@landform/project/history");
  const confirm = async (risks: string): Promise<boolean> => {
    const description = `${risks}\nOnly 'yes' will be accepted to confirm.`;
    return isApproved || (await ask({ query: "Do you want to restore this version?", description }, context)) === "yes";
  };
  const canAsk = mayPrompt(context) && context.terminal.interactive;
  const approve = isApproved || canAsk ? confirm : howToApprove;
  const { value, diagnostics } = await restoreVersion(project, session, name, { dryRun, approve });
  const shown =
    value && isReadOnlyMode(context.env) ? await shownAddresses(project, session, value.version) : undefined;
  for (const { address: stored, change } of value?.differences ?? []) {
    const address = escapeLine(shown?.get(stored) ?? hideKeys(stored, project));
    const [done, planned] = verbs[change];
    showMessage(context, sentence(dryRun ? `Would ${planned} ${address}` : `${done} ${address}`));
  }
  if (report(context, diagnostics) || value === undefined) return 1;
  if (value.differences.length === 0)
    showMessage(context, sentence("That version has the same objects and outputs as the state."));
  const source = `${value.isCopy ? "copy " : ""}${escapeLine(value.version.id)}`;
  if (!dryRun) showMessage(context, sentence(`Restored the state from ${source}.`));
  return 0;
}

const howToApprove = 'To restore it anyway, run "state recover -restore" in a terminal, or with -auto-approve.';

/** The addresses of an earlier state, without the keys that come from secrets. */
async function shownAddresses(
  project: Project,
  session: StateSession,
  { contents }: ReadVersion,
): Promise<ReadonlyMap<string, string>> {
  const { VersionReader, viewerFor } = await import("@landform/project/history");
  const { compareStates } = await import("@landform/plan/state-view");
  if (contents === undefined) return new Map();
  const reader = new VersionReader(project, session);
  const viewer = await viewerFor(reader, compareStates(contents, reader.current.contents), { showsValues: false });
  return new Map(Array.from(contents.entries, ([address, entry]) => [address, viewer.address(entry, contents)]));
}

/** Delete the copies with these IDs, or all. Returns the exit code. */
export async function deleteCopies(context: CommandContext, session: StateSession, ids?: readonly string[]) {
  const { value, diagnostics } = await discardCopies(session, ids);
  report(context, diagnostics);
  for (const id of value ?? []) showMessage(context, sentence(`Discarded copy ${id}`));
  return value === undefined ? 1 : 0;
}
