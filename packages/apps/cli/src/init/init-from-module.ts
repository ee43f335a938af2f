import { dataDirectoryOf, writeModuleManifest } from "@landform/installer";
import { copyRootModule, hasConfiguration } from "@landform/project";
import type { CommandContext } from "../command.js";
import type { InitView } from "../views/init-view.js";
import { report } from "../views/report.js";

/** Copy a module into the working directory, to go on with as its configuration; tells whether that went well. */
export async function initFromModule(context: CommandContext, view: InitView, source: string): Promise<boolean> {
  const { dialect, env, cliConfig } = context;
  if (await hasConfiguration(".", dialect)) {
    report(context, [{ severity: "error", summary: notEmpty, detail: "" }]);
    return false;
  }
  view.copying(source);
  const { called, records, diagnostics, lookup } = await copyRootModule({
    source,
    directory: ".",
    dialect,
    env,
    ...(cliConfig && { cliConfig }),
    log: context.log,
    onEvent: view.module,
  });
  if (report(context, diagnostics, { sources: lookup })) return false;
  called.forEach(view.copied);
  const { modulesManifest } = dataDirectoryOf(".", env);
  if (report(context, await writeModuleManifest(modulesManifest, records))) return false;
  view.gap();
  return true;
}

const notEmpty =
  "-from-module copies a module into an empty directory, but this one has files in it.\n\nRun it in a new directory, or leave the option out to initialize these files.";
