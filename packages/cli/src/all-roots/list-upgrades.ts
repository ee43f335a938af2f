// `upgrade` without names, in one root and with -all.
import { listUpgrades } from "@landform/edits/releases";
import { operationCanceled } from "@landform/project";
import { type Root, type RootsRun, selectNames } from "@landform/stacks";
import { flag } from "../arguments/flags.js";
import type { CommandContext } from "../command.js";
import { watchInterrupts } from "../interrupts.js";
import { report } from "../views/report.js";
import { upgradesDocument, upgradesText } from "../views/show-upgrades.js";
import { rootsCommand } from "./roots-command.js";
import { rootsHere } from "./roots-here.js";

export const upgradesOfAllRoots = rootsCommand({
  synopsis: "upgrade -all [options]",
  summary: "List the modules and providers of every root that have newer releases",
  options: [{ flag: "-json", text: "Print a JSON document." }],
  flags: { json: flag.bool() },
  mostArguments: 0,
  printsDocument: () => true,
  async run({ context, set, selection, run, flags }) {
    const names = await selectNames(set, { ...selection, withExcluded: true }, run);
    const roots = names?.flatMap((name) => set.roots.get(name) ?? []);
    return roots ? showUpgrades(context, roots, { json: flags.json, namesRoots: true }, run) : 1;
  },
});

/** List the newer releases for the root or the Terragrunt unit in the working directory. */
export async function listUpgradesHere(given: CommandContext, json: boolean): Promise<number> {
  const context = { ...given, printsDocument: true };
  const roots = await rootsHere(context, "graph");
  if (roots === undefined) return 1;
  const interrupts = watchInterrupts(context);
  try {
    return await showUpgrades(
      context,
      roots,
      { json, namesRoots: roots.some(({ name }) => name !== ".") },
      {
        signal: interrupts.graceful,
        report: (_, diagnostics, sources) => void report(context, diagnostics, sources && { sources }),
      },
    );
  } finally {
    interrupts.dispose();
  }
}

async function showUpgrades(
  context: CommandContext,
  roots: readonly Root[],
  { json, namesRoots }: Record<"json" | "namesRoots", boolean>,
  run: Pick<RootsRun, "signal" | "report">,
): Promise<number> {
  const { signal } = run;
  const listing = await listUpgrades(roots, {
    directory: ".",
    launchDirectory: context.originalDirectory,
    askedDialect: context.dialectChooser.asked,
    signal,
    // The errors of interrupted requests would read like network failures.
    report: (...found) => signal.aborted || run.report(...found),
  });
  if (signal.aborted) run.report(undefined, [operationCanceled]);
  else context.terminal.out(json ? upgradesDocument(listing) : upgradesText(listing, namesRoots));
  return listing.isComplete ? 0 : 1;
}
