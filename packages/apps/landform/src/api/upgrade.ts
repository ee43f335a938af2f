import path from "node:path";
import type { Upgrade } from "@landform/edits/upgrade";
import { withSlashes } from "@landform/system";
import type { Call } from "./call.js";
import type { EvaluateOptions } from "./options.js";
import type { Runner } from "./runner.js";

export interface UpgradeSettings extends Omit<EvaluateOptions, "limits"> {
  /** Make the edits. By default no file is changed. */
  readonly write?: boolean | undefined;
  /** The Git revision that has the files from before the upgrade, if they have the new versions already. */
  readonly since?: string | undefined;
}

export async function upgradeProject(
  runner: Runner,
  call: Call,
  names: readonly string[],
  options: UpgradeSettings,
): Promise<Upgrade> {
  const { write = false, since, parallelism } = options;
  if (!Array.isArray(names) || (names.length === 0 && !since))
    call.fail(
      "Invalid argument",
      'Pass an array of what to upgrade, such as ["module.vpc", "aws=6.2.0"], or the option "since".',
    );
  for (const name of names) call.checkString("Each name", name);
  if (runner.settings.memory)
    call.fail("Cannot upgrade files in memory", 'An upgrade needs a project on disk. Open it with "directory" alone.');
  const { upgradeRootForModule, tryUpgrade } = await import("@landform/edits/upgrade");
  runner.checkInputs(call);
  const root = upgradeRootForModule(runner.projectOptions(runner.variables(call, options)), call.secrets);
  const tried = await tryUpgrade(root, { names, since, write, parallelism, signal: call.signal });
  call.sources = {
    source: (file) => tried.sources.source(relative(file)),
    hasSecret: (file, ...lines) => tried.sources.hasSecret?.(relative(file), ...lines) === true,
  };
  return call.take(tried);

  function relative(file: string): string {
    return withSlashes(path.relative(root.directory, path.resolve(root.directory, file)));
  }
}
