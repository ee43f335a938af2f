import { commandOf } from "@landform/dialect";
import {
  moduleRoot,
  tryUpgrade,
  type UpgradeOptions,
  type UpgradeRoot,
  type UpgradeVerdict,
  unitRoot,
} from "@landform/edits/upgrade";
import { formatDocument } from "@landform/json-output";
import type { CommandContext } from "../command.js";
import { watchInterrupts } from "../interrupts.js";
import { projectOptions } from "../project-options.js";
import { report } from "../views/report.js";
import { upgradeDocument, upgradeText } from "../views/show-upgrade.js";

/** 1 is for errors, and 2 means what it does for `plan -detailed-exitcode`. */
const exitCodes: Readonly<Record<UpgradeVerdict, number>> = { no_change: 0, updates: 2, at_risk: 3, needs_edits: 4 };

/** `upgrade` with names or a revision. Returns the exit code. */
export async function tryUpgradeHere(
  given: CommandContext,
  options: UpgradeOptions,
  { json, unitFile }: { readonly json: boolean; readonly unitFile: string | undefined },
): Promise<number> {
  const context = { ...given, printsDocument: true };
  const { terminal, originalDirectory } = context;
  const interrupts = watchInterrupts({ ...context, terminal: { ...terminal, out: terminal.err } });
  try {
    const { graceful: signal } = interrupts;
    const trying = tryUpgrade(await rootHere(context, unitFile, signal), { ...options, originalDirectory, signal });
    const tried = await interrupts.unlessForced(trying);
    if (tried === "abandoned") return 1;
    const { value: upgrade, diagnostics, sources } = tried;
    if (report(context, diagnostics, { sources }) || upgrade === undefined) return 1;
    const init = `${commandOf(context.dialect)} init`;
    terminal.out(json ? formatDocument({ ...upgradeDocument(upgrade) }) : upgradeText(upgrade, init, terminal.style));
    return exitCodes[upgrade.verdict];
  } finally {
    interrupts.dispose();
  }
}

async function rootHere(context: CommandContext, file: string | undefined, signal: AbortSignal): Promise<UpgradeRoot> {
  const { env, dialect, program, cliConfig, log, terminal, variables = [] } = context;
  const options = await projectOptions(context);
  if (file === undefined) return moduleRoot(options, context.secrets);
  const { providers = [], pluginLog, onNotice } = options;
  const runner: Parameters<typeof unitRoot>[1] = {
    command: "plan",
    args: [],
    env,
    dialect,
    askedDialect: context.dialectChooser.asked,
    program,
    cliConfig,
    signal,
    project: () => ({ providers, log, ...(pluginLog && { pluginLog }), ...(onNotice && { onNotice }) }),
    print: (_, text) => terminal.err(text),
  };
  return unitRoot(file, runner, variables);
}
